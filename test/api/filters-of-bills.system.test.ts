/**
 * The conditions of the lists of bills and of pushes, each tried with rows that miss only this condition.
 *
 * `filters-set-up.ts` describes the rows and how to read a case.
 */
import { expect } from 'chai';
import { nameHousehold } from '../../src/actions/stations/save-mapping.ts';
import { searchTerms } from '../../src/domain/overview/search-terms.ts';
import { Place } from '../../src/domain/pushes/place.ts';
import type { Db } from '../../src/store/db.ts';
import {
  listBillLocks,
  listDifferences,
  listPartnerBills,
  listPlatformBills,
  listSnapshots,
} from '../../src/store/ledger/bills.ts';
import { searchStations } from '../../src/store/overview/search.ts';
import { readBillsToCheck } from '../../src/store/overview/today.ts';
import { findListedPartner, searchPartners } from '../../src/store/partners/partner-lists.ts';
import {
  listOrderBillsById,
  listOrderBillsByStation,
} from '../../src/store/payments/results/named-order-bills.ts';
import { listAnyPushes, loadPushes } from '../../src/store/pushes/push-lists.ts';
import { findMonthOfDifference } from '../../src/store/stations/notes.ts';
import { findPlatformStations } from '../../src/store/stations/platform-stations.ts';
import { listNamesOfRows } from '../../src/store/stations/station-names.ts';
import { listRowsWaitingForMapping } from '../../src/store/stations/waiting-bills.ts';
import { listAudit } from '../support/api/control-plane.ts';
import {
  EARLIER,
  expectCases,
  expectFound,
  FIRST_PAGE,
  LATER,
  OTHER,
  type RowCase,
  type Rows,
} from '../support/database/row-cases.ts';
import type { PushedRows } from '../support/database/tables.ts';
import type { Columns } from '../support/rows/factory.ts';
import { setUpLists, test } from './filters-set-up.ts';

