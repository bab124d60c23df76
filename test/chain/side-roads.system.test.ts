/**
 * Exceptions in the processing of a push, through HTTP: refused, locked, replaced, disabled, failed and skipped
 * bills, with their reasons.
 *
 * `makeRoofs` creates a partner with stations, our own bills and snapshots. `pushOf()` has a bill for each station and
 * month, with the same amounts as ours: a rent of 120.00 and a deduction of 10.00. `placesOf` counts the rows of a push
 * by place. Tests pause a stage to change something before the bills reach it.
 */

import { expect } from 'chai';
import type { StageName } from '../../src/domain/tasks/stage.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { AccountOutcome } from '../../src/store/entities/push.ts';
import { AS, alias, pick, row, sql } from '../../src/store/statement.ts';
import { plain } from '../support/database/plain-sql.ts';
import {
  Differences,
  Mappings,
  PartnerAccounts,
  PartnerBills,
  Places,
  Pushes,
  Snapshots,
} from '../support/database/tables.ts';
import { setStagePaused } from '../support/engine/stage-pauses.ts';
import { changeTasks, listTaskIds, listTasks } from '../support/engine/tasks.ts';
import { makeBillLock, makeMapping, makeSnapshot, releaseBillLock } from '../support/rows/factory.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import {
  askControlOrThrow,
  assertConsistent,
  billOf,
  coverageOf,
  placesOf,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';

const Outcomes = alias(AccountOutcome, 'o');

const MONTHS = ['2026-01', '2026-02', '2026-03'];

