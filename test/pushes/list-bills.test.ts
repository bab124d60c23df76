/**
 * The list of a push's rows, each with its receipt, its place, and the tasks that have processed it (its "trace").
 *
 * Each test has a new push with four rows. `rowNo` follows station and month; `index` is the position in the request.
 * - Rows 1 and 3 are accepted: April and May of a mapped station.
 * - Rows 2 and 4 are refused: April a second time, and a bill of an unknown station.
 *
 * No worker runs, so the tests write the rows that the stages would write. `leftAt` is the first step of the funnel
 * that a lost row has not reached.
 */

import { expect } from 'chai';
import { funnelStageNumber, Place, type PlaceName } from '../../src/domain/pushes/place.ts';
import { stationTaskCode } from '../../src/domain/tasks/task-codes.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { listTracedRows } from '../../src/store/pushes/row-traces.ts';
import {
  type PartnerApi,
  type PartnerClient,
  startPartnerApi,
  stationOf,
} from '../support/api/partner-api.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Differences, Handovers, Outcomes, PartnerBills, Places, Tasks } from '../support/database/tables.ts';
import { changeTasks, getTask } from '../support/engine/tasks.ts';
import {
  type Columns,
  changeRow,
  insertNumberedRow,
  insertRow,
  type MadeMapping,
  type MadePartner,
  makeMapping,
  makePartner,
} from '../support/rows/factory.ts';
import { makeHandover, makeOutcome } from '../support/rows/push-rows.ts';
import { ALL_ROWS } from '../support/worlds/stages.ts';

