/**
 * Reads a table of bills by the partner's basis. `preRent` is an advance with RENT, and the amount to pay with PROPOSAL,
 * so a heading for one meaning is never read as the other unless a person says so (AMT-9).
 */

import {
  type BasisChanges,
  basisOfMonth,
  basisTermsOf,
  latestBasis,
  type PaymentBasis,
} from '../../domain/ledger/payment-terms.ts';
import { PAYMENT_BASIS_WORDS, PROPOSAL_WORD } from '../../domain/ledger/term-words.ts';
import { laterMonth } from '../../domain/month.ts';
import type { Text } from '../../domain/text.ts';
import { HeadingMatcher } from '../../files/headings.ts';
import type {
  FileColumn,
  Table,
  TableColumn,
  TableColumns,
  TableLayout,
  TableRow,
} from '../../files/table.ts';

const PROPOSAL_COLUMN: TableColumn = {
  kind: 'amount',
  heading: PROPOSAL_WORD,
  otherHeadings: [
    ...[
      '拟付金额',
      '拟付租金金额',
      '本期拟付租金',
      '本月拟付租金',
      '本期拟付金额',
      '本月拟付金额',
      '合作方拟付租金',
    ],
    ...['Proposed rent', 'Proposed amount', 'Partner’s proposal'],
  ],
};

export function columnsFor<Name extends string>(
  columns: TableColumns<Name>,
  basis: PaymentBasis,
): TableColumns<Name> {
  return basis === 'PROPOSAL' && 'preRent' in columns ? { ...columns, preRent: PROPOSAL_COLUMN } : columns;
}

export interface BillTableSource<Name extends string, Read extends Table<Name>> {
  /** The columns for the basis RENT. */
  readonly columns: TableColumns<Name>;
  readonly basisChanges: BasisChanges;
  /** The basis of the preview that a person has confirmed. Default: that of the newest month in the file. */
  readonly basis?: PaymentBasis | undefined;
  read(columns: TableColumns<Name>, basis: PaymentBasis): Promise<Read>;
}

/** A row of a month with the other basis gets a fault if its `preRent` could be misunderstood. */
export async function readBillTable<Name extends string, Read extends Table<Name>>(
  source: BillTableSource<Name, Read>,
): Promise<Read & { readonly basis: PaymentBasis }> {
  const { table, basis } = await readByNewestMonth(source);
  const other = basis === 'RENT' ? 'PROPOSAL' : 'RENT';
  const ofOther = new HeadingMatcher(columnsFor(source.columns, other));
  const checked = (row: TableRow<Name>): TableRow<Name> => {
    const { billYearMonth: month, preRent }: TableRow['cells'] = row.cells;
    if (month == null || preRent == null || basisOfMonth(source.basisChanges, month) === basis) return row;
    const { heading } = table.layout.columns.find(({ name }, at) => name === 'preRent' && row.written[at])!;
    if (ofOther.findKnown(heading) === 'preRent') return row;
    const fault = { column: 'preRent' as Name, message: otherBasis(heading, month, other) };
    return { ...row, faults: [...row.faults, fault] };
  };
  return {
    ...table,
    basis,
    async *rows() {
      for await (const rows of table.rows()) yield rows.map(checked);
    },
  };
}

/** The months are known only once the file is read. So a file from before a change of the basis is read twice. */
async function readByNewestMonth<Name extends string, Read extends Table<Name>>(
  source: BillTableSource<Name, Read>,
): Promise<{ readonly table: Read; readonly basis: PaymentBasis }> {
  const read = async (basis: PaymentBasis) => ({
    basis,
    table: await source.read(columnsFor(source.columns, basis), basis),
  });
  const { basisChanges } = source;
  if (source.basis !== undefined || basisTermsOf(basisChanges).paymentBasisFrom === null)
    return read(source.basis ?? latestBasis(basisChanges));
  await using resources = new AsyncDisposableStack();
  const first = await read(latestBasis(basisChanges));
  const newest = await findNewestMonth(resources.use(first.table));
  if (newest !== '' && basisOfMonth(basisChanges, newest) !== first.basis)
    return await read(basisOfMonth(basisChanges, newest));
  resources.move();
  return first;
}

