/** `rooftally backup`: writes all data to one file, whether Rooftally runs or not (BAK-1). */
import { resolve } from 'node:path';
import { Command } from 'commander';
import { readBackupConfig, readDatabaseConfig } from '../../../config/config.ts';
import { givenServers } from '../../../config/local-config.ts';
import { sha256Hex } from '../../domain/sha256.ts';
import { readCreationTime } from '../../store/backups/whole-database.ts';
import { AutomaticBackups } from '../backups/automatic-backups.ts';
import { type BackupRequest, backupFolderOf, makeBackup, ownerOf } from '../backups/make-backup.ts';
import { watchInTerminal } from '../backups/progress.ts';
import { type DataOptions, dataFolderOf, dataOption, findStartState } from '../data-folder.ts';
import { type DatabaseAddress, withStore } from '../database.ts';
import { print } from '../output/print.ts';
import { say } from '../output/say.ts';
import { withStoppedFolder } from '../stopped-folder.ts';

interface BackupOptions extends DataOptions {
  readonly to?: string;
  readonly daily?: true;
}

export function backupCommand(): Command {
  return new Command('backup')
    .description(
      say({
        en: 'Write all data to one file, also while Rooftally runs (DATABASE_URL, or the data folder)',
        zh: '将全部数据备份为一个文件，Rooftally 运行时也可以（DATABASE_URL 或数据目录）',
      }),
    )
    .addOption(dataOption())
    .option(
      '--to <folder>',
      say({
        en: 'folder for the file (default: that of the daily backups)',
        zh: '存放文件的目录（默认：每日备份的目录）',
      }),
    )
    .option(
      '--daily',
      say({
        en: 'for a schedule, with DATABASE_URL: back up unless today has a backup, and delete old daily ones',
        zh: '用于定时任务（需要 DATABASE_URL）：今天尚未备份时才备份，并删除旧的每日备份',
      }),
    )
    .action(backUp);
}

async function backUp(options: BackupOptions): Promise<void> {
  const dataFolder = dataFolderOf(options);
  const { databaseUrl } = givenServers();
  const running = findStartState(dataFolder);
  const folder = resolve(options.to ?? running?.backupFolder ?? backupFolderOf(dataFolder));
  if (options.daily) return writeDaily(readDatabaseConfig(), folder, dataFolder);
  const meansFolder =
    options.data !== undefined || databaseUrl === undefined || databaseUrl === running?.databaseUrl;
  if (running !== null && meansFolder)
    return write({ database: running, folder, dataFolder, owner: ownerOf(dataFolder) });
  if (databaseUrl !== undefined) return write({ database: readDatabaseConfig(), folder, dataFolder });
  return withStoppedFolder(dataFolder, (database) =>
    write({ database, folder, dataFolder, owner: ownerOf(dataFolder) }),
  );
}

async function writeDaily(database: DatabaseAddress, folder: string, dataFolder: string): Promise<void> {
  // An empty database after a loss has another mark, so it deletes no backup of the lost one.
  const { host, pathname } = new URL(database.databaseUrl);
  const owner = sha256Hex(host + pathname + (await withStore(database, readCreationTime))).slice(0, 8);
  const plan = { database, folder, dataFolder, isEmbedded: false, kept: readBackupConfig().kept };
  const file = await new AutomaticBackups(plan, owner).backUpIfDue(watchInTerminal().signal);
  if (file !== null) print(say({ en: `The backup is in ${file}`, zh: `已备份到 ${file}` }));
}

async function write(request: Omit<BackupRequest, 'kind'>): Promise<void> {
  const { file, keys } = await makeBackup({ ...request, kind: 'manual' }, watchInTerminal());
  print(say({ en: `The backup is in ${file}`, zh: `已备份到 ${file}` }));
  const names = [...new Set(keys.map(({ name }) => name))].join(', ');
  if (names !== '')
    print(
      say({
        en: `A restore needs the key "${names}", which is not in the file. Keep a copy of the key in another place.`,
        zh: `恢复时需要密钥“${names}”，备份文件不包含它。请将密钥另存一份。`,
      }),
    );
}
