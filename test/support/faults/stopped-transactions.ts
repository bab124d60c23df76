/**
 * Two transactions in a forced order: the first stops just before its commit, the second waits for a row that the first
 * has locked, and then the first commits.
 */

import { inspect } from 'node:util';
import type { StageName } from '../../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import type { Store } from '../../../src/store/store.ts';
import type { Transaction } from '../../../src/store/transaction.ts';
import { signal, untilWaiting } from '../engine/engine.ts';
import { changeTasks } from '../engine/tasks.ts';
import type { Payments } from '../worlds/payments.ts';
import { claim, unclaim, workDirectly } from '../worlds/stages.ts';

export interface Stopped {
  /** Lets the transaction commit, and waits until it has. */
  readonly commit: () => Promise<void>;
}

/** Does the work of a stage and stops before the commit. */
export async function stopStageWork(
  { store, stages, engine }: Payments,
  stage: StageName,
  partnerOrgId: string,
): Promise<Stopped> {
  const claimed = await claim({ ...stages, engine }, stage, partnerOrgId);
  const mayCommit = signal();
  const workDone = signal();
  const done = workDirectly(store, engine.handlers.get(stage)!, claimed, {
    beforeCommit: async () => {
      workDone.give();
      await mayCommit.given;
    },
  });
  await Promise.race([workDone.given, done]);
  return {
    commit: async () => {
      mayCommit.give();
      const { results } = await done;
      await unclaim(store, claimed);
      // `workDirectly` stores no task results. So each task without a further step is marked as successful here.
      const ended = [...results].flatMap(([id, result]) => (result.kind === 'continues' ? [] : [id]));
      if (ended.length > 0) await changeTasks(store, { id: ended }, { status: TaskStatus.SUCCESS });
    },
  };
}

/** Runs a command and stops before the commit. */
export async function stopCommand(store: Store, run: (store: Store) => Promise<unknown>): Promise<Stopped> {
  const mayCommit = signal();
  const workDone = signal();
  // The command gets a stand-in for the store. Its only method is this one, which pauses after the work.
  const transaction = (name: string, work: (tx: Transaction) => Promise<unknown>) =>
    store.transaction(name, async (tx) => {
      const result = await work(tx);
      workDone.give();
      await mayCommit.given;
      return result;
    });
  const done = run({ transaction } as unknown as Store);
  await Promise.race([workDone.given, done]);
  return {
    commit: async () => {
      mayCommit.give();
      await done;
    },
  };
}

/** Starts the second operation while the first is stopped, waits until it is blocked, and lets the first commit. */
export async function commitInOrder<T>(store: Store, first: Stopped, second: () => Promise<T>): Promise<T> {
  const waiting = second();
  await untilWaiting(store).catch((cause) => {
    throw new Error(`The second operation did not wait for a lock: ${inspect(waiting)}`, { cause });
  });
  await first.commit();
  return waiting;
}
