/**
 * The link between the station stage and the comparison. Each written station has a hand-over row, which is open until
 * it is assigned to a comparison task (a request). A segment is the stations of one request: whole stations of one
 * push, with up to 500 bills. Creating its request is called closing the segment (STA-17).
 *
 * There are two routes, and both end in `writeRequest`:
 * - Normal: `closeOwnSegments`. The transaction that has written the stations closes their segments and compares them
 *   at once (`createNextTasks` in `../station.ts`).
 * - Fallback: `closeSegments`. If that was not possible, for example without a free slot, the hand-overs are committed
 *   as open. A worker of the difference stage collects them when it has taken a slot (`prepare` in `../diff.ts`).
 *
 * Next: `#workRequest` in `../diff.ts`.
 */

import { acceptDifferenceRequest } from '../../src/actions/ledger/accept-difference-request.ts';
import {
  type DifferenceRequest,
  newTaskMainId,
  type RequestedStation,
} from '../../src/domain/ledger/difference-request.ts';
import type { NextTasks } from '../../src/engine/stage-handler.ts';
import { FencedOutError, toFailure } from '../../src/errors/errors.ts';
import {
  assignToRequest,
  type Handover,
  isAnyStationInFirstAttempt,
  listHandedOverBills,
  listPushesToSegment,
  lockHandoversOf,
  lockOpenHandovers,
  NO_REQUEST,
} from '../../src/store/ledger/diff-handovers.ts';
import { type PushOrder, readPushOrder } from '../../src/store/pushes/push-order.ts';
import type { Store } from '../../src/store/store.ts';
import { lockHeldSlot, type SlotRight } from '../../src/store/tasks/slots.ts';
import type { Transaction } from '../../src/store/transaction.ts';

export const SEGMENT_BILLS_MAX = 500;
const SEGMENT_WAIT_MAX_MS = 10_000;
/** How many segments one turn closes at most, so that the turn ends. The next turn closes more. */
const SEGMENTS_PER_TURN_MAX = 20;

/**
 * Puts stations into requests in the transaction that has written them, so that it can compare them itself (ENG-20).
 * Stations of other transactions are left alone, because their guards are not locked here.
 */
export async function closeOwnSegments(
  tx: Transaction,
  partnerOrgId: string,
  stationTaskIds: readonly string[],
): Promise<NextTasks> {
  const handovers = await lockHandoversOf(tx, stationTaskIds);
  const next: string[] = [];
  for (const [pushId, ofPush] of Map.groupBy(handovers, (station) => station.pushId)) {
    const push = await readPushOrder(tx, pushId);
    for (let open = ofPush; open.length > 0;) {
      const segment = takeSegment(open);
      open = open.slice(segment.length);
      next.push(await writeRequest(tx, push, segment));
    }
  }
  // `othersWait`: other transactions have left open hand-overs, so the difference stage must still be woken.
  return { next, othersWait: (await listPushesToSegment(tx, partnerOrgId)).length > 0 };
}

/**
 * An error in one push does not stop the others: the first error is thrown at the end. An outage or the loss of the
 * slot is thrown at once.
 */
export async function closeSegments(store: Store, slot: SlotRight): Promise<void> {
  const errors: unknown[] = [];
  let closed = 0;
  for (const pushId of await listPushesToSegment(store, slot.partnerOrgId)) {
    try {
      while (closed < SEGMENTS_PER_TURN_MAX && (await closeOneSegment(store, slot, pushId))) closed += 1;
    } catch (error) {
      if (error instanceof FencedOutError) throw error;
      // Here `platform` means the whole system, not our side of a comparison.
      const isOutage = toFailure(error).affects === 'platform';
      if (isOutage) throw error;
      errors.push(error);
    }
  }
  if (errors.length > 0) throw errors[0];
}

/**
 * Closes a segment and creates its request, in one transaction. A segment that is not full is closed once every station
 * of the push had its first attempt, or once its oldest station has waited ten seconds. So a stopped or waiting station
 * does not hold up the others.
 * @returns false if the push has nothing to close now, or the work is paused
 */
async function closeOneSegment(store: Store, slot: SlotRight, pushId: string): Promise<boolean> {
  return store.transaction('close segment', async (tx) => {
    const held = await lockHeldSlot(tx, slot);
    if (held === null) throw new FencedOutError(`slot at ${slot.stage}, on closing a segment`);
    // A worker is woken during a pause too, by a station that was being written when the pause began (ENG-14).
    if (held.paused) return false;
    // This is read before the hand-overs. If a station commits in between, it is then either among them or still
    // expected.
    const moreWillCome = await isAnyStationInFirstAttempt(tx, pushId);
    const open = await lockOpenHandovers(tx, {
      partnerOrgId: slot.partnerOrgId,
      pushId,
      // Each station has at least one bill, so this many stations fill a segment.
      limit: SEGMENT_BILLS_MAX,
    });
    const segment = takeSegment(open);
    if (segment.length === 0) return false;
    const isFull = segment.length < open.length || countBills(segment) >= SEGMENT_BILLS_MAX;
    const waitedMs = Math.max(...segment.map((station) => station.waitedMs));
    if (!isFull && moreWillCome && waitedMs < SEGMENT_WAIT_MAX_MS) return false;
    await writeRequest(tx, await readPushOrder(tx, pushId), segment);
    return true;
  });
}

/** Takes whole stations in their order, up to the limit. A single station above the limit goes alone. */
export function takeSegment<T extends { readonly billCount: number }>(open: readonly T[]): T[] {
  const segment: T[] = [];
  let bills = 0;
  for (const station of open) {
    if (segment.length > 0 && bills + station.billCount > SEGMENT_BILLS_MAX) break;
    segment.push(station);
    bills += station.billCount;
  }
  return segment;
}

function countBills(stations: readonly { readonly billCount: number }[]): number {
  return stations.reduce((sum, station) => sum + station.billCount, 0);
}

/** @returns the id of the request's task */
async function writeRequest(tx: Transaction, push: PushOrder, segment: readonly Handover[]): Promise<string> {
  const stationTaskIds = segment.map((station) => station.stationTaskId);
  const byStation = Map.groupBy(await listHandedOverBills(tx, segment), (bill) => bill.stationTaskId);
  const stations: RequestedStation[] = segment.map((station) => ({
    stationTaskId: station.stationTaskId,
    partnerStationNo: station.partnerStationNo,
    batchDeduction: station.batchDeduction,
    bills: (byStation.get(station.stationTaskId) ?? []).map(({ billId, rowNo, dataVersion }) => ({
      billId,
      rowNo,
      dataVersion,
    })),
  }));
  const request: DifferenceRequest = {
    // The request's own id, not the id of its task's row.
    taskMainId: newTaskMainId(Number(push.nowMs)),
    parentTraceId: push.traceId,
    // The format of a request has two times. The second is only a fallback for an invalid `startTime` (DIF-3).
    startTime: push.nowMs,
    recordTimestamp: push.nowMs,
    requestparams: { entry: 'PARTNER_BILLS', pushId: push.pushId, acceptNo: push.acceptNo, stations },
  };
  // This worker holds a slot of the difference stage and claims the task itself.
  const task = await acceptDifferenceRequest(tx, push.partnerOrgId, request, { wake: false });
  await assignToRequest(tx, { stationTaskIds, fromTaskId: NO_REQUEST, toTaskId: task.id });
  return task.id;
}
