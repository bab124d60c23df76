// The MySQL or the Redis that a demo, a test run or a benchmark uses (see `embedded-stack.ts`).

import type { ProgramOrigin } from './locate.ts';
import type { Server } from './server.ts';

/**
 * `given`: the server was already running at a configured address. Otherwise we started a program that was installed
 * (`path`) or taken from downloaded packages (`unpacked`).
 */
export type Origin = 'given' | ProgramOrigin;

export interface StackServer {
  /** The address for clients, with the password. */
  url: string;
  /** "MySQL 9.7.0" */
  version: string;
  origin: Origin;
  /** Stops, kills and restarts the process. */
  server: Server;
}
