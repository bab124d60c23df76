/** Reads an order's bills as they stand, with our books and the last audited order beside them (AUD-6). */

import type { LastAudited } from '../../../domain/payments/audit/questions.ts';
import type { Db } from '../../db.ts';
import { BankAccount } from '../../entities/bank-account.ts';
import { IncomeDifference } from '../../entities/difference.ts';
import { PartnerBill } from '../../entities/income.ts';
import { BookChange, OwnBillEntry } from '../../entities/order-audit.ts';
import { AuditPlanTable, OrderBill } from '../../entities/payment.ts';
import { isEnteredByUs } from '../../ledger/chosen-sides.ts';
import { askedAmountOf, isRaisedOrCut } from '../../ledger/worth.ts';
import {
  AS,
  alias,
  type Columns,
  type Indexed,
  insertInto,
  is,
  outerAlias,
  type Picked,
  pick,
  type RowOf,
  type Statement,
  sql,
} from '../../statement.ts';
import { joinKeptNames, keptNames } from '../orders/order-bill-names.ts';
import { hasLargerPaymentInQuarter } from './other-month.ts';

const bill = alias(OrderBill, 'o');
const books = alias(IncomeDifference, 'd');
const entry = alias(OwnBillEntry, 'entry');
const exclusion = alias(BookChange, 'exclusion');
const former = alias(OrderBill, 'former_bill');
const partnerBill = alias(PartnerBill, 'b');
const payee = outerAlias(BankAccount, 'payee');
const plan = alias(AuditPlanTable, 'plan');

const OUR_WITHHELD = sql`(${books.platformDeduction} + ${books.platformFreeze})`;
/** Read once. A company whose programs write all its bills needs no look-up for each. */
const HAS_ENTRIES = sql`(SELECT 1 FROM ${entry} LIMIT 1) IS NOT NULL`;
const IS_ITS_ENTRY = sql`${entry.platformStationId} = ${bill.platformStationId} AND ${entry.partnerOrgId} = ${bill.partnerOrgId}`;
const booksOf = (month: Statement) => sql`JOIN ${books.by('uk_income_difference')}
  ON ${books.partnerOrgId} = ${bill.partnerOrgId} AND ${books.stationId} = ${bill.platformStationId} AND ${books.shareMonth} = ${month}`;

const EARLIER_BILLS = sql`FROM ${former.by('idx_order_bill_station')}
  WHERE ${former.platformStationId} = ${bill.platformStationId} AND ${former.id} + 0 < ${bill.id}
    AND ${former.paymentOrderVersionId} <> ${bill.paymentOrderVersionId}`;

/** The order of this bill was approved, and no approver has excluded its month since. */
export function isApproved(
  of: Columns<'paymentOrderVersionId' | 'platformStationId' | 'billYearMonth' | 'createTime'>,
): Statement {
  return sql`(SELECT ${plan.status} FROM ${plan} WHERE ${plan.paymentOrderVersionId} = ${of.paymentOrderVersionId}) = 'APPROVED'
    AND (SELECT COUNT(*) FROM ${exclusion.by('idx_book_change_station')}
          WHERE ${exclusion.platformStationId} = ${of.platformStationId} AND ${is(exclusion.cause, 'EXCLUDED')}
            AND ${exclusion.billYearMonth} = ${of.billYearMonth} AND ${exclusion.createTime} >= ${of.createTime}) = 0`;
}

/**
 * The id and the month of the station's last approved bill, with a space between them.
 *
 * Through any partner. It is read from the orders themselves, so those of earlier releases count. The index is read
 * backwards, which gives a month's newest bill first. MySQL would sort all the station's bills if the
 * subquery had a join, a range on the id, or an order that does not begin with the station.
 *
 * Backwards, InnoDB reads ahead as many rows as it expects, also those of other stations. In a company's first order it
 * has no statistics yet, and expects the whole table. So a look-up forwards first asks whether there is an earlier bill.
 */
const LAST_AUDITED = sql`IF((SELECT 1 ${EARLIER_BILLS} LIMIT 1), (SELECT CONCAT(${former.id}, ' ', ${former.billYearMonth}) ${EARLIER_BILLS}
    AND ${isApproved(former)}
  ORDER BY ${former.platformStationId} DESC, ${former.billYearMonth} DESC, ${former.partnerOrgId} DESC LIMIT 1), NULL)`;

