/**
 * A bill that matches by rounding depends on its lease and on the other bills of its period (DIF-18). The comparison
 * follows a changed bill by itself. This is for the two changes that it cannot see: a new plan, and a withdrawn bill.
 */
import { inSteps } from '../../domain/in-steps.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { listSlightlyDifferingBills } from '../../store/ledger/period-rents.ts';
import type { Transaction } from '../../store/transaction.ts';
import { newTraceId } from '../../telemetry/tracing/trace-id.ts';
import { requestComparisons } from './write-platform-bills.ts';

const BILLS_IN_A_TASK_MAX = 500;

/** The caller holds the stations' guards. */
export async function comparePeriodsAgain(tx: Transaction, stationIds: readonly string[]): Promise<void> {
  const bills = await listSlightlyDifferingBills(tx, stationIds);
  for (const [partnerOrgId, ofPartner] of Map.groupBy(bills, (bill) => bill.partnerOrgId))
    for (const some of inSteps(ofPartner, BILLS_IN_A_TASK_MAX))
      await requestComparisons(
        tx,
        { partnerOrgId, traceId: newTraceId() },
        some.map((bill) => ({ outcome: 'CHANGED', billId: bill.billId, requested: bill })),
        await readMonthTimeMs(tx),
      );
}
