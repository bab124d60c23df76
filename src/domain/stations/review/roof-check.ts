/** The form of a check that compares one row of a ledger with the books (CHG-1). `checks.ts` lists them. */

import { moneyOf } from '../../household-events/event-money.ts';
import type { AnsweredDoubt, Doubt } from '../../imports/doubt.ts';
import { moneyText, sumOf } from '../../money.ts';
import type { RoofBooks } from '../../owed/roof-books.ts';
import type { Register } from '../../register/versions.ts';
import type { RentPlan } from '../../rent-plans/rent-plan.ts';
import type { Periods } from '../edit-periods.ts';
import type { Roof, RoofChange, WantedRoof } from '../roof.ts';
import type { BookedRoof } from './booked-roof.ts';

/** The stored facts about a row. */
export interface Books {
  readonly currentMonth: string;
  /** Null for a new roof. */
  readonly roof: BookedRoof | null;
  /** The partner of the row or the file. Null if none is named, and undefined if the name is wrong. */
  readonly partnerOrgId: string | null | undefined;
  /** Empty for a new roof, and unless the row has details. */
  readonly register: Register;
  /** Read only if the row has a lease, its end, a paid-until date or a mapping's terms. A plan that was removed has no rows. */
  readonly plan: RentPlan | undefined;
  /** By id: the company that the row names, and the roof's former ones. */
  readonly companyNames: ReadonlyMap<string, string>;
  /** The people beside whose names the row's ID number stands, in the books and in the file. */
  readonly numberHolders: readonly NumberHolder[];
  /** Of the file's column that ends a lease early. */
  readonly endHeading: string | undefined;
}

/** A person beside whose name an ID number stands. */
export interface NumberHolder {
  readonly stationNo: string;
  readonly ownerName: string;
  /** False if it stands only in the file. */
  readonly isStored: boolean;
}

export interface ComparedRow {
  /** As the file has it. */
  readonly written: Roof;
  /** As the earlier checks and their answers have left it. */
  readonly wanted: WantedRoof;
  readonly books: Books;
}

/** A roof's rents and payments. They are costly, so they are read only for a row that differs. */
export interface RoofMoney {
  readonly books: RoofBooks | undefined;
  /** The months that are on the list of an open order. */
  readonly listedMonths: readonly string[];
}

export interface RoofDifference {
  /** The questions about it. While one has no answer, no row of the roof is written. */
  readonly doubts?: readonly Doubt[] | ((money: RoofMoney) => readonly Doubt[]);
  /** @param answered the doubts, in their order */
  changeFor(answered: readonly AnsweredDoubt[]): RoofChange;
}

/**
 * @param rows the rows of the same stored roof, this one included
 * @returns null if the row agrees with the books
 */
export type RoofCheck = (row: ComparedRow, rows: readonly ComparedRow[]) => RoofDifference | null;

/** A difference that needs no answer. */
export const changing = (change: RoofChange): RoofDifference => ({ changeFor: () => change });

/** A difference with one question. */
export function asking(
  doubt: Doubt | ((money: RoofMoney) => Doubt),
  changeFor: (answered: AnsweredDoubt) => RoofChange = () => ({}),
): RoofDifference {
  return {
    doubts: typeof doubt === 'function' ? (money) => [doubt(money)] : [doubt],
    changeFor: ([answered]) => changeFor(answered!),
  };
}

export function unpaidRentOf({ books }: RoofMoney, owners: Periods, currentMonth: string): string {
  const people = owners.map(({ id, value }) => ({
    role: 'OWNER' as const,
    ownerId: id!,
    householdName: value,
  }));
  return moneyText(sumOf(moneyOf(books, people, currentMonth).figures.owners.map(({ unpaid }) => unpaid)));
}
