/**
 * Undoes an import of stations or mappings (UND-4). Former values come back by the ordinary changes, with their rules and
 * their audit. New stations and mappings are deleted, unless something refers to them.
 *
 * Protected by: the guards of the partners' stations and of ours.
 */

import { isDeepStrictEqual } from 'node:util';
import type { ShownChanges } from '../../../../domain/imports/import.ts';
import { changesBack, type UndoObstacle } from '../../../../domain/imports/undo.ts';
import { Place } from '../../../../domain/pushes/place.ts';
import { PLACES_THAT_MAY_GO_ON } from '../../../../domain/retention/retention.ts';
import { absentMonthsOf } from '../../../../domain/stations/mapping-period.ts';
import type { MappingRequest } from '../../../../domain/stations/station-mapping.ts';
import { RefusedError } from '../../../../errors/errors.ts';
import { recordOperations } from '../../../../store/audit/operation-audit.ts';
import { COMPANY_SUBJECT, listChangesOf } from '../../../../store/imports/import-changes.ts';
import type { StoredImport } from '../../../../store/imports/imports.ts';
import { readMonthsInProgress } from '../../../../store/pushes/work-under-way.ts';
import { listMaskedRegisters } from '../../../../store/register/registers.ts';
import { listPlans, recheckPlans } from '../../../../store/rent-plans/rent-plans.ts';
import { updateMappings } from '../../../../store/stations/station-mapping-changes.ts';
import {
  deleteCompanyIfUnused,
  deleteEmptyBooks,
  deleteMappings,
  deleteStations,
  listOrderedSince,
  listPayeesOfStations,
  listStoppedAmong,
  listUsedMappings,
} from '../../../../store/stations/withdrawals.ts';
import type { Transaction } from '../../../../store/transaction.ts';
import type { UndoContext, UndoEnd } from '../../../imports/import-kind.ts';
import { moveSummariesAtEnd } from '../../../ledger/move-summaries.ts';
import { lockVersions, rejectVersions } from '../../../payees/decide-accounts.ts';
import type { Author } from '../../change-companies.ts';
import { planOrThrow, writeHistory } from '../../change-history.ts';
import { changeMappings } from '../../change-mappings.ts';
import { judgeNumbers, lockNumbers, writeNumbers } from '../../change-numbers.ts';
import { changeStations } from '../../change-stations.ts';
import { findCompanies, type KnownCompanies } from '../../find-companies.ts';
import { type HistoryRequest, planHistory } from '../../plan-history.ts';
import { errorOf, nameHousehold } from '../../save-mapping.ts';
import { inRounds } from '../station-rows.ts';
import {
  type KeptRoof,
  lockRoofStates,
  type MappingState,
  type RoofStates,
  type StationState,
} from './station-states.ts';

interface Pair {
  readonly now: MappingState;
  /** Undefined: the import has made the mapping. */
  readonly was: MappingState | undefined;
}

const pairsOf = ({ written, former }: KeptRoof): Pair[] =>
  written.mappings.map((now) => ({ now, was: former?.mappings.find(({ id }) => id === now.id) }));

const stationIdsOf = ({ written: { station, mappings } }: KeptRoof): string[] =>
  station === null ? mappings.flatMap((one) => one.platformStationId ?? []) : [station.id];

const newStationOf = ({ written, former }: KeptRoof): StationState[] =>
  written.station === null || former?.station ? [] : [written.station];

/** The mapping is withdrawn, or loses its platform station. */
const isCutOff = ({ now, was }: Pair): boolean => was?.platformStationId !== now.platformStationId;

export async function undoRoofs(
  tx: Transaction,
  { undone, author }: UndoContext,
  changes: readonly KeptRoof[],
): Promise<UndoEnd[]> {
  const stationIds = changes.flatMap(stationIdsOf);
  const present = await lockRoofStates(tx, {
    stationIds,
    stationNos: [],
    mappings: changes.flatMap(({ written }) => written.mappings),
  });
  const obstacles = await findObstacles(tx, undone, changes, present);
  const allowed = changes.filter((_, at) => obstacles[at] === null);
  const pairs = allowed.flatMap(pairsOf);
  const companyIds = [
    ...present.stations.values(),
    ...present.mappings.values(),
    ...allowed.flatMap(({ former }) => former?.station ?? []),
  ].flatMap((one) => one.projectCompanyId ?? []);
  const companies = await findCompanies(tx, { ids: companyIds });

  const payees = (await listPayeesOfStations(tx, allowed.flatMap(stationIdsOf))).filter(
    (one) => one.importId === undone.id,
  );
  if (payees.length > 0)
    await rejectVersions(
      tx,
      await lockVersions(
        tx,
        payees.map(({ id }) => id),
      ),
      author,
    );
  await withdrawMappings(tx, pairs.filter(isCutOff), author);
  await takeBackPeriods(tx, allowed, author);
  for (const [partnerOrgId, own] of Map.groupBy(pairs, ({ now }) => now.partnerOrgId))
    await restoreMappings(
      tx,
      partnerOrgId,
      own.flatMap(({ now, was }) => (was ? { now, was } : [])),
      author,
    );
  await restoreStations(tx, allowed, author);
  for (const { written: id } of await listChangesOf(
    tx,
    undone.id,
    companyIds.map((one) => COMPANY_SUBJECT + one),
  ))
    await deleteCompanyIfUnused(tx, id as string);

  return changes.map((change, at) => obstacles[at] ?? { changes: showChanges(change, companies) });
}

