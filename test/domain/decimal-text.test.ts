import { expect } from 'chai';
import * as fc from 'fast-check';
import { platformBillsBody } from '../../src/api/ledger/platform-bills.ts';
import { tolerance } from '../../src/api/partners/partners.ts';
import { paymentResultsBody } from '../../src/api/payments/results/order-results.ts';
import {
  AMOUNT_PATTERN,
  centsOf,
  centsText,
  findCents,
  PRICE_PATTERN,
  RATIO_PATTERN,
  toCents,
  toDecimals,
} from '../../src/domain/decimal-text.ts';

describe('decimals as written', () => {
  const amounts: [text: string, normalised: string | null][] = [
    ['0', '0.00'],
    ['100', '100.00'],
    ['100.0', '100.00'],
    ['100.00', '100.00'],
    ['100.5', '100.50'],
    ['007.5', '7.50'],
    ['00', '0.00'],
    ['0.01', '0.01'],
    ['9999999999999999.99', '9999999999999999.99'],
    ['10000000000000000', null],
    ['12345678901234567', null],
    ['1.005', null],
    ['-1', null],
    ['-0', null],
    ['+1', null],
    ['1e2', null],
    ['1E2', null],
    ['1.', null],
    ['.5', null],
    [' 1', null],
    ['1 ', null],
    ['1\n', null],
    ['1,00', null],
    ['1_000', null],
    ['', null],
    ['NaN', null],
    ['Infinity', null],
    ['0x10', null],
    ['１００', null],
    ['٣', null],
  ];
  for (const [text, normalised] of amounts) {
    it(`DEC-17 DEC-1 amount ${JSON.stringify(text)} is ${normalised ?? 'refused'}`, () => {
      expect(AMOUNT_PATTERN.test(text) ? toDecimals(text, 2) : null).to.equal(normalised);
    });
  }

  const ratios: [string, boolean][] = [
    ['0', true],
    ['1', true],
    ['0.85', true],
    ['0.123456', true],
    ['1.000000', true],
    ['0.1234567', false],
    ['1.000001', false],
    ['2', false],
    ['00.5', false],
    ['-0.5', false],
    ['5e-1', false],
  ];
  for (const [text, right] of ratios) {
    it(`DEC-1 share ratio ${text} is ${right ? 'accepted' : 'refused'}`, () => {
      expect(RATIO_PATTERN.test(text)).to.equal(right);
    });
  }

  it('DEC-1 a unit price has at most twelve digits and six decimals', () => {
    expect(PRICE_PATTERN.test('999999999999.999999')).to.equal(true);
    expect(PRICE_PATTERN.test('1000000000000')).to.equal(false);
    expect(PRICE_PATTERN.test('0.1234567')).to.equal(false);
  });

  it('DEC-1 a missing amount counts as 0, but a text that is no amount never does', () => {
    expect([null, '7', '-7.5', '0.05'].map(centsOf)).to.deep.equal([0n, 700n, -750n, 5n]);
    for (const text of ['', 'abc', '1,200.00', '1.005', '6217009900045600109']) {
      expect(findCents(text), text).to.equal(null);
      expect(() => centsOf(text), text).to.throw(/^Broken assumption: a text is not an amount$/);
    }
  });

  it('DEC-17 cents can be converted to text and back', async () => {
    await fc.assert(
      fc.property(fc.bigInt({ min: 0n, max: 10n ** 24n }), (cents) => {
        expect(toCents(centsText(cents))).to.equal(cents);
      }),
    );
  });

  it('DEC-17 the notation of an amount does not change the content', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.integer({ min: 0, max: 9 }), fc.nat({ max: 5 }), (whole, tenth, zeros) => {
        const padded = '0'.repeat(zeros) + whole;
        expect(toDecimals(`${padded}.${tenth}`, 2)).to.equal(toDecimals(`${whole}.${tenth}0`, 2));
      }),
    );
  });

  it('DEC-1 DEC-6 DEC-17 our own bills, payments and tolerances have the same limits as pushed amounts', () => {
    const bill = { platformStationId: '1', billYearMonth: '2026-01' };
    const payment = { eventId: 'paid', outcome: 'PAID', orderBillId: '1', paidTime: '2026-02-01T00:00:00Z' };
    /** Sends the amount in seven fields: five of our bill, the tolerance and a payment. Undefined means refused. */
    const read = (amount: string) => {
      const [paid] =
        paymentResultsBody.safeParse({ paymentOrderVersionId: '1', results: [{ ...payment, amount }] }).data
          ?.results ?? [];
      const ofOurBill = (
        ['rent', 'settlementAmount', 'preRent', 'freezeAmount', 'deductionAmount'] as const
      ).map(
        (name) =>
          platformBillsBody.safeParse({ partnerOrgId: '1', bills: [{ ...bill, rent: '1', [name]: amount }] })
            .data?.bills[0]?.[name],
      );
      return [
        ...ofOurBill,
        tolerance.safeParse(amount).data,
        paid?.outcome === 'PAID' ? paid.amount : undefined,
      ];
    };
    for (const [text, stored] of [
      ['100', '100.00'],
      ['0.01', '0.01'],
      ['9999999999999999.99', '9999999999999999.99'],
    ] as const)
      expect(read(text)).to.deep.equal(Array(7).fill(stored));
    for (const text of ['10000000000000000', '0.001', '-1', '+1', '1e2', ' 1'])
      expect(read(text), text).to.deep.equal(Array(7).fill(undefined));
  });
});
