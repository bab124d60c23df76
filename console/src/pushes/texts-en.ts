/** English texts for pushes. */
import { counted } from '../texts/counted.ts';
import type * as zh from './texts-zh.ts';

export const pushes: typeof zh.pushes = {
  title: 'Pushes',
  about: 'Bills that partners sent, newest first.',
  empty: 'No push matches these filters.',
  push: 'Push',
  time: 'Time',
  state: 'Result',
  received: 'Bills received',
  attention: 'With errors',
};

export const push: typeof zh.push = {
  title: (partner, id) => `${partner} · Push ${id}`,
  sent: (time) => `Received ${time}`,
  allThrough: (bills, amount) => `All bills were processed: ${counted(bills, 'bill')}, ${amount}.`,
  doneWithSomeEnded: (bills, amount) => `Done: ${counted(bills, 'bill')} processed, ${amount}.`,
  allStale: 'This push changed no bill: we already have newer ones.',
  lowerVersion:
    'The reason: the stored bills have a higher dataVersion. To replace them, the partner pushes again with a higher one.',
  nothingNew: 'Done. This push did not change what is payable.',
  ended: (bills, amount, why) => `${counted(bills, 'bill')} (${amount}): ${why}`,
  partly: (bills, amount) => `${counted(bills, 'bill')} with errors, ${amount} in total.`,
  running: (bills) => `In progress: ${counted(bills, 'bill')} left.`,
  funnel: 'Where every bill and every yuan went',
  onTheWay: (bills) => `${bills} in progress`,
  steps: {
    requested: 'Received',
    valid: 'Data correct',
    unlocked: 'Not being paid',
    committed: 'Accepted',
    inDifference: 'Compared with our bills',
    paymentEnabled: 'Paid by us',
    refreshed: 'Payable updated',
    snapshotCurrent: 'Ready to select for payment',
  },
  taken: 'Accepted',
  stuck: (bills) => `Accepted, but not fully processed: ${counted(bills, 'bill')}; see below.`,
  failed: 'Rooftally could not process it',
  toBills: 'See the partner’s bills',
  rows: 'Bills with errors',
  everyRow: 'All bills',
  rowsFor: (what) => `Bills: ${what}`,
  allRows: 'Show all with errors',
  noRows: 'There are no such bills.',
  retired: 'The individual bills of this push are no longer kept; the totals are.',
  station: 'Station',
  month: 'Month',
  rent: 'Rent',
  reason: 'Reason',
  remedy: 'What to do',
  field: (pointer) => `At ${pointer}`,
  replaced: (id) => `Replaced by push ${id}`,
};
