/** An uploaded ledger names another owner for the bill's roof, and nobody has answered that yet (IMP-33). */
import { FileImport } from '../../entities/import.ts';
import { ImportDifference } from '../../entities/import-difference.ts';
import { IS_WAITING } from '../../imports/waiting-differences.ts';
import { alias, is, sql } from '../../statement.ts';
import { memberText } from '../../text-in-sql.ts';
import { auditedBill, type Finder } from './finder.ts';

const d = alias(ImportDifference, 'import_diff');
const upload = alias(FileImport, 'upload');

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
