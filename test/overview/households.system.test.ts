/**
 * A finance clerk's questions: where is this household's rent, who has sent no bill, and where is the month's money?
 *
 * One partner has three stations with bills for `MONTHS`, each with a rent of 120.00 and a deduction of 10.00, so
 * 110.00 is payable. Only October is verified. A fourth station (`silentNo`) has sent nothing. `stationId` is the
 * first station. A station's months are listed newest first.
 *
 * The tests of the first group share these rows and depend on their order: October is submitted for payment near the
 * end, and the test of the failed payment uses that payment order.
 */

import { expect } from 'chai';
import { funnelStageNumber, Place } from '../../src/domain/pushes/place.ts';
import { AS, pick, sql } from '../../src/store/statement.ts';
import { describeStates, expectTodayMatchesLists } from '../support/checks/today.ts';
import { Mappings, Places, PushedRows, Pushes, StationSelections } from '../support/database/tables.ts';
import { withProcessClock } from '../support/engine/clock.ts';
import { insertRow, makeMapping, makePartner } from '../support/rows/factory.ts';
import {
  approvePublished,
  makePayableRoofs,
  openPayments,
  type PayableRoofs,
  type Payments,
  submitAll,
  verify,
} from '../support/worlds/payments.ts';
import { acceptPush, bill } from '../support/worlds/stages.ts';

const MONTHS = ['2026-08', '2026-09', '2026-10'];
const OCTOBER = '2026-10';

