/**
 * Finds out who sends a request to the operators' API. Programs send a bearer token: the admin token, which has all
 * roles, or a program token, which has chosen roles or one duty. People sign in to the console and may do what their
 * roles allow. If no admin token is configured, only program tokens are accepted: a forgotten setting must not leave the
 * API open.
 *
 * "Operator" means any authenticated sender here, not only a user with the role `operator`.
 */
import type { Request, RequestHandler } from 'express';
import { sha256Hex } from '../../domain/sha256.ts';
import {
  LIMITED_TOKEN_PREFIX,
  PROGRAM_TOKEN_PREFIX,
  stateOfToken,
} from '../../domain/users/program-token.ts';
import { ADMIN_TOKEN_NAME, actorOfToken } from '../../domain/users/user-name.ts';
import { USER_ROLES } from '../../domain/users/user-role.ts';
import { RefusedError } from '../../errors/errors.ts';
import { unauthorized } from '../../http/problem.ts';
import type { WrongTokens } from '../../http/wrong-tokens.ts';
import type { Db } from '../../store/db.ts';
import { findProgramTokenByDigest } from '../../store/users/program-tokens.ts';
import type { AdminToken } from './admin-token.ts';
import { provenanceOf } from './same-origin.ts';
import type { SessionKeys } from './session.ts';
import { findSignedIn, type Operator } from './signed-in.ts';

const SAFE_METHODS = new Set(['GET', 'HEAD', 'OPTIONS']);
/** The token consists of printable ASCII characters without spaces. */
const BEARER_TOKEN = /^Bearer +([\x21-\x7e]{1,512})$/i;
export const PROGRAM: Operator = {
  name: ADMIN_TOKEN_NAME,
  roles: USER_ROLES,
  userId: null,
  isAdminToken: true,
};
const operatorsByRequest = new WeakMap<object, Operator>();

export interface Authentication {
  readonly db: Db;
  /** Null if no admin token is configured. */
  readonly token: AdminToken | null;
  readonly keys: SessionKeys;
  /** Counts wrong tokens by client address. */
  readonly wrongTokens: WrongTokens;
}

/**
 * @throws (in the middleware) RefusedError 401; 429 for a wrong token after many others from the same address; 403 for a
 * change that another site's page may have caused, and for a token if none is configured
 */
export function authenticateOperator(authentication: Authentication): RequestHandler {
  const { db, keys } = authentication;
  return async (request, _response, next) => {
    const operator =
      (await authenticateByToken(authentication, request)) ??
      (await authenticateBySession(db, keys, request));
    setOperator(request, operator);
    next();
  };
}

export function setOperator(request: object, operator: Operator): void {
  operatorsByRequest.set(request, operator);
}

/** The operator who sent this request, with roles. Call it only behind `authenticateOperator`. */
export function getOperator(request: object): Operator {
  const operator = operatorsByRequest.get(request);
  if (operator === undefined) throw new Error('Broken assumption: the route is not behind authentication');
  return operator;
}

/** @returns null if the request has no `Authorization` header. A wrong token is counted and refused. */
async function authenticateByToken(
  { db, token, wrongTokens }: Authentication,
  request: Request,
): Promise<Operator | null> {
  const { authorization } = request.headers;
  if (authorization === undefined) return null;
  const given = BEARER_TOKEN.exec(authorization)?.[1];
  if (given !== undefined && token?.matches(given)) return PROGRAM;
  if (given?.startsWith(PROGRAM_TOKEN_PREFIX) || given?.startsWith(LIMITED_TOKEN_PREFIX)) {
    // It is read for each request, so that a revocation takes effect at once in every process.
    const found = await findProgramTokenByDigest(db, sha256Hex(given));
    if (found === null || stateOfToken(found) !== 'VALID')
      throw wrongTokens.refuse(request, invalidProgramToken());
    const { roles, duty, userId } = found;
    const name = actorOfToken(found);
    return { name, roles, ...(duty && { duty }), userId, isAdminToken: false, isProgramToken: true };
  }
  if (token === null) throw noTokenConfigured();
  throw wrongTokens.refuse(
    request,
    unauthorized({ en: 'The admin token is not correct.', zh: '管理令牌不正确。' }),
  );
}

function invalidProgramToken(): RefusedError {
  return unauthorized({
    en:
      'The API token is unknown or revoked, or its creator is no ' +
      'longer an active admin. An admin can create a new one.',
    zh: '程序令牌不存在、已吊销，或其创建人已停用或不再是管理员。请管理员新建令牌。',
  });
}

function noTokenConfigured(): RefusedError {
  const detail = {
    en: 'No admin token is configured. Set ROOFTALLY_ADMIN_TOKEN (at least 16 characters) and restart.',
    zh: '未配置管理令牌。请设置 ROOFTALLY_ADMIN_TOKEN（至少 16 个字符）后重启。',
  };
  return new RefusedError('forbidden', 'CONTROL_PLANE_CLOSED', detail, { variable: 'ROOFTALLY_ADMIN_TOKEN' });
}

async function authenticateBySession(db: Db, keys: SessionKeys, request: Request): Promise<Operator> {
  const operator = await findSignedIn(db, keys, request);
  if (operator === null) {
    throw unauthorized({
      en: 'Sign in at /admin/login, or send Authorization: Bearer <API token>.',
      zh: '请在 /admin/login 登录，或发送 Authorization: Bearer <程序令牌>。',
    });
  }
  // Protects against cross-site request forgery: `Sec-Fetch-Site` or `Origin` must show that our own page sent this.
  if (!SAFE_METHODS.has(request.method) && provenanceOf(request) !== 'ours') {
    const detail = {
      en: 'A signed-in browser may send changes only from our own pages. API clients send a token instead.',
      zh: '已登录的浏览器只能从本系统页面提交更改。程序请使用令牌。',
    };
    throw new RefusedError('forbidden', 'FOREIGN_ORIGIN', detail);
  }
  return operator;
}
