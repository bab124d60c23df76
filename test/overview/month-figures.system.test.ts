/**
 * The overview (`/today`), a station's months, and the search. Most tests share the rows of `makeVariedMonth`, in
 * which "7/paid" is station "paid" of partner 7, with the household "Family-7/paid". All its bills have `acceptNo` 2.
 *
 * Partner 7 has twelve bills in May: paid (100 paid), partly (20 paid, 30 payable), payable (40), reserved (11),
 * active (12), failed (14), new (15), again (16), changed (21), unqualified (18), settled (19) and unchecked (23).
 * Deductions add 8, which makes 347. Partner 8 has one bill of 200, which we do not pay.
 *
 * Missing in May are 7/silent (our bill: 61), 8/silent (its bill of April: 70) and 8/unmapped (no amount). Two pushes
 * were refused: 71 for 8/silent, and 43 for 7/payable, which a later push has replaced. Only 7/paid has a bill in
 * June.
 *
 * The two groups at the end mostly use rows of their own. `expectCases` inserts the given rows, changed by the first
 * part of each case, and expects the second part as the result. In a change, `{}` keeps a row as it is, `[]` leaves it
 * out, and a list gives several rows. `expectFound` expects one result for the given rows and for each change in
 * `found`, and none for each in `notFound`. By default, ids are 1, the month is 2026-10, the partner's rent is 10,
 * ours is 20, a payment is 3, and `acceptNo` is 5. `sent` is a pushed row.
 */

import { expect } from 'chai';
import { readMonth } from '../../src/actions/monitoring/figures.ts';
import { countMonth } from '../../src/actions/overview/count-month.ts';
import { showStationMonths } from '../../src/api/overview/station-months.ts';
import { showToday } from '../../src/api/overview/today.ts';
import { searchTerms } from '../../src/domain/overview/search-terms.ts';
import { sumOfBills } from '../../src/domain/overview/today.ts';
import { Place } from '../../src/domain/pushes/place.ts';
import { sumWaitingBills } from '../../src/domain/stations/waiting-bills.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import type { Db } from '../../src/store/db.ts';
import { beginInspection, saveInspectionResults } from '../../src/store/inspection/inspections.ts';
import { findLatestBillMonth } from '../../src/store/ledger/default-month.ts';
import { listMissingStations } from '../../src/store/overview/missing-stations.ts';
import { searchStations } from '../../src/store/overview/search.ts';
import { readStationMonths, type ShownStation } from '../../src/store/overview/station-months.ts';
import { readLockedOrFailed, readUnfinishedBills } from '../../src/store/overview/today.ts';
import { listPartners } from '../../src/store/partners/partner-lists.ts';
import { sql } from '../../src/store/statement.ts';
import { listRowsWaitingForMapping } from '../../src/store/stations/waiting-bills.ts';
import { callRoute, routeOn } from '../support/api/call-route.ts';
import { type ControlPlane, expectSameInPages, startControlPlane } from '../support/api/control-plane.ts';
import { describeStates, expectTodayMatchesLists, withAllDetails } from '../support/checks/today.ts';
import { openTestStore, type TestStore, withRollback } from '../support/database/database.ts';
import {
  EARLIER,
  expectCases,
  expectFound,
  LATER,
  OTHER,
  type RowCase,
  type Variant,
} from '../support/database/row-cases.ts';
import {
  Mappings,
  OpenPushes,
  Orders,
  type PartnerBills,
  Places,
  PlatformAccounts,
  PushCompletions,
  PushedRows,
  Pushes,
  Sessions,
  StageControls,
} from '../support/database/tables.ts';
import { withProcessClock } from '../support/engine/clock.ts';
import { makeEngine, makeTask } from '../support/engine/engine.ts';
import {
  type Columns,
  changeRow,
  insertRow,
  type MadeMapping,
  makeMapping,
  makePropStations,
} from '../support/rows/factory.ts';
import { APRIL, JUNE, MAY, makeRefusedPush, makeVariedMonth } from '../support/rows/varied-month.ts';
import { acceptPush, bill } from '../support/worlds/stages.ts';

type Item = Record<string, unknown>;

