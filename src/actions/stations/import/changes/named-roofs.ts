/** Finds the station, partner, mapping and project company that each row of a file of stations names (STN-4). */

import type { RowRefusal } from '../../../../domain/imports/import.ts';
import * as naming from '../../../../domain/stations/naming-faults.ts';
import type { RoofField, WantedRoof } from '../../../../domain/stations/roof.ts';
import { faultsOf, isEmpty } from '../../../../domain/stations/roof.ts';
import { stationNoTaken } from '../../../../domain/stations/station.ts';
import type { Db } from '../../../../store/db.ts';
import type { NamedMapping, NamedPartner, StoredStation } from '../../../../store/stations/named.ts';
import { defaultCompanyOf, listMappingsNamed, listStationsNamed } from '../../../../store/stations/named.ts';
import type { WantedCompany } from '../../change-companies.ts';
import type { KnownCompanies } from '../../find-companies.ts';
import { companyOf, findCompanies } from '../../find-companies.ts';
import { findPartners } from '../../find-named.ts';
import type { RowChange } from './history-rows.ts';
import { NOTHING_TO_CHANGE } from './history-rows.ts';

export type Company = WantedCompany & { readonly isNew?: true };

/** The companies that the earlier rows create, and the names of those with a given id. */
export interface NewCompanies {
  readonly byName: Map<string, Company>;
  readonly names: Map<string, string>;
}

/** Parts that were not found, or that the row does not name, are null. */
export interface NamedRoof {
  readonly roof: WantedRoof;
  /** The steps of the judgement add to these. */
  readonly faults: RowRefusal[];
  readonly partner: NamedPartner | null;
  readonly station: StoredStation | null;
  /** The id of the station, or a stand-in if the station is new. */
  readonly key: string;
  readonly mapping: NamedMapping | null;
  readonly company: Company | null;
  /** It has taken the household and the company out of the row. */
  readonly change: RowChange | null;
}

export async function findNamedInRoofs(
  db: Db,
  partnerOrgId: string | null,
  roofs: readonly WantedRoof[],
  newCompanies: NewCompanies,
): Promise<NamedRoof[]> {
  const column = (field: RoofField) => roofs.flatMap((roof) => roof[field] ?? []);
  const partners = await findPartners(db, partnerOrgId, roofs);
  const stations = await listStationsNamed(db, column('platformStationNo'), column('platformStationId'));
  const companies = await findCompanies(db, {
    ids: column('projectCompanyId'),
    names: column('projectCompanyName'),
  });
  const mappings = partners.every(({ found }) => found === null)
    ? []
    : await listMappingsNamed(
        db,
        stations.map(({ id }) => id),
        roofs.flatMap((roof) => roof.partnerStationNo ?? roof.platformStationNo ?? []),
      );
  const stationsById = new Map<string | null, StoredStation>(stations.map((one) => [one.id, one]));
  const stationsByNo = Map.groupBy<string | null, StoredStation>(stations, (one) => one.stationNo);
  const mappingsByStation = new Map(
    mappings.map((one) => [`${one.partnerOrgId}:${one.platformStationId}`, one]),
  );
  const mappingsByNo = new Map(mappings.map((one) => [`${one.partnerOrgId}:${one.partnerStationNo}`, one]));

  return roofs.map((roof, at) => {
    const faults = faultsOf(roof);
    const read = { roof, faults };
    const { found: partner, faults: partnerFaults } = partners[at]!;
    faults.push(...partnerFaults);
    if (partner === null && partnerFaults.length === 0 && MAPPING_ONLY.some((name) => roof[name] !== null))
      faults.push(PARTNER_MISSING);
    const station = chooseStation(
      read,
      stationsById.get(roof.platformStationId),
      stationsByNo.get(roof.platformStationNo),
    );
    const key = station?.id ?? `new ${roof.platformStationNo ?? `row ${at}`}`;

    // Without the partner's number, the station's mapping is meant, or else a mapping with our number.
    const ofStation =
      roof.partnerStationNo === null ? mappingsByStation.get(`${partner?.partnerOrgId}:${key}`) : undefined;
    const partnerStationNo = roof.partnerStationNo ?? roof.platformStationNo;
    const mapping = ofStation ?? mappingsByNo.get(`${partner?.partnerOrgId}:${partnerStationNo}`) ?? null;
    if (isEmpty(roof, 'partnerStationNo') && (mapping?.platformStationId ?? key) !== key)
      faults.push(partnerNoNeeded(partnerStationNo!));

    const company = chooseCompany(
      read,
      [companyOf(mapping), defaultCompanyOf(station)],
      companies,
      newCompanies,
    );
    // A lease that was over before the books begin needs no partner.
    const books = roof.months;
    const isOver =
      mapping === null && books?.activeToMonth !== undefined && books.activeToMonth < books.activeFromMonth;
    return takeChange({
      ...read,
      partner: isOver ? null : partner,
      station,
      key,
      mapping,
      company,
      change: null,
    });
  });
}

