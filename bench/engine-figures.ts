/**
 * The fields of `--json` that describe the engine: the push beside plain upserts, a small push, an idle cluster, and
 * tasks that do nothing. Programs read them, so they keep their names.
 */
import { randomBytes } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { readLocalConfig } from '../config/local-config.ts';
import { openRedis } from '../src/engine/leases/redis.ts';
import { type Cost, measureCost } from './cost.ts';
import { measureBullMq, measureEngine } from './empty-tasks.ts';
import { type BenchPartner, EARLIER_MONTHS } from './push-data.ts';
import { MEASURES, type PushSpeed, pushAll } from './push-speed.ts';
import type { BenchServer, Servers } from './server.ts';
import { type Spread, spreadOf } from './spread.ts';

const SMALL_PUSHES = 12;
const IDLE_PARTNERS = 200;
const IDLE_MS = 10_000;
/** For each partner. */
const EMPTY_TASKS = 500;

/** Stops the server, because no other worker may take the empty tasks. */
export async function measureEngineFigures(
  server: BenchServer,
  servers: Servers,
  partners: readonly BenchPartner[],
  speed: PushSpeed,
) {
  const smallPushMs = await measureSmallPushes(server, partners[0]!);
  const idle = await measureIdle(server);
  const memoryMb = Math.round((await server.readUsage()).peakMemoryMb);
  await server.stop();
  return {
    stations: speed.stations,
    rounds: speed.rounds.length,
    measures: measuresOf(speed),
    smallPushMs,
    idle,
    memoryMb,
    emptyTasks: await measureEmptyTasks(server, servers, partners),
    // The companies' months show these.
    growth: null,
    inspection: null,
    poll: null,
  };
}

function measuresOf({ stations, rounds }: PushSpeed) {
  return MEASURES.map((measure) => {
    const perStation = (name: keyof Cost) =>
      spreadOf(rounds.map((one) => one[measure][name])).median / stations;
    return {
      kind: 'month-end',
      measure,
      stationsPerSecond: spreadOf(rounds.map((one) => (stations * 1000) / one[measure].tookMs)),
      toUpsert: spreadOf(rounds.map((one) => one.upsert.tookMs / one[measure].tookMs)),
      perStation: {
        nodeMs: perStation('nodeMs'),
        mysqlMs: perStation('mysqlMs'),
        statements: perStation('statements'),
        commits: perStation('commits'),
        binaryLogKb: perStation('binaryLogBytes') / 1024,
      },
    };
  });
}

async function measureSmallPushes(server: BenchServer, partner: BenchPartner): Promise<Spread> {
  const one = { ...partner, stationNos: partner.stationNos.slice(0, 1) };
  const durationsMs: number[] = [];
  for (const month of EARLIER_MONTHS.slice(0, SMALL_PUSHES))
    durationsMs.push((await pushAll(server, [one], [month])).tookMs);
  return spreadOf(durationsMs);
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
