/** English texts for partners, their terms and their API keys. */
import { counted } from '../texts/counted.ts';
import type * as zh from './texts-zh.ts';

export const partners: typeof zh.partners = {
  title: 'Partners',
  about: 'The companies that push bills, and what was agreed with them.',
  empty: 'No partner fits these filters.',
  search: 'Name, code or id',
  onlyPaused: 'Only paused',
  name: 'Partner',
  state: 'State',
  paused: 'Paused',
  working: 'Active',
  paidBy: 'Payment',
  stations: 'Stations',
  incomplete: (count) => `${count} not mapped`,
  keys: 'Valid keys',
  noKey: 'No key',
  lastPush: 'Last push',
  neverPushed: 'Never',

  create: 'Create partner',
  createAbout:
    'Only the name is needed, as your file of stations has it. By default we pay the rent of its bills, to the households’ accounts.',
  moreTerms: 'Code and other terms',
  unknown: {
    title: 'The file names partners that do not exist yet. How are their households paid?',
    about:
      'Create them, and their stations can be imported. If a name is another spelling of an existing partner, untick it and correct the file.',
    none: 'Neither the file nor the upload names a partner, so these stations can get no bills yet. To change that, upload the file again and choose the partner.',
    create: 'Create these partners',
    basis: 'Does its file say how much to pay this time?',
    bases: { RENT: 'No: pay the rent', PROPOSAL: 'Yes: pay what it proposes' },
    cycle: 'How often is the rent paid?',
    rowsFirst: 'A station with a cycle in the file keeps it. The one chosen here is for all others.',
    monthly: 'Each month',
  },
  id: 'Partner id',
  idHint: 'Optional: the number of the organisation in your master data. Otherwise one is generated.',
  code: 'Organisation code',
  codeHint: 'Optional. Letters, digits, _ or -, for example QINGGENG. Code and id cannot be changed later.',
  fullName: 'Name',
  versioned: 'Every bill must have a version number (dataVersion)',

  ofCode: (code, id) => `Code ${code} · id ${id}`,
  terms: 'Terms',
  changeFlow: 'Change who pays',
  changeTolerance: 'Change tolerance',
  changeCaps: 'Change concurrency',
  since: 'Created',
  versions: 'Version numbers of bills',
  versionsNeeded: 'Required',
  versionsNone: 'Not needed',
  seePushes: 'Pushes',
  seeStations: 'Station mappings',
  seeBills: 'Bills',

  flow: 'Who pays the households',
  flows: { ENABLED: 'We pay', DISABLED: 'The partner pays', NONE: 'Not decided' },
  flowEffects: {
    ENABLED:
      'Verified bills become payable. The payable amounts of all stations of this partner are calculated again in the background.',
    DISABLED:
      'We no longer pay the bills of this partner: their payable amounts become 0. Payments that were made stay as they are. All stations are calculated again in the background.',
    NONE: 'Bills that are pushed from now on wait before they are compared, until it is decided who pays. The payable amounts of existing bills stay as they are.',
  },

  tolerance: 'Tolerance',
  toleranceAbout: {
    RENT: 'The partner’s bill and ours count as equal if none of their amounts differ by more than the tolerance.',
    PROPOSAL:
      'The partner’s bill and ours count as equal if rent, deduction and frozen amount each differ by no more than the tolerance.',
  },
  toleranceEffect:
    'The new tolerance is used from now on. Existing differences stay as they are until their bill is pushed or changed again.',
  toleranceWrong: 'Enter an amount such as 0.50',

  verdicts: 'Verification',
  changeVerdicts: 'Change verification',
  verdictsByHand: 'A clerk verifies each bill after each push',
  verdictsEffect:
    'This applies from the next push or change of our own bill. Existing verdicts stay. A person still audits every payment order.',
  keepsVerdicts: 'A bill that is pushed again unchanged keeps its verdict',
  autoVerify: 'Bills that equal ours exactly are verified automatically',
  autoVerifyUpTo: {
    RENT: (amount) => `Bills that equal ours exactly are verified automatically, up to a rent of ${amount}`,
    PROPOSAL: (amount) =>
      `Bills with exactly our rent, deduction and frozen amount are verified automatically, up to a proposal of ${amount}`,
  },
  autoVerifyLimit: {
    RENT: 'Highest rent that is verified automatically (¥)',
    PROPOSAL: 'Highest proposal that is verified automatically (¥)',
  },
  autoVerifyAbout: 'For each bill. A bill that was rejected or paid before is never verified automatically.',
  autoVerifyWrong: 'Enter an amount such as 500',

  caps: 'Concurrency',
  capsAbout: 'How much work for this partner runs at the same time, by stage.',
  capsEffect:
    'With a higher number large pushes are done sooner, but they use more of the capacity for all partners. If you lower a number, the work that is running is finished first. An empty field means the default.',
  capsDefault: 'Default',

  apiKeys: 'API keys',
  keysAbout:
    'The partner pushes bills with a key. Two keys can be valid at the same time, so that a key can be replaced without an interruption.',
  keysFull: 'The partner already has two valid keys. Revoke one of them first.',
  noKeys: 'This partner has no key yet. Files of bills need none; a system that pushes them does.',
  key: 'Key',
  created: 'Created',
  valid: 'Valid',
  revoked: (time) => `Revoked ${time}`,
  signing: 'Signed requests',
  signings: { NONE: 'Not signed', OPTIONAL: 'Optional', REQUIRED: 'Required' },
  createKey: 'Create key',
  createKeyAbout: 'The key is shown only once. Be ready to hand it to the partner in a safe way.',
  label: 'Used for',
  labelHint: 'For example: production, October 2026',
  signingEffects: {
    NONE: 'Requests are accepted with the key alone.',
    OPTIONAL:
      'You also get a signing secret. The partner can try signatures; requests without one are accepted too.',
    REQUIRED: 'You also get a signing secret. Requests without a signature are refused.',
  },
  requireSigning: 'Require signatures',
  requireSigningAbout:
    'From now on, requests with this key are refused if they are not signed. Make sure that the partner signs them already.',
  allowUnsigned: 'Allow unsigned requests',
  allowUnsignedAbout: 'Requests with this key are accepted without a signature.',
  revoke: 'Revoke',
  revokeTitle: (label) => `Revoke the key “${label}”`,
  revokeAbout: 'Requests with this key are refused immediately. This cannot be undone.',
  lastKeyAbout:
    'This is the only valid key of the partner. Without it the partner cannot push bills until it has a new key.',

  newKey: 'New key',
  shownOnce: 'Copy it now. It is not shown again.',
  signingSecret: 'Signing secret',
  example: 'Try it',
  exampleAbout: 'This request only checks a bill and stores nothing. The partner can run it in a terminal.',
  signedExampleAbout: 'Save this as key.json, then run the command. It signs the request.',
  copy: 'Copy',
  copied: 'Copied',
  close: 'I have kept it safe, close',
};

