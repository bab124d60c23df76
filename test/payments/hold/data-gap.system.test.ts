/** Most of these tests have no scheduler, so that a request meets a gap that no job has noticed yet. */
import { randomBytes } from 'node:crypto';
import { expect } from 'chai';
import { Redis } from 'ioredis';
import { readUnmatchedResults } from '../../../src/actions/monitoring/figures.ts';
import { noticeRestore } from '../../../src/actions/payments/jobs/notice-restore.ts';
import { RECENT_DOWNLOAD_DAYS } from '../../../src/domain/payments/hold/data-gap.ts';
import { marksInRedis } from '../../../src/engine/leases/shared-marks.ts';
import type { Stack } from '../../../src/stack/embedded-stack.ts';
import { OperationAudit } from '../../../src/store/entities/engine.ts';
import { DataMark } from '../../../src/store/entities/installation.ts';
import {
  holdPayments,
  noticeRestoreAtStart,
  storeNoticedLoss,
} from '../../../src/store/installation/payment-holds.ts';
import { KNOWN_MARKS_MAX, KnownMarks } from '../../../src/store/known-marks.ts';
import { alias, pick, sql } from '../../../src/store/statement.ts';
import { newFailover } from '../../../src/store/transaction.ts';
import type { ClusterEvent } from '../../../src/telemetry/log/cluster-events.ts';
import { asApprover } from '../../support/api/approval.ts';
import { ADMIN_TOKEN as PLANE_TOKEN } from '../../support/api/control-plane.ts';
import { resumeWithTwoUsers } from '../../support/api/payment-hold.ts';
import { pretendFailover, pretendPause } from '../../support/faults/data-gaps.ts';
import { TEST_KEYS_SETTING } from '../../support/rows/payees.ts';
import { getStack } from '../../support/run/servers.ts';
import { copyDataFolder } from '../../support/servers/backups.ts';
import { startReceiver } from '../../support/servers/receivers.ts';
import { removeSmallStack, startSmallStack } from '../../support/servers/small-stack.ts';
import { ADMIN_TOKEN, askControl, until } from '../../support/system/rooftally.ts';
import { serve, untilStarted } from '../../support/system/served.ts';
import { codeOf, type Order, openTreasury, type Treasury, transfersOf } from '../lists/transfers-set-up.ts';

const UNANSWERED = 'DATA_GAP_UNANSWERED';
const Audit = alias(OperationAudit);
let t: Treasury;
let redis: Redis;
let events: ClusterEvent[];

async function open(options?: Parameters<typeof openTreasury>[0]): Promise<void> {
  t = await openTreasury(options);
  events = [];
  t.world.store.failover = newFailover({ tell: (event) => events.push(event) });
  await noticeRestoreAtStart(t.world.store);
}

const gap = async () => (await t.get('/data-gap')).gap;
const hold = async () => (await t.get('/payment-hold')).hold;
const makeList = (order: Order) => t.world.plane.ask('POST', `${order.path}/payment-list`, order.version);
const send = (body: object, who?: keyof Treasury['browsers']) =>
  t.world.plane.ask(
    'POST',
    '/data-gap/answers',
    body,
    who && { headers: { ...t.browsers[who], 'content-type': 'application/json' } },
  );
const say = async (downloadedLater: boolean, version?: string) =>
  codeOf(await send({ version: version ?? (await gap())!.version, downloadedLater }, 'Xu'));
const name = async (lastReceived: object | null) =>
  codeOf(await send({ version: (await gap())!.version, lastReceived }));

/** Downloads as the program that `name` answers for, unless other headers are given. */
async function receive(
  path: string,
  headers: Record<string, string> = { authorization: `Bearer ${PLANE_TOKEN}` },
): Promise<void> {
  const response = await fetch(`${t.world.plane.url}/admin/api/v1${path}`, { headers });
  await response.arrayBuffer();
  expect(response.status).to.equal(200);
}
const fileOf = ({ path }: Order) => `${path}/bank-files?batchNo=1`;
const ageDownloads = (days: number) =>
  t.world.store.change(
    sql`UPDATE ${Audit} SET ${Audit.createTime} = NOW(3) - INTERVAL ${days} DAY WHERE ${Audit.action} LIKE '%DOWNLOAD'`,
  );

