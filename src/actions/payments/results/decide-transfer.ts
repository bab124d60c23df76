/**
 * Shows all bank results of a transfer beside the related bank statement lines, and records a clerk's decisions
 * ("facts") about them, either all or none (RES-4). If the transfer pays several months, one file row is stored as a
 * bank result for each month, and a decision about the row applies to all of these.
 *
 * To keep concurrent changes out, the transaction locks the rows of the payment order and of its version. It also locks
 * the station's guard, the row that is locked so that one transaction at a time changes a station.
 */
import { lineIdOf, sumKeyOf } from '../../../domain/bank/candidate.ts';
import { compareIds } from '../../../domain/ids.ts';
import type { Fact } from '../../../domain/payments/results/place-bank-results.ts';
import { isSameAmount, paidAmountOf } from '../../../domain/payments/results/result-history.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { listEntriesBy } from '../../../store/bank/journal.ts';
import { listLinesBy, type StoredLine } from '../../../store/bank/lines.ts';
import { listSentBills } from '../../../store/bank/sent-payments.ts';
import type { Db } from '../../../store/db.ts';
import { readListReferences } from '../../../store/payments/lists/payment-list-lines.ts';
import {
  listBankResultsBy,
  listBankResultsOfMonths,
  type StoredBankResult,
} from '../../../store/payments/results/bank-results.ts';
import type { Store } from '../../../store/store.ts';
import type { Requester } from '../orders/second-person.ts';
import { refuse } from '../refusals.ts';
import { joinShares, listBillsOfTransfers, rowKeyOf } from './bank-results-of-transfer.ts';
import { type Author, noSuchBankResult, noteFacts } from './decide-bank-results.ts';
import { planFacts, type StatedFact } from './plan-facts.ts';
import { lockPayments, type OrderPayments, readPayments } from './read-payments.ts';
import { writePlaces } from './take-bank-results.ts';

/** Limits the related bank statement lines, because a batch's one debit may be matched with a thousand credits. */
const LINES_MAX = 30;

/** @throws RefusedError; then nothing has changed */
export function decideTransfer(
  store: Store,
  id: string,
  facts: readonly Fact[],
  author: Author,
): Promise<void> {
  return store.transaction('decide transfer', async (tx) => {
    const payments = await lockPayments(tx, await getBillIds(tx, id));
    const stated = factsOfShares(await listRows(tx, payments), payments, facts);
    const groups = await planAll(tx, payments, stated, author.requester);
    await writePlaces(tx, groups, { ...author, decidedIds: stated.map(({ reportId }) => reportId) });
    await noteFacts(tx, stated, author);
  });
}

/** A preview: the transfer as it is, and as it would be after these decisions. It writes nothing. */
export async function checkTransfer(db: Db, id: string, facts: readonly Fact[], requester: Requester) {
  const payments = await readPayments(db, await getBillIds(db, id));
  const rows = await listRows(db, payments);
  let refusal: RefusedError | null = null;
  let groups: Awaited<ReturnType<typeof planAll>> = [];
  try {
    groups = await planAll(db, payments, factsOfShares(rows, payments, facts), requester);
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error;
    refusal = error;
  }
  const places = groups.flatMap((one) => one.places);
  const months = [...payments.values()].map((payment) => {
    const paidAmount = paidAmountOf(payment.history);
    const after = groups.find((one) => one.payment === payment);
    return {
      ...{ billYearMonth: payment.bill.billYearMonth, billAmount: payment.amount, paidAmount },
      paidAfter: after?.paid ?? paidAmount,
      isHeldAfter: (after?.places ?? payment.bankResults).some(({ status }) => status === 'OPEN'),
    };
  });
  return {
    refusal: refusal?.detail ?? null,
    months: months.sort((one, other) => one.billYearMonth.localeCompare(other.billYearMonth)),
    lines: await listLinesOf(db, payments, rows.flat()),
    bankResults: rows.map((shares) => ({
      ...joinShares(shares),
      isOfTransfer: payments.has(shares[0]!.orderBillId ?? ''),
      statusAfter: (places.find((one) => one.id === shares[0]!.id) ?? shares[0]!).status,
    })),
  };
}

async function getBillIds(db: Db, id: string): Promise<string[]> {
  const bankResults = await listBankResultsBy(db, 'id', [id]);
  if (bankResults.length === 0) throw noSuchBankResult(id);
  if (bankResults[0]!.orderBillId === null) throw NO_TRANSFER;
  return listBillsOfTransfers(db, bankResults);
}

