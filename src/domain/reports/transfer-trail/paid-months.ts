/** Finds the months whose rent a transfer has paid. Only the purpose text has them as they were at the time (TRL-4). */
import { addMonths } from '../../month.ts';
import { purposeOf } from '../../payments/lists/transfer.ts';
import { type Fact, fact } from './facts.ts';

interface Months {
  readonly reference: string;
  /** Null for a line of a payment list without a transfer. */
  readonly purpose: string | null;
  /** Ascending, as is `allocated`. */
  readonly billMonths: readonly string[];
  /** The months to whose rent the payment is allocated today. */
  readonly allocated: readonly string[];
}

const YEAR_INFERRED = {
  en: 'the purpose names no year, so the year is inferred',
  zh: '用途未写年份，年份为推定',
};

export function paidMonthsOf(given: Months): { months: readonly string[]; fact: Fact } {
  const { reference, purpose, billMonths, allocated } = given;
  const isNamed = (months: readonly string[]) =>
    months.length > 0 && purposeOf(reference, months) === purpose && !purpose.includes('等');
  const confirmed = [allocated, billMonths].find(isNamed);
  const read = readMonths(purpose?.slice(reference.length + 1) ?? '', billMonths.at(-1)!);
  const named = confirmed ?? (isNamed(read) ? read : null);
  const isInferred = named === read && !purpose!.includes('年');
  const months = named ?? allocated;
  return {
    months,
    fact: fact('PAID_MONTHS', named ? 'THEN' : 'TODAY', [months.join(' '), isInferred && YEAR_INFERRED]),
  };
}

/** Reads `7-9月租金` or `25年11月、26年1月租金`. Without a year, the months begin in the year up to the last bill. */
function readMonths(text: string, lastBillMonth: string): string[] {
  const found = [...text.matchAll(/(?:(\d\d)年)?(\d\d?)/g)];
  const isYearBefore = Number(found[0]?.[2]) > Number(lastBillMonth.slice(5));
  const usualYear = Number(lastBillMonth.slice(0, 4)) - Number(isYearBefore);
  const months = found.map(
    ([, year, month]) => `${year ? `20${year}` : usualYear}-${month!.padStart(2, '0')}`,
  );
  if (!text.includes('-')) return months;
  const range: string[] = [];
  for (let month = months[0]!; month <= months[1]!; month = addMonths(month, 1)) range.push(month);
  return range;
}
