/** Reading a period, and dividing its amount among its months. */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { monthsOfPeriod, readPeriod } from '../../../src/domain/bill-period.ts';
import { amount, moneyText, sumOf } from '../../../src/domain/money.ts';
import { addMonths } from '../../../src/domain/month.ts';
import { type BillAmounts, type PeriodMonth, splitPeriod } from '../../../src/domain/pushes/period-split.ts';
import { assertPromise } from '../../support/run/promises.ts';

const billOf = (rent: string, more: Partial<BillAmounts> = {}): BillAmounts => ({
  rent,
  settlementAmount: null,
  preRent: null,
  freezeAmount: null,
  deductionAmount: null,
  ...more,
});

/** From October 2026. Our rent is 100 unless another is given; null is a month outside the lease. */
type Given = string | null | Partial<PeriodMonth>;
const monthsOf = (given: readonly Given[]): PeriodMonth[] =>
  given.map((one, at) => ({
    month: addMonths('2026-10', at),
    basis: 'RENT',
    isLeased: one !== null,
    ourRent: '100.00',
    billed: null,
    isPaid: false,
    isInOrder: false,
    ...(one === null || typeof one === 'string' ? { ourRent: one } : one),
  }));

function resultOf(row: BillAmounts, months: readonly Given[], name: keyof BillAmounts = 'rent') {
  const split = splitPeriod(row, monthsOf(months));
  if ('bills' in split)
    return split.bills.map((bill) => `${bill.billYearMonth.slice(5)}: ${bill[name]}`).join(', ');
  return 'refusal' in split ? split.refusal.code : split.outcome;
}

