/** The bank's results for transfers, and payments that we do not know (TRF-7, TRF-8, RES-8, RES-12). */

import { expect } from 'chai';
import { givePayees } from '../../support/rows/payees.ts';
import { ask, backdateOrder } from '../../support/worlds/payments.ts';
import {
  type Company,
  codeOf,
  masked,
  openTreasury,
  QUARTER,
  type Row,
  resultFile,
  type Treasury,
  today,
  transfersOf,
} from '../lists/transfers-set-up.ts';

const PAID = [110, 110, 110];
const UNPAID = [0, 0, 0];
const paidTime = '2026-04-01T00:00:00Z';
const bare = (row: Row): Row => masked({ ...row, purpose: '租金' });

describe('payment: results of transfers', () => {
  let office: Treasury;
  let company: Company;
  before(async () => {
    office = await openTreasury();
  });
  after(() => office.world.close());
  beforeEach(async () => {
    await office.decide(await office.waiting(), 'DISMISS');
    company = await office.addCompany();
  });
  afterEach(() => office.expectSoundBooks());

  async function send(months = QUARTER, transfersMax = 1_000) {
    await company.saveTemplate({ transfersMax, format: 'csv' });
    const order = await company.approveOrder(months);
    await backdateOrder(office.world.store, order.id);
    await order.makeList();
    const rows = [];
    for (const { batchNo } of await order.batches())
      rows.push(...transfersOf((await order.download(`batchNo=${batchNo}`)).bytes));
    return { order, first: rows[0]!, second: rows[1]! };
  }
  const waiting = async () => (await office.waiting()).map(({ mismatch, amount }) => `${mismatch} ${amount}`);
  const assign = async (id: string, amounts: string[], station = 0) =>
    codeOf(
      await office.post('Lin', `/payment-reports/${id}/months`, {
        partnerOrgId: company.partnerOrgId,
        platformStationId: company.stations[station],
        months: amounts.map((amount, at) => ({ billYearMonth: QUARTER[at], amount })),
      }),
    );

  it('TRF-7 a row pays, fails or returns all months of its transfer, and its file needs no order', async () => {
    const { first, second } = await send();
    const supplier = { ...first, accountNo: '11001234567890', holder: '供电公司', purpose: '电费' };
    const rows = [
      { ...first, purpose: first.purpose.replace(' ', '') },
      { ...second, result: '失败' },
      supplier,
    ];
    expect(await office.upload(rows)).to.deep.equal(['CREATED', 'CREATED', 'OTHER_BUSINESS']);
    expect(await office.upload(rows.toReversed())).to.deep.equal([
      'OTHER_BUSINESS',
      'UNCHANGED',
      'UNCHANGED',
    ]);
    expect(await company.paid()).to.deep.equal([PAID, UNPAID]);
    await office.upload([{ ...first, result: '退票', amount: '-330.00' }]);
    expect(await company.selectable()).to.have.length(6);
    const { transfers } = await office.get(`/own-stations/${company.stations[0]}/overview`);
    expect(transfers.map(({ amount, months }) => [amount, months])).to.deep.equal([
      ['330.00', QUARTER],
      ['-330.00', QUARTER],
    ]);
  });

  it('PAY-16 a row with only station and month needs its order', async () => {
    const { order } = await send();
    const file = `partnerStationNo,账期,金额,付款结果\n${company.roofs.bills[0]!.partnerStationNo},2026-01,110,成功`;
    expect([await office.upload(file), await office.upload(file, order)]).to.deep.equal([
      ['ORDER_NOT_NAMED'],
      ['CREATED'],
    ]);
  });

  it('TRF-7 another amount or account waits whole, also beside the right payment', async () => {
    const { first, second } = await send();
    await office.upload([first]);
    expect(
      await office.upload([
        { ...first, amount: '330.01' },
        { ...second, accountNo: first.accountNo },
      ]),
    ).to.deep.equal(['OTHER_AMOUNT', 'OTHER_PERSON']);
    expect(await waiting()).to.have.members([
      'OTHER_AMOUNT 110.00',
      'OTHER_AMOUNT 110.00',
      'OTHER_AMOUNT 110.01',
      ...QUARTER.map(() => 'OTHER_PERSON 110.00'),
    ]);
    expect(await company.paid()).to.deep.equal([PAID, UNPAID]);
    expect(JSON.stringify(await office.waiting())).not.to.include(first.accountNo);
  });

  it('OWE-13 after the seller’s transfer has failed, a payment by hand to the buyer with its reference is the buyer’s', async () => {
    const { first } = await send();
    const path = `/own-stations/${company.stations[0]}` as const;
    const sale = {
      subject: 'OWNER',
      action: 'NEW',
      fromMonth: QUARTER[0],
      householdName: '买方',
      formerName: first.holder,
    };
    await ask(office.world, `${path}/history`, { ...sale, reason: 'Contract' });
    await office.upload([{ ...first, result: '失败' }]);
    await office.upload([{ ...first, holder: '买方', accountNo: '6228480000000009876' }]);
    await office.decide(await office.waiting(), 'BOOK');
    const { accounts } = (await office.world.plane.ask('GET', `${path}/accounts`)).body;
    const received = accounts.map(({ balance, lastPayment }) => `${balance} ${lastPayment?.amount}`);
    expect(received).to.deep.equal(['0.00 undefined', '0.00 110.00']);
  });

  it('TRF-7 two halves that a person books pay each month', async () => {
    const { first } = await send();
    await office.upload([1, 2].map(() => ({ ...first, amount: '165.00' })));
    await office.decide(await office.waiting(), 'BOOK');
    expect(await company.paid()).to.deep.equal([PAID, UNPAID]);
  });

  it('TRF-7 the filled list answers month by month, and the bank’s file confirms it', async () => {
    const { order, first } = await send();
    const list = (await office.download(`${order.path}/payment-list?format=csv&again=true`)).bytes.toString();
    await office.upload(list.replaceAll(/^(RT.*),,,/gm, '$1,Paid,,'));
    expect(await office.upload([first])).to.deep.equal(['UNCHANGED']);
    expect(await company.paid()).to.deep.equal([PAID, PAID]);
  });

  it('TRF-7 a program reports, repeats and reverses a transfer by its reference', async () => {
    const { order, first, second } = await send();
    const payment = {
      eventId: 'whole',
      outcome: 'PAID',
      reference: first.reference,
      amount: '330.00',
      paidTime,
    };
    const { body } = await order.report(payment);
    expect(body.results[0].bills).to.have.length(3);
    expect((await order.report(payment)).body).to.deep.equal(body);
    const part = await order.report({
      ...payment,
      eventId: 'part',
      reference: second.reference,
      amount: '300.00',
    });
    expect(part.body).to.deep.include({ code: 'OTHER_AMOUNT', keptEventIds: ['part'] });
    expect(await company.paid()).to.deep.equal([PAID, UNPAID]);
    await order.report({ eventId: 'undo', outcome: 'REVERSED', reversedEventId: 'whole', paidTime });
    expect(await company.paid()).to.deep.equal([UNPAID, UNPAID]);
  });

  it('TRF-8 a file without references is uploaded for each batch, and each row counts once', async () => {
    const { order, first, second } = await send(QUARTER, 1);
    const rows = [first, second].map(bare);
    expect(await office.upload(rows, order)).to.deep.equal(['BATCH_NOT_NAMED', 'BATCH_NOT_NAMED']);
    expect(await office.upload(rows, order, { batchNo: 1 })).to.deep.equal(['CREATED', 'NO_SUCH_TRANSFER']);
    expect(await waiting()).to.deep.equal(['UNKNOWN_BILL 330.00']);
    expect(await office.upload(rows.toReversed(), order, { batchNo: 2 })).to.deep.equal([
      'CREATED',
      'UNCHANGED',
    ]);
    expect([await company.paid(), await waiting()]).to.deep.equal([[PAID, PAID], []]);
  });

  it('TRF-8 last month’s equal rent does not answer this month’s transfer', async () => {
    const january = await send(['2026-01']);
    const { order, first, second } = await send(['2026-02']);
    const old = [{ ...bare(january.first), serialNo: 'J1' }];
    await office.upload(old, january.order);
    expect(await office.upload(old, order)).to.deep.equal(['UNCHANGED']);
    const doubtful = [
      { ...bare(first), time: '2026-02-01' },
      { ...bare(second), time: '' },
    ];
    expect(await office.upload(doubtful, order)).to.deep.equal(['BEFORE_DOWNLOAD', 'RESULT_MAY_BE_OLD']);
    expect(await company.paid()).to.deep.equal([[110, 0, 0], UNPAID]);
    await office.upload(doubtful, order, { resultsConfirmedBecause: 'Asked the bank' });
    expect(await company.paid()).to.deep.equal([
      [110, 0, 0],
      [0, 110, 0],
    ]);
  });

  it('TRF-8 a row that waited in the wrong order moves to the right one', async () => {
    const [january, february] = [await send(['2026-01']), await send(['2026-02'])];
    const rows = ['W1', 'W2'].map((serialNo) => ({ ...bare(january.first), serialNo, time: today() }));
    await office.upload(rows, january.order);
    expect(await waiting()).to.deep.equal(['SECOND_PAYMENT 110.00']);
    await office.upload(rows, february.order);
    expect([await company.paid(), await waiting()]).to.deep.equal([[[110, 110, 0], UNPAID], []]);
  });

  it('TRF-8 RES-12 a row that fits two transfers waits, even if one is answered, until a person names its months', async () => {
    const { accountNo, holder } = company.payees[0]!;
    await givePayees(office.world.store, [company.stations[1]!], { accountNo, holder });
    const { order, first, second } = await send();
    await office.upload([first]);
    const rows = [{ ...bare(second), time: today() }];
    expect(await office.upload(rows, order)).to.deep.equal(['SEVERAL_TRANSFERS']);
    expect(await assign((await office.waiting())[0]!.id, ['110', '110', '110'], 1)).to.equal(200);
    expect(await office.upload(rows, order)).to.deep.equal(['UNCHANGED']);
    expect([await company.paid(), await waiting()]).to.deep.equal([[PAID, PAID], []]);
    expect((await office.get(order.path)).locks.held).to.equal(0);
  });

  it('TRF-8 a serial number keeps its transfer for a repeat and a return, but not for a payment of another day', async () => {
    const [january, february] = [await send(['2026-01']), await send(['2026-02'])];
    const [first, second] = [
      { ...january.first, serialNo: '1' },
      { ...january.second, serialNo: '2' },
    ];
    await office.upload([first, { ...second, time: '2026-02-01' }]);
    await office.upload([bare(first), { ...bare(first), result: '退票' }, bare(second)], february.order);
    expect([await company.paid(), await waiting()]).to.deep.equal([[UNPAID, [110, 110, 0]], []]);
    expect((await company.selectable()).map((one) => one.billYearMonth)).to.have.members([
      '2026-01',
      '2026-03',
      '2026-03',
    ]);
  });

  it('TRF-8 an old failure or return without a reference does not free a transfer that is at the bank', async () => {
    const { order, first, second } = await send();
    const rows = [first, second].map((row) => ({ ...bare(row), result: '失败' }));
    await office.upload(rows, order);
    await company.drain();
    await office.upload([rows[0]!, { ...rows[1]!, result: '退票' }], (await send()).order);
    expect(new Set(await waiting())).to.deep.equal(new Set(['MAY_BE_OLD null', 'MAY_BE_OLD 110.00']));
    expect(await company.selectable()).to.have.length(0);
  });

  it('TRF-8 a row in doubt keeps waiting, once, when its file comes for another batch', async () => {
    const january = await send(['2026-01']);
    await office.upload([bare(january.first)], january.order);
    const { order, first, second } = await send(['2026-02'], 1);
    for (const batchNo of [1, 2]) await office.upload([first, second].map(bare), order, { batchNo });
    expect([await company.paid(), await waiting()]).to.deep.equal([
      [
        [110, 0, 0],
        [0, 110, 0],
      ],
      ['MAY_BE_OLD 110.00'],
    ]);
  });

  it('TRF-8 a row that fits a transfer in part is no other business', async () => {
    const { order, first, second } = await send();
    const rows = [first, { ...bare(second), holder: '刘英' }, { ...bare(second), accountNo: '9999****0000' }];
    expect(await office.upload(rows, order)).to.deep.equal([
      'CREATED',
      'NO_SUCH_TRANSFER',
      'NO_SUCH_TRANSFER',
    ]);
    expect((await office.waiting())[0]!.fittingStations).to.have.length(1);
  });

  it('RES-8 an unreadable row for a payee holds its station, although it fits no transfer', async () => {
    const row = { ...company.payees[0]!, amount: '1l0.00', reference: '', purpose: '租金' };
    await office.upload([row, { ...row, accountNo: '11001234567890', holder: '供电公司' }]);
    expect(await waiting()).to.deep.equal(['UNKNOWN_BILL null']);
    expect(await company.selectable()).to.have.length(QUARTER.length);
  });

  it('RES-2 a dismissed unreadable row does not swallow its readable version', async () => {
    const file = resultFile([(await send()).first]).replace('交易状态', '回盘结果');
    await office.upload(file);
    await office.decide(await office.waiting(), 'DISMISS');
    await office.upload(file, undefined, { columns: [{ heading: '回盘结果', name: 'paymentResult' }] });
    expect(await company.paid()).to.deep.equal([PAID, UNPAID]);
  });

  it('RES-12 an unknown payment that comes again with its reference is not booked twice', async () => {
    const { first, second } = await send(QUARTER.slice(0, 2));
    const rows = [
      { ...first, serialNo: 'U1' },
      { ...second, serialNo: 'U2' },
    ];
    await office.upload(rows.map(bare));
    await assign((await office.waiting())[0]!.id, ['220']);
    expect(await office.upload(rows)).to.deep.equal(['BOOKED_TO_MONTHS', 'CREATED']);
    expect([await company.paid(), await waiting()]).to.deep.equal([
      [
        [220, 0, 0],
        [110, 110, 0],
      ],
      ['ASSIGNED 110.00', 'ASSIGNED 110.00'],
    ]);
  });

  it('RES-7 the bank’s confirmation of an entry by hand waits when that entry is reversed', async () => {
    const { order, first } = await send(['2026-01']);
    const enter = (result: object) =>
      office.post('Lin', `${order.path}/payment-results`, {
        ...order.version,
        reason: undefined,
        results: [{ paidTime, ...result }],
      });
    await enter({ eventId: 'hand', outcome: 'PAID', reference: first.reference, amount: '110.00' });
    expect(await office.upload([first])).to.deep.equal(['UNCHANGED']);
    await enter({ eventId: 'hand-back', outcome: 'REVERSED', reversedEventId: 'hand', reason: 'Wrong row' });
    expect([await company.paid(), await waiting()]).to.deep.equal([
      [UNPAID, UNPAID],
      ['PAID_AFTER_FAILURE 110.00'],
    ]);
  });

  async function enterAndReverse({ order, first: { reference } }: Awaited<ReturnType<typeof send>>) {
    for (const result of [
      { eventId: `hand-${reference}`, outcome: 'PAID', reference, amount: '110.00' },
      {
        eventId: `back-${reference}`,
        outcome: 'REVERSED',
        reversedEventId: `hand-${reference}`,
        reason: 'Wrong row',
      },
    ]) {
      const body = { ...order.version, reason: undefined, results: [{ ...result, paidTime }] };
      expect(codeOf(await office.post('Lin', `${order.path}/payment-results`, body))).to.equal(200);
    }
  }

  it('RES-7 a mistaken entry leaves the bank’s waiting failure and return as they were', async () => {
    const sent = await send(['2026-01']);
    await office.upload(
      ['失败', '成功', '退票'].map((result, at) => ({ ...sent.first, result, time: `2026-04-1${at}` })),
    );
    await enterAndReverse(sent);
    expect((await office.waiting()).map(({ outcome, amount }) => `${outcome} ${amount}`)).to.have.members([
      'FAILED null',
      'PAID 110.00',
      'RETURNED 110.00',
    ]);
  });

  it('RES-7 a bank result that waits after a mistaken entry counts once when it is sent again', async () => {
    const sent = await send(['2026-01']);
    const { order, first } = sent;
    const paid = {
      eventId: first.reference,
      outcome: 'PAID',
      reference: first.reference,
      amount: '110.00',
      paidTime,
    };
    const results = [paid, { eventId: 'other', outcome: 'FAILED', reference: 'RT0000000000XX' }];
    await office.world.plane.ask('POST', `${order.path}/payment-results`, { ...order.version, results });
    await enterAndReverse(sent);
    expect(await waiting()).to.have.length(1);
    await order.report(paid);
    expect([await waiting(), (await company.paid())[0]]).to.deep.equal([[], [110, 0, 0]]);
  });

  it('RES-2 a late failure does not make the repeat of a return a second return', async () => {
    const { first } = await send(['2026-01']);
    for (const results of [['成功', '退票'], ['失败'], ['退票']])
      await office.upload(results.map((result) => ({ ...first, result })));
    expect([await company.paid(), await waiting()]).to.deep.equal([[UNPAID, UNPAID], []]);
  });

  it('RES-10 one decision takes back the return of a whole transfer', async () => {
    const { order, first } = await send();
    await office.upload([first]);
    await order.report({
      eventId: 'wrong',
      outcome: 'RETURNED',
      reference: first.reference,
      returnedTime: new Date().toISOString(),
    });
    const ids = [(await office.get('/payment-reports')).items[0]!.id];
    const { body } = await office.post('Lin', '/unmatched-results/decisions', {
      ids,
      decision: 'TAKE_BACK',
      withTransfer: true,
    });
    expect([body.decided, await company.paid()]).to.deep.equal([3, [PAID, UNPAID]]);
  });

  it('SEC-2 bank results mask an account that stands as result, serial number or reference', async () => {
    const { order, first } = await send();
    const { accountNo } = first;
    const { id } = await office.imports.run(
      'kind=results',
      resultFile([{ ...first, result: `失败${accountNo}`, serialNo: accountNo }]),
    );
    await order.report({ eventId: 'card', outcome: 'PAID', reference: accountNo, amount: '1.00', paidTime });
    expect(JSON.stringify([await office.waiting(), await office.imports.rowsOf(id)])).not.to.include(
      accountNo,
    );
  });

  it('RES-8 RES-12 an unknown reference holds the station of its payee, and is booked to months once', async () => {
    const row = {
      ...company.payees[0]!,
      amount: '220.00',
      reference: '',
      purpose: 'RT0000000000ZZ 1-2月租金',
      time: '2026-04-01',
    };
    await office.upload([masked(row)]);
    expect((await company.selectable()).map((one) => one.platformStationId)).to.deep.equal(
      QUARTER.map(() => company.stations[1]),
    );
    const { id, fittingStations } = (await office.waiting())[0]!;
    expect(fittingStations[0]).to.include({ platformStationId: company.stations[0] });
    expect([
      await assign(id, ['110']),
      await assign(id, ['110', '110']),
      await assign(id, ['110', '110']),
    ]).to.deep.equal(['SUM_DIFFERS', 200, 'NOT_UNKNOWN']);
    expect(await office.upload([row])).to.deep.equal(['UNCHANGED']);
    expect(await company.paid()).to.deep.equal([[110, 110, 0], UNPAID]);
    expect(await company.selectable()).to.have.length(4);
  });

  it('RES-8 RES-12 an unknown payment keeps its station off a list, and no month is booked while an order holds one', async () => {
    const order = await company.approveOrder(['2026-02']);
    await office.upload(
      `付款参考号,partnerStationNo,金额,付款结果\nRT0000000000YY,${company.roofs.bills[0]!.partnerStationNo},220,成功`,
    );
    expect(await assign((await office.waiting())[0]!.id, ['110', '110'])).to.equal('MONTH_IN_PAYMENT');
    expect([await company.paid(), await waiting()]).to.deep.equal([
      [UNPAID, UNPAID],
      ['UNKNOWN_BILL 220.00'],
    ]);
    expect(await order.makeList()).to.include({ billCount: 1 });
  });
});
