/** Starts the HTTP server, and stops it without cutting off answers. */
import { createServer, type RequestListener, type Server, type ServerResponse } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import type { AddressInfo } from 'node:net';

/** The headers of a request must arrive within this time. For bodies each route has its own limit. */
const HEADERS_TIMEOUT_MS = 20_000;
/**
 * Load balancers and proxies keep idle connections for 60 s, and they must be the ones that close first: if a proxy
 * sends a request on a connection that this server is closing, its client gets a 502.
 */
const IDLE_TIMEOUT_MS = 75_000;
/** A client that reads nothing of its answer for this long is disconnected. */
const UNREAD_TIMEOUT_MS = 60_000;
/** How long running answers may take when the server is closed. */
const CLOSE_GRACE_MS = 5_000;

export interface HttpServer {
  readonly server: Server;
  /** `http://127.0.0.1:8080` */
  readonly url: string;
  /** Keeps serving, but closes each connection after its next answer, so that clients connect to another process. */
  drain(): void;
  /** Accepts no new connections, lets running requests end, and closes the remaining connections after `graceMs`. */
  close(graceMs?: number): Promise<void>;
}

export interface ListenOptions {
  readonly host: string;
  /** 0 means any free port. */
  readonly port: number;
  /** Certificate and key in PEM. With them, the port speaks only HTTPS. */
  readonly tls?: { readonly cert: string; readonly key: string } | undefined;
  /** Must be longer than the longest time that a route allows for a body. */
  readonly requestTimeoutMs: number;
  /** Replaces `UNREAD_TIMEOUT_MS`. */
  readonly unreadTimeoutMs?: number;
}

/** @throws the system's error if the address cannot be used */
export async function listen(app: RequestListener, options: ListenOptions): Promise<HttpServer> {
  const { tls } = options;
  const limits = {
    headersTimeout: HEADERS_TIMEOUT_MS,
    requestTimeout: options.requestTimeoutMs,
    keepAliveTimeout: IDLE_TIMEOUT_MS,
  };
  const server =
    tls === undefined
      ? createServer(limits, app)
      : createHttpsServer({ ...limits, ...tls, handshakeTimeout: HEADERS_TIMEOUT_MS }, app);
  endUnreadAnswers(server, options.unreadTimeoutMs ?? UNREAD_TIMEOUT_MS);
  const answers = new OpenAnswers(server);
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(options.port, options.host, () => {
      server.off('error', reject);
      resolve();
    });
  });
  const { address, family, port } = server.address() as AddressInfo;
  return {
    server,
    url: `${tls === undefined ? 'http' : 'https'}://${family === 'IPv6' ? `[${address}]` : address}:${port}`,
    drain: () => answers.closeAfterAnswers(),
    close: (graceMs = CLOSE_GRACE_MS) => closeServer(server, answers, graceMs),
  };
}

/**
 * Node reports connections on which nothing has been sent or received for a while. If a part of an answer is still
 * waiting to be sent, the client has stopped reading, and the connection is closed. Otherwise the route is still
 * working or the body is still arriving, and both have their own limits.
 */
function endUnreadAnswers(server: Server, timeoutMs: number): void {
  server.setTimeout(timeoutMs);
  server.prependListener('request', (_request, response) => {
    response.on('timeout', (socket) => {
      if (socket.writableLength > 0) socket.destroy();
      else socket.setTimeout(timeoutMs);
    });
  });
}

const answersByResponse = new WeakMap<ServerResponse, OpenAnswers>();

/** For work that continues after its response was sent. A closing server waits for it as for an open request (RUN-7). */
export function finishBeforeClose(response: ServerResponse, work: Promise<unknown>): void {
  answersByResponse.get(response)?.addWork(work);
}

/** Keeps track of the answers that have not ended. */
class OpenAnswers {
  readonly #open = new Set<ServerResponse>();
  readonly #work = new Set<Promise<unknown>>();
  #isClosing = false;

  constructor(server: Server) {
    server.prependListener('request', (_request, response) => {
      if (this.#isClosing) closeConnectionAfter(response);
      this.#open.add(response);
      answersByResponse.set(response, this);
      response.once('close', () => this.#open.delete(response));
    });
  }

  addWork(work: Promise<unknown>): void {
    this.#work.add(work);
    void Promise.allSettled([work]).then(() => this.#work.delete(work));
  }

  async untilWorkHasEnded(): Promise<void> {
    await Promise.allSettled(this.#work);
  }

  /** From now on the server closes each connection after its answer. */
  closeAfterAnswers(): void {
    this.#isClosing = true;
    for (const response of this.#open) closeConnectionAfter(response);
  }
}

/** A connection that stays open after its answer would delay the stop, and the next request on it could be cut off. */
function closeConnectionAfter(response: ServerResponse): void {
  if (!response.headersSent) response.setHeader('Connection', 'close');
}

async function closeServer(server: Server, answers: OpenAnswers, graceMs: number): Promise<void> {
  const closed = new Promise<void>((resolve) => server.close(() => resolve()));
  answers.closeAfterAnswers();
  server.closeIdleConnections();
  const timeout = Promise.withResolvers<void>();
  const timer = setTimeout(timeout.resolve, graceMs);
  await Promise.race([closed.then(() => answers.untilWorkHasEnded()), timeout.promise]);
  clearTimeout(timer);
  server.closeAllConnections();
  await closed;
}
