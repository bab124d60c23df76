/** Reads the figures of months for a request: counted now if that is cheap, otherwise as they were stored (CON-14). */

import { firstObstaclesOf } from '../../domain/obstacles/obstacles.ts';
import {
  blockedByLookUps,
  type CompanyPayments,
  type CountedMonth,
  STATION_MONTHS_IN_REQUEST_MAX,
  STATIONS_IN_REQUEST_MAX,
} from '../../domain/overview/month-counts.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import type { PartnerBillFilter } from '../../store/ledger/bills.ts';
import { sumCompanyPayments } from '../../store/overview/company-months.ts';
import {
  countStationsUpTo,
  findCountedCompanies,
  listCountedMonths,
  listMonthsToCount,
} from '../../store/overview/month-counts.ts';
import { countMonth } from './count-month.ts';

export interface Months {
  readonly shown: CountedMonth;
  /** Newest first, with the shown month. */
  readonly all: readonly CountedMonth[];
  /** The months that the job has not counted yet. They are not in `all`. */
  readonly uncounted: readonly string[];
}

/** The shown month is counted, however large, if it has no stored figures. */
export async function readMonths(db: Db, shownMonth: string, defaultMonth: string): Promise<Months> {
  const asOf = new Date(await readMonthTimeMs(db)).toISOString();
  const countNow = async (month: string) => ({ month, asOf, figures: await countMonth(db, month) });
  const months = await listMonthsToCount(db, defaultMonth);
  const stations = await countStationsUpTo(db, STATIONS_IN_REQUEST_MAX + 1);
  const stored = new Map((await listCountedMonths(db)).map((one) => [one.month, one]));
  const shown =
    (stations > STATIONS_IN_REQUEST_MAX ? stored.get(shownMonth) : undefined) ?? (await countNow(shownMonth));
  const all = [shown];
  const uncounted: string[] = [];
  for (const month of months.filter((one) => one !== shownMonth)) {
    const counted = areAllCountedInRequests(stations, months) ? await countNow(month) : stored.get(month);
    if (counted === undefined) uncounted.push(month);
    else all.push(counted);
  }
  return { shown, all: all.sort((one, other) => other.month.localeCompare(one.month)), uncounted };
}

export function areAllCountedInRequests(stations: number, months: readonly string[]): boolean {
  return stations * months.length <= STATION_MONTHS_IN_REQUEST_MAX;
}

interface Summary {
  readonly projectCompanyId: string;
  readonly billYearMonth: string;
  readonly differenceCount: number;
}

/**
 * Adds the payable and the paid amount to summaries. The first months are added up now, as long as few differences must
 * be read. The others have the stored amounts, if there are any.
 */
export async function withPayments<Row extends Summary>(db: Db, summaries: readonly Row[]) {
  const rows: (Row & { currentPayable: string; paidAmount: string; asOf: string | null })[] = [];
  let differences = 0;
  for (const [month, ofMonth] of Map.groupBy(summaries, ({ billYearMonth }) => billYearMonth)) {
    differences += ofMonth.reduce((sum, { differenceCount }) => sum + differenceCount, 0);
    const stored = differences > STATIONS_IN_REQUEST_MAX ? await findCountedCompanies(db, month) : null;
    const ids = ofMonth.map(({ projectCompanyId }) => projectCompanyId);
    const sums: readonly CompanyPayments[] = stored?.companies ?? (await sumCompanyPayments(db, month, ids));
    const byCompany = new Map(sums.map((sum) => [sum.projectCompanyId, sum]));
    for (const summary of ofMonth) {
      const { payable = '0.00', paid = '0.00' } = byCompany.get(summary.projectCompanyId) ?? {};
      rows.push({ ...summary, currentPayable: payable, paidAmount: paid, asOf: stored?.asOf ?? null });
    }
  }
  return rows;
}

/**
 * The payable bills that were blocked when the month, or each month, was counted. Null unless Today shows stored
 * figures, and the filter asks only for rare ones: a list would otherwise make the look-ups for the whole month.
 */
export async function findCountedBlockedIds(
  db: Db,
  month: string | null,
  filter: Pick<PartnerBillFilter, 'state' | 'obstacle'>,
): Promise<readonly string[] | null> {
  const wanted = firstObstaclesOf(filter);
  if (wanted.includes(null) || filter.state === 'BEING_PAID') return null;
  if ((await countStationsUpTo(db, STATIONS_IN_REQUEST_MAX + 1)) <= STATIONS_IN_REQUEST_MAX) return null;
  const counted = (await listCountedMonths(db)).filter((one) => (month ?? one.month) === one.month);
  const common = counted.flatMap(({ figures }) => blockedByLookUps(figures).common);
  if (counted.length === 0 || wanted.some((code) => common.includes(code!))) return null;
  return counted.flatMap(({ figures }) => figures.rareBlockedIds ?? []);
}
