/**
 * A payment needs two people (PAY-12). Clerks try to get around this, with a session and with direct requests.
 *
 * Lin, Wang and Zhao are clerks. Each test begins with a published order of two bills of 110.00, which Lin has
 * submitted and whose audit is pending. `postAs` sends a request as a signed-in clerk; `world.plane.ask` and
 * `submitAll` use the admin token, as a program does. `audit` records the audit result of the order, by default an
 * approval, while `listAudit` reads the record of who did what.
 */

import { expect } from 'chai';
import { OperationAudit } from '../../../src/store/entities/engine.ts';
import { insertInto, sql } from '../../../src/store/statement.ts';
import { ADMIN_TOKEN, type Answer, listAudit } from '../../support/api/control-plane.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import { makeSubmit } from '../../support/rows/payment-factory.ts';
import {
  JANUARY,
  locksOf,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  type PayableRoofs,
  type Payments,
  submitAll,
} from '../../support/worlds/payments.ts';

describe('payment: a second person', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let submit: OpenSubmit;
  /** The request headers of each signed-in clerk. */
  const browsers = new Map<string, Record<string, string>>();

  before(async () => {
    world = await openPayments();
    for (const name of ['Lin', 'Wang', 'Zhao'])
      browsers.set(name, signedInAs(ADMIN_TOKEN, await addUser(world.store, name, ['clerk'])));
  });
  after(() => world.close());

  const postAs = (name: string, path: string, body: object): Promise<Answer> =>
    world.plane.ask('POST', path, body, {
      headers: { ...browsers.get(name)!, 'content-type': 'application/json' },
    });
  const codeOf = async (answer: Promise<Answer>) => {
    const { status, body } = await answer;
    return status < 300 ? status : `${status} ${body.code}`;
  };
  /** One person selects and submits the bills, through the routes that the console uses. */
  const submitAs = async (name: string, session: object = {}, selection: object = {}) => {
    const { partnerOrgId } = roofs;
    const opened = await postAs(name, '/payment-sessions', { partnerOrgId, months: [JANUARY], ...session });
    const { id } = opened.body;
    await world.turn('bill-snapshot', partnerOrgId);
    expect(await codeOf(postAs(name, `/payment-sessions/${id}/bills`, selection))).to.equal(200);
    const { body } = await postAs(name, `/payment-sessions/${id}/submit`, {});
    await world.drain(partnerOrgId);
    return { sessionId: id, orderId: body.paymentOrderId, versionId: body.paymentOrderVersionId };
  };
  let lastEvent = 0;
  const audit = (name: string, body: object = {}) =>
    postAs(name, `/payment-orders/${submit.orderId}/audit-results`, {
      eventId: `second-person-${++lastEvent}`,
      paymentOrderVersionId: submit.versionId,
      result: 'APPROVED',
      ...body,
    });
  const pay = async (name: string, amount = '110.00', index = 0) => {
    const { orderBillId } = (await locksOf(world.store, submit.orderId))[index]!;
    const result = { outcome: 'PAID', orderBillId, amount, paidTime: '2026-02-01T08:00:00.000Z' };
    return postAs(name, `/payment-orders/${submit.orderId}/payment-results`, {
      paymentOrderVersionId: submit.versionId,
      results: [{ eventId: `second-person-${++lastEvent}`, ...result }],
    });
  };
  const showOrder = async () => (await world.plane.ask('GET', `/payment-orders/${submit.orderId}`)).body;

  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { stations: 2 });
    submit = await submitAs('Lin');
  });

  it('PAY-12 a clerk cannot record the audit result of an order that the clerk submitted', async () => {
    expect(await codeOf(audit('Lin'))).to.equal('403 SECOND_PERSON_REQUIRED');
    expect(await codeOf(audit('Lin', { result: 'REJECTED', reason: 'x' }))).to.equal(
      '403 SECOND_PERSON_REQUIRED',
    );
    expect(await showOrder()).to.deep.include({
      auditStatus: 'PENDING',
      submittedBy: ['Lin'],
      audited: null,
    });
    expect(await codeOf(audit('Wang'))).to.equal(200);
    expect((await showOrder()).audited).to.include({ actor: 'Wang', reason: null });
  });

  it('PAY-12 CON-4 PAY-1 a person who submitted an earlier version cannot either, even after the order was handed over', async () => {
    expect(
      await codeOf(postAs('Lin', `/payment-orders/${submit.orderId}/creator`, { creatorUserId: 'Wang' })),
    ).to.equal(200);
    const revision = { mode: 'REVISE', paymentOrderId: submit.orderId };
    // `orderBills` selects the bills that the order holds now.
    submit = await submitAs('Wang', revision, { orderBills: true, change: 'ADD' });
    expect((await showOrder()).submittedBy).to.deep.equal(['Lin', 'Wang']);
    for (const name of ['Lin', 'Wang'])
      expect(await codeOf(audit(name)), name).to.equal('403 SECOND_PERSON_REQUIRED');
    expect(await codeOf(audit('Zhao'))).to.equal(200);
  });

  it('PAY-12 a user who submitted it with the admin token, before there were users, cannot either', async () => {
    roofs = await makePayableRoofs(world, { stations: 1 });
    // `console:<name>` is the name of a person who signed in with the admin token. It counts as the user Lin.
    submit = await submitAll(world, roofs, { session: { creatorUserId: 'console:lin' } });
    await world.drain(roofs.partnerOrgId);
    expect(await codeOf(audit('Lin'))).to.equal('403 SECOND_PERSON_REQUIRED');
    expect(await codeOf(audit('Wang'))).to.equal(200);
  });

  it('USR-20 PAY-12 a program token counts as the person who made it', async () => {
    for (const name of ['Sun', 'Zhou']) {
      browsers.set(name, signedInAs(ADMIN_TOKEN, await addUser(world.store, name, ['admin', 'clerk'])));
      for (const program of ['erp', 'bank']) {
        const { token } = (await postAs(name, '/program-tokens', { name: program, roles: ['clerk'] })).body;
        browsers.set(`${name}/${program}`, { authorization: `Bearer ${token}` });
      }
    }
    const asOther = { partnerOrgId: roofs.partnerOrgId, months: [JANUARY], creatorUserId: 'Lin' };
    expect(await codeOf(postAs('Sun/erp', '/payment-sessions', asOther))).to.equal('403 OTHER_CREATOR');
    for (const submitter of ['Sun', 'Sun/erp']) {
      roofs = await makePayableRoofs(world, { stations: 1 });
      submit = await submitAs(submitter);
      for (const name of ['Sun', 'Sun/erp', 'Sun/bank'])
        expect(await codeOf(audit(name)), name).to.equal('403 SECOND_PERSON_REQUIRED');
      expect(await codeOf(pay('Zhou/bank'))).to.equal('409 AUDIT_NOT_APPROVED');
      expect(await codeOf(audit('Zhou/erp'))).to.equal(200);
      expect(await codeOf(pay('Sun/bank'))).to.equal(200);
    }
  });

  it('USR-16 a person hands an order over only to an active clerk; the admin token names anybody', async () => {
    const path = `/payment-orders/${submit.orderId}/creator`;
    await addUser(world.store, 'Viewer', ['admin']);
    await world.plane.ask('PUT', `/users/${await addUser(world.store, 'Gone', ['clerk'])}`, {
      disabled: true,
    });
    for (const creatorUserId of ['Nobody', 'Viewer', 'Gone'])
      expect(await codeOf(postAs('Lin', path, { creatorUserId }))).to.equal('422 NOT_AN_ACTIVE_CLERK');
    expect((await postAs('Lin', path, { creatorUserId: 'WANG' })).body.creatorUserId).to.equal('Wang');
    expect(await codeOf(world.plane.ask('POST', path, { creatorUserId: 'Nobody' }))).to.equal(200);
  });

  it('USR-15 the order shows that its submitter created the auditor or reset the password in the last 30 days', async () => {
    browsers.set('Qian', signedInAs(ADMIN_TOKEN, await addUser(world.store, 'Qian', ['clerk'])));
    for (const [actor, action, target, days] of [
      ['Lin', 'USER_PASSWORD', 'Qian', 31],
      ['Lin', 'USER_CREATE', 'Qian', 29],
      ['Lin', 'USER_ROLES', 'Qian', 2],
      ['Lin', 'USER_PASSWORD', 'Other', 2],
      ['Wang', 'USER_PASSWORD', 'Qian', 2],
      ['Lin', 'USER_PASSWORD', 'Qian', 1],
      ['Lin', 'USER_BIND', 'Qian', 1],
    ] as const) {
      const createTime = sql`NOW(3) - INTERVAL ${days} DAY`;
      await world.store.insert(insertInto(OperationAudit, { actor, action, target, createTime }));
    }
    expect((await showOrder()).auditorAccountChanges).to.deep.equal([]);
    const { toConfirm } = (await audit('Qian')).body;
    expect(toConfirm.confirmed.reasons).to.deep.equal(['AUDITOR_ACCOUNT']);
    expect(await codeOf(audit('Qian', toConfirm))).to.equal(200);
    const shown = (await showOrder()).auditorAccountChanges.map(({ actor, change }) => `${actor} ${change}`);
    expect(shown).to.deep.equal(['Lin CREATED', 'Lin PASSWORD_RESET', 'Lin BOUND']);
  });

  it('USR-8 CON-4 each step of a payment is audited with the person who did it', async () => {
    await postAs('Lin', `/payment-orders/${submit.orderId}/creator`, { creatorUserId: 'Zhao' });
    expect((await listAudit(world.store)).at(-1)).to.deep.include({
      before: { creatorUserId: 'Lin' },
      after: { creatorUserId: 'Zhao' },
    });
    await audit('Wang');
    await pay('Zhao');
    const entries = (await listAudit(world.store)).slice(-6);
    expect(entries.map(({ actor, action, target, reason }) => [actor, action, target, reason])).to.deep.equal(
      [
        ['Lin', 'PAYMENT_SESSION_OPEN', submit.sessionId, null],
        ['Lin', 'PAYMENT_SESSION_SELECT', submit.sessionId, null],
        ['Lin', 'PAYMENT_SESSION_SUBMIT', submit.sessionId, null],
        ['Lin', 'PAYMENT_ORDER_HAND_OVER', submit.orderId, null],
        ['Wang', 'PAYMENT_AUDIT_RESULT', submit.orderId, null],
        ['Zhao', 'PAYMENT_RESULTS', submit.orderId, null],
      ],
    );
  });

  it('PAY-12 a person whose version was never published can audit the order', async () => {
    // Inserts a version 2 whose build has failed.
    await makeSubmit(world.store, {
      orderId: submit.orderId,
      session: { creator_user_id: 'Wang' },
      version: { target_data_version: '2' },
    });
    expect(await codeOf(audit('Wang'))).to.equal(200);
  });

  it('PAY-12 people can record payments only after the audit has approved the order', async () => {
    expect(await codeOf(pay('Lin'))).to.equal('409 AUDIT_NOT_APPROVED');
    expect(await codeOf(pay('Wang'))).to.equal('409 AUDIT_NOT_APPROVED');
    // The headings are "order bill id" and "amount".
    const file = `明细编号,金额\n${(await locksOf(world.store, submit.orderId))[0]!.orderBillId},110.00`;
    const headers = { ...browsers.get('Lin')!, 'content-type': 'text/csv' };
    const upload = world.plane.ask('POST', `/imports?kind=results&order=${submit.orderId}`, file, {
      headers,
    });
    expect(await codeOf(upload)).to.equal('409 AUDIT_NOT_APPROVED');
    await audit('Wang');
    expect(await codeOf(pay('Lin'))).to.equal(200);
  });

  it('PAY-12 USR-8 a person who rejects an order must give a reason; the order shows the person and the reason', async () => {
    expect(await codeOf(audit('Wang', { result: 'REJECTED' }))).to.equal('400 REASON_REQUIRED');
    const reason = 'the bank account is closed';
    expect(await codeOf(audit('Wang', { result: 'REJECTED', reason }))).to.equal(200);
    expect((await showOrder()).audited).to.include({ actor: 'Wang', reason });
    expect(await codeOf(pay('Lin')), 'rejected').to.equal('409 AUDIT_NOT_APPROVED');
    const kept = (await listAudit(world.store)).filter(({ action }) => action === 'PAYMENT_AUDIT_RESULT');
    expect(kept.at(-1)).to.include({ actor: 'Wang', target: submit.orderId, reason });
  });

  it('PAY-12 an order that was audited twice shows the latest audit', async () => {
    expect(await codeOf(audit('Wang', { result: 'REJECTED', reason: 'wrong account' }))).to.equal(200);
    const revision = { mode: 'REVISE', paymentOrderId: submit.orderId };
    submit = await submitAs('Lin', revision, { orderBills: true, change: 'ADD' });
    expect(await codeOf(audit('Zhao'))).to.equal(200);
    expect((await showOrder()).audited).to.include({ actor: 'Zhao', reason: null });
  });

  it('PAY-1 only the person who opened a selection can change and submit it; others can cancel it', async () => {
    const free = await makePayableRoofs(world, { stations: 1 });
    const body = { partnerOrgId: free.partnerOrgId, months: [JANUARY] };
    const { id } = (await postAs('Lin', '/payment-sessions', body)).body;
    await world.turn('bill-snapshot', free.partnerOrgId);
    expect(await codeOf(postAs('Lin', `/payment-sessions/${id}/bills`, {}))).to.equal(200);
    for (const [path, requested] of [
      ['bills', { change: 'REMOVE' }],
      ['submit', {}],
    ] as const)
      expect(await codeOf(postAs('Wang', `/payment-sessions/${id}/${path}`, requested)), path).to.equal(
        '403 OTHER_CREATOR',
      );
    expect((await world.plane.ask('GET', `/payment-sessions/${id}`)).body.selection.chosen).to.equal(1);
    expect(await codeOf(postAs('Wang', `/payment-sessions/${id}/cancel`, { reason: 'Lin is ill' }))).to.equal(
      200,
    );
  });

  it('PAY-6 if two people decide at the same time, one decision is recorded; a submit that is sent twice creates one order', async () => {
    const reason = 'the bank account is closed';
    const results = await Promise.all([
      codeOf(audit('Wang')),
      codeOf(audit('Zhao', { result: 'REJECTED', reason })),
    ]);
    expect(results).to.have.members([200, '409 NO_OPEN_AUDIT']);
    const free = await makePayableRoofs(world, { stations: 1 });
    const body = { partnerOrgId: free.partnerOrgId, months: [JANUARY] };
    const { id } = (await postAs('Lin', '/payment-sessions', body)).body;
    await world.turn('bill-snapshot', free.partnerOrgId);
    await postAs('Lin', `/payment-sessions/${id}/bills`, {});
    const submits = await Promise.all(
      [1, 2, 3].map(() => codeOf(postAs('Lin', `/payment-sessions/${id}/submit`, {}))),
    );
    expect(submits.filter((answer) => answer === 202)).to.have.length(1);
    expect(submits.filter((answer) => answer === '409 SESSION_NOT_OPEN')).to.have.length(2);
  });

  it('DEC-13 if two people record the same partial payment, it is recorded once', async () => {
    await audit('Wang');
    const answers = await Promise.all([codeOf(pay('Lin', '30.00')), codeOf(pay('Wang', '30.00'))]);
    expect(answers).to.have.members([200, '409 ALREADY_PAID_IN_PART']);
    expect((await showOrder()).paidAmount).to.equal('30.00');
  });
});
