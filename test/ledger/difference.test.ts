/**
 * The comparison stage for pushed bills: it writes the differences (the "ledger") and the monthly summaries, and
 * requests account tasks. A "message" is a task of this stage, which names the bills to compare.
 *
 * `difference-set-up.ts` describes the test data and the steps.
 */
import { expect } from 'chai';
import { acceptDifferenceRequest } from '../../src/actions/ledger/accept-difference-request.ts';
import { changeMappings } from '../../src/actions/stations/change-mappings.ts';
import {
  type AccountRefresh,
  buildRefreshes,
  refreshBusinessKey,
  refreshTaskCode,
} from '../../src/domain/ledger/account-refresh.ts';
import {
  type DifferenceRequest,
  newTaskMainId,
  requestIdOf,
} from '../../src/domain/ledger/difference-request.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { pick, row, sql } from '../../src/store/statement.ts';
import { markManuallyDue } from '../../src/store/tasks/waiting-tasks.ts';
import { CORRUPTIONS, codeOf, corruptBeforeReadBack, stepsOf } from '../support/checks/comparison.ts';
import { checkPlaces } from '../support/checks/recompute-places.ts';
import { countLockedGuards } from '../support/database/locked-guards.ts';
import {
  Differences,
  Guards,
  Mappings,
  PartnerAccounts,
  PartnerBills,
  Places,
  type PlatformBills,
  ProjectDifferences,
} from '../support/database/tables.ts';
import { makeTask, statusOf } from '../support/engine/engine.ts';
import { changeTasks, removeTasks } from '../support/engine/tasks.ts';
import {
  type Columns,
  insertNumberedRow,
  insertRow,
  makeMapping,
  makePlatformAccount,
  makePlatformBill,
  makePropStation,
} from '../support/rows/factory.ts';
import {
  acceptPush,
  bill,
  type Claimed,
  claim,
  endClaimed,
  makeWorld,
  placesByRow,
  unclaim,
  type WorkOptions,
  type World,
  workDirectly,
} from '../support/worlds/stages.ts';
import {
  claimMessage,
  commitStations,
  createMessages,
  ledgerOf,
  messagesOf,
  outcomesOf,
  push,
  pushAndCompare,
  STAGE,
  setUpStages,
  stages,
  stationKeyOf,
  store,
  summariesOf,
  tasksOf,
  turn,
} from './difference-set-up.ts';

