/** Gives all rows of a table the month that its title or the name of its sheet has (FIL-12). */

import { findNamedPeriod } from '../../domain/bill-period.ts';
import { isSeveralMonths, readMonth } from '../../domain/spellings.ts';
import { ownText } from '../sheet.ts';
import { listMonthHeadings } from './month-headings.ts';
import { findMonth, findYears, monthText, withoutOtherDates } from './month-words.ts';
import {
  type Asked,
  addedHeading,
  type MonthlessTable,
  optionOf,
  type Reshaping,
  unansweredFaults,
  withColumns,
  withOptional,
} from './reshaping.ts';

/** @returns null if no single month or period is named */
export function reshapeByTitle(table: MonthlessTable): Reshaping | null {
  const found = hasUnreadMonths(table) ? null : (chooseMonth(table) ?? choosePeriod(table));
  if (found === null) return null;
  const { month, asked } = found;
  const { matcher, monthName, headings, sheetName } = table;
  const monthAt = Object.keys(matcher.columns).indexOf(monthName);
  const width = headings.columns.length;
  const note = {
    en: `The month ${month} was taken from the title${sheetName && ` or name of the sheet “${sheetName}”`}.`,
    zh: `账期 ${month} 取自${sheetName && `工作表“${sheetName}”的名称或`}标题。`,
  };
  return {
    columns: withOptional(matcher.columns, [monthName]),
    headings,
    newHeadings: withColumns(table, [...headings.columns, addedHeading(monthName, table)]),
    questions: asked === null ? [] : [asked.question],
    notes: month === null ? [] : [note],
    rowsOf: ({ values, written, faults, struck }) => [
      {
        values: values.with(monthAt, month),
        written: [...headings.columns.map((_, at) => written[at] ?? null), month, ...written.slice(width)],
        faults: [...faults, ...unansweredFaults(asked, monthName)],
        struck,
      },
    ],
  };
}

/** Months under an unknown heading wait for a person to assign it. The title must not stand in for them. */
function hasUnreadMonths({ headings, sample }: MonthlessTable): boolean {
  const isMonth = (text: string) =>
    'value' in readMonth(text) || isSeveralMonths(text) || /^.{1,2}月份?$/.test(text);
  return headings.columns.some(({ name, text }, at) => {
    if (name !== null || /并网|签约|合同|出生|付款周期/.test(text)) return false;
    const cells = sample.flatMap((row) => ownText(row.cells[at]) ?? []);
    return (
      /月[份度]?$|账期|month$/i.test(text.replace(/[/每]月/, '')) ||
      cells.filter(isMonth).length * 2 > cells.length
    );
  });
}

function chooseMonth(table: MonthlessTable): { month: string | null; asked: Asked | null } | null {
  const { titles, sheetTitles, sheetName, questions } = table;
  const found = titles.flatMap((title) => findMonth(withoutOtherDates(title)) ?? []);
  const named = found.filter((one) => one !== 'several');
  if (named.length === 0 || named.length < found.length) return null;
  const years = [named.flatMap(({ year }) => year ?? []), findYears(titles), findYears(sheetTitles)].find(
    (some) => some.length > 0,
  );
  if (years === undefined)
    return named.every(({ month }) => month === named[0]!.month) ? askYear(named[0]!.month, table) : null;
  const months = [
    ...new Set(
      named.flatMap(({ year, month }) => (year ? [year] : years).map((one) => monthText(one, month))),
    ),
  ];
  if (months.length === 1) return { month: months[0]!, asked: null };
  const asked = questions.askAnew({
    code: 'TABLE_MONTH',
    text: {
      en: `Which month is ${sheetName ? `the sheet “${sheetName}”` : 'the table'} for: ${months.join(' or ')}?`,
      zh: `${sheetName ? `工作表“${sheetName}”` : '该表'}属于哪个账期：${months.join(' 还是 ')}？`,
    },
    options: months.map((month) => optionOf(month)),
  });
  return { month: asked.answer, asked };
}

/** The titles must name one period, and neither they nor the headings any other month. */
function choosePeriod({
  matcher,
  monthName,
  titles,
  headings,
}: MonthlessTable): { month: string; asked: null } | null {
  if (!matcher.columns[monthName]!.takesPeriod || listMonthHeadings(headings.rows).length > 0) return null;
  const found = titles
    .map(withoutOtherDates)
    .map((title) => findNamedPeriod(title) ?? { period: null, rest: title });
  const [period, other] = new Set(found.flatMap((one) => one.period ?? []));
  const isClear = other === undefined && found.every(({ rest }) => findMonth(rest) === null);
  return period !== undefined && isClear ? { month: period, asked: null } : null;
}

function askYear(month: number, { questions }: MonthlessTable): { month: string | null; asked: Asked } {
  const { lastSheet } = questions;
  const text = {
    en: `The file names months without a year. Which year is meant, beginning with the table of month ${month}?`,
    zh: `文件只写了月份，没有年份。从 ${month} 月的表开始，属于哪一年？`,
  };
  const isSameYear = lastSheet !== null && Math.abs(month - lastSheet.month) < 6;
  const asked = isSameYear ? lastSheet.year : questions.askYear(text, []);
  questions.lastSheet = { month, year: asked };
  return { month: asked.answer && monthText(Number(asked.answer), month), asked };
}
