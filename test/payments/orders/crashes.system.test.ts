/**
 * A process dies at every point between two commits of a submit: before the commit, so that its work is lost, and after
 * it. Another process takes the slot and continues. The result is always the same, and everything has happened exactly
 * once (PAY-2 to PAY-5, ENG-11).
 *
 * `makePayableRoofs` creates a partner with verified bills of which nothing is paid yet: by default two stations with one
 * bill each for January 2026. With `batchSize: 1`, each bill is a batch of its own. No worker runs by itself:
 * `world.step` runs one transaction of a stage, `world.turn` all its due work, and `world.drain` all due work of
 * submits, releases, accounts and snapshots.
 */
import { expect } from 'chai';
import { AS, row, sql } from '../../../src/store/statement.ts';
import { assertNoFindings } from '../../support/checks/verify.ts';
import {
  AuditPlans,
  Audits,
  Batches,
  OrderBills,
  Orders,
  Sessions,
  Tasks,
  Versions,
} from '../../support/database/tables.ts';
import { endLease } from '../../support/engine/engine.ts';
import {
  ask,
  locksOf,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  stateOf,
  submitAll,
} from '../../support/worlds/payments.ts';
import { type Claimed, claim } from '../../support/worlds/stages.ts';

/** Two batches and the end of the build, the publish, two batches and the end of the activation, and the audit plan. */
const STEPS_OF_A_SUBMIT = 8;

