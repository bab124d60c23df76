/** The second parties of the demo and the benchmark. The admin token enters and submits, and these approve. */
import { randomUUID } from 'node:crypto';
import { createProgramToken } from '../../src/actions/users/program-tokens.ts';
import { createUser } from '../../src/actions/users/user-accounts.ts';
import type { Store } from '../../src/store/store.ts';

const COMMAND = { actor: 'command-line', reason: null };

/** For orders. Does what `rooftally tokens create approver` does. @returns the token */
export async function createApproverToken(store: Store): Promise<string> {
  const approver = { name: 'approver', roles: ['clerk'], userId: null } as const;
  return (await createProgramToken(store, approver, COMMAND)).token;
}

/** For bank accounts, which only a person may approve. @returns the token of a new user */
export async function createClerkToken(store: Store): Promise<string> {
  const user = { name: `clerk-${randomUUID().slice(0, 8)}`, password: randomUUID() };
  const userId = await createUser(store, { ...user, roles: ['admin', 'clerk'] }, COMMAND);
  return (await createProgramToken(store, { name: 'script', roles: ['clerk'], userId }, COMMAND)).token;
}
