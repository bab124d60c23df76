/** The limits of a table file, and the reasons for which a file is refused as a whole (FIL-8). */
import { isUnnamed } from '../domain/imports/text-marks.ts';
import type { Text } from '../domain/text.ts';
import { RefusedError } from '../errors/errors.ts';
import type { TableLimits } from './table.ts';

const MIB = 2 ** 20;

export const TABLE_LIMITS: TableLimits = {
  rowsMax: 200_000,
  bytesMax: 100 * MIB,
  unzippedBytesMax: 400 * MIB,
  // As many characters as a cell of Excel holds.
  cellLengthMax: 32_767,
};
/** Values may stand in the columns A to ZZ. */
export const COLUMNS_MAX = 702;

const count = (number: number) => number.toLocaleString('en');

function size(bytes: number): string {
  return bytes % MIB === 0 ? `${bytes / MIB} MiB` : `${count(bytes)} B`;
}

/** Lists texts in quotes: “a”, “b”. */
export function quoted(texts: readonly (Text | string)[]): Text {
  const list = (language: keyof Text) =>
    texts.map((text) => `“${typeof text === 'string' ? shortened(text) : text[language]}”`);
  return { en: list('en').join(', '), zh: list('zh').join('、') };
}

export const QUOTED_MAX = 8;

/** Quotes the first texts, and says if there are more. @param mask hides the private parts of a text */
export function quotedFirst(texts: readonly string[], mask = (text: string) => text): Text {
  const { en, zh } = quoted(texts.slice(0, QUOTED_MAX).map((text) => mask(text)));
  return texts.length > QUOTED_MAX ? { en: `${en} and more`, zh: `${zh}等` } : { en, zh };
}

const LISTED_ROWS_MAX = 5;

/** Names the first rows, and counts all if there are more. */
export function listedRows(rowNos: readonly number[]): Text {
  const [first, count] = [rowNos.slice(0, LISTED_ROWS_MAX), rowNos.length];
  const [en, zh] = [`${count === 1 ? 'row' : 'rows'} ${first.join(', ')}`, `第 ${first.join('、')} 行`];
  return count > first.length
    ? { en: `${en} and ${count - first.length} more`, zh: `${zh}等 ${count} 行` }
    : { en, zh };
}

