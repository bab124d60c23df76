/**
 * A Rooftally whose clocks begin some months ago, so that the company's past has its real dates. It is a process of its
 * own, because moved clocks cannot be given back. It gets the servers' addresses from its parent, and reports each step.
 */
import { once } from 'node:events';
import { type LocalSettings, readLocalConfig } from '../../../config/local-config.ts';
import { addMonths, shanghaiMonth } from '../../../src/domain/month.ts';
import type { Engine } from '../../../src/engine/engine.ts';
import type { SchedulerJob } from '../../../src/engine/scheduler/scheduler.ts';
import { startRooftally } from '../../../src/main.ts';
import { takeOverClocks } from '../../errands/calendar.ts';
import { firstMonthOf, makeHistory } from './history.ts';

/** The story calls the other jobs when it needs them. */
const REGULAR_JOBS = ['keep-slots', 'scan-due-work', 'number-completions', 'publish-events'];
const SCAN_INTERVAL_MS = 500;
const morningOf = (day: string) => Date.parse(`${day}T09:00+08:00`);

process.on('disconnect', () => process.exit(1));
process.send!(null);
const [overrides] = (await once(process, 'message')) as [LocalSettings['overrides']];
const given = readLocalConfig({ defaults: { ROOFTALLY_LOG_LEVEL: 'warn' }, overrides });
const firstMonth = firstMonthOf(shanghaiMonth(Date.now()));
const realNow = Date.now;
const calendar = takeOverClocks(morningOf(`${addMonths(firstMonth, 1)}-01`));
let engine!: Engine;
let jobs!: readonly SchedulerJob[];
const running = await startRooftally({
  config: {
    ...given,
    http: { ...given.http, host: '127.0.0.1', port: 0, metricsPort: undefined, tls: undefined },
    drainMs: 0,
    companyLogin: null,
    messages: { ...given.messages, webhooks: [] },
    scheduler: { ...given.scheduler, scanIntervalMs: SCAN_INTERVAL_MS },
  },
  roles: ['api', 'worker', 'scheduler'],
  logTo: process.stderr,
  chooseJobs(...all) {
    [jobs, engine] = all;
    return jobs.filter(({ name }) => REGULAR_JOBS.includes(name));
  },
});
await makeHistory(
  {
    url: running.address,
    store: engine.store,
    goTo: (day) => calendar.goTo(Math.min(morningOf(day), realNow())),
    async runJob(name) {
      const job = jobs.find((one) => one.name === name)!;
      await job.runOnce(engine);
      await job.settled?.();
    },
    report: (step) => process.send!(step),
  },
  firstMonth,
);
await running.stop();
process.exit(0);
