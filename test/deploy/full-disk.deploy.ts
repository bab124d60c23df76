/** Fills the disk of a running `rooftally start`. The disk is a small file system in memory. */
import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { withStore } from '../../src/cli/database.ts';
import { isAlive, signalIfAlive } from '../../src/stack/process-table.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { ADMIN_TOKEN, askControl, push, until, untilDone } from '../support/system/rooftally.ts';
import { spawnRooftally } from '../support/system/served.ts';
import { type StartedRooftally, startAsCompany } from '../support/system/started-rooftally.ts';
import { payFirstMonth } from './first-month.ts';
import { log, refusalOf, run } from './programs.ts';

const DEADLINE_MS = 300_000;
const STATIONS = 1_000;
const environment = { ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN, ROOFTALLY_LOG_LEVEL: 'info' };

describe('a full disk', () => {
  let disk: string;
  let dataFolder: string;
  let started: StartedRooftally;
  beforeEach(async () => {
    disk = mkdtempSync(join(tmpdir(), 'rooftally-disk-'));
    await run('mount', ['-t', 'tmpfs', '-o', 'size=1800m', 'tmpfs', disk]);
    dataFolder = join(disk, 'data');
    started = await startAsCompany({ dataFolder, environment });
  });
  afterEach(async () => {
    free();
    await started?.stop();
    await run('umount', ['--lazy', disk]);
    rmSync(disk, { recursive: true });
  });

  const free = () => rmSync(join(disk, 'filler'), { force: true });
  const read = (pattern: string) => readFileSync(globSync(join(dataFolder, pattern))[0]!, 'utf8');
  const readiness = async () => (await (await fetch(`${started.url}/readyz`)).json()) as { status: string };
  const untilTrue = (what: string, isTrue: () => Promise<boolean> | boolean) =>
    until(
      what,
      DEADLINE_MS,
      async () => {
        if (started.child.exitCode !== null) throw new Error(`it ended: ${started.output()}`);
        return (await isTrue()) || null;
      },
      async () => started.output(),
    );

  async function fill(): Promise<void> {
    const filling = run('sh', ['-c', 'LC_ALL=C cat /dev/zero >> "$0"', join(disk, 'filler')]);
    expect(await refusalOf(filling)).to.contain('No space left');
    await untilTrue('the notice in the terminal', () => started.output().includes('disk is full'));
  }

  // Whether MySQL crashes or waits depends on which of its writes fails first.
  for (const crashes of [false, true])
    it(`RUN-50 RUN-51 requests are refused, and work goes on when there is space${crashes ? ', after both servers have crashed' : ''}`, async () => {
      const { url, databaseUrl } = started;
      await untilTrue('the warning', () => started.output().includes('Free some space on it soon'));
      const roofs = await withStore({ databaseUrl, databaseTls: null }, (store) =>
        makeRoofs(store, { stations: STATIONS, months: ['2026-01', '2026-02'] }),
      );
      const { key } = roofs.partner;
      const pids = ['mysql', 'redis'].map((name) => Number(read(`*/${name}.pid`)));
      const accepted = await push(url, key, roofs.pushOf());
      expect(accepted.status).to.equal(202);

      await fill();
      // These are more lines than fit into the last block of the log.
      for (let count = 0; count < 50; count++) {
        const answer = await fetch(`${url}/admin/api/v1/partners`);
        expect(answer.headers.get('content-type')).to.contain('application/problem+json');
        expect(answer.headers.has('retry-after')).to.equal(true);
        expect(await answer.json()).to.include({ status: 503, code: 'DISK_FULL' });
      }
      expect((await push(url, key, roofs.pushOf())).body).to.include({ status: 503, code: 'DISK_FULL' });
      await untilTrue('Redis to refuse writes', async () => {
        await fill();
        return JSON.stringify(await readiness()).includes('"redis":"not writable"');
      });
      await untilTrue('"not ready"', async () =>
        JSON.stringify(await readiness()).includes('"disk":"not writable"'),
      );
      expect((await fetch(`${url}/readyz`)).status).to.equal(503);
      log(`MySQL ${isAlive(pids[0]!) ? 'still runs' : 'has crashed'}`);
      if (crashes) {
        for (const pid of pids) signalIfAlive(pid, 'SIGKILL');
        await untilTrue('the servers to end', () => !pids.some(isAlive));
      }
      expect((await fetch(`${url}/healthz`)).status).to.equal(200);

      free();
      await untilTrue('"ready"', async () => (await readiness()).status === 'ready');
      expect(await untilDone(url, key, accepted.body.pushId, DEADLINE_MS)).to.include({ state: 'COMPLETE' });
      await payFirstMonth(url, dataFolder);
      const verify = spawnRooftally(['verify', '--data', dataFolder], {});
      expect(await verify.exited, verify.output()).to.equal(0);
      expect(read('rooftally.log')).to.contain('/admin/api/v1/partner-bills');
      expect(started.output()).to.not.contain('ENOSPC');
    });

  it('RUN-51 on a full disk, Ctrl-C still stops Rooftally, and a start is refused in one sentence', async () => {
    await fill();
    expect(await started.stop(), started.output()).to.equal(0);
    // MySQL removes files when it stops.
    await refusalOf(run('cp', ['/dev/zero', join(disk, 'filler')]));
    const refused = spawnRooftally(['start', '--data', dataFolder], { ROOFTALLY_PORT: '0' });
    expect(await refused.exited).to.equal(1);
    expect(refused.output()).to.match(/^rooftally: The disk of .* is full; .*\n$/);
    free();
    started = await startAsCompany({ dataFolder, environment });
    expect((await askControl(started.url, 'GET', '/partners')).status).to.equal(200);
  });
});
