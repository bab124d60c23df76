/** Copies of a data folder, and interrupted restores into one. They start many servers, so only the full run has them. */

import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { PASSWORD, sendFirstAccountForm } from '../support/api/users.ts';
import { runShell } from '../support/servers/shell.ts';
import { ADMIN_TOKEN, askControlOrThrow, until } from '../support/system/rooftally.ts';
import { spawnRooftally } from '../support/system/served.ts';
import {
  START_DEADLINE_MS,
  type StartedRooftally,
  startAsCompany,
} from '../support/system/started-rooftally.ts';
import { copyWithStatement, fileIn, runExpecting } from './commands.ts';

describe('backups: the data folder', function () {
  this.timeout(2 * START_DEADLINE_MS);
  let folder: string;
  let started: StartedRooftally | undefined;
  const environment = { ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN };
  const readHold = async () => (await askControlOrThrow(started!.url, 'GET', '/payment-hold')).hold;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'rooftally-copy-'));
  });
  afterEach(async () => {
    await started?.stop();
    rmSync(folder, { recursive: true });
  });

  it('RUN-11 HLD-2 Rooftally starts on a copy with its data and holds payments, which a restart does not', async () => {
    const account = { name: 'Li', password: PASSWORD };
    started = await startAsCompany({ dataFolder: join(folder, 'data') });
    await sendFirstAccountForm(started.firstAccountLink!, account);
    await started.stop();
    started = await startAsCompany({ dataFolder: join(folder, 'data'), environment });
    expect(await readHold()).to.equal(null);
    await started.stop();

    await runShell('cp -a data data-copy', { cwd: folder });
    rmSync(join(folder, 'data'), { recursive: true });
    started = await startAsCompany({ dataFolder: join(folder, 'data-copy'), environment });

    const body = new URLSearchParams(account);
    const signedIn = await fetch(`${started.url}/admin/login`, { method: 'POST', redirect: 'manual', body });
    expect(signedIn.status).to.equal(303);
    expect(await readHold()).to.include({ cause: 'COPIED_FOLDER' });
  });

  it('BAK-4 a restore that is interrupted or killed leaves the present data in use', async () => {
    const dataFolder = join(folder, 'data');
    started = await startAsCompany({ dataFolder });
    const file = fileIn(await runExpecting(0, ['backup', '--data', dataFolder]));
    await sendFirstAccountForm(started.firstAccountLink!, { name: 'later', password: PASSWORD });
    await started.stop();

    for (const signal of ['SIGINT', 'SIGKILL'] as const) {
      const restore = spawnRooftally(
        ['restore', copyWithStatement(file, 'DO SLEEP(600)'), '--data', dataFolder],
        {},
      );
      await until(
        'the load to begin',
        START_DEADLINE_MS,
        async () => restore.output().includes('Loading') || null,
      );
      restore.child.kill(signal);
      await restore.exited;
      if (signal === 'SIGINT') expect(restore.output()).to.contain('Interrupted.\nNothing was restored');
    }

    started = await startAsCompany({ dataFolder, environment });
    expect(started.output()).to.contain('An earlier restore was interrupted');
    expect(started.firstAccountLink).to.equal(null);
    expect(await readHold()).to.equal(null);
    expect(readdirSync(dataFolder).join()).not.to.contain('restor');
  });
});
