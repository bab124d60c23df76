/** Tests a promise of pure code with many cases, and checks that enough of them were of the kinds that matter. */
import { expect } from 'chai';
import type * as fc from 'fast-check';
import { noteFigure } from './figures.ts';
import { assertProperty } from './properties.ts';
import { HAS_FIXED_SEED } from './seed.ts';

const FULL_RUN_FACTOR = 20;
/** Within mocha's timeout. */
const FULL_RUN_LIMIT_MS = 40_000;

export interface Trial<Case> {
  /** All of them are tested, however busy the machine is. */
  readonly runs: number;
  readonly cases: fc.Arbitrary<Case>;
  /** For each kind, the least share of the cases under the fixed seed, in percent: about half of the usual share. */
  readonly percentsMin: Readonly<Record<string, number>>;
}

/** @param check throws if the promise is broken, and returns the kinds to which the case belongs */
export async function assertPromise<Case>(
  what: string,
  { runs, cases, percentsMin }: Trial<Case>,
  check: (one: Case) => readonly (string | false | null)[],
): Promise<void> {
  const counts = new Map<string | false | null, number>();
  let tried = 0;
  const size = {
    runs: { short: runs, full: runs * FULL_RUN_FACTOR },
    runsMin: { short: runs, full: runs },
    limitMs: { short: 0, full: FULL_RUN_LIMIT_MS },
    unbiased: true,
  };
  await assertProperty(what, size, cases, async (one) => {
    tried++;
    for (const kind of new Set(check(one))) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  });
  const percentOf = (kind: string) => (100 * (counts.get(kind) ?? 0)) / tried;
  const kinds = Object.keys(percentsMin);
  noteFigure(
    `${what}, kinds of cases`,
    kinds.map((one) => `${one} ${percentOf(one).toFixed(1)} %`).join(', '),
  );
  if (!HAS_FIXED_SEED) return;
  for (const kind of kinds)
    expect(percentOf(kind), `percent of cases with “${kind}”`).to.be.at.least(percentsMin[kind]!);
}
