/** Fills a bank's template with the transfers of a batch (TRF-4). A change here changes files that were downloaded (TRF-3). */
import { centsOf, centsText } from '../../decimal-text.ts';
import type { AccountDetails } from '../../payees/bank-account.ts';
import { bankOf, isSameBank } from '../../payees/banks.ts';
import { faultOfLayout, isRequired, type TemplateLayout } from './bank-template.ts';
import type { ColumnContent } from './column-words.ts';
import type { TemplateColumn } from './template-headings.ts';
import { ANY_MARK, MARKS } from './template-marks.ts';

/** The account is the payee's. */
export interface OpenTransfer extends AccountDetails {
  readonly lineNo: number;
  readonly reference: string;
  readonly purpose: string;
  readonly amount: string;
}

/** Text, or a decimal that a workbook has in a number cell. */
export type BankCell = string | { readonly decimal: string };

interface Payer extends AccountDetails {
  /** `YYYY-MM-DD` */
  readonly day: string;
}

const SAMPLE_DAY = '2026-12-31';

type Transfers = readonly OpenTransfer[];
type Fill = (transfer: OpenTransfer, payer: Payer, column: TemplateColumn, form: TemplateLayout) => BankCell;

const CELLS: Readonly<Record<ColumnContent, Fill>> = {
  CONSTANT: (_, __, { text }) => text,
  LINE_NO: ({ lineNo }) => String(lineNo),
  PAYEE_ACCOUNT: ({ accountNo }) => accountNo,
  PAYEE_HOLDER: ({ holder }) => holder,
  AMOUNT: ({ amount }) => amount,
  AMOUNT_AS_NUMBER: ({ amount }) => ({ decimal: amount }),
  PURPOSE: (transfer, _, { lengthMax }) => cutPurpose(transfer, lengthMax),
  REFERENCE: ({ reference }) => reference,
  SAME_BANK: (payee, payer, { text, otherText }, { splitsByBank }) =>
    (splitsByBank ? isSameBank(payee, payer) : bankOf(payee) === bankOf(payer)) ? text : otherText,
  PAYEE_BANK: bankOf,
  PAYEE_BRANCH: ({ bankName }) => bankName,
  PAYEE_BANK_CODE: ({ bankCode }) => bankCode ?? '',
  PAYING_ACCOUNT: (_, { accountNo }) => accountNo,
  PAYING_HOLDER: (_, { holder }) => holder,
  PAYING_BRANCH: (_, { bankName }) => bankName,
  DAY: (_, { day }) => day.replaceAll('-', ''),
  AMOUNT_IN_FEN: ({ amount }) => String(centsOf(amount)),
  CUSTOMER_NO: (_, { customerNo }) => customerNo ?? '',
  PAYEE_PROVINCE: ({ province }, _, { text }) => province ?? text,
  PAYEE_CITY: ({ city }, _, { text }) => city ?? text,
  PAYEE_BANK_CODE_AND_BRANCH: ({ bankCode, bankName }) => `${bankCode ?? ''}&${bankName}`,
};

export const PLACES: readonly ColumnContent[] = ['PAYEE_PROVINCE', 'PAYEE_CITY'];
export const needsPlace = (column: TemplateColumn) => PLACES.includes(column.content) && isRequired(column);
export const textOfCell = (cell: BankCell) => (typeof cell === 'string' ? cell : cell.decimal);

/** A part of a reference finds no transfer, so a column that is too short for it gets only the months. */
function cutPurpose({ purpose, reference }: OpenTransfer, lengthMax = Infinity): string {
  const start = lengthMax < reference.length ? reference.length + 1 : 0;
  return purpose.slice(start, start + lengthMax).trimEnd();
}

