/** Tasks with unreadable data, because a person changed it or another version wrote it. */

import { expect } from 'chai';
import { bulkActionActor } from '../../actors/bulk-action.ts';
import { importActor } from '../../actors/import.ts';
import { lockReleaseActor } from '../../actors/lock-release.ts';
import { paymentSubmitActor } from '../../actors/payment-submit.ts';
import { sessionCleanupActor } from '../../actors/session-cleanup.ts';
import { route } from '../../queues/route.ts';
import type { StageName } from '../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { runTasks } from '../../src/engine/run-tasks.ts';
import { cancelTask } from '../../src/engine/steer-task.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import type { Store } from '../../src/store/store.ts';
import type { Tasks } from '../support/database/tables.ts';
import { makeTask, readTask } from '../support/engine/engine.ts';
import { changeTasks, getTask } from '../support/engine/tasks.ts';
import { type Columns, makeMapping } from '../support/rows/factory.ts';
import {
  acceptPush,
  bill,
  claim,
  makeStagedPartner,
  openStages,
  placesByRow,
  type Stages,
  unclaim,
} from '../support/worlds/stages.ts';

describe('actors: tasks with unreadable data', () => {
  let stages: Stages;
  let store: Store;
  before(async () => {
    stages = await openStages();
    store = stages.store;
  });
  after(() => stages.close());

  /** The handlers of the stages that `openStages` does not have. */
  const otherHandlers = [
    paymentSubmitActor(),
    lockReleaseActor(),
    sessionCleanupActor(),
    bulkActionActor({ handlers: () => stages.engine.handlers }),
    importActor('mapping-import'),
    importActor('import'),
  ];
  /** Creates the comparison tasks for all written stations, as a turn does first. */
  async function closeMessages(partnerOrgId: string): Promise<void> {
    const claimed = await claim(stages, 'income-diff', partnerOrgId);
    await stages.handlerOf('income-diff').prepare!(claimed.right);
    await unclaim(store, claimed);
  }
  /** Runs the due tasks of a stage. */
  async function turn(stage: StageName, partnerOrgId: string): Promise<void> {
    const handler = otherHandlers.find((one) => one.stage === stage) ?? stages.handlerOf(stage);
    const engine = { ...stages.engine, handlers: new Map([[stage, handler]]) };
    await takeTurn(engine, handler, { stage, partnerOrgId, slotNo: 1 }, { contended: false });
  }

  for (const { stage } of route)
    it(`ENG-13 at ${stage} the task ends and is not retried forever`, async () => {
      const { partnerOrgId } = await makeStagedPartner(store);
      const code = `not understood at ${stage}`;
      // The task's data is an empty object, and it has only one attempt.
      await makeTask(store, code, { stage, partner_org_id: partnerOrgId, max_retry_count: 1 });
      await turn(stage, partnerOrgId);
      const { status, errorCode } = await readTask(store, code);
      expect(status, errorCode ?? '').to.be.oneOf([TaskStatus.FAILED, TaskStatus.CANCELLED]);
    });

  it('ENG-13 a station’s task without any data also ends, and does not delay other stations', async () => {
    const { partnerOrgId } = await makeStagedPartner(store);
    const mapping = await makeMapping(store, partnerOrgId);
    const columns = { partner_org_id: partnerOrgId, max_retry_count: 1, task_data: 'null' } satisfies Columns<
      typeof Tasks
    >;
    await makeTask(store, 'without data', columns);
    const { pushId } = await acceptPush(store, partnerOrgId, [{ mapping, bills: [bill('2026-01')] }]);
    await turn('bill-station', partnerOrgId);
    expect(await placesByRow(store, pushId)).to.deep.equal(['DIFF_PENDING']);
    expect((await readTask(store, 'without data')).status).to.equal(TaskStatus.FAILED);
  });

  for (const [stage, failed, pending] of [
    ['income-diff', 'DIFF_FAILED', 'DIFF_PENDING'],
    ['account-shard', 'ACCOUNT_FAILED', 'ACCOUNT_PENDING'],
  ] as const)
    it(`ENG-13 COV-2 at ${stage} the reason is shown and the bills fail with the task; they continue when its data was corrected`, async () => {
      const { partnerOrgId } = await makeStagedPartner(store);
      const mapping = await makeMapping(store, partnerOrgId);
      const { pushId } = await acceptPush(store, partnerOrgId, [{ mapping, bills: [bill('2026-01')] }]);
      await stages.turnsUpTo(stage === 'income-diff' ? 'bill-station' : 'income-diff', partnerOrgId);
      if (stage === 'income-diff') await closeMessages(partnerOrgId);
      const task = await getTask(store, { partnerOrgId, stage });
      const write = (data: object) => changeTasks(store, { taskCode: task.taskCode }, { taskData: data });
      // The first field is needed by a comparison, the second by an account task.
      await write({ ...Object(task.taskData), requestparams: null, platformAccountScopes: null });
      await turn(stage, partnerOrgId);
      const { status, errorCode, errorMessage } = await readTask(store, task.taskCode);
      expect({ status, errorCode }).to.deep.equal({
        status: TaskStatus.FAILED,
        errorCode: 'UNREADABLE_TASK',
      });
      expect(errorMessage).to.include('cannot be understood');
      expect(await placesByRow(store, pushId)).to.deep.equal([failed]);

      await write(task.taskData as object);
      const run = { stage, taskCodes: [task.taskCode], businessKeys: null };
      // A person's retry, without waiting for its result.
      await runTasks(stages.engine, run, 0);
      expect(await placesByRow(store, pushId)).to.deep.equal([pending]);
      await turn(stage, partnerOrgId);
      expect(await readTask(store, task.taskCode)).to.include({ status: TaskStatus.SUCCESS });
    });

  it('ENG-14 COV-2 the task can be cancelled, together with its bills', async () => {
    const { partnerOrgId } = await makeStagedPartner(store);
    const mapping = await makeMapping(store, partnerOrgId);
    const { pushId } = await acceptPush(store, partnerOrgId, [{ mapping, bills: [bill('2026-01')] }]);
    await stages.turnsUpTo('income-diff', partnerOrgId);
    const { taskCode: code } = await getTask(store, { partnerOrgId, stage: 'account-shard' });
    await changeTasks(store, { taskCode: code }, { taskData: {} });
    await cancelTask(stages.engine, { taskCode: code, actor: 'test', reason: 'test' });
    expect(await placesByRow(store, pushId)).to.deep.equal(['CANCELLED']);
  });
});
