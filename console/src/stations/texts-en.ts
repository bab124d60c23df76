/** English texts for our stations, project companies and station mappings. */
import { PARTNERS_CYCLE_WORD, PAYMENT_CYCLE_WORDS } from '../../../src/domain/ledger/term-words.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import { counted } from '../texts/counted.ts';
import type * as zh from './texts-zh.ts';

export const ownStations: typeof zh.ownStations = {
  title: 'Households',
  about: 'Each station with its owner, partner and payee. Open a household for its rent, changes or a stop.',
  cases: {
    NO_PARTNER: 'No partner',
    NO_PAYEE: 'No account',
    PAYEE_WAITING: 'Account waiting',
    PAYEE_HELD: 'Account held',
    STOPPED: 'Stopped',
    INCOMPLETE: 'No station of ours',
  },
  someIncomplete:
    'Some partners’ stations have no station of ours, so their bills cannot be compared or paid.',
  showThem: 'Show them',
  search: 'Number, household or name',
  empty: 'There are no stations yet. Import a file, or create them one by one.',
  nothingFound: 'Nothing matches',
  importFile: 'Import stations',
  mappings: 'Station mappings',
  stationNo: 'Our station number',
  household: 'Household',
  name: 'Station name',
  optional: 'Optional',
  id: 'Our station id',
  idHint: 'Optional: the numeric id that your own platform has. Otherwise one is generated.',
  company: 'Project company',
  companyHint: 'The default for new mappings. Existing mappings keep their company.',
  partners: 'Partners and their numbers',
  rentPlan: { ENDING: 'Rent plan ends within three months', NO_PARTNER: 'Rent plan without a partner' },
  create: 'Create station',
  change: 'Change',
  changeTitle: (stationNo) => `Change station ${stationNo}`,
  created: 'The station was created.',

  companies: {
    title: 'Project companies',
    about:
      'The companies to which our stations belong. An import of stations creates a company for each new name.',
    search: 'Name or id',
    empty: 'There are no project companies yet. Import your stations, or create a company here.',
    name: 'Name',
    id: 'Project company id',
    stations: 'Stations',
    mappings: 'Mappings',
    create: 'Create project company',
    rename: 'Rename',
    renameTitle: (name) => `Rename “${name}”`,
    renameAbout: 'All stations and mappings of this company will show the new name.',
    created: 'The project company was created.',
    choose: 'Choose one, or type a new name',
    createNamed: (name) => `Create the project company “${name}”`,
  },
};

const billCount = (count: string) => counted(count, 'bill');

export const mappingForms: typeof zh.mappingForms = {
  stationNo: 'Partner’s station number',
  stationId: 'Partner’s station id',
  stationIdHint: 'Optional',
  platformStation: 'Platform station',
  platformStationHint: 'Type the beginning of our station number',
  nothingFound: 'No station number begins like this',
  moreFound: 'There are more; type more of the number',
  mappedTo: (stations) => `already mapped: ${stations}`,
  companyHint: 'If it is empty, the mapping gets the company of the platform station.',
  companyMissing: 'Choose a project company: the platform station has none.',
  from: 'First month',
  to: 'Last month',
  noEnd: 'No end',
  cycle: 'Payment cycle',
  ofMapping: (cycle) => `This station’s payment cycle: ${cycle}`,
  cycles: wordsIn('en', PAYMENT_CYCLE_WORDS),
  partnersCycle: PARTNERS_CYCLE_WORD.en,
  openingBalance: 'Opening balance',
  openingBalanceHint:
    'Rent, less payments and deductions, that is not stored here. It counts only in the check of proposals, and may be negative.',
  noBalance: 'Enter an amount with at most two decimals, such as -120.50 or 0.',
  household: 'Household',

  create: 'Create mapping',
  createAbout: 'Registers a station of a partner. Its bills are accepted from then on.',
  complete: 'Complete',
  completeTitle: (station) => `Which platform station is station ${station}?`,
  completeAbout:
    'Then the bills of this station can be compared with ours and paid. Check the choice well: it cannot be changed once there are bills.',
  correct: 'Correct',
  correctTitle: (station) => `Correct the mapping of station ${station}`,
  correctAbout:
    'Only what you change is changed. A station that has bills cannot be mapped to another platform station.',
  end: 'End',
  endTitle: (station) => `End the mapping of station ${station}`,
  endAbout:
    'The month that you choose is the last bill month. Later bills are refused, and no longer counted as missing.',
  lastMonth: 'Last bill month',
  leftUnpaid: {
    none: 'All rent up to this month is paid.',
    some: (amount, month) => `${amount} of rent is unpaid, from ${month} on. It stays owed after the end.`,
    unasked: (amount) =>
      `No bill asks for ${amount} of it. The partner must send it, or a clerk must decide.`,
  },

  overlapChoice: 'How do you want to go on?',
  endOther: (partner, station, month) => `End the mapping of ${partner}, station ${station}, with ${month}`,
  allowBoth: 'Both mappings are correct: allow payments to both partners (give a reason)',
  otherMonths: 'I change the months above',
  refusals: {
    MAPPING_OVERLAP: (others) =>
      `In the same months this platform station is also mapped to ${others}. Two partners could be paid for the same roof.`,
    overlapWith: (partner, station, from, to) =>
      `station ${station} of ${partner} (${to === null ? `since ${from}` : `${from} to ${to}`})`,
    MAPPING_HAS_BILLS:
      'This station has bills, so it cannot be mapped to another platform station. If its number is wrong or was swapped, use “Change number”. If the partner has no such station, also end this mapping. The correct platform station can then get the number.',
    MAPPING_HAS_OPEN_BILLS: (months) =>
      `This station has unpaid bills in ${months}, so the mapping must include these months. Pay them first, or mark them as unqualified.`,
    PLATFORM_STATION_TAKEN: (station) =>
      `Station ${station} of this partner is already mapped to this platform station. If the station returns to this partner, enter the number ${station}. If the partner has renumbered it, use “Change number” there.`,
    CHANGED_MEANWHILE:
      'Somebody has just changed the opening balance. Close this dialog, reload the page, and check it again.',
    REASON_NEEDED: 'This change concerns existing bills. Please give a reason.',
  },

  waiting: (bills, amount) =>
    `${billCount(bills)} (${amount}) ${bills === '1' ? 'waits' : 'wait'} for this mapping.`,
  waitingAbout:
    'Stored, but without a platform station there was nothing to compare with. You can retry now.',
  retry: 'Retry these bills',
  retried: (bills) => `${billCount(bills)} ${bills === '1' ? 'is' : 'are'} being processed again.`,
  retryFailed: 'The bills could not be processed. The station’s page shows the reason.',
  stillRunning: 'This still runs. Look again in a moment.',
  pushAgain: (bills, amount) =>
    `${billCount(bills)} (${amount}) ${bills === '1' ? 'was' : 'were'} refused because the station was not registered. Ask the partner to push again.`,
  mapped: (station) => `Station ${station} is mapped.`,
  noneWaiting: 'No bills wait for this mapping.',
  toStation: 'See the station',
};

