/**
 * The files that a person has dropped, on their way to ordinary imports (IMP-22). They outlive the page. The browser
 * also notes the names and imports of waiting files, so that a reload loses none of them unnoticed.
 */

import { useSyncExternalStore } from 'react';
import { maskCardNumbers } from '../../../../src/domain/masked.ts';
import {
  checkImport,
  declineImport,
  type Import,
  type ImportKindName,
  listImportKinds,
  type Recognition,
  recogniseImport,
  uploadImport,
} from '../../api/client.ts';
import { queryClient } from '../../api/query-client.ts';

export interface Choice {
  readonly kind?: ImportKindName | undefined;
  readonly partner?: string | undefined;
  readonly order?: string | undefined;
  readonly batchNo?: number;
}

/** The facts about the files that follow from the page or button at which they were chosen. */
export interface Origin {
  /** The partner on whose page the file was chosen. */
  readonly pagePartner?: string | undefined;
  /** The kind that the button named. */
  readonly expected?: 'bills' | undefined;
}

export interface DroppedFile extends Origin {
  /** Ascending. */
  readonly key: string;
  readonly name: string;
  /** Lost with a reload. */
  readonly file?: File;
  /** Equal for files that were dropped together, and higher for a later drop. Lost with a reload. */
  readonly dropNo?: number;
  readonly choice?: Choice;
  readonly found?: Recognition;
  /** The person is shown the choice of kind, partner and order. */
  readonly isAsked?: boolean;
  readonly isBusy?: boolean;
  readonly importId?: string | undefined;
  /** Equal for the same bytes with the same purpose. */
  readonly identity?: string | undefined;
  readonly error?: unknown;
  readonly note?: 'twice' | 'tooLarge' | 'changed' | 'heldBack' | undefined;
  /** The failed and returned payments that its import has booked. The API names them only before the start. */
  readonly failures?: Import['failures'];
  /** Nothing is left to do. */
  readonly isSettled?: boolean;
}

export interface Drop {
  readonly files: readonly DroppedFile[];
  /** While the files are being applied. */
  readonly run: { readonly done: number; readonly total: number; readonly isStopping?: true } | null;
}

const PREFIX = 'rooftally.dropped.';
const listeners = new Set<() => void>();
let drop: Drop = {
  files: Object.keys(localStorage)
    .filter((key) => key.startsWith(PREFIX))
    .sort()
    .map((key) => ({ ...JSON.parse(localStorage.getItem(key)!), key })),
  run: null,
};
let queue = Promise.resolve();
let lastNo = 0;

export const readDrop = () => drop;

export const useDrop = () => useSyncExternalStore(subscribe, readDrop);

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

export function changeDrop(changes: Partial<Drop>): void {
  drop = { ...drop, ...changes };
  for (const listener of listeners) listener();
}

/** Each file has an entry of its own in the storage, so that two tabs do not overwrite each other. */
export function changeFile(key: string, changes: Partial<DroppedFile>): void {
  changeDrop({ files: drop.files.map((one) => (one.key === key ? { ...one, ...changes } : one)) });
  const { name, importId, identity, isSettled } = drop.files.find((one) => one.key === key) ?? {};
  if (name === undefined || isSettled) localStorage.removeItem(key);
  else localStorage.setItem(key, JSON.stringify({ name, importId, identity }));
}

/** A dropped file can also be imported on its own page. */
export function settleImport(importId: string): void {
  for (const one of drop.files)
    if (one.importId === importId && !one.isSettled) changeFile(one.key, { isSettled: true });
}

export function removeFiles(isMeant: (one: DroppedFile) => boolean | undefined): void {
  for (const { key } of drop.files.filter(isMeant)) localStorage.removeItem(key);
  changeDrop({ files: drop.files.filter((one) => !isMeant(one)) });
}

/** Its import leaves the inbox too. If that fails, the inbox offers it again. */
export function declineFile({ key, importId }: DroppedFile): void {
  if (importId !== undefined) void declineImport({ path: { id: importId }, body: {} });
  removeFiles((one) => one.key === key);
}

export function addFiles(files: readonly File[], origin: Origin = {}, choice: Choice = {}): void {
  const names = files.map(({ name }) => maskCardNumbers(name));
  removeFiles(
    (one) => one.isSettled || (one.importId === undefined && !one.file && names.includes(one.name)),
  );
  const dropNo = lastNo;
  for (const [at, file] of files.entries()) {
    const key = nextKey();
    changeDrop({ files: [...drop.files, { key, name: names[at]!, file, dropNo, ...origin }] });
    choose(key, choice);
  }
}

