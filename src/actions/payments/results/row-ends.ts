/**
 * Builds the outcome that the uploader sees for a file row (booked, unchanged, or refused with a reason) from the
 * status of the row's bank result (PAY-10).
 */

import type { RowRefusal } from '../../../domain/imports/import.ts';
import { amount } from '../../../domain/money.ts';
import { shanghaiTime } from '../../../domain/month.ts';
import type { BankResult } from '../../../domain/payments/results/bank-result.ts';
import { type BankResultPlace, headOf } from '../../../domain/payments/results/place.ts';
import { paidAmountOf, standingPayments } from '../../../domain/payments/results/result-history.ts';
import * as why from '../../../domain/payments/results/result-refusals.ts';
import { MISMATCH_WORDS } from '../../../domain/payments/results/unmatched-result-words.ts';
import type { RowEnd } from '../../imports/import-kind.ts';
import type { OrderPayment } from './read-payments.ts';
import { isBookedBy } from './take-bank-results.ts';

/** @param doubt the row's own refusal, if it has one */
export function endOfRow(
  {
    bankResult,
    place,
    doubt,
  }: { readonly bankResult: BankResult; readonly place: BankResultPlace; readonly doubt: RowRefusal | null },
  payment: OrderPayment | undefined,
): RowEnd {
  if (isBookedBy(place, bankResult)) return { outcome: 'CREATED' };
  const head = headOf(place);
  if (head.status === 'OPEN') {
    const refusal = doubt ?? explain(head, payment!);
    const isKept = place === head && head.before === null;
    return isKept
      ? { outcome: 'REFUSED', refusal: why.asKept(refusal), isKept }
      : { outcome: 'REFUSED', refusal };
  }
  const cameBack =
    head.outcome === 'PAID' && payment !== undefined && standingPayments(payment.history).length === 0;
  if (head.status === 'DISMISSED') return { outcome: 'UNCHANGED', note: why.repeats(head.id, 'DISMISSED') };
  if (cameBack && head.toBook === null)
    return { outcome: 'UNCHANGED', note: why.repeats(head.id, 'TAKEN_BACK') };
  return place === head
    ? { outcome: 'UNCHANGED' }
    : { outcome: 'UNCHANGED', note: why.repeats(head.id, 'BOOKED') };
}

/** Chooses one outcome for a row about several bills: a refusal comes first, then a booking, then "unchanged". */
export function joinEnds<End extends RowEnd>(ends: readonly End[]): End {
  const created = ends.find(({ outcome }) => outcome === 'CREATED');
  const refused = ends.find((one) => 'isKept' in one) ?? ends.find(({ outcome }) => outcome === 'REFUSED');
  if (refused?.outcome !== 'REFUSED' || created === undefined) return refused ?? created ?? ends[0]!;
  return { ...refused, refusal: why.joinRefusals([refused.refusal, why.OTHER_MONTHS_FIT]) };
}

function explain(
  place: BankResultPlace,
  { history, amount: ordered, isLocked, isExcluded }: OrderPayment,
): RowRefusal {
  const standing = standingPayments(history);
  const paid = paidAmountOf(history);
  switch (place.mismatch) {
    case 'ORDER_VOID':
      return isLocked ? why.ORDER_VOID : why.BILL_NOT_HELD;
    case 'OTHER_VERSION':
      return why.OTHER_VERSION;
    case 'BILL_NOT_HELD':
      return isExcluded ? why.BILL_EXCLUDED : why.BILL_NOT_HELD;
    case 'PAID_AFTER_FAILURE':
      return why.PAID_BUT_RECORDED_FAILED;
    case 'MORE_THAN_THE_BILL':
      return why.amountNotPayable('MORE_THAN_THE_BILL', place.amount!, ordered);
    case 'FAILED_AFTER_PAYMENT':
      return why.failedButRecordedPaid(paid);
    case 'NO_SUCH_PAYMENT':
      return why.RETURN_NOT_RECORDED;
    case 'UNCERTAIN_FAILURE':
      return why.uncertainFailure(place.bankReason ?? '');
    case 'CONTRADICTED':
      return why.ROWS_CONTRADICT;
    case 'SECOND_PAYMENT': {
      const last = standing.at(-1);
      if (last === undefined) return why.ROW_REPEATED;
      if (!amount(place.amount).equals(paid)) return why.otherAmountRecorded(place.amount!, paid);
      const [inRow, booked] = [place.time ?? last.time, last.time].map(shanghaiTime) as [string, string];
      const length = inRow.slice(0, 10) === booked.slice(0, 10) ? undefined : 10;
      return inRow === booked
        ? why.PAID_AGAIN
        : why.otherDayRecorded(inRow.slice(0, length), booked.slice(0, length));
    }
    default:
      return why.waitsBecause(MISMATCH_WORDS[place.mismatch!]);
  }
}
