/** The parts of `src/process/` that need no servers: the scheduler's jobs, and the order and time limits of a stop. */
import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { mock } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect } from 'chai';
import { readConfig } from '../../config/config.ts';
import { environmentSchema } from '../../config/settings.ts';
import type { HttpServer } from '../../src/http/server.ts';
import { stopAll, stopInOrder } from '../../src/process/cleanups.ts';
import type { Role } from '../../src/process/options.ts';
import { buildJobs } from '../../src/process/scheduler.ts';
import { withStoppedClock } from '../support/engine/clock.ts';

const configOf = (settings: Record<string, string>) =>
  readConfig({ DATABASE_URL: 'mysql://a@b/c', REDIS_URL: 'redis://a', ...settings });

const SOURCES = join(import.meta.dirname, '../../src');
/** A function that returns a job. One that is given the job's name only helps to build jobs. */
const JOB_FUNCTION = /function \w+\((?!\s*name: )[^{]*\): (Scheduler|Background)Job \{/;

/** A job has the name of its file. `everyMs` is null if the file declares no interval. */
function listJobsInSources(): { name: string; everyMs: number | null }[] {
  return globSync('**/*.ts', { cwd: SOURCES }).flatMap((file) => {
    const text = readFileSync(join(SOURCES, file), 'utf8');
    if (!file.includes('/jobs/') && !JOB_FUNCTION.test(text)) return [];
    // All conversions share one interval.
    const declaring = text.includes('convertOnce(')
      ? readFileSync(join(SOURCES, 'engine/scheduler/convert-once.ts'), 'utf8')
      : text;
    const digits = /^const (?:RUN|FORGET|RETRY)_EVERY_MS = ([\d_]+);/m
      .exec(declaring)?.[1]
      ?.replaceAll('_', '');
    return { name: basename(file, '.ts'), everyMs: digits === undefined ? null : Number(digits) };
  });
}

describe('the jobs of a scheduler process', () => {
  function jobsOf(settings: Record<string, string>) {
    const parts = { readDisk: () => null, monitoring: { jobs: [{ name: 'figures', everyMs: 1 }] } };
    return buildJobs(configOf(settings), parts as never, {} as never);
  }
  const intervalsOf = (settings: Record<string, string>) =>
    Object.fromEntries(jobsOf(settings).map(({ name, everyMs }) => [name, everyMs]));

  /** Each setting of an interval has a value of its own. */
  const intervals = Object.fromEntries(
    Object.keys(environmentSchema.shape)
      .filter((name) => name.endsWith('_INTERVAL_MS'))
      .map((name, index) => [name, String(60_001 + index)]),
  );
  const allTurnedOn = { ...intervals, ROOFTALLY_WEBHOOKS: 'finance=json:https://example.com/hook' };

  it('MON-3 MSG-1 INV-1 RET-1 ENG-7 ENG-19 every job in the sources is scheduled once, and so are those of the monitoring', () => {
    expect(jobsOf(allTurnedOn).map(({ name }) => name)).to.have.members([
      ...listJobsInSources().map(({ name }) => name),
      'figures',
    ]);
  });

  it('MSG-1 ENG-19 every job runs at the interval that its file declares, or else at that of a setting', () => {
    const scheduled = intervalsOf(allTurnedOn);
    for (const { name, everyMs } of listJobsInSources())
      expect(scheduled[name], name).to.be.oneOf(
        everyMs === null ? Object.values(intervals).map(Number) : [everyMs],
      );
  });

  it('INV-1 RET-1 ENG-7 inspection and retention have their own settings; completions and events follow the scan', () => {
    const scanMs = Number(intervals.ROOFTALLY_SCAN_INTERVAL_MS);
    expect(intervalsOf(allTurnedOn)).to.include({
      'scan-due-work': scanMs,
      'forget-stop-requests': scanMs,
      'number-completions': scanMs,
      'publish-events': scanMs,
      'send-callbacks': scanMs,
      inspect: Number(intervals.ROOFTALLY_INSPECT_INTERVAL_MS),
      'remove-old-rows': Number(intervals.ROOFTALLY_RETENTION_INTERVAL_MS),
    });
  });

  it('RET-1 the removal of old rows can be turned off, and jobs for messages need a webhook', () => {
    expect(intervalsOf({ ROOFTALLY_RETENTION_ENABLED: 'false' })).to.not.have.any.keys(
      'remove-old-rows',
      'forget-events',
      'send-messages',
      'forget-messages',
    );
  });
});

describe('the steps of a stop', () => {
  const events: string[] = [];
  let elapsedMs = 0;
  const hangs = () => new Promise<void>(() => {});
  /** A part of the program that records when it is asked to stop. */
  const part = (what: string, stop = async () => {}) => ({
    what,
    step: () => {
      events.push(`${what} at ${elapsedMs}`);
      return stop();
    },
  });

  /** Runs the stop on a simulated clock, in steps of 50 ms. */
  async function eventsOf(stop: () => Promise<unknown>): Promise<string[]> {
    elapsedMs = 0;
    mock.timers.enable({ apis: ['setTimeout'] });
    await withStoppedClock(async (setMs) => {
      void stop().then(part('end').step);
      for (let ms = 50; ms <= 4_000; ms += 50) {
        await nextTurn();
        elapsedMs = ms;
        setMs(ms);
        mock.timers.tick(50);
      }
    }).finally(() => mock.timers.reset());
    return events.splice(0);
  }

  it('parts are stopped once, the last one first, even if some fail or hang', async () => {
    const parts = [
      part('a'),
      part('b', hangs),
      part('c', hangs),
      part('d', () => Promise.reject(new Error('failed'))),
    ];
    // All parts share the 500 ms, which c uses up. After the deadline, each part still gets 100 ms.
    expect(await eventsOf(() => stopAll(parts, 500))).to.deep.equal([
      'd at 0',
      'c at 0',
      'b at 500',
      'a at 600',
      'end at 600',
    ]);
    expect(parts).to.deep.equal([]);
  });

  it('RUN-57 a stop names the parts that have not ended in time', async () => {
    let unfinished: string[] = [];
    await eventsOf(async () => {
      unfinished = await stopAll([part('a'), part('b', hangs)], 500);
    });
    expect(unfinished).to.deep.equal(['b']);
  });

  for (const [roles, serverEvents] of [
    [
      ['api', 'worker'],
      ['drain at 0', 'close within 1000 at 300'],
    ],
    [['worker'], ['close within 1000 at 1000']],
  ] satisfies [Role[], string[]][])
    it(`RUN-7 with the roles ${roles}, work stops first and connections are closed last`, async () => {
      const config = configOf({ ROOFTALLY_DRAIN_MS: '300', ROOFTALLY_SHUTDOWN_TIMEOUT_MS: '1000' });
      const stopping = new AbortController();
      stopping.signal.addEventListener('abort', part('not ready').step);
      const server = {
        drain: part('drain').step,
        close: (graceMs: number) => part(`close within ${graceMs}`).step(),
      } as unknown as HttpServer;
      const started = { stopping, server, work: [part('work', hangs)], rest: [part('connections', hangs)] };
      // The work hangs until its limit of 1,000 ms. With the API, the server closes after 300 ms of draining; without
      // it, after the work. Then the connections hang until their fixed limit of 2,000 ms.
      expect(await eventsOf(() => stopInOrder(config, roles, started))).to.deep.equal([
        'not ready at 0',
        'work at 0',
        ...serverEvents,
        'connections at 1000',
        'end at 3000',
      ]);
    });
});
