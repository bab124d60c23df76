/** The newest marks that a process knows outside the database. `installation/data-marks.ts` explains them (HLD-9). */

/** One mark would show a loss. The older ones show it also if Redis was down while newer ones were written. */
export const KNOWN_MARKS_MAX = 50;

export interface Mark {
  /** Random, because two servers would continue a counter with the same values. */
  readonly code: string;
  readonly server: string;
  readonly time: string;
  readonly kind: 'DOWNLOAD' | 'GAP';
}

export interface SharedMarks {
  read(): Promise<Mark[]>;
  add(marks: readonly Mark[]): Promise<void>;
  onError(error: unknown): void;
}

export class KnownMarks {
  readonly #shared: SharedMarks | undefined;
  #marks: readonly Mark[] = [];

  constructor(shared?: SharedMarks) {
    this.#shared = shared;
  }

  /** Oldest first. */
  get all(): readonly Mark[] {
    return this.#marks;
  }

  /**
   * Learns the marks of the other processes, and gives them the ones that they lack. Call it outside transactions. It
   * never fails: without Redis, a process goes on with the marks that it knows.
   *
   * @param committed new marks. One that is shared before its commit would look lost.
   */
  async exchange(committed: readonly Mark[] = []): Promise<void> {
    this.#remember(committed);
    if (this.#shared === undefined) return;
    try {
      const shared = await this.#shared.read();
      this.#remember(shared);
      const unshared = this.#marks.filter(({ code }) => !shared.some((mark) => mark.code === code));
      if (unshared.length > 0) await this.#shared.add(unshared);
    } catch (error) {
      this.#shared.onError(error);
    }
  }

  #remember(marks: readonly Mark[]): void {
    const byCode = new Map([...this.#marks, ...marks].map((mark) => [mark.code, mark]));
    this.#marks = [...byCode.values()]
      .sort((one, other) => Date.parse(one.time) - Date.parse(other.time))
      .slice(-KNOWN_MARKS_MAX);
  }
}
