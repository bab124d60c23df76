/** The demo's company: its past from an empty database, and a visitor's way to the sign-off, in Chinese in a real browser. */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import type { Locator, Page } from 'playwright-core';
import { readConfig } from '../../config/config.ts';
import { COMPANY_SCENE, makeCompany } from '../../examples/demo/company/company-scene.ts';
import { CASES, PARTNERS } from '../../examples/demo/company/ledger.ts';
import { readOffers } from '../../examples/demo/company/offers.ts';
import { prepareExampleUsers } from '../../examples/demo/example-users.ts';
import { removeDemoState, writeDemoState } from '../../examples/demo/state-file.ts';
import { AdminClient } from '../../examples/errands/client.ts';
import { untilIdle } from '../../examples/errands/wait.ts';
import { addMonths, shanghaiMonth } from '../../src/domain/month.ts';
import { type Running, startRooftally } from '../../src/main.ts';
import type { Store } from '../../src/store/store.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { approveCard } from '../support/browser/approve-order.ts';
import { collectBrowserErrors, settle } from '../support/browser/console-world.ts';
import { expectFiguresEqualTheirPages } from '../support/browser/follow-figures.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { blocksOf, getBlock, PAGES } from '../support/checks/pages.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { createDatabase, onServer } from '../support/database/kept-databases.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { FULL_RUN } from '../support/run/full-run.ts';
import { getStack } from '../support/run/servers.ts';
import { HAS_CURL, runShell } from '../support/servers/shell.ts';
import { ADMIN_TOKEN, askControlOrThrow, until } from '../support/system/rooftally.ts';
import { copyProject, followPages, stepsOf } from './follow-page.ts';

