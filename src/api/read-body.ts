/** Reads request bodies strictly: a body that is not fully understood is refused, and nothing is done (ENG-4). */
import express, { type Request, type RequestHandler } from 'express';
import type { z } from 'zod';
import { joinTexts, type Text } from '../domain/text.ts';
import { RefusedError } from '../errors/errors.ts';
import { faultsOf } from './schema-texts.ts';

const BODY_BYTES_MAX = 256 * 1024;
const FILE_MIB_MAX = 5;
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
export function parseBodies(): RequestHandler {
  return express.json({ ...PARSER_OPTIONS, limit: BODY_BYTES_MAX, reviver: keepAmount });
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
      else reject((error as { type?: string }).type === 'entity.too.large' ? fileTooLarge() : error);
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
 * @throws RefusedError 400 that names each fault by its JSON pointer
 */
export function readBody<Schema extends z.ZodType>(
  request: { readonly body?: unknown },
  schema: Schema,
): z.infer<Schema> {
  const body = request.body ?? {};
  const brokenAt = findBrokenText(body);
  if (brokenAt !== null) {
    throw malformedBody([{ pointer: brokenAt, message: BROKEN_TEXT }]);
  }
  const parsed = schema.safeParse(body);
  if (parsed.success) return parsed.data;
  const faults = faultsOf(schema, body, parsed.error).map(({ path, text }) => ({
    pointer: path.map((step) => `/${String(step)}`).join(''),
    message: text,
  }));
  throw malformedBody(faults);
}

export function malformedBody(faults: readonly Fault[]): RefusedError {
  const { en, zh } = joinTexts(
    faults.map(({ pointer, message }) =>
      pointer === '' ? message : { en: `${pointer}: ${message.en}`, zh: `${pointer}：${message.zh}` },
    ),
  );
  const detail = { en: `Nothing was done. ${en}`, zh: `未执行任何操作。${zh}` };
  return new RefusedError('malformed', 'MALFORMED_BODY', detail, { faults });
}

/**
 * Finds half of a surrogate pair (`"\\ud800"`) in a name or a value, and returns its JSON pointer. The database refuses
 * such text within JSON and changes it elsewhere. The search is not recursive, because the sender decides how deep a
 * body is.
 */
function findBrokenText(body: unknown): string | null {
  const pending: { readonly pointer: string; readonly value: unknown }[] = [{ pointer: '', value: body }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { pointer, value } = next;
    if (typeof value === 'string' && !value.isWellFormed()) return pointer;
    if (typeof value !== 'object' || value === null) continue;
    for (const [name, part] of Object.entries(value)) {
      if (!name.isWellFormed()) return pointer;
      pending.push({ pointer: `${pointer}/${name}`, value: part });
    }
  }
  return null;
}
