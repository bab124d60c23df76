/**
 * Creates station mappings for the API, or changes the given fields of existing ones, all or none (DEC-3, DEC-23,
 * DEC-28). Bills that failed because a mapping was incomplete must be retried by a person.
 */

import { amount } from '../../domain/money.ts';
import type { MappingRefusal } from '../../domain/stations/judge-mapping.ts';
import { isOtherOwner, otherCompany, otherOwner } from '../../domain/stations/other-owner.ts';
import {
  changedFields,
  type MappingRequest,
  OVERLAP_REASON_MAX,
  replacedTerms,
  requestedMapping,
  type SeenTerms,
} from '../../domain/stations/station-mapping.ts';
import { RefusedError, unconfirmed } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { keepNamesOfEarlierPayments } from '../../store/stations/kept-months.ts';
import { listPartnersNamed } from '../../store/stations/named.ts';
import {
  changeMapping,
  listMappingsOfStations,
  type MappingRow,
} from '../../store/stations/station-mapping-changes.ts';
import type { Store } from '../../store/store.ts';
import { lockGuards, partnerStationGuard, platformStationGuard } from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import { noSuchPartner } from '../ledger/refusals.ts';
import { type Author, getOrCreateCompanies } from './change-companies.ts';
import { changeMappings, type MappingOutcome } from './change-mappings.ts';
import { companyOf } from './find-companies.ts';
import { findStations } from './find-named.ts';
import { type OwnedStation, readOwned } from './read-owned.ts';
import { type Entry, refuseEntries, refuseRepeated } from './refuse-entries.ts';

export interface SentMapping extends MappingRequest, Entry {
  readonly partnerOrgId: string;
  readonly householdName?: string | null | undefined;
  /** It needs a `reason`. */
  readonly allowOverlap?: boolean | undefined;
  /** If it is given, it must have each stored term that the request replaces. */
  readonly seen?: SeenTerms;
}

/** A company that was sent only by its name has its id now. */
export interface FoundMapping extends SentMapping {
  readonly stored: MappingRow | null;
}

export const mappingKey = (one: Pick<SentMapping, 'partnerOrgId' | 'partnerStationNo'>) =>
  `${one.partnerOrgId}:${one.partnerStationNo}`;

/** @throws RefusedError; then nothing was changed */
export function saveMapping(
  store: Store,
  requested: Omit<SentMapping, 'pointer'>,
  actor: string,
): Promise<{ readonly isNew: boolean; readonly mapping: MappingRow }> {
  return store.transaction('change station mapping', async (tx) => {
    const sent = { ...requested, pointer: '' };
    const [found] = await findSentMappings(tx, [sent], { actor, reason: sent.reason ?? null });
    const [outcome] = await writeMappings(tx, [[{ ...found!, ...(await findStation(tx, sent)) }]], actor);
    const [written] = await withStored(tx, [sent]);
    const { householdName = written!.stored!.householdName } = sent;
    return { isNew: outcome!.kind === 'CREATED', mapping: { ...written!.stored!, householdName } };
  });
}

/** @throws RefusedError if the number names no station, or several */
async function findStation(tx: Transaction, { platformStationNo, platformStationId = null }: SentMapping) {
  if (platformStationNo === undefined) return {};
  const [named] = await findStations(tx, [{ platformStationNo, platformStationId }]);
  const [fault] = named!.faults;
  if (fault !== undefined) throw new RefusedError('invalid', fault.code, fault.message);
  return { platformStationId: named!.found!.id };
}

/**
 * Finds the stored mappings without locking them. A new company name creates a company.
 * @throws RefusedError
 */
export async function findSentMappings(
  tx: Transaction,
  sent: readonly SentMapping[],
  author: Author,
): Promise<FoundMapping[]> {
  refuseRepeated(sent, (one) => [mappingKey(one)]);
  const partners = await listPartnersNamed(tx, [...new Set(sent.map((one) => one.partnerOrgId))]);
  const known = new Set(partners.map((one) => one.partnerOrgId));
  refuseEntries(sent, ({ partnerOrgId: id }) => (known.has(id) ? null : noSuchPartner(id)));
  const found = await withStored(tx, sent);
  const companyIds = await getOrCreateCompanies(
    tx,
    found.map(({ projectCompanyId: id, projectCompanyName: name, stored }) =>
      id === undefined ? { id, name, current: companyOf(stored) } : null,
    ),
    author,
  );
  refuseEntries(sent, (_one, at) => (companyIds[at] instanceof RefusedError ? companyIds[at] : null));
  return found.map((one, at) => ({
    ...one,
    projectCompanyId: (companyIds[at] as string | null) ?? one.projectCompanyId,
  }));
}

