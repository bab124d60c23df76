/** A client for Rooftally's HTTP API. It sends and receives JSON, and throws problem documents as errors. */
import { NO_ANSWER, PROXY_GAVE_UP } from '../../domain/no-answer.ts';
import { textOf } from '../../errors/error-text.ts';
import { Failure } from '../../errors/errors.ts';
import { say } from '../output/say.ts';
import type { RequestSigner } from './request-signer.ts';

const TIMEOUT_MS = 120_000;
const TITLE_LENGTH_MAX = 200;

type Content = string | Blob;

/** The API answers in the language of the terminal. */
const languageHeader = () => ({ 'accept-language': say({ en: 'en', zh: 'zh-CN' }) });

export interface ApiReply<Body> {
  readonly status: number;
  readonly body: Body;
}

/** An error answer of the API (RFC 9457, ING-10). */
export interface Problem {
  readonly title?: string;
  readonly detail?: string;
  readonly code?: string;
  readonly [field: string]: unknown;
}

export class ApiClient {
  readonly url: string;
  readonly #token: string;
  readonly #signer: RequestSigner | null;

  /**
   * @param token a partner's API key, or the admin token
   * @param signer signs every request; null if the key needs no signatures
   */
  constructor(url: string, token: string, signer: RequestSigner | null = null) {
    this.url = url.replace(/\/+$/, '');
    this.#token = token;
    this.#signer = signer;
  }

  /** @throws ApiError unless the answer is a success */
  async get<Body>(path: string): Promise<Body> {
    return (await this.#send<Body>('GET', path)).body;
  }

  /** @throws ApiError unless the answer is a success */
  async post<Body>(path: string, body: unknown = {}): Promise<Body> {
    const text = JSON.stringify(body);
    return (await this.#send<Body>('POST', path, text, { 'content-type': 'application/json' })).body;
  }

  /** @throws ApiError unless the answer is a success */
  async put<Body>(path: string, body: unknown): Promise<Body> {
    const text = JSON.stringify(body);
    return (await this.#send<Body>('PUT', path, text, { 'content-type': 'application/json' })).body;
  }

  /** Sends the body unchanged. `headers` must contain its content type. */
  async send<Body>(path: string, body: Content, headers: Record<string, string>): Promise<ApiReply<Body>> {
    return this.#send<Body>('POST', path, body, headers);
  }

  async #send<Body>(
    method: string,
    path: string,
    body?: Content,
    extraHeaders: Record<string, string> = {},
  ): Promise<ApiReply<Body>> {
    const content = body === undefined ? {} : { body };
    const headers = {
      authorization: `Bearer ${this.#token}`,
      accept: 'application/json',
      ...languageHeader(),
      ...extraHeaders,
    };
    const signedHeaders = await this.#signer?.sign({ method, url: this.url + path, headers, ...content });
    const response = await this.#fetch(path, {
      method,
      headers: signedHeaders ?? headers,
      signal: AbortSignal.timeout(TIMEOUT_MS),
      ...content,
    });
    const answer = parseAnswer(await response.text());
    if (method !== 'GET' && PROXY_GAVE_UP.includes(response.status))
      throw new Failure('NO_ANSWER', NO_ANSWER);
    if (!response.ok) throw new ApiError(`${method} ${path}`, response.status, answer as Problem);
    return { status: response.status, body: answer as Body };
  }

  async #fetch(path: string, init: RequestInit): Promise<Response> {
    try {
      return await fetch(this.url + path, init);
    } catch (error) {
      // `fetch` itself only says "fetch failed". The reason is in the cause.
      const why = textOf((error as Error).cause ?? error);
      throw new Failure(
        'UNREACHABLE',
        {
          en: `${this.url} cannot be reached: ${why}`,
          zh: `无法连接 ${this.url}：${why}`,
        },
        { cause: error },
      );
    }
  }
}

export class ApiError extends Failure {
  readonly status: number;
  readonly problem: Problem;

  constructor(request: string, status: number, problem: Problem) {
    const explanation = [problem.title, problem.detail].filter(Boolean).join(': ');
    super(problem.code ?? `HTTP_${status}`, {
      en: `${request} failed with ${status} ${explanation || '(no reason given)'}`,
      zh: `${request} 失败，状态 ${status} ${explanation || '（未说明原因）'}`,
    });
    this.name = 'ApiError';
    this.status = status;
    this.problem = problem;
  }
}

/** An answer that is not JSON, such as the error page of a proxy, becomes the title of a problem. */
function parseAnswer(text: string): unknown {
  if (text === '') return {};
  try {
    return JSON.parse(text);
  } catch {
    return { title: text.slice(0, TITLE_LENGTH_MAX) };
  }
}
