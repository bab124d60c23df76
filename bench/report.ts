/** The benchmark's results as lines of text. Columns have fixed widths, because each line is printed at once. */
import { grouped } from '../src/cli/output/figures.ts';
import { table } from '../src/cli/output/table.ts';
import { type Cost, costOf, processorMsOf, sumCosts } from './cost.ts';
import { MEASURES, type Measure, type PushSpeed } from './push-speed.ts';
import {
  type BenchResult,
  type CompanyResult,
  type MonthResult,
  type PageResult,
  pushMsOf,
  type StepResult,
} from './results.ts';
import { spreadOf } from './spread.ts';

const NAME_WIDTH = 30;
const COLUMNS = ['seconds', 'Node ms', 'MySQL ms', 'rows read', 'statements', 'commits', 'binlog KB'];
/** Steps that read less for each roof are left out of ratios, because their rows are the scheduler's and the polls'. */
const ROWS_PER_ROOF_MIN = 1;

const MEASURE_TITLES: Readonly<Record<Measure, string>> = {
  upsert: 'one upsert a transaction',
  'bulk-upsert': '50 stations a transaction',
  accept: 'push, accepting',
  station: 'push, station stage',
  chain: 'push, whole chain',
};

export function pushSpeedText(speed: PushSpeed): string[] {
  const { stations, rounds } = speed;
  const medianCostOf = (measure: Measure) =>
    costOf((name) => spreadOf(rounds.map((one) => one[measure]![name])).median);
  return [
    ...stepHeadText(stations, `median of ${rounds.length}`),
    ...MEASURES.filter((measure) => measure in rounds[0]!).map((measure) =>
      stepText(stations, { name: MEASURE_TITLES[measure], cost: medianCostOf(measure) }),
    ),
    `speed of the push to one upsert a transaction: ${toUpsertText(speed)}`,
  ];
}

export function stepHeadText(roofs: number, title: string): string[] {
  return ['', lineOf(`${grouped(roofs)} roofs, ${title}`, COLUMNS)];
}

/** All figures but the seconds are for one roof. */
export function stepText(roofs: number, { name, cost }: StepResult): string {
  return lineOf(name, [
    figure(cost.tookMs / 1000, 1),
    figure(cost.nodeMs / roofs, 2),
    figure(cost.mysqlMs / roofs, 2),
    figure(cost.rowsRead / roofs, 1),
    figure(cost.statements / roofs, 3),
    figure(cost.commits / roofs, 3),
    figure(cost.binaryLogBytes / 1024 / roofs, 1),
  ]);
}

export function monthEndText(roofs: number, month: MonthResult): string[] {
  return [
    stepText(roofs, { name: 'whole month', cost: totalOf(month) }),
    `${figure(toPush(month), 1)} times the push's processor time; the database grew by ${figure(month.addedBytes / 1024 / roofs, 1)} KB a roof`,
    `slowest page: ${pageText(slowestOf(month.pages))}`,
  ];
}

export function companyEndText({ roofs, databaseBytes, peakMemoryMb }: CompanyResult): string[] {
  return [
    '',
    `${grouped(roofs)} roofs: every bill is paid to the fen; database ${figure(databaseBytes / 2 ** 20, 0)} MB; peak memory of the server ${figure(peakMemoryMb, 0)} MB`,
  ];
}

/** The ratios of the whole run. Those that it has not measured are left out. */
export function summaryText(
  { pushSpeed, companies }: Pick<BenchResult, 'pushSpeed' | 'companies'>,
  { withTargets }: { readonly withTargets: boolean },
): string[] {
  const bySize = companies.toSorted((one, other) => one.roofs - other.roofs);
  const rows = [
    ...(pushSpeed === null
      ? []
      : [['push to one upsert a transaction, speed', '≥ 0.5', toUpsertText(pushSpeed)]]),
    ...(companies.length === 0 ? [] : companyTargets(bySize)),
  ];
  const shown = (cells: readonly string[]) => (withTargets ? cells : cells.toSpliced(1, 1));
  const largest = bySize.at(-1);
  return [
    '',
    ...table(shown(['', 'target', 'measured']), rows.map(shown)),
    ...(largest === undefined ? [] : ['', millionText(largest)]),
  ];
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
  const pages = bySize.flatMap(({ months }) => months.flatMap((month) => month.pages));
  const memoryMb = Math.max(...bySize.map(({ peakMemoryMb }) => peakMemoryMb));
  const toPushText = large.months.map((month) => figure(toPush(month), 1)).join(', ');
  const sizes = `${grouped(large.roofs)} to ${grouped(small.roofs)}`;
  return [
    [`whole month to its push, processor time, ${grouped(large.roofs)} roofs`, '≤ 3', toPushText],
    ...(small === large ? [] : [[`rows read for each roof, ${sizes}`, '≤ 1.2', worstText(bySizeGrowth)]]),
    ...(byAgeGrowth.length === 0
      ? []
      : [['rows read, later month to first', '≤ 1.3', worstText(byAgeGrowth)]]),
    ['slowest page', '≤ 500 ms', `${figure(slowestOf(pages).cost.tookMs, 0)} ms`],
    ['memory of the server', '< 400 MB', `${figure(memoryMb, 0)} MB`],
  ];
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

function toUpsertText({ rounds }: PushSpeed): string {
  const ratios = rounds.map(({ upsert, chain }) => upsert.tookMs / chain.tookMs);
  const { median, lowest, highest } = spreadOf(ratios);
  return `${figure(median, 2)} (${figure(lowest, 2)} to ${figure(highest, 2)})`;
}

function toPush(month: MonthResult): number {
  return processorMsOf(totalOf(month)) / pushMsOf(month);
}

function totalOf({ steps }: MonthResult): Cost {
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

function figure(value: number, decimals: number): string {
  return Number.isFinite(value) ? grouped(value.toFixed(decimals)) : '?';
}
