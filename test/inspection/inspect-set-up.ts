/** The database that the tests of an inspection share. */
import type { Store } from '../../src/store/store.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { withProcessClock } from '../support/engine/clock.ts';
import { makeEngine, type TestEngine } from '../support/engine/engine.ts';

let testStore: TestStore;
export let store: Store;
export let engine: TestEngine;

/** Adds the hooks that set the variables above. Call it in the file's outermost `describe`. */
export function setUpStore(): void {
  before(async () => {
    testStore = await openTestStore();
    store = testStore.store;
    engine = makeEngine(store);
  });
  after(() => testStore.drop());
}

/** Runs `work` at noon in Shanghai, so many days after 1 January 2020. The round follows the earlier of the clocks. */
export function onDay<T>(day: number, work: () => Promise<T>): Promise<T> {
  return withProcessClock(Date.UTC(2020, 0, 1 + day, 4) - Date.now(), work);
}