describe('GET /api/v1/pushes/{pushId}/bills', () => {
  let database: TestStore;
  let api: PartnerApi;
  let partner: MadePartner;
  let client: PartnerClient;
  let mapped: MadeMapping;
  let pushId: string;

  before(async () => {
    database = await openTestStore();
    api = await startPartnerApi(database.store);
  });
  after(async () => {
    await api.close();
    await database.drop();
  });
  beforeEach(async () => {
    partner = await makePartner(database.store);
    client = api.as(partner);
    mapped = await makeMapping(database.store, partner.partnerOrgId);
    const stations = [
      stationOf(mapped.partnerStationNo, ['2026-05', '2026-04', '2026-04']),
      stationOf('nowhere', ['2026-04']),
    ];
    pushId = (await client.push({ stations })).body.pushId;
  });

  const traces = async (query = '') => (await client.get(`/api/v1/pushes/${pushId}/bills${query}`)).body;
  const move = (rowNo: number, place: PlaceName, columns: Columns<typeof Places>) =>
    changeRow(
      database.store,
      Places,
      { push_id: pushId, row_no: rowNo },
      { place: Place[place], ...columns },
    );
  const makeTask = (stage: string, code: string, columns: Columns<typeof Tasks> = {}) =>
    insertNumberedRow(database.store, Tasks, {
      task_type: 'T',
      task_code: code,
      business_key: code,
      task_data: '{}',
      max_retry_count: 8,
      stage,
      next_execute_time: '2026-01-01',
      ...columns,
    });

  it('COV-3 each row is listed with its receipt and place in order; refused rows have instructions', async () => {
    const { items, nextCursor } = await traces();
    const seen = items.map((item) => {
      const { rowNo, index, billYearMonth, receipt, place, leftAt, reason, pointer, taskCode } = item;
      return [rowNo, index, billYearMonth, receipt, place, leftAt, reason, pointer, taskCode];
    });
    const task = stationTaskCode(pushId, mapped.partnerStationNo);
    expect(seen).to.deep.equal([
      [1, 1, '2026-04', 'ACCEPTED', 'STATION_PENDING', null, null, null, task],
      [2, 2, '2026-04', 'REFUSED', 'INVALID', 'valid', 'DUPLICATE_IN_PUSH', '/stations/0/bills/2', null],
      [3, 0, '2026-05', 'ACCEPTED', 'STATION_PENDING', null, null, null, task],
      [
        4,
        3,
        '2026-04',
        'REFUSED',
        'INVALID',
        'valid',
        'UNKNOWN_STATION',
        '/stations/1/partnerStationNo',
        null,
      ],
    ]);
    expect(items[3]!.message).to.match(/^Station "nowhere" is not registered/);
    expect(nextCursor).to.equal(null);
  });

  it('COV-3 COV-6 rows are listed in pages, and can be filtered by place', async () => {
    const seen: number[] = [];
    for (let cursor: string | null = '0'; cursor !== null;) {
      const page: { items: { rowNo: number }[]; nextCursor: string | null } = await traces(
        `?limit=1&cursor=${cursor}`,
      );
      seen.push(...page.items.map((item) => item.rowNo));
      cursor = page.nextCursor;
    }
    expect(seen).to.deep.equal([1, 2, 3, 4]);
    const invalid = await traces('?place=INVALID&limit=1');
    expect(invalid.items[0]!.rowNo).to.equal(2);
    expect(
      (await traces(`?place=INVALID&limit=5&cursor=${invalid.nextCursor}`)).items.map(
        (item: { rowNo: number }) => item.rowNo,
      ),
    ).to.deep.equal([4]);
    for (const query of ['?place=NOWHERE', '?place=constructor', '?cursor=x', '?limit=-1']) {
      expect((await client.get(`/api/v1/pushes/${pushId}/bills${query}`)).status, query).to.equal(400);
    }
  });

  it('COV-3 a row whose station failed shows the reason', async () => {
    await changeTasks(
      database.store,
      { pushId },
      { status: TaskStatus.FAILED, errorCode: 'PAYMENT_LOCKED', errorMessage: 'Month 2026-04 is locked' },
    );
    await move(1, 'STATION_FAILED', { left_at: funnelStageNumber('committed'), reason: 'PAYMENT_LOCKED' });
    const [item] = (await traces('?place=STATION_FAILED')).items;
    expect(item).to.include({
      leftAt: 'committed',
      reason: 'PAYMENT_LOCKED',
      message: 'Month 2026-04 is locked',
    });
    expect(item!.lastError).to.deep.equal({ code: 'PAYMENT_LOCKED', message: 'Month 2026-04 is locked' });
  });

  it('COV-3 ING-1 a cancelled row does not show the operator’s note to the partner', async () => {
    await changeTasks(
      database.store,
      { pushId },
      { status: TaskStatus.CANCELLED, errorCode: 'CANCELLED', errorMessage: 'Belongs to another partner' },
    );
    await move(1, 'CANCELLED', { left_at: funnelStageNumber('committed') });
    const [item] = (await traces('?place=CANCELLED')).items;
    const message = 'The work on this bill was cancelled. Ask us for the reason.';
    expect(item).to.deep.include({ message, lastError: { code: 'CANCELLED', message } });
  });

  it('COV-3 a row has all ids from bill to snapshot, the result of its account, and the task that it waits for', async () => {
    const station = await getTask(database.store, { pushId });
    const message = await makeTask('income-diff', `M:${pushId}`, {
      error_code: 'NO_PLATFORM_STATION',
      error_message: 'No platform station',
    });
    const account = await makeTask('account-shard', `A:${pushId}`);
    const snapshot = await makeTask('bill-snapshot', `S:${pushId}`, {
      error_code: 'INFRASTRUCTURE',
      error_message: 'gone',
    });
    await insertRow(database.store, Handovers, {
      station_task_id: station.id,
      partner_org_id: partner.partnerOrgId,
      push_id: pushId,
      partner_station_no: mapped.partnerStationNo,
      platform_station_id: mapped.platformStationId,
      first_row_no: 1,
      last_row_no: 3,
      bill_count: 2,
      message_task_id: message,
    });
    // Two attempts at the account. The last one is shown.
    for (const outcome of ['FAILED', 'SKIPPED']) {
      await insertRow(database.store, Outcomes, {
        task_id: account,
        platform_station_id: mapped.platformStationId,
        running_attempt: 1,
        outcome,
        error_code: 'E',
        error_message: `${outcome} it`,
      });
    }
    // The task continues with its next account, which is not that of this row.
    await insertRow(database.store, Outcomes, {
      task_id: account,
      platform_station_id: (await makeMapping(database.store, partner.partnerOrgId)).platformStationId,
      running_attempt: 1,
      outcome: 'REFRESHED',
    });
    const bill = await insertNumberedRow(database.store, PartnerBills, {
      customer_account_id: 1,
      partner_org_id: partner.partnerOrgId,
      bill_year_month: '2026-04',
      rent: 1,
      // A later push has written the bill since.
      push_id: '77',
      push_row_no: 1,
      accept_no: 2,
      content_hash: 'x'.repeat(64),
      last_push_time: '2026-01-01',
    });
    await move(1, 'SKIPPED', {
      left_at: funnelStageNumber('refreshed'),
      bill_id: bill,
      diff_id: 5,
      account_task_id: account,
    });
    await move(3, 'SNAPSHOT_PENDING', {
      bill_id: bill,
      diff_id: 6,
      account_task_id: account,
      snapshot_task_id: snapshot,
      snapshot_generation: 4,
    });
    const [skipped, , waiting] = (await traces()).items;
    expect(skipped).to.include({
      billId: bill,
      diffId: '5',
      differenceTaskCode: `M:${pushId}`,
      accountTaskCode: `A:${pushId}`,
      accountOutcome: 'SKIPPED',
      message: 'SKIPPED it',
      replacedByPushId: '77',
    });
    expect(waiting).to.include({
      place: 'SNAPSHOT_PENDING',
      snapshotTaskCode: `S:${pushId}`,
      snapshotGeneration: 4,
      message: 'gone',
    });
  });

  it('COV-2 COV-3 a replaced row names the push that replaced it', async () => {
    await move(1, 'SUPERSEDED', { left_at: funnelStageNumber('inDifference'), superseded_by_push_id: 99 });
    const [item] = (await traces('?place=SUPERSEDED')).items;
    expect(item).to.include({ leftAt: 'inDifference', supersededByPushId: '99' });
  });

  it('COV-3 each task gives its own error, and the account’s result is that of the row’s task and the difference’s station', async () => {
    const { store } = database;
    const failed = (stage: string) =>
      makeTask(stage, `${stage}:${pushId}`, {
        error_code: stage,
        error_message: `${stage} failed`,
        error_values: JSON.stringify({ key: stage, values: {} }),
      });
    const shown = (stage: string) => ({
      code: `${stage}:${pushId}`,
      errorCode: stage,
      errorMessage: `${stage} failed`,
      errorValues: { key: stage, values: {} },
    });
    const [message, account, snapshot] = [
      await failed('income-diff'),
      await failed('account-shard'),
      await failed('bill-snapshot'),
    ];
    // The hand-over names platform station 2, but the difference names station 1, the default of `makeOutcome`. Only
    // the first outcome fits: the second is of station 2, and the third of another task.
    await makeHandover(store, pushId, (await getTask(store, { pushId })).id, {
      message_task_id: message,
      platform_station_id: '2',
    });
    await makeOutcome(store, account, { outcome: 'SKIPPED', error_code: 'E', error_message: 'why' });
    await makeOutcome(store, account, { platform_station_id: '2' });
    await makeOutcome(store, snapshot);
    const diff_id = await insertNumberedRow(store, Differences, {
      partner_org_id: partner.partnerOrgId,
      station_id: '1',
      share_month: '2026-04',
      project_company_id: '1',
      status: 'MATCHED',
    });
    await move(1, 'SKIPPED', { diff_id, account_task_id: account, snapshot_task_id: snapshot });
    expect((await listTracedRows(store, pushId, ALL_ROWS))[0]).to.deep.include({
      difference: { ...shown('income-diff'), isStopped: false },
      account: { ...shown('account-shard'), isStopped: false },
      snapshot: { ...shown('bill-snapshot'), isStopped: false },
      accountOutcome: { outcome: 'SKIPPED', errorCode: 'E', errorMessage: 'why', errorValues: null },
    });
  });

  it('COV-1 COV-6 DEC-22 a row that was replaced or cancelled late is counted and listed at all steps before', async () => {
    await move(1, 'SUPERSEDED', { left_at: funnelStageNumber('snapshotCurrent') });
    await move(3, 'CANCELLED', { left_at: funnelStageNumber('refreshed') });
    const { funnel } = (await client.get(`/api/v1/pushes/${pushId}`)).body;
    // The rows at each of the eight steps: two are not valid, row 3 misses the last two steps, and row 1 the last.
    for (const [at, rows] of [4, 2, 2, 2, 2, 2, 1, 0].entries()) {
      const listed = await listTracedRows(database.store, pushId, {
        ...ALL_ROWS,
        reached: funnel[at]!.stage,
      });
      expect([funnel[at]!.rows, listed.length], funnel[at]!.stage).to.deep.equal([rows, rows]);
    }
  });
});
