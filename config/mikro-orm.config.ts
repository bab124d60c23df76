/**
 * Configures MikroORM: entities, migrations, TLS, and the settings of every MySQL session (READ COMMITTED, short
 * timeouts, UTC, and the SQL mode that our quoting of values needs).
 *
 * It also replaces broken connections: those on which the server is silent (`socketFactory`), and those that the ORM
 * would never return to the pool (`watchFailedStatements`).
 */
import { connect, type Socket } from 'node:net';
import { Migrator } from '@mikro-orm/migrations';
import { defineConfig } from '@mikro-orm/mysql';
import { entities } from '../src/store/entities/all.ts';
import { migrations } from '../src/store/migrations/all.ts';
import { lockedRowsOnly } from '../src/store/unit-of-work.ts';

/**
 * MySQL ends a silent session after this time and releases its locks. With MySQL's default, a frozen process would keep
 * its rows locked for eight hours (ENG-12).
 */
const WAIT_TIMEOUT_S = 25;
/** Shorter than the shortest slot lease, so that waiting for a lock is not taken for a crash (ENG-12). */
const LOCK_WAIT_TIMEOUT_S = 2;
/**
 * A connection on which the server sends nothing for this time is closed. If a server disappears without closing its
 * connections, the operating system notices it only after a quarter of an hour, and until then the work of a slot would
 * hang. No statement takes this long, except in migrations, which have no such limit.
 */
export const SERVER_SILENCE_TIMEOUT_MS = 60_000;
/** Applies to kept connections that are not used or checked. The pool closes all other idle ones once a second. */
const POOL_IDLE_TIMEOUT_MS = 15_000;
/**
 * Values are quoted in this process, with backslashes. In the mode NO_BACKSLASH_ESCAPES a value could end its own
 * quotes, and the rest of it would run as SQL. So every session sets the whole mode, whatever the server's default is.
 * `checkDatabase` checks it.
 */
const SQL_MODE = [
  'STRICT_TRANS_TABLES',
  'ERROR_FOR_DIVISION_BY_ZERO',
  'NO_ZERO_IN_DATE',
  'NO_ZERO_DATE',
  'NO_ENGINE_SUBSTITUTION',
].join(',');

/** MySQL's default cuts the result of GROUP_CONCAT at 1,024 bytes, and refuses a write that uses such a result. */
const JOINED_TEXT_BYTES_MAX = 16 * 1024 * 1024;

/**
 * A server may have other defaults. Single statements would then never be committed, updates would be refused, or lists
 * would be cut short. Only MySQL executes the comment: it would show the id counters as they were a day ago (IDS-1).
 */
const OWN_DEFAULTS = `SESSION autocommit = 1, SESSION completion_type = 'NO_CHAIN', SESSION sql_safe_updates = 0,
  SESSION sql_select_limit = 18446744073709551615, SESSION sql_big_selects = 1, SESSION sql_auto_is_null = 0,
  SESSION group_concat_max_len = ${JOINED_TEXT_BYTES_MAX}
  /*!80000 , SESSION information_schema_stats_expiry = 0 */`;

const NO_TIMEOUT = 0;

export interface DatabaseOptions {
  readonly databaseUrl: string;
  /** Null or undefined: no TLS. `ca` has trusted certificates in PEM; without it, those that Node trusts apply. */
  readonly databaseTls?: { readonly ca: string | undefined } | null;
  readonly poolMax: number;
  /** Seconds after which the server ends a silent session and releases its locks (ENG-12). Default: 25. */
  readonly waitTimeoutS?: number;
  /** Seconds that a statement waits for a locked row (ENG-12). Default: 2. */
  readonly lockWaitTimeoutS?: number;
  /** How long a statement may wait for the next byte from the server. Default: no limit. */
  readonly silenceMaxMs?: number;
  /** Set for processes that only run SQL statements. Without entities they start in a tenth of the time. */
  readonly entities?: readonly [];
  /**
   * For a running process (ENG-25): how many idle connections stay open, and who is told of a failed statement. Commands
   * keep none, because a restore would take them for other clients of the database.
   */
  readonly kept?: { readonly count: number; readonly onError: (error: unknown) => void };
}

