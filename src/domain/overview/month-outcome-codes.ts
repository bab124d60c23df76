/** The possible answers to "where is the rent of this month?" for one station. `month-outcome.ts` chooses one. */
export const OUTCOME_CODES = [
  'PAID',
  'PARTIALLY_PAID',
  'IN_PAYMENT',
  'PUSH_BLOCKED_BY_PAYMENT',
  'PAYMENT_FAILED',
  'READY_FOR_PAYMENT',
  'NOTHING_DUE',
  /** The partner pays its households itself. */
  'NOT_PAID_BY_US',
  'WAITS_FOR_VERIFICATION',
  'UNQUALIFIED',
  'PRE_RENT_NOT_CHECKED',
  'PRE_RENT_CHECK_FAILED',
  'REFUSED',
  'PROCESSING',
  'PROCESSING_PAUSED',
  'PROCESSING_FAILED',
  'MAPPING_INCOMPLETE',
  'NOT_SENT',
  /** There is no bill, but the month has not ended. */
  'NOT_DUE_YET',
  /** There is no bill, and the station's mapping does not include the month, or its lease has ended. */
  'NOT_EXPECTED',
  /** The bank has sent the payment back. */
  'PAYMENT_RETURNED',
  /** A payment result for the month did not fit the books, and waits for a clerk. */
  'RESULT_UNMATCHED',
  /** The proposal exceeds what the station has earned by our own books. */
  'PROPOSAL_HELD',
  /** The bill waits for the cut-off of its payment cycle. */
  'BILL_NOT_DUE',
  'NO_PROPOSAL',
  /** The bill is payable, but lacks an approved payee or paying account. `reason` is an `AccountGap`. */
  'ACCOUNT_NEEDED',
  'PAYMENT_STOPPED',
  /** The proposal asks for rent of another owner or project company, and cannot be approved. */
  'PROPOSAL_CROSSES_PERIODS',
  /** The bill is payable, but has an obstacle without a code of its own here. `reason` names it. */
  'BLOCKED',
] as const;
export type OutcomeCode = (typeof OUTCOME_CODES)[number];

/** Who must act next, so that the rent gets paid. */
export const ACTORS = ['PARTNER', 'CLERK', 'OPERATOR', 'NOBODY'] as const;
export type Actor = (typeof ACTORS)[number];
