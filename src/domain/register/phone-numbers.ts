/** Finds the phone numbers in a cell (REG-16). The library's tables are large, so the console must not import this file. */
import { parsePhoneNumberFromString } from 'libphonenumber-js/max';

/** Digits and mask characters, with the separators that people write within a number. */
const RUN = /\+?[\d*](?:[ ().\p{Pd}]{0,3}(?:[\d*]|x{2,}))*/giu;
/** A shorter run belongs to a note, such as 2号院. */
const RUN_LENGTH_MIN = 7;
/** Release 0.6.0 accepted these. They include ranges that are newer than the library's tables. */
const DOMESTIC = /^(?:(?:\+|00)?86)?(1[3-9]\d{9}|0[1-9]\d{9,10})$/;
/** One or two digits after a number are a typing error. More are an extension, or the next number. */
const STRAY_DIGITS = /^(?!\.0+$)[ .\p{Pd}]\d{1,2}$/u;

/** The part of the text in which its first number stands. */
export function firstRunIn(text: string): string {
  const runs = text.normalize('NFKC').match(RUN) ?? [];
  return runs.find((run) => run.length >= RUN_LENGTH_MIN) ?? '';
}

/** @returns a Chinese number as it is dialled from another city, and a foreign number with + and its country code */
export const findPhoneNumber = (text: string): string | null => splitRun(firstRunIn(text))?.number ?? null;

/** The valid numbers, each once. */
function listPhoneNumbers(text: string): string[] {
  const numbers = new Set<string>();
  for (const run of text.normalize('NFKC').match(RUN) ?? [])
    for (let found = splitRun(run); found !== null; found = splitRun(found.rest.replace(/^\D+/, '')))
      numbers.add(found.number);
  return [...numbers];
}

/** The register has one phone number for an owner. @returns null if the note lacks none of the further numbers */
export function withFurtherPhones(note: string | null, phones: string): string | null {
  const further = listPhoneNumbers(phones)
    .slice(1)
    .filter((number) => !note?.includes(number));
  if (further.length === 0) return null;
  const added = `其他电话 / Other phone: ${further.join(' ')}`;
  return note === null ? added : `${note}; ${added}`;
}

function splitRun(run: string): { readonly number: string; readonly rest: string } | null {
  // A space may stand within a number or between two, so the number ends with the first group that makes it valid.
  for (const { 0: group, index } of run.matchAll(/\d+/g)) {
    const [start, rest] = [run.slice(0, index + group.length), run.slice(index + group.length)];
    if (/[*x]/i.test(start)) return null;
    // The library also takes an area code without its 0, and so would take a part of a mobile, ID or card number.
    if (!/^(\+|0|86|1[3-9])/.test(start)) continue;
    const number = readNumber(start.replace(/[^+\d]/g, ''));
    if (number !== null) return STRAY_DIGITS.test(rest) ? null : { number, rest };
  }
  return null;
}

function readNumber(digits: string): string | null {
  const parsed = parsePhoneNumberFromString(digits, 'CN');
  if (!parsed?.isValid()) return DOMESTIC.exec(digits)?.[1] ?? null;
  if (parsed.country !== 'CN') return parsed.number;
  return parsed.getType() === 'FIXED_LINE' ? `0${parsed.nationalNumber}` : parsed.nationalNumber;
}