describe('control: a month with bills in every state', () => {
  let test: TestStore;
  let plane: ControlPlane;
  let mappings: ReadonlyMap<string, MadeMapping>;
  before(async () => {
    test = await openTestStore();
    plane = await startControlPlane({ engine: makeEngine(test.store).engine });
    mappings = await makeVariedMonth(test.store);
  });
  after(async () => {
    await plane.close();
    await test.drop();
  });

  const get = async <Path extends string>(path: Path) => (await plane.ask('GET', path)).body;
  const search = async (text: string) => (await plane.ask('POST', '/search', { text })).body;
  /** One line for each item, with the values of the named fields. */
  const linesOf = (items: readonly Item[], ...names: string[]) =>
    items.map((item) =>
      names
        .map((name) => item[name])
        .join(' ')
        .trim(),
    );
  const stationsOf = (items: readonly Item[]) =>
    items.map((item) => `${item.partnerOrgId}/${item.partnerStationNo}`);
  const share = (bills: number, yuan: number) => ({ bills, amount: yuan.toFixed(2) });

  it('CON-4 CON-6 ACC-8 each part and each partner has its own bills and amount', async () => {
    const today = await get(`/today?month=${MAY}`);
    // The metrics show the parts.
    const { parts } = await countMonth(test.store, MAY);
    expect(sumOfBills(parts)).to.deep.equal(today.received);
    for (const { code, bills } of parts)
      expect((await get(`/partner-bills?billYearMonth=${MAY}&part=${code}`)).items, code).to.have.length(
        bills,
      );
    expect(
      linesOf(
        parts.map((part) => ({ ...part })),
        'code',
        'bills',
        'amount',
      ),
    ).to.deep.equal([
      'PAID 1 120.00', // 100 + 20; the partly paid bill itself counts as payable
      'IN_PAYMENT 2 23.00', // 11 + 12
      'PAYMENT_FAILED 1 14.00',
      'PAYABLE 2 70.00', // 30 + 40
      'NOT_VERIFIED 3 52.00', // 15 + 16 + 21
      'UNQUALIFIED 1 18.00',
      'WITHHELD 2 50.00', // 19 + 23 + the deductions
      'NOT_PAID_BY_US 1 200.00',
    ]);
    expect(today).to.deep.include({
      expected: share(16, 678),
      received: share(13, 547),
      missing: share(3, 131),
    });
    expect(today.partners[0]).to.deep.include({
      paused: false,
      expected: share(13, 408),
      received: share(12, 347),
      missing: share(1, 61),
      failed: share(0, 0),
    });
    expect(today.partners[1]).to.deep.include({
      expected: share(3, 270),
      received: share(1, 200),
      missing: share(2, 70),
      failed: share(1, 71),
      underWay: share(0, 0),
    });
  });

  it('CON-6 CON-9 COV-5 bills of a push that is being processed are received, but have no bill yet', async () => {
    // `bill` has a rent of 120.00 by default.
    const month = '2026-02';
    await acceptPush(test.store, '7', [{ mapping: mappings.get('7/settled')!, bills: [bill(month)] }]);
    const { states, missing, received, partners } = await get(`/today?month=${month}`);
    expect(received).to.deep.equal(share(1, 120));
    expect(describeStates({ states })).to.deep.equal([
      `NO_BILL ${missing.bills + 1} ${(Number(missing.amount) + 120).toFixed(2)}`,
    ]);
    expect(partners[0]!.received).to.deep.equal(share(1, 120));
  });

  it('CON-9 COV-6 each number that needs attention has its amount, and is the length of its list', async () => {
    await makeTask(test.store, 'failed', { status: TaskStatus.FAILED, retry_count: 8 });
    await test.store.change(sql`UPDATE ${Sessions} SET ${Sessions.status} = 'SUBMIT_FAILED' LIMIT 2`);
    const { inbox, states } = await get(`/today?month=${MAY}`);
    const entries = withAllDetails(inbox).filter(({ month }) => (month ?? MAY) === MAY);
    expect(linesOf(entries, 'code', 'count', 'amount')).to.have.members([
      'PAYMENTS_FAILED 1 14.00',
      'BILLS_LATE 3 131.00',
      'PUSHES_WITH_EXCEPTIONS 1 71.00',
      'MAPPINGS_INCOMPLETE 1',
      'BILLS_MISMATCHED 2 7.00', // 7/new differs by 3, 7/changed by -4
      'NOT_VERIFIED 3 52.00',
      'VERIFICATIONS_LOST 1 16.00',
      'UNQUALIFIED 1 18.00',
      'BILLS_TO_PAY 2 70.00',
      'SUBMITS_FAILED 2',
      'TASKS_FAILED 1',
      'TRANSFERS_FAILED 2 94.00', // of all months
    ]);
    expect(describeStates({ states })).to.include('BEING_PAID 2 23.00');
    await expectTodayMatchesLists(get, MAY);
  });

  it('MON-1 the metrics have the figures of the latest month that has ended', async () => {
    const { month } = await withProcessClock(Date.parse(`${JUNE}-15`) - Date.now(), () =>
      readMonth(test.store),
    );
    expect(month.month).to.equal(MAY);
    expect(month.received).to.deep.include.members([
      { code: 'PAYABLE', bills: 2, rent: 70 },
      { code: 'IN_PAYMENT', bills: 2, rent: 23 },
      { code: 'PROCESSING', bills: 0, rent: 0 },
    ]);
    expect(month.stuck).to.deep.equal([
      { code: 'FAILED', bills: 1, rent: 71 },
      { code: 'MISSING', bills: 3, rent: 131 },
    ]);
  });

  it('CON-1 CON-4 the outcome follows from the station’s own bills, locks, pushes and latest payment results', async () => {
    const { items } = await get('/station-mappings');
    for (const [station, code, parameters] of [
      // 7/paid got 60 on July 1 and 40 on July 2. The failures of 7/failed were "closed", then "frozen".
      ['7/paid', 'PAID', { amount: '100.00', at: '2026-07-02T00:00:00.000Z' }],
      ['8/paid', 'NOT_PAID_BY_US', {}],
      ['7/partly', 'PARTIALLY_PAID', { remaining: '30.00' }],
      ['7/payable', 'READY_FOR_PAYMENT', { amount: '40.00' }],
      ['7/reserved', 'IN_PAYMENT', {}],
      ['7/active', 'IN_PAYMENT', {}],
      ['7/failed', 'PAYMENT_FAILED', { reason: 'frozen' }],
      ['7/changed', 'WAITS_FOR_VERIFICATION', { difference: '-4.00' }],
      ['7/silent', 'NOT_SENT', { month: APRIL }],
      ['8/silent', 'REFUSED', {}],
      ['7/ended', 'NOT_EXPECTED', {}],
    ] as const) {
      const { id } = items[stationsOf(items).indexOf(station)]!;
      // The newest month comes first, so the second is May.
      const { outcome, platformBill } = (await get(`/stations/${id}/months?to=${JUNE}`)).months[1]!;
      expect(outcome.code, station).to.equal(code);
      expect(outcome.parameters, station).to.include(parameters);
      expect(platformBill?.rent, station).to.equal(station === '7/silent' ? '61.00' : undefined);
    }
  });

  it('CON-2 CON-7 ranges of months and the smallest difference include their limits', async () => {
    for (const [path, stations] of [
      [`/partner-bills?monthFrom=${JUNE}`, ['7/paid']],
      [`/partner-bills?monthTo=${APRIL}`, ['8/silent', '7/silent']],
      [`/partner-bills?partnerOrgId=7&monthTo=${APRIL}`, ['7/silent']],
      [`/partner-bills?partnerOrgId=8&monthFrom=${MAY}`, ['8/paid']],
      [`/partner-bills?billYearMonth=${MAY}&monthFrom=${JUNE}`, []],
      [`/partner-bills?billYearMonth=${MAY}&monthTo=${APRIL}`, []],
      ['/partner-bills?verification=UNQUALIFIED', ['7/unqualified']],
      // 7/changed differs by -4, and the April bill of 7/silent by 9.
      ['/differences?diffAtLeast=4', ['7/changed', '7/silent']],
    ] as const)
      expect(stationsOf((await get(path)).items), path).to.deep.equal(stations);
  });

  it('CON-2 pages continue across months and partners', async () => {
    for (const path of ['/partner-bills?', '/differences?partnerOrgId=7', `/missing-stations?month=${MAY}`])
      await expectSameInPages(plane, path);
  });

  it('CON-7 COV-5 a missing station shows its expected amount and its own refused push', async () => {
    const { items } = await get(`/missing-stations?month=${MAY}`);
    expect(linesOf(items, 'householdName', 'expectedAmount')).to.deep.equal([
      'Family-7/silent 61.00',
      'Family-8/silent 70.00',
      '',
    ]);
    expect(items.map((item: Item) => item.refusedPush !== null)).to.deep.equal([false, true, false]);
    const pushes = await get('/pushes?needsAttention=true');
    expect(linesOf(pushes.items, 'partnerName', 'refusedAmount')).to.deep.equal(['Partner 8 71.00']);
  });

  it('CON-7 ACC-8 a bill shows the order that holds it, but none that has released it', async () => {
    for (const list of ['partner-bills', 'differences']) {
      const held = (await get(`/${list}`)).items.filter((item: Item) => item.heldBy !== null);
      // The May bill of 7/paid and the April bill of 7/silent have ACTIVE locks, too. That of 7/payable is released.
      expect(stationsOf(held), list).to.deep.equal(['7/active', '7/reserved', '7/paid', '7/silent']);
    }
  });

  it('CON-5 a station is found by the name that its partner has sent, and by the beginning of its number', async () => {
    expect(stationsOf((await search('Family-8/paid')).stations)).to.deep.equal(['8/paid']);
    expect(stationsOf((await search('SIL')).stations)).to.have.members(['7/silent', '8/silent']);
    // "_" must not act as the wildcard of LIKE.
    expect((await search('s_lent')).stations).to.deep.equal([]);
  });

  it('CON-4 CON-5 a payment order is found by its number, unless it was deleted', async () => {
    const { orderNo, paymentOrderId } = (await get('/locks?lockStatus=RELEASED')).items[0]!;
    expect(linesOf((await search(orderNo!.toLowerCase())).paymentOrders, 'paymentOrderId')).to.deep.equal([
      paymentOrderId,
    ]);
    await test.store.change(
      sql`UPDATE ${Orders} SET ${Orders.deleted} = 1 WHERE ${Orders.id} = ${paymentOrderId}`,
    );
    expect((await search(orderNo!)).paymentOrders).to.deep.equal([]);
  });

  it('CON-5 a name of two characters is found in a sentence; twenty stations are shown, the exact name first', async () => {
    const add = (name: string) =>
      makeMapping(test.store, '8', { household_name: name, active_from_month: '2030-01' });
    for (let at = 0; at < 19; at++) await add(`${at}李明`);
    await add('李明');
    expect(linesOf((await search('请查李明')).stations, 'householdName')).to.deep.equal(['李明']);
    expect((await search('李明')).moreStations).to.equal(false);
    await add('李明华');
    const { stations, moreStations } = await search('李明');
    expect([stations.length, stations[0]!.householdName, moreStations]).to.deep.equal([20, '李明', true]);
  });

  it('CON-5 a name in Latin letters is found whether it is typed in small, capital or wide letters', async () => {
    const names = ['Ma Xiu-Lan', 'MA XIU-LAN', 'ma xiu-lan', 'Ma Xiu-lan'];
    for (const name of names)
      await makeMapping(test.store, '8', { household_name: name, active_from_month: '2030-01' });
    for (const text of ['mA xIU-lAN', 'ｍａ　ｘｉｕ', 'XIU-LAN', '请查ma xiu-lan的租金'])
      expect(linesOf((await search(text)).stations, 'householdName'), text).to.have.members(names);
  });

  it('CON-4 our stations are found by their id or the beginning of their number, each with its own mappings', async () => {
    const { platformStationId: id } = mappings.get('8/paid')!;
    const station = {
      id,
      stationNo: `P${id}`,
      name: `Roof ${id}`,
      mappings: [{ partnerOrgId: '8', partnerStationNo: 'paid', partnerName: 'Partner 8' }],
    };
    expect(await get(`/platform-stations?search=${id}`)).to.deep.equal({ items: [station], more: false });
    // With the 16 stations of the fixture, there are more than the 20 that are shown.
    await makePropStations(test.store, 5);
    const { items, more } = await get('/platform-stations?search=P');
    expect([items.length, more]).to.deep.equal([20, true]);
    for (const item of items) expect(item.mappings.length).to.be.at.most(1);
    expect((await get('/platform-stations?search=_')).items).to.deep.equal([]);
  });

  // Each case adds a push with one bill of 5.00 for 7/paid. `acceptNo` and `state` describe this push; `counted` is
  // the sum that must contain the bill, or null for neither.
  for (const [what, place, acceptNo, state, counted] of [
    ['refused after the stored bill', Place.INVALID, 3, 'refused', 'failed'],
    ['refused in the push of the stored bill', Place.INVALID, 2, 'refused', null],
    ['locked in the push of the stored bill', Place.LOCKED, 2, 'refused', null],
    ['failed in a completed push', Place.DIFF_FAILED, 2, 'completed', 'failed'],
    ['failed and replaced', Place.DIFF_FAILED, 1, 'completed', null],
    ['waiting in an open push', Place.DIFF_PENDING, 2, 'open', 'underWay'],
    ['finished in an open push', Place.CURRENT, 2, 'open', null],
  ] as const)
    it(`CON-6 CON-9 MON-1 unfinished bills ${counted === null ? 'leave out' : 'include'} a bill that is ${what}`, () =>
      withRollback(test.store, async (tx) => {
        const push = { push_id: await makeRefusedPush(tx, '7', 'paid', 5) } satisfies Columns<typeof Pushes>;
        await changeRow(tx, Pushes, push, {
          accept_no: acceptNo,
          refused_count: state === 'refused' ? 1 : 0,
        });
        await changeRow(tx, Places, push, { place });
        if (state === 'open') await insertRow(tx, OpenPushes, push);
        if (state === 'completed')
          await insertRow(tx, PushCompletions, {
            ...push,
            completion_no: 1,
            state: 'COMPLETE_WITH_EXCEPTIONS',
            row_count: 1,
            amount: 5,
            exception_count: 1,
            exception_amount: 5,
            completed_at: '2026-07-01',
          });
        const bills = await readUnfinishedBills(tx, MAY);
        for (const kind of ['failed', 'underWay'] as const)
          expect(bills[kind].get('7'), kind).to.deep.equal(kind === counted ? share(1, 5) : undefined);
      }));

  it('CON-6 CON-9 refused bills count once for each station, in their own month, until a bill is under way', () =>
    withRollback(test.store, async (tx) => {
      // Only the other partner has a bill of this station number.
      const refuse = async () =>
        ({ push_id: await makeRefusedPush(tx, '8', 'payable', 5) }) satisfies Columns<typeof PushedRows>;
      const failed = async () => (await readUnfinishedBills(tx, MAY)).failed.get('8');
      await changeRow(tx, PushedRows, await refuse(), { bill_year_month: JUNE });
      expect(await failed()).to.deep.equal(share(1, 71));
      await refuse();
      await refuse();
      expect(await failed()).to.deep.equal(share(2, 76));
      await changeRow(tx, Places, await refuse(), { place: Place.STATION_PENDING });
      expect(await failed()).to.deep.equal(share(1, 71));
    }));

  it('CON-1 of a roof that two partners share, each sees its own bills and differences, but the locks of both', () =>
    withRollback(test.store, async (tx) => {
      const { platformStationId } = mappings.get('7/silent')!;
      const recordsOf = (partnerOrgId: string) =>
        readStationMonths(
          tx,
          { partnerOrgId, platformStationId, partnerStationNo: 'paid', stationId: '0' } as ShownStation,
          [APRIL, MAY],
        );
      const ofOther = await recordsOf('8');
      expect(ofOther).to.deep.include({ platformBills: [], differences: [], payments: [], lastMonth: MAY });
      // The lock of partner 7 on the April bill.
      expect(ofOther.locks).to.have.length(1);
      expect((await recordsOf('7')).lastMonth).to.equal(JUNE);
      await changeRow(tx, PlatformAccounts, { small_station_id: platformStationId }, { del_flag: 1 });
      expect((await recordsOf('7')).platformBills).to.deep.equal([]);
    }));

  it('CON-1 the pushes of a month are in the order of acceptance, and within a push the accepted row is first', () =>
    // The rent identifies each row: 1 (refused) and 3 (accepted) are in the newer push, 2 is in the older one.
    withRollback(test.store, async (tx) => {
      const push = { push_id: await makeRefusedPush(tx, '7', 'new', 1) } satisfies Columns<typeof Pushes>;
      await changeRow(tx, Pushes, push, { accept_no: 3 });
      await makeRefusedPush(tx, '7', 'new', 2);
      await insertRow(tx, PushedRows, {
        ...push,
        row_no: 2,
        receipt_index: 1,
        accepted: 1,
        content_hash: '0'.repeat(64),
        partner_station_no: 'new',
        bill_year_month: MAY,
      });
      await insertRow(tx, Places, { ...push, row_no: 2, place: Place.CURRENT, rent: 3 });
      const station = { ...mappings.get('7/new'), partnerOrgId: '7', stationId: '0' } as ShownStation;
      expect(linesOf((await readStationMonths(tx, station, [MAY])).pushes, 'rent')).to.deep.equal([
        '3.00',
        '1.00',
        '2.00',
      ]);
    }));

  it('CON-1 payments and failed payments belong only to the month of their bill', async () => {
    const { stationId } = (await search('Family-7/paid')).stations[0]!;
    const [june, may] = (await get(`/stations/${stationId}/months?to=${JUNE}`)).months;
    // The payment for June has failed once, and May was paid in two parts.
    expect([june, may].map((month) => [month!.payments.length, month!.failedPayments.length])).to.deep.equal([
      [0, 1],
      [2, 0],
    ]);
  });

  it('CON-5 the name in a mapping replaces the pushed one, and is found in a sentence if it has up to 12 characters', () =>
    withRollback(test.store, async (tx) => {
      const name = '阿卜杜热合曼·买买提艾力';
      const found = async (text: string) =>
        linesOf((await searchStations(tx, searchTerms(text), 20)).stations, 'partnerOrgId', 'lastMonth');
      expect([await found('8/paid'), await found('7/paid')]).to.deep.equal([[`8 ${MAY}`], [`7 ${JUNE}`]]);
      await changeRow(
        tx,
        Mappings,
        { partner_org_id: 8, partner_station_no: 'paid' },
        { household_name: name },
      );
      expect(await found('8/paid')).to.deep.equal([]);
      expect(await found(`请问${name}的租金`)).to.deep.equal([`8 ${MAY}`]);
    }));

  it('CON-5 a whole number comes before longer ones, and more stations with the same beginning are indicated', () =>
    withRollback(test.store, async (tx) => {
      for (const number of ['ZZ-10', 'zz-1']) await makeMapping(tx, '8', { partner_station_no: number });
      const find = (text: string) => searchStations(tx, searchTerms(text), 1);
      for (const dash of '\u2010\u2015\u2212')
        expect(stationsOf((await find(`zz${dash}1`)).stations)).to.deep.equal(['8/zz-1']);
      expect((await find('zz')).moreStations).to.equal(true);
      // Only words of up to 19 digits are taken as ids.
      expect(searchTerms(`${'9'.repeat(20)} ${'8'.repeat(19)} "１" 2a`).ids).to.deep.equal([
        '8'.repeat(19),
        '1',
      ]);
    }));

  it('CON-5 CON-41 the search for partners ignores capitals, takes "_" literally, and is combined with filter and page', async () => {
    for (const [query, ids] of [
      [{ search: 'PARTNER' }, ['7', '8']],
      [{ search: 'p_rtner' }, []],
      [{ search: 'org', paused: true }, []],
      [{ search: 'org', afterId: '7' }, ['8']],
    ] as const) {
      const given = { paused: null, afterId: null, limit: 9, ...query };
      expect((await listPartners(test.store, given, given)).map((one) => one.partnerOrgId)).to.deep.equal(
        ids,
      );
    }
  });

  describe('each field of a station’s month and of the overview', () => {
    const OCTOBER = '2026-10';
    const station = { partner: {}, mapping: {}, account: {} };
    const day = (number: number) => `2020-01-0${number}T00:00:00.000Z`;
    const readMonths = (db: Db, to = OCTOBER) =>
      callRoute(routeOn(db, showStationMonths), {
        params: { stationId: '1' },
        query: { to },
        language: 'zh',
      });
    const pauseComparison = async (db: Db) => {
      await insertRow(db, StageControls, { stage: 'bill-station', paused: 0, updated_by: 'Wu' });
      await insertRow(db, StageControls, {
        stage: 'income-diff',
        paused: 1,
        updated_by: 'Lin',
        paused_by: 'Lin',
        paused_since: EARLIER,
      });
    };

    it('CON-1 CON-4 a month shows each of its records, and the month before shows none of them', () => {
      const order = { paymentOrderId: '1', orderNo: 'PO1' };
      const october = {
        month: OCTOBER,
        householdName: 'Wang',
        paymentBasis: 'RENT',
        transferred: '3.00',
        undecided: null,
        settlements: [],
        expected: true,
        pushes: [
          {
            pushId: '1',
            pushNo: '1',
            rowNo: 1,
            acceptedAt: day(1),
            receipt: 'REFUSED',
            rent: '10.00',
            place: 'INVALID',
            reason: 'INVALID_FIELD',
            pointer: '/x',
            message: '有误',
            isCurrent: false,
          },
        ],
        lock: {
          ...order,
          status: 'RESERVED',
          orderBillId: '1',
          sessionId: '1',
          orderCreatorUserId: 'Lin',
          since: day(3),
        },
        payments: [
          {
            ...order,
            eventId: 'E1',
            amount: '3.00',
            paidTime: day(4),
            paymentOrderVersionId: '1',
            orderBillId: '1',
            reversedEventId: null,
            payeeId: null,
          },
        ],
        earlierPayments: [],
        failedPayments: [
          {
            ...order,
            eventId: 'E1',
            orderBillId: '1',
            reason: 'closed',
            failedTime: day(1),
            isLast: false,
            isReturn: false,
          },
        ],
        partnerBill: {
          id: '1',
          settlementAmount: '60.00',
          rent: '50.00',
          preRent: '1.00',
          freezeAmount: '2.00',
          deductionAmount: '4.00',
          paymentBasis: 'RENT',
          pushId: '9',
          acceptNo: '5',
        },
        proposalCheck: null,
        proposalApproval: null,
        platformBill: {
          id: '6',
          plan: null,
          settlementAmount: null,
          rent: '20.00',
          preRent: null,
          freezeAmount: null,
          deductionAmount: null,
        },
        difference: { id: '7', status: 'MISMATCHED', diffRent: '30.00' },
        verification: { status: 'UNQUALIFIED', reason: 'too high' },
        payable: { status: 'PAYABLE', paidAmount: '3.00', currentPayable: '8.00' },
        notes: [{ id: '8', text: 'note', author: 'Lin', createTime: day(5) }],
        // The bill is rejected, so our rent counts.
        passbook: {
          householdName: null,
          opening: '0.00',
          rent: '20.00',
          deduction: '0.00',
          frozen: '0.00',
          partnerReason: null,
          ourAmount: null,
          billedDays: null,
          dueMonth: OCTOBER,
          entries: [
            {
              kind: 'NOT_PROPOSED',
              amount: '20.00',
              billMonth: null,
              obstacles: [],
              payeeName: null,
              sent: null,
            },
          ],
        },
        state: 'BEING_PAID',
        obstacles: ['LOCKED_BY_ORDER'],
        outcome: {
          code: 'IN_PAYMENT',
          actor: 'NOBODY',
          // The rent of 50, less 2 frozen, 4 deducted and 3 paid.
          parameters: { ...order, orderCreatorUserId: 'Lin', at: day(3), amount: '41.00' },
        },
      };
      const september = {
        ...Object.fromEntries(
          Object.entries(october).map(([name, value]) => [name, Array.isArray(value) ? [] : null]),
        ),
        month: '2026-09',
        householdName: 'Wang',
        paymentBasis: 'RENT',
        transferred: '0.00',
        undecided: null,
        expected: false,
        outcome: { code: 'NOT_EXPECTED', actor: 'NOBODY', parameters: {} },
      };
      return expectCases(
        test.store,
        {
          ...station,
          mapping: { active_from_month: OCTOBER },
          bill: {
            settlement_amount: 60,
            rent: 50,
            pre_rent: 1,
            freeze_amount: 2,
            deduction_amount: 4,
            push_id: 9,
            partner_query_status: 'UNQUALIFIED',
            unqualified_reason: 'too high',
            payment_status: 'PAYABLE',
            paid_amount: 3,
            current_payable: 8,
          },
          ownAccount: {},
          ownBill: { id: 6 },
          difference: { id: 7, status: 'MISMATCHED', diff_rent: 30 },
          push: {},
          sent: { accepted: 0, pointer: '/x', message: 'wrong', message_zh: '有误' },
          place: { place: Place.INVALID, reason: 'INVALID_FIELD' },
          order: {},
          lock: { create_time: '2020-01-03' },
          payment: { paid_time: '2020-01-04', create_time: LATER },
          failure: {},
          note: { id: 8, create_time: '2020-01-05' },
        },
        async (db) => (await readMonths(db)).months.slice(0, 2),
        [[{}, [october, september]]],
      );
    });

    it('CON-1 the outcome knows pauses and incomplete mappings, and only the row of the stored bill is current', () =>
      expectCases(
        test.store,
        { ...station, bill: {}, push: {}, sent: {}, place: {} },
        async (db) => {
          await pauseComparison(db);
          const [{ outcome, pushes, verification }] = (await readMonths(db)).months;
          expect(verification.status).to.equal('NOT_VERIFIED');
          return [outcome.code, pushes[0].isCurrent, outcome.parameters.partnerName ?? null];
        },
        [
          [{ bill: { push_row_no: 2 } }, ['WAITS_FOR_VERIFICATION', false, null]],
          [{ mapping: { platform_station_id: null } }, ['MAPPING_INCOMPLETE', true, 'Sun']],
          [{ place: { place: Place.STATION_PENDING } }, ['PROCESSING', true, null]],
          [
            { place: { place: Place.STATION_PENDING }, partner: { paused: 1 } },
            ['PROCESSING_PAUSED', true, null],
          ],
          [{ place: { place: Place.DIFF_PENDING } }, ['PROCESSING_PAUSED', true, null]],
        ],
      ));

    it('CON-1 CON-12 without any bill, the months end with the current month of Shanghai, which is not due yet', () =>
      expectCases(
        test.store,
        station,
        async (db) => {
          const { asOf, months } = await withProcessClock(Date.parse('2026-01-31T17:30Z') - Date.now(), () =>
            callRoute(routeOn(db, showStationMonths), { params: { stationId: '1' } }),
          );
          return [asOf.slice(0, 13), months[0].month, months[0].outcome.code, months[1].outcome.code];
        },
        [[{}, ['2026-01-31T17', '2026-02', 'NOT_DUE_YET', 'NOT_SENT']]],
      ));

    it('CON-6 CON-9 CON-4 the overview shows pauses, bills under way, and the findings of all rules', () =>
      expectCases(
        test.store,
        {
          partner: { paused: 1 },
          push: {},
          pushMonth: {},
          open: {},
          sent: {},
          place: { place: Place.DIFF_PENDING },
        },
        async (db) => {
          await pauseComparison(db);
          const result = { outcome: 'FINDINGS', findings: [], tookMs: 1, error: null } as const;
          await saveInspectionResults(db, await beginInspection(db, 'HAND', 'EVERYTHING'), [
            { ...result, code: 'A', findingCount: 2 },
            { ...result, code: 'B', findingCount: 3 },
          ]);
          const { month, partners, pausedStages, inbox } = await callRoute(routeOn(db, showToday), {
            query: { month: OCTOBER },
          });
          return {
            month,
            paused: partners[0].paused,
            underWay: partners[0].underWay,
            pausedStages,
            inbox: linesOf(inbox, 'code', 'count', 'page', 'amount'),
          };
        },
        [
          [
            {},
            {
              month: OCTOBER,
              paused: true,
              underWay: share(1, 10),
              pausedStages: [{ stage: 'income-diff', updatedBy: 'Lin', since: day(1) }],
              inbox: ['INSPECTION_FINDINGS 5 /findings'],
            },
          ],
        ],
      ));

    it('CON-9 each item that needs attention leads to a list with its month and its state', async () => {
      const { inbox } = await get(`/today?month=${MAY}`);
      expect(withAllDetails(inbox).map(({ page }) => page)).to.include.members([
        `/pushes?month=${MAY}&needsAttention=true`,
        `/bills?billYearMonth=${MAY}&comparison=MISMATCHED&verification=NOT_VERIFIED`,
        `/bills?billYearMonth=${MAY}&lostVerification=PUSHED_AGAIN`,
      ]);
    });

    it('the overview and the missing stations show the latest past month with bills by default', async () => {
      for (const path of ['/today', '/missing-stations'])
        expect((await get(path)).month, path).to.equal(JUNE);
    });
  });

  describe('each condition of the figures', () => {
    it('CON-6 a failed payment counts while its bill is payable, not held, and not paid since', async () => {
      await expectCases(
        test.store,
        { bill: { current_payable: 7 }, failure: {} },
        async (db) => {
          const { inPayment, paymentFailed } = await readLockedOrFailed(db, '2026-10');
          return [inPayment.bills, paymentFailed.bills];
        },
        [
          [{ failure: [{}, { event_id: 'E2' }] }, [0, 1]],
          [{ failure: OTHER.month }, [0, 0]],
          [{ bill: { current_payable: 0 } }, [0, 0]],
          [{ lock: {} }, [1, 0]],
          [{ lock: OTHER.month }, [0, 0]],
          [{ lock: {}, bill: { current_payable: 0 } }, [0, 0]],
          [{ lock: { lock_status: 'RELEASED' } }, [0, 1]],
          // By default, the payment is not newer than the failure. A negative amount is a reversal.
          [{ payment: {} }, [0, 1]],
          [{ payment: { create_time: LATER } }, [0, 0]],
          [{ payment: { create_time: LATER, amount: -3 } }, [0, 1]],
          [{ payment: { create_time: LATER, partner_bill_id: 2 } }, [0, 1]],
        ],
      );
    });

    it('STA-11 CON-43 for a partner that sends versions, the version decides whether a refused bill was replaced', () =>
      expectCases(
        test.store,
        {
          partner: { versioned: 1 },
          mapping: {},
          push: { refused_count: 1 },
          pushMonth: {},
          sent: { accepted: 0, refusal_reason: 'UNKNOWN_STATION', data_version: 2 },
          place: { place: Place.INVALID },
          account: {},
        },
        // Whether the overview counts the bill, and whether its station does.
        async (db) => [
          (await readUnfinishedBills(db, '2026-10')).failed.size,
          sumWaitingBills(await listRowsWaitingForMapping(db, '1')).toPushAgain.bills,
        ],
        [
          [{ bill: { data_version: 1, accept_no: 6 } }, [1, 1]],
          [{ bill: { data_version: 2, accept_no: 4 } }, [1, 1]],
          [{ bill: { data_version: 2, accept_no: 6 } }, [0, 0]],
          [{ bill: { data_version: 3, accept_no: 4 } }, [0, 0]],
          [{ bill: { accept_no: 6 }, partner: { versioned: 0 } }, [0, 0]],
          // The row was refused because it has no version.
          [
            {
              bill: { data_version: 3, accept_no: 4 },
              sent: { refusal_reason: 'INVALID_FIELD', data_version: null },
            },
            [1, 0],
          ],
        ],
      ));

    it('a pushed bill counts as failed until a later push replaces it', async () => {
      const later = { accept_no: 6 } satisfies Columns<typeof PartnerBills>;
      await expectFound(
        test.store,
        {
          push: {},
          pushMonth: {},
          open: {},
          sent: {},
          account: {},
          bill: {},
          place: { place: Place.DIFF_FAILED },
        },
        async (db) => [...(await readUnfinishedBills(db, '2026-10')).failed],
        {
          found: [
            { open: [], push: { refused_count: 1 } },
            { open: [], completion: { exception_count: 1 } },
            { bill: { ...later, ...OTHER.month } },
            { bill: later, account: OTHER.partner },
            { bill: { accept_no: 4 }, place: { place: Place.LOCKED } },
          ],
          notFound: [
            { bill: later },
            { sent: OTHER.month },
            // A refused row counts only if its push is newer than the stored bill. Here both have `acceptNo` 5.
            ...[Place.INVALID, Place.LOCKED, Place.DIFF_PENDING, Place.CURRENT].map((number) => ({
              place: { place: number },
            })),
          ],
        },
      );
    });

    it('COV-5 a missing bill is expected with our rent, or else with the last one, and shows its last refusal', async () => {
      // The first station without a bill for October. `OTHER.month` moves a row to September.
      const first = async (db: Db) =>
        (
          await listMissingStations(
            db,
            { month: '2026-10', partnerOrgId: null, stationSelection: null },
            { afterStationId: null, limit: 5 },
          )
        ).items[0]!;
      const withoutOurs = [
        { ownBill: { del_flag: 1 } },
        { ownAccount: { del_flag: 1 } },
        { ownBill: OTHER.month },
        { ownAccount: OTHER.partner },
        { ownAccount: { small_station_id: 2 } },
      ] satisfies Variant[];
      await expectCases(
        test.store,
        {
          mapping: {},
          account: { last_bill_month: '2026-09' },
          bill: OTHER.month,
          ownAccount: {},
          ownBill: {},
        },
        async (db) => (await first(db)).expectedAmount,
        [
          [{}, '20.00'],
          ...withoutOurs.map((variant): RowCase => [variant, '10.00']),
          [{ ownBill: [], bill: { bill_year_month: '2026-08' } }, null],
        ],
      );
      await expectCases(
        test.store,
        { mapping: {}, push: {}, sent: { accepted: 0 } },
        async (db) => (await first(db)).refusedPush?.pushId ?? null,
        [
          [{ sent: { bill_year_month: '2026/10' } }, '1'],
          [{ sent: [{}, OTHER.push], push: [{ accept_no: 6 }, OTHER.push] }, '1'],
          [{ sent: { accepted: 1 } }, null],
          [{ sent: OTHER.month }, null],
          [{ push: OTHER.partner }, null],
        ],
      );
    });

    it('CON-1 the latest month with bills includes the given month, and no later one', async () => {
      await expectCases(test.store, { bill: {} }, (db) => findLatestBillMonth(db, '2026-10'), [
        [{ bill: [{}, { id: 2, ...OTHER.month }, { id: 3, bill_year_month: '2026-11' }] }, '2026-10'],
      ]);
    });
  });
});
