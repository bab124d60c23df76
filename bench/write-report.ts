/** Writes the result of a run into a document and replaces the previous result. */
import { readFile, writeFile } from 'node:fs/promises';
import { cpus, totalmem } from 'node:os';
import type { BenchResult } from './bench.ts';
import { targetsOf } from './targets.ts';

const BEGIN = '<!-- written by npm run bench -->';
const END = '<!-- end -->';

/** @throws Error if the document has no markers for the result */
export async function writeReport(
  file: string,
  result: BenchResult,
  lines: readonly string[],
): Promise<void> {
  const text = await readFile(file, 'utf8');
  const [begin, end] = [text.indexOf(BEGIN), text.indexOf(END)];
  if (begin === -1 || end < begin) throw new Error(`${file} has no lines "${BEGIN}" and "${END}"`);
  const measured = [BEGIN, ...reportOf(result, lines), ''].join('\n');
  await writeFile(file, text.slice(0, begin) + measured + text.slice(end));
}

function reportOf(result: BenchResult, lines: readonly string[]): string[] {
  const [processor] = cpus();
  const memoryGb = Math.round(totalmem() / 2 ** 30);
  const dateAndTime = new Date().toISOString().slice(0, 16).replace('T', ', ');
  const met = { true: 'yes', false: 'no', null: '–' };
  return [
    `${dateAndTime} UTC; ${cpus().length} processors (${processor?.model.trim()}), ${memoryGb} GB of memory; Node ${process.versions.node}.`,
    '',
    '```',
    ...(lines[0] === '' ? lines.slice(1) : lines),
    '```',
    '',
    '| target | promised | reached | met |',
    '|---|---|---|---|',
    ...targetsOf(result).map(
      ({ what, promised, reached, isMet }) =>
        `| ${what} | ${promised} | ${reached} | ${met[String(isMet) as keyof typeof met]} |`,
    ),
  ];
}
