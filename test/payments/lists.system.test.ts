/**
 * The lists of selection sessions and payment orders, page by page (PAY-1, PAY-6).
 *
 * The first tests use the API, with a new partner that has two payable bills. The tests under "each condition" call one
 * query on a few inserted rows (see `row-cases.ts`). `{ order: {} }` is an order with default columns, and a list gives
 * several rows of a kind. By default all rows belong together: every id is 1, the partner is Sun, the creator Lin, the
 * order PO1, the station S1 and the month 2026-10. An audit plan has 10.00, a payment 3.00, and a lock is RESERVED.
 * `OTHER.x` gives a row the id 2, the station S2 or the month 2026-09.
 *
 * Both helpers take the base rows, a query, and variants that each change the base rows. In `expectCases`, a case is
 * `[variant, expected result]`. `expectFound` expects one result for the base rows and for each variant in `found`, and
 * none for those in `notFound`.
 */
import { expect } from 'chai';
import { noSuchPartner } from '../../src/actions/ledger/refusals.ts';
import { noSuchOrder, noSuchSession, orderNotOpen } from '../../src/actions/payments/refusals.ts';
import { listCandidatesRoute, showCandidateTotals } from '../../src/api/payments/selection/session-bills.ts';
import type { Db } from '../../src/store/db.ts';
import { listHoldersOfStations } from '../../src/store/ledger/holders.ts';
import { isPlatformChangeDue } from '../../src/store/ledger/platform-changes.ts';
import { listOrderBills } from '../../src/store/payments/orders/order-bill-lists.ts';
import { readOrderFigures } from '../../src/store/payments/orders/order-figures.ts';
import type { OrderRow } from '../../src/store/payments/orders/payment-orders.ts';
import {
  listOrderBillsById,
  listOrderBillsByStation,
} from '../../src/store/payments/results/named-order-bills.ts';
import { listBillsPaidToAnother } from '../../src/store/payments/selection/double-payment-lists.ts';
import {
  findListedOrder,
  findListedSession,
  listOrders,
  listOrderVersions,
  listSessions,
} from '../../src/store/payments/session-and-order-lists.ts';
import { sql } from '../../src/store/statement.ts';
import { callRoute, routeOn } from '../support/api/call-route.ts';
import {
  EARLIER,
  expectCases,
  expectFound,
  FIRST_PAGE,
  LATER,
  OTHER,
  type Row,
  type Rows,
  type Variant,
} from '../support/database/row-cases.ts';
import { PartnerBills, type Versions } from '../support/database/tables.ts';
import type { Columns } from '../support/rows/factory.ts';
import {
  makePayableRoofs,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  submitAll,
} from '../support/worlds/payments.ts';

