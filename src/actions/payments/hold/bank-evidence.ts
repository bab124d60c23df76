/** Asks the account statements whether the books have every payment of the days whose data was lost (HLD-7). */

import { compareIds } from '../../../domain/ids.ts';
import { maskedAccount } from '../../../domain/masked.ts';
import { moneyText, sumOf } from '../../../domain/money.ts';
import { dayOf } from '../../../domain/month.ts';
import { findUnprovedDay, lastDayToProve } from '../../../domain/payments/hold/loss-period.ts';
import { sha256Hex } from '../../../domain/sha256.ts';
import { findLastOperation } from '../../../store/audit/operation-audit.ts';
import { listAccounts, lockReconciliation } from '../../../store/bank/accounts.ts';
import { listBankDays, listBankStatements } from '../../../store/bank/statements.ts';
import type { Db } from '../../../store/db.ts';
import { findPaymentHold } from '../../../store/installation/payment-holds.ts';
import {
  findUnprovedPeriod,
  hasCompanyWithoutAccount,
  listPayingIdsSince,
  listUploadDaysSince,
  saveUnprovedPeriod,
  sumOpenDebits,
} from '../../../store/payments/hold/evidence.ts';
import type { Store } from '../../../store/store.ts';

/** During a hold, later debits count too: the bank may pay a lost file days after it has got it. */
const NO_END = '9999-12-31';

/** @returns null if no data was lost, or the bank has proved the books since */
export async function readBankEvidence(db: Db & Pick<Store, 'secretKeys'>) {
  const [hold, earlier] = [await findPaymentHold(db), await findUnprovedPeriod(db)];
  const period = hold?.missingSince
    ? {
        missingSince: [hold.missingSince, earlier?.missingSince ?? NO_END].sort()[0]!,
        lastDay: lastDayToProve(hold.heldTime),
        acceptedLineId: '0',
      }
    : earlier;
  if (period === null) return null;
  const { missingSince, lastDay } = period;
  const days = { firstDay: dayOf(missingSince), lastDay };
  const used = await listPayingIdsSince(db, days.firstDay);
  const accounts = [];
  const lineIds = [period.acceptedLineId];
  for (const { id, holder, lastFour, versionIds } of await listAccounts(db)) {
    const open = await sumOpenDebits(db, id, period === earlier ? period : { ...period, lastDay: NO_END });
    if (open.day === null && !versionIds.some((one) => used.includes(one))) continue;
    const all = await listBankStatements(db, [id]);
    const fresh = await listUploadDaysSince(
      db,
      all.map((one) => one.importId),
      missingSince,
    );
    const statements = all
      .filter(({ importId, isComplete }) => isComplete === 1 && fresh.has(importId))
      .map((one) => ({ ...one, uploadDay: fresh.get(one.importId)! }));
    lineIds.push(String(open.lastId));
    accounts.push({
      accountId: id,
      holder,
      accountNo: maskedAccount(lastFour),
      missingFromDay: findUnprovedDay(days, statements, await listBankDays(db, id)),
      openDebits: Number(open.debits),
      openAmount: moneyText(sumOf([open.amount])),
      firstOpenDay: open.day,
    });
  }
  const openDebits = accounts.reduce((sum, one) => sum + one.openDebits, 0);
  const openAmount = moneyText(sumOf(accounts.map((one) => one.openAmount)));
  // Statements that are yet to come cannot change this, so it matters only for the end of the hold.
  const lacksAccount =
    period !== earlier && (accounts.length === 0 || (await hasCompanyWithoutAccount(db, used)));
  const version = sha256Hex([hold?.heldTime, openDebits, openAmount, lineIds].join()).slice(0, 16);
  const said = await findLastOperation(db, { action: 'PAYMENTS_DEBITS_EXPLAIN', target: version });
  return {
    ...{ ...days, missingSince, accounts, openDebits, openAmount, version, lacksAccount },
    lastLineId: lineIds.sort(compareIds).at(-1)!,
    isProved:
      !lacksAccount && openDebits === 0 && accounts.every(({ missingFromDay }) => missingFromDay === null),
    explained: said && { actor: said.actor, reason: said.reason },
  };
}

/** A proof is final. Otherwise a paying account that is opened next year would lack the statements of these days. */
export async function forgetProvedPeriod(store: Store): Promise<void> {
  if ((await findUnprovedPeriod(store)) === null) return;
  await store.transaction('forget proved period', async (tx) => {
    await lockReconciliation(tx);
    if ((await readBankEvidence(tx))?.isProved) await saveUnprovedPeriod(tx, null);
  });
}
