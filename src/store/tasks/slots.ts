/**
 * Statements on `stage_slot`. A slot is the right to work for one partner at one stage (ENG-5).
 *
 * A partner's number of slots at a stage is its cap. If the cap is lowered, surplus slots that are held are marked as
 * retired, and are deleted when they are released.
 *
 * A slot is used in one of two ways:
 * - For several transactions: `lockSlotIfFree` and `takeLockedSlot`; then `lockHeldSlot` and `extendSlotIfHeld` in each
 *   of them; at last `releaseSlotIfHeld`.
 * - Within one transaction, without a lease: `lockAnyFreeSlot` and `useLockedSlot`.
 *
 * Leases use `SYSDATE`, the actual time. `NOW` is the start of the statement, which may have waited for a lock since.
 */
import type { SLOT_STATES } from '../../domain/tasks/engine-states.ts';
import type { StageName } from '../../domain/tasks/stage.ts';
import { hasLeaseExpired, isLeaseTooLong } from '../clock.ts';
import type { Db } from '../db.ts';
import { StageControlTable, StageSlot, Task } from '../entities/engine.ts';
import { PartnerTable } from '../entities/partner.ts';
import { DiffHandover } from '../entities/push.ts';
import { AS, alias, assign, insertInto, type Picked, pick, picked, type RowOf, sql } from '../statement.ts';
import { type Presence, setMark } from './presence.ts';
import { HAS_STOP_REQUESTS } from './stage-control.ts';

const stageControl = alias(StageControlTable, 'c');
const handover = alias(DiffHandover, 'h');
const partner = alias(PartnerTable, 'p');
const partners = alias(PartnerTable);
/** Some tables have two aliases: one with an SQL name for joins, one without for statements on a single table. */
const stageSlot = alias(StageSlot, 's');
const slots = alias(StageSlot);
const task = alias(Task, 't');
const tasks = alias(Task);
/** Columns in `scanSlots`: of its subquery `waiting`, of its result, and of its subquery `due`. */
const waiting = picked(Task);
const selected = picked(StageSlot);
const due = picked(Task, 'due');
/** The columns of the subquery `p` in `listLanesWithoutSlots`: the partners, and partner 0. */
const owner = picked(PartnerTable, 'p');

export interface SlotKey extends Picked<typeof stageSlot, 'partnerOrgId' | 'slotNo'> {
  readonly stage: StageName;
}

/** A slot with its current holder and fence. Only the process that has both may work, until the lease expires. */
export interface SlotRight extends SlotKey {
  readonly holder: string;
  readonly fence: string;
}

/** A slot that can be taken. If its lease has expired, it still has the previous holder and that holder's tasks. */
export interface FreeSlot extends Picked<typeof slots, 'holder' | 'fence' | 'retired'> {
  readonly taskIds: readonly string[] | null;
  /** The lease ends impossibly late, so the clock was ahead. It counts as expired, but its holder may be alive. */
  readonly isLeaseTooLong: boolean;
}

const byKey = (slot: SlotKey) =>
  sql`${slots.stage} = ${slot.stage} AND ${slots.partnerOrgId} = ${slot.partnerOrgId}
    AND ${slots.slotNo} = ${slot.slotNo}`;

/**
 * Locks the slot if it is free or its lease has expired. Returns null if the slot is held, does not exist, or is
 * locked, which means that its holder is working.
 */
export async function lockSlotIfFree(db: Db, slot: SlotKey): Promise<FreeSlot | null> {
  const row = await db.maybeOne<
    Omit<FreeSlot, 'isLeaseTooLong'> & { isLeaseTooLong: string | number | null }
  >(
    sql`SELECT ${pick(slots, 'holder', 'fence', 'taskIds', 'retired')},
                 ${isLeaseTooLong(slots.leaseEnd)} ${AS.numericOrNull('isLeaseTooLong')} FROM ${slots}
      WHERE ${byKey(slot)} AND (${slots.holder} IS NULL OR ${hasLeaseExpired(slots.leaseEnd)}) FOR UPDATE SKIP LOCKED`,
  );
  return row === null ? null : { ...row, isLeaseTooLong: Number(row.isLeaseTooLong) === 1 };
}

