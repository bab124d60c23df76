/**
 * The former numbers of partners' stations (NUM-1). Mapping and partner's account have the present number, so a station
 * that always had this number has no row here. Rows change only under the guards of both numbers.
 */
import { id, month, text } from './columns.ts';
import { defineTable } from './define-table.ts';

export const NumberChangeTable = defineTable({
  name: 'NumberChange',
  tableName: 'number_change',
  indexes: [
    { name: 'idx_number_change_mapping', properties: ['stationMappingId', 'fromMonth'] },
    { name: 'idx_number_change_no', properties: ['formerNo'] },
  ],
  properties: {
    id: id().primary(),
    stationMappingId: id(),
    formerNo: text(64),
    /** The first month of the next number. Null: the former number was a mistake, and holds in no month. */
    fromMonth: month().strictNullable(),
  },
});
