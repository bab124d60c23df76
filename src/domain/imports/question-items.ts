/** The items of a question about several columns and values (IMP-34). */
import { maskLongNumbers } from '../masked.ts';
import { sha256Hex } from '../sha256.ts';
import { findAnswer } from './doubt.ts';
import type { Answers, Question, QuestionItem } from './question.ts';

const SHOWN_LENGTH_MAX = 200;

export const itemCodeOf = (digest: string): string => `ITEM_${digest.slice(0, 20).toUpperCase()}`;

/** An item has the same code in every file. @param value null for the whole column */
export function itemOf(heading: string, value: string | null = null): QuestionItem {
  const texts = [heading, value].map((text) => text && maskLongNumbers(text));
  const key = JSON.stringify(
    texts.map((text) =>
      text
        ?.normalize('NFKC')
        .toLowerCase()
        .replace(/[\s\p{Cf}]/gu, ''),
    ),
  );
  return {
    code: itemCodeOf(sha256Hex(key)),
    heading: texts[0]!,
    value: texts[1]?.slice(0, SHOWN_LENGTH_MAX).toWellFormed() ?? null,
  };
}

/** The item's own answer, which may be a remembered one, or else that of its question. */
export function findItemAnswer(
  question: Question,
  { code }: QuestionItem,
  answers: Answers = {},
): string | null {
  return (
    question.options.find(({ value }) => value === answers[code])?.value ?? findAnswer(question, answers)
  );
}

export function answersAboutItems(all: Readonly<Record<string, string | null>> = {}): Answers {
  const own = Object.entries(all).filter(([code]) => /^ITEM_[0-9A-F]{20}$/.test(code));
  return Object.fromEntries(own.map(([code, answer]) => [code, answer ?? '']));
}
