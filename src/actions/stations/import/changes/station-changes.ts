/** Judges the station and the mapping of each row in a file of stations, as if the earlier rows were written (STN-5). */

import type { ShownChanges } from '../../../../domain/imports/import.ts';
import { FIRST_BILL_MONTH } from '../../../../domain/month.ts';
import * as naming from '../../../../domain/stations/naming-faults.ts';
import { isEmpty, mappingRequestOf } from '../../../../domain/stations/roof.ts';
import { numberKey } from '../../../../domain/stations/similar-names.ts';
import type { StationChange } from '../../../../domain/stations/station.ts';
import type { Db } from '../../../../store/db.ts';
import { defaultCompanyOf } from '../../../../store/stations/named.ts';
import type { RowVerdict } from '../../../imports/import-kind.ts';
import { judgeMappings, type MappingOutcome } from '../../change-mappings.ts';
import { refusalOf } from '../../find-named.ts';
import type { Pending } from '../../read-mapping-facts.ts';
import type { LedgerCheck } from '../ledger/ledger-rows.ts';
import type { RoofSurvey } from '../ledger/survey-ledger.ts';
import {
  cellsMissing,
  changesOfMapping,
  FirstRows,
  faultOfMapping,
  REASON_GIVEN_LATER,
} from '../mapping-rows.ts';
import { inRounds, type StationRowRequest } from '../station-rows.ts';
import { type CheckedChange, checkRowChanges, NEW_COMPANY_ID } from './history-rows.ts';
import type { Company, NamedRoof, NewCompanies } from './named-roofs.ts';
import { findNamedInRoofs } from './named-roofs.ts';
import { refuseOutdatedRows } from './outdated-rows.ts';
import { type JudgedRow, needsJudging, type Part, type PartVerdict } from './parts.ts';

/** Facts from the earlier rows of the file. */
interface Memory {
  readonly firstRows: FirstRows;
  /** Only the stations that have several rows are kept in `accepted`. */
  readonly survey: RoofSurvey;
  readonly accepted: Map<string, AcceptedStation>;
  readonly newCompanies: NewCompanies;
  /** The new companies that a receipt has shown as new. */
  readonly shownCompanies: Set<string>;
}

/** A station as its first accepted row leaves it, with the mappings of all its accepted rows. */
interface AcceptedStation {
  readonly first: Pick<NamedRoof, 'roof' | 'company'>;
  readonly mappings: Pending['mappings'][number][];
}

export function judgingStations({ store, context }: LedgerCheck, survey: RoofSurvey): Part {
  const memory: Memory = {
    firstRows: new FirstRows(),
    survey,
    accepted: new Map(),
    newCompanies: { byName: new Map(), names: new Map() },
    shownCompanies: new Set(),
  };
  return async (group) => {
    const rows = await findNamedInRoofs(
      store,
      context.partnerOrgId,
      group.map(({ roof }) => roof),
      memory.newCompanies,
    );
    const judgedOf = new Map(rows.map((row, at) => [row, group[at]!]));
    await refuseOutdatedRows(
      store,
      rows.map((row) => ({
        ...row,
        householdName: row.roof.householdName,
        companyId: row.company?.id ?? null,
      })),
    );
    const verdicts = new Map<JudgedRow, PartVerdict>();
    for (const ofRound of inRounds(rows, ({ key }) => key)) {
      const round = ofRound.filter((row) => needsJudging(judgedOf.get(row)!));
      for (const row of round) refuseRepeated(row, memory);
      const outcomes = await judgeRound(store, round, memory);
      const changes = await checkRowChanges(store, round);
      for (const row of round)
        verdicts.set(judgedOf.get(row)!, verdictOf(row, outcomes.get(row) ?? null, changes.get(row), memory));
    }
    return verdicts;
  };
}

/** A station may have a further row only for another partner, and that row must describe it in the same way. */
function refuseRepeated(row: NamedRoof, { firstRows, accepted }: Memory): void {
  const { roof, faults, key, partner, station } = row;
  if (faults.length > 0) return;
  const earlier = accepted.get(key);
  const keys = partner === null ? [] : [`${partner.partnerOrgId}:${partnerStationNoOf(row)}`];
  if (earlier === undefined) {
    keys.push(station === null ? key : station.id);
    if (station !== null && station.stationNo !== roof.platformStationNo)
      keys.push(`new ${roof.platformStationNo}`);
    if (station === null && roof.platformStationId !== null) keys.push(roof.platformStationId);
  } else if (partner === null || earlier.mappings.some((one) => one.partnerOrgId === partner.partnerOrgId)) {
    faults.push(naming.repeatedStation(earlier.first.roof.rowNo));
  } else if (DESCRIBING.some((name) => roof[name] !== null && roof[name] !== earlier.first.roof[name])) {
    faults.push(describedDifferently(earlier.first.roof.rowNo));
  }
  const earlierRowNo = faults.length > 0 ? null : firstRows.claim(row.roof.rowNo, keys);
  if (earlierRowNo !== null) faults.push(naming.repeatedStation(earlierRowNo));
}

const DESCRIBING = [
  'platformStationNo',
  'platformStationId',
  'platformStationName',
  'householdName',
  'changeFromMonth',
] as const;

function partnerStationNoOf({ mapping, roof }: NamedRoof): string {
  return mapping?.partnerStationNo ?? roof.partnerStationNo ?? roof.platformStationNo!;
}

