/**
 * The metrics that are exported for given figures and events, without a database.
 *
 * Figures of the whole installation are stored with `figures.update`, and only the elected scheduler exports them.
 * Each scrape (`registry.metrics()`, `linesOf`, `figures.read()`) asks who leads, and remembers if it is this process.
 * So some tests scrape once only to let the process notice the value of `lead`. Events of one process come through
 * `observer`.
 */
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { mock } from 'node:test';
import { expect } from 'chai';
import type { Request, Response } from 'express';
import { STAGES } from '../../src/domain/tasks/stage.ts';
import type { Leadership } from '../../src/telemetry/metrics/cluster-figures.ts';
import type { StageFigures } from '../../src/telemetry/metrics/cluster-gauges.ts';
import { createRequestCounter } from '../../src/telemetry/metrics/http.ts';
import { createMetrics, type Metrics } from '../../src/telemetry/metrics/metrics.ts';
import type { Observer } from '../../src/telemetry/metrics/observer.ts';
import { registerPlatform } from '../../src/telemetry/metrics/platform.ts';
import { type CountedPush, countPushes } from '../../src/telemetry/metrics/pushes.ts';
import { withStoppedClock } from '../support/engine/clock.ts';
import { listExportedFigures } from './exported-figures.ts';

/** Scrapes, and returns the lines that begin with `rooftally_` and the regular expression `name`. */
const linesOf = async (metrics: Metrics, name: string) =>
  (await metrics.registry.metrics())
    .split('\n')
    .filter((line) => new RegExp(`^rooftally_${name}`).test(line));

/** The names of all events that are meant for metrics. */
/** `warn` and `tell` only write to the log. */
const eventsOf = (observer: Observer) =>
  (Object.keys(observer) as (keyof Observer)[]).filter((event) => event !== 'warn' && event !== 'tell');

/**
 * Reports an event in which every number is `value`. The types of its parameters are not known at run time, so each
 * combination of a number, a list and a map is tried.
 */
function reportEvent(observer: Observer, event: keyof Observer, value: number): void {
  const choices = [value, [value], new Map([['key', value]])];
  let calls: unknown[][] = [[]];
  while (calls[0]!.length < observer[event].length)
    calls = calls.flatMap((call) => choices.map((choice) => [...call, choice]));
  const accepted = calls.filter((call) => {
    try {
      Reflect.apply(observer[event], observer, call);
      return true;
    } catch {
      return false;
    }
  });
  expect(accepted, `arguments that ${event} accepts`).to.not.have.length(0);
}

/** Rooftally's own counters and histograms, with the values of their series. */
async function readCounted({ registry }: Metrics) {
  const all = await registry.getMetricsAsJSON();
  return all.filter(({ name, type }) => name.startsWith('rooftally_') && String(type) !== 'gauge');
}

