/** A clerk records a return, reverses a payment, and decides the bank's reports in the console. */

import { expect } from 'chai';
import { dayOf } from '../../../src/domain/month.ts';
import type { AskOrThrow } from '../../support/api/answer-types.ts';
import { decideOrder } from '../../support/api/approval.ts';
import { findAccessibilityProblems } from '../../support/browser/accessibility.ts';
import {
  type ConsoleWorld,
  settle,
  startConsoleWorld,
  type Visit,
} from '../../support/browser/console-world.ts';
import { openAllSteps } from '../../support/browser/follow-figures.ts';
import { askControlOrThrow, until } from '../../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 5 * 60_000;
const STEP_TIMEOUT_MS = 60_000;
/** A partner of the example data. */
const PARTNER = '860101';
const MONTH = '2026-10';
/** The console asks about a result that is dated before its order (RES-14). */
const paidTime = () => new Date().toISOString();

describe('console: returns and unmatched results', function () {
  this.timeout(TEST_TIMEOUT_MS);
  let world: ConsoleWorld;
  let visit: Visit;
  /** Payable bills that no test has taken yet. */
  let unused: string[];
  const ask: AskOrThrow = (method, path, body) => askControlOrThrow(world.system.url, method, path, body);

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld();
    const ofMonth = `billYearMonth=${MONTH}&partnerOrgId=${PARTNER}`;
    const { items } = await ask('GET', `/differences?${ofMonth}&status=MATCHED&limit=20`);
    const verifications = items.map(({ partnerBillId, acceptNo }) => ({
      partnerBillId,
      acceptNo,
      partnerQueryStatus: 'VERIFIED',
    }));
    await ask('POST', '/verifications', { verifications });
    unused = await until('payable bills', STEP_TIMEOUT_MS, async () => {
      const payable = (await ask('GET', `/snapshots?${ofMonth}&paymentStatus=PAYABLE`)).items;
      return payable.length >= 8 ? payable.map(({ partnerBillId }) => partnerBillId!) : null;
    });
    visit = await world.visit({ locale: 'zh-CN' });
  });
  after(() => world?.stop());
  afterEach(() => expect(visit.browserErrors).to.deep.equal([]));

  /** A program selects and submits the bills, as soon as they are payable. */
  async function publish(partnerBillIds: readonly string[]) {
    const { id } = await ask('POST', '/payment-sessions', { partnerOrgId: PARTNER, months: [MONTH] });
    await until('the bills to be selectable', STEP_TIMEOUT_MS, async () => {
      const { items } = await ask('GET', `/payment-sessions/${id}/candidates?selectable=true&limit=200`);
      return partnerBillIds.every((one) => items.some(({ partnerBillId }) => partnerBillId === one)) || null;
    });
    await ask('POST', `/payment-sessions/${id}/bills`, { partnerBillIds });
    const { paymentOrderId, paymentOrderVersionId } = await ask('POST', `/payment-sessions/${id}/submit`, {});
    const path = `/payment-orders/${paymentOrderId}` as const;
    await until('the audit to begin', STEP_TIMEOUT_MS, async () => (await ask('GET', path)).auditStatus);
    const approve = () =>
      decideOrder(world.system, path, {
        eventId: `audit-${id}`,
        paymentOrderVersionId,
        result: 'APPROVED',
      });
    return { path, paymentOrderVersionId, approve, bills: (await ask('GET', `${path}/bills`)).items };
  }

  it('RES-5 RES-6 RES-7 a clerk records a return and reverses a payment, and the next auditor sees both', async () => {
    const { page, open } = visit;
    const dialog = page.getByRole('dialog');
    const chosen = unused.splice(0, 2);
    const { path, paymentOrderVersionId, bills, approve } = await publish(chosen);
    await approve();
    const results = bills.map(({ orderBillId, amount }) => ({
      eventId: `paid-${orderBillId}`,
      outcome: 'PAID',
      orderBillId,
      amount,
      paidTime: paidTime(),
    }));
    await ask('POST', `${path}/payment-results`, { paymentOrderVersionId, results });

    await open(`/stations/${bills[0]!.stationId}#${MONTH}`);
    await page.getByRole('button', { name: '登记退票' }).click();
    await dialog.getByLabel('银行给出的退票原因').fill('账户已销户');
    await dialog.getByRole('button', { name: '登记退票' }).click();
    await page.getByText('退票：账户已销户').waitFor();
    await open(`/stations/${bills[1]!.stationId}#${MONTH}`);
    await page.getByRole('button', { name: /冲\s?销/ }).click();
    await dialog.getByLabel('原因').fill('勾错了行');
    await dialog.getByRole('button', { name: /冲\s?销/ }).click();
    await dialog.waitFor({ state: 'hidden' });
    expect((await ask('GET', path)).paidAmount).to.equal('0.00');
    await until('the month to be payable again', STEP_TIMEOUT_MS, async () => {
      const { months } = await ask('GET', `/stations/${bills[0]!.stationId}/months?to=${MONTH}`);
      return months[0]!.outcome.code === 'PAYMENT_RETURNED' || null;
    });
    await open(`/stations/${bills[0]!.stationId}#${MONTH}`);
    await page.getByText(/被银行退回.*账户已销户.*请核实收款账户/).waitFor();

    await open((await publish(chosen)).path);
    await page.getByText('可能已付过 · 2 张').waitFor();
    for (const name of ['账户已销户', '勾错了行']) await page.getByRole('row', { name }).waitFor();
    await page.getByRole('checkbox', { name: '已核实: 可能已付过' }).waitFor();
  });

  it('RES-1 RES-3 RES-4 a clerk imports the bank’s file for a void order, and books one result and dismisses one', async () => {
    const { page, open } = visit;
    const dialog = page.getByRole('dialog');
    const { path, paymentOrderVersionId, bills, approve } = await publish(unused.splice(0, 2));
    await approve();
    await ask('POST', `${path}/void`, {});
    await until(
      'the release',
      STEP_TIMEOUT_MS,
      async () => (await ask('GET', path)).locks.held === 0 || null,
    );

    await open(path);
    await page.getByRole('link', { name: '导入银行结果' }).click();
    const lines = bills.map(
      ({ orderBillId, amount }) => `${orderBillId},${amount},成功,${dayOf(paidTime())}`,
    );
    const buffer = Buffer.from(['付款单明细编号,金额,付款结果,付款时间', ...lines].join('\n'));
    await page.locator('input[type=file]').setInputFiles({ name: '回盘.csv', mimeType: 'text/csv', buffer });
    await page.getByText('2 行与账面不符，确认导入后').waitFor();
    await page.getByRole('button', { name: '确认导入' }).click();
    await page.getByText('2 行与账面不符，已保留').waitFor();

    await open('/today');
    await openAllSteps(page);
    await page.getByRole('link', { name: /2 条银行结果与账面不符/ }).click();
    for (const [at, label] of ['入账（1）', '忽略（1）'].entries()) {
      await page.getByRole('row', { name: bills[at]!.partnerStationNo! }).getByRole('checkbox').click();
      await settle(page);
      if (at === 0) expect(await findAccessibilityProblems(page)).to.deep.equal([]);
      await page.getByRole('button', { name: label }).click();
      await dialog.getByLabel('原因').fill('已查看银行流水');
      await dialog.getByRole('button', { name: label }).click();
      await page.getByRole('row', { name: bills[at]!.partnerStationNo! }).waitFor({ state: 'detached' });
    }
    await page.getByText('没有不符的银行结果').waitFor();
    expect((await ask('GET', path)).paidAmount).to.equal(bills[0]!.amount);

    const { orderBillId, amount } = bills[0]!;
    const second = { eventId: 'second', outcome: 'PAID', orderBillId, amount: '1.00', paidTime: paidTime() };
    const refused = await ask('POST', `${path}/payment-results`, {
      paymentOrderVersionId,
      results: [second],
    }).catch(String);
    expect(refused).to.include('ORDER_NOT_OPEN');
    await page.reload();
    await page.getByRole('row', { name: bills[0]!.partnerStationNo! }).getByRole('checkbox').click();
    await page.getByRole('button', { name: '入账（1）' }).click();
    const total = (Number(amount) + 1).toLocaleString('en', { minimumFractionDigits: 2 });
    await dialog.getByText(new RegExp(`入账后共 \\D*${total}`)).waitFor();
  });

  it('RES-2 RES-4 a clerk takes back a return that was clicked by mistake, and declares a repeat a second payment', async () => {
    const { page, open } = visit;
    const dialog = page.getByRole('dialog');
    const { path, bills, approve } = await publish(unused.splice(0, 2));
    await approve();
    const [paid, pending] = [bills[0]!, bills[1]!];
    const paidAmount = async () => (await ask('GET', path)).paidAmount;
    const upload = async (...lines: string[]) => {
      await open(path);
      await page.getByRole('link', { name: '导入银行结果' }).click();
      const buffer = Buffer.from(['付款单明细编号,金额,付款结果,付款时间', ...lines].join('\n'));
      await page
        .locator('input[type=file]')
        .setInputFiles({ name: '回盘.csv', mimeType: 'text/csv', buffer });
    };
    const confirm = async (name: string, reason?: string) => {
      await page.getByRole('button', { name }).first().click();
      if (reason !== undefined) await dialog.getByLabel('原因').fill(reason);
      await dialog.getByRole('button', { name }).click();
      await dialog.waitFor({ state: 'hidden' });
    };
    /** The newest report is the first in the list, and the last in the dialog. */
    const decideNewest = async (fact: string, outlook: string | RegExp) => {
      await page
        .getByRole('button', { name: /^处\s?理$/ })
        .first()
        .click();
      await dialog.getByRole('combobox').last().click();
      await page.getByTitle(fact).last().click();
      await dialog.getByText(outlook).waitFor();
      await dialog.getByLabel('原因').fill('已查看银行流水');
      await settle(page);
      expect(await findAccessibilityProblems(page)).to.deep.equal([]);
      await dialog.getByRole('button', { name: /保\s?存/ }).click();
      await dialog.waitFor({ state: 'hidden' });
    };
    const paidLine = `${paid.orderBillId},${paid.amount},成功,${dayOf(paidTime())}`;

    await upload(paidLine, `${pending.orderBillId},${pending.amount},处理中,`);
    await page.getByRole('cell', { name: /^(结果\s*)?银行处理中$/ }).waitFor();
    expect(await page.getByText('被拒绝').count()).to.equal(0);
    await page.getByRole('button', { name: '确认导入' }).click();
    await page.getByText('已导入 1 行').waitFor();

    await open(`/stations/${paid.stationId}#${MONTH}`);
    await confirm('登记退票', '点错了农户');
    expect(await paidAmount()).to.equal('0.00');
    await page.getByRole('button', { name: '银行结果' }).click();
    const returned = page.getByRole('row', { name: '点错了农户' });
    await returned.getByText('手工录入').waitFor();
    await decideNewest('不属实：银行并未如此', '已付清');
    await returned.getByText('已忽略').waitFor();
    expect(await paidAmount()).to.equal(paid.amount);

    await upload(paidLine);
    await page.getByText(/该行与结果 \d+ 重复/).waitFor();
    // An upload that was not confirmed has stored nothing.
    await upload(paidLine);
    await page.getByRole('button', { name: '确认导入' }).click();
    await page.getByRole('link', { name: '银行结果' }).click();
    await page.getByText(/^与结果 \d+ 重复/).waitFor();
    expect(await paidAmount()).to.equal(paid.amount);
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await decideNewest('属实：银行确实如此', /^多付/);
    await page.getByText('没有符合条件的银行结果').waitFor();
    expect(await paidAmount()).to.equal((2 * Number(paid.amount)).toFixed(2));

    await upload(paidLine);
    await page.getByText('没有可以导入的新内容').waitFor();
  });

  it('RES-15 a clerk marks an unfamiliar reason as final, decides its transfer, and removes the mark', async () => {
    const { page, open } = visit;
    const dialog = page.getByRole('dialog');
    const { path, paymentOrderVersionId, bills, approve } = await publish(unused.splice(0, 1));
    await approve();
    const { orderBillId } = bills[0]!;
    const results = [{ eventId: 'unfamiliar', outcome: 'FAILED', orderBillId, reason: 'E17 收款行拒收' }];
    await ask('POST', `${path}/payment-results`, { paymentOrderVersionId, results });
    const confirm = async (name: string | RegExp) => {
      await dialog.getByRole('button', { name }).click();
      await dialog.waitFor({ state: 'hidden' });
    };

    await open('/unmatched-results');
    const row = page.getByRole('row', { name: '无法根据该原因确定付款最终失败' });
    await row.getByRole('button', { name: '设为最终失败原因' }).click();
    await confirm('设为最终失败原因');
    const heading = page.getByText('已设为最终失败的原因');
    await heading.waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await row.getByRole('checkbox').click();
    await page.getByRole('button', { name: '入账（1）' }).click();
    await dialog.getByLabel('原因').fill('已向银行核实');
    await confirm('入账（1）');
    await row.waitFor({ state: 'detached' });

    await page.getByRole('button', { name: /删\s?除/ }).click();
    await confirm(/删\s?除/);
    await heading.waitFor({ state: 'detached' });
  });

  it('CON-9 only the open bank results have a total', async () => {
    const { page, open } = visit;
    const { path, paymentOrderVersionId, bills, approve } = await publish(unused.splice(0, 1));
    await approve();
    const results = [
      { eventId: 'total', outcome: 'FAILED', orderBillId: bills[0]!.orderBillId, reason: 'E18' },
    ];
    await ask('POST', `${path}/payment-results`, { paymentOrderVersionId, results });

    await open('/unmatched-results');
    await page.locator('.totals').waitFor();
    await open('/unmatched-results?status=ALL');
    await page.locator('.ant-table-row').first().waitFor();
    expect(await page.locator('.totals').count()).to.equal(0);
  });
});
