/** The events of a month from verdict to return, and what its partner can read about the bills (EVT-1, EVT-3, EVT-9). */
import { expect } from 'chai';
import { publishNewEvents } from '../../src/actions/events/jobs/publish-events.ts';
import { billResultsSchema } from '../../src/partner-api/list-bill-results.ts';
import { eventListSchema } from '../../src/partner-api/list-events.ts';
import { decideOrder } from '../support/api/approval.ts';
import { type PartnerApi, type PartnerClient, startPartnerApi } from '../support/api/partner-api.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import { PartnerBills } from '../support/database/tables.ts';
import { insertRows, makeCredential } from '../support/rows/factory.ts';
import { payEarlier, reverseEarlier } from '../support/worlds/earlier-payments.ts';
import {
  ask,
  FEBRUARY,
  JANUARY,
  locksOf,
  makePayableRoofs,
  openPayments,
  type PayableRoofs,
  type Payments,
  type PushedBill,
  payAll,
  submitAll,
  verify,
} from '../support/worlds/payments.ts';

/** It also serves as the bank's reason, so it is one that is known to be final (RES-15). */
const INTERNAL = 'Insufficient funds';
const PAID_TIME = '2026-02-01T08:00:00.000Z';
const RETURNED_TIME = '2026-02-03T08:00:00.000Z';

