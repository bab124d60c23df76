import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/task-status.ts';
import { readMonth } from '../../src/monitoring/figures.ts';
import { withProcessClock } from '../support/clock.ts';
import { type ControlPlane, expectSameInPages, startControlPlane } from '../support/control-plane.ts';
import { openTestStore, type TestStore } from '../support/database.ts';
import { makeEngine, makeTask } from '../support/engine.ts';
import { type MadeMapping, makeMapping, makePropStations } from '../support/factory.ts';
import { acceptPush, bill } from '../support/stages.ts';
import { Orders, Sessions } from '../support/tables.ts';
import { expectTrueNumbers } from '../support/today.ts';
import { APRIL, JUNE, MAY, makeVariedMonth } from '../support/varied-month.ts';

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

  const get = async (path: string) => (await plane.ask('GET', path)).body;
  const search = async (text: string) => (await plane.ask('POST', '/search', { text })).body;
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

  it('CON-4 CON-6 each part and each partner has its own bills and amount', async () => {
    const today = await get(`/today?month=${MAY}`);
    expect(linesOf(today.parts, 'code', 'bills', 'amount')).to.deep.equal([
      'PAID 1 120.00',
      'IN_PAYMENT 2 23.00',
      'PAYMENT_FAILED 1 14.00',
      'PAYABLE 2 70.00',
      'NOT_VERIFIED 3 52.00',
      'UNQUALIFIED 1 18.00',
      'WITHHELD 2 50.00',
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

  it('CON-6 CON-9 bills of a push that is being processed are received, and lead to the pushes of their month', async () => {
    const month = '2026-02';
    await acceptPush(test.store, '7', [{ mapping: mappings.get('7/settled')!, bills: [bill(month)] }]);
    const { parts, partners } = await get(`/today?month=${month}`);
    expect(parts).to.deep.equal([
      { code: 'PROCESSING', ...share(1, 120), link: { list: 'pushes', filter: { month } } },
    ]);
    expect(partners[0].received).to.deep.equal(share(1, 120));
  });

  it('CON-9 each number that needs attention has its amount, and is the length of its list', async () => {
    await makeTask(test.store, 'failed', { status: TaskStatus.FAILED, retry_count: 8 });
    await test.store.change(`UPDATE ${Sessions} SET ${Sessions.status} = 'SUBMIT_FAILED' LIMIT 2`);
    const { attention } = await get(`/today?month=${MAY}`);
    expect(linesOf(attention, 'code', 'count', 'amount')).to.deep.equal([
      'PAYMENTS_FAILED 1 14.00',
      'MISSING_STATIONS 3 131.00',
      'PUSHES_WITH_EXCEPTIONS 2 71.00',
      'MAPPINGS_INCOMPLETE 1',
      'BILLS_MISMATCHED 2 7.00',
      'BILLS_NOT_VERIFIED 3 52.00',
      'VERIFICATIONS_LOST 1 16.00',
      'BILLS_UNQUALIFIED 1 18.00',
      'BILLS_PAYABLE 2 70.00',
      'BILLS_IN_PAYMENT 2 23.00',
      'SUBMITS_FAILED 2',
      'TASKS_FAILED 1',
    ]);
    await expectTrueNumbers(get, MAY);
  });

  it('MON-1 the metrics have the figures of the latest month that has ended', async () => {
    const { month } = await withProcessClock(Date.parse(`${JUNE}-15`) - Date.now(), () =>
      readMonth(test.store),
    );
    expect(month.month).to.equal(MAY);
    expect(month.received).to.deep.include.members([
      { code: 'PAYABLE', bills: 2, rent: 70 },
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
      const { id } = items[stationsOf(items).indexOf(station)];
      const [, { outcome, platformBill }] = (await get(`/stations/${id}/months?to=${JUNE}`)).months;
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
      ['/differences?diffAtLeast=4', ['7/changed', '7/silent']],
    ] as const)
      expect(stationsOf((await get(path)).items), path).to.deep.equal(stations);
  });

  it('CON-2 pages continue across months and partners', async () => {
    for (const path of ['/partner-bills?', '/differences?partnerOrgId=7', `/missing-stations?month=${MAY}`])
      await expectSameInPages(plane, path);
  });

  it('CON-7 a missing station shows its expected amount and its own refused push', async () => {
    const { items } = await get(`/missing-stations?month=${MAY}`);
    expect(linesOf(items, 'householdName', 'expectedAmount')).to.deep.equal([
      'Family-7/silent 61.00',
      'Family-8/silent 70.00',
      '',
    ]);
    expect(items.map((item: Item) => item.refusedPush !== null)).to.deep.equal([false, true, false]);
    const pushes = await get('/pushes?needsAttention=true');
    expect(linesOf(pushes.items, 'partnerName', 'refusedAmount')).to.deep.equal([
      'Partner 7 43.00',
      'Partner 8 71.00',
    ]);
  });

  it('CON-7 a bill shows the order that holds it, but none that has released it', async () => {
    for (const list of ['partner-bills', 'differences']) {
      const held = (await get(`/${list}`)).items.filter((item: Item) => item.heldBy !== null);
      expect(stationsOf(held), list).to.deep.equal(['7/active', '7/reserved', '7/paid', '7/silent']);
    }
  });

  it('CON-5 a station is found by the name that its partner has sent, and by the beginning of its number', async () => {
    expect(stationsOf((await search('Family-8/paid')).stations)).to.deep.equal(['8/paid']);
    expect(stationsOf((await search('SIL')).stations)).to.have.members(['7/silent', '8/silent']);
    expect((await search('s_lent')).stations).to.deep.equal([]);
  });

  it('CON-4 CON-5 a payment order is found by its number, unless it was deleted', async () => {
    const [{ orderNo, paymentOrderId }] = (await get('/locks?lockStatus=RELEASED')).items;
    expect(linesOf((await search(orderNo.toLowerCase())).paymentOrders, 'paymentOrderId')).to.deep.equal([
      paymentOrderId,
    ]);
    await test.store.change(`UPDATE ${Orders} SET ${Orders.deleted} = 1 WHERE ${Orders.id} = ?`, [
      paymentOrderId,
    ]);
    expect((await search(orderNo)).paymentOrders).to.deep.equal([]);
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
    expect([stations.length, stations[0].householdName, moreStations]).to.deep.equal([20, '李明', true]);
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
    await makePropStations(test.store, 5);
    const { items, more } = await get('/platform-stations?search=P');
    expect([items.length, more]).to.deep.equal([20, true]);
    for (const item of items) expect(item.mappings.length).to.be.at.most(1);
    expect((await get('/platform-stations?search=_')).items).to.deep.equal([]);
  });
});
