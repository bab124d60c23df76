/**
 * Calculates a month's accounting summary, with the year to date (RPT-5, RPT-6). The database adds up the ordinary
 * months. Rare stations, such as those with two partners or a clerk's decision, are calculated from their whole books.
 */
import { inSteps } from '../../domain/in-steps.ts';
import { amount } from '../../domain/money.ts';
import { addMonths, earlierMonth, monthsUpTo, shanghaiMonth } from '../../domain/month.ts';
import { listRoofEntries } from '../../domain/reports/accounting-entries.ts';
import {
  type AccountingEntry,
  entriesOfUndecided,
  entryOfJournal,
  sumPeriods,
} from '../../domain/reports/accounting-figures.ts';
import { byName } from '../../domain/reports/report-rows.ts';
import { isJournalComplete } from '../../store/bank/journal-sources.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { sumUndecidedRents } from '../../store/ledger/undecided-differences.ts';
import { sumRentsOfMonth } from '../../store/overview/earned-rent.ts';
import { readRoofs } from '../../store/owed/roofs.ts';
import { listDuePlans } from '../../store/rent-plans/rent-plans.ts';
import {
  listStationsToReadWhole,
  listStationsWithDecisions,
  type MonthRange,
  sumJournalOfMonth,
} from '../../store/reports/accounting-sources.ts';
import { listCompanyNames } from '../../store/stations/station-lists.ts';
import { hasUnfinishedTasks } from '../../store/tasks/busy-workers.ts';

const STATIONS_AT_ONCE = 250;
/** The share of the progress that the ordinary months take. */
const SHARE_OF_MONTHS = 0.9;

export type AccountingSummary = Awaited<ReturnType<typeof readAccountingSummary>>;

/**
 * @param asked null: the previous month
 * @param onProgress gets the share of the work that is done, from 0 to 1
 */
export async function readAccountingSummary(
  db: Db,
  asked: string | null,
  onProgress: (share: number) => void = () => {},
) {
  const nowMs = await readMonthTimeMs(db);
  const currentMonth = shanghaiMonth(nowMs);
  const month = asked ?? addMonths(currentMonth, -1);
  const months = monthsUpTo(month, Number(month.slice(5)));
  const range: MonthRange = [months.at(-1)!, month];
  const wasBehind = await isBehind(db, earlierMonth(month, currentMonth));

  const wholeIds = await listStationsToReadWhole(db, range);
  const specialIds = new Set([...wholeIds, ...(await listStationsWithDecisions(db, range))]);
  const entries: AccountingEntry[] = [];
  let unverifiedDifferences = 0;
  for (const [at, one] of months.entries()) {
    onProgress((SHARE_OF_MONTHS * at) / months.length);
    const read = await readMonth(db, one, wholeIds);
    for (const entry of read.entries) entries.push(entry);
    for (const id of read.approvedIds) specialIds.add(id);
    unverifiedDifferences += read.unverified;
  }
  entries.push(...(await sumUndecidedRents(db, range)).flatMap(entriesOfUndecided));
  const steps = [...inSteps([...specialIds], STATIONS_AT_ONCE)];
  const whole = new Set(wholeIds);
  for (const [at, stationIds] of steps.entries()) {
    onProgress(SHARE_OF_MONTHS + ((1 - SHARE_OF_MONTHS) * at) / steps.length);
    entries.push(...joinEntries(await readStations(db, stationIds, range, whole)));
  }

  return {
    madeTime: new Date(nowMs).toISOString(),
    month,
    isMonthOver: month < currentMonth,
    isBehind: wasBehind,
    unverifiedDifferences,
    companies: await sumCompanies(db, entries, month),
    total: sumPeriods(entries, month),
  };
}

/** The rent is read from the differences, which follow the bills in the background. So does the journal its payments. */
async function isBehind(db: Db, month: string): Promise<boolean> {
  return (
    (await listDuePlans(db, month, [], 1)).length > 0 ||
    (await hasUnfinishedTasks(db, 'income-diff')) ||
    !(await isJournalComplete(db))
  );
}

async function readMonth(db: Db, month: string, exceptIds: readonly string[]) {
  const [rents, journal] = await Promise.all([
    sumRentsOfMonth(db, month, exceptIds),
    sumJournalOfMonth(db, month),
  ]);
  const entries = [
    ...rents.flatMap(({ projectCompanyId, ourRent, rent, deduction }): AccountingEntry[] => [
      { projectCompanyId, month, figure: 'ourRent', amount: amount(ourRent) },
      { projectCompanyId, month, figure: 'differences', amount: amount(rent).minus(ourRent) },
      { projectCompanyId, month, figure: 'deductions', amount: amount(deduction) },
    ]),
    ...journal.map(({ projectCompanyId, kind, amount: sum }) => ({
      projectCompanyId,
      month,
      ...entryOfJournal(kind, sum),
    })),
  ];
  return {
    entries: joinEntries(entries),
    unverified: rents.reduce((sum, one) => sum + Number(one.unverified), 0),
    approvedIds: rents.flatMap((one) => one.approvedStationId ?? []),
  };
}

/** @param wholeIds the stations whose rent the database has not added up */
async function readStations(
  db: Db,
  stationIds: readonly string[],
  range: MonthRange,
  wholeIds: ReadonlySet<string>,
): Promise<AccountingEntry[]> {
  return [...(await readRoofs(db, stationIds))].flatMap(([id, books]) =>
    listRoofEntries(books, wholeIds.has(id)).filter(({ month }) => range[0] <= month && month <= range[1]),
  );
}

/** One entry for each company, month and figure that is not 0. */
function joinEntries(entries: readonly AccountingEntry[]): AccountingEntry[] {
  const groups = Map.groupBy(entries, (one) => `${one.projectCompanyId} ${one.month} ${one.figure}`);
  return [...groups.values()]
    .map((same) => ({ ...same[0]!, amount: same.reduce((sum, one) => sum.plus(one.amount), amount(null)) }))
    .filter((one) => !one.amount.isZero());
}

async function sumCompanies(db: Db, entries: readonly AccountingEntry[], month: string) {
  const groups = Map.groupBy(entries, ({ projectCompanyId }) => projectCompanyId);
  const names = await listCompanyNames(db, [...groups.keys()]);
  return [...groups]
    .map(([projectCompanyId, own]) => ({
      projectCompanyId,
      projectCompanyName: names.get(projectCompanyId) ?? projectCompanyId,
      ...sumPeriods(own, month),
    }))
    .sort(byName);
}
