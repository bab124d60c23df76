/**
 * Corrects the number of a partner's station, or gives it a new one from a month (NUM-1, NUM-2). The station keeps its
 * mapping, its account and its bills, so nothing can be paid a second time.
 *
 * Protected by: the guards of both numbers and of the platform station.
 */
import { Place } from '../../domain/pushes/place.ts';
import { PLACES_THAT_MAY_GO_ON } from '../../domain/retention/retention.ts';
import type { MappingRefusal } from '../../domain/stations/judge-mapping.ts';
import {
  type NumberPlan,
  type NumberRequest,
  noSuchMapping,
  planNumberChange,
  refuseNumberChange,
  wasNumberOf,
} from '../../domain/stations/station-numbers.ts';
import { recordOperations } from '../../store/audit/operation-audit.ts';
import type { Db } from '../../store/db.ts';
import { listAccountIds } from '../../store/ledger/partner-accounts.ts';
import { findPartner } from '../../store/partners/partners.ts';
import { readMonthsInProgress } from '../../store/pushes/work-under-way.ts';
import { findRenumbered, listNumberChanges, writeNumber } from '../../store/stations/number-changes.ts';
import { listNumberedBills, type NumberedBill } from '../../store/stations/numbered-bills.ts';
import { listMappingsOfStations } from '../../store/stations/station-mapping-changes.ts';
import type { Store } from '../../store/store.ts';
import { lockGuards, partnerStationGuard, platformStationGuard } from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import { noSuchPartner } from '../ledger/refusals.ts';
import type { Author } from './change-companies.ts';
import { errorOf } from './save-mapping.ts';

export interface NumberPreview {
  readonly stationId: string;
  readonly isTakenBack: boolean;
  /** Months with bills that are in no order, and whose payment lists will show the new number. */
  readonly unpaidMonths: string[];
  /** Such months that are paid or in an order. Their amounts and their existing lists stay as they are. */
  readonly keptMonths: string[];
}

interface AllowedChange {
  readonly kind: 'CHANGED';
  readonly request: NumberRequest;
  readonly plan: NumberPlan;
  readonly accountId: string | null;
  readonly preview: NumberPreview;
}

export type NumberOutcome =
  | AllowedChange
  /** The station has the new number already, as after a repeated request. */
  | { readonly kind: 'UNCHANGED'; readonly preview: NumberPreview }
  | { readonly kind: 'REFUSED'; readonly refusal: MappingRefusal };

/** @throws RefusedError as the change would */
export async function previewNumber(
  db: Db,
  partnerOrgId: string,
  request: NumberRequest,
): Promise<NumberPreview> {
  if ((await findPartner(db, partnerOrgId)) === null) throw noSuchPartner(partnerOrgId);
  const [outcome] = await judgeNumbers(db, partnerOrgId, [request]);
  return previewOf(outcome!);
}

/** @throws RefusedError; then nothing was changed */
export function changeNumber(
  store: Store,
  partnerOrgId: string,
  request: NumberRequest,
  author: Author,
): Promise<NumberPreview> {
  return store.transaction('change station number', async (tx) => {
    if ((await findPartner(tx, partnerOrgId)) === null) throw noSuchPartner(partnerOrgId);
    await lockNumbers(tx, partnerOrgId, [request.partnerStationNo, request.newStationNo]);
    const outcomes = await judgeNumbers(tx, partnerOrgId, [request]);
    await writeNumbers(tx, partnerOrgId, outcomes, author);
    return previewOf(outcomes[0]!);
  });
}

function previewOf(outcome: NumberOutcome): NumberPreview {
  if (outcome.kind === 'REFUSED') throw errorOf(outcome.refusal);
  return outcome.preview;
}

/** @param otherStationIds further platform stations that the transaction needs; all are locked in one order (ENG-17) */
export async function lockNumbers(
  tx: Transaction,
  partnerOrgId: string,
  stationNos: readonly string[],
  otherStationIds: readonly string[] = [],
): Promise<void> {
  await lockGuards(
    tx,
    stationNos.map((stationNo) => ({ key: partnerStationGuard(partnerOrgId, stationNo) })),
  );
  const mappings = await listMappingsOfStations(tx, partnerOrgId, stationNos);
  const stationIds = [
    ...otherStationIds,
    ...mappings.flatMap(({ platformStationId }) => platformStationId ?? []),
  ];
  await lockGuards(
    tx,
    stationIds.map((id) => ({ key: platformStationGuard(id) })),
  );
}

/**
 * Changes nothing.
 * @param requests no two may share a number
 * @returns an outcome for each request, in the same order
 */
