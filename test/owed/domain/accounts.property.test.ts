/** The promises of the owners' accounts over the life of a station. */

import { expect } from 'chai';
import { calculateAccounts } from '../../../src/domain/owed/accounts.ts';
import { carryMonths, withCarried } from '../../../src/domain/owed/carry.ts';
import type { Carried, RoofBooks } from '../../../src/domain/owed/roof-books.ts';
import { monthOf } from '../../ledger/domain/memory-station.ts';
import { assertPromise } from '../../support/run/promises.ts';
import { assertAnyClerk } from './any-clerk.ts';
import { assertPurses } from './purses.ts';
import { anyYears, FIRST, Life } from './years.ts';

describe('the owners’ accounts, over any years', () => {
  it('OWE-1 OWE-2 OWE-4 OWE-5 OWE-6 each account is its owner’s true rent less purse, and the clerk’s work evens it', () =>
    assertPurses(200, 14)).timeout(180_000);

  it('OWE-14 VER-20 STM-10 whatever a clerk does, no list exceeds the known rent, and the statement leads to the accounts', () =>
    assertAnyClerk(150)).timeout(180_000);

  it('OWE-9 carried months give the open items of all months', () =>
    assertPromise(
      'carried accounts',
      { runs: 200, cases: anyYears(12), percentsMin: { carried: 25, rounding: 1 } },
      (years) => {
        const rounds = years.lastChoice < 2;
        const life = new Life({ ...years, terms: { ...years.terms, allowance: rounds ? 1 : 0 } });
        const seen: string[] = [];
        let carried: Carried | null = null;
        life.onChange = (month) => {
          if (carried !== null && monthOf(month) <= carried.toMonth) carried = null;
        };
        // The month of a rounding is not carried.
        const openItemsOf = (books: RoofBooks) =>
          calculateAccounts(books).accounts[0]!.openItems.map((one) =>
            one.reason === 'ROUNDING' ? one.amount : one,
          );
        for (const [at, month] of years.months.entries()) {
          const partner = at % 4 === 3 ? month.partner : rounds ? 'rounds' : 'honest';
          life.play(FIRST + at, {
            ...month,
            partner,
            newOwner: null,
            handOver: null,
            newCompany: null,
            clerk: null,
          });
          const all = life.roof.books();
          const open = carried === null ? all : withCarried(all, carried);
          // A carried rounding may stand in another part.
          if (Number(open.carried?.balance ?? 0) === 0 && !seen.includes('rounding'))
            expect(openItemsOf(open)).to.have.deep.members(openItemsOf(all));
          expect(calculateAccounts(open).accounts[0]!.balance).to.equal(
            calculateAccounts(all).accounts[0]!.balance,
          );
          if (open.carried !== null)
            seen.push('carried', Number(open.carried.balance) === 0 ? 'even' : 'rounding');
          carried = carryMonths(open, calculateAccounts(open));
        }
        return seen;
      },
    ));
});
