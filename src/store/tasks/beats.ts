/**
 * Says when a process must beat on its presence connection, and whether its beats are on time (ENG-28). While it beats,
 * the session has a short idle timeout. So the server itself frees the presence lock of a process that goes silent.
 */
import { monotonicMs } from '../../telemetry/clock.ts';

export const BEAT_EVERY_MS = 1_000;
/** Under heavy load, a living worker stalls for up to about 2.5 seconds. */
export const SILENCE_MAX_S = 4;
/** Shorter than any stall of the network or the server that could cost another process its lock. */
const LATE_MS = 2_500;
/** After such a stall, the other processes need a moment to get their locks back. */
const DOUBT_MS = 3_000;

export class Beats {
  #reasons = 0;
  #start = new AbortController();
  /** Null: the process does not beat. */
  #lastMs: number | null = null;
  #onTimeFromMs = 0;

  get areNeeded(): boolean {
    return this.#reasons > 0;
  }

  get areOnTime(): boolean {
    return !this.#isLate() && monotonicMs() >= this.#onTimeFromMs;
  }

  /** @returns a signal that is aborted when the process must begin to beat */
  watchForStart(): AbortSignal {
    this.#start = new AbortController();
    if (this.areNeeded && this.#lastMs === null) this.#start.abort();
    return this.#start.signal;
  }

  /** Beats are needed until the result is disposed. */
  need(): Disposable {
    this.#reasons += 1;
    if (this.#lastMs === null) this.#start.abort();
    return { [Symbol.dispose]: () => void this.#reasons-- };
  }

  /** Call it when the server has responded to a beat. */
  noteBeat(): void {
    if (this.#isLate()) this.#onTimeFromMs = monotonicMs() + DOUBT_MS;
    this.#lastMs = monotonicMs();
  }

  /** Call it before the process stops beating. */
  noteEnd(): void {
    this.#lastMs = null;
  }

  #isLate(): boolean {
    return this.#lastMs !== null && monotonicMs() - this.#lastMs > LATE_MS;
  }
}
