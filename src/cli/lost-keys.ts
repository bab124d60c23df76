/** Gives up keys for `give-up-key` and `restore`, and says what must be entered again (SEC-9). */
import { giveUpKeys } from '../actions/secrets/give-up-keys.ts';
import { maskedAccount } from '../domain/masked.ts';
import type { SecretKey } from '../store/secret-box.ts';
import { listGivenUpAccounts } from '../store/secrets/stored-texts.ts';
import type { Store } from '../store/store.ts';
import { print } from './output/print.ts';
import { say } from './output/say.ts';

const KINDS = { PAYING: { en: 'paying account', zh: '付款账户' }, PAYEE: { en: 'payee', zh: '收款账户' } };

/** @param names null: all that are not among `keysLeft` */
export async function giveUpAndList(
  store: Store,
  keysLeft: readonly SecretKey[],
  names: readonly string[] | null,
): Promise<void> {
  store.secretKeys = keysLeft;
  const lost = (await giveUpKeys(store, names)).join(', ');
  const done = {
    en: `The key "${lost}" is given up, and nothing was deleted. Its accounts are held until they are entered and approved again. Replace its signing secrets, callbacks and waiting new cards too; its uploads cannot be read.`,
    zh: `已放弃密钥“${lost}”，未删除任何数据。相关账户已止付，须重新录入并批准。用它加密的签名密钥、回调和待批准的新卡也须重新设置，上传的文件无法再读取。`,
  };
  const none = {
    en: 'No such key is missing, so none was given up.',
    zh: '没有缺失此类密钥，未放弃任何密钥。',
  };
  print(say(lost === '' ? none : done));
  for (const { kind, subject, lastFour } of await listGivenUpAccounts(store))
    print(`  ${say(KINDS[kind])}  ${subject}  ${maskedAccount(lastFour)}`);
}
