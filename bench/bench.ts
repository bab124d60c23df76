/**
 * The benchmark: the speed of a push beside plain upserts, and then the whole month of companies of several sizes. Each
 * part has a new database and a new server process. Compare ratios and rows read, because times depend on the machine.
 */
import { AS, sql } from '../src/store/statement.ts';
import type { Store } from '../src/store/transaction.ts';
import { measureCompanyFigures } from './company-figures.ts';
import { monthAt } from './company-files.ts';
import { measureCost, readDatabaseBytes, takeCostliestStatements } from './cost.ts';
import { measureEngineFigures } from './engine-figures.ts';
import { addStations, runMonth, type Watcher } from './month.ts';
import { makeBenchPartners } from './push-data.ts';
import { measurePushSpeed, warmUp } from './push-speed.ts';
import { listRareWork } from './rare-work.ts';
import { companyEndText, monthEndText, pushSpeedText, stepHeadText, stepText } from './report.ts';
import type {
  BenchResult,
  CompanyResult,
  Durability,
  MonthResult,
  PageResult,
  StepResult,
} from './results.ts';
import { type BenchServer, type Servers, withServer } from './server.ts';

const PUSHING_PARTNERS = 4;

export interface BenchOptions extends Servers {
  readonly databaseVersion: string;
  /** The sizes of the companies. */
  readonly roofs: readonly number[];
  readonly months: number;
  readonly pushStations: number;
  readonly pushRounds: number;
  /** Measures the figures that only the JSON has too. */
  readonly json: boolean;
  /** Measures inspection rules and monitoring figures too, after each company's last month. */
  readonly inspection: boolean;
  /** Prints the costliest statements of each step and the cost of each page, outside the report. */
  readonly digests: boolean;
  /** Gets each line of the report as soon as it is measured. */
  readonly report: (...lines: readonly string[]) => void;
  readonly log: (line: string) => void;
}

export async function runBench(options: BenchOptions): Promise<BenchResult> {
  const { pushStations, pushRounds, json, report } = options;
  let settings: Settings | undefined;
  const onServer = <Result>(work: (server: BenchServer) => Promise<Result>) =>
    withServer(options, async (server) => {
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
    companies.push(await onServer((server) => measureCompany(server, roofs, options)));
  return {
    database: options.databaseVersion,
    durability: settings?.durability ?? null,
    ...ofPush,
    companies,
  };
}

async function measureCompany(
  server: BenchServer,
  roofs: number,
  options: BenchOptions,
): Promise<CompanyResult> {
  const { api, store } = server;
  const company = { api, db: store, roofs };
  const { report } = options;

  report(...stepHeadText(roofs, 'set-up'));
  const setUp = watch(server, roofs, options);
  await addStations(company, setUp);

  const months: MonthResult[] = [];
  let lastPushId = '';
  for (let index = 0; index < options.months; index++) {
    const month = monthAt(index);
    report(...stepHeadText(roofs, `month ${index + 1}`));
    const bytesBefore = await readDatabaseBytes(store);
    const watcher = watch(server, roofs, options);
    lastPushId = await runMonth(company, month, watcher);
    const addedBytes = (await readDatabaseBytes(store)) - bytesBefore;
    months.push({ month, steps: watcher.stepResults, pages: watcher.pageResults, addedBytes });
    report(...monthEndText(roofs, months.at(-1)!));
  }

  const rare = watch(server, roofs, options);
  if (options.inspection) {
    report(...stepHeadText(roofs, 'rare work'));
    for (const { name, run } of await listRareWork(store)) await rare.step(name, run);
  }
  const hasFigures = options.json && roofs === Math.max(...options.roofs);
  const result = {
    roofs,
    stations: setUp.stepResults[0]!,
    months,
    rareWork: rare.stepResults,
    databaseBytes: await readDatabaseBytes(store),
    peakMemoryMb: (await server.readUsage()).peakMemoryMb,
    figures: hasFigures ? await measureCompanyFigures(server, roofs, options.months, lastPushId) : null,
  };
  report(...companyEndText(result));
  return result;
}

/** Measures steps and pages, and keeps their results. */
function watch(server: BenchServer, roofs: number, { digests, report, log }: BenchOptions) {
  const stepResults: StepResult[] = [];
  const pageResults: PageResult[] = [];
  const watcher: Watcher = {
    async step(name, work) {
      if (digests) await takeCostliestStatements(server.store);
      stepResults.push({ name, cost: await measureCost(server, work) });
      report(stepText(roofs, stepResults.at(-1)!));
      if (digests) for (const line of await takeCostliestStatements(server.store)) log(line);
    },
    async pages(after, paths) {
      for (const path of paths) {
        const cost = await measureCost(server, () => server.api.text('GET', path));
        pageResults.push({ path, after, cost });
        if (digests) log(`    page: ${Math.round(cost.tookMs)} ms, ${cost.rowsRead} rows read: ${path}`);
      }
    },
  };
  return { ...watcher, stepResults, pageResults };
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
