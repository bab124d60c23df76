/**
 * Writes the log: one JSON line for each event. Errors are reduced to what `reportError` allows. Equal warnings about
 * errors are written once and then only counted.
 */
import { type DestinationStream, type LogFn, type Logger, pino } from 'pino';
import { type ErrorReport, reportError } from '../../errors/error-text.ts';
import { monotonicMs } from '../clock.ts';
import { redirectedOutput } from './log-file.ts';
import { RepeatedWarnings } from './repeats.ts';

export interface LogOptions {
  readonly level: string;
  readonly worker: string;
  /** Default: standard output. */
  readonly to?: DestinationStream | undefined;
}

export interface Log {
  readonly logger: Logger;
  /** Writes how often each warning was repeated since the last count. */
  writeCounts(): void;
  /** Writes the remaining counts and stops the regular ones. */
  close(): void;
}

const COUNT_EVERY_MS = 60_000;
/** Pino's number for `warn`. Only repeated warnings are counted; lines of the level `error` are always written. */
const WARN_LEVEL = 40;

export function createLog({ level, worker, to = redirectedOutput() }: LogOptions): Log {
  const repeats = new RepeatedWarnings();
  const options = {
    name: 'rooftally',
    level,
    base: { worker },
    serializers: { err: (value: unknown) => (value instanceof Error ? reportError(value) : value) },
    hooks: {
      // Pino calls this for each line. The line is dropped unless `write` is called.
      logMethod(this: Logger, args: Parameters<LogFn>, write: LogFn, lineLevel: number) {
        const line = errorLineOf(args);
        if (line === null) write.apply(this, args);
        else if (lineLevel !== WARN_LEVEL || repeats.isNew(keyOf(line), line))
          write.call(this, line.fields, line.message);
      },
    },
  };
  const logger = to === undefined ? pino(options) : pino(options, to);
  let sinceMs = monotonicMs();
  const writeCounts = () => {
    const seconds = Math.max(1, Math.round((monotonicMs() - sinceMs) / 1000));
    sinceMs = monotonicMs();
    for (const { fields, message, times } of repeats.takeCounted())
      logger.warn(fields, `${message}: ${times} more times in the last ${seconds} s`);
  };
  const timer = setInterval(writeCounts, COUNT_EVERY_MS).unref();
  return {
    logger,
    writeCounts,
    close: () => {
      clearInterval(timer);
      writeCounts();
    },
  };
}

interface ErrorLine {
  readonly fields: Readonly<Record<string, unknown>> & { readonly err: ErrorReport };
  readonly message: string;
}

/** The reports that were created here. Libraries may throw any object, so no other object counts as a report. */
const reports = new WeakSet<object>();

/**
 * Replaces the error in the arguments of a log call by its report.
 * @returns null if the line can be written as it is: it has no error, or it comes from `writeCounts` and has a report
 */
function errorLineOf([first, second]: readonly unknown[]): ErrorLine | null {
  const fields = first instanceof Error ? { err: first } : first;
  if (typeof fields !== 'object' || fields === null || !('err' in fields)) return null;
  if (typeof fields.err === 'object' && fields.err !== null && reports.has(fields.err)) return null;
  const err = reportError(fields.err);
  reports.add(err);
  // If a line has no message, pino would use the original message of the error.
  return { fields: { ...fields, err }, message: typeof second === 'string' ? second : err.message };
}

/** Warnings with the same key count as equal. Numbers and ids are left out, such as ports, tasks and times. */
function keyOf({ fields, message }: ErrorLine): string {
  const { type, code, errno, message: text } = fields.err;
  const withoutIds = (part: unknown) => String(part ?? '').replace(/[\w-]*\d[\w-]*/g, '#');
  return JSON.stringify([
    message,
    withoutIds(fields.where),
    fields.code,
    type,
    code,
    errno,
    withoutIds(text),
  ]);
}
