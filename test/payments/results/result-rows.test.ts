/** Decisions about one row of a file of payment results, without a database. */
import { expect } from 'chai';
import { withDoubtsOfSiblings } from '../../../src/actions/payments/results/check-results.ts';
import type { OrderPayment } from '../../../src/actions/payments/results/read-payments.ts';
import { type Check, readRow } from '../../../src/actions/payments/results/read-result-rows.ts';
import { endOfRow } from '../../../src/actions/payments/results/row-ends.ts';
import { placeBankResults } from '../../../src/domain/payments/results/place-bank-results.ts';
import { reconstructBankResults } from '../../../src/domain/payments/results/reconstruct-bank-results.ts';
import type { ResultFile, ResultRow } from '../../../src/domain/payments/results/result-claim.ts';
import { mayBeOld } from '../../../src/domain/payments/results/row-doubts.ts';
import type { FoundOrderBill } from '../../../src/store/payments/results/named-order-bills.ts';

type Cells = Partial<ResultRow['cells']>;

const BILL = {
  paid: '0.00',
  paidTime: '2026-02-01T02:00:00.000Z',
  hasResult: false,
  isLocked: true,
  isExcluded: false,
};
type BillState = typeof BILL;
const FILE: ResultFile = {
  hasResultColumn: true,
  hasAmountColumn: true,
  isOwnDownload: false,
  hasSeveralSheets: false,
  unreadResultHeading: null,
  isAllPaidStated: false,
};

/** A payment of the whole bill, unless the cells say otherwise. */
function rowOf(cells: Cells, unread: string[] = []): ResultRow {
  const empty = {
    reference: null,
    orderBillId: null,
    orderNo: null,
    partnerStationNo: null,
    platformStationNo: null,
    householdName: null,
    billYearMonth: null,
    paidAmount: null,
    paidTime: null,
    failureReason: null,
    serialNo: null,
    holder: null,
    payeeAccountNo: null,
    payingAccountNo: null,
  };
  return { cells: { ...empty, amount: '100.00', paymentResult: 'paid', ...cells }, unread, faults: [] };
}

/** For each row of a file about one bill of 100.00: the code of its refusal, `known`, or the result that is booked. */
function judgeRows(rows: ResultRow[], state: Partial<BillState> = {}, file: Partial<ResultFile> = {}) {
  const { paid, paidTime: time, hasResult, isLocked, isExcluded } = { ...BILL, ...state };
  const failure = { eventId: 'E', time, reason: null, isReturn: false, tookPaymentBack: false };
  const history = {
    payments: paid === '0.00' ? [] : [{ eventId: 'E', amount: paid, time, paidTo: null, takenBack: null }],
    failures: hasResult && paid === '0.00' ? [failure] : [],
  };
  const closedBecause = isLocked && !isExcluded ? null : 'BILL_NOT_HELD';
  const bankResults = reconstructBankResults(history, []);
  const payment = {
    amount: '100.00',
    history,
    bankResults,
    closedBecause,
    isExcluded,
  } as unknown as OrderPayment;
  const order = { paymentOrderId: '1', orderNo: 'RIPO-1', versionId: '1', auditRefusal: null };
  const check = {
    order,
    file: { ...FILE, ...file },
    fileDigest: 'F',
    claimedBy: null,
    now: '2026-03-01T00:00:00Z',
  } as Check;
  const names = { holder: null, householdName: null };
  const bill = {
    ...order,
    ...names,
    paymentOrderVersionId: '1',
    orderBillId: '1',
    orderTime: '2026-01-01 00:00:00.000',
    amount: '100.00',
    paid,
  } as unknown as FoundOrderBill;
  const readings = withDoubtsOfSiblings(
    rows.map((row, at) => readRow(check, row, `${at}`, { bill, refusals: [] }, null)),
  );
  const arrivals = readings.flatMap(({ bankResult }) => bankResult ?? []);
  const { ofArrivals } = placeBankResults(payment, arrivals);
  return readings.map(({ bankResult, refusal }) => {
    if (bankResult === null) return refusal!.code;
    const end = endOfRow(
      { bankResult, place: ofArrivals[arrivals.indexOf(bankResult)]!, doubt: refusal },
      payment,
    );
    if (end.outcome === 'REFUSED') return end.refusal.code;
    return end.outcome === 'UNCHANGED' ? 'known' : bankResult.outcome === 'PAID' ? 'PAID' : 'FAILED';
  });
}

function judge(
  cells: Cells,
  bill: Partial<BillState> = {},
  file: Partial<ResultFile> = {},
  unread: string[] = [],
) {
  return judgeRows([rowOf(cells, unread)], bill, file)[0];
}