/**
 * Locks a free slot of the partner, to be used and given back within this transaction; null if there is none, or if the
 * stage is paused. Takes the one with the highest number, because a woken worker tries the first one.
 */
export async function lockAnyFreeSlot(
  db: Db,
  lane: Lane,
): Promise<{ readonly slotNo: number; readonly fence: string } | null> {
  return db.maybeOne(sql`SELECT ${pick(stageSlot, 'slotNo', 'fence')} FROM ${stageSlot}
  WHERE ${stageSlot.stage} = ${lane.stage} AND ${stageSlot.partnerOrgId} = ${lane.partnerOrgId}
    AND ${stageSlot.holder} IS NULL AND ${stageSlot.retired} = 0
    AND NOT EXISTS (SELECT 1 FROM ${stageControl}
                     WHERE ${stageControl.stage} = ${lane.stage} AND ${stageControl.paused} = 1)
  ORDER BY ${stageSlot.slotNo} DESC LIMIT 1 FOR UPDATE SKIP LOCKED`);
}

/** Gives a slot that this transaction has locked to a new holder, with a higher fence and a new, marked lease. */
export async function takeLockedSlot(
  db: Db,
  right: SlotRight,
  leaseMs: number,
  taskIds: readonly string[] = [],
  presence: Presence | null = null,
): Promise<void> {
  await db.changeExactly(
    1,
    'taking a slot',
    sql`UPDATE ${slots}
    SET ${slots.holder} = ${right.holder}, ${slots.fence} = ${right.fence},
        ${slots.leaseEnd} = SYSDATE(3) + INTERVAL ${leaseMs * 1000} MICROSECOND,
        ${slots.takenAt} = SYSDATE(3), ${slots.taskIds} = ${JSON.stringify(taskIds)},
        ${setMark(slots, presence)}
  WHERE ${byKey(right)} AND ${slots.fence} < ${right.fence}`,
  );
}

/** Takes and releases a slot from `lockAnyFreeSlot` in one step. Its row lock keeps others away until the commit. */
export async function useLockedSlot(db: Db, right: SlotRight): Promise<void> {
  await db.changeExactly(
    1,
    'using a slot',
    sql`UPDATE ${slots} SET ${slots.fence} = ${right.fence}, ${slots.takenAt} = SYSDATE(3)
  WHERE ${byKey(right)} AND ${slots.holder} IS NULL AND ${slots.fence} < ${right.fence}`,
  );
}

/** The content of a held slot: the tasks being worked on, and the lease that the holder's last commit wrote. */
export interface HeldSlot {
  readonly taskIds: readonly string[];
  readonly leaseEnd: string;
  /** The stage or the partner is paused, so no further work may begin (ENG-14). */
  readonly paused: boolean;
  /** If false, no task of any slot is asked to stop, so the requests need not be read. */
  readonly hasStopRequests: boolean;
}

/** The slot's columns get their table's name in front, because the subqueries have columns of the same names. */
const CONTROLS = sql`(
  EXISTS (SELECT 1 FROM ${stageControl}
            WHERE ${stageControl.stage} = ${slots}.${slots.stage} AND ${stageControl.paused} = 1)
  OR EXISTS (SELECT 1 FROM ${partner}
               WHERE ${partner.partnerOrgId} = ${slots}.${slots.partnerOrgId} AND ${partner.paused} = 1)
) ${AS.numeric('paused')}, ${HAS_STOP_REQUESTS} ${AS.numeric('hasStopRequests')}`;

export const byHolder = (right: SlotRight) =>
  sql`${byKey(right)} AND ${slots.holder} = ${right.holder} AND ${slots.fence} = ${right.fence}`;

const lockHeld = (right: SlotRight) => sql`
  SELECT ${pick(slots, 'taskIds', 'leaseEnd')}, ${CONTROLS} FROM ${slots}
  WHERE ${byHolder(right)} AND ${slots.leaseEnd} > SYSDATE(3) FOR UPDATE`;

