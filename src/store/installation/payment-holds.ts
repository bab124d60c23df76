/**
 * Stores the hold of all payments, and notices a database that was loaded from a dump or a snapshot (HLD-2).
 *
 * A dump and a replica both have newly created tables. But a replica has got writes since then, while everything in a
 * dump is older than its tables. So Rooftally notes regularly that it runs, and compares that time with the table's.
 * A snapshot keeps the times of its tables, but its server is another one, and its last note is old.
 *
 * Any other change of the server, or long pause of these notes, is a data gap: data may be missing or not (HLD-9).
 * So is the lost mark of a gap; the lost mark of a download begins a hold (`data-marks.ts`).
 */
import type { HoldCause } from '../../domain/payments/hold/payment-hold.ts';
import type { ClusterEvent } from '../../telemetry/log/cluster-events.ts';
import { recordOperation } from '../audit/operation-audit.ts';
import type { Db } from '../db.ts';
import { DataGap, PaymentHold } from '../entities/installation.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { PaymentOrderVersionTable } from '../entities/payment.ts';
import { instantOrNull, isoInstant } from '../instant.ts';
import type { Mark } from '../known-marks.ts';
import { AS, alias, assign, insertInto, type Picked, pick, type Statement, sql } from '../statement.ts';
import type { Store } from '../store.ts';
import { toDatetime } from '../text-in-sql.ts';
import type { Transaction } from '../transaction.ts';
import { closeOpenGap, findStoredGap, openGap } from './data-gaps.ts';
import { listLostMarks, shareNewestMark, storeLostMarks, writeMark } from './data-marks.ts';
import { SERVER_ID } from './installations.ts';

const h = alias(PaymentHold, 'payment_hold');
const gap = alias(DataGap, 'gap');
const mapping = alias(StationMappingTable, 'm');
const version = alias(PaymentOrderVersionTable, 'v');
const SYSTEM = 'system';
const TABLE_TIME = sql`(SELECT CREATE_TIME FROM information_schema.tables
  WHERE table_schema = DATABASE() AND table_name = ${PaymentHold.meta.tableName})`;
const IS_LOADED = sql`(${TABLE_TIME} <> ${h.tableTime}
  AND (${TABLE_TIME} > ${h.aliveTime} OR ${h.serverId} = CAST(${SERVER_ID} AS BINARY)))`;
/** A failover takes less time, and a cloud's restore usually more. */
const FAILOVER_MAX_MINUTES = 15;
const IS_OTHER_SERVER = sql`${h.serverId} <> CAST(${SERVER_ID} AS BINARY)`;
const IS_HEARTBEAT_OLD = sql`${h.aliveTime} < NOW(3) - INTERVAL ${FAILOVER_MAX_MINUTES} MINUTE`;
const NOTICED_CAUSE = sql`CASE WHEN ${IS_LOADED} THEN 'LOADED_DUMP'
  WHEN ${IS_OTHER_SERVER} AND ${IS_HEARTBEAT_OLD} THEN 'OTHER_SERVER' END ${AS.textOrNull('noticed')}`;
const ALIVE = assign(h, { aliveTime: sql`NOW(3)`, serverId: SERVER_ID, tableTime: TABLE_TIME });

export interface Hold {
  readonly cause: HoldCause;
  /** Null if the person who asked for the hold has named no loss of data. */
  readonly missingSince: string | null;
  readonly heldTime: string;
  readonly heldBy: string;
  readonly reason: string | null;
}

/** A dump that was loaded a moment ago counts already, before `noticeLostData` has stored its hold. */
export async function findPaymentHold(db: Db): Promise<Hold | null> {
  const row = await db.maybeOne(
    sql`SELECT ${pick(h, 'cause', 'missingSince', 'heldTime', 'heldBy', 'reason', 'aliveTime')},
               ${NOTICED_CAUSE}, NOW(3) ${AS.text('now')} FROM ${h} WHERE ${h.id} = 1`,
  );
  if (row === null) return null;
  const { cause, heldBy, reason, noticed } = row;
  if (cause !== null)
    return {
      cause,
      missingSince: instantOrNull(row.missingSince),
      heldTime: isoInstant(row.heldTime!),
      heldBy: heldBy!,
      reason,
    };
  if (noticed === null) return null;
  return {
    cause: noticed as HoldCause,
    missingSince: isoInstant(row.aliveTime),
    heldTime: isoInstant(row.now),
    heldBy: SYSTEM,
    reason: null,
  };
}

