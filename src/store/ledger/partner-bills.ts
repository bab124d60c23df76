/**
 * Statements on the partners' bills (`fi_customer_bill_partner`). Bills are copied from pushed rows inside the
 * database. The last push wins: each bill stores its order number (`dataVersion`, then `acceptNo`) and the row that
 * wrote it.
 *
 * A range is a run of row numbers in one push. The imported fragments (`ROWS_WITH_PARTNER`, `ACCOUNT_OF_ROW`,
 * `BILL_OF_ROW`) join a pushed row with its push, partner, account and bill, under the same SQL aliases as below.
 */

import { sumByRent } from '../../domain/ledger/account-sums.ts';
import type { PaymentBasis } from '../../domain/ledger/payment-terms.ts';
import type { StationTotals } from '../../domain/ledger/pre-rent-check.ts';
import { TRACKED_FIELDS } from '../../domain/ledger/push-changes.ts';
import { BILL_CONTENT, type LostVerification } from '../../domain/ledger/verification.ts';
import type { Db, DeferredKind } from '../db.ts';
import { WithdrawnBill } from '../entities/import-change.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { PartnerTable } from '../entities/partner.ts';
import { Push, PushedRow } from '../entities/push.ts';
import {
  ACCOUNT_OF_ROW,
  BILL_OF_ROW,
  isLaterInSql,
  ROW_VERSION,
  ROWS_WITH_PARTNER,
  wroteBill,
} from '../pushes/station-units.ts';
import { inRanges, type RowRange } from '../row-ranges.ts';
import {
  AS,
  alias,
  assign,
  columnNames,
  is,
  joined,
  pick,
  type RowOf,
  type Statement,
  sql,
  tableName,
} from '../statement.ts';
import { acceptedBeforeChange, NOTHING_ACCEPTED } from './accepted-amounts.ts';
import { inGroups, listStationAccountsWithBills } from './carried-sums.ts';
import { withPreRentLimit } from './counted-pre-rent.ts';
import { isAnyImported, keepReplacedBills } from './former-bills.ts';

const account = alias(PartnerAccount, 'a');
const partnerBill = alias(PartnerBill, 'b');
const bills = alias(PartnerBill);
const push = alias(Push, 'p');
const partner = alias(PartnerTable, 'pa');
const pushedRow = alias(PushedRow, 'r');
const withdrawn = alias(WithdrawnBill, 'withdrawn');

/** Columns that have the same name in the pushed row. */
const COPIED = [...BILL_CONTENT, 'contentHash', 'ignoredMarks'] as const;

/**
 * The columns that a later push overwrites, even with null (STA-10), and their new values. Values are never added up.
 * The id, the key and the creation columns never change.
 */
const WRITTEN = [
  ['stationId', pushedRow.partnerStationId],
  ...COPIED.map((name) => [name, pushedRow[name]] as const),
  ['lastPushTime', sql`NOW(3)`],
  // 0: changed by the system, not by a user.
  ['updateUserId', 0],
  ['pushId', pushedRow.pushId],
  ['pushRowNo', pushedRow.rowNo],
] as const;
const SOURCES = WRITTEN.map(([, source]) => source);
const ASSIGNMENTS = WRITTEN.map(([name, source]) => sql`${partnerBill[name]} = ${source}`);

/**
 * Writes the accepted rows of these ranges as bills, directly from the pushed rows (STA-8, STA-10, STA-11). It first
 * updates the existing bills, each of which accepts only a higher order number. Then it inserts the missing ones. The
 * caller holds the stations' guards, so no bill can be created in between. A single `INSERT … ON DUPLICATE KEY UPDATE`
 * would compare every column of every bill.
 */
export async function upsertPartnerBills(db: Db, ranges: readonly RowRange[]): Promise<void> {
  await forgetStationTotals(db);
  const pushIds = [...new Set(ranges.map((range) => range.pushId))];
  const terms = await readTermsOfPushes(db, pushIds);
  if (Number(terms.isImported) === 1) await keepReplacedBills(db, ranges);
  const updated = await updateExistingBills(db, ranges, pushIds, terms);
  const rows = ranges.reduce((sum, { firstRowNo, lastRowNo }) => sum + lastRowNo - firstRowNo + 1, 0);
  // If every row has updated a bill, none can be missing.
  if (updated < rows) await insertMissingBills(db, ranges, terms);
}

