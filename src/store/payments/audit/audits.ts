/** The results of a version's audit, the partner's named approvers, and its audited terms (AUD-2, AUD-4, AUD-6). */
import type { Terms } from '../../../domain/payments/audit/questions.ts';
import type { Db } from '../../db.ts';
import { AuditedTerms, OrderAudit } from '../../entities/order-audit.ts';
import { PartnerTable } from '../../entities/partner.ts';
import { alias, insertInto, outerAlias, pick, type RowOf, sql } from '../../statement.ts';

const audit = alias(OrderAudit, 'a');
const audited = outerAlias(AuditedTerms, 'audited');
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

/** `audited` is null before the partner's first approved audit. */
export async function readTerms(
  db: Db,
  partnerOrgId: string,
): Promise<Record<'present' | 'audited', Terms | null>> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(partner, 'tolerance', 'roundingAllowance', 'autoVerifyUpTo', 'paymentCycle', 'basisChanges')},
               ${pick(partner, 'keepsVerdicts', 'comparesDeductions', 'paysToPayees')}, ${pick(audited, 'terms')}
          FROM ${partner} LEFT JOIN ${audited} ON ${audited.partnerOrgId} = ${partner.partnerOrgId}
         WHERE ${partner.partnerOrgId} = ${partnerOrgId}`,
  );
  if (found === null) return { present: null, audited: null };
  const { terms, ...present } = found;
  return { present, audited: terms };
}

export async function saveAuditedTerms(db: Db, partnerOrgId: string, present: Terms): Promise<void> {
  const terms = JSON.stringify(present);
  await db.change(
    sql`${insertInto(AuditedTerms, { partnerOrgId, terms })} ON DUPLICATE KEY UPDATE ${alias(AuditedTerms).terms} = ${terms}`,
  );
}
