/** The bills of an order that may have been paid before (RES-5). */

import type { Db } from '../../db.ts';
import { OrderConcern } from '../../entities/order-audit.ts';
import { DoubtfulMonth } from '../../entities/order-figures.ts';
import { OrderBill } from '../../entities/payment.ts';
import { EarlierPayment, PaymentFact } from '../../entities/payment-result.ts';
import { UnmatchedResult } from '../../entities/unmatched-result.ts';
import { loadRows } from '../../lists/load-rows.ts';
import { namesInOrderOf } from '../../lists/month-names.ts';
import { joinByPlatformStation } from '../../lists/names.ts';
import {
  AS,
  alias,
  columnNames,
  insertInto,
  is,
  type Picked,
  pick,
  type Statement,
  sql,
  tableName,
  where,
} from '../../statement.ts';
import { memberText } from '../../text-in-sql.ts';
import { isDismissedByPerson } from '../results/bank-results.ts';
import { isTakenBack } from '../results/paid-amounts.ts';
import { isOfStations } from '../results/unmatched-result-lists.ts';
import { findStoredFigures } from './order-figures.ts';

const bill = alias(OrderBill, 'b');
const concern = alias(OrderConcern, 'c');
const doubtful = alias(DoubtfulMonth, 'doubtful');
const earlier = alias(EarlierPayment, 'e');
const marked = alias(DoubtfulMonth);
const formerBill = alias(OrderBill, 'former_bill');
const reversal = alias(PaymentFact, 'reversal');
const unmatched = alias(UnmatchedResult, 'u');

/** Call this in the transaction that dismisses or takes back a payment. The caller holds the stations' guards. */
export async function markDoubtful(
  db: Db,
  months: readonly Picked<typeof doubtful, 'billYearMonth' | 'platformStationId'>[],
): Promise<void> {
  if (months.length === 0) return;
  const rows = months.map(({ billYearMonth, platformStationId }) => ({ billYearMonth, platformStationId }));
  await db.change(
    sql`${insertInto(DoubtfulMonth, rows)} ON DUPLICATE KEY UPDATE ${marked.billYearMonth} = ${marked.billYearMonth}`,
  );
}

/** Each is the FROM and WHERE of a subquery on the station's month of `bill`, whichever partner was paid. */
const DISMISSED = sql`FROM ${unmatched.by('idx_unmatched_month')}
  WHERE ${unmatched.platformStationId} = ${bill.platformStationId} AND ${unmatched.billYearMonth} = ${bill.billYearMonth}
    AND ${isDismissedByPerson(unmatched)} AND ${is(unmatched.outcome, 'PAID')}
    AND ${unmatched.bookedEventId} IS NULL AND COALESCE(${unmatched.orderBillId}, 0) < ${bill.id}`;
const REVERSED = sql`FROM ${formerBill.by('idx_order_bill_station')}
  STRAIGHT_JOIN ${reversal.by('idx_payment_partner_bill')}
     ON ${reversal.partnerBillId} = ${formerBill.partnerBillId} AND ${reversal.orderBillId} = ${formerBill.id}
  WHERE ${formerBill.platformStationId} = ${bill.platformStationId}
    AND ${formerBill.billYearMonth} = ${bill.billYearMonth} AND ${formerBill.id} < ${bill.id} AND ${isTakenBack(reversal)}`;
const REVERSED_EARLIER = sql`FROM ${earlier.by('uk_earlier_payment')}
  WHERE ${earlier.platformStationId} = ${bill.platformStationId} AND ${earlier.billYearMonth} = ${bill.billYearMonth}
    AND ${earlier.live} IS NULL`;

const IS_DOUBTFUL = sql`(SELECT COUNT(*) ${DISMISSED}) + (SELECT COUNT(*) ${REVERSED}) + (SELECT COUNT(*) ${REVERSED_EARLIER}) > 0`;

/** Call this when a version's concerns are stored. It adds the marks that processes of an earlier release did not write. */
export async function markDoubtfulOfVersion(db: Db, versionId: string): Promise<void> {
  await db.change(
    sql`INSERT IGNORE INTO ${tableName(DoubtfulMonth)} (${columnNames(DoubtfulMonth, 'billYearMonth', 'platformStationId')})
        SELECT ${bill.billYearMonth}, ${bill.platformStationId} FROM ${concern.by('idx_order_concern_version')}
          STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${concern.orderBillId}
         WHERE ${concern.paymentOrderVersionId} = ${versionId} AND ${is(concern.reason, 'MAY_BE_PAID')} AND ${IS_DOUBTFUL}`,
  );
}

