/**
 * Two partners have the same files: 300 stations with 4 months, in the order of the months. The work of the first is not
 * divided. That of the second is done by worker processes in parts, and in each step one of them is killed.
 */

import { expect } from 'chai';
import { AdminClient } from '../../examples/errands/client.ts';
import { approve, importFile, submit } from '../../examples/errands/errands.ts';
import { createApproverToken } from '../../examples/errands/second-parties.ts';
import { untilIdle } from '../../examples/errands/wait.ts';
import { CONCERN_REASONS } from '../../src/domain/payments/audit/concern.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { sql } from '../../src/store/statement.ts';
import { insertTaskIfNew } from '../../src/store/tasks/tasks.ts';
import { valuesOf } from '../support/checks/values.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { changeTasks, listTasks } from '../support/engine/tasks.ts';
import { untilKilledAt } from '../support/faults/killed-process.ts';
import { ADMIN_TOKEN, startTestSystem, type TestSystem } from '../support/system/rooftally.ts';
import { startWorkerProcess, type WorkerProcess } from '../support/system/worker-process.ts';

const NUMBERS = Array.from({ length: 300 }, (_, at) => 101 + at);
const MONTHS = ['2025-01', '2025-02', '2025-03', '2025-04'];
const BILLS = MONTHS.flatMap((month) => NUMBERS.map((no) => ({ no, month })));

type Row = Record<string, unknown>;

