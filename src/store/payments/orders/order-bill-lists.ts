/** The bills of one version of a payment order, page by page. The ids of a page are found first, in one index. */

import type { ConcernReason } from '../../../domain/payments/audit/concern.ts';
import type { Db } from '../../db.ts';
import { ApprovedOrderBill } from '../../entities/approved-order-bill.ts';
import { DifferingOrderBill } from '../../entities/differing-bill.ts';
import { OrderConcern } from '../../entities/order-audit.ts';
import { BillLock, OrderBill } from '../../entities/payment.ts';
import { OrderBillNames, PaymentListLine } from '../../entities/payment-list.ts';
import { PaymentFact, PaymentFailure } from '../../entities/payment-result.ts';
import { wanted } from '../../ledger/bill-page.ts';
import {
  isOutsideItsMapping,
  itsBasisChanges,
  itsCycleMonth,
  itsHousehold,
  joinByPlatformStation,
  stationNamesWith,
} from '../../lists/names.ts';
import { stationsOfSelection } from '../../lists/of-stations.ts';
import { obstaclesInOrder } from '../../obstacles/bill-obstacles.ts';
import { AS, alias, is, outerAlias, pick, type RowOf, type Statement, sql, where } from '../../statement.ts';
import { referenceOf } from '../lists/payment-list-lines.ts';
import { paidFor } from '../results/payment-facts.ts';
import { joinKeptNames, keptNames, keptOr } from './order-bill-names.ts';

const approved = alias(ApprovedOrderBill, 'approved');
const foundApproved = alias(ApprovedOrderBill, 'found_approved');
const bill = alias(OrderBill, 'o');
const concerned = alias(OrderConcern, 'concerned');
const foundConcern = alias(OrderConcern, 'found_concern');
const differingBill = alias(DifferingOrderBill, 'differing');
const foundDiffering = alias(DifferingOrderBill, 'found_differing');
const failure = alias(PaymentFailure, 'failure');
const line = outerAlias(PaymentListLine, 'line');
const lock = outerAlias(BillLock, 'l');
const names = alias(OrderBillNames, 'names');
const payment = alias(PaymentFact, 'f');

/**
 * A bill of one version of an order.
 * - `lockStatus` is that of this version's lock, live or released; null while another version holds the bill.
 * - `hasFailed` is 1 if a failed payment was recorded, and `failureReason` is the bank's reason.
 * - `paidTime` is the time of the last payment, also if it was reversed.
 */
export type ListedOrderBill = RowOf<typeof BILL_COLUMNS>;

const FAILURES = sql`FROM ${failure.by('idx_payment_failure_bill')}
  WHERE ${failure.partnerBillId} = ${bill.partnerBillId} AND ${failure.orderBillId} = ${bill.id}`;

const BILL_COLUMNS = sql`${bill.id.as('orderBillId')}, ${pick(bill, 'partnerOrgId', 'partnerBillId')},
  ${pick(bill, 'platformStationId', 'billYearMonth', 'amount', 'kept')},
  ${pick(lock, 'lockStatus', 'releaseReason')}, ${stationNamesWith(keptOr(keptNames.householdName, itsHousehold))},
  ${pick(keptNames, 'partnerHouseholdName', 'projectCompanyName')}, ${referenceOf(line)} ${AS.textOrNull('reference')}, ${itsBasisChanges}, ${itsCycleMonth},
  ${pick(keptNames, 'payeeId', 'payingAccountId', 'accountNotice')},
  (SELECT ${failure.reason} ${FAILURES} ORDER BY ${failure.createTime} DESC LIMIT 1) ${AS.textOrNull('failureReason')},
  (SELECT COUNT(*) > 0 ${FAILURES}) ${AS.numeric('hasFailed')},
  (SELECT MAX(${payment.paidTime}) FROM ${payment.by('idx_payment_partner_bill')}
    WHERE ${payment.partnerBillId} = ${bill.partnerBillId} AND ${payment.orderBillId} = ${bill.id}
      AND ${payment.amount} > 0) ${AS.textOrNull('paidTime')},
  ${obstaclesInOrder(bill, { outsideMapping: isOutsideItsMapping(bill.billYearMonth) })} ${AS.text('obstacles')},
  ${paidFor(bill)} ${AS.text('paidAmount')}`;

export interface OrderBillFilter {
  readonly versionId: string;
  readonly stationSelection: string | null;
  readonly orderBillIds?: readonly string[] | null;
  readonly differing?: boolean | null;
  readonly otherName?: boolean;
  /** Only bills with a stored `accountNotice`. */
  readonly withAccountNotice?: boolean;
  readonly proposalApproved?: boolean;
  readonly concern?: ConcernReason | null;
  /** Concerns that are settled for this user do not count. */
  readonly auditor?: string | null;
  readonly projectCompanyId?: string | null;
}

