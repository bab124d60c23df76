/** Answers about inspection, retention and the audit. */
import { z } from 'zod';
import { SUBJECT_KINDS } from '../../domain/operation-subject.ts';
import { count, cursor, id, instant, listOf, month, namedSchema, pause, text } from './fields.ts';

const ruleText = z.strictObject({ title: text, looksFor: text, why: text, whatToDo: text });
const runFields = {
  runId: id,
  trigger: text,
  startedTime: instant,
  endedTime: instant.nullable(),
  scope: z.enum(['EVERYTHING', 'CHANGES']).meta({
    description:
      'What was inspected. A scheduled inspection checks everything once a night, and otherwise what has changed. Each one checks earlier findings again.',
  }),
  everythingTime: instant.nullable().meta({ description: 'When everything was last inspected.' }),
};

export const inspection = namedSchema(
  'Inspection',
  z.strictObject({
    ...runFields,
    checkedRules: count.meta({ description: 'How many of the `ruleCount` rules have been checked.' }),
    ruleCount: count,
    verdict: z.enum(['VERIFIED', 'NOT_VERIFIED']).nullable(),
    results: z.array(
      z.strictObject({
        code: text,
        outcome: z.enum(['OK', 'FINDINGS', 'BROKEN']),
        findingCount: count,
        tookMs: count,
        error: text.nullable(),
        rule: ruleText,
      }),
    ),
  }),
);

export const findings = namedSchema(
  'Findings',
  z.strictObject({
    run: z.strictObject(runFields).nullable(),
    items: z.array(
      z.strictObject({
        id,
        runId: id,
        ruleCode: text,
        targetType: text,
        targetId: text,
        detail: z.looseObject({}),
        createTime: instant,
        rule: ruleText.nullable(),
      }),
    ),
    nextCursor: cursor,
  }),
);

export const retention = namedSchema(
  'Retention',
  z.strictObject({
    paused: z.boolean(),
    updatedBy: text.nullable(),
    updateTime: instant.nullable(),
    pause: pause.nullable(),
    runningAt: text.nullable(),
  }),
);
export const pausedRetention = namedSchema('PausedRetention', z.strictObject({ paused: z.boolean() }));

export const operations = listOf(
  'Operations',
  namedSchema(
    'Operation',
    z.strictObject({
      id,
      actor: text,
      action: text,
      target: text,
      subject: z
        .strictObject({
          kind: namedSchema('SubjectKind', z.enum(SUBJECT_KINDS)),
          id: id.nullable(),
          name: text.nullable(),
        })
        .meta({ description: 'What the target is, with the id of its page and its name.' }),
      before: z.unknown(),
      after: z.unknown(),
      reason: text.nullable(),
      createTime: instant,
    }),
  ),
);

export const lockReleases = namedSchema(
  'BillLockReleases',
  z.strictObject({
    items: z.array(
      namedSchema(
        'BillLockRelease',
        z.strictObject({
          lockId: id,
          orderBillId: id.nullable(),
          paymentOrderId: id,
          orderNo: text.nullable(),
          billYearMonth: month,
          releaseReason: text.nullable(),
          releaseTime: instant.nullable(),
          releasedBy: text.nullable().meta({ description: 'A person, or the admin token. Null: not known.' }),
          automatic: z.boolean().meta({
            description:
              'True: the release followed from a submit by this person, for example because it failed.',
          }),
          note: text.nullable().meta({ description: 'The reason that the person gave.' }),
        }),
      ),
    ),
  }),
);
