/**
 * The account stage: it works out what is payable, checks the pre-rent, updates the totals and requests snapshots. One
 * task has several accounts. Those that are refreshed in one transaction are a "group".
 *
 * `account-set-up.ts` describes the test data and the steps.
 */
import { randomUUID } from 'node:crypto';
import { expect } from 'chai';
import { upToCutOff } from '../../actors/account-shard/up-to-cut-off.ts';
import { accountActor } from '../../actors/account-shard.ts';
import { refreshAccounts } from '../../src/actions/ledger/refresh-accounts.ts';
import { requestFullRefresh } from '../../src/actions/ledger/request-full-refresh.ts';
import { worthOf } from '../../src/domain/ledger/worth.ts';
import { addMonths } from '../../src/domain/month.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { type Failure, FencedOutError } from '../../src/errors/errors.ts';
import { buildActors } from '../../src/process/actors.ts';
import type { Db } from '../../src/store/db.ts';
import { recalculateAccounts } from '../../src/store/ledger/projections.ts';
import { payableValueOf } from '../../src/store/ledger/worth.ts';
import { AS, pick, row, sql } from '../../src/store/statement.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import { countLockedGuards } from '../support/database/locked-guards.ts';
import { plain } from '../support/database/plain-sql.ts';
import { expectCases, OTHER } from '../support/database/row-cases.ts';
import {
  Differences,
  Guards,
  PartnerAccounts,
  PartnerBills,
  Partners,
  PaymentFacts,
  Places,
  PlatformAccounts,
  PlatformBills,
  Tasks,
} from '../support/database/tables.ts';
import { withStoppedClock } from '../support/engine/clock.ts';
import { changeTasks, listTaskIds, listTasks } from '../support/engine/tasks.ts';
import { type Columns, changeRow, insertNumberedRow, makeMappings } from '../support/rows/factory.ts';
import {
  type AcceptedPush,
  acceptPush,
  bill,
  type Claimed,
  claim,
  endClaimed,
  makeWorld,
  placesByRow,
  unclaim,
  type World,
  workDirectly,
} from '../support/worlds/stages.ts';
import {
  changeData,
  ledgerOf,
  makeDue,
  OURS,
  outcomesOf,
  projectionsOf,
  push,
  pushAndCompare,
  STAGE,
  setUpStages,
  stages,
  store,
  taskOf,
  turn,
  verify,
  workWithoutEngine,
} from './account-set-up.ts';

