/** English texts for the start page, the guide to the first payment, missing bills and a household’s page. */

import type { ObstacleCode } from '../../../src/domain/obstacles/obstacles.ts';
import { OWED_REASON_WORDS } from '../../../src/domain/owed/owed-words.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import { codeWords } from '../texts/code-words.ts';
import type { OutcomeParameters } from '../texts/codes.ts';
import { counted } from '../texts/counted.ts';
import type * as zh from './texts-zh.ts';

const WORDS = codeWords('en');
const reasonSuffix = (code: string | undefined) => (code === undefined ? '' : `: ${WORDS.reason(code)}`);

/** How the partner's bill compares with our own bill. If they are equal, there is no text. */
const COMPARED: Readonly<Record<string, (difference: string | undefined) => string>> = {
  MISMATCHED: (difference) =>
    difference === undefined
      ? ', the same rent as in our bill, but another amount differs'
      : `, ${difference} different from our bill`,
  PARTNER_ONLY: () => ', for which we have no bill',
};

/** An earlier payment may have no date. */
const paidWhen = (day: string | null | undefined) => (day == null ? 'earlier' : `on ${day}`);

const ACTORS = { CLERK: 'a clerk', OPERATOR: 'an operator', ADMIN: 'an admin', PARTNER: 'the partner' };

export const today: typeof zh.today = {
  billsOf: (month) => `Bills for ${month}`,
  billed: 'Rent billed',
  missing: 'Missing',
  paid: 'Paid',
  inbox: 'Inbox',
  onlyYours: (count) => `Only mine (${count})`,
  oldest: (month) => `due since ${month}`,
  since: (day) => `since ${day}`,
  actor: ({ actor, people, except, isYours }) =>
    `For ${isYours ? 'you' : people.join(' and ') || (except.length > 0 ? 'another clerk' : ACTORS[actor])}`,
  months: (first, last) => `${first} to ${last}`,
  counting: (count) => `Still counting ${counted(String(count), 'other month')}. The page updates by itself.`,
  asOfBoth: (shown, others) => `As of ${shown}; other months as of ${others} or later`,
  twelveMonths: 'Twelve months',
  chart: 'Bar chart of each month’s billed rent and paid amount. The table below has the figures.',
  paidTogether: 'A bill that proposes a whole quarter pays more than its own month’s rent.',
  differing: 'Different from ours',
  pushes: (count) => `${counted(count, 'push', 'pushes')} with errors`,
  allDone: 'Nothing else needs attention.',
  underWay: (count) => `${counted(count, 'bill')} in progress`,
  paused: 'Paused',
  noPartners: 'There are no partners yet.',
  bills: (count) => counted(count, 'bill'),
};

export const moneyNow: typeof zh.moneyNow = {
  title: 'Key figures',
  due: { name: 'Owed and due', about: 'Rent that owners should have by now' },
  toPay: { name: 'To pay now', about: 'Verified and ready for an order' },
  atBank: { name: 'At the bank', about: 'Including orders not yet sent' },
  paid: 'Paid this month',
  paidIn: (month) => `${month}, by the bank’s date`,
  whereIsIt: 'Where the money is',
  byOurBooks: 'Rent by our books. The steps count what bills ask for.',
  nothingOwed: 'We owe no rent at the moment.',
};

export const demoGuide: typeof zh.demoGuide = {
  title: 'Demo',
  advice: (other) => ({
    bills: 'A partner has sent its bills as a file. Import it first.',
    check: 'Under Check, verify the matching bills. Then decide on any that differ.',
    sale: 'A house was sold. Open it in the inbox and approve it, so that the buyer gets the rent.',
    order: 'Click Pay what is due. The transfer that failed is paid again with the others.',
    revise: 'An order was rejected. Open it under the step Order, void it, and pay again.',
    inbox: 'The steps are done, but something still waits in the inbox.',
    otherClerk: `A second person must audit. Sign out at the top right, and sign in as ${other} with the same password.`,
    audit: 'Click Audit orders, and check what your colleague has submitted.',
    files: 'Click Get bank files. The pretend bank pays them as soon as you have downloaded them.',
    bank: 'The pretend bank has sent its results and account statements.',
    signOff: 'The books agree with the bank’s statements. Click Sign off all.',
    done: 'The month is finished. Look at the reconciliation under Bank, or search for a household.',
  }),
  save: (no) => `Save file ${no ?? ''}`,
  importBills: 'Import the partner’s file',
  importAnswer: 'Import the bank’s answer',
};

