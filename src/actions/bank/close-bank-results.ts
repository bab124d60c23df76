/**
 * Ends the open bank results of lines that are explained (REC-6). Such a bank result repeats the booked one that has its money.
 * Without one, the statement itself shows that the money came back, or a refund has it.
 *
 * Protected by: the lock of the reconciliation, then versions, orders and guards.
 */

import { SUM_KEY } from '../../domain/bank/candidate.ts';
import { inSteps } from '../../domain/in-steps.ts';
import { lockReconciliation } from '../../store/bank/accounts.ts';
import { listEntriesBy } from '../../store/bank/journal.ts';
import type { StoredLine } from '../../store/bank/lines.ts';
import type { Db } from '../../store/db.ts';
import { listHolds } from '../../store/payments/results/bank-result-holds.ts';
import {
  listBankResultsBy,
  listBankResultsOfMonths,
  moveBankResult,
  type StoredBankResult,
} from '../../store/payments/results/bank-results.ts';
import type { Store } from '../../store/store.ts';
import { afterPayment } from '../ledger/after-change.ts';
import { decideBankResults, monthsOf } from '../payments/results/decide-bank-results.ts';
import { lockPayments } from '../payments/results/read-payments.ts';
import { digestOf } from './bank-results-of-line.ts';

const STEP_SIZE = 500;
export const SYSTEM = 'system';
const EXPLAINED = '银行流水已勾对 / The statement’s line is matched';

/** It no longer stands for its line, which is reported again if a match ends. */
export const isOver = ({ status, mismatch }: StoredBankResult): boolean =>
  status === 'DISMISSED' || mismatch === 'EXPLAINED' || (status === 'REPEAT' && mismatch === 'ASSIGNED');

const openIdsOf = (bankResults: readonly StoredBankResult[]) =>
  bankResults.flatMap(({ id, status }) => (status === 'OPEN' ? id : []));

export async function closeExplained(
  store: Store,
  line: StoredLine,
  seen: readonly StoredBankResult[],
): Promise<void> {
  const by = { actor: line.decidedBy ?? SYSTEM, reason: line.reason ?? EXPLAINED };
  for (const ids of inSteps(openIdsOf(seen), STEP_SIZE))
    await store.transaction('close explained reports', async (tx) => {
      await lockReconciliation(tx);
      const bills = seen.flatMap(({ id, orderBillId }) => (ids.includes(id) && orderBillId) || []);
      await lockPayments(tx, bills, [], await listHolds(tx, ids));
      const open = (await listBankResultsBy(tx, 'id', ids)).filter(({ status }) => status === 'OPEN');
      for (const bankResult of open) {
        const repeatOfId = (await findBooked(tx, line, bankResult))?.id ?? null;
        const status = repeatOfId === null ? 'DISMISSED' : 'REPEAT';
        await moveBankResult(
          tx,
          bankResult,
          { status, repeatOfId, mismatch: 'EXPLAINED', isConfirmed: false },
          by,
        );
      }
      await afterPayment(tx, { pending: monthsOf(open) });
    });
}

async function findBooked(
  db: Db,
  line: StoredLine,
  bankResult: StoredBankResult,
): Promise<StoredBankResult | undefined> {
  const isOut = bankResult.outcome === 'PAID';
  const isOfSum = SUM_KEY.test(line.subject ?? '');
  const entries = isOfSum ? [] : await listEntriesBy(db, 'matchId', [line.matchId ?? []].flat(), 'all');
  const matched = entries.flatMap(({ platformStationId, months, amount }) =>
    amount.startsWith('-') === isOut
      ? []
      : months.split(' ').map((billYearMonth) => ({ platformStationId, billYearMonth })),
  );
  const booked = (await listBankResultsOfMonths(db, isOfSum ? monthsOf([bankResult]) : matched)).filter(
    (one) => one.status === 'BOOKED' && (one.outcome === 'PAID') === isOut,
  );
  return (
    booked.findLast((one) => one.orderBillId === bankResult.orderBillId) ??
    (isOfSum ? undefined : booked.at(-1))
  );
}

/** For lines that a person has removed, or has marked as other business. */
export async function dismissBankResultsOf(
  store: Store,
  lines: readonly StoredLine[],
  name: string | null,
  reason: string | null,
): Promise<void> {
  const open = openIdsOf(await listBankResultsBy(store, 'rowDigest', lines.map(digestOf)));
  const requester = { name: name ?? SYSTEM };
  for (const ids of inSteps(open, STEP_SIZE))
    await decideBankResults(store, { ids, decision: 'DISMISS', reason: reason ?? EXPLAINED, requester });
}