const STANDING = sql`${bill.id.as('orderBillId')}, ${pick(bill, 'partnerBillId', 'platformStationId', 'billYearMonth')},
  ${pick(bill, 'partnerOrgId')}, ${books.partnerRent} ${AS.textOrNull('theirRent')},
  ${pick(keptNames, 'payeeId', 'ownerId', 'householdName')}, ${keptNames.rent.as('keptRent')}, ${pick(partnerBill, 'paymentBasis')},
  ${pick(payee, 'holder', 'lastFour', 'enteredBy', 'decidedBy', 'warnings')}, ${LAST_AUDITED} ${AS.textOrNull('lastAudited')},
  IF(${partnerBill.ourAmounts} IS NULL, ${books.partnerRent} - ${books.partnerDeduction} - ${books.partnerFreeze},
    ${askedAmountOf(partnerBill)}) ${AS.textOrNull('theirs')},
  ${books.platformRent} - ${OUR_WITHHELD} ${AS.textOrNull('ours')}, ${books.platformRent} ${AS.textOrNull('ourRent')},
  (${partnerBill.preRentApprovedExcess} IS NOT NULL OR ${isRaisedOrCut(partnerBill)}
    OR ${partnerBill.ourAmounts} IS NOT NULL OR ${isEnteredByUs(partnerBill)}) ${AS.numeric('isDecided')},
  ${hasLargerPaymentInQuarter(bill, partnerBill.customerAccountId)} ${AS.numeric('hasLargerPayment')},
  ${HAS_ENTRIES} AND (SELECT ${entry.createTime} >= ${partnerBill.createTime} FROM ${entry}
    WHERE ${IS_ITS_ENTRY} AND ${entry.billYearMonth} = ${bill.billYearMonth}) <=> 1 ${AS.numeric('isEnteredLate')}`;
export type AuditedBill = RowOf<typeof STANDING>;

function listStandings(db: Db, indexedTable: Statement, condition: Statement): Promise<AuditedBill[]> {
  return db.many(
    sql`SELECT ${STANDING} FROM ${indexedTable} ${joinKeptNames(bill.id)}
          LEFT JOIN ${partnerBill.by('PRIMARY')} ON ${partnerBill.id} = ${bill.partnerBillId}
          LEFT JOIN ${payee.by('PRIMARY')} ON ${payee.id} = ${keptNames.payeeId}
          LEFT ${booksOf(bill.billYearMonth)} WHERE ${condition}`,
  );
}

export function listAuditedBills(db: Db, versionId: string, afterId: string, limit: number) {
  const page = sql`${bill.paymentOrderVersionId} = ${versionId} AND ${bill.id} > ${afterId} ORDER BY ${bill.id} LIMIT ${limit}`;
  return listStandings(db, bill.by('idx_order_bill_version'), page);
}

export async function loadAuditedBills(db: Db, ids: readonly string[]): Promise<AuditedBill[]> {
  return ids.length === 0 ? [] : listStandings(db, bill.by('PRIMARY'), sql`${bill.id} IN (${ids})`);
}

