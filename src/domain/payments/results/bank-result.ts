/** A bank result says that money has moved, or that a payment has failed. It is stored as it arrived (RES-1). */
import type { PaidTo } from '../../owed/roof-books.ts';
import type { ReportedResult } from './result-history.ts';
import type { BankResultSource, BankResultStatus, Mismatch } from './unmatched-result.ts';

export interface BankResult extends ReportedResult {
  /** Null if the result was recorded by an early release, which did not store the source. */
  readonly source: BankResultSource | null;
  /**
   * For a result that came through the API: the sender's event id. `contentDigest` is the hash of that event's content.
   */
  readonly eventId: string | null;
  readonly contentDigest: string | null;
  readonly serialNo: string | null;
  /**
   * The bank's voucher number (凭证号). It is stored so that users can search for it, and is never used to decide whether
   * two results are duplicates (TRL-1).
   */
  readonly voucherNo?: string | null;
  readonly fileDigest: string | null;
  /**
   * The number of the file row that the result came from, preceded by the sheet's name if the file has several sheets.
   */
  readonly fileRow: string | null;
  /** The recipient's name, as the file row gives it. */
  readonly holder: string | null;
  readonly accountLastFour: string | null;
  /** If the reported amount was for several bills: that total. `amount` is then this bill's share (TRF-7). */
  readonly wholeAmount: string | null;
  /**
   * For a file row about a transfer or an unknown payment: a hash of the row's content, by which the row is recognised
   * when it is uploaded again (TRF-8).
   */
  readonly rowDigest: string | null;
  /**
   * The row has no payment reference, and was matched by the payee's account. So it may be about an earlier month's
   * payment of the same amount.
   */
  readonly isByAccount: boolean;
  /** If the payment matches none of our bills: the reference, station or payee by which the sender identified it. */
  readonly namedAs: string | null;
  readonly partnerReason: string | null;
  /** The reason is the row's result word, which a person has explained as a failure (IMP-15). It is not stored. */
  readonly isReasonAnswered?: true;
  /**
   * A reason not to book this result automatically even if it fits the payment's other bank results, for example that
   * it names another recipient. Null if there is none. Some doubts end when a second result without a doubt reports the
   * same transaction; the others need a clerk's decision (`isForPerson`).
   */
  readonly doubt: Mismatch | null;
  /**
   * A clerk has confirmed that the result is true. It is then booked, unless it is a return or reversal whose payment
   * is not booked yet (RES-13).
   */
  readonly isConfirmed: boolean;
}

/** A bank result with its status: booked, open, duplicate (REPEAT) or dismissed. */
export interface PlacedBankResult extends BankResult {
  /** Null until it is stored. */
  readonly id: string | null;
  readonly status: BankResultStatus;
  /** Why the result is open, or why it once was. */
  readonly mismatch: Mismatch | null;
  readonly repeatOfId: string | null;
  readonly bookedEventId: string | null;
  /** When the result arrived. Absent until it is stored. */
  readonly createTime?: string;
}

/**
 * Whether the bank result was open at first (so it has a `mismatch`), and was later marked as a duplicate. For example,
 * a file row is uploaded for the wrong batch of transfers and stays open. When the row is uploaded again for the right
 * batch, it is stored for the right transfer, and the first result becomes a duplicate. Such a result must no longer be
 * used to tell which transfer the row is about (TRF-8).
 */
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

/**
 * The recipient that the bank result names. It is stored with the booked payment, to tell which owner got the money
 * (OWE-13).
 */
export function paidToOf({
  holder,
  accountLastFour,
}: Pick<BankResult, 'holder' | 'accountLastFour'>): PaidTo | null {
  return holder === null && accountLastFour === null ? null : { name: holder, lastFour: accountLastFour };
}
