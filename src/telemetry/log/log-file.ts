/**
 * Writes the log to files. A line that cannot be written is dropped, and the next one is tried again (RUN-50). Pino's
 * own streams throw instead and keep the line in memory; a rotating stream of Node ends at its first error.
 */
import { appendFileSync, existsSync, fstatSync, renameSync, statSync } from 'node:fs';
import type { DestinationStream } from 'pino';

const FILE_BYTES_MAX = 10_000_000;
const OLD_FILES = 4;
const STANDARD_OUTPUT = 1;

/** A full file becomes `<file>.1`. The file is opened for each line, so that deleting it frees its space. */
export function rotatingFile(file: string, bytesMax = FILE_BYTES_MAX): DestinationStream {
  return droppingFailedLines((text) => {
    if ((statSync(file, { throwIfNoEntry: false })?.size ?? 0) >= bytesMax) rotate(file);
    appendFileSync(file, text, { mode: 0o600 });
  });
}

/** Undefined if standard output is a terminal or a pipe, which a full disk does not affect. */
export function redirectedOutput(): DestinationStream | undefined {
  if (!fstatSync(STANDARD_OUTPUT).isFile()) return undefined;
  return droppingFailedLines((text) => appendFileSync(STANDARD_OUTPUT, text));
}

function rotate(file: string): void {
  for (let number = OLD_FILES; number > 0; number--) {
    const newer = number === 1 ? file : `${file}.${number - 1}`;
    if (existsSync(newer)) renameSync(newer, `${file}.${number}`);
  }
}

function droppingFailedLines(append: (text: string) => void): DestinationStream {
  let hasFailed = false;
  return {
    write: (line) => {
      try {
        // A failed write may have left half a line.
        append(hasFailed ? `\n${line}` : line);
        hasFailed = false;
      } catch {
        hasFailed = true;
      }
    },
  };
}
