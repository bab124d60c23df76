/**
 * Declares a route of the operators' API in one value: address, role, input, answer and handler. The router, the
 * OpenAPI document and the exports all read this value. The compiler compares the result of the handler with the schema
 * of the answer.
 *
 *     const renameTeam = command('PUT /teams/{id}', {
 *       id: 'renameTeam',
 *       summary: 'Rename a team',
 *       role: 'admin',
 *       needsReason: true,
 *       ids: { id: noSuchTeam },
 *       body: z.strictObject({ name: z.string(), reason: reasonForAudit.optional() }),
 *       answer: team,
 *       run: ({ store }, { name, reason = null }, { path, operator }) =>
 *         changeTeam(store, path.id, name, { actor: operator.name, reason }),
 *     });
 *     export const TEAM_ROUTES = [listTeams, renameTeam] as const; // goes into `routes.ts`
 *
 * `show` reads one answer, `list` reads pages and exports them, `download` sends a file, `command` takes JSON and
 * `upload` takes a file. Each refuses query parameters that it does not declare. A handler begins no transaction; it
 * calls an action. For another status, a header or a cookie, it uses `call.response`.
 *
 * A route is closed to limited tokens unless it declares `duties`, and internal unless it has `duties` or `publicIn`.
 */

import type { Request, RequestHandler, Response } from 'express';
import { z } from 'zod';
import type { Inspector } from '../actions/inspection/inspect-by-hand.ts';
import type { BackupReporter, GeneratedKey } from '../domain/backups/backup-status.ts';
import type { DemoOffers } from '../domain/overview/demo.ts';
import type { Language } from '../domain/text.ts';
import type { CompanyLogin } from '../domain/users/company-login.ts';
import type { Duty } from '../domain/users/duty.ts';
import type { UserRole } from '../domain/users/user-role.ts';
import type { Engine } from '../engine/engine.ts';
import type { LeaseOptions } from '../engine/leases/lease.ts';
import { setLanguage } from '../http/language.ts';
import type { Answer, DeepReadonly, ParameterNames } from '../http/route-parts.ts';
import type { Store } from '../store/store.ts';
import type { DiskReader } from '../telemetry/disk.ts';
import { getOperator } from './access/authenticate.ts';
import type { SessionKeys } from './access/session.ts';
import type { Operator } from './access/signed-in.ts';
import { isDateField } from './date-fields.ts';
import { cursor, namedSchema } from './fields.ts';
import { type Filters, type FilterValues, readFilters, readQuery } from './filters.ts';
import { columnOf } from './headings.ts';
import { answerLate } from './late-answers.ts';
import { readBody } from './read-body.ts';
import { readPathId } from './refusals.ts';
import { type ListFile, type PageQuery, type PageSizes, serveList } from './serve-list.ts';

export type { Answer };

/** The parts of the process that only some routes use. */
export interface Services {
  /** If undefined, people sign in only with passwords. */
  readonly companyLogin?: CompanyLogin | undefined;
  /** The private and loopback networks to which callbacks may connect (EVT-6). Default: none. */
  readonly callbackNetworks?: readonly string[] | undefined;
  /** Undefined unless the database is the embedded one of `rooftally start`. */
  readonly readDisk?: DiskReader | undefined;
  /** How long a manual run of tasks waits for their results (ENG-4). Default: the engine's 30 s. */
  readonly runWaitMaxMs?: number | undefined;
  /** The key in a file, such as that of `rooftally start` or of Compose, which nobody may have saved (BAK-7). */
  readonly findGeneratedKey?: (() => GeneratedKey | null) | undefined;
  /** Only `rooftally start` makes backups. */
  readonly backups?: BackupReporter | undefined;
  /** Only the demo has it. */
  readonly readDemoOffers?: ((store: Store) => Promise<DemoOffers>) | undefined;
  /** If undefined, the API has no list of workers and no asynchronous responses. */
  readonly leases?: Pick<LeaseOptions, 'redis' | 'prefix'>;
  /** If undefined, nobody can start an inspection, and findings are not shown. */
  readonly inspection?: Inspector;
}

/** The first argument of every handler. It can be passed on as the engine. */
export interface Context extends Engine, Services {
  readonly sessionKeys: SessionKeys;
}

/** `other` is for routes that are public only because the user docs or the examples show them. */
export type PublicSection = 'control-plane' | 'other';

type Service = 'leases' | 'inspection';
type ContextWith<Needed extends Service> = Context & Required<Pick<Context, Needed>>;