describe('metrics: figures of the whole installation', () => {
  const stage: StageFigures = {
    stage: 'bill-station',
    taskType: 'T',
    waiting: 3,
    running: 2,
    failed: 1,
    retrying: 6,
    stopped: 7,
    stoppedS: 8,
    slotsWithWork: 5,
    oldestS: 10,
    pausedOldestS: 0,
    pausedS: 0,
    outageTasks: 4,
    outageS: 95,
  };
  let lead: Leadership;
  let metrics: Metrics;
  beforeEach(() => {
    lead = 'own';
    metrics = createMetrics({
      readLeadership: async () => lead,
      onWarning: () => {},
    });
    metrics.figures.update({ stages: [stage] });
  });

  it('ENG-13 MON-1 tasks by status, the age of the oldest one, and tasks that wait for the end of an outage are exported', async () => {
    expect(await linesOf(metrics, 'task(s|_oldest.*){')).to.deep.equal([
      'rooftally_tasks{stage="bill-station",type="T",status="WAITING"} 3',
      'rooftally_tasks{stage="bill-station",type="T",status="RUNNING"} 2',
      'rooftally_tasks{stage="bill-station",type="T",status="FAILED"} 1',
      'rooftally_tasks{stage="bill-station",type="T",status="STOPPED"} 7',
      'rooftally_task_oldest_stopped_seconds{stage="bill-station"} 8',
      'rooftally_task_oldest_waiting_seconds{stage="bill-station"} 10',
    ]);
    expect(await linesOf(metrics, 'outage')).to.deep.equal([
      'rooftally_outage_waiting_tasks{stage="bill-station"} 4',
      'rooftally_outage_waiting_seconds{stage="bill-station"} 95',
    ]);
  });

  it('MON-1 MON-6 only the elected scheduler exports them; other processes do not export them as 0', async () => {
    metrics.figures.update({ historyLength: 7, pausedPartners: 1 });
    expect(await linesOf(metrics, 'innodb_history_length')).to.deep.equal([
      'rooftally_innodb_history_length 7',
    ]);
    lead = 'of another';
    for (const name of ['tasks', 'innodb_history_length', 'partners_paused'])
      expect(await linesOf(metrics, name), name).to.deep.equal([]);
  });

  it('MON-1 a scheduler that is elected again begins with new figures', async () => {
    lead = 'of another';
    await metrics.registry.metrics();
    lead = 'own';
    expect(await linesOf(metrics, 'tasks')).to.deep.equal([]);
    metrics.figures.update({ stages: [stage] });
    expect(await linesOf(metrics, 'tasks')).to.have.length(4);
  });

  it('MON-1 no figure is exported twice', () => {
    const exported = listExportedFigures();
    expect(exported).to.not.have.length(0);
    for (const [figure, series] of Map.groupBy(exported, ({ path }) => path.join('.')))
      expect(series, `${figure} in ${series.map(({ gauge }) => gauge)}`).to.have.length(1);
  });

  it('MON-1 each figure is exported under its own name', async () => {
    metrics.figures.update({
      stages: [{ ...stage, pausedOldestS: 11, pausedS: 12 }],
      pausedPartners: 13,
      unmatchedResults: 23,
      paymentsOnHold: 1,
      refusedForGap: 1,
      largestBacklogs: [{ partner: 'P', tasks: 14 }],
      oldestPushes: [{ partner: 'P', ageS: 26 }],
    });
    metrics.figures.update({
      messages: [{ webhook: 'w', waiting: 15, oldestS: 16 }],
      deliveries: [{ callback: '7', waiting: 24, oldestS: 25 }],
      redisMemory: { usedBytes: 17, maxBytes: 18 },
      month: {
        month: '2026-05',
        received: [{ code: 'PAID', bills: 19, rent: 20.5 }],
        stuck: [{ code: 'MISSING', bills: 21, rent: 22.5 }],
      },
    });
    expect(await linesOf(metrics, '')).to.include.members([
      'rooftally_unmatched_results 23',
      'rooftally_payments_held 1',
      'rooftally_data_gap_refused 1',
      'rooftally_paused_partner_oldest_waiting_seconds{stage="bill-station"} 11',
      'rooftally_stage_paused_seconds{stage="bill-station"} 12',
      'rooftally_partners_paused 13',
      'rooftally_partner_waiting_tasks{partner="P"} 14',
      'rooftally_partner_oldest_push_seconds{partner="P"} 26',
      'rooftally_slots_with_work{stage="bill-station"} 5',
      'rooftally_webhook_waiting_messages{webhook="w"} 15',
      'rooftally_webhook_waiting_seconds{webhook="w"} 16',
      'rooftally_callback_waiting_events{callback="7"} 24',
      'rooftally_callback_waiting_seconds{callback="7"} 25',
      'rooftally_redis_memory_used_bytes 17',
      'rooftally_redis_memory_max_bytes 18',
      'rooftally_month_received_bills{month="2026-05",part="PAID"} 19',
      'rooftally_month_received_rent_yuan{month="2026-05",part="PAID"} 20.5',
      'rooftally_month_stuck_bills{month="2026-05",reason="MISSING"} 21',
      'rooftally_month_stuck_rent_yuan{month="2026-05",reason="MISSING"} 22.5',
    ]);
  });

  for (const [later, keptMs] of [
    ['of nobody', 30_000],
    ['unknown', 600_000],
    ['own', 600_000],
  ] as const)
    it(`MON-1 MON-2 figures that are not read again end after ${keptMs} ms if the lead is ${later}`, () =>
      withStoppedClock(async (setMs) => {
        metrics.figures.update({ stages: [stage] });
        await metrics.figures.read();
        lead = later;
        setMs(keptMs - 1);
        expect(await metrics.figures.read()).to.have.keys('stages');
        setMs(keptMs);
        expect(await metrics.figures.read()).to.deep.equal({});
      }));

  it('MON-2 while MySQL does not answer, the last figures are exported for ten minutes', async () => {
    await metrics.registry.metrics();
    lead = 'unknown';
    const sinceMs = performance.now();
    const linesAfter = (minutes: number) => {
      const now = mock.method(performance, 'now', () => sinceMs + minutes * 60_000);
      return linesOf(metrics, 'tasks').finally(() => now.mock.restore());
    };
    expect(await linesAfter(9)).to.have.length(4);
    expect(await linesAfter(10.1)).to.deep.equal([]);
  });

  it('MON-2 MON-1 while the election cannot be read, the last scheduler exports its last figures, and no other process does', async () => {
    await metrics.registry.metrics();
    for (lead of ['unknown', 'of nobody'] as const)
      expect(await linesOf(metrics, 'tasks'), lead).to.have.length(4);
    const other = createMetrics({ readLeadership: async () => 'unknown', onWarning: () => {} });
    other.figures.update({ stages: [stage] });
    expect(await linesOf(other, 'tasks')).to.deep.equal([]);
  });

  it('INV-1 MON-1 each rule of the latest inspection has its number of findings, or is marked as broken', async () => {
    const rules = [
      { rule: 'FINDS', findings: 3, broken: false },
      { rule: 'BREAKS', findings: 0, broken: true },
    ];
    metrics.figures.update({ inspection: { endedS: 1_700_000_000, rules } });
    expect((await linesOf(metrics, 'inspection')).sort()).to.deep.equal([
      'rooftally_inspection_broken{rule="BREAKS"} 1',
      'rooftally_inspection_broken{rule="FINDS"} 0',
      'rooftally_inspection_end_timestamp_seconds 1700000000',
      'rooftally_inspection_findings{rule="FINDS"} 3',
    ]);
  });
});

