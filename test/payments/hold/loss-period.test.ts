import { expect } from 'chai';
import { findUnprovedDay, lastDayToProve } from '../../../src/domain/payments/hold/loss-period.ts';

const april = (day: number) => `2026-04-${String(day).padStart(2, '0')}`;
const statement = (first: number, last: number, uploaded: number, balance = '100.00') => ({
  firstDay: april(first),
  lastDay: april(last),
  uploadDay: april(uploaded),
  opening: balance,
  closing: balance,
  isPeriodStated: 1,
});

describe('the days that bank statements must prove after a loss', () => {
  it('HLD-7 they end nine days after the hold began in Shanghai', () => {
    expect(lastDayToProve('2026-04-05T16:00:00.000Z')).to.equal(april(15));
  });

  const cases = [
    ['no statement', [], 5],
    ['a statement of the first day, uploaded on that day', [statement(1, 5, 5)], 5],
    ['a statement that ends too early', [statement(1, 10, 20)], 11],
    ['a statement that was uploaded on the last day', [statement(1, 15, 15)], 15],
    ['a statement whose stated period had not ended', [statement(1, 30, 8)], 8],
    ['a statement that was uploaded after the last day', [statement(1, 15, 16)], null],
    [
      'an unfinished day whose balance the next statement continues',
      [statement(1, 15, 15), statement(16, 17, 18)],
      null,
    ],
    ['an unfinished day that lacks a debit', [statement(1, 15, 15), statement(16, 17, 18, '40.00')], 15],
  ] as const;
  for (const [name, statements, day] of cases)
    it(`HLD-7 the first unproved day with ${name}`, () => {
      const period = { firstDay: april(5), lastDay: april(15) };
      expect(findUnprovedDay(period, statements, [])).to.equal(day && april(day));
    });
});
