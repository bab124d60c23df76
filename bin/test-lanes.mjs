// Runs test files in lanes: several mocha processes at the same time, each with its own MySQL and Redis. This saves
// time because tests often wait, for example for a lease to expire or a process to start. In the full run, tests that
// measure time or memory run afterwards, alone.

import { spawn } from 'node:child_process';
import { globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { forwardSignals, PROGRAMS_FOLDER, PROJECT_FOLDER } from './launch.mjs';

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

/** The files that take more than half a minute, the slowest first. Each lane prints its slowest files at its end. */
const SLOW_FILES = [
  'test/console/console.test.ts',
  'test/console/first-month.test.ts',
  'test/faults/outages.test.ts',
  'test/imports/first-month.test.ts',
  'test/console/payments.test.ts',
  'test/growth/rows-read.test.ts',
  'test/payments/results/bank.property.test.ts',
  'test/console/viewer.test.ts',
  'test/payments/overpayments/overpayments-in-console.test.ts',
  'test/payments/lists/payment-list-console.test.ts',
  'test/console/operations.test.ts',
  'test/telemetry/traces.test.ts',
  'test/console/partners.test.ts',
  'test/examples/story.test.ts',
  'test/start/log-secrets.test.ts',
  'test/stations/large-imports.test.ts',
  'test/faults/kill-points.test.ts',
  'test/faults/operator-kill-points.test.ts',
  'test/bulk/large.test.ts',
  'test/start/start.test.ts',
  'test/start/start-command.test.ts',
  'test/faults/payment-kill-points.test.ts',
  'test/faults/scheduler-kill-points.test.ts',
  'test/cli/commands.test.ts',
  'test/start/tls.test.ts',
  'test/faults/restored-backup.test.ts',
  'test/console/people.test.ts',
  'test/ledger/console.test.ts',
  'test/statements/console.test.ts',
  'test/ledger/rent-console.test.ts',
  'test/payments/results/payment-results.test.ts',
  'test/payments/results/unmatched-results-console.test.ts',
  'test/chain/any-order.test.ts',
  'test/console/bulk.test.ts',
  'test/faults/kill-and-flush.test.ts',
  'test/users/users.test.ts',
  'test/inspection/rules.test.ts',
  'test/inspection/payment-rules.test.ts',
  'test/monitoring/alerts.test.ts',
  'test/chain/combined-stages.test.ts',
  'test/queues/wake.test.ts',
  'test/messages/whole-way.test.ts',
];
/**
 * Text that a lane prints when its servers run. By then their programs are unpacked, and the next lane can use them.
 */
const STARTED = 'Tests run on';
const FAILED = /^Failed in \S+$/gm;
const COUNTS = /^(\d+) passed, (\d+) failed$/m;

/** The files that match these patterns, sorted. */
export function filesOf(patterns) {
  return globSync(patterns, { cwd: PROJECT_FOLDER }).toSorted();
}

/**
 * @param lanes the files of each lane; a file that several lanes have runs in the first one that reaches it
 * @param alone the files that run after the lanes
 * @returns the exit code of the first run that failed or else 0, the numbers of tests, and all output
 */
export async function runInLanes({ lanes, alone = [] }) {
  const results = await withClaims((claims) => runTogether(lanes, claims));
  if (alone.length > 0) {
    console.log('\n── Tests that measure time or memory, run alone');
    results.push(await runAlone(alone));
  }
  return {
    code: results.find(({ code }) => code !== 0)?.code ?? 0,
    ...printSum(results),
    output: results.map(({ output }) => output).join('\n'),
  };
}

async function runTogether(lanes, claims) {
  const first = startLane(lanes[0], { lane: 1, claims, quiet: false });
  await first.started;
  const others = lanes.slice(1).map((files, at) => startLane(files, { lane: at + 2, claims, quiet: true }));
  const results = [await first.result];
  for (const { result } of others) {
    results.push(await result);
    console.log(`\n── Lane ${results.length}\n${results.at(-1).output}`);
  }
  return results;
}

/**
 * Offers all files to each lane, so that the lanes end together. Every second one begins with the slow files, which
 * often wait, and the others with the rest, which keep the processor busy.
 */
export function shareFiles(files, count) {
  const slow = SLOW_FILES.filter((file) => files.includes(file));
  const rest = files.filter((file) => !slow.includes(file));
  return Array.from({ length: count }, (_, at) => (at % 2 === 0 ? [...rest, ...slow] : [...slow, ...rest]));
}

/** @param work gets an empty folder, in which lanes note the files that they take */
async function withClaims(work) {
  const folder = mkdtempSync(join(tmpdir(), 'rooftally-claims-'));
  try {
    return await work(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** These files measure memory, so they run with Node's usual garbage collection. */
function runAlone(files) {
  return withClaims((claims) => startLane(files, { lane: 1, claims, quiet: false, nodeOptions: [] }).result);
}

function startLane(files, { lane, claims, quiet, nodeOptions = FEWER_COLLECTIONS }) {
  const child = spawn(process.execPath, [...nodeOptions, LANE, claims, ...files], {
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

/** Prints the failed files and the sum of all lanes. A lane that crashed before its sum counts as one failure. */
function printSum(results) {
  const counts = results.map(({ output }) => COUNTS.exec(output));
  const passed = counts.reduce((total, match) => total + Number(match?.[1] ?? 0), 0);
  const failed = counts.reduce((total, match) => total + Number(match?.[2] ?? 1), 0);
  for (const line of results.flatMap(({ output }) => output.match(FAILED) ?? [])) console.log(line);
  console.log(`\nTotal: ${passed} passing, ${failed} failing`);
  console.log(`${passed} passed, ${failed} failed`);
  return { passed, failed };
}