/** In ascending order of their ids. */
export async function listOrderBills(
  db: Db,
  filter: OrderBillFilter,
  page: { readonly afterId: string; readonly limit: number },
): Promise<ListedOrderBill[]> {
  const { from, condition, id } = sourceOf(filter);
  const { versionId, differing = null, otherName = false, projectCompanyId = null } = filter;
  // A count cannot become a semi-join, so the plan is one look-up for each bill.
  const differs = sql`(SELECT COUNT(*) FROM ${differingBill}
    WHERE ${differingBill.paymentOrderVersionId} = ${versionId} AND ${differingBill.orderBillId} = ${id})`;
  const approvals = sql`(SELECT COUNT(*) FROM ${approved}
    WHERE ${approved.paymentOrderVersionId} = ${versionId} AND ${approved.orderBillId} = ${id})`;
  const hasOtherName = sql`(SELECT ${keptNames.partnerHouseholdName} FROM ${keptNames}
    WHERE ${keptNames.orderBillId} = ${id}) IS NOT NULL`;
  const notice = sql`(SELECT ${keptNames.accountNotice} FROM ${keptNames} WHERE ${keptNames.orderBillId} = ${id})`;
  const company = sql`(SELECT ${keptNames.projectCompanyId} FROM ${keptNames} WHERE ${keptNames.orderBillId} = ${id})`;
  const hasConcern = (reason: ConcernReason) => sql`(SELECT COUNT(*) FROM ${concerned.by('PRIMARY')}
    WHERE ${concerned.orderBillId} = ${id} AND ${is(concerned.reason, reason)}
      AND COALESCE(${concerned.settledFor} <> ${filter.auditor ?? null}, TRUE)) > 0`;
  const found = await db.many(
    sql`SELECT ${filter.concern ? sql`DISTINCT` : sql``} ${id} ${AS.text('id')} FROM ${from} ${where([
      condition,
      sql`${id} > ${page.afterId}`,
      filter.orderBillIds ? sql`${id} IN (${filter.orderBillIds})` : null,
      differing === null ? null : sql`${differs} = ${differing ? 1 : 0}`,
      otherName ? hasOtherName : null,
      filter.concern ? hasConcern(filter.concern) : null,
      filter.withAccountNotice === true ? sql`${notice} IS NOT NULL` : null,
      filter.proposalApproved === true ? sql`${approvals} = 1` : null,
      projectCompanyId === null ? null : sql`${company} = ${projectCompanyId}`,
    ])} ORDER BY ${id} LIMIT ${page.limit}`,
  );
  if (found.length === 0) return [];
  return db.many(
    sql`SELECT ${BILL_COLUMNS} FROM ${bill.by('PRIMARY')}
          LEFT JOIN ${lock.by('idx_bill_lock_order_bill')} ON ${lock.orderBillId} = ${bill.id}
           AND ${lock.platformStationId} = ${bill.platformStationId} AND ${lock.billYearMonth} = ${bill.billYearMonth}
          ${joinKeptNames(bill.id)} LEFT JOIN ${line} ON ${line.orderBillId} = ${bill.id}
          ${joinByPlatformStation(bill.partnerOrgId, bill.platformStationId)}
         WHERE ${bill.id} IN (${found.map((row) => row.id)}) ORDER BY ${bill.id}`,
  );
}

/** The search begins in the table that has only the wanted bills, so that a rare filter does not read the others. */
function sourceOf({
  versionId,
  stationSelection,
  differing,
  otherName,
  withAccountNotice,
  proposalApproved,
  concern,
  projectCompanyId = null,
}: OrderBillFilter) {
  const source = (from: Statement, condition: Statement, id: Statement) => ({ from, condition, id });
  const ofVersion = sql`${bill.paymentOrderVersionId} = ${versionId}`;
  if (stationSelection !== null)
    return source(
      sql`${stationsOfSelection(stationSelection)} STRAIGHT_JOIN ${bill.by('uk_order_bill')}
            ON ${bill.platformStationId} = ${wanted.platformStationId} AND ${bill.partnerOrgId} = ${wanted.partnerOrgId}`,
      ofVersion,
      bill.id,
    );
  if (concern)
    return source(
      foundConcern.by('idx_order_concern_version'),
      sql`${foundConcern.paymentOrderVersionId} = ${versionId} AND ${is(foundConcern.reason, concern)}`,
      foundConcern.orderBillId,
    );
  if (proposalApproved === true)
    return source(
      foundApproved.by('PRIMARY'),
      sql`${foundApproved.paymentOrderVersionId} = ${versionId}`,
      foundApproved.orderBillId,
    );
  if (differing === true)
    return source(
      foundDiffering.by('PRIMARY'),
      sql`${foundDiffering.paymentOrderVersionId} = ${versionId}`,
      foundDiffering.orderBillId,
    );
  if (withAccountNotice === true)
    return source(
      names.by('idx_order_bill_names_notice'),
      sql`${names.paymentOrderVersionId} = ${versionId} AND ${names.accountNotice} IS NOT NULL`,
      names.orderBillId,
    );
  if (otherName === true)
    return source(
      names.by('idx_order_bill_names_partner'),
      sql`${names.paymentOrderVersionId} = ${versionId} AND ${names.partnerHouseholdName} IS NOT NULL`,
      names.orderBillId,
    );
  if (projectCompanyId !== null)
    return source(
      names.by('idx_order_bill_names_company'),
      sql`${names.paymentOrderVersionId} = ${versionId} AND ${names.projectCompanyId} = ${projectCompanyId}`,
      names.orderBillId,
    );
  return source(bill.by('idx_order_bill_version'), ofVersion, bill.id);
}