/** The values that a push replaces (VER-6). They are texts, because a JSON number would not keep every decimal. */
const PREVIOUS_VALUES = sql`IF(${joined(
  TRACKED_FIELDS.map((name) => sql`${partnerBill[name]} <=> ${pushedRow[name]}`),
  ' AND ',
)}, JSON_OBJECT(), JSON_OBJECT(${joined(
  TRACKED_FIELDS.map((name) => sql`${name}, CAST(${partnerBill[name]} AS CHAR)`),
  ', ',
)}))`;

/**
 * The content hash cannot tell this, because it also covers the row's id and version. A number in an ignored field may
 * have changed, and a rejected bill that has lost such a number is corrected (VER-34).
 */
const IS_UNCHANGED = sql`${joined(
  BILL_CONTENT.map((name) => sql`${partnerBill[name]} <=> ${pushedRow[name]}`),
  ' AND ',
)} AND ${pushedRow.ignoredMarks} IS NULL
  AND (${partnerBill.ignoredMarks} IS NULL OR ${is(partnerBill.partnerQueryStatus, 'VERIFIED')})`;

const UPDATE = sql`UPDATE ${push}
  STRAIGHT_JOIN ${pushedRow} ON ${pushedRow.pushId} = ${push.pushId}
  STRAIGHT_JOIN ${ACCOUNT_OF_ROW}
  STRAIGHT_JOIN ${BILL_OF_ROW}`;
// The previous values come first, because MySQL may assign from left to right.
const NEW_VALUES = sql`${partnerBill.previousValues} = ${withPreRentLimit(PREVIOUS_VALUES, partnerBill, pushedRow.preRent)},
      ${joined(ASSIGNMENTS, ', ')},
      ${partnerBill.updateTime} = NOW(3),
      ${partnerBill.acceptNo} = ${push.acceptNo}`;

type TermsOfPushes = Awaited<ReturnType<typeof readTermsOfPushes>>;

/** The partner is read before the bills are written, so that its row is not locked. */
function readTermsOfPushes(db: Db, pushIds: readonly string[]) {
  return db.one(sql`SELECT ${pick(partner, 'versioned', 'keepsVerdicts', 'comparesDeductions', 'basisChanges')}, ${isAnyImported(pushIds)} ${AS.numeric('isImported')}
      FROM ${push}
      JOIN ${partner} ON ${partner.partnerOrgId} = ${push.partnerOrgId}
      WHERE ${push.pushId} IN (${pushIds}) LIMIT 1`);
}

/**
 * STRAIGHT_JOIN fixes the order of the joins. Otherwise the optimizer may begin with the partner's bills, and lock
 * bills that are not in these ranges.
 */
async function updateExistingBills(
  db: Db,
  ranges: readonly RowRange[],
  pushIds: readonly string[],
  { versioned, keepsVerdicts, comparesDeductions }: TermsOfPushes,
): Promise<number> {
  // If the partner sends no `dataVersion` with its bills, all have the version 0.
  const version = versioned === 1 ? sql`COALESCE(${pushedRow.dataVersion}, 0)` : sql`0`;
  // `reverifyFlag` tells `resetVerification` which verdicts end (VER-12). It comes first, because it reads the old values.
  // A bill that keeps its verdict also keeps the comparison that this verdict has seen (DIF-7).
  const setFlag = (flag: Statement, value: number) =>
    sql`${flag} = ${keepsVerdicts === 1 ? sql`IF(${IS_UNCHANGED}, ${flag}, ${value})` : value}`;
  const flags = [
    setFlag(partnerBill.reverifyFlag, 1),
    setFlag(partnerBill.comparesDeductions, comparesDeductions),
  ];
  return db.change(
    sql`${UPDATE} SET ${partnerBill.acceptedAmounts} = ${acceptedBeforeChange(partnerBill)},
      ${joined(flags, ', ')}, ${NEW_VALUES}, ${partnerBill.dataVersion} = ${version}
      WHERE ${push.pushId} IN (${pushIds}) AND ${inRanges(pushedRow, ranges)} AND ${pushedRow.accepted} = 1
        AND ${isLaterInSql({ dataVersion: version, acceptNo: push.acceptNo }, partnerBill)}`,
  );
}

