/**
 * Creates and changes the station mappings of a partner (DEC-3, DEC-23, DEC-28), up to some hundred in
 * one transaction. Each mapping is changed or refused independently of the others. The check before an import makes the
 * same decisions, but changes nothing.
 */

import { isId } from '../../domain/ids.ts';
import { shanghaiMonth } from '../../domain/month.ts';
import { type Judgement, judgeMapping, type MappingRefusal } from '../../domain/stations/judge-mapping.ts';
import { reachesBeyond } from '../../domain/stations/mapping-period.ts';
import {
  changedFields,
  changesTerms,
  type MappingFields,
  type MappingRequest,
  missingFields,
  requestedMapping,
} from '../../domain/stations/station-mapping.ts';
import { formerNumberOf, wasNumberOf } from '../../domain/stations/station-numbers.ts';
import { recordOperations } from '../../store/audit/operation-audit.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { beginCycles } from '../../store/partners/payment-terms.ts';
import { insertBookChanges, type NewBookChange } from '../../store/payments/audit/changed-amounts.ts';
import { recheckPlans } from '../../store/rent-plans/rent-plans.ts';
import { defaultCompanyOf, listStationsNamed } from '../../store/stations/named.ts';
import { findRenumbered } from '../../store/stations/number-changes.ts';
import { listCompanies } from '../../store/stations/project-companies.ts';
import {
  insertMappings,
  listMappingsOfStations,
  type MappingRow,
  updateMappings,
} from '../../store/stations/station-mapping-changes.ts';
import { lockGuards, partnerStationGuard, platformStationGuard } from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import { afterHistoryChange } from '../ledger/after-change.ts';
import { registerCompanies } from './change-companies.ts';
import { companyOf, findCompanies } from './find-companies.ts';
import { inheritCompanies } from './inherit-companies.ts';
import { NOTHING_PENDING, readMappingFacts } from './read-mapping-facts.ts';

export type MappingOutcome =
  | { readonly kind: 'CREATED'; readonly before: null; readonly after: MappingFields }
  | { readonly kind: 'CHANGED'; readonly before: MappingRow; readonly after: MappingFields }
  | { readonly kind: 'UNCHANGED'; readonly before: MappingRow }
  | {
      readonly kind: 'REFUSED';
      readonly before: MappingRow | null;
      readonly refusal: MappingRefusal;
    };

/**
 * @param requests at most one for each station
 * @param alsoLocked stations that the transaction changes afterwards; all guards are locked together (ENG-17)
 * @returns an outcome for each request, in the same order
 */
export async function changeMappings(
  tx: Transaction,
  partnerOrgId: string,
  requests: readonly MappingRequest[],
  actor: string,
  alsoLocked: readonly { readonly platformStationId: string }[] = [],
): Promise<MappingOutcome[]> {
  const stationNos = requests.map((requested) => requested.partnerStationNo);
  // Other writes about these stations must wait until the mappings are changed (ENG-16). Every change of a mapping
  // holds the guard of the partner's station. So the mappings that are read next are final, and tell which platform
  // stations must be locked too.
  await lockGuards(
    tx,
    stationNos.map((stationNo) => ({ key: partnerStationGuard(partnerOrgId, stationNo) })),
  );
  const before = await listMappingsOfStations(tx, partnerOrgId, stationNos);
  const platformStationIds = [...before, ...requests, ...alsoLocked].flatMap(
    ({ platformStationId }) => platformStationId ?? [],
  );
  await lockGuards(
    tx,
    platformStationIds.map((id) => ({ key: platformStationGuard(id) })),
  );
  // The mappings have copies of their companies' names. A company must not be renamed while these are written.
  await listCompanies(tx, [...new Set(before.map((mapping) => mapping.projectCompanyId))]);
  const outcomes = await judgeMappings(tx, partnerOrgId, requests);
  await write(tx, outcomes);
  await audit(tx, requests, outcomes, actor);
  await insertBookChanges(
    tx,
    outcomes.flatMap((one, at) => changesOfTerms(one, actor, requests[at]!.reason ?? null)),
  );
  await inheritCompanies(
    tx,
    outcomes.flatMap((one) =>
      'after' in one && one.before?.platformStationId !== one.after.platformStationId ? one.after : [],
    ),
    actor,
  );
  await followTerms(tx, partnerOrgId, outcomes);
  return outcomes;
}

