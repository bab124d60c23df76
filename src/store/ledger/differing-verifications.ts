/**
 * Bills that are verified despite a difference (VER-3). Whether a bill is one of them follows from its verdict and its
 * difference alone. The table only adds who has decided so, and why.
 */

import { DIFFERING_STATUSES } from '../../domain/ledger/difference.ts';
import type { PaymentBasis } from '../../domain/ledger/payment-terms.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { DifferingVerification } from '../entities/differing-bill.ts';
import { PartnerBill } from '../entities/income.ts';
import { instantOrNull } from '../instant.ts';
import { alias, insertInto, is, outerAlias, pick, type RowOf, sql } from '../statement.ts';
import { DIFFERENCE_AMOUNTS, joinDifferenceOfBill } from './difference-of-bill.ts';

const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const stored = alias(DifferingVerification);
const verification = outerAlias(DifferingVerification, 'v');

export const VERIFIER = ['verifiedBy', 'verifiedTime', 'reason'] as const;
const COLUMNS = sql`${pick(difference, 'status', ...DIFFERENCE_AMOUNTS)}, ${pick(verification, ...VERIFIER)}`;

export type VerifiedDespite = RowOf<typeof COLUMNS>;

/** The caller holds the guards of the bills' stations. */
export async function saveDifferingVerifications(
  db: Db,
  verifiedBy: string,
  bills: readonly { readonly partnerBillId: string; readonly reason: string | null }[],
): Promise<void> {
  if (bills.length === 0) return;
  const ids = bills.map(({ partnerBillId }) => partnerBillId);
  await db.change(sql`DELETE FROM ${stored} WHERE ${stored.partnerBillId} IN (${ids})`);
  await db.changeExactly(
    bills.length,
    'keeping verifications of differing bills',
    insertInto(
      DifferingVerification,
      bills.map(({ partnerBillId, reason }) => ({
        partnerBillId,
        verifiedBy,
        verifiedTime: sql`NOW(3)`,
        reason,
      })),
    ),
  );
}

/** @returns those of the bills that are verified despite a difference, by id */
export async function readVerifiedDespite(
  db: Db,
  billIds: readonly string[],
): Promise<Map<string, VerifiedDespite>> {
  if (billIds.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${pick(bill, 'id', 'paymentBasis')}, ${COLUMNS} FROM ${bill.by('PRIMARY')} ${joinDifferenceOfBill}
            LEFT JOIN ${verification} ON ${verification.partnerBillId} = ${bill.id}
           WHERE ${bill.id} IN (${billIds}) AND ${is(bill.partnerQueryStatus, 'VERIFIED')}
             AND ${is(difference.status, DIFFERING_STATUSES)}`,
  );
  return verifiedDespiteById(rows.map(({ paymentBasis, ...row }) => withComparedAmounts(row, paymentBasis)));
}

/** With the basis PROPOSAL, settlement and proposal are not compared (AMT-1). */
export function withComparedAmounts<Row extends VerifiedDespite>(despite: Row, basis: PaymentBasis): Row {
  if (basis === 'RENT') return despite;
  return { ...despite, diffSettlement: '0.00', diffPreRent: '0.00' };
}

export function verifiedDespiteById(
  rows: readonly (VerifiedDespite & { readonly id: string })[],
): Map<string, VerifiedDespite> {
  return new Map(
    rows.map(({ id, ...row }) => [id, { ...row, verifiedTime: instantOrNull(row.verifiedTime) }]),
  );
}
