/** Lists the routes of a router, and sends a request to every GET route with ids that the database contains. */
import type { Store } from '../../src/store/transaction.ts';
import {
  BulkActions,
  InspectionRuns,
  MappingImports,
  Mappings,
  Orders,
  Partners,
  Pushes,
  Sessions,
  StationSelections,
  Tasks,
} from './tables.ts';

interface Listed {
  readonly path: string;
  readonly methods: readonly string[] | undefined;
  readonly router: Walked | undefined;
}
export type Walked = { listRoutes(): Listed[] };

/** Returns `GET /api/v1/pushes/{pushId}` for a route, for example. Leaves out HEAD and `all`, which every route has. */
export function walkRoutes(router: Walked, under = ''): string[] {
  return router.listRoutes().flatMap(({ path, methods, router: mounted }) => {
    const whole = `${under}${path === '/' ? '' : path}`;
    if (mounted !== undefined) return walkRoutes(mounted, whole);
    const named = (whole || '/').replaceAll(/:(\w+)/g, '{$1}');
    return (methods ?? [])
      .filter((method) => !['*', 'HEAD'].includes(method))
      .map((method) => `${method} ${named}`);
  });
}

interface Layer {
  readonly rawPath?: string;
  readonly route?: { readonly path: string; readonly stack: readonly { readonly handle: object }[] };
  readonly handle: object;
}

/** Returns every path with the last handler of its route, including the paths of routers that are mounted below. */
export function listHandlers(router: object, under = ''): [path: string, handler: object][] {
  const { stack = [] } = router as { readonly stack?: readonly Layer[] };
  return stack.flatMap(({ rawPath = '', route, handle }) => {
    if (route === undefined) return listHandlers(handle, under + rawPath);
    const path = route.path === '/' ? '' : route.path;
    return [[under + path, route.stack.at(-1)!.handle] satisfies [string, object]];
  });
}

/** SQL statements that return the possible ids for a part of a path. */
const VALUES: readonly (readonly [route: RegExp, statement: string])[] = [
  [
    /\/tasks\/\{code\}/,
    `SELECT ${Tasks.taskCode} value FROM ${Tasks} ORDER BY ${Tasks.stage}, ${Tasks.id} LIMIT 200`,
  ],
  [/\{partnerOrgId\}/, `SELECT ${Partners.partnerOrgId} value FROM ${Partners}`],
  [/\/payment-sessions\/\{id\}/, `SELECT ${Sessions.id} value FROM ${Sessions}`],
  [/\/payment-orders\/\{id\}/, `SELECT ${Orders.id} value FROM ${Orders}`],
  [/\/bulk-actions\/\{id\}/, `SELECT ${BulkActions.id} value FROM ${BulkActions}`],
  [/\/inspections\/\{runId\}/, `SELECT ${InspectionRuns.id} value FROM ${InspectionRuns}`],
  [/\/stations\/\{stationId\}/, `SELECT ${Mappings.id} value FROM ${Mappings} LIMIT 30`],
  [/\/station-mappings\/\{id\}/, `SELECT ${Mappings.id} value FROM ${Mappings} LIMIT 30`],
  [/\/station-mapping-imports\/\{id\}/, `SELECT ${MappingImports.id} value FROM ${MappingImports}`],
  [/\/station-selections\/\{id\}/, `SELECT ${StationSelections.id} value FROM ${StationSelections}`],
  [/\/pushes\/\{pushId\}/, `SELECT ${Pushes.pushId} value FROM ${Pushes}`],
];
/** Ids that do not exist or are not valid. */
const STRANGE = ['0', '1', '18446744073709551615', '99999999999999999999999', 'x', '%00'];
const PARAMETERS = ['1', '2026-01', 'x'];

interface Answered {
  readonly status: number;
  // biome-ignore lint/suspicious/noExplicitAny: whatever JSON the answer has
  readonly body: any;
}

/** Calls every GET route of the operators' API: details of all existing objects, and lists with each filter. */
export async function askEveryGet(
  store: Store,
  routes: readonly string[],
  get: (path: string) => Promise<Answered>,
): Promise<(Answered & { readonly path: string })[]> {
  const answers: (Answered & { readonly path: string })[] = [];
  const ask = async (path: string) => {
    const answer = { path, ...(await get(path)) };
    answers.push(answer);
    return answer;
  };
  for (const route of routes.filter((one) => one.startsWith('GET ')).map((one) => one.slice('GET '.length))) {
    for (const path of await listPaths(store, route)) await ask(path);
    const any = route.replaceAll(/\{\w+\}/g, '1');
    const { body } = await ask(`${any}?noSuch=1`);
    for (const name of body?.known ?? [])
      for (const value of PARAMETERS) await ask(`${any}?${name}=${value}`);
  }
  return answers;
}

async function listPaths(store: Store, route: string): Promise<string[]> {
  if (!route.includes('{')) return [route];
  const found = VALUES.find(([pattern]) => pattern.test(route));
  if (found === undefined) throw new Error(`say in VALUES which table has the ids of ${route}`);
  const rows = await store.many<{ value: string }>(found[1]);
  const values = [...rows.map((row) => encodeURIComponent(row.value)), ...STRANGE];
  return values.map((value) => route.replace(/\{\w+\}/, value));
}
