/**
 * Random pushes, crashes, locks, verifications and orders of work in the real chain. The result must be the same as
 * in a simple model in memory: the last push wins, and places and amounts add up.
 *
 * fast-check generates the settings of two partners (`plan`) and a list of steps. `ChainWorld` applies each step to
 * both the real system and the model. Partners, stations and months are indexes, and amounts are in cents. A
 * value that is repeated in `constantFrom` is chosen more often.
 */
import * as fc from 'fast-check';
import { AS, sql } from '../../src/store/statement.ts';
import { type PartnerApi, startPartnerApi } from '../support/api/partner-api.ts';
import { plain } from '../support/database/plain-sql.ts';
import { assertProperty } from '../support/run/properties.ts';
import { assertConsistent } from '../support/system/rooftally.ts';
import {
  ChainModel,
  MONTHS,
  type PartnerPlan,
  type RowPlan,
  STATIONS,
} from '../support/worlds/chain-model.ts';
import { CHAIN, ChainWorld } from '../support/worlds/chain-world.ts';
import { openStages, type Stages } from '../support/worlds/stages.ts';

const PARTNERS = 2;
/** A third crash could end a task as CRASHED (ENG-11), which the model does not know. */
const KILLS_MAX = 2;
const RUNS = { short: 15, full: 1_000 };
const RUNS_MIN = { short: 10, full: 150 };
const LIMIT_MS = { short: 20_000, full: 300_000 };

type Action = (world: ChainWorld) => Promise<void>;

/** An action with a description, which fast-check prints in a counterexample. */
class Step {
  readonly #text: string;
  readonly run: Action;
  readonly isKill: boolean;

  constructor(text: string, run: Action, isKill = false) {
    this.#text = text;
    this.run = run;
    this.isKill = isKill;
  }

  toString(): string {
    return this.#text;
  }

  [fc.toStringMethod](): string {
    return this.#text;
  }
}

const partner = fc.nat(PARTNERS - 1);
const station = fc.nat(STATIONS - 1);
const month = fc.nat(MONTHS.length - 1);
const stage = fc.constantFrom(...CHAIN);
const amounts = fc.record({
  rent: fc.constantFrom(0, 1, 10_000, 12_000, 12_001, 99_999_999),
  deduction: fc.constantFrom(0, 1, 1_000, 20_000),
  freeze: fc.constantFrom(0, 50),
});
const row: fc.Arbitrary<RowPlan> = fc
  .record({
    station,
    month,
    dataVersion: fc.integer({ min: 1, max: 3 }),
    flaw: fc.constantFrom('none', 'none', 'none', 'none', 'none', 'bad rent', 'unknown station'),
    amounts,
  })
  .map(({ amounts: own, ...rest }) => ({ ...rest, ...own }));
const byStationAndMonth = <T>(cell: fc.Arbitrary<T>) =>
  fc.array(fc.array(cell, { minLength: MONTHS.length, maxLength: MONTHS.length }), {
    minLength: STATIONS,
    maxLength: STATIONS,
  });
/** `enabled`: we pay the partner's bills. `ours`: our own bills, or null. `snapshots`: whether a snapshot exists. */
const plan: fc.Arbitrary<PartnerPlan> = fc.record({
  enabled: fc.constantFrom(true, true, true, false),
  versioned: fc.boolean(),
  ours: byStationAndMonth(fc.option(amounts)),
  snapshots: byStationAndMonth(fc.boolean()),
});

const pushes = fc
  .tuple(partner, fc.array(row, { minLength: 1, maxLength: 6 }))
  .map(
    ([partnerIndex, rows]) =>
      new Step(`push ${partnerIndex} ${JSON.stringify(rows)}`, (world) => world.push(partnerIndex, rows)),
  );
const turns = fc
  .tuple(stage, partner)
  .map(
    ([stageName, partnerIndex]) =>
      new Step(`turn ${stageName} ${partnerIndex}`, (world) => world.turn(stageName, partnerIndex)),
  );
const kills = fc
  .tuple(stage, partner, fc.integer({ min: 1, max: 3 }))
  .map(
    ([stageName, partnerIndex, commits]) =>
      new Step(
        `kill ${stageName} ${partnerIndex} after commit ${commits}`,
        (world) => world.kill(stageName, partnerIndex, commits),
        true,
      ),
  );
