/** Gives each roof of a file of stations its lease, and the months of a new mapping that follow from it (IMP-26). */

import { laterMonth } from '../../../../domain/month.ts';
import { refusalOfLease } from '../../../../domain/stations/review/lease-checks.ts';
import type { Roof, RoofField, RoofLease, WantedRoof } from '../../../../domain/stations/roof.ts';
import { ROOF_FIELDS } from '../../../../domain/stations/roof.ts';
import type { LeaseLayout } from '../../../rent-plans/import/lease-table.ts';
import { hasLease, readLeases } from '../../../rent-plans/import/read-leases.ts';
import { findStoredPlans } from '../../../rent-plans/import/stored-plans.ts';
import type { LedgerCheck, ScreenedLedger } from '../ledger/ledger-rows.ts';
import type { LedgerRow } from '../ledger/read-roofs.ts';
import { stationKeyOf } from '../ledger/survey-ledger.ts';
import { beginWithPeriods } from './books-begin.ts';

export async function addingLeases(
  check: LedgerCheck,
  ledger: ScreenedLedger,
): Promise<(row: LedgerRow, roof: Roof) => WantedRoof> {
  const { store, context, table, currentMonth } = check;
  const { columns, leaseColumns } = table.layout as LeaseLayout;
  if (leaseColumns === undefined) return (_row, roof) => roof;
  const { leases, billFromMonth } = await readLeases(
    check,
    ledger,
    async (roofs) => roofs.map(stationKeyOf),
    true,
  );
  for (const [key, lease] of await beginWithPeriods(check, leases)) leases.set(key, lease);
  const movable = [...leases.values()].flatMap(({ first, isMonthChosen }) => (isMonthChosen ? first : []));
  const stored = await findStoredPlans(store, movable);
  const hasStart = columns.some(({ name }) => name === 'activeFromMonth');

  return (row, roof) => {
    const lease = hasLease(row, leaseColumns) ? leases.get(stationKeyOf(roof)) : undefined;
    if (lease && (refusalOfLease(lease, roof.rowNo) || isStep(roof, lease)))
      return { ...roof, lease, hasOnlyLease: true };
    if (hasStart || (context.partnerOrgId ?? roof.partnerName) === null) return { ...roof, lease };
    // No partner's bill is awaited for a month before the books begin, or after a lease that is over.
    const leaseMonth = (lease?.rows[0]?.firstDay ?? roof.leaseStart)?.slice(0, 7) ?? '';
    const lastMonth = lease?.rows.at(-1)?.lastDay.slice(0, 7) ?? currentMonth;
    const months = {
      activeFromMonth: laterMonth(leaseMonth, lease?.billFromMonth ?? billFromMonth),
      activeToMonth: roof.activeToMonth ?? (lastMonth < currentMonth ? lastMonth : undefined),
      beganIn: lease && stored.get(lease.first)?.billFromMonth,
    };
    return { ...roof, lease, months };
  };
}

/** A further row that only repeats its station. */
function isStep(roof: Roof, { first }: RoofLease): boolean {
  if (roof.rowNo === first.rowNo && roof.sheet === first.sheet) return false;
  const repeats = (field: RoofField | 'paymentCycle') => roof[field] === null || roof[field] === first[field];
  const repeatsCard = roof.card === null || roof.card.accountNo === first.card?.accountNo;
  return (
    ROOF_FIELDS.every(repeats) &&
    repeats('paymentCycle') &&
    repeatsCard &&
    roof.cardFaults.length <= first.cardFaults.length
  );
}