describe('actors: difference', () => {
  setUpStages();

  /** The data of the account tasks that the comparison has requested. */
  const refreshesOf = async (world: World) =>
    (await tasksOf(world, 'account-shard')).map((task) => task.taskData as AccountRefresh);
  const work = (claimed: Claimed, options: WorkOptions = {}) =>
    workDirectly(store, stages.handlerOf(STAGE), claimed, options);

  describe('the ledger', () => {
    it('DIF-7 a difference contains both sides, partner minus platform, the order number and both accounts', async () => {
      const world = await makeWorld(store);
      const accountId = await makePlatformAccount(store, stationKeyOf(world));
      const billId = await makePlatformBill(
        store,
        { ...stationKeyOf(world), accountId, month: '2026-01' },
        {
          settlement_amount: '200.00',
          rent: '119.50',
          pre_rent: null,
          freeze_amount: '1.00',
          deduction_amount: '10.00',
        },
      );
      const made = await pushAndCompare(world, [bill('2026-01')]);
      const row = await store.one(sql`SELECT * FROM ${Differences}
           WHERE ${Differences.partnerOrgId} = ${world.partnerOrgId}`);
      const { id: partnerBillId, accountId: partnerAccountId } = await store.one(
        sql`SELECT ${pick(PartnerBills, 'id')}, ${PartnerBills.customerAccountId.as('accountId')} FROM ${PartnerBills}
             WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId}`,
      );
      expect(row).to.include({
        station_id: world.stations[0]!.platformStationId,
        share_month: '2026-01',
        partner_bill_id: partnerBillId,
        platform_bill_id: billId,
        partner_account_id: partnerAccountId,
        platform_account_id: accountId,
        partner_settlement: '180.00',
        platform_settlement: '200.00',
        diff_settlement: '-20.00',
        diff_rent: '0.50',
        platform_pre_rent: '0.00',
        diff_pre_rent: '100.00',
        diff_freeze: '-1.00',
        diff_deduction: '0.00',
        status: 'MISMATCHED',
        both_sides_ready: 1,
        partner_query_status: 'NOT_VERIFIED',
        accept_no: made.acceptNo,
        financial_version: 1,
      } satisfies Columns<typeof Differences>);
    });

    /** Our bill with the same amounts as `bill()`. */
    const equal: Columns<typeof PlatformBills> = {
      settlement_amount: '180.00',
      rent: '120.00',
      pre_rent: '100.00',
      deduction_amount: '10.00',
    };
    const table: [
      what: string,
      tolerance: string,
      ours: Columns<typeof PlatformBills> | null,
      status: string,
      ready: number,
    ][] = [
      ['equal sides', '0.00', equal, 'MATCHED', 1],
      ['a cent too much', '0.00', { ...equal, rent: '119.99' }, 'MISMATCHED', 1],
      [
        'a difference that the partner’s tolerance just allows',
        '0.50',
        { ...equal, rent: '119.50' },
        'MATCHED',
        1,
      ],
      ['one that it does not allow', '0.50', { ...equal, rent: '120.51' }, 'MISMATCHED', 1],
      ['no bill of ours', '0.00', null, 'PARTNER_ONLY', 0],
      ['a deleted bill of ours', '0.00', { ...equal, del_flag: 1 }, 'PARTNER_ONLY', 0],
    ];
    for (const [what, tolerance, ours, status, ready] of table) {
      it(`DIF-7 DIF-9 DEC-6 DEC-7 ${what}: ${status}, ${ready === 1 ? 'ready' : 'not ready'}`, async () => {
        const world = await makeWorld(store, { partner: { tolerance } });
        const accountId = await makePlatformAccount(store, stationKeyOf(world));
        if (ours !== null)
          await makePlatformBill(store, { ...stationKeyOf(world), accountId, month: '2026-01' }, ours);
        await pushAndCompare(world, [bill('2026-01')]);
        const [row] = await ledgerOf(world);
        expect([row!.status, row!.ready]).to.deep.equal([status, ready]);
      });
    }

    it('DIF-5 a missing platform account is treated as an empty one', async () => {
      const world = await makeWorld(store);
      await pushAndCompare(world, [bill('2026-01')]);
      expect((await ledgerOf(world))[0]).to.include({ status: 'PARTNER_ONLY', rent: '120.00' });
    });

    it('DIF-7 a difference with only our bill becomes MATCHED when the partner’s bill arrives: the same row with the next version', async () => {
      const world = await makeWorld(store, { mapping: { project_company_id: '501' } });
      const { partnerOrgId, platformStationId } = stationKeyOf(world);
      const accountId = await makePlatformAccount(store, { partnerOrgId, platformStationId });
      const platformBillId = await makePlatformBill(
        store,
        { partnerOrgId, platformStationId, accountId, month: '2026-01' },
        equal,
      );
      // The difference and the summary, as an earlier comparison of our bill would have left them.
      const id = await insertNumberedRow(store, Differences, {
        partner_org_id: partnerOrgId,
        station_id: platformStationId,
        share_month: '2026-01',
        project_company_id: '501',
        platform_bill_id: platformBillId,
        platform_rent: '120.00',
        diff_rent: '-120.00',
        status: 'PLATFORM_ONLY',
        financial_version: 4,
      });
      await insertRow(store, ProjectDifferences, {
        project_company_id: '501',
        share_month: '2026-01',
        difference_count: 1,
        platform_only_count: 1,
        platform_rent: '120.00',
        diff_rent: '-120.00',
      });
      await pushAndCompare(world, [bill('2026-01')]);
      expect((await ledgerOf(world))[0]).to.include({
        id,
        status: 'MATCHED',
        ready: 1,
        version: 5,
        rent: '0.00',
      });
      expect(await summariesOf('501')).to.deep.equal([
        { month: '2026-01', n: 1, matched: 1, platformOnly: 0, rent: '120.00', diff: '0.00' },
      ]);
    });

    it('DIF-7 each push of a station and month updates the same row and its version, and stores its order number', async () => {
      const world = await makeWorld(store);
      await pushAndCompare(world, [bill('2026-01', { rent: '1.00' })]);
      const [first] = await ledgerOf(world);
      const second = await pushAndCompare(world, [bill('2026-01', { rent: '2.00' })]);
      const [row, ...others] = await ledgerOf(world);
      expect(others).to.deep.equal([]);
      expect(row).to.include({ id: first!.id, version: 2, rent: '2.00', acceptNo: second.acceptNo });
    });

    it('DIF-5 COV-2 COV-3 a bill that a later push has replaced is removed from the message, and its row names that push', async () => {
      const world = await makeWorld(store);
      const first = await push(world, [bill('2026-01', { rent: '1.00' }), bill('2026-02', { rent: '1.00' })]);
      await commitStations(world);
      await createMessages(world);
      const second = await push(world, [bill('2026-01', { rent: '2.00' })]);
      await commitStations(world);
      await turn(world);
      expect(await placesByRow(store, first.pushId)).to.deep.equal(['SUPERSEDED', 'ACCOUNT_PENDING']);
      const by = await store.many(
        row<{ by: string | null }>(
          sql`SELECT ${Places.supersededByPushId} \`by\` FROM ${Places}
               WHERE ${Places.pushId} = ${first.pushId} ORDER BY ${Places.rowNo}`,
        ),
      );
      expect(by.map((row) => row.by)).to.deep.equal([second.pushId, null]);
      expect((await ledgerOf(world)).map(({ month, rent, version }) => [month, rent, version])).to.deep.equal(
        [
          ['2026-01', '2.00', 1],
          ['2026-02', '1.00', 1],
        ],
      );
    });
  });

  describe('the monthly summaries', () => {
    it('DIF-9 messages of many partners at the same time change a company’s monthly summary by the sum of their differences', async () => {
      const worlds = await Promise.all(
        Array.from({ length: 6 }, () =>
          makeWorld(store, { stations: 3, mapping: { project_company_id: '600' } }),
        ),
      );
      for (const rent of ['10.10', '20.20']) {
        for (const world of worlds) await push(world, [bill('2026-01', { rent }), bill('2026-02', { rent })]);
        await Promise.all(worlds.map(commitStations));
        await Promise.all(worlds.map(turn));
      }
      expect(await summariesOf('600')).to.deep.equal(
        ['2026-01', '2026-02'].map((month) => ({
          month,
          // 6 partners × 3 stations, each with the rent of the second push: 18 × 20.20. We have no bills.
          n: 18,
          matched: 0,
          platformOnly: 0,
          rent: '363.60',
          diff: '363.60',
        })),
      );
      expect(await checkPlaces(store)).to.deep.equal([]);
    });

    it('DIF-9 all messages of one transaction change the summaries', async () => {
      const world = await makeWorld(store, { mapping: { project_company_id: '610' } });
      for (const month of ['2026-01', '2026-02']) await push(world, [bill(month)]);
      await commitStations(world);
      const first = await claimMessage(world);
      // A claim takes one message, so the second is claimed with slot 2.
      const second = await claim(stages, STAGE, world.partnerOrgId, 2);
      await work({ ...first, tasks: [...first.tasks, ...second.tasks] });
      for (const claimed of [first, second]) await endClaimed(store, claimed);
      expect((await summariesOf('610')).map((row) => row.rent)).to.deep.equal(['120.00', '120.00']);
    });

    it('DIF-9 if several mappings change together, each station with a new company takes its sums along', async () => {
      const world = await makeWorld(store, { stations: 3, mapping: { project_company_id: '620' } });
      await pushAndCompare(world, [bill('2026-01')]);
      const requests = ['620', '621', '621'].map((projectCompanyId, index) => ({
        partnerStationNo: world.stations[index]!.partnerStationNo,
        projectCompanyId,
        reason: 'Wrong company',
      }));
      await store.transaction('test', (tx) => changeMappings(tx, world.partnerOrgId, requests, 'test'));
      expect((await summariesOf('620'))[0]).to.include({ n: 1, rent: '120.00' });
      expect((await summariesOf('621'))[0]).to.include({ n: 2, rent: '240.00' });
    });

    it('DIF-9 ENG-17 monthly summaries are written after the differences, in one statement', async () => {
      const world = await makeWorld(store);
      // Two project companies and two months make four summaries.
      const second = await makeMapping(store, world.partnerOrgId, { project_company_id: '30' });
      await store.change(
        sql`UPDATE ${Mappings} SET ${Mappings.projectCompanyId} = 200
             WHERE ${Mappings.partnerStationNo} = ${world.stations[0]!.partnerStationNo}`,
      );
      await push({ ...world, stations: [...world.stations, second] }, [bill('2026-02'), bill('2026-01')]);
      await commitStations(world);
      const claimed = await claimMessage(world);
      const { statements } = await work(claimed);
      const writes = statements.filter((text) => /^(INSERT INTO|UPDATE) fi_(monthly|project)/.test(text));
      expect(writes.map((text) => text.split(' ')[2])).to.deep.equal([
        'fi_monthly_income_difference',
        'fi_project_income_difference',
      ]);
      await endClaimed(store, claimed);
    });
  });

  describe('order of reading and locking', () => {
    it('DIF-5 ENG-17 ENG-16 the guards are locked before either side is read, and the mapping is read again after that', async () => {
      const world = await makeWorld(store, { stations: 2 });
      await push(world, [bill('2026-01')]);
      await commitStations(world);
      const claimed = await claimMessage(world);
      const { statements } = await work(claimed);
      const steps = stepsOf(statements, { 'partner side': /FROM fi_customer_bill_partner b/ });
      expect(steps).to.deep.equal([
        'mapping',
        'guards',
        'mapping',
        'partner’s terms',
        'partner side',
        'platform side',
        'ledger',
        'account tasks',
      ]);
      await endClaimed(store, claimed);
    });

    for (const cause of ['a push', 'a change of our bills'])
      it(`DIF-4 DIF-5 DIF-7 after ${cause}, each station is locked, and is compared in its own months`, async () => {
        const monthsByStation = [['2026-01'], ['2026-02', '2026-03']];
        const world = await makeWorld(store, { stations: 2, ourMonths: monthsByStation.flat() });
        const { partnerOrgId } = world;
        await acceptPush(
          store,
          partnerOrgId,
          world.stations.map((mapping, index) => ({
            mapping,
            // 121.00 for January, 122.00 for February, 123.00 for March.
            bills: monthsByStation[index]!.map((month) => bill(month, { rent: `12${month.at(-1)}.00` })),
          })),
        );
        await commitStations(world);
        if (cause !== 'a push') {
          // This message is claimed below, so none is created for the push.
          const stations = monthsByStation.map((months, index) => ({
            platformStationId: stationKeyOf(world, index).platformStationId,
            bills: months.map((billYearMonth) => ({ billId: '1', billYearMonth })),
          }));
          const nowMs = Date.now();
          await store.transaction('test', (tx) =>
            acceptDifferenceRequest(tx, partnerOrgId, {
              taskMainId: newTaskMainId(nowMs),
              parentTraceId: 'trace',
              startTime: String(nowMs),
              recordTimestamp: String(nowMs),
              requestparams: { entry: 'PLATFORM_CHANGED', stations },
            }),
          );
        }
        const claimed = await claimMessage(world);
        await work(claimed, {
          beforeCommit: async () => {
            expect(await countLockedGuards(store, world)).to.equal(2);
          },
        });
        await endClaimed(store, claimed);
        // Each of our bills has a rent of 120.00.
        expect((await ledgerOf(world)).map(({ month, rent }) => [month, rent])).to.deep.equal([
          ['2026-01', '1.00'],
          ['2026-02', '2.00'],
          ['2026-03', '3.00'],
        ]);
      });

    it('DIF-5 ENG-16 if the mapping changes before the guards are locked, the new mapping is used', async () => {
      const world = await makeWorld(store, { stations: 2 });
      await push(world, [bill('2026-01')]);
      await commitStations(world);
      const claimed = await claimMessage(world);
      const other = await stages.testStore.openAnother();
      const moved = await makePropStation(store);
      const guards: string[] = [];
      await work(claimed, {
        before: async (statement) => {
          if (!statement.startsWith(`INSERT INTO ${Guards.text}`)) return;
          guards.push(statement);
          if (guards.length === 1)
            await other.change(
              sql`UPDATE ${Mappings} SET ${Mappings.platformStationId} = ${moved}
                   WHERE ${Mappings.platformStationId} = ${stationKeyOf(world, 1).platformStationId}`,
            );
        },
      });
      // The guards are locked a second time, for the new platform station.
      expect(guards).to.have.length(2);
      expect((await ledgerOf(world)).map((row) => row.stationId)).to.deep.equal([
        stationKeyOf(world).platformStationId,
        moved,
      ]);
      await endClaimed(store, claimed);
    });

    it('DIF-5 if the mapping keeps changing, the message fails and is retried', async () => {
      const world = await makeWorld(store);
      await push(world, [bill('2026-01')]);
      await commitStations(world);
      const claimed = await claimMessage(world);
      const other = await stages.testStore.openAnother();
      const outcome = await work(claimed, {
        before: async (statement) => {
          if (!statement.startsWith(`INSERT INTO ${Guards.text}`)) return;
          await other.change(
            sql`UPDATE ${Mappings} SET ${Mappings.platformStationId} = ${await makePropStation(other)}
                 WHERE ${Mappings.partnerOrgId} = ${world.partnerOrgId}`,
          );
        },
      }).catch(codeOf);
      expect(outcome).to.equal('MAPPING_CHANGES');
      await unclaim(store, claimed);
    });
  });

  describe('reading back', () => {
    const withoutBill = ['no partner bill', sql`${Differences.partnerBillId} = NULL`] as const;
    // Each case damages the second station's difference between its write and the read that checks it.
    for (const [what, change] of [...CORRUPTIONS, withoutBill]) {
      it(`DIF-8 if a difference is read back with ${what}, the whole message fails, and nothing is written`, async () => {
        const world = await makeWorld(store, { stations: 2 });
        const made = await push(world, [bill('2026-01')]);
        await commitStations(world);
        const claimed = await claimMessage(world);
        const corrupting = corruptBeforeReadBack(
          change,
          world.partnerOrgId,
          world.stations[1]!.platformStationId!,
        );
        const outcome = await work(claimed, corrupting).catch(codeOf);
        expect(outcome).to.equal('DIFFERENCE_READ_BACK');
        expect(await ledgerOf(world)).to.deep.equal([]);
        expect(await refreshesOf(world)).to.deep.equal([]);
        expect(await placesByRow(store, made.pushId)).to.deep.equal(['DIFF_PENDING', 'DIFF_PENDING']);
        await unclaim(store, claimed);
      });
    }

    it('DIF-8 a message that names a station and month twice fails, and nothing is written', async () => {
      const world = await makeWorld(store);
      await push(world, [bill('2026-01')]);
      await commitStations(world);
      await createMessages(world);
      const [message] = await messagesOf(world);
      const data = message!.taskData as DifferenceRequest;
      const { stations } = data.requestparams;
      const twice = {
        ...data,
        requestparams: { ...data.requestparams, stations: [...stations, ...stations] },
      };
      await changeTasks(store, { id: message!.id }, { taskData: twice });
      const claimed = await claimMessage(world);
      expect(await work(claimed).catch(codeOf)).to.match(/twice/);
      expect(await ledgerOf(world)).to.deep.equal([]);
      await unclaim(store, claimed);
    });

    it('DIF-8 if later pushes have replaced all bills of a message, it succeeds without writing anything', async () => {
      const world = await makeWorld(store);
      const first = await push(world, [bill('2026-01')]);
      await commitStations(world);
      await createMessages(world);
      await push(world, [bill('2026-01')]);
      await commitStations(world);
      await turn(world);
      expect(await placesByRow(store, first.pushId)).to.deep.equal(['SUPERSEDED']);
      expect(await outcomesOf(world)).to.deep.equal(['FULL_SUCCESS', 'FULL_SUCCESS']);
      expect(await refreshesOf(world)).to.have.length(1);
    });
  });

  describe('the account tasks', () => {
    it('DIF-12 DIF-13 DIF-4 DIF-10 DIF-2 STA-13 account tasks contain accounts with differences, batch deduction and rows; the month is that of the message', async () => {
      const world = await makeWorld(store, { stations: 2 });
      const made = await pushAndCompare(world, [bill('2026-01'), bill('2026-02')]);
      const [refresh, ...others] = await refreshesOf(world);
      expect(others).to.deep.equal([]);
      const ledger = await ledgerOf(world);
      const [message] = await messagesOf(world);
      const { startTime } = message!.taskData as DifferenceRequest;
      expect(refresh).to.include({
        scopeStatusStrategy: 'EXACT_FACT_CHANGE',
        bulkType: 'ACCOUNT_STAT_RECALCULATE',
        // The month in Shanghai (UTC+8).
        currentMonth: new Date(Number(startTime) + 8 * 3_600_000).toISOString().slice(0, 7),
        pushId: made.pushId,
        acceptNo: made.acceptNo,
        // The last part numbers the account tasks of a message, from 1.
        changeId: `${requestIdOf(message!.taskData as DifferenceRequest)}:${world.partnerOrgId}:1`,
      });
      expect(refresh!.differenceFactIds).to.have.members(ledger.map((row) => row.id));
      expect(
        refresh!.platformAccountScopes.map(({ platformStationId, batchDeduction, factIds, rowNos }) => ({
          platformStationId,
          batchDeduction,
          factIds,
          rowNos,
        })),
      ).to.deep.equal(
        world.stations.map(({ platformStationId }, index) => ({
          platformStationId,
          // Two bills with a deduction of 10.00 each.
          batchDeduction: '20.00',
          factIds: ledger.filter((row) => row.stationId === platformStationId).map((row) => row.id),
          rowNos: [index * 2 + 1, index * 2 + 2],
        })),
      );
    });

    it('DIF-11 account tasks name the platform’s account, or the partner’s if there is no other', async () => {
      const world = await makeWorld(store, { stations: 2 });
      // No partner account has this id, so the two sides cannot be confused.
      const accountId = await makePlatformAccount(store, stationKeyOf(world, 0), { id: '700001' });
      await pushAndCompare(world, [bill('2026-01')]);
      const partnerAccounts = await store.many(
        sql`SELECT ${pick(PartnerAccounts, 'id')} FROM ${PartnerAccounts}
             WHERE ${PartnerAccounts.partnerOrgId} = ${world.partnerOrgId}
             ORDER BY ${PartnerAccounts.partnerStationNo}`,
      );
      const [refresh] = await refreshesOf(world);
      expect(
        refresh!.platformAccountScopes.map((scope) => [
          scope.canonicalSide,
          scope.canonicalAccountId,
          scope.partnerAccountId,
          scope.platformAccountId,
        ]),
      ).to.deep.equal([
        // The canonical account is the one that represents the station in the refresh.
        ['PLATFORM', accountId, partnerAccounts[0]!.id, accountId],
        ['PARTNER', partnerAccounts[1]!.id, partnerAccounts[1]!.id, null],
      ]);
    });

    it('DIF-13 the same message reuses its task; a new push with the same amounts creates another one', async () => {
      const world = await makeWorld(store);
      await pushAndCompare(world, [bill('2026-01')]);
      const [message] = await messagesOf(world);
      const [first] = await tasksOf(world, 'account-shard');
      await changeTasks(store, { id: message!.id }, { status: TaskStatus.PENDING });
      await turn(world);
      expect(await statusOf(store, message!.taskCode)).to.equal('SUCCESS');
      expect((await tasksOf(world, 'account-shard')).map((task) => task.id)).to.deep.equal([first!.id]);
      await pushAndCompare(world, [bill('2026-01')]);
      expect(await tasksOf(world, 'account-shard')).to.have.length(2);
    });

    it('DIF-15 DIF-9 DIF-17 ENG-2 ENG-3 if the account tasks cannot be created, all differences are rolled back, and the committed bills are kept', async () => {
      const world = await makeWorld(store, { mapping: { project_company_id: '700' } });
      await pushAndCompare(world, [bill('2026-01', { rent: '1.00' })]);
      const before = { ledger: await ledgerOf(world), summaries: await summariesOf('700') };
      const second = await push(world, [bill('2026-01', { rent: '2.00' })]);
      await commitStations(world);
      await createMessages(world);
      // The differences exist, so the code of the next account task is predictable. Another task takes it first.
      const message = (await messagesOf(world)).at(-1)!;
      const [{ platformAccountScopes, currentMonth }] = (await refreshesOf(world)) as [AccountRefresh];
      const [wanted] = buildRefreshes(
        {
          partnerOrgId: world.partnerOrgId,
          requestId: requestIdOf(message.taskData as DifferenceRequest),
          eventMonth: currentMonth,
          pushId: second.pushId,
          acceptNo: second.acceptNo,
        },
        platformAccountScopes,
      );
      const code = refreshTaskCode(refreshBusinessKey(world.partnerOrgId, wanted!));
      const taken = await makeTask(store, code, { partner_org_id: '999', status: TaskStatus.CANCELLED });
      await turn(world);
      expect(await ledgerOf(world)).to.deep.equal(before.ledger);
      expect(await summariesOf('700')).to.deep.equal(before.summaries);
      expect(await statusOf(store, message.taskCode)).to.equal('FAILED');
      expect((await messagesOf(world)).at(-1)!.errorCode).to.equal('TASK_IDENTITY_CONFLICT');
      const { rent } = await store.one(
        sql`SELECT ${pick(PartnerBills, 'rent')} FROM ${PartnerBills}
             WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId}`,
      );
      expect(rent, 'the committed bill').to.equal('2.00');
      expect(await placesByRow(store, second.pushId)).to.deep.equal(['DIFF_FAILED']);

      await removeTasks(store, { id: taken });
      await markManuallyDue(store, [message.id]);
      await turn(world);
      expect((await ledgerOf(world))[0]).to.include({ rent: '2.00', version: 2 });
      expect(await placesByRow(store, second.pushId)).to.deep.equal(['ACCOUNT_PENDING']);
    });
  });
});
