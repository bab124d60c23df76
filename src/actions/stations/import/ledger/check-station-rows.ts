/**
 * The pass of the ledger's check that finds each row's station, company and mapping (STN-5).
 * It judges the mapping as if the earlier rows were written.
 */

import type { RowRefusal, ShownChanges } from '../../../../domain/imports/import.ts';
import { maskLongNumbers } from '../../../../domain/masked.ts';
import { FIRST_BILL_MONTH } from '../../../../domain/month.ts';
import * as naming from '../../../../domain/stations/naming-faults.ts';
import { type StationChange, stationNoTaken } from '../../../../domain/stations/station.ts';
import { PARTNER_NAME_LENGTH_MAX } from '../../../../domain/text-lengths.ts';
import type { Table, TableRow } from '../../../../files/table.ts';
import type { Db } from '../../../../store/db.ts';
import {
  defaultCompanyOf,
  listMappingsNamed,
  listStationsNamed,
  type NamedMapping,
  type NamedPartner,
  type StoredStation,
} from '../../../../store/stations/named.ts';
import type { ImportContext, RowVerdict } from '../../../imports/import-kind.ts';
import type { WantedCompany } from '../../change-companies.ts';
import { judgeMappings, type MappingOutcome } from '../../change-mappings.ts';
import { companyOf, findCompanies, type KnownCompanies } from '../../find-companies.ts';
import { findPartners, refusalOf } from '../../find-named.ts';
import type { Pending } from '../../read-mapping-facts.ts';
import {
  type CheckedChange,
  checkRowChanges,
  NEW_COMPANY_ID,
  NOTHING_TO_CHANGE,
  type RowChange,
} from '../history-rows.ts';
import {
  cellsMissing,
  changesOfMapping,
  FirstRows,
  faultOfMapping,
  REASON_GIVEN_LATER,
  type ReadRow,
  readRow,
  requestOf,
} from '../mapping-rows.ts';
import { refuseOutdatedRows } from '../outdated-rows.ts';
import { type Checked, isOpen, type Pass, type PassVerdict } from './pass.ts';
import {
  inRounds,
  STATION_COLUMNS,
  type StationColumn,
  type StationRow,
  type StationRowRequest,
} from './station-rows.ts';

type Company = WantedCompany & { readonly isNew?: true };

/** Facts from the earlier rows of the file. */
interface Memory {
  readonly firstRows: FirstRows;
  /** The numbers that stand in several rows. Only their stations are kept in `accepted`. */
  readonly repeatedNos: ReadonlySet<string>;
  readonly accepted: Map<string, AcceptedStation>;
  /** The companies that the file creates, by name, and the names of those with a given id. */
  readonly newCompanies: Map<string, Company>;
  readonly newCompanyNames: Map<string, string>;
  /** The new companies that a receipt has shown as new. */
  readonly shownCompanies: Set<string>;
}

/** A station as its first accepted row leaves it, with the mappings of all its accepted rows. */
interface AcceptedStation {
  readonly first: Pick<Row, 'cells' | 'company'> & { readonly rowNo: number };
  readonly mappings: Pending['mappings'][number][];
}

/** Parts that were not found, or that the row does not name, are null. */
interface Row extends ReadRow<StationColumn> {
  readonly partner: NamedPartner | null;
  readonly station: StoredStation | null;
  /** The id of the station, or a stand-in if the station is new. */
  readonly key: string;
  readonly mapping: NamedMapping | null;
  readonly company: Company | null;
  /** It has taken the household and the company out of the row. */
  readonly change: RowChange | null;
}

