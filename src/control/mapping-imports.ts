/**
 * /admin/api/v1/station-mapping-imports: imports many station mappings from a CSV or XLSX file. The upload only checks
 * the file and stores a receipt for each row. No mapping changes before the import is started.
 */

import type { RequestHandler } from 'express';
import { z } from 'zod';
import type { MappingRefusal } from '../domain/judge-mapping.ts';
import type { RowRefusal } from '../domain/mapping-import.ts';
import { OVERLAP_REASON_MAX } from '../domain/station-mapping.ts';
import { STATION_NO_LENGTH_MAX } from '../domain/stations/station.ts';
import { joinTexts } from '../domain/text.ts';
import { IMPORT_STATE_WORDS, ROW_OUTCOME_WORDS } from '../domain/words/mapping-import.ts';
import { readRowCursor } from '../http/query.ts';
import { noSuchPartner } from '../ledger/refusals.ts';
import { checkImport, type FileRow } from '../mappings/check-import.ts';
import { noSuchImport, startMappingImport } from '../mappings/start-import.ts';
import { instantOrNull, isoInstant } from '../store/instant.ts';
import { listImportRows, listImports, showImport } from '../store/lists/mapping-imports.ts';
import {
  completeImport,
  findImport,
  insertImport,
  insertImportRows,
  removeOldImports,
} from '../store/partners/mapping-imports.ts';
import { findPartner, type PartnerRow } from '../store/partners/partners.ts';
import type { Sql } from '../store/sql.ts';
import type { Store } from '../store/transaction.ts';
import type { Engine } from '../tasks/engine.ts';
import { operatorName } from './authenticate.ts';
import { type ExportColumn, headingOf } from './export/headings.ts';
import { FILTERS } from './filters.ts';
import { readIdCursor } from './list-parameters.ts';
import { mapInPieces } from './map-in-pieces.ts';
import { stationMappingBody } from './put-station-mapping.ts';
import { readBody } from './read-body.ts';
import { readTableFile, type TableColumns, type TableRow } from './read-table-file.ts';
import { reasonForAudit } from './reason-body.ts';
import { readPathId } from './refusals.ts';
import { faultsOf } from './schema-texts.ts';
import { serveList } from './serve-list.ts';

const ROWS_MAX = 25_000;

/** The columns of the exported list, so that a download can be corrected and uploaded. Empty cells change nothing. */
const COLUMNS = {
  partnerName: { kind: 'text' },
  partnerStationNo: { kind: 'text', required: true },
  partnerStationId: { kind: 'text' },
  platformStationNo: { kind: 'text' },
  projectCompanyId: { kind: 'text' },
  projectCompanyName: { kind: 'text' },
  activeFromMonth: { kind: 'month' },
  activeToMonth: { kind: 'month' },
  overlapReason: { kind: 'text' },
} satisfies TableColumns;

type Column = keyof typeof COLUMNS;

export function checkMappingImport(store: Store): RequestHandler<{ partnerOrgId: string }> {
  return async (request, response) => {
    const partnerOrgId = readPathId(request.params.partnerOrgId, noSuchPartner);
    const partner = await findPartner(store, partnerOrgId);
    if (partner === null) throw noSuchPartner(partnerOrgId);
    const { rows, ignoredHeadings } = await readTableFile(request.body, {
      columns: COLUMNS,
      rowsMax: ROWS_MAX,
    });
    const createdBy = operatorName(request);
    const importId = await insertImport(store, { partnerOrgId, ignoredHeadings, createdBy });
    // Like `rows.map`, but lets other requests run in between.
    const requests = await mapInPieces(rows, (row) => readRow(partner, row));
    // `checkImport` compares the rows with the stored mappings, and yields their receipts in groups.
    const check = { partnerOrgId, rows: requests, describe: toRowRefusal };
    for await (const checked of checkImport(store, check)) await insertImportRows(store, importId, checked);
    // The receipts were stored in several statements. Only now does the import become visible.
    await completeImport(store, importId);
    await removeOldImports(store);
    response.status(201).json(importView(await getImport(store, importId)));
  };
}

/** Turns a row of the file into a requested change, or a refusal. It uses the schema of a single change. */
function readRow(partner: PartnerRow, { rowNo, cells, faults }: TableRow<Column>): FileRow {
  const { partnerName, platformStationNo, overlapReason, ...fields } = cells;
  const row = { rowNo, partnerStationNo: cells.partnerStationNo, platformStationNo };
  const refuse = (code: string, message: RowRefusal['message']): FileRow => ({
    ...row,
    partnerStationNo: row.partnerStationNo?.slice(0, STATION_NO_LENGTH_MAX) ?? null,
    requested: null,
    refusal: { code, message },
  });
  if (faults.length > 0) return refuse('INVALID_FIELD', joinTexts(faults.map((fault) => fault.message)));
  if (partnerName !== null && !matchesPartner(partner, partnerName))
    return refuse('OTHER_PARTNER', otherPartner(partnerName));
  const body = { ...withoutNulls(fields), partnerOrgId: partner.partnerOrgId };
  const parsed = stationMappingBody.safeParse(body);
  if (!parsed.success)
    return refuse(
      'INVALID_FIELD',
      joinTexts(
        faultsOf(stationMappingBody, body, parsed.error).map(({ path, text }) => withHeading(path[0], text)),
      ),
    );
  // The schema has three fields that a row of a file does not set.
  const { partnerOrgId: _partner, allowOverlap: _overlap, householdName: _name, ...requested } = parsed.data;
  // A reason in this column allows months that overlap another partner's mapping of the same platform station.
  const overlap =
    overlapReason === null ? {} : { overlapAllowedBecause: overlapReason.slice(0, OVERLAP_REASON_MAX) };
  return {
    ...row,
    partnerStationNo: requested.partnerStationNo,
    requested: { ...requested, ...overlap },
    refusal: null,
  };
}

