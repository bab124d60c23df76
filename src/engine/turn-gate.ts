/**
 * Lets a turn run while its process runs no other turn (ENG-11). A crash counts against all tasks of the process, in
 * every slot and stage. So a task that the next crash would fail needs the whole process for itself.
 */
import type { StageName } from '../domain/tasks/stage.ts';
import { monotonicMs } from '../telemetry/clock.ts';
import { RescueGate } from './rescue-gate.ts';

/** An older turn has long work, such as reading a file. The process must not stand still until it ends. */
const LONG_TURN_MS = 10_000;
/** Several times the first pause of a task in an outage, so that another process gets the next attempt. */
const STAND_BACK_MS = 10_000;

export class TurnGate {
  /** Decides which of the shared turns may run tasks that were in one crash. */
  readonly rescues = new RescueGate();
  /** The running shared turns, with the times at which they began. */
  readonly #shared = new Map<Promise<void>, number>();
  /** Resolves when the exclusive turn has ended. Null: none runs or waits. */
  #exclusive: Promise<void> | null = null;
  readonly #standsBackUntilMs = new Map<StageName, number>();

  /** After a fault of this process alone, it leaves the stage to the others for a while (ENG-13). */
  standBack(stage: StageName): void {
    this.#standsBackUntilMs.set(stage, monotonicMs() + STAND_BACK_MS);
  }

  standsBack(stage: StageName): boolean {
    return monotonicMs() < (this.#standsBackUntilMs.get(stage) ?? 0);
  }

  get hasSharedTurns(): boolean {
    return this.#shared.size > 0;
  }

  /** Runs an ordinary turn, at the same time as other ordinary turns. */
  async runShared<Outcome>(turn: () => Promise<Outcome>): Promise<Outcome> {
    while (this.#exclusive !== null) await this.#exclusive;
    const ended = Promise.withResolvers<void>();
    this.#shared.set(ended.promise, monotonicMs());
    try {
      return await turn();
    } finally {
      this.#shared.delete(ended.promise);
      ended.resolve();
    }
  }

  /**
   * Holds back new turns, waits for the running turns, and then runs this one.
   * @returns null if the turn did not run, because another turn takes too long
   */
  async runExclusive<Outcome>(turn: () => Promise<Outcome>): Promise<Outcome | null> {
    while (this.#exclusive !== null) await this.#exclusive;
    const ended = Promise.withResolvers<void>();
    this.#exclusive = ended.promise;
    try {
      await this.#waitForSharedTurns();
      return this.hasSharedTurns ? null : await turn();
    } finally {
      this.#exclusive = null;
      ended.resolve();
    }
  }

  async #waitForSharedTurns(): Promise<void> {
    const leftMs = Math.min(...this.#shared.values()) + LONG_TURN_MS - monotonicMs();
    if (!this.hasSharedTurns || leftMs <= 0) return;
    const timeout = Promise.withResolvers<void>();
    const timer = setTimeout(timeout.resolve, leftMs);
    await Promise.race([Promise.all(this.#shared.keys()), timeout.promise]);
    clearTimeout(timer);
  }
}
