/** Reads all that a station's passbook needs. It reads only this station's rows, and takes no guard (ROF-5). */
import { amount, moneyText, sumOf } from '../../domain/money.ts';
import { dayOf } from '../../domain/month.ts';
import type { PassbookSources, SentMoney } from '../../domain/overview/passbook.ts';
import { movedMoneyOf } from '../../domain/overview/transfers.ts';
import { calculateAccounts } from '../../domain/owed/accounts.ts';
import type { Db } from '../../store/db.ts';
import { readObstaclesOfBills } from '../../store/overview/station-months.ts';
import { listEntriesOfOrders, listValidEarlierPayments } from '../../store/overview/transfers.ts';
import { readRoofs } from '../../store/owed/roofs.ts';

export async function readPassbook(
  db: Db,
  platformStationId: string,
  currentMonth: string,
): Promise<PassbookSources | null> {
  const books = (await readRoofs(db, [platformStationId])).get(platformStationId);
  if (books === undefined) return null;
  const accounts = calculateAccounts(books);
  const asking = accounts.sources.filter(({ kind }) => kind === 'NOT_ORDERED' || kind === 'RAISE');
  const obstacles = await readObstaclesOfBills(
    db,
    asking.map(({ bill }) => bill!.partnerBillId),
  );
  const sent = await readSentMoney(db, platformStationId);
  for (const { id, time, amount } of await listValidEarlierPayments(db, [platformStationId]))
    sent.set(`earlier ${id}`, { time, lastFour: null, amount, transfers: 1 });
  return { books, accounts, obstacles, sent, currentMonth };
}

/** A payment that has come back whole is left out. */
async function readSentMoney(db: Db, platformStationId: string): Promise<Map<string, SentMoney>> {
  const moved = movedMoneyOf(await listEntriesOfOrders(db, [platformStationId]));
  type Entry = (typeof moved)[number];
  const hasComeBack = (one: Entry) =>
    moved.some((back) => back.reversedEventId === one.eventId && sumOf([back.amount, one.amount]).isZero());
  const payments = moved.filter((one) => amount(one.amount).greaterThan(0) && !hasComeBack(one));
  const transferOf = ({ reference, orderBillId, time }: Entry) =>
    `${reference ?? orderBillId} ${dayOf(time)}`;
  return new Map(
    [...Map.groupBy(payments, (one) => `order ${one.orderBillId}`)].map(([id, own]) => {
      const whole = payments.filter((one) => own.map(transferOf).includes(transferOf(one)));
      const { time, lastFour } = own.toSorted((one, other) => one.time.localeCompare(other.time)).at(-1)!;
      return [
        id,
        { time, lastFour, amount: moneyText(sumOf(whole.map((one) => one.amount))), transfers: own.length },
      ];
    }),
  );
}
