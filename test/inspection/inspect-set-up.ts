/** The database that the tests of an inspection share. */
import type { Store } from '../../src/store/transaction.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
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
