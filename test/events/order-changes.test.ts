/** Takes orders through all their transitions, one transaction at a time, and compares the last event with the order. */
import { expect } from 'chai';
import { publishNewEvents } from '../../src/actions/events/jobs/publish-events.ts';
import { COMPANY_FEED } from '../../src/domain/events/event.ts';
import { submitTaskCode } from '../../src/domain/payments/orders/payment-submit.ts';
import { listEventsAfter } from '../../src/store/events/events.ts';
import { lockOrder } from '../../src/store/payments/orders/payment-orders.ts';
import { lockBatch } from '../../src/store/payments/orders/submit-batches.ts';
import { decideOrder } from '../support/api/approval.ts';
import { holdRows, untilWaiting } from '../support/engine/engine.ts';
import { countTasks, UNFINISHED } from '../support/engine/tasks.ts';
import {
  ask,
  locksOf,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  type PayableRoofs,
  type Payments,
  submitAll,
} from '../support/worlds/payments.ts';

describe('events: the changes of a payment order', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let submit: OpenSubmit;
  let path: `/payment-orders/${string}`;
  let seen: number;

  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { stations: 2 });
    submit = await submitAll(world, roofs, { session: { creatorUserId: 'lin' } });
    path = `/payment-orders/${submit.orderId}`;
    seen = 0;
    expect(await news()).to.deep.equal(['SUBMIT null BUILDING']);
  });

  /** Checks that the newest event equals the order. @returns the events since the last call */
  async function news(): Promise<string[]> {
    await publishNewEvents(world.store);
    const events = (await listEventsAfter(world.store, COMPANY_FEED, '0', 1_000)).flatMap((event) =>
      event.type === 'order.changed' && event.data.paymentOrderId === submit.orderId ? event.data : [],
    );
    const { body: order } = await world.plane.ask('GET', `/payment-orders/${submit.orderId}`);
    const { paymentOrderVersionId, versionBuildStatus } = order.versions[0]!;
    const published = order.versions.find((one) => one.targetDataVersion === order.currentPublishVersion);
    expect(events.at(-1)).to.deep.equal({
      partnerOrgId: order.partnerOrgId,
      paymentOrderId: order.id,
      orderNo: order.orderNo,
      step: order.step,
      auditStatus: order.auditStatus,
      paymentOrderVersionId: published?.paymentOrderVersionId ?? null,
      newestVersion: { paymentOrderVersionId, versionBuildStatus },
    });
    const added = events.slice(seen);
    seen = events.length;
    return added.map((one) => `${one.step} ${one.auditStatus} ${one.newestVersion!.versionBuildStatus}`);
  }

  /** Does all work of submits and releases, and checks the events after each transaction. */
  async function work(): Promise<string[]> {
    const added = await news();
    const { partnerOrgId } = roofs;
    for (const stage of ['payment-submit', 'lock-release', 'session-cleanup'] as const)
      for (const status of UNFINISHED)
        while ((await countTasks(world.store, { stage, partnerOrgId, status })) > 0) {
          await world.step(stage, partnerOrgId);
          added.push(...(await news()));
        }
    await world.drain(partnerOrgId);
    return [...added, ...(await news())];
  }

  const decide = (result: string, more: object = {}) =>
    decideOrder(world, path, {
      eventId: `${result}-${submit.versionId}`,
      paymentOrderVersionId: submit.versionId,
      result,
      ...more,
    });
  const revise = () =>
    submitAll(world, roofs, {
      session: { mode: 'REVISE', paymentOrderId: submit.orderId, creatorUserId: 'lin' },
      selection: { partnerBillIds: roofs.bills.map((bill) => bill.partnerBillId) },
    });
  const failBuild = ({ versionId }: OpenSubmit) =>
    ask(world, `/tasks/${submitTaskCode(versionId, 'BUILD')}/cancel`, { reason: 'Stuck' });
  const pay = (orderBillId: string) =>
    ask(world, `${path}/payment-results`, {
      paymentOrderVersionId: submit.versionId,
      results: [
        {
          eventId: `paid-${orderBillId}`,
          outcome: 'PAID',
          orderBillId,
          amount: '110.00',
          paidTime: '2026-02-01T08:00:00Z',
        },
      ],
    });
  const billIds = async () => (await locksOf(world.store, submit.orderId)).map((lock) => lock.orderBillId);

  it('EVT-10 submit, rejection, revision, approval and the last result each write their event, and nothing else does', async () => {
    expect(await work()).to.deep.equal([
      'SUBMIT null BUILT',
      'SUBMIT null PUBLISHED',
      'AUDIT PENDING PUBLISHED',
    ]);
    for (const _ of [1, 2]) await decide('REJECTED');
    expect(await work()).to.deep.equal(['SUBMIT REJECTED PUBLISHED']);
    submit = await revise();
    expect(await work()).to.deep.equal([
      'SUBMIT REJECTED BUILDING',
      'SUBMIT REJECTED BUILT',
      'SUBMIT null PUBLISHED',
      'AUDIT PENDING PUBLISHED',
    ]);
    for (const _ of [1, 2]) await decide('APPROVED');
    expect(await work()).to.deep.equal(['BANK APPROVED PUBLISHED']);
    await ask(world, `${path}/creator`, { creatorUserId: 'wang' });
    await ask(world, `${path}/payment-list`, { paymentOrderVersionId: submit.versionId });
    const [first, last] = await billIds();
    await pay(first!);
    expect(await work()).to.deep.equal([]);
    await pay(last!);
    expect(await work()).to.deep.equal(['DONE APPROVED PUBLISHED']);
    expect(await listEventsAfter(world.store, roofs.partnerOrgId, '0', 100)).to.satisfy(
      (events: { type: string }[]) => events.every(({ type }) => !type.startsWith('order.')),
    );
  });

  it('EVT-10 a void writes an event, and a refused one writes none', async () => {
    expect((await world.plane.ask('POST', `${path}/void`, {})).body.code).to.equal('SUBMIT_UNDER_WAY');
    expect(await news()).to.deep.equal([]);
    await work();
    await ask(world, `${path}/void`);
    expect(await work()).to.deep.equal(['VOID PENDING PUBLISHED']);
  });

  it('EVT-10 a first submit that fails, is repeated and is cancelled', async () => {
    await failBuild(submit);
    expect(await work()).to.deep.equal(['SUBMIT null BUILD_FAILED']);
    await ask(world, `/payment-sessions/${submit.sessionId}/submit`);
    expect(await news()).to.deep.equal(['SUBMIT null BUILDING']);
    await ask(world, `/payment-sessions/${submit.sessionId}/cancel`);
    expect(await work()).to.deep.equal(['VOID null CANCELLED']);
  });

  it('EVT-10 a revision that is cancelled, fails or becomes invalid leaves the published version in the event', async () => {
    await work();
    await ask(world, `/payment-sessions/${(await revise()).sessionId}/cancel`);
    expect(await work()).to.deep.equal(['AUDIT PENDING BUILDING', 'AUDIT PENDING CANCELLED']);
    const failed = await revise();
    await failBuild(failed);
    expect(await work()).to.deep.equal(['AUDIT PENDING BUILDING', 'AUDIT PENDING BUILD_FAILED']);
    await ask(world, `/payment-sessions/${failed.sessionId}/submit`);
    await ask(world, `${path}/creator`, { creatorUserId: 'wang' });
    expect(await work()).to.deep.equal([
      'AUDIT PENDING BUILDING',
      'AUDIT PENDING BUILD_FAILED',
      'AUDIT PENDING CANCELLED',
    ]);
  });

  it('EVT-10 an order whose bills are all excluded is done when they are released', async () => {
    await work();
    const unqualifiedBills = (await billIds()).map((orderBillId) => ({ orderBillId, reason: 'Sold' }));
    await decide('APPROVED', { unqualifiedBills });
    expect(await work()).to.deep.equal(['BANK APPROVED PUBLISHED', 'DONE APPROVED PUBLISHED']);
  });

  it('EVT-10 of two releases that run side by side, the later one reports that the order is done', async () => {
    await work();
    await decide('APPROVED');
    for (const id of await billIds()) await pay(id);
    await news();
    // Each release has freed its bill, and has not seen the other one's commit, when it waits for this row.
    const batch = await holdRows(world.store, (tx) => lockBatch(tx, submit.versionId, 'LOCK_RELEASE'));
    const turns = [];
    for (const slotNo of [1, 2]) {
      turns.push(world.turn('lock-release', roofs.partnerOrgId, slotNo));
      await untilWaiting(world.store, slotNo);
    }
    await batch.release();
    await Promise.all(turns);
    expect(await news()).to.deep.equal(['DONE APPROVED PUBLISHED']);
  });

  it('EVT-1 EVT-10 a transaction writes one event however often it locks the order, and none for a savepoint that it rolls back', async () => {
    await work();
    await world.store.transaction('void in vain', (tx) =>
      tx
        .nested(async (savepoint) => {
          (await lockOrder(savepoint, submit.orderId))!.void();
          await savepoint.writeChanges();
          throw new Error('rolled back');
        })
        .catch(() => {}),
    );
    expect(await news()).to.deep.equal([]);
    await world.store.transaction('void', async (tx) => {
      await tx.nested((savepoint) => lockOrder(savepoint, submit.orderId));
      await tx.nested(async (savepoint) => (await lockOrder(savepoint, submit.orderId))!.void());
    });
    expect(await news()).to.deep.equal(['VOID PENDING PUBLISHED']);
  });
});
