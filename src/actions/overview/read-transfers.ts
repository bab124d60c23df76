/** Reads the money that has moved at some of our stations, with the owner who got or returned it (ROF-2, ROF-3). */

import { amount, moneyText } from '../../domain/money.ts';
import { shanghaiTime } from '../../domain/month.ts';
import { type Owner, ownerIn, ownersOf } from '../../domain/overview/roof-periods.ts';
import { joinMonths, movedMoneyOf, yearOf } from '../../domain/overview/transfers.ts';
import { paymentIdOf } from '../../domain/owed/cover-sources.ts';
import { type PaymentEvidence, presentOwnerOf, recipientOf } from '../../domain/owed/recipient.ts';
import type { PaidTo } from '../../domain/owed/roof-books.ts';
import type { Db } from '../../store/db.ts';
import { isoInstant } from '../../store/instant.ts';
import {
  listEntriesOfOrders,
  listRefundsAndOffsets,
  listValidEarlierPayments,
} from '../../store/overview/transfers.ts';
import { listApprovedDecisions } from '../../store/owed/decisions.ts';
import { listOwnersCards } from '../../store/owed/owners-cards.ts';
import { readPaidMonths } from '../../store/owed/paid-months.ts';
import { byStation } from '../../store/owed/roof-money.ts';
import { listOwnerChanges } from '../../store/stations/periods.ts';
import { loadStations } from '../../store/stations/station-lists.ts';

const WITHOUT_ORDER = {
  householdName: null,
  projectCompanyName: null,
  paymentOrderId: null,
  orderNo: null,
  reference: null,
  payee: null,
  recipient: null,
};

type MoneyRows = ReturnType<Awaited<ReturnType<typeof readMoneyRows>>>;

/** @returns in the order of the ids; an unknown id is left out */
export async function readStationsWithMoney(db: Db, stationIds: readonly string[]) {
  const stations = await loadStations(db, stationIds);
  const changes = await listOwnerChanges(db, stationIds);
  const rowsOf = await readMoneyRows(db, stationIds);
  return stations.map((station) => {
    const { id, mappings } = station;
    const present = mappings.findLast(({ activeToMonth }) => activeToMonth === null) ?? mappings.at(-1);
    // A new partner's mapping may lack the name, which the owner's account then takes from an earlier mapping too.
    const name = [present, station, ...mappings.toReversed()].find(
      (one) => one?.householdName,
    )?.householdName;
    const owners = ownersOf(changes.get(id) ?? [], name ?? null);
    return { ...station, owners, ...moneyOf(rowsOf(id), owners) };
  });
}

/** @returns a function that gives the rows of one station */
async function readMoneyRows(db: Db, stationIds: readonly string[]) {
  const moved = movedMoneyOf(await listEntriesOfOrders(db, stationIds));
  const booked = await listValidEarlierPayments(db, stationIds);
  const decisions = await listApprovedDecisions(db, stationIds);
  const covered = await readCoveredMonths(db, decisions, [
    ...moved.map((one) => ({ ...one, paymentId: `order ${one.orderBillId}` })),
    ...booked.map((one) => ({ ...one, paymentId: `earlier ${one.id}` })),
  ]);
  const cards = byStation(await listOwnersCards(db, stationIds));
  const lookUp = <Row extends { readonly platformStationId: string }>(rows: readonly Row[]) => {
    const groups = Map.groupBy(rows, ({ platformStationId }) => platformStationId);
    return (id: string) => groups.get(id) ?? [];
  };
  const [movedAt, bookedAt, decisionsAt] = [lookUp(moved), lookUp(booked), lookUp(decisions)];
  const settlementsAt = lookUp(await listRefundsAndOffsets(db, stationIds));
  return (id: string) => ({
    moved: movedAt(id),
    booked: bookedAt(id),
    decisions: decisionsAt(id),
    settlements: settlementsAt(id),
    cards: cards.get(id) ?? [],
    covered,
  });
}

