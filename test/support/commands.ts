/** Runs commands of the command line in the test's own process, which is much faster than starting the program. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { mock } from 'node:test';
import type { Command } from 'commander';
import { DEMO_FOLDER, DEMO_STATE, type DemoState } from '../../src/cli/running-demo.ts';

/**
 * Returns the printed lines, with one space between columns. Errors are thrown, including those about arguments.
 * @param args separated by spaces
 * @param environment replaces all environment variables while the command runs
 */
export async function runCommand(command: Command, args = '', environment: NodeJS.ProcessEnv = {}) {
  for (const part of [command, ...command.commands])
    part.exitOverride().configureOutput({ writeErr: () => {} });
  const lines: string[] = [];
  const log = mock.method(console, 'log', (line: string) => lines.push(line.replace(/ +/g, ' ')));
  const { env } = process;
  process.env = environment;
  try {
    await command.parseAsync(args.split(' ').filter(Boolean), { from: 'user' });
    return { lines, exitCode: process.exitCode ?? 0 };
  } finally {
    process.env = env;
    log.mock.restore();
    process.exitCode = 0;
  }
}

/** Lets the work see this state file of the demo (null: an empty file). The real file is not touched. */
export async function withDemoState(state: Partial<DemoState> | null, work: () => unknown): Promise<void> {
  const { readFileSync } = fs;
  const text = state === null ? '' : JSON.stringify({ pid: process.pid, ...state });
  const read = mock.method(fs, 'readFileSync', (file: string, encoding: 'utf8') =>
    file === join(DEMO_FOLDER, DEMO_STATE) ? text : readFileSync(file, encoding),
  );
  // Lets modules that import `readFileSync` by name see the mock, too.
  syncBuiltinESMExports();
  try {
    await work();
  } finally {
    read.mock.restore();
    syncBuiltinESMExports();
  }
}
