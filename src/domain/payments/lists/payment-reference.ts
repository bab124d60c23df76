/**
 * The reference of a line in a payment list, such as `RT7K2M9QX4B1ZD` (LST-2). It fits the free field of a bank's file,
 * and a spreadsheet never takes it for a number. It is random, so a mistyped reference names no other line, and a
 * restored database does not issue it again.
 */
import { randomBytes } from 'node:crypto';

/** 32 characters; I, L, O and U are left out, because people confuse them with others. */
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const RANDOM_LENGTH = 12;
const REFERENCE = new RegExp(`(?<![0-9A-Z])RT[${ALPHABET}]{${RANDOM_LENGTH}}(?![0-9A-Z])`, 'g');
const POSSIBLE_REFERENCE = new RegExp(`(?=(RT[${ALPHABET}]{${RANDOM_LENGTH}}))`, 'g');

export function newReference(): string {
  return `RT${Array.from(randomBytes(RANDOM_LENGTH), (byte) => ALPHABET[byte % ALPHABET.length]).join('')}`;
}

/** Finds references also inside a remark, and in lower case or full-width characters. */
export function findReferences(text: string): string[] {
  return text.normalize('NFKC').toUpperCase().match(REFERENCE) ?? [];
}

/** Also those that touch other letters or digits, because a bank may drop spaces. Only a known one of these counts. */
export function findPossibleReferences(text: string): string[] {
  return [...text.normalize('NFKC').toUpperCase().matchAll(POSSIBLE_REFERENCE)].map(([, found]) => found!);
}
