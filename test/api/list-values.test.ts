/**
 * The values, order and pages of the operators' lists.
 *
 * `filters-set-up.ts` describes the rows and how to read a case.
 */

import { expect } from 'chai';
import { bulkActionTaskCode, ItemState } from '../../src/domain/bulk/bulk-action.ts';
import { mappingImportTaskCode } from '../../src/domain/imports/import-state.ts';
import { addMonths, shanghaiMonth } from '../../src/domain/month.ts';
import { readObstacles } from '../../src/domain/obstacles/obstacles.ts';
import { searchTerms } from '../../src/domain/overview/search-terms.ts';
import { wholeReleaseKey } from '../../src/domain/payments/locks/lock-release.ts';
import { Place } from '../../src/domain/pushes/place.ts';
import { stationTaskCode } from '../../src/domain/tasks/task-codes.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { recordOperations } from '../../src/store/audit/operation-audit.ts';
import { listOperations } from '../../src/store/audit/operation-lists.ts';
import { findSubjects } from '../../src/store/audit/subject-names.ts';
import { findListedAction, listItems, sumRetriedPlaces } from '../../src/store/bulk/bulk-action-lists.ts';
import { sumItems } from '../../src/store/bulk/item-sums.ts';
import { listImports, showImport } from '../../src/store/imports/import-lists.ts';
import { isoInstant } from '../../src/store/instant.ts';
import type { BillCursor } from '../../src/store/ledger/bill-page.ts';
import {
  listBillLocks,
  listDifferences,
  listPartnerBills,
  listPlatformBills,
  listSnapshots,
} from '../../src/store/ledger/bills.ts';
import { findDefaultMonth } from '../../src/store/ledger/default-month.ts';
import { withNotes } from '../../src/store/lists/names.ts';
import { listMissingStations } from '../../src/store/overview/missing-stations.ts';
import { searchOrders, searchPushIds, searchStations } from '../../src/store/overview/search.ts';
import { readBillsToCheck } from '../../src/store/overview/today.ts';
import { countFailedSubmits, countIncompleteMappings } from '../../src/store/overview/waiting.ts';
import {
  countLivePartnerKeys,
  getPartnerKey,
  listPartnerKeys,
} from '../../src/store/partners/partner-keys.ts';
import { findListedPartner, listPartners, searchPartners } from '../../src/store/partners/partner-lists.ts';
import { findPartner } from '../../src/store/partners/partners.ts';
import {
  listCandidates,
  listChosen,
  sumCandidates,
  sumChosen,
} from '../../src/store/payments/selection/session-bill-lists.ts';
import { countPushes, findPushOwner, listAnyPushes, loadPushes } from '../../src/store/pushes/push-lists.ts';
import { findMonthOfDifference, getNote } from '../../src/store/stations/notes.ts';
import { findPlatformStations } from '../../src/store/stations/platform-stations.ts';
import { listNamesOfRows } from '../../src/store/stations/station-names.ts';
import { listRowsWaitingForMapping } from '../../src/store/stations/waiting-bills.ts';
import { countUnfinishedWork } from '../../src/store/tasks/unfinished-work.ts';
import {
  EARLIER,
  expectCases,
  FIRST_PAGE,
  LATER,
  OTHER,
  type Row,
  type Variant,
  withRows,
} from '../support/database/row-cases.ts';
import type { Differences, Mappings } from '../support/database/tables.ts';
import type { Columns } from '../support/rows/factory.ts';
import { setUpLists, test } from './filters-set-up.ts';