async function findObstacles(
  tx: Transaction,
  undone: StoredImport,
  changes: readonly KeptRoof[],
  present: RoofStates,
): Promise<(UndoObstacle | null)[]> {
  const stationIds = changes.flatMap(stationIdsOf);
  const ordered = await listOrderedSince(tx, stationIds, undone.startTime!);
  const payees = Map.groupBy(await listPayeesOfStations(tx, stationIds), (one) => one.subjectId);
  const stopped = await listStoppedAmong(tx, stationIds);
  const plans = await listPlans(tx, stationIds);
  const registers = await listMaskedRegisters(
    tx,
    changes.flatMap(newStationOf).map(({ id }) => id),
  );
  const mappingsOf = Map.groupBy(present.mappings.values(), (one) => one.platformStationId);
  const cutOff = changes
    .flatMap(pairsOf)
    .filter(isCutOff)
    .map(({ now }) => now);
  const used = await listUsedMappings(
    tx,
    cutOff.map(({ id }) => id),
  );
  for (const [partnerOrgId, own] of Map.groupBy(cutOff, (one) => one.partnerOrgId)) {
    const places = PLACES_THAT_MAY_GO_ON.map((name) => Place[name]);
    const inProgress = await readMonthsInProgress(
      tx,
      partnerOrgId,
      own.map((one) => one.partnerStationNo),
      places,
    );
    for (const { id, partnerStationNo } of own)
      if (inProgress.has(partnerStationNo)) used.set(id, 'UNDER_WAY');
  }
  // The name follows its company, which may have been renamed.
  const isKept = (one: MappingState) =>
    isDeepStrictEqual({ ...present.mappings.get(one.id), projectCompanyName: one.projectCompanyName }, one);
  return changes.map((change) => {
    const { station, mappings } = change.written;
    const [id = ''] = stationIdsOf(change);
    const isNew = newStationOf(change).length > 0;
    const itsPayees = payees.get(id) ?? [];
    if (
      !mappings.every(isKept) ||
      (station !== null && !isDeepStrictEqual(present.stations.get(id), station))
    )
      return 'CHANGED_SINCE';
    if (isNew && (mappingsOf.get(id)?.length ?? 0) > mappings.length) return 'CHANGED_SINCE';
    if (registers.get(id)?.versions.some(({ source }) => source === 'EDIT')) return 'CHANGED_SINCE';
    if (ordered.has(id)) return 'ORDERED_SINCE';
    if (isNew && stopped.has(id)) return 'PAYMENT_STOPPED';
    if (isNew && plans.get(id)?.rows.length) return 'HAS_PLAN';
    const standing = itsPayees.filter(({ status }) => status !== 'REJECTED');
    if (standing.some((one) => one.importId === undone.id && one.status !== 'WAITING'))
      return 'PAYEE_APPROVED';
    if (isNew && standing.some((one) => one.importId !== undone.id)) return 'IN_USE';
    return mappings.flatMap((one) => used.get(one.id) ?? [])[0] ?? null;
  });
}

async function withdrawMappings(tx: Transaction, pairs: readonly Pair[], author: Author): Promise<void> {
  if (pairs.length === 0) return;
  moveSummariesAtEnd(tx, {
    before: await deleteEmptyBooks(
      tx,
      pairs.map(({ now }) => now),
    ),
    after: [],
  });
  await recheckPlans(
    tx,
    pairs.map(({ now }) => now),
  );
  // No ordinary change takes the platform station from a mapping.
  const ended = pairs.filter(({ was }) => was?.platformStationId == null);
  await updateMappings(
    tx,
    ended.flatMap(({ now, was }) => (was ? { ...now, platformStationId: null } : [])),
  );
  await deleteMappings(
    tx,
    ended.flatMap(({ now, was }) => (was ? [] : now)),
  );
  await recordOperations(
    tx,
    ended.map(({ now: { moves: _, ...before } }) => ({
      ...author,
      action: 'STATION_MAPPING_WITHDRAW',
      target: `${before.partnerOrgId}:${before.partnerStationNo}`,
      before,
      after: null,
    })),
  );
}

