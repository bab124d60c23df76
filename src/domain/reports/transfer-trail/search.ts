/** Reads what an auditor has typed or pasted as payment references and as a serial number (TRL-1). */
import { findPossibleReferences } from '../../payments/lists/payment-reference.ts';

/** Imports keep only the end of a longer serial number. */
const SERIAL_NO_LENGTH_MAX = 64;

export interface TrailSearch {
  readonly references: readonly string[];
  /** The spellings under which the serial number may be stored. */
  readonly serialNos: readonly string[];
}

export function readSearch(typed: string): TrailSearch {
  // A spreadsheet marks a long number as text with a leading apostrophe.
  const plain = typed
    .normalize('NFKC')
    .replace(/\p{Cf}/gu, '')
    .trim()
    .replace(/^'/, '');
  const compact = plain.replace(/\s/g, '');
  const spellings = [typed.trim(), plain, compact, compact.toUpperCase(), compact.toLowerCase()];
  return {
    references: [...new Set(findPossibleReferences(compact))],
    serialNos: [...new Set(spellings.map((one) => one.slice(-SERIAL_NO_LENGTH_MAX).toWellFormed()))].filter(
      Boolean,
    ),
  };
}
