/** Reads query parameters strictly: a value that cannot be understood is refused, not guessed. */
import type { Request } from 'express';
import { isId } from '../domain/ids.ts';
import type { Text } from '../domain/text.ts';
import { RefusedError } from '../errors/errors.ts';

// Hints for `malformed`. Each completes the sentence "Send the query parameter <name> …".
export const ONCE = { en: 'once', zh: '单个值，不能重复' };
export const TRUE_OR_FALSE = { en: 'as true or false', zh: 'true 或 false' };
export const AS_RETURNED = { en: 'as the previous response gave it', zh: '上一页返回的值' };

export function asOneOf(values: readonly string[]): Text {
  const listed = values.join(', ');
  return { en: `as one of ${listed}`, zh: `以下之一：${listed}` };
}

/** How many characters of an unknown parameter's name an answer repeats. */
const NAME_SHOWN_MAX = 64;

/** @returns null if the parameter is missing or empty. @throws RefusedError 400 if it is given more than once */
export function readText(request: Request, name: string): string | null {
  const value = request.query[name];
  if (value === undefined || value === '') return null;
  if (typeof value !== 'string') throw malformed(name, ONCE);
  return value;
}

/** @throws RefusedError 400 */
export function readFlag(request: Request, name: string, fallback: boolean): boolean {
  const value = readText(request, name);
  if (value === null) return fallback;
  if (value !== 'true' && value !== 'false') throw malformed(name, TRUE_OR_FALSE);
  return value === 'true';
}

/** Reads an id that an earlier answer has given. @throws RefusedError 400 */
export function readId(request: Request, name: string): string | null {
  const value = readText(request, name);
  if (value !== null && !isId(value)) throw malformed(name, AS_RETURNED);
  return value;
}

/** Reads a whole number from 1 to `max`. A larger number counts as `max`. @throws RefusedError 400 */
export function readLimit(request: Request, fallback: number, max: number): number {
  const value = readText(request, 'limit');
  if (value === null) return fallback;
  if (!/^[1-9][0-9]{0,8}$/.test(value))
    throw malformed('limit', { en: `as a whole number from 1 to ${max}`, zh: `1 至 ${max} 的整数` });
  return Math.min(Number(value), max);
}

/** Reads the cursor of a list that is sorted by row number. @returns 0 for the first page. @throws RefusedError 400 */
export function readRowCursor(cursor: string | null): number {
  if (cursor === null) return 0;
  if (!/^[0-9]{1,9}$/.test(cursor)) throw malformed('cursor', AS_RETURNED);
  return Number(cursor);
}

/**
 * Refuses unknown parameters. If they were ignored, a misspelt `totalAmount` would check nothing, and a misspelt
 * `dryRun` would store bills.
 * @throws RefusedError 400 that names the unknown parameter and the known ones
 */
export function refuseOtherParameters(request: Request, known: readonly string[]): void {
  const unknown = Object.keys(request.query).find((name) => !known.includes(name));
  if (unknown === undefined) return;
  const shown = unknown.slice(0, NAME_SHOWN_MAX);
  const listed = known.join(', ');
  const detail = {
    en: `Unknown query parameter ${JSON.stringify(shown)}. ${listed === '' ? 'This route takes none.' : `Known parameters: ${listed}.`} Correct the name or remove it.`,
    zh: `无法识别查询参数 ${JSON.stringify(shown)}。${listed === '' ? '该接口没有查询参数' : `可用参数：${listed}`}。请更正或删除该参数。`,
  };
  throw new RefusedError('malformed', 'MALFORMED_QUERY', detail, { parameter: shown, known });
}

/** @param hint completes the sentences "Send the query parameter month …" and "查询参数 month 应为…" */
export function malformed(name: string, hint: Text): RefusedError {
  const detail = {
    en: `Send the query parameter ${name} ${hint.en}.`,
    zh: `查询参数 ${name} 应为${hint.zh}。`,
  };
  return new RefusedError('malformed', 'MALFORMED_QUERY', detail, { parameter: name });
}
