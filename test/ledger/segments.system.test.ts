/**
 * How the hand-overs of written stations are grouped into messages (comparison tasks) of up to 500 bills. Such a group
 * is a segment; to "close" it is to create its message. A group that is not full waits for up to ten seconds while
 * other stations of its push are in their first attempt.
 *
 * The tests insert the rows directly: `handOver(partner, [3, 2])` is a push with two written stations of three and two
 * bills. A hand-over whose `messageTaskId` is 0 is in no message yet.
 */
import { expect } from 'chai';
import { closeOwnSegments, closeSegments, takeSegment } from '../../actors/diff/close-segments.ts';
import type { DifferenceRequest } from '../../src/domain/ledger/difference-request.ts';
import { Place } from '../../src/domain/pushes/place.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { FencedOutError } from '../../src/errors/errors.ts';
import {
  assignToRequest,
  listPushesToSegment,
  listRangesOfRequest,
} from '../../src/store/ledger/diff-handovers.ts';
import { AS, pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import type { SlotRight } from '../../src/store/tasks/slots.ts';
import { Handovers, Partners, Places, PushedRows, Pushes, Tasks } from '../support/database/tables.ts';
import { WatchedStore } from '../support/database/watched-store.ts';
import { withProcessClock } from '../support/engine/clock.ts';
import { holdRows, makeTask } from '../support/engine/engine.ts';
import { setStagePaused } from '../support/engine/stage-pauses.ts';
import { changeTasks, listTasks } from '../support/engine/tasks.ts';
import { type Columns, changeRow, insertNumberedRow, insertRows } from '../support/rows/factory.ts';
import {
  type Claimed,
  claim,
  makeStagedPartner,
  openStages,
  type Stages,
  unclaim,
} from '../support/worlds/stages.ts';

const STAGE = 'income-diff';

/** The id that `handOver` gives to the task of the station with this index. */
const stationTaskIdOf = (pushId: string, index: number) => Number(pushId) * 10_000 + index;

describe('actors: messages from pushes to the comparison', () => {
  let stages: Stages;
  let store: Store;
  before(async () => {
    stages = await openStages();
    store = stages.store;
  });
  after(() => stages.close());

  let lastPush = 0;
  interface Handed {
    readonly partnerOrgId: string;
    readonly pushId: string;
  }
  /**
   * Creates a push with committed stations: one hand-over for each, with the given numbers of bills, written `waitedS`
   * seconds ago. Bill ids count from 1000, and each batch deduction is 1.00.
   */
  async function handOver(partnerOrgId: string, billCounts: readonly number[], waitedS = 0): Promise<Handed> {
    const acceptNo = ++lastPush;
    const pushId = await insertNumberedRow(store, Pushes, {
      partner_org_id: partnerOrgId,
      idempotency_key: `push-${acceptNo}`,
      trace_id: `trace-${acceptNo}`,
      accept_no: acceptNo,
      code: 'ACCEPTED',
      expires_at: '2099-01-01',
    });
    const handovers: Columns<typeof Handovers>[] = [];
    const rows: Columns<typeof Places>[] = [];
    for (const [index, billCount] of billCounts.entries()) {
      const first = rows.length + 1;
      for (let count = 0; count < billCount; count++)
        rows.push({
          push_id: pushId,
          row_no: rows.length + 1,
          place: Place.DIFF_PENDING,
          bill_id: rows.length + 1000,
        });
      handovers.push({
        station_task_id: stationTaskIdOf(pushId, index),
        partner_org_id: partnerOrgId,
        push_id: pushId,
        partner_station_no: `S${index}`,
        platform_station_id: index + 1,
        first_row_no: first,
        last_row_no: rows.length,
        bill_count: billCount,
        batch_deduction: '1.00',
      });
    }
    await insertRows(
      store,
      PushedRows,
      rows.map(({ push_id, row_no }) => ({
        push_id: push_id!,
        row_no: row_no!,
        receipt_index: row_no!,
        accepted: 1,
        content_hash: '0'.repeat(64),
      })),
    );
    await insertRows(store, Places, rows);
    await insertRows(store, Handovers, handovers);
    await store.change(
      sql`UPDATE ${Handovers} SET ${Handovers.createTime} = NOW(3) - INTERVAL ${waitedS} SECOND
           WHERE ${Handovers.pushId} = ${pushId}`,
    );
    return { partnerOrgId, pushId };
  }
  /** Adds the task of a station that is not written yet. */
  const addUnwrittenStation = ({ pushId, partnerOrgId }: Handed, columns: Columns<typeof Tasks> = {}) =>
    makeTask(store, `open-${pushId}-${Math.random()}`, {
      stage: 'bill-station',
      push_id: pushId,
      partner_org_id: partnerOrgId,
      ...columns,
    });
  const newPartner = async () => (await makeStagedPartner(store)).partnerOrgId;
  /** Creates the messages that are due, for all pushes of this push's partner. */
  const close = async ({ partnerOrgId }: Handed) => {
    const held = await claim(stages, STAGE, partnerOrgId);
    await closeSegments(store, held.right);
    await unclaim(store, held);
  };

  const messagesOf = ({ pushId }: Handed) =>
    listTasks<DifferenceRequest>(store, { pushId, stage: 'income-diff' });
  /** The number of bills in each message of the push. */
  const sizesOf = async (handed: Handed) =>
    (await messagesOf(handed)).map(({ taskData }) =>
      taskData.requestparams.stations
        .map((station) => station.bills.length)
        .reduce((sum, count) => sum + count, 0),
    );
  const countWaitingHandovers = async ({ pushId }: Handed) =>
    Number(
      (
        await store.one(
          sql`SELECT COUNT(*) ${AS.text('n')} FROM ${Handovers}
               WHERE ${Handovers.pushId} = ${pushId} AND ${Handovers.messageTaskId} = 0`,
        )
      ).n,
    );

  describe('grouping of stations', () => {
    // `bills` has the number of bills of each waiting station; `taken` is how many stations the first group gets.
    const table: [what: string, bills: readonly number[], taken: number][] = [
      ['nothing', [], 0],
      ['less than the limit', [12, 12], 2],
      ['exactly the limit', [200, 200, 100], 3],
      ['whole stations only: one that would go over it stays', [300, 199, 2], 2],
      ['a station above the limit in its own message', [501, 1], 1],
      ['one above the limit, behind others', [1, 501], 1],
    ];
    for (const [what, bills, taken] of table) {
      it(`STA-17 ${what}`, () => {
        expect(takeSegment(bills.map((billCount) => ({ billCount })))).to.have.length(taken);
      });
    }
  });

  it('STA-17 STA-16 the bills of a push are sent in messages of up to 500, as complete stations, in order and without omission', async () => {
    const handed = await handOver(
      await newPartner(),
      Array.from({ length: 90 }, () => 12),
    );
    await close(handed);
    // 41 stations make 492 bills; the 42nd would make it 504.
    expect(await sizesOf(handed)).to.deep.equal([492, 492, 96]);
    const stations = (await messagesOf(handed)).flatMap(({ taskData }) =>
      taskData.requestparams.stations.map((station) => station.partnerStationNo),
    );
    expect(stations).to.deep.equal(Array.from({ length: 90 }, (_, index) => `S${index}`));
    expect(await countWaitingHandovers(handed)).to.equal(0);
  });

  it('DIF-3 ENG-19 if the database’s clock is a month ahead, a message gets the time of the process', async () => {
    const handed = await handOver(await newPartner(), [1]);
    await withProcessClock(-31 * 86_400_000, async () => {
      const beforeMs = Date.now();
      await close(handed);
      const [message] = await messagesOf(handed);
      expect(Number(message!.taskData.startTime)).to.be.within(beforeMs, Date.now());
    });
  });

  it('DIF-1 DIF-3 a message has its own id, the trace and order number of its push, and its creation time', async () => {
    const handed = await handOver(await newPartner(), [2, 1]);
    await close(handed);
    const [message] = await messagesOf(handed);
    const { id, taskData: data } = message!;
    const { trace, acceptNo } = await store.one<{
      trace: string;
      acceptNo: string;
    }>(sql`SELECT ${Pushes.traceId.as('trace')}, ${pick(Pushes, 'acceptNo')} FROM ${Pushes}
         WHERE ${Pushes.pushId} = ${handed.pushId}`);
    expect(data.parentTraceId).to.equal(trace);
    expect(data.taskMainId).to.match(/^[1-9]\d{17,18}$/);
    expect(data.requestparams).to.include({ entry: 'PARTNER_BILLS', pushId: handed.pushId, acceptNo });
    const { nowMs } = await store.one(sql`SELECT UNIX_TIMESTAMP(NOW(3)) * 1000 ${AS.text('nowMs')}`);
    expect(Number(nowMs) - Number(data.startTime)).to.be.within(0, 10_000);
    expect(
      data.requestparams.stations.map(({ batchDeduction, bills }) => [batchDeduction, bills.length]),
    ).to.deep.equal([
      ['1.00', 2],
      ['1.00', 1],
    ]);
    const handovers = await store.many<{ messageTaskId: string }>(
      sql`SELECT DISTINCT ${pick(Handovers, 'messageTaskId')} FROM ${Handovers}
           WHERE ${Handovers.pushId} = ${handed.pushId}`,
    );
    expect(handovers).to.deep.equal([{ messageTaskId: id }]);
  });

  it('STA-12 STA-17 STA-16 a row that lost against a later push is in no message, even if it is between other rows of its station', async () => {
    const handed = await handOver(await newPartner(), [3]);
    await store.change(
      sql`UPDATE ${Places} SET ${Places.place} = ${Place.STALE}, ${Places.supersededByPushId} = 1
           WHERE ${Places.pushId} = ${handed.pushId} AND ${Places.rowNo} = 2`,
    );
    await close(handed);
    const [message] = await messagesOf(handed);
    expect(
      message!.taskData.requestparams.stations.map((station) =>
        station.bills.map((handedBill) => handedBill.rowNo),
      ),
    ).to.deep.equal([[1, 3]]);
  });

  it('STA-16 each hand-over is in one message only, and a message is written completely or not at all', async () => {
    const handed = await handOver(await newPartner(), [1, 1]);
    const [first, second] = [0, 1].map((index) => String(stationTaskIdOf(handed.pushId, index)));
    await assignToRequest(store, { stationTaskIds: [first!], fromTaskId: '0', toTaskId: '77' });
    const outcome = await store
      .transaction('test', (tx) =>
        assignToRequest(tx, { stationTaskIds: [first!, second!], fromTaskId: '0', toTaskId: '78' }),
      )
      .catch((error: Error) => error.name);
    expect(outcome).to.equal('RowCountError');
    const now = await store.many<{ messageTaskId: string }>(
      sql`SELECT ${pick(Handovers, 'messageTaskId')} FROM ${Handovers}
           WHERE ${Handovers.pushId} = ${handed.pushId} ORDER BY ${Handovers.stationTaskId}`,
    );
    expect(now.map((row) => row.messageTaskId)).to.deep.equal(['77', '0']);
  });

  it('STA-17 without bills there is no message', async () => {
    const handed = await handOver(await newPartner(), []);
    await close(handed);
    expect(await messagesOf(handed)).to.deep.equal([]);
  });

  it('STA-16 STA-17 stations that are compared in their own transaction do not wait, and are grouped by push and up to 500 bills', async () => {
    const partnerOrgId = await newPartner();
    const [large, small] = [
      await handOver(partnerOrgId, [300, 200, 1, 7]),
      await handOver(partnerOrgId, [2]),
    ];
    await addUnwrittenStation(large);
    const taskOf = ({ pushId }: Handed, index: number) => String(stationTaskIdOf(pushId, index));
    // The transaction has written all stations except that with 7 bills, which therefore still waits.
    const own = [...[0, 1, 2].map((index) => taskOf(large, index)), taskOf(small, 0)];
    const { othersWait } = await store.transaction('test', (tx) => closeOwnSegments(tx, partnerOrgId, own));
    expect([await sizesOf(large), await sizesOf(small), othersWait]).to.deep.equal([[500, 1], [2], true]);
  });

  it('STA-17 a waiting task of a later stage does not delay a group', async () => {
    const handed = await handOver(await newPartner(), [1]);
    await addUnwrittenStation(handed, { stage: 'account-shard' });
    await close(handed);
    expect(await sizesOf(handed)).to.deep.equal([1]);
  });

  it('STA-17 an incomplete group waits while a station of its push is in its first attempt; a full one does not', async () => {
    const handed = await handOver(
      await newPartner(),
      Array.from({ length: 50 }, () => 12),
    );
    const open = await addUnwrittenStation(handed);
    await close(handed);
    // 41 stations fill the first group. The other 9 have 108 bills.
    expect(await sizesOf(handed)).to.deep.equal([492]);
    expect(await countWaitingHandovers(handed)).to.equal(9);
    await changeTasks(store, { id: open }, { status: TaskStatus.SUCCESS });
    await close(handed);
    expect(await sizesOf(handed)).to.deep.equal([492, 108]);
  });

  for (const [what, bills] of [
    ['of exactly 500 bills', [250, 250]],
    ['of 500 stations with a bill each', Array.from({ length: 500 }, () => 1)],
    ['of one station with more than 500 bills', [501]],
  ] as const) {
    it(`STA-17 a group ${what} is full and does not wait`, async () => {
      const handed = await handOver(await newPartner(), bills);
      await addUnwrittenStation(handed);
      await close(handed);
      expect(await countWaitingHandovers(handed)).to.equal(0);
    });
  }

  const notFirst: [what: string, columns: Columns<typeof Tasks>][] = [
    ['has failed once', { status: TaskStatus.FAILED, retry_count: 1 }],
    ['failed and runs again', { status: TaskStatus.RUNNING, retry_count: 1 }],
    ['was rescued after a crash', { crash_count: 1 }],
    ['was stopped', { activation: Activation.STOPPED }],
    ['has failed permanently', { status: TaskStatus.FAILED, retry_count: 8 }],
    ['was cancelled', { status: TaskStatus.CANCELLED }],
  ];
  it(`STA-17 STA-18 a station that ${notFirst.map(([what]) => what).join(', ')} does not delay the others`, async () => {
    const handed = await handOver(await newPartner(), [1]);
    for (const [, columns] of notFirst) await addUnwrittenStation(handed, columns);
    await close(handed);
    expect(await sizesOf(handed)).to.deep.equal([1]);
  });

  for (const [status, name] of [
    [TaskStatus.PENDING, 'waits for its turn or for a lease'],
    [TaskStatus.RUNNING, 'runs'],
  ] as const) {
    it(`STA-17 a station that ${name} delays the others for ten seconds at most`, async () => {
      const partnerOrgId = await newPartner();
      const young = await handOver(partnerOrgId, [1], 9);
      await addUnwrittenStation(young, { status });
      await close(young);
      expect(await sizesOf(young)).to.deep.equal([]);
      await store.change(
        sql`UPDATE ${Handovers} SET ${Handovers.createTime} = NOW(3) - INTERVAL 10 SECOND
             WHERE ${Handovers.pushId} = ${young.pushId}`,
      );
      await close(young);
      expect(await sizesOf(young)).to.deep.equal([1]);
    });
  }

  it('STA-17 the ten seconds begin with the oldest hand-over', async () => {
    const handed = await handOver(await newPartner(), [1, 1]);
    await addUnwrittenStation(handed);
    await store.change(
      sql`UPDATE ${Handovers} SET ${Handovers.createTime} = NOW(3) - INTERVAL 11 SECOND
           WHERE ${Handovers.stationTaskId} = ${stationTaskIdOf(handed.pushId, 1)}`,
    );
    await close(handed);
    expect(await sizesOf(handed)).to.deep.equal([2]);
  });

  it('STA-17 ENG-19 if the database’s clock was ahead when a hand-over was written, it still waits for ten seconds at most', async () => {
    const handed = await handOver(await newPartner(), [1]);
    await addUnwrittenStation(handed);
    await store.change(
      sql`UPDATE ${Handovers} SET ${Handovers.createTime} = NOW(3) + INTERVAL 1 HOUR
           WHERE ${Handovers.pushId} = ${handed.pushId}`,
    );
    await close(handed);
    expect(await sizesOf(handed)).to.deep.equal([1]);
  });

  it('STA-17 if the last station commits between the two reads, it still counts as open and joins the others', async () => {
    const handed = await handOver(await newPartner(), [1, 1]);
    const last = stationTaskIdOf(handed.pushId, 1);
    const lastTask = await addUnwrittenStation(handed, { status: TaskStatus.RUNNING });
    // Other transactions cannot see the hand-over of a station before its commit.
    // The test imitates this by assigning the hand-over to an invented message 1.
    const show = (seen: boolean) =>
      store.change(
        sql`UPDATE ${Handovers} SET ${Handovers.messageTaskId} = ${seen ? 0 : 1}
             WHERE ${Handovers.stationTaskId} = ${last}`,
      );
    await show(false);
    const held = await claim(stages, STAGE, handed.partnerOrgId);
    const watched = new WatchedStore((await stages.testStore.openAnother()).orm);
    // `closeSegments` reads the unwritten stations and the hand-overs. The station commits just before the second read.
    let reads = 0;
    watched.before = async (statement) => {
      if (
        !new RegExp(`FROM (income_diff_handover|${Tasks.text}) .*(SKIP LOCKED|'bill-station')`).test(
          statement,
        )
      )
        return;
      reads += 1;
      if (reads !== 2) return;
      await show(true);
      await changeTasks(store, { id: lastTask }, { status: TaskStatus.SUCCESS });
    };
    await closeSegments(watched, held.right);
    expect(reads).to.be.at.least(2);
    expect(await sizesOf(handed), 'not without the last one').to.deep.equal([]);
    await unclaim(store, held);
    await close(handed);
    expect(await sizesOf(handed)).to.deep.equal([2]);
  });

  it('STA-17 a station of another push does not delay the group, and two pushes never share a message', async () => {
    const partnerOrgId = await newPartner();
    const first = await handOver(partnerOrgId, [1, 1]);
    const second = await handOver(partnerOrgId, [1]);
    await addUnwrittenStation(second);
    await close(first);
    expect([await sizesOf(first), await sizesOf(second)]).to.deep.equal([[2], []]);
  });

  it('STA-16 STA-17 several workers at the same time put each station into exactly one message', async () => {
    const partnerOrgId = await newPartner();
    const handed = await Promise.all(
      [1, 2].map(() =>
        handOver(
          partnerOrgId,
          Array.from({ length: 120 }, () => 11),
        ),
      ),
    );
    const held = await Promise.all([1, 2, 3, 4].map((slotNo) => claim(stages, STAGE, partnerOrgId, slotNo)));
    const stores = [store, ...(await Promise.all([1, 2, 3].map(() => stages.testStore.openAnother())))];
    await Promise.all(held.map(({ right }, index) => closeSegments(stores[index]!, right)));
    for (const one of handed) {
      const messages = await messagesOf(one);
      const stations = messages.flatMap(({ taskData }) => taskData.requestparams.stations);
      const taskIds = stations.map((station) => station.stationTaskId);
      expect(new Set(taskIds).size).to.equal(120);
      expect(taskIds).to.have.length(120);
      for (const { id, taskData: data } of messages) {
        const named = data.requestparams.stations.map((station) => station.stationTaskId);
        const assigned = await store.many(
          sql`SELECT ${Handovers.stationTaskId.as('id')} FROM ${Handovers} WHERE ${Handovers.messageTaskId} = ${id}`,
        );
        expect(assigned.map((row) => row.id)).to.have.members(named);
      }
      expect(Math.max(...(await sizesOf(one)))).to.be.at.most(500);
    }
    await Promise.all(held.map((one) => unclaim(store, one)));
  });

  it('STA-17 a station that another worker is processing is skipped without waiting', async () => {
    const handed = await handOver(await newPartner(), [3, 2, 1]);
    const other = await stages.testStore.openAnother();
    const held = await holdRows(
      other,
      sql`SELECT ${Handovers.stationTaskId} FROM ${Handovers}
           WHERE ${Handovers.stationTaskId} = ${stationTaskIdOf(handed.pushId, 1)} FOR UPDATE`,
    );
    await close(handed);
    // 3 + 1 bills, without the locked second station.
    expect(await sizesOf(handed)).to.deep.equal([4]);
    await held.release();
    await close(handed);
    expect(await sizesOf(handed)).to.deep.equal([4, 2]);
  });

  it('STA-17 ENG-9 a worker that has lost its slot creates no message', async () => {
    const handed = await handOver(await newPartner(), [1]);
    const held: Claimed = await claim(stages, STAGE, handed.partnerOrgId);
    const lost: SlotRight = { ...held.right, fence: String(BigInt(held.right.fence) - 1n) };
    const outcome = await closeSegments(store, lost).catch((error: Error) => error);
    expect(outcome).to.be.instanceOf(FencedOutError);
    expect(await countWaitingHandovers(handed)).to.equal(1);
    await unclaim(store, held);
  });

  for (const [what, setPaused] of [
    ['the stage', (_partnerOrgId: string, paused: boolean) => setStagePaused(store, STAGE, paused, 'test')],
    [
      'the partner',
      (partnerOrgId: string, paused: boolean) =>
        changeRow(store, Partners, { partner_org_id: partnerOrgId }, { paused: Number(paused) }),
    ],
  ] as const)
    it(`ENG-14 STA-17 while ${what} is paused, a turn creates no message; after the pause it does`, async () => {
      const handed = await handOver(await newPartner(), [400, 400]);
      await setPaused(handed.partnerOrgId, true);
      try {
        expect(await stages.turn(STAGE, handed.partnerOrgId)).to.equal('IDLE');
      } finally {
        await setPaused(handed.partnerOrgId, false);
      }
      expect(await sizesOf(handed)).to.deep.equal([]);
      await close(handed);
      expect(await sizesOf(handed)).to.deep.equal([400, 400]);
    });

  it('STA-17 a turn first creates the messages and then processes them', async () => {
    const handed = await handOver(await newPartner(), [1]);
    await stages.turn(STAGE, handed.partnerOrgId);
    const [message] = await messagesOf(handed);
    expect(message, 'claimed in the same turn').to.not.include({ status: TaskStatus.PENDING });
  });

  it('STA-11 STA-12 STA-13 STA-16 DIF-1 DIF-10 each station of a message has its own deduction and bills, with versions only if the partner sends them', async () => {
    for (const versioned of [0, 1]) {
      const handed = await handOver((await makeStagedPartner(store, { versioned })).partnerOrgId, [1, 1]);
      await changeRow(store, PushedRows, { push_id: handed.pushId, row_no: 2 }, { data_version: 7 });
      await changeRow(
        store,
        Handovers,
        { push_id: handed.pushId, first_row_no: 2 },
        { batch_deduction: null },
      );
      await close(handed);
      const [message] = await messagesOf(handed);
      expect(
        message!.taskData.requestparams.stations.map((one) => [one.batchDeduction, one.bills]),
      ).to.deep.equal([
        ['1.00', [{ billId: '1000', rowNo: 1, dataVersion: '0' }]],
        [null, [{ billId: '1001', rowNo: 2, dataVersion: versioned ? '7' : '0' }]],
      ]);
    }
  });

  it('STA-16 STA-17 a station that is in a message is not passed on again, and only open stations of the same partner count as waiting', async () => {
    // A waiting station of another partner.
    await handOver(await newPartner(), [1]);
    const partnerOrgId = await newPartner();
    const pushIds = [(await handOver(partnerOrgId, [2])).pushId, (await handOver(partnerOrgId, [1])).pushId];
    expect(await listPushesToSegment(store, partnerOrgId)).to.deep.equal(pushIds);
    const own = pushIds.map((pushId) => String(stationTaskIdOf(pushId, 0)));
    const closeOwn = () => store.transaction('test', (tx) => closeOwnSegments(tx, partnerOrgId, own));
    // `next` has the task ids of the new messages, one for each push.
    const { next } = await closeOwn();
    expect(next).to.have.length(2);
    expect(await listRangesOfRequest(store, { id: next[0]!, partnerOrgId })).to.deep.equal([
      { pushId: pushIds[0], firstRowNo: 1, lastRowNo: 2 },
    ]);
    expect(await closeOwn()).to.deep.equal({ next: [], othersWait: false });
  });

  it('STA-17 a group of 499 bills waits, and does not delay a later push', async () => {
    const partnerOrgId = await newPartner();
    const [waiting, later] = [await handOver(partnerOrgId, [499]), await handOver(partnerOrgId, [1])];
    await addUnwrittenStation(waiting);
    await close(waiting);
    expect([await sizesOf(waiting), await sizesOf(later)]).to.deep.equal([[], [1]]);
  });
});
