/** A row of a ledger beside its roof in the books, and the parts that the steps of the review share (CHG-1). */
import { moneyOf } from '../../../../domain/household-events/event-money.ts';
import type { AnsweredDoubt, Doubt } from '../../../../domain/imports/doubt.ts';
import { moneyText, sumOf } from '../../../../domain/money.ts';
import type { Periods } from '../../../../domain/stations/edit-periods.ts';
import type { BookedRoof } from '../../../../domain/stations/review/booked-roof.ts';
import type { WrittenCard } from '../../../../domain/stations/review/cards.ts';
import type { TableRow } from '../../../../files/table.ts';
import { readRoofs } from '../../../../store/owed/roofs.ts';
import { fingerprintOf } from '../../../../store/payees/account-numbers.ts';
import { listBookedRoofs } from '../../../../store/stations/compared-roofs.ts';
import type { Store } from '../../../../store/store.ts';
import type { ImportContext } from '../../../imports/import-kind.ts';
import type { RowPayee } from '../../../payees/payee-rows.ts';
import { readForRows } from '../../find-named.ts';
import type { StationRow } from '../ledger/station-rows.ts';
import type { RowDecision } from './row-decision.ts';

export interface Review {
  readonly store: Store;
  readonly context: ImportContext;
  readonly currentMonth: string;
}

export interface ComparedRow {
  readonly row: StationRow<string>;
  /** Wrong cells are null. */
  readonly cells: TableRow['cells'];
  readonly decision: RowDecision;
  /** Null for a new station. */
  roof: BookedRoof | null;
  card: WrittenCard | null;
}

export type KnownRow = ComparedRow & { readonly roof: BookedRoof };

/** @returns for each row, the stored roof that it names */
export async function findBookedRoofs(
  store: Store,
  rows: readonly TableRow['cells'][],
): Promise<(BookedRoof | null)[]> {
  return (await readForRows(store, rows, listBookedRoofs)).map((roof) => roof ?? null);
}

export function writtenCardOf({ secretKeys }: Store, payee: RowPayee): WrittenCard {
  return { ...payee, fingerprints: secretKeys.map((key) => fingerprintOf(key, payee.accountNo)) };
}

export function leaveOutCard(one: ComparedRow): void {
  one.decision.cells.accountNo = null;
  one.card = null;
}

/** Asks one question about each row, and keeps the answer in the row's decision. */
export async function askAbout<Row extends Pick<ComparedRow, 'row' | 'decision'>>(
  { context }: Review,
  rows: readonly Row[],
  doubtOf: (one: Row) => Doubt,
): Promise<(readonly [Row, AnsweredDoubt])[]> {
  if (rows.length === 0) return [];
  const answered = await context.ask!(rows.map((one) => ({ ...doubtOf(one), rowNo: one.row.rowNo })));
  for (const [at, { decision }] of rows.entries()) decision.doubts.push(answered[at]!);
  return rows.map((one, at) => [one, answered[at]!]);
}

/** @returns a function that gives the unpaid rent of some owners of one of these roofs */
export async function readUnpaidRent(
  { store, currentMonth }: Pick<Review, 'store' | 'currentMonth'>,
  rows: readonly Pick<KnownRow, 'roof'>[],
): Promise<(roof: BookedRoof, owners: Periods) => string> {
  const books = await readRoofs(store, [...new Set(rows.map(({ roof }) => roof.station.id))]);
  return ({ station }, owners) => {
    const people = owners.map(({ id, value }) => ({
      role: 'OWNER' as const,
      ownerId: id!,
      householdName: value,
    }));
    const { figures } = moneyOf(books.get(station.id), people, currentMonth);
    return moneyText(sumOf(figures.owners.map(({ unpaid }) => unpaid)));
  };
}
