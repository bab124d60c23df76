/** Measures one company: its set-up, its first months, and with a history the month after it. */
import { type Company, setUpCompany, type Watcher } from './company.ts';
import { measureCompanyFigures } from './company-figures.ts';
import { monthAt } from './company-files.ts';
import { type Cost, measureCost, readDatabaseBytes, sumCosts, takeCostliestStatements } from './cost.ts';
import { loadMonths } from './history.ts';
import { closeMonth, payMonth, runMonth } from './month.ts';
import { companyEndText, jobsText, monthEndText, PAGE_MS_MAX, stepHeadText, stepText } from './report.ts';
import type { CompanyResult, MonthResult, OldCompanyResult, PageResult, StepResult } from './results.ts';
import { watchJobs } from './scheduled-jobs.ts';
import type { BenchServer } from './server.ts';

/** The last months of a history are run, because the rows of their pushes and imports would still be there. */
const MONTHS_RUN_AT_END = 4;

export interface CompanyOptions {
  /** The sizes of the companies. */
  readonly roofs: readonly number[];
  readonly months: number;
  /** With more than 0, one further month is measured after so many paid ones, with the scheduled jobs. */
  readonly history: number;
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

type Measuring = CompanyOptions & { readonly server: BenchServer; readonly size: number };

export async function measureCompany(
  server: BenchServer,
  roofs: number,
  options: CompanyOptions,
): Promise<CompanyResult> {
  const { report } = options;
  const measuring = { ...options, server, size: roofs };
  const setUp = watch(measuring, 'set-up');
  const company = await setUpCompany(server, roofs, setUp);

  const months: MonthResult[] = [];
  let rareWork: StepResult[] = [];
  for (let index = 0; index < options.months; index++) {
    const whenPaid = async () => {
      if (index < options.months - 1) return;
      if (options.inspection) rareWork = await measureRareWork(measuring);
      // Its memory counts towards the peak.
      await server.call('runJob', 'inspect');
    };
    months.push(await measureMonth(measuring, company, index, { whenPaid }));
  }
  const old = options.history === 0 ? null : await measureOldCompany(measuring, company);
  const hasFigures = options.json && roofs === Math.max(...options.roofs);
  const result = {
    roofs,
    stations: setUp.stepResults[0]!,
    payees: setUp.stepResults[1]!,
    months,
    old,
    rareWork,
    databaseBytes: await readDatabaseBytes(server.store),
    peakMemoryMb: (await server.call('readUsage')).peakMemoryMb,
    figures: hasFigures
      ? await measureCompanyFigures(company, old === null ? options.months : old.history + 1)
      : null,
  };
  report(...companyEndText(result));
  return result;
}

interface MonthHooks {
  readonly afterStep?: () => Promise<void>;
  readonly whenPaid: () => Promise<void>;
}

async function measureMonth(
  measuring: Measuring,
  company: Company,
  index: number,
  { afterStep, whenPaid }: MonthHooks,
): Promise<MonthResult> {
  const { server, size, report } = measuring;
  const bytesBefore = await readDatabaseBytes(server.store);
  const watcher = watch(measuring, `month ${index + 1}`, afterStep);
  const paid = await payMonth(company, index, watcher);
  await whenPaid();
  await closeMonth(company, paid, watcher);
  const addedBytes = (await readDatabaseBytes(server.store)) - bytesBefore;
  const month = { month: monthAt(index), steps: watcher.stepResults, pages: watcher.pageResults, addedBytes };
  report(...monthEndText(size, month));
  return month;
}

async function measureOldCompany(measuring: Measuring, company: Company): Promise<OldCompanyResult> {
  const { server, size, months, history, report, log } = measuring;
  const loaded = Math.max(0, history - months - MONTHS_RUN_AT_END);
  log(`\nloading ${loaded} months`);
  const { tookMs: loadMs } = await measureCost(server, () => loadMonths(company, months - 1, loaded));
  for (let index = months + loaded; index < history; index++) {
    log(`running month ${index + 1}`);
    await runMonth(company, index);
  }
  log('the scheduled jobs catch up');
  await (await watchJobs(server)).afterStep();
  const jobs = await watchJobs(server);
  const month = await measureMonth(measuring, company, history, {
    afterStep: jobs.afterStep,
    whenPaid: () => jobs.passMonth(monthAt(history + 1)),
  });
  const verify = await measureCost(server, () => server.call('verify'));
  const result = { history, loadMs, month, jobs: jobs.results, verify };
  report(...jobsText(size, result));
  return result;
}

async function measureRareWork(measuring: Measuring): Promise<StepResult[]> {
  const { call } = measuring.server;
  const rare = watch(measuring, 'rare work');
  for (const name of await call('listRareWork'))
    await rare.step(name, [{ run: () => call('runRareWork', name) }]);
  return rare.stepResults;
}

/** Measures steps and pages, and keeps their results. */
function watch(
  { server, size, digests, report, log }: Measuring,
  title: string,
  afterStep?: () => Promise<void>,
) {
  const stepResults: StepResult[] = [];
  const pageResults: PageResult[] = [];
  report(...stepHeadText(size, title));
  const watcher: Watcher = {
    async step(name, parts) {
      if (digests) await takeCostliestStatements(server.store);
      const costs: [string, Cost][] = [];
      for (const { basis = '', run } of parts) costs.push([basis, await measureCost(server, run)]);
      const rowsByBasis = Object.fromEntries(costs.map(([basis, cost]) => [basis, cost.rowsRead]));
      stepResults.push({ name, cost: sumCosts(costs.map(([, cost]) => cost)), rowsByBasis });
      report(stepText(size, stepResults.at(-1)!));
      if (digests) for (const line of await takeCostliestStatements(server.store)) log(line);
      await afterStep?.();
    },
    async pages(after, paths) {
      for (const path of paths) {
        let announcedMs: number | null = null;
        const cost = await measureCost(server, async () => {
          announcedMs = await server.api.getPatiently(path);
        });
        pageResults.push({ path, after, cost, announcedMs });
        if (digests || cost.tookMs > PAGE_MS_MAX)
          log(`    page: ${Math.round(cost.tookMs)} ms, ${cost.rowsRead} rows read: ${path}`);
      }
    },
  };
  return { ...watcher, stepResults, pageResults };
}
