/** `--peers`: the task engine beside other job engines, and the delays of real pushes. */
import { type CrashFigures, pushWithCrash } from '../crash.ts';
import { type Servers, withServer } from '../server.ts';
import { type Comparison, type ComparisonSize, compareEngines } from './compare-engines.ts';
import type { EngineKey } from './engine-keys.ts';
import { measureSmallPushes, type SmallPushFigures, type SmallPushSize } from './small-pushes.ts';
import type { PeerServers } from './test-beds.ts';

export interface PeersSize {
  readonly engines: ComparisonSize;
  readonly smallPushes: SmallPushSize;
  readonly killedStations: number;
}

export const PEER_SIZES = {
  quick: {
    engines: {
      rounds: 1,
      tasks: 2_000,
      idleProbes: 40,
      backlog: 1_000,
      backlogProbes: 8,
      recoveryWaitMs: 35_000,
    },
    smallPushes: { warmUps: 20, pushes: 20 },
    killedStations: 1_000,
  },
  full: {
    engines: {
      rounds: 3,
      tasks: 20_000,
      idleProbes: 200,
      backlog: 4_000,
      backlogProbes: 25,
      recoveryWaitMs: 90_000,
    },
    smallPushes: { warmUps: 100, pushes: 100 },
    killedStations: 2_000,
  },
} satisfies Record<string, PeersSize>;

export interface PeersOptions extends PeerServers {
  readonly databaseVersion: string;
  readonly redisVersion: string;
  /** Null: engines and pushes. `recovery` is the last part of `engines`. */
  readonly only: 'engines' | 'recovery' | 'pushes' | null;
  readonly engines: readonly EngineKey[];
  readonly size: PeersSize;
  readonly log: (line: string) => void;
}

/** A part that was left out is null. */
export interface PeersResult {
  readonly database: string;
  readonly redis: string;
  readonly engines: Comparison | null;
  readonly smallPushes: SmallPushFigures | null;
  readonly killedPush: (CrashFigures & { readonly stations: number }) | null;
}

export async function measurePeers(options: PeersOptions): Promise<PeersResult> {
  const { databaseUrl, redisUrl, only, size, log } = options;
  const versions = { database: options.databaseVersion, redis: options.redisVersion };
  const comparison = {
    engines: options.engines,
    isOnlyRecovery: only === 'recovery',
    size: size.engines,
    log,
  };
  const engines = only === 'pushes' ? null : await compareEngines(options, comparison);
  if (only === 'engines' || only === 'recovery')
    return { ...versions, engines, smallPushes: null, killedPush: null };
  log('pushes of one bill');
  const smallPushes = await measureSmallPushes({ databaseUrl, redisUrl }, size.smallPushes);
  log('a push whose worker is killed');
  const killedPush = await measureKilledPush({ databaseUrl, redisUrl }, size.killedStations);
  return { ...versions, engines, smallPushes, killedPush };
}

/** A second worker runs from the beginning, so that the start of a process is not part of the recovery. */
function measureKilledPush(servers: Servers, stations: number): Promise<PeersResult['killedPush']> {
  return withServer({ ...servers, roles: ['api'] }, async (server) => {
    const [, ...workers] = await Promise.all([
      server.startScheduler(),
      server.startWorker(),
      server.startWorker(),
    ]);
    const { figures } = await pushWithCrash(server, { roofs: stations, workers, claimedMin: stations / 2 });
    return { stations, ...figures };
  });
}
