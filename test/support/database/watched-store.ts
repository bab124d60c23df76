/** A store in whose transactions a test can act between statements. */
import { Store } from '../../../src/store/store.ts';
import type { Transaction } from '../../../src/store/transaction.ts';
import { WatchedTransaction } from '../worlds/stages.ts';

export class WatchedStore extends Store {
  /** Runs before each statement of an outermost transaction. */
  before: (statement: string) => void | Promise<void> = () => {};

  override transaction<T>(name: string, work: (tx: Transaction) => Promise<T>): Promise<T> {
    return super.transaction(name, async (outer) => {
      // `tx` wraps the same database transaction as `outer`, but the store knows only `outer`. So the `atEnd` work of
      // `tx` is run here (`finish`), and its after-commit callbacks are passed on to `outer`.
      const callbacks: Parameters<Transaction['afterCommit']>[0][] = [];
      const tx = new WatchedTransaction(outer.em, callbacks);
      tx.before = (statement) => this.before(statement);
      const result = await work(tx);
      await tx.finish();
      for (const callback of callbacks) outer.afterCommit(callback);
      return result;
    });
  }
}
