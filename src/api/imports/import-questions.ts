/** The questions of an import and their answers, as the API shows and takes them (IMP-7). */
import { z } from 'zod';
import { answersToRemember } from '../../actions/imports/review/remembered-answers.ts';
import { showColumns, showQuestions } from '../../actions/imports/samples.ts';
import { type AskedQuestion, answerOf, findAnswer } from '../../domain/imports/doubt.ts';
import { OPTION_INPUTS, type QuestionOption } from '../../domain/imports/question.ts';
import { findItemAnswer, optionsOfItem } from '../../domain/imports/question-items.ts';
import { showMarks } from '../../domain/imports/text-marks.ts';
import { maskLongNumbers } from '../../domain/masked.ts';
import type { Language } from '../../domain/text.ts';
import type { ShownImport } from '../../store/imports/import-lists.ts';
import type { SecretKey } from '../../store/secret-box.ts';
import { count, id, money, text } from '../fields.ts';

export const questionOption = z.strictObject({
  value: text,
  label: text,
  takes: z.enum(OPTION_INPUTS).optional().meta({
    description:
      'The kind of value that this option takes. The answer then has the form `value:2026-11`, `value:2026-11-30`, or `value:suggested`.',
  }),
});

const item = z.strictObject({
  code: text.nullable().meta({
    description:
      'The key under which this item is answered. If the item is a cell value, only clerks get the key; others get null.',
  }),
  heading: text,
  value: text
    .nullable()
    .meta({ description: 'Masked unless the caller is a clerk. Null: the whole column.' }),
  samples: z.array(text).meta({
    description: 'For a whole column: values from it, the rarest first. Masked unless the caller is a clerk.',
  }),
  valueCount: count
    .nullable()
    .meta({ description: 'For a whole column of words: how many different values it has.' }),
  households: z
    .array(z.strictObject({ stationNo: text, householdName: text.nullable() }))
    .meta({ description: 'For a remark: the first of the roofs beside which it stands.' }),
  isGrave: z.boolean().meta({ description: 'It speaks of a sale, a death, an end, a stop or a dispute.' }),
  options: z.array(text).meta({ description: 'The values of the question’s options that this item takes.' }),
  rows: count,
  answer: text.nullable(),
  isRemembered: z.boolean(),
});

const question = z.strictObject({
  code: text,
  text,
  rows: count
    .nullable()
    .meta({ description: 'The rows to which the question applies. Null: the whole table.' }),
  options: z.array(questionOption),
  answer: text
    .nullable()
    .meta({ description: '`each`: all differences or items of the question have their own answers.' }),
  isPreset: z
    .boolean()
    .meta({ description: 'The likely answer was filled in automatically; no person has given it.' }),
  headings: z.array(text).optional().meta({ description: 'The columns that the question asks about.' }),
  items: z
    .array(item)
    .optional()
    .meta({ description: 'Columns and values that can be answered one by one.' }),
});

const differenceGroup = question.pick({ code: true, text: true, options: true }).extend({
  answer: text
    .nullable()
    .meta({ description: 'The answer for all differences of the group that have no answer of their own.' }),
  isRowByRow: z
    .boolean()
    .meta({ description: 'Each row must be answered separately; the group cannot be answered as a whole.' }),
  count,
  unanswered: count,
  remembered: count,
  effect: money.nullable(),
});

export const questionFields = {
  questions: z.array(question).meta({
    description:
      'Questions about ambiguous content of the file, answered or not. To answer them, check the import again with `answers`.',
  }),
  review: z
    .strictObject({
      groups: z.array(differenceGroup).meta({ description: 'The differences from the books, by question.' }),
      hasNewAnswers: z
        .boolean()
        .meta({ description: 'Starting the import saves new answers, even if no row is written.' }),
      waiting: count.meta({
        description:
          'After the import has ended: the stations, or the rows, that wait for an answer or a correction.',
      }),
      stoppedStations: count.meta({
        description: 'The stations that are not paid until their rows are imported or declined.',
      }),
      continuesImportId: id.nullable(),
    })
    .meta({ description: 'The differences from the books, and the rows that wait for an answer.' }),
};

export const givenAnswers = z
  .record(z.string().regex(/^[A-Z][A-Z0-9_]{0,63}$/), z.string().max(64))
  .optional()
  .meta({
    description:
      'The chosen option’s value, keyed by the code of its question, item or difference. Omitted answers are kept; an empty value clears an answer. An unknown code is refused.',
  });

export function optionView(
  { value, label, takes }: QuestionOption,
  language: Language,
): z.output<typeof questionOption> {
  return { value, label: label[language], ...(takes && { takes }) };
}

/** @param clerkKeys null unless the reader is a clerk */
export function questionsView(
  stored: ShownImport,
  language: Language,
  clerkKeys: readonly SecretKey[] | null,
): z.output<z.ZodObject<typeof questionFields>> {
  const { answers = {} } = stored.choices?.statements ?? {};
  const all = showQuestions(stored, clerkKeys);
  const columns = all.some(({ items }) => items) ? showColumns(stored, clerkKeys) : [];
  const wordsOf = (one: AskedQuestion) => ({
    code: one.code,
    // Release 0.6.0 stored the marks in the text.
    text: showMarks(one.text[language], language),
    options: one.options.map((option) => optionView(option, language)),
  });
  const itemsOf = (one: AskedQuestion) =>
    one.items?.map((own) => {
      const answer = findItemAnswer(one, own, answers);
      const column = own.value === null ? columns.find(({ heading }) => heading === own.heading) : undefined;
      return {
        heading: showMarks(own.heading, language),
        value: own.value && showMarks(own.value, language),
        rows: own.rows,
        // The code is a digest, with which a guessed value could be confirmed.
        code: own.value === null || clerkKeys !== null ? own.code : null,
        samples: [...(own.values ?? column?.samples ?? [])],
        valueCount: own.valueCount ?? null,
        households: [...(own.households ?? [])],
        isGrave: own.isGrave ?? false,
        options: optionsOfItem(one, own).map(({ value }) => value),
        answer,
        isRemembered: answer !== null && (own.remembered ?? stored.choices?.remembered[own.code]) === answer,
      };
    });
  const questions = all
    .filter(({ differences, rows }) => differences === undefined || differences.remembered !== rows)
    .map((one) => ({
      ...wordsOf(one),
      rows: one.rows ?? null,
      answer: answerOf(one, answers),
      isPreset: !one.differences && answers[one.code] === undefined && findAnswer(one, answers) !== null,
      headings: one.headings?.map((heading) => showMarks(maskLongNumbers(heading), language)),
      items: itemsOf(one),
    }));
  const groups = all
    .filter(({ differences }) => differences)
    .map((one) => ({
      ...wordsOf(one),
      ...one.differences!,
      answer: answers[one.code] || null,
      isRowByRow: one.isRowByRow ?? false,
      count: one.rows!,
      unanswered: one.openRows!,
    }));
  const hasNewAnswers =
    stored.layout?.settlesEarlier === true ||
    groups.some((one) => one.count > one.unanswered + one.remembered) ||
    questions.some(({ items = [] }) =>
      items.some(({ answer, isRemembered }) => answer !== null && !isRemembered),
    ) ||
    Object.keys(answersToRemember(stored)).length > 0;
  const continuesImportId = stored.choices?.continues?.importId ?? null;
  return {
    questions,
    review: {
      groups,
      hasNewAnswers,
      waiting: Number(stored.waitingCount),
      stoppedStations: Number(stored.stoppedCount),
      continuesImportId,
    },
  };
}
