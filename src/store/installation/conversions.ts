/** The conversions of stored data that migrations have requested (RUN-60). */
import type { Db } from '../db.ts';
import { type ConversionName, DataConversion } from '../entities/installation.ts';
import { AS, alias, is, type Statement, sql } from '../statement.ts';

const conversion = alias(DataConversion);

/** An SQL condition. Without a name, any conversion counts. */
export function hasPendingConversion(name?: ConversionName): Statement {
  return sql`EXISTS (SELECT 1 FROM ${conversion}
    WHERE ${conversion.doneTime} IS NULL AND ${name === undefined ? sql`TRUE` : is(conversion.name, name)})`;
}

export async function isConversionPending(db: Db, name?: ConversionName): Promise<boolean> {
  const { isPending } = await db.one(sql`SELECT ${hasPendingConversion(name)} ${AS.numeric('isPending')}`);
  return Number(isPending) === 1;
}

/** A former leader may finish the same conversion. The first time is kept. */
export async function recordConversion(db: Db, name: ConversionName): Promise<void> {
  await db.changeExactly(
    1,
    'recording a conversion',
    sql`UPDATE ${conversion} SET ${conversion.doneTime} = COALESCE(${conversion.doneTime}, NOW(3))
         WHERE ${is(conversion.name, name)}`,
  );
}
