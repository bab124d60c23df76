/** Backups and restores of a database that is given by its address. */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { readSecretKeys } from '../../config/config.ts';
import { AutomaticBackups } from '../../src/cli/backups/automatic-backups.ts';
import { makeBackup, ownerOf } from '../../src/cli/backups/make-backup.ts';
import { type DatabaseAddress, withStore } from '../../src/cli/database.ts';
import { type BackupKind, backupName } from '../../src/domain/backups/backup-names.ts';
import { listMigrationNames } from '../../src/store/backups/migration-names.ts';
import { listDoneMigrations, listTables } from '../../src/store/backups/whole-database.ts';
import { findPiece, insertPiece } from '../../src/store/imports/import-files.ts';
import { findPaymentHold } from '../../src/store/installation/payment-holds.ts';
import { listPendingMigrations, migrate } from '../../src/store/open-store.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import { givePayingAccounts, TEST_KEYS, TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { getStack } from '../support/run/servers.ts';
import { until } from '../support/system/rooftally.ts';
import { startAsCompany } from '../support/system/started-rooftally.ts';
import { changedCopy, copyWithStatement, fileIn, runExpecting, textOfBackup } from './commands.ts';

const DEADLINE_MS = 600_000;
const UPLOAD = randomBytes(100_000);
const UPLOAD_KEY = `uploads:${randomBytes(32).toString('base64')}`;
const watch = { signal: new AbortController().signal };

