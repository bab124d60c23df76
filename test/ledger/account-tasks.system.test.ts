/**
 * A task of the account stage as a whole: its differences and accounts, the snapshots that it requests, and its
 * failures.
 *
 * `account-set-up.ts` describes the test data and the steps.
 */
import { expect } from 'chai';
import { SCOPE_VERSION } from '../../src/domain/ledger/account-refresh.ts';
import { funnelOf } from '../../src/domain/pushes/funnel.ts';
import { snapshotTaskCode } from '../../src/domain/tasks/task-codes.ts';
import { storedError } from '../../src/domain/tasks/task-error.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { sameText } from '../../src/domain/text.ts';
import { Failure } from '../../src/errors/errors.ts';
import { insertAccountOutcomes } from '../../src/store/ledger/account-scopes.ts';
import { readPlaces } from '../../src/store/pushes/coverage.ts';
import { sql } from '../../src/store/statement.ts';
import { requestStop } from '../../src/store/tasks/stage-control.ts';
import { listAccountOutcomes } from '../../src/store/tasks/task-lists.ts';
import { checkPlaces } from '../support/checks/recompute-places.ts';
import {
  Differences,
  Guards,
  PartnerAccounts,
  Partners,
  Places,
  PlatformAccounts,
  type Tasks,
} from '../support/database/tables.ts';
import { dueInMs, holdRows, makeTask } from '../support/engine/engine.ts';
import { listTasks } from '../support/engine/tasks.ts';
import { type Columns, changeRow } from '../support/rows/factory.ts';
import {
  bill,
  type Claimed,
  claim,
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

  describe('selected differences', () => {
    const broken: [what: string, code: string, breakIt: (world: World, id: string) => Promise<unknown>][] = [
      [
        'a missing difference',
        'FACTS_MISSING',
        (_world, id) => store.change(sql`DELETE FROM ${Differences} WHERE ${Differences.id} = ${id}`),
      ],
      [
        'one of another partner',
        'FACTS_MISSING',
        (_world, id) =>
          store.change(
            sql`UPDATE ${Differences} SET ${Differences.partnerOrgId} = 1 WHERE ${Differences.id} = ${id}`,
          ),
      ],
      [
        'one of another station',
        'FACTS_MISSING',
        (_world, id) =>
          store.change(
            sql`UPDATE ${Differences} SET ${Differences.stationId} = 1 WHERE ${Differences.id} = ${id}`,
          ),
      ],
      [
        'an empty list, which never means all',
        'FACTS_MISSING',
        (world) =>
          changeData(world, (refresh) => ({
            ...refresh,
            differenceFactIds: [],
            platformAccountScopes: refresh.platformAccountScopes.map((scope) => ({
              ...scope,
              factIds: [],
              rowNos: [],
            })),
          })),
      ],
      [
        'an invalid month',
        'BAD_SHARE_MONTH',
        (_world, id) =>
          store.change(
            sql`UPDATE ${Differences} SET ${Differences.shareMonth} = '2026-13' WHERE ${Differences.id} = ${id}`,
          ),
      ],
    ];
    for (const [what, code, breakIt] of broken) {
      it(`ACC-5 ACC-6 ${what}: the account fails with ${code}, and nothing is written for it`, async () => {
        const world = await makeWorld(store, { ourMonths: ['2026-01', '2026-02'] });
        await pushAndCompare(world, [bill('2026-01'), bill('2026-02')]);
        await verify(world);
        await breakIt(world, (await ledgerOf(world))[0]!.id);
        await turn(world);
        expect((await outcomesOf(world)).map((row) => [row.outcome, row.code])).to.deep.equal([
          ['FAILED', code],
        ]);
        const untouched = new Set(
          (await projectionsOf('fi_customer_bill_partner', world)).map((row) => row.status),
        );
        expect(untouched).to.deep.equal(new Set(['NOT_VERIFIED']));
      });
    }

    it('ACC-5 two accounts in the same task never use each other’s differences', async () => {
      const world = await makeWorld(store, { stations: 2, ...OURS });
      await pushAndCompare(world, [bill('2026-01')]);
      await changeData(world, (refresh) => {
        const [one, other] = refresh.platformAccountScopes;
        return {
          ...refresh,
          platformAccountScopes: [
            { ...one!, factIds: other!.factIds },
            { ...other!, factIds: one!.factIds },
          ],
        };
      });
      await turn(world);
      expect((await outcomesOf(world)).map((row) => [row.outcome, row.code])).to.deep.equal([
        ['FAILED', 'FACTS_MISSING'],
      ]);
    });
  });

  describe('accounts', () => {
    it('ACC-4 ACC-7 an account that only the partner has is refreshed without writing a bill of ours', async () => {
      const world = await makeWorld(store);
      const made = await pushAndCompare(world, [bill('2026-01')]);
      await verify(world);
      await turn(world);
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['SNAPSHOT_PENDING']);
      expect(await projectionsOf('fi_customer_bill_partner', world)).to.deep.equal([
        { status: 'PAYABLE', paid: '0.00', payable: '110.00' },
      ]);
    });

    // Such an account must be stored in the present format, and its main (canonical) id must be the partner's account.
    const incomplete: [what: string, change: object, code: string][] = [
      ['has an older scope version', { scopeVersion: SCOPE_VERSION - 1 }, 'PARTNER_ONLY_SCOPE'],
      ['has another account id', { canonicalAccountId: '1' }, 'PARTNER_ONLY_SCOPE'],
    ];
    for (const [what, change, code] of incomplete) {
      it(`ACC-4 an account that only the partner has and that ${what} fails with ${code}`, async () => {
        const world = await makeWorld(store);
        await pushAndCompare(world, [bill('2026-01')]);
        await changeData(world, (refresh) => ({
          ...refresh,
          platformAccountScopes: refresh.platformAccountScopes.map((scope) => ({ ...scope, ...change })),
        }));
        const claimed = await claim(stages, STAGE, world.partnerOrgId);
        const outcome = await workDirectly(store, stages.handlerOf(STAGE), claimed).then(
          () => 'done',
          (error: { code: string }) => error.code,
        );
        expect(outcome).to.equal(code);
        await unclaim(store, claimed);
      });
    }

    for (const ours of [false, true]) {
      it(`ACC-4 COV-2 an account without a platform station, ${ours ? 'of both sides' : 'on the partner’s side alone'}, fails its task permanently and is not skipped silently`, async () => {
        const world = await makeWorld(store, { stations: 2, ...(ours ? OURS : {}) });
        const made = await pushAndCompare(world, [bill('2026-01')]);
        await changeData(world, (refresh) => {
          const [one, other] = refresh.platformAccountScopes;
          return { ...refresh, platformAccountScopes: [{ ...one!, platformStationId: '0' }, other!] };
        });
        await turn(world);
        expect(await taskOf(world)).to.include({
          status: TaskStatus.FAILED,
          errorCode: 'BAD_ACCOUNT_SCOPE',
          // The task is not retried automatically.
          claimable: null,
        });
        expect(await placesByRow(store, made.pushId)).to.deep.equal(['ACCOUNT_FAILED', 'ACCOUNT_FAILED']);
        expect(await outcomesOf(world)).to.deep.equal([]);
      });
    }

    it('ACC-4 ENG-13 ENG-16 if another transaction holds the guard of an account, the task waits half a second, and no failure is counted', async () => {
      const world = await makeWorld(store, OURS);
      await pushAndCompare(world, [bill('2026-01')]);
      const held = await holdRows(
        await stages.testStore.openAnother(),
        sql`SELECT ${Guards.fence} FROM ${Guards}
             WHERE ${Guards.platformStationId} = ${world.stations[0]!.platformStationId!} FOR UPDATE`,
      );
      await turn(world);
      const waiting = await taskOf(world);
      expect(waiting).to.include({
        status: TaskStatus.PENDING,
        retryCount: 0,
        errorCode: null,
        claimable: 1,
      });
      expect(waiting.busySince).to.be.a('string');
      expect(await dueInMs(store, waiting.taskCode)).to.be.at.most(500);
      expect(await outcomesOf(world)).to.deep.equal([]);
      await held.release();
      await makeDue(world);
      await turn(world);
      expect(await taskOf(world)).to.include({
        status: TaskStatus.SUCCESS,
        finalResult: 'FULL_SUCCESS',
        busySince: null,
      });
    });

    it('ACC-4 a missing account fails', async () => {
      const world = await makeWorld(store, OURS);
      await pushAndCompare(world, [bill('2026-01')]);
      await store.change(
        sql`UPDATE ${PlatformAccounts} SET ${PlatformAccounts.delFlag} = 1
             WHERE ${PlatformAccounts.partnerOrgId} = ${world.partnerOrgId}`,
      );
      await turn(world);
      expect((await outcomesOf(world)).map((row) => row.code)).to.deep.equal(['ACCOUNT_MISSING']);
    });
  });

  describe('snapshot requests', () => {
    const snapshotsOf = (world: World) =>
      listTasks<{ months: string[] }>(store, { partnerOrgId: world.partnerOrgId, stage: 'bill-snapshot' });

    it('ACC-9 SNP-3 ENG-2 ENG-7 one snapshot task for each station is created in the account’s transaction; the rows wait for it, and its stage is woken after the commit', async () => {
      const world = await makeWorld(store, { ourMonths: ['2026-01', '2026-02'] });
      const made = await pushAndCompare(world, [bill('2026-01'), bill('2026-02')]);
      const other = await stages.testStore.openAnother();
      const wake = `bill-snapshot/${world.partnerOrgId}`;
      await workWithoutEngine(world, {
        beforeCommit: async () => {
          expect(
            await listTasks(other, { partnerOrgId: world.partnerOrgId, stage: 'bill-snapshot' }),
          ).to.deep.equal([]);
          expect(stages.wake.woken).to.not.include(wake);
        },
      });
      expect(stages.wake.woken).to.include(wake);
      const [snapshot] = await snapshotsOf(world);
      expect(snapshot).to.include({
        taskCode: snapshotTaskCode(world.partnerOrgId, world.stations[0]!.platformStationId!),
        requestGeneration: 1,
        status: TaskStatus.PENDING,
      });
      expect(snapshot!.taskData).to.deep.include({
        months: ['2026-01', '2026-02'],
        mode: 'EXISTING_ONLY_REFRESH',
        source: 'BULK_STATUS_REFRESH_ACCOUNT',
      });
      const waiting = await store.many(
        sql`SELECT DISTINCT ${Places.snapshotTaskId} taskId, ${Places.snapshotGeneration} generation
              FROM ${Places} WHERE ${Places.pushId} = ${made.pushId}`,
      );
      expect(waiting).to.deep.equal([{ taskId: snapshot!.id, generation: 1 }]);
    });

    const refused: [what: string, columns: Columns<typeof Tasks>, code: string][] = [
      [
        'whose capacity of 240 months is used up',
        {
          task_data: JSON.stringify({
            months: Array.from({ length: 240 }, (_, index) =>
              new Date(Date.UTC(1990, index)).toISOString().slice(0, 7),
            ),
          }),
        },
        'SNAPSHOT_CAPACITY',
      ],
      [
        'that was cancelled',
        { status: TaskStatus.CANCELLED, task_data: '{"months":[]}' },
        'SNAPSHOT_TASK_CANCELLED',
      ],
    ];
    for (const [what, columns, code] of refused) {
      it(`SNP-1 ACC-3 a snapshot task ${what} lets the account fail before any of its data is changed`, async () => {
        const world = await makeWorld(store, OURS);
        const made = await pushAndCompare(world, [bill('2026-01')]);
        await verify(world);
        await makeTask(store, snapshotTaskCode(world.partnerOrgId, world.stations[0]!.platformStationId!), {
          stage: 'bill-snapshot',
          partner_org_id: world.partnerOrgId,
          task_type: 'RESIDENT_INCOME_PAYMENT_BILL_SNAPSHOT',
          business_key: snapshotTaskCode(world.partnerOrgId, world.stations[0]!.platformStationId!),
          ...columns,
        });
        const writes: string[] = [];
        const claimed = await claim(stages, STAGE, world.partnerOrgId);
        const outcome = await workDirectly(store, stages.handlerOf(STAGE), claimed, {
          before: (statement) => {
            if (/^(INSERT|UPDATE)/.test(statement)) writes.push(statement.split(' ').slice(0, 3).join(' '));
          },
        }).catch((error: { code: string }) => error.code);
        expect(outcome).to.equal(code);
        expect(writes).to.deep.equal([`INSERT INTO ${Guards.text}`]);
        expect(await placesByRow(store, made.pushId)).to.deep.equal(['ACCOUNT_PENDING']);
        await unclaim(store, claimed);
      });
    }

    it('SNP-1 240 months in a snapshot task are allowed', async () => {
      const world = await makeWorld(store, OURS);
      await pushAndCompare(world, [bill('2026-01')]);
      const code = snapshotTaskCode(world.partnerOrgId, world.stations[0]!.platformStationId!);
      // The pushed month will be the 240th.
      const months = Array.from({ length: 239 }, (_, index) =>
        new Date(Date.UTC(1990, index)).toISOString().slice(0, 7),
      );
      await makeTask(store, code, {
        stage: 'bill-snapshot',
        partner_org_id: world.partnerOrgId,
        task_type: 'RESIDENT_INCOME_PAYMENT_BILL_SNAPSHOT',
        business_key: code,
        task_data: JSON.stringify({ months }),
      });
      await turn(world);
      const [snapshot] = await snapshotsOf(world);
      expect(snapshot!.requestGeneration).to.equal(2);
      expect(snapshot!.taskData.months).to.have.length(240);
    });
  });

  describe('failures', () => {
    /** Makes this station's refresh fail, by giving its difference to another partner. @returns the repair */
    async function breakAccount(world: World, index: number): Promise<() => Promise<unknown>> {
      const row = (await ledgerOf(world)).find(
        ({ station }) => station === world.stations[index]!.platformStationId,
      )!;
      const give = (partnerOrgId: string) =>
        store.change(
          sql`UPDATE ${Differences} SET ${Differences.partnerOrgId} = ${partnerOrgId}
               WHERE ${Differences.id} = ${row.id}`,
        );
      await give('1');
      return () => give(world.partnerOrgId);
    }

    it('ACC-10 ACC-12 ACC-13 COV-2 an account that fails three times is skipped; the other accounts are refreshed, and the task is a partial success', async () => {
      const world = await makeWorld(store, { stations: 3, ourMonths: ['2026-01', '2026-02'] });
      const made = await pushAndCompare(world, [bill('2026-01'), bill('2026-02')]);
      const [first, second, third] = world.stations.map((station) => station.platformStationId!);
      const repair = await breakAccount(world, 1);
      const runs: {
        retries: number;
        dueInS: number;
        status: number;
        result: string | null;
        error: string | null;
      }[] = [];
      for (let run = 0; run < 3; run++) {
        await turn(world);
        const task = await taskOf(world);
        const dueInS = task.status === TaskStatus.PENDING ? await dueInMs(store, task.taskCode) : 0;
        runs.push({
          retries: task.retryCount,
          dueInS: Math.ceil(dueInS / 1_000),
          status: task.status,
          result: task.finalResult,
          error: task.errorCode,
        });
        if (run < 2) {
          expect(task.progress).to.include({
            cursor: first,
            processedAccountCount: 1,
            currentAccountId: second,
            currentAccountRetryCount: run + 1,
            failedAttemptCount: run + 1,
            lastFailedAccountId: second,
          });
          expect(await placesByRow(store, made.pushId)).to.deep.equal([
            ...Array(2).fill('SNAPSHOT_PENDING'),
            ...Array(4).fill('ACCOUNT_PENDING'),
          ]);
        }
        await makeDue(world);
      }
      // An account waits 2 s after its first failure, and 10 s after its second. Neither counts as a retry of the task.
      expect(runs).to.deep.equal([
        { retries: 0, dueInS: 2, status: TaskStatus.PENDING, result: 'RUNNING', error: 'FACTS_MISSING' },
        { retries: 0, dueInS: 10, status: TaskStatus.PENDING, result: 'RUNNING', error: 'FACTS_MISSING' },
        { retries: 0, dueInS: 0, status: TaskStatus.SUCCESS, result: 'PARTIAL_SUCCESS', error: null },
      ]);
      expect((await taskOf(world)).progress).to.deep.equal({
        cursor: third,
        processedAccountCount: 3,
        skippedAccountCount: 1,
        skippedScopeCount: 2,
        failedAttemptCount: 3,
        // Three attempts with two differences each.
        failedScopeCount: 6,
        currentAccountId: null,
        currentAccountRetryCount: 0,
        lastFailedAccountId: second,
        lastSkippedAccountId: second,
      });
      expect(await outcomesOf(world)).to.deep.equal([
        { station: first, outcome: 'REFRESHED', code: null, attempt: 1, scopes: 2 },
        { station: second, outcome: 'FAILED', code: 'FACTS_MISSING', attempt: 1, scopes: 2 },
        { station: second, outcome: 'FAILED', code: 'FACTS_MISSING', attempt: 2, scopes: 2 },
        { station: second, outcome: 'SKIPPED', code: 'FACTS_MISSING', attempt: 3, scopes: 2 },
        { station: third, outcome: 'REFRESHED', code: null, attempt: 3, scopes: 2 },
      ]);
      expect(await placesByRow(store, made.pushId)).to.deep.equal([
        'SNAPSHOT_PENDING',
        'SNAPSHOT_PENDING',
        'SKIPPED',
        'SKIPPED',
        'SNAPSHOT_PENDING',
        'SNAPSHOT_PENDING',
      ]);
      await repair();
      const faults = (await checkPlaces(store)).filter((fault) => fault.startsWith(`push ${made.pushId} `));
      expect(faults).to.deep.equal([]);
    });

    it('ACC-10 DIF-5 COV-1 COV-2 DEC-22 if a later push has replaced a bill, its row is SUPERSEDED when the account is skipped', async () => {
      const world = await makeWorld(store, { ourMonths: ['2026-01', '2026-02'] });
      const old = await pushAndCompare(world, [bill('2026-01'), bill('2026-02')]);
      await push(world, [bill('2026-02')]);
      await stages.turn('bill-station', world.partnerOrgId);
      const repair = await breakAccount(world, 0);
      for (let run = 0; run < 3; run++) {
        await turn(world);
        await makeDue(world);
      }
      expect(await placesByRow(store, old.pushId)).to.deep.equal(['SKIPPED', 'SUPERSEDED']);
      await repair();
      const step = funnelOf((await readPlaces(store, old.pushId)).groups).find(
        ({ stage }) => stage === 'refreshed',
      );
      expect(step!.dropped.map(({ reason }) => reason)).to.deep.equal(['FACTS_MISSING', 'SUPERSEDED']);
    });

    it('ACC-10 ENG-15 ACC-1 ACC-12 a single failing account is found within one run, wherever it is in the group; no other account fails', async () => {
      const world = await makeWorld(store, { stations: 9, ...OURS });
      await pushAndCompare(world, [bill('2026-01')]);
      const repair = await breakAccount(world, 6);
      await turn(world);
      const outcomes = await outcomesOf(world);
      expect(outcomes.filter((row) => row.outcome === 'FAILED').map((row) => row.station)).to.deep.equal([
        world.stations[6]!.platformStationId,
      ]);
      expect(outcomes.filter((row) => row.outcome === 'REFRESHED')).to.have.length(6);
      await repair();
      await makeDue(world);
      await turn(world);
      const task = await taskOf(world);
      expect(task.finalResult).to.equal('FULL_SUCCESS');
      expect(task.progress).to.include({
        failedAttemptCount: 1,
        skippedAccountCount: 0,
        processedAccountCount: 9,
      });
    });

    it('ACC-10 ACC-1 a failed account is retried alone; the other accounts are processed together', async () => {
      const world = await makeWorld(store, { stations: 4, ...OURS });
      await pushAndCompare(world, [bill('2026-01')]);
      const repair = await breakAccount(world, 0);
      await turn(world);
      await repair();
      await makeDue(world);
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      const processed: number[] = [];
      for (let step = 0; step < 2; step++) {
        await workDirectly(store, stages.handlerOf(STAGE), claimed);
        processed.push((await taskOf(world)).progress!.processedAccountCount);
      }
      expect(processed).to.deep.equal([1, 4]);
      await unclaim(store, claimed);
    });

    /** Reports a failure of the claimed task to the stage, as the engine does after the rollback. */
    const fail = ({ tasks }: Claimed, failure: Failure) =>
      store.transaction('test', (tx) => stages.handlerOf(STAGE).onFailure!(tx, tasks[0]!, failure));

    it('ACC-4 ACC-10 ACC-12 if the last account is skipped, because the partner’s account is deleted, the task is a partial success', async () => {
      const world = await makeWorld(store);
      await pushAndCompare(world, [bill('2026-01')]);
      await changeRow(store, PartnerAccounts, { partner_org_id: world.partnerOrgId }, { del_flag: 1 });
      for (let run = 0; run < 3; run++) {
        await makeDue(world);
        await turn(world);
      }
      const task = await taskOf(world);
      expect(task).to.include({ status: TaskStatus.SUCCESS, finalResult: 'PARTIAL_SUCCESS' });
      expect(task.progress).to.include({ skippedAccountCount: 1 });
      expect((await outcomesOf(world)).at(-1)).to.include({ outcome: 'SKIPPED', code: 'ACCOUNT_MISSING' });
    });

    it('ACC-1 ACC-10 a group of two is halved too, and the last account is not forgotten', async () => {
      const world = await makeWorld(store, { stations: 2 });
      await pushAndCompare(world, [bill('2026-01')]);
      await breakAccount(world, 1);
      await turn(world);
      expect((await outcomesOf(world)).map((row) => row.outcome)).to.deep.equal(['REFRESHED', 'FAILED']);
    });

    it('ACC-13 results are listed by station and then by age, with their time; a long reason is cut', async () => {
      const outcome = {
        taskId: '900001',
        outcome: 'FAILED',
        scopeCount: 7,
        ...storedError({ code: 'C'.repeat(41), text: sameText('m'.repeat(1001)) }),
      } as const;
      await insertAccountOutcomes(
        store,
        // The index serves as the attempt number, by which the rows are recognised below.
        ['10', '9', '9', '11'].map((platformStationId, runningAttempt) => ({
          ...outcome,
          platformStationId,
          runningAttempt,
        })),
      );
      const listed = await listAccountOutcomes(store, outcome.taskId, 3);
      // The limit of 3 leaves both rows of station 9, and that of station 10.
      expect(listed.map((row) => row.runningAttempt)).to.deep.equal([1, 2, 0]);
      expect(listed[0]).to.include({
        scopeCount: 7,
        errorCode: 'C'.repeat(40),
        errorMessage: 'm'.repeat(1000),
      });
      expect(listed[0]!.createTime).to.match(/^20\d\d-/);
    });

    it('ACC-1 a group that fails is halved, and no account is marked as failed', async () => {
      const world = await makeWorld(store, { stations: 7 });
      await pushAndCompare(world, [bill('2026-01')]);
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      await fail(claimed, new Failure('BROKEN', 'for the test'));
      await workDirectly(store, stages.handlerOf(STAGE), claimed);
      // Half of the seven accounts, rounded up.
      expect((await outcomesOf(world)).map((row) => row.outcome)).to.deep.equal(Array(4).fill('REFRESHED'));
      await unclaim(store, claimed);
    });

    it('ACC-10 ACC-13 a failure of an account is kept with its reason; an outage is not counted', async () => {
      const world = await makeWorld(store);
      await pushAndCompare(world, [bill('2026-01')]);
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      await fail(claimed, new Failure('OUTAGE', 'no database', { affects: 'platform' }));
      expect(await fail(claimed, new Failure('BROKEN', 'the reason'))).to.include({ dueInMs: 2_000 });
      const outcomes = await listAccountOutcomes(store, claimed.tasks[0]!.id, 10);
      expect(outcomes.map((row) => [row.errorCode, row.errorMessage])).to.deep.equal([
        ['BROKEN', 'the reason'],
      ]);
      await unclaim(store, claimed);
    });

    it('ACC-10 ENG-13 an error of the task itself counts as a retry of the task, not as a failure of an account', async () => {
      const world = await makeWorld(store, OURS);
      await pushAndCompare(world, [bill('2026-01')]);
      await store.change(
        sql`UPDATE ${Partners} SET ${Partners.paymentFlow} = NULL
             WHERE ${Partners.partnerOrgId} = ${world.partnerOrgId}`,
      );
      await turn(world);
      expect(await taskOf(world)).to.include({
        status: TaskStatus.FAILED,
        retryCount: 1,
        errorCode: 'PAYMENT_FLOW_UNRESOLVED',
      });
      expect(await outcomesOf(world)).to.deep.equal([]);
    });

    it('ACC-11 a stop request ends the run before its next group of accounts, and does not count as a failure', async () => {
      const world = await makeWorld(store, OURS);
      const made = await pushAndCompare(world, [bill('2026-01')]);
      const { id } = await taskOf(world);
      await requestStop(store, id, 'operator');
      await turn(world);
      expect(await taskOf(world)).to.include({
        status: TaskStatus.PENDING,
        activation: Activation.STOPPED,
        retryCount: 0,
        errorCode: null,
      });
      expect(await outcomesOf(world)).to.deep.equal([]);
      expect(await placesByRow(store, made.pushId)).to.deep.equal(['ACCOUNT_PENDING']);
    });
  });
});
