/**
 * Typed SQL text. The compiler refuses a column or an index that its table does not have, and a value that its column
 * cannot have. It also knows the row type of a SELECT.
 *
 *     const o = alias(OrderBill, 'o');
 *     await store.many(sql`SELECT ${pick(o, 'id', 'amount')} FROM ${o.by('idx_order_bill_version')}
 *                           WHERE ${o.paymentOrderVersionId} = ${versionId}`);
 *
 * At run time, every piece (table, column, condition) is a `Statement`: text with `?`, and the values for them. For the
 * compiler, a piece that selects columns also has their names and types in `'~row'`. The tag `sql` merges
 * these into the row type of the whole statement: `{ id: string; amount: string }` in the example.
 *
 * A string is always a parameter. The driver quotes parameters itself, so they may also stand in LIMIT and INTERVAL. A
 * list becomes `1, 2`, and a list of lists `(1, 2), (3, 4)`.
 */

import { compareIds } from '../domain/ids.ts';

/** Names in rows that SQL accepts only in quotes. */
const RESERVED_WORDS = new Set(['after', 'before', 'columns', 'table', 'trigger']);

export type SqlValue = string | number | bigint | boolean | null | Date | readonly SqlValue[];

export interface Statement<Row extends object = object> {
  readonly text: string;
  readonly values: readonly SqlValue[];
  /** The tables and columns that it names, whatever their aliases: `fi_async_task`, `fi_async_task.status`. */
  readonly names: readonly string[];
  /** The row's type. Exists for the compiler only, never at run time. */
  readonly '~row'?: Row;
}

/** The row that a statement, or a part of its select list, returns. */
export type RowOf<Selecting extends Pick<Statement, '~row'>> = NonNullable<Selecting['~row']>;

/** Any row that has all columns of `Row`. */
export type WithColumnsOf<Row> = { readonly [Name in keyof Row]: unknown };

/** The part of a MikroORM entity definition that is used here. */
export interface Table<Entity, Index extends string = string> {
  readonly '~entity': Entity;
  readonly '~index'?: Index;
  readonly meta: { readonly tableName: string; readonly properties: object };
}

/** The type that the driver returns for a column. Unlike in an entity, a date is text and a boolean is 0 or 1. */
type Stored<Value> = Value extends Date ? string : Value extends boolean ? 0 | 1 : Value;

export interface Column<Value> extends Statement {
  /** `o.share_month billYearMonth` */
  as<const Name extends string>(name: Name & Literal<Name>): Statement<{ readonly [Key in Name]: Value }>;
}

/** Any table that has these columns. */
export type Columns<Name extends string> = Readonly<Record<Name, Column<unknown>>>;

type ColumnsOf<Entity> = {
  readonly [Name in keyof Entity & string]-?: Column<Stored<Exclude<Entity[Name], undefined>>>;
};
/** A table and its typed columns. Inside a statement it becomes `table name`, and its columns `name.column`. */
export type Alias<Entity, Index extends string> = Indexed<Index> & ColumnsOf<Entity>;

/** A table that has at least these indexes. */
export interface Indexed<Index extends string> extends Statement {
  /** `table name FORCE INDEX (index)` */
  readonly by: (index: Index | 'PRIMARY') => Statement;
}

/** @param name may be left out in statements on a single table: there, columns need no name in front of them */
export function alias<Entity, const Name extends string, Index extends string = never>(
  table: Table<Entity, Index>,
  name?: Name & Literal<Name>,
): Alias<Entity, Index> {
  const prefix = name === undefined ? '' : `${name}.`;
  const columns = Object.keys(table.meta.properties).map((property) => [
    property,
    column(`${prefix}${columnName(table, property)}`, [`${table.meta.tableName}.${property}`]),
  ]);
  const text = name === undefined ? table.meta.tableName : `${table.meta.tableName} ${name}`;
  const names = [table.meta.tableName];
  const by = (index: string) => fixed(`${text} FORCE INDEX (${index})`, names);
  return { ...Object.fromEntries(columns), ...fixed(text, names), by };
}

/** For INSERT, where the table has no alias. */
export function tableName(table: Table<unknown>): Statement {
  return fixed(table.meta.tableName, [table.meta.tableName]);
}

/** For INSERT, where columns have no alias: `payment_order_id, session_id` */
export function columnNames<Entity>(
  table: Table<Entity>,
  ...properties: readonly (keyof Entity & string)[]
): Statement {
  return fixed(
    properties.map((property) => columnName(table, property)).join(', '),
    properties.map((property) => `${table.meta.tableName}.${property}`),
  );
}

/** The values that may be written to a column of this type. A time may be text, and JSON must be. A flag may be a boolean. */
type Written<Value> = Value extends string | null
  ? Value
  : Value extends number | boolean
    ? Value | boolean
    : Value extends Date
      ? Date | string
      : string | (unknown extends Value ? null : never);

/** Refuses a `Row` with a key that is not a column, or with a value that does not fit it or may be undefined. */
type ValuesFor<Row, Values> = {
  readonly [Key in keyof Row]-?: Key extends keyof Values
    ? Statement | Written<Exclude<Values[Key], undefined>>
    : never;
};

