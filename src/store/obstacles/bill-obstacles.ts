/** All obstacles of a bill, as one SQL expression that `readObstacles` reads, and the filters by them (OBS-1). */

import { PAYABLE_STATUSES, PAYMENT_STATUSES } from '../../domain/ledger/payment-status.ts';
import { firstObstaclesOf, isLookedUp, type ObstacleCode } from '../../domain/obstacles/obstacles.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { isInOrder } from '../ledger/in-order-or-failed.ts';
import { alias, type Columns, is, isNot, type Statement, sql } from '../statement.ts';
import { isActiveIn } from '../stations/mapped-months.ts';
import { columnsOf, LOCKS_CHECKED, lookUpObstacles, WITHOUT_WORK } from './look-ups.ts';

const bill = alias(PartnerBill, 'obstacle_bill');
const account = alias(PartnerAccount, 'obstacle_account');
const mapping = alias(StationMappingTable, 'obstacle_mapping');

/** The lists' index has these columns, so the rows of bills that are not payable stay unread. */
type ListedBill = Columns<'id' | 'paymentStatus'>;

/** `ALL`: also what has arisen for a bill since an order has locked it. A search need not look that up. */
export type Extent = 'ALL' | 'UP_TO_ORDER';

type KnownAnswers = NonNullable<Parameters<typeof lookUpObstacles>[1]>;

interface Conditions {
  readonly status: Statement;
  readonly inOrder: Statement;
  lookUp(known: KnownAnswers): Statement;
}

/** Puts the three kinds of conditions together. Most stored bills are paid, and need no look-up at all. */
export function obstaclesFrom({ status, inOrder, lookUp }: Conditions, extent: Extent): Statement {
  const own = (known: KnownAnswers) =>
    sql`IF(${status} IN (${PAYABLE_STATUSES}), ${lookUp(known)}, ${status})`;
  return sql`CASE WHEN ${status} = 'PAID' THEN 'PAID'
    WHEN ${inOrder} THEN CONCAT_WS(',', 'LOCKED_BY_ORDER', ${extent === 'ALL' ? sql`NULLIF(${own(WITHOUT_WORK)}, '')` : null})
    ELSE ${own({})} END`;
}

/** @param known conditions that the statement has at hand, or does not need */
export function obstaclesOfBill(
  of: ListedBill,
  extent: Extent,
  known: Partial<Omit<Conditions, 'status'>> = {},
): Statement {
  return obstaclesFrom(
    {
      status: of.paymentStatus,
      inOrder: isInOrder(of.id),
      lookUp: (answers) => lookUpForBill(of, answers),
      ...known,
    },
    extent,
  );
}

function lookUpForBill(of: ListedBill, known: KnownAnswers): Statement {
  const found = lookUpObstacles(
    {
      partner: bill.partnerOrgId,
      station: mapping.platformStationId,
      month: bill.billYearMonth,
      bill: bill.id,
    },
    { outsideMapping: sql`NOT ${isActiveIn(mapping, bill.billYearMonth)}`, ...known },
  );
  return sql`COALESCE((SELECT ${found} FROM ${bill.by('PRIMARY')}
    STRAIGHT_JOIN ${account.by('PRIMARY')} ON ${account.id} = ${bill.customerAccountId}
    STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_station')}
       ON ${mapping.partnerOrgId} = ${account.partnerOrgId} AND ${mapping.partnerStationNo} = ${account.partnerStationNo}
    WHERE ${bill.id} = ${of.id} AND ${mapping.platformStationId} IS NOT NULL), 'MONTH_NOT_MAPPED')`;
}

/** The obstacles of an order's bill, apart from its lock. The look-ups are made whatever its status, because the order still pays it. */
export function obstaclesInOrder(
  of: Columns<'partnerOrgId' | 'platformStationId' | 'billYearMonth' | 'partnerBillId'>,
  known: KnownAnswers = {},
): Statement {
  const status = sql`(SELECT ${bill.paymentStatus} FROM ${bill.by('PRIMARY')}
    WHERE ${bill.id} = ${of.partnerBillId} AND ${isNot(bill.paymentStatus, PAYABLE_STATUSES)})`;
  return sql`CONCAT_WS(',', ${status}, NULLIF(${lookUpObstacles(columnsOf(of.partnerOrgId, of), { ...LOCKS_CHECKED, ...WITHOUT_WORK, ...known })}, ''))`;
}

/** The filters `state` and `obstacle`. Together with BEING_PAID, `obstacle` is the first one after the order's lock. */
export function isInState(of: ListedBill, filter: Parameters<typeof firstObstaclesOf>[0]): Statement {
  const wanted = firstObstaclesOf(filter);
  if (wanted.length > 0 || filter.state !== 'BEING_PAID') return hasFirstObstacle(of, wanted);
  return sql`(${hasFirstObstacle(of, ['LOCKED_BY_ORDER'])}
    AND SUBSTRING_INDEX(${obstaclesOfBill(of, 'ALL')}, ',', 2) = ${`LOCKED_BY_ORDER,${filter.obstacle}`})`;
}

/**
 * Whether the bill's first obstacle is one of these. Only the look-ups that can change the answer are made.
 * @param wanted null stands for a bill without an obstacle
 */
export function hasFirstObstacle(of: ListedBill, wanted: readonly (ObstacleCode | null)[]): Statement {
  if (wanted.length === 0) return sql`FALSE`;
  const looksUp = wanted.some((code) => code === null || isLookedUp(code));
  const statuses = PAYMENT_STATUSES.filter(
    (status) =>
      wanted.some((code) => code === status || (code === 'LOCKED_BY_ORDER' && status !== 'PAID')) ||
      (looksUp && PAYABLE_STATUSES.includes(status)),
  );
  const found = obstaclesOfBill(of, 'UP_TO_ORDER', looksUp ? {} : { lookUp: () => sql`NULL` });
  return sql`(${is(of.paymentStatus, statuses)}
    AND SUBSTRING_INDEX(${found}, ',', 1) IN (${wanted.map((code) => code ?? '')}))`;
}
