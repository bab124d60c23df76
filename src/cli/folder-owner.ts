/** Refuses a folder of another user in one sentence (RUN-53). One start with `sudo` is the usual cause. */
import { accessSync, constants, existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Failure } from '../errors/errors.ts';

/** The entries of a data folder and of `.stack` in which a start writes. */
const WRITTEN_ENTRIES = ['.', 'mysql', 'mariadb', 'redis', 'packages', 'templates', 'console-build.lock'];

/** A folder of another user is accepted if this user may write in it, for example through a group. */
export function requireUsableFolder(folder: string): void {
  for (const entry of WRITTEN_ENTRIES) if (!isWritable(join(folder, entry))) requireOwnEntry(folder, entry);
}

/** Refuses root too, who would leave files that the owner cannot open. A missing entry is accepted. */
export function requireOwnEntry(folder: string, entry: string): void {
  const [path, user] = [join(folder, entry), process.geteuid?.()];
  if (user === undefined || !existsSync(path)) return;
  const owner = statSync(path).uid;
  if (owner === user) return;
  const name = owner === 0 ? 'root' : `uid ${owner}`;
  const command = `sudo chown -R ${user} '${folder.replaceAll("'", "'\\''")}'`;
  throw new Failure('FOLDER_OWNER', {
    en: `${folder} belongs to another user (${name}); run this command as that user, or take the folder over with: ${command}`,
    zh: `${folder} 属于其他用户（${name}）；请以该用户身份运行此命令，或用以下命令接管该目录：${command}`,
  });
}

function isWritable(path: string): boolean {
  try {
    accessSync(path, constants.R_OK | constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
