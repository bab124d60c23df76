/**
 * Turns a table with one column for each month into one row for each station and month (FIL-13).
 *
 * The columns 1月租金, 1月抵扣, 2月租金, 2月抵扣 become 账期, 租金, 抵扣. These labels are known or assigned like any heading.
 */
import { centsText, toCents } from '../../domain/decimal-text.ts';
import type { Question } from '../../domain/imports/question.ts';
import { findOtherUnit } from '../../domain/spellings.ts';
import type { Text } from '../../domain/text.ts';
import { saysNoValue } from '../filler-words.ts';
import { type Heading, type Headings, headingsOf } from '../heading-rows.ts';
import { normaliseHeading } from '../headings.ts';
import type { ReadRow } from '../row-reader.ts';
import { columnLetters, mergedAs, type SheetRow, shownText } from '../sheet.ts';
import type { RowFault, TableColumn, TableColumns } from '../table.ts';
import { quoted } from '../table-refusals.ts';
import type { MonthHeading } from './month-headings.ts';
import { findMonth, findYears, monthText, readYear } from './month-words.ts';
import {
  type Asked,
  addedHeading,
  type MonthlessTable,
  type Reshaping,
  unansweredFaults,
  withColumns,
  withOptional,
} from './reshaping.ts';
import { findYearColumn } from './year-column.ts';

const ROW_TOTAL = /^(全年|年度?|本年)?(合计|总计|总额)(金额)?(\(元\))?$|^全年$|^total$/;
const OTHER_AMOUNTS = 'other';
const NO_YEAR = { en: 'The year must be written like 2026.', zh: '年份必须写成 2026 这样的形式。' };

/** The name under which a column of the sheet is read. */
const nameAt = (position: number): string => `#${position}`;

export class MonthColumns implements Reshaping {
  readonly columns: TableColumns;
  readonly headings: Headings;
  readonly newHeadings: Headings;
  readonly questions: readonly Question[];
  readonly notes: readonly Text[];
  readonly #table: MonthlessTable;
  readonly #amountName: string;
  readonly #positions: ReadonlySet<number>;
  /** The columns of each month. */
  readonly #groups: readonly (readonly MonthHeading[])[];
  readonly #labels: ReadonlyMap<string, Heading>;
  /** The positions of the columns that are repeated for each month. */
  readonly #shared: readonly number[];
  readonly #valueAt: ReadonlyMap<string, number>;
  readonly #totalAt: number;
  readonly #yearAt: number;
  readonly #year: Asked | null;
  readonly #amounts: Asked;

