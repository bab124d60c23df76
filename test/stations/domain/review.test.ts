import { expect } from 'chai';
import * as fc from 'fast-check';
import { addDays, addMonths } from '../../../src/domain/month.ts';
import { faultOfRows, type PlanRow, rentOfMonth } from '../../../src/domain/rent-plans/rent-plan.ts';
import { findMissingRoofs } from '../../../src/domain/stations/review/absent-roofs.ts';
import { applyLeaseAnswers, compareLeases, type Leases } from '../../../src/domain/stations/review/leases.ts';
import { assertPromise } from '../../support/run/promises.ts';

const STATION = { id: '1', stationNo: 'A1', householdName: '张三' };

/** `2022-05 36 2047-05`: 40 panels at 36 yuan, from the first month until before the second. */
function rowsOf(text: string): PlanRow[] {
  const words = text.split(' ');
  return words.flatMap((price, at): PlanRow | [] => {
    if (at % 2 === 0 || price === 'gap') return [];
    const days = { firstDay: `${words[at - 1]}-01`, lastDay: addDays(`${words[at + 1]}-01`, -1) };
    return { ...days, unit: 'PANEL_YEAR', price, panels: 40 };
  });
}

function leasesOf(rows: readonly PlanRow[], written: readonly PlanRow[]): Leases {
  return { stored: { rows, billFromMonth: '2026-11' }, written, currentMonth: '2027-01' };
}

