/**
 * Keeps ids unique even if the database loses some (IDS-1). After a restore, and on a replica that lagged behind, the
 * AUTO_INCREMENT counters have old values. They would assign ids again that partners and banks already know.
 *
 * The row `installation` says for which incarnation of the database the counters were last raised. An incarnation is a
 * server with its start time and the creation times of its tables. A transaction that creates ids notes the incarnation
 * before its first insert, and compares it just before its commit. The tables that it has written to cannot be replaced
 * before it ends, so it never commits an id of an old counter. If the incarnation has changed, the transaction is
 * rolled back, the counters are raised, and the transaction runs again.
 *
 * A TRUNCATE resets a counter too, but an ordinary user sees only how many the whole server has run. When this count
 * changes, a running process checks that no counter is below an id that it has seen. If none is, the TRUNCATE was in
 * another database. A process that starts has seen no ids, so it raises the counters.
 *
 * `IdWatch` makes these two checks for one transaction: read it first. `UniqueIds` is shared by the transactions. It
 * remembers the last verified state and raises the counters.
 */

import type { MikroORM } from '@mikro-orm/mysql';
import { baseOfInstallation, findIdAboveAll } from '../../domain/id-range.ts';
import { BusyError, Failure } from '../../errors/errors.ts';
import { readClock } from '../clock.ts';
import type { Db } from '../db.ts';
import { ignoreRollback, Rollback } from '../rollback.ts';
import { AS, identifier, joined, sql } from '../statement.ts';
import { type IdTable, listIdTables } from './id-tables.ts';
import {
  differOnlyInTruncates,
  findHighestId,
  findInstallation,
  type InstallationRow,
  isOtherServer,
  lockInstallation,
  readCounters,
  readIncarnation,
  readQuickFingerprint,
  recordIdsAbove,
  recordIncarnation,
  recordIncarnationIfStill,
} from './installations.ts';
import { skipOrderNumbersOfOtherServer } from './short-numbers.ts';

/** The id counters may have the values of a backup. The transaction runs again after they were raised. */
export class OldCountersError extends BusyError {
  constructor() {
    super('the database was restored or restarted, and its id counters are being raised');
  }
}

/** A state of the database in which the id counters are known to be correct. */
interface VerifiedState {
  readonly incarnation: string;
  /** The incarnation in the installation's row at that time. It differs if some table's counter could not be raised. */
  readonly recorded: string | null;
  /** Grows each time the counters are raised. */
  readonly idsAbove: bigint;
  /** The tables whose counters are correct. */
  readonly tables: ReadonlySet<string>;
  /** The last result of `readQuickFingerprint` in this state. While it stays the same, the full check is skipped. */
  quickFingerprint: string | null;
}

/** The methods of a transaction that are needed here. */
interface Transaction extends Db {
  nested<T>(work: (inner: Db) => Promise<T>): Promise<T>;
}
/** Runs work in a transaction of its own, and again after a conflict. */
type RunTransaction = (work: (tx: Transaction) => Promise<VerifiedState>) => Promise<VerifiedState>;

export class UniqueIds {
  readonly #tables: readonly IdTable[];
  readonly #tableNames: ReadonlySet<string>;
  readonly #runTransaction: RunTransaction;
  #verified: VerifiedState | null = null;
  /** The number of the installation, as last read from the database. */
  #installation = 0;
  #raising: Promise<VerifiedState> | null = null;
  /** The highest id of each table that this process has seen. */
  #seenIds = new Map<string, bigint>();
  /** The `idsAbove` of the state in which a counter was found to be too low. Later inserts may hide this. */
  #lostAt: bigint | null = null;

  constructor(orm: MikroORM, runTransaction: RunTransaction) {
    this.#tables = listIdTables(orm);
    this.#tableNames = new Set(this.#tables.map(({ name }) => name));
    this.#runTransaction = runTransaction;
  }

  /** Creates the check for one transaction. */
  watch(): IdWatch {
    return new IdWatch(this);
  }

  /** Whether rows of this table get their ids from a counter. */
  isAssignedIn(table: string): boolean {
    return this.#tableNames.has(table);
  }

  seenIdOf(table: string): bigint {
    return this.#seenIds.get(table) ?? 0n;
  }

  noteId(table: string, id: bigint): void {
    if (id > this.seenIdOf(table)) this.#seenIds.set(table, id);
  }