export type DbWithFailover = Db & Pick<Store, 'failover'>;

/** An installation without stations has nothing that could be paid twice. */
function hasNewGap({ failover }: DbWithFailover, lost: readonly Mark[]): Statement {
  const signs = failover.isLossless ? IS_HEARTBEAT_OLD : sql`${IS_HEARTBEAT_OLD} OR ${IS_OTHER_SERVER}`;
  return sql`((${lost.length > 0 ? sql`TRUE` : signs}) AND EXISTS (SELECT 1 FROM ${mapping}))`;
}

/**
 * The last heartbeat before the oldest unanswered gap. A gap counts already before `noticeLostData` has stored it. One
 * statement reads both rows, because storing the gap renews the heartbeat. The marks are read before it, because
 * storing the gap also stores the lost marks.
 */
export async function findGapStart(db: DbWithFailover): Promise<string | null> {
  const lost = await listLostMarks(db, db.failover.marks);
  const row = await db.maybeOne(
    sql`SELECT IF(${gap.isOpen} = 1, ${gap.missingSince}, IF(${hasNewGap(db, lost)}, ${h.aliveTime}, NULL)) ${AS.textOrNull('since')}
          FROM ${h} LEFT JOIN ${gap} ON ${gap.id} = ${h.id} WHERE ${h.id} = 1`,
  );
  return instantOrNull(row?.since ?? null);
}

