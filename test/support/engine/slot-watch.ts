/**
 * Records who held which slot at what time, as the database saw it: triggers on `stage_slot` write a line each time a
 * slot is taken or given back. They only exist in tests. If a transaction is rolled back, so are its lines.
 */
import type { StageName } from '../../../src/domain/tasks/stage.ts';
import type { Db } from '../../../src/store/db.ts';
import { AS, row, type Statement, sql } from '../../../src/store/statement.ts';
import { Slots } from '../database/tables.ts';

const insertLine = (kind: 'given' | 'taken', side: Statement, leaseLeft: Statement) =>
  sql`INSERT INTO test_slot_line (stage, partner, slot, kind, at, lease_left_us)
   VALUES (${side}.${Slots.stage}, ${side}.${Slots.partnerOrgId}, ${side}.${Slots.slotNo},
           ${kind}, SYSDATE(6), ${leaseLeft});`;

/** How much of the lease was left when another worker took the slot. Null if its holder gave it back. */
const LEASE_LEFT = sql`IF(NEW.${Slots.holder} IS NULL, NULL, TIMESTAMPDIFF(MICROSECOND, SYSDATE(3),
           OLD.${Slots.leaseEnd}))`;

/** Starts the recording. The database user needs the right to create triggers (SUPER on a given server). */
export async function watchSlots(db: Db): Promise<void> {
  await db.change(
    sql`CREATE TABLE test_slot_line (
       id bigint unsigned NOT NULL AUTO_INCREMENT PRIMARY KEY,
       stage varchar(32) NOT NULL, partner bigint unsigned NOT NULL, slot int NOT NULL,
       kind enum('given', 'taken') NOT NULL, at datetime(6) NOT NULL, lease_left_us bigint NULL
     ) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`,
  );
  await db.change(
    sql`CREATE TRIGGER test_slot_changed AFTER UPDATE ON ${Slots} FOR EACH ROW
     IF NOT (OLD.${Slots.holder} <=> NEW.${Slots.holder} AND OLD.${Slots.fence} = NEW.${Slots.fence}) THEN
       IF OLD.${Slots.holder} IS NOT NULL THEN ${insertLine('given', sql`OLD`, LEASE_LEFT)} END IF;
       IF NEW.${Slots.holder} IS NOT NULL THEN ${insertLine('taken', sql`NEW`, sql`NULL`)} END IF;
     END IF`,
  );
  await db.change(
    sql`CREATE TRIGGER test_slot_removed AFTER DELETE ON ${Slots} FOR EACH ROW
     IF OLD.${Slots.holder} IS NOT NULL THEN ${insertLine('given', sql`OLD`, sql`NULL`)} END IF`,
  );
}

/** How one partner has used its slots at one stage. */
export interface SlotUsage {
  readonly stage: StageName;
  readonly partnerOrgId: string;
  /** The highest number of holders at the same time. */
  readonly holdersMax: number;
  /** How often a slot was taken. */
  readonly taken: number;
}

/** Evaluates the recorded times. A slot that was given back when another was taken does not overlap with it. */
export async function listSlotUsage(db: Db): Promise<SlotUsage[]> {
  // `holders` is a running total. An enum sorts in the order of its definition, so 'given' comes before 'taken'.
  const rows = await db.many(
    row<Omit<SlotUsage, 'holdersMax' | 'taken'> & { holdersMax: string; taken: string }>(
      sql`SELECT stage, partner partnerOrgId, MAX(holders) holdersMax, SUM(kind = 'taken') taken
            FROM (SELECT stage, partner, kind,
                         SUM(IF(kind = 'taken', 1, -1)) OVER (PARTITION BY stage, partner
           ORDER BY at, kind, id) holders
                    FROM test_slot_line) l
           GROUP BY stage, partner`,
    ),
  );
  return rows.map((row) => ({ ...row, holdersMax: Number(row.holdersMax), taken: Number(row.taken) }));
}

/**
 * Counts slots that were taken before the lease of their holder had ended. Then two workers could work with one slot.
 */
export async function countEarlyTakeovers(db: Db): Promise<number> {
  const { n } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('n')} FROM test_slot_line WHERE lease_left_us > 0`,
  );
  return Number(n);
}

/** Counts slots that were taken from a holder that had died. */
export async function countTakeoversAfterExpiry(db: Db): Promise<number> {
  const { n } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('n')} FROM test_slot_line WHERE lease_left_us <= 0`,
  );
  return Number(n);
}