export const monthSteps: typeof zh.monthSteps = {
  title: 'Steps of the month',
  names: {
    BILLS: 'Bills',
    CHECK: 'Check',
    ORDER: 'Order',
    AUDIT: 'Audit',
    BANK: 'Bank',
    RESULTS: 'Results',
    RECONCILE: 'Reconcile',
  },
  buttons: {
    BILLS: 'Import bills',
    CHECK: 'Verify matching',
    ORDER: 'Pay what is due',
    AUDIT: 'Audit orders',
    BANK: 'Get bank files',
    RESULTS: 'Import results',
    RECONCILE: 'Import statements',
  },
  states: { DONE: 'Done', IDLE: 'Nothing to do' },
  orders: (count) => counted(String(count), 'order'),
  differences: 'Review differences',
  confirmResults: 'Confirm results',
  toOrder: 'Open the order',
  working: 'Working…',
  comparing: 'Comparing…',
  details: (step) => `Details of the step ${step}`,
  noBills: (month) => `No bills for ${month} yet`,
  noStatements: (month) => `No statements for ${month} yet`,
};

export const missing: typeof zh.missing = {
  title: 'Missing',
  about: (month) =>
    `Stations whose bill for ${month} we do not have: not pushed yet, or refused and not corrected yet. To pay without it, choose “Pay it” on the household’s page.`,
  empty: 'All bills for this month have arrived.',
  refused: (day, why) => `Refused on ${day}${why === '' ? '' : `: ${why}`}`,
  station: 'Station',
  partner: 'Partner',
  lastMonth: 'Last month sent',
  never: 'Never sent',
  expected: 'Expected rent',
  notes: 'Notes',
  copy: 'Copy text for the partner',
  copied: 'Copied; you can send it to the partner.',
  letter: (partner, month, count, lines) =>
    `Dear ${partner},\n\nWe do not have the bills for ${month} of these ${count} stations yet. Please push them soon; where a bill was refused, please correct it first.\n\n${lines}\n\nThank you.`,
  copyIncomplete: (count) => `This covers the ${count} stations shown. Export to Excel for the whole list.`,
};

export const station: typeof zh.station = {
  title: 'Household',
  platform: (number) => `Platform station ${number}`,
  noPlatform: 'Not mapped to a platform station yet',
  company: 'Project company',
  active: (from, to) => (to === null ? `since ${from}` : from === to ? from : `${from} to ${to}`),
  period: 'Active',
  booksBegin: (month) => `Any rent before ${month} is settled outside Rooftally.`,
  earlier: 'Earlier months',
  later: 'Later months',
  copy: 'Copy this sentence',
  copied: 'Copied',
  details: 'What happened',
  pushes: 'Pushes',
  received: 'accepted',
  refused: 'refused',
  current: 'in force',
  refusedBefore: (day, why, count) =>
    `Refused ${count > 1 ? `${count} times before, last` : 'before,'} on ${day}${why === '' ? '' : `: ${why}`}`,
  amounts: 'Amounts',
  lock: 'In a payment order',
  noLock: 'No payment order holds this bill; it can be pushed again.',
  locked: (order, by, since) =>
    `Payment order ${order} (${by}) has held it since ${since}. It cannot be pushed again until that ends.`,
  payments: 'Payments',
  approval: 'Approval',
  noPayments: 'Nothing has been paid with this month’s bill.',
  failedPayment: (reason) => (reason === null ? 'Payment failed' : `Payment failed: ${reason}`),
  notes: 'Notes',
  proposed: (amount) => `; the partner proposes to pay ${amount}`,
  sentence: (household, month, outcome) => `${household}, ${month}: ${outcome}.`,
};

function paidEntry(p: zh.EntryValues): string {
  const details = [
    p.payee && `in the name of ${p.payee}`,
    p.transfers > 1 && `the last of ${p.transfers} transfers`,
    p.whole && `${p.whole} was transferred in all`,
  ].filter(Boolean);
  return `paid ${p.amount} ${paidWhen(p.day)}${p.lastFour ? ` to the account ending in ${p.lastFour}` : ''}${details.length > 0 ? ` (${details.join('; ')})` : ''}`;
}

