/** Decides which months of a station the check of proposals must read, and carries the others forward (ACC-19). */
import { hash } from 'node:crypto';
import { type CarriedBooks, carryBooks, isWithinCutOff } from '../../domain/ledger/carried-books.ts';
import type { StationBooks } from '../../domain/ledger/earned-sums.ts';
import type { MappingPeriod } from '../../domain/stations/mapping-period.ts';
import type { Db } from '../db.ts';
import { OrderBill } from '../entities/payment.ts';
import { isShortPaid } from '../payments/results/payment-facts.ts';
import { listStationMovements, type Movement } from '../payments/results/station-movements.ts';
import { alias, pick, sql } from '../statement.ts';
import { monthsAfter, readCarriedAccounts, type StoredBooks, upsertCarriedBooks } from './carried-books.ts';
import type { PartnerTerms } from './difference-inputs.ts';

const orderBill = alias(OrderBill, 'o');

/** Raise it when the sums change their meaning. Stored sums are then calculated again. */
const SUMS_FORMAT = 2;

/** The state of a station whose months can be carried forward. */
export interface Carry {
  /** Null if no valid sums are stored. */
  readonly stored: StoredBooks | null;
  /** No later month may be carried. */
  readonly lastMonth: string;
  /** It covers the sums too, so that damaged ones are not used. */
  readonly digestOf: (books: CarriedBooks) => string;
}

interface Station extends Pick<StationBooks, 'cycle' | 'currentMonth'> {
  readonly isShared: boolean;
  readonly stationId: string;
  readonly period: MappingPeriod;
}

/** @returns `movements` lacks the payments of orders for the months that `carries` has stored */
export async function readOpenMovements(
  db: Pick<Db, 'many'>,
  { partnerOrgId, basisChanges }: Pick<PartnerTerms, 'partnerOrgId' | 'basisChanges'>,
  stations: readonly Station[],
): Promise<{ carries: Map<string, Carry>; movements: Movement[] }> {
  const ids = stations.map(({ stationId }) => stationId);
  const accounts = await readCarriedAccounts(db, partnerOrgId, ids);
  const read = await listStationMovements(
    db,
    ids,
    monthsAfter(ids, (id) => accounts.get(id)?.books),
  );
  const byStation = Map.groupBy(read, (one) => one.stationId);
  const carries = new Map<string, Carry>();
  for (const station of stations) {
    const account = accounts.get(station.stationId);
    const moved = byStation.get(station.stationId) ?? [];
    // Between periods and between partners, money counts across months, so the check needs each of them.
    const isShared = station.isShared || moved.some((one) => one.partnerOrgId !== partnerOrgId);
    if (account === undefined || isShared) continue;
    const { books, lastMonth, version } = account;
    const digestOf = ({ toMonth, sums }: CarriedBooks) => {
      const outsideOrders = moved
        .filter(({ month, kind }) => month <= toMonth && kind !== 'paidByOrder')
        .map(({ month, kind, amount }) => `${month} ${kind} ${amount}`);
      return hash(
        'sha256',
        JSON.stringify([
          SUMS_FORMAT,
          version,
          basisChanges,
          station.period,
          outsideOrders.sort(),
          toMonth,
          Object.entries(sums).sort(),
        ]),
      );
    };
    const isValid =
      books !== null && books.sourceDigest === digestOf(books) && isWithinCutOff(books, station);
    carries.set(station.stationId, { stored: isValid ? books : null, lastMonth, digestOf });
  }
  const outdated = new Set(ids.filter((id) => accounts.get(id)?.books && !carries.get(id)?.stored));
  const whole = outdated.size === 0 ? [] : await listStationMovements(db, [...outdated]);
  return { carries, movements: [...read.filter((one) => !outdated.has(one.stationId)), ...whole] };
}

/** @param stations read under their guards. No bill up to their `lastMonth` has changed since, or is about to. */
export async function carryStationBooks(
  db: Db,
  partnerOrgId: string,
  stations: ReadonlyMap<string, StationBooks & { readonly carry: Carry | null }>,
): Promise<void> {
  const moved = [...stations].flatMap(([platformStationId, { carry, ...books }]) => {
    const next = carry && carryBooks(books, carry.lastMonth);
    return carry === null || next === null ? [] : { platformStationId, carry, next };
  });
  if (moved.length === 0) return;
  const isNew = monthsAfter(
    moved.map((one) => one.platformStationId),
    (id) => stations.get(id)?.carry?.stored,
  );
  const short = await db.many(
    sql`SELECT ${pick(orderBill, 'platformStationId', 'billYearMonth')} FROM ${orderBill.by('idx_order_bill_station')}
         WHERE ${isNew(orderBill.platformStationId, orderBill.billYearMonth)} AND ${isShortPaid(orderBill)}`,
  );
  const shortOf = Map.groupBy(short, (one) => one.platformStationId);
  const rows = moved.map(({ platformStationId, carry, next }) => {
    const months = (shortOf.get(platformStationId) ?? []).map((one) => one.billYearMonth);
    const added = new Set(months.filter((month) => month <= next.toMonth));
    const shortMonths = [carry.stored?.shortMonths, ...added].filter(Boolean).join(',');
    return { ...next, platformStationId, shortMonths, sourceDigest: carry.digestOf(next) };
  });
  await upsertCarriedBooks(db, partnerOrgId, rows);
}
