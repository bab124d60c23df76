/**
 * Which stations are expected to send a bill for a month, and which of them are missing (COV-5).
 *
 * Each test has a new partner. `stationOf` makes bills with a rent of 100.00; a rent of -1 gets a bill refused. No
 * worker runs, so accepted bills stay unwritten unless a test inserts the account and the bill itself.
 */
import { expect } from 'chai';
import { completePush } from '../../src/actions/pushes/jobs/number-completions.ts';
import { Place } from '../../src/domain/pushes/place.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { listMissingStations } from '../../src/store/overview/missing-stations.ts';
import { EXPECTED, expectedStations } from '../../src/store/pushes/completeness.ts';
import { pick, sql } from '../../src/store/statement.ts';
import {
  type PartnerApi,
  type PartnerClient,
  startPartnerApi,
  stationOf,
} from '../support/api/partner-api.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import {
  type Mappings,
  PartnerAccounts,
  PartnerBills,
  Places,
  type PlatformAccounts,
  type PlatformBills,
} from '../support/database/tables.ts';
import { changeTasks } from '../support/engine/tasks.ts';
import {
  type Columns,
  changeRow,
  insertNumberedRow,
  insertRow,
  type MadePartner,
  makeMapping,
  makePartner,
  makePlatformAccount,
  makePlatformBill,
} from '../support/rows/factory.ts';

