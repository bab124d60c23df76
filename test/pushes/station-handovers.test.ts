/**
 * The station stage among other work: its hand-overs, its leases and interruptions.
 *
 * `station-set-up.ts` describes the test data and the steps.
 */
import { expect } from 'chai';
import { stationActor } from '../../actors/station.ts';
import { funnelStageNumber, Place } from '../../src/domain/pushes/place.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { acquireLeases } from '../../src/engine/leases/lease.ts';
import { takeSlot } from '../../src/engine/take-slot.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { AS, pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import {
  type GuardWithFence,
  lockGuards,
  partnerStationGuard,
  platformStationGuard,
} from '../../src/store/tasks/guards.ts';
import type { SlotKey } from '../../src/store/tasks/slots.ts';
import { requestStop } from '../../src/store/tasks/stage-control.ts';
import {
  Guards,
  Handovers,
  Mappings,
  PartnerAccounts,
  PartnerBills,
  Places,
  Slots,
} from '../support/database/tables.ts';
import { endLease, readTask, statusOf } from '../support/engine/engine.ts';
import { changeTasks, getTask, makeTasksDue } from '../support/engine/tasks.ts';
import { ScriptedStore } from '../support/faults/scripted-store.ts';
import { type MadeMapping, makePropStation } from '../support/rows/factory.ts';
import {
  bill,
  type Claimed,
  claim,
  makeWorld,
  placesByRow,
  unclaim,
  workDirectly,
} from '../support/worlds/stages.ts';
import {
  accountLog,
  billsOf,
  handoversOf,
  push,
  STAGE,
  setUpStages,
  stages,
  store,
  turn,
  workOnly,
} from './station-set-up.ts';

