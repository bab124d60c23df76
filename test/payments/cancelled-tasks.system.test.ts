/**
 * An operator cancels a task of every kind. Afterwards, work on the same stations and payment orders continues
 * (ENG-14).
 *
 * Each case has a new partner with one payable bill. The one test body at the end of the file runs `arrange`, cancels
 * the waiting task, checks the `outcome`, runs `afterwards`, and finally submits the bill in a new order. A case that
 * has published an order voids it, so that the bill is free for this. No worker runs by itself: `world.step` runs one
 * transaction of a stage, `world.turn` all its due work, and `world.drain` all due work of submits, releases, accounts
 * and snapshots.
 */

import { expect } from 'chai';
import { importActor } from '../../actors/import.ts';
import { type SubmitPhase, submitTaskCode } from '../../src/domain/payments/orders/payment-submit.ts';
import { STAGES, type StageName } from '../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { findTaskByCode } from '../../src/store/tasks/tasks.ts';
import { importsOn } from '../support/api/imports.ts';
import { listTasks, makeTasksDue } from '../support/engine/tasks.ts';
import {
  ask,
  JANUARY,
  listPushedBills,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  type PayableRoofs,
  type Payments,
  stateOf,
  submitAll,
  verify,
} from '../support/worlds/payments.ts';
import { acceptPush, bill, claim, unclaim } from '../support/worlds/stages.ts';

/** The partner id of tasks that belong to no partner, such as those of bulk actions. */
const NO_PARTNER = '0';
const CREATOR = 'lin';

interface Case {
  readonly stage: StageName;
  readonly what: string;
  /** Creates exactly one waiting task of the stage. */
  arrange(): Promise<void>;
  /** Whether the cancellation is refused, or the cancelled task is resumed. If left out, the task stays cancelled. */
  readonly outcome?: 'refused' | 'resumed';
  /** Does more work that must still be possible after the cancellation. */
  afterwards?(): Promise<void>;
}

