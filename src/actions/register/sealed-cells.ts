/** Keeps private cells in the request of an import row, from its check until it is written (REG-5). */

import type { DetailChanges } from '../../domain/register/fields.ts';
import type { Text } from '../../domain/text.ts';
import { openNumber, sealNumber } from '../../store/payees/account-numbers.ts';
import { isGivenUp, type SecretKey } from '../../store/secret-box.ts';

/** Key rotation finds a field named `sealedNumber` anywhere in a request, and removing the file empties `privateCells`. */
export interface SealedCells {
  /** Releases up to 0.7.0 kept address and note in the clear if they had no key. */
  readonly privateCells: { readonly sealedNumber: string } | Pick<DetailChanges, 'address' | 'note'>;
}

/** The details that a row of a ledger changes. */
export interface RowDetails extends SealedCells {
  readonly place: DetailChanges;
  /** The owner of the numbers, as named once the row is written. */
  readonly ownerName: string;
  /** How many private versions the station had at the check. */
  readonly seenVersions: number;
  /** The stored values that `place` replaces. Absent if release 0.6.0 has checked the row. */
  readonly seenPlace?: DetailChanges;
  /** Why other cells of the row are left out. */
  readonly faults: readonly Text[];
}

export function sealCells(
  keys: readonly SecretKey[],
  { phone, idNumber, address, note }: DetailChanges,
): SealedCells {
  if ((phone ?? idNumber ?? address ?? note) == null) return { privateCells: {} };
  const { sealedNumber } = sealNumber(keys, JSON.stringify({ phone, idNumber, address, note }));
  return { privateCells: { sealedNumber } };
}

/** Encrypts cells that are stored in the clear, and leaves encrypted ones as they are. */
export function sealClearCells(keys: readonly SecretKey[], cells: SealedCells['privateCells']) {
  return 'sealedNumber' in cells ? cells : sealCells(keys, cells).privateCells;
}

export function openCells(keys: readonly SecretKey[], { privateCells }: SealedCells): DetailChanges {
  if (!('sealedNumber' in privateCells)) return privateCells;
  return isGivenUp(privateCells.sealedNumber) ? {} : JSON.parse(openNumber(keys, privateCells.sealedNumber));
}
