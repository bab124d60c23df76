/** Describes a failed random test for the run's report, so that the failure can be repeated after the output is gone. */
import { FULL_RUN } from './full-run.ts';

/** In the message of fast-check, or in the title of a test that draws its own seed. */
const SEED = /\{ seed: (-?\d+)|\(seed (-?\d+)\)/;
/** A counterexample is never shortened, but the failed assertion is. */
const CAUSE_LENGTH_MAX = 2_000;

/** @returns null if the test is not random */
export function describeRandomFailure(file: string, title: string, error: Error): string | null {
  const found = SEED.exec(error.message) ?? SEED.exec(title);
  if (found === null) return null;
  const [message] = String(error.message).split('\n\nHint');
  const isProperty = SEED.test(message!);
  return [
    `${file}: ${title}`,
    isProperty ? message : message!.slice(0, CAUSE_LENGTH_MAX),
    ...(error.cause === undefined ? [] : [`Caused by ${String(error.cause).slice(0, CAUSE_LENGTH_MAX)}`]),
    `Repeat: ROOFTALLY_TEST_SEED=${found[1] ?? found[2]} npm ${FULL_RUN ? 'run test:full' : 'test'} -- ${file}`,
  ].join('\n');
}
