/**
 * A stage for tests of the engine, which writes one row for each task. Scripts add further behaviour. In this process a
 * script belongs to a task's code; in another process the task's data says what to do: `{"do": "kill"}`.
 */
import type { StageName } from '../../../src/domain/tasks/stage.ts';
import type {
  ClaimedTask,
  StageHandler,
  StatusChange,
  TaskResult,
  TaskResults,
} from '../../../src/engine/stage-handler.ts';
import type { Failure } from '../../../src/errors/errors.ts';
import type { Db } from '../../../src/store/db.ts';
import { row, sql } from '../../../src/store/statement.ts';
import type { SlotRight } from '../../../src/store/tasks/slots.ts';
import type { TaskRow } from '../../../src/store/tasks/tasks.ts';
import type { Transaction } from '../../../src/store/transaction.ts';

/** Runs after the task's effect was written. It returns the task's result; without one, the task succeeds. */
// biome-ignore lint/suspicious/noConfusingVoidType: a script that only does something returns nothing
export type Script = (tx: Transaction, task: ClaimedTask, right: SlotRight) => Promise<TaskResult | void>;

const SUCCEEDED: TaskResult = { kind: 'succeeded', finalResult: 'FULL_SUCCESS' };

/** By default, `effect_key` is the task's code, so the database refuses a second effect of the same task. */
export async function makeToyTables(db: Db): Promise<void> {
  await db.change(
    sql`CREATE TABLE toy_effect (
       id bigint unsigned NOT NULL AUTO_INCREMENT PRIMARY KEY,
       effect_key varchar(200) NOT NULL UNIQUE,
       attempt int NOT NULL, worker varchar(80) NOT NULL, slot int NOT NULL, fence bigint unsigned NOT NULL,
       written_at datetime(6) NOT NULL
     ) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`,
  );
}

export async function writeEffect(
  db: Db,
  effectKey: string,
  task: ClaimedTask,
  right: SlotRight,
): Promise<void> {
  await db.insert(
    sql`INSERT INTO toy_effect (effect_key, attempt, worker, slot, fence, written_at)
     VALUES (${effectKey}, ${task.runningAttempt}, ${right.holder}, ${right.slotNo}, ${right.fence}, SYSDATE(6))`,
  );
}

export interface ToyEffect {
  readonly effectKey: string;
  readonly runningAttempt: number;
  readonly worker: string;
  readonly slotNo: number;
  readonly fence: string;
}

/** Lists the effects in the order in which they were written. */
export async function listEffects(db: Db): Promise<ToyEffect[]> {
  return db.many(
    row<ToyEffect>(sql`SELECT effect_key effectKey, attempt runningAttempt, worker, slot slotNo, fence
          FROM toy_effect ORDER BY id`),
  );
}

export async function effectKeys(db: Db): Promise<string[]> {
  return (await listEffects(db)).map((effect) => effect.effectKey);
}

export class ToyHandler implements StageHandler {
  readonly stage: StageName;
  /** The task codes of each call of `work`, including calls that were rolled back. */
  readonly calls: string[][] = [];
  readonly statusChanges: string[] = [];
  readonly #scripts = new Map<string, Script>();
  #defaultScript: Script | null = null;

  // Optional parts of a handler, for tests that are about them.
  serialKey?: NonNullable<StageHandler['serialKey']>;
  prepare?: NonNullable<StageHandler['prepare']>;
  takeLeases?: NonNullable<StageHandler['takeLeases']>;
  onFailure?: (tx: Transaction, task: ClaimedTask, failure: Failure) => Promise<TaskResult>;
  /**
   * Returns the unique key of an effect. By default this is the task's code, so that a second effect causes an error.
   */
  effectKey: (task: ClaimedTask) => string = (task) => task.taskCode;
  /** If set, it is called by `onStatusChange`, in the same transaction. */
  changeWith:
    | ((tx: Transaction, task: TaskRow, change: StatusChange, reason: string) => Promise<void>)
    | null = null;

  constructor(stage: StageName) {
    this.stage = stage;
  }

  script(taskCode: string, script: Script): void {
    this.#scripts.set(taskCode, script);
  }

  /** Sets the script for tasks without their own. */
  always(script: Script): void {
    this.#defaultScript = script;
  }

  async work(tx: Transaction, tasks: readonly ClaimedTask[], right: SlotRight): Promise<TaskResults> {
    this.calls.push(tasks.map((task) => task.taskCode));
    const results = new Map<string, TaskResult>();
    for (const task of tasks) {
      const script = this.#scripts.get(task.taskCode) ?? this.#defaultScript;
      await writeEffect(tx, this.effectKey(task), task, right);
      results.set(task.id, (await script?.(tx, task, right)) ?? SUCCEEDED);
    }
    return results;
  }

  async onStatusChange(tx: Transaction, task: TaskRow, change: StatusChange, reason: string): Promise<void> {
    this.statusChanges.push(`${task.taskCode} ${change} ${reason}`);
    await this.changeWith?.(tx, task, change, reason);
  }
}
