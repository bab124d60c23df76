// The first step of `npm start`, `npm test` and similar commands. It also works right after `git clone`: it
// installs missing packages, then starts the next step. It has no dependencies.
//
// Node 12, which Ubuntu 22.04 has, must be able to parse this file, so that it can say that it is too old.

import { join } from 'node:path';
import { isNodeTooOld, tooOldSentence } from './node-version.mjs';

/** For each command: the script that it runs, and the first arguments of this script. */
const COMMANDS = {
  start: ['src/cli/main.ts', 'start'],
  demo: ['src/cli/main.ts', 'demo'],
  bench: ['src/cli/main.ts', 'bench'],
  cli: ['src/cli/main.ts'],
  console: ['bin/build-console.mjs'],
  screenshots: ['bin/take-screenshots.mjs'],
  test: ['bin/run-tests.mjs'],
  'test-system': ['bin/run-tests.mjs', '--system'],
  'test-full': ['bin/run-tests.mjs', '--full'],
  'test-quick': ['bin/run-tests.mjs', '--quick'],
  // These tests start their own servers, and their first run downloads them.
  'test-deploy': [
    'node_modules/mocha/bin/mocha.js',
    '--no-config',
    '--timeout=30m',
    'test/deploy/*.deploy.ts',
  ],
};

/** Before these commands the web console is built, if it has changed. `start` and `demo` build it themselves. */
const WITH_CONSOLE = ['screenshots'];

async function main([name = '', ...args]) {
  if (isNodeTooOld()) return fail(tooOldSentence());
  // Only under npm does this process end with its parent. Another parent, such as a login shell, may well end first.
  if (process.env.npm_lifecycle_event) await import('./follow-parent.mjs');
  const { FOLLOW_PARENT_ARGS, LOW_MEMORY_ARGS, launch, PROJECT_FOLDER, useCompileCache, useOneMemoryPool } =
    await import('./launch.mjs');
  const { ensurePackages } = await import('./packages.mjs');
  const command = COMMANDS[name];
  if (!command) return fail(`there is no "${name}"; known are ${Object.keys(COMMANDS).join(', ')}`);
  await ensurePackages();
  if (WITH_CONSOLE.includes(name)) {
    const code = await launch(process.execPath, [
      ...FOLLOW_PARENT_ARGS,
      join(PROJECT_FOLDER, 'bin', 'build-console.mjs'),
    ]);
    if (code !== 0) return code;
  }
  useCompileCache();
  useOneMemoryPool();
  const [script, ...fixedArgs] = command;
  return launch(process.execPath, [
    ...LOW_MEMORY_ARGS,
    ...FOLLOW_PARENT_ARGS,
    join(PROJECT_FOLDER, script),
    ...fixedArgs,
    ...args,
  ]);
}

function fail(message) {
  console.error(`\nrooftally: ${message}\n`);
  return 1;
}

main(process.argv.slice(2))
  .catch((error) => fail(error.name === 'InstallError' ? error.message : error.stack))
  .then((code) => {
    process.exitCode = code;
  });
