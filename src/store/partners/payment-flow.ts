/** Statements for a change of who pays a partner's households (FLW-1, FLW-3). */
import type { Db } from '../db.ts';
import { OperationAudit } from '../entities/engine.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { AS, alias, is, pick, sql } from '../statement.ts';
import { memberText } from '../text-in-sql.ts';

const audit = alias(OperationAudit, 'a');
const mapping = alias(StationMappingTable, 'm');

const BEFORE = memberText(audit.beforeState, 'paymentFlow');
const AFTER = memberText(audit.afterState, 'paymentFlow');

/**
 * The last time that we began to pay after the partner had paid itself. Only the audit log has it. A partner gets
 * other entries every month, so the entries are found by their action.
 */
export async function findTakeover(db: Db, partnerOrgId: string) {
  const changes = await db.many(
    sql`SELECT ${pick(audit, 'id', 'actor', 'reason', 'createTime')}, ${BEFORE} ${AS.textOrNull('was')}, ${AFTER} ${AS.textOrNull('now')}
          FROM ${audit.by('idx_audit_action')}
         WHERE ${audit.target} = ${partnerOrgId} AND ${is(audit.action, 'PARTNER_CHANGE')} AND ${BEFORE} <> ${AFTER}
         ORDER BY ${audit.id}`,
  );
  const ended = changes.findLastIndex(({ was }) => was === 'DISABLED');
  // The setting may have been undecided in between.
  return ended < 0 ? null : (changes.slice(ended).find(({ now }) => now === 'ENABLED') ?? null);
}

export async function listStationsOfPartner(db: Db, partnerOrgId: string): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${mapping.platformStationId} ${AS.text('stationId')} FROM ${mapping.by('uk_mapping_partner_platform')}
         WHERE ${mapping.partnerOrgId} = ${partnerOrgId} AND ${mapping.platformStationId} IS NOT NULL`,
  );
  return rows.map(({ stationId }) => stationId);
}
