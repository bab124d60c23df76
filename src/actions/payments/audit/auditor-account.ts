/**
 * The concerns about a whole order that hold only at the moment of its audit: a submitter could have signed in under
 * the auditor's name (USR-15), or the bank has not proved the books since a restore (HLD-7).
 */

import type { ConcernSum } from '../../../domain/payments/audit/concern.ts';
import { listAccessOf } from '../../../store/audit/account-access.ts';
import type { Db } from '../../../store/db.ts';
import { listUnconfirmedAccess } from '../../../store/payments/audit/unconfirmed-accounts.ts';
import { listSubmittingActors } from '../../../store/payments/orders/payment-orders.ts';
import type { Store } from '../../../store/store.ts';
import { readBankEvidence } from '../hold/bank-evidence.ts';

/** Each change of the auditor's account is confirmed once (AUD-7). */
export async function findAuditorConcerns(
  db: Db & Pick<Store, 'secretKeys'>,
  { id, bills, amount }: { readonly id: string; readonly bills: number; readonly amount: string },
  auditor: string,
): Promise<{ reasons: ConcernSum[]; changeIds: string[] }> {
  const changes = await listAccessOf(db, await listSubmittingActors(db, id), auditor);
  const changeIds = await listUnconfirmedAccess(
    db,
    changes.map((one) => one.id),
  );
  const reasons: ConcernSum[] = changeIds.length === 0 ? [] : [{ reason: 'AUDITOR_ACCOUNT', bills, amount }];
  if ((await readBankEvidence(db))?.isProved === false)
    reasons.push({ reason: 'NOT_PROVED_BY_BANK', bills, amount });
  return { reasons, changeIds };
}