interface Described<Address extends string, Needed extends Service> {
  /** OpenAPI's `operationId`. The console's generated client has a function of this name. */
  readonly id: string;
  readonly summary: string;
  /** The limited tokens that may call the route, whatever its role. Default: none (USR-24). */
  readonly duties?: readonly Duty[];
  /** Makes the route public, in this section of `/docs`. A route with neither this nor duties is internal (CON-70). */
  readonly publicIn?: PublicSection;
  /** The route exists only in a process that has this service. */
  readonly needs?: Needed;
  /** It reads or writes a whole month, so a client may get its answer later (`late-answers.ts`). */
  readonly takesLong?: true;
  /** The parts of the path that are ids, each with its error. They are checked before the body (`readPathId`). */
  readonly ids?: { readonly [Name in ParameterNames<Address>]?: (text: string) => Error };
}

interface Guarded {
  readonly role: UserRole;
  /** Other roles that are enough to reach the handler. It may check which one the request needs. */
  readonly orRoles?: readonly UserRole[];
  /** Whether signed-in people must give a reason for the audit. It does not apply to programs. */
  readonly needsReason?: boolean;
  /** The usual status of a successful answer. Default: 200. */
  readonly status?: number;
}

export interface Route<Address extends string = string, Schema extends z.ZodType | null = z.ZodType | null>
  extends Omit<Described<Address, Service>, 'ids'>,
    Guarded {
  /** `METHOD /path/{parameter}`, below `/admin/api/v1`. */
  readonly address: Address;
  /** The schema of a successful answer, with a name (`namedSchema`). Null: the answer is a file. */
  readonly answer: Schema;
  readonly body?: z.ZodType;
  /** The limit of a JSON body, if it is not the usual one. */
  readonly bodyKibMax?: number;
  /** Whether the body is a file. It is not parsed before the handler. */
  readonly takesFile?: boolean;
  /** Query parameters, without those for paging and export. */
  readonly filters?: Filters;
  /** Whether the route takes `cursor` and `limit`. */
  readonly paged?: boolean;
  /** Only a list that can be downloaded has it. */
  readonly file?: ListFile;
  serve(context: Context): RequestHandler;
}

/** One of these roles is enough for the route. */
export function rolesOf({ role, orRoles = [] }: Route): UserRole[] {
  return [role, ...orRoles];
}

/** API clients can rely on a public route. The others serve the console, and may change. */
export function isPublic({ duties = [], publicIn }: Route): boolean {
  return duties.length > 0 || publicIn !== undefined;
}

/** The request, as a handler sees it. */
export interface Call<Address extends string = string> {
  /** The parts of the path. Only those in `ids` are checked. */
  readonly path: Readonly<Record<ParameterNames<Address>, string>>;
  readonly operator: Operator;
  /** The language of the messages in the answer. */
  readonly language: Language;
  readonly request: Request;
  readonly response: Response;
}

type Read = `GET /${string}`;
type Change = `${'POST' | 'PUT' | 'DELETE'} /${string}`;
type None = Record<never, never>;

/** A read without paging. Every user may call it. */
export function show<
  Address extends Read,
  Schema extends z.ZodType,
  Query extends Filters = None,
  Needed extends Service = never,
>(
  address: Address,
  parts: Described<Address, Needed> & {
    readonly filters?: Query;
    /** Accepts `cursor` and `limit`, although the answer has all items. */
    readonly paged?: true;
    readonly answer: Schema;
    read(
      context: ContextWith<Needed>,
      call: Call<Address>,
      query: FilterValues<Query>,
    ): Promise<Answer<Schema>>;
  },
): Route<Address, Schema> {
  const serve = serveJson(parts, (context: ContextWith<Needed>, response) => {
    const query = (parts.paged ? readFilters : readQuery)(response.req, parts.filters ?? ({} as Query));
    return parts.read(context, callOf(parts, response), query);
  });
  return { ...parts, address, role: 'viewer', serve };
}

type Page<Item extends z.ZodType, Extra extends z.ZodRawShape> = z.ZodObject<
  Extra & { items: z.ZodArray<Item>; nextCursor: typeof cursor },
  z.core.$strict
>;

/** A read in pages, which can also be downloaded as a file. Every user may call it. */
export function list<
  Address extends Read,
  Item extends z.ZodType,
  Query extends Filters = None,
  Extra extends z.ZodRawShape = None,
  Needed extends Service = never,
