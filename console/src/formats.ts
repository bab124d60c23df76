/** Formats numbers, money, months and times in the user's language. Amounts are decimal texts and never floats. */
import { monthRangeText, shanghaiMonth } from '../../src/domain/month.ts';
import { TIME_ZONE } from './shanghai-time.ts';
import { type Language, LOCALES, useLanguage } from './texts/language.ts';

export interface Formats {
  money(amount: string): string;
  /** Without the currency sign. */
  amount(amount: string): string;
  /** For a chart: 12.3万, 123K */
  roughly(amount: string): string;
  count(value: number): string;
  /** 2026年9月, September 2026 */
  month(month: string): string;
  /** The first and the last of some months, oldest first: July 2026 to September 2026 */
  months(months: readonly string[]): string;
  /** 9月, Sept */
  shortMonth(month: string): string;
  day(instant: string): string;
  /** With its year, unless that is the current one. */
  time(instant: string): string;
}

/** Building the formatters is slow, and each cell of a table uses them. */
const built: Partial<Record<Language, Formats>> = {};

export function useFormats(): Formats {
  const { language } = useLanguage();
  built[language] ??= formatsFor(LOCALES[language]);
  return built[language];
}

export function formatsFor(locale: string): Formats {
  const money = new Intl.NumberFormat(locale, {
    style: 'currency',
    currency: 'CNY',
    currencyDisplay: 'narrowSymbol',
  });
  const plain = new Intl.NumberFormat(locale, { minimumFractionDigits: 2 });
  const rough = new Intl.NumberFormat(locale, {
    notation: 'compact',
    maximumSignificantDigits: 3,
    maximumFractionDigits: 0,
    roundingPriority: 'morePrecision',
  });
  const count = new Intl.NumberFormat(locale);
  const month = new Intl.DateTimeFormat(locale, { year: 'numeric', month: 'long', timeZone: 'UTC' });
  const shortMonth = new Intl.DateTimeFormat(locale, { month: 'short', timeZone: 'UTC' });
  const day = new Intl.DateTimeFormat(locale, {
    year: 'numeric',
    month: 'long',
    day: 'numeric',
    timeZone: TIME_ZONE,
  });
  const timeParts = {
    month: 'short',
    day: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
    hour12: false,
    timeZone: TIME_ZONE,
  } as const;
  const time = new Intl.DateTimeFormat(locale, timeParts);
  const timeWithYear = new Intl.DateTimeFormat(locale, { ...timeParts, year: 'numeric' });
  const yearOf = (epochMs: number) => shanghaiMonth(epochMs).slice(0, 4);
  const language = locale === LOCALES.zh ? 'zh' : 'en';
  const monthText = (text: string) => month.format(new Date(`${text}-01T00:00:00Z`));
  return {
    // `format` writes a decimal text without rounding. The cast is needed because its type accepts only literals.
    money: (amount) => money.format(amount as Intl.StringNumericLiteral),
    amount: (amount) => plain.format(amount as Intl.StringNumericLiteral),
    roughly: (amount) => rough.format(Number(amount)),
    count: (value) => count.format(value),
    month: monthText,
    months: (all) => monthRangeText(monthText(all[0]!), monthText(all.at(-1)!))[language],
    shortMonth: (text) => shortMonth.format(new Date(`${text}-01T00:00:00Z`)),
    day: (instant) => day.format(new Date(instant)),
    time: (instant) =>
      (yearOf(Date.parse(instant)) === yearOf(Date.now()) ? time : timeWithYear).format(new Date(instant)),
  };
}
