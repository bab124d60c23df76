/**
 * Accepts a push in one transaction; if it fails, the partner does not get a 202 (ING-6).
 *
 * The transaction writes, in this order: the push, its entry in the list of open pushes, the request's identity, the
 * rows with their places, one task for each station, the questions about ignored fields, and last the push's accept number. After the commit the stage
 * `bill-station` is woken for the partner. Rows are numbered by station and month, so that the rows of a station lie
 * together; receipts keep the order of the request.
 *
 * So a row has two numbers: its `index` in the request (from 0) and its `rowNo` (from 1). The request's *identity* is
 * its partner and idempotency key; the *accept number* decides which of two pushes is the later one.
 *
 * `writePush` lists the writes. Next: `work` in `actors/station.ts`.
 */

import { routeOf } from '../../../../queues/route.ts';
import { inSteps } from '../../../domain/in-steps.ts';
import { isBillMonth } from '../../../domain/month.ts';
import { tracedBy } from '../../../domain/parent-trace.ts';
import { listAskedNames, markOf } from '../../../domain/pushes/ignored-fields.ts';
import type { PushAmounts, PushCode, PushCounts } from '../../../domain/pushes/push-outcome.ts';
import type { StationValues } from '../../../domain/pushes/pushed-fields.ts';
import { readRowLine } from '../../../domain/pushes/row-line.ts';
import { stationTaskCode } from '../../../domain/tasks/task-codes.ts';
import { acceptTasks } from '../../../engine/accept-tasks.ts';
import { BusyError, unavailable } from '../../../errors/errors.ts';
import { findOlderReleaseRefusal } from '../../../store/installation/releases.ts';
import { numberPush } from '../../../store/installation/short-numbers.ts';
import { askAboutFields, readFieldAnswers } from '../../../store/pushes/ignored-fields.ts';
import { openPushes } from '../../../store/pushes/open-pushes.ts';
import {
  insertIdentity,
  lockIdentity,
  type PushIdentityRow,
  replaceIdentity,
} from '../../../store/pushes/push-identities.ts';
import { insertPushMonths } from '../../../store/pushes/push-months.ts';
import { insertPushedRows, type NewPushedRow } from '../../../store/pushes/pushed-rows.ts';
import { insertPush, takeAcceptNo } from '../../../store/pushes/pushes.ts';
import type { Store } from '../../../store/store.ts';
import type { TaskSeed } from '../../../store/tasks/tasks.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { type AcceptanceResults, listIgnoredFields } from './acceptance-results.ts';
import { type ReadPush, readStationLine } from './check-rows.ts';
import { refusalOf } from './receipts.ts';
import { type RowOrder, type StationRange, stationRanges } from './row-order.ts';

const ROWS_READ_AT_ONCE_MAX = 5_000;
const ROWS_WRITTEN_AT_ONCE_MAX = 500;
const TASKS_AT_ONCE_MAX = 5_000;

export interface Acceptance {
  readonly partnerOrgId: string;
  readonly idempotencyKey: string;
  /** For how many days the idempotency key stays in use. */
  readonly identityDays: number;
  readonly traceId: string;
  readonly code: PushCode;
  readonly counts: PushCounts;
  readonly amounts: PushAmounts;
  readonly push: ReadPush;
  readonly order: RowOrder;
  /** Whether each row is accepted or refused. */
  readonly rowResults: AcceptanceResults;
  /** Writes what must be committed together with the push, such as its audit entry. */
  readonly writeAlso?: (tx: Transaction, pushId: string) => Promise<void>;
}

export type AcceptOutcome =
  | { readonly kind: 'accepted'; readonly pushId: string }
  /** Another request with the same identity was accepted in the meantime. Its content decides the answer. */
  | { readonly kind: 'earlier'; readonly identity: PushIdentityRow };

/** Rolls back the transaction: another request stored the same identity after this one had looked for it. */
class IdentityRaceError extends Error {}

const ATTEMPTS_MAX = 3;

