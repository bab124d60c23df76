/**
 * English texts for approving a payment although another partner was paid for the same station and month.
 * `../zh/approvals.ts` defines the entries and their types.
 */
import type { ApprovalTexts } from '../zh/approvals.ts';

export const approvals: ApprovalTexts = {
  title: 'Approvals of double payments',
  about:
    'If another partner was paid for the same station and month, a bill is not paid, unless it is approved here.',
  waiting: 'To be decided',
  noneWaiting: 'No bill is held back because another partner was paid.',
  given: 'Approvals',
  noneGiven: 'No approval fits these filters.',
  station: 'Station',
  month: 'Month',
  amount: 'Bill',
  paidToOthers: 'Paid to others',
  reason: 'Reason',
  by: 'Approved by',
  statuses: { OPEN: 'Valid', USED: 'Used by a payment', WITHDRAWN: 'Withdrawn' },
  approve: 'Approve payment',
  approveTitle: (station, month) => `Approve the bill of ${station} for ${month}`,
  approveAbout: (amount, paid) =>
    `This bill (${amount}) can be in the next payment, although ${paid} was paid to another partner for this station and month. If one of the amounts grows, the bill needs a new approval.`,
  withdraw: 'Withdraw',
  withdrawTitle: (station, month) => `Withdraw the approval of ${station} for ${month}`,
  withdrawAbout:
    'The bill will not be paid. If a payment order contains it, it must be removed from the order first.',
};
