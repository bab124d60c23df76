/** Formats rows as a table in which each column is as wide as its widest cell. Pure functions. */
import stringWidth from 'string-width';

const GAP = '  ';

export function table(head: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const widths = head.map((title, column) =>
    Math.max(stringWidth(title), ...rows.map((row) => stringWidth(row[column] ?? ''))),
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
  return text + ' '.repeat(Math.max(0, width - stringWidth(text)));
}