async function withStored(tx: Transaction, sent: readonly SentMapping[]): Promise<FoundMapping[]> {
  const stored = new Map<string, MappingRow>();
  for (const [partnerOrgId, own] of Map.groupBy(sent, (one) => one.partnerOrgId)) {
    const stationNos = own.map((one) => one.partnerStationNo);
    for (const row of await listMappingsOfStations(tx, partnerOrgId, stationNos))
      stored.set(mappingKey(row), row);
  }
  return sent.map((one) => ({ ...one, stored: stored.get(mappingKey(one)) ?? null }));
}

export function changesMapping({ stored, ...sent }: FoundMapping): boolean {
  return (
    stored === null || changedFields(stored, requestedMapping(sent.partnerOrgId, stored, sent)).length > 0
  );
}

/**
 * Writes the first mapping of every station, then the second ones, and so on, because each may depend on those before it.
 * @param ofStations the mappings of each station
 * @returns in the order in which they were written
 * @throws RefusedError; the transaction must then be rolled back
 */
export async function writeMappings(
  tx: Transaction,
  ofStations: readonly (readonly FoundMapping[])[],
  actor: string,
): Promise<MappingOutcome[]> {
  const outcomes: MappingOutcome[] = [];
  for (let place = 0; ofStations.some((own) => place < own.length); place++) {
    const round = await lockMappings(
      tx,
      ofStations.flatMap((own) => own[place] ?? []),
    );
    outcomes.push(...(await writeRound(tx, round, actor)));
  }
  return outcomes;
}

/** @returns the mappings with their stored rows, which are final now */
async function lockMappings(tx: Transaction, sent: readonly SentMapping[]): Promise<FoundMapping[]> {
  await lockGuards(
    tx,
    sent.map((one) => ({ key: partnerStationGuard(one.partnerOrgId, one.partnerStationNo) })),
  );
  const found = await withStored(tx, sent);
  const stationIds = found.flatMap((one) => [one, one.stored]).flatMap((one) => one?.platformStationId ?? []);
  await lockGuards(
    tx,
    stationIds.map((id) => ({ key: platformStationGuard(id) })),
  );
  return found;
}

async function writeRound(tx: Transaction, round: readonly FoundMapping[], actor: string) {
  const replacing = round.filter((one) => isRenamed(one) || getsOtherCompany(one));
  const owned = await readOwned(
    tx,
    replacing.flatMap((one) => stationIdOf(one) ?? []),
  );
  refuseEntries(replacing, (one) => refusalOfOwner(one, owned.get(stationIdOf(one))));
  const outcomes = new Map<FoundMapping, MappingOutcome>();
  for (const [partnerOrgId, own] of Map.groupBy(round, (one) => one.partnerOrgId)) {
    const written = await changeMappings(tx, partnerOrgId, own.map(requestOf), actor);
    for (const [at, one] of own.entries()) outcomes.set(one, written[at]!);
  }
  refuseEntries(round, (one) => refusalOfOutcome(one, outcomes.get(one)!));
  const named = round.filter(({ householdName }) => householdName !== undefined);
  for (const { stored, householdName, reason = null } of await withStored(tx, named))
    await nameHousehold(tx, stored!, householdName!, { actor, reason });
  return round.map((one) => outcomes.get(one)!);
}

function requestOf(sent: SentMapping): MappingRequest {
  return sent.allowOverlap === true
    ? { ...sent, overlapAllowedBecause: sent.reason!.slice(0, OVERLAP_REASON_MAX) }
    : sent;
}

const stationIdOf = ({ platformStationId, stored }: FoundMapping) =>
  platformStationId ?? stored?.platformStationId ?? null;

