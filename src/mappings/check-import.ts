/**
 * Checks what an import would do with each row of a file, by the same rules as for a single change (DEC-3, DEC-28).
 *
 * Each row passes through these steps: refuse repeated stations, look up the project company, look up the platform
 * station, judge the mapping. A step may set the row's `refusal`; later steps then leave the row alone. Nothing is
 * saved.
 */

import type { MappingRefusal } from '../domain/judge-mapping.ts';
import type { ImportRow, RowRefusal, ShownChanges } from '../domain/mapping-import.ts';
import { changedFields, type MappingRequest } from '../domain/station-mapping.ts';
import {
  listPlatformStationNos,
  listPlatformStationsByNo,
  listProjectCompanies,
} from '../store/partners/mapping-imports.ts';
import type { Sql } from '../store/sql.ts';
import { judgeMappings, type MappingOutcome } from './change-mappings.ts';

const ROWS_AT_ONCE = 500;

/** A row of the file. Parts that could not be read are null. */
export interface FileRow {
  readonly rowNo: number;
  readonly partnerStationNo: string | null;
  readonly platformStationNo: string | null;
  readonly requested: MappingRequest | null;
  readonly refusal: RowRefusal | null;
}

export interface ImportCheck {
  readonly partnerOrgId: string;
  readonly rows: readonly FileRow[];
  /** Describes a refusal to the user, with the headings of the file as names of fields. */
  readonly describe: (refusal: MappingRefusal) => RowRefusal;
}

/** Checks the rows in their order and yields the results in groups. */
export async function* checkImport(sql: Sql, check: ImportCheck): AsyncGenerator<ImportRow[]> {
  const rows = refuseRepeated(check.rows);
  const companies = await readCompanies(sql, rows);
  for (let from = 0; from < rows.length; from += ROWS_AT_ONCE)
    yield await checkRows(sql, check, rows.slice(from, from + ROWS_AT_ONCE).map(withCompany(companies)));
}

/** Refuses a row if an earlier row contains the same partner station or the same platform station. */
function refuseRepeated(rows: readonly FileRow[]): FileRow[] {
  const firstRowNos = new Map<string, number>();
  return rows.map((row) => {
    if (row.refusal !== null) return row;
    const { partnerStationNo, platformStationNo } = row;
    const named = [
      `partner ${partnerStationNo}`,
      ...(platformStationNo === null ? [] : [`platform ${platformStationNo}`]),
    ];
    const earlier = named.map((name) => firstRowNos.get(name)).find((rowNo) => rowNo !== undefined);
    if (earlier !== undefined) return { ...row, refusal: duplicateRow(earlier) };
    for (const name of named) firstRowNos.set(name, row.rowNo);
    return row;
  });
}

function duplicateRow(rowNo: number): RowRefusal {
  const message = {
    en: `Row ${rowNo} names the same station already. Keep only one of the rows.`,
    zh: `第 ${rowNo} 行已包含同一电站。请只保留其中一行。`,
  };
  return { code: 'REPEATED_IN_FILE', message };
}

/** Returns the project companies by name, because people write names in their files. */
async function readCompanies(
  sql: Sql,
  rows: readonly FileRow[],
): Promise<ReadonlyMap<string, readonly { readonly id: string }[]>> {
  const isNeeded = rows.some(
    ({ requested }) => requested?.projectCompanyName && requested.projectCompanyId === undefined,
  );
  return isNeeded ? Map.groupBy(await listProjectCompanies(sql), (company) => company.name) : new Map();
}

/** Returns a function that adds the id of a row's project company, unless several companies have the name. */
function withCompany(companies: Awaited<ReturnType<typeof readCompanies>>) {
  return (row: FileRow): FileRow => {
    const { requested, refusal } = row;
    if (refusal !== null || !requested?.projectCompanyName || requested.projectCompanyId !== undefined)
      return row;
    const named = companies.get(requested.projectCompanyName) ?? [];
    if (named.length === 0) return { ...row, refusal: unknownCompany(requested.projectCompanyName) };
    return named.length > 1 ? row : { ...row, requested: { ...requested, projectCompanyId: named[0]!.id } };
  };
}

function unknownCompany(name: string): RowRefusal {
  const message = {
    en: `No station has the project company “${name}” yet. Check the name, or give the id of the company too.`,
    zh: `尚无电站属于项目公司“${name}”。请核对名称，或同时填写项目公司编号。`,
  };
  return { code: 'UNKNOWN_COMPANY', message };
}

