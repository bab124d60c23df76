/** `rooftally make-key`: makes a key for an installation that has no data folder to keep one (SEC-12). */
import { existsSync } from 'node:fs';
import { Command } from 'commander';
import { textOf } from '../../errors/error-text.ts';
import { Failure } from '../../errors/errors.ts';
import { newKey, writeKeyFile } from '../key-file.ts';
import { print } from '../output/print.ts';
import { say } from '../output/say.ts';

export function makeKeyCommand(): Command {
  return new Command('make-key')
    .description(
      say({
        en: 'Print a new encryption key for ROOFTALLY_SECRET_KEYS',
        zh: '生成并显示一个新的加密密钥，用于 ROOFTALLY_SECRET_KEYS',
      }),
    )
    .option(
      '--file <file>',
      say({
        en: 'write the key to this file for ROOFTALLY_SECRET_KEYS_FILE, unless the file exists',
        zh: '将密钥写入此文件，用于 ROOFTALLY_SECRET_KEYS_FILE；文件已存在时不做更改',
      }),
    )
    .action(({ file }: { readonly file?: string }) =>
      file === undefined ? print(newKey('key')) : makeFile(file),
    );
}

function makeFile(file: string): void {
  if (existsSync(file)) {
    print(say({ en: `${file} exists, and is left as it is.`, zh: `${file} 已存在，未做更改。` }));
    return;
  }
  try {
    writeKeyFile(file, [newKey('key')]);
  } catch (error) {
    throw new Failure('KEY_FILE', {
      en: `${file} cannot be written (${textOf(error)}).`,
      zh: `无法写入 ${file}（${textOf(error)}）。`,
    });
  }
  print(
    say({
      en: `A new key is in ${file}. Keep a copy apart from the backups: encrypted data is lost without it.`,
      zh: `新密钥已写入 ${file}。请在备份之外另存一份：没有它，加密的数据将无法恢复。`,
    }),
  );
}
