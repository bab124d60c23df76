/**
 * Adds up the rent that each project company must pay now and in the next twelve months (RPT-1 to RPT-4).
 *
 * A month that has a bill of ours is in the owners' accounts, so its rent comes from their open items. Any later month
 * comes from the rent plan. The sums are in fen, because a large company has more than a million such months.
 */
import { centsText, toCents } from '../decimal-text.ts';
import { basisOfMonth, dueMonthOf, MONTHS_AHEAD_MAX, type PaymentCycle } from '../ledger/payment-terms.ts';
import { addMonths, daysOf } from '../month.ts';
import type { OpenItem } from '../owed/accounts.ts';
import type { OwedReason } from '../owed/owed-words.ts';
import { companyIn, type RoofMapping } from '../owed/roof-books.ts';
import { type PlanRow, type RentPlan, rentOfMonth } from '../rent-plans/rent-plan.ts';
import { isActive } from '../stations/mapping-period.ts';
import { type Change, ownerIdIn } from '../stations/periods.ts';
import { type CashFigures, type CashNow, FORECAST_MONTHS, type ForecastGap } from './cash-figures.ts';

export type ForecastMapping = Omit<RoofMapping, 'opening' | 'allowance'>;
type ForecastItem = Omit<OpenItem, 'month' | 'workMonth' | 'paymentId' | 'projectCompanyId'>;

/** Who pays an amount. */
export interface Payer {
  readonly projectCompanyId: string;
  /** The account version of a batch. Null: the company's present account. */
  readonly payingAccountId: string | null;
}

/** Bills in a payment order. They keep their company and account, whatever has changed since (HIS-3, TRF-2). */
export interface OrderedAmount extends Payer {
  readonly amount: string;
  readonly isSent: boolean;
}

export interface ForecastRoof {
  /** By their first month. */
  readonly mappings: readonly ForecastMapping[];
  readonly plan: RentPlan | null;
  /** The months from the current one on that the plan will not bill: they have our bill, or it was withdrawn. */
  readonly billedMonths: readonly string[];
  /** Oldest first. */
  readonly openItems: readonly ForecastItem[];
  readonly orders: readonly OrderedAmount[];
  /** Oldest first. They matter only if an owner has a debt. */
  readonly ownerChanges: readonly (Change & { readonly id: string })[];
}

/** The column of each open item that is due. */
const COLUMNS: Partial<Record<OwedReason, CashNow>> = {
  TO_PAY: 'toPay',
  TO_CHECK: 'toPay',
  BLOCKED: 'blocked',
  FROZEN: 'blocked',
  PAID_TO_OTHER_OWNER: 'blocked',
  NO_BILL: 'unbilled',
  NOT_PROPOSED: 'unbilled',
};

/** Later proposals recover these debts by themselves (OWE-2). */
export const RECOVERED_REASONS: readonly OwedReason[] = ['PAID_TOO_MUCH', 'BILL_OVERPAID'];

interface PlanMonth {
  readonly month: string;
  readonly firstDay: string;
  readonly lastDay: string;
}

export class CashForecast {
  /** The months after the current one. */
  readonly months: readonly string[];
  readonly #currentMonth: string;
  readonly #planMonths: readonly PlanMonth[];
  /** By payer, and then by column or due month. */
  readonly #sums = new Map<string, { payer: Payer; sums: Map<string, bigint> }>();
  readonly #dueMonths = new Map<PaymentCycle | null, Map<string, string>>();
  readonly #wholeMonthRents = new Map<string, bigint>();

