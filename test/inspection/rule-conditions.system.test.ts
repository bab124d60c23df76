/** Each condition of the inspection rules, tried with rows that miss only this condition. */
import { expect } from 'chai';
import { rules } from '../../src/actions/inspection/all.ts';
import { billWithoutDifference } from '../../src/actions/inspection/checks/bill-without-difference.ts';
import { failedVersionWithoutRelease } from '../../src/actions/inspection/checks/failed-version-without-release.ts';
import { guardWithoutStation } from '../../src/actions/inspection/checks/guard-without-station.ts';
import { mappingsOverlap } from '../../src/actions/inspection/checks/mappings-overlap.ts';
import { monthPaidTwice } from '../../src/actions/inspection/checks/month-paid-twice.ts';
import { overpaid } from '../../src/actions/inspection/checks/overpaid.ts';
import { partnerAccountTotals } from '../../src/actions/inspection/checks/partner-account-totals.ts';
import { placeDoesNotFit } from '../../src/actions/inspection/checks/place-does-not-fit.ts';
import { platformAccountTotals } from '../../src/actions/inspection/checks/platform-account-totals.ts';
import { platformBillGivenUp } from '../../src/actions/inspection/checks/platform-bill-given-up.ts';
import { preRentNotChecked } from '../../src/actions/inspection/checks/pre-rent-not-checked.ts';
import { projectionNotFacts } from '../../src/actions/inspection/checks/projection-not-facts.ts';
import { projectionTablesDiffer } from '../../src/actions/inspection/checks/projection-tables-differ.ts';
import { publishedLockReleased } from '../../src/actions/inspection/checks/published-lock-released.ts';
import { snapshotBehind } from '../../src/actions/inspection/checks/snapshot-behind.ts';
import { summaryTotals } from '../../src/actions/inspection/checks/summary-totals.ts';
import { twoLocksForOneMonth } from '../../src/actions/inspection/checks/two-locks-for-one-month.ts';
import type { InvariantRule } from '../../src/actions/inspection/rule.ts';
import { runRules } from '../../src/actions/inspection/run-rules.ts';
import { Place, type PlaceName, placesOf } from '../../src/domain/pushes/place.ts';
import { snapshotTaskCode, stationTaskCode } from '../../src/domain/tasks/task-codes.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import type { Db } from '../../src/store/db.ts';
import { findInRanges } from '../../src/store/inspection/find-in-ranges.ts';
import * as scanKeys from '../../src/store/inspection/scan-keys.ts';
import {
  rememberReportedFindings,
  removeOldReportedFindings,
} from '../../src/store/messages/reported-findings.ts';
import { row, type Statement, sql } from '../../src/store/statement.ts';
import { kindOf } from '../../src/store/tasks/guards.ts';
import {
  expectCases,
  expectFound,
  OTHER,
  type Row,
  type Rows,
  type Variant,
} from '../support/database/row-cases.ts';
import {
  type Locks,
  type PartnerBills,
  type Places,
  ProjectDifferences,
  type Snapshots,
  type Tasks,
} from '../support/database/tables.ts';
import { type Columns, insertRow } from '../support/rows/factory.ts';
import { setUpStore, store } from './inspect-set-up.ts';

