/**
 * One lane of a test run (`bin/test-lanes.mjs`): `node lane.ts <claims folder> <test files…>`. It starts its servers, and
 * then runs each of the files that no other lane has claimed yet.
 */
import { closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import Mocha from 'mocha';
import options from '../../../.mocharc.json' with { type: 'json' };
import { startServers, stopServers, watchRun } from './stack.ts';

const [claimsFolder, ...files] = process.argv.slice(2);

await startServers();
let failures = 0;
for (const file of files) if (claim(file)) failures += await runFile(file);
await stopServers();
process.exitCode = failures === 0 ? 0 : 1;

/** Only one process can create the file that marks the claim. */
function claim(file: string): boolean {
  try {
    closeSync(openSync(join(claimsFolder!, encodeURIComponent(file)), 'wx'));
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  }
}

/** @returns the number of failures */
async function runFile(file: string): Promise<number> {
  const mocha = new Mocha(options).addFile(file);
  await mocha.loadFilesAsync();
  const failures = await new Promise<number>((resolve) => watchRun(mocha.run(resolve)));
  mocha.dispose();
  return failures;
}
