// Says where the tests look for the programs of MySQL and Redis. A test file that imports this file, directly or not,
// is no unit test (bin/test/unit-tests.ts).
//
// ROOFTALLY_TEST_DATABASE=mariadb (or mysql) requires one kind of database.

import { join, resolve } from 'node:path';
import { isDownloaded, listSources } from '../../../src/stack/locate.ts';
import type { DatabaseFlavour } from '../../../src/stack/programs.ts';
import type { ServerSource } from '../../../src/stack/server-sources.ts';

export const STACK_FOLDER = resolve(import.meta.dirname, '../../../.stack');
export const PACKAGES_FOLDER = join(STACK_FOLDER, 'packages');

interface ServerSearch {
  readonly root: string;
  readonly searchPath: string;
  readonly flavour: DatabaseFlavour | undefined;
  readonly sources: readonly ServerSource[];
}

export function serverSearch(): ServerSearch {
  const flavour = process.env.ROOFTALLY_TEST_DATABASE || undefined;
  if (flavour !== undefined && flavour !== 'mysql' && flavour !== 'mariadb')
    throw new RangeError(`ROOFTALLY_TEST_DATABASE is "${flavour}"; it may be mysql or mariadb`);
  const searchPath = process.env.PATH ?? '';
  const sources = listSources(searchPath, PACKAGES_FOLDER);
  const rank = (source: ServerSource) => (isDownloaded(source, PACKAGES_FOLDER) ? 0 : 1);
  if (process.env.ROOFTALLY_TEST_SERVERS_FOUND) sources.sort((one, other) => rank(one) - rank(other));
  return { root: STACK_FOLDER, searchPath, flavour, sources };
}

/** Later searches, also those of child processes, will not wait again for a source that has failed. */
export function noteServersFound(): void {
  process.env.ROOFTALLY_TEST_SERVERS_FOUND = '1';
}