const settingsOfProcess = () => ({
  DATABASE_URL: t.world.stages.testStore.databaseUrl,
  REDIS_URL: getStack().redisUrl,
  ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
  ROOFTALLY_PORT: '0',
  ROOFTALLY_DRAIN_MS: '0',
  ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
  ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
});

async function approveOrder(stations = 1): Promise<Order> {
  const company = await t.addCompany(stations);
  await company.saveTemplate();
  return company.approveOrder(['2026-01']);
}

async function listOrder(): Promise<Order> {
  const order = await approveOrder();
  await order.makeList();
  return order;
}

describe('the question about a data gap', function () {
  this.timeout(120_000);
  before(async () => {
    await open();
    redis = new Redis(getStack().redisUrl);
  });
  after(async () => {
    redis.disconnect();
    await t.world.close();
  });
  afterEach(async () => {
    if (await gap()) await say(false);
    if (await hold()) await resumeWithTwoUsers(t.world.store);
    events.length = 0;
  });

  it('HLD-9 an installation without stations is not asked', async () => {
    await pretendPause(t.world.store, 600);
    expect(await gap()).to.equal(null);
    await noticeRestoreAtStart(t.world.store);
    await t.addCompany(1);
    expect(await gap()).to.equal(null);
  });

  it('HLD-9 HLD-10 lists and downloads wait for one answer, and all other work goes on', async () => {
    const [first, listed] = [await listOrder(), await listOrder()];
    await first.download();
    await pretendPause(t.world.store, 14);
    expect(await gap()).to.equal(null);
    await pretendPause(t.world.store, 16);
    expect((await listed.download()).code).to.equal(UNANSWERED);
    const approved = await approveOrder();
    const refusal = await makeList(approved);
    const { version, lastDownload } = (await gap())!;
    expect(refusal.status).to.equal(409);
    expect(refusal.body).to.deep.include({ code: UNANSWERED, toConfirm: { version } });
    expect([
      (await t.download(`${listed.path}/payment-list`)).code,
      (await t.download(`/bank-files?batches=${listed.id}-1`)).code,
      (await first.download('batchNo=1&again=true')).code,
    ]).to.deep.equal(Array(3).fill(UNANSWERED));
    const known = { kind: 'BANK_FILE', paymentOrderId: first.id, batchNo: 1, amount: '110.00' };
    expect(lastDownload).to.include({ ...known, downloadedBy: 'Lin' });
    const lines = async () => (await t.get('/today')).inbox.map(({ code }) => code);
    expect(await lines()).to.include('DATA_GAP');

    expect([await say(false, version), await say(false, version)]).to.deep.equal([200, 200]);
    expect(await lines()).to.not.include('DATA_GAP');
    expect([(await listed.download()).code, codeOf(await makeList(approved))]).to.deep.equal([200, 201]);
    expect((await t.get('/operations?action=DATA_GAP_ANSWER')).items).to.have.length(1);
  });

  it('HLD-9 only a refused request raises the alert and a message, once for a gap', async () => {
    const order = await listOrder();
    const messages: string[] = [];
    const job = noticeRestore(async (_tx, missingSince) => void messages.push(missingSince));
    const state = async () => {
      await job.runOnce(t.world.engine);
      return [(await readUnmatchedResults(t.world.store)).refusedForGap, messages.length];
    };
    await pretendFailover(t.world.store);
    await t.get('/due-bank-files');
    expect(await state()).to.deep.equal([0, 0]);
    for (const _ of [1, 2]) {
      await order.download();
      expect(await state()).to.deep.equal([1, 1]);
    }
    expect(messages).to.deep.equal([(await gap())!.missingSince]);
    await say(false);
    expect(await state()).to.deep.equal([0, 1]);
  });

  it('HLD-9 of several processes one notices and logs a change of the server', async () => {
    await pretendFailover(t.world.store);
    const [one, other] = await Promise.all([gap(), gap(), storeNoticedLoss(t.world.store)]);
    expect(one).to.be.an('object').and.deep.equal(other);
    expect(events.map(({ event }) => event)).to.deep.equal([
      'database server changed',
      'data may be missing',
    ]);
  });

  describe('a database that lacks a mark', () => {
    const Mark = alias(DataMark);
    let prefix: string;
    let isRedisDown: boolean;
    const shared = () => marksInRedis({ redis, prefix }, () => {});
    const runScheduler = () => noticeRestore(null).runOnce(t.world.engine);
    const emptyRedis = () => redis.del(`${prefix}:data-marks`);

    /** From now on, the store is that of a process that knows no marks yet. */
    function changeProcess(): void {
      const read = () => (isRedisDown ? Promise.reject(new Error('Redis is down')) : shared().read());
      t.world.store.failover = { ...t.world.store.failover, marks: new KnownMarks({ ...shared(), read }) };
    }

    /** A former primary has a recent heartbeat of its own, so it differs only in its marks. */
    async function noteServer(): Promise<() => Promise<unknown>> {
      const { store } = t.world;
      const rows = await store.many(sql`SELECT ${pick(Mark, 'code')} FROM ${Mark}`);
      const codes = ['', ...rows.map(({ code }) => code)];
      return () => store.change(sql`DELETE FROM ${Mark} WHERE ${Mark.code} NOT IN (${codes})`);
    }

    beforeEach(() => {
      [prefix, isRedisDown] = [randomBytes(6).toString('hex'), false];
      changeProcess();
    });

    for (const [circumstance, arrange] of Object.entries({
      'in the same process': () => {},
      'in another process': changeProcess,
      'after Redis was emptied': emptyRedis,
      'while Redis is down': () => {
        isRedisDown = true;
      },
    }))
      it(`HLD-2 HLD-9 a lost download begins one hold, from the first request on, ${circumstance}`, async () => {
        const [order, next] = [await listOrder(), await approveOrder()];
        const goBack = await noteServer();
        await receive(`${order.path}/payment-list`);
        await goBack();
        await arrange();
        expect(codeOf(await makeList(next))).to.equal('PAYMENTS_HELD');
        expect(await hold()).to.include({ cause: 'LOST_DOWNLOAD' });
        expect(events.at(-1)).to.include({ event: 'payments put on hold', cause: 'LOST_DOWNLOAD' });
        await resumeWithTwoUsers(t.world.store);
        await runScheduler();
        expect(codeOf(await makeList(next))).to.equal(201);
      });

    it('HLD-10 no answer lets payments go on if a mark shows a lost download', async () => {
      const order = await listOrder();
      await pretendFailover(t.world.store);
      const { version } = (await gap())!;
      await say(false);
      const goBack = await noteServer();
      await order.download();
      await goBack();
      expect(await say(false, version)).to.equal(200);
      expect((await order.download()).code).to.equal('PAYMENTS_HELD');
    });

    it('HLD-9 every switch between two servers stops the next payment, and is logged', async () => {
      const order = await listOrder();
      const goBack = await noteServer();
      await pretendFailover(t.world.store);
      await say(false);
      await goBack();
      await emptyRedis();
      const [lost] = t.world.store.failover.marks.all.slice(-1);
      await shared().add([{ ...lost!, server: 'promoted' }]);
      changeProcess();
      events.length = 0;
      expect((await order.download()).code).to.equal(UNANSWERED);
      expect(events[0]).to.include({ event: 'database server changed', formerServer: 'promoted' });
      await say(false);

      const goBackAgain = await noteServer();
      expect((await order.download()).code).to.equal(200);
      await goBackAgain();
      expect((await order.download('batchNo=1&again=true')).code).to.equal('PAYMENTS_HELD');
    });

    it('HLD-9 the scheduler fills an emptied Redis again from the database', async () => {
      const order = await listOrder();
      const goBack = await noteServer();
      await order.download();
      await emptyRedis();
      changeProcess();
      await runScheduler();
      await goBack();
      changeProcess();
      expect((await order.download()).code).to.equal('PAYMENTS_HELD');
    });

    it('HLD-9 Redis keeps only the newest marks, and an older state of Redis asks nothing', async () => {
      const order = await listOrder();
      await order.download();
      const older = await shared().read();
      for (let n = 0; n < KNOWN_MARKS_MAX; n++) await receive(`${fileOf(order)}&again=true`);
      const newest = await shared().read();
      expect(newest).to.have.length(KNOWN_MARKS_MAX).and.not.deep.include(older.at(-1));
      await emptyRedis();
      await shared().add(older);
      changeProcess();
      expect(await gap()).to.equal(null);
    });

    it('HLD-2 HLD-9 a lost download that is noticed only after another download begins a hold', async () => {
      const [first, second, third] = [await listOrder(), await listOrder(), await listOrder()];
      const goBack = await noteServer();
      await first.download();
      const { time } = (await shared().read()).at(-1)!;
      await goBack();
      isRedisDown = true;
      changeProcess();
      await runScheduler();
      expect((await second.download()).code, 'an outage of Redis stops no payment').to.equal(200);
      isRedisDown = false;
      expect((await third.download()).code).to.equal('PAYMENTS_HELD');
      expect(await hold()).to.include({ cause: 'LOST_DOWNLOAD', missingSince: time });
    });

    it('HLD-9 the hold of a restore covers the lost marks from the oldest on, so no question follows it', async () => {
      const { store } = t.world;
      const order = await listOrder();
      const goBack = await noteServer();
      await order.download();
      const { time } = (await shared().read()).at(-1)!;
      await goBack();
      await holdPayments(store, { cause: 'RESTORE', missingSince: new Date() });
      changeProcess();
      await noticeRestoreAtStart(store);
      expect(await hold()).to.include({ cause: 'RESTORE', missingSince: time });
      await resumeWithTwoUsers(store);
      expect(await gap()).to.equal(null);
    });
  });

  it('HLD-9 with lossless replication a failover is only logged, but a pause still asks', async () => {
    const { store } = t.world;
    const { failover } = store;
    const order = await listOrder();
    store.failover = { ...failover, isLossless: true };
    try {
      await pretendFailover(store);
      expect((await order.download()).code).to.equal(200);
      await storeNoticedLoss(store);
      expect([await gap(), events.map(({ event }) => event)]).to.deep.equal([
        null,
        ['database server changed'],
      ]);
      await pretendPause(store, 16);
      expect(await gap()).to.not.equal(null);
    } finally {
      store.failover = failover;
    }
  });

  it('HLD-9 HLD-10 a second gap keeps the older time, and only “yes” counts for a question that was not shown', async () => {
    await pretendPause(t.world.store, 600);
    const shown = (await gap())!;
    await pretendFailover(t.world.store);
    expect(await say(false, shown.version)).to.equal('DATA_GAP_CHANGED');
    expect((await gap())!.missingSince).to.equal(shown.missingSince);
    expect(await say(true, shown.version)).to.equal(200);
    expect(await hold()).to.include({
      cause: 'LOST_DOWNLOAD',
      missingSince: shown.missingSince,
      heldBy: 'Xu',
    });
    expect(await gap()).to.equal(null);
  });

  it('HLD-10 “yes” begins a hold also after somebody else has said “no”, and never without a question', async () => {
    await pretendFailover(t.world.store);
    const { version, missingSince } = (await gap())!;
    await say(false);
    expect([await say(true, 'other'), await hold()]).to.deep.equal(['DATA_GAP_CHANGED', null]);
    await say(true, version);
    expect(await hold()).to.include({ missingSince });
  });

  it('HLD-10 a program names its last file, and answers only if nobody else has downloaded recently', async () => {
    const [others, own] = [await listOrder(), await listOrder()];
    await others.download();
    await ageDownloads(RECENT_DOWNLOAD_DAYS - 1);
    await receive(`${own.path}/payment-list`);
    await pretendFailover(t.world.store);
    const { version } = (await gap())!;
    expect([
      codeOf(await send({ version })),
      codeOf(await send({ version, downloadedLater: false })),
      await name(null),
      await name(own.version),
    ]).to.deep.equal([...Array(2).fill('LAST_RECEIVED_REQUIRED'), ...Array(2).fill('PERSON_MUST_ANSWER')]);
    await ageDownloads(RECENT_DOWNLOAD_DAYS + 1);
    expect(await name(own.version)).to.equal(200);
    await receive(`${fileOf(others)}&again=true`);
    expect(codeOf(await send({ version, lastReceived: own.version })), 'a repeated answer').to.equal(200);
    expect([await gap(), await hold()]).to.deep.equal([null, null]);
  });

  it('HLD-10 a file is not known if only somebody else has downloaded it', async () => {
    const order = await listOrder();
    await receive(fileOf(order), await asApprover(t.world.store));
    await pretendFailover(t.world.store);
    await name({ paymentOrderId: order.id, batchNo: 1 });
    expect(await hold()).to.include({ cause: 'LOST_DOWNLOAD' });
  });

  it('HLD-10 a file is not known if it was downloaded only after the gap', async () => {
    const order = await listOrder();
    await pretendFailover(t.world.store);
    const { version } = (await gap())!;
    await say(false);
    await receive(fileOf(order));
    await send({ version, lastReceived: { paymentOrderId: order.id, batchNo: 1 } });
    expect(await hold()).to.include({ cause: 'LOST_DOWNLOAD' });
  });

  it('HLD-2 HLD-9 a start with a data folder notices another MySQL server', async () => {
    const { store } = t.world;
    const start = () => noticeRestoreAtStart(store, { found: ['marker'], next: 'marker' });
    // An embedded MariaDB has no identity but its folder.
    const isMySql = !getStack().databaseVersion.startsWith('MariaDB');
    await start();
    expect([await gap(), events]).to.deep.equal([null, []]);
    await pretendFailover(store);
    await start();
    expect((await gap()) !== null).to.equal(isMySql);
    expect(events.some(({ event }) => event === 'database server changed')).to.equal(isMySql);
    await pretendFailover(store);
    await pretendPause(store, 16);
    await start();
    expect((await hold())?.cause).to.equal(isMySql ? 'OTHER_SERVER' : undefined);
  });

  for (const lost of ['list', 'download of the list', 'download of the bank file'])
    it(`HLD-10 a hold begins if the data lacks the ${lost} that a program names`, async () => {
      const order = lost === 'list' ? await approveOrder() : await listOrder();
      const isBatch = lost.endsWith('bank file');
      if (isBatch) await receive(`${order.path}/payment-list`);
      await pretendFailover(t.world.store);
      await name(isBatch ? { paymentOrderId: order.id, batchNo: 1 } : order.version);
      expect(await hold()).to.include({ cause: 'LOST_DOWNLOAD' });
    });

  it('HLD-9 a hold for lost data takes the place of the question, and a later gap extends it', async () => {
    const { store, plane } = t.world;
    await pretendPause(store, 600);
    await plane.ask('POST', '/payment-hold', { reason: 'Wait' });
    const { missingSince } = (await gap())!;
    await plane.ask('POST', '/payment-hold', { reason: 'Snapshot', missingSince: new Date().toISOString() });
    const before = (await hold())!;
    expect(before).to.include({ missingSince });
    await pretendPause(store, 16);
    expect(await gap()).to.equal(null);
    expect((await hold())!.heldTime > before.heldTime).to.equal(true);
  });
});

