// The checks and files of each test run (docs/development/tests.md).

import { globSync } from 'node:fs';
import { join } from 'node:path';

export const PROJECT_FOLDER = join(import.meta.dirname, '../..');

/** CI refuses `.only` and a missing browser, because both leave tests out. */
export function isCi({ CI }: Readonly<Record<string, string | undefined>> = process.env): boolean {
  return Boolean(CI) && CI !== 'false';
}

/** The scripts of package.json that run before the tests, so that each can also run alone. */
export const CHECKS = {
  'build:console': 'Web console',
  'rules:check': 'Rules and their tests',
  'generate:check': 'Generated files',
  types: 'Types, with those of the tests',
  'types:source': 'Types',
  'types:console': 'Types of the web console',
  lint: 'Lint',
  'lint:imports': 'Who imports whom',
};
export type Check = keyof typeof CHECKS;

export interface Run {
  /** The lists run at the same time, and the checks of a list one after the other. */
  readonly checks: readonly (readonly Check[])[];
  readonly files: readonly string[];
  readonly lanes: number;
  /** The tests have their full size, and records of their own. */
  readonly isFull: boolean;
}

const ALL_FILES = filesOf('test/**/*.test.ts');

/** `npm test`. Its tests rarely wait, so a third lane would only cost processor time. */
export const MAIN: Run = {
  checks: [
    // The later two read the console's build.
    ['build:console', 'types:console', 'lint:imports'],
    ['types:source', 'lint', 'rules:check', 'generate:check'],
  ],
  files: ALL_FILES.filter((file) => suiteOf(file) === 'main'),
  lanes: 2,
  isFull: false,
};

/** All system tests. They often wait, so three lanes keep two cores busy. */
export const SYSTEM: Run = {
  // Without the build, the first browser test would spend its time limit on it.
  checks: [['build:console'], ['types']],
  files: ALL_FILES.filter((file) => suiteOf(file) === 'system'),
  lanes: 3,
  isFull: false,
};

/** The costly system tests that `npm run test:system` leaves out. docs/development/tests.md says which may be here. */
const LONG: Run = {
  ...SYSTEM,
  checks: [['build:console']],
  files: filesOfAll([
    // Walks through the browser. Their money stories also have tests without one.
    'console/{company,console,first-day,import-questions,proposals}.system',
    '{household-events,ledger,payees,register,statements}/console.system',
    '{imports,ledger,overview,owed,partners,pushes,stations}/**/*-console.system',
    'payments/{overpayments,results,selection}/*-console.system',
    'payments/lists/{list-preview,paying-to-payees,payment-list}-console.system',
    'examples/company.system',
    'rent-plans/bill-page.system',
    // Properties on the database. Their counterexamples are example tests.
    'chain/{any-order,combined-stages}.property',
    'ledger/proposals.property',
    'payments/audit/changes.property.system',
    'reports/same-figures.property',
    'stations/{ledger-export,review/random-words}.property',
    // These move no money: previews of sample files, lists and reports, and ways to start.
    'imports/{receipts/receipts,sample-cases}.system',
    '{api/large-lists,examples/every-get}.system',
    'growth/*.system',
    'reports/!(same-figures).system',
    'start/{https,stages,start,start-command}.system',
  ]),
};

/** `npm run test:system`. */
export const SHORT_SYSTEM: Run = {
  ...SYSTEM,
  files: SYSTEM.files.filter((file) => !LONG.files.includes(file)),
};

/** `npm run test:full`. A part with one lane measures time, or the memory of the tests' own process. */
export const FULL_PARTS: Readonly<Record<string, Run>> = {
  // Two browsers keep two cores busy. A third only makes each test last longer.
  console: fullPart(2, ['console/*', '{imports,stations}/*console.full']),
  faults: fullPart(3, [
    'faults/!(payment-kill-points.system)',
    'monitoring/*',
    'start/redis-forms.system',
    'queues/stalled-start.system',
  ]),
  growth: fullPart(3, [
    'growth/{open-questions,payees,rent-plans,reconciliation}.system',
    'payments/results/large-results.system',
    'bulk/whole-month.system',
  ]),
  imports: fullPart(1, ['imports/large.full', 'stations/large-imports.full', 'files/limits.full']),
  lists: fullPart(1, ['bulk/large.full', 'api/{exports,large-lists}.system', 'payments/locks/large.system']),
  long: LONG,
  operation: fullPart(3, [
    '{backups,events,examples,growth,inspection,messages,releases,start,telemetry}/*.full',
    'examples/story.system',
    'imports/first-month.full',
    'secrets/lost-key.full',
    'stations/mapping-imports.system',
  ]),
  pushes: fullPart(1, [
    'fairness/*',
    'pushes/{large-push.full,ndjson-station-source}',
    'tasks/pause-time.full',
    // One test starts ten processes, which takes all its time beside other lanes.
    'faults/payment-kill-points.system',
  ]),
  random: fullPart(3, [
    '{*,payments/!(domain)}/*.property{,.system}',
    'owed/years.system',
    'statements/six-months.system',
  ]),
  rules: fullPart(2, [
    '**/domain/*.property',
    'owed/domain/accounts.full',
    'payments/results/domain/bill-books',
    'files/properties',
  ]),
  transfers: fullPart(1, ['growth/transfers.system', 'payments/lists/list-payments.system']),
};

function fullPart(lanes: number, patterns: readonly string[]): Run {
  return { checks: [['build:console']], files: filesOfAll(patterns), lanes, isFull: true };
}

/** @param patterns of files in `test/`, without `.test.ts` */
function filesOfAll(patterns: readonly string[]): string[] {
  return [...new Set(patterns.flatMap((pattern) => filesOf(`test/${pattern}.test.ts`)))];
}

/** A file's name says which run has it. The full run also repeats files of the others. */
export function suiteOf(file: string): 'main' | 'system' | 'full' {
  if (file.endsWith('.full.test.ts')) return 'full';
  const isPropertyOnDatabase = file.endsWith('.property.test.ts') && !file.includes('/domain/');
  return isPropertyOnDatabase || file.endsWith('.system.test.ts') ? 'system' : 'main';
}

/** The files that match this pattern, sorted. There must be one. */
export function filesOf(pattern: string): string[] {
  const files = globSync(pattern, { cwd: PROJECT_FOLDER }).map((file) => file.replaceAll('\\', '/'));
  if (files.length === 0) throw new RangeError(`No test file matches ${pattern}.`);
  return files.sort();
}
