/**
 * The API also refuses rows that nobody has to correct: those that the bank is still processing, and those that an import
 * had not reached when it was stopped and undone. It counts rows that an answer leaves out as unchanged.
 * The console shows all these apart.
 */
import type { Import } from '../api/client.ts';

type Coded = { readonly code: string | null };

export const isAtBank = ({ code }: Coded) => code === 'RESULT_PENDING';
export const isNotReached = ({ code }: Coded) => code === 'STOPPED';
export const isLeftOut = ({ code }: Coded) => code === 'LEFT_OUT';

/** The number of rows by outcome. `REFUSED` has only those with a fault, and a bill with equal figures is unchanged. */
export function countRows({ rows, refusals, leftOutRows: leftOut, equalRows: { all: equal } }: Import) {
  const atBank = refusals.find(isAtBank)?.rows ?? 0;
  const notReached = refusals.find(isNotReached)?.rows ?? 0;
  return {
    ...rows,
    CHANGED: rows.CHANGED - equal,
    UNCHANGED: rows.UNCHANGED + equal - leftOut,
    REFUSED: rows.REFUSED - atBank - notReached,
    atBank,
    notReached,
    leftOut,
  };
}
