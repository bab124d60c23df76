/** The failure reasons that clerks have taught as final (RES-15). */
import { z } from 'zod';
import {
  forgetFinalReason,
  noSuchFinalReason,
  teachFinalReason,
} from '../../../actions/payments/results/final-reasons.ts';
import { BANK_REASON_LENGTH_MAX } from '../../../domain/text-lengths.ts';
import { listFinalReasons } from '../../../store/payments/results/final-reasons.ts';
import { visibleText } from '../../body-fields.ts';
import { id, namedSchema, text } from '../../fields.ts';
import { authorOf, reasonBody } from '../../reason-body.ts';
import { command, show } from '../../route.ts';

const finalReason = namedSchema('FinalReason', z.strictObject({ id, bankReason: text, createdBy: text }));

const showAll = show('GET /final-reasons', {
  id: 'listFinalReasons',
  summary: 'List the failure reasons that clerks have marked as final',
  publicIn: 'other',
  answer: namedSchema('FinalReasons', z.strictObject({ reasons: z.array(finalReason) })),
  read: async ({ store }) => ({ reasons: await listFinalReasons(store) }),
});

const add = command('POST /final-reasons', {
  id: 'addFinalReason',
  summary: 'Mark a failure reason as final, so that later failures with this reason are booked at once',
  role: 'clerk',
  publicIn: 'other',
  status: 201,
  body: reasonBody.extend({
    bankReason: visibleText(BANK_REASON_LENGTH_MAX).meta({
      description: 'The reason, in the bank’s words. Its digits are ignored, unless it is only a code.',
    }),
  }),
  answer: finalReason,
  run: ({ store }, { bankReason, reason }, call) =>
    teachFinalReason(store, bankReason, authorOf(call, reason)),
});

const remove = command('DELETE /final-reasons/{id}', {
  id: 'removeFinalReason',
  summary: 'Remove a final failure reason, so that later failures with this reason stay open again',
  role: 'clerk',
  publicIn: 'other',
  ids: { id: noSuchFinalReason },
  answer: finalReason,
  run: ({ store }, _body, call) => forgetFinalReason(store, call.path.id, authorOf(call)),
});

export const FINAL_REASON_ROUTES = [showAll, add, remove] as const;
