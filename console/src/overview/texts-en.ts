/** English texts for the start page, the guide to the first payment, missing bills and a household’s page. */

import type { ObstacleCode } from '../../../src/domain/obstacles/obstacles.ts';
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
const paidWhen = (day: string | undefined) => (day === undefined ? 'earlier' : `on ${day}`);

const ACTORS = { CLERK: 'a clerk', OPERATOR: 'an operator', ADMIN: 'an admin', PARTNER: 'the partner' };

export const today: typeof zh.today = {
  title: (month) => `Rent for ${month}`,
  expected: 'Bills expected',
  received: 'Bills received',
  missing: 'Missing',
  paid: 'Paid',
  receivedCount: (count) => `${count} received`,
  missingCount: (count) => `${count} missing`,
  whereIsIt: 'Where the money is',
  inbox: 'Inbox',
  onlyYours: (count) => `Only mine (${count})`,
  since: (day) => `since ${day}`,
  actor: ({ actor, people, except, isYours }) =>
    `For ${isYours ? 'you' : people.join(' and ') || (except.length > 0 ? 'another clerk' : ACTORS[actor])}`,
  ofAllMonths: (state) => `${state}, all months`,
  deducted: 'Deducted or frozen',
  counting: (count) => `Still counting ${counted(String(count), 'other month')}. The page updates by itself.`,
  asOfBoth: (shown, others) => `As of ${shown}; other months as of ${others} or later`,
  twelveMonths: 'Twelve months',
  chart:
    'Bar chart of the expected, received, paid and differing amounts of each month. The table below has the figures.',
  differing: 'Differing',
  pushes: (count) => counted(count, 'push', 'pushes'),
  allDone: 'Nothing needs attention.',
  partners: 'Partners',
  underWay: 'In progress',
  failed: 'Not through',
  paused: 'Paused',
  nothingYet: 'There are no bills for this month yet.',
  noPartners: 'There are no partners yet.',
  bills: (count) => counted(count, 'bill'),
};

export const missing: typeof zh.missing = {
  title: 'Missing',
  about: (month) =>
    `Stations whose bill for ${month} we do not have: not pushed yet, or refused and not corrected yet.`,
  empty: 'All bills for this month have arrived.',
  push: 'Push',
  notPushed: 'Not pushed yet',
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
  settled: 'settled',
  inParts: (count) => ` (the paid amount is the sum of ${count} transfers, and the date is that of the last)`,
  paidBefore: (amount) => `; ${amount} was paid before`,
  approval: 'Approval',
  noPayments: 'Nothing has been paid yet.',
  failedPayment: (reason) => (reason === null ? 'Payment failed' : `Payment failed: ${reason}`),
  notes: 'Notes',
  nothingProposed:
    'the partner proposes to pay nothing with this month’s bill; any unpaid rent stays on the household’s account for a later proposal',
  nothingProposedUntil: (lastMonth) =>
    `the partner proposes to pay nothing with this month’s bill; the owner or project company changed later, so the partner must propose any unpaid rent in a bill of ${lastMonth} or earlier`,
  proposed: (amount) => `; the partner proposes to pay ${amount}`,
  sentence: (household, month, outcome) => `${household}, ${month}: ${outcome}.`,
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
    `waits for ${p.partnerName}: ${p.amount} includes rent of another owner or project company, so the months must be proposed apart`,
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
  title: 'Make your first payment',
  progress: (done, all) => `${done} of ${all} steps done`,
  steps: {
    SECOND_CLERK: {
      name: 'Add a second clerk',
      about:
        'A payment needs two people: one submits it, the other audits it. Add a colleague as a user with the role “Clerk”.',
    },
    PARTNER: {
      name: 'Add a partner',
      about:
        'A partner operates stations and sends their bills each month. Choose that we pay its households; otherwise its bills cannot be paid.',
    },
    STATIONS: {
      name: 'Import stations',
      about:
        'One table brings our stations, their project companies, and the partner’s number for each station (its mapping).',
    },
    OWN_BILLS: {
      name: 'Import our own bills',
      about: 'The rents as we have calculated them. Each bill of the partner is compared with ours.',
    },
    PARTNER_BILLS: {
      name: 'Import the partner’s bills',
      about: 'Upload the partner’s spreadsheet as it is. A partner can also push its bills with an API key.',
    },
    VERIFICATION: {
      name: 'Verify the bills',
      about: 'Only verified bills can be paid. Verify those that match, then decide on those that differ.',
    },
    ORDER: { name: 'Submit a payment order', about: 'Select the bills to pay, and submit them.' },
    AUDIT: {
      name: 'Let the other clerk audit it',
      about:
        'The person who submitted an order cannot audit it. The other clerk signs in, opens the order and enters the audit result.',
    },
    RESULTS: {
      name: 'Enter the bank’s results',
      about:
        'Make the order’s payment list and have the bank pay it. Then import the bank’s result file on the order’s page.',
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
  earlier: 'Import earlier payments (optional)',
  accountsAbout:
    'This partner pays to payees. Before you submit an order, enter the payees and paying accounts, and let another clerk approve them.',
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
  toMappings: 'Add a station mapping',
  monthsTab: 'Months',
  transfersTab: 'Bank transfers',
  ofPartner: 'Account, overpayments and “Change number” are for the partner',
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
