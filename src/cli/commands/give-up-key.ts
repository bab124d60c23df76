/** `rooftally give-up-key`: lets Rooftally work without a key that is lost, whether it runs or not (SEC-9). */
import { createInterface } from 'node:readline/promises';
import { Command } from 'commander';
import { givenServers } from '../../../config/local-config.ts';
import { countLostAccounts, findKeyInUse, hasLostValues } from '../../actions/secrets/give-up-keys.ts';
import { Failure } from '../../errors/errors.ts';
import { requireAllowedRelease } from '../../store/installation/releases.ts';
import type { SecretKey } from '../../store/secret-box.ts';
import { type DataOptions, dataFolderOf, dataOption, findStartState } from '../data-folder.ts';
import { type DatabaseAddress, requireCurrentSchema, withStore } from '../database.ts';
import { giveUpAndList } from '../lost-keys.ts';
import { print } from '../output/print.ts';
import { say } from '../output/say.ts';
import { withStoppedFolder } from '../stopped-folder.ts';
import { chooseTarget, keysOfFolder } from './rotate-key.ts';

export function giveUpKeyCommand(): Command {
  return new Command('give-up-key')
    .description(
      say({
        en: 'Go on without a lost key: hold and list its accounts, and delete nothing (DATABASE_URL, or the data folder)',
        zh: '放弃丢失的密钥：止付并列出相关账户，不删除任何数据（DATABASE_URL 或数据目录）',
      }),
    )
    .argument('<name...>', say({ en: 'the name of the lost key', zh: '丢失的密钥的名称' }))
    .addOption(dataOption())
    .option(
      '--yes',
      say({
        en: 'confirm without a question; needed without a terminal',
        zh: '直接确认，不再询问；不在终端中运行时必须加此选项',
      }),
    )
    .action(giveUp);
}

async function giveUp(names: readonly string[], options: DataOptions & { yes?: true }): Promise<void> {
  const giveUpIn = async (database: DatabaseAddress, keys: readonly SecretKey[], mayRun: boolean) => {
    await withStore(database, async (store) => {
      await requireCurrentSchema(store);
      await requireAllowedRelease(store);
      store.secretKeys = keys;
      const inUse = mayRun ? await findKeyInUse(store, names) : null;
      if (inUse !== null)
        throw new Failure('KEY_IN_USE', {
          en: `Nothing was changed: a running process has the key "${inUse}", so it is not lost. Copy it from that process's ROOFTALLY_SECRET_KEYS before the process stops.`,
          zh: `未做任何更改：有正在运行的进程持有密钥“${inUse}”，它并未丢失。请在该进程停止之前，从它的 ROOFTALLY_SECRET_KEYS 中复制密钥。`,
        });
      const isLost = await hasLostValues(store, names);
      if (isLost) await confirm(await countLostAccounts(store, names), keys, options.yes === true);
      await giveUpAndList(store, keys, isLost ? names : []);
    });
  };
  const folder = dataFolderOf(options);
  if (givenServers().databaseUrl === undefined && findStartState(folder) === null)
    return withStoppedFolder(folder, (database) => giveUpIn(database, keysOfFolder(folder), false));
  const { database, keys } = chooseTarget(options);
  await giveUpIn(database, keys, true);
}

/** @throws Failure `NOT_CONFIRMED` */
async function confirm(accounts: number, keys: readonly SecretKey[], hasYes: boolean): Promise<void> {
  const present = keys.map(({ name }) => name).join(', ');
  print(
    say({
      en: `Accounts that need this key, and would be held: ${accounts}. Keys that this command has: ${present || 'none; is ROOFTALLY_SECRET_KEYS set?'}`,
      zh: `需要此密钥、将被止付的账户：${accounts} 个。本命令持有的密钥：${present || '无，是否忘记设置 ROOFTALLY_SECRET_KEYS？'}`,
    }),
  );
  if (hasYes) return;
  if (!process.stdin.isTTY)
    throw new Failure('NOT_CONFIRMED', {
      en: 'Nothing was changed. If the key is lost for good, run the command again with --yes.',
      zh: '未做任何更改。如果密钥确已彻底丢失，请加上 --yes 重新运行本命令。',
    });
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const answer = await terminal
    .question(say({ en: 'Type "yes" to give it up: ', zh: '确认放弃请输入 yes：' }))
    .catch(() => '');
  terminal.close();
  if (answer.trim().toLowerCase() !== 'yes')
    throw new Failure('NOT_CONFIRMED', { en: 'Nothing was changed.', zh: '未做任何更改。' });
}
