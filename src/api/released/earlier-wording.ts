/**
 * The earlier wording of words that the console has renamed. Exported files keep it, because programs read them (CON-3).
 * When you reword a text that fills an exported cell or heading, add its released wording here.
 */

import { AUDIT_FIELDS } from '../../domain/audit/operation-changes.ts';
import { OPERATION_WORDS } from '../../domain/audit/operation-words.ts';
import {
  BANK_FIGURE_WORDS,
  LINE_ISSUE_WORDS,
  LINE_STATE_WORDS,
  MONTH_STATE_WORDS,
} from '../../domain/bank/bank-words.ts';
import { SIGNER_PART_WORDS } from '../../domain/bank/signer-part.ts';
import { OBSTACLE_WORDS as BULK_OBSTACLE_WORDS } from '../../domain/bulk/bulk-words.ts';
import { DELIVERY_STATE_WORDS, EVENT_TYPE_WORDS } from '../../domain/events/event-words.ts';
import { IMPORT_KIND_WORDS, ROW_OUTCOME_WORDS } from '../../domain/imports/import-words.ts';
import {
  DIFFERENCE_STATUS_WORDS,
  PAYMENT_STATUS_WORDS,
  RELEASE_REASON_WORDS,
  VERIFICATION_WORDS,
} from '../../domain/ledger/bill-words.ts';
import { EXPORTED_CYCLE_WORDS, PAYMENT_CYCLE_WORDS } from '../../domain/ledger/term-words.ts';
import { OBSTACLE_WORDS } from '../../domain/obstacles/obstacles.ts';
import { DECISION_KIND_WORDS, OWED_REASON_WORDS } from '../../domain/owed/owed-words.ts';
import { ACCOUNT_STATUS_WORDS, ACCOUNT_WARNING_WORDS } from '../../domain/payees/account-words.ts';
import { ACCOUNT_NOTICE_WORDS } from '../../domain/payments/account-gaps.ts';
import { CAUSE_WORDS } from '../../domain/payments/audit/concern-causes.ts';
import { CONCERN_WORDS } from '../../domain/payments/audit/concern-words.ts';
import { HOLD_CAUSE_WORDS, LOST_PAYMENT_WORDS } from '../../domain/payments/hold/payment-hold.ts';
import { ORDER_STEP_WORDS } from '../../domain/payments/orders/order-step.ts';
import {
  OFFSET_WARNING_WORDS,
  SETTLEMENT_STATUS_WORDS,
} from '../../domain/payments/overpayments/overpayment-words.ts';
import {
  AUDIT_STATUS_WORDS,
  ORDER_STATE_WORDS,
  SESSION_STATUS_WORDS,
} from '../../domain/payments/payment-words.ts';
import {
  BANK_RESULT_SOURCE_WORDS,
  BANK_RESULT_STATUS_WORDS,
  MISMATCH_WORDS,
} from '../../domain/payments/results/unmatched-result-words.ts';
import { PLACE_WORDS } from '../../domain/pushes/push-words.ts';
import { REASON_WORDS } from '../../domain/pushes/reason-words.ts';
import { CASH_WORDS } from '../../domain/reports/cash-figures.ts';
import { NO_ACCOUNT } from '../../domain/reports/report-rows.ts';
import { STAGE_WORDS } from '../../domain/tasks/task-words.ts';
import type { Text } from '../../domain/text.ts';
import { IDENTITY_STATE_WORDS, PROGRAM_TOKEN_STATE_WORDS } from '../../domain/users/user-words.ts';
import type { Words } from '../../domain/words.ts';

const AUDIT_FIELD_NAMES: Words = Object.fromEntries(
  Object.entries(AUDIT_FIELDS).map(([field, { name }]) => [field, name]),
);

