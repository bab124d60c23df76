/** Keeps an uploaded file with a new import. The import is not shown before its first check begins (IMP-1). */

import { createHash } from 'node:crypto';
import { isPositiveId, NO_PARTNER } from '../../domain/ids.ts';
import { maskCardNumbers } from '../../domain/masked.ts';
import { TABLE_LIMITS, tooManyBytes } from '../../files/read-table.ts';
import { noFile } from '../../files/table-refusals.ts';
import { insertPiece } from '../../store/imports/import-files.ts';
import { findOrderNamed, insertImport, recordFile } from '../../store/imports/imports.ts';
import { deleteImport } from '../../store/imports/old-imports.ts';
import { listPartnersNamed } from '../../store/stations/named.ts';
import type { Store } from '../../store/store.ts';
import { noSuchPartner } from '../ledger/refusals.ts';
import { noSuchOrder } from '../payments/refusals.ts';
import type { Importer, ImportKind, ImportSubject } from './import-kind.ts';
import { orderNotWanted, orderOfOtherPartner, partnerMissing } from './refusals.ts';

const PIECE_BYTES = 512 * 1024;
const FILE_NAME_LENGTH_MAX = 255;

export interface Upload {
  readonly kind: ImportKind;
  /** The partner's code, name or id. */
  readonly partner: string | null;
  /** The payment order's number or id. */
  readonly order: string | null;
  readonly fileName: string | null;
  readonly content: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
  readonly importer: Importer;
}

/** @returns the id of the import @throws RefusedError */
export async function receiveImport(store: Store, upload: Upload): Promise<string> {
  const subject = await getSubject(store, upload);
  await upload.kind.admit?.(store, subject);
  const importId = await insertImport(store, {
    kind: upload.kind.name,
    partnerOrgId: subject.partnerOrgId ?? NO_PARTNER,
    paymentOrderId: subject.paymentOrderId,
    fileName: upload.fileName && maskCardNumbers(upload.fileName).slice(-FILE_NAME_LENGTH_MAX).toWellFormed(),
    createdBy: upload.importer.name,
  });
  try {
    await recordFile(store, importId, await keepFile(store, importId, upload.content));
    return importId;
  } catch (error) {
    // If this fails too, the import stays unseen and is removed with the old ones.
    await deleteImport(store, importId).catch(() => {});
    throw error;
  }
}

async function getSubject(store: Store, { kind, partner, order, importer }: Upload): Promise<ImportSubject> {
  const partnerOrgId = partner === null ? null : await getPartnerId(store, partner);
  if (kind.needs !== 'order') {
    if (order !== null) throw orderNotWanted();
    if (kind.needs === 'partner' && partnerOrgId === null) throw partnerMissing();
    return { partnerOrgId, paymentOrderId: null, importer };
  }
  if (order === null) return { partnerOrgId, paymentOrderId: null, importer };
  const found = await findOrderNamed(store, { orderNo: order, id: isPositiveId(order) ? order : null });
  if (found === null) throw noSuchOrder(order);
  if (partnerOrgId !== null && partnerOrgId !== found.partnerOrgId) throw orderOfOtherPartner();
  return { partnerOrgId: found.partnerOrgId, paymentOrderId: found.id, importer };
}

/** An id comes before a code, and a name counts only if one partner has it. */
async function getPartnerId(store: Store, named: string): Promise<string> {
  const all = await listPartnersNamed(store, [named]);
  const found =
    all.find(({ partnerOrgId }) => partnerOrgId === named) ??
    all.find(({ orgCode }) => orgCode === named) ??
    (all.length === 1 ? all[0] : undefined);
  if (found === undefined) throw noSuchPartner(named);
  return found.partnerOrgId;
}

async function keepFile(store: Store, importId: string, content: Upload['content']) {
  const hash = createHash('sha256');
  let bytes = 0;
  let pieceNo = 0;
  let waiting = Buffer.alloc(0);
  for await (const chunk of content) {
    bytes += chunk.length;
    if (bytes > TABLE_LIMITS.bytesMax) throw tooManyBytes();
    hash.update(chunk);
    waiting = Buffer.concat([waiting, chunk]);
    for (; waiting.length >= PIECE_BYTES; waiting = waiting.subarray(PIECE_BYTES))
      await insertPiece(store, importId, pieceNo++, waiting.subarray(0, PIECE_BYTES));
  }
  if (bytes === 0) throw noFile();
  if (waiting.length > 0) await insertPiece(store, importId, pieceNo, waiting);
  return { bytes, digest: hash.digest('hex') };
}
