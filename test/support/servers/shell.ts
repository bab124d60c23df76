/** Runs the shell blocks of the manual. */
import { execFile, spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { BARE_ENVIRONMENT } from '../system/served.ts';

export const HAS_CURL = spawnSync('curl', ['--version']).status === 0;

export interface ShellOptions {
  readonly cwd: string;
  /** A folder whose programs come before those of the PATH. */
  readonly programs?: string;
  /** Besides `BARE_ENVIRONMENT`. */
  readonly environment?: NodeJS.ProcessEnv;
}

/**
 * @returns standard output
 * @throws Error with all output, as soon as a line fails
 */
export function runShell(script: string, { cwd, programs, environment }: ShellOptions): Promise<string> {
  const PATH = [programs, process.env.PATH].filter(Boolean).join(delimiter);
  const env = { ...BARE_ENVIRONMENT, PATH, ...environment };
  return new Promise((resolve, reject) => {
    execFile('sh', ['-e', '-c', script], { cwd, env }, (error, out, err) =>
      error === null ? resolve(out) : reject(new Error(`${script}\nexit code ${error.code}:\n${out}${err}`)),
    );
  });
}

/** Writes a shell script that replaces a program. Tests replace npx, because each real call takes seconds. */
export function writeProgram(folder: string, name: string, script: string): void {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
}
