/**
 * Decides whether a payment that was made before Rooftally can be recorded (PAY-13).
 *
 * A payment above its bill is not refused: the money has left, and a refusal would leave the month payable. The
 * consistency check reports it as `OVERPAID`, even if the bill arrives later.
 */

import type { RowRefusal } from '../../imports/import.ts';
import { lastBillMonthOf, type PaymentCycle } from '../../ledger/payment-terms.ts';
import { amount } from '../../money.ts';
import { FIRST_BILL_MONTH, shanghaiMonth, shanghaiTime } from '../../month.ts';
import type { PaidTo } from '../../owed/roof-books.ts';
import { fault } from '../../stations/naming-faults.ts';
import type { Mismatch } from './unmatched-result.ts';

export const EARLIER_PAYMENT_STATUSES = ['VALID', 'REVERSED'] as const;
export type EarlierPaymentStatus = (typeof EARLIER_PAYMENT_STATUSES)[number];

const REMARK_LENGTH_MAX = 255;

export interface NewEarlierPayment {
  readonly partnerOrgId: string;
  readonly partnerStationNo: string;
  readonly platformStationId: string;
  readonly billYearMonth: string;
  readonly amount: string;
  /** ISO 8601 in UTC; null if it is not known. */
  readonly paidTime: string | null;
  readonly remark: string | null;
  /** The recipient that the file row names (OWE-13). */
  readonly paidTo?: PaidTo | null;
  /** The row's position in the file; see `fileRowOf`. */
  readonly fileRow?: string;
  /** The number of rows that the file has for this station and month. Set only if there are several. */
  readonly rowsOfMonth?: number;
  /**
   * Set if the import has a question about the row that nobody has answered. The row is then refused with this reason
   * (IMP-7).
   */
  readonly doubt?: RowRefusal;
}

type GivenValues = Readonly<Record<'billYearMonth' | 'amount' | 'paidTime' | 'remark', string | null>>;

/**
 * Checks a row's month, amount, time and remark, without looking at stored data. A value that is null is not checked.
 */
export function faultsOfValues(given: GivenValues, nowMs: number, cycle: PaymentCycle | null): RowRefusal[] {
  const { billYearMonth: month, paidTime, remark } = given;
  const lastMonth = lastBillMonthOf(cycle, shanghaiMonth(nowMs));
  const faults: RowRefusal[] = [];
  const add = (en: string, zh: string) => faults.push(fault('INVALID_FIELD', en, zh));
  if (month !== null && (month < FIRST_BILL_MONTH || month > lastMonth))
    add(
      `The month must be between ${FIRST_BILL_MONTH} and ${lastMonth}, but is ${month}.`,
      `账期必须在 ${FIRST_BILL_MONTH} 至 ${lastMonth} 之间，现为 ${month}。`,
    );
  if (given.amount !== null && !amount(given.amount).greaterThan(0))
    add(
      `The paid amount must be above 0, but is ${given.amount}. Leave out months that ` +
        'were not paid; if a payment was recorded by mistake, reverse it.',
      `已付金额必须大于 0，现为 ${given.amount}。未付款的账期请勿列入；误录的付款请冲销。`,
    );
  if (paidTime !== null && Date.parse(paidTime) > nowMs)
    add(
      `The time of the payment, ${shanghaiTime(paidTime)}, is in the future.`,
      `付款时间 ${shanghaiTime(paidTime)} 晚于当前时间。`,
    );
  if (remark !== null && [...remark].length > REMARK_LENGTH_MAX)
    add(
      `The remark may have at most ${REMARK_LENGTH_MAX} characters.`,
      `备注最多 ${REMARK_LENGTH_MAX} 个字符。`,
    );
  return faults;
}

/**
 * The stored facts about one month of one of our stations, seen from one partner. An "earlier payment" is a payment
 * that was made before the company used Rooftally.
 */
export interface MonthState {
  /** The partner's station number for our station; null if there is no station mapping. */
  readonly partnerStationNo: string | null;
  /** The amount of the partner's earlier payment for the month. Null if there is none, or if it was reversed. */
  readonly earlierAmount: string | null;
  /** Whether the partner had an earlier payment that was reversed. */
  readonly hasReversal: boolean;
  readonly paid: string;
  readonly paidToOthers: string;
  /** The amount due of the partner's bill; null without a bill. */
  readonly billAmount: string | null;
  /** The number of the payment order that has locked the month, for any partner. */
  readonly lockedBy: string | null;
}

export type EarlierPaymentVerdict =
  | { readonly outcome: 'CREATED' }
  | { readonly outcome: 'UNCHANGED' }
  | { readonly outcome: 'REFUSED'; readonly refusal: RowRefusal };

