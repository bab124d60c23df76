/** The partners' API over real HTTP on a loopback port, on the test's database, and clients for it. */
import { type Logger, pino } from 'pino';
import type { IngestLimits } from '../../../src/actions/pushes/accept/limits.ts';
import type { PaymentLockCheck } from '../../../src/actions/pushes/accept/payment-lock-check.ts';
import { createApp } from '../../../src/control/app.ts';
import type { StageName } from '../../../src/domain/tasks/stage.ts';
import type { Pingable } from '../../../src/http/health.ts';
import { listen } from '../../../src/http/server.ts';
import type { SigningSettings } from '../../../src/partner-api/verify-signature.ts';
import type { Store } from '../../../src/store/store.ts';
import type { PushResult } from '../../../src/telemetry/metrics/pushes.ts';
import type { AcceptedBody, OrRefusal, PartnerBodyOf, UnknownBody } from './answer-types.ts';

export const LIMITS: IngestLimits = {
  rowsMax: 1_000,
  stationsMax: 100,
  bytesMax: 1024 * 1024,
  receiveTimeoutMs: 20_000,
  ratePerMinute: 10_000,
  spoolDir: undefined,
  identityDays: 90,
};

export interface Answer<Body = UnknownBody> {
  readonly status: number;
  readonly headers: Headers;
  readonly text: string;
  readonly body: Body;
}

export interface PushRequest {
  /** The Idempotency-Key. If left out, a new one is used; if null, none is sent. */
  readonly identity?: string | null;
  /** Begins with the question mark. */
  readonly query?: string;
  readonly headers?: Record<string, string>;
}

export interface PartnerClient {
  /** Sends a string or bytes unchanged, and anything else as JSON. */
  push(body: unknown, request?: PushRequest): Promise<Answer<OrRefusal<AcceptedBody>>>;
  get<Path extends string>(path: Path): Promise<Answer<OrRefusal<PartnerBodyOf<Path>>>>;
}

export interface PartnerApi {
  readonly url: string;
  /** The stages that were woken, each with the partner. */
  readonly woken: [StageName, string][];
  /** The result of each push, as it is counted in the metrics. */
  readonly results: PushResult[];
  /** Returns a client that sends this partner's API key. */
  as(partner: { readonly key: string }): PartnerClient;
  ask(path: string, init?: RequestInit): Promise<Answer>;
  close(): Promise<void>;
}

export interface PartnerApiParts {
  readonly signing?: SigningSettings;
  readonly limits?: Partial<IngestLimits>;
  readonly lockCheck?: PaymentLockCheck;
  readonly redis?: Pingable;
  readonly log?: Logger;
  readonly trustProxy?: number;
}

let lastIdentity = 0;

export async function startPartnerApi(store: Store, parts: PartnerApiParts = {}): Promise<PartnerApi> {
  const woken: [StageName, string][] = [];
  store.waker = { wakeStage: (stage, partnerOrgId) => woken.push([stage, partnerOrgId]) };
  const results: PushResult[] = [];
  const app = createApp({
    store,
    onResult: ({ result }) => results.push(result),
    limits: { ...LIMITS, ...parts.limits },
    signing: parts.signing ?? { secretKeys: [], windowMs: 300_000 },
    redis: parts.redis ?? { ping: async () => 'PONG' },
    log: parts.log ?? pino({ level: 'silent' }),
    trustProxy: parts.trustProxy,
    ...(parts.lockCheck === undefined ? {} : { lockCheck: parts.lockCheck }),
  });
  const server = await listen(app, { host: '127.0.0.1', port: 0, requestTimeoutMs: 60_000 });
  const ask = async (path: string, init: RequestInit = {}): Promise<Answer> => {
    const response = await fetch(server.url + path, init);
    const text = await response.text();
    const isJson = (response.headers.get('content-type') ?? '').includes('json');
    return {
      status: response.status,
      headers: response.headers,
      text,
      body: isJson ? JSON.parse(text) : null,
    };
  };
  return {
    url: server.url,
    woken,
    results,
    ask,
    as: (partner) => clientOf(ask, partner.key),
    close: () => server.close(0),
  };
}

function clientOf(ask: PartnerApi['ask'], key: string): PartnerClient {
  const authorization = `Bearer ${key}`;
  return {
    get: (path) => ask(path, { headers: { authorization } }),
    push: (body, request = {}) => {
      const identity = request.identity === undefined ? `identity-${++lastIdentity}` : request.identity;
      return ask(`/api/v1/pushes${request.query ?? ''}`, {
        method: 'POST',
        headers: {
          authorization,
          'content-type': 'application/json',
          ...(identity === null ? {} : { 'idempotency-key': identity }),
          ...request.headers,
        },
        body: typeof body === 'string' || body instanceof Uint8Array ? body : JSON.stringify(body),
      });
    },
  };
}

/** Creates the entry of one station with a bill for each month. The default rent is 100.00. */
export function stationOf(
  partnerStationNo: string,
  months: readonly string[],
  bill: Record<string, unknown> = {},
): Record<string, unknown> {
  return {
    partnerStationNo,
    bills: months.map((billYearMonth) => ({ billYearMonth, rent: '100.00', ...bill })),
  };
}
