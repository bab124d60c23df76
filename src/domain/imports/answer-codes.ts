/** The codes under which a caller may answer before a check has asked (IMP-30). */
import { isAboutWord } from './question.ts';

/** Those of the manual. A question that a check has asked can be answered without an entry here. */
export const QUESTION_CODES: readonly string[] = [
  ...['LIKELY_ANSWERS', 'STRUCK_THROUGH', 'UNEXPLAINED', 'STILL_BILLED', 'OTHER_HOUSEHOLD'],
  ...['EARLIER_QUESTIONS', 'STORED_BILL'],
  ...['SIMILAR_NUMBER', 'SIMILAR_COMPANY', 'ODD_NUMBER', 'PROJECTS_AS_COMPANIES', 'PARTNER_NUMBER_HEADING'],
  ...['TABLE_AMOUNTS', 'TABLE_YEAR', 'TABLE_MONTH', 'SPLIT_PERIOD', 'PROPOSAL_NOT_PAID', 'EXPORT_MAY_BE_OLD'],
  ...['NOT_PAID', 'CAME_BACK', 'BEFORE_ORDER', 'HOLD_CARDS', 'HOLD_OTHER_CARDS', 'NEGATIVE_DEBITS'],
  ...['RENT_PLANS', 'PRICE_UNIT', 'LEASE_TERM', 'PANELS_TOTAL', 'PERIOD_IS_CUT', 'MONTH_IS_PARTLY_PAID'],
  ...['SECOND_ROW', 'IMPLAUSIBLE_RENT', 'YEAR_BEGINS', 'NEW_YEAR_BEGINS', 'OWNERS_HOLD_CARDS'],
  ...[
    'OTHER_OWNER',
    'OTHER_TERMS',
    'OTHER_START',
    'LEASE_ENDS',
    'LEASE_RUNS_ON',
    'PLAN_WAS_REMOVED',
    'PAID_IN_LEDGER',
  ],
  ...['OTHER_FIRST_MONTH', 'OTHER_LAST_MONTH', 'OTHER_CYCLE', 'OTHER_OPENING_BALANCE', 'OTHER_COMPANY'],
  ...['FORMER_CARD', 'NEW_NUMBER', 'OTHER_ID_NUMBER', 'ID_NUMBER_OF_OTHER', 'OTHER_DETAIL', 'ROOF_MISSING'],
];

/** A difference, an item, or a question about a further table. Their codes follow from the file. */
const OF_ONE_FILE = /^((ROW|ITEM|COLUMN|TEXT)_[0-9A-F]{20}|TABLE_(AMOUNTS|YEAR|MONTH)_[0-9]+)$/;

export const isAnswerCode = (code: string): boolean =>
  QUESTION_CODES.includes(code) || isAboutWord(code) || OF_ONE_FILE.test(code);
