/**
 * The refresh of a whole partner, by the account stage (ACC-14, DIF-14, DEC-20).
 *
 * Each test has its own partner with one or more stations (a "world"). By default, `bill()` has a rent of 120.00, a
 * pre-rent of 100.00 and a deduction of 10.00. So 110.00 is payable once it is verified and refreshed. Most tests have
 * bills for January to March, and refresh up to February (`CUT_OFF`).
 *
 * `turn` lets the real engine run all due tasks. `claim` and `workDirectly` run a single step (one transaction) without
 * the engine. A step takes up to 25 accounts and 500 differences. Counters call a difference a "scope".
 */

import { expect } from 'chai';
import {
  type RequestedFullRefresh,
  requestFullRefresh,
} from '../../src/actions/ledger/request-full-refresh.ts';
import type { RefreshProgress } from '../../src/domain/ledger/account-refresh.ts';
import type { FullRefresh } from '../../src/domain/ledger/full-refresh.ts';
import { snapshotTaskCode } from '../../src/domain/tasks/task-codes.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { IncomeDifference } from '../../src/store/entities/difference.ts';
import { StationGuard } from '../../src/store/entities/engine.ts';
import { PartnerBill } from '../../src/store/entities/income.ts';
import { Partner } from '../../src/store/entities/partner.ts';
import { AccountOutcome } from '../../src/store/entities/push.ts';
import { listAccountStations } from '../../src/store/ledger/partner-walk.ts';
import { AS, alias, insertInto, pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { kindOf } from '../../src/store/tasks/guards.ts';
import { requestStop } from '../../src/store/tasks/stage-control.ts';
import { isStopRequested } from '../../src/store/tasks/task-lists.ts';
import { hasUnfinishedRefresh, resumeIfStopped } from '../../src/store/tasks/waiting-tasks.ts';
import { checkPlaces } from '../support/checks/recompute-places.ts';
import { plain } from '../support/database/plain-sql.ts';
import {
  Differences,
  Guards,
  Mappings,
  PartnerAccounts,
  PartnerBills,
  Partners,
  PlatformAccounts,
  PlatformBills,
  Tasks,
} from '../support/database/tables.ts';
import { dueInMs, holdRows, makeTask, readTask, statusOf, untilWaiting } from '../support/engine/engine.ts';
import {
  changeTasks,
  getTask,
  listTaskIds,
  listTasks,
  makeTasksDue,
  type TaskChanges,
} from '../support/engine/tasks.ts';
import { whileTurnWaits } from '../support/faults/while-waiting.ts';
import {
  type Columns,
  changeRow,
  insertNumberedRow,
  insertRow,
  makeDifference,
  makeMapping,
  makeMappings,
  makePlatformAccount,
  makePlatformBill,
  makePropStation,
} from '../support/rows/factory.ts';
import {
  type AcceptedPush,
  acceptPush,
  bill,
  claim,
  makeStagedPartner,
  makeWorld,
  openStages,
  placesByRow,
  pushBills,
  type Stages,
  unclaim,
  type World,
  workDirectly,
} from '../support/worlds/stages.ts';

const partnerBill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const Outcomes = alias(AccountOutcome, 'o');

const STAGE = 'account-full';
const MONTHS = ['2026-01', '2026-02', '2026-03'];
const CUT_OFF = '2026-02';
/** Our bills, the partner's bills and the differences. Their payment columns have the same names. */
const TABLES = ['fi_customer_bill', 'fi_customer_bill_partner', 'fi_monthly_income_difference'] as const;

describe('actors: full refresh', () => {
  let stages: Stages;
  let store: Store;
  before(async () => {
    // Some tests keep a turn waiting for a guard.
    stages = await openStages({ lockWaitTimeoutS: 30 });
    store = stages.store;
  });
  after(() => stages.close());

  interface RefreshedWorld extends World {
    readonly push: AcceptedPush;
  }
  /** Creates stations with three processed bills each. `ours` says how many of them also have bills of our own. */
  async function makeRefreshedWorld(
    size: { stations?: number; ours?: number } = {},
  ): Promise<RefreshedWorld> {
    const { stations = 2, ours = stations } = size;
    const world = await makeWorld(store, { stations, ourMonths: MONTHS, ourStations: ours });
    const push = await pushBills(
      store,
      world,
      MONTHS.map((month) => bill(month)),
    );
    await stages.turnsUpTo('bill-snapshot', world.partnerOrgId);
    return { ...world, push };
  }
  /**
   * Creates `count` stations with an account of ours only, and `months` differences each, from 2010-01 on. Returns the
   * ids of the platform stations.
   */
  async function makeOwnStations(partnerOrgId: string, count: number, months: number): Promise<string[]> {
    const made: string[] = [];
    for (let index = 0; index < count; index++) {
      const platformStationId = await makePropStation(store);
      made.push(platformStationId);
      const accountId = await makePlatformAccount(store, { partnerOrgId, platformStationId });
      if (months === 0) continue;
      await store.change(
        insertInto(
          IncomeDifference,
          Array.from({ length: months }, (_, month) => ({
            partnerOrgId,
            stationId: platformStationId,
            shareMonth: new Date(Date.UTC(2010, month)).toISOString().slice(0, 7),
            projectCompanyId: '1',
            platformAccountId: accountId,
            status: 'PLATFORM_ONLY' as const,
          })),
        ),
      );
    }
    return made;
  }

  const requestRefresh = (
    partnerOrgId: string,
    cutOffMonth: string | null = CUT_OFF,
  ): Promise<RequestedFullRefresh> =>
    store.transaction('test', async (tx) => {
      await tx.lock(Partner, partnerOrgId);
      return requestFullRefresh(tx, { partnerOrgId, cutOffMonth, actor: 'test', reason: null });
    });
  const turn = (partnerOrgId: string) => stages.turn(STAGE, partnerOrgId);
  /** The task of a refresh. Its `progress.cursor` is the platform station of the last processed account. */
  const taskOf = async ({ taskCode }: RequestedFullRefresh) => {
    const task = await readTask(store, taskCode);
    return { ...task, progress: task.result as RefreshProgress };
  };
  /**
   * Marks the bills as verified without refreshing them. They become payable only if the tested refresh reaches them.
   */
  const verify = (partnerOrgId: string) =>
    store.change(
      sql`UPDATE ${PartnerBills} SET ${PartnerBills.partnerQueryStatus} = ${'VERIFIED'}
           WHERE ${PartnerBills.partnerOrgId} = ${partnerOrgId}`,
    );
  const setFlow = (partnerOrgId: string, flow: string) =>
    store.change(
      sql`UPDATE ${Partners} SET ${Partners.paymentFlow} = ${flow} WHERE ${Partners.partnerOrgId} = ${partnerOrgId}`,
    );
  const stationsOf = (world: World) => world.stations.map((station) => station.platformStationId!);
  const monthOf = (table: string) =>
    table === 'fi_monthly_income_difference' ? Differences.shareMonth : PartnerBills.billYearMonth;
  /** The distinct combinations of month, payment status and payable amount. */
  const projectionsOf = async (table: string, partnerOrgId: string) => {
    const rows = await store.many(
      sql`SELECT DISTINCT CONCAT(${monthOf(table)}, ' ', ${PartnerBills.paymentStatus}, ' ',
              ${PartnerBills.currentPayable}) ${AS.text('text')}
            FROM ${plain(table)} WHERE ${PartnerBills.partnerOrgId} = ${partnerOrgId} ORDER BY 1`,
    );
    return rows.map((row) => row.text);
  };
  const verdictsOf = (partnerOrgId: string) =>
    store.many(
      sql`SELECT ${difference.id}, ${difference.partnerQueryStatus} verdict, ${difference.preRentCheckResult} result,
                 ${difference.preRentCheckReason} reason,
                 ${partnerBill.partnerQueryStatus} billVerdict, ${difference.financialVersion} version
            FROM ${difference} LEFT JOIN ${partnerBill} ON ${partnerBill.id} = ${difference.partnerBillId}
           WHERE ${difference.partnerOrgId} = ${partnerOrgId} ORDER BY ${difference.id}`,
    );
  const outcomesOf = async ({ taskCode }: RequestedFullRefresh) =>
    store.many<{
      station: string;
      outcome: string;
      code: string;
      scopes: number;
    }>(sql`SELECT ${Outcomes.platformStationId.as('station')}, ${pick(Outcomes, 'outcome')},
               ${Outcomes.errorCode.as('code')}, ${Outcomes.scopeCount.as('scopes')}
          FROM ${Outcomes}
         WHERE ${Outcomes.taskId} IN (${await listTaskIds(store, { taskCode })}) ORDER BY ${Outcomes.id}`);
  const snapshotTasks = async (partnerOrgId: string) => {
    const tasks = await listTasks<{ months: string[]; mode: string; source: string }>(store, {
      partnerOrgId,
      stage: 'bill-snapshot',
    });
    return tasks
      .map(({ taskCode, requestGeneration, status, taskData: { months, mode, source } }) => ({
        code: taskCode,
        generation: requestGeneration,
        status,
        months,
        mode,
        source,
      }))
      .sort((one, other) => (one.code < other.code ? -1 : 1));
  };

  describe('accounts and months of a refresh', () => {
    it('ACC-14 all accounts of the partner, on one or both sides, are refreshed up to the given month on all three tables', async () => {
      const world = await makeRefreshedWorld({ stations: 3, ours: 2 });
      const { partnerOrgId } = world;
      const [own] = await makeOwnStations(partnerOrgId, 1, 0);
      const bystander = await makeRefreshedWorld({ stations: 1 });
      await verify(partnerOrgId);
      await verify(bystander.partnerOrgId);
      const requested = await requestRefresh(partnerOrgId);
      await turn(partnerOrgId);
      expect(await taskOf(requested)).to.include({ status: TaskStatus.SUCCESS, finalResult: 'FULL_SUCCESS' });
      expect((await taskOf(requested)).progress).to.include({
        processedAccountCount: 4,
        skippedAccountCount: 0,
        cursor: own,
      });
      for (const table of TABLES)
        expect(await projectionsOf(table, partnerOrgId), table).to.deep.equal([
          '2026-01 PAYABLE 110.00',
          '2026-02 PAYABLE 110.00',
          '2026-03 NOT_VERIFIED 0.00',
        ]);
      expect(
        await projectionsOf('fi_monthly_income_difference', bystander.partnerOrgId),
        'another partner',
      ).to.deep.equal(MONTHS.map((month) => `${month} NOT_VERIFIED 0.00`));
    });

    it('ACC-14 DEC-5 payable amounts are included in the totals of both sides’ accounts', async () => {
      const world = await makeRefreshedWorld({ stations: 1 });
      await verify(world.partnerOrgId);
      await requestRefresh(world.partnerOrgId);
      await turn(world.partnerOrgId);
      const totals = await store.many(
        sql`SELECT ${PartnerAccounts.totalPayable} payable FROM ${PartnerAccounts}
             WHERE ${PartnerAccounts.partnerOrgId} = ${world.partnerOrgId}
             UNION ALL SELECT ${PlatformAccounts.totalPayable} FROM ${PlatformAccounts}
             WHERE ${PlatformAccounts.partnerOrgId} = ${world.partnerOrgId}`,
      );
      // January and February, 110.00 each.
      expect(totals).to.deep.equal([{ payable: '220.00' }, { payable: '220.00' }]);
    });

    it('ACC-14 ACC-6 ACC-9 snapshots are requested only for the refreshed months, and only for accounts that have any', async () => {
      const world = await makeRefreshedWorld({ stations: 2, ours: 1 });
      const { partnerOrgId } = world;
      await makeOwnStations(partnerOrgId, 1, 0);
      await requestRefresh(partnerOrgId);
      stages.wake.woken.length = 0;
      await turn(partnerOrgId);
      expect(stages.wake.woken).to.include(`bill-snapshot/${partnerOrgId}`);
      const tasks = await snapshotTasks(partnerOrgId);
      expect(tasks.map((task) => task.code).sort()).to.deep.equal(
        stationsOf(world)
          .map((station) => snapshotTaskCode(partnerOrgId, station))
          .sort(),
      );
      for (const task of tasks)
        expect(task).to.deep.include({
          // The push made the first request.
          generation: 2,
          status: TaskStatus.PENDING,
          months: ['2026-01', '2026-02'],
          mode: 'EXISTING_ONLY_REFRESH',
          source: 'BULK_STATUS_REFRESH_ACCOUNT',
        });
    });

    it('ACC-14 DEC-2 without a given month, the refresh covers all months up to the current one', async () => {
      const world = await makeRefreshedWorld({ stations: 1 });
      await verify(world.partnerOrgId);
      const { now } = await store.one(
        sql`SELECT DATE_FORMAT(NOW(3) + INTERVAL 8 HOUR, '%Y-%m') ${AS.text('now')}`,
      );
      const requested = await requestRefresh(world.partnerOrgId, null);
      expect(requested.cutOffMonth).to.equal(now);
      await turn(world.partnerOrgId);
      expect(await projectionsOf('fi_monthly_income_difference', world.partnerOrgId)).to.deep.equal(
        MONTHS.map((month) => `${month} PAYABLE 110.00`),
      );
    });

    it('ACC-14 DIF-6 ACC-1 the task contains no list of accounts; they are read page by page', async () => {
      const { partnerOrgId } = await makeStagedPartner(store);
      const stations = await makeOwnStations(partnerOrgId, 27, 1);
      const requested = await requestRefresh(partnerOrgId);
      const { taskData } = await taskOf(requested);
      expect(Object.keys(taskData as FullRefresh).sort()).to.deep.equal([
        'bulkType',
        'changeId',
        'currentMonth',
        'cutOffMonth',
        'payloadVersion',
        'scopeStatusStrategy',
      ]);
      const claimed = await claim(stages, STAGE, partnerOrgId);
      const first = await workDirectly(store, stages.handlerOf(STAGE), claimed);
      expect([...first.results.values()]).to.deep.equal([{ kind: 'continues' }]);
      expect((await taskOf(requested)).progress).to.include({
        processedAccountCount: 25,
        cursor: stations[24],
      });
      const second = await workDirectly(store, stages.handlerOf(STAGE), claimed);
      expect([...second.results.values()][0]).to.deep.include({
        kind: 'succeeded',
        finalResult: 'FULL_SUCCESS',
      });
      expect((await taskOf(requested)).progress).to.include({
        processedAccountCount: 27,
        cursor: stations[26],
      });
      await unclaim(store, claimed);
    });

    it('ACC-14 ENG-15 ACC-1 a step processes at most 500 differences; an account with more is processed alone', async () => {
      const { partnerOrgId } = await makeStagedPartner(store);
      for (const months of [200, 240, 60, 1, 600]) await makeOwnStations(partnerOrgId, 1, months);
      const requested = await requestRefresh(partnerOrgId, '2099-12');
      const claimed = await claim(stages, STAGE, partnerOrgId);
      const processed: number[] = [];
      for (let step = 0; step < 2; step++) {
        await workDirectly(store, stages.handlerOf(STAGE), claimed);
        processed.push((await taskOf(requested)).progress.processedAccountCount);
      }
      // The first step takes three accounts (200 + 240 + 60 = 500). The second takes one, because 1 + 600 is too many.
      expect(processed).to.deep.equal([3, 4]);
      // The third step takes the last account, and fails because a snapshot task holds at most 240 months.
      const outcome = await workDirectly(store, stages.handlerOf(STAGE), claimed).catch(
        (error: { code: string }) => error.code,
      );
      expect(outcome, 'the large account is not left out').to.equal('SNAPSHOT_CAPACITY');
      await unclaim(store, claimed);
    });

    it('ACC-14 VER-17 each page has the next stations with a mapping, an account of ours or a difference, of this partner only', async () => {
      const { partnerOrgId } = await makeStagedPartner(store);
      const { partnerOrgId: other } = await makeStagedPartner(store);
      const mappings = await makeMappings(store, partnerOrgId, 9);
      const stationAt = (index: number, partner = partnerOrgId) => ({
        partnerOrgId: partner,
        platformStationId: mappings[index]!.platformStationId!,
      });
      const makePartnerAccount = (index: number, partner: string, del_flag: number) =>
        insertRow(store, PartnerAccounts, {
          partner_org_id: partner,
          partner_station_no: mappings[index]!.partnerStationNo,
          push_id: '1',
          accept_no: '1',
          del_flag,
        });
      // Not listed: station 0 has only deleted accounts, and station 1 only rows of the other partner. Like stations 2
      // to 5, they have lost their mappings. Station 8 has only its mapping.
      await store.change(sql`UPDATE ${Mappings} SET ${Mappings.platformStationId} = NULL
        WHERE ${Mappings.platformStationId} IN (${mappings.slice(0, 6).map((one) => one.platformStationId!)})`);
      await makePlatformAccount(store, stationAt(0), { del_flag: 1 });
      await makePartnerAccount(0, partnerOrgId, 1);
      await makePlatformAccount(store, stationAt(1, other));
      await makePartnerAccount(1, other, 0);
      // The other partner's difference at station 4 must not be counted either.
      for (const index of [1, 4]) await makeDifference(store, { ...stationAt(index, other), month: CUT_OFF });
      // Stations 2 and 3 have accounts of ours. Station 2 has two, and must be listed once.
      for (const index of [2, 2, 3]) await makePlatformAccount(store, stationAt(index));
      // Stations 4 and 5 have only differences, two of them up to the cut-off month.
      for (const index of [4, 5])
        for (const month of MONTHS) await makeDifference(store, { ...stationAt(index), month });
      // Stations 6 and 7 have only the partner's account.
      for (const index of [6, 7]) await makePartnerAccount(index, partnerOrgId, 0);
      let afterStationId = '0';
      // The expected pages: [their stations, the number of differences of each station].
      for (const [indexes, scopeCount] of [
        [[2, 3], 0],
        [[4, 5], 2],
        [[6, 7], 0],
        [[8], 0],
        [[], 0],
      ] as const) {
        const page = await listAccountStations(store, {
          partnerOrgId,
          afterStationId,
          cutOffMonth: CUT_OFF,
          limit: 2,
        });
        expect(page).to.deep.equal(
          indexes.map((index) => ({ platformStationId: stationAt(index).platformStationId, scopeCount })),
        );
        afterStationId = page.at(-1)?.platformStationId ?? afterStationId;
      }
    });

    it('ACC-7 ACC-14 a bill that only we have gets the status of its difference; the account gets the current month', async () => {
      const { partnerOrgId } = await makeStagedPartner(store, { payment_flow: 'DISABLED' });
      const where = { partnerOrgId, platformStationId: await makePropStation(store), month: CUT_OFF };
      const accountId = await makePlatformAccount(store, where);
      await makeDifference(store, where, {
        platform_bill_id: await makePlatformBill(store, { ...where, accountId }),
      });
      const { currentMonth } = (await taskOf(await requestRefresh(partnerOrgId))).taskData as FullRefresh;
      await turn(partnerOrgId);
      for (const table of [PlatformBills, Differences])
        expect(await projectionsOf(table.text, partnerOrgId)).to.deep.equal(['2026-02 NOT_APPLICABLE 0.00']);
      expect(currentMonth).to.not.equal(CUT_OFF);
      expect(
        await store.one(
          sql`SELECT ${PlatformAccounts.currentMonth} month FROM ${PlatformAccounts}
               WHERE ${PlatformAccounts.id} = ${accountId}`,
        ),
      ).to.deep.equal({ month: currentMonth });
    });

    it('DIF-6 ACC-16 no pre-rent check is made while payment is disabled', async () => {
      const world = await makeWorld(store, { partner: { payment_flow: 'DISABLED' } });
      await pushBills(store, world, [bill(CUT_OFF)]);
      await stages.turnsUpTo('income-diff', world.partnerOrgId);
      await requestRefresh(world.partnerOrgId);
      await turn(world.partnerOrgId);
      expect((await verdictsOf(world.partnerOrgId))[0]).to.include({ result: null });
    });

    it('ACC-14 an invalid current month fails the task', async () => {
      const { partnerOrgId } = await makeWorld(store, { ourMonths: [CUT_OFF] });
      const requested = await requestRefresh(partnerOrgId);
      const { id, taskData } = await taskOf(requested);
      await changeTasks(
        store,
        { id },
        { taskData: { ...(taskData as FullRefresh), currentMonth: '2026-13' } },
      );
      await turn(partnerOrgId);
      expect(await taskOf(requested)).to.include({ errorCode: 'BAD_CUT_OFF_MONTH' });
    });

    it('ACC-14 a partner without accounts is refreshed immediately', async () => {
      const { partnerOrgId } = await makeStagedPartner(store);
      const requested = await requestRefresh(partnerOrgId);
      await turn(partnerOrgId);
      expect(await taskOf(requested)).to.include({ status: TaskStatus.SUCCESS, finalResult: 'FULL_SUCCESS' });
    });

    it('ACC-6 ACC-14 the refresh leaves out another partner with the same platform station and station number', async () => {
      const world = await makeRefreshedWorld({ stations: 1 });
      const { partnerStationNo, platformStationId } = world.stations[0]!;
      const other = await makeWorld(store, {
        mapping: { partner_station_no: partnerStationNo, platform_station_id: platformStationId },
      });
      await pushBills(store, other, [bill('2025-12')]);
      await stages.turnsUpTo('bill-snapshot', other.partnerOrgId);
      await verify(other.partnerOrgId);
      const requested = await requestRefresh(world.partnerOrgId);
      await turn(world.partnerOrgId);
      expect(await statusOf(store, requested.taskCode)).to.equal('SUCCESS');
      expect(await projectionsOf('fi_monthly_income_difference', other.partnerOrgId)).to.deep.equal([
        '2025-12 NOT_VERIFIED 0.00',
      ]);
    });

    it('ACC-14 ENG-16 a difference that is created while the refresh waits for the account’s guard is refreshed, too', async () => {
      const world = await makeRefreshedWorld({ stations: 1 });
      const { partnerOrgId } = world;
      const [station] = stationsOf(world);
      const requested = await requestRefresh(partnerOrgId, '2026-12');
      await whileTurnWaits(
        stages,
        station!,
        () => turn(partnerOrgId),
        (tx) =>
          insertNumberedRow(tx, Differences, {
            partner_org_id: partnerOrgId,
            station_id: station!,
            share_month: '2026-04',
            project_company_id: '1',
            status: 'PLATFORM_ONLY',
            // A wrong status, which shows whether the refresh has seen this row.
            payment_status: 'NOT_APPLICABLE',
          }),
      );
      expect(await statusOf(store, requested.taskCode)).to.equal('SUCCESS');
      expect(await projectionsOf('fi_monthly_income_difference', partnerOrgId)).to.include(
        '2026-04 NOT_VERIFIED 0.00',
      );
    });
  });

  it('ACC-14 DIF-6 an account that only the partner has, and whose first bills are not compared yet, is refreshed, too', async () => {
    const { partnerOrgId } = await makeStagedPartner(store);
    const mapping = await makeMapping(store, partnerOrgId);
    await acceptPush(store, partnerOrgId, [{ mapping, bills: [bill('2026-01')] }]);
    await stages.turn('bill-station', partnerOrgId);
    const requested = await requestRefresh(partnerOrgId);
    const station = mapping.platformStationId!;
    await whileTurnWaits(
      stages,
      station,
      () => turn(partnerOrgId),
      // While the refresh waits for the guard, the difference appears with an outdated status, as if its comparison had
      // begun while payment was still disabled.
      (tx) =>
        insertNumberedRow(tx, Differences, {
          partner_org_id: partnerOrgId,
          station_id: station,
          share_month: '2026-01',
          project_company_id: '1',
          status: 'PARTNER_ONLY',
          payment_status: 'NOT_APPLICABLE',
        }),
    );
    expect((await taskOf(requested)).progress).to.include({ processedAccountCount: 1, cursor: station });
    expect(await projectionsOf('fi_monthly_income_difference', partnerOrgId)).to.deep.equal([
      '2026-01 NOT_VERIFIED 0.00',
    ]);
  });

  describe('unchanged data', () => {
    for (const flow of ['ENABLED', 'DISABLED']) {
      it(`DEC-20 ACC-14 the refresh does not change verification, financial version and a current pre-rent check if the payment flow is ${flow}`, async () => {
        const world = await makeRefreshedWorld({ stations: 1 });
        const { partnerOrgId } = world;
        await store.change(
          sql`UPDATE ${Differences}
                 SET ${Differences.partnerQueryStatus} = 'UNQUALIFIED'
               WHERE ${Differences.partnerOrgId} = ${partnerOrgId}`,
        );
        const before = await verdictsOf(partnerOrgId);
        await setFlow(partnerOrgId, flow);
        await requestRefresh(partnerOrgId);
        await turn(partnerOrgId);
        expect(await verdictsOf(partnerOrgId)).to.deep.equal(before);
      });
    }

    it('ACC-14 the refresh does not move pushed rows to another place', async () => {
      const world = await makeRefreshedWorld({ stations: 2 });
      const before = await placesByRow(store, world.push.pushId);
      await requestRefresh(world.partnerOrgId);
      await turn(world.partnerOrgId);
      await stages.turn('bill-snapshot', world.partnerOrgId);
      expect(await placesByRow(store, world.push.pushId)).to.deep.equal(before);
      const faults = await checkPlaces(store);
      expect(faults.filter((fault) => fault.startsWith(`push ${world.push.pushId} `))).to.deep.equal([]);
    });

    it('ACC-14 ACC-13 successful accounts are counted, but not listed one by one', async () => {
      const world = await makeRefreshedWorld({ stations: 2 });
      const requested = await requestRefresh(world.partnerOrgId);
      await turn(world.partnerOrgId);
      expect((await taskOf(requested)).progress.processedAccountCount).to.equal(2);
      expect(await outcomesOf(requested)).to.deep.equal([]);
    });
  });

  describe('disabling and enabling payment', () => {
    it('DIF-6 DEC-20 if payment is disabled, all three tables have NOT_APPLICABLE; after it is enabled again, the status follows from the bills', async () => {
      const world = await makeRefreshedWorld({ stations: 2, ours: 2 });
      const { partnerOrgId } = world;
      await makeOwnStations(partnerOrgId, 1, 0);
      await verify(partnerOrgId);
      await requestRefresh(partnerOrgId, null);
      await turn(partnerOrgId);
      const payable = MONTHS.map((month) => `${month} PAYABLE 110.00`);
      for (const [flow, expected] of [
        ['DISABLED', MONTHS.map((month) => `${month} NOT_APPLICABLE 0.00`)],
        ['ENABLED', payable],
      ] as const) {
        await setFlow(partnerOrgId, flow);
        await requestRefresh(partnerOrgId, null);
        await turn(partnerOrgId);
        for (const table of TABLES)
          expect(await projectionsOf(table, partnerOrgId), `${flow} ${table}`).to.deep.equal(expected);
      }
    });

    it('DIF-6 DEC-18 while the payment flow is not decided, the task fails and is retried', async () => {
      const world = await makeRefreshedWorld({ stations: 1 });
      const { partnerOrgId } = world;
      const requested = await requestRefresh(partnerOrgId);
      await store.change(
        sql`UPDATE ${Partners} SET ${Partners.paymentFlow} = NULL WHERE ${Partners.partnerOrgId} = ${partnerOrgId}`,
      );
      await turn(partnerOrgId);
      expect(await taskOf(requested)).to.include({
        status: TaskStatus.FAILED,
        retryCount: 1,
        errorCode: 'PAYMENT_FLOW_UNRESOLVED',
        claimable: 1,
      });
      expect(await outcomesOf(requested)).to.deep.equal([]);
    });
  });

  describe('steps and failures', () => {
    const makeDue = ({ taskCode }: RequestedFullRefresh) => makeTasksDue(store, { taskCode });

    it('ACC-11 ACC-14 a stop request ends the refresh after the current group; when resumed, it continues with the next account', async () => {
      const { partnerOrgId } = await makeStagedPartner(store);
      const stations = await makeOwnStations(partnerOrgId, 3, 240);
      // A step takes up to 500 differences. With 240 each, the third account needs a second step.
      const requested = await requestRefresh(partnerOrgId, '2099-12');
      // A locked guard keeps the first step waiting until the stop has been requested.
      await makeGuards(stations);
      const held = await holdRows(
        await stages.testStore.openAnother(),
        sql`SELECT ${Guards.fence} FROM ${Guards} WHERE ${Guards.platformStationId} = ${stations[1]!} FOR UPDATE`,
      );
      const running = turn(partnerOrgId);
      await untilWaiting(store);
      await requestStop(store, (await taskOf(requested)).id, 'operator');
      await held.release();
      await running;
      const stopped = await taskOf(requested);
      expect(stopped).to.include({
        status: TaskStatus.PENDING,
        activation: Activation.STOPPED,
        retryCount: 0,
        crashCount: 0,
        errorCode: null,
      });
      expect(stopped.progress).to.include({ cursor: stations[1], processedAccountCount: 2 });
      await turn(partnerOrgId);
      expect((await taskOf(requested)).runningAttempt, 'stopped is not claimed').to.equal(1);
      await resumeIfStopped(store, stopped.id);
      await turn(partnerOrgId);
      expect(await taskOf(requested)).to.include({
        status: TaskStatus.SUCCESS,
        finalResult: 'FULL_SUCCESS',
        runningAttempt: 2,
      });
      expect((await taskOf(requested)).progress).to.include({
        cursor: stations[2],
        processedAccountCount: 3,
      });
    });

    it('ACC-10 ACC-12 ACC-14 ACC-13 an account that fails three times is skipped and listed; the other accounts are refreshed', async () => {
      const world = await makeRefreshedWorld({ stations: 3 });
      const { partnerOrgId } = world;
      await verify(partnerOrgId);
      // The second station loses its accounts on both sides but keeps its differences, so its refresh fails.
      const [first, second, third] = stationsOf(world);
      await store.change(
        sql`UPDATE ${PlatformAccounts} SET ${PlatformAccounts.delFlag} = 1
             WHERE ${PlatformAccounts.smallStationId} = ${second!}`,
      );
      await store.change(
        sql`UPDATE ${PartnerAccounts} SET ${PartnerAccounts.delFlag} = 1
             WHERE ${PartnerAccounts.partnerOrgId} = ${partnerOrgId}
               AND ${PartnerAccounts.partnerStationNo} = ${world.stations[1]!.partnerStationNo}`,
      );
      const requested = await requestRefresh(partnerOrgId);
      const waits: number[] = [];
      for (let run = 0; run < 2; run++) {
        await turn(partnerOrgId);
        const task = await taskOf(requested);
        expect(task).to.include({
          status: TaskStatus.PENDING,
          retryCount: 0,
          finalResult: 'RUNNING',
          errorCode: 'ACCOUNT_MISSING',
        });
        expect(task.progress).to.include({
          cursor: first,
          currentAccountId: second,
          currentAccountRetryCount: run + 1,
        });
        waits.push(Math.ceil((await dueInMs(store, requested.taskCode)) / 1_000));
        await makeDue(requested);
      }
      // An account waits 2 s after its first failure, and 10 s after its second.
      expect(waits).to.deep.equal([2, 10]);
      await turn(partnerOrgId);
      const task = await taskOf(requested);
      expect(task).to.include({ status: TaskStatus.SUCCESS, finalResult: 'PARTIAL_SUCCESS' });
      expect(task.progress).to.include({
        cursor: third,
        processedAccountCount: 3,
        skippedAccountCount: 1,
        skippedScopeCount: 2,
        failedAttemptCount: 3,
        // Three attempts with two differences each.
        failedScopeCount: 6,
        lastSkippedAccountId: second,
        currentAccountId: null,
      });
      expect(await outcomesOf(requested)).to.deep.equal([
        { station: second, outcome: 'FAILED', code: 'ACCOUNT_MISSING', scopes: 2 },
        { station: second, outcome: 'FAILED', code: 'ACCOUNT_MISSING', scopes: 2 },
        { station: second, outcome: 'SKIPPED', code: 'ACCOUNT_MISSING', scopes: 2 },
      ]);
      const payable = await store.many(
        sql`SELECT DISTINCT ${Differences.stationId.as('station')} FROM ${Differences}
             WHERE ${Differences.partnerOrgId} = ${partnerOrgId} AND ${Differences.paymentStatus} = 'PAYABLE'
             ORDER BY 1`,
      );
      expect(payable.map((row) => row.station)).to.deep.equal([first, third]);
    });

    it('DIF-11 ACC-14 if a station has two platform accounts, the refresh of its account fails, and neither is chosen', async () => {
      const world = await makeRefreshedWorld({ stations: 1 });
      await makePlatformAccount(store, {
        partnerOrgId: world.partnerOrgId,
        platformStationId: stationsOf(world)[0]!,
      });
      const requested = await requestRefresh(world.partnerOrgId);
      await turn(world.partnerOrgId);
      expect((await outcomesOf(requested)).map((row) => row.code)).to.deep.equal(['DUPLICATE_ACCOUNT']);
    });

    it('ACC-6 ACC-14 an invalid month fails its account', async () => {
      const world = await makeRefreshedWorld({ stations: 1 });
      await store.change(
        sql`UPDATE ${Differences} SET ${Differences.shareMonth} = '2026-00'
             WHERE ${Differences.partnerOrgId} = ${world.partnerOrgId} AND ${Differences.shareMonth} = '2026-01'`,
      );
      const requested = await requestRefresh(world.partnerOrgId);
      await turn(world.partnerOrgId);
      expect((await outcomesOf(requested)).map((row) => row.code)).to.deep.equal(['BAD_SHARE_MONTH']);
    });

    it('ACC-14 if the given month is invalid, the task fails once, and not for each account', async () => {
      const world = await makeRefreshedWorld({ stations: 1 });
      const requested = await requestRefresh(world.partnerOrgId);
      await changeTasks(
        store,
        { taskCode: requested.taskCode },
        { taskData: sql`JSON_SET(${Tasks.taskData}, '$.cutOffMonth', '2026-13')` },
      );
      await turn(world.partnerOrgId);
      expect(await taskOf(requested)).to.include({
        status: TaskStatus.FAILED,
        errorCode: 'BAD_CUT_OFF_MONTH',
        // The task is not retried automatically.
        claimable: null,
      });
      expect(await outcomesOf(requested)).to.deep.equal([]);
    });

    /** Inserts the guards of these platform stations. Such a guard has no partner (0) and no station number (''). */
    async function makeGuards(stations: readonly string[]): Promise<void> {
      await store.change(
        insertInto(
          StationGuard,
          stations.map((platformStationId) => ({
            kind: kindOf('PLATFORM_STATION'),
            partnerOrgId: '0',
            platformStationId,
            partnerStationNo: '',
          })),
        ),
      );
    }
  });

  describe('several refreshes of a partner', () => {
    const waiting: [what: string, columns: TaskChanges][] = [
      ['waits', { status: TaskStatus.PENDING }],
      ['waits for its next try', { status: TaskStatus.FAILED, retryCount: 2, nextExecuteTime: '2090-01-01' }],
      ['has failed permanently', { status: TaskStatus.FAILED, retryCount: 8 }],
      ['was stopped', { activation: Activation.STOPPED }],
    ];
    for (const [what, columns] of waiting) {
      it(`DIF-14 a full refresh cancels an older one of the same partner that ${what}, and records this`, async () => {
        const { partnerOrgId } = await makeStagedPartner(store);
        const older = await requestRefresh(partnerOrgId);
        await changeTasks(store, { taskCode: older.taskCode }, columns);
        const newer = await requestRefresh(partnerOrgId);
        expect(newer.replaced).to.deep.equal([older.taskCode]);
        const cancelled = await taskOf(older);
        expect(cancelled).to.include({
          status: TaskStatus.CANCELLED,
          errorCode: 'CANCELLED',
          claimable: null,
        });
        expect(cancelled.errorMessage).to.include(newer.taskCode);
        expect(await statusOf(store, newer.taskCode)).to.equal('PENDING');
      });
    }

    it('DIF-14 a running full refresh is not cancelled, and its worker can write until the end', async () => {
      const world = await makeRefreshedWorld({ stations: 1 });
      const { partnerOrgId } = world;
      const older = await requestRefresh(partnerOrgId);
      const [station] = stationsOf(world);
      // A locked guard keeps the older refresh running while the newer one is requested.
      const held = await holdRows(
        await stages.testStore.openAnother(),
        sql`SELECT ${Guards.fence} FROM ${Guards} WHERE ${Guards.platformStationId} = ${station!} FOR UPDATE`,
      );
      const running = turn(partnerOrgId);
      await untilWaiting(store);
      const newer = await requestRefresh(partnerOrgId);
      expect(newer.replaced).to.deep.equal([]);
      await held.release();
      await running;
      expect(await statusOf(store, older.taskCode)).to.equal('SUCCESS');
      expect(await statusOf(store, newer.taskCode), 'done by the same holder, after it').to.equal('SUCCESS');
    });

    it('DIF-14 a full refresh between two of its steps is not cancelled either, although its row is not locked', async () => {
      const { partnerOrgId } = await makeStagedPartner(store);
      const older = await requestRefresh(partnerOrgId);
      const claimed = await claim(stages, STAGE, partnerOrgId);
      expect((await requestRefresh(partnerOrgId)).replaced).to.deep.equal([]);
      expect(await statusOf(store, older.taskCode)).to.equal('RUNNING');
      await unclaim(store, claimed);
    });

    it('DIF-14 other tasks without a push are not replaced; a replaced refresh keeps no stop request', async () => {
      const { partnerOrgId } = await makeStagedPartner(store);
      for (const stage of ['account-shard', 'bill-snapshot'])
        await makeTask(store, `${stage} ${partnerOrgId}`, {
          stage,
          partner_org_id: partnerOrgId,
          push_id: '0',
        });
      const older = await requestRefresh(partnerOrgId);
      expect(older.replaced).to.deep.equal([]);
      const { id } = await taskOf(older);
      await requestStop(store, id, 'test');
      await requestRefresh(partnerOrgId);
      expect(await isStopRequested(store, id)).to.equal(false);
    });

    it('ACC-14 ACC-16 a full refresh is unfinished while it waits, runs or has failed', async () => {
      const { partnerOrgId } = await makeStagedPartner(store);
      const { id } = await taskOf(await requestRefresh(partnerOrgId));
      // Partner 1 is another partner.
      expect(await hasUnfinishedRefresh(store, '1')).to.equal(false);
      for (const [columns, expected] of [
        [{ status: TaskStatus.PENDING }, true],
        [{ status: TaskStatus.RUNNING }, true],
        [{ status: TaskStatus.FAILED, retry_count: 8 }, true],
        [{ status: TaskStatus.SUCCESS }, false],
        [{ status: TaskStatus.CANCELLED }, false],
        [{ status: TaskStatus.PENDING, stage: 'account-shard' }, false],
      ] as const satisfies [Columns<typeof Tasks>, boolean][]) {
        await changeRow(store, Tasks, { id }, columns);
        expect(await hasUnfinishedRefresh(store, partnerOrgId), JSON.stringify(columns)).to.equal(expected);
      }
    });

    it('DIF-14 a full refresh that has ended is not changed', async () => {
      const { partnerOrgId } = await makeStagedPartner(store);
      const older = await requestRefresh(partnerOrgId);
      await turn(partnerOrgId);
      expect((await requestRefresh(partnerOrgId)).replaced).to.deep.equal([]);
      expect(await statusOf(store, older.taskCode)).to.equal('SUCCESS');
    });

    it('DIF-14 full refreshes of other partners and refreshes of certain bills are not cancelled', async () => {
      const [one, other] = [await makeStagedPartner(store), await makeStagedPartner(store)];
      const mapping = await makeMapping(store, one.partnerOrgId);
      await acceptPush(store, one.partnerOrgId, [{ mapping, bills: [bill('2026-01')] }]);
      await stages.turnsUpTo('income-diff', one.partnerOrgId);
      const ofCertainBills = await getTask(store, { partnerOrgId: one.partnerOrgId, stage: 'account-shard' });
      const others = await requestRefresh(other.partnerOrgId);
      const requested = await requestRefresh(one.partnerOrgId);
      expect(requested.replaced).to.deep.equal([]);
      expect(await statusOf(store, others.taskCode)).to.equal('PENDING');
      expect(await statusOf(store, ofCertainBills.taskCode)).to.equal('PENDING');
    });

    it('DIF-14 a refresh of certain bills cancels no other refresh', async () => {
      const { partnerOrgId } = await makeStagedPartner(store);
      const mapping = await makeMapping(store, partnerOrgId);
      const full = await requestRefresh(partnerOrgId);
      for (const rent of ['100.00', '101.00']) {
        await acceptPush(store, partnerOrgId, [{ mapping, bills: [bill('2026-01', { rent })] }]);
        await stages.turnsUpTo('income-diff', partnerOrgId);
      }
      const ofCertainBills = await listTasks<{ bulkType: string }>(store, {
        partnerOrgId,
        stage: 'account-shard',
      });
      const pending = [TaskStatus.PENDING, 'ACCOUNT_STAT_RECALCULATE'];
      expect(ofCertainBills.map((task) => [task.status, task.taskData.bulkType])).to.deep.equal([
        pending,
        pending,
      ]);
      expect(await statusOf(store, full.taskCode)).to.equal('PENDING');
    });

    it('DIF-14 the new full refresh includes the remaining months of the cancelled ones', async () => {
      const { partnerOrgId } = await makeStagedPartner(store);
      await requestRefresh(partnerOrgId, '2026-05');
      expect((await requestRefresh(partnerOrgId, '2026-02')).cutOffMonth).to.equal('2026-05');
      expect((await requestRefresh(partnerOrgId, '2026-08')).cutOffMonth).to.equal('2026-08');
      await turn(partnerOrgId);
      expect(
        (await requestRefresh(partnerOrgId, '2026-02')).cutOffMonth,
        'a finished refresh adds no months',
      ).to.equal('2026-02');
    });

    it('DIF-14 a full refresh replaces all waiting ones, and stores the latest of their months', async () => {
      const { partnerOrgId } = await makeStagedPartner(store);
      const first = await requestRefresh(partnerOrgId, '2026-03');
      // The first is running while the second is requested, so it is not replaced. Afterwards both wait.
      const claimed = await claim(stages, STAGE, partnerOrgId);
      const second = await requestRefresh(partnerOrgId, '2026-05');
      await unclaim(store, claimed);
      const third = await requestRefresh(partnerOrgId, '2026-01');
      for (const { taskCode } of [first, second])
        expect(await statusOf(store, taskCode)).to.equal('CANCELLED');
      expect((await taskOf(third)).taskData).to.include({ cutOffMonth: '2026-05' });
    });

    it('DIF-14 of three full refreshes requested at the same time, one remains and two are replaced', async () => {
      const { partnerOrgId } = await makeStagedPartner(store);
      const requested = await Promise.all([
        requestRefresh(partnerOrgId),
        requestRefresh(partnerOrgId),
        requestRefresh(partnerOrgId),
      ]);
      const open = await listTasks(store, {
        partnerOrgId,
        stage: 'account-full',
        status: TaskStatus.PENDING,
      });
      expect(open).to.have.length(1);
      expect(requested.flatMap((one) => one.replaced)).to.have.length(2);
    });
  });
});
