/** nginx as a proxy on loopback. If it is not on the PATH, it is unpacked from Debian's package into `.stack`. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import which from 'which';
import { MACHINE_SUITE, type PackageSet, unpackPackages } from '../../../src/stack/debian-packages.ts';
import { endFormerServer } from '../../../src/stack/former-server.ts';
import { pollUntil } from '../../../src/stack/poll.ts';
import { LOOPBACK } from '../../../src/stack/ports.ts';
import type { Invocation } from '../../../src/stack/programs.ts';
import { startOnFreePort } from '../../../src/stack/server.ts';
import { StackError } from '../../../src/stack/stack-error.ts';
import { findInRoot } from '../../../src/stack/unpacked-root.ts';

const STACK_FOLDER = resolve(import.meta.dirname, '../../../.stack');
const PACKAGE: PackageSet = { name: 'nginx', label: 'nginx', suite: MACHINE_SUITE, packages: ['nginx'] };
const READY_PATH = '/nginx-is-ready';
const log = (line: string) => console.log(`  ${line}`);

export interface Nginx {
  readonly url: string;
  stop(): Promise<void>;
}

/**
 * Like ingress-nginx, it gives each request without an `X-Request-Id` a new one. The response repeats the value that
 * was passed on, as `X-Passed-Request-Id`.
 */
export async function startIngress(upstreamUrl: string): Promise<Nginx> {
  const { executable, leadingArgs } = await findNginx();
  const folder = join(STACK_FOLDER, 'nginx');
  const [pidFile, configurationFile] = [join(folder, 'guarded.pid'), join(folder, 'nginx.conf')];
  await endFormerServer({ pidFile, folder, log });
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const server = await startOnFreePort((port) => {
    writeFileSync(configurationFile, configurationOf(port, upstreamUrl));
    const args = [...leadingArgs, '-p', folder, '-c', configurationFile, '-e', 'stderr'];
    return {
      name: 'nginx',
      port,
      log,
      command: { executable, args, pidFile, logFile: join(folder, 'nginx.log'), folder },
      whenReady: (signal) => whenReady(port, signal),
    };
  });
  return { url: `http://${LOOPBACK}:${server.port}`, stop: () => server.stop() };
}

async function findNginx(): Promise<Invocation> {
  const executable = which.sync('nginx', { nothrow: true });
  if (executable !== null) return { executable, leadingArgs: [] };
  const root = await unpackPackages(PACKAGE, join(STACK_FOLDER, 'packages'), log);
  const unpacked = findInRoot(root, 'nginx');
  if (unpacked === null) throw new StackError(`there is no nginx in ${root}`);
  return unpacked;
}

/** One process, with all its files in its own folder. */
function configurationOf(port: number, upstreamUrl: string): string {
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'];
  return `daemon off;
master_process off;
pid nginx.pid;
events {}
http {
  access_log off;
  ${temporary.map((name) => `${name}_temp_path ${name};`).join(' ')}
  map $http_x_request_id $passed_id { "" $request_id; default $http_x_request_id; }
  server {
    listen ${LOOPBACK}:${port};
    location = ${READY_PATH} { return 204; }
    location / {
      proxy_pass ${upstreamUrl};
      proxy_set_header X-Request-Id $passed_id;
      add_header X-Passed-Request-Id $passed_id always;
    }
  }
}
`;
}

async function whenReady(port: number, signal: AbortSignal): Promise<void> {
  await pollUntil(
    async () => {
      signal.throwIfAborted();
      return (await fetch(`http://${LOOPBACK}:${port}${READY_PATH}`, { signal }).catch(() => null))?.ok;
    },
    { everyMs: 50, timeoutMs: 60_000, timeoutText: () => 'nginx did not begin to serve' },
  );
}
