/** Formats figures for people: grouped digits and unchanged decimals. */

import { grouped } from '../../domain/decimal-text.ts';
import type { Share } from '../../domain/pushes/funnel.ts';
import { say } from './say.ts';

/** Returns text such as "1 row" or "12,000 rows". */
export function countOf(rows: number): string {
  return say({ en: `${grouped(rows)} ${rows === 1 ? 'row' : 'rows'}`, zh: `${grouped(rows)} 张账单` });
}

/** Returns text such as "11,988 of 12,000 rows, 1,438,560.00 of 1,440,000.00 CNY" (COV-0). */
export function share(part: Share, whole: Share): string {
  return say({
    en: `${grouped(part.rows)} of ${countOf(whole.rows)}, ${grouped(part.amount)} of ${grouped(whole.amount)} CNY`,
    zh: `${grouped(part.rows)} / ${countOf(whole.rows)}，${grouped(part.amount)} / ${grouped(whole.amount)} 元`,
  });
}