/** @throws BusyError if another request with the same identity is being accepted right now */
export async function acceptPush(store: Store, acceptance: Acceptance): Promise<AcceptOutcome> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await store.transaction('accept push', (tx) => acceptPushIn(tx, acceptance));
    } catch (error) {
      if (!(error instanceof IdentityRaceError)) throw error;
      if (attempt === ATTEMPTS_MAX) throw new BusyError('several requests use the same identity at once');
    }
  }
}

export async function acceptPushIn(tx: Transaction, acceptance: Acceptance): Promise<AcceptOutcome> {
  const { partnerOrgId, idempotencyKey } = acceptance;
  const earlier = await lockIdentity(tx, partnerOrgId, idempotencyKey);
  if (earlier !== null && !earlier.expired) return { kind: 'earlier', identity: earlier };
  const replacesExpired = earlier !== null;
  const pushId = await writePush(tx, acceptance, replacesExpired);
  return { kind: 'accepted', pushId };
}

async function writePush(tx: Transaction, acceptance: Acceptance, replacesExpired: boolean): Promise<string> {
  const { push, order, rowResults, partnerOrgId } = acceptance;
  // A range is a station's first and last `rowNo`. A station without an accepted row has no range, and gets no task.
  const { ranges, stationCount } = stationRanges(order, rowResults);
  const ignoredFields = listIgnoredFields(push, rowResults);
  const asked = listAskedNames(ignoredFields);
  const answers = await readFieldAnswers(tx, partnerOrgId, asked);
  // A field that is known to be harmless leaves no mark, so its bills cost no more than others.
  const doubtful = ignoredFields.reduce(
    (marks, { name }, at) => (answers.get(name) === 'HARMLESS' ? marks : marks | markOf(at)),
    0n,
  );
  if (ignoredFields.some(({ billCount }, at) => billCount > 0 && (doubtful & markOf(at)) !== 0n))
    await requireNoOlderWorker(tx);
  const pushId = await insertPush(tx, {
    ...acceptance,
    stationCount,
    ignoredFieldCount: push.ignoredFieldCount,
    ignoredFields,
  });
  await numberPush(tx, pushId);
  await openPushes(tx, [pushId]);
  await storeIdentity(tx, acceptance, pushId, replacesExpired);
  await writeRows(tx, acceptance, pushId, doubtful);
  for (const some of inSteps(ranges, TASKS_AT_ONCE_MAX)) {
    await acceptTasks(
      tx,
      some.map((station) => stationTask(station, pushId, acceptance)),
    );
  }
  await askAboutFields(
    tx,
    partnerOrgId,
    pushId,
    asked.filter((name) => !answers.has(name)),
  );
  await acceptance.writeAlso?.(tx, pushId);
  // Must be last: it locks the partner's row until the commit, so that the numbers are in the order of the commits.
  await takeAcceptNo(tx, partnerOrgId, pushId);
  return pushId;
}

/** A worker of release 0.7.0 would drop the marks, and verify the bills automatically (RUN-56). */
async function requireNoOlderWorker(tx: Transaction): Promise<void> {
  if ((await findOlderReleaseRefusal(tx, '0.8.0')) === null) return;
  const what = {
    en: 'During an upgrade, a push with a number in an unknown field is not accepted.',
    zh: '系统升级期间，暂不接收未知字段中含有数字的报送。',
  };
  throw unavailable('OLDER_RELEASE_RUNS', what, undefined);
}

async function storeIdentity(
  tx: Transaction,
  acceptance: Acceptance,
  pushId: string,
  replacesExpired: boolean,
): Promise<void> {
  const identity = {
    key: acceptance.idempotencyKey,
    pushId,
    contentDigest: acceptance.push.contentDigest,
  };
  if (replacesExpired) await replaceIdentity(tx, identity);
  else if (!(await insertIdentity(tx, identity))) throw new IdentityRaceError();
}

