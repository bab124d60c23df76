// Runs the tests (docs/development/tests.md): first the checks of the run, and then its files in lanes.
//
//   (nothing)         `npm test`
//   --system          `npm run test:system`; with --half=1 or --half=2, half of all system tests, also the long ones
//   --full [part…]    `npm run test:full`; each part writes its section of .stack/test-full.md
//   --unit            `npm run test:unit`: the files of `npm test` that need neither a server nor a browser
//   --quick           `npm run test:quick`: the types, and the unit tests
//   --watch           `npm run test:watch`: the unit tests or the named files, again after each change
//   --coverage        `npm run coverage`: any run without its checks, and then its coverage
//   test/…            only these files or folders
//   --record-times    writes the seconds of each passed file to test/times.json
//
// Other arguments are passed to mocha, which then runs without lanes: `npm test -- --grep ENG-9`.

import { readFileSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { launch, PROJECT_FOLDER } from './launch.mjs';
import { dropWithoutBrowser } from './test/browser.ts';
import { reportCoverage, startCoverage } from './test/coverage.mjs';
import { printSum, runInLanes } from './test/lanes.mjs';
import { readCommit, writeSection } from './test/report.ts';
import { CHECKS, FULL_PARTS, filesOf, isCi, MAIN, SHORT_SYSTEM, SYSTEM, suiteOf } from './test/runs.ts';
import { findServerProblem } from './test/servers.ts';
import { halfOf, readTimes, slowestFirst, writeTimes } from './test/times.ts';
import { isUnitTest } from './test/unit-tests.ts';

/** The tests start many processes of the same code. This cache saves a third of the processor time of each start. */
const COMPILE_CACHE = join(PROJECT_FOLDER, '.stack', 'compile-cache');
const areServersGiven = Boolean(process.env.DATABASE_URL || process.env.REDIS_URL);

async function main(args) {
  process.env.NODE_COMPILE_CACHE ??= COMPILE_CACHE;
  const request = readArguments(args);
  if (request.mode === '--watch') return watch(chooseRun(request), request);
  if (request.hasCoverage) startCoverage();
  const { code, lastLines } = await (request.mode === '--full'
    ? runFull(request)
    : runTests(chooseRun(request), request));
  const coverageCode = request.hasCoverage ? await reportCoverage() : 0;
  const seconds = Math.round(process.uptime());
  console.log(`The run took ${Math.floor(seconds / 60)} min ${seconds % 60} s.`);
  if (lastLines) console.log(`\n${lastLines}`);
  return code || coverageCode;
}

/** `mocha --watch` cannot reload ES modules, so Node restarts mocha. */
function watch({ files }, { mochaArgs }) {
  const mocha = ['node_modules/mocha/bin/mocha.js', ...(files.length > 1 ? ['--reporter=dot'] : [])];
  return launch(process.execPath, ['--watch', ...mocha, ...mochaArgs, ...files], { folder: PROJECT_FOLDER });
}

/** Paths are the arguments that lie in `test/`. A misspelled one must not be passed on, or all tests would run. */
function readArguments(args) {
  const request = { paths: [], parts: [], mochaArgs: [] };
  for (const arg of args) {
    const path = relative(PROJECT_FOLDER, resolve(PROJECT_FOLDER, arg)).replaceAll('\\', '/');
    const isFirstOfFull = request.mode === '--full' && request.mochaArgs.length === 0;
    if (['--system', '--full', '--quick', '--unit', '--watch'].includes(arg)) request.mode = arg;
    else if (arg === '--coverage') request.hasCoverage = true;
    else if (arg === '--record-times') request.isRecording = true;
    else if (request.mode === '--system' && /^--half=[12]$/.test(arg)) request.half = Number(arg.at(-1));
    else if (/^test(\/|$)/.test(path)) request.paths.push(path);
    else if (isFirstOfFull && Object.hasOwn(FULL_PARTS, arg)) request.parts.push(arg);
    else if (request.mochaArgs.length > 0 || arg.startsWith('-')) request.mochaArgs.push(arg);
    else
      throw new RangeError(
        `${arg} is neither in test/ nor a part of the full run (${Object.keys(FULL_PARTS).join(', ')}).`,
      );
  }
  if (request.isRecording && (request.mochaArgs.length > 0 || areServersGiven))
    throw new RangeError('--record-times works neither with options for mocha, nor on given servers.');
  return request;
}

function chooseRun({ mode, paths, half, mochaArgs }) {
  const named = (paths.length > 0 ? paths : ['test']).flatMap(filesIn);
  const narrowed = (run, files) => ({ ...run, files: files.filter((file) => named.includes(file)) });
  if (half) return narrowed(SYSTEM, halfOf(SYSTEM, half, readTimes()));
  if (mode === '--system') return paths.length > 0 ? narrowed(SYSTEM, SYSTEM.files) : SHORT_SYSTEM;
  if (mode === '--unit' || mode === '--quick' || (mode === '--watch' && paths.length === 0))
    return {
      ...narrowed(MAIN, MAIN.files.filter(isUnitTest)),
      checks: mode === '--quick' ? [['types']] : [],
    };
  if (paths.length === 0 && mochaArgs.length === 0) return MAIN;
  // A file of the full run is left out of its folder, but runs if it is named.
  return {
    ...SYSTEM,
    checks: [],
    files: named.filter((file) => paths.includes(file) || suiteOf(file) !== 'full'),
  };
}

function filesIn(path) {
  const isFolder = statSync(join(PROJECT_FOLDER, path), { throwIfNoEntry: false })?.isDirectory();
  return filesOf(isFolder ? `${path}/**/*.test.ts` : path);
}

async function runFull(request) {
  const runAtItsSize = (run) => {
    process.env.ROOFTALLY_TEST_FULL = run.isFull ? '1' : '0';
    return runTests(run, request);
  };
  const results = [];
  if (request.paths.length > 0) {
    const files = request.paths.flatMap(filesIn);
    const isAlone = (file) =>
      Object.values(FULL_PARTS).some((part) => part.lanes === 1 && part.files.includes(file));
    const lanes = files.some(isAlone) ? 1 : SYSTEM.lanes;
    results.push(await runAtItsSize({ checks: [], files, lanes, isFull: true }));
  }
  const isWhole = request.paths.length + request.parts.length === 0;
  for (const part of isWhole ? Object.keys(FULL_PARTS) : request.parts) {
    console.log(`\n── Part ${part}`);
    const [commit, startedMs] = [readCommit(), Date.now()];
    const result = await runAtItsSize(FULL_PARTS[part]);
    if (result.isWhole) writeSection(part, { ...result, commit, durationMs: Date.now() - startedMs });
    results.push(result);
    if (result.isInterrupted || result.lacksServers) break;
  }
  return {
    code: Math.max(...results.map(({ code }) => code)),
    lastLines: results.findLast((result) => result.lastLines)?.lastLines,
  };
}

async function runTests(run, request) {
  const wanted = [...new Set(slowestFirst(run, readTimes()))];
  if (wanted.length === 0) throw new RangeError('No test file was found.');
  // Missing servers and a missing browser are downloaded while the checks run.
  const finding = findRunnable(wanted);
  finding.catch(() => {});
  const checksCode = await runChecks(request.hasCoverage ? [] : run.checks);
  const { files, lacksServers, lastLines } = await finding;
  const result =
    checksCode === 0 && files.length > 0 ? await runFiles(files, run, request) : { code: checksCode };
  return {
    ...result,
    code: lacksServers ? 1 : result.code,
    isWhole: result.isInterrupted === false && files.length === wanted.length,
    lacksServers,
    lastLines,
  };
}

/** @returns the files that can run on this machine, and in `lastLines` the reason why the others cannot */
async function findRunnable(wanted) {
  // A single file looks for its servers itself, which saves one start of them.
  const problem = wanted.length === 1 || wanted.every(isUnitTest) ? null : await findServerProblem();
  if (problem !== null) {
    const files = wanted.filter(isUnitTest);
    const count = `${wanted.length - files.length} of ${wanted.length}`;
    const lastLines = `── FAILED: ${count} test files were not run, because they need MySQL and Redis.\n${problem}`;
    return { files, lacksServers: true, lastLines };
  }
  let lastLines;
  const log = (line) => {
    lastLines = line;
    console.log(line);
  };
  const files = await dropWithoutBrowser(wanted, { log });
  return files.length < wanted.length ? { files, lastLines } : { files };
}

/** Mocha itself runs a single named file, and shows each of its tests. It also runs the tests on given servers. */
async function runFiles(files, run, { mochaArgs, isRecording, paths }) {
  console.log(`\n── Tests (${files.length} ${files.length === 1 ? 'file' : 'files'})`);
  const isOneNamed = files.length === 1 && paths.length > 0;
  if ((isOneNamed && !isRecording) || mochaArgs.length > 0 || areServersGiven)
    return {
      code: await launch('mocha', [...(isCi() ? ['--forbid-only'] : []), ...mochaArgs, ...files], {
        folder: PROJECT_FOLDER,
      }),
    };
  const { results, output, isInterrupted } = await runInLanes(files, run.lanes);
  const passed = results.filter(({ failed }) => failed === 0);
  if (isRecording) writeTimes(run, passed);
  return { ...printSum(results), output: output.join('\n'), isInterrupted };
}

async function runChecks(lists) {
  const failed = [];
  const runList = async (names) => {
    for (const name of names) if ((await runCheck(name)) !== 0) failed.push(CHECKS[name]);
  };
  await Promise.all(lists.map(runList));
  if (failed.length > 0) console.error(`\n── FAILED: ${failed.join(', ')}. The tests were not run.`);
  return failed.length > 0 ? 1 : 0;
}

function runCheck(name) {
  const { scripts } = JSON.parse(readFileSync(join(PROJECT_FOLDER, 'package.json'), 'utf8'));
  console.log(`\n── ${CHECKS[name]} (npm run ${name})`);
  const [program, ...args] = scripts[name].split(' ');
  return launch(program, args, { folder: PROJECT_FOLDER });
}

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof RangeError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}