const otherOwner = (p: zh.EntryValues) => `another owner${p.payee ? ` (${p.payee})` : ''}`;

export const passbook: typeof zh.passbook = {
  entries: {
    OPENING_DEBT: (p) =>
      `${p.amount} is not transferred, but offset against rent that was overpaid before (the opening balance)`,
    DEDUCTED: (p) => `${p.amount} is not transferred, but used for the deduction of ${p.bill}`,
    OFFSET: (p) =>
      `${p.amount} is not transferred, but offset against ${p.bill ? `the overpayment of ${p.bill}` : 'an overpayment'}`,
    PAID: paidEntry,
    SETTLED: (p) =>
      `${p.amount} was paid to ${otherOwner(p)} ${paidWhen(p.day)}, and the owners have settled it between them`,
    GIVEN_UP: (p) => `${p.amount} was given up, and will not be paid`,
    ROUNDING: (p) => `a rounding difference of ${p.amount} stays on the account`,
    PAID_TO_OTHER_OWNER: (p) =>
      `${p.amount} ${p.isSent ? `was paid to ${otherOwner(p)} ${paidWhen(p.day)}` : `is being paid to ${otherOwner(p)}`}, and waits for our finance department`,
    IN_ORDER: (p) => `${p.amount} is being paid`,
    NOT_DUE: (p) => `${p.amount} is not due yet${p.due}`,
    TO_CHECK: (p) => `${p.amount} is unpaid${p.due}: the bill of ${p.bill} waits for our verification`,
    BLOCKED: (p) =>
      `${p.amount} is unpaid${p.due}: the bill of ${p.bill} cannot be paid yet (${WORDS.obstacles[p.obstacle!].toLowerCase()})`,
    TO_PAY: (p) => `${p.amount} will be in the next payment${p.due}`,
    FROZEN: (p) => `${p.amount} is frozen, and will be paid when it is released`,
    NO_BILL: (p) => `${p.amount} is unpaid${p.due}: the partner has sent no bill`,
    NOT_PROPOSED: (p) =>
      `${p.amount} is unpaid${p.due}: ${p.isByRent ? 'we have yet to arrange its payment' : 'the partner has not asked us to pay it yet'}`,
  },
  reasons: wordsIn('en', OWED_REASON_WORDS),
  figures: { opening: 'Opening', rent: 'Rent', deduction: 'Deduction', frozen: 'Frozen' },
  opening: 'Opening balance',
  separator: '; ',
  due: (month) => ` (due from ${month})`,
  notSent: 'the rent is not settled yet, because we are still waiting for this month’s bill',
  beingPaid: (amount) => `${amount} is being paid`,
  noRent: 'this month has no rent',
  ownBill: 'This month’s bill',
  partnerSays: (reason) => `The partner’s reason: ${reason}`,
  brokenMonth: (days, of) => `the lease covers ${days} of the month’s ${of} days`,
  ourAmount: (billed, reason) =>
    `the partner billed ${billed}, and we pay our own amount${reason ? `: ${reason}` : ''}`,
  theirAmount: (ours) => `our own bill says ${ours}, and we pay the partner’s amount`,
  whyLess: (rent, why, deduction, frozen, reason) =>
    `rent ${rent}${why ? ` (${why})` : ''}${deduction ? `, deduction ${deduction}` : ''}${frozen ? `, frozen ${frozen}` : ''}${reason ? ` (the partner’s reason: ${reason})` : ''}; `,
  beginsIn: (month) => `The station’s rent begins in ${month}.`,
};

const blocked = (p: OutcomeParameters) =>
  `verified, but ${p.amount} cannot be paid yet: ${WORDS.obstacles[p.reason as ObstacleCode].toLowerCase()}`;

