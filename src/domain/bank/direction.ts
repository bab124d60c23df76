/** The words with which banks mark money in and money out (REC-1). */

const OUT = /^(借[方记]?|往账|支[出取]?|付[出款方]?|[转汇]出|出账?|取款?|dr?|debit|out)$/i;
const IN = /^(贷[方记]?|来账|收[入款方]?|[转汇存]入|[入进]账?|存款?|cr?|credit|in|\+)$/i;

export const isPlus = (word: string | null): boolean => /^[+＋]$/.test(word ?? '');
export const isMinus = (word: string | null): boolean => /^[-－−]$/.test(word ?? '');

/**
 * @param hasPlus the column has a plus sign in some row. Otherwise a dash may only fill an empty cell.
 * @returns null for a word that is not known. Banks give 0, 1 and 2 different meanings.
 */
export function readDirection(word: string | null, hasPlus: boolean): 1n | -1n | null {
  if (isMinus(word)) return hasPlus ? -1n : null;
  const meanings = new Set(
    (word ?? '')
      .normalize('NFKC')
      .replace(/\s/g, '')
      .split(/[/()]|(?<=.)[-:]/)
      .flatMap((part) => (OUT.test(part) ? -1n : IN.test(part) ? 1n : [])),
  );
  return meanings.size === 1 ? ([...meanings][0] as 1n | -1n) : null;
}