describe('tasks of every stage that an operator cancels', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let submit: OpenSubmit;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { stations: 1 });
  });

  const pushAgain = () =>
    acceptPush(
      world.store,
      roofs.partnerOrgId,
      roofs.mappings.map((mapping) => ({ mapping, bills: [bill(JANUARY)] })),
    );
  const pushAndStopAfter = async (stage: StageName) => {
    await pushAgain();
    await world.stages.turnsUpTo(stage, roofs.partnerOrgId);
  };
  /** The comparison's task is created only when a worker takes the slot. So take it, create the task, and free it. */
  const pushAndStopBeforeComparison = async () => {
    await pushAndStopAfter('bill-station');
    const claimed = await claim(world.stages, 'income-diff', roofs.partnerOrgId);
    await world.stages.handlerOf('income-diff').prepare?.(claimed.right);
    await unclaim(world.store, claimed);
  };
  /** Submits the bills and runs the submit until the task of this phase exists. */
  const submitAndStopBefore = async (phase: SubmitPhase) => {
    submit = await submitAll(world, roofs, { session: { creatorUserId: CREATOR } });
    while ((await findTaskByCode(world.store, submitTaskCode(submit.versionId, phase))) === null)
      await world.step('payment-submit', roofs.partnerOrgId);
  };
  const voidOrder = () => ask(world, `/payment-orders/${submit.orderId}/void`, { reason: 'wrong account' });
  const importMappings = async () => {
    // The headings: station number, partner's station id, project company, its id, first month.
    const file =
      '合作方电站编码,合作方电站编号,项目公司,项目公司编号,生效月份\nNEW,SID,Sunny project,77,2026-01';
    const { id } = await importsOn(world.plane, world.engine).check(
      `kind=mappings&partner=${roofs.partnerOrgId}`,
      file,
    );
    await ask(world, `/imports/${id}/start`, { reason: 'takeover' });
    return id;
  };
  const verifyAll = async () => {
    const { id } = await ask(world, '/bulk-verifications', { partnerOrgId: roofs.partnerOrgId });
    await ask(world, `/bulk-verifications/${id}/start`, { reason: 'all of them' });
  };

  const cases: readonly Case[] = [
    { stage: 'bill-station', what: 'a push', arrange: async () => void (await pushAgain()) },
    { stage: 'income-diff', what: 'a comparison', arrange: () => pushAndStopBeforeComparison() },
    { stage: 'account-shard', what: 'a refresh', arrange: () => pushAndStopAfter('income-diff') },
    {
      stage: 'account-full',
      what: 'a full refresh',
      arrange: async () => void (await askForFullRefresh()),
      afterwards: async () => void (await askForFullRefresh()),
    },
    {
      stage: 'bill-snapshot',
      what: 'snapshots',
      outcome: 'resumed',
      arrange: () => pushAndStopAfter('account-shard'),
    },
    { stage: 'payment-submit', what: 'a submit that builds', arrange: () => submitAndStopBefore('BUILD') },
    {
      stage: 'payment-submit',
      what: 'a submit that publishes',
      arrange: () => submitAndStopBefore('PUBLISH'),
    },
    {
      stage: 'payment-submit',
      what: 'activating the locks of a published order',
      outcome: 'refused',
      arrange: () => submitAndStopBefore('LOCK_ACTIVATE'),
      afterwards: async () => void (await voidOrder()),
    },
    {
      stage: 'payment-submit',
      what: 'planning the audit of a published order',
      outcome: 'refused',
      arrange: () => submitAndStopBefore('AUDIT_PLAN'),
      afterwards: async () => {
        const { body } = await world.plane.ask('GET', `/payment-orders/${submit.orderId}`);
        expect(body.auditStatus).to.equal('PENDING');
        await voidOrder();
      },
    },
    {
      stage: 'lock-release',
      what: 'the release of a void order',
      outcome: 'refused',
      arrange: async () => {
        await submitAndStopBefore('BUILD');
        await world.drain(roofs.partnerOrgId);
        await voidOrder();
      },
    },
    {
      stage: 'session-cleanup',
      what: 'the clean-up of an invalid revision',
      outcome: 'refused',
      arrange: async () => {
        await submitAndStopBefore('BUILD');
        await world.drain(roofs.partnerOrgId);
        const revision = { mode: 'REVISE', paymentOrderId: submit.orderId, creatorUserId: CREATOR };
        await submitAll(world, roofs, { session: revision });
        // Handing the order over makes the revision invalid. It fails, and its release requests the clean-up.
        await ask(world, `/payment-orders/${submit.orderId}/creator`, { creatorUserId: 'wang' });
        await world.turn('payment-submit', roofs.partnerOrgId);
        await world.turn('lock-release', roofs.partnerOrgId);
      },
      afterwards: async () => {
        const { partnerOrgId, months } = roofs;
        const revision = { mode: 'REVISE', paymentOrderId: submit.orderId, creatorUserId: 'wang' };
        const { id } = await ask(world, '/payment-sessions', { partnerOrgId, months, ...revision });
        await ask(world, `/payment-sessions/${id}/cancel`, {});
        await voidOrder();
      },
    },
    {
      stage: 'bulk-action',
      what: 'a bulk verification',
      arrange: async () => {
        await pushAndStopAfter('bill-snapshot');
        await verifyAll();
      },
      afterwards: async () => {
        await pushAndStopAfter('bill-snapshot');
        await verifyAll();
        await world.turn('bulk-action', NO_PARTNER);
      },
    },
    {
      stage: 'mapping-import',
      what: 'an import of station mappings',
      arrange: async () => void (await importMappings()),
      afterwards: async () => {
        const id = await importMappings();
        const slot = { stage: 'mapping-import', partnerOrgId: NO_PARTNER, slotNo: 1 } as const;
        await takeTurn(world.engine, importActor('mapping-import'), slot, { contended: false });
        expect((await world.plane.ask('GET', `/imports/${id}`)).body.state).to.equal('DONE');
      },
    },
    {
      stage: 'import',
      what: 'the check of a file',
      arrange: async () =>
        void (await importsOn(world.plane, world.engine).upload('kind=stations', '站号\nNEW')),
      afterwards: async () => {
        const [cancelled] = (await world.plane.ask('GET', '/imports?kind=stations')).body.items;
        expect(cancelled!.state).to.equal('STOPPED');
        expect((await importsOn(world.plane, world.engine).checkAgain(cancelled!.id, {})).state).to.equal(
          'CHECKED',
        );
      },
    },
  ];

  const askForFullRefresh = () =>
    ask(world, '/full-refreshes', { partnerOrgId: roofs.partnerOrgId, reason: 'a changed tolerance' });

  /** Checks that the same bills can be pushed, verified, submitted and published again. */
  const expectBillsPayable = async () => {
    await pushAndStopAfter('bill-snapshot');
    await verify(world, await listPushedBills(world.store, roofs.partnerOrgId));
    const next = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    const { session, locks } = await stateOf(world.store, next);
    expect([session, locks.ACTIVE]).to.deep.equal(['PUBLISHED', 1]);
  };

  it('ENG-14 the cases cover all stages', () => {
    expect([...new Set(cases.map(({ stage }) => stage))]).to.have.members([...STAGES]);
  });

  for (const { stage, what, arrange, outcome, afterwards } of cases)
    it(`ENG-14 ${stage}: ${what}`, async () => {
      await arrange();
      const [task, ...more] = await listTasks(world.store, {
        stage,
        partnerOrgId: [roofs.partnerOrgId, NO_PARTNER],
        status: [TaskStatus.PENDING, TaskStatus.FAILED],
      });
      expect(more).to.deep.equal([]);
      const path = `/tasks/${encodeURIComponent(task!.taskCode)}`;
      const { body: shown } = await world.plane.ask('GET', path);
      const answer = await world.plane.ask('POST', `${path}/cancel`, { reason: 'no longer wanted' });
      if (outcome === 'refused') {
        expect([answer.status, answer.body.code]).to.deep.equal([409, 'TASK_STATE']);
        expect(answer.body.detail)
          .to.equal(shown.cannotCancel)
          .and.to.match(/Run it again/);
      } else {
        expect([answer.status, shown.cannotCancel], answer.text).to.deep.equal([200, null]);
      }
      await world.drain(roofs.partnerOrgId);
      if (outcome === 'resumed') {
        // A further push arrives while the task is cancelled. Its refresh cannot use a cancelled task, and fails.
        await pushAndStopAfter('bill-snapshot');
        expect((await world.plane.ask('GET', path)).body.canResume).to.equal(true);
        expect((await ask(world, `${path}/resume`)).outcome).to.equal('RESUMED');
        // Refreshes that have failed in the meantime are retried automatically. Make this retry due now.
        await makeTasksDue(world.store, {
          partnerOrgId: roofs.partnerOrgId,
          status: [TaskStatus.PENDING, TaskStatus.FAILED],
        });
      }
      await afterwards?.();
      await world.drain(roofs.partnerOrgId);
      await expectBillsPayable();
    });
});
