import { expect } from 'chai';
import { hitsUniqueKey } from '../../src/store/duplicate-key.ts';
import { Task } from '../../src/store/entities/engine.ts';
import type { Sql } from '../../src/store/sql.ts';
import { AS, alias, matches, narrowed, pick, picked, typed, valueById } from '../../src/store/statement.ts';
import { beginningWith } from '../../src/store/text-in-sql.ts';

const t = alias(Task, 't');
const COUNTS = typed`SELECT ${pick(t, 'pushId')}, COUNT(*) ${AS.text('tasks')} FROM ${t}`;

describe('store: typed statements', () => {
  it('an outer query reads a subquery by the names that pick has given', () => {
    expect(typed`SELECT ${picked(Task, 'j').pushId} FROM (${COUNTS}) j`).to.equal(
      'SELECT j.pushId FROM (SELECT t.push_id pushId, COUNT(*) tasks FROM fi_async_task t) j',
    );
  });

  it('values by id keep large ids exact, and a common value is sent once', () => {
    const rows = [{ id: '9007199254740993' }, { id: '2' }];
    expect(valueById(t.id, rows, ({ id }) => id.length)).to.deep.equal({
      text: 'ELT(INTERVAL(t.id, 2,9007199254740993), ?)',
      values: [[1, 16]],
    });
    expect(valueById(t.id, rows, () => 0)).to.deep.equal({ text: '?', values: [0] });
  });

  it('a match tells null from zero, and a prefix has no wildcards', () => {
    expect(matches(t, { worker: null, status: 0 })).to.deep.equal({
      text: 't.worker IS NULL AND t.status = ?',
      values: [0],
    });
    expect(beginningWith('a_%\\')).to.equal('a\\_\\%\\\\%');
  });

  it('a duplicate key is an answer, and any other error is thrown', async () => {
    const failing = (errno: number) => () => Promise.reject(Object.assign(new Error('x'), { errno }));
    expect(await hitsUniqueKey(failing(1062))).to.equal(true);
    expect(await hitsUniqueKey(failing(1213)).catch((error) => error.errno)).to.equal(1213);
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
