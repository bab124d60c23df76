/**
 * Gives every random test its seed. The short run has a fixed one, so that an unrelated change cannot alter its result.
 * The full run takes new seeds each time.
 */
import * as fc from 'fast-check';
import { FULL_RUN } from './full-run.ts';

const FIXED_SEED = 1116270522;
const given = process.env.ROOFTALLY_TEST_SEED;

/** Assert the distribution of cases only if this is true: another seed may miss a kind of case by chance. */
export const HAS_FIXED_SEED = !given && !FULL_RUN;

if (given) fc.configureGlobal({ seed: Number(given) });
else if (HAS_FIXED_SEED) fc.configureGlobal({ seed: FIXED_SEED });
