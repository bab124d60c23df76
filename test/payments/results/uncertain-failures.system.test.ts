/** Failures whose reason is not known to be final. Each month's bill is 110.00. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { APRIL, type Books, creditOf, debitOf, FEE, openBooks, PAY_DAY } from '../../bank/bank-set-up.ts';
import type { Moved } from '../../bank/statement-files.ts';
import { codeOf, openTreasury, type Transfer, type Treasury } from '../lists/transfers-set-up.ts';

const JANUARY = ['2026-01'];
const TIMEOUT = '通讯超时，交易结果未知';
const sumLine = (yuan: number): Moved => ({ day: PAY_DAY, fen: yuan * 100, text: '代发' });
const fileOf = ({ reference, amount }: Transfer, cells: string, headings = '交易状态,失败原因') =>
  `付款参考号,金额,交易时间,${headings}\n${reference},${amount},${PAY_DAY},${cells}`;

describe('results: failures that may not be final', () => {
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

  async function fail(transfer: Transfer, reason: string) {
    await office.upload(fileOf(transfer, `失败,${reason}`));
    await books.work();
  }
  const open = async () => (await office.waiting()).map(({ outcome, mismatch }) => `${outcome} ${mismatch}`);
  const countFailed = async () =>
    (await office.get(`/failed-transfers?partnerOrgId=${books.company.partnerOrgId}`)).items.length;
  const stateOf = async () => ({ open: await open(), failed: await countFailed() });
  const WAITS = { open: ['FAILED UNCERTAIN_FAILURE'], failed: 0 };
  const FAILED = { open: [], failed: 1 };
  const teach = (bankReason: string) => office.post('Lin', '/final-reasons', { bankReason });

  it('RES-3 RES-15 the failure blocks its month, and a clerk decides for that transfer alone', async () => {
    const { first, second } = await books.send(JANUARY);
    const before = await books.company.selectable();
    const { id } = await office.imports.check('kind=results', fileOf(first, `失败,${TIMEOUT}`));
    expect((await office.imports.rowsOf(id))[0]!.message).to.contain(`“${TIMEOUT}” does not show`);
    await fail(first, TIMEOUT);
    expect([await stateOf(), await books.company.selectable()]).to.deep.equal([WAITS, before]);
    await office.decide(await office.waiting(), 'BOOK');
    await fail(second, TIMEOUT);
    expect(await stateOf()).to.deep.equal({ ...WAITS, failed: 1 });
    expect(await books.company.selectable()).to.have.length(before.length + 1);
  });

  for (const [name, state] of [
    ['outcome-unknown.csv', WAITS],
    ['plain-failure.csv', FAILED],
  ] as const)
    it(`RES-15 ${name} makes its bill payable only if the failure is certain`, async () => {
      const { first } = await books.send(JANUARY);
      const bytes = readFileSync(new URL(`../../imports/bank-samples/results/${name}`, import.meta.url));
      const file = new TextDecoder('gb18030')
        .decode(bytes)
        .replace(/^\d+,[^,]+,[\d.]+/m, [first.accountNo, first.holder, first.amount].join())
        .replace(/RT\d+/, first.reference);
      await office.upload(file);
      await books.work();
      expect(await stateOf()).to.deep.equal(state);
    });

  it('RES-15 the API answers with `waits`, and a later final reason books the failure', async () => {
    const { order, first } = await books.send(JANUARY);
    const send = async (eventId: string, reason: string) => {
      const results = [{ eventId, outcome: 'FAILED', reference: first.reference, reason }];
      const body = { ...order.version, results };
      const answer = await office.world.plane.ask('POST', `${order.path}/payment-results`, body);
      await books.work();
      return [answer.status, answer.body.results[0]!.waits];
    };
    for (const _ of ['sent', 'repeated'])
      expect([await send('timeout', 'Timed out'), await stateOf()]).to.deep.equal([
        [200, 'UNCERTAIN_FAILURE'],
        WAITS,
      ]);
    expect([await send('closed', 'Account closed'), await stateOf()]).to.deep.equal([
      [200, undefined],
      FAILED,
    ]);
  });

  it('RES-15 a reason that is too long is cut, so it is not known to be final', async () => {
    const { order, first } = await books.send(JANUARY);
    await fail(first, '账户已销户；'.repeat(50));
    expect(await stateOf()).to.deep.equal(WAITS);
    await office.decide(await office.waiting(), 'BOOK');
    const { items } = await office.get(`${order.path}/bills`);
    expect(items.flatMap(({ failureReason }) => failureReason?.length ?? [])).to.deep.equal([255]);
  });

  it('RES-15 reading the file again without its reasons decides nothing', async () => {
    const { first } = await books.send(JANUARY);
    // The choice of columns is remembered, so no other test has these headings.
    const file = fileOf(first, `失败,${TIMEOUT}`, '处理结果,错误原因');
    await office.upload(file);
    const { id } = await office.imports.check('kind=results', file);
    const { questions } = await office.imports.checkAgain(id, {
      columns: [{ heading: '错误原因', name: null }],
    });
    const checked = await office.imports.checkAgain(id, {
      answers: { [questions[0]!.items![0]!.code!]: 'take' },
    });
    expect((await office.imports.rowsOf(id))[0]!.code).to.equal('UNCERTAIN_FAILURE');
    expect(checked.rows).to.include({ CREATED: 0, REFUSED: 1 });
  });

  it('RES-15 a repeat without a cause, by file or API, does not make the failure final', async () => {
    const { order, first } = await books.send(JANUARY);
    await fail(first, TIMEOUT);
    for (const reason of ['', '交易失败']) await fail(first, reason);
    const results = [{ eventId: 'repeat', outcome: 'FAILED', reference: first.reference }];
    const { body } = await office.world.plane.ask('POST', `${order.path}/payment-results`, {
      ...order.version,
      results,
    });
    await books.work();
    expect([body.results[0]!.waits, await countFailed()]).to.deep.equal(['UNCERTAIN_FAILURE', 0]);
    await office.decide(await office.waiting(), 'BOOK');
    await books.work();
    expect(await stateOf()).to.deep.equal(FAILED);
  });

  for (const way of ['file', 'API'])
    it(`RES-15 a failure without a cause blocks its month again when a later ${way} calls its outcome unknown`, async () => {
      const { order, first } = await books.send(JANUARY);
      const before = await books.company.selectable();
      await fail(first, '');
      expect(await books.company.selectable()).to.have.length(before.length + 1);
      const results = [{ eventId: 'later', outcome: 'FAILED', reference: first.reference, reason: TIMEOUT }];
      if (way === 'file') await fail(first, TIMEOUT);
      else
        await office.world.plane.ask('POST', `${order.path}/payment-results`, { ...order.version, results });
      await books.work();
      expect([(await open()).length, await books.company.selectable()]).to.deep.equal([1, before]);
      await office.decide(await office.waiting(), way === 'file' ? 'BOOK' : 'DISMISS');
      await books.work();
      expect([await open(), (await books.company.selectable()).length]).to.deep.equal([
        [],
        before.length + 1,
      ]);
    });

  it('RES-15 a failure beside an amount that has arrived is not final', async () => {
    const { first, second } = await books.send(JANUARY);
    await office.upload(fileOf(first, '失败,110.00', '交易状态,实付金额'));
    await office.upload(fileOf(second, '失败,0.00', '交易状态,实付金额'));
    await books.work();
    expect(await stateOf()).to.deep.equal({ ...WAITS, failed: 1 });
  });

  it('IMP-7 IMP-70 a success beside a reason for a failure is kept, and beside another message asked about', async () => {
    const { first, second } = await books.send(JANUARY);
    await office.upload(fileOf(first, '成功,账户已销户'));
    expect(await open()).to.deep.equal(['UNCLEAR UNREADABLE']);
    const asked = await office.imports.check('kind=results', fileOf(second, '成功,清算完毕'));
    expect(asked.questions).to.containSubset([{ code: 'UNEXPLAINED', answer: null }]);
    const answered = await office.imports.checkAgain(asked.id, { answers: { UNEXPLAINED: 'take' } });
    expect(answered.rows).to.include({ CREATED: 1 });
  });

  it('IMP-73 RES-15 no answer about an unread column makes a timeout final', async () => {
    const { first } = await books.send(JANUARY);
    const { id } = await office.imports.check(
      'kind=results',
      fileOf(first, '失败,主机无应答', '处理结果,其他'),
    );
    await office.imports.checkAgain(id, { answers: { UNEXPLAINED: 'take' } });
    await office.imports.start(id);
    await books.work();
    expect(await stateOf()).to.deep.equal(WAITS);
  });

  it('IMP-15 RES-15 an explained result word is final, unless it speaks of an unknown outcome', async () => {
    const { first, second } = await books.send(JANUARY);
    for (const [transfer, word] of [
      [first, '行方退单'],
      [second, '失败：结果未知'],
    ] as const) {
      const { id, questions } = await office.imports.check(
        'kind=results',
        fileOf(transfer, word, '交易状态'),
      );
      await office.imports.checkAgain(id, { answers: { [questions[0]!.code]: 'failed' } });
      await office.imports.start(id);
    }
    await books.work();
    expect(await stateOf()).to.deep.equal({ ...WAITS, failed: 1 });
  });

  it('RES-15 a taught reason books later failures, until the teaching is taken back', async () => {
    books = await openBooks(office, 3);
    const { all } = await books.send(JANUARY);
    await fail(all[0]!, 'E17 收款行拒收');
    const { id } = (await teach('E17 收款行拒收')).body;
    expect((await teach('E18 收款行拒收')).body.id).to.equal(id);
    expect(codeOf(await teach(TIMEOUT))).to.equal('REASON_NEVER_FINAL');
    expect((await office.get('/final-reasons')).reasons).to.deep.equal([
      { id, bankReason: 'E17 收款行拒收', createdBy: 'Lin' },
    ]);
    await fail(all[1]!, 'E20 收款行拒收');
    expect(await stateOf()).to.deep.equal({ ...WAITS, failed: 1 });

    const checked = await office.imports.check('kind=results', fileOf(all[2]!, '失败,E20 收款行拒收'));
    const remove = async () => (await office.world.plane.ask('DELETE', `/final-reasons/${id}`)).status;
    expect([await remove(), await remove()]).to.deep.equal([200, 404]);
    await office.imports.start(checked.id);
    await books.work();
    expect([(await open()).length, await countFailed()]).to.deep.equal([2, 1]);
  });

  const SHORT = { ...APRIL, lastDay: '2026-04-18' };
  const DEBITED = { open: [...WAITS.open, 'PAID IN_STATEMENT'], failed: 0 };
  const OTHER_CREDIT = { day: '2026-04-12', fen: 11_000, name: '某公司', text: '往来款' };
  for (const [shown, linesOf, period, state, paidCount] of [
    [
      'its debit and its credit',
      (one, paid) => [debitOf(one), debitOf(paid), creditOf(one)],
      SHORT,
      FAILED,
      1,
    ],
    ['its batch and a refund', () => [sumLine(-220), sumLine(110)], SHORT, FAILED, 1],
    ['no debit for nine days', (_, paid) => [debitOf(paid), FEE], APRIL, FAILED, 1],
    ['no debit for eight days', (_, paid) => [debitOf(paid)], SHORT, WAITS, 1],
    ['its batch without it, and nine more days', () => [sumLine(-110)], APRIL, FAILED, 1],
    ['its batch without it, and eight more days', () => [sumLine(-110)], SHORT, WAITS, 1],
    [
      'its debit, and nine more days',
      (one, paid) => [debitOf(one), debitOf(paid)],
      APRIL,
      { open: [], failed: 0 },
      2,
    ],
    ['its debit, and eight more days', (one, paid) => [debitOf(one), debitOf(paid)], SHORT, DEBITED, 1],
    [
      'its debit, and a credit of its amount',
      (one, paid) => [debitOf(one), debitOf(paid), OTHER_CREDIT],
      APRIL,
      DEBITED,
      1,
    ],
    ['its whole batch without a refund', () => [sumLine(-220)], APRIL, DEBITED, 1],
    [
      'an unknown debit of its amount',
      (_, paid) => [debitOf(paid), { ...OTHER_CREDIT, fen: -11_000 }],
      APRIL,
      WAITS,
      1,
    ],
  ] as [string, (one: Transfer, paid: Transfer) => Moved[], object, object, number][])
    it(`RES-16 a statement with ${shown} decides only what it proves`, async () => {
      const { first, second } = await books.send(JANUARY);
      await books.answer([second]);
      await fail(first, TIMEOUT);
      await books.statement(linesOf(first, second), period);
      await books.work();
      expect(await stateOf()).to.deep.equal(state);
      expect((await books.company.paid()).flat().filter((yuan) => yuan === 110)).to.have.length(paidCount);
      if ((await open()).length === 0)
        expect((await books.open()).filter((one) => !one.includes('-1.50'))).to.deep.equal([]);
    });

  it('RES-16 a statement that came first decides all months of the transfer', async () => {
    const { first, second } = await books.send();
    await books.statement([debitOf(first), debitOf(second), creditOf(second)]);
    for (const transfer of [first, second]) await fail(transfer, TIMEOUT);
    await books.work();
    expect([await stateOf(), await books.open()]).to.deep.equal([FAILED, []]);
    expect(await books.company.paid()).to.have.deep.members([
      [110, 110, 110],
      [0, 0, 0],
    ]);
  });
});
