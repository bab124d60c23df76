/**
 * Measures the reports of a large company after a paid year. One village is set up and paid through the API. The other
 * villages are copies of its rows in the tables that the forecast and the accounting summary read whole.
 */
import { until, untilIdle } from '../examples/errands/wait.ts';
import type { AccountingSummary } from '../src/actions/reports/read-accounting-summary.ts';
import type { CashForecastReport } from '../src/actions/reports/read-cash-forecast.ts';
import { table } from '../src/cli/output/table.ts';
import { inSteps } from '../src/domain/in-steps.ts';
import { amount } from '../src/domain/money.ts';
import type { Db } from '../src/store/db.ts';
import { JournalLine } from '../src/store/entities/bank.ts';
import { IncomeDifference } from '../src/store/entities/difference.ts';
import { PartnerBill, PlatformAccount, PlatformBill } from '../src/store/entities/income.ts';
import { StoredOpenItem } from '../src/store/entities/owed.ts';
import { PropStation, StationMappingTable } from '../src/store/entities/partner.ts';
import { StationDetail } from '../src/store/entities/register.ts';
import { RentPlanTable } from '../src/store/entities/rent-plan.ts';
import { readAccountsState } from '../src/store/owed/stale-stations.ts';
import { identifier, joined, type Statement, sql, type Table, tableName } from '../src/store/statement.ts';
import { type Company, START_TIME, setUpCompany, UNWATCHED } from './company.ts';
import { monthAt } from './company-files.ts';
import { measureCost } from './cost.ts';
import { type Column, listStoredColumns, loadMonths } from './history.ts';
import { runMonth } from './month.ts';
import { type BenchServer, type Servers, withServer } from './server.ts';

const VILLAGE = { name: '柳树村', roofs: 100 };
const DECEMBER = monthAt(11);
const COPIED_TABLES: readonly Table<unknown>[] = [
  ...[PartnerBill, IncomeDifference, JournalLine, PlatformBill, PlatformAccount],
  ...[PropStation, StationMappingTable, StationDetail, RentPlanTable, StoredOpenItem],
];
/** The ids of a roof's own rows, and the texts that no two villages share. */
const OWN_ID = /^(id|(platform|small)?StationId|\w+(Account|Bill)Id|matchId)$/i;
const OWN_TEXT = /^(\w*StationNo|village|reference|serialNo)$/i;
/** Above the distance between any two ids of the first village. */
const ID_STEP = 1_000_000;
const COPIES_AT_ONCE = 25;

export function measureReports(servers: Servers, roofs: number, log: (text: string) => void) {
  return withServer({ ...servers, startTime: START_TIME }, async (server) => {
    const villages = Math.ceil(roofs / VILLAGE.roofs);
    log(`Paying a year for ${VILLAGE.roofs} roofs`);
    await addVillage(await payYear(server));
    await server.call('pauseScheduler', true);
    const ofOne = await readTotals(server);
    log(`Copying them to ${villages} villages`);
    const waiting = [...COPIED_TABLES];
    const copyWaiting = async () => {
      for (let next = waiting.shift(); next !== undefined; next = waiting.shift())
        await copyRows(server.store, next, villages - 1);
    };
    await Promise.all([copyWaiting(), copyWaiting()]);

    const pages = await measurePages(server);
    const { peakMemoryMb } = await server.call('readUsage');
    const ofAll = await readTotals(server);
    if (!ofAll.every((total, at) => amount(ofOne[at]).times(villages).equals(total)))
      throw new Error(`The totals ${ofAll} are not ${villages} times ${ofOne}`);
    const rows = pages.map(({ path, ...figures }) => [
      path,
      ...Object.values(figures).map((one) => one.toFixed(0)),
    ]);
    const head = [`${villages * VILLAGE.roofs} roofs`, 'first answer, ms', 'complete, ms', 'rows read'];
    log(
      ['', ...table(head, rows), `The server’s memory peaked at ${peakMemoryMb.toFixed(0)} MB.`].join('\n'),
    );
    return { pages, peakMemoryMb };
  });
}

