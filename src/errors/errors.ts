/**
 * The classes of all errors that are thrown.
 *
 * Results that the business expects, such as a duplicate or a replaced bill, are returned and not thrown. `Failure`
 * means that work could not be done; it has a stable code and says whether a retry is allowed (ENG-13, DEC-18).
 * `toFailure` turns other errors into failures.
 */

import type { RefusalKind } from '../domain/refusal-kind.ts';
import { type CodedText, type TextKey, taskError, type ValuesOf } from '../domain/tasks/task-error.ts';
import { sameText, type Text } from '../domain/text.ts';
import { PlainError, textOf } from './error-text.ts';
import { isFaultOfPlatform } from './server-faults.ts';

/** A failure affects one unit of work (such as a station), its whole partner, or the whole platform (DIF-16). */
export type AffectedWork = 'unit' | 'partner' | 'platform';

export interface FailureOptions {
  /** False if only a person or new data can help (DEC-18). Default: true. */
  readonly retryable?: boolean;
  /** Default: 'unit'. */
  readonly affects?: AffectedWork;
  readonly cause?: unknown;
  readonly coded?: CodedText | undefined;
  /** Further fields for the error response, if the failure ends a request. */
  readonly fields?: Readonly<Record<string, unknown>>;
}

/** Work that could not be done. `code` is stable and shown to people. The work of a task throws `TaskFailure`. */
export class Failure extends PlainError {
  readonly code: string;
  readonly retryable: boolean;
  readonly affects: AffectedWork;
  readonly fields: Readonly<Record<string, unknown>>;
  readonly text: Text;
  readonly coded: CodedText | undefined;

  constructor(code: string, given: string | Text, options: FailureOptions = {}) {
    const text = typeof given === 'string' ? sameText(given) : given;
    super(text.en, options.cause === undefined ? undefined : { cause: options.cause });
    this.name = 'Failure';
    this.code = code;
    this.retryable = options.retryable ?? true;
    this.affects = options.affects ?? 'unit';
    this.fields = options.fields ?? {};
    this.text = text;
    this.coded = options.coded;
  }
}

/** A failure whose texts stand in `TASK_TEXTS`. It is stored with its values, and shown in each language (ENG-22). */
export class TaskFailure<Key extends TextKey> extends Failure {
  constructor(key: Key, values: ValuesOf<Key>, options: FailureOptions = {}) {
    const { code, text, coded } = taskError(key, values);
    super(code, text, { ...options, coded });
  }
}

/** Anything thrown, as the value of a text that quotes it. */
export function causeOf(thrown: unknown): { readonly cause: CodedText | string } {
  const { coded, message } = toFailure(thrown);
  return { cause: coded ?? message };
}

/** Thrown to refuse what somebody asks for. `code` is stable; `detail` tells people what to change. */
export class RefusedError extends PlainError {
  readonly kind: RefusalKind;
  readonly code: string;
  readonly detail: Text;
  /** Further fields for the body of the error response. A `Text` in them is sent in the language of the answer. */
  readonly members: Readonly<Record<string, unknown>>;
  readonly headers: Readonly<Record<string, string>>;

  constructor(
    kind: RefusalKind,
    code: string,
    detail: Text,
    members: Readonly<Record<string, unknown>> = {},
    options: { readonly headers?: Readonly<Record<string, string>>; readonly cause?: unknown } = {},
  ) {
    super(detail.en, options.cause === undefined ? undefined : { cause: options.cause });
    this.name = 'RefusedError';
    this.kind = kind;
    this.code = code;
    this.detail = detail;
    this.members = members;
    this.headers = options.headers ?? {};
  }
}

/**
 * Refuses a request that lacks a person's answer. Every caller gets this refusal, so a safeguard does not depend on
 * what a client chooses to send.
 *
 * @param toConfirm the request's fields or query parameters, with the values that confirm what `detail` describes
 */
export function unconfirmed(
  code: string,
  detail: Text,
  toConfirm: Readonly<Record<string, unknown>>,
  members: Readonly<Record<string, unknown>> = {},
): RefusedError {
  return new RefusedError('conflict', code, detail, { ...members, toConfirm });
}

const UNAVAILABLE_RETRY_AFTER_S = 5;

/** Refuses a request for something that cannot be used at the moment. @param what a sentence that names it */
export function unavailable(code: string, what: Text, cause: unknown): RefusedError {
  const detail = { en: `${what.en} Send the same request again later.`, zh: `${what.zh}请稍后重试。` };
  const headers = { 'Retry-After': String(UNAVAILABLE_RETRY_AFTER_S) };
  return new RefusedError('unavailable', code, detail, {}, { headers, cause });
}

