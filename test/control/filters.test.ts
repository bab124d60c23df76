/** Tries each filter in the API's description, so that a filter cannot be accepted and then ignored. */
import { expect } from 'chai';
import { adminOpenApiDocument } from '../../src/control/openapi.ts';
import { ItemState } from '../../src/domain/bulk-action.ts';
import { funnelStageNumber, Place } from '../../src/domain/place.ts';
import type { Store } from '../../src/store/transaction.ts';
import { type ControlPlane, expectSameInPages, startControlPlane } from '../support/control-plane.ts';
import { openTestStore, type TestStore } from '../support/database.ts';
import { makeEngine } from '../support/engine.ts';
import { insertNumberedRow, insertRow, insertRows, makeMapping } from '../support/factory.ts';
import { makeRelatedRows, type RelatedRows, STATION_NO } from '../support/related-rows.ts';
import {
  BulkActionItems,
  BulkActions,
  MappingImportRows,
  MappingImports,
  OrderBills,
  PartnerBills,
  PaymentFacts,
  Places,
  PlatformBills,
  Sessions,
  Snapshots,
} from '../support/tables.ts';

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
const WITHOUT_ROWS = ['/users', '/leases', '/findings'];

/** The first needs the other side of the accounts; the second adds rows. */
const UNLIKE_THEIR_FIELDS = ['/accounts?platformStationId', '/platform-bills?deleted'];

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
    for (const [at, made] of [rows, other].entries()) await makeActionAndImport(test.store, at + 1, made);
    await makeMapping(test.store, rows.partnerOrgId);
    await makeMapping(test.store, other.partnerOrgId, { platform_station_id: rows.platformStationId });
    await makePaidToOther(test.store, rows, other);
  });
  after(async () => {
    await plane.close();
    await test.drop();
  });

  it('CON-2 CON-4 CON-11 every list with rows applies each filter, and has the same rows in pages', async () => {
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
        .replace('/payment-sessions/{id}', `/payment-sessions/${rows.sessionId}`)
        .replace('{id}', '1');
      const { status, body } = await plane.ask('GET', list);
      if (status !== 200 || body.items.length === 0) {
        empty.push(path.replace(API, ''));
        continue;
      }
      for (const { name, schema } of filters.filter((one) => !PAGING.includes(one.name))) {
        const values = existing[name] ?? schema?.enum ?? NOWHERE;
        if (!(await changes(list, name, values))) ignored.push(`${list}?${name}`);
        await expectRowsWithValue(list, name, body.items);
      }
      await expectSameInPages(plane, `${list}?`);
    }
    expect(ignored).to.deep.equal([]);
    expect(empty).to.have.members(WITHOUT_ROWS);
  });

  /** A filter that has the name of a field returns exactly the rows with this value. */
  async function expectRowsWithValue(list: string, name: string, all: readonly Record<string, unknown>[]) {
    const value = all.at(-1)![name] ?? null;
    if (value === null || UNLIKE_THEIR_FIELDS.includes(`${list}?${name}`)) return;
    const path = `${list}?${name}=${encodeURIComponent(String(value))}`;
    expect((await plane.ask('GET', path)).body.items, path).to.deep.equal(
      all.filter((row) => row[name] === value),
    );
  }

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

/** Creates a started bulk action and a checked import, each with two different rows. */
async function makeActionAndImport(store: Store, id: number, { partnerOrgId }: RelatedRows): Promise<void> {
  const head = { id, is_complete: 1, created_by: 'Lin' };
  await insertRow(store, BulkActions, {
    ...head,
    kind: id === 1 ? 'VERIFY' : 'RETRY',
    chosen_by: '{}',
    started_by: `clerk ${id}`,
    start_time: '2026-11-01',
  });
  const item = {
    action_id: id,
    partner_org_id: partnerOrgId,
    partner_station_no: STATION_NO,
    amount: '1.00',
  };
  await insertRows(store, BulkActionItems, [
    { ...item, item_no: 1, state: ItemState.DONE },
    { ...item, item_no: 2, state: ItemState.LEFT_OUT, reason: 'PUSHED_AGAIN' },
  ]);
  await insertRow(store, MappingImports, { ...head, partner_org_id: partnerOrgId, ignored_headings: '[]' });
  await insertRows(
    store,
    MappingImportRows,
    ['CREATED', 'CHANGED'].map((outcome, at) => ({
      import_id: id,
      row_no: at + 2,
      partner_station_no: STATION_NO,
      outcome,
    })),
  );
}

/** Makes the bill a candidate of its selection, and pays its month to the other partner. */
async function makePaidToOther(store: Store, rows: RelatedRows, other: RelatedRows): Promise<void> {
  await store.change(`UPDATE ${Sessions} SET ${Sessions.months} = '["2026-09", "2026-10"]'`);
  await store.change(
    `UPDATE ${Snapshots} SET ${Snapshots.partnerBillId} = ? WHERE ${Snapshots.partnerOrgId} = ?`,
    [rows.billId, rows.partnerOrgId],
  );
  await store.change(
    `UPDATE ${PartnerBills} SET ${PartnerBills.paymentStatus} = 'PAYABLE', ${PartnerBills.currentPayable} = 1`,
  );
  const paid = {
    payment_order_id: other.orderId,
    payment_order_version_id: 0,
    partner_bill_id: other.billId,
    amount: '2.00',
  };
  const orderBillId = await insertNumberedRow(store, OrderBills, {
    ...paid,
    partner_org_id: other.partnerOrgId,
    platform_station_id: rows.platformStationId,
    bill_year_month: '2026-10',
    data_version: 2,
  });
  await insertRow(store, PaymentFacts, {
    ...paid,
    event_id: 'paid',
    order_bill_id: orderBillId,
    paid_time: '2026-11-01',
  });
}
