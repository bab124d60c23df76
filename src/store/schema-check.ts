/**
 * Checks at every start that the database is as the code needs it: unique keys, the counting of matched rows,
 * isolation, time zone, SQL mode and row locks. A wrong database is refused with a text that says what to do. Otherwise
 * work could be done twice without anybody noticing.
 */
import { Failure } from '../errors/errors.ts';
import type { Db } from './db.ts';
import { StageControlTable } from './entities/engine.ts';
import { ignoreRollback, Rollback } from './rollback.ts';
import { findRowLockFaults, LOCK_PROBE_TABLE } from './row-locks.ts';
import { AS, alias, insertInto, sql } from './statement.ts';
import type { Store } from './store.ts';

/** `findRowCountFaults` writes a row with this key into a small table, and rolls it back. */
const PROBE_KEY = 'schema-check';
const probed = alias(StageControlTable);

/** @throws Failure `DATABASE_NOT_READY`, whose text names all faults together */
export async function checkDatabase(store: Store): Promise<void> {
  // This comes first, because some of the other checks write.
  await checkBinaryLog(store);
  const { faults: keyFaults, tables } = await findKeyFaults(store);
  const faults = [
    ...keyFaults,
    ...(await findSessionFaults(store)),
    ...(tables.has(probed.text) ? await findRowCountFaults(store) : []),
    ...(tables.has(LOCK_PROBE_TABLE) ? await findRowLockFaults(store) : []),
  ];
  if (faults.length === 0) return;
  const text = `The database cannot be used:\n${faults.map((fault) => `  - ${fault}`).join('\n')}`;
  throw new Failure('DATABASE_NOT_READY', text, { retryable: false, affects: 'platform' });
}

/**
 * InnoDB refuses every write under READ COMMITTED if the binary log records statements. A session cannot change the
 * format without an administrator's privilege.
 * @throws Failure `DATABASE_NOT_READY`
 */
export async function checkBinaryLog(db: Db): Promise<void> {
  const { logsStatements } = await db.one(
    sql`SELECT @@global.log_bin AND @@session.sql_log_bin AND @@session.binlog_format = 'STATEMENT'
               ${AS.numeric('logsStatements')}`,
  );
  if (Number(logsStatements) !== 1) return;
  const text =
    'The database cannot be used: with binlog_format=STATEMENT it refuses all writes under READ COMMITTED. Set binlog_format=ROW in the configuration of the server, and start again';
  throw new Failure('DATABASE_NOT_READY', text, { retryable: false, affects: 'platform' });
}

/** A primary or unique key of an entity. The code relies on each of them. */
interface UniqueKey {
  readonly table: string;
  readonly name: string;
  readonly columns: string;
}

const PRIMARY = 'PRIMARY';

async function findKeyFaults(store: Store): Promise<{ faults: string[]; tables: ReadonlySet<string> }> {
  const found = await store.many(
    sql`SELECT table_name ${AS.text('table')}, index_name ${AS.text('name')}, MAX(non_unique) ${AS.number('nonUnique')},
            GROUP_CONCAT(column_name ORDER BY seq_in_index SEPARATOR ', ') ${AS.text('columns')}
       FROM information_schema.statistics WHERE table_schema = DATABASE() GROUP BY table_name, index_name`,
  );
  const tables = new Set(found.map((key) => key.table));
  const byName = new Map(found.map((key) => [`${key.table}.${key.name}`, key]));
  const wanted = uniqueKeysOf(store);
  const missingTables = [...new Set(wanted.map((key) => key.table))].filter((table) => !tables.has(table));
  const faults = wanted.flatMap((key) => {
    if (!tables.has(key.table)) return [];
    const actual = byName.get(`${key.table}.${key.name}`);
    const isCorrect =
      actual !== undefined && Number(actual.nonUnique) === 0 && actual.columns === key.columns;
    return isCorrect ? [] : [describeKey(key, actual !== undefined)];
  });
  if (missingTables.length > 0)
    faults.unshift(`tables are missing (${missingTables.join(', ')}); run "rooftally migrate"`);
  return { faults, tables };
}

