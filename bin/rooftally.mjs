#!/usr/bin/env node
// The `rooftally` command. It installs nothing; if packages are missing, it says how to install them.
//
// Node 12 must be able to parse this file, so that it can say that it is too old. So there is no top-level await.

import { existsSync } from 'node:fs';
import { join, sep } from 'node:path';
import { isNodeTooOld, tooOldSentence } from './node-version.mjs';

async function main(args) {
  if (isNodeTooOld()) return fail(tooOldSentence());
  const { FOLLOW_PARENT_ARGS, LOW_MEMORY_ARGS, launch, PROJECT_FOLDER, useCompileCache, useOneMemoryPool } =
    await import('./launch.mjs');
  const isPackage = PROJECT_FOLDER.split(sep).includes('node_modules');
  if (!isPackage && !existsSync(join(PROJECT_FOLDER, 'node_modules')))
    return fail(`its packages are not installed; run "npm ci" in ${PROJECT_FOLDER}`);
  // Under npm and npx, the parent process is a shell that ends at SIGTERM without passing the signal on.
  if (process.env.npm_lifecycle_event) await import('./follow-parent.mjs');
  // As a variable, the option also reaches the threads and processes that read files.
  if (isPackage) {
    const stripTypes = new URL('strip-types.mjs', import.meta.url).href;
    process.env.NODE_OPTIONS = `${process.env.NODE_OPTIONS || ''} --import=${stripTypes}`;
  }
  // A command that root runs must not create the folder, which the service's user could then not write.
  if (existsSync(join(PROJECT_FOLDER, '.stack'))) useCompileCache();
  useOneMemoryPool();
  return launch(process.execPath, [
    ...LOW_MEMORY_ARGS,
    ...FOLLOW_PARENT_ARGS,
    join(PROJECT_FOLDER, 'src/cli/main.ts'),
    ...args,
  ]);
}

function fail(message) {
  console.error(`rooftally: ${message}`);
  return 1;
}

main(process.argv.slice(2)).then((code) => {
  process.exitCode = code;
});