describe('control: households', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let stationId: string;
  let silentNo: string;

  before(async () => {
    world = await openPayments();
    roofs = await makePayableRoofs(world, {
      stations: 3,
      months: MONTHS,
      verified: false,
      partner: { name: '晴耕阳光' },
    });
    const { partnerOrgId } = roofs;
    silentNo = (await makeMapping(world.store, partnerOrgId)).partnerStationNo;
    await verify(
      world,
      roofs.bills.filter((one) => one.billYearMonth === OCTOBER),
    );
    await post('/snapshots', { partnerOrgId, months: MONTHS, mode: 'CREATE' });
    await world.turn('bill-snapshot', partnerOrgId);
    stationId = await idOf(roofs.mappings[0]!.partnerStationNo);
    await nameHousehold(roofs.mappings[0]!.partnerStationNo, '杨桂英');
    await nameHousehold(roofs.mappings[1]!.partnerStationNo, '欧阳小明');
  });
  after(() => world.close());

  const idOf = async (partnerStationNo: string) =>
    (
      await world.store.one(
        sql`SELECT ${pick(Mappings, 'id')} FROM ${Mappings} WHERE ${Mappings.partnerStationNo} = ${partnerStationNo}`,
      )
    ).id;
  const get = async (path: string) => {
    const { status, body, text } = await world.plane.ask('GET', path);
    expect(status, text).to.equal(200);
    return body;
  };
  const post = async (path: string, body: object) => {
    const answer = await world.plane.ask('POST', path, body);
    expect(answer.status, answer.text).to.be.within(200, 202);
    return answer.body;
  };
  const nameHousehold = (partnerStationNo: string, householdName: string) =>
    post('/station-mappings', { partnerOrgId: roofs.partnerOrgId, partnerStationNo, householdName });
  const readMonth = async (month: string, station = stationId) => {
    const { months } = await get(`/stations/${station}/months?to=${OCTOBER}`);
    return months.find((one: { month: string }) => one.month === month);
  };

  it('CON-1 CON-4 twelve months of a roof are shown, each with its outcome and the steps that led to it', async () => {
    const { station, months } = await get(`/stations/${stationId}/months?to=${OCTOBER}`);
    expect(station).to.include({ stationId, householdName: '杨桂英', partnerName: '晴耕阳光' });
    expect(months).to.have.length(12);
    expect(months[0].outcome).to.deep.equal({
      code: 'READY_FOR_PAYMENT',
      actor: 'CLERK',
      parameters: { amount: '110.00' },
    });
    expect(months[0].pushes).to.have.length(1);
    expect(months[0].pushes[0]).to.include({ receipt: 'ACCEPTED', isCurrent: true });
    expect(months[1].outcome.code).to.equal('WAITS_FOR_VERIFICATION');
    expect(months[3].outcome).to.deep.include({ code: 'NOT_SENT', actor: 'PARTNER' });
  });

  it('CON-1 a refused correction shows what the partner must change; a newer accepted bill replaces it', async () => {
    const mapping = roofs.mappings[0]!;
    const push = await world.store.one(
      sql`SELECT MAX(${Pushes.pushId}) ${AS.text('pushId')} FROM ${Pushes}
           WHERE ${Pushes.partnerOrgId} = ${roofs.partnerOrgId}`,
    );
    // Insert what a later, refused push of the same month would have left.
    const pushId = await world.store.insert(
      sql`INSERT INTO ${Pushes} (${Pushes.partnerOrgId}, ${Pushes.idempotencyKey}, ${Pushes.traceId},
              ${Pushes.acceptNo}, ${Pushes.code}, ${Pushes.expiresAt})
       SELECT ${Pushes.partnerOrgId}, 'refused', ${Pushes.traceId}, ${Pushes.acceptNo} + 1,
              'PARTIALLY_ACCEPTED', ${Pushes.expiresAt} FROM ${Pushes}
        WHERE ${Pushes.pushId} = ${push.pushId}`,
    );
    const row = { push_id: pushId, row_no: 1 };
    await insertRow(world.store, PushedRows, {
      ...row,
      receipt_index: 0,
      accepted: 0,
      refusal_reason: 'INVALID_FIELD',
      pointer: '/stations/0/bills/0/rent',
      message: 'is no amount',
      content_hash: '0'.repeat(64),
      bill_year_month: '2026-09',
      partner_station_no: mapping.partnerStationNo,
    });
    await insertRow(world.store, Places, {
      ...row,
      place: Place.INVALID,
      left_at: funnelStageNumber('valid'),
      reason: 'INVALID_FIELD',
    });
    const { outcome } = await readMonth('2026-09');
    expect(outcome).to.deep.include({ code: 'REFUSED', actor: 'PARTNER' });
    expect(outcome.parameters).to.include({ reason: 'INVALID_FIELD', message: 'is no amount', pushId });
    await acceptPush(world.store, roofs.partnerOrgId, [{ mapping, bills: [bill('2026-09')] }]);
    await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
    expect((await readMonth('2026-09')).outcome.code).to.equal('WAITS_FOR_VERIFICATION');
  });

  it('CON-6 COV-5 COV-6 expected is received plus missing, and the sum of the states, also for each partner', async () => {
    const today = await get(`/today?month=${OCTOBER}`);
    const cents = (share: { amount: string }) => Math.round(Number(share.amount) * 100);
    expect(today.expected.bills).to.equal(4);
    expect(today.missing.bills).to.equal(1);
    expect(cents(today.expected)).to.equal(cents(today.received) + cents(today.missing));
    expect(
      today.partners.find((one: { partnerOrgId: string }) => one.partnerOrgId === roofs.partnerOrgId),
    ).to.deep.include({
      partnerName: '晴耕阳光',
      expected: today.expected,
      missing: today.missing,
    });
    await expectTodayMatchesLists(get, OCTOBER);
  });

  it('COV-5 missing stations are listed by month, with the expected amount and the last month that was sent', async () => {
    const { month, items } = await get(
      `/missing-stations?month=${OCTOBER}&partnerOrgId=${roofs.partnerOrgId}`,
    );
    expect([month, items.length]).to.deep.equal([OCTOBER, 1]);
    expect(items[0]).to.include({ partnerStationNo: silentNo, lastMonth: null, partnerName: '晴耕阳光' });
    // No bill was sent for July, so all four stations are missing: two pages of two.
    const all = await get('/missing-stations?month=2026-07&limit=2');
    const rest = await get(`/missing-stations?month=2026-07&limit=2&cursor=${all.nextCursor}`);
    expect([...all.items, ...rest.items].map((one) => one.partnerStationNo)).to.deep.equal(
      [...roofs.mappings.map((one) => one.partnerStationNo), silentNo].sort(),
    );
    expect(rest.nextCursor).to.equal(null);
    expect(all.items[0]).to.include({ lastMonth: OCTOBER, expectedAmount: '120.00' });
  });

  it('CON-5 CON-4 households are found by name, by part of it or in a sentence; stations and pushes by number', async () => {
    const numbers = roofs.mappings[0]!;
    const found = async (text: string) => (await post('/search', { text })).stations;
    for (const text of ['杨桂英', '杨桂', '桂英', '请问杨桂英9月的租金', ' 杨桂英 9月']) {
      const [first] = await found(text);
      expect(first, text).to.include({ stationId, matchedBy: 'HOUSEHOLD_NAME', householdName: '杨桂英' });
    }
    const { platformStationId, partnerStationNo, partnerStationId } = numbers;
    for (const [text, matchedBy] of [
      [partnerStationNo, 'PARTNER_STATION_NO'],
      [partnerStationNo.toLowerCase(), 'PARTNER_STATION_NO'],
      [partnerStationId, 'PARTNER_STATION_ID'],
      [`P${platformStationId}`, 'PLATFORM_STATION_NO'],
      [platformStationId!, 'PLATFORM_STATION_ID'],
    ] as const)
      expect((await found(text))[0], text).to.include({ stationId, matchedBy });
    const { items } = await get('/pushes?limit=1');
    for (const text of [items[0].pushId, items[0].traceId])
      expect(
        (await post('/search', { text })).pushes.map((one: { pushId: string }) => one.pushId),
      ).to.include(items[0].pushId);
    // Chinese keyboards write wide letters, and some programs turn hyphens into dashes.
    const wide = partnerStationNo.replace(/[A-Za-z0-9]/g, (one) =>
      String.fromCharCode(one.charCodeAt(0) + 0xfee0),
    );
    for (const text of [wide, partnerStationNo.replaceAll('-', '－'), partnerStationNo.replaceAll('-', '–')])
      expect((await found(text))[0], text).to.include({ stationId, matchedBy: 'PARTNER_STATION_NO' });
    expect(await found('%')).to.deep.equal([]);
    expect((await world.plane.ask('POST', '/search', { text: ' ' })).status).to.equal(400);
  });

  it('CON-5 a partner is found by a part of its name, by its code or by its id', async () => {
    const { partnerOrgId } = roofs;
    const { orgCode } = await get(`/partners/${partnerOrgId}`);
    for (const text of [
      '晴耕',
      '晴耕阳光 10月',
      orgCode.toLowerCase(),
      orgCode.replace('ORG', 'ＯＲＧ'),
      '耕阳',
      partnerOrgId,
    ]) {
      const { partners } = await post('/search', { text });
      expect(partners, text).to.deep.include({ partnerOrgId, orgCode, name: '晴耕阳光' });
    }
    // One character is part of too many names.
    expect((await post('/search', { text: '光' })).partners).to.deep.equal([]);
    expect((await post('/search', { text: '%%' })).partners).to.deep.equal([]);
  });

  it('CON-4 a note on a month of a station, or on its difference, is shown in every list', async () => {
    const text = 'called on 3 November, correction follows';
    const [difference] = (await get(`/differences?billYearMonth=${OCTOBER}`)).items;
    await post('/notes', { differenceId: difference.id, text });
    await post('/notes', { stationId: difference.stationId, billYearMonth: OCTOBER, text: 'and again' });
    for (const list of ['differences', 'partner-bills', 'platform-bills']) {
      const { items } = await get(
        `/${list}?billYearMonth=${OCTOBER}&platformStationId=${difference.platformStationId}`,
      );
      expect(items[0].noteCount, list).to.equal(2);
      expect(items[0].lastNote, list).to.include({ text: 'and again', author: 'admin-token' });
    }
    expect(
      (await readMonth(OCTOBER, difference.stationId)).notes.map((one: { text: string }) => one.text),
    ).to.deep.equal(['and again', text]);
    expect((await world.plane.ask('POST', '/notes', { differenceId: '999999', text })).status).to.equal(404);
    const { items: all } = await get('/differences');
    expect(
      all.filter((one: { noteCount: number }) => one.noteCount > 0),
      'no other month or station',
    ).to.have.length(1);
  });

  it('CON-4 a station’s month shows only its own notes', async () => {
    const silentId = await idOf(silentNo);
    await post('/notes', { stationId: silentId, billYearMonth: '2026-01', text: 'first' });
    await post('/notes', { stationId: silentId, billYearMonth: '2026-02', text: 'other month' });
    await post('/notes', { stationId, billYearMonth: '2026-01', text: 'other station' });
    const textsOf = async (month: string, id: string) =>
      (await readMonth(month, id)).notes.map((note: { text: string }) => note.text);
    expect(await textsOf('2026-01', silentId)).to.deep.equal(['first']);
    expect(await textsOf('2026-02', silentId)).to.deep.equal(['other month']);
    expect(await textsOf('2026-01', stationId)).to.deep.equal(['other station']);
  });

  it('CON-11 CON-4 pasted station numbers filter every list of bills, and unknown numbers are named', async () => {
    const [first, second] = roofs.mappings;
    // People type numbers in small letters, too.
    const text = `${first!.partnerStationNo.toLowerCase()}\r\nP${second!.platformStationId}\r\nNOBODY-7`;
    const selection = await post('/station-selections', { text });
    expect(selection).to.deep.include({ numbers: 3, stations: 2, unknown: ['NOBODY-7'] });
    const filter = `stationSelection=${selection.stationSelection}`;
    const wanted = [first!.partnerStationNo, second!.partnerStationNo].sort();
    for (const list of ['differences', 'partner-bills', 'platform-bills', 'snapshots', 'station-mappings']) {
      const { items } = await get(`/${list}?${filter}`);
      expect(
        [...new Set(items.map((one: { partnerStationNo: string }) => one.partnerStationNo))].sort(),
        list,
      ).to.deep.equal(wanted);
    }
    expect((await get(`/missing-stations?month=2026-07&${filter}`)).items).to.have.length(2);
    expect((await world.plane.ask('GET', '/differences?stationSelection=999999')).status).to.equal(404);
    expect(await get(`/station-selections/${selection.stationSelection}`)).to.deep.equal(selection);
  });

  it('RET-1 the next selection removes old ones, but not while the clocks of database and process differ', async () => {
    // Selections are kept for 90 days. A difference of six minutes between the clocks stops the removal.
    const select = async () =>
      (await post('/station-selections', { text: 'NOBODY-8' })).stationSelection as string;
    const old = await select();
    await world.store.change(
      sql`UPDATE ${StationSelections} SET ${StationSelections.createTime} = NOW(3) - INTERVAL 89 DAY`,
    );
    await select();
    const statusOfOld = async () => (await world.plane.ask('GET', `/station-selections/${old}`)).status;
    await world.store.change(
      sql`UPDATE ${StationSelections} SET ${StationSelections.createTime} = NOW(3) - INTERVAL 91 DAY
           WHERE ${StationSelections.id} = ${old}`,
    );
    await withProcessClock(-6 * 60_000, select);
    expect(await statusOfOld()).to.equal(200);
    await select();
    expect(await statusOfOld()).to.equal(404);
  });

  it('CON-4 a push is shown as its partner sees it, with names and instructions for its rows', async () => {
    const [push] = (await get(`/pushes?partnerOrgId=${roofs.partnerOrgId}&month=2026-08`)).items;
    const shown = await get(`/pushes/${push.pushId}`);
    expect(shown).to.include({ partnerName: '晴耕阳光', state: 'COMPLETE', pushId: push.pushId });
    const { items } = await get(`/pushes/${push.pushId}/bills?limit=200`);
    expect(items).to.have.length(9);
    expect(items.find((one: { stationId: string }) => one.stationId === stationId)).to.deep.include({
      householdName: '杨桂英',
      remedy: { code: 'NONE', actor: 'NOBODY' },
    });
    expect((await get(`/pushes/${push.pushId}/bills?needsAttention=true`)).items).to.deep.equal([]);
    expect((await get('/pushes?month=2020-01')).items).to.deep.equal([]);
    expect((await world.plane.ask('GET', '/pushes/999999')).status).to.equal(404);
  });

  it('CON-1 ACC-8 CON-4 for a bill in an order, the page shows the order, the time, and that the bill cannot be pushed again', async () => {
    const submit = await submitAll(world, { partnerOrgId: roofs.partnerOrgId, months: [OCTOBER] });
    await world.drain(roofs.partnerOrgId);
    const { outcome, lock } = await readMonth(OCTOBER);
    expect(outcome).to.deep.include({ code: 'IN_PAYMENT', actor: 'NOBODY' });
    expect(lock).to.deep.include({ paymentOrderId: submit.orderId, orderCreatorUserId: 'admin-token' });
    const [held] = (await get(`/locks?partnerOrgId=${roofs.partnerOrgId}`)).items;
    expect(held).to.include({ orderNo: lock.orderNo, partnerName: '晴耕阳光' });
    const today = await get(`/today?month=${OCTOBER}`);
    expect(describeStates(today).filter((one) => one.includes('PA'))).to.deep.equal(['BEING_PAID 3 330.00']);
  });

  it('CON-1 CON-4 a failed payment shows its time, its reason and who must act, even while the order still holds the bill', async () => {
    const { lock } = await readMonth(OCTOBER);
    const order = `/payment-orders/${lock.paymentOrderId}`;
    const { paymentOrderVersionId, items } = await get(`${order}/bills`);
    await approvePublished(world, { orderId: lock.paymentOrderId, versionId: paymentOrderVersionId });
    const { orderBillId } = items.find((one: { stationId: string }) => one.stationId === stationId);
    const failure = { reason: '账户已注销', failedTime: '2026-11-12T02:30:00.000Z' };
    await post(`${order}/payment-results`, {
      paymentOrderVersionId,
      results: [{ eventId: 'bank-1', outcome: 'FAILED', orderBillId, ...failure }],
    });
    const expected = {
      code: 'PAYMENT_FAILED',
      actor: 'CLERK',
      parameters: {
        at: failure.failedTime,
        reason: failure.reason,
        amount: '110.00',
        orderNo: lock.orderNo,
        paymentOrderId: lock.paymentOrderId,
      },
    };
    expect((await readMonth(OCTOBER)).outcome).to.deep.equal(expected);
    await world.drain(roofs.partnerOrgId);
    const released = await readMonth(OCTOBER);
    expect(released.lock).to.equal(null);
    expect(released.outcome).to.deep.equal(expected);
    const bill = (await get(`${order}/bills`)).items.find(
      (one: { stationId: string }) => one.stationId === stationId,
    );
    expect(bill.failureReason).to.equal(failure.reason);
  });

  it('a partner without stations is listed, and nothing is expected from it', async () => {
    const { partnerOrgId } = await makePartner(world.store);
    const { partners } = await get(`/today?month=${OCTOBER}`);
    expect(
      partners.find((one: { partnerOrgId: string }) => one.partnerOrgId === partnerOrgId).expected,
    ).to.deep.equal({
      bills: 0,
      amount: '0.00',
    });
  });
});

