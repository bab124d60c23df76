// Downloads Debian packages with their dependencies and unpacks them into a folder. Nothing is installed.
//
// Packages are unpacked into a temporary folder, which gets its final name when it is complete. A lock prevents two
// processes from doing this at the same time.

import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { waitForLock } from './folder-lock.ts';
import { openMirror } from './private-apt.ts';
import type { DatabaseFlavour } from './programs.ts';
import type { Log } from './stack-error.ts';

const WAIT_TIMEOUT_MS = 15 * 60_000;
const UNPACK_CONCURRENCY = 4;
const PROGRESS_STEPS = 4;
const MEGABYTE = 1_000_000;

/** Stands for the release that this machine runs, whatever its name is. */
export const MACHINE_SUITE = null;

export interface PackageSet {
  /** Name of the folder into which the packages are unpacked. */
  name: string;
  /** Names the packages in messages. */
  label: string;
  /** The Debian release ("suite") from which the packages are taken, such as `sid`. */
  suite: string | typeof MACHINE_SUITE;
  packages: readonly string[];
  /** The downloaded packages that are unpacked. Default: all. */
  unpackOnly?: readonly string[];
}

/** Packages that contain both a database server and Redis. */
export interface PackageSource extends PackageSet {
  database: DatabaseFlavour;
}

export const DEBIAN_SID: PackageSource = {
  name: 'debian-sid',
  label: 'MySQL and Redis from Debian sid',
  suite: 'sid',
  database: 'mysql',
  packages: ['mysql-server-core', 'redis-tools'],
};

export const OWN_SUITE: PackageSource = {
  name: 'own-suite',
  label: "MariaDB and Redis from this machine's own packages",
  suite: MACHINE_SUITE,
  database: 'mariadb',
  packages: ['mariadb-server-core', 'redis-server'],
};

/** Programs to keep. The rest of `bin` is 140 MB of tools. */
const PROGRAMS_KEPT = new Set([
  'mysqld',
  'mysql',
  'mysqldump',
  'mariadbd',
  'mariadb',
  'mariadb-dump',
  'redis-server',
  'redis-check-rdb',
  'redis-cli',
  'prometheus',
  'promtool',
  'nginx',
]);
const FOLDERS_DROPPED = [
  'usr/share/doc',
  'usr/share/man',
  'usr/share/locale',
  'usr/share/perl',
  'usr/share/i18n',
];

/** Returns the root folder of the unpacked packages. Downloads them first if necessary. */
export async function unpackPackages(source: PackageSet, packagesFolder: string, log: Log): Promise<string> {
  const root = join(packagesFolder, source.name);
  if (existsSync(root)) return root;
  const lock = await waitForLock(join(packagesFolder, `${source.name}.lock`), {
    timeoutMs: WAIT_TIMEOUT_MS,
    onWait: (owner) => log(`waiting for process ${owner}, which is unpacking ${source.label}`),
  });
  try {
    // Another process may have finished while this one waited for the lock.
    if (existsSync(root)) return root;
    const workFolder = join(packagesFolder, `${source.name}.unfinished`);
    rmSync(workFolder, { recursive: true, force: true });
    mkdirSync(workFolder, { recursive: true });
    const archivesFolder = await download(source, workFolder, log);
    const unpacked = await unpackAll(archivesFolder, join(workFolder, 'root'), source, log);
    renameSync(unpacked, root);
    rmSync(workFolder, { recursive: true, force: true });
    return root;
  } finally {
    lock.release();
  }
}

/** @returns the folder with the downloaded files */
async function download(source: PackageSet, workFolder: string, log: Log): Promise<string> {
  log(
    `searching this machine's package mirror for ${source.label}`,
    `正在本机的软件源中查找 ${source.packages.join('、')}`,
  );
  const apt = await openMirror(join(workFolder, 'apt'), source.suite);
  const { count, bytes } = await apt.listDownloads(source.packages);
  const size = `${Math.round(bytes / MEGABYTE)} MB`;
  log(`downloading ${count} packages, ${size}`, `正在下载 ${count} 个软件包，共 ${size}`);
  return apt.download(source.packages, progressLogger(count, log));
}

/** Returns a function to call for each package. It logs only `PROGRESS_STEPS` times, at equal distances. */
function progressLogger(count: number, log: Log): () => void {
  let done = 0;
  return () => {
    const stepBefore = Math.floor((done * PROGRESS_STEPS) / count);
    done += 1;
    const stepNow = Math.floor((done * PROGRESS_STEPS) / count);
    if (stepNow > stepBefore) log(`downloading: ${done} of ${count} packages`, `正在下载：${done}/${count}`);
  };
}

async function unpackAll(
  archivesFolder: string,
  root: string,
  { unpackOnly }: PackageSet,
  log: Log,
): Promise<string> {
  const files = readdirSync(archivesFolder)
    .filter((name) => name.endsWith('.deb'))
    .filter((name) => unpackOnly === undefined || unpackOnly.includes(packageNameOf(name)));
  log(`unpacking ${files.length} packages`, `正在解压 ${files.length} 个软件包`);
  mkdirSync(root, { recursive: true });
  const waiting = files.map((name) => join(archivesFolder, name));
  const unpackNext = async () => {
    for (let file = waiting.pop(); file !== undefined; file = waiting.pop()) {
      await promisify(execFile)('dpkg-deb', ['--extract', file, root]);
    }
  };
  await Promise.all(Array.from({ length: UNPACK_CONCURRENCY }, unpackNext));
  removeUnneededFiles(root);
  linkRedisServer(root);
  return root;
}

/** A package file has a name such as `libc6_2.36-9_amd64.deb`. */
function packageNameOf(file: string): string {
  return file.split('_')[0]!;
}

function removeUnneededFiles(root: string): void {
  for (const folder of FOLDERS_DROPPED) rmSync(join(root, folder), { recursive: true, force: true });
  for (const folder of ['usr/bin', 'usr/sbin', 'bin', 'sbin'].filter((name) =>
    existsSync(join(root, name)),
  )) {
    for (const name of readdirSync(join(root, folder))) {
      if (!PROGRAMS_KEPT.has(name)) rmSync(join(root, folder, name), { recursive: true, force: true });
    }
  }
}

/**
 * redis-server and redis-check-rdb are the same program, which looks at its own name to know what to do. The package
 * `redis-tools` only contains redis-check-rdb.
 */
function linkRedisServer(root: string): void {
  if (!existsSync(join(root, 'usr/bin/redis-check-rdb'))) return;
  const server = join(root, 'usr/bin/redis-server');
  rmSync(server, { force: true });
  symlinkSync('redis-check-rdb', server);
}
