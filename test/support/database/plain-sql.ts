import type { Statement } from '../../../src/store/statement.ts';

/**
 * Turns any text into SQL, for the parts that cannot be parameters and have no typed alias: names of databases, users
 * and server variables, tables that a test finds at run time, and statements from documents or migrations.
 */
export function plain<Row extends object = object>(text: string): Statement<Row> {
  return { text, values: [], names: [] };
}
