/** Judges the rows of a file of mappings, by the same rules as a single change (CON-42). */

import type { RowRefusal } from '../../../../domain/imports/import.ts';
import {
  companiesDisagree,
  companyNotUnique,
  fault,
  repeatedStation,
  unknownCompany,
  unknownCompanyId,
} from '../../../../domain/stations/naming-faults.ts';
import type { WantedRoof } from '../../../../domain/stations/roof.ts';
import { faultsOf, isEmpty, mappingRequestOf } from '../../../../domain/stations/roof.ts';
import type { MappingRequest } from '../../../../domain/stations/station-mapping.ts';
import type { Db } from '../../../../store/db.ts';
import type { NamedMapping } from '../../../../store/stations/named.ts';
import { listMappingsNamed } from '../../../../store/stations/named.ts';
import type { RowVerdict } from '../../../imports/import-kind.ts';
import type { MappingOutcome } from '../../change-mappings.ts';
import { judgeMappings } from '../../change-mappings.ts';
import type { KnownCompanies } from '../../find-companies.ts';
import { companyOf, findCompanies } from '../../find-companies.ts';
import { findPartners, findStations, refusalOf } from '../../find-named.ts';
import { cellsMissing, changesOfMapping, faultOfMapping, REASON_GIVEN_LATER } from '../mapping-rows.ts';
import type { RowChange } from './history-rows.ts';
import { checkRowChanges, NOTHING_TO_CHANGE } from './history-rows.ts';
import type { MappingFile } from './number-rows.ts';
import { refuseOutdatedRows } from './outdated-rows.ts';

/** A row changes the mapping, or moves it to another company from a month. Only answers make it do both. */
export type MappingRowRequest =
  MappingRequest | RowChange | { readonly both: readonly [MappingRequest, RowChange] };

interface MappingRow {
  readonly roof: WantedRoof;
  /** The steps of the judgement add to these. */
  readonly faults: RowRefusal[];
}

export async function judgeMappingRows(
  db: Db,
  { partnerOrgId, firstRows }: MappingFile,
  roofs: readonly WantedRoof[],
): Promise<RowVerdict<MappingRowRequest>[]> {
  const rows = roofs.map((roof) => ({ roof, faults: faultsOf(roof) }));
  const partners = await findPartners(db, partnerOrgId, roofs);
  const stations = await findStations(db, roofs);
  const companies = await findCompanies(db, {
    ids: roofs.map((roof) => (roof.changeFromMonth ?? roof.movesFromMonth) && roof.projectCompanyId),
    names: roofs.map((roof) => roof.projectCompanyName),
  });
  const stored = await listMappingsNamed(
    db,
    [],
    roofs.flatMap((roof) => roof.partnerStationNo ?? []),
  );
  const mappings = new Map<string | null, NamedMapping>(
    stored.filter((one) => one.partnerOrgId === partnerOrgId).map((one) => [one.partnerStationNo, one]),
  );

  const plans = rows.map((read, at) => {
    const { roof, faults } = read;
    if (roof.refusal !== undefined) return null;
    const { partnerStationNo, platformStationNo } = roof;
    const before = mappings.get(partnerStationNo) ?? null;
    const { found: station, faults: stationFaults } = stations[at]!;
    faults.push(...partners[at]!.faults);
    if (partnerStationNo !== null && faults.length === 0) {
      const keys = [`partner ${partnerStationNo}`, ...(station === null ? [] : [station.id])];
      const earlier = firstRows.claim(roof.rowNo, keys);
      if (earlier !== null) faults.push(repeatedStation(earlier));
    }
    const company = chooseCompany(read, before, companies);
    // The number that the mapping has already is clear, even if another station has it too.
    const isKept = roof.platformStationId === null && platformStationNo === before?.platformStationNo;
    if (!isKept) faults.push(...stationFaults);
    if (faults.length > 0 && partnerStationNo !== null && before === null && isEmpty(roof, 'activeFromMonth'))
      faults.push(cellsMissing(['activeFromMonth']));
    const change = changeOf(read, before, company, companies);
    if (faults.length > 0) return null;
    const requested: MappingRequest = {
      ...mappingRequestOf(partnerStationNo!, roof),
      returnFromMonth: roof.returnFromMonth ?? undefined,
      ...(change === null ? company : {}),
      platformStationId: station?.id,
      platformStationNo: station?.stationNo,
    };
    return { requested, before, change, faults };
  });
  await refuseOutdatedRows(
    db,
    plans
      .filter((plan) => plan !== null)
      .map(({ requested, before: mapping, faults }) => ({
        station: null,
        householdName: null,
        mapping,
        companyId: requested.projectCompanyId ?? null,
        faults,
      })),
  );

  const requests = plans.flatMap((plan) =>
    plan === null ? [] : { ...plan.requested, ...REASON_GIVEN_LATER },
  );
  const outcomes = await judgeMappings(db, partnerOrgId, requests);
  const moves = await checkRowChanges(
    db,
    plans.filter((plan) => plan !== null),
  );
  return rows.map(({ roof, faults }, at) => {
    if (roof.refusal !== undefined) return { outcome: 'REFUSED', refusal: roof.refusal };
    const plan = plans[at]!;
    const verdict =
      plan && verdictOf(plan.requested, plan.before?.platformStationNo ?? null, outcomes.shift()!);
    const moved = plan && moves.get(plan);
    if (moved && verdict?.outcome === 'CHANGED' && roof.changeFromMonth !== null)
      faults.push(MOVES_AND_CORRECTS);
    if (verdict === null || faults.length > 0) return { outcome: 'REFUSED', refusal: refusalOf(faults) };
    if (!moved || verdict.outcome === 'REFUSED') return verdict;
    if (verdict.outcome === 'CHANGED') {
      const changes = { ...verdict.changes, ...moved.shown };
      return { outcome: 'CHANGED', request: { both: [verdict.request, moved.change] }, changes };
    }
    return { outcome: 'CHANGED', request: moved.change, changes: moved.shown };
  });
}

