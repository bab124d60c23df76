/**
 * English texts for the findings of each inspection rule, by its code: what is wrong, and what a user can do.
 * `../zh/findings.ts` defines the entries and their types.
 */
import type { FindingText, refreshPartner as RefreshPartner } from '../zh/findings.ts';

const ADVICE_TO_REFRESH =
  'Refresh what is payable to the partner. If the next inspection finds it again, report a fault of the system.';
const ADVICE_TO_REPORT = 'Report this finding as a fault of the system.';

export const findingRules: Readonly<Record<string, FindingText>> = {
  BILL_WITHOUT_DIFFERENCE: {
    title: 'A stored bill is missing in the difference ledger',
    advice: 'Ask the partner to push the bill again, and report a fault of the system.',
  },
  COVERAGE_CONSERVED: {
    title: 'A pushed bill is lost, or has another rent than was pushed',
    advice: ADVICE_TO_REPORT,
  },
  DIFFERENCE_WITHOUT_TASK: {
    title: 'Nothing updates what is payable for a difference',
    advice: ADVICE_TO_REFRESH,
  },
  FAILED_VERSION_WITHOUT_RELEASE: {
    title: 'A failed payment submit still holds its bills',
    advice: 'Release the bill locks in the payment order.',
  },
  GUARD_WITHOUT_STATION: { title: 'Work names a station that does not exist', advice: ADVICE_TO_REPORT },
  LEDGER_SIDES: {
    title: 'Amounts in the difference ledger differ from the bills',
    advice:
      'Save our own bill again, or ask the partner to push the month again. If that does not help, report a fault of the system.',
  },
  LOCK_WITHOUT_SUBMIT: {
    title: 'A submit that has ended still holds a bill',
    advice: 'See in the payment order how the submit ended. If it is over, release the bill locks.',
  },
  MAPPINGS_OVERLAP: {
    title: 'Two partners have the same station at the same time',
    advice: 'In the station mappings, end the mapping of the partner that no longer operates the station.',
  },
  MONTH_PAID_TWICE: {
    title: 'Two partners were paid for the same station and month',
    advice:
      'If nobody approved it: find out whose station it was, reverse the other payment, and end that mapping.',
  },
  OVERPAID: {
    title: 'More was paid than the bill is worth',
    advice:
      'Agree with the partner on a recovery, or reverse the payment. Nothing is taken back automatically.',
  },
  PARTNER_ACCOUNT_TOTALS: {
    title: 'Totals of a partner’s station differ from its bills',
    advice: ADVICE_TO_REFRESH,
  },
  PLACE_DOES_NOT_FIT: {
    title: 'A pushed bill is shown at the wrong step',
    advice:
      'Look at the push. If work on it has ended, ask the partner to push it again, and report a fault.',
  },
  PLATFORM_ACCOUNT_TOTALS: {
    title: 'Totals of our own station account differ from its bills',
    advice: ADVICE_TO_REFRESH,
  },
  PLATFORM_BILL_GIVEN_UP: {
    title: 'One of our own bills is missing in the difference ledger',
    advice: 'Save our own bill again, or delete it.',
  },
  PRE_RENT_NOT_CHECKED: {
    title: 'A bill with a deduction is payable without its pre-rent check',
    advice:
      'Refresh what is payable to the partner, which makes the check. If a payment order has the bill and the check fails, void the order.',
  },
  PROJECTION_NOT_FACTS: {
    title: 'What is payable does not follow from bill and payments',
    advice: ADVICE_TO_REFRESH,
  },
  PROJECTION_TABLES_DIFFER: {
    title: 'Bill and difference ledger disagree about the payment',
    advice: ADVICE_TO_REFRESH,
  },
  PUBLISHED_LOCK_RELEASED: {
    title: 'A bill that is being paid was released',
    advice:
      'Hold back other payments of this station and month, check for a double payment, and report a fault.',
  },
  PUSH_TOTALS: { title: 'The totals of a push differ from its bills', advice: ADVICE_TO_REPORT },
  RUNNING_WITHOUT_SLOT: {
    title: 'A task is shown as running, but nothing works on it',
    advice: 'Report a fault of the system. Until it is mended, the partner can push the bills again.',
  },
  SLOT_WITHOUT_OWNER: {
    title: 'A worker has died, and nobody has taken over its tasks',
    advice: 'Check that processes with the roles worker and scheduler are running.',
  },
  SNAPSHOT_BEHIND: { title: 'A bill snapshot for payment selection is outdated', advice: ADVICE_TO_REFRESH },
  SUBMIT_WITHOUT_TASK: {
    title: 'A payment submit has stopped, and no task continues it',
    advice:
      'If it is not published: cancel its selection session and submit again. If it is: report a fault.',
  },
  SUMMARY_TOTALS: {
    title: 'Monthly totals of a project company differ from its differences',
    advice: ADVICE_TO_REPORT,
  },
  TASK_STUCK: {
    title: 'A task runs again and again without progress',
    advice: 'Read why it fails, remove the cause, and retry. If it does harm, stop or cancel it first.',
  },
  TWO_LOCKS_FOR_ONE_MONTH: {
    title: 'Two payments hold the same month of a station',
    advice: 'Hold back both payments, find out which is right, and release the bill lock of the other.',
  },
};

export const refreshPartner: typeof RefreshPartner = {
  label: 'Refresh payable',
  title: 'Calculate anew what is payable to this partner?',
  about:
    'It follows from bills, verifications and payments; no bill is changed. With many stations it takes some minutes.',
};
