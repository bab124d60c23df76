/**
 * The comparison of our own bills after they were created, changed or deleted (DIF-4). It has the same steps as for a
 * push.
 *
 * A "message" is a comparison task; one about our bills has no push, so its `pushId` is '0'. The "ledger" is the table
 * of differences.
 *
 * Each test starts with a new partner with one station (`own`). `own.send` changes our bills over the API, which
 * creates a message. `own.bill(0, JANUARY)` is our bill for the first station, by default with the same amounts as a
 * pushed bill (a rent of 120.00). `turn` runs the due messages, and `own.drain` the following stages too. `claimOne`
 * and `work` run one message without the engine, so that a test can watch its statements or catch its error.
 */

import { expect } from 'chai';
import {
  type AccountRefresh,
  buildRefreshes,
  refreshBusinessKey,
  refreshTaskCode,
} from '../../src/domain/ledger/account-refresh.ts';
import {
  type DifferenceRequest,
  type PlatformEntry,
  requestIdOf,
} from '../../src/domain/ledger/difference-request.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { IncomeDifference } from '../../src/store/entities/difference.ts';
import { PlatformAccount } from '../../src/store/entities/income.ts';
import { alias, pick, row, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { markManuallyDue } from '../../src/store/tasks/waiting-tasks.ts';
import { CORRUPTIONS, codeOf, corruptBeforeReadBack, stepsOf } from '../support/checks/comparison.ts';
import { checkPlaces } from '../support/checks/recompute-places.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import {
  Differences,
  Mappings,
  PartnerAccounts,
  Partners,
  Places,
  PlatformAccounts,
  PlatformBills,
  ProjectDifferences,
} from '../support/database/tables.ts';
import { withProcessClock } from '../support/engine/clock.ts';
import { makeTask, statusOf } from '../support/engine/engine.ts';
import { changeTasks, getTask, listTasks, makeTasksDue, removeTasks } from '../support/engine/tasks.ts';
import { type Columns, makeMapping, makePlatformAccount } from '../support/rows/factory.ts';
import { openPayments, type Payments } from '../support/worlds/payments.ts';
import {
  listLedgerFaults,
  MATCHING_AMOUNTS,
  makePlatformWorld,
  type PlatformWorld,
} from '../support/worlds/platform-bills.ts';
import {
  acceptPush,
  bill,
  type Claimed,
  claim,
  endClaimed,
  makeWorld,
  placesByRow,
  pushBills,
  unclaim,
  type WorkOptions,
  workDirectly,
} from '../support/worlds/stages.ts';

const ourAccounts = alias(PlatformAccount, 'a');
const differences = alias(IncomeDifference, 'd');

const STAGE = 'income-diff';
const JANUARY = '2026-01';
const FEBRUARY = '2026-02';
type Message = DifferenceRequest<PlatformEntry>;

