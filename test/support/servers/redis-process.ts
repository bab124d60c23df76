/** A Redis server with its own settings, such as a cluster node or a sentinel. It ends with the test process. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { locatePrograms, withAdministrationFolders } from '../../../src/stack/locate.ts';
import { pollUntil } from '../../../src/stack/poll.ts';
import { readRedisVersion } from '../../../src/stack/redis-version.ts';
import {
  type Server,
  type ServerSpecification,
  startOnFreePort,
  startServer,
} from '../../../src/stack/server.ts';
import { PACKAGES_FOLDER, serverSearch } from '../run/server-search.ts';

const ANSWER_TIMEOUT_MS = 2_000;

export interface RedisProcess {
  readonly url: string;
  readonly port: number;
  readonly server: Server;
  stop(): Promise<void>;
}

/**
 * @param settings lines of the configuration file
 * @param flags arguments after the file, such as `--sentinel`
 * @param fixedPort for a server whose address a client knows already
 */
export async function startRedisProcess(
  settings: readonly string[],
  flags: readonly string[] = [],
  fixedPort?: number,
): Promise<RedisProcess> {
  const { searchPath, sources } = serverSearch();
  const { redis: program } = await locatePrograms({
    searchPath: withAdministrationFolders(searchPath),
    packagesFolder: PACKAGES_FOLDER,
    sources,
    flavour: null,
    needs: { database: false, redis: true },
    log: () => {},
  });
  const folder = mkdtempSync(join(tmpdir(), 'rooftally-redis-'));
  const configuration = join(folder, 'redis.conf');
  const specify = (port: number): ServerSpecification => {
    writeFileSync(
      configuration,
      ['bind 127.0.0.1', `port ${port}`, `dir ${folder}`, ...settings, ''].join('\n'),
    );
    return {
      name: 'Redis',
      port,
      log: () => {},
      command: {
        executable: program!.executable,
        args: [...program!.leadingArgs, configuration, ...flags],
        pidFile: join(folder, 'redis.pid'),
        logFile: join(folder, 'redis.log'),
        folder,
      },
      whenReady: async (signal) => {
        const ask = () =>
          readRedisVersion({ url: `redis://127.0.0.1:${port}`, timeoutMs: ANSWER_TIMEOUT_MS, signal });
        await pollUntil(() => ask().catch(() => null), {
          everyMs: 20,
          timeoutMs: 30_000,
          timeoutText: () => 'Redis did not begin to serve',
        });
      },
    };
  };
  const server = await (fixedPort === undefined ? startOnFreePort(specify) : startServer(specify(fixedPort)));
  return {
    url: `redis://127.0.0.1:${server.port}/0`,
    port: server.port,
    server,
    stop: async () => {
      await server.kill();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
