/** Says for some rows of a file of payment results whether each is recorded, known, kept for a person, or refused. */

import type { RowRefusal } from '../../../domain/imports/import.ts';
import { amount } from '../../../domain/money.ts';
import { isLiveLockStatus } from '../../../domain/payments/locks/lock-status.ts';
import {
  type BillState,
  findFutureTime,
  findMissingAmount,
  judgeByHistory,
  judgeResult,
  mayBeOld,
  stateOfBill,
} from '../../../domain/payments/results/judge-result.ts';
import { type NamedBill, unknownNameOf } from '../../../domain/payments/results/name-bill.ts';
import type { RepeatedBills } from '../../../domain/payments/results/repeated-bills.ts';
import {
  type ResultFile,
  type ResultRow,
  readClaim,
  reportOfRow,
} from '../../../domain/payments/results/result-claim.ts';
import { findKept, isBooked, type ResultHistory } from '../../../domain/payments/results/result-history.ts';
import * as why from '../../../domain/payments/results/result-refusals.ts';
import { assert } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import { listExcludedOrderBills } from '../../../store/payments/orders/order-bills.ts';
import type { FoundOrderBill } from '../../../store/payments/results/named-order-bills.ts';
import { listResultsOfBills } from '../../../store/payments/results/result-files.ts';
import { readHistories } from '../../../store/payments/results/result-history.ts';
import { listKeptOfNames, type StoredResult } from '../../../store/payments/results/unmatched-results.ts';
import type { RowVerdict } from '../../imports/import-kind.ts';
import { findBillsOfEarlierVersions, findNamedBills } from './find-named-bills.ts';
import type { PublishedOrder } from './published-order.ts';
import type { ResultRequest } from './write-results.ts';

/** The data that the checks of all rows share. */
export interface Check {
  readonly order: PublishedOrder;
  readonly file: ResultFile;
  readonly repeated: RepeatedBills;
  readonly isConfirmed: boolean;
  readonly now: string;
}

type Verdict = RowVerdict<ResultRequest>;

export async function judgeRows(db: Db, check: Check, rows: readonly ResultRow[]): Promise<Verdict[]> {
  const { order } = check;
  const inPublished = await findNamedBills(db, order, rows);
  const unnamed = rows.filter((_, at) => inPublished[at]!.bill === null);
  const inEarlier = await findBillsOfEarlierVersions(db, order, unnamed);
  const named = rows.map((row, at): NamedBill<FoundOrderBill> => {
    const bill = inEarlier.get(row);
    return bill === undefined ? inPublished[at]! : { bill, refusals: [why.OTHER_VERSION] };
  });
  const bills = named.flatMap(({ bill }) => bill ?? []);
  // A row that names its order bill cannot be the result of an earlier one (PAY-16).
  const withoutId = named.flatMap(({ bill }, at) =>
    rows[at]!.cells.orderBillId === null ? (bill ?? []) : [],
  );
  const knownOf = await readBills(db, order, bills, withoutId);
  // A file without any bill of the order is most likely the wrong file.
  const unknownNames = rows.map((row, at) => {
    const { bill, refusals } = named[at]!;
    return bill !== null || check.repeated.isEmpty
      ? null
      : unknownNameOf(row, readClaim(row, check.file), refusals);
  });
  const kept = await listKeptOfNames(
    db,
    order.paymentOrderId,
    unknownNames.filter((name) => name !== null),
  );
  return rows.map((row, at) => {
    const { bill, refusals } = named[at]!;
    if (bill === null) return refuseUnnamed(check, row, refusals, { namedAs: unknownNames[at]!, kept });
    return judgeRow(check, row, refusals, knownOf(bill));
  });
}

/** @param withEarlier the bills whose `earlierResult` is needed */
async function readBills(
  db: Db,
  { paymentOrderId }: PublishedOrder,
  bills: readonly FoundOrderBill[],
  withEarlier: readonly FoundOrderBill[],
): Promise<(bill: FoundOrderBill) => KnownBill> {
  const ids = bills.map((bill) => bill.orderBillId);
  const excluded = new Set(await listExcludedOrderBills(db, paymentOrderId, ids));
  const histories = await readHistories(db, bills);
  const partnerBillIds = withEarlier.map((bill) => bill.partnerBillId);
  const results = Map.groupBy(await listResultsOfBills(db, partnerBillIds), (one) => one.partnerBillId);
  return (bill) => {
    const { orderBillId, partnerBillId, lockStatus } = bill;
    const history = histories.get(orderBillId)!;
    const earlierResult =
      results.get(partnerBillId)?.findLast((one) => one.orderBillId !== orderBillId) ?? null;
    const standing = { isHeld: isLiveLockStatus(lockStatus), isExcluded: excluded.has(orderBillId) };
    return { bill, history, state: stateOfBill({ ...bill, ...standing, earlierResult }, history) };
  };
}