/** Decides for each request whether it is possible and what it would change, without changing anything. */
export async function judgeMappings(
  db: Db,
  partnerOrgId: string,
  requests: readonly MappingRequest[],
  pending = NOTHING_PENDING,
): Promise<MappingOutcome[]> {
  const rows = await listMappingsOfStations(
    db,
    partnerOrgId,
    requests.map((requested) => requested.partnerStationNo),
  );
  const mappings = new Map(rows.map((row) => [row.partnerStationNo, row]));
  const plans = (await withCompanies(db, requests, mappings)).map((requested) => {
    const before = mappings.get(requested.partnerStationNo) ?? null;
    const missing = before === null ? missingFields(requested) : [];
    return { requested, before, missing, after: requestedMapping(partnerOrgId, before, requested) };
  });
  const needsCheck = ({ before, after, missing }: (typeof plans)[number]) =>
    missing.length === 0 && (before === null || changedFields(before, after).length > 0);
  const facts = await readMappingFacts(db, partnerOrgId, plans.filter(needsCheck), pending);
  const newNos = plans.flatMap(({ before, after }) => (before === null ? after.partnerStationNo : []));
  const renumbered = await findRenumbered(db, partnerOrgId, newNos);
  return plans.map((plan): MappingOutcome => {
    const { requested, before, missing, after } = plan;
    const former = renumbered.get(after.partnerStationNo);
    if (former !== undefined && wasNumberOf(former, former.formerNo))
      return { kind: 'REFUSED', before, refusal: formerNumberOf(former.formerNo, former.partnerStationNo) };
    if (missing.length > 0) return { kind: 'REFUSED', before, refusal: fieldsMissing(missing) };
    if (before !== null && !needsCheck(plan)) return { kind: 'UNCHANGED', before };
    if (hasChangedSince(before, requested)) return { kind: 'REFUSED', before, refusal: CHANGED_MEANWHILE };
    const judgement = judgeMapping(before, after, requested, facts.of(plan));
    // Only in memory: the following requests are judged as if this change were already stored.
    if (judgement.refusal === null) facts.recordChange(before, judgement.mapping);
    return outcomeOf(before, judgement);
  });
}

/**
 * A new mapping without a project company gets the default of its station. A company that is given only by its id gets
 * its name (STN-3).
 */
async function withCompanies(
  db: Db,
  requests: readonly MappingRequest[],
  mappings: ReadonlyMap<string, MappingRow>,
): Promise<MappingRequest[]> {
  const needsDefault = ({ partnerStationNo, projectCompanyId, projectCompanyName }: MappingRequest) =>
    !mappings.has(partnerStationNo) && (projectCompanyId ?? projectCompanyName) === undefined;
  const stationIds = requests
    .filter(needsDefault)
    .flatMap(({ platformStationId }) => platformStationId ?? []);
  const stations = await listStationsNamed(db, [], stationIds.filter(isId));
  const defaults = new Map<unknown, string | undefined>(
    stations.map((station) => [station.id, defaultCompanyOf(station)?.id]),
  );
  const unnamedIds = requests.map((requested) => {
    if (needsDefault(requested)) return defaults.get(requested.platformStationId);
    const isKept = requested.projectCompanyId === mappings.get(requested.partnerStationNo)?.projectCompanyId;
    return isKept || requested.projectCompanyName !== undefined ? undefined : requested.projectCompanyId;
  });
  const known = await findCompanies(db, { ids: unnamedIds });
  return requests.map((requested, at) => {
    const id = unnamedIds[at];
    const company = id === undefined ? null : known.withId(id);
    return company === null
      ? requested
      : { ...requested, projectCompanyId: company.id, projectCompanyName: company.name };
  });
}

function outcomeOf(before: MappingRow | null, judgement: Judgement): MappingOutcome {
  if (judgement.refusal !== null) return { kind: 'REFUSED', before, refusal: judgement.refusal };
  const { mapping: after } = judgement;
  return before === null ? { kind: 'CREATED', before, after } : { kind: 'CHANGED', before, after };
}

/** `seenTime` is the mapping's `updateTime` as the user saw it. Null: there was no mapping. Undefined: do not check. */
function hasChangedSince(
  before: MappingRow | null,
  { seenTime, seenOpeningBalance }: MappingRequest,
): boolean {
  if (before !== null && (seenOpeningBalance ?? before.openingBalance) !== before.openingBalance) return true;
  return seenTime !== undefined && seenTime !== (before?.updateTime ?? null);
}

const CHANGED_MEANWHILE: MappingRefusal = {
  kind: 'conflict',
  code: 'CHANGED_MEANWHILE',
  fault: {
    en: 'Somebody has changed this mapping since it was checked.',
    zh: '检查之后，有人更改了此站号对照。',
  },
  remedy: { en: 'Check it again.', zh: '请重新检查。' },
};

