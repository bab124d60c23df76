/** A report says that money has moved, or that a payment has failed. It is stored as it came (RES-1). */
import type { PaidTo } from '../../owed/roof-books.ts';
import type { ReportedResult } from './result-history.ts';
import type { BankResultSource, BankResultStatus, Mismatch } from './unmatched-result.ts';

export interface BankResult extends ReportedResult {
  /** Null: a result that an earlier release has recorded. */
  readonly source: BankResultSource | null;
  /** The sender's event and the hash of its content. */
  readonly eventId: string | null;
  readonly contentDigest: string | null;
  readonly serialNo: string | null;
  /** The bank's 凭证号. It is kept for the search, and is never compared (TRL-1). */
  readonly voucherNo?: string | null;
  readonly fileDigest: string | null;
  /** The row's number, after the name of its sheet if the file has several. */
  readonly fileRow: string | null;
  /** The person whom the row names. */
  readonly holder: string | null;
  readonly accountLastFour: string | null;
  /** The amount as it came, if it was for several bills. `amount` is then the share of one (TRF-7). */
  readonly wholeAmount: string | null;
  /** For a row about a transfer or an unknown payment: the hash of what it says. It finds the row when it comes again (TRF-8). */
  readonly rowDigest: string | null;
  /** The row has no reference, so it may be about an earlier rent of the same amount. */
  readonly isByAccount: boolean;
  /** How it names a payment that we do not know. */
  readonly namedAs: string | null;
  readonly partnerReason: string | null;
  /** Why only a person may book it, whatever the other reports of its payment say. */
  readonly doubt: Mismatch | null;
  /** A person has said that it is true. It is then booked, or waits only for the report of its payment (RES-13). */
  readonly isConfirmed: boolean;
}

/** A report with its place. */
export interface PlacedBankResult extends BankResult {
  /** Null until it is stored. */
  readonly id: string | null;
  readonly status: BankResultStatus;
  /** Why it waits or has waited. */
  readonly mismatch: Mismatch | null;
  readonly repeatOfId: string | null;
  readonly bookedEventId: string | null;
  /** When it came. Absent until it is stored. */
  readonly createTime?: string;
}

/** A repeat that has waited is one whose row has since found another transfer (TRF-8). */
export function hasMovedOn({ status, mismatch }: PlacedBankResult): boolean {
  return status === 'REPEAT' && mismatch !== null;
}

export function newBankResult(
  values: Pick<BankResult, 'outcome' | 'source'> & Partial<BankResult>,
): BankResult {
  return {
    amount: null,
    time: null,
    bankReason: null,
    reversedEventId: null,
    eventId: null,
    contentDigest: null,
    serialNo: null,
    fileDigest: null,
    fileRow: null,
    holder: null,
    accountLastFour: null,
    wholeAmount: null,
    rowDigest: null,
    isByAccount: false,
    namedAs: null,
    partnerReason: null,
    doubt: null,
    isConfirmed: false,
    ...values,
  };
}

export function fileRowOf({
  sheet,
  rowNo,
}: {
  readonly sheet: string | null;
  readonly rowNo: number;
}): string {
  return sheet === null ? String(rowNo) : `${sheet.slice(0, 64).toWellFormed()}!${rowNo}`;
}

/** The person whom the report names, for the payment that books it (OWE-13). */
export function paidToOf({
  holder,
  accountLastFour,
}: Pick<BankResult, 'holder' | 'accountLastFour'>): PaidTo | null {
  return holder === null && accountLastFour === null ? null : { name: holder, lastFour: accountLastFour };
}
