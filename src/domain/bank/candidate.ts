/** The two sides that are matched. All amounts are fen with the bank's sign: money out is negative. */
import type { JournalKind, LineIssue, RuleField } from './bank-words.ts';

export interface Movement {
  readonly id: string;
  readonly day: string;
  readonly cents: bigint;
  /** A person has undone its match or mark, so only a person makes another. */
  readonly isUndone?: boolean;
}

export interface Line extends Movement {
  readonly reference: string | null;
  readonly counterparty: string | null;
  readonly lastFour: string | null;
  readonly remark: string | null;
  /** When it was imported. It cannot be about a list that was made later. */
  readonly createTime: string;
  /** Null without a whole account number; 0 if no payee had it. */
  readonly payeeId: string | null;
  /** The versions of payees that have the counterparty's account. */
  readonly payees: readonly { readonly id: string; readonly subjectId: string }[];
}

/** A line of the journal. The open payments of a sum are one entry, whose id is the key of the sum. */
export interface Entry extends Movement {
  readonly kind: JournalKind;
}

/** Something in the books that a line can be about. Matching changes the fields that are not readonly. */
interface Open {
  readonly key: string;
  readonly sentDay: string;
  readonly createTime: string;
  readonly resultDay: string | null;
  readonly ordered: bigint;
  /** A result is missing, and the file was downloaded and not withdrawn. */
  readonly isAwaited: boolean;
  /** A payment of it is matched. */
  isProven: boolean;
  entries: Entry[];
  /** Earlier lines about it that are still open. */
  lines: Movement[];
}

/** A transfer or a line of a list, by its reference; or a line of the journal that has no reference. */
export interface Payment extends Open {
  readonly sumKey: string | null;
  readonly holder: string | null;
  readonly payeeId: string | null;
  readonly lastFour: string | null;
  readonly platformStationId: string;
  readonly isPaid: boolean;
  readonly isOfAccount: boolean;
}

/** A batch, or a company's part of a list without payees. */
export interface Sum extends Open {
  readonly count: number;
  /** The whole, and the successes. */
  readonly debits: readonly bigint[];
  /** Each failure, and all of them. */
  readonly credits: readonly bigint[];
}

export type Candidate = Payment | Sum;

export interface Rule {
  readonly id: string;
  readonly field: RuleField;
  readonly phrase: string;
}

export interface Match {
  readonly lines: readonly Movement[];
  readonly entries: readonly Movement[];
}

/** With these, the bank has moved a household's money unknown to the books (REC-6). */
export const REPORTED_ISSUES: readonly (LineIssue | null)[] = [
  'SECOND_DEBIT',
  'NOT_BOOKED',
  'SEVERAL_UNPAID',
  'OTHER_AMOUNT',
  'OTHER_PAYEE',
  'OTHER_ACCOUNT',
  'OUTSIDE_ORDER',
  'RETURN_NOT_BOOKED',
];

/** Lists are searched this far back for a line without a reference. */
export const SEARCHED_DAYS = 92;

/** The `fileRow` of a line's bank results begins with this, and ends with the line's id. */
export const LINE_ROW = 'bank-line-';

export function lineIdOf({ fileRow }: { readonly fileRow?: string | null }): string | null {
  return new RegExp(`^${LINE_ROW}(\\d+)$`).exec(fileRow ?? '')?.[1] ?? null;
}

/** The version of an order, the project company, and the batch or 0. */
export const SUM_KEY = /^(\d{1,19})-(\d{1,19})-(\d{1,9})$/;

export function sumKeyOf(of: {
  readonly paymentOrderVersionId: string;
  readonly projectCompanyId: string;
  readonly batchNo: number | null;
}): string {
  return `${of.paymentOrderVersionId}-${of.projectCompanyId}-${of.batchNo ?? 0}`;
}

/**
 * Debits are judged before credits. A debit to a person without a reference may have been made by hand, and equal a
 * transfer of a batch. So it comes after the batch's own debit.
 */
export const TURNS = ['DEBIT', 'BARE_DEBIT', 'CREDIT'] as const;

export function turnOf(
  line: Pick<Line, 'cents' | 'reference' | 'lastFour' | 'payeeId'>,
): (typeof TURNS)[number] {
  if (line.cents > 0n) return 'CREDIT';
  return line.reference === null && line.lastFour !== null && line.payeeId !== '0' ? 'BARE_DEBIT' : 'DEBIT';
}

export function total(movements: readonly Pick<Movement, 'cents'>[]): bigint {
  return movements.reduce((sum, { cents }) => sum + cents, 0n);
}
