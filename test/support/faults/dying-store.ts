/** Simulates the crash of a worker: after a number of transactions no other one begins, so its slot stays taken. */
import { FencedOutError } from '../../../src/errors/errors.ts';
import { ScriptedStore } from './scripted-store.ts';

export class DyingStore extends ScriptedStore {
  dieAfter(transactions: number): this {
    this.beforeBegin = (number) => {
      // After this error, an engine writes nothing more, not even to give its slot back.
      if (number > transactions) throw new FencedOutError('this process is gone');
    };
    return this;
  }
}
