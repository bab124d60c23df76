/** Figures that tests have measured. The full run prints them. */
import { FULL_RUN } from './full-run.ts';

const figures: { readonly what: string; readonly figure: string }[] = [];

export function noteFigure(what: string, figure: string): void {
  figures.push({ what, figure });
}

export function printFigures(): void {
  if (!FULL_RUN && process.env.ROOFTALLY_TEST_FIGURES !== '1') return;
  for (const { what, figure } of figures) console.log(`Measured: ${what} → ${figure}`);
}
