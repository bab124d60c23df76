/**
 * No report of the bank is dropped, and a clerk's mistake can be undone. Each test begins with a payment list of two
 * bills of 110.00, and ends with an inspection. In the files, 成功 is "paid", 失败 "failed" and 退票 "returned".
 */

import { expect } from 'chai';
import { bankResultsDiffer } from '../../../src/actions/inspection/checks/bank-results-differ.ts';
import { unmatchedResultIgnored } from '../../../src/actions/inspection/checks/unmatched-result-ignored.ts';
import { OrderBillNames } from '../../../src/store/entities/payment-list.ts';
import { UnmatchedResult } from '../../../src/store/entities/unmatched-result.ts';
import { alias, sql } from '../../../src/store/statement.ts';
import { decideOrder } from '../../support/api/approval.ts';
import { ADMIN_TOKEN, type Answer } from '../../support/api/control-plane.ts';
import { importsOn } from '../../support/api/imports.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import {
  ask,
  backdateOrder,
  JANUARY,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  type PayableRoofs,
  type Payments,
  submitAll,
} from '../../support/worlds/payments.ts';

const HEADINGS = '附言,金额,交易状态,交易日期,流水号,姓名';
const names = alias(OrderBillNames);
const stored = alias(UnmatchedResult);

describe('payments: every bank result has a place', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let order: OpenSubmit;
  let bills: { orderBillId: string; reference: string; partnerStationNo: string }[];
  let clerk: Record<string, string>;
  let count = 0;
  before(async () => {
    world = await openPayments();
    clerk = signedInAs(ADMIN_TOKEN, await addUser(world.store, 'Zhou', ['clerk']));
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { stations: 2 });
    await sendToBank();
  });
  afterEach(async () => expect(await findings()).to.deep.equal([]));

  const get = async (path: string) => ((await world.plane.ask('GET', path as never)) as Answer).body;
  const drain = () => world.drain(roofs.partnerOrgId);
  const findings = async () =>
    (
      await Promise.all([bankResultsDiffer, unmatchedResultIgnored].map((rule) => rule.find(world.store)))
    ).flatMap(({ rows }) => rows);
  async function sendToBank() {
    order = await submitAll(world, roofs);
    await drain();
    await backdateOrder(world.store, order.orderId);
    const version = { paymentOrderVersionId: order.versionId };
    await decideOrder(world, `/payment-orders/${order.orderId}`, {
      ...version,
      eventId: `audit-${++count}`,
      result: 'APPROVED',
    });
    await ask(world, `/payment-orders/${order.orderId}/payment-list`, version);
    bills = (await get(`/payment-orders/${order.orderId}/bills`)).items;
  }
  /** A row for the first bill, unless it begins with a reference. */
  const fileOf = (rows: string[]) =>
    [HEADINGS, ...rows.map((row) => (row.startsWith('RT') ? row : `${bills[0]!.reference},${row}`))].join(
      '\n',
    );
  /** @returns the outcome or code of each row */
  async function upload(...rows: string[]): Promise<string[]> {
    const imports = importsOn(world.plane, world.engine);
    const { id } = await imports.check(`kind=results&order=${order.orderId}`, fileOf(rows));
    expect(await imports.start(id)).to.include({ state: 'DONE', pendingRows: 0 });
    await drain();
    lastRows = (await get(`/imports/${id}/rows`)).items;
    return lastRows.map(({ outcome, code }) => code ?? outcome);
  }
  let lastRows: { outcome: string; code: string | null; message: string | null }[];
  async function byHand(result: object) {
    const results = [{ eventId: `hand-${++count}`, orderBillId: bills[0]!.orderBillId, ...result }];
    const body = { paymentOrderVersionId: order.versionId, results };
    const answer = await world.plane.ask('POST', `/payment-orders/${order.orderId}/payment-results`, body, {
      headers: clerk,
    });
    expect(answer.status, answer.text).to.equal(200);
    await drain();
  }
  const listBankResults = async (): Promise<Record<string, string>[]> =>
    (await get(`/payment-reports?partnerOrgId=${roofs.partnerOrgId}`)).items.toReversed();
  const places = async () => (await listBankResults()).map(({ outcome, status }) => `${outcome} ${status}`);
  /** @param at counts from the oldest report */
  async function decide(decision: string, at: number) {
    const ids = [(await listBankResults()).at(at)!.id];
    const { refused } = await ask(world, '/unmatched-results/decisions', {
      ids,
      decision,
      reason: 'asked the bank',
    });
    await drain();
    return refused[0]?.code ?? 'done';
  }
  const paid = async ({ orderId } = order) => (await get(`/payment-orders/${orderId}`)).paidAmount;
  const NOW = { returnedTime: '2026-02-05T08:00:00.000Z' };

  it('RES-1 RES-2 a list that was paid twice on one day has two payments; the same file again records nothing', async () => {
    const rows = ['110,成功,2026-02-01,S1,', '110,成功,2026-02-01,S2,'];
    await upload(rows[0]!);
    expect(await upload(...rows)).to.deep.equal(['REPEAT', 'DIFFERS_FROM_RECORDED']);
    const after = await listBankResults();
    expect(after.map(({ serialNo, status }) => `${serialNo} ${status}`)).to.have.members([
      'S1 BOOKED',
      'S1 REPEAT',
      'S2 OPEN',
    ]);
    expect(after.find(({ status }) => status === 'REPEAT')!.repeatOfId).to.equal(after[0]!.id);
    await upload(...rows);
    expect(await listBankResults()).to.deep.equal(after);
  });

  it('RES-9 two equal halves of one day pay the bill', async () => {
    expect(await upload('55,成功,2026-02-01,,', '55,成功,2026-02-01,,')).to.deep.equal([
      'CREATED',
      'CREATED',
    ]);
    expect(await paid()).to.equal('110.00');
  });

  it('RES-2 RES-10 an equal row of another file is a repeat, until a person declares it a second payment', async () => {
    await upload('110,成功,2026-02-01,,');
    expect(await upload('110.00,成功,2026-02-01,,')).to.deep.equal(['REPEAT']);
    expect([await decide('BOOK', 1), await decide('REOPEN', 1), await decide('BOOK', 1)]).to.deep.equal([
      'ALREADY_DECIDED',
      'done',
      'done',
    ]);
    expect(await paid()).to.equal('220.00');
    await byHand({ outcome: 'RETURNED', reason: 'closed account', ...NOW });
    expect([await decide('TAKE_BACK', 1), await paid()]).to.deep.equal(['ALREADY_REVERSED', '110.00']);
  });

  it('RES-1 LST-6 a later order’s file books the return of an earlier order’s payment', async () => {
    const [first, { reference }] = [order, bills[0]!];
    await upload('110,成功,2026-02-01,,', `${bills[1]!.reference},110,失败,2026-02-01,,`);
    await sendToBank();
    expect(await upload('110,成功,2026-03-01,,', `${reference},110,退票,2026-03-01,,`)).to.deep.equal([
      'CREATED',
      'CREATED',
    ]);
    expect([await paid(first), await paid()]).to.deep.equal(['0.00', '110.00']);
  });

  it('RES-9 a return and its payment leave nothing paid and nothing waiting, also if the return’s file comes first', async () => {
    await upload('110,退票,2026-02-03,,');
    expect(await upload('110,成功,2026-02-01,,')).to.deep.equal(['CREATED']);
    expect([await paid(), await places()]).to.deep.equal(['0.00', ['RETURNED BOOKED', 'PAID BOOKED']]);
  });

  it('RES-6 a return that comes before the parts of its payment keeps its amount', async () => {
    await upload('110,退票,2026-02-03,R,');
    await upload('70,成功,2026-02-01,S1,');
    await upload('40,成功,2026-02-01,S2,');
    expect((await listBankResults())[0]).to.include({ status: 'OPEN', amount: '110.00' });
    for (const at of [1, 2, 0]) expect(await decide('BOOK', at)).to.equal('done');
    expect(await paid()).to.equal('0.00');
  });

  it('RES-11 a row that names another person waits with that name, also beside a booked payment', async () => {
    await world.store.change(
      sql`UPDATE ${names} SET ${names.householdName} = '孙小禾' WHERE ${names.orderBillId} = ${bills[0]!.orderBillId}`,
    );
    expect(await upload('110,成功,2026-02-01,,孙*禾')).to.deep.equal(['CREATED']);
    expect(await upload('110,成功,2026-02-01,,钱某某')).to.deep.equal(['OTHER_PERSON']);
    expect((await listBankResults())[1]).to.include({
      status: 'OPEN',
      mismatch: 'OTHER_PERSON',
      holder: '钱某某',
    });
  });

  it('RES-1 RES-8 an unreadable row with a reference waits; a pending row and other business are no bank results', async () => {
    await upload(
      '110,冲正,2026-02-01,,',
      `${bills[1]!.reference},110,处理中,,,`,
      'RT000000000000,9,退票,,,',
      'RT 手续费,2,成功,,,',
    );
    expect(
      (await listBankResults()).map(({ outcome, mismatch }) => `${outcome} ${mismatch}`),
    ).to.have.members(['UNCLEAR UNREADABLE', 'RETURNED UNKNOWN_BILL']);
    expect(await decide('BOOK', 1)).to.equal('RESULT_UNCLEAR');
  });

  it('RES-10 a return that was clicked by mistake is taken back, and the bank’s file points to it', async () => {
    await upload('110,成功,2026-02-01,S1,');
    await byHand({ outcome: 'RETURNED', reason: 'by mistake', ...NOW });
    await upload('110,成功,2026-02-01,S1,');
    expect(lastRows[0]!.message).to.include('the books show this payment as returned');
    expect([await decide('TAKE_BACK', 0), await decide('TAKE_BACK', 1)]).to.deep.equal([
      'ALREADY_REVERSED',
      'done',
    ]);
    expect([await paid(), await places()]).to.deep.equal(['110.00', ['PAID BOOKED', 'RETURNED DISMISSED']]);
    expect(await upload('110,退票,2026-02-05,,'), 'a real return').to.deep.equal(['CREATED']);
    expect(await paid()).to.equal('0.00');
  });

  it('RES-10 RES-5 a payment that is taken back shows at the next audit; the bank’s confirmation of it waits', async () => {
    await byHand({ outcome: 'PAID', amount: '110.00', paidTime: NOW.returnedTime });
    expect(await upload('110,成功,2026-02-01,S1,')).to.deep.equal(['REPEAT']);
    await decide('TAKE_BACK', 0);
    expect([await paid(), await places()]).to.deep.equal(['0.00', ['PAID DISMISSED', 'PAID OPEN']]);
    await decide('DISMISS', 1);
    await sendToBank();
    const [warned] = (await get(`/payment-orders/${order.orderId}/bills?concern=MAY_BE_PAID`)).items;
    expect(warned.concerns.map(({ text }: { text: string }) => text).join())
      .to.match(/A payment of 110\.00 in \S+ was returned or reversed/)
      .and.to.match(/a payment of 110\.00 was dismissed/);
  });

  it('RES-10 RES-3 a failure that is taken back holds its month, because the bank may still pay', async () => {
    await byHand({ outcome: 'FAILED' });
    await decide('TAKE_BACK', 0);
    expect((await listBankResults())[0]).to.include({ status: 'OPEN', mismatch: 'TAKEN_BACK' });
    await upload('110,成功,2026-02-01,,');
    expect([await decide('BOOK', 1), await decide('DISMISS', 0), await paid()]).to.deep.equal([
      'done',
      'done',
      '110.00',
    ]);
  });

  it('RES-1 PAY-13 an earlier payment waits while an order holds its month, and is booked and taken back later', async () => {
    const imports = importsOn(world.plane, world.engine);
    const file = `合作方站号,账期,已付金额\n${bills[0]!.partnerStationNo},${JANUARY},110`;
    for (const _ of [1, 2])
      await imports.start(
        (await imports.check(`kind=earlier-payments&partner=${roofs.partnerOrgId}`, file)).id,
      );
    expect([await places(), await decide('BOOK', 0)]).to.deep.equal([['PAID OPEN'], 'MONTH_IN_PAYMENT']);
    await upload('110,失败,2026-02-01,,');
    const earlier = async () =>
      (await get(`/earlier-payments?partnerOrgId=${roofs.partnerOrgId}`)).items.map(
        ({ status }: { status: string }) => status,
      );
    expect([await decide('BOOK', 0), await earlier(), await findings()]).to.deep.equal([
      'done',
      ['VALID'],
      [],
    ]);
    expect([await decide('TAKE_BACK', 0), await earlier()]).to.deep.equal(['done', ['REVERSED']]);
  });

  it('RES-2 INV-1 a payment that an earlier release has booked gets its bank result; a lost bank result is found', async () => {
    await upload('110,成功,2026-02-01,,');
    const ofOrder = sql`${stored.paymentOrderId} = ${order.orderId}`;
    await world.store.change(sql`UPDATE ${stored} SET ${stored.amount} = 1 WHERE ${ofOrder}`);
    expect(await findings()).to.have.length(1);
    await world.store.change(sql`DELETE FROM ${stored} WHERE ${ofOrder}`);
    expect(await upload('110,成功,2026-02-01,S1,', '110,成功,2026-02-01,S2,')).to.deep.equal([
      'REPEAT',
      'DIFFERS_FROM_RECORDED',
    ]);
    expect(await places()).to.have.members(['PAID BOOKED', 'PAID REPEAT', 'PAID OPEN']);
  });
});
