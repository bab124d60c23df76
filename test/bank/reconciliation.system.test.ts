/** How lines are matched, how differences end, and what the journal and the sign-off say. */

import { expect } from 'chai';
import { lockBankAccount } from '../../src/store/bank/accounts.ts';
import { sql } from '../../src/store/statement.ts';
import {
  codeOf,
  masked,
  openTreasury,
  QUARTER,
  resultFile,
  rowsOf,
  type Transfer,
  type Treasury,
  today,
  transfersOf,
} from '../payments/lists/transfers-set-up.ts';
import { listOverpaidBills } from '../support/api/overpaid.ts';
import { Differences, Mappings, Partners } from '../support/database/tables.ts';
import { APRIL, type Books, creditOf, debitOf, FEE, openBooks, PAY_DAY } from './bank-set-up.ts';
import { type Moved, statementFile, withBalances } from './statement-files.ts';

const JANUARY = ['2026-01'];
const bare = (one: Moved): Moved => ({ ...one, text: '租金' });
const sumLine = (yuan: number, day = PAY_DAY): Moved => ({ day, fen: yuan * 100, text: '代发' });

describe('bank: the reconciliation', () => {
  let office: Treasury;
  let books: Books;
  before(async () => {
    office = await openTreasury();
  });
  after(() => office.world.close());
  beforeEach(async () => {
    await office.decide(await office.waiting(), 'DISMISS');
    books = await openBooks(office);
  });
  afterEach(() => office.expectSoundBooks());

  const countHandedOver = async () =>
    (await office.get('/inbox')).lines.find(({ code }) => code === 'RESULTS_HANDED_OVER')?.count;
  const waiting = async () =>
    (await office.waiting()).map(({ source, outcome, amount }) => `${source} ${outcome} ${amount}`);
  const expectOpen = async (items: string[], reports: string[] = []) =>
    expect([await books.open(), await waiting()]).to.deep.equal([items, reports]);
  async function bookAll() {
    await office.decide(await office.waiting(), 'BOOK');
    await books.work();
  }
  async function sendPaid(months = JANUARY, transfersMax = 1_000) {
    const sent = await books.send(months, transfersMax);
    await books.answer(sent.all);
    return { ...sent, debits: sent.all.map((one) => debitOf(one)) };
  }

  it('USR-21 a cashier downloads the bank’s files and uploads its results, and only a clerk confirms them', async () => {
    await books.company.saveTemplate({ format: 'csv' });
    const order = await books.company.approveOrder(JANUARY);
    const made = await office.post('Xu', `${order.path}/payment-list`, {
      ...order.version,
      reason: undefined,
    });
    expect(codeOf(made)).to.equal(201);
    const transfers = transfersOf((await order.download('batchNo=1', 'Xu')).bytes);
    const upload = (query: string, file: string, who: 'Xu' | 'Lin' = 'Xu') =>
      office.imports.upload(query, file, { headers: office.browsers[who] });
    const files = [];
    const ofOrder = `kind=results&order=${order.id}`;
    const unusual = resultFile([{ ...transfers[0]!, result: '状态Z9' }]);
    const uploadUnusual = async (who: 'Xu' | 'Lin') =>
      office.imports.drain(await upload(ofOrder, unusual, who));
    const { id: answeredId, questions } = await uploadUnusual('Xu');
    const answers = { [questions[0]!.code]: 'paid' };
    const answered = await office.imports.drain(
      await office.post('Xu', `/imports/${answeredId}/checks`, { answers, reason: undefined }),
    );
    files.push(answered);
    // Until a clerk has confirmed the file, its answer does not count for other files.
    expect((await uploadUnusual('Lin')).questions[0]!.answer).to.equal(null);
    // The cashier's second upload of the same file takes its place.
    const replaced = await office.imports.drain(await upload(ofOrder, resultFile([transfers[1]!])));
    for (const [one, who] of [
      [transfers[1]!, 'Xu'],
      [transfers[1]!, 'Lin'],
    ] as const)
      files.push(await office.imports.drain(await upload(ofOrder, resultFile([one]), who)));
    const [own, , ofClerk] = files.map(({ id }) => `/imports/${id}`);
    const refused = [`${own}/start`, `${ofClerk}/checks`, `${ofClerk}/decline`, '/reconciliation/sign-offs'];
    for (const path of refused)
      expect(codeOf(await office.post('Xu', path, { reason: undefined })), path).to.equal('ROLE_MISSING');
    for (const kind of ['bank-lines', 'earlier-payments', 'payees', 'stations'])
      expect(codeOf(await upload(`kind=${kind}`, 'a,b')), kind).to.equal('ROLE_MISSING');
    for (const who of ['Xu', 'Lin'] as const) await office.post(who, `${own}/decline`, { reason: undefined });
    await office.imports.drain(await office.post('Xu', `${own}/checks`, { reason: undefined }));
    const auditOf = async (action: string) =>
      (await office.get(`/operations?action=${action}`)).items.map(
        ({ actor, target }) => `${actor} ${target}`,
      );
    const entriesOf = (...ids: string[]) => ids.map((id) => `Xu ${id}`);
    expect(await auditOf('IMPORT_HAND_OVER')).to.deep.equal(
      entriesOf(answeredId, files[1]!.id, replaced.id, answeredId),
    );
    expect(await auditOf('IMPORT_DECLINE')).to.deep.equal(entriesOf(answeredId, replaced.id));
    expect([await countHandedOver(), (await books.company.paid()).flat().join('')]).to.deep.equal([
      2,
      '000000',
    ]);
    for (const { id } of files.slice(0, 2))
      await office.imports.drain(await office.post('Lin', `/imports/${id}/start`));
    expect([await countHandedOver(), await books.company.paid()]).to.deep.equal([
      undefined,
      Array(2).fill([110, 0, 0]),
    ]);
    expect((await uploadUnusual('Lin')).questions[0]!.answer).to.equal('paid');
  });

  it('USR-21 a cashier’s file reaches the clerks even if an open question refuses all its rows', async () => {
    const { all } = await books.send(JANUARY);
    const rows = all.map(({ accountNo, holder, amount, purpose }) =>
      [accountNo, holder, amount, purpose].join(),
    );
    const { id, refusals } = await office.imports.drain(
      await office.imports.upload('kind=results', ['账号,户名,金额,摘要', ...rows].join('\n'), {
        headers: office.browsers.Xu,
      }),
    );
    expect(refusals.map(({ code }) => code)).to.deep.equal(['ALL_PAID_NOT_STATED']);
    expect(await countHandedOver()).to.equal(1);
    await office.post('Lin', `/imports/${id}/decline`, { reason: undefined });
    expect(await countHandedOver()).to.equal(undefined);
  });

  it('REC-12 a sign-off is marked with its signer’s part, and an admin can require the clerk with the least', async () => {
    const { all } = await books.send(JANUARY);
    const { id } = await office.imports.check(
      'kind=results',
      resultFile(all.map((one) => ({ ...one, time: PAY_DAY }))),
    );
    await office.imports.drain(await office.post('Wang', `/imports/${id}/start`));
    await books.statement(all.map((one) => debitOf(one)));
    const { accountId } = books;
    const marks = async () => [
      (await books.month()).signerPart,
      ...(await Promise.all(
        ['reconciliation', 'bank-months'].map(async (list) => {
          const { bytes } = await office.download(`/${list}?accountId=${accountId}&month=2026-04&format=csv`);
          return /经手：.*/.exec(bytes.toString())?.[0].replace('"', '');
        }),
      )),
    ];
    expect(await books.signOff()).to.equal(200);
    expect(await marks()).to.deep.equal(['DOWNLOADED', ...Array(2).fill('经手：下载银行文件')]);

    const require = (needsOtherPerson: boolean) =>
      office.world.plane.ask('PUT', '/sign-off-rule', { needsOtherPerson });
    await require(true);
    const body = { accountId, month: '2026-04', version: (await books.month()).version };
    const answers = [
      await office.post('Lin', '/reconciliation/sign-offs', body),
      await office.world.plane.ask('POST', '/reconciliation/sign-offs', body),
      await office.post('Wang', '/reconciliation/sign-offs', body),
    ];
    await require(false);
    expect(answers.map(codeOf)).to.deep.equal(['SECOND_PERSON_REQUIRED', 'SECOND_PERSON_REQUIRED', 200]);
    expect(answers[0]!.body.detail).to.contain('Wang');
    expect((await marks())[0]).to.equal('RECORDED');
  });

  it('REC-5 JRN-1 a debit without a result books nothing, closes with the result, and gives it the bank’s day', async () => {
    const { first } = await books.send();
    await books.statement([debitOf(first)]);
    await expectOpen(['RESULT_MISSING -330.00']);
    expect((await books.company.paid())[0]).to.deep.equal([0, 0, 0]);
    await books.answer([first], '成功', '2026-05-02');
    await expectOpen([]);
    expect((await books.journal())[0]).to.deep.include({
      day: PAY_DAY,
      months: QUARTER,
      holder: first.holder,
      reference: first.reference,
      serialNo: 'S0',
      batchNo: 1,
    });
  });

  for (const [shape, movements] of [
    ['a debit and a credit of its own', (failed, paid) => [debitOf(failed), debitOf(paid), creditOf(failed)]],
    ['a credit after the batch’s debit', (failed) => [sumLine(-220), creditOf(failed)]],
    ['one debit for the successes', () => [sumLine(-110)]],
    ['a debit for each success, and none for the failure', (_, paid) => [debitOf(paid)]],
  ] as [string, (failed: Transfer, paid: Transfer) => Moved[]][])
    it(`AUD-7 a failure is no concern once the statement proves it, by ${shape}`, async () => {
      const { first, second } = await books.send(JANUARY);
      await books.answer([first], '失败');
      await books.answer([second]);
      const isShownAgain = async () => {
        const { path } = await books.company.approveOrder(JANUARY);
        const { concerns } = await office.get(path);
        await office.world.plane.ask('POST', `${path}/void`, {});
        await books.work();
        return [concerns!.reasons.some(({ reason }) => reason === 'MAY_BE_PAID'), concerns!.provenUnpaid];
      };
      expect(await isShownAgain()).to.deep.equal([true, null]);
      await books.statement(movements(first, second));
      await expectOpen([]);
      expect(await isShownAgain()).to.deep.equal([false, { bills: 1, untilDay: APRIL.lastDay }]);
    });

  it('AUD-7 a failure stays a concern after a debit of its amount was marked as other business', async () => {
    const { first, second } = await books.send(JANUARY);
    await books.answer([first], '失败');
    await books.answer([second]);
    await books.statement([sumLine(-110), { ...FEE, fen: -110_00 }]);
    await books.decide('OTHER', await books.lines());
    await expectOpen([]);
    const { concerns } = await office.get((await books.company.approveOrder(JANUARY)).path);
    expect(concerns!.reasons.map(({ reason }) => reason)).to.include('MAY_BE_PAID');
  });

  for (const [shape, lineOf] of [
    ['a matched batch', () => sumLine(-110)],
    ['a missing debit', debitOf],
  ] as const)
    it(`AUD-7 ${shape} does not prove which of two equal transfers has failed, if that was entered by hand`, async () => {
      const { order, second } = await books.send(JANUARY);
      const { orderBillId } = (await office.get(`${order.path}/bills`)).items[0]!;
      const results = [{ eventId: `failed-${orderBillId}`, orderBillId, outcome: 'FAILED' }];
      await office.post('Lin', `${order.path}/payment-results`, {
        ...order.version,
        results,
        reason: undefined,
      });
      await books.answer([second]);
      await books.statement([lineOf(second)]);
      await expectOpen([]);
      const { concerns } = await office.get((await books.company.approveOrder(JANUARY)).path);
      expect(concerns!.reasons.map(({ reason }) => reason)).to.include('MAY_BE_PAID');
    });

  it('REC-6 a second debit waits once, whichever of statement and results comes first', async () => {
    const { first } = await books.send(JANUARY);
    await books.statement([debitOf(first), debitOf(first)]);
    await office.upload([{ ...first, time: PAY_DAY, serialNo: 'A' }]);
    await books.work();
    await expectOpen(['SECOND_DEBIT -110.00'], ['BANK PAID 110.00']);
    await office.upload([{ ...first, time: PAY_DAY, serialNo: 'B' }]);
    await books.work();
    await expectOpen(['SECOND_DEBIT -110.00'], ['FILE PAID 110.00']);
    await bookAll();
    await expectOpen([]);
    expect((await books.company.paid())[0]![0]).to.equal(220);
  });

  it('REC-6 REC-8 a failure that the bank has not credited holds its month, until the next month’s statement does', async () => {
    const { first, second } = await books.send(JANUARY);
    await books.answer([first]);
    await books.answer([second], '失败');
    await books.statement([sumLine(-220)]);
    await expectOpen(['NOT_BOOKED -220.00', 'PAID 110.00'], ['BANK PAID 110.00']);
    expect(await books.company.selectable()).to.have.length(4);
    await books.statement([sumLine(-220), sumLine(110, '2026-05-02')], {});
    await expectOpen([]);
    expect(await books.company.selectable()).to.have.length(5);
    expect([
      (await books.month()).figures.timing,
      (await books.month('2026-05')).figures.timing,
    ]).to.deep.equal(['-110.00', '110.00']);
  });

  it('REC-6 the bank result of a return ends when the result file brings the return', async () => {
    const { first, debits } = await sendPaid();
    await books.statement([...debits, creditOf(first)]);
    await expectOpen(['RETURN_NOT_BOOKED 110.00'], ['BANK RETURNED 110.00']);
    await books.answer([first], '退票', '2026-04-13');
    await expectOpen([]);
  });

  it('REC-6 a batch’s return that names nobody waits as a bank result too, unlike a refunded fee', async () => {
    const { first } = await sendPaid();
    const back = { ...sumLine(110, '2026-04-12'), text: '代发退回' };
    await books.statement([sumLine(-220), back, { ...back, fen: 150, text: '手续费退回' }]);
    await expectOpen(['RETURN_NOT_BOOKED 110.00', 'UNKNOWN 1.50'], ['BANK RETURNED 110.00']);
    await books.answer([first], '退票', '2026-04-12');
    const journalIds = (await books.journal('isOpen=true')).map(({ id }) => id);
    await books.decide('MATCH', (await books.lines()).slice(0, 1), { journalIds });
    await expectOpen(['UNKNOWN 1.50']);
  });

  it('REC-6 REC-7 no rule hides a payment outside any order; it holds its station until it is booked to months', async () => {
    const { accountNo, holder: name } = books.company.payees[0]!;
    await books.addRule('remark', '手续费');
    await books.statement([FEE, { ...FEE, fen: -22_000, accountNo, name }]);
    await expectOpen(['OUTSIDE_ORDER -220.00'], ['BANK PAID 220.00']);
    expect(await books.company.selectable()).to.have.length(3);
    const { partnerOrgId, stations } = books.company;
    const months = QUARTER.slice(1).map((billYearMonth) => ({ billYearMonth, amount: '110' }));
    await office.post('Lin', `/payment-reports/${(await office.waiting())[0]!.id}/months`, {
      partnerOrgId,
      platformStationId: stations[0],
      months,
    });
    await books.work();
    await expectOpen([]);
    await office.world.plane.ask('DELETE', `/bank-rules/${(await books.month()).rules[0]!.id}`);
    await books.work();
    await expectOpen(['UNKNOWN -1.50']);
  });

  it('REC-7 a rule for all accounts marks the lines of another account, until it is removed', async () => {
    const other = await openBooks(office, 1);
    await other.addRule('remark', '手续费', { allAccounts: true });
    await books.statement([FEE]);
    await expectOpen([]);
    const [rule] = (await books.month()).rules;
    expect(rule).to.include({ allAccounts: true });
    await office.world.plane.ask('DELETE', `/bank-rules/${rule!.id}`);
    await books.work();
    await expectOpen(['UNKNOWN -1.50']);
  });

  it('REC-7 a new rule marks its lines without waiting for the scheduler', async () => {
    await books.statement([FEE]);
    await expectOpen(['UNKNOWN -1.50']);
    const rule = { accountId: books.accountId, field: 'remark', phrase: '手续费', reason: undefined };
    await office.post('Lin', '/bank-rules', rule);
    expect(await books.open()).to.deep.equal([]);
  });

  it('REC-13 while another account is locked, a long statement is matched by its import, and signed off', async () => {
    const { store } = office.world;
    const { debits } = await sendPaid();
    const fees = Array.from({ length: 100 }, () => FEE);
    await books.addRule('remark', '手续费');
    const { id } = (
      await office.imports.upload(
        'kind=bank-lines',
        statementFile('CCB', withBalances([...debits, ...fees]), books.company.paying.accountNo),
      )
    ).body;
    await office.imports.checkAgain(id, { bankStatement: { account: books.accountId, ...APRIL } });
    const other = await openBooks(office, 1);
    await store.transaction('test', async (tx) => {
      await lockBankAccount(tx, other.accountId);
      expect((await office.imports.start(id)).state).to.equal('DONE');
      expect([await books.open(), (await books.lines('state=MATCHED')).length]).to.deep.equal([[], 2]);
      expect(await books.signOff()).to.equal(200);
    });
  });

  it('REC-6 a transfer that another account has paid again holds all months of its payee', async () => {
    const { debits } = await sendPaid();
    await books.statement(debits);
    const readDue = () => office.get(`/partners/${books.company.partnerOrgId}/due-payment`);
    expect((await readDue()).bills).to.equal(4);
    await (await openBooks(office, 1)).statement([debits[0]!]);
    expect((await readDue()).bills).to.equal(2);
  });

  it('REC-4 equal rents without a reference find their own months', async () => {
    const { debits } = await sendPaid();
    const { all } = await books.send(['2026-02']);
    await books.statement([...debits, ...all.map((one) => debitOf(masked(one), '2026-04-28'))].map(bare));
    await expectOpen(['RESULT_MISSING -110.00', 'RESULT_MISSING -110.00']);
  });

  it('REC-4 a list without payees is matched by its sum, and by the household’s name', async () => {
    const { partnerOrgId, stations } = books.company;
    const { store } = office.world;
    await store.change(
      sql`UPDATE ${Partners} SET ${Partners.paysToPayees} = 0 WHERE ${Partners.partnerOrgId} = ${partnerOrgId}`,
    );
    await store.change(
      sql`UPDATE ${Mappings} SET ${Mappings.householdName} = '农户甲' WHERE ${Mappings.platformStationId} = ${stations[0]!}`,
    );
    const order = await books.company.approveOrder(JANUARY);
    await order.makeList();
    await books.backdate(order.id);
    const references = (await office.download(`${order.path}/payment-list?format=csv`)).bytes
      .toString()
      .match(/RT\w{12}/g)!;
    await office.upload(
      ['付款参考号,金额,付款结果,付款时间', ...references.map((one) => `${one},110,成功,${PAY_DAY}`)].join(
        '\n',
      ),
    );
    await books.statement([sumLine(-220), { ...sumLine(110), name: '农户甲' }]);
    await expectOpen(['RETURN_NOT_BOOKED 110.00'], ['BANK RETURNED 110.00']);
  });

  it('REC-4 REC-7 a person chooses between equal batches, and undoes a match', async () => {
    await sendPaid(JANUARY, 1);
    await books.statement([sumLine(-110), sumLine(-110)]);
    const [lines, journal] = [await books.lines('issue=SEVERAL'), await books.journal()];
    const one = { journalIds: [journal[0]!.id] };
    expect(await books.decide('MATCH', lines, one)).to.equal('SUM_DIFFERS');
    expect(await books.decide('MATCH', lines, { ...one, sumKeys: [journal[1]!.sumKey] })).to.equal(200);
    await expectOpen([]);
    await books.decide('UNDO', lines.slice(1));
    expect(await books.open()).to.have.length(4);
    await books.decide('MATCH', lines.slice(1), one);
    await books.decide('UNDO', lines.slice(0, 1));
    await expectOpen(['UNDONE -110.00', 'PAID 110.00']);
    await books.decide('UNDO', lines.slice(0, 1));
    await expectOpen([]);
  });

  it('REC-6 JRN-1 a reversal cancels a mistake, but a payment that the statement proves waits again', async () => {
    const { order, debits } = await sendPaid();
    await books.statement(debits.slice(1));
    await office.decide((await office.get(`/payment-reports?paymentOrderId=${order.id}`)).items, 'TAKE_BACK');
    await books.work();
    await expectOpen(['NOT_BOOKED -110.00'], ['BANK PAID 110.00']);
    expect((await books.month()).figures).to.include({ journal: '0.00', timing: '0.00' });
  });

  it('REC-6 a second debit that came back waits again when that return is booked against the first', async () => {
    const { first, debits } = await sendPaid();
    await books.statement([...debits, debitOf(first), creditOf(first)]);
    await expectOpen([]);
    await books.answer([first], '退票', '2026-04-12');
    await expectOpen(['SECOND_DEBIT -110.00'], ['BANK PAID 110.00']);
  });

  it('REC-4 a stranger’s line does not pass as a batch, nor another card as the payee’s', async () => {
    const { first } = await sendPaid();
    await books.statement([
      { ...sumLine(-220), name: '供货商', text: '货款' },
      debitOf({ ...first, accountNo: `9${first.accountNo.slice(1)}` }),
    ]);
    expect(await books.open()).to.deep.equal([
      'UNKNOWN -220.00',
      'OTHER_PAYEE -110.00',
      'PAID 110.00',
      'PAID 110.00',
    ]);
  });

  it('REC-4 REC-6 a debit stops a batch that was not downloaded, and is not given to a later list', async () => {
    await books.company.saveTemplate();
    const order = await books.company.approveOrder(JANUARY);
    await order.makeList();
    await books.statement([sumLine(-220, today())], {});
    expect((await order.download()).code).not.to.equal(200);
    const next = await books.company.approveOrder(['2026-02']);
    await next.makeList();
    await books.answer(transfersOf((await next.download()).bytes), '成功', today());
    expect(await waiting()).to.deep.equal(['BANK PAID 110.00', 'BANK PAID 110.00']);
  });

  it('REC-6 a debit that fits several failed batches holds them all', async () => {
    await books.answer((await books.send(JANUARY, 1)).all, '失败');
    await books.statement([sumLine(-110)]);
    await expectOpen(['SEVERAL_UNPAID -110.00'], ['BANK PAID 110.00']);
    expect(await books.company.selectable()).to.deep.equal([]);
  });

  it('REC-6 REC-7 the usual rent without a reference holds the unpaid months, also after an undo', async () => {
    const { first, second, debits } = await sendPaid();
    await books.statement([...debits, bare(debitOf(first)), bare(debitOf(second, '2026-04-28'))]);
    await books.decide('UNDO', (await books.lines('state=MATCHED')).slice(0, 1));
    expect((await books.lines()).map(({ issue }) => issue)).to.deep.equal([
      'UNDONE',
      'SECOND_DEBIT',
      'OUTSIDE_ORDER',
    ]);
    expect(await books.company.selectable()).to.deep.equal([]);
  });

  it('REC-6 REC-7 a rule waits for the results of a batch, and a failure’s nameless credit is not reported as paid', async () => {
    const { first, second } = await books.send(JANUARY);
    await books.addRule('remark', '代发');
    await books.statement([-220, 110, -220, 110].map((yuan) => sumLine(yuan)));
    await books.answer([second], '失败');
    await books.answer([first]);
    await expectOpen(['SECOND_DEBIT -220.00', 'DEBIT_OPEN 110.00'], ['BANK PAID 110.00']);
  });

  it('REC-8 REC-9 a month is signed off as it was seen, and a later booking reopens it', async () => {
    const { first, debits } = await sendPaid();
    await books.statement([...debits, FEE]);
    const sheet = rowsOf(
      (
        await office.download(
          `/reconciliation?accountId=${books.accountId}&month=2026-04&format=xlsx&dateCells=false`,
        )
      ).bytes,
    );
    expect(sheet.at(-1)).to.include.members([-1.5, FEE.day, '没有相符的付款']);
    const { version } = await books.month();
    expect(await books.signOff()).to.equal('REASON_MISSING');
    await books.decide('OTHER', await books.lines());
    expect([await books.signOff({ version }), await books.signOff()]).to.deep.equal(['FIGURES_CHANGED', 200]);
    const isDue = async () =>
      (await office.get(`/bank-months?accountId=${books.accountId}&month=2026-04`)).items[0]!.isDue;
    expect(await books.month()).to.include({ state: 'SIGNED', signedBy: 'Lin', results: 2, ownResults: 0 });
    expect(await isDue()).to.equal(false);
    await books.answer([first], '退票', '2026-04-13');
    expect(await books.month()).to.include({ state: 'REOPENED', reopenedBecause: 'BOOKED' });
    expect(await isDue()).to.equal(true);
  });

  it('JRN-1 JRN-2 returns and refunds are lines of their own, and the totals are those of the monthly statement', async () => {
    const { id: companyId, partnerOrgId } = books.company;
    // The set-up gives the company to the mappings only after their bills were compared.
    await office.world.store.change(
      sql`UPDATE ${Differences} SET ${Differences.projectCompanyId} = ${companyId} WHERE ${Differences.partnerOrgId} = ${partnerOrgId}`,
    );
    const { first, second, debits } = await sendPaid();
    await books.statement([...debits, debitOf(first), { ...creditOf(second), fen: 4_000 }]);
    await bookAll();
    const { partnerBillId } = (await listOverpaidBills((path) => office.get(path), partnerOrgId))[0]!;
    const { body } = await office.post('Lin', '/overpayment-settlements', {
      partnerBillId,
      kind: 'REFUNDED',
      amount: '30.00',
    });
    expect(
      codeOf(await office.post('Wang', `/overpayment-settlements/${body.id}/approve`)),
      body.code,
    ).to.equal(200);
    await books.work();
    const journal = await books.journal();
    expect(journal.map((one) => `${one.kind} ${one.amount}`)).to.deep.equal([
      ...Array(3).fill('PAID 110.00'),
      'RETURNED -40.00',
      'REFUNDED -30.00',
    ]);
    await books.importFile(withBalances([bare({ ...creditOf(first, journal.at(-1)!.day), fen: 3_000 })]), {});
    await expectOpen([]);
    const query = `projectCompanyId=${companyId}`;
    expect(await office.get(`/payment-journal/totals?${query}`)).to.include({
      byBankDay: '-30.00',
      ofOtherMonths: '290.00',
      accountRefunds: '0.00',
      inStatements: '260.00',
      difference: '0.00',
    });
    expect((await office.get(`/payment-journal/days?${query}`)).items.map((one) => one.amount)).to.deep.equal(
      ['330.00', '-40.00', '-30.00'],
    );
    expect((await office.get(`/payment-journal/holders?${query}&month=2026-04`)).items[1]).to.include({
      amount: '70.00',
      lineCount: 2,
    });
  });
});
