/**
 * Reads request bodies strictly: a body that is not fully understood is refused, and nothing is done (ENG-4). The
 * refusal names its cause, and is small whatever was sent (CNF-2).
 */
import express, { type Request, type RequestHandler } from 'express';
import type { z } from 'zod';
import { findExceededLimit } from '../domain/json-limits.ts';
import { andOthers, joinTexts, type Text } from '../domain/text.ts';
import { RefusedError } from '../errors/errors.ts';
import { faultsOf } from './schema-texts.ts';

const BODY_KIB_MAX = 256;
const FILE_MIB_MAX = 5;
/** A body with more values is checked only up to the first entry that cannot be read. */
const FULLY_CHECKED_VALUES_MAX = 5_000;
const FAULTS_LISTED_MAX = 20;
const FAULTS_IN_DETAIL_MAX = 5;
/** Pointers and messages repeat names that the sender has chosen. */
const SHOWN_LENGTH_MAX = { pointer: 100, message: 400 };
const PARSER_OPTIONS = { type: () => true, inflate: false };
const BROKEN_TEXT = {
  en: 'contains an incomplete character (half of a surrogate pair)',
  zh: '包含不完整的字符（半个代理对）',
};

interface Fault {
  /** A JSON pointer such as `/bills/0/rent`. It is empty if the fault concerns the whole body. */
  readonly pointer: string;
  readonly message: Text;
}

/**
 * Parses the body as JSON.
 *
 * The content type does not matter, because a body that is not parsed would be ignored without an error. Compressed
 * bodies are refused, because the parser silently drops everything after the first compressed part.
 */
export function parseBodies(kibMax = BODY_KIB_MAX): RequestHandler {
  const parse = express.json({
    ...PARSER_OPTIONS,
    limit: kibMax * 1024,
    reviver: keepAmount,
    verify: (_request, _response, bytes, encoding) => requireLimits(bytes, encoding),
  });
  return (request, response, next) =>
    parse(request, response, (error?: unknown) => next(isTooLarge(error) ? bodyTooLarge(kibMax) : error));
}

function requireLimits(bytes: Buffer, encoding: string): void {
  if (encoding !== 'utf-8')
    throw new RefusedError('unsupported', 'UNSUPPORTED_MEDIA_TYPE', {
      en: 'Send JSON in UTF-8.',
      zh: 'JSON 必须使用 UTF-8 编码。',
    });
  const limit = findExceededLimit(bytes.toString());
  if (limit === null) return;
  throw malformedBody([{ pointer: '', message: { en: `The body ${limit.en}.`, zh: `请求体${limit.zh}。` } }]);
}

function isTooLarge(error: unknown): boolean {
  return (error as { type?: string } | undefined)?.type === 'entity.too.large';
}

function bodyTooLarge(kibMax: number): RefusedError {
  return new RefusedError('too-large', 'BODY_TOO_LARGE', {
    en: `The body is larger than ${kibMax} KiB, the limit of this request.`,
    zh: `请求体超过了此请求的上限 ${kibMax} KiB。`,
  });
}

const parseFile = express.raw({ ...PARSER_OPTIONS, limit: FILE_MIB_MAX * 2 ** 20 });

/**
 * Reads a small file into memory. It also becomes `request.body`.
 * @throws RefusedError 413 that names the limit
 */
export function readFileBody(request: Request): Promise<Uint8Array> {
  return new Promise((resolve, reject) => {
    parseFile(request, request.res!, (error?: unknown) => {
      if (error === undefined) resolve(request.body ?? new Uint8Array());
      else reject(isTooLarge(error) ? fileTooLarge() : error);
    });
  });
}

function fileTooLarge(): RefusedError {
  return new RefusedError('too-large', 'BODY_TOO_LARGE', {
    en: `The file is larger than ${FILE_MIB_MAX} MiB, the limit of this request.`,
    zh: `文件超过了此请求的上限 ${FILE_MIB_MAX} MiB。`,
  });
}

/** The names of members that contain amounts and may be JSON numbers. */
const AMOUNTS: ReadonlySet<string> = new Set(['amount', 'tolerance', 'autoVerifyUpTo', 'roundingAllowance']);

/**
 * A reviver for `JSON.parse` that replaces a numeric amount by its source text. A parsed number no longer shows an
 * exponent or further decimals, so it could not be checked (DEC-17).
 */
function keepAmount(name: string, value: unknown, written?: { readonly source?: string }): unknown {
  return typeof value === 'number' && AMOUNTS.has(name) ? (written?.source ?? value) : value;
}

/**
 * A missing body counts as `{}`.
 * @throws RefusedError 400 that names the first faults by their JSON pointers
 */
export function readBody<Schema extends z.ZodType>(
  request: { readonly body?: unknown },
  schema: Schema,
): z.infer<Schema> {
  const body = request.body ?? {};
  const { brokenAt, valueCount } = survey(body);
  if (brokenAt !== null) throw malformedBody([{ pointer: brokenAt, message: BROKEN_TEXT }]);
  // Zod offers `abortEarly` only through `validate`, which returns no issues. A test shows that it works here too.
  const options: object = { abortEarly: valueCount > FULLY_CHECKED_VALUES_MAX };
  const parsed = schema.safeParse(body, options);
  if (parsed.success) return parsed.data;
  const faults = faultsOf(schema, body, parsed.error, options).map(({ path, text }) => ({
    pointer: path.map((step) => `/${String(step)}`).join(''),
    message: text,
  }));
  throw malformedBody(faults);
}

export function malformedBody(all: readonly Fault[]): RefusedError {
  const faults = all.slice(0, FAULTS_LISTED_MAX).map(({ pointer, message }) => ({
    pointer: shortened(pointer, SHOWN_LENGTH_MAX.pointer),
    message: {
      en: shortened(message.en, SHOWN_LENGTH_MAX.message),
      zh: shortened(message.zh, SHOWN_LENGTH_MAX.message),
    },
  }));
  const { en, zh } = joinTexts(
    faults
      .slice(0, FAULTS_IN_DETAIL_MAX)
      .map(({ pointer, message }) =>
        pointer === '' ? message : { en: `${pointer}: ${message.en}`, zh: `${pointer}：${message.zh}` },
      ),
  );
  const others = andOthers(all.length, FAULTS_IN_DETAIL_MAX, '处');
  const detail = { en: `Nothing was done. ${en}${others.en}`, zh: `未执行任何操作。${zh}${others.zh}` };
  return new RefusedError('malformed', 'MALFORMED_BODY', detail, { faults });
}

function shortened(text: string, lengthMax: number): string {
  return text.length <= lengthMax ? text : `${text.slice(0, lengthMax).toWellFormed()}…`;
}

/**
 * Counts the values, and finds the JSON pointer of half a surrogate pair (`"\\ud800"`) in a name or a value. The database
 * refuses such text within JSON and changes it elsewhere.
 */
function survey(body: unknown): { readonly brokenAt: string | null; readonly valueCount: number } {
  const pending: { readonly pointer: string; readonly value: unknown }[] = [{ pointer: '', value: body }];
  let valueCount = 0;
  for (let next = pending.pop(); next !== undefined; next = pending.pop(), valueCount++) {
    const { pointer, value } = next;
    if (typeof value === 'string' && !value.isWellFormed()) return { brokenAt: pointer, valueCount };
    if (typeof value !== 'object' || value === null) continue;
    for (const [name, part] of Object.entries(value)) {
      if (!name.isWellFormed()) return { brokenAt: pointer, valueCount };
      pending.push({ pointer: `${pointer}/${name}`, value: part });
    }
  }
  return { brokenAt: null, valueCount };
}
