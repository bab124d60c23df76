/**
 * Finds the stations to which an unknown payment may belong, and closes its open bank result once the same row is
 * matched to a transfer (RES-8, TRF-8).
 */

import { type BankResult, hasMovedOn } from '../../../domain/payments/results/bank-result.ts';
import { holderIn, lastFourIn } from '../../../domain/payments/results/match-transfer.ts';
import type { ResultRow } from '../../../domain/payments/results/result-claim.ts';
import { isSameName } from '../../../domain/payments/results/row-doubts.ts';
import {
  hasSameId,
  isSameDay,
  isSameMovement,
  isSameRow,
} from '../../../domain/payments/results/same-movement.ts';
import type { Db } from '../../../store/db.ts';
import { compareWithStored } from '../../../store/payees/account-numbers.ts';
import { listPayeesEndingIn } from '../../../store/payments/results/bank-result-holds.ts';
import {
  listBankResultsBy,
  moveBankResult,
  type StoredBankResult,
} from '../../../store/payments/results/bank-results.ts';
import type { SecretKey } from '../../../store/secret-box.ts';
import { listMappingsNamed, listStationsNamed } from '../../../store/stations/named.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { afterPayment } from '../../ledger/after-change.ts';
import { monthsOf } from './decide-bank-results.ts';
import type { Arrival } from './take-bank-results.ts';

/**
 * Finds each row's possible stations by its station number or its account. If a masked account matches several payees,
 * those with the row's holder name are preferred.
 */
export async function findFittingStations(
  db: Db,
  keys: readonly SecretKey[],
  rows: readonly ResultRow[],
): Promise<Map<ResultRow, string[]>> {
  const valuesOf = (name: 'platformStationNo' | 'partnerStationNo') =>
    rows.flatMap(({ cells }) => cells[name] ?? []);
  const stations = await listStationsNamed(db, valuesOf('platformStationNo'), []);
  const mappings = await listMappingsNamed(db, [], valuesOf('partnerStationNo'));
  const lastFours = rows.flatMap(({ cells }) => lastFourIn(cells.payeeAccountNo) ?? []);
  const payees = Map.groupBy(await listPayeesEndingIn(db, lastFours), (one): string | null => one.lastFour);
  const stationsOf = (row: ResultRow) => {
    const { platformStationNo, partnerStationNo, payeeAccountNo } = row.cells;
    const fitting = (payees.get(lastFourIn(payeeAccountNo)) ?? []).filter((payee) =>
      compareWithStored(keys, payeeAccountNo, payee).startsWith('SAME'),
    );
    const named = fitting.filter(({ holder }) => isSameName(holderIn(row) ?? holder, holder));
    const paid = named.length > 0 ? named : fitting;
    const ours = stations.flatMap((one) => (one.stationNo === platformStationNo ? one.id : []));
    const theirs = mappings.flatMap((one) =>
      one.partnerStationNo === partnerStationNo ? (one.platformStationId ?? []) : [],
    );
    return new Set([
      ...ours,
      // Other partners may use the same station number. Their stations are left out if our own station number confirms
      // one of the matches.
      ...(ours.some((id) => theirs.includes(id)) ? [] : theirs),
      ...paid.map(({ subjectId }) => subjectId),
    ]);
  };
  return new Map(rows.map((row) => [row, [...stationsOf(row)]]));
}

/**
 * For the newly received bank results that were matched to a bill: lists the stored bank results that came from a file
 * row with the same content (the same `rowDigest`).
 */
export function listEqualBankResults(db: Db, arrivals: readonly Arrival[]): Promise<StoredBankResult[]> {
  const digests = arrivals.flatMap(({ orderBillId, bankResult }) =>
    orderBillId === null ? [] : (bankResult.rowDigest ?? []),
  );
  return listBankResultsBy(db, 'rowDigest', [...new Set(digests)]);
}

/**
 * A row may be open as an unknown payment, or at the wrong transfer, because it was first uploaded for another batch.
 * Now that the row is stored for the right transfer, the open result becomes a duplicate, so that its money does not
 * count twice. The caller has locked the bills of `listEqualBankResults`.
 */
export async function closeMisplaced(
  tx: Transaction,
  arrivals: readonly Arrival[],
  actor: string,
): Promise<void> {
  const storedOf = Map.groupBy(await listEqualBankResults(tx, arrivals), ({ rowDigest }) => rowDigest);
  const closed = new Set<StoredBankResult>();
  for (const parts of Map.groupBy(arrivals, ({ bankResult }) => bankResult.fileRow).values()) {
    const { bankResult } = parts[0]!;
    const { own = [], others = [] } = Object.groupBy(storedOf.get(bankResult.rowDigest) ?? [], (one) =>
      parts.some(({ orderBillId }) => orderBillId !== null && orderBillId === one.orderBillId)
        ? 'own'
        : 'others',
    );
    const isSame = (one: BankResult) =>
      one.outcome === bankResult.outcome &&
      (isSameRow(one, bankResult) || (hasSameId(one, bankResult) && isSameDay(one.time, bankResult.time)));
    const here = own.find((one) => isSame(one) && !hasMovedOn(one));
    if (here === undefined) continue;
    const repeatOfId = here.repeatOfId ?? here.id;
    const waiting = others.filter(
      (one) =>
        one.status === 'OPEN' &&
        one.doubt !== 'REOPENED' &&
        (one.isByAccount || one.orderBillId === null) &&
        !closed.has(one),
    );
    const same = waiting.filter(isSame);
    const whole = { ...bankResult, amount: bankResult.wholeAmount ?? bankResult.amount };
    const mayBeEqual =
      same.length === 0 &&
      bankResult.isByAccount &&
      bankResult.time !== null &&
      others.every((one) => one.repeatOfId !== repeatOfId);
    const equal = mayBeEqual
      ? waiting.filter((one) => one.orderBillId === null && isSameMovement(one, whole))
      : [];
    for (const one of [...same, ...equal.slice(0, 1)]) {
      await moveBankResult(tx, one, { status: 'REPEAT', repeatOfId }, { actor, reason: null });
      closed.add(one);
    }
  }
  await afterPayment(tx, { pending: monthsOf([...closed]) });
}
