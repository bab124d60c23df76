/**
 * Creating, changing and finding single station mappings. The same POST creates a mapping (201) or changes the given
 * fields of an existing one (200).
 *
 * Each test has a new partner, one platform station and no mapping. `requested` is a complete request that maps
 * station S-1 to this platform station from 2024-01.
 */
import { expect } from 'chai';
import { changeMappings } from '../../src/actions/stations/change-mappings.ts';
import { sql } from '../../src/store/statement.ts';
import {
  kindOf,
  lockGuards,
  partnerStationGuard,
  platformStationGuard,
} from '../../src/store/tasks/guards.ts';
import { type ControlPlane, listAudit, startControlPlane } from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import { Audits, Guards, PartnerAccounts, PartnerBills } from '../support/database/tables.ts';
import { holdRows, makeEngine, openToyStore, untilWaiting } from '../support/engine/engine.ts';
import {
  insertNumberedRow,
  insertRow,
  makeMapping,
  makePartner,
  makePlatformAccount,
  makePlatformBill,
  makePropStation,
} from '../support/rows/factory.ts';

describe('control: station mappings', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let partnerOrgId: string;
  let platformStationId: string;
  let requested: Record<string, unknown>;

  before(async () => {
    testStore = await openToyStore();
    plane = await startControlPlane({ engine: makeEngine(testStore.store).engine });
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });
  beforeEach(async () => {
    const { store } = testStore;
    for (const table of [
      'partner',
      'partner_credential',
      'prop_station',
      'station_mapping',
      'operation_audit',
    ])
      await store.change(plain(`DELETE FROM ${table}`));
    ({ partnerOrgId } = await makePartner(store));
    platformStationId = await makePropStation(store);
    requested = {
      partnerOrgId,
      partnerStationNo: 'S-1',
      partnerStationId: 'SID-1',
      platformStationId,
      projectCompanyId: '3',
      projectCompanyName: 'Sunny project',
      activeFromMonth: '2024-01',
    };
  });

  const put = (body: unknown) => plane.ask('POST', '/station-mappings', body);
  const mappings = async (query = '') => (await plane.ask('GET', `/station-mappings?${query}`)).body.items;
  const makeBill = async (partnerStationNo: string) => {
    const { store } = testStore;
    const accountId = await insertNumberedRow(store, PartnerAccounts, {
      partner_org_id: partnerOrgId,
      partner_station_no: partnerStationNo,
      push_id: '1',
      accept_no: '1',
    });
    await insertRow(store, PartnerBills, {
      customer_account_id: accountId,
      partner_org_id: partnerOrgId,
      bill_year_month: '2024-02',
      rent: '100.00',
      push_id: '1',
      push_row_no: 1,
      accept_no: '1',
      content_hash: '0'.repeat(64),
      last_push_time: '2024-03-01',
    });
  };
  const expectRefused = async (body: unknown, status: number, code: string) => {
    const before = await mappings();
    await testStore.store.change(sql`DELETE FROM ${Audits}`);
    const answer = await put(body);
    expect(answer.status, JSON.stringify(answer.body)).to.equal(status);
    expect(answer.body.code).to.equal(code);
    expect(await mappings()).to.deep.equal(before);
    expect(await listAudit(testStore.store)).to.deep.equal([]);
  };

  it('DEC-3 USR-8 CON-4 a mapping can be created with or without a platform station', async () => {
    const { status, body } = await put({ ...requested, activeToMonth: '2030-12' });
    expect(status).to.equal(201);
    expect(body).to.deep.include({ ...requested, activeToMonth: '2030-12' });
    const without = await put({ ...requested, partnerStationNo: 'S-2', platformStationId: null });
    expect(without.status).to.equal(201);
    expect(without.body.platformStationId).to.equal(null);
    const [audited] = await listAudit(testStore.store);
    expect(audited).to.include({
      actor: 'admin-token',
      action: 'STATION_MAPPING_CREATE',
      target: `${partnerOrgId}:S-1`,
      before: null,
    });
    expect(audited!.after).to.deep.include({ platformStationId, activeToMonth: '2030-12' });
  });

  it('DEC-3 DEC-23 USR-8 a missing platform station can be added, whether there are bills or not', async () => {
    await put({ ...requested, platformStationId: null });
    await makeBill('S-1');
    const { status, body } = await put({ partnerOrgId, partnerStationNo: 'S-1', platformStationId });
    expect(status).to.equal(200);
    expect(body).to.deep.include({ ...requested, platformStationId });
    const audited = (await listAudit(testStore.store)).at(-1)!;
    expect(audited.action).to.equal('STATION_MAPPING_CHANGE');
    expect([audited.before.platformStationId, audited.after.platformStationId]).to.deep.equal([
      null,
      platformStationId,
    ]);
  });

  it('DEC-23 the platform station can be changed only while there are no bills', async () => {
    const right = await makePropStation(testStore.store);
    const third = await makePropStation(testStore.store);
    await put(requested);
    const corrected = await put({ partnerOrgId, partnerStationNo: 'S-1', platformStationId: right });
    expect(corrected.body.platformStationId).to.equal(right);
    await makeBill('S-1');
    await expectRefused(
      { partnerOrgId, partnerStationNo: 'S-1', platformStationId: third },
      409,
      'MAPPING_HAS_BILLS',
    );
  });

  it('DEC-23 our own bills also prevent the change, even deleted ones; bills of another partner do not', async () => {
    const { store } = testStore;
    const right = await makePropStation(store);
    await put(requested);
    const other = await makePartner(store);
    const where = { platformStationId, month: '2026-01' };
    const theirs = await makePlatformAccount(store, { ...where, partnerOrgId: other.partnerOrgId });
    await makePlatformBill(store, { ...where, partnerOrgId: other.partnerOrgId, accountId: theirs });
    const move = { partnerOrgId, partnerStationNo: 'S-1', platformStationId: right };
    expect((await put(move)).status).to.equal(200);
    await put({ ...move, platformStationId });
    const accountId = await makePlatformAccount(store, { ...where, partnerOrgId });
    await makePlatformBill(store, { ...where, partnerOrgId, accountId }, { del_flag: 1 });
    await expectRefused(move, 409, 'MAPPING_HAS_BILLS');
  });

  it('ENG-16 DEC-23 the platform station cannot be changed while the station is being processed', async () => {
    const { store } = testStore;
    await put(requested);
    const right = await makePropStation(store);
    const where = { partnerOrgId, platformStationId, month: '2026-01' };
    const another = await testStore.openAnother();
    // Creates the guard's row. The test then acts as a worker: it holds the guard, and writes a bill while the request
    // waits.
    await lockGuards(store, [{ key: platformStationGuard(platformStationId) }]);
    const held = await holdRows(
      another,
      sql`SELECT ${Guards.fence} FROM ${Guards}
           WHERE ${Guards.kind} = ${kindOf('PLATFORM_STATION')}
             AND ${Guards.platformStationId} = ${platformStationId} FOR UPDATE`,
    );
    const answer = put({ partnerOrgId, partnerStationNo: 'S-1', platformStationId: right });
    await untilWaiting(store);
    const accountId = await makePlatformAccount(store, where);
    await makePlatformBill(store, { ...where, accountId });
    await held.release();
    expect((await answer).body.code).to.equal('MAPPING_HAS_BILLS');
  });

  it('ENG-16 ENG-17 a change locks the partner’s station, and then the old and the new platform station', async () => {
    await put(requested);
    const newId = await makePropStation(testStore.store);
    const locked = await testStore.store.transaction('test', async (tx) => {
      await changeMappings(tx, partnerOrgId, [{ partnerStationNo: 'S-1', platformStationId: newId }], 'Li');
      return [...tx.lockedGuards.keys()];
    });
    expect(locked).to.deep.equal([
      `partner:${partnerOrgId}:S-1`,
      `platform:${platformStationId}`,
      `platform:${newId}`,
    ]);
  });

  it('repeating a change has no effect and is not audited again', async () => {
    const first = await put(requested);
    await makeBill('S-1');
    const second = await put(requested);
    expect(second.status).to.equal(200);
    expect(second.body).to.deep.equal(first.body);
    expect((await put({ partnerOrgId, partnerStationNo: 'S-1' })).body).to.deep.equal(first.body);
    expect(await listAudit(testStore.store)).to.have.length(1);
  });

  it('ENG-16 a new mapping waits until no worker is processing its station', async () => {
    const guard = partnerStationGuard(partnerOrgId, 'S-1');
    await insertRow(testStore.store, Guards, {
      kind: guard.kind,
      partner_org_id: guard.partnerOrgId,
      platform_station_id: guard.platformStationId,
      partner_station_no: guard.partnerStationNo,
    });
    const another = await testStore.openAnother();
    const held = await holdRows(
      another,
      sql`SELECT ${Guards.fence} FROM ${Guards} WHERE ${Guards.partnerStationNo} = 'S-1' FOR UPDATE`,
    );
    const answer = put(requested);
    await untilWaiting(testStore.store);
    expect(await mappings()).to.deep.equal([]);
    await held.release();
    expect((await answer).status).to.equal(201);
  });

  it('DEC-23 while there are no bills, a mapping can be corrected and ended without a reason', async () => {
    await put(requested);
    const change = {
      partnerStationId: 'SID-9',
      projectCompanyId: '4',
      activeFromMonth: '2024-02',
      activeToMonth: '2030-01',
    };
    const { status, body } = await put({ ...requested, ...change });
    expect(status).to.equal(200);
    expect(body).to.include({ ...requested, ...change });
    const { action, before, after } = (await listAudit(testStore.store)).at(-1)!;
    expect([action, before.partnerStationId, after.partnerStationId]).to.deep.equal([
      'STATION_MAPPING_CHANGE',
      'SID-1',
      'SID-9',
    ]);
    await expectRefused(
      { partnerOrgId, partnerStationNo: 'S-1', activeToMonth: '2024-01' },
      400,
      'MALFORMED_BODY',
    );
  });

  it('DEC-23 two stations of one partner cannot have the same platform station', async () => {
    await put(requested);
    await expectRefused({ ...requested, partnerStationNo: 'S-2' }, 409, 'PLATFORM_STATION_TAKEN');
    await put({ ...requested, partnerStationNo: 'S-3', platformStationId: null });
    const completion = { partnerOrgId, partnerStationNo: 'S-3', platformStationId };
    await expectRefused(completion, 409, 'PLATFORM_STATION_TAKEN');
  });

  it('mappings of unknown stations and partners are refused', async () => {
    await expectRefused({ ...requested, platformStationId: '999999' }, 422, 'NO_SUCH_PLATFORM_STATION');
    await expectRefused({ ...requested, partnerOrgId: '999999' }, 404, 'NO_SUCH_PARTNER');
  });

  for (const [what, change] of Object.entries({
    'without a station number': { partnerStationNo: undefined },
    'without the fields that a new one needs': { activeFromMonth: undefined },
    'without a company, if the station has none': {
      projectCompanyId: undefined,
      projectCompanyName: undefined,
    },
    'with an invalid month': { activeFromMonth: '2024-13' },
    'with a month before all bills': { activeFromMonth: '2009-12' },
    'that end before they begin': { activeToMonth: '2023-12' },
    'with an invalid platform station id': { platformStationId: 'P-1' },
    'with an unknown field': { platformStation: '1' },
  })) {
    it(`mappings are refused ${what}`, async () => {
      await expectRefused({ ...requested, ...change }, 400, 'MALFORMED_BODY');
    });
  }

  it('mappings are found by partner, by station and by missing data', async () => {
    const { store } = testStore;
    const whole = await makeMapping(store, partnerOrgId);
    const lacking = await makeMapping(store, partnerOrgId, { platform_station_id: null });
    const other = await makePartner(store);
    const elsewhere = await makeMapping(store, other.partnerOrgId);
    const numbers = async (query: string) =>
      (await mappings(query)).map((row: { partnerStationNo: string }) => row.partnerStationNo);
    expect(await numbers('')).to.deep.equal(
      [elsewhere, lacking, whole].map(({ partnerStationNo }) => partnerStationNo),
    );
    expect(await numbers(`partnerOrgId=${other.partnerOrgId}`)).to.deep.equal([elsewhere.partnerStationNo]);
    expect(await numbers('incomplete=true')).to.deep.equal([lacking.partnerStationNo]);
    expect(await numbers(`platformStationId=${whole.platformStationId}`)).to.deep.equal([
      whole.partnerStationNo,
    ]);
    expect(
      await numbers(`partnerOrgId=${partnerOrgId}&partnerStationNo=${whole.partnerStationNo}`),
    ).to.deep.equal([whole.partnerStationNo]);
  });
});
