/** Only one command at a time opens a data folder: `start`, `restore`, or `backup` while Rooftally is stopped. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { givenServers } from '../../config/local-config.ts';
import { textOf } from '../errors/error-text.ts';
import { Failure } from '../errors/errors.ts';
import { type FolderLock, lockOwner, tryLock } from '../stack/folder-lock.ts';
import { findStartState } from './data-folder.ts';
import { requireOwnEntry, requireUsableFolder } from './folder-owner.ts';
import { STACK_FOLDER } from './folders.ts';
import { requireDiskSpace } from './watch-servers.ts';

const LOCK_FILE = 'start.lock';

export function lockDataFolder(folder: string): FolderLock {
  checkFolders(folder);
  const file = join(folder, LOCK_FILE);
  let lock: FolderLock | null;
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    lock = tryLock(file);
  } catch (error) {
    throw new Failure('DATA_FOLDER', {
      en: `The data folder ${folder} cannot be used (${textOf(error)}); choose another one with --data.`,
      zh: `无法使用数据目录 ${folder}（${textOf(error)}），请用 --data 指定其他目录。`,
    });
  }
  if (lock !== null) return lock;
  const state = findStartState(folder);
  const url = state?.browserUrl ?? state?.url;
  const pid = lockOwner(file);
  throw new Failure('ALREADY_RUNNING', {
    en: `Rooftally is already ${url === undefined ? 'starting, backing up or restoring' : `running at ${url}`} with the data in ${folder} (process ${pid}).`,
    zh: `Rooftally ${url === undefined ? '正在启动、备份或恢复' : `已在 ${url} 运行`}，使用的正是 ${folder} 中的数据（进程 ${pid}）。`,
  });
}

function checkFolders(folder: string): void {
  requireUsableFolder(folder);
  // The lock file belongs to the user who has started Rooftally on this folder before.
  requireOwnEntry(folder, LOCK_FILE);
  const { databaseUrl, redisUrl } = givenServers();
  if (databaseUrl !== undefined && redisUrl !== undefined) return;
  requireUsableFolder(STACK_FOLDER);
  requireDiskSpace(folder);
}