async function payYear(server: BenchServer): Promise<Company> {
  const company = await setUpCompany(server, VILLAGE.roofs, UNWATCHED);
  for (const index of [0, 1]) await runMonth(company, index);
  await loadMonths(company, 1, 10);
  return company;
}

/** Each lease has a price step in the middle of a month. Its plan has billed two months, which are unpaid. */
async function addVillage({ server: { api, call, store } }: Company): Promise<void> {
  const { items } = await api.get<{ items: { platformStationId: string }[] }>(
    `/own-stations?limit=${VILLAGE.roofs}`,
  );
  for (const [at, { platformStationId }] of items.entries()) {
    const lease = { unit: 'PANEL_YEAR', panels: 30 + at };
    const rows = [
      { ...lease, firstDay: '2022-05-16', lastDay: '2027-05-15', price: '35' },
      { ...lease, firstDay: '2027-05-16', lastDay: '2047-05-15', price: '38' },
    ];
    await api.post(`/own-stations/${platformStationId}/rent-plan`, { rows, billFromMonth: monthAt(12) });
    await api.post(`/own-stations/${platformStationId}/register`, { village: VILLAGE.name });
  }
  await call('runJob', 'move-cut-offs');
  await until('the accounts of the owners', async () => {
    await untilIdle(store);
    await call('runJob', 'renew-accounts');
    return !(await readAccountsState(store)).isBehind;
  });
}

async function readTotals({ api }: BenchServer): Promise<string[]> {
  const forecast = await api.get<CashForecastReport>('/reports/cash-forecast');
  const { total } = await api.get<AccountingSummary>(`/reports/accounting-summary?month=${DECEMBER}`);
  return [forecast.total.total, total.yearToDate.netRent, total.yearToDate.netPaid];
}

async function copyRows(db: Db, copied: Table<unknown>, count: number): Promise<void> {
  const columns = await listStoredColumns(db, copied);
  const listOf = (of: (column: Column) => Statement) => joined(columns.map(of), ', ');
  const [names, original] = [listOf(({ value }) => value), identifier(`original_${copied.meta.tableName}`)];
  await db.change(sql`CREATE TABLE ${original} AS SELECT ${names} FROM ${tableName(copied)}`);
  const numbers = Array.from({ length: count }, (_, at) => at + 1);
  for (const some of inSteps(numbers, COPIES_AT_ONCE)) {
    const copies = some.map(
      (no) => sql`SELECT ${listOf((column) => copiedValue(column, no))} FROM ${original}`,
    );
    await db.change(sql`INSERT INTO ${tableName(copied)} (${names}) ${joined(copies, ' UNION ALL ')}`);
  }
  await db.change(sql`DROP TABLE ${original}`);
}

function copiedValue({ name, value, type }: Column, no: number): Statement {
  if (type === 'bigint' && OWN_ID.test(name)) return sql`${value} + ${no * ID_STEP}`;
  return OWN_TEXT.test(name) ? sql`CONCAT(${`${no}-`}, LEFT(${value}, 14))` : value;
}

/** Each request is sent once, as the console sends it. A page shows its progress after its first answer. */
async function measurePages(server: BenchServer) {
  const { api } = server;
  const { items } = await api.get<{ items: { reference: string }[] }>(`/payment-journal?month=${monthAt(2)}`);
  const reports = [
    ['cash-forecast', ''],
    ['accounting-summary', `?month=${DECEMBER}`],
    ['village-list', `?village=${VILLAGE.name}&monthFrom=${monthAt(0)}`],
    ['transfer-trail', `?search=${items[0]!.reference}`],
  ];
  const pages = [];
  for (const path of reports.flatMap(([name, query]) => [
    `/reports/${name}${query}`,
    `/reports/${name}/file${query}`,
  ])) {
    let answeredMs: number | null = null;
    const { tookMs, rowsRead } = await measureCost(server, async () => {
      answeredMs = await api.getPatiently(path);
    });
    pages.push({ path, answeredMs: answeredMs ?? tookMs, tookMs, rowsRead });
  }
  return pages;
}