/** @returns by the bills' `lastAudited` */
export async function loadLastAudited(
  db: Db,
  bills: readonly AuditedBill[],
): Promise<Map<string | null, LastAudited & { readonly submitTime: string }>> {
  const months = new Map(
    bills.flatMap(({ lastAudited }) => (lastAudited ? [lastAudited.split(' ') as [string, string]] : [])),
  );
  if (months.size === 0) return new Map();
  const columns = sql`${plan.createTime.as('submitTime')}, ${pick(keptNames, 'householdName', 'payeeId')}`;
  const kept = await db.many(
    sql`SELECT ${keptNames.orderBillId} ${AS.text('id')}, ${columns}, ${keptNames.rent} ${AS.text('rent')} FROM ${keptNames.by('PRIMARY')}
          STRAIGHT_JOIN ${plan} ON ${plan.paymentOrderVersionId} = ${keptNames.paymentOrderVersionId}
         WHERE ${keptNames.orderBillId} IN (${[...months.keys()]}) AND ${keptNames.rent} IS NOT NULL`,
  );
  // An earlier release has kept no rent, so the partner's bill stands in.
  const keptIds = new Set(kept.map(({ id }) => id));
  const otherIds = [...months.keys()].filter((id) => !keptIds.has(id));
  const others =
    otherIds.length === 0
      ? []
      : await db.many(
          sql`SELECT ${pick(bill, 'id')}, ${columns}, COALESCE((SELECT ${partnerBill.rent} FROM ${partnerBill}
                 WHERE ${partnerBill.id} = ${bill.partnerBillId}), ${bill.amount}) ${AS.text('rent')}
          FROM ${bill.by('PRIMARY')} ${joinKeptNames(bill.id)}
          STRAIGHT_JOIN ${plan} ON ${plan.paymentOrderVersionId} = ${bill.paymentOrderVersionId} WHERE ${bill.id} IN (${otherIds})`,
        );
  return new Map(
    [...kept, ...others].map(({ id, ...one }) => [
      `${id} ${months.get(id)}`,
      { ...one, billYearMonth: months.get(id)! },
    ]),
  );
}

/**
 * Our bills that a person entered or raised after the partner's bill of their month, or else this bill, first came.
 * @param since null for each bill's own month; else all months that were entered since this time
 */
export async function listLateEntries(db: Db, bills: readonly AuditedBill[], since: string | null) {
  if (bills.length === 0) return [];
  const [indexedTable, scope] =
    since === null
      ? [entry.by('PRIMARY'), sql`${entry.billYearMonth} = ${bill.billYearMonth}`]
      : [entry.by('idx_own_bill_entry_time'), sql`${entry.createTime} >= ${since}`];
  return db.many(
    sql`SELECT ${bill.id.as('orderBillId')}, ${pick(entry, 'formerRent', 'formerWithheld', 'actor', 'note')},
               ${entry.billYearMonth.as('month')}, ${entry.createTime.as('time')},
               ${books.platformRent.as('rent')}, ${OUR_WITHHELD} ${AS.text('withheld')}
          FROM ${bill.by('PRIMARY')} STRAIGHT_JOIN ${indexedTable} ON ${IS_ITS_ENTRY} AND ${scope}
          INNER ${booksOf(entry.billYearMonth)} AND ${books.platformBillId} IS NOT NULL
          STRAIGHT_JOIN ${partnerBill.by('PRIMARY')} ON ${partnerBill.id} = COALESCE(${books.partnerBillId}, ${bill.partnerBillId})
         WHERE ${bill.id} IN (${bills.map((one) => one.orderBillId)}) AND ${entry.createTime} >= ${partnerBill.createTime}`,
  );
}

const stored = alias(OwnBillEntry, 'own_bill_entry');
export type NewEntry = Picked<
  typeof entry,
  Exclude<keyof typeof entry, keyof Indexed<never> | 'createTime'>
> & {
  /** Default: now. */
  readonly createTime?: string;
};

/** Of several raises, the lowest former figure stays. The caller holds the stations' guards. */
export async function saveEntries(db: Db, entries: readonly NewEntry[]): Promise<void> {
  if (entries.length === 0) return;
  const rows = entries.map(({ createTime, ...one }) => ({ ...one, createTime: createTime ?? sql`NOW(3)` }));
  const keep = (extreme: Statement, name: 'formerRent' | 'formerWithheld') =>
    sql`${stored[name]} = COALESCE(${extreme}(${stored[name]}, VALUES(${stored[name]})), ${stored[name]}, VALUES(${stored[name]}))`;
  await db.change(
    sql`${insertInto(OwnBillEntry, rows)} ON DUPLICATE KEY UPDATE ${keep(sql`LEAST`, 'formerRent')},
          ${keep(sql`GREATEST`, 'formerWithheld')}, ${stored.actor} = VALUES(${stored.actor}), ${stored.note} = VALUES(${stored.note}),
          ${stored.createTime} = GREATEST(${stored.createTime}, VALUES(${stored.createTime}))`,
  );
}
