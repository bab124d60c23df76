/** Finds the bills whose rent may belong to another owner than the order pays. */
import { FileImport } from '../../entities/import.ts';
import { ImportDifference } from '../../entities/import-difference.ts';
import { OrderBillNames } from '../../entities/payment-list.ts';
import { OwnerChange } from '../../entities/station-history.ts';
import { IS_WAITING } from '../../imports/waiting-differences.ts';
import { alias, is, sql } from '../../statement.ts';
import { ownerIdOf } from '../../stations/periods.ts';
import { memberText } from '../../text-in-sql.ts';
import { auditedBill, type Finder } from './finder.ts';

const d = alias(ImportDifference, 'import_diff');
const names = alias(OrderBillNames, 'ordered_names');
const sale = alias(OwnerChange, 'sale');
const upload = alias(FileImport, 'upload');

/** An uploaded ledger names another owner for the bill's roof, and nobody has answered that yet (IMP-33). */
export const UNREVIEWED_OWNER: Finder = {
  reason: 'OWNER_IN_DOUBT',
  cause: 'LEDGER_OWNER',
  fact: sql`LEFT(${d.valueDigest}, 16)`,
  was: sql`LEFT(${memberText(d.shown, 'before.zh')}, 64)`,
  now: sql`LEFT(${memberText(d.shown, 'after.zh')}, 64)`,
  actor: upload.createdBy,
  joins: sql`STRAIGHT_JOIN ${d.by('idx_import_difference_settled')} ON ${d.platformStationId} = ${auditedBill.platformStationId}
      AND ${is(d.field, 'householdName')} AND ${IS_WAITING}
    STRAIGHT_JOIN ${upload.by('PRIMARY')} ON ${upload.id} = ${d.importId}`,
  rare: {
    key: 'platformStationId',
    column: d.platformStationId,
    from: () => sql`${d.by('idx_import_difference_settled')} WHERE ${d.settledBy} IS NULL`,
  },
};

const OWNER_OF_MONTH = ownerIdOf(auditedBill.platformStationId, auditedBill.billYearMonth);

/** The order keeps its recipient (HIS-3), although a sale has given the month to another owner since the submit (AUD-9). */
export const SOLD_SINCE_SUBMIT: Finder = {
  reason: 'OWNER_IN_DOUBT',
  cause: 'SOLD_SINCE_SUBMIT',
  fact: OWNER_OF_MONTH,
  was: names.householdName,
  joins: sql`STRAIGHT_JOIN ${names.by('PRIMARY')} ON ${names.orderBillId} = ${auditedBill.id}
    AND ${names.ownerId} <> ${OWNER_OF_MONTH}`,
  rare: { key: 'platformStationId', column: sale.platformStationId, from: () => sql`${sale}` },
};
