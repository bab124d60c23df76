/**
 * Calculates where every pushed row must be, from everything except its stored place: receipts, station tasks,
 * difference requests, account tasks and their outcomes, bills and snapshots. This is independent of the code that
 * moves rows, so a difference shows a mistake. If a later push has replaced the bill of a finished row, more than one
 * place is correct.
 */

import { placeName } from '../../../src/domain/pushes/place.ts';
import { snapshotTaskCode } from '../../../src/domain/tasks/task-codes.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { ProjectIncomeDifference } from '../../../src/store/entities/difference.ts';
import { PartnerTable } from '../../../src/store/entities/partner.ts';
import { Push, PushedRow, PushedRowPlace } from '../../../src/store/entities/push.ts';
import { AS, alias, pick, row, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import {
  Differences,
  Outcomes,
  PartnerAccounts,
  PartnerBills,
  Places,
  Snapshots,
} from '../database/tables.ts';
import { listTasks } from '../engine/tasks.ts';

const p = alias(Push, 'p');
const pa = alias(PartnerTable, 'pa');
const r = alias(PushedRow, 'r');
const s = alias(ProjectIncomeDifference, 's');
const w = alias(PushedRowPlace, 'w');

interface Row {
  readonly pushId: string;
  readonly rowNo: number;
  readonly accepted: number;
  readonly refusalReason: string | null;
  readonly partnerStationNo: string | null;
  readonly billYearMonth: string | null;
  readonly partnerOrgId: string;
  readonly paymentFlow: string | null;
  readonly rowRent: string | null;
  readonly place: number;
  readonly placeRent: string;
}

interface Task {
  readonly id: string;
  readonly stage: string;
  readonly status: number;
  readonly retryCount: number;
  readonly maxRetryCount: number;
  readonly finalResult: string | null;
  readonly pushId: string;
  readonly taskCode: string;
  readonly taskData: Record<string, never>;
}

/** @returns a sentence for each error; empty if there are none */
export async function checkPlaces(store: Store): Promise<string[]> {
  const state = await readStoredState(store);
  const faults: string[] = [];
  for (const row of state.rows) {
    const allowed = expectedPlaces(state, row);
    const actual = placeName(row.place);
    if (!allowed.includes(actual)) {
      faults.push(`push ${row.pushId} row ${row.rowNo}: is ${actual}, must be ${allowed.join(' or ')}`);
    }
    if (row.accepted === 1 && row.rowRent !== row.placeRent) {
      faults.push(`push ${row.pushId} row ${row.rowNo}: rent ${row.placeRent} instead of ${row.rowRent}`);
    }
  }
  return [
    ...faults,
    ...(await checkTotals(store)),
    ...(await checkBills(store)),
    ...(await checkLedger(store)),
  ];
}

async function readStoredState(store: Store) {
  const rows = await store.many<Row>(
    sql`SELECT ${pick(r, 'pushId', 'rowNo', 'accepted', 'refusalReason', 'partnerStationNo')},
               ${pick(r, 'billYearMonth')}, ${pick(p, 'partnerOrgId')}, ${pick(pa, 'paymentFlow')},
               ${r.rent.as('rowRent')},
               ${pick(w, 'place')}, ${w.rent.as('placeRent')}
          FROM ${r} JOIN ${w} ON ${w.pushId} = ${r.pushId} AND ${w.rowNo} = ${r.rowNo}
          JOIN ${p} ON ${p.pushId} = ${r.pushId} JOIN ${pa} ON ${pa.partnerOrgId} = ${p.partnerOrgId}`,
  );
  const tasks = await listTasks<Record<string, never>>(store);
  const outcomes = await store.many(
    sql`SELECT ${pick(Outcomes, 'taskId')}, ${Outcomes.platformStationId.as('station')}, ${pick(Outcomes, 'outcome')}
          FROM ${Outcomes} WHERE ${Outcomes.outcome} <> 'FAILED'`,
  );
  const bills = await store.many(
    sql`SELECT a.${PartnerAccounts.partnerOrgId} ${AS.text('partnerOrgId')},
               a.${PartnerAccounts.partnerStationNo} ${AS.text('stationNo')},
               b.${PartnerBills.billYearMonth} ${AS.text('month')}, b.${PartnerBills.pushId} ${AS.text('pushId')},
               b.${PartnerBills.pushRowNo} ${AS.number('rowNo')}
          FROM ${PartnerBills} b
          JOIN ${PartnerAccounts} a ON a.${PartnerAccounts.id} = b.${PartnerBills.customerAccountId}`,
  );
  const snapshots = await store.many(
    sql`SELECT ${pick(Snapshots, 'partnerOrgId')}, ${Snapshots.platformStationId.as('station')},
               ${Snapshots.billYearMonth.as('month')} FROM ${Snapshots}`,
  );
  return {
    rows,
    stationTasks: new Map(
      tasks
        .filter((task) => task.stage === 'bill-station')
        .map((task) => [
          `${task.pushId}/${(task.taskData as never as { partnerStationNo: string }).partnerStationNo}`,
          task,
        ]),
    ),
    messageOfRow: messagesByRow(tasks),
    accountOfRow: accountsByRow(tasks),
    snapshotTasks: new Map(
      tasks.filter((task) => task.stage === 'bill-snapshot').map((task) => [task.taskCode, task]),
    ),
    outcomes: new Map(outcomes.map((one) => [`${one.taskId}/${one.station}`, one.outcome])),
    bills: new Map(bills.map((bill) => [`${bill.partnerOrgId}/${bill.stationNo}/${bill.month}`, bill])),
    snapshots: new Set(snapshots.map((one) => `${one.partnerOrgId}/${one.station}/${one.month}`)),
  };
}

type StoredState = Awaited<ReturnType<typeof readStoredState>>;

/**
 * Finds each row's comparison task (its "message"), by `pushId/rowNo`. If a message was split or a station set aside,
 * the row is also in a later message. That one counts, and has the higher id.
 */
function messagesByRow(tasks: readonly Task[]): Map<string, Task> {
  const found = new Map<string, Task>();
  const messages = tasks
    .filter((task) => task.stage === 'income-diff')
    .sort((a, b) => (BigInt(a.id) < BigInt(b.id) ? -1 : 1));
  for (const task of messages) {
    const { pushId, stations } = (
      task.taskData as never as {
        requestparams: { pushId: string; stations: { bills: { rowNo: number }[] }[] };
      }
    ).requestparams;
    for (const station of stations)
      for (const bill of station.bills) found.set(`${pushId}/${bill.rowNo}`, task);
  }
  return found;
}

function accountsByRow(tasks: readonly Task[]): Map<string, { task: Task; station: string }> {
  const found = new Map<string, { task: Task; station: string }>();
  for (const task of tasks.filter((one) => one.stage === 'account-shard')) {
    const data = task.taskData as never as {
      pushId: string;
      platformAccountScopes: { platformStationId: string; rowNos: number[] }[];
    };
    for (const scope of data.platformAccountScopes) {
      for (const rowNo of scope.rowNos)
        found.set(`${data.pushId}/${rowNo}`, { task, station: scope.platformStationId });
    }
  }
  return found;
}

const hasFailedPermanently = (task: Task) =>
  task.status === TaskStatus.FAILED && task.retryCount >= task.maxRetryCount;

/**
 * Follows the row through the stages, and returns the places that it may have. A text in brackets is not a place: it
 * describes an impossible state, and so appears in the error.
 */
function expectedPlaces(state: StoredState, row: Row): string[] {
  if (row.accepted === 0) return [row.refusalReason === 'PAYMENT_LOCKED' ? 'LOCKED' : 'INVALID'];
  const station = state.stationTasks.get(`${row.pushId}/${row.partnerStationNo}`);
  if (station === undefined) return ['(no station task)'];
  if (station.status === TaskStatus.CANCELLED) return ['CANCELLED'];
  if (hasFailedPermanently(station)) return ['STATION_FAILED'];
  if (station.status !== TaskStatus.SUCCESS) return ['STATION_PENDING'];

  const bill = state.bills.get(`${row.partnerOrgId}/${row.partnerStationNo}/${row.billYearMonth}`);
  if (bill === undefined) return ['(committed without a bill)'];
  // The stored bill comes from this row; no other push has replaced it.
  const isLatest = bill.pushId === row.pushId && bill.rowNo === row.rowNo;
  const message = state.messageOfRow.get(`${row.pushId}/${row.rowNo}`);
  if (message === undefined) return isLatest ? ['DIFF_PENDING'] : ['STALE'];
  if (message.status === TaskStatus.CANCELLED) return ['CANCELLED'];
  if (hasFailedPermanently(message)) return isLatest ? ['DIFF_FAILED'] : ['DIFF_FAILED', 'SUPERSEDED'];
  if (message.status !== TaskStatus.SUCCESS) return ['DIFF_PENDING'];

  const account = state.accountOfRow.get(`${row.pushId}/${row.rowNo}`);
  if (account === undefined) {
    if (row.paymentFlow === 'DISABLED')
      return isLatest ? ['PAYMENT_DISABLED'] : ['PAYMENT_DISABLED', 'SUPERSEDED'];
    return isLatest ? ['(compared without an account task)'] : ['SUPERSEDED'];
  }
  const outcome = state.outcomes.get(`${account.task.id}/${account.station}`);
  if (outcome === 'SKIPPED') return isLatest ? ['SKIPPED'] : ['SKIPPED', 'SUPERSEDED'];
  if (outcome === undefined) {
    if (account.task.status === TaskStatus.CANCELLED) return ['CANCELLED'];
    return hasFailedPermanently(account.task) ? ['ACCOUNT_FAILED'] : ['ACCOUNT_PENDING'];
  }
  const snapshotTask = state.snapshotTasks.get(snapshotTaskCode(row.partnerOrgId, account.station));
  const finalPlace = state.snapshots.has(`${row.partnerOrgId}/${account.station}/${row.billYearMonth}`)
    ? 'CURRENT'
    : 'NO_SNAPSHOT';
  if (snapshotTask !== undefined && snapshotTask.status !== TaskStatus.SUCCESS)
    return [waitingFor(snapshotTask), finalPlace, 'SUPERSEDED'];
  return isLatest ? [finalPlace] : [finalPlace, 'SUPERSEDED'];
}

/** Returns the place of a row that waits for its snapshot. Rows that were finished before do not wait. */
function waitingFor(snapshotTask: Task): string {
  if (snapshotTask.status === TaskStatus.CANCELLED) return 'CANCELLED';
  return hasFailedPermanently(snapshotTask) ? 'SNAPSHOT_FAILED' : 'SNAPSHOT_PENDING';
}

/**
 * The places of a push must have the same number of rows and the same amount as its receipts. Retired pushes are
 * skipped, because the removal of their rows has begun.
 */
async function checkTotals(store: Store): Promise<string[]> {
  const wrong = await store.many<{ pushId: string }>(
    sql`SELECT ${pick(p, 'pushId')} FROM ${p}
          LEFT JOIN (SELECT ${Places.pushId}, COUNT(*) n, SUM(${Places.rent}) rent
          FROM ${Places} GROUP BY ${Places.pushId}) w ON w.${Places.pushId} = ${p.pushId}
         WHERE ${p.retiredAt} IS NULL
           AND (COALESCE(w.n, 0) <> ${p.requestedCount} OR COALESCE(w.rent, 0) <> ${p.requestedAmount})`,
  );
  return wrong.map(({ pushId }) => `push ${pushId}: its places do not add up to what was requested`);
}

/** Each bill must match the pushed row that it came from, and the totals of each account must match its bills. */
async function checkBills(store: Store): Promise<string[]> {
  const wrong = await store.many(
    sql`SELECT b.${PartnerBills.id} ${AS.text('billId')} FROM ${PartnerBills} b
          JOIN ${r} ON ${r.pushId} = b.${PartnerBills.pushId} AND ${r.rowNo} = b.${PartnerBills.pushRowNo}
         WHERE b.${PartnerBills.rent} <> ${r.rent}
            OR NOT (b.${PartnerBills.deductionAmount} <=> ${r.deductionAmount})
            OR b.${PartnerBills.contentHash} <> ${r.contentHash}`,
  );
  const totals = await store.many(
    row<{ id: string }>(
      sql`SELECT a.${PartnerAccounts.id} FROM ${PartnerAccounts} a
            JOIN (SELECT ${PartnerBills.customerAccountId}, COUNT(*) n, SUM(${PartnerBills.rent}) rent,
                 SUM(COALESCE(${PartnerBills.deductionAmount}, 0)) deduction
                    FROM ${PartnerBills} GROUP BY ${PartnerBills.customerAccountId}) t
              ON t.${PartnerBills.customerAccountId} = a.${PartnerAccounts.id}
           WHERE a.${PartnerAccounts.billCount} <> t.n OR a.${PartnerAccounts.totalRent} <> t.rent
              OR a.${PartnerAccounts.totalDeduction} <> t.deduction
              OR a.${PartnerAccounts.cumulativeDeduction} <> t.deduction`,
    ),
  );
  return [
    ...wrong.map(({ billId }) => `bill ${billId} is not what its row says`),
    ...totals.map(({ id }) => `partner account ${id}: its totals are not the sum of its bills`),
  ];
}

/** The monthly summaries must be the sums of the differences. */
async function checkLedger(store: Store): Promise<string[]> {
  const wrong = await store.many(
    sql`SELECT ${s.projectCompanyId.as('company')}, ${s.shareMonth.as('month')} FROM ${s}
          LEFT JOIN (SELECT ${Differences.projectCompanyId}, ${Differences.shareMonth}, COUNT(*) n,
               SUM(${Differences.status} = 'MATCHED') matched, SUM(${Differences.partnerRent}) partnerRent,
                       SUM(${Differences.platformRent}) platformRent, SUM(${Differences.diffRent}) diffRent
                  FROM ${Differences} GROUP BY ${Differences.projectCompanyId}, ${Differences.shareMonth}) d
            ON d.${Differences.projectCompanyId} = ${s.projectCompanyId}
           AND d.${Differences.shareMonth} = ${s.shareMonth}
         WHERE ${s.differenceCount} <> COALESCE(d.n, 0) OR ${s.matchedCount} <> COALESCE(d.matched, 0)
            OR ${s.partnerRent} <> COALESCE(d.partnerRent, 0)
            OR ${s.platformRent} <> COALESCE(d.platformRent, 0) OR ${s.diffRent} <> COALESCE(d.diffRent, 0)`,
  );
  return wrong.map(
    ({ company, month }) => `summary of company ${company} in ${month} is not the sum of its differences`,
  );
}
