/** Compares each result file of an upload with its batches, and with the other files (IMP-53). */

import { moneyText, sumOf } from '../../../../src/domain/money.ts';
import { findOverlap } from '../../../../src/domain/payments/results/answered-batches.ts';
import type { Import } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { useTexts } from '../../texts/language.ts';
import { hasWork, lacksColumn } from '../preview.ts';

const batchesOf = (one: Import) => one.answeredBatches ?? [];

const findOverlapping = (one: Import, all: readonly Import[], overlap: 'transfers' | 'batch') =>
  all.find(
    (other) =>
      other.id !== one.id &&
      other.declinedBy === null &&
      findOverlap(batchesOf(one), batchesOf(other)) === overlap,
  );

/** Imported files do not count, because each was checked again after the one before it. */
export const countsTwice = (all: readonly Import[]): boolean =>
  all.some((one) => one.startedBy === null && findOverlapping(one, all, 'transfers') !== undefined);

/** @returns a function that says why a file's preview cannot be taken as the whole answer of its batch, or null */
export function useBatchDoubt(all: readonly Import[]): (one: Import) => string | null {
  const { drop: words } = useTexts();
  const formats = useFormats();
  return (one) => {
    if (one.kind !== 'results' || !hasWork(one) || one.declinedBy !== null || lacksColumn(one)) return null;
    const copy = findOverlapping(one, all, 'transfers');
    if (copy !== undefined) return words.sameTransfers(copy.fileName ?? copy.id);
    const part = findOverlapping(one, all, 'batch');
    if (part !== undefined) return words.sameBatch(part.fileName ?? part.id);
    const batches = batchesOf(one);
    if (batches.length === 0)
      return all.some((other) => other.kind === 'results' && other.id !== one.id) ? words.withoutBatch : null;
    const count = (name: 'missingCount' | 'transferCount') =>
      batches.reduce((sum, batch) => sum + batch[name], 0);
    if (count('missingCount') === 0) return null;
    return words.lacksTransfers(
      formats.count(count('missingCount')),
      formats.count(count('transferCount')),
      formats.money(moneyText(sumOf(batches.map(({ missingAmount }) => missingAmount)))),
    );
  };
}
