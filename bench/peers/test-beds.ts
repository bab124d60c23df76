/** Gives each contender a producer, a worker process and the table for its rows, in databases that are dropped afterwards. */
import { createDatabase, type Servers } from '../server.ts';
import type { Addresses, BenchTask, Contender, Producer } from './contender.ts';
import { connect, createPostgresDatabase, type Database } from './databases.ts';
import { createEffectTable } from './effects.ts';
import { forkWorker, type WorkerProcess } from './worker.ts';

export interface PeerServers extends Pick<Servers, 'databaseUrl' | 'redisUrl'> {
  readonly postgresUrl: string | null;
}

export interface TestBed {
  readonly contender: Contender;
  readonly database: Database;
  readonly producer: Producer;
  readonly worker: WorkerProcess;
  forkWorker(): Promise<WorkerProcess>;
  /** Their numbers are consecutive. */
  makeTasks(count: number, kind: BenchTask['kind'], tenant?: number): BenchTask[];
}

export async function openTestBeds(
  servers: PeerServers,
  contenders: readonly Contender[],
  cleanups: AsyncDisposableStack,
): Promise<{ readonly beds: TestBed[]; readonly postgres: string | null }> {
  const { name, databaseUrl } = await createDatabase(servers.databaseUrl, cleanups);
  const postgres = contenders.some(({ database }) => database === 'postgres')
    ? await createPostgresDatabase(servers.postgresUrl!, name, cleanups)
    : null;
  const addresses: Addresses = {
    databaseUrl,
    redisUrl: servers.redisUrl,
    redisPrefix: name.replaceAll('_', '-'),
    postgresUrl: postgres?.url ?? null,
  };
  let lastNumber = 0;
  const makeTasks: TestBed['makeTasks'] = (count, kind, tenant = 1) =>
    Array.from({ length: count }, () => ({ number: ++lastNumber, tenant, kind }));
  const beds: TestBed[] = [];
  for (const contender of contenders) {
    const producer = await contender.openProducer(addresses, cleanups);
    const database = connect(addresses, contender.database, cleanups);
    await createEffectTable(database);
    const fork = () => forkWorker(contender, addresses, cleanups);
    beds.push({ contender, database, producer, worker: await fork(), forkWorker: fork, makeTasks });
  }
  return { beds, postgres: postgres?.description ?? null };
}
