/** The parts of `src/main.ts` that need no servers: the scheduler's jobs, and the order and time limits of a stop. */
import { mock } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect } from 'chai';
import { readConfig } from '../../config/config.ts';
import type { HttpServer } from '../../src/http/server.ts';
import { buildJobs, type Role, stopAll, stopInOrder } from '../../src/main.ts';
import { withStoppedClock } from '../support/engine/clock.ts';

const configOf = (settings: Record<string, string>) =>
  readConfig({ DATABASE_URL: 'mysql://a@b/c', REDIS_URL: 'redis://a', ...settings });

describe('the jobs of a scheduler process', () => {
  function intervalsOf(settings: Record<string, string>) {
    const parts = { monitoring: { jobs: [{ name: 'figures', everyMs: 1 }] } };
    const jobs = buildJobs(configOf(settings), parts as never, {} as never);
    return Object.fromEntries(jobs.map(({ name, everyMs }) => [name, everyMs]));
  }

  it('MON-3 MSG-1 INV-1 RET-1 ENG-7 ENG-19 every job is scheduled, at its own interval', () => {
    expect(
      intervalsOf({
        ROOFTALLY_SCAN_INTERVAL_MS: '101',
        ROOFTALLY_INSPECT_INTERVAL_MS: '102',
        ROOFTALLY_RETENTION_INTERVAL_MS: '103',
        ROOFTALLY_WEBHOOKS: 'finance=json:https://example.com/hook',
      }),
    ).to.deep.equal({
      'keep-slots': 5_000,
      'scan-due-work': 101,
      'mend-due-times': 5_000,
      'find-forgotten-pushes': 5_000,
      // Uses the interval of the scan.
      'number-completions': 101,
      'publish-events': 101,
      'send-callbacks': 101,
      'find-invalid-sessions': 10_000,
      'forget-nonces': 60_000,
      'forget-wrong-passwords': 60_000,
      'ask-pre-rent-checks': 5_000,
      'close-statement-months': 60_000,
      'count-months': 5_000,
      inspect: 102,
      'remove-old-rows': 103,
      'forget-events': 60_000,
      'send-messages': 2_000,
      'forget-messages': 600_000,
      figures: 1,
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
  async function eventsOf(stop: () => Promise<void>): Promise<string[]> {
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
