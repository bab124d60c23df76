/** English texts for the hold of payments. */
import { HOLD_CAUSE_WORDS, LOST_PAYMENT_WORDS } from '../../../../src/domain/payments/hold/payment-hold.ts';
import { wordsIn } from '../../../../src/domain/words.ts';
import type * as zh from './texts-zh.ts';

export const paymentHold: typeof zh.paymentHold = {
  title: 'Payment hold',
  about:
    'While payments are held, nothing is submitted, no list or bank file is given out, and no callback about payments is sent. A restore begins a hold, and so can an admin.',
  onHold: 'All payments are held',
  whatToDo: 'What to do',
  noHold: 'Payments are not held.',
  whenToHold:
    'Hold them if nothing may go to the bank for now, or if data may be missing, as after a disk was set back to a snapshot.',
  hold: 'Hold payments',
  since: 'Data is missing since (Shanghai time; leave empty if none is missing)',
  missingSince: (time) =>
    `Everything that was entered after ${time} may be missing, so paid months may look unpaid.`,
  stop: '1. Stop the files that are on their way',
  stopAbout:
    'Ask the cashier which files have gone to the bank since then. Files that were made since then, and have not gone, must be deleted.',
  orders: 'These orders may have been paid meanwhile:',
  enter: '2. Enter again what was lost',
  enterAbout:
    'Ask clerks, operators and partners what they have changed since then, and enter it in this order.',
  import: '3. Import the bank’s files since then',
  importAbout:
    'Import every result file, without choosing an order, and then the statement of each paying account. Rows of lost lists show as refused: confirm the import anyway. The statement shows whether a file is missing.',
  results: 'Import payment results',
  statement: 'Import an account statement',
  reconciliation: 'Look at the reconciliation',
  book: '4. Book the unknown payments',
  none: 'No unknown payment waits.',
  payment: 'Payment',
  amount: 'Amount',
  months: 'Months that fit',
  verdict: 'Finding',
  byHand: 'Decide by hand',
  bookFitting: 'Book those that fit',
  bookAbout:
    'Each payment that fits exactly is booked to its months. Failures and outdated rows are dismissed. All others keep waiting.',
  takeOldest: 'If several months fit, take the oldest ones',
  done: (booked, dismissed, left) => `Booked: ${booked}. Dismissed: ${dismissed}. Still waiting: ${left}.`,
  evidence: '5. Compare with the bank’s statements',
  period: (first, last) =>
    `Each paying account needs its statements from ${first} to ${last}, with no open debit.`,
  proved: 'The statements have no debit that the books lack.',
  notProved: 'Statements are missing. Until they are imported, every audit shows “Not proved by the bank”.',
  debitsOpen:
    'The bank has made debits that the books lack. Import their result files and match them, or households may be paid twice.',
  noAccounts:
    'There is no paying account, so no statement can prove the books. Compare them with the bank yourself.',
  open: (debits, amount) => `Open debits: ${debits}, together ${amount}`,
  missingFrom: (day) => `No statement from ${day}`,
  complete: 'Complete',
  explain: 'Explain the open debits',
  explainAbout: (debits, amount) =>
    `Open debits: ${debits}, together ${amount}. Say why none of them is rent that would be paid again.`,
  explained: (actor, reason) => `${actor} has explained them: ${reason}`,
  twoPeople: 'With open debits, a clerk must explain them, and another person resumes payments.',
  noLoss: 'No loss of data was named for this hold. An admin resumes payments when its cause is gone.',
  resumeNow: 'Orders can then be submitted, and lists and bank files downloaded.',
  access: '6. Check who has access',
  accessAbout:
    'These work now, with the passwords and roles of that time. Disable or revoke again what was taken away since then.',
  users: 'Users',
  tokens: 'Program tokens',
  keys: 'Partners’ keys',
  callbacks: 'Callbacks',
  end: '7. An admin resumes payments',
  waiting: (reports) => `Unknown payments that must be decided first: ${reports}.`,
  resume: 'Resume payments',
  resumeAbout:
    'Resume only if the books have every payment of the bank. Otherwise those households are paid twice.',
  causes: wordsIn('en', HOLD_CAUSE_WORDS),
  verdicts: wordsIn('en', LOST_PAYMENT_WORDS),
};
