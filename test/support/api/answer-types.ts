/**
 * The types of the APIs' answers, derived from the declared routes and schemas. A test that reads a field which the
 * answer does not have does not compile.
 */
import type { z } from 'zod';
import type { DeclaredRoute } from '../../../src/api/routes.ts';
import type { acceptedPushSchema } from '../../../src/partner-api/reply-schemas.ts';
import type { PARTNER_API_ROUTES } from '../../../src/partner-api/routes.ts';

// biome-ignore lint/suspicious/noExplicitAny: the JSON of an answer whose route the compiler cannot know
export type UnknownBody = any;

/** The fields of a refusal. Those after `detail` come only with some codes. */
interface Refusal {
  readonly code: string;
  readonly title: string;
  readonly detail: string;
  readonly faults: Partial<Record<'pointer' | 'message' | 'code' | 'reason', string>>[];
  readonly pointer: string;
  readonly parameter: string;
  readonly known: string[];
  readonly limit: unknown;
  readonly months: string[];
  readonly overlaps: object[];
  readonly mismatches: object[];
  readonly unreadableRents: { count: number; pointers: string[] };
}

/** A successful answer, or a refusal. Only the status shows which of the two it is. */
export type OrRefusal<Body> = Body extends unknown ? Body & Partial<Omit<Refusal, keyof Body>> : never;

type WithoutQuery<Path> = Path extends `${infer Start}?${string}` ? Start : Path;

/** `GET /tasks/${string}` for `GET /tasks/{code}`. */
type Pattern<Address> = Address extends `${infer Start}{${string}}${infer Rest}`
  ? `${Start}${string}${Pattern<Rest>}`
  : Address & string;

/** Only the slashes of an address. Without this comparison, a parameter could stand for several parts of a path. */
type Slashes<Address> = Address extends `${string}/${infer Rest}` ? `/${Slashes<Rest>}` : '';

type Declared = DeclaredRoute['address'];

/** A route without parameters goes first, as in the router. */
type Matching<Address, Candidate = Declared> = Address extends Declared
  ? Address
  : Candidate extends unknown
    ? [Address, Slashes<Address>] extends [Pattern<Candidate>, Slashes<Candidate>]
      ? Candidate
      : never
    : never;

type SchemaAt<Address, Route extends DeclaredRoute = DeclaredRoute> = Route extends unknown
  ? Address extends Route['address']
    ? Route['answer']
    : never
  : never;

type AnswerAt<Address> = [Address] extends [never] ? UnknownBody : z.output<NonNullable<SchemaAt<Address>>>;

/** The successful answer to a request, such as `BodyOf<'GET', '/tasks?limit=1'>`. The path must stand in the call. */
export type BodyOf<Method extends string, Path extends string> = AnswerAt<
  Matching<`${Method} ${WithoutQuery<Path>}`>
>;

/** A test's own function that sends a request and returns the body of its successful answer. */
export type AskOrThrow = <Method extends string, Path extends string>(
  method: Method,
  path: Path,
  body?: object,
) => Promise<BodyOf<Method, Path>>;

/** The successful answer to a GET request of the partners' API. */
export type PartnerBodyOf<Path extends string> = OutputOf<PartnerSchemaAt<WithoutQuery<Path>>>;

type OutputOf<Schema> = [Schema] extends [never] ? UnknownBody : z.output<Schema>;

/** The path may end with a text that the compiler does not know, such as a query. */
type PartnerSchemaAt<Path, Route = (typeof PARTNER_API_ROUTES)[number]> = Route extends {
  address: `GET ${infer Own}`;
  answer: { schema: infer Schema };
}
  ? [Path, Slashes<Path>] extends [`/api/v1${Pattern<Own>}${string}`, Slashes<`/api/v1${Own}`>]
    ? Schema
    : never
  : never;

/** The answer to a push, or to its dry run. */
export type AcceptedBody = z.output<typeof acceptedPushSchema> & { readonly dryRun?: true };
