// Uses a MySQL or Redis that already runs, at the address in DATABASE_URL or REDIS_URL, instead of an embedded one.
// Asking for its version shows that it answers. It is never emptied or stopped.

import { readGreeting } from './mysql-greeting.ts';
import { readRedisVersion } from './redis-version.ts';
import type { Server } from './server.ts';
import { StackError } from './stack-error.ts';
import type { StackServer } from './stack-server.ts';

const ANSWER_TIMEOUT_MS = 10_000;
const MYSQL_PORT = 3306;
const REDIS_PORT = 6379;

export async function connectGivenDatabase(url: string): Promise<StackServer> {
  const { hostname, port } = parseAddress('DATABASE_URL', url, MYSQL_PORT);
  try {
    const version = await readGreeting({ host: hostname, port, timeoutMs: ANSWER_TIMEOUT_MS });
    return { url, version, origin: 'given', server: uncontrollableServer('database', port) };
  } catch (error) {
    throw connectionError('DATABASE_URL', hostname, port, error);
  }
}

export async function connectGivenRedis(url: string): Promise<StackServer> {
  const { hostname, port } = parseAddress('REDIS_URL', url, REDIS_PORT);
  try {
    const version = await readRedisVersion({ url, timeoutMs: ANSWER_TIMEOUT_MS });
    return { url, version, origin: 'given', server: uncontrollableServer('Redis', port) };
  } catch (error) {
    throw connectionError('REDIS_URL', hostname, port, error);
  }
}

function parseAddress(name: string, url: string, defaultPort: number): { hostname: string; port: number } {
  if (!URL.canParse(url))
    throw new StackError(`${name} is not an address of the form scheme://user:password@host:port/…`);
  const { hostname, port } = new URL(url);
  return { hostname, port: Number(port || defaultPort) };
}

/** The message does not contain the whole address, because that may include a password. */
function connectionError(name: string, hostname: string, port: number, cause: unknown): StackError {
  return new StackError(`the server given in ${name} (${hostname}:${port}): ${(cause as Error).message}`, {
    cause,
  });
}

/**
 * A server that cannot be started or stopped from here. Tests that need to do so can check `pid === null` and skip;
 * otherwise they get a clear error.
 */
function uncontrollableServer(name: string, port: number): Server {
  const refuse = (): never => {
    throw new StackError(`the ${name} was given by its address, so it is not ours to start or stop`);
  };
  const refuseAsync = async () => refuse();
  return {
    pid: null,
    port,
    // The location of its log is not known.
    logFile: '',
    start: refuseAsync,
    stop: refuseAsync,
    kill: refuseAsync,
    restart: refuseAsync,
    freeze: refuse,
    thaw: refuse,
  };
}
