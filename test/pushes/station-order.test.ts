/**
 * The station stage when pushes follow each other: the last push, the batch deduction and payment locks.
 *
 * `station-set-up.ts` describes the test data and the steps.
 */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { isLater, type OrderNumber } from '../../src/domain/pushes/order-number.ts';
import { funnelStageNumber, Place } from '../../src/domain/pushes/place.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { listLockedMonths } from '../../src/store/pushes/station-units.ts';
import { AS, pick, row, sql } from '../../src/store/statement.ts';
import { kindOf, lockGuards, platformStationGuard } from '../../src/store/tasks/guards.ts';
import { Guards, Mappings, PartnerBills, Places } from '../support/database/tables.ts';
import { readTask, untilWaiting } from '../support/engine/engine.ts';
import {
  type Columns,
  makeBillLock,
  makeMapping,
  makePropStation,
  releaseBillLock,
} from '../support/rows/factory.ts';
import {
  type AcceptedPush,
  acceptPush,
  bill,
  claim,
  makeStagedPartner,
  makeWorld,
  placesByRow,
  unclaim,
  workDirectly,
} from '../support/worlds/stages.ts';
import {
  accountsOf,
  billsOf,
  handoversOf,
  makeNeighbour,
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

  describe('the last push wins', () => {
    interface Pushed extends OrderNumber {
      readonly pushId: string;
      readonly rent: string;
    }
    const MONTHS = ['2026-01', '2026-02'];
    /** A random push. Pushes are accepted in the order of their list, and processed in the order of `sortKey`. */
    const randomPush = fc.record({
      months: fc.subarray(MONTHS, { minLength: 1 }),
      version: fc.integer({ min: 1, max: 3 }),
      sortKey: fc.integer(),
    });

    for (const versioned of [0, 1] as const) {
      const what = versioned === 1 ? '(dataVersion, accept number)' : 'accept number';
      it(`STA-11 STA-12 STA-16 COV-3 the winner is decided by ${what}, in any order of processing; rows that lost are STALE and name the winner`, async () => {
        const run = fc.asyncProperty(fc.array(randomPush, { minLength: 2, maxLength: 5 }), async (script) => {
          const world = await makeWorld(store, { partner: { versioned } });
          const pushes: {
            months: readonly string[];
            pushed: AcceptedPush;
            order: Pushed;
            sortKey: number;
          }[] = [];
          for (const [index, { months, version, sortKey }] of script.entries()) {
            // The rent identifies the push. It is also sent as the household's name, to show which push wrote the
            // account.
            const rent = `${index + 1}.00`;
            const dataVersion = versioned === 1 ? String(version) : '0';
            const pushed = await push(
              world,
              months.map((month) => bill(month, { rent, data_version: versioned === 1 ? version : null })),
              { household_name: rent },
            );
            const order = { pushId: pushed.pushId, rent, dataVersion, acceptNo: pushed.acceptNo };
            pushes.push({ months, pushed, order, sortKey });
          }
          // The expected state: the latest processed push for each month, and for the account's own fields.
          const winnerOf = new Map<string, Pushed>();
          let accountWinner: Pushed | null = null;
          for (const { months, pushed, order } of pushes.toSorted((a, b) => a.sortKey - b.sortKey)) {
            await workOnly(world, pushed);
            const won = months.filter((month) => {
              const holder = winnerOf.get(month);
              return holder === undefined || isLater(order, holder);
            });
            for (const month of won) winnerOf.set(month, order);
            if (accountWinner === null || isLater(order, accountWinner)) accountWinner = order;
            const rows = await store.many(
              row<{ place: number; by: string | null; billId: string | null }>(
                sql`SELECT ${Places.place}, ${Places.supersededByPushId} \`by\`, ${pick(Places, 'billId')}
                      FROM ${Places} WHERE ${Places.pushId} = ${pushed.pushId} ORDER BY ${Places.rowNo}`,
              ),
            );
            expect(await placesByRow(store, pushed.pushId)).to.deep.equal(
              months.map((month) => (won.includes(month) ? 'DIFF_PENDING' : 'STALE')),
            );
            const bills = new Map((await billsOf(world)).map((one) => [one.month, one]));
            months.forEach((month, index) => {
              expect(rows[index]!.by).to.equal(won.includes(month) ? null : winnerOf.get(month)!.pushId);
              expect(rows[index]!.billId).to.equal(bills.get(month)!.id);
            });
            const handedOver = (await handoversOf(pushed)).map((row) => row.bills);
            expect(handedOver).to.deep.equal(won.length === 0 ? [] : [won.length]);
          }
          expect(
            (await billsOf(world)).map(({ month, rent, pushId }) => [month, rent, pushId]),
          ).to.deep.equal([...winnerOf].sort().map(([month, { rent, pushId }]) => [month, rent, pushId]));
          const [account] = await accountsOf(world);
          expect([
            account!.household,
            account!.pushId,
            account!.acceptNo,
            account!.dataVersion,
          ]).to.deep.equal([
            accountWinner!.rent,
            accountWinner!.pushId,
            accountWinner!.acceptNo,
            accountWinner!.dataVersion,
          ]);
        });
        await fc.assert(run, { numRuns: 8 });
      });
    }

    it('STA-11 STA-3 ENG-15 two pushes of a station in one claim are processed one after the other', async () => {
      const world = await makeWorld(store);
      const first = await push(world, [bill('2026-01', { rent: '1.00' })]);
      const second = await push(world, [bill('2026-01', { rent: '2.00' })]);
      await turn(world);
      expect((await billsOf(world)).map((one) => one.rent)).to.deep.equal(['2.00']);
      expect(await placesByRow(store, first.pushId)).to.deep.equal(['DIFF_PENDING']);
      expect(await placesByRow(store, second.pushId)).to.deep.equal(['DIFF_PENDING']);
    });

    it('ENG-15 two pushes of a station in one claim do not share a transaction, also if its bill exists', async () => {
      const world = await makeWorld(store);
      await push(world, [bill('2026-01')]);
      await turn(world);
      const first = await push(world, [bill('2026-01', { rent: '1.00' })]);
      const second = await push(world, [bill('2026-01', { rent: '2.00' })]);
      const halvings = stages.observed.of('batchHalved').length;
      await turn(world);
      for (const { pushId } of [first, second])
        expect(await placesByRow(store, pushId)).to.deep.equal(['DIFF_PENDING']);
      expect((await billsOf(world)).map((one) => one.rent)).to.deep.equal(['2.00']);
      expect(stages.observed.of('batchHalved')).to.have.length(halvings);
    });

    it('STA-10 STA-11 for bill and account, the version decides first, and the order number among equal versions', async () => {
      const world = await makeWorld(store, { partner: { versioned: 1 } });
      const pushes: AcceptedPush[] = [];
      for (const version of [10, 10, 10, 9, 8, 9])
        pushes.push(await push(world, [bill('2026-01', { data_version: version })]));
      // Indexes into `pushes`: [the push that is processed next, the push that bill and account must name then].
      for (const [processed, winner] of [
        [3, 3],
        // Version 8 loses against 9, although it was accepted later.
        [4, 3],
        [0, 0],
        [5, 0],
        // Pushes 0 to 2 all have version 10, so the one that was accepted last wins.
        [2, 2],
        [1, 2],
      ] as const) {
        await workOnly(world, pushes[processed]!);
        const { pushId, acceptNo } = pushes[winner]!;
        expect((await billsOf(world))[0], `after push ${processed}`).to.include({ pushId });
        expect((await accountsOf(world))[0], `after push ${processed}`).to.include({ pushId, acceptNo });
      }
    });
  });

  describe('the batch deduction', () => {
    it('STA-13 DEC-5 the batch deduction covers all partners and months of the platform station at this moment', async () => {
      const platformStationId = await makePropStation(store);
      const [one, other] = [await makeNeighbour(platformStationId), await makeNeighbour(platformStationId)];
      const pushes: AcceptedPush[] = [];
      for (const [world, month, deduction] of [
        [one, '2026-01', '10.00'],
        [other, '2026-01', '1.50'],
        [one, '2026-02', '2.00'],
        [one, '2026-01', '4.00'],
      ] as const) {
        pushes.push(await push(world, [bill(month, { deduction_amount: deduction })]));
        await turn(world);
      }
      const deductions = await Promise.all(
        pushes.map(async (pushed) => (await handoversOf(pushed))[0]!.deduction),
      );
      expect(deductions, 'a later batch changes none before it').to.deep.equal([
        '10.00',
        '11.50',
        '13.50',
        // The last push replaces the 10.00 of the first: 4.00 + 1.50 + 2.00.
        '7.50',
      ]);
    });

    it('STA-13 without deductions it is 0, and all bills of a station have the same value', async () => {
      const world = await makeWorld(store, { stations: 2 });
      const pushed = await push(world, [
        bill('2026-01', { deduction_amount: null }),
        bill('2026-02', { deduction_amount: null }),
      ]);
      await turn(world);
      expect((await handoversOf(pushed)).map(({ bills, deduction }) => [bills, deduction])).to.deep.equal([
        [2, '0.00'],
        [2, '0.00'],
      ]);
    });

    it('STA-13 DEC-5 STA-15 deleted bills are not included', async () => {
      const world = await makeWorld(store);
      await push(world, [
        bill('2026-01', { deduction_amount: '1.00' }),
        bill('2026-02', { deduction_amount: '2.00' }),
      ]);
      await turn(world);
      const [takenOut] = await billsOf(world);
      await store.change(
        sql`UPDATE ${PartnerBills} SET ${PartnerBills.delFlag} = 1 WHERE ${PartnerBills.id} = ${takenOut!.id}`,
      );
      const later = await push(world, [bill('2026-03', { deduction_amount: '4.00' })]);
      await turn(world);
      expect((await handoversOf(later)).map((row) => row.deduction)).to.deep.equal(['6.00']);
      expect((await accountsOf(world))[0]).to.include({ cumulative: '6.00' });
    });

    it('STA-13 it is 0 if the calculation has no entry for the station', async () => {
      const world = await makeWorld(store);
      const pushed = await push(world, [bill('2026-01')]);
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      const other = await stages.testStore.openAnother();
      await workDirectly(store, stages.handlerOf(STAGE), claimed, {
        before: async (statement) => {
          // The mapping's row is not locked, so it can be deleted just before the deduction is summed up.
          if (!/^SELECT .* countedPreRent,.* FROM station_mapping/.test(statement)) return;
          await other.change(
            sql`DELETE FROM ${Mappings} WHERE ${Mappings.partnerOrgId} = ${world.partnerOrgId}`,
          );
        },
      });
      expect((await handoversOf(pushed)).map((row) => row.deduction)).to.deep.equal(['0.00']);
      await unclaim(store, claimed);
    });

    for (const platformStationId of [null, '0']) {
      it(`STA-4 STA-13 DEC-3 with the invalid platform station ${platformStationId}, the bills are saved without guard and deduction`, async () => {
        const { partnerOrgId } = await makeStagedPartner(store);
        const world = {
          partnerOrgId,
          stations: [await makeMapping(store, partnerOrgId, { platform_station_id: platformStationId })],
        };
        const pushed = await push(world, [bill('2026-01')]);
        await turn(world);
        expect(await billsOf(world)).to.have.length(1);
        expect((await handoversOf(pushed)).map((row) => row.deduction)).to.deep.equal([null]);
        const guards = await store.many(
          sql`SELECT ${Guards.kind} FROM ${Guards}
               WHERE ${Guards.kind} = ${kindOf('PLATFORM_STATION')} AND ${Guards.platformStationId} = 0`,
        );
        expect(guards).to.deep.equal([]);
      });
    }

    it('DEC-3 if the mapping was removed after acceptance, the bills are still saved', async () => {
      const world = await makeWorld(store);
      const pushed = await push(world, [bill('2026-01')]);
      await store.change(sql`DELETE FROM ${Mappings} WHERE ${Mappings.partnerOrgId} = ${world.partnerOrgId}`);
      await turn(world);
      expect(await billsOf(world)).to.have.length(1);
      expect((await handoversOf(pushed)).map((row) => row.deduction)).to.deep.equal([null]);
    });
  });

  describe('payment locks', () => {
    const taskOf = (code: string) => readTask(store, code);

    it('STA-2 STA-9 STA-1 ENG-15 one locked month rolls back its whole station, including the account; other stations continue, and this one waits for a person', async () => {
      const world = await makeWorld(store, { stations: 3 });
      const pushed = await push(world, [bill('2026-01'), bill('2026-02')]);
      await makeBillLock(store, {
        platformStationId: world.stations[1]!.platformStationId!,
        month: '2026-02',
      });
      await turn(world);
      expect((await accountsOf(world)).map((account) => account.stationNo)).to.have.members([
        world.stations[0]!.partnerStationNo,
        world.stations[2]!.partnerStationNo,
      ]);
      expect(await placesByRow(store, pushed.pushId)).to.deep.equal([
        'DIFF_PENDING',
        'DIFF_PENDING',
        'STATION_FAILED',
        'STATION_FAILED',
        'DIFF_PENDING',
        'DIFF_PENDING',
      ]);
      const task = await taskOf(pushed.taskCodes[1]!);
      expect(task).to.include({ status: TaskStatus.FAILED, errorCode: 'PAYMENT_LOCKED', claimable: null });
      expect(task.errorMessage).to.include('2026-02').and.to.not.include('2026-01');
    });

    const between: [when: string, step: RegExp][] = [
      ['just before the account is written', /^INSERT INTO fi_customer_account_partner \(/],
      ['between the two checks', /^INSERT INTO fi_customer_bill_partner/],
    ];
    for (const [when, step] of between) {
      it(`STA-9 STA-1 STA-5 a lock that appears ${when} is detected, and nothing of the station is saved`, async () => {
        const world = await makeWorld(store, { stations: 2 });
        const pushed = await push(world, [bill('2026-01')]);
        const claimed = await claim(stages, STAGE, world.partnerOrgId);
        const other = await stages.testStore.openAnother();
        let lockId: string | null = null;
        const outcome = await workDirectly(store, stages.handlerOf(STAGE), claimed, {
          before: async (statement) => {
            if (lockId !== null || !step.test(statement)) return;
            // A real reservation locks the guard first; this one does not.
            const { platformStationId } = world.stations[1]!;
            lockId = await makeBillLock(other, { platformStationId: platformStationId!, month: '2026-01' });
          },
        }).then(
          () => 'committed',
          (error: { code: string }) => error.code,
        );
        expect(outcome).to.equal('PAYMENT_LOCKED');
        expect(await billsOf(world)).to.deep.equal([]);
        expect(await accountsOf(world)).to.deep.equal([]);
        expect(await placesByRow(store, pushed.pushId)).to.deep.equal(['STATION_PENDING', 'STATION_PENDING']);
        await unclaim(store, claimed);
      });
    }

    it('STA-9 ENG-16 STA-4 no lock can be added between the second check and the commit, because a reservation waits for the guard', async () => {
      const world = await makeWorld(store);
      await push(world, [bill('2026-01')]);
      const platformStationId = world.stations[0]!.platformStationId!;
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      const other = await stages.testStore.openAnother();
      let reserving: Promise<number> | null = null;
      await workDirectly(store, stages.handlerOf(STAGE), claimed, {
        beforeCommit: async () => {
          reserving = other.transaction('test', async (tx) => {
            await lockGuards(tx, [{ key: platformStationGuard(platformStationId) }]);
            await makeBillLock(tx, { platformStationId, month: '2026-01' });
            return Number(
              (
                await tx.one(
                  sql`SELECT COUNT(*) ${AS.text('n')} FROM ${PartnerBills}
                       WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId}`,
                )
              ).n,
            );
          });
          await untilWaiting(store);
        },
      });
      expect(await reserving, 'bills that the reservation sees').to.equal(1);
      await unclaim(store, claimed);
    });

    it('STA-9 DEC-4 DEC-19 a released lock does not block a station, nor does a lock on another month or station', async () => {
      const world = await makeWorld(store, { stations: 2 });
      const [first, second] = world.stations.map((station) => station.platformStationId!) as [string, string];
      await releaseBillLock(store, await makeBillLock(store, { platformStationId: first, month: '2026-01' }));
      await makeBillLock(store, { platformStationId: first, month: '2026-09' }, { lock_status: 'ACTIVE' });
      const pushed = await acceptPush(store, world.partnerOrgId, [
        { mapping: world.stations[0]!, bills: [bill('2026-01')] },
      ]);
      await makeBillLock(store, { platformStationId: second, month: '2026-01' });
      await turn(world);
      expect(await placesByRow(store, pushed.pushId)).to.deep.equal(['DIFF_PENDING']);
    });

    it('STA-9 STA-2 a station with several locked months writes nothing, and names them all', async () => {
      const world = await makeWorld(store);
      const pushed = await push(world, [bill('2026-01'), bill('2026-02'), bill('2026-03')]);
      for (const month of ['2026-03', '2026-01'])
        await makeBillLock(store, { platformStationId: world.stations[0]!.platformStationId!, month });
      await turn(world);
      expect((await taskOf(pushed.taskCodes[0]!)).errorMessage).to.include('2026-01, 2026-03;');
      expect(await accountsOf(world)).to.deep.equal([]);
    });

    it('STA-9 STA-11 a lock is found for a bill that its own push has just written, and for a higher version from an earlier push', async () => {
      const world = await makeWorld(store, { partner: { versioned: 1 } });
      const higher = await push(world, [bill('2026-01', { data_version: 3 })]);
      const equal = await push(world, [bill('2026-01', { data_version: 2 })]);
      const written = await push(world, [bill('2026-01', { data_version: 2 })]);
      await workOnly(world, written);
      await makeBillLock(store, {
        platformStationId: world.stations[0]!.platformStationId!,
        month: '2026-01',
      });
      const locked = await Promise.all(
        [higher, equal, written].map(({ pushId }) =>
          listLockedMonths(store, [{ pushId, firstRowNo: 1, lastRowNo: 1 }]),
        ),
      );
      // `equal` has the version of the written bill but was accepted earlier. It will lose, so the lock does not
      // matter.
      expect(locked.map((months) => months.length)).to.deep.equal([1, 0, 1]);
    });

    it('STA-9 a locked station of another partner with the same number does not block a station', async () => {
      const mapping = { partner_station_no: 'SAME' } satisfies Columns<typeof Mappings>;
      const [world, other] = [await makeWorld(store, { mapping }), await makeWorld(store, { mapping })];
      await makeBillLock(store, {
        platformStationId: other.stations[0]!.platformStationId!,
        month: '2026-01',
      });
      const pushed = await push(world, [bill('2026-01')]);
      await turn(world);
      expect(await placesByRow(store, pushed.pushId)).to.deep.equal(['DIFF_PENDING']);
    });

    it('DEC-19 STA-9 a row that will lose against a later push does not block its station if its month is locked; the other month is written', async () => {
      const world = await makeWorld(store);
      const older = await push(world, [bill('2026-01', { rent: '1.00' }), bill('2026-02', { rent: '1.00' })]);
      const newer = await push(world, [bill('2026-01', { rent: '2.00' })]);
      await workOnly(world, newer);
      await makeBillLock(store, {
        platformStationId: world.stations[0]!.platformStationId!,
        month: '2026-01',
      });
      await turn(world);
      expect(await placesByRow(store, older.pushId)).to.deep.equal(['STALE', 'DIFF_PENDING']);
      expect((await billsOf(world)).map((one) => one.rent)).to.deep.equal(['2.00', '1.00']);
    });

    it('STA-9 ING-4 a month that was refused at acceptance does not block its station, and is not written', async () => {
      const world = await makeWorld(store);
      await makeBillLock(store, {
        platformStationId: world.stations[0]!.platformStationId!,
        month: '2026-01',
      });
      const pushed = await push(world, [bill('2026-01', { accepted: 0 }), bill('2026-02')]);
      await store.change(
        sql`UPDATE ${Places} SET ${Places.place} = ${Place.LOCKED}
             WHERE ${Places.pushId} = ${pushed.pushId} AND ${Places.rowNo} = 1`,
      );
      await turn(world);
      expect(await placesByRow(store, pushed.pushId)).to.deep.equal(['LOCKED', 'DIFF_PENDING']);
      expect((await billsOf(world)).map((one) => one.month)).to.deep.equal(['2026-02']);
    });

    it('STA-17 COV-2 STA-2 ENG-7 a station that fails permanently shows the stage and the reason, and wakes the comparison, which may be waiting for it', async () => {
      const world = await makeWorld(store);
      const pushed = await push(world, [bill('2026-01')]);
      await makeBillLock(store, {
        platformStationId: world.stations[0]!.platformStationId!,
        month: '2026-01',
      });
      await turn(world);
      expect(await placesByRow(store, pushed.pushId)).to.deep.equal(['STATION_FAILED']);
      expect(stages.wake.woken).to.include(`income-diff/${world.partnerOrgId}`);
      const rows = await store.many<{ leftAt: number; reason: string | null }>(
        sql`SELECT ${pick(Places, 'leftAt', 'reason')} FROM ${Places} WHERE ${Places.pushId} = ${pushed.pushId}`,
      );
      // `leftAt` is the first step of the funnel that the row did not reach.
      expect(rows).to.deep.equal([{ leftAt: funnelStageNumber('committed'), reason: 'PAYMENT_LOCKED' }]);
    });

    for (const [what, status] of [
      ['a submit is about to use', 'RESERVED'],
      ['a submit uses', 'ACTIVE'],
    ] as const) {
      it(`STA-9 DEC-4 DEC-19 a month that ${what} (${status}) blocks its station`, async () => {
        const world = await makeWorld(store);
        const pushed = await push(world, [bill('2026-01')]);
        const platformStationId = world.stations[0]!.platformStationId!;
        await makeBillLock(store, { platformStationId, month: '2026-01' }, { lock_status: status });
        await turn(world);
        expect(await placesByRow(store, pushed.pushId)).to.deep.equal(['STATION_FAILED']);
        expect(await billsOf(world)).to.deep.equal([]);
      });
    }

    it('STA-9 STA-11 DEC-19 DEC-4 for partners that send versions, the version decides whether a row in a locked month will win', async () => {
      const world = await makeWorld(store, { partner: { versioned: 1 } });
      await push(world, [bill('2026-01', { data_version: '2', rent: '2.00' })]);
      await turn(world);
      await makeBillLock(store, {
        platformStationId: world.stations[0]!.platformStationId!,
        month: '2026-01',
      });
      const older = await push(world, [bill('2026-01', { data_version: '1', rent: '1.00' })]);
      const newer = await push(world, [bill('2026-01', { data_version: '3', rent: '3.00' })]);
      await turn(world);
      expect(await placesByRow(store, older.pushId)).to.deep.equal(['STALE']);
      expect(await placesByRow(store, newer.pushId)).to.deep.equal(['STATION_FAILED']);
      expect((await billsOf(world)).map((one) => one.rent)).to.deep.equal(['2.00']);
    });

    it('STA-9 DEC-19 DEC-4 a row that will win is blocked if its month is locked', async () => {
      const world = await makeWorld(store);
      await push(world, [bill('2026-01', { rent: '1.00' })]);
      await turn(world);
      await makeBillLock(store, {
        platformStationId: world.stations[0]!.platformStationId!,
        month: '2026-01',
      });
      const later = await push(world, [bill('2026-01', { rent: '2.00' })]);
      await turn(world);
      expect(await placesByRow(store, later.pushId)).to.deep.equal(['STATION_FAILED']);
      expect((await billsOf(world)).map((one) => one.rent)).to.deep.equal(['1.00']);
    });
  });
});
