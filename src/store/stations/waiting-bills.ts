/** Pushed bills of a station that were refused or have failed because its mapping was missing or incomplete. */
import { Place } from '../../domain/pushes/place.ts';
import type { WaitingRow } from '../../domain/stations/waiting-bills.ts';
import { stationTaskCode } from '../../domain/tasks/task-codes.ts';
import type { Db } from '../db.ts';
import { Task } from '../entities/engine.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { DiffHandover, Push, PushedRow, PushedRowPlace } from '../entities/push.ts';
import { versionOfRow } from '../pushes/station-units.ts';
import { AS, alias, is, pick, sql } from '../statement.ts';
import { textInSql } from '../text-in-sql.ts';

const account = alias(PartnerAccount, 'account');
const bill = alias(PartnerBill, 'bill');
const handover = alias(DiffHandover, 'handover');
const place = alias(PushedRowPlace, 'its_place');
const mapping = alias(StationMappingTable, 'mapping');
const comparisonTask = alias(Task, 'comparison_task');
const partner = alias(PartnerTable, 'partner');
const push = alias(Push, 'push');
const sent = alias(PushedRow, 'sent');
const stationTask = alias(Task, 'station_task');

/**
 * Without a mapping, a row is refused (`UNKNOWN_STATION`). With a mapping that has no platform station, it is written,
 * but its comparison fails (the other two reasons).
 *
 * `taskCode` names the comparison task to retry. It is found through the task that wrote the station's bills, and its
 * hand-over. The order number of the stored bill shows whether a later push has replaced the row.
 *
 * @param stationId the id of the station mapping
 */
export async function listRowsWaitingForMapping(db: Db, stationId: string): Promise<WaitingRow[]> {
  const rows = await db.many<Omit<WaitingRow, 'accepted'> & { readonly accepted: number }>(
    sql`SELECT ${pick(sent, 'billYearMonth')}, ${pick(place, 'rent')}, ${pick(push, 'acceptNo')},
            ${pick(sent, 'accepted')}, ${versionOfRow(sent, partner)} ${AS.text('dataVersion')},
            COALESCE(${bill.dataVersion}, 0) ${AS.text('billDataVersion')},
            ${bill.acceptNo.as('billAcceptNo')}, ${pick(comparisonTask, 'taskCode')}
       FROM ${mapping}
       JOIN ${partner} ON ${partner.partnerOrgId} = ${mapping.partnerOrgId}
       STRAIGHT_JOIN ${sent.by('idx_pushed_row_station')}
         ON ${sent.partnerStationNo} = ${mapping.partnerStationNo}
       STRAIGHT_JOIN ${push.by('PRIMARY')}
         ON ${push.pushId} = ${sent.pushId} AND ${push.partnerOrgId} = ${mapping.partnerOrgId}
       STRAIGHT_JOIN ${place.by('PRIMARY')}
         ON ${place.pushId} = ${sent.pushId} AND ${place.rowNo} = ${sent.rowNo}
       LEFT JOIN ${account}
              ON ${account.partnerOrgId} = ${mapping.partnerOrgId}
             AND ${account.partnerStationNo} = ${mapping.partnerStationNo}
       LEFT JOIN ${bill}
              ON ${bill.customerAccountId} = ${account.id} AND ${bill.billYearMonth} = ${sent.billYearMonth}
       LEFT JOIN ${stationTask}
              ON ${stationTask.taskCode} = ${textInSql(stationTaskCode, sent.pushId, sent.partnerStationNo)}
              COLLATE utf8mb4_bin
       LEFT JOIN ${handover} ON ${handover.stationTaskId} = ${stationTask.id}
       LEFT JOIN ${comparisonTask} ON ${comparisonTask.id} = ${handover.messageTaskId}
      WHERE ${mapping.id} = ${stationId}
        AND ((${place.place} = ${Place.DIFF_FAILED}
              AND ${is(place.reason, ['NO_PLATFORM_STATION', 'NO_BATCH_DEDUCTION'])})
             OR (${place.place} = ${Place.INVALID} AND ${is(sent.refusalReason, 'UNKNOWN_STATION')}))`,
  );
  return rows.map((row) => ({ ...row, accepted: row.accepted === 1 }));
}
