/** Figures that tests have measured. They are printed, and the full run writes them to `test/test-full.md`. */

const figures: { readonly what: string; readonly figure: string }[] = [];

export function noteFigure(what: string, figure: string): void {
  figures.push({ what, figure });
}

export function printFigures(): void {
  for (const { what, figure } of figures) console.log(`Measured: ${what} → ${figure}`);
}
