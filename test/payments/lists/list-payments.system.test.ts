/** A treasury system reads the payment list as JSON, pays it, and reports the results (LST-13, LST-14). */
import { expect } from 'chai';
import { NOTHING_CONFIRMED } from '../../../src/actions/payments/lists/confirm-download.ts';
import { readPaymentListPage } from '../../../src/actions/payments/lists/page-payment-list.ts';
import { PaymentListCompany, PaymentListLine } from '../../../src/store/entities/payment-list.ts';
import { noticeRestoreAtStart } from '../../../src/store/installation/payment-holds.ts';
import { alias, insertInto, sql } from '../../../src/store/statement.ts';
import type { UnknownBody } from '../../support/api/answer-types.ts';
import { decideOrder } from '../../support/api/approval.ts';
import { resumeWithTwoUsers } from '../../support/api/payment-hold.ts';
import { countRowsRead } from '../../support/database/rows-read.ts';
import { pretendFailover } from '../../support/faults/data-gaps.ts';
import { sizeOf } from '../../support/run/full-run.ts';
import { approvePublished, ask, makePayableRoofs, submitAll } from '../../support/worlds/payments.ts';
import { codeOf, type Order, openTreasury, QUARTER, type Treasury } from './transfers-set-up.ts';

const TIMEOUT_MS = sizeOf({ short: 600_000, full: 5_400_000 });