describe('payments: a row in a file of payment results', () => {
  it('PAY-14 results are understood in both languages and in any case; other words are neither paid nor failed', () => {
    const words = {
      PAID: [
        'Paid',
        'SUCCESS',
        'succeeded',
        'ＯＫ',
        '成功',
        '付款成功',
        '交易成功',
        '成 功',
        '已付',
        '已付款',
      ],
      FAILED: ['Failed', 'FAILURE', '失败', '付款失败', '交易失败', '退票'],
      // The bank may still pay these. 受理成功 means "accepted".
      RESULT_PENDING: ['未付', 'unpaid', '处理中', '银行处理中', '受理成功', 'Pending'],
      // "Succeeded in part", "not succeeded", "failed, sent again".
      RESULT_UNKNOWN: ['部分成功', '未成功', '失败已重发', 'S', '0'],
      NO_RESULT: [null],
    };
    for (const [expected, list] of Object.entries(words))
      for (const paymentResult of list)
        expect(judge({ paymentResult }), String(paymentResult)).to.equal(expected);
  });

  it('PAY-14 a payment that also names a failure is refused; a dash is no reason for a failure', () => {
    expect(judge({ failureReason: '户名不符' })).to.equal('RESULT_UNCLEAR');
    expect(judge({}, {}, {}, ['已退票'])).to.equal('RESULT_UNCLEAR');
    for (const failureReason of ['-', '无', '交易成功']) expect(judge({ failureReason })).to.equal('PAID');
  });

  it('PAY-14 a payment is refused if a further column says that it came back or has not arrived', () => {
    for (const cell of [
      '退票：户名不符',
      '8月租金，已退汇',
      '已冲正',
      '已退回',
      '未到账',
      'Returned (closed)',
    ])
      expect(judge({}, {}, {}, [cell]), cell).to.equal('RESULT_UNCLEAR');
    for (const cell of ['未退票', '上月退票重发', '已受理', '待付款'])
      expect(judge({}, {}, {}, [cell]), cell).to.equal('PAID');
  });

  it('PAY-14 “all paid” applies only where nothing else may be a result', () => {
    const stated = { hasResultColumn: false, isAllPaidStated: true };
    const empty = (file: Partial<ResultFile>, cells: Cells = {}) =>
      judge({ paymentResult: null, ...cells }, {}, { ...stated, ...file });
    expect(empty({})).to.equal('PAID');
    expect(empty({ isAllPaidStated: false })).to.equal('ALL_PAID_NOT_STATED');
    expect(empty({ hasResultColumn: true })).to.equal('NO_RESULT');
    expect(empty({ hasSeveralSheets: true })).to.equal('NO_RESULT');
    expect(empty({ unreadResultHeading: 'Code' })).to.equal('RESULT_NOT_READ');
    expect(empty({}, { failureReason: '户名不符' })).to.equal('NO_RESULT');
  });

  it('PAY-10 DEC-13 a payment needs an amount from one cent to the amount of the bill', () => {
    for (const amount of ['0.01', '100.00']) expect(judge({ amount })).to.equal('PAID');
    for (const amount of ['0.00', '-1.00']) expect(judge({ amount })).to.equal('AMOUNT_NOT_POSITIVE');
    expect(judge({ amount: '100.01' })).to.equal('MORE_THAN_THE_BILL');
  });

  it('PAY-14 a payment with two amounts is refused, unless the second is the 0.00 of a downloaded list', () => {
    for (const paidAmount of ['40.00', '0.00']) expect(judge({ paidAmount })).to.equal('AMOUNT_UNCLEAR');
    expect(judge({ paidAmount: '40.00' }, {}, { isOwnDownload: true })).to.equal('AMOUNT_UNCLEAR');
    expect(judge({ paidAmount: '0.00' }, {}, { isOwnDownload: true })).to.equal('PAID');
  });

  it('PAY-10 a payment of another amount or day than the recorded one is refused', () => {
    const bill = { hasResult: true, paid: '40.00', paidTime: '2026-02-01T02:00:00.000Z' };
    for (const amount of ['39.99', '60.00', '100.00', '100.01'])
      expect(judge({ amount }, bill), amount).to.equal('DIFFERS_FROM_RECORDED');
    expect(judge({ amount: '40.00' }, bill)).to.equal('known');
    expect(judge({ amount: null }, bill)).to.equal('AMOUNT_MISSING');
    // The downloaded list of the order has the amount of the bill, and beside it the paid one.
    expect(judge({ amount: '100.00', paidAmount: '40.00' }, bill)).to.equal('known');
    expect(judge({ amount: '60.00', paidAmount: '40.00' }, bill)).to.equal('AMOUNT_UNCLEAR');
    // A day in Shanghai begins at 16:00 UTC.
    expect(judge({ amount: '40.00', paidTime: '2026-01-31T16:00:00.000Z' }, bill)).to.equal('known');
    expect(judge({ amount: '40.00', paidTime: '2026-02-01T16:00:00.000Z' }, bill)).to.equal(
      'DIFFERS_FROM_RECORDED',
    );
  });

  const DIFFERS = 'DIFFERS_FROM_RECORDED';
  // Each case: the state, its values, and the outcomes of a row that says "paid" and of one that says "failed".
  const cases: readonly [string, Partial<BillState>, string, string][] = [
    ['paid and still locked', { hasResult: true, paid: '100.00' }, 'known', DIFFERS],
    ['failed and still locked', { hasResult: true }, DIFFERS, 'known'],
    ['paid in full', { hasResult: true, isLocked: false, paid: '100.00' }, 'known', DIFFERS],
    ['paid in part', { hasResult: true, isLocked: false, paid: '1.00' }, DIFFERS, DIFFERS],
    ['failed or reversed', { hasResult: true, isLocked: false }, DIFFERS, 'known'],
    ['excluded and still locked', { isExcluded: true }, 'BILL_NOT_LOCKED', 'BILL_NOT_LOCKED'],
    ['without a lock', { isLocked: false }, 'BILL_NOT_LOCKED', 'BILL_NOT_LOCKED'],
  ];
  for (const [state, bill, payment, failure] of cases)
    it(`PAY-10 DEC-13 DEC-26 for a bill that is ${state}, a payment is ${payment} and a failure is ${failure}`, () => {
      expect([judge({}, bill), judge({ paymentResult: 'failed' }, bill)]).to.deep.equal([payment, failure]);
    });

  it('PAY-15 rows for one bill are judged together, in either order', () => {
    const rows = {
      paid: {},
      half: { amount: '50.00' },
      failed: { paymentResult: 'failed' },
      pending: { paymentResult: 'pending' },
      unknown: { paymentResult: '冲正' },
    };
    const codesOf = (...names: (keyof typeof rows)[]) => judgeRows(names.map((name) => rowOf(rows[name])));
    expect(codesOf('half')).to.deep.equal(['PAID']);
    expect(codesOf('paid', 'paid')).to.deep.equal(['PAID', 'ROW_REPEATED']);
    expect(codesOf('failed', 'failed')).to.deep.equal(['FAILED', 'known']);
    expect(codesOf('half', 'half')).to.deep.equal(['PAID', 'PAID']);
    const pairs = [
      ['pending', 'paid', 'RESULT_PENDING', 'PAID'],
      ['paid', 'half', 'PAID', 'ROW_REPEATED'],
      ['failed', 'paid', 'ROWS_CONTRADICT', 'ROWS_CONTRADICT'],
      ['failed', 'pending', 'ROWS_CONTRADICT', 'RESULT_PENDING'],
      ['paid', 'unknown', 'ROWS_CONTRADICT', 'RESULT_UNKNOWN'],
    ] as const;
    for (const [one, other, ...codes] of pairs) {
      expect(codesOf(one, other), `${one}, ${other}`).to.deep.equal(codes);
      expect(codesOf(other, one), `${other}, ${one}`).to.deep.equal(codes.toReversed());
    }
  });

  it('PAY-16 a row may be old unless it names this order or is later than its publication and the earlier result', () => {
    // 10:00 in Shanghai.
    const order = { paymentOrderId: '2', orderNo: 'RIPO-12', publishedTime: '2026-02-02T02:00:00.000Z' };
    const earlier = { paymentOrderId: '1', orderNo: 'RIPO-11', time: '2026-02-01T00:00:00.000Z' };
    const isOld = (row: ResultRow, result = earlier) => mayBeOld(row, result, order);
    const at = (paidTime: string) => rowOf({ paidTime });
    expect(mayBeOld(rowOf({}), null, order)).to.equal(false);
    // The second is the date of the publication without a time of day.
    for (const row of [
      rowOf({}),
      at('2026-02-01T16:00:00.000Z'),
      at(order.publishedTime),
      rowOf({}, ['RIPO-120']),
    ])
      expect(isOld(row), JSON.stringify(row)).to.equal(true);
    const later = at('2026-02-02T02:00:01.000Z');
    for (const row of [later, rowOf({ orderBillId: '7' }), rowOf({ orderNo: '2' }), rowOf({}, ['RIPO-12'])])
      expect(isOld(row), JSON.stringify(row)).to.equal(false);
    expect(isOld(later, { ...earlier, time: later.cells.paidTime! })).to.equal(true);
    expect(
      isOld(rowOf({ orderNo: 'RIPO-12' }), { ...earlier, paymentOrderId: '2' }),
      'earlier version',
    ).to.equal(true);
  });
});
