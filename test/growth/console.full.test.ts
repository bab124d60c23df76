/** `--console` with its fewest roofs. Its times depend on the machine, so only the benchmark itself judges them. */
import { expect } from 'chai';
import { measureConsole } from '../../bench/console/measure-console.ts';
import { getStack } from '../support/run/servers.ts';

describe('the benchmark of the console', function () {
  this.timeout(20 * 60_000);

  it('CON-73 IMP-35 reaches the sign-off; the first load has at most 700 KB, and an answer sends no request', async () => {
    const { databaseUrl, redisUrl } = getStack();
    const { timings } = await measureConsole(
      { databaseUrl, redisUrl },
      { roofs: 200, slowdown: 1 },
      () => {},
    );
    const timingOf = (name: string) => timings.find(({ action }) => action === name)!;
    expect(timings.at(-1)!.action).to.equal('sign-off: confirm');
    expect(timingOf('first load').kilobytes).to.be.within(1, 700);
    expect(timingOf('ledger: answer 1').requests).to.equal(0);
  });
});