/** Null if the row has no month of a change. Adds to the row's faults. */
function changeOf(
  { roof, faults }: MappingRow,
  before: NamedMapping | null,
  { projectCompanyId: id }: Pick<MappingRequest, 'projectCompanyId'>,
  companies: KnownCompanies,
): RowChange | null {
  const [fromMonth, name] = [roof.changeFromMonth ?? roof.movesFromMonth ?? null, roof.projectCompanyName];
  if (fromMonth === null || faults.length > 0) return null;
  const named =
    name === null ? undefined : companies.named(name, companyOf(before)).find((one) => one.id === id);
  const company = named ?? (id === undefined ? null : companies.withId(id));
  // A downloaded list has the id of the old company beside the name.
  if (company !== null && name !== null && named === undefined)
    faults.push(companiesDisagree(company.id, name));
  if (before?.platformStationId != null && company !== null) {
    const { platformStationId, partnerOrgId } = before;
    return { platformStationId, partnerOrgId, fromMonth, householdName: null, company };
  }
  faults.push(id !== undefined && company === null ? unknownCompanyId(id) : NOTHING_TO_CHANGE);
  return null;
}

const MOVES_AND_CORRECTS = fault(
  'MOVES_AND_CORRECTS',
  'A row with “New from” can change only the project company. Import its other changes separately.',
  '填写了“变更起始账期”的行只能变更项目公司。其他更改请另行导入。',
);

/** People write the names of companies. With an id, both are taken as they are. Adds to the row's faults. */
function chooseCompany(
  { roof, faults }: MappingRow,
  before: NamedMapping | null,
  companies: KnownCompanies,
): Pick<MappingRequest, 'projectCompanyId' | 'projectCompanyName'> {
  const { projectCompanyId: id, projectCompanyName: name } = roof;
  if (name === null || !isEmpty(roof, 'projectCompanyId'))
    return { projectCompanyId: id ?? undefined, projectCompanyName: name ?? undefined };
  const [company, ...namesakes] = companies.named(name, companyOf(before));
  if (company === undefined) faults.push(unknownCompany(name));
  if (namesakes.length > 0)
    faults.push({ ...companyNotUnique(name), ...(before === null ? { code: 'FIELDS_MISSING' } : {}) });
  // Another company gets its name when the row is written, because it may be renamed until then.
  const isKept = company?.id === before?.projectCompanyId;
  return { projectCompanyId: company?.id, projectCompanyName: isKept ? name : undefined };
}

function verdictOf(
  requested: MappingRequest,
  formerNo: string | null,
  outcome: MappingOutcome,
): RowVerdict<MappingRequest> {
  if (outcome.kind === 'REFUSED') return { outcome: 'REFUSED', refusal: faultOfMapping(outcome.refusal) };
  if (outcome.kind === 'UNCHANGED') return { outcome: 'UNCHANGED' };
  return {
    outcome: outcome.kind,
    // With `seenTime`, the row is refused if the mapping changes after this check.
    request: { ...requested, seenTime: outcome.before?.updateTime ?? null },
    changes: changesOfMapping(outcome, [formerNo, requested.platformStationNo ?? null]),
  };
}
