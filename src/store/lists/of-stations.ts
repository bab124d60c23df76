/**
 * Subqueries that find everything about the stations of a stored selection. A list that is filtered by stations is
 * joined with one of them. They begin with the stations, so their cost depends on the number of stations and not on the
 * size of the list.
 *
 * Two partners may use the same station number or platform station. Where a result has `partnerOrgId`, it may contain
 * ids of another partner, so the list must join on the partner too.
 *
 * A selection is a list of stations that a user has pasted; the parameter `selection` is its id. Every statement reads
 * these stations from the subquery `wanted`. STRAIGHT_JOIN makes MySQL read the tables in the written order.
 */
import { snapshotTaskCode, stationTaskCode } from '../../domain/tasks/task-codes.ts';
import { StationSelectionItem } from '../entities/console.ts';
import { Task } from '../entities/engine.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { OrderBill } from '../entities/payment.ts';
import { DiffHandover, PushedRow, PushedRowPlace } from '../entities/push.ts';
import { SelectionSessionBill } from '../entities/selection.ts';
import { wanted, wantedStations } from '../ledger/bill-page.ts';
import { alias, pick, picked, type Statement, sql } from '../statement.ts';
import { numberChange } from '../stations/number-changes.ts';
import { textInSql } from '../text-in-sql.ts';

const mapping = alias(StationMappingTable, 'm');
const selectionItem = alias(StationSelectionItem, 'item');
const pushedRow = alias(PushedRow, 'r');
const rowPlace = alias(PushedRowPlace, 'w');
const handover = alias(DiffHandover, 'h');
const stationTask = alias(Task, 'station');
const snapshotTask = alias(Task, 'snapshot');
const orderBill = alias(OrderBill, 'ob');
const sessionBill = alias(SelectionSessionBill, 'sb');
const partnerAccount = alias(PartnerAccount, 'a');
const partnerBill = alias(PartnerBill, 'b');
/** Our own account. Its `smallStationId` is the platform station. */
const ownAccount = alias(PlatformAccount, 'ca');
const ownBill = alias(PlatformBill, 'c');

/** The columns of the subquery `sent` in `tasksOfStations`. `picked` takes a column's name and type from its table. */
const sent = {
  pushId: picked(PushedRow, 'sent').pushId,
  partnerStationNo: picked(PushedRow, 'sent').partnerStationNo,
  partnerOrgId: picked(StationMappingTable, 'sent').partnerOrgId,
};

/** A list names its subquery from this file `of_stations`, and joins on these columns of it. */
export const OF_STATIONS = {
  id: sql`of_stations.id`,
  partnerOrgId: picked(StationMappingTable, 'of_stations').partnerOrgId,
  target: sql`of_stations.target`,
};

/** The stations as a table `wanted` (partnerOrgId, partnerStationNo, platformStationId). */
export const stationsOfSelection = (stationSelection: string): Statement =>
  sql`(${wantedStations({ partnerOrgId: null, platformStationId: null, stationSelection })}) wanted`;

/**
 * The same table without `platformStationId`, and with a further row for each former number. Pushed rows, receipts and
 * the audit keep the number of their time (NUM-5).
 */
export const numbersOfSelection = (stationSelection: string): Statement => sql`(
  SELECT ${pick(wanted, 'partnerOrgId', 'partnerStationNo')} FROM ${stationsOfSelection(stationSelection)}
  UNION SELECT ${mapping.partnerOrgId}, ${numberChange.formerNo} FROM ${selectionItem}
    STRAIGHT_JOIN ${numberChange.by('idx_number_change_mapping')}
       ON ${numberChange.stationMappingId} = ${selectionItem.stationMappingId}
    STRAIGHT_JOIN ${mapping.by('PRIMARY')} ON ${mapping.id} = ${numberChange.stationMappingId}
   WHERE ${selectionItem.selectionId} = ${stationSelection}) wanted`;

/** The pushed rows of these stations. Old rows may have been removed (RET-1). */
const pushedRowsOf = (selection: string): Statement =>
  sql`${numbersOfSelection(selection)} STRAIGHT_JOIN ${pushedRow.by('idx_pushed_row_station')}
      ON ${pushedRow.partnerStationNo} = ${wanted.partnerStationNo}`;

/** Selects (id, partnerOrgId) of the pushes with a row of these stations. */
export function pushesOfStations(selection: string): Statement {
  return sql`SELECT DISTINCT ${pushedRow.pushId.as('id')}, ${wanted.partnerOrgId} FROM ${pushedRowsOf(selection)}`;
}

/**
 * Selects (id, partnerOrgId) of the stations' tasks. The UNION has one part for each stage:
 * 1. Writing the bills: one task for each push and station.
 * 2. Comparing them: the task that the hand-over of the first task names.
 * 3. Refreshing the account: the task that the place of a pushed row names.
 * 4. The snapshot: one task for each partner and platform station.
 */