const added = (now: readonly string[] = [], was: readonly string[] = now): string[] =>
  now.filter((month) => !was.includes(month));

function periodsOf(change: KeptRoof): HistoryRequest[] {
  const [platformStationId = ''] = stationIdsOf(change);
  const takeBack =
    (partnerOrgId: string | null) =>
    (period: string): HistoryRequest => ({
      platformStationId,
      partnerOrgId,
      subject: partnerOrgId === null ? 'OWNER' : 'COMPANY',
      edit: { action: 'TAKE_BACK', period },
    });
  return [
    ...added(change.written.station?.sales, change.former?.station?.sales).map(takeBack(null)),
    ...pairsOf(change)
      .filter((pair) => !isCutOff(pair))
      .flatMap(({ now, was }) => added(now.moves, was?.moves).map(takeBack(now.partnerOrgId))),
  ];
}

async function takeBackPeriods(tx: Transaction, changes: readonly KeptRoof[], author: Author): Promise<void> {
  for (const round of inRounds(changes.flatMap(periodsOf), (one) => one.platformStationId))
    await writeHistory(
      tx,
      (await planHistory(tx, round)).map((one) => planOrThrow([one])),
      author,
    );
}

async function restoreMappings(
  tx: Transaction,
  partnerOrgId: string,
  pairs: readonly Record<keyof Pair, MappingState>[],
  author: UndoContext['author'],
): Promise<void> {
  const numbers = pairs.flatMap(({ now: { partnerStationNo }, was: { partnerStationNo: newStationNo } }) =>
    partnerStationNo === newStationNo ? [] : { partnerStationNo, newStationNo, fromMonth: null },
  );
  await lockNumbers(
    tx,
    partnerOrgId,
    numbers.map((one) => one.newStationNo),
  );
  const renumbered = await judgeNumbers(tx, partnerOrgId, numbers);
  for (const one of renumbered) if (one.kind === 'REFUSED') throw errorOf(one.refusal);
  await writeNumbers(tx, partnerOrgId, renumbered, author);
  const requests = pairs.map(
    ({ now, was }): MappingRequest => ({
      ...was,
      // Otherwise the company keeps its present name.
      projectCompanyName:
        now.projectCompanyId === was.projectCompanyId && now.projectCompanyName !== was.projectCompanyName
          ? was.projectCompanyName
          : undefined,
      absentMonths: absentMonthsOf(was),
      overlapAllowedBecause: was.overlapReason ?? undefined,
      reason: author.reason,
    }),
  );
  for (const [at, one] of (await changeMappings(tx, partnerOrgId, requests, author.actor)).entries()) {
    if (one.kind === 'REFUSED') throw errorOf(one.refusal);
    await nameHousehold(tx, one.before!, pairs[at]!.was.householdName, author);
  }
}

async function restoreStations(tx: Transaction, changes: readonly KeptRoof[], author: Author): Promise<void> {
  const requests = changes
    .flatMap(({ former }) => former?.station ?? [])
    .map(({ id, sales: _, ...fields }) => ({ isNew: false as const, id, fields }));
  for (const one of await changeStations(tx, requests, author))
    if (one.outcome === 'REFUSED')
      throw new RefusedError(one.refusal.kind, one.refusal.code, one.refusal.message);
  const created = changes.flatMap(newStationOf);
  await deleteStations(
    tx,
    created.map(({ id }) => id),
  );
  await recordOperations(
    tx,
    created.map(({ id, stationNo, householdName }) => ({
      ...author,
      action: 'PLATFORM_STATION_WITHDRAW',
      target: stationNo,
      before: { id, stationNo, householdName },
      after: null,
    })),
  );
}

const OF_MAPPING = [
  'partnerStationNo',
  'partnerStationId',
  'projectCompanyName',
  'activeFromMonth',
  'activeToMonth',
  'paymentCycle',
  'openingBalance',
] as const;
const OF_STATION = [
  'platformStationNo',
  'platformStationName',
  'householdName',
  'projectCompanyName',
] as const;

function showChanges(change: KeptRoof, companies: KnownCompanies): ShownChanges {
  const { written, former } = change;
  if (former === null) return {};
  const named = (one: StationState | null) =>
    one === null
      ? {}
      : {
          ...one,
          platformStationNo: one.stationNo,
          platformStationName: one.name,
          projectCompanyName: companies.withId(one.projectCompanyId ?? '')?.name,
        };
  const [edit] = periodsOf(change).map((one) => one.edit);
  return Object.assign(
    changesBack(OF_STATION, named(written.station), named(former.station)),
    edit?.action === 'TAKE_BACK' && { changeFromMonth: [edit.period, null] },
    ...pairsOf(change).map(({ now, was }) =>
      changesBack(was ? OF_MAPPING : ['partnerStationNo'], now, was ?? {}),
    ),
  );
}