export function judgeEarlierPayment(payment: NewEarlierPayment, state: MonthState): EarlierPaymentVerdict {
  if (state.partnerStationNo !== payment.partnerStationNo)
    return { outcome: 'REFUSED', refusal: MAPPING_CHANGED };
  if (payment.doubt !== undefined) return { outcome: 'REFUSED', refusal: payment.doubt };
  if (payment.rowsOfMonth !== undefined)
    return { outcome: 'REFUSED', refusal: monthInSeveralRows(payment.billYearMonth, payment.rowsOfMonth) };
  // An unchanged row is accepted before the bill lock is checked, so that a file can be sent again while an order pays
  // the outstanding amount.
  if (state.earlierAmount !== null && amount(state.earlierAmount).equals(amount(payment.amount)))
    return { outcome: 'UNCHANGED' };
  const refusal = refuseIfPaid(payment, state) ?? refuseIfLocked(payment.billYearMonth, state);
  return refusal === null ? { outcome: 'CREATED' } : { outcome: 'REFUSED', refusal };
}

/** A row that is refused with one of these codes is still stored, as an open bank result with this reason (RES-1). */
export const EARLIER_MISMATCHES: Readonly<Record<string, Mismatch | undefined>> = {
  ALREADY_PAID: 'SECOND_PAYMENT',
  MONTH_PAID_TO_OTHER_PARTNER: 'SECOND_PAYMENT',
  PAYMENT_LOCKED: 'MONTH_IN_PAYMENT',
  DUPLICATE_IN_FILE: 'CONTRADICTED',
  RESULT_UNCLEAR: 'MARKED_UNPAID',
  STRUCK_THROUGH: 'MARKED_UNPAID',
  OTHER_HOUSEHOLD: 'OTHER_HOUSEHOLD',
};

function refuseIfPaid(payment: NewEarlierPayment, state: MonthState): RowRefusal | null {
  const month = payment.billYearMonth;
  const { earlierAmount, paid, paidToOthers } = state;
  if (earlierAmount !== null)
    return fault(
      'ALREADY_PAID',
      `An earlier payment of ${earlierAmount} is already recorded for ${month}, but this row has ${payment.amount}. To correct it, reverse it first.`,
      `${month} 已录入历史付款 ${earlierAmount}，而此行为 ${payment.amount}。如需更正，请先冲销已录入的付款。`,
    );
  if (amount(paidToOthers).greaterThan(0))
    return fault(
      'MONTH_PAID_TO_OTHER_PARTNER',
      `For ${month} of this station, ${paidToOthers} was already paid to another partner.`,
      `该电站 ${month} 已向其他合作方付款 ${paidToOthers}。`,
    );
  if (!amount(paid).greaterThan(0) || isCorrection(payment, state)) return null;
  return fault(
    'ALREADY_PAID',
    `A payment order has already paid ${paid} for ${month}.`,
    `${month} 已通过付款单付款 ${paid}。`,
  );
}

/**
 * Whether the file row replaces a payment from before Rooftally that was imported wrongly and then reversed. For
 * example, 60 of a bill of 100 were imported as paid, and a payment order paid the other 40. The 60 are then reversed,
 * because they should have been 50. If the row with 50 were refused because the month already has a payment, those 50
 * would be paid again.
 */
function isCorrection(payment: NewEarlierPayment, { hasReversal, paid, billAmount }: MonthState): boolean {
  return hasReversal && amount(paid).plus(amount(payment.amount)).lessThanOrEqualTo(amount(billAmount));
}

/**
 * Refuses a payment or reversal for a month that is in a payment order. The order's amount was fixed from the month's
 * paid amount, so that must not change.
 */
export function refuseIfLocked(month: string, { lockedBy }: Pick<MonthState, 'lockedBy'>): RowRefusal | null {
  if (lockedBy === null) return null;
  return fault(
    'PAYMENT_LOCKED',
    `Payment order ${lockedBy} contains ${month} of this station. First remove the bill ` +
      'from the order, or record the bank result if the order is with the bank.',
    `该电站 ${month} 已在付款单 ${lockedBy} 中。请先从付款单中移除该账单；如付款单已交银行，请先录入银行结果。`,
  );
}

const MAPPING_CHANGED = fault(
  'CHANGED_MEANWHILE',
  'The mapping of this station was changed after the file was checked. Upload the row again.',
  '文件检查之后，该电站的站号对照已被更改。请重新上传此行。',
);

export const withoutOurStation = (partnerStationNo: string) =>
  fault(
    'NO_PLATFORM_STATION',
    `The partner’s station ${partnerStationNo} is not mapped to one of our stations yet. Complete the mapping first.`,
    `合作方电站 ${partnerStationNo} 尚未关联到我方电站。请先补全站号对照。`,
  );

/**
 * Two rows for one month may be two instalments, or one payment listed twice. Only a person can tell, so neither is
 * recorded.
 */
export const monthInSeveralRows = (month: string, rowCount: number) =>
  fault(
    'DUPLICATE_IN_FILE',
    `The file has ${rowCount} rows for ${month} of this station, and none of them is recorded. Write one row with the total that was paid.`,
    `文件中该电站 ${month} 有 ${rowCount} 行，均未录入。请合并为一行，填写已付总额。`,
  );