async function checkRows(sql: Sql, check: ImportCheck, rows: readonly FileRow[]): Promise<ImportRow[]> {
  const { partnerOrgId, describe } = check;
  const withStationIds = await findPlatformStations(sql, rows);
  const notRefused = withStationIds.filter((row) => row.refusal === null);
  const judged = await judgeMappings(
    sql,
    partnerOrgId,
    // The user gives the reason later, when starting the import. The placeholder avoids `REASON_NEEDED`.
    notRefused.map((row) => ({ ...row.requested!, reason: 'given later' })),
  );
  const outcomes = new Map(notRefused.map((row, at) => [row.rowNo, judged[at]!]));
  const isAmbiguous = (row: FileRow) => changesCompanyWithoutId(row, outcomes.get(row.rowNo));
  // Rare: the other rows are judged again, because they may depend on a change that is refused now.
  if (rows.some(isAmbiguous))
    return checkRows(
      sql,
      check,
      rows.map((row) => (isAmbiguous(row) ? { ...row, refusal: COMPANY_NOT_UNIQUE } : row)),
    );
  const stationNos = await listPlatformStationNos(
    sql,
    judged.flatMap((outcome) => (outcome.kind === 'CHANGED' ? (outcome.before.platformStationId ?? []) : [])),
  );
  return withStationIds.map((row) => checkedRow(row, outcomes.get(row.rowNo), { describe, stationNos }));
}

/** If `withCompany` found several ids for a new name, the mapping would keep the id of its former company. */
function changesCompanyWithoutId({ requested }: FileRow, outcome: MappingOutcome | undefined): boolean {
  return (
    outcome?.kind === 'CHANGED' &&
    requested?.projectCompanyId === undefined &&
    outcome.after.projectCompanyName !== outcome.before.projectCompanyName
  );
}

const COMPANY_NOT_UNIQUE: RowRefusal = {
  code: 'COMPANY_NOT_UNIQUE',
  message: {
    en: 'Several project companies have this name. Give the id of the company too.',
    zh: '有多个项目公司使用该名称。请同时填写项目公司编号。',
  },
};

async function findPlatformStations(sql: Sql, rows: readonly FileRow[]): Promise<FileRow[]> {
  const named = rows.flatMap((row) => (row.refusal === null ? (row.platformStationNo ?? []) : []));
  const found = Map.groupBy(await listPlatformStationsByNo(sql, named), (station) => station.stationNo);
  return rows.map((row) => {
    const { platformStationNo, requested, refusal } = row;
    if (refusal !== null || platformStationNo === null) return row;
    const stations = found.get(platformStationNo) ?? [];
    if (stations.length !== 1)
      return { ...row, refusal: stationMissingOrAmbiguous(platformStationNo, stations.length) };
    return { ...row, requested: { ...requested!, platformStationId: stations[0]!.id } };
  });
}

function stationMissingOrAmbiguous(stationNo: string, count: number): RowRefusal {
  const message =
    count === 0
      ? {
          en: `We have no station ${stationNo}. Check the number.`,
          zh: `我方没有电站 ${stationNo}，请核对编码。`,
        }
      : {
          en: `We have ${count} stations ${stationNo}. Map this one in the console.`,
          zh: `我方有 ${count} 个编码为 ${stationNo} 的电站。请在控制台中单独映射。`,
        };
  return { code: count === 0 ? 'NO_SUCH_PLATFORM_STATION' : 'STATION_NOT_UNIQUE', message };
}

/** @param outcome undefined if the row was refused before its mapping was judged */
function checkedRow(
  { rowNo, partnerStationNo, platformStationNo, requested, refusal }: FileRow,
  outcome: MappingOutcome | undefined,
  known: { readonly describe: ImportCheck['describe']; readonly stationNos: ReadonlyMap<string, string> },
): ImportRow {
  const row = { rowNo, partnerStationNo };
  if (outcome === undefined || outcome.kind === 'REFUSED')
    return {
      ...row,
      requested: null,
      outcome: 'REFUSED',
      changes: null,
      refusal: outcome === undefined ? refusal : known.describe(outcome.refusal),
    };
  if (outcome.kind === 'UNCHANGED')
    return { ...row, requested: null, outcome: 'UNCHANGED', refusal: null, changes: null };
  const { before, after, kind } = outcome;
  const stationNoOf = (id: string | null) => (id === null ? null : (known.stationNos.get(id) ?? id));
  const changes: ShownChanges = Object.fromEntries(
    changedFields(before, after).map((field) => [
      field,
      field === 'platformStationId'
        ? [stationNoOf(before?.platformStationId ?? null), platformStationNo]
        : [before?.[field] ?? null, after[field]],
    ]),
  );
  return {
    ...row,
    // With `seenTime`, the import refuses the row if the mapping changes after this check.
    requested: { ...requested!, seenTime: before?.updateTime ?? null },
    outcome: kind,
    refusal: null,
    changes,
  };
}
