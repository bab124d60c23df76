/**
 * Loads the example as a company would load its data: it creates the partners, imports the spreadsheets in
 * `examples/files/`, and requests snapshots. Then it stages two accidents. A database that has the example already
 * keeps its data, with all changes that people have made since.
 */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { importAtOnce } from '../../src/actions/imports/import-at-once.ts';
import { KINDS } from '../../src/actions/imports/kinds.ts';
import { planSnapshotRequests, submitSnapshotRequests } from '../../src/actions/ledger/request-snapshots.ts';
import { addPartnerKey } from '../../src/actions/partners/add-partner-key.ts';
import { createPartner } from '../../src/actions/partners/create-partner.ts';
import { sha256Hex } from '../../src/domain/sha256.ts';
import { sameText } from '../../src/domain/text.ts';
import { showImport } from '../../src/store/imports/import-lists.ts';
import { countLivePartnerKeys } from '../../src/store/partners/partner-keys.ts';
import { findPartner } from '../../src/store/partners/partners.ts';
import type { Store } from '../../src/store/store.ts';
import { lockGuards, platformStationGuard } from '../../src/store/tasks/guards.ts';
import { cancelIfWaiting } from '../../src/store/tasks/waiting-tasks.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import { type BillLockSeed, hasExampleSubmit, reserveExampleLock } from '../store/example-locks.ts';
import { finishLedgerWork } from './finish-ledger-work.ts';
import {
  type CancelledSnapshotSeed,
  EXAMPLES_FOLDER,
  type PartnerSeed,
  readSeeds,
  type SnapshotSeed,
} from './seeds.ts';

/** The name in the audit. */
const ACTOR = 'example';
const REASON = '示例数据';

export interface LoadedExample {
  readonly partners: readonly PartnerSeed[];
  readonly stationCount: number;
  readonly platformBillCount: number;
}

export async function loadExample(store: Store): Promise<LoadedExample> {
  const partners = readSeeds<PartnerSeed>('partners');
  const locks = readSeeds<BillLockSeed>('bill-locks');
  const isLoaded = await hasExample(store);
  if (!isLoaded) await loadCompany(store, partners);
  await store.transaction('prepare data', async (tx) => {
    if (!isLoaded)
      for (const seed of readSeeds<CancelledSnapshotSeed>('cancelled-snapshots'))
        await cancelSnapshotTask(tx, seed);
    for (const lock of locks) await reserveExampleLock(tx, lock);
  });
  return { partners, stationCount: countRows('stations'), platformBillCount: countRows('own-bills') };
}

/** The submit of the locks is written last. Without it, the steps before it are done or repeated. */
export function hasExample(store: Store): Promise<boolean> {
  return hasExampleSubmit(store, readSeeds<BillLockSeed>('bill-locks')[0]!);
}

async function loadCompany(store: Store, partners: readonly PartnerSeed[]): Promise<void> {
  const partnerOrgIds = partners.map(({ partnerOrgId }) => partnerOrgId);
  for (const partner of partners) await ensurePartner(store, partner);
  await importFile(store, 'stations');
  await importFile(store, 'mappings', 'HEGUANG');
  await importFile(store, 'own-bills');
  // A snapshot is made from a difference, so the bills must have been compared.
  await finishLedgerWork(store, partnerOrgIds);
  await store.transaction('prepare data', (tx) => requestSnapshots(tx, readSeeds<SnapshotSeed>('snapshots')));
  await finishLedgerWork(store, partnerOrgIds);
}

export async function ensurePartner(store: Store, { demoKey, ...partner }: PartnerSeed): Promise<void> {
  const { partnerOrgId } = partner;
  if ((await findPartner(store, partnerOrgId)) === null)
    await createPartner(store, { ...partner, caps: {} }, ACTOR);
  if ((await countLivePartnerKeys(store, partnerOrgId)) > 0) return;
  const key = { partnerOrgId, keyHash: sha256Hex(demoKey), label: 'demo key, public' };
  await addPartnerKey(store, { ...key, signing: 'NONE', signingSecret: null }, ACTOR);
}

type ExampleKind = 'stations' | 'mappings' | 'own-bills';

const pathOf = (kind: ExampleKind) => join(EXAMPLES_FOLDER, 'files', `${kind}.csv`);

/** Each file has one line of headings, and one line for each row. */
const countRows = (kind: ExampleKind) => readFileSync(pathOf(kind), 'utf8').trimEnd().split('\n').length - 1;

async function importFile(store: Store, kind: ExampleKind, partner: string | null = null): Promise<void> {
  const path = pathOf(kind);
  const file = { fileName: basename(path), content: [readFileSync(path)] };
  const importer = { name: ACTOR };
  const importId = await importAtOnce(
    store,
    { kind: KINDS[kind], partner, order: null, ...file, importer },
    REASON,
  );
  const { groups } = (await showImport(store, importId))!;
  const refused = groups.filter(({ outcome }) => outcome === 'REFUSED');
  if (refused.length === 0) return;
  const counts = refused.map(({ code, rows }) => `${rows} with ${code}`).join(', ');
  throw new Error(`import ${importId} has refused rows of ${path}: ${counts}`);
}

async function requestSnapshots(tx: Transaction, seeds: readonly SnapshotSeed[]) {
  await lockGuards(
    tx,
    seeds.map((seed) => ({ key: platformStationGuard(seed.platformStationId) })),
  );
  const requests = seeds.map((seed) => ({ ...seed, source: 'EXAMPLE', mode: 'CREATE' as const }));
  return submitSnapshotRequests(tx, await planSnapshotRequests(tx, requests));
}

/** Requests a refresh and cancels its task, as if an operator had cancelled it before it ran. */
async function cancelSnapshotTask(
  tx: Transaction,
  { reason, ...station }: CancelledSnapshotSeed,
): Promise<void> {
  const [task] = await requestSnapshots(tx, [{ ...station, months: [] }]);
  await cancelIfWaiting(tx, task!.taskId, { code: 'CANCELLED', text: sameText(reason) });
}
