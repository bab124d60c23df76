/**
 * Formats errors for the terminal. An expected error has a message that says what to do; any other error is shown with
 * its stack trace. Passwords in addresses and values of SQL statements are removed.
 */

import { ConfigError } from '../../../config/config-error.ts';
import { sameText, type Text } from '../../domain/text.ts';
import { hideCredentials, reportError, textOf } from '../../errors/error-text.ts';
import { Failure, RefusedError } from '../../errors/errors.ts';
import { StackError } from '../../stack/stack-error.ts';
import { say } from './say.ts';

/** Returns the error without a stack trace. */
export function errorLine(error: unknown): string {
  return say(errorInBothLanguages(error));
}

export function errorInBothLanguages(error: unknown): Text {
  const hidden = ({ en, zh }: Text) => ({ en: hideCredentials(en), zh: hideCredentials(zh) });
  if (error instanceof Failure || error instanceof StackError) return hidden(error.text);
  if (error instanceof RefusedError) return hidden(error.detail);
  return sameText(hasUserText(error) ? hideCredentials(error.message) : textOf(error));
}

/** Returns the error with a stack trace, unless its message already says what to do. */
export function errorText(error: unknown): string {
  // `reportError` logs nothing. It only returns a description of the error without secrets.
  return hasUserText(error) ? errorLine(error) : reportError(error).stack;
}

function hasUserText(error: unknown): error is Error {
  return [Failure, RefusedError, ConfigError, StackError].some((kind) => error instanceof kind);
}
