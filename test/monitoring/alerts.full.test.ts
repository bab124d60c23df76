/**
 * Tests the alert rules with `promtool test rules` and artificial data: each cause raises its own alert and no other.
 *
 * The values of a series are in promtool's notation, with a sample every 30 seconds: `5x3` is 5 5 5 5, `0+2x3` is 0 2 4
 * 6, `_` is a missing sample, and `stale` ends the series. Process `a` is the elected scheduler.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect } from 'chai';
import { promtool, RULES_FILE } from '../support/servers/prometheus.ts';

const PROJECT_FOLDER = resolve(import.meta.dirname, '../..');
const SAMPLE_INTERVAL = '30s';
const SAMPLES = 400;
const always = (value: number) => `${value}x${SAMPLES}`;
/** A series that grows by this amount with each sample. */
const growing = (by: number) => `0+${by}x${SAMPLES}`;

type Series = Readonly<Record<string, string>>;

const PODS = ['a', 'b', 'c'];
const ofPods = (name: string, values: string): Series =>
  Object.fromEntries(PODS.map((pod) => [`${name}{job="rooftally",instance="${pod}"}`, values]));
const stageSeries = (name: string, labels = '') =>
  `rooftally_${name}{job="rooftally",instance="a",stage="income-diff"${labels}}`;
const leaderSeries = (name: string, labels = '') =>
  `rooftally_${name}{job="rooftally",instance="a"${labels}}`;

const WAITING = stageSeries('tasks', ',status="WAITING"');
const FAILED = stageSeries('tasks', ',status="FAILED"');
const OLDEST = stageSeries('task_oldest_waiting_seconds');
/** A counter, so a constant value such as `always(7)` means that no task succeeds. */
const SUCCEEDED_TASKS = `rooftally_task_ends_total{job="rooftally",instance="b",stage="income-diff",end="succeeded"}`;
const OUTAGE_S = stageSeries('outage_waiting_seconds');
const OUTAGE_TASKS = stageSeries('outage_waiting_tasks');
const UNMATCHED = leaderSeries('unmatched_results');
const PAUSED = stageSeries('stage_paused_seconds');
const PAUSED_PARTNER = stageSeries('paused_partner_oldest_waiting_seconds');
const STOPPED_S = stageSeries('task_oldest_stopped_seconds');
const FINDINGS = leaderSeries('inspection_findings', ',rule="MONTH_PAID_TWICE"');
const OVERPAID = leaderSeries('inspection_findings', ',rule="OVERPAID"');
const CALLBACK_WAIT = leaderSeries('callback_waiting_seconds', ',callback="7"');
const GAP = leaderSeries('data_gap_refused');
const HELD = leaderSeries('payments_held');
const BACKED_UP = leaderSeries('backup_success_timestamp_seconds');
const DISK_FREE = leaderSeries('disk_free_bytes');
const STUCK = leaderSeries('inspection_findings', ',rule="TASK_STUCK"');
const BROKEN = leaderSeries('inspection_broken', ',rule="OVERPAID"');
/** The simulated clock begins at 0. So `growing(30)` means that an inspection has always just ended. */
const INSPECTED = leaderSeries('inspection_end_timestamp_seconds');
const REDIS_USED = leaderSeries('redis_memory_used_bytes');
const requestsWithStatus = (status: number) =>
  `rooftally_http_requests_total{job="rooftally",instance="c",route="/api/v1/pushes",status="${status}"}`;
const rescuesBy = (pod: string, stage = 'bill-station') =>
  `rooftally_task_rescues_total{job="rooftally",instance="${pod}",stage="${stage}"}`;
const startOf = (pod: string) => `process_start_time_seconds{job="rooftally",instance="${pod}"}`;
/** 200 tasks are rescued at minute 10, and again at minute 20. */
const RESCUED_TWICE = `0x19 200x19 ${always(400)}`;

