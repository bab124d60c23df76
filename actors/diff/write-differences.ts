/** Compares both sides, and writes the differences. The caller updates the monthly summaries (DIF-7 to DIF-9). */
import { compareIds } from '../../src/domain/compare-ids.ts';
import { compareSides } from '../../src/domain/difference.ts';
import { differenceKey } from '../../src/domain/read-back.ts';
import type { PartnerBillSide, PartnerTerms } from '../../src/store/bills/difference-inputs.ts';
import {
  type DifferenceRow,
  type StoredDifference,
  saveDifferences,
} from '../../src/store/bills/differences.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { ComparedMonth, StationSides } from './read-sides.ts';

/** The difference of one station and month, with the partner's bill and its pushed row. */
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

/** Compares both sides, saves the differences (DIF-7, DIF-8), and adds them to `written`. */
export async function writeDifferences(
  tx: Transaction,
  terms: PartnerTerms,
  sides: readonly StationSides[],
  written: WrittenDifferences,
): Promise<Fact[]> {
  const compared = sides.flatMap((side) => side.months.map((compare) => ({ side, compare })));
  const rows = compared.map(({ side, compare }) => differenceOf(terms, side, compare)).sort(byKey);
  const { before, after } = await saveDifferences(tx, rows);
  written.before.push(...before);
  written.after.push(...after);
  const saved = new Map(after.map((row) => [differenceKey(row), row]));
  return compared.map(({ side, compare: { billYearMonth, bill, rowNo } }) => ({
    difference: saved.get(differenceKey({ stationId: side.platformStationId, shareMonth: billYearMonth }))!,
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

function byKey(left: DifferenceRow, right: DifferenceRow): number {
  return compareIds(left.stationId, right.stationId) || (left.shareMonth < right.shareMonth ? -1 : 1);
}
