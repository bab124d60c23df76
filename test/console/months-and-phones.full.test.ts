/** All months on the start page, project companies, the words of a paid month, lists on a phone, and the manual. */

import { expect } from 'chai';
import { dayOf } from '../../src/domain/month.ts';
import type { AskOrThrow } from '../support/api/answer-types.ts';
import { decideOrder } from '../support/api/approval.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import {
  type ConsoleWorld,
  settle,
  startConsoleWorld,
  type Visit,
} from '../support/browser/console-world.ts';
import { openAllSteps } from '../support/browser/follow-figures.ts';
import { withAllDetails } from '../support/checks/today.ts';
import { ProjectCompanies } from '../support/database/tables.ts';
import { insertRow } from '../support/rows/factory.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import {
  askControlOrThrow,
  type PushedStation,
  push,
  until,
  untilDone,
} from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const STEP_TIMEOUT_MS = 60_000;
const [SEPTEMBER, OCTOBER] = ['2026-09', '2026-10'];
const PAID_TIME = '2026-10-05T02:00:00.000Z';

/** The texts of the cells that reach beyond the window. */
const CELLS_OUT_OF_SIGHT = `[...document.querySelectorAll('main td')]
  .filter((cell) => cell.getBoundingClientRect().right > innerWidth).map((cell) => cell.textContent)`;

