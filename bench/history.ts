/**
 * Loads paid months quickly, as copies of the last month that was run. A copy has later dates, its own ids and keys,
 * and the bank's later balances. The next month that is run brings the accounts' totals up to date.
 *
 * Rows that are removed within four months are not copied, and neither are uploaded files. Digests and references are
 * only made unique, and the notes of tasks and audits keep the original's numbers. `test/growth/history.full.test.ts`
 * compares the rest.
 */

import { NO_PUSH } from '../src/domain/ids.ts';
import { addMonths, monthsUpTo } from '../src/domain/month.ts';
import { purposeOf } from '../src/domain/payments/lists/transfer.ts';
import type { Db } from '../src/store/db.ts';
import { BankLine, BankStatementFile } from '../src/store/entities/bank.ts';
import { OperationAudit, Task } from '../src/store/entities/engine.ts';
import { OrderCounter } from '../src/store/entities/numbers.ts';
import { PartnerTable } from '../src/store/entities/partner.ts';
import { PaymentOrderVersionTable } from '../src/store/entities/payment.ts';
import { Push, PushCompletion } from '../src/store/entities/push.ts';
import {
  AS,
  alias,
  identifier,
  joined,
  type Statement,
  sql,
  type Table,
  tableName,
} from '../src/store/statement.ts';
import { type Company, morningOf } from './company.ts';
import { monthAt } from './company-files.ts';
import { MONTHLY_TABLES } from './history-tables.ts';

const audit = alias(OperationAudit, 'o');
const completion = alias(PushCompletion, 'c');
const counter = alias(OrderCounter);
const line = alias(BankLine, 'o');
const partner = alias(PartnerTable);
const push = alias(Push, 'o');
const statement = alias(BankStatementFile, 's');
const version = alias(PaymentOrderVersionTable);

/** Ids of rows that each month adds. */
export const MONTHLY_ID =
  /^(id|pushNo|(push|action|import|match|diff|session|target|activeSubmit|lastItem|lastPayment|\w*(task|bill|order|orderVersion))Id)$/i;
/** Texts that no two months share. */
export const MONTHLY_KEY =
  /^(\w*(eventId|digest|reference)|(line|lock|sum|business|idempotency)Key|countsFor|taskCode|orderNo)$/i;

export interface Column {
  /** As in its entity. */
  readonly name: string;
  readonly value: Statement;
  readonly type: string;
}

interface Copy {
  /** The bill month of the original. */
  readonly month: string;
  /** The copy is so many months later. */
  readonly later: number;
  /** Above every id of the original. */
  readonly idStep: number;
}

/** @param index of the last month that was run. It must not be the first, in which all payees are new. */
export async function loadMonths({ server, partners }: Company, index: number, count: number): Promise<void> {
  const { store, call } = server;
  await call('pauseScheduler', true);
  const roofs = partners.reduce((sum, one) => sum + one.roofs.length, 0);
  const idStep = 10 * (index + 1) * (roofs + 100);
  const copies = Array.from({ length: count }, (_, at) => ({ month: monthAt(index), later: at + 1, idStep }));
  const firsts = await readFirstValues(store, index);
  const waiting = [...MONTHLY_TABLES];
  const copyWaiting = async () => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift())
      await copyRows(
        store,
        next.table,
        sql`${alias(next.table)[next.column]!} >= ${firsts(next.column)}`,
        copies,
      );
  };
  await Promise.all([copyWaiting(), copyWaiting()]);
  await moveCounters(store, count, idStep);
  await call('goTo', morningOf(`${monthAt(index + count + 2)}-01`));
  await call('pauseScheduler', false);
  await call('runJob', 'close-statement-months');
}

/** @returns a function that gives the month's lowest value of a column of `MONTHLY_TABLES` */
async function readFirstValues(db: Db, index: number): Promise<(column: string) => string> {
  const payDay = `${monthAt(index + 1)}-02`;
  const ids = await db.one(
    sql`SELECT MIN(${version.id}) ${AS.text('paymentOrderVersionId')}, MIN(${version.sessionId}) ${AS.text('sessionId')},
               MIN(${version.paymentOrderId}) ${AS.text('paymentOrderId')},
               (SELECT MIN(${push.pushId}) FROM ${push} WHERE ${push.acceptedAt} >= ${payDay}) ${AS.text('pushId')}
          FROM ${version} WHERE ${version.createTime} >= ${payDay}`,
  );
  const values: Record<string, string> = {
    ...ids,
    bookedMonth: monthAt(index + 1),
    shareMonth: monthAt(index),
    billYearMonth: monthAt(index),
  };
  return (column) => values[column] ?? payDay;
}

