/** The cash forecast of single roofs. Today is in February 2026, and the rent is 100 a month unless a case says otherwise. */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { cutOffOf, PAYMENT_CYCLES } from '../../../src/domain/ledger/payment-terms.ts';
import { moneyText, sumOf } from '../../../src/domain/money.ts';
import { addDays, addMonths, monthsUpTo } from '../../../src/domain/month.ts';
import { rentOfMonth } from '../../../src/domain/rent-plans/rent-plan.ts';
import { addCashFigures, dueNowOf } from '../../../src/domain/reports/cash-figures.ts';
import {
  CashForecast,
  type ForecastMapping,
  type ForecastRoof,
} from '../../../src/domain/reports/cash-forecast.ts';
import { assertPromise } from '../../support/run/promises.ts';

const TODAY = '2026-02';
const PROPOSALS = [{ fromMonth: '2010-01', basis: 'PROPOSAL' }] as const;

const mappingOf = (terms: Partial<ForecastMapping> = {}): ForecastMapping => ({
  ...{ partnerOrgId: '1', projectCompanyId: 'A', companyChanges: [], paysItself: false },
  ...{ activeFromMonth: '2020-01', activeToMonth: null, cycle: 'LAST_MONTH', basisChanges: null },
  ...terms,
});
const priced = (price: string, firstDay = '2020-01-01', lastDay = '2045-12-31') =>
  ({ firstDay, lastDay, unit: 'MONTH', price, panels: null }) as const;
const planOf = (...rows: ReturnType<typeof priced>[]) => ({ rows, billFromMonth: '2026-01' });
type Item = ForecastRoof['openItems'][number];
const itemOf = (
  reason: Item['reason'],
  amount: number,
  dueMonth = TODAY,
  more: Partial<Item> = {},
): Item => ({
  ...{ ownerId: '0', partnerOrgId: '1', payingCompanyId: 'A', reason, dueMonth },
  ...{ amount: amount.toFixed(2), ...more },
});

function forecastOf(given: Partial<ForecastRoof>, today = TODAY) {
  const forecast = new CashForecast(today);
  const gap = forecast.addRoof({
    ...{ mappings: [mappingOf()], plan: planOf(priced('100')), billedMonths: [] },
    ...{ openItems: [], orders: [], ownerChanges: [], ...given },
  });
  const companies = forecast.listPayers();
  const total = addCashFigures(companies);
  /** The amount needed now, and then March to August. */
  const begins = (figures = total) => [figures.neededNow, ...figures.byMonth.slice(0, 6)].map(Number);
  return { gap, companies, total, begins };
}

