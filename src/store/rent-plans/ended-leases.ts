import { RentPlanTable } from '../entities/rent-plan.ts';
import { alias, type Statement, sql } from '../statement.ts';

const plan = alias(RentPlanTable, 'ended_plan');

/**
 * 1 or 0: the lease has been ended before this month, but an order has kept our bill from following the plan (PLN-5).
 * The first subquery runs once, and usually saves the look-up for each bill.
 */
export function isBilledAfterLease(stationId: Statement, month: Statement): Statement {
  return sql`IF((SELECT MAX(${plan.waitingMonths}) FROM ${plan.by('idx_rent_plan_waiting')}) IS NULL, 0,
    (SELECT COUNT(*) FROM ${plan.by('PRIMARY')} WHERE ${plan.platformStationId} = ${stationId}
        AND FIND_IN_SET(${month}, ${plan.waitingMonths}) > 0 AND LEFT(${plan.lastDay}, 7) < ${month}))`;
}
