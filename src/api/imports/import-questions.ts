/** The questions of an import and their answers, as the API shows and takes them (IMP-7). */
import { z } from 'zod';
import { findAnswer } from '../../domain/imports/doubt.ts';
import type { Language } from '../../domain/text.ts';
import type { StoredImport } from '../../store/imports/imports.ts';
import { count, text } from '../fields.ts';

export const questions = z
  .array(
    z.strictObject({
      code: text,
      text,
      rows: count.nullable().meta({ description: 'The rows with this doubt. Null: the whole table.' }),
      options: z.array(z.strictObject({ value: text, label: text })),
      answer: text.nullable(),
      isPreset: z.boolean().meta({ description: 'The answer is the likely one, and nobody has given it.' }),
    }),
  )
  .meta({ description: 'Doubts that the file cannot settle, answered or not. A new check takes `answers`.' });

export const givenAnswers = z
  .record(z.string().regex(/^[A-Z][A-Z0-9_]{0,63}$/), z.string().max(64))
  .optional()
  .meta({
    description:
      'The value of an option, by the code of its question. Other answers stay; an empty value takes one back.',
  });

export function questionsView(
  { layout, choices }: StoredImport,
  language: Language,
): z.output<typeof questions> {
  const { answers = {} } = choices?.statements ?? {};
  return (layout?.questions ?? []).map((question) => ({
    code: question.code,
    text: question.text[language],
    rows: question.rows ?? null,
    options: question.options.map(({ value, label }) => ({ value, label: label[language] })),
    answer: findAnswer(question, answers),
    isPreset: answers[question.code] === undefined && findAnswer(question, answers) !== null,
  }));
}
