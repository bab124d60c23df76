/**
 * Signed-in users must give a reason for some changes (USR-9, USR-14). Programs may leave it out, unless the schema
 * of the body requires it.
 */
import type { RequestHandler } from 'express';
import { isBlank } from '../../domain/blank-text.ts';
import { RefusedError } from '../../errors/errors.ts';
import { getOperator } from './authenticate.ts';

/** For a route with `needsReason`, after its body is parsed. */
export const requireReason: RequestHandler = (request, _response, next) => {
  // In `POST /lock-releases`, the reason is called `note`.
  const { reason, note } = (request.body ?? {}) as Record<string, unknown>;
  checkReason(request, reason ?? note);
  next();
};

/**
 * Call this directly if only some bodies of an operation need a reason.
 * @throws RefusedError 400
 */
export function checkReason(request: object, reason: unknown): void {
  const { isAdminToken, isProgramToken } = getOperator(request);
  if (isAdminToken || isProgramToken) return;
  if (typeof reason === 'string' && !isBlank(reason)) return;
  const detail = {
    en: 'Send a reason. It is kept in the audit log with your name.',
    zh: '请填写原因，原因会与您的用户名一起记入操作记录。',
  };
  throw new RefusedError('malformed', 'REASON_REQUIRED', detail);
}
