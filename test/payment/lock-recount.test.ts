/**
 * Before a version is published, its locks are counted again (PAY-4). Each of its bills must have a live lock whose
 * columns all name this submit. A bill that was kept from the published version may still have that version's lock.
 */
import { expect } from 'chai';
import { acceptPhase } from '../../src/payment/submit-task.ts';
import { findVersion } from '../../src/store/payments/payment-orders.ts';
import { makeSlots } from '../support/engine.ts';
import type { Columns } from '../support/factory.ts';
import {
  CREATOR,
  type MadeSubmit,
  makeBillWithLock,
  makeRevise,
  makeSubmit,
  PAYMENT_PARTNER,
} from '../support/payment-factory.ts';
import { openPayments, type Payments, stateOf } from '../support/payments.ts';
import { Locks, type Versions } from '../support/tables.ts';

describe('payment: counting the locks again', () => {
  let world: Payments;
  before(async () => {
    world = await openPayments();
    await makeSlots(world.store, 1, PAYMENT_PARTNER, 'payment-submit');
  });
  after(() => world.close());

  const BUILT = {
    session: { status: 'PUBLISHING' },
    version: { version_build_status: 'BUILT' } satisfies Columns<typeof Versions>,
  };
  const publish = async (submit: MadeSubmit) => {
    const { versionId, partnerOrgId } = submit;
    const version = (await findVersion(world.store, versionId))!;
    await world.store.transaction('test', (tx) => acceptPhase(tx, 'PUBLISH', { version, partnerOrgId }));
    await world.turn('payment-submit', partnerOrgId);
    const { version: status, failureCode, published } = await stateOf(world.store, submit);
    return { status, failureCode, published };
  };
  const refused = { status: 'BUILD_FAILED', failureCode: 'RESERVED_LOCK_INCOMPLETE' };
  const change = (lockId: string, columns: string) =>
    world.store.changeExactly(1, 'changing a lock', `UPDATE ${Locks} SET ${columns} WHERE ${Locks.id} = ?`, [
      lockId,
    ]);

  const RELEASED = `${Locks.lockStatus} = 'RELEASED', ${Locks.lockKey} = CONCAT(${Locks.lockKey}, ':RELEASED:', ${Locks.id})`;
  /** Changes to one of two locks, after which it no longer belongs to the submit. */
  const reserved: Record<string, string> = {
    released: RELEASED,
    'released under its old key': `${Locks.lockStatus} = 'RELEASED'`,
    'another order’s': `${Locks.paymentOrderId} = ${Locks.paymentOrderId} + 1000000`,
    'another session’s': `${Locks.sessionId} = ${Locks.sessionId} + 1000000`,
    'another attempt’s': `${Locks.submitAttempt} = ${Locks.submitAttempt} + 1`,
    'another version’s': `${Locks.dataVersion} = ${Locks.dataVersion} + 1`,
    'another order bill’s': `${Locks.orderBillId} = ${Locks.orderBillId} + 1000000`,
    'another month’s': `${Locks.lockKey} = CONCAT(${Locks.platformStationId}, ':2026-06')`,
  };
  for (const [what, columns] of Object.entries(reserved))
    it(`PAY-4 LCK-14 PAY-3 a version is not published if one of its locks is ${what}`, async () => {
      const submit = await makeSubmit(world.store, BUILT);
      await makeBillWithLock(world.store, submit);
      const { lockId } = await makeBillWithLock(world.store, submit);
      await change(lockId, columns);
      expect(await publish(submit)).to.deep.equal({ ...refused, published: null });
    });

  it('PAY-4 a version with all its locks is published, even if some of them are already active', async () => {
    const submit = await makeSubmit(world.store, BUILT);
    await makeBillWithLock(world.store, submit);
    await makeBillWithLock(world.store, submit, { lock: { lock_status: 'ACTIVE' } });
    expect(await publish(submit)).to.deep.equal({ status: 'PUBLISHED', failureCode: null, published: '1' });
  });

  it('PAY-4 a version without bills is not published', async () => {
    const submit = await makeSubmit(world.store, BUILT);
    expect(await publish(submit)).to.deep.equal({ ...refused, published: null });
  });

  /**
   * Changes to the lock of a kept bill. The published version 1 holds this lock until the revision takes it over. The
   * last value says whether the revision can still be published.
   */
  const kept: readonly [string, string, boolean][] = [
    ['the published version’s', `${Locks.dataVersion} = 1`, true],
    ['another version’s', `${Locks.dataVersion} = 9`, false],
    [
      'another order’s',
      `${Locks.dataVersion} = 1, ${Locks.paymentOrderId} = ${Locks.paymentOrderId} + 1000000`,
      false,
    ],
    ['released', `${Locks.dataVersion} = 1, ${RELEASED}`, false],
  ];
  for (const [what, columns, publishes] of kept)
    it(`PAY-4 PAY-3 a revision is ${publishes ? '' : 'not '}published if it keeps a bill whose lock is ${what}`, async () => {
      const submit = await makeRevise(world.store, { ...BUILT, order: { create_user_id: CREATOR } });
      await makeBillWithLock(world.store, submit);
      const { lockId } = await makeBillWithLock(world.store, submit, { bill: { kept: 1 } });
      await change(lockId, columns);
      expect(await publish(submit)).to.deep.equal(
        publishes
          ? { status: 'PUBLISHED', failureCode: null, published: '2' }
          : { ...refused, published: '1' },
      );
    });
});
