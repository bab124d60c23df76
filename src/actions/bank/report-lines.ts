/**
 * Keeps an open bank result for each line with which the bank has moved a household's money unknown to the books (REC-6).
 * The bank results hold their months. They end when a person decides them, or when their line is explained.
 *
 * Protected by: the lock of the reconciliation, then versions, orders and guards.
 */

import { REPORTED_ISSUES, SUM_KEY } from '../../domain/bank/candidate.ts';
import { inSteps } from '../../domain/in-steps.ts';
import { findReferences } from '../../domain/payments/lists/payment-reference.ts';
import { type Account, lockReconciliation } from '../../store/bank/accounts.ts';
import { listLinesBy, type StoredLine, withPayees } from '../../store/bank/lines.ts';
import { changeLines } from '../../store/bank/matches.ts';
import { listSentBills } from '../../store/bank/sent-payments.ts';
import type { Db } from '../../store/db.ts';
import { insertHolds } from '../../store/payments/results/bank-result-holds.ts';
import {
  insertBankResult,
  insertBankResults,
  listBankResultsBy,
  moveBankResult,
  type NewBankResult,
  type StoredBankResult,
} from '../../store/payments/results/bank-results.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import { announceUnmatchedResults } from '../events/announce.ts';
import { afterPayment } from '../ledger/after-change.ts';
import { monthsOf } from '../payments/results/decide-bank-results.ts';
import { lockPayments, type OrderPayments } from '../payments/results/read-payments.ts';
import { bankResultsOfLine, digestOf, type Wanted } from './bank-results-of-line.ts';
import { closeExplained, dismissBankResultsOf, isOver, SYSTEM } from './close-bank-results.ts';

const STEP_SIZE = 500;

export async function reportLines(
  store: Store,
  account: Account,
  lines: readonly StoredLine[],
): Promise<void> {
  const closed = lines.filter(({ state }) => state !== 'OPEN');
  const { OTHER = [], MATCHED = [] } = Object.groupBy(closed, ({ state }) => state);
  for (const own of Map.groupBy(OTHER, (one) => `${one.decidedBy} ${one.reason}`).values())
    await dismissBankResultsOf(store, own, own[0]!.decidedBy, own[0]!.reason);
  const ofMatched = Map.groupBy(
    await listBankResultsBy(store, 'rowDigest', MATCHED.map(digestOf)),
    (one) => one.rowDigest,
  );
  for (const line of MATCHED) await closeExplained(store, line, ofMatched.get(digestOf(line)) ?? []);
  const open = lines.filter(({ issue }) => REPORTED_ISSUES.includes(issue));
  const stored = await listBankResultsBy(store, 'rowDigest', open.map(digestOf));
  const storedOf = Map.groupBy(stored, (one) => one.rowDigest);
  const due = await withPayees(
    store,
    open.filter(({ hasReports, subject }) => hasReports === 0 || SUM_KEY.test(subject ?? '')),
  );
  const billsOf = Map.groupBy(
    await listSentBills(
      store,
      due.flatMap(({ subject }) => subject ?? []),
    ),
    (one): string | null => one.reference,
  );
  const wanted: Wanted[][] = [];
  for (const line of due) {
    const all = await bankResultsOfLine(store, account, line, billsOf.get(line.subject));
    const own = (storedOf.get(digestOf(line)) ?? []).filter(
      (one) => one.mismatch !== 'EXPLAINED' && (line.hasReports === 1 || !isOver(one)),
    );
    const [needed, made] = [all, own].map((some) => new Set(some.map(({ orderBillId }) => orderBillId)));
    await closeExplained(
      store,
      line,
      own.filter(({ orderBillId }) => !needed!.has(orderBillId)),
    );
    wanted.push(all.filter(({ orderBillId }) => !made!.has(orderBillId)));
  }
  for (const some of inSteps(wanted.flat(), STEP_SIZE))
    await store.transaction('report bank lines', (tx) => storeBankResults(tx, some));
  await store.transaction('mark reported lines', async (tx) => {
    await lockReconciliation(tx);
    const again = (some: readonly StoredLine[]) =>
      listLinesBy(
        tx,
        'id',
        some.map(({ id }) => id),
      );
    await changeLines(tx, await again(closed), () => ({ isReported: 0, hasReports: 0 }));
    await changeLines(tx, await again(due), () => ({ hasReports: 1 }));
  });
  for (const some of inSteps(
    stored.filter(({ status }) => status === 'OPEN'),
    STEP_SIZE,
  ))
    await closeRepeats(store, some);
}

