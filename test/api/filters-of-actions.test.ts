/**
 * The conditions of the lists of payments, bulk actions, imports and operations, each tried with rows that miss only
 * this condition.
 *
 * `filters-set-up.ts` describes the rows and how to read a case.
 */
import { importView } from '../../src/api/imports/import-view.ts';
import { bulkActionTaskCode, ItemState } from '../../src/domain/bulk/bulk-action.ts';
import { wholeReleaseKey } from '../../src/domain/payments/locks/lock-release.ts';
import { findLastOperation } from '../../src/store/audit/operation-audit.ts';
import { listOperations } from '../../src/store/audit/operation-lists.ts';
import { findSubjects } from '../../src/store/audit/subject-names.ts';
import { listItems, listStartedActions, sumRetriedPlaces } from '../../src/store/bulk/bulk-action-lists.ts';
import type { Db } from '../../src/store/db.ts';
import { listImportRows, listImports, showImport } from '../../src/store/imports/import-lists.ts';
import { isoInstant } from '../../src/store/instant.ts';
import { listOrderBills } from '../../src/store/payments/orders/order-bill-lists.ts';
import { readOrderFigures } from '../../src/store/payments/orders/order-figures.ts';
import {
  listOrderBillsById,
  listOrderBillsByStation,
} from '../../src/store/payments/results/named-order-bills.ts';
import {
  countPartnerBills,
  countSessionLocks,
  listCandidates,
  listChosen,
  sumCandidates,
  sumChosen,
} from '../../src/store/payments/selection/session-bill-lists.ts';
import { findListedOrder } from '../../src/store/payments/session-and-order-lists.ts';
import {
  EARLIER,
  expectCases,
  expectFound,
  FIRST_PAGE,
  LATER,
  OTHER,
  type RowCase,
  type Rows,
  type Variant,
} from '../support/database/row-cases.ts';
import type { Locks, PaymentFacts, Sessions } from '../support/database/tables.ts';
import type { Columns } from '../support/rows/factory.ts';
import { setUpLists, test } from './filters-set-up.ts';