>(
  address: Address,
  parts: Described<Address, Needed> & {
    readonly filters?: Query;
    readonly item: Item;
    /** The name of a page's schema in the OpenAPI document. */
    readonly pageName: string;
    /** The fields that a page has before `items` and `nextCursor`. */
    readonly extra?: Extra;
    readonly pageSizes?: PageSizes;
    readonly file: ListFile;
    read(
      context: ContextWith<Needed>,
      filter: FilterValues<Query>,
      page: PageQuery,
      call: Call<Address>,
    ): Promise<
      { readonly items: readonly (Answer<Item> & object)[]; readonly nextCursor: string | null } & NoInfer<{
        readonly [Name in keyof Extra]: DeepReadonly<z.output<Extra[Name]>>;
      }>
    >;
  },
): Route<Address, Page<Item, Extra>> {
  const { filters = {} as Query, extra = {} as Extra, item, pageSizes } = parts;
  const columns = parts.file.columns
    .map(columnOf)
    .map((one) => ({ isDate: isDateField(item, one.field), ...one }));
  const file = { ...parts.file, columns };
  const page = z.strictObject({ ...extra, items: z.array(item), nextCursor: cursor }) as Page<Item, Extra>;
  const serve = (context: Context) =>
    serveList(context.store, {
      ...file,
      filters,
      pageSizes,
      read: (filter, wanted, request, language) =>
        parts.read(context as ContextWith<Needed>, filter, wanted, callOf(parts, request.res!, language)),
    });
  return {
    ...parts,
    file,
    address,
    role: 'viewer',
    paged: true,
    answer: namedSchema(parts.pageName, page),
    serve,
  };
}

/** A read whose answer is a file. The handler sends it through `call.response`. By default, every user may call it. */
export function download<Address extends Read, Query extends Filters = None>(
  address: Address,
  parts: Described<Address, never> & {
    readonly filters?: Query;
    readonly role?: UserRole;
    readonly orRoles?: readonly UserRole[];
    send(context: Context, call: Call<Address>, query: FilterValues<Query>): Promise<void>;
  },
): Route<Address, null> {
  const serve =
    (context: Context): RequestHandler =>
    (request, response) => {
      const query = readQuery(request, parts.filters ?? ({} as Query));
      return parts.send(context, callOf(parts, response), query);
    };
  return { role: 'viewer', ...parts, address, answer: null, serve };
}

/** The parts that `command` and `upload` share. They differ in where `input` comes from. */
interface Changing<Address extends string, Input, Schema extends z.ZodType, Needed extends Service>
  extends Described<Address, Needed>,
    Guarded {
  readonly answer: Schema;
  run(context: ContextWith<Needed>, input: Input, call: Call<Address>): Promise<Answer<Schema>>;
}

const EMPTY_BODY = z.strictObject({});

/** A change with a JSON body, and without query parameters. Without `body`, the body must be missing or `{}`. */
export function command<
  Address extends Change,
  Schema extends z.ZodType,
  Body extends z.ZodType = typeof EMPTY_BODY,
  Needed extends Service = never,
>(
  address: Address,
  parts: Changing<NoInfer<Address>, z.output<Body>, Schema, Needed> & {
    readonly body?: Body;
    readonly bodyKibMax?: number;
    /** Finds the value for the schema `body` in a body that may be wrapped. */
    unwrap?(sent: unknown): unknown;
  },
): Route<Address, Schema> {
  const { body = EMPTY_BODY as z.ZodType as Body, unwrap = (sent) => sent } = parts;
  const serve = serveJson(parts, (context: ContextWith<Needed>, response) => {
    readQuery(response.req, {});
    const call = callOf(parts, response);
    return parts.run(context, readBody({ body: unwrap(call.request.body) }, body), call);
  });
  return { ...parts, address, body, serve };
}

/** A change whose body is a file. The handler gets the query parameters, and reads the file from `call.request`. */
export function upload<Address extends Change, Schema extends z.ZodType, Query extends Filters = None>(
  address: Address,
  parts: Changing<NoInfer<Address>, FilterValues<Query>, Schema, never> & { readonly filters?: Query },
): Route<Address, Schema> {
  const serve = serveJson(parts, (context: Context, response) =>
    parts.run(context, readQuery(response.req, parts.filters ?? ({} as Query)), callOf(parts, response)),
  );
  return { ...parts, address, takesFile: true, serve };
}

/** The router serves a route only if the context has the service that the route needs. */
function serveJson<Given extends Context>(
  { status = 200, takesLong }: Pick<Route, 'id' | 'status' | 'takesLong'>,
  answer: (context: Given, response: Response) => Promise<unknown>,
): Route['serve'] {
  return (context) => async (_request, response) => {
    // The status is set first, so that the handler can change it.
    const work = answer(context as Given, response.status(status));
    if (!takesLong || !(await answerLate(context, response, work))) response.json(await work);
  };
}

function callOf<Address extends string>(
  { ids = {} }: Described<Address, Service>,
  response: Response,
  language = setLanguage(response),
): Call<Address> {
  const request = response.req;
  const path = { ...request.params } as Record<string, string>;
  for (const [name, notFound] of Object.entries(ids as Record<string, (text: string) => Error>))
    path[name] = readPathId(path[name]!, notFound);
  return {
    path: path as Call<Address>['path'],
    operator: getOperator(request),
    language,
    request,
    response,
  };
}
