/**
 * Decides how many cases a property is tested with. The error of a failure contains the seed, the
 * path and the smallest counterexample. `ROOFTALLY_TEST_SEED=…` (and `ROOFTALLY_TEST_PATH=…`) repeats the same cases,
 * for every property.
 */
import { randomInt } from 'node:crypto';
import * as fc from 'fast-check';
import { noteFigure } from './figures.ts';
import { type Size, sizeOf } from './full-run.ts';

export interface PropertySize {
  readonly runs: Size;
  /** These cases are tested however long they take. The test's timeout must allow them on a busy machine. */
  readonly runsMin: Size;
  /**
   * After this time no case begins, once `runsMin` cases were tested. So a busy machine tests fewer cases, and the run
   * stays short. fast-check's own limit would abandon the current case, which would then continue in a database that
   * the test has dropped.
   */
  readonly limitMs: Size;
  /** Begin with long cases, because the short ones are too simple to find anything. */
  readonly unbiased?: boolean;
}

/** A property that is being tested. `latest` is its current case, or after a failure its smallest failing case. */
interface Progress {
  readonly seed: number;
  failed: boolean;
  latest: unknown;
}

const unfinished = new Set<Progress>();

/**
 * Ends the properties that their test has left behind, as after its timeout. Reducing a counterexample can take that long.
 * @returns the seed and the smallest history of each, which no error would name otherwise
 */
export function abandonProperties(): string[] {
  const abandoned = [...unfinished];
  unfinished.clear();
  return abandoned.map(
    ({ seed, failed, latest }) =>
      `The test ended before its property\n{ seed: ${seed} }\n` +
      `${failed ? 'Smallest counterexample so far' : 'Current case'}: ${fc.stringify([latest])}`,
  );
}

/**
 * @param what a description of the property for people
 * @throws Error with seed, path and the smallest counterexample
 */
export async function assertProperty<T>(
  what: string,
  size: PropertySize,
  cases: fc.Arbitrary<T>,
  holdsFor: (one: T) => Promise<void>,
): Promise<void> {
  const { run, tried, report } = await checkProperty(size, cases, holdsFor);
  noteFigure(what, `${tried} cases from seed ${run.seed}`);
  if (report !== null) throw report;
}

/** @returns fast-check's result, its error if a case failed, and the number of cases that were really tested */
export async function checkProperty<T>(
  size: PropertySize,
  cases: fc.Arbitrary<T>,
  holdsFor: (one: T) => Promise<void>,
): Promise<{ run: fc.RunDetails<[T]>; tried: number; report: unknown }> {
  const [numRuns, runsMin] = [sizeOf(size.runs), sizeOf(size.runsMin)];
  if (runsMin < 1 || runsMin > numRuns) throw new RangeError(`runsMin must be from 1 to ${numRuns}`);
  const endMs = performance.now() + sizeOf(size.limitMs);
  let tried = 0;
  const seed = fc.readConfigureGlobal().seed ?? randomInt(2 ** 31);
  const progress: Progress = { seed, failed: false, latest: undefined };
  const property = fc.asyncProperty(cases, async (one) => {
    if (!unfinished.has(progress)) return;
    // After a failure, further cases are still tested to find the smallest counterexample.
    if (!progress.failed && tried >= runsMin && performance.now() > endMs) return;
    if (!progress.failed) progress.latest = one;
    tried++;
    try {
      await holdsFor(one);
    } catch (error) {
      Object.assign(progress, { failed: true, latest: one });
      throw error;
    }
  });
  const finished = Promise.withResolvers<fc.RunDetails<[T]>>();
  const plugins: fc.Plugin<[T]>[] = [() => ({ onAllRunsComplete: finished.resolve })];
  if (size.unbiased) plugins.push(fc.unbiased());
  const path = process.env.ROOFTALLY_TEST_PATH;
  let report: unknown = null;
  unfinished.add(progress);
  try {
    await fc.assert(property, { numRuns, seed, plugins, ...(path ? { path } : {}) });
  } catch (error) {
    report = error;
    // Without a result, as when a generator throws, the error is all that is known.
    finished.reject(error);
  } finally {
    unfinished.delete(progress);
  }
  return { run: await finished.promise, tried, report };
}
