/** Finds the slots whose holder's lock is free, and ends their leases (ENG-24). */
import type { Db } from '../db.ts';
import { StageSlot, Task } from '../entities/engine.ts';
import { alias, pick, type Statement, sql } from '../statement.ts';
import { isHolderAbsent, type Presence } from './presence.ts';
import { byHolder, type SlotRight } from './slots.ts';

const slots = alias(StageSlot);
const tasks = alias(Task);

export interface AbandonedSlot extends SlotRight {
  readonly taskIds: readonly string[] | null;
  readonly presenceLock: string;
}

const SLOT_COLUMNS = pick(
  slots,
  'stage',
  'partnerOrgId',
  'slotNo',
  'holder',
  'fence',
  'taskIds',
  'presenceLock',
);

function isAbandoned(witness: Presence): Statement {
  return sql`${slots.holder} IS NOT NULL AND ${slots.leaseEnd} > SYSDATE(3) AND ${isHolderAbsent(slots, witness)}`;
}

/** Reads only the slots that are held. */
export function listAbandonedSlots(db: Db, witness: Presence): Promise<AbandonedSlot[]> {
  return db.many<AbandonedSlot>(
    sql`SELECT ${SLOT_COLUMNS} FROM ${slots.by('idx_slot_holder')} WHERE ${isAbandoned(witness)}`,
  );
}

/** The slots that a process holds, even after their leases have ended. */
export function listSlotsOfProcess(db: Db, lockName: string): Promise<AbandonedSlot[]> {
  return db.many<AbandonedSlot>(
    sql`SELECT ${SLOT_COLUMNS} FROM ${slots.by('idx_slot_holder')}
         WHERE ${slots.holder} IS NOT NULL AND ${slots.presenceLock} = ${lockName} AND ${slots.presenceFence} = ${slots.fence}`,
  );
}

/** Null if the holder has its lock again, if the slot has another holder, or if a transaction has locked the row. */
export function lockSlotIfAbandoned(
  db: Db,
  right: SlotRight,
  witness: Presence,
): Promise<AbandonedSlot | null> {
  return db.maybeOne<AbandonedSlot>(
    sql`SELECT ${SLOT_COLUMNS} FROM ${slots.by('PRIMARY')}
         WHERE ${byHolder(right)} AND ${isAbandoned(witness)} FOR UPDATE SKIP LOCKED`,
  );
}

export async function hasCrashedTask(db: Db, { taskIds }: Pick<AbandonedSlot, 'taskIds'>): Promise<boolean> {
  const crashed = await db.maybeOne(
    sql`SELECT ${pick(tasks, 'id')} FROM ${tasks.by('PRIMARY')}
         WHERE ${tasks.id} IN (${taskIds ?? []}) AND ${tasks.crashCount} > 0 LIMIT 1`,
  );
  return crashed !== null;
}

/** The slot must be locked by this transaction. */
export async function endSlotLease(db: Db, right: SlotRight): Promise<void> {
  await db.changeExactly(
    1,
    'ending the lease of a slot',
    sql`UPDATE ${slots.by('PRIMARY')} SET ${slots.leaseEnd} = SYSDATE(3) WHERE ${byHolder(right)}`,
  );
}
