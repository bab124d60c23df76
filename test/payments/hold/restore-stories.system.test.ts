/** Follows `after-restore.md` on real processes, after a batch and a new card were lost. */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { DEBIT_DELAY_DAYS } from '../../../src/domain/bank/match-lines.ts';
import { addDays } from '../../../src/domain/month.ts';
import type { Stack } from '../../../src/stack/embedded-stack.ts';
import { PaymentHold } from '../../../src/store/entities/installation.ts';
import { noticeRestoreAtStart } from '../../../src/store/installation/payment-holds.ts';
import { closeStore } from '../../../src/store/open-store.ts';
import { alias, identifier, sql } from '../../../src/store/statement.ts';
import { fileIn, runExpecting } from '../../backups/commands.ts';
import { type Books, openBooks } from '../../bank/bank-set-up.ts';
import { type Moved, statementFile, withBalances } from '../../bank/statement-files.ts';
import type { UnknownBody } from '../../support/api/answer-types.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import { openTestStore } from '../../support/database/database.ts';
import { plain } from '../../support/database/plain-sql.ts';
import { TEST_KEYS_SETTING } from '../../support/rows/payees.ts';
import { getStack } from '../../support/run/servers.ts';
import { copyDataFolder } from '../../support/servers/backups.ts';
import { removeSmallStack, startSmallStack } from '../../support/servers/small-stack.ts';
import { ADMIN_TOKEN, askControlOrThrow, until } from '../../support/system/rooftally.ts';
import { type Served, serve, untilStarted } from '../../support/system/served.ts';
import { openTreasury, resultFile, type Transfer, type Treasury, today } from '../lists/transfers-set-up.ts';

const DEADLINE_MS = 90_000;
const Hold = alias(PaymentHold);
const NEW_CARD = '6217000099990007777';
const settingsOf = (databaseUrl: string) => ({
  DATABASE_URL: databaseUrl,
  REDIS_URL: getStack().redisUrl,
  ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
  ROOFTALLY_PORT: '0',
  ROOFTALLY_DRAIN_MS: '0',
  ROOFTALLY_SCAN_INTERVAL_MS: '250',
  ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
  ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
});

async function stop(served: Served | undefined): Promise<void> {
  served?.child.kill('SIGTERM');
  await served?.exited;
}