describe('metrics: durations', () => {
  const TOOK_MS = 1_500;
  let metrics: Metrics;
  beforeEach(() => {
    metrics = createMetrics({ readLeadership: async () => 'own', onWarning: () => {} });
  });

  it('MON-4 every duration is exported in seconds', async () => {
    const { observer, registry } = metrics;
    for (const event of eventsOf(observer)) reportEvent(observer, event, TOOK_MS);
    const endRequest = createRequestCounter(registry)({ method: 'GET', baseUrl: '/page' } as Request);
    endRequest({ writableFinished: true, statusCode: 200 } as Response, TOOK_MS);
    const totalOf = async (series: string) =>
      (await linesOf(metrics, `${series}[{ ]`)).reduce(
        (sum, line) => sum + Number(line.split(' ').at(-1)),
        0,
      );
    const durations = (await readCounted(metrics)).filter(({ name }) => name.endsWith('_seconds'));
    expect(durations).to.not.have.length(0);
    for (const duration of durations) {
      const name = duration.name.replace('rooftally_', '');
      expect((await totalOf(`${name}_sum`)) / (await totalOf(`${name}_count`)), name).to.equal(1.5);
    }
  });

  it('MON-4 the durations of each stage begin at 0, and no count of an event is taken for its duration', async () => {
    const { observer } = metrics;
    const atStart = await linesOf(metrics, 'task_(wait|run)_seconds_sum');
    expect(atStart, 'series that begin at 0').to.have.length(2 * STAGES.length);
    for (const stage of STAGES) {
      observer.claimed(stage, 1, [TOOK_MS]);
      observer.ended(stage, 'succeeded', 1, TOOK_MS);
    }
    observer.scanned(1, 0, TOOK_MS);
    observer.removed({}, TOOK_MS);
    for (const line of await linesOf(metrics, '(task_wait|task_run|scan|retention_piece)_seconds_sum'))
      expect(line).to.match(/ 1\.5$/);
  });
});

