/** The answers about texts. A check keeps them as settled lines of its import, whose end remembers them (IMP-66). */
import { ANSWERED_TEXT } from '../../domain/imports/difference.ts';
import type { Db } from '../db.ts';
import { ImportDifference, TextAnswer } from '../entities/import-difference.ts';
import { alias, columnNames, is, pick, sql, tableName } from '../statement.ts';
import { isOfRefusedRow } from './waiting-differences.ts';

const d = alias(ImportDifference, 'import_diff');
const remembered = alias(TextAnswer, 'remembered');

const textsOf = (importId: string) => sql`${d.importId} = ${importId} AND ${is(d.field, ANSWERED_TEXT)}`;

/** @returns by digest */
export async function listTextAnswers(db: Db, digests: readonly string[]): Promise<Map<string, string>> {
  if (digests.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${pick(remembered, 'textDigest', 'answer')} FROM ${remembered} WHERE ${remembered.textDigest} IN (${digests})`,
  );
  return new Map(rows.map(({ textDigest, answer }) => [textDigest, answer]));
}

/** "The row has the change already" is not true of the books if the row was refused, so that answer is not remembered. */
export async function rememberTexts(db: Db, importId: string): Promise<void> {
  await db.change(
    sql`REPLACE INTO ${tableName(TextAnswer)} (${columnNames(TextAnswer, 'textDigest', 'answer')})
        SELECT ${d.valueDigest}, ${d.answer} FROM ${d.by('PRIMARY')}
         WHERE ${textsOf(importId)} AND NOT ${isOfRefusedRow(importId)} ORDER BY ${d.valueDigest}`,
  );
}

export async function forgetTexts(db: Db, importId: string): Promise<void> {
  await db.change(
    sql`DELETE remembered FROM ${d.by('PRIMARY')} STRAIGHT_JOIN ${remembered} ON ${remembered.textDigest} = ${d.valueDigest}
         WHERE ${textsOf(importId)}`,
  );
}

/** Only the texts whose answers set a payment stop have a finding. */
export function listStoppingTexts(db: Db, importId: string) {
  return db.many(
    sql`SELECT ${pick(d, 'platformStationId', 'stationNo', 'shown')} FROM ${d.by('PRIMARY')}
         WHERE ${textsOf(importId)} AND ${d.shown} IS NOT NULL`,
  );
}
