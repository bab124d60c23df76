/**
 * Adds up the rent that owners have earned in one month (INB-8). The database adds up the ordinary stations. Rare ones,
 * such as those with two partners in the month, are calculated as in their owners' accounts.
 */
import { inSteps } from '../../domain/in-steps.ts';
import { type Amount, moneyText, sumOf } from '../../domain/money.ts';
import { coverRents } from '../../domain/owed/cover.ts';
import type { Rent } from '../../domain/owed/rents.ts';
import { mappingOf } from '../../domain/owed/roof-books.ts';
import type { Db } from '../../store/db.ts';
import { type MonthSum, sumEarningsOfBills, sumOpeningBalances } from '../../store/overview/earned-rent.ts';
import { readRoofs } from '../../store/owed/roofs.ts';

const STATIONS_AT_ONCE = 250;

export async function sumEarnedRent(db: Db, month: string): Promise<string> {
  const add = (sums: readonly MonthSum[], kinds: readonly Rent['kind'][]) =>
    addRareStations(db, sums, (rent) => rent.month === month && kinds.includes(rent.kind));
  const ofBills = await add(await sumEarningsOfBills(db, month), ['PLAIN', 'FROZEN', 'KEPT', 'SECOND']);
  return moneyText(ofBills.plus(await add(await sumOpeningBalances(db, month), ['OPENING'])));
}

async function addRareStations(
  db: Db,
  sums: readonly MonthSum[],
  counts: (rent: Rent) => boolean,
): Promise<Amount> {
  let total = sumOf(sums.map(({ rareStationId, amount }) => (rareStationId === null ? amount : null)));
  const rareIds = [...new Set(sums.flatMap(({ rareStationId }) => rareStationId ?? []))];
  for (const stationIds of inSteps(rareIds, STATIONS_AT_ONCE))
    for (const books of (await readRoofs(db, stationIds)).values())
      for (const rent of coverRents(books).rents)
        if (counts(rent) && !mappingOf(books, rent.partnerOrgId)?.paysItself) total = total.plus(rent.amount);
  return total;
}
