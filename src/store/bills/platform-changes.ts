import { Task } from '../entities/engine.ts';
import type { StationMonth } from '../payments/bill-locks.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, typed } from '../statement.ts';
import { UNFINISHED_STATUSES } from '../tasks/task-conditions.ts';

const changed = alias(Task, 'changed');

interface KeyColumns {
  readonly partner: string;
  readonly station: string;
  readonly month: string;
}

/** The SQL condition. The argument has the names of the columns for partner, platform station and month. */
export function isPlatformChangeDue(of: KeyColumns): string {
  return isPlatformChange(of, UNFINISHED_STATUSES);
}

/** True if a comparison task for our own bills, with one of these statuses, names the station and month. */
export function isPlatformChange(of: KeyColumns, statuses: readonly number[]): string {
  const named = `JSON_OBJECT('platformStationId', CAST(${of.station} AS CHAR),
      'bills', JSON_ARRAY(JSON_OBJECT('billYearMonth', ${of.month})))`;
  return `EXISTS (SELECT 1 FROM ${changed} FORCE INDEX (idx_task_push)
      WHERE ${changed.pushId} = 0 AND ${changed.stage} = 'income-diff'
        AND ${changed.status} IN (${statuses.join(', ')})
        AND ${changed.partnerOrgId} = ${of.partner}
        AND JSON_CONTAINS(${changed.taskData}, ${named}, '$.requestparams.stations'))`;
}

const CHANGES_DUE = typed`SELECT v.stationId ${AS.text('platformStationId')}, v.billYearMonth ${AS.text('month')}
  FROM JSON_TABLE(?, '$[*]' COLUMNS (partnerOrgId BIGINT UNSIGNED PATH '$[0]', stationId BIGINT UNSIGNED PATH '$[1]',
         billYearMonth CHAR(7) CHARACTER SET utf8mb4 PATH '$[2]')) v
  WHERE ${isPlatformChangeDue({ partner: 'v.partnerOrgId', station: 'v.stationId', month: 'v.billYearMonth' })}`;

/** Returns those of these stations and months for which a change is due, as `platform station/month`. */
export async function listPlatformChangesDue(
  sql: Sql,
  partnerOrgId: string,
  asked: readonly StationMonth[],
): Promise<Set<string>> {
  if (asked.length === 0) return new Set();
  const rows = await sql.many(CHANGES_DUE, [
    JSON.stringify(asked.map((one) => [partnerOrgId, one.platformStationId, one.month])),
  ]);
  return new Set(rows.map((row) => `${row.platformStationId}/${row.month}`));
}
