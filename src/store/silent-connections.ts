/**
 * Notices connections on which the server has gone silent, as after a switch of the primary that closes nothing
 * (ENG-25). Most statements may take long, so only those that are marked as `QUICK` have a deadline.
 */
import type { Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import type { PoolConnection, Query } from 'mysql2';
import { errorAndCauses } from '../errors/causes.ts';
import { sql } from './statement.ts';

/** Ends a statement that reads a few rows at most, and commits nothing. */
export const QUICK = sql`/* quick */`;

/** Longer than a wait for a lock (ENG-12). */
const DEADLINE_MS = 3_000;
/** If this process has stalled, its timers fire before it has read the responses that arrived meanwhile. */
const READING_MS = 100;
/** A server that has stalled needs this time to respond on its old connections too. */
const CATCHING_UP_MS = 500;
const SILENT = 'The database has not responded on this connection';

/** Closes the connection if a `QUICK` statement misses its deadline. The statement then fails. */
export function enforceDeadlines(connection: PoolConnection, onMissed: () => void): void {
  const query = connection.query.bind(connection) as (...parts: unknown[]) => Query;
  const watch = async () => {
    const closeIfSilent = listenTo(connection);
    for (const ms of [DEADLINE_MS, READING_MS]) await pause(ms, null, { ref: false });
    if (closeIfSilent()) onMissed();
  };
  connection.query = (...parts: unknown[]) => {
    const command = query(...parts);
    if (command.sql.endsWith(QUICK.text)) void watch();
    return command;
  };
}

/**
 * Closes the connections on which nothing arrives although the server responds on a new one. Their statements would
 * hang for a minute. If the server has only stalled, their work goes on.
 */
export async function closeSilent(
  connections: Iterable<PoolConnection>,
  untilNewConnectionWorks: () => Promise<void>,
): Promise<void> {
  const closers = [...connections].map(listenTo);
  await untilNewConnectionWorks();
  await pause(CATCHING_UP_MS, null, { ref: false });
  for (const closeIfSilent of closers) closeIfSilent();
}

export function hasMissedDeadline(thrown: unknown): boolean {
  return errorAndCauses(thrown).some(({ message }) => message.includes(SILENT));
}

/** @returns a function that closes the connection unless something has arrived since, and says whether it did */
function listenTo(connection: PoolConnection): () => boolean {
  const { stream } = connection as unknown as { readonly stream: Socket };
  const { bytesRead } = stream;
  return () => {
    if (stream.destroyed || stream.bytesRead > bytesRead) return false;
    stream.destroy(Object.assign(new Error(SILENT), { code: 'ETIMEDOUT' }));
    return true;
  };
}
