/** A company's platform keeps its stations in step, one by one or many at once. */

import { expect } from 'chai';
import { saveStations } from '../../src/actions/stations/save-stations.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { WatchedStore } from '../support/database/watched-store.ts';
import { cardNo } from '../support/rows/payees.ts';
import { ask, JANUARY, makePayableRoofs, openPayments, type Payments } from '../support/worlds/payments.ts';
import { acceptPush, bill } from '../support/worlds/stages.ts';

const SYNC = '/own-station-syncs';

describe('stations: kept in step by a platform', () => {
  let world: Payments;
  let [first, second] = ['', ''];
  let numbers = 0;

  before(async () => {
    world = await openPayments({ combineStages: true });
    ({ partnerOrgId: first } = await ask(world, '/partners', { orgCode: 'FIRST', name: 'First' }));
    ({ partnerOrgId: second } = await ask(world, '/partners', { orgCode: 'SECOND', name: 'Second' }));
  });
  after(() => world.close());

  function newStation(terms = {}) {
    const platformStationNo = `SYNC-${++numbers}`;
    const key = { partnerOrgId: first, partnerStationNo: `P-${numbers}` };
    const mapping = { ...key, activeFromMonth: JANUARY, ...terms };
    const station = { platformStationNo, householdName: '张三', projectCompanyName: '甲公司' };
    return { key, mapping, station, sent: { ...station, mappings: [mapping] } };
  }
  const sync = (...stations: object[]) => ask(world, SYNC, { stations, reason: 'Platform' });
  const trySync = async (...stations: object[]) =>
    (await world.plane.ask('POST', SYNC, { stations, reason: 'Platform' })).body;
  const idOf = async (sent: object) => (await sync(sent)).stations[0]!.platformStationId;
  const shownBy = async (id: string) =>
    (await world.plane.ask('GET', `/own-stations/${id}`)).body.mappings.map(
      ({ householdName, projectCompanyName }) => `${householdName} ${projectCompanyName}`,
    );
  const countAudit = async () => (await listAudit(world.store)).length;

  it('STN-9 500 stations are created with their mappings, and the same request again changes nothing', async () => {
    const terms = { partnerStationId: 'x'.repeat(64), paymentCycle: 'LAST_QUARTER', openingBalance: '100' };
    const stations = Array.from({ length: 500 }, () => newStation(terms).sent);
    const body = JSON.stringify({ stations }, null, 8);
    expect(body).to.have.length.above(256 * 1024);
    const created = (await world.plane.ask('POST', SYNC, body)).body;
    expect(created).to.include({ created: 500, changed: 0, unchanged: 0 });
    expect(await shownBy(created.stations[499]!.platformStationId)).to.deep.equal(['张三 甲公司']);
    const audited = await countAudit();
    expect(await sync(...stations)).to.deep.equal({
      created: 0,
      changed: 0,
      unchanged: 500,
      stations: created.stations.map((one) => ({ ...one, outcome: 'UNCHANGED' })),
    });
    expect(await countAudit()).to.equal(audited);
    expect((await trySync(...stations, newStation().sent)).detail).to.match(/\/stations: .*500/);
  });

  it('STN-9 200 stations take no more statements than 2, and unchanged ones are neither locked nor written', async () => {
    const store = new WatchedStore(world.store.orm);
    const statementsOf = async (made: readonly ReturnType<typeof newStation>[], companyName: string) => {
      const statements: string[] = [];
      store.before = (statement) => void statements.push(statement);
      const sent = made.map(({ station, mapping }) => ({
        ...({ pointer: '/0', may: 'CREATE_OR_CHANGE', id: null, companyName } as const),
        fields: { stationNo: station.platformStationNo },
        mappings: [{ ...mapping, pointer: '/0' }],
      }));
      await saveStations(store, sent, { actor: 'test', reason: null });
      return statements;
    };
    const [few, many] = [2, 200].map((length) => Array.from({ length }, () => newStation()));
    for (const company of ['Created', 'Moved']) {
      const { length } = await statementsOf(few!, `${company} few`);
      expect(await statementsOf(many!, `${company} many`)).to.have.length(length);
    }
    const repeated = await statementsOf(many!, 'Moved many');
    expect(repeated).not.to.have.length(0);
    expect(repeated.filter((one) => !/^\s*SELECT/.test(one))).to.deep.equal([]);
  });

  it('STN-9 one faulty entry refuses all, and the refusal points at each faulty entry', async () => {
    const [good, one, other] = [newStation(), newStation(), newStation()];
    const sent = { ...good.sent, projectCompanyName: 'Never created' };
    const ended = ({ station, mapping }: typeof good) => ({
      ...station,
      mappings: [{ ...mapping, activeToMonth: '2025-01' }],
    });
    const audited = await countAudit();
    for (const [faulty, code, pointers] of [
      [[ended(one), ended(other)], 'MALFORMED_BODY', ['/stations/1/mappings/0', '/stations/2/mappings/0']],
      [
        [{ ...one.sent, projectCompanyName: undefined, projectCompanyId: '404' }],
        'NO_SUCH_COMPANY',
        ['/stations/1'],
      ],
      [[newStation({ partnerOrgId: '404' }).sent], 'NO_SUCH_PARTNER', ['/stations/1/mappings/0']],
      [[good.station], 'MALFORMED_BODY', ['/stations/1']],
      [[{ ...one.station, mappings: [good.mapping] }], 'MALFORMED_BODY', ['/stations/1/mappings/0']],
    ] as const) {
      const refused = await trySync(sent, ...faulty);
      expect(refused.code).to.equal(code);
      expect(refused.faults?.map(({ pointer }) => pointer)).to.deep.equal(pointers);
    }
    expect(await countAudit()).to.equal(audited);
    expect(await sync(sent)).to.include({ created: 1 });
  });

  it('STN-2 STN-9 the platform’s id names a station, so that its number can change; a taken number is refused', async () => {
    const { sent } = newStation();
    expect(await idOf({ ...sent, platformStationId: '007' })).to.equal('7');
    expect(await trySync({ ...sent, platformStationId: '8' })).to.include({ code: 'STATION_NO_TAKEN' });
    const renumbered = { ...sent, platformStationId: '7', platformStationNo: 'RENUMBERED' };
    expect(await trySync(renumbered, { ...sent, mappings: [] })).to.include({ code: 'MALFORMED_BODY' });
    expect(await sync(renumbered)).to.include({ changed: 1 });
  });

  it('STN-9 equal requests that arrive together all succeed, and create each station once', async () => {
    const stations = Array.from({ length: 20 }, () => newStation().sent);
    const answers = await Promise.all([1, 2, 3].map(() => sync(...stations)));
    expect(answers.map(({ created }) => created)).to.have.members([20, 0, 0]);
  });

  it('STN-9 DEC-28 a hand-over and a return each take one request, which can be repeated', async () => {
    const { station, mapping, sent } = newStation();
    await sync(sent);
    const next = { ...mapping, partnerOrgId: second, activeFromMonth: '2026-04' };
    expect(await trySync({ ...station, mappings: [next] })).to.include({ code: 'MAPPING_OVERLAP' });
    const open = { seen: { activeToMonth: null } };
    const back = { ...mapping, returnFromMonth: '2026-07', seen: { activeToMonth: '2026-03' } };
    for (const mappings of [
      [{ ...mapping, ...open, activeToMonth: '2026-03' }, next],
      [{ ...next, ...open, activeToMonth: '2026-06' }, back],
    ]) {
      expect(await sync({ ...station, mappings })).to.include({ changed: 1 });
      expect(await sync({ ...station, mappings })).to.include({ unchanged: 1 });
    }
  });

  for (const [field, ours, stored] of [
    ['openingBalance', '100.00', '0.00'],
    ['paymentCycle', null, 'LAST_QUARTER'],
    ['activeFromMonth', JANUARY, '2026-02'],
    ['activeToMonth', null, '2026-06'],
  ] as const)
    it(`STN-9 AMT-8 an old copy does not undo a clerk’s change of ${field}, unless the request names the stored value`, async () => {
      const { key, station, mapping, sent } = newStation({ [field]: ours });
      await sync(sent);
      await ask(world, '/station-mappings', {
        ...key,
        [field]: stored,
        reason: 'Clerk',
        ...(field === 'openingBalance' && { seenOpeningBalance: ours }),
      });
      const seeing = (value: unknown) => ({
        ...station,
        mappings: [{ ...mapping, seen: { [field]: value } }],
      });
      for (const stale of [sent, seeing(ours)])
        expect(await trySync(stale)).to.deep.include({
          code: 'MAPPING_NOT_SEEN',
          toConfirm: { seen: { [field]: stored } },
        });
      expect(await sync(seeing(stored))).to.include({ changed: 1 });
      expect(await sync(seeing(stored))).to.include({ unchanged: 1 });
    });

  it('STN-9 AMT-8 new terms need a reason, and no station takes another one’s mapping unasked', async () => {
    const { station, mapping, sent } = newStation();
    const platformStationId = await idOf(sent);
    const terms = { ...mapping, openingBalance: '5', seen: { openingBalance: '0' } };
    const { body } = await world.plane.ask('POST', SYNC, { stations: [{ ...station, mappings: [terms] }] });
    expect(body).to.include({ code: 'REASON_NEEDED' });
    expect(await trySync({ ...newStation().station, mappings: [mapping] })).to.deep.include({
      toConfirm: { seen: { platformStationId } },
    });
  });

  it('STN-1 a repeated POST of a station or a mapping changes nothing and succeeds; other values are refused', async () => {
    const { station, mapping } = newStation({ openingBalance: '100', householdName: '张三' });
    for (const [path, body] of [
      ['/own-stations', station],
      ['/own-stations', { ...newStation().station, platformStationId: '77' }],
      [
        '/station-mappings',
        { ...mapping, platformStationNo: station.platformStationNo, projectCompanyName: '丙公司' },
      ],
    ] as const) {
      const created = await world.plane.ask('POST', path, body);
      const audited = await countAudit();
      const again = await world.plane.ask('POST', path, body);
      expect([created.status, again.status]).to.deep.equal([201, 200]);
      expect({ ...again.body, updateTime: null }).to.deep.equal({ ...created.body, updateTime: null });
      expect(await countAudit()).to.equal(audited);
    }
    for (const other of [
      { householdName: '李四' },
      { householdName: undefined },
      { platformStationId: '78' },
    ])
      expect((await world.plane.ask('POST', '/own-stations', { ...station, ...other })).body).to.include({
        code: 'STATION_NO_TAKEN',
      });
  });

  it('STN-3 without bills, every mapping follows its station to a new owner and company', async () => {
    const { key, station, mapping } = newStation({ activeToMonth: '2026-03' });
    const next = { ...key, partnerOrgId: second, activeFromMonth: '2026-04', projectCompanyName: '丙公司' };
    const id = await idOf({ ...station, mappings: [mapping, next] });
    await ask(world, '/station-mappings', { ...key, householdName: '张叁' });
    expect(await shownBy(id)).to.have.members(['张叁 甲公司', '张三 丙公司']);
    await world.plane.ask('PUT', `/own-stations/${id}`, {
      householdName: '李四',
      projectCompanyName: '乙公司',
    });
    expect(await shownBy(id)).to.have.members(['李四 乙公司', '李四 乙公司']);
    await sync({ ...station, mappings: [next] });
    expect(await shownBy(id)).to.have.members(['张三 甲公司', '张三 丙公司']);
    const moved = await ask(world, '/station-mappings', { ...key, projectCompanyName: 'A new name' });
    expect((await world.plane.ask('GET', '/project-companies?search=A new name')).body.items).to.deep.equal([
      {
        projectCompanyId: moved.projectCompanyId,
        projectCompanyName: 'A new name',
        stationCount: 0,
        mappingCount: 1,
      },
    ]);
  });

  const PASTS = {
    'our bill': async () => {
      const made = newStation();
      const id = await idOf(made.sent);
      const bills = [{ platformStationId: id, billYearMonth: JANUARY, rent: '10.00' }];
      await ask(world, '/platform-bills', { partnerOrgId: first, bills });
      return { ...made, id };
    },
    'only the partner’s bill': async () => {
      const made = newStation();
      const id = await idOf(made.sent);
      const mapping = { ...made.key, partnerStationId: '', platformStationId: id };
      await acceptPush(world.store, first, [{ mapping, bills: [bill(JANUARY)] }]);
      await world.stages.turnsUpTo('bill-snapshot', first);
      return { ...made, id };
    },
    'only a payee': async () => {
      const made = newStation();
      const id = await idOf(made.sent);
      const card = { holder: made.sent.householdName, accountNo: cardNo(1), bankName: '示例银行' };
      await ask(world, `/own-stations/${id}/payees`, { ...card, fromMonth: JANUARY });
      return { ...made, id };
    },
    'a recorded move': async () => {
      const made = newStation();
      const id = await idOf({ ...made.sent, projectCompanyName: '丙公司' });
      const { projectCompanyId } = await ask(world, '/own-stations', newStation().station);
      const move = { subject: 'COMPANY', action: 'NEW', fromMonth: '2026-03', projectCompanyId };
      await ask(world, `/own-stations/${id}/history`, { ...move, reason: 'Contract' });
      return { ...made, id };
    },
  };

  for (const [past, prepare] of Object.entries(PASTS))
    it(`STN-8 with ${past}, every route refuses another owner or company, and names the route that takes it`, async () => {
      const { id, key, station, sent } = await prepare();
      const next = { ...key, partnerOrgId: second, platformStationId: id, activeFromMonth: '2026-04' };
      const [buyer, company] = [{ householdName: '李四' }, { projectCompanyName: 'Unknown so far' }];
      const audited = await countAudit();
      for (const [method, path, body, code] of [
        ['PUT', `/own-stations/${id}`, buyer, 'OTHER_OWNER'],
        ['PUT', `/own-stations/${id}`, { householdName: null }, 'OTHER_OWNER'],
        ['PUT', `/own-stations/${id}`, company, 'OTHER_COMPANY'],
        ['POST', '/station-mappings', { ...key, ...buyer }, 'OTHER_OWNER'],
        ['POST', '/station-mappings', { ...next, ...buyer, allowOverlap: true }, 'OTHER_OWNER'],
        ['POST', '/station-mappings', { ...key, ...company }, 'OTHER_COMPANY'],
        ['POST', SYNC, { stations: [{ ...sent, ...buyer }] }, 'OTHER_OWNER'],
        ['POST', SYNC, { stations: [{ ...station, ...company }] }, 'OTHER_COMPANY'],
        ['POST', SYNC, { stations: [{ ...station, mappings: [{ ...key, ...company }] }] }, 'OTHER_COMPANY'],
      ] as const) {
        const { body: refused } = await world.plane.ask(method as string, path, { ...body, reason: 'Test' });
        expect(refused, JSON.stringify(body)).to.include({ status: 409, code });
        expect(refused.detail).to.contain(`POST /own-stations/${id}/history`);
      }
      expect(await countAudit()).to.equal(audited);
      expect(await sync({ ...sent, platformStationName: 'Roof' })).to.include({ changed: 1 });

      const sale = { subject: 'OWNER', action: 'NEW', fromMonth: '2026-02', ...buyer, reason: 'Contract' };
      await ask(world, `/own-stations/${id}/history`, sale);
      expect(await sync({ ...sent, ...buyer })).to.include({ unchanged: 1 });
      expect(await trySync(sent), 'the seller does not return').to.include({ code: 'OTHER_OWNER' });
    });

  it('STN-8 a station with bills can get its first name, and the company that its mapping has', async () => {
    const { mappings } = await makePayableRoofs(world, { stations: 1, months: [JANUARY] });
    const path = `/own-stations/${mappings[0]!.platformStationId}` as const;
    const { projectCompanyName } = (await world.plane.ask('GET', path)).body.mappings[0]!;
    const first = { householdName: '张三', projectCompanyName };
    expect((await world.plane.ask('PUT', path, first)).body).to.include(first);
  });
});