export function mikroOrmOptions(options: DatabaseOptions) {
  return defineConfig({
    clientUrl: options.databaseUrl,
    entities: [...(options.entities ?? entities)],
    discovery: { warnWhenNoEntities: false },
    extensions: [Migrator],
    // Refuses to write a changed entity whose row was not locked first.
    subscribers: [lockedRowsOnly],
    // MikroORM checks that an UPDATE has found its row only if it sends each UPDATE separately.
    useBatchUpdates: false,
    charset: 'utf8mb4',
    collate: 'utf8mb4_bin',
    forceUtcTimezone: true,
    // No identity map is shared: every use gets its own fork of the entity manager (`src/store/transaction.ts`).
    allowGlobalContext: true,
    debug: false,
    pool: {
      min: Math.min(options.kept?.count ?? 0, options.poolMax),
      max: options.poolMax,
      idleTimeoutMillis: POOL_IDLE_TIMEOUT_MS,
    },
    driverOptions: {
      bigNumberStrings: true,
      connectTimeout: 10_000,
      enableKeepAlive: true,
      // Close free connections properly; otherwise the server counts them as aborted.
      gracefulEnd: true,
      queryFormat: skipFormatting,
      stream: socketFactory(options.silenceMaxMs ?? NO_TIMEOUT),
      ...(options.databaseTls ? { ssl: { ca: options.databaseTls.ca, verifyIdentity: true } } : {}),
    },
    onCreateConnection: (connection: unknown) => prepareConnection(connection as RawConnection, options),
    migrations: {
      migrationsList: migrations,
      tableName: 'schema_migration',
      snapshot: false,
      allOrNothing: false,
    },
  });
}

/**
 * MikroORM has already put the values into the text. Without this, the driver would search the whole text for further
 * placeholders.
 */
function skipFormatting(statement: string, values: readonly unknown[] | undefined): string {
  if (values !== undefined && values.length > 0)
    throw new Error('A statement has values that were not put into its text');
  return statement;
}

/** The argument that the driver passes to its `stream` option. */
interface DriverConnection {
  readonly config: { readonly host: string; readonly port: number };
}

/**
 * Closes the connection if the database sends nothing for `silenceMaxMs`. Its statement then fails, and the
 * pool opens a new connection.
 */
function socketFactory(silenceMaxMs: number) {
  return ({ config }: DriverConnection): Socket => {
    const socket = connect({ port: config.port, host: config.host, noDelay: true, keepAlive: true });
    // For an IP address the driver passes no name to TLS. Node then takes `_host` from the socket, or else "localhost".
    Object.assign(socket, { _host: config.host });
    return socket.setTimeout(silenceMaxMs, () => {
      const silence = new Error(`The database has said nothing for ${silenceMaxMs / 1000} s`);
      socket.destroy(Object.assign(silence, { code: 'ETIMEDOUT' }));
    });
  };
}

interface Query {
  readonly sql: string;
  readonly parameters: readonly unknown[];
}

/** The connection that the ORM's query layer passes to `onCreateConnection`. */
interface RawConnection {
  executeQuery(query: Query): Promise<unknown>;
  /** Closes the connection and removes it from the pool. The parameter is for ending a statement that still runs. */
  killSession(endStatement: () => Promise<void>): Promise<void>;
}

/** Matches SET, BEGIN and ROLLBACK, but not the rollback to a savepoint. */
const SESSION_STATEMENT = /^(SET|begin|rollback)\b(?! to\b)/;

/**
 * If the server refuses a session statement but keeps the connection open, the ORM's query layer never returns the
 * connection to the pool, and in the end the pool is empty. Closing the connection lets the pool open a new one.
 */
function watchFailedStatements(connection: RawConnection, { kept }: DatabaseOptions): void {
  const execute = connection.executeQuery.bind(connection);
  connection.executeQuery = async (query) => {
    try {
      return await execute(query);
    } catch (error) {
      kept?.onError(error);
      if (SESSION_STATEMENT.test(query.sql)) await connection.killSession(async () => {});
      throw error;
    }
  };
}

/** Runs once for each new connection, before its first use. The statements work in both MySQL and MariaDB. */
async function prepareConnection(connection: RawConnection, options: DatabaseOptions): Promise<void> {
  const { waitTimeoutS = WAIT_TIMEOUT_S, lockWaitTimeoutS = LOCK_WAIT_TIMEOUT_S } = options;
  const statements = [
    'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED',
    // A server may ignore the character set that the driver requests. In a character set such as GBK, an escaping
    // backslash can become part of the preceding character.
    // A statement waits no longer for a locked table than for a locked row. That includes migrations: while one waits
    // for its table, all later statements on the table wait behind it.
    `SET NAMES utf8mb4 COLLATE utf8mb4_unicode_ci, SESSION sql_mode = '${SQL_MODE}',
         SESSION time_zone = '+00:00', SESSION wait_timeout = ${waitTimeoutS},
         SESSION lock_wait_timeout = ${lockWaitTimeoutS}, SESSION innodb_lock_wait_timeout = ${lockWaitTimeoutS},
         ${OWN_DEFAULTS}`,
  ];
  watchFailedStatements(connection, options);
  for (const sql of statements) await connection.executeQuery({ sql, parameters: [] });
}