describe('payment: crashes', () => {
  let world: Payments;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  afterEach('the database keeps its promises', () => assertNoFindings(world.store));

  const claimNext = (roofs: PayableRoofs) =>
    claim({ ...world.stages, engine: world.engine }, 'payment-submit', roofs.partnerOrgId);

  /** Does the work up to its last statement. Then the process dies before it can commit. */
  async function dieBeforeCommit({ right, tasks }: Claimed): Promise<void> {
    const killed = new Error('killed');
    const work = world.store.transaction('test', async (tx) => {
      await world.engine.handlers.get('payment-submit')!.work(tx, tasks, right);
      throw killed;
    });
    expect(await work.catch((error) => error)).to.equal(killed);
    await endLease(world.store, right);
  }

  async function expectOneSubmit(submit: OpenSubmit): Promise<void> {
    expect(await stateOf(world.store, submit)).to.deep.equal({
      session: 'PUBLISHED',
      version: 'PUBLISHED',
      failureCode: null,
      published: '1',
      phases: {
        BUILD: 'DONE',
        PUBLISH: 'DONE',
        LOCK_ACTIVATE: 'DONE',
        AUDIT_PLAN: 'DONE',
        // This phase has not begun, because no lock had to be released.
        LOCK_RELEASE: 'INIT',
      },
      locks: { ACTIVE: 2 },
      releases: {},
    });
    const { bills, plans, processed } = await world.store.one(
      row<Record<string, string>>(
        sql`SELECT (SELECT COUNT(*) FROM ${OrderBills}
             WHERE ${OrderBills.paymentOrderVersionId} = ${submit.versionId}) bills,
                   (SELECT COUNT(*) FROM ${AuditPlans}
                  WHERE ${AuditPlans.paymentOrderVersionId} = ${submit.versionId}) plans,
                   (SELECT SUM(${Batches.processedCount}) FROM ${Batches}
             WHERE ${Batches.paymentOrderVersionId} = ${submit.versionId}) processed`,
      ),
    );
    // Two order bills and one audit plan. Each of the four phases has counted both bills once: 4 × 2 = 8.
    expect([bills, plans, processed].map(Number)).to.deep.equal([2, 1, 8]);
  }

  it('PAY-2 ENG-2 if the last write of a submit fails, nothing is created and the selection is unchanged', async () => {
    const roofs = await makePayableRoofs(world);
    const session = await openSession(world, roofs);
    await ask(world, `/payment-sessions/${session.id}/bills`);

    const countAll = async () => {
      const counts: Record<string, number> = {};
      for (const table of [Orders, Versions, Batches, Tasks]) {
        const { n } = await world.store.one(sql`SELECT COUNT(*) ${AS.text('n')} FROM ${table}`);
        counts[table.text] = Number(n);
      }
      return counts;
    };
    const readSession = () =>
      world.store.one(sql`SELECT * FROM ${Sessions} WHERE ${Sessions.id} = ${session.id}`);
    const before = [await countAll(), await readSession()];
    // The audit entry is the last write of the request.
    await world.store.change(
      sql`CREATE TRIGGER refuse_submit BEFORE INSERT ON ${Audits} FOR EACH ROW
       BEGIN IF NEW.${Audits.action} = 'PAYMENT_SESSION_SUBMIT' THEN
         SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'no audit today'; END IF; END`,
    );
    try {
      const answer = await world.plane.ask('POST', `/payment-sessions/${session.id}/submit`, {});
      expect(answer.status).to.equal(500);
    } finally {
      await world.store.change(sql`DROP TRIGGER refuse_submit`);
    }
    expect([await countAll(), await readSession()]).to.deep.equal(before);
    await ask(world, `/payment-sessions/${session.id}/submit`);
    await world.drain(roofs.partnerOrgId);
  });

  for (let done = 0; done < STEPS_OF_A_SUBMIT; done++)
    it(`PAY-2 PAY-5 ENG-11 a submit continues after a crash after ${done} commits, during the next one`, async () => {
      const roofs = await makePayableRoofs(world);
      const submit = await submitAll(world, roofs, { batchSize: 1 });
      for (let step = 0; step < done; step++) await world.step('payment-submit', roofs.partnerOrgId);
      const claimed = await claimNext(roofs);
      expect(claimed.tasks, 'there is more to do').to.have.length(1);
      await dieBeforeCommit(claimed);
      await world.drain(roofs.partnerOrgId);
      await expectOneSubmit(submit);
    });

  it('PAY-2 after these commits the submit is complete', async () => {
    const roofs = await makePayableRoofs(world);
    const submit = await submitAll(world, roofs, { batchSize: 1 });
    for (let step = 0; step < STEPS_OF_A_SUBMIT; step++)
      await world.step('payment-submit', roofs.partnerOrgId);
    await expectOneSubmit(submit);
    expect((await claimNext(roofs)).tasks).to.deep.equal([]);
  });

  it('PAY-5 a revision whose process crashes in each step has the same result', async () => {
    const roofs = await makePayableRoofs(world, { stations: 3 });
    const named = (...indexes: number[]) => ({
      partnerBillIds: indexes.map((index) => roofs.bills[index]!.partnerBillId),
    });
    // The revision removes bill 0, keeps bill 1 and adds bill 2.
    const first = await submitAll(world, roofs, { selection: named(0, 1) });
    await world.drain(roofs.partnerOrgId);
    const revise = await submitAll(world, roofs, {
      session: { mode: 'REVISE', paymentOrderId: first.orderId },
      selection: named(1, 2),
      batchSize: 1,
    });
    for (let step = 0; ; step++) {
      const claimed = await claimNext(roofs);
      if (claimed.tasks.length === 0) {
        await endLease(world.store, claimed.right);
        break;
      }
      expect(step).to.be.lessThan(STEPS_OF_A_SUBMIT);
      await dieBeforeCommit(claimed);
      await world.step('payment-submit', roofs.partnerOrgId);
    }
    await world.drain(roofs.partnerOrgId);
    expect(await stateOf(world.store, revise)).to.deep.include({
      session: 'PUBLISHED',
      published: '2',
      locks: { ACTIVE: 2, RELEASED: 1 },
    });
    const labels = (await locksOf(world.store, first.orderId)).map((lock) => [
      lock.lockStatus,
      lock.versionId,
    ]);
    expect(labels).to.deep.equal([
      ['RELEASED', first.versionId],
      ['ACTIVE', revise.versionId],
      ['ACTIVE', revise.versionId],
    ]);
  });
});
