/** Lists the routes of a router, and sends a request to every GET route with ids that the database contains. */

import { BankAccount } from '../../../src/store/entities/bank-account.ts';
import type { Statement } from '../../../src/store/statement.ts';
import { AS, alias, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import {
  BulkActions,
  Imports,
  InspectionRuns,
  Mappings,
  Orders,
  PartnerBills,
  Partners,
  ProjectCompanies,
  PropStations,
  Pushes,
  Sessions,
  StationSelections,
  Tasks,
} from '../database/tables.ts';

interface ListedRoute {
  readonly path: string;
  readonly methods: readonly string[] | undefined;
  readonly router: ListableRouter | undefined;
}
export type ListableRouter = { listRoutes(): ListedRoute[] };

/** Returns `GET /api/v1/pushes/{pushId}` for a route, for example. Leaves out HEAD and `all`, which every route has. */
export function walkRoutes(router: ListableRouter, prefix = ''): string[] {
  return router.listRoutes().flatMap(({ path, methods, router: mounted }) => {
    const fullPath = `${prefix}${path === '/' ? '' : path}`;
    if (mounted !== undefined) return walkRoutes(mounted, fullPath);
    const named = (fullPath || '/').replaceAll(/:(\w+)/g, '{$1}');
    return (methods ?? [])
      .filter((method) => !['*', 'HEAD'].includes(method))
      .map((method) => `${method} ${named}`);
  });
}

const accounts = alias(BankAccount);

/** SQL statements that return the possible ids for a part of a path. */
const ID_QUERIES: readonly (readonly [route: RegExp, statement: Statement<{ value: unknown }>])[] = [
  [
    /\/tasks\/\{code\}/,
    sql`SELECT ${Tasks.taskCode.as('value')} FROM ${Tasks} ORDER BY ${Tasks.stage}, ${Tasks.id} LIMIT 200`,
  ],
  // These are in Redis, and only while work takes long.
  [/\/late-answers\/\{id\}/, sql`SELECT UUID() ${AS.text('value')}`],
  [/\{partnerOrgId\}/, sql`SELECT ${Partners.partnerOrgId.as('value')} FROM ${Partners}`],
  [/\/payment-sessions\/\{id\}/, sql`SELECT ${Sessions.id.as('value')} FROM ${Sessions}`],
  [/\/payment-orders\/\{id\}/, sql`SELECT ${Orders.id.as('value')} FROM ${Orders}`],
  [
    /\/bank-accounts\/\{id\}/,
    sql`SELECT ${accounts.id.as('value')} FROM ${accounts} ORDER BY ${accounts.kind} DESC LIMIT 30`,
  ],
  [/\/bulk-actions\/\{id\}/, sql`SELECT ${BulkActions.id.as('value')} FROM ${BulkActions}`],
  [/\/inspections\/\{runId\}/, sql`SELECT ${InspectionRuns.id.as('value')} FROM ${InspectionRuns}`],
  [/\/stations\/\{stationId\}/, sql`SELECT ${Mappings.id.as('value')} FROM ${Mappings} LIMIT 30`],
  [/\/own-stations\/\{id\}/, sql`SELECT ${PropStations.id.as('value')} FROM ${PropStations} LIMIT 30`],
  [/\/project-companies\/\{id\}/, sql`SELECT ${ProjectCompanies.id.as('value')} FROM ${ProjectCompanies}`],
  [/\/station-mappings\/\{id\}/, sql`SELECT ${Mappings.id.as('value')} FROM ${Mappings} LIMIT 30`],
  [/\/imports\/\{id\}/, sql`SELECT ${Imports.id.as('value')} FROM ${Imports}`],
  [/\/import-kinds\/\{kind\}/, sql`SELECT DISTINCT ${Imports.kind.as('value')} FROM ${Imports}`],
  [/\/station-selections\/\{id\}/, sql`SELECT ${StationSelections.id.as('value')} FROM ${StationSelections}`],
  [/\/partner-bills\/\{id\}/, sql`SELECT ${PartnerBills.id.as('value')} FROM ${PartnerBills} LIMIT 30`],
  [
    /\/overpayments\/\{partnerBillId\}/,
    sql`SELECT ${PartnerBills.id.as('value')} FROM ${PartnerBills} LIMIT 30`,
  ],
  [/\/pushes\/\{pushId\}/, sql`SELECT ${Pushes.pushId.as('value')} FROM ${Pushes}`],
];
/** Ids that do not exist or are not valid. */
const INVALID_IDS = ['0', '1', '18446744073709551615', '99999999999999999999999', 'x', '%00'];
const FILTER_VALUES = ['1', '2026-01', 'x'];

interface Answer {
  readonly status: number;
  // biome-ignore lint/suspicious/noExplicitAny: whatever JSON the answer has
  readonly body: any;
}

/** Calls every GET route of the operators' API: details of all existing objects, and lists with each filter. */
export async function askEveryGet(
  store: Store,
  routes: readonly string[],
  get: (path: string) => Promise<Answer>,
): Promise<(Answer & { readonly path: string })[]> {
  const answers: (Answer & { readonly path: string })[] = [];
  const ask = async (path: string) => {
    const answer = { path, ...(await get(path)) };
    answers.push(answer);
    return answer;
  };
  for (const route of routes.filter((one) => one.startsWith('GET ')).map((one) => one.slice('GET '.length))) {
    for (const path of await listPaths(store, route)) await ask(path);
    const samplePath = route.replaceAll(/\{\w+\}/g, '1');
    // The answer to an unknown parameter lists the known ones.
    const { body } = await ask(`${samplePath}?noSuch=1`);
    for (const name of body?.known ?? [])
      for (const value of FILTER_VALUES) await ask(`${samplePath}?${name}=${value}`);
  }
  return answers;
}

/** The paths of a route, with the ids that the database has and with `otherIds`. */
export async function listPaths(
  store: Store,
  route: string,
  otherIds: readonly string[] = INVALID_IDS,
): Promise<string[]> {
  if (!route.includes('{')) return [route];
  const found = ID_QUERIES.find(([pattern]) => pattern.test(route));
  if (found === undefined) throw new Error(`say in ID_QUERIES which table has the ids of ${route}`);
  const rows = await store.many(found[1]);
  const values = [...rows.map((row) => encodeURIComponent(String(row.value))), ...otherIds];
  return values.map((value) => route.replace(/\{\w+\}/, value));
}
