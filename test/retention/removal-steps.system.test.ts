/**
 * The retention job works in small steps, and each of its statements removes only its own rows.
 *
 * The group "single statements" uses no stages, but `makeBarePush`: a push of partner 1 with one row of station A and
 * 2026-05 at each given place.
 */
import { expect } from 'chai';
import { removeOldRows, runRetention } from '../../src/actions/retention/jobs/remove-old-rows.ts';
import { Place, type PlaceName } from '../../src/domain/pushes/place.ts';
import { RETENTION_JOB } from '../../src/domain/retention/retention.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import type { Engine } from '../../src/engine/engine.ts';
import type { Db } from '../../src/store/db.ts';
import { removeOldImports } from '../../src/store/imports/old-imports.ts';
import { forgetStaleNonces } from '../../src/store/partners/request-nonces.ts';
import { findKeptCoverage } from '../../src/store/pushes/kept-coverage.ts';
import {
  endPushRemoval,
  findKeepReason,
  listExpiredPushes,
  PUSH_REMOVALS,
  removeAged,
  removeAgedTasks,
  retirePush,
} from '../../src/store/retention/retention.ts';
import { sql } from '../../src/store/statement.ts';
import { tryLead } from '../../src/store/tasks/leaders.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import {
  type AnyTable,
  Audits,
  Handovers,
  ImportRows,
  Imports,
  Leaders,
  Nonces,
  Outcomes,
  PartnerAccounts,
  PartnerBills,
  Places,
  PushedRows,
  PushIdentities,
  StopRequests,
  Tasks,
} from '../support/database/tables.ts';
import { withProcessClock } from '../support/engine/clock.ts';
import { eventually, makeTask, makeTasks, type TaskColumns } from '../support/engine/engine.ts';
import { listTaskIds } from '../support/engine/tasks.ts';
import {
  type Columns,
  changeRow,
  insertNumberedRow,
  insertRow,
  insertRows,
} from '../support/rows/factory.ts';
import { makeBarePush, makeHandover, makeOutcome } from '../support/rows/push-rows.ts';
import {
  client,
  countRows,
  coverage,
  hasRows,
  MONTHS,
  OPTIONS,
  oldPush,
  plane,
  run,
  setUpRetention,
  stages,
  store,
  verify,
} from './remove-old-rows-set-up.ts';