/**
 * Must be the first statement of every transaction that writes work results (ENG-9). The slot row stays locked until
 * the transaction ends, so no other process can take the slot, however long the work takes. Returns null if the right
 * is lost: another process has the slot, or the lease has expired.
 */
export async function lockHeldSlot(db: Db, right: SlotRight): Promise<HeldSlot | null> {
  return toHeldSlot(await db.maybeOne<HeldSlotRow>(lockHeld(right)));
}

/**
 * Checks that a slot which this transaction has locked names the task (ACC-2). If the slot was taken for another task,
 * it gives no right to work on this one.
 */
export async function lockSlotWithTask(db: Db, right: SlotRight, taskId: string): Promise<boolean> {
  const slot = await db.maybeOne(
    sql`SELECT ${slots.slotNo} FROM ${slots}
      WHERE ${byHolder(right)} AND JSON_CONTAINS(${slots.taskIds}, JSON_QUOTE(${taskId})) FOR UPDATE`,
  );
  return slot !== null;
}

/**
 * Use this only to give a slot back. An expired lease does not matter here: no other process has taken the slot, and
 * its holder is clearly alive. Returns null if another process has the slot or it no longer exists.
 */
export async function lockOwnSlot(db: Db, right: SlotRight): Promise<HeldSlot | null> {
  return toHeldSlot(
    await db.maybeOne<HeldSlotRow>(
      sql`SELECT ${pick(slots, 'taskIds', 'leaseEnd')}, ${CONTROLS} FROM ${slots} WHERE ${byHolder(right)} FOR UPDATE`,
    ),
  );
}

/** Narrows two columns: the JSON is a list of ids, and a held slot always has a lease. */
type HeldSlotRow = RowOf<ReturnType<typeof lockHeld>> &
  Pick<SlotView, 'taskIds'> &
  Pick<HeldSlot, 'leaseEnd'>;

function toHeldSlot(row: HeldSlotRow | null): HeldSlot | null {
  return row === null
    ? null
    : {
        taskIds: row.taskIds ?? [],
        leaseEnd: row.leaseEnd,
        paused: Number(row.paused) === 1,
        hasStopRequests: Number(row.hasStopRequests) === 1,
      };
}

/**
 * The last write of every transaction that claims or does work; only long work has a timer (ENG-5, ENG-21). Each commit moves the
 * end of the lease forward. So, if the answer to a commit is lost, the lease shows whether the commit happened. Only a
 * lease written by a clock that was ahead becomes shorter.
 */
export async function extendSlotIfHeld(
  db: Db,
  right: SlotRight,
  leaseMs: number,
  taskIds: readonly string[],
): Promise<void> {
  await db.changeExactly(
    1,
    'extending a slot',
    sql`UPDATE ${slots}
    SET ${slots.leaseEnd} = GREATEST(SYSDATE(3) + INTERVAL ${leaseMs * 1000} MICROSECOND,
          IF(${isLeaseTooLong(slots.leaseEnd)}, SYSDATE(3), ${slots.leaseEnd} + INTERVAL 1000 MICROSECOND)),
        ${slots.taskIds} = ${JSON.stringify(taskIds)}
  WHERE ${byHolder(right)}`,
  );
}

/** Frees the slot, and deletes it if it is retired. Returns false if another process already has it. */
export async function releaseSlotIfHeld(db: Db, right: SlotRight): Promise<boolean> {
  const free = assign(slots, { holder: null, leaseEnd: null, taskIds: null });
  const released = await db.change(sql`UPDATE ${slots} SET ${free} WHERE ${byHolder(right)}`);
  await db.change(
    sql`DELETE FROM ${slots} WHERE ${byKey(right)} AND ${slots.retired} = 1 AND ${slots.holder} IS NULL`,
  );
  return released === 1;
}

export async function removeLockedSlot(db: Db, slot: SlotKey): Promise<void> {
  await db.changeExactly(1, 'removing a retired slot', sql`DELETE FROM ${slots} WHERE ${byKey(slot)}`);
}