const STORAGE_UNAVAILABLE = 'STORAGE_UNAVAILABLE';

/** Refuses work that needs a temporary file. @param cause the error of the file system */
export function storageUnavailable(cause: unknown): RefusedError {
  const what = {
    en: 'The server cannot write temporary files at the moment.',
    zh: '服务器暂时无法写入临时文件。',
  };
  return unavailable(STORAGE_UNAVAILABLE, what, cause);
}

export function isStorageUnavailable(thrown: unknown): thrown is RefusedError {
  return thrown instanceof RefusedError && thrown.code === STORAGE_UNAVAILABLE;
}

/** The database's limit for one transaction refuses the work. It has no `cause`, which would read as an outage (RUN-61). */
export class TransactionTooLargeError extends RefusedError {
  constructor() {
    super('too-large', 'TRANSACTION_TOO_LARGE', {
      en: 'This is more than the database can write in one transaction. Split the file or the selection, or ask an admin to raise the database’s limit.',
      zh: '数据量超过了数据库单个事务的上限。请拆分文件或所选内容，或请系统管理员提高数据库的上限。',
    });
  }
}

/** Whether the request must be changed. A refusal that names a time to wait is not final. */
export function isFinalRefusal(thrown: unknown): thrown is RefusedError {
  return thrown instanceof RefusedError && !('Retry-After' in thrown.headers);
}

/**
 * The slot or task belongs to another worker by now. This worker writes nothing more and reports no failure (ENG-9).
 */
export class FencedOutError extends PlainError {
  constructor(what: string) {
    super(`The right to write was lost: ${what}`);
    this.name = 'FencedOutError';
  }
}

/** Another worker holds a lease or guard that is needed. This is no failure; the work is tried again soon (ENG-13). */
export class BusyError extends PlainError {
  constructor(what: string, options: { cause?: unknown } = {}) {
    super(`Busy: ${what}`, options);
    this.name = 'BusyError';
  }
}

/** A statement changed more or fewer rows than it must, so an assumption in our code is wrong (ENG-10). */
export class RowCountError extends PlainError {
  constructor(what: string, expected: number, actual: number) {
    super(`${what}: expected ${expected} rows, hit ${actual}`);
    this.name = 'RowCountError';
  }
}

/** Checks an assumption of our own code. It must not depend on input. */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new PlainError(`Broken assumption: ${message}`);
}

/**
 * Turns anything thrown into a `Failure`. If the data of one unit causes an error in our code or is refused by the
 * database, only this unit fails; otherwise it would hold up all work that shares its task. Any other error
 * is not blamed on a unit. It is `INTERNAL` unless it may come from a driver or the network. All may be retried.
 */
export function toFailure(thrown: unknown): Failure {
  if (thrown instanceof Failure) return thrown;
  if (thrown instanceof TransactionTooLargeError) return new TaskFailure('TRANSACTION_TOO_LARGE', {});
  if (isStorageUnavailable(thrown))
    return new TaskFailure(STORAGE_UNAVAILABLE, causeOf(thrown.cause), {
      affects: 'platform',
      cause: thrown,
    });
  const error = thrown instanceof Error ? thrown : new Error(textOf(thrown));
  // The message is stored and shown: it must not quote the values of a statement.
  const text = textOf(error);
  if (isProgrammingError(error)) return new Failure('INTERNAL', text, { cause: error });
  if (isRefusedByDatabase(error)) return new Failure('DATA_REFUSED', text, { cause: error });
  const code = thrown instanceof Error && !isFaultOfPlatform(thrown) ? 'INTERNAL' : 'INFRASTRUCTURE';
  return new Failure(code, text, { affects: 'platform', cause: error });
}

/** Errors that JavaScript itself throws. Node's own errors of these classes have a `code` and concern the process. */
const PROGRAMMING_ERRORS = [TypeError, RangeError, SyntaxError, ReferenceError];

function isProgrammingError(error: Error): boolean {
  if (error instanceof RowCountError || error.message.startsWith('Broken assumption')) return true;
  return PROGRAMMING_ERRORS.some((kind) => error instanceof kind) && !('code' in error);
}

/** SQL states that concern the values of a statement and not the server: data exceptions and broken constraints. */
const REFUSED_VALUES_STATE = /^2[23]/;
/** MySQL errors of the same kind that only have a general SQL state: character set, truncation, check constraint. */
const REFUSED_VALUES = new Set([1265, 1366, 3819]);

function isRefusedByDatabase(error: Error): boolean {
  if (!('errno' in error) || typeof error.errno !== 'number') return false;
  if (REFUSED_VALUES.has(error.errno)) return true;
  return 'sqlState' in error && REFUSED_VALUES_STATE.test(String(error.sqlState));
}
