/**
 * Reads JSON as a stream of tokens. A client's JSON is not trusted: it must be valid UTF-8, numbers stay text, and
 * depth and token size are limited.
 */
import { jsonParser, type Token } from 'stream-json/parser.js';
import { malformedLine } from '../../actions/pushes/accept/line-blocks.ts';
import { sameText, type Text } from '../../domain/text.ts';
import { RefusedError } from '../../errors/errors.ts';

/** A push is five levels deep. The limit keeps deeper JSON from using up memory. */
const DEPTH_MAX = 32;
/** The longest valid field has 255 characters. The limit keeps a token that does not end from filling the memory. */
const TOKEN_BYTES_MAX = 1024 * 1024;

/** The tokeniser throws a `RangeError` beyond this depth. */
const TOKENISER = { packValues: true, streamValues: false, maxDepth: DEPTH_MAX };

const TOO_DEEP = {
  en: `it is nested deeper than ${DEPTH_MAX} levels`,
  zh: `嵌套超过 ${DEPTH_MAX} 层`,
};

/** The tokeniser returns a symbol if the text completes no token, and otherwise an object with the tokens. */
function tokensOf(result: unknown): readonly Token[] {
  return typeof result === 'symbol' ? [] : (result as { values: Token[] }).values;
}

/** Reads one JSON value from pieces that may end anywhere. */
export class JsonTokenReader {
  readonly #decoder = new TextDecoder('utf-8', { fatal: true });
  readonly #tokenise = jsonParser(TOKENISER);
  #depth = 0;
  #readBytes = 0;
  #bytesSinceToken = 0;
  #complete = false;

  /** @throws RefusedError 400 `MALFORMED_BODY`, 413 if a token is too long */
  read(bytes: Uint8Array): readonly Token[] {
    const text = this.#decode(bytes, true);
    this.#readBytes += bytes.length;
    return this.#tokens(text, bytes.length);
  }

  /** @throws RefusedError 400 if the body ends before its JSON value does */
  end(): readonly Token[] {
    // The added line feed ends a last token, such as a number, that the tokeniser would otherwise wait to continue.
    const tokens = this.#tokens(`${this.#decode(new Uint8Array(), false)}\n`, 0);
    if (!this.#complete) throw this.#malformed({ en: 'the body ends too early', zh: '内容提前结束' });
    return tokens;
  }

  #decode(bytes: Uint8Array, stream: boolean): string {
    try {
      return this.#decoder.decode(bytes, { stream });
    } catch (error) {
      throw this.#malformed({ en: 'it is not UTF-8', zh: '不是 UTF-8 编码' }, error);
    }
  }

  #tokens(text: string, byteCount: number): readonly Token[] {
    const tokens = this.#parse(text);
    this.#bytesSinceToken = tokens.length === 0 ? this.#bytesSinceToken + byteCount : 0;
    if (this.#bytesSinceToken > TOKEN_BYTES_MAX) throw this.#tokenTooLong();
    for (const token of tokens) this.#trackDepth(token);
    return tokens;
  }

  #parse(text: string): readonly Token[] {
    try {
      const result = this.#tokenise(text);
      return tokensOf(result);
    } catch (error) {
      if (error instanceof RangeError) throw this.#malformed(TOO_DEEP, error);
      throw this.#malformed(sameText(error instanceof Error ? error.message : String(error)), error);
    }
  }

  #trackDepth(token: Token): void {
    if (token.name === 'startObject' || token.name === 'startArray') this.#depth += 1;
    else if (token.name === 'endObject' || token.name === 'endArray') this.#depth -= 1;
    if (this.#depth === 0) this.#complete = true;
  }

  #malformed(why: Text, cause?: unknown): RefusedError {
    return new RefusedError(
      'malformed',
      'MALFORMED_BODY',
      {
        en: `The body is not well-formed JSON, near byte ${this.#readBytes}: ${why.en}.`,
        zh: `请求内容不是正确的 JSON，约在第 ${this.#readBytes} 字节处：${why.zh}。`,
      },
      {},
      { cause },
    );
  }

  #tokenTooLong(): RefusedError {
    return new RefusedError(
      'too-large',
      'TOKEN_TOO_LARGE',
      {
        en: `A value in a push may have at most ${TOKEN_BYTES_MAX} bytes.`,
        zh: `报送中的单个值最多 ${TOKEN_BYTES_MAX} 字节。`,
      },
      { limit: { name: 'tokenBytesMax', value: TOKEN_BYTES_MAX } },
    );
  }
}

/** Reads the lines of an NDJSON body. Each line is one JSON value. */
export class JsonLineReader {
  /** @param line must not be blank; its line feed may be missing. @throws RefusedError 400 that names the line */
  read(line: string, number: number): readonly Token[] {
    const tokens = this.#parse(line, number);
    let depth = 0;
    for (const token of tokens) {
      if (token.name === 'startObject' || token.name === 'startArray') depth += 1;
      else if (token.name === 'endObject' || token.name === 'endArray') depth -= 1;
    }
    if (depth > 0 || tokens.length === 0)
      throw malformedLine(number, {
        en: 'the JSON value must end on the same line',
        zh: 'JSON 值必须在同一行内结束',
      });
    return tokens;
  }

  /**
   * Each line gets a new tokeniser, which accepts one value and nothing after it. A tokeniser for the whole body would
   * wait for the rest of a word or string that begins on the line, and would report nothing if the body ended there.
   */
  #parse(line: string, number: number): readonly Token[] {
    const tokenise = jsonParser(TOKENISER);
    try {
      const result = tokenise(`${line}\n`);
      return tokensOf(result);
    } catch (error) {
      if (error instanceof RangeError) throw malformedLine(number, TOO_DEEP, error);
      const why = error instanceof Error ? error.message : String(error);
      throw malformedLine(
        number,
        {
          en: `it is not well-formed JSON (${why}). Send one station per line`,
          zh: `不是正确的 JSON（${why}）。请每行发送一个电站`,
        },
        error,
      );
    }
  }
}
