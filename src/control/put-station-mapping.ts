/**
 * POST /admin/api/v1/station-mappings: says which platform station a partner's station is, and for which months. It
 * creates a mapping, or changes the given fields of an existing one (DEC-3, DEC-23, DEC-28). Bills that failed because
 * the mapping was incomplete must be retried by a person.
 */

import type { RequestHandler } from 'express';
import { z } from 'zod';
import type { MappingRefusal } from '../domain/judge-mapping.ts';
import { FIRST_BILL_MONTH, isMonth } from '../domain/month.ts';
import { RefusedError } from '../errors.ts';
import { noSuchPartner } from '../ledger/refusals.ts';
import { changeMappings, type MappingOutcome } from '../mappings/change-mappings.ts';
import { findPartner } from '../store/partners/partners.ts';
import { listMappingsOfStations, type MappingRow } from '../store/partners/station-mapping-changes.ts';
import type { Store, Transaction } from '../store/transaction.ts';
import { operatorName } from './authenticate.ts';
import { id } from './body-fields.ts';
import { mappingView } from './list-station-mappings.ts';
import { nameHousehold } from './name-household.ts';
import { readBody } from './read-body.ts';
import { reasonForAudit } from './reason-body.ts';
import { IS_BLANK, MUST_BE_MONTH, message } from './schema-texts.ts';

export const STATION_NO_LENGTH_MAX = 64;

const name = (lengthMax: number) => z.string().trim().min(1, IS_BLANK).max(lengthMax);
const month = z.string().refine((text) => isMonth(text) && text >= FIRST_BILL_MONTH, MUST_BE_MONTH);

export const stationMappingBody = z
  .strictObject({
    partnerOrgId: id,
    partnerStationNo: name(STATION_NO_LENGTH_MAX),
    /** Null leaves the mapping incomplete: its platform station is not known yet. */
    platformStationId: id.nullable().optional(),
    // A new mapping needs the next four fields. An existing mapping keeps the fields that are left out.
    partnerStationId: name(64).optional(),
    projectCompanyId: id.optional(),
    projectCompanyName: name(120).optional(),
    activeFromMonth: month.optional(),
    /** The last month of the mapping. Null means no end. */
    activeToMonth: month.nullable().optional(),
    /** Replaces the name that the partner pushes. Null shows the pushed name again. */
    householdName: name(64).nullable().optional(),
    /** The months may overlap another partner's mapping of the same platform station. */
    allowOverlap: z.boolean().optional(),
    reason: reasonForAudit.optional(),
  })
  .refine((body) => body.allowOverlap !== true || body.reason !== undefined, {
    path: ['reason'],
    message: message({ en: 'is required with allowOverlap', zh: '使用 allowOverlap 时必须填写' }),
  });

/** The length of the database column that stores why an overlap was allowed. */
export const OVERLAP_REASON_MAX = 255;

type MappingRequest = z.infer<typeof stationMappingBody>;

export function putStationMapping(store: Store): RequestHandler {
  return async (request, response) => {
    const requested = readBody(request, stationMappingBody);
    const actor = operatorName(request);
    const { isNew, mapping } = await store.transaction('change station mapping', (tx) =>
      put(tx, requested, actor),
    );
    response.status(isNew ? 201 : 200).json(mappingView(mapping));
  };
}

async function put(
  tx: Transaction,
  requested: MappingRequest,
  actor: string,
): Promise<{ readonly isNew: boolean; readonly mapping: MappingRow }> {
  const { partnerOrgId: partner, householdName, allowOverlap, ...fields } = requested;
  if ((await findPartner(tx, partner)) === null) throw noSuchPartner(partner);
  const overlap =
    allowOverlap === true ? { overlapAllowedBecause: fields.reason!.slice(0, OVERLAP_REASON_MAX) } : {};
  const [outcome] = await changeMappings(tx, partner, [{ ...fields, ...overlap }], actor);
  throwIfRefused(outcome!);
  const [mapping] = await listMappingsOfStations(tx, partner, [fields.partnerStationNo]);
  const withHousehold =
    householdName === undefined ? mapping! : await nameHousehold(tx, mapping!, householdName, actor);
  return { isNew: outcome!.kind === 'CREATED', mapping: withHousehold };
}

/** @throws RefusedError if the mapping was refused */
function throwIfRefused(outcome: MappingOutcome): void {
  if (outcome.kind !== 'REFUSED') return;
  const { kind, code, fault, remedy, members = {} }: MappingRefusal = outcome.refusal;
  const detail = { en: `${fault.en} ${remedy.en}`.trim(), zh: fault.zh + remedy.zh };
  // All faults of the body itself share one code.
  throw new RefusedError(kind, kind === 'malformed' ? 'MALFORMED_BODY' : code, detail, members);
}
