/**
 * Imports of station mappings: a file with a partner's stations, and the result of each row.
 *
 * An import has two steps. The upload checks the file and stores its rows. After a user has started the import, a task
 * saves the mappings.
 */
import { defineEntity, p } from '@mikro-orm/core';
import { createdAt, flag, id, instant, json, text } from './columns.ts';

export const MappingImport = defineEntity({
  name: 'MappingImport',
  tableName: 'mapping_import',
  properties: {
    id: id().primary(),
    partnerOrgId: id(),
    /** 1: all rows are stored. Until then the import is not shown. */
    isComplete: flag(),
    /** The headings of the file's columns that the import does not use. */
    ignoredHeadings: json(),
    createdBy: text(80),
    createTime: createdAt(),
    /** Null: the file was only checked. */
    startedBy: text(80).nullable(),
    startTime: instant().nullable(),
    /** Why the user started the import. */
    reason: text(500).nullable(),
  },
});

export const MappingImportRow = defineEntity({
  name: 'MappingImportRow',
  tableName: 'mapping_import_row',
  indexes: [{ name: 'idx_import_row_outcome', properties: ['importId', 'outcome', 'isDone', 'rowNo'] }],
  properties: {
    importId: id().primary(),
    /** The number of the row in the spreadsheet. */
    rowNo: p.integer().unsigned().primary(),
    partnerStationNo: text(64).nullable(),
    /** The station mapping that the row requests. Null: the row could not be read. */
    requested: json().nullable(),
    /** CREATED, CHANGED, UNCHANGED or REFUSED. Until `isDone` is 1, this is the result that the check expects. */
    outcome: text(16),
    isDone: flag(),
    /** Why the row was refused. */
    code: text(40).nullable(),
    message: text(1000).nullable(),
    messageZh: text(1000).nullable(),
    /** For each changed field: the value before and after. */
    changes: json().nullable(),
  },
});
