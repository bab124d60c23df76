/**
 * Lets the bank statements decide the open failures that may not be final (RES-16). A proven failure is booked. If the
 * bank has paid after all, the statement's debit is booked, and the failure is dismissed.
 *
 * Protected by: the lock of the reconciliation, then versions, orders and guards.
 */
import { sumKeyOf } from '../../domain/bank/candidate.ts';
import { findOutcome } from '../../domain/bank/uncertain-failure.ts';
import { toCents } from '../../domain/decimal-text.ts';
import { dayOf } from '../../domain/month.ts';
import { isUncertain } from '../../domain/payments/results/place.ts';
import { type Account, lockReconciliation } from '../../store/bank/accounts.ts';
import { listBankLines, listLinesBy, type StoredLine } from '../../store/bank/lines.ts';
import { findSentSums, listSentBills } from '../../store/bank/sent-payments.ts';
import { readStatementsFrom } from '../../store/bank/statements.ts';
import type { Db } from '../../store/db.ts';
import { isoInstant } from '../../store/instant.ts';
import { listDoubtfulDebits } from '../../store/payments/audit/failed-transfers.ts';
import { readListReferences } from '../../store/payments/lists/payment-list-lines.ts';
import {
  listBankResultsBy,
  listUncertainFailures,
  type StoredBankResult,
} from '../../store/payments/results/bank-results.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import { decideStep } from '../payments/results/decide-bank-results.ts';
import { lockPayments } from '../payments/results/read-payments.ts';
import { SYSTEM } from './close-bank-results.ts';

const STEP_SIZE = 100;
/** With this many unreconciled lines, the statements are not accepted as proof. */
const LINES_MAX = 10_000;
const REASONS = {
  FAILED: '银行流水证实付款失败 / The bank statement confirms the failure',
  PAID: '银行流水显示已付款 / The bank statement shows the payment',
};

/** @param accounts all paying accounts, because a transfer may have been paid by hand from another one */
export async function decideUncertainFailures(store: Store, accounts: readonly Account[]): Promise<void> {
  for (let afterId = '0'; ;) {
    const failures = await listUncertainFailures(store, afterId, STEP_SIZE);
    if (failures.length === 0) return;
    afterId = failures.at(-1)!.id;
    const billIds = failures.flatMap(({ orderBillId }) => orderBillId ?? []);
    const proven = await listProven(store, accounts, await readListReferences(store, billIds));
    if (proven.length > 0)
      await store.transaction('decide uncertain failures', (tx) => decide(tx, accounts, proven));
  }
}

async function decide(tx: Transaction, accounts: readonly Account[], seen: readonly Proven[]): Promise<void> {
  await lockReconciliation(tx);
  await lockPayments(
    tx,
    seen.flatMap(({ failures }) => failures.map(({ orderBillId }) => orderBillId!)),
  );
  const proven = await listProven(
    tx,
    accounts,
    seen.map(({ reference }) => reference),
  );
  for (const { outcome, failures, debits } of proven) {
    const apply = (decision: 'BOOK' | 'DISMISS', some: readonly StoredBankResult[]) =>
      decideStep(tx, some, {
        decision,
        ids: some.map(({ id }) => id),
        reason: REASONS[outcome],
        requester: { name: SYSTEM },
      });
    const refused = await apply('BOOK', outcome === 'PAID' ? debits : failures);
    if (outcome === 'PAID' && refused.length === 0) await apply('DISMISS', failures);
  }
}

interface Proven {
  readonly reference: string;
  readonly outcome: keyof typeof REASONS;
  readonly failures: readonly StoredBankResult[];
  /** The open bank results of the statement's lines. */
  readonly debits: readonly StoredBankResult[];
}

