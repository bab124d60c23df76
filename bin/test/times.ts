// The seconds that each test file adds to its run (test/times.json). They only order the files.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT_FOLDER, type Run } from './runs.ts';

const FILE = join(PROJECT_FOLDER, 'test', 'times.json');

/** Seconds by the name of a file. `full` has the files at their full size. */
export type Times = Record<'short' | 'full', Record<string, number>>;

export function readTimes(): Times {
  return JSON.parse(readFileSync(FILE, 'utf8'));
}

const sectionOf = ({ isFull }: Pick<Run, 'isFull'>) => (isFull ? 'full' : 'short');

/** The other records stay, as long as their files exist. */
export function writeTimes(run: Run, results: readonly { name: string; seconds: number }[]): void {
  const times = readTimes();
  const section = sectionOf(run);
  const seconds = Object.fromEntries(results.map((result) => [result.name, result.seconds / run.lanes]));
  times[section] = Object.fromEntries(
    Object.entries({ ...times[section], ...seconds })
      .filter(([name]) => existsSync(join(PROJECT_FOLDER, name)))
      .sort(([one], [other]) => (one < other ? -1 : 1))
      .map(([name, value]) => [name, Number(value.toFixed(2))]),
  );
  writeFileSync(FILE, `${JSON.stringify(times, null, 2)}\n`);
}

/** The slowest first, so that the lanes end together. A file without a record may be slow, so it comes before all. */
export function slowestFirst(run: Run, times: Times): string[] {
  const secondsOf = (file: string) => times[sectionOf(run)][file] ?? Number.MAX_SAFE_INTEGER;
  return run.files.toSorted((one, other) => secondsOf(other) - secondsOf(one));
}

/** The two halves have all files, and take about the same time. */
export function halfOf(run: Run, half: 1 | 2, times: Times): string[] {
  return slowestFirst(run, times).filter((_, at) => [1, 2, 2, 1][at % 4] === half);
}
