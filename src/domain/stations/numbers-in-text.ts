/** Finds the parts of a text that may be station numbers, as in 注：鲁A-017户主已故 (IMP-68). */

const RUN = /[0-9A-Za-z][\w./#-]*/g;
const HAN_BEFORE_MAX = 8;
const HAN_AFTER_MAX = 2;
const TEXT_LENGTH_MAX = 2_000;
/** A text with such a word or mark may speak of more roofs than it names. */
const MEANS_MORE = /[等至到~—–…]|其[他它余]|所有|[全各][部体村户]|以[上下]|\b(to|all|other)\b/i;

/** Chinese has no spaces, so each run with a digit also counts with the characters before and after it. */
export function listNumbersIn(written: string): string[] {
  const text = written.slice(0, TEXT_LENGTH_MAX).normalize('NFKC');
  const numbers = [...text.matchAll(RUN)].flatMap(({ 0: run, index }) => {
    if (!/\d/.test(run)) return [];
    const before = /\p{sc=Han}*-?$/u.exec(text.slice(Math.max(0, index - HAN_BEFORE_MAX), index))![0];
    const after = /^\p{sc=Han}*/u.exec(text.slice(index + run.length).slice(0, HAN_AFTER_MAX))![0];
    const starts = Array.from({ length: before.length + 1 }, (_, at) => before.slice(at) + run);
    const ends = Array.from({ length: after.length + 1 }, (_, at) => after.slice(0, at));
    const whole = starts.flatMap((start) => ends.map((end) => (start + end).replace(/[./#-]+$/, '')));
    return [...whole, ...run.split('/')];
  });
  return [...new Set(numbers)].filter((number) => number.isWellFormed());
}

/** A short number without letters may as well be a month, a year or an amount. */
export const namesOnly = (text: string, numbers: readonly string[]): boolean =>
  numbers.every((number) => !/^\d{1,5}$/.test(number)) && !MEANS_MORE.test(text);
