/** Reads partners for operators. To change a partner, lock it: `tx.lock(Partner, partnerOrgId)`. */

import type { Db } from '../db.ts';
import { type Caps, type Partner, PartnerTable } from '../entities/partner.ts';
import { generateIds } from '../installation/generated-ids.ts';
import { alias, pick, sql } from '../statement.ts';
import { type Pause, pauseColumns, type StoredPause, toPause } from '../tasks/pauses.ts';
import type { Transaction } from '../transaction.ts';

export interface PartnerRow
  extends Readonly<
    Pick<
      Partner,
      | 'partnerOrgId'
      | 'orgCode'
      | 'name'
      | 'paymentFlow'
      | 'tolerance'
      | 'autoVerifyUpTo'
      | 'basisChanges'
      | 'paymentCycle'
      | 'roundingAllowance'
    >
  > {
  /** Null: the partner is not paused. */
  readonly pause: Pause | null;
  /** Whether each bill that the partner pushes must have a `dataVersion`. */
  readonly versioned: boolean;
  readonly keepsVerdicts: boolean;
  readonly comparesDeductions: boolean;
  readonly paysToPayees: boolean;
  /** The partner's number of slots, for the stages where it differs from the default. */
  readonly caps: Caps;
  readonly createTime: string;
  readonly updateTime: string;
}

/** The row as a SELECT returns it. */
export interface StoredPartner
  extends Omit<
      PartnerRow,
      'pause' | 'versioned' | 'keepsVerdicts' | 'comparesDeductions' | 'paysToPayees' | 'caps'
    >,
    StoredPause {
  readonly versioned: number;
  readonly keepsVerdicts: number;
  readonly comparesDeductions: number;
  readonly paysToPayees: number;
  readonly caps: Caps | null;
}

const p = alias(PartnerTable, 'p');

export async function findPartner(db: Db, partnerOrgId: string): Promise<PartnerRow | null> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(p, 'partnerOrgId', 'orgCode', 'name', 'paymentFlow', 'versioned', 'tolerance', 'caps')},
               ${pick(p, 'basisChanges', 'paymentCycle', 'paysToPayees', 'comparesDeductions')},
               ${pick(p, 'keepsVerdicts', 'autoVerifyUpTo', 'roundingAllowance', 'createTime', 'updateTime')}, ${pauseColumns(p)}
          FROM ${p} WHERE ${p.partnerOrgId} = ${partnerOrgId}`,
  );
  return found === null ? null : toPartner(found);
}

export async function generatePartnerId(tx: Transaction): Promise<string> {
  const [id] = await generateIds(tx, { table: p, id: p.partnerOrgId }, 1);
  return id!;
}

export function toPartner(stored: StoredPartner): PartnerRow {
  const { pausedSince, pausedBy, pauseReason, ...partner } = stored;
  return {
    ...partner,
    pause: toPause({ pausedSince, pausedBy, pauseReason }),
    versioned: stored.versioned === 1,
    keepsVerdicts: stored.keepsVerdicts === 1,
    comparesDeductions: stored.comparesDeductions === 1,
    paysToPayees: stored.paysToPayees === 1,
    caps: stored.caps ?? {},
  };
}