/** Null unless the month had a bill that was withdrawn (UND-5). */
const OF_WITHDRAWN = ['id', 'rejectedBy', 'rejectedTime', 'rejectedReason'] as const;

async function insertMissingBills(db: Db, ranges: readonly RowRange[], terms: TermsOfPushes): Promise<void> {
  const basis = (terms.basisChanges ?? []).reduce(
    (earlier, change) =>
      sql`IF(${pushedRow.billYearMonth} >= ${change.fromMonth}, ${change.basis}, ${earlier})`,
    sql`'RENT'` as Statement,
  );
  await db.change(
    sql`INSERT INTO ${tableName(PartnerBill)}
  (${columnNames(PartnerBill, 'customerAccountId', 'partnerOrgId', 'billYearMonth', 'acceptNo', 'dataVersion')},
   ${columnNames(PartnerBill, 'paymentBasis', 'comparesDeductions', 'acceptedAmounts', ...WRITTEN.map(([name]) => name))},
         ${columnNames(PartnerBill, ...OF_WITHDRAWN, 'createTime')})
  SELECT ${account.id}, ${push.partnerOrgId}, ${pushedRow.billYearMonth}, ${push.acceptNo}, ${ROW_VERSION},
         ${basis}, ${terms.comparesDeductions}, ${NOTHING_ACCEPTED}, ${joined(SOURCES, ', ')},
         ${pick(withdrawn, ...OF_WITHDRAWN)}, COALESCE(${withdrawn.createTime}, NOW(3))
    FROM ${ROWS_WITH_PARTNER} STRAIGHT_JOIN ${ACCOUNT_OF_ROW} LEFT JOIN ${BILL_OF_ROW}
       LEFT JOIN ${withdrawn.by('uk_withdrawn_bill')}
         ON ${withdrawn.customerAccountId} = ${account.id} AND ${withdrawn.billYearMonth} = ${pushedRow.billYearMonth}
   WHERE ${inRanges(pushedRow, ranges)} AND ${pushedRow.accepted} = 1 AND ${partnerBill.id} IS NULL
   ORDER BY ${account.id}, ${pushedRow.billYearMonth}`,
  );
}

/** The caller holds the stations' guards. */
export async function setPaymentBasis(
  db: Db,
  billIds: readonly string[],
  basis: PaymentBasis,
  comparesDeductions: number,
): Promise<void> {
  await forgetStationTotals(db);
  await db.changeExactly(
    billIds.length,
    'changing the basis of bills',
    sql`UPDATE ${bills.by('PRIMARY')} SET ${assign(bills, { paymentBasis: basis, comparesDeductions: comparesDeductions })},
        ${bills.ourAmounts} = NULL, ${bills.updateTime} = NOW(3)
      WHERE ${bills.id} IN (${billIds})`,
  );
}

/** A pushed row, and the bill that now exists for its station and month. */
export interface WrittenBill extends Omit<RowOf<typeof WRITTEN_BILLS>, 'won'> {
  readonly partnerStationNo: string;
  /** Whether this row wrote the bill. If not, a later push did, and the row is STALE (STA-12). */
  readonly won: boolean;
}

const WRITTEN_BILLS = sql`SELECT ${partnerBill.id.as('billId')}, ${account.id.as('customerAccountId')},
    ${pick(pushedRow, 'partnerStationNo')}, ${wroteBill(pushedRow)} ${AS.numeric('won')}
  FROM ${ROWS_WITH_PARTNER} STRAIGHT_JOIN ${ACCOUNT_OF_ROW} STRAIGHT_JOIN ${BILL_OF_ROW}`;