describe('actors: difference, platform bills', () => {
  let world: Payments;
  let store: Store;
  let own: PlatformWorld;
  before(async () => {
    world = await openPayments();
    store = world.store;
  });
  after(() => world.close());

  /** Replaces `own` by a new partner. Takes the number of stations, and optional columns of partner and mappings. */
  const useNewPartner = async (
    ...args: Parameters<typeof makePlatformWorld> extends [unknown, ...infer Rest] ? Rest : never
  ) => {
    own = await makePlatformWorld(world, ...args);
  };
  beforeEach(() => useNewPartner(1));

  const push = (months: readonly string[], columns = {}, stations = own.stations) =>
    acceptPush(
      store,
      own.partnerOrgId,
      stations.map((mapping) => ({ mapping, bills: months.map((month) => bill(month, columns)) })),
    );
  async function pushAndProcess(...args: Parameters<typeof push>) {
    const made = await push(...args);
    await world.stages.turnsUpTo('bill-snapshot', own.partnerOrgId);
    return made;
  }
  const turn = () => world.turn(STAGE, own.partnerOrgId);

  /**
   * `ours` is our rent, `diff` the partner's rent minus ours, and `ready` is 1 if both sides have a bill. `version`
   * starts at 1, and grows when the figures or the verification change.
   */
  const ledger = () =>
    store.many<Record<string, unknown>>(
      sql`SELECT ${Differences.id}, ${Differences.stationId} station, ${Differences.shareMonth} month,
                 ${Differences.status}, ${Differences.platformRent} ours, ${Differences.diffRent} diff,
                 ${Differences.bothSidesReady} ready,
                 ${Differences.financialVersion} version, ${pick(Differences, 'acceptNo')},
                 ${Differences.paymentStatus} payment, ${Differences.currentPayable} payable
            FROM ${Differences}
           WHERE ${Differences.partnerOrgId} = ${own.partnerOrgId}
           ORDER BY ${Differences.stationId}, ${Differences.shareMonth}`,
    );
  const tasksOf = async (stage: string) =>
    (await listTasks(store, { partnerOrgId: own.partnerOrgId, stage })).map((task) => ({
      ...task,
      outcome: task.errorCode ?? task.finalResult,
    }));
  const outcomes = async () => (await tasksOf(STAGE)).map((task) => task.outcome);
  const refreshes = async () =>
    (await tasksOf('account-shard')).map((task) => task.taskData as AccountRefresh);
  const runAgain = async (task: { readonly id: string }) => {
    await markManuallyDue(store, [task.id]);
    await turn();
  };
  /** Runs all due tasks, then checks that the stored results follow from the bills of both sides. */
  async function assertSettled(): Promise<void> {
    await own.drain();
    expect(await listLedgerFaults(store, own.partnerOrgId)).to.deep.equal([]);
    expect(await checkPlaces(store)).to.deep.equal([]);
    await assertNoFindings(store);
  }
  const claimOne = () => claim(world.stages, STAGE, own.partnerOrgId);
  const work = (claimed: Claimed, options: WorkOptions = {}) =>
    workDirectly(store, world.stages.handlerOf(STAGE), claimed, options);
  const summaries = (company: string) =>
    store.many(
      sql`SELECT ${ProjectDifferences.shareMonth} month, ${ProjectDifferences.differenceCount} n,
                 ${ProjectDifferences.matchedCount} matched, ${ProjectDifferences.mismatchedCount} mismatched,
                 ${ProjectDifferences.partnerOnlyCount} partnerOnly,
                 ${ProjectDifferences.platformOnlyCount} platformOnly, ${ProjectDifferences.platformRent} ours,
                 ${ProjectDifferences.diffRent} diff
            FROM ${ProjectDifferences}
           WHERE ${ProjectDifferences.projectCompanyId} = ${company} ORDER BY ${ProjectDifferences.shareMonth}`,
    );

  describe('the ledger', () => {
    it('DIF-4 DIF-7 if only we have a bill, the difference is PLATFORM_ONLY and not payable; with the partner’s bill the same row becomes MATCHED', async () => {
      await useNewPartner(1, { mapping: { project_company_id: '901' } });
      await own.send({ bills: [own.bill(0, JANUARY)] });
      await own.drain();
      const [row] = await ledger();
      expect(row).to.include({
        status: 'PLATFORM_ONLY',
        ours: '120.00',
        diff: '-120.00',
        ready: 0,
        version: 1,
        acceptNo: '0',
        payment: 'NOT_VERIFIED',
        payable: '0.00',
      });
      expect(await summaries('901')).to.deep.equal([
        {
          month: JANUARY,
          n: 1,
          matched: 0,
          mismatched: 0,
          partnerOnly: 0,
          platformOnly: 1,
          ours: '120.00',
          diff: '-120.00',
        },
      ]);
      await assertNoFindings(store);
      const made = await pushAndProcess([JANUARY]);
      expect((await ledger())[0]).to.include({
        id: row!.id,
        status: 'MATCHED',
        diff: '0.00',
        ready: 1,
        version: 2,
        acceptNo: made.acceptNo,
      });
      expect(await summaries('901')).to.deep.equal([
        {
          month: JANUARY,
          n: 1,
          matched: 1,
          mismatched: 0,
          partnerOnly: 0,
          platformOnly: 0,
          ours: '120.00',
          diff: '0.00',
        },
      ]);
      await assertSettled();
    });

    it('DIF-4 DIF-5 DIF-11 our bill is not compared with the bill or account of another partner with the same station number', async () => {
      const other = await makeWorld(store, {
        mapping: { partner_station_no: own.stations[0]!.partnerStationNo },
      });
      await pushBills(store, other, [bill(JANUARY)]);
      await world.stages.turnsUpTo('bill-snapshot', other.partnerOrgId);
      await own.send({ bills: [own.bill(0, JANUARY)] });
      await own.drain();
      expect((await ledger())[0]).to.include({ status: 'PLATFORM_ONLY' });
      expect((await refreshes())[0]!.platformAccountScopes[0]).to.include({ partnerAccountId: null });
    });

    it('DIF-4 DIF-7 DIF-9 DEC-7 if our bill is created, changed, deleted and created again, status and monthly summary are updated each time', async () => {
      await useNewPartner(1, { mapping: { project_company_id: '902' }, partner: { tolerance: '0.50' } });
      await pushAndProcess([JANUARY]);
      const seen: unknown[] = [];
      const steps: [what: () => ReturnType<PlatformWorld['send']>][] = [
        [() => own.send({ bills: [own.bill(0, JANUARY)] })],
        [() => own.send({ bills: [own.bill(0, JANUARY, { ...MATCHING_AMOUNTS, rent: '120.50' })] })],
        [() => own.send({ bills: [own.bill(0, JANUARY, { ...MATCHING_AMOUNTS, rent: '120.51' })] })],
        [() => own.send({ deletions: [own.deletion(0, JANUARY)] })],
        [() => own.send({ bills: [own.bill(0, JANUARY)] })],
      ];
      for (const [step] of steps) {
        expect((await step()).status).to.equal(200);
        await assertSettled();
        const [{ status, ready, ours, diff, version }] = (await ledger()) as [Record<string, unknown>];
        seen.push([status, ready, ours, diff, version]);
      }
      expect(seen).to.deep.equal([
        ['MATCHED', 1, '120.00', '0.00', 2],
        ['MATCHED', 1, '120.50', '-0.50', 3],
        ['MISMATCHED', 1, '120.51', '-0.51', 4],
        ['PARTNER_ONLY', 0, '0.00', '120.00', 5],
        ['MATCHED', 1, '120.00', '0.00', 6],
      ]);
      expect(await summaries('902')).to.deep.equal([
        {
          month: JANUARY,
          n: 1,
          matched: 1,
          mismatched: 0,
          partnerOnly: 0,
          platformOnly: 0,
          ours: '120.00',
          diff: '0.00',
        },
      ]);
    });

    it('DEC-7 if neither side has a bill any more, the difference is kept with MATCHED and amounts of 0, and is not ready', async () => {
      await own.send({ bills: [own.bill(0, JANUARY)] });
      await own.drain();
      const [before] = await ledger();
      await own.send({ deletions: [own.deletion(0, JANUARY)] });
      await assertSettled();
      const rows = await store.many(
        row<Record<string, unknown>>(
          sql`SELECT * FROM ${Differences} WHERE ${Differences.partnerOrgId} = ${own.partnerOrgId}`,
        ),
      );
      expect(rows).to.have.length(1);
      expect(rows[0]).to.include({
        id: String(before!.id),
        status: 'MATCHED',
        both_sides_ready: 0,
        platform_bill_id: null,
        partner_bill_id: null,
      } satisfies Columns<typeof Differences>);
      for (const side of ['partner', 'platform', 'diff'])
        for (const name of ['settlement', 'rent', 'pre_rent', 'freeze', 'deduction'])
          expect(rows[0]![`${side}_${name}`], `${side} ${name}`).to.equal('0.00');
    });

    it('DIF-7 the difference names the accounts of both sides that exist', async () => {
      await own.send({ bills: [own.bill(0, JANUARY)] });
      await own.drain();
      await pushAndProcess([FEBRUARY]);
      await own.send({ bills: [own.bill(0, FEBRUARY)] });
      await own.drain();
      const rows = await store.many(
        sql`SELECT ${differences.shareMonth} month, ${differences.partnerAccountId} IS NULL noPartner,
                   ${differences.platformAccountId} = ${ourAccounts.id} ours
              FROM ${differences}
              JOIN ${ourAccounts} ON ${ourAccounts.partnerOrgId} = ${differences.partnerOrgId}
             WHERE ${differences.partnerOrgId} = ${own.partnerOrgId} ORDER BY ${differences.shareMonth}`,
      );
      // [month, names no partner account, names our account]. January was compared before the partner had an account.
      expect(rows.map((row) => Object.values(row).map(String))).to.deep.equal([
        [JANUARY, '1', '1'],
        [FEBRUARY, '0', '1'],
      ]);
    });
  });

  describe('order of messages and pushes', () => {
    it('DIF-5 an old message after newer ones restores no old values; if it changes nothing, it counts no version', async () => {
      await pushAndProcess([JANUARY]);
      await own.send({ bills: [own.bill(0, JANUARY, { rent: '1.00' })] });
      await own.send({ bills: [own.bill(0, JANUARY, { rent: '2.00' })] });
      await own.send({ deletions: [own.deletion(0, JANUARY)] });
      const messages = (await tasksOf(STAGE)).filter((task) => task.pushId === '0');
      expect(messages).to.have.length(3);
      // The first two messages are held back until the deletion and a fourth change have been compared.
      const held = { id: messages.slice(0, 2).map(({ id }) => id) };
      await changeTasks(store, held, { nextExecuteTime: '2099-01-01' });
      await turn();
      expect((await ledger())[0]).to.include({ status: 'PARTNER_ONLY', ours: '0.00', version: 2 });
      await own.send({ bills: [own.bill(0, JANUARY, { rent: '3.00' })] });
      await turn();
      expect((await ledger())[0]).to.include({ status: 'MISMATCHED', ours: '3.00', version: 3 });
      await makeTasksDue(store, held);
      await turn();
      expect((await ledger())[0]).to.include({ status: 'MISMATCHED', ours: '3.00', version: 3 });
      // One message of the push, and four about our bill.
      expect(await outcomes()).to.deep.equal(Array(5).fill('FULL_SUCCESS'));
      await assertSettled();
    });

    it('DIF-5 STA-17 if our bill changes after a push was written but not compared, the pushed bill is compared, too; the push’s message then still finds its data', async () => {
      await pushAndProcess([JANUARY]);
      const made = await push([JANUARY], { rent: '100.00' });
      await world.turn('bill-station', own.partnerOrgId);
      await own.send({ bills: [own.bill(0, JANUARY)] });
      // The message of the push is created, but waits until the message about our own bill is done.
      const claimed = await claimOne();
      await world.stages.handlerOf(STAGE).prepare!(claimed.right);
      await unclaim(store, claimed);
      const [platform] = (await tasksOf(STAGE)).filter((task) => task.pushId === '0');
      await changeTasks(
        store,
        { partnerOrgId: own.partnerOrgId, stage: STAGE, pushId: made.pushId },
        { nextExecuteTime: '2099-01-01' },
      );
      await turn();
      expect(await statusOf(store, platform!.taskCode)).to.equal('SUCCESS');
      expect((await ledger())[0]).to.include({
        status: 'MISMATCHED',
        diff: '-20.00',
        acceptNo: made.acceptNo,
      });
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['DIFF_PENDING']);
      await makeTasksDue(store, { partnerOrgId: own.partnerOrgId, stage: STAGE });
      await assertSettled();
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['NO_SNAPSHOT']);
    });

    it('DIF-5 ENG-16 ENG-17 the guards are locked before mapping, terms and both sides are read, and before differences and tasks are written', async () => {
      await useNewPartner(2);
      await own.send({ bills: [own.bill(1, JANUARY), own.bill(0, JANUARY)] });
      const claimed = await claimOne();
      const { statements } = await work(claimed);
      const steps = stepsOf(statements, {
        'partner side': /FROM fi_customer_(account|bill)_partner/,
        summaries: /^INSERT INTO fi_project_income_difference/,
      });
      expect(steps).to.deep.equal([
        'guards',
        'mapping',
        'partner’s terms',
        'partner side',
        'platform side',
        'ledger',
        'account tasks',
        'summaries',
      ]);
      await endClaimed(store, claimed);
    });
  });

  describe('reading back', () => {
    const withoutBill = ['no platform bill', sql`${Differences.platformBillId} = NULL`] as const;
    // Each case damages the second station's difference between its write and the read that checks it.
    for (const [what, change] of [...CORRUPTIONS, withoutBill]) {
      it(`DIF-8 if a difference is read back with ${what}, the whole message fails, and nothing is written`, async () => {
        await useNewPartner(2);
        await own.send({ bills: [own.bill(0, JANUARY), own.bill(1, JANUARY)] });
        const claimed = await claimOne();
        const corrupting = corruptBeforeReadBack(
          change,
          own.partnerOrgId,
          own.stations[1]!.platformStationId!,
        );
        const outcome = await work(claimed, corrupting).catch(codeOf);
        expect(outcome).to.equal('DIFFERENCE_READ_BACK');
        expect(await ledger()).to.deep.equal([]);
        expect(await refreshes()).to.deep.equal([]);
        await unclaim(store, claimed);
      });
    }

    it('DIF-8 a message that names a station and month twice fails, and nothing is written', async () => {
      await own.send({ bills: [own.bill(0, JANUARY)] });
      const [message] = await tasksOf(STAGE);
      const data = message!.taskData as Message;
      const { stations } = data.requestparams;
      const twice = {
        ...data,
        requestparams: { ...data.requestparams, stations: [...stations, ...stations] },
      };
      await changeTasks(store, { id: message!.id }, { taskData: twice });
      const claimed = await claimOne();
      expect(await work(claimed).catch(codeOf)).to.match(/twice/);
      expect(await ledger()).to.deep.equal([]);
      await unclaim(store, claimed);
    });
  });

  describe('the account tasks', () => {
    it('DIF-10 DIF-12 DIF-13 DEC-20 DIF-4 account tasks name exact differences, with the identity and month of the message, without push and batch deduction', async () => {
      await useNewPartner(2);
      await own.send({ bills: [own.bill(0, JANUARY), own.bill(0, FEBRUARY), own.bill(1, JANUARY)] });
      const [message] = await tasksOf(STAGE);
      // At this moment February begins in Shanghai (UTC+8).
      const data = { ...(message!.taskData as Message), startTime: String(Date.UTC(2026, 0, 31, 16)) };
      await changeTasks(store, { id: message!.id }, { taskData: data });
      await turn();
      const rows = await ledger();
      const [task, ...others] = await tasksOf('account-shard');
      expect(others).to.deep.equal([]);
      expect(task!.pushId).to.equal('0');
      const refresh = task!.taskData as AccountRefresh;
      expect(refresh).to.include({
        scopeStatusStrategy: 'EXACT_FACT_CHANGE',
        bulkType: 'ACCOUNT_STAT_RECALCULATE',
        currentMonth: FEBRUARY,
        pushId: '0',
        acceptNo: '0',
        // The last part numbers the account tasks of one message.
        changeId: `${requestIdOf(data)}:${own.partnerOrgId}:1`,
      });
      expect(refresh.differenceFactIds).to.have.members(rows.map((row) => row.id));
      expect(
        refresh.platformAccountScopes.map(
          ({ platformStationId, batchDeduction, factIds, rowNos, canonicalSide }) => ({
            platformStationId,
            batchDeduction,
            factIds,
            rowNos,
            canonicalSide,
          }),
        ),
      ).to.deep.equal(
        own.stations.map(({ platformStationId }) => ({
          platformStationId,
          batchDeduction: null,
          factIds: rows.filter((row) => row.station === platformStationId).map((row) => row.id),
          rowNos: [],
          // The side whose account represents the station: ours if we have one, otherwise the partner's.
          canonicalSide: 'PLATFORM',
        })),
      );
    });

    it('DIF-12 26 accounts with two differences each give two tasks: 25 accounts and 1, in ascending order', async () => {
      await useNewPartner(26);
      const bills = own.stations.flatMap((_, index) => [own.bill(index, FEBRUARY), own.bill(index, JANUARY)]);
      await own.send({ bills: bills.reverse() });
      await turn();
      const inOrder = (await refreshes()).sort((left, right) => (left.changeId < right.changeId ? -1 : 1));
      const shards = inOrder.map((refresh) =>
        refresh.platformAccountScopes.map(({ platformStationId, factIds }) => [
          platformStationId,
          factIds.length,
        ]),
      );
      expect(shards.flat()).to.deep.equal(
        own.stations.map(({ platformStationId }) => [platformStationId, 2]),
      );
      expect(shards.map((shard) => shard.length)).to.deep.equal([25, 1]);
      await assertSettled();
    });

    it('DIF-13 the same message reuses its task; if the same change is made again, another task is created', async () => {
      await own.send({ bills: [own.bill(0, JANUARY)] });
      await turn();
      const [message] = await tasksOf(STAGE);
      await changeTasks(store, { id: message!.id }, { status: TaskStatus.PENDING });
      await turn();
      expect(await tasksOf('account-shard')).to.have.length(1);
      await own.send({ deletions: [own.deletion(0, JANUARY)] });
      await own.send({ bills: [own.bill(0, JANUARY)] });
      await turn();
      expect(await tasksOf('account-shard')).to.have.length(3);
    });

    it('DEC-20 ACC-8 VER-15 account tasks repeat the pre-rent check, and no pushed row moves', async () => {
      const made = await pushAndProcess([JANUARY]);
      await store.change(
        sql`UPDATE ${Differences}
               SET ${Differences.preRentCheckResult} = 'FAIL', ${Differences.preRentCheckReason} = 'too much'
             WHERE ${Differences.partnerOrgId} = ${own.partnerOrgId}`,
      );
      const places = await store.many(sql`SELECT * FROM ${Places} WHERE ${Places.pushId} = ${made.pushId}`);
      await own.send({ bills: [own.bill(0, JANUARY)] });
      await own.drain();
      await own.send({ deletions: [own.deletion(0, JANUARY)] });
      await own.drain();
      const rows = await store.many(
        sql`SELECT ${Differences.status}, ${Differences.preRentCheckResult} result,
                   ${Differences.preRentCheckReason} reason FROM ${Differences}
             WHERE ${Differences.partnerOrgId} = ${own.partnerOrgId}`,
      );
      expect(rows).to.deep.equal([{ status: 'PARTNER_ONLY', result: 'PASS', reason: null }]);
      expect(
        await store.many(sql`SELECT * FROM ${Places} WHERE ${Places.pushId} = ${made.pushId}`),
      ).to.deep.equal(places);
    });

    it('DIF-15 ENG-2 if the account tasks cannot be created, all differences are rolled back, and the written bills are kept', async () => {
      await useNewPartner(1, { mapping: { project_company_id: '903' } });
      await own.send({ bills: [own.bill(0, JANUARY, { rent: '1.00' })] });
      await own.drain();
      const before = { ledger: await ledger(), summaries: await summaries('903') };
      await own.send({ bills: [own.bill(0, JANUARY, { rent: '2.00' })] });
      // The difference exists, so the code of the next account task is predictable. Another task takes it first.
      const message = (await tasksOf(STAGE)).at(-1)!;
      const [{ platformAccountScopes }] = (await refreshes()) as [AccountRefresh];
      // The month in Shanghai (UTC+8).
      const startMonth = new Date(Number((message.taskData as Message).startTime) + 8 * 3_600_000)
        .toISOString()
        .slice(0, 7);
      const source = {
        partnerOrgId: own.partnerOrgId,
        requestId: requestIdOf(message.taskData as Message),
        eventMonth: startMonth,
        pushId: '0',
        acceptNo: '0',
      };
      const [wanted] = buildRefreshes(source, platformAccountScopes);
      const code = refreshTaskCode(refreshBusinessKey(own.partnerOrgId, wanted!));
      const taken = await makeTask(store, code, { partner_org_id: '999', status: TaskStatus.CANCELLED });
      await turn();
      expect({ ledger: await ledger(), summaries: await summaries('903') }).to.deep.equal(before);
      expect((await tasksOf(STAGE)).at(-1)).to.include({
        status: TaskStatus.FAILED,
        outcome: 'TASK_IDENTITY_CONFLICT',
      });
      const { rent } = await store.one(
        sql`SELECT ${pick(PlatformBills, 'rent')} FROM ${PlatformBills}
             WHERE ${PlatformBills.partnerOrgId} = ${own.partnerOrgId}`,
      );
      expect(rent, 'the bill that was written').to.equal('2.00');
      await removeTasks(store, { id: taken });
      await runAgain(message);
      expect((await ledger())[0]).to.include({ ours: '2.00', version: 2 });
      await assertSettled();
    });
  });

  describe('what cannot be compared', () => {
    it('DIF-11 DIF-16 ENG-1 a station with two platform accounts gets a message with this reason; neither account is chosen, and other stations continue', async () => {
      await useNewPartner(3);
      await own.send({ bills: own.stations.map((_, index) => own.bill(index, JANUARY)) });
      const platformStationId = own.stations[1]!.platformStationId!;
      const second = await makePlatformAccount(store, { partnerOrgId: own.partnerOrgId, platformStationId });
      await turn();
      expect((await ledger()).map((row) => row.station)).to.deep.equal(
        [0, 2].map((index) => own.stations[index]!.platformStationId),
      );
      const [parent, aside] = await tasksOf(STAGE);
      expect([parent!.outcome, aside!.outcome]).to.deep.equal(['FULL_SUCCESS', 'DUPLICATE_ACCOUNT']);
      expect(aside, 'waits for a person').to.include({
        status: TaskStatus.FAILED,
        retryCount: aside!.maxRetryCount,
        pushId: '0',
      });
      const { requestparams, startTime, parentTraceId, taskMainId } = aside!.taskData as Message;
      expect(requestparams.entry).to.equal('PLATFORM_CHANGED');
      expect(requestparams.stations.map((station) => station.platformStationId)).to.deep.equal([
        platformStationId,
      ]);
      const original = parent!.taskData as Message;
      expect([startTime, parentTraceId]).to.deep.equal([original.startTime, original.parentTraceId]);
      expect(taskMainId).to.not.equal(original.taskMainId);
      await store.change(
        sql`UPDATE ${PlatformAccounts} SET ${PlatformAccounts.delFlag} = 1 WHERE ${PlatformAccounts.id} = ${second}`,
      );
      await runAgain(aside!);
      expect(await ledger()).to.have.length(3);
      await assertSettled();
    });

    it('DIF-11 DIF-16 DEC-18 a station without any account fails with this reason; if only the partner has an account, it is used', async () => {
      await useNewPartner(2);
      await pushAndProcess([FEBRUARY], {}, own.stations.slice(1));
      await own.send({ bills: [own.bill(0, JANUARY), own.bill(1, JANUARY)] });
      await store.change(
        sql`UPDATE ${PlatformAccounts} SET ${PlatformAccounts.delFlag} = 1
             WHERE ${PlatformAccounts.partnerOrgId} = ${own.partnerOrgId}`,
      );
      await turn();
      expect((await outcomes()).slice(-2)).to.deep.equal(['FULL_SUCCESS', 'NO_ACCOUNT']);
      const failed = await getTask(store, { partnerOrgId: own.partnerOrgId, errorCode: 'NO_ACCOUNT' });
      expect(failed.claimable, 'waits for a person').to.equal(null);
      const scope = (await refreshes())
        .at(-1)!
        .platformAccountScopes.map((one) => [
          one.platformStationId,
          one.canonicalSide,
          one.platformAccountId,
          one.canonicalAccountId === one.partnerAccountId,
        ]);
      expect(scope).to.deep.equal([[own.stations[1]!.platformStationId, 'PARTNER', null, true]]);
      // Repairs the data and compares both stations again, because `assertSettled` inspects the whole database.
      await store.change(
        sql`UPDATE ${PlatformAccounts} SET ${PlatformAccounts.delFlag} = 0
             WHERE ${PlatformAccounts.partnerOrgId} = ${own.partnerOrgId}`,
      );
      await runAgain((await tasksOf(STAGE)).at(-1)!);
      const { stations } = ((await tasksOf(STAGE)).at(-1)!.taskData as Message).requestparams;
      expect(stations).to.have.length(1);
      await own.send({ bills: [own.bill(1, JANUARY, { rent: '1.00' })] });
      await assertSettled();
    });

    it('DEC-3 DIF-16 a station without a mapping has no project company: NO_PLATFORM_STATION, until the mapping is corrected', async () => {
      await own.send({ bills: [own.bill(0, JANUARY)] });
      await store.change(
        sql`UPDATE ${Mappings} SET ${Mappings.platformStationId} = NULL
             WHERE ${Mappings.partnerOrgId} = ${own.partnerOrgId}`,
      );
      await turn();
      expect(await outcomes()).to.deep.equal(['NO_PLATFORM_STATION']);
      expect(await ledger()).to.deep.equal([]);
      await store.change(
        sql`UPDATE ${Mappings} SET ${Mappings.platformStationId} = ${own.stations[0]!.platformStationId}
             WHERE ${Mappings.partnerOrgId} = ${own.partnerOrgId}`,
      );
      await runAgain((await tasksOf(STAGE))[0]!);
      expect(await ledger()).to.have.length(1);
      await assertSettled();
    });

    it('DIF-5 DIF-16 if the partner account of a bill is missing, the message is split until the failing station is alone', async () => {
      await useNewPartner(4);
      await pushAndProcess([JANUARY]);
      await own.send({ bills: own.stations.map((_, index) => own.bill(index, JANUARY)) });
      const setAccountDeleted = (deleted: number) =>
        store.change(
          sql`UPDATE ${PartnerAccounts} SET ${PartnerAccounts.delFlag} = ${deleted}
               WHERE ${PartnerAccounts.partnerOrgId} = ${own.partnerOrgId}
                 AND ${PartnerAccounts.partnerStationNo} = ${own.stations[2]!.partnerStationNo}`,
        );
      await setAccountDeleted(1);
      await turn();
      const parts = (await tasksOf(STAGE)).filter((task) => task.pushId === '0');
      // Stations 0–3 are split; 0–1 succeed; 2–3 are split again; 2 fails; 3 succeeds.
      expect(parts.map((task) => task.outcome).sort()).to.deep.equal([
        'FULL_SUCCESS',
        'FULL_SUCCESS',
        'PARTNER_ACCOUNT_MISSING',
        'SPLIT',
        'SPLIT',
      ]);
      expect(new Set(parts.map((task) => (task.taskData as Message).startTime)).size).to.equal(1);
      const culprit = parts.find((task) => task.outcome === 'PARTNER_ACCOUNT_MISSING')!;
      expect(culprit).to.include({ status: TaskStatus.FAILED, retryCount: 1 });
      expect((await ledger()).map((row) => row.status)).to.deep.equal([
        'MATCHED',
        'MATCHED',
        'PARTNER_ONLY',
        'MATCHED',
      ]);
      await setAccountDeleted(0);
      await runAgain(culprit);
      expect((await ledger()).map((row) => row.status)).to.deep.equal(Array(4).fill('MATCHED'));
      await assertSettled();
    });

    it('DIF-3 ENG-19 if the database’s clock is a month ahead, a message gets the time of the process', async () => {
      await withProcessClock(-31 * 86_400_000, async () => {
        const beforeMs = Date.now();
        await own.send({ bills: [own.bill(0, JANUARY)] });
        const [message] = await tasksOf(STAGE);
        expect(Number((message!.taskData as Message).startTime)).to.be.within(beforeMs, Date.now());
      });
      await assertSettled();
    });

    it('DIF-3 a message without a valid time fails and waits for a person; the current time is never used instead', async () => {
      await own.send({ bills: [own.bill(0, JANUARY)] });
      const [message] = await tasksOf(STAGE);
      const data = { ...(message!.taskData as Message), startTime: '', recordTimestamp: '5' };
      await changeTasks(store, { id: message!.id }, { taskData: data });
      await turn();
      const [failed] = await tasksOf(STAGE);
      expect(failed).to.include({
        status: TaskStatus.FAILED,
        outcome: 'NO_EVENT_MONTH',
        retryCount: failed!.maxRetryCount,
      });
      expect(await ledger()).to.deep.equal([]);
    });
  });

  describe('the partner’s terms', () => {
    it('DIF-6 DIF-17 if the payment flow is not decided, the message fails as a whole, and is retried from the database', async () => {
      await useNewPartner(2, { partner: { payment_flow: null } });
      await own.send({ bills: [own.bill(0, JANUARY), own.bill(1, JANUARY)] });
      await turn();
      expect(await outcomes()).to.deep.equal(['PAYMENT_FLOW_UNRESOLVED']);
      expect((await tasksOf(STAGE))[0]).to.include({ status: TaskStatus.FAILED, retryCount: 1 });
      expect(await ledger()).to.deep.equal([]);
      await store.change(
        sql`UPDATE ${Partners} SET ${Partners.paymentFlow} = 'ENABLED'
             WHERE ${Partners.partnerOrgId} = ${own.partnerOrgId}`,
      );
      await turn();
      expect(await ledger(), 'not before it is due').to.deep.equal([]);
      await makeTasksDue(store, { partnerOrgId: own.partnerOrgId, stage: STAGE });
      await turn();
      expect(await ledger()).to.have.length(2);
      await assertSettled();
    });

    it('ACC-15 for a partner with payment, the comparison leaves the status to the refresh, even if only we have a bill', async () => {
      await own.send({ bills: [own.bill(0, JANUARY)] });
      await turn();
      const [difference] = await ledger();
      expect(difference).to.include({ status: 'PLATFORM_ONLY', payment: 'NOT_VERIFIED' });
      expect((await refreshes()).map((refresh) => refresh.differenceFactIds)).to.deep.equal([
        [difference!.id],
      ]);
      await assertSettled();
    });

    it('DIF-6 DEC-20 ACC-15 for a partner without payment, the status is NOT_APPLICABLE and 0 is payable, whichever sides exist; snapshots are updated', async () => {
      await useNewPartner(2, { partner: { payment_flow: 'DISABLED' } });
      const made = await pushAndProcess([JANUARY], {}, own.stations.slice(1));
      await own.send({ bills: [own.bill(0, JANUARY), own.bill(1, JANUARY)] });
      await turn();
      const rows = await store.many(
        sql`SELECT ${Differences.status}, ${Differences.partnerQueryStatus} verdict,
                   ${Differences.preRentCheckResult} result, ${Differences.paymentStatus} payment,
                   ${Differences.currentPayable} payable
              FROM ${Differences}
             WHERE ${Differences.partnerOrgId} = ${own.partnerOrgId} ORDER BY ${Differences.stationId}`,
      );
      const none = { verdict: null, result: null, payment: 'NOT_APPLICABLE', payable: '0.00' };
      expect(rows).to.deep.equal([
        { status: 'PLATFORM_ONLY', ...none },
        { status: 'MATCHED', ...none },
      ]);
      const ours = await store.many(
        sql`SELECT DISTINCT ${PlatformBills.paymentStatus.as('payment')} FROM ${PlatformBills}
             WHERE ${PlatformBills.partnerOrgId} = ${own.partnerOrgId}`,
      );
      expect(ours.map((row) => row.payment)).to.deep.equal(['NOT_APPLICABLE']);
      expect(await tasksOf('account-shard')).to.deep.equal([]);
      expect(await tasksOf('bill-snapshot')).to.have.length(2);
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['PAYMENT_DISABLED']);
      await own.send({ deletions: [own.deletion(0, JANUARY), own.deletion(1, JANUARY)] });
      await assertSettled();
      // A difference without a bill on either side counts as MATCHED.
      expect((await ledger()).map((row) => row.status)).to.deep.equal(['MATCHED', 'PARTNER_ONLY']);
    });

    it('DEC-15 bills of another partner for the same station are not included', async () => {
      const platformStationId = own.stations[0]!.platformStationId!;
      const first = own;
      await first.send({ bills: [first.bill(0, JANUARY)] });
      await first.drain();
      // The mappings share no month, because the inspection would report that (DEC-28).
      await store.change(
        sql`UPDATE ${Mappings} SET ${Mappings.activeToMonth} = '2025-12'
             WHERE ${Mappings.partnerOrgId} = ${first.partnerOrgId}`,
      );
      await useNewPartner(1, {
        mapping: { platform_station_id: platformStationId, active_from_month: JANUARY },
      });
      await own.send({ bills: [own.bill(0, JANUARY, { rent: '1.00' })] });
      await assertSettled();
      await own.send({ deletions: [own.deletion(0, JANUARY)] });
      await assertSettled();
      own = first;
      expect((await ledger())[0]).to.include({ status: 'PLATFORM_ONLY', ours: '120.00', version: 1 });
      await makeMapping(store, own.partnerOrgId);
      await assertSettled();
    });
  });
});
