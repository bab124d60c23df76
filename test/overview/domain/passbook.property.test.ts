/** The passbook beside the owners' accounts, over the life of a station. */
import { expect } from 'chai';
import { moneyText, sumOf } from '../../../src/domain/money.ts';
import { passbookOf } from '../../../src/domain/overview/passbook.ts';
import { calculateAccounts } from '../../../src/domain/owed/accounts.ts';
import { REASONS_OF_RENT } from '../../../src/domain/owed/owed-words.ts';
import { anyYears, FIRST, Life, PLAIN, PROPOSALS, type Years } from '../../owed/domain/years.ts';
import { assertPromise } from '../../support/run/promises.ts';

const isOwed = (kind: string) => REASONS_OF_RENT.some((reason) => reason === kind);
const total = (all: readonly { amount: string }[]) => moneyText(sumOf(all.map((one) => one.amount)));

/** @returns the kinds of all entries */
function assertPassbooks(years: Years) {
  const life = new Life(years);
  return years.months.flatMap((played, at) => {
    life.play(FIRST + at, played);
    const books = life.roof.books();
    const accounts = calculateAccounts(books);
    const sources = { books, accounts, sent: new Map(), obstacles: new Map(), currentMonth: '2099-01' };
    return accounts.months.flatMap((of) => {
      const { entries } = passbookOf(sources, of)!;
      const rents = accounts.rents.filter(({ month }) => month === of.month);
      const openItems = accounts.accounts
        .flatMap((account) => account.openItems)
        .filter(({ month, reason }) => month === of.month && isOwed(reason));
      expect(total(entries)).to.equal(total(rents.map((one) => ({ amount: moneyText(one.amount) }))));
      expect(total(entries.filter(({ kind }) => isOwed(kind)))).to.equal(total(openItems));
      return entries.map(({ kind }) => kind);
    });
  });
}

describe('a passbook, over any years', () => {
  it('ROF-5 a month’s entries add up to its rent, and its unpaid ones to the open items of the accounts', () =>
    assertPromise(
      'passbooks',
      { runs: 60, cases: anyYears(12), percentsMin: { PAID: 50, NOT_PROPOSED: 10 } },
      assertPassbooks,
    ));

  it('ROF-5 a month shows money that a later partner’s books give back to its owner', () => {
    const handOver = { terms: PROPOSALS, takesOver: false };
    const correction = { monthsAgo: 0, rent: 56.97, isProposed: false };
    const months = [
      { deduction: 200 },
      { newOwner: 3, handOver, correction },
      { deduction: 200, correction, clerk: 0 },
      {},
      { handOver },
    ].map((one) => ({ ...PLAIN, ...one }));
    assertPassbooks({ terms: PROPOSALS, opening: 0, lastChoice: 0, months: months as Years['months'] });
  });
});
