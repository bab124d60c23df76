/**
 * Messages of real processes, from a push to the receivers, although a scheduler is killed while it is sending
 * (MSG-1).
 */

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { sql } from '../../src/store/statement.ts';
import { fetchMetrics } from '../support/api/metrics.ts';
import { Leaders, WebhookTurns } from '../support/database/tables.ts';
import { untilKilledAt } from '../support/faults/killed-process.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { type Receiver, startReceiver } from '../support/servers/receivers.ts';
import { push, startTestSystem, type TestSystem, until, untilDone } from '../support/system/rooftally.ts';
import { BARE_ENVIRONMENT } from '../support/system/served.ts';
import { spawnServe } from '../support/system/worker-process.ts';

const PROGRAM = join(import.meta.dirname, '../../src/cli/main.ts');
const DEADLINE_MS = 60_000;

describe('messages: the complete system', function () {
  this.timeout(240_000);
  let system: TestSystem;
  let finance: Receiver;
  let jsonReceiver: Receiver;
  let environment: Record<string, string>;

  before(async () => {
    system = await startTestSystem({ roles: ['api', 'worker'] });
    finance = await startReceiver('dingtalk', 'finance');
    jsonReceiver = await startReceiver('json', 'own');
    environment = {
      ROOFTALLY_WEBHOOKS: [finance, jsonReceiver]
        .map(({ webhook }) => `${webhook.name}=${webhook.kind}:${webhook.url}`)
        .join(' '),
      ROOFTALLY_WEBHOOK_SECRETS: [finance, jsonReceiver]
        .map(({ webhook }) => `${webhook.name}:${webhook.secret}`)
        .join(' '),
      ROOFTALLY_PUBLIC_URL: 'https://rooftally.example.com',
    };
  });
  after(async () => {
    await Promise.all([finance.close(), jsonReceiver.close(), system.stop()]);
  });

  /** One of its two bills is for an unknown station. */
  async function pushWithException(): Promise<string> {
    const roofs = await makeRoofs(system.store, { stations: 1, months: ['2026-09'] });
    const [station] = roofs.pushOf();
    const unknown = { ...station!, partnerStationNo: 'nobody-knows-it' };
    const { body } = await push(system.url, roofs.partner.key, [station!, unknown]);
    expect(body.code).to.equal('PARTIALLY_ACCEPTED');
    await untilDone(system.url, roofs.partner.key, body.pushId, DEADLINE_MS);
    return body.pushId;
  }

  /**
   * Runs `work` with the address of a scheduler process. Its log must contain neither the secret nor the URL's token.
   */
  async function withScheduler(work: (url: string) => Promise<void>): Promise<void> {
    const { child, exited } = spawnServe(system, 'next', { role: 'scheduler', environment });
    let output = '';
    child.stdout?.on('data', (chunk: Buffer) => {
      output += chunk.toString();
    });
    try {
      const url = await until(
        'the scheduler to start',
        DEADLINE_MS,
        async () => /"address":"([^"]+)"/.exec(output)?.[1] ?? null,
      );
      await work(url);
    } finally {
      child.kill('SIGTERM');
      await exited;
    }
    expect(output).to.not.include(finance.webhook.secret!).and.to.not.include('token-0123456789');
  }

  /** Lets the next scheduler be elected, and send, without waiting. */
  const endLeasesAndPauses = async () => {
    await system.store.change(sql`UPDATE ${Leaders} SET ${Leaders.leaseEnd} = SYSDATE(3)`);
    await system.store.change(sql`UPDATE ${WebhookTurns} SET ${WebhookTurns.nextTime} = NOW(3)`);
  };

  it('MSG-1 if a scheduler is killed before it records a delivery, the message is sent again with the same id and data', async () => {
    const pushId = await pushWithException();
    await untilKilledAt(system, 'finish messages before commit', {
      role: 'scheduler',
      environment: {
        ...environment,
        // Only the JSON receiver, whose messages have an id.
        ROOFTALLY_WEBHOOKS: environment.ROOFTALLY_WEBHOOKS!.split(' ')[1]!,
        ROOFTALLY_WEBHOOK_SECRETS: environment.ROOFTALLY_WEBHOOK_SECRETS!.split(' ')[1]!,
      },
    });
    expect(jsonReceiver.received, 'sent before the kill').to.have.length(1);
    await endLeasesAndPauses();
    await withScheduler(async () => {
      await until('the message to come again', DEADLINE_MS, async () =>
        jsonReceiver.received.length === 2 ? true : null,
      );
    });
    const [first, second] = jsonReceiver.received;
    // "Push … has ended: 1 of 2 bills have exceptions."
    expect(first!.text).to.include(`报送 ${pushId} 已处理完：2 条账单中有 1 条异常。`);
    expect(second!.headers['webhook-id']).to.equal(first!.headers['webhook-id']);
    expect(second!.body.data).to.deep.equal(first!.body.data);
  });

  it('MSG-1 a push with exceptions is reported to each receiver and counted in the metrics, and no secret is logged', async () => {
    const before = [finance.received.length, jsonReceiver.received.length];
    await pushWithException();
    await endLeasesAndPauses();
    await withScheduler(async (url) => {
      await until('both to have their message', DEADLINE_MS, async () =>
        finance.received.length > before[0]! && jsonReceiver.received.length > before[1]! ? true : null,
      );
      const metrics = await until('the metrics', DEADLINE_MS, async () => {
        const text = await fetchMetrics(url);
        return text.includes('rooftally_webhook_waiting_messages{webhook="finance"} 0') ? text : null;
      });
      expect(metrics).to.match(/rooftally_webhook_sends_total\{webhook="finance",outcome="delivered"\} 1/);
    });
    expect(finance.received.at(-1)!.text).to.include('https://rooftally.example.com/console/pushes');
  });

  it('MSG-4 rooftally test-webhooks sends to each webhook, shows the responses, and fails if one was refused', async () => {
    const runCommand = async (settings: Record<string, string>, ...names: string[]) => {
      const env = { ...BARE_ENVIRONMENT, ...settings };
      const run = promisify(execFile)(process.execPath, [PROGRAM, 'test-webhooks', ...names], { env });
      const { stdout, stderr, code } = await run.then(
        (done) => ({ ...done, code: 0 }),
        (failed: { stdout: string; stderr: string; code: number }) => failed,
      );
      return [code, stdout + stderr];
    };
    expect(await runCommand(environment)).to.deep.equal([
      0,
      'ok    finance (dingtalk): HTTP 200, errcode 0: ok\nok    own (json): HTTP 200\n',
    ]);
    const { ROOFTALLY_WEBHOOK_SECRETS: _, ...unsigned } = environment;
    expect(await runCommand(unsigned, 'finance')).to.deep.equal([
      1,
      'WRONG finance (dingtalk): HTTP 200, errcode 310000: invalid timestamp\n',
    ]);
    expect(await runCommand(environment, 'sales')).to.deep.equal([
      1,
      'rooftally: ROOFTALLY_WEBHOOKS has no "sales"; it has finance, own\n',
    ]);
  });
});
