/**
 * The codes of bank results. An unmatched result is a bank result that belongs to an order and is open, or once was
 * (RES-1).
 */

/**
 * RETURNED: the bank has sent a payment back. REVERSED: a booked payment, named by its event id, is cancelled. UNCLEAR:
 * the file row could not be read.
 */
export const RESULT_OUTCOMES = ['PAID', 'FAILED', 'RETURNED', 'REVERSED', 'UNCLEAR'] as const;
export type ResultOutcome = (typeof RESULT_OUTCOMES)[number];

export const UNMATCHED_STATUSES = ['OPEN', 'BOOKED', 'DISMISSED'] as const;
export type UnmatchedStatus = (typeof UNMATCHED_STATUSES)[number];

/** The four statuses of a bank result. REPEAT means a duplicate. */
export const BANK_RESULT_STATUSES = ['OPEN', 'BOOKED', 'REPEAT', 'DISMISSED'] as const;
export type BankResultStatus = (typeof BANK_RESULT_STATUSES)[number];

/**
 * HAND: entered by a signed-in user. EARLIER: a row in a file of payments from before Rooftally (PAY-13). BANK: a line
 * of a bank statement (REC-6).
 */
export const BANK_RESULT_SOURCES = ['FILE', 'API', 'HAND', 'EARLIER', 'BANK'] as const;
export type BankResultSource = (typeof BANK_RESULT_SOURCES)[number];

export const BANK_RESULT_DECISIONS = ['BOOK', 'DISMISS', 'TAKE_BACK', 'REOPEN'] as const;
export type BankResultDecision = (typeof BANK_RESULT_DECISIONS)[number];

/**
 * The decisions ("facts") that a clerk can record about a bank result: it is true, false, a duplicate, or still
 * undecided.
 */
export const BANK_RESULT_FACTS = ['TRUE', 'FALSE', 'REPEATS', 'OPEN'] as const;
export type BankResultFact = (typeof BANK_RESULT_FACTS)[number];

/**
 * The reasons why a bank result could not be booked automatically. `unmatched-result-words.ts` has a sentence for each.
 */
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
  'UNCERTAIN_FAILURE',
] as const;
export type Mismatch = (typeof MISMATCHES)[number];

/**
 * The outcome of searching for a row's transfer by the payee's account (TRF-8). With the first four values, a transfer
 * was found.
 */
export type AccountMatch =
  | 'FOUND'
  | 'UNDATED'
  | 'SEEN_ELSEWHERE'
  | 'MAY_BE_LATE'
  | 'BATCH_NOT_NAMED'
  | 'NO_SUCH_TRANSFER'
  | 'SEVERAL_TRANSFERS'
  | 'BEFORE_DOWNLOAD';
