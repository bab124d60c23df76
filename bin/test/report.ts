// Writes .stack/test-full.md, which says when each part of the full run last ran in this clone. The figures that tests
// measure are only printed: they come from busy lanes, and would contradict those of docs/performance.md.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { FULL_PARTS, PROJECT_FOLDER } from './runs.ts';

const FILE = join(PROJECT_FOLDER, '.stack', 'test-full.md');
const HEAD =
  '# The full run of the tests\n\nEach section is the last run of `npm run test:full -- <part>`.\n';
export const NOT_RUN = 'This part has not run yet.';

/** A line that test/support/run/stack.ts prints. */
const SERVERS = /^ +Tests run on (.+)$/m;

export interface PartResult {
  readonly commit: string;
  readonly passed: number;
  readonly failed: number;
  /** Each with its seed and its smallest history. */
  readonly randomFailures: readonly string[];
  readonly durationMs: number;
  readonly output: string;
}

export function readCommit(): string {
  const args = ['describe', '--always', '--dirty= with changes', '--exclude=*', '--abbrev=8'];
  return spawnSync('git', args, { cwd: PROJECT_FOLDER, encoding: 'utf8' }).stdout?.trim() || 'unknown';
}

export function writeSection(part: string, result: PartResult): void {
  const report = existsSync(FILE) ? readFileSync(FILE, 'utf8') : '';
  mkdirSync(dirname(FILE), { recursive: true });
  writeFileSync(FILE, withSection(report, part, result));
}

export function sectionIn(report: string, part: string): string {
  return report.split(`\n## ${part}\n`)[1]?.split('\n## ')[0]?.trim() ?? NOT_RUN;
}

/** The sections of the other parts stay. */
export function withSection(report: string, part: string, result: PartResult): string {
  const textOf = (name: string) => (name === part ? describe(result) : sectionIn(report, name));
  return [HEAD, ...Object.keys(FULL_PARTS).map((name) => `## ${name}\n\n${textOf(name)}\n`)].join('\n');
}

function describe({ commit, passed, failed, randomFailures, durationMs, output }: PartResult): string {
  const day = new Date().toISOString().slice(0, 10);
  return [
    `${day}, commit ${commit}: ${passed} passed, ${failed} failed, in ${(durationMs / 60_000).toFixed(1)} minutes.`,
    `${availableParallelism()} cores; ${SERVERS.exec(output)?.[1] ?? 'no servers'}; Node ${process.versions.node}.`,
    // Indented, so that no line of a failure is read as a heading.
    ...randomFailures.map((failure) => `\nA random test failed:\n\n${failure.replace(/^(?=.)/gm, '    ')}`),
  ].join('\n');
}
