/**
 * Creates one station mapping, or changes the given fields of an existing one (DEC-3, DEC-23, DEC-28). Bills that failed
 * because the mapping was incomplete must be retried by a person.
 */

import { amount } from '../../domain/money.ts';
import type { MappingRefusal } from '../../domain/stations/judge-mapping.ts';
import { type MappingRequest, OVERLAP_REASON_MAX } from '../../domain/stations/station-mapping.ts';
import { RefusedError, unconfirmed } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { findPartner } from '../../store/partners/partners.ts';
import { keepNamesOfEarlierPayments } from '../../store/stations/kept-months.ts';
import { listStationsNamed } from '../../store/stations/named.ts';
import { listOwnerChanges } from '../../store/stations/periods.ts';
import {
  changeMapping,
  listMappingsOfStations,
  type MappingRow,
} from '../../store/stations/station-mapping-changes.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import { noSuchPartner } from '../ledger/refusals.ts';
import { type Author, getOrCreateCompany } from './change-companies.ts';
import { changeMappings } from './change-mappings.ts';
import { companyOf, findCompanies } from './find-companies.ts';
import { findStations } from './find-named.ts';

interface SentMapping extends MappingRequest {
  readonly partnerOrgId: string;
  readonly householdName?: string | null | undefined;
  /** It needs a `reason`. */
  readonly allowOverlap?: boolean | undefined;
}

/** @throws RefusedError; then nothing was changed */
export function saveMapping(
  store: Store,
  requested: SentMapping,
  actor: string,
): Promise<{ readonly isNew: boolean; readonly mapping: MappingRow }> {
  return store.transaction('change station mapping', async (tx) => {
    const { partnerOrgId: partner, householdName, allowOverlap, ...fields } = requested;
    if ((await findPartner(tx, partner)) === null) throw noSuchPartner(partner);
    const overlap =
      allowOverlap === true ? { overlapAllowedBecause: fields.reason!.slice(0, OVERLAP_REASON_MAX) } : {};
    const named = { ...(await findStation(tx, requested)), ...(await findCompany(tx, requested, actor)) };
    const [outcome] = await changeMappings(tx, partner, [{ ...fields, ...named, ...overlap }], actor);
    if (outcome!.kind === 'REFUSED') throw errorOf(outcome!.refusal);
    requireSeenBalance(outcome!.before, requested);
    const [mapping] = await listMappingsOfStations(tx, partner, [fields.partnerStationNo]);
    await refuseFormerOwner(tx, mapping!, householdName ?? null);
    const withHousehold =
      householdName === undefined
        ? mapping!
        : await nameHousehold(tx, mapping!, householdName, { actor, reason: fields.reason ?? null });
    return { isNew: outcome!.kind === 'CREATED', mapping: withHousehold };
  });
}

/** An approval can raise the opening balance, and a client that sends its own copy again would undo that (AMT-8). */
function requireSeenBalance(
  before: MappingRow | null,
  { openingBalance, seenOpeningBalance }: SentMapping,
): void {
  if (before === null || openingBalance === undefined || seenOpeningBalance !== undefined) return;
  const stored = before.openingBalance;
  if (amount(stored).isZero() || amount(stored).equals(openingBalance)) return;
  const detail = {
    en: `This mapping has an opening balance of ${stored}. Check that ${openingBalance} should replace it.`,
    zh: `此站号对照已有期初余额 ${stored} 元。请确认是否改为 ${openingBalance} 元。`,
  };
  throw unconfirmed('OPENING_BALANCE_NOT_SEEN', detail, { seenOpeningBalance: stored });
}

/** @throws RefusedError if the number names no station, or several */
async function findStation(tx: Transaction, { platformStationNo, platformStationId = null }: SentMapping) {
  if (platformStationNo === undefined) return {};
  const [named] = await findStations(tx, [{ platformStationNo, platformStationId }]);
  const [fault] = named!.faults;
  if (fault !== undefined) throw new RefusedError('invalid', fault.code, fault.message);
  return { platformStationId: named!.found!.id };
}

/** Finds a company that is given only by its name. For a new mapping, a new name creates a company. */
async function findCompany(tx: Transaction, requested: SentMapping, actor: string) {
  const {
    partnerOrgId,
    partnerStationNo,
    projectCompanyId: id,
    projectCompanyName: name,
    reason = null,
  } = requested;
  if (id !== undefined || name === undefined) return {};
  const [before] = await listMappingsOfStations(tx, partnerOrgId, [partnerStationNo]);
  // An existing mapping keeps its company under the new name, as long as no other company has that name.
  if (before !== undefined && (await findCompanies(tx, { names: [name] })).named(name).length === 0)
    return {};
  return {
    projectCompanyId: await getOrCreateCompany(tx, { id, name }, companyOf(before), { actor, reason }),
  };
}

/** A mapping's name is that of the last owner, so the seller's name would stand over the buyer's months (HIS-8). */
async function refuseFormerOwner(tx: Transaction, mapping: MappingRow, name: string | null): Promise<void> {
  const { platformStationId: id } = mapping;
  if (id === null || name === null || name === mapping.householdName) return;
  const sale = (await listOwnerChanges(tx, [id])).get(id)?.findLast(({ formerName }) => formerName === name);
  if (sale === undefined || (await listStationsNamed(tx, [], [id]))[0]!.householdName === name) return;
  throw new RefusedError('conflict', 'FORMER_VALUE', {
    en:
      `This household is the station’s owner from before ${sale.fromMonth}. Give the current owner, or ` +
      'leave the name empty. If the sale did not happen, undo it on the station’s page.',
    zh: `这是该电站 ${sale.fromMonth} 之前的户主。请填写现在的户主，或留空。如果过户并未发生，请在电站页面上撤销。`,
  });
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