describe('inspection: a run', () => {
  setUpStore();

  // How to read these tests (see `test/support/database/row-cases.ts`): the second argument names the base rows, such as `{
  // bill: {} }`. A variant changes or adds rows; a list gives several rows of a kind, and `[]` none.
  // - `expectFound`: the base rows and each variant in `found` give one finding, those in `notFound` none.
  // - `expectCases`: each case is [variant, expected result].
  // By default all rows belong together: ids are 1, the station number is S1 and the month 2026-10. `OTHER.…` separates
  // a row from the rest. The partner's `bill` has a rent of 10, `ownBill` of 20, and a `payment` is 3. A `task` waits
  // and has three attempts. `sent` is a pushed row, and its `place` is CURRENT.
  describe('each condition of a rule', () => {
    const findings = (rule: InvariantRule) => async (db: Db) => (await rule.find(db)).rows;
    const SUCCEEDED = { status: TaskStatus.SUCCESS };
    const GIVEN_UP = { status: TaskStatus.FAILED, retry_count: 3 } satisfies Columns<typeof Tasks>;

    it('INV-1 BILL_WITHOUT_DIFFERENCE: only the bill’s own difference counts', async () => {
      await expectFound(store, { mapping: {}, account: {}, bill: {} }, findings(billWithoutDifference), {
        found: [
          { place: {} },
          { difference: OTHER.partner },
          { difference: { station_id: 2 } },
          { difference: { share_month: '2026-09' } },
          { difference: { partner_bill_id: null } },
          { difference: { partner_bill_id: 2 } },
          { difference: {}, mapping: OTHER.partner },
        ],
        notFound: [{ difference: {} }, { bill: { del_flag: 1 } }, { place: { place: Place.DIFF_PENDING } }],
      });
    });

    it('INV-1 LCK-13 LCK-14 PUBLISHED_LOCK_RELEASED: only a released lock of the published submit counts', () =>
      expectFound(
        store,
        { version: {}, lock: { lock_status: 'RELEASED', release_reason: 'BUILD_FAILED' } },
        findings(publishedLockReleased),
        {
          notFound: [
            OTHER.order,
            { session_id: 2 },
            { submit_attempt: 2 },
            { data_version: 2 },
            { lock_status: 'ACTIVE' },
          ].map((lock) => ({ lock })),
        },
      ));

    it('INV-1 FAILED_VERSION_WITHOUT_RELEASE: a release of this version counts, with any reason', () =>
      expectFound(
        store,
        { version: { version_build_status: 'BUILD_FAILED' } },
        findings(failedVersionWithoutRelease),
        {
          // The release of version 12, whose id only begins like that of version 1.
          found: [{ task: { business_key: 'LOCK_RELEASE:12:BUILD_FAILED' } }],
          notFound: [{ task: { business_key: 'LOCK_RELEASE:1:COMPENSATION_RELEASE' } }],
        },
      ));

    it('INV-1 DEC-4 OVERPAID: only the bill’s own payments count, from all orders', () =>
      expectFound(store, { bill: { rent: 2 }, payment: {} }, findings(overpaid), {
        found: [{ bill: { rent: 5 }, payment: [{}, { event_id: 'E2', order_bill_id: 2, ...OTHER.order }] }],
        notFound: [
          { payment: { partner_bill_id: 2 } },
          { bill: { deduction_amount: 5 }, payment: { amount: 0 } },
        ],
      }));

    it('INV-1 MONTH_PAID_TWICE: two partners were paid for the same station and month', () => {
      const withSecond = (orderBill: Row<'orderBill'>, payment: Row<'payment'> = {}): Variant => ({
        orderBill: [
          {},
          { id: 2, payment_order_version_id: 2, partner_bill_id: 2, ...OTHER.partner, ...orderBill },
        ],
        payment: [{}, { event_id: 'E2', order_bill_id: 2, partner_bill_id: 2, amount: '0.01', ...payment }],
      });
      return expectCases(store, {}, async (db) => (await findings(monthPaidTwice)(db)).length, [
        [withSecond({}), 1],
        [withSecond(OTHER.month), 0],
        [withSecond(OTHER.station), 0],
        [withSecond({ partner_org_id: 1 }), 0],
        [withSecond({}, { order_bill_id: 3 }), 0],
      ]);
    });

    it('INV-1 OVP-8 MAPPINGS_OVERLAP: one shared month is enough, also if the newer mapping ends first, unless it was allowed', () => {
      const withSecond = (mapping: Row<'mapping'>): Variant => ({
        mapping: [{ active_from_month: '2026-03' }, { id: 2, ...OTHER.partner, ...mapping }],
      });
      return expectCases(store, {}, async (db) => (await findings(mappingsOverlap)(db)).length, [
        [withSecond({ active_to_month: '2026-03' }), 1],
        [withSecond({ active_to_month: '2026-02' }), 0],
        [withSecond({ active_to_month: '2026-03', overlap_reason: 'Handover month' }), 0],
        [withSecond(OTHER.station), 0],
      ]);
    });

    /** A verified bill of 10.00 whose difference has a wrong payable amount. */
    const wronglyPayable = {
      partner: { payment_flow: 'ENABLED' },
      bill: { partner_query_status: 'VERIFIED' },
      difference: { current_payable: 99 },
    } satisfies Rows;

    it('INV-1 DEC-20 PROJECTION_NOT_FACTS: the first status that applies is expected', () =>
      expectCases(
        store,
        wronglyPayable,
        async (db) => (await runRules(db, [projectionNotFacts]))[0]!.findings[0]?.detail.expectedStatus,
        [
          [{ partner: { payment_flow: 'DISABLED' }, bill: [] }, 'NOT_APPLICABLE'],
          [{ bill: { partner_query_status: 'UNQUALIFIED', rent: 0 } }, 'UNQUALIFIED'],
          [{ bill: { partner_query_status: 'NOT_VERIFIED', rent: 0 } }, 'NOT_VERIFIED'],
          [{ bill: [] }, 'NOT_VERIFIED'],
          [{ bill: { deduction_amount: 4, freeze_amount: 4 }, payment: {} }, 'PAID'],
          [{ bill: { deduction_amount: 10 } }, 'SETTLED'],
          [{ bill: { deduction_amount: '0.01' }, payment: {} }, 'PRE_RENT_NOT_CHECKED'],
          [{ bill: { deduction_amount: 0 }, payment: {} }, 'PARTIALLY_PAID'],
          [
            { bill: { deduction_amount: 1 }, difference: { pre_rent_check_result: 'FAIL' } },
            'PRE_RENT_FAILED',
          ],
        ],
      ));

    it('INV-1 DEC-24 PROJECTION_NOT_FACTS: only unfinished work on this difference excuses wrong amounts', () => {
      const refresh: Row<'task'> = { stage: 'account-shard', task_data: '{"differenceFactIds": ["1"]}' };
      const fullRefresh = { stage: 'account-full' };
      const stations = [{ platformStationId: '1', bills: [{ billYearMonth: '2026-10' }] }];
      const comparison: Row<'task'> = {
        stage: 'income-diff',
        task_data: JSON.stringify({ requestparams: { stations } }),
      };
      const tasks = [refresh, fullRefresh, comparison];
      return expectFound(store, wronglyPayable, findings(projectionNotFacts), {
        found: [
          ...tasks.map((task) => ({ task: { ...task, ...SUCCEEDED } })),
          { task: refresh, difference: { id: 2 } },
          { task: { ...fullRefresh, ...OTHER.partner } },
        ],
        notFound: [
          ...tasks.flatMap((task) => [{ task }, { task: { ...task, ...GIVEN_UP } }]),
          ...[Place.DIFF_FAILED, Place.ACCOUNT_PENDING, Place.ACCOUNT_FAILED, Place.SKIPPED].map((place) => ({
            place: { place },
          })),
        ],
      });
    });

    it('INV-1 GUARD_WITHOUT_STATION: one mapping, account or platform station of its own is enough', async () => {
      await expectFound(store, { guard: {} }, findings(guardWithoutStation), {
        found: [
          { mapping: OTHER.partner },
          { mapping: OTHER.stationNo },
          { account: OTHER.partner },
          { account: OTHER.stationNo },
        ],
        notFound: [{ mapping: {} }, { account: {} }],
      });
      await expectFound(
        store,
        { guard: { kind: kindOf('PLATFORM_STATION') } },
        findings(guardWithoutStation),
        {
          found: [{ mapping: OTHER.station }, { station: { id: 2 } }],
          notFound: [{ mapping: {} }, { station: {} }],
        },
      );
    });

    it('INV-1 PLATFORM_ACCOUNT_TOTALS: only an unfinished refresh of this account excuses wrong totals', async () => {
      const full = { stage: 'account-full' };
      const shard = (platformStationId: string) =>
        ({
          stage: 'account-shard',
          task_data: JSON.stringify({ platformAccountScopes: [{ platformStationId }] }),
        }) satisfies Columns<typeof Tasks>;
      // The account's totals are 0, although it has a bill.
      await expectFound(store, { ownAccount: {}, ownBill: {} }, findings(platformAccountTotals), {
        found: [
          { task: {} },
          { task: shard('2') },
          { task: { ...shard('1'), stage: 'income-diff' } },
          { task: { ...full, ...SUCCEEDED } },
          { task: { ...full, ...OTHER.partner } },
          { task: { ...shard('1'), ...OTHER.push } },
        ],
        notFound: [{ task: full }, { task: { ...shard('1'), ...GIVEN_UP } }],
      });
    });

    it('INV-1 PARTNER_ACCOUNT_TOTALS: the cumulative deduction is checked, also while a refresh is open', async () => {
      await expectFound(
        store,
        { account: { cumulative_deduction: 1 }, task: { stage: 'account-full' } },
        findings(partnerAccountTotals),
        { notFound: [{ account: { cumulative_deduction: 0 } }] },
      );
    });

    it('INV-1 PLATFORM_BILL_GIVEN_UP: the bill’s own comparison was cancelled, and no other is due', async () => {
      const data = {
        requestparams: { stations: [{ platformStationId: '1', bills: [{ billYearMonth: '2026-10' }] }] },
      };
      await expectFound(
        store,
        {
          ownBill: {},
          task: { stage: 'income-diff', status: TaskStatus.CANCELLED, task_data: JSON.stringify(data) },
        },
        findings(platformBillGivenUp),
        {
          found: [
            { difference: OTHER.partner },
            { difference: { station_id: 2 } },
            { difference: { share_month: '2026-09' } },
          ],
          notFound: [
            { difference: {} },
            { ownBill: { del_flag: 1 } },
            { ownBill: OTHER.month },
            { ownBill: { small_station_id: 2 } },
            { task: OTHER.partner },
            { task: OTHER.push },
            { task: SUCCEEDED },
            { task: { stage: 'account-shard' } },
            ...[TaskStatus.PENDING, TaskStatus.RUNNING, TaskStatus.FAILED].map(
              (status): Variant => ({
                task: [{}, { id: 2, task_code: 'T2', status }],
              }),
            ),
          ],
        },
      );
    });

    it('INV-1 SNAPSHOT_BEHIND: each outdated value is found, unless work remains that will update it', async () => {
      const same = { financial_version: 2, payment_status: 'PAYABLE' } satisfies Columns<typeof Snapshots>;
      const own = { task_code: snapshotTaskCode('1', '1') } satisfies Columns<typeof Tasks>;
      await expectFound(
        store,
        { bill: {}, difference: same, snapshot: { ...same, financial_version: 1 } },
        findings(snapshotBehind),
        {
          found: [
            { snapshot: { ...same, payment_status: 'PAID' } },
            { snapshot: { ...same, paid_amount: 1 } },
            { snapshot: { ...same, current_payable: 1 } },
            { place: {} },
            { task: { ...own, ...SUCCEEDED } },
          ],
          notFound: [
            { snapshot: same },
            { snapshot: { financial_version: 3 } },
            { snapshot: OTHER.partner },
            { snapshot: OTHER.station },
            { snapshot: OTHER.month },
            { place: { place: Place.SNAPSHOT_PENDING } },
            { task: { ...own, ...GIVEN_UP } },
            { task: { stage: 'account-full' } },
          ],
        },
      );
    });

    it('INV-1 PRE_RENT_NOT_CHECKED: the bill has a deduction, and is payable or held by its own live lock', async () => {
      const notPayable = { bill: { current_payable: 0 } } satisfies Variant;
      await expectFound(
        store,
        {
          partner: { payment_flow: 'ENABLED' },
          bill: { deduction_amount: '0.01', current_payable: '0.01' },
          difference: {},
        },
        findings(preRentNotChecked),
        {
          found: [
            { place: {} },
            { ...notPayable, difference: { current_payable: 1 } },
            { ...notPayable, lock: {} },
          ],
          notFound: [
            notPayable,
            { bill: { deduction_amount: 0 } },
            { partner: { payment_flow: 'DISABLED' } },
            { partner: { payment_flow: null } },
            { place: { place: Place.ACCOUNT_PENDING } },
            ...[OTHER.month, OTHER.station, { partner_bill_id: 2 }, { lock_status: 'RELEASED' }].map(
              (lock) => ({ ...notPayable, lock }),
            ),
          ],
        },
      );
    });

    it('INV-1 PROJECTION_TABLES_DIFFER: one differing bill is enough, unless it is deleted or will be refreshed', async () => {
      await expectFound(
        store,
        { bill: {}, ownBill: { paid_amount: 1 }, difference: { platform_bill_id: 1 } },
        findings(projectionTablesDiffer),
        {
          found: [{ place: {} }, { bill: [] }, { ownBill: [], bill: { paid_amount: 1 } }],
          notFound: [
            { ownBill: { del_flag: 1 } },
            { place: { place: Place.ACCOUNT_PENDING } },
            { task: { stage: 'account-full' } },
          ],
        },
      );
    });

    it('INV-1 DIF-9 SUMMARY_TOTALS: each status and rent is compared with its own column, in its own company and month', async () => {
      // Ten differences: 1 MATCHED, 2 MISMATCHED, 3 PARTNER_ONLY and 4 PLATFORM_ONLY. A finding's id is
      // `company/month`.
      const statuses = ['MATCHED', 'MISMATCHED', 'PARTNER_ONLY', 'PLATFORM_ONLY'].flatMap((status, index) =>
        Array<string>(index + 1).fill(status),
      );
      const differences = (change: Rows['difference']): Variant => ({
        difference: statuses.map(
          (status, index): Row<'difference'> => ({
            id: index + 1,
            station_id: index + 1,
            status,
            ...change,
          }),
        ),
      });
      const findWithSummary = async (db: Db) => {
        await insertRow(db, ProjectDifferences, {
          project_company_id: 1,
          share_month: '2026-10',
          difference_count: 10,
          matched_count: 1,
          mismatched_count: 2,
          partner_only_count: 3,
          platform_only_count: 4,
          partner_rent: 70,
          platform_rent: 20,
          diff_rent: 50,
        });
        return (await summaryTotals.find(db)).rows.map((row) => row.targetId);
      };
      await expectCases(
        store,
        { difference: { partner_rent: 7, platform_rent: 2, diff_rent: 5 } },
        findWithSummary,
        [
          [differences({}), []],
          [differences({ project_company_id: 2 }), ['1/2026-10', '2/2026-10']],
          [differences({ share_month: '2026-09' }), ['1/2026-09', '1/2026-10']],
        ],
      );
    });

    it('INV-1 TWO_LOCKS_FOR_ONE_MONTH: both locks are live, whichever partners they belong to', async () => {
      const second = { id: 2, lock_key: 'L2' } satisfies Columns<typeof Locks>;
      const released = { lock_status: 'RELEASED' } satisfies Columns<typeof Locks>;
      await expectCases(
        store,
        { lock: {} },
        async (db) => (await twoLocksForOneMonth.find(db)).rows.map((row) => row.targetId),
        [
          [{ lock: [OTHER.partner, second] }, ['2']],
          [{ lock: [released, second] }, []],
          [{ lock: [{}, { ...second, ...released }] }, []],
          [{ lock: [OTHER.month, second] }, []],
          [{ lock: [OTHER.station, second] }, []],
        ],
      );
    });

    /**
     * A CURRENT row that lacks only its snapshot. Task 1 stands for the task of whichever stage a variant refers to.
     */
    const PLACED_ROWS = {
      sent: {},
      bill: {},
      difference: {},
      task: { task_code: stationTaskCode('1', 'S1'), request_generation: 1 },
      place: { bill_id: 1, diff_id: 1, account_task_id: 1 },
    } satisfies Rows;
    /** The row in this place. A row that has dropped out also needs the step at which it left the funnel. */
    const rowAt = (name: PlaceName, columns: Rows['place'] = {}, others: Variant = {}): Variant => ({
      ...others,
      place: {
        place: Place[name],
        left_at: [...placesOf('under way'), 'CURRENT'].includes(name) ? null : 1,
        ...columns,
      },
    });

    it('INV-1 PLACE_DOES_NOT_FIT: each contradiction is found when it is the only one', async () => {
      const noBill = { bill_id: null } satisfies Columns<typeof Places>;
      const handedOver = { handover: { message_task_id: 1 } } satisfies Variant;
      const requested = { snapshot_task_id: 1, snapshot_generation: 1 } satisfies Columns<typeof Places>;
      const waiting = [
        rowAt('STATION_PENDING', noBill),
        rowAt('DIFF_PENDING', {}, handedOver),
        rowAt('ACCOUNT_PENDING'),
        rowAt('SNAPSHOT_PENDING', requested),
      ];
      const failed = [
        rowAt('STATION_FAILED', noBill),
        rowAt('DIFF_FAILED', {}, handedOver),
        rowAt('ACCOUNT_FAILED'),
        rowAt('SNAPSHOT_FAILED', requested),
      ];
      await expectFound(store, PLACED_ROWS, findings(placeDoesNotFit), {
        found: [
          { snapshot: OTHER.partner },
          { snapshot: OTHER.station },
          { snapshot: OTHER.month },
          { snapshot: {}, sent: [] },
          { snapshot: {}, sent: { accepted: 0 } },
          { snapshot: {}, difference: { partner_bill_id: null } },
          ...waiting.map((variant) => ({ ...variant, task: GIVEN_UP })),
          ...failed.map((variant) => ({ ...variant, task: SUCCEEDED })),
          rowAt('STATION_PENDING'),
          rowAt('STATION_FAILED'),
          rowAt('DIFF_PENDING'),
          rowAt('DIFF_PENDING', noBill, handedOver),
          rowAt('DIFF_FAILED', noBill, handedOver),
          rowAt('DIFF_PENDING', {}, { handover: { first_row_no: 2 } }),
          rowAt('DIFF_PENDING', {}, { handover: { last_row_no: 0 } }),
          rowAt('STALE', {}, { bill: OTHER.push }),
          rowAt('SUPERSEDED', { superseded_by_push_id: 1 }, { bill: OTHER.push }),
          rowAt('SKIPPED', { account_task_id: null }),
          rowAt('NO_SNAPSHOT', { account_task_id: null }),
          rowAt('ACCOUNT_PENDING', { diff_id: null }),
          rowAt('ACCOUNT_PENDING', { account_task_id: 2 }),
          rowAt('ACCOUNT_FAILED', { account_task_id: 2 }),
          ...[null, 2].map((generation) =>
            rowAt('SNAPSHOT_PENDING', { ...requested, snapshot_generation: generation }),
          ),
        ],
        notFound: [
          { snapshot: {} },
          ...waiting,
          ...failed.map((variant) => ({ ...variant, task: GIVEN_UP })),
          rowAt('DIFF_PENDING', {}, { handover: {} }),
          rowAt('STALE', { superseded_by_push_id: 2 }, { bill: OTHER.push }),
          rowAt('STALE', { superseded_by_push_id: 2 }, { bill: { push_row_no: 2 } }),
          rowAt('CANCELLED', requested),
          rowAt('LOCKED', {}, { sent: { accepted: 0 } }),
        ],
      });
    });

    it('INV-1 PLACE_DOES_NOT_FIT: each place needs exactly the rows that its step has written', async () => {
      const compared = ['PAYMENT_DISABLED', 'ACCOUNT_PENDING', 'ACCOUNT_FAILED'] as const;
      const refreshed = ['SKIPPED', 'SNAPSHOT_PENDING', 'SNAPSHOT_FAILED', 'NO_SNAPSHOT', 'CURRENT'] as const;
      const replaced = ['STALE', 'SUPERSEDED'] as const;
      /** Cases in which each variant is reported with this text, or not at all (null). */
      const fault = (text: string | null, ...variants: Variant[]) =>
        variants.map((variant) => [variant, text === null ? [] : [text]] as const);
      const faults = async (db: Db) =>
        (await runRules(db, [placeDoesNotFit]))[0]!.findings.map(({ detail }) => detail.fault);
      await expectCases(store, PLACED_ROWS, faults, [
        ...fault(
          'it is in the ledger, and there is no difference of its bill',
          ...[...compared, ...refreshed].map((name) => rowAt(name, { diff_id: 2 })),
          rowAt('SKIPPED', {}, { bill: [] }),
        ),
        ...fault(
          'its account was refreshed or skipped, and no account task is named',
          ...refreshed.map((name) => rowAt(name, { account_task_id: null })),
        ),
        ...fault(
          'it is committed, and there is no bill',
          rowAt('STALE', { bill_id: 2 }),
          rowAt('CURRENT', { bill_id: 2 }),
        ),
        ...fault(
          'it was overtaken, and the bill is its own',
          ...replaced.map((name) => rowAt(name, { superseded_by_push_id: 2 })),
        ),
        ...fault(
          'its bill was not handed over',
          rowAt('DIFF_FAILED', {}, { handover: { message_task_id: 1, first_row_no: 2 } }),
          rowAt('DIFF_PENDING', {}, { handover: { station_task_id: 2 } }),
        ),
        ...fault(
          'it waits for its difference, and no request is on its way',
          rowAt('DIFF_PENDING', {}, { handover: { message_task_id: 2 } }),
        ),
        ...fault(
          'its snapshot task failed, and has ended',
          rowAt('SNAPSHOT_FAILED', { snapshot_task_id: 2 }),
        ),
        ...fault('there is no such pushed row', { sent: OTHER.push }, { sent: { row_no: 2 } }),
        ...fault('where it left the funnel does not fit the place', rowAt('SKIPPED', { left_at: null })),
        ...fault(
          null,
          rowAt('INVALID', {}, { sent: { accepted: 0 } }),
          rowAt('SKIPPED'),
          rowAt('NO_SNAPSHOT'),
        ),
      ]);
    });

    describe('the stored details', () => {
      const billYearMonth = '2026-10';
      const partner = { partner_org_id: 2 } satisfies Columns<typeof PartnerBills>;
      /** Defines a test: with only these rows, the rule gives exactly these findings. */
      const itStores = (
        rule: InvariantRule,
        rows: Variant,
        ...expected: [type: string, id: string, detail: object][]
      ) =>
        it(`INV-1 ${rule.code}: findings have their values, and are in the order of their ids`, () =>
          expectCases(store, {}, async (db) => (await runRules(db, [rule]))[0]!.findings, [
            [rows, expected.map(([targetType, targetId, detail]) => ({ targetType, targetId, detail }))],
          ]));

      const lostBill = {
        partnerOrgId: '2',
        partnerStationNo: 'S1',
        platformStationId: '3',
        pushId: '5',
        rowNo: 6,
        place: Place.CURRENT,
      };
      const written = { ...partner, push_id: 5, push_row_no: 6 } satisfies Columns<typeof PartnerBills>;
      itStores(
        billWithoutDifference,
        {
          mapping: [
            { ...partner, platform_station_id: 3 },
            { id: 2, ...partner, ...OTHER.stationNo, partner_station_id: 'ID2' },
          ],
          account: [partner, { id: 2 }],
          bill: [
            { id: 4, ...written },
            { id: 9, ...written, ...OTHER.month },
          ],
          place: { push_id: 5, row_no: 6 },
          difference: { id: 7, ...partner, station_id: 3, partner_bill_id: 8 },
        },
        ['PARTNER_BILL', '4', { ...lostBill, billYearMonth, diffId: '7', partnerBillIdOfDifference: '8' }],
        [
          'PARTNER_BILL',
          '9',
          { ...lostBill, billYearMonth: '2026-09', diffId: null, partnerBillIdOfDifference: null },
        ],
      );

      const guard = { platformStationId: '3', partnerStationNo: 'S1', fence: '4' };
      itStores(
        guardWithoutStation,
        {
          guard: [5, 2].map((id): Row<'guard'> => ({ partner_org_id: id, platform_station_id: 3, fence: 4 })),
        },
        // The id of a guard is `kind:partner:platform station:station number`.
        ['STATION_GUARD', '1:2:3:S1', { ...guard, kind: 1, partnerOrgId: '2' }],
        ['STATION_GUARD', '1:5:3:S1', { ...guard, kind: 1, partnerOrgId: '5' }],
      );

      const amounts = {
        rent: 11,
        pre_rent: 12,
        freeze_amount: 13,
        deduction_amount: 14,
        current_payable: 15,
        paid_amount: 16,
      } satisfies Columns<typeof PartnerBills>;
      const bills = [amounts, { ...amounts, id: 2, ...OTHER.month, del_flag: 1 }] satisfies Columns<
        typeof PartnerBills
      >[];
      // The account has totals of 0. Its one bill that is not deleted has the amounts 11 to 16.
      const totals = {
        partnerOrgId: '2',
        billCount: 0,
        billCountOfBills: '1',
        ...Object.fromEntries(
          ['Rent', 'PreRent', 'Freeze', 'Deduction', 'Payable', 'Paid'].flatMap((name, index) => [
            [`total${name}`, '0.00'],
            [`total${name}OfBills`, `${11 + index}.00`],
          ]),
        ),
      };
      itStores(partnerAccountTotals, { account: partner, bill: bills }, [
        'PARTNER_ACCOUNT',
        '1',
        {
          ...totals,
          partnerStationNo: 'S1',
          cumulativeDeduction: '0.00',
          cumulativeDeductionOfBills: '14.00',
        },
      ]);
      itStores(platformAccountTotals, { ownAccount: { ...partner, small_station_id: 3 }, ownBill: bills }, [
        'PLATFORM_ACCOUNT',
        '1',
        { ...totals, platformStationId: '3' },
      ]);

      const stations = [{ platformStationId: '3', bills: [{ billYearMonth }] }];
      const givenUp = { partnerOrgId: '2', platformStationId: '3', billYearMonth, rent: '20.00' };
      itStores(
        platformBillGivenUp,
        {
          ownBill: [4, 5].map(
            (id): Row<'ownBill'> => ({
              id,
              ...partner,
              small_station_id: 3,
              customer_account_id: 20 - id,
            }),
          ),
          task: {
            ...partner,
            stage: 'income-diff',
            status: TaskStatus.CANCELLED,
            task_data: JSON.stringify({ requestparams: { stations } }),
          },
        },
        ['PLATFORM_BILL', '4', givenUp],
        ['PLATFORM_BILL', '5', givenUp],
      );

      const taskCode = snapshotTaskCode('2', '3');
      itStores(
        snapshotBehind,
        {
          snapshot: {
            id: 4,
            ...partner,
            platform_station_id: 3,
            financial_version: 5,
            payment_status: 'PAYABLE',
            current_payable: 7,
            snapshot_time: '2020-01-01 00:00:00.123',
          },
          difference: {
            ...partner,
            station_id: 3,
            financial_version: 6,
            payment_status: 'PAID',
            current_payable: 8,
          },
          task: { task_code: taskCode, ...SUCCEEDED },
        },
        [
          'SNAPSHOT',
          '4',
          {
            partnerOrgId: '2',
            platformStationId: '3',
            billYearMonth,
            snapshotVersion: 5,
            differenceVersion: 6,
            snapshotStatus: 'PAYABLE',
            differenceStatus: 'PAID',
            snapshotPayable: '7.00',
            differencePayable: '8.00',
            snapshotTime: '2020-01-01 00:00:00.123',
            taskCode,
          },
        ],
      );

      const pair = (id: number, other: number): [string, string, object] => [
        'BILL_LOCK',
        `${id}`,
        {
          platformStationId: '1',
          billYearMonth,
          paymentOrderId: `1${id}`,
          sessionId: `2${id}`,
          lockKey: `L${id}`,
          otherLockId: `${other}`,
          otherPaymentOrderId: `1${other}`,
          otherSessionId: `2${other}`,
          otherLockKey: `L${other}`,
        },
      ];
      itStores(
        twoLocksForOneMonth,
        {
          lock: [2, 3, 4].map(
            (id): Row<'lock'> => ({
              id,
              payment_order_id: 10 + id,
              session_id: 20 + id,
              lock_key: `L${id}`,
            }),
          ),
        },
        pair(3, 2),
        pair(4, 2),
        pair(4, 3),
      );

      const place = {
        left_at: 3,
        bill_id: 4,
        diff_id: 5,
        account_task_id: 6,
        snapshot_task_id: 7,
        snapshot_generation: 8,
        superseded_by_push_id: 9,
      } satisfies Columns<typeof Places>;
      const misplaced = {
        fault: 'there is no such pushed row',
        place: Place.CURRENT,
        leftAt: 3,
        billId: '4',
        diffId: '5',
        accountTaskId: '6',
        snapshotTaskId: '7',
        snapshotGeneration: 8,
        supersededByPushId: '9',
      };
      itStores(
        placeDoesNotFit,
        {
          place: [
            { ...place, push_id: 2 },
            { ...place, row_no: 2 },
          ],
        },
        // The id of a pushed row is `push/row number`.
        ['PUSHED_ROW', '1/2', misplaced],
        ['PUSHED_ROW', '2/1', misplaced],
      );

      // No summary is stored, so the counts and sums of all six differences are missing.
      const statuses = ['MISMATCHED', 'PARTNER_ONLY', 'PARTNER_ONLY', 'MATCHED', 'MATCHED', 'MATCHED'];
      itStores(
        summaryTotals,
        {
          difference: statuses.map(
            (status, index): Row<'difference'> => ({
              id: index + 1,
              station_id: index + 1,
              status,
              project_company_id: 9,
              partner_rent: 5,
              platform_rent: 3,
              diff_rent: 2,
            }),
          ),
        },
        [
          'PROJECT_MONTH',
          '9/2026-10',
          {
            projectCompanyId: '9',
            billYearMonth,
            difference_count_missing: '6',
            matched_count_missing: '3',
            mismatched_count_missing: '1',
            partner_only_count_missing: '2',
            platform_only_count_missing: '0',
            partner_rent_missing: '30.00',
            platform_rent_missing: '18.00',
            diff_rent_missing: '12.00',
          },
        ],
      );
    });

    it('each scan key is the beginning of its index, and its ranges are neither tiny nor huge', async () => {
      for (const [name, { table, columns, indexedTable, step }] of Object.entries(scanKeys)) {
        const indexName = indexedTable.text.replace(`${table.text} FORCE INDEX (`, '').slice(0, -1);
        const indexed = await store.many(
          row<{ Column_name: string }>(sql`SHOW INDEX FROM ${table} WHERE Key_name = ${indexName}`),
        );
        expect(
          indexed.slice(0, columns.length).map((row) => row.Column_name),
          name,
        ).to.deep.equal(columns.map(({ text }) => text));
        expect(step, name).to.be.within(2_000, 50_000);
      }
    });

    it('INV-1 each rule limits its statement by the columns from which its ranges were taken', async () => {
      for (const rule of rules) {
        let key: string[] = [];
        // A fake database. A rule first asks where its range ends (`maybeOne`), which shows the table and columns of
        // its key. The query for findings (`many`) must then use the same ones.
        const reader = {
          one: async () => ({ partners: '1' }),
          maybeOne: async ({ text }: Statement) => {
            const [, columns, table] = /SELECT (.*) FROM (\w+)/.exec(text)!;
            key = [`FROM ${table}\\b`, ...columns!.split(', ').map((column) => `\\b${column} > \\?`)];
            return null;
          },
          many: async ({ text, values }: Statement) => {
            for (const part of key) expect(text, rule.code).to.match(new RegExp(part));
            expect(text, rule.code).to.match(/ORDER BY [\w., ]+(?<!DESC) LIMIT \?$/);
            expect(values.at(-1), rule.code).to.equal(200);
            return [];
          },
        };
        await rule.find(reader as never);
      }
    });

    it('INV-1 the findings of all ranges are counted, and the first 200 are kept', async () => {
      // Each of the three locks is a range. Two ranges report 500 findings each, and return 150 of them.
      const many = Array.from({ length: 150 }, () => ({ targetId: '1', total: 500 }));
      let ranges = 0;
      await expectCases(
        store,
        { lock: {} },
        async (db) => {
          const { count, rows } = await findInRanges(db, { ...scanKeys.BILL_LOCKS, step: 1 }, async () =>
            ++ranges <= 2 ? many : [],
          );
          return [count, rows.length];
        },
        [[{ lock: [1, 2, 3].map((id): Row<'lock'> => ({ id, lock_key: `L${id}` })) }, [1000, 200]]],
      );
    });

    it('MSG-1 a finding is new again only when its rule has not found it for a day', async () => {
      const ago = (hours: number) =>
        ({ last_found_time: new Date(Date.now() - hours * 3_600_000) }) satisfies Variant['reported'];
      const countNew = async (db: Db) => {
        await removeOldReportedFindings(db);
        return rememberReportedFindings(db, 'RULE', ['1', '1']);
      };
      await expectCases(store, { reported: {} }, countNew, [
        [{ reported: ago(23) }, 0],
        [{ reported: ago(25) }, 1],
        [{ reported: { rule_code: 'OTHER' } }, 1],
        [{ reported: { target_id: '2' } }, 1],
      ]);
      await expectCases(
        store,
        { reported: {} },
        async (db) => {
          await rememberReportedFindings(db, 'RULE', ['1']);
          return countNew(db);
        },
        [[{ reported: ago(25) }, 0]],
      );
    });
  });
});
