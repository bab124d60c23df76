/**
 * Gives up lost keys: marks each value that they have encrypted, and holds their accounts (SEC-9).
 *
 * Only the key's name in a value changes, so the value can be read again if the key is found. An account is marked and
 * held in one transaction. After an interruption, another run marks the rest.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { HELD_FOR_KEY, LIVE_STATUSES } from '../../domain/payees/bank-account.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { NOTE_EVERY_MS } from '../../store/installation/releases.ts';
import { NUMBER_CONTEXT } from '../../store/payees/account-numbers.ts';
import { listVersions } from '../../store/payees/versions.ts';
import {
  checkOf,
  GIVEN_UP,
  type IsLost,
  type KeySample,
  markIfLost,
  opensSample,
  sampleOf,
} from '../../store/secret-box.ts';
import {
  ACCOUNT_NUMBERS,
  IMPORTS,
  pagesOfTexts,
  replaceTextIfSame,
} from '../../store/secrets/stored-texts.ts';
import { listKeysSeenLately } from '../../store/secrets/used-keys.ts';
import type { Store } from '../../store/store.ts';
import { giveUpImport } from '../imports/reseal-import.ts';
import { holdPayees } from '../payees/decide-accounts.ts';
import { listKeySamples, listMissingKeys, SEALED_COLUMNS } from './key-samples.ts';

const ROWS_PER_STEP = 500;
const AUTHOR = { actor: 'command-line', reason: '密钥已丢失 / The key is lost' };

/**
 * A value that one of the store's keys opens is left alone, also if its key has one of the names.
 * @param names null: every key that the store lacks
 * @returns the names of the keys that were given up
 */
export async function giveUpKeys(store: Store, names: readonly string[] | null): Promise<string[]> {
  const lostNames = new Set<string>();
  const isLost = (sample: KeySample) => {
    if (!isOfLostKey(store, names, sample)) return false;
    lostNames.add(sample.name);
    return true;
  };
  await markValues(store, isLost);
  const operation = { ...AUTHOR, action: 'SECRET_KEY_GIVE_UP', before: null } as const;
  for (const keyName of lostNames)
    await recordOperation(store, { ...operation, target: keyName, after: { keyName } });
  return [...lostNames];
}

/** Whether `giveUpKeys` would change anything. It reads every value, because the samples of a key may miss some. */
export async function hasLostValues(store: Store, names: readonly string[]): Promise<boolean> {
  if (listMissingKeys(await listKeySamples(store), store.secretKeys).some((name) => names.includes(name)))
    return true;
  let isFound = false;
  await markValues(store, (sample) => {
    isFound ||= isOfLostKey(store, names, sample);
    return false;
  });
  return isFound;
}

async function markValues(store: Store, isLost: IsLost): Promise<void> {
  for await (const rows of pagesOfTexts(store, IMPORTS, ROWS_PER_STEP))
    for (const { id } of rows) await giveUpImport(store, id, isLost);
  for (const { column, contextOf } of SEALED_COLUMNS)
    for await (const rows of pagesOfTexts(store, column, ROWS_PER_STEP)) {
      const lost = rows
        .map((row) => ({ ...row, mark: row.text && markIfLost(isLost, row.text, contextOf(row.context)) }))
        .filter(({ text, mark }) => mark !== text);
      const accountIds = column === ACCOUNT_NUMBERS ? lost.map(({ id }) => id) : [];
      await store.transaction('give up a key', async (tx) => {
        await holdPayees(tx, accountIds, AUTHOR, HELD_FOR_KEY);
        for (const row of lost) await replaceTextIfSame(tx, column, row, row.mark!);
      });
    }
}

function isOfLostKey({ secretKeys }: Store, names: readonly string[] | null, sample: KeySample): boolean {
  return (
    sample.name !== GIVEN_UP && (names?.includes(sample.name) ?? true) && !opensSample(secretKeys, sample)
  );
}

/** How many accounts `giveUpKeys` would make unusable. */
export async function countLostAccounts(store: Store, names: readonly string[]): Promise<number> {
  let count = 0;
  for await (const rows of pagesOfTexts(store, ACCOUNT_NUMBERS, ROWS_PER_STEP)) {
    const lost = rows.filter(({ text }) => isOfLostKey(store, names, sampleOf(text!, NUMBER_CONTEXT)));
    const versions = await listVersions(
      store,
      lost.map(({ id }) => id),
    );
    count += versions.filter(({ status }) => LIVE_STATUSES.includes(status)).length;
  }
  return count;
}

/**
 * A process that has just stopped has a recent note too. So this waits for the next one.
 * @returns the name of a key that the store lacks, and that a running process has
 */
export async function findKeyInUse(store: Store, names: readonly string[]): Promise<string | null> {
  const own = store.secretKeys.map(checkOf);
  const list = async () =>
    (await listKeysSeenLately(store, (1.5 * NOTE_EVERY_MS) / 1_000)).filter(
      ({ name, keyCheck }) => names.includes(name) && !own.includes(keyCheck),
    );
  const first = await list();
  for (let now = first; now.length > 0; now = await pause(500).then(list)) {
    const renewed = now.find((one) => !first.some(({ seenTime }) => seenTime === one.seenTime));
    if (renewed !== undefined) return renewed.name;
  }
  return null;
}
