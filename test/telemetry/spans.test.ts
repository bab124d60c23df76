/**
 * Spans of tasks that share a transaction, and of failed work (RUN-10).
 *
 * A `traceparent` has the W3C format `00-<trace id>-<parent span id>-<01 if recorded>`. `stopTracing` sends all spans
 * to the collector, so the tests call it before they check them.
 */
import { EventEmitter } from 'node:events';
import { expect } from 'chai';
import type { Request, Response } from 'express';
import { textOf } from '../../src/errors/error-text.ts';
import { traceRequests } from '../../src/http/trace-requests.ts';
import { startTracing } from '../../src/telemetry/tracing/opentelemetry.ts';
import {
  traceparentFor,
  traceRequest,
  traceStatement,
  traceTasks,
  traceTransaction,
} from '../../src/telemetry/tracing/spans.ts';
import { PushedRows } from '../support/database/tables.ts';
import { type CollectedSpan, type Collector, startCollector } from '../support/servers/collector.ts';

/** OTLP's status code of a failed span. */
const STATUS_ERROR = 2;
const [TRACE_A, TRACE_B] = ['a'.repeat(32), 'b'.repeat(32)];
const taskOf = (traceId: string, spanId: string | null) => ({
  taskData: { parentTraceId: traceId },
  traceparent: spanId === null ? null : `00-${traceId}-${spanId}-01`,
});