  constructor(currentMonth: string) {
    const from = (first: number, length: number) =>
      Array.from({ length }, (_, at) => addMonths(currentMonth, first + at));
    this.#currentMonth = currentMonth;
    this.months = from(1, FORECAST_MONTHS);
    this.#planMonths = from(0, 1 + FORECAST_MONTHS + MONTHS_AHEAD_MAX).map((month) => ({
      month,
      ...daysOf(month),
    }));
  }

  /** @returns why some future rent of the roof is unknown, or null */
  addRoof(roof: ForecastRoof): ForecastGap | null {
    this.#addOpenItems(roof);
    this.#addOrders(roof);
    return this.#addFutureRent(roof);
  }

  /** Has only the payers with an amount. */
  listPayers(): (CashFigures & Payer)[] {
    return [...this.#sums.values()].map(({ payer, sums }) => {
      const of = (...names: readonly string[]) =>
        centsText(names.reduce((sum, name) => sum + (sums.get(name) ?? 0n), 0n));
      return {
        ...payer,
        toPay: of('toPay'),
        blocked: of('blocked'),
        unbilled: of('unbilled'),
        neededNow: of('toPay', 'blocked', 'unbilled'),
        future: of(...this.months),
        total: of('toPay', 'blocked', 'unbilled', ...this.months),
        atBank: of('atBank'),
        orderedEarly: of('orderedEarly'),
        byMonth: this.months.map((month) => of(month)),
      };
    });
  }

  #addOpenItems({ openItems }: ForecastRoof): void {
    for (const { payingCompanyId, reason, dueMonth, amount } of openItems) {
      const isDue = dueMonth <= this.#currentMonth;
      if (COLUMNS[reason]) this.#add(payingCompanyId, isDue ? COLUMNS[reason] : dueMonth, toCents(amount));
      else if (reason === 'IN_ORDER' && !isDue) this.#add(payingCompanyId, 'orderedEarly', toCents(amount));
    }
  }

  /** The orders say who pays the rent that is in an order. The remainder is a bank result that is not booked yet. */
  #addOrders({ openItems, orders }: ForecastRoof): void {
    const items = openItems
      .filter(({ reason }) => reason === 'IN_ORDER')
      .map(({ payingCompanyId, amount }) => ({ payingCompanyId, left: toCents(amount) }));
    if (items.length === 0) return;
    // A sent order may be paid already, and only wait for the release of its locks.
    const unsentFirst = orders
      .toSorted((one, other) => Number(one.isSent) - Number(other.isSent))
      .map((order) => ({ ...order, left: toCents(order.amount) }));
    // Stored items that await recalculation may still name another company than their order.
    for (const needsSameCompany of [true, false])
      for (const order of unsentFirst)
        for (const item of items) {
          if (needsSameCompany && item.payingCompanyId !== order.projectCompanyId) continue;
          const cents = lesserOf(item.left, order.left);
          item.left -= cents;
          order.left -= cents;
          this.#add(order.projectCompanyId, order.isSent ? 'atBank' : 'toPay', cents, order.payingAccountId);
        }
    for (const { payingCompanyId, left } of items) this.#add(payingCompanyId, 'atBank', left);
  }

  #addFutureRent(roof: ForecastRoof): ForecastGap | null {
    const { mappings, plan, billedMonths } = roof;
    const recover = debtRecoveryOf(roof);
    const lastMonth = this.months.at(-1)!;
    let gap: ForecastGap | null = null;
    for (const planMonth of this.#planMonths) {
      const { month } = planMonth;
      if (billedMonths.includes(month) || month < (plan?.billFromMonth ?? month)) continue;
      // If two partners have the month, it is paid once (OWE-1).
      const mapping = mappings.find((one) => !one.paysItself && isActive(one, month));
      const dueMonth = this.#dueMonthOf(mapping?.cycle ?? null, month);
      if (dueMonth > lastMonth) continue;
      if (plan === null) {
        if (mapping !== undefined) return 'NO_PLAN';
        continue;
      }
      const rent = this.#rentOf(plan.rows, planMonth);
      if (mapping !== undefined) {
        const column = dueMonth <= this.#currentMonth ? 'unbilled' : dueMonth;
        this.#add(companyIn(mapping, month), column, rent - recover(mapping, month, rent));
      } else if (rent > 0n && !mappings.some((one) => isActive(one, month))) gap = 'NO_PARTNER';
    }
    return gap;
  }

  #add(projectCompanyId: string, column: string, cents: bigint, payingAccountId: string | null = null): void {
    if (cents === 0n) return;
    const key = payingAccountId === null ? projectCompanyId : `${projectCompanyId} ${payingAccountId}`;
    const { sums } = remembered(this.#sums, key, () => ({
      payer: { projectCompanyId, payingAccountId },
      sums: new Map<string, bigint>(),
    }));
    sums.set(column, (sums.get(column) ?? 0n) + cents);
  }

  /** With `LAST_BILL`, rent is due with our bill, which the plan writes in its own month. */
  #dueMonthOf(cycle: PaymentCycle | null, month: string): string {
    const ofCycle = remembered(this.#dueMonths, cycle, () => new Map<string, string>());
    return remembered(ofCycle, month, () => dueMonthOf(cycle, month) ?? month);
  }

  /** All whole months at one price have the same rent, so it is calculated once. */
  #rentOf(rows: readonly PlanRow[], { month, firstDay, lastDay }: PlanMonth): bigint {
    const row = rows.find((one) => one.firstDay <= lastDay && one.lastDay >= firstDay);
    if (row === undefined) return 0n;
    const calculate = () => toCents(rentOfMonth(rows, month)!);
    return row.firstDay <= firstDay && row.lastDay >= lastDay
      ? remembered(this.#wholeMonthRents, `${row.unit} ${row.price} ${row.panels}`, calculate)
      : calculate();
  }
}

type Recovery = (mapping: ForecastMapping, month: string, rent: bigint) => bigint;

/** @returns a function that takes the owner's debt out of a month's rent. A rent-based bill is always paid in full. */
function debtRecoveryOf({ openItems, ownerChanges }: ForecastRoof): Recovery {
  const debts = openItems
    .filter(({ reason }) => RECOVERED_REASONS.includes(reason))
    .map((one) => ({ ...one, left: -toCents(one.amount) }));
  return ({ partnerOrgId, basisChanges }, month, rent) => {
    if (debts.length === 0 || basisOfMonth(basisChanges, month) === 'RENT') return 0n;
    let recovered = 0n;
    for (const debt of debts) {
      if (debt.partnerOrgId !== partnerOrgId || debt.ownerId !== ownerIdIn(ownerChanges, month)) continue;
      const taken = lesserOf(debt.left, rent - recovered);
      debt.left -= taken;
      recovered += taken;
    }
    return recovered;
  };
}

const lesserOf = (one: bigint, other: bigint): bigint => (one < other ? one : other);

function remembered<Key, Value>(known: Map<Key, Value>, key: Key, make: () => Value): Value {
  if (!known.has(key)) known.set(key, make());
  return known.get(key)!;
}
