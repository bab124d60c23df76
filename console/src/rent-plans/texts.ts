/** Texts for entering and changing a rent plan. */
import { ORDER_EFFECT_WORDS } from '../../../src/domain/rent-plans/ordered-month.ts';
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
  inOrder: (amount: string, months: string, order: string) =>
    t(
      `${amount} (${months}) is in payment order ${order}.`,
      `${amount}（${months}）已在付款单 ${order} 中。`,
    ),
  effects: wordsIn(language, ORDER_EFFECT_WORDS),
  beyondEnd: {
    paid: (amount: string, months: string) =>
      t(
        `${amount} is already paid for the time after the end (${months}).`,
        `终止之后的租金已付 ${amount}（${months}）。`,
      ),
    afterSaving: t(
      'After you save, the household’s page shows this sum, and asks for one verdict if the paid bills need one. End the station mapping too.',
      '保存后，农户页面会显示这笔钱，已付账单需要重新核对的，可以一次办理。站号对照也请一并终止。',
    ),
    planRuns: t(
      'The station mapping has ended, but the rent plan goes on. If the lease has ended too, end the plan. If another partner takes the station over, create its mapping instead.',
      '站号对照已终止，但租金计划仍在继续。如果租约也已结束，请终止租金计划；如果由其他合作方接手，请为其建立站号对照。',
    ),
    endPlan: t('End the rent plan', '终止租金计划'),
    oursRemain: t(
      'Our own bills still count this as earned rent. If the lease has ended, remove them. If it goes on, correct the rent plan or the station mapping instead.',
      '我方账单仍把这笔钱算作应得租金。如果租约已结束，请删除这些账单；如果租约仍在继续，请更正租金计划或站号对照。',
    ),
    removeOurs: t('Remove our bills', '删除我方账单'),
    removeAbout: (months: string) =>
      t(
        `Our own bills for the paid months after the end are removed (${months}). The payments and the partner’s bills stay.`,
        `将删除终止之后已付账期的我方账单（${months}）。付款记录和合作方账单保持不变。`,
      ),
    comparing: t('The bills are being compared again.', '正在重新比对账单。'),
    verdictNeeded: t(
      'These months need a new verdict. With our amount, the owner owes us this money. With the partner’s amount, the owner keeps it.',
      '这些账期须重新核对。按我方金额，户主应退回这笔钱；按合作方的金额，这笔钱归户主。',
    ),
    decide: t('Verify these months', '核对这些账期'),
  },
  month: t('Month', '账期'),
  before: t('Rent before', '原租金'),
  after: t('Rent after', '新租金'),
  state: t('State', '状态'),
  states: wordsIn(language, PLANNED_STATE_WORDS),
});
