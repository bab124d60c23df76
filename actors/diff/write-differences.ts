/**
 * Compares the partner's bills with our own (the two sides), and writes one difference for each station and month. The
 * caller updates the monthly summaries from the old and new values (DIF-7 to DIF-9).
 */

import { compareIds, NO_PUSH } from '../../src/domain/ids.ts';
import { comparedAmountsOf } from '../../src/domain/ledger/compared-amounts.ts';
import { compareSides } from '../../src/domain/ledger/difference.ts';
import { differenceKey } from '../../src/domain/ledger/read-back.ts';
import type { PartnerBillSide, PartnerTerms } from '../../src/store/ledger/difference-inputs.ts';
import {
  type DifferenceRow,
  type StoredDifference,
  saveDifferences,
} from '../../src/store/ledger/differences.ts';
import { filterMoved, listCompaniesOfMonths } from '../../src/store/stations/company-moves.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { ComparedMonth, StationSides } from './read-sides.ts';

/** The difference of one station and month, with the partner's bill and its pushed row. */
export interface Comparison {
  readonly difference: StoredDifference;
  /** Null if the partner has no bill for the month. */
  readonly bill: PartnerBillSide | null;
  /** Null if no push has caused the comparison. */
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
): Promise<Comparison[]> {
  const compared = sides.flatMap((side) => side.months.map((month) => ({ side, month })));
  const rows = compared.map(({ side, month }) => differenceOf(terms, side, month)).sort(byStationAndMonth);
  const { before, after } = await saveDifferences(tx, await withCompaniesOfMonths(tx, rows));
  written.before.push(...before);
  written.after.push(...after);
  const saved = new Map(after.map((row) => [differenceKey(row), row]));
  return compared.map(({ side, month: { billYearMonth, bill, rowNo } }) => ({
    difference: saved.get(differenceKey({ stationId: side.platformStationId, shareMonth: billYearMonth }))!,
    bill,
    rowNo,
  }));
}

/** Rare: a station has changed its company, so that of the mapping may not be the month's (HIS-4). */
async function withCompaniesOfMonths(
  tx: Transaction,
  rows: readonly DifferenceRow[],
): Promise<DifferenceRow[]> {
  const months = rows.map(({ partnerOrgId, stationId, shareMonth }) => ({
    partnerOrgId,
    platformStationId: stationId,
    billYearMonth: shareMonth,
  }));
  const found = await listCompaniesOfMonths(tx, await filterMoved(tx, months));
  const companyIds = new Map(found.map((month) => [differenceKey(month), month.projectCompanyId]));
  return rows.map((row) => ({
    ...row,
    projectCompanyId: companyIds.get(differenceKey(row)) ?? row.projectCompanyId,
  }));
}

function differenceOf(terms: PartnerTerms, side: StationSides, month: ComparedMonth): DifferenceRow {
  const { billYearMonth, bill } = month;
  const platformBill = side.platformBills.get(billYearMonth) ?? null;
  const compared = bill === null ? undefined : comparedAmountsOf(bill, month.rounding === 'MATCHES');
  const comparison = compareSides(bill, platformBill, terms.tolerance, compared);
  return {
    partnerOrgId: terms.partnerOrgId,
    stationId: side.platformStationId,
    shareMonth: billYearMonth,
    projectCompanyId: side.station.mapping.projectCompanyId,
    partnerBillId: bill?.billId ?? null,
    platformBillId: platformBill?.billId ?? null,
    partnerAccountId: bill?.accountId ?? side.partnerAccountId,
    // There is at most one: a station with several accounts of ours is not compared (`set-aside.ts`).
    platformAccountId: side.platformAccountIds[0] ?? null,
    ...comparison,
    partnerQueryStatus: bill?.partnerQueryStatus ?? null,
    // These two are the order number of the partner's bill. Without a bill, both are '0'.
    acceptNo: bill?.acceptNo ?? NO_PUSH,
    dataVersion: bill?.dataVersion ?? NO_PUSH,
  };
}

function byStationAndMonth(left: DifferenceRow, right: DifferenceRow): number {
  return compareIds(left.stationId, right.stationId) || (left.shareMonth < right.shareMonth ? -1 : 1);
}
