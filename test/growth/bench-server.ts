import { START_TIME } from '../../bench/company.ts';
import { startServer } from '../../bench/server.ts';
import { getStack } from '../support/run/servers.ts';

/** The benchmark's process with its own calendar, on a new database. */
export function startBenchServer() {
  const { databaseUrl, redisUrl } = getStack();
  return startServer({ databaseUrl, redisUrl, startTime: START_TIME });
}