describe('control: filters', () => {
  setUpLists();

  describe('the values, order and pages of the lists', () => {
    const NO_FILTER = {
      partnerOrgId: null,
      platformStationId: null,
      partnerStationNo: null,
      stationId: null,
      stationSelection: null,
      month: null,
      monthFrom: null,
      monthTo: null,
      billYearMonth: null,
      status: null,
      rentDifferenceMin: null,
      verification: null,
      paymentStatus: null,
      lostVerification: null,
      part: null,
      deletedToo: false,
      lockStatus: null,
      needsAttention: null,
      code: null,
      idempotencyKey: null,
    };
    const SESSION = { sessionId: '1', partnerOrgId: '1', ownLocks: null };
    const MONTHS = { months: ['2026-10'], stationSelection: null };
    const idsOf = (items: readonly { readonly id: string }[]) => items.map(({ id }) => Number(id));

    const partner = { partner_org_id: 2 } satisfies Columns<typeof Mappings>;
    const station = { ...partner, platform_station_id: 3 } satisfies Columns<typeof Mappings>;
    /** One bill with all that belongs to it. All ids differ, so that a join on a wrong column finds nothing. */
    const ONE_BILL: Variant = {
      partner,
      station: { id: 3 },
      mapping: { ...station, id: 4 },
      selected: { station_mapping_id: 4 },
      account: { ...partner, id: 5, first_bill_month: '2026-01', last_bill_month: '2026-10' },
      bill: { ...partner, id: 6, customer_account_id: 5, accept_no: 15 },
      ownAccount: { ...partner, id: 7, small_station_id: 3 },
      ownBill: { ...partner, id: 8, customer_account_id: 7, small_station_id: 3 },
      difference: { ...partner, id: 9, station_id: 3 },
      snapshot: { ...station, id: 10, deduction_amount: 2 },
      order: { ...partner, id: 11, create_user_id: 'Wu' },
      lock: { ...station, id: 12, payment_order_id: 11, lock_key: '3:2026-10' },
      note: { id: 13, station_mapping_id: 4, create_time: LATER },
      session: { ...partner, id: 14, target_payment_order_id: 11 },
      version: { id: 16, payment_order_id: 11 },
      chosen: { platform_station_id: 3 },
      item: partner,
      push: partner,
      upload: partner,
    };

    it('CON-7 each list shows the names of its station, the order that holds the month, and the last note', () =>
      withRows(test.store, ONE_BILL, async (db) => {
        const names = {
          partnerName: 'Sun',
          stationId: '4',
          partnerStationNo: 'S1',
          householdName: 'Wang',
          platformStationId: '3',
          platformStationNo: 'P1',
          platformStationName: 'Roof',
        };
        const expectOne = (found: readonly object[], values: object) => {
          expect(found).to.have.length(1);
          expect(found[0]).to.deep.include({ ...names, ...values });
        };
        const note = { id: '13', text: 'note', author: 'Lin' };
        const held = { billYearMonth: '2026-10', holderId: '11' };
        const noted = { ...held, noteCount: 1, lastNote: { ...note, createTime: isoInstant(LATER) } };
        const session = { ...SESSION, partnerOrgId: '2' };
        for (const filter of [
          { ...NO_FILTER, platformStationId: '3' },
          { ...NO_FILTER, stationSelection: '1' },
        ]) {
          const args = [db, filter, FIRST_PAGE] as const;
          expectOne((await listDifferences(...args)).rows.map(withNotes), noted);
          expectOne((await listPartnerBills(...args)).rows.map(withNotes), noted);
          expectOne((await listPlatformBills(...args)).rows.map(withNotes), {
            ...noted,
            platformAccountId: '7',
            deleted: 0,
          });
          expectOne((await listSnapshots(...args)).rows, held);
          expectOne((await listBillLocks(...args)).rows, { orderNo: 'PO1', orderCreatorUserId: 'Wu' });
          expectOne(await listChosen(db, session, { ...filter, dropped: false }, FIRST_PAGE), held);
          expectOne(
            (await listItems(db, '1', { ...filter, state: null, reason: null }, { afterItemNo: 0, limit: 1 }))
              .items,
            {},
          );
          const missing = await listMissingStations(
            db,
            { ...filter, month: '2026-11' },
            { afterStationId: null, limit: 1 },
          );
          expectOne(missing.items, { lastMonth: '2026-10', expectedAmount: '10.00', noteCount: '0' });
        }
        const candidates = await listCandidates(
          db,
          session,
          MONTHS,
          { selectable: false, chosen: true },
          FIRST_PAGE,
        );
        expectOne(candidates.rows, held);
        expect(
          candidates.rows.map((one) => [readObstacles(one.obstacles)[0], Number(one.isChosen)]),
        ).to.deep.equal([['LOCKED_BY_ORDER', 1]]);
        expectOne((await searchStations(db, searchTerms('3'), 1)).stations, {
          lastMonth: '2026-10',
          matchedBy: 'PLATFORM_STATION_ID',
        });
        expect(await getNote(db, '13')).to.include({ ...note, stationId: '4' });
        expect(await findMonthOfDifference(db, '9')).to.include({ stationId: '4' });
        const pushed = ['S1', 'S2'].map((partnerStationNo) => ({ partnerStationNo, billYearMonth: null }));
        expect((await listNamesOfRows(db, '2', pushed)).map((one) => one.stationId)).to.deep.equal([
          '4',
          null,
        ]);
        expect((await searchOrders(db, searchTerms('PO1')))[0]).to.include({
          paymentOrderId: '11',
          partnerName: 'Sun',
        });
        for (const one of [
          await findPushOwner(db, '1'),
          await showImport(db, '1'),
          ...(await loadPushes(db, ['1'])),
        ])
          expect(one).to.include({ partnerOrgId: '2', partnerName: 'Sun' });
      }));

    it('USR-8 each kind of audit entry links to its own subject', () =>
      withRows(test.store, ONE_BILL, async (db) => {
        // An entry's action and target, then the id and name of its subject in `ONE_BILL`.
        for (const [action, target, id, name] of [
          ['PARTNER_CHANGE', '2', '2', 'Sun'],
          ['PAYMENT_ORDER_VOID', '11', '11', 'PO1'],
          ['PAYMENT_SESSION_OPEN', '14', '11', 'PO1'],
          ['BILL_VERIFICATION', '6', '4', 'Wang 2026-10'],
          ['STATION_MAPPING_NAME', '2:S1', '4', 'S1'],
          ['STATION_MAPPING_NAME', 'S1', null, null],
          ['LOCK_RELEASE', wholeReleaseKey('16', 'A'), '11', 'PO1'],
          ['USER_CHANGE', '2', null, null],
        ] as const) {
          const entries = [
            { action, target },
            { action, target: 'unknown' },
          ];
          const subjects = [...(await findSubjects(db, entries)).values()];
          expect(
            subjects.flatMap((one) => [one.id, one.name]),
            action,
          ).to.deep.equal([id, name, null, null]);
        }
      }));

    it('USR-8 CON-11 the audit of a station has the changes of its bill, but not those of a partner with the same id', () =>
      withRows(test.store, ONE_BILL, async (db) => {
        const actions = [
          'PARTNER_CHANGE',
          'BILL_VERIFICATION',
          'DOUBLE_PAYMENT_APPROVE',
          'DOUBLE_PAYMENT_WITHDRAW',
        ] as const;
        const change = { actor: 'Lin', target: '6', before: { rent: 1 }, after: { rent: 2 }, reason: 'why' };
        // An empty list must write nothing.
        await recordOperations(db, []);
        await recordOperations(
          db,
          actions.map((action) => ({ ...change, action })),
        );
        const filter = {
          actor: null,
          action: null,
          target: null,
          subjectKind: null,
          order: null,
          from: null,
          to: null,
        };
        const { items } = await listOperations(db, { ...filter, stationSelection: '1' }, FIRST_PAGE);
        expect(items.map(({ action }) => action)).to.deep.equal(actions.slice(1).reverse());
        expect(items[0]).to.deep.include(change);
      }));

    it('CON-43 a bill that waits for a mapping names the comparison task of its own station', () =>
      withRows(
        test.store,
        {
          ...ONE_BILL,
          partner: { ...partner, versioned: 1 },
          bill: { ...ONE_BILL.bill, data_version: 2 },
          sent: { data_version: 3 },
          place: { place: Place.DIFF_FAILED, reason: 'NO_PLATFORM_STATION', rent: 7 },
          task: [
            { id: 20, task_code: stationTaskCode('1', 'S1') },
            { id: 21, task_code: 'COMPARE' },
          ],
          handover: [{}, { station_task_id: 20, message_task_id: 21 }],
        },
        async (db) => {
          expect(await listRowsWaitingForMapping(db, '4')).to.deep.equal([
            {
              billYearMonth: '2026-10',
              rent: '7.00',
              acceptNo: '5',
              accepted: true,
              dataVersion: '3',
              billAcceptNo: '15',
              billDataVersion: '2',
              taskCode: 'COMPARE',
            },
          ]);
        },
      ));

    it('CON-2 bills are sorted by month, partner and id, and a full last page has no next one', () =>
      withRows(
        test.store,
        {
          partner: [{}, { ...OTHER.partner, org_code: 'OTHER' }],
          snapshot: [
            { id: 1, ...OTHER.partner },
            { id: 2 },
            { id: 3, ...OTHER.station },
            { id: 4, ...OTHER.month },
            { id: 5, bill_year_month: '2025-10' },
            { id: 6, bill_year_month: '2026-11' },
          ],
        },
        async (db) => {
          const range = { monthFrom: '2026-09', monthTo: '2026-10' };
          for (const [filter, expected] of [
            [{}, [6, 1, 3, 2, 4, 5]],
            [range, [1, 3, 2, 4]],
            [{ ...range, monthTo: '2026-09' }, [4]],
            [{ partnerOrgId: '1' }, [6, 3, 2, 4, 5]],
            [{ ...range, partnerOrgId: '1' }, [3, 2, 4]],
            [{ ...range, platformStationId: '1' }, [1, 2, 4]],
          ] as const) {
            let after: BillCursor | null = null;
            for (const id of expected) {
              const page: Awaited<ReturnType<typeof listSnapshots>> = await listSnapshots(
                db,
                { ...NO_FILTER, ...filter },
                { after, limit: 1 },
              );
              expect(idsOf(page.rows), JSON.stringify(filter)).to.deep.equal([id]);
              after = page.next;
            }
            expect(after).to.equal(null);
          }
        },
      ));

    it('CON-2 missing stations are sorted by partner and number, and an unknown cursor gives none', () =>
      withRows(
        test.store,
        {
          mapping: [OTHER.partner, { id: 2, ...OTHER.stationNo, ...OTHER.station }, { id: 3 }],
        },
        async (db) => {
          // `expected` has the ids of the page, followed by the next cursor.
          for (const [afterStationId, expected] of [
            [null, ['3', '2', '2']],
            ['3', ['2', '1', null]],
            ['1', [null]],
            ['9', [null]],
          ] as const) {
            const { items, nextCursor } = await listMissingStations(
              db,
              { ...NO_FILTER, month: '2026-10' },
              { afterStationId, limit: 2 },
            );
            expect([...items.map((one) => one.stationId), nextCursor]).to.deep.equal(expected);
          }
        },
      ));

    it('the default month is the latest past month with bills, or else the previous month', async () => {
      const current = shanghaiMonth(Date.now());
      await expectCases(test.store, { bill: { bill_year_month: current } }, findDefaultMonth, [
        [{}, addMonths(current, -1)],
        [{ bill: [{}, { id: 2, bill_year_month: '2020-03' }] }, '2020-03'],
      ]);
    });

    it('CON-5 pushes are counted by partner, and found by id before the newest twenty of a trace', () =>
      withRows(
        test.store,
        {
          // Push 1 belongs to partner 2, pushes 2 to 22 to partner 1. All have the trace id "trace".
          push: [
            { ...OTHER.partner, refused_count: 1 },
            ...Array.from({ length: 21 }, (_, at): Row<'push'> => ({ push_id: at + 2 })),
          ],
          mapping: {},
          selected: {},
          sent: [{}, OTHER.push],
        },
        async (db) => {
          const count = async (filter: object) =>
            Object.fromEntries(await countPushes(db, { ...NO_FILTER, ...filter }));
          expect(await count({})).to.deep.equal({ 1: 21, 2: 1 });
          expect(await count({ needsAttention: false })).to.deep.equal({ 1: 21 });
          expect(await count({ stationSelection: '1' })).to.deep.equal({ 1: 1 });
          const newest = Array.from({ length: 20 }, (_, at) => String(22 - at));
          expect(await searchPushIds(db, searchTerms('trace 1 22'))).to.deep.equal(['1', ...newest]);
          expect(idsOf(await loadPushes(db, ['2', '99', '3', '1']))).to.deep.equal([2, 3, 1]);
          // `expected` has the ids of the page, followed by the next cursor.
          for (const [beforeId, expected] of [
            ['4', [3, 2, '2']],
            ['3', [2, 1, null]],
          ] as const) {
            const { items, nextCursor } = await listAnyPushes(db, NO_FILTER, { beforeId, limit: 2 });
            expect([...idsOf(items), nextCursor]).to.deep.equal(expected);
          }
        },
      ));

    it('CON-5 a search ranks whole names, beginnings, endings, pushed names, numbers and ids in this order', () =>
      withRows(
        test.store,
        {
          // Stations 1 to 9, from the worst match to the best. 3 matches through `station`, 6 through `account`.
          mapping: [
            { platform_station_id: 77 },
            { partner_station_id: '77' },
            { platform_station_id: 2 },
            { partner_station_no: '77x' },
            { partner_station_no: '77' },
            {},
            { household_name: 'x77' },
            { household_name: '77x' },
            { household_name: '77' },
          ].map((columns, at): Row<'mapping'> => ({ id: at + 1, partner_org_id: at + 1, ...columns })),
          station: { id: 2, station_no: '77' },
          account: { partner_org_id: 6, household_name: '77' },
        },
        async (db) => {
          const { stations } = await searchStations(db, searchTerms('77'), 10);
          expect(stations.map((one) => one.stationId).join(' ')).to.equal('9 8 7 6 5 4 3 2 1');
        },
      ));

    it('our station with the searched id comes first, then the others by number, each with its mappings', () =>
      withRows(
        test.store,
        {
          station: [
            { station_no: 'P|\\1' },
            { id: 2, station_no: '1C' },
            { id: 3, station_no: '1B' },
            { id: 4, station_no: '1A' },
          ],
          partner: [{}, { ...OTHER.partner, org_code: 'OTHER', name: 'Moon' }],
          mapping: [OTHER.partner, { id: 2 }],
        },
        async (db) => {
          const found = await findPlatformStations(db, '1', 3);
          expect(
            found.map(({ id, mappings }) => [id, ...mappings.map((one) => one.partnerName)]),
          ).to.deep.equal([['1', 'Moon', 'Sun'], ['4'], ['3']]);
          expect(idsOf(await findPlatformStations(db, '1A', 3))).to.deep.equal([4]);
          expect(idsOf(await findPlatformStations(db, 'P|\\', 3))).to.deep.equal([1]);
        },
      ));

    it('CON-41 partners come by id with their terms, and their own keys newest first', () =>
      withRows(
        test.store,
        {
          partner: [
            {},
            {
              ...OTHER.partner,
              org_code: 'A',
              versioned: 1,
              caps: '{"bill-station": 3}',
              payment_flow: 'DISABLED',
            },
          ],
          // Keys 1 and 2 are live, 3 is revoked, and 4 belongs to the other partner.
          key: [{}, { create_time: EARLIER }, { revoked_at: LATER }, OTHER.partner].map(
            (columns, at): Row<'key'> => ({
              id: at + 1,
              key_hash: String(at),
              ...columns,
            }),
          ),
        },
        async (db) => {
          for (const find of [findPartner, findListedPartner]) {
            expect(await find(db, '1')).to.deep.include({ versioned: false, caps: {}, pause: null });
            expect(await find(db, '2')).to.deep.include({
              versioned: true,
              caps: { 'bill-station': 3 },
              paymentFlow: 'DISABLED',
            });
            expect(await find(db, '3')).to.equal(null);
          }
          for (const found of [
            await searchPartners(db, ['sun'], 1),
            await listPartners(db, { search: null, paused: false }, { afterId: null, limit: 1 }),
          ])
            expect(found.map((one) => one.partnerOrgId)).to.deep.equal(['1']);
          expect(await searchPartners(db, [], 1)).to.deep.equal([]);
          expect((await listPartnerKeys(db, '1', 2)).flatMap((key) => [key.id, key.live])).to.deep.equal([
            '3',
            false,
            '2',
            true,
          ]);
          expect(await countLivePartnerKeys(db, '1')).to.equal(2);
          expect(await getPartnerKey(db, '1', '2')).to.deep.equal({
            id: '2',
            label: 'test',
            createTime: EARLIER,
            revokedAt: null,
            live: true,
            signing: 'NONE',
          });
          expect(await getPartnerKey(db, '1', '4').catch((error) => error)).to.be.instanceOf(Error);
        },
      ));

    it('PAY-9 candidates are added up by what decides their selection, and chosen bills by their reason', () =>
      withRows(
        test.store,
        {
          // Stations 1 to 4, with 1.00 to 4.00 payable. Station 3 has a deduction, and station 4 is locked.
          snapshot: [{}, {}, { deduction_amount: '0.01' }, {}].map(
            (columns, at): Row<'snapshot'> => ({
              id: at + 1,
              platform_station_id: at + 1,
              partner_bill_id: at + 1,
              payment_status: 'PAYABLE',
              partner_query_status: 'VERIFIED',
              current_payable: at + 1,
              partner_rent: 10,
              ...columns,
            }),
          ),
          lock: { platform_station_id: 4, partner_bill_id: 4 },
          chosen: [
            // `named`: the bill was selected by its id, not by a filter.
            { named: 1 },
            OTHER.month,
            OTHER.station,
            { ...OTHER.station, ...OTHER.month },
            { platform_station_id: 4, drop_reason: 'LOCKED' },
          ],
        },
        async (db) => {
          const groups = await sumCandidates(db, SESSION, MONTHS);
          expect(
            groups.map((one) => [one.obstacles, ...[one.bills, one.payable, one.rent].map(Number)]),
          ).to.have.deep.members([
            ['', 2, 3, 20],
            ['PRE_RENT_NOT_CHECKED', 1, 3, 10],
            ['LOCKED_BY_ORDER', 1, 4, 10],
          ]);
          // Of the four bills that were not dropped, only the two of 2026-10 have a snapshot: 1.00 + 2.00.
          expect(await sumChosen(db, '1', '1')).to.deep.equal([
            { reason: null, bills: '4', named: '1', amount: '3.00' },
            { reason: 'LOCKED', bills: '1', named: '0', amount: '4.00' },
          ]);
          // `listChosen` reads one row more than the limit, which shows that there is a next page.
          for (const [dropped, expected] of [
            [false, ['1 2026-09', '1 2026-10', '2 2026-09']],
            [true, ['4 2026-10']],
          ] as const) {
            const chosen = await listChosen(
              db,
              SESSION,
              { dropped, stationSelection: null },
              { after: null, limit: 2 },
            );
            expect(chosen.map((one) => `${one.platformStationId} ${one.billYearMonth}`)).to.deep.equal(
              expected,
            );
          }
        },
      ));

    it('BLK-1 a bulk action adds up its items by state, reason and place, and keeps its sums when it has ended', () =>
      withRows(
        test.store,
        {
          action: {},
          task: { task_code: bulkActionTaskCode('1'), status: TaskStatus.SUCCESS, result: '{"leftOut": []}' },
          // The amounts are 1, 2, 4, 8, 16 and 32, so that each sum shows which items it contains.
          item: [
            { state: ItemState.DONE },
            { state: ItemState.DONE, difference_status: 'MISMATCHED' },
            { state: ItemState.DONE, push_row_no: 2 },
            { state: ItemState.LEFT_OUT, reason: 'A' },
            { state: ItemState.LEFT_OUT, reason: 'B' },
            {},
          ].map((columns, at): Row<'item'> => ({ item_no: at + 1, amount: 2 ** at, ...columns })),
          place: [{}, { row_no: 2, place: Place.STALE }],
        },
        async (db) => {
          const sum = (items: number, amount: number) => ({ items, amount: amount.toFixed(2) });
          const { leftOut, ...sums } = await sumItems(db, '1');
          expect(sums).to.deep.equal({
            DONE: sum(3, 7),
            LEFT_OUT: sum(2, 24),
            PENDING: sum(1, 32),
            differing: sum(1, 2),
          });
          expect(leftOut).to.have.deep.members([
            { reason: 'A', ...sum(1, 8) },
            { reason: 'B', ...sum(1, 16) },
          ]);
          expect(await sumRetriedPlaces(db, '1')).to.deep.equal([
            { place: 'STALE', ...sum(1, 4) },
            { place: 'CURRENT', ...sum(2, 3) },
          ]);
          // An action that has ended shows the stored result of its task instead.
          expect((await findListedAction(db, '1'))!.sums).to.deep.equal({ leftOut: [] });
          // `expected` has the item numbers of the page, followed by the next cursor.
          for (const [afterItemNo, expected] of [
            [1, [2, 3, '3']],
            [4, [5, 6, null]],
          ] as const) {
            const { items, nextCursor } = await listItems(
              db,
              '1',
              { ...NO_FILTER, state: null, reason: null },
              { afterItemNo, limit: 2 },
            );
            expect([...items.map((one) => one.itemNo), nextCursor]).to.deep.equal(expected);
          }
        },
      ));

    it('CON-42 an import has the state of its task, and an incomplete one takes no room in a page', async () => {
      await expectCases(
        test.store,
        { upload: { start_time: '2026-01-01' }, task: { task_code: mappingImportTaskCode('1') } },
        async (db) =>
          (await listImports(db, { kind: null, partnerOrgId: null }, { beforeId: null, limit: 1 })).items[0]
            ?.state,
        [
          [{ task: [], upload: [{ start_time: null }, { id: 2, is_complete: 0 }] }, 'CHECKED'],
          // The task has three attempts.
          [{ task: { status: TaskStatus.FAILED, retry_count: 2 } }, 'RUNNING'],
          [{ task: { status: TaskStatus.FAILED, retry_count: 3 } }, 'FAILED'],
          [{ task: { activation: Activation.STOPPED } }, 'STOPPED'],
        ],
      );
    });

    it('CON-9 open matters count only mismatches of the month, incomplete mappings, and failed submits and tasks', async () => {
      const mismatched = { status: 'MISMATCHED', diff_rent: -3 } satisfies Columns<typeof Differences>;
      const one = { bills: 1, amount: '3.00' };
      const none = {
        mismatched: { bills: 0, amount: '0.00' },
        mismatchedToCheck: { bills: 0, amount: '0.00' },
        pushedAgain: { bills: 0, amount: '0.00' },
        incompleteMappings: 0,
        failedSubmits: 0,
        failedTasks: 0,
      };
      await expectCases(
        test.store,
        { difference: { status: 'PARTNER_ONLY' }, mapping: {}, session: {}, task: {} },
        async (db) => ({
          ...(await readBillsToCheck(db, '2026-10')),
          incompleteMappings: (await countIncompleteMappings(db)).count,
          failedSubmits: (await countFailedSubmits(db)).count,
          failedTasks: (await countUnfinishedWork(db, { kinds: ['failed'] }))[0]?.count ?? 0,
        }),
        [
          [{ difference: { ...mismatched, share_month: '2026-09' } }, none],
          [{ difference: mismatched }, { ...none, mismatched: one, mismatchedToCheck: one }],
          [{ difference: { ...mismatched, partner_query_status: 'VERIFIED' } }, { ...none, mismatched: one }],
          [
            { bill: { lost_verification: 'PUSHED_AGAIN' } },
            { ...none, pushedAgain: { bills: 1, amount: '10.00' } },
          ],
          [{ mapping: { platform_station_id: null } }, { ...none, incompleteMappings: 1 }],
          [{ session: { status: 'SUBMIT_FAILED' } }, { ...none, failedSubmits: 1 }],
          [{ task: { status: TaskStatus.FAILED, retry_count: 99 } }, { ...none, failedTasks: 1 }],
          [{ task: { status: TaskStatus.FAILED } }, none],
        ],
      );
    });
  });
});
