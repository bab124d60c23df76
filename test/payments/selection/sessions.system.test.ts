/**
 * Opening selection sessions and selecting bills, through HTTP (PAY-1, DEC-11).
 *
 * The tests share one partner (`roofs`) with 3 stations × 2 months = 6 verified bills. Each bill has 110.00 to pay
 * (rent 120.00 - deduction 10.00). A test that submits bills creates its own partner (`paid`), whose bills are not paid
 * yet either. `submitAll` selects and submits all bills, and `world.drain` publishes the order.
 *
 * `select` without a body selects all payable bills by filter. In its answer, `chosen` counts the selected bills, and
 * `named` those of them that were selected by their id.
 */
import { expect } from 'chai';
import { AS, pick, type Statement, sql } from '../../../src/store/statement.ts';
import { listAudit } from '../../support/api/control-plane.ts';
import { Audits, Locks, PartnerBills, Sessions, Snapshots, Versions } from '../../support/database/tables.ts';
import { type Columns, makeBillLock } from '../../support/rows/factory.ts';
import { CREATOR, makeOrder } from '../../support/rows/payment-factory.ts';
import {
  ask,
  FEBRUARY,
  JANUARY,
  makePayableRoofs,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  submitAll,
  verify,
} from '../../support/worlds/payments.ts';