export function shortened(text: string, lengthMax = 60): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax).toWellFormed()}…` : text;
}

function tooLarge(name: string, value: number, en: string, zh: string, line?: number): RefusedError {
  const members = { limit: { name, value }, ...(line !== undefined && { line }) };
  return new RefusedError('too-large', 'FILE_TOO_LARGE', { en, zh }, members);
}

export function tooManyBytes(bytesMax = TABLE_LIMITS.bytesMax): RefusedError {
  return tooLarge(
    'bytesMax',
    bytesMax,
    `The file is larger than the limit of ${size(bytesMax)}. Divide it into several files.`,
    `文件超过 ${size(bytesMax)} 的上限。请分成多个文件。`,
  );
}

export function xlsTooLarge(bytesMax: number): RefusedError {
  return tooLarge(
    'xlsBytesMax',
    bytesMax,
    `The file is larger than the limit of ${size(bytesMax)} for the old XLS format. Save it as XLSX without a password, or as CSV.`,
    `文件超过旧版 XLS 格式 ${size(bytesMax)} 的上限。请另存为不带密码的 XLSX 或 CSV 文件。`,
  );
}

export function xlsNeedsTooMuchMemory(heapMb: number): RefusedError {
  return tooLarge(
    'xlsMemoryMibMax',
    heapMb,
    `The file has the old XLS format, and needs more memory than the limit of ${heapMb} MiB. Save it as XLSX or CSV.`,
    `文件是旧版 XLS 格式，读取所需的内存超过 ${heapMb} MiB 的上限。请另存为 XLSX 或 CSV 文件。`,
  );
}

export function tooLargeUnzipped(bytesMax: number): RefusedError {
  return tooLarge(
    'unzippedBytesMax',
    bytesMax,
    `Unzipped, the workbook is larger than the limit of ${size(bytesMax)}. Copy the rows that you need into a new file.`,
    `工作簿解压后超过 ${size(bytesMax)} 的上限。请将需要的行复制到新文件。`,
  );
}

export function cellTooLong(lengthMax: number): RefusedError {
  return tooLarge(
    'cellLengthMax',
    lengthMax,
    `A cell is longer than the limit of ${count(lengthMax)} characters. Shorten it.`,
    `有单元格超过 ${count(lengthMax)} 个字符的上限。请缩短其内容。`,
  );
}

/** For limits that no ordinary file reaches. @param what the plural of what is counted, in Chinese with its measure word */
export function tooMany(what: Text, max: number): RefusedError {
  return tooLarge(
    'tableContentMax',
    max,
    `The file exceeds the limit of ${count(max)} ${what.en}. Copy the cells that you need into a new file.`,
    `文件超过 ${count(max)} ${what.zh}的上限。请将需要的单元格复制到新文件。`,
  );
}

export function lineTooLong(line: number, lengthMax: number): RefusedError {
  return tooLarge(
    'lineLengthMax',
    lengthMax,
    `Line ${line} exceeds the limit of ${count(lengthMax)} characters in one row. Shorten it, or add a missing closing quote.`,
    `第 ${line} 行超过单行 ${count(lengthMax)} 个字符的上限。请缩短其内容，或补上缺少的右引号。`,
    line,
  );
}

export function tooManyColumns(): RefusedError {
  return tooMany({ en: 'columns', zh: '列' }, COLUMNS_MAX);
}

export function tooManyRows(rowsMax: number): RefusedError {
  return new RefusedError('too-large', 'TOO_MANY_ROWS', {
    en: `The file has more rows than the limit of ${count(rowsMax)}. Divide it into several files.`,
    zh: `文件超过 ${count(rowsMax)} 行的上限。请分成多个文件。`,
  });
}

export function noFile(): RefusedError {
  return new RefusedError('invalid', 'NO_FILE', {
    en: 'The file is empty, or the request has no file. Send the file as the body.',
    zh: '文件为空，或请求中没有文件。请将文件作为请求体发送。',
  });
}

/** @param notes they may name the cause, such as a hidden sheet */
export function noRows(notes: readonly Text[]): RefusedError {
  return new RefusedError('invalid', 'NO_ROWS', {
    en: ['The file has no rows below its headings.', ...notes.map((note) => note.en)].join(' '),
    zh: ['文件的标题行下没有数据。', ...notes.map((note) => note.zh)].join(''),
  });
}

export function unreadable(): RefusedError {
  return new RefusedError('unsupported', 'UNREADABLE_FILE', {
    en: 'The file cannot be read: it is damaged, has a password or is not a table. Save it as XLSX without a password, or as CSV, and upload it again.',
    zh: '无法读取该文件：文件已损坏、带有密码或不是表格。请另存为不带密码的 XLSX 或 CSV 文件后重新上传。',
  });
}

export function wrongEncoding(): RefusedError {
  return new RefusedError('unsupported', 'UNREADABLE_FILE', {
    en: 'The encoding of the file is unknown, mixed or not the declared one. It is found from the first 200 kB, so GBK needs Chinese text there. Save the file as CSV in UTF-8, or as XLSX.',
    zh: '文件的编码无法识别、混用了多种编码或与声明的不符。编码根据文件的前 200 kB 识别，因此 GBK 文件的这一部分须含有中文。请另存为 UTF-8 编码的 CSV 文件，或 XLSX 文件。',
  });
}

export function malformedCsv(line: number): RefusedError {
  const detail = {
    en: `Line ${line} of the file has a quote in the wrong place, or lacks a closing quote. Put the whole cell in quotes, and write a quote inside it twice.`,
    zh: `文件第 ${line} 行的引号有误或缺少右引号。请将整个单元格加引号，其中的引号写两次。`,
  };
  return new RefusedError('invalid', 'MALFORMED_CSV', detail, { line });
}

export function monthsAsColumns(months: readonly string[]): RefusedError {
  const list = quoted(months.slice(0, 3));
  return new RefusedError('invalid', 'MONTHS_AS_COLUMNS', {
    en: `The file has months as columns (${list.en}). Write one row for each station and month, with one column for the month and one for the amount.`,
    zh: `文件把月份作为列（${list.zh}）。请改为每个电站每个月一行，月份和金额各占一列。`,
  });
}

export function unitBelowRows(unit: string, place: Text, line: number): RefusedError {
  return new RefusedError(
    'invalid',
    'AMOUNTS_NOT_IN_YUAN',
    {
      en: `The note in ${place.en} says that the amounts are given in ${unit}. Write the amounts in yuan (CNY), and remove the note.`,
      zh: `${place.zh}注明金额的单位是“${unit}”。请换算为人民币元，并删除该说明。`,
    },
    { line },
  );
}

export function headingTwice(column: Text, headings: readonly string[]): RefusedError {
  const list = quoted(headings);
  return new RefusedError('invalid', 'HEADING_TWICE', {
    en: `The file has more than one column for “${column.en}”: ${list.en}. Keep only one of them.`,
    zh: `文件中有多列表示“${column.zh}”：${list.zh}。请只保留其中一列。`,
  });
}

export function headingsMissing(columns: readonly Text[], unknownHeadings: readonly string[]): RefusedError {
  const [missing, unknown] = [quoted(columns), quoted(unknownHeadings.slice(0, 30))];
  const hasUnknown = unknownHeadings.length > 0;
  // If no column is required, `columns` are all that the kind has, which is too long a list.
  if (hasUnknown && unknownHeadings.every(isUnnamed))
    return new RefusedError('invalid', 'HEADINGS_MISSING', {
      en: `Columns without headings are read only once they are assigned.${columns.length < 6 ? ` These are missing: ${missing.en}.` : ''}`,
      zh: `没有标题的列须指定含义后才会读取。${columns.length < 6 ? `缺少：${missing.zh}。` : ''}`,
    });
  return new RefusedError('invalid', 'HEADINGS_MISSING', {
    en: `The file needs columns that were not found. These are missing: ${missing.en}.${hasUnknown ? ` These were not understood: ${unknown.en}. Assign or rename them.` : ''}`,
    zh: `未找到所需的列。缺少：${missing.zh}。${hasUnknown ? `无法识别的标题：${unknown.zh}。请指定其含义或修改标题。` : ''}`,
  });
}
