/** Writes the result of a run into a document as Markdown tables, and replaces the previous result. */
import { readFile, writeFile } from 'node:fs/promises';
import { cpus, totalmem } from 'node:os';
import { grouped } from '../src/domain/decimal-text.ts';
import {
  COLUMNS,
  cellsOf,
  figure,
  jobRows,
  pagesOf,
  pushSpeedSteps,
  sortedBySize,
  summaryRows,
  totalOf,
} from './report.ts';
import {
  type BenchResult,
  type CompanyResult,
  firstAnswerMsOf,
  type OldCompanyResult,
  type StepResult,
} from './results.ts';
import { type ScalingResult, scalingRows } from './scaling.ts';

const END = '<!-- end -->';
const PAGES_SHOWN = 5;

/**
 * Checks the document before the long run begins. Each kind of run has a place of its own.
 * @returns the function that writes the paragraphs of the result
 * @throws Error if the document has no markers for the result
 */
export async function prepareReport(
  file: string,
  place: '' | ' with a history' | ' with workers',
): Promise<(paragraphs: readonly string[]) => Promise<void>> {
  const marker = `<!-- written by npm run bench${place} -->`;
  await readAround(file, marker);
  return async (paragraphs) => {
    const { before, after } = await readAround(file, marker);
    await writeFile(file, [before + marker, ...paragraphs, after].join('\n\n'));
  };
}

async function readAround(file: string, marker: string): Promise<{ before: string; after: string }> {
  const text = await readFile(file, 'utf8');
  const begin = text.indexOf(marker);
  const end = text.indexOf(END, begin);
  if (begin === -1 || end === -1) throw new Error(`${file} has no lines "${marker}" and "${END}"`);
  return { before: text.slice(0, begin), after: text.slice(end) };
}

function headOf(database: string): string {
  const hardware = `${cpus().length} processors (${cpus()[0]?.model.trim()}), ${Math.round(totalmem() / 2 ** 30)} GB of memory`;
  const options = process.argv.slice(process.argv.indexOf('bench') + 1).join(' ');
  const day = new Date().toISOString().slice(0, 10);
  return `\`npm run bench -- ${options}\` on ${day}: ${hardware}; Node ${process.versions.node}; ${database}.`;
}

export function scalingReportOf(result: ScalingResult, database: string): string[] {
  return [headOf(database), tableOf(scalingRows(result))];
}

export function reportOf(result: BenchResult): string[] {
  const { database, settings, pushSpeed, companies } = result;
  const largest = sortedBySize(companies).at(-1);
  return [
    headOf(`${database}, ${settings}`),
    tableOf(summaryRows(result, { withTargets: false })),
    ...(largest === undefined ? [] : companyOf(largest)),
    ...(pushSpeed === null ? [] : [stepTable(pushSpeed.stations, 'yardsticks', pushSpeedSteps(pushSpeed))]),
  ];
}

function companyOf(company: CompanyResult): string[] {
  const { roofs, months, old, databaseBytes } = company;
  const size = `The database has ${figure(databaseBytes / 2 ** 20, 0)} MB.`;
  if (old)
    return [
      ...oldTablesOf(company, old),
      `${size} Loading its history took ${figure(old.loadMs / 1000, 0)} seconds.`,
    ];
  const month = months.at(-1)!;
  return [
    stepTable(roofs, `month ${months.length}`, [
      ...month.steps,
      { name: '**whole month**', cost: totalOf(month) },
    ]),
    `${size} This month added ${figure(month.addedBytes / 1024 / roofs, 1)} KB a roof.`,
    pageTable(company),
  ];
}

function oldTablesOf(company: CompanyResult, old: OldCompanyResult): string[] {
  const { roofs, months } = company;
  return [
    stepTable(roofs, 'all steps', [
      { name: 'month 2', cost: totalOf(months[1]!) },
      { name: `month ${old.history + 1}`, cost: totalOf(old.month) },
      { name: 'one verify', cost: old.verify },
    ]),
    tableOf(jobRows(roofs, old)),
    pageTable(company),
  ];
}

function pageTable(company: CompanyResult): string {
  const pages = pagesOf(company).toSorted((one, other) => other.cost.tookMs - one.cost.tookMs);
  const byRoute = Map.groupBy(pages, ({ path }) => path.replaceAll(/\?.*|\d+/g, ''));
  const slowest = [...byRoute.values()].slice(0, PAGES_SHOWN).map((ofRoute) => ofRoute[0]!);
  return tableOf([
    [
      `slowest routes, of ${grouped(pages.length)} requests`,
      'after the step',
      'first answer, ms',
      'complete, ms',
    ],
    ...slowest.map((page) => [
      `\`${page.path}\``,
      page.after,
      figure(firstAnswerMsOf(page), 0),
      figure(page.cost.tookMs, 0),
    ]),
  ]);
}

function stepTable(roofs: number, title: string, steps: readonly StepResult[]): string {
  return tableOf([
    [`${grouped(roofs)} roofs, ${title}`, ...COLUMNS],
    ...steps.map(({ name, cost }) => [name, ...cellsOf(roofs, cost)]),
  ]);
}

function tableOf([head, ...rows]: readonly (readonly string[])[]): string {
  const lineOf = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [lineOf(head!), `|---|${'--:|'.repeat(head!.length - 1)}`, ...rows.map(lineOf)].join('\n');
}
