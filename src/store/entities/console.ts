/** Notes about stations, and lists of station numbers that people have pasted into a filter. */
import { p } from '@mikro-orm/core';
import { createdAt, id, json, month, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/** A note about one month of a station. */
export const StationNote = defineTable({
  name: 'StationNote',
  tableName: 'station_note',
  indexes: [{ name: 'idx_note_station_month', properties: ['stationMappingId', 'billYearMonth', 'id'] }],
  properties: {
    id: id().primary(),
    stationMappingId: id(),
    billYearMonth: month(),
    noteText: text(1000),
    author: text(80),
    createTime: createdAt(),
  },
});

/** A pasted list of station numbers. It is stored so that a link to the filtered list can be shared. */
export const StationSelection = defineTable({
  name: 'StationSelection',
  tableName: 'station_selection',
  properties: {
    id: id().primary(),
    /** How many numbers were pasted. */
    numberCount: p.integer(),
    /** The pasted numbers for which no station was found. */
    unknownNumbers: json(),
    createdBy: text(80),
    createTime: createdAt(),
  },
});

/** A station that was found for one of the pasted numbers. */
export const StationSelectionItem = defineTable({
  name: 'StationSelectionItem',
  tableName: 'station_selection_item',
  properties: { selectionId: id().primary(), stationMappingId: id().primary() },
});
