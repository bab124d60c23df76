/** A dump is loaded after the bank has paid. */
import { expect } from 'chai';
import { readUnmatchedResults } from '../../../src/actions/monitoring/figures.ts';
import { resumePayments } from '../../../src/actions/payments/hold/resume-payments.ts';
import { newReference } from '../../../src/domain/payments/lists/payment-reference.ts';
import { BankLine } from '../../../src/store/entities/bank.ts';
import { BankAccount } from '../../../src/store/entities/bank-account.ts';
import { PaymentHold } from '../../../src/store/entities/installation.ts';
import { noticeRestoreAtStart } from '../../../src/store/installation/payment-holds.ts';
import { alias, sql } from '../../../src/store/statement.ts';
import { debitOf, openBooks } from '../../bank/bank-set-up.ts';
import { APPROVER, asApprover } from '../../support/api/approval.ts';
import { expectSameInPages } from '../../support/api/control-plane.ts';
import { resumeWithTwoUsers } from '../../support/api/payment-hold.ts';
import { Differences } from '../../support/database/tables.ts';
import { pretendHoldIsOld } from '../../support/faults/data-gaps.ts';
import { dumpDatabase } from '../../support/servers/backups.ts';
import { ask, makePayableRoofs } from '../../support/worlds/payments.ts';
import {
  type Company,
  codeOf,
  type Order,
  openTreasury,
  QUARTER,
  type Row,
  type Treasury,
  today,
  transfersOf,
} from '../lists/transfers-set-up.ts';

const Accounts = alias(BankAccount);
const Lines = alias(BankLine);
const Hold = alias(PaymentHold);
const [ALL, NONE] = [
  [110, 110, 110],
  [0, 0, 0],
];

