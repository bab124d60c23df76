/** A table without a column for the month is read as it stands, and passed on as if it had one (FIL-12, FIL-13). */

import { findAnswer } from '../../domain/imports/doubt.ts';
import type { Answers, Question } from '../../domain/imports/question.ts';
import { FIRST_BILL_MONTH } from '../../domain/month.ts';
import type { Text } from '../../domain/text.ts';
import type { Heading, Headings } from '../heading-rows.ts';
import type { HeadingMatcher } from '../headings.ts';
import type { ReadRow } from '../row-reader.ts';
import type { SheetRow } from '../sheet.ts';
import type { RowFault, TableColumns } from '../table.ts';

export interface Reshaping {
  /** The columns and headings by which the rows and their totals are read. */
  readonly columns: TableColumns;
  readonly headings: Headings;
  /** The headings of the rows that are passed on. */
  readonly newHeadings: Headings;
  readonly questions: readonly Question[];
  readonly notes: readonly Text[];
  prepare?(row: SheetRow): SheetRow;
  rowsOf(row: ReadRow): ReadRow[];
}

export interface MonthlessTable {
  readonly matcher: HeadingMatcher;
  /** The name of the wanted column. */
  readonly monthName: string;
  readonly headings: Headings;
  readonly sheetName: string;
  /** The texts that may name the month or year of this part of the sheet. */
  readonly titles: readonly string[];
  /** The texts at the top of the sheet, and its name. */
  readonly sheetTitles: readonly string[];
  readonly sample: readonly SheetRow[];
  readonly questions: FileQuestions;
}

export interface Asked {
  readonly question: Question;
  /** Null unless it is one of the options. */
  readonly answer: string | null;
}

/** The questions about one file. */
export class FileQuestions {
  /** The last sheet that is named by a month alone. Its neighbours share its year. */
  lastSheet: { readonly month: number; readonly year: Asked } | null = null;
  readonly #answers: Answers;
  readonly #counts = new Map<string, number>();

  constructor(answers: Answers) {
    this.#answers = answers;
  }

  ask(question: Question): Asked {
    // Without an answer, the month or the amount is a fault of each row.
    return {
      question: { ...question, refusalCode: 'INVALID_FIELD' },
      answer: findAnswer(question, this.#answers),
    };
  }

  /** For a doubt that each table has for itself. The second code ends in `_2`. */
  askAnew(question: Question): Asked {
    const count = (this.#counts.get(question.code) ?? 0) + 1;
    this.#counts.set(question.code, count);
    return this.ask(count === 1 ? question : { ...question, code: `${question.code}_${count}` });
  }

  /** @param likely these years are offered first */
  askYear(text: Text, likely: readonly number[], labelOf: (year: number) => string = String): Asked {
    const years = new Set(likely);
    const next = new Date().getUTCFullYear() + 1;
    for (let year = next - 1; year >= Number.parseInt(FIRST_BILL_MONTH, 10); year--) years.add(year);
    const options = [...years.add(next)].map((year) => optionOf(String(year), labelOf(year)));
    return this.askAnew({ code: 'TABLE_YEAR', text, options });
  }
}

export function optionOf(value: string, label = value): Question['options'][number] {
  return { value, label: { en: label, zh: label } };
}

export function unansweredFaults(asked: Asked | null, column: string): RowFault[] {
  return asked?.answer === null ? [{ column, message: asked.question.text }] : [];
}

/** A column that the file does not have. Its heading is in the file's language, so that refused rows can be uploaded again. */
export function addedHeading(name: string, { matcher, headings }: MonthlessTable): Heading {
  const isChinese = headings.columns.some(({ text }) => /\p{Script=Han}/u.test(text));
  return { text: matcher.columns[name]!.heading[isChinese ? 'zh' : 'en'], name, isWritten: true };
}

export function withColumns(
  { matcher, headings }: MonthlessTable,
  columns: readonly Heading[],
  ambiguous = headings.ambiguous,
): Headings {
  const names = new Set([...columns, ...ambiguous].flatMap(({ name }) => name ?? []));
  const lacking = Object.keys(matcher.columns).filter(
    (name) => matcher.columns[name]!.required && !names.has(name),
  );
  return { rows: headings.rows, columns, names, lacking, ambiguous };
}

export function withOptional(columns: TableColumns, names: readonly string[]): TableColumns {
  return {
    ...columns,
    ...Object.fromEntries(names.map((name) => [name, { ...columns[name]!, required: false }])),
  };
}