const HEALTHY: Series = {
  ...ofPods('process_start_time_seconds', always(-3_600)),
  [rescuesBy('b')]: always(0),
  ...ofPods('up', always(1)),
  ...ofPods('rooftally_database_up', always(1)),
  ...ofPods('rooftally_redis_up', always(1)),
  ...ofPods('rooftally_database_connection_waits', always(0)),
  [WAITING]: always(3),
  [FAILED]: always(0),
  [OLDEST]: always(0),
  [SUCCEEDED_TASKS]: growing(1),
  [OUTAGE_S]: always(0),
  [OUTAGE_TASKS]: always(0),
  [PAUSED]: always(0),
  [PAUSED_PARTNER]: always(0),
  [STOPPED_S]: always(0),
  [FINDINGS]: always(0),
  [STUCK]: always(0),
  [BROKEN]: always(0),
  [INSPECTED]: growing(30),
  [REDIS_USED]: always(100),
  [leaderSeries('redis_memory_max_bytes')]: always(1000),
  [requestsWithStatus(202)]: growing(1),
  [requestsWithStatus(500)]: always(0),
};
/** Process `a` exports the series for ten minutes. Then process `b` is elected and exports it. */
const withLeaderChange = (series: string, values: string): Series => ({
  [series]: `${values.replace(/x\d+$/, 'x20')} stale`,
  [series.replace('instance="a"', 'instance="b"')]: `_x22 ${values}`,
});

interface Case {
  readonly what: string;
  /** Replaces series of `HEALTHY`. An empty text removes the series. */
  readonly series: Series;
  readonly atMinute: number;
}

interface AlertCases {
  readonly fires: readonly Case[];
  readonly silent: readonly Case[];
}

/**
 * The conditions in `deploy/prometheus/alerts.yml`, and in brackets the minutes for which each must hold:
 * - ProcessDown (2), DatabaseDown (1), DatabasePoolFull (3): one process is enough.
 * - DatabaseRefusesWork (1): tasks have waited in an outage for more than 300 s.
 * - RedisDown (1): one process cannot use Redis, or more than 90% of its memory is used.
 * - SchedulerMissing (2): no process has exported `rooftally_tasks` for two minutes.
 * - StageStandsStill (2): a task has been due for more than 600 s, and none has succeeded for ten minutes.
 * - PauseForgotten (0): more than an hour for a stage, or a day for the work of a partner.
 * - TasksStopped (0): a task has been stopped for more than an hour.
 * - TasksFailed (15): a failed or stuck task. TotalsDoNotMatch (1): any finding except TASK_STUCK and OVERPAID.
 * - RepeatedRescues (0): in the last half hour, rescues were seen more than five minutes apart.
 * - ResultsUnmatched (15): any open unmatched result.
 * - InspectionMissing (15): a rule could not be checked, or no inspection has ended for more than an hour.
 * - RequestsFail (0): a request got status 500 in the last ten minutes.
 * - CallbackFails (5): an event has waited for more than an hour. DiskLow (1): less than 2 GB are free.
 * - DataGap (1): a list or download was refused, and the question has no answer.
 * - PaymentsHeld (1): any hold of all payments. BackupOld (1): the last good backup is older than 26 hours.
 *
 * Consequences raise no alert of their own. While MySQL or Redis is down, DatabaseRefusesWork, DatabasePoolFull,
 * SchedulerMissing, StageStandsStill, InspectionMissing and CallbackFails do not fire. While tasks wait in an outage,
 * their stage does not count as standing still, and stuck tasks are not reported.
 */
