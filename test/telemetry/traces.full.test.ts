/** Traces of real processes, received by a real OTLP/HTTP server (RUN-10). */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { readConfig } from '../../config/config.ts';
import { ConfigError } from '../../config/config-error.ts';
import { insertTaskIfNew } from '../../src/store/tasks/tasks.ts';
import { setTracer, type Tracer } from '../../src/telemetry/tracing/spans.ts';
import { withRollback } from '../support/database/database.ts';
import { listTasks } from '../support/engine/tasks.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { type CollectedSpan, type Collector, startCollector } from '../support/servers/collector.ts';
import { startTestSystem, type TestSystem, untilDone } from '../support/system/rooftally.ts';
import { spawnServe, untilStarted } from '../support/system/worker-process.ts';

const STAGES = ['bill-station', 'income-diff', 'account-shard', 'bill-snapshot'];
const SENDER = { spanId: '1234567890abcdef' };
/** Writes the URL of each OpenTelemetry module that a process loads to the file `TEST_MODULES_FILE`. */
const PRELOAD = new URL('../support/system/loaded-modules.ts', import.meta.url).href;

describe('traces for OpenTelemetry', function () {
  this.timeout(180_000);
  const folder = mkdtempSync(join(tmpdir(), 'rooftally-traces-'));
  let system: TestSystem;
  let collector: Collector;
  before(async () => {
    // The test's own process has no workers, so all stages run in the processes that the tests start.
    system = await startTestSystem({ roles: ['api'] });
  });
  after(async () => {
    await system.stop();
    rmSync(folder, { recursive: true });
  });
  beforeEach(async () => {
    collector = await startCollector();
  });
  afterEach(() => collector.close());

  /**
   * Starts a process with all roles, lets it process one push, and stops it.
   * @returns the push's trace id, the OpenTelemetry modules that the process has loaded, and the pushed stations
   */
  async function pushInNewProcess(
    environment: Readonly<Record<string, string>>,
    existingRoofs?: Roofs,
  ): Promise<{ traceId: string; modules: string[]; roofs: Roofs }> {
    const traceId = randomBytes(16).toString('hex');
    const roofs =
      existingRoofs ?? (await makeRoofs(system.store, { stations: 2, months: ['2026-01', '2026-02'] }));
    const modulesFile = join(folder, traceId);
    writeFileSync(modulesFile, '');
    const { child, exited } = spawnServe(system, 'traced', {
      role: 'all',
      environment: { TEST_MODULES_FILE: modulesFile, ...environment },
      nodeOptions: ['--import', PRELOAD],
    });
    try {
      const url = await untilStarted(child, 'traced');
      const response = await fetch(`${url}/api/v1/pushes`, {
        method: 'POST',
        headers: {
          authorization: `Bearer ${roofs.partner.key}`,
          'content-type': 'application/json',
          'idempotency-key': traceId,
          traceparent: `00-${traceId}-${SENDER.spanId}-01`,
        },
        body: JSON.stringify({ stations: roofs.pushOf(() => ({ rent: '4711.47' })) }),
      });
      const { pushId } = (await response.json()) as { pushId: string };
      await untilDone(url, roofs.partner.key, pushId);
    } finally {
      child.kill('SIGTERM');
      await exited;
    }
    return { traceId, modules: readFileSync(modulesFile, 'utf8').split('\n').slice(0, -1), roofs };
  }

  it('RUN-10 ING-8 the trace of a push contains the request and all stages, each with its statements', async () => {
    const { traceId, roofs } = await pushInNewProcess(collector.environment);
    const spans = collector.spans.filter((span) => span.traceId === traceId);
    const byId = new Map(spans.map((span) => [span.spanId, span]));
    const [request, ...more] = spans.filter(({ name }) => name === 'POST /api/v1/pushes');
    expect(more).to.deep.equal([]);
    expect(request!.parentSpanId, 'the parent is the sender’s span').to.equal(SENDER.spanId);
    const ancestors = (span: CollectedSpan): string[] => {
      const parent = byId.get(span.parentSpanId ?? '');
      return parent === undefined ? [] : [parent.name, ...ancestors(parent)];
    };
    for (const stage of STAGES) {
      const ofStage = spans.filter(({ name }) => name === stage);
      expect(ofStage, stage).to.not.be.empty;
      for (const span of ofStage) expect(ancestors(span).at(-1), stage).to.equal(request!.name);
    }
    for (const name of [request!.name, ...STAGES]) {
      const statements = spans.filter((span) => /^(SELECT|INSERT|UPDATE) /.test(span.name));
      expect(
        statements.some((span) => ancestors(span).includes(name)),
        `statements of ${name}`,
      ).to.equal(true);
    }
    expect(spans.filter((span) => ancestors(span).length === 0)).to.deep.equal([request]);
    expect(spans.filter(({ name }) => name.startsWith('TRANSACTION '))).to.not.be.empty;
    const all = collector.bodies.join('\n');
    for (const secret of [
      '4711.47',
      'Household 0',
      roofs.partner.key,
      ...roofs.stations.map(({ partnerStationNo }) => partnerStationNo),
    ])
      expect(all).to.not.include(secret);
  });

  it('RUN-10 a later push of the same stations, which uses their snapshot tasks again, has all stages below its request', async () => {
    const { roofs } = await pushInNewProcess({});
    const { traceId } = await pushInNewProcess(collector.environment, roofs);
    const spans = collector.spans.filter((span) => span.traceId === traceId);
    expect(spans.map(({ name }) => name)).to.include.members(STAGES);
    const roots = spans.filter((span) => !spans.some(({ spanId }) => spanId === span.parentSpanId));
    expect(roots.map(({ name }) => name)).to.deep.equal(['POST /api/v1/pushes']);
  });

  it('RUN-10 unless tracing is turned on, no OpenTelemetry code is loaded and nothing is sent', async () => {
    const { modules, roofs } = await pushInNewProcess({});
    expect(modules).to.deep.equal([]);
    const tasks = await listTasks(system.store, { partnerOrgId: roofs.partner.partnerOrgId });
    expect(tasks).to.not.deep.equal([]);
    for (const task of tasks) expect(task.traceparent).to.equal(null);
  });

  it('RUN-10 a receiver that does not answer delays neither work nor shutdown; the default format is Protobuf', async () => {
    collector.hangs = true;
    const { OTEL_EXPORTER_OTLP_ENDPOINT } = collector.environment;
    const { modules } = await pushInNewProcess({ OTEL_EXPORTER_OTLP_ENDPOINT: OTEL_EXPORTER_OTLP_ENDPOINT! });
    expect(modules).to.not.be.empty;
    expect([...collector.contentTypes]).to.deep.equal(['application/x-protobuf']);
  });

  it('RUN-10 RUN-3 invalid settings are refused, and the error shows valid ones', () => {
    const servers = { DATABASE_URL: 'mysql://db.example/rooftally', REDIS_URL: 'redis://redis.example' };
    const read = (settings: Record<string, string>) => readConfig({ ...servers, ...settings }).tracing;
    const on = { OTEL_TRACES_EXPORTER: 'otlp' };
    expect(read({})).to.equal(null);
    expect(read({ ...on, OTEL_SDK_DISABLED: 'true' })).to.equal(null);
    const endpoint = { OTEL_EXPORTER_OTLP_ENDPOINT: 'http://127.0.0.1:4318' };
    expect(read({ ...endpoint, OTEL_TRACES_EXPORTER: 'none' })).to.equal(null);
    expect(read(endpoint)).to.deep.equal({ protocol: 'http/protobuf', share: 1 });
    expect(
      read({ ...on, OTEL_TRACES_SAMPLER: 'parentbased_traceidratio', OTEL_TRACES_SAMPLER_ARG: '0.1' }),
    ).to.deep.equal({ protocol: 'http/protobuf', share: 0.1 });
    const refused = (settings: Record<string, string>) => () => read({ ...on, ...settings });
    expect(refused({ OTEL_EXPORTER_OTLP_PROTOCOL: 'grpc' })).to.throw(
      ConfigError,
      /http\/protobuf or http\/json/,
    );
    expect(refused({ OTEL_EXPORTER_OTLP_ENDPOINT: 'collector:4318' })).to.throw(
      ConfigError,
      /look like http/,
    );
    expect(refused({ OTEL_TRACES_EXPORTER: 'zipkin' })).to.throw(ConfigError, /must be otlp or none/);
    expect(refused({ OTEL_TRACES_SAMPLER: 'jaeger_remote' })).to.throw(ConfigError, /always_on/);
    expect(refused({ OTEL_TRACES_SAMPLER: 'traceidratio', OTEL_TRACES_SAMPLER_ARG: '1.1' })).to.throw(
      ConfigError,
    );
    expect(
      read({
        OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: 'http://127.0.0.1:4318',
        OTEL_EXPORTER_OTLP_PROTOCOL: 'grpc',
        OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: 'http/json',
        OTEL_TRACES_SAMPLER: 'always_off',
      }),
    ).to.deep.equal({ protocol: 'http/json', share: 0 });
  });

  it('RUN-10 a task that is created outside its trace continues the request of its own push', () =>
    withRollback(system.store, async (tx) => {
      const partnerOrgId = '987654';
      const data = { parentTraceId: 'a'.repeat(32) };
      // A new task stores the active span as its parent; the fake tracer returns `activeSpan` for it. Task d has none,
      // so it copies the parent of the `bill-station` task of its push, which is c. It must not take that of a or b.
      for (const [taskCode, stage, pushId, activeSpan] of [
        ['a', 'bill-station', '9001', 'other push'],
        ['b', 'account-shard', '9002', 'other stage'],
        ['c', 'bill-station', '9002', 'request'],
        ['d', 'income-diff', '9002', null],
      ] as const) {
        setTracer({ traceparent: (_traceId) => activeSpan, statement: (_text, work) => work() } as Tracer);
        const seed = {
          taskCode,
          stage,
          pushId,
          partnerOrgId,
          data,
          taskType: 'TEST',
          businessKey: taskCode,
          maxRetryCount: 1,
        };
        await insertTaskIfNew(tx, seed).finally(() => setTracer(null));
      }
      const tasks = await listTasks(tx, { partnerOrgId });
      expect(tasks.map(({ traceparent }) => traceparent)).to.deep.equal([
        'other push',
        'other stage',
        'request',
        'request',
      ]);
    }));
});
