/** Compares today's receipts with a release's, and reads the list of differences that have a reason. */
import { readFileSync } from 'node:fs';
import { LIKELY, type Receipts } from './receipts-file.ts';

/**
 * @param recorded the receipts of all releases, by commit
 * @returns a line for each row that differs, in the form of `differences.txt`
 */
export function findDifferences(
  commit: string,
  recorded: ReadonlyMap<string, Receipts>,
  present: Receipts,
): string[] {
  return [...recorded.get(commit)!].flatMap(([name, before]) => {
    const after = present.get(name) ?? [];
    const isRecorded = (at: number) =>
      [...recorded.values()].some((one) => one.get(name.replace(LIKELY, ''))?.[at] === after[at]);
    return Array.from({ length: Math.max(before.length, after.length) }, (_, at) => at)
      .filter((at) => before[at] !== after[at])
      .map((at) => `${commit} ${name} [${at + 1}]: ${describeChange(before[at], after[at], isRecorded(at))}`);
  });
}

/** @param isRecorded another release's receipt has today's values already, so they are not repeated */
function describeChange(before = 'no row', after = 'no row', isRecorded = false): string {
  const partsOf = (row: string) => row.split(/ (?=\w+=)/);
  const [old, now] = [partsOf(before), partsOf(after)];
  if (old[0] !== now[0]) return `${old[0]} -> ${isRecorded ? now[0] : after}`;
  const only = (own: string[], other: string[]) => own.filter((part) => !other.includes(part)).join(' ');
  return `${only(old, now) || 'nothing'} -> ${only(now, old) || 'nothing'}`;
}

/** Each paragraph of the file is a reason, in lines that begin with `#`, and the differences that it explains. */
export function readExplainedDifferences(): string[] {
  const text = readFileSync(new URL('differences.txt', import.meta.url), 'utf8');
  return text
    .trim()
    .split('\n\n')
    .flatMap((paragraph) => {
      if (!/^# \S/.test(paragraph)) throw new Error(`These differences have no reason:\n${paragraph}`);
      return paragraph.split('\n').filter((line) => !line.startsWith('#'));
    });
}
