/** Chinese texts for entering and changing a rent plan. */
import { PLANNED_STATE_WORDS } from '../../../src/domain/rent-plans/planned-month.ts';
import { wordsIn } from '../../../src/domain/words.ts';

export const stationPlan = {
  title: '租金计划',
  none: '还没有租金计划。录入合同约定的租金后，系统会按月生成我方账单。',
  billsFrom: (month: string) => `自${month}起生成我方账单。`,
  times: (panels: number) => `${panels} 块 × `,
  units: { PANEL_YEAR: '元/块/年', YEAR: '元/年', MONTH: '元/月' },
  enter: '录入计划',
  change: '更改计划',
  about: '调价时，先把现有一行的到期日期改为调价前一天，再添加一行。删除所有行即删除计划。',
  fields: { firstDay: '起租日期', lastDay: '到期日期', price: '金额', unit: '单位', panels: '组件块数' },
  row: (number: number) => `第 ${number} 行`,
  addRow: '添加一行',
  removeRow: '删除此行',
  incomplete: '请填完每一行，包括到期日期。',
  gap: (day: string) => `${day} 之后到下一行起租之前，没有租金。`,
  firstMonth: '首个出账账期',
  noMonths: '至今的账单都不会改变。',
  added: (amount: string) => `以下账期的我方租金合计增减 ${amount}。`,
  paid: (count: number) => `其中 ${count} 个账期已付款，列在最前面。`,
  month: '账期',
  before: '原租金',
  after: '新租金',
  state: '状态',
  states: wordsIn('zh', PLANNED_STATE_WORDS),
};
