/** The functions that build statements, without a database, and the mistakes that the compiler refuses. */
import { expect } from 'chai';
import type { Db } from '../../src/store/db.ts';
import { DeferredWrites } from '../../src/store/deferred-writes.ts';
import { hitsUniqueKey } from '../../src/store/duplicate-key.ts';
import { Task } from '../../src/store/entities/engine.ts';
import { BillLock, OrderBill } from '../../src/store/entities/payment.ts';
import { instantOrNull } from '../../src/store/instant.ts';
import {
  AS,
  alias,
  assign,
  identifier,
  insertInto,
  is,
  isNot,
  joined,
  matches,
  narrowed,
  pick,
  picked,
  type Statement,
  sql,
  valueById,
  verbatim,
  where,
} from '../../src/store/statement.ts';
import { beginningWith, textInSql } from '../../src/store/text-in-sql.ts';
import { isWritable } from '../../src/store/writable.ts';

const t = alias(Task, 't');
const COUNTS = sql`SELECT ${pick(t, 'pushId')}, COUNT(*) ${AS.text('tasks')} FROM ${t}`;

describe('store: typed statements', () => {
  it('an outer query reads a subquery by the names that pick has given', () => {
    expect(sql`SELECT ${picked(Task, 'j').pushId} FROM (${COUNTS}) j`.text).to.equal(
      'SELECT j.pushId FROM (SELECT t.push_id pushId, COUNT(*) tasks FROM fi_async_task t) j',
    );
  });

  it('an insert and a SET take objects, whose values may be statements', () => {
    const now = sql`NOW(3)`;
    expect(
      insertInto(Task, [
        { taskCode: 'a', status: 1 },
        { status: 2, taskCode: 'b' },
      ]),
    ).to.deep.include({
      text: 'INSERT INTO fi_async_task (task_code, status) VALUES ?',
      values: [
        [
          ['a', 1],
          ['b', 2],
        ],
      ],
    });
    expect(insertInto(Task, { taskCode: 'a', updateTime: now })).to.deep.include({
      text: 'INSERT INTO fi_async_task (task_code, update_time) VALUES (?, NOW(3))',
      values: ['a'],
    });
    expect(assign(t, { worker: null, updateTime: now })).to.deep.include({
      text: 't.worker = ?, t.update_time = NOW(3)',
      values: [null],
    });
  });

  it('a text is a parameter, also if it is a name, and a statement may have very many parameters', () => {
    const text = "it's `a` ?";
    expect(sql`SELECT ${text} FROM ${identifier(text)}`).to.deep.include({
      text: 'SELECT ? FROM ??',
      values: [text, text],
    });
    expect(sql`(${joined(Array(200_000).fill(1), ', ')})`.values).to.have.length(200_000);
  });

  it('ENG-20 a deferred write comes before a statement that names its table or column under any alias, and before no other', async () => {
    const other = alias(Task, 'other');
    const isWrittenBefore = async (changed: Statement, statement: Statement) => {
      let isWritten = false;
      const write = async () => {
        isWritten = true;
      };
      const deferred = new DeferredWrites();
      await deferred.change({ changes: [changed], write }, async (rows) => rows.set('a', 1));
      await deferred.writeNeededBy({} as Db, statement);
      return isWritten;
    };
    const statuses = sql`SELECT ${pick(other, 'status')} FROM ${other}`;
    expect(await isWrittenBefore(t, statuses)).to.equal(true);
    expect(await isWrittenBefore(t.status, sql`SELECT 1 FROM (${statuses}) j`)).to.equal(true);
    expect(await isWrittenBefore(t.status, insertInto(Task, { status: 1 }))).to.equal(true);
    expect(await isWrittenBefore(t.worker, statuses)).to.equal(false);
    expect(await isWrittenBefore(t, sql`SELECT ${t.text}`)).to.equal(false);
  });

  it('values by id keep large ids exact, and a common value is sent once', () => {
    const rows = [{ id: '9007199254740993' }, { id: '2' }];
    // Each row gets its own value, here the length of its id. MySQL's INTERVAL finds the position of the row's id in
    // the sorted ids, and ELT takes the value at this position.
    expect(valueById(t.id, rows, ({ id }) => id.length)).to.deep.include({
      text: 'ELT(INTERVAL(t.id, 2,9007199254740993), ?)',
      values: [[1, 16]],
    });
    expect(valueById(t.id, rows, () => 0)).to.deep.include({ text: '?', values: [0] });
  });

  it('a match tells null from zero, and a prefix has no wildcards', () => {
    expect(matches(t, { worker: null, status: 0 })).to.deep.include({
      text: 't.worker IS NULL AND t.status = ?',
      values: [0],
    });
    expect(beginningWith('a_%\\')).to.equal('a\\_\\%\\\\%');
  });

  it('a duplicate key is an answer, and any other error is thrown', async () => {
    // MySQL's error 1062 is a duplicate key, and 1213 a deadlock.
    const failing = (errno: number) => () => Promise.reject(Object.assign(new Error('x'), { errno }));
    expect(await hitsUniqueKey(async () => {})).to.equal(false);
    expect(await hitsUniqueKey(failing(1062))).to.equal(true);
    expect(await hitsUniqueKey(failing(1213)).catch((error) => error.errno)).to.equal(1213);
  });

  it('values keep their order in nested conditions, and reserved names are quoted', () => {
    const time = new Date(0);
    expect(
      where([null, sql`${t.id} IN (${[1, 2]})`, joined([sql`${time}`, sql`${null}`], ' OR ')]),
    ).to.deep.include({
      text: 'WHERE t.id IN (?) AND ? OR ?',
      values: [[1, 2], time, null],
    });
    expect(where([null]).text).to.equal('');
    for (const name of ['before', 'after', 'trigger'] as const)
      expect(t.id.as(name).text).to.equal(`t.id \`${name}\``);
    expect(valueById(t.id, [], () => 0)).to.deep.include({ text: '?', values: [null] });
  });

  it('a format may use its columns in any order, and a stored time is in UTC', () => {
    // `textInSql` turns a function that formats a text into SQL that builds the same text from columns.
    expect(textInSql((first, second) => `${second}:${first}${second}`, t.id, t.stage)).to.deep.include({
      text: 'CONCAT(t.stage, ?, t.id, t.stage)',
      values: [':'],
    });
    expect([null, '2026-11-30 10:42:07.123'].map(instantOrNull)).to.deep.equal([
      null,
      '2026-11-30T10:42:07.123Z',
    ]);
  });

  it('RUN-7 MON-2 a database that refuses writes is not writable, and one that refuses reads too is an error', async () => {
    const refuse = () => Promise.reject('refused');
    const check = (many: () => Promise<unknown>) =>
      isWritable({ change: refuse, many } as unknown as Db).catch(String);
    expect([await check(async () => []), await check(refuse)]).to.deep.equal([false, 'refused']);
  });
});