export async function judgeNumbers(
  db: Db,
  partnerOrgId: string,
  requests: readonly NumberRequest[],
): Promise<NumberOutcome[]> {
  if (requests.length === 0) return [];
  const presentNos = requests.map((request) => request.partnerStationNo);
  const numbers = [...presentNos, ...requests.map((request) => request.newStationNo)];
  const stored = await listMappingsOfStations(db, partnerOrgId, numbers);
  const mappings = new Map(stored.map((mapping) => [mapping.partnerStationNo, mapping]));
  const accountIds = new Map(
    (await listAccountIds(db, partnerOrgId, numbers)).map((account) => [
      account.partnerStationNo,
      account.id,
    ]),
  );
  const renumbered = await findRenumbered(db, partnerOrgId, numbers);
  const changes = await listNumberChanges(
    db,
    stored.map(({ id }) => id),
  );
  const bills = Map.groupBy(
    await listNumberedBills(db, partnerOrgId, presentNos),
    (bill) => bill.partnerStationNo,
  );
  const unfinished = PLACES_THAT_MAY_GO_ON.map((name) => Place[name]);
  const inProgress = await readMonthsInProgress(db, partnerOrgId, presentNos, unfinished);

  return requests.map((request): NumberOutcome => {
    const { partnerStationNo, newStationNo } = request;
    const mapping = mappings.get(partnerStationNo);
    if (mapping === undefined) {
      const now = renumbered.get(partnerStationNo);
      const isRepeated =
        now?.partnerStationNo === newStationNo &&
        now.changes.some((one) => one.formerNo === partnerStationNo && one.fromMonth === request.fromMonth);
      if (isRepeated) return unchanged(now.stationId);
      return { kind: 'REFUSED', refusal: noSuchMapping(partnerStationNo, now?.partnerStationNo ?? null) };
    }
    if (newStationNo === partnerStationNo) return unchanged(mapping.id);

    const former = renumbered.get(newStationNo);
    const wasAnothers =
      former !== undefined && former.stationId !== mapping.id && wasNumberOf(former, newStationNo);
    const isInUse = mappings.has(newStationNo) || accountIds.has(newStationNo);
    const facts = {
      ...mapping,
      changes: changes.get(mapping.id) ?? [],
      takenBy: isInUse ? newStationNo : wasAnothers ? former.partnerStationNo : null,
      monthsInProgress: inProgress.get(partnerStationNo) ?? [],
    };
    const refusal = refuseNumberChange(request, facts);
    if (refusal !== null) return { kind: 'REFUSED', refusal };
    const plan = planNumberChange(request, facts);
    const months = sortMonths(bills.get(partnerStationNo) ?? [], plan);
    const preview = { stationId: mapping.id, isTakenBack: plan.isTakenBack, ...months };
    return { kind: 'CHANGED', request, plan, accountId: accountIds.get(partnerStationNo) ?? null, preview };
  });
}

function unchanged(stationId: string): NumberOutcome {
  return { kind: 'UNCHANGED', preview: { stationId, isTakenBack: false, unpaidMonths: [], keptMonths: [] } };
}

function sortMonths(
  bills: readonly NumberedBill[],
  { firstMonth }: NumberPlan,
): Pick<NumberPreview, 'unpaidMonths' | 'keptMonths'> {
  const { unpaid = [], kept = [] } = Object.groupBy(
    bills.filter(({ billYearMonth }) => billYearMonth >= (firstMonth ?? '')),
    (bill) => (bill.paymentStatus === 'PAID' || Number(bill.isInOrder) === 1 ? 'kept' : 'unpaid'),
  );
  const monthOf = (bill: NumberedBill) => bill.billYearMonth;
  return { unpaidMonths: unpaid.map(monthOf), keptMonths: kept.map(monthOf) };
}

/** @param outcomes of `judgeNumbers`, after `lockNumbers` in the same transaction */
export async function writeNumbers(
  tx: Transaction,
  partnerOrgId: string,
  outcomes: readonly NumberOutcome[],
  author: Author,
): Promise<void> {
  const allowed = outcomes.filter((outcome) => outcome.kind === 'CHANGED');
  for (const { request, plan, accountId, preview } of allowed)
    await writeNumber(tx, {
      stationId: preview.stationId,
      formerNo: request.partnerStationNo,
      newStationNo: request.newStationNo,
      fromMonth: request.fromMonth,
      removedIds: plan.removed.map(({ id }) => id),
      accountId,
    });
  await recordOperations(
    tx,
    allowed.map(({ request: { partnerStationNo, newStationNo, fromMonth }, plan }) => ({
      ...author,
      action: fromMonth === null ? 'STATION_NUMBER_CORRECT' : 'STATION_NUMBER_CHANGE',
      target: `${partnerOrgId}:${newStationNo}`,
      before: { partnerStationNo, ...(plan.isTakenBack ? { numberFromMonth: plan.firstMonth } : {}) },
      after: { partnerStationNo: newStationNo, numberFromMonth: fromMonth },
    })),
  );
}
