/**
 * Stores every secret under the first key, and encrypts or masks what earlier releases have stored in the clear (SEC-6).
 *
 * Each step is a short statement or transaction, so Rooftally keeps running. No position is stored: every value names
 * its key, so a run after an interruption changes only what is left.
 */

import { maskBankText, maskCardNumbers } from '../../domain/masked.ts';
import { HELD_FOR_KEY } from '../../domain/payees/bank-account.ts';
import type { Text } from '../../domain/text.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import {
  openNumber,
  renewalsOf,
  resealNumber,
  type SealedNumber,
} from '../../store/payees/account-numbers.ts';
import { addWarning, listNewlyShared, renewFingerprints } from '../../store/payees/warnings.ts';
import { resealUnlessErased } from '../../store/register/registers.ts';
import { resealDetail, type SealedDetail } from '../../store/register/sealed-details.ts';
import {
  firstKeyOf,
  isKeyFailure,
  isSealedWith,
  openSecret,
  sealSecret,
  unlessGivenUp,
} from '../../store/secret-box.ts';
import {
  ACCOUNT_NUMBERS,
  AUDIT_REASONS,
  BANK_TEXTS,
  CALLBACK_TARGETS,
  countTexts,
  HELD_BY,
  IMPORTS,
  PRIVATE_DETAILS,
  pagesOfTexts,
  replaceSealedNumbers,
  replaceTextIfSame,
  SIGNING_SECRETS,
  type StoredText,
  type TextColumn,
  WAITING_CARDS,
} from '../../store/secrets/stored-texts.ts';
import type { Store } from '../../store/store.ts';
import { openTarget, sealTarget } from '../events/callback-target.ts';
import { resealImport } from '../imports/reseal-import.ts';
import { freeAfterKeyLoss } from '../payees/decide-accounts.ts';

const ROWS_PER_STEP = 500;
/** A process that still has the old key first adds old values without end. */
const PASSES_MAX = 3;

export type RotationPart = 'imports' | 'accounts' | 'register' | 'signingSecrets' | 'callbacks' | 'texts';

export interface PartProgress {
  readonly part: RotationPart;
  readonly total: number;
  readonly done: number;
  readonly changed: number;
}

export interface RotationResult {
  /** Whether a whole pass has found nothing left to change. */
  readonly isSettled: boolean;
  /** Why values could not be decrypted, unless their key was given up. They are left as they are. */
  readonly failures: readonly Text[];
  /** How many accounts were held only because their key was given up, and are free again. */
  readonly freed: number;
}

/** Runs `work` for one row. @returns null if its value cannot be decrypted */
type Attempt = <T>(work: () => T | Promise<T>) => Promise<T | null>;

interface Walk {
  readonly part: RotationPart;
  readonly columns: readonly TextColumn[];
  readonly rowsPerStep?: number;
  /** @returns the number of rows that it has changed */
  step(store: Store, column: TextColumn, rows: readonly StoredText[], attempt: Attempt): Promise<number>;
}

/** Imports come first, because a running import copies its encrypted numbers into accounts. */
const SECRET_WALKS: readonly Walk[] = [
  {
    part: 'imports',
    columns: [IMPORTS],
    rowsPerStep: 1,
    step: async (store, _column, [row], attempt) => Number(await attempt(() => resealImport(store, row!.id))),
  },
  { part: 'accounts', columns: [WAITING_CARDS, ACCOUNT_NUMBERS], step: resealAccounts },
  { part: 'register', columns: [PRIVATE_DETAILS], step: resealDetails },
  {
    part: 'signingSecrets',
    columns: [SIGNING_SECRETS],
    step: rewriting((text, keyHash, { secretKeys }) => {
      const secret = openSecret(secretKeys, text, keyHash);
      return isSealedWith(firstKeyOf(secretKeys), text) ? text : sealSecret(secretKeys, secret, keyHash);
    }),
  },
  {
    part: 'callbacks',
    columns: [CALLBACK_TARGETS],
    step: rewriting((text, feedId, { secretKeys }) => {
      const target = openTarget(secretKeys, feedId, text);
      return isSealedWith(firstKeyOf(secretKeys), text) ? text : sealTarget(secretKeys, feedId, target);
    }),
  },
];

const TEXT_WALK: Walk = {
  part: 'texts',
  columns: [...BANK_TEXTS, AUDIT_REASONS],
  rowsPerStep: 5_000,
  step: (store, column, rows, attempt) =>
    rewriting(column === AUDIT_REASONS ? maskCardNumbers : maskBankText)(store, column, rows, attempt),
};

