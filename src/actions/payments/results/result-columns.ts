/**
 * The columns of a file of payment results, and what its headings say about the whole file (PAY-14). The main headings
 * are those of an order's downloaded list, so that it can be filled in and uploaded.
 */

import { findVoucherNo } from '../../../domain/bank/voucher-number.ts';
import { CAME_BACK, NOT_PAID, refusalOfDoubts } from '../../../domain/imports/doubt.ts';
import { isUndecided } from '../../../domain/imports/unread-cells.ts';
import { amount } from '../../../domain/money.ts';
import { speaksOfOpenOutcome } from '../../../domain/payments/results/final-reasons.ts';
import type { ResultColumn, ResultFile, ResultRow } from '../../../domain/payments/results/result-claim.ts';
import {
  findResultMeaning,
  isFailureReason,
  isReturnWord,
  looksLikeResultHeading,
  splitResult,
} from '../../../domain/payments/results/result-words.ts';
import { resultOfFlag } from '../../../domain/payments/results/unpaid-marks.ts';
import type { TableColumns, TableLayout, TableRow } from '../../../files/table.ts';
import type { DoubtedRow } from '../../imports/screen-rows.ts';
import { COMPARED_HOUSEHOLD_COLUMN, NAMING_COLUMNS } from '../../stations/import/station-columns.ts';

export const RESULT_COLUMNS: TableColumns<ResultColumn> = {
  reference: { kind: 'code', heading: { en: 'Payment reference', zh: '付款参考号' } },
  orderBillId: { kind: 'code', heading: { en: 'Order bill', zh: '付款单明细编号' } },
  orderNo: {
    kind: 'code',
    heading: { en: 'Payment order', zh: '付款单号' },
    otherHeadings: ['付款单编号', 'paymentOrderId'],
  },
  partnerStationNo: NAMING_COLUMNS.partnerStationNo,
  platformStationNo: NAMING_COLUMNS.platformStationNo,
  householdName: COMPARED_HOUSEHOLD_COLUMN,
  billYearMonth: {
    kind: 'month',
    heading: { en: 'Month', zh: '账期' },
    otherHeadings: ['月份', '账单月份', '账期月份', '所属月份', '租金月份', '帐期', 'Bill month'],
  },
  amount: {
    kind: 'amount',
    heading: { en: 'Amount', zh: '金额' },
    otherHeadings: [
      ...['交易金额', '付款金额', '支付金额', '转账金额', '代发金额', '代付金额', '汇款金额', '发放金额'],
      ...['Payment amount', 'Transaction amount'],
    ],
  },
  paymentResult: {
    keepsFillers: true,
    kind: 'text',
    heading: { en: 'Payment result', zh: '付款结果' },
    spareHeadings: ['指令状态', '状态'],
    otherHeadings: [
      ...['交易', '支付', '处理', '转账', '代发', '代付', '入账', '发放'].flatMap((word) => [
        `${word}结果`,
        `${word}状态`,
      ]),
      ...['付款状态', '银行处理结果', 'Result', 'Payment status', 'Transaction status'],
    ],
  },
  paidTime: {
    kind: 'time',
    heading: { en: 'Paid at', zh: '付款时间' },
    spareHeadings: ['日期'],
    otherHeadings: [
      ...['交易', '支付', '处理', '转账', '入账', '到账'].flatMap((word) => [`${word}时间`, `${word}日期`]),
      ...['付款日期', 'Payment time', 'Payment date', 'Transaction time', 'Transaction date'],
    ],
  },
  failureReason: {
    kind: 'text',
    quotesAccounts: true,
    heading: { en: 'Why the payment failed', zh: '付款失败原因' },
    spareHeadings: ['银行反馈信息'],
    otherHeadings: ['失败原因', '交易失败原因', '退票原因', '退汇原因', '错误原因', 'Failure reason'],
  },
  paidAmount: {
    kind: 'amount',
    heading: { en: 'Paid', zh: '已付金额' },
    otherHeadings: [
      '实付金额',
      '实发金额',
      '实际付款金额',
      '到账金额',
      '成功金额',
      'Paid amount',
      'Amount paid',
    ],
  },
  serialNo: {
    kind: 'code',
    heading: { en: 'Bank’s serial number', zh: '银行流水号' },
    spareHeadings: ['交易流水号', '流水号'],
    otherHeadings: ['Serial number', 'Transaction id'],
  },
  holder: {
    kind: 'text',
    heading: { en: 'Payee', zh: '收款户名' },
    spareHeadings: [
      '收款人',
      '收款人姓名',
      '收款人名称',
      '收款方户名',
      '收款账号名称',
      '对方户名',
      '户名',
      '姓名',
      '收款人户名',
      '收款单位名称',
    ],
  },
  // Read as text, so that a number that the bank has masked or a spreadsheet has rounded is not refused (PYT-6).
  payeeAccountNo: {
    kind: 'text',
    heading: { en: 'Payee’s account', zh: '收款账号' },
    spareHeadings: ['收款方账号', '收款人账号', '收款卡号', '收款帐号', '对方账号', '卡号', '账号'],
    isSecret: true,
  },
  payingAccountNo: { kind: 'text', heading: { en: 'Paying account', zh: '付款账号' }, isSecret: true },
};

/**
 * These headings identify our own export of an order's bills. Every release has exported them, even those without a
 * result column.
 */
