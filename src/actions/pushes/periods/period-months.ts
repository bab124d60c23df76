/** Reads the leases, bills, payments and locks that decide how rows for several months are split (IMP-61). */
import { basisOfMonth } from '../../../domain/ledger/payment-terms.ts';
import { shanghaiMonth } from '../../../domain/month.ts';
import type { PeriodMonth } from '../../../domain/pushes/period-split.ts';
import { rentOfMonth } from '../../../domain/rent-plans/rent-plan.ts';
import { isActive } from '../../../domain/stations/mapping-period.ts';
import { readMonthTimeMs } from '../../../store/clock.ts';
import type { Db } from '../../../store/db.ts';
import { findPartnerTerms } from '../../../store/ledger/difference-inputs.ts';
import { listPaidAmounts } from '../../../store/payments/results/paid-amounts.ts';
import { listCurrentBills } from '../../../store/pushes/current-bills.ts';
import { listBilledMappings, listPlans } from '../../../store/rent-plans/rent-plans.ts';
import { findRenumbered } from '../../../store/stations/number-changes.ts';
import { listStationMappings } from '../../../store/stations/station-mappings.ts';
import { readPlatformBillState } from '../../ledger/platform-bill-state.ts';

export interface StationPeriod {
  readonly stationNo: string;
  readonly months: readonly string[];
}

/** The result lacks the periods of stations that are not mapped to one of ours. */
export async function readPeriodMonths(
  db: Db,
  partnerOrgId: string,
  periods: readonly StationPeriod[],
): Promise<Map<StationPeriod, PeriodMonth[]>> {
  const requests = await listMappedMonths(db, partnerOrgId, periods);
  if (requests.length === 0) return new Map();
  const stationIds = [...new Set(requests.map((one) => one.platformStationId))];
  const { basisChanges } = (await findPartnerTerms(db, partnerOrgId))!;
  const ours = await readPlatformBillState(
    db,
    { partnerOrgId, requests },
    shanghaiMonth(await readMonthTimeMs(db)),
  );
  const paid = await listPaidAmounts(db, requests);
  const plans = await listPlans(db, stationIds);
  const ofAllPartners = Map.groupBy(await listBilledMappings(db, stationIds), (one) => one.platformStationId);
  const found = new Map(requests.map(({ period }) => [period, [] as PeriodMonth[]]));
  for (const [at, request] of requests.entries()) {
    const { period, platformStationId, billYearMonth: month, billed, isMapped } = request;
    const { bill, locked } = ours.factsOf(request);
    const lease = plans.get(platformStationId)?.rows ?? [];
    const isOfOtherPartner =
      !isMapped && ofAllPartners.get(platformStationId)?.some((one) => isActive(one, month));
    found.get(period)!.push({
      month,
      basis: basisOfMonth(basisChanges, month),
      // A mapping may begin with our books, after the lease. The earlier rent must not be moved into later months.
      isLeased: lease.length === 0 ? isMapped : rentOfMonth(lease, month) !== null && !isOfOtherPartner,
      ourRent: isMapped && bill?.deleted === false ? bill.amounts.rent : null,
      billed,
      isPaid: paid[at] !== '0.00',
      isInOrder: locked,
    });
  }
  return found;
}

/** Each month of each period, with our station and the partner's stored bill. */
async function listMappedMonths(db: Db, partnerOrgId: string, periods: readonly StationPeriod[]) {
  if (periods.length === 0) return [];
  const sentNos = periods.map(({ stationNo }) => stationNo);
  const renumbered = await findRenumbered(db, partnerOrgId, sentNos);
  const stationNos = [...sentNos, ...[...renumbered.values()].map((one) => one.partnerStationNo)];
  const mappings = new Map(
    (await listStationMappings(db, partnerOrgId, stationNos)).map((one) => [one.partnerStationNo, one]),
  );
  const months = [...new Set(periods.flatMap((one) => one.months))];
  const bills = Map.groupBy(
    await listCurrentBills(db, partnerOrgId, stationNos, months),
    (one) => one.partnerStationNo,
  );
  return periods.flatMap((period) => {
    const mapping =
      mappings.get(period.stationNo) ??
      mappings.get(renumbered.get(period.stationNo)?.partnerStationNo ?? '');
    if (mapping?.platformStationId == null) return [];
    const { platformStationId, partnerStationNo } = mapping;
    return period.months.map((billYearMonth) => {
      const billed = bills.get(partnerStationNo)?.find((one) => one.billYearMonth === billYearMonth) ?? null;
      const named = { partnerOrgId, platformStationId, billYearMonth, partnerBillId: billed?.id ?? null };
      return { ...named, period, billed, isMapped: isActive(mapping, billYearMonth) };
    });
  });
}
