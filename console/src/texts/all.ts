/** All texts of the console: the shared ones, and those of each subject. Words are those of docs/glossary.md. */

import type { Language } from '../../../src/domain/text.ts';
import * as audit from '../audit/texts.ts';
import * as backups from '../backups/texts.ts';
import * as bank from '../bank/texts.ts';
import * as bulk from '../bulk/texts.ts';
import * as events from '../events/texts.ts';
import * as householdEvents from '../household-events/texts.ts';
import * as openQuestions from '../imports/review/open-question-texts.ts';
import * as review from '../imports/review/texts.ts';
import * as imports from '../imports/texts.ts';
import * as undo from '../imports/undo/texts.ts';
import * as inspection from '../inspection/texts.ts';
import * as ledger from '../ledger/texts.ts';
import * as household from '../overview/station/texts.ts';
import * as overview from '../overview/texts.ts';
import * as balances from '../owed/balances/texts.ts';
import * as decisions from '../owed/decisions/texts.ts';
import * as partners from '../partners/texts.ts';
import * as payees from '../payees/texts.ts';
import * as paying from '../payments/accounts/texts.ts';
import * as auditing from '../payments/audit/texts.ts';
import * as hold from '../payments/hold/texts.ts';
import * as paymentList from '../payments/lists/texts.ts';
import * as overpayments from '../payments/overpayments/texts.ts';
import * as results from '../payments/results/texts.ts';
import * as payments from '../payments/texts.ts';
import * as pushes from '../pushes/texts.ts';
import * as register from '../register/texts.ts';
import * as rentPlans from '../rent-plans/texts.ts';
import * as bankResults from '../reports/texts.ts';
import * as transferTrail from '../reports/transfer-trail-texts.ts';
import * as statements from '../statements/texts.ts';
import * as stations from '../stations/texts.ts';
import * as tasks from '../tasks/texts.ts';
import * as users from '../users/texts.ts';
import { codeWords } from './code-words.ts';
import { sayIn } from './say.ts';
import { shared } from './shared.ts';

const SUBJECTS = {
  ...audit,
  ...bulk,
  ...events,
  ...householdEvents,
  ...imports,
  ...undo,
  ...review,
  ...openQuestions,
  ...inspection,
  ...ledger,
  ...overpayments,
  ...decisions,
  ...overview,
  ...household,
  ...backups,
  ...partners,
  ...paying,
  ...auditing,
  ...payees,
  ...paymentList,
  ...payments,
  ...results,
  ...hold,
  ...pushes,
  ...statements,
  ...balances,
  ...bank,
  ...register,
  ...rentPlans,
  ...bankResults,
  ...transferTrail,
  ...stations,
  ...tasks,
  ...users,
};

function textsIn(language: Language) {
  const say = sayIn(language);
  const entries = Object.entries(SUBJECTS).map(([name, texts]) => [name, texts(say, language)]);
  const subjects: { [Name in keyof typeof SUBJECTS]: ReturnType<(typeof SUBJECTS)[Name]> } =
    Object.fromEntries(entries);
  return { ...shared(say), ...subjects, ...codeWords(language) };
}

export const TEXTS = { en: textsIn('en'), zh: textsIn('zh') };
export type Texts = typeof TEXTS.zh;
