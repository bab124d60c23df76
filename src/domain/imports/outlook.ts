/** The first lines of a preview: whose rows are written, for which months, and what follows for money (IMP-13). */

import type { PaymentBasis } from '../ledger/payment-terms.ts';
import { type ValuedBill, worthOf } from '../ledger/worth.ts';
import { amount, BILL_AMOUNTS, maxOfZeroAnd, moneyText } from '../money.ts';
import type { Text } from '../text.ts';
import type { Words } from '../words.ts';
import { type RowOutcome, type ShownChanges, WRITING_OUTCOMES } from './import.ts';

export const CONSEQUENCES = [
  'PAID_BILLS_CHANGE',
  'OVERPAYMENTS_ARISE',
  'PAID_BILLS_GROW',
  'DEDUCTIONS_FALL',
  'VERDICTS_END',
  'PAYMENTS_REVERSED',
  'COMPANIES_CHANGE',
  'OWNERS_CHANGE',
  'MAPPINGS_CHANGE',
  'TERMS_CHANGE',
] as const;
export type Consequence = (typeof CONSEQUENCES)[number];

export const CONSEQUENCE_WORDS: Words<Consequence> = {
  PAID_BILLS_CHANGE: { en: 'Bills of paid months change', zh: '已付款账期的账单将被更改' },
  OVERPAYMENTS_ARISE: { en: 'Bills become overpaid', zh: '将产生多付' },
  PAID_BILLS_GROW: {
    en: 'The amount due increases for months that are already paid',
    zh: '已付款账期将增加应付金额',
  },
  DEDUCTIONS_FALL: { en: 'Deductions fall, so more can be paid', zh: '抵扣金额减少，可付金额将增加' },
  VERDICTS_END: {
    en: 'Verified or rejected bills must be verified again',
    zh: '已核对或不合格的账单须重新核对',
  },
  PAYMENTS_REVERSED: {
    en: 'Earlier payments are reversed, so their months can be paid again',
    zh: '历史付款将被冲销，这些账期可再次付款',
  },
  COMPANIES_CHANGE: { en: 'Stations move to another project company', zh: '电站将改属其他项目公司' },
  OWNERS_CHANGE: { en: 'Stations get another household', zh: '电站将更换户主' },
  MAPPINGS_CHANGE: { en: 'Station numbers or active months change', zh: '电站的站号或生效月份将改变' },
  TERMS_CHANGE: { en: 'Opening balances or payment cycles change', zh: '期初余额或付款周期将改变' },
};

/** Those of one row, each with its amount if it has one. */
export type Consequences = Readonly<Partial<Record<Consequence, string | null>>>;

export interface RowsAndSum<Name extends string = string> {
  readonly name: Name;
  readonly rows: number;
  readonly amount: string | null;
}

export interface Outlook {
  /** Only if the rows name their partners. */
  readonly partners: readonly RowsAndSum[];
  readonly months: readonly RowsAndSum[];
  readonly consequences: readonly RowsAndSum<Consequence>[];
  /** Only for an undo, which has no layout to keep them in. */
  readonly warnings?: readonly Text[];
  /** The failed and returned payments of a result file, if it has any. */
  readonly failures?: { readonly rows: number; readonly amount: string };
  /** The file seems to be of another partner or kind (IMP-14). */
  readonly mixUp: Text | null;
}

interface Receipt {
  readonly outcome: RowOutcome;
  readonly cells: Readonly<Record<string, string | null>>;
  readonly amount: string | null;
  readonly changes: ShownChanges | null;
}

type Amounts = Readonly<Record<(typeof BILL_AMOUNTS)[number], string | null>>;

/**
 * @param before null for a new bill, whose month may have an earlier payment
 * @param stored the stored bill, if there is one
 */
export function consequencesOfBill(
  before: Amounts | null,
  after: Amounts,
  paymentBasis: PaymentBasis,
  paid: string,
  stored?: Pick<ValuedBill, 'ourAmounts' | 'raisedTo' | 'cutTo'>,
): Consequences {
  const ofDeduction = consequencesOfDeduction(before, after);
  if (!amount(paid).greaterThan(0) || BILL_AMOUNTS.every((name) => before?.[name] === after[name]))
    return ofDeduction;
  const openOf = (bill: Amounts) =>
    worthOf({
      paymentBasis,
      paid,
      rent: bill.rent!,
      preRent: bill.preRent,
      deduction: bill.deductionAmount,
      freeze: bill.freezeAmount,
      ourAmounts: stored?.ourAmounts ?? null,
      raisedTo: stored?.raisedTo ?? null,
      cutTo: stored?.cutTo ?? null,
    }).minus(amount(paid));
  const [was, now] = [before === null ? amount(null) : openOf(before), openOf(after)];
  const overpaid = maxOfZeroAnd(now.negated()).minus(maxOfZeroAnd(was.negated()));
  const owed = maxOfZeroAnd(now).minus(maxOfZeroAnd(was));
  return {
    ...ofDeduction,
    ...(before !== null && { PAID_BILLS_CHANGE: null }),
    ...(overpaid.greaterThan(0) && { OVERPAYMENTS_ARISE: moneyText(overpaid) }),
    ...(before !== null && owed.greaterThan(0) && { PAID_BILLS_GROW: moneyText(owed) }),
  };
}

