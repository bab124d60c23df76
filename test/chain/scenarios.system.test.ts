/**
 * Failures between two stages, through HTTP and with real workers.
 *
 * A "message" is a task of the stage `income-diff`.
 *
 * `makeRoofs` creates a partner with stations, our own bills and snapshots. `pushOf()` has a bill for each station and
 * month, with the same amounts as ours: a rent of 120.00 and a deduction of 10.00. `placesOf` counts the rows of a push
 * by place.
 */

import { expect } from 'chai';
import type { StageName } from '../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { AS, pick, sql } from '../../src/store/statement.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { plain } from '../support/database/plain-sql.ts';
import { Differences, Handovers, PartnerBills, Tasks } from '../support/database/tables.ts';
import { setStagePaused } from '../support/engine/stage-pauses.ts';
import { changeTasks, listTasks } from '../support/engine/tasks.ts';
import { acceptWrites, refuseWrites, UNKNOWN_REFUSAL } from '../support/faults/refused-writes.ts';
import { makeBillLock, releaseBillLock } from '../support/rows/factory.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import {
  askControlOrThrow,
  assertConsistent,
  placesOf,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';
import { startWorkerProcess } from '../support/system/worker-process.ts';

const MONTHS = ['2026-01', '2026-02'];

describe('several stages together', () => {
  let system: TestSystem;
  before(async () => {
    system = await startTestSystem();
  });
  after(() => system.stop());
  afterEach(() => assertConsistent(system.store));

  const setPaused = (stage: StageName, paused: boolean) =>
    setStagePaused(system.store, stage, paused, 'test');

  const tasksOf = (pushId: string, stage: StageName) => listTasks(system.store, { pushId, stage });

  it('STA-18 STA-16 if all stations fail, nothing is written or passed on, and a new push solves it', async () => {
    const roofs = await makeRoofs(system.store, { stations: 3, months: MONTHS });
    // The pause lets the locks appear after the push was accepted, and before it is written.
    await setPaused('bill-station', true);
    const first = await push(system.url, roofs.partner.key, roofs.pushOf());
    const locks: string[] = [];
    for (const { platformStationId } of roofs.stations) {
      locks.push(
        await makeBillLock(system.store, { platformStationId: platformStationId!, month: MONTHS[1]! }),
      );
    }
    await setPaused('bill-station', false);
    const failed = await untilDone(system.url, roofs.partner.key, first.body.pushId);
    expect(failed).to.include({ state: 'COMPLETE_WITH_EXCEPTIONS', stationOutcome: 'FAILED' });
    expect(await placesOf(system.store, first.body.pushId)).to.deep.equal({ STATION_FAILED: 6 });
    expect(await tasksOf(first.body.pushId, 'income-diff'), 'no bills to compare').to.deep.equal([]);
    const bills = sql`SELECT ${pick(PartnerBills, 'pushId')} FROM ${PartnerBills}
         WHERE ${PartnerBills.partnerOrgId} = ${roofs.partner.partnerOrgId}`;
    expect(await system.store.many(bills)).to.deep.equal([]);

    for (const lock of locks) await releaseBillLock(system.store, lock);
    const second = await push(system.url, roofs.partner.key, roofs.pushOf());
    const repaired = await untilDone(system.url, roofs.partner.key, second.body.pushId);
    expect(repaired).to.include({ state: 'COMPLETE', stationOutcome: 'SUCCESS' });
    expect(await placesOf(system.store, second.body.pushId)).to.deep.equal({ CURRENT: 6 });
    expect(await placesOf(system.store, first.body.pushId), 'the first push is unchanged').to.deep.equal({
      STATION_FAILED: 6,
    });
  });

  it('DIF-15 STA-16 if an account task cannot be created, the differences are rolled back and the bills are kept; the work continues automatically', async () => {
    const roofs = await makeRoofs(system.store, { stations: 2, months: MONTHS });
    const { partnerOrgId } = roofs.partner;
    await refuseWrites(system.store, Tasks, {
      ...UNKNOWN_REFUSAL,
      events: ['INSERT'],
      when: sql`NEW.${Tasks.stage} = 'account-shard' AND NEW.${Tasks.partnerOrgId} = ${partnerOrgId}`,
      message: 'no account task today',
    });
    let pushId: string;
    try {
      const reply = await push(system.url, roofs.partner.key, roofs.pushOf());
      pushId = reply.body.pushId;
      await until('the message to have failed', 30_000, async () =>
        (await tasksOf(pushId, 'income-diff')).some((task) => task.status === TaskStatus.FAILED)
          ? true
          : null,
      );
      const differences = sql`SELECT ${Differences.id} FROM ${Differences}
           WHERE ${Differences.partnerOrgId} = ${partnerOrgId}`;
      expect(await system.store.many(differences)).to.deep.equal([]);
      const bills = sql`SELECT ${PartnerBills.id} FROM ${PartnerBills}
           WHERE ${PartnerBills.partnerOrgId} = ${partnerOrgId} AND ${PartnerBills.pushId} = ${pushId}`;
      expect(await system.store.many(bills)).to.have.length(4);
      expect(Object.keys(await placesOf(system.store, pushId))).to.deep.equal(['DIFF_PENDING']);
    } finally {
      await acceptWrites(system.store);
    }
    const done = await untilDone(system.url, roofs.partner.key, pushId);
    expect(done.state).to.equal('COMPLETE');
    expect(await placesOf(system.store, pushId)).to.deep.equal({ CURRENT: 4 });
  });

  it('STA-14 STA-11 DIF-13 if the same bill is pushed again, it must be verified again and has its own tasks', async () => {
    const roofs = await makeRoofs(system.store, { stations: 1, months: MONTHS });
    const { partnerOrgId } = roofs.partner;
    const first = await push(system.url, roofs.partner.key, roofs.pushOf());
    await untilDone(system.url, roofs.partner.key, first.body.pushId);
    const verdicts = await verifyAll(partnerOrgId);
    expect(verdicts).to.equal(MONTHS.length);

    const second = await push(system.url, roofs.partner.key, roofs.pushOf());
    expect(second.body.code).to.equal('ACCEPTED');
    expect(second.body.pushId).not.to.equal(first.body.pushId);
    await untilDone(system.url, roofs.partner.key, second.body.pushId);
    expect(await placesOf(system.store, second.body.pushId)).to.deep.equal({ CURRENT: 2 });
    for (const table of ['fi_customer_bill_partner', 'fi_monthly_income_difference']) {
      const verdict = await system.store.many(
        sql`SELECT DISTINCT ${PartnerBills.partnerQueryStatus} verdict FROM ${plain(table)}
             WHERE ${PartnerBills.partnerOrgId} = ${partnerOrgId}`,
      );
      expect(verdict, table).to.deep.equal([{ verdict: 'NOT_VERIFIED' }]);
    }
    const bills = await system.store.many(
      sql`SELECT ${PartnerBills.id} FROM ${PartnerBills} WHERE ${PartnerBills.partnerOrgId} = ${partnerOrgId}`,
    );
    expect(bills, 'replaced, not added').to.have.length(2);
    expect(await tasksOf(first.body.pushId, 'account-shard')).to.have.length(1);
    expect(await tasksOf(second.body.pushId, 'account-shard')).to.have.length(1);
  });

  /** Verifies the partner's bills through the operators' API (DEC-8), and returns how many are verified. */
  async function verifyAll(partnerOrgId: string): Promise<number> {
    const bills = await system.store.many(
      sql`SELECT ${PartnerBills.id.as('partnerBillId')}, ${pick(PartnerBills, 'acceptNo')} FROM ${PartnerBills}
           WHERE ${PartnerBills.partnerOrgId} = ${partnerOrgId}`,
    );
    await confirmingBills(
      {
        verifications: bills.map((bill) => ({
          partnerBillId: bill.partnerBillId,
          acceptNo: bill.acceptNo,
          partnerQueryStatus: 'VERIFIED',
          reason: 'compared on paper',
        })),
      },
      (sent) => askControlOrThrow(system.url, 'POST', '/verifications', sent),
    );
    const rows = await system.store.many(
      sql`SELECT ${PartnerBills.id} FROM ${PartnerBills}
           WHERE ${PartnerBills.partnerOrgId} = ${partnerOrgId} AND ${PartnerBills.partnerQueryStatus} = 'VERIFIED'`,
    );
    return rows.length;
  }

  it('DIF-13 DEC-15 if the same message is processed again, its account task already exists, no version is counted, and nothing is refreshed twice', async () => {
    const roofs = await makeRoofs(system.store, { stations: 2, months: MONTHS });
    const reply = await push(system.url, roofs.partner.key, roofs.pushOf());
    await untilDone(system.url, roofs.partner.key, reply.body.pushId);
    const differences = () =>
      system.store.many(
        sql`SELECT ${Differences.id}, ${Differences.financialVersion} version FROM ${Differences}
             WHERE ${Differences.partnerOrgId} = ${roofs.partner.partnerOrgId}`,
      );
    const before = [await tasksOf(reply.body.pushId, 'account-shard'), await differences()];
    const [message] = await tasksOf(reply.body.pushId, 'income-diff');
    // Simulates a second delivery: the task is reset to its state before the work.
    await changeTasks(
      system.store,
      { id: message!.id },
      { status: TaskStatus.PENDING, finalResult: null, nextExecuteTime: sql`NOW(3)` },
    );
    await until('the message to end again', 30_000, async () =>
      (await tasksOf(reply.body.pushId, 'income-diff'))[0]?.status === TaskStatus.SUCCESS ? true : null,
    );
    expect([await tasksOf(reply.body.pushId, 'account-shard'), await differences()]).to.deep.equal(before);
    expect(await placesOf(system.store, reply.body.pushId)).to.deep.equal({ CURRENT: 4 });
  });

  it('ING-4 ING-5 a locked month is refused and the others are processed; later only the refused rows are sent again', async () => {
    const roofs = await makeRoofs(system.store, { stations: 2, months: MONTHS });
    const lockId = await makeBillLock(system.store, {
      platformStationId: roofs.stations[0]!.platformStationId!,
      month: MONTHS[1]!,
    });
    const sent = roofs.pushOf();
    const first = await push(system.url, roofs.partner.key, sent);
    expect(first.body.code).to.equal('PARTIALLY_ACCEPTED');
    await untilDone(system.url, roofs.partner.key, first.body.pushId);
    expect(await placesOf(system.store, first.body.pushId)).to.deep.equal({ LOCKED: 1, CURRENT: 3 });
    await verifyAll(roofs.partner.partnerOrgId);

    await releaseBillLock(system.store, lockId);
    const refused = first.body.receipts.filter((receipt) => receipt.receipt === 'REFUSED');
    // Index 1 is the second month of the first station.
    expect(refused.map((receipt) => receipt.index)).to.deep.equal([1]);
    const resent = [{ ...sent[0]!, bills: [sent[0]!.bills[1]!] }];
    const second = await push(system.url, roofs.partner.key, resent);
    const done = await untilDone(system.url, roofs.partner.key, second.body.pushId);
    expect(done.state).to.equal('COMPLETE');
    expect(await placesOf(system.store, second.body.pushId)).to.deep.equal({ CURRENT: 1 });
    const verdicts = await system.store.many<{
      verdict: string;
      n: string;
    }>(sql`SELECT ${PartnerBills.partnerQueryStatus.as('verdict')}, COUNT(*) ${AS.text('n')} FROM ${PartnerBills}
         WHERE ${PartnerBills.partnerOrgId} = ${roofs.partner.partnerOrgId}
         GROUP BY ${PartnerBills.partnerQueryStatus}
         ORDER BY 1`);
    expect(
      verdicts.map((row) => [row.verdict, Number(row.n)]),
      'bills that were not sent again keep their verdict',
    ).to.deep.equal([
      ['NOT_VERIFIED', 1],
      ['VERIFIED', 3],
    ]);
  });
});

