/**
 * Plays months of a partner with proposals in random order (`proposals-play.ts`), and compares the product with a plain
 * model (`proposals-model.ts`). One case has stations of every cycle. A failure tells the story of its station.
 */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { Random } from '../../examples/generator/random.ts';
import { sizeOf } from '../support/run/full-run.ts';
import { assertProperty } from '../support/run/properties.ts';
import { HAS_FIXED_SEED } from '../support/run/seed.ts';
import { openPayments } from '../support/worlds/payments.ts';
import { CYCLES, type Cycle } from './proposals-model.ts';
import { Play } from './proposals-play.ts';

const MONTHS = 18;
const JANUARY_2024 = 2024 * 12;
const STATIONS_OF_EACH_CYCLE = 3;
const SIZE = {
  runs: { short: 1, full: 8 },
  runsMin: { short: 1, full: 3 },
  limitMs: { short: 20_000, full: 180_000 },
  unbiased: true,
};
const TIMEOUT_MS = sizeOf({ short: 300_000, full: 600_000 });

/** The events of a month, each with its chance. They happen in any order. */
const EVENTS = [
  ['sendOurs', 0.9],
  ['sendTheirs', 0.9],
  ['correct', 0.6],
  ['giveVerdicts', 0.9],
  ['order', 0.8],
  ['list', 0.9],
  ['pay', 0.9],
  ['returnPayments', 0.6],
] as const;

/** A run that never comes to one of these proves too little. */
const REQUIRED = [
  ...['NOT_VERIFIED', 'UNQUALIFIED', 'NO_PROPOSAL', 'SETTLED', 'PRE_RENT_FAILED', 'NOT_DUE'],
  ...['PAYABLE', 'PARTIALLY_PAID', 'PAID', 'paid in part', 'failed', 'returned'],
];

describe('proposals, with any order of events', () => {
  const PARTNERS: readonly (readonly [string, readonly Cycle[]])[] = [
    ['without a cycle', ['NONE']],
    ['with a cycle', CYCLES.filter((cycle) => cycle !== 'NONE')],
  ];

  for (const [partner, cycles] of PARTNERS)
    it(`AMT-3 AMT-4 AMT-6 a partner ${partner}: no order or list goes beyond a station’s earnings, and each status is the model’s`, async () => {
      // A smaller seed gives no simpler story, so a failure is not shrunk.
      const cases = fc.noShrink(fc.record({ seed: fc.nat(), cycle: fc.constantFrom(...cycles) }));
      await assertProperty(`proposals of a partner ${partner}`, SIZE, cases, playMonths);
    }).timeout(TIMEOUT_MS);
});

async function playMonths({ seed, cycle }: { seed: number; cycle: Cycle }): Promise<void> {
  const random = new Random(String(seed));
  const world = await openPayments({ combineStages: random.chance(0.5) });
  try {
    const play = new Play(world, random);
    const firstMonth = JANUARY_2024 + random.between(0, 5);
    await play.open(cycle, STATIONS_OF_EACH_CYCLE, firstMonth);
    for (let month = 0; month < MONTHS; month++) {
      await play.beginMonth();
      const events = EVENTS.filter(([, chance]) => random.chance(chance))
        .map(([name]) => ({ name, position: random.next() }))
        .sort((one, other) => one.position - other.position);
      for (const { name } of events) {
        await play[name]();
        if (random.chance(0.5)) await play.compare();
      }
      // The refresh of the next month would repair a status that an event has left wrong.
      await play.compare();
    }
    await play.inspect();
    if (HAS_FIXED_SEED) expect([...play.seen]).to.include.members(REQUIRED);
  } finally {
    await world.close();
  }
}
