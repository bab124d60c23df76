/** English texts for entering and changing a rent plan. */
import { PLANNED_STATE_WORDS } from '../../../src/domain/rent-plans/planned-month.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import type * as zh from './texts-zh.ts';

export const stationPlan: typeof zh.stationPlan = {
  title: 'Rent plan',
  none: 'There is no rent plan yet. Enter the rent of the lease, and Rooftally writes our bill each month.',
  billsFrom: (month) => `Our bills are written from ${month} on.`,
  times: (panels) => `${panels} panels × `,
  units: { PANEL_YEAR: 'yuan a panel a year', YEAR: 'yuan a year', MONTH: 'yuan a month' },
  enter: 'Enter a plan',
  change: 'Change the plan',
  about:
    'For a price step, end the present row on the day before, and add a row. Without rows, the plan is removed.',
  fields: { firstDay: 'Lease from', lastDay: 'Lease to', price: 'Amount', unit: 'Unit', panels: 'Panels' },
  row: (number) => `Row ${number}`,
  addRow: 'Add a row',
  removeRow: 'Remove',
  incomplete: 'Fill in each row, with its last day.',
  gap: (day) => `There is no rent between ${day} and the next row.`,
  firstMonth: 'First month to bill',
  noMonths: 'No bill changes so far.',
  added: (amount) => `Our rent for these months changes by ${amount}.`,
  paid: (count) => `Paid already: ${count} of them. They are listed first.`,
  month: 'Month',
  before: 'Rent before',
  after: 'Rent after',
  state: 'State',
  states: wordsIn('en', PLANNED_STATE_WORDS),
};