describe('exceptions in the chain', () => {
  let system: TestSystem;
  before(async () => {
    system = await startTestSystem();
  });
  after(() => system.stop());
  afterEach(() => assertConsistent(system.store));

  const setPaused = (stage: StageName, paused: boolean) =>
    setStagePaused(system.store, stage, paused, 'test');

  const runByHand = (
    stage: StageName,
    taskCode: string,
  ): Promise<{ succeeded: number; failed: number; items: object[] }> =>
    askControlOrThrow(system.url, 'POST', '/tasks/run', { stage, taskCode });

  const tasksOf = (pushId: string, stage: StageName) => listTasks(system.store, { pushId, stage });

  it('ING-3 ING-4 only an invalid row and a locked month are refused; the other months of the station are processed', async () => {
    const roofs = await makeRoofs(system.store, { stations: 2, months: MONTHS });
    await makeBillLock(system.store, {
      platformStationId: roofs.stations[0]!.platformStationId!,
      month: '2026-02',
    });
    const stations = roofs.pushOf((station, month) =>
      station === 1 && month === '2026-03' ? { billYearMonth: '2026/03' } : {},
    );
    const reply = await push(system.url, roofs.partner.key, stations);
    expect(reply.status).to.equal(202);
    expect(reply.body.code).to.equal('PARTIALLY_ACCEPTED');
    const refused = reply.body.receipts.filter((receipt) => receipt.receipt === 'REFUSED');
    // The index counts the bills of the request: 1 is February of the first station, 5 is March of the second.
    expect(refused.map((receipt) => [receipt.index, receipt.reason])).to.deep.equal([
      [1, 'PAYMENT_LOCKED'],
      [5, 'INVALID_FIELD'],
    ]);
    const done = await untilDone(system.url, roofs.partner.key, reply.body.pushId);
    expect(done.state).to.equal('COMPLETE_WITH_EXCEPTIONS');
    expect(await placesOf(system.store, reply.body.pushId)).to.deep.equal({
      INVALID: 1,
      LOCKED: 1,
      CURRENT: 4,
    });
  });

  it('ING-2 a repeated request gets the first response and creates no new work', async () => {
    const roofs = await makeRoofs(system.store, { stations: 2, months: MONTHS });
    const first = await push(system.url, roofs.partner.key, roofs.pushOf(), 'same-request');
    await untilDone(system.url, roofs.partner.key, first.body.pushId);
    const again = await push(system.url, roofs.partner.key, roofs.pushOf(), 'same-request');
    expect(again.status).to.equal(202);
    expect(again.body.pushId).to.equal(first.body.pushId);
    expect(again.body.code).to.equal('IDEMPOTENCY');
    expect(again.body.receipts).to.deep.equal(first.body.receipts);
    const { n } = await system.store.one(
      sql`SELECT COUNT(*) ${AS.text('n')} FROM ${Pushes} WHERE ${Pushes.partnerOrgId} = ${roofs.partner.partnerOrgId}`,
    );
    expect(Number(n)).to.equal(1);
  });

  it('STA-1 STA-9 if a month is locked after acceptance, its station fails as a whole, others succeed, and a person can retry it', async () => {
    const roofs = await makeRoofs(system.store, { stations: 4, months: MONTHS });
    await setPaused('bill-station', true);
    const reply = await push(system.url, roofs.partner.key, roofs.pushOf());
    const lockId = await makeBillLock(system.store, {
      platformStationId: roofs.stations[2]!.platformStationId!,
      month: '2026-03',
    });
    await setPaused('bill-station', false);
    const done = await untilDone(system.url, roofs.partner.key, reply.body.pushId);
    expect(await placesOf(system.store, reply.body.pushId)).to.deep.equal({ STATION_FAILED: 3, CURRENT: 9 });
    expect(done.stationOutcome).to.equal('PARTIAL_SUCCESS');
    const failed = (await tasksOf(reply.body.pushId, 'bill-station')).find(
      (task) => task.status === TaskStatus.FAILED,
    )!;
    expect(failed.errorCode).to.equal('PAYMENT_LOCKED');
    const accounts = await system.store.many(
      sql`SELECT ${PartnerAccounts.id} FROM ${PartnerAccounts}
           WHERE ${PartnerAccounts.partnerStationNo} = ${roofs.stations[2]!.partnerStationNo}`,
    );
    expect(accounts, 'the account is rolled back too').to.deep.equal([]);

    await releaseBillLock(system.store, lockId);
    expect((await runByHand('bill-station', failed.taskCode)).succeeded).to.equal(1);
    const repaired = await untilDone(system.url, roofs.partner.key, reply.body.pushId);
    expect(repaired.state).to.equal('COMPLETE');
    expect(await placesOf(system.store, reply.body.pushId)).to.deep.equal({ CURRENT: 12 });
  });

  it('DIF-6 DEC-20 a payment-disabled partner keeps its differences; nothing is payable, and no account task follows', async () => {
    const roofs = await makeRoofs(system.store, {
      stations: 2,
      months: MONTHS,
      partner: { payment_flow: 'DISABLED' },
    });
    const reply = await push(system.url, roofs.partner.key, roofs.pushOf());
    const done = await untilDone(system.url, roofs.partner.key, reply.body.pushId);
    expect(done.state).to.equal('COMPLETE');
    expect(await placesOf(system.store, reply.body.pushId)).to.deep.equal({ PAYMENT_DISABLED: 6 });
    expect(await tasksOf(reply.body.pushId, 'account-shard')).to.deep.equal([]);
    // The differences, the partner's bills and our own bills. All three tables have these columns.
    for (const table of ['fi_monthly_income_difference', 'fi_customer_bill_partner', 'fi_customer_bill']) {
      const rows = await system.store.many(
        sql`SELECT DISTINCT ${PartnerBills.paymentStatus.as('status')}, ${PartnerBills.currentPayable.as('payable')}
              FROM ${plain(table)} WHERE ${PartnerBills.partnerOrgId} = ${roofs.partner.partnerOrgId}`,
      );
      expect(rows, table).to.deep.equal([{ status: 'NOT_APPLICABLE', payable: '0.00' }]);
    }
    await until('the snapshots to be updated', 30_000, async () => {
      const rows = await system.store.many(
        sql`SELECT DISTINCT ${Snapshots.paymentStatus.as('status')} FROM ${Snapshots}
             WHERE ${Snapshots.partnerOrgId} = ${roofs.partner.partnerOrgId}`,
      );
      return rows.length === 1 && rows[0]!.status === 'NOT_APPLICABLE' ? true : null;
    });
  });

  it('DIF-12 26 accounts with 12 differences each give two tasks, with 25 accounts and with 1', async () => {
    const months = Array.from({ length: 12 }, (_, index) => `2025-${String(index + 1).padStart(2, '0')}`);
    const roofs = await makeRoofs(system.store, { stations: 26, months });
    const reply = await push(system.url, roofs.partner.key, roofs.pushOf());
    const done = await untilDone(system.url, roofs.partner.key, reply.body.pushId);
    expect(done.state).to.equal('COMPLETE');
    const tasks = await tasksOf(reply.body.pushId, 'account-shard');
    const sizes = tasks.map(
      (task) => (task.taskData as { platformAccountScopes: object[] }).platformAccountScopes.length,
    );
    // A task names at most 25 accounts.
    expect(sizes.sort((a, b) => b - a)).to.deep.equal([25, 1]);
    expect(tasks.map((task) => task.finalResult)).to.deep.equal(['FULL_SUCCESS', 'FULL_SUCCESS']);
  });

  it('ACC-10 ACC-12 ACC-13 an account that fails three times is skipped, and the others are refreshed', async () => {
    const roofs = await makeRoofs(system.store, { stations: 3, months: MONTHS });
    await setPaused('account-shard', true);
    const reply = await push(system.url, roofs.partner.key, roofs.pushOf());
    await until('the difference stage', 30_000, async () =>
      (await placesOf(system.store, reply.body.pushId)).ACCOUNT_PENDING === 9 ? true : null,
    );
    const failingStationId = roofs.stations[1]!.platformStationId!;
    // One difference is moved to another partner, so that the refresh does not find it and fails.
    const [moved] = await system.store.many(
      sql`SELECT ${pick(Differences, 'id')} FROM ${Differences}
           WHERE ${Differences.stationId} = ${failingStationId} LIMIT 1`,
    );
    await system.store.change(
      sql`UPDATE ${Differences} SET ${Differences.partnerOrgId} = 1 WHERE ${Differences.id} = ${moved!.id}`,
    );
    await setPaused('account-shard', false);
    const done = await untilDone(system.url, roofs.partner.key, reply.body.pushId, 40_000);
    expect(done.state).to.equal('COMPLETE_WITH_EXCEPTIONS');
    expect(await placesOf(system.store, reply.body.pushId)).to.deep.equal({ SKIPPED: 3, CURRENT: 6 });
    const [task] = await tasksOf(reply.body.pushId, 'account-shard');
    expect(task!.status).to.equal(TaskStatus.SUCCESS);
    expect(task!.finalResult).to.equal('PARTIAL_SUCCESS');
    expect(task!.result).to.include({
      failedAttemptCount: 3,
      skippedAccountCount: 1,
      processedAccountCount: 3,
      lastSkippedAccountId: failingStationId,
    });
    const outcomes = await system.store.many(
      sql`SELECT ${pick(Outcomes, 'outcome', 'errorCode')} FROM ${Outcomes}
           WHERE ${Outcomes.taskId} IN (${await listTaskIds(system.store, { pushId: reply.body.pushId })})
             AND ${Outcomes.platformStationId} = ${failingStationId} ORDER BY ${Outcomes.id}`,
    );
    expect(outcomes.map((row) => row.outcome)).to.deep.equal(['FAILED', 'FAILED', 'SKIPPED']);
    expect(outcomes[0]!.errorCode).to.equal('FACTS_MISSING');
    // Repairs the data for the consistency check after the test.
    await system.store.change(
      sql`UPDATE ${Differences} SET ${Differences.partnerOrgId} = ${roofs.partner.partnerOrgId}
           WHERE ${Differences.id} = ${moved!.id}`,
    );
  });

  it('ACC-12 a failure that succeeds after a retry does not change the result', async () => {
    const roofs = await makeRoofs(system.store, { stations: 2, months: MONTHS });
    await setPaused('account-shard', true);
    const reply = await push(system.url, roofs.partner.key, roofs.pushOf());
    await until('the difference stage', 30_000, async () =>
      (await placesOf(system.store, reply.body.pushId)).ACCOUNT_PENDING === 6 ? true : null,
    );
    const { partnerOrgId } = roofs.partner;
    // The refresh fails while one difference belongs to another partner. It is moved back before the retry.
    const [moved] = await system.store.many(
      sql`SELECT ${pick(Differences, 'id')} FROM ${Differences}
           WHERE ${Differences.partnerOrgId} = ${partnerOrgId} LIMIT 1`,
    );
    await system.store.change(
      sql`UPDATE ${Differences} SET ${Differences.partnerOrgId} = 1 WHERE ${Differences.id} = ${moved!.id}`,
    );
    await setPaused('account-shard', false);
    await until('the first failure', 30_000, async () => {
      const [task] = await tasksOf(reply.body.pushId, 'account-shard');
      return task?.errorCode === 'FACTS_MISSING' ? true : null;
    });
    await system.store.change(
      sql`UPDATE ${Differences} SET ${Differences.partnerOrgId} = ${partnerOrgId}
           WHERE ${Differences.id} = ${moved!.id}`,
    );
    const done = await untilDone(system.url, roofs.partner.key, reply.body.pushId);
    expect(done.state).to.equal('COMPLETE');
    const [task] = await tasksOf(reply.body.pushId, 'account-shard');
    expect(task!.finalResult).to.equal('FULL_SUCCESS');
    expect(task!.result).to.include({
      failedAttemptCount: 1,
      skippedAccountCount: 0,
      currentAccountId: null,
    });
  });

  it('STA-11 the last push wins in any order of processing, and replaced rows name the push that replaced them', async () => {
    const roofs = await makeRoofs(system.store, { stations: 2, months: MONTHS });
    await setPaused('bill-station', true);
    const first = await push(
      system.url,
      roofs.partner.key,
      roofs.pushOf(() => ({ rent: '100.00' })),
    );
    const second = await push(
      system.url,
      roofs.partner.key,
      roofs.pushOf(() => ({ rent: '200.00' })),
    );
    // The first push stays stopped until the second is written.
    const firstTasks = { pushId: first.body.pushId, stage: 'bill-station' };
    await changeTasks(system.store, firstTasks, { activation: Activation.STOPPED });
    await setPaused('bill-station', false);
    const done = await untilDone(system.url, roofs.partner.key, second.body.pushId);
    expect(done.state).to.equal('COMPLETE');
    await changeTasks(system.store, firstTasks, { activation: Activation.ACTIVE });
    const overtaken = await untilDone(system.url, roofs.partner.key, first.body.pushId);
    expect(overtaken.state, 'STALE is not an exception').to.equal('COMPLETE');
    expect(await placesOf(system.store, first.body.pushId)).to.deep.equal({ STALE: 6 });
    const rents = await system.store.many(
      sql`SELECT DISTINCT ${pick(PartnerBills, 'rent', 'pushId')} FROM ${PartnerBills}
           WHERE ${PartnerBills.partnerOrgId} = ${roofs.partner.partnerOrgId}`,
    );
    expect(rents).to.deep.equal([{ rent: '200.00', pushId: second.body.pushId }]);
    const replacedBy = await system.store.many(
      row<{ by: string }>(
        sql`SELECT DISTINCT ${Places.supersededByPushId} \`by\` FROM ${Places}
             WHERE ${Places.pushId} = ${first.body.pushId}`,
      ),
    );
    expect(replacedBy).to.deep.equal([{ by: second.body.pushId }]);
  });

  it('DIF-5 a message that arrives after a newer push restores no old values, and its rows are SUPERSEDED', async () => {
    const roofs = await makeRoofs(system.store, { stations: 2, months: MONTHS });
    await setPaused('income-diff', true);
    const first = await push(
      system.url,
      roofs.partner.key,
      roofs.pushOf(() => ({ rent: '100.00' })),
    );
    await until('the first stations', 30_000, async () =>
      (await placesOf(system.store, first.body.pushId)).DIFF_PENDING === 6 ? true : null,
    );
    const second = await push(
      system.url,
      roofs.partner.key,
      roofs.pushOf(() => ({ rent: '200.00' })),
    );
    await until('the second stations', 30_000, async () =>
      (await placesOf(system.store, second.body.pushId)).DIFF_PENDING === 6 ? true : null,
    );
    await setPaused('income-diff', false);
    await untilDone(system.url, roofs.partner.key, first.body.pushId);
    await untilDone(system.url, roofs.partner.key, second.body.pushId);
    expect(await placesOf(system.store, first.body.pushId)).to.deep.equal({ SUPERSEDED: 6 });
    expect(await placesOf(system.store, second.body.pushId)).to.deep.equal({ CURRENT: 6 });
    const rents = await system.store.many(
      sql`SELECT DISTINCT ${Differences.partnerRent} rent FROM ${Differences}
           WHERE ${Differences.partnerOrgId} = ${roofs.partner.partnerOrgId}`,
    );
    expect(rents).to.deep.equal([{ rent: '200.00' }]);
  });

  it('DIF-16 DEC-3 only the difference of a station without a platform station fails; it continues after the mapping is corrected', async () => {
    const roofs = await makeRoofs(system.store, { stations: 2, months: MONTHS });
    const unmapped = await makeMapping(system.store, roofs.partner.partnerOrgId, {
      platform_station_id: null,
    });
    const stations = [
      ...roofs.pushOf(),
      {
        partnerStationNo: unmapped.partnerStationNo,
        partnerStationId: unmapped.partnerStationId,
        bills: MONTHS.map((month) => billOf(month)),
      },
    ];
    const reply = await push(system.url, roofs.partner.key, stations);
    const done = await untilDone(system.url, roofs.partner.key, reply.body.pushId);
    expect(done.state).to.equal('COMPLETE_WITH_EXCEPTIONS');
    expect(await placesOf(system.store, reply.body.pushId)).to.deep.equal({ DIFF_FAILED: 3, CURRENT: 6 });
    const failedTask = (await tasksOf(reply.body.pushId, 'income-diff')).find(
      (task) => task.status === TaskStatus.FAILED,
    )!;
    expect(failedTask.errorCode).to.equal('NO_PLATFORM_STATION');

    const platformStationId = '77001';
    await system.store.change(
      sql`UPDATE ${Mappings} SET ${Mappings.platformStationId} = ${platformStationId}
           WHERE ${Mappings.partnerOrgId} = ${roofs.partner.partnerOrgId}
             AND ${Mappings.partnerStationNo} = ${unmapped.partnerStationNo}`,
    );
    for (const month of MONTHS)
      await makeSnapshot(system.store, {
        partnerOrgId: roofs.partner.partnerOrgId,
        platformStationId,
        month,
      });
    expect((await runByHand('income-diff', failedTask.taskCode)).succeeded).to.equal(1);
    await untilDone(system.url, roofs.partner.key, reply.body.pushId);
    expect(await placesOf(system.store, reply.body.pushId)).to.deep.equal({ CURRENT: 9 });
  });

  it('SNP-3 months without a snapshot end as NO_SNAPSHOT, and no snapshot is created', async () => {
    const roofs = await makeRoofs(system.store, { stations: 2, months: MONTHS, snapshots: false });
    const reply = await push(system.url, roofs.partner.key, roofs.pushOf());
    const done = await untilDone(system.url, roofs.partner.key, reply.body.pushId);
    expect(done.state, 'NO_SNAPSHOT is not an exception').to.equal('COMPLETE');
    expect(await placesOf(system.store, reply.body.pushId)).to.deep.equal({ NO_SNAPSHOT: 6 });
    const coverage = await coverageOf(system.url, roofs.partner.key, reply.body.pushId);
    expect(coverage.funnel.at(-1)).to.deep.include({ stage: 'snapshotCurrent', rows: 6, dropped: [] });
  });
});
