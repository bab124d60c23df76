/** Fills a bank's template with the transfers of a batch (TRF-4). A change here changes files that were downloaded (TRF-3). */
import { type Branch, bankOf } from '../../payees/banks.ts';
import type { TemplateColumn, TemplateLayout } from './bank-template.ts';
import type { ColumnContent } from './column-words.ts';

export interface OpenAccount extends Branch {
  readonly holder: string;
  readonly accountNo: string;
}

/** The account is the payee's. */
export interface OpenTransfer extends OpenAccount {
  readonly lineNo: number;
  readonly reference: string;
  readonly purpose: string;
  readonly amount: string;
}

/** Text, or a decimal that a workbook has in a number cell. */
export type BankCell = string | { readonly decimal: string };

interface Payer extends OpenAccount {
  /** `YYYY-MM-DD` */
  readonly day: string;
}

const CELLS: Readonly<
  Record<ColumnContent, (transfer: OpenTransfer, payer: Payer, column: TemplateColumn) => BankCell>
> = {
  CONSTANT: (_, __, { text }) => text,
  LINE_NO: ({ lineNo }) => String(lineNo),
  PAYEE_ACCOUNT: ({ accountNo }) => accountNo,
  PAYEE_HOLDER: ({ holder }) => holder,
  AMOUNT: ({ amount }) => amount,
  AMOUNT_AS_NUMBER: ({ amount }) => ({ decimal: amount }),
  PURPOSE: ({ purpose }) => purpose,
  REFERENCE: ({ reference }) => reference,
  SAME_BANK: (payee, payer, { text, otherText }) => (bankOf(payee) === bankOf(payer) ? text : otherText),
  PAYEE_BANK: bankOf,
  PAYEE_BRANCH: ({ bankName }) => bankName,
  PAYEE_BANK_CODE: ({ bankCode }) => bankCode ?? '',
  PAYING_ACCOUNT: (_, { accountNo }) => accountNo,
  PAYING_HOLDER: (_, { holder }) => holder,
  PAYING_BRANCH: (_, { bankName }) => bankName,
  DAY: (_, { day }) => day.replaceAll('-', ''),
};

export function rowsOfBatch(
  { titleRows, columns }: TemplateLayout,
  payer: Payer,
  transfers: readonly OpenTransfer[],
): (readonly BankCell[])[] {
  return [
    ...titleRows,
    columns.map(({ heading }) => heading),
    ...transfers.map((transfer) => columns.map((column) => CELLS[column.content](transfer, payer, column))),
  ];
}
