/**
 * Messages for people, sent to webhooks. A row of `webhook_message` is one piece of news for one webhook. The news sent
 * in one message is a batch, which stays the same until it is delivered.
 *
 * `webhook_turn` has a row for each webhook, with the current batch and attempt. Only the process that made this
 * attempt may write its result. A batch that the receiver refuses is set aside for some time, and others are sent
 * meanwhile.
 *
 * `takeTurn` begins an attempt. It ends with `finishBatch` (delivered), `postponeBatch` (the same batch is tried again
 * next) or `setBatchAside`. In all three, `pauseMs` is the time until the webhook's next attempt.
 */

import type { Db } from '../db.ts';
import { WebhookMessage, WebhookTurn } from '../entities/message.ts';
import { AS, alias, assign, insertInto, is, type Picked, pick, type Statement, sql } from '../statement.ts';
import type { Transaction } from '../transaction.ts';

const messageTable = alias(WebhookMessage);
const turnTable = alias(WebhookTurn);

/** Rows in one message; further rows wait for the next one. */
const BATCH_ROWS_MAX = 500;
/** The longest pause. A time further ahead was written by a wrong clock, and counts as due (ENG-19). */
const PAUSE_MAX_MS = 3_600_000;

export interface NewMessage {
  readonly webhook: string;
  readonly kind: string;
  readonly news: unknown;
}

/** Call this in the transaction that creates the news. */
export async function insertMessages(db: Db, messages: readonly NewMessage[]): Promise<void> {
  for (const { webhook, kind, news } of messages)
    await db.insert(insertInto(WebhookMessage, { webhook, kind, news: JSON.stringify(news) }));
}

export async function hasWaitingMessages(db: Db, webhook: string): Promise<boolean> {
  const row = await db.maybeOne(
    sql`SELECT ${messageTable.id} FROM ${messageTable}
      WHERE ${messageTable.webhook} = ${webhook} AND ${messageTable.sentTime} IS NULL LIMIT 1`,
  );
  return row !== null;
}

/** Whether other messages than those of this batch wait: new ones, or some that were set aside. */
export async function hasOtherMessages(
  db: Db,
  { webhook, batchNo }: Pick<Turn, 'webhook' | 'batchNo'>,
): Promise<boolean> {
  const row = await db.maybeOne(
    sql`SELECT ${messageTable.id} FROM ${messageTable}
      WHERE ${messageTable.sentTime} IS NULL AND ${messageTable.webhook} = ${webhook}
        AND (${messageTable.batchNo} IS NULL OR ${messageTable.batchNo} <> ${batchNo})
      LIMIT 1`,
  );
  return row !== null;
}

/** One attempt to send a batch to a webhook. */
export interface Turn {
  readonly webhook: string;
  readonly batchNo: string;
  /** Counts from 1. */
  readonly attempt: number;
  /** An earlier attempt may have reached the receiver. */
  readonly inDoubt: boolean;
}

export interface Batch extends Turn {
  /** The id of its first message, so it is the same at each attempt. */
  readonly id: string;
  /** How often the batch was set aside. */
  readonly refusals: number;
  readonly news: readonly unknown[];
}

type TurnRow = Picked<typeof turnTable, 'batchNo' | 'attempts' | 'inDoubt'>;

/**
 * Begins an attempt to send to the webhook, if one is due. No other process can begin one within `leaseMs`. If no
 * result is written by then, it stays unknown whether the message arrived.
 * @returns null if another process is sending, it is too early, or there is nothing to send
 */
