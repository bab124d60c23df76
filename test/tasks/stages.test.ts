/**
 * Pausing and resuming a stage. By default, a task is due, belongs to partner 7 at `bill-station`, and has eight
 * attempts. A toy handler stands in for the real stage.
 */
import { expect } from 'chai';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { sql } from '../../src/store/statement.ts';
import { type ControlPlane, listAudit, startControlPlane } from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { Audits, StageControls, Tasks } from '../support/database/tables.ts';
import {
  makeEngine,
  makeSlots,
  makeTask,
  openToyStore,
  slotOf,
  statusOf,
  type TestEngine,
} from '../support/engine/engine.ts';

describe('control: pausing stages', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let worker: TestEngine;

  before(async () => {
    testStore = await openToyStore();
    worker = makeEngine(testStore.store);
    plane = await startControlPlane({ engine: worker.engine });
    await makeSlots(testStore.store);
    await makeSlots(testStore.store, 1, '8');
    await makeSlots(testStore.store, 1, '7', 'bill-snapshot');
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });
  beforeEach(async () => {
    for (const table of [Tasks, StageControls, Audits, sql`toy_effect`])
      await testStore.store.change(sql`DELETE FROM ${table}`);
    worker.wake.woken.length = 0;
  });

  const turn = () => takeTurn(worker.engine, worker.toy, slotOf(), { contended: false });

  it('ENG-14 no task of a paused stage is claimed until the stage is resumed', async () => {
    await makeTask(testStore.store, 'one');
    const paused = await plane.ask('POST', '/stages/bill-station/pause');
    expect(paused.body).to.deep.equal({ stage: 'bill-station', paused: true });
    await turn();
    expect(await statusOf(testStore.store, 'one')).to.equal('PENDING');
    const resumed = await plane.ask('POST', '/stages/bill-station/resume');
    expect(resumed.body).to.deep.equal({ stage: 'bill-station', paused: false });
    await turn();
    expect(await statusOf(testStore.store, 'one')).to.equal('SUCCESS');
  });

  it('ENG-7 resuming a stage wakes exactly the partners with due work there', async () => {
    await makeTask(testStore.store, 'due');
    await makeTask(testStore.store, 'elsewhere', { stage: 'bill-snapshot' });
    await makeTask(testStore.store, 'later', { partner_org_id: '8', due_in_s: 600 });
    await plane.ask('POST', '/stages/bill-station/pause');
    expect(worker.wake.woken).to.deep.equal([]);
    await plane.ask('POST', '/stages/bill-station/resume');
    expect(worker.wake.woken).to.deep.equal(['bill-station/7']);
  });

  it('ENG-14 CON-4 the list shows which stages are paused, and by whom', async () => {
    await plane.ask('POST', '/stages/income-diff/pause');
    const { body } = await plane.ask('GET', '/stages');
    const held = body.items.filter((stage: { paused: boolean }) => stage.paused);
    expect(held).to.have.length(1);
    expect(body.items[0]).to.deep.equal({
      stage: 'bill-station',
      paused: false,
      updatedBy: null,
      updateTime: null,
      pause: null,
    });
    expect(held[0]).to.include({ stage: 'income-diff', updatedBy: 'admin-token' });
    expect(body.items.map((stage: { stage: string }) => stage.stage)).to.include.members([
      'bill-station',
      'income-diff',
      'account-shard',
      'bill-snapshot',
    ]);
  });

  it('ENG-14 USR-8 the audit has the user and the state before, also if a stage is paused twice', async () => {
    await plane.ask('POST', '/stages/bill-station/pause');
    await plane.ask('POST', '/stages/bill-station/pause');
    await plane.ask('POST', '/stages/bill-station/resume');
    const rows = await listAudit(testStore.store);
    expect(rows.map(({ action, before, after }) => [action, before.paused, after.paused])).to.deep.equal([
      ['STAGE_PAUSE', false, true],
      ['STAGE_PAUSE', true, true],
      ['STAGE_RESUME', true, false],
    ]);
    expect(new Set(rows.map(({ actor, target }) => `${actor} ${target}`))).to.deep.equal(
      new Set(['admin-token bill-station']),
    );
  });

  it('ENG-14 a resumed stage is not listed as paused, and shows who has resumed it', async () => {
    for (const action of ['pause', 'resume']) await plane.ask('POST', `/stages/bill-station/${action}`);
    const [stage] = (await plane.ask('GET', '/stages')).body.items;
    expect(stage).to.include({ paused: false, pause: null, updatedBy: 'admin-token' });
    expect(stage!.updateTime).to.be.a('string');
  });

  it('an unknown stage is refused', async () => {
    const { status, body } = await plane.ask('POST', '/stages/nowhere/pause');
    expect(status).to.equal(404);
    expect(body.code).to.equal('NO_SUCH_STAGE');
    expect(await listAudit(testStore.store)).to.deep.equal([]);
  });
});
