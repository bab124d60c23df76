/**
 * The payment list of an order, and what "sent to the bank" prevents (LST-1 to LST-6).
 *
 * Each test begins with a published order of three bills of 110.00, which Lin has submitted. The first two belong to
 * one project company, the third to another. Lin and Wang are clerks and operators.
 */
import { expect } from 'chai';
import { makePaymentList } from '../../../src/actions/payments/lists/make-payment-list.ts';
import { sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import { decideOrder } from '../../support/api/approval.ts';
import { ADMIN_TOKEN, type Answer, listAudit } from '../../support/api/control-plane.ts';
import { checkResultFile, endsOf, importResultFile } from '../../support/api/result-files.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import { Mappings } from '../../support/database/tables.ts';
import {
  ask,
  locksOf,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  type PayableRoofs,
  type Payments,
  submitAll,
} from '../../support/worlds/payments.ts';
import { acceptPush, bill } from '../../support/worlds/stages.ts';

describe('payment: the payment list', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let submit: OpenSubmit;
  let billIds: string[];
  let lastEvent = 0;
  const browsers = new Map<string, Record<string, string>>();

  before(async () => {
    world = await openPayments();
    for (const name of ['Lin', 'Wang'])
      browsers.set(name, signedInAs(ADMIN_TOKEN, await addUser(world.store, name, ['clerk', 'operator'])));
  });
  after(() => world.close());

  const postAs = (name: string, path: string, body: object) =>
    world.plane.ask('POST', path, body, {
      headers: { ...browsers.get(name)!, 'content-type': 'application/json' },
    });
  const codeOf = async (answer: Promise<Answer>) => {
    const { status, body } = await answer;
    return status < 300 ? status : `${status} ${body.code}`;
  };
  const orderPath = (rest = '', { orderId } = submit) => `/payment-orders/${orderId}${rest}`;
  const ofVersion = ({ versionId } = submit) => ({ paymentOrderVersionId: versionId });
  const drain = () => world.drain(roofs.partnerOrgId);
  const showOrder = async () => (await world.plane.ask('GET', orderPath())).body;
  const references = async (): Promise<(string | null)[]> =>
    (await world.plane.ask('GET', orderPath('/bills'))).body.items.map(
      (bill: { reference: string | null }) => bill.reference,
    );
  const approve = (excluded: readonly string[] = []) =>
    decideOrder(world, orderPath(''), {
      ...ofVersion(),
      eventId: `list-${++lastEvent}`,
      result: 'APPROVED',
      unqualifiedBills: excluded.map((orderBillId) => ({ orderBillId, reason: 'No contract' })),
    });
  const makeList = (language = 'en') =>
    postAs('Lin', orderPath('/payment-list'), { ...ofVersion(), language });
  const send = async () => {
    await approve();
    expect(await codeOf(makeList())).to.equal(201);
  };
  const download = (query = 'format=csv', name = 'Lin') =>
    fetch(`${world.plane.url}/admin/api/v1${orderPath(`/payment-list?${query}`)}`, {
      headers: { ...browsers.get(name)!, 'accept-language': name === 'Lin' ? 'en' : 'zh' },
    });
  const linesOf = async (query?: string) => (await (await download(query)).text()).trim().split('\r\n');
  const withdraw = (name: string) =>
    postAs(name, orderPath('/payment-list/withdrawals'), {
      ...ofVersion(),
      reason: 'The bank refused the file',
    });
  const voidAs = (name: string) => postAs(name, orderPath('/void'), { reason: 'Wrong month' });
  const reviseAs = (name: string) => {
    const { partnerOrgId, months } = roofs;
    const session = { mode: 'REVISE', partnerOrgId, months, paymentOrderId: submit.orderId };
    return postAs(name, '/payment-sessions', session);
  };
  const releaseAs = (name: string) =>
    postAs(name, '/lock-releases', {
      ...ofVersion(),
      lockReleaseReason: 'COMPENSATION_RELEASE',
      note: 'Repair',
    });
  const report = (result: object, to = submit) =>
    world.plane.ask('POST', orderPath('/payment-results', to), {
      ...ofVersion(to),
      results: [{ eventId: `list-${++lastEvent}`, ...result }],
    });
  const PAID = { outcome: 'PAID', amount: '110.00', paidTime: '2026-02-01T08:00:00.000Z' };
  const upload = (lines: readonly string[]) => importResultFile(world, submit.orderId, lines.join('\r\n'));
  const releaseReasons = async () =>
    (await locksOf(world.store, submit.orderId)).map((lock) => lock.releaseReason);
  const heldLocks = async () => (await showOrder()).locks.held;

  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { stations: 3 });
    for (const [at, { platformStationId }] of roofs.bills.entries())
      await world.store.change(
        sql`UPDATE ${Mappings} SET ${Mappings.projectCompanyId} = ${at < 2 ? 902 : 901},
                   ${Mappings.projectCompanyName} = ${at < 2 ? 'South' : 'North'}, ${Mappings.householdName} = ${`House ${at}`}
             WHERE ${Mappings.platformStationId} = ${platformStationId}`,
      );
    submit = await submitAll(world, roofs, { session: { creatorUserId: 'Lin' } });
    await drain();
    billIds = (await locksOf(world.store, submit.orderId)).map((lock) => lock.orderBillId);
  });

  it('LST-1 the list has only approved bills, by project company, with counts and totals', async () => {
    expect(await codeOf(makeList())).to.equal('409 AUDIT_NOT_APPROVED');
    expect(await showOrder()).to.include({ approvedAmount: null, sentToBank: false, paymentList: null });
    // The excluded bill is still locked, because its release has not run.
    await approve([billIds[0]!]);
    expect((await makeList()).body).to.include({
      status: 'SENT',
      billCount: 2,
      amount: '220.00',
      madeBy: 'Lin',
    });

    const [excluded, south, north] = await references();
    expect(excluded).to.equal(null);
    const cells = (await linesOf()).map((line) => line.split(',')).map((row) => [...row.slice(0, 3), row[6]]);
    expect(cells).to.deep.equal([
      ['Payment reference', 'Project company', 'Household', 'Amount'],
      [north, 'North', 'House 2', '110.00'],
      ['Subtotal (1)', 'North', '', '110.00'],
      [south, 'South', 'House 1', '110.00'],
      ['Subtotal (1)', 'South', '', '110.00'],
      ['Total (2)', '', '', '220.00'],
    ]);
    const ofNorth = await linesOf('format=csv&projectCompanyId=901&again=true');
    expect(ofNorth.map((line) => line.split(',')[0])).to.deep.equal([
      'Payment reference',
      north,
      'Total (1)',
    ]);
    expect(await showOrder()).to.include({
      amount: '330.00',
      approvedAmount: '220.00',
      approvedBillCount: 2,
      paidAmount: '0.00',
      sentToBank: true,
    });
    await drain();
    expect(await heldLocks()).to.equal(2);
  });

  it('LST-1 a bill with a result is left out before its release, and an order without a bill to pay gets no list', async () => {
    await approve();
    await report({ ...PAID, orderBillId: billIds[0] });
    await report({ outcome: 'FAILED', orderBillId: billIds[1] });
    await report({ ...PAID, amount: '10.00', orderBillId: billIds[2] });
    expect(await codeOf(makeList())).to.equal('409 NOTHING_TO_PAY');
    expect(await showOrder()).to.include({ sentToBank: false });
  });

  it('LST-1 an interrupted list blocks the order, cannot be downloaded, and is finished once by two requests', async () => {
    await approve([billIds[0]!]);
    const request = { ...ofVersion(), paymentOrderId: submit.orderId, actor: 'Lin', billsPerStep: 1 };
    let steps = 0;
    const failing = Object.create(world.store) as Store;
    failing.transaction = (name, work) =>
      ++steps > 2 ? Promise.reject(new Error('interrupted')) : world.store.transaction(name, work);
    const make = (store: Store) => makePaymentList(store, { ...request, language: 'en' });
    expect(await make(failing).catch((error) => error.message)).to.equal('interrupted');
    expect((await showOrder()).paymentList).to.include({ status: 'UNFINISHED', billCount: 1 });
    expect((await download()).status).to.equal(409);
    expect(await codeOf(releaseAs('Lin'))).to.equal('409 SENT_TO_BANK');

    expect(await Promise.all([make(world.store), make(world.store)])).to.have.members([true, false]);
    expect((await showOrder()).paymentList).to.include({ status: 'SENT', billCount: 2, amount: '220.00' });
  });

  it('LST-1 LST-10 VER-15 a bill whose pre-rent check fails after the audit stays off the list, and is released', async () => {
    await approve();
    const overdrawn = bill('2026-02', { pre_rent: '0.00', deduction_amount: '100.00' });
    await acceptPush(world.store, roofs.partnerOrgId, [{ mapping: roofs.mappings[0]!, bills: [overdrawn] }]);
    await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
    await drain();
    expect((await makeList()).body).to.include({ billCount: 2, amount: '220.00' });
    await drain();
    expect(await releaseReasons()).to.deep.equal(['NOT_ON_PAYMENT_LIST', null, null]);
  });

  it('LST-10 a bill that is left off the list because a result waits is released, and can be paid after the dismissal', async () => {
    await approve();
    await report({ ...PAID, amount: '999.00', orderBillId: billIds[0] });
    await report({ outcome: 'FAILED', orderBillId: billIds[2] });
    const request = { ...ofVersion(), paymentOrderId: submit.orderId, actor: 'Lin', billsPerStep: 1 };
    await makePaymentList(world.store, { ...request, language: 'en' });
    const ofListed = {
      ...ofVersion(),
      note: 'Repair',
      lockReleaseReason: 'NOT_ON_PAYMENT_LIST',
      selection: { orderBillIds: [billIds[1]] },
    };
    expect(await codeOf(postAs('Lin', '/lock-releases', ofListed))).to.equal('409 RELEASE_NOT_IMPLIED');
    await drain();
    expect(await releaseReasons()).to.deep.equal(['NOT_ON_PAYMENT_LIST', null, 'PAYMENT_FAIL']);
    expect((await showOrder()).locks).to.deep.equal({ held: 1, released: 2 });

    const { items } = (await world.plane.ask('GET', `/unmatched-results?paymentOrderId=${submit.orderId}`))
      .body;
    await ask(world, '/unmatched-results/decisions', {
      ids: [items[0]!.id],
      decision: 'DISMISS',
      reason: 'Not paid',
    });
    submit = await submitAll(world, roofs);
    await drain();
    expect(await showOrder()).to.include({ billCount: 2 });
  });

  it('LST-2 each download has the same bytes and is audited, whatever has changed since', async () => {
    await send();
    const bytesOf = async (name: string, more = '') => {
      const files = [
        await download(`format=csv&again=true${more}`, name),
        await download(`format=xlsx&again=true${more}`, name),
      ];
      return Promise.all(files.map(async (file) => Buffer.from(await file.arrayBuffer())));
    };
    const first = await bytesOf('Lin');
    await report({ ...PAID, orderBillId: billIds[0] });
    await drain();
    await world.store.change(
      sql`UPDATE ${Mappings} SET ${Mappings.householdName} = 'Other', ${Mappings.projectCompanyName} = 'Other'
           WHERE ${Mappings.partnerOrgId} = ${roofs.partnerOrgId}`,
    );
    expect(await codeOf(makeList('zh'))).to.equal(200);
    const { despite } = JSON.parse(await (await download()).text()).toConfirm;
    expect(despite).to.match(/^OWNER_IN_DOUBT:[^,]+$/);
    expect(await bytesOf('Wang', `&despite=${despite}`)).to.deep.equal(first);
    // Bytes 10 to 13 of a zip file have the time and date of its first part: midnight of 1 January 2000.
    expect(first[1]!.toString('hex', 10, 14)).to.equal('00002128');

    const entries = (await listAudit(world.store)).filter(
      ({ action, target }) => target === submit.orderId && action.startsWith('PAYMENT_LIST_'),
    );
    expect(entries.map(({ action, actor }) => `${action} ${actor}`)).to.deep.equal([
      'PAYMENT_LIST_MAKE Lin',
      ...['Lin', 'Lin', 'Wang', 'Wang'].map((name) => `PAYMENT_LIST_DOWNLOAD ${name}`),
    ]);
  });

  it('LST-3 an order at the bank is not revised, voided or released by hand, also not by a program', async () => {
    await send();
    for (const refused of [
      voidAs('Lin'),
      reviseAs('Lin'),
      releaseAs('Lin'),
      releaseAs('Wang'),
      world.plane.ask('POST', orderPath('/void'), {}),
    ])
      expect(await codeOf(refused)).to.equal('409 SENT_TO_BANK');
    for (const lockReleaseReason of ['ORDER_VOID', 'RESUBMIT_REFRESH', 'REVISE_REMOVED', 'PAYMENT_FAIL']) {
      const release = { ...ofVersion(), lockReleaseReason, selection: 'WHOLE_SUBMISSION' };
      expect((await world.plane.ask('POST', '/lock-releases', release)).body.code).to.equal(
        'RELEASE_NOT_IMPLIED',
      );
    }
    await drain();
    expect(await heldLocks()).to.equal(3);
  });

  it('LST-4 after one person has stated that the bank has not paid, only another one can change the order', async () => {
    await approve();
    expect(await codeOf(withdraw('Wang'))).to.equal('404 NO_PAYMENT_LIST');
    await makeList();
    expect((await withdraw('Lin')).body.status).to.equal('WITHDRAWN');
    for (const refused of [voidAs('Lin'), reviseAs('Lin'), releaseAs('Lin')])
      expect(await codeOf(refused)).to.equal('403 SECOND_PERSON_REQUIRED');
    expect((await download()).status).to.equal(409);
    expect(await codeOf(makeList())).to.equal('409 LIST_WITHDRAWN');

    await withdraw('Wang');
    expect((await withdraw('Wang')).body.withdrawals).to.have.length(2);
    expect(await codeOf(releaseAs('Lin'))).to.equal(202);
    await drain();
    expect(await heldLocks()).to.equal(0);
    expect(await codeOf(voidAs('Lin'))).to.equal(200);
  });

  it('LST-4 USR-20 a statement with a program token counts as that of its creator', async () => {
    browsers.set('Sun', signedInAs(ADMIN_TOKEN, await addUser(world.store, 'Sun', ['admin', 'clerk'])));
    const { token } = (await postAs('Sun', '/program-tokens', { name: 'erp', roles: ['clerk'] })).body;
    browsers.set('Sun/erp', { authorization: `Bearer ${token}` });
    await send();
    await withdraw('Sun/erp');
    for (const name of ['Sun', 'Sun/erp'])
      expect(await codeOf(voidAs(name)), name).to.equal('403 SECOND_PERSON_REQUIRED');
    expect(await codeOf(voidAs('Lin'))).to.equal(200);
  });

  it('LST-2 LST-5 no list is made during a revision, and the list of the new version has new references', async () => {
    await send();
    const before = await references();
    await withdraw('Wang');
    const session = (await reviseAs('Lin')).body;
    await postAs('Lin', `/payment-sessions/${session.id}/bills`, { orderBills: true, change: 'ADD' });
    const { body } = await postAs('Lin', `/payment-sessions/${session.id}/submit`, {});
    await drain();
    expect(await codeOf(makeList())).to.equal('409 OTHER_VERSION');
    submit = { ...submit, versionId: body.paymentOrderVersionId };
    await approve();

    const next = (await reviseAs('Lin')).body;
    expect(await codeOf(makeList())).to.equal('409 REVISE_LIVE');
    await postAs('Lin', `/payment-sessions/${next.id}/bills`, { orderBills: true, change: 'ADD' });
    await postAs('Lin', `/payment-sessions/${next.id}/submit`, {});
    expect(await codeOf(makeList())).to.equal('409 REVISE_LIVE');
    await ask(world, `/payment-sessions/${next.id}/cancel`);
    await drain();
    expect((await makeList()).body).to.include({ status: 'SENT', billCount: 3 });
    expect(new Set([...before, ...(await references())]).size).to.equal(6);
  });

  it('RES-1 a file for a withdrawn list is kept while the next version is not approved', async () => {
    await send();
    const [paid] = await references();
    await withdraw('Wang');
    const session = (await reviseAs('Lin')).body;
    await postAs('Lin', `/payment-sessions/${session.id}/bills`, { orderBills: true, change: 'ADD' });
    await postAs('Lin', `/payment-sessions/${session.id}/submit`, {});
    await drain();
    const ofNextVersion = `,${roofs.bills[1]!.partnerStationNo},2026-01,110.00,成功`;
    const file = ['付款参考号,合作方站号,账期,金额,付款结果', `${paid},,,110.00,成功`, ofNextVersion].join(
      '\n',
    );
    for (const take of [checkResultFile, importResultFile])
      expect(endsOf(await take(world, submit.orderId, file))).to.deep.equal([
        'OTHER_VERSION*',
        'AUDIT_NOT_APPROVED',
      ]);
  });

  it('LST-5 of a list and a revision, a void or a release at the same moment, exactly one succeeds', async () => {
    for (const change of [reviseAs, voidAs, releaseAs]) {
      await approve();
      const answers = await Promise.all([makeList(), change('Lin')]);
      expect(
        answers.filter(({ status }) => status < 300),
        change.name,
      ).to.have.length(1);
      roofs = await makePayableRoofs(world, { stations: 1 });
      submit = await submitAll(world, roofs, { session: { creatorUserId: 'Lin' } });
      await drain();
    }
  });

  it('LST-5 a release by hand holds the list back, also while its task is stopped', async () => {
    await approve();
    const task = `/tasks/${encodeURIComponent((await releaseAs('Lin')).body.taskCode)}`;
    await ask(world, `${task}/stop`);
    expect(await codeOf(makeList())).to.equal('409 RELEASE_UNDER_WAY');
    await ask(world, `${task}/resume`);
    await drain();
    expect(await codeOf(makeList())).to.equal('409 NOTHING_TO_PAY');
  });

  it('LST-6 a result names its line by the reference, and releases the bill', async () => {
    await send();
    const [first, second] = await references();
    expect(await codeOf(report({ ...PAID, reference: 'RT000000000000' }))).to.equal('422 NO_SUCH_REFERENCE');
    expect(await codeOf(report({ ...PAID, reference: first, orderBillId: billIds[1] }))).to.equal(
      '422 REFERENCE_OF_OTHER_BILL',
    );
    expect((await report(PAID)).status).to.be.within(400, 422);
    const paid = await report({ ...PAID, reference: first!.toLowerCase() });
    expect(paid.body.results[0]).to.include({ orderBillId: billIds[0], amount: '110.00' });
    expect(await codeOf(report({ outcome: 'FAILED', reference: second }))).to.equal(200);
    await drain();
    expect(await showOrder()).to.deep.include({ paidAmount: '110.00', locks: { held: 1, released: 2 } });
  });

  it('LST-1 LST-6 RES-3 late payments of a withdrawn list are kept, and their bills stay off the next list', async () => {
    await send();
    const [first, second] = await references();
    const withdrawn = submit;
    await withdraw('Wang');
    const session = `/payment-sessions/${(await reviseAs('Lin')).body.id}`;
    await postAs('Lin', `${session}/bills`, { orderBills: true });
    submit = {
      ...submit,
      versionId: (await postAs('Lin', `${session}/submit`, {})).body.paymentOrderVersionId,
    };
    await drain();
    await approve();

    expect((await report({ ...PAID, reference: first }, withdrawn)).status).to.equal(409);
    await upload(['付款参考号,金额,付款结果', `${second},110.00,成功`]);
    const kept = await world.plane.ask('GET', `/unmatched-results?paymentOrderId=${submit.orderId}`);
    expect(kept.body.items.map((one) => one.orderBillId)).to.have.members(billIds.slice(0, 2));
    expect((await makeList()).body).to.include({ billCount: 1, amount: '110.00' });
    expect((await references()).slice(0, 2)).to.deep.equal([null, null]);
  });

  for (const [language, paid, failed] of [
    ['en', 'Paid', 'Failed'],
    ['zh', '成功', '失败'],
  ] as const)
    it(`LST-6 the list itself (${language}) is a file of results once its result column is filled in`, async () => {
      await approve();
      await makeList(language);
      const lines = await linesOf();
      await upload(lines);
      expect(await showOrder()).to.include({ paidAmount: '0.00' });
      const filled = lines.map((line) =>
        line.startsWith('RT') ? line.replace(/,,,$/, `,${line.includes('North') ? failed : paid},,`) : line,
      );
      expect(endsOf(await upload(filled))).to.have.members(['PAID', 'PAID', 'FAILED']);
      await drain();
      expect(await showOrder()).to.deep.include({
        paidAmount: '220.00',
        locks: { held: 0, released: 3 },
      });
    });

  it('RES-8 rows with the same unknown reference are kept apart by their station and month', async () => {
    await send();
    const [first] = await references();
    const names = ['A,2026-01', 'B,2026-01', 'B,2026-02'];
    const rows = names.map((name) => `RT000000000000,${name},110.00,成功`);
    for (const _ of [1, 2])
      await upload(['付款参考号,合作方站号,账期,金额,付款结果', `${first},,,110.00,成功`, ...rows]);
    const kept = await world.plane.ask('GET', `/unmatched-results?paymentOrderId=${submit.orderId}`);
    expect(kept.body.items.map((one) => one.namedAs)).to.have.members(
      names.map((name) => `RT000000000000 ${name.replace(',', ' ')}`),
    );
  });

  it('LST-6 a reference is found in the bank’s remark, and a mistyped one pays no other bill', async () => {
    await send();
    const [first] = await references();
    await upload(['附言,交易金额,交易结果', `1月租金 ${first},110.00,成功`]);
    const { partnerStationNo, billYearMonth } = roofs.bills[1]!;
    const { receipts } = await upload([
      '付款参考号,合作方站号,账期,金额,付款结果',
      `RT000000000000,${partnerStationNo},${billYearMonth},110.00,成功`,
    ]);
    expect(receipts[0]!.message).to.include('No payment list has the reference RT000000000000');
    await upload(['付款参考号,金额,付款结果', `${first},110.00,成功`, 'RT000000000000,110.00,成功']);
    const kept = await world.plane.ask('GET', `/unmatched-results?paymentOrderId=${submit.orderId}`);
    expect(kept.body.items.map((one) => one.namedAs)).to.deep.equal([
      'RT000000000000',
      `RT000000000000 ${partnerStationNo} ${billYearMonth}`,
    ]);
    expect(await showOrder()).to.include({ paidAmount: '110.00' });
  });
});
