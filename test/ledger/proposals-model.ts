/**
 * A plain model of one station with proposals (AMT-3, AMT-4), without approvals. It shares no code with the product.
 * Amounts are whole fen. A month is a number: twelve times its year, plus 0 for January to 11 for December.
 */

/** The cut-off in each month from January, as a month of the same year. 0 is December of the year before. */
const CUT_OFFS = {
  NONE: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12],
  LAST_MONTH: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11],
  LAST_QUARTER: [0, 0, 0, 3, 3, 3, 6, 6, 6, 9, 9, 9],
  THIS_QUARTER: [0, 0, 3, 3, 3, 6, 6, 6, 9, 9, 9, 12],
  QUARTER_AHEAD: [3, 3, 3, 6, 6, 6, 9, 9, 9, 12, 12, 12],
  HALF_YEAR: [0, 0, 0, 0, 0, 6, 6, 6, 6, 6, 6, 12],
  LAST_YEAR: [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0],
} as const;

export type Cycle = keyof typeof CUT_OFFS | 'LAST_BILL';
export const CYCLES = [...Object.keys(CUT_OFFS), 'LAST_BILL'] as readonly Cycle[];

export interface Bill {
  readonly month: number;
  rent: number;
  proposal: number | null;
  deduction: number;
  freeze: number;
  /** Of the last verified version before this one. */
  accepted?: Pick<Bill, 'deduction' | 'freeze'> | null;
  verdict: 'NOT_VERIFIED' | 'VERIFIED' | 'UNQUALIFIED';
  paid: number;
  isInOrder: boolean;
}

export interface Books {
  readonly cycle: Cycle;
  readonly opening: number;
  /** Our rent, by month. */
  readonly ours: Map<number, number>;
  /** The partner's bills, by month. */
  readonly bills: Map<number, Bill>;
}

type Result = 'PASSED' | 'PRE_RENT_FAILED' | 'NOT_DUE';

export function cutOffIn({ cycle, ours }: Books, month: number): number {
  if (cycle === 'LAST_BILL') return Math.max(-1, ...ours.keys());
  return month - (month % 12) - 1 + CUT_OFFS[cycle][month % 12]!;
}

/** Call it before a push changes the bill's amounts (OWE-16). */
export function setVerdict(bill: Bill, verdict: Bill['verdict']): void {
  const { deduction, freeze, accepted } = bill;
  const wasVerified = bill.verdict === 'VERIFIED';
  const above = accepted ? accepted.deduction - deduction || accepted.freeze - freeze : 0;
  if (verdict === 'NOT_VERIFIED' && wasVerified) bill.accepted = { deduction, freeze };
  if (verdict === 'UNQUALIFIED' && (wasVerified ? above >= 0 : above === 0 && bill.paid <= 0))
    bill.accepted = null;
  bill.verdict = verdict;
}

function deductionOf({ verdict, deduction, accepted }: Bill): number {
  const before = accepted?.deduction ?? 0;
  return { VERIFIED: deduction, UNQUALIFIED: before, NOT_VERIFIED: Math.max(before, deduction) }[verdict];
}

export function outstandingOf({ proposal, paid }: Bill): number {
  return Math.max(0, (proposal ?? 0) - paid);
}

export function sum<Item>(items: Iterable<Item>, amountOf: (item: Item) => number): number {
  return [...items].reduce((total, item) => total + amountOf(item), 0);
}

export function ourRentUpTo({ ours }: Books, last: number): number {
  return sum(ours, ([month, rent]) => (month <= last ? rent : 0));
}

/** All payments of the station together must not exceed this amount. */
export function earnedBy(books: Books, today: number): number {
  const cutOff = cutOffIn(books, today);
  const deductions = sum(books.bills.values(), (bill) => (bill.month <= cutOff ? deductionOf(bill) : 0));
  return books.opening + ourRentUpTo(books, cutOff) - deductions;
}

/** Judges the bills that have a rest and are not rejected. */
export function check(books: Books, today: number): Map<Bill, Result> {
  const bills = [...books.bills.values()].sort((one, other) => one.month - other.month);
  const cutOff = cutOffIn(books, today);
  const results = new Map<Bill, Result>();
  let claimed = 0;
  for (const bill of bills) {
    const rest = outstandingOf(bill);
    if (rest === 0 || bill.verdict === 'UNQUALIFIED') continue;
    const upToIt = bills.filter(({ month }) => month <= bill.month);
    const byItsMonth =
      books.opening +
      ourRentUpTo(books, Math.max(bill.month, cutOffIn(books, bill.month))) -
      sum(upToIt, (one) => deductionOf(one) + one.paid) -
      claimed;
    const byToday =
      books.opening +
      ourRentUpTo(books, cutOff) -
      sum(
        bills.map((one) => ({ ...one, deduction: deductionOf(one) })),
        ({ month, deduction, rent }) =>
          month <= cutOff
            ? deduction
            : Math.max(0, deduction - Math.min(rent, books.ours.get(month) ?? rent)),
      ) -
      sum(bills, ({ paid }) => paid) -
      claimed -
      sum(bills, (other) => (other.month > bill.month && other.isInOrder ? outstandingOf(other) : 0));
    const rentNotDue = ourRentUpTo(books, bill.month) - ourRentUpTo(books, cutOff);
    let result: Result = 'PRE_RENT_FAILED';
    if (rest <= byItsMonth && rest <= byToday) result = 'PASSED';
    else if (rest <= byItsMonth && bill.month > cutOff && rest <= rentNotDue) result = 'NOT_DUE';
    results.set(bill, result);
    if (result === 'PASSED' || bill.isInOrder) claimed += rest;
  }
  return results;
}

export function statusOf(bill: Bill, result: Result | undefined): { status: string; payable: number } {
  const rest = outstandingOf(bill);
  if (bill.paid > 0 && rest === 0) return { status: 'PAID', payable: 0 };
  if (bill.verdict !== 'VERIFIED') return { status: bill.verdict, payable: 0 };
  if (bill.proposal === null) return { status: 'NO_PROPOSAL', payable: 0 };
  if (rest === 0) return { status: 'SETTLED', payable: 0 };
  if (result !== 'PASSED') return { status: result!, payable: 0 };
  return { status: bill.paid > 0 ? 'PARTIALLY_PAID' : 'PAYABLE', payable: rest };
}
