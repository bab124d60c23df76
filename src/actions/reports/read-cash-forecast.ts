/** Calculates the cash forecast from all stations, and groups its companies by paying account (RPT-1 to RPT-4). */
import { maskedAccount } from '../../domain/masked.ts';
import { shanghaiMonth } from '../../domain/month.ts';
import {
  addCashFigures,
  type CashFigures,
  FORECAST_GAPS,
  type ForecastGap,
} from '../../domain/reports/cash-figures.ts';
import { CashForecast, type Payer } from '../../domain/reports/cash-forecast.ts';
import { byName } from '../../domain/reports/report-rows.ts';
import { listAccounts } from '../../store/bank/accounts.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { readAccountsState } from '../../store/owed/stale-stations.ts';
import { listDuePlans } from '../../store/rent-plans/rent-plans.ts';
import {
  listMappingsWithoutStation,
  listStationRanges,
  readForecastRoofs,
  readTermsOfPartners,
} from '../../store/reports/forecast-roofs.ts';
import { listStationsNamed } from '../../store/stations/named.ts';
import { listCompanyNames } from '../../store/stations/station-lists.ts';
import type { Store } from '../../store/store.ts';

/** So many roofs of each gap are named. */
const EXAMPLES_MAX = 10;

export type CashForecastReport = Awaited<ReturnType<typeof readCashForecast>>;

/** @param onProgress gets the share of the work that is done, from 0 to 1 */
export async function readCashForecast(store: Store, onProgress: (share: number) => void = () => {}) {
  const nowMs = await readMonthTimeMs(store);
  const month = shanghaiMonth(nowMs);
  const wasBehind = await isBehind(store, month);
  const forecast = new CashForecast(month);
  const gaps: Record<ForecastGap, string[]> = { NO_PLAN: [], NO_PARTNER: [] };
  const terms = await readTermsOfPartners(store);
  const ranges = await listStationRanges(store);
  for (const [at, range] of ranges.entries()) {
    onProgress(at / ranges.length);
    for (const [stationId, roof] of await readForecastRoofs(store, range, terms, month)) {
      const gap = forecast.addRoof(roof);
      if (gap !== null) gaps[gap].push(stationId);
    }
  }
  const payers = forecast.listPayers();
  return {
    madeTime: new Date(nowMs).toISOString(),
    month,
    months: forecast.months,
    isBehind: wasBehind || (await isBehind(store, month)),
    accounts: await groupByAccount(store, payers),
    total: addCashFigures(payers),
    gaps: await describeGaps(store, gaps, month),
  };
}

/** Until then, a month that a plan has just billed is neither an open item nor future rent. */
async function isBehind(store: Store, month: string): Promise<boolean> {
  return (await readAccountsState(store)).isBehind || (await listDuePlans(store, month, [], 1)).length > 0;
}

/**
 * Companies may share an account, and a company's batch may still name its former account. A company without an
 * approved account is a group of its own.
 */
async function groupByAccount(store: Store, payers: readonly (CashFigures & Payer)[]) {
  const names = await listCompanyNames(
    store,
    payers.map(({ projectCompanyId }) => projectCompanyId),
  );
  const accounts = await listAccounts(store);
  const accountOf = ({ projectCompanyId, payingAccountId }: Payer) =>
    accounts.findLast(({ versionIds, presentCompanyIds }) =>
      payingAccountId === null
        ? presentCompanyIds.includes(projectCompanyId)
        : versionIds.includes(payingAccountId),
    );
  const named = payers
    .map((one) => ({ ...one, projectCompanyName: names.get(one.projectCompanyId) ?? one.projectCompanyId }))
    .sort(byName);
  return [...Map.groupBy(named, (one) => accountOf(one) ?? one.projectCompanyId).values()].map((own) => {
    const found = accountOf(own[0]!);
    const companies = [...Map.groupBy(own, (one) => one.projectCompanyId)].map(
      ([projectCompanyId, same]) => ({
        projectCompanyId,
        projectCompanyName: same[0]!.projectCompanyName,
        ...addCashFigures(same),
      }),
    );
    const account = found && { bankName: found.bankName, accountNo: maskedAccount(found.lastFour) };
    return { account: account ?? null, ...addCashFigures(own), companies };
  });
}

async function describeGaps(store: Store, stationIds: Record<ForecastGap, string[]>, month: string) {
  const gaps = [];
  for (const cause of FORECAST_GAPS) {
    const unmapped = cause === 'NO_PLAN' ? await listMappingsWithoutStation(store, month) : [];
    const named = await listStationsNamed(store, [], stationIds[cause].slice(0, EXAMPLES_MAX));
    const examples = [
      ...named.map(({ id, stationNo }) => ({ platformStationId: id, stationNo })),
      ...unmapped.map(({ partnerStationNo }) => ({ platformStationId: null, stationNo: partnerStationNo })),
    ];
    const roofs = stationIds[cause].length + unmapped.length;
    if (roofs > 0) gaps.push({ cause, roofs, examples: examples.slice(0, EXAMPLES_MAX) });
  }
  return gaps;
}
