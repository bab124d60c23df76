/**
 * A real scheduler is killed after each of its commits, and before those with more than one statement. Another one is
 * elected and continues: nothing is done twice or partially, and the places add up at the moment of each crash. The
 * test records all commits, so that no new one can be missed. Each crash needs the start of a process: the short run
 * only has those around the completion of a push, and checks that the list is complete; the full run has all.
 *
 * The system runs without a scheduler. Each test creates work for one of the scheduler's jobs, and starts a scheduler
 * that kills itself at a point of this job (`test/support/faults/kill-point.ts` explains the names). The last test creates
 * work for all jobs, lets a healthy scheduler do it together with all that is left, and compares its points with
 * `POINTS`.
 */

import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { route, routeOf } from '../../queues/route.ts';
import { rules } from '../../src/actions/inspection/all.ts';
import { completePush } from '../../src/actions/pushes/jobs/number-completions.ts';
import type { StageName } from '../../src/domain/tasks/stage.ts';
import { sessionCleanupCode } from '../../src/domain/tasks/task-codes.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { InspectionResult, InspectionRun } from '../../src/store/entities/inspection.ts';
import { insertEvent, listNewEventIds } from '../../src/store/events/events.ts';
import { readAccountsState } from '../../src/store/owed/stale-stations.ts';
import { AGED_STAGES } from '../../src/store/retention/retention.ts';
import { AS, alias, pick, type Statement, sql } from '../../src/store/statement.ts';
import { requestStop } from '../../src/store/tasks/stage-control.ts';
import { countRows } from '../support/checks/effects.ts';
import {
  Handovers,
  InspectionRuns,
  Leaders,
  Nonces,
  OpenPushes,
  PartnerBills,
  Partners,
  Places,
  PublishedEvents,
  PushCompletions,
  PushedRows,
  Pushes,
  PushIdentities,
  Sessions,
  Slots,
  StopRequests,
  Tasks,
  WrongPasswords,
} from '../support/database/tables.ts';
import { changeTasks, countTasks, listTaskIds } from '../support/engine/tasks.ts';
import { KILLABLE, untilKilledAt } from '../support/faults/killed-process.ts';
import { insertNumberedRow, insertRows, makePartner } from '../support/rows/factory.ts';
import { CREATOR, PAYMENT_PARTNER } from '../support/rows/payment-factory.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { FULL_RUN } from '../support/run/full-run.ts';
import {
  assertConsistent,
  coverageOf,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';
import { spawnServe } from '../support/system/worker-process.ts';
import { makeReleaseSlots } from '../support/worlds/release-world.ts';

const runs = alias(InspectionRun, 'r');
const ruleResults = alias(InspectionResult, 's');

const MONTHS = ['2026-01', '2026-02', '2026-03'];
const STATIONS = 2;
const DEADLINE_MS = 60_000;
/** One more than a single statement deletes. */
const NONCES = 501;
/** The scheduler deletes the inspections beyond this number. */
const INSPECTIONS_KEPT = 1_500;
/** Rows that one transaction removes. A push has six, so it needs two transactions. */
const PIECE_ROWS = 4;
const ENVIRONMENT = {
  ROOFTALLY_RETENTION_PIECE_ROWS: String(PIECE_ROWS),
  ROOFTALLY_RETENTION_PAUSE_MS: '0',
  ROOFTALLY_RETENTION_INTERVAL_MS: '500',
};

/** Where a scheduler is killed: all commits that it makes, and the ends of transactions of more than one statement. */
const POINTS = [
  'migrate before commit',
  'migrate committed',
  'look for locked row before commit',
  'look for locked row committed',
  'check row locks before commit',
  'check row locks committed',
  'note release before commit',
  'note release committed',
  'shut out releases before commit',
  'shut out releases committed',
  'notice restore before commit',
  'notice restore committed',
  'INSERT scheduler_leader written',
  'create slots bill-station before commit',
  'create slots bill-station committed',
  'DELETE task_stop_request written',
  `UPDATE ${Tasks.text} written`,
  `UPDATE ${OpenPushes.text} written`,
  'complete push before commit',
  'complete push committed',
  'publish events before commit',
  'publish events committed',
  'request clean-up session-cleanup before commit',
  'request clean-up session-cleanup committed',
  'renew accounts before commit',
  'renew accounts committed',
  'DELETE request_nonce written',
  'DELETE wrong_password written',
  'INSERT inspection_run written',
  `UPDATE ${InspectionRuns.text} written`,
  'save inspection before commit',
  'save inspection committed',
  'DELETE inspection_finding written',
  'DELETE inspection_result written',
  'DELETE inspection_run written',
  'remove old rows before commit',
  'remove old rows committed',
  'remove old rows income-diff before commit',
  'remove old rows income-diff committed',
  'remove old rows account-shard before commit',
  'remove old rows account-shard committed',
  'remove old rows import before commit',
  'remove old rows import committed',
  'remove old rows bulk-action before commit',
  'remove old rows bulk-action committed',
  `UPDATE ${Leaders.text} written`,
] as const;

describe('kill -9 of a scheduler', function () {
  this.timeout(240_000);
  let system: TestSystem;
  /** The stations of a partner whose tasks never run, so that its push waits. */
  let pausedRoofs: Roofs;
  /** Work that tests have created for a scheduler. The last test checks that all of it was done once. */
  const created = { partners: [] as string[], pushes: [] as Pushed[], sessions: [] as string[] };

  before(async () => {
    system = await startTestSystem({ roles: ['api', 'worker'] });
    // Slots for the partner of `makeInvalidSession`, whose clean-ups must be able to run.
    await makeReleaseSlots(system.store);
    pausedRoofs = await makeRoofs(system.store, { stations: 1, months: MONTHS });
    await system.store.changeExactly(
      1,
      'pausing',
      sql`UPDATE ${Partners} SET ${Partners.paused} = 1
           WHERE ${Partners.partnerOrgId} = ${pausedRoofs.partner.partnerOrgId}`,
    );
  });
  after(() => system.stop());

  /** Starts a scheduler that is killed at this point. Then ends its leases, so that the next one is elected at once. */
  async function killSchedulerAt(point: (typeof POINTS)[number], occurrence = 1): Promise<void> {
    await untilKilledAt(system, point, {
      role: 'scheduler',
      environment: { ...ENVIRONMENT, TEST_KILL_TIME: String(occurrence) },
    });
    await system.store.change(sql`UPDATE ${Leaders} SET ${Leaders.leaseEnd} = SYSDATE(3)`);
    await assertConsistent(system.store);
  }

  const areAccountsBehind = async () => (await readAccountsState(system.store)).isBehind;
  const count = (from: Statement) => countRows(system.store, from);

  async function pushAndWork(): Promise<Pushed> {
    const roofs = await makeRoofs(system.store, { stations: STATIONS, months: MONTHS });
    const pushId = await accept(roofs);
    await untilDone(system.url, roofs.partner.key, pushId, DEADLINE_MS);
    return { roofs, pushId };
  }

  async function accept(roofs: Roofs): Promise<string> {
    const { body } = await push(system.url, roofs.partner.key, roofs.pushOf());
    expect(body.code).to.equal('ACCEPTED');
    return body.pushId;
  }

  /** Accepts a push that the scheduler must repair: its tasks are due in an hour, as if the clock had been ahead. */
  async function acceptPushToRepair(): Promise<string> {
    const pushId = await accept(pausedRoofs);
    await changeTasks(system.store, { pushId }, { nextExecuteTime: sql`NOW(3) + INTERVAL 1 HOUR` });
    return pushId;
  }

  async function makePartnerWithoutSlots(): Promise<string> {
    const { partnerOrgId } = await makePartner(system.store);
    created.partners.push(partnerOrgId);
    return partnerOrgId;
  }
  const slotsOf = (partnerOrgId: string, stage: StageName) =>
    count(sql`${Slots} WHERE ${Slots.partnerOrgId} = ${partnerOrgId} AND ${Slots.stage} = ${stage}`);

  /** The test itself records the completion, so the push leaves no work for a scheduler. */
  async function makeCompletedPush(): Promise<Pushed> {
    const pushed = await pushAndWork();
    await system.store.transaction('test', (tx) => completePush(tx, pushed.pushId));
    return pushed;
  }

  /** Requests the stop of a task that has already succeeded. */
  async function makeStaleStopRequest(): Promise<void> {
    const { pushId } = await makeCompletedPush();
    await requestStop(
      system.store,
      (await listTaskIds(system.store, { pushId, status: TaskStatus.SUCCESS }))[0]!,
      'an-operator',
    );
  }

  async function makeInvalidSession(): Promise<string> {
    const sessionId = await insertNumberedRow(system.store, Sessions, {
      partner_org_id: PAYMENT_PARTNER,
      mode: 'REVISE',
      status: 'SUBMIT_FAILED',
      creator_user_id: CREATOR,
      months: '["2026-05"]',
      invalidated_flag: 1,
      invalidated_reason: 'INVALID_REVISE_SESSION',
    });
    created.sessions.push(sessionId);
    return sessionId;
  }
  /** The number of clean-up tasks of the session. */
  const cleanUpsOf = (sessionId: string) =>
    countTasks(system.store, { taskCode: sessionCleanupCode(sessionId) });

  async function makeStaleNonces(): Promise<void> {
    const rows = Array.from({ length: NONCES }, (_, n) => ({
      credential_id: 1,
      nonce: `stale-${n}`,
      expires_at: '2026-01-01 00:00:00.000',
    }));
    await insertRows(system.store, Nonces, rows);
  }

  /** Only the first inspection of a night removes old ones, so the last night is moved into the past. */
  async function makeOldInspections(): Promise<void> {
    const started = { run_trigger: 'SCHEDULE', started_time: '2026-01-01 00:00:00.000' };
    await insertRows(system.store, InspectionRuns, Array(INSPECTIONS_KEPT).fill(started));
    await system.store.change(
      sql`UPDATE ${runs} SET ${runs.memory} = JSON_SET(${runs.memory}, '$.night.beganMs', ${Date.parse(started.started_time)})`,
    );
  }
  /** The last run, ended or not, and how many results it has. */
  async function lastInspection(): Promise<{ ended: boolean; results: number }> {
    const run = await system.store.one(
      sql`SELECT ${runs.endedTime} IS NOT NULL ${AS.text('ended')},
                 (SELECT COUNT(*) FROM ${ruleResults} WHERE ${ruleResults.runId} = ${runs.id}) ${AS.text('results')}
            FROM ${runs} ORDER BY ${runs.id} DESC LIMIT 1`,
    );
    return { ended: Number(run.ended) === 1, results: Number(run.results) };
  }

  /** Creates a completed push whose idempotency key expired so long ago that its rows can be removed. */
  async function makeExpired(): Promise<Pushed> {
    const pushed = await makeCompletedPush();
    for (const table of [Pushes, PushIdentities])
      await system.store.change(
        sql`UPDATE ${table} SET ${Pushes.expiresAt} = NOW(3) - INTERVAL 31 DAY
             WHERE ${Pushes.pushId} = ${pushed.pushId}`,
      );
    return pushed;
  }
  /** The numbers of the push's rows, places, hand-overs, tasks and idempotency keys. */
  const rowsLeftOf = async (pushId: string) => [
    await count(sql`${PushedRows} WHERE ${PushedRows.pushId} = ${pushId}`),
    await count(sql`${Places} WHERE ${Places.pushId} = ${pushId}`),
    await count(sql`${Handovers} WHERE ${Handovers.pushId} = ${pushId}`),
    await countTasks(system.store, { pushId }),
    await count(sql`${PushIdentities} WHERE ${PushIdentities.pushId} = ${pushId}`),
  ];
  const isRemoved = async (pushId: string) =>
    (await count(
      sql`${Pushes} WHERE ${Pushes.pushId} = ${pushId} AND ${Pushes.rowsRemovedAt} IS NOT NULL`,
    )) === 1;
  const completionsOf = (pushId: string) =>
    system.store
      .many(
        sql`SELECT ${PushCompletions.completionNo.as('no')} FROM ${PushCompletions}
             WHERE ${PushCompletions.pushId} = ${pushId}`,
      )
      .then((rows) => rows.map(({ no }) => Number(no)));

  it('ENG-7 after its election: there is no scheduler until its lease has expired, then another one is elected', async () => {
    await untilKilledAt(system, 'INSERT scheduler_leader written', {
      role: 'scheduler',
      environment: ENVIRONMENT,
    });
    const [leader] = await system.store.many<{
      holder: string;
      msLeft: string;
    }>(sql`SELECT ${pick(Leaders, 'holder')},
               TIMESTAMPDIFF(MICROSECOND, SYSDATE(3), ${Leaders.leaseEnd}) DIV 1000 ${AS.text('msLeft')}
          FROM ${Leaders} WHERE ${Leaders.name} = 'scheduler'`);
    // `untilKilledAt` names the process after its point.
    expect(leader?.holder).to.include('killed at INSERT scheduler_leader written');
    const { pushId } = await pushAndWork();
    await withScheduler(system, async () => {
      await until('the next scheduler to be elected', DEADLINE_MS, async () =>
        (await completionsOf(pushId)).length === 1 ? true : null,
      );
    });
    await assertConsistent(system.store);
  });

  if (FULL_RUN) {
    it('ENG-7 at its start, while it checks the schema and the row locks', async () => {
      for (const step of [
        'migrate',
        'look for locked row',
        'shut out releases',
        'check row locks',
        'note release',
        'notice restore',
      ] as const)
        for (const moment of ['before commit', 'committed'] as const)
          await killSchedulerAt(`${step} ${moment}`);
    });

    it('ENG-5 ENG-7 while it creates slots: a stage has all of them or none', async () => {
      const partnerOrgId = await makePartnerWithoutSlots();
      await killSchedulerAt('create slots bill-station before commit');
      expect(await slotsOf(partnerOrgId, 'bill-station')).to.equal(0);
      await killSchedulerAt('create slots bill-station committed');
      expect(await slotsOf(partnerOrgId, 'bill-station')).to.equal(routeOf('bill-station').capDefault);
    });

    it('ENG-7 OWE-8 while it calculates the owners’ accounts: their stations stay marked until the commit', async () => {
      created.pushes.push(await pushAndWork());
      await killSchedulerAt('renew accounts before commit');
      expect(await areAccountsBehind()).to.equal(true);
      await killSchedulerAt('renew accounts committed');
      expect(await areAccountsBehind()).to.equal(false);
    });

    it('ENG-7 ENG-14 after it removed stop requests that came too late', async () => {
      await makeStaleStopRequest();
      await killSchedulerAt('DELETE task_stop_request written');
      expect(await count(StopRequests)).to.equal(0);
    });

    it('ENG-19 while it corrects the effects of a wrong clock', async () => {
      const pushId = await acceptPushToRepair();
      created.pushes.push({ roofs: pausedRoofs, pushId });
      await killSchedulerAt(`UPDATE ${Tasks.text} written`);
      expect(await countTasks(system.store, { pushId, nextExecuteTime: sql`> NOW(3)` })).to.equal(0);
    });
  }

  it('COV-4 ENG-7 while it checks pushes: a completion is numbered completely or not at all, and never twice', async () => {
    // For a push that still waits, the scheduler notes the row that it waits for. This is the first point.
    created.pushes.push({ roofs: pausedRoofs, pushId: await accept(pausedRoofs) });
    await killSchedulerAt(`UPDATE ${OpenPushes.text} written`);
    const pushed = await pushAndWork();
    created.pushes.push(pushed);
    await killSchedulerAt('complete push before commit');
    expect(await completionsOf(pushed.pushId)).to.deep.equal([]);
    await killSchedulerAt('complete push committed');
    expect(await completionsOf(pushed.pushId)).to.deep.equal([1]);
    expect(await count(sql`${OpenPushes} WHERE ${OpenPushes.pushId} = ${pushed.pushId}`)).to.equal(0);
  });

  if (FULL_RUN) {
    it('EVT-2 while it publishes events: each is published once, or not yet', async () => {
      const before = await count(PublishedEvents);
      await insertEvent(system.store, pausedRoofs.partner.partnerOrgId, {
        type: 'bills.paid',
        data: { bills: 1, billIds: ['1'] },
      });
      const waiting = (await listNewEventIds(system.store, 100)).length;
      await killSchedulerAt('publish events before commit');
      expect(await count(PublishedEvents)).to.equal(before);
      await killSchedulerAt('publish events committed');
      expect(await count(PublishedEvents)).to.equal(before + waiting);
      expect(await listNewEventIds(system.store, 1)).to.deep.equal([]);
    });

    it('SES-1 ENG-2 while it processes an invalid selection: there is one clean-up, or none yet', async () => {
      const sessionId = await makeInvalidSession();
      await killSchedulerAt('request clean-up session-cleanup before commit');
      expect(await cleanUpsOf(sessionId)).to.equal(0);
      await killSchedulerAt('request clean-up session-cleanup committed');
      expect(await cleanUpsOf(sessionId)).to.equal(1);
    });

    it('ING-10 RET-1 between two steps of deleting nonces', async () => {
      await makeStaleNonces();
      await killSchedulerAt('DELETE request_nonce written');
      expect(await count(Nonces)).to.equal(1);
      await killSchedulerAt('DELETE request_nonce written');
      expect(await count(Nonces)).to.equal(0);
    });

    it('USR-7 after it deleted old records of wrong passwords', async () => {
      const old = '2026-01-01 00:00:00.000';
      await insertRows(system.store, WrongPasswords, [
        { attempt_key: 'a'.repeat(64), wrong_count: 9, next_time: old, update_time: old },
      ]);
      await killSchedulerAt('DELETE wrong_password written');
      expect(await count(WrongPasswords)).to.equal(0);
    });

    it('INV-1 during an inspection: an interrupted run has no end and no results', async () => {
      for (const point of [
        'INSERT inspection_run written',
        `UPDATE ${InspectionRuns.text} written`,
        'save inspection before commit',
      ] as const) {
        await killSchedulerAt(point);
        expect(await lastInspection(), point).to.deep.equal({ ended: false, results: 0 });
      }
      await killSchedulerAt('save inspection committed');
      expect(await lastInspection()).to.deep.equal({ ended: true, results: rules.length });
      for (const table of ['inspection_finding', 'inspection_result', 'inspection_run'] as const) {
        await makeOldInspections();
        await killSchedulerAt(`DELETE ${table} written`);
      }
      expect(await count(InspectionRuns)).to.equal(INSPECTIONS_KEPT);
    });

    it('RET-1 COV-1 COV-2 between all steps of removing old data: the result of the push can still be read, and the next scheduler continues', async () => {
      const { roofs, pushId } = await makeExpired();
      const readResult = async () => {
        const coverage = await coverageOf(system.url, roofs.partner.key, pushId);
        return {
          state: coverage.state,
          outcome: coverage.stationOutcome,
          funnel: coverage.funnel,
          places: coverage.places,
        };
      };
      const before = await readResult();
      const bills = await count(sql`${PartnerBills} WHERE ${PartnerBills.pushId} = ${pushId}`);
      await killSchedulerAt('remove old rows before commit');
      expect(
        await count(sql`${Pushes} WHERE ${Pushes.pushId} = ${pushId} AND ${Pushes.retiredAt} IS NULL`),
      ).to.equal(1);
      const remainingRows: number[][] = [];
      // The steps are: retire the push, remove rows (twice), outcomes, tasks with hand-overs (twice), and finish. Each
      // new scheduler first commits once for each table that is already empty. So these numbers select the first commit
      // that makes progress.
      for (const commitNo of [1, 1, 1, 2, 2, 2, 3]) {
        expect(await isRemoved(pushId)).to.equal(false);
        await killSchedulerAt('remove old rows committed', commitNo);
        remainingRows.push(await rowsLeftOf(pushId));
        expect(await readResult()).to.deep.equal(before);
      }
      // Retiring removes nothing; then four of the six rows are removed, and then the other two.
      expect(remainingRows.slice(0, 3).map(([rows]) => rows)).to.deep.equal([6, 2, 0]);
      expect(remainingRows.every(([rows, places]) => rows === places)).to.equal(true);
      expect(remainingRows.at(-1)).to.deep.equal([0, 0, 0, 0, 0]);
      expect(await isRemoved(pushId)).to.equal(true);
      expect(await count(sql`${PartnerBills} WHERE ${PartnerBills.pushId} = ${pushId}`)).to.equal(bills);
      // The remaining points of this job. `killSchedulerAt` itself checks the consistency.
      for (const stage of AGED_STAGES)
        for (const moment of ['before commit', 'committed'] as const)
          await killSchedulerAt(`remove old rows ${stage} ${moment}`);
      await killSchedulerAt(`UPDATE ${Leaders.text} written`);
    });
  }

  it('ENG-7 another scheduler does the remaining work once, and the list of kill points has every commit', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'rooftally-points-'));
    const file = join(folder, 'points');
    try {
      await makePartnerWithoutSlots();
      await makeStaleStopRequest();
      await makeStaleNonces();
      await makeOldInspections();
      const waiting = await acceptPushToRepair();
      created.pushes.push({ roofs: pausedRoofs, pushId: waiting });
      const invalidSessionId = await makeInvalidSession();
      const expired = await makeExpired();
      created.pushes.push(await pushAndWork());
      await withScheduler(
        system,
        async () => {
          await until('all that was left to be done', DEADLINE_MS, async () => {
            const done = [
              // The waiting push was repaired, and has been checked since.
              (await count(
                sql`${OpenPushes} WHERE ${OpenPushes.pushId} = ${waiting} AND ${OpenPushes.waitsForRow} > 0`,
              )) === 1,
              (await count(StopRequests)) === 0,
              (await count(Nonces)) === 0,
              (await count(
                sql`${Sessions} WHERE ${Sessions.id} = ${invalidSessionId} AND ${Sessions.status} = 'CANCELLED'`,
              )) === 1,
              (await lastInspection()).ended,
              await isRemoved(expired.pushId),
              (await completionsOf(created.pushes.at(-1)!.pushId)).length === 1,
            ];
            return done.every(Boolean) ? true : null;
          });
          await system.store.change(sql`UPDATE ${Partners} SET ${Partners.paused} = 0`);
          for (const { roofs, pushId } of created.pushes) {
            await untilDone(system.url, roofs.partner.key, pushId, DEADLINE_MS);
            await until(`push ${pushId} to be numbered`, DEADLINE_MS, async () =>
              (await completionsOf(pushId)).length > 0 ? true : null,
            );
          }
          await until('the accounts of the owners', DEADLINE_MS, async () =>
            (await areAccountsBehind()) ? null : true,
          );
        },
        { ...ENVIRONMENT, TEST_POINTS_FILE: file },
      );
      for (const partnerOrgId of created.partners)
        for (const { stage, capDefault } of route)
          expect(await slotsOf(partnerOrgId, stage)).to.equal(capDefault);
      for (const { pushId } of created.pushes) expect(await completionsOf(pushId)).to.deep.equal([1]);
      for (const sessionId of created.sessions) expect(await cleanUpsOf(sessionId)).to.equal(1);
      await assertConsistent(system.store);

      const recorded = new Set((await readFile(file, 'utf8')).trim().split('\n').map(normalizeStage));
      expect([...recorded].sort()).to.deep.equal([...POINTS].sort());
    } finally {
      await rm(folder, { recursive: true });
    }
  });
});

interface Pushed {
  readonly roofs: Roofs;
  readonly pushId: string;
}

/** Slots are made for each stage in the same way. */
function normalizeStage(point: string): string {
  return point.replace(/^create slots [\w-]+/, 'create slots bill-station');
}

async function withScheduler(
  system: TestSystem,
  work: () => Promise<void>,
  environment: Readonly<Record<string, string>> = ENVIRONMENT,
): Promise<void> {
  const { child, exited } = spawnServe(system, 'heir', {
    role: 'scheduler',
    environment,
    nodeOptions: KILLABLE,
  });
  try {
    await work();
  } finally {
    child.kill('SIGTERM');
    await exited;
  }
}