async function copyRows(
  db: Db,
  table: Table<unknown>,
  isOfMonth: Statement,
  copies: readonly Copy[],
): Promise<void> {
  const columns = await listStoredColumns(db, table);
  const [target, original] = [tableName(table), identifier(`original_${table.meta.tableName}`)];
  const names = joined(
    columns.map(({ value }) => value),
    ', ',
  );
  const isKept = table === Task ? sql`${alias(Task).pushId} = ${NO_PUSH}` : sql`TRUE`;
  await db.change(
    sql`CREATE TABLE ${original} AS SELECT ${names} FROM ${target} WHERE ${isOfMonth} AND ${isKept}`,
  );
  for (const copy of copies) {
    const values = joined(
      columns.map((column) => specialValue(table, column, copy) ?? movedValue(column, copy)),
      ', ',
    );
    await db.change(sql`INSERT INTO ${target} (${names}) SELECT ${values} FROM ${original} o`);
  }
  await db.change(sql`DROP TABLE ${original}`);
}

/** The columns that are not generated. */
export async function listStoredColumns(db: Db, table: Table<unknown>): Promise<Column[]> {
  const stored = await db.many(
    sql`SELECT COLUMN_NAME ${AS.text('name')}, DATA_TYPE ${AS.text('type')} FROM information_schema.columns
         WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = ${table.meta.tableName}
           AND COALESCE(GENERATION_EXPRESSION, '') = ''`,
  );
  return stored.map(({ name, type }) => ({ name: propertyOf(name), value: identifier(name), type }));
}

function movedValue({ name, value, type }: Column, { month, later, idStep }: Copy): Statement {
  if (MONTHLY_ID.test(name)) return sql`IF(${value} = 0, 0, ${value} + ${later * idStep})`;
  if (/reference$/i.test(name)) return referenceIn(value, later);
  if (MONTHLY_KEY.test(name)) return sql`CONCAT(LEFT(${value}, 60), ${`-${later}`})`;
  if (['lastDay', 'upToDay'].includes(name)) return sql`LAST_DAY(${value} + INTERVAL ${later} MONTH)`;
  if (type.startsWith('date')) return sql`${value} + INTERVAL ${later} MONTH`;
  if (!/char|json|text/.test(type)) return value;
  // The latest month comes first, so that none is moved twice.
  return [3, 2, 1, 0].reduce(
    (text, after) => sql`REPLACE(${text}, ${addMonths(month, after)}, ${addMonths(month, after + later)})`,
    value,
  );
}

function specialValue(
  table: Table<unknown>,
  { name, value }: Column,
  { month, later, idStep }: Copy,
): Statement | undefined {
  const monthsOf = (count: number) => purposeOf('', monthsUpTo(addMonths(month, later), count).reverse());
  // A proposal below our rent leaves a rest, which the next one covers first.
  const purpose = sql`CONCAT(${referenceIn(value, later)}, IF(${value} LIKE '% %-%', ${monthsOf(2)}, ${monthsOf(1)}))`;
  const balance = sql`${value} + ${later} * (SELECT ${statement.closing} - ${statement.opening} FROM ${statement}
    WHERE ${statement.importId} = ${line.importId})`;
  const target = sql`IF(${audit.action} REGEXP '^(BILL|BULK|IMPORT|PAYMENT)_',
    CAST(${value} AS UNSIGNED) + ${later * idStep}, REPLACE(${value}, ${month}, ${addMonths(month, later)}))`;
  const keptCoverage = sql`(SELECT ${completion.coverage} FROM ${completion} WHERE ${completion.pushId} = ${push.pushId})`;
  const retiredAt = sql`${push.acceptedAt} + INTERVAL ${later} MONTH`;
  const ofTables = new Map<Table<unknown>, Record<string, Statement>>([
    [BankLine, { remark: purpose, balance }],
    [BankStatementFile, { opening: balance, closing: balance }],
    [OperationAudit, { target }],
    [Push, { keptCoverage, retiredAt, rowsRemovedAt: retiredAt }],
  ]);
  const values: Record<string, Statement> = {
    acceptNo: sql`${value} + ${later}`,
    purpose,
    ...ofTables.get(table),
  };
  return values[name];
}

export function propertyOf(column: string): string {
  return column.replaceAll(/_(.)/g, (_, letter: string) => letter.toUpperCase());
}

/** For a text that begins with a reference. The copies are spread over an index as random references are. */
function referenceIn(text: Statement, later: number): Statement {
  return sql`CONCAT('RT', UPPER(LEFT(SHA2(CONCAT(LEFT(${text}, 14), ${later}), 256), 12)))`;
}

async function moveCounters(db: Db, count: number, idStep: number): Promise<void> {
  await db.change(
    sql`UPDATE ${counter} SET ${counter.lastNumber} = ${counter.lastNumber} + ${count * idStep}`,
  );
  await db.change(
    sql`UPDATE ${partner} SET ${partner.acceptSeq} = ${partner.acceptSeq} + ${count},
               ${partner.cycleMonth} = LEFT(CONCAT(${partner.cycleMonth}, '-01') + INTERVAL ${count} MONTH, 7)`,
  );
}
