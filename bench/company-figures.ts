/** Measurements that only `--json` has, after a company's last month: the inspection by day, and a partner's polls. */
import { setTimeout as pause } from 'node:timers/promises';
import { monthAt } from './company-files.ts';
import { partnerOrgId, sendBills } from './month.ts';
import { type Changed, inspectByDay } from './rare-work.ts';
import type { BenchServer } from './server.ts';

const INSPECTIONS = 3;
/** The first poll of a large push in progress counts its rows. Most of the others get this count (COV-4). */
const POLLS = 31;
const POLL_PAUSE_MS = 200;

export type CompanyFigures = Awaited<ReturnType<typeof measureCompanyFigures>>;

/**
 * Leaves a stage paused, and a further month's push in progress.
 * @param pushId of the last month
 */
export async function measureCompanyFigures(
  server: BenchServer,
  roofs: number,
  months: number,
  pushId: string,
) {
  const { api, store, url } = server;
  const inspect = (changed: Changed) => timeEach(INSPECTIONS, () => inspectByDay(store, changed));
  const inspectionsMs = { unchanged: await inspect('nothing'), monthEnd: await inspect('every station') };

  const { key } = await api.post<{ key: string }>(`/partners/${partnerOrgId}/credentials`, {});
  const poll = (id: string, goal: string) =>
    timeEach(POLLS, async () => {
      const response = await fetch(`${url}/api/v1/pushes/${id}`, {
        headers: { authorization: `Bearer ${key}` },
      });
      const { state } = (await response.json()) as { state?: string };
      if (state !== goal) throw new Error(`The push ${id} is ${state}, not ${goal}`);
    });
  const complete = await poll(pushId, 'COMPLETE');
  await api.setPaused('bill-station', true);
  const inProgress = await poll(await sendBills({ api, db: store, roofs }, monthAt(months)), 'IN_PROGRESS');
  return { inspectionsMs, pollsMs: { inProgress, complete } };
}

/** @returns the duration of each run in ms */
async function timeEach(times: number, work: () => Promise<void>): Promise<number[]> {
  const durationsMs: number[] = [];
  while (durationsMs.length < times) {
    await pause(POLL_PAUSE_MS);
    const startedMs = performance.now();
    await work();
    durationsMs.push(performance.now() - startedMs);
  }
  return durationsMs;
}
