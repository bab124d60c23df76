/**
 * Problem documents (RFC 9457), and the one function that turns any thrown error into one (ING-10). `code` is stable
 * and meant for programs; `detail` tells people what to change.
 */

import { STATUS_CODES } from 'node:http';
import type { RefusalKind } from '../domain/refusal-kind.ts';
import type { Text } from '../domain/text.ts';
import { BusyError, Failure, RefusedError, unavailable } from '../errors/errors.ts';
import { isDatabaseUnavailable } from '../store/database-unavailable.ts';
import { isKeyFailure } from '../store/secret-box.ts';
import { isConflict } from '../store/store.ts';

const BUSY_RETRY_AFTER_S = 1;

export const PROBLEM_TYPE = 'application/problem+json; charset=utf-8';

/** The answer to a request that was refused or has failed. */
export type Problem = Pick<RefusedError, 'code' | 'detail' | 'members' | 'headers'> & {
  readonly status: number;
};

/** The usual Chinese titles of HTTP statuses. The English ones come from Node. */
const CHINESE_TITLES: Readonly<Record<number, string>> = {
  400: '请求有误',
  401: '未授权',
  403: '禁止访问',
  404: '未找到',
  405: '不支持该请求方法',
  408: '请求超时',
  409: '冲突',
  410: '内容已删除',
  413: '请求内容过大',
  415: '不支持的媒体类型',
  422: '内容无法处理',
  429: '请求过于频繁',
  500: '服务器内部错误',
  503: '服务暂不可用',
};

function titleOf(status: number): Text {
  const en = STATUS_CODES[status] ?? 'Error';
  return { en, zh: CHINESE_TITLES[status] ?? en };
}

/**
 * The members of a problem document, with texts in both languages. They are the whole document, except for a rejected
 * push, whose receipts are streamed after this head.
 */
export function problemHead(problem: Problem, traceId: string): Record<string, unknown> {
  return {
    type: `urn:rooftally:problem:${problem.code.toLowerCase().replaceAll('_', '-')}`,
    title: titleOf(problem.status),
    status: problem.status,
    code: problem.code,
    detail: problem.detail,
    traceId,
    ...problem.members,
  };
}

/** An error of Express's own parsers: a status below 500 and a message that was written for the client. */
interface ClientFault {
  readonly status: number;
  readonly message: string;
}

const STATUS_OF_REFUSAL: Readonly<Record<RefusalKind, number>> = {
  malformed: 400,
  unauthorized: 401,
  forbidden: 403,
  'not-found': 404,
  'wrong-method': 405,
  'too-slow': 408,
  conflict: 409,
  gone: 410,
  'too-large': 413,
  unsupported: 415,
  invalid: 422,
  'too-many': 429,
  unavailable: 503,
};

export function toProblem(thrown: unknown): Problem {
  if (thrown instanceof RefusedError) {
    const { kind, code, detail, members, headers } = thrown;
    return { status: STATUS_OF_REFUSAL[kind], code, detail, members, headers };
  }
  if (isDatabaseUnavailable(thrown)) {
    const what = { en: 'The database is temporarily unavailable.', zh: '数据库暂时不可用。' };
    return toProblem(unavailable('DATABASE_UNAVAILABLE', what, thrown));
  }
  // A deadlock, a lock timeout, or data that other work is using.
  if (isConflict(thrown) || thrown instanceof BusyError) {
    const detail = {
      en: 'The same data was being changed by another request. Send the request again.',
      zh: '相同数据正被其他请求修改，请重新发送请求。',
    };
    return {
      status: 503,
      code: 'BUSY',
      detail,
      members: {},
      headers: { 'Retry-After': String(BUSY_RETRY_AFTER_S) },
    };
  }
  if (isKeyFailure(thrown))
    return { status: 503, code: thrown.code, detail: thrown.text, members: {}, headers: {} };
  if (isClientFault(thrown)) return clientFault(thrown);
  // A failure that a retry cannot fix is caused by the state of the data, so the client is told the reason.
  if (thrown instanceof Failure && !thrown.retryable) {
    return { status: 409, code: thrown.code, detail: thrown.text, members: thrown.fields, headers: {} };
  }
  const detail = {
    en: 'An internal error occurred. Quote the traceId when you report it.',
    zh: '系统内部错误。反馈问题时请提供 traceId。',
  };
  return { status: 500, code: 'INTERNAL', detail, members: {}, headers: {} };
}

function isClientFault(thrown: unknown): thrown is ClientFault {
  if (!(thrown instanceof Error) || !('status' in thrown)) return false;
  return typeof thrown.status === 'number' && thrown.status >= 400 && thrown.status < 500;
}

const CLIENT_FAULT_CODES: Readonly<Record<number, string>> = {
  400: 'MALFORMED_REQUEST',
  408: 'REQUEST_TIMEOUT',
  413: 'BODY_TOO_LARGE',
  415: 'UNSUPPORTED_MEDIA_TYPE',
};

function clientFault(fault: ClientFault): Problem {
  const code = CLIENT_FAULT_CODES[fault.status] ?? 'MALFORMED_REQUEST';
  const detail = { en: fault.message, zh: `请求无法读取：${fault.message}` };
  return { status: fault.status, code, detail, members: {}, headers: {} };
}

export function unauthorized(detail: Text): RefusedError {
  return new RefusedError(
    'unauthorized',
    'UNAUTHENTICATED',
    detail,
    {},
    { headers: { 'WWW-Authenticate': 'Bearer' } },
  );
}