/** A version without stored figures may lack marks, so all its bills are read. */
async function candidatesOf(db: Db, versionId: string) {
  const isOfVersion = sql`${bill.paymentOrderVersionId} = ${versionId}`;
  const figures = await findStoredFigures(db, versionId);
  if (figures === null) return { key: bill, from: bill.by('uk_order_bill'), condition: isOfVersion };
  return {
    key: doubtful,
    from: sql`${doubtful.by('PRIMARY')}
      STRAIGHT_JOIN ${bill.by('uk_order_bill')} ON ${isOfVersion}
       AND ${bill.platformStationId} = ${doubtful.platformStationId} AND ${bill.billYearMonth} = ${doubtful.billYearMonth}`,
    condition:
      figures.months.length === 0 ? sql`FALSE` : sql`${doubtful.billYearMonth} IN (${figures.months})`,
  };
}

/** "Wang: the bank says that …", one for each row. A program may have given no reason. */
const reasonsOf = (actor: Statement, reason: Statement, rows: Statement) =>
  sql`(SELECT GROUP_CONCAT(NULLIF(CONCAT_WS(': ', ${actor}, ${reason}), '') SEPARATOR '; ') ${rows})`;

/** Bills of one version whose month had a dismissed payment or a reversal, by month and station. */
export async function listDoubtfulBills(
  db: Db,
  { versionId, stationSelection }: { readonly versionId: string; readonly stationSelection: string | null },
  page: { readonly afterId: string; readonly limit: number },
) {
  const { key, from, condition } = await candidatesOf(db, versionId);
  const last = await db.maybeOne(
    sql`SELECT ${pick(bill, 'billYearMonth', 'platformStationId')} FROM ${bill} WHERE ${bill.id} = ${page.afterId}`,
  );
  const found = await db.many(
    sql`SELECT ${pick(bill, 'id')} FROM ${from}
        ${where([
          condition,
          last &&
            sql`(${key.billYearMonth} > ${last.billYearMonth} OR (${key.billYearMonth} = ${last.billYearMonth}
                 AND ${key.platformStationId} > ${last.platformStationId}))`,
          stationSelection === null ? null : isOfStations(bill, stationSelection),
          IS_DOUBTFUL,
        ])}
         ORDER BY ${key.billYearMonth}, ${key.platformStationId} LIMIT ${page.limit + 1}`,
  );
  const ids = found.slice(0, page.limit).map(({ id }) => id);
  const detail = (member: string) => sql`NULLIF(${memberText(reversal.detail, member)}, 'null')`;
  const rows = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(bill, 'id', 'partnerOrgId', 'platformStationId', 'billYearMonth', 'amount')}, ${namesInOrderOf(bill.id, bill.billYearMonth)},
               (SELECT SUM(${unmatched.amount}) ${DISMISSED}) ${AS.textOrNull('dismissedAmount')},
               NULLIF(COALESCE((SELECT -SUM(${reversal.amount}) ${REVERSED}), 0)
                 + COALESCE((SELECT SUM(${earlier.amount}) ${REVERSED_EARLIER}), 0), 0) ${AS.textOrNull('reversedAmount')},
               CONCAT_WS('; ', ${reasonsOf(unmatched.decidedBy, unmatched.decisionReason, DISMISSED)},
                 ${reasonsOf(detail('actor'), detail('reason'), REVERSED)},
                 ${reasonsOf(earlier.reversedBy, earlier.reversalReason, REVERSED_EARLIER)}) ${AS.text('reasons')}
          FROM ${bill.by('PRIMARY')} ${joinByPlatformStation(bill.partnerOrgId, bill.platformStationId)}
         WHERE ${bill.id} IN (${ids})`,
  );
  return {
    items: rows.map(({ id, ...row }) => ({ orderBillId: id, ...row })),
    nextCursor: found.length > page.limit ? ids.at(-1)! : null,
  };
}