describe('kill -9 of a worker in the middle of divided work', function () {
  this.timeout(900_000);
  let system: TestSystem;
  let api: AdminClient;
  let workers: WorkerProcess[] = [];

  const startWorkers = async () => {
    workers = await Promise.all(['worker-a', 'worker-b'].map((name) => startWorkerProcess(system, name)));
  };
  const stopWorkers = async () => {
    for (const worker of workers) worker.kill('SIGTERM');
    await Promise.all(workers.map((worker) => worker.exited));
  };
  before(async () => {
    system = await startTestSystem({ roles: ['api', 'scheduler'] });
    api = new AdminClient(system.url, { authorization: `Bearer ${ADMIN_TOKEN}` });
    await startWorkers();
  });
  after(async () => {
    await stopWorkers();
    await system?.stop();
  });

  type Run = (stage: 'import' | 'bulk-action', whole: string, start: () => Promise<unknown>) => Promise<void>;

  /** A task that has taken back a part is not divided again. */
  const undivided: Run = async (stage, whole, start) => {
    const part = { stage, taskType: 'PART', taskCode: `${whole}:PART`, businessKey: whole, data: {} };
    await system.store.transaction('prepare data', async (tx) => {
      const id = await insertTaskIfNew(tx, { ...part, partnerOrgId: '0', pushId: '0', maxRetryCount: 1 });
      await changeTasks(tx, { id }, { status: TaskStatus.CANCELLED });
    });
    await start();
  };

  /** The first process divides the work and commits one part. The second dies before it commits another. */
  const dividedAndKilled: Run = async (stage, whole, start) => {
    await stopWorkers();
    await start();
    const environment = { ROOFTALLY_ACTOR_CONCURRENCY: '1' };
    await untilKilledAt(system, `run tasks ${stage} committed`, {
      environment: { ...environment, TEST_KILL_TIME: '2' },
    });
    // Without attempts, the whole cannot be claimed, and does not look for its parts first.
    await changeTasks(system.store, { taskCode: whole }, { retryCount: 99 });
    await untilKilledAt(system, `run tasks ${stage} before commit`, { environment });
    await changeTasks(system.store, { taskCode: whole }, { retryCount: 0 });
    const parts = { businessKey: whole, taskCode: sql`<> ${whole}` };
    const tasks = await listTasks(system.store, parts);
    expect(
      tasks.map(({ status }) => status),
      JSON.stringify(tasks.map((one) => one.errorMessage)),
    ).to.include.members([TaskStatus.SUCCESS, TaskStatus.RUNNING]);
    await startWorkers();
  };

  async function listAll(path: string): Promise<Row[]> {
    const rows: Row[] = [];
    for (let cursor = ''; ;) {
      const page = await api.get<{ items: Row[]; nextCursor: string | null }>(`${path}&limit=200${cursor}`);
      rows.push(...page.items);
      if (page.nextCursor === null) return rows;
      cursor = `&cursor=${encodeURIComponent(page.nextCursor)}`;
    }
  }

  /** @returns what people see afterwards, without the partner's code */
  async function payMonths(code: string, run: Run) {
    const terms = { orgCode: code, name: code, paymentFlow: 'ENABLED' };
    const { partnerOrgId } = await api.post<{ partnerOrgId: string }>('/partners', terms);
    const fileOf = (...lines: string[]) => lines.join('\n').replaceAll('#', code);
    const values = async (path: string, names: string) =>
      valuesOf(await listAll(path), names).map((line) => line.replaceAll(code, '#'));
    const finish = async (path: string) => {
      const shown = await api.poll<Row>(path, ({ state }) => state === 'RUNNING');
      await untilIdle(system.store);
      expect(shown.state, path).to.equal('DONE');
      return shown;
    };
    const runImport = async (query: string, file: string) => {
      const { id } = await api.post<{ id: string }>(`/imports?${query}`, file);
      await api.poll<Row>(`/imports/${id}`, ({ state }) => state === 'CHECKING');
      await untilIdle(system.store);
      await run('import', `IMPORT:${id}`, () => api.post(`/imports/${id}/start`, { reason: 'Test' }));
      const { rows, amounts } = await finish(`/imports/${id}`);
      return { rows, amounts, receipts: await values(`/imports/${id}/rows?`, 'rowNo outcome code amount') };
    };
    const stations = NUMBERS.map((no) => `W#${no},户主${no},#公司${no % 3},#${no},2025-01`);
    const ofPartner = `partner=${partnerOrgId}`;
    await importFile(
      api,
      `kind=stations&${ofPartner}`,
      fileOf('电站编号,户主姓名,项目公司,合作方站号,生效月份', ...stations),
    );
    const bills = fileOf('合作方站号,账期,租金', ...BILLS.map(({ no, month }) => `#${no},${month},${no}`));
    await importFile(api, `kind=bills&${ofPartner}`, bills);
    const ownBills = await runImport(`kind=own-bills&${ofPartner}`, bills);

    const { id } = await api.post<{ id: string }>('/bulk-verifications', { partnerOrgId });
    await run('bulk-action', `BULK:${id}`, () =>
      api.post(`/bulk-verifications/${id}/start`, { reason: 'Test' }),
    );
    const { done, leftOut } = await finish(`/bulk-actions/${id}`);

    const session = await api.post<{ id: string }>('/payment-sessions', {
      partnerOrgId,
      months: MONTHS,
      creatorUserId: 'clerk',
    });
    await untilIdle(system.store);
    await api.post(`/payment-sessions/${session.id}/bills`, { months: MONTHS });
    const order = await submit(api, session.id);
    await untilIdle(system.store);
    await approve(api.withToken(await createApproverToken(system.store)), order, CONCERN_REASONS);
    // At the end of the file, some payments come back, some are repeated, and some belong to no bill.
    const results = await runImport(
      `kind=results&order=${order.paymentOrderId}`,
      fileOf(
        '合作方站号,账期,金额,付款结果',
        ...BILLS.map(({ no, month }) => `#${no},${month},${no},${no % 50 === 0 ? '失败' : '成功'}`),
        ...[101, 251, 399].map((no) => `#${no},2025-01,${no},退票`),
        ...[102, 398].map((no) => `#${no},2025-02,${no},成功`),
        ...[900, 901].map((no) => `#${no},2025-02,1,成功`),
      ),
    );
    const { paidAmount, locks } = await api.get<Row>(`/payment-orders/${order.paymentOrderId}`);
    const listed = (path: string, names: string) => values(`${path}?partnerOrgId=${partnerOrgId}`, names);
    return {
      ...{ ownBills, done, leftOut, results, paidAmount, locks },
      bills: await listed(
        '/partner-bills',
        'partnerStationNo billYearMonth partnerQueryStatus paymentStatus paidAmount currentPayable',
      ),
      ours: await listed('/platform-bills', 'partnerStationNo billYearMonth rent currentPayable'),
      reports: await listed('/payment-reports', 'partnerStationNo billYearMonth outcome status amount'),
    };
  }

  it('ENG-23 IMP-4 BLK-2 RES-9 ORD-1 our own bills, the verification and the results end as with one worker', async () => {
    const expected = await payMonths('ONEX', undivided);
    expect(expected).to.deep.include({
      paidAmount: '293249.00',
      done: { items: 1_200, amount: '300600.00' },
    });
    expect(await payMonths('PARTX', dividedAndKilled)).to.deep.equal(expected);
    await assertNoFindings(system.store);
  });
});
