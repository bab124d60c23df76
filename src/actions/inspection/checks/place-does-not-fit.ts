/**
 * Inspection rule. The place of a pushed row says how far it has come. The statement joins each place with everything
 * that it implies: receipt, bill, difference, snapshot, and the task that must move the row on. `FAULTS` lists the
 * possible contradictions.
 */
import {
  type PlaceName,
  placesOf,
  WAITING_FOR_ACCOUNT,
  WAITING_FOR_DIFF,
  WAITING_FOR_SNAPSHOT,
  WAITING_FOR_STATION,
} from '../../../domain/pushes/place.ts';
import { stationTaskCode } from '../../../domain/tasks/task-codes.ts';
import { BillSnapshot, IncomeDifference } from '../../../store/entities/difference.ts';
import { Task } from '../../../store/entities/engine.ts';
import { FileImport } from '../../../store/entities/import.ts';
import { WithdrawnBill } from '../../../store/entities/import-change.ts';
import { PartnerBill } from '../../../store/entities/income.ts';
import { DiffHandover, PushedRow, PushedRowPlace } from '../../../store/entities/push.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { PLACES } from '../../../store/inspection/scan-keys.ts';
import { placesNamed } from '../../../store/pushes/place-lists.ts';
import { wroteBill } from '../../../store/pushes/station-units.ts';
import { AS, alias, joined, pick, picked, type Statement, sql } from '../../../store/statement.ts';
import { isOpen, isUnfinished } from '../../../store/tasks/task-conditions.ts';
import { textInSql } from '../../../store/text-in-sql.ts';
import type { InvariantRule } from '../rule.ts';

const accountTask = alias(Task, 'ac');
const partnerBill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const handover = alias(DiffHandover, 'h');
const diffTask = alias(Task, 'm');
const pushedRow = alias(PushedRow, 'r');
const snapshot = alias(BillSnapshot, 's');
const snapshotTask = alias(Task, 'sn');
const stationTask = alias(Task, 'st');
const overtaking = alias(FileImport, 'overtaking');
const undo = alias(FileImport, 'its_undo');
const withdrawn = alias(WithdrawnBill, 'withdrawn');
const rowPlace = alias(PushedRowPlace, 'w');
/** The columns of the subquery `rowsWithFault`, under the names that `pick` gives them there. */
const j = picked(PushedRowPlace, 'j');

export const placeDoesNotFit: InvariantRule = {
  code: 'PLACE_DOES_NOT_FIT',
  targetType: 'PUSHED_ROW',
  shortName: { en: 'Pushed bills with a wrong processing status', zh: '报送账单的位置有误' },
  title: {
    en: 'The processing status of a pushed bill is correct, and the bill is processed further',
    zh: '报送账单的位置正确，并会继续处理',
  },
  looksFor: {
    en:
      'Pushed bills whose processing status contradicts their receipt, bill, ' +
      'difference or tasks, or that wait for work that does not exist',
    zh: '位置与回执、账单、差异或任务矛盾，或等待的任务不存在的报送账单',
  },
  why: {
    en: 'The progress of a push is counted by processing status, so a wrong status misinforms the partner',
    zh: '报送进度按位置统计：位置错误会误导合作方',
  },
  whatToDo: {
    en: 'Read the trace of the row. If its task does not exist any more, ask the partner to push the bill again, and report it as a software error',
    zh: '查看该行的处理记录。如任务已不存在，请合作方重新报送该账单，并作为程序错误上报',
  },
  inConsole: {
    problem: { en: 'A pushed bill has the wrong processing status', zh: '报送账单的处理位置有误' },
    advice: {
      en: 'Look at the push. If work on it has ended, ask the partner to push it again, and report a fault.',
      zh: '查看报送。如果处理已经中断，请合作方重新报送，并报告系统故障。',
    },
  },
  find: (reader) => findInRanges(reader, PLACES, listMisplacedRows),
};

/** SQL condition: the row is at one of these places. */
const isAt = (...names: PlaceName[]) => sql`${rowPlace.place} IN (${placesNamed(names)})`;

const AFTER_ACCOUNT_TASK: readonly PlaceName[] = [
  'SKIPPED',
  'SNAPSHOT_PENDING',
  'SNAPSHOT_FAILED',
  'NO_SNAPSHOT',
  'CURRENT',
];

/** The rows that wrote a withdrawn bill keep their places (UND-5). */
const NOT_WITHDRAWN = sql`(SELECT COUNT(*) FROM ${withdrawn} WHERE ${withdrawn.id} = ${rowPlace.billId}) = 0`;
/** The undo of an import gives a bill back to the row that the import had overtaken. */
const NOT_GIVEN_BACK = sql`(SELECT COUNT(${undo.startTime}) FROM ${overtaking.by('idx_import_push')}
  STRAIGHT_JOIN ${undo.by('idx_import_undone')} ON ${undo.undoesImportId} = ${overtaking.id}
  WHERE ${overtaking.pushId} = ${rowPlace.supersededByPushId}) = 0`;
