/** Measurements that only `--json` has, after a company's last month: the inspection by day, and a partner's polls. */
import { setTimeout as pause } from 'node:timers/promises';
import { confirmImport } from '../examples/errands/errands.ts';
import type { Company } from './company.ts';
import { monthAt } from './company-files.ts';
import { checkBills } from './month.ts';
import type { Changed } from './rare-work.ts';

const INSPECTIONS = 3;
/** The first poll of a large push in progress counts its rows. Most of the others get this count (COV-4). */
const POLLS = 31;
const POLL_PAUSE_MS = 200;

export type CompanyFigures = Awaited<ReturnType<typeof measureCompanyFigures>>;

/**
 * Leaves a stage paused, and a further month's push in progress.
 * @param index of this month
 */
export async function measureCompanyFigures(company: Company, index: number) {
  const { api, url, call } = company.server;
  const partner = company.partners[0]!;
  const { partnerOrgId } = partner;
  const { items } = await api.get<{ items: { pushId: string }[] }>(`/pushes?partnerOrgId=${partnerOrgId}`);
  const inspect = (changed: Changed) => timeEach(INSPECTIONS, () => call('inspectByDay', changed));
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
  const complete = await poll(items[0]!.pushId, 'COMPLETE');
  await api.setPaused('bill-station', true);
  const { pushId } = await confirmImport(api, await checkBills(partner, monthAt(index)));
  const inProgress = await poll(pushId!, 'IN_PROGRESS');
  return { inspectionsMs, polledRows: partner.roofs.length, pollsMs: { inProgress, complete } };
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