/** For files that another person has uploaded. */
export function addImports(imports: readonly Pick<Import, 'id' | 'fileName'>[]): void {
  removeFiles((one) => one.isSettled || imports.some(({ id }) => id === one.importId));
  const dropNo = lastNo;
  const added = imports.map(({ id, fileName }) => ({
    key: nextKey(),
    dropNo,
    name: fileName ?? id,
    importId: id,
  }));
  changeDrop({ files: [...drop.files, ...added] });
}

function nextKey(): string {
  lastNo = Math.max(lastNo + 1, Date.now());
  return `${PREFIX}${lastNo}`;
}

/** Recognises the file, and uploads it unless a person must say more. One file is sent at a time. */
export function choose(key: string, choice: Choice): void {
  const before = drop.files.find((one) => one.key === key);
  if (before?.importId !== undefined) void declineImport({ path: { id: before.importId }, body: {} });
  const cleared = { importId: undefined, identity: undefined, error: undefined, note: undefined };
  changeFile(key, { ...cleared, choice, isBusy: true, isSettled: false });
  const current = () => drop.files.find((one) => one.key === key && one.choice === choice);
  queue = queue.then(async () => {
    const one = current();
    const end = one && (await send(one).catch((error: unknown) => ({ error })));
    if (current() !== undefined) changeFile(key, { ...end, isBusy: false });
  });
  // A copy that was left out may now be the only file for its purpose.
  const digest = before?.importId && before.found?.digest;
  for (const one of drop.files)
    if (one.note === 'twice' && one.found?.digest === digest) choose(one.key, { ...one.choice });
}

/** Columns and codes that were taught for one file may tell the kind and the batch of others. */
export function recogniseWaitingFiles(): void {
  for (const { key, found, choice, importId, isSettled } of drop.files)
    if (found?.lacks != null && importId === undefined && !isSettled) choose(key, { ...choice });
}

/** Not the pages' own query, which is cancelled when the user leaves the page. */
const readBytesMax = (): Promise<number> =>
  queryClient.fetchQuery({
    queryKey: ['import size limit'],
    queryFn: async () => (await listImportKinds({ throwOnError: true })).data.bytesMax,
  });

async function recognise({ file, name, choice, expected }: DroppedFile): Promise<Recognition> {
  const query = { kind: choice?.kind, expected, fileName: name };
  return (await recogniseImport({ query, body: file!, throwOnError: true })).data;
}

async function send(one: DroppedFile): Promise<Partial<DroppedFile>> {
  const { file, choice, dropNo, pagePartner } = one;
  const body = file!;
  // A browser may show no answer to a request that is refused while it is still being sent.
  if (body.size > (await readBytesMax())) return { note: 'tooLarge' };
  const found = await recognise(one);
  const { kind, lacks, digest } = found;
  const named = found.namedPartnerOrgId ?? undefined;
  // If the file names another partner than the page does, a person chooses.
  const offers = new Set([named, pagePartner].filter((id) => id !== undefined));
  const offered = lacks === 'partner' && offers.size === 1 ? [...offers][0] : undefined;
  const partner = choice?.partner ?? found.partnerOrgId ?? offered;
  const order = choice?.order ?? found.paymentOrderId ?? undefined;
  if (kind === null || (lacks !== null && { kind, partner, order }[lacks] === undefined))
    return { found, isAsked: true };
  const subject = order === undefined ? { partner } : { order };
  const batchNo = choice?.batchNo ?? (order === found.paymentOrderId ? found.batchNo : null);
  const identity = JSON.stringify([digest, kind, subject, batchNo]);
  // A person drops a waiting file again to have it checked again.
  if (drop.run === null) removeFiles((other) => other.identity === identity && other.dropNo !== dropNo);
  if (drop.files.some((other) => other.identity === identity))
    return { found, note: 'twice', isSettled: true };
  const query = { kind, ...subject, fileName: body.name, answers: 'review' } as const;
  const { id } = (await uploadImport({ query, body, throwOnError: true })).data;
  if (batchNo !== null) await checkImport({ path: { id }, body: { batchNo }, throwOnError: true });
  const isPreselected = named !== undefined && choice?.partner === undefined;
  return { found, identity, importId: id, ...(isPreselected && { isAsked: true }) };
}

/** The browser asks before it closes a tab that still has work. */
addEventListener('beforeunload', (event) => {
  if (drop.run !== null || drop.files.some(({ isBusy }) => isBusy)) event.preventDefault();
});