function withoutNulls(fields: Readonly<Record<string, string | null>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(fields).filter((entry): entry is [string, string] => entry[1] !== null),
  );
}

function matchesPartner({ partnerOrgId, orgCode, name }: PartnerRow, nameInFile: string): boolean {
  return [partnerOrgId, orgCode, name].includes(nameInFile);
}

function otherPartner(name: string) {
  return {
    en: `This station belongs to another partner: ${name}. Import it there.`,
    zh: `该电站属于其他合作方：${name}。请在该合作方处导入。`,
  };
}

/** Puts the heading of the column before a text such as "must not be blank". */
function withHeading(field: PropertyKey | undefined, text: RowRefusal['message']): RowRefusal['message'] {
  const column = field as ExportColumn;
  return { en: `${headingOf(column, 'en')} ${text.en}`, zh: `“${headingOf(column, 'zh')}”${text.zh}` };
}

/** Names missing fields by the headings of the file. */
function toRowRefusal({ code, fault, members }: MappingRefusal): RowRefusal {
  if (code !== 'FIELDS_MISSING') return { code, message: fault };
  const missing = members!.missing as readonly ExportColumn[];
  const message = {
    en: `This station is new and also needs: ${missing.map((column) => headingOf(column, 'en')).join(', ')}.`,
    zh: `该电站是新电站，还需填写：${missing.map((column) => headingOf(column, 'zh')).join('、')}。`,
  };
  return { code, message };
}

export function listMappingImports(db: Sql): RequestHandler {
  return serveList(db, {
    name: 'station-mapping-imports',
    filters: FILTERS.mappingImports,
    columns: ['id', 'partnerName', 'createTime', 'state'],
    words: { state: IMPORT_STATE_WORDS },
    read: async ({ partnerOrgId }, { cursor, limit }) => {
      const { items, nextCursor } = await listImports(db, partnerOrgId, {
        beforeId: readIdCursor(cursor),
        limit,
      });
      return { items: items.map(importView), nextCursor };
    },
  });
}

export function showMappingImport(db: Sql): RequestHandler<{ id: string }> {
  return async (request, response) => {
    response.json(importView(await getImport(db, readPathId(request.params.id, noSuchImport))));
  };
}

type ShownImport = NonNullable<Awaited<ReturnType<typeof showImport>>>;

async function getImport(db: Sql, id: string): Promise<ShownImport> {
  const mappingImport = await showImport(db, id);
  if (mappingImport === null) throw noSuchImport(id);
  return mappingImport;
}

function importView(mappingImport: ShownImport) {
  return {
    ...mappingImport,
    createTime: isoInstant(mappingImport.createTime),
    startTime: instantOrNull(mappingImport.startTime),
  };
}

export function listMappingImportRows(db: Sql): RequestHandler<{ id: string }> {
  return serveList(db, {
    name: 'station-mapping-import',
    filters: FILTERS.mappingImportRows,
    columns: ['rowNo', 'partnerStationNo', 'outcome', 'message'],
    words: { outcome: ROW_OUTCOME_WORDS },
    read: async (given, { cursor, limit }, request, language) => {
      const importId = readPathId(String(request.params.id), noSuchImport);
      if ((await findImport(db, importId)) === null) throw noSuchImport(importId);
      // One row more than the limit shows whether there is a next page.
      const page = { afterRowNo: readRowCursor(cursor), limit: limit + 1 };
      const rows = await listImportRows(db, { importId, ...given }, page);
      const items = rows.slice(0, limit).map(({ message, messageZh, isDone, ...row }) => ({
        ...row,
        isDone: isDone === 1,
        message: language === 'zh' ? messageZh : message,
      }));
      return { items, nextCursor: rows.length > limit ? String(items.at(-1)!.rowNo) : null };
    },
  });
}

export const startImportBody = z.strictObject({ reason: reasonForAudit });

export function startMappingImportRoute({ store }: Engine): RequestHandler<{ id: string }> {
  return async (request, response) => {
    const body = readBody(request, startImportBody);
    const importId = readPathId(request.params.id, noSuchImport);
    await startMappingImport(store, { importId, actor: operatorName(request), ...body });
    response.status(202).json(importView(await getImport(store, importId)));
  };
}
