/** The result as `--json` prints it. */

import type { Cost } from './cost.ts';
import type { EngineFigures } from './engine-figures.ts';
import { MEASURES, type Measure, type PushSpeed } from './push-speed.ts';
import { type BenchResult, type CompanyResult, pushMsOf } from './results.ts';
import { type Spread, spreadOf } from './spread.ts';

export function jsonOf({ engine, ...result }: BenchResult) {
  const { pushSpeed, companies } = result;
  return {
    ...result,
    ...(pushSpeed === null || engine === null ? {} : engineFields(pushSpeed, engine)),
    ...companyFields(companies.find(({ figures }) => figures !== null)),
  };
}

function engineFields(monthEnds: PushSpeed, engine: EngineFigures) {
  const { corrections, idle } = engine;
  return {
    stations: monthEnds.stations,
    rounds: monthEnds.rounds.length,
    measures: [monthEnds, corrections].flatMap((speed) => MEASURES.map((name) => measureOf(speed, name))),
    smallPushMs: roundedSpread(engine.smallPushesMs),
    emptyTasks: engine.emptyTasks,
    memoryMb: rounded(engine.peakMemoryMb),
    idle: { partners: idle.partners, mysqlShare: rounded(idle.mysqlShare, 2) },
  };
}

function measureOf({ kind, stations, rounds }: PushSpeed, measure: Measure) {
  const costs = rounds.map((one) => one[measure]!);
  const perStation = (name: keyof Cost, unit = 1) =>
    rounded(spreadOf(costs.map((cost) => cost[name])).median / unit / stations, 2);
  return {
    kind,
    measure,
    stationsPerSecond: roundedSpread(costs.map(({ tookMs }) => (stations * 1000) / tookMs)),
    toUpsert: roundedSpread(
      costs.map(({ tookMs }, at) => rounds[at]!.upsert.tookMs / tookMs),
      2,
    ),
    perStation: {
      nodeMs: perStation('nodeMs'),
      mysqlMs: perStation('mysqlMs'),
      statements: perStation('statements'),
      commits: perStation('commits'),
      binaryLogKb: perStation('binaryLogBytes', 1024),
    },
  };
}

/** `growth` is the processor time of the last month's push as a ratio to the first one's, with `bills` more stored. */
function companyFields(company: CompanyResult | undefined) {
  if (company?.figures == null) return { growth: null, inspection: null, poll: null };
  const {
    roofs,
    months,
    figures: { inspectionsMs, pollsMs, polledRows },
  } = company;
  const ratio = rounded(pushMsOf(months.at(-1)!) / pushMsOf(months[0]!), 2);
  return {
    growth: months.length === 1 ? null : { bills: roofs * (months.length - 1), ratio },
    inspection: {
      stations: roofs,
      unchangedMs: roundedSpread(inspectionsMs.unchanged),
      monthEndMs: roundedSpread(inspectionsMs.monthEnd),
    },
    poll: {
      rows: polledRows,
      inProgressMs: roundedSpread(pollsMs.inProgress, 1),
      completeMs: roundedSpread(pollsMs.complete, 1),
    },
  };
}

function roundedSpread(values: readonly number[], decimals = 0): Spread {
  return spreadOf(values.map((value) => rounded(value, decimals)));
}

function rounded(value: number, decimals = 0): number {
  return Number(value.toFixed(decimals));
}
