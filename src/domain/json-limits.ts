/**
 * Limits for JSON that is parsed as a whole (CNF-2). They are checked before it is parsed: deep nesting overflows the
 * stack, and each value costs time during which the process serves no other request.
 */
import type { Text } from './text.ts';

const DEPTH_MAX = 32;
/** The longest list of a request has 20,000 ids. */
const VALUES_MAX = 50_000;

/** @returns the end of a sentence that names the exceeded limit, or null. The syntax is not checked. */
export function findExceededLimit(json: string): Text | null {
  let [depth, values, previous] = [0, 0, ''];
  for (let at = 0; at < json.length; at++) {
    const character = json[at]!;
    if (character <= ' ') continue;
    const closes = character === ']' || character === '}';
    if (!closes && (previous === '[' || previous === '{' || previous === ',')) values++;
    if (closes) depth--;
    else if (character === '[' || character === '{') depth++;
    else if (character === '"') at = endOfString(json, at);
    if (depth > DEPTH_MAX)
      return { en: `is nested deeper than ${DEPTH_MAX} levels`, zh: `嵌套超过 ${DEPTH_MAX} 层` };
    if (values > VALUES_MAX)
      return { en: `has more than ${VALUES_MAX} values`, zh: `包含的值超过 ${VALUES_MAX} 个` };
    previous = character;
  }
  return null;
}

function endOfString(json: string, start: number): number {
  let at = start + 1;
  while (at < json.length && json[at] !== '"') at += json[at] === '\\' ? 2 : 1;
  return at;
}
