/** Says in the preview what would become of a row in a file of payment results, and what is to be written for it (PAY-10). */
import { amount, moneyText, sumOf } from '../../../domain/money.ts';
import type { BankResult } from '../../../domain/payments/results/bank-result.ts';
import type { BankResultPlace } from '../../../domain/payments/results/place.ts';
import type { RowVerdict } from '../../imports/import-kind.ts';
import type { OrderPayment } from './read-payments.ts';
import type { Reading } from './read-result-rows.ts';
import { endOfRow, joinEnds } from './row-ends.ts';
import type { ResultRequest } from './write-results.ts';

export type Verdict = RowVerdict<ResultRequest>;

interface RowOfBill {
  readonly further: readonly BankResult[];
  readonly isFirst: boolean;
  readonly isKnown: boolean;
}

export function verdictOf(
  reading: Reading & { readonly bankResult: BankResult },
  place: BankResultPlace,
  payment: OrderPayment | undefined,
  { further, isFirst, isKnown }: RowOfBill,
): Verdict {
  const { orderBillId, bankResult, refusal, needsOrder, needsConfirmation } = reading;
  const end = endOfRow({ bankResult, place, doubt: refusal }, payment);
  const found = foundOf(reading);
  const request: ResultRequest = {
    orderBillId,
    report: bankResult,
    refusal,
    needsOrder,
    needsConfirmation,
    ...(reading.holds && { holds: reading.holds }),
    further,
    expected: end,
    isFurther: !isFirst && orderBillId !== null,
  };
  const toStore = isKnown ? {} : { request };
  if (end.outcome === 'REFUSED') return { outcome: end.outcome, refusal: end.refusal, found, ...toStore };
  if (end.outcome === 'UNCHANGED') return { ...end, outcome: end.outcome, found, ...toStore };
  const created = {
    outcome: 'CREATED',
    request,
    found: { ...found, paymentResult: bankResult.outcome },
  } as const;
  if (bankResult.outcome !== 'PAID')
    return { ...created, failedAmount: bankResult.amount ?? payment!.amount };
  // After a partial payment, the outstanding amount becomes payable again, so the preview shows both amounts.
  const isWhole = amount(bankResult.amount).equals(payment!.amount);
  return {
    ...created,
    amount: bankResult.amount,
    ...(isWhole ? {} : { changes: { amount: [payment!.amount, bankResult.amount] } }),
  };
}

/**
 * The details of the row's bill for the preview. If the row names another person, that name is shown instead of the
 * household's.
 */
export function foundOf({ bill, bankResult }: Reading): Record<string, string | null> {
  if (bill === null) return {};
  const { orderBillId, partnerStationNo, platformStationNo, billYearMonth } = bill;
  const householdName = bankResult?.doubt === 'OTHER_PERSON' ? bankResult.holder : bill.householdName;
  return { orderBillId, partnerStationNo, platformStationNo, householdName, billYearMonth };
}

/** Combines the verdicts for a transfer's bills into the verdict of its one file row (TRF-7). */
export function joinVerdicts(verdicts: readonly Verdict[]): Verdict {
  if (verdicts.length === 1) return verdicts[0]!;
  const joined = joinEnds(verdicts);
  const requests = verdicts.flatMap((one) => ('request' in one ? one.request : []));
  const leading = 'request' in joined ? joined.request : requests[0];
  const months = verdicts.flatMap(({ found }) => found?.billYearMonth ?? []);
  const amounts = verdicts.flatMap((one) => one.amount ?? []);
  const failed = verdicts.flatMap((one) => one.failedAmount ?? []);
  return {
    ...joined,
    ...(leading && { request: { ...leading, otherBills: requests.filter((one) => one !== leading) } }),
    ...(joined.outcome === 'CREATED' && amounts.length > 0 && { amount: moneyText(sumOf(amounts)) }),
    ...(failed.length > 0 && { failedAmount: moneyText(sumOf(failed)) }),
    found: { ...joined.found, orderBillId: null, billYearMonth: months.join(' ') || null },
  };
}
