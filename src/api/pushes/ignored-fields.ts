/** The fields that a push has ignored, and the question whether they affect the amount to pay (ING-15, VER-34). */
import { z } from 'zod';
import { answerFields } from '../../actions/ledger/answer-fields.ts';
import { FIELD_ANSWERS } from '../../domain/pushes/field-answers.ts';
import { FIELD_NAME_LENGTH_MAX, IGNORED_FIELDS_MAX, isAsked } from '../../domain/pushes/ignored-fields.ts';
import { ignoredFieldSchema } from '../../partner-api/reply-schemas.ts';
import type { Db } from '../../store/db.ts';
import { isoInstant } from '../../store/instant.ts';
import {
  listOpenFieldQuestions,
  readFieldAnswers,
  readIgnoredFieldsOf,
} from '../../store/pushes/ignored-fields.ts';
import type { PushRow } from '../../store/pushes/pushes.ts';
import type { Operator } from '../access/signed-in.ts';
import { count, namedSchema, text } from '../fields.ts';
import { counted, type InboxSource, subjectOf } from '../overview/inbox/source.ts';
import { malformedBody } from '../read-body.ts';
import { authorOf, reasonForAudit } from '../reason-body.ts';
import { command } from '../route.ts';
import { getAnyPush, noSuchPush } from './any-push.ts';

const INBOX_LINES_MAX = 100;
const fieldAnswer = namedSchema('FieldAnswer', z.enum(FIELD_ANSWERS));

export const ignoredField = namedSchema(
  'IgnoredField',
  z.strictObject({
    ...ignoredFieldSchema.shape,
    billCount: count.meta({
      description: 'The accepted bills that have a number other than 0 in the field.',
    }),
    examples: z
      .array(text)
      .meta({ description: 'Up to three of these numbers that look like amounts. Only a clerk gets them.' }),
    isAsked: z.boolean().meta({ description: 'Whether the field can be answered with this push.' }),
    answer: fieldAnswer.nullable().meta({ description: 'The present answer for this partner and field.' }),
  }),
);

export async function readAnsweredFields(
  db: Db,
  partnerOrgId: string,
  push: PushRow,
  operator: Operator,
): Promise<z.infer<typeof ignoredField>[]> {
  const fields = await readIgnoredFieldsOf(db, push);
  const answers = await readFieldAnswers(
    db,
    partnerOrgId,
    fields.map(({ name }) => name),
  );
  return fields.map((field) => ({
    ...field,
    examples: operator.roles.includes('clerk') ? [...field.examples] : [],
    isAsked: isAsked(field),
    answer: answers.get(field.name) ?? null,
  }));
}

export const answerIgnoredFields = command('POST /pushes/{pushId}/field-answers', {
  id: 'answerIgnoredFields',
  summary:
    'Say whether ignored fields of a push affect the amount; the answers hold for all pushes of its partner',
  role: 'clerk',
  publicIn: 'other',
  takesLong: true,
  ids: { pushId: noSuchPush },
  body: z.strictObject({
    answers: z
      .array(
        z.strictObject({
          // The limit is in characters, and a character may have two code units.
          name: z.string().max(2 * FIELD_NAME_LENGTH_MAX),
          answer: fieldAnswer,
          replaces: fieldAnswer
            .optional()
            .meta({ description: 'Needed to change an answer: the present one.' }),
        }),
      )
      .min(1)
      .max(IGNORED_FIELDS_MAX),
    reason: reasonForAudit.optional(),
  }),
  answer: namedSchema(
    'AnsweredFields',
    z.strictObject({ releasedBills: count.meta({ description: 'Unverified bills that no longer wait.' }) }),
  ),
  async run({ store }, { answers, reason }, call) {
    if (new Set(answers.map(({ name }) => name)).size < answers.length)
      throw malformedBody([{ pointer: '/answers', message: { en: 'names a field twice', zh: '字段重复' } }]);
    const { push, owner } = await getAnyPush(store, call.path.pushId);
    const asked = { partnerOrgId: owner.partnerOrgId, pushId: push.pushId };
    return { releasedBills: await answerFields(store, asked, answers, authorOf(call, reason)) };
  },
});

export const FIELDS_UNANSWERED: InboxSource = {
  code: 'PUSHED_FIELDS_UNANSWERED',
  actor: 'CLERK',
  words: counted(
    'unread field',
    'with numbers in a push: say whether the amount to pay is affected',
    '个报送字段有数字但未读取，请回答是否影响金额',
  ),
  read: async ({ store }) =>
    (await listOpenFieldQuestions(store, INBOX_LINES_MAX)).map((one) => ({
      count: Number(one.fields),
      since: isoInstant(one.acceptedAt),
      subject: subjectOf(one.partnerName),
      to: `/pushes/${one.pushId}`,
    })),
};
