/**
 * Bull Board at `/admin/board`, which shows each stage as a queue and the tasks in MySQL as its jobs.
 *
 * Each test begins without tasks. `makeTask` creates a due task of type TOY for partner 7 at `bill-station`, with
 * eight attempts. Its second argument is the task's code. `plane.askBare` sends a request without adding the admin
 * token, and follows no redirect. `session()` is the cookie of a signed-in person named Li.
 */
import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import { AdminToken } from '../../src/api/access/admin-token.ts';
import { sealSession } from '../../src/api/access/session.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { sql } from '../../src/store/statement.ts';
import {
  ADMIN_TOKEN,
  type ControlPlane,
  listAudit,
  startControlPlane,
} from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { Handovers, Slots, type Tasks } from '../support/database/tables.ts';
import {
  clearTasks,
  makeEngine,
  makeSlots,
  makeTask,
  makeTasks,
  openToyStore,
  readTask,
} from '../support/engine/engine.ts';
import { type Columns, insertRows, makePartner } from '../support/rows/factory.ts';

describe('control: Bull Board', () => {
  let testStore: TestStore;
  let plane: ControlPlane;

  before(async () => {
    testStore = await openToyStore();
    plane = await startControlPlane({ engine: makeEngine(testStore.store).engine });
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });
  beforeEach(async () => {
    await clearTasks(testStore.store, 'stage_control', 'partner', 'operation_audit');
    await makePartner(testStore.store, { partner_org_id: '7', name: 'Green roofs' });
    await makeSlots(testStore.store, 2);
  });

  const bearer = { authorization: `Bearer ${ADMIN_TOKEN}` };
  const session = () => {
    const key = new AdminToken(ADMIN_TOKEN).sessionKey;
    return { cookie: `rooftally_session=${sealSession(key, 'Li', Date.now() + 60_000)}` };
  };
  const change = (path: string, method = 'PUT', body: object = {}) =>
    plane.askBare(`/admin/board/api${path}`, {
      method,
      headers: { ...bearer, 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
  /** A stage as the board shows it: its counts, and a page of ten tasks with this status. */
  const readQueue = async (status: string, page = 1, name = 'bill-station') => {
    const query = `activeQueue=${name}&status=${status}&page=${page}&jobsPerPage=10`;
    const { body } = await plane.askBare(`/admin/board/api/queues?${query}`, { headers: bearer });
    return body.queues.find((one: { name: string }) => one.name === name);
  };
  const codesOf = (jobs: readonly { data: { taskCode: string } }[]) => jobs.map((job) => job.data.taskCode);
  /** A task that has no attempts left. */
  const FAILED = {
    status: TaskStatus.FAILED,
    retry_count: 8,
    error_code: 'NO_PLATFORM_STATION',
    error_message: 'No station',
  } satisfies Columns<typeof Tasks>;

  it('CON-61 a stage has one name, and the console’s words as its description, in the browser’s language', async () => {
    expect(await readQueue('waiting')).not.to.have.property('displayName');
    expect(await readQueue('waiting')).to.include({ description: 'Store bills' });
    const { body } = await plane.askBare('/admin/board/api/queues', {
      headers: { ...bearer, 'accept-language': 'zh-CN' },
    });
    expect(body.queues[0]).to.include({ name: 'bill-station', description: '保存账单' });
  });

  it('CON-10 a browser without a session is sent to the sign-in page, and then back to the requested page', async () => {
    const answer = await plane.askBare('/admin/board/queue/bill-station', {
      headers: { accept: 'text/html,*/*' },
    });
    expect(answer.status).to.equal(303);
    expect(answer.headers.get('location')).to.equal(
      '/admin/login?next=%2Fadmin%2Fboard%2Fqueue%2Fbill-station',
    );
  });

  it('without a session, neither queues nor scripts are served', async () => {
    for (const path of ['/admin/board/api/queues', '/admin/board/static/images/logo.svg', '/admin/board']) {
      const answer = await plane.askBare(path);
      expect(answer.status, path).to.equal(401);
      expect(answer.body.code).to.equal('UNAUTHENTICATED');
    }
  });

  it('a signed-in user gets the page and all its parts', async () => {
    const page = await plane.askBare('/admin/board', { headers: { ...session(), accept: 'text/html' } });
    expect(page.status).to.equal(200);
    expect(page.text).to.contain('<base href="/admin/board/"').and.to.contain('Rooftally tasks');
    expect(page.headers.get('content-security-policy')).to.contain("default-src 'self'");
    expect(page.headers.get('content-security-policy')).not.to.contain('upgrade-insecure-requests');
    const parts = [...page.text.matchAll(/(?:src|href)="(static\/[^"]+)"/g)].map((match) => match[1]!);
    expect(parts).not.to.deep.equal([]);
    for (const part of parts) {
      const answer = await plane.askBare(`/admin/board/${part}`, { headers: session() });
      expect(answer.status, part).to.equal(200);
    }
  });

  it('CON-61 the tasks of a stage are grouped by state, and each task is in one group', async () => {
    await makeTask(testStore.store, 'due');
    await makeTask(testStore.store, 'later', { due_in_s: 600 });
    await makeTask(testStore.store, 'tried again', { ...FAILED, retry_count: 2, due_in_s: 600 });
    await makeTask(testStore.store, 'failed', FAILED);
    await makeTask(testStore.store, 'done', { status: TaskStatus.SUCCESS });
    await makeTask(testStore.store, 'cancelled', { status: TaskStatus.CANCELLED });
    await makeTask(testStore.store, 'stopped', { activation: Activation.STOPPED });
    const running = await makeTask(testStore.store, 'running', { status: TaskStatus.RUNNING });
    // The board finds running tasks through the slots that hold them.
    await testStore.store.change(
      sql`UPDATE ${Slots}
             SET ${Slots.holder} = 'w', ${Slots.takenAt} = NOW(3),
                 ${Slots.leaseEnd} = NOW(3) + INTERVAL 1 MINUTE, ${Slots.taskIds} = ${JSON.stringify([running])}
           WHERE ${Slots.slotNo} = 1`,
    );
    const { counts } = await readQueue('latest');
    expect(counts).to.deep.equal({ active: 1, waiting: 1, delayed: 2, failed: 1, completed: 1, paused: 1 });
    const shown = {
      active: ['running'],
      waiting: ['due'],
      delayed: ['later', 'tried again'],
      failed: ['failed'],
      completed: ['done'],
      paused: ['stopped'],
    };
    for (const [status, codes] of Object.entries(shown))
      expect(codesOf((await readQueue(status)).jobs), status).to.have.members(codes);
    const other = await readQueue('latest', 1, 'income-diff');
    expect(Object.values(other.counts)).to.deep.equal([0, 0, 0, 0, 0, 0]);
  });

  it('MON-11 hand-overs follow the waiting tasks of the comparison, on every page', async () => {
    const { store } = testStore;
    await makeTasks(store, ['a', 'b', 'c'], { stage: 'income-diff' });
    const stationNos = Array.from({ length: 9 }, (_, at) => `S${at}`);
    const rows = { partner_org_id: 7, push_id: 12, first_row_no: 1, last_row_no: 1, bill_count: 1 };
    await insertRows(
      store,
      Handovers,
      stationNos.map((no, at) => ({ ...rows, station_task_id: at + 1, partner_station_no: no })),
    );
    const pages = [
      await readQueue('waiting', 1, 'income-diff'),
      await readQueue('waiting', 2, 'income-diff'),
    ];
    await store.change(sql`DELETE FROM ${Handovers}`);
    expect(pages[0].counts.waiting).to.equal(12);
    expect(pages[0].jobs).to.have.length(10);
    expect(pages[1].jobs[0].name).to.equal('Hand-over · Green roofs · push 12');
    const shown = pages.flatMap(({ jobs }) => jobs).map(({ data }) => data.taskCode ?? data.partnerStationNo);
    expect(shown).to.deep.equal(['a', 'b', 'c', ...stationNos]);
  });

  it('CON-61 USR-8 the reason of a failed task is shown, and the task can be retried', async () => {
    const id = await makeTask(testStore.store, 'failed', { ...FAILED, push_id: '12' });
    const [job] = (await readQueue('failed')).jobs;
    expect(job).to.include({ id, name: 'TOY · Green roofs · push 12', isFailed: true, attempts: 8 });
    expect(job.failedReason).to.equal('NO_PLATFORM_STATION: No station');
    expect((await change(`/queues/bill-station/${id}/retry`)).status).to.equal(204);
    expect(await readTask(testStore.store, 'failed')).to.include({ manuallyDue: 1, claimable: 1 });
    expect((await readQueue('failed')).jobs).to.deep.equal([]);
    const [audited] = await listAudit(testStore.store);
    expect(audited).to.include({
      actor: 'admin-token',
      action: 'TASK_RUN',
      target: 'bill-station failed',
      reason: 'Bull Board',
    });
  });

  it('CON-61 all failed tasks of a stage can be retried together', async () => {
    await makeTasks(testStore.store, ['a', 'b', 'c'], FAILED);
    await makeTask(testStore.store, 'stopped', { ...FAILED, activation: Activation.STOPPED });
    const answer = await change('/queues/bill-station/retry/failed');
    expect(answer.body).to.deep.equal({ retried: 3, skipped: 0 });
    expect(codesOf((await readQueue('waiting')).jobs)).to.have.members(['a', 'b', 'c']);
    expect(await listAudit(testStore.store)).to.have.length(1);
    expect((await listAudit(testStore.store))[0]).to.include({ actor: 'admin-token', reason: 'Bull Board' });
  });

  it('CON-61 a task that is due later can be promoted', async () => {
    const id = await makeTask(testStore.store, 'later', { due_in_s: 600 });
    expect((await change(`/queues/bill-station/${id}/promote`)).status).to.equal(204);
    expect((await readQueue('waiting')).counts).to.include({ waiting: 1, delayed: 0 });
  });

  it('CON-61 if a task cannot run because it was stopped, the message gives this reason', async () => {
    const id = await makeTask(testStore.store, 'stopped', { ...FAILED, activation: Activation.STOPPED });
    expect((await change(`/queues/bill-station/${id}/retry`)).status, 'it is not among the failed').to.equal(
      400,
    );
    const answer = await change(`/queues/bill-station/${id}/promote`);
    expect(answer.status).to.equal(500);
    expect(answer.text).to.contain('The task is stopped; resume it first');
  });

  it('CON-61 USR-9 pauses are shown, but stages are paused in the console, which asks for the reason', async () => {
    for (const path of ['/queues/bill-station/pause', '/queues/pause']) {
      const answer = await change(path);
      expect([answer.status, answer.text], path).to.satisfy(
        ([status, text]: [number, string]) => status === 405 && text.includes('/console/operations'),
      );
    }
    expect((await plane.ask('GET', '/pauses')).body.items).to.deep.equal([]);
    await plane.ask('POST', '/stages/bill-station/pause', { reason: 'the bank is closed' });
    expect((await readQueue('latest')).isPaused).to.equal(true);
    expect((await readQueue('latest', 1, 'income-diff')).isPaused).to.equal(false);
    expect((await change('/queues/bill-station/resume')).status).to.equal(405);
    expect((await plane.ask('GET', '/pauses')).body.items).to.have.length(1);
  });

  it('CON-61 tasks are read in pages, failed ones newest first', async () => {
    await makeTasks(
      testStore.store,
      Array.from({ length: 25 }, (_, index) => `t${String(index).padStart(2, '0')}`),
      FAILED,
    );
    const pages = [await readQueue('failed', 1), await readQueue('failed', 2), await readQueue('failed', 3)];
    expect(pages.map(({ pagination }) => pagination.pageCount)).to.deep.equal([3, 3, 3]);
    const codes = pages.flatMap(({ jobs }) => codesOf(jobs));
    expect(codes).to.have.length(25);
    expect(codes).to.deep.equal([...codes].sort().reverse());
  });

  it('CON-61 at most 200 tasks are read at once, even if more are requested', async () => {
    await makeTasks(
      testStore.store,
      Array.from({ length: 201 }, (_, index) => `t${index}`),
      FAILED,
    );
    const ask = (count: number) =>
      plane.askBare(`/admin/board/api/queues?activeQueue=bill-station&status=failed&jobsPerPage=${count}`, {
        headers: bearer,
      });
    // Bull Board itself refuses more than 300.
    expect((await ask(1_000_000)).status).to.equal(400);
    const { body } = await ask(300);
    const own = body.queues.find((one: { name: string }) => one.name === 'bill-station');
    expect(own.jobs).to.have.length(200);
  });

  it('RUN-1 an error message contains no SQL statement and no values', async () => {
    // The huge page number becomes an OFFSET that MySQL cannot parse.
    const answer = await plane.askBare(
      '/admin/board/api/queues?activeQueue=bill-station&status=failed&page=1e300',
      { headers: bearer },
    );
    expect(answer.status).to.equal(500);
    expect(answer.text)
      .to.contain('SQL syntax')
      .and.not.match(/SELECT|OFFSET|1e\+/);
  });

  it('CON-61 nothing can be removed, added or edited, whatever functions Bull Board has', async () => {
    const id = await makeTask(testStore.store, 'failed', FAILED);
    for (const [method, path] of [
      ['PUT', '/queues/bill-station/empty'],
      ['PUT', '/queues/bill-station/obliterate'],
      ['PUT', '/queues/bill-station/clean/failed'],
      ['PUT', '/queues/bill-station/promote'],
      ['PUT', '/queues/bill-station/concurrency'],
      ['PUT', `/queues/bill-station/${id}/clean`],
      ['PATCH', `/queues/bill-station/${id}/update-data`],
      ['POST', '/queues/bill-station/add'],
    ] as const) {
      const answer = await change(path, method, { jobData: { stage: 'bill-station' }, data: {} });
      expect(answer.status, path).to.equal(405);
    }
    expect(await readTask(testStore.store, 'failed')).to.include({
      status: TaskStatus.FAILED,
      manuallyDue: 0,
    });
    expect(await listAudit(testStore.store)).to.deep.equal([]);
  });

  it('CON-61 a task is found only by its exact id in its own stage, and links to its page in the console', async () => {
    const id = await makeTask(testStore.store, 'a&b', FAILED);
    for (const path of [`income-diff/${id}`, `bill-station/${id}x`, `bill-station/+${id}`])
      expect((await change(`/queues/${path}/retry`)).status, path).to.equal(404);
    const shown = await readQueue('failed');
    expect(shown.jobs[0].externalUrl.href).to.equal('/console/tasks?code=a%26b');
    expect(shown).to.deep.include({
      statuses: ['latest', 'active', 'waiting', 'delayed', 'failed', 'completed', 'paused'],
      readOnlyMode: false,
      allowRetries: true,
      allowCompletedRetries: false,
    });
  });

  it('CON-61 USR-8 a retry runs only the chosen task, and is recorded with the name of the signed-in person', async () => {
    const [id] = await makeTasks(testStore.store, ['chosen', 'other'], FAILED);
    await plane.askBare(`/admin/board/api/queues/bill-station/${id}/retry`, {
      method: 'PUT',
      headers: { ...session(), 'sec-fetch-site': 'same-origin' },
    });
    expect(codesOf((await readQueue('failed')).jobs)).to.deep.equal(['other']);
    expect((await listAudit(testStore.store)).map(({ actor }) => actor)).to.deep.equal(['console:Li']);
  });

  it('CON-61 "Retry all" retries the newest 200 failed tasks of its stage, and records nothing if there are none', async () => {
    await makeTasks(
      testStore.store,
      Array.from({ length: 201 }, (_, index) => `t${index}`),
      FAILED,
    );
    expect((await change('/queues/income-diff/retry/failed')).body).to.deep.equal({ retried: 0, skipped: 0 });
    expect(await listAudit(testStore.store)).to.deep.equal([]);
    expect((await change('/queues/bill-station/retry/failed')).body).to.deep.equal({
      retried: 200,
      skipped: 1,
    });
    expect(codesOf((await readQueue('failed')).jobs)).to.deep.equal(['t0']);
  });

  it('CON-61 the page has its own styles and those that hide buttons, shows nothing of Redis, and cannot be framed', async () => {
    const get = (path: string) =>
      plane.askBare(`/admin/board${path}`, { headers: { ...bearer, accept: 'text/html' } });
    const page = await get('');
    expect(page.headers.get('content-security-policy')!.split('; ')).to.include.members([
      "style-src 'self' 'unsafe-inline'",
      "frame-ancestors 'none'",
      "object-src 'none'",
    ]);
    const settings = JSON.parse(/id="__UI_CONFIG__"[^>]*>(.*?)<\/script>/s.exec(page.text)![1]!);
    expect(settings).to.include({
      hideDocsLink: true,
      hideRedisDetails: true,
      showMetrics: false,
      showWorkers: false,
      sortQueues: false,
    });
    expect(settings.miscLinks.map(({ url }: { url: string }) => url)).to.deep.equal([
      '/console/tasks',
      '/console/operations',
      '/admin/logout',
    ]);
    const styles = await get(`/${/static\/css\/main\.\w+\.css/.exec(page.text)![0]}`);
    expect(styles.headers.get('content-type')).to.contain('text/css');
    expect(styles.text)
      .to.contain(':root')
      .and.match(/\{ display: none !important \}\n$/);
    for (const file of ['main.missing.css', '..%2F..%2F..%2Fpackage.json'])
      expect((await get(`/static/css/${file}`)).status, file).to.be.within(400, 404);
  });

  it('CON-61 the styles hide buttons by class names that the installed Bull Board has', async () => {
    const folder = fileURLToPath(
      new URL('dist/static/css', import.meta.resolve('@bull-board/ui/package.json')),
    );
    const installed = globSync(`${folder}/**/*.css`)
      .map((file) => readFileSync(file, 'utf8'))
      .join('');
    const main = globSync(`${folder}/main.*.css`)[0]!;
    const { text } = await plane.askBare(`/admin/board/static/css/${basename(main)}`, { headers: bearer });
    const added = text.replace(readFileSync(main, 'utf8'), '');
    for (const group of [
      'jobActions',
      'queueActions',
      'status=delayed',
      'trigger-',
      'editButton',
      'dropdown-',
    ])
      expect(added).to.contain(group);
    const classNames = added.match(/(?<=class[*^]=')[^']+/g)!;
    expect(classNames.filter((name) => !installed.includes(`.${name}`))).to.deep.equal([]);
  });

  it('RUN-8 another site cannot retry a task with the session of a person', async () => {
    const id = await makeTask(testStore.store, 'failed', FAILED);
    const headers = { ...session(), 'sec-fetch-site': 'cross-site' };
    for (const path of [`${id}/retry`, 'retry/failed']) {
      const answer = await plane.askBare(`/admin/board/api/queues/bill-station/${path}`, {
        method: 'PUT',
        headers,
      });
      expect(answer.body.code, path).to.equal('FOREIGN_ORIGIN');
    }
  });

  it('CON-10 the requested page of the board keeps its query', async () => {
    const page = '/admin/board/queue/bill-station?status=failed';
    const { headers } = await plane.askBare(page, { headers: { accept: 'text/html' } });
    expect(headers.get('location')).to.equal(`/admin/login?next=${encodeURIComponent(page)}`);
  });

  it('a change without a session is refused, and not redirected to the sign-in page', async () => {
    const answer = await plane.askBare('/admin/board/api/queues/bill-station/retry/failed', {
      method: 'PUT',
      headers: { accept: 'text/html' },
    });
    expect(answer.status).to.equal(401);
  });
});
