/** Plain connections to MySQL and PostgreSQL, so that no peer pays for Rooftally's data layer. */
import { createPool } from 'mysql2/promise';
import { type Addresses, type Contender, POOL_MAX } from './contender.ts';
import { loadPackage } from './packages.ts';

/** Runs one statement in a transaction of its own. */
export type Database = (text: string) => Promise<Record<string, unknown>[]>;

interface PostgresPool {
  query(text: string): Promise<{ rows: Record<string, unknown>[] }>;
  on(event: 'error', listener: () => void): void;
  on(event: 'connect', listener: (client: Pick<PostgresPool, 'on'>) => void): void;
  end(): Promise<void>;
}

export function connect(
  { databaseUrl, postgresUrl }: Addresses,
  database: Contender['database'],
  cleanups: AsyncDisposableStack,
): Database {
  if (database === 'postgres') return connectPostgres(postgresUrl!, cleanups);
  const pool = createPool({ uri: databaseUrl, connectionLimit: POOL_MAX });
  cleanups.defer(() => pool.end());
  return async (text) => (await pool.query(text))[0] as Record<string, unknown>[];
}

/** Creates an empty database on the given server. `cleanups` drops it. */
export async function createPostgresDatabase(
  serverUrl: string,
  name: string,
  cleanups: AsyncDisposableStack,
) {
  const given = connectPostgres(serverUrl, cleanups);
  const [settings] = await given(
    `SELECT current_setting('server_version') AS release_no, current_setting('fsync') AS syncs,
            current_setting('synchronous_commit') AS waits`,
  );
  await given(`CREATE DATABASE ${name}`);
  // The server may not have noticed yet that a killed worker is gone.
  cleanups.defer(async () => void (await given(`DROP DATABASE ${name} WITH (FORCE)`)));
  return {
    url: Object.assign(new URL(serverUrl), { pathname: `/${name}` }).href,
    description: `PostgreSQL ${settings!.release_no}, fsync=${settings!.syncs}, synchronous_commit=${settings!.waits}`,
  };
}

function connectPostgres(connectionString: string, cleanups: AsyncDisposableStack): Database {
  const pool = openPostgresPool(connectionString, cleanups);
  return async (text) => (await pool.query(text)).rows;
}

export function openPostgresPool(connectionString: string, cleanups: AsyncDisposableStack): PostgresPool {
  const { Pool } = loadPackage<{ Pool: new (options: object) => PostgresPool }>('pg');
  const pool = new Pool({ connectionString, max: POOL_MAX, idleTimeoutMillis: 0 });
  // The pool replaces an idle connection that breaks. A statement reports its own error.
  pool.on('error', () => {});
  pool.on('connect', (client) => client.on('error', () => {}));
  cleanups.defer(() => pool.end());
  return pool;
}