describe('reports: cash forecast', () => {
  it('RPT-1 due rent is billed, blocked or not billed, and debts lower none of these', () => {
    const reasons = [
      ...['TO_PAY', 'TO_CHECK', 'BLOCKED', 'FROZEN', 'PAID_TO_OTHER_OWNER', 'NO_BILL', 'NOT_PROPOSED'],
    ] as Item['reason'][];
    const debts = (['PAID_TOO_MUCH', 'ADVANCE', 'ROUNDING'] as const).map((reason) => itemOf(reason, -7));
    const openItems = [...reasons.map((reason, at) => itemOf(reason, 2 ** at, '2025-06')), ...debts];
    expect(forecastOf({ plan: null, openItems }).total).to.include({
      ...{ toPay: '3.00', blocked: '28.00', unbilled: '96.00' },
      ...{ neededNow: '127.00', future: '0.00', total: '127.00' },
    });
  });

  it('RPT-2 an order counts as needed until it goes to the bank, even before it is due', () => {
    const openItems = [itemOf('IN_ORDER', 100, '2026-01'), itemOf('IN_ORDER', 30, '2026-03')];
    const orders = [{ projectCompanyId: 'A', payingAccountId: null, amount: '30.00', isSent: false }];
    const { total } = forecastOf({ plan: null, openItems, orders });
    expect(total).to.include({ toPay: '30.00', atBank: '100.00', total: '30.00', orderedEarly: '30.00' });
    expect(dueNowOf(total)).to.equal('100.00');
  });

  it('RPT-2 a listed transfer stands under the company and account of its batch, also after a move', () => {
    const orders = [{ projectCompanyId: 'B', payingAccountId: '7', amount: '100.00', isSent: false }];
    const { companies } = forecastOf({ plan: null, openItems: [itemOf('IN_ORDER', 100)], orders });
    expect(companies.map((one) => [one.projectCompanyId, one.payingAccountId, one.toPay])).to.deep.equal([
      ['B', '7', '100.00'],
    ]);
  });

  const CYCLES = [
    [null, [100, 100, 100, 100, 100, 100, 100]],
    ['LAST_BILL', [100, 100, 100, 100, 100, 100, 100]],
    ['LAST_MONTH', [0, 100, 100, 100, 100, 100, 100]],
    ['LAST_QUARTER', [0, 0, 200, 0, 0, 300, 0]],
    ['THIS_QUARTER', [0, 200, 0, 0, 300, 0, 0]],
    ['QUARTER_AHEAD', [200, 0, 300, 0, 0, 300, 0]],
    ['HALF_YEAR', [0, 0, 0, 0, 500, 0, 0]],
    ['LAST_YEAR', [0, 0, 0, 0, 0, 0, 0]],
    ['THIS_YEAR_07', [0, 0, 0, 0, 500, 0, 0]],
    ['YEAR_AHEAD_07', [500, 0, 0, 0, 0, 1200, 0]],
  ] as const;
  for (const [cycle, expected] of CYCLES)
    it(`RPT-3 with the cycle ${cycle}, the rent from February on falls due as ${expected}`, () => {
      expect(forecastOf({ mappings: [mappingOf({ cycle })] }).begins()).to.deep.equal(expected);
    });

  it('RPT-3 a month with our bill counts once, with its open item and not with the plan', () => {
    const roof = { billedMonths: [TODAY], openItems: [itemOf('NO_BILL', 80, '2026-03')] };
    expect(forecastOf(roof).begins()).to.deep.equal([0, 80, 100, 100, 100, 100, 100]);
    expect(forecastOf({ billedMonths: [TODAY] }).begins()).to.deep.equal([0, 0, 100, 100, 100, 100, 100]);
  });

  it('RPT-3 the forecast follows a price step, the end of the lease and the first month to bill', () => {
    const rows = [priced('100', '2020-01-01', '2026-04-15'), priced('200', '2026-04-16', '2026-06-15')];
    const { begins, gap } = forecastOf({ plan: { rows, billFromMonth: '2026-03' } });
    expect([begins(), gap]).to.deep.equal([[0, 0, 100, 150, 200, 100, 0], null]);
  });

  it('RPT-3 each company of a quarter pays its own months', () => {
    const companyChanges = [{ fromMonth: '2026-05', formerCompanyId: 'B' }];
    const { companies, begins } = forecastOf({
      mappings: [mappingOf({ cycle: 'LAST_QUARTER', companyChanges })],
    });
    expect(companies.map((one) => [one.projectCompanyId, begins(one)])).to.deep.equal([
      ['B', [0, 0, 200, 0, 0, 100, 0]],
      ['A', [0, 0, 0, 0, 0, 200, 0]],
    ]);
  });

  it('RPT-3 a month with two partners counts once', () => {
    const mappings = [
      mappingOf({ activeToMonth: '2026-04' }),
      mappingOf({ partnerOrgId: '2', activeFromMonth: '2026-04', cycle: 'LAST_QUARTER' }),
    ];
    expect(forecastOf({ mappings }).begins()).to.deep.equal([0, 100, 100, 100, 0, 200, 0]);
  });

  it('RPT-3 only later proposals for the same owner recover a debt', () => {
    const openItems = [itemOf('PAID_TOO_MUCH', -150)];
    const mappings = [mappingOf({ basisChanges: PROPOSALS })];
    const ownerChanges = [{ id: '9', fromMonth: '2026-03' }];
    const from = (roof: Partial<ForecastRoof>) =>
      forecastOf({ openItems, ...roof })
        .begins()
        .slice(1, 4);
    expect(from({ mappings })).to.deep.equal([0, 50, 100]);
    expect(from({ mappings, ownerChanges })).to.deep.equal([0, 100, 100]);
    expect(from({})).to.deep.equal([100, 100, 100]);
  });

  const GAPS = [
    ['no plan', { plan: null }, 'NO_PLAN', '0.00'],
    [
      'no plan, and a partner that has left',
      { plan: null, mappings: [mappingOf({ activeToMonth: '2026-01' })] },
      null,
      '0.00',
    ],
    [
      'a lease that outlasts its partner',
      { mappings: [mappingOf({ activeToMonth: '2026-03' })] },
      'NO_PARTNER',
      '200.00',
    ],
    ['no partner at all', { mappings: [] }, 'NO_PARTNER', '0.00'],
    ['a partner that pays by itself', { mappings: [mappingOf({ paysItself: true })] }, null, '0.00'],
    [
      'such a partner, and no plan',
      { plan: null, mappings: [mappingOf({ paysItself: true })] },
      null,
      '0.00',
    ],
  ] as const;
  for (const [name, roof, cause, total] of GAPS)
    it(`RPT-4 a roof with ${name} has the gap ${cause}`, () => {
      const forecast = forecastOf(roof);
      expect([forecast.gap, forecast.total.total]).to.deep.equal([cause, total]);
    });

  it('RPT-3 the amounts up to any month are the plan’s rent up to that month’s cut-off', () => {
    const cases = fc.record({
      today: fc.nat(11).map((months) => addMonths('2026-01', months)),
      cycle: fc.constantFrom(null, ...PAYMENT_CYCLES.filter((one) => one !== 'LAST_BILL')),
      steps: fc.array(fc.record({ gap: fc.constantFrom(0, 0, 45), days: fc.nat(400), fen: fc.nat(99_999) }), {
        minLength: 1,
        maxLength: 4,
      }),
    });
    return assertPromise(
      'forecast of a plan',
      { runs: 200, cases, percentsMin: { 'a step': 40 } },
      ({ today, cycle, steps }) => {
        let lastDay = '2025-12-31';
        const rows = steps.map(({ gap, days, fen }) => {
          const firstDay = addDays(lastDay, 1 + gap);
          lastDay = addDays(firstDay, days);
          return {
            ...priced((fen / 100).toFixed(2), firstDay, lastDay),
            unit: 'PANEL_YEAR' as const,
            panels: 7,
          };
        });
        const { total } = forecastOf(
          { mappings: [mappingOf({ cycle })], plan: { rows, billFromMonth: today } },
          today,
        );
        for (let ahead = 0; ahead <= 12; ahead++) {
          const earned = monthsUpTo(cutOffOf(cycle, addMonths(today, ahead), null)!, 24).filter(
            (one) => one >= today,
          );
          expect(moneyText(sumOf([total.neededNow, ...total.byMonth.slice(0, ahead)]))).to.equal(
            moneyText(sumOf(earned.map((month) => rentOfMonth(rows, month)))),
          );
        }
        return [rows.length > 1 && 'a step'];
      },
    );
  });
});
