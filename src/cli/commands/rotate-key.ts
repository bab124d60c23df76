/** `rooftally rotate-key`: stores all secrets under the first key, while Rooftally runs (SEC-6). */

import { Command } from 'commander';
import { readDatabaseConfig, readSecretKeys } from '../../../config/config.ts';
import { givenKeySources } from '../../../config/key-sources.ts';
import { givenSecretKeys, givenServers } from '../../../config/local-config.ts';
import { requireSecretKey } from '../../actions/secrets/key-samples.ts';
import {
  type PartProgress,
  type RotationPart,
  type RotationResult,
  rotateKey,
} from '../../actions/secrets/rotate-key.ts';
import type { Text } from '../../domain/text.ts';
import { Failure } from '../../errors/errors.ts';
import { requireAllowedRelease } from '../../store/installation/releases.ts';
import type { SecretKey } from '../../store/secret-box.ts';
import {
  addFolderSecretKey,
  type DataOptions,
  dataFolderOf,
  dataOption,
  findStartState,
  hasFolderSecretKey,
  keyCheckOf,
  secretKeyFile,
  withFolderSecretKey,
} from '../data-folder.ts';
import { type DatabaseAddress, withStore } from '../database.ts';
import { LiveLines } from '../output/live-lines.ts';
import { print, printError } from '../output/print.ts';
import { say } from '../output/say.ts';

const PARTS: Readonly<Record<RotationPart, Text>> = {
  imports: { en: 'imports', zh: '导入记录' },
  accounts: { en: 'account numbers', zh: '账号' },
  register: { en: 'personal details', zh: '个人信息' },
  signingSecrets: { en: 'API keys', zh: '合作方密钥' },
  callbacks: { en: 'callbacks', zh: '回调' },
  texts: { en: 'payment results and audit entries', zh: '付款结果和操作记录' },
};

export function rotateKeyCommand(): Command {
  return new Command('rotate-key')
    .description(
      say({
        en: 'Store all secrets under the first key, and encrypt and mask older uploads (DATABASE_URL, or the running Rooftally)',
        zh: '用第一个密钥重新加密全部机密数据，并加密、脱敏以前上传的文件（DATABASE_URL 或正在运行的 Rooftally）',
      }),
    )
    .addOption(dataOption())
    .option(
      '--new-key',
      say({
        en: 'only add a new first key to the data folder of "rooftally start"',
        zh: '仅在“rooftally start”的数据目录中添加新的第一个密钥',
      }),
    )
    .action((options: DataOptions & { readonly newKey?: true }) =>
      options.newKey ? addKey(dataFolderOf(options)) : rotate(chooseTarget(options)),
    );
}

function addKey(folder: string): void {
  if (!hasFolderSecretKey(folder) || givenSecretKeys() !== undefined)
    throw new Failure('NO_FOLDER_KEY', {
      en: `--new-key is for the key in the data folder, and ${folder} has none in use. Put a new key first in ROOFTALLY_SECRET_KEYS, or name the folder with --data.`,
      zh: `--new-key 仅用于数据目录中的密钥，而 ${folder} 没有正在使用的密钥。请将新密钥放在 ROOFTALLY_SECRET_KEYS 的最前面，或用 --data 指定数据目录。`,
    });
  const name = addFolderSecretKey(folder);
  print(
    say({
      en: `The new key "${name}" is in ${secretKeyFile(folder)}. Back up this file, restart Rooftally, and then run rooftally rotate-key.`,
      zh: `新密钥“${name}”已写入 ${secretKeyFile(folder)}。请备份该文件，重启 Rooftally，然后运行 rooftally rotate-key。`,
    }),
  );
}

interface Target {
  readonly database: DatabaseAddress;
  readonly keys: readonly SecretKey[];
  /** Where the keys are kept. */
  readonly source: string;
}

