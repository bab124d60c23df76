/** Checks that the sender has the role that the operation needs, or that a limited token has one of its duties. */
import type { RequestHandler } from 'express';
import type { Duty } from '../../domain/users/duty.ts';
import type { UserRole } from '../../domain/users/user-role.ts';
import { adviceOnRole, DUTY_WORDS, USER_ROLE_WORDS } from '../../domain/users/user-words.ts';
import { RefusedError } from '../../errors/errors.ts';
import { getOperator } from './authenticate.ts';

/** One of the roles or duties is enough. @throws (in the middleware) RefusedError 403 that names the first role */
export function requireRole(roles: readonly UserRole[], duties?: readonly Duty[]): RequestHandler {
  return (request, _response, next) => {
    checkRole(request, roles.find((role) => getOperator(request).roles.includes(role)) ?? roles[0]!, duties);
    next();
  };
}

/**
 * Call this directly if only some bodies of an operation need a second role.
 * @param duties the limited tokens that pass. Default: none
 * @throws RefusedError 403 that names the missing role or duty
 */
export function checkRole(request: object, role: UserRole, duties: readonly Duty[] = []): void {
  const { roles, duty } = getOperator(request);
  if (duty === undefined) {
    if (!roles.includes(role)) throw roleMissing(role, roles);
  } else if (!duties.includes(duty)) throw dutyMissing(duty, duties, role);
}

function roleMissing(role: UserRole, roles: readonly UserRole[]): RefusedError {
  const advice = adviceOnRole(role, roles);
  const detail = {
    en: `This needs the role "${role}", which you do not have. ${advice.en}`,
    zh: `此操作需要“${USER_ROLE_WORDS[role].zh}”角色，您没有该角色。${advice.zh}`,
  };
  return new RefusedError('forbidden', 'ROLE_MISSING', detail, { role });
}

function dutyMissing(duty: Duty, neededDuties: readonly Duty[], role: UserRole): RefusedError {
  const inChinese = (one: Duty) => `“${DUTY_WORDS[one].zh}”（${one}）`;
  const needed =
    neededDuties.length === 0
      ? {
          en: `No duty includes this request. It needs a user or a token with the role "${role}".`,
          zh: `此操作不属于任何职责，须由具有“${USER_ROLE_WORDS[role].zh}”角色的用户或令牌执行。`,
        }
      : {
          en: `This request needs the duty "${neededDuties.join('" or "')}".`,
          zh: `此操作需要${neededDuties.map(inChinese).join('或')}职责。`,
        };
  const detail = {
    en: `Your token is limited to the duty "${duty}". ${needed.en}`,
    zh: `您的令牌仅限${inChinese(duty)}职责。${needed.zh}`,
  };
  return new RefusedError('forbidden', 'DUTY_MISSING', detail, { duty, neededDuties });
}
