/**
 * One lane of a test run: `lane.ts <folder of the run>`. `bin/test/lanes.mjs` sends it the name of a test file, and gets a `FileResult` back. After the
 * last file it disconnects. A failure is printed when it happens.
 */
import { on } from 'node:events';
import { inspect } from 'node:util';
import Mocha from 'mocha';
import options from '../../../.mocharc.json' with { type: 'json' };
import { isCi } from '../../../bin/test/runs.ts';
import { describeRandomFailure } from './random-failures.ts';
import { failOnComplaints, mochaGlobalTeardown, shared, startServersIfWanted, witnesses } from './stack.ts';

interface FileResult {
  passed: number;
  failed: number;
  /** The title of the first failure, the beginning of its message, its lines in the file, and the open pages. */
  firstFailure?: string;
  /** Each failure of a random test, with its seed and its smallest history. */
  randomFailures: string[];
  /** Loading the file, and its hooks. */
  setUpS: number;
  testsS: number;
}

shared.folder = process.argv[2]!;
let previousFile: string | null = null;

const messages = on(process, 'message', { close: ['disconnect'] });
process.send!('ready');
for await (const [file] of messages) {
  const result = await runFile(file);
  if (process.connected) process.send!(result);
  previousFile = file;
}
await mochaGlobalTeardown();

async function runFile(file: string): Promise<FileResult> {
  const result: FileResult = { passed: 0, failed: 0, randomFailures: [], setUpS: 0, testsS: 0 };
  let seen: Promise<string[]> | undefined;
  // The base reporter prints nothing.
  const mocha = new Mocha({
    ...options,
    forbidOnly: isCi(),
    rootHooks: { afterEach: failOnComplaints },
    reporter: Mocha.reporters.Base,
  }).addFile(file);
  // A file that cannot be loaded fails like a test, so that the lane goes on.
  const failToLoad = (error: unknown) => {
    mocha.suite = mocha.suite
      .clone()
      .addTest(new Mocha.Test('loading the file', () => Promise.reject(error)));
  };
  const loadingS = await secondsOf(() => mocha.loadFilesAsync().catch(failToLoad));
  await startServersIfWanted();
  const runningS = await secondsOf(
    () =>
      new Promise((resolve) => {
        mocha
          .run(resolve)
          .on('pass', () => result.passed++)
          .on('test end', (test) => {
            result.testsS += (test.duration ?? 0) / 1_000;
          })
          .on('fail', (failed, error) => {
            result.failed++;
            result.firstFailure ??= `${failed.title}: ${summaryOf(file, error)}`;
            const random = describeRandomFailure(file, failed.fullTitle(), error);
            if (random !== null) result.randomFailures.push(random);
            seen ??= Promise.all(witnesses.map((describe) => describe()));
            printFailure(file, failed, error);
          });
      }),
  );
  mocha.dispose();
  if (seen !== undefined) result.firstFailure = [result.firstFailure, ...(await seen)].join('\n');
  return { ...result, setUpS: loadingS + runningS - result.testsS };
}

/** The message of an assertion shortens lists, and the end of the output may be all that a CI keeps. */
function summaryOf(file: string, error: Error & { actual?: unknown }): string {
  const message = [error, ...(typeof error.actual === 'string' ? [error.actual] : [])].join('\n');
  const frames = error.stack?.split('\n').filter((line) => line.includes(file)) ?? [];
  return [message.slice(0, 2_000), ...frames].join('\n');
}

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const startedMs = performance.now();
  await work();
  return (performance.now() - startedMs) / 1_000;
}

/** One write, so that the failures of two lanes do not mix. */
function printFailure(file: string, failed: Mocha.Runnable, error: Error & Record<string, unknown>): void {
  const { actual, expected, showDiff, uncaught, cause } = error;
  const hasDiff = showDiff !== false && typeof actual === 'string' && typeof expected === 'string';
  const parts = [
    `✘ ${file}: ${failed.fullTitle()}`,
    error.stack ?? String(error),
    hasDiff ? Mocha.reporters.Base.generateDiff(actual, expected) : null,
    cause === undefined ? null : `Caused by ${inspect(cause)}`,
    uncaught && previousFile !== null
      ? `An uncaught error may come from work that ${previousFile} left behind.`
      : null,
  ];
  console.log(`\n${parts.filter((part) => part !== null).join('\n')}\n`);
}
