/**
 * A bank that answers late, twice and in the wrong order. Each test begins with a published order of two stations with
 * one bill of 110.00 each. In the files, 成功 is "paid", 失败 "failed" and 退票 "returned".
 */
import { expect } from 'chai';
import { readUnmatchedResults } from '../../../src/actions/monitoring/figures.ts';
import { findLastOperation } from '../../../src/store/audit/operation-audit.ts';
import { PaymentFact } from '../../../src/store/entities/payment-result.ts';
import { alias, pick, sql } from '../../../src/store/statement.ts';
import { ADMIN_TOKEN, type Answer } from '../../support/api/control-plane.ts';
import { importsOn } from '../../support/api/imports.ts';
import { checkResultFile, endsOf, importResultFile } from '../../support/api/result-files.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import {
  approvePublished,
  ask,
  backdateOrder,
  JANUARY,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  submitAll,
} from '../../support/worlds/payments.ts';

const fact = alias(PaymentFact);

const DAY_1 = '2026-02-01T08:00:00.000Z';
const DAY_2 = '2026-02-02T08:00:00.000Z';
const HEADINGS = '合作方站号,账期,金额,付款结果,付款时间,退票原因';

describe('payments: results that do not fit, returns and reversals', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let submit: OpenSubmit;
  let bills: readonly { orderBillId: string; stationId: string | null; partnerStationNo: string | null }[];
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { stations: 2 });
    submit = await publish();
    bills = (await world.plane.ask('GET', `/payment-orders/${submit.orderId}/bills`)).body.items;
  });

  const drain = () => world.drain(roofs.partnerOrgId);
  async function publish(options: Parameters<typeof submitAll>[2] = {}) {
    const submitted = await submitAll(world, roofs, options);
    await drain();
    await approvePublished(world, submitted);
    await backdateOrder(world.store, submitted.orderId);
    return submitted;
  }
  async function voidOrder({ orderId } = submit) {
    await ask(world, `/payment-orders/${orderId}/void`);
    await drain();
  }

  let lastEvent = 0;
  const event = (outcome: string, at: number) => ({
    eventId: `bank-${++lastEvent}`,
    outcome,
    orderBillId: bills[at]!.orderBillId,
  });
  const paid = (amount = '110.00', paidTime = DAY_1, at = 0) => ({ ...event('PAID', at), amount, paidTime });
  const failed = (failedTime = DAY_2) => ({ ...event('FAILED', 0), failedTime });
  const returned = (more: object = {}) => ({
    ...event('RETURNED', 0),
    reason: '户名不符',
    returnedTime: DAY_2,
    ...more,
  });
  const reversal = ({ eventId }: { eventId: string }) => ({
    eventId: `${eventId}-back`,
    outcome: 'REVERSED',
    reversedEventId: eventId,
    paidTime: DAY_2,
  });
  const post = (results: object[], options = {}): Promise<Answer> =>
    world.plane.ask(
      'POST',
      `/payment-orders/${submit.orderId}/payment-results`,
      { paymentOrderVersionId: submit.versionId, results },
      options,
    );
  /** Sends one request, and does the work that follows. @returns 200, or the status and code of the refusal */
  async function send(...results: object[]) {
    const { status, body } = await post(results);
    await drain();
    return status === 200 ? status : `${status} ${body.code}`;
  }

  const line = (at: number, cells: string) => `${bills[at]!.partnerStationNo},${JANUARY},${cells}`;
  /** @returns the result or code of each row, with a star if the row is kept */
  async function upload(lines: string[], take = importResultFile) {
    const taken = await take(world, submit.orderId, [HEADINGS, ...lines].join('\n'));
    await drain();
    const ends = endsOf(taken);
    expect(taken.keptRows).to.equal(ends.filter((end) => end.endsWith('*')).length);
    return ends;
  }

  const listKept = async (status = 'OPEN') =>
    (await world.plane.ask('GET', `/unmatched-results?paymentOrderId=${submit.orderId}&status=${status}`))
      .body.items;
  /** The open results, oldest first. */
  const waiting = async () =>
    (await listKept()).map(({ outcome, amount, mismatch }) => `${outcome} ${amount} ${mismatch}`).reverse();
  async function decideAll(decision: 'BOOK' | 'DISMISS') {
    const ids = (await listKept()).map(({ id }) => id);
    const answer = await ask(world, '/unmatched-results/decisions', {
      ids,
      decision,
      reason: 'statement of 3 February',
    });
    await drain();
    return [answer.decided, ...answer.refused.map(({ code }) => code)];
  }
  const showOrder = async () => (await world.plane.ask('GET', `/payment-orders/${submit.orderId}`)).body;
  const booked = async () => (await showOrder()).paidAmount;
  const results = async () =>
    (await world.plane.ask('GET', `/payment-orders/${submit.orderId}/bills`)).body.items.map(
      (one) => one.paymentResult,
    );
  /** The amounts of a bill's payments and reversals. */
  const entriesOf = async (at: number) =>
    (
      await world.store.many(
        sql`SELECT ${pick(fact, 'amount')} FROM ${fact} WHERE ${fact.orderBillId} = ${bills[at]!.orderBillId} ORDER BY ${fact.id}`,
      )
    ).map(({ amount }) => amount);
  const outcome = async () =>
    (await world.plane.ask('GET', `/stations/${bills[0]!.stationId}/months?to=${JANUARY}`)).body.months[0]!
      .outcome;
  async function reasonsAgainst(whose: PayableRoofs) {
    const { id } = await openSession(world, whose);
    const { items } = (await world.plane.ask('GET', `/payment-sessions/${id}/candidates`)).body;
    return items.map(({ obstacles }) => obstacles[0] ?? null);
  }

  it('RES-1 RES-2 RES-3 RES-4 a payment after a void is kept once, holds the month for every partner, and is booked', async () => {
    await voidOrder();
    const before = (await readUnmatchedResults(world.store)).unmatchedResults;
    const late = paid();
    const { status, body } = await post([late]);
    expect([status, body.code, body.keptEventIds]).to.deep.equal([409, 'ORDER_NOT_OPEN', [late.eventId]]);
    expect(await send(late)).to.equal('409 ORDER_NOT_OPEN');
    expect(await upload([line(0, '110.00,成功,2026-02-01,')])).to.deep.equal(['BILL_NOT_LOCKED']);
    expect(await waiting()).to.deep.equal(['PAID 110.00 ORDER_VOID']);

    const platformStationIds = roofs.bills.map((bill) => bill.platformStationId);
    const other = await makePayableRoofs(world, { stations: 2, platformStationIds });
    for (const whose of [roofs, other])
      expect(await reasonsAgainst(whose)).to.have.members(['UNMATCHED_RESULT', null]);
    expect(await outcome()).to.include({ code: 'RESULT_UNMATCHED', actor: 'CLERK' });
    expect(await readUnmatchedResults(world.store)).to.deep.equal({
      unmatchedResults: before + 1,
      paymentsOnHold: 0,
      refusedForGap: 0,
    });
    const { inbox } = (await world.plane.ask('GET', '/today')).body;
    expect(inbox.find(({ code }) => code === 'RESULTS_UNMATCHED')).to.include({ count: before + 1 });

    expect(await decideAll('BOOK')).to.deep.equal([1]);
    expect(await send(late), 'the sender’s repeat gets the answer of a recorded result').to.equal(200);
    expect([await booked(), (await outcome()).code, await waiting()]).to.deep.equal(['110.00', 'PAID', []]);
    expect(await reasonsAgainst(other)).to.have.members(['MONTH_PAID_TO_OTHER_PARTNER', null]);
    const audited = await findLastOperation(world.store, {
      action: 'PAYMENT_RESULTS_BOOK',
      target: submit.orderId,
    });
    expect(audited).to.include({ reason: 'statement of 3 February' });
  });

  it('RES-3 a bill that was selected before its result arrived is left out of the order', async () => {
    await voidOrder();
    const next = await submitAll(world, roofs);
    await post([paid()]);
    await drain();
    const { items } = (await world.plane.ask('GET', `/payment-sessions/${next.sessionId}/bills?dropped=true`))
      .body;
    expect(items.map(({ reason }) => reason)).to.deep.equal(['UNMATCHED_RESULT']);
  });

  it('RES-4 a payment is not booked while another order holds its month', async () => {
    expect(await send(failed(DAY_1))).to.equal(200);
    const next = await publish();
    expect(await send(paid('110.00', DAY_2))).to.equal('409 BILL_NOT_LOCKED');
    expect(await decideAll('BOOK')).to.deep.equal([0, 'MONTH_IN_PAYMENT']);
    expect(await waiting()).to.deep.equal(['PAID 110.00 PAID_AFTER_FAILURE']);
    await voidOrder(next);
    expect([await decideAll('BOOK'), await booked()]).to.deep.equal([[1], '110.00']);
  });

  it('RES-1 RES-2 all results of a refused request wait; those that are sent again are booked and wait no longer', async () => {
    const fitting = paid('110.00', DAY_1, 1);
    expect(await send(paid('200.00'), fitting)).to.equal('422 MORE_THAN_THE_BILL');
    expect(await waiting()).to.deep.equal([
      'PAID 200.00 MORE_THAN_THE_BILL',
      'PAID 110.00 REFUSED_WITH_OTHERS',
    ]);
    expect([await booked(), await send(fitting)]).to.deep.equal(['0.00', 200]);
    expect(await waiting()).to.deep.equal(['PAID 200.00 MORE_THAN_THE_BILL']);
    expect(await decideAll('BOOK')).to.deep.equal([1]);
    expect(await showOrder()).to.deep.include({ paidAmount: '310.00', locks: { held: 0, released: 2 } });
  });

  it('RES-1 a result is kept beside an unknown reference, and if it was sent to the wrong order', async () => {
    const unknown = { ...paid(), orderBillId: undefined, reference: 'NO-SUCH' };
    expect(await send(unknown, paid())).to.equal('422 NO_SUCH_REFERENCE');
    await voidOrder();
    const next = await publish();
    const { body }: Answer = await world.plane.ask(
      'POST',
      `/payment-orders/${next.orderId}/payment-results`,
      {
        paymentOrderVersionId: next.versionId,
        results: [paid('110.00', DAY_1, 1)],
      },
    );
    expect(body.code).to.equal('OTHER_ORDER_BILL');
    expect(await waiting()).to.deep.equal([
      'PAID 110.00 UNKNOWN_BILL',
      'PAID 110.00 REFUSED_WITH_OTHERS',
      'PAID 110.00 ORDER_VOID',
    ]);
  });

  it('RES-8 a payment of an unknown bill is kept once, cannot be booked, and is closed when it comes again with its bill', async () => {
    const mistyped = { ...paid(), orderBillId: undefined, reference: 'NO-SUCH' };
    const noBill = { ...paid('7.00'), orderBillId: '999999999' };
    for (const _ of [1, 2])
      expect([await send(mistyped), await send(noBill)]).to.deep.equal([
        '422 NO_SUCH_REFERENCE',
        '409 OTHER_ORDER_BILL',
      ]);
    await send({ ...failed(), orderBillId: '999999999' });
    expect((await listKept()).map(({ namedAs }) => namedAs)).to.deep.equal(['999999999', 'NO-SUCH']);
    expect(await decideAll('BOOK')).to.deep.equal([0, 'UNKNOWN_BILL', 'UNKNOWN_BILL']);
    expect(await send({ ...paid(), eventId: mistyped.eventId })).to.equal(200);
    expect(await waiting()).to.deep.equal(['PAID 7.00 UNKNOWN_BILL']);
    expect([await decideAll('DISMISS'), await booked()]).to.deep.equal([[1], '110.00']);
  });

  it('RES-8 a file keeps the payment of an unknown bill, unless it names no bill of the order at all', async () => {
    const unknown = 'NO-SUCH,2026-01,1.00,成功,2026-02-01,';
    const [code] = await upload([unknown]);
    expect(await waiting()).to.deep.equal([]);
    const lines = [line(0, '110.00,成功,,'), unknown, 'OTHER,2026-01,1.00,失败,,'];
    expect(await upload(lines)).to.deep.equal(['PAID', `${code}*`, code]);
    expect(await upload(lines)).to.deep.equal(['UNCHANGED', code, code]);
    expect(await listKept()).to.have.length(1);
    expect((await listKept())[0]).to.include({
      mismatch: 'UNKNOWN_BILL',
      amount: '1.00',
      namedAs: 'NO-SUCH 2026-01',
    });
  });

  it('RES-1 RES-4 a second payment and a failure after a payment are booked as money, each once', async () => {
    const first = paid();
    await send(first);
    expect(await send({ ...first, paidTime: DAY_2 })).to.equal('409 EVENT_CONFLICT');
    expect(await waiting(), 'the same event id with another time').to.deep.equal([]);
    await send(paid());
    expect(await waiting()).to.deep.equal(['PAID 110.00 SECOND_PAYMENT']);
    const { id } = (await listKept())[0]!;
    const body = { ids: [id], decision: 'BOOK', reason: 'paid twice' };
    const both = await Promise.all([1, 2].map(() => ask(world, '/unmatched-results/decisions', body)));
    expect(both.map(({ decided }) => decided)).to.have.members([0, 1]);
    expect(await booked()).to.equal('220.00');
    const failure = failed();
    await send(failure);
    expect(await waiting()).to.deep.equal(['FAILED 110.00 FAILED_AFTER_PAYMENT']);
    await decideAll('BOOK');
    await send(failure);
    expect([await booked(), await waiting()]).to.deep.equal(['110.00', []]);
  });

  it('RES-1 RES-6 a return or a reversal that comes before its payment waits, and then takes it back', async () => {
    const second = paid('110.00', DAY_1, 1);
    for (const early of [returned(), reversal(second), reversal(second)])
      expect(await send(early)).to.equal('409 NO_SUCH_PAYMENT');
    expect(await waiting()).to.deep.equal(['RETURNED null NO_SUCH_PAYMENT', 'REVERSED null NO_SUCH_PAYMENT']);
    expect(await send(paid(), second)).to.equal(200);
    expect((await listKept('BOOKED'))[0]).to.include({ orderBillId: second.orderBillId, amount: '110.00' });
    expect([await booked(), await waiting()]).to.deep.equal(['0.00', []]);
  });

  it('RES-4 a payment is booked before its return, in whatever order they came; a part may come back', async () => {
    await voidOrder();
    const part = returned({ amount: '10.00' });
    await send(part);
    await send(paid());
    expect([await decideAll('BOOK'), await booked()]).to.deep.equal([[2], '100.00']);
    await send(part);
    expect([await booked(), await waiting()]).to.deep.equal(['100.00', []]);
  });

  it('RES-6 a return makes the bill payable again, and neither it nor its payment counts twice', async () => {
    await post([paid()]);
    expect((await post([returned()])).body.results[0]).to.include({ outcome: 'RETURNED', amount: '-110.00' });
    expect(await send(paid()), 'the bill is still locked').to.equal('409 BILL_NOT_LOCKED');
    expect(await send(returned())).to.equal('409 ALREADY_REVERSED');
    expect([await booked(), await waiting()], 'other event ids').to.deep.equal([
      '0.00',
      ['PAID 110.00 PAID_AFTER_FAILURE', 'RETURNED 110.00 NO_SUCH_PAYMENT'],
    ]);
    await decideAll('DISMISS');
    const { code, actor, parameters } = await outcome();
    expect([code, actor, parameters.reason]).to.deep.equal(['PAYMENT_RETURNED', 'CLERK', '户名不符']);
  });

  it('RES-6 RES-2 a file records a return, and earlier files change nothing afterwards', async () => {
    const payment = [line(0, '110.00,成功,2026-02-01,')];
    const returns = [line(0, '110.00,退票,2026-02-03,账户已销户'), line(1, '110.00,退票,,户名不符')];
    await upload(payment);
    expect(await upload(returns)).to.deep.equal(['RETURNED', 'RETURNED']);
    expect([await entriesOf(0), await entriesOf(1)]).to.deep.equal([['110.00', '-110.00'], []]);
    expect(await results()).to.deep.equal(['FAILED', 'FAILED']);
    expect(await upload(returns)).to.deep.equal(['UNCHANGED', 'UNCHANGED']);
    expect(await upload(payment)).to.deep.equal(['UNCHANGED']);
    expect([await booked(), await waiting()]).to.deep.equal(['0.00', []]);
    expect((await outcome()).parameters.reason).to.equal('账户已销户');
  });

  it('RES-6 a payment that is reported after its return waits together with that return', async () => {
    expect(await upload([line(0, '110.00,退票,2026-02-02,')])).to.deep.equal(['RETURNED']);
    expect([await entriesOf(0), await results()]).to.deep.equal([[], ['FAILED', null]]);
    await send(paid());
    expect(await waiting()).to.deep.equal([
      'RETURNED 110.00 NO_SUCH_PAYMENT',
      'PAID 110.00 PAID_AFTER_FAILURE',
    ]);
    expect([await decideAll('BOOK'), await booked()]).to.deep.equal([[2], '0.00']);
    await send(paid('110.00', '2026-02-03T08:00:00.000Z'));
    expect(await waiting(), 'a second attempt').to.deep.equal(['PAID 110.00 PAID_AFTER_FAILURE']);
  });

  it('RES-6 a return in a file is no failure if only a part came back, or if its payment waits', async () => {
    await send(paid(), paid('200.00', DAY_1, 1));
    expect(await upload([line(0, '110.00,退票,2026-02-02,')])).to.deep.equal(['DIFFERS_FROM_RECORDED*']);
    await voidOrder();
    await decideAll('DISMISS');
    submit = await publish();
    expect(await upload([line(1, '10.00,退票,2026-02-02,')])).to.deep.equal(['DIFFERS_FROM_RECORDED*']);
  });

  it('RES-2 a return is no repeat of a failure in the same file, nor of a reversal', async () => {
    const mistaken = paid('110.00', DAY_1, 1);
    await send(paid(), mistaken);
    await send(reversal(mistaken));
    await upload([
      line(0, '110.00,失败,2026-01-31,'),
      line(0, '110.00,退票,2026-02-02,'),
      line(1, '110.00,退票,2026-02-04,'),
    ]);
    expect(await booked()).to.equal('0.00');
    expect(await waiting()).to.deep.equal([
      'FAILED null FAILED_AFTER_PAYMENT',
      'RETURNED 110.00 NO_SUCH_PAYMENT',
    ]);
  });

  it('RES-2 a file’s payment at another time of the same day is a second payment', async () => {
    await upload([line(0, '110.00,成功,2026-02-01 10:00:37,')]);
    for (const time of ['2026-02-01', '2026-02-01 10:00'])
      expect(await upload([line(0, `110.00,成功,${time},`)]), time).to.deep.equal(['UNCHANGED']);
    expect(await upload([line(0, '110.00,成功,2026-02-01 15:00,')])).to.deep.equal([
      'DIFFERS_FROM_RECORDED*',
    ]);
  });

  it('RES-1 a file keeps clear rows that do not fit; a check and a faulty row keep nothing', async () => {
    const lines = [
      line(0, '110.00,成功,2026-02-01 10:00,'),
      line(0, '110.00,成功,2026-02-01 10:00,'),
      line(0, '110.00,成功,2026-02-01 11:00,'),
      line(1, '200.00,成功,2099-01-01,'),
    ];
    const codes = ['PAID', 'ROW_REPEATED*', 'ROW_REPEATED*', 'TIME_IN_FUTURE'];
    expect([await upload(lines, checkResultFile), await waiting()]).to.deep.equal([codes, []]);
    expect(await upload(lines)).to.deep.equal(codes);
    expect(await upload([line(1, '110.00,成功,,'), line(1, ',失败,,')])).to.deep.equal([
      'ROWS_CONTRADICT*',
      'ROWS_CONTRADICT*',
    ]);
    expect(await waiting()).to.deep.equal([
      'PAID 110.00 SECOND_PAYMENT',
      'PAID 110.00 SECOND_PAYMENT',
      'PAID 110.00 CONTRADICTED',
      'FAILED 110.00 CONTRADICTED',
    ]);
    expect([await decideAll('BOOK'), await booked()]).to.deep.equal([[4], '330.00']);
  });

  it('RES-1 an import keeps the payment of a bill that a revision has removed, once it is started', async () => {
    const { creatorUserId } = await showOrder();
    await publish({
      session: { mode: 'REVISE', paymentOrderId: submit.orderId, creatorUserId },
      selection: { partnerBillIds: [roofs.bills[1]!.partnerBillId] },
    });
    const imports = importsOn(world.plane, world.engine);
    const file = [HEADINGS, line(0, '110.00,成功,2026-02-01,'), 'NO-SUCH,2026-01,1.00,成功,,'].join('\n');
    const checked = await imports.check(`kind=results&order=${submit.orderId}`, file);
    expect([checked.keptRows, checked.rows.REFUSED, await waiting()]).to.deep.equal([2, 2, []]);
    expect(await imports.start(checked.id)).to.include({ state: 'DONE', keptRows: 2, pendingRows: 0 });
    expect(await waiting()).to.have.members(['PAID 110.00 OTHER_VERSION', 'PAID 1.00 UNKNOWN_BILL']);
  });

  it('RES-1 a person’s result for an earlier version is kept, also while the revision waits for its audit', async () => {
    const { creatorUserId } = await showOrder();
    const session = { mode: 'REVISE', paymentOrderId: submit.orderId, creatorUserId };
    submit = await submitAll(world, roofs, { session });
    await drain();
    const [revised] = (await world.plane.ask('GET', `/payment-orders/${submit.orderId}/bills`)).body.items;
    const late = paid('110.00', DAY_1, 1);
    const browser = signedInAs(ADMIN_TOKEN, await addUser(world.store, 'Zhou', ['clerk']));
    const early = { ...paid(), orderBillId: revised!.orderBillId };
    const { body } = await post([late, early], {
      headers: { ...browser, 'content-type': 'application/json' },
    });
    expect(body).to.deep.include({ code: 'AUDIT_NOT_APPROVED', keptEventIds: [late.eventId, early.eventId] });
    expect(await waiting()).to.have.members(['PAID 110.00 OTHER_VERSION', 'PAID 110.00 REFUSED_WITH_OTHERS']);
  });

  it('RES-3 a later order that has the month already shows the result', async () => {
    await voidOrder();
    const next = await publish();
    const ordersOf = async ({ orderId }: OpenSubmit) =>
      (
        await world.plane.ask('GET', `/unmatched-results?status=OPEN&inMonthsOfOrder=${orderId}`)
      ).body.items.map(({ paymentOrderId }) => paymentOrderId);
    expect(await ordersOf(next)).to.deep.equal([]);
    await send(paid());
    expect([await ordersOf(next), await ordersOf(submit)]).to.deep.equal([[submit.orderId], []]);
  });

  it('RES-2 a dismissed payment without a time does not hide a later one that has a time', async () => {
    await voidOrder();
    const mistaken = [line(0, '110.00,成功,,')];
    await upload(mistaken);
    expect(await decideAll('DISMISS')).to.deep.equal([1]);
    await upload(mistaken);
    expect(await waiting()).to.deep.equal([]);
    await upload([line(0, '110.00,成功,2026-02-01 10:00,')]);
    expect(await waiting()).to.deep.equal(['PAID 110.00 ORDER_VOID']);
  });

  it('RES-2 a waiting payment that a file without times records waits no longer', async () => {
    await send(paid('200.00'), paid('110.00', DAY_1, 1));
    expect(await upload([line(1, '110.00,成功,,')])).to.deep.equal(['PAID']);
    expect([await waiting(), await booked()]).to.deep.equal([['PAID 200.00 MORE_THAN_THE_BILL'], '110.00']);
  });

  /** For each bill that may have been paid before, the texts that say why. */
  const warningsOf = async ({ orderId }: OpenSubmit) =>
    (await world.plane.ask('GET', `/payment-orders/${orderId}/bills?concern=MAY_BE_PAID`)).body.items.map(
      ({ concerns }) =>
        concerns.flatMap(({ reason, text }) => (reason === 'MAY_BE_PAID' ? text : [])).join('\n'),
    );

  it('RES-5 a later order shows a reversal that a program has sent without a reason', async () => {
    const mistaken = paid();
    await send(mistaken);
    await send(reversal(mistaken));
    const warnings = await warningsOf(await publish());
    expect(warnings).to.have.length(1);
    expect(warnings[0]).to.match(/A payment of 110\.00 in \S+ was returned or reversed/);
  });

  it('RES-5 RUN-4 a later order shows the whole reason of a reversal, however many bytes it has', async () => {
    const mistaken = paid();
    const reason = '银行来电更正'.repeat(40);
    await send(mistaken);
    await send({ ...reversal(mistaken), reason });
    const again = { ...paid('110.00', DAY_2), eventId: 'entered-again' };
    await send(again);
    const ids = (await world.plane.ask('GET', '/unmatched-results?status=OPEN')).body.items.map(
      ({ id }) => id,
    );
    await world.plane.ask('POST', '/unmatched-results/decisions', { ids, decision: 'BOOK', reason });
    await send({ ...reversal(again), reason });
    const [warning] = await warningsOf(await publish());
    expect(warning!.split(reason)).to.have.length(3);
  });

  it('RES-5 RES-7 a later order shows a dismissed payment and a reversal, for which a person must give a reason', async () => {
    const mistaken = paid('110.00', DAY_1, 1);
    await send(failed(DAY_1), mistaken);
    const late = paid('110.00', DAY_2);
    await send(late);
    expect(await decideAll('DISMISS')).to.deep.equal([1]);
    await send(late);
    expect(await waiting(), 'a repeat does not open it again').to.deep.equal([]);

    const clerk = signedInAs(ADMIN_TOKEN, await addUser(world.store, 'Lin', ['clerk']));
    const asClerk = { headers: { ...clerk, 'content-type': 'application/json' } };
    expect((await post([reversal(mistaken)], asClerk)).body.code).to.equal('REASON_REQUIRED');
    expect((await post([{ ...reversal(mistaken), reason: 'wrong row' }], asClerk)).status).to.equal(200);
    await drain();

    const [dismissed, reversed, ...others] = await warningsOf(await publish());
    expect(dismissed)
      .to.match(/a payment of 110\.00 was dismissed.*statement of 3 February/)
      .and.not.to.contain('reversed');
    expect(reversed)
      .to.match(/A payment of 110\.00 in \S+ was returned or reversed.*wrong row/)
      .and.not.to.contain('dismissed');
    expect(others).to.deep.equal([]);
    await send({ ...mistaken, eventId: 'really-paid' });
    expect(await waiting(), 'the bank really makes the reversed payment').to.have.length(1);
  });
});
