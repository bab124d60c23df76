/** Statements on the stored totals of selection sessions (PAY-18). */

import type { Db } from '../../db.ts';
import { SelectionFigures } from '../../entities/selection-figures.ts';
import { AS, alias, assign, type Column, insertInto, matches, pick, sql } from '../../statement.ts';

const stored = alias(SelectionFigures);

/** Other work changes bills and locks without updating the figures, so they count as current only this long. */
const CURRENT_S = 10;
/** After this time, the process that has claimed a sum is taken to have died. */
const CLAIM_S = 60;

export interface FiguresKey {
  readonly sessionId: string;
  readonly subject: string;
}

export interface Sum<Figures> {
  readonly figures: Figures;
  readonly billCount: number;
  readonly basis: string;
}

export interface StoredSum<Figures> extends Sum<Figures> {
  readonly writeCount: number;
  readonly isRecent: boolean;
}

const hasKey = ({ sessionId, subject }: FiguresKey) => matches(stored, { sessionId, subject });
/** A time in the future comes from a clock that was ahead, and does not count (ENG-19). */
const isWithin = (time: Column<string | null>, seconds: number) =>
  sql`(${time} BETWEEN NOW(3) - INTERVAL ${seconds} SECOND AND SYSDATE(3))`;
const WRITTEN = { writeCount: sql`${stored.writeCount} + 1`, claimTime: null };

function valuesOf({ figures, billCount, basis }: Sum<object>) {
  return { figures: JSON.stringify(figures), billCount, basis, sumTime: sql`NOW(3)` };
}

/** @param isLocking true for a caller that goes on to change the figures */
export async function findSum<Figures>(
  db: Db,
  key: FiguresKey,
  isLocking = false,
): Promise<StoredSum<Figures> | null> {
  const row = await db.maybeOne(
    sql`SELECT ${pick(stored, 'figures', 'billCount', 'basis', 'writeCount')},
               ${isWithin(stored.sumTime, CURRENT_S)} ${AS.numeric('isRecent')}
          FROM ${stored} WHERE ${hasKey(key)} ${isLocking ? sql`FOR UPDATE` : sql``}`,
  );
  return row === null
    ? null
    : { ...row, figures: row.figures as Figures, isRecent: Number(row.isRecent) === 1 };
}

/** For the transaction that has changed the bills. It holds the session's row. */
export async function storeSum(db: Db, key: FiguresKey, sum: Sum<object>): Promise<void> {
  const values = valuesOf(sum);
  await db.change(sql`${insertInto(SelectionFigures, { sessionId: key.sessionId, subject: key.subject, ...values })}
    ON DUPLICATE KEY UPDATE ${assign(stored, { ...values, ...WRITTEN })}`);
}

/** For readers. @param seen the row as it was before the sum was made; null if there was none */
export async function storeSumIfUnchanged(
  db: Db,
  key: FiguresKey,
  sum: Sum<object>,
  seen: { readonly writeCount: number } | null,
): Promise<void> {
  const values = valuesOf(sum);
  await db.change(
    seen === null
      ? sql`${insertInto(SelectionFigures, { sessionId: key.sessionId, subject: key.subject, ...values })}
            ON DUPLICATE KEY UPDATE ${stored.writeCount} = ${stored.writeCount}`
      : sql`UPDATE ${stored} SET ${assign(stored, { ...values, ...WRITTEN })}
             WHERE ${hasKey(key)} AND ${stored.writeCount} = ${seen.writeCount}`,
  );
}

/** Corrects locked figures by one change. Their age stays, because other changes may still be missing. */
export async function correctSum(db: Db, key: FiguresKey, figures: object, billCount: number): Promise<void> {
  await db.changeExactly(
    1,
    'correcting the figures of a selection',
    sql`UPDATE ${stored} SET ${assign(stored, { figures: JSON.stringify(figures), billCount, ...WRITTEN })}
         WHERE ${hasKey(key)}`,
  );
}

/** @returns whether this process is the one to add the figures up again */
export async function claimSum(
  db: Db,
  key: FiguresKey,
  seen: { readonly writeCount: number },
): Promise<boolean> {
  const claimed = await db.change(
    sql`UPDATE ${stored} SET ${stored.claimTime} = NOW(3)
         WHERE ${hasKey(key)} AND ${stored.writeCount} = ${seen.writeCount}
           AND ${isWithin(stored.claimTime, CLAIM_S)} IS NOT TRUE`,
  );
  return claimed === 1;
}

export async function deleteSum(db: Db, key: FiguresKey): Promise<void> {
  await db.change(sql`DELETE FROM ${stored} WHERE ${hasKey(key)}`);
}