const STEP_TIMEOUT_MS = 60_000;
/** Recognises the request bodies that the manual shows without a command. */
const BODY_TYPES = [
  [/^\{\s*"stations"/, 'application/json'],
  [/^\{"partnerStationNo"/, 'application/x-ndjson'],
  [/^partnerStationNo,/, 'text/csv'],
] as const;

describe('the demo’s company', function () {
  this.timeout(10 * 60_000);
  const thisMonth = shanghaiMonth(Date.now());
  let database: string;
  let servers: Record<string, string>;
  let running: Running;
  let store: Store;
  let password: string;
  let page: Page;
  let browserErrors: string[];

  before(async () => {
    const { databaseUrl, redisUrl } = getStack();
    database = await onServer(databaseUrl, createDatabase);
    servers = {
      DATABASE_URL: new URL(`/${database}`, databaseUrl).href,
      REDIS_URL: redisUrl,
      ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
      ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
    };
    const [browser] = await Promise.all([getBrowser(), makeCompany(servers, () => {})]);
    const settings = { ROOFTALLY_PORT: '0', ROOFTALLY_DRAIN_MS: '0', ROOFTALLY_LOG_LEVEL: 'silent' };
    running = await startRooftally({
      config: readConfig({ ...servers, ...settings, ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN }),
      roles: ['api', 'worker', 'scheduler'],
      readDemoOffers: readOffers,
      chooseJobs(jobs, engine) {
        store = engine.store;
        return jobs;
      },
    });
    password = await prepareExampleUsers(store);
    const context = await browser.newContext({
      locale: 'zh-CN',
      reducedMotion: 'reduce',
      viewport: { width: 1440, height: 900 },
      permissions: ['clipboard-read', 'clipboard-write'],
    });
    context.setDefaultTimeout(STEP_TIMEOUT_MS);
    page = await context.newPage();
    browserErrors = collectBrowserErrors(page);
    await page.goto(running.address);
    await signInAs('lin');
  });
  after(async () => {
    await closeContexts();
    await running?.stop();
    await onServer(getStack().databaseUrl, (server) => server.query(`DROP DATABASE ${database}`));
  });

  const get = <Path extends string>(path: Path) => askControlOrThrow(running.address, 'GET', path);
  const press = (name: string | RegExp, on: Page | Locator = page) =>
    on.getByRole('button', { name, exact: true }).click();
  const follow = (name: string | RegExp) => page.getByRole('link', { name, exact: true }).click();
  const sees = (text: string | RegExp) => page.getByText(text).first().waitFor();
  const guide = () => page.getByRole('region', { name: '演示' });
  const dialog = () => page.getByRole('dialog');

  async function signInAs(name: string, on: Page = page): Promise<void> {
    await on.locator('input[name=name]').fill(name);
    await on.locator('input[name=password]').fill(password);
    await on.locator('button').click();
    await on.waitForURL(/\/console\/today/);
  }

  async function untilAdvised(text: string): Promise<void> {
    await page.locator('a.brand').click();
    await guide().getByText(text).waitFor();
    const step = await page.locator('.month-steps [aria-current=step]').getAttribute('aria-label');
    await guide().getByText(`“${step}”一步`).waitFor();
  }

  async function importOffer(button: string): Promise<void> {
    await press(button);
    await press(/^确认导入/);
    await sees(/已导入 \d+ 个文件/);
  }

  it('DEM-1 three months are signed off on their own dates, the books agree, and three things wait', async () => {
    const { items: months } = await get('/bank-months');
    const ended = months.filter(({ month }) => month < thisMonth);
    expect(ended.map(({ state, signedBy }) => `${state} ${signedBy}`)).to.deep.equal(
      Array(6).fill('SIGNED wang'),
    );
    for (const { month, signedTime } of ended) {
      expect(shanghaiMonth(Date.parse(signedTime!))).to.equal(addMonths(month, 1));
      const totals = await get(`/payment-journal/totals?month=${month}`);
      expect(totals).to.include({
        bookedElsewhere: '0.00',
        difference: '0.00',
        inStatements: totals.byBankDay,
      });
    }
    const { month, inbox } = await get('/today');
    expect(month).to.equal(addMonths(thisMonth, -1));
    expect(inbox.map(({ code, count }) => `${count} ${code}`)).to.have.members([
      '70 BILLS_LATE',
      '1 TRANSFERS_FAILED',
      '1 NOT_VERIFIED',
      '1 PAYMENTS_FAILED',
      '1 HOUSEHOLD_EVENT_WAITING',
    ]);
  });

  it('DEM-2 only a clerk gets the files, which have whole account numbers', async () => {
    const offersFor = async (name: string) =>
      (
        await (
          await AdminClient.signIn(running.address, name, password)
        ).get<{ offers: object | null }>('/demo')
      ).offers;
    expect(await offersFor('chen')).to.equal(null);
    expect(await offersFor('wang')).to.have.keys('bills', 'bank');
  });

  it('DEM-2 the guide tells a cashier to sign in as a clerk', async () => {
    const context = await (await getBrowser()).newContext({ locale: 'zh-CN' });
    const cashier = await context.newPage();
    await cashier.goto(running.address);
    await signInAs('zhou', cashier);
    await cashier.getByRole('region', { name: '演示' }).getByText('请用 lin').waitFor();
    await context.close();
  });

  it('CON-9 CON-6 each figure on Today equals the page behind it, with both bases', async () => {
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    const figures = await expectFiguresEqualTheirPages(page);
    expect(figures.length).to.be.greaterThan(20);
    // The quarterly partner's rent is shown, whatever it proposes in this month.
    expect(figures.find(({ href }) => href.includes('partnerOrgId=860104'))).to.include({
      amount: '¥4,242.10',
      count: '30',
    });
  });

  it('DEM-2 CON-63 a visitor who follows the advice gets to the sign-off, and each owner to the rent', async () => {
    await untilAdvised('请先导入');
    await importOffer('导入这份账单');
    await untilAdvised('先核对一致的账单');
    await press('核对一致的账单');
    await page.getByRole('heading', { name: /核对这 70 张账单/ }).waitFor();
    await press('全部核对');
    await page.locator('a.brand').click();
    await page.getByRole('button', { name: '全部按我方金额…' }).waitFor();
    await follow('处理差异');
    await guide().getByRole('link', { name: '到“今日”继续' }).waitFor();
    await page
      .getByRole('row')
      .filter({ hasText: CASES.differs.partnerStationNo })
      .getByRole('button', { name: '核对', exact: true })
      .click();
    await dialog()
      .getByRole('radio', { name: /我方金额/ })
      .check();
    await dialog().getByLabel('原因', { exact: true }).fill('多算了两块组件');
    await dialog().locator('.ant-btn-primary').click();
    await dialog().waitFor({ state: 'hidden' });

    await untilAdvised('房屋已经卖出');
    await follow(/农户变动待批准/);
    await press('批准');
    await dialog().getByRole('checkbox').check();
    await press('批准', dialog());
    await dialog().waitFor({ state: 'hidden' });

    await untilAdvised('去付款');
    await follow('去付款');
    await sees('2 张付款单，73 张账单');
    await press('全部提交');
    await until(
      'both orders',
      STEP_TIMEOUT_MS,
      async () => (await get('/payment-orders?step=AUDIT')).items.length === 2 || null,
    );
    await untilAdvised('用 wang');
    await press('退出');
    await signInAs('wang');
    await follow('去审核');
    const cards = ['晴耕', '禾光'].map((name) => page.getByRole('region', { name }));
    for (const card of cards) await card.getByRole('button', { name: '审核通过' }).waitFor();
    for (const card of cards) await approveCard(card);

    await untilAdvised('下载银行文件');
    await press('下载银行文件');
    await Promise.all([page.waitForEvent('download'), press(/^下载（/)]);
    await importOffer('导入银行的答复');
    await untilAdvised('全部确认对账');
    await press('全部确认对账');
    await press('确认 2 项');
    await sees('本月的工作已全部完成');
    await page.getByRole('link', { name: /^到期应付\s*¥0\.00/ }).waitFor();

    const { items: sold } = await get(
      `/payment-journal?month=${thisMonth}&holder=${encodeURIComponent('孟春生')}`,
    );
    expect(sold.map(({ platformStationId, isProven }) => [platformStationId, isProven])).to.deep.equal([
      [CASES.sold.platformStationId, true],
    ]);
    expect((await get('/today')).inbox).to.deep.equal([]);
    await assertNoFindings(store);
    expect(browserErrors).to.deep.equal([]);
  });

  it('ROF-6 the copied sentence explains a verdict for our amount, and a broken month', async () => {
    const copy = async ({ platformStationId }: typeof CASES.sold, monthsAgo: number) => {
      await page.goto(`${running.address}/console/own-stations/${platformStationId}`);
      const [year, month] = addMonths(thisMonth, -monthsAgo).split('-').map(Number);
      await press('复制这句话', page.getByRole('article', { name: `${year}年${month}月` }));
      await sees('已复制');
      return page.evaluate('navigator.clipboard.readText()');
    };
    expect(await copy(CASES.differs, 1)).to.contain(
      '租金 ¥160.42（合作方账单为 ¥166.25，经核对按我方金额支付：多算了两块组件）；',
    );
    expect(await copy(CASES.isNew, 4)).to.match(/租金 ¥[\d.]+（本月 \d+ 天中，租期只有 1[3-6] 天）；/);
  });

  if (HAS_CURL)
    it('DEM-1 ING-14 the manual’s pushes match our own bills, and the books agree', async () => {
      const cwd = mkdtempSync(join(tmpdir(), 'rooftally-manual-'));
      const partners = PARTNERS.map(({ orgCode, demoKey }) => ({ orgCode, key: demoKey }));
      const state = { pid: process.pid, url: running.address, databaseUrl: '', adminToken: ADMIN_TOKEN };
      writeDemoState(
        { ...state, userPassword: password, partners, files: {}, settings: {} },
        [],
        join(cwd, '.stack/demo'),
      );
      const scripts = PAGES.filter((name) => name.startsWith('docs/partners/'))
        .flatMap(blocksOf)
        .flatMap(({ language, text }, index) => {
          if (language === 'sh') return text;
          const type = BODY_TYPES.find(([begin]) => begin.test(text))?.[1];
          if (type === undefined) return [];
          return `. .stack/demo/env
          curl -sS "$DEMO_URL/api/v1/pushes" -H "Authorization: Bearer $DEMO_KEY" -H 'Idempotency-Key: ${index}' \\
            -H 'Content-Type: ${type}' --data-binary @- <<BODY\n${text}BODY`;
        });
      try {
        for (const script of [
          ...scripts,
          getBlock('docs/operations/from-java.md', 'X-Request-Id'),
          getBlock('docs/operations/admin-api.md', 'DEMO_MONTH'),
        ]) {
          expect(await runShell(script, { cwd }), script).not.to.match(/urn:rooftally:problem|"REFUSED"/);
          await untilIdle(store);
        }
      } finally {
        rmSync(cwd, { recursive: true });
      }
      const { items } = await get(`/differences?billYearMonth=${thisMonth}&status=MATCHED`);
      expect(items).to.have.length(2);
      expect((await get('/today')).month).to.equal(addMonths(thisMonth, -1));
      await assertNoFindings(store);
    });

  it('DEM-3 the README and the tutorial have the same commands in both languages', () => {
    const scriptsOf = (name: string) => stepsOf(name).map(({ script }) => script);
    for (const name of ['README', 'docs/tutorial']) {
      expect(scriptsOf(`${name}.md`)).not.to.be.empty;
      expect(scriptsOf(`${name}.zh-CN.md`)).to.deep.equal(scriptsOf(`${name}.md`));
    }
  });

  const languages = FULL_RUN ? (['en', 'zh'] as const) : (['en'] as const);
  for (const language of HAS_CURL ? languages : [])
    it(`DEM-3 the README’s push and the tutorial print what they show, and the added workers end with the demo (${language})`, async () => {
      const project = mkdtempSync(join(tmpdir(), 'rooftally-tutorial-'));
      const folder = join(project, '.stack/demo');
      const untilWorkers = (count: number) =>
        until(
          `${count} live workers`,
          STEP_TIMEOUT_MS,
          async () => (await get('/workers')).workers.length === count || null,
        );
      copyProject(project);
      const state = {
        pid: process.pid,
        url: running.address,
        databaseUrl: servers.DATABASE_URL!,
        settings: servers,
        adminToken: ADMIN_TOKEN,
        userPassword: password,
        partners: PARTNERS.map(({ orgCode, demoKey }) => ({ orgCode, key: demoKey })),
        files: {},
      };
      writeDemoState(state, await COMPANY_SCENE.listBillsToPush(store), folder);
      const readInbox = async () => (await get('/today')).inbox.map(({ code }) => code);
      try {
        const inbox = await readInbox();
        await followPages(language, project);
        // Only the pushed bills may be new, so that a visitor can still follow the advice.
        expect([...inbox, 'NOT_VERIFIED']).to.include.members(await readInbox());
        expect(await get('/partners/860101')).to.include({ paused: false, paymentCycle: 'LAST_MONTH' });
        await untilWorkers(2);
        removeDemoState(folder);
        await untilWorkers(1);
      } finally {
        rmSync(project, { recursive: true });
      }
    });
});