describe('events: their causes, and the results of a partner’s bills', () => {
  let world: Payments;
  let api: PartnerApi;

  before(async () => {
    world = await openPayments({ isNew: true });
    api = await startPartnerApi(world.store);
  });
  after(async () => {
    await api.close();
    await world.close();
  });

  const clientOf = async ({ partnerOrgId }: PayableRoofs) =>
    api.as({ key: await makeCredential(world.store, partnerOrgId) });
  const idsOf = (bills: readonly PushedBill[]) => bills.map((bill) => bill.partnerBillId);

  async function eventsOf(partner: PartnerClient) {
    await publishNewEvents(world.store);
    return eventListSchema.parse((await partner.get('/api/v1/events')).body).items;
  }

  async function billsOf(partner: PartnerClient, query: string) {
    const { body, text } = await partner.get(`/api/v1/bills?${query}`);
    expect(text).to.not.include(INTERNAL);
    return billResultsSchema.parse(body);
  }

  const reject = (bills: readonly PushedBill[], fields: object) =>
    world.plane.ask('POST', '/verifications', {
      verifications: bills.map(({ partnerBillId, acceptNo }) => ({
        ...{ partnerBillId, acceptNo, partnerQueryStatus: 'UNQUALIFIED', reason: INTERNAL },
        ...fields,
      })),
    });

  it('EVT-1 EVT-3 EVT-9 audit, list and results each write one event for their batch, and the bills show the outcome', async () => {
    const roofs = await makePayableRoofs(world, { stations: 5 });
    const partner = await clientOf(roofs);
    const { orderId, versionId: paymentOrderVersionId } = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    // Locks and bills are both in the order of the stations.
    const [excluded, paid, returned, reversed, failed] = (await locksOf(world.store, orderId)).map(
      ({ orderBillId }) => ({ orderBillId, eventId: `result-${orderBillId}` }),
    );
    const order = `/payment-orders/${orderId}` as const;
    await decideOrder(world, order, {
      eventId: 'audit',
      paymentOrderVersionId,
      result: 'APPROVED',
      unqualifiedBills: [
        { orderBillId: excluded!.orderBillId, reason: INTERNAL, partnerReason: '合同已终止' },
      ],
    });
    await world.drain(roofs.partnerOrgId);
    const report = (...results: object[]) =>
      world.plane.ask('POST', `${order}/payment-results`, { paymentOrderVersionId, results });
    const payment = { outcome: 'PAID', amount: '110.00', paidTime: PAID_TIME };
    // Each request is sent twice.
    for (const _ of [1, 2]) await ask(world, `${order}/payment-list`, { paymentOrderVersionId });
    for (const _ of [1, 2])
      await report(...[paid, returned, reversed].map((bill) => ({ ...bill, ...payment })), {
        ...failed,
        outcome: 'FAILED',
        reason: INTERNAL,
      });
    for (const _ of [1, 2])
      await report(
        {
          ...returned,
          eventId: 'return',
          outcome: 'RETURNED',
          returnedTime: RETURNED_TIME,
          reason: INTERNAL,
          partnerReason: '账户已注销',
        },
        {
          eventId: 'reversal',
          outcome: 'REVERSED',
          reversedEventId: reversed!.eventId,
          paidTime: RETURNED_TIME,
          reason: INTERNAL,
        },
      );
    for (const _ of [1, 2]) expect((await report({ ...excluded, ...payment })).status).to.equal(409);

    const ids = idsOf(roofs.bills);
    const events = await eventsOf(partner);
    expect(events.map(({ type, data }) => [type, data])).to.deep.equal([
      ['bills.rejected', { bills: 1, billIds: [ids[0]] }],
      ['bills.paid', { bills: 3, billIds: ids.slice(1, 4) }],
      ['bills.payment_failed', { bills: 1, billIds: [ids[4]] }],
      ['bills.returned', { bills: 1, billIds: [ids[2]] }],
      ['bills.reversed', { bills: 1, billIds: [ids[3]] }],
    ]);
    const { orderNo } = (await world.plane.ask('GET', order)).body;
    const named = { partnerOrgId: roofs.partnerOrgId, paymentOrderId: orderId, orderNo };
    const company = (await world.plane.ask('GET', '/events')).body.items;
    const changed = (step: string, auditStatus: string | null, versionBuildStatus = 'PUBLISHED') => [
      'order.changed',
      {
        ...{ ...named, step, auditStatus },
        paymentOrderVersionId: versionBuildStatus === 'PUBLISHED' ? paymentOrderVersionId : null,
        newestVersion: { paymentOrderVersionId, versionBuildStatus },
      },
    ];
    expect(company.map(({ type, data }) => [type, data])).to.deep.equal([
      ...['BUILDING', 'BUILT', 'PUBLISHED'].map((status) => changed('SUBMIT', null, status)),
      ['order.awaiting_audit', { ...named, paymentOrderVersionId, bills: 5 }],
      changed('AUDIT', 'PENDING'),
      changed('BANK', 'APPROVED'),
      ['payment_list.ready', { ...named, paymentOrderVersionId, bills: 4 }],
      ['results.unmatched', { ...named, results: 1 }],
    ]);

    const { items } = await billsOf(partner, `month=${JANUARY}`);
    const shown = ids.map((id) => items.find(({ billId }) => billId === id)!);
    expect(
      shown.map((bill) => [
        bill.verdict,
        bill.rejection?.reason,
        bill.paidAmount,
        bill.paidTime,
        bill.returns,
      ]),
    ).to.deep.equal([
      ['UNQUALIFIED', '合同已终止', '0.00', null, []],
      ['VERIFIED', undefined, '110.00', PAID_TIME, []],
      [
        'VERIFIED',
        undefined,
        '0.00',
        null,
        [{ amount: '110.00', time: RETURNED_TIME, reason: '账户已注销' }],
      ],
      ['VERIFIED', undefined, '0.00', null, []],
      ['VERIFIED', undefined, '0.00', null, []],
    ]);
    expect((await billsOf(partner, `month=${JANUARY}&returned=true`)).items).to.deep.equal([shown[2]]);
    expect((await billsOf(partner, `eventId=${events[1]!.id}`)).items).to.have.deep.members(
      shown.slice(1, 4),
    );

    const stranger = await clientOf(await makePayableRoofs(world, { stations: 1, months: [FEBRUARY] }));
    expect(await eventsOf(stranger)).to.deep.equal([]);
    const station = `partnerStationNo=${shown[0]!.partnerStationNo}`;
    for (const query of [`month=${JANUARY}`, `month=${JANUARY}&returned=true`, station])
      expect((await billsOf(stranger, query)).items, query).to.deep.equal([]);
    for (const { id } of [events[1]!, company[0]!])
      expect((await stranger.get(`/api/v1/bills?eventId=${id}`)).status).to.equal(404);
  });

  it('EVT-1 EVT-9 a partner reads only the reason that was written for it, and only for that rejection', async () => {
    const roofs = await makePayableRoofs(world, { stations: 2, verified: false });
    const partner = await clientOf(roofs);
    const reasons = async () =>
      (await billsOf(partner, `month=${JANUARY}&verdict=UNQUALIFIED`)).items.map(
        (bill) => bill.rejection!.reason,
      );
    await reject(roofs.bills, {});
    expect(await reasons()).to.deep.equal([null, null]);
    for (const _ of [1, 2]) await reject(roofs.bills, { partnerReason: '租金与合同不符' });
    expect(await reasons()).to.deep.equal(['租金与合同不符', '租金与合同不符']);
    expect((await eventsOf(partner)).map(({ data }) => data)).to.deep.equal(
      Array(2).fill({ bills: 2, billIds: idsOf(roofs.bills) }),
    );
    expect(
      (await reject(roofs.bills, { partnerQueryStatus: 'VERIFIED', partnerReason: '无误' })).status,
    ).to.equal(400);
    await verify(world, roofs.bills);
    expect(await reasons()).to.deep.equal([]);
    await reject(roofs.bills.slice(0, 1), {});
    expect(await reasons()).to.deep.equal([null]);
  });

  it('EVT-1 EVT-9 a corrected internal reason changes nothing for the partner', async () => {
    const roofs = await makePayableRoofs(world, { stations: 1, verified: false });
    const partner = await clientOf(roofs);
    const partnerReason = '租金与合同不符';
    for (const fields of [{ partnerReason }, { reason: 'second', partnerReason }, { reason: 'third' }])
      expect((await reject(roofs.bills, fields)).body).to.include({ verified: 1 });
    expect((await billsOf(partner, `month=${JANUARY}`)).items[0]!.rejection!.reason).to.equal(partnerReason);
    expect(await eventsOf(partner)).to.have.length(1);
  });

  it('RES-4 EVT-9 STM-2 a partial return counts with its own amount, and keeps its reason for the partner', async () => {
    const roofs = await makePayableRoofs(world, { stations: 1 });
    const partner = await clientOf(roofs);
    const { orderId, versionId } = (await payAll(world, roofs)).submit;
    const { orderBillId } = (await locksOf(world.store, orderId))[0]!;
    const returnPart = async (amount: string, returnedTime: string, attempts: readonly object[]) => {
      const result = { eventId: `part-${amount}`, outcome: 'RETURNED', orderBillId, amount, returnedTime };
      for (const fields of attempts)
        await world.plane.ask('POST', `/payment-orders/${orderId}/payment-results`, {
          paymentOrderVersionId: versionId,
          results: [{ ...result, reason: INTERNAL, ...fields }],
        });
      const kept = await world.plane.ask('GET', `/unmatched-results?paymentOrderId=${orderId}&status=OPEN`);
      const ids = kept.body.items.map(({ id }) => id);
      await ask(world, '/unmatched-results/decisions', { ids, decision: 'BOOK', reason: INTERNAL });
      await world.drain(roofs.partnerOrgId);
    };
    await returnPart('30.00', RETURNED_TIME, [{ partnerReason: '超过限额' }]);
    await returnPart('5.00', '2026-02-04T08:00:00.000Z', [{}, { partnerReason: '手续费' }]);

    const { paidAmount, returns } = (await billsOf(partner, `month=${JANUARY}`)).items[0]!;
    const { paid, returned } = (await partner.get('/api/v1/statement')).body;
    expect({
      paidAmount,
      returns: returns.map(({ amount, reason }) => `${amount} ${reason}`),
      statement: [paid, returned],
      events: (await eventsOf(partner)).map(({ type }) => type),
    }).to.deep.equal({
      paidAmount: '75.00',
      returns: ['30.00 超过限额', '5.00 手续费'],
      statement: ['110.00', '35.00'],
      events: ['bills.paid', 'bills.returned', 'bills.returned'],
    });
  });

  it('EVT-1 EVT-9 an earlier payment and its reversal are announced if the month has a bill', async () => {
    const roofs = await makePayableRoofs(world, { stations: 1, verified: false });
    const months = [...roofs.bills, { ...roofs.bills[0]!, billYearMonth: FEBRUARY }];
    for (const _ of [1, 2]) await payEarlier(world, roofs.partnerOrgId, months, '110.00');
    await reverseEarlier(world, roofs.partnerOrgId);
    const data = { bills: 1, billIds: idsOf(roofs.bills) };
    expect((await eventsOf(await clientOf(roofs))).map((event) => [event.type, event.data])).to.deep.equal([
      ['bills.paid', data],
      ['bills.reversed', data],
    ]);
  });

  it('EVT-9 bills are listed by month or station, in pages, and a wrong query is refused', async () => {
    const roofs = await makePayableRoofs(world, {
      stations: 3,
      months: [JANUARY, FEBRUARY],
      verified: false,
    });
    const partner = await clientOf(roofs);
    const first = await billsOf(partner, `month=${FEBRUARY}&verdict=NOT_VERIFIED&limit=2`);
    const second = await billsOf(partner, `month=${FEBRUARY}&limit=2&cursor=${first.nextCursor}`);
    expect(second.nextCursor).to.equal(null);
    expect([...first.items, ...second.items].map(({ billId }) => billId)).to.have.members(
      idsOf(roofs.bills.filter(({ billYearMonth }) => billYearMonth === FEBRUARY)),
    );
    const ofStation = await billsOf(partner, `partnerStationNo=${roofs.bills[0]!.partnerStationNo}`);
    expect(ofStation.items.map(({ billYearMonth }) => billYearMonth)).to.have.members([JANUARY, FEBRUARY]);
    const wrong = [
      '',
      'month=2026-13',
      'eventId=x',
      'partnerStationNo=A&returned=true',
      'month=2026-01&verdict=NO',
    ];
    for (const query of wrong)
      expect((await partner.get(`/api/v1/bills?${query}`)).status, query).to.equal(400);
    expect((await partner.get('/api/v1/events?cursor=-1')).status).to.equal(400);
  });

  it('EVT-9 a page of bills reads few rows of a large month', async () => {
    const roofs = await makePayableRoofs(world, { stations: 2, verified: false });
    const partner = await clientOf(roofs);
    await reject(roofs.bills, {});
    const bills = Array.from({ length: 3_000 }, (_, at) => ({
      customer_account_id: 900_000_000 + at,
      partner_org_id: roofs.partnerOrgId,
      bill_year_month: JANUARY,
      rent: '1.00',
      push_id: 1,
      push_row_no: at,
      accept_no: 1,
      content_hash: '',
      last_push_time: '2026-02-01',
    }));
    await insertRows(world.store, PartnerBills, bills);
    for (const query of [
      `month=${JANUARY}&limit=10`,
      `month=${JANUARY}&cursor=${BigInt(roofs.bills[1]!.partnerBillId) + 1n}`,
      `month=${JANUARY}&returned=true`,
      `month=${JANUARY}&partnerStationNo=${roofs.bills[0]!.partnerStationNo}`,
      `eventId=${(await eventsOf(partner))[0]!.id}`,
    ]) {
      const before = await countRowsRead(world.store);
      await billsOf(partner, query);
      expect((await countRowsRead(world.store)) - before, query).to.be.below(1_000);
    }
  });
});
