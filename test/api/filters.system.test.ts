/**
 * The filters of the operators' lists, over HTTP. The first test tries each filter in the API's description, so that a
 * filter cannot be accepted and then ignored.
 */
import { expect } from 'chai';
import { consoleOpenApiDocument } from '../../src/control/openapi.ts';
import { expectSameInPages } from '../support/api/control-plane.ts';
import { Differences, PropStations, Sessions } from '../support/database/tables.ts';
import { insertNumberedRow, insertRow, insertRows } from '../support/rows/factory.ts';
import { plane, rows, setUpLists, test } from './filters-set-up.ts';

interface Parameter {
  readonly name: string;
  readonly in: string;
  readonly schema?: { readonly enum?: readonly string[] };
}

const API = '/admin/api/v1';
/** `wait` only says how a large month is searched. The tests of PAY-18 and PYT-2 have such months. */
const NO_FILTERS = ['cursor', 'limit', 'format', 'lang', 'dateCells', 'wait'];
/** No row has one of these: an id, a month, a time, a text. Each filter takes at least one of them. */
const UNMATCHED_VALUES = [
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
  '/identities',
  '/unknown-payments',
  '/program-tokens',
  '/events',
  '/callbacks',
  '/callback-deliveries',
  '/findings',
  // Each first page is a download, so `list-payments.system.test.ts` tries its filter and its pages.
  '/payment-orders/{id}/payment-list/payments',
];

/** Filters that do not simply compare the field of their name: this one adds rows. */
const UNLIKE_THEIR_FIELDS = ['/platform-bills?deleted'];

describe('control: filters', () => {
  setUpLists();

  it('CON-2 CON-4 CON-11 every list with rows applies each filter, and has the same rows in pages', async () => {
    const { paths } = consoleOpenApiDocument() as unknown as {
      paths: Record<string, { get?: { parameters?: readonly Parameter[] } }>;
    };
    const emptySelection = await plane.ask('POST', '/station-selections', { text: 'NO-SUCH-ROOF' });
    // `hideNotDue` removes this row.
    await insertRow(test.store, Differences, {
      partner_org_id: rows.partnerOrgId,
      station_id: rows.platformStationId,
      share_month: '2098-01',
      project_company_id: 1,
      status: 'PLATFORM_ONLY',
    });
    // These filters get ids that exist instead of `UNMATCHED_VALUES`.
    const existing: Readonly<Record<string, string[]>> = {
      stationSelection: [emptySelection.body.stationSelection],
      differenceId: [rows.differenceId],
    };
    const ignored: string[] = [];
    const empty: string[] = [];
    for (const [path, { get }] of Object.entries(paths)) {
      const filters = (get?.parameters ?? []).filter((one) => one.in === 'query');
      // Only lists have a cursor.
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
      for (const { name, schema } of filters.filter((one) => !NO_FILTERS.includes(one.name))) {
        const values = existing[name] ?? schema?.enum ?? UNMATCHED_VALUES;
        if (!(await hasEffect(list, name, values))) ignored.push(`${list}?${name}`);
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

  /** Whether the filter `name` changes the list's rows for at least one of these values. */
  async function hasEffect(list: string, name: string, values: readonly string[]): Promise<boolean> {
    // These filters only work together with another one.
    const togetherWith: Readonly<Record<string, string>> = {
      '/missing-stations?hideNotDue': 'month=2098-01',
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

  describe('the edges of routes', () => {
    it('the place of a pushed bill and its need for attention must both fit', async () => {
      // The push has one bill. It is STALE, which needs no attention.
      for (const [query, count] of [
        ['false', 1],
        ['false&place=STALE', 1],
        ['true&place=STALE', 0],
        ['false&place=CURRENT', 0],
      ] as const)
        expect(
          (await plane.ask('GET', `/pushes/${rows.pushId}/bills?needsAttention=${query}`)).body.items,
          query,
        ).to.have.length(count);
    });

    it('a filter that would be ignored and a malformed cursor are refused', async () => {
      const cursors = ['x.2026-10', '1.2026-13', '1.2026-10.1'].map(
        (cursor) => `/payment-sessions/${rows.sessionId}/bills?cursor=${cursor}`,
      );
      for (const path of ['/operations?subjectKind=ORDER', '/pushes?format=csv&cursor=1', ...cursors])
        expect((await plane.ask('GET', path)).status, path).to.equal(400);
    });

    it('PAY-1 PAY-9 a session has no candidates outside its months, and an unknown selection is refused', async () => {
      const session = await insertNumberedRow(test.store, Sessions, {
        partner_org_id: rows.partnerOrgId,
        mode: 'NEW',
        status: 'PUBLISHED',
        creator_user_id: 'Lin',
        months: JSON.stringify(['2026-09']),
      });
      const path = `/payment-sessions/${session}/candidate-totals`;
      expect((await plane.ask('GET', `${path}?billYearMonth=2026-10`)).body).to.deep.include({
        notPayable: [],
        differingChosen: { bills: 0, amount: '0.00' },
        blockedChosen: 0,
        byObstacle: [],
        known: true,
        outdated: false,
        unfinishedBills: 0,
      });
      expect((await plane.ask('GET', `${path}?stationSelection=999`)).body.code).to.equal(
        'NO_SUCH_SELECTION',
      );
    });

    it('a note needs a station or a difference that exists', async () => {
      for (const subject of [{ stationId: '999', billYearMonth: '2026-10' }, { differenceId: '999' }])
        expect((await plane.ask('POST', '/notes', { ...subject, text: 'lost' })).body.code).to.equal(
          'NOTHING_TO_NOTE',
        );
    });

    it('twenty of our stations are shown, and the answer says whether there are more', async () => {
      const stations = Array.from({ length: 21 }, (_, at) => ({
        id: at + 1,
        station_no: `MANY-${at === 0 ? 'A' : 'B'}${at}`,
        name: 'Roof',
      }));
      await insertRows(test.store, PropStations, stations);
      // The first search matches all 21 stations, the second exactly 20.
      for (const [search, more] of [
        ['MANY-', true],
        ['%20MANY-B%20', false],
      ]) {
        const { body } = await plane.ask('GET', `/platform-stations?search=${search}`);
        expect([body.items.length, body.more]).to.deep.equal([20, more]);
      }
    });
  });
});