/** The keys are the text objects of the word tables, because two codes may have the same wording today. */
const EARLIER_WORDING = new Map<Text, Partial<Text>>([
  ...renamed(OPERATION_WORDS, {
    BANK_DOUBLES_REMOVE: { en: 'Remove lines that were stored twice' },
    BANK_LINES_MATCH: { en: 'Match lines of a statement' },
    BANK_STATEMENT_REMOVE: { en: 'Remove an account statement' },
    DEDUCTION_APPROVE: { en: 'Approve a deduction beyond the pre-rent' },
    PROPOSAL_APPROVAL_END: { en: 'An approval has ended, because its figures grew' },
    KEPT_EXCESS_END: { en: 'A kept excess has left the opening balance, because its cause has gone' },
    IDENTITY_REJECT: { en: 'Reject an identity' },
    HOUSEHOLD_EVENT_REVEAL: { en: 'Show the whole number of a new card' },
    INSPECT: { en: 'Run an inspection' },
    OWNER_DECISION_ASK: { en: 'Ask for a decision about an owner’s account' },
    RAISE_SHRINK: { en: 'A raise has shrunk, because other bills ask for the rent' },
    PAYEE_FREE: { en: 'Free a held payee' },
    PAYEE_HOLD: { en: 'Hold a payee' },
    PAYEE_REVEAL: { en: 'See the whole number of a payee' },
    PAYING_ACCOUNT_FREE: { en: 'Free a held paying account' },
    PAYING_ACCOUNT_HOLD: { en: 'Hold a paying account' },
    PAYING_ACCOUNT_REVEAL: { en: 'See the whole number of a paying account' },
    PAYMENT_AUDIT_RESULT: { en: 'Record an audit result' },
    PAYMENT_BATCH_REWRITE: { en: 'Write a bank file again' },
    PAYMENTS_DEBITS_EXPLAIN: { en: 'Explain open debits during a hold' },
    IMPORT_HAND_OVER: { zh: '上传回盘待财务确认' },
    IMPORT_DECLINE: { zh: '撤销或退回上传的回盘' },
    PAYMENT_RESULTS: { en: 'Record payment results', zh: '登记付款结果' },
    PAYMENT_RESULTS_BOOK: { en: 'Book unmatched results', zh: '不符的付款结果入账' },
    PAYMENT_RESULTS_DISMISS: { en: 'Dismiss unmatched results', zh: '忽略不符的付款结果' },
    PAYMENT_RESULTS_REOPEN: { en: 'Reopen reports of the bank', zh: '重新打开付款结果' },
    PAYMENT_RESULTS_REPEAT: { en: 'Mark reports of the bank as repeats', zh: '认定付款结果为重复' },
    PAYMENT_RESULTS_TAKE_BACK: { en: 'Take back booked reports', zh: '冲销付款结果的入账' },
    SECRET_KEY_GIVE_UP: { en: 'Give up a lost key' },
    SECRET_KEY_ROTATE: { en: 'Move the data to a new key' },
    STATION_NUMBER_CHANGE: { en: 'Give a station a new partner’s number' },
    PROGRAM_TOKEN_CREATE: { en: 'Create a program token' },
    PROGRAM_TOKEN_REVOKE: { en: 'Revoke a program token' },
    USER_BIND: { en: 'Bind an identity to a user' },
    USER_UNBIND: { en: 'Unbind an identity' },
    PAYMENT_BATCH_RELEASE: { en: 'Release the bills of a withdrawn batch' },
    PAYMENT_SESSION_CANCEL: { en: 'Cancel a payment session' },
    PAYMENT_SESSION_OPEN: { en: 'Open a payment session' },
    PAYMENT_SESSION_SUBMIT: { en: 'Submit a payment session' },
  }),
  ...renamed(BANK_FIGURE_WORDS, { gaps: { en: 'Missing between files' } }),
  ...renamed(LINE_ISSUE_WORDS, {
    RESULT_MISSING: { en: 'Result missing', zh: '尚未录入付款结果' },
    SECOND_DEBIT: { en: 'Paid a second time' },
    NOT_BOOKED: { en: 'Not paid in the books, and not credited back' },
    OTHER_AMOUNT: { en: 'Not the amount that was ordered' },
    OTHER_ACCOUNT: { en: 'Ordered from another paying account' },
    RETURN_NOT_BOOKED: { en: 'Return missing in the books' },
    DEBIT_OPEN: { en: 'Credit for a failure whose debit is open or missing' },
    SEVERAL: { en: 'Several payments fit' },
    SEVERAL_UNPAID: { en: 'Several fit, and not all are paid in the books' },
    UNDONE: { en: 'Undone by a person' },
    UNKNOWN: { en: 'No payment fits' },
  }),
  ...renamed(LINE_STATE_WORDS, { OPEN: { en: 'Open' } }),
  ...renamed(MONTH_STATE_WORDS, { NO_STATEMENT: { en: 'No statement' } }),
  ...renamed(SIGNER_PART_WORDS, {
    NONE: { en: 'No part in the payments' },
    RECORDED: { zh: '经手：录入付款结果' },
    BOTH: { zh: '经手：下载银行文件并录入付款结果' },
  }),
  ...renamed(DELIVERY_STATE_WORDS, { FAILED: { en: 'Given up' } }),
  ...renamed(EVENT_TYPE_WORDS, {
    'order.awaiting_audit': { en: 'Order waits for its audit' },
    'results.unmatched': { en: 'Results wait for a person', zh: '付款结果待人工处理' },
  }),
  ...renamed(IMPORT_KIND_WORDS, {
    results: { en: 'Bank’s results', zh: '付款结果' },
    'bank-lines': { en: 'Account statement' },
  }),
  ...renamed(ROW_OUTCOME_WORDS, { REFUSED: { en: 'Refused' } }),
  ...renamed(DIFFERENCE_STATUS_WORDS, {
    PARTNER_ONLY: { en: 'Only the partner' },
    PLATFORM_ONLY: { en: 'Only ours' },
  }),
  ...renamed(PAYMENT_STATUS_WORDS, {
    UNQUALIFIED: { en: 'Unqualified' },
    PRE_RENT_NOT_CHECKED: { en: 'Payable amount not checked' },
    NO_PROPOSAL: { en: 'No proposal' },
  }),
  ...renamed(RELEASE_REASON_WORDS, {
    BUILD_FAILED: { en: 'submit failed' },
    SUBMIT_CANCEL: { en: 'submit cancelled' },
    REVIEW_REJECTED: { en: 'audit rejected' },
    REVIEW_APPROVED_UNQUALIFIED: { en: 'audit found it unqualified' },
  }),
  ...renamed(PAYMENT_CYCLE_WORDS, EXPORTED_CYCLE_WORDS),
  ...renamed(VERIFICATION_WORDS, { UNQUALIFIED: { en: 'Unqualified' } }),
  ...renamed(OBSTACLE_WORDS, {
    NOT_APPLICABLE: { en: 'The partner pays this itself' },
    NO_PROPOSAL: { en: 'The partner has proposed no amount' },
    UNQUALIFIED: { en: 'Unqualified' },
    PRE_RENT_NOT_CHECKED: { en: 'Waits for the check of its payable amount' },
    MONTH_NOT_MAPPED: { en: 'The station is not with this partner in this month' },
    UNMATCHED_RESULT: { en: 'An unmatched payment result is open', zh: '有不符的付款结果待处理' },
    PAYEE_WAITING: { en: 'The payee waits for approval' },
    PAYEE_HELD: { en: 'The payee is held' },
    PAYING_ACCOUNT_WAITING: { en: 'The paying account waits for approval' },
    PAYING_ACCOUNT_HELD: { en: 'The paying account is held' },
  }),
  ...renamed(DECISION_KIND_WORDS, {
    PAY: { en: 'Pay it' },
    GIVEN_UP: { en: 'Given up' },
    CUT: { en: 'Cut it', zh: '核减' },
    DIVIDE: { en: 'Divide it' },
    SETTLED: { en: 'Settled between them' },
    WAIT: { en: 'Let it wait' },
  }),
  ...renamed(CASH_WORDS, { blocked: { en: 'Blocked or frozen', zh: '受阻或冻结' } }),
  [NO_ACCOUNT, { zh: '没有已复核的付款账户' }],
  ...renamed(OWED_REASON_WORDS, {
    BLOCKED: { en: 'Blocked', zh: '暂不能付' },
    NOT_PROPOSED: { en: 'Not proposed' },
    GOT_FOR_OTHER_OWNER: { en: 'Got another owner’s rent' },
  }),
  ...renamed(ACCOUNT_STATUS_WORDS, {
    WAITING: { en: 'waits for approval' },
    HELD: { en: 'held' },
  }),
  ...renamed(ACCOUNT_WARNING_WORDS, {
    OTHER_HOLDER: { en: 'other holder' },
    DOUBTFUL_NUMBER: { en: 'doubtful number' },
    DOUBTFUL_NAME: { en: 'doubtful spelling of the holder' },
    APPROVER_ACCOUNT: { en: 'approver’s sign-in set by the enterer' },
  }),
  ...renamed(CONCERN_WORDS, {
    APPROVED_ALTHOUGH_HELD: { en: 'Approved although held' },
    OUR_AMOUNT: { en: 'Our amount is paid' },
    RAISED_OR_CUT: { en: 'Amount raised or cut by clerks' },
    EXCLUDED_BEFORE: { en: 'Excluded by an earlier audit' },
    OTHER_RECIPIENT: { en: 'Another name, or a held payee' },
    OTHER_HOLDER: { en: 'The holder is not the household' },
    AUDITOR_ACCOUNT: { en: 'The submitter has set the auditor’s password or identity' },
    NOT_PROVED_BY_BANK: { en: 'Not proved by the bank' },
  }),
  ...renamed(HOLD_CAUSE_WORDS, {
    REQUEST: { en: 'An admin has asked for it' },
    OTHER_SERVER: { en: 'Another database server has older data' },
  }),
  ...renamed(LOST_PAYMENT_WORDS, {
    FITS: { en: 'Fits exactly' },
    OLDEST_FITS: { en: 'Several months fit; these are the oldest' },
    OTHER_REPORTS: { en: 'It has further reports, or was reopened: decide by hand' },
    UNANSWERED: { zh: '没有明确结果：请导入银行的最终回盘，或重新导入并确认全部成功' },
    LIST_AT_BANK: {
      en: 'The station is on an unanswered list: import its results first',
      zh: '该电站在尚无结果的付款清单中：请先导入它的回盘',
    },
    NO_MONTHS: { en: 'No payable months fit: enter the lost payee, bills or verification first' },
    SEVERAL_STATIONS: { en: 'Several stations fit: name the months by hand' },
  }),
  ...renamed(ORDER_STEP_WORDS, {
    AUDIT: { en: 'Audit' },
    VOID: { en: 'Given up' },
  }),
  ...renamed(OFFSET_WARNING_WORDS, {
    OTHER_NAME: { en: 'This month has another household name than the overpaid one' },
    OWNER_SHORT: { en: 'The owner is then owed rent: this money covers it, or has come back already' },
    APPROVER_ACCOUNT: { en: 'The requester has set the approver’s password or identity' },
  }),
  ...renamed(SETTLEMENT_STATUS_WORDS, { PENDING: { en: 'Waits for approval' } }),
  ...renamed(AUDIT_STATUS_WORDS, { PENDING: { en: 'In audit' } }),
  ...renamed(ORDER_STATE_WORDS, {
    SUBMIT_FAILED: { en: 'Submit failed' },
    SUBMIT_CANCELLED: { en: 'Submit cancelled' },
  }),
  ...renamed(SESSION_STATUS_WORDS, { SUBMIT_FAILED: { en: 'Submit failed' } }),
  ...renamed(MISMATCH_WORDS, {
    CONTRADICTED: { en: 'The reports of this payment disagree' },
    TAKEN_BACK: { en: 'Its booking was taken back' },
    OTHER_AMOUNT: { en: 'Not the amount of the transfer' },
    ASSIGNED: { en: 'Its months were named by a person' },
    IN_STATEMENT: { en: 'The account statement differs from the books' },
    AWAITS_PAYMENT: { en: 'Confirmed before its payment was reported' },
    EXPLAINED: { en: 'The statement’s line is explained' },
    REOPENED: { en: 'Opened again by a person' },
    PAID_AFTER_FAILURE: { en: 'Recorded as failed, returned or reversed' },
    FAILED_AFTER_PAYMENT: { en: 'Recorded as paid' },
    REFUSED_WITH_OTHERS: { en: 'Refused together with other results' },
    MAY_BE_OLD: { en: 'May be the result of an earlier order' },
    OTHER_ORDER: { en: 'Uploaded in another payment order' },
    NOT_SAVED: { en: 'Booking it failed' },
    MARKED_UNPAID: { en: 'Marked as not paid or returned, or struck through' },
  }),
  ...renamed(BANK_RESULT_SOURCE_WORDS, {
    API: { en: 'Program (API)' },
    BANK: { en: 'Account statement' },
  }),
  ...renamed(BANK_RESULT_STATUS_WORDS, { REPEAT: { en: 'Repeat' } }),
  ...renamed(PLACE_WORDS, {
    STATION_PENDING: { en: 'Waits to be stored' },
    STALE: { en: 'Older than what is there' },
    DIFF_PENDING: { en: 'Waits for comparison' },
    ACCOUNT_PENDING: { en: 'Payable waits for update' },
    ACCOUNT_FAILED: { en: 'Payable could not be updated' },
    SKIPPED: { en: 'Payable not updated' },
    SNAPSHOT_PENDING: { en: 'Snapshot waits for update' },
  }),
  ...renamed(REASON_WORDS, {
    ACCOUNT_TOO_SLOW: { en: 'the account took too long' },
    BATCH_CANCELLED: { en: 'the submit was cancelled' },
    IDS_EXHAUSTED: { en: 'no new ids' },
    REVIEW_REJECTED: { en: 'audit rejected' },
    SUBMIT_CANCEL: { en: 'submit cancelled' },
    SUBMIT_CONTEXT_MISSING: { en: 'the payment submit no longer exists' },
    SUBMIT_GIVEN_UP: { en: 'the submit was cancelled' },
    NO_PLATFORM_STATION: { en: 'no platform station mapped' },
    PAYMENT_DISABLED: { en: 'the partner pays itself' },
    STALE: { en: 'older than what is there' },
    BILL_LOCK_CONFLICT: { en: 'another payment order holds a bill' },
    ACCOUNT_MISSING: { en: 'account missing' },
    ACTIVE_LOCKS_LEFT: { en: 'bills are still locked' },
    LOCKS_LEFT: { en: 'bills are still locked' },
    BAD_RELEASE_IDENTITY: { en: 'the release names no valid locks' },
    BAD_SHARE_MONTH: { en: 'a difference has no valid month' },
    CLOSEOUT_REFUSED: { en: 'the invalid revision could not be closed' },
    DIFFERENCE_READ_BACK: { en: 'the difference was not stored as written' },
    FACTS_MISSING: { en: 'differences missing' },
    KEPT_LOCK_MISSING: { en: 'a bill lock is missing' },
    NO_EVENT_MONTH: { en: 'the message has no valid time' },
    NO_SUCH_SESSION: { en: 'the payment session no longer exists' },
    PAYMENT_FLOW_UNRESOLVED: { en: 'it is not decided whether we pay for this partner' },
    RELEASE_BATCH_CANCELLED: { en: 'the release was cancelled' },
    RELEASE_CONTEXT_MISSING: { en: 'the version to be released no longer exists' },
    RELEASE_NOT_IMPLIED: { en: 'there is no reason to release these locks' },
    RESERVED_LOCK_INCOMPLETE: { en: 'not all bills are locked' },
    TASK_IDENTITY_CONFLICT: { en: 'a task with this code exists for other work' },
    SNAPSHOT_TASK_CANCELLED: { en: 'snapshot task was cancelled' },
    DUPLICATE_IN_PUSH: { en: 'sent twice in one push' },
  }),
  ...renamed(STAGE_WORDS, {
    'account-shard': { en: 'Update payable' },
    'account-full': { en: 'Refresh all payable' },
    'payment-submit': { en: 'Payment submit' },
  }),
  ...renamed(IDENTITY_STATE_WORDS, { BOUND: { en: 'Bound' } }),
  ...renamed(PROGRAM_TOKEN_STATE_WORDS, { SUSPENDED: { en: 'Suspended: its creator is no active admin' } }),
  ...renamed(AUDIT_FIELD_NAMES, {
    absentMonths: { en: 'months away from the partner' },
    activation: { en: 'work' },
    awaitedApprovers: { en: 'approved, and waits for' },
    auditStatus: { en: 'audit' },
    bankLines: { en: 'lines of the statement' },
    openItems: { en: 'open items', zh: '未达项' },
    diffDeduction: { en: 'difference of deduction' },
    diffFreeze: { en: 'difference of frozen amount' },
    diffPreRent: { en: 'difference of pre-rent' },
    diffRent: { en: 'difference of rent' },
    diffSettlement: { en: 'difference of settlement' },
    excess: { en: 'deductions beyond the pre-rent' },
    hasWholeNumbers: { en: 'with whole account numbers' },
    keptMonths: { en: 'months that stay' },
    lockReleaseReason: { en: 'release' },
    mode: { en: 'for' },
    movedMonths: { en: 'months that move' },
    paymentBasis: { en: 'basis of payment' },
    paymentBasisFrom: { en: 'basis from' },
    preRent: { en: 'pre-rent or proposal' },
    proposalCheck: { en: 'check of proposals' },
    proposalExcess: { en: 'beyond our books' },
    resultsConfirmedBecause: { zh: '确认付款结果的原因' },
    untilMonth: { en: 'waits until' },
    signerPart: { en: 'the signer’s part' },
    unqualifiedBills: { en: 'unqualified bills' },
    unqualifiedReason: { en: 'why unqualified' },
  }),
  ...renamed(BULK_OBSTACLE_WORDS, {
    NO_BILL_OF_OURS: { en: 'we have no bill for it' },
    OUR_RENT_COUNTS_ANYWAY: { en: 'with proposals, our rent counts anyway' },
    PAYMENT_NOT_ENABLED: { en: 'the partner pays itself' },
    PUSHED_AGAIN: { en: 'pushed again since the preview; check the new figures' },
    CHANGED_SINCE: { en: 'changed since the preview; check it again' },
    REJECTED_BEFORE: { en: 'rejected before; check it on its own' },
    REASON_NEEDED: { en: 'no longer matches our bill' },
    NO_DIFFERENCE: { en: 'not compared with our bill yet' },
    DIFFERENCE_BEHIND: { en: 'being compared with our bill; try again later' },
  }),
  ...renamed(ACCOUNT_NOTICE_WORDS, {
    OWNER_CHANGED: { en: 'The owner has changed since the submit' },
    COMPANY_CHANGED: { en: 'The project company has changed since the submit' },
    PAYEE_REPLACED: { en: 'The payee was replaced after the submit' },
    PAYING_ACCOUNT_REPLACED: { en: 'The paying account was replaced after the submit' },
    CHANGED_IN_REVISION: { en: 'The accounts differ from those of the version before' },
  }),
  ...renamed(CAUSE_WORDS, {
    DISMISSED: { en: 'A reported payment of {was} was dismissed', zh: '一笔 {was} 的付款结果被忽略' },
    OTHER_PROPOSAL: { en: 'A proposal of {subject} may have covered this month' },
    BILL_ENTERED: { en: 'Our bill of {subject} was entered with {now}; the last audited rent is {was}' },
    NAME: { en: 'Pays {now}; the last audited order paid {was}' },
    HELD_PAYEE: { en: 'The account of {subject}, ending in {now}, is held' },
    DEDUCTION: { en: 'A deduction was taken back with its bill: {was} → {now}' },
  }),
]);

/** @param word an entry of a word table, not a copy of it */
export function earlierWording(word: Text): Text {
  return { ...word, ...EARLIER_WORDING.get(word) };
}

function renamed<Code extends string>(
  words: Words<Code>,
  earlier: Partial<Record<NoInfer<Code>, Partial<Text>>>,
): [Text, Partial<Text>][] {
  return (Object.keys(earlier) as Code[]).map((code) => [words[code], earlier[code]!]);
}
