/** Drops the concern about a failed transfer if the bank statements prove the failure (AUD-7). */

import { sumKeyOf } from '../../../domain/bank/candidate.ts';
import { isProvenFailure, lastDayOf } from '../../../domain/bank/proven-failure.ts';
import { toCents } from '../../../domain/decimal-text.ts';
import { dayOf } from '../../../domain/month.ts';
import type { Concern, ProvenConcern } from '../../../domain/payments/audit/concern.ts';
import { listAccounts } from '../../../store/bank/accounts.ts';
import { sumPaymentsOf } from '../../../store/bank/sent-payments.ts';
import { readStatementsFrom } from '../../../store/bank/statements.ts';
import { listDoubtfulDebits, listFailures } from '../../../store/payments/audit/failed-transfers.ts';
import type { FoundConcern } from '../../../store/payments/audit/finder.ts';
import type { Transaction } from '../../../store/transaction.ts';

/** With this many unreconciled debits, the statements are not accepted as proof. */
const DEBITS_MAX = 10_000;

export async function splitByProof(
  tx: Transaction,
  found: readonly FoundConcern[],
): Promise<{ open: Concern[]; proven: ProvenConcern[] }> {
  const byBill = Map.groupBy(
    found.filter(({ failedBillId }) => failedBillId != null),
    ({ failedBillId }) => failedBillId!,
  );
  const matched = [...byBill].flatMap(([id, own]) =>
    own.every(({ isMatched }) => Number(isMatched) === 1) ? [[id, own[0]!.matchedDay!] as const] : [],
  );
  const days = await findProven(tx, [...byBill.keys()], new Map(matched));
  const [open, proven]: [Concern[], ProvenConcern[]] = [[], []];
  for (const { failedBillId, isMatched: _, matchedDay: __, ...concern } of found) {
    const untilDay = days.get(failedBillId ?? '');
    if (untilDay === undefined) open.push(concern);
    else proven.push({ orderBillId: concern.orderBillId, untilDay });
  }
  return { open, proven };
}

/**
 * @param matched the day of the matched lines, by the id of a failed order bill
 * @returns the day up to which a failure is proven, by the same id
 */
async function findProven(
  tx: Transaction,
  failed: readonly string[],
  matched: ReadonlyMap<string, string>,
): Promise<Map<string, string>> {
  if (failed.length === 0) return new Map();
  const failures = (await listFailures(tx, failed)).map((one) => ({
    ...one,
    isMatched: matched.has(one.orderBillId),
    isReported: Number(one.resultsFromBank) > 0,
    sumKey: sumKeyOf(one),
    cents: toCents(one.amount),
    batchCents: toCents(one.batchAmount),
    sentDay: dayOf(one.sentTime),
    failedDay: dayOf(one.failedTime),
  }));
  // A list without accounts names no paying account to search, so its matched lines are the only proof.
  const proven = new Map(matched);
  for (const { orderBillId } of failures) proven.delete(orderBillId);
  if (failures.length === 0) return proven;
  const accounts = await listAccounts(tx);
  const sumKeys = [...new Set(failures.map(({ sumKey }) => sumKey))];
  const firstDay = failures.map(({ sentDay }) => sentDay).sort()[0]!;
  const lines = await listDoubtfulDebits(
    tx,
    accounts.map(({ id }) => id),
    firstDay,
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
    const { statements: stored, days } = await readStatementsFrom(tx, accountId, firstDay);
    const statements = stored.filter(({ isComplete }) => isComplete === 1);
    for (const one of ofAccount) {
      const isBatchDebited = debitedSums.some(({ sumKey }) => sumKey === one.sumKey);
      if (isProvenFailure({ ...one, accountId, isBatchDebited }, { statements, days }, debits))
        proven.set(one.orderBillId, lastDayOf(statements));
    }
  }
  return proven;
}