export const stationHistory: typeof zh.stationHistory = {
  open: 'Move or correct',
  confirm: 'Confirm the change',
  title: (stationNo) => `Owner and project company of station ${stationNo}`,
  done: 'The change is recorded.',
  onlyCorrects:
    'Here, another household or project company corrects a mistake, in all unpaid months of the present one. For a sold house, use “Sale, death or card”; for a moved station, “Move or correct”.',
  subject: 'What changes?',
  subjects: { OWNER: 'Owner', COMPANY: 'Project company' },
  allPartners: 'All partners',
  notMapped:
    'The station has no mapping yet, so no month has a project company. Change its default company instead.',
  noName: '(no name)',
  period: (name, from) => (from === null ? name : `${name} (from ${from})`),
  soFar: (periods) => `Recorded so far: ${periods}`,
  action: 'Which is it?',
  actions: {
    OWNER: {
      CORRECT: 'Correct a mistake: a name or a first month is wrong',
      TAKE_BACK: 'Take back: the change of owner did not happen',
    },
    COMPANY: {
      NEW: 'New from a month: the station has moved to another company',
      CORRECT: 'Correct a mistake: a company or a first month is wrong',
      TAKE_BACK: 'Take back: the move did not happen',
    },
  },
  which: 'Period',
  fromMonth: 'First month',
  newOwnerElsewhere: 'For a sale or a death, a clerk chooses “Sale, death or card” on the household’s page.',
  rightName: 'Correct name',
  formerName: 'Former owner',
  formerNameHint: 'Only if the name recorded so far is not the former owner’s.',
  unchanged: 'This is recorded already.',
  noMonths: 'No existing bill moves. Later bills follow their month.',
  summary: (moving, staying) =>
    `Unpaid months that move: ${moving}.${staying === 0 ? '' : ` Months that stay: ${staying}.`}`,
  paidToOtherOwner: (amount) =>
    `After this change, ${amount} of rent is paid to another owner. A clerk must decide on it under “Owners’ accounts”.`,
  keptAbout:
    'A month that is in an order or paid stays. It moves only after a failure, a void or a return. If you pay to payees, such a bill stays off a payment list that is not made yet.',
  payeeStopped: (holder: string, lastFour: string) =>
    `The account of ${holder} that ends in ${lastFour} would get a former owner’s rent. Nothing is paid to it until another clerk frees or approves it. If it is the wrong account, enter the former owner’s own.`,
  payeeUnclear: (holder, lastFour) =>
    `After this change, the account of ${holder} that ends in ${lastFour} counts for no owner, and nothing is paid to it. Enter it again for the right owner on the station’s page, and have another clerk approve it. A former owner with unpaid rent needs a payee too.`,
  months: 'Affected months',
  rent: 'Rent',
  states: { UNPAID: 'Unpaid', IN_ORDER: 'In an order', PARTLY_PAID: 'Partly paid', PAID: 'Paid' },
  stays: (name) => `stays with ${name}`,
  restMoves: (before, after) => `paid to ${before}; the rest goes to ${after}`,
};

export const stationNumbers: typeof zh.stationNumbers = {
  change: 'Change number',
  title: (station) => `Change the partner’s number of station ${station}`,
  about: 'It stays the same station, with its bills and payments. Nothing is paid twice.',
  former: 'Former numbers',
  before: (station, month) => `Former number ${station}: before ${month}`,
  mistaken: (station) => `Entered by mistake: ${station}`,
  kind: 'What kind of change is it?',
  correct: 'Correct a mistake: the present number is wrong',
  newFrom: 'New from a month: the partner has renumbered the station',
  takeBack: (station) => `Take the last change back, and return to ${station}`,
  newNo: 'New number',
  fromMonth: 'New from',
  takenBack: 'The last change of the number is taken back.',
  unpaid: (station, months) => `These unpaid months get the number ${station}: ${months.join(', ')}.`,
  noneUnpaid: 'No unpaid month is concerned.',
  kept: (months) =>
    `These months are paid or in an order. Their amounts and existing payment lists stay: ${months.join(', ')}.`,
  changed: 'The number was changed.',
  separator: '; ',
  absentMonths: 'Months away from the partner',
  returns: (lastMonth, month) =>
    `The station was with this partner until ${lastMonth}, and returns in ${month}. Its earlier months, bills and project company stay.`,
};