/** A new slot's fence is the database's time, so that a slot that is created again never reuses a fence. */
const FIRST_FENCE = sql`CAST(UNIX_TIMESTAMP(SYSDATE(3)) * 1000 AS UNSIGNED)`;

/**
 * Creates the partner's missing slots 1…cap of a stage, and retires those above the cap. Correct rows are only read: a
 * slot whose holder is working is locked.
 */
export async function setSlotCount(
  db: Db,
  stage: StageName,
  partnerOrgId: string,
  cap: number,
): Promise<void> {
  const existing = await db.many(
    sql`SELECT ${pick(stageSlot, 'slotNo', 'retired')} FROM ${stageSlot}
           WHERE ${stageSlot.stage} = ${stage} AND ${stageSlot.partnerOrgId} = ${partnerOrgId}`,
  );
  const inUse = new Set(existing.filter((slot) => slot.retired === 0).map((slot) => slot.slotNo));
  const missing = Array.from({ length: cap }, (_, index) => index + 1).filter((slotNo) => !inUse.has(slotNo));
  const surplus = existing.map((slot) => slot.slotNo).filter((slotNo) => slotNo > cap);
  if (missing.length > 0) {
    const rows = missing.map((slotNo) => ({ stage, partnerOrgId, slotNo, fence: FIRST_FENCE }));
    await db.change(sql`${insertInto(StageSlot, rows)} ON DUPLICATE KEY UPDATE ${slots.retired} = 0`);
  }
  if (surplus.length > 0) await retireSlots(db, stage, partnerOrgId, surplus);
}

/** Deletes free slots at once. A held slot is deleted by its holder, or by the process that rescues its tasks. */
async function retireSlots(
  db: Db,
  stage: StageName,
  partnerOrgId: string,
  slotNos: readonly number[],
): Promise<void> {
  const condition = sql`${slots.stage} = ${stage} AND ${slots.partnerOrgId} = ${partnerOrgId}
    AND ${slots.slotNo} IN (${slotNos})`;
  await db.change(sql`UPDATE ${slots} SET ${slots.retired} = 1 WHERE ${condition}`);
  await db.change(sql`DELETE FROM ${slots} WHERE ${condition} AND ${slots.holder} IS NULL`);
}

/** A slot as operators see it. */
export interface SlotView
  extends SlotKey,
    Picked<typeof slots, 'holder' | 'fence' | 'leaseEnd' | 'takenAt' | 'retired'> {
  /** The slot is held, but its lease has expired. */
  readonly expired: boolean;
  readonly taskIds: readonly string[] | null;
}

export interface WakeCandidate extends SlotKey {
  readonly fence: string;
  /** True: the slot is held, but its lease has expired. False: the slot is free. */
  readonly dead: boolean;
}

export interface SlotScan {
  readonly candidates: WakeCandidate[];
  /** Whether a slot has a holder whose lease is valid. */
  readonly isAnySlotHeld: boolean;
}

/**
 * Lists the slots for which a worker should be woken (ENG-7): slots whose lease has expired, and free slots whose
 * partner has due work. At the comparison stage, hand-overs that are in no task yet (`messageTaskId` 0) are due work
 * too (STA-17). For a paused stage or partner, only expired slots are listed.
 *
 * This query runs every second. A partner has about 26 slots, so the query starts from the work and reads nothing of
 * partners without any. Both parts of `due` use a loose index scan, which reads one entry for each partner and stage.
 * Keep their exact form: without `claimable` in the GROUP BY, every waiting task would be read.
 */