/** Reads the bills' ids from the database; ids in the input are never used (STA-12). */
export async function readBackBills(db: Db, ranges: readonly RowRange[]): Promise<WrittenBill[]> {
  // To MySQL a comparison is a BIGINT, which the driver returns as text.
  const rows = await db.many<Omit<WrittenBill, 'won'> & { won: string | number }>(
    sql`${WRITTEN_BILLS} WHERE ${inRanges(pushedRow, ranges)} AND ${pushedRow.accepted} = 1
      ORDER BY ${pushedRow.pushId}, ${pushedRow.rowNo}`,
  );
  return rows.map((row) => ({ ...row, won: Number(row.won) === 1 }));
}

/**
 * A transaction that runs several stages needs a station's totals in each of them, and keeps them in memory (ENG-20).
 * A push, a new basis and a verdict change them. They are stored nowhere, so there is nothing to write.
 */
const KNOWN_TOTALS: DeferredKind<StationTotals> = { changes: [], write: async () => {} };

export function forgetStationTotals(db: Db): Promise<void> {
  return db.withDeferred(KNOWN_TOTALS, async (known) => known.clear());
}

/**
 * Sums up deduction and counted pre-rent of each platform station, over all partners and months (STA-13, VER-19). The
 * caller holds the stations' guards. A station without an account has no entry.
 */
export function sumStationAmounts(
  db: Db,
  platformStationIds: readonly string[],
): Promise<Map<string, StationTotals>> {
  return db.withDeferred(KNOWN_TOTALS, async (known) => {
    const unknown = platformStationIds.filter((id) => !known.has(id));
    for (const ids of inGroups(unknown)) {
      const accounts = await listStationAccountsWithBills(db, ids);
      for (const [id, own] of Map.groupBy(accounts, (one) => one.stationId!)) known.set(id, sumByRent(own));
    }
    return new Map(platformStationIds.filter((id) => known.has(id)).map((id) => [id, known.get(id)!]));
  });
}

/**
 * Ends the verdicts of bills (STA-14). After a push, this leaves out bills that `updateExistingBills` has not marked
 * (VER-12). If the bill was verified, the reason for the loss is kept until the next verification. That column comes
 * first, because MySQL assigns from left to right.
 */
export async function resetVerification(
  db: Db,
  billIds: readonly string[],
  why: LostVerification,
): Promise<void> {
  if (billIds.length === 0) return;
  const isMarked = why === 'PUSHED_AGAIN' ? sql`AND ${bills.reverifyFlag} = 1` : sql``;
  // A push has kept the accepted amounts already, and those of another basis do not count.
  const accepted =
    why === 'PUSHED_AGAIN' || why === 'BASIS_CHANGED' ? bills.acceptedAmounts : acceptedBeforeChange(bills);
  // `partnerQueryStatus` is the verification status. `AND NOT` skips bills that already have these values.
  await db.change(sql`UPDATE ${bills.by('PRIMARY')}
      SET ${bills.acceptedAmounts} = ${accepted},
          ${bills.lostVerification} = IF(${assign(bills, { partnerQueryStatus: 'VERIFIED' })}, ${why}, ${bills.lostVerification}),
          ${assign(bills, { partnerQueryStatus: 'NOT_VERIFIED' })}, ${bills.unqualifiedFlag} = 0, ${bills.unqualifiedReason} = NULL,
          ${bills.lastUnqualifiedTime} = NULL, ${bills.reverifyFlag} = 1, ${bills.verifiedByRule} = 0
      WHERE ${bills.id} IN (${billIds}) ${isMarked}
        AND NOT (${bills.partnerQueryStatus} <=> 'NOT_VERIFIED' AND ${bills.unqualifiedFlag} = 0
                 AND ${bills.unqualifiedReason} IS NULL AND ${bills.lastUnqualifiedTime} IS NULL
                 AND ${bills.reverifyFlag} = 1)`);
}
