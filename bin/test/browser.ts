// Leaves out the browser's tests on a machine that has no browser. In CI, that is an error.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findBrowser, NoBrowserError } from '../../test/support/browser/find-browser.ts';
import { isCi, PROJECT_FOLDER } from './runs.ts';

/** A test gets its browser from one of these functions. */
const OPENS_BROWSER = /\b(getBrowser|startConsoleWorld)\(/;

/** @returns the files that can run. Debian's Chromium is fetched if necessary. */
export async function dropWithoutBrowser(
  files: readonly string[],
  options: Partial<Parameters<typeof findBrowser>[0]> = {},
): Promise<readonly string[]> {
  const { environment = process.env, log = (line: string) => console.log(line) } = options;
  const others = files.filter(
    (file) => !OPENS_BROWSER.test(readFileSync(join(PROJECT_FOLDER, file), 'utf8')),
  );
  if (others.length === files.length) return files;
  try {
    await findBrowser({ root: join(PROJECT_FOLDER, '.stack'), ...options, environment, log });
    return files;
  } catch (error) {
    if (!(error instanceof NoBrowserError)) throw error;
    if (isCi(environment))
      throw new RangeError(`CI must run the tests in the browser, but ${error.message}.`);
    log(`The tests in the browser are skipped, because ${error.message}.`);
    return others;
  }
}
