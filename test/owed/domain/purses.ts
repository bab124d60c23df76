/** The promise of the owners' accounts, for `npm test` and for the longer run. */

import { expect } from 'chai';
import { coverRents } from '../../../src/domain/owed/cover.ts';
import { assertPromise } from '../../support/run/promises.ts';
import { anyYears, FIRST, Life, type Years } from './years.ts';

/** The share of the cases that must have each situation, in percent. */
const PERCENTS_MIN = {
  'a late sale': 5,
  'a handover': 15,
  PAY: 20,
  DIVIDE: 2,
  SETTLED: 1,
  PAY_RIGHT_OWNER: 1,
  REFUNDED: 3,
  GIVEN_UP: 20,
};

export function assertPurses(runs: number, monthsMax: number): Promise<void> {
  const trial = { runs, cases: anyYears(monthsMax), percentsMin: PERCENTS_MIN };
  return assertPromise('purses of persons', trial, assertLife);
}

/** @returns the situations that the life has had */
export function assertLife(years: Years): string[] {
  const life = new Life(years);
  const balances = () =>
    Object.fromEntries(life.roof.accounts().map((one) => [one.ownerId, Number(one.balance)]));
  life.onOrder = ({ id, partnerOrgId, month }) => {
    const { left, isByRent } = coverRents(life.roof.books()).sources.find((one) => one.id === id)!;
    const { allowance } = life.roof.mappings.find((one) => one.partnerOrgId === partnerOrgId)!;
    // The check of proposals counts only the deductions of the partner's bills (AMT-4).
    const isOursOnly = years.months.some(({ partner, deduction }) => partner === 'silent' && deduction > 0);
    if (!isByRent && !isOursOnly)
      expect(left.toNumber(), `the order of ${month} finds no rent`).to.be.at.most(Number(allowance));
  };
  for (const [at, month] of years.months.entries()) life.play(FIRST + at, month);
  life.comeToRest(FIRST + years.months.length - 1);
  expect(balances(), 'at rest').to.deep.equal(life.trueBalances());

  life.workOffInbox(years.lastChoice);
  expect(balances(), 'after the clerk’s work').to.deep.equal(life.trueBalances());
  expect(life.listOpenWork(), 'open work').to.deep.equal([]);
  // A bill whose month another partner has paid in part waits in the inbox for the approval of a second payment.
  const isHeldBack = life.roof.bills.some((one) => one.isBlocked && one.paymentStatus !== 'PAID');
  const unexplained = life.roof
    .accounts()
    .flatMap(({ openItems }) => openItems)
    .filter(
      ({ reason, workMonth }) =>
        reason !== 'ROUNDING' && workMonth === null && !(reason === 'BLOCKED' && isHeldBack),
    );
  expect(unexplained, 'parts that neither are rounding nor wait for a named month').to.deep.equal([]);
  return [...life.seen];
}
