import { expect } from 'chai';
import { AcceptGate } from '../../src/ingest/accept-gate.ts';

const turn = () => new Promise((resolve) => setImmediate(resolve));

describe('limiting the accepting transactions of a partner', () => {
  it('ING-7 only a few pushes of a partner are accepted at the same time, in order, and other partners do not wait', async () => {
    const gate = new AcceptGate(2);
    // `events` and `ends` are in the order of starting (a1, a2, b1, a3, a4), `runs` in that of arrival (a1 to a4, b1).
    const events: string[] = [];
    const ends: (() => void)[] = [];
    const start = (partner: string, name: string) =>
      gate.run(partner, async () => {
        events.push(name);
        const end = Promise.withResolvers<void>();
        ends.push(end.resolve);
        await end.promise;
      });
    const runs = ['a1', 'a2', 'a3', 'a4'].map((name) => start('a', name));
    runs.push(start('b', 'b1'));
    await turn();
    expect(events).to.deep.equal(['a1', 'a2', 'b1']);
    ends[0]!();
    await runs[0];
    await turn();
    expect(events).to.deep.equal(['a1', 'a2', 'b1', 'a3']);
    for (let at = 1; at < 4; at++) ends[at]!();
    await Promise.all([runs[1], runs[2], runs[4]]);
    await turn();
    ends[4]!();
    await runs[3];
    expect(events).to.deep.equal(['a1', 'a2', 'b1', 'a3', 'a4']);
  });

  it('ING-7 a failed push makes room for the next one', async () => {
    const gate = new AcceptGate(1);
    const failed = gate.run('a', () => Promise.reject(new Error('no')));
    const next = gate.run('a', async () => 'yes');
    expect(await failed.catch((error: Error) => error.message)).to.equal('no');
    expect(await next).to.equal('yes');
    expect(await gate.run('a', async () => 'again')).to.equal('again');
  });

  it('ING-7 a push that arrives after others have ended still counts those that are running', async () => {
    const gate = new AcceptGate(2);
    const ends: (() => void)[] = [];
    const start = () => gate.run('a', () => new Promise<void>((resolve) => ends.push(resolve)));
    const runs = [start(), start(), start()];
    await turn();
    for (const end of ends.splice(0)) end();
    await Promise.all(runs.slice(0, 2));
    runs.push(start(), start());
    await turn();
    expect(ends).to.have.length(2);
  });
});