const LOCK_HEADINGS: ReadonlySet<string> = new Set(['Lock', '锁定状态', 'lockStatus']);
const DOWNLOAD_HEADINGS: ReadonlySet<string> = new Set([
  ...LOCK_HEADINGS,
  ...['Paid', '已付金额', 'paidAmount', 'Released because', '解锁原因', 'releaseReason'],
]);

type Layout = TableLayout<ResultColumn>;

export function describeHeadings({
  columns,
}: TableLayout): Omit<ResultFile, 'hasSeveralSheets' | 'isAllPaidStated'> {
  const has = (name: ResultColumn) => columns.some((column) => column.name === name);
  const unreadResults = columns.find(
    ({ name, heading }) => name === null && looksLikeResultHeading(heading) && !LOCK_HEADINGS.has(heading),
  );
  return {
    hasResultColumn: has('paymentResult'),
    hasAmountColumn: has('amount') || has('paidAmount'),
    isOwnDownload: columns.some(({ heading }) => DOWNLOAD_HEADINGS.has(heading)),
    unreadResultHeading: unreadResults?.heading ?? null,
  };
}

/** Whether the column is free text, in which a payment reference or a word about the result may appear. */
function isFreeText(column: Layout['columns'][number] | undefined): boolean {
  return (
    column !== undefined && (column.name === null || column.name === 'serialNo' || column.name === 'holder')
  );
}

/**
 * Returns the row's result and failure reason. A 是 (yes) or 否 (no), or a failure with its reason in the same cell, is
 * converted into a known result word.
 */
export function resultCellsOf({ cells, written }: TableRow, { columns }: Pick<TableLayout, 'columns'>) {
  const { paymentResult = null, failureReason = null } = cells;
  if (paymentResult === null || findResultMeaning(paymentResult) !== null)
    return { paymentResult, failureReason };
  const column = columns.find(({ name }, at) => name === 'paymentResult' && written[at]);
  const split = splitResult(paymentResult);
  return {
    paymentResult: split?.word ?? resultOfFlag(column?.heading ?? '', paymentResult) ?? paymentResult,
    failureReason: joinReasons(split?.reason ?? null, failureReason),
  };
}

/** No cell may hide the other one, because either can say that a failure is not final (RES-15). */
export function joinReasons(ofResult: string | null, ofColumn: string | null): string | null {
  const isStated = isFailureReason(ofColumn) || speaksOfOpenOutcome(ofColumn ?? '');
  return (
    [...new Set([ofResult, isStated ? ofColumn : null])].filter((one) => one !== null).join('，') || null
  );
}

/**
 * A failure beside an amount that has arrived may not be final. Some banks fill that column in every row, so it is worded
 * as a reason, which a clerk can teach.
 */
function findArrivedAmount(
  { cells }: TableRow,
  result: string,
  { columns }: Pick<Layout, 'columns'>,
): string | null {
  const { amount: ordered = null, paidAmount = null } = cells;
  if (ordered === null || paidAmount === null || !amount(paidAmount).greaterThan(0)) return null;
  if (isReturnWord(result) || columns.some(({ heading }) => DOWNLOAD_HEADINGS.has(heading))) return null;
  return `${columns.find(({ name }) => name === 'paidAmount')!.heading} ${paidAmount}`;
}

export function resultRowOf(row: DoubtedRow<ResultColumn>, { columns }: Pick<Layout, 'columns'>): ResultRow {
  const { cells, written, faults, doubts } = row;
  const doubt = refusalOfDoubts(doubts);
  const answer = doubts?.find(({ question }) => question === CAME_BACK || question === NOT_PAID)?.answer;
  const unread = written.flatMap((cell, at) =>
    cell !== null && isFreeText(columns[at]) ? meaningOfFlag(columns[at]!.heading, cell) : [],
  );
  const { paymentResult, failureReason } = resultCellsOf(row, { columns });
  // No answer about a column makes a failure final whose outcome that column calls unknown (RES-15).
  const isFailure = paymentResult !== null && findResultMeaning(paymentResult) === 'FAILED';
  const isOpenText = (cell: string | null, at: number) =>
    cell !== null && columns[at]?.name === null && isUndecided(cell);
  const undecided = isFailure
    ? (written.find(isOpenText) ?? findArrivedAmount(row, paymentResult, { columns }))
    : null;
  return {
    cells: {
      ...cells,
      paymentResult,
      failureReason: undecided == null ? failureReason : joinReasons(undecided, failureReason),
      ...(answer === 'returned' && { paymentResult: '退票' }),
    },
    ...(doubt && { doubt }),
    isPaidStated: answer === 'take',
    isReasonAnswered: columns.some(
      ({ name }, at) =>
        name === 'paymentResult' &&
        cells.failureReason === written[at] &&
        cells.paymentResult !== written[at],
    ),
    unread,
    voucherNo: findVoucherNo(columns, written, [cells.payeeAccountNo, cells.payingAccountNo]),
    faults: faults.filter(
      ({ column }) => column === null || !(RESULT_COLUMNS[column].isSecret || column === 'serialNo'),
    ),
  };
}

/**
 * Converts a "yes" under a heading such as 退票标志 (return flag) into the word 退票 (returned), as a remark would have it.
 */
function meaningOfFlag(heading: string, cell: string): string {
  const isReturned =
    /^(是|y|yes|true|1)$/i.test(cell) && /退票|退汇|冲正|冲销|returned|reversed/i.test(heading);
  return isReturned ? '退票' : cell;
}
