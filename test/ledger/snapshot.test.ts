/**
 * The snapshot stage: it copies a station's differences into its snapshots. A station has a single snapshot task. Each
 * new request renews this task, and raises its generation.
 *
 * Each test has its own partner with one or more stations (a "world"). By default, `bill()` has a rent of 120.00, a
 * pre-rent of 100.00 and a deduction of 10.00. A snapshot that a test creates has amounts of 0 until it is refreshed.
 *
 * `turn` lets the real engine run all due tasks. `claim` and `workDirectly` run one transaction of the stage without
 * the engine, so that a test can watch its statements or catch its error.
 */
import { mock } from 'node:test';
import { expect } from 'chai';
import { createSnapshots } from '../../src/actions/ledger/create-snapshots.ts';
import { planSnapshotRequests, submitSnapshotRequests } from '../../src/actions/ledger/request-snapshots.ts';
import { snapshotTaskCode } from '../../src/domain/tasks/task-codes.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { cancelTask, resumeTask } from '../../src/engine/steer-task.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { TaskFailure } from '../../src/errors/errors.ts';
import { BillSnapshot, IncomeDifference } from '../../src/store/entities/difference.ts';
import { countMissingSnapshots } from '../../src/store/ledger/missing-snapshots.ts';
import { resetRetriesIfRenewed } from '../../src/store/ledger/snapshot-requests.ts';
import { insertMissingSnapshots, refreshExistingSnapshots } from '../../src/store/ledger/snapshots.ts';
import { alias, pick, row, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { listAccountOutcomes } from '../../src/store/tasks/task-lists.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import { checkPlaces } from '../support/checks/recompute-places.ts';
import { countLockedGuards } from '../support/database/locked-guards.ts';
import { Differences, Places, type PushedRows, Slots, Snapshots, Tasks } from '../support/database/tables.ts';
import { dueInMs, readTask } from '../support/engine/engine.ts';
import { changeTasks, getTask, inFirstRun, listTasks, type TaskChanges } from '../support/engine/tasks.ts';
import { acceptWrites, refuseWrites, UNKNOWN_REFUSAL } from '../support/faults/refused-writes.ts';
import { whileTurnWaits as whileWaiting } from '../support/faults/while-waiting.ts';
import {
  type Columns,
  makeDifference,
  makePartner,
  makePlatformAccount,
  makeSnapshot,
} from '../support/rows/factory.ts';
import { spreadIds } from '../support/rows/payment-factory.ts';
import {
  type AcceptedPush,
  bill,
  claim,
  endClaimed,
  makeWorld,
  openStages,
  placesByRow,
  pushBills,
  type Stages,
  unclaim,
  type World,
  workDirectly,
} from '../support/worlds/stages.ts';

const differences = alias(IncomeDifference, 'd');
const snapshots = alias(BillSnapshot, 's');

const STAGE = 'bill-snapshot';

/** A condition for the trigger of `refuseWrites`: the written row's snapshot task is in its first attempt. */
const IN_FIRST_RUN = inFirstRun(sql`NEW.${Places.snapshotTaskId}`);

describe('actors: snapshot', () => {
  let stages: Stages;
  let store: Store;
  before(async () => {
    stages = await openStages({ lockWaitTimeoutS: 30 });
    store = stages.store;
    // Gives each table its own range of ids, so that mixed-up ids are noticed.
    await spreadIds(store);
  });
  after(() => stages.close());

  interface SnapshotWorld extends World {
    readonly platformStationId: string;
    /** The code of the station's snapshot task. */
    readonly code: string;
  }
  /** A station with snapshots of these months. */
  async function makeSnapshotWorld(months: readonly string[] = []): Promise<SnapshotWorld> {
    const world = await makeWorld(store);
    const { partnerOrgId } = world;
    const platformStationId = world.stations[0]!.platformStationId!;
    for (const month of months) await makeSnapshot(store, { partnerOrgId, platformStationId, month });
    return { ...world, platformStationId, code: snapshotTaskCode(partnerOrgId, platformStationId) };
  }
  const push = (world: World, bills: readonly Columns<typeof PushedRows>[]) => pushBills(store, world, bills);
  /** Pushes the bills and refreshes their account, so that the snapshot task is due. */
  async function pushAndRefresh(
    world: World,
    bills: readonly Columns<typeof PushedRows>[],
  ): Promise<AcceptedPush> {
    const made = await push(world, bills);
    await stages.turnsUpTo('account-shard', world.partnerOrgId);
    return made;
  }
  const turn = (world: SnapshotWorld) => stages.turn(STAGE, world.partnerOrgId);
  async function requestSnapshotsIn(
    tx: Transaction,
    { partnerOrgId, platformStationId }: SnapshotWorld,
    months: readonly string[],
  ) {
    const request = { partnerOrgId, platformStationId, months, source: 'TEST' };
    return submitSnapshotRequests(tx, await planSnapshotRequests(tx, [request]));
  }
  const requestSnapshots = (world: SnapshotWorld, months: readonly string[]) =>
    store.transaction('test', (tx) => requestSnapshotsIn(tx, world, months));
  /** Takes a turn, and runs `act` after the task was claimed, while it waits for the station's guard. */
  const whileTurnWaits = (world: SnapshotWorld, act: (tx: Transaction) => Promise<unknown>) =>
    whileWaiting(stages, world.platformStationId, () => turn(world), act);
  const taskOf = async (world: SnapshotWorld) => {
    const task = await readTask(store, world.code);
    return { ...task, months: (task.taskData as { months: string[] }).months };
  };
  const changeTask = async (world: SnapshotWorld, changes: TaskChanges) =>
    expect(await changeTasks(store, { taskCode: world.code }, changes)).to.equal(1);
  interface Snapshot {
    readonly month: string;
    readonly rent: string;
    readonly version: number;
    readonly generation: number;
    readonly taskId: string;
    readonly acceptNo: string;
    readonly made: string | null;
  }
  const snapshotsOf = (world: SnapshotWorld) =>
    store.many<Snapshot>(
      sql`SELECT ${Snapshots.billYearMonth.as('month')}, ${Snapshots.partnerRent.as('rent')},
                 ${Snapshots.financialVersion.as('version')}, ${Snapshots.requestGeneration.as('generation')},
                 ${pick(Snapshots, 'taskId', 'acceptNo')}, ${Snapshots.snapshotTime.as('made')}
            FROM ${Snapshots}
           WHERE ${Snapshots.partnerOrgId} = ${world.partnerOrgId} ORDER BY ${Snapshots.billYearMonth}`,
    );

  describe('requesting a snapshot', () => {
    it('SNP-1 there is one task for each station, with generation 1 and due now; a repeated request reuses it', async () => {
      const world = await makeSnapshotWorld();
      const [first] = await requestSnapshots(world, ['2026-02', '2026-01', '2026-02']);
      const task = await taskOf(world);
      expect(first).to.include({ taskId: task.id, generation: 1 });
      expect(task).to.include({ status: TaskStatus.PENDING, requestGeneration: 1, retryCount: 0 });
      expect(task.months).to.deep.equal(['2026-01', '2026-02']);
      expect(await dueInMs(store, world.code)).to.be.at.most(0);
      const [second] = await requestSnapshots(world, ['2026-03']);
      expect(second).to.include({ taskId: task.id, generation: 2 });
    });

    // January is requested, the task is put into `state`, and February is requested. `after` and `months` are expected.
    const states: [what: string, state: TaskChanges, after: object, months: string[]][] = [
      [
        'waits',
        { status: TaskStatus.PENDING },
        { status: TaskStatus.PENDING, retryCount: 0 },
        ['2026-01', '2026-02'],
      ],
      [
        'has failed, and waits for its next try',
        {
          status: TaskStatus.FAILED,
          retryCount: 3,
          crashCount: 1,
          errorCode: 'X',
          errorMessage: 'x',
          nextExecuteTime: '2090-01-01',
        },
        { status: TaskStatus.PENDING, retryCount: 0, crashCount: 0, errorCode: null, errorMessage: null },
        ['2026-01', '2026-02'],
      ],
      [
        'has failed permanently',
        { status: TaskStatus.FAILED, retryCount: 8, errorCode: 'X', nextExecuteTime: '2090-01-01' },
        { status: TaskStatus.PENDING, retryCount: 0, errorCode: null },
        ['2026-01', '2026-02'],
      ],
      [
        'has succeeded: the new months alone',
        { status: TaskStatus.SUCCESS, finalResult: 'FULL_SUCCESS', nextExecuteTime: '2090-01-01' },
        { status: TaskStatus.PENDING, retryCount: 0 },
        ['2026-02'],
      ],
      [
        'runs: it is left running',
        { status: TaskStatus.RUNNING, retryCount: 2 },
        { status: TaskStatus.RUNNING, retryCount: 2 },
        ['2026-01', '2026-02'],
      ],
    ];
    for (const [what, state, after, months] of states) {
      it(`SNP-1 SNP-2 a new request increases the generation of a task that ${what}`, async () => {
        const world = await makeSnapshotWorld();
        await requestSnapshots(world, ['2026-01']);
        await changeTask(world, state);
        await requestSnapshots(world, ['2026-02']);
        const task = await taskOf(world);
        expect(task).to.include({ requestGeneration: 2, ...after });
        expect(task.months).to.deep.equal(months);
        if (task.status === TaskStatus.PENDING) expect(await dueInMs(store, world.code)).to.be.at.most(0);
      });
    }

    it('SNP-1 a request fails if the task was cancelled, and leaves the task unchanged until it is resumed', async () => {
      const world = await makeSnapshotWorld();
      await requestSnapshots(world, ['2026-01']);
      await cancelTask(stages.engine, { taskCode: world.code, actor: 'test', reason: 'not needed' });
      const code = await requestSnapshots(world, ['2026-02']).then(
        () => 'asked',
        (error: { code: string }) => error.code,
      );
      expect(code).to.equal('SNAPSHOT_TASK_CANCELLED');
      expect(await taskOf(world)).to.include({ status: TaskStatus.CANCELLED, requestGeneration: 1 });
      await resumeTask(stages.engine, { taskCode: world.code, actor: 'test' });
      await requestSnapshots(world, ['2026-03']);
      expect(await taskOf(world)).to.deep.include({
        status: TaskStatus.PENDING,
        months: ['2026-01', '2026-03'],
      });
    });

    it('SNP-1 a request for more than 240 months fails and leaves the task unchanged', async () => {
      const world = await makeSnapshotWorld();
      const months = Array.from({ length: 240 }, (_, index) =>
        new Date(Date.UTC(2000, index)).toISOString().slice(0, 7),
      );
      await requestSnapshots(world, months);
      expect(
        await requestSnapshots(world, ['2026-01']).catch((error: { code: string }) => error.code),
      ).to.equal('SNAPSHOT_CAPACITY');
      const task = await taskOf(world);
      expect(task.requestGeneration).to.equal(1);
      expect(task.months).to.have.length(240);
      await requestSnapshots(world, [months[0]!]);
      expect(
        (await taskOf(world)).requestGeneration,
        'a month that the task has is not counted twice',
      ).to.equal(2);
    });
  });

  describe('running a snapshot task', () => {
    it('SNP-2 a request that arrives during a run is processed by another run', async () => {
      const world = await makeSnapshotWorld(['2026-01', '2026-02']);
      const made = await pushAndRefresh(world, [bill('2026-01'), bill('2026-02')]);
      // Takes February out of the task, so that only the new request can refresh it.
      await changeTasks(
        store,
        { taskCode: world.code },
        { taskData: sql`JSON_SET(${Tasks.taskData}, '$.months', JSON_ARRAY('2026-01'))` },
      );
      await whileTurnWaits(world, (tx) => requestSnapshotsIn(tx, world, ['2026-02']));
      expect(await taskOf(world)).to.include({
        status: TaskStatus.SUCCESS,
        requestGeneration: 2,
        runningAttempt: 2,
      });
      expect((await snapshotsOf(world)).map(({ rent, generation }) => [rent, generation])).to.deep.equal([
        ['120.00', 2],
        ['120.00', 2],
      ]);
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['CURRENT', 'CURRENT']);
    });

    it('SNP-2 without a new request during the run, there is no second run', async () => {
      const world = await makeSnapshotWorld(['2026-01']);
      await pushAndRefresh(world, [bill('2026-01')]);
      await whileTurnWaits(world, async () => {});
      expect(await taskOf(world)).to.include({
        status: TaskStatus.SUCCESS,
        requestGeneration: 1,
        runningAttempt: 1,
      });
    });

    it('SNP-2 a run completes only the rows of the generation that it claimed; rows of a newer request wait for the next run', async () => {
      const world = await makeSnapshotWorld(['2026-01']);
      const first = await pushAndRefresh(world, [bill('2026-01', { rent: '1.00' })]);
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      const second = await pushAndRefresh(world, [bill('2026-01', { rent: '2.00' })]);
      await workDirectly(store, stages.handlerOf(STAGE), claimed);
      expect(await placesByRow(store, first.pushId)).to.deep.equal(['SUPERSEDED']);
      expect(await placesByRow(store, second.pushId)).to.deep.equal(['SNAPSHOT_PENDING']);
      expect(await taskOf(world)).to.include({ status: TaskStatus.RUNNING, requestGeneration: 2 });
      await unclaim(store, claimed);
      await turn(world);
      expect(await placesByRow(store, second.pushId)).to.deep.equal(['CURRENT']);
    });

    // The task has eight attempts, so the last one follows seven failures.
    for (const [what, retryCount] of [
      ['breaks', 0],
      ['breaks at its last try', 7],
    ] as const) {
      it(`SNP-2 if a run ${what} after a new request, this request is processed later with all its attempts`, async () => {
        const world = await makeSnapshotWorld(['2026-01']);
        const made = await pushAndRefresh(world, [bill('2026-01')]);
        await changeTask(world, { retryCount });
        await whileTurnWaits(world, async (tx) => {
          await requestSnapshotsIn(tx, world, ['2026-01']);
          // The first run fails when it moves the pushed row; the second succeeds.
          await refuseWrites(store, Places, { ...UNKNOWN_REFUSAL, when: IN_FIRST_RUN });
        }).finally(() => acceptWrites(store));
        expect(await taskOf(world)).to.include({
          status: TaskStatus.SUCCESS,
          requestGeneration: 2,
          runningAttempt: 2,
          retryCount: 0,
        });
        expect(await placesByRow(store, made.pushId)).to.deep.equal(['CURRENT']);
      });
    }

    it('SNP-2 a permanent failure after a new request does not discard this request', async () => {
      const world = await makeSnapshotWorld(['2026-01']);
      const made = await pushAndRefresh(world, [bill('2026-01')]);
      await changeTask(world, { retryCount: 7 });
      const work = mock.method(stages.handlerOf(STAGE), 'work');
      work.mock.mockImplementationOnce(async () => {
        await requestSnapshots(world, ['2026-01']);
        throw new TaskFailure('NO_ACCOUNT', { platformStationId: '1' }, { retryable: false });
      });
      await turn(world).finally(() => work.mock.restore());
      expect(await taskOf(world)).to.include({
        status: TaskStatus.SUCCESS,
        runningAttempt: 2,
        retryCount: 0,
      });
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['CURRENT']);
    });

    it('SNP-2 ENG-11 a third crash after a new request does not discard this request', async () => {
      const world = await makeSnapshotWorld(['2026-01']);
      const made = await pushAndRefresh(world, [bill('2026-01')]);
      await changeTask(world, { crashCount: 2 });
      await claim(stages, STAGE, world.partnerOrgId);
      await requestSnapshots(world, ['2026-01']);
      // The worker crashes: its slot expires, and the next worker returns its tasks.
      await store.change(
        sql`UPDATE ${Slots} SET ${Slots.leaseEnd} = SYSDATE(3)
             WHERE ${Slots.stage} = ${STAGE} AND ${Slots.partnerOrgId} = ${world.partnerOrgId} AND ${Slots.slotNo} = 1`,
      );
      await turn(world);
      expect(await taskOf(world)).to.include({
        status: TaskStatus.SUCCESS,
        requestGeneration: 2,
        errorCode: null,
      });
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['CURRENT']);
    });

    it('SNP-2 ENG-13 a run that fails without a new request is an ordinary failure', async () => {
      const world = await makeSnapshotWorld(['2026-01']);
      const made = await pushAndRefresh(world, [bill('2026-01')]);
      await refuseWrites(store, Places, UNKNOWN_REFUSAL);
      try {
        await turn(world);
      } finally {
        await acceptWrites(store);
      }
      expect(await taskOf(world)).to.include({
        status: TaskStatus.FAILED,
        requestGeneration: 1,
        retryCount: 1,
      });
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['SNAPSHOT_PENDING']);
    });

    it('SNP-3 a refresh updates existing snapshots and creates none; a month without a snapshot ends as NO_SNAPSHOT', async () => {
      const world = await makeSnapshotWorld(['2026-02']);
      const made = await pushAndRefresh(world, [bill('2026-01'), bill('2026-02')]);
      await turn(world);
      expect((await snapshotsOf(world)).map((row) => row.month)).to.deep.equal(['2026-02']);
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['NO_SNAPSHOT', 'CURRENT']);
      expect(
        (await checkPlaces(store)).filter((fault) => fault.startsWith(`push ${made.pushId} `)),
      ).to.deep.equal([]);
    });

    it('SNP-1 SNP-3 a creation between two refreshes of the station creates exactly its own months', async () => {
      const world = await makeSnapshotWorld();
      await pushAndRefresh(world, [bill('2026-01'), bill('2026-02'), bill('2026-03')]);
      await createSnapshots(store, { partnerOrgId: world.partnerOrgId, months: ['2026-02'], source: 'TEST' });
      await requestSnapshots(world, ['2026-03']);
      await turn(world);
      expect((await snapshotsOf(world)).map(({ month, rent }) => [month, rent])).to.deep.equal([
        ['2026-02', '120.00'],
      ]);
    });

    it('DEC-9 SNP-3 SNP-4 each amount and id of a snapshot comes from its own column of the difference', async () => {
      const world = await makeSnapshotWorld(['2026-01']);
      await pushAndRefresh(world, [bill('2026-01')]);
      // All values differ, so that two exchanged columns cannot give the same snapshot.
      await store.change(
        sql`UPDATE ${Differences}
               SET ${Differences.partnerRent} = 1, ${Differences.platformRent} = 2,
                   ${Differences.partnerDeduction} = 3, ${Differences.partnerFreeze} = 4,
                   ${Differences.paidAmount} = 5,
                   ${Differences.currentPayable} = 6, ${Differences.id} = 9001,
                   ${Differences.platformBillId} = 9002, ${Differences.platformAccountId} = 9003,
                   ${Differences.paymentStatus} = 'PARTIALLY_PAID', ${Differences.preRentCheckResult} = 'FAIL',
                   ${Differences.financialVersion} = 7, ${Differences.partnerQueryStatus} = 'UNQUALIFIED'
             WHERE ${Differences.partnerOrgId} = ${world.partnerOrgId}`,
      );
      await turn(world);
      const snapshot = await store.one(
        sql`SELECT ${Snapshots.partnerRent} theirs, ${Snapshots.platformRent} ours,
                   ${Snapshots.deductionAmount} deduction, ${Snapshots.freezeAmount} frozen,
                   ${Snapshots.paidAmount} paid, ${Snapshots.currentPayable} payable, ${Snapshots.diffId} diff,
                   ${Snapshots.platformBillId} ourBill,
                   ${Snapshots.canonicalAccountId} account, ${Snapshots.paymentStatus} status,
                   ${Snapshots.partnerQueryStatus} verification, ${Snapshots.preRentCheckResult} preRent,
                   ${Snapshots.financialVersion} version
              FROM ${Snapshots} WHERE ${Snapshots.partnerOrgId} = ${world.partnerOrgId}`,
      );
      expect(snapshot).to.deep.equal({
        theirs: '1.00',
        ours: '2.00',
        deduction: '3.00',
        frozen: '4.00',
        paid: '5.00',
        payable: '6.00',
        diff: '9001',
        ourBill: '9002',
        account: '9003',
        preRent: 'FAIL',
        version: 7,
        status: 'PARTIALLY_PAID',
        // The verdict comes from the bill, not from the difference.
        verification: 'NOT_VERIFIED',
      });
    });

    it('SNP-4 DEC-9 a snapshot contains the values of the difference and its bill, and the task, generation and version that wrote it', async () => {
      const world = await makeSnapshotWorld(['2026-01']);
      const made = await pushAndRefresh(world, [bill('2026-01', { rent: '77.00', freeze_amount: '3.00' })]);
      await requestSnapshots(world, ['2026-01']);
      await turn(world);
      const [row] = await snapshotsOf(world);
      const task = await taskOf(world);
      expect(row).to.include({
        rent: '77.00',
        taskId: task.id,
        generation: 2,
        version: 1,
        acceptNo: made.acceptNo,
      });
      expect(row!.made).to.be.a('string');
      // `diff`, `bill` and `account` are 1 if the snapshot has the same id as the difference.
      const detail = await store.one(
        sql`SELECT ${snapshots.diffId} = ${differences.id} diff,
                   ${snapshots.partnerBillId} = ${differences.partnerBillId} bill,
                   ${snapshots.canonicalAccountId} = ${differences.partnerAccountId} account,
                   ${snapshots.deductionAmount} deduction, ${snapshots.freezeAmount} freeze,
                   ${snapshots.paymentStatus} status,
                   ${snapshots.partnerQueryStatus} verification,
                   ${snapshots.preRentCheckResult} preRent
              FROM ${snapshots}
              JOIN ${differences} ON ${differences.partnerOrgId} = ${snapshots.partnerOrgId}
             WHERE ${snapshots.partnerOrgId} = ${world.partnerOrgId}`,
      );
      expect({ ...detail, diff: undefined, bill: undefined, account: undefined }).to.deep.include({
        deduction: '10.00',
        freeze: '3.00',
        status: 'NOT_VERIFIED',
        verification: 'NOT_VERIFIED',
        preRent: 'PASS',
      });
      const { diff, bill: billFits, account } = detail as Record<string, unknown>;
      // The canonical account is our own, or else the partner's. This station has only the partner's.
      expect([diff, billFits, account].map(Number)).to.deep.equal([1, 1, 1]);
    });

    // The financial version of a difference grows when its figures or its verification change. Here it is 1.
    for (const [what, version, taken] of [
      ['lower', 0, true],
      ['equal', 1, true],
      ['higher', 2, false],
    ] as const) {
      it(`SNP-4 a snapshot whose financial version is ${what} ${taken ? 'takes' : 'does not take'} the values of the difference`, async () => {
        const world = await makeSnapshotWorld(['2026-01']);
        await pushAndRefresh(world, [bill('2026-01', { rent: '77.00' })]);
        await store.change(
          sql`UPDATE ${Snapshots} SET ${Snapshots.financialVersion} = ${version}
               WHERE ${Snapshots.partnerOrgId} = ${world.partnerOrgId}`,
        );
        await turn(world);
        const [row] = await snapshotsOf(world);
        expect([row!.rent, row!.version]).to.deep.equal(taken ? ['77.00', 1] : ['0.00', 2]);
      });
    }

    it('SNP-4 a pushed row whose bill was replaced by a later push is SUPERSEDED by that push', async () => {
      const world = await makeSnapshotWorld(['2026-01', '2026-02']);
      const first = await pushAndRefresh(world, [bill('2026-01'), bill('2026-02')]);
      const second = await push(world, [bill('2026-01')]);
      await stages.turn('bill-station', world.partnerOrgId);
      await turn(world);
      expect(await placesByRow(store, first.pushId)).to.deep.equal(['SUPERSEDED', 'CURRENT']);
      const { by } = await store.one(
        row<{ by: string }>(
          sql`SELECT ${Places.supersededByPushId} \`by\` FROM ${Places}
               WHERE ${Places.pushId} = ${first.pushId} AND ${Places.rowNo} = 1`,
        ),
      );
      expect(by).to.equal(second.pushId);
    });

    it('SNP-4 ENG-16 the guard is locked before the data is read, so the snapshot contains the latest write', async () => {
      const world = await makeSnapshotWorld(['2026-01']);
      await pushAndRefresh(world, [bill('2026-01')]);
      await whileTurnWaits(world, (tx) =>
        tx.change(
          sql`UPDATE ${Differences} SET ${Differences.partnerRent} = 99.00, ${Differences.financialVersion} = 5
               WHERE ${Differences.partnerOrgId} = ${world.partnerOrgId}`,
        ),
      );
      expect((await snapshotsOf(world))[0]).to.include({ rent: '99.00', version: 5 });
    });

    it('SNP-4 ENG-15 ENG-16 ENG-17 the tasks of one batch lock all their guards first', async () => {
      const world = await makeWorld(store, { stations: 2 });
      await pushAndRefresh(world, [bill('2026-01')]);
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      const { statements } = await workDirectly(store, stages.handlerOf(STAGE), claimed, {
        beforeCommit: async () => {
          expect(await countLockedGuards(store, world)).to.equal(2);
        },
      });
      expect(statements[0]).to.match(/^INSERT INTO station_guard/);
      await endClaimed(store, claimed);
    });
  });

  describe('renewed tasks', () => {
    it('SNP-1 SNP-2 ENG-7 a new request clears the history of a waiting task; a running task keeps its error', async () => {
      const world = await makeSnapshotWorld();
      await requestSnapshots(world, ['2026-01']);
      const history = { claimsWithoutProgress: 4, errorCode: 'X', errorMessage: 'x' };
      for (const [status, expected] of [
        [TaskStatus.FAILED, { claimsWithoutProgress: 0 }],
        [TaskStatus.RUNNING, history],
      ] as const) {
        await changeTask(world, { ...history, status, crashCount: 2, outageSince: '2026-01-01' });
        stages.wake.woken.length = 0;
        await requestSnapshots(world, ['2026-01']);
        expect(await getTask(store, { taskCode: world.code })).to.include({
          ...expected,
          crashCount: 0,
          outageSince: null,
        });
        expect(stages.wake.woken).to.include(`${STAGE}/${world.partnerOrgId}`);
      }
    });

    it('SNP-1 SNP-4 ACC-9 ACC-13 ENG-20 one transaction for all stages stores the renewed task, the snapshot and the result of the account', async () => {
      const world = await makeSnapshotWorld(['2026-02']);
      const { partnerOrgId } = world;
      const engine = { ...stages.engine, limits: { ...stages.engine.limits, combineStages: true } };
      const slot = { stage: 'bill-station', partnerOrgId, slotNo: 1 } as const;
      for (const bills of [[bill('2026-01'), bill('2026-02')], [bill('2026-02', { rent: '7.00' })]]) {
        const { pushId } = await push(world, bills);
        await takeTurn(engine, stages.handlerOf(slot.stage), slot, { contended: false });
        const { id } = await getTask(store, { pushId, stage: 'account-shard' });
        expect((await listAccountOutcomes(store, id, 1))[0]).to.include({
          outcome: 'REFRESHED',
          runningAttempt: 1,
          scopeCount: bills.length,
        });
      }
      expect(await taskOf(world)).to.deep.include({
        status: TaskStatus.SUCCESS,
        requestGeneration: 2,
        months: ['2026-02'],
      });
      expect((await snapshotsOf(world))[0]).to.include({ rent: '7.00', generation: 2, version: 2 });
    });

    // One statement renews up to 200 tasks.
    it('SNP-1 each of 201 tasks that are requested again together gets its own data', async () => {
      const { partnerOrgId } = await makeSnapshotWorld();
      const stations = Array.from({ length: 201 }, (_, index) => String(index + 1));
      for (const month of ['2026-01', '2026-02']) {
        const requests = stations.map((platformStationId) => ({
          partnerOrgId,
          platformStationId,
          months: [month],
          source: 'TEST',
        }));
        await store.transaction('test', async (tx) =>
          submitSnapshotRequests(tx, await planSnapshotRequests(tx, requests)),
        );
      }
      const tasks = await listTasks<{ platformStationId: string }>(store, {
        partnerOrgId,
        requestGeneration: 2,
      });
      expect(tasks).to.have.length(201);
      for (const { taskCode, taskData } of tasks)
        expect(taskCode).to.equal(snapshotTaskCode(partnerOrgId, taskData.platformStationId));
    });

    it('SNP-1 COV-2 DEC-21 bills that failed with their task wait again after a new request', async () => {
      const world = await makeSnapshotWorld();
      const made = await pushAndRefresh(world, [bill('2026-01')]);
      await changeTask(world, { status: TaskStatus.FAILED, retryCount: 8 });
      const task = await taskOf(world);
      await store.transaction('test', (tx) =>
        stages.handlerOf(STAGE).onStatusChange!(tx, task, 'FAILED', 'X'),
      );
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['SNAPSHOT_FAILED']);
      await requestSnapshots(world, ['2026-02']);
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['SNAPSHOT_PENDING']);
    });

    it('SNP-2 only the present run of a task with a newer request resets the retries', async () => {
      const world = await makeSnapshotWorld();
      await requestSnapshots(world, ['2026-01']);
      const run = { id: (await taskOf(world)).id, runningAttempt: 3, requestGeneration: 1 };
      // `run` is attempt 3, which claimed generation 1. Each case changes the stored task, which has generation 2.
      for (const [change, isReset] of [
        [{ status: TaskStatus.FAILED }, false],
        [{ runningAttempt: 4 }, false],
        [{ requestGeneration: 1 }, false],
        [{}, true],
        [{ requestGeneration: 3 }, true],
      ] as const) {
        await changeTask(world, {
          status: TaskStatus.RUNNING,
          runningAttempt: 3,
          requestGeneration: 2,
          retryCount: 5,
          ...change,
        });
        expect(await resetRetriesIfRenewed(store, run), JSON.stringify(change)).to.equal(isReset);
        expect((await taskOf(world)).retryCount).to.equal(isReset ? 0 : 5);
      }
    });

    it('SNP-2 of the tasks of one batch, only the one with a new request runs again', async () => {
      const world = await makeSnapshotWorld();
      await pushAndRefresh(world, [bill('2026-01')]);
      // Another station's task, which is renewed before the run, but not during it.
      for (const month of ['2026-01', '2026-02'])
        await requestSnapshots({ ...world, platformStationId: '99999' }, [month]);
      await changeTask(world, { retryCount: 5 });
      await whileTurnWaits(world, (tx) => requestSnapshotsIn(tx, world, ['2026-02']));
      const tasks = await listTasks(store, {
        partnerOrgId: world.partnerOrgId,
        stage: STAGE,
        status: TaskStatus.SUCCESS,
      });
      expect(tasks.map((task) => [task.runningAttempt, task.retryCount])).to.deep.equal([
        [2, 0],
        [1, 0],
      ]);
    });
  });

  describe('snapshots of neighbouring partners, stations and months', () => {
    const month = '2026-02';
    let own: { partnerOrgId: string; platformStationId: string; month: string };
    /** Each differs from `own` in one part of the key. All four have a difference. */
    let neighbours: (typeof own)[];
    let diffId: string;
    beforeEach(async () => {
      const other = await makePartner(store);
      own = { partnerOrgId: (await makePartner(store)).partnerOrgId, platformStationId: '2', month };
      neighbours = [
        { ...own, partnerOrgId: other.partnerOrgId },
        { ...own, platformStationId: '1' },
        { ...own, month: '2026-01' },
      ];
      for (const where of neighbours) await makeDifference(store, where);
      diffId = await makeDifference(store, own, {
        platform_account_id: '5',
        partner_account_id: '6',
        data_version: '7',
      });
    });
    const refresh = () =>
      refreshExistingSnapshots(store, [{ ...own, months: [month], taskId: '1', generation: 1 }]);
    const stored = () =>
      store.many<{ diffId: string | null }>(
        sql`SELECT ${pick(Snapshots, 'diffId', 'dataVersion', 'canonicalAccountId')} FROM ${Snapshots}
             WHERE ${Snapshots.partnerOrgId} IN (${neighbours.map((where) => where.partnerOrgId)})
             ORDER BY ${Snapshots.id}`,
      );

    it('SNP-3 SNP-4 DEC-9 only a requested month with a difference is created; a second creation keeps its values', async () => {
      const create = () => insertMissingSnapshots(store, [{ ...own, months: [month, '2026-03'] }]);
      await create();
      await refresh();
      await create();
      expect(await stored()).to.deep.equal([{ diffId, dataVersion: '7', canonicalAccountId: '5' }]);
    });

    it('SNP-3 SNP-4 a snapshot is missing, and is refreshed, whatever its neighbours have', async () => {
      for (const where of neighbours) await makeSnapshot(store, where);
      expect(await countMissingSnapshots(store, own.partnerOrgId, [month])).to.deep.equal({
        stations: 1,
        months: [{ month, missing: 1, firstDifferenceId: diffId }],
      });
      await makeSnapshot(store, own);
      await refresh();
      expect((await stored()).map((row) => row.diffId)).to.deep.equal([null, null, null, diffId]);
    });

    it('DIF-11 SNP-4 DEC-9 a snapshot names our present account if there is exactly one, else that of the difference', async () => {
      await makeSnapshot(store, own);
      // Accounts that do not count: of another partner, of another station, and a deleted one.
      for (const where of neighbours.slice(0, 2)) await makePlatformAccount(store, where);
      await makePlatformAccount(store, own, { del_flag: 1 });
      const only = await makePlatformAccount(store, own);
      await refresh();
      expect((await stored())[0]).to.include({ canonicalAccountId: only });
      await makePlatformAccount(store, own);
      await refresh();
      expect((await stored())[0]).to.include({ canonicalAccountId: '5' });
    });
  });
});
