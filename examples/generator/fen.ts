/** Money in whole fen (1/100 CNY). Whole numbers stay exact in files and in sums. */
export type Fen = number;

/** 1205 becomes `12.05`. */
export function yuan(fen: Fen): string {
  const digits = String(Math.abs(fen)).padStart(3, '0');
  return `${fen < 0 ? '-' : ''}${digits.slice(0, -2)}.${digits.slice(-2)}`;
}

export function yuanUnlessZero(fen: Fen): string | undefined {
  return fen === 0 ? undefined : yuan(fen);
}
