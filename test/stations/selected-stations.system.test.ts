/**
 * Lists can be filtered by a pasted column of station numbers, and then show only what concerns these stations.
 *
 * `makeRelatedRows` creates a partner with the station ROOF-1, one bill of 2026-10, and a row in every related table.
 * The tests share these rows; the test of `/operations` runs before others add audit entries.
 */
import { expect } from 'chai';
import { inspect } from '../../src/actions/inspection/inspect.ts';
import { consoleOpenApiDocument } from '../../src/control/openapi.ts';
import { listOperations } from '../../src/store/audit/operation-lists.ts';
import {
  ordersOfStations,
  pushesOfStations,
  targetsOfStations,
  tasksOfStations,
} from '../../src/store/lists/of-stations.ts';
import {
  findStationList,
  findStationsByNumber,
  insertStationList,
} from '../../src/store/stations/station-selections.ts';
import { type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import { openTestStore, type TestStore, withRollback } from '../support/database/database.ts';
import { Audits, InspectionFindings } from '../support/database/tables.ts';
import { makeEngine } from '../support/engine/engine.ts';
import { insertRow, makeMapping, makeMappings } from '../support/rows/factory.ts';
import { givePayees } from '../support/rows/payees.ts';
import { makeRelatedRows, type RelatedRows, STATION_NO } from '../support/rows/related-rows.ts';

/**
 * These lists cannot be filtered by station. They show users, processes, whole partners or companies; or bulk actions and
 * imports, whose items have their own lists.
 */
const WITHOUT_STATIONS = [
  '/bulk-actions',
  '/imports',
  '/partners',
  '/project-companies',
  '/bank-lines',
  '/bank-months',
  '/reconciliation',
  '/statements',
  '/statement-lines',
  '/project-company-months',
  '/slots',
  '/users',
  '/identities',
  '/program-tokens',
  '/events',
  '/callbacks',
  '/callback-deliveries',
  // Like the list's file, it is paid as a whole, or by project company.
  '/payment-orders/{id}/payment-list/payments',
];

describe('control: lists by pasted station numbers', () => {
  let test: TestStore;
  let plane: ControlPlane;
  let selection: string;
  /** Two partners use the same station number for different roofs. Only the first partner's roof is selected. */
  let wanted: RelatedRows;
  let other: RelatedRows;

  before(async () => {
    test = await openTestStore();
    plane = await startControlPlane({ engine: makeEngine(test.store).engine });
    wanted = await makeRelatedRows(test.store);
    other = await makeRelatedRows(test.store);
    await givePayees(test.store, [wanted.platformStationId, other.platformStationId]);
    const { status, body } = await plane.ask('POST', '/station-selections', {
      text: `${wanted.platformStationNo}\nNO-SUCH-ROOF`,
    });
    expect([status, body.stations, body.unknown]).to.deep.equal([201, 1, ['NO-SUCH-ROOF']]);
    selection = body.stationSelection;
  });
  after(async () => {
    await plane.close();
    await test.drop();
  });

  it('CON-11 every list of the operators’ API with stations supports this filter', () => {
    const { paths } = consoleOpenApiDocument() as {
      paths: Record<string, { get?: { parameters?: { name: string }[] } }>;
    };
    const without = Object.entries(paths).flatMap(([path, { get }]) => {
      const names = (get?.parameters ?? []).map(({ name }) => name);
      return names.includes('cursor') && !names.includes('stationSelection') ? [path] : [];
    });
    expect(without.sort()).to.deep.equal(WITHOUT_STATIONS.map((path) => `/admin/api/v1${path}`).sort());
  });

  // A list, the field that identifies its items, and the values of this field for a partner's rows.
  for (const [list, key, of] of [
    ['/pushes', 'pushId', (made: RelatedRows) => [made.pushId]],
    ['/tasks', 'taskCode', (made: RelatedRows) => [...made.taskCodes]],
    ['/payment-orders', 'id', (made: RelatedRows) => [made.orderId]],
    ['/payment-sessions', 'id', (made: RelatedRows) => [made.sessionId]],
    ['/double-payment-approvals', 'partnerBillId', (made: RelatedRows) => [made.billId]],
    ['/earlier-payments', 'recordedBy', (made: RelatedRows) => [`clerk of ${made.partnerOrgId}`]],
    ['/unmatched-results', 'receivedFrom', (made: RelatedRows) => [`bank of ${made.partnerOrgId}`]],
    ['/bank-accounts', 'platformStationId', (made: RelatedRows) => [made.platformStationId]],
    ['/overpayment-settlements', 'partnerBillId', (made: RelatedRows) => [made.billId]],
    ['/owner-decisions', 'platformStationId', (made: RelatedRows) => [made.platformStationId]],
    ['/household-events', 'platformStationId', (made: RelatedRows) => [made.platformStationId]],
    ['/operations', 'target', (made: RelatedRows) => [...made.targets]],
  ] as const)
    it(`CON-11 ${list} returns the rows of these stations, and none of another partner with the same number`, async () => {
      const all = await plane.ask('GET', list);
      const found = await plane.ask('GET', `${list}?stationSelection=${selection}`);
      const shown = found.body.items.map((item: Record<string, unknown>) => item[key]);
      expect(shown.sort()).to.deep.equal(of(wanted).sort());
      expect(all.body.items.map((item: Record<string, unknown>) => item[key])).to.include.members(of(other));
      const ofOther = await plane.ask('GET', `${list}?stationSelection=999`);
      expect([ofOther.status, ofOther.body.code]).to.deep.equal([404, 'NO_SUCH_SELECTION']);
    });

  it('CON-11 findings of the latest inspection can be filtered by these stations', async () => {
    const inspector = await startControlPlane({
      engine: makeEngine(test.store).engine,
      inspection: { rules: [], inspectByHand: () => inspect(test.store, [], { trigger: 'HAND' }) },
    });
    const run = await inspector.ask('POST', '/inspections', {});
    // A finding names its station by our id, by the partner's number, or not at all.
    const ours = ({ partnerOrgId, platformStationId }: RelatedRows) => ({ partnerOrgId, platformStationId });
    const theirs = ({ partnerOrgId }: RelatedRows) => ({ partnerOrgId, partnerStationNo: STATION_NO });
    for (const made of [wanted, other])
      for (const detail of [ours(made), theirs(made), {}])
        await insertRow(test.store, InspectionFindings, {
          run_id: run.body.runId,
          rule_code: 'TASK_STUCK',
          target_type: 'THING',
          target_id: '1',
          detail: JSON.stringify(detail),
        });
    const found = await inspector.ask('GET', `/findings?stationSelection=${selection}`);
    const details = found.body.items.map((item: { detail: object }) => item.detail);
    expect(details).to.deep.equal([theirs(wanted), ours(wanted)]);
    await inspector.close();
  });

  it('CON-11 the bills of a push and of an order can be filtered by these stations', async () => {
    for (const [list, rows] of [
      [(made: RelatedRows) => `/pushes/${made.pushId}/bills`, 1],
      [(made: RelatedRows) => `/payment-orders/${made.orderId}/bills`, 1],
    ] as const) {
      const ofWanted = await plane.ask('GET', `${list(wanted)}?stationSelection=${selection}`);
      expect(ofWanted.body.items, list(wanted)).to.have.length(rows);
      const ofOther = await plane.ask('GET', `${list(other)}?stationSelection=${selection}`);
      expect(ofOther.body.items, list(other)).to.deep.equal([]);
    }
  });

  it('CON-11 a column can have 10,000 different numbers, with any usual separator', async () => {
    const unknown = Array.from({ length: 9_999 }, (_, at) => `#${at}`);
    const text =
      unknown.map((number, at) => number + '\n\t ,;，；、'[at % 8]).join('') + wanted.platformStationId;
    const { body } = await plane.ask('POST', '/station-selections', { text: `${text} #0` });
    expect(body).to.deep.include({ numbers: 10_000, stations: 1, unknown });
    expect((await plane.ask('POST', '/station-selections', { text: `${text} more` })).body.code).to.equal(
      'TOO_MANY_NUMBERS',
    );
  });

  it('CON-11 a number that two partners use finds the rows of both, until a partner is selected', async () => {
    // ROOF-1 in full-width lower-case letters and with another dash. Such spellings are found too.
    const { stationSelection } = (await plane.ask('POST', '/station-selections', { text: 'ｒｏｏｆ–1' }))
      .body;
    for (const list of [
      'differences',
      'partner-bills',
      'platform-bills',
      'snapshots',
      'locks',
      'station-mappings',
    ]) {
      const partners = async (query: string) =>
        (await plane.ask('GET', `/${list}?stationSelection=${query}`)).body.items.map(
          (item: RelatedRows) => item.partnerOrgId,
        );
      expect(await partners(stationSelection), list).to.deep.equal([other.partnerOrgId, wanted.partnerOrgId]);
      expect(await partners(`${stationSelection}&partnerOrgId=${other.partnerOrgId}`), list).to.deep.equal([
        other.partnerOrgId,
      ]);
      expect(await partners(selection), list).to.deep.equal([wanted.partnerOrgId]);
    }
  });

  it('USR-8 CON-4 the audit names the station, bill, partner or order of each entry', async () => {
    const { partnerOrgId, orderId, sessionId, billId } = other;
    const { id: stationId } = (await plane.ask('GET', `/station-mappings?partnerOrgId=${partnerOrgId}`)).body
      .items[0]!;
    for (const [action, target, id, name] of [
      ['STATION_MAPPING_CREATE', `${partnerOrgId}:${STATION_NO}`, stationId, STATION_NO],
      ['BILL_VERIFICATION', billId, stationId, `${STATION_NO} 2026-10`],
      ['PARTNER_CHANGE', partnerOrgId, partnerOrgId, `Partner ${partnerOrgId}`],
      ['PAYMENT_AUDIT_RESULT', orderId, orderId, `RIPO-${partnerOrgId}`],
      ['PAYMENT_SESSION_SUBMIT', sessionId, null, `Partner ${partnerOrgId}`],
    ] as const) {
      await insertRow(test.store, Audits, { actor: 'Lin', action, target });
      expect((await plane.ask('GET', '/operations?limit=1')).body.items[0]!.subject, action).to.include({
        id,
        name,
      });
    }
  });

  it('CON-11 a selection has all of 2,001 stations, by any of their numbers; the partner’s number goes first', async () => {
    await withRollback(test.store, async (tx) => {
      const mappings = await makeMappings(tx, '99', 2_001);
      const numbers = mappings.map((one, at) => (at % 2 === 0 ? one.partnerStationNo : one.partnerStationId));
      // This station's id is the number of another station, so it must not be selected.
      await makeMapping(tx, '99', { partner_station_id: numbers[0]! });
      const noId = `${wanted.platformStationId}x`;
      const found = await findStationsByNumber(tx, [...numbers, noId]);
      const id = await insertStationList(tx, { ...found, numberCount: 2_002, createdBy: 'Lin' });
      expect(await findStationList(tx, id)).to.deep.include({ stations: '2001', unknownNumbers: [noId] });
    });
  });

  it('CON-11 a station has nothing of its partner’s other stations, nor of another partner on the same roof', () =>
    withRollback(test.store, async (tx) => {
      const { partnerStationNo } = await makeMapping(tx, other.partnerOrgId, {
        platform_station_id: wanted.platformStationId,
      });
      const found = await findStationsByNumber(tx, [partnerStationNo]);
      const id = await insertStationList(tx, { ...found, numberCount: 1, createdBy: 'Lin' });
      for (const rowsOf of [pushesOfStations, tasksOfStations, ordersOfStations])
        expect(await tx.many(rowsOf(id)), rowsOf.name).to.deep.equal([]);
      expect(await tx.many(targetsOfStations(id)), 'only its mapping').to.have.length(1);
    }));

  it('CON-11 USR-8 the audit of a station includes our own bills and the approvals of a second payment', () =>
    withRollback(test.store, async (tx) => {
      const entries = [
        ['DOUBLE_PAYMENT_APPROVE', wanted.billId],
        ['DOUBLE_PAYMENT_WITHDRAW', wanted.billId],
        ['PLATFORM_BILL_CHANGED', `${wanted.partnerOrgId}:${wanted.platformStationId}:2026-10`],
      ] as const;
      for (const [action, target] of entries) await insertRow(tx, Audits, { actor: 'Wu', action, target });
      const filter = {
        actor: 'Wu',
        action: null,
        target: null,
        subjectKind: null,
        order: null,
        from: null,
        to: null,
      };
      const { items } = await listOperations(
        tx,
        { ...filter, stationSelection: selection },
        { beforeId: null, limit: 9 },
      );
      expect(items.map(({ action, target }) => [action, target])).to.deep.equal(entries.toReversed());
    }));
});
