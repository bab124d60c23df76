/** Remembers who uses Bull Board, because it does not tell its queues who sent a request. */
import { AsyncLocalStorage } from 'node:async_hooks';

export interface BoardUser {
  /** The name that the audit records. */
  readonly operator: string;
}

const boardUsers = new AsyncLocalStorage<BoardUser>();

export function runAsBoardUser(user: BoardUser, work: () => void): void {
  boardUsers.run(user, work);
}

export function currentBoardUser(): BoardUser {
  const user = boardUsers.getStore();
  if (user === undefined) throw new Error('Broken assumption: the board is called outside a request');
  return user;
}
