/** Texts for entering and changing a rent plan. */
import { PLANNED_STATE_WORDS } from '../../../src/domain/rent-plans/planned-month.ts';
import type { Language } from '../../../src/domain/text.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import type { Say } from '../texts/say.ts';

export const stationPlan = (t: Say, language: Language) => ({
  title: t('Rent plan', '租金计划'),
  none: t(
    'There is no rent plan yet. Enter the rent of the lease, and Rooftally generates our bill each month.',
    '还没有租金计划。录入合同约定的租金后，系统会按月生成我方账单。',
  ),
  billsFrom: (month: string) => t(`Our bills are generated from ${month} on.`, `自${month}起生成我方账单。`),
  times: (panels: number) => t(`${panels} panels × `, `${panels} 块 × `),
  units: {
    PANEL_YEAR: t('yuan per panel per year', '元/块/年'),
    YEAR: t('yuan per year', '元/年'),
    MONTH: t('yuan per month', '元/月'),
  },
  enter: t('Enter a plan', '录入计划'),
  change: t('Change the plan', '更改计划'),
  about: t(
    'To change the price, end the current row on the day before the change, and add a row with the new price. Removing all rows deletes the plan.',
    '调价时，先把现有一行的到期日期改为调价前一天，再添加一行。删除所有行即删除计划。',
  ),
  fields: {
    firstDay: t('Lease from', '起租日期'),
    lastDay: t('Lease to', '到期日期'),
    price: t('Amount', '金额'),
    unit: t('Unit', '单位'),
    panels: t('Panels', '组件块数'),
  },
  row: (number: number) => t(`Row ${number}`, `第 ${number} 行`),
  addRow: t('Add a row', '添加一行'),
  removeRow: t('Remove', '删除此行'),
  incomplete: t('Complete every row, including its end date.', '请填完每一行，包括到期日期。'),
  gap: (day: string) =>
    t(`There is no rent between ${day} and the next row.`, `${day} 之后到下一行起租之前，没有租金。`),
  firstMonth: t('First month to bill', '首个出账账期'),
  noMonths: t('No bill to date will change.', '至今的账单都不会改变。'),
  added: (amount: string) =>
    t(`Our rent for these months changes by ${amount}.`, `以下账期的我方租金合计增减 ${amount}。`),
  paid: (count: number) =>
    t(`Months already paid: ${count}. They are listed first.`, `其中 ${count} 个账期已付款，列在最前面。`),
  month: t('Month', '账期'),
  before: t('Rent before', '原租金'),
  after: t('Rent after', '新租金'),
  state: t('State', '状态'),
  states: wordsIn(language, PLANNED_STATE_WORDS),
});
