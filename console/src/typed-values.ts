/** Reads amounts and dates as people type them, also with a Chinese input method. */
import dayjs, { type Dayjs } from 'dayjs';

/** `１,800` becomes `1800`. Other commas stay, so that `12,50` is refused. */
export function plainAmount(typed: string): string {
  const text = typed.normalize('NFKC').trim();
  return /^-?\d+(,\d{3})+(\.\d*)?$/.test(text) ? text.replaceAll(',', '') : text;
}

/** `2026/3/4`, `2026年3月4日` or `20260304`. A month needs no day. Null for any other text. */
export function readTypedDate(typed: string, unit: 'day' | 'month'): Dayjs | null {
  const text = typed.normalize('NFKC').replaceAll(' ', '');
  const [, year, month = '', day = unit === 'month' ? '1' : ''] =
    /^(\d{4})(\d\d)(\d\d)?$/.exec(text) ??
    /^(\d{4})[-/.年](\d\d?)(?:[-/.月](?:(\d\d?)[日号]?)?)?$/.exec(text) ??
    [];
  const iso = `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`;
  return dayjs(iso).format('YYYY-MM-DD') === iso ? dayjs(iso) : null;
}
