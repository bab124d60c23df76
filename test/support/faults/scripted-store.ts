/** A store that counts its outermost transactions and can lose the answers to their commits. */
import { Store } from '../../../src/store/store.ts';
import type { Transaction } from '../../../src/store/transaction.ts';

export class ScriptedStore extends Store {
  /** Number of transactions that have begun. */
  transactions = 0;
  /** Called with the number of each transaction, from 1. True: the commit succeeds, but the caller gets an error. */
  losesAnswerOf: (transaction: number) => boolean = () => false;
  /** Runs before a transaction begins. If it throws, the transaction does not begin and the caller gets this error. */
  beforeBegin: (transaction: number) => void | Promise<void> = () => {};

  override async transaction<T>(name: string, work: (tx: Transaction) => Promise<T>): Promise<T> {
    const number = ++this.transactions;
    await this.beforeBegin(number);
    const result = await super.transaction(name, work);
    if (this.losesAnswerOf(number)) throw new Error('Connection lost: The server closed the connection.');
    return result;
  }
}