/** Never called: `npm run types` fails if the compiler accepts one of these mistakes. */
async function _mistakes(db: Db, input: string): Promise<{ taskCode: string }[]> {
  // @ts-expect-error a query is no string
  await db.many(`SELECT ${input}`);
  // @ts-expect-error neither is a write
  await db.change(`DELETE FROM ${input}`);
  // @ts-expect-error values are not passed by position
  await db.change(sql`SET @a = ?`, [input]);
  // @ts-expect-error only a literal becomes text
  verbatim(input);
  // @ts-expect-error the same for a part of a text
  verbatim(`idx_${input}`);
  // @ts-expect-error the same for a separator
  joined([t.id, t.stage], input);
  // @ts-expect-error the same for the name of an expression
  AS.text(input);
  // @ts-expect-error the same for the name of a column
  t.id.as(input);
  // @ts-expect-error the same for the name of a table
  alias(Task, input);
  const rows = [{ taskCode: input, colour: 1 }];
  // @ts-expect-error the table has no such column
  insertInto(Task, rows);
  // @ts-expect-error the same for a SET
  assign(t, { colour: 1 });
  // @ts-expect-error the table has no such index
  t.by('idx_task_clam');
  // @ts-expect-error the index is that of another table
  t.by('idx_slot_holder');
  // @ts-expect-error the status is that of another table
  is(alias(BillLock).lockStatus, 'PUBLISHED');
  // @ts-expect-error the same in a list
  isNot(alias(BillLock).lockStatus, ['ACTIVE', 'PUBLISHED']);
  // @ts-expect-error the same in a SET
  assign(alias(BillLock), { lockStatus: 'PUBLISHED' });
  // @ts-expect-error an amount is decimal text, not a float
  assign(alias(OrderBill), { amount: 0.1 });
  // @ts-expect-error the same in an INSERT
  insertInto(OrderBill, { amount: 0.1 });
  // @ts-expect-error a value is missing
  insertInto(Task, { taskCode: undefined });
  // @ts-expect-error the column is not selected
  (await db.one(COUNTS)).taskCode;
  // @ts-expect-error the declared row has a column that is not selected
  await db.many<{ pushId: string; taskCode: string }>(COUNTS);
  // @ts-expect-error the same for a part of a statement
  narrowed<{ taskCode: string }>(pick(t, 'pushId'));
  // @ts-expect-error the same for the result of a function
  return db.many(COUNTS);
}
