/** Runs waiting tasks in the test's own process, in place of the workers. See `manual-mode.ts`. */
import type { StageName } from '../../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import type { Engine } from '../../../src/engine/engine.ts';
import { takeTurn } from '../../../src/engine/take-turn.ts';
import type { Db } from '../../../src/store/db.ts';
import { AS, pick, sql } from '../../../src/store/statement.ts';
import { Handovers, Tasks } from '../database/tables.ts';
import { requireManualMode } from './manual-mode.ts';
import { makeTasksDue } from './tasks.ts';

const ROUNDS_MAX = 1_000;

export interface DrainOptions {
  /** In the order of their turns. Tasks of other stages stay as they are. */
  readonly stages: readonly StageName[];
  /** Default: all partners. */
  readonly partnerOrgId?: string;
  /** Also runs postponed tasks and retries, without their delays. Then no task may be left. */
  readonly withScheduled?: boolean;
  /** Replaces the plain turn, for a test that follows each turn in a model. */
  readonly turn?: (stage: StageName, partnerOrgId: string) => Promise<unknown>;
}

/** The work of one partner at one stage. */
interface Work {
  readonly stage: string;
  readonly partnerOrgId: string;
  /** Changes whenever one of the tasks is claimed. */
  readonly progress: string;
}

/**
 * Runs the due tasks, and the tasks that they create, until none is due. Tasks that no worker could take either stay:
 * those of a paused stage, and those of a slot that the test holds.
 * @throws Error if the tasks do not end, or if workers run
 */
export async function drain(engine: Engine, options: DrainOptions): Promise<void> {
  const { store } = engine;
  const { stages, partnerOrgId, withScheduled = false, turn = turnOf(engine) } = options;
  requireManualMode(store);
  let previous = '';
  for (let round = 0; round < ROUNDS_MAX; round++) {
    if (withScheduled)
      await makeTasksDue(store, {
        claimable: 1,
        stage: [...stages],
        nextExecuteTime: sql`> NOW(3)`,
        ...(partnerOrgId === undefined ? {} : { partnerOrgId }),
      });
    let work = await listWork(store, options);
    const current = JSON.stringify(work);
    if (work.length === 0 || (current === previous && !withScheduled)) return;
    if (current === previous) break;
    previous = current;
    for (const stage of stages) {
      const ofStage = work.filter((one) => one.stage === stage);
      for (const one of ofStage) await turn(stage, one.partnerOrgId);
      if (ofStage.length > 0) work = await listWork(store, options);
    }
    if (work.length === 0) return;
  }
  throw new Error(`Tasks are left that do not end: ${previous}`);
}

/** Returns a function that takes one turn with a partner's slot, as a worker does when it is woken. */
export function turnOf(engine: Engine) {
  return (stage: StageName, partnerOrgId: string, slotNo = 1) =>
    takeTurn(engine, engine.handlers.get(stage)!, { stage, partnerOrgId, slotNo }, { contended: false });
}

/**
 * A running task counts, because a turn takes it over if its holder has died. A hand-over without a task counts for the
 * comparison, whose turn creates the task (STA-17).
 */
async function listWork(db: Db, { stages, partnerOrgId, withScheduled }: DrainOptions): Promise<Work[]> {
  const isDue = withScheduled ? sql`TRUE` : sql`${Tasks.nextExecuteTime} <= NOW(3)`;
  const all = await db.many<Work>(
    sql`SELECT ${pick(Tasks, 'stage', 'partnerOrgId')},
               CONCAT_WS(' ', COUNT(*), SUM(${Tasks.id}), SUM(${Tasks.runningAttempt})) ${AS.text('progress')}
          FROM ${Tasks} WHERE (${Tasks.claimable} = 1 AND ${isDue}) OR ${Tasks.status} = ${TaskStatus.RUNNING}
         GROUP BY ${Tasks.stage}, ${Tasks.partnerOrgId}
        UNION ALL
        SELECT 'income-diff', ${Handovers.partnerOrgId}, CONCAT(COUNT(*), ' hand-overs')
          FROM ${Handovers} WHERE ${Handovers.messageTaskId} = 0 GROUP BY ${Handovers.partnerOrgId}
         ORDER BY 1, 2, 3`,
  );
  return all.filter(
    (one) =>
      stages.some((stage) => stage === one.stage) && one.partnerOrgId === (partnerOrgId ?? one.partnerOrgId),
  );
}