function requestOf(row: NamedRoof) {
  const requested = mappingRequestOf(partnerStationNoOf(row), row.roof);
  const books = row.roof.months;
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
  round: readonly NamedRoof[],
  { accepted }: Memory,
): Promise<Map<NamedRoof, MappingOutcome>> {
  const companyFor = ({ company, mapping, station, key }: NamedRoof) =>
    company ?? (mapping === null ? (accepted.get(key)?.first.company ?? defaultCompanyOf(station)) : null);
  const mapped = round.filter(({ partner }) => partner !== null);
  for (const row of mapped) {
    const namesNone = isEmpty(row.roof, 'projectCompanyName') && isEmpty(row.roof, 'projectCompanyId');
    if (row.mapping === null && namesNone && companyFor(row) === null)
      row.faults.push(cellsMissing(['projectCompanyName']));
  }
  const outcomes = new Map<NamedRoof, MappingOutcome>();
  const clean = mapped.filter(({ faults }) => faults.length === 0);
  for (const [partnerOrgId, rows] of Map.groupBy(clean, ({ partner }) => partner!.partnerOrgId)) {
    const requests = rows.map((row) => {
      const company = companyFor(row);
      const isKept = company === null || company.id === row.mapping?.projectCompanyId;
      return {
        ...requestOf(row),
        ...REASON_GIVEN_LATER,
        ...(isKept
          ? {}
          : { projectCompanyId: company.id ?? NEW_COMPANY_ID, projectCompanyName: company.name }),
        platformStationId: row.key,
        platformStationNo: row.roof.platformStationNo!,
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
  row: NamedRoof,
  outcome: MappingOutcome | null,
  changed: CheckedChange | undefined,
  memory: Memory,
): RowVerdict<StationRowRequest> {
  const { roof, faults, station, company } = row;
  if (faults.length > 0) return { outcome: 'REFUSED', refusal: refusalOf(faults) };
  // Only the first row of a station describes it. The company in a further row is that of its mapping.
  const isFirst = !memory.accepted.has(row.key);
  remember(row, outcome, memory);
  const stationChanges = isFirst ? changesOfStation(row) : {};
  const changesStation = Object.keys(stationChanges).length > 0;
  const written = outcome !== null && 'after' in outcome ? outcome : null;
  if (!changesStation && changed === undefined && written === null) return { outcome: 'UNCHANGED' };

  const fields = {
    stationNo: roof.platformStationNo!,
    name: roof.platformStationName ?? undefined,
    householdName: roof.householdName ?? undefined,
  } satisfies StationChange;
  const stationRequest =
    station === null
      ? ({ isNew: true, id: roof.platformStationId, fields } as const)
      : ({ isNew: false, id: station.id, fields, seen: station } as const);
  return {
    outcome: (isFirst && station === null) || written?.kind === 'CREATED' ? 'CREATED' : 'CHANGED',
    request: {
      named: { platformStationId: station?.id ?? null, platformStationNo: fields.stationNo },
      company: company === null ? null : { id: company.id, name: company.name },
      station: changesStation ? stationRequest : null,
      change: changed?.change,
      // With `seenTime`, the row is refused if the mapping changes after this check.
      mapping: written === null ? null : { ...requestOf(row), seenTime: written.before?.updateTime ?? null },
    },
    changes: {
      ...showNewCompany(company ?? changed?.change.company ?? null, memory),
      ...(written === null ? {} : changesOfRowMapping(row, written)),
      ...stationChanges,
      ...changed?.shown,
    },
  };
}

function remember(row: NamedRoof, outcome: MappingOutcome | null, { survey, accepted }: Memory): void {
  const { roof, company, key, partner } = row;
  // An answer about a new number gives its rows the stored roof's id, and perhaps its number.
  const isKnownByAnswer = roof.platformStationId !== null && !survey.stationIds.has(roof.platformStationId);
  if (!survey.repeatedKeys.has(numberKey(roof.platformStationNo!)) && !isKnownByAnswer) return;
  const station = accepted.get(key) ?? { first: { roof, company }, mappings: [] };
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
function changesOfStation({ roof, station, company }: NamedRoof): ShownChanges {
  const values = {
    platformStationNo: [station?.stationNo ?? null, roof.platformStationNo],
    platformStationId: [station?.id ?? null, roof.platformStationId],
    platformStationName: [station?.name || null, roof.platformStationName],
    householdName: [station?.householdName ?? null, roof.householdName],
  } as const;
  const changed = Object.entries(values).filter(([, [before, after]]) => after !== null && after !== before);
  const keepsCompany = company === null || (company.id !== null && company.id === station?.projectCompanyId);
  return {
    ...Object.fromEntries(changed),
    ...(keepsCompany ? {} : { projectCompanyName: [station?.projectCompanyName ?? null, company.name] }),
  };
}

function changesOfRowMapping(row: NamedRoof, outcome: Parameters<typeof changesOfMapping>[0]): ShownChanges {
  const stationNos = [row.mapping?.platformStationNo ?? null, row.roof.platformStationNo] as const;
  const { projectCompanyId, platformStationNo, ...changes } = changesOfMapping(outcome, stationNos);
  return {
    ...(outcome.before === null
      ? { partnerName: [null, row.partner!.name], partnerStationNo: [null, outcome.after.partnerStationNo] }
      : platformStationNo && { platformStationNo }),
    ...changes,
    ...(row.roof.projectCompanyId !== null && projectCompanyId && { projectCompanyId }),
  };
}

/** The first accepted row that names a new company says that it is new. */
function showNewCompany(company: Company | null, { shownCompanies }: Memory): ShownChanges {
  if (company?.isNew !== true || shownCompanies.has(company.name)) return {};
  shownCompanies.add(company.name);
  return { newProjectCompany: [null, company.name] };
}

const describedDifferently = (rowNo: number) =>
  naming.fault(
    'REPEATED_IN_FILE',
    `Row ${rowNo} has the same station with another household, name or id. Make the rows agree.`,
    `第 ${rowNo} 行是同一电站，但户主姓名、电站名称或编号不同。请保持一致。`,
  );
