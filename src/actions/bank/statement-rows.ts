/** The columns of the banks' account statements, and what one row says (REC-1). */

import { isMinus, isPlus, readDirection } from '../../domain/bank/direction.ts';
import { centsOf } from '../../domain/decimal-text.ts';
import { option } from '../../domain/imports/doubt.ts';
import { askingAboutWords } from '../../domain/imports/unknown-words.ts';
import type { Text } from '../../domain/text.ts';
import { saysNoValue } from '../../files/filler-words.ts';
import type { Table, TableColumns, TableLayout, TableRow } from '../../files/table.ts';
import type { DoubtFinder } from '../imports/screened-kind.ts';

const sideHeadings = (words: string) =>
  words
    .split(' ')
    .flatMap((word) => [
      ...['', '金额', '发生额', ' amount'].map((noun) => word + noun),
      ...['金额', '发生额', '发生金额', '交易金额', '记账金额', 'Amount'].map((noun) => `${noun}(${word})`),
    ]);

export const BANK_LINE_COLUMNS = {
  time: {
    kind: 'time',
    heading: { en: 'Transaction date', zh: '交易日期' },
    otherHeadings: ['交易日'],
    spareHeadings: '交易时间 记账日期 入账日期 记账日 记账时间 入账时间 账务日期 日期 date'.split(' '),
    required: true,
    // A plain 合计 has its sums under their columns, where the reader checks them.
    marginLabels:
      '^(?![合总小]计)(?=.*(笔数|条数|[合总累]计|总.{0,2}额|金额|发生额|余额|期初|结转|承[前上]|[账帐]号|户名|币种|日期|时间|期间|balance|count|total.))',
  },
  debit: {
    kind: 'amount',
    heading: { en: 'Money out', zh: '支出金额' },
    otherHeadings: sideHeadings('借方 借 支出 转出 支取 付出 汇出 出账 取款 Debit'),
  },
  credit: {
    kind: 'amount',
    heading: { en: 'Money in', zh: '收入金额' },
    otherHeadings: sideHeadings('贷方 贷 收入 转入 存入 汇入 存款 Credit'),
  },
  amount: {
    kind: 'amount',
    heading: { en: 'Trade amount', zh: '交易金额' },
    otherHeadings: ['发生额', '发生金额', '金额', 'Transaction amount'],
  },
  direction: {
    keepsFillers: true,
    kind: 'text',
    heading: { en: 'Direction', zh: '借贷标志' },
    otherHeadings: '借贷 借/贷 借贷方向 借贷标识 收支 收/支 收支标志 收付标志 来往账标识'.split(' '),
    spareHeadings: ['交易类型', '交易类型(transactiontype)'],
  },
  // A totals row may repeat the closing balance, so this is no amount that adds up.
  balance: {
    kind: 'decimal',
    heading: { en: 'Balance', zh: '余额' },
    otherHeadings: ['账户余额', '交易后余额', 'After-transaction balance'],
    spareHeadings: ['本次余额', '当前余额', '联机余额', '账面余额', '交易余额', '帐户余额', '结余'],
  },
  counterparty: {
    kind: 'text',
    heading: { en: 'Counterparty', zh: '对方户名' },
    otherHeadings: ['对方单位', '对方名称', '收(付)方名称', '收/付方名称'],
    spareHeadings: [
      ...'对方账户名 对方账户名称 对方单位名称 对方姓名 对手户名 对手名称 交易对手'.split(' '),
      ...'交易对手名称 交易对方 对手信息 对方信息 对方账号与户名'.split(' '),
    ],
    quotesAccounts: true,
  },
  counterAccountNo: {
    kind: 'code',
    heading: { en: 'Counterparty’s account', zh: '对方账号' },
    otherHeadings: ['收(付)方账号', '收/付方账号'],
    spareHeadings: [
      '对方帐号',
      '对方账户',
      '对方卡号',
      '对方账号/卡号',
      '对方卡号/账号',
      '对手账号',
      '对手方账号',
      '对手方账户',
      '交易对手账号',
    ],
    isSecret: true,
  },
  serialNo: {
    keepsFillers: true,
    kind: 'code',
    heading: { en: 'Serial number', zh: '流水号' },
    otherHeadings: ['交易流水号', '账户明细编号-交易流水号', 'Transaction reference number'],
    quotesAccounts: true,
  },
  summary: {
    kind: 'text',
    heading: { en: 'Summary', zh: '摘要' },
    otherHeadings: ['Reference'],
    quotesAccounts: true,
  },
  purpose: {
    kind: 'text',
    heading: { en: 'Purpose', zh: '用途' },
    otherHeadings: ['交易用途'],
    spareHeadings: ['附言', '交易附言', '备注'],
    quotesAccounts: true,
  },
  ownAccountNo: {
    kind: 'code',
    heading: { en: 'Our account', zh: '本方账号' },
    spareHeadings: ['账号'],
    isSecret: true,
  },
  payerName: { kind: 'text', heading: { en: 'Payer’s name', zh: '付款人名称' }, quotesAccounts: true },
  payerAccountNo: {
    kind: 'code',
    heading: { en: 'Payer’s account number', zh: '付款人账号' },
    otherHeadings: ['Debit account no.'],
    isSecret: true,
  },
  payeeName: { kind: 'text', heading: { en: 'Payee’s name', zh: '收款人名称' }, quotesAccounts: true },
  payeeAccountNo: {
    kind: 'code',
    heading: { en: 'Payee’s account number', zh: '收款人账号' },
    isSecret: true,
  },
} as const satisfies TableColumns;
export type BankColumn = keyof typeof BANK_LINE_COLUMNS;
export type BankRow = TableRow<BankColumn>;

