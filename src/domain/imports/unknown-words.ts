/** Asks once for each word or code of a column that has no known meaning (IMP-15). */
import { maskLongNumbers } from '../masked.ts';
import { sha256Hex } from '../sha256.ts';
import type { Doubt } from './doubt.ts';
import type { ImportChoices } from './import.ts';
import { type Answers, isAboutWord, type Question } from './question.ts';

/** A column with more unknown values holds something else, such as names. Its further values cannot be answered. */
const QUESTIONS_MAX = 30;
const TOO_MANY_TEXT = {
  en: 'A column has too many unknown values to ask about each. Assign another column, or correct the file.',
  zh: '某列中无法识别的内容过多，不能逐一询问。请改选其他列，或更正文件。',
};
const TOO_MANY: Question = { code: 'TOO_MANY_WORDS', text: TOO_MANY_TEXT, options: [] };
/** Banks disagree about the meaning of `0`, `1` or `S`. */
const BANKS_CODE = /^[^\p{L}]*([a-z]{1,3}[^\p{L}]*)?$/u;

/** The answer to a question with such a code is remembered with the columns. */
export const wordCodeOf = (key: string): string => `WORD_${sha256Hex(key).slice(0, 12).toUpperCase()}`;

/** The answers that are remembered with the columns. */
export function answersAboutWords(all: Readonly<Record<string, unknown>> = {}): Answers {
  const own = Object.keys(all).filter(isAboutWord);
  return Object.fromEntries(own.map((code) => [code, String(all[code])]));
}

/** The answers of an import, without those that it only took over from earlier files. */
export function withoutRecalledWords({ remembered, statements: { answers = {} } }: ImportChoices): Answers {
  const recalled = answersAboutWords(remembered);
  return Object.fromEntries(Object.entries(answers).filter(([code, answer]) => recalled[code] !== answer));
}

/** For one file. A word has the same question in every file, and a code in every file with the same headings. */
export function askingAboutWords(
  columns: readonly { readonly heading: string }[],
  options: Question['options'],
  refusalCode: string,
  likelyOf?: (word: string) => string | undefined,
): (columnAt: number, value: string) => Doubt {
  const headings = columns.map(({ heading }) => heading);
  const asked = new Map<string, Question>();
  return (columnAt, value) => {
    const shown = maskLongNumbers(value).slice(0, 200).toWellFormed();
    const word = shown.toLowerCase().replace(/[\s\p{Cf}]/gu, '');
    const key = JSON.stringify(BANKS_CODE.test(word.normalize('NFKC')) ? [word, columnAt, headings] : word);
    const text = {
      en: `What does “${shown}” in the column “${headings[columnAt]}” mean? The answer is remembered for later files.`,
      zh: `“${headings[columnAt]}”列中的“${shown}”是什么意思？以后导入时会沿用此回答。`,
    };
    if (!asked.has(key) && asked.size < QUESTIONS_MAX)
      asked.set(key, {
        code: wordCodeOf(key),
        text,
        options,
        ...(likelyOf && { likely: likelyOf(word) }),
      });
    const finding = { en: `The meaning of “${shown}” is not known.`, zh: `无法识别“${shown}”。` };
    return { question: asked.get(key) ?? TOO_MANY, finding, refusalCode };
  };
}
