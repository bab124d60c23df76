/**
 * Decides which parts of an error may appear in a log, in a column, in an answer or on a terminal.
 *
 * Errors of libraries contain more than they should. ioredis adds the arguments of the command, even the password of
 * `AUTH`. The MySQL driver adds the whole statement with its values. Both quote values in their messages. So only the
 * members of `ErrorReport` are passed on, and quoted values are removed from messages that we did not write ourselves.
 */

/** An error whose message we wrote ourselves. It must not quote values of a statement, a request or an address. */
export class PlainError extends Error {}

export interface ErrorReport {
  readonly type: string;
  readonly message: string;
  readonly code?: string;
  readonly errno?: number;
  readonly sqlState?: string;
  /** Type, message, and where it was thrown. */
  readonly stack: string;
  readonly cause?: ErrorReport;
}

/** The length of the columns in which errors are stored. */
const TEXT_LENGTH_MAX = 1_000;
const FRAMES_MAX = 20;
const CAUSES_MAX = 4;

export function reportError(thrown: unknown, causesMax = CAUSES_MAX): ErrorReport {
  const message = textOf(thrown);
  if (!(thrown instanceof Error)) return { type: typeof thrown, message, stack: message };
  const { code, errno, sqlState } = thrown as { code?: unknown; errno?: unknown; sqlState?: unknown };
  const type = isIdentifier(thrown.name) ? thrown.name : 'Error';
  const cause = causeOf(thrown);
  return {
    type,
    message,
    ...(isIdentifier(code) ? { code } : {}),
    ...(typeof errno === 'number' ? { errno } : {}),
    ...(isIdentifier(sqlState) ? { sqlState } : {}),
    stack: [`${type}: ${message}`, ...framesOf(thrown)].join('\n'),
    ...(cause === undefined || causesMax === 0 ? {} : { cause: reportError(cause, causesMax - 1) }),
  };
}

/** Returns the message without the values that it quotes. */
export function textOf(thrown: unknown): string {
  const text = thrown instanceof PlainError ? thrown.message : withoutValues(thrown);
  const redacted = hideCredentials(text);
  return redacted.length <= TEXT_LENGTH_MAX ? redacted : `${redacted.slice(0, TEXT_LENGTH_MAX - 1)}…`;
}

/**
 * Turns `redis://:secret@host` into `redis://…@host`, and `?password=secret` into `?password=…`. A password that was
 * not URL-encoded may contain an `@` itself.
 */
export function hideCredentials(text: string): string {
  return text
    .replace(/\b([a-z][a-z0-9+.-]*:\/\/)\S*@/gi, '$1…@')
    .replace(/([?&][\w-]*(?:pass(?:word|wd)?|pwd|auth|secret|token|key)=)[^&\s]+/gi, '$1…');
}

/** @returns the command that the access rules of Redis have refused, such as `info`; null for any other error */
export function findForbiddenCommand({ message }: Error): string | null {
  return FORBIDDEN_COMMAND.exec(message)?.[1] ?? null;
}

/**
 * Numbers of database errors whose messages quote names of tables, columns, users and databases, but never a value:
 * access denied (1044, 1045, 1130, 1698), unknown name (1049, 1054, 1146), missing value (1048, 1364), table full
 * (1114), check constraint failed (3819, 4025).
 */
const NAMES_ONLY: ReadonlySet<unknown> = new Set([
  1044, 1045, 1048, 1049, 1054, 1114, 1130, 1146, 1364, 1698, 3819, 4025,
]);
/** A name that the server puts behind the values: `… for key 'bill.uk_bill'`, `… for column 'rent' at row 1`. */
const NAME_AT_END = /(?: for | in value for )(?:key|column|table) ['`][\w$.`-]+['`](?: at row \d+)?\.?$/;
/** A name from our own source code: `(reading 'length')`. */
const NAME_IN_SOURCE = /\((?:reading|setting) '[\w$]+'\)$/;
/** A command that the access rules of Redis forbid. Redis names it from its own table, without arguments. */
const FORBIDDEN_COMMAND = /no permissions to run the '([\w|.-]+)' command[^'"`\n]*$/;
/**
 * From the first opening quotation mark to the last closing one, because a value may contain quotation marks itself.
 */
const QUOTED = /(?<!\w)['"`](?:.*['"`](?!\w)|.*$)/s;
/** Messages that contain values without quotation marks, each with its replacement. */
const BARE_VALUES: readonly [RegExp, string][] = [
  [/^Cannot convert .* to a BigInt$/s, 'Cannot convert … to a BigInt'],
  [/^Cannot use 'in' operator to search for .*$/s, "Cannot use 'in' operator"],
  [/(\[DecimalError\] [^:]+: ).*$/s, '$1…'],
  [/ Received .*$/s, ''],
];

/** Turns `Duplicate entry 'Zhang' for key 'uk_name'` into `Duplicate entry '…' for key 'uk_name'`. */
function withoutValues(thrown: unknown): string {
  // Some objects cannot be converted to a string.
  if (typeof thrown === 'object' && !(thrown instanceof Error)) return Object.prototype.toString.call(thrown);
  if (!(thrown instanceof Error)) return String(thrown).replace(QUOTED, "'…'");
  // If several addresses were tried, only the causes of the error have a message.
  if (thrown.message === '' && thrown instanceof AggregateError) return withoutValues(thrown.errors[0]);
  const { sqlMessage, errno } = thrown as { sqlMessage?: unknown; errno?: unknown };
  // `message` may begin with the whole statement.
  const text = typeof sqlMessage === 'string' ? sqlMessage : thrown.message;
  if (NAMES_ONLY.has(errno)) return firstLine(text);
  const name =
    (NAME_AT_END.exec(text) ?? NAME_IN_SOURCE.exec(text) ?? FORBIDDEN_COMMAND.exec(text))?.[0] ?? '';
  const beforeName = BARE_VALUES.reduce(
    (rest, [pattern, replacement]) => rest.replace(pattern, replacement),
    text.slice(0, text.length - name.length),
  );
  return firstLine(beforeName.replace(QUOTED, "'…'")) + name;
}

function firstLine(text: string): string {
  return text.split('\n', 1)[0] ?? text;
}

/** Returns only the lines that look like stack frames. The lines before them repeat the message. */
function framesOf({ stack }: Error): string[] {
  const isFrame = (line: string) =>
    /^ +at .*(?::\d+:\d+\)?|\((?:<anonymous>|native|index \d+)\))$/.test(line);
  return String(stack ?? '')
    .split('\n')
    .filter(isFrame)
    .slice(0, FRAMES_MAX);
}

/** If several addresses were tried, one error has several causes. The first one is enough. */
function causeOf(error: Error): unknown {
  if (error.cause !== undefined) return error.cause;
  return error instanceof AggregateError ? error.errors[0] : undefined;
}

function isIdentifier(value: unknown): value is string {
  return typeof value === 'string' && /^[\w.:-]{1,60}$/.test(value);
}
