/** Checks that the sender has the role that the operation needs. */
import type { RequestHandler } from 'express';
import type { UserRole } from '../../domain/users/user-role.ts';
import { adviceOnRole, USER_ROLE_WORDS } from '../../domain/users/user-words.ts';
import { RefusedError } from '../../errors/errors.ts';
import { getOperator } from './authenticate.ts';

/** One of the roles is enough. @throws (in the middleware) RefusedError 403 that names the first */
export function requireRole(...roles: readonly UserRole[]): RequestHandler {
  return (request, _response, next) => {
    checkRole(request, roles.find((role) => getOperator(request).roles.includes(role)) ?? roles[0]!);
    next();
  };
}

/**
 * Call this directly if only some bodies of an operation need a second role.
 * @throws RefusedError 403 that names the missing role
 */
export function checkRole(request: object, role: UserRole): void {
  const { roles } = getOperator(request);
  if (roles.includes(role)) return;
  const advice = adviceOnRole(role, roles);
  const detail = {
    en: `This needs the role "${role}", which you do not have. ${advice.en}`,
    zh: `此操作需要“${USER_ROLE_WORDS[role].zh}”角色，您没有该角色。${advice.zh}`,
  };
  throw new RefusedError('forbidden', 'ROLE_MISSING', detail, { role });
}
