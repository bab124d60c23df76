/** Tells people that the disk is nearly full, and again when it is full; each once a day (RUN-51). */

import type { SchedulerJob } from '../../../engine/scheduler/scheduler.ts';
import { rememberReportedFindings } from '../../../store/messages/reported-findings.ts';
import type { DiskReader } from '../../../telemetry/disk.ts';
import { insertNews } from '../announce.ts';
import type { Webhook } from '../formats.ts';

const RUN_EVERY_MS = 60_000;

export function warnOfDisk(
  readDisk: DiskReader,
  webhooks: readonly Webhook[],
  now = () => new Date(),
): SchedulerJob {
  return {
    name: 'warn-of-disk',
    everyMs: RUN_EVERY_MS,
    runOnce: async ({ store }) => {
      const space = readDisk();
      if (space === null || space.state === 'OK') return;
      // A day of UTC begins at 8:00 in China, so the reminder comes in the morning.
      const day = now().toISOString().slice(0, 10);
      await store.transaction('warn of the disk', async (tx) => {
        if ((await rememberReportedFindings(tx, `DISK_${space.state}`, [day])) > 0)
          await insertNews(tx, webhooks, { kind: 'DISK', freeBytes: space.freeBytes });
      });
    },
  };
}
