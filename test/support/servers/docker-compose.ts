/**
 * Runs `docker compose config`, which needs no Docker engine. If Docker Compose is not installed, Debian's package is
 * unpacked into `.stack`.
 */
import { execFile } from 'node:child_process';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { unpackPackages } from '../../../src/stack/debian-packages.ts';

const run = promisify(execFile);
const PROJECT_FOLDER = resolve(import.meta.dirname, '../../..');
const PACKAGE = {
  name: 'docker-compose',
  label: 'Docker Compose',
  // Debian's stable suite has Compose version 1, which reads another format.
  suite: 'sid',
  packages: ['docker-compose'],
  unpackOnly: ['docker-compose'],
};

async function findCompose(): Promise<readonly [program: string, ...args: string[]]> {
  const isInstalled = await run('docker', ['compose', 'version']).then(
    () => true,
    () => false,
  );
  if (isInstalled) return ['docker', 'compose'];
  const log = (line: string) => console.log(`  ${line}`);
  const root = await unpackPackages(PACKAGE, join(PROJECT_FOLDER, '.stack/packages'), log);
  return [join(root, 'usr/libexec/docker/cli-plugins/docker-compose')];
}

interface Service {
  readonly command: readonly string[];
  readonly entrypoint?: readonly string[] | null;
  /** Null: the variable is not set. */
  readonly environment: Readonly<Record<string, string | null>>;
}

/**
 * The resolved content of `compose.yaml`, without the developer's own settings.
 * @param shell the variables of the shell that runs Compose
 * @throws Error if the file is invalid
 */
export async function composeConfig(
  folder: string,
  shell: Readonly<Record<string, string>> = {},
): Promise<{ readonly services: Readonly<Record<string, Service>> }> {
  const [program, ...args] = await findCompose();
  const files = ['--file', join(folder, 'compose.yaml'), '--env-file', '/dev/null'];
  const env = { PATH: process.env.PATH, HOME: process.env.HOME, ...shell };
  const { stdout } = await run(program, [...args, ...files, 'config', '--format', 'json'], { env });
  return JSON.parse(stdout);
}
