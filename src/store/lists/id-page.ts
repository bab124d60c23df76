/**
 * Pages in the order of a table's id, newest first. The ids of a page are found in one narrow index that has all
 * filtered columns. Only these rows are then read completely.
 */
import type { Db } from '../db.ts';
import { type Column, joined, type Statement, sql, where } from '../statement.ts';

export interface IdPageRequest {
  /** Only rows with a smaller id. Null: from the newest row. */
  readonly beforeId: string | null;
  readonly limit: number;
}

export interface IdPage {
  readonly ids: readonly string[];
  /** The `beforeId` of the next page. Null: this is the last page. */
  readonly nextCursor: string | null;
}

export interface IdSource {
  /** The text after `FROM`, with index hints. */
  readonly from: Statement;
  readonly id: Column<string>;
  /** Conditions that exclude each other, under each of which the index is ordered by id. Each is read from its end. */
  readonly ranges?: readonly Statement[] | undefined;
}

/** Reads one id more than `limit`, to find out whether there is a next page. Filters that are null are skipped. */
export async function findIdPage(
  db: Db,
  { from, id, ranges }: IdSource,
  filters: readonly (Statement | null)[],
  { beforeId, limit }: IdPageRequest,
): Promise<IdPage> {
  const before = beforeId === null ? null : sql`${id} < ${beforeId}`;
  const newestIn = (range: Statement | null) =>
    sql`SELECT ${id.as('id')} FROM ${from} ${where([range, before, ...filters])} ORDER BY ${id} DESC
         LIMIT ${limit + 1}`;
  const parts = ranges?.map((range) => sql`(${newestIn(range)})`);
  const rows = await db.many(
    parts === undefined
      ? newestIn(null)
      : sql`${joined<{ readonly id: string }>(parts, ' UNION ALL ')} ORDER BY id DESC LIMIT ${limit + 1}`,
  );
  const ids = rows.slice(0, limit).map((row) => row.id);
  return { ids, nextCursor: rows.length > limit ? ids.at(-1)! : null };
}
