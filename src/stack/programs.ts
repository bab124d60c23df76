// Describes server programs: their kind, their version, and how to call them.

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

export type DatabaseFlavour = 'mysql' | 'mariadb';
export type RedisFlavour = 'redis' | 'valkey';

export interface ProgramVersion {
  flavour: DatabaseFlavour | RedisFlavour;
  /** Three numbers, such as "9.7.0". */
  version: string;
}

/**
 * How to call a program: `executable`, then `leadingArgs`, then the program's own arguments. An installed program has
 * no leading arguments. For an unpacked one, `executable` is the dynamic loader, and the leading arguments name the
 * libraries and the program (see `unpacked-root.ts`).
 */
export interface Invocation {
  executable: string;
  leadingArgs: readonly string[];
}

export interface DatabaseProgram extends Invocation {
  flavour: DatabaseFlavour;
  version: string;
  /** Folders with its messages, character sets and system tables. Null if the program finds them itself. */
  installation: Installation | null;
}

export interface Installation {
  baseFolder: string;
  shareFolder: string;
  pluginFolder: string;
}

export interface RedisProgram extends Invocation {
  flavour: RedisFlavour;
  version: string;
}

/** The oldest supported versions. Older programs on the PATH are ignored. */
export const VERSION_MIN = { mysql: '8.4.0', mariadb: '10.11.0', redis: '6.2.0', valkey: '7.2.0' } as const;

const LABEL = { mysql: 'MySQL', mariadb: 'MariaDB', redis: 'Redis', valkey: 'Valkey' } as const;

/** Returns text such as "MySQL 9.7.0". */
export function nameWithVersion(program: ProgramVersion): string {
  return `${LABEL[program.flavour]} ${program.version}`;
}

/** Reads `--version`: "mysqld  Ver 9.7.0 for Linux…", "… Ver 10.11.11-MariaDB-…", "Redis server v=8.0.6 …". */
export function parseVersion(text: string): ProgramVersion | null {
  const [, product = '', redisVersion] = /^(Redis|Valkey) server v=(\d+\.\d+\.\d+)/i.exec(text) ?? [];
  if (redisVersion !== undefined)
    return { flavour: /valkey/i.test(product) ? 'valkey' : 'redis', version: redisVersion };
  const [, version, suffix = ''] = /\bVer (\d+\.\d+\.\d+)(\S*)/.exec(text) ?? [];
  if (version === undefined) return null;
  return { flavour: /mariadb/i.test(suffix) ? 'mariadb' : 'mysql', version };
}

export function isSupported(program: ProgramVersion): boolean {
  return compareVersions(program.version, VERSION_MIN[program.flavour]) >= 0;
}

/** Negative if `left` is older, 0 if both are equal, positive if `left` is newer. */
export function compareVersions(left: string, right: string): number {
  const [a, b] = [left.split('.').map(Number), right.split('.').map(Number)];
  for (let part = 0; part < 3; part++) {
    const difference = (a[part] ?? 0) - (b[part] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}

/** Asks a program for its kind and version. Returns null if it does not run on this machine. */
export async function askVersion(invocation: Invocation): Promise<ProgramVersion | null> {
  const flags = [...invocation.leadingArgs, '--version'];
  try {
    const { stdout } = await promisify(execFile)(invocation.executable, flags, {
      timeout: 20_000,
      env: SERVER_ENVIRONMENT,
    });
    return parseVersion(stdout);
  } catch {
    return null;
  }
}

/** The servers do not get our environment variables. An unknown locale or a preloaded library could stop them. */
export const SERVER_ENVIRONMENT = { LC_ALL: 'C', PATH: '/usr/sbin:/usr/bin:/sbin:/bin' };