/** @param onProgress called after each step; a pass after the first only looks for what was written meanwhile */
export async function rotateKey(
  store: Store,
  onProgress: (progress: PartProgress, pass: number) => void,
): Promise<RotationResult> {
  const failures = new Map<string, Text>();
  const attempt: Attempt = async (work) => {
    try {
      return await unlessGivenUp(work);
    } catch (error) {
      if (!isKeyFailure(error)) throw error;
      failures.set(error.message, error.text);
      return null;
    }
  };
  const after = { keyName: firstKeyOf(store.secretKeys).name };
  const operation = { actor: 'command-line', target: after.keyName, before: null, after, reason: null };
  await recordOperation(store, { ...operation, action: 'SECRET_KEY_ROTATE' });
  let isSettled = false;
  for (let pass = 1; pass <= PASSES_MAX && !isSettled; pass++) {
    let changed = 0;
    for (const one of SECRET_WALKS)
      changed += await walk(store, one, attempt, (now) => onProgress(now, pass));
    if (pass === 1) await walk(store, TEXT_WALK, attempt, (now) => onProgress(now, pass));
    isSettled = changed === 0;
  }
  return { isSettled, failures: [...failures.values()], freed: await freeAccounts(store) };
}

async function freeAccounts(store: Store): Promise<number> {
  const author = { actor: 'command-line', reason: '密钥已找回 / The key is back' };
  let freed = 0;
  for await (const rows of pagesOfTexts(store, HELD_BY, ROWS_PER_STEP)) {
    const ids = rows.flatMap(({ id, text }) => (text === HELD_FOR_KEY ? id : []));
    if (ids.length > 0)
      freed += await store.transaction('free accounts of a found key', (tx) =>
        freeAfterKeyLoss(tx, ids, author),
      );
  }
  return freed;
}

/** @returns the number of rows that it has changed */
async function walk(
  store: Store,
  { part, columns, rowsPerStep: limit = ROWS_PER_STEP, step }: Walk,
  attempt: Attempt,
  onProgress: (progress: PartProgress) => void,
): Promise<number> {
  let [total, done, changed] = [0, 0, 0];
  for (const column of columns) total += await countTexts(store, column);
  for (const column of columns)
    for await (const rows of pagesOfTexts(store, column, limit)) {
      changed += await step(store, column, rows, attempt);
      done += rows.length;
      if (done < total) onProgress({ part, total, done, changed });
    }
  onProgress({ part, total: done, done, changed });
  return changed;
}

async function resealAccounts(
  store: Store,
  column: TextColumn,
  rows: readonly StoredText[],
  attempt: Attempt,
): Promise<number> {
  if (column === WAITING_CARDS) {
    const reseal = (text: string) => resealNumber(store.secretKeys, text)?.sealedNumber ?? text;
    return rewriting(reseal)(store, column, rows, attempt);
  }
  const resealed: (SealedNumber & { id: string })[] = [];
  for (const { id, text } of rows) {
    const sealed = await attempt(() => resealNumber(store.secretKeys, text!));
    if (sealed !== null) resealed.push({ id, ...sealed });
  }
  if (resealed.length === 0) return 0;
  const { secretKeys: keys } = store;
  const renewals = resealed.flatMap(({ sealedNumber }) => renewalsOf(keys, openNumber(keys, sealedNumber)));
  const fingerprints = resealed.map(({ fingerprint }) => fingerprint);
  await store.transaction('move account numbers to a new key', async (tx) => {
    // Versions whose key was given up have the fingerprint of the version that continues them.
    await renewFingerprints(tx, new Map(renewals));
    await replaceSealedNumbers(tx, resealed);
    // A process that lacked a key could not see that two of these numbers are equal.
    await addWarning(tx, await listNewlyShared(tx, fingerprints), 'SHARED');
  });
  return resealed.length;
}

async function resealDetails(
  store: Store,
  _column: TextColumn,
  rows: readonly StoredText[],
  attempt: Attempt,
): Promise<number> {
  const resealed: (SealedDetail & { id: string })[] = [];
  for (const { id, text } of rows) {
    const sealed = text === null ? null : await attempt(() => resealDetail(store.secretKeys, text));
    if (sealed !== null) resealed.push({ id, ...sealed });
  }
  await resealUnlessErased(store, resealed);
  return resealed.length;
}

function rewriting(rewrite: (text: string, context: string, store: Store) => string): Walk['step'] {
  return async (store, column, rows, attempt) => {
    let changed = 0;
    for (const row of rows) {
      const { text, context } = row;
      const replacement = text === null ? null : await attempt(() => rewrite(text, context, store));
      if (replacement === null || replacement === text) continue;
      await replaceTextIfSame(store, column, row, replacement);
      changed += 1;
    }
    return changed;
  };
}