describe('spans', () => {
  let collector: Collector;
  let stopTracing: () => Promise<void>;
  const warnings: string[][] = [];
  const environment = { ...process.env };
  beforeEach(async () => {
    collector = await startCollector();
    Object.assign(process.env, collector.environment);
    stopTracing = await startTracing({
      protocol: 'http/json',
      share: 1,
      worker: 'w',
      onWarning: (where, error) => warnings.push([where, textOf(error)]),
    });
  });
  afterEach(async () => {
    await stopTracing();
    for (const name of Object.keys(collector.environment)) delete process.env[name];
    Object.assign(process.env, environment);
    await collector.close();
  });

  it('RUN-10 ING-8 if a transaction has tasks of two traces, each trace contains the stage, and later work stays in its own trace', async () => {
    // `traceparentFor` returns the parent for a new task of this trace, or null if the trace is not active.
    const created = await traceTasks(
      'bill-station',
      [taskOf(TRACE_A, '1'.repeat(16)), taskOf(TRACE_A, '1'.repeat(16)), taskOf(TRACE_B, null)],
      async () => [traceparentFor(TRACE_A), traceparentFor(TRACE_B), traceparentFor('c'.repeat(32))],
    );
    await stopTracing();
    const [first, second] = collector.spans;
    expect(
      collector.spans.map(({ name, traceId, parentSpanId }) => [name, traceId, parentSpanId]),
    ).to.deep.equal([
      ['bill-station', TRACE_A, '1'.repeat(16)],
      ['bill-station', TRACE_B, undefined],
    ]);
    expect(second!.links!.map(({ spanId }) => spanId)).to.deep.equal([first!.spanId]);
    expect(created).to.deep.equal([
      `00-${TRACE_A}-${first!.spanId}-01`,
      `00-${TRACE_B}-${second!.spanId}-01`,
      null,
    ]);
  });

  it('RUN-10 spans that the receiver refuses are lost, which is logged', async () => {
    collector.refuses = true;
    await traceTasks('bill-station', [taskOf(TRACE_A, null)], async () => undefined);
    await stopTracing();
    expect(warnings).to.deep.equal([['sending traces', 'Bad Request']]);
  });

  it('RUN-10 failed work is marked, without the values in its error', async () => {
    const fail = () =>
      traceTasks('bill-station', [taskOf(TRACE_A, null)], () =>
        traceStatement(`INSERT INTO ${PushedRows.text} (a, b) VALUES (?, ?), (?, ?), (?, ?)`, async () => {
          throw new Error("Duplicate entry '4711.47' for key 'uk'");
        }),
      );
    expect(await fail().catch((error: Error) => error.message)).to.include('Duplicate');
    await stopTracing();
    expect(collector.spans.map(({ name, status }) => [name, status.code])).to.deep.equal([
      ['INSERT pushed_row', STATUS_ERROR],
      ['bill-station', STATUS_ERROR],
    ]);
    expect(collector.bodies.join()).to.include('VALUES (?, ?), …').and.to.not.include('4711');
  });

  it('RUN-10 ING-8 a request without a parent keeps its trace id, contains its transactions and their statements, and fails from status 500 on', async () => {
    for (const status of [499, 500]) {
      let work: Promise<void> | undefined;
      const end = traceRequest({ method: 'GET', traceId: TRACE_A, traceparent: '' }, () => {
        work = traceTransaction('read', () => traceStatement('SELECT 1', async () => {}));
      });
      await work;
      end({ route: '/page', status });
    }
    await stopTracing();
    // Spans arrive in the order in which they ended, so the innermost is first.
    const [statement, transaction, request] = collector.spans;
    expect(statement).to.include({ traceId: TRACE_A, parentSpanId: transaction!.spanId });
    expect(transaction).to.include({ name: 'TRANSACTION read', parentSpanId: request!.spanId });
    expect(
      collector.spans.filter(({ name }) => name === 'GET /page').map(({ status }) => status.code),
    ).to.deep.equal([undefined, STATUS_ERROR]);
  });

  it('RUN-10 a trace that its sender does not record is not recorded, at later stages either', async () => {
    const task = { ...taskOf(TRACE_A, null), traceparent: `00-${TRACE_A}-${'1'.repeat(16)}-00` };
    expect(await traceTasks('bill-station', [task], async () => traceparentFor(TRACE_A))).to.match(/-00$/);
    await stopTracing();
    expect(collector.spans).to.deep.equal([]);
  });

  it('RUN-10 a parent of another trace or with an id of zeros is ignored', async () => {
    const tasks = [
      { ...taskOf(TRACE_A, null), traceparent: `00-${'c'.repeat(32)}-${'1'.repeat(16)}-01` },
      taskOf(TRACE_B, '0'.repeat(16)),
    ];
    await traceTasks('bill-station', tasks, async () => {});
    await stopTracing();
    expect(collector.spans.map(({ traceId, parentSpanId }) => [traceId, parentSpanId])).to.deep.equal([
      [TRACE_A, undefined],
      [TRACE_B, undefined],
    ]);
  });

  it('RUN-10 statements are recorded only for tasks and requests, with up to 2,000 characters', async () => {
    const read = () => traceStatement(` (select ${'1'.repeat(2_000)})`, async () => {});
    await traceTasks('income-diff', [], () => traceTransaction('scan', read));
    await traceTasks('bill-station', [taskOf(TRACE_A, null)], read);
    await stopTracing();
    expect(collector.spans.map(({ name }) => name)).to.deep.equal(['SELECT', 'bill-station']);
    expect(collector.bodies.join()).to.include(`"${'(select '.padEnd(2_000, '1')}"`);
  });

  it('RUN-10 spans have the kinds and attributes of the OpenTelemetry conventions, and name their process', async () => {
    // `traceRequest` returns the function that ends the span. Here it is called at once.
    traceRequest({ method: 'PUT', traceId: TRACE_A, traceparent: '' }, () => {})({
      route: '/page',
      status: 201,
    });
    traceRequest({ method: 'GET', traceId: TRACE_A, traceparent: '' }, () => {})({
      route: null,
      status: 404,
    });
    await traceTasks('income-diff', [taskOf(TRACE_A, null), taskOf(TRACE_A, null)], () =>
      traceTransaction('read', () => traceStatement('SELECT 1\n  FROM dual', async () => {})),
    );
    await stopTracing();
    const valuesOf = ({ attributes }: Pick<CollectedSpan, 'attributes'>) =>
      Object.fromEntries(attributes.map(({ key, value }) => [key, Object.values(value)[0]]));
    const [SERVER, CLIENT, CONSUMER] = [2, 3, 5];
    expect(collector.spans.map((span) => [span.name, span.kind, valuesOf(span)])).to.deep.equal([
      [
        'PUT /page',
        SERVER,
        { 'http.request.method': 'PUT', 'http.route': '/page', 'http.response.status_code': 201 },
      ],
      ['GET', SERVER, { 'http.request.method': 'GET', 'http.response.status_code': 404 }],
      [
        'SELECT dual',
        CLIENT,
        {
          'db.system.name': 'mysql',
          'db.query.summary': 'SELECT dual',
          'db.query.text': 'SELECT 1 FROM dual',
        },
      ],
      ['TRANSACTION read', CLIENT, { 'db.system.name': 'mysql' }],
      ['income-diff', CONSUMER, { 'rooftally.stage': 'income-diff', 'rooftally.tasks': 2 }],
    ]);
    expect(valuesOf(JSON.parse(collector.bodies[0]!).resourceSpans[0].resource)).to.include({
      'service.name': 'rooftally',
      'service.instance.id': 'w',
    });
  });

  it('RUN-10 a task without a trace does not join the trace of the task before it', async () => {
    await traceTasks(
      'income-diff',
      [taskOf(TRACE_A, null), { taskData: {}, traceparent: null }],
      async () => {},
    );
    await stopTracing();
    expect(collector.spans.map(({ traceId }) => traceId === TRACE_A)).to.deep.equal([true, false]);
  });

  it('RUN-10 a shared statement belongs to the first trace, the others link to it, and its failure marks all', async () => {
    const withoutTrace = { taskData: {}, traceparent: null };
    await traceTasks('income-diff', [taskOf(TRACE_A, null), taskOf(TRACE_B, null), withoutTrace], () =>
      traceStatement('UPDATE one', () => Promise.reject(new Error('failed'))),
    ).catch(() => {});
    await stopTracing();
    const [statement, first, , third] = collector.spans;
    expect(statement).to.include({ name: 'UPDATE one', parentSpanId: first!.spanId });
    expect(third!.traceId).to.not.be.oneOf([TRACE_A, TRACE_B]);
    expect(third!.links!.map(({ traceId }) => traceId)).to.deep.equal([TRACE_A]);
    expect(collector.spans.map(({ status }) => status)).to.deep.equal(
      Array(4).fill({ code: 2, message: 'failed' }),
    );
  });

  it('RUN-10 the share applies only to new traces, and OTEL_SERVICE_NAME replaces the name of the service', async () => {
    await stopTracing();
    process.env.OTEL_SERVICE_NAME = 'renamed';
    stopTracing = await startTracing({ protocol: 'http/json', share: 0, worker: 'w', onWarning: () => {} });
    delete process.env.OTEL_SERVICE_NAME;
    await traceTasks('income-diff', [taskOf(TRACE_A, null), taskOf(TRACE_B, '1'.repeat(16))], async () => {});
    await stopTracing();
    expect(collector.spans.map(({ traceId }) => traceId)).to.deep.equal([TRACE_B]);
    expect(collector.bodies.join()).to.include('"renamed"');
  });

  it('RUN-10 health checks are not traced; other requests are, with the status of their answer', async () => {
    for (const path of ['/healthz', '/readyz', '/page']) {
      const response = new EventEmitter() as Response;
      traceRequests()({ method: 'GET', path, headers: {} } as Request, response, () => {});
      response.statusCode = 503;
      response.emit('close');
    }
    await stopTracing();
    expect(collector.spans.map(({ status }) => status.code)).to.deep.equal([2]);
  });
});