describe('a data gap beside a running process', function () {
  this.timeout(180_000);
  before(() => open());
  after(() => t.world.close());

  it('HLD-9 the process follows the setting, logs the failover, and sends the message about a refusal', async () => {
    const order = await listOrder();
    await pretendFailover(t.world.store);
    const receiver = await startReceiver('json');
    const served = serve({
      ...settingsOfProcess(),
      ROOFTALLY_LOSSLESS_REPLICATION: 'true',
      ROOFTALLY_WEBHOOKS: `ops=json:${receiver.webhook.url}`,
      ROOFTALLY_WEBHOOK_SECRETS: `ops:${receiver.webhook.secret}`,
      ROOFTALLY_WEBHOOK_INTERVAL_MS: '5000',
    });
    try {
      const url = await untilStarted(served);
      expect(served.output()).to.match(/"formerServer":"former".*database server changed/);
      expect(await gap()).to.equal(null);
      await pretendPause(t.world.store, 16);
      const refusal = await askControl(url, 'GET', `${order.path}/bank-files`);
      expect(refusal.body).to.include({ code: UNANSWERED });
      const message = await until(
        'the message',
        90_000,
        async () =>
          receiver.received
            .map(({ body }) => JSON.stringify(body))
            .find((body) => body.includes('payments.data_gap')) ?? null,
      );
      expect(message)
        .to.contain((await gap())!.missingSince)
        .and.contain('付款等待确认');
    } finally {
      served.child.kill('SIGTERM');
      await served.exited;
      await receiver.close();
    }
  });
});

