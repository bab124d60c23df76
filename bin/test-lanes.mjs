// Runs test files in lanes: several mocha processes at the same time, each with its own MySQL and Redis. This saves
// time because tests often wait, for example for a lease to expire or a process to start. In the full run, tests that
// measure time or memory run afterwards, alone.
//
// A file that failed in a lane runs once more alone, and only the second result counts, because the other lanes may have
// slowed it down. The output still shows the first failure.

import { spawn } from 'node:child_process';
import { globSync, statSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { forwardSignals, PROGRAMS_FOLDER, PROJECT_FOLDER } from './launch.mjs';

const MOCHA = join(PROJECT_FOLDER, 'node_modules', 'mocha', 'bin', 'mocha.js');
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

/** Approximate seconds of the slowest files. Each lane prints its slowest files at its end. */
const SECONDS = {
  'test/console/console.test.ts': 165,
  'test/faults/outages.test.ts': 145,
  'test/faults/operator-kill-points.test.ts': 90,
  'test/console/payments.test.ts': 90,
  'test/examples/story.test.ts': 80,
  'test/tracing/traces.test.ts': 75,
  'test/console/viewer.test.ts': 70,
  'test/fairness/flood.test.ts': 70,
  'test/ingest/large-push.test.ts': 65,
  'test/cli/commands.test.ts': 55,
  'test/console/operations.test.ts': 45,
  'test/chain/any-order.test.ts': 45,
  'test/faults/restored-backup.test.ts': 45,
  'test/console/bulk.test.ts': 45,
  'test/payment/interleavings.test.ts': 40,
  'test/console/partners.test.ts': 40,
  'test/start/log-secrets.test.ts': 40,
  'test/faults/kill-points.test.ts': 40,
  'test/invariants/rules.test.ts': 40,
  'test/start/tls.test.ts': 35,
  'test/start/start.test.ts': 35,
  'test/payment/payment-results.test.ts': 35,
  'test/faults/payment-kill-points.test.ts': 35,
  'test/chain/combined-stages.test.ts': 35,
  'test/faults/kill-and-flush.test.ts': 35,
  'test/control/users.test.ts': 35,
  'test/payment/paid-to-another.test.ts': 30,
  'test/bulk/large.test.ts': 30,
  'test/control/large-imports.test.ts': 30,
  'test/chain/side-roads.test.ts': 30,
  'test/store/schema.test.ts': 30,
  'test/payment/build.test.ts': 30,
};
/** For the other files. Tests with real processes and servers take longer than their length suggests. */
const SECONDS_PER_KB = [
  [/^test\/(console|faults|fairness)\//, 1.3],
  [/^test\/(chain|examples|messages|stack|start)\//, 1.1],
  [/^test\/domain\//, 0.02],
  [/^test\//, 0.45],
];
/**
 * Text that a lane prints when its servers run. By then their programs are unpacked, and the next lane can use them.
 */
const STARTED = 'Tests run on';
const FAILED = /^Failed in (\S+)$/gm;
const COUNTS = /^(\d+) passed, (\d+) failed$/m;

/** The files that match these patterns, sorted. */
export function filesOf(patterns) {
  return globSync(patterns, { cwd: PROJECT_FOLDER }).toSorted();
}

/**
 * @param lanes the files of each lane
 * @param alone the files that run after the lanes
 * @returns the exit code of the first run that failed or else 0, the numbers of tests, and all output
 */
export async function runInLanes({ lanes, alone = [] }) {
  const first = startLane(lanes[0], { lane: 1, quiet: false });
  await first.started;
  const others = lanes.slice(1).map((files, at) => startLane(files, { lane: at + 2, quiet: true }));
  const ofLanes = [await first.result];
  for (const { result } of others) {
    ofLanes.push(await result);
    console.log(`\n── Lane ${ofLanes.length}\n${ofLanes.at(-1).output}`);
  }
  const results = await runAgain(ofLanes);
  if (alone.length > 0) {
    console.log('\n── Tests that measure time or memory, run alone');
    results.push(await startLane(alone, { lane: 1, quiet: false, nodeOptions: [] }).result);
  }
  return {
    code: results.find(({ code }) => code !== 0)?.code ?? 0,
    ...printSum(results),
    repeated: ofLanes.flatMap(failedFilesOf),
    output: results.map(({ output }) => output).join('\n'),
  };
}

function failedFilesOf({ output }) {
  return [...output.matchAll(FAILED)].map(([, file]) => file);
}

/**
 * Runs the failed test files once more, alone.
 * @returns the lanes and the second run. A lane that failed without naming a file has crashed, and stays failed.
 */
async function runAgain(lanes) {
  const files = lanes.flatMap(failedFilesOf);
  if (files.length === 0) return lanes;
  console.log(`\n── Running failed files again, without the other lanes: ${files.join(', ')}`);
  const again = await startLane(files, { lane: 1, quiet: false }).result;
  return [...lanes.map((lane) => (failedFilesOf(lane).length > 0 ? { ...lane, code: 0 } : lane)), again];
}

/** Distributes the files, the heaviest first. Each goes to the lane that has the least weight so far. */
export function distribute(files, count) {
  const lanes = Array.from({ length: count }, () => ({ weight: 0, files: [] }));
  const weighed = files.map((file) => ({ file, weight: weightOf(file) }));
  for (const { file, weight } of weighed.toSorted((a, b) => b.weight - a.weight)) {
    const lightest = lanes.reduce((least, lane) => (lane.weight < least.weight ? lane : least));
    lightest.files.push(file);
    lightest.weight += weight;
  }
  // Each lane begins at another folder. Otherwise all would drive a browser at one time, and wait for leases at another.
  return lanes.map((lane, at) => {
    const sorted = lane.files.toSorted();
    const first = Math.floor((sorted.length * at) / count);
    return [...sorted.slice(first), ...sorted.slice(0, first)];
  });
}

function weightOf(file) {
  const [, perKb] = SECONDS_PER_KB.find(([folders]) => folders.test(file));
  return SECONDS[file] ?? (statSync(join(PROJECT_FOLDER, file)).size / 1_000) * perKb;
}

function startLane(files, { lane, quiet, nodeOptions = FEWER_COLLECTIONS }) {
  const child = spawn(process.execPath, [...nodeOptions, MOCHA, ...files], {
    cwd: PROJECT_FOLDER,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      ...process.env,
      PATH: [PROGRAMS_FOLDER, process.env.PATH].filter(Boolean).join(delimiter),
      ROOFTALLY_TEST_LANE: String(lane),
      ...(process.stdout.isTTY ? { FORCE_COLOR: '1' } : {}),
    },
  });
  const stopForwarding = forwardSignals(child);
  let output = '';
  let resolveStarted = () => {};
  const started = new Promise((resolve) => {
    resolveStarted = resolve;
  });
  const listen = (target) => (chunk) => {
    output += chunk;
    if (output.includes(STARTED)) resolveStarted();
    if (!quiet) target.write(chunk);
  };
  child.stdout.on('data', listen(process.stdout));
  child.stderr.on('data', listen(process.stderr));
  const result = new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('close', (code) => {
      stopForwarding();
      resolveStarted();
      resolve({ code: code ?? 1, output });
    });
  });
  return { started, result };
}

/** Prints the sum of all lanes. If failed files of a lane ran again, only the failures of the second run count. */
function printSum(results) {
  const counts = results.map(({ output, code }) => ({ match: COUNTS.exec(output), code }));
  const passed = counts.reduce((total, { match }) => total + Number(match?.[1] ?? 0), 0);
  const failed = counts.reduce(
    (total, { match, code }) => total + (code === 0 ? 0 : Number(match?.[2] ?? 1)),
    0,
  );
  console.log(`\nTotal: ${passed} passing, ${failed} failing`);
  console.log(`${passed} passed, ${failed} failed`);
  return { passed, failed };
}
