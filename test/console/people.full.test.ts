/** Users, roles and the audit, in a real browser on the example's data. */
import { expect } from 'chai';
import type { Locator } from 'playwright-core';
import { shanghaiTime } from '../../src/domain/month.ts';
import { pick, sql } from '../../src/store/statement.ts';
import { addUser, PASSWORD, signedInAs } from '../support/api/users.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { type ConsoleWorld, settle, startConsoleWorld } from '../support/browser/console-world.ts';
import { offerExport } from '../support/browser/menu.ts';
import { Locks, Mappings } from '../support/database/tables.ts';
import type { Columns } from '../support/rows/factory.ts';
import {
  finishPublishedBatches,
  type MadeSubmit,
  makeBillWithLock,
  makeSubmit,
} from '../support/rows/payment-factory.ts';
import { languagesOf } from '../support/run/full-run.ts';
import { ADMIN_TOKEN, askControlOrThrow, until } from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const PARTNER = '860101';

const todayInShanghai = () => shanghaiTime(new Date().toISOString()).slice(0, 10);

/** Both clicks arrive before the page is drawn again, as on a slow computer. */
const clickTwice = (button: Locator) =>
  button.evaluate((element: { click(): void }) => {
    element.click();
    element.click();
  });

describe('console: people', () => {
  let world: ConsoleWorld;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
  });
  after(() => world.stop());

  // `languagesOf` keeps only the locale in its last argument, except in the full run. By default, `world.visit` signs
  // in as 林会计, who has all roles and is the only admin. With `roles: []`, it signs in as a viewer.
  for (const words of languagesOf(
    [
      {
        locale: 'zh-CN',
        users: '用户',
        add: '添加用户',
        name: '用户名',
        password: '密码',
        clerk: /财务/,
        clerkBox: /^\s*财务/,
        disable: '停用',
        reason: '原因',
        missing: '请填写原因。',
        last: /最后一个有密码的管理员/,
        cancel: '取 消',
        person: '王伟',
        disabled: /起停用/,
        colorScheme: 'light',
      },
      {
        locale: 'en-GB',
        users: 'Users',
        add: 'Add user',
        name: 'User name',
        password: 'Password',
        clerk: /Clerk/,
        clerkBox: /^\s*Clerk/,
        disable: 'Disable',
        reason: 'Reason',
        missing: 'Please give a reason.',
        last: /This is the last admin/,
        person: 'Wang Wei',
        disabled: /Disabled since/,
        colorScheme: 'dark',
      },
    ] as const,
    'en-GB',
  )) {
    it(`USR-5 CON-8 an admin adds and disables a user by keyboard, in ${words.locale}`, async () => {
      const { page, context, browserErrors, open } = await world.visit({
        locale: words.locale,
        colorScheme: words.colorScheme,
      });
      await open('/today');
      await page.getByRole('navigation').getByRole('link', { name: words.users }).click();
      await settle(page);
      await page.getByRole('button', { name: words.add }).focus();
      await page.keyboard.press('Enter');
      const dialog = page.getByRole('dialog');
      await dialog.getByLabel(words.name).waitFor();
      // The first field has the focus.
      await page.keyboard.type(words.person);
      await dialog.getByLabel(words.password, { exact: true }).fill(PASSWORD);
      await dialog.getByLabel(words.clerkBox).check();
      expect(await findAccessibilityProblems(page)).to.deep.equal([]);
      await dialog.getByRole('button', { name: words.add }).click();
      const row = page.getByRole('row', { name: new RegExp(words.person) });
      await row.waitFor();
      await dialog.waitFor({ state: 'hidden' });
      expect(await row.textContent()).to.match(words.clerk);

      await row.getByRole('button', { name: words.disable }).focus();
      await page.keyboard.press('Enter');
      await dialog.getByLabel(words.reason).waitFor();
      await dialog.getByRole('button', { name: words.disable }).click();
      await dialog.getByText(words.missing).waitFor();
      await page.keyboard.type('has left');
      await dialog.getByRole('button', { name: words.disable }).click();
      await row.getByText(words.disabled).waitFor();
      await dialog.waitFor({ state: 'hidden' });
      expect(await page.evaluate('document.activeElement.closest("tr") !== null')).to.equal(true);
      expect(browserErrors).to.deep.equal([]);
      await context.close();
    });

    it(`USR-6 the dialog shows why the last admin cannot be disabled, in ${words.locale}`, async () => {
      const { page, context, open } = await world.visit({ locale: words.locale });
      await open('/users');
      await page
        .getByRole('row', { name: /林会计/ })
        .getByRole('button', { name: words.disable })
        .click();
      const dialog = page.getByRole('dialog');
      await dialog.getByLabel(words.reason).fill('?');
      await dialog.getByRole('button', { name: words.disable }).click();
      await dialog.getByRole('alert').getByText(words.last).waitFor();
      await page.keyboard.press('Escape');
      await dialog.waitFor({ state: 'hidden' });
      await context.close();
    });
  }

  it('USR-19 USR-17 an admin creates a program token with a double click, gets one, and revokes it', async () => {
    const { page, context, browserErrors, open } = await world.visit({ locale: 'zh-CN' });
    await open('/users');
    await page.getByText('还没有程序令牌。').waitFor();
    await page.getByRole('button', { name: '新建令牌' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('程序名称').fill('计费系统');
    await dialog.getByLabel(/^\s*财务/).check();
    await clickTwice(dialog.getByRole('button', { name: '新建令牌' }));
    const token = await page.getByRole('region', { name: '令牌', exact: true }).locator('pre').textContent();
    const showMe = () =>
      fetch(`${world.system.url}/admin/api/v1/me`, { headers: { authorization: `Bearer ${token}` } });
    expect(await (await showMe()).json()).to.deep.include({
      name: '林会计/计费系统',
      roles: ['viewer', 'clerk'],
    });
    await page.getByRole('button', { name: '我已保存' }).click();
    await settle(page);
    const row = page.getByRole('row', { name: /计费系统/ });
    expect(await row.count()).to.equal(1);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);

    await row.getByRole('button', { name: '吊销令牌' }).click();
    await dialog.getByLabel('原因').fill('\u200b');
    await dialog.getByRole('button', { name: '吊销令牌' }).click();
    await dialog.getByText('请填写原因。').waitFor();
    await dialog.getByLabel('原因').fill('已更换');
    await dialog.getByRole('button', { name: '吊销令牌' }).click();
    await row.getByText('已吊销').waitFor();
    expect((await showMe()).status).to.equal(401);
    expect(browserErrors).to.deep.equal([]);
    await context.close();
  });

  it('USR-24 an admin limits a token to a duty instead of roles, and the list shows the duty', async () => {
    const { page, context, browserErrors, open } = await world.visit({ locale: 'zh-CN' });
    await open('/users');
    await page.getByRole('button', { name: '新建令牌' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('程序名称').fill('司库');
    await dialog.getByLabel(/^\s*财务/).check();
    await dialog.getByLabel(/^\s*资金系统/).check();
    await dialog.getByLabel(/^\s*财务/).waitFor({ state: 'detached' });
    await settle(page);
    await dialog.getByRole('button', { name: '新建令牌' }).click();
    await page.getByRole('button', { name: '我已保存' }).click();
    await page.getByRole('row', { name: /司库 职责：资金系统/ }).waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    expect(browserErrors).to.deep.equal([]);
    await context.close();
  });

  it('USR-17 a double click saves a note once, and the next note can be saved', async () => {
    const { page, context, open } = await world.visit({ locale: 'zh-CN' });
    await open(`/missing?partnerOrgId=${PARTNER}`);
    for (const text of ['已电话联系', '下周补推']) {
      await page.getByRole('button', { name: '添加备注' }).first().click();
      await page.getByRole('textbox', { name: '添加备注' }).fill(text);
      await clickTwice(page.getByRole('button', { name: /保\s?存/ }));
      await page.getByRole('row', { name: text }).waitFor();
      await page.getByRole('textbox', { name: '添加备注' }).waitFor({ state: 'detached' });
    }
    const { items } = await askControlOrThrow(
      world.system.url,
      'GET',
      `/missing-stations?partnerOrgId=${PARTNER}`,
    );
    const noted = items.filter(({ noteCount }) => noteCount > 0);
    expect(noted.map(({ noteCount, lastNote }) => [noteCount, lastNote?.text])).to.deep.equal([
      [2, '下周补推'],
    ]);
    await context.close();
  });

  describe('a payment order that was voided', () => {
    let submit: MadeSubmit;
    let stationNo: string;
    let firstDay: string;

    before(async () => {
      firstDay = todayInShanghai();
      const { store, url } = world.system;
      const station = await store.one<{
        platformStationId: string;
        name: string;
      }>(sql`SELECT ${pick(Mappings, 'platformStationId')}, ${Mappings.partnerStationNo.as('name')} FROM ${Mappings}
           WHERE ${Mappings.partnerOrgId} = ${PARTNER} AND ${Mappings.platformStationId} IS NOT NULL
           ORDER BY ${Mappings.id} LIMIT 1`);
      stationNo = station.name;
      submit = await makeSubmit(store, {
        order: { partner_org_id: PARTNER, current_publish_version: '1' },
        session: { partner_org_id: PARTNER, status: 'PUBLISHED' },
        version: { version_build_status: 'PUBLISHED' },
      });
      await finishPublishedBatches(store, submit.orderId);
      const platform = { platform_station_id: station.platformStationId } satisfies Columns<typeof Locks>;
      const lock = {
        ...platform,
        lock_key: `${station.platformStationId}:2026-05`,
        lock_status: 'ACTIVE',
      } satisfies Columns<typeof Locks>;
      await makeBillWithLock(store, submit, { bill: platform, lock });
      const userId = await addUser(store, '王芳', ['clerk']);
      const answer = await fetch(`${url}/admin/api/v1/payment-orders/${submit.orderId}/void`, {
        method: 'POST',
        headers: { ...signedInAs(ADMIN_TOKEN, userId), 'content-type': 'application/json' },
        body: JSON.stringify({ reason: '开户行有误' }),
      });
      expect(answer.status, await answer.text()).to.equal(200);
      // A change by somebody else, which the filters must leave out.
      await askControlOrThrow(url, 'POST', `/partners/${PARTNER}/credentials`, {});
      await until('the lock to be released', 30_000, async () => {
        const locks = await store.many(
          sql`SELECT ${Locks.id} FROM ${Locks}
               WHERE ${Locks.paymentOrderId} = ${submit.orderId} AND ${Locks.lockStatus} = 'RELEASED'`,
        );
        return locks.length === 1 ? true : null;
      });
    });

    for (const words of languagesOf(
      [
        {
          file: '操作记录.xlsx',
          change: '未作废 → 已作废',
          locale: 'zh-CN',
          question: '谁移出的？为什么？',
          who: /王芳于.*移出付款单/,
          why: '说明：开户行有误',
          history: /这张付款单的全部操作/,
          voided: '作废付款单',
          person: '操作人',
        },
        {
          file: 'operations.xlsx',
          change: 'Not void → Void',
          locale: 'en-GB',
          question: 'Who removed the bill from the order, and why?',
          who: /Removed from the order by 王芳 on/,
          why: 'Reason given: 开户行有误',
          history: /All changes of this payment order/,
          voided: 'Void a payment order',
          person: 'User',
        },
      ] as const,
      'zh-CN',
    )) {
      it(`USR-8 CON-8 "Who released this lock, and why?" takes an operator one click, in ${words.locale}`, async () => {
        const { page, context, open, browserErrors } = await world.visit({
          locale: words.locale,
          roles: ['operator'],
        });
        await open(`/payment-orders/${submit.orderId}`);
        await page
          .getByRole('row', { name: stationNo })
          .getByRole('button', { name: words.question })
          .click();
        await page.getByText(words.who).waitFor();
        await page.getByText(words.why).waitFor();
        await page.getByRole('link', { name: words.history }).click();
        await page.waitForURL(/\/audit\?target=/);
        const row = page.getByRole('row', { name: new RegExp(words.voided) });
        await row.waitFor();
        expect(await row.textContent())
          .to.contain('王芳')
          .and.to.contain('开户行有误')
          .and.to.contain(words.change);
        await settle(page);
        expect(await findAccessibilityProblems(page)).to.deep.equal([]);
        const download = page.waitForEvent('download');
        await (await offerExport(page)).click();
        expect((await download).suggestedFilename()).to.equal(words.file);
        expect(browserErrors).to.deep.equal([]);
        await context.close();
      });
    }

    it('USR-8 the audit is filtered by person, action and time', async () => {
      const { page, context, open } = await world.visit({ locale: 'en-GB', roles: [] });
      // Midnight may have passed since the order was voided.
      const days = `from=${firstDay}&to=${todayInShanghai()}`;
      const rows = page.locator('tbody tr.ant-table-row');
      await open(`/audit?${days}&action=PAYMENT_ORDER_VOID`);
      expect(await rows.count()).to.equal(1);
      await open(`/audit?${days}`);
      expect(await rows.count()).to.be.greaterThan(1);
      await page.getByRole('combobox', { name: 'User' }).fill('王芳');
      await page.keyboard.press('Enter');
      await page.waitForURL(/actor=/);
      await settle(page);
      expect(await rows.count()).to.equal(1);
      await open(`/audit?to=2026-01-01`);
      await page.getByText('No change matches these filters.').waitFor();
      expect(await rows.count()).to.equal(0);
      await context.close();
    });

    it('CON-12 a day of the audit is a day in Shanghai, wherever the browser is', async () => {
      const { page, context, open } = await world.visit({ locale: 'en-GB', timezoneId: 'America/New_York' });
      // 1 December in Shanghai, 30 November in New York.
      await page.clock.setFixedTime('2026-11-30T17:00:00Z');
      await open('/audit');
      const [from, to] = await page.locator('.ant-picker-range input').all();
      await from!.click();
      const request = page.waitForRequest(/operations\?.*from=/);
      for (const field of [from!, to!]) {
        await field.waitFor();
        await page.locator('.ant-picker-cell-today').first().click();
      }
      const { searchParams } = new URL((await request).url());
      expect(searchParams.get('from')).to.equal('2026-11-30T16:00:00.000Z');
      expect(searchParams.get('to')).to.equal('2026-12-01T16:00:00.000Z');
      await context.close();
    });
  });
});
