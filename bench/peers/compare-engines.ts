/** Measures the contenders in turn, in several rounds of one run. Only the figures of one run can be compared. */
import type { StageName } from '../../src/domain/tasks/stage.ts';
import { spreadOf } from '../spread.ts';
import { bullMq } from './bullmq.ts';
import { type BenchTask, type Contender, TENANTS_MAX, tenantsUpTo } from './contender.ts';
import { CONTENDERS } from './contenders.ts';
import type { EngineKey } from './engine-keys.ts';
import { transactionalPgBoss } from './pg-boss.ts';
import { measureRecoveries, type Recovery } from './recovery.ts';
import { rooftally } from './rooftally.ts';
import { measureIdleLatency, measureSmallTenant, measureThroughput } from './speed.ts';
import { openTestBeds, type PeerServers, type TestBed } from './test-beds.ts';

/** For each tenant. */
const EMPTY_TASKS = 500;

export interface ComparisonSize {
  readonly rounds: number;
  readonly tasks: number;
  readonly idleProbes: number;
  readonly backlog: number;
  readonly backlogProbes: number;
  readonly recoveryWaitMs: number;
}

interface Round {
  readonly tasksPerSecond: number;
  readonly idleMs: number;
  readonly idleP99Ms: number;
  readonly smallTenantMs: number;
}

/** The medians of the rounds. */
export interface Speed extends Round {
  readonly rounds: readonly Round[];
}

export interface ContenderResult {
  readonly name: string;
  /** Null if only the recovery was measured. */
  readonly speed: Speed | null;
  readonly afterKill: Recovery;
  readonly afterFreeze: Recovery;
  readonly defaultRecovery: string;
}

export interface Comparison {
  readonly size: ComparisonSize;
  /** Its version and durability. */
  readonly postgres: string | null;
  readonly contenders: readonly ContenderResult[];
  /** Rooftally's median idle latency divided by that of transactional pg-boss. */
  readonly idleRatio: number | null;
}

export interface ComparisonOptions {
  readonly engines: readonly EngineKey[];
  readonly isOnlyRecovery: boolean;
  readonly size: ComparisonSize;
  readonly log: (line: string) => void;
}

export async function compareEngines(servers: PeerServers, options: ComparisonOptions): Promise<Comparison> {
  const { engines, isOnlyRecovery, size, log } = options;
  const chosen = CONTENDERS.filter(({ key }) => engines.includes(key));
  const speeds = isOnlyRecovery ? [] : await measureSpeeds(servers, chosen, options);
  const waitMaxMs = size.recoveryWaitMs;
  log(`killing a worker of each engine, and waiting up to ${waitMaxMs / 1000} s`);
  const killed = await measureRecoveries(servers, chosen, { fault: 'kill', waitMaxMs });
  log(`freezing a worker of each engine, and waiting up to ${waitMaxMs / 1000} s`);
  const frozen = await measureRecoveries(servers, chosen, { fault: 'freeze', waitMaxMs });
  const contenders = chosen.map(({ name, defaultRecovery }, index) => ({
    name,
    speed: speeds[index] ?? null,
    afterKill: killed.recoveries[index]!,
    afterFreeze: frozen.recoveries[index]!,
    defaultRecovery,
  }));
  const [own, peer] = [rooftally, transactionalPgBoss].map((one) => speeds[chosen.indexOf(one)]);
  const idleRatio = own === undefined || peer === undefined ? null : own.idleMs / peer.idleMs;
  return { size, postgres: killed.postgres, contenders, idleRatio };
}

async function measureSpeeds(
  servers: PeerServers,
  contenders: readonly Contender[],
  { size, log }: ComparisonOptions,
): Promise<Speed[]> {
  await using cleanups = new AsyncDisposableStack();
  const { beds } = await openTestBeds(servers, contenders, cleanups);
  log('warming up');
  for (const bed of beds) {
    await measureThroughput(bed, [backlogOf(bed, size.tasks / 4)]);
    await measureIdleLatency(bed, size.idleProbes);
  }
  const rounds = beds.map((): Round[] => []);
  for (let round = 0; round < size.rounds; round++)
    for (const turn of beds.keys()) {
      // Each round begins with another contender.
      const index = (round + turn) % beds.length;
      log(`round ${round + 1}: ${contenders[index]!.name}`);
      rounds[index]!.push(await measureRound(beds[index]!, size));
    }
  return rounds.map((ofOne) => ({ ...mediansOf(ofOne), rounds: ofOne }));
}

async function measureRound(bed: TestBed, size: ComparisonSize): Promise<Round> {
  return {
    tasksPerSecond: await measureThroughput(bed, [backlogOf(bed, size.tasks)]),
    ...(await measureIdleLatency(bed, size.idleProbes)),
    smallTenantMs: await measureSmallTenant(bed, size.backlog, size.backlogProbes),
  };
}

function backlogOf(bed: TestBed, tasks: number): BenchTask[] {
  return bed.makeTasks(Math.ceil(tasks * (bed.contender.throughputShare ?? 1)), 'plain');
}

function mediansOf(rounds: readonly Round[]): Round {
  const medianOf = (name: keyof Round) => spreadOf(rounds.map((round) => round[name])).median;
  return {
    tasksPerSecond: medianOf('tasksPerSecond'),
    idleMs: medianOf('idleMs'),
    idleP99Ms: medianOf('idleP99Ms'),
    smallTenantMs: medianOf('smallTenantMs'),
  };
}

/** The field `emptyTasks` of `--json`: how many tasks that do nothing end in a second. */
export async function measureEmptyTasks(servers: Omit<PeerServers, 'postgresUrl'>) {
  await using cleanups = new AsyncDisposableStack();
  const { beds } = await openTestBeds({ ...servers, postgresUrl: null }, [rooftally, bullMq], cleanups);
  const measure = async (bed: TestBed, stage?: StageName) => {
    const backlogs = tenantsUpTo(TENANTS_MAX).map((tenant) => bed.makeTasks(EMPTY_TASKS, 'empty', tenant));
    return Math.round(await measureThroughput(bed, backlogs, stage));
  };
  // The new processes have not run their engine's code yet.
  for (const bed of beds) await measure(bed);
  const [own, plain] = beds as [TestBed, TestBed];
  // `account-shard` claims its tasks one by one.
  return {
    batches: await measure(own),
    single: await measure(own, 'account-shard'),
    bullMq: await measure(plain),
  };
}
