/** An unmatched result is a payment result that did not fit the books. It waits for a person (RES-1). */

/** RETURNED: the bank has sent a payment back. REVERSED: a payment is taken back, named by its event. */
export const RESULT_OUTCOMES = ['PAID', 'FAILED', 'RETURNED', 'REVERSED'] as const;
export type ResultOutcome = (typeof RESULT_OUTCOMES)[number];

export const UNMATCHED_STATUSES = ['OPEN', 'BOOKED', 'DISMISSED'] as const;
export type UnmatchedStatus = (typeof UNMATCHED_STATUSES)[number];

/** Why a result did not fit. `unmatched-result-words.ts` explains each. */
export const MISMATCHES = [
  'ORDER_VOID',
  'OTHER_VERSION',
  'BILL_NOT_HELD',
  'PAID_AFTER_FAILURE',
  'SECOND_PAYMENT',
  'MORE_THAN_THE_BILL',
  'FAILED_AFTER_PAYMENT',
  'NO_SUCH_PAYMENT',
  'REFUSED_WITH_OTHERS',
  'UNKNOWN_BILL',
] as const;
export type Mismatch = (typeof MISMATCHES)[number];
