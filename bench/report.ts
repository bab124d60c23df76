/** The benchmark's results as lines of text. Columns have fixed widths, because each line is printed at once. */
import { table } from '../src/cli/output/table.ts';
import { grouped } from '../src/domain/decimal-text.ts';
import { PARTNERS } from './company-files.ts';
import { type Cost, costOf, processorMsOf, sumCosts } from './cost.ts';
import { MEASURES, type Measure, type PushSpeed } from './push-speed.ts';
import {
  type BenchResult,
  type CompanyResult,
  firstAnswerMsOf,
  type MonthResult,
  type OldCompanyResult,
  type PageResult,
  pushMsOf,
  type StepResult,
} from './results.ts';
import { type JobResult, rowsOfJob } from './scheduled-jobs.ts';
import { spreadOf } from './spread.ts';

const NAME_WIDTH = 30;
export const COLUMNS = [
  'seconds',
  'Node ms',
  'MySQL ms',
  'rows read',
  'statements',
  'commits',
  'binlog KB',
  'disk pages',
];
export const PAGE_MS_MAX = 1_000;
/** The limit for any process. */
export const MEMORY_MB_MAX = 512;
/** A plan for a table that MySQL believes empty reads no more rows, so only time shows it. Short steps vary too much. */
const FIRST_MONTH = { ratioMax: 3, processorMsMin: 1_000 };
/** Jobs that read less than this share of all are shown as one line. */
const JOB_SHARE_MIN = 0.03;
/** Steps that read less for each roof are left out of ratios, because their rows are the scheduler's and the polls'. */
const ROWS_PER_ROOF_MIN = 1;

const MEASURE_TITLES: Readonly<Record<Measure, string>> = {
  upsert: 'one upsert a transaction',
  'bulk-upsert': '50 stations a transaction',
  accept: 'push, accepting',
  station: 'push, station stage',
  chain: 'push, whole chain',
};

/** The median of each measure. */
export function pushSpeedSteps({ rounds }: PushSpeed): StepResult[] {
  return MEASURES.filter((measure) => measure in rounds[0]!).map((measure) => ({
    name: MEASURE_TITLES[measure],
    cost: costOf((name) => spreadOf(rounds.map((one) => one[measure]![name])).median),
  }));
}

export function pushSpeedText(speed: PushSpeed): string[] {
  return [
    ...stepHeadText(speed.stations, `median of ${speed.rounds.length}`),
    ...pushSpeedSteps(speed).map((step) => stepText(speed.stations, step)),
    `speed of the push to one upsert a transaction: ${spreadText(
      speed.rounds.map(({ upsert, chain }) => upsert.tookMs / chain.tookMs),
      2,
    )}`,
    `processor time of the push to bulk upserts: ${toBulkText(speed)}`,
  ];
}

export function stepHeadText(roofs: number, title: string): string[] {
  return ['', lineOf(`${grouped(roofs)} roofs, ${title}`, COLUMNS)];
}

/** All figures but the seconds are for one roof. */
export function cellsOf(roofs: number, cost: Cost): string[] {
  return [
    figure(cost.tookMs / 1000, 1),
    figure(cost.nodeMs / roofs, 2),
    figure(cost.mysqlMs / roofs, 2),
    figure(cost.rowsRead / roofs, 1),
    figure(cost.statements / roofs, 3),
    figure(cost.commits / roofs, 3),
    figure(cost.binaryLogBytes / 1024 / roofs, 1),
    figure(cost.diskPages / roofs, 2),
  ];
}

export function stepText(roofs: number, { name, cost }: StepResult): string {
  return lineOf(name, cellsOf(roofs, cost));
}

/** The first row has the headings. */
export function jobRows(roofs: number, { jobs, verify }: OldCompanyResult): string[][] {
  const rowOf = (name: string, some: readonly JobResult[]) => {
    const perRoof = (of: (job: JobResult) => number) => figure(sumOf(some.map(of)) / roofs, 0);
    const parts = (['afterSteps', 'atNight', 'quiet'] as const).map((when) =>
      perRoof((job) => job.rowsRead[when]),
    );
    return [name, ...parts, perRoof(rowsOfJob), perRoof((job) => job.diskPages)];
  };
  const rowsMin = sumOf(jobs.map(rowsOfJob)) * JOB_SHARE_MIN;
  const sorted = jobs.toSorted((one, other) => rowsOfJob(other) - rowsOfJob(one));
  const large = sorted.filter((job) => rowsOfJob(job) >= rowsMin);
  return [
    ['job', 'rows after steps', 'at night', 'while quiet', 'rows in the month', 'disk pages'],
    ...large.map((job) => rowOf(job.name, [job])),
    rowOf(`${jobs.length - large.length} others`, sorted.slice(large.length)),
    rowOf('all jobs', jobs),
    ['one verify', '', '', '', figure(verify.rowsRead / roofs, 0), figure(verify.diskPages / roofs, 0)],
  ];
}

