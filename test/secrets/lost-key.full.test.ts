/** A key is missing, wrong or lost. The commands run as processes; clerks work through the operators' API. */

import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { readSecretKeys } from '../../config/config.ts';
import { findGeneratedKey, secretKeyFile } from '../../src/cli/data-folder.ts';
import { ACCOUNT_WARNINGS } from '../../src/domain/payees/bank-account.ts';
import { listAccounts } from '../../src/store/bank/accounts.ts';
import { fileIn, runExpecting } from '../backups/commands.ts';
import { APRIL, debitOf, openBooks, PAY_DAY } from '../bank/bank-set-up.ts';
import { codeOf, openTreasury, type Treasury } from '../payments/lists/transfers-set-up.ts';
import { getBlock } from '../support/checks/pages.ts';
import { cardNo, givePayees, givePayingAccounts, TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { getStack } from '../support/run/servers.ts';
import { ADMIN_TOKEN, askControlOrThrow, until } from '../support/system/rooftally.ts';
import { BARE_ENVIRONMENT, serve, untilStarted, watchProcess } from '../support/system/served.ts';
import {
  START_DEADLINE_MS,
  type StartedRooftally,
  startAsCompany,
} from '../support/system/started-rooftally.ts';

const keyNamed = (name: string) => `${name}:${randomBytes(32).toString('base64')}`;
const NEW_KEY = keyNamed('new');

describe('secrets: a lost key of a given database', function () {
  this.timeout(START_DEADLINE_MS);
  let office: Treasury;
  let folder: string;
  beforeEach(async () => {
    office = await openTreasury();
    folder = mkdtempSync(join(tmpdir(), 'rooftally-keys-'));
  });
  afterEach(async () => {
    await office.world.close();
    rmSync(folder, { recursive: true });
  });

  const settingsWith = (keys: string) => ({
    DATABASE_URL: office.world.stages.testStore.databaseUrl,
    REDIS_URL: getStack().redisUrl,
    ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
    ROOFTALLY_PORT: '0',
    ROOFTALLY_SECRET_KEYS: keys,
  });
  const run = (code: number, command: string, keys: string) =>
    runExpecting(code, command.split(' '), settingsWith(keys));
  const useKeys = (keys: string) => {
    office.world.store.secretKeys = readSecretKeys(keys);
  };
  const statusesOf = async (kind: string) =>
    (await office.get(`/bank-accounts?kind=${kind}`)).items.map(({ status }) => status);
  async function expectStart(keys: string): Promise<void> {
    const served = serve(settingsWith(keys), 'worker');
    await untilStarted(served).finally(() => served.child.kill());
    await served.exited;
  }

  it('SEC-8 SEC-9 SEC-10 nothing starts without the key; after it is given up, the company enters its accounts again and goes on', async () => {
    const { store } = office.world;
    const books = await openBooks(office);
    const { company } = books;
    const sister = await office.addCompany(1);
    const sameAccount = { accountNo: company.paying.accountNo };
    await givePayingAccounts(store, [sister.id], sameAccount);
    const atBank = await books.send(['2026-01']);
    const notSent = await company.approveOrder(['2026-02']);
    await notSent.makeList();
    const payeeFile = (accountNo: string) =>
      `平台电站编号,户名,账号,开户行\nP${company.stations[0]},刘䶮𠮷,${accountNo},建设银行`;
    const unstarted = await office.imports.check('kind=payees', payeeFile(cardNo(1)));
    expect(unstarted.state).to.equal('CHECKED');
    const [waiting] = await givePayees(store, [company.stations[1]!], { isWaiting: true });

    const [missing, wrong, doctor, , needless] = await Promise.all([
      run(1, 'serve', ''),
      run(1, 'serve', keyNamed('test')),
      run(1, 'doctor', keyNamed('test')),
      run(0, 'migrate', ''),
      run(0, 'give-up-key test', TEST_KEYS_SETTING),
    ]);
    for (const refusal of [missing, wrong])
      expect(refusal)
        .to.contain('needs the key "test"')
        .and.contain('Add it to ROOFTALLY_SECRET_KEYS')
        .and.contain('rooftally give-up-key test');
    expect(doctor).to.match(/WRONG keys: .*"test"/);
    expect(needless).to.contain('none was given up');

    const listed = await run(0, 'give-up-key test --yes', NEW_KEY);
    for (const { accountNo } of [...company.payees, company.paying])
      expect(listed)
        .to.contain(`****${accountNo.slice(-4)}`)
        .and.not.contain(accountNo);
    useKeys(NEW_KEY);
    expect(await statusesOf('PAYEE')).to.have.members(['HELD', 'HELD', 'HELD', 'WAITING']);
    expect(await company.selectable()).to.deep.equal([]);
    expect((await notSent.download()).code).to.equal('BILLS_BLOCKED');
    const approve = (id: string) =>
      office.post('Wang', `/bank-accounts/${id}/approve`, { acceptedWarnings: ACCOUNT_WARNINGS });
    expect(codeOf(await approve(waiting!.id))).to.equal('ACCOUNT_UNREADABLE');
    expect(codeOf(await office.post('Wang', `/bank-accounts/${company.paying.id}/free`))).to.equal(
      'ACCOUNT_UNREADABLE',
    );
    await office.imports.start(unstarted.id);
    expect(await statusesOf('PAYEE')).to.have.length(4);

    // The batch that was at the bank is still booked and reconciled.
    await books.answer(atBank.all);
    await books.statement([debitOf(atBank.first)], { ...APRIL, lastDay: PAY_DAY });
    expect(await books.lines()).to.deep.equal([]);

    const [paying] = await givePayingAccounts(store, [company.id], sameAccount);
    const [sisters] = await givePayingAccounts(store, [sister.id], sameAccount);
    for (const { subjectId, accountNo, holder } of company.payees)
      await givePayees(store, [subjectId], { accountNo, holder });
    expect(await company.selectable()).to.have.length(2);
    expect((await office.get('/bank-accounts?kind=PAYING&status=APPROVED')).items[1]).to.include({
      hasTemplate: true,
    });
    const { toConfirm } = JSON.parse((await notSent.download()).bytes.toString());
    expect((await notSent.download(`batchNo=1&despite=${toConfirm.despite}`)).code).to.equal(
      'SECRET_KEY_MISSING',
    );
    expect(codeOf(await office.post('Lin', `${notSent.path}/batches/1/withdraw`))).to.equal(200);
    expect(codeOf(await office.post('Wang', `${notSent.path}/batches/1/release`))).to.equal(200);
    await office.world.turn('lock-release', company.partnerOrgId);
    expect(await company.selectable()).to.have.length(4);

    const third = keyNamed('third');
    expect(await run(0, 'rotate-key', `${third},${NEW_KEY}`)).to.contain('you may now remove "new"');
    for (const keys of [third, `${third},${NEW_KEY}`]) {
      useKeys(keys);
      const accounts = (await listAccounts(store)).filter(({ companyIds }) =>
        companyIds.includes(company.id),
      );
      expect(accounts.map(({ id }) => id)).to.deep.equal([books.accountId]);
      expect(accounts[0]!.versionIds).to.include.members([paying!.id, sisters!.id]);
    }
    await books.statement([debitOf(atBank.second, '2026-04-11')], { ...APRIL, firstDay: '2026-04-11' });
    expect(await books.open()).to.deep.equal([]);
    const [backup] = await Promise.all([run(0, `backup --to ${folder}`, third), expectStart(third)]);
    expect(backup).to.contain('needs the key "third",');

    // Nothing was deleted, so a key that is found opens everything again.
    await run(0, 'rotate-key', `${third},${TEST_KEYS_SETTING}`);
    const { body } = await office.post('Lin', `/bank-accounts/${company.payees[0]!.id}/reveal`);
    expect(body).to.include({ accountNo: company.payees[0]!.accountNo });
    expect((await office.download(`/imports/${unstarted.id}/file`)).bytes.toString()).to.equal(
      payeeFile(cardNo(1)),
    );
  });

  it('SEC-9 a key that a process has is not given up, and a terminal is asked first', async () => {
    await office.addCompany(2);
    const served = serve(settingsWith(TEST_KEYS_SETTING), 'worker');
    const refusal = await untilStarted(served)
      .then(() => run(1, 'give-up-key test', ''))
      .finally(() => served.child.kill());
    await served.exited;
    expect(refusal).to.contain('a running process has the key "test"');
    const answer = async (text: string) => {
      const command = [
        process.execPath,
        join(import.meta.dirname, '../../src/cli/main.ts'),
        'give-up-key',
        'test',
      ];
      const args =
        process.platform === 'darwin'
          ? ['/dev/null', ...command]
          : ['-c', `'${command.join("' '")}'`, '/dev/null'];
      const terminal = watchProcess(
        spawn('script', ['-q', ...args], { env: { ...BARE_ENVIRONMENT, ...settingsWith('') } }),
      );
      await until(
        'the question',
        START_DEADLINE_MS,
        async () => terminal.output().includes('Type "yes"') || null,
      );
      terminal.child.stdin!.write(`${text}\n`);
      await terminal.exited;
      return terminal.output();
    };
    expect(await answer('')).to.match(
      /would be held: 3\..*is ROOFTALLY_SECRET_KEYS set.*Nothing was changed/s,
    );
    expect(await statusesOf('PAYEE')).to.deep.equal(['APPROVED', 'APPROVED']);
    expect(await answer('yes')).to.contain('"test" is given up');
  });

  it('SEC-9 when the key is back, its accounts are freed, unless they were replaced or held for another cause', async () => {
    const { payees } = await office.addCompany(5);
    const [, before, since, closed, replaced] = payees;
    await office.post('Lin', `/bank-accounts/${before!.id}/hold`);
    await run(0, 'give-up-key test --yes', NEW_KEY);
    useKeys(NEW_KEY);
    expect(codeOf(await office.post('Lin', `/bank-accounts/${since!.id}/hold`))).to.equal(200);
    const event = await office.post('Lin', `/own-stations/${closed!.subjectId}/household-events`, {
      happening: { kind: 'CARD_CLOSED', ownerId: '0' },
    });
    expect(event.status, event.text).to.be.below(300);
    await givePayees(office.world.store, [replaced!.subjectId], { holder: replaced!.holder });
    expect(await run(0, 'rotate-key', NEW_KEY)).to.not.contain('free again');
    expect(await run(0, 'rotate-key', `${NEW_KEY},${TEST_KEYS_SETTING}`)).to.contain('free again: 2.');
    expect((await statusesOf('PAYEE')).reverse()).to.deep.equal([
      'APPROVED',
      'HELD',
      'HELD',
      'HELD',
      'REPLACED',
      'APPROVED',
    ]);
    expect(await statusesOf('PAYING')).to.deep.equal(['APPROVED']);
  });

  it('SEC-8 two keys of one name are given together, and the data moves to a third', async () => {
    const { stations, payees } = await office.addCompany(2);
    const twin = keyNamed('test');
    useKeys(twin);
    await givePayees(office.world.store, [stations[1]!], { accountNo: payees[0]!.accountNo });
    const both = `${twin},${TEST_KEYS_SETTING}`;
    const [first, second, rotation] = await Promise.all([
      run(1, 'doctor', TEST_KEYS_SETTING),
      run(1, 'doctor', twin),
      run(1, 'rotate-key', both),
      expectStart(both),
    ]);
    for (const refusal of [first, second]) expect(refusal).to.contain('needs the key "test"');
    expect(rotation).to.contain('two keys have the name "test"');
    expect(await run(0, 'rotate-key', `${NEW_KEY},${both}`)).to.contain('you may now remove "test" from');
    await run(0, 'doctor', NEW_KEY);
    const { items } = await office.get('/bank-accounts?kind=PAYEE&status=APPROVED');
    expect(items.map(({ warnings }) => warnings.includes('SHARED'))).to.deep.equal([true, true]);
  });
});

describe('secrets: a lost key of a data folder', function () {
  this.timeout(START_DEADLINE_MS);
  let dataFolder: string;
  let started: StartedRooftally | undefined;
  before(() => {
    dataFolder = mkdtempSync(join(tmpdir(), 'rooftally-keys-'));
  });
  after(async () => {
    await started?.stop();
    rmSync(dataFolder, { recursive: true });
  });

  it('SEC-8 SEC-9 start makes no key in its place; give-up-key and restore --without-keys go on without it', async () => {
    const environment = {
      ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
      ROOFTALLY_PORT: '0',
      ROOFTALLY_BACKUPS_KEPT: '0',
    };
    const run = (code: number, ...args: string[]) =>
      runExpecting(code, [...args, '--data', dataFolder], environment);
    started = await startAsCompany({ dataFolder, environment });
    const post = (path: string, body: object) => askControlOrThrow(started!.url, 'POST', path, body);
    await post('/partners', { partnerOrgId: '7', orgCode: 'SUN', name: 'Sun' });
    await post('/partners/7/credentials', { signing: 'REQUIRED' });
    const backup = fileIn(await run(0, 'backup'));
    await started.stop();
    const { name } = findGeneratedKey(dataFolder)!;
    rmSync(secretKeyFile(dataFolder));

    expect(await run(1, 'start')).to.contain(`rooftally give-up-key ${name}`);
    expect(existsSync(secretKeyFile(dataFolder))).to.equal(false);
    const command = getBlock('docs/operations/keys.md', 'give-up-key', { 'folder-1a2b3c4d': name });
    expect(await run(0, ...command.trim().split(' ').slice(2), '--yes')).to.contain(`"${name}" is given up`);

    expect(await run(0, 'restore', backup, '--without-keys')).to.contain(`"${name}" is given up`);
    started = await startAsCompany({ dataFolder, environment });
    expect(readFileSync(secretKeyFile(dataFolder), 'utf8')).not.to.contain(name);
  });
});