describe('metrics: retention', () => {
  it('RET-1 COV-4 removed rows by table, runs by result, expired pushes that are kept by reason, and completions by state are exported', async () => {
    const metrics = createMetrics({ readLeadership: async () => 'own', onWarning: () => {} });
    const { observer } = metrics;
    observer.removed({ pushed_row: 3, pushed_row_place: 3 }, 12);
    observer.removed({ pushed_row: 2 }, 12);
    observer.retentionRan('DONE', new Map([['OPEN', 4]]));
    observer.retentionRan('PAUSED', new Map([['ROW_EXPLAINS', 1]]));
    observer.completed('COMPLETE');
    expect(await linesOf(metrics, 'retention_removed')).to.deep.equal([
      'rooftally_retention_removed_rows_total{table="pushed_row"} 5',
      'rooftally_retention_removed_rows_total{table="pushed_row_place"} 3',
    ]);
    expect(await linesOf(metrics, 'retention_piece_seconds_count')).to.deep.equal([
      'rooftally_retention_piece_seconds_count 2',
    ]);
    expect(await linesOf(metrics, 'retention_runs')).to.deep.equal([
      'rooftally_retention_runs_total{end="DONE"} 1',
      'rooftally_retention_runs_total{end="PAUSED"} 1',
    ]);
    expect(await linesOf(metrics, 'retention_kept')).to.deep.equal([
      'rooftally_retention_kept_pushes{reason="ROW_EXPLAINS"} 1',
    ]);
    expect(await linesOf(metrics, 'push_completions')).to.deep.equal([
      'rooftally_push_completions_total{state="COMPLETE"} 1',
      'rooftally_push_completions_total{state="COMPLETE_WITH_EXCEPTIONS"} 0',
    ]);
  });
});