export function jobsText(roofs: number, old: OldCompanyResult): string[] {
  const [head, ...rows] = jobRows(roofs, old);
  return ['', ...table(head!, rows)];
}

export function monthEndText(roofs: number, month: MonthResult): string[] {
  return [
    stepText(roofs, { name: 'whole month', cost: totalOf(month) }),
    `${figure(toPush(month), 1)} times the push's processor time; the database grew by ${figure(month.addedBytes / 1024 / roofs, 1)} KB a roof`,
    `slowest complete page: ${pageText(slowestOf(month.pages))}`,
  ];
}

export function companyEndText({ roofs, databaseBytes, peakMemoryMb }: CompanyResult): string[] {
  return [
    '',
    `${grouped(roofs)} roofs: every bill is paid to the fen; database ${figure(databaseBytes / 2 ** 20, 0)} MB; peak memory of the server ${figure(peakMemoryMb, 0)} MB`,
  ];
}

type Summarized = Pick<BenchResult, 'pushSpeed' | 'companies'>;

/** The ratios of the whole run, below a row of headings. Those that it has not measured are left out. */
export function summaryRows(
  { pushSpeed, companies }: Summarized,
  { withTargets }: { readonly withTargets: boolean },
): string[][] {
  const rows = [
    ['', 'target', 'measured'],
    ...(pushSpeed === null ? [] : [['push to bulk upserts, processor time', '', toBulkText(pushSpeed)]]),
    ...(companies.length === 0 ? [] : companyTargets(sortedBySize(companies))),
  ];
  return withTargets ? rows : rows.map((cells) => cells.toSpliced(1, 1));
}

export function summaryText(result: Summarized): string[] {
  const [head, ...rows] = summaryRows(result, { withTargets: true });
  const largest = sortedBySize(result.companies).at(-1);
  return ['', ...table(head!, rows), ...(largest === undefined ? [] : ['', millionText(largest)])];
}

/** Each slow page, each step that is much dearer in the first month, and too much memory. */
export function missesOf({ companies }: Summarized): string[] {
  return companies.flatMap((company) => {
    const [first, second] = company.months;
    const pages = pagesOf(company).filter((page) => firstAnswerMsOf(page) > PAGE_MS_MAX);
    const steps = (second?.steps ?? []).flatMap(({ name, cost }, at) => {
      const firstMs = processorMsOf(first!.steps[at]!.cost);
      const ratio = firstMs / processorMsOf(cost);
      const isMiss = ratio > FIRST_MONTH.ratioMax && firstMs >= FIRST_MONTH.processorMsMin;
      return isMiss
        ? `"${name}" costs ${figure(ratio, 1)} times as much in the first month as in the second`
        : [];
    });
    const memory =
      company.peakMemoryMb < MEMORY_MB_MAX ? [] : [`${figure(company.peakMemoryMb, 0)} MB of memory`];
    return [...pages.map(pageText), ...steps, ...memory].map(
      (text) => `Missed with ${grouped(company.roofs)} roofs: ${text}`,
    );
  });
}

export function sortedBySize(companies: readonly CompanyResult[]): CompanyResult[] {
  return companies.toSorted((one, other) => one.roofs - other.roofs);
}

function millionText({ roofs, months }: CompanyResult): string {
  const month = months.at(-1)!;
  const { mysqlMs, nodeMs, binaryLogBytes } = totalOf(month);
  const scaled = (value: number, unit: number) => figure(((value / roofs) * 1e6) / unit, 0);
  return `a month of 1,000,000 roofs, calculated: ${scaled(mysqlMs, 60_000)} minutes of one core for MySQL, ${scaled(nodeMs, 60_000)} for Node; ${scaled(month.addedBytes, 1e9)} GB of tables, ${scaled(binaryLogBytes, 1e9)} GB of binary log`;
}