const CASES: Readonly<Record<string, AlertCases>> = {
  RooftallyProcessDown: {
    fires: [
      {
        what: 'one of three does not answer',
        series: { [Object.keys(ofPods('up', ''))[1]!]: always(0) },
        atMinute: 3,
      },
      {
        what: 'there is no process',
        series: Object.fromEntries(Object.keys(HEALTHY).map((name) => [name, ''])),
        atMinute: 3,
      },
    ],
    silent: [
      {
        what: 'a process restarts within a minute',
        series: { [Object.keys(ofPods('up', ''))[1]!]: `1x10 0x2 ${always(1)}` },
        atMinute: 6,
      },
    ],
  },
  RooftallyDatabaseDown: {
    fires: [
      {
        what: 'one process of three cannot reach MySQL',
        series: { [leaderSeries('database_up')]: always(0), [BROKEN]: always(1) },
        atMinute: 16,
      },
      {
        what: 'MySQL is unavailable, and work has been due for a long time',
        series: {
          ...ofPods('rooftally_database_up', always(0)),
          [OUTAGE_S]: always(900),
          [CALLBACK_WAIT]: always(5_000),
          [BROKEN]: always(1),
          [WAITING]: '',
          [FAILED]: '',
          [OLDEST]: always(5_000),
          [SUCCEEDED_TASKS]: always(7),
          ...ofPods('rooftally_database_connection_waits', always(40)),
        },
        atMinute: 20,
      },
    ],
    silent: [
      {
        what: 'one scrape in four is too late',
        series: ofPods('rooftally_database_up', Array(60).fill('0 1 1 1').join(' ')),
        atMinute: 20,
      },
    ],
  },
  RooftallyDatabaseRefusesWork: {
    fires: [
      {
        what: 'a table is full',
        series: {
          [OUTAGE_S]: growing(30),
          [OUTAGE_TASKS]: always(9),
          [OLDEST]: always(5_000),
          [SUCCEEDED_TASKS]: always(7),
        },
        atMinute: 20,
      },
    ],
    silent: [
      {
        what: 'an outage of two minutes has ended',
        series: { [OUTAGE_S]: `0+30x4 ${always(0)}`, [OUTAGE_TASKS]: `9x4 ${always(0)}` },
        atMinute: 5,
      },
    ],
  },
  RooftallyDatabasePoolFull: {
    fires: [
      {
        what: 'work waits for a connection at every scrape',
        series: { [Object.keys(ofPods('rooftally_database_connection_waits', ''))[0]!]: always(12) },
        atMinute: 8,
      },
    ],
    silent: [
      {
        what: 'all connections are used now and then',
        series: ofPods('rooftally_database_connection_waits', Array(60).fill('0 5 9').join(' ')),
        atMinute: 30,
      },
    ],
  },
  RooftallyRedisDown: {
    fires: [
      {
        what: 'one process of three cannot reach Redis',
        series: { [leaderSeries('redis_up')]: always(0) },
        atMinute: 1,
      },
      {
        what: 'Redis is unavailable, and no work is done',
        series: {
          ...ofPods('rooftally_redis_up', always(0)),
          [OLDEST]: always(5_000),
          [SUCCEEDED_TASKS]: always(7),
        },
        atMinute: 20,
      },
      { what: 'its memory is nearly full', series: { [REDIS_USED]: always(950) }, atMinute: 2 },
    ],
    silent: [
      { what: 'nine tenths of its memory are used', series: { [REDIS_USED]: always(900) }, atMinute: 20 },
    ],
  },
  RooftallySchedulerMissing: {
    fires: [
      {
        what: 'no process exports the metrics of the elected scheduler',
        series: Object.fromEntries(
          Object.keys(HEALTHY)
            // The series of process `a`, except those that every process exports.
            .filter((name) => /^rooftally_(?!.*_(up|total|waits)\b).*instance="a"/.test(name))
            .map((name) => [name, '']),
        ),
        atMinute: 6,
      },
    ],
    silent: [
      {
        what: 'another scheduler is elected',
        series: {
          [WAITING]: '',
          [FAILED]: '',
          ...withLeaderChange(WAITING, always(3)),
          ...withLeaderChange(FAILED, always(0)),
        },
        atMinute: 14,
      },
    ],
  },
  RooftallyStageStandsStill: {
    fires: [
      {
        what: 'work is due, and none is finished',
        series: { [OLDEST]: growing(30), [SUCCEEDED_TASKS]: always(7) },
        atMinute: 15,
      },
      {
        what: 'another scheduler was elected meanwhile',
        series: { [OLDEST]: '', ...withLeaderChange(OLDEST, always(900)), [SUCCEEDED_TASKS]: always(7) },
        atMinute: 12,
      },
    ],
    silent: [
      {
        what: 'work has been due for only ten minutes',
        series: { [OLDEST]: always(600), [SUCCEEDED_TASKS]: always(7) },
        atMinute: 15,
      },
      { what: 'a long queue is worked off', series: { [OLDEST]: always(5_000) }, atMinute: 30 },
      {
        what: 'the stage is paused',
        series: {
          [OLDEST]: always(0),
          [PAUSED]: growing(30),
          [SUCCEEDED_TASKS]: always(7),
          [WAITING]: always(500),
        },
        atMinute: 30,
      },
    ],
  },
  RooftallyPauseForgotten: {
    fires: [
      {
        what: 'a stage has been paused for more than an hour',
        series: { [PAUSED]: growing(30), [SUCCEEDED_TASKS]: always(7), [WAITING]: always(500) },
        atMinute: 65,
      },
      {
        what: 'the work of a paused partner has waited for more than a day',
        series: { [PAUSED_PARTNER]: always(90_000) },
        atMinute: 1,
      },
    ],
    silent: [
      {
        what: 'a stage is paused for an hour, a partner for a day',
        series: { [PAUSED]: always(3_600), [PAUSED_PARTNER]: always(86_400) },
        atMinute: 31,
      },
    ],
  },
  RooftallyTasksStopped: {
    fires: [
      {
        what: 'a task has been stopped for more than an hour',
        series: { [STOPPED_S]: growing(30) },
        atMinute: 61,
      },
      {
        what: 'another scheduler was elected meanwhile',
        series: { [STOPPED_S]: '', ...withLeaderChange(STOPPED_S, always(4_000)) },
        atMinute: 11,
      },
    ],
    silent: [
      { what: 'a task has been stopped for an hour', series: { [STOPPED_S]: growing(30) }, atMinute: 60 },
      { what: 'the task was resumed', series: { [STOPPED_S]: `4000x10 ${always(0)}` }, atMinute: 6 },
    ],
  },
  RooftallyTasksFailed: {
    fires: [
      { what: 'a task makes no progress', series: { [STUCK]: always(1) }, atMinute: 16 },
      { what: 'a task has failed permanently', series: { [FAILED]: always(1) }, atMinute: 16 },
    ],
    silent: [
      {
        what: 'tasks make no progress because the database refuses them for a while',
        series: {
          [STUCK]: `5x40 ${always(0)}`,
          [OUTAGE_TASKS]: `5x40 ${always(0)}`,
          [OUTAGE_S]: `200x40 ${always(0)}`,
        },
        atMinute: 19,
      },
      {
        what: 'a person has already run it again',
        series: { [FAILED]: `1x20 ${always(0)}` },
        atMinute: 17,
      },
      { what: 'a task failed less than 15 minutes ago', series: { [FAILED]: always(1) }, atMinute: 14 },
    ],
  },
  RooftallyRepeatedRescues: {
    fires: [
      { what: 'two crashes, ten minutes apart', series: { [rescuesBy('b')]: RESCUED_TWICE }, atMinute: 21 },
      {
        what: 'two processes rescue one task each, at different stages',
        series: { [rescuesBy('b')]: `0x19 ${always(1)}`, [rescuesBy('c', 'import')]: `0x59 ${always(1)}` },
        atMinute: 31,
      },
      {
        what: 'each new pod rescues the tasks of the one before it, before its first scrape',
        series: {
          [rescuesBy('d')]: '_x20 200x18 stale',
          [startOf('d')]: '_x20 590x18 stale',
          [rescuesBy('e')]: `_x40 ${always(200)}`,
          [startOf('e')]: `_x40 ${always(1_190)}`,
        },
        atMinute: 21,
      },
      {
        what: 'a process restarts at the same address, and its counter has the same value again',
        series: { [rescuesBy('b')]: `0x19 ${always(200)}`, [startOf('b')]: `0x19 590x19 ${always(1_190)}` },
        atMinute: 21,
      },
    ],
    silent: [
      {
        what: 'the tasks of one crash are rescued by several processes, within a minute and a half',
        series: {
          [rescuesBy('b')]: `0x19 400 ${always(800)}`,
          [rescuesBy('c', 'import')]: `0x22 ${always(1)}`,
          [rescuesBy('d')]: `_x21 ${always(200)}`,
          [startOf('d')]: `_x21 ${always(620)}`,
        },
        atMinute: 20,
      },
      {
        what: 'the process that rescued the tasks of one crash is restarted later',
        series: { [rescuesBy('b')]: `0x19 200x19 ${always(0)}`, [startOf('b')]: `0x39 ${always(1_190)}` },
        atMinute: 23,
      },
      {
        what: 'after one crash, the process that rescued its tasks misses some scrapes',
        series: { [rescuesBy('b')]: `0x19 200x19 stale _x5 ${always(200)}` },
        atMinute: 25,
      },
      {
        what: 'two crashes, forty minutes apart',
        series: { [rescuesBy('b')]: `0x19 200x79 ${always(400)}` },
        atMinute: 53,
      },
      {
        what: 'the last crash was half an hour ago',
        series: { [rescuesBy('b')]: RESCUED_TWICE },
        atMinute: 50,
      },
      {
        what: 'after one crash, leases expire during an outage of MySQL',
        series: {
          [rescuesBy('b')]: RESCUED_TWICE,
          ...ofPods('rooftally_database_up', `1x31 0x5 ${always(1)}`),
        },
        atMinute: 27,
      },
    ],
  },
  RooftallyTotalsDoNotMatch: {
    fires: [{ what: 'the inspection found something', series: { [FINDINGS]: always(1) }, atMinute: 2 }],
    silent: [
      { what: 'the inspection found nothing', series: {}, atMinute: 60 },
      { what: 'a correction has left a bill overpaid', series: { [OVERPAID]: always(3) }, atMinute: 60 },
    ],
  },
  RooftallyResultsUnmatched: {
    fires: [
      {
        what: 'a result has waited for a quarter of an hour',
        series: { [UNMATCHED]: always(1) },
        atMinute: 16,
      },
    ],
    silent: [
      { what: 'a result has just arrived', series: { [UNMATCHED]: always(1) }, atMinute: 14 },
      { what: 'no result is open', series: { [UNMATCHED]: always(0) }, atMinute: 30 },
    ],
  },
  RooftallyInspectionMissing: {
    fires: [
      {
        what: 'no inspection has finished for more than an hour',
        series: { [INSPECTED]: always(0) },
        atMinute: 80,
      },
      { what: 'a rule could not be checked', series: { [BROKEN]: always(1), [FINDINGS]: '' }, atMinute: 16 },
    ],
    silent: [
      {
        what: 'an inspection finishes every ten minutes',
        series: {
          [INSPECTED]: Array.from({ length: SAMPLES }, (_, at) => Math.floor(at / 20) * 600).join(' '),
        },
        atMinute: 120,
      },
    ],
  },
  RooftallyCallbackFails: {
    fires: [{ what: 'a receiver is down', series: { [CALLBACK_WAIT]: growing(30) }, atMinute: 66 }],
    silent: [
      {
        what: 'a receiver was down for an hour',
        series: { [CALLBACK_WAIT]: `0+30x120 ${always(0)}` },
        atMinute: 66,
      },
    ],
  },
  RooftallyPaymentsHeld: {
    fires: [{ what: 'a backup was restored', series: { [HELD]: always(1) }, atMinute: 2 }],
    silent: [{ what: 'an admin has ended the hold', series: { [HELD]: `1x10 ${always(0)}` }, atMinute: 6 }],
  },
  RooftallyDataGap: {
    fires: [{ what: 'a download was refused after a failover', series: { [GAP]: always(1) }, atMinute: 2 }],
    silent: [{ what: 'a cashier has answered', series: { [GAP]: `1x10 ${always(0)}` }, atMinute: 6 }],
  },
  RooftallyBackupOld: {
    fires: [
      { what: 'the last backup is two days old', series: { [BACKED_UP]: always(-172_800) }, atMinute: 2 },
    ],
    silent: [
      { what: 'the last backup is 25 hours old', series: { [BACKED_UP]: always(-90_000) }, atMinute: 30 },
    ],
  },
  RooftallyNoBackup: {
    fires: [{ what: 'none was ever tried', series: { [HELD]: always(0) }, atMinute: 181 }],
    silent: [
      { what: 'the installation is new', series: { [HELD]: always(0) }, atMinute: 179 },
      { what: 'one has succeeded', series: { [HELD]: always(0), [BACKED_UP]: growing(30) }, atMinute: 181 },
    ],
  },
  RooftallyDiskLow: {
    fires: [{ what: '1 GB is free', series: { [DISK_FREE]: always(1e9) }, atMinute: 2 }],
    silent: [{ what: '2 GB are free', series: { [DISK_FREE]: always(2e9) }, atMinute: 30 }],
  },
  RooftallyRequestsFail: {
    fires: [
      {
        what: 'a request failed with an internal error',
        series: { [requestsWithStatus(500)]: `0x10 ${always(1)}` },
        atMinute: 7,
      },
      {
        what: 'the first failed request creates the counter',
        series: { [requestsWithStatus(500)]: `_x60 ${always(1)}` },
        atMinute: 31,
      },
    ],
    silent: [
      {
        what: 'partners make mistakes, and MySQL was unavailable for a moment',
        series: { [requestsWithStatus(400)]: growing(5), [requestsWithStatus(503)]: growing(1) },
        atMinute: 30,
      },
      {
        what: 'the last failure was more than ten minutes ago',
        series: { [requestsWithStatus(500)]: `_x60 ${always(1)}` },
        atMinute: 42,
      },
    ],
  },
};