describe('actors: account', () => {
  setUpStages();

  /** Our bills, the partner's bills and the differences. The columns read below have the same names in all three. */
  const PROJECTION_TABLES = ['fi_customer_bill', 'fi_customer_bill_partner', 'fi_monthly_income_difference'];
  /** Records payments of the partner's first bill. A negative amount is a reversal. */
  async function pay(world: World, amounts: readonly string[]): Promise<void> {
    const [row] = await store.many(
      sql`SELECT ${pick(PartnerBills, 'id')} FROM ${PartnerBills}
           WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId} ORDER BY ${PartnerBills.id} LIMIT 1`,
    );
    for (const amount of amounts)
      await insertNumberedRow(store, PaymentFacts, {
        event_id: randomUUID(),
        payment_order_id: '1',
        payment_order_version_id: '1',
        order_bill_id: '1',
        partner_bill_id: row!.id,
        amount,
        paid_time: '2026-02-01',
      });
  }

  describe('refreshing one account', () => {
    it('ACC-3 ACC-9 ENG-17 ENG-16 writes follow a fixed order: task row, guards, differences, snapshot capacity, three tables, snapshot task, totals, rows, progress', async () => {
      const world = await makeWorld(store, { stations: 2, ...OURS });
      await pushAndCompare(world, [bill('2026-01')]);
      const { statements } = await workWithoutEngine(world);
      const steps: [string, RegExp][] = [
        ['task row', new RegExp(`^SELECT .* FROM ${Tasks.text} WHERE ${Tasks.id.text} .*FOR UPDATE$`)],
        ['guards', /^INSERT INTO station_guard/],
        ['facts', /FROM fi_monthly_income_difference d LEFT JOIN/],
        [
          'snapshot capacity',
          new RegExp(`FROM ${Tasks.text} .*WHERE ${Tasks.taskCode.text} IN .*FOR UPDATE$`),
        ],
        ['three tables', new RegExp(`^UPDATE JSON_TABLE.* SET t\\.${PartnerBills.paymentStatus.text}`)],
        ['snapshot task', new RegExp(`^INSERT INTO ${Tasks.text}`)],
        ['totals', /^UPDATE JSON_TABLE.*JOIN fi_customer_account/],
        ['rows', /^UPDATE pushed_row_place/],
        ['outcomes', /^INSERT INTO account_refresh_outcome/],
        ['progress', new RegExp(`^UPDATE ${Tasks.text} SET ${Tasks.result.text}`)],
      ];
      const seen = statements.flatMap((text) => steps.find(([, pattern]) => pattern.test(text))?.[0] ?? []);
      // Consecutive statements of the same step count once.
      expect(seen.filter((step, index) => step !== seen[index - 1])).to.deep.equal(
        steps.map(([step]) => step),
      );
      const firstWrite = statements.findIndex((text) => /^(INSERT|UPDATE|DELETE)/.test(text));
      expect(statements[firstWrite], 'the first write is the guards').to.match(/^INSERT INTO station_guard/);
    });

    it('ACC-7 ACC-15 ACC-8 platform bill, partner bill and difference get the same values', async () => {
      const world = await makeWorld(store, { ourMonths: ['2026-01', '2026-02'] });
      await pushAndCompare(world, [
        bill('2026-01'),
        bill('2026-02', { rent: '200.00', deduction_amount: '20.00', freeze_amount: '5.00' }),
      ]);
      await verify(world);
      await pay(world, ['30.00', '20.00', '-20.00']);
      await turn(world);
      for (const table of PROJECTION_TABLES)
        expect(await projectionsOf(table, world), table).to.deep.equal([
          // Paid: 30 + 20 - 20. Payable: 120 - 10 - 30.
          { status: 'PARTIALLY_PAID', paid: '30.00', payable: '80.00' },
          // Payable: 200 - 20 - 5.
          { status: 'PAYABLE', paid: '0.00', payable: '175.00' },
        ]);
    });

    it('ACC-7 a change of only the status, or of only one amount, reaches both bills and the difference', async () => {
      const world = await makeWorld(store, OURS);
      const expectRefreshed = async (rent: string, verification: string, expected: object) => {
        await pushAndCompare(world, [bill('2026-01', { rent, deduction_amount: null })]);
        await verify(world, verification);
        await turn(world);
        for (const table of PROJECTION_TABLES)
          expect(await projectionsOf(table, world), String(table)).to.deep.equal([expected]);
      };
      await expectRefreshed('120.00', 'UNQUALIFIED', {
        status: 'UNQUALIFIED',
        paid: '0.00',
        payable: '0.00',
      });
      await pay(world, ['30.00']);
      const partly = { status: 'PARTIALLY_PAID', paid: '30.00' };
      await expectRefreshed('120.00', 'VERIFIED', { ...partly, payable: '90.00' });
      await expectRefreshed('100.00', 'VERIFIED', { ...partly, payable: '70.00' });
      await pay(world, ['10.00']);
      await expectRefreshed('110.00', 'VERIFIED', { ...partly, paid: '40.00', payable: '70.00' });
    });

    it('ACC-15 the comparison does not change what is payable; the refresh that follows does', async () => {
      const world = await makeWorld(store, OURS);
      const expectEverywhere = async (status: string, payable: string) => {
        for (const table of PROJECTION_TABLES)
          expect(await projectionsOf(table, world), String(table)).to.deep.equal([
            { status, paid: '0.00', payable },
          ]);
      };
      const compareVerified = async (rent: string) => {
        await push(world, [bill('2026-01', { rent, deduction_amount: null })]);
        await stages.turn('bill-station', world.partnerOrgId);
        await verify(world);
        await stages.turn('income-diff', world.partnerOrgId);
      };
      await compareVerified('120.00');
      await expectEverywhere('NOT_VERIFIED', '0.00');
      await turn(world);
      await compareVerified('70.00');
      await expectEverywhere('PAYABLE', '120.00');
      await turn(world);
      await expectEverywhere('PAYABLE', '70.00');
    });

    const projections: [
      what: string,
      verification: string,
      paid: string[],
      status: string,
      payable: string,
    ][] = [
      ['verified, nothing paid', 'VERIFIED', [], 'PAYABLE', '110.00'],
      ['verified, all paid', 'VERIFIED', ['110.00'], 'PAID', '0.00'],
      ['verified, paid and reversed', 'VERIFIED', ['110.00', '-110.00'], 'PAYABLE', '110.00'],
      ['not verified, part of it paid', 'NOT_VERIFIED', ['10.00'], 'NOT_VERIFIED', '0.00'],
      ['unqualified', 'UNQUALIFIED', [], 'UNQUALIFIED', '0.00'],
    ];
    for (const [what, verification, paid, status, payable] of projections) {
      it(`ACC-8 DEC-20 ${what}: ${status}, ${payable} payable`, async () => {
        const world = await makeWorld(store, OURS);
        await pushAndCompare(world, [bill('2026-01')]);
        await verify(world, verification);
        await pay(world, paid);
        await turn(world);
        const [row] = await projectionsOf('fi_monthly_income_difference', world);
        expect(row).to.include({ status, payable });
      });
    }

    it('ACC-3 DEC-5 payable and paid amounts are included in the totals of both sides’ accounts', async () => {
      const world = await makeWorld(store, { ourMonths: ['2026-01', '2026-02'] });
      await pushAndCompare(world, [bill('2026-01'), bill('2026-02', { freeze_amount: '7.00' })]);
      await verify(world);
      await pay(world, ['30.00']);
      await turn(world);
      const totals = (table: string) =>
        store.one(
          sql`SELECT ${PartnerAccounts.billCount} bills, ${PartnerAccounts.totalRent} rent,
                     ${PartnerAccounts.totalPayable} payable, ${PartnerAccounts.totalPaid} paid,
                     ${PartnerAccounts.firstBillMonth} first, ${PartnerAccounts.lastBillMonth} last
                FROM ${plain(table)} WHERE ${PartnerAccounts.partnerOrgId} = ${world.partnerOrgId}`,
        );
      const expected = {
        bills: 2,
        rent: '240.00',
        // January: 110 - 30 paid. February: 110 - 7 frozen.
        payable: '183.00',
        paid: '30.00',
        first: '2026-01',
        last: '2026-02',
      };
      expect(await totals('fi_customer_account_partner')).to.deep.equal(expected);
      expect(await totals('fi_customer_account')).to.deep.equal(expected);
    });

    it('DEC-5 ACC-3 a push adds up our own bills only if it changes one, or if the current month’s rent is behind', async () => {
      const world = await makeWorld(store, { ourMonths: ['2026-01'] });
      const addsUpOurBills = async (prepare: () => Promise<unknown> = async () => {}) => {
        await pushAndCompare(world, [bill('2026-01')]);
        await changeData(world, (refresh) => ({ ...refresh, currentMonth: '2026-01' }));
        await prepare();
        const { statements } = await workWithoutEngine(world);
        return statements.some((text) => /carried_sums.* JOIN fi_customer_bill /s.test(text));
      };
      const ours = { partner_org_id: world.partnerOrgId };
      expect(await addsUpOurBills(), 'the first refresh').to.equal(true);
      expect(await addsUpOurBills(), 'nothing has changed').to.equal(false);
      expect(await addsUpOurBills(() => changeRow(store, PlatformBills, ours, { rent: '1.00' }))).to.equal(
        true,
      );
      expect(await addsUpOurBills(() => verify(world)), 'the bill became payable').to.equal(true);
    });

    it('DEC-5 a refresh of the current month changes only the current month of the accounts, and never sets it back', async () => {
      const world = await makeWorld(store, { ourMonths: ['2026-01', '2026-02'] });
      const current = () =>
        store.many(
          sql`SELECT ${PartnerAccounts.currentMonth} month, ${PartnerAccounts.currentMonthRent} rent
                FROM ${PartnerAccounts} WHERE ${PartnerAccounts.partnerOrgId} = ${world.partnerOrgId}
               UNION ALL SELECT ${PlatformAccounts.currentMonth}, ${PlatformAccounts.currentMonthRent}
                FROM ${PlatformAccounts} WHERE ${PlatformAccounts.partnerOrgId} = ${world.partnerOrgId}`,
        );
      for (const [month, expected] of [
        ['2026-02', { month: '2026-02', rent: '120.00' }],
        ['2026-01', { month: '2026-02', rent: '120.00' }],
        ['2026-03', { month: '2026-03', rent: '0.00' }],
      ] as const) {
        await pushAndCompare(world, [
          bill('2026-01', { rent: '120.00' }),
          bill('2026-02', { rent: '120.00' }),
        ]);
        await changeData(world, (refresh) => ({ ...refresh, currentMonth: month }));
        await turn(world);
        expect(await current(), month).to.deep.equal([expected, expected]);
      }
    });

    it('ACC-2 ENG-9 a task that now runs under another attempt is not changed', async () => {
      const world = await makeWorld(store, OURS);
      await pushAndCompare(world, [bill('2026-01')]);
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      await changeTasks(
        store,
        { id: claimed.tasks[0]!.id },
        { runningAttempt: sql`${Tasks.runningAttempt} + 1` },
      );
      const outcome = await workDirectly(store, stages.handlerOf(STAGE), claimed).catch(
        (error: Error) => error,
      );
      expect(outcome).to.be.instanceOf(FencedOutError);
      expect(await outcomesOf(world)).to.deep.equal([]);
      await unclaim(store, claimed);
    });

    it('ACC-3 an account that exceeds the time limit fails alone; if a group exceeds it, its accounts are tried one by one', async () => {
      const world = await makeWorld(store, { stations: 3, ...OURS });
      await pushAndCompare(world, [bill('2026-01')]);
      await verify(world);
      const withoutTime = accountActor({ timeLimitMs: 0 });
      const slot = { stage: STAGE, partnerOrgId: world.partnerOrgId, slotNo: 1 } as const;
      await takeTurn(stages.engine, withoutTime, slot, { contended: false });
      const task = await taskOf(world);
      expect(task).to.include({ status: TaskStatus.PENDING, errorCode: 'ACCOUNT_TOO_SLOW', retryCount: 0 });
      expect(task.errorMessage).to.include('0 ms');
      expect((await outcomesOf(world)).map((row) => [row.station, row.outcome, row.code])).to.deep.equal([
        [world.stations[0]!.platformStationId, 'FAILED', 'ACCOUNT_TOO_SLOW'],
      ]);
      const statuses = await projectionsOf('fi_monthly_income_difference', world);
      expect(new Set(statuses.map((row) => row.status)), 'rolled back').to.deep.equal(
        new Set(['NOT_VERIFIED']),
      );
      await makeDue(world);
      await turn(world);
      expect(await taskOf(world)).to.include({ status: TaskStatus.SUCCESS, finalResult: 'FULL_SUCCESS' });
    });

    it('ACC-3 the configured time limit applies to both kinds of refresh', async () => {
      const world = await makeWorld(store);
      const { partnerOrgId } = world;
      await pushAndCompare(world, [bill('2026-01')]);
      await store.transaction('test', (tx) =>
        requestFullRefresh(tx, { partnerOrgId, cutOffMonth: null, actor: 'test', reason: null }),
      );
      const config = { accounts: { timeLimitMs: 0 }, leases: {} };
      const handlers = buildActors(config as never, store, stages.leases.redis);
      for (const stage of [STAGE, 'account-full'] as const) {
        const claimed = await claim(stages, stage, partnerOrgId);
        const outcome = await workDirectly(store, handlers.get(stage)!, claimed).catch(
          (error: Failure) => error.code,
        );
        expect(outcome, stage).to.equal('ACCOUNT_TOO_SLOW');
        await unclaim(store, claimed);
      }
    });

    it('ACC-3 an account may take exactly 300 seconds, including the wait for its guard', async () => {
      const world = await makeWorld(store);
      await pushAndCompare(world, [bill('2026-01')]);
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      /** Runs the task with a clock that jumps ahead by this time when the guard is locked. */
      const refreshTaking = (durationMs: number) =>
        withStoppedClock(async (setMs) => {
          await workDirectly(store, stages.handlerOf(STAGE), claimed, {
            before: (statement) => {
              if (statement.startsWith(`INSERT INTO ${Guards.text}`)) setMs(durationMs);
            },
          });
        });
      expect(await refreshTaking(300_001).catch((error: Failure) => error.code)).to.equal('ACCOUNT_TOO_SLOW');
      await refreshTaking(300_000);
      await endClaimed(store, claimed);
    });

    it('ACC-3 DEC-5 totals leave out deleted bills; the current month is updated, but never set back', async () => {
      const { partnerOrgId } = await makeWorld(store, { ourMonths: ['2026-01', '2026-02', '2026-03'] });
      const account = () =>
        store.one(
          row<{ id: string }>(
            sql`SELECT * FROM ${PlatformAccounts} WHERE ${PlatformAccounts.partnerOrgId} = ${partnerOrgId}`,
          ),
        );
      const { id } = await account();
      // Each step changes one of our three bills of 120.00, and recalculates the account. The changes add up.
      const steps: [
        billMonth: string,
        billChange: Columns<typeof PlatformBills>,
        currentMonth: string | null,
        expectedAccount: Columns<typeof PlatformAccounts>,
      ][] = [
        // March is deleted, which leaves two bills.
        [
          '2026-03',
          { del_flag: 1 },
          '2026-02',
          { bill_count: 2, last_bill_month: '2026-02', current_month_rent: '120.00' },
        ],
        // The rent of the current month changes. The total is 120 + 5.
        ['2026-02', { rent: '5.00' }, '2026-02', { total_rent: '125.00', current_month_rent: '5.00' }],
        // January is given as the current month, but the account keeps February and its rent.
        [
          '2026-01',
          { pre_rent: '1.00', freeze_amount: '2.00', deduction_amount: '3.00' },
          '2026-01',
          {
            total_pre_rent: '1.00',
            total_freeze: '2.00',
            total_deduction: '3.00',
            current_month_rent: '5.00',
          },
        ],
        // Without a current month (null), the account keeps February too.
        ['2026-01', { del_flag: 1 }, null, { current_month: '2026-02', current_month_rent: '5.00' }],
        // The last bill is deleted.
        [
          '2026-02',
          { del_flag: 1 },
          '2026-02',
          { bill_count: 0, total_rent: '0.00', first_bill_month: null, current_month_rent: '0.00' },
        ],
      ];
      for (const [month, change, currentMonth, expected] of steps) {
        await changeRow(store, PlatformBills, { customer_account_id: id, bill_year_month: month }, change);
        await recalculateAccounts(store, 'platform', [id], currentMonth);
        expect(await account()).to.include(expected);
      }
    });

    it('DIF-6 ACC-8 DEC-20 a refresh after payment was disabled leaves nothing payable, and no verdict on the difference', async () => {
      const world = await makeWorld(store);
      await pushAndCompare(world, [bill('2026-01')]);
      await verify(world);
      const own = { partner_org_id: world.partnerOrgId } satisfies Columns<typeof Differences>;
      await changeRow(store, Differences, own, {
        pre_rent_check_result: 'FAIL',
        pre_rent_check_reason: 'too much',
      });
      await changeRow(store, Partners, own, { payment_flow: 'DISABLED' });
      await turn(world);
      expect(
        await store.one(
          sql`SELECT * FROM ${Differences} WHERE ${Differences.partnerOrgId} = ${world.partnerOrgId}`,
        ),
      ).to.include({
        payment_status: 'NOT_APPLICABLE',
        current_payable: '0.00',
        partner_query_status: null,
        pre_rent_check_result: null,
        pre_rent_check_reason: null,
      } satisfies Columns<typeof Differences>);
    });

    it('ACC-8 ACC-16 DEC-20 DEC-5 a push checks each station with its own amounts, also where a result exists; a bill without a deduction passes', async () => {
      const world = await makeWorld(store, { stations: 2 });
      await acceptPush(
        store,
        world.partnerOrgId,
        world.stations.map((mapping, index) => ({
          mapping,
          bills: [
            // Each station deducts 10.00 in all, which exceeds the pre-rent of the first station only.
            bill('2026-01', { pre_rent: index === 0 ? '9.99' : '10.00' }),
            bill('2026-02', { pre_rent: null, deduction_amount: null }),
          ],
        })),
      );
      await stages.turnsUpTo('income-diff', world.partnerOrgId);
      // A wrong earlier result at the first station, which the check must replace.
      await changeRow(
        store,
        Differences,
        { id: (await ledgerOf(world))[0]!.id },
        { pre_rent_check_result: 'PASS' },
      );
      await turn(world);
      expect((await ledgerOf(world)).map((row) => row.result)).to.deep.equal([
        'FAIL',
        'PASS',
        'PASS',
        'PASS',
      ]);
    });

    it('ACC-4 ACC-9 ENG-16 each account of a group locks its own guard, and its bills wait for its own snapshot request', async () => {
      const world = await makeWorld(store, { stations: 2 });
      // Only the second station gets a snapshot task beforehand, so that the two generations differ.
      await pushAndCompare({ ...world, stations: world.stations.slice(1) }, [bill('2026-01')]);
      await turn(world);
      const made = await pushAndCompare(world, [bill('2026-02')]);
      await workWithoutEngine(world, {
        beforeCommit: async () => {
          expect(await countLockedGuards(store, world)).to.equal(2);
        },
      });
      const [renewed, created] = await listTaskIds(store, {
        partnerOrgId: world.partnerOrgId,
        stage: 'bill-snapshot',
      });
      expect(
        await store.many(
          sql`SELECT ${Places.snapshotTaskId} task, ${Places.snapshotGeneration} generation FROM ${Places}
               WHERE ${Places.pushId} = ${made.pushId} ORDER BY ${Places.rowNo}`,
        ),
      ).to.deep.equal([
        { task: created, generation: 1 },
        { task: renewed, generation: 2 },
      ]);
    });

    // A group has at most 500 differences: 25 × 20 fit, and 23 × 21 = 483, but not 24 × 21 = 504.
    for (const [months, accounts] of [
      [20, 25],
      [21, 23],
    ] as const)
      it(`ACC-1 ACC-5 DIF-12 of a task with 25 accounts and ${months} differences each, one group takes ${accounts} accounts`, async () => {
        const { partnerOrgId } = await makeWorld(store, { stations: 0 });
        const world = { partnerOrgId, stations: await makeMappings(store, partnerOrgId, 25) };
        await pushAndCompare(
          world,
          Array.from({ length: months }, (_, index) => bill(addMonths('2020-01', index))),
        );
        // A push is compared in parts of 500 bills. Only a verification or a payment names more in one task.
        // So the tasks of the push are postponed, and one task is requested for all differences.
        await changeTasks(store, { partnerOrgId, stage: STAGE }, { nextExecuteTime: '2099-01-01' });
        const differences = (await ledgerOf(world)).map(({ id, station, month }) => ({
          diffId: id,
          stationId: station,
          shareMonth: month,
        }));
        await store.transaction('test', (tx) => refreshAccounts(tx, 'TEST', partnerOrgId, differences));
        await workWithoutEngine(world);
        expect((await outcomesOf(world)).map((row) => row.scopes)).to.deep.equal(
          Array(accounts).fill(months),
        );
      });

    it('ACC-9 ACC-13 SNP-1 two tasks of the same station in one transaction each add their month to the snapshot task', async () => {
      const world = await makeWorld(store);
      const { partnerOrgId } = world;
      const months = ['2026-01', '2026-02'];
      const claims: Claimed[] = [];
      for (const [index, month] of months.entries()) {
        await pushAndCompare(world, [bill(month)]);
        // A claim takes one task, so each task is claimed with another slot.
        claims.push(await claim(stages, STAGE, partnerOrgId, index + 1));
      }
      await workDirectly(store, stages.handlerOf(STAGE), {
        ...claims[0]!,
        tasks: claims.flatMap(({ tasks }) => tasks),
      });
      for (const claimed of claims) await endClaimed(store, claimed);
      const [snapshotTask] = await listTasks(store, { partnerOrgId, stage: 'bill-snapshot' });
      expect(snapshotTask!.taskData).to.deep.include({ months });
      expect(await outcomesOf(world)).to.have.length(2);
    });

    it('ACC-3 ACC-4 ACC-9 ACC-13 tasks of different stations in one transaction each get all their results', async () => {
      const world = await makeWorld(store, { stations: 2 });
      const { partnerOrgId } = world;
      const claims: Claimed[] = [];
      const pushes: AcceptedPush[] = [];
      for (const [index, station] of world.stations.entries()) {
        pushes.push(await pushAndCompare({ partnerOrgId, stations: [station] }, [bill('2026-01')]));
        // A claim takes one task, so each task is claimed with another slot.
        claims.push(await claim(stages, STAGE, partnerOrgId, index + 1));
      }
      await verify(world);
      await workDirectly(
        store,
        stages.handlerOf(STAGE),
        { ...claims[0]!, tasks: claims.flatMap(({ tasks }) => tasks) },
        {
          beforeCommit: async () => {
            expect(await countLockedGuards(store, world)).to.equal(2);
          },
        },
      );
      for (const claimed of claims) await endClaimed(store, claimed);
      const totals = await store.many(
        sql`SELECT ${PartnerAccounts.totalPayable} payable FROM ${PartnerAccounts}
             WHERE ${PartnerAccounts.partnerOrgId} = ${partnerOrgId}`,
      );
      expect(totals).to.deep.equal(Array(2).fill({ payable: '110.00' }));
      for (const { pushId } of pushes)
        expect(await placesByRow(store, pushId)).to.deep.equal(['SNAPSHOT_PENDING']);
      expect(await outcomesOf(world)).to.have.length(2);
    });

    it('ACC-3 a task with an invalid month refreshes nothing', async () => {
      const world = await makeWorld(store, OURS);
      await pushAndCompare(world, [bill('2026-01')]);
      await changeData(world, (refresh) => ({ ...refresh, currentMonth: '2026-13' }));
      await turn(world);
      expect((await outcomesOf(world)).map((row) => row.code)).to.deep.equal(['BAD_CURRENT_MONTH']);
    });

    it('ACC-3 an account that was already processed is a duplicate, and is not processed again', async () => {
      const world = await makeWorld(store, { stations: 3, ...OURS });
      const made = await pushAndCompare(world, [bill('2026-01')]);
      const [first, second, third] = world.stations.map((station) => station.platformStationId!);
      const task = await taskOf(world);
      // The stored progress says that the first account is done, although its row has not moved.
      const progress = {
        cursor: first,
        processedAccountCount: 1,
        skippedAccountCount: 0,
        currentAccountId: null,
      };
      await changeTasks(store, { id: task.id }, { result: progress });
      await turn(world);
      expect((await outcomesOf(world)).map((row) => row.station)).to.deep.equal([second, third]);
      expect(await placesByRow(store, made.pushId)).to.deep.equal([
        'ACCOUNT_PENDING',
        'SNAPSHOT_PENDING',
        'SNAPSHOT_PENDING',
      ]);
      expect((await taskOf(world)).progress).to.include({ processedAccountCount: 3, cursor: third });
    });
  });

  describe('pre-rent check', () => {
    for (const [what, preRent, result, status] of [
      ['does not exceed', '100.00', 'PASS', 'PAYABLE'],
      ['exceeds', '9.99', 'FAIL', 'PRE_RENT_FAILED'],
    ] as const) {
      it(`ACC-8 DEC-20 ACC-16 a total deduction that ${what} the cumulative pre-rent: ${result}, ${status}`, async () => {
        const world = await makeWorld(store, OURS);
        await pushAndCompare(world, [bill('2026-01', { pre_rent: preRent })]);
        await verify(world);
        await turn(world);
        const [row] = await ledgerOf(world);
        expect(row!.result).to.equal(result);
        if (result === 'FAIL') expect(row!.reason).to.include('10.00').and.to.include('9.99');
        else expect(row!.reason).to.equal(null);
        expect((await projectionsOf('fi_monthly_income_difference', world))[0]!.status).to.equal(status);
      });
    }

    it('VER-15 a task without batch deductions also repeats the pre-rent check', async () => {
      const world = await makeWorld(store, OURS);
      await pushAndCompare(world, [bill('2026-01')]);
      await store.change(
        sql`UPDATE ${Differences} SET ${Differences.preRentCheckResult} = 'FAIL'
             WHERE ${Differences.partnerOrgId} = ${world.partnerOrgId}`,
      );
      await changeData(world, (refresh) => ({
        ...refresh,
        platformAccountScopes: refresh.platformAccountScopes.map((scope) => ({
          ...scope,
          batchDeduction: null,
        })),
      }));
      await turn(world);
      expect((await ledgerOf(world))[0]!.result).to.equal('PASS');
    });

    it('STA-13 DIF-10 ACC-16 VER-15 the check uses the present totals, also if a later push has added to them', async () => {
      const world = await makeWorld(store);
      await push(world, [bill('2026-01')]);
      // The two bills have a pre-rent of 200.00. The batch deduction is first 10.00, and then 10.00 + 190.01.
      await push(world, [bill('2026-02', { deduction_amount: '190.01' })]);
      await stages.turnsUpTo(STAGE, world.partnerOrgId);
      expect((await ledgerOf(world)).map((row) => row.result)).to.deep.equal(['FAIL', 'FAIL']);
    });

    it('ACC-8 COV-2 ACC-16 a difference of a later push does not take the result of an earlier one; the row is SUPERSEDED, which is no failure', async () => {
      const world = await makeWorld(store, { ourMonths: ['2026-01', '2026-02'] });
      const first = await pushAndCompare(world, [
        bill('2026-01', { pre_rent: '0.00' }),
        bill('2026-02', { pre_rent: '0.00' }),
      ]);
      // The first push's task is claimed and returned without any work, so it still waits when January is pushed again.
      const held = await claim(stages, STAGE, world.partnerOrgId);
      await unclaim(store, held);
      const second = await pushAndCompare(world, [bill('2026-01', { pre_rent: '1.00' })]);
      // Runs only the older task, that of the first push. Its deduction of 20.00 exceeds the pre-rent.
      const done = await workDirectly(store, stages.handlerOf(STAGE), {
        ...(await claim(stages, STAGE, world.partnerOrgId)),
      }).then(
        (value) => value,
        (error: Error) => error,
      );
      expect(done).to.not.be.instanceOf(Error);
      expect(await placesByRow(store, first.pushId)).to.deep.equal(['SUPERSEDED', 'SNAPSHOT_PENDING']);
      expect(
        (await ledgerOf(world)).map((row) => row.result),
        'the later push’s month is untouched',
      ).to.deep.equal([null, 'FAIL']);
      const { by } = await store.one(
        row<{ by: string }>(
          sql`SELECT ${Places.supersededByPushId} \`by\` FROM ${Places}
               WHERE ${Places.pushId} = ${first.pushId} AND ${Places.rowNo} = 1`,
        ),
      );
      expect(by).to.equal(second.pushId);
    });
  });

  it('ACC-8 AMT-1 in SQL too, a bill is worth its rent minus deduction and frozen amount, or its proposal', async () => {
    const readValue = async (db: Db) => {
      const stored = await db.one(
        sql`SELECT ${payableValueOf(PartnerBills)} ${AS.text('worth')}, ${pick(PartnerBills, 'paymentBasis', 'rent', 'preRent', 'ourAmounts', 'raisedTo', 'cutTo')},
                   ${PartnerBills.paidAmount.as('paid')}, ${PartnerBills.deductionAmount.as('deduction')},
                   ${PartnerBills.freezeAmount.as('freeze')} FROM ${PartnerBills}`,
      );
      expect(worthOf(stored).toFixed(2)).to.equal(stored.worth);
      return Number(stored.worth);
    };
    // Each case is [changes to the stored bill, its expected value].
    await expectCases(store, { bill: { rent: 10, pre_rent: 4 } }, readValue, [
      [{}, 10],
      [{ bill: { deduction_amount: 1, freeze_amount: 2 } }, 7],
      [{ bill: { freeze_amount: 11 } }, 0],
      [{ bill: { payment_basis: 'PROPOSAL', deduction_amount: 1, freeze_amount: 2 } }, 4],
      [{ bill: { payment_basis: 'PROPOSAL', pre_rent: null } }, 0],
      [{ bill: { payment_basis: 'PROPOSAL', pre_rent: null, paid_amount: 3 } }, 3],
      [{ bill: { deduction_amount: 11, raised_to: 5 } }, 5],
      [{ bill: { raised_to: 5, cut_to: 20 } }, 10],
      [{ bill: { cut_to: 0 } }, 0],
      [{ bill: { cut_to: 2, raised_to: 6 } }, 6],
      [{ bill: { payment_basis: 'PROPOSAL', cut_to: 3 } }, 3],
      [{ bill: { payment_basis: 'PROPOSAL', pre_rent: null, raised_to: 8 } }, 8],
    ]);
  });

  it('DIF-11 a full refresh uses the only account of each side, and passes over a station without any bill', async () => {
    const task = { partnerOrgId: '1', taskData: { cutOffMonth: '2026-10' } } as never;
    const readAccountIds = (tx: Transaction) =>
      upToCutOff.read(tx, task, [{ platformStationId: '1', scopeCount: 0 }]).then(
        (accounts) => accounts.flatMap((account) => [account.partnerAccountId, account.platformAccountId]),
        (error: Failure) => error.code,
      );
    // Platform station 1 has the partner's account 2 and our account 3. Each case changes these rows (`[]` removes
    // one), and expects [the partner's account, our account] or an error code.
    await expectCases(store, { mapping: {}, account: { id: 2 }, ownAccount: { id: 3 } }, readAccountIds, [
      [{}, ['2', '3']],
      [{ account: { del_flag: 1 } }, [null, '3']],
      [{ account: OTHER.partner }, [null, '3']],
      [{ account: OTHER.stationNo }, [null, '3']],
      [{ account: OTHER.partner, mapping: OTHER.partner }, [null, '3']],
      [{ ownAccount: { del_flag: 1 } }, ['2', null]],
      [{ ownAccount: OTHER.partner }, ['2', null]],
      [{ account: [], ownAccount: [] }, []],
    ]);
  });

  it('DEC-5 each total of a partner’s account adds up its own amount over all months, without deleted bills and other accounts', async () => {
    const bill = {
      rent: 60,
      pre_rent: 1,
      freeze_amount: 2,
      deduction_amount: 3,
      current_payable: 4,
      paid_amount: 5,
    } satisfies Columns<typeof PartnerBills>;
    // Four bills with these amounts. The first two count; `{}` is a bill of account 1 for 2026-10.
    const bills = [
      {},
      { id: 2, bill_year_month: '2010-01' },
      { id: 3, bill_year_month: '2026-11', del_flag: 1 },
      { id: 4, customer_account_id: 2 },
    ] satisfies Columns<typeof PartnerBills>[];
    const a = PartnerAccounts;
    const recalculate = async (db: Db) => {
      await recalculateAccounts(db, 'partner', ['1'], '2010-01');
      const totals = await db.one<object>(
        sql`SELECT ${a.billCount}, ${a.totalRent}, ${a.totalPreRent}, ${a.totalFreeze}, ${a.totalDeduction},
                   ${a.totalPayable}, ${a.totalPaid}, ${a.firstBillMonth}, ${a.lastBillMonth}, ${a.currentMonthRent}
              FROM ${a}`,
      );
      return Object.values(totals);
    };
    // One case: [the stored rows, the expected values in the order of the SELECT]. Each total is twice the amount.
    await expectCases(store, { account: {}, bill }, recalculate, [
      [
        { bill: bills },
        [2, '120.00', '2.00', '4.00', '6.00', '8.00', '10.00', '2010-01', '2026-10', '60.00'],
      ],
    ]);
  });
});
