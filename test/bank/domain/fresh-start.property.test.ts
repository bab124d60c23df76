/** The statements before a fresh start are not read, so they must not matter. */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { coverageOf, findFreshStart, findUncoveredDay } from '../../../src/domain/bank/coverage.ts';
import { centsText } from '../../../src/domain/decimal-text.ts';
import { addDays } from '../../../src/domain/month.ts';
import { assertPromise } from '../../support/run/promises.ts';

const dayNo = (number: number) => addDays('2026-01-01', number);
const rarely = (most: number) =>
  fc.oneof({ arbitrary: fc.constant(0), weight: 4 }, fc.integer({ min: -most, max: most }));

/** Files follow each other, but some overlap, leave a gap, or have a wrong balance. */
const accounts = fc.record({
  files: fc.array(
    fc.record({
      shift: rarely(20),
      length: fc.integer({ min: 0, max: 30 }),
      wrongOpening: rarely(2),
      wrongClosing: rarely(2),
      isPeriodStated: fc.constantFrom(0, 1),
    }),
    { minLength: 4, maxLength: 12 },
  ),
  lines: fc.array(fc.tuple(fc.nat(150), fc.integer({ min: -3, max: 3 })), { maxLength: 12 }),
  month: fc.constantFrom('2026-02', '2026-03', '2026-04'),
  lookBack: fc.integer({ min: 10, max: 60 }),
});

describe('bank: the fresh start of an account’s statements', () => {
  it('REC-3 the statements from a fresh start give the same balances and gaps as all statements', () =>
    assertPromise(
      'fresh starts',
      { runs: 1_500, cases: accounts, percentsMin: { shortened: 20, 'earlier fault': 8, 'later fault': 8 } },
      ({ files, lines, month, lookBack }) => {
        const days = lines.map(([at, cents]) => ({ day: dayNo(at), cents: BigInt(cents) }));
        const balanceBefore = (day: number, error: number) =>
          centsText(BigInt(lines.reduce((sum, [at, cents]) => sum + (at < day ? cents : 0), error)));
        let next = 0;
        const all = files.map(({ shift, length, wrongOpening, wrongClosing, isPeriodStated }) => {
          const first = next + shift;
          next = first + length + 1;
          const period = { firstDay: dayNo(first), lastDay: dayNo(next - 1), isPeriodStated };
          return {
            ...period,
            opening: balanceBefore(first, wrongOpening),
            closing: balanceBefore(next, wrongClosing),
          };
        });
        const firstDay = `${month}-01`;
        const sinceDay = addDays(firstDay, -lookBack);
        const start = findFreshStart(
          all.filter(({ lastDay }) => lastDay >= sinceDay),
          sinceDay,
          firstDay,
        );
        if (start === null) return [];
        const recent = all.filter((one) => one.firstDay >= start);
        const recentDays = days.filter(({ day }) => day >= start);
        const coverage = coverageOf(month, '2027-01-01', all, days);
        expect(coverageOf(month, '2027-01-01', recent, recentDays)).to.deep.equal(coverage);
        const period = { firstDay, lastDay: addDays(firstDay, 45) };
        expect(findUncoveredDay(period, recent, recentDays)).to.equal(findUncoveredDay(period, all, days));
        return [
          recent.length < all.length && 'shortened',
          findUncoveredDay({ firstDay: all[0]!.firstDay, lastDay: start }, all, days) !== null &&
            'earlier fault',
          Boolean(coverage?.differences.length) && 'later fault',
        ];
      },
    ));
});