export function tasksOfStations(selection: string): Statement {
  // Tasks have no station column, but these two kinds have the station in their code. `textInSql` builds the code from
  // columns, as a CONCAT.
  const stationTaskCodeInSql = textInSql(stationTaskCode, sent.pushId, sent.partnerStationNo);
  const snapshotTaskCodeInSql = textInSql(snapshotTaskCode, wanted.partnerOrgId, wanted.platformStationId);
  const stationTasks = sql`(SELECT DISTINCT ${pick(pushedRow, 'pushId', 'partnerStationNo')}, ${wanted.partnerOrgId}
                          FROM ${pushedRowsOf(selection)}) sent
    STRAIGHT_JOIN ${stationTask.by('uk_task_code_business')}
               ON ${stationTask.taskCode} = ${stationTaskCodeInSql}`;
  return sql`
    SELECT ${stationTask.id.as('id')}, ${sent.partnerOrgId} FROM ${stationTasks}
    UNION SELECT ${handover.messageTaskId}, ${sent.partnerOrgId} FROM ${stationTasks}
    STRAIGHT_JOIN ${handover} ON ${handover.stationTaskId} = ${stationTask.id}
    UNION SELECT ${rowPlace.accountTaskId}, ${wanted.partnerOrgId} FROM ${pushedRowsOf(selection)}
          STRAIGHT_JOIN ${rowPlace}
              ON ${rowPlace.pushId} = ${pushedRow.pushId} AND ${rowPlace.rowNo} = ${pushedRow.rowNo}
    UNION SELECT ${snapshotTask.id}, ${wanted.partnerOrgId} FROM ${stationsOfSelection(selection)}
          STRAIGHT_JOIN ${snapshotTask.by('uk_task_code_business')}
                     ON ${snapshotTask.taskCode} = ${snapshotTaskCodeInSql}`;
}

/** Selects (id) of the payment orders with a bill of these stations. */
export function ordersOfStations(selection: string): Statement {
  return sql`SELECT DISTINCT ${orderBill.paymentOrderId.as('id')} FROM ${stationsOfSelection(selection)}
    STRAIGHT_JOIN ${orderBill.by('idx_order_bill_station')}
               ON ${orderBill.platformStationId} = ${wanted.platformStationId}
              AND ${orderBill.partnerOrgId} = ${wanted.partnerOrgId}`;
}

/** Selects (id, partnerOrgId) of the sessions in which a clerk has selected a bill of these stations for payment. */
export function sessionsOfStations(selection: string): Statement {
  return sql`SELECT DISTINCT ${sessionBill.sessionId.as('id')}, ${wanted.partnerOrgId}
               FROM ${stationsOfSelection(selection)}
    STRAIGHT_JOIN ${sessionBill.by('idx_session_bill_station')}
        ON ${sessionBill.platformStationId} = ${wanted.platformStationId}`;
}

/**
 * Selects (target, is_bill): the targets under which the audit records changes of these stations. A mapping is
 * `partner:station number`, our own bill is `partner:platform station:month`, and a partner's bill is its id. Only the
 * last has `is_bill` 1, because a plain id may also belong to something else.
 */
export function targetsOfStations(selection: string): Statement {
  return sql`
    SELECT CONCAT(${wanted.partnerOrgId}, ':', ${wanted.partnerStationNo}) target, 0 is_bill
      FROM ${numbersOfSelection(selection)}
    UNION ALL SELECT CONCAT(${wanted.partnerOrgId}, ':', ${wanted.platformStationId}, ':', ${ownBill.billYearMonth}), 0
      FROM ${stationsOfSelection(selection)}
          STRAIGHT_JOIN ${ownAccount} ON ${ownAccount.partnerOrgId} = ${wanted.partnerOrgId}
             AND ${ownAccount.smallStationId} = ${wanted.platformStationId}
          STRAIGHT_JOIN ${ownBill} ON ${ownBill.customerAccountId} = ${ownAccount.id}
    UNION ALL SELECT CONCAT(${partnerBill.id}), 1 FROM ${stationsOfSelection(selection)}
          STRAIGHT_JOIN ${partnerAccount} ON ${partnerAccount.partnerOrgId} = ${wanted.partnerOrgId}
             AND ${partnerAccount.partnerStationNo} = ${wanted.partnerStationNo}
          STRAIGHT_JOIN ${partnerBill} ON ${partnerBill.customerAccountId} = ${partnerAccount.id}`;
}

/** For `FROM`: the rows of the stations' platform stations. @param table with an index that begins with `station` */
export function byPlatformStations(selection: string, table: Statement, station: Statement): Statement {
  return sql`(SELECT DISTINCT ${wanted.platformStationId} its_station FROM ${stationsOfSelection(selection)}) of_stations
    STRAIGHT_JOIN ${table} ON ${station} = its_station`;
}
