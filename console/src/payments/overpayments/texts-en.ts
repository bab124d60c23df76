/** English texts for overpayments and their settlements. */
import {
  OFFSET_WARNING_WORDS,
  SETTLEMENT_KIND_WORDS,
  SETTLEMENT_STATUS_WORDS,
} from '../../../../src/domain/payments/overpayments/overpayment-words.ts';
import { wordsIn } from '../../../../src/domain/words.ts';
import { counted } from '../../texts/counted.ts';
import type * as zh from './texts-zh.ts';

export const overpayments: typeof zh.overpayments = {
  title: 'Overpayments',
  about:
    'Months that were paid more than their bill is worth, usually after a correction. Nothing is taken back automatically.',
  empty: 'No overpayment is open.',
  total: (count, amount) => `${counted(count, 'month')} overpaid by ${amount}, not settled yet`,
  household: 'Household',
  month: 'Overpaid month',
  paid: 'Paid',
  billAmount: 'Bill amount',
  overpaid: 'Overpaid',
  pending: (amount) => `${amount} waits for approval`,
  ofMonth: (amount) => `; overpaid by ${amount}, not settled yet`,
  offsetOf: (amount, month) =>
    `; ${amount} of this month is not transferred, but offset against the overpayment of ${month}`,
  inSelection: 'To take it off this payment, have an offset approved before you submit.',
  atStation: (amount) => `Overpaid before: ${amount}`,
  show: 'Show overpayments',
  settle: 'Settle',
  settleTitle: (household, month) => `Settle the overpayment of ${household} for ${month}`,
  request: 'Ask for approval',
  requested: 'Sent. It counts when another clerk has approved it.',
  kind: 'Settled as',
  kinds: wordsIn('en', SETTLEMENT_KIND_WORDS),
  kindHints: {
    REFUNDED: 'The household has paid the money back to the company.',
    OFFSET: 'Another month of this station is paid that much less.',
    WRITTEN_OFF: 'The company gives the money up, and the household keeps it.',
  },
  amount: 'Amount',
  atMost: (amount) => `At most ${amount}`,
  offsetMonth: 'Offset against',
  offsetChoice: (month, amount) => `${month}, up to ${amount}`,
  noOffsetMonth: 'This station has no payable month. Verify its next bill first.',
  warnings: wordsIn('en', OFFSET_WARNING_WORDS),
  settlements: 'Settlements',
  settlementsAbout: 'One clerk asks for a settlement, and it counts when another clerk has approved it.',
  noSettlements: 'There are no settlements.',
  statuses: wordsIn('en', SETTLEMENT_STATUS_WORDS),
  offsetAgainst: (month) => `Offset against ${month}`,
  undoing: (what) => `Undo: ${what}`,
  requestedBy: 'Request',
  decidedBy: 'Decision',
  byOther: 'Another clerk must approve it',
  approve: 'Approve',
  approveTitle: (household, month) => `Approve the settlement of ${household} for ${month}?`,
  summary: (what, amount, person, reason) => `${what}: ${amount}. The reason of ${person}: ${reason}`,
  reject: 'Reject',
  withdraw: 'Withdraw',
  rejectTitle: 'Close this request without booking it?',
  undo: 'Undo',
  undoTitle: 'Ask to undo this settlement?',
  undoAbout: 'This corrects a mistake. When another clerk has approved, the money counts as overpaid again.',
};
