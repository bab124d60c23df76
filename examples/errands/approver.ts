/** The second party of the demo's and the benchmark's payment orders. The admin token submits them. */
import { createProgramToken } from '../../src/actions/users/program-tokens.ts';
import type { Store } from '../../src/store/store.ts';

/** Does what `rooftally tokens create approver` does. @returns the token */
export async function createApproverToken(store: Store): Promise<string> {
  const approver = { name: 'approver', roles: ['clerk'], userId: null } as const;
  return (await createProgramToken(store, approver, { actor: 'command-line', reason: null })).token;
}