/** Missing for a minute, as when the leader changes. */
const withGap = (value: number) => `${value} stale _ ${always(value)}`;
const atOtherStage = (series: string) => series.replace('income-diff', 'bill-station');
const PAGE = 'severity="page"';
const TICKET = 'severity="ticket"';
const OF_STAGE = 'stage="income-diff"';

/** The smallest cause of each alert, present from minute 0 on. */
const SMALLEST_CAUSES: readonly [alert: string, firesAtMinute: number, labels: string, series: Series][] = [
  ['ProcessDown', 2, `${PAGE},instance="a"`, ofPods('up', always(0))],
  ['DatabaseDown', 1, PAGE, { [leaderSeries('database_up')]: always(0) }],
  ['DatabaseRefusesWork', 1, `${PAGE},${OF_STAGE}`, { [OUTAGE_S]: withGap(301) }],
  ['DatabasePoolFull', 3, `${PAGE},instance="a"`, { [leaderSeries('database_connection_waits')]: always(1) }],
  [
    'RedisDown',
    1,
    PAGE,
    { [REDIS_USED]: withGap(901), [leaderSeries('redis_memory_max_bytes')]: withGap(1_000) },
  ],
  ['SchedulerMissing', 2, PAGE, { [WAITING]: '', [FAILED]: '' }],
  [
    'StageStandsStill',
    2,
    `${PAGE},${OF_STAGE}`,
    {
      [OLDEST]: withGap(601),
      [SUCCEEDED_TASKS]: always(7),
      // None of these may hide it.
      [SUCCEEDED_TASKS.replace('succeeded', 'failed')]: growing(1),
      [atOtherStage(SUCCEEDED_TASKS)]: growing(1),
      [atOtherStage(OUTAGE_TASKS)]: always(1),
    },
  ],
  ['PauseForgotten', 0, `${TICKET},${OF_STAGE}`, { [PAUSED]: withGap(3_601) }],
  ['PauseForgotten', 0, `${TICKET},${OF_STAGE}`, { [PAUSED_PARTNER]: withGap(86_401) }],
  ['TasksFailed', 15, `${TICKET},${OF_STAGE}`, { [FAILED]: withGap(1), [OUTAGE_TASKS]: always(1) }],
  // The first increase is seen with the second sample.
  ['RepeatedRescues', 6, TICKET, { [rescuesBy('b')]: growing(1) }],
  ['TotalsDoNotMatch', 1, `${PAGE},rule="MONTH_PAID_TWICE"`, { [FINDINGS]: withGap(1) }],
  ['ResultsUnmatched', 15, TICKET, { [UNMATCHED]: withGap(1) }],
  ['InspectionMissing', 15, `${TICKET},rule="OVERPAID"`, { [BROKEN]: withGap(1) }],
  // At minute 0 the inspection is exactly an hour old. It exceeds the limit one sample later.
  ['InspectionMissing', 15.5, TICKET, { [INSPECTED]: withGap(-3_600) }],
  ['CallbackFails', 5, `${TICKET},callback="7"`, { [CALLBACK_WAIT]: withGap(3_601) }],
  ['PaymentsHeld', 1, TICKET, { [HELD]: withGap(1) }],
  ['DataGap', 1, TICKET, { [GAP]: withGap(1) }],
  ['BackupOld', 1, TICKET, { [BACKED_UP]: withGap(-93_601) }],
  ['NoBackup', 180, TICKET, { [HELD]: withGap(0) }],
  ['DiskLow', 1, `${TICKET},instance="a"`, { [DISK_FREE]: always(2e9 - 1) }],
  ['RequestsFail', 0, `${TICKET},route="/api/v1/pushes"`, { [requestsWithStatus(500)]: always(1) }],
];

