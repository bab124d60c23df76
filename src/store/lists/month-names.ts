/** The names for lists whose rows are about a month. They need the joins of `names.ts` (HIS-5). */

import { AS, type Statement, sql } from '../statement.ts';
import { keptNameOf, nameInOrderOf } from '../stations/kept-months.ts';
import { bookedCompanyIdOf } from '../stations/periods.ts';
import { ITS_MAPPING, itsCompanyIn, itsHouseholdIn, type StationNames, stationNamesWith } from './names.ts';

/** The name under which the month is in an order or was paid, or else that of the month's owner. */
export function itsShownHouseholdIn(month: Statement): Statement {
  const kept = keptNameOf({
    partner: ITS_MAPPING.partnerOrgId,
    station: ITS_MAPPING.platformStationId,
    month,
  });
  return sql`COALESCE(${kept}, ${itsHouseholdIn(month)})`;
}

/** For bills, and for what was paid. */
export function stationNamesIn(month: Statement): Statement<StationNames> {
  return stationNamesWith(itsShownHouseholdIn(month));
}

/** For the bills of a selection: the owner whom a new order would pay. */
export function namesToPayIn(month: Statement): Statement<StationNames> {
  return stationNamesWith(itsHouseholdIn(month));
}

/** For rows about a bill of an order, also if that order no longer holds the month. */
export function namesInOrderOf(orderBillId: Statement, month: Statement): Statement<StationNames> {
  return stationNamesWith(sql`COALESCE(${nameInOrderOf(orderBillId)}, ${itsHouseholdIn(month)})`);
}

export function companyColumnsIn(
  month: Statement,
): Statement<Readonly<Record<'projectCompanyId' | 'projectCompanyName', string | null>>> {
  const { id, name } = itsCompanyIn(month, bookedCompanyIdOf);
  return sql`${id} ${AS.textOrNull('projectCompanyId')}, ${name} ${AS.textOrNull('projectCompanyName')}`;
}
