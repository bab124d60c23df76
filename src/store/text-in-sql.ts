/**
 * Helps to build and match texts in SQL. Formats such as that of a task code are defined once, by a function in
 * `domain`; `textInSql` turns such a function into an SQL expression.
 */

import { joined, type Statement, sql } from './statement.ts';

/** A control character that no format contains. */
const SEPARATOR = '\u0001';

/**
 * `textInSql(stationTaskCode, sent.pushId, sent.stationNo)` gives `CONCAT('PSB:', sent.push_id, ':', …)`.
 *
 * `format` is called with each column's index between two separators. After splitting its result there, fixed texts and
 * indexes alternate: `['PSB:', '0', ':', '1', '']`.
 */
export function textInSql(
  format: (...values: string[]) => string,
  ...columns: readonly Statement[]
): Statement {
  const placeholders = columns.map((_, index) => `${SEPARATOR}${index}${SEPARATOR}`);
  const pieces = format(...placeholders).split(SEPARATOR);
  const operands = pieces.map((piece, position) => (position % 2 === 1 ? columns[Number(piece)]! : piece));
  return sql`CONCAT(${joined(
    operands.filter((operand) => operand !== ''),
    ', ',
  )})`;
}

/** A LIKE pattern for texts that begin with this text. Wildcards in the text are taken literally. */
export function beginningWith(text: string): string {
  return `${text.replace(/[\\%_]/g, '\\$&')}%`;
}

/** The text of a member of a JSON object. MariaDB has no operator `->>`. */
export function memberText(column: Statement, member: string): Statement {
  return sql`JSON_UNQUOTE(JSON_EXTRACT(${column}, ${`$.${member}`}))`;
}

/** The column of `askedTexts`. */
export const ASKED_TEXT = sql`asked.askedText`;

/**
 * A table with each of these texts once. A STRAIGHT_JOIN from it looks each text up; with IN, MySQL may read the whole
 * index when its estimates are wrong.
 */
export function askedTexts(texts: readonly string[]): Statement {
  const distinct = new Set(texts.map((text) => text.toWellFormed()));
  return sql`JSON_TABLE(${JSON.stringify([...distinct])}, '$[*]'
    COLUMNS (askedText VARCHAR(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin PATH '$')) asked`;
}

/** The value for a JSON column that may be NULL. */
export function jsonOrNull(value: object | null): string | null {
  return value === null ? null : JSON.stringify(value);
}

/** `2026-06-01T08:00:00.000Z` becomes `2026-06-01 08:00:00.000`. */
export function toDatetime(iso: string): string {
  return iso.replace('T', ' ').replace('Z', '');
}
