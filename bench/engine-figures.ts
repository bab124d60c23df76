/** Measurements that only `--json` has: corrections, a small push, an idle cluster, and tasks that do nothing. */
import { randomBytes } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { readLocalConfig } from '../config/local-config.ts';
import { openRedis } from '../src/engine/leases/redis.ts';
import { measureCost } from './cost.ts';
import { measureBullMq, measureEngine } from './empty-tasks.ts';
import { type BenchPartner, billsOf } from './push-data.ts';
import { measurePushSpeed, pushAll } from './push-speed.ts';
import type { BenchServer, Servers } from './server.ts';

const SMALL_PUSHES = 12;
const IDLE_PARTNERS = 200;
const IDLE_MS = 10_000;
/** For each partner. */
const EMPTY_TASKS = 500;

export type EngineFigures = Awaited<ReturnType<typeof measureEngineFigures>>;

/** Stops the server, because no other worker may take the empty tasks. */
export async function measureEngineFigures(
  server: BenchServer,
  servers: Servers,
  partners: readonly BenchPartner[],
  rounds: number,
) {
  const corrections = await measurePushSpeed(server, partners, 'correction', { rounds, stages: true });
  const smallPushesMs = await measureSmallPushes(server, partners[0]!);
  const idle = await measureIdle(server);
  const { peakMemoryMb } = await server.call('readUsage');
  await server.stop();
  const emptyTasks = await measureEmptyTasks(server, servers, partners);
  return { corrections, smallPushesMs, idle, peakMemoryMb, emptyTasks };
}

async function measureSmallPushes(server: BenchServer, partner: BenchPartner): Promise<number[]> {
  const durationsMs: number[] = [];
  for (const stationNo of partner.stationNos.slice(0, SMALL_PUSHES)) {
    const one = { ...partner, stationNos: [stationNo] };
    durationsMs.push((await pushAll(server, [one], billsOf('month-end', 0))).tookMs);
  }
  return durationsMs;
}

async function measureIdle(server: BenchServer) {
  for (let index = 1; index <= IDLE_PARTNERS; index++)
    await server.api.post('/partners', {
      partnerOrgId: String(index),
      orgCode: `IDLE${index}`,
      name: `Idle ${index}`,
      paymentFlow: 'ENABLED',
    });
  const { mysqlMs, tookMs } = await measureCost(server, () => pause(IDLE_MS));
  return { partners: IDLE_PARTNERS, mysqlShare: mysqlMs / tookMs };
}

async function measureEmptyTasks(
  { store }: BenchServer,
  servers: Servers,
  partners: readonly BenchPartner[],
) {
  const overrides = { DATABASE_URL: servers.databaseUrl, REDIS_URL: servers.redisUrl };
  const config = readLocalConfig({ defaults: {}, overrides });
  const [redis, blockingRedis] = [openRedis(config, () => {}), openRedis(config, () => {}, 'blocking')];
  const prefix = `{bench-${randomBytes(4).toString('hex')}}`;
  const partnerOrgIds = partners.map(({ partnerOrgId }) => partnerOrgId);
  const work = { store, redis, blockingRedis, prefix, partnerOrgIds, tasks: EMPTY_TASKS };
  try {
    // This process has not run the engine's code yet.
    await measureEngine('bill-snapshot', work);
    // `bill-snapshot` claims its tasks in batches, and `account-shard` one by one.
    return {
      batches: await measureEngine('bill-snapshot', work),
      single: await measureEngine('account-shard', work),
      bullMq: await measureBullMq(work, partners.length * EMPTY_TASKS),
    };
  } finally {
    redis.disconnect();
    blockingRedis.disconnect();
  }
}
