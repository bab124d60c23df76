/**
 * Moves the cut-offs when a month begins (AMT-3). Each partner stores the month whose cut-offs apply, so the job also
 * catches up after an outage. The refresh that follows makes the bills payable that have become due.
 */
import { shanghaiMonth } from '../../../domain/month.ts';
import type { SchedulerJob } from '../../../engine/scheduler/scheduler.ts';
import { readMonthTimeMs } from '../../../store/clock.ts';
import { Partner } from '../../../store/entities/partner.ts';
import { listPartnersInOtherMonth } from '../../../store/partners/payment-terms.ts';
import type { Store } from '../../../store/store.ts';
import { requestFullRefresh } from '../request-full-refresh.ts';

const RUN_EVERY_MS = 10_000;

export function moveCutOffs(): SchedulerJob {
  return {
    name: 'move-cut-offs',
    everyMs: RUN_EVERY_MS,
    async runOnce({ store, observer }) {
      const month = shanghaiMonth(await readMonthTimeMs(store));
      for (const partnerOrgId of await listPartnersInOtherMonth(store, month))
        await moveCutOffsTo(store, partnerOrgId, month).catch((error: unknown) =>
          observer.warn(`cut-offs of partner ${partnerOrgId}`, error),
        );
    },
  };
}

export function moveCutOffsTo(store: Store, partnerOrgId: string, month: string): Promise<void> {
  return store.transaction('move cut-offs', async (tx) => {
    const partner = await tx.lock(Partner, partnerOrgId);
    if (partner === null || partner.cycleMonth === month) return;
    partner.cycleMonth = month;
    if (partner.paymentFlow !== 'ENABLED') return;
    const reason = `The cut-offs of ${month} apply`;
    await requestFullRefresh(tx, {
      partnerOrgId,
      cutOffMonth: null,
      movesCutOffsOnly: true,
      actor: 'scheduler',
      reason,
    });
  });
}
