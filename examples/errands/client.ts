/** Sends the requests of the benchmark and of the demo's clerks to the operators' API. Every answer that is not a success is an error. */

import { type LateAnswer, RESPOND_ASYNC } from '../../src/domain/no-answer.ts';
import type { StageName } from '../../src/domain/tasks/stage.ts';
import { pollMs, until } from './wait.ts';

type Method = 'GET' | 'POST' | 'PUT';

export class AdminClient {
  /** How long this client has waited for the checks of files and the previews of verifications. */
  previewMs = 0;
  /** The last bank file that this client has received. */
  lastReceived: { readonly paymentOrderId: string; readonly batchNo: number } | null = null;
  readonly #url: string;
  readonly #credentials: Readonly<Record<string, string>>;

  /** @param credentials headers for each request */
  constructor(url: string, credentials: Readonly<Record<string, string>>) {
    this.#url = url;
    this.#credentials = credentials;
  }

  /** The same server, for a client with this token. */
  withToken(token: string): AdminClient {
    return new AdminClient(this.#url, { authorization: `Bearer ${token}` });
  }

  static async signIn(origin: string, name: string, password: string): Promise<AdminClient> {
    const { headers } = await fetch(`${origin}/admin/login`, {
      method: 'POST',
      redirect: 'manual',
      headers: { origin },
      body: new URLSearchParams({ name, password }),
    });
    const cookies = headers.getSetCookie().map((cookie) => cookie.split(';')[0]);
    return new AdminClient(origin, { origin, cookie: cookies.join('; ') });
  }

  /** @param body a string is sent as a file, an object as JSON */
  async bytes(method: Method, path: string, body?: string | object): Promise<Buffer> {
    return (await this.#send(method, path, body)).bytes;
  }

  async #send(
    method: Method,
    path: string,
    body?: string | object,
    headers: Readonly<Record<string, string>> = {},
  ) {
    const response = await fetch(`${this.#url}/admin/api/v1${path}`, {
      method,
      headers: {
        ...this.#credentials,
        ...headers,
        'content-type': typeof body === 'string' ? 'text/csv' : 'application/json',
      },
      body: typeof body === 'object' ? JSON.stringify(body) : (body ?? null),
    });
    const bytes = Buffer.from(await response.arrayBuffer());
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${bytes.subarray(0, 500)}`);
    return { bytes, headers: response.headers };
  }

  async text(method: Method, path: string, body?: string | object): Promise<string> {
    return (await this.bytes(method, path, body)).toString();
  }

  async get<Answer>(path: string): Promise<Answer> {
    return JSON.parse(await this.text('GET', path));
  }

  /** Asks as the console does, which lets long work be answered late. @returns the ms until the first answer, if it was */
  async getPatiently(path: string): Promise<number | null> {
    const startedMs = performance.now();
    const { bytes, headers } = await this.#send('GET', path, undefined, { prefer: RESPOND_ASYNC });
    if (headers.get('preference-applied') !== RESPOND_ASYNC) return null;
    const answeredMs = performance.now() - startedMs;
    const { id }: LateAnswer = JSON.parse(bytes.toString());
    const { ended } = await this.poll<LateAnswer>(`/late-answers/${id}`, (late) => late.ended === null);
    expectState(path, String(ended!.status), '200', ended!);
    return answeredMs;
  }

  async post<Answer>(path: string, body: string | object): Promise<Answer> {
    return JSON.parse(await this.text('POST', path, body));
  }

  async setPaused(stage: StageName, paused: boolean): Promise<void> {
    await this.post(`/stages/${stage}/${paused ? 'pause' : 'resume'}`, { reason: 'Benchmark' });
  }

  /** Asks four times a second, as an impatient page would. @returns the first answer that is not in progress */
  async poll<Answer>(path: string, isInProgress: (answer: Answer) => boolean): Promise<Answer> {
    let answer: Answer | undefined;
    await until(
      path,
      async () => {
        answer = await this.get<Answer>(path);
        return !isInProgress(answer);
      },
      pollMs(),
    );
    return answer!;
  }
}

export function expectState(what: string, state: string, goal: string, answer: object): void {
  if (state !== goal) throw new Error(`${what} is ${state}, not ${goal}: ${JSON.stringify(answer)}`);
}