describe('after a restore that has lost the batch of February', function () {
  this.timeout(4 * DEADLINE_MS);
  const name = `restored${randomBytes(6).toString('hex')}`;
  const people: Record<string, Record<string, string>> = {};
  /** With equal rents, the two batches have the same amount. */
  const batchOf = (day: string): Moved => ({ day, fen: -22_000, text: '批量代发' });
  let t: Treasury;
  let books: Books;
  let folder: string;
  let served: Served;
  let url: string;
  let lost: Transfer[];
  let order: { path: string; paymentOrderVersionId: string };

  async function ask(who: string, path: string, body?: object | string): Promise<UnknownBody> {
    const answer = await fetch(`${url}/admin/api/v1${path}`, {
      headers: {
        ...people[who],
        ...(typeof body === 'object' ? { 'content-type': 'application/json' } : {}),
      },
      ...(body === undefined
        ? {}
        : { method: 'POST', body: typeof body === 'string' ? body : JSON.stringify(body) }),
    });
    return (await answer.json()) as UnknownBody;
  }
  const untilShown = (path: string, fits: (body: UnknownBody) => boolean) =>
    until(
      path,
      DEADLINE_MS,
      async () => {
        const body = await ask('Qian', path);
        return fits(body) ? body : null;
      },
      async () => JSON.stringify(await ask('Qian', path)),
    );
  async function importFile(kind: string, file: string, statements?: object): Promise<void> {
    const path = `/imports/${(await ask('Zhao', `/imports?kind=${kind}`, file)).id}`;
    const checked = () => untilShown(path, ({ state }) => state !== 'CHECKING');
    await checked();
    if (statements !== undefined) await ask('Zhao', `${path}/checks`, statements);
    expect((await checked()).refusal).to.equal(null);
    await ask('Zhao', `${path}/start`, {});
    await untilShown(path, ({ state }) => state === 'DONE');
  }
  const reason = 'Asked the bank';
  const resume = async (who: string) => (await ask(who, '/payment-hold/end', { reason })).code ?? 'RESUMED';
  /** Begins a hold that is so old that today's statement can prove its loss period. */
  async function holdLongAgo(): Promise<void> {
    const days = DEBIT_DELAY_DAYS + 1;
    await ask('Zhao', '/payment-hold', { reason, missingSince: `${addDays(today(), -days - 1)}T00:00:00Z` });
    await t.world.store.change(
      sql`UPDATE ${identifier(name)}.${Hold} SET ${Hold.heldTime} = ${Hold.heldTime} - INTERVAL ${days} DAY`,
    );
  }
  const concerns = async () =>
    (await ask('Qian', order.path)).concerns.reasons.map((one: UnknownBody) => one.reason);
  const openDebits = async () =>
    (
      await untilShown(`/bank-lines?accountId=${books.accountId}&state=OPEN`, ({ items }) =>
        items.every(({ issue }: UnknownBody) => issue !== 'NEW'),
      )
    ).items;

  before(async () => {
    t = await openTreasury();
    const { store } = t.world;
    books = await openBooks(t);
    await books.answer((await books.send(['2026-01'])).all);
    for (const who of ['Zhao', 'Qian'])
      people[who] = signedInAs(ADMIN_TOKEN, await addUser(store, who, ['clerk', 'admin']));
    folder = mkdtempSync(join(tmpdir(), 'rooftally-restore-'));
    const { databaseUrl } = t.world.stages.testStore;
    const file = fileIn(await runExpecting(0, ['backup', '--to', folder], { DATABASE_URL: databaseUrl }));
    lost = (await books.send(['2026-02'])).all;
    lost[1] = { ...lost[1]!, accountNo: NEW_CARD };

    await store.change(plain(`CREATE DATABASE ${name}`));
    const settings = settingsOf(new URL(name, databaseUrl).href);
    await runExpecting(0, ['restore', file], settings);
    served = serve(settings);
    url = await untilStarted(served);
  });
  after(async () => {
    await stop(served);
    await t.world.store.change(plain(`DROP DATABASE IF EXISTS ${name}`));
    await t.world.close();
    rmSync(folder, { recursive: true });
  });

  it('HLD-7 without statements only two users end the hold, and the audit of February is not proved by the bank', async () => {
    expect((await ask('Zhao', '/payment-hold/open-items')).evidence.accounts[0]).to.include({
      missingFromDay: today(),
    });
    const refusal = await ask('Zhao', '/payment-hold/end', { reason });
    expect(refusal.code).to.equal('LOSS_NOT_PROVED');
    expect(refusal.detail).to.contain('rooftally users add');
    const { version } = (await ask('Zhao', '/payment-hold/open-items')).evidence;
    await ask('Zhao', '/payment-hold/explanations', { reason, version });
    expect([await resume('Zhao'), await resume('Qian')]).to.deep.equal(['SECOND_PERSON_REQUIRED', 'RESUMED']);
    const { partnerOrgId } = books.company;
    const path = `/payment-sessions/${(await ask('Zhao', '/payment-sessions', { partnerOrgId, months: ['2026-02'] })).id}`;
    await untilShown(
      `${path}/candidates`,
      ({ items }) => items?.filter((one: UnknownBody) => one.state === 'TO_PAY').length === 2,
    );
    await ask('Zhao', `${path}/bills`, {});
    const { paymentOrderId, paymentOrderVersionId, detail } = await ask('Zhao', `${path}/submit`, {});
    expect(detail).to.equal(undefined);
    order = { path: `/payment-orders/${paymentOrderId}`, paymentOrderVersionId };
    const shown = await untilShown(order.path, (one) => one.auditStatus === 'PENDING');
    expect(await concerns()).to.include('NOT_PROVED_BY_BANK');
    const confirmed = { factCount: shown.concerns.factCount, reasons: ['VERIFIED_DESPITE_DIFFERENCE'] };
    const audit = { paymentOrderVersionId, eventId: 'audit-1', result: 'APPROVED', confirmed };
    expect((await ask('Qian', `${order.path}/audit-results`, audit)).code).to.equal('CONCERNS_CHANGED');
  });

  it('HLD-7 statements that show the lost batch prove nothing, and a hold then ends only with two people', async () => {
    const file = statementFile(
      'CCB',
      withBalances([batchOf('2026-04-10'), batchOf(today())]),
      books.company.paying.accountNo,
    );
    await importFile('bank-lines', file, {
      bankStatement: { account: books.accountId, firstDay: '2026-04-01', lastDay: today() },
    });
    expect((await openDebits()).map(({ day }: UnknownBody) => day)).to.deep.equal([today()]);
    expect(await concerns()).to.include('NOT_PROVED_BY_BANK');

    await ask('Zhao', '/payment-hold', { reason });
    expect(await resume('Zhao'), 'a hold without lost data').to.equal('RESUMED');
    expect(await concerns()).to.include('NOT_PROVED_BY_BANK');

    await holdLongAgo();
    expect(await resume('Zhao')).to.equal('DEBITS_OPEN');
    const { evidence } = await ask('Zhao', '/payment-hold/open-items');
    expect(evidence).to.include({ openDebits: 1, openAmount: '220.00', isProved: false });
    const explanation = { reason, version: evidence.version };
    expect((await ask('Zhao', '/payment-hold/explanations', { reason, version: 'old' })).code).to.equal(
      'DEBITS_CHANGED',
    );
    people.token = { authorization: `Bearer ${ADMIN_TOKEN}` };
    expect((await ask('token', '/payment-hold/explanations', explanation)).code).to.equal(
      'SECOND_PERSON_REQUIRED',
    );
    await ask('Zhao', '/payment-hold/explanations', explanation);
    expect([await resume('Zhao'), await resume('token')]).to.deep.equal(
      Array(2).fill('SECOND_PERSON_REQUIRED'),
    );
    expect(await resume('Qian')).to.equal('RESUMED');
    expect(await concerns()).to.not.include('NOT_PROVED_BY_BANK');
  });

  it('HLD-7 PYT-8 with the bank’s files one admin ends the hold, and the card that was replaced is held', async () => {
    await holdLongAgo();
    expect(await resume('Qian'), 'an explanation serves one hold').to.equal('DEBITS_OPEN');
    await ask('Zhao', `${order.path}/void`, { reason });
    await untilShown('/payment-hold/open-items', ({ orders }) => orders.length === 0);
    await importFile('results', resultFile(lost));
    await untilShown('/unknown-payments', ({ items }) => items[0]?.verdict === 'FITS');
    expect(await ask('Zhao', '/unknown-payments/bookings', { reason })).to.deep.include({
      refused: [],
      booked: 1,
      left: 1,
    });
    const [{ id }] = (await ask('Zhao', '/unknown-payments')).items;
    const { partnerOrgId, stations, payees } = books.company;
    const months = [{ billYearMonth: '2026-02', amount: '110.00' }];
    await ask('Zhao', `/payment-reports/${id}/months`, {
      reason,
      partnerOrgId,
      platformStationId: stations[1],
      months,
    });
    const { items } = await ask('Zhao', '/bank-accounts?status=HELD');
    expect(items.map((one: UnknownBody) => one.id)).to.deep.equal([payees[1]!.id]);

    const journal = await untilShown('/payment-journal?isOpen=true', ({ items }) => items.length === 2);
    const [lineIds, journalIds] = [await openDebits(), journal.items].map((all) =>
      all.map((one: UnknownBody) => one.id),
    );
    await ask('Zhao', '/bank-lines/decisions', {
      accountId: books.accountId,
      decision: 'MATCH',
      lineIds,
      journalIds,
      reason,
    });
    expect((await ask('Zhao', '/payment-hold/open-items')).evidence).to.include({ isProved: true });
    expect(await resume('Zhao')).to.equal('RESUMED');
    expect(await ask('Zhao', '/payment-hold/open-items')).to.include({ evidence: null });
  });
});

