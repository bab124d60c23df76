/** A client for the API of any release. */
import { until } from '../support/system/rooftally.ts';
import { ADMIN_PATH } from './releases.ts';

export const DEADLINE_MS = 120_000;

// biome-ignore lint/suspicious/noExplicitAny: the answers of another release
export type Answer = any;

/** Sends JSON, or a text or bytes as a file. Without a user, it uses the admin token. */
export type Ask = (path: string, body?: unknown, user?: 'lin' | 'wang') => Promise<Answer>;

export function askUntil(ask: Ask, path: string, isReached: (answer: Answer) => boolean): Promise<Answer> {
  return until(
    path,
    DEADLINE_MS,
    () => ask(path).then((answer) => (isReached(answer) ? answer : null)),
    async () => JSON.stringify(await ask(path)),
  );
}

interface Installation {
  readonly url: string;
  readonly adminToken: string;
  readonly userPassword?: string;
}

export function clientOf({ url, adminToken, userPassword = '' }: Installation) {
  function send(path: string, body?: unknown, headers: Record<string, string> = {}): Promise<Response> {
    const token = 'cookie' in headers ? {} : { Authorization: `Bearer ${adminToken}` };
    const isFile = typeof body === 'string' || Buffer.isBuffer(body);
    return fetch(url + path, {
      headers: { ...token, 'Content-Type': 'application/json', ...headers },
      ...(body === undefined ? {} : { method: 'POST', body: isFile ? body : JSON.stringify(body) }),
    });
  }

  async function read(...request: Parameters<typeof send>): Promise<Answer> {
    const response = await send(...request);
    if (!response.ok) throw new Error(`${request[0]}: ${await response.text()}`);
    return response.json();
  }

  const ask: Ask = async (path, body, name) => {
    if (name === undefined) return read(ADMIN_PATH + path, body);
    const signedIn = await fetch(`${url}/admin/login`, {
      method: 'POST',
      redirect: 'manual',
      headers: { origin: url },
      body: new URLSearchParams({ name, password: userPassword }),
    });
    const cookie = signedIn.headers
      .getSetCookie()
      .map((one) => one.split(';')[0])
      .join('; ');
    return read(ADMIN_PATH + path, body, { cookie, origin: url });
  };

  return { send, read, ask };
}