describe('a process crashes after the bills are committed and before they are compared', function () {
  this.timeout(90_000);

  it('STA-16 STA-17 ENG-7 another process finds the hand-overs and continues the work', async () => {
    const system = await startTestSystem({ roles: ['api', 'scheduler'] });
    try {
      await setStagePaused(system.store, 'income-diff', true, 'test');
      const firstWorker = await startWorkerProcess(system, 'doomed');
      const roofs = await makeRoofs(system.store, { stations: 5, months: MONTHS });
      const reply = await push(system.url, roofs.partner.key, roofs.pushOf());
      await until('all bills to be committed', 30_000, async () =>
        (await placesOf(system.store, reply.body.pushId)).DIFF_PENDING === 10 ? true : null,
      );
      firstWorker.kill('SIGKILL');
      await firstWorker.exited;
      const undispatched = await system.store.one(
        sql`SELECT COUNT(*) ${AS.text('n')} FROM ${Handovers}
             WHERE ${Handovers.pushId} = ${reply.body.pushId} AND ${Handovers.messageTaskId} = 0`,
      );
      expect(Number(undispatched.n), 'handed over, in no message yet').to.equal(5);

      await startWorkerProcess(system, 'heir').then(async (nextWorker) => {
        try {
          await setStagePaused(system.store, 'income-diff', false, 'test');
          const done = await untilDone(system.url, roofs.partner.key, reply.body.pushId, 40_000);
          expect(done.state).to.equal('COMPLETE');
          expect(await placesOf(system.store, reply.body.pushId)).to.deep.equal({ CURRENT: 10 });
        } finally {
          nextWorker.kill('SIGTERM');
          await nextWorker.exited;
        }
      });
      await assertConsistent(system.store);
    } finally {
      await system.stop();
    }
  });
});
