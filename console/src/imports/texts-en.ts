/** English texts for importing files. */
import {
  IMPORT_KIND_WORDS,
  IMPORT_STATE_WORDS,
  ROW_OUTCOME_WORDS,
} from '../../../src/domain/imports/import-words.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import { counted } from '../texts/counted.ts';
import type * as zh from './texts-zh.ts';

export const imports: typeof zh.imports = {
  title: 'Imports',
  about: 'Upload Excel or CSV files. They are checked first, and nothing is saved until you confirm.',
  importFile: 'Import files',
  earlier: 'Earlier imports',
  noneYet: 'Nothing has been imported yet.',
  file: 'File',
  kind: 'Content',
  amount: 'Amount',
  kindNames: wordsIn('en', IMPORT_KIND_WORDS),
  outcomes: wordsIn('en', ROW_OUTCOME_WORDS),
  states: { ...wordsIn('en', IMPORT_STATE_WORDS), CHECKED: 'Not confirmed' },
  kinds: {
    stations: {
      action: 'Import our stations',
      about:
        'Our stations with their households and project companies, one in each row. If a partner is named, the station mappings are created too.',
      see: 'Show our stations',
      amount: 'Change of our rent so far',
    },
    mappings: {
      action: 'Import station mappings',
      about:
        'Which of our stations a partner’s number means. You can export the list of mappings, correct it and upload it. An empty cell changes nothing.',
      see: 'Show the mappings',
      amount: 'Total',
    },
    'own-bills': {
      action: 'Import our bills',
      about:
        'The rent that we have calculated, one row for each station and month. The partner’s bills are compared with it.',
      see: 'Show the differences',
      amount: 'Total rent',
    },
    bills: {
      action: 'Import partner’s bills',
      about:
        'The bills that a partner has sent, one row for each station and month. The file becomes a push of this partner.',
      see: 'Show the push',
      amount: 'Total rent',
    },
    'earlier-payments': {
      action: 'Import earlier payments',
      about: 'Rent that was paid before Rooftally. These amounts are not paid again.',
      see: 'Show the earlier payments',
      amount: 'Total paid',
    },
    payees: {
      action: 'Import payees',
      about:
        'Holder, account number and bank, one row for each station. They count once another person has approved them.',
      see: 'Show the payees',
      amount: 'Total',
    },
    'paying-accounts': {
      action: 'Import paying accounts',
      about:
        'The account number and bank of each project company. They count after another person has approved them.',
      see: 'See the paying accounts',
      amount: 'Total',
    },
    'bank-lines': {
      action: 'Import an account statement',
      about:
        'The lines of a paying account as the bank gives them, without a filter or changes. The import books nothing.',
      see: 'Show the reconciliation',
      amount: 'Movement',
    },
    'rent-plans': {
      action: 'Import rent plans',
      about:
        'The rent that each lease states, with a further row for each price step. Rooftally writes our monthly bills from it.',
      see: 'Show our stations',
      amount: 'Change of our rent so far',
    },
    results: {
      action: 'Import the bank’s results',
      about:
        'What the bank has paid, one row for each bill. You can also export the order’s bills, fill in “Payment result” and “Paid at”, and upload that file.',
      see: 'Show the payment order',
      amount: 'Total paid',
    },
  },
  whichKind: 'What is in the file?',
  needs: {
    account: 'Needed only if the file does not name its account.',
    partner: 'The partner to which the file belongs. If empty, the station numbers tell.',
    'partner-or-column':
      'The partner to which the file belongs. Not needed if the file has a column “Partner”.',
    order: 'The payment order to which the results belong. Not needed if the rows have payment references.',
  },
  noOrders: 'There is no approved payment order.',
  drop: 'Drop one or several files here, or',
  choose: 'Choose files',
  uploading: 'Uploading…',
  limits: (rows, megabytes) => `Excel or CSV, up to ${rows} rows and ${megabytes} MB`,
  tooLarge: (megabytes) => `The file is larger than ${megabytes} MB. Split it and upload the parts.`,
  columns: 'The columns that a file can have',
  columnsAbout:
    'The template is optional. Columns can be in any order, and you can assign unknown headings after the upload.',
  template: 'Download the template',
  heading: 'Heading',
  content: 'Value',
  required: (heading) => `${heading} (required)`,
  columnKinds: {
    text: 'Text',
    code: 'Number or code',
    amount: 'Yuan, such as 1234.50',
    decimal: 'Number',
    month: 'Month, such as 2026-09',
    time: 'Date, such as 2026-10-15',
  },
  uploaded: (by, time) => `Uploaded by ${by}, ${time}`,
  started: (by, time, reason) => `Confirmed by ${by}, ${time}${reason === null ? '' : `: ${reason}`}`,
  original: 'Download the original file',
  reading: 'Reading the file…',
  checking: (done, total) => `Checking: ${done} of ${counted(total, 'row')}`,
  running: (done, total) => `Importing: ${done} of ${counted(total, 'row')}. You can close this page.`,
  extentOfResults: (rows, amount) =>
    `${counted(rows, 'row')}${amount === null ? '' : ` with ${amount} paid`}`,
  extentOfRent: (rows, amount) =>
    `${counted(rows, 'row')}${amount === null ? '' : ` with a rent of ${amount}`}`,
  extentOfPlans: (rows, amount) =>
    `${counted(rows, 'row')}${amount === null ? '' : `, changing our rent by ${amount}`}`,
  extent: (rows, amount) => `${counted(rows, 'row')}${amount === null ? '' : ` with ${amount}`}`,
  checked: (extent) => `Nothing is saved yet. Confirm to import ${extent}.`,
  done: (extent) => `Imported ${extent}.`,
  nothingToDo: 'There is nothing new to import.',
  keptUnanswered: (rows) =>
    `Answer the questions above first. If you confirm now, ${counted(rows, 'row')} will count as refused, and wait under “Bank reports”.`,
  refusedToo: (rows) =>
    `${counted(rows, 'row')} refused and left out. Download the refused rows, correct them and upload them again.`,
  refused: 'This file cannot be imported. Nothing was saved.',
  needsHeadings: 'Say what the columns mean.',
  stopped: 'The import is stopped. Resume its task on the page “Tasks”.',
  failed:
    'The import could not be completed; the page “Tasks” shows the reason. A retry continues where it stopped.',
  seeTasks: 'Show the tasks',
  proposedAmount: 'Total of the proposals',
  refusedAmount: 'Refused amount',
  unbookedAmount: 'Amount not booked',
  atBank: 'At the bank',
  notReached: 'Not reached',
  refusedOrAtBank: 'Refused or at the bank',
  rowsAtBank: (rows) => `${counted(rows, 'row')} at the bank`,
  repeats: (rows) =>
    `Rows that repeat an earlier report: ${rows}. They are not booked again. If the bank did pay twice, confirm the import, and book the second payment under “Bank reports”.`,
  repeatsStored: (rows) => `Rows that repeat an earlier report: ${rows}. They were not booked again.`,
  refusedRows: 'Download the refused rows',
  uploadCorrected: 'Upload the corrected file',
  uploadAnother: 'Upload another file',
  confirm: 'Confirm import',
  proposalsArePaid: (amount) =>
    amount === null
      ? 'Proposals are paid, but these rows have none.'
      : `The proposals are paid: ${amount} in total.`,
  billsReplaced: 'A changed bill replaces the former one and must be verified again.',
  unreadMoney: (headings) =>
    `Not read, but it looks like money: ${headings.map((heading) => `“${heading}”`).join(', ')}.`,
  unreadMoneyAbout:
    'If it changes what is payable, as a deduction does, say below what it means before you confirm.',
  sameFile: 'This file was imported before.',
  seeSameFile: 'Show that import',
  questions: 'Questions',
  presetAbout: 'The usual answers are chosen. Change those that are wrong.',
  toAnswer: 'Not answered',
  answerFirst: 'Answer the questions above to see what will be imported. Nothing has been saved.',
  booksBegin: 'From which month is the rent paid through Rooftally?',
  booksBeginAbout:
    'Choose the first month that is still unpaid. Earlier rent counts as settled, and gets no bill. A stored plan can begin earlier, but not later.',
  firstMonth: 'First month to bill',
  isDeclined: 'Left out',
  declined: (by) =>
    `${by} has decided not to import this file, so it has left the inbox. It can still be confirmed.`,
  equalRows: (rows) => `Rows with the figures of the stored bill, whose verdict stays: ${rows}.`,
  equalRowsLose: (rows) =>
    `Rows with the figures of the stored bill, which would only lose their verdict: ${rows}. To keep it, upload only the corrected rows, or ask an admin to change the partner’s terms for verdicts.`,
  years: 'Years of the lease',
  yearsOf: (heading) => `Years of the lease for “${heading}”`,
  allYears: 'All, or such as 1-10',
  sample: {
    title: 'The first roofs, as they will be stored',
    roof: 'Station and household',
    company: 'Company and partner',
    card: 'Payee',
    plan: 'Rent per year (panels × price)',
    rent: 'First month’s rent',
  },
  answerCovers: (rows) => `The answer applies to ${counted(rows, 'row')}.`,
  allPaidAbout:
    'The file does not say whether each payment succeeded. If some failed, add a column “Payment result” and upload it again.',
  allPaid: 'All payments in this file succeeded',
  mayBeOld: (rows) => `Nothing ties ${counted(rows, 'row')} to this payment order. This may be an old file.`,
  confirmResults: 'Confirm for this order',
  confirmResultsAbout:
    'Check with the bank that these results belong to this payment, and write down how you know.',
  resultsConfirmed: (reason) => `Confirmed as results of this order: ${reason}`,
  headings: 'What the columns mean',
  headingsAbout:
    'Correct what is wrong. The file is checked again, and your choice for a heading is kept for the partner’s next file of this kind.',
  headingInFile: 'Heading in the file',
  readAs: 'Read as',
  readAsOf: (heading) => `Read “${heading}” as`,
  unread: 'Not read',
  samples: 'First values',
  masked:
    'Unread columns and account numbers are masked, also in the downloaded file and refused rows. Only a clerk can download them whole.',
  maskedCopy: 'Download a masked copy',
  removeFile: 'Remove the file',
  removeFileTitle: 'Remove the uploaded file for good?',
  removeFileAbout:
    'Nobody can then download the file or its refused rows, check it again or confirm its import. Imported data, totals and the result of each row stay. This cannot be undone.',
  fileRemoved: (by, time) => `${by} removed this file on ${time}.`,
  fileRemovedAbout:
    'The file and its refused rows cannot be downloaded, and it cannot be checked again or confirmed. To import it, upload it again.',
  emptyColumn: '(empty column)',
  rows: 'Result of each row',
  allRows: 'All rows',
  noRows: 'There are no such rows.',
  row: 'Row',
  station: 'Partner’s station number',
  result: 'Result',
  details: 'Explanation',
  fields: {
    rentPlan: 'Rent plan',
    firstRent: 'First month’s rent',
    billedMonths: 'Months whose rent changes',
    paidMonths: 'Paid months among them',
    partnerQueryStatus: 'Verification',
    movedMonths: 'Unpaid months that move',
    stoppedPayees: 'Former owner’s payees in a later owner’s name, stopped until a clerk has checked them',
    keptMonths: 'Months that stay, because they are in an order or paid',
    newProjectCompany: 'New project company',
    platformStationId: 'Our station',
    partnerStationId: 'Partner’s station id',
    projectCompanyId: 'Project company’s id',
    projectCompanyName: 'Project company',
    absentMonths: 'Months away from the partner',
    overlapReason: 'Reason for overlap',
  },
};