const locks = fc
  .tuple(partner, station, month)
  .map(
    ([partnerIndex, stationIndex, monthIndex]) =>
      new Step(`lock ${partnerIndex}/${stationIndex}/${monthIndex}`, (world) =>
        world.lock(partnerIndex, stationIndex, monthIndex),
      ),
  );
const verdicts = fc
  .tuple(fc.integer({ min: 2, max: 5 }), fc.constantFrom(true, true, false))
  .map(
    ([skipEvery, isVerified]) =>
      new Step(`${isVerified ? 'verify' : 'disqualify'} all but every ${skipEvery}th`, (world) =>
        world.verify(skipEvery, isVerified),
      ),
  );
const manualRuns = partner.map(
  (partnerIndex) =>
    new Step(`run failed stations of ${partnerIndex} by hand`, (world) =>
      world.runFailedByHand(partnerIndex),
    ),
);
/** Changes the order in which the partner's waiting tasks are due. */
const shuffles = fc
  .tuple(partner, fc.nat(1_000))
  .map(
    ([partnerIndex, salt]) =>
      new Step(`shuffle ${partnerIndex} (${salt})`, (world) => world.shuffle(partnerIndex, salt)),
  );
/** Sends an earlier request again. Here and in `unlocks`, `nth` chooses among those that exist. */
const repeats = fc.nat(9).map((nth) => new Step(`repeat ${nth}`, (world) => world.repeat(nth)));
const unlocks = fc.nat(9).map((nth) => new Step(`unlock ${nth}`, (world) => world.unlock(nth)));
/** Runs all stages until no work is left. */
const settles = fc.constant(new Step('settle', (world) => world.drain()));

const anyStep = fc.oneof(
  { weight: 6, arbitrary: pushes },
  { weight: 6, arbitrary: turns },
  { weight: 2, arbitrary: kills },
  { weight: 2, arbitrary: locks },
  { weight: 1, arbitrary: unlocks },
  { weight: 4, arbitrary: verdicts },
  { weight: 1, arbitrary: manualRuns },
  { weight: 3, arbitrary: shuffles },
  { weight: 1, arbitrary: repeats },
  { weight: 2, arbitrary: settles },
);

for (const combineStages of [false, true])
  describe(`the chain: random order of events, ${combineStages ? 'stages in one transaction' : 'each stage by itself'}`, function () {
    this.timeout(1_200_000);
    let stages: Stages;
    let api: PartnerApi;
    let tables: string[];
    before(async () => {
      stages = await openStages({ combineStages });
      api = await startPartnerApi(stages.store);
      const rows = await stages.store.many(
        sql`SELECT table_name ${AS.text('name')} FROM information_schema.tables
             WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE'
               AND table_name NOT IN ('schema_migration', 'installation')`,
      );
      tables = rows.map(({ name }) => name);
    });
    after(async () => {
      await api.close();
      await stages.close();
    });

    it('STA-1 STA-11 STA-16 DIF-5 DIF-7 ACC-8 COV-2 ENG-11 ENG-15 ENG-20 bills, differences, payable amounts, totals and places are the same as in the model', async () => {
      await assertProperty(
        'pushes, deaths, locks and verdicts, against the model',
        { runs: RUNS, runsMin: RUNS_MIN, limitMs: LIMIT_MS, unbiased: true },
        fc.record({
          plans: fc.array(plan, { minLength: PARTNERS, maxLength: PARTNERS }),
          steps: fc.array(anyStep, { minLength: 3, maxLength: 24, size: 'max' }),
        }),
        async ({ plans, steps }) => {
          for (const name of tables) await stages.store.change(plain(`DELETE FROM ${name}`));
          const world = await new ChainWorld(stages, api, new ChainModel(plans)).make();
          let kills = 0;
          for (const one of steps) if (!one.isKill || ++kills <= KILLS_MAX) await one.run(world);
          await world.drain();
          await world.compare();
          // This finding is expected: in the model, both partners are mapped to one platform station.
          await assertConsistent(stages.store, ['MAPPINGS_OVERLAP']);
        },
      );
    });
  });
