/** Which questions of an import stop the payments of a stored roof while they wait (IMP-65). */
import type { Doubt } from './doubt.ts';
import type { ImportKindName } from './import.ts';
import { isAboutWord } from './question.ts';

/** The files whose rows describe roofs. In any other file, an unanswered row brings no bill or payment. */
export const LEDGER_KINDS: readonly ImportKindName[] = ['stations', 'mappings', 'rent-plans', 'payees'];

/** Every question that is not listed here stops payment, also one that a later release adds. */
export const EXEMPT_QUESTIONS = [
  // No answer lowers the rent or gives it to another person.
  'FORMER_CARD',
  'OTHER_DETAIL',
  'LEASE_RUNS_ON',
  'PLAN_WAS_REMOVED',
  // One partial ledger must not freeze a company.
  'ROOF_MISSING',
  // They ask how a whole column or file is read.
  'SIMILAR_NUMBER',
  'SIMILAR_COMPANY',
  'PROJECTS_AS_COMPANIES',
  'PARTNER_NUMBER_HEADING',
  'TOO_MANY_WORDS',
  'RENT_PLANS',
  'PRICE_UNIT',
  'LEASE_TERM',
  'PANELS_TOTAL',
  'PERIOD_IS_CUT',
  'YEAR_BEGINS',
  'NEW_YEAR_BEGINS',
  'MONTH_IS_PARTLY_PAID',
  'OWNERS_HOLD_CARDS',
] as const;

export const isExempt = (code: string): boolean =>
  isAboutWord(code) || EXEMPT_QUESTIONS.some((exempt) => exempt === code);

export const stopsPayment = ({ question, isAboutTable }: Doubt): boolean =>
  !isAboutTable && !isExempt(question.code);

/** The answer that a text affects the payment, and that its row is imported nevertheless. */
export const STOP = 'stop';
/** Both say that a roof's remark affects the payment, so both set the payment stop (IMP-67). */
export const STOPPING_ANSWERS: readonly string[] = [STOP, 'skip'];