/** `INSERT INTO t (a, b) VALUES (?, NOW(3)), …` There must be a row, and all rows must have the same keys. */
export function insertInto<Entity, Row extends ValuesFor<Row, Entity>>(
  table: Table<Entity>,
  rowOrRows: Row | readonly Row[],
): Statement {
  const rows = [rowOrRows].flat() as unknown as Record<keyof Entity, Part>[];
  const properties = Object.keys(rows[0]!) as (keyof Entity & string)[];
  const tuples = rows.map((row) => properties.map((property) => row[property]));
  // Rows of plain values are one parameter, so the text does not grow with a push's thousands of rows.
  const values = tuples.some((tuple) => tuple.some(isStatement))
    ? joined(
        tuples.map((tuple) => sql`(${joined(tuple, ', ')})`),
        ', ',
      )
    : (tuples as SqlValue);
  return sql`INSERT INTO ${tableName(table)} (${columnNames(table, ...properties)}) VALUES ${values}`;
}

/** For SET: `t.status = ?, t.update_time = NOW(3)` */
export function assign<
  Source extends object,
  Row extends ValuesFor<Row, { [Key in keyof Source]: ValueOf<Source[Key]> }>,
>(source: Source, values: Row): Statement {
  const assignments = Object.entries(values as Record<string, Part>).map(
    ([name, value]) => sql`${source[name as keyof Source] as Statement} = ${value}`,
  );
  return joined(assignments, ', ');
}

/** For the table of a LEFT JOIN, where every column may be null. */
export function outerAlias<Entity, const Name extends string, Index extends string = never>(
  table: Table<Entity, Index>,
  name: Name & Literal<Name>,
): Alias<OrNull<Entity>, Index> {
  return alias<Entity, Name, Index>(table, name) as Alias<OrNull<Entity>, Index>;
}

type OrNull<Entity> = { [Key in keyof Entity]: Entity[Key] | null };
type ValueOf<Part> = Part extends Column<infer Value> ? Value : never;

/** The row of `pick(source, …names)`. */
export type Picked<Source, Name extends keyof Source> = { readonly [Key in Name]: ValueOf<Source[Key]> };

/** `o.order_no orderNo, …` */
export function pick<
  Source extends object,
  Name extends Exclude<keyof Source, keyof Indexed<never>> & string,
>(source: Source, ...names: readonly Name[]): Statement<Picked<Source, Name>> {
  const columns = names.map((name) => (source[name] as Column<unknown>).as(name as never));
  return row(joined(columns, ', '));
}

/**
 * The names that `pick` gives to a table's columns. An outer query reads a subquery by them (`j.orderNo`), and so do
 * ORDER BY and HAVING (`orderNo`).
 */
export function picked<Entity, const Name extends string>(
  table: Table<Entity>,
  subquery?: Name & Literal<Name>,
): ColumnsOf<Entity> {
  const prefix = subquery === undefined ? '' : `${subquery}.`;
  const columns = Object.keys(table.meta.properties).map((name) => [name, column(`${prefix}${name}`, [])]);
  return Object.fromEntries(columns);
}

/** Creates a member of `AS`. Its text is only the name, because the word AS is optional in SQL. */
function naming<Value>() {
  return <const Name extends string>(name: Name & Literal<Name>) =>
    row<{ readonly [Key in Name]: Value }>(fixed(quoted(name), []));
}

/** Gives an expression its name and type in the row: `SUM(${o.amount}) ${AS.text('total')}` */
export const AS = {
  /** The driver also returns ids, decimals, counts and times as text. */
  text: naming<string>(),
  textOrNull: naming<string | null>(),
  number: naming<number>(),
  numberOrNull: naming<number | null>(),
  /** A number that may arrive as text, such as the result of a comparison. */
  numeric: naming<string | number>(),
  numericOrNull: naming<string | number | null>(),
  /** The reader of the row declares the type. */
  unknown: naming<unknown>(),
};

type Part = SqlValue | Statement;
/**
 * Merges the row types of all parts: `{ id }` and `{ amount }` give `{ id } & { amount }`. Each row type is made the
 * parameter of a function, because TypeScript infers an intersection for the parameter of a union of functions.
 */
type RowOfParts<Parts extends readonly unknown[]> = {
  [Index in keyof Parts]: '~row' extends keyof Parts[Index]
    ? (row: NonNullable<Parts[Index][keyof Parts[Index] & '~row']>) => void
    : never;
}[number] extends (row: infer All extends object) => void
  ? All
  : object;

/** A template tag. Tables, columns and other statements become text; any other value becomes a `?` parameter. */
export function sql<const Parts extends readonly Part[]>(
  texts: TemplateStringsArray,
  ...parts: Parts
): Statement<RowOfParts<Parts>> {
  return compose(parts, (index) => texts[index]!);
}

/** @param textBefore the text in front of each part, and at last the text at the end */
function compose(parts: readonly Part[], textBefore: (index: number) => string): Statement<never> {
  let text = textBefore(0);
  const values: SqlValue[] = [];
  const names: string[] = [];
  for (const [index, part] of parts.entries()) {
    if (isStatement(part)) {
      // Spreading the values would overflow the stack in a large statement.
      for (const value of part.values) values.push(value);
      for (const name of part.names) names.push(name);
    } else values.push(part);
    text += (isStatement(part) ? part.text : '?') + textBefore(index + 1);
  }
  return { text, values, names };
}

