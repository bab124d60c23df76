/**
 * Remembers who sent the current request to Bull Board, the third-party page that shows tasks. Bull Board does not
 * pass the request on to our queue adapter, but the adapter needs the user's name for the audit.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { Language } from '../../domain/text.ts';

export interface BoardUser {
  /** The name that the audit records. */
  readonly operator: string;
  readonly language: Language;
}

const boardUsers = new AsyncLocalStorage<BoardUser>();

/** `currentBoardUser` returns this user in everything that `work` calls, also after an `await`. */
export function runAsBoardUser(user: BoardUser, work: () => void): void {
  boardUsers.run(user, work);
}

export function currentBoardUser(): BoardUser {
  const user = boardUsers.getStore();
  if (user === undefined) throw new Error('Broken assumption: the board is called outside a request');
  return user;
}
