import { expect } from 'chai';
import { Task } from '../../src/store/entities/engine.ts';
import type { Sql } from '../../src/store/sql.ts';
import { AS, alias, narrowed, pick, picked, typed } from '../../src/store/statement.ts';

const t = alias(Task, 't');
const COUNTS = typed`SELECT ${pick(t, 'pushId')}, COUNT(*) ${AS.text('tasks')} FROM ${t}`;

describe('store: typed statements', () => {
  it('an outer query reads a subquery by the names that pick has given', () => {
    expect(typed`SELECT ${picked(Task, 'j').pushId} FROM (${COUNTS}) j`).to.equal(
      'SELECT j.pushId FROM (SELECT t.push_id pushId, COUNT(*) tasks FROM fi_async_task t) j',
    );
  });
});

/** Never called: `npm run types` fails if the compiler accepts one of these mistakes. */
async function _mistakes(db: Sql): Promise<{ taskCode: string }[]> {
  // @ts-expect-error the column is not selected
  (await db.one(COUNTS)).taskCode;
  // @ts-expect-error the declared row has a column that is not selected
  await db.many<{ pushId: string; taskCode: string }>(COUNTS);
  // @ts-expect-error the same for a part of a statement
  narrowed<{ taskCode: string }>(pick(t, 'pushId'));
  // @ts-expect-error the same for the result of a function
  return db.many(COUNTS);
}