  constructor(table: MonthlessTable, months: readonly MonthHeading[]) {
    const {
      matcher: { columns: wanted },
      monthName,
    } = table;
    this.#table = table;
    this.#amountName = Object.keys(wanted).find(
      (name) => wanted[name]!.kind === 'amount' && wanted[name]!.required,
    )!;
    this.#positions = new Set(months.map(({ position }) => position));
    this.#groups = groupByMonth(months);
    const { labels, ambiguous } = readLabels(table, months, this.#amountName);
    this.#labels = labels;
    const added = [addedHeading(monthName, table), ...labels.values()];
    const headings = table.headings.columns.map((heading, at) => sharedHeading(heading, at, added, wanted));
    const totals = headings.filter(({ text }) =>
      ROW_TOTAL.test(normaliseHeading(text).replace(/\([a-z]+\)$/, '')),
    );
    this.#totalAt = labels.size === 1 && totals.length === 1 ? headings.indexOf(totals[0]!) : -1;
    this.#shared = [...headings.keys()].filter((at) => !this.#positions.has(at) && at !== this.#totalAt);
    const shared = this.#shared.map((at) => headings[at]!);
    const twice = table.headings.ambiguous.filter(({ name }) => isShareable(wanted[name]!));
    this.newHeadings = withColumns(table, [...shared, ...added], [...twice, ...ambiguous]);

    const columns = { ...withOptional(wanted, [monthName, this.#amountName]) };
    const readAs = (position: number, name: string | null, text: string) => {
      headings[position] = { text, name: name && nameAt(position), isWritten: true };
      if (name !== null) columns[nameAt(position)] = { ...wanted[name]!, required: false };
    };
    for (const { position, label } of months) {
      const { text } = table.headings.columns[position]!;
      // In a CSV file, the unit of a group stands only above its first month.
      readAs(
        position,
        labels.get(label)!.name,
        findOtherUnit(label) && !findOtherUnit(text) ? `${label} ${text}` : text,
      );
    }
    if (this.#totalAt !== -1) readAs(this.#totalAt, this.#amountName, totals[0]!.text);
    this.columns = columns;
    this.headings = { ...table.headings, columns: headings };
    this.#valueAt = new Map(Object.keys(columns).map((name, at) => [name, at]));

    this.#yearAt = findYearColumn(headings);
    this.#year = months[0]!.year === null && this.#yearAt === -1 ? askYear(table, months) : null;
    this.#amounts = askAmounts(table, this.#amountName);
    this.questions = [this.#year, this.#amounts].flatMap((asked) => asked?.question ?? []);
    this.notes = notesOf(shared);
  }

  /** A dash is a month without an amount. An amount that is merged across months belongs to none of them. */
  prepare(row: SheetRow): SheetRow {
    const cells = row.cells.map((cell, at) => {
      if (cell === null || !this.#positions.has(at)) return cell;
      if (saysNoValue(shownText(cell))) return null;
      if (mergedAs(cell) !== undefined || mergedAs(row.cells[at + 1]) !== 'beside') return cell;
      return { ...(typeof cell === 'string' ? { shown: cell } : cell), merged: 'first' as const };
    });
    return { ...row, cells };
  }

  rowsOf(row: ReadRow): ReadRow[] {
    const faults = [...row.faults.filter(({ column }) => !column?.startsWith('#')), ...this.#checkTotal(row)];
    const isFilled = ({ position, label }: MonthHeading) =>
      this.#labels.get(label)!.name !== null && row.written[position] != null;
    const filled = this.#groups.filter(
      (group) => group.some(isFilled) || this.newHeadings.lacking.length > 0,
    );
    // A fault needs a receipt, even if no month has an amount.
    const groups = filled.length === 0 && faults.length > 0 ? this.#groups.slice(0, 1) : filled;
    return groups.map((group) => this.#rowOf(row, group, [...faults]));
  }

  #rowOf(row: ReadRow, group: readonly MonthHeading[], faults: RowFault[]): ReadRow {
    const { matcher, monthName, headings } = this.#table;
    const values = row.values.slice(0, Object.keys(matcher.columns).length);
    for (const { position, label } of group) {
      const { name } = this.#labels.get(label)!;
      if (name === null) continue;
      values[this.#valueAt.get(name)!] = this.#valueOf(row, position);
      for (const { column, message } of row.faults)
        if (column === nameAt(position)) faults.push({ column: name, message });
    }
    const month = this.#monthOf(row, group[0]!);
    values[this.#valueAt.get(monthName)!] = month;
    if (month === null) faults.push({ column: monthName, message: this.#year?.question.text ?? NO_YEAR });
    const amountAt = this.#valueAt.get(this.#amountName)!;
    faults.push(...this.#checkAmount(values[amountAt] === null && faults.length === 0));
    if (faults.some(({ column }) => column === this.#amountName)) values[amountAt] = null;
    const cellAt = (position = -1) => row.written[position] ?? null;
    const written = [
      ...this.#shared.map((position) => cellAt(position)),
      month ?? headings.columns[group[0]!.position]!.text,
      ...[...this.#labels.keys()].map((label) => cellAt(group.find((one) => one.label === label)?.position)),
      ...row.written.slice(headings.columns.length),
    ];
    const struck = row.struck.filter(
      (at) => this.#shared.includes(at) || group.some(({ position }) => position === at),
    );
    return { values, written, faults, struck };
  }

  #monthOf(row: ReadRow, { year, yearsLater, month }: MonthHeading): string | null {
    if (year !== null) return monthText(year, month);
    const first = readYear(this.#year === null ? row.written[this.#yearAt] : this.#year.answer);
    return first === null ? null : monthText(first + yearsLater, month);
  }

  #valueOf({ values }: ReadRow, position: number): string | null {
    return values[this.#valueAt.get(nameAt(position)) ?? -1] ?? null;
  }

  #checkAmount(isEmpty: boolean): RowFault[] {
    const column = this.#amountName;
    const { en, zh } = this.#table.matcher.columns[column]!.heading;
    if (this.#amounts.answer === OTHER_AMOUNTS)
      return [
        {
          column,
          message: {
            en: `The amounts under the months are not “${en}”, so they are not imported.`,
            zh: `各月份下的金额不是“${zh}”，因此不导入。`,
          },
        },
      ];
    if (isEmpty) return [{ column, message: { en: `“${en}” must not be empty.`, zh: `“${zh}”不能为空。` } }];
    return unansweredFaults(this.#amounts, column);
  }

  #checkTotal(row: ReadRow): RowFault[] {
    const stated = this.#valueOf(row, this.#totalAt);
    if (stated === null || row.faults.length > 0 || this.newHeadings.lacking.length > 0) return [];
    const sum = [...this.#positions].reduce(
      (cents, at) => cents + toCents(this.#valueOf(row, at) ?? '0.00'),
      0n,
    );
    if (Math.abs(Number(sum - toCents(stated))) <= Math.ceil((row.roundedCount ?? 0) / 2)) return [];
    const message = {
      en: `The total of the row is ${stated}, but its months add up to ${centsText(sum)}. Correct the amounts or the total.`,
      zh: `该行的合计为 ${stated}，但各月相加为 ${centsText(sum)}。请更正金额或合计。`,
    };
    return [{ column: this.#amountName, message }];
  }
}

/** A month that the table has twice gives two rows, which the import then judges. */
function groupByMonth(months: readonly MonthHeading[]): MonthHeading[][] {
  const keyOf = ({ year, yearsLater, month }: MonthHeading) => `${year ?? yearsLater} ${month}`;
  const repeatOf = (one: MonthHeading, at: number) =>
    months.slice(0, at).filter((other) => other.label === one.label && keyOf(other) === keyOf(one)).length;
  return [...Map.groupBy(months, (one, at) => `${keyOf(one)} ${repeatOf(one, at)}`).values()];
}

/** Months without a label, or all with the same unknown one, have the amount that the person is asked about. */
function readLabels(table: MonthlessTable, months: readonly MonthHeading[], amountName: string) {
  const labels = [...new Set(months.map(({ label }) => label))];
  const amount = addedHeading(amountName, table).text;
  const cells = labels.map((label) => label || amount);
  const { columns, names, ambiguous } = headingsOf([{ rowNo: 0, cells }], table.matcher, 0);
  const isOnly = labels.length === 1 && names.size === 0 && !table.matcher.meaningOf(cells[0]!).isAssigned;
  return {
    labels: new Map(
      labels.map((label, at) => [label, isOnly ? { ...columns[at]!, name: amountName } : columns[at]!]),
    ),
    ambiguous,
  };
}

/** A number or date beside the months is that of the whole row. It must not count once for each month. */
function isShareable({ kind }: TableColumn): boolean {
  return kind === 'text' || kind === 'code';
}

function sharedHeading(
  heading: Heading,
  position: number,
  added: readonly Heading[],
  wanted: TableColumns,
): Heading {
  const { name, text } = heading;
  const isTaken = added.some((one) => one.text === text || (name !== null && one.name === name));
  if (!isTaken && (name === null || isShareable(wanted[name]!))) return heading;
  // The letter keeps the column unread in the download of refused rows too.
  return { ...heading, name: null, text: `${text} (${columnLetters(position)})` };
}

function askYear(
  { questions, headings, sheetName, titles }: MonthlessTable,
  months: readonly MonthHeading[],
): Asked {
  const [first, last] = [months[0]!, months.at(-1)!];
  const { text } = headings.columns[first.position]!;
  return questions.askYear(
    {
      en: `Which year is the first month, “${text}”${sheetName && `, of the sheet “${sheetName}”`}?`,
      zh: `${sheetName && `工作表“${sheetName}”的`}第一个月份“${text}”属于哪一年？`,
    },
    findYears(titles),
    (year) => `${monthText(year, first.month)} – ${monthText(year + last.yearsLater, last.month)}`,
  );
}

function askAmounts({ questions, matcher }: MonthlessTable, amountName: string): Asked {
  const { heading } = matcher.columns[amountName]!;
  return questions.ask({
    code: 'TABLE_AMOUNTS',
    text: {
      en: `The file has months as columns. Are the amounts under them the “${heading.en}” of each month, in yuan?`,
      zh: `文件每个月份占一列。各月份下的金额是该账期的“${heading.zh}”（元）吗？`,
    },
    options: [
      { value: amountName, label: { en: `Yes: ${heading.en}`, zh: `是${heading.zh}` } },
      { value: OTHER_AMOUNTS, label: { en: 'No: do not import them', zh: '不是，不导入' } },
    ],
  });
}

function notesOf(shared: readonly Heading[]): Text[] {
  const several = shared
    .map(({ text }) => text)
    .filter((text) => findMonth(text) === 'several' && !text.includes('计'));
  const list = quoted(several.slice(0, 10));
  const read = {
    en: 'The months as columns were read as one row for each station and month. Empty cells and dashes give no row.',
    zh: '每月一列的表格已按每个电站每个账期一行读取。空单元格和横线不生成行。',
  };
  if (several.length === 0) return [read];
  return [
    read,
    {
      en: `Columns for several months were not read: ${list.en}.`,
      zh: `包含多个月份的列未读取：${list.zh}。`,
    },
  ];
}