/** The keys that the entities define. A test checks that the migrations create the same keys. */
function uniqueKeysOf(store: Store): UniqueKey[] {
  return [...store.orm.getMetadata().getAll().values()].flatMap((entity) => {
    const columnsOf = (properties: readonly string[]) =>
      properties.flatMap((name) => entity.properties[name as never]?.fieldNames ?? []).join(', ');
    const uniques = entity.uniques.map((unique) => ({
      table: entity.tableName,
      name: unique.name ?? '',
      columns: columnsOf([unique.properties ?? []].flat()),
    }));
    return [{ table: entity.tableName, name: PRIMARY, columns: columnsOf(entity.primaryKeys) }, ...uniques];
  });
}

/** A migration that has run does not run again, so the text contains the statement that restores the key. */
function describeKey({ table, name, columns }: UniqueKey, exists: boolean): string {
  const [drop, add] =
    name === PRIMARY
      ? ['DROP PRIMARY KEY, ', `ADD PRIMARY KEY (${columns})`]
      : [`DROP INDEX ${name}, `, `ADD UNIQUE KEY ${name} (${columns})`];
  const fault = exists ? `is not unique on (${columns})` : 'is missing';
  return `unique key ${name} of table ${table} ${fault}; put it back: ALTER TABLE ${table} ${exists ? drop : ''}${add};`;
}

interface Session {
  readonly timeZone: string;
  readonly lockWait: string | number;
  readonly sqlMode: string;
  readonly charset: string;
}

/** SQL modes in which a quoted value could end its quotes, or a statement would have a different meaning. */
const WRONG_MODES = ['NO_BACKSLASH_ESCAPES', 'ANSI_QUOTES', 'PIPES_AS_CONCAT', 'HIGH_NOT_PRECEDENCE'];
const STRICT_MODE = 'STRICT_TRANS_TABLES';
const LOCK_WAIT_MAX_S = 5;

async function findSessionFaults(db: Db): Promise<string[]> {
  const { timeZone, lockWait, sqlMode, charset } = await db.one<Session>(
    sql`SELECT @@session.time_zone ${AS.unknown('timeZone')},
            @@session.innodb_lock_wait_timeout ${AS.unknown('lockWait')},
            @@session.sql_mode ${AS.unknown('sqlMode')}, @@session.character_set_client ${AS.unknown('charset')}`,
  );
  const isolation = await readIsolationLevel(db);
  const faults: string[] = [];
  if (isolation !== 'READ-COMMITTED') faults.push(`sessions run ${isolation} instead of READ-COMMITTED`);
  if (timeZone !== '+00:00') faults.push(`sessions run in the time zone ${timeZone} instead of +00:00`);
  if (Number(lockWait) > LOCK_WAIT_MAX_S)
    faults.push(`innodb_lock_wait_timeout is ${lockWait} s; it must stay below a slot's lease`);
  const modes = sqlMode.split(',');
  const wrongModes = WRONG_MODES.filter((mode) => modes.includes(mode));
  if (wrongModes.length > 0) faults.push(`sessions run with the SQL mode ${wrongModes.join(', ')}`);
  if (!modes.includes(STRICT_MODE)) faults.push(`sessions run without the SQL mode ${STRICT_MODE}`);
  if (charset !== 'utf8mb4') faults.push(`sessions run in the character set ${charset} instead of utf8mb4`);
  return faults;
}

/** Returns text such as `READ-COMMITTED`. MariaDB calls the variable `tx_isolation` before 11.1. */
export async function readIsolationLevel(db: Db): Promise<string | undefined> {
  const [variable] = (await db.many(
    sql`SHOW SESSION VARIABLES WHERE Variable_name IN ('transaction_isolation', 'tx_isolation')`,
  )) as { Value: string }[];
  return variable?.Value;
}

/**
 * Conditional updates rely on the number of matched rows, not of changed rows (FOUND_ROWS, ENG-10). So an UPDATE that
 * sets a column to its own value must report one row.
 */
async function findRowCountFaults(store: Store): Promise<string[]> {
  let matched = 0;
  await store
    .transaction('check row count', async (tx) => {
      await tx.change(
        sql`${insertInto(StageControlTable, { stage: PROBE_KEY })}
            ON DUPLICATE KEY UPDATE ${probed.stage} = ${probed.stage}`,
      );
      matched = await tx.change(
        sql`UPDATE ${probed} SET ${probed.stage} = ${probed.stage} WHERE ${probed.stage} = ${PROBE_KEY}`,
      );
      throw new Rollback();
    })
    .catch(ignoreRollback);
  return matched === 1
    ? []
    : ['the driver counts changed instead of matched rows (the connection flag FOUND_ROWS is off)'];
}
