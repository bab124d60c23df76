/** Imports of one partner's station mappings, for programs that want the check's result in the answer to the upload. */

import { z } from 'zod';
import { checkAtOnce } from '../../actions/imports/import-at-once.ts';
import { KINDS } from '../../actions/imports/kinds.ts';
import { noSuchImport } from '../../actions/imports/refusals.ts';
import { startImport } from '../../actions/imports/request-import.ts';
import { noSuchPartner } from '../../actions/ledger/refusals.ts';
import { ROW_OUTCOMES, type ShownChanges } from '../../domain/imports/import.ts';
import { CHECKED_STATES } from '../../domain/imports/import-state.ts';
import { IMPORT_STATE_WORDS, ROW_OUTCOME_WORDS } from '../../domain/imports/import-words.ts';
import type { Db } from '../../store/db.ts';
import { listImports, type ShownImport } from '../../store/imports/import-lists.ts';
import { findPartner } from '../../store/partners/partners.ts';
import { count, id, namedSchema, partnerName, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { OUTCOME_COLUMN, ROW_FILTERS, ROW_NO_COLUMN, readRows } from '../imports/import-rows.ts';
import { getImport, sharedFields, sharedView } from '../imports/import-view.ts';
import { fileOf } from '../imports/imports.ts';
import { readIdCursor } from '../list-parameters.ts';
import { reasonForAudit } from '../reason-body.ts';
import { readPathId } from '../refusals.ts';
import { type Answer, command, list, show, upload } from '../route.ts';

/** The answer must come before a client gives up. */
const ROWS_MAX = 25_000;

const mappingImport = namedSchema(
  'StationMappingImport',
  z.strictObject({
    id,
    partnerOrgId: id,
    partnerName,
    state: z.enum(CHECKED_STATES).meta({ description: 'CHECKED: nothing has been changed yet.' }),
    ...sharedFields,
  }),
);

function viewOf(one: ShownImport): Answer<typeof mappingImport> {
  const state = CHECKED_STATES.find((known) => known === one.state);
  if (one.kind !== 'mappings' || one.isComplete === 0 || state === undefined) throw noSuchImport(one.id);
  return { ...sharedView(one), partnerOrgId: one.partnerOrgId, state };
}

async function getView(db: Db, pathId: string): Promise<Answer<typeof mappingImport>> {
  return viewOf(await getImport(db, pathId));
}

const check = upload('POST /partners/{partnerOrgId}/station-mappings/imports', {
  role: 'operator',
  id: 'checkMappingImport',
  successor: 'POST /imports',
  summary: 'Check a file of station mappings; nothing is changed before the import is started',
  status: 201,
  answer: mappingImport,
  async run({ store }, _query, { path, request, operator }) {
    const partner = readPathId(path.partnerOrgId, noSuchPartner);
    if ((await findPartner(store, partner)) === null) throw noSuchPartner(partner);
    const file = { kind: KINDS.mappings, partner, order: null, fileName: null, content: fileOf(request) };
    return getView(store, await checkAtOnce(store, { ...file, importer: operator }, { rowsMax: ROWS_MAX }));
  },
});

const listAll = list('GET /station-mapping-imports', {
  id: 'listMappingImports',
  successor: 'GET /imports',
  summary: 'List imports of station mappings, newest first',
  filters: { partnerOrgId: filter.partnerOrgId },
  item: mappingImport,
  pageName: 'StationMappingImports',
  file: {
    name: { en: 'station-mapping-imports', zh: '电站映射导入' },
    columns: ['id', 'partnerName', 'createTime', 'state'],
    words: { state: IMPORT_STATE_WORDS },
  },
  async read({ store }, { partnerOrgId }, { cursor, limit }) {
    const wanted = { kind: 'mappings', partnerOrgId, onlyChecked: true } as const;
    const { items, nextCursor } = await listImports(store, wanted, { beforeId: readIdCursor(cursor), limit });
    return { items: items.map(viewOf), nextCursor };
  },
});

const showOne = show('GET /station-mapping-imports/{id}', {
  id: 'showMappingImport',
  successor: 'GET /imports/{id}',
  summary: 'Show the progress of an import of station mappings',
  answer: mappingImport,
  read: ({ store }, { path }) => getView(store, path.id),
});

/** `[old value, new value]`. It is left out if the field does not change. */
const beforeAndAfter = z.tuple([text.nullable(), text.nullable()]).optional();

const listRows = list('GET /station-mapping-imports/{id}/rows', {
  id: 'listMappingImportRows',
  successor: 'GET /imports/{id}/rows',
  summary: 'List the receipts of an import, one for each row of the file',
  filters: ROW_FILTERS,
  item: namedSchema(
    'StationMappingImportRow',
    z.strictObject({
      rowNo: count.meta({ description: 'The row number in the file, from 1.' }),
      partnerStationNo: text.nullable(),
      outcome: z.enum(ROW_OUTCOMES),
      /** False: the row is still to be saved, so `outcome` is only expected. */
      isDone: z.boolean(),
      code: text.nullable().meta({ description: 'Why the row is refused.' }),
      message: text.nullable(),
      changes: z
        .strictObject({
          partnerStationId: beforeAndAfter,
          platformStationId: beforeAndAfter,
          projectCompanyId: beforeAndAfter,
          projectCompanyName: beforeAndAfter,
          activeFromMonth: beforeAndAfter,
          activeToMonth: beforeAndAfter,
          absentMonths: beforeAndAfter,
          partnerStationNo: beforeAndAfter,
          changeFromMonth: beforeAndAfter,
          movedMonths: beforeAndAfter,
          keptMonths: beforeAndAfter,
          overlapReason: beforeAndAfter,
          paymentCycle: beforeAndAfter,
          openingBalance: beforeAndAfter,
        })
        .nullable()
        .meta({
          description:
            'The old and the new value of each changed field. `platformStationId` shows station numbers.',
        }),
    }),
  ),
  pageName: 'StationMappingImportRows',
  file: {
    name: { en: 'station-mapping-import', zh: '电站映射导入结果' },
    columns: [ROW_NO_COLUMN, 'partnerStationNo', OUTCOME_COLUMN, 'message'],
    words: { outcome: ROW_OUTCOME_WORDS },
  },
  async read({ store }, given, page, { path, language }) {
    const stored = await getImport(store, path.id);
    // Refuses an import of another kind.
    viewOf(stored);
    const { items, nextCursor } = await readRows(store, stored, given, page, language);
    return {
      items: items.map(
        ({ sheet: _s, amount: _a, cells: _c, written: _w, receiptNo: _r, changes, ...row }) => ({
          ...row,
          changes: changes === null ? null : asMappingChanges(changes),
        }),
      ),
      nextCursor,
    };
  },
});

/** These routes show our station's number under the name of its id. */
function asMappingChanges({ platformStationNo, ...others }: ShownChanges): ShownChanges {
  return platformStationNo === undefined ? others : { ...others, platformStationId: platformStationNo };
}

const start = command('POST /station-mapping-imports/{id}/start', {
  role: 'operator',
  id: 'startMappingImport',
  successor: 'POST /imports/{id}/start',
  summary: 'Start an import that was checked',
  status: 202,
  body: z.strictObject({ reason: reasonForAudit }),
  answer: mappingImport,
  async run({ store }, { reason }, { path, operator }) {
    const { id: importId } = await getView(store, path.id);
    await startImport(store, { importId, importer: operator, reason });
    return getView(store, importId);
  },
});

export const MAPPING_IMPORT_ROUTES = [check, listAll, showOne, listRows, start] as const;
