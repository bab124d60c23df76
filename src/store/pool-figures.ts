/** How many connections a store has, and how much work waits for one. */
import type { PoolFigures } from '../telemetry/metrics/platform.ts';
import type { Store } from './store.ts';

/** The driver offers the figures of its connection pool only through these internal members. */
interface Pool {
  readonly config: { readonly connectionLimit: number };
  readonly _allConnections: { readonly length: number };
  readonly _freeConnections: { readonly length: number };
  readonly _connectionQueue: { readonly length: number };
}

export async function readPoolFigures({ orm }: Store): Promise<PoolFigures> {
  const pool = (await orm.driver.getConnection().getNativeClient()) as unknown as Pool;
  const free = pool._freeConnections.length;
  return {
    free,
    used: pool._allConnections.length - free,
    max: pool.config.connectionLimit,
    waiting: pool._connectionQueue.length,
  };
}
