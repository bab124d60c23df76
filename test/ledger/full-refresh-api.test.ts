/**
 * Requests to refresh all accounts of a partner up to `cutOffMonth`. No worker runs, so the tasks stay pending. Each
 * test begins with partner 7, whose payment flow is ENABLED; null means that the flow is not decided.
 */
import { expect } from 'chai';
import { AS, sql } from '../../src/store/statement.ts';
import { type ControlPlane, listAudit, startControlPlane } from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { Audits, Partners, Tasks } from '../support/database/tables.ts';
import { makeEngine, openToyStore, readTask, statusOf, type TestEngine } from '../support/engine/engine.ts';
import { listTasks } from '../support/engine/tasks.ts';
import { acceptWrites, refuseWrites, UNKNOWN_REFUSAL } from '../support/faults/refused-writes.ts';
import { makePartner } from '../support/rows/factory.ts';

describe('control: full refreshes', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let worker: TestEngine;
  before(async () => {
    testStore = await openToyStore();
    worker = makeEngine(testStore.store);
    plane = await startControlPlane({ engine: worker.engine });
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });
  beforeEach(async () => {
    for (const table of [Partners, Tasks, Audits]) await testStore.store.change(sql`DELETE FROM ${table}`);
    await makePartner(testStore.store, { partner_org_id: '7' });
    worker.wake.woken.length = 0;
  });

  const ask = (body: unknown) => plane.ask('POST', '/full-refreshes', body);
  const REQUEST = { partnerOrgId: '7', cutOffMonth: '2026-03', reason: 'a changed tolerance' };
  const tasks = () => listTasks<Record<string, unknown>>(testStore.store, { stage: 'account-full' });

  describe('requested by an operator', () => {
    it('ACC-14 CON-4 USR-8 ENG-1 a full refresh is a task of its own stage; it is audited, and the stage is woken', async () => {
      const { status, body } = await ask(REQUEST);
      expect(status).to.equal(202);
      expect(body).to.deep.include({
        stage: 'account-full',
        taskType: 'RESIDENT_INCOME_PAYMENT_STATUS_BULK_REFRESH',
        status: 'PENDING',
        partnerOrgId: '7',
        pushId: '0',
        cutOffMonth: '2026-03',
        replaced: [],
      });
      expect(body.businessKey).to.include('PARTNER_PAYMENT_CYCLE_FULL_REFRESH|7|').and.to.include('2026-03');
      const [task] = await tasks();
      expect(task!.taskCode).to.equal(body.taskCode);
      expect(task!.taskData).to.include({
        bulkType: 'PARTNER_PAYMENT_CYCLE_FULL_REFRESH',
        scopeStatusStrategy: 'CUTOFF_CHANGE',
        cutOffMonth: '2026-03',
      });
      expect(worker.wake.woken).to.deep.equal(['account-full/7']);
      expect(await listAudit(testStore.store)).to.deep.equal([
        {
          actor: 'admin-token',
          action: 'FULL_REFRESH',
          target: '7',
          before: null,
          after: { taskCode: body.taskCode, cutOffMonth: '2026-03', replaced: [] },
          reason: 'a changed tolerance',
        },
      ]);
    });

    it('ACC-14 the first possible month is accepted, also for a partner whose payment flow is disabled', async () => {
      await makePartner(testStore.store, { partner_org_id: '9', payment_flow: 'DISABLED' });
      const { status, body } = await ask({ partnerOrgId: '9', cutOffMonth: '2010-01' });
      expect([status, body.cutOffMonth]).to.deep.equal([202, '2010-01']);
    });

    it('DIF-14 of several requests at the same time, only one refresh is left waiting', async () => {
      const answers = await Promise.all([1, 2, 3].map(() => ask(REQUEST)));
      const statuses = await Promise.all(answers.map(({ body }) => statusOf(testStore.store, body.taskCode)));
      expect(statuses.sort()).to.deep.equal(['CANCELLED', 'CANCELLED', 'PENDING']);
    });

    it('DIF-14 a new full refresh replaces an older waiting one; the response and the audit name it', async () => {
      const first = (await ask(REQUEST)).body;
      const second = (await ask(REQUEST)).body;
      expect(second.taskCode).to.not.equal(first.taskCode);
      expect(second.replaced).to.deep.equal([first.taskCode]);
      expect(await statusOf(testStore.store, first.taskCode)).to.equal('CANCELLED');
      expect((await listAudit(testStore.store)).at(-1)!.after.replaced).to.deep.equal([first.taskCode]);
    });

    for (const [what, body, status, code] of [
      ['without a partner', { cutOffMonth: '2026-03' }, 400, 'MALFORMED_BODY'],
      ['for an unknown partner', { ...REQUEST, partnerOrgId: '8' }, 404, 'NO_SUCH_PARTNER'],
      ['up to an invalid month', { ...REQUEST, cutOffMonth: '2026-13' }, 400, 'MALFORMED_BODY'],
      ['up to a month before all bills', { ...REQUEST, cutOffMonth: '2009-12' }, 400, 'MALFORMED_BODY'],
      [
        'with invalid Unicode in its reason',
        { ...REQUEST, reason: 'a \ud83d tolerance' },
        400,
        'MALFORMED_BODY',
      ],
      ['with an unknown field', { ...REQUEST, accounts: ['1'] }, 400, 'MALFORMED_BODY'],
    ] as const) {
      it(`ACC-14 a full refresh is refused: ${what}`, async () => {
        const answer = await ask(body);
        expect([answer.status, answer.body.code]).to.deep.equal([status, code]);
        expect(await tasks()).to.deep.equal([]);
        expect(await listAudit(testStore.store)).to.deep.equal([]);
      });
    }

    it('DIF-6 ACC-14 for a partner whose payment flow is not decided, the request is refused with instructions', async () => {
      await makePartner(testStore.store, { partner_org_id: '9', payment_flow: null });
      const { status, body } = await ask({ ...REQUEST, partnerOrgId: '9' });
      expect([status, body.code]).to.deep.equal([409, 'PAYMENT_FLOW_UNRESOLVED']);
      expect(body.detail).to.include('paymentFlow');
      expect(await tasks()).to.deep.equal([]);
    });
  });

  describe('requested by a change of the payment flow', () => {
    const change = (body: unknown) => plane.ask('PUT', '/partners/7', body);
    /** In Shanghai, which is eight hours ahead of the database. */
    const thisMonth = async () => {
      const row = await testStore.store.one(
        sql`SELECT DATE_FORMAT(NOW(3) + INTERVAL 8 HOUR, '%Y-%m') ${AS.text('month')}`,
      );
      return row.month;
    };

    it('DIF-6 ACC-14 USR-8 each change of the payment flow requests a refresh up to the current month, and replaces the one before', async () => {
      for (const paymentFlow of ['DISABLED', 'ENABLED']) await change({ paymentFlow });
      const [first, second] = await tasks();
      expect(await statusOf(testStore.store, first!.taskCode)).to.equal('CANCELLED');
      expect(await statusOf(testStore.store, second!.taskCode)).to.equal('PENDING');
      expect(second!.taskData.cutOffMonth).to.equal(await thisMonth());
      const audit = (await listAudit(testStore.store)).filter((row) => row.action === 'FULL_REFRESH');
      expect(audit.map((row) => row.reason)).to.deep.equal([
        'The payment flow is DISABLED, it was ENABLED',
        'The payment flow is ENABLED, it was DISABLED',
      ]);
    });

    it('DIF-6 ACC-14 the first decision also requests a refresh; undoing a decision does not, and keeps the waiting refresh', async () => {
      await change({ paymentFlow: 'DISABLED' });
      await change({ paymentFlow: null });
      const [only, ...others] = await tasks();
      expect(others).to.deep.equal([]);
      expect(await statusOf(testStore.store, only!.taskCode)).to.equal('PENDING');
      await change({ paymentFlow: 'DISABLED' });
      expect(await tasks()).to.have.length(2);
    });

    for (const [what, body] of Object.entries({
      'the flow that it has': { paymentFlow: 'ENABLED' },
      'another tolerance': { tolerance: '1.00' },
      'a pause': { paused: true },
    })) {
      it(`DIF-6 ${what} requests no refresh`, async () => {
        await change(body);
        expect(await tasks()).to.deep.equal([]);
        expect((await listAudit(testStore.store)).map((row) => row.action)).to.deep.equal(['PARTNER_CHANGE']);
      });
    }

    it('DIF-6 ENG-2 payment flow and task are written in one transaction: if the task cannot be created, the flow is not changed', async () => {
      const { store } = testStore;
      await refuseWrites(store, Tasks, { ...UNKNOWN_REFUSAL, events: ['INSERT'] });
      try {
        expect((await change({ paymentFlow: 'DISABLED' })).status).to.be.at.least(500);
      } finally {
        await acceptWrites(store);
      }
      expect((await plane.ask('GET', '/partners/7')).body.paymentFlow).to.equal('ENABLED');
      expect(await listAudit(store)).to.deep.equal([]);
      expect(worker.wake.woken).to.deep.equal([]);
    });
  });

  it('ACC-14 ENG-4 the refresh can be viewed, stopped and cancelled like any other task', async () => {
    const { taskCode } = (await ask(REQUEST)).body;
    expect((await plane.ask('POST', `/tasks/${taskCode}/stop`)).status).to.equal(200);
    expect((await plane.ask('GET', `/tasks/${taskCode}`)).body).to.include({ activation: 'STOPPED' });
    expect((await plane.ask('POST', `/tasks/${taskCode}/cancel`, { reason: 'not needed' })).status).to.equal(
      200,
    );
    expect((await readTask(testStore.store, taskCode)).errorMessage).to.equal('not needed');
  });
});
