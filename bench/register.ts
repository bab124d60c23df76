/** Measures the household register: a ledger that is uploaded again unchanged, a platform's stations, and searches. */
import { checkFile, importFile } from '../examples/errands/errands.ts';
import { untilIdle } from '../examples/errands/wait.ts';
import type { ImportView } from '../src/api/imports/import-view.ts';
import { table } from '../src/cli/output/table.ts';
import { inSteps } from '../src/domain/in-steps.ts';
import {
  companyOf,
  holderOf,
  monthAt,
  ownNo,
  partnerNo,
  roofsOfBlock,
  stationsFile,
} from './company-files.ts';
import { type Cost, measureCost, processorMsOf } from './cost.ts';
import { householdOf, ledgerFile, PARTNER_ID, storeHouseholds } from './register-data.ts';
import { type BenchServer, type Servers, withServer } from './server.ts';

const SEARCH_RUNS = 5;
const STATIONS_AT_ONCE = 500;

type Costs = Record<string, Cost>;

/** The numbers of roofs. A scenario without one is left out. */
export interface RegisterSizes {
  readonly ledger?: number;
  readonly search?: number;
  readonly stations?: number;
}

export async function measureRegister(servers: Servers, sizes: RegisterSizes, log: (text: string) => void) {
  const run = (size: number, measure: typeof measureLedger) =>
    withServer(servers, async (server) => {
      await server.api.post('/partners', {
        partnerOrgId: PARTNER_ID,
        orgCode: 'BENCH',
        name: 'Partner',
        paymentFlow: 'ENABLED',
      });
      const costs = await measure(server, roofsOfBlock(0, size));
      const rows = Object.entries(costs).map(([name, cost]) => [
        name,
        ...[cost.tookMs, processorMsOf(cost), cost.statements, cost.rowsRead].map((one) => one.toFixed(0)),
      ]);
      log(
        ['', ...table([`${size} roofs`, 'ms', 'processor ms', 'statements', 'rows read'], rows)].join('\n'),
      );
      return costs;
    });
  const ledger = sizes.ledger === undefined ? null : await run(sizes.ledger, measureLedger);
  if (ledger !== null) {
    const share = ledger['unchanged upload']!.tookMs / ledger['first import']!.tookMs;
    log(`The unchanged upload takes ${share.toFixed(2)} of the first import. The goal is at most a third.`);
  }
  const search = sizes.search === undefined ? null : await run(sizes.search, measureSearches);
  if (search !== null) {
    const slowestMs = Math.max(...Object.values(search).map(({ tookMs }) => tookMs));
    log(`The slowest search takes ${slowestMs.toFixed(0)} ms. The goal is under 500 ms.`);
  }
  if (sizes.stations === undefined) return { ledger, search };
  // Each way begins with an empty database.
  const stations = {
    ...(await run(sizes.stations, measureFile)),
    ...(await run(sizes.stations, measureRequests)),
  };
  const share = stations['JSON requests']!.tookMs / stations['CSV import']!.tookMs;
  log(`The requests take ${share.toFixed(2)} of the import. The goal is at most 1.`);
  return { ledger, search, stations };
}

/** From the upload until the import is done. */
async function measureFile(server: BenchServer, roofs: readonly number[]): Promise<Costs> {
  const file = stationsFile(roofs);
  const cost = await measureCost(server, async () => {
    const { rows } = await importFile(server.api, `kind=stations&partner=${PARTNER_ID}`, file);
    if (rows.CREATED !== roofs.length) throw new Error(`The import is incomplete: ${JSON.stringify(rows)}`);
  });
  return { 'CSV import': cost };
}

/** The stations and mappings of `stationsFile`, with one request after the other. */
async function measureRequests(server: BenchServer, roofs: readonly number[]): Promise<Costs> {
  const all = roofs.map((roof) => ({
    platformStationNo: ownNo(roof),
    householdName: holderOf(roof),
    projectCompanyName: companyOf(roof),
    mappings: [{ partnerOrgId: PARTNER_ID, partnerStationNo: partnerNo(roof), activeFromMonth: monthAt(0) }],
  }));
  const send = (expected: 'created' | 'unchanged') =>
    measureCost(server, async () => {
      for (const stations of inSteps(all, STATIONS_AT_ONCE)) {
        const counts = await server.api.post<Record<typeof expected, number>>('/own-station-syncs', {
          stations,
        });
        if (counts[expected] !== stations.length) throw new Error(`Not all stations are ${expected}`);
      }
    });
  const first = await send('created');
  await untilIdle(server.store);
  return { 'JSON requests': first, 'the same requests again': await send('unchanged') };
}

/** The first import is measured until it is done. The second ends with its preview, because it has nothing to write. */
async function measureLedger(server: BenchServer, roofs: readonly number[]): Promise<Costs> {
  const { api, store } = server;
  const [query, file] = [`kind=stations&partner=${PARTNER_ID}&answers=review`, ledgerFile(roofs)];
  const first = await measureCost(server, () => importFile(api, query, file));
  await untilIdle(store);
  const again = await measureCost(server, async () => {
    const { rows, questions } = await api.get<ImportView>(`/imports/${await checkFile(api, query, file)}`);
    if (rows.UNCHANGED !== roofs.length || questions.some(({ answer }) => answer === null))
      throw new Error(`The ledger is not unchanged: ${JSON.stringify({ rows, questions })}`);
  });
  return { 'first import': first, 'unchanged upload': again };
}

/** Each cost is that of the median run. The oldest roof is searched for, because the list reads it last. */
async function measureSearches(server: BenchServer, roofs: readonly number[]): Promise<Costs> {
  await server.call('pauseScheduler', true);
  await storeHouseholds(server.store, roofs);
  const { stationNo, name, holder, phone, idNumber, card, township, village } = householdOf(0);
  const costs: Costs = {};
  async function measure(title: string, expected: string, path: string, body?: object): Promise<void> {
    const runs: Cost[] = [];
    const ask = async () => {
      if (!(await server.api.text(body ? 'POST' : 'GET', path, body)).includes(expected))
        throw new Error(`The result of "${title}" lacks ${expected}`);
    };
    while (runs.length < SEARCH_RUNS) runs.push(await measureCost(server, ask));
    costs[title] = runs.sort((one, other) => one.tookMs - other.tookMs)[Math.floor(SEARCH_RUNS / 2)]!;
  }
  const texts = {
    phone,
    'ID number': idNumber,
    card,
    cardholder: holder,
    name,
    'name with spaces': [...name].join(' '),
    'station number': stationNo,
  };
  for (const [place, path] of Object.entries({ 'search box': '/search', list: '/own-station-searches' })) {
    for (const [kind, text] of Object.entries(texts))
      await measure(`${place}: ${kind}`, stationNo, path, { text });
    await measure(`${place}: surname`, name[0]!, path, { text: name[0] });
  }
  await measure('list: township', township, `/own-stations?${new URLSearchParams({ township })}`);
  await measure('list: village', village, `/own-stations?${new URLSearchParams({ township, village })}`);
  await measure('townships and villages', village, '/household-places');
  return costs;
}
