/** Finds dates and rent months in the titles and unread cells of a result file. They may reveal an old file (IMP-51). */
import { addDays, dayOf } from '../../month.ts';
import { plainText, readTime } from '../../spellings.ts';

const TEXT_LENGTH_MAX = 200;
/**
 * Matches a date in free text. The start date of a range is skipped, because the bank's query period may begin weeks
 * before the batch.
 */
const WRITTEN_DAY =
  /(?<![\d.])(?:\d{1,4}[-/.年]\d{1,2}[-/.月]\d{1,4}|\d{1,2}月\d{1,2}(?=[日号])|20\d{6}(?:\d{6})?)(?![\d月]|[日号]?[ \d:]*[-至到~—])/g;
const LABELLED_START = /(起始|开始|起止|\bfrom\b|\bstart)\D{0,8}[-\d/.年月]+/gi;
const DAY_HEADING = /日|时间|date|time/i;
const SPREADSHEET_DAY_ZERO = '1899-12-30';

/** @param resultDay an incomplete or ambiguous date is read as the latest possible day up to this one */
export function findDays(written: string, heading: string, resultDay: string): string[] {
  const text = plainText(written.slice(0, TEXT_LENGTH_MAX)).replace(LABELLED_START, ' ');
  if (DAY_HEADING.test(heading) && /^\d{5}(\.\d+)?$/.test(text))
    return [addDays(SPREADSHEET_DAY_ZERO, Math.floor(Number(text)))];
  const whole = daysAmong([text]);
  if (whole.length > 0) return whole;
  return (text.match(WRITTEN_DAY) ?? []).flatMap((found) =>
    daysAmong(readingsOf(found, Number(resultDay.slice(0, 4))))
      .filter((day) => day <= resultDay)
      .sort()
      .slice(-1),
  );
}

function readingsOf(written: string, year: number): string[] {
  const [first, second, third] = written.split(/\D/);
  if (second === undefined) return [written];
  if (third === undefined) return [year, year - 1].map((one) => `${one}-${first}-${second}`);
  const asYear = (digits: string) => digits.padStart(4, '20');
  return [
    `${asYear(first!)}-${second}-${third}`,
    `${asYear(third)}-${first}-${second}`,
    `${asYear(third)}-${second}-${first}`,
  ];
}

function daysAmong(texts: readonly string[]): string[] {
  return texts.map(readTime).flatMap((reading) => ('value' in reading ? dayOf(reading.value) : []));
}

/** The months that a payment purpose names, without years: `7-9月` for `2026年07-09月租金`. */
export function findRentMonths(text: string): string | null {
  const months = /([\d年月、等个及以前-]{2,30})份?租金/.exec(text.slice(0, TEXT_LENGTH_MAX))?.[1];
  return months?.replace(/\d+年|(?<!\d)0/g, '') ?? null;
}
