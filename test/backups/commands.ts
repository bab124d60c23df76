/** Runs `rooftally backup` and `rooftally restore` as processes, and reads and changes their files. */
import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { expect } from 'chai';
import { spawnRooftally } from '../support/system/served.ts';

type Environment = Readonly<Record<string, string>>;

/** @returns the output */
export async function runExpecting(
  code: number,
  args: readonly string[],
  environment: Environment = {},
): Promise<string> {
  const command = spawnRooftally(args, environment);
  expect(await command.exited, command.output()).to.equal(code);
  return command.output();
}

/** The last backup that a command has named. */
export function fileIn(output: string): string {
  return output.match(/\/.*\.sql\.gz/g)!.at(-1)!;
}

export const textOfBackup = (file: string) => gunzipSync(readFileSync(file)).toString();

export function changedCopy(file: string, change: (text: string) => string): string {
  writeFileSync(`${file}.changed`, gzipSync(change(textOfBackup(file))));
  return `${file}.changed`;
}

/** A copy that runs this statement after its first table. */
export function copyWithStatement(file: string, statement: string): string {
  return changedCopy(file, (text) => text.replace(/\) ENGINE=.*;\n/, `$&${statement};\n`));
}