/** With the month of a change, household and company correct nothing. Only a new mapping takes its company as usual. */
function takeChange(row: NamedRoof): NamedRoof {
  const { roof, station, partner, mapping, company } = row;
  const fromMonth = roof.changeFromMonth ?? roof.movesFromMonth ?? null;
  const householdName = roof.changeFromMonth === null ? null : roof.householdName;
  if (fromMonth === null || row.faults.length > 0) return row;
  if (station === null || (householdName ?? company) === null) return { ...row, faults: [NOTHING_TO_CHANGE] };
  const isNewMapping = partner !== null && mapping === null;
  const whose = { platformStationId: station.id, partnerOrgId: partner?.partnerOrgId ?? null };
  // A downloaded list has the station's own household and default company. Mappings may differ from these.
  const keepsCompany = partner === null && company?.id != null && company.id === station.projectCompanyId;
  const change = {
    ...whose,
    fromMonth,
    householdName: householdName === station.householdName ? null : householdName,
    company: isNewMapping || keepsCompany ? null : company,
  };
  return {
    ...row,
    roof: householdName === null ? roof : { ...roof, householdName: null },
    company: isNewMapping ? company : null,
    change,
  };
}

const MAPPING_ONLY = [
  'partnerStationNo',
  'partnerStationId',
  'activeFromMonth',
  'activeToMonth',
  'paymentCycle',
  'openingBalance',
] as const;

/** An id decides, so that a row can change the number of a station. Adds to the row's faults. */
function chooseStation(
  { roof, faults }: Pick<NamedRoof, 'roof' | 'faults'>,
  withId: StoredStation | undefined,
  withNo: readonly StoredStation[] = [],
): StoredStation | null {
  const stationNo = roof.platformStationNo!;
  if (roof.platformStationId !== null) {
    if (withNo.length > 0 && !withNo.includes(withId!)) faults.push(stationNoTaken(stationNo));
    return withId ?? null;
  }
  if (withNo.length > 1 && isEmpty(roof, 'platformStationId'))
    faults.push(naming.stationNotUnique(stationNo, withNo));
  return withNo.length === 1 ? withNo[0]! : null;
}

/** A name that no company has makes a new one. Adds to the row's faults. */
function chooseCompany(
  { roof, faults }: Pick<NamedRoof, 'roof' | 'faults'>,
  current: readonly ReturnType<KnownCompanies['withId']>[],
  known: KnownCompanies,
  { byName: newCompanies, names: newCompanyNames }: NewCompanies,
): Company | null {
  const { projectCompanyId: id, projectCompanyName: name } = roof;
  const refuse = (fault: RowRefusal) => {
    faults.push(fault);
    return null;
  };
  if (id === null && (name === null || !isEmpty(roof, 'projectCompanyId'))) return null;
  const planned = newCompanies.get(name ?? newCompanyNames.get(id!) ?? '');
  const named: readonly Company[] =
    planned !== undefined ? [planned] : name === null ? [] : known.named(name, ...current);
  if (id === null && named.length > 1) return refuse(naming.companyNotUnique(name!));
  const found = id === null ? named[0] : (named.find((one) => one.id === id) ?? known.withId(id));
  if (found != null)
    return name === null || name === found.name ? found : refuse(naming.companiesDisagree(id!, name));
  if (name === null) return isEmpty(roof, 'projectCompanyName') ? refuse(naming.unknownCompanyId(id!)) : null;
  if (id !== null && (named.length > 0 || newCompanyNames.has(id)))
    return refuse(naming.companiesDisagree(id, name));
  const company = { id, name, isNew: true } as const;
  newCompanies.set(name, company);
  if (id !== null) newCompanyNames.set(id, name);
  return company;
}

const PARTNER_MISSING = naming.fault(
  'FIELDS_MISSING',
  'The row has cells of a mapping, but no partner. Name the partner in the row, or choose it for the whole file.',
  '此行填写了站号对照的内容，但没有合作方。请在此行填写合作方，或为整个文件选择合作方。',
);

const partnerNoNeeded = (stationNo: string) =>
  naming.fault(
    'FIELDS_MISSING',
    `The partner uses the number ${stationNo} for another of our stations. Give “Partner’s station number”.`,
    `该合作方的站号 ${stationNo} 已对应我方另一电站。请填写“合作方站号”。`,
  );
