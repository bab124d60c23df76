/**
 * Reads the parameters of an operator's request to run tasks (a job). They may be sent directly, in `{"data": {…}}`, or
 * in `data` as a JSON text (LCK-7). Parameters that cannot be read are an error and never count as "no parameters": a
 * typing mistake must not start a run for everything that is due.
 */
import { findExceededLimit } from '../json-limits.ts';
import type { Text } from '../text.ts';

export type ReadParameters = { readonly fault: Text } | { readonly parameters: unknown };

/** Parameters outside `data` count too. A parameter that occurs both inside and outside is an error. */
export function readParameters(body: unknown): ReadParameters {
  if (!isObject(body) || !('data' in body)) return { parameters: body };
  const { data, ...outer } = body;
  const limit = typeof data === 'string' ? findExceededLimit(data) : null;
  if (limit !== null) return { fault: { en: `data ${limit.en}`, zh: `data ${limit.zh}` } };
  const inner = typeof data === 'string' ? parseJson(data) : data;
  if (!isObject(inner))
    return {
      fault: {
        en: 'data must be an object, or an object as JSON text',
        zh: 'data 必须是对象，或对象的 JSON 文本',
      },
    };
  const duplicateName = Object.keys(outer)
    .find((name) => name in inner)
    ?.slice(0, 40);
  if (duplicateName !== undefined)
    return {
      fault: {
        en: `${duplicateName} is given twice, in data and at the top level`,
        zh: `${duplicateName} 在 data 内外重复出现`,
      },
    };
  return { parameters: { ...outer, ...inner } };
}

/**
 * Reads parameters as they are stored in XXL-Job, where unused ones stay in the text as null, blank or an empty list,
 * and a number may stand in quotes.
 */
export function readStoredParameters(body: unknown): ReadParameters {
  const read = readParameters(withoutUnused(body));
  if ('fault' in read) return read;
  const parameters = withoutUnused(read.parameters);
  if (
    isObject(parameters) &&
    typeof parameters.maxTaskCount === 'string' &&
    /^-?\d+$/.test(parameters.maxTaskCount)
  )
    return { parameters: { ...parameters, maxTaskCount: Number(parameters.maxTaskCount) } };
  return { parameters };
}

function withoutUnused(parameters: unknown): unknown {
  if (!isObject(parameters)) return parameters;
  const isUsed = (value: unknown): boolean =>
    Array.isArray(value)
      ? value.some(isUsed)
      : value !== null && (typeof value !== 'string' || value.trim() !== '');
  return Object.fromEntries(
    Object.entries(parameters)
      .filter(([, value]) => isUsed(value))
      .map(([name, value]) => [name, Array.isArray(value) ? value.filter(isUsed) : value]),
  );
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** @returns undefined if the text is not valid JSON */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