export const paymentTerms: typeof zh.paymentTerms = {
  basis: 'Basis of payment',
  allowance: 'Rounding allowance',
  changeAllowance: 'Change allowance',
  allowanceAbout:
    'An owner may be paid this much more or less than earned, in all. Such a difference blocks no bill, and needs no decision.',
  allowanceEffect: 'All stations of this partner are checked again. Bills can become payable, or be held.',
  comparing: {
    term: 'Comparison of proposals',
    termOn: 'Rent, deduction and frozen amount',
    termOff: 'Only the rent',
    switchTerm: { on: 'Compare deductions too', off: 'Compare only the rent' },
    termEffects: {
      on: 'Our own bills then need their deductions and frozen amounts. This applies to each bill from its next push.',
      off: 'A bill then matches whatever the partner deducts or freezes. This applies to each bill from its next push.',
    },
  },
  allowanceWrong: (max) => `Enter an amount from 0 to ${max}, such as 1.00`,
  basisExamples: {
    RENT: 'We pay the rent less deduction and frozen amount. A rent of 100 with a deduction of 10 pays 90.',
    PROPOSAL:
      'We pay the amount that the partner proposes. Three rents of 100 with the proposals 0, 0 and 300 pay 300 in the third month.',
  },
  since: (month) => `, from ${month}`,
  changeBasis: 'Change basis',
  changesBasis: (from, to) => `From “${from}” to “${to}”`,
  basisEffect:
    'Earlier bills keep their basis. The others are compared and calculated again in the background, and some must be verified again.',
  fromMonth: 'First month',
  allMonths: 'All months',
  anyMonth: 'The partner has no payment or order yet, so the basis can apply from any month.',
  earliest: (month) => `${month} at the earliest, because the month before has a payment or an order.`,
  nothingWithheld: 'This change leaves no withheld rent.',
  withheld: (stations, amount) =>
    `Withheld rent of ${amount} at ${counted(stations, 'station')} would be left without a bill`,
  withheldAbout:
    'With the basis “Rent”, no later bill pays it. First ask the partner to propose it in a bill before the first month.',
  onlyLargest: (count) => `Only the ${count} largest amounts are listed.`,
  confirmWithheld: (amount) => `I understand that Rooftally will not pay these ${amount}`,

  cycle: 'Payment cycle',
  noCycle: 'No cycle',
  cycleExamples: {
    NONE: 'A bill is due once it is verified. September’s rent can be paid in September.',
    LAST_MONTH: 'September’s rent is due in October.',
    LAST_QUARTER: 'The rent for July to September is due in October.',
    THIS_QUARTER: 'The rent for July to September is due in September.',
    QUARTER_AHEAD: 'The rent for July to September is due in July. Both sides’ bills may come that early.',
    HALF_YEAR: 'The rent for January to June is due in June, and that for July to December in December.',
    LAST_YEAR: 'The rent of a year is due in the next January.',
    LAST_BILL: 'If our own bills of a station reach to August, its rent up to August is due.',
  },
  changeCycle: 'Change cycle',
  cycleEffect:
    'This applies to all unpaid bills; which of them are due is calculated again in the background. A station with a cycle of its own keeps it.',
};
