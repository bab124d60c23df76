/**
 * Encrypted values of each key that the data uses. A process tries its keys on them before it starts (SEC-8). A backup
 * carries them, so that a restore can do the same (BAK-2). They come from the data, because the command that makes
 * the backup may have other keys, or none.
 */
import { Failure } from '../../errors/errors.ts';
import { orNoneIfOlder } from '../../store/backups/whole-database.ts';
import type { Db } from '../../store/db.ts';
import { listPieceSamples } from '../../store/imports/import-files.ts';
import { NUMBER_CONTEXT } from '../../store/payees/account-numbers.ts';
import { GIVEN_UP, type KeySample, opensSample, type SecretKey, sampleOf } from '../../store/secret-box.ts';
import {
  ACCOUNT_NUMBERS,
  CALLBACK_TARGETS,
  listEndsPerKey,
  PRIVATE_DETAILS,
  SIGNING_SECRETS,
  WAITING_CARDS,
} from '../../store/secrets/stored-texts.ts';
import { contextOfTarget } from '../events/callback-target.ts';

export const SEALED_COLUMNS = [
  { column: ACCOUNT_NUMBERS, contextOf: () => NUMBER_CONTEXT },
  { column: WAITING_CARDS, contextOf: () => NUMBER_CONTEXT },
  { column: PRIVATE_DETAILS, contextOf: () => NUMBER_CONTEXT },
  { column: SIGNING_SECRETS, contextOf: (keyHash: string) => keyHash },
  { column: CALLBACK_TARGETS, contextOf: contextOfTarget },
];

/** The oldest and the newest value of each kind, because a later key may have got the name of an earlier one. */
export async function listKeySamples(db: Db): Promise<KeySample[]> {
  const samples: KeySample[] = [];
  for (const { column, contextOf } of SEALED_COLUMNS)
    for (const { text, context } of await orNoneIfOlder(listEndsPerKey(db, column)))
      samples.push(sampleOf(text, contextOf(context)));
  samples.push(...(await orNoneIfOlder(listPieceSamples(db))));
  return samples.filter(({ name }) => name !== GIVEN_UP);
}

/** The names of those samples that none of the keys opens. */
export function listMissingKeys(samples: readonly KeySample[], keys: readonly SecretKey[]): string[] {
  return [...new Set(samples.flatMap((sample) => (opensSample(keys, sample) ? [] : sample.name)))];
}

/** Nothing is stored in the clear, so whatever writes secrets calls this first (SEC-12). @throws Failure `NO_SECRET_KEY` */
export function requireSecretKey(keys: readonly SecretKey[]): void {
  if (keys.length > 0) return;
  throw new Failure('NO_SECRET_KEY', {
    en: 'No encryption key is set. Put the key of this installation into ROOFTALLY_SECRET_KEYS, for all its processes. If it has none yet, make one with "npx rooftally make-key" (in a container: "node src/cli/main.ts make-key"), and keep a copy apart from the backups.',
    zh: '未设置加密密钥。请将本系统的密钥填入所有进程的 ROOFTALLY_SECRET_KEYS。如果还没有密钥，请用“npx rooftally make-key”（容器中用“node src/cli/main.ts make-key”）生成，并在备份之外另存一份。',
  });
}

/** @throws Failure `SECRET_KEY_MISSING`, which names the key and both ways out; `NO_SECRET_KEY` */
export async function requireKeysOfData(db: Db, keys: readonly SecretKey[]): Promise<void> {
  const missing = listMissingKeys(await listKeySamples(db), keys);
  if (missing.length === 0) return requireSecretKey(keys);
  const [names, command] = [missing.join(', '), `rooftally give-up-key ${missing.join(' ')}`];
  throw new Failure('SECRET_KEY_MISSING', {
    en: `Stored data needs the key "${names}", which is missing, or another key has its name. Add it to ROOFTALLY_SECRET_KEYS, or as a line of the file secret-key in the data folder, and keep the present keys. If it is lost for good, run "${command}": its accounts must then be entered again.`,
    zh: `已存数据需要密钥“${names}”，但该密钥不存在，或现有的是同名的另一个密钥。请将其加入 ROOFTALLY_SECRET_KEYS，或作为一行加入数据目录中的 secret-key 文件，并保留现有密钥。如果密钥已彻底丢失，请运行“${command}”，之后须重新录入相关账户。`,
  });
}
