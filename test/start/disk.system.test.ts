/** The warnings about the disk, with invented figures. `test/deploy/full-disk.deploy.ts` fills a real one. */

import { expect } from 'chai';
import { warnOfDisk } from '../../src/actions/messages/jobs/warn-of-disk.ts';
import { diskSpaceOf } from '../../src/domain/disk-space.ts';
import { listWaitingMessages } from '../../src/store/messages/messages.ts';
import { fetchMetrics } from '../support/api/metrics.ts';
import { addUser } from '../support/api/users.ts';
import { settle, signIn } from '../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { makeEngine } from '../support/engine/engine.ts';
import { type Receiver, startReceiver } from '../support/servers/receivers.ts';
import { askControl, startTestSystem, type TestSystem, until } from '../support/system/rooftally.ts';

const [ENOUGH, LOW, FULL] = [2_000_000_000, 200_000_000, 199_999_999];
const DEADLINE_MS = 90_000;

describe('a disk that fills up', function () {
  this.timeout(300_000);
  let freeBytes = LOW;
  let receiver: Receiver;
  let system: TestSystem;
  const readDisk = () => diskSpaceOf(freeBytes);
  before(async () => {
    receiver = await startReceiver('json');
    const { url, secret } = receiver.webhook;
    const environment = {
      ROOFTALLY_WEBHOOKS: `office=json:${url}`,
      ROOFTALLY_WEBHOOK_SECRETS: `office:${secret}`,
    };
    system = await startTestSystem({ readDisk, environment });
  });
  beforeEach(() => {
    freeBytes = LOW;
  });
  after(async () => {
    await closeContexts();
    await system.stop();
    await receiver.close();
  });

  it('RUN-51 a webhook gets the warning, and Prometheus the figure', async () => {
    const { body, text } = await until('the message', DEADLINE_MS, async () => receiver.received[0] ?? null);
    expect(body).to.nested.include({ type: 'disk.low', 'data.freeBytes': LOW });
    expect(text).to.contain('仅剩 200 MB');
    expect(await fetchMetrics(system.url)).to.contain(`rooftally_disk_free_bytes ${LOW}`);
  });

  it('RUN-51 each state is reported once a day', async () => {
    for (const [day, bytes, messages] of [
      [1, ENOUGH, 0],
      [1, ENOUGH - 1, 1],
      [1, LOW, 1],
      [1, FULL, 2],
      [1, LOW, 2],
      [2, LOW, 3],
    ] as const) {
      const job = warnOfDisk(
        () => diskSpaceOf(bytes),
        [{ ...receiver.webhook, name: 'other' }],
        () => new Date(2020, 0, day),
      );
      await job.runOnce(makeEngine(system.store).engine);
      const waiting = (await listWaitingMessages(system.store)).find(({ webhook }) => webhook === 'other');
      expect(Number(waiting?.waiting ?? 0)).to.equal(messages);
    }
  });

  it('RUN-51 programs are refused only while the disk is full', async () => {
    expect((await askControl(system.url, 'GET', '/disk')).body).to.deep.equal({ freeBytes, isLow: true });
    freeBytes = FULL;
    const refusal = await fetch(`${system.url}/api/v1/pushes`, { method: 'POST' });
    expect(await refusal.json()).to.include({ status: 503, code: 'DISK_FULL' });
    expect(await (await fetch(`${system.url}/readyz`)).json()).to.nested.include({
      status: 'not ready',
      'checks.disk': 'not writable',
    });
    freeBytes = ENOUGH;
    expect((await askControl(system.url, 'GET', '/disk')).body).to.deep.equal({ freeBytes, isLow: false });
  });

  it('INB-3 a closed warning stays closed for this user, until the free space has halved', async () => {
    const context = await (await getBrowser()).newContext({ locale: 'zh-CN' });
    const page = await context.newPage();
    page.setDefaultTimeout(DEADLINE_MS);
    const warning = page.getByText('服务器磁盘仅剩');
    const visitAs = async (name: string) => {
      await context.clearCookies();
      await page.goto(`${system.url}/console/`);
      const answers = ['disk', 'me'].map((path) => page.waitForResponse(`**/admin/api/v1/${path}`));
      await signIn(page, name);
      await Promise.all(answers);
      await page.getByText('钱在哪里').waitFor();
      await settle(page);
      return warning.count();
    };
    for (const name of ['Lin', 'Wang']) await addUser(system.store, name, ['clerk']);
    freeBytes = 2 * LOW;
    expect(await visitAs('Lin')).to.equal(1);
    await page.getByRole('button', { name: '关闭提示' }).click();
    await warning.waitFor({ state: 'detached' });
    expect([await visitAs('Lin'), await visitAs('Wang')]).to.deep.equal([0, 1]);
    freeBytes = LOW;
    expect(await visitAs('Lin')).to.equal(1);
  });

  it('RUN-51 a clerk sees the warning on Today, and later why the console does not work', async () => {
    await addUser(system.store, 'clerk', ['clerk']);
    const page = await (await (await getBrowser()).newContext({ locale: 'zh-CN' })).newPage();
    page.setDefaultTimeout(DEADLINE_MS);
    await page.goto(`${system.url}/console/`);
    await signIn(page, 'clerk');
    await page.getByText('服务器磁盘仅剩 200 MB').waitFor();
    freeBytes = FULL;
    await page.reload();
    await page.getByText('服务器磁盘已满').first().waitFor();
  });
});
