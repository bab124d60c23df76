/** Checks that Rooftally will have the keys of a backup, and chooses those of the restored data folder (BAK-2). */
import { readFileSync } from 'node:fs';
import { readSecretKeys } from '../../../config/config.ts';
import { opensSample } from '../../actions/secrets/key-samples.ts';
import { Failure } from '../../errors/errors.ts';
import type { KeySample } from '../../store/secret-box.ts';

/** A key as it is written: `name:base64`. */
type KeyText = string;

const nameOf = (key: KeyText) => key.split(':')[0];

/** A saved key may have been through a note or a password manager, so other text around it is ignored. */
export function keysIn(text: string | undefined): KeyText[] {
  return text?.match(/[a-z0-9-]{1,16}:[A-Za-z0-9+/]{43}=/g) ?? [];
}

export function readKeyFile(file: string): KeyText[] {
  try {
    return keysIn(readFileSync(file, 'utf8'));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new Failure('KEY_FILE', {
      en: `${file} cannot be read (${code}).`,
      zh: `无法读取 ${file}（${code}）。`,
    });
  }
}

/**
 * Keeps one key of each name. A new machine has generated its own key under the name of the backup's; it is left out.
 * @param given the keys of ROOFTALLY_SECRET_KEYS, which Rooftally will have too
 */
export function chooseFolderKeys(
  samples: readonly KeySample[],
  candidates: readonly KeyText[],
  given: readonly KeyText[],
): KeyText[] {
  return candidates
    .filter((key) =>
      samples.every((one) => one.name !== nameOf(key) || opensSample(readSecretKeys(key), one)),
    )
    .filter((key) => given.every((one) => one === key || nameOf(one) !== nameOf(key)))
    .filter((key, at, all) => all.findIndex((one) => nameOf(one) === nameOf(key)) === at);
}

/** @throws Failure `SECRET_KEY_MISSING` */
export function requireKeys(
  samples: readonly KeySample[],
  keys: readonly KeyText[],
  isEmbedded: boolean,
): void {
  const missing = samples.filter((sample) => !keys.some((key) => opensSample(readSecretKeys(key), sample)));
  if (missing.length === 0) return;
  const names = missing.map(({ name }) => name).join(', ');
  const advice = isEmbedded
    ? {
        en: 'Name your copy of the file secret-key with --key-file.',
        zh: '请用 --key-file 指定另存的 secret-key 文件。',
      }
    : { en: 'Add it to ROOFTALLY_SECRET_KEYS.', zh: '请将其加入 ROOFTALLY_SECRET_KEYS。' };
  throw new Failure('SECRET_KEY_MISSING', {
    en: `The backup needs the key "${names}", which is missing, or another key has its name; nothing was changed. ${advice.en} If it is lost, --without-keys restores everything except account numbers, uploads and signing secrets.`,
    zh: `此备份需要密钥“${names}”，但该密钥不存在，或现有的是同名的另一个密钥；未做任何更改。${advice.zh}如果密钥已丢失，可用 --without-keys 恢复除账号、上传的文件和签名密钥以外的全部数据。`,
  });
}
