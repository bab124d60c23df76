// Recognises unit tests by their imports. They need no server, no browser and no download.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { PROJECT_FOLDER } from './runs.ts';

/** The support code for servers and for the browser imports this file, directly or not. */
const SERVER_SEARCH = resolve(PROJECT_FOLDER, 'test/support/run/server-search.ts');
/** Static and dynamic imports of the project's files. `import type` loads nothing. */
const IMPORT = /(?:^(?:import|export) (?!type )(?:[^';]* from )?|\bimport\()'(\.[^']+)'/gm;

const importsByFile = new Map<string, string[]>();

export function isUnitTest(file: string): boolean {
  const reached = new Set([resolve(PROJECT_FOLDER, file)]);
  // The loop also visits the files that it adds.
  for (const one of reached) for (const imported of listImports(one)) reached.add(imported);
  return !reached.has(SERVER_SEARCH);
}

function listImports(file: string): string[] {
  if (!importsByFile.has(file)) {
    const matches = existsSync(file) ? [...readFileSync(file, 'utf8').matchAll(IMPORT)] : [];
    importsByFile.set(
      file,
      matches.map(([, path]) => resolve(dirname(file), path!)),
    );
  }
  return importsByFile.get(file)!;
}
