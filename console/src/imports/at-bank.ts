/** The API refuses a row that the bank is still processing. Nobody has to correct it, so the console shows it apart. */
import type { Import } from '../api/client.ts';

export const isAtBank = ({ code }: { readonly code: string | null }) => code === 'RESULT_PENDING';

/** The number of rows by outcome. `REFUSED` leaves out the rows that are at the bank. */
export function countRows({ rows, refusals }: Import) {
  const atBank = refusals.find(isAtBank)?.rows ?? 0;
  return { ...rows, REFUSED: rows.REFUSED - atBank, atBank };
}
