/** Reads the stored facts with which a group of a ledger's rows is compared, in a fixed number of statements (CHG-1). */

import { REGISTER_FIELDS } from '../../../../domain/register/fields.ts';
import { isStoredValue, valueOfCell } from '../../../../domain/register/judge-cell.ts';
import type { Register } from '../../../../domain/register/versions.ts';
import { detailsOf, EMPTY_REGISTER, presentOwnerOf } from '../../../../domain/register/versions.ts';
import type { BookedRoof } from '../../../../domain/stations/review/booked-roof.ts';
import type { Books, RoofMoney } from '../../../../domain/stations/review/roof-check.ts';
import type { Roof, WantedRoof } from '../../../../domain/stations/roof.ts';
import type { Db } from '../../../../store/db.ts';
import { readRoofs } from '../../../../store/owed/roofs.ts';
import { listMonthsOnLists } from '../../../../store/payments/lists/listed-months.ts';
import { listRegisters } from '../../../../store/register/registers.ts';
import { listPlans } from '../../../../store/rent-plans/rent-plans.ts';
import { listBookedRoofs } from '../../../../store/stations/compared-roofs.ts';
import type { Store } from '../../../../store/store.ts';
import { findCompanies } from '../../find-companies.ts';
import { findPartners } from '../../find-named.ts';
import type { LedgerCheck } from '../ledger/ledger-rows.ts';
import type { NumberHolders } from './number-holders.ts';
import { listStoredHolders } from './number-holders.ts';

/** @param ids for each roof, its stored station */
export async function readBooks(
  { store, context, table, currentMonth }: LedgerCheck,
  roofs: readonly WantedRoof[],
  ids: readonly (string | null)[],
  holdersInFile: NumberHolders,
): Promise<Books[]> {
  const idsOf = (isNeeded: (roof: WantedRoof) => boolean) => [
    ...new Set(roofs.flatMap((roof, at) => (ids[at] != null && isNeeded(roof) ? ids[at] : []))),
  ];
  const booked = await listBookedRoofs(
    store,
    idsOf(() => true),
  );
  const registers = await listRegisters(store, idsOf(hasDetails));
  const plans = await listPlans(
    store,
    idsOf((roof) => (roof.lease ?? roof.leaseEnd ?? roof.paidUntil ?? roof.activeToMonth) !== null),
  );
  const partners = booked.size === 0 ? null : await findPartners(store, context.partnerOrgId, roofs);
  const companyNames = await readCompanyNamesOf(store, booked.size === 0 ? [] : roofs, booked.values());
  const idNumbers = roofs.map((roof, at) => findNewIdNumber(roof, registers.get(ids[at] ?? '')));
  const storedHolders = await listStoredHolders(
    store,
    idNumbers.filter((value) => value !== null),
  );
  const endHeading = table.layout.columns.find(({ name }) => name === 'endedOn')?.heading;

  return ids.map((stationId, at) => {
    const [id, idNumber, partner] = [stationId ?? '', idNumbers[at] ?? '', partners?.[at]];
    return {
      currentMonth,
      roof: booked.get(id) ?? null,
      partnerOrgId: partner?.faults.length ? undefined : (partner?.found?.partnerOrgId ?? null),
      register: registers.get(id) ?? EMPTY_REGISTER,
      plan: plans.get(id),
      companyNames,
      numberHolders: [...(storedHolders.get(idNumber) ?? []), ...(holdersInFile.get(idNumber) ?? [])],
      endHeading,
    };
  });
}

const hasDetails = ({ details }: Roof): boolean => REGISTER_FIELDS.some((field) => details[field] != null);

/** Null if the row has none, or repeats the number and the name of the present owner. */
function findNewIdNumber({ details, householdName }: Roof, register: Register | undefined): string | null {
  if (details.idNumber == null) return null;
  const isPresentOwner =
    register !== undefined &&
    (householdName ?? presentOwnerOf(register).ownerName) === presentOwnerOf(register).ownerName;
  if (isPresentOwner && isStoredValue('idNumber', details.idNumber, detailsOf(register).idNumber))
    return null;
  return valueOfCell('idNumber', details.idNumber);
}

async function readCompanyNamesOf(
  db: Db,
  roofs: readonly Roof[],
  booked: Iterable<BookedRoof>,
): Promise<Map<string, string>> {
  const former = [...booked].flatMap(({ mappings }) =>
    mappings.flatMap(({ companies }) => companies.slice(0, -1)),
  );
  const ids = [...roofs.map((roof) => roof.projectCompanyId), ...former.map(({ value }) => value)].filter(
    (id) => id !== null,
  );
  if (ids.length === 0) return new Map();
  const known = await findCompanies(db, { ids });
  return new Map(ids.flatMap((id) => (known.withId(id) === null ? [] : [[id, known.withId(id)!.name]])));
}

/** @returns a function that gives the money of each of these roofs */
export async function readMoney(
  store: Store,
  roofs: readonly BookedRoof[],
): Promise<(roof: BookedRoof) => RoofMoney> {
  const ids = [...new Set(roofs.map(({ station }) => station.id))];
  const books = ids.length === 0 ? null : await readRoofs(store, ids);
  const listed = ids.length === 0 ? null : await listMonthsOnLists(store, ids);
  return ({ station }) => ({ books: books?.get(station.id), listedMonths: listed?.get(station.id) ?? [] });
}
