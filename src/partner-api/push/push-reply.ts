/** Writes the answers to a push (ING-5): accepted, accepted before, rejected, or only checked (dry run). */
import type { Request, Response } from 'express';
import {
  type AcceptanceResults,
  listIgnoredFields,
  summaryOf,
} from '../../actions/pushes/accept/acceptance-results.ts';
import type { ReadPush } from '../../actions/pushes/accept/check-rows.ts';
import { judgedReceipts } from '../../actions/pushes/accept/receipts.ts';
import type { IgnoredField } from '../../domain/pushes/ignored-fields.ts';
import type { StoredPushCode } from '../../domain/pushes/push-outcome.ts';
import type { Receipt } from '../../domain/pushes/receipt.ts';
import { RefusedError } from '../../errors/errors.ts';
import { languageOf } from '../../http/language.ts';
import { PROBLEM_TYPE, problemHead, toProblem } from '../../http/problem.ts';
import type { Answer } from '../../http/route-parts.ts';
import { traceIdOf } from '../../http/trace.ts';
import type { PushRow } from '../../store/pushes/pushes.ts';
import type { acceptedPushSchema, dryRunSchema } from '../reply-schemas.ts';
import { sendWithReceipts } from './send-receipts.ts';

const JSON_TYPE = 'application/json; charset=utf-8';

/** The members of an answer that are sent before its receipts. */
type Head<Body> = Omit<Body, 'receipts' | 'links'>;

export function pushLinks(pushId: string): { readonly self: string; readonly bills: string } {
  return { self: `/api/v1/pushes/${pushId}`, bills: `/api/v1/pushes/${pushId}/bills` };
}

/**
 * Answers 202 from the stored push. A repeated request gets the code `IDEMPOTENCY` instead of the first code (ING-2).
 */
export function replyAccepted(
  response: Response,
  accepted: PushRow,
  details: {
    /** The partner's code and the idempotency key, as one text. */
    readonly identity: string;
    readonly code: StoredPushCode | 'IDEMPOTENCY';
    readonly ignoredFields: readonly IgnoredField[];
    /** Since when a pause delays the push; null if none does. */
    readonly pausedSince: string | null;
    readonly receipts: AsyncIterable<readonly Receipt[]>;
  },
): Promise<void> {
  const { pushId, pushNo, traceId, counts, amounts, ignoredFieldCount, expiresAt } = accepted;
  const { identity, code, pausedSince, receipts } = details;
  const links = pushLinks(pushId);
  // Streams one JSON object: the members of `head`, then `receipts` and `links`.
  return sendWithReceipts(response.set('Location', links.self), {
    status: 202,
    contentType: JSON_TYPE,
    head: {
      pushId,
      pushNo,
      traceId,
      code,
      identity,
      counts,
      amounts,
      ignoredFieldCount,
      ignoredFields: details.ignoredFields.map(forPartner),
      expiresAt,
      pausedSince,
    } satisfies Head<Answer<typeof acceptedPushSchema>>,
    receipts,
    links: { ...links },
  });
}

/** Answers 200, even if bills were refused (ING-9). */
export function replyDryRun(
  request: Request,
  response: Response,
  push: ReadPush,
  rowResults: AcceptanceResults,
): Promise<void> {
  return sendWithReceipts(response, {
    status: 200,
    contentType: JSON_TYPE,
    head: {
      traceId: traceIdOf(request),
      dryRun: true,
      ...ignoredOf(push, rowResults),
      ...summaryOf(push, rowResults),
    } satisfies Head<Answer<typeof dryRunSchema>>,
    receipts: judgedReceipts(push, rowResults, languageOf(request)),
    links: {},
  });
}

/** Answers 422 with the receipts. The partner can correct the bills and send them again with the same key (ING-2). */
export function replyRejected(
  request: Request,
  response: Response,
  push: ReadPush,
  rowResults: AcceptanceResults,
): Promise<void> {
  const { counts, amounts } = summaryOf(push, rowResults);
  const detail = {
    en: 'No bill was accepted and nothing was stored. The receipts say what to correct.',
    zh: '没有账单被接收，未保存任何数据。请按回执更正。',
  };
  const members = { counts, amounts, ...ignoredOf(push, rowResults) };
  const problem = toProblem(new RefusedError('invalid', 'REJECTED', detail, members));
  return sendWithReceipts(response, {
    status: problem.status,
    contentType: PROBLEM_TYPE,
    head: problemHead(problem, traceIdOf(request)),
    receipts: judgedReceipts(push, rowResults, languageOf(request)),
    links: {},
  });
}

function ignoredOf(push: ReadPush, rowResults: AcceptanceResults) {
  const ignoredFields = listIgnoredFields(push, rowResults).map(forPartner);
  return { ignoredFieldCount: push.ignoredFieldCount, ignoredFields };
}

function forPartner({ name, count, hasNumber }: IgnoredField) {
  return { name, count, hasNumber };
}