function moneyOf(rows: MoneyRows, owners: readonly Owner[]) {
  const { decisions, cards, covered } = rows;
  // A sheet is printed only for present owners. An assumed payment is listed whole under its month's owner of that time.
  const receivedBy = (month: string, evidence: Omit<PaymentEvidence, 'month'>, sentTo: PaidTo | null) => {
    const { ownerId, paidTo } = recipientOf(owners, cards, { ...evidence, month }, false);
    return {
      ownerId: presentOwnerOf(owners, { month, ownerId, householdName: null }),
      /** The person whom the bank's row names, unless the money went where its order sent it. */
      recipient: paidTo ?? sentTo,
    };
  };
  const ofOrders = rows.moved.map((entry) => ({
    ...transferOf(entry),
    ...receivedBy(entry.billYearMonth, entry, {
      name: entry.holder ?? entry.householdName,
      lastFour: entry.lastFour ?? entry.paidTo?.lastFour ?? null,
    }),
    coveredMonths: covered.get(`order ${entry.orderBillId}`)!,
  }));
  const earlier = rows.booked.map(
    ({ id, platformStationId: _station, assumedOwners, paidTo, ...payment }) => ({
      ...WITHOUT_ORDER,
      ...payment,
      kind: 'EARLIER_PAYMENT' as const,
      ...receivedBy(payment.billYearMonth, { ...payment, assumedOwners, paidTo, ownerId: null }, null),
      coveredMonths: covered.get(`earlier ${id}`)!,
    }),
  );
  const payments = [...earlier, ...ofOrders];
  // An overpayment is settled by the owner who has got it.
  const settled = rows.settlements.map(({ platformStationId: _station, ...one }) => {
    const { partnerOrgId, billYearMonth } = one;
    const paid = payments.findLast(
      (it) => it.billYearMonth === billYearMonth && it.partnerOrgId === partnerOrgId,
    );
    return { ...one, ownerId: paid?.ownerId ?? ownerIn(owners, billYearMonth).ownerId };
  });
  const ofAccounts = decisions
    .filter(({ kind }) => kind === 'REFUNDED')
    .map((one) => {
      const { partnerOrgId, month: billYearMonth } = one.parts[0]!;
      const ownerId = presentOwnerOf(owners, { ...one, month: billYearMonth });
      return { partnerOrgId, billYearMonth, ownerId, amount: one.amount, time: isoInstant(one.decidedTime!) };
    });
  const refunds = [...settled.filter(({ kind }) => kind === 'REFUNDED'), ...ofAccounts].map(
    ({ partnerOrgId, billYearMonth, ownerId, time, ...refund }) => ({
      ...WITHOUT_ORDER,
      ...{ partnerOrgId, billYearMonth, ownerId, time },
      kind: 'REFUND' as const,
      coveredMonths: [billYearMonth],
      amount: moneyText(amount(refund.amount).negated()),
    }),
  );
  const transfers = [...earlier, ...joinMonths(ofOrders), ...refunds]
    .map((one) => ({ months: [one.billYearMonth], ...one, year: yearOf(one.time, one.billYearMonth) }))
    .sort((one, other) => sortKeyOf(one).localeCompare(sortKeyOf(other)));
  const offsets = settled.flatMap(({ kind: _kind, partnerOrgId: _partner, offsetMonth, ...offset }) =>
    offsetMonth === null ? [] : [{ ...offset, offsetMonth, year: yearOf(offset.time, offsetMonth) }],
  );
  return { transfers, offsets };
}

/** @returns by payment. A part that two owners have settled between them has the payment's id and a suffix. */
async function readCoveredMonths(
  db: Db,
  decisions: Awaited<ReturnType<typeof listApprovedDecisions>>,
  payments: readonly Record<'paymentId' | 'platformStationId' | 'partnerOrgId' | 'billYearMonth', string>[],
): Promise<Map<string, string[]>> {
  const paid = await readPaidMonths(
    db,
    payments,
    (source, { paymentId }) => paymentIdOf(source) === paymentId,
    {},
  );
  // These months are paid again to their owner, but the transfer was made for them.
  const paidAgain = decisions.flatMap(({ kind, parts }) => (kind === 'PAY_RIGHT_OWNER' ? parts : []));
  return new Map(
    [...paid].map(([{ paymentId }, months]) => {
      const all = [...months, ...paidAgain.filter((part) => part.paymentId === paymentId)];
      return [paymentId, [...new Set(all.map(({ month }) => month))].sort()];
    }),
  );
}

/** A return often has only its day. So transfers are sorted by day, and stay in the order of the books within one. */
function sortKeyOf({
  time,
  billYearMonth,
}: {
  readonly time: string | null;
  readonly billYearMonth: string;
}): string {
  return time === null ? billYearMonth : shanghaiTime(time).slice(0, 'YYYY-MM-DD'.length);
}

function transferOf(entry: MoneyRows['moved'][number]) {
  const { time, billYearMonth, partnerOrgId, householdName, projectCompanyName, holder, bankName, lastFour } =
    entry;
  const { paymentOrderId, orderNo, reference } = entry;
  return {
    kind: entry.isReturn ? ('RETURN' as const) : ('PAYMENT' as const),
    time,
    amount: entry.amount,
    billYearMonth,
    partnerOrgId,
    householdName,
    projectCompanyName,
    paymentOrderId,
    orderNo,
    reference,
    payee: holder === null ? null : { holder, bankName: bankName!, lastFour: lastFour! },
  };
}
