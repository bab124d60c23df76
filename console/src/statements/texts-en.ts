/** English texts for the monthly statement. */
import { FIGURE_WORDS } from '../../../src/domain/statements/statement-words.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import type * as zh from './texts-zh.ts';

export const monthlyStatement: typeof zh.monthlyStatement = {
  title: 'Monthly statement',
  about:
    'An amount is in the month in which it was booked, whatever the month of its bill. Click it to see its bills.',
  month: 'Statement month',
  company: 'Project company',
  all: 'All partners and project companies',
  final: 'Closed: it never changes',
  open: 'The month is not over yet',
  none: (first) => `There is no such statement. Statements go from ${first} to the current month.`,
  beside: 'Other amounts at the end',
  otherMovements: 'Plus: other lines',
  by: { PARTNER: 'By partner', PROJECT_COMPANY: 'By project company' },
  empty: 'Nothing was booked or owed in this month.',
  bills: 'Bills of the statement',
  total: (line, amount) => `“${line}”: ${amount} in total`,
  noBills: 'No bill has such an amount.',
  back: 'Back to the statement',
  household: 'Household',
  line: 'Line',
  figures: wordsIn('en', FIGURE_WORDS),
};
