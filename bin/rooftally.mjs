#!/usr/bin/env node
// The `rooftally` command. It installs nothing; if packages are missing, it says how to install them.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { FOLLOW_PARENT_ARGS, findNode, LOW_MEMORY_ARGS, launch, PROJECT_FOLDER } from './launch.mjs';

// Under npm and npx, the parent process is a shell that ends at SIGTERM without passing the signal on.
if (process.env.npm_lifecycle_event) await import('./follow-parent.mjs');

const MAIN = join(PROJECT_FOLDER, 'src/cli/main.ts');

const node = findNode();
if (!existsSync(join(PROJECT_FOLDER, 'node_modules'))) {
  console.error(`rooftally: its packages are not installed; run "npm ci" in ${PROJECT_FOLDER}`);
  process.exitCode = 1;
} else if (!node) {
  console.error(`rooftally: Node 24 or later is needed, this is ${process.version}`);
  process.exitCode = 1;
} else {
  process.exitCode = await launch(node, [
    ...LOW_MEMORY_ARGS,
    ...FOLLOW_PARENT_ARGS,
    MAIN,
    ...process.argv.slice(2),
  ]);
}
