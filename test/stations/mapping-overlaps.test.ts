/** Two partners' mappings of one platform station must not share a month, unless a user gives a reason (DEC-28). */
import { expect } from 'chai';
import { type ControlPlane, listAudit, startControlPlane } from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import type { Mappings } from '../support/database/tables.ts';
import { makeEngine, openToyStore } from '../support/engine/engine.ts';
import { type Columns, makeMapping, makePartner, makePropStation } from '../support/rows/factory.ts';

describe('control: overlapping station mappings', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let first: string;
  let second: string;
  let platformStationId: string;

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
    first = (await makePartner(store)).partnerOrgId;
    second = (await makePartner(store)).partnerOrgId;
    platformStationId = await makePropStation(store);
  });

  /** Creates the partner's mapping S-1 (201), or changes the given fields of the existing one (200). */
  const put = (partnerOrgId: string, body: object) =>
    plane.ask('POST', '/station-mappings', { partnerOrgId, partnerStationNo: 'S-1', ...body });
  const newMapping = (body: object = {}) => ({
    partnerStationId: 'SID-1',
    platformStationId,
    projectCompanyId: '3',
    projectCompanyName: 'Sunny project',
    activeFromMonth: '2024-01',
    ...body,
  });
  const make = async (partnerOrgId: string, body: object = {}) => {
    const answer = await put(partnerOrgId, newMapping(body));
    expect(answer.status, answer.text).to.equal(201);
  };
  const mappingOf = async (partnerOrgId: string) =>
    (await plane.ask('GET', `/station-mappings?partnerOrgId=${partnerOrgId}`)).body.items[0];
  const expectOverlapRefused = async (partnerOrgId: string, body: object) => {
    const before = await mappingOf(partnerOrgId);
    const answer = await put(partnerOrgId, body);
    expect([answer.status, answer.body.code], answer.text).to.deep.equal([409, 'MAPPING_OVERLAP']);
    expect(await mappingOf(partnerOrgId)).to.deep.equal(before);
    return answer.body;
  };

  it('DEC-28 a new overlapping mapping is refused, with the other partner, the months and instructions', async () => {
    await make(first, { activeToMonth: '2024-06' });
    const { detail, overlaps } = await expectOverlapRefused(
      second,
      newMapping({ activeFromMonth: '2024-05' }),
    );
    expect(overlaps).to.deep.equal([
      {
        partnerOrgId: first,
        partnerName: `Partner ${first}`,
        partnerStationNo: 'S-1',
        activeFromMonth: '2024-01',
        activeToMonth: '2024-06',
        sharedFromMonth: '2024-05',
        sharedToMonth: '2024-06',
      },
    ]);
    for (const part of [`partner Partner ${first}`, '2024-05 to 2024-06', 'activeToMonth', 'allowOverlap'])
      expect(detail).to.contain(part);
    await make(second, { activeFromMonth: '2024-07' });
  });

  it('DEC-28 it is accepted if the request allows the overlap and gives a reason, which is stored', async () => {
    await make(first);
    const withoutReason = await put(second, newMapping({ allowOverlap: true }));
    expect([withoutReason.status, withoutReason.body.code]).to.deep.equal([400, 'MALFORMED_BODY']);
    expect(withoutReason.body.detail).to.contain('reason');
    const reason = 'Both sell the power of this roof';
    await make(second, { allowOverlap: true, reason });
    expect((await mappingOf(second))!.overlapReason).to.equal(reason);
    expect((await listAudit(testStore.store)).at(-1)).to.include({ target: `${second}:S-1`, reason });
    expect((await put(second, newMapping())).status, 'said again').to.equal(200);
  });

  /**
   * The second partner's mapping at first, and its change. The first change is filled in below, when the id is known.
   */
  const changes: readonly [string, object, object][] = [
    ['a platform station that is added', { platformStationId: null }, {}],
    ['a later end', { activeToMonth: '2024-06' }, { activeToMonth: '2024-07' }],
    ['an end that is removed', { activeToMonth: '2024-06' }, { activeToMonth: null }],
    ['an earlier beginning', { activeFromMonth: '2025-07' }, { activeFromMonth: '2025-06' }],
  ];
  for (const [what, before, change] of changes)
    it(`DEC-28 ${what} is refused if it causes an overlap with another partner’s months, and allowed with a reason`, async () => {
      await make(first, { activeFromMonth: '2024-07', activeToMonth: '2025-06' });
      await make(second, before);
      const body = 'platformStationId' in before ? { platformStationId } : change;
      await expectOverlapRefused(second, body);
      const allowed = await put(second, { ...body, allowOverlap: true, reason: 'Agreed with both' });
      expect(allowed.status, allowed.text).to.equal(200);
      expect(allowed.body.overlapReason).to.equal('Agreed with both');
    });

  it('DEC-28 an existing overlap is kept and can be made smaller', async () => {
    const sameStation = {
      platform_station_id: platformStationId,
      partner_station_no: 'S-1',
    } satisfies Columns<typeof Mappings>;
    // Inserted directly, without the check for overlaps. Both begin in 2010-01 and have no end.
    await makeMapping(testStore.store, first, sameStation);
    await makeMapping(testStore.store, second, sameStation);
    expect((await put(first, { projectCompanyName: 'Renamed' })).status).to.equal(200);
    expect((await put(first, { activeToMonth: '2024-06' })).status).to.equal(200);
    await expectOverlapRefused(first, { activeToMonth: '2024-07' });
    expect((await put(second, { activeFromMonth: '2024-07' })).status).to.equal(200);
  });

  it('DEC-28 a reason alone allows no overlap, and moving a mapping to another platform station adds all its months', async () => {
    await make(first);
    await make(second, { platformStationId: await makePropStation(testStore.store) });
    await expectOverlapRefused(second, { platformStationId, reason: 'Wrong roof' });
    await expectOverlapRefused(second, { platformStationId, reason: 'Wrong roof', allowOverlap: false });
  });

  it('DEC-28 the reason of an overlap is kept as long as a month is shared', async () => {
    await make(first, { activeToMonth: '2024-06' });
    await make(second, { allowOverlap: true, reason: 'Agreed' });
    expect((await put(second, { activeFromMonth: '2024-06' })).body.overlapReason).to.equal('Agreed');
    expect((await put(second, { activeFromMonth: '2024-07' })).body.overlapReason).to.equal(null);
  });

  it('DEC-28 ENG-16 of two overlapping requests at the same time, one is refused', async () => {
    for (let round = 0; round < 5; round++) {
      const roof = await makePropStation(testStore.store);
      const partners = [await makePartner(testStore.store), await makePartner(testStore.store)];
      const answers = await Promise.all(
        partners.map(({ partnerOrgId }) => put(partnerOrgId, newMapping({ platformStationId: roof }))),
      );
      expect(answers.map(({ status }) => status).sort()).to.deep.equal([201, 409]);
    }
  });
});
