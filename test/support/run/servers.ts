/**
 * The MySQL and Redis that the tests of a run share. Importing this file requests them, so a run of tests without a
 * database starts no server.
 */
import type { Stack } from '../../../src/stack/embedded-stack.ts';
import { shared } from './stack.ts';

shared.isWanted = true;

export function getStack(): Stack {
  if (!shared.stack) throw new Error('the servers are started by a hook of mocha, see .mocharc.json');
  return shared.stack;
}
