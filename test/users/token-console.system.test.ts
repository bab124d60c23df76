/** The console before the first user exists. */
import { expect } from 'chai';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { ADMIN_TOKEN, startTestSystem, type TestSystem } from '../support/system/rooftally.ts';

describe('the console with the admin token', () => {
  let system: TestSystem;
  before(async () => {
    system = await startTestSystem({ roles: ['api'] });
  });
  after(async () => {
    await closeContexts();
    await system.stop();
  });

  it('USR-23 CON-13 no page offers to add a user; each says how to create the first account', async () => {
    const context = await (await getBrowser()).newContext({ locale: 'zh-CN', baseURL: system.url });
    const page = await context.newPage();
    await page.goto('/admin/login');
    await page.locator('input[name=token]').fill(ADMIN_TOKEN);
    await page.locator('input[name=token]').press('Enter');
    await page.waitForURL(/\/console\//);
    for (const path of ['/console/today', '/console/users']) {
      await page.goto(path);
      await page.getByText(/启动时显示的链接.*rooftally users add/).waitFor();
      expect(await page.getByRole('button', { name: '添加用户' }).count(), path).to.equal(0);
    }
  });
});
