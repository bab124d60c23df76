/** A station changes, or is in use, between the acceptance of a push and its station task. */
import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { pick, sql } from '../../src/store/statement.ts';
import { writeNumber } from '../../src/store/stations/number-changes.ts';
import { Guards, Mappings } from '../support/database/tables.ts';
import { holdRows } from '../support/engine/engine.ts';
import { getTask, makeTasksDue } from '../support/engine/tasks.ts';
import { bill, makeWorld, placesByRow } from '../support/worlds/stages.ts';
import { accountsOf, push, setUpStages, store, turn } from './station-set-up.ts';

describe('actors: station, beside other changes', () => {
  setUpStages();

  it('NUM-3 bills under a number that was changed meanwhile open no account, and the other station is written', async () => {
    const world = await makeWorld(store, { stations: 2 });
    const [formerNo, otherNo] = world.stations.map((station) => station.partnerStationNo);
    const { pushId, taskIds } = await push(world, [bill('2026-01')]);
    const { id: stationId } = await store.one(
      sql`SELECT ${pick(Mappings, 'id')} FROM ${Mappings} WHERE ${Mappings.partnerStationNo} = ${formerNo!}`,
    );
    await writeNumber(store, {
      stationId,
      formerNo: formerNo!,
      newStationNo: 'NEW-1',
      fromMonth: null,
      removedIds: [],
      accountId: null,
    });
    await turn(world);
    expect(await getTask(store, { id: taskIds[0]! })).to.include({
      status: TaskStatus.FAILED,
      errorCode: 'STATION_RENUMBERED',
      claimable: null,
    });
    expect(await placesByRow(store, pushId)).to.deep.equal(['STATION_FAILED', 'DIFF_PENDING']);
    expect((await accountsOf(world)).map((account) => account.stationNo)).to.deep.equal([otherNo]);
  });

  it('STA-3 STA-4 if all stations of a batch are in use, it is postponed without a failure', async () => {
    const world = await makeWorld(store);
    // The first push creates the guards.
    await push(world, [bill('2026-01')]);
    await turn(world);
    const { pushId, taskIds } = await push(world, [bill('2026-02')]);
    const held = await holdRows(store, sql`SELECT * FROM ${Guards} FOR UPDATE`);
    await turn(world).finally(() => held.release());
    expect(await getTask(store, { id: taskIds })).to.include({ status: TaskStatus.PENDING, retryCount: 0 });
    expect(await placesByRow(store, pushId)).to.deep.equal(['STATION_PENDING']);
    await makeTasksDue(store, { id: taskIds });
    await turn(world);
    expect(await placesByRow(store, pushId)).to.deep.equal(['DIFF_PENDING']);
  });
});
