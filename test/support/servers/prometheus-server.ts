// Finds and starts Prometheus and promtool for the tests of dashboards and alerts. If they are not on the PATH, they
// are unpacked from Debian's package into the folder `.stack`. Nothing is installed.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import which from 'which';
import { MACHINE_SUITE, type PackageSet, unpackPackages } from '../../../src/stack/debian-packages.ts';
import { endFormerServer } from '../../../src/stack/former-server.ts';
import { pollUntil } from '../../../src/stack/poll.ts';
import { LOOPBACK } from '../../../src/stack/ports.ts';
import type { Invocation } from '../../../src/stack/programs.ts';
import { type Server, startOnFreePort } from '../../../src/stack/server.ts';
import { StackError } from '../../../src/stack/stack-error.ts';
import { findInRoot } from '../../../src/stack/unpacked-root.ts';

const PACKAGE: PackageSet = {
  name: 'prometheus',
  label: 'Prometheus',
  suite: MACHINE_SUITE,
  packages: ['prometheus'],
  // The other downloaded packages are for Prometheus' old web pages and its system user.
  unpackOnly: ['prometheus', 'libc6'],
};
const READY_TIMEOUT_MS = 60_000;
const POLL_MS = 50;

export interface PrometheusPrograms {
  readonly prometheus: Invocation;
  /** Checks and tests alert rules. */
  readonly promtool: Invocation;
}

interface LocateOptions {
  /** The stack's folder, `.stack`. */
  readonly root: string;
  /** Folders to look for programs in, as in PATH. */
  readonly searchPath: string;
  readonly log: (line: string) => void;
}

export async function findPrometheus(options: LocateOptions): Promise<PrometheusPrograms> {
  const onPath = (name: string): Invocation | null => {
    const executable = which.sync(name, { path: options.searchPath, nothrow: true });
    return executable === null ? null : { executable, leadingArgs: [] };
  };
  const [prometheus, promtool] = [onPath('prometheus'), onPath('promtool')];
  if (prometheus !== null && promtool !== null) return { prometheus, promtool };
  const root = await unpackPackages(PACKAGE, resolve(options.root, 'packages'), options.log);
  const unpacked = (name: string): Invocation => {
    const invocation = findInRoot(root, name);
    if (invocation === null) throw new StackError(`there is no ${name} in ${root}`);
    return invocation;
  };
  return { prometheus: unpacked('prometheus'), promtool: unpacked('promtool') };
}

export interface PrometheusOptions {
  readonly program: Invocation;
  /** Emptied before Prometheus starts. */
  readonly folder: string;
  /** The text of `prometheus.yml`. */
  readonly configuration: string;
  readonly log: (line: string) => void;
}

export async function startPrometheus(options: PrometheusOptions): Promise<{ server: Server; url: string }> {
  const { program, folder } = options;
  const pidFile = join(folder, 'prometheus.pid');
  await endFormerServer({ pidFile, folder, log: options.log });
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const configurationFile = join(folder, 'prometheus.yml');
  writeFileSync(configurationFile, options.configuration);
  const urlAt = (port: number) => `http://${LOOPBACK}:${port}`;
  const server = await startOnFreePort((port) => ({
    name: 'Prometheus',
    port,
    log: options.log,
    command: {
      executable: program.executable,
      args: [
        ...program.leadingArgs,
        `--config.file=${configurationFile}`,
        `--storage.tsdb.path=${join(folder, 'data')}`,
        `--web.listen-address=${LOOPBACK}:${port}`,
        '--log.level=warn',
      ],
      pidFile,
      logFile: join(folder, 'prometheus.log'),
      folder,
    },
    whenReady: (signal) => whenReady(`${urlAt(port)}/-/ready`, signal),
  }));
  return { server, url: urlAt(server.port) };
}

async function whenReady(url: string, signal: AbortSignal): Promise<void> {
  await pollUntil(
    async () => {
      signal.throwIfAborted();
      const answer = await fetch(url, { signal }).catch(() => null);
      return answer?.ok;
    },
    {
      everyMs: POLL_MS,
      timeoutMs: READY_TIMEOUT_MS,
      timeoutText: () => 'Prometheus did not begin to serve',
    },
  );
}