/**
 * The bank results of the transfer's months, including those in other orders, grouped by the file row or event they
 * came from.
 */
async function listRows(db: Db, payments: OrderPayments): Promise<StoredBankResult[][]> {
  const months = [...payments.values()].map(({ bill }) => bill);
  return [...Map.groupBy(await listBankResultsOfMonths(db, months), rowKeyOf).values()];
}

function factsOfShares(
  rows: readonly StoredBankResult[][],
  payments: OrderPayments,
  facts: readonly Fact[],
): StatedFact[] {
  const rowOf = (id: string | undefined) => rows.find((shares) => shares.some((one) => one.id === id));
  if (new Set(facts.map(({ reportId }) => rowOf(reportId) ?? reportId)).size < facts.length) throw TWO_FACTS;
  return facts.flatMap(({ reportId, says, repeatsId }) => {
    const shares = rowOf(reportId)?.filter(({ orderBillId }) => payments.has(orderBillId ?? '')) ?? [];
    if (shares.length === 0) throw noSuchBankResult(reportId);
    return shares.map((bankResult) => {
      if (says !== 'REPEATS') return { bankResult, reportId: bankResult.id, says };
      const original = rowOf(repeatsId)?.find(
        ({ billYearMonth }) => billYearMonth === bankResult.billYearMonth,
      );
      const itsFact = facts.find((one) => rowOf(one.reportId) === rowOf(repeatsId))?.says;
      const isHead = itsFact === undefined ? original?.status !== 'REPEAT' : itsFact !== 'REPEATS';
      if (original === undefined || !isHead || !mayRepeat(bankResult, original)) throw NO_REPEAT;
      return { bankResult, reportId: bankResult.id, says, repeatsId: original.id };
    });
  });
}

/**
 * A result can be a duplicate only of one with the same direction and amount. Otherwise money that has moved would
 * disappear from the books.
 */
function mayRepeat(bankResult: StoredBankResult, original: StoredBankResult): boolean {
  if (bankResult.outcome === 'UNCLEAR') return true;
  if ((bankResult.outcome === 'PAID') !== (original.outcome === 'PAID')) return false;
  return bankResult.outcome === 'FAILED' || isSameAmount(bankResult.amount, original.amount);
}

async function planAll(db: Db, payments: OrderPayments, facts: readonly StatedFact[], requester: Requester) {
  const groups = [];
  for (const id of new Set(facts.map(({ bankResult }) => bankResult.orderBillId!)))
    groups.push(await planFacts(db, payments.get(id)!, facts, requester));
  return groups;
}

/**
 * The bank statement lines to show for a transfer: those that name the transfer or its batch, those from which one of
 * its bank results came, and those that are matched with its bookings.
 */
async function listLinesOf(
  db: Db,
  payments: OrderPayments,
  bankResults: readonly StoredBankResult[],
): Promise<StoredLine[]> {
  const references = await readListReferences(db, [...payments.keys()]);
  const sums = (await listSentBills(db, references)).map(sumKeyOf);
  const about = [
    ...(await listLinesBy(
      db,
      'id',
      bankResults.flatMap((one) => lineIdOf(one) ?? []),
    )),
    ...(await listLinesBy(db, 'countsFor', references)),
    ...(await listLinesBy(db, 'countsFor', sums, LINES_MAX)),
  ];
  const matchIds = [...about, ...(await listEntriesBy(db, 'reference', references, 'all'))].flatMap(
    ({ matchId }) => matchId ?? [],
  );
  const all = [...about, ...(await listLinesBy(db, 'matchId', matchIds, LINES_MAX))];
  return [...new Map(all.map((one) => [one.id, one])).values()].sort(
    (one, other) => one.day.localeCompare(other.day) || compareIds(one.id, other.id),
  );
}

const NO_TRANSFER = refuse('UNKNOWN_BILL', {
  en:
    'This bank result does not belong to a bill in any payment order. Book ' +
    'it to months, or decide it in the list of bank results.',
  zh: '该结果不属于任何付款单的账单。请为它指定账期，或在结果列表中处理。',
});

const TWO_FACTS = new RefusedError('invalid', 'REPORT_TWICE', {
  en: 'Give only one decision for each bank result.',
  zh: '每条结果只能有一项认定。',
});

const NO_REPEAT = refuse('NOT_A_REPEAT', {
  en:
    'A bank result can only be a duplicate of a result with the same month, ' +
    'direction and amount. That other result must not be a duplicate itself.',
  zh: '只能认定为与同一账期、方向和金额都相同的结果重复，且那条结果本身不能是重复。',
});