/** @returns an empty text if no row has a month */
async function findNewestMonth(table: Table): Promise<string> {
  let newest = '';
  for await (const rows of table.rows())
    for (const { cells } of rows) newest = laterMonth(newest, cells.billYearMonth ?? '');
  return newest;
}

function otherBasis(heading: string, month: string, basis: PaymentBasis): Text {
  const { en, zh } = PAYMENT_BASIS_WORDS[basis];
  const misread =
    basis === 'RENT' ? { en: 'an advance', zh: '预付租金' } : { en: 'the amount to pay', zh: '拟付租金' };
  return {
    en:
      `The payment basis for ${month} is “${en}”, so “${heading}” would count as ` +
      `${misread.en}. Empty the cell, or send the months of each basis in a file of their own.`,
    zh: `${month} 账期的付款依据是“${zh}”，“${heading}”会被当作${misread.zh}。请清空该单元格，或将不同付款依据的账期分成不同的文件。`,
  };
}

const PROPOSAL = /拟支?付|propos/i;
const ADVANCE = /预付|预租|pre-?(rent|paid)/i;
/** Our exports have such columns about a proposal. */
const NO_AMOUNT = /批准|核对|日期|时间|approv|check|date/i;

/** Wider than the headings that are read, because a match only warns or refuses. */
export function seemsProposal(heading: string): boolean {
  return PROPOSAL.test(heading) && !NO_AMOUNT.test(heading);
}

/** For a partner whose basis is RENT. */
export const isUnpaidProposal = ({ name, heading, samples }: FileColumn): boolean =>
  samples.length > 0 && name !== 'rent' && seemsProposal(heading);

function rentIsPaidInstead(heading: string): Text {
  const { RENT, PROPOSAL: proposal } = PAYMENT_BASIS_WORDS;
  return {
    en:
      `The rent will be paid, not “${heading}”: the partner’s payment basis is “${RENT.en}”. To pay ` +
      `proposals, an admin must first change it to “${proposal.en}”. Then upload the file again.`,
    zh: `将按租金付款，而不是按“${heading}”：该合作方的付款依据是“${RENT.zh}”。如需按拟付租金付款，请先由管理员将付款依据改为“${proposal.zh}”，再重新上传文件。`,
  };
}

/** Warnings for the clerk who imports a partner's bills, if another amount would be paid than the file suggests. */
export function warningsOfBasis({ columns, missing }: TableLayout, basis: PaymentBasis): Text[] {
  const filled = columns.filter(({ samples }) => samples.length > 0);
  if (basis === 'RENT') {
    const proposal = columns.find(isUnpaidProposal);
    return proposal === undefined ? [] : [rentIsPaidInstead(proposal.heading)];
  }
  if (missing.length > 0 || filled.some(({ name }) => name === 'preRent')) return [];
  const { heading } = filled.find((one) => one.name === null && ADVANCE.test(one.heading)) ?? {};
  const assign =
    heading === undefined
      ? { en: '', zh: '' }
      : {
          en: ` If “${heading}” contains the proposed amounts, assign that column.`,
          zh: `如果“${heading}”就是拟付租金，请指定该列的含义。`,
        };
  const { en, zh } = PAYMENT_BASIS_WORDS.PROPOSAL;
  return [
    {
      en:
        'No column is read as the proposed amount, so these bills cannot be ' +
        `paid: the partner’s payment basis is “${en}”.${assign.en}`,
      zh: `未读取到拟付租金，这些账单将无法付款：该合作方的付款依据是“${zh}”。${assign.zh}`,
    },
  ];
}
