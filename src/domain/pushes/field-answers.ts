/** A clerk's answers to the question whether an ignored field of a push affects the amount to pay (VER-34). */
import type { Words } from '../words.ts';

export const FIELD_ANSWERS = ['HARMLESS', 'AFFECTS_AMOUNT'] as const;
export type FieldAnswer = (typeof FIELD_ANSWERS)[number];

export const FIELD_ANSWER_WORDS: Words<FieldAnswer> = {
  HARMLESS: { en: 'Does not affect the amount', zh: '不影响金额' },
  AFFECTS_AMOUNT: { en: 'Affects the amount', zh: '影响金额' },
};