describe('console: months, companies and phones', function () {
  this.timeout(5 * 60_000);
  let world: ConsoleWorld;
  let visit: Visit;
  let roofs: Roofs;
  let order: Awaited<ReturnType<typeof approveSeptember>>;
  let stalePushId: string;
  const ask: AskOrThrow = (method, path, body) => askControlOrThrow(world.system.url, method, path, body);

  async function send(stations: readonly PushedStation[]): Promise<string> {
    const { url } = world.system;
    const { pushId } = (await push(url, roofs.partner.key, stations)).body;
    await untilDone(url, roofs.partner.key, pushId);
    return pushId;
  }

  async function approveSeptember() {
    const { partnerOrgId } = roofs.partner;
    const { items } = await ask(
      'GET',
      `/partner-bills?partnerOrgId=${partnerOrgId}&billYearMonth=${SEPTEMBER}`,
    );
    const verifications = items.map(({ id, acceptNo }) => ({
      partnerBillId: id,
      acceptNo,
      partnerQueryStatus: 'VERIFIED',
    }));
    await ask('POST', '/verifications', { verifications });
    const { id } = await ask('POST', '/payment-sessions', { partnerOrgId, months: [SEPTEMBER] });
    await until('the bills to be selectable', STEP_TIMEOUT_MS, async () => {
      const candidates = await ask('GET', `/payment-sessions/${id}/candidates?selectable=true`);
      return candidates.items.length === items.length || null;
    });
    await ask('POST', `/payment-sessions/${id}/bills`, { partnerBillIds: items.map((bill) => bill.id) });
    const { paymentOrderId, paymentOrderVersionId } = await ask('POST', `/payment-sessions/${id}/submit`, {});
    const path = `/payment-orders/${paymentOrderId}` as const;
    await until('the audit to begin', STEP_TIMEOUT_MS, async () => (await ask('GET', path)).auditStatus);
    await decideOrder(world.system, path, {
      eventId: 'audit',
      paymentOrderVersionId,
      result: 'APPROVED',
    });
    return { path, paymentOrderVersionId, bills: (await ask('GET', `${path}/bills`)).items };
  }

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
    const options = {
      stations: 2,
      months: [SEPTEMBER, OCTOBER],
      snapshots: false,
      partner: { versioned: 1 },
    };
    roofs = await makeRoofs(world.system.store, options);
    const version = (dataVersion: number, fields: (month: string) => object) =>
      roofs.pushOf((_station, month) => ({ ...fields(month), dataVersion }));
    await send(version(1, (month) => (month === OCTOBER ? { rent: 'much' } : {})));
    await send(version(5, (month) => (month === OCTOBER ? { settlementAmount: '181.00' } : {})));
    stalePushId = await send(version(3, () => ({})));
    order = await approveSeptember();
    const { projectCompanyId } = (await ask('GET', `/differences?partnerOrgId=${roofs.partner.partnerOrgId}`))
      .items[0]!;
    await insertRow(world.system.store, ProjectCompanies, { id: projectCompanyId, name: '山坡项目公司' });
    visit = await world.visit({ locale: 'zh-CN' });
  });
  after(() => world?.stop());
  afterEach(() => expect(visit.browserErrors).to.deep.equal([]));

  it('CON-7 an approved order names the payment list as the next step, and a paid row its date', async () => {
    const { page, open } = visit;
    await open(order.path);
    await page.getByText('下一步：生成银行文件').waitFor();
    const { paymentOrderVersionId, bills } = order;
    const results = bills.map(({ orderBillId, amount }) => ({
      eventId: `paid-${orderBillId}`,
      outcome: 'PAID',
      orderBillId,
      amount,
      paidTime: PAID_TIME,
    }));
    await ask('POST', `${order.path}/payment-results`, { paymentOrderVersionId, results });
    await open(order.path);
    expect(await page.getByRole('row', { name: /已付款.*2026年10月5日/ }).count()).to.equal(2);
    expect(await page.getByRole('row', { name: '已释放' }).count()).to.equal(0);
  });

  it('CON-1 a household’s page has earlier refusals, the kind of a difference, and a return once', async () => {
    const { page, open } = visit;
    await open(`/stations/${order.bills[0]!.stationId}#${SEPTEMBER}`);
    const october = await page.getByRole('article', { name: '2026年10月' }).textContent();
    expect(october)
      .to.match(/被拒收：租金有误/)
      .and.contain('其他金额不一致')
      .and.not.contain('¥0.00');
    const september = page.getByRole('article', { name: '2026年9月' });
    expect(await september.textContent()).not.to.contain('尚未开放付款');
    await page.getByRole('button', { name: '登记退票' }).click();
    await page.getByRole('dialog').getByLabel('银行给出的退票原因').fill('账户已销户');
    await page.getByRole('dialog').getByRole('button', { name: '登记退票' }).click();
    await page.getByText('退票：账户已销户').waitFor();
    expect((await september.locator('.history').textContent())!.match(/退票/g)).to.have.length(1);
  });

  it('CON-14 the start page shows October, and September’s returned payment beside twelve months', async () => {
    const { page, open } = visit;
    await until('September to be counted', STEP_TIMEOUT_MS, async () => {
      const { inbox } = await ask('GET', '/today');
      return inbox.some(({ code, month }) => code === 'PAYMENTS_FAILED' && month === SEPTEMBER) || null;
    });
    await open('/today');
    await page.getByRole('heading', { level: 1, name: '今日' }).waitFor();
    await page.getByText('2026年10月的账单').waitFor();
    await openAllSteps(page);
    await page.getByRole('img', { name: '柱状图' }).waitFor();
    await page.getByRole('row', { name: /2026年9月.*¥240\.00 \(2\).*¥110\.00/ }).waitFor();
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await page.getByRole('link', { name: '1 张账单付款失败' }).click();
    await page.getByText('共 1 条').waitFor();
  });

  it('CON-7 no page says that a bill with the same rent differs by ¥0.00', async () => {
    const { page, moveTo } = visit;
    await moveTo('/today');
    await openAllSteps(page);
    await page.locator('.entry', { hasText: /^2 张账单与我方账单不一致$/ }).waitFor();
    for (const [list, title] of Object.entries({ bills: '账单', differences: '差异' })) {
      await moveTo(`/${list}?billYearMonth=${OCTOBER}&partnerOrgId=${roofs.partner.partnerOrgId}`);
      await page.getByRole('heading', { level: 1, name: title }).waitFor();
      await page
        .getByRole('cell', { name: /^租金一致\s*结算金额/ })
        .nth(1)
        .waitFor();
    }
    await moveTo(`/stations/${order.bills[0]!.stationId}#${OCTOBER}`);
    await page.getByText('租金一致，其他金额不一致').waitFor();
  });

  it('EVT-9 a rejection asks for the internal reason first, shows both, and copies no internal one', async () => {
    const { page, context, moveTo } = visit;
    await moveTo(`/bills?billYearMonth=${OCTOBER}`);
    for (const box of await page.locator('tbody').getByRole('checkbox').all()) await box.check();
    await page.getByRole('button', { name: '核对所选的 2 张' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('radio', { name: '不合格' }).check();
    await dialog.getByRole('textbox').first().fill('怀疑重复计费');
    await dialog.getByLabel('给合作方的说明').fill('请检查结算金额');
    await dialog.getByRole('button', { name: '保存结论' }).click();
    await page
      .getByRole('row', { name: /怀疑重复计费.*给合作方的说明：请检查结算金额/ })
      .first()
      .waitFor();

    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await moveTo(`/stations/${order.bills[0]!.stationId}`);
    const october = page.getByRole('article', { name: '2026年10月' });
    await october.getByText('怀疑重复计费').waitFor();
    await october.getByRole('button', { name: '复制这句话' }).click();
    await page.getByText('已复制').waitFor();
    expect(await page.evaluate('navigator.clipboard.readText()')).to.match(/核对不合格。$/);
  });

  it('CON-14 differences are no open work once every bill of the month has its verdict', async () => {
    const codes = await until('the rejections to be counted', STEP_TIMEOUT_MS, async () => {
      const open = withAllDetails((await ask('GET', `/today?month=${OCTOBER}`)).inbox)
        .filter(({ month }) => month === OCTOBER)
        .map(({ code }) => code);
      return open.includes('NOT_VERIFIED') ? null : open;
    });
    expect(codes).to.include('UNQUALIFIED').and.not.include('BILLS_MISMATCHED');
  });

  it('CON-15 a company’s months lead to its bills, and its orders are found', async () => {
    const { page, moveTo } = visit;
    const choose = async () => {
      await page.getByRole('combobox', { name: '项目公司' }).click();
      await page.keyboard.type('山坡');
      await page.getByTitle('山坡项目公司').click();
      await settle(page);
    };
    await moveTo('/project-company-months');
    await choose();
    await page.getByText('共 2 条').waitFor();
    const september = page.getByRole('row', {
      name: /2026-09.*¥240\.00.*¥240\.00.*¥0\.00.*¥110\.00.*¥110\.00/,
    });
    await september.getByRole('link').last().click();
    await page.getByRole('heading', { level: 1, name: '账单' }).waitFor();
    await settle(page);
    const paid = await page.locator('td[data-heading="已付"]').allTextContents();
    expect(paid).to.have.members(['¥110.00', '¥0.00']);
    await moveTo('/payment-orders');
    await choose();
    await page.getByRole('row', { name: '山坡项目公司' }).waitFor();
    await page.getByText('共 1 条').waitFor();
  });

  it('STM-1 a row of the statements’ overview adds up, with a returned payment among its other lines', async () => {
    await visit.moveTo('/statements');
    const amounts = /¥0\.00\s+.*¥240\.00\s+.*¥20\.00\s+.*¥220\.00\s+.*¥110\.00\s+.*¥110\.00\s+.*¥0\.00$/;
    await visit.page.getByRole('row', { name: amounts }).waitFor();
  });

  it('STA-11 a push that lost to a higher dataVersion says so', async () => {
    await visit.moveTo(`/pushes/${stalePushId}`);
    await visit.page.getByText('已保存的账单有更高的版本号').waitFor();
    await visit.page.getByText('（5）高于本行（3）').first().waitFor();
  });

  it('CON-7 the dialog for a file whose only row does not fit says that the row is kept', async () => {
    const { page, open } = visit;
    await open(order.path);
    await page.getByRole('link', { name: '导入银行结果' }).click();
    const buffer = Buffer.from(
      `付款单明细编号,金额,付款结果,付款时间\n${order.bills[1]!.orderBillId},7.00,成功,${dayOf(new Date().toISOString())}`,
    );
    await page.locator('input[type=file]').setInputFiles({ name: '回盘.csv', mimeType: 'text/csv', buffer });
    await page.getByText('1 行与账面不符，确认导入后').waitFor();
    await page.getByRole('button', { name: '确认导入' }).click();
    await page.getByText('1 行与账面不符，已保留').waitFor();

    // While the order is loaded again, its page must not show what it had before the import.
    const loading = Promise.withResolvers<void>();
    await page.route(`**/api/v1${order.path}`, (route) => loading.promise.then(() => route.continue()), {
      times: 1,
    });
    await page.locator(`main a[href$="${order.path}"]`).first().click();
    await page.getByRole('heading', { level: 1, name: /^付款单\s*$/ }).waitFor();
    loading.resolve();
    await page.getByRole('heading', { level: 1, name: /^付款单 \S/ }).waitFor();
  });

  it('CON-16 the manual opens at the matching page, with its picture, in the user’s language', async () => {
    const { context, page, moveTo } = visit;
    await moveTo('/bills');
    const opened = context.waitForEvent('page');
    await page.getByRole('link', { name: '手册' }).click();
    const manual = await opened;
    await manual.getByRole('heading', { level: 1, name: '核对账单' }).waitFor();
    expect(
      await manual.evaluate("document.querySelector('.manual img').decode().then(() => 'shown')"),
    ).to.equal('shown');
    expect(await findAccessibilityProblems(manual)).to.deep.equal([]);
    await manual.getByRole('link', { name: /目\s?录/ }).click();
    await manual.getByRole('link', { name: '每月的工作' }).click();
    await manual.getByRole('link', { name: '导入银行结果' }).click();
    await manual.locator('h2[id="录入银行结果"]').waitFor();
    await manual.getByRole('button', { name: 'English' }).click();
    await manual.getByRole('heading', { level: 1, name: 'Paying bills' }).waitFor();
    await manual.getByRole('link', { name: 'state and reason' }).click();
    await manual.waitForURL('**/manual/rent#what-is-payable');
    await manual.locator('.manual img').waitFor();
    await manual.evaluate("document.querySelector('.manual img').decode()");
    await manual.getByRole('link', { name: 'record a change' }).click();
    await manual.getByRole('heading', { level: 1, name: 'Changes to a station' }).waitFor();
    await manual.getByRole('button', { name: '中文' }).click();
    await manual.close();
  });

  it('CON-8 on a phone, no cell of a list is out of sight', async () => {
    const { page, moveTo } = visit;
    await page.setViewportSize({ width: 390, height: 800 });
    for (const path of ['/bills', '/differences', '/payment-orders', order.path, '/pushes', '/today']) {
      await moveTo(path);
      expect(await page.locator('main td[data-heading]').count(), path).to.be.above(0);
      expect(await page.evaluate(CELLS_OUT_OF_SIGHT), path).to.deep.equal([]);
    }
    await moveTo('/statements');
    const entry = await page.locator('nav li [aria-current]').boundingBox();
    expect(entry!.x + entry!.width).to.be.within(0, 390);
  });
});
