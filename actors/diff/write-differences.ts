/** Compares both sides, and writes the differences and the monthly summaries (DIF-7 to DIF-9). */
import { compareSides } from '../../src/domain/difference.ts';
import { differenceKey, faultOfReadBack } from '../../src/domain/read-back.ts';
import { assert, Failure } from '../../src/errors.ts';
import type { PartnerBillSide, PartnerTerms } from '../../src/store/bills/difference-inputs.ts';
import {
  type DifferenceRow,
  listDifferences,
  type StoredDifference,
  upsertDifferences,
} from '../../src/store/bills/differences.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { ComparedMonth, StationSides } from './read-sides.ts';

/** The difference of one station and month as it was read back, with the partner's bill and its pushed row. */
export interface Fact {
  readonly difference: StoredDifference;
  readonly bill: PartnerBillSide | null;
  readonly rowNo: number | null;
}

/** The differences that a transaction has written, with their old and their new values. */
export interface WrittenDifferences {
  readonly before: StoredDifference[];
  readonly after: StoredDifference[];
}

/** Compares, writes, reads back and checks the differences (DIF-7, DIF-8), and adds them to `written`. */
export async function writeDifferences(
  tx: Transaction,
  terms: PartnerTerms,
  sides: readonly StationSides[],
  written: WrittenDifferences,
): Promise<Fact[]> {
  const compared = sides.flatMap((side) => side.months.map((compare) => ({ side, compare })));
  const rows = compared.map(({ side, compare }) => differenceOf(terms, side, compare)).sort(byKey);
  if (rows.length === 0) return [];
  const stations = [...new Set(rows.map((row) => row.stationId))];
  const months = [...new Set(rows.map((row) => row.shareMonth))];
  const keys = new Set(rows.map(differenceKey));
  const read = async () =>
    (await listDifferences(tx, terms.partnerOrgId, stations, months)).filter((row) =>
      keys.has(differenceKey(row)),
    );
  const before = await read();
  const ids = new Map(before.map((row) => [differenceKey(row), row.id]));
  await upsertDifferences(
    tx,
    rows.map((row) => ({ ...row, id: ids.get(differenceKey(row)) ?? null })),
  );
  const after = checkReadBack(rows, await read());
  written.before.push(...before);
  written.after.push(...after.values());
  return compared.map(({ side, compare: { billYearMonth, bill, rowNo } }) => ({
    difference: after.get(differenceKey({ stationId: side.platformStationId, shareMonth: billYearMonth }))!,
    bill,
    rowNo,
  }));
}

/** The order number of a difference without a partner bill. */
const NO_ORDER = '0';

function differenceOf(terms: PartnerTerms, side: StationSides, compare: ComparedMonth): DifferenceRow {
  const { billYearMonth, bill } = compare;
  const ours = side.platformBills.get(billYearMonth) ?? null;
  const comparison = compareSides(bill, ours, terms.tolerance);
  return {
    partnerOrgId: terms.partnerOrgId,
    stationId: side.platformStationId,
    shareMonth: billYearMonth,
    projectCompanyId: side.placed.station.projectCompanyId,
    partnerBillId: bill?.billId ?? null,
    platformBillId: ours?.billId ?? null,
    partnerAccountId: bill?.accountId ?? side.partnerAccountId,
    platformAccountId: side.platformAccountIds[0] ?? null,
    ...comparison,
    partnerQueryStatus: bill?.partnerQueryStatus ?? null,
    acceptNo: bill?.acceptNo ?? NO_ORDER,
    dataVersion: bill?.dataVersion ?? NO_ORDER,
  };
}

/**
 * If one difference is not as it was written, the whole message fails. Later steps use the ids that were read back
 * (DIF-8).
 */
function checkReadBack(
  rows: readonly DifferenceRow[],
  found: readonly StoredDifference[],
): Map<string, StoredDifference> {
  const fault = faultOfReadBack(rows, found);
  // These two faults cannot come from the data. They would be mistakes in the code or in the table's unique key.
  assert(fault?.code !== 'READ_TWICE', `difference ${fault?.key} was read back twice`);
  assert(fault?.code !== 'NAMED_TWICE', `a message names station-month ${fault?.key} twice`);
  if (fault !== null)
    throw new Failure(
      'DIFFERENCE_READ_BACK',
      `The difference of ${fault.key} does not match after it was written (${fault.code})`,
    );
  return new Map(found.map((row) => [differenceKey(row), row]));
}

function byKey(left: DifferenceRow, right: DifferenceRow): number {
  const byStation = BigInt(left.stationId) - BigInt(right.stationId);
  if (byStation !== 0n) return byStation < 0n ? -1 : 1;
  return left.shareMonth < right.shareMonth ? -1 : 1;
}
