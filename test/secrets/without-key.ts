/** Stores data as releases up to 0.7.0 did if they had no key. */
import { openCells, type SealedCells } from '../../src/actions/register/sealed-cells.ts';
import { FileImportPiece } from '../../src/store/entities/import.ts';
import { PrivateDetail } from '../../src/store/entities/register.ts';
import { findPiece } from '../../src/store/imports/import-files.ts';
import { listRequests, replaceRequests } from '../../src/store/imports/import-secrets.ts';
import { openDetail } from '../../src/store/register/sealed-details.ts';
import { alias, assign, is, pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';

const piece = alias(FileImportPiece);
const detail = alias(PrivateDetail);

/** The pieces of the file, and the addresses and notes of rows that are not written yet. */
export async function storeImportInClear(store: Store, importId: string): Promise<void> {
  const ofImport = sql`${piece.importId} = ${importId}`;
  for (const { pieceNo } of await store.many(
    sql`SELECT ${pick(piece, 'pieceNo')} FROM ${piece} WHERE ${ofImport}`,
  )) {
    const content = sql`FROM_BASE64(${(await findPiece(store, importId, pieceNo))!.toString('base64')})`;
    await store.change(
      sql`UPDATE ${piece} SET ${assign(piece, { content, keyName: null })} WHERE ${ofImport} AND ${piece.pieceNo} = ${pieceNo}`,
    );
  }
  const inClear = (name: string, value: unknown) => {
    if (name !== 'privateCells') return value;
    const { address, note } = openCells(store.secretKeys, { privateCells: value } as SealedCells);
    return { address, note };
  };
  const rows = await listRequests(store, importId, { afterRowNo: 0, limit: 100 });
  await replaceRequests(
    store,
    importId,
    rows
      .filter(({ requested }) => requested !== null)
      .map(({ rowNo, requested }) => ({ rowNo, requested: JSON.parse(JSON.stringify(requested, inClear)) })),
  );
}

export async function storeAddressesAndNotesInClear(store: Store): Promise<void> {
  const rows = await store.many(
    sql`SELECT ${pick(detail, 'id', 'field', 'sealedValue')} FROM ${detail} WHERE ${is(detail.field, ['address', 'note'])}`,
  );
  for (const { id, field, sealedValue } of rows) {
    const clear = { sealedValue: `${field}:${openDetail(store.secretKeys, sealedValue!)}` };
    await store.change(sql`UPDATE ${detail} SET ${assign(detail, clear)} WHERE ${detail.id} = ${id}`);
  }
}
