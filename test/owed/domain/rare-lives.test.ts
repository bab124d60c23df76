/** Lives of a roof that random cases meet too seldom. Each must keep the promise of `purses.ts`. */
import { assertLife } from './purses.ts';
import { PLAIN, PROPOSALS, type Years } from './years.ts';

function live(
  terms: Years['terms'],
  lastChoice: number,
  months: readonly object[],
  opening: Years['opening'] = 0,
): void {
  assertLife({ terms, lastChoice, opening, months: months.map((one) => ({ ...PLAIN, ...one })) });
}

describe('the owners’ accounts, in rare lives', () => {
  it('OWE-6 a seller gives up a refund that turns out to be the buyer’s debt', () =>
    live(PROPOSALS, 0, [
      { deduction: 200 },
      { deduction: 200, newOwner: 3, handOver: { terms: PROPOSALS, takesOver: false }, clerk: 0 },
      ...[{ deduction: 200 }, {}, { clerk: 5 }, { clerk: 0 }, {}, {}],
    ]));

  it('OWE-6 a seller gives up an offset that turns out to be the buyer’s debt', () =>
    live(PROPOSALS, 5, [
      ...[
        { partner: 'underpays', clerk: 0 },
        { deduction: 200, clerk: 0 },
      ],
      {
        partner: 'silent',
        newOwner: 5,
        handOver: { terms: { ...PROPOSALS, basis: 'RENT' }, takesOver: false },
      },
      ...[{ deduction: 200, newOwner: 0 }, { clerk: 2 }, { newOwner: 0, clerk: 0 }, {}, { clerk: 4 }],
    ]));

  it('OWE-2 an order that a deduction displaces covers the rent of an earlier partner', () =>
    live(PROPOSALS, 0, [
      { rent: 180.83, partner: 'silent' },
      { handOver: { terms: { ...PROPOSALS, cycle: 'LAST_BILL' }, takesOver: true } },
      { correction: { monthsAgo: 2, rent: 56.97, isProposed: false }, bank: 'returns' },
      ...[{ rent: 150, bank: 'fails' }, { deduction: 200, clerk: 0 }, {}, {}],
    ]));

  it('OWE-6 a debt is not cut from RENT bills whose rent the next partner proposes', () =>
    live(
      { cycle: 'LAST_YEAR', basis: 'RENT', allowance: 0 },
      0,
      [{}, {}, {}, { handOver: { terms: PROPOSALS, takesOver: true }, clerk: 0 }],
      -120,
    ));

  for (const [basis, partner] of [
    ['PROPOSAL', 'honest'],
    ['RENT', 'silent'],
  ] as const)
    it(`OWE-2 a deduction lowers the ${basis} month that its partner has taken over, so "Pay it" is not held`, () =>
      live({ cycle: 'LAST_QUARTER', basis, allowance: 0 }, 0, [
        { partner },
        {
          rent: 180.83,
          deduction: 200,
          handOver: { terms: { ...PROPOSALS, cycle: 'LAST_YEAR' }, takesOver: true },
        },
        { partner: 'silent' },
      ]));

  it('OWE-6 a month that was offset, and whose rest was then waived, is lowered', () =>
    live({ ...PROPOSALS, basis: 'RENT' }, 0, [
      ...[{ deduction: 200 }, { rent: 180.83, partner: 'silent' }, { newOwner: 0 }, {}, { clerk: 2 }, {}],
      { correction: { monthsAgo: 5, rent: 56.97, isProposed: false } },
    ]));

  it('OWE-4 money that the right owner’s displaces covers its own owner’s rent', () =>
    live({ cycle: 'LAST_QUARTER', basis: 'RENT', allowance: 0 }, 1, [
      ...[{}, {}, { freeze: 40, newCompany: true }, { clerk: 0 }, { clerk: 0 }],
      ...[{ deduction: 10, newOwner: 5 }, { clerk: 0 }, { rent: 150, deduction: 200 }, {}],
      { correction: { monthsAgo: 4, rent: 56.97, isProposed: false }, bank: 'returns' },
      ...[{ handOver: { terms: { ...PROPOSALS, basis: 'RENT' }, takesOver: false } }, {}, {}],
    ]));
});
