/**
 * One pushed bill with everything that is known about its processing (COV-3).
 *
 * A bill passes through four tasks: station, difference, account and snapshot. Its place tells which of them matters
 * now. Ids and codes are null for steps that the bill has not reached. This "trace" is not a distributed trace.
 *
 * `traceOf` turns the database's form (`TracedRow`) into the API's form (`RowTrace`).
 */

import { type CodedText, errorTextIn } from '../tasks/task-error.ts';
import type { Language, Text } from '../text.ts';
import {
  FUNNEL_STAGES,
  type FunnelStage,
  funnelStageNumber,
  type PlaceName,
  placeName,
  WAITING_FOR_ACCOUNT,
  WAITING_FOR_DIFF,
  WAITING_FOR_SNAPSHOT,
  WAITING_FOR_STATION,
} from './place.ts';
import type { ReceiptKind } from './receipt.ts';
import { refusalTextIn, type StoredRefusalText } from './refusal.ts';

/** A task that processed the row or must process it next, with its last error. */
export interface TracedTask {
  /** The code that identifies the task. */
  readonly code: string | null;
  readonly isStopped?: boolean;
  readonly errorCode: string | null;
  readonly errorMessage: string | null;
  readonly errorValues: CodedText | null;
}

/** An account task refreshes many accounts. This is its result for the account of the row. */
export interface AccountError {
  readonly outcome: string | null;
  readonly errorCode: string | null;
  readonly errorMessage: string | null;
  readonly errorValues: CodedText | null;
}

/** A row from the database, joined with its tasks and its bill. */
export interface TracedRow extends StoredRefusalText {
  /** The position when the push is sorted by station and month, from 1. */
  readonly rowNo: number;
  /** The position in the request, from 0. */
  readonly receiptIndex: number;
  readonly accepted: boolean;
  readonly partnerStationNo: string | null;
  readonly billYearMonth: string | null;
  /** The partner's own id of the bill, if it sent one. */
  readonly rowId: string | null;
  /** CNY. The amount with which the row counts in all sums. */
  readonly rent: string;
  /** For a refused row: the JSON pointer to the error in the request. */
  readonly pointer: string | null;
  readonly place: number;
  /** The step that the row did not reach, as an index of `FUNNEL_STAGES`. */
  readonly leftAt: number | null;
  readonly reason: string | null;
  readonly billId: string | null;
  readonly diffId: string | null;
  readonly snapshotGeneration: number | null;
  readonly supersededByPushId: string | null;
  readonly supersededByPushNo: string | null;
  /** The push that wrote the current bill. */
  readonly billPushId: string | null;
  readonly billPushNo: string | null;
  readonly sentDataVersion: string | null;
  /** That of the current bill; 0 if the partner's terms have no versions. */
  readonly billDataVersion: string | null;
  readonly pushId: string;
  readonly station: TracedTask;
  readonly difference: TracedTask;
  readonly account: TracedTask;
  readonly accountOutcome: AccountError;
  readonly snapshot: TracedTask;
}

/** A pushed bill as the API returns it. */
export interface RowTrace {
  readonly index: number;
  readonly rowNo: number;
  readonly partnerStationNo: string | null;
  readonly billYearMonth: string | null;
  readonly rowId: string | null;
  readonly rent: string;
  readonly receipt: ReceiptKind;
  readonly place: PlaceName;
  /** The funnel stage that the row did not reach; null while it is being processed or when it reached the last one. */
  readonly leftAt: FunnelStage | null;
  readonly reason: string | null;
  readonly pointer: string | null;
  /** Why the row was refused or lost to a higher version, or the last error of the task that it waits for or failed in. */
  readonly message: string | null;
  readonly lastError: { readonly code: string; readonly message: string | null } | null;
  readonly billId: string | null;
  readonly diffId: string | null;
  /** The task that stores the station's bills. */
  readonly taskCode: string | null;
  readonly differenceTaskCode: string | null;
  readonly accountTaskCode: string | null;
  readonly accountOutcome: string | null;
  readonly snapshotTaskCode: string | null;
  readonly snapshotGeneration: number | null;
  /** A later push of the same bill, because of which this row was not processed to the end. */
  readonly supersededByPushId: string | null;
  readonly supersededByPushNo: string | null;
  /**
   * A later push that replaced the bill after this row had reached its end; the row's place does not change (COV-2).
   */
  readonly replacedByPushId: string | null;
  readonly replacedByPushNo: string | null;
}

