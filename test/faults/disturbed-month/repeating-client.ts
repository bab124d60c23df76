/**
 * An API client that goes on after crashes, as docs/operations/admin-api.md and failed-work.md describe it. It repeats
 * unanswered requests, retries tasks that have failed with `CRASHED`, and submits a failed order again.
 */
import { AdminClient } from '../../../examples/errands/client.ts';
import { listTasks } from '../../support/engine/tasks.ts';
import { ADMIN_TOKEN } from '../../support/system/rooftally.ts';
import type { Cluster } from './cluster.ts';

type Fields = Readonly<Record<string, string>>;

/** The refusals of a repeated request whose first attempt took effect. All other requests can simply be repeated. */
const DONE_ALREADY: Readonly<Record<string, readonly string[]>> = {
  '/partners': ['PARTNER_EXISTS'],
  '/imports/{id}/payees/approve': ['IMPORT_STILL_RUNNING', 'PAYEES_CHANGED_SINCE_SHOWN', 'NOTHING_CHOSEN'],
  '/bank-accounts/{id}/approve': ['ACCOUNT_STATUS_CHANGED'],
  '/payment-sessions/{id}/submit': ['SESSION_NOT_OPEN'],
};

const routeOf = (path: string) => path.replace(/\?.*/, '').replaceAll(/\/\d+(?=\/|$)/g, '/{id}');

/** Shared by all clients of a cluster. */
export class Requests {
  readonly cluster: Cluster;
  readonly counts = { unanswered: 0, discarded: 0, submittedAgain: 0 };
  /** The codes of the tasks that have failed with `CRASHED`. */
  readonly crashed = new Set<string>();
  /** Changes before and after each retry of a task. */
  retryMark = 0;
  /** The address of the API process of each request that waits for its response. */
  readonly inFlight: string[] = [];
  /** The routes that have lost a response on purpose. Null: none is lost. */
  readonly #discardedRoutes: Set<string> | null;
  #sent = 0;

  /**
   * @param discardsResponses a kill rarely falls between a commit and its response. So the first successful response of
   * each writing route is discarded, and the request is repeated.
   */
  constructor(cluster: Cluster, discardsResponses: boolean) {
    this.cluster = cluster;
    this.#discardedRoutes = discardsResponses ? new Set() : null;
  }

  /** Sends the request to the API processes in turn, until one gives a response other than 503. */
  async send(method: string, path: string, headers: Fields, body: string | null) {
    let attempts = 0;
    return this.cluster.until(`a response to ${method} ${path}`, async () => {
      const apis = this.cluster.listRunning('api');
      if (apis.length === 0) return null;
      attempts++;
      const response = await this.#sendOnce(apis[this.#sent++ % apis.length]!.url!, path, {
        method,
        headers,
        body,
      });
      if (response === null || response.status === 503) {
        this.counts.unanswered++;
        return null;
      }
      if (method !== 'GET' && response.status < 300 && this.#discardedRoutes?.has(routeOf(path)) === false) {
        this.#discardedRoutes.add(routeOf(path));
        this.counts.discarded++;
        return null;
      }
      return { ...response, isRepeated: attempts > 1 };
    });
  }

  async #sendOnce(origin: string, path: string, request: RequestInit & { headers: Fields }) {
    this.inFlight.push(origin);
    try {
      const headers = { ...request.headers, origin };
      const response = await fetch(origin + path, { ...request, headers, redirect: 'manual' });
      const bytes = Buffer.from(await response.arrayBuffer());
      return { status: response.status, cookies: response.headers.getSetCookie(), bytes };
    } catch {
      return null;
    } finally {
      this.inFlight.splice(this.inFlight.indexOf(origin), 1);
    }
  }

  /** Repeats a read of the test itself while MySQL is down. */
  async read<Result>(reading: () => Promise<Result>): Promise<Result> {
    let failure: unknown;
    const tryReading = () =>
      reading().then(
        (result) => ({ result }),
        (error) => {
          failure = error;
          return null;
        },
      );
    return (await this.cluster.until('MySQL', tryReading, async () => String(failure))).result;
  }
}

interface Session {
  readonly status: string;
  readonly locks: { readonly held: number };
}

export class RepeatingClient extends AdminClient {
  readonly #requests: Requests;
  readonly #credentials: Fields;

  constructor(requests: Requests, credentials: Fields = { authorization: `Bearer ${ADMIN_TOKEN}` }) {
    // The address is chosen for each request.
    super('', credentials);
    this.#requests = requests;
    this.#credentials = credentials;
  }

  override withToken(token: string): AdminClient {
    return new RepeatingClient(this.#requests, { authorization: `Bearer ${token}` });
  }

  override async bytes(method: string, path: string, body?: string | object): Promise<Buffer> {
    const { status, bytes, isRepeated } = await this.#requests.send(
      method,
      `/admin/api/v1${path}`,
      { ...this.#credentials, 'content-type': typeof body === 'string' ? 'text/csv' : 'application/json' },
      typeof body === 'object' ? JSON.stringify(body) : (body ?? null),
    );
    if (status < 300) return bytes;
    if (
      isRepeated &&
      status === 409 &&
      DONE_ALREADY[routeOf(path)]?.includes(JSON.parse(bytes.toString()).code)
    )
      return Buffer.from('{}');
    throw new Error(`${method} ${path}${isRepeated ? ', repeated' : ''}: ${status} ${bytes}`);
  }

  override post<Answer>(path: string, body: string | object): Promise<Answer> {
    return routeOf(path) === '/payment-sessions/{id}/submit'
      ? (this.#submitUntilPublished(path, body) as Promise<Answer>)
      : super.post(path, body);
  }

  /** Each submit makes a new version of the order, so the version is known only at the end. */
  async #submitUntilPublished(path: string, body: string | object) {
    for (;;) {
      await super.post(path, body);
      const session = await this.poll<Session & Record<string, unknown>>(
        path.replace('/submit', ''),
        ({ status, locks }) => (status === 'SUBMIT_FAILED' ? locks.held > 0 : status !== 'PUBLISHED'),
      );
      if (session.status === 'PUBLISHED') return session;
      this.#requests.counts.submittedAgain++;
    }
  }

  /** An import or a bulk action is FAILED until its task is retried. */
  override get<Answer>(path: string): Promise<Answer> {
    return this.withoutCrashedTasks(() => super.get<Answer>(path));
  }

  /**
   * Retries the crashed tasks, and reads again if the result may show one of them.
   * @throws Error if a task has failed with another code than `CRASHED`
   */
  async withoutCrashedTasks<Result>(reading: () => Promise<Result>): Promise<Result> {
    const { crashed, cluster } = this.#requests;
    for (;;) {
      const mark = this.#requests.retryMark;
      const result = await reading();
      const failed = await this.#requests.read(() => listTasks(cluster.store, { failed: 1 }));
      for (const { stage, taskCode, errorCode, errorMessage } of failed) {
        if (errorCode !== 'CRASHED') throw new Error(`${taskCode} has failed: ${errorCode} ${errorMessage}`);
        crashed.add(taskCode);
        this.#requests.retryMark++;
        await this.post('/tasks/run', { stage, taskCode });
        this.#requests.retryMark++;
      }
      if (this.#requests.retryMark === mark) return result;
    }
  }
}
