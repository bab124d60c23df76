/** A backup fails, or a command lacks the settings of the service: people learn it, and no wrong place is written. */

import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { getClients } from '../../src/cli/backups/make-backup.ts';
import { readDump } from '../../src/stack/dumps.ts';
import { fetchMetrics } from '../support/api/metrics.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { getStack } from '../support/run/servers.ts';
import { type Receiver, startReceiver } from '../support/servers/receivers.ts';
import { ADMIN_TOKEN, until } from '../support/system/rooftally.ts';
import { serve, untilStarted } from '../support/system/served.ts';
import { startAsCompany } from '../support/system/started-rooftally.ts';
import { fileIn, runExpecting } from './commands.ts';

const DEADLINE_MS = 90_000;

describe('backups: failures', function () {
  this.timeout(3 * DEADLINE_MS);
  let database: TestStore;
  let receiver: Receiver;
  let parent: string;
  let settings: Record<string, string>;
  const untilTrue = (what: string, holds: () => boolean | Promise<boolean>) =>
    until(what, DEADLINE_MS, async () => (await holds()) || null);

  beforeEach(async () => {
    [database, receiver] = [await openTestStore(), await startReceiver('json')];
    parent = mkdtempSync(join(tmpdir(), 'rooftally-failures-'));
    settings = {
      DATABASE_URL: database.databaseUrl,
      REDIS_URL: getStack().redisUrl,
      ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
      ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
      ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
      ROOFTALLY_PORT: '0',
      ROOFTALLY_DRAIN_MS: '0',
      ROOFTALLY_FIGURES_INTERVAL_MS: '200',
      ROOFTALLY_BACKUP_DIR: join(parent, 'drive/backups'),
      ROOFTALLY_WEBHOOKS: `ops=json:${receiver.webhook.url}`,
      ROOFTALLY_WEBHOOK_SECRETS: `ops:${receiver.webhook.secret}`,
    };
  });
  async function backUpAndUnmount(): Promise<string> {
    const file = fileIn(await runExpecting(0, ['backup'], settings));
    renameSync(join(parent, 'drive'), join(parent, 'unmounted'));
    return file.replace(join(parent, 'drive'), join(parent, 'unmounted'));
  }
  afterEach(async () => {
    await receiver.close();
    await database.drop();
    rmSync(parent, { recursive: true });
  });

  it('BAK-9 beside serve, a backup without its folder leaves a log line, a message and a metric, and no folder', async () => {
    await backUpAndUnmount();
    const dated = ['backup', '--to', join(parent, 'drive/2026-12-30')];
    for (const command of [dated, ['backup']])
      expect(await runExpecting(1, command, settings)).to.contain('does not exist');
    expect(readdirSync(parent)).to.deep.equal(['unmounted']);
    const served = serve(settings);
    try {
      const url = await untilStarted(served);
      const untilMetric = (line: RegExp) =>
        untilTrue(String(line), async () => line.test(await fetchMetrics(url)));
      await untilMetric(/^rooftally_backup_failed 1$/m);
      await untilTrue('the message', () => receiver.received.length > 0);
      expect(JSON.stringify(receiver.received[0]!.body))
        .to.contain('"type":"backup.failed"')
        .and.contain('"lastSuccessTime":"20');
      expect(served.output()).to.match(/does not exist.*backup failed/);

      mkdirSync(settings.ROOFTALLY_BACKUP_DIR!, { recursive: true });
      await runExpecting(0, dated, settings);
      await untilMetric(/^rooftally_backup_failed 0$/m);
      await untilMetric(/^rooftally_backup_success_timestamp_seconds \d{10}/m);
    } finally {
      served.child.kill('SIGTERM');
      await served.exited;
    }
  });

  it('BAK-9 the status for Today has the failure of a command, in the reader’s language', async () => {
    const environment = { ...settings, ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN, ROOFTALLY_BACKUPS_KEPT: '0' };
    const started = await startAsCompany({ dataFolder: join(parent, 'data'), environment });
    try {
      await backUpAndUnmount();
      await runExpecting(1, ['backup'], settings);
      const headers = { authorization: `Bearer ${ADMIN_TOKEN}`, 'accept-language': 'zh' };
      const answer = await fetch(`${started.url}/admin/api/v1/backup-status`, { headers });
      expect(await answer.text()).to.contain('曾存放备份');
    } finally {
      await started.stop();
    }
  });

  it('BAK-9 BAK-10 start logs its failed backup, and commands without its settings refuse its folder', async () => {
    const dataFolder = join(parent, 'data');
    const file = await backUpAndUnmount();
    const started = await startAsCompany({ dataFolder, environment: settings });
    const log = join(dataFolder, 'rooftally.log');
    await untilTrue(
      'the log line',
      () => existsSync(log) && readFileSync(log, 'utf8').includes('backup failed'),
    ).finally(started.stop);
    expect(existsSync(join(parent, 'drive'))).to.equal(false);

    const { host, pathname } = new URL(database.databaseUrl);
    for (const command of [['restore', file], ['backup']])
      expect(await runExpecting(1, [...command, '--data', dataFolder])).to.contain(
        `used the database ${host}${pathname},`,
      );
    expect(readdirSync(dataFolder)).to.not.include('mysql');
  });
});

describe('backups: an account with mysql_native_password', function () {
  this.timeout(600_000);

  it('BAK-1 the dump program answers a server that asks for this method', async () => {
    const packet = (no: number, text: string) =>
      Buffer.from(`${String.fromCharCode(text.length, 0, 0, no)}${text}`, 'latin1');
    const salt = 's'.repeat(12);
    // MySQL 9 no longer has the method, so this server only greets, asks for it, and refuses the answer.
    const script = [
      packet(
        0,
        `\x0a8.0.40\0\x01\0\0\0ssssssss\0\xff\xf7\xff\x02\0\x0f\0\x15${'\0'.repeat(10)}${salt}\0caching_sha2_password\0`,
      ),
      packet(2, `\xfemysql_native_password\0ssssssss${salt}\0`),
      packet(4, '\xff\x15\x04#28000The answer has come'),
    ];
    const server = createServer((socket) => {
      const next = () => socket.write(script.shift() ?? '');
      socket.on('data', next).on('error', () => {});
      next();
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const databaseUrl = `mysql://user:secret@127.0.0.1:${(server.address() as AddressInfo).port}/rooftally`;
    const { signal } = new AbortController();
    const dump = readDump(
      { clients: await getClients('8.0.40', { signal }), databaseUrl, databaseTls: null },
      signal,
    );
    const failure = await dump.next().catch(String);
    server.close();
    expect(failure).to.contain('The answer has come');
  });
});
