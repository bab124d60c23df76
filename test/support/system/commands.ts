/** Runs commands of the command line in the test's own process, which is much faster than starting the program. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { mock } from 'node:test';
import type { Command } from 'commander';
import { DEMO_FOLDER, DEMO_STATE, type DemoState } from '../../../src/cli/client/running-demo.ts';
import { DEFAULT_DATA_FOLDER, START_STATE, type StartState } from '../../../src/cli/data-folder.ts';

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

/**
 * Lets the work see these state files of the demo and of `npm start` (null: an empty file). The real files are not
 * touched, so the work never finds a Rooftally that runs in this project.
 */
export async function withDemoState(
  state: Partial<DemoState> | null,
  work: () => unknown,
  started: Partial<StartState> | null = null,
): Promise<void> {
  const { readFileSync } = fs;
  const textOf = (fields: object | null) =>
    fields === null ? '' : JSON.stringify({ pid: process.pid, ...fields });
  const texts = new Map([
    [join(DEMO_FOLDER, DEMO_STATE), textOf(state)],
    [join(DEFAULT_DATA_FOLDER, START_STATE), textOf(started)],
  ]);
  const read = mock.method(
    fs,
    'readFileSync',
    (file: string, encoding: 'utf8') => texts.get(file) ?? readFileSync(file, encoding),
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