/** The sentence for one month of a station. The values in `p` are already formatted. */
export const outcomes: typeof zh.outcomes = {
  PAID: (p) => `paid ${p.amount} ${paidWhen(p.at)}`,
  PARTIALLY_PAID: (p) => `paid ${p.amount} ${paidWhen(p.at)}; ${p.remaining} will be in the next payment`,
  IN_PAYMENT: (p) => `${p.amount} is being paid with order ${p.orderNo} (${p.orderCreatorUserId})`,
  PUSH_BLOCKED_BY_PAYMENT: (p) =>
    `cannot be pushed again now: payment order ${p.orderNo} (${p.orderCreatorUserId}) has held this bill since ${p.at}`,
  PAYMENT_FAILED: (p) =>
    `the payment of ${p.amount} failed on ${p.at}${p.reason === undefined ? '' : `: ${p.reason}`}. Check the account, then pay it with a new payment order`,
  PAYMENT_RETURNED: (p) =>
    `the bank sent the payment back on ${p.at}${p.reason === undefined ? '' : `: ${p.reason}`}. Check the account, then pay ${p.amount} with a new payment order`,
  RESULT_UNMATCHED: (p) =>
    `a result from the bank${p.orderNo ? ` for payment order ${p.orderNo}` : ''} does not fit the books. Nothing more is paid until it is checked`,
  PAYMENT_STOPPED: (p) => `${p.amount} is owed, and will be paid when the payment stop is lifted`,
  ACCOUNT_NEEDED: blocked,
  BLOCKED: blocked,
  READY_FOR_PAYMENT: (p) => `verified; ${p.amount} will be in the next payment`,
  NOTHING_DUE: () => 'nothing is due after deductions',
  NOT_PAID_BY_US: (p) => `paid by ${p.partnerName} itself`,
  WAITS_FOR_VERIFICATION: (p) =>
    `${p.amount} received${COMPARED[p.differenceStatus ?? '']?.(p.difference) ?? ''}; waits for our verification`,
  UNQUALIFIED: (p) => `waits for ${p.partnerName}: the bill was found unqualified${reasonSuffix(p.reason)}`,
  PRE_RENT_NOT_CHECKED: (p) => `${p.amount} received; the payable amount is being checked`,
  PRE_RENT_CHECK_FAILED: () => 'the deductions exceed the pre-rent; finance has to check',
  PROPOSAL_HELD: (p) =>
    `${p.amount} is held: it exceeds our books${p.difference === undefined ? '' : ` by ${p.difference}`}; finance has to check`,
  BILL_NOT_DUE: (p) =>
    `verified; ${p.amount} is not due until ${p.month ?? 'we have our own bill for this month'}`,
  PROPOSAL_CROSSES_PERIODS: (p) =>
    `includes ${p.amount} of another owner’s or project company’s rent: a clerk divides it, or ${p.partnerName} proposes the months apart`,
  NO_PROPOSAL: (p) => `waits for ${p.partnerName}: the bill proposes no amount to pay`,
  REFUSED: (p) =>
    `waits for ${p.partnerName}: the push on ${p.at} was refused${p.reason === undefined ? '' : `: ${WORDS.refusal(p)}`}`,
  PROCESSING: (p) => `received on ${p.at}, in progress`,
  PROCESSING_PAUSED: (p) => `received on ${p.at}; processing is paused`,
  PROCESSING_FAILED: (p) => `received on ${p.at}, but processing failed${reasonSuffix(p.reason)}`,
  MAPPING_INCOMPLETE: () => 'received, but its platform station is not known; the mapping must be completed',
  NOT_SENT: (p) => `waits for ${p.partnerName}: no bill has been sent for this month`,
  NOT_DUE_YET: () => 'the month has not ended',
  NOT_EXPECTED: () => 'the station was not active in this month',
};