describe('a bill for several months', () => {
  it('IMP-60 quarters, half-years, years and ranges of whole months are periods', () => {
    const spellings = {
      '2026-10~2026-12':
        '2026年第四季度|2026年4季度|２０２６ 年 第 4 季度|2026Q4|2026-q4|Q4 2026|2026年10-12月|2026年10月至12月|2026.10-12|202610-202612|2026.10-2026.12|2026-10-01至2026-12-31',
      '2026-01~2026-06': '2026年上半年|2026H1',
      '2026-07~2026-12': '2026年下半年|H2 2026',
      '2026-01~2026-12': '2026年|2026年度|2026年全年|2026.1-2026.12',
      '2026-11~2027-01': '2026年11月-2027年1月',
    };
    for (const [period, texts] of Object.entries(spellings))
      for (const text of [period, ...texts.split('|')]) expect(readPeriod(text), text).to.equal(period);
    expect(monthsOfPeriod('2026-11~2027-01')).to.deep.equal(['2026-11', '2026-12', '2027-01']);
  });

  it('IMP-60 no year, day or month of a period is guessed', () => {
    const texts =
      '第四季度|2026|2026-10|2026-10-12|2026年第五季度|2026年三、四季度|2026年前三季度|2026年1-3季度|2026年10、12月|2026年11-1月|2026-10-15至2026-12-31|2026-10-01至2026-12-30|2026-01~2027-01|2026年第四季度补差';
    for (const text of texts.split('|')) expect(readPeriod(text), text).to.equal(null);
  });

  const billed = billOf('100.00');
  const cases: readonly (readonly [string, string, readonly Given[], string])[] = [
    ['a difference is spread over all months', '330', [{}, {}, {}], '10: 110.00, 11: 110.00, 12: 110.00'],
    ['the last month takes the rounding', '325', [{}, {}, {}], '10: 108.33, 11: 108.33, 12: 108.34'],
    ['a lease begins in November', '150', [null, '50', {}], '11: 50.00, 12: 100.00'],
    ['a lease ends in November', '200.01', [{}, {}, null], '10: 100.01, 11: 100.00'],
    ['a rent-free month takes no rounding', '200.01', [{}, {}, '0'], '10: 100.01, 11: 100.00, 12: 0.00'],
    ['a rent-free period is billed with 0', '0', ['0', '0'], '10: 0.00, 11: 0.00'],
    ['a month’s own bill is replaced', '330', [{ billed }, {}, {}], '10: 110.00, 11: 110.00, 12: 110.00'],
    ['a leased month lacks our bill', '300', [{ ourRent: null }, {}, {}], 'PERIOD_LACKS_OUR_BILL'],
    ['a month is paid', '300', [{ billed, isPaid: true }, {}, {}], 'PERIOD_IS_PAID'],
    ['a month is ordered', '300', [{ billed, isInOrder: true }, {}, {}], 'PERIOD_IS_IN_ORDER'],
    ['no month is leased', '300', [null, null, null], 'PERIOD_HAS_NO_RENT'],
    [
      'a bill after the lease would remain',
      '200',
      [{}, {}, { ourRent: null, isLeased: false, billed }],
      'PERIOD_HAS_UNLEASED_BILL',
    ],
    ['the basis changes', '300', [{}, {}, { basis: 'PROPOSAL' }], 'PERIOD_HAS_TWO_BASES'],
    ['the amount is negative', '-3', [{}, {}, {}], 'PERIOD_IS_NEGATIVE'],
  ];
  for (const [title, rent, months, expected] of cases)
    it(`IMP-61 IMP-62 ${title}`, () => expect(resultOf(billOf(rent), months)).to.equal(expected));

  it('IMP-62 a deduction, advance or frozen amount refuses the row, unless it is 0', () => {
    for (const name of ['deductionAmount', 'preRent', 'freezeAmount']) {
      expect(resultOf(billOf('200', { [name]: '0.01' }), [{}, {}])).to.equal('PERIOD_HAS_OTHER_AMOUNTS');
      expect(resultOf(billOf('200', { [name]: '0.00' }), [{}, {}])).to.equal('10: 100.00, 11: 100.00');
    }
  });

  it('IMP-62 a split never removes a stored deduction, advance or frozen amount', () => {
    for (const name of ['deductionAmount', 'preRent', 'freezeAmount'])
      expect(resultOf(billOf('200'), [{ billed: billOf('100', { [name]: '50' }) }, {}])).to.equal(
        'PERIOD_DROPS_AMOUNTS',
      );
  });

  it('IMP-62 if the period was imported as one month, the receipt names the months without a bill', () => {
    expect(splitPeriod(billOf('300'), monthsOf([{}, {}, { billed: billOf('300') }])))
      .to.have.nested.property('note.message.en')
      .that.includes('no bill for 2026-10, 2026-11');
  });

  it('IMP-61 a proposal belongs to the last month, and a settlement amount is split like the rent', () => {
    const row = billOf('300', { preRent: '280.00', settlementAmount: '30' });
    const months = Array<Given>(3).fill({ basis: 'PROPOSAL', billed });
    expect(resultOf(row, months, 'preRent')).to.equal('10: 0.00, 11: 0.00, 12: 280.00');
    expect(resultOf(row, months, 'settlementAmount')).to.equal('10: 10.00, 11: 10.00, 12: 10.00');
  });

  it('IMP-61 IMP-62 any split adds up, is proportional, and is not repeated whatever has happened since', () => {
    const yuan = fc
      .oneof(fc.nat(9), fc.nat(500_000))
      .map((cents) => moneyText(amount(String(cents)).dividedBy(100)));
    const rents = fc
      .array(fc.option(yuan), { minLength: 2, maxLength: 12 })
      .filter((all) => !sumOf(all).isZero());
    const since = fc.record({ ourRent: fc.option(yuan), isPaid: fc.boolean(), isInOrder: fc.boolean() });
    const trial = {
      runs: 500,
      cases: fc.tuple(rents, fc.option(yuan), since),
      percentsMin: { 'equal to ours': 8, 'with rounding': 10, 'partly leased': 30 },
    };
    return assertPromise('the split of a period', trial, ([ours, theirs, later]) => {
      const total = theirs ?? moneyText(sumOf(ours));
      const split = splitPeriod(billOf(total), monthsOf(ours));
      const bills = 'bills' in split ? split.bills : [];
      const weights = ours.filter((one) => one !== null);
      const shares = bills.map(({ rent }) => rent!);
      expect(shares).to.have.length(weights.length);
      expect(moneyText(sumOf(shares))).to.equal(total);
      if (theirs === null) expect(shares).to.deep.equal(weights);
      const errors = shares.map((share, at) =>
        amount(total).times(weights[at]!).dividedBy(sumOf(ours)).minus(share).abs(),
      );
      for (const [at, share] of shares.entries()) {
        const takesRemainder = weights[at] !== '0.00' && sumOf(shares.slice(at + 1)).isZero();
        expect(share).to.match(/^\d+\.\d\d$/);
        expect(errors[at]!.lessThanOrEqualTo(takesRemainder ? '0.055' : '0.005')).to.equal(true);
      }
      const stored = monthsOf(ours).map(({ month }) => ({
        ...later,
        billed: bills.find((bill) => bill.billYearMonth === month) ?? null,
      }));
      expect(resultOf(billOf(total), stored)).to.equal('UNCHANGED');
      return [
        theirs === null && 'equal to ours',
        errors.some((one) => one.greaterThan('0.005')) && 'with rounding',
        ours.includes(null) && 'partly leased',
      ];
    });
  });
});
