// Looks for MySQL and Redis once, before the lanes start. They are downloaded if necessary.

import { startStack } from '../../src/stack/embedded-stack.ts';
import { StackError } from '../../src/stack/stack-error.ts';
import { noteServersFound, serverSearch } from '../../test/support/run/server-search.ts';

/** @returns null if both servers start; otherwise the causes, and advice */
export async function findServerProblem(): Promise<string | null> {
  try {
    const stack = await startStack({
      ...serverSearch(),
      purpose: 'test',
      fresh: true,
      databaseUrl: process.env.DATABASE_URL || undefined,
      redisUrl: process.env.REDIS_URL || undefined,
      log: (line) => console.log(line),
    });
    await stack.stop();
    noteServersFound();
    return null;
  } catch (error) {
    if (error instanceof StackError) return error.message;
    throw error;
  }
}
