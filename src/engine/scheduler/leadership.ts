/** Gets and keeps the scheduler's lease (ENG-7). A process that does not lead only reads the leader's row. */
import { readLeaderState, renewLeadership, tryLead } from '../../store/tasks/leaders.ts';
import type { Engine } from '../engine.ts';
import { endLeaseOfDeadLeader, endSessionsOfDeadProcesses } from './notice-deaths.ts';

export class Leadership implements Disposable {
  readonly #engine: Engine;
  readonly #name: string;
  readonly #leaseMs: number;
  /** Stays true while the database is unavailable, until another leader is seen. */
  #wasLastLeader = false;
  /** The leader beats, because its open transactions would hold up its successor (ENG-28). */
  #beats: Disposable | null = null;

  constructor(engine: Engine, name: string, leaseMs: number) {
    this.#engine = engine;
    this.#name = name;
    this.#leaseMs = leaseMs;
  }

  /** @returns whether this process leads now */
  async getOrKeep(): Promise<boolean> {
    const leads = await this.#getOrKeep();
    if (leads) this.#beats ??= this.#engine.presence?.beat() ?? null;
    else this.#stopBeating();
    return leads;
  }

  [Symbol.dispose](): void {
    this.#stopBeating();
  }

  #stopBeating(): void {
    this.#beats?.[Symbol.dispose]();
    this.#beats = null;
  }

  async #getOrKeep(): Promise<boolean> {
    const { store, worker, presence, observer } = this.#engine;
    if (this.#wasLastLeader && (await this.#renew())) return true;
    const { state, holder, absentLock } = await readLeaderState(store, this.#name, worker, presence);
    this.#wasLastLeader &&= holder === worker;
    if (state === 'TAKEN') return false;
    if (state === 'ABSENT' && !(await endLeaseOfDeadLeader(this.#engine, this.#name))) return false;
    if (!(await tryLead(store, this.#name, worker, this.#leaseMs))) return false;
    if (!this.#wasLastLeader) observer.tell({ event: 'scheduler elected', formerWorker: holder });
    if (absentLock !== null) await endSessionsOfDeadProcesses(this.#engine, [absentLock]);
    this.#wasLastLeader = true;
    return this.#renew();
  }

  /** Also marks the lease (ENG-24). */
  #renew(): Promise<boolean> {
    const { store, worker, presence } = this.#engine;
    return renewLeadership(store, this.#name, worker, this.#leaseMs, presence);
  }
}
