import { expect } from 'chai';
import { findPaidOwner, type RoofPeople } from '../../../src/domain/bank/paid-owner.ts';

const first = (ownerName: string) => ({ ownerId: '0', ownerName });
const second = (ownerName: string) => ({ ownerId: '7', ownerName });

describe('bank: whose income a payment is', () => {
  // The father died in March, and his heir sold the roof from July on.
  const people: RoofPeople = {
    owners: [first('Heir'), second('Buyer')],
    sales: [{ id: '7', fromMonth: '2026-07' }],
    deaths: [{ ...first('Father'), day: '2026-03-10' }],
    cardholders: [first('Aunt'), second('Aunt'), first('Uncle')],
  };

  for (const [holder, months, day, owner] of [
    ['Father', '2026-02', '2026-03-12', 'Father'],
    ['Heir', '2026-01', '2026-02-05', 'Father'],
    ['Heir', '2026-02', '2026-04-05', 'Heir'],
    ['Heir', '2026-07', '2026-08-05', 'Heir'],
    ['Uncle', '2026-07', '2026-08-05', 'Heir'],
    ['Aunt', '2026-05 2026-06', '2026-08-05', 'Heir'],
    ['Aunt', '2026-07', '2026-08-05', 'Buyer'],
    ['Aunt', '2026-06 2026-07', '2026-08-05', 'nobody'],
    ['Stranger', '2026-07', '2026-08-05', 'nobody'],
  ] as const)
    it(`REG-14 ${months}, paid to ${holder} on ${day}, is listed for ${owner}`, () => {
      expect(findPaidOwner(people, { holder, months, day })?.ownerName ?? 'nobody').to.equal(owner);
    });
});