/** @param language the language of the messages */
export function traceOf(row: TracedRow, language: Language): RowTrace {
  const lastError = lastErrorOf(row, language);
  return {
    index: row.receiptIndex,
    rowNo: row.rowNo,
    partnerStationNo: row.partnerStationNo,
    billYearMonth: row.billYearMonth,
    rowId: row.rowId,
    rent: row.rent,
    receipt: row.accepted ? 'ACCEPTED' : 'REFUSED',
    place: placeName(row.place),
    leftAt:
      row.leftAt === null || placeName(row.place) === 'NO_SNAPSHOT'
        ? null
        : (FUNNEL_STAGES[row.leftAt] ?? null),
    reason: row.reason,
    pointer: row.pointer,
    message:
      refusalTextIn(language, row) ?? explainLowerVersion(row)?.[language] ?? lastError?.message ?? null,
    lastError,
    billId: row.billId,
    diffId: row.diffId,
    taskCode: row.station.code,
    differenceTaskCode: row.difference.code,
    accountTaskCode: row.account.code,
    accountOutcome: row.accountOutcome.outcome,
    snapshotTaskCode: row.snapshot.code,
    snapshotGeneration: row.snapshotGeneration,
    supersededByPushId: row.supersededByPushId,
    replacedByPushId: row.billPushId !== null && row.billPushId !== row.pushId ? row.billPushId : null,
    supersededByPushNo: row.supersededByPushNo,
    replacedByPushNo: row.billPushId === row.pushId ? null : row.billPushNo,
  };
}

/** Whether the task that the row waits for, or has failed in, is stopped. */
export function waitsForStoppedTask({ place, station, difference, account, snapshot }: TracedRow): boolean {
  const waits = [
    [WAITING_FOR_STATION, station],
    [WAITING_FOR_DIFF, difference],
    [WAITING_FOR_ACCOUNT, account],
    [WAITING_FOR_SNAPSHOT, snapshot],
  ] as const;
  return waits.some(([places, task]) => task.isStopped === true && places.includes(placeName(place)));
}

/** The code of the task in which the row failed; null if it did not fail in a task, or was cancelled. */
export function failedTaskCodeOf(row: TracedRow): string | null {
  switch (placeName(row.place)) {
    case 'STATION_FAILED':
      return row.station.code;
    case 'DIFF_FAILED':
      return row.difference.code;
    case 'ACCOUNT_FAILED':
    case 'SKIPPED':
      return row.account.code;
    case 'SNAPSHOT_FAILED':
      return row.snapshot.code;
    default:
      return null;
  }
}

/** The last error of the task that the row waits for or failed in. Errors of earlier tasks no longer matter. */
function lastErrorOf(row: TracedRow, language: Language): RowTrace['lastError'] {
  const source = errorSourceOf(row);
  return source === null || source.errorCode === null
    ? null
    : { code: source.errorCode, message: errorTextIn(language, source.errorMessage, source.errorValues) };
}

function errorSourceOf(row: TracedRow): TracedTask | AccountError | null {
  switch (placeName(row.place)) {
    case 'STATION_PENDING':
    case 'STATION_FAILED':
      return row.station;
    case 'CANCELLED':
      return cancelledTaskOf(row);
    case 'DIFF_PENDING':
    case 'DIFF_FAILED':
      return row.difference;
    case 'ACCOUNT_PENDING':
    case 'ACCOUNT_FAILED':
    case 'SKIPPED':
      return row.accountOutcome.errorCode === null ? row.account : row.accountOutcome;
    case 'SNAPSHOT_PENDING':
    case 'SNAPSHOT_FAILED':
      return row.snapshot;
    default:
      return null;
  }
}

/** A row can be cancelled in each of its four tasks. The step that it did not reach tells which one (DEC-22). */
function cancelledTaskOf(row: TracedRow): TracedTask {
  switch (row.leftAt) {
    case funnelStageNumber('inDifference'):
      return row.difference;
    case funnelStageNumber('refreshed'):
      return row.account;
    case funnelStageNumber('snapshotCurrent'):
      return row.snapshot;
    default:
      return row.station;
  }
}

/** A partner expects its latest push to win, so it must learn when the version has decided instead (STA-11). */
function explainLowerVersion({ place, sentDataVersion, billDataVersion }: TracedRow): Text | null {
  const sent = sentDataVersion ?? '0';
  const hasLost = ['STALE', 'SUPERSEDED'].includes(placeName(place));
  if (!hasLost || BigInt(billDataVersion ?? 0) <= BigInt(sent)) return null;
  return {
    en: `The stored bill has a higher dataVersion (${billDataVersion}) than this row (${sent}). To replace it, push with a dataVersion of at least ${billDataVersion}.`,
    zh: `已保存账单的 dataVersion（${billDataVersion}）高于本行（${sent}）。如需替换，请用不低于 ${billDataVersion} 的 dataVersion 重新报送。`,
  };
}
