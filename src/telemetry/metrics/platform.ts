/**
 * Metrics about the servers that a process uses: whether MySQL and Redis answer, and how many database connections are
 * in use.
 */
import type { Registry } from 'prom-client';
import type { DiskReader } from '../disk.ts';
import { gaugeAtScrape } from './gauges.ts';

export interface PoolFigures {
  readonly used: number;
  readonly free: number;
  readonly max: number;
  /** Requests and tasks that wait for a connection. */
  readonly waiting: number;
}

export interface PlatformMetricsOptions {
  readonly isDatabaseUp: () => Promise<boolean>;
  readonly isRedisUp: () => Promise<boolean>;
  readonly readDisk?: DiskReader | undefined;
  readonly readPool: () => Promise<PoolFigures>;
}

/** Each gauge is read when Prometheus scrapes it, and returns one `[value, labels]` for each of its series. */
export function registerPlatform(registry: Registry, options: PlatformMetricsOptions): void {
  const upOrDown = (name: string, help: string, isUp: () => Promise<boolean>) =>
    gaugeAtScrape(registry, { name, help }, async () => [[(await isUp()) ? 1 : 0]]);
  upOrDown(
    'rooftally_database_up',
    '1 if the database answers this process within a second and takes writes',
    options.isDatabaseUp,
  );
  upOrDown(
    'rooftally_redis_up',
    '1 if Redis answers this process within a second and takes writes',
    options.isRedisUp,
  );
  gaugeAtScrape(
    registry,
    {
      name: 'rooftally_disk_free_bytes',
      help: 'Free space on the disk of the embedded MySQL; missing with your own MySQL',
    },
    () => {
      const space = options.readDisk?.();
      return space == null ? [] : [[space.freeBytes]];
    },
  );
  gaugeAtScrape(
    registry,
    {
      name: 'rooftally_database_connections',
      help: 'Database connections of this process',
      labelNames: ['state'],
    },
    async () => {
      const { used, free } = await options.readPool();
      return [
        [used, { state: 'used' }],
        [free, { state: 'free' }],
      ];
    },
  );
  gaugeAtScrape(
    registry,
    {
      name: 'rooftally_database_connections_max',
      help: 'Database connections that this process may have (ROOFTALLY_DATABASE_POOL)',
    },
    async () => [[(await options.readPool()).max]],
  );
  gaugeAtScrape(
    registry,
    {
      name: 'rooftally_database_connection_waits',
      help: 'Statements and transactions that wait for a free database connection',
    },
    async () => [[(await options.readPool()).waiting]],
  );
}