/** Rooftally could not read what the command encrypts with a key that Rooftally does not have. @throws Failure */
export function chooseTarget(options: DataOptions): Target {
  const given = givenSecretKeys();
  const variable = 'ROOFTALLY_SECRET_KEYS';
  const { hasVariable, file } = givenKeySources();
  const givenSources = [...(hasVariable ? [variable] : []), ...(file === undefined ? [] : [file])];
  if (options.data === undefined && givenServers().databaseUrl !== undefined)
    return {
      database: readDatabaseConfig(),
      keys: readSecretKeys(given),
      source: givenSources.join(', '),
    };
  const folder = dataFolderOf(options);
  const running = findStartState(folder);
  if (running === null)
    throw new Failure('WHERE', {
      en: 'No running Rooftally was found. Set DATABASE_URL, start it with rooftally start, or name its folder with --data',
      zh: '没有找到正在运行的 Rooftally。请设置 DATABASE_URL，用 rooftally start 启动，或用 --data 指定其数据目录',
    });
  const isOwn = hasFolderSecretKey(folder);
  const keys = keysOfFolder(folder);
  if (keyCheckOf(keys) !== running.keyCheck)
    throw new Failure('OTHER_KEY', {
      en: `Nothing was changed: the running Rooftally encrypts with another key than this command would. Restart it with the new key, and give this command the same ${variable}.`,
      zh: `未做任何更改：正在运行的 Rooftally 与本命令使用的加密密钥不同。请用新密钥重启 Rooftally，并为本命令设置相同的 ${variable}。`,
    });
  const sources = [...givenSources, ...(isOwn ? [secretKeyFile(folder)] : [])];
  return { database: running, keys, source: sources.join(', ') };
}

/** The keys that `start` would have, but it generates none. */
export function keysOfFolder(folder: string): SecretKey[] {
  const given = givenSecretKeys();
  return readSecretKeys((hasFolderSecretKey(folder) && withFolderSecretKey(folder, given)) || given);
}

async function rotate({ database, keys, source }: Target): Promise<void> {
  requireSecretKey(keys);
  // A value is taken to be under the first key if it has its name.
  if (keys.slice(1).some(({ name }) => name === keys[0]!.name))
    throw new Failure('OTHER_KEY', {
      en: `Nothing was changed: two keys have the name "${keys[0]!.name}". Put a key with a new name first (in a data folder: rooftally rotate-key --new-key), restart Rooftally, and run this command again.`,
      zh: `未做任何更改：有两个密钥都名为“${keys[0]!.name}”。请将一个使用新名称的密钥放在最前面（数据目录可用 rooftally rotate-key --new-key），重启 Rooftally，然后再次运行本命令。`,
    });
  const lines = new LiveLines(process.stdout);
  const shown = new Map<RotationPart, string>();
  const result = await withStore(database, async (store) => {
    await requireAllowedRelease(store);
    store.secretKeys = keys;
    return rotateKey(store, (progress, pass) => {
      if (pass === 1) shown.set(progress.part, progressLine(progress, lines.isLive));
      lines.show([
        ...shown.values(),
        ...(pass === 1 ? [] : [say({ en: 'checking again…', zh: '正在复查…' })]),
      ]);
    });
  });
  for (const failure of result.failures) printError(`rooftally: ${say(failure)}`);
  if (!result.isSettled || result.failures.length > 0) process.exitCode = 1;
  if (result.freed > 0)
    print(
      say({
        en: `Accounts that were held for a lost key, and are free again: ${result.freed}.`,
        zh: `因密钥丢失而止付的账户，已解除止付 ${result.freed} 个。`,
      }),
    );
  print(say(conclusion(result, keys, source)));
}

/** A log gets one line for each tenth. */
function progressLine({ part, total, done, changed }: PartProgress, isLive: boolean): string {
  const name = say(PARTS[part]);
  if (!isLive && done < total) return `${name}: ${Math.floor((10 * done) / total) * 10}%`;
  return say({
    en: `${name}: ${done} of ${total} read, ${changed} changed`,
    zh: `${name}：已读取 ${done}/${total}，已更改 ${changed}`,
  });
}

function conclusion(
  { isSettled, failures }: RotationResult,
  keys: readonly SecretKey[],
  source: string,
): Text {
  const [first, ...others] = new Set(keys.map(({ name }) => name));
  if (failures.length > 0)
    return {
      en: 'Some data could not be decrypted, and was left as it is. Remove no key yet.',
      zh: '部分数据无法解密，保持原样。请暂勿删除任何密钥。',
    };
  if (!isSettled)
    return {
      en: 'Data is still being written with another key. Restart every process with the new key first, and run the command again. Remove no key yet.',
      zh: '仍有数据在用其他密钥写入。请将新密钥放在最前面并重启所有进程，然后再次运行本命令。请暂勿删除任何密钥。',
    };
  const done = {
    en: `All secrets are encrypted with the key "${first}".`,
    zh: `全部机密数据已用密钥“${first}”加密。`,
  };
  if (others.length === 0) return done;
  return {
    en: `${done.en} If every process has this key first, you may now remove "${others.join('", "')}" from ${source}. Keep a copy for older backups.`,
    zh: `${done.zh}如果所有进程都已将该密钥放在最前面，现在可以从 ${source} 中删除“${others.join('”、“')}”。请为旧备份保留一份副本。`,
  };
}
