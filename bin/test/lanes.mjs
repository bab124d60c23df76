// Runs test files in lanes: several mocha processes at the same time, each with its own MySQL and Redis. This saves
// time because tests often wait, for example for a lease to expire or a process to start. A lane that is free takes the
// next file.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import { forwardSignals, PROGRAMS_FOLDER, PROJECT_FOLDER } from '../launch.mjs';

const LANE = join(PROJECT_FOLDER, 'test', 'support', 'run', 'lane.ts');
/**
 * A lane loads many modules and keeps them to its end, so each full garbage collection is expensive and frees little.
 * With these options of Node, a lane uses more memory and less processor time.
 */
const FEWER_COLLECTIONS = [
  '--min-semi-space-size=16',
  '--initial-old-space-size=768',
  '--single-threaded-gc',
  '--no-flush-bytecode',
];

const SLOWEST_FILES_SHOWN = 5;

/**
 * @param files in the order in which they begin
 * @param lanes one lane runs with Node's usual garbage collection, so that its tests can measure memory
 * @returns the result of each file (`test/support/run/lane.ts`), and all that the lanes printed
 */
export async function runInLanes(files, lanes) {
  const folder = mkdtempSync(join(tmpdir(), 'rooftally-run-'));
  const run = {
    folder,
    waiting: [...files],
    total: files.length,
    results: [],
    output: [],
    hasLostLane: false,
  };
  const nodeOptions = lanes === 1 ? [] : FEWER_COLLECTIONS;
  const count = Math.min(lanes, files.length);
  await Promise.all(Array.from({ length: count }, (_, at) => runLane(run, at + 1, nodeOptions)));
  rmSync(folder, { recursive: true });
  // Files are left if all lanes have crashed, or were interrupted.
  const notRun = run.waiting.map((file) => failureOf(file));
  return { results: [...run.results, ...notRun], output: run.output, isInterrupted: run.hasLostLane };
}

async function runLane(run, lane, execArgv) {
  const child = fork(LANE, [run.folder], {
    cwd: PROJECT_FOLDER,
    execArgv,
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
    env: {
      ...process.env,
      PATH: [PROGRAMS_FOLDER, process.env.PATH].filter(Boolean).join(delimiter),
      ROOFTALLY_TEST_LANE: String(lane),
      ...(process.stdout.isTTY ? { FORCE_COLOR: '1' } : {}),
    },
  });
  const stopForwarding = forwardSignals(child);
  const lines = createInterface(child.stdout).on('line', (line) => {
    run.output.push(line);
    console.log(line);
  });
  let file;
  child.on('message', (result) => {
    if (file !== undefined) noteResult(run, file, result);
    file = run.waiting.shift();
    if (file === undefined) child.disconnect();
    else child.send(file);
  });
  const [[code, signal]] = await Promise.all([once(child, 'exit'), once(lines, 'close')]);
  stopForwarding();
  if (code === 0 && file === undefined) return;
  console.log(`✘ Lane ${lane} ended with ${signal ?? `exit code ${code}`}`);
  run.hasLostLane = true;
  run.results.push(failureOf(file ?? `lane ${lane}`));
}

function failureOf(name) {
  return { name, passed: 0, failed: 1, randomFailures: [], seconds: 0 };
}

function noteResult(run, file, result) {
  const { passed, failed, setUpS, testsS } = result;
  run.results.push({ ...result, name: file, seconds: setUpS + testsS });
  const counts = `${passed} of ${passed + failed} tests`;
  const seconds = `set-up ${setUpS.toFixed(1)} s, tests ${testsS.toFixed(1)} s`;
  console.log(
    `${failed === 0 ? '✔' : '✘'} ${run.results.length}/${run.total} ${file}: ${counts}, ${seconds}`,
  );
}

/**
 * Prints the slowest files, the failed files, the failed random tests and the sum of all.
 * @returns the exit code, the numbers of tests, and the failed random tests
 */
export function printSum(results) {
  const passed = results.reduce((total, result) => total + result.passed, 0);
  const failed = results.reduce((total, result) => total + result.failed, 0);
  const slowest = results.toSorted((one, other) => other.seconds - one.seconds).slice(0, SLOWEST_FILES_SHOWN);
  console.log('\nSlowest files:');
  for (const { name, seconds } of slowest) console.log(`${seconds.toFixed(1).padStart(7)} s  ${name}`);
  console.log();
  for (const { name, firstFailure } of results.filter((result) => result.failed > 0))
    console.log(`Failed in ${name}${firstFailure === undefined ? '' : `\n  ${firstFailure}`}`);
  const randomFailures = results.flatMap((result) => result.randomFailures);
  for (const failure of randomFailures) console.log(`\nA random test failed in ${failure}\n`);
  console.log(`${passed} passed, ${failed} failed`);
  return { code: failed === 0 && passed > 0 ? 0 : 1, passed, failed, randomFailures };
}