describe('scheduler: removing old rows', () => {
  setUpRetention();

  describe('small steps', () => {
    after(verify);

    const removals = () => stages.observed.of('removed').map(([rows]) => rows as Record<string, number>);

    it('RET-1 no step removes more rows of a table than allowed', async () => {
      const pushId = await oldPush(undefined, ['2025-10', '2025-11', '2025-12', '2026-01', '2026-02']);
      await run({ pieceRows: 2 });
      expect(Math.max(...removals().flatMap((rows) => Object.values(rows)))).to.equal(2);
      expect(
        removals()
          .filter((rows) => rows.pushed_row !== undefined)
          .map((rows) => [rows.pushed_row, rows.pushed_row_place]),
      ).to.deep.equal([
        [2, 2],
        [2, 2],
        [1, 1],
      ]);
      expect(await hasRows(pushId)).to.equal(false);
    });

    /**
     * The engine of another process. `before` and `after` get the number of each step; `after` runs in its
     * transaction.
     */
    async function processThat(steps: {
      before?: (stepNo: number) => Promise<unknown>;
      after?: (stepNo: number) => void;
    }): Promise<Engine> {
      const own = await stages.testStore.openAnother();
      const begin = own.transaction.bind(own);
      let stepNo = 0;
      own.transaction = async (options, work) => {
        stepNo += 1;
        await steps.before?.(stepNo);
        return begin(options, async (tx) => {
          const result = await work(tx);
          steps.after?.(stepNo);
          return result;
        });
      };
      return { ...stages.engine, store: own, worker: 'worker-b' };
    }

    it('RET-1 CON-4 a pause takes effect between two steps, and the inspection finds nothing wrong', async () => {
      const pushId = await oldPush(undefined, ['2025-10', '2025-11', '2025-12', '2026-01']);
      const before = await coverage(pushId);
      // Step 1 retires the push, step 2 removes one row, and step 3 finds the pause.
      const engine = await processThat({
        before: async (stepNo) => stepNo === 3 && (await plane.ask('POST', '/retention/pause')),
      });
      expect((await runRetention(engine, { ...OPTIONS, pieceRows: 1 })).end).to.equal('PAUSED');
      expect(await countRows(pushId)).to.include({ pushed_row: 3, pushed_row_place: 3 });
      await assertNoFindings(store);
      expect(await coverage(pushId)).to.deep.include({ state: before.state, places: before.places });
      expect((await client.get(`/api/v1/pushes/${pushId}/bills`)).status).to.equal(410);
      expect((await run()).end, 'held').to.equal('PAUSED');
      expect((await plane.ask('GET', '/retention')).body).to.deep.include({
        paused: true,
        updatedBy: 'admin-token',
        runningAt: null,
      });
      await plane.ask('POST', '/retention/resume');
      expect((await run()).end).to.equal('DONE');
      expect(await hasRows(pushId)).to.equal(false);
      const audit = (await listAudit(store)).filter(({ target }) => target === RETENTION_JOB);
      expect(
        audit.map(({ action, before: was, after: is }) => [action, was.paused, is.paused]),
      ).to.deep.equal([
        ['RETENTION_PAUSE', false, true],
        ['RETENTION_RESUME', true, false],
      ]);
    });

    it('RET-1 a process that is asked to stop begins no further step', async () => {
      const pushId = await oldPush();
      const stopping = new AbortController();
      const { engine } = stages;
      const removed = (rows: Readonly<Record<string, number>>) => {
        if (rows.pushed_row !== undefined) stopping.abort();
      };
      const observer = { ...engine.observer, removed };
      const { end } = await runRetention(
        { ...engine, observer, stopping: stopping.signal },
        { ...OPTIONS, pieceRows: 1 },
      );
      expect([end, (await countRows(pushId)).pushed_row]).to.deep.equal(['STOPPING', 2]);
      await run();
      expect(await hasRows(pushId)).to.equal(false);
    });

    it('RET-1 if a process crashes during a step, nothing is removed partially, and the next process continues', async () => {
      const pushId = await oldPush(undefined, ['2026-01', '2026-02']);
      const { state, places, stationOutcome } = await coverage(pushId);
      // The first process crashes in its first step, the second in its second, and so on, until one finishes.
      let deaths = 0;
      for (let end = 'killed'; end === 'killed';) {
        const fatalStepNo = ++deaths;
        const after = (stepNo: number) => {
          if (stepNo === fatalStepNo) throw new Error('killed');
        };
        const dying = runRetention(await processThat({ after }), { ...OPTIONS, pieceRows: 1 });
        end = await dying.then(
          (ran) => ran.end,
          (error: Error) => error.message,
        );
        expect(await coverage(pushId)).to.deep.include({ state, places, stationOutcome });
        await assertNoFindings(store);
      }
      expect(deaths).to.be.greaterThan(5);
      expect(await countRows(pushId)).to.include({ pushed_row: 0, [Tasks.text]: 0, income_diff_handover: 0 });
    });

    it('RET-1 ENG-7 only one process removes data; if another one has taken over, the first writes nothing more', async () => {
      const pushId = await oldPush();
      await tryLead(store, RETENTION_JOB, 'other', OPTIONS.leaseMs);
      expect((await run()).end).to.equal('LED_BY_ANOTHER');
      expect(await hasRows(pushId)).to.equal(true);
      for (const lost of [sql`${Leaders.holder} = 'other'`, sql`${Leaders.leaseEnd} = SYSDATE(3)`]) {
        await store.change(sql`DELETE FROM ${Leaders}`);
        const left = (await countRows(pushId)).pushed_row!;
        const engine = await processThat({
          before: async (stepNo) => stepNo === 3 && store.change(sql`UPDATE ${Leaders} SET ${lost}`),
        });
        const { end } = await runRetention(engine, { ...OPTIONS, pieceRows: 1 });
        expect(end, lost.text).to.equal('LED_BY_ANOTHER');
        // Two steps ran. Each removed a row, unless it had to retire the push.
        expect((await countRows(pushId)).pushed_row).to.be.within(left - 2, left - 1);
      }
    });

    it('RET-1 if two processes begin at the same time, everything is removed once', async () => {
      const pushIds = [];
      for (const month of MONTHS) pushIds.push(await oldPush(undefined, [month]));
      const other = await stages.testStore.openAnother();
      const ends = await Promise.all([
        run({ pieceRows: 1 }),
        runRetention({ ...stages.engine, store: other, worker: 'b' }, { ...OPTIONS, pieceRows: 1 }),
      ]);
      expect(ends.map(({ end }) => end)).to.include('DONE');
      expect(removals().reduce((sum, rows) => sum + (rows.pushed_row ?? 0), 0)).to.equal(3);
      for (const pushId of pushIds) expect(await hasRows(pushId)).to.equal(false);
    });

    it('RET-1 the removal runs beside the scan, only once at a time, and stopping can wait for it', async () => {
      const pushId = await oldPush();
      const job = removeOldRows(OPTIONS);
      await job.runOnce(stages.engine);
      await job.runOnce(stages.engine);
      await job.settled();
      expect(await hasRows(pushId)).to.equal(false);
      expect(stages.observed.of('retentionRan')).to.have.length(1);
      await job.runOnce(stages.engine);
      await job.settled();
      await eventually('it ran again', () => stages.observed.of('retentionRan').length === 2);
    });
  });

  describe('single statements', () => {
    /** Earlier than the times of all other tests. */
    const NOW = '2001-01-02 00:00:00.000';
    const DAY_AGO = '2001-01-01 00:00:00.000';
    const OVER_A_DAY_AGO = '2000-12-31 23:59:59.999';
    const ONE_DAY = { now: NOW, days: 1 };

    /** The rows of these tests would not pass the inspection, so they are never committed. */
    const rolledBack = (test: (tx: Db) => Promise<void>) => async () => {
      const passed = new Error('passed');
      await store
        .transaction('test', async (tx) => {
          await test(tx);
          throw passed;
        })
        .catch((error) => {
          if (error !== passed) throw error;
        });
    };
    const count = async (tx: Db, table: AnyTable) => (await tx.many(sql`SELECT 1 FROM ${table}`)).length;
    const errorOf = (work: Promise<unknown>) =>
      work.then(
        () => null,
        (error: Error) => error.name,
      );

    it(
      'RET-1 expired pushes are listed by expiry and id, after a position, until their rows are removed',
      rolledBack(async (tx) => {
        const first = await makeBarePush(tx, [], { expires_at: DAY_AGO });
        const retired = await makeBarePush(tx, [], { expires_at: DAY_AGO, retired_at: NOW });
        const oldest = await makeBarePush(tx, [], { expires_at: OVER_A_DAY_AGO });
        await makeBarePush(tx, [], { expires_at: '2001-01-01 00:00:00.001' });
        const list = async (expiresAt: string, pushId: string, limit = 9) =>
          (await listExpiredPushes(tx, { now: NOW, graceDays: 1, after: { expiresAt, pushId }, limit })).map(
            (push) => push.pushId,
          );
        expect(await list('1999-01-01', '0', 2)).to.deep.equal([oldest, first]);
        expect(await list(OVER_A_DAY_AGO, oldest)).to.deep.equal([first, retired]);
        expect(await list(DAY_AGO, first)).to.deep.equal([retired]);
        expect(await errorOf(endPushRemoval(tx, first)), 'not retired').to.equal('RowCountError');
        await endPushRemoval(tx, retired);
        expect(await errorOf(endPushRemoval(tx, retired)), 'twice').to.equal('RowCountError');
        expect(await list('1999-01-01', '0')).to.deep.equal([oldest, first]);
      }),
    );

    it(
      'RET-1 exactly the pending, failed, cancelled and skipped rows keep their own push',
      rolledBack(async (tx) => {
        await makeHandover(tx, await makeBarePush(tx), '999998');
        for (const name of Object.keys(Place) as PlaceName[]) {
          const explains = ['CANCELLED', 'SKIPPED'].includes(name) ? 'ROW_EXPLAINS' : null;
          expect(await findKeepReason(tx, await makeBarePush(tx, [name]), NOW), name).to.equal(
            /_(PENDING|FAILED)$/.test(name) ? 'ROW_MAY_GO_ON' : explains,
          );
        }
      }),
    );

    it(
      'RET-1 only a bill of the same partner, station and month replaces a cancelled row',
      rolledBack(async (tx) => {
        const pushId = await makeBarePush(tx, ['CANCELLED', 'INVALID']);
        await changeRow(tx, PushedRows, { push_id: pushId, row_no: 2 }, { bill_year_month: '2026-09' });
        // Three bills that differ from the cancelled row: in the partner, in the station, in the month.
        let billId = '';
        for (const [partner_org_id, partner_station_no, bill_year_month] of [
          ['2', 'A', '2026-05'],
          ['1', 'B', '2026-05'],
          ['1', 'A', '2026-06'],
        ] as const) {
          const writer = { partner_org_id, push_id: '0', accept_no: 1 };
          const customer_account_id = await insertNumberedRow(tx, PartnerAccounts, {
            ...writer,
            partner_station_no,
          });
          billId = await insertNumberedRow(tx, PartnerBills, {
            ...writer,
            customer_account_id,
            bill_year_month,
            rent: 1,
            push_row_no: 1,
            content_hash: 'x',
            last_push_time: NOW,
          });
          expect(await findKeepReason(tx, pushId, NOW)).to.equal('ROW_EXPLAINS');
        }
        // The changes add up. The last bill gets the row's month; then it comes from the cancelled row itself; then
        // from another row. Null means that nothing keeps the push.
        for (const [change, reason] of [
          [{ bill_year_month: '2026-05' }, null],
          [{ push_id: pushId }, 'ROW_EXPLAINS'],
          [{ push_row_no: 2 }, null],
        ] as const satisfies [Columns<typeof PartnerBills>, unknown][]) {
          await changeRow(tx, PartnerBills, { id: billId }, change);
          expect(await findKeepReason(tx, pushId, NOW), JSON.stringify(change)).to.equal(reason);
        }
      }),
    );

    it(
      'RET-1 ING-2 a push is retired once, and its key is deleted only if it has expired and still names the push',
      rolledBack(async (tx) => {
        for (const [key, columns, reason, keysLeft] of [
          ['expired', {}, null, 0],
          ['valid', { expires_at: '2001-01-02 00:00:00.001' }, 'IDENTITY_LIVE', 1],
          ['reused', { push_id: '0' }, null, 1],
        ] as const satisfies [string, Columns<typeof PushIdentities>, unknown, number][]) {
          const before = await count(tx, PushIdentities);
          const pushId = await makeBarePush(tx, [], { idempotency_key: key });
          await insertRow(tx, PushIdentities, {
            partner_org_id: '1',
            idempotency_key: key,
            push_id: pushId,
            content_digest: 'x',
            accepted_at: DAY_AGO,
            expires_at: NOW,
            ...columns,
          });
          expect(await findKeepReason(tx, pushId, NOW), key).to.equal(reason);
          expect(await findKeptCoverage(tx, pushId)).to.equal(null);
          const push = { pushId, partnerOrgId: '1', idempotencyKey: key, expiresAt: NOW, retired: false };
          await retirePush(tx, push, NOW);
          expect(await count(tx, PushIdentities), key).to.equal(before + keysLeft);
          expect(await errorOf(retirePush(tx, push, NOW))).to.equal('RowCountError');
        }
      }),
    );

    it(
      'RET-1 each table is cleared in limited steps until the push has no row in it; other pushes lose nothing',
      rolledBack(async (tx) => {
        const make = async () => {
          const pushId = await makeBarePush(tx, ['CURRENT', 'CURRENT', 'CURRENT']);
          const ended = { push_id: pushId, status: TaskStatus.SUCCESS } satisfies TaskColumns;
          const refresh = await makeTask(tx, `refresh ${pushId}`, { ...ended, stage: 'account-shard' });
          await insertRow(tx, StopRequests, { task_id: refresh, requested_by: 'a person' });
          for (const id of await makeTasks(
            tx,
            ['A', 'B', 'C'].map((no) => no + pushId),
            { ...ended, stage: 'bill-station' },
          )) {
            await makeHandover(tx, pushId, id);
            await makeOutcome(tx, refresh);
          }
          return pushId;
        };
        const counts = () =>
          Promise.all(
            [PushedRows, Places, Tasks, Handovers, Outcomes, StopRequests].map((table) => count(tx, table)),
          );
        // The push that must lose nothing.
        await make();
        const before = await counts();
        const pushId = await make();
        for (const remove of PUSH_REMOVALS) {
          let step = await remove(tx, pushId, 2);
          expect(Math.max(...Object.values(step.removed)), remove.name).to.equal(2);
          while (step.more) step = await remove(tx, pushId, 2);
        }
        expect(await counts()).to.deep.equal(before);
      }),
    );

    it(
      'RET-1 RUN-35 a step does not read the tasks again whose hand-overs earlier steps have removed',
      rolledBack(async (tx) => {
        const stations = 200;
        const pushId = await makeBarePush(tx);
        const codes = Array.from({ length: stations }, (_, at) => `station ${at}`);
        const ended = {
          push_id: pushId,
          status: TaskStatus.SUCCESS,
          stage: 'bill-station',
        } satisfies TaskColumns;
        for (const id of await makeTasks(tx, codes, ended)) await makeHandover(tx, pushId, id);
        const before = await countRowsRead(tx);
        for (const remove of PUSH_REMOVALS) while ((await remove(tx, pushId, 5)).more);
        expect((await countRowsRead(tx)) - before).to.be.below(15 * stations);
        expect(await listTaskIds(tx, { pushId })).to.deep.equal([]);
      }),
    );

    it(
      'RET-1 a task that has not ended is never deleted with its push',
      rolledBack(async (tx) => {
        for (const status of [TaskStatus.PENDING, TaskStatus.RUNNING, TaskStatus.FAILED]) {
          const pushId = await makeBarePush(tx);
          await makeTask(tx, `open ${status}`, { push_id: pushId, status });
          // The last removal is that of the tasks.
          expect(await errorOf(PUSH_REMOVALS.at(-1)!(tx, pushId, 2))).to.equal('RowCountError');
        }
      }),
    );

    it(
      'RET-1 only succeeded tasks without a push are removed by age, counted from their end or else their last change',
      rolledBack(async (tx) => {
        const old = {
          stage: 'account-shard',
          status: TaskStatus.SUCCESS,
          finished_time: OVER_A_DAY_AGO,
        } satisfies TaskColumns;
        const kept = [
          await makeTask(tx, 'of a push', { ...old, push_id: await makeBarePush(tx) }),
          await makeTask(tx, 'cancelled', { ...old, status: TaskStatus.CANCELLED }),
          await makeTask(tx, 'at the limit', { ...old, finished_time: DAY_AGO, update_time: OVER_A_DAY_AGO }),
        ];
        const ended = await makeTask(tx, 'ended', old);
        const changed = await makeTask(tx, 'changed', {
          ...old,
          finished_time: null,
          update_time: OVER_A_DAY_AGO,
        });
        await makeOutcome(tx, ended);
        const remove = () => removeAgedTasks(tx, 'account-shard', ONE_DAY, 100);
        expect(await remove()).to.deep.equal({ removed: { [Outcomes.text]: 1 }, more: true });
        await remove();
        expect(await listTaskIds(tx, { id: [...kept, ended, changed] })).to.deep.equal(kept);
      }),
    );

    it(
      'RET-1 ENG-23 the old parts of an import are removed, and its own task stays',
      rolledBack(async (tx) => {
        const old = {
          stage: 'import',
          status: TaskStatus.SUCCESS,
          finished_time: OVER_A_DAY_AGO,
        } satisfies TaskColumns;
        const ids = [await makeTask(tx, 'IMPORT:1', old), await makeTask(tx, 'IMPORT:1:PART:1:0001', old)];
        await removeAgedTasks(tx, 'import', ONE_DAY, 100);
        expect(await listTaskIds(tx, { id: ids })).to.deep.equal(ids.slice(0, 1));
      }),
    );

    it(
      'RET-1 audit entries are removed in limited steps, and not at exactly their age limit',
      rolledBack(async (tx) => {
        await insertRows(
          tx,
          Audits,
          [OVER_A_DAY_AGO, OVER_A_DAY_AGO, OVER_A_DAY_AGO, DAY_AGO].map((create_time) => ({
            actor: 'a',
            action: 'A',
            target: 't',
            create_time,
          })),
        );
        expect(await removeAged(tx, Audits, ONE_DAY, 2)).to.deep.equal({
          removed: { [Audits.text]: 2 },
          more: true,
        });
        expect(await removeAged(tx, Audits, ONE_DAY, 2)).to.deep.equal({
          removed: { [Audits.text]: 1 },
          more: false,
        });
      }),
    );

    it(
      'RET-1 ING-10 nonces are kept for exactly an hour after their time, and are removed in limited steps',
      rolledBack(async (tx) => {
        await insertRows(
          tx,
          Nonces,
          [OVER_A_DAY_AGO, OVER_A_DAY_AGO, OVER_A_DAY_AGO, DAY_AGO].map((expires_at, at) => ({
            credential_id: '1',
            nonce: `n${at}`,
            expires_at,
          })),
        );
        for (const removed of [2, 1, 0])
          expect(await forgetStaleNonces(tx, '2001-01-01 01:00:00', 2)).to.equal(removed);
      }),
    );

    it(
      'RET-1 imports of mappings are removed with their rows after 90 days, but not while the clocks differ',
      rolledBack(async (tx) => {
        for (const days of [91, 90.01, 89.99]) {
          const import_id = await insertNumberedRow(tx, Imports, {
            partner_org_id: '1',
            ignored_headings: '[]',
            created_by: 'a person',
            create_time: new Date(Date.now() - days * 86_400_000),
          });
          await insertRow(tx, ImportRows, { import_id, row_no: 2, outcome: 'UNCHANGED' });
        }
        const remove = async () => {
          await removeOldImports(tx);
          return [await count(tx, Imports), await count(tx, ImportRows)];
        };
        expect(await withProcessClock(-6 * 60_000, remove)).to.deep.equal([3, 3]);
        expect(await remove()).to.deep.equal([1, 1]);
      }),
    );
  });
});