export async function readStations(
  db: Db,
  { partnerOrgId, show }: Pick<ImportContext, 'partnerOrgId' | 'show'>,
  table: Table<StationColumn>,
): Promise<{ readonly pass: Pass }> {
  const memory: Memory = {
    firstRows: new FirstRows(),
    repeatedNos: await findRepeatedNos(table),
    accepted: new Map(),
    newCompanies: new Map(),
    newCompanyNames: new Map(),
    shownCompanies: new Set(),
  };
  const unknown = new Set<string>();
  const pass: Pass = async (group) => {
    const rows = await findNamed(
      db,
      partnerOrgId,
      group.map(({ row }) => row),
      memory,
    );
    const checkedOf = new Map(rows.map((row, at) => [row, group[at]!]));
    for (const row of rows.filter(namesNewPartner))
      if (unknown.size < NEW_PARTNERS_MAX)
        show?.({ unknownPartners: [...unknown.add(row.cells.partnerName!)] });
    await refuseOutdatedRows(
      db,
      rows.map((row) => ({
        ...row,
        householdName: row.cells.householdName,
        companyId: row.company?.id ?? null,
      })),
    );
    const verdicts = new Map<Checked, PassVerdict>();
    for (const all of inRounds(rows, ({ key }) => key)) {
      const round = all.filter((row) => isOpen(checkedOf.get(row)!));
      for (const row of round) refuseRepeated(row, memory);
      const outcomes = await judgeRound(db, round, memory);
      const changes = await checkRowChanges(db, round);
      for (const row of round)
        verdicts.set(
          checkedOf.get(row)!,
          verdictOf(row, outcomes.get(row) ?? null, changes.get(row), memory),
        );
    }
    return verdicts;
  };
  return { pass };
}

const NEW_PARTNERS_MAX = 50;

/** A long number is no name: the cells may have shifted, and it may be an account (SEC-2). */
function namesNewPartner({ faults, cells: { partnerName: name } }: Row): boolean {
  const isUnknown = faults.some(({ code }) => code === 'NO_SUCH_PARTNER');
  return isUnknown && name!.length <= PARTNER_NAME_LENGTH_MAX && maskLongNumbers(name!) === name;
}

async function findRepeatedNos(table: Table<StationColumn>): Promise<Set<string>> {
  const seen = new Set<string>();
  const repeated = new Set<string>();
  for await (const rows of table.rows()) {
    for (const stationNo of rows.flatMap(({ cells }) => cells.platformStationNo ?? []))
      (seen.has(stationNo) ? repeated : seen).add(stationNo);
  }
  return repeated;
}