describe('control: filters', () => {
  setUpLists();

  describe('each condition of the lists of bills', () => {
    const NO_FILTER = {
      partnerOrgId: null,
      platformStationId: null,
      monthFrom: null,
      monthTo: null,
      stationSelection: null,
    };
    const NO_BILL_FILTER = {
      ...NO_FILTER,
      verification: null,
      paymentStatus: null,
      lostVerification: null,
      part: null,
    };
    const stationRows = { partner: {}, mapping: {}, selected: {} };

    it('CON-11 a station has the rows of its own partner only, in the months that were asked for', async () => {
      for (const stationSelection of [null, '1']) {
        const filter = {
          ...NO_BILL_FILTER,
          partnerOrgId: '1',
          platformStationId: '1',
          monthFrom: '2026-10',
          stationSelection,
          status: null,
          rentDifferenceMin: null,
          deletedToo: false,
          lockStatus: 'RESERVED' as const,
        };
        await expectFound(
          test.store,
          { ...stationRows, difference: {} },
          async (db) => (await listDifferences(db, filter, FIRST_PAGE)).rows,
          {
            notFound: [
              { difference: OTHER.partner },
              { difference: { station_id: 2 } },
              { mapping: OTHER.station, difference: { station_id: 2 } },
            ],
          },
        );
        await expectFound(
          test.store,
          { ...stationRows, account: {}, bill: {} },
          async (db) => (await listPartnerBills(db, filter, FIRST_PAGE)).rows,
          { notFound: [{ account: OTHER.partner }, { account: OTHER.stationNo }, { bill: OTHER.month }] },
        );
        await expectFound(
          test.store,
          { ...stationRows, ownAccount: {}, ownBill: {} },
          async (db) => (await listPlatformBills(db, filter, FIRST_PAGE)).rows,
          {
            notFound: [
              { ownAccount: OTHER.partner },
              { ownAccount: { small_station_id: 2 } },
              { ownBill: { del_flag: 1 } },
            ],
          },
        );
        await expectFound(
          test.store,
          { ...stationRows, snapshot: {} },
          async (db) => (await listSnapshots(db, filter, FIRST_PAGE)).rows,
          { notFound: [{ snapshot: OTHER.partner }, { snapshot: OTHER.station }] },
        );
        await expectFound(
          test.store,
          { ...stationRows, lock: {} },
          async (db) => (await listBillLocks(db, filter, FIRST_PAGE)).rows,
          {
            notFound: [
              { lock: OTHER.partner },
              { lock: OTHER.station },
              { lock: OTHER.month },
              { lock: { lock_status: 'RELEASED' } },
            ],
          },
        );
      }
    });

    it('a page of a partner that is full after twelve months still leads to older bills', async () => {
      // A partner's bills are read twelve months at a time. The older bill is just within, just before, and long
      // before the first twelve. The result is the length of the page and the id in its cursor.
      await expectCases(
        test.store,
        { snapshot: {} },
        async (db) => {
          const { rows, next } = await listSnapshots(
            db,
            { ...NO_BILL_FILTER, partnerOrgId: '1' },
            { after: null, limit: 1 },
          );
          return [rows.length, next?.id];
        },
        [
          [{}, [1, undefined]],
          ...['2025-11', '2025-10', '2023-01'].map(
            (month): RowCase => [{ snapshot: [{}, { id: 2, bill_year_month: month }] }, [1, '1']],
          ),
        ],
      );
    });

    it('BLK-3 a lost verification counts only until the bill is verified again', async () => {
      const rows = {
        account: {},
        bill: { partner_query_status: 'NOT_VERIFIED', lost_verification: 'PUSHED_AGAIN' },
      } satisfies Rows;
      const filter = { ...NO_BILL_FILTER, monthFrom: '2026-10', lostVerification: 'PUSHED_AGAIN' as const };
      await expectCases(
        test.store,
        rows,
        async (db) => [
          (await listPartnerBills(db, filter, FIRST_PAGE)).rows.length,
          (await readBillsToCheck(db, '2026-10')).pushedAgain.bills,
        ],
        [
          [{}, [1, 1]],
          [{ bill: { partner_query_status: 'UNQUALIFIED' } }, [0, 0]],
          [{ bill: { lost_verification: 'PLATFORM_BILL_CHANGED' } }, [0, 0]],
          [{ bill: OTHER.month }, [0, 0]],
        ],
      );
    });

    it('the household’s name is that of the mapping, or else that of the station’s own account', async () => {
      const cases: RowCase[] = [
        [{}, ['Wang']],
        [{ mapping: { household_name: 'Li' } }, ['Li']],
        [{ account: OTHER.partner }, [null]],
        [{ account: OTHER.stationNo }, [null]],
        [{ mapping: [{}, { id: 2, ...OTHER.partner }] }, ['Wang']],
      ];
      const lists: ((db: Db) => Promise<Iterable<{ householdName: string | null }>>)[] = [
        async (db) => (await listSnapshots(db, NO_BILL_FILTER, FIRST_PAGE)).rows,
        (db) => listNamesOfRows(db, '1', [{ partnerStationNo: 'S1', billYearMonth: '2026-01' }]),
        (db) => listOrderBillsById(db, '1', ['1']),
        (db) => listOrderBillsByStation(db, { id: '1', partnerOrgId: '1' }, ['S1']),
      ];
      for (const list of lists)
        await expectCases(
          test.store,
          { mapping: {}, account: {}, snapshot: {}, orderBill: {} },
          async (db) => [...(await list(db))].map((row) => row.householdName),
          cases,
        );
    });

    it('USR-8 a change of a household’s name is audited, and the same name is not', async () => {
      const mapping = {
        id: '1',
        partnerOrgId: '1',
        partnerStationNo: 'S1',
        householdName: 'Li',
      } as Parameters<typeof nameHousehold>[1];
      const audited = {
        actor: 'Lin',
        action: 'STATION_MAPPING_NAME',
        target: '1:S1',
        before: { householdName: 'Li' },
        after: { householdName: null },
        reason: null,
      };
      await expectCases(
        test.store,
        { mapping: { household_name: 'Li' } },
        async (tx) => {
          for (const householdName of ['Li', null])
            expect(
              await nameHousehold(tx, mapping, householdName, { actor: 'Lin', reason: null }),
            ).to.include({ householdName });
          return listAudit(tx);
        },
        [[{}, [audited]]],
      );
    });

    it('notes belong to one month of one station, and a bill shows the last of them', async () => {
      await expectCases(
        test.store,
        { mapping: {}, account: {}, bill: {}, note: {} },
        async (db) =>
          (await listPartnerBills(db, NO_BILL_FILTER, FIRST_PAGE)).rows.flatMap((row) => [
            row.noteCount,
            row.noteId,
          ]),
        [
          [{ note: [{}, { id: 2 }] }, ['2', '2']],
          [{ note: OTHER.month }, ['0', null]],
          [{ note: { station_mapping_id: 2 } }, ['0', null]],
        ],
      );
      await expectCases(test.store, { mapping: {}, difference: {} }, (db) => findMonthOfDifference(db, '1'), [
        [{}, { stationId: '1', billYearMonth: '2026-10' }],
        [{ mapping: OTHER.partner }, null],
        [{ mapping: OTHER.station }, null],
      ]);
    });

    it('CON-5 a search takes wildcards literally, and ignores a name that the mapping has replaced', async () => {
      await expectCases(
        test.store,
        { mapping: {}, account: {}, station: {} },
        async (db) => (await searchStations(db, searchTerms('A_'), 1)).stations.map((one) => one.matchedBy),
        [
          [{ account: { household_name: 'xA_' } }, ['HOUSEHOLD_NAME']],
          [{ account: { household_name: 'A_' }, mapping: { household_name: 'Li' } }, []],
          [{ account: { household_name: 'A_', ...OTHER.partner } }, []],
          [{ mapping: { partner_station_no: 'AB' } }, []],
          [{ mapping: { partner_station_id: 'A_1' } }, ['PARTNER_STATION_ID']],
          [
            { mapping: { partner_station_id: 'A_' }, station: { station_no: 'A_1' } },
            ['PLATFORM_STATION_NO'],
          ],
        ],
      );
      await expectCases(
        test.store,
        { mapping: {} },
        async (db) => (await searchStations(db, searchTerms('1'), 1)).moreStations,
        [
          [{}, false],
          [{ mapping: [{}, { id: 2, ...OTHER.partner }] }, true],
        ],
      );
      await expectFound(
        test.store,
        { station: { station_no: 'A_1' } },
        (db) => findPlatformStations(db, 'A_', 5),
        { notFound: [{ station: { station_no: 'AB' } }, { station: { station_no: 'BA_' } }] },
      );
      await expectFound(test.store, { station: {} }, (db) => findPlatformStations(db, '1', 5), {
        found: [{ station: { station_no: '12' } }],
        notFound: [{ station: { id: 12 } }],
      });
      await expectFound(test.store, { partner: {} }, (db) => searchPartners(db, ['A_', '1'], 5), {
        found: [
          { partner: { ...OTHER.partner, name: 'xA_x' } },
          { partner: { ...OTHER.partner, org_code: 'xA_x' } },
        ],
        notFound: [{ partner: { partner_org_id: 12, name: 'ab' } }],
      });
    });

    it('CON-41 a partner counts its own stations and live keys, and shows its last push', async () => {
      await expectCases(
        test.store,
        { partner: {}, mapping: {}, key: {}, push: {} },
        async (db) => {
          const one = (await findListedPartner(db, '1'))!;
          return [one.stationCount, one.incompleteStationCount, one.liveKeyCount, one.lastPushAt];
        },
        [
          [{ push: [{ accept_no: 6, accepted_at: LATER }, OTHER.push] }, [1, 0, 1, LATER]],
          [{ mapping: { platform_station_id: null }, key: { revoked_at: LATER } }, [1, 1, 0, EARLIER]],
          [
            {
              mapping: { ...OTHER.partner, platform_station_id: null },
              key: OTHER.partner,
              push: OTHER.partner,
            },
            [0, 0, 0, null],
          ],
        ],
      );
    });
  });

  describe('each condition of the lists of pushes', () => {
    const NO_FILTER = {
      partnerOrgId: null,
      month: null,
      needsAttention: null,
      code: null,
      idempotencyKey: null,
      stationSelection: null,
    };

    it('a push needs attention for refused rows, or for the exceptions of its last completion', async () => {
      await expectFound(
        test.store,
        { push: {}, completion: { exception_count: 1 } },
        async (db) => (await listAnyPushes(db, { ...NO_FILTER, needsAttention: true }, FIRST_PAGE)).items,
        {
          found: [{ completion: [], push: { refused_count: 1 } }],
          notFound: [
            { completion: OTHER.push },
            { completion: [{}, { completion_no: 2, exception_count: 0 }] },
          ],
        },
      );
    });

    it('a push is in progress while it is open, and stale only if all its bills are', async () => {
      await expectCases(
        test.store,
        { push: { refused_count: 1, refused_amount: 2 }, completion: {}, place: { place: Place.STALE } },
        async (db) =>
          (await loadPushes(db, ['1'])).flatMap((one) => [
            one.state,
            Number(one.isStale),
            Number(one.attentionRows),
            one.attentionAmount,
          ]),
        [
          [{ completion: { exception_count: 3, exception_amount: 7 } }, ['COMPLETE', 1, 3, '7.00']],
          [{ open: {} }, ['IN_PROGRESS', 1, 1, '2.00']],
          [{ completion: [], place: [] }, ['IN_PROGRESS', 0, 1, '2.00']],
          [{ place: [{}, { row_no: 2, place: Place.CURRENT }] }, ['COMPLETE', 0, 1, '2.00']],
        ],
      );
    });

    it('a push without stored months is found by the months of its rows', async () => {
      await expectFound(
        test.store,
        { push: {}, sent: {} },
        async (db) => (await listAnyPushes(db, { ...NO_FILTER, month: '2026-10' }, FIRST_PAGE)).items,
        {
          found: [{ sent: [], pushMonth: {} }, { pushMonth: OTHER.push }],
          notFound: [{ sent: OTHER.month }, { sent: OTHER.push }, { pushMonth: OTHER.month }],
        },
      );
    });

    it('CON-43 a bill waits for a mapping only if it failed or was refused because of the mapping', async () => {
      const rows = {
        partner: {},
        mapping: {},
        push: {},
        sent: {},
        place: { place: Place.DIFF_FAILED, reason: 'NO_PLATFORM_STATION' },
      };
      const unknown = { refusal_reason: 'UNKNOWN_STATION' } satisfies Columns<typeof PushedRows>;
      await expectFound(test.store, rows, (db) => listRowsWaitingForMapping(db, '1'), {
        found: [
          { place: { reason: 'NO_BATCH_DEDUCTION' } },
          { place: { place: Place.INVALID }, sent: unknown },
        ],
        notFound: [
          { push: OTHER.partner },
          { sent: OTHER.stationNo },
          { place: { row_no: 2 } },
          { place: { reason: 'OTHER' } },
          { place: { place: Place.INVALID } },
          { mapping: { id: 2 }, place: { place: Place.INVALID }, sent: unknown },
        ],
      });
      await expectCases(
        test.store,
        { ...rows, account: {}, bill: {} },
        async (db) => (await listRowsWaitingForMapping(db, '1'))[0]!.billAcceptNo,
        [
          [{}, '5'],
          [{ bill: OTHER.month }, null],
          [{ account: OTHER.partner }, null],
          [{ account: OTHER.stationNo }, null],
        ],
      );
    });
  });
});
