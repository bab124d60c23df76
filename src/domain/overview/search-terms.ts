/** Splits a text from the search box into the numbers, names and ids that it may contain. */
import { isId } from '../ids.ts';
import { plainDigits } from '../masked.ts';

/** The fields by which a search finds a station. */
export const MATCHED_BY = [
  'HOUSEHOLD_NAME',
  'PARTNER_STATION_NO',
  'PARTNER_STATION_ID',
  'PLATFORM_STATION_NO',
  'PLATFORM_STATION_ID',
  'FORMER_HOUSEHOLD_NAME',
  'FORMER_STATION_NO',
  'PAYMENT_REFERENCE',
  'PHONE_OR_ID_NUMBER',
  'CARD_NUMBER',
  'CARDHOLDER',
] as const;
export type MatchedBy = (typeof MATCHED_BY)[number];

export interface SearchTerms {
  readonly text: string;
  /** Words that may be a number (such as the station number `A-17`) or its beginning, in all their spellings. */
  readonly numbers: readonly string[];
  /** Words that may be the beginning or the end of a name, in their usual spellings. */
  readonly words: readonly string[];
  /** All parts of the text that may be a complete name. This is necessary because Chinese is written without spaces. */
  readonly names: readonly string[];
  /** Words that may be an id. */
  readonly ids: readonly string[];
}

const NAME_LENGTH_MIN = 2;
const NAME_LENGTH_MAX = 12;
const WORDS_MAX = 8;
const LETTER_AFTER_NON_LETTER = /(?<!\p{LC})\p{Ll}/gu;
const FIRST_LETTER_OF_WORD = /(?<!\S)\p{Ll}/gu;
const DASHES = /[\u2010-\u2015\u2212]/g;

export function searchTerms(typed: string): SearchTerms {
  const text = typed.trim();
  const words = unique([text, ...splitNumbers(text)]).slice(0, WORDS_MAX);
  return {
    text,
    numbers: unique(words.flatMap(spellingsOf)),
    words: unique(words.flatMap(nameSpellingsOf)),
    names: unique([text, ...substringsOf(text)].flatMap(nameSpellingsOf)),
    ids: unique(words.flatMap(spellingsOf)).filter((word) => isId(word)),
  };
}

/** Splits a pasted column or line of numbers and removes duplicates. */
export function splitNumbers(text: string): string[] {
  return unique(text.split(/[\s,;，；、"']+/u).filter((word) => word !== ''));
}

/**
 * How a typed number may be stored: as typed, and in capital or small letters. Chinese keyboards write wide letters and
 * digits, and some programs turn hyphens into dashes.
 */
export function spellingsOf(number: string): string[] {
  const plain = normalise(number);
  return unique([number, plain.toUpperCase(), plain.toLowerCase(), plain]);
}

/**
 * How a typed name may be stored: like a number, or in title case ("Ma Xiu-Lan", "Ma Xiu-lan"). The indexes of names
 * are case-sensitive, so each spelling is looked up; comparing with `LOWER()` would read the whole table (CON-5).
 */
function nameSpellingsOf(name: string): string[] {
  const lowerCase = normalise(name).toLowerCase();
  const capitalise = (initials: RegExp) => lowerCase.replace(initials, (letter) => letter.toUpperCase());
  return [...spellingsOf(name), capitalise(LETTER_AFTER_NON_LETTER), capitalise(FIRST_LETTER_OF_WORD)];
}

/** The spaces, dots and brackets that people write within a name. */
export const NAME_SEPARATORS = [...' \u00a0\u3000·.．•・･‧∙⋅●。()（）【】'];
const PREFIX_LENGTH_MAX = 5;

/**
 * A name without separators and case, and the prefixes by which an ordinary index finds all its spellings. A stored
 * name either begins with the same letters, or has a separator after one of them (REG-12).
 */
export function plainNameOf(typed: string): { letters: string; prefixes: string[] } {
  const letters = [...normalise(typed).toLowerCase()].filter((one) => !NAME_SEPARATORS.includes(one));
  const first = letters.slice(0, PREFIX_LENGTH_MAX);
  const separated = first
    .slice(1)
    .flatMap((_, at) =>
      unique(nameSpellingsOf(first.slice(0, at + 1).join(''))).flatMap((start) =>
        NAME_SEPARATORS.map((one) => start + one),
      ),
    );
  return { letters: letters.join(''), prefixes: [...unique(nameSpellingsOf(first.join(''))), ...separated] };
}

/** The parts of a text that may be a whole phone, ID or card number, also if it is typed in groups. */
export function longNumbersIn(typed: string): string[] {
  const text = normalise(typed);
  const found = [text, ...(text.match(/\d[\d -]+[\dx]/gi) ?? []), ...(text.match(/\d+x?/gi) ?? [])];
  return unique(found.map(plainDigits)).filter((one) => /\d{7}/.test(one));
}

function normalise(text: string): string {
  return text.normalize('NFKC').replace(DASHES, '-');
}

function substringsOf(text: string): string[] {
  const characters = [...text];
  const parts: string[] = [];
  for (let from = 0; from < characters.length; from++) {
    for (
      let length = NAME_LENGTH_MIN;
      length <= NAME_LENGTH_MAX && from + length <= characters.length;
      length++
    ) {
      parts.push(characters.slice(from, from + length).join(''));
    }
  }
  return parts;
}

function unique(texts: readonly string[]): string[] {
  return [...new Set(texts)];
}
