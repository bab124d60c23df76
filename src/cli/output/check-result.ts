/** Prints the result of a check as one line, such as "ok    Redis: 8.0.6, noeviction". */

import { print } from './print.ts';
import { say } from './say.ts';

export function reportPassed(subject: string, detail: string): void {
  print(`${say({ en: 'ok   ', zh: '正常' })} ${subject}: ${detail}`);
}

/** Also sets the exit code of the command to 1. The command continues with its other checks. */
export function reportFailed(subject: string, detail: string): void {
  print(`${say({ en: 'WRONG', zh: '错误' })} ${subject}: ${detail}`);
  process.exitCode = 1;
}