describe('the hold of payments', function () {
  this.timeout(240_000);
  let t: Treasury;
  before(async () => {
    t = await openTreasury();
    await noticeRestoreAtStart(t.world.store);
  });
  after(() => t.world.close());
  afterEach(async () => {
    await t.decide(await t.waiting(), 'DISMISS');
    await t.world.store.change(
      sql`UPDATE ${Lines} SET ${Lines.state} = 'OTHER' WHERE ${Lines.state} = 'OPEN'`,
    );
    await resume();
    const { gap } = await t.get('/data-gap');
    if (gap !== null)
      await t.post('Xu', '/data-gap/answers', {
        version: gap.version,
        downloadedLater: false,
        reason: undefined,
      });
  });

  const hold = (body = {}) => t.world.plane.ask('POST', '/payment-hold', { reason: 'Snapshot', ...body });
  async function resume() {
    const code = codeOf(await t.world.plane.ask('POST', '/payment-hold/end', { reason: 'Compared' }));
    if (code !== 'LOSS_NOT_PROVED') return code;
    await resumeWithTwoUsers(t.world.store);
    return 200;
  }
  const cause = async () => (await t.get('/payment-hold')).hold?.cause ?? null;
  const verdicts = async () => (await t.get('/unknown-payments')).items.map(({ verdict }) => verdict);
  const book = async (body = {}) => (await t.post('Lin', '/unknown-payments/bookings', body)).body;

  async function send(order: Order) {
    await order.makeList();
    return transfersOf((await order.download()).bytes);
  }

  function lostRow({ payees }: Company, at: number, amount: string, months = ''): Row {
    const reference = newReference();
    return {
      accountNo: payees[at]!.accountNo,
      holder: '刘䶮𠮷',
      amount,
      reference,
      purpose: `${reference} ${months}`,
    };
  }

  it('PYT-8 booking a result or a debit for another card holds the payee, without a restore too', async () => {
    const books = await openBooks(t, 4);
    const { all } = await books.send();
    const [ofResult, ofDebit, dismissed] = all.map((one) => ({ ...one, accountNo: '6217000099990007777' }));
    await books.answer([ofResult!, dismissed!, { ...all[3]!, holder: '别人' }]);
    await books.statement([debitOf(ofDebit!)]);
    const waiting = await t.waiting();
    const isDismissed = (one: (typeof waiting)[number]) =>
      one.platformStationId === books.company.stations[2];
    await t.decide(waiting.filter(isDismissed), 'DISMISS');
    await t.decide(
      waiting.filter((one) => !isDismissed(one)),
      'BOOK',
    );
    expect(await books.company.paid()).to.deep.equal([ALL, ALL, NONE, ALL]);
    const { items } = await t.get('/bank-accounts?status=HELD');
    expect(items.map(({ id }) => id)).to.have.members(books.company.payees.slice(0, 2).map(({ id }) => id));
  });

  it('HLD-1 HLD-2 HLD-5 HLD-6 no month is paid twice, whether its order, its list or its download was lost', async () => {
    const companies = [await t.addCompany(), await t.addCompany(), await t.addCompany()] as const;
    for (const company of companies) await company.saveTemplate();
    const [unordered] = companies;
    const [approved, listed] = [await companies[1].approveOrder(), await companies[2].approveOrder()];
    await listed.makeList();
    const backup = await dumpDatabase(t.world.store);
    const sent = [await send(await unordered.approveOrder()), await send(approved), await send(listed)];
    // The bank pays only the first household of each list.
    const paid = sent.map(([first]) => first!);
    expect(await t.upload(paid)).to.deep.equal(['CREATED', 'CREATED', 'CREATED']);

    await backup.restore();
    expect(await cause()).to.equal('LOADED_DUMP');
    expect((await readUnmatchedResults(t.world.store)).paymentsOnHold).to.equal(1);
    const session = await ask(t.world, '/payment-sessions', {
      partnerOrgId: unordered.partnerOrgId,
      months: QUARTER,
    });
    expect([
      codeOf(await t.world.plane.ask('POST', `/payment-sessions/${session.id}/submit`, {})),
      codeOf(await t.world.plane.ask('POST', `${approved.path}/payment-list`, approved.version)),
      (await t.download(`${listed.path}/payment-list`)).code,
      (await listed.download('batchNo=1&again=true')).code,
    ]).to.deep.equal(Array(4).fill('PAYMENTS_HELD'));
    expect((await t.get('/payment-hold/open-items')).orders.map(({ id }) => id)).to.include.members([
      approved.id,
      listed.id,
    ]);

    const file = [
      '付款参考号,账号,户名,金额',
      ...paid.map((one) => [one.reference, one.accountNo, one.holder, one.amount].join()),
    ].join('\n');
    await t.upload(file);
    expect(await verdicts(), 'nobody has said that the rows are paid').to.deep.equal([
      'UNANSWERED',
      'UNANSWERED',
    ]);
    await t.upload(file, undefined, { allPaid: true });
    expect(await resume()).to.equal('UNKNOWN_PAYMENTS_WAIT');
    expect(await book()).to.deep.include({ booked: 2, left: 0, refused: [] });
    await t.upload(paid);
    expect(await resume()).to.equal(200);

    for (const company of companies) expect(await company.paid()).to.deep.equal([ALL, NONE]);
    await approved.makeList();
    expect([
      (await approved.download()).code,
      (await t.download(`${approved.path}/payment-list`)).code,
    ]).to.deep.equal(Array(2).fill('MAY_BE_AT_BANK'));
    const again = [
      ...(await send(await unordered.approveOrder())),
      ...transfersOf((await approved.download('batchNo=1&again=true')).bytes),
    ];
    expect(again.map(({ accountNo }) => accountNo)).to.deep.equal([
      sent[0]![1]!.accountNo,
      sent[1]![1]!.accountNo,
    ]);
    for (const action of ['PAYMENTS_HOLD', 'PAYMENTS_RESUME'])
      expect((await t.get(`/operations?action=${action}`)).items, action).to.not.be.empty;
    await t.expectSoundBooks();
  });

  it('HLD-2 on another server, a table that was written since its creation is a replica, and any other a dump', async () => {
    const { store } = t.world;
    const moveTo = (aliveTime: ReturnType<typeof sql>) =>
      store.change(
        sql`UPDATE ${Hold} SET ${Hold.serverId} = 'former', ${Hold.tableTime} = '2026-01-01', ${Hold.aliveTime} = ${aliveTime}`,
      );
    await moveTo(sql`NOW(3)`);
    await noticeRestoreAtStart(store);
    expect(await cause()).to.equal(null);
    await moveTo(sql`'2026-02-01'`);
    await noticeRestoreAtStart(store);
    expect(await cause()).to.equal('LOADED_DUMP');
    expect((await hold({ missingSince: '2026-03-01T00:00:00Z' })).body.hold!.missingSince).to.equal(
      '2026-02-01T00:00:00.000Z',
    );
  });

  it('HLD-2 with the same tables, only another server after more than 15 minutes begins a hold', async () => {
    const { store } = t.world;
    const causeAfter = async (minutes: number, server = sql`'former'`) => {
      await store.change(
        sql`UPDATE ${Hold} SET ${Hold.serverId} = ${server}, ${Hold.aliveTime} = NOW(3) - INTERVAL ${minutes} MINUTE`,
      );
      const before = await cause();
      await noticeRestoreAtStart(store);
      return [before, await cause()];
    };
    expect(await causeAfter(600, Hold.serverId), 'a restart').to.deep.equal([null, null]);
    expect(await causeAfter(14), 'a failover').to.deep.equal([null, null]);
    expect(await causeAfter(16)).to.deep.equal(['OTHER_SERVER', 'OTHER_SERVER']);
  });

  it('HLD-5 equal months are told apart by the purpose, or taken from the oldest on request', async () => {
    const company = await t.addCompany(3);
    await hold();
    await t.upload([
      lostRow(company, 0, '110.00', '2月租金'),
      lostRow(company, 1, '110.00'),
      lostRow(company, 1, '110.00'),
      lostRow(company, 2, '110.00', '4月租金'),
    ]);
    expect(await verdicts()).to.deep.equal(['FITS', 'OLDEST_FITS', 'OLDEST_FITS', 'NO_MONTHS']);
    await expectSameInPages(t.world.plane, '/unknown-payments?');
    const text = (await t.waiting())[0]!.fittingStations[0]!.platformStationNo;
    const { stationSelection } = (await t.world.plane.ask('POST', '/station-selections', { text })).body;
    expect((await t.get(`/unknown-payments?stationSelection=${stationSelection}`)).items).to.have.length(1);
    expect(await book()).to.include({ booked: 1, left: 3 });
    expect(await book({ takesOldest: true })).to.include({ booked: 2, left: 1 });
    expect(await company.paid()).to.deep.equal([[0, 110, 0], [110, 110, 0], NONE]);
  });

  it('HLD-4 HLD-5 a pending transfer keeps the hold until its result comes, and a returned one needs a person', async () => {
    const company = await t.addCompany(3);
    const rows = [0, 1, 2].map((at) => lostRow(company, at, '330.00'));
    await hold();
    await t.upload(rows.map((row) => ({ ...row, result: '处理中' })));
    expect(await book()).to.include({ left: 3 });
    expect(await resume()).to.equal('UNKNOWN_PAYMENTS_WAIT');
    await t.upload([rows[0]!, { ...rows[1]!, result: '失败' }, rows[2]!, { ...rows[2]!, result: '退票' }]);
    expect(await book()).to.include({ booked: 1, dismissed: 4 });
    expect(await verdicts()).to.deep.equal(['OTHER_REPORTS', 'OTHER_REPORTS']);
    expect(await company.paid()).to.deep.equal([ALL, NONE, NONE]);
    expect((await t.get('/payment-hold/open-items')).importedFiles).to.equal(2);
    await t.decide(await t.waiting(), 'DISMISS');
    await resume();
    const { items } = await t.get(`${(await company.approveOrder()).path}/bills?concern=MAY_BE_PAID`);
    expect(
      items.map((one) => one.platformStationId),
      'only the dismissed payment is a concern',
    ).to.deep.equal(Array(3).fill(company.stations[2]));
  });

  it('HLD-4 a payment without a reference to a card that the books have lost keeps the hold', async () => {
    await hold();
    await t.upload([
      { accountNo: '6217000099990000123', holder: '农户丙', amount: '110.00', reference: '', purpose: '' },
    ]);
    expect(await resume()).to.equal('UNKNOWN_PAYMENTS_WAIT');
  });

  it('HLD-5 a lost payment in a result file and in the statement is booked once, and matches its line', async () => {
    const books = await openBooks(t);
    const rows = [0, 1].map((at) => lostRow(books.company, at, '220.00', '1-2月租金'));
    await hold();
    await books.answer(rows, '成功', '');
    await books.statement(rows.map((row) => debitOf(row)));
    expect(await book()).to.include({ booked: 2, left: 0 });
    await books.answer(rows);
    expect([await books.open(), await t.waiting()]).to.deep.equal([[], []]);
    expect(await books.company.paid()).to.deep.equal(Array(2).fill([110, 110, 0]));
    await t.expectSoundBooks();
  });

  for (const first of ['statement', 'booking'])
    it(`REC-6 RES-12 a payment that is booked by hand matches its debit, if the ${first} came first`, async () => {
      const books = await openBooks(t);
      const { id: companyId, partnerOrgId, stations } = books.company;
      await t.world.store.change(
        sql`UPDATE ${Differences} SET ${Differences.projectCompanyId} = ${companyId} WHERE ${Differences.partnerOrgId} = ${partnerOrgId}`,
      );
      const rows = [
        lostRow(books.company, 0, '220.00'),
        { ...lostRow(books.company, 1, '220.00'), purpose: '租金' },
      ];
      const debits = [{ ...debitOf(rows[0]!), name: '', accountNo: '' }, debitOf(rows[1]!)];
      await hold();
      await books.answer([rows[0]!], '成功', '');
      await books.answer([rows[1]!]);
      const results = await t.waiting();
      expect(results).to.have.length(2);
      if (first === 'statement') await books.statement(debits);
      const months = QUARTER.slice(1).map((billYearMonth) => ({ billYearMonth, amount: '110.00' }));
      for (const [at, { id }] of results.entries())
        await t.post('Lin', `/payment-reports/${id}/months`, {
          partnerOrgId,
          platformStationId: stations[at],
          months,
        });
      await (first === 'booking' ? books.statement(debits) : books.work());
      await books.work();
      expect([await books.open(), await t.waiting()]).to.deep.equal([[], []]);
      expect(await books.company.paid()).to.deep.equal(Array(2).fill([0, 110, 110]));
    });

  it('HLD-5 REC-6 a later statement reports only what was not booked, and a second debit', async () => {
    const books = await openBooks(t);
    const [booked, other] = [0, 1].map((at) => lostRow(books.company, at, '110.00', '2月租金'));
    await hold();
    await books.answer([booked!]);
    await book();
    await books.statement([debitOf(booked!), debitOf(other!), debitOf(booked!, '2026-04-11')]);
    expect(await verdicts()).to.deep.equal(['FITS', 'OTHER_REPORTS']);
    await t.expectSoundBooks();
  });

  it('HLD-5 a payment that comes with and without its reference is not booked twice', async () => {
    const row = lostRow(await t.addCompany(1), 0, '110.00');
    await hold({ missingSince: '2026-03-01T00:00:00Z' });
    await t.upload([row]);
    await t.upload([{ ...row, purpose: '租金' }]);
    expect(await book({ takesOldest: true })).to.include({ booked: 0, left: 2 });
  });

  it('HLD-7 the audits show missing statements until they cover the loss period', async () => {
    const { store } = t.world;
    const books = await openBooks(t, 1);
    const missingFrom = async () =>
      (await t.get('/payment-hold/open-items')).evidence!.accounts.find(
        (one) => one.accountId === books.accountId,
      )!.missingFromDay;
    await hold({ missingSince: '2026-04-05T00:00:00Z' });
    await pretendHoldIsOld(store);
    await resume();
    const { path } = await books.company.approveOrder();
    expect((await t.get(path)).concerns!.reasons.map(({ reason }) => reason)).to.include(
      'NOT_PROVED_BY_BANK',
    );
    const { firstDay } = (await t.get('/payment-hold/open-items')).evidence!;
    expect(await missingFrom()).to.equal(firstDay);
    const interest = { day: '2026-04-20', fen: 100, text: '利息' };
    await books.statement([interest], { firstDay: '2026-01-01', lastDay: '2026-04-30' });
    expect(await missingFrom()).to.equal('2026-05-01');
    // The other companies of this file have no statements.
    await store.change(
      sql`UPDATE ${Accounts} SET ${Accounts.status} = 'REJECTED' WHERE ${Accounts.kind} = 'PAYING' AND ${Accounts.id} <> ${books.accountId}`,
    );
    await books.statement([interest], { firstDay: '2026-04-01', lastDay: today() });
    expect(await t.get('/payment-hold/open-items')).to.include({ evidence: null });

    // The bank may have a lost file that it has not debited yet, so today's statement proves nothing.
    await hold({ missingSince: new Date().toISOString() });
    await books.statement([interest], { firstDay: '2026-04-01', lastDay: today() });
    expect(await missingFrom()).to.equal(today());
    await resume();
    await books.statement([interest], { firstDay: '2026-04-01', lastDay: today() });
    expect(await missingFrom()).to.equal(today());
  });

  it('HLD-5 HLD-6 a list from before the hold takes no unknown payment, and its first download warns', async () => {
    const company = await t.addCompany(1);
    await company.saveTemplate();
    const order = await company.approveOrder();
    await order.makeList();
    await hold();
    await t.upload([lostRow(company, 0, '330.00')]);
    expect(await verdicts()).to.deep.equal(['LIST_AT_BANK']);
    await t.decide(await t.waiting(), 'DISMISS');
    await resume();
    expect((await order.download()).code).to.equal('MAY_BE_AT_BANK');
    expect((await book()).code).to.equal('PAYMENTS_NOT_HELD');
  });
});

