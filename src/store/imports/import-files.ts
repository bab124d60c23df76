/** The files of imports, and the headings that people have assigned. */
import { NO_PARTNER } from '../../domain/ids.ts';
import type { ImportChoices } from '../../domain/imports/import.ts';
import type { Db } from '../db.ts';
import { AssignedHeading, FileImportPiece } from '../entities/import.ts';
import {
  firstKeyOf,
  GIVEN_UP,
  type IsLost,
  type KeySample,
  openBytes,
  type SecretKey,
  sealBytes,
} from '../secret-box.ts';
import { alias, assign, insertInto, is, pick, type Statement, sql } from '../statement.ts';

const piece = alias(FileImportPiece);
const assigned = alias(AssignedHeading);

/** A store or a transaction. */
type DbWithKeys = Db & { readonly secretKeys: readonly SecretKey[] };

const contextOf = (importId: string, pieceNo: number) => `piece ${pieceNo} of import ${importId}`;
const isPiece = (importId: string, pieceNo: number) =>
  sql`${piece.importId} = ${importId} AND ${piece.pieceNo} = ${pieceNo}`;

/** The content is encrypted (SEC-2). */
function storedPiece({ secretKeys }: DbWithKeys, importId: string, pieceNo: number, content: Buffer) {
  const key = firstKeyOf(secretKeys);
  const bytes = sealBytes(key, content, contextOf(importId, pieceNo));
  return { content: sql`FROM_BASE64(${bytes.toString('base64')})`, keyName: key.name };
}

export async function insertPiece(
  db: DbWithKeys,
  importId: string,
  pieceNo: number,
  content: Buffer,
): Promise<void> {
  const row = { importId, pieceNo, ...storedPiece(db, importId, pieceNo, content) };
  await db.changeExactly(1, 'keeping a piece of a file', insertInto(FileImportPiece, row));
}

/** @throws Failure `SECRET_KEY_MISSING` */
export async function findPiece(db: DbWithKeys, importId: string, pieceNo: number): Promise<Buffer | null> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(piece, 'content', 'keyName')} FROM ${piece} WHERE ${isPiece(importId, pieceNo)}`,
  );
  if (found === null) return null;
  const content = found.content as Buffer;
  // Releases up to 0.7.0 stored a file in the clear if they had no key.
  return found.keyName === null
    ? content
    : openBytes(db.secretKeys, found.keyName, content, contextOf(importId, pieceNo));
}

export async function listPiecesNotUnder(db: Db, importId: string, name: string): Promise<number[]> {
  const rows = await db.many(
    sql`SELECT ${pick(piece, 'pieceNo')} FROM ${piece}
         WHERE ${piece.importId} = ${importId} AND NOT (${piece.keyName} <=> ${name}) ORDER BY ${piece.pieceNo}`,
  );
  return rows.map(({ pieceNo }) => pieceNo);
}

/** A piece of the oldest and of the newest file of each key's name. */
export function listPieceSamples(db: Db): Promise<KeySample[]> {
  const ends = sql`SELECT MIN(${piece.importId}) oldest, MAX(${piece.importId}) newest, MIN(${piece.pieceNo}) lowest
    FROM ${piece} GROUP BY ${piece.keyName}`;
  const isEnd = sql`${piece.importId} IN (used.oldest, used.newest) AND ${piece.pieceNo} = used.lowest`;
  return samplesFrom(db, sql`(${ends}) used STRAIGHT_JOIN ${piece} WHERE ${isEnd}`);
}

async function samplesFrom(db: Db, source: Statement): Promise<KeySample[]> {
  const rows = await db.many(
    sql`SELECT ${pick(piece, 'importId', 'pieceNo', 'content', 'keyName')} FROM ${source} AND ${piece.keyName} IS NOT NULL`,
  );
  return rows.map(({ importId, pieceNo, content, keyName }) => ({
    name: keyName!,
    context: contextOf(importId, pieceNo),
    sealed: (content as Buffer).toString('base64'),
  }));
}

export async function markLostPieces(db: Db, importId: string, isLost: IsLost): Promise<void> {
  for (const pieceNo of await listPiecesNotUnder(db, importId, GIVEN_UP)) {
    const isIt = isPiece(importId, pieceNo);
    if ((await samplesFrom(db, sql`${piece} WHERE ${isIt}`)).some(isLost))
      await db.change(sql`UPDATE ${piece} SET ${piece.keyName} = ${GIVEN_UP} WHERE ${isIt}`);
  }
}

/** Stores a piece under the first key. It changes nothing if the file was removed meanwhile. */
export async function resealPiece(db: DbWithKeys, importId: string, pieceNo: number): Promise<void> {
  const content = await findPiece(db, importId, pieceNo);
  if (content === null) return;
  const set = assign(piece, storedPiece(db, importId, pieceNo, content));
  await db.change(sql`UPDATE ${piece} SET ${set} WHERE ${isPiece(importId, pieceNo)}`);
}

export async function deletePieces(db: Db, importId: string): Promise<void> {
  await db.change(sql`DELETE FROM ${piece} WHERE ${piece.importId} = ${importId}`);
}

interface HeadingOwner {
  readonly kind: string;
  readonly partnerOrgId: string;
}

const BANK_LAYOUT = 'results@';

export function ownerOfBankLayout(bankLayout: string): HeadingOwner {
  return { kind: BANK_LAYOUT + bankLayout, partnerOrgId: NO_PARTNER };
}

export const isOfBankLayout = ({ kind }: HeadingOwner): boolean => kind.startsWith(BANK_LAYOUT);

export async function listAssignments(db: Db, owner: HeadingOwner): Promise<ImportChoices['assignments']> {
  const rows = await db.many(
    sql`SELECT ${pick(assigned, 'heading', 'assignedTo')} FROM ${assigned}
         WHERE ${is(assigned.kind, owner.kind)} AND ${assigned.partnerOrgId} = ${owner.partnerOrgId}`,
  );
  return Object.fromEntries(rows.map(({ heading, assignedTo }) => [heading, assignedTo]));
}

/** Those that name a column, for all partners. */
export function listAllAssignments(db: Db) {
  return db.many(
    sql`SELECT DISTINCT ${pick(assigned, 'kind', 'heading', 'assignedTo')} FROM ${assigned}
         WHERE ${assigned.assignedTo} IS NOT NULL ORDER BY ${assigned.assignedTo}`,
  );
}

export function listOwnersOfHeading(
  db: Db,
  heading: string,
): Promise<(HeadingOwner & { readonly assignedTo: string | null })[]> {
  return db.many(
    sql`SELECT ${pick(assigned, 'kind', 'partnerOrgId', 'assignedTo')} FROM ${assigned} WHERE ${assigned.heading} = ${heading}`,
  );
}

export async function rememberAssignments(
  db: Db,
  { kind, partnerOrgId }: HeadingOwner,
  assignments: ImportChoices['assignments'],
): Promise<void> {
  for (const heading of Object.keys(assignments).sort()) {
    const name = assignments[heading] ?? null;
    await db.change(sql`${insertInto(AssignedHeading, { kind, partnerOrgId, heading, assignedTo: name })}
      ON DUPLICATE KEY UPDATE ${assigned.assignedTo} = ${name}`);
  }
}

export async function forgetAssignments(
  db: Db,
  { kind, partnerOrgId }: HeadingOwner,
  headings: readonly string[],
): Promise<void> {
  if (headings.length === 0) return;
  await db.change(sql`DELETE FROM ${assigned}
    WHERE ${is(assigned.kind, kind)} AND ${assigned.partnerOrgId} = ${partnerOrgId} AND ${assigned.heading} IN (${headings})`);
}