export function rowsOfBatch(layout: TemplateLayout, payer: Payer, transfers: Transfers): BankCell[][] {
  const { titleRows, hasHeadings = true, columns, footerRows = [] } = layout;
  const cents = transfers.reduce((sum, { amount }) => sum + centsOf(amount), 0n);
  const values: Readonly<Record<string, string>> = {
    [MARKS.TOTAL]: centsText(cents),
    [MARKS.TOTAL_IN_FEN]: String(cents),
    [MARKS.COUNT]: String(transfers.length),
    [MARKS.PAYING_ACCOUNT]: payer.accountNo,
    [MARKS.PAYING_HOLDER]: payer.holder,
    [MARKS.PAYING_BRANCH]: payer.bankName,
    [MARKS.CUSTOMER_NO]: payer.customerNo ?? '',
    ...Object.fromEntries(MARKS.DAY.match(ANY_MARK)!.map((mark, at) => [mark, payer.day.split('-')[at]!])),
  };
  const fill = (text: string) => text.replace(ANY_MARK, (mark) => values[mark] ?? mark);
  const filled = columns.map((column) => ({ ...column, text: fill(column.text) }));
  return [
    ...titleRows.map((cells) => cells.map(fill)),
    ...(hasHeadings ? [columns.map(({ heading }) => heading)] : []),
    ...transfers.map((one) => filled.map((column) => CELLS[column.content](one, payer, column, layout))),
    ...footerRows.map((cells) => cells.map(fill)),
  ];
}

/** Why the template cannot be filled with these values. Only a purpose is ever cut (TRF-11). */
export function faultOfValues(layout: TemplateLayout, paying: AccountDetails, transfers: Transfers) {
  const payer = { ...paying, day: SAMPLE_DAY };
  const { columns, splitsByBank } = layout;
  if (!payer.customerNo && /"CUSTOMER_NO"|\{\{客户号/.test(JSON.stringify(layout)))
    return {
      en: 'The template needs a customer number, and the paying account has none. Enter the account again, with its customer number.',
      zh: '模板需要客户号，但该付款账户没有。请重新录入付款账户，并填写客户号。',
    };
  if (splitsByBank && new Set(transfers.map((payee) => isSameBank(payee, payer))).size > 1)
    return {
      en:
        'This batch mixes same-bank and interbank transfers, because it was made before the ' +
        'template required separate files. Withdraw the batch, and pay with a new order.',
      zh: '本批生成时模板尚未要求分开，因此同时含有本行和他行的转账。请撤销本批，再用新的付款单支付。',
    };
  for (const column of columns) {
    const { heading, content, lengthMax } = column;
    const texts = transfers.map((one) => textOfCell(CELLS[content](one, payer, column, layout)));
    const long = transfers[texts.findIndex((text) => [...text].length > (lengthMax ?? Infinity))];
    if (long !== undefined)
      return {
        en:
          `The column “${heading}” is limited to ${lengthMax} characters, and its text for ` +
          `${long.holder} is longer. Only the payment purpose can be shortened ` +
          'automatically. Raise the limit, or choose other content for the column.',
        zh: `“${heading}”列最多 ${lengthMax} 个字，${long.holder}这一笔的内容超长。只有用途可以截短，请调高上限或选择其他内容。`,
      };
    const lacking = needsPlace(column) && transfers[texts.indexOf('')];
    if (lacking)
      return {
        en: `The bank requires the column “${heading}”, and ${lacking.holder} has no value for it. Enter a text for such payees in the template.`,
        zh: `“${heading}”是银行的必填列，但${lacking.holder}的收款账户没有填写。请在模板中为这类账户填写默认内容。`,
      };
  }
  return null;
}

/** Invented transfers, for the file that a person sees before saving. */
export function sampleOf(layout: TemplateLayout, payer: AccountDetails) {
  const other = { bankName: '示例农村商业银行', bankCode: null };
  const transfers = ['286.30', '1140.00'].map((amount, at) => ({
    ...(at === 0 || layout.splitsByBank ? payer : other),
    lineNo: at + 1,
    holder: ['张三', '李四'][at]!,
    accountNo: `620000000000000${at + 1}`,
    province: '某省',
    city: '某市',
    amount,
    reference: `RT00000000000${at + 1}`,
    purpose: `RT00000000000${at + 1} 7-9月租金`,
  }));
  const fault = faultOfLayout(layout) ?? faultOfValues(layout, payer, transfers);
  return { rows: rowsOfBatch(layout, { ...payer, day: SAMPLE_DAY }, transfers), fault };
}
