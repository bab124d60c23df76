/**
 * Pausing partners, and the list of all pauses. By default, a task is due, belongs to partner 7 at `bill-station`, and
 * has eight attempts. A toy handler stands in for the real stage.
 */
import { expect } from 'chai';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { sql } from '../../src/store/statement.ts';
import { changePause, listPauses } from '../../src/store/tasks/pauses.ts';
import { type ControlPlane, listAudit, startControlPlane } from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { Partners } from '../support/database/tables.ts';
import {
  clearTasks,
  makeEngine,
  makeSlots,
  makeTask,
  openToyStore,
  slotOf,
  statusOf,
  type TestEngine,
} from '../support/engine/engine.ts';
import { makePartner } from '../support/rows/factory.ts';

describe('control: pauses', () => {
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
    await clearTasks(testStore.store, 'stage_control', 'partner', 'operation_audit');
    await makePartner(testStore.store, { partner_org_id: '7', name: 'Green roofs' });
    await makePartner(testStore.store, { partner_org_id: '8' });
    await makeSlots(testStore.store);
    await makeSlots(testStore.store, 1, '8');
    worker.wake.woken.length = 0;
  });

  const turn = (partnerOrgId: string) =>
    takeTurn(worker.engine, worker.toy, slotOf(1, partnerOrgId), { contended: false });
  const pauses = async () => (await plane.ask('GET', '/pauses')).body.items;

  it('ENG-14 ENG-7 the work of a paused partner waits, while others continue; when it is resumed, its slots are woken', async () => {
    await makeTask(testStore.store, 'mine');
    await makeTask(testStore.store, 'of another', { partner_org_id: '8' });
    const paused = await plane.ask('POST', '/partners/7/pause', { reason: 'Wrong rents' });
    expect(paused.status).to.equal(200);
    expect(paused.body).to.deep.include({ partnerOrgId: '7', paused: true });
    expect(paused.body.pause).to.include({ by: 'admin-token', reason: 'Wrong rents' });
    await turn('7');
    await turn('8');
    expect(await statusOf(testStore.store, 'mine')).to.equal('PENDING');
    expect(await statusOf(testStore.store, 'of another')).to.equal('SUCCESS');
    const resumed = await plane.ask('POST', '/partners/7/resume');
    expect(resumed.body).to.deep.include({ paused: false, pause: null });
    expect(worker.wake.woken).to.deep.equal(['bill-station/7']);
    await turn('7');
    expect(await statusOf(testStore.store, 'mine')).to.equal('SUCCESS');
  });

  it('ENG-14 CON-4 CON-62 each pause shows its time, user and reason, and one list contains them all', async () => {
    await plane.ask('POST', '/stages/income-diff/pause', { reason: 'New rules tonight' });
    await plane.ask('POST', '/partners/7/pause', { reason: 'Wrong rents' });
    const items = await pauses();
    expect(items.map(({ since: _since, ...pause }: { since: string }) => pause)).to.deep.equal([
      {
        kind: 'PARTNER',
        stage: null,
        partnerOrgId: '7',
        partnerName: 'Green roofs',
        by: 'admin-token',
        reason: 'Wrong rents',
      },
      {
        kind: 'STAGE',
        stage: 'income-diff',
        partnerOrgId: null,
        partnerName: null,
        by: 'admin-token',
        reason: 'New rules tonight',
      },
    ]);
    const stages = (await plane.ask('GET', '/stages')).body.items;
    const stage = stages.find((one: { stage: string }) => one.stage === 'income-diff');
    expect(stage!.pause).to.deep.equal({
      since: items[1]!.since,
      by: 'admin-token',
      reason: 'New rules tonight',
    });
    await plane.ask('POST', '/partners/7/resume');
    await plane.ask('POST', '/stages/income-diff/resume');
    expect(await pauses()).to.deep.equal([]);
  });

  it('ENG-14 pausing again keeps the time of the first pause, and replaces the reason', async () => {
    await plane.ask('POST', '/partners/7/pause', { reason: 'Wrong rents' });
    const [first] = await pauses();
    await plane.ask('PUT', '/partners/7', { paused: true });
    expect(await pauses()).to.deep.equal([first]);
    await plane.ask('POST', '/partners/7/pause', { reason: 'Still wrong' });
    expect(await pauses()).to.deep.equal([{ ...first, reason: 'Still wrong' }]);
  });

  it('ENG-14 a pause by a process of an earlier version, which has no reason, is shown, too', async () => {
    await testStore.store.change(
      sql`UPDATE ${Partners} SET ${Partners.paused} = 1 WHERE ${Partners.partnerOrgId} = 7`,
    );
    const [pause] = await pauses();
    expect(pause).to.include({ partnerOrgId: '7', by: null, reason: null });
    expect(pause!.since).to.match(/^\d{4}-/);
  });

  it('ENG-14 CON-4 USR-8 the audit has the users who paused and resumed, and the reasons', async () => {
    await plane.ask('POST', '/partners/7/pause', { reason: 'Wrong rents' });
    await plane.ask('POST', '/partners/7/resume', { reason: 'Corrected' });
    await plane.ask('POST', '/stages/income-diff/pause', { reason: 'New rules' });
    const audit = await listAudit(testStore.store);
    expect(
      audit.map(({ action, target, before, after, reason }) => [
        action,
        target,
        before.paused,
        after.paused,
        reason,
      ]),
    ).to.deep.equal([
      ['PARTNER_PAUSE', '7', false, true, 'Wrong rents'],
      ['PARTNER_RESUME', '7', true, false, 'Corrected'],
      ['STAGE_PAUSE', 'income-diff', false, true, 'New rules'],
    ]);
  });

  it('ENG-14 an unknown partner and a blank reason are refused', async () => {
    const absent = await plane.ask('POST', '/partners/99/pause', { reason: 'x' });
    expect([absent.status, absent.body.code]).to.deep.equal([404, 'NO_SUCH_PARTNER']);
    const blank = await plane.ask('POST', '/partners/7/pause', { reason: '  ' });
    expect([blank.status, blank.body.code]).to.deep.equal([400, 'MALFORMED_BODY']);
    expect(await listAudit(testStore.store)).to.deep.equal([]);
    expect(await pauses()).to.deep.equal([]);
  });

  it('ENG-14 a pause without a reason has its own time and user, and leaves nothing behind', () => {
    const resumed = { paused: 0, pausedSince: null, pausedBy: null, pauseReason: null };
    // `lockedTime` is the database's time when the row was locked. `changePause` uses it as the current time.
    const row = { ...resumed, updateTime: new Date(1), lockedTime: new Date(2) };
    changePause(row, { paused: true, actor: 'wang', reason: null });
    expect(row).to.include({ pausedSince: row.lockedTime, pausedBy: 'wang' });
    changePause(row, { paused: true, actor: 'lin', reason: 'Wrong rents' });
    expect(row).to.include({ pausedBy: 'lin' });
    changePause(row, { paused: false, actor: 'lin', reason: 'Corrected' });
    expect(row).to.include(resumed);
  });

  it('ENG-14 the pauses of a partner do not include those of other partners', async () => {
    for (const id of ['7', '8']) await plane.ask('POST', `/partners/${id}/pause`, { reason: 'Wrong rents' });
    expect((await listPauses(testStore.store, '8')).map((pause) => pause.partnerOrgId)).to.deep.equal(['8']);
  });
});
