/** The error of a task: a code with values, from which its text is made in each language (ENG-22). */
import { RELEASE_REASON_WORDS } from '../ledger/bill-words.ts';
import { REASON_AGAINST_WORDS } from '../payments/payment-words.ts';
import { isText, joinTexts, type Language, sameText, type Text } from '../text.ts';
import type { Words } from '../words.ts';
import { TASK_TEXTS } from './task-error-words.ts';

/** The sizes of the columns for an error's code and English text. */
const CODE_LENGTH_MAX = 40;
const TEXT_LENGTH_MAX = 1000;

export type TextKey = keyof typeof TASK_TEXTS;
type Value = string | number | Text | CodedText | readonly CodedText[];
type NamesIn<T> = T extends `${string}{${infer Name}}${infer Rest}` ? Name | NamesIn<Rest> : never;
export type ValuesOf<Key extends TextKey> = Readonly<Record<NamesIn<(typeof TASK_TEXTS)[Key][0]>, Value>>;

/** The stored form of a text. Another release may have written it, so its key may be unknown. */
export interface CodedText {
  readonly key: string;
  readonly values: Readonly<Record<string, Value>>;
}

export interface TaskError {
  readonly code: string;
  readonly text: Text;
  /** Missing if the text is not ours, such as a library's error or an operator's reason. */
  readonly coded?: CodedText | undefined;
}

export function codedText<Key extends TextKey>(key: Key, values: ValuesOf<Key>): CodedText {
  // MySQL refuses JSON with half a character.
  const storable = (value: Value) => (typeof value === 'string' ? cut(value).toWellFormed() : value);
  return {
    key,
    values: Object.fromEntries(Object.entries<Value>(values).map(([name, v]) => [name, storable(v)])),
  };
}

export function taskError<Key extends TextKey>(key: Key, values: ValuesOf<Key>): TaskError {
  const coded = codedText(key, values);
  return { code: key.split('.')[0]!, text: textOfValue(coded), coded };
}

/** The values for the three columns of an error. */
export function storedError(error: TaskError | null | undefined) {
  return {
    errorCode: error?.code.slice(0, CODE_LENGTH_MAX) ?? null,
    errorMessage: error ? cut(error.text.en) : null,
    errorValues: error?.coded ?? null,
  };
}

/**
 * The text of a stored error. The values count only if they give the stored English text: earlier releases, and the
 * statements that clear an error, change that text and leave the values.
 */
export function errorTextIn(
  language: Language,
  english: string | null,
  coded: CodedText | null,
): string | null {
  if (english === null || coded === null) return english;
  const text = textOfValue(coded);
  return cut(text.en) === english ? cut(text[language]) : english;
}

const cut = (text: string) => text.slice(0, TEXT_LENGTH_MAX);
const REASON_WORDS: Words = { ...REASON_AGAINST_WORDS, ...RELEASE_REASON_WORDS };

function textOfValue(value: Value | undefined): Text {
  if (typeof value !== 'object' || value === null) return sameText(String(value));
  if (isText(value)) return value;
  if (!('key' in value)) return joinTexts(Array.from(value, textOfValue));
  const [en = '', zh = ''] = TASK_TEXTS[value.key as TextKey] ?? [];
  const fill = (sentence: string, language: Language) =>
    sentence.replace(
      /\{(\w+)\}/g,
      (_, name: string) => (name === 'reason' ? textOfReason : textOfValue)(value.values[name])[language],
    );
  return { en: fill(en, 'en'), zh: fill(zh, 'zh') };
}

/** A reason may name a payment order after a colon. The English text keeps the code, because it must equal the stored text. */
function textOfReason(value: Value | undefined): Text {
  const [code = '', orderId] = String(value).split(':');
  const word = REASON_WORDS[code]?.zh ?? code;
  return { en: String(value), zh: orderId === undefined ? word : `${word}（${orderId}）` };
}
