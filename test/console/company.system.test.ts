/**
 * Two clerks and a cashier take a company from an empty database through two months, in Chinese and in a real browser.
 * `ROOFTALLY_TEST_SCREENSHOTS=<folder>` saves each step in both languages.
 */
import { expect } from 'chai';
import { noteFigure } from '../support/run/figures.ts';
import { FULL_RUN, sizeOf } from '../support/run/full-run.ts';
import { type CompanySize, DECEMBER, expectedReceipts, JANUARY } from './company/company.ts';
import { runMonth } from './company/month.ts';
import { expectShortPages } from './company/pages.ts';
import { setUp } from './company/set-up.ts';
import { openTeam, type Team } from './company/team.ts';

const CLICKS_MAX = 60;
/** On each day, the previous month's bank statements are signed off, and its bills are paid. */
const DAYS = ['2026-01-08', '2026-02-06', '2026-03-06'];

const sumOf = (values: Record<string, number>) =>
  Object.values(values).reduce((sum, value) => sum + value, 0);

describe('console: two months of a company with three banks and four partners', function () {
  this.timeout(sizeOf({ short: 20, full: 120 }) * 60_000);
  let team: Team | undefined;

  async function closeTeam(): Promise<void> {
    await team?.close();
    team = undefined;
  }
  afterEach(closeTeam);

  /** @returns the clicks of each step in the second month */
  async function runTwoMonths(size: CompanySize): Promise<Record<string, number>> {
    team = await openTeam(size, DAYS);
    await setUp(team);
    await runMonth(team, DECEMBER);
    const name = `${size.roofs} roofs and ${size.companies} companies`;
    noteFigure(`clicks of the set-up and the first month, ${name}`, String(team.counted.clicks));
    const clicks = await runMonth(team, JANUARY);
    const steps = Object.entries(clicks).map((step) => step.join(' '));
    noteFigure(`clicks of the second month, ${name}`, `${sumOf(clicks)}: ${steps.join(', ')}`);
    await expectBooksToAgree(team);
    await expectShortPages(team);
    expect(team.browserErrors.flat()).to.deep.equal([]);
    expect(sumOf(clicks), steps.join(', ')).to.be.within(1, CLICKS_MAX);
    await closeTeam();
    return clicks;
  }

  if (FULL_RUN)
    it('CON-63 the second month takes the same clicks with 20 companies as with 5', async () => {
      const withTwenty = await runTwoMonths({ roofs: 1_500, companies: 20 });
      expect(await runTwoMonths({ roofs: 300, companies: 5 })).to.deep.equal(withTwenty);
    });
  else
    it(`CON-63 CON-68 REC-14 each person receives the lease’s rent, and the second month takes at most ${CLICKS_MAX} clicks`, async () => {
      await runTwoMonths({ roofs: 60, companies: 3 });
    });
});

/** Both months are still signed off, and the payment journal has what the banks paid. */
async function expectBooksToAgree({ company, get }: Team): Promise<void> {
  type Months = { items: { month: string; accountId: string; state: string }[] };
  type Sheet = { summary: { figures: { journal: string } } };
  const { items } = await get<Months>('/bank-months?limit=100');
  for (const [at, billMonth] of [DECEMBER, JANUARY].entries()) {
    const accounts = items.filter(({ month }) => DAYS[at]!.startsWith(month));
    expect(accounts.map(({ state }) => state)).to.deep.equal(company.companies.map(() => 'SIGNED'));
    let paid = 0;
    for (const { accountId, month } of accounts) {
      const { summary } = await get<Sheet>(`/reconciliation?accountId=${accountId}&month=${month}`);
      paid -= Math.round(100 * Number(summary.figures.journal));
    }
    expect(paid, `the fen paid for ${billMonth}`).to.equal(sumOf(expectedReceipts(company, billMonth)));
  }
}
