// Installs the packages of package-lock.json, unless node_modules already has them.

import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { PROJECT_FOLDER } from './launch.mjs';

/** Written after an installation: the hash of package-lock.json, followed by `MACHINE`. */
const MARKER = join(PROJECT_FOLDER, 'node_modules', '.rooftally-installed');
const MACHINE = `${process.platform}-${process.arch}`;
const LOCK = join(PROJECT_FOLDER, '.stack', 'install.lock');
const LOCK_TIMEOUT_MS = 10 * 60_000;
const POLL_MS = 200;

class InstallError extends Error {
  name = 'InstallError';
}

/** Whether the installed packages are those of package-lock.json, for this kind of machine. */
export function arePackagesCurrent() {
  const marker = existsSync(MARKER) ? readFileSync(MARKER, 'utf8') : '';
  if (marker === fingerprint()) return true;
  const isForAnotherMachine = marker !== '' && !marker.endsWith(MACHINE);
  if (isForAnotherMachine || !isInstalledAsLocked()) return false;
  writeFileSync(MARKER, fingerprint());
  return true;
}

/** Recognises an `npm install` by hand. npm writes the list of installed packages as its last step. */
function isInstalledAsLocked() {
  const installed = readPackages(join('node_modules', '.package-lock.json'));
  if (!installed) return false;
  const locked = Object.entries(readPackages('package-lock.json'));
  // The entry with the empty path is the project itself.
  return locked.every(
    ([path, entry]) => path === '' || entry.optional || installed[path]?.version === entry.version,
  );
}

function readPackages(name) {
  try {
    return JSON.parse(readFileSync(join(PROJECT_FOLDER, name), 'utf8')).packages;
  } catch {
    return null;
  }
}

export async function ensurePackages() {
  if (arePackagesCurrent()) return;
  const release = await takeLock();
  try {
    if (!arePackagesCurrent()) install();
  } finally {
    release();
  }
}

function install() {
  console.log('rooftally: installing packages with npm ci (only needed when package-lock.json has changed)');
  // Development packages are needed whatever NODE_ENV says: they build the console.
  runNpm(['ci', '--include=dev', '--no-audit', '--no-fund', '--loglevel=error']);
  writeFileSync(MARKER, fingerprint());
}

function runNpm(args) {
  const npm = npmCommand();
  const result = spawnSync(npm.program, [...npm.leadingArgs, ...args], {
    cwd: PROJECT_FOLDER,
    stdio: 'inherit',
  });
  if (result.error || result.status !== 0) {
    const fault = result.error?.message ?? `it ended with code ${result.status ?? result.signal}`;
    throw new InstallError(
      `npm ${args[0]} failed: ${fault}.\n` +
        'Its own messages are above. Usual causes: no network or a proxy that npm does not know (npm config set\n' +
        `proxy …), a full disk, or no right to write in ${PROJECT_FOLDER}. Then start again; nothing else is needed.`,
    );
  }
}

/** Prefers the npm that started this process, because npm may not be on the PATH. */
function npmCommand() {
  const npmScript = process.env.npm_execpath;
  if (npmScript?.endsWith('npm-cli.js')) return { program: process.execPath, leadingArgs: [npmScript] };
  return { program: 'npm', leadingArgs: [] };
}

function fingerprint() {
  const lock = readFileSync(join(PROJECT_FOLDER, 'package-lock.json'));
  return `${createHash('sha256').update(lock).digest('hex')} ${MACHINE}`;
}

/** Prevents two commands that start at the same time on a fresh clone from installing into the same folder. */
async function takeLock() {
  mkdirSync(join(PROJECT_FOLDER, '.stack'), { recursive: true });
  const deadline = Date.now() + LOCK_TIMEOUT_MS;
  while (Date.now() < deadline) {
    try {
      const file = openSync(LOCK, 'wx');
      writeFileSync(file, String(process.pid));
      closeSync(file);
      return () => rmSync(LOCK, { force: true });
    } catch (error) {
      if (error.code === 'EACCES')
        throw new InstallError(
          `${dirname(LOCK)} belongs to another user; run this command as that user, or take the folder over with chown -R.`,
        );
      if (error.code !== 'EEXIST') throw error;
    }
    if (isOwnerGone()) rmSync(LOCK, { force: true });
    else await pause(POLL_MS);
  }
  throw new InstallError(`another process has been installing for too long; if none is, delete ${LOCK}`);
}

function isOwnerGone() {
  try {
    const owner = Number(readFileSync(LOCK, 'utf8'));
    // The file was just created and has no process id yet, so its owner is alive.
    if (!owner) return false;
    // Signal 0 is not delivered. It only checks that the process exists.
    process.kill(owner, 0);
    return false;
  } catch (error) {
    return error.code === 'ESRCH';
  }
}
