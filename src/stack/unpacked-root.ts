// Finds programs in a "root": a folder into which Debian packages were unpacked, with its own `usr/bin` and `usr/lib`.
// The machine's C library may be too old for them, so they are called through the dynamic loader of the root:
// `<root>/…/ld-linux-x86-64.so.2 --library-path <libraries of the root> <root>/usr/sbin/mysqld`.

import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Installation, Invocation } from './programs.ts';

/** Returns null if the root does not contain the program or a loader. */
export function findInRoot(root: string, command: string): Invocation | null {
  const program = ['usr/sbin', 'usr/bin'].map((folder) => join(root, folder, command)).find(existsSync);
  const libraries = findLibraries(root);
  if (!program || !libraries) return null;
  return {
    executable: libraries.loader,
    leadingArgs: ['--library-path', libraries.searchPath, program],
  };
}

/** Returns the folders in which an unpacked MySQL or MariaDB has its own files. */
export function installationIn(root: string): Installation {
  const share = ['usr/share/mysql', 'usr/share/mariadb'].map((folder) => join(root, folder)).find(existsSync);
  const plugins = ['usr/lib/mysql/plugin', 'usr/lib/mariadb/plugin'];
  return {
    baseFolder: join(root, 'usr'),
    shareFolder: share ?? join(root, 'usr/share/mysql'),
    pluginFolder: plugins.map((folder) => join(root, folder)).find(existsSync) ?? join(root, 'usr/lib'),
  };
}

/**
 * Libraries are in a folder named after the architecture, such as `x86_64-linux-gnu`. Older packages keep some of them
 * below `lib`, newer ones keep all below `usr/lib`.
 */
export function libraryFoldersIn(root: string): string[] {
  return ['usr/lib', 'lib']
    .map((folder) => join(root, folder))
    .filter(existsSync)
    .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))
    .filter((folder) => basename(folder).includes('-linux-'));
}

function findLibraries(root: string): { searchPath: string; loader: string } | null {
  const folders = libraryFoldersIn(root);
  for (const folder of folders) {
    const loader = readdirSync(folder).find((file) => /^ld-linux.*\.so\.\d+$/.test(file));
    if (loader) return { searchPath: folders.join(':'), loader: join(folder, loader) };
  }
  return null;
}
