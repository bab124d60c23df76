/** The payments of a year, or of `filter.month` in it, by holder and station, divided by the owner whose income they are (REG-14). */
import { findPaidOwner } from '../../domain/bank/paid-owner.ts';
import { moneyText, sumOf } from '../../domain/money.ts';
import { dayOf } from '../../domain/month.ts';
import { detailsOf } from '../../domain/register/versions.ts';
import {
  type JournalFilter,
  listCardholders,
  listLinesOfYear,
  sumJournalHolders,
} from '../../store/bank/journal.ts';
import { listEventsOfStations } from '../../store/household-events/household-events.ts';
import { isoInstant } from '../../store/instant.ts';
import { listRegisters } from '../../store/register/registers.ts';
import { listOwnerChanges } from '../../store/stations/periods.ts';
import type { Store } from '../../store/store.ts';

const HOLDERS_AT_ONCE = 500;

export async function readTaxListPage(
  store: Store,
  year: string,
  filter: JournalFilter,
  cursor: string | null,
) {
  const holders = await sumJournalHolders(store, year, filter, cursor, HOLDERS_AT_ONCE);
  const ids = [...new Set(holders.map((one) => one.platformStationId))];
  const lines = Map.groupBy(await listLinesOfYear(store, year, filter, ids), (one) => one.platformStationId);
  const cardholders = Map.groupBy(await listCardholders(store, ids), (one) => one.subjectId);
  const registers = await listRegisters(store, ids);
  const sales = await listOwnerChanges(store, ids);
  const deaths = (await listEventsOfStations(store, ids, ['DONE']))
    .filter(({ happening }) => happening.kind === 'DIED')
    .map((one) => ({ ...one, ownerName: one.ownerName ?? '', day: dayOf(isoInstant(one.decidedTime!)) }))
    .sort((one, other) => one.day.localeCompare(other.day));
  const items = holders.flatMap(({ platformStationId: id, platformStationNo, holder }) => {
    const register = registers.get(id);
    const people = {
      owners: register?.owners ?? [],
      sales: sales.get(id) ?? [],
      deaths: deaths.filter((one) => one.platformStationId === id),
      cardholders: cardholders.get(id) ?? [],
    };
    // The database ignores trailing spaces when it groups the holders.
    const own = lines.get(id)!.filter((line) => line.holder.trimEnd() === holder.trimEnd());
    // Each company declares its own payments of a month. The list of a year has no column for the company.
    const parts = filter.month ? [...Map.groupBy(own, (line) => line.projectCompanyId).values()] : [own];
    return parts
      .flatMap((part) => [...Map.groupBy(part, (line) => findPaidOwner(people, line))])
      .map(([owner, paid]) => ({
        ...(filter.month ? { projectCompanyName: paid[0]!.projectCompanyName } : {}),
        holder,
        platformStationNo,
        ownerName: owner?.ownerName ?? null,
        idNumber: owner && detailsOf(register!, owner).idNumber,
        lineCount: paid.length,
        amount: moneyText(sumOf(paid.map((line) => line.amount))),
      }));
  });
  return { items, nextCursor: holders.length < HOLDERS_AT_ONCE ? null : holders.at(-1)!.id };
}
