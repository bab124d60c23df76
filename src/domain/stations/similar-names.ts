/** Which station numbers and company names are so similar that they may mean the same (IMP-11). */
import type { Text } from '../text.ts';

/** Equal for numbers that differ only in case, width, or the zeros before a group of digits. */
export function numberKey(stationNo: string): string {
  return stationNo
    .normalize('NFKC')
    .toUpperCase()
    .replace(/(?<!\d)0+(?=\d)/g, '');
}

export function companyKey(name: string): string {
  return name
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[\s\p{Cf}\p{Ps}\p{Pe}<>]/gu, '');
}

const ZEROS_MAX = 12;
const SPELLINGS_MAX = 600;

/** Each letter doubles the spellings. */
const LETTERS_MAX = 8;

/** Whether `spellingsOf` has every mix of capital and small letters. */
export function hasFewLetters(stationNo: string): boolean {
  return stationNo.normalize('NFKC').replace(/[^a-z]/gi, '').length <= LETTERS_MAX;
}

function casesOf([first = '', ...rest]: Iterable<string>): string[] {
  const ends = rest.length === 0 ? [''] : casesOf(rest);
  const forms = /[a-z]/i.test(first) ? [first.toUpperCase(), first.toLowerCase()] : [first];
  return forms.flatMap((form) => ends.map((end) => form + end));
}

/** The usual spellings with the same key, for a look-up by index. Of a number with many parts, only the last ones vary. */
export function spellingsOf(stationNo: string): string[] {
  const plain = stationNo.normalize('NFKC');
  let spellings = [''];
  for (const part of (plain.match(/\d+|[a-z]+|[^\da-z]+/gi) ?? []).reverse()) {
    const forms = [...new Set([part, ...formsOf(part)])];
    const chosen = spellings.length * forms.length > SPELLINGS_MAX ? [part] : forms;
    spellings = spellings.flatMap((end) => chosen.map((form) => form + end));
  }
  const wide = plain.replace(/[!-~]/g, (one) => String.fromCharCode(one.charCodeAt(0) + 0xfee0));
  const cases = hasFewLetters(plain) ? casesOf(plain) : [plain.toUpperCase(), plain.toLowerCase()];
  return [...new Set([...spellings, ...cases, wide, wide.toUpperCase()])];
}

function formsOf(part: string): string[] {
  const key = numberKey(part);
  if (/^\d/.test(part)) return Array.from({ length: ZEROS_MAX + 1 }, (_, zeros) => '0'.repeat(zeros) + key);
  return [key, key.toLowerCase(), key.slice(0, 1) + key.slice(1).toLowerCase()];
}

export function similarStationExists(stationNo: string): Text {
  return {
    en:
      `The station ${stationNo} exists already. Its number differs only in leading zeros, letter case ` +
      'or full-width characters. A second station for the same roof could be paid twice.',
    zh: `已有电站 ${stationNo}，站号仅前导零、大小写或全半角不同。同一屋顶重复建站可能导致重复付款。`,
  };
}