function companyTargets(bySize: readonly CompanyResult[]): string[][] {
  const [small, large] = [bySize[0]!, bySize.at(-1)!];
  const bySizeGrowth = large.months.flatMap((month, at) =>
    growthOf(small.months[at]!, small.roofs, month, large.roofs),
  );
  const byAgeGrowth = bySize.flatMap(({ months: [first, ...later], roofs }) =>
    later.flatMap((month) => growthOf(first!, roofs, month, roofs)),
  );
  const pages = bySize.flatMap(pagesOf);
  const memoryMb = Math.max(...bySize.map(({ peakMemoryMb }) => peakMemoryMb));
  const toPushText = large.months.map((month) => figure(toPush(month), 1)).join(', ');
  const sizes = `${grouped(large.roofs)} to ${grouped(small.roofs)}`;
  return [
    [`whole month to its push, processor time, ${grouped(large.roofs)} roofs`, '', toPushText],
    ...(small === large ? [] : [[`rows read for each roof, ${sizes}`, '≤ 1.2', worstText(bySizeGrowth)]]),
    ...(byAgeGrowth.length === 0
      ? []
      : [['rows read, later month to first', '≤ 1.3', worstText(byAgeGrowth)]]),
    ...oldCompanyTargets(large),
    [
      'slowest first answer of a page',
      `≤ ${grouped(PAGE_MS_MAX)} ms`,
      `${figure(Math.max(...pages.map(firstAnswerMsOf)), 0)} ms`,
    ],
    ['memory of the server', `< ${MEMORY_MB_MAX} MB`, `${figure(memoryMb, 0)} MB`],
  ];
}

export function pagesOf({ months, old }: CompanyResult): PageResult[] {
  return [...months, ...(old ? [old.month] : [])].flatMap((month) => month.pages);
}

function oldCompanyTargets({ months, old }: CompanyResult): string[][] {
  if (!old) return [];
  const rowsOf = ({ steps }: MonthResult, basis: string) =>
    sumOf(steps.map((step) => step.rowsByBasis?.[basis] ?? 0));
  const toVerify = sumOf(old.jobs.map(rowsOfJob)) / old.verify.rowsRead;
  return [
    ...PARTNERS.map(({ paymentBasis: basis }) => [
      `rows read, month ${old.history + 1} to month 2, basis ${basis}`,
      '≤ 1.2',
      figure(rowsOf(old.month, basis) / rowsOf(months[1]!, basis), 2),
    ]),
    ['rows read by all scheduled jobs of the month, to one verify', '≤ 2', figure(toVerify, 2)],
    [
      'the same without the quiet runs, which do not grow with the roofs',
      '',
      figure(toVerify - sumOf(old.jobs.map((job) => job.rowsRead.quiet)) / old.verify.rowsRead, 2),
    ],
  ];
}

function sumOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0);
}

interface Growth {
  readonly step: string;
  readonly ratio: number;
}

/** For each step, the rows read for each roof as a ratio to those of the base. */
function growthOf(base: MonthResult, baseRoofs: number, month: MonthResult, roofs: number): Growth[] {
  return month.steps.flatMap(({ name, cost }, at) => {
    const perRoof = cost.rowsRead / roofs;
    const ratio = perRoof / (base.steps[at]!.cost.rowsRead / baseRoofs);
    return perRoof < ROWS_PER_ROOF_MIN ? [] : [{ step: name, ratio }];
  });
}

function worstText(all: readonly Growth[]): string {
  const { step, ratio } = all.reduce((worst, one) => (one.ratio > worst.ratio ? one : worst));
  return `${figure(ratio, 2)} (worst step: ${step})`;
}

/** The disk decides how fast single upserts are, so they are no yardstick for the product. */
function toBulkText({ rounds }: PushSpeed): string {
  return spreadText(
    rounds.map((round) => processorMsOf(round.chain) / processorMsOf(round['bulk-upsert'])),
    0,
  );
}

function spreadText(ratios: readonly number[], decimals: number): string {
  const { median, lowest, highest } = spreadOf(ratios);
  return `${figure(median, decimals)} (${figure(lowest, decimals)} to ${figure(highest, decimals)})`;
}

function toPush(month: MonthResult): number {
  return processorMsOf(totalOf(month)) / pushMsOf(month);
}

export function totalOf({ steps }: MonthResult): Cost {
  return sumCosts(steps.map(({ cost }) => cost));
}

function slowestOf(pages: readonly PageResult[]): PageResult {
  return pages.reduce((slowest, page) => (page.cost.tookMs > slowest.cost.tookMs ? page : slowest));
}

function pageText({ path, after, cost }: PageResult): string {
  return `${figure(cost.tookMs, 0)} ms, ${grouped(cost.rowsRead)} rows read, ${path} after "${after}"`;
}

function lineOf(name: string, cells: readonly string[]): string {
  return [name.padEnd(NAME_WIDTH), ...cells.map((cell, at) => cell.padStart(COLUMNS[at]!.length))].join('  ');
}

export function figure(value: number, decimals: number): string {
  return Number.isFinite(value) ? grouped(value.toFixed(decimals)) : '?';
}
