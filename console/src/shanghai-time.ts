/**
 * Days and months are those of Shanghai, wherever the browser is. After midnight there, a browser in Europe still has
 * the day before.
 */
import dayjs, { type Dayjs } from 'dayjs';
import timezone from 'dayjs/plugin/timezone.js';
import utc from 'dayjs/plugin/utc.js';
import { addMonths } from '../../src/domain/month.ts';

export const TIME_ZONE = 'Asia/Shanghai';

dayjs.extend(utc);
dayjs.extend(timezone);
// Ant Design's pickers use this zone too, for the day that they mark as today.
dayjs.tz.setDefault(TIME_ZONE);

/** The present date and time as a clock in Shanghai shows them. */
export function nowInShanghai(): Dayjs {
  return dayjs().tz();
}

/** The last month that has ended, as `YYYY-MM`. */
export function lastEndedMonth(): string {
  return addMonths(nowInShanghai().format('YYYY-MM'), -1);
}

/** Reads a picker's date and time as Shanghai time: 1 March 08:00 becomes `…-03-01T00:00:00.000Z`. */
export function instantOf(chosen: Dayjs): string {
  return dayjs.tz(chosen.format('YYYY-MM-DDTHH:mm:ss')).toISOString();
}
