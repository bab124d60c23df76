/**
 * Loaded into a real process before its program (`node --import`). It wraps the methods of `Store`, so the program
 * itself contains no code for this. At the point TEST_KILL_POINT, it ends the process with SIGKILL or freezes it with
 * SIGSTOP. If TEST_POINTS_FILE is set, all points that the process passes are written to this file.
 *
 * A transaction has two points, `before commit` and `committed`. Their names begin with the transaction's name and the
 * first stage that occurs among its SQL parameters, if any: `take slot bill-station committed`.
 * A write outside a transaction has one point, named by its verb and table: `DELETE request_nonce written`.
 */
import { appendFileSync } from 'node:fs';
import { flushCompileCache } from 'node:module';
import { isStageName } from '../../../src/domain/tasks/stage.ts';
import { SqlRunner } from '../../../src/store/db.ts';
import { QUICK } from '../../../src/store/silent-connections.ts';
import { type Statement, sql } from '../../../src/store/statement.ts';
import { Store } from '../../../src/store/store.ts';
import type { Transaction } from '../../../src/store/transaction.ts';
import { Pushes } from '../database/tables.ts';

const killAt = process.env.TEST_KILL_POINT ?? '';
const signal = process.env.TEST_KILL_SIGNAL === 'SIGSTOP' ? 'SIGSTOP' : 'SIGKILL';
/** How many times the process must reach the point before it gets the signal. */
const killAtPass = Number(process.env.TEST_KILL_TIME ?? '1');
let passes = 0;
const pointsFile = process.env.TEST_POINTS_FILE ?? '';

const stageOf = new WeakMap<object, string>();

/** The protected method that runs statements. `answer` is `all` for a query, and `run` for a write. */
interface Runner {
  run(statement: Statement, answer: 'all' | 'run'): Promise<unknown>;
}
const runner = SqlRunner.prototype as unknown as Runner;
const runStatement = runner.run;
runner.run = async function (statement, answer) {
  if (this instanceof Store && answer === 'run' && !isWriteProbe(statement)) {
    const result = await runStatement.call(this, statement, answer);
    passPoint(`${verbAndTableOf(statement)} written`);
    return result;
  }
  const stage = statement.values.find((value) => typeof value === 'string' && isStageName(value));
  if (stage !== undefined && !stageOf.has(this)) stageOf.set(this, String(stage));
  return runStatement.call(this, statement, answer);
};

/** Every five seconds, `isWritable` sends an UPDATE for the id 0, which changes nothing. */
function isWriteProbe({ text }: Statement): boolean {
  return text.endsWith(sql`${Pushes.pushId} = 0 ${QUICK}`.text);
}

const insertRow = Store.prototype.insert;
Store.prototype.insert = async function (statement) {
  const id = await insertRow.call(this, statement);
  passPoint(`${verbAndTableOf(statement)} written`);
  return id;
};

function passPoint(point: string): void {
  if (pointsFile !== '') appendFileSync(pointsFile, `${point}\n`);
  if (point !== killAt || ++passes !== killAtPass) return;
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
  const passTransactionPoint = (tx: object, moment: string) =>
    passPoint([name, stageOf.get(tx), moment].filter((part) => part !== undefined).join(' '));
  return runTransaction.call(this, name, async (tx) => {
    // This is the first callback after the commit, so no worker has been woken yet.
    tx.afterCommit(() => passTransactionPoint(tx, 'committed'));
    const result = await work(tx);
    passTransactionPoint(tx, 'before commit');
    return result;
  }) as Promise<T>;
};

/** `DELETE request_nonce` for `DELETE FROM request_nonce WHERE …`. */
function verbAndTableOf(statement: Statement): string {
  const [, verb, table] = /^\s*(INSERT|UPDATE|DELETE)\s+(?:INTO\s+|FROM\s+)?(\w+)/.exec(statement.text) ?? [];
  return `${verb} ${table}`;
}
