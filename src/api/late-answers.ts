/**
 * Answers a request that takes long with 202 at once, if its client sends `Prefer: respond-async` (RFC 7240, CON-67).
 * The work goes on in this process, exactly as for a client that waits. Its progress and its answer are put into Redis,
 * where every API process finds them. So only routes whose answers have no secret and no household's data may use this.
 */
import { randomUUID } from 'node:crypto';
import type { Response } from 'express';
import { type LateAnswer, RESPOND_ASYNC } from '../domain/no-answer.ts';
import type { Engine } from '../engine/engine.ts';
import type { LeaseOptions } from '../engine/leases/lease.ts';
import { jsonIn, languageOf } from '../http/language.ts';
import { problemHead, toProblem } from '../http/problem.ts';
import { finishBeforeClose } from '../http/server.ts';
import { traceIdOf } from '../http/trace.ts';
import { getOperator } from './access/authenticate.ts';
import type { Operator } from './access/signed-in.ts';

const WAIT_MS = 600;
const RENEW_EVERY_MS = 500;
/** If the process dies, its work counts as running for so long. */
const KEPT_MS = { running: 15_000, ended: 60_000 };

/** Only the sender finds the answer. Tokens with different duties may have the same name. */
export function lateAnswerKey(prefix: string, { name, duty }: Operator, id: string): string {
  return `${prefix}:${duty === undefined ? 'answer' : `${duty}-answer`}:${id}:${name}`;
}

/** @param share of the work that is done, from 0 to 1 */
export function reportProgress(response: Response, share: number): void {
  response.locals.progress = share;
}

/** @returns false if the caller must send the result of the work itself, because it came in time or Redis is away */
export async function answerLate(
  { leases, observer }: Engine & { readonly leases?: Pick<LeaseOptions, 'redis' | 'prefix'> },
  response: Response,
  work: Promise<unknown>,
): Promise<boolean> {
  const { req: request, statusCode: status } = response;
  if (leases === undefined || !request.get('Prefer')?.includes(RESPOND_ASYNC)) return false;
  const inTime = Promise.withResolvers<boolean>();
  const timer = setTimeout(inTime.resolve, WAIT_MS, false);
  void Promise.allSettled([work]).then(() => inTime.resolve(true));
  if (await inTime.promise.finally(() => clearTimeout(timer))) return false;

  const id = randomUUID();
  const key = lateAnswerKey(leases.prefix, getOperator(request), id);
  const running = (): LateAnswer => ({ id, progress: response.locals.progress ?? null, ended: null });
  const keep = (answer: LateAnswer) =>
    leases.redis.set(key, JSON.stringify(answer), 'PX', KEPT_MS[answer.ended ? 'ended' : 'running']).then(
      () => true,
      (error: unknown) => {
        observer.warn('keeping a late answer', error);
        return false;
      },
    );
  if (!(await keep(running()))) return false;

  const renewal = setInterval(() => keep(running()), RENEW_EVERY_MS).unref();
  const stored = work
    .then(
      (body) => ({ status, body }),
      (error: unknown) => {
        const [problem, traceId] = [toProblem(error), traceIdOf(request)];
        if (problem.status >= 500) observer.warn('a request that is answered late', error, traceId);
        const body: unknown = JSON.parse(jsonIn(languageOf(request), problemHead(problem, traceId)));
        return { status: problem.status, body };
      },
    )
    .then((ended) => {
      clearInterval(renewal);
      return keep({ ...running(), ended });
    });
  finishBeforeClose(response, stored);
  response.status(202).set('Preference-Applied', RESPOND_ASYNC).json(running());
  return true;
}
