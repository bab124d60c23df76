// The HTTP client that the three systems share. Each system has its own token.

import { setTimeout as pause } from 'node:timers/promises';

const ATTEMPTS_MAX = 8;
const REQUEST_TIMEOUT_MS = 120_000;
const WAIT_MS = 120_000;

/** Rooftally has refused a request. Unless the caller expects the code, a person must look at it. */
export class Refusal extends Error {
  constructor(request, problem) {
    super(`${request}: ${problem.code}: ${problem.detail}`);
    this.problem = problem;
  }
}

export class Api {
  #url;
  #token;
  #send;

  constructor(url, token, send = fetch) {
    this.#url = `${url}/admin/api/v1`;
    this.#token = token;
    this.#send = send;
  }

  get(path) {
    return this.#request('GET', path);
  }

  /** A string is sent as CSV, and anything else as JSON. */
  post(path, body = {}) {
    return typeof body === 'string'
      ? this.#request('POST', path, body, 'text/csv')
      : this.#request('POST', path, JSON.stringify(body), 'application/json');
  }

  /** Returns the items of all pages. */
  async list(path, filter = {}) {
    const items = [];
    let cursor = null;
    do {
      const page = await this.get(`${path}?${new URLSearchParams({ ...filter, ...(cursor && { cursor }) })}`);
      items.push(...page.items);
      cursor = page.nextCursor;
    } while (cursor !== null);
    return items;
  }

  /** Sends the same bytes again after a lost response, a 429 or a 5xx. */
  async #request(method, path, body, type) {
    const headers = { authorization: `Bearer ${this.#token}`, ...(type && { 'content-type': type }) };
    for (let attempt = 1; ; attempt++) {
      try {
        const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
        const response = await this.#send(this.#url + path, { method, headers, body, signal });
        if (response.status === 429 || response.status >= 500)
          throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`);
        if (!response.ok) throw new Refusal(`${method} ${path}`, await response.json());
        return await response.json();
      } catch (error) {
        if (error instanceof Refusal || attempt === ATTEMPTS_MAX) throw error;
        await pause(50 * 2 ** attempt);
      }
    }
  }
}

/** Calls `read` until it returns something, and returns that. */
export async function until(what, read) {
  for (const endMs = Date.now() + WAIT_MS; Date.now() < endMs; await pause(200)) {
    const found = await read();
    if (found) return found;
  }
  throw new Error(`Timed out waiting for ${what}`);
}
