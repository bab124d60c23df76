import { rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { Command } from 'commander';
import { type Config, readBackupConfig } from '../../../config/config.ts';
import { givenSecretKeys, givenServers, readLocalConfig } from '../../../config/local-config.ts';
import { requireSecretKey } from '../../actions/secrets/key-samples.ts';
import { Failure } from '../../errors/errors.ts';
import { type Running, startRooftally } from '../../main.ts';
import type { StartOptions } from '../../process/options.ts';
import { type Stack, startStack } from '../../stack/embedded-stack.ts';
import { isKeyFailure } from '../../store/secret-box.ts';
import { findDiskSpace } from '../../telemetry/disk.ts';
import { rotatingFile } from '../../telemetry/log/log-file.ts';
import { AutomaticBackups, printBackupFailure } from '../backups/automatic-backups.ts';
import { backupFolderOf } from '../backups/make-backup.ts';
import { watchInTerminal } from '../backups/progress.ts';
import { settleRestore } from '../backups/restore-folder.ts';
import { buildConsole } from '../build-console.ts';
import {
  type DataOptions,
  dataFolderOf,
  dataOption,
  findGeneratedKey,
  hasFolderSecretKey,
  keyCheckOf,
  removeStartState,
  secretKeyFile,
  withFolderSecretKey,
  writeStartState,
} from '../data-folder.ts';
import { withFolderIdentity } from '../folder-identity.ts';
import { STACK_FOLDER } from '../folders.ts';
import { exitCodeOf, untilEnd, untilInterrupted } from '../interruption.ts';
import { findKeyOfGivenFile } from '../key-file.ts';
import { noteLastDatabase } from '../last-database.ts';
import { lockDataFolder } from '../lock-data-folder.ts';
import { findConnectionWarning } from '../output/connection-warning.ts';
import { browserAddress, firstAccountLines, localAddress } from '../output/first-account-link.ts';
import { print, printError } from '../output/print.ts';
import { printStep, say } from '../output/say.ts';
import { watchServers } from '../watch-servers.ts';

/** No load balancer has to notice a stop, and lines for requests would soon push the warnings out of the log. */
const DEFAULTS = { ROOFTALLY_DRAIN_MS: '0', ROOFTALLY_LOG_LEVEL: 'warn' };
const LOG_FILE = 'rooftally.log';

export function startCommand(): Command {
  return new Command('start')
    .description(
      say({
        en: 'Run Rooftally on this machine, with its own MySQL and Redis unless DATABASE_URL and REDIS_URL are set',
        zh: '在本机运行 Rooftally；未设置 DATABASE_URL 和 REDIS_URL 时使用自带的 MySQL 和 Redis',
      }),
    )
    .addOption(dataOption())
    .option(
      '--upgrade-mysql',
      say({
        en: 'let a later series of MySQL upgrade the data, after a copy of it',
        zh: '先复制数据，再让更高版本的 MySQL 升级数据',
      }),
    )
    .action((options: DataOptions & { readonly upgradeMysql?: true }) =>
      start(dataFolderOf(options), options.upgradeMysql ?? false),
    );
}

/** The steps that end what has been started. They run in reverse order. */
type Undo = (() => unknown)[];

interface Started {
  readonly config: Config;
  readonly running: Running;
  /** Null if both servers were given. */
  readonly stack: Stack | null;
}

async function start(folder: string, upgradeMysql: boolean): Promise<void> {
  const interrupted = untilInterrupted();
  const undo: Undo = [];
  try {
    const started = await Promise.race([bringUp(folder, upgradeMysql, undo), interrupted]);
    // Interrupted during the start: the servers that were already started end with this process.
    if (typeof started === 'string') process.exit(exitCodeOf(started));
    for (const line of welcome(folder, started)) print(line);
    const watching = new AbortController();
    undo.push(() => watching.abort());
    await untilEnd(started.running, interrupted, watchServers(started.stack, folder, watching.signal));
    print(say({ en: 'Stopping…', zh: '正在停止…' }));
  } finally {
    for (const step of undo.reverse()) await step();
  }
  print(say({ en: 'Rooftally has stopped. All data is kept.', zh: 'Rooftally 已停止，数据均已保留。' }));
  // Work that did not end within ROOFTALLY_SHUTDOWN_TIMEOUT_MS must not keep the process alive.
  process.exit();
}

async function bringUp(folder: string, upgradeMysql: boolean, undo: Undo): Promise<Started> {
  // Settings and ports are checked first, because starting the servers may take minutes.
  const { http, signing, warnings } = readSettings(null);
  if (givenServers().databaseUrl !== undefined) requireSecretKey(signing.secretKeys);
  for (const warning of warnings) printError(`rooftally: ${warning}`);
  const lock = lockDataFolder(folder);
  undo.push(() => lock.release());
  removeStartState(folder);
  await requireFreePort(http.host, http.port, 'ROOFTALLY_PORT');
  if (http.metricsPort !== undefined)
    await requireFreePort(http.host, http.metricsPort, 'ROOFTALLY_METRICS_PORT');
  await buildConsole();
  await settleRestore(folder);
  const stack = await startServers(folder, upgradeMysql);
  undo.push(() => stack?.stop());
  const isEmbedded = stack !== null && stack.origin !== 'given';
  const generatesKey = isEmbedded && !hasFolderSecretKey(folder);
  const config = readSettings(stack === null ? null : { stack, folder });
  const backupFolder = backupFolderOf(folder);
  const backups = new AutomaticBackups({
    database: config,
    dataFolder: folder,
    isEmbedded,
    folder: backupFolder,
    kept: readBackupConfig().kept,
  });
  await backups.backUpBeforeMigration(watchInTerminal());
  const options: StartOptions = {
    config,
    roles: ['api', 'worker', 'scheduler'],
    logTo: rotatingFile(join(folder, LOG_FILE)),
    readDisk: isEmbedded ? () => findDiskSpace(folder) : undefined,
    isStandalone: true,
    backups,
    findGeneratedKey: isEmbedded ? () => findGeneratedKey(folder) : findKeyOfGivenFile,
  };
  const starting = isEmbedded
    ? withFolderIdentity(folder, (folderIdentity) => startRooftally({ ...options, folderIdentity }))
    : startRooftally(options);
  const running = await starting.catch((error) => {
    // The new key has encrypted nothing yet, and would be mistaken for the missing one.
    if (generatesKey && isKeyFailure(error)) rmSync(secretKeyFile(folder));
    throw error;
  });
  undo.push(() => running.stop());
  noteLastDatabase(folder, isEmbedded ? null : config.databaseUrl);
  undo.push(await backups.runDaily(printBackupFailure));
  writeStartState(folder, {
    pid: process.pid,
    url: running.commandAddress ?? localAddress(running),
    browserUrl: browserAddress(config, running),
    databaseUrl: config.databaseUrl,
    databaseTls: config.databaseTls,
    adminToken: config.http.adminToken ?? null,
    backupFolder,
    keyCheck: keyCheckOf(config.signing.secretKeys),
  });
  undo.push(() => removeStartState(folder));
  return { config, running, stack };
}

/** @param embedded null while the embedded servers have no addresses yet, or if none is needed */
function readSettings(embedded: { readonly stack: Stack; readonly folder: string } | null): Config {
  const defaults = {
    ...DEFAULTS,
    DATABASE_URL: embedded?.stack.databaseUrl ?? 'mysql://127.0.0.1/rooftally',
    REDIS_URL: embedded?.stack.redisUrl ?? 'redis://127.0.0.1',
  };
  // Other processes may use a given database, and they could not read what a key in this folder has encrypted.
  if (embedded === null || embedded.stack.origin === 'given')
    return readLocalConfig({ defaults, overrides: {} });
  const keys = withFolderSecretKey(embedded.folder, givenSecretKeys());
  return readLocalConfig({ defaults, overrides: { ROOFTALLY_SECRET_KEYS: keys } });
}

async function requireFreePort(host: string, port: number, variable: string): Promise<void> {
  const error = await new Promise<NodeJS.ErrnoException | null>((resolve) => {
    const probe = createServer().once('error', resolve);
    probe.listen(port, host, () => probe.close(() => resolve(null)));
  });
  if (error === null) return;
  if (error.code === 'EADDRINUSE')
    throw new Failure('PORT', {
      en: `Port ${port} is in use; stop the program that uses it, or choose another port with ${variable}.`,
      zh: `端口 ${port} 已被占用；请停止占用它的程序，或用 ${variable} 指定其他端口。`,
    });
  throw new Failure('PORT', {
    en: `Rooftally cannot listen on port ${port} of ${host} (${error.code}); check ROOFTALLY_HOST and ${variable}.`,
    zh: `Rooftally 无法监听 ${host} 的端口 ${port}（${error.code}）；请检查 ROOFTALLY_HOST 和 ${variable}。`,
  });
}

async function startServers(folder: string, upgradeMysql: boolean): Promise<Stack | null> {
  const given = givenServers();
  if (given.databaseUrl !== undefined && given.redisUrl !== undefined) return null;
  print(say({ en: 'Starting the database…', zh: '正在启动数据库…' }));
  // The end of a server that has started is reported elsewhere.
  let isStarting = true;
  const log = (en: string, zh?: string) => isStarting && printStep(en, zh);
  const stack = await startStack({
    ...given,
    purpose: 'start',
    fresh: false,
    root: STACK_FOLDER,
    folder,
    upgradeMysql,
    log,
  });
  isStarting = false;
  return stack;
}

function welcome(folder: string, { config, running, stack }: Started): string[] {
  const address = browserAddress(config, running);
  const log = join(folder, LOG_FILE);
  const { kept } = readBackupConfig();
  const firstAccount = firstAccountLines(config, running);
  const warning = findConnectionWarning(config.http);
  return [
    '',
    say({ en: `Rooftally is running at ${address}`, zh: `Rooftally 已启动：${address}` }),
    stack === null || stack.origin === 'given'
      ? say({ en: '  data: in the database of DATABASE_URL', zh: '  数据：在 DATABASE_URL 指定的数据库中' })
      : say({ en: `  data: ${folder}`, zh: `  数据：${folder}` }),
    say({ en: `  log:  ${log}`, zh: `  日志：${log}` }),
    kept === 0
      ? say({ en: '  backups: off', zh: '  备份：已关闭' })
      : say({
          en: `  backups: ${backupFolderOf(folder)} (daily; ${kept} are kept)`,
          zh: `  备份：${backupFolderOf(folder)}（每天一次，保留 ${kept} 份）`,
        }),
    '',
    ...(firstAccount.length > 0
      ? firstAccount
      : [say({ en: 'Open this address in a browser and sign in.', zh: '请在浏览器中打开该地址并登录。' })]),
    '',
    ...(warning === null ? [] : [say(warning), '']),
    say({ en: 'Ctrl-C stops Rooftally and keeps the data.', zh: '按 Ctrl-C 停止 Rooftally，数据会保留。' }),
  ];
}
