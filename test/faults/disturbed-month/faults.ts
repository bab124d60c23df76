/** Plans the kills, freezes and restarts of a month from a seed, and causes each of them while work is running. */
import { Random } from '../../../examples/generator/random.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { LEADER_NAME } from '../../../src/engine/scheduler/scheduler.ts';
import type { Role } from '../../../src/process/options.ts';
import type { Stack } from '../../../src/stack/embedded-stack.ts';
import { findLeader } from '../../../src/store/tasks/leaders.ts';
import { listTasks, type StoredTask } from '../../support/engine/tasks.ts';
import type { Member } from './cluster.ts';
import type { Requests } from './repeating-client.ts';

type Target = Role | 'mysql' | 'redis' | 'frozen worker' | 'frozen leader' | 'lost host';

/** Only their order and their moments are random, so that each run has every kind. */
export const TARGETS: Readonly<Record<Target, number>> = {
  worker: 10,
  api: 5,
  scheduler: 5,
  mysql: 1,
  redis: 1,
  'frozen worker': 3,
  'frozen leader': 1,
  'lost host': 2,
};

/** A step that ends too soon leaves its faults to the next. So the month's last step has none of its own. */
const FAULTS_OF_STEP: Readonly<Record<string, number>> = {
  stations: 3,
  payees: 3,
  'our own bills': 3,
  'push through the API': 4,
  'check the bills': 1,
  push: 4,
  verify: 4,
  select: 1,
  submit: 3,
  'payment list': 1,
  results: 1,
};
/** A fault lets up to so many chances pass, so that it does not always hit the first task of a step. */
const PASSED_CHANCES_MAX = 8;

export interface Fault {
  readonly target: Target;
  readonly step: string;
  /** The tasks that a killed or silent worker has left RUNNING. */
  readonly lostTasks: readonly StoredTask[];
}

export class Faults {
  readonly caused: Fault[] = [];
  readonly #stack: Stack;
  readonly #requests: Requests;
  readonly #random: Random;
  readonly #planned: { readonly target: Target; readonly place: number; chancesToPass: number }[];
  #dueCount = 0;

  constructor(stack: Stack, requests: Requests, seed: string) {
    this.#stack = stack;
    this.#requests = requests;
    const random = new Random(seed);
    this.#random = random;
    this.#planned = Object.entries(TARGETS)
      .flatMap(([target, count]) => Array<Target>(count).fill(target as Target))
      .map((target) => ({
        target,
        place: random.next(),
        chancesToPass: random.between(0, PASSED_CHANCES_MAX),
      }))
      .sort((one, other) => one.place - other.place);
  }

  /** Causes the faults that are due, until the step ends. */
  async disturb(step: string, hasEnded: () => boolean): Promise<void> {
    const overdueCount = this.#dueCount;
    this.#dueCount += FAULTS_OF_STEP[step] ?? 0;
    while (this.caused.length < this.#dueCount && !hasEnded()) {
      const next = this.#planned[this.caused.length]!;
      if (this.caused.length < overdueCount) next.chancesToPass = 0;
      await this.#requests.cluster.until(`work in the step "${step}"`, async () => {
        if (hasEnded()) return true;
        const busy = await this.#listBusyWorkers();
        const isWorking = busy.length > 0 || (next.target === 'api' && this.#requests.inFlight.length > 0);
        if (!isWorking || next.chancesToPass-- > 0) return null;
        const lostTasks = await this.#hit(next.target, busy);
        return lostTasks && this.caused.push({ target: next.target, step, lostTasks });
      });
    }
  }

  /** @returns null if there is nothing to hit at this moment */
  async #hit(target: Target, busy: readonly Member[]): Promise<StoredTask[] | null> {
    const { cluster, inFlight } = this.#requests;
    if (target === 'frozen leader') return this.#freezeLeader();
    if (target === 'worker' || target === 'frozen worker' || target === 'lost host')
      return this.#hitIfStillBusy(target, this.#random.pick(busy));
    if (target === 'mysql' || target === 'redis') {
      // A process that starts without its servers ends, and its supervisor would start it again.
      await cluster.untilAllStarted();
      if ((await this.#listBusyWorkers()).length === 0) return null;
      await this.#stack[target].kill();
      await this.#stack[target].start();
      return [];
    }
    const running = cluster.listRunning(target);
    if (running.length === 0) return null;
    await cluster.killAndReplace(
      running.find(({ url }) => inFlight.includes(url!)) ?? this.#random.pick(running),
    );
    return [];
  }

  /** The worker is frozen for the check, so that it cannot end its tasks before the fault. */
  async #hitIfStillBusy(target: Target, worker: Member): Promise<StoredTask[] | null> {
    const { cluster } = this.#requests;
    worker.child.kill('SIGSTOP');
    if ((await this.#listRunningTasks([worker])).length === 0) {
      worker.child.kill('SIGCONT');
      return null;
    }
    // MySQL never learns that the sockets of a lost host are closed.
    if (target === 'lost host') worker.proxy.loseHost();
    if (target !== 'frozen worker') await cluster.killAndReplace(worker);
    const lostTasks = await this.#listRunningTasks([worker]);
    if (target === 'frozen worker')
      await this.#thawWhen(worker, async () => (await this.#listRunningTasks([worker])).length === 0);
    return lostTasks;
  }

  async #freezeLeader(): Promise<StoredTask[] | null> {
    const { cluster } = this.#requests;
    const readLeader = () => this.#requests.read(() => findLeader(cluster.store, LEADER_NAME));
    const name = await readLeader();
    const leader = cluster.listRunning('scheduler').find((one) => one.name === name);
    if (leader === undefined) return null;
    leader.child.kill('SIGSTOP');
    await this.#thawWhen(leader, async () => ![null, name].includes(await readLeader()));
    return [];
  }

  /** The woken process stays in the cluster, and must go on working. */
  async #thawWhen(member: Member, isReplaced: () => Promise<boolean>): Promise<void> {
    const what = `another process to take over from ${member.name}`;
    await this.#requests.cluster.until(what, async () => (await isReplaced()) || null);
    member.child.kill('SIGCONT');
  }

  async #listBusyWorkers(): Promise<Member[]> {
    const workers = this.#requests.cluster.listRunning('worker');
    const tasks = workers.length === 0 ? [] : await this.#listRunningTasks(workers);
    return workers.filter(({ name }) => tasks.some(({ worker }) => worker === name));
  }

  #listRunningTasks(workers: readonly Member[]): Promise<StoredTask[]> {
    const filter = { status: TaskStatus.RUNNING, worker: workers.map(({ name }) => name) };
    return this.#requests.read(() => listTasks(this.#requests.cluster.store, filter));
  }
}
