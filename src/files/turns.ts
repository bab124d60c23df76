/** Lets a few callers work at once. The others wait in the order in which they came. */
export class Turns {
  #freeCount: number;
  readonly #waiting = new Set<() => void>();

  constructor(count: number) {
    this.#freeCount = count;
  }

  /** Disposing of the result ends the turn. */
  async take(signal?: AbortSignal): Promise<Disposable> {
    signal?.throwIfAborted();
    if (this.#freeCount > 0) this.#freeCount--;
    else await this.#wait(signal);
    return { [Symbol.dispose]: () => this.#passOn() };
  }

  async #wait(signal: AbortSignal | undefined): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const abort = () => {
      if (this.#waiting.delete(resolve)) reject(signal!.reason);
    };
    this.#waiting.add(resolve);
    signal?.addEventListener('abort', abort);
    await promise.finally(() => signal?.removeEventListener('abort', abort));
  }

  #passOn(): void {
    const [next] = this.#waiting;
    if (next === undefined) this.#freeCount++;
    else {
      this.#waiting.delete(next);
      next();
    }
  }
}