describe('actors: station', () => {
  setUpStages();

  describe('hand-overs', () => {
    it('STA-12 STA-16 ENG-2 exactly the committed bills are passed to the comparison, in the station’s own transaction', async () => {
      const world = await makeWorld(store, { stations: 2 });
      const pushed = await push(world, [bill('2026-01'), bill('2026-02', { accepted: 0 }), bill('2026-03')]);
      const other = await stages.testStore.openAnother();
      const seen = (db: Store) =>
        db.one(
          sql`SELECT (SELECT COUNT(*) FROM ${PartnerBills}
               WHERE ${PartnerBills.pushId} = ${pushed.pushId}) ${AS.text('bills')},
                     (SELECT COALESCE(SUM(${Handovers.billCount}), 0) FROM ${Handovers}
               WHERE ${Handovers.pushId} = ${pushed.pushId}) ${AS.text('handovers')},
                     (SELECT COUNT(*) FROM ${Places}
               WHERE ${Places.pushId} = ${pushed.pushId}
                    AND ${Places.place} = ${Place.DIFF_PENDING}) ${AS.text('pending')}`,
        );
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      await workDirectly(store, stages.handlerOf(STAGE), claimed, {
        beforeCommit: async () => {
          expect(Object.values(await seen(other)).map(Number), 'before the commit').to.deep.equal([0, 0, 0]);
        },
      });
      // Two stations with two accepted bills each.
      expect(Object.values(await seen(other)).map(Number), 'after it').to.deep.equal([4, 4, 4]);
      // '0': no comparison task has taken the hand-over yet.
      expect((await handoversOf(pushed)).map((row) => row.messageTaskId)).to.deep.equal(['0', '0']);
      await unclaim(store, claimed);
    });

    it('STA-17 STA-16 ENG-7 the comparison is woken after the commit, not before', async () => {
      const world = await makeWorld(store);
      await push(world, [bill('2026-01')]);
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      const wake = `income-diff/${world.partnerOrgId}`;
      await workDirectly(store, stages.handlerOf(STAGE), claimed, {
        beforeCommit: async () => {
          expect(stages.wake.woken).to.not.include(wake);
        },
      });
      expect(stages.wake.woken).to.include(wake);
      await unclaim(store, claimed);
    });

    it('STA-16 STA-12 COV-1 a station whose rows have all lost is complete and passes nothing on', async () => {
      const world = await makeWorld(store);
      const older = await push(world, [bill('2026-01')]);
      await workOnly(world, await push(world, [bill('2026-01')]));
      await turn(world);
      expect(await handoversOf(older)).to.deep.equal([]);
      expect(await statusOf(store, older.taskCodes[0]!)).to.equal('SUCCESS');
      const rows = await store.many<{ leftAt: number; reason: string | null }>(
        sql`SELECT ${pick(Places, 'leftAt', 'reason')} FROM ${Places} WHERE ${Places.pushId} = ${older.pushId}`,
      );
      expect(rows).to.deep.equal([{ leftAt: funnelStageNumber('committed'), reason: null }]);
    });

    it('STA-19 running the task of a committed station again changes nothing', async () => {
      const world = await makeWorld(store);
      const pushed = await push(world, [bill('2026-01')]);
      await turn(world);
      await store.change(
        sql`UPDATE ${PartnerBills} SET ${PartnerBills.partnerQueryStatus} = 'VERIFIED'
             WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId}`,
      );
      const read = async () => [
        await store.many(
          sql`SELECT * FROM ${PartnerBills} WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId}`,
        ),
        await store.many(sql`SELECT * FROM ${Handovers} WHERE ${Handovers.pushId} = ${pushed.pushId}`),
        await store.many(sql`SELECT * FROM ${Places} WHERE ${Places.pushId} = ${pushed.pushId}`),
        await store.many(
          sql`SELECT l.* FROM ${accountLog}
                JOIN ${PartnerAccounts} a ON a.${PartnerAccounts.id} = ${accountLog.customerAccountId}
               WHERE a.${PartnerAccounts.partnerOrgId} = ${world.partnerOrgId}`,
        ),
      ];
      const before = await read();
      expect(await turn(world), 'a finished task is never due').to.equal('IDLE');
      expect(await read()).to.deep.equal(before);
      // Only a manual change in the database can make a finished task run again.
      await changeTasks(store, { id: pushed.taskIds[0]! }, { status: TaskStatus.PENDING });
      await turn(world);
      expect(await read()).to.deep.equal(before);
      const ended = await getTask(store, { id: pushed.taskIds[0]! });
      expect(ended, 'it is recognised, not refused by a key').to.include({
        status: TaskStatus.SUCCESS,
        errorMessage: null,
      });
    });

    it('STA-19 of several stations that run again together, exactly those that were not committed are written', async () => {
      const world = await makeWorld(store, { stations: 4 });
      const first = await push({ ...world, stations: world.stations.slice(0, 3) }, [bill('2026-01')]);
      // The second row of this push has the same number as the row that is committed.
      const second = await push({ ...world, stations: world.stations.slice(3) }, [
        bill('2026-01'),
        bill('2026-02'),
      ]);
      // Commits only the second station, and then lets its task wait again with the others.
      await workOnly(world, { ...first, taskIds: [first.taskIds[1]!] });
      await changeTasks(store, { id: first.taskIds }, { status: TaskStatus.PENDING });
      // Not by a turn, which would hide an error by repeating the stations one by one.
      await workOnly(world, { ...first, taskIds: [...first.taskIds, ...second.taskIds] });
      expect(await billsOf(world)).to.have.length(5);
      expect((await handoversOf(first)).map((row) => row.bills)).to.deep.equal([1, 1, 1]);
    });
  });

  describe('leases', () => {
    /**
     * Asks Redis for one lease, as another worker would. Its fence will be above `floor`. If the lease is taken,
     * `fenceOf` returns undefined.
     */
    const requestFor = (name: string) => [{ name, floor: '0' }];

    it('STA-3 STA-4 ENG-13 ENG-18 if another worker has the lease of a station, the station waits without a failure; the others of its batch continue', async () => {
      const world = await makeWorld(store, { stations: 3 });
      const pushed = await push(world, [bill('2026-01')]);
      const names = [
        `partner:${world.partnerOrgId}:${world.stations[0]!.partnerStationNo}`,
        `platform:${world.stations[2]!.platformStationId}`,
      ];
      const held = await Promise.all(names.map((name) => acquireLeases(stages.leases, requestFor(name))));
      await turn(world);
      expect(await placesByRow(store, pushed.pushId)).to.deep.equal([
        'STATION_PENDING',
        'DIFF_PENDING',
        'STATION_PENDING',
      ]);
      for (const index of [0, 2]) {
        const task = await readTask(store, pushed.taskCodes[index]!);
        expect(task).to.include({ status: TaskStatus.PENDING, retryCount: 0, crashCount: 0 });
        // A task that finds its lease busy is due again after `BUSY_DUE_IN_MS`.
        expect(Date.parse(task.nextExecuteTime) - Date.parse(task.busySince!)).to.equal(500);
      }
      await Promise.all(held.map((leases) => leases.release()));
      await makeTasksDue(store, { pushId: pushed.pushId });
      await turn(world);
      expect(new Set(await placesByRow(store, pushed.pushId))).to.deep.equal(new Set(['DIFF_PENDING']));
      expect(await readTask(store, pushed.taskCodes[0]!)).to.include({
        status: TaskStatus.SUCCESS,
        busySince: null,
      });
    });

    it('STA-3 ENG-14 a station that waits for a lease stops immediately when it is asked to', async () => {
      const world = await makeWorld(store);
      const pushed = await push(world, [bill('2026-01')]);
      const name = `partner:${world.partnerOrgId}:${world.stations[0]!.partnerStationNo}`;
      const held = await acquireLeases(stages.leases, requestFor(name));
      await turn(world);
      expect((await readTask(store, pushed.taskCodes[0]!)).busySince).to.be.a('string');
      await makeTasksDue(store, { pushId: pushed.pushId });
      await requestStop(store, pushed.taskIds[0]!, 'somebody');
      await turn(world);
      expect(await readTask(store, pushed.taskCodes[0]!)).to.include({
        status: TaskStatus.PENDING,
        activation: Activation.STOPPED,
        retryCount: 0,
        busySince: null,
      });
      await held.release();
    });

    for (const [what, breaks] of [
      ['commit', false],
      ['rollback', true],
    ] as const) {
      it(`STA-4 STA-3 ENG-18 the leases are held during the transaction and released after the ${what}`, async () => {
        const world = await makeWorld(store);
        await push(world, [bill('2026-01')]);
        const names = [
          `partner:${world.partnerOrgId}:${world.stations[0]!.partnerStationNo}`,
          `platform:${world.stations[0]!.platformStationId}`,
        ];
        const claimed = await claim(stages, STAGE, world.partnerOrgId);
        const handler = stages.handlerOf(STAGE);
        const others: (string | undefined)[] = [];
        const beforeCommit = async () => {
          for (const name of names)
            others.push((await acquireLeases(stages.leases, requestFor(name))).fenceOf(name));
          if (breaks) throw new Error('broken before the commit');
        };
        const leases = await handler.takeLeases!(claimed.tasks);
        const outcome = await workDirectly(store, handler, claimed, { beforeCommit }).then(
          () => 'committed',
          () => 'rolled back',
        );
        // That the engine makes this call in both cases is shown in `test/tasks/batches.test.ts`.
        await leases.release();
        expect(outcome).to.equal(breaks ? 'rolled back' : 'committed');
        expect(others, 'what others got meanwhile').to.deep.equal([undefined, undefined]);
        for (const name of names) {
          const leases = await acquireLeases(stages.leases, requestFor(name));
          // The stage had fence 1, and the refused request has used none.
          expect(leases.fenceOf(name), name).to.equal('2');
          await leases.release();
        }
        await unclaim(store, claimed);
      });
    }

    it('ENG-18 STA-3 STA-4 the guards store the fences of the leases; after Redis was emptied, it issues higher ones, and the work continues', async () => {
      const world = await makeWorld(store);
      const fences = () =>
        store.many(
          sql`SELECT ${pick(Guards, 'kind', 'fence')} FROM ${Guards}
               WHERE ${Guards.partnerStationNo} = ${world.stations[0]!.partnerStationNo}
                  OR ${Guards.platformStationId} = ${world.stations[0]!.platformStationId} ORDER BY ${Guards.kind}`,
        );
      const seen: string[][] = [];
      for (const month of ['2026-01', '2026-02']) {
        await push(world, [bill(month)]);
        await turn(world);
        seen.push((await fences()).map((guard) => guard.fence));
      }
      const keys = await stages.leases.redis.keys(`${stages.leases.prefix}:*`);
      await stages.leases.redis.del(...keys);
      await push(world, [bill('2026-03')]);
      await turn(world);
      seen.push((await fences()).map((guard) => guard.fence));
      expect(seen).to.deep.equal([
        ['1', '1'],
        ['2', '2'],
        ['3', '3'],
      ]);
      expect(await billsOf(world)).to.have.length(3);
    });

    it('STA-2 STA-3 if Redis is unavailable, a station waits; nothing fails and nothing is lost', async () => {
      const world = await makeWorld(store);
      const pushed = await push(world, [bill('2026-01')]);
      const { redis } = stages.leases;
      redis.disconnect();
      try {
        await turn(world);
        expect(await readTask(store, pushed.taskCodes[0]!)).to.include({
          status: TaskStatus.PENDING,
          retryCount: 0,
        });
      } finally {
        await redis.connect();
      }
      await makeTasksDue(store, { pushId: pushed.pushId });
      await turn(world);
      expect(await placesByRow(store, pushed.pushId)).to.deep.equal(['DIFF_PENDING']);
    });

    it('STA-3 ENG-19 if a lease is confirmed so late that it may have expired, the station waits instead of starting', async () => {
      const world = await makeWorld(store);
      const pushed = await push(world, [bill('2026-01')]);
      const withShortLease = stationActor({
        store,
        leases: { ...stages.leases, leaseMs: 200 },
      });
      const slot: SlotKey = { stage: STAGE, partnerOrgId: world.partnerOrgId, slotNo: 1 };
      // Redis does not answer for longer than the lease.
      await stages.leases.redis.client('PAUSE', 400);
      await takeTurn(stages.engine, withShortLease, slot, { contended: false });
      expect(await billsOf(world)).to.deep.equal([]);
      const task = await readTask(store, pushed.taskCodes[0]!);
      expect(task).to.include({ status: TaskStatus.PENDING, retryCount: 0, crashCount: 0 });
      expect(task.busySince).to.be.a('string');
    });

    it('STA-1 ENG-17 STA-4 ENG-16 if the mapping changes before the guards are locked, the station waits and writes nothing', async () => {
      const world = await makeWorld(store, { stations: 2 });
      const pushed = await push(world, [bill('2026-01')]);
      const moved = await makePropStation(store);
      const claimed: Claimed = await claim(stages, STAGE, world.partnerOrgId);
      const other = await stages.testStore.openAnother();
      let changed = false;
      const outcome = await workDirectly(store, stages.handlerOf(STAGE), claimed, {
        before: async (statement) => {
          if (changed || !statement.startsWith(`INSERT INTO ${Guards.text}`)) return;
          changed = true;
          await other.change(
            sql`UPDATE ${Mappings} SET ${Mappings.platformStationId} = ${moved}
                 WHERE ${Mappings.platformStationId} = ${world.stations[1]!.platformStationId}`,
          );
        },
      }).catch((error: Error) => error.name);
      expect(outcome).to.equal('BusyError');
      expect(await billsOf(world)).to.deep.equal([]);
      await unclaim(store, claimed);
      await turn(world);
      expect(await placesByRow(store, pushed.pushId)).to.deep.equal(['DIFF_PENDING', 'DIFF_PENDING']);
    });
  });

  describe('interruptions', () => {
    interface Interrupted {
      readonly stopping: AbortController;
      readonly slot: SlotKey;
      readonly guards: readonly GuardWithFence[];
    }
    // The turn's transactions are numbered: 1 claims both tasks, 2 writes the first push, and 3 the second. A stop is
    // noticed only between transactions, so transaction 2 is still completed.
    const interruptions: [
      what: string,
      beforeTransaction: number,
      act: (at: Interrupted) => Promise<unknown>,
    ][] = [
      ['the process is told to stop', 2, async ({ stopping }) => stopping.abort()],
      ['the lease of its slot ends', 3, ({ slot }) => endLease(store, slot)],
      [
        'another takes its slot',
        3,
        async ({ slot }) => {
          await endLease(store, slot);
          await takeSlot({ ...stages.engine, worker: 'worker-b' }, slot);
        },
      ],
      [
        'a later lease has raised the fences of its guards',
        3,
        ({ guards }) => store.transaction('test', (tx) => lockGuards(tx, guards)),
      ],
    ];
    for (const [what, beforeTransaction, act] of interruptions) {
      it(`STA-2 STA-3 ${what}: this is not a failure; committed stations are passed on, the others are returned unchanged`, async () => {
        const world = await makeWorld(store);
        const [{ partnerStationNo, platformStationId }] = world.stations as [MadeMapping];
        // Two pushes of one station are two transactions of one claim: the second and the third of the turn.
        const first = await push(world, [bill('2026-01')]);
        const second = await push(world, [bill('2026-02')]);
        const at: Interrupted = {
          stopping: new AbortController(),
          slot: { stage: STAGE, partnerOrgId: world.partnerOrgId, slotNo: 1 },
          guards: [
            { key: partnerStationGuard(world.partnerOrgId, partnerStationNo), fence: '99' },
            { key: platformStationGuard(platformStationId!), fence: '99' },
          ],
        };
        const interrupted = new ScriptedStore((await stages.testStore.openAnother()).orm);
        interrupted.waker = stages.wake;
        interrupted.beforeBegin = async (number) => {
          if (number === beforeTransaction) await act(at);
        };
        const engine = { ...stages.engine, store: interrupted, stopping: at.stopping.signal };
        await takeTurn(engine, stages.handlerOf(STAGE), at.slot, { contended: false });

        expect(await statusOf(store, first.taskCodes[0]!)).to.equal('SUCCESS');
        expect((await handoversOf(first)).map((row) => row.bills)).to.deep.equal([1]);
        expect(stages.wake.woken).to.include(`income-diff/${world.partnerOrgId}`);
        expect((await billsOf(world)).map((one) => one.month)).to.deep.equal(['2026-01']);
        const task = await readTask(store, second.taskCodes[0]!);
        expect(task).to.include({ retryCount: 0, errorMessage: null });
        // A worker that takes the slot also claims its tasks.
        expect(task.status).to.equal(
          what === 'another takes its slot' ? TaskStatus.RUNNING : TaskStatus.PENDING,
        );
        expect(await placesByRow(store, second.pushId)).to.deep.equal(['STATION_PENDING']);
        expect(await handoversOf(second)).to.deep.equal([]);

        await endLeaseIfHeld(at.slot);
        await makeTasksDue(store, { pushId: second.pushId });
        await turn(world);
        expect(await placesByRow(store, second.pushId)).to.deep.equal(['DIFF_PENDING']);
        expect((await billsOf(world)).map((one) => one.month)).to.deep.equal(['2026-01', '2026-02']);
      });
    }
    const endLeaseIfHeld = (slot: SlotKey) =>
      store.change(
        sql`UPDATE ${Slots} SET ${Slots.leaseEnd} = SYSDATE(3) - INTERVAL 1 SECOND
             WHERE ${Slots.stage} = ${slot.stage} AND ${Slots.partnerOrgId} = ${slot.partnerOrgId}
               AND ${Slots.slotNo} = ${slot.slotNo}
               AND ${Slots.holder} IS NOT NULL`,
      );

    it('STA-3 ENG-18 a lease that is lost during the transaction has no effect, because the guard decides', async () => {
      const world = await makeWorld(store);
      const pushed = await push(world, [bill('2026-01')]);
      const name = `platform:${world.stations[0]!.platformStationId}`;
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      const handler = stages.handlerOf(STAGE);
      const beforeCommit = async () => {
        await stages.leases.redis.del(`${stages.leases.prefix}:lease:${name}`);
        const other = await acquireLeases(stages.leases, [{ name, floor: '0' }]);
        expect(other.fenceOf(name), 'another got it').to.be.a('string');
      };
      const leases = await handler.takeLeases!(claimed.tasks);
      await workDirectly(store, handler, claimed, { beforeCommit });
      await leases.release();
      expect(await placesByRow(store, pushed.pushId)).to.deep.equal(['DIFF_PENDING']);
      const third = await acquireLeases(stages.leases, [{ name, floor: '0' }]);
      expect(third.fenceOf(name), 'the other’s lease was left alone').to.equal(undefined);
      await unclaim(store, claimed);
    });
  });
});
