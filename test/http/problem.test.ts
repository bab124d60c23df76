/**
 * `toProblem` turns any thrown value into an HTTP error. A `Failure` is retryable by default and then gives 500; one
 * that is not retryable gives 409 with its own code.
 */
import { DeadlockException } from '@mikro-orm/core';
import { expect } from 'chai';
import { BusyError, Failure, FencedOutError, RefusedError } from '../../src/errors/errors.ts';
import { jsonIn } from '../../src/http/language.ts';
import { problemHead, toProblem } from '../../src/http/problem.ts';
import { Partners } from '../support/database/tables.ts';

/** Errors as the MySQL driver creates them: for a broken connection, and for a refusal by the server. */
const connectionError = (code: string) => Object.assign(new Error(code), { code, fatal: true });
const serverError = (errno: number) => Object.assign(new Error('x'), { errno, sqlState: 'HY000' });
/** An error with an HTTP status, as Express's body parsers throw it. */
const clientFault = (status: number) => Object.assign(new Error('the message of a parser'), { status });

describe('errors as problem documents', () => {
  const table: [what: string, thrown: unknown, status: number, code: string][] = [
    [
      'a refusal of the business',
      new RefusedError('conflict', 'ORDER_PAID', { en: 'x', zh: 'x' }),
      409,
      'ORDER_PAID',
    ],
    ['a problem', new RefusedError('not-found', 'NO_SUCH_PUSH', { en: 'x', zh: 'x' }), 404, 'NO_SUCH_PUSH'],
    ['a refused connection', connectionError('ECONNREFUSED'), 503, 'DATABASE_UNAVAILABLE'],
    ['a lost connection', connectionError('PROTOCOL_CONNECTION_LOST'), 503, 'DATABASE_UNAVAILABLE'],
    [
      'a lost connection, wrapped',
      new Error('x', { cause: connectionError('ECONNRESET') }),
      503,
      'DATABASE_UNAVAILABLE',
    ],
    ['a full server', serverError(1040), 503, 'DATABASE_UNAVAILABLE'],
    ['a server that is read-only', serverError(1290), 503, 'DATABASE_UNAVAILABLE'],
    ['a statement that is wrong', serverError(1064), 500, 'INTERNAL'],
    ['something busy', new BusyError('x'), 503, 'BUSY'],
    ['a parser’s fault', clientFault(400), 400, 'MALFORMED_REQUEST'],
    ['a parser’s timeout', clientFault(408), 408, 'REQUEST_TIMEOUT'],
    ['an unknown encoding', clientFault(415), 415, 'UNSUPPORTED_MEDIA_TYPE'],
    ['another fault of the client', clientFault(499), 499, 'MALFORMED_REQUEST'],
    ['an error with a status below 400', clientFault(399), 500, 'INTERNAL'],
    ['a parser’s own error', clientFault(500), 500, 'INTERNAL'],
    ['a parser’s limit', clientFault(413), 413, 'BODY_TOO_LARGE'],
    [
      'a business failure',
      new Failure('NO_PLATFORM_STATION', 'x', { retryable: false }),
      409,
      'NO_PLATFORM_STATION',
    ],
    ['a failure that may pass', new Failure('SOMETHING', 'x'), 500, 'INTERNAL'],
    ['a lost slot', new FencedOutError('x'), 500, 'INTERNAL'],
    ['an error', new TypeError('x is not a function'), 500, 'INTERNAL'],
    ['a text', 'oops', 500, 'INTERNAL'],
    ['nothing', undefined, 500, 'INTERNAL'],
  ];
  for (const [what, thrown, status, code] of table) {
    it(`ING-10 ${what}: ${status} ${code}`, () => {
      const problem = toProblem(thrown);
      expect([problem.status, problem.code]).to.deep.equal([status, code]);
    });
  }

  it('ING-10 RUN-5 an error that may pass is answered with 503 and Retry-After', () => {
    expect(Number(toProblem(connectionError('ECONNREFUSED')).headers['Retry-After'])).to.be.greaterThan(0);
    expect(Number(toProblem(new BusyError('x')).headers['Retry-After'])).to.be.greaterThan(0);
  });

  it('RUN-5 a client is asked to wait five seconds for the database, and one second after a conflict', () => {
    const answers = [
      connectionError('ECONNREFUSED'),
      new BusyError('x'),
      new DeadlockException(new Error('x')),
    ]
      .map(toProblem)
      .map(({ status, headers }) => [status, headers['Retry-After']]);
    expect(answers).to.deep.equal([
      [503, '5'],
      [503, '1'],
      [503, '1'],
    ]);
  });

  it('ING-10 RUN-1 an internal error shows only its trace id', () => {
    const problem = toProblem(new Error(`SELECT secret FROM ${Partners.text}`));
    expect(JSON.stringify(problemHead(toProblem(problem), 'abc')))
      .to.contain('"traceId":"abc"')
      .and.not.contain('secret');
  });

  it('ING-10 an error has the fields of RFC 9457 and a stable code', () => {
    const detail = { en: 'Correct …', zh: '请更正…' };
    const problem = new RefusedError('invalid', 'TOTALS_MISMATCH', detail, { mismatches: [] });
    expect(JSON.parse(jsonIn('en', problemHead(toProblem(problem), 'abc')))).to.deep.equal({
      type: 'urn:rooftally:problem:totals-mismatch',
      title: 'Unprocessable Entity',
      status: 422,
      code: 'TOTALS_MISMATCH',
      detail: 'Correct …',
      traceId: 'abc',
      mismatches: [],
    });
  });
});
