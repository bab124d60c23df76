/** The differing months of some stations, for totals that do not depend on the page of a list (VER-30). */
import { DIFFERING_STATUSES } from '../../domain/ledger/difference.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerBill } from '../entities/income.ts';
import { alias, isNot, pick, sql, where } from '../statement.ts';
import type { PartnerBillFilter } from './bills.ts';
import { joinBillOf } from './difference-of-bill.ts';

const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');

export async function listDifferingMonths(
  db: Db,
  stations: readonly { readonly partnerOrgId: string; readonly platformStationId: string | null }[],
  { monthFrom, monthTo, unpaid }: Pick<PartnerBillFilter, 'monthFrom' | 'monthTo' | 'unpaid'>,
) {
  const stationIds = stations.flatMap(({ platformStationId }) => platformStationId ?? []);
  if (stationIds.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(difference, 'partnerOrgId', 'stationId', 'shareMonth', 'partnerRent', 'platformRent')}
          FROM ${difference.by('uk_income_difference')} ${joinBillOf(difference)}
          ${where([
            sql`${difference.partnerOrgId} IN (${[...new Set(stations.map((one) => one.partnerOrgId))]})`,
            sql`${difference.stationId} IN (${stationIds})`,
            sql`${difference.status} IN (${DIFFERING_STATUSES})`,
            monthFrom === null ? null : sql`${difference.shareMonth} >= ${monthFrom}`,
            monthTo === null ? null : sql`${difference.shareMonth} <= ${monthTo}`,
            unpaid ? isNot(bill.paymentStatus, 'PAID') : null,
          ])}`,
  );
}