const NO_BILL = sql`${partnerBill.id} IS NULL`;
const NO_DIFFERENCE = sql`${difference.id} IS NULL OR NOT (${difference.partnerBillId} <=> ${rowPlace.billId})`;
const WROTE_THE_BILL = wroteBill(rowPlace, partnerBill);
const NAMES_NO_OTHER_PUSH = sql`COALESCE(${rowPlace.supersededByPushId}, 0) IN (0, ${rowPlace.pushId})`;
/** A row that waits for a task needs one that can still run. A failed row needs one that a person can retry. */
const cannotRun = (task: typeof stationTask) => sql`${task.id} IS NULL OR NOT ${isOpen(task)}`;
const cannotBeRetried = (task: typeof stationTask) => sql`${task.id} IS NULL OR NOT ${isUnfinished(task)}`;
/** The hand-over of a station names the range of its rows that are to be compared. */
const NOT_HANDED_OVER = sql`${handover.stationTaskId} IS NULL OR ${rowPlace.rowNo} < ${handover.firstRowNo}
                        OR ${rowPlace.rowNo} > ${handover.lastRowNo}`;

/**
 * Conditions that must not be true, with the text that is stored in the finding. The first one that is true is
 * reported. In the texts, "it" is the pushed row, "overtaken" means that another push has won, and the "request" is the
 * task that compares the bill.
 */
const FAULTS: readonly (readonly [condition: Statement, fault: string])[] = [
  [sql`${pushedRow.pushId} IS NULL`, 'there is no such pushed row'],
  [
    sql`(${pushedRow.accepted} = 0) <> (${isAt('INVALID', 'LOCKED')})`,
    'the place is not what the receipt says',
  ],
  [
    // `leftAt` is the step of the funnel at which a row stopped. Rows in progress and CURRENT rows have none.
    sql`(${rowPlace.leftAt} IS NULL) <> (${isAt(...placesOf('under way'), 'CURRENT')})`,
    'where it left the funnel does not fit the place',
  ],
  [
    sql`${isAt(...WAITING_FOR_STATION)} AND ${rowPlace.billId} IS NOT NULL`,
    'it has a bill though its station has not committed',
  ],
  [
    sql`${isAt('STATION_PENDING')} AND (${cannotRun(stationTask)})`,
    'it waits for its station, and no station task is on its way',
  ],
  [
    sql`${isAt('STATION_FAILED')} AND (${cannotBeRetried(stationTask)})`,
    'its station failed, and the station task has ended',
  ],
  [
    // A named end is an early end without an error, such as STALE.
    sql`${isAt(...placesOf('named end', 'goal'), ...WAITING_FOR_DIFF)} AND ${NO_BILL} AND ${NOT_WITHDRAWN}`,
    'it is committed, and there is no bill',
  ],
  [
    sql`${isAt('STALE', 'SUPERSEDED')} AND ${WROTE_THE_BILL} AND ${NOT_GIVEN_BACK}`,
    'it was overtaken, and the bill is its own',
  ],
  [
    sql`${isAt('STALE', 'SUPERSEDED')} AND ${NAMES_NO_OTHER_PUSH}`,
    'it was overtaken, and no other push is named',
  ],
  [sql`${isAt(...WAITING_FOR_DIFF)} AND (${NOT_HANDED_OVER})`, 'its bill was not handed over'],
  [
    // `messageTaskId` is 0 until a comparison task takes the hand-over.
    sql`${isAt('DIFF_PENDING')} AND ${handover.messageTaskId} <> 0 AND (${cannotRun(diffTask)})`,
    'it waits for its difference, and no request is on its way',
  ],
  [
    sql`${isAt('DIFF_FAILED')} AND (${cannotBeRetried(diffTask)})`,
    'its difference failed, and the request has ended',
  ],
  [
    sql`${isAt('PAYMENT_DISABLED', ...WAITING_FOR_ACCOUNT, ...AFTER_ACCOUNT_TASK)}
       AND (${NO_BILL} OR ${NO_DIFFERENCE}) AND ${NOT_WITHDRAWN}`,
    'it is in the ledger, and there is no difference of its bill',
  ],
  [
    sql`${isAt('PAYMENT_DISABLED')} AND ${rowPlace.accountTaskId} IS NOT NULL`,
    'its partner takes no part in payment, and it has an account task',
  ],
  [
    sql`${isAt(...AFTER_ACCOUNT_TASK)}
     AND ${rowPlace.accountTaskId} IS NULL`,
    'its account was refreshed or skipped, and no account task is named',
  ],
  [
    sql`${isAt('ACCOUNT_PENDING')} AND (${cannotRun(accountTask)})`,
    'it waits for its account, and no account task is on its way',
  ],
  [
    sql`${isAt('ACCOUNT_FAILED')} AND (${cannotBeRetried(accountTask)})`,
    'its account task failed, and has ended',
  ],
  [
    sql`${isAt('SNAPSHOT_PENDING')} AND (${cannotRun(snapshotTask)})`,
    'it waits for its snapshot, and no snapshot task is on its way',
  ],
  [
    sql`${isAt('SNAPSHOT_FAILED')} AND (${cannotBeRetried(snapshotTask)})`,
    'its snapshot task failed, and has ended',
  ],
  [
    // Each request for a snapshot task raises its generation. The row names the request that it waits for.
    sql`${isAt('SNAPSHOT_PENDING')}
     AND COALESCE(${rowPlace.snapshotGeneration}, 0) NOT BETWEEN 1 AND ${snapshotTask.requestGeneration}`,
    'it waits for a snapshot that was never asked for',
  ],
  [
    sql`NOT ${isAt(...WAITING_FOR_SNAPSHOT, 'CANCELLED')} AND ${rowPlace.snapshotTaskId} IS NOT NULL`,
    'it does not wait for a snapshot, and names a snapshot task',
  ],
  [
    sql`${isAt('CURRENT')} AND ${snapshot.id} IS NULL AND ${NOT_WITHDRAWN}`,
    'it is current, and there is no snapshot',
  ],
];

