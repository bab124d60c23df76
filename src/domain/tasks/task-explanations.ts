/**
 * The console's English wording of `TASK_TEXTS` (ENG-22). The stored English texts cannot change, because
 * a stored error is translated only while its English text is the same.
 */
import type { TASK_TEXTS } from './task-error-words.ts';

/** Keys that share a stored text need only one entry. A text without an entry is shown as stored. */
export const TASK_EXPLANATIONS: Partial<Record<keyof typeof TASK_TEXTS, string>> = {
  NOT_CLAIMED: 'A worker could not start this task: {cause}',
  'NOT_RECORDED.failure': 'The task failed, and Rooftally could not save the reason: {cause}',
  'NOT_RECORDED.crash': 'The task crashed, and Rooftally could not record the crash: {cause}',
  TASK_IDENTITY_CONFLICT: 'The task code {taskCode} is already used by a task that does different work',
  PAYMENT_LOCKED:
    'This station’s bills for {months} are reserved for a payment order. None of the station’s newly sent bills can be saved until that reservation ends',
  STATION_RENUMBERED:
    'The partner’s number for this station was changed to {partnerStationNo} while these bills were arriving. Cancel this task, and ask the partner to send the bills again',
  NO_PLATFORM_STATION:
    'The partner’s station is not mapped to one of our stations. Complete the station mapping, then run this task again',
  NO_BATCH_DEDUCTION:
    'The total deduction is unknown, because the partner’s station was not mapped to one of ours when its bills were saved. Run this task again to check the deductions against the rent paid in advance',
  NO_EVENT_MONTH: 'The request to compare bills has no valid date between the years 2000 and 2100',
  MAPPING_CHANGES:
    'The station mapping changed while this task was running. The task will be retried automatically',
  PARTNER_ACCOUNT_MISSING:
    'Station {partnerStationNo} has no ledger account for the partner’s bills, so bill {billId} cannot be processed',
  DIFFERENCE_READ_BACK:
    'The result of comparing the bills for {key} was not saved correctly (error code {code})',
  PAYMENT_FLOW_UNRESOLVED:
    'The partner’s terms do not say whether we or the partner pay the households. Choose who pays on the partner’s page',
  DUPLICATE_ACCOUNT:
    'Our station {platformStationId} has {count} ledger accounts with this partner. Keep only one, then run this task again',
  NO_ACCOUNT:
    'Our station {platformStationId} has no ledger account with this partner, either for our bills or for the partner’s. Correct the accounts, then run this task again',
  ACCOUNT_TOO_SLOW: 'Updating the payable amounts took {tookMs} ms, which exceeds the limit of {limitMs} ms',
  'BAD_TASK_IDENTITY.refresh':
    'The data of task {taskCode} is contradictory: its identifier {businessKey} belongs to another task',
  BAD_ACCOUNT_SCOPE:
    'Task {taskCode} cannot update a ledger account, because the account is not linked to one of our stations',
  PARTNER_ONLY_SCOPE:
    'Our station {platformStationId} has a ledger account only for the partner’s bills, and that account’s details are incomplete',
  'ACCOUNT_MISSING.named': 'Ledger account {accountId} of our station {platformStationId} no longer exists',
  'ACCOUNT_MISSING.any':
    'Our station {platformStationId} has bill comparison results for this partner, but no ledger account to hold the totals',
  'DUPLICATE_ACCOUNT.platform':
    'Our station {platformStationId} has {count} ledger accounts for our own bills with this partner, but should have only one',
  'DUPLICATE_ACCOUNT.partner':
    'Our station {platformStationId} has {count} ledger accounts for this partner’s bills, but should have only one',
  FACTS_MISSING:
    'Updating the payable amounts of our station {platformStationId} needs {expected} bill comparison results, but only {found} were found',
  BAD_CUT_OFF_MONTH:
    'The task’s cut-off month ({cutOffMonth}) or current month ({currentMonth}) is invalid. Request a new recalculation of all the partner’s payable amounts',
  BAD_SHARE_MONTH: 'Bill comparison result {diffId} has an invalid month: {month}',
  'CANCELLED.replaced':
    'This task was replaced by task {taskCode}, which recalculates all the partner’s payable amounts',
  SNAPSHOT_CAPACITY:
    'One task can prepare at most {limit} months of bills for payment, but {count} months were requested',
  SNAPSHOT_TASK_CANCELLED:
    'The task that prepares the bills of our station {platformStationId} for payment was cancelled. An operator must decide whether to resume it',
  SUBMIT_CONTEXT_MISSING: 'A record that this task needs does not exist: {row}',
  BATCH_CANCELLED:
    'Submitting the payment order cannot continue, because the step “{phase}” has the status “{status}”',
  BILL_LOCK_CONFLICT:
    'Bill {partnerBillId} (our station {platformStationId}, {billYearMonth}) was selected, but cannot be added to the payment order. Reason: {reason}',
  RESERVED_LOCK_INCOMPLETE:
    'Not every bill is reserved for the payment order. The order should have {expected} bills and has {bills}: {reserved} are newly reserved, and {kept} are carried over from the order’s previous version',
  ORDER_NOT_OPEN: 'Payment order {orderId} cannot be submitted, because its status is “{status}”',
  KEPT_LOCK_MISSING:
    'The bill of our station {platformStationId} for {billYearMonth} (order line {orderBillId}) should stay in the revised order, but is no longer reserved for payment order version {versionId}',
  INVALID_REVISE_SESSION:
    'Bill selection {sessionId} cannot be used to revise payment order {orderId}: it is not a valid revision by {creator}, who is responsible for the order',
  SUBMIT_GIVEN_UP:
    'This task cannot run the step “{phase}”, because payment order version {versionId} has the status “{status}”',
  phaseEnded: 'Submitting the payment order stopped at the step “{phase}”. Reason: {code}',
  BAD_RELEASE_IDENTITY:
    'No bill was removed from the payment order, because the request is invalid: {fault}.',
  RELEASE_NOT_IMPLIED: 'The bills cannot be removed from the payment order for the reason “{code}”: {fault}.',
  RELEASE_BATCH_CANCELLED:
    'Request {batchId} to remove bills from a payment order was cancelled, and cannot run again',
  LOCKS_LEFT:
    '{left} bills that should have been removed are still reserved for payment order version {versionId}',
  ACTIVE_LOCKS_LEFT:
    '{active} bills are already reserved for payment under payment order version {versionId}. Discarding an invalid revision of the order cannot remove these bills',
  'CLOSEOUT_REFUSED.valid':
    'The revision of the payment order (bill selection {sessionId}) was not discarded, because it is still valid',
  'CLOSEOUT_REFUSED.version':
    'An invalid revision of a payment order can be discarded only after submitting it has failed, but payment order version {versionId} has the status “{status}”',
  'CLOSEOUT_REFUSED.session':
    'An invalid revision of a payment order can be discarded only after submitting it has failed, but bill selection {sessionId} does not record this submission as failed',
  REVIEW_REJECTED:
    'A payment order keeps its bills when the approver rejects it, so this task removed no bills from payment order version {versionId}',
  ACCOUNTS_TAKEN_BACK:
    'The worker processes did not calculate these owners’ accounts, so the scheduler process calculates them instead',
  PART_TAKEN_BACK:
    'This subtask could not run, so the import or bulk action that created it processes the subtask’s rows instead',
  PUBLISHED:
    'Payment order version {versionId} was submitted successfully, so its bills cannot be removed for the reason “{reason}”. No bill was removed',
  PUBLISHED_AFTER_RELEASE:
    'Payment order version {versionId} was submitted successfully, so no more of its bills can be removed for the reason “{reason}”. This task had already removed {releasedCount} bills in {batchCount} batches',
  releaseEnded: 'The task that removes bills from the payment order ended early ({change}). Reason: {code}',
  released:
    'This task has finished: {releasedCount} bills, processed in {batchCount} batches, are no longer reserved for payment order version {versionId}. Reason: {reason}',
  NO_SUCH_SESSION: 'A record that this task needs does not exist: bill selection {sessionId}',
  SESSION_NOT_INVALIDATED:
    'This task cancels only invalid revisions of payment orders. Bill selection {sessionId} has the status “{status}” and is not marked as invalid, so the task will check again later',
  SESSION_NOT_SAFE:
    'Bill selection {sessionId} cannot be cancelled yet, because these records still depend on it: {left}',
  SESSION_CHANGED:
    'Bill selection {sessionId} changed while this task was checking whether it can be cancelled',
  sessionCancelled:
    'The unfinished revision of a payment order (bill selection {sessionId}) was cancelled, so a clerk can start a new revision of that order',
  sessionCancelledBefore:
    'The unfinished revision of a payment order (bill selection {sessionId}) had already been cancelled',
  version: 'payment order version {id}',
  lock: 'bill reservation {id}',
  order: 'payment order {id}',
  session: 'bill selection {id}',
  phaseBatch: 'step “{phase}” of payment order version {id}',
};
