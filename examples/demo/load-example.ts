/** Loads `examples/seed/` into the database. Existing rows are not changed, so it can be loaded again at any time. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { snapshotTaskCode } from '../../src/domain/task-codes.ts';
import { planSnapshotRequests, submitSnapshotRequests } from '../../src/ledger/request-snapshots.ts';
import { lockGuards, platformStationGuard } from '../../src/store/tasks/guards.ts';
import { findTaskByCode } from '../../src/store/tasks/tasks.ts';
import { cancelIfWaiting } from '../../src/store/tasks/waiting-tasks.ts';
import type { Store, Transaction } from '../../src/store/transaction.ts';
import { ensureSlots } from '../../src/tasks/ensure-slots.ts';
import {
  type CancelledSnapshotSeed,
  insertMissingPlatformAccounts,
  insertPlatformBills,
  insertSnapshots,
  type PlatformAccountSeed,
  type PlatformBillSeed,
  type SnapshotSeed,
  setMissingAccountTotals,
} from '../store/example-bills.ts';
import {
  insertCredentials,
  insertMappings,
  insertPartners,
  insertPlatformStations,
  type PartnerSeed,
  type PlatformStationSeed,
  type StationMappingSeed,
} from '../store/example-data.ts';
import { type BillLockSeed, reserveExampleLock } from '../store/example-locks.ts';

export const EXAMPLES_FOLDER = join(import.meta.dirname, '..');

export interface LoadedExample {
  readonly partners: readonly PartnerSeed[];
  readonly stationCount: number;
  readonly platformBillCount: number;
  readonly snapshotCount: number;
}

export async function loadExample(store: Store): Promise<LoadedExample> {
  const partners = readSeeds<PartnerSeed>('partners');
  const mappings = readSeeds<StationMappingSeed>('station-mappings');
  const bills = readSeeds<PlatformBillSeed>('platform-bills');
  const snapshots = readSeeds<SnapshotSeed>('snapshots');
  await store.transaction('prepare data', async (tx) => {
    await insertPartners(tx, partners);
    await insertCredentials(tx, partners);
    await insertPlatformStations(tx, readSeeds<PlatformStationSeed>('platform-stations'));
    await insertMappings(tx, mappings);
    await insertMissingPlatformAccounts(tx, readSeeds<PlatformAccountSeed>('platform-accounts'));
    await insertPlatformBills(tx, bills);
    await setMissingAccountTotals(
      tx,
      partners.map((partner) => partner.partnerOrgId),
    );
    await insertSnapshots(tx, snapshots);
    // With `{}`, a partner gets the default number of slots at every stage.
    for (const partner of partners) await ensureSlots(tx, partner.partnerOrgId, {});
  });
  for (const cancelled of readSeeds<CancelledSnapshotSeed>('cancelled-snapshots')) {
    await store.transaction('prepare data', (tx) => cancelSnapshotTask(tx, cancelled));
  }
  for (const lock of readSeeds<BillLockSeed>('bill-locks')) {
    await store.transaction('prepare data', (tx) => reserveExampleLock(tx, lock));
  }
  return {
    partners,
    stationCount: mappings.length,
    platformBillCount: bills.length,
    snapshotCount: snapshots.reduce((sum, station) => sum + station.months.length, 0),
  };
}

/** Creates the task and cancels it, as if an operator had cancelled it before it ran. */
async function cancelSnapshotTask(tx: Transaction, seed: CancelledSnapshotSeed): Promise<void> {
  const { partnerOrgId, platformStationId, reason } = seed;
  await lockGuards(tx, [{ key: platformStationGuard(platformStationId) }]);
  const station = { partnerOrgId, platformStationId };
  if ((await findTaskByCode(tx, snapshotTaskCode(partnerOrgId, platformStationId))) !== null) return;
  const request = { ...station, months: [], source: 'EXAMPLE' };
  const [task] = await submitSnapshotRequests(tx, await planSnapshotRequests(tx, [request]));
  await cancelIfWaiting(tx, task!.taskId, reason);
}

function readSeeds<Seed>(name: string): Seed[] {
  return JSON.parse(readFileSync(join(EXAMPLES_FOLDER, 'seed', `${name}.json`), 'utf8'));
}
