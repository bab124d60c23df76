/**
 * Approves or rejects the waiting payees of a whole import (PYE-7). A task of the stage `import` does it in steps, so
 * no guard is held for long, and after a crash the work goes on where it stopped.
 */

import { compareIds } from '../../domain/ids.ts';
import { type AccountWarning, bitsOf, hasEntered } from '../../domain/payees/bank-account.ts';
import {
  type DecisionProgress,
  type DecisionTask,
  decisionTaskPrefix,
  type ImportDecision,
} from '../../domain/payees/import-decision.ts';
import { sha256Hex } from '../../domain/sha256.ts';
import { acceptSharedTask } from '../../engine/accept-tasks.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import type { Db } from '../../store/db.ts';
import { showImport } from '../../store/imports/import-lists.ts';
import { lockImport } from '../../store/imports/imports.ts';
import {
  findLastDecision,
  groupImportedPayees,
  listWaitingOfImport,
} from '../../store/payees/imported-payees.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import { noSuchImport } from '../imports/refusals.ts';
import { requireSecondPerson } from '../users/second-person.ts';
import { approveVersions, lockVersions, type Rejection, rejectVersions } from './decide-accounts.ts';
import * as refusals from './refusals.ts';

const VERSIONS_PER_STEP = 500;

type Groups = Awaited<ReturnType<typeof groupImportedPayees>>;

export interface DecisionRequest extends Rejection {
  readonly decision: ImportDecision;
  readonly acceptedWarnings: readonly AccountWarning[];
  /** From `readImportedPayees`, as the person has seen it. */
  readonly shown: string;
}

/** `shown` changes whenever a waiting version is added, decided, or gets a warning. */
export async function readImportedPayees(
  db: Db,
  importId: string,
): Promise<{ readonly groups: Groups; readonly waiting: Groups; readonly shown: string }> {
  const groups = await groupImportedPayees(db, importId);
  const waiting = groups.filter(({ status }) => status === 'WAITING');
  return { groups, waiting, shown: sha256Hex(JSON.stringify([importId, waiting])) };
}

/** @throws RefusedError */
export async function startDecision(store: Store, importId: string, request: DecisionRequest): Promise<void> {
  const { decision, actor, reason, acceptedWarnings } = request;
  await store.transaction('start decision on payees', async (tx) => {
    await lockImport(tx, importId);
    const stored = await showImport(tx, importId);
    if (stored === null) throw noSuchImport(importId);
    const isOwn = hasEntered(
      { enteredBy: stored.startedBy ?? stored.createdBy, uploadedBy: stored.createdBy },
      actor,
    );
    if (decision === 'APPROVE')
      requireSecondPerson('BANK_ACCOUNT', [stored.startedBy, stored.createdBy], { name: actor });
    if (!request.isClerk && !isOwn) throw refusals.notYours();
    const last = await findLastDecision(tx, importId);
    if (stored.state === 'RUNNING' || last?.state === 'RUNNING') throw refusals.stillRunning();
    const { waiting, shown } = await readImportedPayees(tx, importId);
    if (shown !== request.shown) throw refusals.changedSinceShown();
    const isMeant = ({ warnings }: Groups[number]) =>
      decision === 'REJECT' || (warnings & ~bitsOf(acceptedWarnings)) === 0;
    const toChange = countOf(waiting.filter(isMeant));
    if (toChange === 0) throw refusals.nothingToDecide();

    const lastId = waiting
      .map((group) => group.lastId)
      .toSorted(compareIds)
      .at(-1)!;
    const data: DecisionTask = {
      importId,
      decision,
      actor,
      reason,
      acceptedWarnings,
      lastId,
      versions: countOf(waiting),
    };
    const taskCode = `${decisionTaskPrefix(importId)}${last?.taskId ?? 0}`;
    await acceptSharedTask(tx, 'import', { taskCode, data });
    const after = { toChange, leftOut: data.versions - toChange, accountWarnings: acceptedWarnings };
    await recordOperation(tx, {
      actor,
      reason,
      action: `IMPORT_PAYEES_${decision}`,
      target: importId,
      before: null,
      after,
    });
  });
}

export function countOf(groups: Groups): number {
  return groups.reduce((sum, { versions }) => sum + Number(versions), 0);
}

/**
 * Decides on the next versions. One that may not be approved stays as it is.
 * @returns null if none was left
 */
export async function decideNextPayees(
  tx: Transaction,
  task: DecisionTask,
  { afterId, decided, leftOut }: DecisionProgress,
): Promise<DecisionProgress | null> {
  const ids = await listWaitingOfImport(
    tx,
    task.importId,
    { afterId, lastId: task.lastId },
    VERSIONS_PER_STEP,
  );
  if (ids.length === 0) return null;
  const versions = await lockVersions(tx, ids);
  const decide = task.decision === 'APPROVE' ? approveVersions : rejectVersions;
  const obstacles = await decide(tx, versions, task);
  return {
    afterId: ids.at(-1)!,
    decided: decided + ids.length - obstacles.length,
    leftOut: leftOut + obstacles.length,
  };
}
