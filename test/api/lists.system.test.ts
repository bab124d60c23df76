/**
 * The operators' lists: their pages, filters and fields. Rows are inserted directly, and the main tables are emptied
 * before each test. The local `make…` functions create a row, by default of partner 7, a new station and 2024-01, and
 * return its id.
 */

import { expect } from 'chai';
import { Redis } from 'ioredis';
import { listDifferencesRoute } from '../../src/api/ledger/differences.ts';
import { listPartnerBillsRoute } from '../../src/api/ledger/partner-bills.ts';
import { listPlatformBillsRoute } from '../../src/api/ledger/platform-bills.ts';
import { listSnapshotsRoute } from '../../src/api/ledger/snapshots.ts';
import { listMissingStationsRoute } from '../../src/api/overview/missing-stations.ts';
import { searchRoute } from '../../src/api/overview/search.ts';
import { listCredentials } from '../../src/api/partners/credentials.ts';
import { listLockReleasesRoute, listLocksRoute } from '../../src/api/payments/locks/bill-locks.ts';
import {
  listCandidatesRoute,
  listChosenRoute,
  showCandidateTotals,
} from '../../src/api/payments/selection/session-bills.ts';
import { listAnyPushesRoute, listPushRowsRoute, showPush } from '../../src/api/pushes/pushes.ts';
import type { Route } from '../../src/api/route.ts';
import { listAllTasks } from '../../src/api/tasks/tasks.ts';
import { liveLockKey } from '../../src/domain/payments/orders/payment-submit.ts';
import { Place } from '../../src/domain/pushes/place.ts';
import { startHeartbeat } from '../../src/engine/heartbeat.ts';
import { AS, sql } from '../../src/store/statement.ts';
import { callRoute, routeOn } from '../support/api/call-route.ts';
import { type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import {
  EARLIER,
  expectCases,
  LATER,
  type Row,
  type Rows,
  type Variant,
} from '../support/database/row-cases.ts';
import {
  Audits,
  Differences,
  OpenPushes,
  type Partners,
  Places,
  PushCompletions,
  Pushes,
  Slots,
  type Snapshots,
  Versions,
} from '../support/database/tables.ts';
import { makeEngine, makeSlots, openToyStore } from '../support/engine/engine.ts';
import {
  type Columns,
  insertNumberedRow,
  insertRow,
  insertRows,
  makeBillLock,
  makeSnapshot,
  releaseBillLock,
} from '../support/rows/factory.ts';
import { getStack } from '../support/run/servers.ts';

const INSTANT = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/;
/** Too large for a JavaScript number, so it only survives as text. */
const BIG_ID = '18446744073709551610';

type Item = Record<string, unknown>;

describe('control: lists', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let redis: Redis;
  // The star is special in a Redis pattern. If it is not escaped, the workers of `{listsX}` below are found too.
  const leasePrefix = '{lists*}';

  before(async () => {
    testStore = await openToyStore();
    redis = new Redis(getStack().redisUrl);
    plane = await startControlPlane({
      engine: makeEngine(testStore.store).engine,
      leases: { redis, prefix: leasePrefix },
    });
  });
  after(async () => {
    redis.disconnect();
    await plane.close();
    await testStore.drop();
  });

  const items = async (path: string): Promise<Item[]> => {
    const { status, body } = await plane.ask('GET', path);
    expect(status, JSON.stringify(body)).to.equal(200);
    return body.items;
  };
  const idsOf = async (path: string) => (await items(path)).map((item) => item.id);
  const expectMalformed = async (path: string) => {
    const { status, body } = await plane.ask('GET', path);
    expect(status, path).to.equal(400);
    expect(body.code).to.equal('MALFORMED_QUERY');
  };
  /** Follows the cursors to the end. */
  const readAllPages = async (path: string, limit: number): Promise<Item[]> => {
    const seen: Item[] = [];
    for (let cursor: string | null = '', turns = 0; cursor !== null && turns < 50; turns++) {
      const at: string = cursor === '' ? '' : `&cursor=${encodeURIComponent(cursor)}`;
      const { body } = await plane.ask('GET', `${path}${path.includes('?') ? '&' : '?'}limit=${limit}${at}`);
      expect(body.items.length).to.be.at.most(limit);
      seen.push(...body.items);
      cursor = body.nextCursor;
    }
    return seen;
  };

  /** For each list, a function that creates one of its rows. */
  const rowMakers: Record<string, () => Promise<string>> = {
    '/differences': () => makeDifference({}),
    '/snapshots': () => makeAnySnapshot({}),
    '/locks': () => makeBillLock(testStore.store, { platformStationId: nextStation(), month: '2024-01' }),
    '/pushes': () => makePush({}),
    '/operations': () => makeOperation({}),
  };

  let station = 0;
  const nextStation = () => String(++station);
  const makeDifference = (columns: Columns<typeof Differences>) =>
    insertNumberedRow(testStore.store, Differences, {
      partner_org_id: '7',
      station_id: nextStation(),
      share_month: '2024-01',
      project_company_id: '3',
      status: 'MATCHED',
      ...columns,
    });
  const makeAnySnapshot = (columns: Columns<typeof Snapshots>) =>
    makeSnapshot(
      testStore.store,
      { partnerOrgId: '7', platformStationId: nextStation(), month: '2024-01' },
      columns,
    );
  const makePush = (columns: Columns<typeof Pushes>) =>
    insertNumberedRow(testStore.store, Pushes, {
      partner_org_id: '7',
      idempotency_key: `key-${nextStation()}`,
      trace_id: '0'.repeat(32),
      code: 'ACCEPTED',
      expires_at: '2030-01-01',
      ...columns,
    });
  const makeOperation = (columns: Columns<typeof Audits>) =>
    insertNumberedRow(testStore.store, Audits, {
      actor: 'admin-token',
      action: 'TASK_STOP',
      target: 'one',
      ...columns,
    });

  beforeEach(async () => {
    for (const table of [
      'fi_monthly_income_difference',
      'fi_customer_account_partner',
      'fi_customer_account',
      'fi_resident_income_payment_bill_dimension_snapshot',
      'fi_resident_income_payment_bill_lock',
      'partner_push',
      'operation_audit',
      'stage_slot',
    ])
      await testStore.store.change(plain(`DELETE FROM ${table}`));
  });

  for (const [path, make] of Object.entries(rowMakers)) {
    it(`CON-2 CON-4 ${path} returns pages from the newest to the oldest row, without gaps or repetitions`, async () => {
      const made: string[] = [];
      for (let count = 0; count < 7; count++) made.push(await make());
      const seen = await readAllPages(path, 3);
      expect(seen.map((item) => item.id ?? item.pushId)).to.deep.equal(made.reverse());
    });

    it(`${path} refuses unknown parameters`, async () => {
      const mark = path.includes('?') ? '&' : '?';
      for (const query of ['cursor=x', 'limit=-1', 'colour=red', 'partnerOrgId=x'])
        await expectMalformed(path + mark + query);
    });
  }

  it('CON-2 /differences shows both sides with amounts as text, by partner, station, month and status', async () => {
    const id = await makeDifference({
      station_id: BIG_ID,
      partner_rent: '9999999999999999.99',
      diff_pre_rent: '-1.50',
      both_sides_ready: 1,
      partner_bill_id: BIG_ID,
    });
    const other = await makeDifference({ partner_org_id: '8', share_month: '2024-02', status: 'MISMATCHED' });
    const [shown] = await items(`/differences?partnerOrgId=7&platformStationId=${BIG_ID}`);
    expect(shown).to.include({
      id,
      platformStationId: BIG_ID,
      billYearMonth: '2024-01',
      partnerRent: '9999999999999999.99',
      diffPreRent: '-1.50',
      bothSidesReady: true,
      partnerBillId: BIG_ID,
      platformBillId: null,
      paymentStatus: 'NOT_VERIFIED',
    });
    expect(shown!.createTime).to.match(INSTANT);
    expect(await idsOf('/differences?status=MISMATCHED')).to.deep.equal([other]);
    expect(await idsOf('/differences?billYearMonth=2024-02')).to.deep.equal([other]);
    expect(await idsOf('/differences?partnerOrgId=8&status=MATCHED')).to.deep.equal([]);
    for (const query of ['status=DIFFERENT', 'billYearMonth=2024-1', 'platformStationId=P1'])
      await expectMalformed(`/differences?${query}`);
  });

  it('CON-2 a partner’s pages are full and complete across years without bills, also for one station', async () => {
    const ids: string[] = [];
    for (const share_month of ['2020-01', '2023-01', '2023-02', '2024-01']) {
      ids.unshift(await makeDifference({ share_month, station_id: 1 }));
      await makeDifference({ share_month, station_id: 1, partner_org_id: '8' });
    }
    for (const path of ['/differences?partnerOrgId=7', '/differences?partnerOrgId=7&platformStationId=1']) {
      expect(await idsOf(path)).to.deep.equal(ids);
      expect((await readAllPages(path, 2)).map(({ id }) => id)).to.deep.equal(ids);
    }
  });

  it('CON-2 /snapshots can be filtered by payment status', async () => {
    const payable = await makeAnySnapshot({ payment_status: 'PAYABLE', current_payable: '12.30' });
    await makeAnySnapshot({});
    const [shown] = await items('/snapshots?paymentStatus=PAYABLE');
    expect(shown).to.include({ id: payable, currentPayable: '12.30', snapshotTime: null });
    await expectMalformed('/snapshots?paymentStatus=PAYED');
  });

  it('/locks shows which order holds which month, and when it was released', async () => {
    const { store } = testStore;
    const released = await makeBillLock(store, { platformStationId: '55', month: '2024-01' });
    await releaseBillLock(store, released);
    const live = await makeBillLock(store, { platformStationId: '55', month: '2024-01' });
    expect(await idsOf('/locks?platformStationId=55&billYearMonth=2024-01')).to.deep.equal([live, released]);
    const [shown] = await items('/locks?lockStatus=RELEASED');
    expect(shown).to.include({ id: released, lockStatus: 'RELEASED' });
    expect(shown!.releaseTime).to.match(INSTANT);
    await expectMalformed('/locks?lockStatus=HELD');
  });

  it('CON-2 /pushes shows the pushes of all partners, and finds them by partner, code and idempotency key', async () => {
    const first = await makePush({
      accept_no: '5',
      accepted_amount: '7.00',
      accepted_count: 3,
      requested_count: 4,
    });
    const second = await makePush({
      partner_org_id: '8',
      code: 'PARTIALLY_ACCEPTED',
      idempotency_key: 'mine',
    });
    const shown = (await items('/pushes')).at(-1)!;
    expect(shown).to.include({
      pushId: first,
      partnerOrgId: '7',
      acceptNo: '5',
      acceptedAmount: '7.00',
      acceptedCount: 3,
      requestedCount: 4,
    });
    expect(shown.acceptedAt).to.match(INSTANT);
    for (const query of ['partnerOrgId=8', 'code=PARTIALLY_ACCEPTED', 'idempotencyKey=mine'])
      expect((await items(`/pushes?${query}`)).map((push) => push.pushId)).to.deep.equal([second]);
  });

  it('CON-7 CON-9 /pushes shows the latest completion of a push, unless it is in progress again', async () => {
    const ids = [
      await makePush({}),
      await makePush({ refused_count: 1, refused_amount: 5 }),
      await makePush({}),
    ];
    const completion = (pushIndex: number, completionNo: number, exceptions: number) => ({
      push_id: ids[pushIndex]!,
      completion_no: completionNo,
      state: exceptions > 0 ? 'COMPLETE_WITH_EXCEPTIONS' : 'COMPLETE',
      row_count: 9,
      amount: 90,
      exception_count: exceptions,
      exception_amount: 10 * exceptions,
      completed_at: '2026-01-01',
    });
    // The first push has no exceptions in its second completion, the second push has three, and the third is open
    // again.
    await insertRows(testStore.store, PushCompletions, [
      completion(0, 1, 2),
      completion(0, 2, 0),
      completion(1, 1, 3),
      completion(2, 1, 1),
    ]);
    await insertRow(testStore.store, OpenPushes, { push_id: ids[2]! });
    const shown = async (needsAttention: boolean) =>
      (await items(`/pushes?needsAttention=${needsAttention}`)).map(({ state, attention }) => [
        state,
        attention,
      ]);
    expect(await shown(false)).to.deep.equal([['COMPLETE', { rows: 0, amount: '0.00' }]]);
    expect(await shown(true)).to.deep.equal([
      ['IN_PROGRESS', { rows: 1, amount: '10.00' }],
      ['COMPLETE_WITH_EXCEPTIONS', { rows: 3, amount: '30.00' }],
    ]);
  });

  it('CON-7 /pushes shows a push as stale only if all its rows are', async () => {
    for (const last of [Place.STALE, Place.CURRENT]) {
      const pushId = await makePush({});
      await insertRows(
        testStore.store,
        Places,
        [Place.STALE, last].map((place, at) => ({ push_id: pushId, row_no: at + 1, place })),
      );
    }
    expect((await items('/pushes')).map(({ isStale }) => isStale)).to.deep.equal([false, true]);
  });

  it('USR-8 /operations shows who changed what, and finds entries by user, action and target', async () => {
    const before = JSON.stringify({ paused: false });
    const id = await makeOperation({
      actor: 'console:Li',
      action: 'STAGE_PAUSE',
      target: 'x',
      before_state: before,
    });
    await makeOperation({});
    for (const query of ['actor=console:Li', 'action=STAGE_PAUSE', 'target=x'])
      expect(await idsOf(`/operations?${query}`)).to.deep.equal([id]);
    const [shown] = await items('/operations?target=x');
    expect(shown).to.deep.include({ before: { paused: false }, after: null, reason: null });
    expect(shown!.createTime).to.match(INSTANT);
  });

  it('USR-8 /operations finds entries from one time up to, but not including, another', async () => {
    const ids = [];
    for (const day of [1, 2, 3])
      ids.push(await makeOperation({ actor: 'Timed', create_time: `2036-01-0${day} 00:00:00` }));
    const path = '/operations?actor=Timed';
    expect(await idsOf(`${path}&from=2036-01-02T00:00:00Z&to=2036-01-03T00:00:00Z`)).to.deep.equal([ids[1]]);
    expect(await idsOf(`${path}&from=2036-01-04T00:00:00Z`)).to.deep.equal([]);
  });

  it('USR-8 /operations shows the whole history of a payment order, and nothing else with the same number', async () => {
    const { store } = testStore;
    const order = {
      payment_order_id: '9003',
      submit_attempt: 1,
      submit_token: 't',
      version_build_status: 'PUBLISHED',
    };
    await insertRows(store, Versions, [
      { id: '9007', session_id: '9004', target_data_version: '1', ...order },
      { id: '9008', session_id: '9005', target_data_version: '2', ...order },
    ]);
    // Order 9003 has the sessions 9004 and 9005 and the version 9007. The action says which kind of id its target is.
    const own = [
      ['PAYMENT_SESSION_SUBMIT', '9004'],
      ['PAYMENT_SESSION_SUBMIT', '9005'],
      ['PAYMENT_AUDIT_RESULT', '9003'],
      ['LOCK_RELEASE', 'LOCK_RELEASE:9007:ORDER_VOID'],
    ] as const;
    const others = [
      ['PAYMENT_SESSION_SUBMIT', '9003'],
      ['PAYMENT_AUDIT_RESULT', '9004'],
      ['BILL_VERIFICATION', '9003'],
      ['LOCK_RELEASE', 'LOCK_RELEASE:90071:ORDER_VOID'],
    ] as const;
    for (const [action, target] of [...own, ...others]) await makeOperation({ action, target });
    const listed = async (query: string) =>
      (await items(`/operations?${query}`)).map(({ action, target }) => [action, target]);
    expect(await listed('target=9003&subjectKind=ORDER')).to.have.deep.members([...own]);
    expect(await listed('target=9003&subjectKind=SESSION')).to.deep.equal([others[0]]);
    expect((await plane.ask('GET', '/operations?subjectKind=ORDER')).status).to.equal(400);
  });

  it('an unknown or malformed id is answered with 404 and the code of its subject', async () => {
    for (const [path, code] of [
      ['/stations/{id}/months', 'NO_SUCH_STATION'],
      ['/station-selections/{id}', 'NO_SUCH_SELECTION'],
      ['/pushes/{id}/bills', 'NO_SUCH_PUSH'],
      ['/partners/{id}', 'NO_SUCH_PARTNER'],
      ['/payment-sessions/{id}/candidates', 'NO_SUCH_SESSION'],
    ] as const)
      for (const id of ['999', 'x'.repeat(41)]) {
        const { body } = await plane.ask('GET', path.replace('{id}', id));
        expect(body, path).to.include({ status: 404, code });
        expect(body.detail).to.contain(id.slice(0, 40)).and.not.to.contain('x'.repeat(41));
      }
    for (const query of ['to=2026-13', 'including=2026', 'limit=1'])
      await expectMalformed(`/stations/1/months?${query}`);
  });

  it('CON-11 a selection may have 10,000 station numbers', async () => {
    const select = (length: number) =>
      plane.ask('POST', '/station-selections', { text: Array.from({ length }, (_, at) => at).join(' ') });
    expect((await select(10_000)).status).to.equal(201);
    expect((await select(10_001)).body).to.include({ status: 422, code: 'TOO_MANY_NUMBERS' });
  });

  // These tests call routes without HTTP. `expectCases` inserts the given rows, changed by the first part of each
  // case, and expects the second part as the result. In a change, `{}` keeps a row as it is, `[]` leaves it out, and a
  // list gives several rows. The default rows have id 1, the month 2026-10, and the values in `names`. `EARLIER` is
  // `day(1)`, and `LATER` is `day(2)`. `sent` is a pushed row, `chosen` a bill of a selection session.
  describe('the fields that a route derives from stored rows', () => {
    const day = (number: number) => `2020-01-0${number}T00:00:00.000Z`;
    const storedTimes = { create_time: EARLIER, update_time: LATER } satisfies Columns<typeof Differences>;
    const times = { createTime: day(1), updateTime: day(2) };
    const params = { id: '1', partnerOrgId: '1', pushId: '1' };
    const station = { partner: {}, station: {}, mapping: { id: 4 }, account: {} };
    const names = {
      partnerName: 'Sun',
      stationId: '4',
      partnerStationNo: 'S1',
      householdName: 'Wang',
      platformStationNo: 'P1',
      platformStationName: 'Roof',
    };
    const session = { months: '["2026-10"]' };
    const locked = { order: {}, lock: { lock_key: liveLockKey('1', '2026-10') } } satisfies Variant;
    const refused = {
      push: {},
      sent: {
        accepted: 0,
        refusal_reason: 'INVALID_FIELD',
        message: 'rent is wrong',
        message_zh: 'rent 有误',
      },
      place: { place: Place.INVALID, reason: 'INVALID_FIELD' },
    } satisfies Variant;
    /** The expected fields are those of the list's first item. A dot leads to a nested field. */
    const cases: [
      subject: string,
      route: Route,
      rows: Rows,
      expected: Item,
      query?: Record<string, string>,
    ][] = [
      [
        'a difference',
        listDifferencesRoute,
        { difference: storedTimes },
        { ...times, bothSidesReady: false },
      ],
      [
        'a partner’s bill',
        listPartnerBillsRoute,
        { bill: { ...storedTimes, last_push_time: '2020-01-03' } },
        { ...times, lastPushTime: day(3) },
      ],
      [
        'our bill',
        listPlatformBillsRoute,
        { ownAccount: {}, ownBill: storedTimes },
        { ...times, deleted: false },
      ],
      [
        'our deleted bill',
        listPlatformBillsRoute,
        { ownAccount: {}, ownBill: { del_flag: 1 } },
        { deleted: true },
        { deleted: 'all' },
      ],
      [
        'a snapshot',
        listSnapshotsRoute,
        { snapshot: { ...storedTimes, snapshot_time: '2020-01-03' } },
        { ...times, snapshotTime: day(3) },
      ],
      [
        'a lock',
        listLocksRoute,
        { lock: { create_time: EARLIER, release_time: LATER } },
        { createTime: day(1), releaseTime: day(2) },
      ],
      [
        'a release',
        listLockReleasesRoute,
        { lock: { lock_status: 'RELEASED', release_reason: 'ORDER_VOID', release_time: LATER } },
        { releaseTime: day(2) },
        { orderBillId: '1' },
      ],
      ['a push', listAnyPushesRoute, { push: {} }, { acceptedAt: day(1), expiresAt: day(2) }],
      [
        'a key',
        listCredentials,
        { key: { create_time: EARLIER, revoked_at: LATER } },
        { label: 'test', live: false, createTime: day(1), revokedAt: day(2) },
      ],
      [
        'a task',
        listAllTasks,
        { task: { business_key: 'K1' } },
        { partnerName: 'Sun' },
        { type: 'TEST', code: 'T1', businessKey: 'K1' },
      ],
      [
        'a missing station',
        listMissingStationsRoute,
        refused,
        { refusedPush: { pushId: '1', acceptedAt: day(1), reason: 'INVALID_FIELD', message: '“租金”有误' } },
        { month: '2026-10', lang: 'zh' },
      ],
      [
        'a refused row',
        listPushRowsRoute,
        { ...refused, ...locked },
        { stationId: '4', message: '“租金”有误', 'remedy.actor': 'PARTNER', 'heldBy.orderNo': 'PO1' },
        { lang: 'zh' },
      ],
      [
        'a row without a platform station',
        listPushRowsRoute,
        { push: {}, sent: {}, place: { place: Place.STATION_FAILED, reason: 'NO_PLATFORM_STATION' } },
        { 'remedy.code': 'COMPLETE_MAPPING_AND_RETRY', heldBy: null },
      ],
      [
        'a candidate',
        listCandidatesRoute,
        {
          session,
          snapshot: { id: 5, partner_bill_id: 6, partner_rent: 9, current_payable: 7, paid_amount: 2 },
        },
        { ...names, id: '5', partnerBillId: '6', rent: '9.00', currentPayable: '7.00', paidAmount: '2.00' },
      ],
      [
        'a bill that was selected by a filter',
        listChosenRoute,
        { session, chosen: {} },
        { ...names, named: false, reason: null },
      ],
      [
        'a dropped bill',
        listChosenRoute,
        { session, ...locked, chosen: { named: 1, drop_reason: 'LOCKED_BY_ORDER:1' } },
        { named: true, reason: 'LOCKED_BY_ORDER', 'heldBy.orderNo': 'PO1' },
        { dropped: 'true' },
      ],
    ];
    for (const [subject, route, rows, expected, query = {}] of cases)
      it(`CON-4 ${subject} is listed with its own values`, () =>
        expectCases(
          testStore.store,
          { ...station, ...rows },
          async (db) => {
            const page = await callRoute(routeOn(db, route), {
              params,
              query,
            });
            expect(page.items[0]).to.deep.nested.include(expected);
            return page.items.length;
          },
          [[{}, 1]],
        ));

    it('a push needs attention for its refused and failed rows together', () =>
      expectCases(
        testStore.store,
        { partner: {}, push: {} },
        async (db) => {
          const { attention, idempotencyKey } = await callRoute(routeOn(db, showPush), { params });
          return { ...attention, idempotencyKey };
        },
        [
          [
            {
              place: [Place.INVALID, Place.INVALID, Place.DIFF_FAILED, Place.CURRENT].map(
                (place, at): Row<'place'> => ({
                  place,
                  row_no: at + 1,
                  rent: 2 ** at,
                }),
              ),
            },
            // The first three rows: 1 + 2 + 4.
            { rows: 3, amount: '7.00', idempotencyKey: 'a' },
          ],
        ],
      ));

    it('PAY-9 the most frequent reason against candidates comes first, and no count is negative', () => {
      const snapshotsOf = (...verdicts: string[]) => ({
        snapshot: verdicts.map(
          (verdict, at) =>
            ({
              id: at + 1,
              platform_station_id: at + 1,
              partner_query_status: verdict,
            }) satisfies Variant['snapshot'],
        ),
      });
      return expectCases(
        testStore.store,
        { partner: {}, session },
        async (db) => {
          // `unfinishedBills` is bills minus snapshots. There are only snapshots here, so it would be negative.
          const { notPayable, unfinishedBills } = await callRoute(routeOn(db, showCandidateTotals), {
            params,
          });
          return [notPayable[0].reason, unfinishedBills];
        },
        [
          [snapshotsOf('NOT_VERIFIED', 'UNQUALIFIED', 'UNQUALIFIED'), ['UNQUALIFIED', 0]],
          [snapshotsOf('UNQUALIFIED', 'NOT_VERIFIED', 'NOT_VERIFIED'), ['NOT_VERIFIED', 0]],
        ],
      );
    });

    it('CON-5 a search shows at most five partners, and a push with its accepted bills', () => {
      const push = {
        pushId: '9',
        pushNo: '9',
        partnerOrgId: '1',
        partnerName: 'Sun',
        traceId: 'trace',
        acceptedAt: day(1),
        state: 'IN_PROGRESS',
        accepted: { bills: 2, amount: '3.00' },
      };
      const partner = [1, 2, 3, 4, 5, 6].map(
        (id) => ({ partner_org_id: id, org_code: `ORG${id}` }) satisfies Columns<typeof Partners>,
      );
      return expectCases(
        testStore.store,
        {
          partner: {},
          push: { push_id: 9, accepted_count: 2, accepted_amount: 3 },
          open: { push_id: 9 },
          place: { push_id: 9 },
        },
        async (db) => {
          const { partners, pushes } = await callRoute(routeOn(db, searchRoute), { body: { text: 'Sun 9' } });
          return [partners.length, ...pushes];
        },
        [
          [{ partner }, [5, { ...push, isStale: false }]],
          [{ place: { place: Place.STALE } }, [1, { ...push, isStale: true }]],
        ],
      );
    });
  });

  it('ENG-5 CON-4 /slots shows which worker holds which slot, in pages, sorted by key', async () => {
    const { store } = testStore;
    await makeSlots(store, 3, '7');
    await makeSlots(store, 2, '10');
    await makeSlots(store, 2, '7', 'income-diff');
    const hold = {
      stage: 'bill-snapshot',
      partner_org_id: '7',
      holder: 'worker-a',
      fence: BIG_ID,
      task_ids: '["5"]',
    };
    // Use nearly the longest possible lease, by the database's clock.
    const { leaseEnd } = await store.one(
      sql`SELECT DATE_FORMAT(NOW() + INTERVAL 55 SECOND, '%Y-%m-%d %H:%i:%s') ${AS.text('leaseEnd')}`,
    );
    await insertRow(store, Slots, { ...hold, slot_no: 1, lease_end: leaseEnd });
    await insertRow(store, Slots, { ...hold, slot_no: 2, lease_end: '2020-01-01', retired: 1 });
    const seen = await readAllPages('/slots', 2);
    expect(seen.map((slot) => `${slot.stage}:${slot.partnerOrgId}:${slot.slotNo}`)).to.deep.equal([
      'bill-snapshot:7:1',
      'bill-snapshot:7:2',
      'bill-station:7:1',
      'bill-station:7:2',
      'bill-station:7:3',
      'bill-station:10:1',
      'bill-station:10:2',
      'income-diff:7:1',
      'income-diff:7:2',
    ]);
    expect(await items('/slots?held=true')).to.deep.equal([
      {
        stage: 'bill-snapshot',
        partnerOrgId: '7',
        slotNo: 1,
        state: 'HELD',
        retired: false,
        holder: 'worker-a',
        fence: BIG_ID,
        leaseEnd: `${leaseEnd.replace(' ', 'T')}.000Z`,
        takenAt: null,
        taskIds: ['5'],
      },
      {
        stage: 'bill-snapshot',
        partnerOrgId: '7',
        slotNo: 2,
        state: 'EXPIRED',
        retired: true,
        holder: 'worker-a',
        fence: BIG_ID,
        leaseEnd: '2020-01-01T00:00:00.000Z',
        takenAt: null,
        taskIds: ['5'],
      },
    ]);
    expect(await items('/slots?stage=income-diff&partnerOrgId=7')).to.have.length(2);
    for (const query of [
      'stage=nowhere',
      'held=yes',
      'cursor=bill-station:7',
      'cursor=nowhere:7:1',
      'cursor=bill-station:x:1',
    ])
      await expectMalformed(`/slots?${query}`);
  });

  it('CON-4 /workers shows only the workers of its own Redis prefix', async () => {
    const stops = [leasePrefix, '{listsX}'].map((prefix) =>
      startHeartbeat({ redis, prefix }, { name: prefix, release: '1.0.0', stages: [] }),
    );
    const { workers } = (await plane.ask('GET', '/workers')).body;
    for (const stop of stops) stop();
    expect(workers.map(({ name }) => name)).to.deep.equal([leasePrefix]);
  });
});
