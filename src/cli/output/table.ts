/** Formats rows as a table in which each column is as wide as its widest cell. Pure functions. */
import { createRequire } from 'node:module';

const GAP = '  ';

const require = createRequire(import.meta.url);

/** Loading `string-width` would slow the start of a short command by a third, so it waits for a text that needs it. */
function widthOf(text: string): number {
  if (/^[ -~]*$/.test(text)) return text.length;
  return (require('string-width') as typeof import('string-width')).default(text);
}

export function table(head: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const widths = head.map((title, column) =>
    Math.max(widthOf(title), ...rows.map((row) => widthOf(row[column] ?? ''))),
  );
  const line = (cells: readonly string[]) =>
    cells
      .map((cell, column) => padEnd(cell, widths[column]!))
      .join(GAP)
      .trimEnd();
  return [line(head), ...rows.map(line)];
}

/** Pads the text to a width in terminal columns. */
export function padEnd(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - widthOf(text)));
}
