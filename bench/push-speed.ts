/**
 * Compares a month-end that several partners push through their API with plain upserts of the same bills, in rounds
 * that alternate. Each station already has a year of the partner's bills, and five years of ours.
 */
import { randomUUID } from 'node:crypto';
import { type Cost, measureCost } from './cost.ts';
import { type BenchPartner, EARLIER_MONTHS, NEW_MONTHS, pushBodyOf } from './push-data.ts';
import { withBillTable, writeBillsOnly } from './references.ts';
import type { BenchServer } from './server.ts';
import { untilIdle, untilPushesCompleted } from './wait.ts';

const STATIONS_OF_BULK_UPSERT = 50;

/** `chain`: everything from the request to the last snapshot. The others write only the bills. */
export const MEASURES = ['upsert', 'bulk-upsert', 'chain'] as const;
export type Measure = (typeof MEASURES)[number];
export type Round = Readonly<Record<Measure, Cost>>;

export interface PushSpeed {
  readonly stations: number;
  readonly rounds: readonly Round[];
}

export async function measurePushSpeed(
  server: BenchServer,
  partners: readonly BenchPartner[],
  roundCount: number,
): Promise<PushSpeed> {
  const stations = partners.reduce((sum, { stationNos }) => sum + stationNos.length, 0);
  const [warmUp, ...months] = NEW_MONTHS.slice(0, 1 + roundCount);
  for (const earlier of [[warmUp!], EARLIER_MONTHS]) await pushAll(server, partners, earlier);
  const rounds: Round[] = [];
  for (const month of months) {
    const measures = {
      upsert: () => upsertAll(server, stations, 1),
      'bulk-upsert': () => upsertAll(server, stations, STATIONS_OF_BULK_UPSERT),
      chain: () => pushAll(server, partners, [month]),
    };
    const round: Partial<Record<Measure, Cost>> = {};
    // Every second round runs in reverse, so that no measure always comes first.
    for (const measure of rounds.length % 2 === 0 ? MEASURES : MEASURES.toReversed())
      round[measure] = await measures[measure]();
    rounds.push(round as Round);
  }
  return { stations, rounds };
}

/** The upserts are sent by this process, so their Node time is this process's. */
function upsertAll(server: BenchServer, stations: number, stationsPerTransaction: number): Promise<Cost> {
  return withBillTable(server.store, async () => {
    const before = process.cpuUsage();
    const cost = await measureCost(server, () =>
      writeBillsOnly(server.store, stations, stationsPerTransaction),
    );
    const { user, system } = process.cpuUsage(before);
    return { ...cost, nodeMs: (user + system) / 1000 };
  });
}

/** @throws Error if a push has exceptions */
export async function pushAll(
  server: BenchServer,
  partners: readonly BenchPartner[],
  months: readonly string[],
): Promise<Cost> {
  const bodies = partners.map((partner) => pushBodyOf(partner, months));
  let pushIds: string[] = [];
  const cost = await measureCost(server, async () => {
    pushIds = await Promise.all(partners.map(({ key }, at) => send(server.url, key, bodies[at]!)));
    await untilIdle(server.store);
  });
  await untilPushesCompleted(server.store);
  for (const pushId of pushIds) {
    const { state } = await server.api.get<{ state: string }>(`/pushes/${pushId}`);
    if (state !== 'COMPLETE') throw new Error(`The push ${pushId} is ${state}`);
  }
  return cost;
}

/** @returns the id of the push */
async function send(url: string, key: string, body: string): Promise<string> {
  const response = await fetch(`${url}/api/v1/pushes`, {
    method: 'POST',
    headers: {
      authorization: `Bearer ${key}`,
      'content-type': 'application/json',
      'idempotency-key': randomUUID(),
    },
    body,
  });
  const { pushId, code } = (await response.json()) as { pushId: string; code?: string };
  if (code !== 'ACCEPTED') throw new Error(`A push was answered with ${response.status} ${code}`);
  return pushId;
}