describe('metrics: figures of one process', () => {
  let metrics: Metrics;
  beforeEach(() => {
    metrics = createMetrics({ readLeadership: async () => 'own', onWarning: () => {} });
  });
  const nonZeroLinesOf = async (name: string) =>
    (await linesOf(metrics, name)).filter((line) => !line.endsWith(' 0'));

  it('every event changes a metric, and every counter and histogram is changed by exactly one event', async () => {
    const readValues = async () =>
      new Map((await readCounted(metrics)).map(({ name, values }) => [name, JSON.stringify(values)]));
    const changedByAll: string[] = [];
    for (const event of eventsOf(metrics.observer)) {
      const before = await readValues();
      reportEvent(metrics.observer, event, 1);
      const changed = [...(await readValues())].filter(([name, values]) => values !== before.get(name));
      expect(changed, `metrics that ${event} changes`).to.not.have.length(0);
      changedByAll.push(...changed.map(([name]) => name));
    }
    expect(changedByAll.sort()).to.deep.equal([...(await readValues()).keys()].sort());
  });

  it('each event of the engine is added to its own counter', async () => {
    const { observer } = metrics;
    // The counts differ, so that each is recognised below. Each 1 is a duration in ms.
    observer.claimed('bill-station', 2, [1, 1]);
    observer.ended('bill-station', 'failed', 3, 1);
    observer.rescued('bill-station', 4);
    observer.scanned(5, 6, 1);
    observer.claimLost('income-diff');
    observer.fenced('account-shard');
    observer.batchHalved('bill-snapshot');
    observer.conflict();
    observer.woken('lock-release', 'off');
    observer.messageSent('finance', 'refused');
    observer.callbackSent('7', 'FAILED');
    observer.removalSkipped('nonces');
    expect(await nonZeroLinesOf('.*_total')).to.include.members([
      'rooftally_task_claims_total{stage="bill-station"} 2',
      'rooftally_task_ends_total{stage="bill-station",end="failed"} 3',
      'rooftally_task_rescues_total{stage="bill-station"} 4',
      'rooftally_scan_finds_total 5',
      'rooftally_scan_dead_slots_total 6',
      'rooftally_slot_claims_lost_total{stage="income-diff"} 1',
      'rooftally_fenced_writes_total{stage="account-shard"} 1',
      'rooftally_batches_halved_total{stage="bill-snapshot"} 1',
      'rooftally_transaction_conflicts_total 1',
      'rooftally_wakes_total{stage="lock-release",outcome="off"} 1',
      'rooftally_webhook_sends_total{webhook="finance",outcome="refused"} 1',
      'rooftally_callback_sends_total{callback="7",state="FAILED"} 1',
      'rooftally_removals_held_back_total{removal="nonces"} 1',
    ]);
  });

  it('MON-2 the state of each server and the connections of the pool have their own series', async () => {
    registerPlatform(metrics.registry, {
      isDatabaseUp: async () => true,
      isRedisUp: async () => false,
      readPool: async () => ({ used: 2, free: 3, max: 9, waiting: 4 }),
    });
    expect(await linesOf(metrics, '(database|redis)')).to.have.members([
      'rooftally_database_up 1',
      'rooftally_redis_up 0',
      'rooftally_database_connections{state="used"} 2',
      'rooftally_database_connections{state="free"} 3',
      'rooftally_database_connections_max 9',
      'rooftally_database_connection_waits 4',
    ]);
  });

  it('MON-4 routes after the first 300 and unusual methods count as "other"; an unfinished response counts as "aborted"', async () => {
    const begin = createRequestCounter(metrics.registry);
    const count = (method: string, baseUrl: string, writableFinished = true) =>
      begin({ method, baseUrl } as Request)(
        { headersSent: true, writableFinished, statusCode: 200 } as Response,
        1,
      );
    for (let route = 0; route < 302; route++) count('GET', `/${route}`);
    count('PROPFIND', '/0', false);
    expect((await nonZeroLinesOf('http_requests')).slice(300)).to.deep.equal([
      'rooftally_http_requests_total{route="other",method="GET",status="200"} 2',
      'rooftally_http_requests_total{route="/0",method="other",status="aborted"} 1',
    ]);
  });

  it('MON-4 the rent of pushes is added up exactly, however often it is scraped', async () => {
    const count = countPushes(metrics.registry);
    for (const accepted of ['0.10', '0.20']) {
      const judged = { counts: { accepted: 1, refused: 2 }, amounts: { accepted, refused: '5.00' } };
      count({ result: 'PARTIALLY_ACCEPTED', judged } as CountedPush);
      await metrics.registry.metrics();
    }
    expect(await nonZeroLinesOf('push_rent')).to.deep.equal([
      'rooftally_push_rent_yuan_total{receipt="accepted"} 0.3',
      'rooftally_push_rent_yuan_total{receipt="refused"} 10',
    ]);
  });

  it('MON-4 a request counts under its method and the pattern of its route, even after it has left the router', async () => {
    const begin = createRequestCounter(metrics.registry);
    for (const [method, baseUrl, path, route] of [
      ['HEAD', '', '/', '/'],
      ['POST', '/users', '/', '/users'],
      ['PUT', '/users', '/:id', '/users/:id'],
      ['PATCH', '', '/a', '/a'],
      ['DELETE', '', '/a', '/a'],
      ['OPTIONS', '', undefined, 'other'],
    ]) {
      const request = { method, baseUrl } as Request;
      const end = begin(request);
      // As Express does: it sets the route inside the router, and resets `baseUrl` when the request leaves it.
      request.route = { path };
      request.baseUrl = '';
      end({ writableFinished: true, statusCode: 409 } as Response, 1);
      expect((await nonZeroLinesOf('http_requests')).at(-1)).to.include(
        `{route="${route}",method="${method}",status="409"} 1`,
      );
    }
  });

  it('MON-6 counters begin at 0, so that their panels have data before the first event', async () => {
    countPushes(metrics.registry);
    // One series for each label value: 8 results of a push, 2 receipts (accepted, refused), 2 states of a completion,
    // and for each stage 3 ends (succeeded, failed, failed-for-good).
    for (const [name, series] of [
      ['pushes_total', 8],
      ['push_rows_total', 2],
      ['push_rent_yuan_total', 2],
      ['push_completions_total', 2],
      ['task_ends_total', 3 * STAGES.length],
      ['fenced_writes_total', STAGES.length],
      ['task_rescues_total', STAGES.length],
    ] as const)
      expect(await linesOf(metrics, `${name}.* 0$`), name).to.have.length(series);
  });

  it('waiting and running times are separate, and a negative wait counts as 0', async () => {
    metrics.observer.claimed('bill-station', 3, [-500, 1_000, 2_000]);
    metrics.observer.ended('bill-station', 'succeeded', 3, 7_000);
    expect(await nonZeroLinesOf('task_.*_seconds_(sum|count)')).to.have.members([
      'rooftally_task_wait_seconds_sum{stage="bill-station"} 3',
      'rooftally_task_wait_seconds_count{stage="bill-station"} 3',
      'rooftally_task_run_seconds_sum{stage="bill-station"} 7',
      'rooftally_task_run_seconds_count{stage="bill-station"} 1',
    ]);
  });

  it('metrics that are created again in a process start no further timers for the event loop', async () => {
    const enable = mock.method(Object.getPrototypeOf(monitorEventLoopDelay()), 'enable');
    try {
      const { registry } = createMetrics({ readLeadership: async () => 'own', onWarning: () => {} });
      expect(enable.mock.callCount()).to.equal(0);
      expect(await registry.metrics()).to.match(/^process_resident_memory_bytes \d+$/m);
    } finally {
      mock.reset();
    }
  });

  it('the delay of the event loop is its 99th percentile in seconds, since the last scrape', async () => {
    const histogram = Object.getPrototypeOf(monitorEventLoopDelay());
    mock.getter(histogram, 'mean', () => 1);
    // The histogram counts nanoseconds, so the 99th percentile is 99 ms.
    mock.method(histogram, 'percentile', (percent: number) => percent * 1_000_000);
    const reset = mock.method(histogram, 'reset');
    try {
      expect(await metrics.registry.getSingleMetricAsString('rooftally_event_loop_lag_seconds')).to.match(
        / 0\.099$/,
      );
      expect(reset.mock.callCount()).to.equal(1);
    } finally {
      mock.reset();
    }
  });

  it('MON-5 before the first inspection no end time is exported, which would look overdue', async () => {
    metrics.figures.update({ inspection: { endedS: null, rules: [] }, pausedPartners: 0, historyLength: 0 });
    expect(await linesOf(metrics, '(inspection|partners|innodb)')).to.have.members([
      'rooftally_partners_paused 0',
      'rooftally_innodb_history_length 0',
    ]);
  });

  it('MON-1 a former leader does not export figures that it finished reading after another was elected', async () => {
    const answers: Leadership[] = ['own', 'of another', 'unknown'];
    const { figures } = createMetrics({ readLeadership: async () => answers.shift()!, onWarning: () => {} });
    await figures.read();
    await figures.read();
    figures.update({ pausedPartners: 1 });
    expect(await figures.read()).to.deep.equal({});
  });
});
