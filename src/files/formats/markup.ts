/** Streams XML or HTML through a parser, within limits. Entities of a document type are never expanded. */
import { Parser } from 'htmlparser2';
import { cellTooLong, tooMany, unreadable } from '../table-refusals.ts';

export type Attributes = Readonly<Record<string, string | undefined>>;

/** The names of elements come without their namespace prefix. */
export interface MarkupHandler {
  open(name: string, attributes: Attributes): void;
  text?(text: string): void;
  /** @param isImplied whether the element has no end tag */
  close?(name: string, isImplied: boolean): void;
  /** If true, the rest of the document is skipped. */
  isDone?(): boolean;
}

const DEPTH_MAX = 500;
/** The parser keeps a tag or comment in memory until it ends. */
const TAG_LENGTH_MAX = 2_000_000;

export async function parseMarkup(
  language: 'xml' | 'html',
  chunks: AsyncIterable<string> | Iterable<string>,
  handler: MarkupHandler,
): Promise<void> {
  let depth = 0;
  let pendingLength = 0;
  let hasEnded = false;
  const parser = new Parser(
    {
      onopentag(name, attributes) {
        pendingLength = 0;
        if (++depth > DEPTH_MAX) throw unreadable();
        handler.open(withoutPrefix(name), attributes);
      },
      ontext(text) {
        pendingLength = 0;
        handler.text?.(text);
      },
      onclosetag(name, isImplied) {
        // The file was cut off.
        if (hasEnded && language === 'xml') throw unreadable();
        depth--;
        handler.close?.(withoutPrefix(name), isImplied);
      },
    },
    { xmlMode: language === 'xml' },
  );
  for await (const chunk of chunks) {
    pendingLength += chunk.length;
    if (pendingLength > TAG_LENGTH_MAX)
      throw tooMany({ en: 'characters in one tag', zh: '个字符（单个标签）' }, TAG_LENGTH_MAX);
    parser.write(chunk);
    if (handler.isDone?.()) return;
  }
  hasEnded = true;
  parser.end();
}

function withoutPrefix(name: string): string {
  const colon = name.indexOf(':');
  return colon === -1 ? name : name.slice(colon + 1);
}

/** Finds an attribute whatever its namespace prefix is. */
export function attribute(attributes: Attributes, name: string): string | undefined {
  for (const key in attributes) if (withoutPrefix(key) === name) return attributes[key];
  return undefined;
}

export function isTrue(value: string | undefined): boolean {
  return value === '1' || value === 'true';
}

/** Whether a height or width is given as 0. */
export function isZero(size: string | undefined): boolean {
  return size !== undefined && Number.parseFloat(size) === 0;
}

/** Collects the text of one cell, and refuses it as soon as it is too long. */
export class CellText {
  readonly #lengthMax: number;
  #text = '';

  constructor(lengthMax: number) {
    this.#lengthMax = lengthMax;
  }

  add(text: string): void {
    this.#text += text;
    if (this.#text.length > this.#lengthMax) throw cellTooLong(this.#lengthMax);
  }

  take(): string {
    const text = this.#text;
    this.#text = '';
    return text;
  }
}
