/**
 * Notes that Rooftally runs, and stores a hold or a data gap if data may have been lost meanwhile (HLD-2, HLD-9). Tells
 * people once if a gap keeps a payment back.
 */

import type { SharedNote } from '../../../engine/leases/shared-note.ts';
import type { SchedulerJob } from '../../../engine/scheduler/scheduler.ts';
import { findStoredGap, markReportedIfRefused } from '../../../store/installation/data-gaps.ts';
import { noticeLostData } from '../../../store/installation/payment-holds.ts';
import type { SeenGap, Transaction } from '../../../store/transaction.ts';

/** A replica is told from a dump once it has got one of these notes. */
const RUN_EVERY_MS = 10_000;

/**
 * @param announce stores the message about a refused list or download; null without webhooks
 * @param note passes the newest gap on to the next leader, who may have to notice that a server lacks it
 */
export function noticeRestore(
  announce: ((tx: Transaction, missingSince: string) => Promise<void>) | null,
  note: SharedNote<SeenGap>,
): SchedulerJob {
  return {
    name: 'notice-restore',
    everyMs: RUN_EVERY_MS,
    async runOnce({ store, observer }) {
      const { memory } = store.failover;
      const warn = (error: unknown) => void observer.warn('sharing the last data gap', error);
      const shared = await note.read().catch(warn);
      if (shared && shared.missingSince > (memory.gap?.missingSince ?? '')) memory.gap = shared;
      await store.transaction('notice restore', async (tx) => {
        await noticeLostData(tx);
        if (announce !== null && (await markReportedIfRefused(tx)))
          await announce(tx, (await findStoredGap(tx))!.missingSince);
      });
      if (memory.gap !== null && shared !== undefined) await note.write(memory.gap).catch(warn);
    },
  };
}
