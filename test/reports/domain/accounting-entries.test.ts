/** The accounting entries of one station. Our rent is 100 a month from July. */
import { expect } from 'chai';
import { amount, sumOf } from '../../../src/domain/money.ts';
import { coverRents } from '../../../src/domain/owed/cover.ts';
import { listRoofEntries } from '../../../src/domain/reports/accounting-entries.ts';
import { entryOfJournal, sumPeriods } from '../../../src/domain/reports/accounting-figures.ts';
import { AnyClerk, anyActions } from '../../owed/domain/any-clerk.ts';
import { MemoryRoof } from '../../owed/domain/memory-roof.ts';
import { assertPromise } from '../../support/run/promises.ts';

function figuresOf(roof: MemoryRoof, month = '2025-07') {
  const entries = listRoofEntries(roof.books(), true);
  return sumPeriods(
    entries.map((one) => ({ ...one, projectCompanyId: '1' })),
    month,
  );
}

describe('reports: accounting entries', () => {
  const VERDICTS = [
    [null, '0.00'],
    ['UNQUALIFIED', '0.00'],
    ['PLATFORM', '0.00'],
    ['PARTNER', '30.00'],
  ] as const;
  for (const [verdict, differences] of VERDICTS)
    it(`RPT-5 a bill of 130 with the verdict ${verdict} has an accepted difference of ${differences}`, () => {
      const roof = new MemoryRoof({ basis: 'RENT', cycle: null }).plan(7, 100).push(7, { rent: 130 });
      if (verdict !== null) roof.judge(7, verdict);
      expect(figuresOf(roof).ofMonth).to.include({ ourRent: '100.00', differences });
    });

  it('RPT-5 a quarter’s proposal is no difference, and each month has its own rent', () => {
    const { ofMonth, yearToDate } = figuresOf(new MemoryRoof().propose([0, 0, 300]), '2025-09');
    expect(ofMonth).to.include({ ourRent: '100.00', differences: '0.00', netRent: '100.00' });
    expect(yearToDate).to.include({ ourRent: '300.00', differences: '0.00', netRent: '300.00' });
  });

  it('RPT-5 a waiver counts only as far as the month still has rent', () => {
    const roof = new MemoryRoof().propose([0, 0, 0]);
    roof.decide('GIVEN_UP', '0', { amount: '100.00' });
    expect(figuresOf(roof).ofMonth).to.include({ waivers: '100.00', netRent: '0.00' });
    expect(figuresOf(roof.plan(7, 80)).ofMonth).to.include({ waivers: '80.00', netRent: '0.00' });
  });

  it('RPT-6 a reversal lowers the payments, and money that came back lowers the net amount', () => {
    const lines = {
      PAID: '500.00',
      REVERSED: '-100.00',
      EARLIER: '50.00',
      RETURNED: '-30.00',
      REFUNDED: '-5.00',
    };
    const entries = Object.entries(lines).map(([kind, sum]) => ({
      ...entryOfJournal(kind as keyof typeof lines, sum),
      ...{ projectCompanyId: '1', month: '2025-07' },
    }));
    expect(sumPeriods(entries, '2025-07').ofMonth).to.include({
      ...{
        payments: '400.00',
        earlierPayments: '50.00',
        returns: '30.00',
        refunds: '5.00',
        netPaid: '415.00',
      },
    });
  });

  it('RPT-5 whatever clerks do, net rent and write-offs less the money paid are the owners’ balances', () =>
    assertPromise(
      'accounting entries of any clerk',
      { runs: 60, cases: anyActions(20), percentsMin: { 'a waiver': 1, 'a write-off': 1 } },
      (actions) => {
        const clerk = new AnyClerk(actions);
        clerk.act();
        const { roof } = clerk;
        const books = roof.books();
        const { netRent, waivers, writeOffs } = figuresOf(roof).yearToDate;
        // A payment for a rent-based month that never had a bill stays outside the accounts (OWE-1).
        const { months } = coverRents(books);
        const isCounted = (one: (typeof books.payments)[number]) =>
          actions.basis === 'PROPOSAL' ||
          one.hasLostOurBill ||
          [...months, ...books.bills].some(({ month }) => month === one.month);
        const paid = sumOf(
          books.payments.filter((one) => one.state === 'PAID' && isCounted(one)).map((one) => one.amount),
        );
        const refunded = books.decisions
          .filter(({ kind }) => kind === 'REFUNDED')
          .flatMap(({ parts }) =>
            parts.filter(({ reason }) => reason !== 'ADVANCE').map((part) => part.amount),
          );
        const expected = amount(netRent)
          .plus(writeOffs)
          .plus(actions.opening)
          .minus(paid)
          .plus(sumOf(refunded));
        expect(sumOf(roof.accounts().map(({ balance }) => balance)).toFixed(2)).to.equal(expected.toFixed(2));
        return [waivers !== '0.00' && 'a waiver', writeOffs !== '0.00' && 'a write-off'];
      },
    ));
});