/** @param after null if the bill is withdrawn */
export function consequencesOfDeduction(before: Amounts | null, after: Amounts | null): Consequences {
  const fall = amount(before?.deductionAmount).minus(amount(after?.deductionAmount));
  return fall.greaterThan(0) ? { DEDUCTIONS_FALL: moneyText(fall) } : {};
}

/** Whether more would happen to money than was shown. A verdict that ends pays nothing. */
export function exceeds(now: Outlook, shown: Outlook): boolean {
  return now.consequences.some(
    ({ name, rows }) =>
      name !== 'VERDICTS_END' && rows > (shown.consequences.find((one) => one.name === name)?.rows ?? 0),
  );
}

const BY_FIELD: Readonly<Record<string, Consequence>> = {
  projectCompanyName: 'COMPANIES_CHANGE',
  householdName: 'OWNERS_CHANGE',
  platformStationNo: 'MAPPINGS_CHANGE',
  partnerStationNo: 'MAPPINGS_CHANGE',
  activeFromMonth: 'MAPPINGS_CHANGE',
  activeToMonth: 'MAPPINGS_CHANGE',
  openingBalance: 'TERMS_CHANGE',
  paymentCycle: 'TERMS_CHANGE',
};

/** Filling in an empty name moves nothing, but an end or a cycle does. */
function consequencesOfChanges({ changes, outcome }: Receipt): Consequence[] {
  return Object.entries(changes ?? {}).flatMap(([field, [before, after]]) => {
    if (field === 'partnerQueryStatus') return after === 'NOT_VERIFIED' ? 'VERDICTS_END' : [];
    const counts =
      before !== null || (outcome === 'CHANGED' && ['activeToMonth', 'paymentCycle'].includes(field));
    return (counts && BY_FIELD[field]) || [];
  });
}

export class OutlookSums {
  readonly #partners = new Map<string, RowsAndSum>();
  readonly #months = new Map<string, RowsAndSum>();
  readonly #consequences = new Map<Consequence, RowsAndSum<Consequence>>();
  #failures: Outlook['failures'];

  /** @param given those that the row's changes do not show */
  add(row: Receipt, given: Consequences = {}, months: Readonly<Record<string, string>> = {}): void {
    if (!WRITING_OUTCOMES.includes(row.outcome)) return;
    count(this.#partners, row.cells.partnerName, row.amount);
    if (Object.keys(months).length === 0) count(this.#months, row.cells.billYearMonth, row.amount);
    for (const [month, added] of Object.entries(months)) count(this.#months, month, added);
    for (const name of new Set([...consequencesOfChanges(row), ...(Object.keys(given) as Consequence[])]))
      count(this.#consequences, name, given[name] ?? null);
  }

  addFailure(added: string): void {
    const { rows = 0, amount: sum } = this.#failures ?? {};
    this.#failures = { rows: rows + 1, amount: moneyText(amount(sum).plus(added)) };
  }

  result(mixUp: Text | null): Outlook {
    const sorted = (sums: Map<string, RowsAndSum>) => [...sums.keys()].sort().map((name) => sums.get(name)!);
    const consequences = CONSEQUENCES.flatMap((name) => this.#consequences.get(name) ?? []);
    return {
      partners: sorted(this.#partners),
      months: sorted(this.#months),
      consequences,
      mixUp,
      ...(this.#failures && { failures: this.#failures }),
    };
  }
}

function count<Name extends string>(
  sums: Map<Name, RowsAndSum<Name>>,
  name: Name | null | undefined,
  added: string | null,
): void {
  if (name == null) return;
  const { rows = 0, amount: sum = null } = sums.get(name) ?? {};
  sums.set(name, {
    name,
    rows: rows + 1,
    amount: added === null ? sum : moneyText(amount(sum).plus(amount(added))),
  });
}
