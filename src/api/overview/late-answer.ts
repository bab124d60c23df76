/** The answer to a request that got 202 because it took long (CON-67). */
import { z } from 'zod';
import { type LateAnswer, NO_ANSWER } from '../../domain/no-answer.ts';
import { RefusedError, unavailable } from '../../errors/errors.ts';
import { namedSchema, text } from '../fields.ts';
import { lateAnswerKey } from '../late-answers.ts';
import { show } from '../route.ts';

export const showLateAnswer = show('GET /late-answers/{id}', {
  id: 'showLateAnswer',
  summary: 'Show the progress or the response of a request that you sent with `Prefer: respond-async`',
  duties: ['platform', 'approval', 'treasury'],
  needs: 'leases',
  answer: namedSchema(
    'LateAnswer',
    z.strictObject({
      id: text,
      progress: z.number().nullable().meta({ description: 'From 0 to 1. Null: unknown.' }),
      ended: z.strictObject({ status: z.int(), body: z.unknown() }).nullable().meta({
        description:
          'The response that the request would have received synchronously. For a file, `body` has its `headers`, and its bytes as `base64`. It is kept for a minute. Null: the request is still running, so ask again.',
      }),
    }),
  ),
  async read({ leases: { redis, prefix } }, { path, operator }) {
    const kept = await redis.get(lateAnswerKey(prefix, operator, path.id)).catch((cause: unknown) => {
      throw unavailable('REDIS_AWAY', NO_ANSWER, cause);
    });
    if (kept === null) throw new RefusedError('not-found', 'NO_SUCH_ANSWER', NO_ANSWER);
    return JSON.parse(kept) as LateAnswer;
  },
});
