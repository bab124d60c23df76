/** Feeds and callbacks, with the scheduler's jobs run one at a time (EVT-2, EVT-5, EVT-7, EVT-8). */
import { createSecretKey, randomBytes } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { expect } from 'chai';
import { forgetEvents } from '../../src/actions/events/jobs/forget-events.ts';
import { publishNewEvents } from '../../src/actions/events/jobs/publish-events.ts';
import { sendCallbacks } from '../../src/actions/events/jobs/send-callbacks.ts';
import { readFeed } from '../../src/actions/events/read-feed.ts';
import { readDeliveries } from '../../src/actions/monitoring/figures.ts';
import type { FeedEvent } from '../../src/domain/events/event.ts';
import type { Db } from '../../src/store/db.ts';
import { insertEvent } from '../../src/store/events/events.ts';
import { pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { type ControlPlane, listAudit, startControlPlane } from '../support/api/control-plane.ts';
import { Callbacks, Deliveries, PublishedEvents } from '../support/database/tables.ts';
import { makePartner } from '../support/rows/factory.ts';
import { until } from '../support/system/rooftally.ts';
import { openStages, type Stages } from '../support/worlds/stages.ts';
import { type CallbackReceiver, LOOPBACK, PATH_KEY, refusing, startCallbackReceiver } from './receiver.ts';

const secretKeys = [{ name: 'first', key: createSecretKey(randomBytes(32)) }];

describe('events: feeds and callbacks', () => {
  let stages: Stages;
  let store: Store;
  let plane: ControlPlane;
  const receivers: CallbackReceiver[] = [];
  const job = sendCallbacks(1, { secretKeys, networks: [LOOPBACK] });

  before(async () => {
    stages = await openStages();
    store = stages.store;
    store.secretKeys = secretKeys;
    plane = await startControlPlane({ engine: stages.engine, callbackNetworks: [LOOPBACK] });
  });
  afterEach(async () => {
    await store.change(sql`DELETE FROM ${Callbacks}`);
    await Promise.all(receivers.splice(0).map((receiver) => receiver.close()));
    await job.settled();
  });
  after(async () => {
    await plane.close();
    await stages.close();
  });

  const newFeed = async () => (await makePartner(store)).partnerOrgId;
  const write = (db: Db, feedId: string, billId: string) =>
    insertEvent(db, feedId, { type: 'bills.paid', data: { bills: 1, billIds: [billId] } });
  const billsOf = (events: readonly FeedEvent[]) =>
    events.flatMap(({ data }) => ('billIds' in data ? data.billIds : []));
  const deliveriesOf = async (id: string) =>
    (await plane.ask('GET', `/callback-deliveries?callbackId=${id}`)).body.items.toReversed();

  async function publish(feedId: string, ...billIds: string[]): Promise<void> {
    for (const billId of billIds) await store.transaction('cause', (tx) => write(tx, feedId, billId));
    await publishNewEvents(store);
  }

  async function send(): Promise<void> {
    await job.runOnce(stages.engine);
    await job.settled();
  }

  async function newReceiver(): Promise<CallbackReceiver> {
    receivers.push(await startCallbackReceiver());
    return receivers.at(-1)!;
  }

  async function newCallback(partnerOrgId: string) {
    const receiver = await newReceiver();
    const { body } = await plane.ask('POST', '/callbacks', { partnerOrgId, url: receiver.url });
    receiver.secret = body.secret;
    return { id: body.id, receiver };
  }

  it('HLD-1 HLD-6 events about payments wait until payments are resumed, and others pass', async () => {
    const feed = await newFeed();
    const { receiver } = await newCallback(feed);
    await plane.ask('POST', '/payment-hold', { reason: 'Snapshot' });
    await publish(feed, '1');
    await store.transaction('cause', (tx) =>
      insertEvent(tx, feed, { type: 'bills.rejected', data: { bills: 1, billIds: ['2'] } }),
    );
    await publish(feed);
    await send();
    const whileHeld = billsOf(receiver.received);
    await plane.ask('POST', '/payment-hold/end', { reason: 'Compared' });
    await send();
    expect([whileHeld, billsOf(receiver.received)]).to.deep.equal([['2'], ['2', '1']]);
  });

  it('EVT-1 EVT-2 an event that commits late comes after the cursor, and one that is rolled back never comes', async () => {
    const feed = await newFeed();
    const rolledBack = store.transaction('cause', async (tx) => {
      await write(tx, feed, '9');
      throw new Error('rolled back');
    });
    expect(await rolledBack.catch((error) => error.message)).to.equal('rolled back');
    const first = await store.transaction('slow cause', async (tx) => {
      await write(tx, feed, '1');
      await publish(feed, '2');
      return (await readFeed(store, feed, null, 10)).items;
    });
    expect(billsOf(first)).to.deep.equal(['2']);
    await Promise.all([publishNewEvents(store), publishNewEvents(store), publish(feed, '3')]);
    const { body } = await plane.ask('GET', `/events?partnerOrgId=${feed}&limit=1&cursor=${first[0]!.id}`);
    const rest = await readFeed(store, feed, body.nextCursor, 1);
    expect(billsOf([...body.items, ...rest.items])).to.deep.equal(['1', '3']);
    expect(rest.nextCursor).to.equal(null);
  });

  it('EVT-4 EVT-5 a receiver that does not answer delays no other, and each gets only its own feed', async () => {
    const [feed, otherFeed] = [await newFeed(), await newFeed()];
    const [slow, quick, other] = [
      await newCallback(feed),
      await newCallback(feed),
      await newCallback(otherFeed),
    ];
    const held: ServerResponse[] = [];
    slow.receiver.intercept = (response) => held.push(response) > 0;
    await publish(feed, '1', '2');
    await job.runOnce(stages.engine);
    await until('the slow request', 8_000, async () => held[0] ?? null);
    await publish(otherFeed, '3');
    await job.runOnce(stages.engine);
    const arrived = () => billsOf([...quick.receiver.received, ...other.receiver.received]);
    await until('the other deliveries', 8_000, async () => arrived().length === 3 || null);
    expect(arrived()).to.deep.equal(['1', '2', '3']);
    expect(held).to.have.length(1);
    expect((await deliveriesOf(slow.id))[0]).to.include({ state: 'PENDING', attempts: 1, lastAnswer: null });
  });

  it('EVT-5 a refused event lets later ones pass, is given up after three days, and can be replayed', async () => {
    const feed = await newFeed();
    const { id, receiver } = await newCallback(feed);
    receiver.intercept = (response, event) => billsOf([event])[0] === '1' && refusing(500)(response);
    await publish(feed, '1', '2');
    await send();
    await send();
    const [refused, delivered] = await deliveriesOf(id);
    expect(refused).to.include({ state: 'PENDING', lastAnswer: 'HTTP 500' });
    expect(Date.parse(refused!.nextTime!) - Date.parse(refused!.lastAttemptTime!)).to.be.at.least(5_000);
    expect(delivered).to.include({ state: 'DELIVERED', attempts: 1, lastAnswer: 'HTTP 204', nextTime: null });

    for (const [hours, state, waiting] of [
      [71, 'PENDING', 1],
      [72, 'FAILED', 0],
    ] as const) {
      await store.change(
        sql`UPDATE ${Deliveries} SET ${Deliveries.startTime} = NOW(3) - INTERVAL ${hours} HOUR,
              ${Deliveries.nextTime} = NOW(3) WHERE ${Deliveries.id} = ${refused!.id}`,
      );
      await send();
      expect((await deliveriesOf(id))[0]!.state).to.equal(state);
      expect(stages.observed.of('callbackSent').at(-1)).to.deep.equal([id, state]);
      const [figures] = (await readDeliveries(store)).deliveries;
      expect(figures).to.include({ callback: id, waiting });
      expect(Math.floor(figures!.oldestS / 3_600)).to.equal(waiting * hours);
    }
    expect((await plane.ask('GET', '/callbacks')).body.items[0]).to.include({ pending: 0, failed: 1 });
    const failed = await plane.ask('GET', '/callback-deliveries?state=FAILED');
    expect(failed.body.items.map((one) => one.id)).to.deep.equal([refused!.id]);

    const moved = await newReceiver();
    moved.secret = receiver.secret;
    await plane.ask('PUT', `/callbacks/${id}`, { url: moved.url });
    expect((await plane.ask('POST', `/callbacks/${id}/replay`)).body).to.deep.equal({ deliveries: 1 });
    await send();
    await plane.ask('POST', `/callback-deliveries/${delivered!.id}/replay`);
    await send();
    expect(moved.received).to.deep.equal((await readFeed(store, feed, null, 10)).items);

    await publish(feed, '3');
    await plane.ask('DELETE', `/callbacks/${id}`);
    await send();
    expect(moved.received).to.have.length(2);
    expect((await plane.ask('POST', `/callback-deliveries/${delivered!.id}/replay`)).status).to.equal(404);
  });

  it('ENG-26 EVT-5 a wake of the scheduler sends no request to a receiver that has failed', async () => {
    const feed = await newFeed();
    const [down, up] = [await newCallback(feed), await newCallback(feed)];
    const wake = async () => {
      await job.runOnWake!(stages.engine);
      await job.settled();
    };
    const attempts = async () => (await deliveriesOf(down.id)).map((one) => one.attempts);
    down.receiver.intercept = refusing(500);
    for (const billId of ['1', '2']) {
      await publish(feed, billId);
      await wake();
    }
    expect([await attempts(), billsOf(up.receiver.received)]).to.deep.equal([
      [1, 0],
      ['1', '2'],
    ]);
    await send();
    expect(await attempts()).to.deep.equal([1, 1]);
  });

  it('EVT-5 Retry-After postpones all waiting events of this receiver, until an admin replays them', async () => {
    const feed = await newFeed();
    const [busy, other] = [await newCallback(feed), await newCallback(feed)];
    busy.receiver.intercept = refusing(429, { 'retry-after': '1800' });
    await publish(feed, '1', '2');
    await send();
    await send();
    const waiting = await deliveriesOf(busy.id);
    expect(waiting.map(({ attempts }) => attempts)).to.deep.equal([1, 0]);
    for (const { nextTime } of waiting)
      expect(Date.parse(nextTime!) - Date.parse(waiting[0]!.lastAttemptTime!)).to.be.at.least(1_800_000);
    expect(other.receiver.received).to.have.length(2);

    busy.receiver.intercept = null;
    await plane.ask('POST', `/callbacks/${busy.id}/replay`);
    await send();
    expect(billsOf(busy.receiver.received)).to.deep.equal(['1', '2']);
  });

  it('EVT-5 EVT-7 a test shows the status; no list, audit entry or row shows the secret or the path', async () => {
    const feed = await newFeed();
    const { id, receiver } = await newCallback(feed);
    const test = async () => (await plane.ask('POST', `/callbacks/${id}/test`)).body;
    expect(await test()).to.deep.equal({ isDelivered: true, answer: 'HTTP 204' });
    expect(receiver.received).to.have.nested.property('[0].type', 'test');
    receiver.intercept = refusing(403);
    expect(await test()).to.deep.equal({ isDelivered: false, answer: 'HTTP 403' });
    await publish(feed, '1');
    await send();
    const shown = JSON.stringify([
      (await plane.ask('GET', '/callbacks')).body,
      await deliveriesOf(id),
      await listAudit(store),
      await store.many(sql`SELECT ${pick(Callbacks, 'origin', 'target')} FROM ${Callbacks}`),
    ]);
    expect(shown).to.include(`127.0.0.1:${receiver.port}`).and.to.include('CALLBACK_CREATE');
    for (const hidden of [receiver.secret, PATH_KEY, 'a text of the receiver'])
      expect(shown).to.not.include(hidden);
  });

  it('EVT-6 a callback with a wrong address or partner is refused', async () => {
    const { url } = await newReceiver();
    const strict = await startControlPlane({ engine: stages.engine });
    const refusal = await strict.ask('POST', '/callbacks', { partnerOrgId: null, url }).finally(strict.close);
    expect(refusal.body.code).to.equal('ADDRESS_NOT_ALLOWED');
    for (const wrong of [
      '',
      'hooks',
      url.replace('http', 'ftp'),
      url.replace('//', '//user:word@'),
      `${url}#a`,
    ])
      expect(
        (await plane.ask('POST', '/callbacks', { partnerOrgId: null, url: wrong })).status,
        wrong,
      ).to.equal(400);
    expect((await plane.ask('POST', '/callbacks', { partnerOrgId: '987654321', url })).status).to.equal(404);
    expect((await plane.ask('GET', '/callbacks')).body.items).to.deep.equal([]);
  });

  it('EVT-8 old events are removed with their deliveries, and only a reader that has missed one is refused', async () => {
    const [feed, otherFeed] = [await newFeed(), await newFeed()];
    await newCallback(feed);
    await publish(feed, '1', '2');
    await publish(otherFeed, '3');
    await publish(feed, '4');
    const [first, second, kept] = (await readFeed(store, feed, null, 10)).items;
    await store.change(
      sql`UPDATE ${PublishedEvents} SET ${PublishedEvents.publishTime} =
            NOW(3) - INTERVAL IF(${PublishedEvents.id} < ${kept!.id}, 31, 29) DAY`,
    );
    const read = (cursor = '') => plane.ask('GET', `/events?partnerOrgId=${feed}&cursor=${cursor}`);
    await plane.ask('POST', '/retention/pause', {});
    await forgetEvents().runOnce(stages.engine);
    expect((await read()).body.items).to.have.length(3);
    await plane.ask('POST', '/retention/resume', {});
    await forgetEvents().runOnce(stages.engine);
    expect((await read()).body.items).to.deep.equal([kept]);
    expect((await read(second!.id)).body.items).to.deep.equal([kept]);
    expect(await read(first!.id)).to.nested.include({ status: 410, 'body.code': 'CURSOR_EXPIRED' });
    const left = await store.many(sql`SELECT ${pick(Deliveries, 'publishedEventId')} FROM ${Deliveries}`);
    expect(left).to.deep.equal([{ publishedEventId: kept!.id }]);
  });
});
