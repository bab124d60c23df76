/**
 * Copies new bookings into the payment journal (JRN-1). It follows the books and is no part of their transactions, so it
 * also takes what an earlier release has booked.
 */

import type { JournalKind } from '../../domain/bank/bank-words.ts';
import { lineIdOf, sumKeyOf, total } from '../../domain/bank/candidate.ts';
import { toCents } from '../../domain/decimal-text.ts';
import { compareIds } from '../../domain/ids.ts';
import { moneyText, sumOf } from '../../domain/money.ts';
import { dayOf } from '../../domain/month.ts';
import { isRestEvent, reversalOf } from '../../domain/payments/results/payment-result.ts';
import { CORRECTION_EVENT } from '../../domain/payments/results/reconstruct-bank-results.ts';
import { plus } from '../../domain/statements/figures.ts';
import { type Account, listAccounts, lockReconciliation } from '../../store/bank/accounts.ts';
import { listEntriesBy, type NewEntry } from '../../store/bank/journal.ts';
import {
  adoptJournalLines,
  insertJournalLines,
  isJournalComplete,
  listCompaniesToAdopt,
  listNewAccountRefunds,
  listNewEarlierPayments,
  listNewFacts,
  listNewRefunds,
  listOriginsOfFacts,
  markJournaled,
  type NewFact,
} from '../../store/bank/journal-sources.ts';
import { listLinesBy, movementOf } from '../../store/bank/lines.ts';
import { cancelEntry, undoMatches } from '../../store/bank/matches.ts';
import { isoInstant } from '../../store/instant.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';

const STEP_SIZE = 1000;

export async function writeJournal(
  store: Store,
  accounts: readonly Account[],
  stopping?: AbortSignal,
): Promise<void> {
  for (let count = Number(!(await isJournalComplete(store))); count > 0 && !stopping?.aborted;)
    count = await store.transaction('write journal', async (tx) => {
      await lockReconciliation(tx);
      const lines = await takeBookings(tx);
      await insertJournalLines(tx, lines);
      await cancelReversals(tx, lines.filter(isReversal));
      await reopenRoundTrips(tx, lines);
      return lines.length;
    });
  const waiting = await listCompaniesToAdopt(
    store,
    accounts.flatMap((one) => one.presentCompanyIds),
  );
  for (const account of accounts.filter((one) => one.presentCompanyIds.some((id) => waiting.includes(id))))
    while (
      !stopping?.aborted &&
      (await store.transaction('give journal lines their account', (tx) =>
        adoptJournalLines(tx, account, STEP_SIZE),
      ))
    );
}

interface Booked
  extends Pick<
    NewFact,
    'amount' | 'createTime' | 'holder' | 'projectCompanyId' | 'platformStationId' | 'billYearMonth'
  > {
  readonly paidTime?: string | null;
  readonly payingAccountId?: string | null;
  readonly recordedBy?: string | null;
  readonly serialNo?: string | null;
  readonly fileRow?: string | null;
}

async function takeBookings(tx: Transaction): Promise<NewEntry[]> {
  const facts = withoutCutTransfer(await listNewFacts(tx, STEP_SIZE));
  const earlier = await listNewEarlierPayments(tx, STEP_SIZE);
  const refunds = await listNewRefunds(tx, STEP_SIZE);
  const decided = await listNewAccountRefunds(tx, STEP_SIZE);
  await markJournaled(tx, 'decision', decided);
  await markJournaled(tx, 'fact', facts);
  await markJournaled(tx, 'earlier', earlier);
  await markJournaled(tx, 'refund', refunds);
  const accounts = await listAccounts(tx);
  const origins = new Map((await listOriginsOfFacts(tx, facts)).map((one) => [one.bookedEventId, one]));
  return [
    ...joinTransfers(
      withoutRests(facts).map((fact) => {
        const { paymentOrderId, batchNo, reference } = fact;
        const line = entryOf(accounts, kindOf(fact), { ...fact, ...origins.get(fact.eventId) });
        return { ...line, paymentOrderId, batchNo, reference, sumKey: sumKeyOf(fact) };
      }),
    ),
    ...earlier.map((one) => {
      const reversal = {
        amount: reversalOf(one.amount),
        createTime: one.reversedTime!,
        recordedBy: one.reversedBy,
        fileRow: null,
      };
      const line =
        one.journaled === 0
          ? entryOf(accounts, 'EARLIER', one)
          : entryOf(accounts, 'EARLIER', { ...one, ...reversal });
      // Without a date, no statement can be expected to show an imported payment. Any other comes from a bank result.
      return { ...line, matchId: one.paidTime === null && one.importId !== '0' ? '0' : null };
    }),
    ...refunds.map((one) => entryOf(accounts, 'REFUNDED', one)),
    ...decided.map((one) => ({ ...entryOf(accounts, 'REFUNDED', one), ownerDecisionId: one.id })),
  ];
}

