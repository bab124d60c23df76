// Runs a program that downloads, such as apt or micromamba, and stops it if its source does not respond.

import { spawn } from 'node:child_process';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

/** With their own timeouts and retries, these programs would wait for minutes. */
const SILENCE_MAX_S = 25;
const EXIT_CODE_NOT_FOUND = 127;

/** npm accepts these variables in upper case, but apt and curl need lower case. A lower-case one has priority. */
const WITH_PROXY = ['http_proxy', 'https_proxy', 'no_proxy']
  .map((name) => `\${${name.toUpperCase()}:+"${name}=\${${name}-$${name.toUpperCase()}}"}`)
  .join(' ');

export interface DownloaderOptions {
  /** Added to the environment. */
  readonly variables?: Readonly<Record<string, string>>;
  readonly onLine?: (line: string) => void;
  /** Called each second. The program is stopped after `SILENCE_MAX_S` times false in a row. */
  readonly isProgressing?: () => boolean;
}

/** Its message is the program's error output. */
export class DownloaderError extends Error {
  readonly isProgramMissing: boolean;

  constructor(message: string, exitCode: number | null) {
    super(message);
    this.isProgramMissing = exitCode === EXIT_CODE_NOT_FOUND;
  }
}

/** @returns the program's output @throws DownloaderError */
export function runDownloader(
  command: string,
  args: readonly string[],
  { variables = {}, onLine, isProgressing = () => true }: DownloaderOptions = {},
): Promise<string> {
  const assignments = Object.entries(variables).map(([name, value]) => `${name}=${value}`);
  const script = `exec /usr/bin/env ${WITH_PROXY} "$@"`;
  const child = spawn('/bin/sh', ['-c', script, 'sh', ...assignments, command, ...args], {
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let [output, errorOutput, silentS] = ['', '', 0];
  createInterface(child.stdout).on('line', (line) => {
    output += `${line}\n`;
    onLine?.(line);
  });
  child.stderr.setEncoding('utf8').on('data', (text) => {
    errorOutput += text;
  });
  const watch = setInterval(() => {
    silentS = isProgressing() ? 0 : silentS + 1;
    if (silentS < SILENCE_MAX_S) return;
    errorOutput = `no response from the mirror for ${SILENCE_MAX_S} seconds`;
    child.kill('SIGKILL');
    // The program's own children may keep the pipes open.
    child.stdout.destroy();
    child.stderr.destroy();
  }, 1_000);
  return new Promise<string>((resolve, reject) => {
    child.once('error', reject);
    child.once('close', (code, signal) => {
      if (code === 0) resolve(output);
      else reject(new DownloaderError(errorOutput || (signal ?? `exit code ${code}`), code));
    });
  }).finally(() => clearInterval(watch));
}

/** The size of all files below a folder, in which a running download may rename or delete them. */
export function countBytes(path: string): number {
  try {
    const entry = statSync(path);
    if (!entry.isDirectory()) return entry.size;
    return readdirSync(path).reduce((sum, name) => sum + countBytes(join(path, name)), 0);
  } catch {
    return 0;
  }
}