const filesOf = (count: number) => counted(String(count), 'file');

export const drop: typeof zh.drop = {
  anyKind: 'Recognise it',
  kindAbout:
    'You rarely need to say. A choice shows its columns and its template. Several files are always recognised one by one.',
  choices: 'Files that need you',
  asks: {
    kind: 'What is in it?',
    partner: 'Which partner is it for?',
    order: 'Which payment order does it answer?',
  },
  unknown: 'Its headings are not known. Say what is in it, and then what its columns mean.',
  otherKind: 'Something else',
  twice: 'It is the same as another file, and is imported only once.',
  lost: 'This file was not uploaded yet when the page was closed. Choose it again.',
  previews: 'Preview',
  previewsAbout:
    'The files are imported in this order. Each is checked once more, and waits for you if its result changes. A file’s name opens its rows and columns.',
  changed:
    'The second check had another result, so this file is not imported yet. Look at it, and confirm again.',
  heldBack: 'An earlier file has stopped, so this one is not imported yet.',
  later: 'This file is checked again after the earlier ones. Its refused rows may then be fine.',
  details: 'Open this file for details',
  change: 'Change content or partner',
  leaveOut: 'Leave out',
  checking: (done, total) => `Recognising and checking: ${done} of ${filesOf(total)}`,
  applying: (done, total) => `Importing: ${done} of ${filesOf(total)}. Keep this tab open.`,
  stop: 'Stop before the next file',
  extent: (files, rows) => `${filesOf(files)}, ${counted(rows, 'row')}`,
  notReady: (files) => `${filesOf(files)} cannot be imported yet; see above. The others are not affected.`,
  warned: (names) => `Read the warnings above before you confirm: ${names.join(', ')}`,
  confirm: (files) => `Import ${filesOf(files)}`,
  applied: (files) => `Imported ${filesOf(files)}.`,
  waiting: (files) => `${filesOf(files)} not imported yet`,
  handedOver:
    'Uploaded. A clerk now finds this file on Today, and confirms it. Until then nothing is booked.',
  uploadedBy: (name) => `Uploaded by the cashier ${name}`,
  toToday: 'Back to Today',
};
