/** Looks up API keys by their hash, to authenticate the requests of partners (ING-1). */

import type { Db } from '../db.ts';
import { PartnerCredentialTable, PartnerTable } from '../entities/partner.ts';
import { AS, alias, type Picked, pick, sql } from '../statement.ts';

const c = alias(PartnerCredentialTable, 'c');
const p = alias(PartnerTable, 'p');

/** The partner that a key belongs to, and the database's time of the lookup. */
export interface CredentialOwner
  extends Picked<typeof c, 'keyHash' | 'signing'>,
    Picked<typeof p, 'partnerOrgId' | 'orgCode' | 'basisChanges' | 'paymentCycle' | 'cycleMonth'> {
  readonly credentialId: string;
  /** Encrypted, as it is stored. */
  readonly signingSecret: string | null;
  /** Whether each bill that the partner pushes must have a `dataVersion`. */
  readonly versioned: boolean;
  /** Milliseconds since 1970 by the database's clock. */
  readonly nowMs: number;
}

/** @param keyHash lower-case hex SHA-256 of the key; @returns null for a key that is unknown or revoked */
export async function findCredentialOwner(db: Db, keyHash: string): Promise<CredentialOwner | null> {
  return (await listCredentialOwners(db, [keyHash]))[0] ?? null;
}

/** Returns only the keys that are known and not revoked. */
export async function listCredentialOwners(db: Db, keyHashes: readonly string[]): Promise<CredentialOwner[]> {
  const rows = await db.many(
    sql`SELECT ${c.id.as('credentialId')}, ${pick(c, 'keyHash', 'signing', 'signingSecret')},
            ${pick(p, 'partnerOrgId', 'orgCode', 'versioned', 'basisChanges', 'paymentCycle', 'cycleMonth')},
            CAST(UNIX_TIMESTAMP(NOW(3)) * 1000 AS SIGNED) ${AS.text('nowMs')}
       FROM ${c} JOIN ${p} ON ${p.partnerOrgId} = ${c.partnerOrgId}
      WHERE ${c.keyHash} IN (${keyHashes}) AND ${c.revokedAt} IS NULL`,
  );
  return rows.map((row) => ({ ...row, versioned: Number(row.versioned) === 1, nowMs: Number(row.nowMs) }));
}
