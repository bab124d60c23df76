/**
 * The cookie of a signed-in console session. It contains a payload and the time when it expires, and is "sealed":
 * signed with an HMAC, but not encrypted. Every process that has the key can check it. `signed-in.ts` decides
 * what the payload is.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';
import { parseCookie } from 'cookie';
import type { CookieOptions, Request, Response } from 'express';
import { isHttps } from '../../http/https.ts';

export const COOKIE_NAME = 'rooftally_session';
export const SESSION_MS = 12 * 60 * 60 * 1000;
const COOKIE_LENGTH_MAX = 512;

export interface SessionKeys {
  /** Signs the cookies of users. Access also needs the session's row, which is found by the secret in the cookie. */
  readonly userSessionKey: Buffer;
  /** Signs the cookies of people who signed in with the admin token. Null if no admin token is configured. */
  readonly sessionKey: Buffer | null;
  /** With a company login: the keys of its sessions, and of attempts to sign in. */
  readonly company?: { readonly sessionKey: Buffer; readonly attemptKey: Buffer };
}

/** `<expires, ms since 1970>.<payload, base64url>.<HMAC, base64url>` */
export function sealSession(key: Buffer, payload: string, expiresMs: number): string {
  const content = `${expiresMs}.${Buffer.from(payload, 'utf8').toString('base64url')}`;
  return `${content}.${sign(key, content).toString('base64url')}`;
}

/** @returns the payload in the cookie; null if the cookie was not signed with this key, or has expired */
export function readSessionCookie(
  key: Buffer,
  sealed: string,
  nowMs: number,
  lengthMax = COOKIE_LENGTH_MAX,
): { payload: string } | null {
  if (sealed.length > lengthMax) return null;
  const [expires, payload, signature, ...rest] = sealed.split('.');
  if (expires === undefined || payload === undefined || signature === undefined || rest.length > 0)
    return null;
  const expected = sign(key, `${expires}.${payload}`);
  const given = Buffer.from(signature, 'base64url');
  if (given.length !== expected.length || !timingSafeEqual(given, expected)) return null;
  // Negated, so that a time that is not a number counts as expired.
  if (!(Number(expires) > nowMs)) return null;
  return { payload: Buffer.from(payload, 'base64url').toString('utf8') };
}

/** The value of the request's session cookie, not checked yet; null if there is none. */
export function sessionCookie(request: Request): string | null {
  return readCookie(request, COOKIE_NAME);
}

export function readCookie(request: Request, wanted: string): string | null {
  return parseCookie(request.headers.cookie ?? '')[wanted] || null;
}

/** The browser sends this cookie to all our pages. Scripts and other sites cannot use it. */
export function cookieFor(request: Request): { name: string; options: CookieOptions } {
  const secure = isHttps(request);
  return { name: COOKIE_NAME, options: { httpOnly: true, sameSite: 'strict', path: '/', secure } };
}

export function setSessionCookie(request: Request, response: Response, sealed: string): void {
  const { name, options } = cookieFor(request);
  response.cookie(name, sealed, { ...options, maxAge: SESSION_MS });
}

function sign(key: Buffer, content: string): Buffer {
  return createHmac('sha256', key).update(content).digest();
}
