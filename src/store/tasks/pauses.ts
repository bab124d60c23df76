/**
 * Pauses of stages, partners and the scheduler's jobs (ENG-14, RET-1): who paused what, when and why. They are rows in
 * MySQL that every claim checks, so a pause stays in force even if Redis loses its data.
 */

import type { PauseKind } from '../../domain/tasks/engine-states.ts';
import type { StageName } from '../../domain/tasks/stage.ts';
import { assert } from '../../errors/errors.ts';
import type { Db } from '../db.ts';
import { StageControlTable } from '../entities/engine.ts';
import { PartnerTable } from '../entities/partner.ts';
import { isoInstant } from '../instant.ts';
import { AS, alias, type Picked, pick, type Statement, sql } from '../statement.ts';

const c = alias(StageControlTable);
const p = alias(PartnerTable);

export interface Pause {
  /** ISO 8601. */
  readonly since: string;
  /** Null if it was not recorded. */
  readonly by: string | null;
  readonly reason: string | null;
}

export interface PauseChange {
  readonly paused: boolean;
  readonly actor: string;
  readonly reason: string | null;
}

/** A locked row that can be paused. */
interface Pausable {
  /** 1 or 0. */
  paused: number;
  pausedSince: Date | null;
  pausedBy: string | null;
  pauseReason: string | null;
  readonly updateTime: Date;
  /** The database's time when the row was locked. It serves as "now". */
  readonly lockedTime: Date;
}

/** Pausing again keeps the original time. A new reason replaces the old one and its author. */
export function changePause(row: Pausable, { paused, actor, reason }: PauseChange): void {
  const wasPaused = row.paused === 1;
  row.paused = paused ? 1 : 0;
  if (!paused) {
    row.pausedSince = row.pausedBy = row.pauseReason = null;
    return;
  }
  row.pausedSince = wasPaused ? (row.pausedSince ?? row.updateTime) : row.lockedTime;
  if (wasPaused && reason === null) return;
  row.pausedBy = actor;
  row.pauseReason = reason;
}

/** For a stage or job, whose row also says who changed it last. @returns whether it was already paused */
export function changeControl(row: (Pausable & { updatedBy: string | null }) | null, change: PauseChange) {
  assert(row !== null, 'the row of a stage or job is made before it is locked');
  const wasPaused = row.paused === 1;
  changePause(row, change);
  row.updatedBy = change.actor;
  return wasPaused;
}

/**
 * The SELECT list for `toPause`. Earlier versions of this program did not store when a pause began. Then the time of
 * the row's last change is used.
 */
export function pauseColumns(of: PausableColumns): Statement<StoredPause> {
  const since = sql`IF(${of.paused} = 1, COALESCE(${of.pausedSince}, ${of.updateTime}), NULL)`;
  return sql`${since} ${AS.textOrNull('pausedSince')}, ${pick(of, 'pausedBy', 'pauseReason')}`;
}

type PausableColumns = Pick<typeof c, 'paused' | 'updateTime' | keyof StoredPause>;

export type StoredPause = Picked<typeof c, 'pausedSince' | 'pausedBy' | 'pauseReason'>;

/** Null if not paused. */
export function toPause({ pausedSince, pausedBy, pauseReason }: StoredPause): Pause | null {
  return pausedSince === null ? null : { since: isoInstant(pausedSince), by: pausedBy, reason: pauseReason };
}

export interface StageState extends Picked<typeof c, 'updatedBy' | 'updateTime'> {
  readonly stage: StageName;
  readonly pause: Pause | null;
}

/** Only stages that were paused at least once. */
export async function listStageStates(db: Db): Promise<StageState[]> {
  const rows = await db.many<Omit<StageState, 'pause'> & StoredPause>(
    sql`SELECT ${pick(c, 'stage', 'updatedBy', 'updateTime')}, ${pauseColumns(c)} FROM ${c}`,
  );
  return rows.map(({ stage, updatedBy, updateTime, ...pause }) => ({
    stage,
    updatedBy,
    updateTime,
    pause: toPause(pause),
  }));
}

/** A pause that is in force: of a stage for all partners, or of a partner at all stages. */
export interface CurrentPause extends Pause {
  readonly kind: PauseKind;
  readonly stage: StageName | null;
  readonly partnerOrgId: string | null;
  readonly partnerName: string | null;
}

/** For `listPauses`, in place of a partner id. */
export const ALL_PARTNERS = null;

/** @param partnerOrgId only pauses that affect this partner; null for all */
export async function listPauses(db: Db, partnerOrgId: string | null): Promise<CurrentPause[]> {
  const stages = (await listStageStates(db)).flatMap(({ stage, pause }) =>
    pause === null
      ? []
      : [{ kind: 'STAGE' as const, stage, partnerOrgId: null, partnerName: null, ...pause }],
  );
  const partners = await db.many(
    sql`SELECT ${pick(p, 'partnerOrgId')}, ${p.name.as('partnerName')}, ${pauseColumns(p)} FROM ${p}
      WHERE ${p.paused} = 1 ${partnerOrgId === null ? sql`` : sql`AND ${p.partnerOrgId} = ${partnerOrgId}`}
      ORDER BY ${p.partnerOrgId}`,
  );
  const ofPartners = partners.flatMap(({ partnerOrgId: id, partnerName, ...stored }) => {
    const pause = toPause(stored);
    const subject = { kind: 'PARTNER' as const, stage: null, partnerOrgId: id, partnerName };
    return pause === null ? [] : [{ ...subject, ...pause }];
  });
  return [...ofPartners, ...stages];
}

/** Whether the partner, or one of these stages, is paused. */
export async function isAnyPaused(
  db: Db,
  partnerOrgId: string,
  stages: readonly StageName[],
): Promise<boolean> {
  const paused = await db.many(sql`SELECT 1 FROM ${c} WHERE ${c.stage} IN (${stages}) AND ${c.paused} = 1
    UNION SELECT 1 FROM ${p} WHERE ${p.partnerOrgId} = ${partnerOrgId} AND ${p.paused} = 1`);
  return paused.length > 0;
}
