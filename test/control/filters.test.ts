/** Tries each filter in the API's description, so that a filter cannot be accepted and then ignored. */
import { expect } from 'chai';
import { adminOpenApiDocument } from '../../src/control/openapi.ts';
import { funnelStageNumber, Place } from '../../src/domain/place.ts';
import { type ControlPlane, startControlPlane } from '../support/control-plane.ts';
import { openTestStore, type TestStore } from '../support/database.ts';
import { makeEngine } from '../support/engine.ts';
import { makeRelatedRows, type RelatedRows } from '../support/related-rows.ts';
import { Places, PlatformBills } from '../support/tables.ts';

interface Parameter {
  readonly name: string;
  readonly in: string;
  readonly schema?: { readonly enum?: readonly string[] };
}

const API = '/admin/api/v1';
const PAGING = ['cursor', 'limit', 'format', 'lang'];
/** No row has one of these: an id, a month, a time, a text. Each filter takes at least one of them. */
const NOWHERE = [
  '999999999999',
  '2010-01',
  '2099-01',
  '2001-01-01T00:00:00Z',
  '2099-01-01T00:00:00Z',
  'nothing',
];
/** The test data has no rows for these lists, so their filters are not tried here. */
const WITHOUT_ROWS = [
  '/users',
  '/missing-stations',
  '/leases',
  '/findings',
  '/station-mapping-imports',
  '/station-mapping-imports/{id}/rows',
  '/bulk-actions',
  '/bulk-actions/{id}/items',
  '/payment-sessions/{id}/candidates',
  '/held-back-bills',
];

describe('control: filters', () => {
  let test: TestStore;
  let plane: ControlPlane;
  let rows: RelatedRows;
  before(async () => {
    test = await openTestStore();
    plane = await startControlPlane({ engine: makeEngine(test.store).engine });
    rows = await makeRelatedRows(test.store);
    const other = await makeRelatedRows(test.store);
    await test.store.change(
      `UPDATE ${PlatformBills} SET ${PlatformBills.delFlag} = 1 WHERE ${PlatformBills.partnerOrgId} = ?`,
      [other.partnerOrgId],
    );
    await test.store.change(`UPDATE ${Places} SET ${Places.place} = ?, ${Places.leftAt} = ?`, [
      Place.STALE,
      funnelStageNumber('committed'),
    ]);
  });
  after(async () => {
    await plane.close();
    await test.drop();
  });

  it('CON-2 every filter of a list with rows is applied', async () => {
    const { paths } = adminOpenApiDocument() as unknown as {
      paths: Record<string, { get?: { parameters?: readonly Parameter[] } }>;
    };
    const none = await plane.ask('POST', '/station-selections', { text: 'NO-SUCH-ROOF' });
    const existing: Readonly<Record<string, string[]>> = {
      stationSelection: [none.body.stationSelection],
      differenceId: [rows.differenceId],
    };
    const ignored: string[] = [];
    const empty: string[] = [];
    for (const [path, { get }] of Object.entries(paths)) {
      const filters = (get?.parameters ?? []).filter((one) => one.in === 'query');
      if (!filters.some(({ name }) => name === 'cursor')) continue;
      const list = path
        .replace(API, '')
        .replace('{pushId}', rows.pushId)
        .replace('/payment-orders/{id}', `/payment-orders/${rows.orderId}`)
        .replace('/payment-sessions/{id}', `/payment-sessions/${rows.sessionId}`);
      const { status, body } = await plane.ask('GET', list);
      if (status !== 200 || body.items.length === 0) {
        empty.push(path.replace(API, ''));
        continue;
      }
      for (const { name, schema } of filters.filter((one) => !PAGING.includes(one.name))) {
        const values = existing[name] ?? schema?.enum ?? NOWHERE;
        if (!(await changes(list, name, values))) ignored.push(`${list}?${name}`);
      }
    }
    expect(ignored).to.deep.equal([]);
    expect(empty).to.have.members(WITHOUT_ROWS);
  });

  /** Whether the list is another one with at least one of these values. */
  async function changes(list: string, name: string, values: readonly string[]): Promise<boolean> {
    // These filters only work together with another one.
    const togetherWith: Readonly<Record<string, string>> = {
      '/accounts?platformStationId': 'side=PLATFORM',
      '/operations?subjectKind': `target=${rows.billId}`,
    };
    const others = togetherWith[`${list}?${name}`] ?? '';
    const { body: whole } = await plane.ask('GET', `${list}?${others}`);
    for (const value of values) {
      const { status, body } = await plane.ask(
        'GET',
        `${list}?${others}&${name}=${encodeURIComponent(value)}`,
      );
      if (status === 200 && JSON.stringify(body.items) !== JSON.stringify(whole.items)) return true;
    }
    return false;
  }
});
