/**
 * Keeps the rescued tasks of different partners apart in a process (ENG-11). One of them may have caused the crash. If
 * they ran together again, all would get a second crash, and then run one by one.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { NO_PARTNER } from '../domain/ids.ts';
import { monotonicMs } from '../telemetry/clock.ts';

/** An older batch has long work, such as reading a file. Other partners' work must not stand still until it ends. */
const LONG_BATCH_MS = 2_000;

/** `wait`: another partner's rescued tasks will end soon. `pass-over`: they take long, so claim other tasks. */
export type Admission = 'admitted' | 'wait' | 'pass-over';

/** One turn's access to the gate. Disposing of it leaves the gate. */
export interface RescuePass extends Disposable {
  /** Called before rescued tasks are claimed. */
  admit(): Admission;
  /** Called when the turn has no rescued tasks any more. */
  leave(): void;
}

interface Entrant {
  readonly partnerOrgId: string;
}

export class RescueGate {
  /** The turns that have claimed rescued tasks, with the time of the claim. All belong to one partner. */
  readonly #admitted = new Map<Entrant, number>();
  #emptied = Promise.withResolvers<void>();

  openPass(partnerOrgId: string): RescuePass {
    const entrant = { partnerOrgId };
    const leave = () => this.#leave(entrant);
    return { admit: () => this.#admit(entrant), leave, [Symbol.dispose]: leave };
  }

  /** Resolves when no rescued tasks run, or when they have turned out to be long work. */
  async wait(): Promise<void> {
    if (this.#admitted.size === 0) return;
    await Promise.race([this.#emptied.promise, pause(Math.max(0, this.#leftMs()), null, { ref: false })]);
  }

  #admit(entrant: Entrant): Admission {
    if (this.#admitted.keys().some((other) => !isSamePartner(entrant, other)))
      return this.#leftMs() > 0 ? 'wait' : 'pass-over';
    this.#admitted.set(entrant, monotonicMs());
    return 'admitted';
  }

  #leave(entrant: Entrant): void {
    if (!this.#admitted.delete(entrant) || this.#admitted.size > 0) return;
    this.#emptied.resolve();
    this.#emptied = Promise.withResolvers();
  }

  #leftMs(): number {
    return Math.min(...this.#admitted.values()) + LONG_BATCH_MS - monotonicMs();
  }
}

/** Tasks that belong to no partner may have the files of different partners, so each of their turns stands alone. */
function isSamePartner(one: Entrant, other: Entrant): boolean {
  return one === other || (one.partnerOrgId === other.partnerOrgId && one.partnerOrgId !== NO_PARTNER);
}