function fieldsMissing(missing: readonly string[]): MappingRefusal {
  return {
    kind: 'malformed',
    code: 'FIELDS_MISSING',
    fault: {
      en: `This station has no mapping yet. A new mapping also needs ${missing.join(', ')}.`,
      zh: `该电站尚无站号对照。新建时还需提供：${missing.join('、')}。`,
    },
    remedy: { en: '', zh: '' },
    members: { missing },
  };
}

/** Changes mappings first, because new ones may need a freed platform station. */
async function write(tx: Transaction, outcomes: readonly MappingOutcome[]): Promise<void> {
  const changed = outcomes.flatMap((outcome) => (outcome.kind === 'CHANGED' ? [outcome] : []));
  // A mapping may bring a new company, with an id and a name. Paid months keep the old one, and need its name.
  await registerCompanies(tx, [
    ...changed.map(({ before }) => companyOf(before)!),
    ...outcomes.flatMap((outcome) => ('after' in outcome ? companyOf(outcome.after)! : [])),
  ]);
  await updateMappings(
    tx,
    changed.map(({ before, after }) => ({ ...after, id: before.id })),
  );
  await insertMappings(
    tx,
    outcomes.flatMap((outcome) => (outcome.kind === 'CREATED' ? [outcome.after] : [])),
  );
}

async function audit(
  tx: Transaction,
  requests: readonly MappingRequest[],
  outcomes: readonly MappingOutcome[],
  actor: string,
): Promise<void> {
  await recordOperations(
    tx,
    outcomes.flatMap((outcome, at) => {
      if (outcome.kind !== 'CREATED' && outcome.kind !== 'CHANGED') return [];
      const { before, after, kind } = outcome;
      return {
        actor,
        action: kind === 'CREATED' ? 'STATION_MAPPING_CREATE' : 'STATION_MAPPING_CHANGE',
        target: `${after.partnerOrgId}:${after.partnerStationNo}`,
        before,
        after,
        reason: requests[at]!.reason ?? null,
      };
    }),
  );
}

/** The audit of an order shows these. The terms of a new mapping count as changes of the defaults (AUD-1). */
function changesOfTerms(outcome: MappingOutcome, actor: string, note: string | null): NewBookChange[] {
  if (!('after' in outcome) || outcome.after.platformStationId === null) return [];
  const { partnerOrgId, platformStationId, openingBalance, paymentCycle } = outcome.after;
  const before = outcome.before?.platformStationId === platformStationId ? outcome.before : null;
  const isNew = outcome.before?.platformStationId == null;
  const terms = [
    { cause: 'OPENING_BALANCE', was: before?.openingBalance ?? '0.00', now: openingBalance },
    { cause: isNew ? 'FIRST_CYCLE' : 'CYCLE', was: before?.paymentCycle ?? null, now: paymentCycle },
  ] as const;
  return terms
    .filter(({ was, now }) => was !== now)
    .map((term) => ({ ...term, partnerOrgId, platformStationId, billYearMonth: null, actor, note }));
}

/**
 * A new cycle, opening balance or period can hold or free the station's bills at once (AMT-8). A mapping that gets its platform
 * station needs no check here: its bills have no differences yet, and are checked when they are compared.
 */
async function followTerms(
  tx: Transaction,
  partnerOrgId: string,
  outcomes: readonly MappingOutcome[],
): Promise<void> {
  const written = outcomes.filter((outcome) => 'after' in outcome);
  if (written.some(({ before, after }) => after.paymentCycle !== null && before?.paymentCycle == null))
    await beginCycles(tx, partnerOrgId, shanghaiMonth(await readMonthTimeMs(tx)));
  const changed = written.flatMap(({ before, after, after: { platformStationId } }) =>
    before === null || platformStationId === null ? [] : { before, after, partnerOrgId, platformStationId },
  );
  await recheckPlans(
    tx,
    written.map(({ after }) => after),
  );
  await afterHistoryChange(tx, {
    stations: changed.filter(
      ({ before, after }) =>
        changesTerms(before, after) || reachesBeyond(before, after) || reachesBeyond(after, before),
    ),
    // If a station has another project company now, its unpaid months must follow.
    moves: changed
      .filter(({ before, after }) => before.projectCompanyId !== after.projectCompanyId)
      .map((one) => ({ ...one, companyIds: [one.before.projectCompanyId, one.after.projectCompanyId] })),
  });
}