export async function scanSlots(db: Db): Promise<SlotScan> {
  const rows = await db.many<SlotKey & { fence: string; state: (typeof SLOT_STATES)[number] }>(
    sql`WITH due AS (
       SELECT ${waiting.stage}, ${waiting.partnerOrgId} FROM (
         SELECT ${pick(tasks, 'stage', 'partnerOrgId')}, MIN(${tasks.nextExecuteTime}) first_due
           FROM ${tasks.by('idx_task_claim')}
          WHERE ${tasks.claimable} = 1 GROUP BY ${tasks.claimable}, ${tasks.stage},
                ${tasks.partnerOrgId}) waiting
        WHERE first_due <= NOW(3)
       UNION
       SELECT 'income-diff', ${handover.partnerOrgId} FROM ${handover.by('idx_handover_open')}
        WHERE ${handover.messageTaskId} = 0 GROUP BY ${handover.messageTaskId}, ${handover.partnerOrgId})
     SELECT ${pick(stageSlot, 'stage', 'partnerOrgId', 'slotNo', 'fence')},
            IF(${hasLeaseExpired(stageSlot.leaseEnd)}, 'EXPIRED', 'HELD') ${AS.text('state')}
       FROM ${stageSlot.by('idx_slot_holder')} WHERE ${stageSlot.holder} IS NOT NULL
      UNION ALL
     SELECT ${stageSlot.stage}, ${stageSlot.partnerOrgId}, ${stageSlot.slotNo}, ${stageSlot.fence}, 'FREE'
       FROM due STRAIGHT_JOIN ${stageSlot}
         ON ${stageSlot.stage} = ${due.stage} AND ${stageSlot.partnerOrgId} = ${due.partnerOrgId}
      WHERE ${stageSlot.holder} IS NULL
        AND NOT EXISTS (SELECT 1 FROM ${stageControl}
                          WHERE ${stageControl.stage} = ${stageSlot.stage} AND ${stageControl.paused} = 1)
        AND NOT EXISTS (SELECT 1 FROM ${partner}
                          WHERE ${partner.partnerOrgId} = ${stageSlot.partnerOrgId} AND ${partner.paused} = 1)
      ORDER BY ${selected.stage}, ${selected.partnerOrgId}, ${selected.slotNo}`,
  );
  const candidates = rows
    .filter(({ state }) => state !== 'HELD')
    .map(({ state, ...slot }) => ({ ...slot, dead: state === 'EXPIRED' }));
  return { candidates, isAnySlotHeld: rows.some(({ state }) => state === 'HELD') };
}

export async function listWakeCandidates(db: Db): Promise<WakeCandidate[]> {
  return (await scanSlots(db)).candidates;
}

export async function countAllPartners(db: Db): Promise<number> {
  const { count } = await db.one(sql`SELECT COUNT(*) ${AS.text('count')} FROM ${partners}`);
  return Number(count);
}

/** The queue of one partner at one stage. Each lane has its own slots. */
export type Lane = Pick<SlotKey, 'stage' | 'partnerOrgId'>;

/**
 * Lists partners and stages that have no slot at all, not even a retired one. Partner 0 stands for work that belongs to
 * no partner, and is listed only if there is such work. Without `withPartners`, only partner 0 is checked.
 */
export async function listLanesWithoutSlots(
  db: Db,
  where: { readonly stages: readonly StageName[]; readonly withPartners: boolean; readonly limit: number },
): Promise<Lane[]> {
  // `JSON_TABLE` turns the stages into the table `v`. `withPartners` takes all partners or none.
  const stages = JSON.stringify(where.stages);
  return db.many<Lane>(
    sql`SELECT v.stage ${AS.unknown('stage')}, ${pick(owner, 'partnerOrgId')}
       FROM (SELECT ${pick(partners, 'partnerOrgId')} FROM ${partners} WHERE ${where.withPartners} UNION ALL SELECT 0) p
       JOIN JSON_TABLE(${stages}, '$[*]' COLUMNS (stage VARCHAR(32) CHARACTER SET utf8mb4 PATH '$')) v
      WHERE NOT EXISTS (SELECT 1 FROM ${stageSlot}
                         WHERE ${stageSlot.stage} = v.stage COLLATE utf8mb4_bin
                           AND ${stageSlot.partnerOrgId} = ${owner.partnerOrgId})
        AND (${owner.partnerOrgId} > 0
             OR EXISTS (SELECT 1 FROM ${task.by('idx_task_claim')}
                         WHERE ${task.claimable} = 1 AND ${task.stage} = v.stage COLLATE utf8mb4_bin
                           AND ${task.partnerOrgId} = 0))
      LIMIT ${where.limit}`,
  );
}
