/**
 * `withTimeout(query)` returns a function that waits a second for the query, and otherwise returns null. An answer that
 * arrives later is kept, and is returned instead of null if the next query is too slow as well.
 */
import { stat } from 'node:fs/promises';
import { mock } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect } from 'chai';
import { withTimeout } from '../../src/telemetry/metrics/with-timeout.ts';
import { delaysOf, withStoppedClock } from '../support/engine/clock.ts';

describe('metrics: waiting for a server', () => {
  it('MON-2 a response that arrived while the process was busy counts, even after the time limit', async () => {
    const answer = withTimeout(() => stat(import.meta.filename))();
    // Blocks the event loop for 1.2 seconds.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_200);
    expect(await answer).not.to.equal(null);
  });

  it('MON-2 a server that does not answer is not waited for', async () => {
    expect(await withTimeout(() => new Promise(() => {}))()).to.equal(null);
  });

  it('MON-2 the time limit is one second, and callers at the same time share one query', () => {
    let queries = 0;
    const ask = withTimeout(async () => ++queries);
    expect(delaysOf('setTimeout', () => [ask(), ask()])).to.deep.equal([1_000, 1_000]);
    expect(queries).to.equal(1);
  });

  it('MON-2 a slow server does not count as unavailable: its response is used at the next scrape, until a query fails', async () => {
    const questions: PromiseWithResolvers<string>[] = [];
    const ask = withTimeout(() => {
      questions.push(Promise.withResolvers());
      return questions.at(-1)!.promise;
    });
    expect(await ask()).to.equal(null);
    questions[0]!.resolve('late');
    await nextTurn();
    expect(await ask()).to.equal('late');
    questions[1]!.reject(new Error('away'));
    await nextTurn();
    expect(await ask()).to.equal(null);
  });

  it('MON-2 a late response is used for 30 seconds, and a punctual one is not used again', () =>
    withStoppedClock(async (setMs) => {
      let question = Promise.withResolvers<string>();
      const ask = withTimeout(() => question.promise);
      const askUntilTimeout = () => {
        mock.timers.enable({ apis: ['setTimeout'] });
        const answer = ask();
        mock.timers.tick(1_000);
        return answer.finally(() => mock.timers.reset());
      };
      question.resolve('punctual');
      await ask();
      question = Promise.withResolvers();
      expect(await askUntilTimeout()).to.equal(null);
      question.resolve('late');
      await nextTurn();
      question = Promise.withResolvers();
      setMs(29_999);
      expect(await askUntilTimeout()).to.equal('late');
      setMs(30_000);
      expect(await askUntilTimeout()).to.equal(null);
    }));
});
