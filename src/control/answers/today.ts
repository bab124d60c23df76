/** The answer for the console's page "Today". */
import { z } from 'zod';
import { ATTENTION_CODES, LINKED_LISTS, RECEIVED_PARTS } from '../../domain/today.ts';
import {
  count,
  id,
  instant,
  money,
  month,
  namedSchema,
  partnerName,
  share,
  stageName,
  text,
} from './fields.ts';

const link = namedSchema(
  'ListLink',
  z.strictObject({ list: z.enum(LINKED_LISTS), filter: z.record(z.string(), z.string()) }).meta({
    description: 'The list behind a number: its path under /admin/api/v1 and its query parameters.',
    examples: [{ list: 'partner-bills', filter: { billYearMonth: '2026-10', part: 'NOT_VERIFIED' } }],
  }),
);

export const today = namedSchema(
  'Today',
  z.strictObject({
    month,
    asOf: instant,
    expected: share.meta({
      description:
        'received + missing. A missing bill counts with our own bill’s rent, else with the last rent that was sent.',
    }),
    missing: share,
    received: share.meta({ description: 'The sum of `parts`.' }),
    parts: z
      .array(z.strictObject({ code: z.enum(RECEIVED_PARTS), ...share.shape, link: link.nullable() }))
      .meta({
        description: 'Where the received rent is; each bill counts once, its rent may lie in two parts.',
      }),
    attention: z
      .array(z.strictObject({ code: z.enum(ATTENTION_CODES), count, amount: money.nullable(), link }))
      .meta({ description: 'What needs attention. Items with a count of zero are left out.' }),
    partners: z.array(
      namedSchema(
        'PartnerToday',
        z.strictObject({
          partnerOrgId: id,
          partnerName: partnerName.unwrap(),
          paused: z.boolean(),
          expected: share,
          received: share,
          missing: share,
          underWay: share.meta({ description: 'Pushed rows of the month that are still being processed.' }),
          failed: share.meta({
            description: 'Pushed rows of the month that were refused or failed and have not been replaced.',
          }),
          pushesWithExceptions: count.meta({
            description: 'Pushes with bills of the month that have rows which were refused or failed.',
          }),
        }),
      ),
    ),
    pausedStages: z.array(z.strictObject({ stage: stageName, updatedBy: text.nullable(), since: instant })),
  }),
);