/** An empty cell that the bank has filled, for example with dashes, has no value. A single dash may be a direction. */
export function withoutFillers(row: BankRow): BankRow {
  const cells = Object.entries(row.cells).map(([name, cell]) => [
    name,
    saysNoValue(cell) && !(name === 'direction' && isMinus(cell)) ? null : cell,
  ]);
  return { ...row, cells: Object.fromEntries(cells) };
}

/** Finds out how the file marks directions: with words, with a plus sign, or with signed amounts. */
export async function surveyDirections(table: Pick<Table, 'rows' | 'layout'>) {
  let [hasPlus, hasWords, hasSigns] = [false, false, false];
  if (table.layout.columns.some(({ name }) => name === 'direction'))
    for await (const rows of table.rows())
      for (const { cells } of rows) {
        const word = cells.direction ?? null;
        hasPlus ||= isPlus(word);
        hasWords ||= word !== null && !saysNoValue(word);
        hasSigns ||= cells.amount?.startsWith('-') === true;
      }
  return { hasPlus, hasWords, hasSigns };
}

const DIRECTIONS = [option('out', 'Money out', '支出'), option('in', 'Money in', '收入')];
const cellsOf = { out: { direction: '借' }, in: { direction: '贷' } };

/** Asks about each unknown direction, unless the amounts tell (IMP-15). A column of types may have words such as 转账. */
export const unknownDirections: DoubtFinder = async (_store, _partnerOrgId, table) => {
  const { columns } = table.layout;
  const columnAt = columns.findIndex(({ name }) => name === 'direction');
  if (columnAt === -1 || columns.some(({ name }) => name === 'debit')) return async () => [];
  const { hasPlus, hasWords, hasSigns } = await surveyDirections(table);
  if (hasSigns && (!hasWords || /类型|type/i.test(columns[columnAt]!.heading))) return async () => [];
  const ask = askingAboutWords(columns, DIRECTIONS, 'DIRECTION_NOT_READ');
  return async (rows) =>
    rows.map((row) => {
      const { direction: word, amount } = withoutFillers(row as BankRow).cells;
      const isUnknown = word && Number(amount) && readDirection(word, hasPlus) === null;
      return isUnknown ? [{ ...ask(columnAt, word), cellsOf }] : [];
    });
};

/** The money in and out, with the signs that the file has written. */
export function sidesOf(row: BankRow, direction: 1n | -1n | null): { credit: bigint; debit: bigint } {
  const { debit, credit, amount: signed } = row.cells;
  if ((debit ?? credit) !== null) return { credit: centsOf(credit), debit: centsOf(debit) };
  return direction === -1n ? { credit: 0n, debit: centsOf(signed) } : { credit: centsOf(signed), debit: 0n };
}

/** Banks write a dash where a line has no money in, no money out or no balance. */
export function findFault({ faults, written }: BankRow, { columns }: TableLayout): Text | undefined {
  const isFiller = (name: string | null) =>
    (name === 'debit' || name === 'credit' || name === 'balance') &&
    saysNoValue(written[columns.findIndex((one) => one.name === name)] ?? null);
  return faults.find(({ column }) => !isFiller(column))?.message;
}

/** An account number before or after the name. It may be masked. */
const ACCOUNT_IN_NAME = /^([\d*]{8,})[\s/,|]*|[\s/,|]*([\d*]{8,})$/;

export function partiesOf(
  { cells }: BankRow,
  cents: bigint,
): Record<'name' | 'accountNo' | 'ownAccountNo', string | null> {
  const [name, accountNo, own] =
    cents < 0n
      ? [cells.payeeName, cells.payeeAccountNo, cells.payerAccountNo]
      : [cells.payerName, cells.payerAccountNo, cells.payeeAccountNo];
  const [found = '', before, after] = ACCOUNT_IN_NAME.exec(cells.counterparty ?? '') ?? [];
  return {
    name: cells.counterparty?.replace(found, '') || name,
    accountNo: cells.counterAccountNo ?? accountNo ?? before ?? after ?? null,
    ownAccountNo: cells.ownAccountNo ?? own,
  };
}
