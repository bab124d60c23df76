import { EventEmitter } from 'node:events';
import { expect } from 'chai';
import type { Request } from 'express';
import { pino } from 'pino';
import { RefusedError } from '../../src/errors/errors.ts';
import { isHttps } from '../../src/http/https.ts';
import { readFlag, readLimit, readRowCursor, readText, refuseOtherParameters } from '../../src/http/query.ts';
import { logRequests } from '../../src/http/request-log.ts';
import { traceIdOf } from '../../src/http/trace.ts';
import { withStoppedClock } from '../support/engine/clock.ts';

describe('reading the query and the headers of a request', () => {
  const withQuery = (query: object) => ({ query }) as Request;
  const withHeaders = (headers: object, secure = false) => ({ headers, secure }) as Request;

  it('an empty parameter counts as missing, and a repeated one is refused', () => {
    expect(readText(withQuery({ a: '' }), 'a')).to.equal(null);
    expect(() => readText(withQuery({ a: ['1', '2'] }), 'a')).to.throw(RefusedError);
  });

  it('a flag is true, false or its default', () => {
    for (const fallback of [true, false])
      expect(['true', 'false', ''].map((a) => readFlag(withQuery({ a }), 'a', fallback))).to.deep.equal([
        true,
        false,
        fallback,
      ]);
    expect(() => readFlag(withQuery({ a: '1' }), 'a', true)).to.throw(RefusedError);
  });

  it('limits and cursors are whole numbers of up to nine digits, and a limit is reduced to its maximum', () => {
    const limitOf = (limit: string) => readLimit(withQuery({ limit }), 20, 50);
    expect(['', '1', '50', '999999999'].map(limitOf)).to.deep.equal([20, 1, 50, 50]);
    expect([null, '0', '999999999'].map(readRowCursor)).to.deep.equal([0, 0, 999_999_999]);
    expect(() => limitOf('0')).to.throw(RefusedError);
    for (const read of [limitOf, readRowCursor])
      for (const text of ['-1', '1.5', '1000000000']) expect(() => read(text), text).to.throw(RefusedError);
  });

  it('RUN-8 a request uses HTTPS if its connection does, or if the first proxy says so', () => {
    expect(isHttps(withHeaders({}, true))).to.equal(true);
    expect(isHttps(withHeaders({ 'x-forwarded-proto': 'HTTPS , http' }))).to.equal(true);
    expect(isHttps(withHeaders({ 'x-forwarded-proto': 'http,https' }))).to.equal(false);
  });

  it('ING-8 a request with a malformed traceparent gets a new trace id, and keeps it', () => {
    // The header is version-traceId-spanId-flags. The faults: the forbidden version ff, a version that is too long,
    // flags that are too long, and capital letters.
    const ids = `${'a'.repeat(32)}-${'b'.repeat(16)}`;
    for (const traceparent of [
      `ff-${ids}-01`,
      `000-${ids}-01`,
      `00-${ids}-011`,
      `00-${ids.toUpperCase()}-01`,
    ]) {
      const request = withHeaders({ traceparent });
      expect(traceIdOf(request))
        .to.match(/^(?!a{32})[0-9a-f]{32}$/)
        .and.equal(traceIdOf(request));
    }
  });

  it('the refusal of a parameter says what to send instead, and shortens a long name', () => {
    const name = 'n'.repeat(64);
    for (const [read, advice] of [
      [() => readText(withQuery({ a: ['1', '2'] }), 'a'), 'parameter a once.'],
      [() => readFlag(withQuery({ a: '1' }), 'a', true), 'parameter a as true or false.'],
      [() => readLimit(withQuery({ limit: 'x' }), 20, 50), 'limit as a whole number from 1 to 50.'],
      [() => readRowCursor('x'), 'cursor as the previous response gave it.'],
      [() => refuseOtherParameters(withQuery({ a: '', c: '' }), ['a', 'b']), '"c". Known parameters: a, b.'],
      [() => refuseOtherParameters(withQuery({ [`${name}x`]: '' }), []), `"${name}". This route takes none.`],
    ] as const)
      expect(read).to.throw(RefusedError, advice);
  });

  it('a request that is cut off is logged and counted with its duration; probes are logged at debug level', () =>
    withStoppedClock((setMs) => {
      const longest = '/'.padEnd(200, 'a');
      for (const [path, loggedPath, level] of [
        [`${longest}b`, longest, 'info'],
        ...['/healthz', '/readyz', '/metrics'].map((probe) => [probe, probe, 'debug'] as const),
      ] as const) {
        const lines: unknown[] = [];
        const durations: number[] = [];
        const log = pino({ level: 'debug' }, { write: (line) => lines.push(JSON.parse(line)) });
        const handler = logRequests(log, () => (_response, durationMs) => durations.push(durationMs));
        const response = Object.assign(new EventEmitter(), { set: () => {}, writableFinished: false });
        setMs(100);
        handler({ path, headers: {} } as Request, response as never, () => {});
        setMs(1_600.75);
        response.emit('close');
        expect(lines[0]).to.include({
          path: loggedPath,
          level: pino.levels.values[level],
          complete: false,
          durationMs: 1_501,
        });
        expect(durations).to.deep.equal([1_500.75]);
      }
    }));
});