export async function takeTurn(tx: Transaction, webhook: string, leaseMs: number): Promise<Batch | null> {
  // Creates the webhook's row at its first use. An existing row stays as it is.
  await tx.change(
    sql`${insertInto(WebhookTurn, { webhook })}
     ON DUPLICATE KEY UPDATE ${turnTable.webhook} = VALUES(${turnTable.webhook})`,
  );
  const row = await tx.maybeOne(
    sql`SELECT ${pick(turnTable, 'batchNo', 'attempts', 'inDoubt')} FROM ${turnTable}
      WHERE ${turnTable.webhook} = ${webhook} AND (${turnTable.nextTime} <= NOW(3)
                                  OR ${turnTable.nextTime} > NOW(3) + INTERVAL ${PAUSE_MAX_MS * 1_000} MICROSECOND)
      FOR UPDATE`,
  );
  if (row === null) return null;
  const hasUnfinishedBatch = row.attempts > 0;
  const begun = hasUnfinishedBatch ? row : await beginBatch(tx, webhook, row.batchNo);
  if (begun === null) return null;
  const { batchNo, inDoubt } = begun;
  const attempt = row.attempts + 1;
  // `inDoubt` is set in advance, because the process may die after sending. The attempt's result overwrites it.
  await tx.changeExactly(
    1,
    'taking the turn of a webhook',
    sql`UPDATE ${turnTable} SET ${turnTable.batchNo} = ${batchNo}, ${turnTable.attempts} = ${attempt},
      ${turnTable.inDoubt} = 1, ${turnTable.nextTime} = NOW(3) + INTERVAL ${leaseMs * 1_000} MICROSECOND
      WHERE ${turnTable.webhook} = ${webhook}`,
  );
  const rows = await tx.many(
    sql`SELECT ${pick(messageTable, 'id', 'news', 'refusals')} FROM ${messageTable}
           WHERE ${messageTable.webhook} = ${webhook} AND ${messageTable.batchNo} = ${batchNo}
      ORDER BY ${messageTable.id}`,
  );
  return {
    webhook,
    batchNo,
    attempt,
    inDoubt: inDoubt === 1,
    id: rows[0]!.id,
    refusals: rows[0]!.refusals,
    news: rows.map(({ news }) => (typeof news === 'string' ? JSON.parse(news) : news)),
  };
}

type BegunBatch = Pick<TurnRow, 'batchNo' | 'inDoubt'>;

/**
 * Returns a batch that was set aside and is due again. Otherwise it makes a new batch of the waiting messages that have
 * the same kind as the oldest one. Returns null if there is nothing to send.
 */
async function beginBatch(tx: Transaction, webhook: string, lastBatchNo: string): Promise<BegunBatch | null> {
  const again = await tx.maybeOne<BegunBatch>(
    sql`SELECT ${pick(messageTable, 'batchNo', 'inDoubt')} FROM ${messageTable}
      WHERE ${messageTable.sentTime} IS NULL AND ${messageTable.webhook} = ${webhook}
        AND (${messageTable.againTime} <= NOW(3)
             OR ${messageTable.againTime} > NOW(3) + INTERVAL ${PAUSE_MAX_MS * 1_000} MICROSECOND)
      ORDER BY ${messageTable.againTime}, ${messageTable.id} LIMIT 1`,
  );
  if (again !== null) return again;
  const oldest = await tx.maybeOne(
    sql`SELECT ${pick(messageTable, 'kind')} FROM ${messageTable}
           WHERE ${messageTable.webhook} = ${webhook} AND ${messageTable.batchNo} IS NULL
             ORDER BY ${messageTable.id} LIMIT 1`,
  );
  if (oldest === null) return null;
  const { highest } = await tx.one(
    sql`SELECT MAX(${messageTable.batchNo}) ${AS.textOrNull('highest')} FROM ${messageTable}
           WHERE ${messageTable.webhook} = ${webhook}`,
  );
  // Either may be higher: sent rows are removed, and the last batch may be an old one that was set aside.
  const [lastNo, highestNo] = [BigInt(lastBatchNo), BigInt(highest ?? 0)];
  const batchNo = String((lastNo > highestNo ? lastNo : highestNo) + 1n);
  await tx.change(
    sql`UPDATE ${messageTable} SET ${messageTable.batchNo} = ${batchNo}
      WHERE ${messageTable.webhook} = ${webhook} AND ${messageTable.batchNo} IS NULL
        AND ${is(messageTable.kind, oldest.kind)}
      ORDER BY ${messageTable.id} LIMIT ${BATCH_ROWS_MAX}`,
  );
  return { batchNo, inDoubt: 0 };
}

