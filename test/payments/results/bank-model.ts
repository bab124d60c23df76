/**
 * A bank that pays what the payment lists say, with its own sums for each household and month (BNK-1, BNK-2). It uses no
 * code of the product. Amounts are whole fen.
 */

type Outcome = 'PAID' | 'FAILED' | 'RETURNED';

/** The things that happen to a line, each on a later day. After a failure or a return, the treasury may try again. */
export const FATES = {
  paid: ['PAID'],
  failed: ['FAILED'],
  returned: ['PAID', 'RETURNED'],
  'returned in part': ['PAID', 'RETURNED'],
  'paid at the second attempt': ['FAILED', 'PAID'],
  'returned at the second attempt': ['FAILED', 'PAID', 'RETURNED'],
  'paid again after a return': ['PAID', 'RETURNED', 'PAID'],
} as const satisfies Record<string, readonly Outcome[]>;
export type Fate = keyof typeof FATES;

/** A partner's bill for one household and month. Two partners may bill the same roof. */
export interface Month {
  readonly partnerOrgId: string;
  readonly partnerBillId: string;
  readonly partnerStationNo: string;
  readonly platformStationId: string;
  readonly billYearMonth: string;
  worth: number;
  /** The sum of refunds and offsets: negative if the household has given money back. */
  settled: number;
  writtenOff: number;
}

export interface List {
  readonly orderId: string;
  readonly versionId: string;
  isWithdrawn: boolean;
  isExecuted: boolean;
}

export interface Line {
  readonly list: List;
  readonly month: Month;
  readonly reference: string;
  readonly amount: number;
  /** Somebody has reported a result for the line, rightly or wrongly. */
  isAnswered: boolean;
}

export interface Movement {
  readonly eventId: string;
  readonly line: Line;
  readonly outcome: Outcome;
  readonly amount: number;
  readonly day: string;
  isReported: boolean;
}

export const fenOf = (yuan: string): number => Math.round(Number(yuan) * 100);
export const yuanOf = (fen: number): string => (fen / 100).toFixed(2);
export const nameOf = (month: Month): string => `${month.partnerStationNo} ${month.billYearMonth}`;
export const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

const SIGNS = { PAID: 1, FAILED: 0, RETURNED: -1 };
const netOf = (movements: readonly Movement[]) =>
  sum(movements.map((one) => SIGNS[one.outcome] * one.amount));

export class Bank {
  readonly months: readonly Month[];
  readonly lists: List[] = [];
  readonly lines: Line[] = [];
  readonly movements: Movement[] = [];

  constructor(months: readonly Month[]) {
    this.months = months;
  }

  /** @throws Error if the line could pay its month twice (BNK-2) */
  takeLine(list: List, month: Month, reference: string, amount: number): void {
    const sharing = this.ofSameRoof(month);
    const rival = this.lines.find(
      (line) => sharing.includes(line.month) && !line.isAnswered && !line.list.isWithdrawn,
    );
    if (rival !== undefined)
      throw new Error(`${nameOf(month)} is on two lists: ${rival.reference} and ${reference}`);
    if (this.lines.some((line) => line.reference === reference))
      throw new Error(`${reference} is used twice`);
    const due = month.worth - this.#reportedFor(month);
    if (amount > due) throw new Error(`${reference} pays ${amount} for ${nameOf(month)}; ${due} is due`);
    if (sharing.some((other) => other !== month && this.#reportedFor(other) > 0))
      throw new Error(`${reference} pays ${nameOf(month)}, which was paid through another partner`);
    this.lines.push({ list, month, reference, amount, isAnswered: false });
  }

  execute(list: List, fateOfLine: () => Fate): void {
    list.isExecuted = true;
    for (const line of this.lines.filter((one) => one.list === list)) {
      const fate = fateOfLine();
      for (const [at, outcome] of FATES[fate].entries()) {
        const isPart = fate === 'returned in part' && outcome === 'RETURNED';
        this.movements.push({
          eventId: `${line.reference}-${at}`,
          line,
          outcome,
          amount: isPart ? Math.ceil(line.amount / 3) : line.amount,
          day: `2026-03-1${at}`,
          isReported: false,
        });
      }
    }
  }

  /** The money that the household has for this month. */
  paidFor(month: Month): number {
    return netOf(this.movements.filter(({ line }) => line.month === month)) + month.settled;
  }

  overpaidFor(month: Month): number {
    return Math.max(0, this.paidFor(month) - month.worth - month.writtenOff);
  }

  isPaidThroughTwoPartners(month: Month): boolean {
    return this.ofSameRoof(month).filter((one) => this.paidFor(one) > one.writtenOff).length > 1;
  }

  /** The bank has nothing more to do or to report for this month. */
  isDoneWith(month: Month): boolean {
    const isOver = ({ list }: Line) => list.isExecuted || list.isWithdrawn;
    return (
      this.lines.every((line) => line.month !== month || isOver(line)) &&
      this.movements.every(({ line, isReported }) => line.month !== month || isReported)
    );
  }

  otherMonthOf(month: Month): Month {
    return this.months.find((one) => one !== month && one.partnerStationNo === month.partnerStationNo)!;
  }

  ofSameRoof({ platformStationId, billYearMonth }: Month): Month[] {
    return this.months.filter(
      (one) => one.platformStationId === platformStationId && one.billYearMonth === billYearMonth,
    );
  }

  /** As `paidFor`, but only as far as the bank has reported it. */
  #reportedFor(month: Month): number {
    const reported = this.movements.filter(({ line, isReported }) => line.month === month && isReported);
    return netOf(reported) + month.settled;
  }
}
