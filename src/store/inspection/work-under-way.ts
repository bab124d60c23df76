/**
 * SQL conditions for bills that are still being processed. Their differences, accounts and snapshots may lag behind,
 * so the inspection rules use these conditions to leave them out.
 */

import { NO_PUSH } from '../../domain/ids.ts';
import { WAITING_FOR_ACCOUNT, WAITING_FOR_DIFF, WAITING_FOR_SNAPSHOT } from '../../domain/pushes/place.ts';
import { Task } from '../entities/engine.ts';
import { isPlatformChangeDue } from '../ledger/platform-changes.ts';
import { placesNamed } from '../pushes/place-lists.ts';
import { wroteBill } from '../pushes/station-units.ts';
import { alias, type Columns, type Statement, sql } from '../statement.ts';
import { isUnfinished } from '../tasks/task-conditions.ts';

const fullRefresh = alias(Task, 'full_task');
const refresh = alias(Task, 'shard_task');

/** Places of a written bill that has no difference yet: it is still being processed, has failed or was cancelled. */
export const NOT_COMPARED = placesNamed([...WAITING_FOR_DIFF, 'CANCELLED']);

/** Places of a written bill whose account was not refreshed yet. */
export const NOT_REFRESHED = sql`${NOT_COMPARED}, ${placesNamed([...WAITING_FOR_ACCOUNT, 'SKIPPED'])}`;

/** Places of a written bill whose snapshot was not updated yet. */
export const NOT_IN_SNAPSHOT = sql`${NOT_REFRESHED}, ${placesNamed(WAITING_FOR_SNAPSHOT)}`;

/** The text after JOIN that adds the place of the pushed row that wrote the partner's bill `bill`. */
export function placeOfBill(
  bill: Columns<'pushId' | 'pushRowNo'>,
  place: Statement & Columns<'pushId' | 'rowNo'>,
): Statement {
  return sql`${place} ON ${wroteBill(place, bill)}`;
}

/**
 * True if the account of the difference `diff` will still be refreshed for a reason other than a push: a verification,
 * a payment, a full refresh or a change of our own bill (DEC-24). For a refresh after a push, see the bill's place.
 * The data of an `account-shard` task lists its differences in `differenceFactIds`.
 */
export function isRefreshDue(diff: Columns<'id' | 'partnerOrgId' | 'stationId' | 'shareMonth'>): Statement {
  const isOwnBillChanging = isPlatformChangeDue({
    partner: diff.partnerOrgId,
    station: diff.stationId,
    month: diff.shareMonth,
  });
  return sql`(EXISTS (SELECT 1 FROM ${refresh.by('idx_task_push')}
            WHERE ${refresh.pushId} = ${NO_PUSH} AND ${refresh.stage} = 'account-shard' AND ${isUnfinished(refresh)}
              AND JSON_CONTAINS(${refresh.taskData}, JSON_QUOTE(CAST(${diff.id} AS CHAR)), '$.differenceFactIds'))
    OR EXISTS (SELECT 1 FROM ${fullRefresh.by('idx_task_push')}
            WHERE ${fullRefresh.pushId} = ${NO_PUSH} AND ${fullRefresh.stage} = 'account-full'
              AND ${isUnfinished(fullRefresh)} AND ${fullRefresh.partnerOrgId} = ${diff.partnerOrgId})
    OR ${isOwnBillChanging})`;
}