function entryOf(accounts: readonly Account[], kind: JournalKind, one: Booked): NewEntry {
  const {
    amount,
    holder,
    projectCompanyId,
    platformStationId,
    payingAccountId,
    recordedBy = null,
    serialNo = null,
  } = one;
  const account = accounts.find(({ versionIds, presentCompanyIds }) =>
    payingAccountId ? versionIds.includes(payingAccountId) : presentCompanyIds.includes(projectCompanyId),
  );
  const day = dayOf(isoInstant(one.paidTime ?? one.createTime));
  return {
    ...{ kind, amount, holder, projectCompanyId, platformStationId, recordedBy, serialNo, day },
    ...{
      paymentOrderId: null,
      batchNo: null,
      sumKey: null,
      reference: null,
      matchId: null,
      ownerDecisionId: null,
    },
    resultDay: day,
    bookedMonth: dayOf(isoInstant(one.createTime)).slice(0, 7),
    accountId: account?.id ?? '0',
    months: one.billYearMonth,
    bankLineId: lineIdOf(one),
  };
}

function kindOf({ eventId, amount, returned }: NewFact): JournalKind {
  if (returned === 1) return 'RETURNED';
  return amount.startsWith('-') || eventId.startsWith(CORRECTION_EVENT) ? 'REVERSED' : 'PAID';
}

/** The last station of a full step waits for the next one, with the other months of its transfer. */
function withoutCutTransfer(facts: NewFact[]): NewFact[] {
  const end = facts.findLastIndex((one) => one.platformStationId !== facts[STEP_SIZE - 1]?.platformStationId);
  return end === -1 ? facts : facts.slice(0, end + 1);
}

/** A part that came back is booked as a rest, and then the reversal of the whole (RES-4). */
function withoutRests(facts: readonly NewFact[]): NewFact[] {
  const rests = new Map<string, NewFact>();
  const netted = facts.flatMap((fact) => {
    const rest = rests.get(fact.orderBillId);
    if (rests.delete(fact.orderBillId)) return { ...fact, amount: plus(fact.amount, rest!.amount) };
    if (!isRestEvent(fact.eventId)) return fact;
    rests.set(fact.orderBillId, fact);
    return [];
  });
  return [...netted, ...rests.values()];
}

/** A month that comes again is a further movement of its transfer. */
function joinTransfers(lines: readonly NewEntry[]): NewEntry[] {
  const counts = new Map<string, number>();
  const movements = Map.groupBy(
    lines,
    ({ reference, kind, day, bookedMonth, serialNo, bankLineId, months, amount }, at) => {
      const key = [
        reference ?? at,
        kind,
        amount.startsWith('-'),
        day,
        bookedMonth,
        serialNo,
        bankLineId,
      ].join();
      counts.set(key + months, (counts.get(key + months) ?? 0) + 1);
      return `${key} ${counts.get(key + months)}`;
    },
  );
  return [...movements.values()].map((own) => ({
    ...own[0]!,
    amount: moneyText(sumOf(own.map((one) => one.amount))),
    months: own
      .map(({ months }) => months)
      .sort()
      .join(' '),
  }));
}

/** A debit and a credit that have matched only each other may be the payment or return that is booked now. */
async function reopenRoundTrips(tx: Transaction, entries: readonly NewEntry[]): Promise<void> {
  const debits = await listLinesBy(
    tx,
    'countsFor',
    entries.flatMap(({ reference }) => reference ?? []),
  );
  const lines = await listLinesBy(
    tx,
    'matchId',
    debits.flatMap(({ matchId, decidedBy }) => (decidedBy === null && matchId) || []),
  );
  const matches = [...Map.groupBy(lines, ({ matchId }) => matchId!)];
  await undoMatches(
    tx,
    matches.flatMap(([id, own]) => (total(own.map(movementOf)) === 0n ? id : [])),
  );
}

/** A mistake and its reversal need no line of the bank. If a line has proven the "mistake", that line is open again. */
async function cancelReversals(tx: Transaction, reversals: readonly NewEntry[]): Promise<void> {
  const all = await listEntriesBy(
    tx,
    'platformStationId',
    reversals.map((one) => one.platformStationId),
    'all',
  );
  const standing = all.filter(({ matchId }) => matchId !== '0');
  for (const own of Map.groupBy(standing, (one) =>
    [one.platformStationId, one.sumKey, one.months].join(),
  ).values()) {
    const left = new Set(own);
    for (const reversal of own.filter((one) => isReversal(one) && one.matchId === null)) {
      const opposite = [...left].filter(
        (one) => compareIds(one.id, reversal.id) < 0 && toCents(one.amount) === -toCents(reversal.amount),
      );
      const reversed = opposite.findLast(({ matchId }) => matchId === null) ?? opposite.at(-1);
      if (reversed === undefined) continue;
      if (reversed.matchId !== null) await undoMatches(tx, [reversed.matchId]);
      await cancelEntry(tx, reversed, reversal.id);
      left.delete(reversed);
      left.delete(reversal);
    }
  }
}

/** An earlier payment or a refund is taken back by its own kind with the other sign, as in the monthly statements. */
function isReversal({ kind, amount }: Pick<NewEntry, 'kind' | 'amount'>): boolean {
  return kind === 'REVERSED' || kind === (amount.startsWith('-') ? 'EARLIER' : 'REFUNDED');
}