describe('GET /api/v1/completeness', () => {
  let database: TestStore;
  let api: PartnerApi;
  let partner: MadePartner;
  let client: PartnerClient;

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
  });

  const mapStation = (partner_station_no: string, columns: Columns<typeof Mappings> = {}) =>
    makeMapping(database.store, partner.partnerOrgId, { partner_station_no, ...columns });
  /** The answer for May 2026. Without `show`, its items are the missing stations. */
  const ask = async (query = '') => (await client.get(`/api/v1/completeness?month=2026-05${query}`)).body;
  const stationNumbersOf = (answer: { items: { partnerStationNo: string }[] }) =>
    answer.items.map((item) => item.partnerStationNo);

  it('COV-5 DEC-22 active mapped stations are expected, with or without a platform station, whatever was received', async () => {
    await mapStation('A');
    await mapStation('B', { platform_station_id: null });
    await mapStation('C', { active_from_month: '2026-06' });
    await mapStation('D', { active_to_month: '2026-04' });
    await mapStation('E', { active_from_month: '2026-05', active_to_month: '2026-05' });
    await makeMapping(database.store, (await makePartner(database.store)).partnerOrgId);
    const answer = await ask();
    expect(answer).to.deep.include({
      month: '2026-05',
      expected: { stations: 3 },
      received: { stations: 0, amount: '0.00' },
      missing: { stations: 3 },
    });
    expect(stationNumbersOf(answer)).to.deep.equal(['A', 'B', 'E']);
  });

  it('COV-5 a station has sent its bill if a row of the month was accepted, even if it is not written yet; a refused row does not count', async () => {
    for (const no of ['A', 'B', 'C', 'D']) await mapStation(no);
    await client.push({
      stations: [
        stationOf('A', ['2026-05']),
        stationOf('B', ['2026-04']),
        stationOf('C', ['2026-05'], { rent: '-1' }),
      ],
    });
    const answer = await ask();
    expect(answer).to.deep.include({
      expected: { stations: 4 },
      received: { stations: 1, amount: '100.00' },
      missing: { stations: 3 },
    });
    expect(stationNumbersOf(answer)).to.deep.equal(['B', 'C', 'D']);
    expect(stationNumbersOf(await ask('&show=received'))).to.deep.equal(['A']);
  });

  it('COV-5 it also counts as sent if its processing failed, was cancelled or ended long ago', async () => {
    await mapStation('A');
    const { pushId } = (await client.push({ stations: [stationOf('A', ['2026-05'])] })).body;
    for (const [status, place] of [
      [TaskStatus.FAILED, Place.STATION_FAILED],
      [TaskStatus.CANCELLED, Place.CANCELLED],
    ]) {
      await changeTasks(database.store, { pushId }, { status: status! });
      await database.store.change(
        sql`UPDATE ${Places} SET ${Places.place} = ${place!} WHERE ${Places.pushId} = ${pushId}`,
      );
      await database.store.transaction('test', (tx) => completePush(tx, pushId));
      expect((await ask()).received.stations).to.equal(1);
    }
    // Now the state after the station stage: the task has ended, and the bill is written.
    await changeTasks(database.store, { pushId }, { status: TaskStatus.SUCCESS });
    await database.store.change(
      sql`UPDATE ${Places} SET ${Places.place} = ${Place.DIFF_PENDING} WHERE ${Places.pushId} = ${pushId}`,
    );
    const account = await insertNumberedRow(database.store, PartnerAccounts, {
      partner_org_id: partner.partnerOrgId,
      partner_station_no: 'A',
      push_id: pushId,
      accept_no: 1,
    });
    await insertRow(database.store, PartnerBills, {
      customer_account_id: account,
      partner_org_id: partner.partnerOrgId,
      bill_year_month: '2026-05',
      rent: '123.45',
      push_id: pushId,
      push_row_no: 1,
      accept_no: 1,
      content_hash: 'x'.repeat(64),
      last_push_time: '2026-01-01',
    });
    expect((await ask()).received).to.deep.equal({ stations: 1, amount: '123.45' });
    for (const month of ['2026-04', '2026-06'])
      expect(
        stationNumbersOf((await client.get(`/api/v1/completeness?month=${month}`)).body),
        month,
      ).to.deep.equal(['A']);
    await mapStation('B');
    expect(stationNumbersOf(await ask())).to.deep.equal(['B']);
  });

  it('COV-5 ING-1 a bill of another partner for the same station number only counts for that partner', async () => {
    const other = await makePartner(database.store);
    for (const no of ['A', 'B']) {
      await mapStation(no);
      await makeMapping(database.store, other.partnerOrgId, { partner_station_no: no });
    }
    await api.as(other).push({ stations: [stationOf('A', ['2026-05'])] });
    const account = await insertNumberedRow(database.store, PartnerAccounts, {
      partner_org_id: other.partnerOrgId,
      partner_station_no: 'B',
      push_id: '1',
      accept_no: 1,
    });
    await insertRow(database.store, PartnerBills, {
      customer_account_id: account,
      partner_org_id: other.partnerOrgId,
      bill_year_month: '2026-05',
      rent: '123.45',
      push_id: '1',
      push_row_no: 1,
      accept_no: 1,
      content_hash: 'x'.repeat(64),
      last_push_time: '2026-01-01',
    });
    expect(await ask()).to.deep.include({ expected: { stations: 2 }, missing: { stations: 2 } });
    const theirs = await api.as(other).get('/api/v1/completeness?month=2026-05');
    // 100.00 pushed for A, and 123.45 written for B.
    expect(theirs.body.received).to.deep.equal({ stations: 2, amount: '223.45' });
  });

  it('COV-5 COV-6 a bill of 0.00 counts as sent', async () => {
    await mapStation('A');
    await client.push({ stations: [stationOf('A', ['2026-05'], { rent: '0.00' })] });
    expect(await ask()).to.deep.include({ received: { stations: 1, amount: '0.00' }, items: [] });
    expect((await ask('&show=received')).items[0]).to.include({ partnerStationNo: 'A', received: true });
  });

  it('COV-5 a missing station is listed with the rent of our own bill and its last refusal for the month', async () => {
    const { store } = database;
    const { partnerOrgId } = partner;
    const where = { partnerOrgId, platformStationId: (await mapStation('A')).platformStationId! };
    const accountId = await makePlatformAccount(store, where);
    for (const [month, rent] of [
      ['2026-04', 4],
      ['2026-05', 5],
      ['2026-06', 6],
    ] as const)
      await makePlatformBill(store, { ...where, accountId, month }, { rent });
    await mapStation('B');
    const pushIds: string[] = [];
    // A is refused three times. B is there because a push is stored only if one of its bills is accepted.
    for (const month of ['2026-05', '2026-05', '2026-06'])
      pushIds.push(
        (await client.push({ stations: [stationOf('A', [month], { rent: '-1' }), stationOf('B', [month])] }))
          .body.pushId,
      );
    const { items } = await listMissingStations(
      store,
      { month: '2026-05', partnerOrgId, stationSelection: null },
      { afterStationId: null, limit: 10 },
    );
    expect(
      items.map((one) => [one.partnerStationNo, one.expectedAmount, one.refusedPush?.pushId]),
    ).to.deep.equal([['A', '5.00', pushIds[1]]]);
    expect(await ask()).to.deep.include({
      expected: { stations: 2 },
      received: { stations: 1, amount: '100.00' },
    });
  });

  it('COV-6 COV-0 the received amount is the sum of the rents in its list', async () => {
    for (const no of ['A', 'B', 'C', 'D']) await mapStation(no);
    const rents = { A: '1.01', B: '20.20', D: '1.01' };
    await client.push({
      stations: Object.entries(rents).map(([no, rent]) => stationOf(no, ['2026-05'], { rent })),
    });
    const askedMs = Date.now();
    const { received, items, asOf } = await ask('&show=received');
    expect(Date.parse(asOf)).to.be.within(askedMs, Date.now());
    expect(items.map((item) => item.rent)).to.deep.equal(Object.values(rents));
    expect(received).to.deep.equal({ stations: 3, amount: '22.22' });
  });

  it('COV-6 COV-5 the counts match their lists, over all pages', async () => {
    for (let at = 0; at < 9; at++) await mapStation(`N${at}`);
    await client.push({ stations: ['N1', 'N4', 'N7'].map((no) => stationOf(no, ['2026-05'])) });
    const sums = await ask();
    for (const [show, count] of [
      ['missing', sums.missing.stations],
      ['received', sums.received.stations],
      ['all', sums.expected.stations],
    ]) {
      const seen: string[] = [];
      for (let cursor = ''; ;) {
        const page = await ask(`&show=${show}&limit=2&cursor=${cursor}`);
        seen.push(...stationNumbersOf(page));
        if (page.nextCursor === null) break;
        cursor = page.nextCursor;
      }
      expect([show, seen.length, new Set(seen).size]).to.deep.equal([show, count, count]);
    }
  });

  for (const query of [
    '',
    '?month=',
    '?month=2026-5',
    '?month=2026-05&month=2026-06',
    '?month=2026-05&show=some',
    '?month=2026-05&show=toString',
  ]) {
    it(`ING-10 ${query || 'no month'}: 400`, async () => {
      expect((await client.get(`/api/v1/completeness${query}`)).body.code).to.equal('MALFORMED_QUERY');
    });
  }

  it('COV-5 COV-6 a bill counts once while it is being written, also if it was pushed twice; a written bill gives the rent', async () => {
    const { store } = database;
    const mapping = await mapStation('A');
    const push = async () => (await client.push({ stations: [stationOf('A', ['2026-05'])] })).body.pushId;
    await changeTasks(store, { pushId: await push() }, { status: TaskStatus.RUNNING });
    expect((await ask('&show=all')).items).to.deep.equal([{ ...mapping, received: true, rent: '100.00' }]);
    await push();
    expect((await ask()).received).to.deep.equal({ stations: 1, amount: '100.00' });
    const writer = { partner_org_id: partner.partnerOrgId, push_id: '1', accept_no: 1 };
    const customer_account_id = await insertNumberedRow(store, PartnerAccounts, {
      ...writer,
      partner_station_no: 'A',
    });
    await insertRow(store, PartnerBills, {
      ...writer,
      customer_account_id,
      bill_year_month: '2026-05',
      rent: '7.00',
      push_row_no: 1,
      content_hash: 'x',
      last_push_time: '2026-01-01',
    });
    expect((await ask()).received).to.deep.equal({ stations: 1, amount: '7.00' });
  });

  it('COV-5 a bill that was refused because of a payment lock is missing', async () => {
    const mapping = await mapStation('A');
    const { pushId } = (await client.push({ stations: [stationOf('A', ['2026-04', '2026-05'])] })).body;
    await changeRow(database.store, Places, { push_id: pushId, row_no: 2 }, { place: Place.LOCKED });
    expect((await ask()).items).to.deep.equal([{ ...mapping, received: false, rent: null }]);
  });

  it('COV-5 COV-6 over all partners, an unwritten bill counts only for its own partner', async () => {
    const expected = [];
    for (const rent of ['1.00', '2.00', null]) {
      const one = await makePartner(database.store);
      await makeMapping(database.store, one.partnerOrgId, { partner_station_no: 'TWIN' });
      if (rent !== null) await api.as(one).push({ stations: [stationOf('TWIN', ['2026-05'], { rent })] });
      expected.push({ partnerOrgId: one.partnerOrgId, rent });
    }
    const found = await database.store.many(sql`${expectedStations(null, '2026-05')}
      SELECT ${pick(EXPECTED, 'partnerOrgId')}, ${EXPECTED.rent} FROM expected
         WHERE ${EXPECTED.partnerStationNo} = 'TWIN'`);
    expect(found).to.have.deep.members(expected);
  });

  it('COV-5 COV-6 the pages of missing stations continue across partners, and a refusal is shown only for its own partner', async () => {
    const { store } = database;
    // So early that the stations of other tests are not active yet.
    const month = '2005-05';
    const other = await makePartner(store);
    for (const { partnerOrgId } of [other, partner])
      for (const partner_station_no of ['B', 'A'])
        await makeMapping(store, partnerOrgId, { partner_station_no, active_from_month: month });
    const { pushId } = (
      await client.push({ stations: [stationOf('A', [month], { rent: '-1' }), stationOf('B', ['2026-05'])] })
    ).body;
    let afterStationId: string | null = null;
    // One station on each page: [partner, station number, the push in which it was refused].
    for (const expected of [
      [partner.partnerOrgId, 'A', pushId],
      [partner.partnerOrgId, 'B', undefined],
      [other.partnerOrgId, 'A', undefined],
      [other.partnerOrgId, 'B', undefined],
    ]) {
      const page = await listMissingStations(
        store,
        { month, partnerOrgId: null, stationSelection: null },
        { afterStationId, limit: 1 },
      );
      expect(
        page.items.map((one) => [one.partnerOrgId, one.partnerStationNo, one.refusedPush?.pushId]),
      ).to.deep.equal([expected]);
      afterStationId = page.nextCursor;
    }
    expect(afterStationId).to.equal(null);
  });

  it('COV-5 no rent is expected from a deleted bill or account, or from that of another partner or station', async () => {
    const { store } = database;
    const { partnerOrgId } = partner;
    const month = '2026-05';
    // One station for each case. Only the first has a valid bill of ours, with the default rent of 120.00.
    const cases: [account: Columns<typeof PlatformAccounts>, bill: Columns<typeof PlatformBills>][] = [
      [{}, {}],
      [{}, { del_flag: 1 }],
      [{ del_flag: 1 }, {}],
      [{ partner_org_id: '1' }, {}],
    ];
    for (const [at, [account, bill]] of cases.entries()) {
      const where = { partnerOrgId, platformStationId: (await mapStation(`N${at}`)).platformStationId! };
      await makePlatformBill(
        store,
        { ...where, month, accountId: await makePlatformAccount(store, where, account) },
        bill,
      );
    }
    const { items } = await listMissingStations(
      store,
      { month, partnerOrgId, stationSelection: null },
      { afterStationId: null, limit: 10 },
    );
    expect(items.map((one) => one.expectedAmount)).to.deep.equal(['120.00', null, null, null]);
  });
});
