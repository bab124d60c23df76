/** Assigns and reads the numbers by which people know pushes and payment orders. Ids jump to 14 digits (IDS-3). */
import { baseOfInstallation } from '../../domain/id-range.ts';
import type { Db } from '../db.ts';
import { Installation } from '../entities/installation.ts';
import { OrderCounter, PushNumber } from '../entities/numbers.ts';
import { PaymentOrderTable } from '../entities/payment.ts';
import { AS, alias, insertInto, pick, type Statement, sql } from '../statement.ts';

const numbered = alias(PushNumber, 'numbered_push');
const counter = alias(OrderCounter);
const installation = alias(Installation);
const order = alias(PaymentOrderTable);

const SHORT_IDS_BELOW = 10n ** 9n;

/**
 * A short id is the push's number too, so that the two never name different pushes. Later numbers come from the table's
 * counter, which holds no lock until the commit: partners do not wait for each other.
 */
export async function numberPush(db: Db, pushId: string): Promise<void> {
  const pushNo = BigInt(pushId) < SHORT_IDS_BELOW ? pushId : sql`NULL`;
  await db.changeExactly(1, 'giving a push its number', insertInto(PushNumber, { pushNo, pushId }));
}

/** An expression. A stored push without a number is known by its id. */
export function pushNoOf(pushId: Statement): Statement {
  return sql`CAST(COALESCE((SELECT ${numbered.pushNo} FROM ${numbered} WHERE ${numbered.pushId} = ${pushId}), ${pushId})
    AS CHAR)`;
}

export async function listPushIdsByNumber(db: Db, numbers: readonly string[]): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(numbered, 'pushId')} FROM ${numbered} WHERE ${numbered.pushNo} IN (${numbers})`,
  );
  return rows.map(({ pushId }) => pushId);
}

/**
 * Banks know the numbers of orders that a restored database has lost. So after a possible restore, this many numbers
 * are skipped, and one more for each minute since the last order.
 */
const SKIPPED_ORDERS = 100n;

/** The server before may have skipped numbers after a restart of its own, which this one has never heard of. */
const SKIPPED_ON_OTHER_SERVER = 1_000;

export async function skipOrderNumbersOfOtherServer(db: Db): Promise<void> {
  await db.change(
    sql`UPDATE ${counter} SET ${counter.lastNumber} = ${counter.lastNumber} + ${SKIPPED_ON_OTHER_SERVER}
         WHERE ${counter.id} = 1`,
  );
}

/** Returns `RIPO-12`, or `RIPO-3-12` in installation 3. The counter stays locked until the commit. */
export async function takeOrderNo(db: Db): Promise<string> {
  await db.change(
    sql`${insertInto(OrderCounter, { id: 1 })} ON DUPLICATE KEY UPDATE ${counter.id} = ${counter.id}`,
  );
  const last = await db.one(
    sql`SELECT ${pick(counter, 'lastNumber', 'idsAbove')},
               GREATEST(0, TIMESTAMPDIFF(MINUTE, ${counter.updateTime}, NOW(3))) ${AS.numeric('minutesAgo')}
          FROM ${counter} WHERE ${counter.id} = 1`,
  );
  const { number, idsAbove } = (await db.maybeOne(
    sql`SELECT ${pick(installation, 'number', 'idsAbove')} FROM ${installation} WHERE ${installation.id} = 1`,
  )) ?? { number: 0, idsAbove: '0' };
  const mayBeRestored = idsAbove !== last.idsAbove && BigInt(idsAbove) > baseOfInstallation(number);
  const prefix = number === 0 ? 'RIPO-' : `RIPO-${number}-`;
  let next = BigInt(last.lastNumber) + 1n + (mayBeRestored ? SKIPPED_ORDERS + BigInt(last.minutesAgo) : 0n);
  // Stored orders of an earlier release may have numbers above the counter.
  while (await isOrderNoTaken(db, `${prefix}${next}`)) next++;
  await db.changeExactly(
    1,
    'counting up the order number',
    sql`UPDATE ${counter} SET ${counter.lastNumber} = ${String(next)}, ${counter.idsAbove} = ${idsAbove},
               ${counter.updateTime} = NOW(3) WHERE ${counter.id} = 1`,
  );
  return `${prefix}${next}`;
}

async function isOrderNoTaken(db: Db, orderNo: string): Promise<boolean> {
  return (
    (await db.maybeOne(
      sql`SELECT ${pick(order, 'id')} FROM ${order} WHERE ${order.orderNo} = ${orderNo}`,
    )) !== null
  );
}

/** For messages. An order that does not exist is named by the id that was asked for. */
export async function readOrderNo(db: Db, orderId: string): Promise<string> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(order, 'orderNo')} FROM ${order} WHERE ${order.id} = ${orderId}`,
  );
  return found?.orderNo ?? orderId;
}
