/**
 * Failures of `closeSegments`, which puts the hand-overs of written stations into messages (comparison tasks), push by
 * push. A hand-over whose `messageTaskId` is 0 is in no message yet. `segments.system.test.ts` has the normal cases.
 */
import { expect } from 'chai';
import { closeSegments } from '../../actors/diff/close-segments.ts';
import { pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import type { SlotRight } from '../../src/store/tasks/slots.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Handovers, Pushes, Slots } from '../support/database/tables.ts';
import { listTasks } from '../support/engine/tasks.ts';
import { insertNumberedRow, insertRow, makePartner } from '../support/rows/factory.ts';

const RIGHT = { stage: 'income-diff', slotNo: 1, holder: 'worker-a', fence: '5' } as const;

describe('actors: creating messages for the comparison', () => {
  let testStore: TestStore;
  let store: Store;
  before(async () => {
    testStore = await openTestStore();
    store = testStore.store;
  });
  after(() => testStore.drop());

  /** Stores a slot that worker-a holds with fence 5, and returns this worker's right to it. */
  async function heldSlot(partnerOrgId: string): Promise<SlotRight> {
    await store.change(
      sql`INSERT INTO ${Slots} (${Slots.stage}, ${Slots.partnerOrgId}, ${Slots.slotNo}, ${Slots.holder},
              ${Slots.fence}, ${Slots.leaseEnd})
       VALUES ('income-diff', ${partnerOrgId}, 1, 'worker-a', 5, SYSDATE(3) + INTERVAL 60 SECOND)`,
    );
    return { ...RIGHT, partnerOrgId };
  }

  /** Creates a push with one written station, and returns the push's id. */
  async function makeHandedOverPush(partnerOrgId: string, stationTaskId: number, acceptNo: number | null) {
    const pushId = await insertNumberedRow(store, Pushes, {
      partner_org_id: partnerOrgId,
      idempotency_key: `key-${stationTaskId}`,
      trace_id: 'trace',
      accept_no: acceptNo,
      code: 'ACCEPTED',
      expires_at: '2036-01-01 00:00:00.000',
    });
    await insertRow(store, Handovers, {
      station_task_id: stationTaskId,
      partner_org_id: partnerOrgId,
      push_id: pushId,
      partner_station_no: `S${stationTaskId}`,
      first_row_no: 1,
      last_row_no: 1,
      bill_count: 1,
    });
    return pushId;
  }

  it('STA-17 a push whose message cannot be created does not delay other pushes, and the error is reported', async () => {
    const { partnerOrgId } = await makePartner(store);
    const broken = await makeHandedOverPush(partnerOrgId, 901, 1);
    const sound = await makeHandedOverPush(partnerOrgId, 902, 2);
    // A message needs the row of its push.
    await store.change(sql`DELETE FROM ${Pushes} WHERE ${Pushes.pushId} = ${broken}`);
    const right = await heldSlot(partnerOrgId);
    const outcome = await closeSegments(store, right).then(
      () => 'closed',
      (error: Error) => error.name,
    );
    const open = await store.many(
      sql`SELECT ${pick(Handovers, 'pushId')} FROM ${Handovers}
           WHERE ${Handovers.partnerOrgId} = ${partnerOrgId} AND ${Handovers.messageTaskId} = 0`,
    );
    expect(open).to.deep.equal([{ pushId: broken }]);
    const messages = await listTasks(store, { stage: 'income-diff', partnerOrgId });
    expect(messages.map((message) => message.pushId)).to.deep.equal([sound]);
    expect(outcome).to.equal('RowCountError');
  });

  it('ENG-9 a worker that has lost its slot creates no message and tries no further push', async () => {
    const { partnerOrgId } = await makePartner(store);
    await makeHandedOverPush(partnerOrgId, 911, 1);
    await makeHandedOverPush(partnerOrgId, 912, 2);
    const right = await heldSlot(partnerOrgId);
    const outcome = await closeSegments(store, { ...right, fence: '4' }).then(
      () => 'closed',
      (error: Error) => error.name,
    );
    expect(outcome).to.equal('FencedOutError');
    const closed = await store.many(
      sql`SELECT ${Handovers.pushId} FROM ${Handovers}
           WHERE ${Handovers.partnerOrgId} = ${partnerOrgId} AND ${Handovers.messageTaskId} <> 0`,
    );
    expect(closed).to.deep.equal([]);
  });
});
