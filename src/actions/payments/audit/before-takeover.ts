/** Warns the approver of rent from the time when the partner paid its households itself (FLW-3). */
import { shanghaiMonth } from '../../../domain/month.ts';
import { lastMonthBeforeTakeover } from '../../../domain/partners/takeover.ts';
import { type Concern, NO_DETAILS } from '../../../domain/payments/audit/concern.ts';
import type { Db } from '../../../store/db.ts';
import { isoInstant } from '../../../store/instant.ts';
import { findTakeover } from '../../../store/partners/payment-flow.ts';
import { listCycles } from '../../../store/partners/payment-terms.ts';
import { largerAfterTakeover, listBilledBefore } from '../../../store/payments/audit/before-takeover.ts';
import { runFinder, type Search } from '../../../store/payments/audit/finder.ts';
import type { AuditedBill } from '../../../store/payments/audit/standings.ts';

export async function findRentBeforeTakeover(
  db: Db,
  partnerOrgId: string,
  bills: readonly AuditedBill[],
  search: Search,
): Promise<Concern[]> {
  const takeover = bills.length === 0 ? null : await findTakeover(db, partnerOrgId);
  if (takeover === null) return [];
  const month = shanghaiMonth(Date.parse(isoInstant(takeover.createTime)));
  const cycles = await listCycles(
    db,
    partnerOrgId,
    bills.map((bill) => bill.platformStationId),
  );
  const billed = await listBilledBefore(
    db,
    bills.map((bill) => bill.partnerBillId),
    takeover.createTime,
  );
  const lastMonthOf = (bill: AuditedBill) =>
    lastMonthBeforeTakeover(cycles.get(bill.platformStationId) ?? null, month);
  const { before = [], after = [] } = Object.groupBy(bills, (bill) =>
    bill.billYearMonth <= lastMonthOf(bill) || billed.has(bill.partnerBillId) ? 'before' : 'after',
  );
  const larger: Concern[] = [];
  for (const [lastMonth, own] of Map.groupBy(after, lastMonthOf))
    larger.push(
      ...(await runFinder(db, largerAfterTakeover(month, takeover.createTime, lastMonth), own, search)),
    );
  return [
    ...before.map(
      ({ orderBillId }): Concern => ({
        ...NO_DETAILS,
        orderBillId,
        reason: 'BEFORE_TAKEOVER',
        cause: 'PARTNER_PAID_THEN',
        fact: month,
        subject: month,
        actor: takeover.actor,
        note: takeover.reason,
      }),
    ),
    ...larger,
  ];
}
