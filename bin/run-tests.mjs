// Runs the steps of `npm test` group by group, and stops after the first group in which one fails. The steps of a
// group run at the same time.
//
// Arguments are passed to mocha, and the checks before the tests are left out: `npm test -- --grep ENG-9` is for
// working on one thing. Without arguments everything runs.
//
// With `--full` (`npm run test:full`), it runs the tests whose size can be set, at their full size, which takes too
// long for `npm test`. Their measurements are written to test/test-full.md.
//
// With `--quick` (`npm run test:quick`), it checks the types and runs the tests that find most mistakes soonest: the
// decisions, the engine's tasks, and each stage on a real database. This takes less than a minute.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { launch, PROJECT_FOLDER } from './launch.mjs';
import { filesOf, runInLanes, shareFiles } from './test-lanes.mjs';
import { reportOf } from './test-report.mjs';

const TYPES = { heading: 'Types', script: 'types' };
/** Scripts of package.json, so that each check can also be run alone. The second group reads the console's build. */
const CHECKS = [
  [
    { heading: 'Web console', script: 'build:console' },
    { heading: 'Rules and their tests', script: 'rules:check' },
    { heading: 'Generated files', script: 'generate:check' },
  ],
  [
    TYPES,
    { heading: 'Types of the web console', script: 'types:console' },
    { heading: 'Lint', script: 'lint' },
    { heading: 'Who imports whom', script: 'lint:imports' },
  ],
];
const TESTS = { heading: 'Tests', script: 'mocha' };
/** This pattern is not in .mocharc.json, because mocha would then run all tests even if files are named. */
const ALL_TESTS = 'test/**/*.test.ts';
/** These need much data or time, so `npm test` leaves them to the full run. */
const ONLY_IN_FULL_RUN = [
  'test/examples/data-folder.test.ts',
  'test/fairness/flood.test.ts',
  'test/pushes/large-push.test.ts',
  'test/start/package-install.test.ts',
];
/** Three lanes keep two cores busy. A fourth only makes each test slower, and waiting tests then poll for longer. */
const LANES = 3;
const FULL = '--full';
/** The slowest come first, so that the lanes end together. */
const FULL_IN_LANES = [
  'test/imports/large.test.ts',
  'test/monitoring/*.test.ts',
  'test/start/package-install.test.ts',
  'test/bulk/whole-month.test.ts',
  'test/payments/results/{bank.property,large-results}.test.ts',
  'test/faults/*.test.ts',
  'test/console/*.test.ts',
  'test/chain/{any-order,combined-stages}.test.ts',
  'test/tasks/state-machine.test.ts',
  'test/start/redis-forms.test.ts',
  'test/examples/{story,data-folder,own-servers}.test.ts',
  'test/stations/mapping-imports.test.ts',
  'test/pushes/formats.property.test.ts',
  'test/queues/stalled-start.test.ts',
  'test/statements/six-months.test.ts',
  'test/events/whole-way.test.ts',
  'test/files/properties.test.ts',
];
/** These measure time, or the memory of the tests' own process. */
const FULL_ALONE = [
  'test/bulk/large.test.ts',
  'test/api/{exports,large-lists}.test.ts',
  'test/stations/large-imports.test.ts',
  'test/fairness/*.test.ts',
  'test/files/limits.test.ts',
  'test/pushes/{large-push,ndjson-station-source}.test.ts',
  'test/payments/locks/large.test.ts',
];
const QUICK = '--quick';
const QUICK_LANES = 2;
const QUICK_TESTS = [
  'test/errors/*.test.ts',
  'test/**/domain/*.test.ts',
  'test/queues/wake.test.ts',
  'test/tasks/{accept-tasks,claim-tasks,take-slot,steer-task}.test.ts',
  'test/pushes/station{,-order,-handovers}.test.ts',
  'test/ledger/{difference,difference-inputs,account,account-tasks,snapshot}.test.ts',
  'test/payments/orders/normal-submit.test.ts',
];
const FULL_REPORT = 'test/test-full.md';
/** The tests start many processes of the same code. This cache saves a third of the processor time of each start. */
const COMPILE_CACHE = join(PROJECT_FOLDER, '.stack', 'compile-cache');

async function main(args) {
  process.env.NODE_COMPILE_CACHE ??= COMPILE_CACHE;
  if (args[0] === FULL) return runFull(args.slice(1));
  if (args[0] === QUICK) return runQuick(args.slice(1));
  return runAll(args);
}

async function runQuick(mochaArgs) {
  const files = filesOf(QUICK_TESTS);
  if (mochaArgs.length > 0 || areServersGiven()) return runSteps([[TYPES, TESTS]], [...files, ...mochaArgs]);
  const [typesCode, tests] = await Promise.all([
    runSteps([[TYPES]], []),
    runInLanes({ lanes: shareFiles(files, QUICK_LANES) }),
  ]);
  return typesCode || tests.code;
}

async function runFull(mochaArgs) {
  process.env.ROOFTALLY_TEST_FULL = '1';
  // A run of only some tests, or on other servers, must not replace the report.
  if (namesFiles(mochaArgs)) return runAll(mochaArgs);
  if (mochaArgs.length > 0 || areServersGiven())
    return runAll([...filesOf([...FULL_IN_LANES, ...FULL_ALONE]), ...mochaArgs]);
  const startedMs = Date.now();
  const lanes = Array(LANES).fill(FULL_IN_LANES.flatMap((pattern) => filesOf(pattern)));
  const run = await runInLanes({ lanes, alone: filesOf(FULL_ALONE) });
  writeFileSync(join(PROJECT_FOLDER, FULL_REPORT), reportOf(run, Date.now() - startedMs));
  return run.code;
}

function runAll(mochaArgs) {
  return runSteps(mochaArgs.length > 0 ? [[TESTS]] : [...CHECKS, [TESTS]], mochaArgs);
}

async function runSteps(groups, mochaArgs) {
  for (const steps of groups) {
    const codes = await Promise.all(steps.map((step) => runStep(step, mochaArgs)));
    const failed = steps.filter((_, at) => codes[at] !== 0).map(({ heading }) => heading);
    if (failed.length > 0) {
      console.error(`\n── FAILED: ${failed.join(', ')}. Later steps were not run.`);
      return codes.find((code) => code !== 0);
    }
  }
  return 0;
}

async function runStep({ heading, script }, mochaArgs) {
  const { scripts } = JSON.parse(readFileSync(join(PROJECT_FOLDER, 'package.json'), 'utf8'));
  console.log(`\n── ${heading} (npm run ${script})`);
  const [program, ...args] = scripts[script].split(' ');
  return script === TESTS.script
    ? runTests(program, mochaArgs)
    : launch(program, args, { folder: PROJECT_FOLDER });
}

/** If addresses of running servers are given, all tests use those servers, one test after the other. */
async function runTests(mocha, mochaArgs) {
  const all = filesOf(ALL_TESTS).filter((file) => !ONLY_IN_FULL_RUN.includes(file));
  if (mochaArgs.length === 0 && !areServersGiven())
    return (await runInLanes({ lanes: shareFiles(all, LANES) })).code;
  const files = namesFiles(mochaArgs) ? [] : all;
  return launch(mocha, [...mochaArgs, ...files], { folder: PROJECT_FOLDER });
}

function areServersGiven() {
  return Boolean(process.env.DATABASE_URL || process.env.REDIS_URL);
}

function namesFiles(mochaArgs) {
  return mochaArgs.some((arg) => arg.endsWith('.test.ts') || existsSync(join(PROJECT_FOLDER, arg)));
}

process.exitCode = await main(process.argv.slice(2));