describe('the files of MySQL on another server', function () {
  this.timeout(4 * DEADLINE_MS);
  const INSTANCE = 'snapshot';
  let stack: Stack;
  let served: Served;
  after(async () => {
    await stop(served);
    await stack?.stop();
    removeSmallStack(INSTANCE);
  });

  it('HLD-2 a copy whose last sign of life is 16 minutes old begins a hold', async () => {
    stack = await startSmallStack(INSTANCE);
    const { databaseUrl, store } = await openTestStore({}, { serverUrl: stack.databaseUrl });
    await noticeRestoreAtStart(store);
    await store.change(sql`UPDATE ${Hold} SET ${Hold.aliveTime} = NOW(3) - INTERVAL 16 MINUTE`);
    // MariaDB keeps no identity in its files: host and port tell its servers apart.
    if (stack.databaseVersion.startsWith('MariaDB'))
      await store.change(sql`UPDATE ${Hold} SET ${Hold.serverId} = 'former'`);
    await closeStore(store);
    await (await copyDataFolder(stack)).restoreAsReplica();
    served = serve(settingsOf(databaseUrl), 'api');
    const { hold } = await askControlOrThrow(await untilStarted(served), 'GET', '/payment-hold');
    expect(hold).to.include({ cause: 'OTHER_SERVER' });
  });
});
