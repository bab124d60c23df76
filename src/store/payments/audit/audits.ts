/** The results of a version's audit, and the partner's named approvers (AUD-2, AUD-4). */
import type { Db } from '../../db.ts';
import { OrderAudit } from '../../entities/order-audit.ts';
import { PartnerTable } from '../../entities/partner.ts';
import { alias, insertInto, pick, type RowOf, sql } from '../../statement.ts';

const audit = alias(OrderAudit, 'a');
const partner = alias(PartnerTable, 'p');

const AUDIT = pick(audit, 'auditNo', 'actor', 'result', 'factCount', 'reasons', 'exclusions', 'createTime');
export type StoredAudit = RowOf<typeof AUDIT>;

/** Oldest first. */
export function listAudits(db: Db, versionId: string): Promise<StoredAudit[]> {
  return db.many(
    sql`SELECT ${AUDIT} FROM ${audit} WHERE ${audit.paymentOrderVersionId} = ${versionId} ORDER BY ${audit.auditNo}`,
  );
}

/** The caller has locked the order. */
export async function insertAudit(
  db: Db,
  paymentOrderVersionId: string,
  given: Omit<StoredAudit, 'createTime'>,
): Promise<void> {
  const [reasons, exclusions] = [JSON.stringify(given.reasons), JSON.stringify(given.exclusions)];
  await db.changeExactly(
    1,
    'storing an audit',
    insertInto(OrderAudit, { ...given, paymentOrderVersionId, reasons, exclusions }),
  );
}

export async function listApprovers(db: Db, partnerOrgId: string): Promise<readonly string[]> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(partner, 'approvers')} FROM ${partner} WHERE ${partner.partnerOrgId} = ${partnerOrgId}`,
  );
  return found?.approvers ?? [];
}
