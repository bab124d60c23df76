/** The form of a bank's payment file, and what makes one unfit for paying (TRF-4). */
import { maskLongNumbers, plainDigits } from '../../masked.ts';
import type { Text } from '../../text.ts';
import { COLUMN_CONTENT_WORDS, type ColumnContent } from './column-words.ts';
import { proposeColumn, type TemplateColumn, unitOf } from './template-headings.ts';
import { ANY_MARK, isSumMark, MARKS, markExamples, type Rows } from './template-marks.ts';

export const BATCH_TRANSFERS_MAX = 1_000;
/** The request for a ZIP names its batches in the address, whose length is limited. */
export const ZIP_BATCHES_MAX = 300;
export const TEMPLATE_LIMITS = { titleRows: 20, columns: 60, textLength: 1_000 } as const;

export const BANK_FILE_FORMATS = ['xlsx', 'xls', 'csv', 'txt'] as const;
export const BANK_FILE_ENCODINGS = ['gb18030', 'utf-8', 'utf-8-bom'] as const;
export const BANK_FILE_DELIMITERS = [',', '\t', ';', '|'] as const;

/** Stored templates lack the optional fields, and must give the same bytes without them (TRF-3). */
export interface TemplateLayout {
  readonly format: (typeof BANK_FILE_FORMATS)[number];
  /** These two apply to CSV and TXT. */
  readonly encoding: (typeof BANK_FILE_ENCODINGS)[number];
  readonly delimiter: (typeof BANK_FILE_DELIMITERS)[number];
  /** Empty: the sheet is named after its batch. */
  readonly sheetName: string;
  /** The rows above the headings. */
  readonly titleRows: Rows;
  /** Default: true. */
  readonly hasHeadings?: boolean | undefined;
  readonly columns: readonly TemplateColumn[];
  readonly footerRows?: Rows | undefined;
  readonly transfersMax: number;
  /** Whether payees at the payer's bank get batches of their own. */
  readonly splitsByBank?: boolean | undefined;
}

const AMOUNTS: readonly ColumnContent[] = ['AMOUNT', 'AMOUNT_AS_NUMBER', 'AMOUNT_IN_FEN'];

/** A file needs one content of each group. */
const NEEDED: readonly (readonly ColumnContent[])[] = [['PAYEE_ACCOUNT'], ['PAYEE_HOLDER'], AMOUNTS];

export function isRequired({ heading }: TemplateColumn): boolean {
  return /^#?\*(?!\*)|\*$|\(必[填输]项?[),]/.test(heading.normalize('NFKC'));
}

/** The named columns that stay empty in every row. Banks do not mark all the columns that they require (TRF-21). */
export function listEmptyColumns({ columns }: TemplateLayout): string[] {
  return columns
    .filter(({ heading, content, text }) => heading !== '' && content === 'CONSTANT' && text.trim() === '')
    .map(({ heading }) => heading);
}

/** The unit that the remarks give to all amounts. The label of a total speaks only for the total. */
export function unitOfNotes(rows: Rows): string | null {
  const notes = rows.flat().map((text) => text.replace(ANY_MARK, '').replace(/(?<=额)[(（].{1,3}[)）]/g, ''));
  return notes.map(unitOf).find((unit) => unit !== null && unit !== '元') ?? null;
}

/** The faults that put a wrong amount or count into a file. A stored template may have them (TRF-10). */
export function faultOfAmounts({ columns, titleRows, footerRows = [] }: TemplateLayout): Text | null {
  const ofNotes = unitOfNotes([...titleRows, ...footerRows]);
  for (const { heading, content } of columns.filter((column) => AMOUNTS.includes(column.content))) {
    const unit = unitOf(heading) ?? ofNotes;
    if (unit !== null && unit !== '元' && unit !== '分') return otherUnit(unit);
    const { en, zh } = COLUMN_CONTENT_WORDS[unit === '分' ? 'AMOUNT_IN_FEN' : 'AMOUNT'];
    if (unit !== null && (unit === '分') !== (content === 'AMOUNT_IN_FEN'))
      return {
        en: `The template’s amounts are in ${unit === '分' ? 'fen' : 'yuan'}. Choose “${en}” for the column “${heading}”.`,
        zh: `模板的金额以${unit}为单位，“${heading}”列须选择“${zh}”。`,
      };
  }
  for (const rows of [titleRows, footerRows])
    for (const [no, cells] of markExamples(rows, ofNotes === '分').entries())
      if (cells.some((text, at) => text !== rows[no]?.[at] && isSumMark(text)))
        return unassigned((rows[no] ?? rows.at(-1)!).join(' ').trim());
  return null;
}