async function storeBankResults(tx: Transaction, wanted: readonly Wanted[]): Promise<void> {
  const payments = await lockBankResults(
    tx,
    wanted,
    wanted.flatMap(({ holds }) => holds),
  );
  const beside = await listBeside(tx, wanted);
  const fresh = wanted.filter(
    (one) => !beside(one).some((other) => other.fileRow === one.fileRow && !isOver(other)),
  );
  const originals = findOriginals(fresh, beside);
  const rows = fresh.map(
    (one): Wanted =>
      originals.has(one) ? { ...one, status: 'REPEAT', repeatOfId: originals.get(one)! } : one,
  );
  await insertBankResults(
    tx,
    rows.filter(({ holds }) => holds.length === 0),
    SYSTEM,
  );
  for (const row of rows)
    if (row.holds.length > 0) await insertHolds(tx, await insertBankResult(tx, row, SYSTEM), row.holds);
  const waiting = rows.flatMap(
    ({ status, orderBillId }) => (status === 'OPEN' && payments.get(orderBillId ?? '')) || [],
  );
  for (const own of Map.groupBy(waiting, ({ order }) => order.id).values())
    await announceUnmatchedResults(tx, own[0]!.order, own.length);
  await afterPayment(tx, { pending: waiting.map(({ bill }) => bill) });
}

/** A result that came after the statement, and waits too, takes over. Otherwise the money would wait twice. */
async function closeRepeats(store: Store, seen: readonly StoredBankResult[]): Promise<void> {
  const repeats = [...findOriginals(seen, await listBeside(store, seen)).keys()];
  if (repeats.length === 0) return;
  await store.transaction('close repeated reports', async (tx) => {
    await lockBankResults(tx, repeats, []);
    const open = (
      await listBankResultsBy(
        tx,
        'id',
        repeats.map(({ id }) => id),
      )
    ).filter(({ status }) => status === 'OPEN');
    for (const [bankResult, repeatOfId] of findOriginals(open, await listBeside(tx, open)))
      await moveBankResult(tx, bankResult, { status: 'REPEAT', repeatOfId }, { actor: SYSTEM, reason: null });
    await afterPayment(tx, { pending: monthsOf(open) });
  });
}

async function lockBankResults(
  tx: Transaction,
  bankResults: readonly NewBankResult[],
  stationIds: readonly string[],
): Promise<OrderPayments> {
  await lockReconciliation(tx);
  return lockPayments(
    tx,
    bankResults.flatMap(({ orderBillId }) => orderBillId ?? []),
    [],
    stationIds.map((platformStationId) => ({ platformStationId })),
  );
}

/** Gives the stored bank results of the same bill, or with the same name. */
type Beside = (bankResult: NewBankResult) => readonly StoredBankResult[];

async function listBeside(db: Db, bankResults: readonly NewBankResult[]): Promise<Beside> {
  const read = async (name: 'orderBillId' | 'namedAs') =>
    Map.groupBy(
      await listBankResultsBy(
        db,
        name,
        bankResults.flatMap((one) => one[name] ?? []),
      ),
      (one) => one[name],
    );
  const [ofBills, ofNames] = [await read('orderBillId'), await read('namedAs')];
  return ({ orderBillId, namedAs }) => ofBills.get(orderBillId) ?? ofNames.get(namedAs) ?? [];
}

/** A person has booked this unknown payment to months, and only one transfer can have its reference (RES-12). */
function isBookedByReference({ status, mismatch, namedAs }: StoredBankResult): boolean {
  return status === 'REPEAT' && mismatch === 'ASSIGNED' && findReferences(namedAs ?? '').length > 0;
}

/** A waiting result stands for only one line. */
function findOriginals<One extends NewBankResult>(
  bankResults: readonly One[],
  beside: Beside,
): Map<One, string> {
  const taken = new Set(
    bankResults.flatMap(beside).map((one) => one.source === 'BANK' && !isOver(one) && one.repeatOfId),
  );
  const originals = new Map<One, string>();
  for (const bankResult of bankResults.filter(({ doubt }) => doubt !== 'REOPENED')) {
    const original = beside(bankResult).find(
      (one) =>
        (one.status === 'OPEN' || isBookedByReference(one)) &&
        one.source !== 'BANK' &&
        !taken.has(one.id) &&
        one.amount === bankResult.amount &&
        (one.outcome === 'PAID') === (bankResult.outcome === 'PAID'),
    );
    if (original === undefined) continue;
    taken.add(original.id);
    originals.set(bankResult, original.id);
  }
  return originals;
}
