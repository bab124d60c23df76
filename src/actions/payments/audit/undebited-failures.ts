/** Drops the concern about a failed transfer if the bank statements prove that it was never debited (AUD-7). */

import { sumKeyOf } from '../../../domain/bank/candidate.ts';
import { wasNeverDebited } from '../../../domain/bank/never-debited.ts';
import { toCents } from '../../../domain/decimal-text.ts';
import { dayOf } from '../../../domain/month.ts';
import type { Concern } from '../../../domain/payments/audit/concern.ts';
import { listAccounts } from '../../../store/bank/accounts.ts';
import { sumPaymentsOf } from '../../../store/bank/sent-payments.ts';
import { listBankStatements, listDaySums } from '../../../store/bank/statements.ts';
import { listDoubtfulDebits, listReportedFailures } from '../../../store/payments/audit/failed-transfers.ts';
import type { Transaction } from '../../../store/transaction.ts';

/** With this many unreconciled debits, the statements are not accepted as proof. */
const DEBITS_MAX = 10_000;

export async function withoutUndebitedFailures(tx: Transaction, concerns: Concern[]): Promise<Concern[]> {
  // The fact of such a concern is the id of the failed order bill.
  const failedIds = concerns.flatMap(({ cause, fact }) => (cause === 'FAILED' ? fact : []));
  if (failedIds.length === 0) return concerns;
  const proven = await findNeverDebited(tx, failedIds);
  return concerns.filter(({ cause, fact }) => cause !== 'FAILED' || !proven.has(fact));
}

async function findNeverDebited(tx: Transaction, orderBillIds: readonly string[]): Promise<Set<string>> {
  const proven = new Set<string>();
  const failures = (await listReportedFailures(tx, orderBillIds)).map((one) => ({
    ...one,
    sumKey: sumKeyOf(one),
    cents: toCents(one.amount),
    batchCents: toCents(one.batchAmount),
    sentDay: dayOf(one.sentTime),
    failedDay: dayOf(one.failedTime),
  }));
  if (failures.length === 0) return proven;
  const accounts = await listAccounts(tx);
  const sumKeys = [...new Set(failures.map(({ sumKey }) => sumKey))];
  const lines = await listDoubtfulDebits(
    tx,
    accounts.map(({ id }) => id),
    failures.map(({ sentDay }) => sentDay).sort()[0]!,
    [...sumKeys, ...failures.map(({ reference }) => reference)],
    DEBITS_MAX,
  );
  if (lines.length === DEBITS_MAX) return proven;
  const debits = lines.map((one) => ({ ...one, cents: -toCents(one.amount) }));
  const debitedSums = (await sumPaymentsOf(tx, sumKeys)).filter(
    ({ unmatched, lastMatchId }) => toCents(unmatched) === 0n && Number(lastMatchId) > 0,
  );
  for (const { id: accountId, versionIds } of accounts) {
    const ofAccount = failures.filter(({ payingAccountId }) => versionIds.includes(payingAccountId));
    if (ofAccount.length === 0) continue;
    const statements = (await listBankStatements(tx, [accountId])).filter(
      ({ isComplete }) => isComplete === 1,
    );
    const days = await listDaySums(tx, accountId);
    for (const one of ofAccount) {
      const isBatchDebited = debitedSums.some(({ sumKey }) => sumKey === one.sumKey);
      if (wasNeverDebited({ ...one, accountId, isBatchDebited }, { statements, days }, debits))
        proven.add(one.orderBillId);
    }
  }
  return proven;
}
