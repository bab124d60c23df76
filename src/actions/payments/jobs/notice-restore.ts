/**
 * Notes that Rooftally runs, and stores a hold or a data gap if data may have been lost meanwhile (HLD-2, HLD-9). Tells
 * people once if a gap keeps a payment back.
 */

import type { SchedulerJob } from '../../../engine/scheduler/scheduler.ts';
import { findStoredGap, markReportedIfRefused } from '../../../store/installation/data-gaps.ts';
import { noticeLostData } from '../../../store/installation/payment-holds.ts';
import type { Transaction } from '../../../store/transaction.ts';

/** A replica is told from a dump once it has got one of these notes. */
const RUN_EVERY_MS = 10_000;

/** @param announce stores the message about a refused list or download; null without webhooks */
export function noticeRestore(
  announce: ((tx: Transaction, missingSince: string) => Promise<void>) | null,
): SchedulerJob {
  return {
    name: 'notice-restore',
    everyMs: RUN_EVERY_MS,
    async runOnce({ store }) {
      await store.failover.marks.exchange();
      await store.transaction('notice restore', async (tx) => {
        await noticeLostData(tx);
        if (announce !== null && (await markReportedIfRefused(tx)))
          await announce(tx, (await findStoredGap(tx))!.missingSince);
      });
    },
  };
}
