/**
 * Messages are stored in the same transaction as their event, sent outside of any transaction, and never lost
 * (MSG-1).
 *
 * Each test starts without messages, and with two local HTTP receivers, `finance` and `operations`. A receiver accepts
 * messages unless it has a `customHandler`. Chat services refuse with HTTP 200 and an error code in the body.
 *
 * - A row of `Messages` is one piece of news for one webhook. The rows that are sent as one message are a batch.
 * - A turn is one attempt to send a batch. `WebhookTurns` has each webhook's attempts and the time of the next one.
 * - A batch that was refused three times is set aside if other messages wait. It is due again at `againTime`: after 10
 *   minutes, doubled each time up to an hour. The column `refusals` counts how often it was set aside.
 */

import { mock } from 'node:test';
import { expect } from 'chai';
import { readConfig } from '../../config/config.ts';
import { rules as allRules } from '../../src/actions/inspection/all.ts';
import { inspect } from '../../src/actions/inspection/inspect.ts';
import type { InvariantRule } from '../../src/actions/inspection/rule.ts';
import { announceFindings, announcePush } from '../../src/actions/messages/announce.ts';
import { forgetMessages } from '../../src/actions/messages/jobs/forget-messages.ts';
import { sendMessages } from '../../src/actions/messages/jobs/send-messages.ts';
import { readMessages } from '../../src/actions/monitoring/figures.ts';
import { numberCompletions } from '../../src/actions/pushes/jobs/number-completions.ts';
import type { RuleResult } from '../../src/domain/inspection/inspection.ts';
import { Place } from '../../src/domain/pushes/place.ts';
import type { BackgroundJob } from '../../src/engine/scheduler/scheduler.ts';
import { buildJobs } from '../../src/process/scheduler.ts';
import { ReportedFinding } from '../../src/store/entities/message.ts';
import { findLatestInspection } from '../../src/store/inspection/inspections.ts';
import {
  finishBatch,
  hasOtherMessages,
  insertMessages,
  listWaitingMessages,
  type Turn,
  takeTurn,
} from '../../src/store/messages/messages.ts';
import { rememberReportedFindings } from '../../src/store/messages/reported-findings.ts';
import { AS, alias, pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import { Messages, OpenPushes, Places, Pushes, WebhookTurns } from '../support/database/tables.ts';
import { withProcessClock } from '../support/engine/clock.ts';
import { eventually, makeEngine, type TestEngine } from '../support/engine/engine.ts';
import {
  type Columns,
  changeRow,
  insertNumberedRow,
  insertRow,
  insertRows,
  makePartner,
} from '../support/rows/factory.ts';
import { answering, type Receiver, startReceiver } from '../support/servers/receivers.ts';

const WORDING = { language: 'en', publicUrl: 'https://rooftally.example.com' } as const;

const ANY_TEXT = { en: 'said', zh: '说明' };

describe('messages: sending', () => {
  let testStore: TestStore;
  let store: Store;
  let testEngine: TestEngine;
  let finance: Receiver;
  let operations: Receiver;

  before(async () => {
    testStore = await openTestStore();
    store = testStore.store;
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    for (const table of ['webhook_message', 'webhook_turn', 'told_finding', 'open_push'])
      await store.change(plain(`DELETE FROM ${table}`));
    testEngine = makeEngine(store);
    finance = await startReceiver('dingtalk', 'finance');
    operations = await startReceiver('feishu', 'operations');
  });
  afterEach(() => Promise.all([finance.close(), operations.close()]));

  const webhooks = () => [finance.webhook, operations.webhook];
  const jobOf = (receivers = webhooks()): BackgroundJob =>
    sendMessages({ webhooks: receivers, wording: WORDING, intervalMs: 60_000 });
  /** Makes one attempt for each webhook that is due, and waits for the results. */
  async function send(job = jobOf()): Promise<void> {
    await job.runOnce(testEngine.engine);
    await job.settled();
  }
  /** After each attempt, a webhook gets nothing for some time. This ends that time for all webhooks. */
  const endWebhookPauses = () =>
    store.change(sql`UPDATE ${WebhookTurns} SET ${WebhookTurns.nextTime} = NOW(3)`);
  /** Pairs of a webhook and the number of its unsent rows. */
  const waiting = async () =>
    (await listWaitingMessages(store)).map(({ webhook, waiting: n }) => [webhook, Number(n)]);

  /** A push whose rows are in these places, as the stages leave it. Each row has a rent of 100.00. */
  async function makeEndedPush(places: readonly number[]): Promise<string> {
    const { partnerOrgId } = await makePartner(store, { name: 'Qinggeng' });
    const pushId = await insertNumberedRow(store, Pushes, {
      partner_org_id: partnerOrgId,
      idempotency_key: 'key',
      trace_id: 't',
      code: 'ACCEPTED',
      expires_at: '2099-01-01',
    });
    await insertRows(
      store,
      Places,
      places.map((place, at) => ({ push_id: pushId, row_no: at + 1, place, rent: '100.00' })),
    );
    await reopen(pushId);
    return pushId;
  }
  const reopen = (pushId: string) =>
    store.change(sql`INSERT INTO ${OpenPushes} (${OpenPushes.pushId}) VALUES (${pushId})`);
  /** Runs the job that records the end of open pushes, and stores the messages about them. */
  const completePushes = () =>
    numberCompletions({
      everyMs: 1_000,
      onCompleted: () => undefined,
      announce: (tx, push) => announcePush(tx, webhooks(), push),
    }).runOnce(testEngine.engine);
  const [CURRENT, DIFF_FAILED] = [Place.CURRENT, Place.DIFF_FAILED];

  /** Stores a waiting message for each push id, with two exceptions each. The pushes themselves do not exist. */
  const insertNews = (receiver: Receiver, ...pushIds: string[]) =>
    insertMessages(
      store,
      pushIds.map((pushId) => ({
        webhook: receiver.webhook.name,
        kind: 'PUSH',
        news: { kind: 'PUSH', pushId, partnerName: 'P', bills: 9, exceptions: 2, amount: '5.00' },
      })),
    );

  it('MSG-1 a push that ends with exceptions is reported once to each webhook, and one without is not', async () => {
    const pushId = await makeEndedPush([CURRENT, DIFF_FAILED, DIFF_FAILED]);
    await makeEndedPush([CURRENT]);
    await completePushes();
    await completePushes();
    await send();
    await endWebhookPauses();
    await send();
    const text = `Push ${pushId} of Qinggeng has ended: 2 of 3 bills have exceptions, 200.00 yuan of rent.`;
    for (const { received } of [finance, operations]) {
      expect(received).to.have.length(1);
      expect(received[0]!.text).to.include(text).and.to.include(`/console/pushes/${pushId}`);
    }
    expect(await waiting()).to.deep.equal([]);
  });

  it('MSG-1 after a retry, a push is reported again only if it has more exceptions than before', async () => {
    const pushId = await makeEndedPush([DIFF_FAILED, DIFF_FAILED, CURRENT]);
    await completePushes();
    expect(await waiting()).to.deep.equal([
      ['finance', 1],
      ['operations', 1],
    ]);
    const moveRow = (rowNo: number, to: number) =>
      store.change(
        sql`UPDATE ${Places} SET ${Places.place} = ${to}
             WHERE ${Places.pushId} = ${pushId} AND ${Places.rowNo} = ${rowNo}`,
      );
    // The exceptions go from 2 to 1 and back to 2, which is no more than was reported. Only the third is news.
    await moveRow(1, CURRENT);
    await reopen(pushId);
    await completePushes();
    await moveRow(1, DIFF_FAILED);
    await reopen(pushId);
    await completePushes();
    expect(await waiting()).to.deep.equal([
      ['finance', 1],
      ['operations', 1],
    ]);
    await moveRow(3, DIFF_FAILED);
    await reopen(pushId);
    await completePushes();
    expect(await waiting()).to.deep.equal([
      ['finance', 2],
      ['operations', 2],
    ]);
    await send();
    expect(finance.received[0]!.text, 'only the latest figures').to.include('3 of 3 bills');
  });

  it('MSG-1 a transaction that is rolled back leaves no message', async () => {
    const pushId = await makeEndedPush([DIFF_FAILED]);
    const job = numberCompletions({
      everyMs: 1_000,
      onCompleted: () => undefined,
      announce: async (tx, push) => {
        await announcePush(tx, webhooks(), push);
        throw new Error('killed');
      },
    });
    await job.runOnce(testEngine.engine).catch(() => undefined);
    expect(await waiting()).to.deep.equal([]);
    await completePushes();
    await send();
    expect(finance.received[0]!.text).to.include(`Push ${pushId}`);
  });

  it('MSG-1 INV-1 MSG-3 a finding is reported when it is new, and a check that cannot run counts as one', async () => {
    /** A rule that finds these ids. With the id `breaks`, it throws. */
    const rule = (code: string, ...ids: string[]): InvariantRule => ({
      code,
      targetType: 'THING',
      shortName: ANY_TEXT,
      title: ANY_TEXT,
      looksFor: ANY_TEXT,
      why: ANY_TEXT,
      whatToDo: ANY_TEXT,
      inConsole: { problem: ANY_TEXT, advice: ANY_TEXT },
      find: async () => {
        if (ids[0] === 'breaks') throw new Error('broken');
        return { count: ids.length, rows: ids.map((targetId) => ({ targetId, total: ids.length })) };
      },
    });
    const runInspection = (...rules: InvariantRule[]) =>
      inspect(store, rules, {
        trigger: 'SCHEDULE',
        announce: (tx, results: readonly RuleResult[]) => announceFindings(tx, [finance.webhook], results),
      });
    /** Returns the lines of each newly received message, without its heading and its link. */
    const sendAndReadLines = async () => {
      const before = finance.received.length;
      await endWebhookPauses();
      await send();
      return finance.received.slice(before).map(({ text }) => text.split('\n\n').slice(1, -1));
    };
    await runInspection(rule('OVERPAID', 'a', 'b'), rule('TASK_STUCK'));
    expect(await sendAndReadLines()).to.deep.equal([['Overpaid bills: 2 (2 new)']]);
    await runInspection(rule('OVERPAID', 'a', 'b'), rule('TASK_STUCK'));
    expect(await sendAndReadLines(), 'known').to.deep.equal([]);
    await runInspection(rule('OVERPAID', 'b', 'c'), rule('TASK_STUCK', 'breaks'));
    expect(await sendAndReadLines()).to.deep.equal([
      ['Overpaid bills: 2 (1 new)', 'Stuck tasks: this check failed'],
    ]);
    await runInspection(rule('OVERPAID', 'a'), rule('TASK_STUCK', 'breaks'));
    expect(await sendAndReadLines(), 'a finding that was gone only briefly').to.deep.equal([]);
  });

  it('MSG-1 INV-1 the scheduler’s inspection reports its findings, and after a full one checks only changes', async () => {
    const config = readConfig({
      DATABASE_URL: testStore.databaseUrl,
      REDIS_URL: 'redis://a',
      ROOFTALLY_WEBHOOKS: 'finance=json:https://example.com/hook',
    });
    const jobs = buildJobs(config, { store, monitoring: { jobs: [] } } as never, {} as never);
    const job = jobs.find(({ name }) => name === 'inspect')!;
    // The full inspection. After it, all real rules are made to fail, so that there is something to report.
    await inspect(store, [], { trigger: 'HAND' });
    for (const rule of allRules) mock.method(rule, 'find', () => Promise.reject(new Error('broken')));
    await job
      .runOnce(testEngine.engine)
      .then(job.settled)
      .finally(() => mock.reset());
    expect(await waiting()).to.deep.equal([['finance', 1]]);
    expect(await findLatestInspection(store)).to.include({ trigger: 'SCHEDULE', scope: 'CHANGES' });
  });

  it('MSG-1 MSG-2 events within the interval are combined into one message', async () => {
    await insertNews(finance, '1');
    await send();
    await insertNews(finance, '2', '3', '4');
    await send();
    expect(finance.received, 'too early').to.have.length(1);
    await endWebhookPauses();
    await send();
    expect(finance.received).to.have.length(2);
    expect(finance.received[1]!.text).to.include('3 pushes have exceptions').and.to.include('6 bills');
  });

  it('MSG-2 a receiver gets nothing for a minute, whether it has accepted or refused a message', async () => {
    operations.customHandler = answering(200, { code: 19024, msg: 'Key Words Not Found' });
    for (const receiver of [finance, operations]) await insertNews(receiver, '1');
    await send();
    const turns = await store.many(
      sql`SELECT TIMESTAMPDIFF(SECOND, NOW(3), ${WebhookTurns.nextTime}) ${AS.text('inS')} FROM ${WebhookTurns}`,
    );
    expect(turns).to.have.length(2);
    for (const { inS } of turns) expect(Number(inS)).to.be.within(45, 60);
    expect(await waiting()).to.deep.equal([['operations', 1]]);
  });

  it('MSG-1 other messages go first after the third refusal, and findings are not lost among pushes', async () => {
    await insertNews(finance, '11');
    const news = { kind: 'FINDINGS', rules: [{ code: 'OVERPAID', found: 1, fresh: 1, broken: false }] };
    await insertMessages(store, [{ webhook: 'finance', kind: 'FINDINGS', news }]);
    finance.customHandler = answering(200, { errcode: 310000, errmsg: 'keywords not in content' });
    const setAside: number[] = [];
    for (let attempt = 0; attempt < 3; attempt++) {
      await send();
      await endWebhookPauses();
      setAside.push(
        (
          await store.many(
            sql`SELECT 1 FROM ${Messages} WHERE ${Messages.againTime} > NOW(3) + INTERVAL 9 MINUTE`,
          )
        ).length,
      );
    }
    expect(setAside).to.deep.equal([0, 0, 1]);
    finance.customHandler = null;
    await send();
    expect(finance.received[0]!.text).to.include('Overpaid bills');
  });

  it('MSG-1 a finding is new for another rule, and after it was gone for a day', async () => {
    const reported = alias(ReportedFinding);
    /** Lets the hours pass since the finding was last seen, and finds it again. Returns 1 if it counts as new. */
    const countNewAfterHours = async (hours: number, rule = 'OVERPAID') => {
      await store.change(
        sql`UPDATE ${reported} SET ${reported.lastFoundTime} = ${reported.lastFoundTime} - INTERVAL ${hours} HOUR`,
      );
      // An inspection without results. It only forgets the findings that were not seen for a day.
      await announceFindings(store, [], []);
      return rememberReportedFindings(store, rule, ['a']);
    };
    expect([
      await countNewAfterHours(0),
      await countNewAfterHours(23),
      await countNewAfterHours(23),
      await countNewAfterHours(25),
      await countNewAfterHours(0, 'TASK_STUCK'),
    ]).to.deep.equal([1, 0, 0, 1, 1]);
  });

  it('RET-1 MON-1 sent messages are removed after 30 days; waiting ones are kept, and counted with their age', async () => {
    const daysAgo = (days: number) => new Date(Date.now() - days * 86_400_000);
    const message = { webhook: 'finance', kind: 'PUSH', news: '{}', create_time: daysAgo(50) };
    await insertRows(store, Messages, [
      { ...message, sent_time: daysAgo(30.1) },
      { ...message, sent_time: daysAgo(29.9) },
      { ...message, create_time: daysAgo(40) },
      { ...message, create_time: daysAgo(1) },
    ]);
    const forget = async () => {
      await forgetMessages().runOnce(testEngine.engine);
      return store.many(sql`SELECT 1 FROM ${Messages}`);
    };
    // Nothing is removed while the process and the database disagree about the time, here by six minutes.
    expect(await withProcessClock(-6 * 60_000, forget), 'while the clocks differ').to.have.length(4);
    expect(await forget()).to.have.length(3);
    const [none, some] = (await readMessages(store, ['operations', 'finance'])).messages;
    expect(none).to.deep.equal({ webhook: 'operations', waiting: 0, oldestS: 0 });
    expect(some!.waiting).to.equal(2);
    expect(some!.oldestS).to.be.closeTo(40 * 86_400, 60);
  });

  it('MSG-1 a message that the receiver always refuses does not delay later ones, and is sent again', async () => {
    finance.customHandler = answering(200, { errcode: 310000, errmsg: 'keywords not in content' });
    await insertNews(finance, '11');
    for (let attempt = 0; attempt < 3; attempt++) {
      await send();
      await endWebhookPauses();
    }
    await insertNews(finance, '12');
    // Push 11 is refused a fourth time. Now another message waits, so it is set aside.
    await send();
    finance.customHandler = null;
    await endWebhookPauses();
    await send();
    expect(finance.received.at(-1)!.text).to.include('Push 12 ');
    expect(await waiting()).to.deep.equal([['finance', 1]]);
    await endWebhookPauses();
    await send();
    // Four refusals of push 11 and the delivery of push 12.
    expect(finance.requestCount, 'not before its time').to.equal(5);
    await store.change(
      sql`UPDATE ${Messages} SET ${Messages.againTime} = NOW(3) WHERE ${Messages.sentTime} IS NULL`,
    );
    await send();
    expect(finance.received.at(-1)!.text).to.include('Push 11 ');
    expect(await waiting()).to.deep.equal([]);
  });

  it('MSG-1 a refused message lets others go first, including those that were refused before', async () => {
    finance.customHandler = answering(200, { errcode: 310000, errmsg: 'keywords not in content' });
    const refuse = async (times: number) => {
      for (let attempt = 0; attempt < times; attempt++) {
        await send();
        await endWebhookPauses();
      }
    };
    await insertNews(finance, '11');
    // Push 11 is not set aside yet, because nothing else waits.
    await refuse(3);
    await insertNews(finance, '12');
    // The first refusal sets push 11 aside. The other three set push 12 aside, because push 11 still waits.
    await refuse(4);
    await store.change(
      sql`UPDATE ${Messages} SET ${Messages.againTime} = NOW(3) WHERE ${Messages.againTime} IS NOT NULL`,
    );
    finance.customHandler = null;
    await send();
    // Both are due at the same time, so the older one goes first.
    expect(finance.received[0]!.text).to.include('Push 11 ');
  });

  it('MSG-1 a receiver that does not answer delays neither others nor the scheduler; its message is sent again with a note', async function () {
    this.timeout(60_000);
    let answerLate: (() => void) | undefined;
    finance.customHandler = (_request, response) => {
      answerLate = () => response.end(JSON.stringify({ errcode: 0, errmsg: 'ok' }));
    };
    await insertNews(finance, '1');
    await insertNews(operations, '1');
    const job = jobOf();
    await job.runOnce(testEngine.engine);
    await eventually('the other receiver to have its message', async () => operations.received.length === 1);
    await eventually('the request to reach the hanging receiver', () => answerLate !== undefined);
    await job.runOnce(testEngine.engine);
    expect([finance.requestCount, finance.received.length], 'asked once, still hanging').to.deep.equal([
      1, 0,
    ]);
    // Waits until the request has timed out.
    await job.settled();
    answerLate!();
    expect(testEngine.observed.of('messageSent')).to.deep.include(['finance', 'unclear']);
    finance.customHandler = null;
    await insertNews(finance, '2');
    await endWebhookPauses();
    await send(job);
    expect(finance.received[0]!.text)
      .to.include('Push 1 of')
      .and.to.include('may have been sent before')
      .and.to.not.include('Push 2');
    await endWebhookPauses();
    await send(job);
    expect(finance.received[1]!.text).to.include('Push 2 of').and.to.not.include('before');
  });

  it('MSG-1 a refused message is sent until it is accepted, and is not marked as repeated', async () => {
    await insertNews(finance, '1');
    finance.customHandler = answering(200, { errcode: 310000, errmsg: 'keywords not in content' });
    for (let attempt = 1; attempt <= 20; attempt++) {
      await send();
      await endWebhookPauses();
    }
    expect(finance.requestCount).to.equal(20);
    const turn = await store.one<{
      attempts: number;
      answer: string;
    }>(sql`SELECT ${pick(WebhookTurns, 'attempts')}, ${WebhookTurns.lastAnswer.as('answer')} FROM ${WebhookTurns}
         WHERE ${WebhookTurns.webhook} = 'finance'`);
    expect(turn).to.deep.equal({
      attempts: 20,
      answer: 'HTTP 200, errcode 310000: keywords not in content',
    });
    finance.customHandler = null;
    await send();
    expect(finance.received[0]!.text).to.not.include('may have been sent before');
    expect(await waiting()).to.deep.equal([]);
  });

  it('MSG-1 MSG-2 if a receiver reports too many messages, it gets none for the time in its documentation', async () => {
    await insertNews(finance, '1');
    finance.customHandler = answering(200, {
      errcode: 130101,
      errmsg: 'send too fast, exceed 20 times per minute',
    });
    await send();
    const { inS } = await store.one(
      sql`SELECT TIMESTAMPDIFF(SECOND, NOW(3), ${WebhookTurns.nextTime}) ${AS.text('inS')} FROM ${WebhookTurns}
           WHERE ${WebhookTurns.webhook} = 'finance'`,
    );
    // DingTalk blocks a sender for ten minutes.
    expect(Number(inS)).to.be.within(500, 600);
  });

  it('MSG-1 two schedulers at the same time send a message once', async () => {
    await insertNews(finance, '1', '2');
    const other = await testStore.openAnother();
    // Two first statements at once would make two pools, of which one is never closed.
    await other.many(sql`SELECT 1`);
    const [one, two] = [jobOf(), jobOf()];
    await Promise.all([one.runOnce(testEngine.engine), two.runOnce({ ...testEngine.engine, store: other })]);
    await Promise.all([one.settled(), two.settled()]);
    expect(finance.requestCount).to.equal(1);
  });

  it('MSG-1 if another scheduler has taken over during sending, the first one writes nothing', async () => {
    await insertNews(finance, '1');
    let release: (() => void) | undefined;
    finance.customHandler = (_request, response) => {
      release = () => response.end(JSON.stringify({ errcode: 0, errmsg: 'ok' }));
    };
    const [slow, next] = [jobOf([finance.webhook]), jobOf([finance.webhook])];
    await slow.runOnce(testEngine.engine);
    await eventually('the first to send', async () => release !== undefined);
    // This also ends the lease of the first scheduler.
    await endWebhookPauses();
    finance.customHandler = answering(200, { errcode: 310000, errmsg: 'sign not match' });
    await send(next);
    release!();
    await slow.settled();
    expect(testEngine.observed.of('warn').map(([where]) => where)).to.include(
      'scheduler: messages to finance',
    );
    expect(await waiting(), 'the late success is not recorded').to.deep.equal([['finance', 1]]);
  });

  it('MSG-1 a delivered message is not sent again, even if recording the delivery failed', async () => {
    await insertNews(finance, '1');
    const job = jobOf([finance.webhook]);
    // A store whose transactions fail once the message has arrived.
    const broken: Store = Object.create(store, {
      transaction: {
        value: async (name: string, work: Parameters<Store['transaction']>[1]) => {
          if (finance.received.length > 0) throw new Error('the database is away');
          return store.transaction(name, work);
        },
      },
    });
    await job.runOnce({ ...testEngine.engine, store: broken });
    await job.settled();
    expect(await waiting()).to.deep.equal([['finance', 1]]);
    await endWebhookPauses();
    await send(job);
    expect([finance.requestCount, await waiting()]).to.deep.equal([1, []]);
  });

  it('MSG-1 ENG-19 a pause that was stored while the clock was ahead ends early', async () => {
    await insertNews(finance, '1');
    await store.change(
      sql`INSERT INTO ${WebhookTurns} (${WebhookTurns.webhook}, ${WebhookTurns.nextTime})
       VALUES ('finance', NOW(3) + INTERVAL 90 DAY)`,
    );
    await send();
    expect(finance.received).to.have.length(1);
  });

  it('MSG-1 ENG-19 a message that was postponed while the clock was ahead is sent again', async () => {
    await insertNews(finance, '1');
    await store.change(
      sql`UPDATE ${Messages} SET ${Messages.batchNo} = 1, ${Messages.againTime} = NOW(3) + INTERVAL 90 DAY`,
    );
    await send();
    expect(finance.received).to.have.length(1);
  });

  describe('batches', () => {
    /** Begins an attempt with a lease of 30 seconds, and returns its batch, or null if none is due. Nothing is sent. */
    const take = (webhook = 'finance') => store.transaction('test', (tx) => takeTurn(tx, webhook, 30_000));
    /** Records the batch as delivered, without a pause before the next one. */
    const finish = (turn: Turn) => store.transaction('test', (tx) => finishBatch(tx, turn, 0));
    /** Stores a row whose news is only a number, by which the test recognises it. */
    const insert = (news: number, columns: Columns<typeof Messages> = {}) =>
      insertRow(store, Messages, { webhook: 'finance', kind: 'PUSH', news: String(news), ...columns });
    const readTurn = () =>
      store.one(
        sql`SELECT ${pick(WebhookTurns, 'attempts')},
                   TIMESTAMPDIFF(SECOND, NOW(3), ${WebhookTurns.nextTime}) ${AS.text('inS')} FROM ${WebhookTurns}`,
      );

    it('MSG-1 MSG-2 due batches go first, then new messages by kind; sent ones and those of other webhooks stay out', async () => {
      // 1 and 2 belong to the other webhook: a new message, and a due batch with the same batch number as 5.
      await insert(1, { webhook: 'operations', kind: 'FINDINGS' });
      await insert(2, { webhook: 'operations', batch_no: 3, again_time: '2020-01-01' });
      // 3 was sent already.
      await insert(3, { batch_no: 1, again_time: '2020-01-01', sent_time: '2020-01-02' });
      // 4 to 6 were set aside: 5 has been due for longer than 4, and 6 is not due yet.
      await insert(4, { batch_no: 2, again_time: '2020-01-03' });
      await insert(5, { batch_no: 3, again_time: '2020-01-02' });
      await insert(6, { batch_no: 4, again_time: new Date(Date.now() + 59 * 60_000) });
      // 7 to 9 are new: two about pushes, and one of another kind.
      await insert(7);
      await insert(8);
      await insert(9, { kind: 'FINDINGS' });
      for (const news of [[5], [4], [7, 8], [9]]) {
        const batch = (await take())!;
        expect(batch.news).to.deep.equal(news);
        await finish(batch);
      }
      expect(await take()).to.equal(null);
      // The other webhook still has both of its messages: first 2, then 1.
      await finish((await take('operations'))!);
      expect((await take('operations'))!.news).to.deep.equal([1]);
    });

    it('MSG-1 only unsent messages of the same webhook in another batch count as waiting behind a batch', async () => {
      const hasOthers = () => hasOtherMessages(store, { webhook: 'finance', batchNo: '2' });
      await insert(1, { batch_no: 1, sent_time: '2020-01-01' });
      await insert(2, { batch_no: 2 });
      await insert(3, { webhook: 'operations', batch_no: 3 });
      expect(await hasOthers()).to.equal(false);
      await insert(4, { batch_no: 3 });
      expect(await hasOthers()).to.equal(true);
    });

    it('MSG-1 an attempt without a result is repeated after its lease, as one that may have arrived', async () => {
      await insert(1);
      const first = (await take())!;
      expect(await take()).to.equal(null);
      expect(Number((await readTurn()).inS)).to.be.within(15, 30);
      await endWebhookPauses();
      const second = (await take())!;
      expect(second).to.deep.equal({ ...first, attempt: 2, inDoubt: true });
      for (const stale of [first, { ...second, batchNo: '9' }, { ...second, webhook: 'operations' }])
        expect(await finish(stale).catch((error) => error)).to.be.instanceOf(Error);
    });

    it('MSG-1 a message that may have arrived keeps its note when it is refused and set aside', async () => {
      await insertNews(finance, '1');
      // After 502 it is unclear whether the message has arrived; 400 is a refusal. Push 2 waits behind it, so the third
      // attempt sets it aside.
      for (const status of [502, 400, 400]) {
        finance.customHandler = answering(status, '');
        await send();
        await endWebhookPauses();
        await insertNews(finance, '2');
      }
      // Makes the row due that was set aside once: that of push 1.
      await changeRow(store, Messages, { refusals: 1 }, { again_time: '2020-01-01' });
      finance.customHandler = null;
      await send();
      expect(finance.received[0]!.text).to.include('Push 1 of').and.to.include('may have been sent before');
    });

    for (const [refusals, minutes] of [
      [1, 20],
      [2, 40],
      [3, 60],
    ] as const)
      it(`MSG-1 MSG-2 a message that was set aside before has one attempt, and its next wait grows to ${minutes} minutes`, async () => {
        await insertNews(finance, '1');
        await changeRow(
          store,
          Messages,
          { webhook: 'finance' },
          { batch_no: 1, refusals, again_time: '2020-01-01' },
        );
        // 2 waits behind the batch. 3 has the same batch number at another webhook, and must not change.
        await insert(2);
        await insert(3, { webhook: 'operations', batch_no: 1 });
        finance.customHandler = answering(400, '');
        await send(jobOf([finance.webhook]));
        const rows = await store.many(
          sql`SELECT ${pick(Messages, 'refusals')},
                     TIMESTAMPDIFF(SECOND, NOW(3), ${Messages.againTime}) ${AS.text('inS')}
                FROM ${Messages} ORDER BY ${Messages.id}`,
        );
        expect(rows.map((row) => row.refusals)).to.deep.equal([refusals + 1, 0, 0]);
        expect(Number(rows[0]!.inS)).to.be.closeTo(minutes * 60, 20);
        // The webhook itself only pauses for the usual minute.
        expect(Number((await readTurn()).inS)).to.be.within(40, 60);
      });

    it('MSG-1 a rate limit, an unclear answer and an unreachable receiver do not set a message aside', async () => {
      await insertNews(finance, '1');
      // Push 1 becomes a batch with 20 attempts and another message behind it. One refusal would now set it aside.
      await take();
      await insert(2);
      await changeRow(store, WebhookTurns, { webhook: 'finance' }, { attempts: 20 });
      const unreachable = await startReceiver('dingtalk', 'finance');
      await unreachable.close();
      for (const [receiver, status] of [
        [finance, 429],
        [finance, 502],
        // This receiver is closed, so it never sends its status.
        [unreachable, 400],
      ] as const) {
        receiver.customHandler = answering(status, '');
        await endWebhookPauses();
        await send(jobOf([receiver.webhook]));
      }
      // 20 + 3. Setting the batch aside would have reset the count.
      expect((await readTurn()).attempts).to.equal(23);
    });

    it('MSG-2 a message combines the oldest 500 events', async () => {
      const numbers = Array.from({ length: 501 }, (_, at) => at);
      await insertRows(
        store,
        Messages,
        numbers.map((at) => ({ webhook: 'finance', kind: 'PUSH', news: String(at) })),
      );
      expect((await take())!.news).to.deep.equal(numbers.slice(0, 500));
    });

    it('MSG-1 a process that is stopping begins no attempt', async () => {
      await insertNews(finance, '1');
      const job = jobOf();
      await job.runOnce({ ...testEngine.engine, stopping: AbortSignal.abort() });
      await job.settled();
      expect(finance.requestCount).to.equal(0);
    });
  });
});
