/**
 * Loaded into a real process before its program (`node --import`). At one named point, it ends the process with SIGKILL
 * or freezes it with SIGSTOP. It also records all points that the process passes.
 *
 * A point in a transaction is called by the transaction's name, the stage whose slot the transaction named, and `before
 * commit` or `committed` (before everything that follows a commit): `take slot bill-station committed`. A statement that
 * commits by itself has a point that is called by its verb and table: `DELETE request_nonce written`.
 *
 * The program itself contains no code for this.
 */
import { appendFileSync } from 'node:fs';
import { flushCompileCache } from 'node:module';
import { isStageName } from '../../src/domain/stage.ts';
import { SqlRunner } from '../../src/store/sql.ts';
import { Store, type Transaction } from '../../src/store/transaction.ts';

const killAt = process.env.TEST_KILL_POINT ?? '';
const signal = process.env.TEST_KILL_SIGNAL === 'SIGSTOP' ? 'SIGSTOP' : 'SIGKILL';
/** How many times the process must reach the point before it gets the signal. */
const time = Number(process.env.TEST_KILL_TIME ?? '1');
let times = 0;
const pointsFile = process.env.TEST_POINTS_FILE ?? '';

const stageOf = new WeakMap<object, string>();

interface Runner {
  run(statement: string, values: readonly unknown[], answer: 'all' | 'run'): Promise<unknown>;
}
const runner = SqlRunner.prototype as unknown as Runner;
const runStatement = runner.run;
runner.run = async function (statement, values, answer) {
  if (this instanceof Store && answer === 'run') {
    const result = await runStatement.call(this, statement, values, answer);
    reach(`${changeOf(statement)} written`);
    return result;
  }
  const stage = values.find((value) => typeof value === 'string' && isStageName(value));
  if (stage !== undefined && !stageOf.has(this)) stageOf.set(this, String(stage));
  return runStatement.call(this, statement, values, answer);
};

const insertRow = Store.prototype.insert;
Store.prototype.insert = async function (statement, values) {
  const id = await insertRow.call(this, statement, values);
  reach(`${changeOf(statement)} written`);
  return id;
};

function reach(point: string): void {
  if (pointsFile !== '') appendFileSync(pointsFile, `${point}\n`);
  if (point !== killAt || ++times !== time) return;
  // Node writes its cache only at a normal exit. The next process would compile everything again.
  flushCompileCache();
  process.kill(process.pid, signal);
}

const runTransaction = Store.prototype.transaction;
Store.prototype.transaction = function <T>(
  this: Store,
  name: string,
  work: (tx: Transaction) => Promise<T>,
): Promise<T> {
  const come = (tx: object, moment: string) =>
    reach([name, stageOf.get(tx), moment].filter((part) => part !== undefined).join(' '));
  return runTransaction.call(this, name, async (tx) => {
    // This is the first callback after the commit, so no worker has been woken yet.
    tx.afterCommit(() => come(tx, 'committed'));
    const result = await work(tx);
    come(tx, 'before commit');
    return result;
  }) as Promise<T>;
};

/** `DELETE request_nonce` for `DELETE FROM request_nonce WHERE …`. */
function changeOf(statement: string): string {
  const [, verb, table] = /^\s*(INSERT|UPDATE|DELETE)\s+(?:INTO\s+|FROM\s+)?(\w+)/.exec(statement) ?? [];
  return `${verb} ${table}`;
}
