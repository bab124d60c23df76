/** English texts for an order's payment list, its amounts and its names. */
import { counted } from '../../texts/counted.ts';
import type * as zh from './texts-zh.ts';

export const paymentList: typeof zh.paymentList = {
  title: 'Payment list',
  none: 'The files for the bank are not made yet. Make them, and give them to the treasury.',
  make: 'Make the payment files',
  makeTitle: 'Make the payment files for the bank?',
  makeAbout: (count, amount) =>
    `Approved: ${counted(count, 'bill')}, ${amount}. Bills are left out if they have left the order, have a result from the bank, or if their accounts or concerns have changed, so the list’s total may be lower. The order then cannot be revised or voided, unless another person states that the bank has not paid.`,
  notDownloaded: 'Not downloaded yet',
  making: (count) => `The list is being made: ${counted(count, 'bill')} so far.`,
  finish: 'Finish the list',
  statuses: { UNFINISHED: 'Not finished', SENT: 'Sent to the bank', WITHDRAWN: 'Withdrawn' },
  summary: (count, amount, person, time) =>
    `${counted(count, 'payment')}, ${amount} in total. Made by ${person} at ${time}.`,
  leftOut: (count) =>
    `Approved bills that are not on the list: ${count}. When it was made, they had left the order, had a result from the bank, were held or not due, or something had arisen since the audit. They leave this order; once that is cleared up, pay them with a new one.`,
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

export const batches: typeof zh.batches = {
  title: 'Bank files',
  about:
    'Each batch is one file. Upload it to online banking as it is, without saving it in Excel. A household’s months are one transfer. Give each file to the bank only once.',
  batch: 'Batch',
  batchNo: (no, banks) => `Batch ${no}${banks ? { OWN: ' (own bank)', OTHER: ' (other banks)' }[banks] : ''}`,
  account: 'Paying account',
  transfers: 'Transfers',
  inFen: (person) =>
    `${person}’s template writes amounts in fen. A bank that reads yuan would pay 100 times as much, so check the total there.`,
  noTemplate: 'Set up the bank template first',
  notDownloaded: 'Not downloaded yet',
  downloaded: (person, time, count) =>
    `Downloaded by ${person} at ${time}${count > 1 ? `, ${count} times in all` : ''}`,
  withdrawn: (person, reason) => `Withdrawn by ${person}: ${reason}`,
  released: (person) => `${person} has taken its bills out. This order no longer pays them`,
  needsOther: 'Another person must take its bills out',
  download: 'Download the bank file',
  downloadAll: 'Download all (ZIP)',
  blockedTitle: 'This file pays bills that are blocked now',
  againTitle: 'This may pay twice',
  again: 'Download anyway',
  hasResults:
    'Bills have results, or have left the order. The bank files still have all their transfers, so give none to the bank again.',
  summary: (count, amount, person, time) =>
    `${counted(count, 'bill')}, ${amount} in total. Made by ${person} at ${time}.`,
  rewrite: {
    label: 'Write again with the new template',
    about:
      'Do this only if the bank has refused the whole file for its form. References, payees and amounts stay the same: if the bank has taken the old file, the new one pays twice.',
  },
  despiteStatement: 'The bank has confirmed that it has not made this payment',
  withdraw: {
    label: 'Withdraw this batch',
    about:
      'Check with the bank first that it has not paid the transfers without a result, and will not. This cannot be undone. Then ask another clerk to take the bills out on this page. Other batches stay as they are.',
  },
  release: {
    label: 'Take the bills out',
    about:
      'The bills of this batch that have no result leave the order, and can be paid again. Make sure that the bank has not paid them.',
  },
  which:
    'Some rows have no payment reference. Which batch does the file answer? If it has several, upload it once for each.',
};

export const dueFiles: typeof zh.dueFiles = {
  about: 'The ZIP has a folder for each paying account. Give each file to the bank only once.',
  makesLists:
    'Afterwards these orders cannot be revised or voided, unless another person states that the bank has not paid.',
  download: (amount) => `Download (${amount})`,
  close: 'Close',
  none: 'There are no files to download.',
  leftOut: 'These are not in the ZIP:',
  byList: 'This order has no payees’ accounts, so the treasury pays from its list.',
  leftOff: (order, approved, listed) =>
    `${order}: ${listed} of ${approved} will be paid. The order’s page says which bills were left out.`,
  taken: (order) => `Somebody else has just downloaded or changed ${order}. Look at its page.`,
  saved: (count, amount) => `Downloaded: ${counted(count, 'bank file')}, ${amount}`,
  notArrived: 'The ZIP has not arrived, but its files may count as downloaded.',
  repeat: 'Download the same ZIP again',
};

export const bankTemplate: typeof zh.bankTemplate = {
  title: 'Bank template',
  save: 'Save the template',
  saved: 'The template is saved',
  about:
    'Get the empty template for batch payments from online banking, upload it, and confirm what each column is. This is needed once for each bank.',
  forBank: (bank) => `Use it for all paying accounts at ${bank}, also later ones, unless they have their own`,
  upload: 'Upload the bank’s empty template',
  orPreset: 'or use a preset:',
  presets: { CCB: 'CCB', ICBC: 'ICBC', ABC: 'ABC' },
  untried: 'No bank has tried these presets. Your own bank’s template decides.',
  format: 'File format',
  encoding: 'Encoding',
  sheetName: 'Name of the sheet',
  byBatch: 'named after the batch',
  transfersMax: 'Most transfers in a batch',
  fromNow: 'for lists made from now on',
  hasHeadings: 'Write the headings',
  splitsByBank: 'Separate own bank and others',
  titleRows: 'Rows above the table',
  footerRows: 'Rows below the table',
  addRow: 'Add a row',
  removeRow: 'Remove',
  lengthMax: 'Most characters',
  ifMissing: 'If missing',
  sample: 'Sample file, with invented payees and day',
  heading: 'The bank’s column',
  content: 'Content',
  text: 'Fixed text',
  empty: 'empty',
  sameBank: 'Same bank',
  otherBank: 'Other bank',
  noReference:
    'No column has the payment reference, so results can be found only by account, name and amount. Choose “Purpose” for the bank’s remark.',
};
