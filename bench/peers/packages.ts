/**
 * Loads the packages of this folder's `package.json`. A clone does not have them, so they are loaded only when needed,
 * and their users declare the few types that they need.
 */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const PACKAGES = [
  '@sidequest/core',
  '@sidequest/engine',
  '@sidequest/mysql-backend',
  'graphile-worker',
  'pg',
  'pg-boss',
] as const;

export const INSTALL_COMMAND = 'npm install --prefix bench/peers';

export function arePeersInstalled(): boolean {
  return PACKAGES.every((name) => existsSync(join(import.meta.dirname, 'node_modules', name)));
}

export function loadPackage<Exports>(name: (typeof PACKAGES)[number]): Exports {
  return createRequire(import.meta.url)(name);
}

/** Sidequest imports its backend as a module, which would not share its state with the CommonJS build of the rest. */
export function importPackage<Exports>(name: (typeof PACKAGES)[number]): Promise<Exports> {
  return import(name);
}
