/** The folders in which the code is, and in which the commands keep their data (RUN-12). */
import { join, sep } from 'node:path';

/** A clone of the repository, the installed package, or the code in the container image. */
export const PROJECT_FOLDER = join(import.meta.dirname, '../..');

/** Contains `.stack/`, and the package's `data/`. */
export const WORK_FOLDER = chooseWorkFolder(PROJECT_FOLDER, () => process.cwd());

/** Contains the programs and data of the embedded MySQL and Redis. */
export const STACK_FOLDER = join(WORK_FOLDER, '.stack');

/** A clone uses its own folder. The package uses the current folder, but none in `node_modules`, which npm replaces. */
export function chooseWorkFolder(projectFolder: string, currentFolder: () => string): string {
  if (!projectFolder.split(sep).includes('node_modules')) return projectFolder;
  const parts = currentFolder().split(sep);
  const end = parts.includes('node_modules') ? parts.indexOf('node_modules') : parts.length;
  return parts.slice(0, end).join(sep) || sep;
}