async function findNamed(
  db: Db,
  partnerOrgId: string | null,
  tableRows: readonly TableRow<StationColumn>[],
  memory: Memory,
): Promise<Row[]> {
  const rows = tableRows.map((row) => readRow(STATION_COLUMNS, row));
  const column = (name: StationColumn) => rows.flatMap(({ cells }) => cells[name] ?? []);
  const partners = await findPartners(
    db,
    partnerOrgId,
    rows.map(({ cells }) => cells),
  );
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
        rows.flatMap(({ cells }) => cells.partnerStationNo ?? cells.platformStationNo ?? []),
      );
  const stationsById = new Map<string | null, StoredStation>(stations.map((one) => [one.id, one]));
  const stationsByNo = Map.groupBy<string | null, StoredStation>(stations, (one) => one.stationNo);
  const mappingsByStation = new Map(
    mappings.map((one) => [`${one.partnerOrgId}:${one.platformStationId}`, one]),
  );
  const mappingsByNo = new Map(mappings.map((one) => [`${one.partnerOrgId}:${one.partnerStationNo}`, one]));

  return rows.map((read, at) => {
    const { cells, faults } = read;
    const { found: partner, faults: partnerFaults } = partners[at]!;
    faults.push(...partnerFaults);
    if (partner === null && partnerFaults.length === 0 && MAPPING_ONLY.some((name) => cells[name] !== null))
      faults.push(PARTNER_MISSING);
    const station = chooseStation(
      read,
      stationsById.get(cells.platformStationId),
      stationsByNo.get(cells.platformStationNo),
    );
    const key = station?.id ?? `new ${cells.platformStationNo ?? `row ${at}`}`;

    // Without the partner's number, the station's mapping is meant, or else a mapping with our number.
    const ofStation =
      cells.partnerStationNo === null ? mappingsByStation.get(`${partner?.partnerOrgId}:${key}`) : undefined;
    const partnerStationNo = cells.partnerStationNo ?? cells.platformStationNo;
    const mapping = ofStation ?? mappingsByNo.get(`${partner?.partnerOrgId}:${partnerStationNo}`) ?? null;
    if (read.isEmpty('partnerStationNo') && (mapping?.platformStationId ?? key) !== key)
      faults.push(partnerNoNeeded(partnerStationNo!));

    const company = chooseCompany(read, [companyOf(mapping), defaultCompanyOf(station)], companies, memory);
    // A lease that was over before the books begin needs no partner.
    const { books } = read.row as StationRow;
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
function takeChange(row: Row): Row {
  const { cells, station, partner, mapping, company } = row;
  const fromMonth = cells.changeFromMonth ?? (row.row as StationRow).movesFromMonth ?? null;
  const householdName = cells.changeFromMonth === null ? null : cells.householdName;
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
    cells: householdName === null ? cells : { ...cells, householdName: null },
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
  { cells, faults, isEmpty }: ReadRow<StationColumn>,
  withId: StoredStation | undefined,
  withNo: readonly StoredStation[] = [],
): StoredStation | null {
  const stationNo = cells.platformStationNo!;
  if (cells.platformStationId !== null) {
    if (withNo.length > 0 && !withNo.includes(withId!)) faults.push(stationNoTaken(stationNo));
    return withId ?? null;
  }
  if (withNo.length > 1 && isEmpty('platformStationId'))
    faults.push(naming.stationNotUnique(stationNo, withNo));
  return withNo.length === 1 ? withNo[0]! : null;
}

/** A name that no company has makes a new one. Adds to the row's faults. */
function chooseCompany(
  { cells: { projectCompanyId: id, projectCompanyName: name }, faults, isEmpty }: ReadRow<StationColumn>,
  current: readonly ReturnType<KnownCompanies['withId']>[],
  known: KnownCompanies,
  { newCompanies, newCompanyNames }: Memory,
): Company | null {
  const refuse = (fault: RowRefusal) => {
    faults.push(fault);
    return null;
  };
  if (id === null && (name === null || !isEmpty('projectCompanyId'))) return null;
  const planned = newCompanies.get(name ?? newCompanyNames.get(id!) ?? '');
  const named: readonly Company[] =
    planned !== undefined ? [planned] : name === null ? [] : known.named(name, ...current);
  if (id === null && named.length > 1) return refuse(naming.companyNotUnique(name!));
  const found = id === null ? named[0] : (named.find((one) => one.id === id) ?? known.withId(id));
  if (found != null)
    return name === null || name === found.name ? found : refuse(naming.companiesDisagree(id!, name));
  if (name === null) return isEmpty('projectCompanyName') ? refuse(naming.unknownCompanyId(id!)) : null;
  if (id !== null && (named.length > 0 || newCompanyNames.has(id)))
    return refuse(naming.companiesDisagree(id, name));
  const company = { id, name, isNew: true } as const;
  newCompanies.set(name, company);
  if (id !== null) newCompanyNames.set(id, name);
  return company;
}

/** A station may have a further row only for another partner, and that row must describe it in the same way. */
function refuseRepeated(row: Row, { firstRows, accepted }: Memory): void {
  const { cells, faults, key, partner, station } = row;
  if (faults.length > 0) return;
  const earlier = accepted.get(key);
  const keys = partner === null ? [] : [`${partner.partnerOrgId}:${partnerStationNoOf(row)}`];
  if (earlier === undefined) {
    keys.push(station === null ? key : station.id);
    if (station !== null && station.stationNo !== cells.platformStationNo)
      keys.push(`new ${cells.platformStationNo}`);
    if (station === null && cells.platformStationId !== null) keys.push(cells.platformStationId);
  } else if (partner === null || earlier.mappings.some((one) => one.partnerOrgId === partner.partnerOrgId)) {
    faults.push(naming.repeatedStation(earlier.first.rowNo));
  } else if (DESCRIBING.some((name) => cells[name] !== null && cells[name] !== earlier.first.cells[name])) {
    faults.push(describedDifferently(earlier.first.rowNo));
  }
  const earlierRowNo = faults.length > 0 ? null : firstRows.claim(row.row.rowNo, keys);
  if (earlierRowNo !== null) faults.push(naming.repeatedStation(earlierRowNo));
}

const DESCRIBING = [
  'platformStationNo',
  'platformStationId',
  'platformStationName',
  'householdName',
  'changeFromMonth',
] as const;

function partnerStationNoOf({ mapping, cells }: Row): string {
  return mapping?.partnerStationNo ?? cells.partnerStationNo ?? cells.platformStationNo!;
}

function mappingRequestOf(row: Row) {
  const requested = requestOf(partnerStationNoOf(row), row.cells);
  const { books } = row.row as StationRow;
  const {
    activeFromMonth = requested.activeFromMonth ?? FIRST_BILL_MONTH,
    activeToMonth = requested.activeToMonth,
  } = books ?? {};
  const moves = row.mapping?.activeFromMonth === books?.beganIn && activeFromMonth < (books?.beganIn ?? '');
  const months = row.mapping === null ? { activeFromMonth, activeToMonth } : moves && { activeFromMonth };
  return { ...requested, ...months, partnerOrgId: row.partner!.partnerOrgId };
}

/** Judges the mappings of rows for different stations. Adds to their faults. */
async function judgeRound(
  db: Db,
  round: readonly Row[],
  { accepted }: Memory,
): Promise<Map<Row, MappingOutcome>> {
  const companyFor = ({ company, mapping, station, key }: Row) =>
    company ?? (mapping === null ? (accepted.get(key)?.first.company ?? defaultCompanyOf(station)) : null);
  const mapped = round.filter(({ partner }) => partner !== null);
  for (const row of mapped) {
    const namesNone = row.isEmpty('projectCompanyName') && row.isEmpty('projectCompanyId');
    if (row.mapping === null && namesNone && companyFor(row) === null)
      row.faults.push(cellsMissing(['projectCompanyName']));
  }
  const outcomes = new Map<Row, MappingOutcome>();
  const clean = mapped.filter(({ faults }) => faults.length === 0);
  for (const [partnerOrgId, rows] of Map.groupBy(clean, ({ partner }) => partner!.partnerOrgId)) {
    const requests = rows.map((row) => {
      const company = companyFor(row);
      const isKept = company === null || company.id === row.mapping?.projectCompanyId;
      return {
        ...mappingRequestOf(row),
        ...REASON_GIVEN_LATER,
        ...(isKept
          ? {}
          : { projectCompanyId: company.id ?? NEW_COMPANY_ID, projectCompanyName: company.name }),
        platformStationId: row.key,
        platformStationNo: row.cells.platformStationNo!,
      };
    });
    const judged = await judgeMappings(db, partnerOrgId, requests, {
      stationIds: new Set(rows.flatMap(({ station, key }) => (station === null ? key : []))),
      mappings: rows.flatMap(({ key }) => accepted.get(key)?.mappings ?? []),
    });
    for (const [at, outcome] of judged.entries()) {
      if (outcome.kind === 'REFUSED') rows[at]!.faults.push(faultOfMapping(outcome.refusal));
      else outcomes.set(rows[at]!, outcome);
    }
  }
  return outcomes;
}

function verdictOf(
  row: Row,
  outcome: MappingOutcome | null,
  changed: CheckedChange | undefined,
  memory: Memory,
): RowVerdict<StationRowRequest> {
  const { cells, faults, station, company } = row;
  if (faults.length > 0) return { outcome: 'REFUSED', refusal: refusalOf(faults) };
  // Only the first row of a station describes it. The company in a further row is that of its mapping.
  const isFirst = !memory.accepted.has(row.key);
  remember(row, outcome, memory);
  const stationChanges = isFirst ? changesOfStation(row) : {};
  const changesStation = Object.keys(stationChanges).length > 0;
  const written = outcome !== null && 'after' in outcome ? outcome : null;
  if (!changesStation && changed === undefined && written === null) return { outcome: 'UNCHANGED' };

  const fields = {
    stationNo: cells.platformStationNo!,
    name: cells.platformStationName ?? undefined,
    householdName: cells.householdName ?? undefined,
  } satisfies StationChange;
  const stationRequest =
    station === null
      ? ({ isNew: true, id: cells.platformStationId, fields } as const)
      : ({ isNew: false, id: station.id, fields, seen: station } as const);
  return {
    outcome: (isFirst && station === null) || written?.kind === 'CREATED' ? 'CREATED' : 'CHANGED',
    request: {
      named: { platformStationId: station?.id ?? null, platformStationNo: fields.stationNo },
      company: company === null ? null : { id: company.id, name: company.name },
      station: changesStation ? stationRequest : null,
      change: changed?.change,
      // With `seenTime`, the row is refused if the mapping changes after this check.
      mapping:
        written === null ? null : { ...mappingRequestOf(row), seenTime: written.before?.updateTime ?? null },
    },
    changes: {
      ...showNewCompany(company ?? changed?.change.company ?? null, memory),
      ...(written === null ? {} : changesOfRowMapping(row, written)),
      ...stationChanges,
      ...changed?.shown,
    },
  };
}

function remember(row: Row, outcome: MappingOutcome | null, { repeatedNos, accepted }: Memory): void {
  const { cells, company, key, partner } = row;
  if (!repeatedNos.has(cells.platformStationNo!)) return;
  const station = accepted.get(key) ?? { first: { cells, company, rowNo: row.row.rowNo }, mappings: [] };
  accepted.set(key, station);
  if (outcome === null) return;
  const {
    partnerOrgId,
    partnerStationNo,
    activeFromMonth,
    activeToMonth,
    absentMonths = null,
  } = 'after' in outcome ? outcome.after : outcome.before!;
  const period = { activeFromMonth, activeToMonth, absentMonths };
  station.mappings.push({
    partnerOrgId,
    partnerName: partner!.name,
    partnerStationNo,
    platformStationId: key,
    ...period,
  });
}

/** Empty if the row leaves the station as it is. */
function changesOfStation({ cells, station, company }: Row): ShownChanges {
  const values = {
    platformStationNo: [station?.stationNo ?? null, cells.platformStationNo],
    platformStationId: [station?.id ?? null, cells.platformStationId],
    platformStationName: [station?.name || null, cells.platformStationName],
    householdName: [station?.householdName ?? null, cells.householdName],
  } as const;
  const changed = Object.entries(values).filter(([, [before, after]]) => after !== null && after !== before);
  const keepsCompany = company === null || (company.id !== null && company.id === station?.projectCompanyId);
  return {
    ...Object.fromEntries(changed),
    ...(keepsCompany ? {} : { projectCompanyName: [station?.projectCompanyName ?? null, company.name] }),
  };
}

function changesOfRowMapping(row: Row, outcome: Parameters<typeof changesOfMapping>[0]): ShownChanges {
  const stationNos = [row.mapping?.platformStationNo ?? null, row.cells.platformStationNo] as const;
  const { projectCompanyId, platformStationNo, ...changes } = changesOfMapping(outcome, stationNos);
  return {
    ...(outcome.before === null
      ? { partnerName: [null, row.partner!.name], partnerStationNo: [null, outcome.after.partnerStationNo] }
      : platformStationNo && { platformStationNo }),
    ...changes,
    ...(row.cells.projectCompanyId !== null && projectCompanyId && { projectCompanyId }),
  };
}

/** The first accepted row that names a new company says that it is new. */
function showNewCompany(company: Company | null, { shownCompanies }: Memory): ShownChanges {
  if (company?.isNew !== true || shownCompanies.has(company.name)) return {};
  shownCompanies.add(company.name);
  return { newProjectCompany: [null, company.name] };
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

const describedDifferently = (rowNo: number) =>
  naming.fault(
    'REPEATED_IN_FILE',
    `Row ${rowNo} has the same station with another household, name or id. Make the rows agree.`,
    `第 ${rowNo} 行是同一电站，但户主姓名、电站名称或编号不同。请保持一致。`,
  );
