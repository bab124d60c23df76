import { expect } from 'chai';
import {
  eventMonth,
  isBillMonth,
  isMonth,
  monthRangeText,
  monthSpellings,
  shanghaiMonth,
} from '../../src/domain/month.ts';

const MARCH = Date.UTC(2026, 2, 15);
const APRIL = Date.UTC(2026, 3, 15);

describe('months', () => {
  it('a range of one month is that month, in both languages', () => {
    expect(monthRangeText('2027年1月', '2027年1月').zh).to.equal('2027年1月');
    expect(monthRangeText('January 2027', 'January 2027').en).to.equal('January 2027');
    expect(monthRangeText('2027年1月', '2027年3月').zh).to.equal('2027年1月至2027年3月');
    expect(monthRangeText('2027-01', '2027-03')).to.deep.equal({
      en: '2027-01 to 2027-03',
      zh: '2027-01 至 2027-03',
    });
  });

  it('DEC-2 a month has the form YYYY-MM and must exist', () => {
    for (const text of ['2026-01', '2026-12', '1999-09']) expect(isMonth(text), text).to.equal(true);
    for (const text of [
      '2026-00',
      '2026-13',
      '2026-1',
      '26-01',
      '2026/01',
      '2026-01 ',
      '2026-011',
      '',
      '２０２６-01',
    ])
      expect(isMonth(text), text).to.equal(false);
  });

  it('DEC-2 a month ends at midnight in Shanghai, eight hours before the end in UTC, in summer and in winter', () => {
    for (const month of [0, 6]) {
      const midnight = Date.UTC(2026, month, 31, 16);
      expect(shanghaiMonth(midnight - 1)).to.equal(`2026-0${month + 1}`);
      expect(shanghaiMonth(midnight)).to.equal(`2026-0${month + 2}`);
    }
    expect(shanghaiMonth(Date.UTC(2026, 11, 31, 16)), 'and a year').to.equal('2027-01');
  });

  // `eventMonth` takes times in milliseconds since 1970, and returns the Shanghai month of the first valid one. A time
  // is valid if it is a whole number and lies in the years 2000 to 2099, in UTC.
  const order: [what: string, candidates: Parameters<typeof eventMonth>[0], month: string | null][] = [
    ['the first candidate, if it is valid', [MARCH, APRIL], '2026-03'],
    ['as text too', [String(MARCH), APRIL], '2026-03'],
    ['the second, if the first is missing', [null, APRIL], '2026-04'],
    ['the third, if the others are invalid', [0, '3801234567890123456', APRIL], '2026-04'],
    ['none, if all are missing', [null, undefined, ''], null],
    ['none, if there are no candidates', [], null],
  ];
  for (const [what, candidates, month] of order) {
    it(`DIF-3 ${what}`, () => {
      expect(eventMonth(candidates)).to.equal(month);
    });
  }

  const bounds: [what: string, candidate: string | number, month: string | null][] = [
    ['the first instant of 2000', Date.UTC(2000, 0, 1), '2000-01'],
    ['the millisecond before it', Date.UTC(2000, 0, 1) - 1, null],
    ['the last of 2099 in UTC, which is 2100 in Shanghai', Date.UTC(2100, 0, 1) - 1, '2100-01'],
    ['the first instant of 2100', Date.UTC(2100, 0, 1), null],
    ['seconds instead of milliseconds', Math.floor(MARCH / 1000), null],
    ['microseconds', `${MARCH}000`, null],
    ['zero', '0', null],
    ['a negative number', String(-MARCH), null],
    ['half a millisecond', `${MARCH}.5`, null],
    ['words', 'yesterday', null],
    ['a date', '2026-03-15', null],
    ['not a number', Number.NaN, null],
    ['for ever', Number.POSITIVE_INFINITY, null],
  ];
  for (const [what, candidate, month] of bounds) {
    it(`DIF-3 ${what} is ${month ?? 'not valid'}`, () => {
      expect(eventMonth([candidate])).to.equal(month);
    });
  }

  it('DIF-3 the current time is never used', () => {
    expect(eventMonth([undefined, null, '', 'now'])).to.equal(null);
  });

  it('DEC-2 only valid months from 2010 to 2099 are recorded as the months of a push', () => {
    const sent = ['2009-12', '2010-01', '2026-13', '2099-12', '2100-01'];
    expect(sent.filter(isBillMonth)).to.deep.equal(['2010-01', '2099-12']);
  });

  it('a month is searched in each form that partners send by mistake, once', () => {
    expect(monthSpellings('2026-09')).to.include.members(['2026.9', '2026年09月']);
    expect(monthSpellings('2026-10')).to.have.members([
      '2026-10',
      '2026/10',
      '2026.10',
      '202610',
      '2026年10月',
      '2026-10-01',
    ]);
  });
});
