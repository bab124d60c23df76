/** Most of these tests have no scheduler, so that a request meets a gap that no job has noticed yet. */
import { randomBytes } from 'node:crypto';
import { expect } from 'chai';
import { Redis } from 'ioredis';
import { readUnmatchedResults } from '../../../src/actions/monitoring/figures.ts';
import { noticeRestore } from '../../../src/actions/payments/jobs/notice-restore.ts';
import { RECENT_DOWNLOAD_DAYS } from '../../../src/domain/payments/hold/data-gap.ts';
import { sharedNote } from '../../../src/engine/leases/shared-note.ts';
import type { Stack } from '../../../src/stack/embedded-stack.ts';
import { OperationAudit } from '../../../src/store/entities/engine.ts';
import { DataGap } from '../../../src/store/entities/installation.ts';
import { noticeRestoreAtStart, storeNoticedLoss } from '../../../src/store/installation/payment-holds.ts';
import { alias, sql } from '../../../src/store/statement.ts';
import { newFailover, type SeenGap } from '../../../src/store/transaction.ts';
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

const newNote = () => sharedNote<SeenGap>({ redis, prefix: randomBytes(6).toString('hex') }, 'gap');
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
    const job = noticeRestore(async (_tx, missingSince) => void messages.push(missingSince), newNote());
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

  for (const witness of ['this process', 'another scheduler'])
    it(`HLD-9 a return to the former primary, which lacks the gap that ${witness} has seen, asks once`, async () => {
      const { store, engine } = t.world;
      const order = await listOrder();
      const note = newNote();
      const job = noticeRestore(null, note);
      await pretendFailover(store);
      const { missingSince } = (await gap())!;
      await say(false);
      await job.runOnce(engine);
      expect((await note.read())!.missingSince).to.equal(missingSince);

      // The former primary has a recent heartbeat of its own, and knows no gap.
      await store.change(sql`DELETE FROM ${alias(DataGap)}`);
      const seen = { server: 'promoted', missingSince };
      store.failover.memory.gap = witness === 'this process' ? seen : null;
      events.length = 0;
      if (witness === 'another scheduler') {
        await note.write(seen);
        await job.runOnce(engine);
      }
      expect((await order.download()).code).to.equal(UNANSWERED);
      expect((await gap())!.missingSince).to.equal(missingSince);
      expect(events[0]).to.include({ event: 'database server changed', formerServer: 'promoted' });
      expect(await say(false)).to.equal(200);

      store.failover.memory.gap = seen;
      await job.runOnce(engine);
      expect((await order.download()).code).to.equal(200);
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
      DATABASE_URL: t.world.stages.testStore.databaseUrl,
      REDIS_URL: getStack().redisUrl,
      ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
      ROOFTALLY_PORT: '0',
      ROOFTALLY_DRAIN_MS: '0',
      ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
      ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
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

  it('HLD-9 HLD-10 a replica that lacks the last seconds gives no second bank file, and its promotion is logged', async () => {
    const order = await approveOrder(10);
    await storeNoticedLoss(t.world.store);
    const copy = await copyDataFolder(stack);
    await untilConnected();
    await order.makeList();
    expect(transfersOf((await order.download()).bytes), 'a restart asks nothing').to.have.length(10);

    await copy.restoreAsReplica();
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
    await untilConnected();
    await noticeRestoreAtStart(t.world.store);
    expect((await order.download()).code).to.equal(UNANSWERED);
    expect((await gap())!.lastDownload).to.equal(null);
    await say(true);
    expect((await order.download()).code).to.equal('PAYMENTS_HELD');
  });
});