/** @throws RowCountError if another process has begun a new attempt */
export async function finishBatch(tx: Transaction, turn: Turn, pauseMs: number): Promise<void> {
  await endAttempt(tx, turn, assign(turnTable, { attempts: 0, inDoubt: 0, lastAnswer: null }), pauseMs);
  await tx.change(
    sql`UPDATE ${messageTable} SET ${messageTable.sentTime} = NOW(3)
    WHERE ${messageTable.webhook} = ${turn.webhook} AND ${messageTable.batchNo} = ${turn.batchNo}`,
  );
}

/**
 * @param inDoubt whether any attempt so far may have reached the receiver
 * @throws RowCountError if another process has begun a new attempt
 */
export async function postponeBatch(
  db: Db,
  turn: Turn,
  { inDoubt, answer, pauseMs }: { inDoubt: boolean; answer: string; pauseMs: number },
): Promise<void> {
  await endAttempt(db, turn, assign(turnTable, { inDoubt, lastAnswer: answer }), pauseMs);
}

/**
 * The batch is due again after `againMs`. Other batches are sent in the meantime.
 * @throws RowCountError if another process has begun a new attempt
 */
export async function setBatchAside(
  tx: Transaction,
  turn: Turn,
  {
    inDoubt,
    answer,
    pauseMs,
    againMs,
  }: { inDoubt: boolean; answer: string; pauseMs: number; againMs: number },
): Promise<void> {
  await endAttempt(tx, turn, assign(turnTable, { attempts: 0, inDoubt: 0, lastAnswer: answer }), pauseMs);
  await tx.change(
    sql`UPDATE ${messageTable} SET ${messageTable.refusals} = ${messageTable.refusals} + 1,
      ${messageTable.inDoubt} = ${inDoubt ? 1 : 0},
            ${messageTable.againTime} = NOW(3) + INTERVAL ${againMs * 1_000} MICROSECOND
      WHERE ${messageTable.webhook} = ${turn.webhook} AND ${messageTable.batchNo} = ${turn.batchNo}`,
  );
}

/** If `changes` assign `attempts = 0`, the next turn begins another batch. */
function endAttempt(
  db: Db,
  { webhook, batchNo, attempt }: Turn,
  changes: Statement,
  pauseMs: number,
): Promise<void> {
  return db.changeExactly(
    1,
    'ending an attempt to send a message',
    sql`UPDATE ${turnTable} SET ${changes},
      ${turnTable.nextTime} = NOW(3) + INTERVAL ${Math.min(pauseMs, PAUSE_MAX_MS) * 1_000} MICROSECOND
      WHERE ${turnTable.webhook} = ${webhook} AND ${turnTable.batchNo} = ${batchNo}
        AND ${turnTable.attempts} = ${attempt}`,
  );
}

export interface WaitingMessages {
  readonly webhook: string;
  readonly waiting: string;
  /** The age of the oldest one, in seconds. */
  readonly oldestS: string;
}

/** Only webhooks with waiting messages. */
export async function listWaitingMessages(db: Db): Promise<WaitingMessages[]> {
  return db.many(
    sql`SELECT ${pick(messageTable, 'webhook')}, COUNT(*) ${AS.text('waiting')},
            TIMESTAMPDIFF(SECOND, MIN(${messageTable.createTime}), NOW(3)) ${AS.text('oldestS')}
       FROM ${messageTable} WHERE ${messageTable.sentTime} IS NULL GROUP BY ${messageTable.webhook}`,
  );
}

/** @param now the database's time, read before the removal began. @returns how many were removed */
export async function removeSentMessages(
  db: Db,
  now: string,
  days: number,
  rowsMax: number,
): Promise<number> {
  return db.change(
    sql`DELETE FROM ${messageTable} WHERE ${messageTable.sentTime} < CAST(${now} AS DATETIME(3)) - INTERVAL ${days} DAY
      ORDER BY ${messageTable.sentTime} LIMIT ${rowsMax}`,
  );
}
