/** English texts for bills and differences. */
import { counted } from '../texts/counted.ts';
import type * as zh from './texts-zh.ts';

export const differences: typeof zh.differences = {
  title: 'Differences',
  about: 'The partner’s bill and ours for the same station and month.',
  empty: 'No difference fits these filters.',
  station: 'Station',
  month: 'Month',
  partnerRent: 'Partner’s rent',
  ourRent: 'Our rent',
  difference: 'Difference',
  rentDifference: 'Difference of rent',
  sameRent: 'Same rent',
  onlyOthersDiffer: 'Same rent, but another amount differs',
  notes: 'Notes',
  partnerSide: 'Partner',
  ourSide: 'Ours',
  plan: {
    title: 'Rent plan',
    noRent: 'No rent in this month',
    ended: (day) => `The lease ended on ${day}. If it was renewed, change the plan first.`,
    early: (month) =>
      `This month is before the first month to bill (${month}). Check that it was not paid already.`,
    differs: 'Our bill was sent or imported, and differs by',
    follows: 'Our bill will follow the plan; it still differs by',
  },
  rows: {
    Settlement: 'Settlement',
    Rent: 'Rent',
    PreRent: 'Pre-rent',
    Freeze: 'Frozen',
    Deduction: 'Deduction',
  },
};

export const bills: typeof zh.bills = {
  title: 'Bills',
  about: 'The partners’ bills, and the state of each.',
  empty: 'No bill fits these filters.',
  station: 'Station',
  month: 'Month',
  rent: 'Rent',
  rentOrProposal: 'Rent or proposal',
  verification: 'Verification',
  state: 'State',
  reason: 'Reason',
  ofLink: 'Filtered by the link',
  blockedLate:
    'With many stations, a blocked bill joins this list when Today has counted it. The export is always complete.',
  payable: 'Payable',
  unpaid: 'Unpaid',
  paid: 'Paid',
  notes: 'Notes',
};

export const verifying: typeof zh.verifying = {
  one: 'Verify',
  again: 'Verify again',
  matching: (count) => `Verify the ${count} that ${count === '1' ? 'matches' : 'match'}…`,
  counting: 'Counting the bills that wait for a verdict.',
  allMatching: 'Verify those that match…',
  withoutOurs: 'Verify those that only the partner has…',
  chosen: (count) => `Verify the ${count} selected…`,
  toBill: 'See or verify the bill',
  tick: (household, month) => `Select the bill of ${household} for ${month}`,
  ticked: 'Selected bills',
  details: 'Details',
  oneStation: 'One station only',
  comparisons: {
    MATCHED: 'Equal',
    DIFFERING: 'Any difference',
    MISMATCHED: 'Different',
    PARTNER_ONLY: 'Only the partner',
  },
  differing: (count) => `${counted(count, 'bill')} with a difference to decide`,
  differingHint:
    'Decide them one by one, select several, or take our amount for all. If we have no bills of our own, filter by “Only the partner” to verify them in bulk.',
  rejected: (count) => `${counted(count, 'matching bill')} rejected before, to decide separately`,
  rejectedHint: 'They are marked in the column “Verification”. A bulk verification leaves them out.',
  show: 'Show',
  oneTitle: (household, month) => `Verify the bill of ${household} for ${month}`,
  manyTitle: (count) => `Verify ${counted(count, 'bill')}`,
  choices: {
    VERIFIED: 'Verified: pay the partner’s amount',
    PARTNER: 'Verified: pay the partner’s amount',
    PLATFORM: 'Verified: pay our amount',
    UNQUALIFIED: 'Unqualified: do not pay',
  },
  allBySide: { PARTNER: 'Take the partner’s amount for all…', PLATFORM: 'Take our amount for all…' },
  paidSoFar: (amount) =>
    `${amount} is paid. If the bill is then worth more, the rest is payable; if less, it is overpaid.`,
  ourAmountAbout:
    'Our rent is paid. The deduction and the frozen amount are ours if our bill states them, and otherwise the partner’s. Our amount also holds if the partner sends the month again.',
  reasonIsShown: 'The household may read your reason: it becomes part of the sentence that clerks copy.',
  oursCounts: 'This partner proposes its payments, so our rent counts anyway. A proposal above it is held.',
  askedAgain: 'Paid, and the amounts have changed since',
  enteredByUs: 'Entered by us',
  byOurRent: (amount) => `By our rent of ${amount}`,
  save: 'Save the verdict',
  saved: 'The verdict is saved',
  explanation: 'Partner’s explanation and changes',
  notCompared: 'Not compared with our bill yet.',
  lastPush: (time) => `Last push: ${time}`,
  nothingChanged: 'It changed no amount and no detail.',
  byRule: 'Verified by the rule',
  rejectedBy: { CLERK: 'Rejected before', AUDIT: 'Rejected before by an audit' },
  raisedTo: (amount) => `Raised to ${amount} by clerks`,
  cutTo: (amount) => `Cut to ${amount} by clerks`,
  deductionApproved: (person, reason) => `Deduction approved by ${person}: ${reason}`,
  despite: 'Verified despite a difference',
  rents: (theirs, ours) => `Partner’s rent ${theirs}, ours ${ours}`,
  onlyTheirs: (theirs) => `Partner’s rent ${theirs}; we have no bill`,
  includesDiffering: (count, amount) =>
    `Includes ${counted(count, 'bill')} verified despite a difference, ${amount} to pay`,
  showOnly: 'Show only these',
  showAll: 'Show all',
};