describe('control: the months that are shown of a household', () => {
  let world: Payments;
  let stationId: string;

  before(async () => {
    world = await openPayments();
    await makePayableRoofs(world, { stations: 1, months: ['2026-01'], verified: false });
    stationId = (await world.store.one(sql`SELECT ${pick(Mappings, 'id')} FROM ${Mappings}`)).id;
  });
  after(() => world.close());

  const lastMonthOf = async (query = '') => {
    const { status, body, text } = await world.plane.ask('GET', `/stations/${stationId}/months${query}`);
    expect(status, text).to.equal(200);
    return body.months[0].month;
  };

  it('CON-1 the months end two months after the latest bill, and not after the current month', async () => {
    expect(await lastMonthOf()).to.equal('2026-03');
    expect(await withProcessClock(Date.parse('2026-02-15') - Date.now(), lastMonthOf)).to.equal('2026-02');
  });

  it('CON-1 a month that is asked for is among the twelve', async () => {
    // The default is 2025-04 to 2026-03. A month outside this range becomes the last month shown.
    expect(await lastMonthOf('?including=2025-04')).to.equal('2026-03');
    expect(await lastMonthOf('?including=2025-03')).to.equal('2025-03');
    expect(await lastMonthOf('?including=2026-04')).to.equal('2026-04');
  });
});
