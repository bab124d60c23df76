/**
 * Creates the cause of each alert on a running cluster of three processes: the alert fires, the steps of its runbook
 * find the cause, and no other alert fires. The rules are those of production with shorter times.
 */

import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { diskSpaceOf } from '../../src/domain/disk-space.ts';
import type { Stack } from '../../src/stack/embedded-stack.ts';
import { saveBackupOutcome } from '../../src/store/backups/outcome.ts';
import type { Db } from '../../src/store/db.ts';
import { BackupOutcome } from '../../src/store/entities/installation.ts';
import { alias, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { periodOf } from '../../src/store/tasks/guards.ts';
import { LOOPBACK, startCallbackReceiver } from '../events/receiver.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import {
  BulkActions,
  Guards,
  InspectionResults,
  PartnerAccounts,
  PartnerBills,
  PushIdentities,
  Slots,
  UnmatchedResults,
} from '../support/database/tables.ts';
import { makeTask } from '../support/engine/engine.ts';
import { removeTasks } from '../support/engine/tasks.ts';
import { pretendFailover } from '../support/faults/data-gaps.ts';
import { acceptWrites, refuseWrites } from '../support/faults/refused-writes.ts';
import { insertRow } from '../support/rows/factory.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { makeOrder } from '../support/rows/payment-factory.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { noteFigure } from '../support/run/figures.ts';
import { FULL_RUN } from '../support/run/full-run.ts';
import { RULES_FILE, startTestPrometheus, type TestPrometheus } from '../support/servers/prometheus.ts';
import { removeSmallStack, startSmallStack } from '../support/servers/small-stack.ts';
import { ADMIN_TOKEN, askControlOrThrow, push, startTestSystem, until } from '../support/system/rooftally.ts';
import {
  killOneWhileRunning,
  type ServeOptions,
  spawnServe,
  startWorkerProcess,
  untilStarted,
} from '../support/system/worker-process.ts';

const PROJECT_FOLDER = resolve(import.meta.dirname, '../..');
const INSTANCE = 'alerts';
const DEADLINE_MS = 240_000;
/** The time for the cause to take effect, for a scrape and for an evaluation. */
const DELAY_MAX_S = 45;
const PUSH_EVERY_MS = 500;

/** Production's times, and those of this test: long enough for a busy machine, on which a scrape may take seconds. */
const SHORTER_TIMES: readonly (readonly [RegExp, string])[] = [
  [/for: \dm/g, 'for: 20s'],
  [/for: 3h/g, 'for: 20s'],
  [/for: 15m/g, 'for: 30s'],
  [/\[2m\]/g, '[20s]'],
  [/< 120\b/g, '< 20'],
  [/\[5m\]/g, '[50s]'],
  [/> 5 \* 60$/gm, '> 50'],
  [/\[30m\]/g, '[80s]'],
  [/\[10m\]/g, '[40s]'],
  [/offset 10m/g, 'offset 40s'],
  [/> 300$/gm, '> 10'],
  [/> 600$/gm, '> 20'],
  [/> 3600\b/g, '> 60'],
];

/** Alerts that have fired, each with what Prometheus knew at that moment. */
type FiredAlerts = Map<string, string>;
const FIGURES_BEHIND_ALERTS =
  'up or {__name__=~"rooftally_(database_up|redis_up|outage_waiting_seconds|task_oldest_waiting_seconds)"} > 0 or {__name__=~"rooftally_(database|redis)_up"}';

interface Process {
  readonly address: string;
  /** All that it has printed. */
  output(): string;
  kill(signal: NodeJS.Signals): void;
  readonly exited: Promise<number | null>;
}

interface Cause {
  readonly alert: string;
  /** The sum of the rule's shortened times: its range or threshold, and its `for`. */
  readonly dueAfterS: number;
  readonly runbook: string;
  readonly what: string;
  /** The output of the runbook's section "Find the cause" must match this. */
  readonly expectedOutput: () => RegExp;
  /** Creates the cause, and returns a function that removes it. */
  readonly provoke: () => Promise<() => Promise<unknown>>;
}

