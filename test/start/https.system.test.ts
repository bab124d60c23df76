/** `rooftally start` for colleagues on other machines. */

import { randomBytes } from 'node:crypto';
import { expect } from 'chai';
import { readConfig } from '../../config/config.ts';
import { statusCommand } from '../../src/cli/commands/status.ts';
import { findConnectionWarning } from '../../src/cli/output/connection-warning.ts';
import { HOST_NAME, httpsClient } from '../support/api/over-https.ts';
import { openTestStore } from '../support/database/database.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { getStack } from '../support/run/servers.ts';
import { type Authority, makeAuthority } from '../support/servers/certificates.ts';
import { runCommand } from '../support/system/commands.ts';
import { ADMIN_TOKEN } from '../support/system/rooftally.ts';
import {
  START_DEADLINE_MS,
  type StartedRooftally,
  startAsCompany,
} from '../support/system/started-rooftally.ts';

describe('rooftally start with a certificate', function () {
  this.timeout(START_DEADLINE_MS);
  let authority: Authority;
  let files: { ROOFTALLY_TLS_CERT_FILE: string; ROOFTALLY_TLS_KEY_FILE: string };
  before(() => {
    authority = makeAuthority();
    const { certFile, keyFile } = authority.sign('server', { dns: [HOST_NAME] });
    files = { ROOFTALLY_TLS_CERT_FILE: certFile, ROOFTALLY_TLS_KEY_FILE: keyFile };
  });
  after(() => authority.remove());

  const read = (settings: object) =>
    readConfig({ DATABASE_URL: 'mysql://127.0.0.1/rooftally', REDIS_URL: 'redis://127.0.0.1', ...settings })
      .http;

  it('RUN-52 people get HTTPS, commands still work, and the metrics need a token', async () => {
    const testStore = await openTestStore();
    let started: StartedRooftally | undefined;
    try {
      started = await startAsCompany({
        environment: {
          ...files,
          DATABASE_URL: testStore.databaseUrl,
          REDIS_URL: getStack().redisUrl,
          ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
          ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
          ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
        },
      });
      const link = new URL(started.firstAccountLink!);
      expect(link.protocol).to.equal('https:');
      const { ask, createFirstAccount } = httpsClient(Number(link.port), authority.caFile);
      expect(await createFirstAccount(link.href)).to.contain('Secure');
      expect(await fetch(`http://${link.host}/healthz`).catch(() => 'refused')).to.equal('refused');

      expect((await runCommand(statusCommand(), `--data ${started.dataFolder}`)).lines[0]).to.match(
        /is ready$/,
      );

      expect((await ask('/metrics')).status).to.equal(401);
      const headers = { authorization: `Bearer ${ADMIN_TOKEN}` };
      expect((await ask('/metrics', { headers })).status).to.equal(200);
      expect(await started.stop()).to.equal(0);
    } finally {
      await started?.stop();
      await testStore.drop();
    }
  });

  it('RUN-52 an open port without a certificate gets a warning, and so does an expired certificate', () => {
    for (const ROOFTALLY_HOST of ['0.0.0.0', '::', '192.0.2.1']) {
      expect(findConnectionWarning(read({ ROOFTALLY_HOST }))?.en).to.contain('without encryption');
      expect(findConnectionWarning(read({ ROOFTALLY_HOST, ...files }))).to.equal(null);
    }
    for (const ROOFTALLY_HOST of ['', 'localhost', '::1'])
      expect(findConnectionWarning(read({ ROOFTALLY_HOST }))).to.equal(null);
    expect(findConnectionWarning(read(files), new Date('2200-01-01'))?.en).to.contain('has expired');
  });

  it('RUN-52 settings that cannot give HTTPS are refused with their reason', () => {
    for (const [wrong, reason] of [
      [{ ROOFTALLY_TLS_KEY_FILE: '' }, 'must be set together'],
      [{ ROOFTALLY_TLS_CERT_FILE: '' }, 'must be set together'],
      [{ ROOFTALLY_TLS_KEY_FILE: authority.caFile }, 'holds no unencrypted private key'],
      [{ ROOFTALLY_TLS_KEY_FILE: `${authority.caFile}.missing` }, 'cannot be read (ENOENT)'],
      [{ ROOFTALLY_TLS_CERT_FILE: authority.caFile }, 'is not the key'],
      [{ ROOFTALLY_PUBLIC_URL: `http://${HOST_NAME}` }, 'must begin with https://'],
    ] as const)
      expect(() => read({ ...files, ...wrong })).to.throw(reason);
  });
});