describe('control: filters', () => {
  setUpLists();

  describe('each condition of the lists of payments', () => {
    const SESSION = { sessionId: '1', partnerOrgId: '1', ownLocks: null };
    const MONTHS = { months: ['2026-10', '2026-08'], stationSelection: '1' };
    // By default, a lock is RESERVED.
    const RELEASED = { lock_status: 'RELEASED' } satisfies Columns<typeof Locks>;

    it('PAY-9 CON-11 candidates are the partner’s bills in the months of the session and on the selected stations', async () => {
      const rows = { mapping: {}, selected: {}, snapshot: {} };
      const notFound = [
        { snapshot: OTHER.partner },
        { snapshot: OTHER.month },
        { snapshot: OTHER.station },
        { snapshot: { partner_bill_id: null } },
      ] satisfies Variant[];
      await expectFound(test.store, rows, (db) => sumCandidates(db, SESSION, MONTHS), { notFound });
      await expectFound(
        test.store,
        rows,
        async (db) =>
          (await listCandidates(db, SESSION, MONTHS, { selectable: null, chosen: null }, FIRST_PAGE)).rows,
        { notFound },
      );
      await expectCases(
        test.store,
        { ...rows, chosen: {} },
        async (db) =>
          (
            await listCandidates(db, SESSION, MONTHS, { selectable: null, chosen: false }, FIRST_PAGE)
          ).rows.map((row) => Number(row.isChosen)),
        [
          [{}, []],
          [{ chosen: OTHER.month }, [0]],
          [{ chosen: OTHER.station }, [0]],
          [{ chosen: { session_id: 2 } }, [0]],
        ],
      );
      await expectCases(
        test.store,
        { mapping: {}, selected: {}, account: {}, bill: {} },
        (db) => countPartnerBills(db, SESSION, MONTHS),
        [
          [{}, 1],
          [{ bill: OTHER.partner }, 0],
          [{ bill: OTHER.month }, 0],
          [{ account: OTHER.stationNo }, 0],
          [{ selected: { selection_id: 2 } }, 0],
        ],
      );
    });

    it('PAY-9 a selected bill has the amount of its own snapshot, and pages continue within a station', async () => {
      const list = (db: Db) =>
        listChosen(
          db,
          SESSION,
          { dropped: false, stationSelection: null },
          { after: { platformStationId: '1', month: '2026-09' }, limit: 5 },
        );
      await expectFound(test.store, { chosen: {} }, list, {
        found: [{ chosen: { ...OTHER.station, ...OTHER.month } }],
        notFound: [
          { chosen: OTHER.month },
          { chosen: { platform_station_id: 0 } },
          { chosen: { session_id: 2 } },
          { chosen: { drop_reason: 'LOCKED' } },
        ],
      });
      await expectCases(
        test.store,
        { chosen: {}, snapshot: { current_payable: 7 } },
        async (db) => [(await list(db))[0]!.currentPayable, (await sumChosen(db, '1', '1'))[0]!.amount],
        [
          [{ chosen: [{}, { session_id: 2 }] }, ['7.00', '7.00']],
          [{ snapshot: OTHER.partner }, [null, '0.00']],
          [{ snapshot: OTHER.station }, [null, '0.00']],
          [{ snapshot: OTHER.month }, [null, '0.00']],
        ],
      );
    });

    it('PAY-11 a session counts only its own locks', async () => {
      await expectCases(test.store, { lock: {} }, (db) => countSessionLocks(db, '1', '1'), [
        [{}, { held: 1, released: 0 }],
        [{ lock: RELEASED }, { held: 0, released: 1 }],
        [{ lock: { session_id: 2 } }, { held: 0, released: 0 }],
      ]);
    });

    it('PAY-11 an order shows the figures of its published version, and the session that is still open', async () => {
      const figures = {
        months: ['2026-10'],
        otherNameCount: 0,
        differing: { bills: 0, amount: '0.00' },
        paidAmount: '3.00',
        locks: { held: 1, released: 0 },
        openSessionId: '1',
      };
      const closed = [
        { status: 'PUBLISHED' },
        { status: 'CANCELLED' },
        { invalidated_flag: 1 },
        { target_payment_order_id: 2 },
      ] satisfies Columns<typeof Sessions>[];
      await expectCases(
        test.store,
        { order: {}, version: {}, orderBill: {}, lock: {}, payment: {}, session: {} },
        (db) => readOrderFigures(db, '1'),
        [
          [{}, figures],
          [
            { version: { target_data_version: 2 }, payment: OTHER.order, lock: RELEASED },
            { ...figures, months: [], paidAmount: '0.00', locks: { held: 0, released: 1 } },
          ],
          ...closed.map((columns): RowCase => [{ session: columns }, { ...figures, openSessionId: null }]),
        ],
      );
      await expectCases(
        test.store,
        { order: {}, version: {}, plan: {} },
        async (db) => {
          const one = await findListedOrder(db, '1');
          return one && [one.amount, one.lastVersionStatus];
        },
        [
          [
            { version: [{}, { id: 2, target_data_version: 2, version_build_status: 'BUILDING' }] },
            ['10.00', 'BUILDING'],
          ],
          [{ version: OTHER.order }, [null, null]],
          [{ order: { deleted: 1 } }, null],
        ],
      );
    });

    it('PAY-11 an order bill shows its own payments, failures and lock, not those of the bill in another order', async () => {
      const rows = { mapping: {}, orderBill: {}, payment: {}, failure: {}, lock: {} };
      const other = { order_bill_id: 2 } satisfies Columns<typeof Locks>;
      const inOtherOrder = { payment: other, failure: other, lock: other };
      // 3.00 was paid, and 1.00 of it was reversed later.
      const reversed = [{}, { event_id: 'E2', amount: -1, paid_time: LATER }] satisfies Columns<
        typeof PaymentFacts
      >[];
      const inOtherVersion = { orderBill: { payment_order_version_id: 2 } } satisfies Variant;
      await expectCases(
        test.store,
        rows,
        async (db) =>
          (
            await listOrderBills(db, { versionId: '1', stationSelection: null }, { afterId: '0', limit: 5 })
          ).flatMap((one) => [
            one.paidAmount,
            one.paidTime,
            Number(one.hasFailed),
            one.failureReason,
            one.lockStatus,
          ]),
        [
          [
            { payment: reversed, failure: [{}, { event_id: 'E2', reason: 'last', create_time: LATER }] },
            ['2.00', EARLIER, 1, 'last', 'RESERVED'],
          ],
          [inOtherOrder, ['0.00', null, 0, null, null]],
          [inOtherVersion, []],
        ],
      );
      for (const list of [
        (db: Db) => listOrderBillsById(db, '1', ['1']),
        (db: Db) => listOrderBillsByStation(db, { id: '1', partnerOrgId: '1' }, ['S1']),
      ])
        await expectCases(test.store, rows, async (db) => (await list(db)).map((one) => one.paid), [
          [{ payment: reversed }, ['2.00']],
          [inOtherOrder, ['0.00']],
          [inOtherVersion, []],
        ]);
    });
  });

  describe('each condition of the lists of bulk actions, imports and operations', () => {
    it('bulk actions are listed when they are complete and started, each with its own sums and stop request', async () => {
      const list = async (db: Db) =>
        (await listStartedActions(db, { kind: 'VERIFY', startedBy: 'Lin' }, FIRST_PAGE)).items;
      await expectFound(test.store, { action: {} }, list, {
        notFound: [
          { action: { is_complete: 0 } },
          { action: { start_time: null } },
          { action: { kind: 'RETRY' } },
          { action: { started_by: 'Wu' } },
        ],
      });
      await expectCases(
        test.store,
        {
          action: {},
          item: { difference_status: 'PARTNER_ONLY' },
          task: { task_code: bulkActionTaskCode('1') },
        },
        async (db) => (await list(db)).map((one) => [one.sums.differing.items, Number(one.stopRequested)]),
        [
          [
            // Newest first: action 2 has nothing, action 1 has the item and the stop request.
            { action: [{}, { id: 2 }], stop: {} },
            [
              [0, 0],
              [1, 1],
            ],
          ],
          [{ item: { state: ItemState.LEFT_OUT } }, [[0, 0]]],
          [{ item: { difference_status: 'MATCHED' } }, [[0, 0]]],
          [{ item: { difference_status: null } }, [[0, 0]]],
        ],
      );
    });

    it('BLK-1 CON-11 items are filtered by action, state, reason and station, and only retried ones have a place', async () => {
      const rows = {
        mapping: {},
        selected: {},
        place: {},
        item: { item_no: 2, state: ItemState.DONE, reason: 'A' },
      } satisfies Rows;
      const notFound = [
        { item: { action_id: 2 } },
        { item: { state: ItemState.PENDING } },
      ] satisfies Variant[];
      await expectFound(
        test.store,
        rows,
        async (db) =>
          (
            await listItems(
              db,
              '1',
              { state: 'DONE', reason: 'A', stationSelection: '1' },
              { afterItemNo: 1, limit: 5 },
            )
          ).items,
        {
          notFound: [
            ...notFound,
            { item: { item_no: 1 } },
            { item: { reason: 'B' } },
            { item: OTHER.partner },
            { item: OTHER.stationNo },
          ],
        },
      );
      await expectFound(test.store, rows, (db) => sumRetriedPlaces(db, '1'), {
        notFound: [...notFound, { place: OTHER.push }, { place: { row_no: 2 } }],
      });
    });

    it('a complete import counts its own rows that are still to be saved, and its rows can be filtered', async () => {
      await expectCases(
        test.store,
        { upload: {}, uploadRow: {} },
        async (db) =>
          (await listImports(db, { kind: null, partnerOrgId: '1' }, FIRST_PAGE)).items.map(
            (one) =>
              importView(test.store, one, {
                operator: { name: 'Lin', roles: ['viewer'], userId: '1', isAdminToken: false },
                language: 'en',
              }).pendingRows,
          ),
        [
          [{ upload: [{}, { id: 2 }] }, [0, 1]],
          [{ uploadRow: { outcome: 'CHANGED' } }, [1]],
          [{ uploadRow: { outcome: 'REFUSED' } }, [0]],
          [{ uploadRow: { is_done: 1 } }, [0]],
          [{ upload: OTHER.partner }, []],
        ],
      );
      await expectCases(test.store, { upload: {} }, (db) => showImport(db, '1'), [
        [{ upload: { is_complete: 0 } }, null],
      ]);
      await expectFound(
        test.store,
        { upload: {}, mapping: {}, selected: {}, uploadRow: { row_no: 2 } },
        (db) =>
          listImportRows(
            db,
            { importId: '1', outcome: 'CREATED', stationSelection: '1' },
            { afterRowNo: 1, limit: 5 },
          ),
        {
          notFound: [
            { mapping: OTHER.partner },
            { uploadRow: OTHER.stationNo },
            { uploadRow: { import_id: 2 } },
            { uploadRow: { row_no: 1 } },
            { uploadRow: { outcome: 'CHANGED' } },
          ],
        },
      );
    });

    it('USR-8 the operations of an order include its sessions and releases, from the first time and before the second', async () => {
      const filter = {
        actor: 'Lin',
        action: null,
        target: '1',
        subjectKind: 'ORDER',
        order: null,
        stationSelection: null,
        from: isoInstant(EARLIER),
        to: isoInstant(LATER),
      } as const;
      const release = (versionId: string) => ({
        action: 'LOCK_RELEASE',
        target: wholeReleaseKey(versionId, 'A'),
      });
      await expectFound(
        test.store,
        { audit: {}, version: { session_id: 7 } },
        async (db) => (await listOperations(db, filter, FIRST_PAGE)).items,
        {
          found: [
            { version: [] },
            { audit: release('1') },
            { audit: { action: 'PAYMENT_SESSION_OPEN', target: '7' } },
          ],
          notFound: [
            { audit: release('12') },
            { audit: release('1'), version: OTHER.order },
            { audit: { target: '7' } },
            { audit: { action: 'PARTNER_CHANGE' } },
            { audit: { actor: 'Wu' } },
            { audit: { create_time: LATER } },
            { audit: { create_time: '2019-12-31' } },
          ],
        },
      );
      await expectCases(
        test.store,
        { audit: {} },
        async (db) => (await findLastOperation(db, { action: 'PAYMENT_ORDER_VOID', target: '1' }))?.actor,
        [
          [
            {
              audit: [
                {},
                { id: 2, actor: 'Wu' },
                { id: 3, target: '2' },
                { id: 4, action: 'PARTNER_CHANGE' },
              ],
            },
            'Wu',
          ],
        ],
      );
    });

    it('USR-8 an operation on a bill links to its station, if the station has a mapping', async () => {
      const entry = { action: 'BILL_VERIFICATION', target: '1' };
      await expectCases(
        test.store,
        { mapping: { id: 7 }, account: {}, bill: {} },
        async (db) => (await findSubjects(db, [entry])).get(entry)!.id,
        [
          [{}, '7'],
          [{ mapping: [] }, null],
        ],
      );
    });

    it('the subject of an operation has the best name that is known', async () => {
      const entries = [
        { action: 'BILL_VERIFICATION', target: '1' },
        { action: 'STATION_MAPPING_NAME', target: '1:S1' },
        { action: 'PAYMENT_SESSION_OPEN', target: '1' },
        { action: 'LOCK_RELEASE', target: wholeReleaseKey('7', 'A') },
      ];
      await expectCases(
        test.store,
        { partner: {}, mapping: {}, account: {}, bill: {}, session: {}, order: {}, version: { id: 7 } },
        async (db) => [...(await findSubjects(db, entries)).values()].map(({ name }) => name),
        [
          [{}, ['Wang 2026-10', 'S1', 'PO1', 'PO1']],
          [{ mapping: { household_name: 'Li' }, order: [] }, ['Li 2026-10', 'Li', 'Sun', null]],
          [
            { mapping: { household_name: 'Li', ...OTHER.partner }, account: { household_name: null } },
            ['S1 2026-10', null, 'PO1', 'PO1'],
          ],
        ],
      );
    });
  });
});