export const deductions: typeof zh.deductions = {
  exceedPreRent: 'Held: deductions exceed the pre-rent',
  approve: 'Approve deduction',
  title: 'Approve a deduction beyond the pre-rent',
  about:
    'This owner’s deductions exceed the pre-rent. If you approve, this bill is paid less its deduction. If the excess grows, the bill is held again.',
  deductionAmount: 'Deduction of this bill',
  totalDeduction: 'All deductions',
  totalPreRent: 'All pre-rent',
  excess: 'Excess',
  approved: 'Approved. The bill will be payable in a moment.',
};

export const proposals: typeof zh.proposals = {
  proposal: 'Proposal',
  none: 'None',
  inOtherBill: 'Rent in another bill',
  paidAsProposed: 'Deduction and frozen amount are not taken off the proposal.',
  onlyRentCompared: 'By the partner’s terms at its last push, only this bill’s rent is compared with ours.',
  notTakenOff: 'The partner’s other amounts, which are not taken off the proposal:',

  sum: 'By our own books',
  opening: 'Opening balance',
  ourRent: (month) => `Plus: our rent up to ${month}`,
  noRentDue: 'Plus: our rent (no month is due)',
  deductions: 'Less: deductions',
  paid: 'Less: paid',
  claimed: 'Less: claimed by other bills',
  available: 'Covered by our books',
  rest: 'This bill asks for',
  excess: 'Excess',
  sinceChange: (month) =>
    `Only the months from ${month} count. Earlier ones had another owner or project company.`,
  untilDivided: 'Held until divided',
  cutInstead:
    'To pay no more than is owed, cut the bill instead: “Cut or divide” in the list of bills, or “Decide” on the household’s page.',
  crossesPeriods: (amount) =>
    `${amount} of it concerns another owner or project company. Divide it, or let the partner propose the months apart`,
  early: 'Not due yet',
  comingRent:
    'Our rent after the cut-off covers the amount that is not due yet. It needs no approval once it is due; an approval now pays it early.',
  exceedsAndEarly: (excess, early) => `Exceeds our books by ${excess}; a further ${early} is not due yet`,
  exceedsBy: (amount) => `Exceeds our books by ${amount}`,
  dueIn: (month) => `Due in ${month}`,
  dueWithOurBill: 'Due once we have our own bill for this month',

  approve: 'Approve payment',
  chosen: (count) => `Approve the ${count} selected…`,
  oneTitle: (household, month) => `Approve the bill of ${household} for ${month}`,
  manyTitle: (count) => `Approve ${count} bills that are held or not due`,
  about:
    'An approved bill is payable at once. The auditor of its order sees who approved it, and why. The approval ends if the bill or its excess grows.',
  tooMany: (count) => `At most ${count} bills can be approved at once. Select fewer.`,
  keepsExcess: 'The household keeps the excess',
  keptEffect: 'The excess is added to the opening balance, and does not affect other months.',
  notKeptEffect:
    'Otherwise another unpaid bill of the station, even an earlier one, is held unless it asks for that much less.',
  approved: (count) => `${counted(count, 'bill')} approved`,
  leftOut: (approved, count) => `${approved} approved, ${count} left out`,
  close: 'Close',

  approvedExcess: 'Excess approved',
  approvedEarly: 'Approved before it was due',
  keptExcess: (amount) => `Exceeds our books by ${amount}, which the household keeps`,
};