describe('alerts', () => {
  const folder = mkdtempSync(join(tmpdir(), 'rooftally-alerts-'));
  after(() => rmSync(folder, { recursive: true }));
  const rules = readFileSync(RULES_FILE, 'utf8');
  const names = [...rules.matchAll(/alert: (\w+)/g)].map(([, name]) => name!);

  /** Runs one simulation for each scenario. `checks` are entries of promtool's `promql_expr_test`. */
  async function simulate(
    scenarios: readonly { what: string; series: Series; checks: object[] }[],
  ): Promise<void> {
    const file = join(folder, 'test.yml');
    const tests = scenarios.map(({ what, series, checks }) => ({
      name: what,
      interval: SAMPLE_INTERVAL,
      input_series: Object.entries({ ...HEALTHY, ...series })
        .filter(([, values]) => values !== '')
        .map(([name, values]) => ({ series: name, values })),
      promql_expr_test: checks,
    }));
    writeFileSync(
      file,
      JSON.stringify({ rule_files: [RULES_FILE], evaluation_interval: SAMPLE_INTERVAL, tests }),
    );
    await promtool('test', 'rules', file);
  }

  /** Checks that exactly these alerts fire, among those with the given labels. */
  const firing = (atMinute: number, expected: readonly string[], labels = '') => ({
    expr: `count by (alertname) (ALERTS{alertstate="firing",${labels}}) > bool 0`,
    eval_time: `${atMinute * 60}s`,
    exp_samples: expected.map((alertname) => ({ labels: `{alertname="${alertname}"}`, value: 1 })),
  });

  const expectAlerts = ({ what, series, atMinute }: Case, expected: readonly string[]) =>
    simulate([{ what, series, checks: [firing(atMinute, expected)] }]);

  before(async function () {
    this.timeout(600_000);
    await promtool('check', 'rules', RULES_FILE);
  });

  it('MON-5 each alert has cases in which it fires and in which it does not, and a page with instructions', () => {
    expect(Object.keys(CASES).toSorted()).to.deep.equal(names.toSorted());
    const pages = [...rules.matchAll(/runbook: (\S+)/g)].map(([, page]) => page!);
    const pageOf = (name: string) =>
      name
        .replace('Rooftally', '')
        .replaceAll(/\B(?=[A-Z])/g, '-')
        .toLowerCase();
    expect(pages).to.deep.equal(names.map((name) => `docs/operations/runbooks/${pageOf(name)}.md`));
    expect(pages.filter((page) => !existsSync(join(PROJECT_FOLDER, page)))).to.deep.equal([]);
  });

  it('MON-5 no alert fires if everything works', () =>
    expectAlerts({ what: 'healthy', series: {}, atMinute: 120 }, []));

  for (const [name, { fires, silent }] of Object.entries(CASES)) {
    for (const one of fires)
      it(`MON-5 ${name} fires, and no other alert: ${one.what}`, () => expectAlerts(one, [name]));
    for (const one of silent) it(`MON-5 ${name} does not fire: ${one.what}`, () => expectAlerts(one, []));
  }

  it('MON-5 each alert fires for its smallest cause, not before its time, with its severity and subject', () =>
    simulate(
      SMALLEST_CAUSES.map(([what, minute, labels, series]) => ({
        what,
        series,
        checks: [
          ...(minute === 0 ? [] : [firing(minute - 0.5, [])]),
          firing(minute, [`Rooftally${what}`], labels),
          firing(minute + 1, [`Rooftally${what}`]),
        ],
      })),
    ));

  it('MON-5 figures at their limits raise no alert, even if two processes export them; nor do other programs', () => {
    const limits = {
      [OUTAGE_S]: 300,
      [OLDEST]: 600,
      [PAUSED]: 3_600,
      [PAUSED_PARTNER]: 86_400,
      [REDIS_USED]: 900,
    };
    const twice = Object.entries(limits).flatMap(([name, value]) => [
      [name, always(value)],
      [name.replace('"a"', '"b"'), always(value)],
    ]);
    const series = {
      ...Object.fromEntries(twice),
      [SUCCEEDED_TASKS]: always(7),
      'up{job="other"}': always(0),
    };
    return expectAlerts({ what: 'at the limits', series, atMinute: 3 }, []);
  });

  it('MON-5 if one process cannot reach Redis, the consequences raise no further alert', () => {
    const series = { [leaderSeries('redis_up')]: always(0), [OUTAGE_S]: always(900) };
    return expectAlerts({ what: 'one process', series, atMinute: 3 }, ['RooftallyRedisDown']);
  });

  it('MON-5 a further failed request is reported for ten minutes, and a finished task shows progress for as long', () => {
    const growsAtMinute12 = `1x23 ${always(2)}`;
    const series = {
      [requestsWithStatus(500)]: growsAtMinute12,
      [SUCCEEDED_TASKS]: growsAtMinute12,
      [OLDEST]: always(900),
    };
    const checks = [
      firing(21, ['RooftallyRequestsFail']),
      firing(23, []),
      firing(24, ['RooftallyStageStandsStill']),
    ];
    return simulate([{ what: 'one event', series, checks }]);
  });
});
