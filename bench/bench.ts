/**
 * The benchmark: the speed of a push beside plain upserts, and then the whole month of companies of several sizes. Each
 * part has a new database and a new server process. Compare ratios and rows read, because times depend on the machine.
 */
import { AS, sql } from '../src/store/statement.ts';
import type { Store } from '../src/store/store.ts';
import { START_TIME } from './company.ts';
import { measureEngineFigures } from './engine-figures.ts';
import { type CompanyOptions, measureCompany } from './measure-company.ts';
import { makeBenchPartners } from './push-data.ts';
import { measurePushSpeed, warmUp } from './push-speed.ts';
import { pushSpeedText } from './report.ts';
import type { BenchResult, CompanyResult, Durability } from './results.ts';
import { type BenchServer, type Servers, withServer } from './server.ts';

const PUSHING_PARTNERS = 4;

export interface BenchOptions extends Servers, CompanyOptions {
  readonly databaseVersion: string;
  readonly pushStations: number;
  readonly pushRounds: number;
}

export async function runBench(options: BenchOptions): Promise<BenchResult> {
  const { pushStations, pushRounds, json, report } = options;
  let settings: Settings | undefined;
  const onServer = <Result>(work: (server: BenchServer) => Promise<Result>, servers: Servers = options) =>
    withServer(servers, async (server) => {
      if (settings === undefined) {
        settings = await readSettings(server.store);
        report(`${options.databaseVersion}, ${settings.text}`);
      }
      return work(server);
    });
  const measurePush = async (server: BenchServer) => {
    const partners = await makeBenchPartners(server.store, PUSHING_PARTNERS, pushStations / PUSHING_PARTNERS);
    await warmUp(server, partners);
    const pushSpeed = await measurePushSpeed(server, partners, 'month-end', {
      rounds: pushRounds,
      stages: json,
    });
    report(...pushSpeedText(pushSpeed));
    const engine = json ? await measureEngineFigures(server, options, partners, pushRounds) : null;
    return { pushSpeed, engine };
  };
  const ofPush = pushRounds === 0 ? { pushSpeed: null, engine: null } : await onServer(measurePush);
  const companies: CompanyResult[] = [];
  for (const roofs of options.months === 0 ? [] : options.roofs)
    companies.push(
      await onServer((server) => measureCompany(server, roofs, options), {
        ...options,
        startTime: START_TIME,
      }),
    );
  return {
    database: options.databaseVersion,
    settings: settings?.text ?? '',
    durability: settings?.durability ?? null,
    ...ofPush,
    companies,
  };
}

interface Settings {
  readonly text: string;
  readonly durability: Durability;
}

async function readSettings(store: Store): Promise<Settings> {
  const { binaryLog, syncBinlog, flushLog, poolBytes } = await store.one(
    sql`SELECT @@log_bin ${AS.text('binaryLog')}, @@sync_binlog ${AS.text('syncBinlog')},
               @@innodb_flush_log_at_trx_commit ${AS.text('flushLog')},
               @@innodb_buffer_pool_size ${AS.text('poolBytes')}`,
  );
  const durability = {
    binaryLog: Number(binaryLog) === 1,
    syncBinlog: String(syncBinlog),
    flushLogAtCommit: String(flushLog),
  };
  const text = [
    durability.binaryLog ? `binary log, sync_binlog=${syncBinlog}` : 'no binary log',
    `innodb_flush_log_at_trx_commit=${flushLog}`,
    `buffer pool ${Number(poolBytes) / 2 ** 20} MB`,
  ].join(', ');
  return { text, durability };
}