describe('backups: a given server', function () {
  this.timeout(DEADLINE_MS);
  const name = `restored${randomBytes(6).toString('hex')}`;
  let source: TestStore;
  let parent: string;
  let file: string;
  /** These are new and empty for each test. */
  let target: DatabaseAddress;
  let folder: string;

  before(async () => {
    parent = mkdtempSync(join(tmpdir(), 'rooftally-backup-'));
    source = await openTestStore();
    source.store.secretKeys = readSecretKeys(UPLOAD_KEY);
    await insertPiece(source.store, '1', 0, UPLOAD);
    source.store.secretKeys = TEST_KEYS;
    await givePayingAccounts(source.store, ['1']);
    const output = await runExpecting(0, ['backup', '--to', parent], { DATABASE_URL: source.databaseUrl });
    expect(output).to.contain('needs the key "test, uploads"');
    file = fileIn(output);
    target = { databaseUrl: new URL(name, source.databaseUrl).href, databaseTls: null };
  });
  beforeEach(async () => {
    folder = mkdtempSync(join(parent, 'backups-'));
    await source.store.change(plain(`CREATE DATABASE ${name}`));
  });
  afterEach(() => source.store.change(plain(`DROP DATABASE ${name}`)));
  after(async () => {
    await source.drop();
    rmSync(parent, { recursive: true });
  });

  const environment = (keys = `${TEST_KEYS_SETTING},${UPLOAD_KEY}`) => ({
    DATABASE_URL: target.databaseUrl,
    ROOFTALLY_BACKUP_DIR: folder,
    ROOFTALLY_SECRET_KEYS: keys,
  });
  const automatic = (database: DatabaseAddress, to = folder) =>
    new AutomaticBackups({ database, dataFolder: parent, folder: to, kept: 2, isEmbedded: false });

  it('BAK-5 `backup --daily` makes one backup a day, and deletes only the old daily ones of its own database', async () => {
    const daily = (url: string) =>
      runExpecting(0, ['backup', '--daily', '--to', folder], {
        DATABASE_URL: url,
        ROOFTALLY_BACKUPS_KEPT: '2',
      });
    const first = fileIn(await daily(source.databaseUrl));
    expect(await daily(source.databaseUrl)).to.equal('');
    const owner = /(\w{8})\.sql\.gz$/.exec(first)![1]!;
    const old = (day: number, whose: string) => backupName(new Date(Date.UTC(2025, 0, day)), 'daily', whose);
    const names = [old(1, owner), old(2, owner), old(1, '00000000')];
    rmSync(first);
    for (const one of names) writeFileSync(join(folder, one), '');
    const second = fileIn(await daily(source.databaseUrl));
    expect(readdirSync(folder).map((one) => join(folder, one))).to.have.members([
      second,
      ...names.slice(1).map((one) => join(folder, one)),
    ]);
  });

  it('BAK-2 a wrong key, a later release and another kind of server are refused before any change', async () => {
    const sameName = environment(`${TEST_KEYS_SETTING},uploads:${randomBytes(32).toString('base64')}`);
    expect(await runExpecting(1, ['restore', file], sameName)).to.contain('needs the key "uploads"');
    const later = changedCopy(file, (text) => text.replace('"migrations":[', '$&"29990101-later",'));
    expect(await runExpecting(1, ['restore', later], environment())).to.contain('a later Rooftally');
    const server = getStack().databaseVersion.startsWith('MariaDB') ? '8.4.2' : '10.11.18-MariaDB';
    const other = changedCopy(file, (text) => text.replace(/"server":".*?"/, `"server":"${server}"`));
    expect(await runExpecting(1, ['restore', other, '--without-keys'], sameName)).to.contain('needs MariaDB');
    expect(await runExpecting(1, ['restore', file, '--data', folder], environment())).to.contain(
      'DATABASE_URL is set',
    );
    expect(await withStore(target, listTables)).to.deep.equal([]);
  });

  it('BAK-4 a half-loaded database is neither served nor backed up, and the next restore completes it', async () => {
    const failing = copyWithStatement(
      file,
      'CREATE TABLE left_over (id INT PRIMARY KEY);\nSELECT no_such_column',
    );
    expect(await runExpecting(1, ['restore', failing], environment()))
      .to.contain('no_such_column')
      .and.contain('did not finish');
    expect(await withStore(target, migrate).catch(String)).to.contain('The database is incomplete');
    expect(await makeBackup({ database: target, folder, kind: 'manual' }, watch).catch(String)).to.contain(
      'The database is incomplete',
    );

    await runExpecting(0, ['restore', file], environment());
    await withStore(target, async (store) => {
      expect(await listTables(store)).to.have.members(await listTables(source.store));
      store.secretKeys = readSecretKeys(UPLOAD_KEY);
      expect(UPLOAD.equals((await findPiece(store, '1', 0))!)).to.equal(true);
      const missingSince = /"time":"(.*?)"/.exec(textOfBackup(file))![1];
      expect(await findPaymentHold(store)).to.include({ cause: 'RESTORE', missingSince });
    });
  });

  it('BAK-3 BAK-5 start backs up before it migrates; that backup is restored, but only after Rooftally has stopped', async () => {
    const [first] = listMigrationNames();
    await withStore(target, (store) => store.orm.migrator.up({ to: first! }));
    const settings = {
      ...environment(),
      REDIS_URL: getStack().redisUrl,
      ROOFTALLY_REDIS_PREFIX: name,
      ROOFTALLY_PORT: '0',
    };
    const refused = await runExpecting(1, ['start', '--data', join(parent, 'data')], {
      ...settings,
      ROOFTALLY_BACKUP_DIR: file,
    });
    expect(refused).to.contain('the data was not upgraded');
    expect(await withStore(target, listDoneMigrations)).to.deep.equal([first]);
    // A start that fails again and again makes only one backup.
    await automatic(target).backUpBeforeMigration(watch);
    await automatic(target, file).backUpBeforeMigration(watch);

    const started = await startAsCompany({ environment: settings });
    const older = fileIn(started.output());
    expect(await runExpecting(1, ['restore', older], settings).finally(started.stop)).to.contain(
      'is in use by',
    );
    expect(textOfBackup(older)).to.contain(`"migrations":["${first}"]`);

    const aside = fileIn(await runExpecting(0, ['restore', older], settings));
    expect(textOfBackup(aside)).to.contain(JSON.stringify(listMigrationNames()));
    expect(await withStore(target, listPendingMigrations)).to.deep.equal([]);
    expect(await withStore(target, findPaymentHold)).to.include({ cause: 'RESTORE' });
  });

  it('BAK-5 BAK-6 a failure is reported and deletes nothing; a success deletes only own daily backups', async () => {
    const named = (daysAgo: number, kind: BackupKind = 'daily', owner = ownerOf(parent)) =>
      backupName(new Date(Date.now() - daysAgo * 86_400_000), kind, owner);
    const newest = named(2);
    const staying = [
      named(9, 'manual'),
      named(9, 'before-upgrade'),
      named(9, 'daily', '0000000a'),
      named(-9),
      `${named(9)}.copy`,
      'notes.txt',
    ];
    const surplus = [named(3), named(4)];
    for (const one of [newest, ...staying, ...surplus, `${named(5)}.unfinished`])
      writeFileSync(join(folder, one), '');
    const database = { ...target };
    const backups = automatic(database);
    const stop = await backups.runDaily(() => {}, 50);
    try {
      const failure = await until('a failure', DEADLINE_MS, async () => (await backups.readStatus()).failure);
      expect(failure.zh).to.contain('备份失败');
      expect((await backups.readStatus()).latest).to.include({ name: newest, ageHours: 48 });
      expect(readdirSync(folder)).to.have.members([newest, ...staying, ...surplus]);

      database.databaseUrl = source.databaseUrl;
      await until(
        'a success',
        DEADLINE_MS,
        async () => (await backups.readStatus()).failure === null || null,
      );
    } finally {
      await stop();
    }
    expect((await backups.readStatus()).latest).to.include({ ageHours: 0 });
    expect(readdirSync(folder))
      .to.include.members(staying)
      .and.have.length(staying.length + 2);
    expect(readdirSync(folder).filter((one) => surplus.includes(one))).to.deep.equal([]);
  });
});
