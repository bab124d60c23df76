/** The header line of a CSV push. It names the fields of stations and bills, in any order (DEC-1). */
import { BILL_FIELDS, type FieldSpec, STATION_FIELDS } from '../domain/pushed-fields.ts';
import type { RawValue } from '../domain/raw-value.ts';
import { andOthers, joinTexts, type Text } from '../domain/text.ts';
import type { CsvRecord } from './csv-records.ts';
import { malformedLine } from './line-blocks.ts';

const FIELDS: ReadonlyMap<string, FieldSpec> = new Map(
  Object.entries({ ...STATION_FIELDS, ...BILL_FIELDS } as Record<string, FieldSpec>),
);
const LISTED_MAX = 5;

export interface CsvLine {
  readonly station: Map<string, RawValue>;
  readonly bill: Map<string, RawValue>;
}

export class CsvColumns {
  readonly #names: readonly string[];

  /**
   * A line break in a column name is always refused. It means that the lines do not end with LF or CRLF, so the whole
   * file was read as the header line. Without `strict`, it would otherwise be accepted as a push without bills.
   * @param strict if true, unknown columns are refused
   * @throws Problem 400 if a column is missing, named twice, or refused as unknown
   */
  constructor({ line, cells }: CsvRecord, strict: boolean) {
    if (cells.some((cell) => /[\r\n]/.test(cell))) throw malformedLine(line, LINE_BREAK_IN_HEADER);
    const faults = [
      ...missingColumns(cells),
      ...repeatedColumns(cells),
      ...(strict ? unknownColumns(cells) : []),
    ];
    if (faults.length > 0) {
      const { en, zh } = joinTexts(faults);
      const hint = commaHint(cells);
      throw malformedLine(line, {
        en: `${en}. ${hint.en}Known columns: ${KNOWN_COLUMNS}`,
        zh: `${zh}。${hint.zh}可用列：${KNOWN_COLUMNS}`,
      });
    }
    this.#names = cells;
  }

  /**
   * An empty cell counts as an absent value. An unknown column counts as a field of the bill.
   * @throws Problem 400 if the line repeats the header line, which happens when several files were joined
   */
  read({ line, cells }: CsvRecord): CsvLine {
    if (cells[0] === this.#names[0] && cells.every((cell, at) => cell === this.#names[at])) {
      throw malformedLine(line, {
        en: 'it repeats the header line. Send the header line only once, as the first line',
        zh: '标题行重复出现。标题行只能作为第一行出现一次',
      });
    }
    const station = new Map<string, RawValue>();
    const bill = new Map<string, RawValue>();
    for (const [at, cell] of cells.entries()) {
      if (cell === '') continue;
      const name = this.#names[at]!;
      const fields = Object.hasOwn(STATION_FIELDS, name) ? station : bill;
      fields.set(name, cell);
    }
    return { station, bill };
  }
}

const KNOWN_COLUMNS = [...FIELDS.keys()].join(', ');

const LINE_BREAK_IN_HEADER = {
  en: 'a column name in the header line contains a line break. End each line with LF or CRLF',
  zh: '标题行的列名包含换行符。请以 LF 或 CRLF 结束每一行',
};

function missingColumns(cells: readonly string[]): Text[] {
  return [...FIELDS]
    .filter(([name, spec]) => spec.required && !cells.includes(name))
    .map(([name]) => ({ en: `the column ${name} is missing`, zh: `缺少列 ${name}` }));
}

function repeatedColumns(cells: readonly string[]): Text[] {
  return [...FIELDS.keys()]
    .filter((name) => cells.indexOf(name) !== cells.lastIndexOf(name))
    .map((name) => ({ en: `the column ${name} appears twice`, zh: `列 ${name} 重复` }));
}

function unknownColumns(cells: readonly string[]): Text[] {
  const found = cells.filter((cell) => !FIELDS.has(cell));
  if (found.length === 0) return [];
  const listed = found.slice(0, LISTED_MAX).map((cell) => JSON.stringify(cell.slice(0, 40)));
  const others = andOthers(found.length, listed.length, '列');
  return [
    {
      en: `unknown columns: ${listed.join(', ')}${others.en}`,
      zh: `无法识别的列：${listed.join('、')}${others.zh}`,
    },
  ];
}

function commaHint(cells: readonly string[]): Text {
  return cells.length === 1 && /[;\t]/.test(cells[0]!)
    ? { en: 'Separate the cells with commas. ', zh: '请用逗号分隔单元格。' }
    : { en: '', zh: '' };
}
