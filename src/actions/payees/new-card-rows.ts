/** The rules for the rows of a file of payees that were exported from the list of failed transfers (PYE-22). */

import { crc32 } from 'node:zlib';
import type { RowRefusal } from '../../domain/imports/import.ts';
import { faultOfFailureKey } from '../../domain/payees/failed-transfer.ts';
import { saysNoValue } from '../../files/filler-words.ts';
import type { TableColumn, TableLayout, TableRow } from '../../files/table.ts';
import type { Db } from '../../store/db.ts';
import { openNumber } from '../../store/payees/account-numbers.ts';
import { lockSubjects } from '../../store/payees/versions.ts';
import { listHistories } from '../../store/stations/history.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { ImportContext, RowEnd } from '../imports/import-kind.ts';
import { judgeEntries } from './enter-accounts.ts';
import { type PayeeRequest, type RowPayee, writePayees } from './payee-rows.ts';

export const FAILURE_KEY_COLUMN = {
  kind: 'code',
  heading: { en: 'Failed transfer key', zh: '失败转账标识' },
  isOnlyExported: true,
} as const satisfies TableColumn;

/** The export leaves these columns empty. */
export const NEW_CARD_COLUMNS = ['holder', 'accountNo', 'bankName', 'bankCode', 'province', 'city'] as const;

const isBlank = (cell: string): boolean => cell.trim() === '' || saysNoValue(cell);

/** An unreadable cell has no value either, so the written cells decide. */
export function isUnfilled({ columns }: TableLayout, { cells, written, faults }: TableRow): boolean {
  return (
    cells.failureKey != null &&
    faults.every(({ column }) => column !== null) &&
    columns.every(
      ({ name }, at) => !NEW_CARD_COLUMNS.some((one) => one === name) || isBlank(written[at] ?? ''),
    )
  );
}

/** @returns a function that gives a short checksum of an owner's name, for the key of an exported row */
export async function readNameCodes(
  db: Db,
  stationIds: readonly string[],
): Promise<(stationId: string, ownerId: string) => string> {
  const histories = stationIds.length === 0 ? null : await listHistories(db, stationIds);
  return (stationId, ownerId) => {
    const owner = histories?.get(stationId)?.owners.find(({ id }) => id === ownerId);
    return String(crc32(owner?.value ?? '') % 1_000_000);
  };
}

/** @returns for each entry, why its export is out of date; null if it is not, or if the entry changes nothing */
export async function findOutdated(
  db: Store | Transaction,
  entries: readonly (RowPayee & { readonly subjectId: string })[],
): Promise<(RowRefusal | null)[]> {
  const nameCodeOf = await readNameCodes(
    db,
    entries.map(({ subjectId }) => subjectId),
  );
  return (await judgeEntries(db, 'PAYEE', entries)).map((judged, at) => {
    const { failureKey, subjectId: stationId } = entries[at]!;
    if (failureKey === undefined || !('before' in judged)) return null;
    return faultOfFailureKey(failureKey, {
      stationId,
      ownerId: judged.ownerId,
      nameCode: nameCodeOf(stationId, judged.ownerId),
      versionId: judged.before.at(-1)?.id,
    });
  });
}

/** A sale or another card may have been recorded since the preview, so the keys are checked again under the guards. */
export async function writeUnlessOutdated(
  tx: Transaction,
  context: ImportContext,
  requests: readonly (PayeeRequest & { readonly subjectId: string })[],
): Promise<RowEnd[]> {
  const exported = requests.filter(({ failureKey }) => failureKey !== undefined);
  if (exported.length === 0) return writePayees(tx, context, requests);
  await lockSubjects(
    tx,
    'PAYEE',
    requests.map(({ subjectId }) => subjectId),
  );
  const refusals = await findOutdated(
    tx,
    exported.map((one) => ({ ...one, accountNo: openNumber(tx.secretKeys, one.sealedNumber) })),
  );
  const refusalOf = new Map(exported.map((request, at) => [request, refusals[at]]));
  const ends = await writePayees(
    tx,
    context,
    requests.filter((request) => !refusalOf.get(request)),
  );
  return requests.map((request) => {
    const refusal = refusalOf.get(request);
    return refusal ? { outcome: 'REFUSED', refusal } : ends.shift()!;
  });
}
