// Command-line arguments for `mysqld` and `mariadbd`.

import { join } from 'node:path';
import type { DatabaseProgram } from './programs.ts';

/** Arguments for every call of the server program, including the call that creates a data folder. */
export function mysqlArguments(program: DatabaseProgram, dataFolder: string): string[] {
  const installation = program.installation;
  return [
    // An unpacked server is started through its own dynamic loader. These are the arguments of the loader.
    ...program.leadingArgs,
    // Ignores the machine's my.cnf. It must be the server's first argument.
    '--no-defaults',
    // A program that was only unpacked must be told where its files are.
    ...(installation
      ? [
          `--basedir=${installation.baseFolder}`,
          `--lc-messages-dir=${installation.shareFolder}`,
          `--character-sets-dir=${join(installation.shareFolder, 'charsets')}`,
          `--plugin-dir=${installation.pluginFolder}`,
          // The default names a folder that exists only after a real installation.
          '--secure-file-priv=',
        ]
      : []),
    // The server refuses to run as root unless this is requested.
    ...(process.getuid?.() === 0 ? ['--user=root'] : []),
    `--datadir=${dataFolder}`,
  ];
}