async function listProven(db: Db, accounts: readonly Account[], references: readonly string[]) {
  const transfers = await listUndecidedTransfers(db, references);
  const proven: Proven[] = [];
  for (const { id: accountId, versionIds } of accounts) {
    const own = transfers.filter(({ payingAccountId }) => versionIds.includes(payingAccountId!));
    const evidence = own.length === 0 ? null : await readEvidence(db, accounts, accountId, own);
    if (evidence === null) continue;
    for (const transfer of own) {
      const keys: (string | null)[] = [transfer.reference, transfer.sumKey];
      const lines = evidence.lines.filter(({ countsFor }) => keys.includes(countsFor));
      const outcome = findOutcome({ ...transfer, accountId }, { ...evidence, lines });
      if (outcome === (transfer.debits.length === 0 ? 'FAILED' : 'PAID'))
        proven.push({ ...transfer, outcome });
    }
  }
  return proven;
}

/** Leaves out a transfer that has any other booked or open result, because only a clerk can weigh these. */
async function listUndecidedTransfers(db: Db, references: readonly string[]) {
  const bills = await listSentBills(db, references);
  const sums = await findSentSums(db, bills.map(sumKeyOf));
  const stored = await listBankResultsBy(
    db,
    'orderBillId',
    bills.map(({ orderBillId }) => orderBillId),
  );
  const liveOf = Map.groupBy(
    stored.filter(({ status }) => status === 'OPEN' || status === 'BOOKED'),
    ({ orderBillId }) => orderBillId,
  );
  return [...Map.groupBy(bills, ({ reference }) => reference)].flatMap(([reference, own]) => {
    const live = own.flatMap(({ orderBillId }) => liveOf.get(orderBillId) ?? []);
    const failures = live.filter((one) => one.status === 'OPEN' && isUncertain(one));
    const debits = live.filter((one) => one.status === 'OPEN' && one.doubt === 'IN_STATEMENT');
    const { holder, lastFour, failedTime } = own[0]!;
    if (failures.length === 0 || failures.length + debits.length < live.length) return [];
    if (holder === null || lastFour === null || own.some((bill) => bill.failedTime === null)) return [];
    const sumKey = sumKeyOf(own[0]!);
    const { payingAccountId, amount, createTime } = sums.get(sumKey)!;
    return {
      ...{ reference, sumKey, payingAccountId, holder, lastFour, failures, debits },
      cents: own.reduce((sum, bill) => sum + toCents(bill.amount), 0n),
      batchCents: toCents(amount),
      sentDay: dayOf(isoInstant(createTime)),
      failedDay: dayOf(isoInstant(failedTime!)),
      isReported: failures.every(({ source }) => source !== 'HAND'),
    };
  });
}

/** @returns null if the account's statements can prove nothing now */
async function readEvidence(
  db: Db,
  accounts: readonly Account[],
  accountId: string,
  transfers: readonly Readonly<Record<'reference' | 'sumKey' | 'sentDay' | 'failedDay', string>>[],
) {
  const keys = [...new Set(transfers.flatMap(({ reference, sumKey }) => [reference, sumKey]))];
  const firstDay = transfers.map(({ sentDay }) => sentDay).sort()[0]!;
  const lines = await listLinesBy(db, 'countsFor', keys);
  const days = [
    ...transfers.flatMap(({ sentDay, failedDay }) => [sentDay, failedDay]),
    ...lines.map(({ day }) => day),
  ];
  const stored = await readStatementsFrom(db, accountId, days.sort()[0]!);
  if (stored.statements.length === 0 || stored.statements.some(({ isComplete }) => isComplete !== 1))
    return null;
  const debits = await listDoubtfulDebits(
    db,
    accounts.map(({ id }) => id),
    firstDay,
    keys,
    LINES_MAX,
  );
  const page = { after: null, limit: LINES_MAX };
  const credits = await listBankLines(db, { accountId, state: 'OPEN', direction: 'IN' }, page);
  if (Math.max(debits.length, credits.length) === LINES_MAX) return null;
  const withCents = (line: StoredLine) => ({ ...line, cents: toCents(line.amount) });
  return {
    ...stored,
    lines: lines.map(withCents),
    debits: debits.map((one) => ({ ...one, cents: -toCents(one.amount) })),
    openCredits: credits.map(withCents),
  };
}
