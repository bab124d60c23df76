/** A person's decision is a fact about a report, and the order of the clicks changes no money. Each month's bill is 110.00. */

import { expect } from 'chai';
import { PaymentListLine } from '../../src/store/entities/payment-list.ts';
import { alias, sql } from '../../src/store/statement.ts';
import { codeOf, openTreasury, QUARTER, type Treasury, today } from '../payments/lists/transfers-set-up.ts';
import { APRIL, type Books, creditOf, debitOf, openBooks, PAY_DAY } from './bank-set-up.ts';
import type { Moved } from './statement-files.ts';

const JANUARY = ['2026-01'];
const sumLine = (yuan: number, day = PAY_DAY): Moved => ({ day, fen: yuan * 100, text: '代发' });

describe('bank: facts about bank results', () => {
  let office: Treasury;
  let books: Books;
  before(async () => {
    office = await openTreasury();
  });
  after(() => office.world.close());
  beforeEach(async () => {
    for (const _ of ['reports', 'their witnesses']) await office.decide(await office.waiting(), 'DISMISS');
    books = await openBooks(office);
  });
  afterEach(() => office.expectSoundBooks());

  const paid = async () => (await books.company.paid())[0]!;
  const reports = async () =>
    (
      await office.get(`/payment-reports?partnerOrgId=${books.company.partnerOrgId}&limit=200`)
    ).items.toReversed();
  const placesOfStatement = async () =>
    (await reports()).flatMap(({ source, status }) => (source === 'BANK' ? status : []));
  /** @returns the codes of the refusals */
  async function book(...some: readonly { id: string }[]): Promise<string[]> {
    const ids = some.map(({ id }) => id);
    const { body } = await office.post('Lin', '/unmatched-results/decisions', { ids, decision: 'BOOK' });
    await books.work();
    return body.refused.map(({ code }: { code: string }) => code);
  }
  const check = async ({ id }: { id: string }, facts: object[] = []) =>
    (await office.post('Lin', `/payment-reports/${id}/fact-checks`, { facts, reason: undefined })).body;
  async function state({ id }: { id: string }, ...facts: object[]) {
    const code = codeOf(await office.post('Lin', `/payment-reports/${id}/facts`, { facts }));
    await books.work();
    return code;
  }
  async function withdraw({ path }: { path: string }, more = {}) {
    const code = codeOf(await office.post('Lin', `${path}/batches/1/withdraw`, more));
    if (code === 200) await office.post('Wang', `${path}/batches/1/release`, more);
    await books.work();
    return code;
  }

  for (const [shown, lineOf] of [
    ['with its reference', debitOf],
    ['as its batch', () => sumLine(-330)],
  ] as const)
    it(`REC-6 a failed transfer that the statement shows ${shown} stays held until all its months are decided`, async () => {
      books = await openBooks(office, 1);
      const { first } = await books.send();
      await books.answer([first], '失败');
      await books.statement([lineOf(first)]);
      await book((await office.waiting())[0]!);
      expect([await placesOfStatement(), await books.company.selectable()]).to.deep.equal([
        ['BOOKED', 'OPEN', 'OPEN'],
        [],
      ]);
      await book(...(await office.waiting()));
      expect([await paid(), await books.open()]).to.deep.equal([[110, 110, 110], []]);
    });

  it('RES-4 one fact decides all months of a transfer, after a check that shows the statement and the books', async () => {
    const { first } = await books.send();
    await books.answer([first], '失败');
    await books.statement([debitOf(first), creditOf(first), debitOf(first, '2026-04-15')]);
    const [report] = await office.waiting();
    const fact = { reportId: report!.id, says: 'TRUE' };
    const shown = await check(report!, [fact]);
    expect(shown.lines.map(({ amount }: { amount: string }) => amount)).to.deep.equal([
      '-330.00',
      '330.00',
      '-330.00',
    ]);
    expect(shown.reports).to.have.length(2);
    expect(shown.reports[1]).to.include({ amount: '330.00', status: 'OPEN', statusAfter: 'BOOKED' });
    expect(shown.months).to.deep.equal(
      QUARTER.map((billYearMonth) => ({
        ...{
          billYearMonth,
          billAmount: '110.00',
          paidAmount: '0.00',
          paidAfter: '110.00',
          isHeldAfter: false,
        },
      })),
    );
    expect(await paid(), 'a check stores nothing').to.deep.equal([0, 0, 0]);
    expect([await state(report!, fact), await paid(), await books.open()]).to.deep.equal([
      200,
      [110, 110, 110],
      [],
    ]);
    expect([await state(report!, { ...fact, says: 'FALSE' }), await paid()]).to.deep.equal([200, [0, 0, 0]]);
  });

  it('RES-13 a return that is booked before its payment takes it back when that is booked', async () => {
    const { order, first } = await books.send(JANUARY);
    await withdraw(order);
    await books.answer([first], '退票', '2026-04-12');
    await book(...(await office.waiting()));
    const paidTime = `${PAY_DAY}T02:00:00Z`;
    await order.report({
      eventId: 'late',
      reference: first.reference,
      outcome: 'PAID',
      amount: '110.00',
      paidTime,
    });
    await book((await reports())[1]!);
    expect([(await paid())[0], (await reports()).map(({ status }) => status)]).to.deep.equal([
      0,
      ['BOOKED', 'BOOKED'],
    ]);
  });

  it('RES-13 a part that comes back before its payment is reported holds the month, and is booked with the payment', async () => {
    const { first } = await books.send(JANUARY);
    await books.answer([{ ...first, amount: '30.00' }], '退票', '2026-04-12');
    expect(await book(...(await office.waiting()))).to.deep.equal(['NO_SUCH_PAYMENT']);
    expect((await office.waiting())[0]).to.include({ mismatch: 'AWAITS_PAYMENT', decidedBy: 'Lin' });
    expect((await books.company.selectable()).map(({ billYearMonth }) => billYearMonth)).not.to.include(
      '2026-01',
    );
    await books.answer([first]);
    expect([(await paid())[0], await office.waiting()]).to.deep.equal([80, []]);
    expect((await reports())[0]).to.include({ decidedBy: 'Lin', decisionReason: 'Asked the bank' });
  });

  for (const time of [today(), ''])
    it(`TRF-8 an old return in a file without references does not take the new payment back: ${time ? 'with' : 'without'} dates`, async () => {
      books = await openBooks(office, 1);
      const { first } = await books.send(JANUARY);
      await books.answer([first], '成功', today());
      await books.answer([first], '退票', today());
      const again = await books.send(JANUARY);
      const row = { ...again.first, purpose: '', time };
      await office.upload([{ ...row, result: '退票' }, row], again.order, {
        resultsConfirmedBecause: 'New file',
      });
      const [waiting] = await office.waiting();
      expect(await book(waiting!)).to.deep.equal(time ? [] : ['MAY_REPEAT']);
      const repeat = { reportId: waiting!.id, says: 'REPEATS', repeatsId: (await reports())[1]!.id };
      if (!time) expect(await state(waiting!, repeat)).to.equal(200);
      expect([(await paid())[0], await office.waiting()]).to.deep.equal([110, []]);
    });

  it('REC-6 of two equal failures with one nameless credit, only one can be booked as paid', async () => {
    const { all } = await books.send(JANUARY);
    await books.answer(all, '失败');
    await books.statement([sumLine(-220), sumLine(110, '2026-04-11')]);
    const both = await office.waiting();
    expect(await book(...both)).to.deep.equal(['MORE_THAN_THE_STATEMENT', 'MORE_THAN_THE_STATEMENT']);
    await office.decide(both.slice(0, 1), 'BOOK');
    expect(await book(both[1]!)).to.deep.equal(['MORE_THAN_THE_STATEMENT']);
    expect([(await books.company.paid()).map(([one]) => one).sort(), await books.open()]).to.deep.equal([
      [0, 110],
      [],
    ]);
    expect(await office.waiting()).to.deep.equal([]);
  });

  it('RES-12 a payment by hand that equals last week’s transfer is booked to its own month', async () => {
    const { first } = await books.send(JANUARY);
    await books.answer([first]);
    await books.statement([debitOf(first), { ...debitOf(first, '2026-04-17'), text: '租金' }]);
    const { id, partnerOrgId, platformStationId, mismatch } = (await office.waiting())[0]!;
    const months = [{ billYearMonth: '2026-02', amount: '110' }];
    const answer = await office.post('Lin', `/payment-reports/${id}/months`, {
      partnerOrgId,
      platformStationId,
      months,
    });
    await books.work();
    expect([mismatch, codeOf(answer), await paid(), await books.open()]).to.deep.equal([
      'SECOND_PAYMENT',
      200,
      [110, 110, 0],
      [],
    ]);
    expect(await state({ id }, { reportId: id, says: 'TRUE' }), 'a second time').to.equal('ALREADY_DECIDED');
  });

  for (const text of ['2月租金', null])
    it(`REC-4 REC-6 a payment by hand before the batch’s debit holds its payee’s months, with ${text ?? 'a copied reference'}`, async () => {
      const { all, first } = await books.send(JANUARY);
      await books.answer(all);
      const byHand = { ...debitOf(first), ...(text && { text }) };
      await books.statement(text ? [byHand, sumLine(-220)] : [sumLine(-220), byHand]);
      expect([await books.open(), (await books.company.selectable()).length]).to.deep.equal([
        ['SECOND_DEBIT -110.00'],
        2,
      ]);
    });

  it('REC-4 RES-12 a failed transfer that is paid by hand to a new card holds its month, also after a wrong month is taken back', async () => {
    books = await openBooks(office, 1);
    const { first } = await books.send(JANUARY);
    await books.answer([first], '失败');
    const listed = alias(PaymentListLine);
    await office.world.store.change(
      sql`UPDATE ${listed} SET ${listed.householdName} = ${first.holder} WHERE ${listed.transferReference} = ${first.reference}`,
    );
    await books.statement([
      { ...debitOf(first, '2026-04-17'), accountNo: '6217000000000000099', text: '租金' },
    ]);
    const { id, partnerOrgId, platformStationId } = (await office.waiting())[0]!;
    const months = [{ billYearMonth: '2026-02', amount: '110' }];
    await office.post('Lin', `/payment-reports/${id}/months`, { partnerOrgId, platformStationId, months });
    await books.work();
    await office.decide([(await reports()).at(-1)!], 'TAKE_BACK');
    await books.work();
    expect(await book(...(await office.waiting()))).to.deep.equal([]);
    expect([await paid(), await books.open()]).to.deep.equal([[110, 0, 0], []]);
  });

  it('REC-6 a statement’s bank result that another one explains is its repeat, and waits again when that is taken back', async () => {
    const { first } = await books.send(JANUARY);
    await books.answer([first]);
    await books.statement([debitOf(first), creditOf(first)]);
    await books.answer([first], '退票', '2026-04-12');
    expect(await placesOfStatement()).to.deep.equal(['REPEAT']);
    await office.decide([(await reports()).at(-1)!], 'TAKE_BACK');
    await books.work();
    expect(await placesOfStatement()).to.deep.equal(['REPEAT', 'OPEN']);
  });

  it('RES-4 a payment is no repeat of a return, of itself or of another amount, and then no fact is stored', async () => {
    const { first } = await books.send(JANUARY);
    await books.answer([first]);
    await books.answer([{ ...first, amount: '30.00' }], '退票', '2026-04-12');
    await books.answer([{ ...first, amount: '50.00' }], '成功', '2026-04-13');
    const [whole, back, part] = await reports();
    for (const { id } of [whole!, back!, part!]) {
      const facts = [
        { reportId: back!.id, says: 'TRUE' },
        { reportId: part!.id, says: 'REPEATS', repeatsId: id },
      ];
      expect(await state(part!, ...facts)).to.equal('NOT_A_REPEAT');
    }
    expect((await paid())[0]).to.equal(110);
  });

  it('TRF-6 LST-4 a withdrawal is refused while the statement shows the debit, until the person insists', async () => {
    const { order, first } = await books.send(JANUARY);
    await books.statement([debitOf(first)]);
    const ofList = await office.post('Lin', `${order.path}/payment-list/withdrawals`, order.version);
    expect([codeOf(ofList), await withdraw(order)]).to.deep.equal([
      'STATEMENT_SHOWS_PAID',
      'STATEMENT_SHOWS_PAID',
    ]);
    expect(ofList.body.detail).to.include('110.00').and.include(PAY_DAY);
    expect(await withdraw(order, { despiteStatement: true })).to.equal(200);
    expect(await placesOfStatement()).to.deep.equal(['OPEN']);
  });

  it('TRF-6 a statement that arrives after the withdrawal refuses the release, until the second person insists', async () => {
    const { order, first } = await books.send(JANUARY);
    const change = async (who: 'Lin' | 'Wang', action: string, more = {}) =>
      codeOf(await office.post(who, `${order.path}/batches/1/${action}`, more));
    expect(await change('Lin', 'withdraw')).to.equal(200);
    await books.statement([debitOf(first)]);

    expect(await change('Wang', 'release')).to.equal('STATEMENT_SHOWS_PAID');
    expect((await office.get(`${order.path}/batches`)).batches[0]!.releasedBy).to.equal(null);
    expect(await change('Wang', 'release', { despiteStatement: true })).to.equal(200);
    await books.work();
  });

  it('TRF-6 LST-4 INB-1 a stopped import of results waits in the inbox, and its payments refuse a withdrawal', async () => {
    const { order, first } = await books.send(JANUARY);
    const { id } = await office.imports.check(
      'kind=results',
      `附言,金额,交易状态\n${first.reference},110,成功`,
    );
    const steer = (action: string) => office.post('Lin', `/imports/${id}/${action}`, { reason: undefined });
    for (const action of ['start', 'stop']) await steer(action);
    const unfinished = async () =>
      (await office.get('/inbox')).lines.flatMap(({ code, page }) =>
        code === 'IMPORT_UNFINISHED' ? page : [],
      );
    expect(await unfinished()).to.deep.equal([`/imports/${id}`]);

    const ofList = await office.post('Lin', `${order.path}/payment-list/withdrawals`, order.version);
    expect([codeOf(ofList), await withdraw(order)]).to.deep.equal([
      'RESULTS_UNFINISHED',
      'RESULTS_UNFINISHED',
    ]);
    expect(ofList.body.detail).to.include(`Import ${id} `);
    expect(await withdraw(order, { despiteStatement: true })).to.equal(200);

    await office.imports.drain(await steer('resume'));
    expect(await unfinished()).to.deep.equal([]);
    expect((await reports()).map(({ outcome, status }) => `${outcome} ${status}`)).to.deep.equal([
      'PAID OPEN',
    ]);
  });

  it('PYT-7 the answer to hold the accounts that a result blames holds no others', async () => {
    const { all } = await books.send(JANUARY);
    const rows = all.map(
      ({ reference }, at) => `${reference},110,失败,${['账户已销户', '付款账户余额不足'][at]}`,
    );
    const { id, questions, failures } = await office.imports.check(
      'kind=results',
      ['附言,金额,交易状态,失败原因', ...rows].join('\n'),
    );
    expect(questions.map(({ code, rows }) => [code, rows])).to.deep.equal([
      ['HOLD_CARDS', 1],
      ['HOLD_OTHER_CARDS', 1],
    ]);
    expect(failures).to.deep.equal({ rows: 2, amount: '220.00' });
    await office.imports.checkAgain(id, { answers: { HOLD_CARDS: 'hold' } });
    await office.imports.start(id);
    const stations = (await books.company.selectable()).map(({ platformStationId }) => platformStationId);
    expect([stations.length, new Set(stations).size]).to.deep.equal([3, 1]);
  });

  it('RES-14 a payment that is dated before its order waits, until a person confirms or corrects the date', async () => {
    books = await openBooks(office, 3);
    const { all } = await books.send(JANUARY);
    const { imports } = office;
    const check = (at: number, day = '2026-03-31') =>
      imports.check(
        'kind=results',
        `付款参考号,金额,付款结果,付款时间,流水号\n${all[at]!.reference},110.00,成功,${day},S${at}`,
      );
    const [confirmed, open, sameDay] = [await check(0), await check(1), await check(2, APRIL.firstDay)];
    expect([open, sameDay].map(({ questions }) => questions.map(({ code }) => code))).to.deep.equal([
      ['BEFORE_ORDER'],
      [],
    ]);
    expect((await imports.rowsOf(open.id))[0]!.message).to.contain('2026-03-31 is before the payment order');
    await imports.checkAgain(confirmed.id, { answers: { BEFORE_ORDER: 'take' } });
    for (const { id } of [confirmed, open, sameDay]) await imports.start(id);
    expect((await reports()).map(({ status }) => status)).to.deep.equal(['BOOKED', 'OPEN', 'BOOKED']);

    await imports.start((await check(1, today())).id);
    await books.work();
    expect(await office.waiting()).to.deep.equal([]);
    const { items } = await office.get(`/payment-journal?month=${today().slice(0, 7)}&limit=200`);
    expect(items.map(({ reference }) => reference)).to.include(all[1]!.reference);
  });

  it('RES-1 a payment with a date in the future waits alone, in a file and in the API', async () => {
    books = await openBooks(office, 3);
    const { order, first, second, all } = await books.send(JANUARY);
    expect(await office.upload([{ ...first, time: '2099-01-01' }])).to.deep.equal(['TIME_IN_FUTURE']);
    const paidTime = '2099-01-01T00:00:00Z';
    const sent = {
      eventId: 'early',
      reference: second.reference,
      outcome: 'PAID',
      amount: '110.00',
      paidTime,
    };
    const onTime = {
      ...sent,
      eventId: 'on-time',
      reference: all[2]!.reference,
      paidTime: '2026-04-10T00:00:00Z',
    };
    for (const _time of ['first', 'again']) {
      const { status, text } = await office.world.plane.ask('POST', `${order.path}/payment-results`, {
        ...order.version,
        results: [sent, onTime],
      });
      expect([status, text.match(/"waits":"IN_FUTURE"/g)?.length], text).to.deep.equal([200, 1]);
    }
    expect((await office.waiting()).map(({ outcome, mismatch }) => `${outcome} ${mismatch}`)).to.deep.equal([
      'PAID IN_FUTURE',
      'PAID IN_FUTURE',
    ]);
    expect((await books.company.paid()).flat()).to.deep.equal([0, 0, 0, 0, 0, 0, 110, 0, 0]);
  });
});
