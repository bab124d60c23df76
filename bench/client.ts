/** Sends the benchmark's requests to the operators' API. Every answer that is not a success is an error. */
import type { StageName } from '../src/domain/tasks/stage.ts';
import { POLL_MS, until } from './wait.ts';

export class AdminClient {
  readonly #url: string;
  readonly #token: string;

  constructor(url: string, token: string) {
    this.#url = url;
    this.#token = token;
  }

  /** @param body a string is sent as a file, an object as JSON */
  async text(method: 'GET' | 'POST', path: string, body?: string | object): Promise<string> {
    const response = await fetch(`${this.#url}/admin/api/v1${path}`, {
      method,
      headers: {
        authorization: `Bearer ${this.#token}`,
        'content-type': typeof body === 'string' ? 'text/csv' : 'application/json',
      },
      body: typeof body === 'object' ? JSON.stringify(body) : (body ?? null),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text.slice(0, 500)}`);
    return text;
  }

  async get<Answer>(path: string): Promise<Answer> {
    return JSON.parse(await this.text('GET', path));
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
      POLL_MS,
    );
    return answer!;
  }
}
