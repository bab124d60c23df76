/**
 * Chooses the data folder of a command without `--data` (RUN-11). `git clean -x` deletes everything that a clone
 * ignores, so a clone's new installation is in the user's data directory. Every command makes the same choice.
 */
import { existsSync, lstatSync } from 'node:fs';
import { basename, isAbsolute, join } from 'node:path';
import { sha256Hex } from '../domain/sha256.ts';

/** A start or a restore leaves at least one of these in its data folder. */
const SIGNS_OF_INSTALLATION = ['mysql', 'mariadb', 'secret-key', 'given-database'];

export interface UserFolders {
  readonly platform: NodeJS.Platform;
  readonly home: string;
  /** `XDG_DATA_HOME` */
  readonly dataHome: string | undefined;
}

/** @param clone the real path of the clone, as Node gives it for a module */
export function chooseDataFolderOfClone(clone: string, user: UserFolders): string {
  const inClone = join(clone, 'data');
  const ofUser = join(
    dataDirectoryOf(user),
    'rooftally',
    `${basename(clone)}-${sha256Hex(clone).slice(0, 8)}`,
  );
  // A link to a disk that is not mounted counts too, so that no empty installation takes its place.
  if (lstatSync(inClone, { throwIfNoEntry: false }) === undefined) return ofUser;
  // A folder `data/` that somebody makes later, such as for spreadsheets, does not hide the installation.
  return isInstallation(ofUser) && !isInstallation(inClone) ? ofUser : inClone;
}

function dataDirectoryOf({ platform, home, dataHome }: UserFolders): string {
  // The XDG specification ignores a relative path.
  if (dataHome !== undefined && isAbsolute(dataHome)) return dataHome;
  if (platform === 'darwin') return join(home, 'Library/Application Support');
  return join(home, platform === 'win32' ? 'AppData/Local' : '.local/share');
}

function isInstallation(folder: string): boolean {
  return SIGNS_OF_INSTALLATION.some((name) => existsSync(join(folder, name)));
}
