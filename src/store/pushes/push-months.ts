/** The months for which a push contains bills. They are kept when the push is retired, which removes its rows. */

import type { Db } from '../db.ts';
import { PushMonth } from '../entities/push.ts';
import { insertInto } from '../statement.ts';

export async function insertPushMonths(db: Db, pushId: string, months: readonly string[]): Promise<void> {
  if (months.length === 0) return;
  const rows = months.map((billYearMonth) => ({ pushId, billYearMonth }));
  await db.changeExactly(months.length, 'keeping the months of a push', insertInto(PushMonth, rows));
}