/** The mapping's own name after the request. Null: it shows the name of its station. */
const nameOf = ({ householdName, stored }: FoundMapping) =>
  householdName === undefined ? (stored?.householdName ?? null) : householdName;

/** A mapping that joins a station brings its own name along. */
function isRenamed(one: FoundMapping): boolean {
  const isJoining = stationIdOf(one) !== one.stored?.platformStationId;
  return nameOf(one) !== (isJoining ? null : one.stored!.householdName);
}

/** A mapping that joins a station may have its own company: the station's earlier months keep theirs. */
function getsOtherCompany(one: FoundMapping): boolean {
  const { stored, projectCompanyId = stored?.projectCompanyId } = one;
  return stationIdOf(one) === stored?.platformStationId && projectCompanyId !== stored.projectCompanyId;
}

function refusalOfOwner(one: FoundMapping, station: OwnedStation | undefined) {
  if (!station?.hasPast) return null;
  const name = nameOf(one) ?? station.householdName;
  if (isRenamed(one) && isOtherOwner(name, station, station.mappings)) return otherOwner(station);
  return getsOtherCompany(one) ? otherCompany(station) : null;
}

function refusalOfOutcome(sent: SentMapping, outcome: MappingOutcome): RefusedError | null {
  if (outcome.kind === 'REFUSED') return errorOf(outcome.refusal);
  if (outcome.kind !== 'CHANGED') return null;
  return sent.seen === undefined
    ? askForBalance(outcome.before, sent)
    : askForTerms(replacedTerms(outcome.before, outcome.after), sent.seen);
}

/** An approval can raise the opening balance, and a client that sends its own copy again would undo that (AMT-8). */
function askForBalance(
  { openingBalance: stored }: MappingRow,
  { openingBalance, seenOpeningBalance }: SentMapping,
): RefusedError | null {
  if (openingBalance === undefined || seenOpeningBalance !== undefined) return null;
  if (amount(stored).isZero() || amount(stored).equals(openingBalance)) return null;
  const detail = {
    en: `This mapping has an opening balance of ${stored}. Check that ${openingBalance} should replace it.`,
    zh: `此站号对照已有期初余额 ${stored} 元。请确认是否改为 ${openingBalance} 元。`,
  };
  return unconfirmed('OPENING_BALANCE_NOT_SEEN', detail, { seenOpeningBalance: stored });
}

/** A platform sends whole mappings, and like an old ledger it may not know what a clerk has changed here (STN-9). */
function askForTerms(replaced: SeenTerms, seen: SeenTerms): RefusedError | null {
  const names = Object.keys(replaced) as (keyof SeenTerms)[];
  if (names.every((name) => seen[name] === replaced[name])) return null;
  const values = names.map((name) => `${name} ${replaced[name]}`).join(', ');
  const detail = {
    en: `This mapping is stored with ${values}. Check that the values of the request should replace that.`,
    zh: `此站号对照现有的值为 ${values}。请确认是否改为请求中的值。`,
  };
  return unconfirmed('MAPPING_NOT_SEEN', detail, { seen: replaced });
}

export function errorOf({ kind, code, fault, remedy, members = {} }: MappingRefusal): RefusedError {
  const detail = { en: `${fault.en} ${remedy.en}`.trim(), zh: fault.zh + remedy.zh };
  // All faults of the body itself share one code.
  return new RefusedError(kind, kind === 'malformed' ? 'MALFORMED_BODY' : code, detail, members);
}

/**
 * Lists and the search use this name. If it is null, they use the name that the partner has pushed last. The transaction
 * must have locked the mapping.
 */
export async function nameHousehold(
  tx: Transaction,
  mapping: MappingRow,
  householdName: string | null,
  author: Author,
): Promise<MappingRow> {
  if (mapping.householdName === householdName) return mapping;
  if (mapping.platformStationId !== null) await keepNamesOfEarlierPayments(tx, [mapping.platformStationId]);
  await changeMapping(tx, mapping.id, { householdName });
  await recordOperation(tx, {
    ...author,
    action: 'STATION_MAPPING_NAME',
    target: `${mapping.partnerOrgId}:${mapping.partnerStationNo}`,
    before: { householdName: mapping.householdName },
    after: { householdName },
  });
  return { ...mapping, householdName };
}