/** Declares more exact types than the columns have, as for JSON. The statement must select every column of `Row`. */
export function narrowed<Row extends object>(statement: Statement<WithColumnsOf<Row>>): Statement<Row> {
  return row(statement);
}

/** Sets the row type without any check. For tests; other code uses `AS` and `narrowed`. */
export function row<Row extends object>(statement: Statement): Statement<Row> {
  return statement as Statement<Row>;
}

/** Only texts that are written out in the source. `string` and patterns such as `idx_${string}` become `never`. */
type Literal<Text extends string> = Text extends unknown
  ? Record<never, never> extends Record<Text, 1>
    ? never
    : Text
  : never;

/** Puts one of a few fixed words into the text itself, such as `DESC`. */
export function verbatim<const Text extends string>(text: Text & Literal<Text>): Statement {
  return fixed(text, []);
}

/**
 * Ids as numbers: `7,8`. As parameters they would be in quotes, and some functions of MySQL would compare them as
 * floating-point numbers, so that different ids above 2^53 could be equal.
 */
export function integers(ids: readonly (string | number | bigint)[]): Statement {
  return fixed(ids.map(BigInt).join(','), []);
}

/** The name of a table or column that is known only at run time. It is a parameter too, and is sent in backticks. */
export function identifier(name: string): Statement {
  return { text: '??', values: [name], names: [name] };
}

function fixed(text: string, names: readonly string[]): Statement<never> {
  return { text, values: [], names };
}

export function joined<Row extends object = object>(
  parts: readonly (Statement<Row> | SqlValue)[],
  separator: ', ' | ' ' | ' AND ' | ' OR ' | ' UNION ' | ' UNION ALL ',
): Statement<NoInfer<Row>> {
  return compose(parts, (index) => (index === 0 || index === parts.length ? '' : separator));
}

/**
 * A value that may differ from row to row: `ELT(INTERVAL(id, 7,8), ?, ?)`. INTERVAL finds the position of the row's id
 * in the sorted ids, and ELT takes the value at this position. The statement must be limited to these ids, because any
 * other row would get the value of its neighbour.
 */
export function valueById<Row extends { readonly id: string }>(
  id: Column<string> | Column<number>,
  rows: readonly Row[],
  pickValue: (row: Row) => SqlValue,
): Statement {
  const values = rows.map(pickValue);
  if (new Set(values).size <= 1) return sql`${values[0] ?? null}`;
  const sorted = rows.toSorted((left, right) => compareIds(left.id, right.id));
  const ids = integers(sorted.map((row) => row.id));
  return sql`ELT(INTERVAL(${id}, ${ids}), ${sorted.map(pickValue)})`;
}

/** `WHERE a AND b`. Conditions that are null are left out. Without any condition, the text is empty. */
export function where(conditions: readonly (Statement | null)[]): Statement {
  const given = conditions.filter((condition) => condition !== null);
  return given.length === 0 ? sql`` : sql`WHERE ${joined(given, ' AND ')}`;
}

type Compared<Value> = Code<Value> | readonly Code<Value>[] | Column<Value | null>;
type Code<Value> = NoInfer<Value> & (string | number);

/** `t.status = 'WAITING'`, or with a list `t.status IN ('WAITING', 'HELD')`. Unchecked, a wrong code would match nothing. */
export function is<Value>(column: Column<Value>, value: NoInfer<Compared<Value>>): Statement {
  return Array.isArray(value) ? sql`${column} IN (${value})` : sql`${column} = ${value}`;
}

export function isNot<Value>(column: Column<Value>, value: NoInfer<Compared<Value>>): Statement {
  return Array.isArray(value) ? sql`${column} NOT IN (${value})` : sql`${column} <> ${value}`;
}

/** `s.mode = 'REVISE' AND s.active_submit_id IS NULL` */
export function matches<Source extends object>(
  source: Source,
  values: { readonly [Name in Exclude<keyof Source, keyof Indexed<never>>]?: ValueOf<Source[Name]> },
): Statement {
  const conditions = Object.entries(values).map(([name, value]) => {
    const column = source[name as keyof Source] as Statement;
    return value === null ? sql`${column} IS NULL` : sql`${column} = ${value as SqlValue}`;
  });
  return joined(conditions, ' AND ');
}

function column(text: string, names: readonly string[]): Column<unknown> {
  return { ...fixed(text, names), as: (name) => fixed(`${text} ${quoted(name)}`, names) };
}

function quoted(name: string): string {
  return RESERVED_WORDS.has(name) ? `\`${name}\`` : name;
}

function columnName({ meta }: Table<unknown>, property: string): string {
  const { fieldName } = (meta.properties as Record<string, { fieldName?: string }>)[property]!;
  return fieldName ?? property.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

function isStatement(part: Part): part is Statement {
  return typeof part === 'object' && part !== null && 'text' in part;
}
