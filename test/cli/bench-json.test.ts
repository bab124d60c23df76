/** The fields that `rooftally bench --json` prints, from invented measurements. */
import { expect } from 'chai';
import { costOf } from '../../bench/cost.ts';
import { jsonOf } from '../../bench/json.ts';
import { PUSH_STEP } from '../../bench/month.ts';
import type { PushKind } from '../../bench/push-data.ts';

const cost = (value: number) => costOf(() => value);
const spread = (median: number, lowest = median, highest = median) => ({ median, lowest, highest });

function speedOf(kind: PushKind, upsertMs: number) {
  const [upsert, accept, station, chain] = [
    cost(upsertMs),
    cost(upsertMs / 2),
    cost(upsertMs * 2),
    cost(upsertMs * 3),
  ];
  return { kind, stations: 100, rounds: [{ upsert, 'bulk-upsert': cost(10), accept, station, chain }] };
}

function monthOf(pushMs: number) {
  return { month: '2025-01', steps: [{ name: PUSH_STEP, cost: cost(pushMs) }], pages: [], addedBytes: 0 };
}

describe('cli: the JSON of the benchmark', () => {
  const database = 'MySQL 9.7.4';
  const durability = { binaryLog: true, syncBinlog: '1', flushLogAtCommit: '1' };
  const emptyTasks = { batches: 3, single: 2, bullMq: 1 };
  const json = jsonOf({
    database,
    durability,
    pushSpeed: speedOf('month-end', 100),
    engine: {
      corrections: speedOf('correction', 1_000),
      smallPushesMs: [30.2, 10.4, 20.6],
      idle: { partners: 200, mysqlShare: 0.0123 },
      peakMemoryMb: 250.4,
      emptyTasks,
    },
    companies: [
      {
        roofs: 500,
        stations: { name: 'stations', cost: cost(1) },
        months: [monthOf(100), monthOf(105), monthOf(110)],
        rareWork: [],
        databaseBytes: 0,
        peakMemoryMb: 0,
        figures: {
          inspectionsMs: { unchanged: [5.2], monthEnd: [700.2] },
          polledRows: 500,
          pollsMs: { inProgress: [4.44], complete: [2.22] },
        },
      },
    ],
  });

  it('has the figures of the engine and of the largest company', () => {
    expect(json).to.deep.include({
      database,
      durability,
      stations: 100,
      rounds: 1,
      smallPushMs: spread(21, 10, 30),
      emptyTasks,
      memoryMb: 250,
      idle: { partners: 200, mysqlShare: 0.01 },
      growth: { bills: 1_000, ratio: 1.1 },
      inspection: { stations: 500, unchangedMs: spread(5), monthEndMs: spread(700) },
      poll: { rows: 500, inProgressMs: spread(4.4), completeMs: spread(2.2) },
    });
    expect(json.measures!.map(({ kind, measure }) => `${kind} ${measure}`)).to.deep.equal(
      ['month-end', 'correction'].flatMap((kind) =>
        ['upsert', 'bulk-upsert', 'accept', 'station', 'chain'].map((measure) => `${kind} ${measure}`),
      ),
    );
    expect(json.measures!.at(-1)).to.deep.equal({
      kind: 'correction',
      measure: 'chain',
      stationsPerSecond: spread(33),
      toUpsert: spread(0.33),
      perStation: { nodeMs: 30, mysqlMs: 30, statements: 30, commits: 30, binaryLogKb: 0.03 },
    });
  });
});