const CASES = FAULTS.map(([condition, fault]) => sql`WHEN ${condition} THEN ${fault}`);
const FAULT = sql`CASE ${joined(CASES, ' ')} END`;

/**
 * Pushed rows whose place does not fit their bill, difference and tasks, or that no task will process further. Each
 * task is joined only at the places that need it. A row does not store the id of its station task, so `textInSql`
 * builds the task's code in SQL, from push and station number.
 */
function listMisplacedRows(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  const codeOfStationTask = textInSql(stationTaskCode, rowPlace.pushId, pushedRow.partnerStationNo);
  const rowsWithFault = sql`
     SELECT ${pick(rowPlace, 'pushId', 'rowNo', 'place', 'leftAt', 'billId', 'diffId', 'accountTaskId')},
            ${pick(rowPlace, 'snapshotTaskId', 'snapshotGeneration', 'supersededByPushId')}, ${FAULT} fault
       FROM ${rowPlace}
       LEFT JOIN ${pushedRow} ON ${pushedRow.pushId} = ${rowPlace.pushId} AND ${pushedRow.rowNo} = ${rowPlace.rowNo}
       LEFT JOIN ${partnerBill} ON ${partnerBill.id} = ${rowPlace.billId}
       LEFT JOIN ${difference} ON ${difference.id} = ${rowPlace.diffId}
       LEFT JOIN ${stationTask} ON ${isAt(...WAITING_FOR_STATION, ...WAITING_FOR_DIFF)}
        AND ${stationTask.taskCode} = ${codeOfStationTask} COLLATE utf8mb4_bin
       LEFT JOIN ${handover} ON ${handover.stationTaskId} = ${stationTask.id}
       LEFT JOIN ${diffTask} ON ${diffTask.id} = ${handover.messageTaskId}
       LEFT JOIN ${accountTask} ON ${accountTask.id} = ${rowPlace.accountTaskId}
        AND ${isAt(...WAITING_FOR_ACCOUNT)}
       LEFT JOIN ${snapshotTask} ON ${snapshotTask.id} = ${rowPlace.snapshotTaskId}
         AND ${isAt(...WAITING_FOR_SNAPSHOT)}
       LEFT JOIN ${snapshot} ON ${isAt('CURRENT')}
        AND ${snapshot.partnerOrgId} = ${difference.partnerOrgId}
        AND ${snapshot.platformStationId} = ${difference.stationId}
        AND ${snapshot.billYearMonth} = ${difference.shareMonth}
      WHERE ${inRange([rowPlace.pushId, rowPlace.rowNo], range)}`;
  return reader.many<FoundRow>(
    sql`SELECT CONCAT(${j.pushId}, '/', ${j.rowNo}) ${AS.text('targetId')}, ${TOTAL_COUNT},
            j.fault, ${j.place}, ${j.leftAt}, ${j.billId},
            ${j.diffId}, ${j.accountTaskId}, ${j.snapshotTaskId}, ${j.snapshotGeneration}, ${j.supersededByPushId}
       FROM (${rowsWithFault}) j WHERE j.fault IS NOT NULL
      ORDER BY ${j.pushId}, ${j.rowNo} ${FINDINGS_LIMIT}`,
  );
}
