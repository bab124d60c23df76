/** English texts for payments that were made before Rooftally. `../zh/earlier-payments.ts` defines the entries. */
import type { EarlierPaymentTexts } from '../zh/earlier-payments.ts';

export const earlierPayments: EarlierPaymentTexts = {
  title: 'Earlier payments',
  about: 'Payments that were made before Rooftally. They count as paid, and are not paid again.',
  one: 'Earlier payment',
  import: 'Import earlier payments',
  empty:
    'No earlier payment fits these filters. If months were paid before Rooftally, import them before the first payment order.',
  station: 'Station',
  amount: 'Paid amount',
  paidTime: 'Paid on',
  remark: 'Remark',
  recorded: 'Recorded',
  reversed: (person, time, reason) => `Reversed by ${person} on ${time}: ${reason}`,
  reverse: 'Reverse',
  reverseTitle: (station, month) => `Reverse the earlier payment of ${station} for ${month}`,
  reverseAbout: (amount) =>
    `${amount} will no longer count as paid, and can be paid again. If only the amount is wrong, import the correct one before the next payment.`,
};