export function otherUnit(unit: string): Text {
  return {
    en:
      `The template’s amounts are in “${unit}”. Only yuan and fen can ` +
      'be written, so ask the bank for another template.',
    zh: `模板的金额以“${unit}”为单位，系统只能按元或分填写。请向银行索取其他模板。`,
  };
}

function unassigned(text: string): Text {
  return {
    en: `“${text}” would be copied into every file as it is. Choose the value that belongs there, such as the total or the count, or remove it.`,
    zh: `“${text}”会原样写入每个文件。请选择此处应填的内容（如总金额、总笔数），或将其删除。`,
  };
}

/** One person saves a template, so it must not bring an account or amount of its own. @returns the first fault */
export function faultOfLayout(layout: TemplateLayout): Text | null {
  const { columns, titleRows, footerRows = [], sheetName, hasHeadings = true } = layout;
  const around = [...titleRows, ...footerRows].flat();
  const constants = columns.map(({ text, otherText }) => `${text}/${otherText}`);
  const withDigits = (text: string) => text.replace(ANY_MARK, '00');
  const fixed = [sheetName, ...around, ...columns.map(({ heading }) => heading)].map(withDigits);
  const hasNumber =
    fixed.some((text) => maskLongNumbers(text) !== text) ||
    constants.some((text) => /\d{8}/.test(plainDigits(withDigits(text))));
  if (hasNumber)
    return {
      en: 'The template has a long number that may be an account. Remove it: accounts come only from the approved order, and a customer number from the paying account.',
      zh: '模板中有可能是账号的长数字，请删除。账号只能取自审核通过的付款单，客户号取自付款账户。',
    };
  const isOpen = (text: string) =>
    /^'?\*{4}\d{4}$/.test(text) ||
    text.match(ANY_MARK)?.some((mark) => !Object.values(MARKS).join().includes(mark));
  const open = [...around, ...columns.map(({ text }) => text)].find(isOpen);
  if (open !== undefined) return unassigned(open);
  for (const group of NEEDED) {
    const { en, zh } = COLUMN_CONTENT_WORDS[group[0]!];
    const has = ({ content }: TemplateColumn) => group.includes(content);
    if (!columns.some(has)) return { en: `Choose “${en}” for one column.`, zh: `请为其中一列选择“${zh}”。` };
    const usual = columns.filter(({ heading }) => hasHeadings && has(proposeColumn(heading)));
    if (usual.length > 0 && !usual.some(has))
      return {
        en: `Choose “${en}” for the column “${usual[0]!.heading}”.`,
        zh: `“${usual[0]!.heading}”列须选择“${zh}”。`,
      };
  }
  const undecided = columns.find(
    ({ content, text, otherText }) => content === 'SAME_BANK' && text === otherText,
  );
  if (undecided !== undefined)
    return {
      en:
        `Enter the text of the column “${undecided.heading}” for transfers ` +
        'within the same bank, and for transfers to other banks.',
      zh: `请分别填写“${undecided.heading}”列在本行和他行时的内容。`,
    };
  const empty = columns.find((one) => isRequired(one) && one.content === 'CONSTANT' && one.text === '');
  if (empty === undefined) return faultOfAmounts(layout);
  return {
    en: `The bank requires the column “${empty.heading}”. Choose its content, or enter a fixed text.`,
    zh: `“${empty.heading}”是银行的必填列。请选择填入内容，或填写固定内容。`,
  };
}