describe('MySQL loses a bank file', function () {
  this.timeout(360_000);
  const INSTANCE = 'data-gap';
  let stack: Stack;
  before(async () => {
    stack = await startSmallStack(INSTANCE);
    await open({ serverUrl: stack.databaseUrl });
  });
  after(async () => {
    await t?.world.close();
    await stack?.stop();
    removeSmallStack(INSTANCE);
  });
  const untilConnected = () =>
    until('MySQL', 60_000, () => t.world.store.many(sql`SELECT 1`).catch(() => null));
  /** Redis and the processes were lost too, so only the question can reveal the loss. */
  const forgetMarks = () => {
    t.world.store.failover = newFailover({ tell: (event) => events.push(event) });
  };

  it('HLD-9 HLD-10 a replica that lacks the last seconds gives no second bank file, and its promotion is logged', async () => {
    const order = await approveOrder(10);
    await storeNoticedLoss(t.world.store);
    const copy = await copyDataFolder(stack);
    await untilConnected();
    await order.makeList();
    expect(transfersOf((await order.download()).bytes), 'a restart asks nothing').to.have.length(10);

    await copy.restoreAsReplica();
    forgetMarks();
    await untilConnected();
    // MariaDB keeps no identity in its files: host and port tell its servers apart.
    if (stack.databaseVersion.startsWith('MariaDB')) await pretendFailover(t.world.store);
    expect(codeOf(await makeList(order))).to.equal(UNANSWERED);
    expect(events.map(({ event }) => event)).to.include('database server changed');
    await name({ paymentOrderId: order.id, batchNo: 1 });
    expect(codeOf(await makeList(order))).to.equal('PAYMENTS_HELD');
    await resumeWithTwoUsers(t.world.store);
  });

  it('HLD-9 HLD-10 files that are put back, as by a snapshot of the machine, do not pay the month again', async () => {
    const order = await listOrder();
    // The snapshot's heartbeat is as old as the snapshot.
    await pretendPause(t.world.store, 16);
    const snapshot = await copyDataFolder(stack);
    await untilConnected();
    await pretendPause(t.world.store, 0);
    expect((await order.download()).code).to.equal(200);

    await snapshot.restore();
    forgetMarks();
    await untilConnected();
    await noticeRestoreAtStart(t.world.store);
    expect((await order.download()).code).to.equal(UNANSWERED);
    expect((await gap())!.lastDownload).to.equal(null);
    await say(true);
    expect((await order.download()).code).to.equal('PAYMENTS_HELD');
  });

  it('HLD-9 a database that lacks a download refuses the first request of a new API process, without any scheduler', async () => {
    if (await hold()) await resumeWithTwoUsers(t.world.store);
    const order = await listOrder();
    await storeNoticedLoss(t.world.store);
    // Like a former primary, this copy names its own server in a recent heartbeat.
    const former = await copyDataFolder(stack);
    await untilConnected();
    const settings = settingsOfProcess();
    const downloadAndCrash = async () => {
      const served = serve(settings, 'api');
      try {
        const response = await fetch(`${await untilStarted(served)}/admin/api/v1${fileOf(order)}`, {
          headers: { authorization: `Bearer ${ADMIN_TOKEN}` },
        });
        return response.ok ? response.status : ((await response.json()) as { code: string }).code;
      } finally {
        served.child.kill('SIGKILL');
        await served.exited;
      }
    };
    expect(await downloadAndCrash()).to.equal(200);
    await former.restore();
    await untilConnected();
    expect(await downloadAndCrash()).to.equal('PAYMENTS_HELD');
  });
});
