/**
 * Why a pushed bill was refused: a reason code, a JSON pointer to the field, and a sentence that says what to change
 * (ING-3).
 */

import type { Language, Text } from '../text.ts';
import { Place } from './place.ts';

/** In their order of precedence: a bill is refused with the first reason that applies (DEC-16). */
export const REFUSAL_REASONS = [
  'INVALID_FIELD',
  'UNKNOWN_STATION',
  'DUPLICATE_IN_PUSH',
  'PAYMENT_LOCKED',
  'PAYMENT_CHECK_UNAVAILABLE',
] as const;
export type RefusalReason = (typeof REFUSAL_REASONS)[number];

export interface Refusal {
  readonly reason: RefusalReason;
  /** JSON pointer (RFC 6901) into the request body; at most 200 characters. */
  readonly pointer: string;
  /** At most 500 characters in each language. */
  readonly message: Text;
}

/** fastjson writes `{"$ref": "…"}` in place of an object or a list that it has written before. */
export const REFERENCE = '$ref';
export const REFERENCE_TEXT: Text = {
  en: 'Send the value itself instead of the reference "$ref". In fastjson, set DisableCircularReferenceDetect.',
  zh: '请发送完整内容，不要使用引用 "$ref"。使用 fastjson 时，请设置 DisableCircularReferenceDetect。',
};

export const POINTER_LENGTH_MAX = 200;
export const REFUSAL_TEXT_LENGTH_MAX = 500;

/**
 * Shortens texts to the length of their columns, so that a repeated request gets exactly the same text from the
 * database.
 */
export function refusal(reason: RefusalReason, pointer: string, message: Text): Refusal {
  const { en, zh } = message;
  return {
    reason,
    pointer: fitPointer(pointer),
    message: { en: cut(en, REFUSAL_TEXT_LENGTH_MAX), zh: cut(zh, REFUSAL_TEXT_LENGTH_MAX) },
  };
}

/** The message of a refused row as it is stored; null for an accepted row. */
export interface StoredRefusalText {
  readonly message: string | null;
  /** Also null if the row was stored before messages had a Chinese text. Then the English text is shown. */
  readonly messageZh: string | null;
}

export function refusalTextIn(language: Language, { message, messageZh }: StoredRefusalText): string | null {
  return language === 'zh' ? (messageZh ?? message) : message;
}

/** The place of a refused bill, and the funnel stage that it did not reach (DEC-16, COV-1). */
export function placeOfRefusal(reason: RefusalReason): { place: Place; leftAt: 'valid' | 'unlocked' } {
  return reason === 'PAYMENT_LOCKED' || reason === 'PAYMENT_CHECK_UNAVAILABLE'
    ? { place: Place.LOCKED, leftAt: 'unlocked' }
    : { place: Place.INVALID, leftAt: 'valid' };
}

/** Appends one step to a JSON pointer (RFC 6901). */
export function pointerTo(parent: string, step: string | number): string {
  return `${parent}/${String(step).replaceAll('~', '~0').replaceAll('/', '~1')}`;
}

/** A pointer that is too long or not valid Unicode is replaced by that of a parent. A cut pointer would be wrong. */
function fitPointer(pointer: string): string {
  let fitting = pointer.isWellFormed() ? pointer : pointer.slice(0, pointer.lastIndexOf('/'));
  while (lengthOf(fitting) > POINTER_LENGTH_MAX) fitting = fitting.slice(0, fitting.lastIndexOf('/'));
  return fitting;
}

function cut(text: string, lengthMax: number): string {
  const wellFormed = text.toWellFormed();
  return lengthOf(wellFormed) <= lengthMax
    ? wellFormed
    : `${[...wellFormed].slice(0, lengthMax - 1).join('')}…`;
}

/** The length in code points, as the database counts characters. */
export function lengthOf(text: string): number {
  let surrogatePairs = 0;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    if (unit >= 0xd800 && unit <= 0xdbff && at + 1 < text.length) {
      const next = text.charCodeAt(at + 1);
      if (next >= 0xdc00 && next <= 0xdfff) surrogatePairs += 1;
    }
  }
  return text.length - surrogatePairs;
}