export const firstSteps: typeof zh.firstSteps = {
  title: 'Getting started',
  progress: (done, all) => `${done} of ${all} steps done`,
  steps: {
    SECOND_CLERK: {
      name: 'Add a second clerk',
      about:
        'A payment needs two people: one submits it, the other audits it. Add a colleague as a user with the role “Clerk”, who should then change the password. Since you have set it, the first audit asks for one confirmation.',
    },
    PARTNER: {
      name: 'Add a partner',
      about:
        'A partner operates stations and sends their bills each month. One is enough for now: the others can be created from your file of stations.',
    },
    STATIONS: {
      name: 'Import stations',
      about:
        'One table brings our stations, their project companies, and the partner’s number for each station (its mapping). It may have several partners, and can bring the payees and the rent too.',
    },
    OWN_BILLS: {
      name: 'Import rent plans',
      about:
        'Enter the rent of each lease once. Rooftally then writes our bill for each month, and compares the partner’s with it.',
    },
    PAYEES: {
      name: 'Import payees',
      about:
        'The rent goes to each household’s account. Import the holder, number and bank for each station.',
    },
    PAYING_ACCOUNTS: {
      name: 'Import paying accounts',
      about:
        'Each project company pays from its own account, and some have none yet. One table brings company, account number and bank.',
    },
    TEMPLATES: {
      name: 'Set up the bank’s template',
      about:
        'Rooftally writes the bank’s files in its template for batch payments. This step comes once for each bank.',
    },
    ACCOUNT_APPROVAL: {
      name: 'Approve the accounts',
      about:
        'Payees and paying accounts are used only after a clerk has approved them who did not enter them.',
    },
    MONTH: {
      name: 'Complete the first month',
      about:
        'The set-up is done. Follow the steps below, from the bills to the reconciliation. This guide ends with the first sign-off.',
    },
  },
  done: 'Done',
  next: (step) => `Next: ${step}`,
  thisStep: 'This step',
  go: 'Go to this step',
  partnerNotPaid:
    'There is a partner, but we do not pay its households yet. Change who pays in the partner’s terms.',
  earlierAbout:
    'Were some months paid before you used Rooftally? Import these payments before you submit an order, so that nothing is paid twice.',
  ownBillsInstead: 'We calculate the rent elsewhere: import our own bills',
  earlier: 'Import earlier payments (optional)',
  partnersOfLedger: 'Our ledger has a column for the partner: import it now',
  accountsByHand: 'No table: enter them company by company',
  otherClerk: 'Ask the other clerk to sign in and approve them here. You cannot approve your own entries.',
  fold: 'Hide',
  unfold: 'Show',
};

export const companyMonths: typeof zh.companyMonths = {
  title: 'Months of project companies',
  about:
    'For each project company and month: the rent of both sides, the difference, and what is payable and paid.',
  empty: 'There are no such bills yet. A month appears with the first bill of either side.',
  stations: 'Stations',
  causes: {
    MISMATCHED: (count) => `${count} different`,
    PARTNER_ONLY: (count) => `${count} only from the partner`,
    PLATFORM_ONLY: (count) => `${count} only ours`,
  },
  asOf: (time) => `Payable and paid as of ${time}`,
};

export const roof: typeof zh.roof = {
  periods: 'Owners, project companies and partners',
  months: 'Months',
  owner: 'Owner',
  noName: 'No name',
  partnerNo: 'Partner’s station number',
  notMapped: 'This station has no mapping yet, so it gets no bills.',
  monthsTab: 'Months',
  transfersTab: 'Bank transfers',
  ofPartner: 'Account and “Change number” are for the partner',
  noTransfers: 'The bank has transferred nothing yet.',
  openResults: (count) =>
    `Not included: ${counted(String(count), 'unmatched result')} from the bank. Decide this before you print.`,
  otherNames: (names) =>
    `Some of these payments went to ${names.map((name) => `“${name}”`).join(', ')}. If that is another person, record the change of owner before you hand out the sheet.`,
  years: 'Totals by year and owner',
  year: 'Year',
  allYears: 'All years',
  inYear: (year) => year,
  sent: 'Sent',
  cameBack: 'Came back',
  received: 'Received',
  print: 'Print',
  printsOne: 'Only this owner’s sheet is printed.',
  sheet: (owner, year) => `Rent transfers for ${owner}${year === null ? '' : `, ${year}`}`,
  until: (month) => `until ${month}`,
  ownedIn: (months) => `Owner: ${months}`,
  asOf: (day) => `As of ${day}`,
  columns: ['Date', 'Month', 'Kind', 'Owner and account', 'Paid by', 'Payment reference', 'Amount'],
  kinds: {
    PAYMENT: 'Payment',
    EARLIER_PAYMENT: 'Earlier payment',
    RETURN: 'Returned by the bank',
    REFUND: 'Refund',
  },
  holder: (name) => `Holder: ${name}`,
  order: (orderNo) => `Order ${orderNo}`,
  totalOf: (year) => `Received in ${year}`,
  lessReturned: (sent, cameBack) => ` (${sent} sent, ${cameBack} came back)`,
  offsets: 'Offsets (not transferred, and in no total)',
  offset: (day, amount, overpaid, against) =>
    `${day}: ${amount} that was overpaid for ${overpaid} is offset against the rent of ${against}`,
  countedBy: 'A transfer counts in the year of its date.',
  withoutDate: ' An earlier payment without a date counts in the year of its month.',
  refundDate: ' The date of a refund is the day on which we confirmed it.',
};
