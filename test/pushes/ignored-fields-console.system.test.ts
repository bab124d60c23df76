/** A clerk finds the question about an ignored field in the inbox, and answers it on the push's page (VER-34). */
import { expect } from 'chai';
import { type ConsoleWorld, startConsoleWorld } from '../support/browser/console-world.ts';
import { makeMapping, makePartner } from '../support/rows/factory.ts';
import { untilDone } from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;

describe('console: ignored fields of a push', () => {
  let world: ConsoleWorld;
  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
  });
  after(() => world.stop());

  it('VER-34 ING-15 SEC-5 the inbox leads to the question; a viewer sees its names, and a clerk its amounts', async () => {
    const { store, url } = world.system;
    const { partnerOrgId, key } = await makePartner(store, { name: '白杨能源' });
    const { partnerStationNo } = await makeMapping(store, partnerOrgId);
    const bills = [
      { billYearMonth: '2026-09', rent: '113.75', freeze_amount: '13.57', kwh: 320, '<b>colour': 'red' },
    ];
    const response = await fetch(`${url}/api/v1/pushes?strict=false`, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${key}`,
        'content-type': 'application/json',
        'idempotency-key': 'one',
      },
      body: JSON.stringify({ stations: [{ partnerStationNo, bills }] }),
    });
    const { pushId } = (await response.json()) as { pushId: string };
    await untilDone(url, key, pushId);

    const viewer = await world.visit({ locale: 'en-GB', roles: ['viewer'] });
    await viewer.open(`/pushes/${pushId}`);
    await viewer.page.getByText('<b>colour').waitFor();
    expect(await viewer.page.getByRole('main').innerText())
      .to.contain('freeze_amount')
      .and.not.contain('13.57');

    const { page, open, browserErrors } = await world.visit({ locale: 'zh-CN', roles: ['clerk'] });
    await open('/');
    await page.getByText('2 个报送字段有数字但未读取').waitFor();
    await page.getByRole('link', { name: /2 个报送字段有数字但未读取/ }).click();
    await page.getByRole('button', { name: '回答…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('13.57').waitFor();
    await dialog.getByLabel('freeze_amount').getByText('影响金额', { exact: true }).click();
    await dialog.getByLabel('kwh').getByText('不影响金额').click();
    await dialog.getByRole('button', { name: '保存回答' }).click();
    await page.getByRole('button', { name: '更改回答…' }).waitFor();
    await page.getByRole('row', { name: /kwh.*不影响金额/ }).waitFor();
    await page.getByRole('main').getByText('会继续等待').waitFor();
    expect(browserErrors).to.deep.equal([]);
  });
});
