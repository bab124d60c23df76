/** The work for a page, or for one step of a payment list or a file of results, does not grow with the order, or with the results so far. */

import { expect } from 'chai';
import { makePaymentList } from '../../../src/actions/payments/lists/make-payment-list.ts';
import { checkResults } from '../../../src/actions/payments/results/check-results.ts';
import { getPublishedOrder } from '../../../src/actions/payments/results/published-order.ts';
import { RESULT_COLUMNS } from '../../../src/actions/payments/results/result-columns.ts';
import { resultsImport } from '../../../src/actions/payments/results/results-import.ts';
import { takePaymentResults } from '../../../src/actions/payments/results/take-payment-results.ts';
import { type ResultRequest, writeResults } from '../../../src/actions/payments/results/write-results.ts';
import { readTable } from '../../../src/files/read-table.ts';
import { listOrderBills } from '../../../src/store/payments/orders/order-bill-lists.ts';
import { readOrderFigures, storeVersionFigures } from '../../../src/store/payments/orders/order-figures.ts';
import { row, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import type { Transaction } from '../../../src/store/transaction.ts';
import { plain } from '../../support/database/plain-sql.ts';
import { countRowsRead } from '../../support/database/rows-read.ts';
import { Locks, OrderBills, Orders } from '../../support/database/tables.ts';
import { insertRows, makeMappings } from '../../support/rows/factory.ts';
import { finishPublishedBatches, makeSubmit } from '../../support/rows/payment-factory.ts';
import { sizeOf } from '../../support/run/full-run.ts';
import { openPayments, type Payments } from '../../support/worlds/payments.ts';

const BILLS = sizeOf({ short: 2_000, full: 20_000 });
const STEP = resultsImport.rowsPerStep!;
const MEASURED_STEP = 10;
const BANK = { name: 'bank', isAdminToken: true };

describe('payments: the list and the results of a large order', () => {
  let world: Payments;
  before(async () => {
    world = await openPayments({ isNew: true });
  });
  after(() => world.close());

  /** Counts the rows that the work reads. */
  const countReads = (work: (tx: Transaction) => Promise<unknown>) =>
    world.store.transaction('test', async (tx) => {
      const read = async () => {
        const rows = await tx.many(row<{ Value: string }>(sql`SHOW SESSION STATUS LIKE 'Handler_read%'`));
        return rows.reduce((sum, row) => sum + Number(row.Value), 0);
      };
      const before = await read();
      await work(tx);
      return (await read()) - before;
    });

  /** An approved order of bills of 100.00, and a line of a result file for each. */
  const makeLargeOrder = async () => {
    const { store } = world;
    const submit = await makeSubmit(store, {
      order: { current_publish_version: '1', audit_status: 'APPROVED' },
      session: { status: 'PUBLISHED' },
      version: { version_build_status: 'PUBLISHED' },
    });
    await finishPublishedBatches(store, submit.orderId);
    const lines: string[] = [];
    for (let made = 0; made < BILLS; made += STEP) {
      const mappings = await makeMappings(store, submit.partnerOrgId, STEP);
      // The order bill and the partner's bill get the id of their station.
      const bills = mappings.map(({ platformStationId: id }) => ({
        payment_order_id: submit.orderId,
        payment_order_version_id: submit.versionId,
        data_version: submit.dataVersion,
        partner_org_id: submit.partnerOrgId,
        partner_bill_id: id,
        platform_station_id: id,
        bill_year_month: '2026-05',
      }));
      await insertRows(
        store,
        OrderBills,
        bills.map((bill) => ({ ...bill, id: bill.partner_bill_id, amount: '100.00' })),
      );
      await insertRows(
        store,
        Locks,
        bills.map((bill) => ({
          ...bill,
          order_bill_id: bill.partner_bill_id,
          lock_key: `${bill.platform_station_id}:2026-05`,
          lock_status: 'ACTIVE',
          session_id: submit.sessionId,
          submit_attempt: submit.submitAttempt,
        })),
      );
      lines.push(...mappings.map(({ partnerStationNo }) => `${partnerStationNo},2026-05,100.00,paid`));
    }
    return { submit, lines };
  };

  it('ORD-1 the pages of a large order read only their own rows, also with the statistics of empty tables', async function () {
    this.timeout(BILLS * 30);
    const { store } = world;
    for (const table of ['order_bill', 'bill_lock', 'fact', 'failure', 'event']) {
      await store.change(plain(`ALTER TABLE fi_resident_income_payment_${table} STATS_AUTO_RECALC = 0`));
      await store.many(plain(`ANALYZE TABLE fi_resident_income_payment_${table}`));
    }
    const { orderId: paymentOrderId, versionId } = (await makeLargeOrder()).submit;
    await storeVersionFigures(store, paymentOrderId, versionId);
    const all = { versionId, stationSelection: null };
    const ids = (await listOrderBills(store, all, { afterId: '0', limit: BILLS })).map(
      (bill) => bill.orderBillId,
    );
    const paidTime = '2026-06-01T08:00:00.000Z';
    const report = (results: Parameters<typeof takePaymentResults>[1]['results']) =>
      takePaymentResults(store, { paymentOrderId, paymentOrderVersionId: versionId, results }, BANK);
    for (let from = 0; from < BILLS; from += STEP)
      await report(
        ids.slice(from, from + STEP).map((orderBillId) => ({
          eventId: `paid-${orderBillId}`,
          outcome: 'PAID',
          orderBillId,
          amount: '100.00',
          paidTime,
        })),
      );

    const before = await countRowsRead(store);
    await report([{ eventId: 'back', outcome: 'REVERSED', reversedEventId: `paid-${ids[0]}`, paidTime }]);
    const { body } = await world.plane.ask('GET', `/payment-orders/${paymentOrderId}`);
    await world.plane.ask('GET', '/payment-orders');
    expect((await countRowsRead(store)) - before, 'a reversal, the order, the list of orders').to.be.below(
      BILLS,
    );
    expect(body).to.deep.include({
      months: ['2026-05'],
      paidAmount: `${(BILLS - 1) * 100}.00`,
      locks: { held: BILLS, released: 0 },
    });
    const page = { afterId: ids[BILLS / 2]!, limit: MEASURED_STEP };
    for (const filter of [{}, { differing: true }, { differing: false }, { otherName: true }])
      expect(await countReads((tx) => listOrderBills(tx, { ...all, ...filter }, page))).to.be.below(
        MEASURED_STEP * 30,
      );
  });

  it('PAY-10 checking and recording some rows reads as little at the end of a large order as in a small one', async function () {
    this.timeout(BILLS * 30);
    const { store } = world;
    const { submit, lines } = await makeLargeOrder();
    const order = await getPublishedOrder(store, submit.orderId);
    const source = { ...order, fileDigest: 'd'.repeat(64), requester: BANK, confirmedBecause: null };
    const record = async (tx: Transaction, some: readonly string[]) => {
      const bytes = Buffer.from(['partnerStationNo,billYearMonth,amount,paymentResult', ...some].join('\n'));
      await using table = await readTable({ bytes }, RESULT_COLUMNS, {});
      const requests: ResultRequest[] = [];
      for await (const group of checkResults(tx, order, { ...source, statements: {} }, table, []))
        requests.push(...group.flatMap(({ verdict }) => ('request' in verdict ? verdict.request : [])));
      await writeResults(tx, source, requests);
    };

    const last = lines.splice(-MEASURED_STEP);
    while (lines.length > 0) await store.transaction('test', (tx) => record(tx, lines.splice(0, STEP)));
    // Reading all bills or all payments of the order even once would exceed this.
    expect(await countReads((tx) => record(tx, last))).to.be.below(MEASURED_STEP * 100);
    expect((await readOrderFigures(store, submit.orderId)).paidAmount).to.equal(`${BILLS * 100}.00`);
  });

  it('LST-1 a worker finishes a large list once; a refusal ends its task, and the next request goes on', async function () {
    this.timeout(BILLS * 60);
    const { orderId, versionId: paymentOrderVersionId } = (await makeLargeOrder()).submit;
    const make = async () => {
      const sent = { paymentOrderVersionId, byWorker: true };
      const { status, body } = await world.plane.ask('POST', `/payment-orders/${orderId}/payment-list`, sent);
      return [status, body.status ?? null, body.isBeingMade, body.billCount];
    };
    const show = async () => (await world.plane.ask('GET', `/payment-orders/${orderId}`)).body.paymentList;
    const setStatus = (status: string) =>
      world.store.change(
        sql`UPDATE ${Orders} SET ${Orders.orderStatus} = ${status} WHERE ${Orders.id} = ${orderId}`,
      );
    expect([await make(), await make()]).to.deep.equal(Array(2).fill([200, 'UNFINISHED', true, 1_000]));
    await setStatus('VOID');
    await world.step('bulk-action', '0');
    expect(await show()).to.include({ status: 'UNFINISHED', isBeingMade: false, billCount: 1_000 });
    expect((await make())[0]).to.equal(409);
    await setStatus('OPEN');
    expect(await make()).to.deep.equal([200, 'UNFINISHED', true, 2_000]);
    while ((await world.step('bulk-action', '0')) === 'MORE');
    expect(await make()).to.deep.equal([200, 'SENT', false, BILLS]);
  });

  it('LST-1 each step of a payment list reads only its own bills, and the file has every line once', async function () {
    this.timeout(BILLS * 30);
    const { orderId: paymentOrderId, versionId: paymentOrderVersionId } = (await makeLargeOrder()).submit;
    const billsPerStep = 50;
    const reads: number[] = [];
    const counting = Object.create(world.store) as Store;
    counting.transaction = async <Result>(_name: string, work: (tx: Transaction) => Promise<Result>) => {
      let result!: Result;
      reads.push(await countReads(async (tx) => (result = await work(tx))));
      return result;
    };
    const part = { paymentOrderVersionId, billsMax: 1_000, language: 'en' };
    const begun = await world.plane.ask('POST', `/payment-orders/${paymentOrderId}/payment-list`, part);
    expect([begun.status, begun.body.status, begun.body.billCount]).to.deep.equal([200, 'UNFINISHED', 1_000]);
    await makePaymentList(counting, {
      paymentOrderId,
      paymentOrderVersionId,
      language: 'en',
      actor: 'Lin',
      billsPerStep,
    });
    expect(Math.max(...reads)).to.be.below(billsPerStep * 20);
    const { text } = await world.plane.ask(
      'GET',
      `/payment-orders/${paymentOrderId}/payment-list?format=csv`,
    );
    const references = text.match(/^RT\w+/gm)!;
    expect([references.length, new Set(references).size]).to.deep.equal([BILLS, BILLS]);
    expect(text).to.include(`Total (${BILLS}),,,,,,${BILLS * 100}.00`);
  });
});
