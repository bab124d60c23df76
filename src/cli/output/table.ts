/** Formats rows as a table in which each column is as wide as its widest cell. Pure functions. */
import { widthOf } from '../../domain/text-width.ts';

const GAP = '  ';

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

/** Cuts the text to a width in terminal columns. */
export function cutTo(text: string, width: number): string {
  let cut = '';
  for (const character of text) {
    if (widthOf(cut + character) > width) break;
    cut += character;
  }
  return cut;
}
