/** Finds months and years within titles and headings. */
import { findMonthOfYear, isSeveralMonths, plainText } from '../../domain/spellings.ts';

export interface NamedMonth {
  readonly year: number | null;
  readonly month: number;
  /** The text without the month. */
  readonly rest: string;
}

const FORMS = [
  /(?<![0-9])(?:(?<year>(?:20)?[0-9]{2}) ?(?:年度?|(?<=[0-9]{4})[-/.]?) ?)?(?<month>(?:[0-9]{1,2}|十[一二]|[元一二三四五六七八九十]) ?月份?)/,
  /(?<![\w.]|\w-)(?<year>20[0-9]{2})(?:[-/._年]|(?=[0-9]{2}))(?<month>[0-9]{1,2})(?![0-9])/,
  /(?<![a-z])(?<month>(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*)\.?(?:[-, ]{0,2}(?<year>20[0-9]{2}|(?<=-)[0-9]{2})(?![0-9]))?/i,
];
const RANGE =
  /[0-9一二三四五六七八九十]月?份? ?[-~〜至到、,] ?(?<![0-9]{4}-)[0-9一二三四五六七八九十]{1,2} ?月|前.{1,2}月|累计|季度|半年|全年/;
const DAY =
  /(20[0-9]{2} ?年 ?)?[0-9]{1,2} ?月 ?[0-9]{1,2} ?[日号]|20[0-9]{2}([-/.])[0-9]{1,2}\2[0-9]{1,2}(?![0-9月])|[a-z]{3,9} [0-9]{1,2}, ?20[0-9]{2}|\b[0-9]{1,2} [a-z]{3,9} 20[0-9]{2}/gi;
/** Such a month is not the month of the rows. */
const OTHER_DATE =
  /^\(?(备?注|说明|notes?\b).*|(制表|填表|填报|编制|打印|导出|日期|时间|截[至止]|编号|单号|\b(date|printed|exported|as of)\b)[^0-9]{0,12}[-0-9/.年月 ]*|[-0-9/.年月]+(制表|填报|编制|打印|导出|起|并网)/gi;

export function findMonth(written: string): NamedMonth | 'several' | null {
  const text = plainText(written.slice(0, 200)).replace(/\s+/g, ' ').replace(DAY, ' ');
  if (RANGE.test(text) || /(?<![a-z])Q[1-4](?![0-9])/i.test(text)) return 'several';
  for (const form of FORMS) {
    const found = form.exec(text);
    const month = found && findMonthOfYear(found.groups!.month!);
    if (!found || !month) continue;
    const rest = text.replace(form, '');
    const year = found.groups!.year ? readYear(`${found.groups!.year}年`) : null;
    const other = findMonth(rest);
    const isRepeated =
      other === null || (other !== 'several' && other.month === month && (other.year ?? year) === year);
    return isRepeated && !isSeveralMonths(text.slice(found.index)) ? { year, month, rest } : 'several';
  }
  return null;
}

/** A title without the dates on which its table was made. */
export function withoutOtherDates(title: string): string {
  return plainText(title.slice(0, 200))
    .replace(/二[〇○零0O][〇○零一二三四五六七八九]{2}(?=年)/, (year) =>
      year.replace(/./g, (digit) => String('一二三四五六七八九'.indexOf(digit) + 1)),
    )
    .replace(DAY, ' ')
    .replace(OTHER_DATE, ' ');
}

export function findYears(titles: readonly string[]): number[] {
  const years = titles.flatMap(
    (title) => withoutOtherDates(title).match(/(?<![0-9.])20[1-9][0-9](?![0-9户元])/g) ?? [],
  );
  return [...new Set(years.map(Number))];
}

/** `2026`, `2026年度`, `26年`. */
export function readYear(text: string | null | undefined): number | null {
  const digits = /^(?:20|(?=..年))([0-9]{2}) ?(?:年度?)?$/.exec(plainText(text ?? ''))?.[1];
  return digits === undefined ? null : 2000 + Number(digits);
}

export function monthText(year: number, month: number): string {
  return `${year}-${String(month).padStart(2, '0')}`;
}
