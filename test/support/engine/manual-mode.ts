/**
 * Either the test or the workers run the tasks of a database, never both. A worker could hold a task that the test
 * means to run, and the test would go on before the task's end.
 *
 * A database is in *manual mode* while no workers run on it: tasks wait until the test runs them. The helpers that start
 * workers note this here, and the engines of tests check it before each turn.
 */
import { TurnGate } from '../../../src/engine/turn-gate.ts';
import type { Store } from '../../../src/store/store.ts';

/** By the name of the database, because a test may reach one database at several addresses. */
const running = new Set<{ readonly database: string }>();

const nameOf = (databaseUrl = '') => URL.parse(databaseUrl)?.pathname ?? '';

/**
 * Notes that a Rooftally with these roles starts.
 * @returns the function to call when it has stopped
 */
export function noteWorkers(databaseUrl: string | undefined, roles: readonly string[]): () => void {
  const workers = { database: nameOf(databaseUrl) };
  if (roles.includes('worker') || roles.includes('all')) running.add(workers);
  return () => void running.delete(workers);
}

/** @throws Error if workers run on the store's database */
export function requireManualMode(store: Store): void {
  if ([...running].some(({ database }) => database === nameOf(store.orm.config.get('clientUrl'))))
    throw new Error(
      'This test runs a task by hand while its workers run, so the two would race. Do this step before the workers ' +
        'start or in `system.restart(…)`, or wait for the workers with `until`.',
    );
}

/** The gate of a test's own engine. All turns pass it, also those that a test takes with `takeTurn` itself. */
export class ManualGate extends TurnGate {
  readonly #store: Store;

  constructor(store: Store) {
    super();
    this.#store = store;
  }

  /** The test says when a turn runs. */
  override standsBack(): boolean {
    return false;
  }

  override async runShared<Outcome>(turn: () => Promise<Outcome>): Promise<Outcome> {
    requireManualMode(this.#store);
    return super.runShared(turn);
  }
}
