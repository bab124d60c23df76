/** Runs SQL statements. Each method says how many rows its statement may return or change. Values are parameters. */
import type { EntityManager } from '@mikro-orm/mysql';
import { RowCountError } from '../errors/errors.ts';
import { traceStatement } from '../telemetry/tracing/spans.ts';
import { AS, type SqlValue, type Statement, sql, type WithColumnsOf } from './statement.ts';

/**
 * A statement that selects at least the columns of `Row`. The first half of the union lets the compiler infer `Row`; the
 * second accepts a `Row` that the caller has named.
 */
type StatementFor<Row extends object> = Statement<Row | NoInfer<WithColumnsOf<Row>>>;

/**
 * The database access that functions in `store/` take: it works the same inside and outside a transaction.
 *
 * A row's type follows from the statement. A type argument may be more exact, as for JSON or an outer join, but the
 * statement must select all its columns.
 */
export interface Db {
  /** Any number of rows. */
  many<Row extends object>(statement: StatementFor<Row>): Promise<Row[]>;
  /** One row or null. @throws RowCountError if there are more */
  maybeOne<Row extends object>(statement: StatementFor<Row>): Promise<Row | null>;
  /** Exactly one row. @throws RowCountError */
  one<Row extends object>(statement: StatementFor<Row>): Promise<Row>;
  /** The number of rows that an UPDATE or DELETE matched. INSERT … ON DUPLICATE KEY UPDATE counts differently. */
  change(statement: Statement): Promise<number>;
  /** Must match exactly `expected` rows. @param what names the change in the error @throws RowCountError (ENG-10) */
  changeExactly(expected: number, what: string, statement: Statement): Promise<void>;
  /** The generated id of a one-row INSERT, as a decimal string. */
  insert(statement: Statement): Promise<string>;
  /**
   * Gives `work` the rows of this kind that are not written yet, by a key that the kind chooses. It may add, replace and
   * remove rows, but its statements do not see them.
   *
   * The rows are written right after `work`, unless the transaction defers its writes.
   */
  withDeferred<Row, T>(kind: DeferredKind<Row>, work: (rows: Map<string, Row>) => Promise<T>): Promise<T>;
}

/** A kind of write that a transaction may defer, because a later step may replace it. See `deferred-writes.ts`. */
export interface DeferredKind<Row> {
  /** The table, or the columns, that `write` changes. The rows are written before a statement that names one of them. */
  readonly changes: readonly Statement[];
  write(db: Db, rows: readonly Row[]): Promise<void>;
}

export interface RunResult {
  readonly affectedRows: number;
  readonly insertId?: number | null;
}

/** Implements `Db` with MikroORM. `Store` and `Transaction` extend it. */
export class SqlRunner implements Db {
  readonly #em: EntityManager;

  constructor(em: EntityManager) {
    this.#em = em;
  }

  /** Every statement goes through this method. @param answer 'all' returns the rows, 'run' a `RunResult` */
  protected async run({ text, values }: Statement, answer: 'all' | 'run'): Promise<unknown> {
    return traceStatement(text, () => this.#em.execute(text, values.map(replaceEmptyList), answer));
  }

  async many<Row extends object>(statement: StatementFor<Row>): Promise<Row[]> {
    return (await this.run(statement, 'all')) as Row[];
  }

  async maybeOne<Row extends object>(statement: StatementFor<Row>): Promise<Row | null> {
    const rows = await this.many<Row>(statement);
    if (rows.length > 1) throw new RowCountError(headOf(statement), 1, rows.length);
    return rows[0] ?? null;
  }

  async one<Row extends object>(statement: StatementFor<Row>): Promise<Row> {
    const row = await this.maybeOne<Row>(statement);
    if (row === null) throw new RowCountError(headOf(statement), 1, 0);
    return row;
  }

  async change(statement: Statement): Promise<number> {
    const result = (await this.run(statement, 'run')) as RunResult;
    return result.affectedRows;
  }

  async changeExactly(expected: number, what: string, statement: Statement): Promise<void> {
    const matched = await this.change(statement);
    if (matched !== expected) throw new RowCountError(what, expected, matched);
  }

  async insert(statement: Statement): Promise<string> {
    const { insertId } = (await this.run(statement, 'run')) as RunResult;
    if (insertId === undefined || insertId === null) throw new RowCountError(headOf(statement), 1, 0);
    if (Number.isSafeInteger(insertId)) return String(insertId);
    // The ORM has rounded this large id, but the session still knows it. `Store.insert` uses a transaction, so this
    // statement runs in the same session.
    const { id } = await this.one(sql`SELECT LAST_INSERT_ID() ${AS.text('id')}`);
    return id;
  }

  async withDeferred<Row, T>(
    kind: DeferredKind<Row>,
    work: (rows: Map<string, Row>) => Promise<T>,
  ): Promise<T> {
    const rows = new Map<string, Row>();
    const result = await work(rows);
    if (rows.size > 0) await kind.write(this, [...rows.values()]);
    return result;
  }
}

/**
 * `IN ()` is not valid SQL, so an empty list becomes `(NULL)`, which matches no row. `NOT IN (NULL)` matches no row
 * either: callers must leave out a `NOT IN` whose list is empty.
 */
function replaceEmptyList(value: SqlValue): SqlValue {
  return Array.isArray(value) && value.length === 0 ? [null] : value;
}

function headOf(statement: Statement): string {
  return statement.text.trim().replace(/\s+/g, ' ').slice(0, 80);
}