/** Whether the order's version was submitted before the last hold, so that a list or download of it may be lost (HLD-6). */
export async function isOrderBeforeHold(db: Db, versionId: string): Promise<boolean> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(h, 'id')} FROM ${h} JOIN ${version} ON ${version.createTime} < ${h.heldTime}
         WHERE ${h.id} = 1 AND ${version.id} = ${versionId}`,
  );
  return found !== null;
}

interface NewHold {
  readonly cause: HoldCause;
  readonly missingSince: Date | null;
  readonly actor?: string;
  readonly reason?: string;
}

export function holdPayments(store: Store, hold: NewHold): Promise<void> {
  return store.transaction('hold payments', async (tx) => {
    await insertRowIfNew(tx);
    if (hold.cause === 'REQUEST') await noticeLostData(tx);
    await writeHold(tx, hold);
  });
}

/** The data folder of `rooftally start`, as it is now. */
export interface FolderIdentity {
  /** Those of the folder's markers. A copy has other ones. */
  readonly found: readonly string[];
  /** The one that the next start must find. */
  readonly next: string;
}

/** Runs at every start, before any work. */
export async function noticeRestoreAtStart(store: Store, folder?: FolderIdentity): Promise<void> {
  await store.failover.marks.exchange();
  await store.transaction('notice restore', async (tx) => {
    await insertRowIfNew(tx);
    if (folder !== undefined) await noticeCopiedFolder(tx, folder);
    await noticeLostData(tx);
  });
}

async function noticeCopiedFolder(tx: Transaction, { found, next }: FolderIdentity): Promise<void> {
  const { folderIdentity, aliveTime, cause } = (await lockRow(tx))!;
  if (folderIdentity !== null && !found.includes(folderIdentity) && cause !== 'RESTORE')
    await writeHold(tx, { cause: 'COPIED_FOLDER', missingSince: new Date(isoInstant(aliveTime)) });
  // An embedded MariaDB gets another id with each new port, so only the folder identifies it.
  const serverId = sql`IF(VERSION() LIKE '%MariaDB%', ${SERVER_ID}, ${h.serverId})`;
  await changeRow(tx, 'noting the data folder', assign(h, { folderIdentity: next, serverId }));
}

export async function storeNoticedLoss(store: Store): Promise<void> {
  await store.transaction('notice restore', noticeLostData);
}

/**
 * Stores the hold or gap that the last heartbeat or a lost mark shows, and writes a new heartbeat. It locks the hold, so
 * only one process notices an event. A missing row is not made here: a dump that is being loaded would fail on it.
 * @returns whether a hold has begun
 */
export async function noticeLostData(tx: Transaction): Promise<boolean> {
  const row = await lockRow(tx);
  if (row === null) return false;
  const lost = await listLostMarks(tx, tx.failover.marks);
  const { noticed, server, ...found } = await tx.one(
    sql`SELECT ${NOTICED_CAUSE}, ${hasNewGap(tx, lost)} ${AS.numericOrNull('hasGap')},
               ${h.serverId.as('formerServer')}, ${SERVER_ID} ${AS.text('server')} FROM ${h} WHERE ${h.id} = 1`,
  );
  const hasGap = Number(found.hasGap) === 1;
  const isHeldForLoss = row.cause !== null && row.missingSince !== null;
  // A question could only hide what is known: whoever answers may not know of that download.
  const lacksDownload = hasGap && !isHeldForLoss && lost.some(({ kind }) => kind === 'DOWNLOAD');
  await storeLostMarks(tx, lost);
  await (hasGap ? writeMark(tx, 'GAP') : shareNewestMark(tx));

  const formerServer = lost.findLast((mark) => mark.server !== server)?.server ?? found.formerServer;
  // While Redis was down, the heartbeat may have gone on after the loss.
  const earliestOf = (stored: string) => [isoInstant(stored), ...lost.map(({ time }) => time)].sort()[0]!;
  const lastHeartbeat = earliestOf(row.aliveTime);
  const tell = (event: ClusterEvent) => tx.afterCommit(() => tx.failover.tell(event));
  if (formerServer !== null && formerServer !== server)
    tell({ event: 'database server changed', formerServer, server, lastHeartbeat });
  const cause = (noticed as HoldCause | null) ?? (lacksDownload ? 'LOST_DOWNLOAD' : null);
  if (cause !== null) {
    await writeHold(tx, { cause, missingSince: new Date(lastHeartbeat) });
    return true;
  }
  await changeRow(tx, 'noting that Rooftally runs', ALIVE);
  if (!hasGap) return false;
  tell({ event: 'data may be missing', lastHeartbeat });
  if (isHeldForLoss) {
    // The end of this hold and later payments may be what was lost, so the loss period now lasts until today.
    const missingSince = toDatetime(earliestOf(row.missingSince));
    await changeRow(tx, 'extending the hold of payments', assign(h, { heldTime: sql`NOW(3)`, missingSince }));
  } else await openGap(tx, lastHeartbeat);
  return false;
}

export function clearHold(tx: Transaction): Promise<void> {
  return changeRow(tx, 'ending the hold of payments', assign(h, { cause: null }));
}

/**
 * If payments are on hold already, data is missing since the earlier of the two times. A hold for lost data takes the
 * place of an open gap in the same way.
 */
export async function writeHold(
  tx: Transaction,
  { cause, actor = SYSTEM, ...given }: NewHold,
): Promise<void> {
  const before = (await lockRow(tx))!;
  const times = [before.cause && instantOrNull(before.missingSince), given.missingSince?.toISOString()];
  const openedGap = given.missingSince === null ? null : await findStoredGap(tx);
  if (openedGap?.isOpen) {
    times.push(openedGap.missingSince);
    await closeOpenGap(tx);
  }
  const [missingSince = null] = times.filter((time) => time != null).sort();
  const reason = given.reason ?? null;
  const hold = {
    cause,
    missingSince: missingSince && toDatetime(missingSince),
    heldTime: sql`NOW(3)`,
    heldBy: actor,
    reason,
  };
  await changeRow(tx, 'holding payments', sql`${assign(h, hold)}, ${ALIVE}`);
  tx.afterCommit(() => tx.failover.tell({ event: 'payments put on hold', cause, missingSince }));
  await recordOperation(tx, {
    actor,
    action: 'PAYMENTS_HOLD',
    target: 'payments',
    before: null,
    after: { holdCause: cause, missingSince },
    reason,
  });
}

async function insertRowIfNew(tx: Transaction): Promise<void> {
  await tx.change(sql`${insertInto(PaymentHold, { id: 1 })} ON DUPLICATE KEY UPDATE ${h.id} = ${h.id}`);
}

function lockRow(
  tx: Transaction,
): Promise<Picked<typeof h, 'cause' | 'missingSince' | 'aliveTime' | 'folderIdentity'> | null> {
  return tx.maybeOne(
    sql`SELECT ${pick(h, 'cause', 'missingSince', 'aliveTime', 'folderIdentity')} FROM ${h} WHERE ${h.id} = 1 FOR UPDATE`,
  );
}

async function changeRow(tx: Transaction, what: string, values: Statement): Promise<void> {
  await tx.changeExactly(1, what, sql`UPDATE ${h} SET ${values} WHERE ${h.id} = 1`);
}
