/**
 * The text form of receipts. The name of an upload is followed by an indented line for each row, question and warning, or by ` == ` and the name
 * of an earlier upload with the same receipt.
 */

/** A line for each row of the file, by the name of the upload. */
export type Receipts = ReadonlyMap<string, readonly string[]>;

export const RECEIPTS = new URL('receipts.txt', import.meta.url);
/** Ends the name of an upload with `answers=likely`. */
export const LIKELY = ' (likely)';
const SAME_AS = ' == ';

export function formatReceipts(receipts: Receipts): string {
  const firstNames = new Map<string, string>();
  let text = '';
  for (const [name, rows] of receipts) {
    const lines = rows.map((row) => `  ${row}\n`).join('');
    const first = firstNames.get(lines);
    // A refusal is shorter and clearer than a reference to it.
    if (first === undefined && lines.includes('=')) firstNames.set(lines, name);
    text += first === undefined ? `${name}\n${lines}` : `${name}${SAME_AS}${first}\n`;
  }
  return text;
}

export function parseReceipts(text: string): Receipts {
  const receipts = new Map<string, readonly string[]>();
  for (const entry of text.trim().split(/\n(?! )/)) {
    const [title, ...rows] = entry.split('\n  ');
    const [name, first] = title!.split(SAME_AS);
    receipts.set(name!, first === undefined ? rows : receipts.get(first)!);
  }
  return receipts;
}
