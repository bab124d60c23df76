/** Former values for the undo of an import, and the records of withdrawn bills (UND). */
import { digest, flag, id, instant, json, month, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/** Written in the transaction of the change, and deleted in that of its undoing. */
export const ImportChange = defineTable({
  name: 'ImportChange',
  tableName: 'import_change',
  properties: {
    importId: id().primary(),
    /** The key of the bill, station or mapping. */
    subject: text(64).primary(),
    /** Names the subject for people, by the columns of the import's kind. */
    cells: json(),
    /** Null: the import has created it. */
    former: json().nullable(),
    written: json(),
  },
});

/** A verdict that an import may have ended. It holds again when an undo has brought back both sides. */
export const FormerVerdict = defineTable({
  name: 'FormerVerdict',
  tableName: 'former_verdict',
  indexes: [{ name: 'idx_former_verdict_import', properties: ['importId'] }],
  properties: {
    partnerBillId: id().primary(),
    sides: digest().primary(),
    importId: id(),
    partnerQueryStatus: text(16),
    verifiedByRule: flag(),
    unqualifiedFlag: flag(),
    unqualifiedReason: text(255).nullable(),
    lastUnqualifiedTime: instant().nullable(),
  },
});

/** The next bill of the month takes over these values. So a withdrawal hides no rejection, and a late payment finds its bill. */
export const WithdrawnBill = defineTable({
  name: 'WithdrawnBill',
  tableName: 'withdrawn_bill',
  uniques: [{ name: 'uk_withdrawn_bill', properties: ['customerAccountId', 'billYearMonth'] }],
  indexes: [{ name: 'idx_withdrawn_station', properties: ['partnerOrgId', 'partnerStationNo'] }],
  properties: {
    id: id().primary().autoincrement(false),
    customerAccountId: id(),
    /** Both are set when the account is deleted with its mapping. The number's next account takes over its id. */
    partnerOrgId: id().nullable(),
    partnerStationNo: text(64).nullable(),
    billYearMonth: month(),
    rejectedBy: text(8).nullable(),
    rejectedTime: instant().nullable(),
    rejectedReason: text(255).nullable(),
    createTime: instant(),
  },
});
