/** The manual's backup of `npm start`. It copies a whole MySQL, so only the full run has it. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { PASSWORD, sendFirstAccountForm } from '../support/api/users.ts';
import { getBlock } from '../support/checks/pages.ts';
import { runShell } from '../support/servers/shell.ts';
import {
  START_DEADLINE_MS,
  type StartedRooftally,
  startAsCompany,
} from '../support/system/started-rooftally.ts';

describe("the manual's backup of the data folder", function () {
  this.timeout(2 * START_DEADLINE_MS);
  let folder: string;
  let started: StartedRooftally | undefined;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'rooftally-copy-'));
  });
  after(async () => {
    await started?.stop();
    rmSync(folder, { recursive: true });
  });

  it('RUN-11 Rooftally starts on the copy, and has its data', async () => {
    const account = { name: 'Li', password: PASSWORD };
    started = await startAsCompany({ dataFolder: join(folder, 'data') });
    await sendFirstAccountForm(started.firstAccountLink!, account);
    await started.stop();

    await runShell(getBlock('docs/operations/backup.md', 'cp -a'), { cwd: folder });
    rmSync(join(folder, 'data'), { recursive: true });
    started = await startAsCompany({ dataFolder: join(folder, 'data-copy') });

    const body = new URLSearchParams(account);
    const signedIn = await fetch(`${started.url}/admin/login`, { method: 'POST', redirect: 'manual', body });
    expect(signedIn.status).to.equal(303);
  });
});