describe('payment: the payment list as JSON', () => {
  let office: Treasury;
  before(async () => {
    office = await openTreasury({ isNew: true, combineStages: true, sliceMs: TIMEOUT_MS });
  });
  after(() => office.world.close());

  type Person = keyof Treasury['browsers'];
  const page = ({ path }: { path: string }, query = '', who: Person = 'Xu') =>
    office.world.plane.ask('GET', `${path}/payment-list/payments?${query}`, undefined, {
      headers: office.browsers[who],
    }) as Promise<UnknownBody>;
  const cursorOf = (first: UnknownBody) => `cursor=${first.body.nextCursor}`;

  async function readAll(order: { path: string }, query: string, who?: Person): Promise<UnknownBody[]> {
    const pages = [await page(order, query, who)];
    while (pages.at(-1).body.nextCursor)
      pages.push(await page(order, `${query}&${cursorOf(pages.at(-1))}`, who));
    expect(pages.map(codeOf)).to.deep.equal(pages.map(() => 200));
    return pages.map(({ body }) => body);
  }

  async function listed(stations = 3) {
    const company = await office.addCompany(stations);
    const order = await company.approveOrder();
    while ((await order.makeList()).status === 'UNFINISHED');
    return { company, order };
  }

  const countDownloads = async ({ id }: Order) =>
    (await office.get(`/operations?action=PAYMENT_LIST_DOWNLOAD&target=${id}`)).items.length;
  const stop = (stationId: string) =>
    office.world.plane.ask('PUT', `/own-stations/${stationId}/payment-stop`, {
      stopped: true,
      reason: 'Died',
    });

  it('LST-13 the pages have one payment for each reference, add up to their totals, and count as one download', async () => {
    const company = await office.addCompany(4);
    const order = await company.approveOrder();
    await stop(company.stations[3]!);
    await order.makeList();
    const pages = await readAll(order, 'limit=2');
    for (const one of pages)
      expect(one).to.include({
        ...order.version,
        paymentOrderId: order.id,
        paymentCount: 3,
        billCount: 9,
        amount: '990.00',
        accountNumbers: 'WHOLE',
      });
    expect(pages.map(({ items }) => items.length)).to.deep.equal([2, 1]);
    const payments = pages.flatMap(({ items }) => items);
    expect(payments.map(({ payee, amount }) => [payee.accountNo, amount])).to.have.deep.members(
      company.payees.slice(0, 3).map(({ accountNo }) => [accountNo, '330.00']),
    );
    for (const { reference, purpose, payingAccount, bills } of payments) {
      expect(purpose).to.equal(`${reference} 1-3月租金`);
      expect(payingAccount.accountNo).to.equal(company.paying.accountNo);
      expect(bills.map((bill: UnknownBody) => bill.billYearMonth)).to.deep.equal(QUARTER);
    }
    expect(await countDownloads(order)).to.equal(1);
    const file = `${order.path}/payment-list?format=csv`;
    expect((await office.download(file)).code).to.equal('MAY_BE_AT_BANK');
    const csv = (await office.download(`${file}&again=true`)).bytes.toString();
    expect([...new Set(csv.match(/RT\w{12}/g))]).to.deep.equal(payments.map(({ reference }) => reference));
  });

  it('LST-13 a list without accounts has a payment for each bill, and can be read by project company', async () => {
    const { world } = office;
    const roofs = await makePayableRoofs(world, { stations: 3 });
    const submit = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    await approvePublished(world, submit);
    const order = { path: `/payment-orders/${submit.orderId}` } as const;
    const { companies } = await ask(world, `${order.path}/payment-list`, {
      paymentOrderVersionId: submit.versionId,
    });
    // The first line goes to a later company, so that the order of the companies differs from that of the bills.
    const [line, sums] = [alias(PaymentListLine), alias(PaymentListCompany)];
    await world.store.change(
      sql`UPDATE ${line} SET ${line.projectCompanyId} = 999999999999
           WHERE ${line.paymentOrderVersionId} = ${submit.versionId} ORDER BY ${line.orderBillId} LIMIT 1`,
    );
    await world.store.change(
      sql`UPDATE ${sums} SET ${sums.billCount} = 2, ${sums.amount} = 220 WHERE ${sums.paymentOrderVersionId} = ${submit.versionId}`,
    );
    await world.store.change(
      insertInto(PaymentListCompany, {
        paymentOrderVersionId: submit.versionId,
        ...{ projectCompanyId: '999999999999', projectCompanyName: 'Other' },
        ...{ billCount: 1, amount: '110.00', awaitsDownload: 1 },
      }),
    );
    const ofCompany = `limit=1&projectCompanyId=${companies[0]!.projectCompanyId}`;
    const part = await readAll(order, ofCompany);
    expect(part.map((one) => [one.paymentCount, one.amount])).to.deep.equal(Array(2).fill([2, '220.00']));
    expect(codeOf(await page(order, `cursor=${part[0].nextCursor}`))).to.equal('CURSOR_INVALID');
    const pages = await readAll(order, 'limit=1&again=true');
    expect(pages[0]).to.include({ paymentCount: 3, billCount: 3, amount: '330.00', accountNumbers: null });
    const payments = pages.flatMap(({ items }) => items);
    expect(new Set(payments.map(({ reference }) => reference)).size).to.equal(3);
    expect(payments[2]).to.include({
      amount: '110.00',
      payee: null,
      purpose: null,
      projectCompanyName: 'Other',
    });
  });

  it('LST-13 PYT-6 a cursor serves only its caller and its order, and a viewer’s cursor never shows a number', async () => {
    const [{ order }, other] = [await listed(), await listed()];
    const masked = await page(order, 'limit=1', 'Chen');
    const rest = await page(order, cursorOf(masked), 'Chen');
    expect(rest.body.accountNumbers).to.equal('MASKED');
    expect(masked.text + rest.text).to.not.match(/\d{16}/);
    const first = await page(order, 'limit=1');
    await page(other.order, 'limit=1');
    const cursor: string = first.body.nextCursor;
    const changed = cursor.slice(0, 60) + (cursor[60] === 'A' ? 'B' : 'A') + cursor.slice(61);
    const answers = [
      await page(order, cursorOf(masked)),
      await page(order, cursorOf(first), 'Lin'),
      await page(other.order, cursorOf(first)),
    ];
    for (const made of ['1', changed, cursor.slice(0, 20), '卡'])
      answers.push(await page(order, `cursor=${made}`));
    expect(answers.map(codeOf)).to.deep.equal(answers.map(() => 'CURSOR_INVALID'));
  });

  it('LST-13 a cursor ends with its time, with a change of roles, and if the database has lost the download', async () => {
    const { order } = await listed();
    const { store } = office.world;
    const begin = async (role: 'viewer' | 'cashier', more: object = {}) => {
      const request = {
        paymentOrderId: order.id,
        projectCompanyId: null,
        ...NOTHING_CONFIRMED,
        isAgain: true,
      };
      const operator = { name: 'Xu', roles: [role] };
      const first = await readPaymentListPage(
        store,
        { ...request, operator },
        { cursor: null, limit: 1, ...more },
      );
      return `cursor=${first.nextCursor}`;
    };
    const good = await begin('cashier');
    for (const query of [await begin('cashier', { lastsMs: -1 }), await begin('viewer')])
      expect(codeOf(await page(order, query))).to.equal('CURSOR_EXPIRED');
    expect(codeOf(await page(order, good))).to.equal(200);
    const sums = alias(PaymentListCompany);
    await store.change(
      sql`UPDATE ${sums} SET ${sums.awaitsDownload} = 1 WHERE ${sums.paymentOrderVersionId} = ${order.version.paymentOrderVersionId}`,
    );
    expect(codeOf(await page(order, good))).to.equal('CURSOR_EXPIRED');
  });

  it('LST-13 later pages stay the same after a stop, and are refused after a withdrawal, a revision and a void', async () => {
    const { company, order } = await listed();
    const next = cursorOf(await page(order, 'limit=1'));
    const before = (await page(order, next)).body;
    await stop(company.stations[2]!);
    expect((await page(order, next)).body).to.deep.equal(before);
    await office.post('Lin', `${order.path}/batches/1/withdraw`);
    expect(codeOf(await page(order, next))).to.equal('BATCH_WITHDRAWN');
    await office.post('Lin', `${order.path}/payment-list/withdrawals`, order.version);
    expect(codeOf(await page(order, next))).to.equal('LIST_WITHDRAWN');
    expect(codeOf(await office.post('Wang', `${order.path}/void`))).to.equal(200);
    expect(codeOf(await page(order, next))).to.equal('LIST_WITHDRAWN');

    const { company: second, order: revised } = await listed();
    const old = cursorOf(await page(revised, 'limit=1'));
    await office.post('Lin', `${revised.path}/payment-list/withdrawals`, revised.version);
    await ask(office.world, `${revised.path}/creator`, { creatorUserId: 'Wang' });
    const asWang = async (path: string, body: object = {}) =>
      (await office.post('Wang', path, { reason: undefined, ...body })).body;
    const { partnerOrgId, bills } = second.roofs;
    const session = { mode: 'REVISE', paymentOrderId: revised.id, partnerOrgId, months: QUARTER };
    const sessionPath = `/payment-sessions/${(await asWang('/payment-sessions', session)).id}`;
    await asWang(`${sessionPath}/bills`, { partnerBillIds: bills.map((bill) => bill.partnerBillId) });
    const { paymentOrderVersionId } = await asWang(`${sessionPath}/submit`);
    await second.drain();
    expect(codeOf(await page(revised, old))).to.equal('LIST_WITHDRAWN');
    await decideOrder(office.world, revised.path, {
      paymentOrderVersionId,
      eventId: 'v2',
      result: 'APPROVED',
    });
    await ask(office.world, `${revised.path}/payment-list`, { paymentOrderVersionId });
    expect(codeOf(await page(revised, 'limit=1'))).to.equal(200);
    expect(codeOf(await page(revised, old))).to.equal('LIST_WITHDRAWN');
  });

  it('LST-14 after a lost first page, the refusal says whether only the caller has had the payments', async () => {
    const { company, order } = await listed();
    const ask = async (who: Person) => {
      const { code, isOwnRepeat } = (await page(order, '', who)).body;
      return [code, isOwnRepeat];
    };
    await page(order, '', 'Chen');
    const lost = await page(order);
    expect(await ask('Xu')).to.deep.equal(['MAY_BE_AT_BANK', true]);
    expect((await page(order, 'again=true')).body).to.deep.equal(lost.body);
    expect(await ask('Lin')).to.deep.equal(['MAY_BE_AT_BANK', false]);
    await office.download(`${order.path}/payment-list?again=true&projectCompanyId=${company.id}`, 'Lin');
    await page(order, 'again=true');
    expect(await ask('Xu')).to.deep.equal(['MAY_BE_AT_BANK', false]);

    const inBatch = await listed();
    await inBatch.company.saveTemplate();
    await page(inBatch.order);
    await inBatch.order.download('batchNo=1&again=true', 'Xu');
    expect((await page(inBatch.order)).body.isOwnRepeat).to.equal(false);
  });

  it('LST-13 PAY-6 a treasury reports each outcome with the list’s values, and a repeated report changes nothing', async () => {
    const { company, order } = await listed(4);
    const { paymentOrderId, paymentOrderVersionId, items } = (await page(order)).body;
    const [paid, returned, failed, uncertain] = items;
    const time = new Date().toISOString();
    const resultOf = ({ reference }: UnknownBody, outcome: string, more: object) => ({
      eventId: `${reference}-${outcome}`,
      outcome,
      reference,
      ...more,
    });
    const requests = [
      [
        ...[paid, returned].map((one) => resultOf(one, 'PAID', { amount: one.amount, paidTime: time })),
        resultOf(failed, 'FAILED', { reason: '账户已销户' }),
        resultOf(uncertain, 'FAILED', { reason: 'Timeout' }),
      ],
      [resultOf(returned, 'RETURNED', { amount: returned.amount, returnedTime: time, reason: '户名不符' })],
    ];
    const send = async (results: object[]) => {
      const body = { paymentOrderVersionId, results };
      const answer = await office.world.plane.ask(
        'POST',
        `/payment-orders/${paymentOrderId}/payment-results`,
        body,
      );
      expect(answer.status, answer.text).to.equal(200);
      return answer.body;
    };
    const answers = [];
    for (const results of requests) {
      answers.push(await send(results));
      expect(await send(results)).to.deep.equal(answers.at(-1));
    }
    const books = async () => [(await company.paid()).flat().toSorted(), (await office.waiting()).length];
    const expected = [[...Array(9).fill(0), 110, 110, 110], 3];
    expect(await books()).to.deep.equal(expected);
    // The bills are released by now.
    for (const [at, results] of requests.entries()) expect(await send(results)).to.deep.equal(answers[at]);
    expect(await books()).to.deep.equal(expected);
    expect((await page(order)).body).to.include({ code: 'MAY_BE_AT_BANK', isOwnRepeat: false });

    await office.decide(await office.waiting(), 'BOOK');
    await company.drain();
    expect((await office.get(order.path)).step).to.equal('DONE');
    await send(requests[0]!);
    expect(await books()).to.deep.equal([expected[0], 0]);
    await office.expectSoundBooks();
  });

  it('LST-13 RUN-35 a later page reads no more rows in a long list than in a short one', async function () {
    this.timeout(TIMEOUT_MS);
    const rowsOfPages = async (stations: number) => {
      const { order } = await listed(stations);
      const early = cursorOf(await page(order, 'limit=1'));
      let late = early;
      for (let left = stations - 12; left > 0; left -= 1_000)
        late = cursorOf(await page(order, `${late}&limit=${Math.min(left, 1_000)}`));
      const rows = [];
      for (const query of [early, late]) {
        const before = await countRowsRead(office.world.store);
        expect((await page(order, `${query}&limit=10`)).body.items).to.have.length(10);
        rows.push((await countRowsRead(office.world.store)) - before);
      }
      return Math.max(...rows);
    };
    const short = await rowsOfPages(30);
    expect(await rowsOfPages(sizeOf({ short: 400, full: 33_334 }))).to.be.at.most(short * 1.2);
  });

  // A hold makes all earlier orders ask for `again`, so this test comes last.
  it('LST-13 LST-14 HLD-1 HLD-9 a payment hold or a data gap refuses every page, and after a hold no repeat counts as the caller’s own', async () => {
    const { order } = await listed();
    const next = cursorOf(await page(order, 'limit=1'));
    await ask(office.world, '/payment-hold', { reason: 'Checking' });
    for (const query of [next, 'again=true'])
      expect(codeOf(await page(order, query))).to.equal('PAYMENTS_HELD');
    await resumeWithTwoUsers(office.world.store);
    expect(codeOf(await page(order, next))).to.equal(200);
    expect((await page(order)).body).to.include({ code: 'MAY_BE_AT_BANK', isOwnRepeat: false });
    await noticeRestoreAtStart(office.world.store);
    await pretendFailover(office.world.store);
    for (const query of [next, 'again=true'])
      expect((await page(order, query)).body).to.include({
        code: 'DATA_GAP_UNANSWERED',
        answerAt: 'POST /data-gap/answers',
      });
  });
});
