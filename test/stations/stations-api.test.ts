/** Our stations and project companies through the operators' API, from an empty database. */

import { expect } from 'chai';
import { OwnerChange } from '../../src/store/entities/station-history.ts';
import { Migration20261226Stations } from '../../src/store/migrations/20261226-stations.ts';
import { insertInto, sql } from '../../src/store/statement.ts';
import { type ControlPlane, listAudit, startControlPlane } from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import { PartnerAccounts, PlatformAccounts } from '../support/database/tables.ts';
import { makeEngine, openToyStore } from '../support/engine/engine.ts';
import { insertRow, makeMapping, makePropStation } from '../support/rows/factory.ts';
import { givePayees } from '../support/rows/payees.ts';

describe('stations: API', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let partnerOrgId: string;

  before(async () => {
    testStore = await openToyStore();
    plane = await startControlPlane({ engine: makeEngine(testStore.store).engine });
    ({ partnerOrgId } = await must('POST', '/partners', { orgCode: 'FIRST', name: 'First partner' }));
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });

  async function must(method: 'GET' | 'POST' | 'PUT', path: string, body?: object) {
    const answer = await plane.ask(method, path, body);
    expect(answer.status, answer.text).to.be.below(300);
    return answer.body;
  }
  const refusal = async (method: 'POST' | 'PUT', path: string, body: object) => {
    const answer = await plane.ask(method, path, body);
    return [answer.status, answer.body.code];
  };
  const create = (platformStationNo: string, fields = {}) =>
    must('POST', '/own-stations', { platformStationNo, ...fields });
  const map = (platformStationNo: string, fields = {}) =>
    must('POST', '/station-mappings', {
      partnerOrgId,
      partnerStationNo: `X-${platformStationNo}`,
      platformStationNo,
      activeFromMonth: '2026-01',
      ...fields,
    });
  const mappingsOf = async (stationId: string) =>
    (await must('GET', `/station-mappings?platformStationId=${stationId}`)).items;
  const billOf = (station: object) => ({
    partnerOrgId,
    bills: [{ ...station, billYearMonth: '2026-03', rent: '10.00' }],
  });

  it('STN-1 a station is created, changed and found by its number or household, and each change is audited', async () => {
    const { platformStationId: id } = await create('ＰＳ－１', {
      householdName: '杨桂英',
      projectCompanyName: '齐河公司',
    });
    const changed = await must('PUT', `/own-stations/${id}`, { householdName: '杨桂兰', reason: 'Misspelt' });
    expect(changed).to.include({
      platformStationNo: 'PS-1',
      householdName: '杨桂兰',
      projectCompanyName: '齐河公司',
    });
    await must('PUT', `/own-stations/${id}`, { householdName: '杨桂兰', projectCompanyName: '齐河公司' });
    for (const text of ['ps-1', '桂兰', id])
      expect((await must('POST', '/own-station-searches', { text })).items).to.deep.equal([changed]);
    expect((await must('GET', '/own-stations?search=ps-1')).items).to.deep.equal([changed]);
    expect((await must('GET', '/own-stations?search=%25')).items).to.deep.equal([]);
    const audited = (await listAudit(testStore.store)).filter(({ target }) => target === id);
    expect(audited.map(({ action, reason }) => [action, reason])).to.deep.equal([
      ['PLATFORM_STATION_CREATE', null],
      ['PLATFORM_STATION_CHANGE', 'Misspelt'],
    ]);
    expect(await refusal('PUT', '/own-stations/999', {})).to.deep.equal([404, 'NO_SUCH_PLATFORM_STATION']);
    expect(await refusal('PUT', `/own-stations/${id}`, { projectCompanyId: '999' })).to.deep.equal([
      422,
      'NO_SUCH_COMPANY',
    ]);
  });

  it('STN-1 of simultaneous requests for one number exactly one creates the station, and their new company is created once', async () => {
    const post = (platformStationNo: string) =>
      plane.ask('POST', '/own-stations', { platformStationNo, projectCompanyName: 'Race' });
    const answers = await Promise.all(['RACE', 'RACE', 'RACE', 'RACE', 'RACE-2'].map(post));
    expect(answers.map(({ status, body }) => body.code ?? status)).to.have.members([
      201,
      201,
      ...Array(3).fill(200),
    ]);
    expect(
      (await must('GET', '/project-companies?search=race')).items.map(
        ({ stationCount }: { stationCount: number }) => stationCount,
      ),
    ).to.deep.equal([2]);
  });

  it('STN-2 IDS-1 generated ids are far from given ones, and skip an id that was given in their range', async () => {
    const first = BigInt((await create('ID-1')).platformStationId);
    await create('ID-2', { platformStationId: '0031' });
    await create('ID-3', { platformStationId: String(first + 1n) });
    await create('ID-4', { platformStationId: '18446744073709551615' });
    expect(BigInt((await create('ID-5')).platformStationId)).to.equal(first + 2n);
    expect(Number(first)).to.be.within(8e15, Number.MAX_SAFE_INTEGER);
    expect(
      await refusal('POST', '/own-stations', { platformStationNo: 'ID-6', platformStationId: '31' }),
    ).to.deep.equal([409, 'STATION_ID_TAKEN']);
  });

  it('STN-3 a mapping gets the company of its station unless it names one, and a renamed company shows everywhere', async () => {
    const station = await create('CO-1', { projectCompanyName: 'Default' });
    await create('CO-2', { projectCompanyId: station.projectCompanyId });
    expect(await map('CO-1')).to.include({
      projectCompanyId: station.projectCompanyId,
      partnerStationId: '',
    });
    const other = await map('CO-2', { projectCompanyName: 'Other' });
    expect(other.projectCompanyId).not.to.equal(station.projectCompanyId);

    const path = `/project-companies/${station.projectCompanyId}`;
    expect(await refusal('PUT', path, { projectCompanyName: 'Other' })).to.deep.equal([
      409,
      'COMPANY_EXISTS',
    ]);
    expect(await refusal('POST', '/project-companies', { projectCompanyName: 'Other' })).to.deep.equal([
      409,
      'COMPANY_EXISTS',
    ]);
    const same = { projectCompanyId: other.projectCompanyId, projectCompanyName: 'Other' };
    expect(await must('POST', '/project-companies', same)).to.include(same);
    expect(await must('PUT', path, { projectCompanyName: 'Renamed' })).to.include({
      stationCount: 2,
      mappingCount: 1,
    });
    expect((await mappingsOf(station.platformStationId))[0].projectCompanyName).to.equal('Renamed');
    expect(await map('CO-2', { projectCompanyId: station.projectCompanyId })).to.include({
      projectCompanyName: 'Renamed',
    });
  });

  it('STN-1 a bill names its station by number, and a new number reaches our account', async () => {
    const { platformStationId } = await create('NO-1', { projectCompanyName: 'Numbers' });
    await map('NO-1');
    expect(await must('POST', '/platform-bills', billOf({ platformStationNo: 'NO-1' }))).to.include({
      created: 1,
    });
    const twice = [{ platformStationNo: 'NO-1' }, { platformStationId }].flatMap(
      (named) => billOf(named).bills,
    );
    expect(await refusal('POST', '/platform-bills', { partnerOrgId, bills: twice })).to.deep.equal([
      400,
      'MALFORMED_BODY',
    ]);
    expect(await refusal('POST', '/platform-bills', billOf({}))).to.deep.equal([400, 'MALFORMED_BODY']);
    await must('PUT', `/own-stations/${platformStationId}`, { platformStationNo: 'NO-2' });
    expect(await refusal('POST', '/platform-bills', billOf({ platformStationNo: 'NO-1' }))).to.deep.equal([
      422,
      'NO_SUCH_PLATFORM_STATION',
    ]);
    const account = await testStore.store.one(
      sql`SELECT ${PlatformAccounts.smallStationNo} number FROM ${PlatformAccounts}
           WHERE ${PlatformAccounts.smallStationId} = ${platformStationId}`,
    );
    expect(account).to.deep.equal({ number: 'NO-2' });
  });

  it('STN-1 LST-8 lists and the search use the household of our station; a pushed name is found and shown beside it', async () => {
    const { platformStationId } = await create('HH-1', {
      householdName: '欧阳春花',
      projectCompanyName: 'Households',
    });
    await map('HH-1');
    const shown = async () => [
      (await mappingsOf(platformStationId))[0].householdName,
      (await must('POST', '/search', { text: '春花' })).stations.length,
    ];
    expect(await shown()).to.deep.equal(['欧阳春花', 1]);
    await insertRow(testStore.store, PartnerAccounts, {
      partner_org_id: partnerOrgId,
      partner_station_no: 'X-HH-1',
      household_name: '林金锁',
      push_id: '1',
      accept_no: '1',
    });
    expect(await shown()).to.deep.equal(['欧阳春花', 1]);
    const [found] = (await must('POST', '/search', { text: '林金锁' })).stations;
    const { station } = await must('GET', `/stations/${found!.stationId}/months`);
    expect(station).to.include({ householdName: '欧阳春花', partnerHouseholdName: '林金锁' });
  });

  it('STN-1 STN-3 stored data with equal numbers and inconsistent companies opens whole', async () => {
    const { store } = testStore;
    const twins = [
      await makePropStation(store, { station_no: 'TWIN' }),
      await makePropStation(store, { station_no: 'TWIN' }),
    ];
    for (const [platform_station_id, project_company_id, project_company_name] of [
      [twins[0]!, 501, 'Old name'],
      [twins[1]!, 501, 'Stored'],
      [null, 502, 'Stored'],
    ] as const)
      await makeMapping(store, partnerOrgId, {
        platform_station_id,
        project_company_id,
        project_company_name,
      });
    const mappings = () => must('GET', '/station-mappings?limit=3');
    const before = await mappings();
    // The migration finds the rows as they were before it, and runs twice as after an interruption.
    for (const _run of [1, 2]) {
      const migration = new Migration20261226Stations(store.orm.driver, store.orm.config);
      await migration.up();
      for (const statement of migration.getQueries()) await store.change(plain(String(statement)));
    }
    expect(await mappings()).to.deep.equal(before);
    expect((await must('GET', '/project-companies?search=Stored')).items).to.deep.equal([
      { projectCompanyId: '502', projectCompanyName: 'Stored', stationCount: 0, mappingCount: 1 },
      { projectCompanyId: '501', projectCompanyName: 'Stored', stationCount: 2, mappingCount: 2 },
    ]);
    expect(
      await must('PUT', `/own-stations/${twins[0]}`, { platformStationNo: 'TWIN', householdName: '周美玲' }),
    ).to.include({ projectCompanyId: '501' });
    expect(await refusal('POST', '/own-stations', { platformStationNo: 'TWIN' })).to.deep.equal([
      409,
      'STATION_NO_TAKEN',
    ]);
    expect(await refusal('POST', '/platform-bills', billOf({ platformStationNo: 'TWIN' }))).to.deep.equal([
      422,
      'STATION_NOT_UNIQUE',
    ]);
    expect(
      await refusal('POST', '/own-stations', { platformStationNo: 'NEW', projectCompanyName: 'Stored' }),
    ).to.deep.equal([422, 'COMPANY_NOT_UNIQUE']);
    await must('PUT', '/project-companies/501', { projectCompanyName: 'Stored' });
    expect((await mappingsOf(twins[0]!))[0].projectCompanyName).to.equal('Stored');
  });

  it('CON-65 the list, its search and its file show and filter by partner, payee and stop', async () => {
    const ids: string[] = [];
    for (const name of ['ROW-BARE', 'ROW-WAITS', 'ROW-STOPPED'])
      ids.push((await create(name, { projectCompanyName: 'H' })).platformStationId);
    await map('ROW-WAITS');
    await map('ROW-STOPPED');
    await givePayees(testStore.store, ids.slice(1));
    await givePayees(testStore.store, [ids[1]!], { isWaiting: true });
    await must('PUT', `/own-stations/${ids[2]}/payment-stop`, { stopped: true, reason: 'Dispute' });
    const numbersOf = ({ items }: { items: { platformStationNo: string }[] }) =>
      items.map(({ platformStationNo }) => platformStationNo);
    for (const [filter, expected] of [
      [{ only: 'NO_PARTNER' }, ['ROW-BARE']],
      [{ only: 'NO_PAYEE' }, ['ROW-BARE']],
      [{ only: 'PAYEE_WAITING' }, ['ROW-WAITS']],
      [{ only: 'PAYEE_HELD' }, []],
      [{ only: 'STOPPED' }, ['ROW-STOPPED']],
      [{ partnerOrgId }, ['ROW-STOPPED', 'ROW-WAITS']],
    ] as const) {
      const listed = await must('GET', `/own-stations?search=ROW-&${new URLSearchParams(filter)}`);
      expect(numbersOf(listed)).to.have.members(expected);
      expect(await must('POST', '/own-station-searches', { text: 'ROW-', ...filter })).to.deep.equal(listed);
    }
    expect(numbersOf(await must('POST', '/own-station-searches', { text: 'x-row-w' }))).to.deep.equal([
      'ROW-WAITS',
    ]);
    const { text } = await plane.ask('GET', '/own-stations?search=ROW-&format=csv&lang=en');
    expect(text).to.match(/First partner,X-ROW-STOPPED,\*{4}\d{4},Approved,Dispute/);

    await testStore.store.change(
      insertInto(OwnerChange, { platformStationId: ids[2]!, fromMonth: '2099-01' }),
    );
    const lacking = await must('GET', '/own-stations?search=ROW-&only=NO_PAYEE');
    expect(numbersOf(lacking), 'a buyer has no payee yet').to.have.members(['ROW-BARE', 'ROW-STOPPED']);
  });
});