describe('the hold of payments, where bank statements can prove nothing', function () {
  this.timeout(120_000);
  let t: Treasury;
  before(async () => {
    t = await openTreasury();
  });
  after(() => t.world.close());

  it('HLD-7 without a paying account, or if one company lacks it, only two users end a hold', async () => {
    const { plane } = t.world;
    const hold = (body: object) => plane.ask('POST', '/payment-hold', { reason: 'Snapshot', ...body });
    const end = async () => codeOf(await plane.ask('POST', '/payment-hold/end', { reason: 'Compared' }));
    const evidence = async () => (await t.get('/payment-hold/open-items')).evidence!;
    await hold({ missingSince: '2026-04-05T00:00:00Z' });
    expect(await end()).to.equal('LOSS_NOT_PROVED');
    const explanation = { reason: 'Asked the bank', version: (await evidence()).version };
    const ofToken = await plane.ask('POST', '/payment-hold/explanations', explanation);
    expect(ofToken.body.detail).to.contain('rooftally users add');
    const headers = await asApprover(t.world.store);
    const asProgram = async (path: string, body: object) =>
      codeOf(await plane.ask('POST', path, body, { headers }));
    expect(await asProgram('/payment-hold/explanations', explanation)).to.equal('SECOND_PERSON_REQUIRED');
    await t.post('Lin', '/payment-hold/explanations', explanation);
    // That token lacks the admin's role, so the action is called with its name.
    const ofProgram = await resumePayments(t.world.store, APPROVER, 'Compared').catch((error) => error);
    expect(ofProgram).to.include({ code: 'SECOND_PERSON_REQUIRED' });
    expect(await end(), 'the admin token').to.equal('SECOND_PERSON_REQUIRED');
    await resumeWithTwoUsers(t.world.store);

    await hold({ missingSince: '2026-04-05T00:00:00Z' });
    const books = await openBooks(t, 1);
    await books.statement([{ day: '2026-04-20', fen: 100, text: '利息' }], {
      firstDay: '2026-04-01',
      lastDay: today(),
    });
    expect(await end(), 'the bank may yet debit a lost file').to.equal('LOSS_NOT_PROVED');
    await pretendHoldIsOld(t.world.store);
    expect(await evidence()).to.include({ isProved: true });
    await makePayableRoofs(t.world, { stations: 1, withoutOurBills: true, months: ['2026-01'] });
    expect(await evidence()).to.include({ isProved: false, lacksAccount: true });
    expect(await end()).to.equal('LOSS_NOT_PROVED');
  });
});