/** The code blocks of this language (`sh` or `sql`) in a section of the runbook. */
function blocksOf(runbook: string, heading: string, language: string): string[] {
  const text = readFileSync(join(PROJECT_FOLDER, 'docs/operations/runbooks', runbook), 'utf8');
  const section = text.split(/^## /m).find((part) => part.startsWith(heading)) ?? '';
  return [...section.matchAll(/^```(\w*)\n([\s\S]*?)^```$/gm)]
    .filter(([, found]) => found === language)
    .map(([, , block]) => block!);
}

if (FULL_RUN)
  describe('alerts on a running cluster', function () {
    this.timeout(2 * DEADLINE_MS);
    const folder = mkdtempSync(join(tmpdir(), 'rooftally-provoked-'));
    let stack: Stack;
    let database: TestStore;
    let store: Store;
    let prometheus: TestPrometheus;
    let environment: Readonly<Record<string, string>>;
    let api: Process;
    let worker: Process;
    let scheduler: Process;
    let steadyRoofs: Roofs;
    let otherRoofs: Roofs;
    let isOver = false;
    let pushing: Promise<void>;

    async function start(name: string, options: ServeOptions): Promise<Process> {
      const { child, exited } = spawnServe({ environment }, name, options);
      let output = '';
      child.stdout?.on('data', (chunk) => {
        output += chunk;
      });
      const address = await untilStarted(child, name);
      return { address, output: () => output, kill: (signal) => void child.kill(signal), exited };
    }
    const startApi = () => start('api', { role: 'api', environment: { ROOFTALLY_DATABASE_POOL: '6' } });
    const startWorker = () => start('worker', { role: 'worker' });
    const startScheduler = () => start('scheduler', { role: ['scheduler', 'worker'] });
    const noteBackup = () => saveBackupOutcome(store, { time: new Date().toISOString(), folders: [] });
    const forgetBackups = () => store.change(sql`DELETE FROM ${alias(BackupOutcome)}`);
    const scrape = () => prometheus.scrape([api, worker, scheduler].map(({ address }) => address));

    before(async () => {
      stack = await startSmallStack(INSTANCE);
      database = await openTestStore({}, { serverUrl: stack.databaseUrl });
      store = database.store;
      await noteBackup();
      environment = {
        DATABASE_URL: database.databaseUrl,
        REDIS_URL: stack.redisUrl,
        ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
        ROOFTALLY_DRAIN_MS: '0',
        ROOFTALLY_CALLBACK_NETWORKS: LOOPBACK,
        ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
        ROOFTALLY_LEADER_LEASE_MS: '3000',
        ROOFTALLY_SLOT_LEASE_MS: '5000',
        ROOFTALLY_FIGURES_INTERVAL_MS: '500',
        ROOFTALLY_INSPECT_INTERVAL_MS: '3000',
      };
      [api, worker, scheduler] = await Promise.all([startApi(), startWorker(), startScheduler()]);
      steadyRoofs = await makeRoofs(store, {
        stations: 4,
        months: ['2026-01'],
        partner: { org_code: 'STEADY' },
      });
      otherRoofs = await makeRoofs(store, {
        stations: 4,
        months: ['2026-01'],
        partner: { org_code: 'CROWD' },
      });
      await push(api.address, otherRoofs.partner.key, otherRoofs.pushOf());
      pushing = pushSteadily();
      const rules = SHORTER_TIMES.reduce(
        (text, [from, to]) => text.replace(from, to),
        readFileSync(RULES_FILE, 'utf8'),
      );
      const rulesFile = join(folder, 'alerts.yml');
      writeFileSync(rulesFile, rules);
      prometheus = await startTestPrometheus({
        name: 'provoked',
        addresses: [api, worker, scheduler].map(({ address }) => address),
        rules: rulesFile,
        everyS: 5,
      });
    });
    after(async () => {
      isOver = true;
      await pushing;
      await prometheus?.server.stop();
      for (const one of [api, worker, scheduler]) {
        one?.kill('SIGKILL');
        await one?.exited;
      }
      await database?.drop();
      await stack?.stop();
      removeSmallStack(INSTANCE);
      rmSync(folder, { recursive: true });
    });

    /** Keeps the cluster busy: pushes one station after the other, each time with another amount. */
    async function pushSteadily(): Promise<void> {
      for (let count = 0; !isOver; count++) {
        const bills = steadyRoofs.pushOf(
          () => ({ settlementAmount: `${200 + (count % 100)}.00` }),
          [count % 4],
        );
        await push(api.address, steadyRoofs.partner.key, bills).catch(() => null);
        await new Promise((resolve) => setTimeout(resolve, PUSH_EVERY_MS));
      }
    }

    /** Returns the output of all commands in a section of the runbook. */
    async function runSection(runbook: string, heading: string): Promise<string> {
      const shell = blocksOf(runbook, heading, 'sh').map(
        (block) =>
          new Promise<string>((resolve) => {
            const INSTANCE = new URL(worker.address).host;
            const env = { PATH: process.env.PATH, URL: api.address, TOKEN: ADMIN_TOKEN, INSTANCE };
            execFile('sh', ['-e', '-c', block], { env }, (_error, out, err) => resolve(out + err));
          }),
      );
      const sql = blocksOf(runbook, heading, 'sql').map((statement) => store.many(plain(statement)));
      return [...(await Promise.all(shell)), JSON.stringify(await Promise.all(sql))].join('\n');
    }

    /** Runs the commands under "What to do". The shell stops at an error, and `curl` fails if it is refused. */
    async function repair(runbook: string): Promise<void> {
      const env = { PATH: process.env.PATH, URL: api.address, TOKEN: ADMIN_TOKEN };
      const strictCurl = 'curl() { command curl --fail-with-body "$@"; }';
      for (const block of blocksOf(runbook, 'What to do', 'sh'))
        await promisify(execFile)('sh', ['-e', '-c', `${strictCurl}\n${block}`], { env });
    }

    /** Starts a transaction that keeps its locks until the test ends it. */
    async function hold(lock: (tx: Db) => Promise<unknown>): Promise<() => Promise<unknown>> {
      const end = Promise.withResolvers<void>();
      const held = Promise.withResolvers<void>();
      const transaction = store.transaction('test', async (tx) => {
        await tx.change(sql`SET SESSION wait_timeout = 600`);
        await lock(tx);
        held.resolve();
        await end.promise;
        await tx.change(sql`UNLOCK TABLES`);
      });
      await Promise.race([held.promise, transaction]);
      return async () => {
        end.resolve();
        await transaction;
      };
    }

    const ask = (path: string, method = 'GET') =>
      fetch(`${api.address}/admin/api/v1${path}`, {
        method,
        headers: { authorization: `Bearer ${ADMIN_TOKEN}` },
      });

    const CAUSES: readonly Cause[] = [
      {
        alert: 'RooftallyProcessDown',
        dueAfterS: 20,
        runbook: 'process-down.md',
        what: 'a worker hangs',
        expectedOutput: () => /timed out/,
        provoke: async () => {
          worker.kill('SIGSTOP');
          return async () => worker.kill('SIGCONT');
        },
      },
      {
        alert: 'RooftallyDatabaseDown',
        dueAfterS: 20,
        runbook: 'database-down.md',
        what: 'MySQL does not answer',
        expectedOutput: () => /"database":"unreachable"/,
        provoke: async () => {
          stack.mysql.freeze();
          return async () => stack.mysql.thaw();
        },
      },
      {
        alert: 'RooftallyDatabaseRefusesWork',
        dueAfterS: 30,
        runbook: 'database-refuses-work.md',
        what: 'a table is full',
        expectedOutput: () => /"errorMessage":"[^"]+/,
        provoke: async () => {
          await refuseWrites(store, PartnerBills);
          return () => acceptWrites(store);
        },
      },
      {
        alert: 'RooftallyDatabasePoolFull',
        dueAfterS: 40,
        runbook: 'database-pool-full.md',
        what: 'pushes wait for a table that somebody has locked',
        expectedOutput: () => /metadata lock/,
        provoke: async () => {
          const release = await hold((tx) => tx.change(sql`LOCK TABLES ${PushIdentities} WRITE`));
          let keepsPushing = true;
          const pushes = Array.from({ length: 24 }, async () => {
            while (keepsPushing)
              await push(api.address, otherRoofs.partner.key, otherRoofs.pushOf()).catch(() => null);
          });
          return async () => {
            keepsPushing = false;
            await release();
            await Promise.all(pushes);
          };
        },
      },
      {
        alert: 'RooftallyRedisDown',
        dueAfterS: 20,
        runbook: 'redis-down.md',
        what: 'Redis does not answer',
        expectedOutput: () => /"redis":"unreachable"/,
        provoke: async () => {
          stack.redis.freeze();
          return async () => stack.redis.thaw();
        },
      },
      {
        alert: 'RooftallySchedulerMissing',
        dueAfterS: 40,
        runbook: 'scheduler-missing.md',
        what: 'the only scheduler was taken away',
        expectedOutput: () => /"name":"scheduler","holder":null/,
        provoke: async () => {
          scheduler.kill('SIGTERM');
          await scheduler.exited;
          await prometheus.scrape([api.address, worker.address]);
          return async () => {
            scheduler = await startScheduler();
            await scrape();
          };
        },
      },
      {
        alert: 'RooftallyStageStandsStill',
        dueAfterS: 60,
        runbook: 'stage-stands-still.md',
        what: 'somebody has locked the slots of a stage',
        expectedOutput: () => /"trx_rows_locked":"?[1-9]/,
        provoke: () =>
          hold((tx) =>
            tx.many(
              sql`SELECT ${Slots.slotNo} FROM ${Slots} WHERE ${Slots.stage} = 'income-diff' FOR UPDATE`,
            ),
          ),
      },
      {
        alert: 'RooftallyPauseForgotten',
        dueAfterS: 60,
        runbook: 'pause-forgotten.md',
        what: 'a stage is paused and forgotten',
        expectedOutput: () => /"stage":"income-diff","paused":true/,
        provoke: async () => {
          await ask('/stages/income-diff/pause', 'POST');
          return () => repair('pause-forgotten.md');
        },
      },
      {
        alert: 'RooftallyTasksStopped',
        dueAfterS: 60,
        runbook: 'tasks-stopped.md',
        what: 'a task is stopped and forgotten',
        expectedOutput: () => /"taskCode":"forgotten"/,
        provoke: async () => {
          const { partnerOrgId } = otherRoofs.partner;
          await makeTask(store, 'forgotten', {
            stage: 'income-diff',
            partner_org_id: partnerOrgId,
            due_in_s: 600,
          });
          await ask('/tasks/forgotten/stop', 'POST');
          return () =>
            repair('tasks-stopped.md').finally(() => removeTasks(store, { taskCode: 'forgotten' }));
        },
      },
      {
        alert: 'RooftallyTasksFailed',
        dueAfterS: 30,
        runbook: 'tasks-failed.md',
        what: 'a task cannot be understood',
        expectedOutput: () => /nonsense/,
        provoke: async () => {
          const { partnerOrgId } = otherRoofs.partner;
          await makeTask(store, 'nonsense', {
            stage: 'income-diff',
            partner_org_id: partnerOrgId,
            max_retry_count: 1,
          });
          return () => repair('tasks-failed.md').finally(() => removeTasks(store, { taskCode: 'nonsense' }));
        },
      },
      {
        alert: 'RooftallyRepeatedRescues',
        // Each crash also needs the start of a worker, and a task for it.
        dueAfterS: 50 + 60,
        runbook: 'repeated-rescues.md',
        what: 'one worker after the other is killed',
        expectedOutput: () => /"Aborted_clients","Value":"[1-9]/,
        provoke: async () => {
          let keepsKilling = true;
          const killing = (async () => {
            for (let count = 1; keepsKilling; count++) {
              const doomed = await startWorkerProcess({ environment }, `doomed ${count}`);
              await killOneWhileRunning({ store }, [doomed], DEADLINE_MS).finally(() =>
                doomed.kill('SIGKILL'),
              );
            }
          })();
          return () => {
            keepsKilling = false;
            return killing;
          };
        },
      },
      {
        alert: 'RooftallyTotalsDoNotMatch',
        dueAfterS: 20,
        runbook: 'totals-do-not-match.md',
        what: 'the total of an account is wrong',
        expectedOutput: () => /"ruleCode":"PARTNER_ACCOUNT_TOTALS"/,
        provoke: async () => {
          const add = (yuan: number) =>
            store.change(
              sql`UPDATE ${PartnerAccounts} SET ${PartnerAccounts.totalRent} = ${PartnerAccounts.totalRent} + ${yuan}
                   WHERE ${PartnerAccounts.partnerOrgId} = ${otherRoofs.partner.partnerOrgId}`,
            );
          await add(1);
          // A change that was made by SQL locks no guard, and would be found only by the round.
          await store.change(sql`UPDATE ${Guards} SET ${Guards.lastPeriod} = ${periodOf(sql`NOW()`)}`);
          return () => add(-1).then(() => repair('totals-do-not-match.md'));
        },
      },
      {
        alert: 'RooftallyResultsUnmatched',
        dueAfterS: 30,
        runbook: 'results-unmatched.md',
        what: 'the bank has reversed a payment that is not known',
        expectedOutput: () => /"mismatch":"NO_SUCH_PAYMENT"/,
        provoke: async () => {
          const { partnerOrgId } = otherRoofs.partner;
          await insertRow(store, UnmatchedResults, {
            partner_org_id: partnerOrgId,
            payment_order_id: await makeOrder(store, { partner_org_id: partnerOrgId }),
            outcome: 'REVERSED',
            reversed_event_id: 'unknown',
            mismatch: 'NO_SUCH_PAYMENT',
            received_from: 'bank',
          });
          return () => store.change(sql`DELETE FROM ${UnmatchedResults}`);
        },
      },
      {
        alert: 'RooftallyInspectionMissing',
        dueAfterS: 90,
        runbook: 'inspection-missing.md',
        what: 'results of the inspection cannot be written',
        expectedOutput: () => /"ended_time":null/,
        provoke: async () => {
          await refuseWrites(store, InspectionResults);
          return () => acceptWrites(store).then(() => repair('inspection-missing.md'));
        },
      },
      {
        alert: 'RooftallyCallbackFails',
        dueAfterS: 80,
        runbook: 'callback-fails.md',
        what: 'the receiver has another secret',
        expectedOutput: () => /"last_answer":"HTTP 401"/,
        provoke: async () => {
          const receiver = await startCallbackReceiver();
          const callback = { partnerOrgId: steadyRoofs.partner.partnerOrgId, url: receiver.url };
          const { id } = await askControlOrThrow(api.address, 'POST', '/callbacks', callback);
          return () => askControlOrThrow(api.address, 'DELETE', `/callbacks/${id}`).finally(receiver.close);
        },
      },
      {
        alert: 'RooftallyPaymentsHeld',
        dueAfterS: 20,
        runbook: 'payments-held.md',
        what: 'an admin holds all payments',
        expectedOutput: () => /"cause":"REQUEST"/,
        provoke: async () => {
          await askControlOrThrow(api.address, 'POST', '/payment-hold', {
            reason: 'A snapshot was restored',
          });
          return () =>
            askControlOrThrow(api.address, 'POST', '/payment-hold/end', { reason: 'Nothing is missing' });
        },
      },
      {
        alert: 'RooftallyDataGap',
        dueAfterS: 20,
        runbook: 'data-gap.md',
        what: 'a bank file is requested after a failover',
        expectedOutput: () => /"missingSince":"20/,
        provoke: async () => {
          await pretendFailover(store);
          const refusal = await askControlOrThrow(api.address, 'GET', '/bank-files?batches=1-1').catch(
            String,
          );
          expect(refusal).to.contain('DATA_GAP_UNANSWERED');
          const { version } = (await askControlOrThrow(api.address, 'GET', '/data-gap')).gap!;
          return () =>
            askControlOrThrow(api.address, 'POST', '/data-gap/answers', { version, lastReceived: null });
        },
      },
      {
        alert: 'RooftallyBackupOld',
        dueAfterS: 20,
        runbook: 'backup-old.md',
        what: 'the only backup has failed',
        expectedOutput: () => /"backups":null/,
        provoke: async () => {
          await forgetBackups();
          await saveBackupOutcome(store, {
            failure: { en: 'The folder does not exist.', zh: '目录不存在。' },
          });
          return noteBackup;
        },
      },
      {
        alert: 'RooftallyNoBackup',
        dueAfterS: 40,
        runbook: 'no-backup.md',
        what: 'no backup was ever tried',
        expectedOutput: () => /"backups":null/,
        provoke: () => forgetBackups().then(() => noteBackup),
      },
      {
        alert: 'RooftallyDiskLow',
        dueAfterS: 20,
        runbook: 'disk-low.md',
        what: 'a process measures 1 GB of free space',
        expectedOutput: () => /"isLow":true/,
        provoke: async () => {
          const usual = api;
          const readDisk = () => diskSpaceOf(1e9);
          const system = await startTestSystem({
            roles: ['api'],
            stack,
            database,
            environment: { ROOFTALLY_REDIS_PREFIX: 'rooftally' },
            readDisk,
          });
          api = { ...usual, address: system.url };
          await scrape();
          return async () => {
            api = usual;
            await scrape();
            await system.stop();
          };
        },
      },
      {
        alert: 'RooftallyRequestsFail',
        dueAfterS: 0,
        runbook: 'requests-fail.md',
        what: 'a table is missing',
        // The runbook only excludes an outage and then refers to the log, which `provoke` checks.
        expectedOutput: () => /"database":"ok"/,
        provoke: async () => {
          await store.change(sql`RENAME TABLE ${BulkActions} TO bulk_action_away`);
          const answer = await ask('/bulk-actions');
          const { traceId } = (await answer.json()) as { traceId: string };
          expect(answer.status).to.equal(500);
          await until('the reason to be in the log', DEADLINE_MS, async () =>
            api
              .output()
              .split('\n')
              .some((line) => line.includes(traceId) && line.includes('request failed'))
              ? true
              : null,
          );
          return () => store.change(sql`RENAME TABLE bulk_action_away TO bulk_action`);
        },
      },
    ];

    it('MON-5 no alert fires while the cluster works', async () => {
      await untilQuiet(new Map());
      expect(CAUSES).to.have.length(readFileSync(RULES_FILE, 'utf8').match(/alert: /g)!.length);
    });

    /** Adds newly firing alerts to `fired`, with figures for a failure message. Returns how many alerts fire now. */
    async function recordAlerts(fired: FiredAlerts): Promise<number> {
      const firing = await prometheus.firing();
      for (const alert of firing) {
        if (fired.has(alert.alertname!)) continue;
        const figures = await prometheus.query(FIGURES_BEHIND_ALERTS);
        const lines = [{ metric: alert, value: 1 }, ...figures].map(({ metric, value }) =>
          [...Object.entries(metric).map((label) => label.join('=')), value].join(' '),
        );
        fired.set(alert.alertname!, lines.join('\n'));
      }
      return firing.length;
    }

    /** Waits until no alert has fired for about ten seconds. */
    async function untilQuiet(fired: FiredAlerts): Promise<void> {
      let quietPolls = 0;
      await until(
        'no alert to fire',
        DEADLINE_MS,
        async () => {
          quietPolls = (await recordAlerts(fired)) === 0 ? quietPolls + 1 : 0;
          await new Promise((resolve) => setTimeout(resolve, 250));
          return quietPolls > 40 ? true : null;
        },
        async () => JSON.stringify(await prometheus.firing()),
      );
    }

    for (const { alert, dueAfterS, runbook, what, expectedOutput, provoke } of CAUSES)
      it(`MON-5 ${alert}: ${what}`, async () => {
        const fired: FiredAlerts = new Map();
        const startedMs = performance.now();
        const end = await provoke();
        try {
          await until(
            `${alert} to fire`,
            (dueAfterS + DELAY_MAX_S) * 1_000,
            async () => {
              await recordAlerts(fired);
              return fired.has(alert) ? true : null;
            },
            async () => `${[...fired.keys()]}`,
          );
          noteFigure(
            `alert ${alert}, with shorter times`,
            `after ${((performance.now() - startedMs) / 1_000).toFixed(0)} s`,
          );
          let found = '';
          await until(
            'the steps of the page to find the cause',
            DEADLINE_MS / 4,
            async () => {
              found = await runSection(runbook, 'Find the cause');
              await recordAlerts(fired);
              return expectedOutput().test(found) ? true : null;
            },
            async () => found.slice(0, 3_000),
          );
        } finally {
          await end();
        }
        await untilQuiet(fired);
        expect([...fired.keys()], [...fired.values()].join('\n\n')).to.deep.equal([alert]);
      });
  });
