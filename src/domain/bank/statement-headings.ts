/** Finds the columns of a bank statement whose meaning follows from their first values (REC-1). */
import { plainDigits } from '../masked.ts';
import { readTime } from '../spellings.ts';
import { isPlus, readDirection } from './direction.ts';

interface Column {
  readonly heading: string;
  readonly name: string | null;
  readonly samples: readonly string[];
}

const DAY = /^(交易|记账|入账|账务|会计)?(日期?|时间)$|^(transaction|posting|booking)?\s*date$/i;
const TIME_OF_DAY = /^\d{1,2}(:\d\d){1,2}$|^\d{1,6}$/;
const ACCOUNT = /[账帐][号户]|卡号|account/i;
const OF_OTHERS = /对|[收付]|[子原旧]|虚拟|关联|内部|counter|pay|beneficiary|sub/i;

/** @returns the heading for each such meaning */
export function findStatementHeadings(columns: readonly Column[]): Map<string, string> {
  const find = (name: string) => columns.find((one) => one.name === name);
  const unread = columns.filter(({ name, samples }) => name === null && samples.length > 0);
  const headings = new Map<string, string>();

  // Banks have many headings for the direction, and few words.
  const [direction, second] = columns.filter(
    ({ samples }) => samples.length > 0 && samples.every((one) => readDirection(one, samples.some(isPlus))),
  );
  if (!find('debit') && direction?.name === null && second === undefined)
    headings.set('direction', direction.heading);

  const isDay = (text: string) => 'value' in readTime(text);
  const day = unread.find(({ heading, samples }) => DAY.test(heading) && samples.some(isDay));
  const times = find('time')?.samples ?? [];
  if (day && times.some((one) => TIME_OF_DAY.test(one)) && !times.some(isDay))
    headings.set('time', day.heading);

  // A column that repeats one account number is the statement's own account.
  const own = unread.find(
    ({ heading, samples }) =>
      ACCOUNT.test(heading) &&
      !OF_OTHERS.test(heading) &&
      new Set(samples).size === 1 &&
      /^[\d*]{8,}$/.test(plainDigits(samples[0]!)),
  );
  if (own && !find('ownAccountNo')) headings.set('ownAccountNo', own.heading);
  return headings;
}
