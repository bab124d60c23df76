/** Why a push waits. No worker runs at first, so the tasks stay in the states that the tests give them. */
import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { findPushDelay } from '../../src/store/pushes/push-delays.ts';
import { sql } from '../../src/store/statement.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import { Slots } from '../support/database/tables.ts';
import { makeTasks } from '../support/engine/engine.ts';
import { changeTasks, listTaskIds, type TaskChanges } from '../support/engine/tasks.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import {
  askControlOrThrow,
  coverageOf,
  placesOf,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';

const MONTHS = ['2026-01'];
const LONG_AGO = sql`NOW(3) - INTERVAL 1 MINUTE`;
const LATER = sql`NOW(3) + INTERVAL 30 SECOND`;
const RUNNING = { status: TaskStatus.RUNNING, slotNo: 1, worker: 'host-7:42' };

describe('the delay of a push', () => {
  let system: TestSystem;
  before(async () => {
    system = await startTestSystem({ roles: ['api'] });
  });
  after(() => system.stop());

  for (const [situation, changes, leaseEnd, delay] of [
    ['waits for its turn', { status: TaskStatus.PENDING }, null, null],
    ['runs', RUNNING, LATER, null],
    ['runs in a slot whose lease has expired', RUNNING, LONG_AGO, 'LOST_WORKER'],
    ['has left a slot whose lease has expired', { slotNo: 1 }, LONG_AGO, null],
    ['waits after a crash', { crashCount: 1 }, null, 'LOST_WORKER'],
    ['runs again after a crash', { ...RUNNING, crashCount: 1 }, LATER, 'LOST_WORKER'],
    ['has failed after its crashes', { status: TaskStatus.FAILED, crashCount: 3 }, null, null],
    ['has only just found its station busy', { busySince: LATER }, null, null],
    ['has been busy for a while', { busySince: LONG_AGO }, null, 'LOCK'],
    ['tries a lock again', { ...RUNNING, busySince: LONG_AGO }, LATER, 'LOCK'],
    ['is busy after a crash', { crashCount: 1, busySince: LONG_AGO }, null, 'LOCK'],
    ['was stopped while it was busy', { activation: 0, busySince: LONG_AGO }, null, null],
  ] as const satisfies readonly (readonly [string, TaskChanges, unknown, string | null])[])
    it(`COV-7 if one task ${situation}, the delay is ${delay}, and the partner's next push has none`, async () => {
      const { partner, pushOf } = await makeRoofs(system.store, { stations: 2, months: MONTHS });
      const { pushId } = (await push(system.url, partner.key, pushOf())).body;
      const next = (await push(system.url, partner.key, pushOf())).body;
      await changeTasks(system.store, { id: (await listTaskIds(system.store, { pushId }))[1]! }, changes);
      if (leaseEnd !== null)
        await system.store.changeExactly(
          1,
          'taking a slot',
          sql`UPDATE ${Slots} SET ${Slots.holder} = ${RUNNING.worker}, ${Slots.leaseEnd} = ${leaseEnd}
               WHERE ${Slots.partnerOrgId} = ${partner.partnerOrgId} AND ${Slots.stage} = 'bill-station' AND ${Slots.slotNo} = 1`,
        );
      const coverage = await coverageOf(system.url, partner.key, pushId);
      expect(coverage.delayedBy).to.equal(delay);
      expect(JSON.stringify(coverage)).not.to.contain(RUNNING.worker);
      expect((await coverageOf(system.url, partner.key, next.pushId)).delayedBy).to.equal(null);
    });

  it('COV-7 MON-11 while a task is stopped, its push says so, and only its bills wait for an operator', async () => {
    const { partner, pushOf } = await makeRoofs(system.store, { stations: 2, months: MONTHS });
    const { pushId } = (await push(system.url, partner.key, pushOf())).body;
    const next = (await push(system.url, partner.key, pushOf())).body;
    const get = <Path extends string>(path: Path) => askControlOrThrow(system.url, 'GET', path);
    const readRows = async () => (await get(`/pushes/${pushId}/bills`)).items;
    const task = `/tasks/${encodeURIComponent((await readRows())[0]!.taskCode!)}`;
    await askControlOrThrow(system.url, 'POST', `${task}/stop`);
    expect((await readRows()).map(({ remedy }) => remedy)).to.deep.equal([
      { code: 'RESUME_TASK', actor: 'OPERATOR' },
      { code: 'WAIT', actor: 'NOBODY' },
    ]);
    const outcomes = await Array.fromAsync(await readRows(), async ({ stationId }) => {
      const { months } = await get(`/stations/${stationId}/months?to=${MONTHS[0]}`);
      return months.find(({ month }) => month === MONTHS[0])!.outcome.code;
    });
    expect(outcomes, 'on the households’ pages').to.deep.equal(['PROCESSING_PAUSED', 'PROCESSING']);
    const { stoppedSince } = await get(`/pushes/${pushId}`);
    expect(stoppedSince).to.be.a('string');
    expect((await coverageOf(system.url, partner.key, pushId)).pausedSince).to.equal(stoppedSince);
    expect((await coverageOf(system.url, partner.key, next.pushId)).pausedSince).to.equal(null);
    await askControlOrThrow(system.url, 'POST', `${task}/resume`);
    expect(await get(`/pushes/${pushId}`)).to.include({ stoppedSince: null, pausedSince: null });
  });

  it('COV-7 the delay of a large push is found without reading all its tasks', async () => {
    const large = { pushId: '900000', partnerOrgId: '7' };
    const codes = (prefix: string) => Array.from({ length: 5_000 }, (_, index) => `${prefix}${index}`);
    const [first] = await makeTasks(system.store, codes('station'), { push_id: large.pushId });
    await makeTasks(system.store, codes('snapshot'), { stage: 'bill-snapshot' });
    await changeTasks(system.store, { id: first! }, { busySince: LONG_AGO });
    const before = await countRowsRead(system.store);
    expect(await findPushDelay(system.store, large, ['bill-station', 'bill-snapshot'])).to.equal('LOCK');
    expect((await countRowsRead(system.store)) - before).to.be.below(2_000);
  });
});

describe('the delay of a push at the last stage', () => {
  let system: TestSystem;
  before(async () => {
    system = await startTestSystem();
  });
  after(() => system.stop());

  it('COV-7 a snapshot task delays only the pushes that wait for it, and only until it ends', async () => {
    const { partner, pushOf } = await makeRoofs(system.store, { stations: 2, months: MONTHS });
    const delayOf = async (pushId: string) => (await coverageOf(system.url, partner.key, pushId)).delayedBy;
    async function pushStation(station: number): Promise<string> {
      const { pushId } = (await push(system.url, partner.key, pushOf(undefined, [station]))).body;
      await until('the bill to wait for its snapshot', 30_000, async () =>
        'SNAPSHOT_PENDING' in (await placesOf(system.store, pushId)) ? true : null,
      );
      return pushId;
    }
    await askControlOrThrow(system.url, 'POST', '/stages/bill-snapshot/pause');
    const delayed = await pushStation(0);
    await changeTasks(system.store, { stage: 'bill-snapshot' }, { busySince: LONG_AGO });
    const other = await pushStation(1);
    expect([await delayOf(delayed), await delayOf(other)]).to.deep.equal(['LOCK', null]);
    await askControlOrThrow(system.url, 'POST', '/stages/bill-snapshot/resume');
    expect((await untilDone(system.url, partner.key, delayed)).delayedBy).to.equal(null);
  });
});