  /** Null if the counters must be raised first. */
  async findVerifiedState(db: Db): Promise<VerifiedState | null> {
    if (this.#verified !== null) return this.#verified;
    const installation = await findInstallation(db);
    const incarnation = await readIncarnation(db, this.#tables);
    if (installation?.incarnation !== incarnation) return null;
    this.#installation = installation.number;
    await this.#areCountersKept(db, 0n);
    this.#verified = this.#fullyVerified(incarnation, installation.idsAbove);
    return this.#verified;
  }

  /**
   * Whether the database is still in that state.
   * @param hasOldId whether the transaction got an id that is not above those seen before
   */
  async isUnchanged(db: Db, verified: VerifiedState, hasOldId: boolean): Promise<boolean> {
    const quickFingerprint = await readQuickFingerprint(db);
    if (quickFingerprint === verified.quickFingerprint) return true;
    const installation = await findInstallation(db);
    if (installation?.idsAbove !== verified.idsAbove) return false;
    const recorded = installation.incarnation;
    const incarnation = await readIncarnation(db, this.#tables);
    if (recorded === verified.recorded && incarnation === verified.incarnation) {
      verified.quickFingerprint = quickFingerprint;
      return true;
    }
    if (
      !differOnlyInTruncates(incarnation, verified.incarnation) ||
      !differOnlyInTruncates(incarnation, recorded)
    )
      return false;
    if (hasOldId || !(await this.#areCountersKept(db, verified.idsAbove))) {
      this.#lostAt = verified.idsAbove;
      return false;
    }
    // The TRUNCATE was in another database. Recording it keeps the next process that starts from raising the counters.
    if (recorded !== incarnation) await recordIncarnationIfStill(db, recorded!, incarnation);
    if (this.#verified === verified) this.#verified = this.#fullyVerified(incarnation, verified.idsAbove);
    return true;
  }

  /** Whether every counter has passed `idsAbove` and the ids that were seen. The counters then count as seen. */
  async #areCountersKept(db: Db, idsAbove: bigint): Promise<boolean> {
    const seenBefore = new Map(this.#seenIds);
    const counters = await readCounters(db, this.#tables);
    for (const [table, id] of counters) this.noteId(table, id);
    return [...counters].every(([table, id]) => id >= idsAbove && id >= (seenBefore.get(table) ?? 0n));
  }

  /** Raises the counters unless they are up to date. Calls at the same time share one attempt. */
  async raiseIfOld(): Promise<void> {
    this.#raising ??= this.#runTransaction((tx) => this.#raiseIfOld(tx)).finally(() => {
      this.#raising = null;
    });
    this.#verified = await this.#raising;
  }

  /** Locks the installation's row, so that one process raises the counters and the others then find it done. */
  async #raiseIfOld(tx: Transaction): Promise<VerifiedState> {
    const installation = await lockInstallation(tx, this.#installation);
    const { number, idsAbove } = installation;
    this.#installation = number;
    const incarnation = await readIncarnation(tx, this.#tables);
    if (await this.#areCountersGood(tx, installation, incarnation)) {
      if (installation.incarnation !== incarnation) await recordIncarnation(tx, incarnation);
      return this.#fullyVerified(incarnation, idsAbove);
    }

    if (isOtherServer(installation.incarnation, incarnation)) await skipOrderNumbersOfOtherServer(tx);
    const highestId = await findHighestId(tx, this.#tables);
    const isNew = installation.incarnation === null && highestId === 0n;
    const above = isNew ? baseOfInstallation(number) : await idAboveAll(tx, number, [highestId, idsAbove]);
    // A new database of installation 0 begins with id 1, so its counters are already correct.
    const tables = above === 0n ? this.#tableNames : await raiseCounters(tx, this.#tables, String(above));
    await recordIdsAbove(tx, String(above));
    this.#seenIds = new Map();
    // If a table was skipped, the incarnation is not recorded, so that the next call tries again.
    if (tables.size < this.#tableNames.size)
      return {
        incarnation,
        recorded: installation.incarnation,
        idsAbove: above,
        tables,
        quickFingerprint: null,
      };
    await recordIncarnation(tx, incarnation);
    return this.#fullyVerified(incarnation, above);
  }

  async #areCountersGood(db: Db, installation: InstallationRow, incarnation: string): Promise<boolean> {
    const { incarnation: recorded, idsAbove } = installation;
    if (!differOnlyInTruncates(recorded, incarnation) || this.#lostAt === idsAbove) return false;
    const areKept = await this.#areCountersKept(db, idsAbove);
    return this.#verified === null ? recorded === incarnation : areKept;
  }

  #fullyVerified(incarnation: string, idsAbove: bigint): VerifiedState {
    return { incarnation, recorded: incarnation, idsAbove, tables: this.#tableNames, quickFingerprint: null };
  }
}

/** Makes sure that a transaction commits no id of an old counter. */
export class IdWatch {
  readonly #ids: UniqueIds;
  /** The state before the first id was created. Null: the counters must be raised. Undefined: no id was created. */
  #verified: VerifiedState | null | undefined;
  #hasOldId = false;

  constructor(ids: UniqueIds) {
    this.#ids = ids;
  }

  /** @param isUpsert whether the statement may report the id of an existing row */
  async insert(db: Db, table: string, isUpsert: boolean, send: () => Promise<unknown>): Promise<unknown> {
    if (!this.#ids.isAssignedIn(table) || this.#verified === null) return send();
    this.#verified ??= await this.#ids.findVerifiedState(db);
    // This table's counter could not be raised, so the commit will be refused.
    // The statement is sent anyway: if the table is broken, the database's error says why.
    if (this.#verified?.tables.has(table) === false) this.#verified = null;
    const seenBefore = this.#ids.seenIdOf(table);
    const result = await send();
    const { insertId } = result as { readonly insertId?: number };
    // The ORM rounds larger ids. For these, only the counters that were read are known.
    if (insertId && Number.isSafeInteger(insertId)) {
      if (!isUpsert && BigInt(insertId) <= seenBefore) this.#hasOldId = true;
      this.#ids.noteId(table, BigInt(insertId));
    }
    return result;
  }

  /** @throws OldCountersError */
  async beforeCommit(db: Db): Promise<void> {
    if (this.#verified === undefined) return;
    if (this.#verified === null || !(await this.#ids.isUnchanged(db, this.#verified, this.#hasOldId)))
      throw new OldCountersError();
  }
}

/** An id above all that may have been assigned, including lost ones. It is derived from the current time. */
async function idAboveAll(db: Db, installation: number, highestIds: readonly bigint[]): Promise<bigint> {
  const { aheadMs } = await readClock(db);
  const processMs = Date.now();
  const id = findIdAboveAll({ installation, highestIds, clocksMs: [processMs, processMs + aheadMs] });
  if (id !== null) return id;
  const text = `Installation ${installation} can assign no new ids: set the clocks of this machine and of the database. If they are right, its ids are used up, and it needs a new number`;
  throw new Failure('IDS_EXHAUSTED', text, { affects: 'platform' });
}

/** A table that is locked as a whole is skipped after this time. */
const LOCKED_TABLE_WAIT_S = 1;

/**
 * Raises the counters by inserting a row with that id into each table and rolling it back. The counters keep the new
 * value. `ALTER TABLE` would do the same, but it waits for every open transaction (for hours during a backup) and needs
 * a further privilege.
 * @returns the tables for which it worked; a broken table must not block the others
 */
async function raiseCounters(
  tx: Transaction,
  tables: readonly IdTable[],
  id: string,
): Promise<ReadonlySet<string>> {
  const raised = new Set<string>();
  const { waitS } = await tx.one(sql`SELECT @@session.lock_wait_timeout ${AS.text('waitS')}`);
  await tx.change(sql`SET SESSION lock_wait_timeout = ${LOCKED_TABLE_WAIT_S}`);
  const inserting = tx.nested(async (inner) => {
    for (const table of tables) if (await tryInsertDummyRow(inner, table, id)) raised.add(table.name);
    throw new Rollback();
  });
  await inserting.catch(ignoreRollback);
  await tx.change(sql`SET SESSION lock_wait_timeout = ${Number(waitS)}`);
  return raised;
}

async function tryInsertDummyRow(
  db: Db,
  { name, idColumn, jsonColumns }: IdTable,
  id: string,
): Promise<boolean> {
  const columns = [idColumn, ...jsonColumns];
  const values = [id, ...jsonColumns.map(() => '{}')];
  // IGNORE fills the other columns with a value of their type.
  const statement = sql`INSERT IGNORE INTO ${identifier(name)} (${joined(columns.map(identifier), ', ')})
    VALUES (${values})`;
  return db.change(statement).then(
    (rows) => rows === 1,
    () => false,
  );
}
