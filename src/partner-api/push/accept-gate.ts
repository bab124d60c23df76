/**
 * Limits how many pushes of one partner are in their accepting transaction at the same time, within one process. The
 * others wait in their temporary files without a database connection, so one partner's large pushes cannot use up all
 * connections.
 */
import PQueue from 'p-queue';

export class AcceptGate {
  readonly #atOnceMax: number;
  readonly #queues = new Map<string, PQueue>();

  constructor(atOnceMax: number) {
    this.#atOnceMax = atOnceMax;
  }

  /** Runs `work` as soon as the partner is below its limit. Waiting calls run in the order in which they came. */
  run<T>(partnerOrgId: string, work: () => Promise<T>): Promise<T> {
    const queue = this.#queues.get(partnerOrgId) ?? new PQueue({ concurrency: this.#atOnceMax });
    this.#queues.set(partnerOrgId, queue);
    return queue.add(work);
  }
}
