/** The codes of reports. An unmatched result is a report of an order that waits for a person, or has waited (RES-1). */

/** RETURNED: the bank has sent a payment back. REVERSED: a payment is taken back, named by its event. UNCLEAR: the row could not be read. */
export const RESULT_OUTCOMES = ['PAID', 'FAILED', 'RETURNED', 'REVERSED', 'UNCLEAR'] as const;
export type ResultOutcome = (typeof RESULT_OUTCOMES)[number];

export const UNMATCHED_STATUSES = ['OPEN', 'BOOKED', 'DISMISSED'] as const;
export type UnmatchedStatus = (typeof UNMATCHED_STATUSES)[number];

/** The four places of a report. */
export const BANK_RESULT_STATUSES = ['OPEN', 'BOOKED', 'REPEAT', 'DISMISSED'] as const;
export type BankResultStatus = (typeof BANK_RESULT_STATUSES)[number];

/** HAND: entered by a person who is signed in. EARLIER: a row in a file of earlier payments (PAY-13). BANK: a line of an account statement (REC-6). */
export const BANK_RESULT_SOURCES = ['FILE', 'API', 'HAND', 'EARLIER', 'BANK'] as const;
export type BankResultSource = (typeof BANK_RESULT_SOURCES)[number];

export const BANK_RESULT_DECISIONS = ['BOOK', 'DISMISS', 'TAKE_BACK', 'REOPEN'] as const;
export type BankResultDecision = (typeof BANK_RESULT_DECISIONS)[number];

/** The things that a person can say about a report. With OPEN, it is not known yet. */
export const BANK_RESULT_FACTS = ['TRUE', 'FALSE', 'REPEATS', 'OPEN'] as const;
export type BankResultFact = (typeof BANK_RESULT_FACTS)[number];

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
  'CONTRADICTED',
  'OTHER_PERSON',
  'OTHER_ORDER',
  'UNREADABLE',
  'MAY_BE_OLD',
  'MONTH_IN_PAYMENT',
  'NOT_SAVED',
  'TAKEN_BACK',
  'REOPENED',
  'OTHER_AMOUNT',
  'ASSIGNED',
  'IN_STATEMENT',
  'MARKED_UNPAID',
  'OTHER_HOUSEHOLD',
  'AWAITS_PAYMENT',
  'IN_FUTURE',
  'EXPLAINED',
  'BEFORE_ORDER',
] as const;
export type Mismatch = (typeof MISMATCHES)[number];

/** The result of looking for a transfer by its account (TRF-8). The first four have found one. */
export type AccountMatch =
  | 'FOUND'
  | 'UNDATED'
  | 'SEEN_ELSEWHERE'
  | 'MAY_BE_LATE'
  | 'BATCH_NOT_NAMED'
  | 'NO_SUCH_TRANSFER'
  | 'SEVERAL_TRANSFERS'
  | 'BEFORE_DOWNLOAD';
