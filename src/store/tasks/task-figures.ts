/**
 * Reads slots, outages and pauses for metrics. The statements read only open work, and nothing for partners or stages without any.
 *
 * `claimable` is a generated column: 1 if a task waits, is not stopped and may have another attempt; otherwise NULL.
 */
import type { StageName } from '../../domain/tasks/stage.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { LaneSlots } from '../../domain/tasks/waiting-work.ts';
import type { Db } from '../db.ts';
import { StageControlTable, StageSlot, Task } from '../entities/engine.ts';
import { PartnerTable } from '../entities/partner.ts';
import { OpenPush, Push } from '../entities/push.ts';
import { AS, alias, is, pick, sql } from '../statement.ts';
import type { Lane } from './slots.ts';
import { secondsSince } from './unfinished-work.ts';

const stageControl = alias(StageControlTable);
const heldSlot = alias(StageSlot, 'held');
const open = alias(OpenPush, 'open');
const partners = alias(PartnerTable);
const push = alias(Push, 'push');
const slot = alias(StageSlot);
const task = alias(Task);

/** Counts the slots of the given lanes, and of all lanes with a held slot. A slot that names tasks is busy. */
export async function countLaneSlots(db: Db, lanes: readonly Lane[]): Promise<LaneSlots[]> {
  const given = JSON.stringify(lanes.map(({ stage, partnerOrgId }) => [stage, partnerOrgId]));
  const isBusy = sql`(${slot.holder} IS NOT NULL AND COALESCE(JSON_LENGTH(${slot.taskIds}), 0) > 0)`;
  const rows = await db.many<Lane & { busy: string; free: string }>(
    sql`SELECT ${pick(slot, 'stage', 'partnerOrgId')}, SUM(${isBusy}) ${AS.text('busy')},
            SUM(NOT ${isBusy} AND ${slot.retired} = 0) ${AS.text('free')}
       FROM (SELECT lane_stage COLLATE utf8mb4_bin lane_stage, lane_partner
               FROM JSON_TABLE(${given}, '$[*]' COLUMNS (lane_stage VARCHAR(32) CHARACTER SET utf8mb4 PATH '$[0]',
                                                         lane_partner BIGINT UNSIGNED PATH '$[1]')) given
              UNION
             SELECT ${heldSlot.stage}, ${heldSlot.partnerOrgId} FROM ${heldSlot.by('idx_slot_holder')}
              WHERE ${heldSlot.holder} IS NOT NULL) lanes
       STRAIGHT_JOIN ${slot} ON ${slot.stage} = lane_stage AND ${slot.partnerOrgId} = lane_partner
      GROUP BY ${slot.stage}, ${slot.partnerOrgId}`,
  );
  return rows.map((row) => ({ ...row, busy: Number(row.busy), free: Number(row.free) }));
}

/** The partners whose oldest open push was accepted first, with the seconds since then. */
export async function listOldestOpenPushes(db: Db, limit: number) {
  const firstAccepted = sql`MIN(${push.acceptedAt})`;
  const rows = await db.many(
    sql`SELECT ${pick(push, 'partnerOrgId')}, ${secondsSince(firstAccepted)} ${AS.text('ageS')}
       FROM ${open} STRAIGHT_JOIN ${push} ON ${push.pushId} = ${open.pushId}
      GROUP BY ${push.partnerOrgId} ORDER BY ${firstAccepted}, ${push.partnerOrgId} LIMIT ${limit}`,
  );
  return rows.map(({ partnerOrgId, ageS }) => ({ partnerOrgId, ageS: Number(ageS) }));
}

export interface OutageFigures {
  readonly stage: StageName;
  readonly tasks: string;
  /** Seconds since the first of these tasks was stopped by the outage. */
  readonly oldestS: string;
}

/** Tasks that an outage keeps from their work, by stage (ENG-13). Stages without such tasks are left out. */
export async function listOutageFigures(db: Db): Promise<OutageFigures[]> {
  return db.many<OutageFigures>(
    sql`SELECT ${pick(task, 'stage')}, COUNT(*) ${AS.text('tasks')},
            GREATEST(0, MAX(TIMESTAMPDIFF(SECOND, ${task.outageSince}, NOW(3)))) ${AS.text('oldestS')}
       FROM ${task.by('idx_task_outage')}
      WHERE ${task.outageSince} IS NOT NULL AND (${task.claimable} = 1 OR ${is(task.status, TaskStatus.RUNNING)})
      GROUP BY ${task.stage}`,
  );
}

export interface StagePauseFigures {
  readonly stage: StageName;
  readonly pausedS: string;
}

export async function listPausedStages(db: Db): Promise<StagePauseFigures[]> {
  const since = sql`COALESCE(${stageControl.pausedSince}, ${stageControl.updateTime})`;
  return db.many<StagePauseFigures>(
    sql`SELECT ${pick(stageControl, 'stage')}, ${secondsSince(since)} ${AS.text('pausedS')}
            FROM ${stageControl} WHERE ${stageControl.paused} = 1`,
  );
}

export async function listPausedPartners(db: Db): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(partners, 'partnerOrgId')} FROM ${partners.by('idx_partner_paused')}
      WHERE ${partners.paused} = 1`,
  );
  return rows.map(({ partnerOrgId }) => partnerOrgId);
}

/** @returns the partners' short codes, by id */
export async function readPartnerCodes(
  db: Db,
  partnerOrgIds: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const rows = await db.many(
    sql`SELECT ${pick(partners, 'partnerOrgId', 'orgCode')} FROM ${partners}
      WHERE ${partners.partnerOrgId} IN (${partnerOrgIds})`,
  );
  return new Map(rows.map(({ partnerOrgId, orgCode }) => [partnerOrgId, orgCode]));
}
