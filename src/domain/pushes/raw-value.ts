/**
 * The values that a pushed field can have before it is checked. Numbers keep their text, because amounts are checked as
 * written (DEC-17).
 */
import { maskCardNumbers } from '../masked.ts';
import { sameText, type Text } from '../text.ts';

export class JsonNumber {
  /** Exactly as the partner wrote it, with sign and exponent. */
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

/** An object or array in place of a simple value. Of its content, only a few numbers are kept. */
export class NestedValue {
  readonly kind: 'object' | 'array';
  readonly #numbers = new Map<string, string>();
  constructor(kind: 'object' | 'array') {
    this.kind = kind;
  }

  /** The first number other than 0 under each path of field names (ING-15). */
  get numbers(): Map<string, string> {
    return this.#numbers;
  }
}

/** A field that occurs twice in the same object. Neither value is used. */
export class RepeatedValue {}

/** A cell of a table that the reader could not read, or found ambiguous. */
export class UnreadableCell {
  readonly text: string;
  /** Names the column and says what to change. */
  readonly message: Text;
  constructor(text: string, message: Text) {
    this.text = text;
    this.message = message;
  }
}

export type RawValue = string | boolean | null | JsonNumber | NestedValue | RepeatedValue | UnreadableCell;

/** The fields of one object by name. A Map, because a field name from outside must not reach an object's prototype. */
export type RawFields = ReadonlyMap<string, RawValue>;

export type RawField = readonly [name: string, value: RawValue];

const SHOWN_LENGTH_MAX = 40;

/** A short form of a received value for messages. */
export function showRaw(raw: RawValue | undefined): Text {
  if (raw === undefined) return { en: 'nothing', zh: '空' };
  if (raw instanceof JsonNumber || raw instanceof UnreadableCell) return sameText(shorten(raw.text));
  if (raw instanceof NestedValue)
    return raw.kind === 'object' ? { en: 'an object', zh: '对象' } : { en: 'an array', zh: '数组' };
  if (raw instanceof RepeatedValue) return { en: 'sent twice', zh: '重复的字段' };
  const text = typeof raw === 'string' ? JSON.stringify(raw.slice(0, SHOWN_LENGTH_MAX)) : String(raw);
  return sameText(shorten(text));
}

/** An invalid value in a form for the content hash. Equal values give equal JSON, and different types never do. */
export function hashableValue(raw: RawValue): unknown {
  if (raw instanceof JsonNumber) return { number: raw.text };
  if (raw instanceof NestedValue) return { nested: raw.kind };
  if (raw instanceof RepeatedValue) return { repeated: true };
  if (raw instanceof UnreadableCell) return raw.text;
  return raw;
}

/** A cell in the wrong column may have an account number (SEC-5). */
function shorten(received: string): string {
  const text = maskCardNumbers(received);
  return text.length <= SHOWN_LENGTH_MAX ? text : `${text.slice(0, SHOWN_LENGTH_MAX)}…`;
}
