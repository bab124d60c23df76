/**
 * The requests that pages send for their first screen. They come from the API's description, so that no route is
 * forgotten: each GET route without a filter, for the month, for a partner's month, and that with each value of each
 * choice.
 */
import { consoleOpenApiDocument } from '../src/control/openapi.ts';
import { HOUR_MS } from '../src/engine/scheduler/watch-changes.ts';
import type { Company, Watcher } from './company.ts';
import { monthAt } from './company-files.ts';

/** The id in the path of a route, by the path's first part. */
export type Subjects = Record<string, string | undefined>;

interface Parameter {
  readonly name: string;
  readonly in: string;
  readonly schema: { readonly enum?: readonly string[] };
}

/** Downloads, the routes of single things that the benchmark's company does not have, and what `reports.ts` measures. */
export const LEFT_OUT =
  /\/(payment-list|payment-list\/payments|bank-files|file|refused-rows|household-ledger|tax-list|offset-months)$|^\/(import-kinds|late-answers)\/\{|^\/reports\//;
const NO_FILTERS = ['format', 'lang', 'wait', 'subjectKind'];
/** The month of these routes is that of the payment. */
const BY_PAY_MONTH = /^\/(statement|bank-|reconciliation|payment-journal)/;
/** The console never asks these routes without a filter. */
const NEVER_BARE =
  /^\/(lock-releases|reconciliation|verification-totals|bank-lines)$|basis-change$|candidate-totals$/;

export const GET_ROUTES = Object.entries(
  consoleOpenApiDocument().paths as Record<string, { get?: { parameters?: Parameter[] } }>,
).flatMap(([path, { get }]) =>
  get === undefined
    ? []
    : {
        path: path.replace('/admin/api/v1', ''),
        filters: (get.parameters ?? []).filter((one) => one.in === 'query'),
      },
);

/** Gives the watcher the pages of the largest partner. */
export async function showPages(
  company: Company,
  watcher: Watcher,
  { after, index }: { readonly after: string; readonly index: number },
  ofMonth: Subjects,
): Promise<void> {
  if (watcher.pages === undefined) return;
  const { api, call } = company.server;
  // An hour is longer than any pause between two counts.
  await call('skip', HOUR_MS);
  await call('runJob', 'count-months');
  const routes = GET_ROUTES.filter(({ path }) => !LEFT_OUT.test(path));
  const paths = await listPaths(company, routes, index, ofMonth);
  // A selection's page asks for its totals first. The sum that they begin must not fall into other measurements.
  const totals = paths.filter((path) => /^\/payment-sessions\/\d+($|\/candidate-totals)/.test(path));
  await watcher.pages(after, totals);
  for (const path of totals) await api.poll<{ outdated: boolean }>(path, ({ outdated }) => outdated);
  await watcher.pages(
    after,
    paths.filter((path) => !totals.includes(path)),
  );
}

/** Each route with each of its filters, for the month with this index. */
export async function listPaths(
  company: Company,
  routes: typeof GET_ROUTES,
  index: number,
  ofMonth: Subjects,
): Promise<string[]> {
  const subjects = { ...(await findSubjects(company)), ...ofMonth };
  return [...new Set(routes.flatMap((route) => pathsOf(route, subjects, index)))];
}

async function findSubjects({
  server: { api },
  partners,
  accounts,
  payeeImportId,
}: Company): Promise<Subjects> {
  const { partnerOrgId } = partners[0]!;
  const firstOf = async (path: string) => (await api.get<{ items: Subjects[] }>(path)).items[0]!;
  const bill = await firstOf(`/partner-bills?partnerOrgId=${partnerOrgId}`);
  const selection = await api.post<Subjects>('/station-selections', { text: bill.partnerStationNo });
  return {
    partners: partnerOrgId,
    'partner-bills': bill.id,
    stations: bill.stationId,
    'station-mappings': bill.stationId,
    'own-stations': bill.platformStationId,
    'station-selections': selection.stationSelection,
    'project-companies': (await firstOf('/project-companies')).projectCompanyId,
    tasks: (await firstOf('/tasks')).taskCode,
    inspections: (await api.get<{ run: Subjects }>('/findings')).run.runId,
    'bank-accounts': [...accounts.values()][0],
    payeeImportId,
  };
}

function pathsOf(
  { path: route, filters }: (typeof GET_ROUTES)[number],
  subjects: Subjects,
  index: number,
): string[] {
  const id = subjects[route.startsWith('/imports/{id}/payees') ? 'payeeImportId' : route.split('/')[1]!];
  if (route.includes('{') && id === undefined) return [];
  const path = route.replace(/\{\w+\}/, encodeURIComponent(id!));
  const values: Subjects = {
    partnerOrgId: subjects.partners,
    accountId: subjects['bank-accounts'],
    billYearMonth: route.includes('{') ? undefined : monthAt(index),
    month: monthAt(BY_PAY_MONTH.test(route) ? index + 1 : index),
    fromMonth: monthAt(index + 1),
    platformStationId: route === '/lock-releases' ? subjects['own-stations'] : undefined,
    wait: 'false',
  };
  const ofMonth = filters.flatMap(({ name }) =>
    values[name] === undefined ? [] : `${name}=${values[name]}`,
  );
  const choicesOf = ({ name, schema }: Parameter) =>
    ({
      stationSelection: [subjects['station-selections']],
      projectCompanyId: [subjects['project-companies']],
      search: ['0000001'],
    })[name] ??
    schema.enum ??
    [];
  const choices = filters
    .filter(({ name }) => !NO_FILTERS.includes(name))
    .flatMap((filter) => choicesOf(filter).map((value) => `${filter.name}=${value}`));
  const queries = [
    NEVER_BARE.test(route) ? ofMonth : [],
    ofMonth,
    ofMonth.filter((one) => !one.startsWith('partnerOrgId')),
    ...choices.map((choice) => [...ofMonth, choice]),
  ];
  return queries.map((query) => (query.length === 0 ? path : `${path}?${query.join('&')}`));
}
