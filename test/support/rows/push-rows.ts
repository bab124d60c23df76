/** Creates single rows of pushes without the stages, for tests of one statement. */
import { randomUUID } from 'node:crypto';
import { Place, type PlaceName } from '../../../src/domain/pushes/place.ts';
import type { Db } from '../../../src/store/db.ts';
import { Handovers, Outcomes, Places, PushedRows, Pushes } from '../database/tables.ts';
import { type Columns, insertNumberedRow, insertRow, insertRows } from './factory.ts';

/**
 * Creates a push without tasks and without a row in `open_push`. At each of `places` it has one bill of station A for
 * 2026-05.
 * @returns its id
 */
export async function makeBarePush(
  db: Db,
  places: readonly PlaceName[] = [],
  columns: Columns<typeof Pushes> = {},
): Promise<string> {
  const pushId = await insertNumberedRow(db, Pushes, {
    partner_org_id: '1',
    idempotency_key: randomUUID(),
    trace_id: 't',
    code: 'ACCEPTED',
    expires_at: '2099-01-01',
    ...columns,
  });
  const bill = { accepted: 1, content_hash: 'x', partner_station_no: 'A', bill_year_month: '2026-05' };
  const row = (at: number) => ({ push_id: pushId, row_no: at + 1, rent: '1.00' });
  await insertRows(
    db,
    PushedRows,
    places.map((_, at) => ({ ...row(at), ...bill, receipt_index: at })),
  );
  await insertRows(
    db,
    Places,
    places.map((name, at) => ({ ...row(at), place: Place[name] })),
  );
  return pushId;
}

export function makeHandover(
  db: Db,
  pushId: string,
  stationTaskId: string,
  columns: Columns<typeof Handovers> = {},
): Promise<void> {
  return insertRow(db, Handovers, {
    station_task_id: stationTaskId,
    partner_org_id: '1',
    push_id: pushId,
    partner_station_no: 'A',
    first_row_no: 1,
    last_row_no: 1,
    bill_count: 1,
    ...columns,
  });
}

/** Records the result of one account in a refresh task. */
export function makeOutcome(db: Db, taskId: string, columns: Columns<typeof Outcomes> = {}): Promise<void> {
  return insertRow(db, Outcomes, {
    task_id: taskId,
    platform_station_id: '1',
    running_attempt: 1,
    outcome: 'REFRESHED',
    ...columns,
  });
}