/** A clear payment of an unknown bill is kept for a person, once (RES-8). */
function refuseUnnamed(
  { order, file, now }: Check,
  row: ResultRow,
  namingRefusals: readonly RowRefusal[],
  { namedAs, kept }: { readonly namedAs: string | null; readonly kept: readonly StoredResult[] },
): Verdict {
  const claim = readClaim(row, file);
  const others = [...findFutureTime(claim, now), ...findMissingAmount(row, claim, file)];
  const refusal = why.joinRefusals([...namingRefusals, ...claim.refusals, ...others]);
  const report = reportOfRow(row, claim);
  const isKept =
    namedAs !== null &&
    others.length === 0 &&
    report?.outcome === 'PAID' &&
    findKept(report, { kept: kept.filter((one) => one.namedAs === namedAs) }) === undefined;
  if (!isKept) return { outcome: 'REFUSED', refusal };
  const request = { ...report, versionId: order.versionId, orderBillId: null, namedAs, refusal };
  return {
    outcome: 'REFUSED',
    refusal: why.asKept(refusal),
    request: { ...request, needsConfirmation: false, takesBack: false },
  };
}

interface KnownBill {
  readonly bill: FoundOrderBill;
  readonly state: BillState;
  readonly history: ResultHistory;
}

function judgeRow(
  { order, file, repeated, isConfirmed, now }: Check,
  row: ResultRow,
  namingRefusals: readonly RowRefusal[],
  { bill, state, history }: KnownBill,
): Verdict {
  const claim = readClaim(row, file);
  const report = reportOfRow(row, claim);
  const isOfEarlierVersion = namingRefusals.includes(why.OTHER_VERSION);
  const { isKnown, refusals: billRefusals } = judgeByHistory(
    judgeResult(claim, state),
    report,
    history,
    state,
  );
  const refusals = [...namingRefusals, ...claim.refusals, ...findFutureTime(claim, now)];
  if (!isOfEarlierVersion) refusals.push(...billRefusals, ...repeated.judge(claim, bill));
  if (!isOfEarlierVersion && order.auditRefusal !== null) refusals.push(order.auditRefusal);
  if (!isKnown) refusals.push(...findMissingAmount(row, claim, file));
  const needsConfirmation =
    !isKnown && !isOfEarlierVersion && claim.outcome !== 'NONE' && mayBeOld(row, state, order);
  if (needsConfirmation && !isConfirmed)
    refusals.push(why.resultMayBeOld(state.earlierResult!.orderNo, order.publishedTime));

  const { orderBillId, partnerStationNo, platformStationNo, householdName, billYearMonth } = bill;
  const found = { orderBillId, partnerStationNo, platformStationNo, householdName, billYearMonth };
  const takesBack = report?.outcome === 'RETURNED' && state.hasResult;
  const request = { versionId: order.versionId, orderBillId, needsConfirmation, takesBack };
  if (refusals.length > 0) {
    const refusal = why.joinRefusals(refusals);
    const isCopy = report !== null && refusals.includes(why.ROW_REPEATED) && repeated.isCopy(report, bill);
    const isNew = report !== null && !isBooked(report, history) && findKept(report, history) === undefined;
    return isNew && !isCopy && why.isMisfit(refusals)
      ? {
          outcome: 'REFUSED',
          refusal: why.asKept(refusal),
          request: { ...request, ...report, refusal },
          found,
        }
      : { outcome: 'REFUSED', refusal, found };
  }
  if (isKnown) return { outcome: 'UNCHANGED', found };

  assert(report !== null, 'a row without a result or amount is refused');
  const created = {
    outcome: 'CREATED',
    request: { ...request, ...report, refusal: null },
    found: { ...found, paymentResult: report.outcome },
  } as const;
  if (report.outcome !== 'PAID') return created;
  // The rest of a bill that is paid in part becomes payable again, so the preview shows both amounts.
  const isWhole = amount(report.amount).equals(bill.amount);
  return {
    ...created,
    amount: report.amount,
    ...(isWhole ? {} : { changes: { amount: [bill.amount, report.amount] } }),
  };
}