describe('payment: sessions and their bills', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  before(async () => {
    world = await openPayments();
    roofs = await makePayableRoofs(world, { stations: 3, months: [JANUARY, FEBRUARY] });
    await world.store.change(sql`DELETE FROM ${Audits}`);
  });
  after(() => world.close());
  afterEach(async () => {
    await world.store.change(sql`DELETE FROM ${Locks}`);
    await world.store.change(sql`DELETE FROM ${Audits}`);
  });

  const open = (body: object = {}) => openSession(world, roofs, body);
  const select = (id: string, body: object = {}) =>
    world.plane.ask('POST', `/payment-sessions/${id}/bills`, body);

  describe('opened', () => {
    it('PAY-1 a selection is opened for one partner and a named person, and is audited', async () => {
      const session = await open({ creatorUserId: 'lin' });
      expect(session).to.include({
        mode: 'NEW',
        status: 'SELECTING',
        creatorUserId: 'lin',
        paymentOrderId: null,
      });
      const [audit] = await listAudit(world.store);
      expect(audit).to.include({ action: 'PAYMENT_SESSION_OPEN', target: session.id });
      const { body } = await world.plane.ask('GET', `/payment-sessions/${session.id}`);
      expect(body.months).to.deep.equal([JANUARY, FEBRUARY]);
    });

    // Each case: title, the fields that differ from a valid request, and the status and code of the answer.
    const refusals: readonly [string, () => object, number, string][] = [
      ['an unknown partner', () => ({ partnerOrgId: '999999999' }), 404, 'NO_SUCH_PARTNER'],
      ['no months', () => ({ months: [] }), 400, 'MALFORMED_BODY'],
      ['an invalid month', () => ({ months: ['2026-13'] }), 400, 'MALFORMED_BODY'],
      ['an unknown field', () => ({ month: JANUARY }), 400, 'MALFORMED_BODY'],
      ['a REVISE of nothing', () => ({ mode: 'REVISE' }), 422, 'NO_ORDER_NAMED'],
      ['a NEW that names an order', () => ({ mode: 'NEW', paymentOrderId: '1' }), 422, 'NEW_NAMES_AN_ORDER'],
      [
        'a REVISE of an unknown order',
        () => ({ mode: 'REVISE', paymentOrderId: '999999' }),
        404,
        'NO_SUCH_ORDER',
      ],
    ];
    for (const [title, change, status, code] of refusals)
      it(`PAY-1 opening a selection is refused for ${title}`, async () => {
        const body = { partnerOrgId: roofs.partnerOrgId, months: roofs.months, ...change() };
        const answer = await world.plane.ask('POST', '/payment-sessions', body);
        expect([answer.status, answer.body.code]).to.deep.equal([status, code]);
      });

    it('PAY-1 an order can be revised by its creator after it was published, with one selection at a time', async () => {
      const paid = await makePayableRoofs(world, { stations: 1 });
      const first = await submitAll(world, paid, { session: { creatorUserId: 'lin' } });
      const revise = (creatorUserId: string) =>
        world.plane.ask('POST', '/payment-sessions', {
          mode: 'REVISE',
          partnerOrgId: paid.partnerOrgId,
          months: paid.months,
          paymentOrderId: first.orderId,
          creatorUserId,
        });
      expect((await revise('lin')).body.code).to.equal('ORDER_NOT_PUBLISHED');
      await world.drain(paid.partnerOrgId);
      expect((await revise('wang')).body.code).to.equal('NOT_THE_CREATOR');
      expect((await revise('lin')).status).to.equal(201);
      const second = await revise('lin');
      expect([second.status, second.body.code]).to.deep.equal([409, 'REVISE_LIVE']);
    });

    it('PAY-1 two orders of a partner can be revised at the same time, each only once, whatever the months', async () => {
      for (let made = 0; made < 2; made++) {
        const { partnerOrgId } = roofs;
        const paymentOrderId = await makeOrder(world.store, {
          partner_org_id: partnerOrgId,
          current_publish_version: '1',
        });
        const revision = { mode: 'REVISE', partnerOrgId, paymentOrderId, creatorUserId: CREATOR };
        const revise = async (month: string) =>
          (await world.plane.ask('POST', '/payment-sessions', { ...revision, months: [month] })).status;
        expect([await revise(JANUARY), await revise(FEBRUARY)]).to.deep.equal([201, 409]);
      }
    });

    it('PAY-1 an order of another partner cannot be revised', async () => {
      const paid = await makePayableRoofs(world, { stations: 1 });
      const { orderId } = await submitAll(world, paid);
      await world.drain(paid.partnerOrgId);
      const requested = { mode: 'REVISE', partnerOrgId: roofs.partnerOrgId, months: roofs.months };
      const { status, body } = await world.plane.ask('POST', '/payment-sessions', {
        ...requested,
        paymentOrderId: orderId,
      });
      expect([status, body.code]).to.deep.equal([404, 'NO_SUCH_ORDER']);
    });

    it('PAY-1 after a revision was published, another one can be opened', async () => {
      const paid = await makePayableRoofs(world, { stations: 1 });
      const { orderId } = await submitAll(world, paid);
      await world.drain(paid.partnerOrgId);
      const session = { mode: 'REVISE', paymentOrderId: orderId };
      const first = await submitAll(world, paid, { session });
      await world.drain(paid.partnerOrgId);
      const next = await openSession(world, paid, session);
      expect([next.status, next.id !== first.sessionId]).to.deep.equal(['SELECTING', true]);
    });

    it('PAY-1 after a revision was cancelled, another one can be opened', async () => {
      const paid = await makePayableRoofs(world, { stations: 1 });
      const { orderId } = await submitAll(world, paid, { session: { creatorUserId: 'lin' } });
      await world.drain(paid.partnerOrgId);
      const requested = {
        mode: 'REVISE',
        partnerOrgId: paid.partnerOrgId,
        months: paid.months,
        paymentOrderId: orderId,
        creatorUserId: 'lin',
      };
      const first = await ask(world, '/payment-sessions', requested);
      await ask(world, `/payment-sessions/${first.id}/cancel`);
      expect((await ask(world, '/payment-sessions', requested)).status).to.equal('SELECTING');
    });
  });

  describe('bills', () => {
    it('DEC-11 PAY-1 PAY-9 a filter selects all bills of its months that can be paid', async () => {
      const session = await open();
      const all = await select(session.id);
      expect(all.body.selection).to.deep.equal({ chosen: 6, amount: '660.00', named: 0, dropped: [] });
      const january = await select(session.id, { months: [JANUARY] });
      expect(january.body.selection.chosen).to.equal(3);
    });

    it('DEC-11 selecting bills by id replaces the filter', async () => {
      const session = await open();
      await select(session.id);
      const { body } = await select(session.id, {
        partnerBillIds: [roofs.bills[0]!.partnerBillId, roofs.bills[3]!.partnerBillId],
      });
      expect(body.selection).to.deep.equal({ chosen: 2, amount: '220.00', named: 2, dropped: [] });
    });

    it('DEC-11 a bill of the filter that is also added by its id counts as selected individually', async () => {
      const session = await open();
      await select(session.id);
      const { body } = await select(session.id, {
        change: 'ADD',
        partnerBillIds: [roofs.bills[0]!.partnerBillId],
      });
      expect(body.selection).to.include({ chosen: 6, named: 1 });
    });

    it('DEC-11 PAY-1 months that do not belong to the selection are refused', async () => {
      const session = await open({ months: [JANUARY] });
      const { status, body } = await select(session.id, { months: [FEBRUARY] });
      expect([status, body.code]).to.deep.equal([422, 'OTHER_MONTHS']);
    });

    it('PAY-1 a bill of another month cannot be selected by its id', async () => {
      // An earlier session has created the snapshots of February.
      await open();
      const session = await open({ months: [JANUARY] });
      const partnerBillIds = roofs.bills.map((bill) => bill.partnerBillId);
      const { status, body } = await select(session.id, { partnerBillIds });
      expect([status, body.code]).to.deep.equal([422, 'OTHER_MONTHS']);
    });

    it('DEC-11 DEC-12 bills that another order has locked are left out; if they are selected by id, they are refused with the order', async () => {
      const { platformStationId, partnerBillId } = roofs.bills[0]!;
      await makeBillLock(world.store, { platformStationId, month: JANUARY }, { payment_order_id: '4711' });
      const session = await open();
      expect((await select(session.id)).body.selection.chosen).to.equal(5);
      const { status, body } = await select(session.id, { partnerBillIds: [partnerBillId] });
      expect([status, body.code]).to.deep.equal([422, 'BILLS_NOT_SELECTABLE']);
      expect(body.faults).to.deep.equal([{ partnerBillId, reason: 'LOCKED_BY_ORDER:4711' }]);
      const { body: after } = await world.plane.ask('GET', `/payment-sessions/${session.id}`);
      expect(after.selection.chosen, 'a refused choice leaves the one before').to.equal(5);
    });

    it('DEC-11 DEC-20 unverified, unqualified, failed and unknown bills cannot be selected', async () => {
      // Bill 0 is not verified, bill 1 is unqualified, bill 2 fails the pre-rent check, and bill 3 can be paid.
      const paid = await makePayableRoofs(world, { stations: 4, verified: false });
      await verify(world, paid.bills.slice(1, 2), 'UNQUALIFIED');
      await verify(world, paid.bills.slice(2));
      const session = await openSession(world, paid);
      await world.store.change(
        sql`UPDATE ${Snapshots} SET ${Snapshots.preRentCheckResult} = 'FAIL'
             WHERE ${Snapshots.partnerBillId} = ${paid.bills[2]!.partnerBillId}`,
      );
      expect((await select(session.id)).body.selection.chosen).to.equal(1);
      // The last id is a bill of another partner, for which this partner has no snapshot.
      const ids = [...paid.bills.map((bill) => bill.partnerBillId), roofs.bills[0]!.partnerBillId];
      const { body } = await select(session.id, { partnerBillIds: ids });
      expect(body.faults!.map((fault) => fault.reason)).to.deep.equal([
        'NOT_VERIFIED',
        'UNQUALIFIED',
        'PRE_RENT_FAILED',
        'NO_SNAPSHOT',
      ]);
    });

    /**
     * Changes to the snapshot of one of six bills, each with the reason why the bill can no longer be selected, or
     * null.
     */
    const rows: readonly [string, Statement, string | null][] = [
      ['paid in part', sql`${Snapshots.paymentStatus} = 'PARTIALLY_PAID'`, null],
      ['paid', sql`${Snapshots.paymentStatus} = 'PAID'`, 'PAID'],
      ['settled', sql`${Snapshots.paymentStatus} = 'SETTLED'`, 'SETTLED'],
      ['not applicable', sql`${Snapshots.paymentStatus} = 'NOT_APPLICABLE'`, 'NOT_APPLICABLE'],
      [
        'not verified, though PAYABLE still',
        sql`${Snapshots.partnerQueryStatus} = 'NOT_VERIFIED'`,
        'NOT_VERIFIED',
      ],
      [
        'unqualified, though PAYABLE still',
        sql`${Snapshots.partnerQueryStatus} = 'UNQUALIFIED'`,
        'UNQUALIFIED',
      ],
      ['without a verdict', sql`${Snapshots.partnerQueryStatus} = NULL`, 'NOT_VERIFIED'],
      ['whose pre-rent check failed', sql`${Snapshots.preRentCheckResult} = 'FAIL'`, 'PRE_RENT_FAILED'],
      ['whose pre-rent check passed', sql`${Snapshots.preRentCheckResult} = 'PASS'`, null],
      ['whose pre-rent was not checked', sql`${Snapshots.preRentCheckResult} = NULL`, 'PRE_RENT_NOT_CHECKED'],
      ['without a partner bill', sql`${Snapshots.partnerBillId} = NULL`, 'NO_SNAPSHOT'],
    ];
    for (const [what, change, reason] of rows)
      it(`DEC-11 PAY-9 a bill ${what} ${reason === null ? 'can' : 'cannot'} be selected, by filter or by id`, async () => {
        const { partnerBillId } = roofs.bills[0]!;
        const session = await open();
        // Opening a selection has created the snapshot. Other tests share it, so it is restored below.
        const before = await world.store.one<Columns<typeof Snapshots>>(
          sql`SELECT ${Snapshots.id}, ${Snapshots.paymentStatus}, ${Snapshots.partnerQueryStatus},
                     ${Snapshots.preRentCheckResult}, ${Snapshots.partnerBillId} FROM ${Snapshots}
               WHERE ${Snapshots.partnerBillId} = ${partnerBillId}`,
        );
        await world.store.changeExactly(
          1,
          'changing a snapshot',
          sql`UPDATE ${Snapshots} SET ${change} WHERE ${Snapshots.id} = ${before.id!}`,
        );
        try {
          const filtered = await select(session.id);
          expect(filtered.body.selection.chosen).to.equal(reason === null ? 6 : 5);
          const { status, body } = await select(session.id, { partnerBillIds: [partnerBillId] });
          expect([status, body.faults ?? body.selection.chosen]).to.deep.equal(
            reason === null ? [200, 1] : [422, [{ partnerBillId, reason }]],
          );
        } finally {
          await world.store.change(
            sql`UPDATE ${Snapshots} SET ${Snapshots.paymentStatus} = ${before.payment_status!},
                       ${Snapshots.partnerQueryStatus} = ${before.partner_query_status!},
                       ${Snapshots.preRentCheckResult} = ${before.pre_rent_check_result!},
                       ${Snapshots.partnerBillId} = ${before.partner_bill_id!}
                 WHERE ${Snapshots.id} = ${before.id!}`,
          );
        }
      });

    it('DEC-11 a deleted bill cannot be selected by its id, whatever its snapshot contains', async () => {
      const paid = await makePayableRoofs(world, { stations: 1 });
      const session = await openSession(world, paid);
      const { partnerBillId } = paid.bills[0]!;
      await world.store.change(
        sql`UPDATE ${PartnerBills} SET ${PartnerBills.delFlag} = 1 WHERE ${PartnerBills.id} = ${partnerBillId}`,
      );
      const { body } = await select(session.id, { partnerBillIds: [partnerBillId] });
      expect(body.faults).to.deep.equal([{ partnerBillId, reason: 'NO_SNAPSHOT' }]);
    });

    for (const [lockStatus, chosen] of [
      ['RESERVED', 5],
      ['ACTIVE', 5],
      ['RELEASED', 6],
    ] as const)
      it(`DEC-11 DEC-12 a lock that is ${lockStatus} ${chosen === 6 ? 'does not affect the selection' : 'prevents the selection of its bill'}`, async () => {
        const { platformStationId, partnerBillId } = roofs.bills[0]!;
        await makeBillLock(
          world.store,
          { platformStationId, month: JANUARY },
          { payment_order_id: '4711', lock_status: lockStatus },
        );
        const session = await open();
        expect((await select(session.id)).body.selection.chosen).to.equal(chosen);
        const named = await select(session.id, { partnerBillIds: [partnerBillId] });
        expect(named.status).to.equal(chosen === 6 ? 200 : 422);
      });

    it('DEC-11 PAY-3 a revision can select bills that its published version holds, but not those of other versions of the order', async () => {
      const paid = await makePayableRoofs(world);
      const { orderId } = await submitAll(world, paid);
      await world.drain(paid.partnerOrgId);
      const session = await openSession(world, paid, { mode: 'REVISE', paymentOrderId: orderId });
      const [own, other] = paid.bills.map((one) => one.partnerBillId) as [string, string];
      await world.store.changeExactly(
        1,
        'relabelling a lock',
        sql`UPDATE ${Locks} SET ${Locks.dataVersion} = 2 WHERE ${Locks.partnerBillId} = ${other}`,
      );
      expect((await select(session.id)).body.selection.chosen).to.equal(1);
      expect((await select(session.id, { partnerBillIds: [own] })).status).to.equal(200);
      const { body } = await select(session.id, { partnerBillIds: [own, other] });
      expect(body.faults).to.deep.equal([{ partnerBillId: other, reason: `LOCKED_BY_ORDER:${orderId}` }]);
    });

    it('DEC-10 after the submit, the selected bills cannot be changed', async () => {
      const paid = await makePayableRoofs(world, { stations: 1 });
      const { sessionId } = await submitAll(world, paid);
      const { status, body } = await select(sessionId);
      expect([status, body.code]).to.deep.equal([409, 'SESSION_NOT_OPEN']);
    });
  });

  describe('submitted', () => {
    it('PAY-2 a selection without bills cannot be submitted', async () => {
      const session = await open();
      const { status, body } = await world.plane.ask('POST', `/payment-sessions/${session.id}/submit`);
      expect([status, body.code]).to.deep.equal([409, 'NOTHING_CHOSEN']);
    });

    it('PAY-2 if a selection is submitted twice at the same time, one submit begins', async () => {
      const paid = await makePayableRoofs(world, { stations: 1 });
      const session = await openSession(world, paid);
      await ask(world, `/payment-sessions/${session.id}/bills`);
      const answers = await Promise.all(
        [1, 2, 3].map(() => world.plane.ask('POST', `/payment-sessions/${session.id}/submit`)),
      );
      expect(answers.map((answer) => answer.status).sort()).to.deep.equal([202, 409, 409]);
      const { n } = await world.store.one(
        sql`SELECT COUNT(*) ${AS.text('n')} FROM ${Versions} WHERE ${Versions.sessionId} = ${session.id}`,
      );
      expect(Number(n)).to.equal(1);
    });

    it('PAY-2 versions are numbered for each order and attempts for each selection, and the stage is woken', async () => {
      const paid = await makePayableRoofs(world, { stations: 1 });
      const first = await submitAll(world, paid);
      expect(world.wake.woken.at(-1)).to.equal(`payment-submit/${paid.partnerOrgId}`);
      await world.drain(paid.partnerOrgId);
      const second = await submitAll(world, paid, {
        session: { mode: 'REVISE', paymentOrderId: first.orderId },
      });
      const versions = await world.store.many(
        sql`SELECT ${Versions.targetDataVersion} number, ${Versions.submitAttempt} attempt,
                   ${pick(Versions, 'sessionId')}
              FROM ${Versions} WHERE ${Versions.paymentOrderId} = ${first.orderId} ORDER BY ${Versions.id}`,
      );
      expect(versions).to.deep.equal([
        { number: '1', attempt: 1, sessionId: first.sessionId },
        { number: '2', attempt: 1, sessionId: second.sessionId },
      ]);
    });

    it('PAY-2 DEC-10 a selection that is being submitted, published or cancelled cannot be submitted again', async () => {
      const paid = await makePayableRoofs(world, { stations: 1 });
      const again = async (sessionId: string) =>
        (await world.plane.ask('POST', `/payment-sessions/${sessionId}/submit`)).body.code;
      const submit = await submitAll(world, paid);
      expect(await again(submit.sessionId), 'under way').to.equal('SESSION_NOT_OPEN');
      await world.drain(paid.partnerOrgId);
      expect(await again(submit.sessionId), 'published').to.equal('SESSION_NOT_OPEN');
      const given = await openSession(world, paid);
      await ask(world, `/payment-sessions/${given.id}/cancel`);
      expect(await again(given.id), 'cancelled').to.equal('SESSION_NOT_OPEN');
    });

    it('PAY-2 LCK-20 an invalid selection accepts no bills and no submit', async () => {
      const session = await open();
      await select(session.id);
      await world.store.changeExactly(
        1,
        'invalidating a session',
        sql`UPDATE ${Sessions}
               SET ${Sessions.invalidatedFlag} = 1, ${Sessions.invalidatedReason} = 'INVALID_REVISE_SESSION'
             WHERE ${Sessions.id} = ${session.id}`,
      );
      const { status, body } = await world.plane.ask('POST', `/payment-sessions/${session.id}/submit`);
      expect([status, body.code]).to.deep.equal([409, 'SESSION_INVALIDATED']);
      expect((await select(session.id)).body.code).to.equal('SESSION_NOT_OPEN');
    });

    it('PAY-1 an unknown selection is not found', async () => {
      for (const path of ['bills', 'submit', 'cancel'])
        expect((await world.plane.ask('POST', `/payment-sessions/999999/${path}`)).status, path).to.equal(
          404,
        );
    });
  });
});