describe('stations: a lease that differs from the books', () => {
  const PLAIN = '2022-05 36 2047-05';
  const RAISED = '2022-05 36 2026-12 39 2047-05';
  const STEPPED = '2022-05 36 2032-05 30 2047-05';

  it('CHG-5 says that a ledger with one price would remove a future step', () => {
    const findingOf = (stored: string) =>
      compareLeases(STATION, leasesOf(rowsOf(stored), rowsOf('2022-05 44 2047-05')))[0]!.finding.en;
    expect(findingOf(STEPPED)).to.include('lacks the stored price step that begins on 2032-05-01');
    expect(findingOf(RAISED)).not.to.include('step');
  });

  // The books, the file, the questions with their effects, and the plan if the file is right (default: the file's).
  for (const [what, stored, written, asked, result = written] of [
    ['the same lease', STEPPED, STEPPED, ''],
    ['another price', PLAIN, '2022-05 39 2047-05', 'OTHER_TERMS 30.00'],
    ['the present price after a change', RAISED, '2022-05 39 2047-05', '', RAISED],
    ['the price before a change', RAISED, PLAIN, 'OTHER_TERMS -20.00'],
    [
      'a third price after a change',
      RAISED,
      '2022-05 42 2047-05',
      'OTHER_TERMS 20.00',
      '2022-05 36 2026-12 42 2047-05',
    ],
    ['the price of a distant step', STEPPED, '2022-05 30 2047-05', 'OTHER_TERMS -60.00'],
    ['an edited past step', RAISED, '2022-05 39 2026-12 39 2047-05', 'OTHER_TERMS 10.00'],
    ['a moved step', RAISED, '2022-05 36 2026-11 39 2047-05', 'OTHER_TERMS 10.00'],
    ['only a new step', PLAIN, '2026-12 39 2047-05', 'OTHER_TERMS 20.00', RAISED],
    ['a gap', PLAIN, '2022-05 36 2026-12 gap 2027-01 36 2047-05', 'OTHER_TERMS -120.00'],
    ['a later start', '2026-11 36 2051-11', '2026-12 36 2051-12', 'OTHER_START -120.00'],
    [
      'an earlier start and an end',
      '2026-12 36 2051-12',
      '2026-11 36 2027-01',
      'OTHER_START 120.00,LEASE_ENDS -120.00',
    ],
    ['a price and an end', PLAIN, '2022-05 39 2027-01', 'OTHER_TERMS 20.00,LEASE_ENDS -120.00'],
    [
      'an end after a change',
      RAISED,
      '2022-05 39 2027-01',
      'LEASE_ENDS -130.00',
      '2022-05 36 2026-12 39 2027-01',
    ],
    ['a lease that was ended', '2022-05 36 2026-12', STEPPED, 'LEASE_RUNS_ON 240.00'],
    ['a renewal', '2022-05 36 2026-12', '2026-12 39 2047-05', 'LEASE_RUNS_ON 260.00', RAISED],
  ] as const)
    it(`CHG-5 CHG-6 ${what}: ${asked || 'no question'}`, () => {
      const leases = leasesOf(rowsOf(stored), rowsOf(written));
      const doubts = compareLeases(STATION, leases);
      expect(doubts.map((one) => `${one.question.code} ${one.difference!.effect}`).join()).to.equal(asked);
      const answering = (at: number) =>
        applyLeaseAnswers(
          leases,
          doubts.map((one) => ({ ...one, answer: one.question.options.at(at)!.value })),
        );
      expect(answering(0)).to.deep.equal(rowsOf(result));
      expect(answering(-1)).to.deep.equal(rowsOf(stored));
    });

  for (const [stored, price, asked, rents] of [
    ['2022-05 36 2026-12 48 2047-05', 36, 'panelPrice,panels', '160.00,200.00,200.00'],
    ['2022-05 36 2027-06 48 2047-05', 48, 'panels', '120.00,150.00,200.00'],
  ] as const)
    it(`CHG-5 keeps the stored prices when only the panels change, and the file says ${price}`, () => {
      const before = rowsOf(`2022-05 ${price} 2047-05`);
      const leases = leasesOf(
        rowsOf(stored),
        before.map((row) => ({ ...row, panels: 50 })),
      );
      const doubts = compareLeases(STATION, leases);
      expect(doubts.map((one) => one.difference!.field).join()).to.equal(asked);
      const rows = applyLeaseAnswers(leases, [{ ...doubts.at(-1)!, answer: 'from', when: '2027-01-01' }]);
      expect(['2026-12', '2027-01', '2027-06'].map((month) => rentOfMonth(rows, month)).join()).to.equal(
        rents,
      );
      const valuesOf = (own: Leases) => compareLeases(STATION, own).map((one) => one.difference!.after);
      expect(valuesOf(leasesOf(rows, leases.written))).to.deep.equal(
        valuesOf(leasesOf(rowsOf(stored), before)),
      );
    });

  it('CHG-5 keeps the rent before each change from a date, and does not ask about that change again', () => {
    const month = fc.integer({ min: 0, max: 20 }).map((count) => addMonths('2026-01', count));
    const change = fc.record({ month, price: fc.constantFrom(30, 36, 39), later: fc.constantFrom(30, 36) });
    const trial = {
      runs: 100,
      cases: fc.array(change, { minLength: 1, maxLength: 5 }),
      percentsMin: { changed: 45 },
    };
    return assertPromise('changes from a date', trial, (changes) => {
      let rows: readonly PlanRow[] = rowsOf(STEPPED);
      return changes.map(({ month, price, later }) => {
        const leases = leasesOf(rows, rowsOf(`2022-05 ${price} 2032-05 ${later} 2047-05`));
        const doubts = compareLeases(STATION, leases);
        if (doubts.length === 0) return null;
        rows = applyLeaseAnswers(
          leases,
          doubts.map((one) => ({ ...one, answer: 'from', when: `${month}-01` })),
        );
        expect(faultOfRows(rows)).to.equal(null);
        for (let one = '2025-12'; one < '2028-01'; one = addMonths(one, 1))
          expect(rentOfMonth(rows, one)).to.equal(
            rentOfMonth(one < month ? leases.stored.rows : leases.written, one),
          );
        expect(compareLeases(STATION, leasesOf(rows, leases.written))).to.deep.equal([]);
        return 'changed';
      });
    });
  });
});

describe('stations: the roofs that a ledger lacks', () => {
  // A roof is named by its partner, its project company and a digit.
  for (const [what, inFile, others, missing] of [
    ['a partner’s ledger', 'Ax1 Ax2', 'Ax3 Bx1', 'Ax3'],
    ['half of a partner’s roofs', 'Ax1 Ax2', 'Ax3 Ax4', ''],
    ['a project company’s ledger', 'Ax1 Bx1', 'Bx2 Ay1 Ay2 By1', 'Bx2'],
    ['the whole ledger without a small partner', 'Ax1 Ax2 By1', 'Cz1', 'Cz1'],
  ] as const)
    it(`CHG-10 ${what} lacks ${missing || 'none'}`, () => {
      const running = `${inFile} ${others}`
        .split(' ')
        .map((id) => ({ id, partnerOrgId: id[0]!, projectCompanyId: id[1]! }));
      expect(findMissingRoofs(running, ({ id }) => inFile.includes(id)).join()).to.equal(missing);
    });
});
