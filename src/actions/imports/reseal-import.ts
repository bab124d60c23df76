/** Stores the file, the samples and the account numbers of one import under the first key (SEC-6). */
import { listPiecesNotUnder, markLostPieces, resealPiece } from '../../store/imports/import-files.ts';
import { listRequests, replaceLayout, replaceRequests } from '../../store/imports/import-secrets.ts';
import { lockImport, type StoredImport } from '../../store/imports/imports.ts';
import { NUMBER_CONTEXT, resealNumber } from '../../store/payees/account-numbers.ts';
import {
  firstKeyOf,
  type IsLost,
  isSealedWith,
  markIfLost,
  type SecretKey,
  unlessGivenUp,
} from '../../store/secret-box.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import { type SealedCells, sealClearCells } from '../register/sealed-cells.ts';
import { maskOlderImport } from './mask-older-import.ts';
import { contextOf, maskOf, sealSamples } from './samples.ts';

const ROWS_PER_STEP = 500;

/** @returns whether it has changed anything @throws Failure `SECRET_KEY_MISSING` */
export async function resealImport(store: Store, importId: string): Promise<boolean> {
  const stored = await lockImport(store, importId);
  if (stored === null) return false;
  let hasChanged = stored.isMasked === 0;
  if (hasChanged) await maskOlderImport(store, importId);
  const key = firstKeyOf(store.secretKeys);
  const reseal: Replacer = (name, value) => {
    if (name === 'privateCells')
      return sealClearCells(store.secretKeys, value as SealedCells['privateCells']);
    if (name !== 'sealedNumber') return value;
    return resealNumber(store.secretKeys, value as string)?.sealedNumber ?? value;
  };
  if (await unlessGivenUp(() => rewriteRequests(store, stored, reseal))) hasChanged = true;
  for (const pieceNo of await listPiecesNotUnder(store, importId, key.name))
    if ((await unlessGivenUp(() => resealPiece(store, importId, pieceNo))) !== null) hasChanged = true;
  const samples = () => store.transaction('encrypt import samples', (tx) => resealSamples(tx, importId, key));
  return (await unlessGivenUp(samples)) || hasChanged;
}

/** Marks the values of one import whose key is given up (SEC-9). */
export async function giveUpImport(store: Store, importId: string, isLost: IsLost): Promise<void> {
  const stored = await store.transaction('give up import samples', async (tx) => {
    const locked = await lockImport(tx, importId);
    if (locked?.layout?.sealedSamples === undefined) return locked;
    const sealedSamples = markIfLost(isLost, locked.layout.sealedSamples, contextOf(importId));
    await replaceLayout(tx, importId, { ...locked.layout, sealedSamples });
    return locked;
  });
  if (stored !== null)
    await rewriteNumbers(store, stored, (text) => markIfLost(isLost, text, NUMBER_CONTEXT));
  await markLostPieces(store, importId, isLost);
}

/** A row that was never written still has the personal details of its file (REG-7). */
export async function removePrivateCells(store: Store, importId: string): Promise<void> {
  const stored = await lockImport(store, importId);
  if (stored !== null)
    await rewriteRequests(store, stored, (name, value) => (name === 'privateCells' ? {} : value));
}

/** A kind keeps an encrypted value in a field `sealedNumber`, anywhere in the request of its row. */
function rewriteNumbers(
  store: Store,
  stored: StoredImport,
  rewrite: (text: string) => string,
): Promise<boolean> {
  return rewriteRequests(store, stored, (name, value) =>
    name === 'sealedNumber' ? rewrite(value as string) : value,
  );
}

type Replacer = (name: string, value: unknown) => unknown;

async function rewriteRequests(store: Store, stored: StoredImport, rewrite: Replacer): Promise<boolean> {
  let hasChanged = false;
  for (let after: number | null = maskOf(stored).hasSealedCells ? 0 : null; after !== null;) {
    const afterRowNo: number = after;
    const step = await store.transaction('encrypt import rows', (tx) =>
      rewriteNextRows(tx, stored.id, afterRowNo, rewrite),
    );
    hasChanged ||= step.hasChanged;
    after = step.lastRowNo;
  }
  return hasChanged;
}

async function resealSamples(tx: Transaction, importId: string, key: SecretKey): Promise<boolean> {
  const stored = await lockImport(tx, importId);
  if (stored?.layout == null || stored.fileRemovedBy !== null || !maskOf(stored).hasPrivateColumns)
    return false;
  if (isSealedWith(key, stored.layout.sealedSamples ?? '')) return false;
  await replaceLayout(tx, importId, sealSamples(tx.secretKeys, stored, stored.layout));
  return true;
}

async function rewriteNextRows(
  tx: Transaction,
  importId: string,
  afterRowNo: number,
  rewrite: Replacer,
): Promise<{ readonly lastRowNo: number | null; readonly hasChanged: boolean }> {
  await lockImport(tx, importId);
  const rows = await listRequests(tx, importId, { afterRowNo, limit: ROWS_PER_STEP });
  const changed = rows.flatMap(({ rowNo, requested }) => {
    const resealed = JSON.stringify(requested, rewrite);
    return resealed === JSON.stringify(requested) ? [] : [{ rowNo, requested: JSON.parse(resealed) }];
  });
  await replaceRequests(tx, importId, changed);
  return { lastRowNo: rows.at(-1)?.rowNo ?? null, hasChanged: changed.length > 0 };
}