/**
 * Reads more rows at a time than it writes, because the rows of a station may lie anywhere in the temporary file. While
 * the database writes one group of rows, the next one is prepared.
 * @param doubtful the marks of the ignored fields for which bills wait
 */
async function writeRows(
  tx: Transaction,
  acceptance: Acceptance,
  pushId: string,
  doubtful: bigint,
): Promise<void> {
  const months = new Set<string>();
  let writing: Promise<void> = Promise.resolve();
  for await (const rows of rowsToWrite(acceptance, doubtful)) {
    for (const { shownMonth } of rows) if (shownMonth !== null) months.add(shownMonth);
    await writing;
    writing = insertPushedRows(tx, pushId, rows);
    // `writing` is awaited in the next iteration; until then a failure must not count as an unhandled rejection.
    writing.catch(() => {});
  }
  await writing;
  await insertPushMonths(tx, pushId, [...months].filter(isBillMonth));
}

/**
 * Reads the checked rows back from the push's temporary file (`push.lines`), in groups. `order` lists their indexes,
 * sorted by station and month. A row's position in it gives its `rowNo`.
 */
async function* rowsToWrite(
  { push, order, rowResults }: Acceptance,
  doubtful: bigint,
): AsyncGenerator<NewPushedRow[]> {
  let rowNo = 0;
  for (const step of inSteps(order, ROWS_READ_AT_ONCE_MAX)) {
    const indexes = [...step];
    const lines = await push.lines.lines(indexes.map((index) => push.rows.line(index)));
    const stations = await stationValues(push, indexes);
    for (const some of inSteps([...indexes.entries()], ROWS_WRITTEN_AT_ONCE_MAX))
      yield some.map(([at, index]) =>
        newRow(push, rowResults, { index, rowNo: ++rowNo, line: lines[at]!, stations, doubtful }),
      );
  }
}

/** Station entries with equal fields are stored once. The key is their shared `ReadStations.contentIndex`. */
type StationsByContent = ReadonlyMap<number, StationValues>;

async function stationValues(push: ReadPush, indexes: readonly number[]): Promise<StationsByContent> {
  const contents = indexes.map((index) => push.stations.contentIndex(push.rows.stationIndex(index)));
  const wanted = [...new Set(contents)];
  const lines = await push.lines.lines(wanted.map((content) => push.stations.line(content)));
  return new Map(wanted.map((content, at) => [content, readStationLine(lines[at]!)]));
}

function newRow(
  push: ReadPush,
  rowResults: AcceptanceResults,
  from: { index: number; rowNo: number; line: string; stations: StationsByContent; doubtful: bigint },
): NewPushedRow {
  const { index, rowNo, stations } = from;
  const line = readRowLine(from.line);
  const stationIndex = push.rows.stationIndex(index);
  const marks = (push.ignored?.marksOf(index) ?? 0n) & from.doubtful;
  return {
    rowNo,
    receiptIndex: index,
    refusal: refusalOf(push, rowResults, index, line),
    presentStationNo: rowResults.stationNoOf(index),
    // The `shown…` values are for the receipt: as the partner sent them, even if they are invalid.
    shownStationNo: push.stations.shownStationNo(stationIndex),
    shownMonth: line.shownMonth,
    shownRowId: line.shownRowId,
    contentHash: push.rows.contentHash(index),
    station: stations.get(push.stations.contentIndex(stationIndex))!,
    bill: line.values,
    ignoredMarks: marks === 0n ? null : marks.toString(16),
  };
}

function stationTask(station: StationRange, pushId: string, { partnerOrgId, traceId }: Acceptance): TaskSeed {
  const route = routeOf('bill-station');
  const code = stationTaskCode(pushId, station.partnerStationNo);
  return {
    stage: 'bill-station',
    taskType: route.taskType,
    taskCode: code,
    businessKey: code,
    data: { pushId, ...station, ...tracedBy(traceId) },
    partnerOrgId,
    pushId,
    maxRetryCount: route.attemptsMax,
  };
}
