/**
 * The month and the amounts of a bill as columns of a file, for the partner's bills and our own.
 *
 * A heading that could mean more than one amount, such as 金额 or "Amount", is left out on purpose: a person assigns it.
 */
import { FIELD_WORDS } from '../../domain/pushes/pushed-field-words.ts';
import type { TableColumns } from '../../files/table.ts';

export const BILL_COLUMNS = {
  billYearMonth: {
    kind: 'month',
    heading: FIELD_WORDS.billYearMonth,
    otherHeadings: [
      ...['月份', '年月', '账期月份', '账单月份', '账单年月', '账单月', '所属月份', '所属账期', '所属期'],
      ...['结算月份', '结算年月', '结算账期', '租金月份', '收益月份', '帐期'],
      ...['Bill month', 'Billing month', 'Year month'],
    ],
    required: true,
    mayStandAbove: true,
  },
  settlementAmount: {
    kind: 'amount',
    heading: FIELD_WORDS.settlementAmount,
    otherHeadings: ['结算额', '本期结算金额', '本月结算金额'],
  },
  rent: {
    kind: 'amount',
    heading: FIELD_WORDS.rent,
    otherHeadings: [
      ...['租金金额', '本期租金', '本月租金', '当期租金', '当月租金', '月租金', '应付租金', '应发租金'],
      ...['屋顶租金', '农户租金', 'Rent amount', 'Monthly rent'],
    ],
    required: true,
  },
  preRent: {
    kind: 'amount',
    heading: FIELD_WORDS.preRent,
    otherHeadings: ['预付租金金额', '预付金额', '预付', '预付款', '预租金', 'Prepaid rent'],
  },
  freezeAmount: {
    kind: 'amount',
    heading: FIELD_WORDS.freezeAmount,
    otherHeadings: ['冻结', '冻结额', '冻结租金', 'Frozen amount'],
  },
  deductionAmount: {
    kind: 'amount',
    heading: FIELD_WORDS.deductionAmount,
    otherHeadings: ['抵扣', '抵扣额', '本期抵扣', '本月抵扣', '抵扣租金', 'Deductions'],
  },
} as const satisfies TableColumns;
