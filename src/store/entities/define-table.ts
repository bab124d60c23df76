/** MikroORM's `defineEntity`, whose type also has the names of the indexes, so that the compiler checks them in SQL. */
import { defineEntity, type EntityMetadataWithProperties } from '@mikro-orm/core';

type Indexes<Index> = readonly { readonly name: Index; readonly [option: string]: unknown }[];

/**
 * The comment of a table that is listed backwards while its rows change in bulk. InnoDB then merges a page of its indexes
 * only when that page is almost empty. MySQL's backward scan can skip the rows of a merged page (its bug 114248).
 */
export const UNMERGED_PAGES = 'MERGE_THRESHOLD=1';

export function defineTable<
  const Name extends string,
  const TableName extends string,
  const Properties extends Record<string, unknown>,
  const Index extends string = never,
>(
  meta: EntityMetadataWithProperties<Name, TableName, Properties> & {
    readonly indexes?: Indexes<Index>;
    readonly uniques?: Indexes<Index>;
  },
) {
  const table = defineEntity<Name, TableName, Properties>(meta);
  return table as typeof table & { readonly '~index'?: NoInfer<Index> };
}
