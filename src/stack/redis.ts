// Starts the embedded Redis or Valkey on a free loopback port, with a generated configuration file.

import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { endFormerServer } from './former-server.ts';
import { readOrMakePassword } from './password.ts';
import { pollUntil } from './poll.ts';
import { LOOPBACK } from './ports.ts';
import type { RedisProgram } from './programs.ts';
import { readRedisVersion } from './redis-version.ts';
import { type Server, startOnFreePort } from './server.ts';

const READY_TIMEOUT_MS = 30_000;
const ANSWER_TIMEOUT_MS = 2_000;
const POLL_MS = 20;

export interface RedisRequest {
  program: RedisProgram;
  /** Folder of this server. It contains the data, the log and the password. */
  folder: string;
  /** Whether the data of earlier runs is deleted first. */
  fresh: boolean;
  log: (line: string) => void;
}

export async function startRedis(request: RedisRequest): Promise<{ server: Server; url: string }> {
  const { program, folder } = request;
  const dataFolder = join(folder, 'data');
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const pidFile = join(folder, 'redis.pid');
  await endFormerServer({ pidFile, folder, log: request.log });

  // Redis and Valkey refuse the files of other versions, and nothing in them is needed (BAK-8).
  const marker = join(dataFolder, `written-by-${program.flavour}-${program.version}`);
  if (request.fresh || !existsSync(marker)) rmSync(dataFolder, { recursive: true, force: true });
  mkdirSync(dataFolder, { recursive: true, mode: 0o700 });
  writeFileSync(marker, '');
  const password = readOrMakePassword(join(folder, 'redis.password'));
  const configuration = join(folder, 'redis.conf');
  const urlAt = (port: number) => `redis://:${password}@${LOOPBACK}:${port}/0`;
  const server = await startOnFreePort((port) => {
    writeFileSync(configuration, configurationFor({ port, password, dataFolder }), { mode: 0o600 });
    return {
      name: program.flavour === 'redis' ? 'Redis' : 'Valkey',
      port,
      log: request.log,
      command: {
        executable: program.executable,
        args: [...program.leadingArgs, configuration],
        pidFile,
        logFile: join(folder, 'redis.log'),
        folder,
      },
      whenReady: (signal) => whenServing(urlAt(port), signal),
    };
  });
  return { server, url: urlAt(server.port) };
}

function configurationFor(values: { port: number; password: string; dataFolder: string }): string {
  return [
    `bind ${LOOPBACK}`,
    `port ${values.port}`,
    `requirepass ${values.password}`,
    'daemonize no',
    `dir "${values.dataFolder}"`,
    'databases 16',
    // Redis must not remove keys of queues to free memory (BullMQ requires it).
    'maxmemory-policy noeviction',
    // Data survives a restart through the append-only file. `save ""` turns snapshots off.
    'appendonly yes',
    'appendfsync everysec',
    'save ""',
    // The command line must keep the path of this file, because `endFormerServer` recognises a server by it.
    'set-proc-title no',
    '',
  ].join('\n');
}

async function whenServing(url: string, signal: AbortSignal): Promise<void> {
  await pollUntil(
    async () => {
      signal.throwIfAborted();
      try {
        return await readRedisVersion({ url, timeoutMs: ANSWER_TIMEOUT_MS, signal });
      } catch {
        return null;
      }
    },
    { everyMs: POLL_MS, timeoutMs: READY_TIMEOUT_MS, timeoutText: () => 'Redis did not begin to serve' },
  );
}