describe('payment: lists', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  before(async () => {
    world = await openPayments();
  });
  beforeEach(async () => {
    roofs = await makePayableRoofs(world);
  });
  after(() => world.close());

  const get = <Path extends string>(path: Path) => world.plane.ask('GET', path);
  const idsOf = (body: { items: { id: string }[] }) => body.items.map((item) => item.id);

  it('PAY-1 selections are listed by partner and status, newest first, in pages', async () => {
    const first = await openSession(world, roofs);
    const second = await openSession(world, roofs);
    await world.plane.ask('POST', `/payment-sessions/${first.id}/cancel`);
    const path = `/payment-sessions?partnerOrgId=${roofs.partnerOrgId}`;
    expect(idsOf((await get(path)).body)).to.deep.equal([second.id, first.id]);
    expect(idsOf((await get(`${path}&status=CANCELLED`)).body)).to.deep.equal([first.id]);
    const page = await get(`${path}&limit=1`);
    expect(idsOf(page.body)).to.deep.equal([second.id]);
    expect(idsOf((await get(`${path}&limit=1&cursor=${page.body.nextCursor}`)).body)).to.deep.equal([
      first.id,
    ]);
  });

  it('PAY-6 CON-4 orders are listed with their versions; a failed version shows the reason', async () => {
    const submit = await submitAll(world, roofs);
    // With all bills deleted, the build fails.
    await world.store.change(
      sql`UPDATE ${PartnerBills} SET ${PartnerBills.delFlag} = 1
           WHERE ${PartnerBills.partnerOrgId} = ${roofs.partnerOrgId}`,
    );
    await world.drain(roofs.partnerOrgId);
    const { body } = await get(`/payment-orders?partnerOrgId=${roofs.partnerOrgId}&status=OPEN`);
    expect(idsOf(body)).to.deep.equal([submit.orderId]);
    const { body: order } = await get(`/payment-orders/${submit.orderId}`);
    expect(order.versions[0]).to.include({
      paymentOrderVersionId: submit.versionId,
      versionBuildStatus: 'BUILD_FAILED',
      failureCode: 'NOTHING_TO_PAY',
      failurePhase: 'BUILD',
    });
    expect((await get(`/payment-orders/${submit.orderId}/bills`)).body.items).to.deep.equal([]);
  });

  it('PAY-6 unknown filters are refused, and unknown ids are not found', async () => {
    expect((await get('/payment-sessions?state=OPEN')).status).to.equal(400);
    expect((await get('/payment-orders?status=PAID')).status).to.equal(400);
    for (const path of ['/payment-orders/999999', '/payment-orders/x', '/payment-sessions/999999'])
      expect((await get(path)).status, path).to.equal(404);
  });

  it('a refusal names what was not found in both languages, with at most 40 characters of its id', () => {
    const id = '7'.repeat(40);
    const refusals = [
      ...[noSuchPartner, noSuchSession, noSuchOrder].map((refusal) => refusal(`${id}8`)),
      orderNotOpen({ id: '4', orderNo: 'RIPO-3', orderStatus: 'VOID' } as OrderRow),
    ];
    expect(refusals.map(({ kind, code, detail }) => [kind, code, detail.en, detail.zh])).to.deep.equal([
      ['not-found', 'NO_SUCH_PARTNER', `There is no partner ${id}.`, `合作方 ${id} 不存在。`],
      ['not-found', 'NO_SUCH_SESSION', `There is no selection session ${id}.`, `选单 ${id} 不存在。`],
      ['not-found', 'NO_SUCH_ORDER', `There is no payment order ${id}.`, `付款单 ${id} 不存在。`],
      [
        'conflict',
        'ORDER_NOT_OPEN',
        'Payment order RIPO-3 is not open: its status is VOID.',
        '付款单 RIPO-3 的状态为 VOID，不能操作。',
      ],
    ]);
  });

  describe('each condition', () => {
    const ofStations = { partnerOrgId: null, status: null, stationSelection: '1' };
    /** Station selection 1, which contains the station. (`chosen`, below, is a bill of a selection session.) */
    const selection = { selected: {}, mapping: {} };

    it('CON-11 a list of stations finds only the sessions, orders and order bills of the same partner and station', async () => {
      await expectFound(
        world.store,
        { ...selection, session: {}, chosen: {} },
        async (db) => (await listSessions(db, ofStations, FIRST_PAGE)).items,
        { notFound: [{ session: OTHER.partner }, { session: { id: 2 } }, { chosen: OTHER.station }] },
      );
      await expectFound(
        world.store,
        { ...selection, order: {}, orderBill: {} },
        async (db) => (await listOrders(db, ofStations, FIRST_PAGE)).items,
        { notFound: [{ orderBill: OTHER.order }, { orderBill: OTHER.station }] },
      );
      await expectFound(
        world.store,
        { ...selection, orderBill: {} },
        (db) => listOrderBills(db, { versionId: '1', stationSelection: '1' }, { afterId: '0', limit: 5 }),
        { notFound: [{ orderBill: OTHER.partner }, { orderBill: OTHER.station }] },
      );
    });

    it('CON-2 a deleted order takes no room on a page', () =>
      expectFound(
        world.store,
        { order: {} },
        async (db) =>
          (
            await listOrders(
              db,
              { partnerOrgId: '1', status: 'OPEN', stationSelection: null },
              { ...FIRST_PAGE, limit: 1 },
            )
          ).items,
        {
          found: [{ order: [{}, { id: 2, order_no: 'PO2', deleted: 1 }] }],
          notFound: [{ order: OTHER.partner }, { order: { order_status: 'VOID' } }],
        },
      ));

    it('a session shows its own partner, order and submit', () =>
      expectCases(
        world.store,
        {
          partner: {},
          order: { id: 3 },
          session: { id: 2, target_payment_order_id: 3, active_submit_id: 4 },
        },
        async (db) => {
          const session = (await findListedSession(db, '2'))!;
          return [
            session.partnerName,
            session.paymentOrderId,
            session.orderNo,
            session.paymentOrderVersionId,
          ];
        },
        [
          [{}, ['Sun', '3', 'PO1', '4']],
          [{ order: { id: 2 } }, ['Sun', '3', null, '4']],
        ],
      ));

    it('an order shows its creator, and the audit plan of its published version only', () =>
      expectCases(
        world.store,
        {
          partner: {},
          order: { id: 2 },
          version: { id: 3, ...OTHER.order },
          plan: { payment_order_version_id: 3 },
        },
        async (db) => {
          const order = (await findListedOrder(db, '2'))!;
          return [order.partnerName, order.creatorUserId, order.amount];
        },
        [
          [{}, ['Sun', 'Lin', '10.00']],
          // The order's published version has the number 1.
          [{ version: { target_data_version: 2 } }, ['Sun', 'Lin', null]],
          [{ plan: { payment_order_version_id: 2 } }, ['Sun', 'Lin', null]],
        ],
      ));

    it('an order shows each of its months once, the earliest first, and its newest open session', () =>
      expectCases(
        world.store,
        { order: {}, version: {}, orderBill: {} },
        async (db) => {
          const { months, openSessionId } = await readOrderFigures(db, '1');
          return [months, openSessionId];
        },
        [
          [
            {
              orderBill: [{}, { id: 2, ...OTHER.month }, { id: 3, ...OTHER.station }],
              session: [{}, { id: 2 }],
            },
            [['2026-09', '2026-10'], '2'],
          ],
          [{ version: OTHER.order, session: OTHER.partner }, [[], null]],
          [{ orderBill: { payment_order_version_id: 2 } }, [[], null]],
        ],
      ));

    it('an order shows its 50 newest versions, the newest first', () => {
      const numbers = Array.from({ length: 51 }, (_, index) => 51 - index);
      const version = numbers.map(
        (no) =>
          ({
            id: 100 + no,
            target_data_version: no,
            submit_attempt: no,
            submit_token: `T${no}`,
          }) satisfies Columns<typeof Versions>,
      );
      return expectCases(
        world.store,
        {},
        async (db) => (await listOrderVersions(db, '1')).map((one) => Number(one.paymentOrderVersionId)),
        [
          [{ version }, version.slice(0, 50).map(({ id }) => id)],
          [{ version: OTHER.order }, []],
        ],
      );
    });

    it('PAY-11 a page of order bills begins after the cursor; each bill has the time of its last payment', () =>
      expectCases(
        world.store,
        { payment: { order_bill_id: 2 } },
        async (db) =>
          (
            await listOrderBills(db, { versionId: '1', stationSelection: null }, { afterId: '1', limit: 2 })
          ).map((bill) => [bill.orderBillId, bill.paidTime]),
        [
          [
            {
              // The stations are in reverse order, so that only sorting by id gives the expected page.
              orderBill: [1, 2, 3, 4].map((id): Row<'orderBill'> => ({ id, platform_station_id: 9 - id })),
              payment: [{ paid_time: EARLIER }, { event_id: 'E2', amount: '0.01', paid_time: LATER }],
            },
            [
              ['2', LATER],
              ['3', null],
            ],
          ],
        ],
      ));

    /** Partner 2 was paid for the station and month. */
    const paidToOther = {
      orderBill: { ...OTHER.partner, partner_bill_id: 2 },
      payment: { partner_bill_id: 2 },
    } satisfies Rows;

    it('PAY-8 only a payable bill whose month was paid to another partner is listed as held back', () => {
      const mapping = [{}, { id: 2, ...OTHER.partner }];
      /** A case in which both partners have a mapping of the station, with the expected number of listed bills. */
      const held = (variant: Variant, bills: number) => [{ mapping, ...variant }, bills] as const;
      return expectCases(
        world.store,
        {
          ...paidToOther,
          partner: {},
          selected: {},
          account: {},
          bill: { payment_status: 'PAYABLE', current_payable: '0.01' },
        },
        async (db) =>
          (
            await listBillsPaidToAnother(
              db,
              { partnerOrgId: '1', stationSelection: '1' },
              { beforeId: '3', limit: 5 },
            )
          ).length,
        [
          held({}, 1),
          held({ bill: { payment_status: 'PARTIALLY_PAID' } }, 1),
          ...[
            { del_flag: 1 },
            { payment_status: 'NOT_VERIFIED' },
            { current_payable: 0 },
            // Not on the page, which has only the ids below 3.
            { id: 3 },
            OTHER.month,
            OTHER.account,
          ].map((bill) => held({ bill }, 0)),
          held({ account: OTHER.stationNo }, 0),
          held({ account: OTHER.partner }, 0),
          held({ selected: { selection_id: 2 } }, 0),
          held({ payment: [] }, 0),
        ],
      );
    });

    it('PAY-8 PAY-9 DEC-11 the list and the totals of a revision give the same reason against a bill', () =>
      expectCases(
        world.store,
        {
          partner: {},
          order: {},
          session: { months: '["2026-10"]' },
          snapshot: { payment_status: 'PAYABLE', partner_query_status: 'VERIFIED' },
        },
        async (db) => {
          const request = { params: { id: '1' } };
          const [{ obstacles }] = (await callRoute(routeOn(db, listCandidatesRoute), request)).items;
          const reason = obstacles[0] ?? null;
          const { notPayable } = await callRoute(routeOn(db, showCandidateTotals), request);
          expect(notPayable[0]?.reason ?? null).to.equal(reason);
          const selectable = await callRoute(routeOn(db, listCandidatesRoute), {
            ...request,
            query: { selectable: 'true' },
          });
          expect(selectable.items).to.have.length(reason === null ? 1 : 0);
          return reason;
        },
        [
          // The lock of the revised order itself is no reason against the bill.
          [{ lock: {} }, null],
          [{ lock: OTHER.order }, 'LOCKED_BY_ORDER'],
          [paidToOther, 'MONTH_PAID_TO_OTHER_PARTNER'],
          [{ snapshot: { deduction_amount: '0.01' } }, 'PRE_RENT_NOT_CHECKED'],
          [{ snapshot: { deduction_amount: '0.01', pre_rent_check_result: 'FAIL' } }, 'PRE_RENT_FAILED'],
        ],
      ));

    it('a month is shown as held by the live lock of any partner', () =>
      expectFound(
        world.store,
        { mapping: {}, lock: {} },
        async (db) => [...(await listHoldersOfStations(db, '1', ['S1']))],
        {
          found: [{ lock: OTHER.partner }, { lock: { lock_status: 'ACTIVE' } }],
          notFound: [
            { lock: { lock_status: 'RELEASED' } },
            { lock: OTHER.station },
            { mapping: OTHER.partner },
            { mapping: OTHER.stationNo },
          ],
        },
      ));

    it('PAY-10 a row is checked against the payments of its own order bill', () =>
      expectCases(
        world.store,
        { orderBill: {}, payment: {} },
        async (db) => (await listOrderBillsById(db, '1', ['1'])).map((bill) => bill.paid),
        [
          [{}, ['3.00']],
          [{ payment: { order_bill_id: 2 } }, ['0.00']],
          [{ payment: [{}, { event_id: 'E2', amount: -3 }] }, ['0.00']],
        ],
      ));

    it('PAY-10 a file finds only the order bills that it names; by id also those without a mapping', async () => {
      const find = async (db: Db) =>
        [
          await listOrderBillsById(db, '1', ['1']),
          await listOrderBillsByStation(db, { id: '1', partnerOrgId: '1' }, ['S1']),
        ].map((bills) => bills.map((bill) => bill.partnerStationNo));
      // Each result: the station numbers of the bills found by id, and of those found by station.
      await expectCases(world.store, { mapping: {}, orderBill: {} }, find, [
        [{}, [['S1'], ['S1']]],
        [{ orderBill: { id: 2 } }, [[], ['S1']]],
        [{ orderBill: { payment_order_version_id: 2 } }, [[], []]],
        [{ mapping: OTHER.stationNo }, [['S2'], []]],
        [{ mapping: OTHER.station }, [[null], []]],
        [{ mapping: OTHER.partner }, [[null], []]],
      ]);
    });

    it('DEC-24 DEC-25 a change of our bill is due only in a comparison task that came from no push', () => {
      const stations = [
        { platformStationId: '3', bills: [{ billYearMonth: '2026-09' }, { billYearMonth: '2026-10' }] },
      ];
      const key = { partner: sql`1`, station: sql`3`, month: sql`'2026-10'` };
      return expectCases(
        world.store,
        { task: { stage: 'income-diff', task_data: JSON.stringify({ requestparams: { stations } }) } },
        async (db) => (await db.many(sql`SELECT 1 FROM DUAL WHERE ${isPlatformChangeDue(key)}`)).length,
        [
          [{}, 1],
          [{ task: OTHER.push }, 0],
          [{ task: { stage: 'account-shard' } }, 0],
        ],
      );
    });
  });
});
