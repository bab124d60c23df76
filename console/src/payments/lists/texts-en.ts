/** English texts for an order's payment list, its amounts and its names. */
import { counted } from '../../texts/counted.ts';
import type * as zh from './texts-zh.ts';

export const paymentList: typeof zh.paymentList = {
  title: 'Payment list',
  none: 'There is no payment list yet. Make it, and give it to the treasury.',
  make: 'Make the payment list',
  makeTitle: 'Make the payment list for the bank?',
  makeAbout: (count, amount) =>
    `Approved: ${counted(count, 'bill')}, ${amount}. Bills are left out if they are released, have a result from the bank, or if their accounts have changed since the submit, so the list’s total may be lower. The order then counts as sent to the bank. It cannot be revised or voided, unless another person states that the bank has not paid.`,
  finish: 'Finish the list',
  statuses: { UNFINISHED: 'Not finished', SENT: 'Sent to the bank', WITHDRAWN: 'Withdrawn' },
  summary: (count, amount, person, time) =>
    `${counted(count, 'payment')}, ${amount} in total. Made by ${person} at ${time}.`,
  leftOut: (count) =>
    `Approved bills that are not on the list: ${count}. When it was made, they were released, had a result from the bank, were held, or were not due. They leave this order; once that is cleared up, pay them with a new one.`,
  atBank: 'The order cannot be revised or voided, unless another person states that the bank has not paid.',
  hasResults: 'Results were recorded. The list still has all its lines, so do not send it to the bank again.',
  download: 'Download the payment list',
  csv: 'Download as CSV',
  downloadOf: (company) => `Download the payment list of ${company}`,
  downloadPart: 'Download',
  company: 'Project company',
  lines: 'Payments',
  amount: 'Amount',
  withdraw: 'The bank has not paid',
  withdrawTitle: 'State that the bank has not paid?',
  withdrawAbout:
    'Check with the bank first that it has not paid the lines without a result, and will not pay them. The list is then withdrawn for good. Somebody other than you must revise or void the order.',
  stated: (person, time, reason) => `${person} stated at ${time} that the bank has not paid: ${reason}`,
  withdrawn:
    'This list must not be paid. Another person can now revise or void the order. A revised order is audited again, and gets a new list.',
  reference: 'Payment reference',
  notListed: 'Not on the list',
  submitted: 'Submitted',
  approved: 'Approved',
  otherName: (name) => `The partner says: ${name}`,
  otherNames: (count) => `Only the ${counted(count, 'bill')} for which the partner gives another name`,
};
