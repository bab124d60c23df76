/** A finance clerk pays bills in the console: selects and submits them, sees the result, and enters payment results. */
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { recordEarlierPayments } from '../../src/actions/payments/results/earlier-payments.ts';
import type { AskOrThrow } from '../support/api/answer-types.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import {
  type ConsoleWorld,
  DEFAULT_USER,
  settle,
  startConsoleWorld,
} from '../support/browser/console-world.ts';
import { openFromMenu } from '../support/browser/menu.ts';
import { openOptions } from '../support/browser/options.ts';
import { makeMapping, makePartner } from '../support/rows/factory.ts';
import { makeBillWithLock, makeSubmit } from '../support/rows/payment-factory.ts';
import { FULL_RUN, languagesOf } from '../support/run/full-run.ts';
import { askControlOrThrow, until } from '../support/system/rooftally.ts';
import { makeOpenWork } from '../support/worlds/open-work.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 5 * 60_000;
const STEP_TIMEOUT_MS = 60_000;
/** A partner of the example data. Its name begins with 晴耕. */
const PARTNER = '860101';
const MONTH = '2026-10';
const BILLS_TO_PAY = 6;
/** Each language has its own bills: those to pay, and two for a submit that fails. */
const BILLS_PER_LANGUAGE = BILLS_TO_PAY + 2;

interface Bill {
  readonly partnerBillId: string;
  readonly acceptNo: string;
  readonly platformStationId: string;
  readonly partnerStationNo: string;
  readonly householdName: string;
}

/** The labels and texts of the pages in each language. */
const LANGUAGES = [
  {
    locale: 'zh-CN',
    colorScheme: 'light' as const,
    menu: '付款',
    orders: '付款单',
    pay: '付款',
    some: '只付其中一部分',
    next: '下一步：选择账单',
    all: /选择全部 6 张/,
    unfinished: '另有 1 张账单尚未处理完',
    sum: /已选 5 张账单，共 ¥/,
    submit: '提交付款',
    done: /付款单 RIPO-\d+ 已生成/,
    holds: /包含 5 张账单/,
    open: '打开付款单',
    select: '选择',
    failed: '提交失败，没有付款',
    released: '1 张账单都可以重新选择',
    blocked: /1 张现在不能付款/,
    remove: '移除这些账单',
    again: '重新提交',
    tick: '勾选',
    results: /录入所选 1 张的银行结果/,
    paid: '已付',
    stations: '按站号筛选',
    filter: '筛选',
    file: '导入银行结果',
    allPaid: '文件中的付款全部成功',
    record: '确认导入',
    recorded: /已导入 4 行，其中已付 ¥/,
    one: /已选 1 张账单/,
    two: /已选 2 张账单/,
    revise: '修改',
    void: '作废',
    reason: '原因',
    voided: '付款单已作废，其中的账单可以重新付款。',
    toPay: /审核通过。下一步/,
    passes: '审核通过',
    rejects: '审核不通过',
    noReason: '请填写原因。',
    byOther: /请由其他财务人员/,
  },
  {
    locale: 'en-GB',
    colorScheme: 'dark' as const,
    menu: 'Payments',
    orders: 'Payment orders',
    pay: 'Pay bills',
    some: 'Pay only some',
    next: 'Next: select bills',
    all: /Select all 6 bills/,
    sum: /5 bills selected, ¥/,
    submit: 'Submit for payment',
    done: /Payment order RIPO-\d+ is ready/,
    holds: /contains 5 bills/,
    open: 'Open the payment order',
    select: 'Select',
    failed: 'The order could not be submitted. Nothing was paid',
    released: '1 bill can be selected again',
    blocked: /Selected bills that cannot be paid now: 1/,
    remove: 'Remove these bills',
    again: 'Submit again',
    tick: 'Select',
    paid: 'Paid',
    results: /Record bank results \(1\)/,
    stations: 'Filter by station numbers',
    filter: 'Filter',
    file: 'Import the bank’s results',
    allPaid: 'All payments in this file succeeded',
    record: 'Confirm import',
    recorded: /Imported 4 rows with ¥/,
    one: /1 bill selected/,
    two: /2 bills selected/,
    revise: 'Revise',
    void: 'Void',
    reason: 'Reason',
    toPay: /order is approved/,
    unfinished: 'has not ended or has failed: 1',
    passes: 'Approve',
    rejects: 'Reject',
    noReason: 'Please give a reason.',
    byOther: /another clerk must approve/,
    voided: 'The payment order is void. Its bills can be paid with a new order.',
  },
] as const;

describe('console: payments', () => {
  let world: ConsoleWorld;
  let bills: readonly Bill[];

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld();
    bills = await makePayableBills(LANGUAGES.length * BILLS_PER_LANGUAGE);
  });
  after(() => world?.stop());

  const ask: AskOrThrow = (method, path, body) => askControlOrThrow(world.system.url, method, path, body);

  const setVerdict = async (chosen: readonly Bill[], partnerQueryStatus: string) => {
    const verifications = chosen.map(({ partnerBillId, acceptNo }) => ({
      partnerBillId,
      acceptNo,
      partnerQueryStatus,
      reason: partnerQueryStatus === 'VERIFIED' ? null : 'wrong roof',
    }));
    await ask('POST', '/verifications', { verifications });
  };

  /** Verifies bills and returns some that are payable, in the order in which a submit processes them. */
  async function makePayableBills(count: number): Promise<Bill[]> {
    const path = `/differences?billYearMonth=${MONTH}&partnerOrgId=${PARTNER}&status=MATCHED&limit=200`;
    const { items } = (await ask('GET', path)) as { items: Bill[] };
    const payable = `/snapshots?billYearMonth=${MONTH}&partnerOrgId=${PARTNER}&paymentStatus=PAYABLE&limit=200`;
    await setVerdict(items, 'VERIFIED');
    const rows = await until('verified bills to be payable', STEP_TIMEOUT_MS, async () => {
      const answer = (await ask('GET', payable)) as { items: Bill[] };
      return answer.items.length >= count ? answer.items : null;
    });
    return rows
      .slice(0, count)
      .map((row) => items.find(({ partnerBillId }) => partnerBillId === row.partnerBillId)!)
      .sort((one, other) => Number(one.platformStationId) - Number(other.platformStationId));
  }

  for (const [index, words] of languagesOf(LANGUAGES, 'zh-CN').entries()) {
    const billsOfLanguage = (from: number, count: number) =>
      bills.slice(index * BILLS_PER_LANGUAGE + from, index * BILLS_PER_LANGUAGE + from + count);

    const openSelection = async (page: Page, chosen: readonly Bill[]) => {
      await page.goto('/console/today');
      await openFromMenu(page, words.menu);
      await page.getByRole('heading', { name: words.orders, exact: true }).waitFor();
      await page.getByRole('main').getByRole('link', { name: words.pay, exact: true }).click();
      await page.getByRole('region', { name: '晴耕' }).getByRole('link', { name: words.some }).click();
      await page.waitForURL(/partnerOrgId=/);
      await page.getByRole('button', { name: words.stations }).click();
      await page
        .getByRole('dialog')
        .getByRole('textbox')
        .fill(chosen.map((bill) => bill.partnerStationNo).join('\n'));
      await page.getByRole('dialog').getByRole('button', { name: words.filter }).press('Enter');
      await page.getByRole('dialog').waitFor({ state: 'hidden' });
      await page.getByRole('button', { name: words.next }).click();
      await page.waitForURL(/payment-sessions\/\d+/);
      await settle(page);
    };
    /** The clerk who submitted cannot audit the order and sees why. A colleague audits it; a rejection needs a reason. */
    const auditAsColleague = async (page: Page) => {
      await page.getByText(words.byOther).waitFor();
      expect(await page.getByRole('button', { name: words.passes }).count()).to.equal(0);
      const colleague = await world.visit({ ...words, roles: ['clerk'] });
      await colleague.open(new URL(page.url()).pathname.replace('/console', ''));
      expect(await findAccessibilityProblems(colleague.page)).to.deep.equal([]);
      await colleague.page.getByRole('button', { name: words.rejects }).click();
      const dialog = colleague.page.getByRole('dialog');
      await dialog.getByRole('button', { name: words.rejects }).press('Enter');
      await dialog.getByText(words.noReason).waitFor();
      await colleague.page.keyboard.press('Escape');
      for (const box of await colleague.page.locator('.concerns').getByRole('checkbox').all())
        await box.check();
      await colleague.page.getByRole('button', { name: words.passes }).click();
      await colleague.page.getByText(words.toPay).waitFor();
      expect(colleague.browserErrors).to.deep.equal([]);
      await colleague.context.close();
      await page.reload();
      await page.getByText(words.toPay).waitFor();
    };
    const confirm = async (page: Page, label: string) => {
      await page.getByRole('button', { name: label, exact: true }).click();
      const dialog = page.getByRole('dialog');
      // Use the keyboard: a dialog that is still opening moves away from the mouse.
      await dialog.getByRole('button', { name: label, exact: true }).press('Enter');
      await dialog.waitFor({ state: 'hidden' });
    };

    it(`PAY-11 PAY-9 CON-8 "Pay these bills": an order is published and locks them until they are paid, in ${words.locale}`, async function () {
      this.timeout(TEST_TIMEOUT_MS);
      const { page, context, browserErrors } = await world.visit(words);
      const chosen = billsOfLanguage(0, BILLS_TO_PAY);
      // Changes the server's answer, so that the page warns of one bill that is still being processed.
      await page.route(/candidate-totals/, async (route) => {
        const totals = await (await route.fetch()).json();
        await route.fulfill({ json: { ...totals, unfinishedBills: 1 } });
      });
      await openSelection(page, chosen);
      await page.getByText(words.unfinished).waitFor();
      await page.unrouteAll({ behavior: 'wait' });
      await page.getByRole('button', { name: words.all }).click();
      const first = page.getByRole('checkbox', {
        name: `${words.select} ${chosen[0]!.householdName} ${MONTH}`,
        checked: true,
      });
      // Deselects the first of the six bills. Of the other five, one is paid in the dialog below and four by a file.
      await first.click();
      await page.getByRole('status').getByText(words.sum).waitFor();
      await settle(page);
      expect(await findAccessibilityProblems(page)).to.deep.equal([]);
      await page.getByRole('button', { name: words.submit }).click();
      await page.getByText(words.done).waitFor({ timeout: STEP_TIMEOUT_MS });
      await page.getByText(words.holds).waitFor();
      await page.getByRole('link', { name: words.open }).click();
      await settle(page);

      await auditAsColleague(page);
      await page
        .getByRole('checkbox', { name: `${words.tick} ${chosen[1]!.householdName} ${MONTH}` })
        .click();
      await page.getByRole('button', { name: words.results }).click();
      expect(await findAccessibilityProblems(page)).to.deep.equal([]);
      await page.getByRole('dialog').getByRole('button', { name: words.results }).press('Enter');
      await page.getByRole('dialog').waitFor({ state: 'hidden' });
      const orderId = /payment-orders\/(\d+)/.exec(page.url())![1]!;
      await until('the paid bill to be released', STEP_TIMEOUT_MS, async () => {
        const { locks } = await ask('GET', `/payment-orders/${orderId}`);
        return locks.held === 4 ? true : null;
      });

      await page.getByRole('link', { name: words.file }).click();
      const rows = chosen.slice(1).map((bill) => `${bill.partnerStationNo},${MONTH}`);
      const amounts = new Map(
        (await ask('GET', `/payment-orders/${orderId}/bills`)).items.map((bill) => [
          bill.partnerStationNo,
          bill.amount,
        ]),
      );
      const file = rows.map((row) => `${row},${amounts.get(row.split(',')[0]!)}`).join('\n');
      await page.locator('input[type=file]').setInputFiles({
        name: 'bank.csv',
        mimeType: 'text/csv',
        // The headings are: partner's station number, bill month, amount. The file has no results.
        buffer: Buffer.from(`合作方电站编码,账期,金额\n${file}\n`),
      });
      const allPaid = page.getByRole('checkbox', { name: words.allPaid });
      await allPaid.waitFor();
      expect(await page.getByRole('button', { name: words.record }).count()).to.equal(0);
      await allPaid.click();
      await page.getByRole('button', { name: words.record, exact: true }).click();
      await page.getByText(words.recorded).waitFor();
      await settle(page);
      expect(await findAccessibilityProblems(page)).to.deep.equal([]);
      const { paidAmount, amount } = await ask('GET', `/payment-orders/${orderId}`);
      expect(paidAmount).to.equal(amount);
      expect(browserErrors).to.deep.equal([]);
      await context.close();
    });

    it(`PAY-11 PAY-9 a submit that fails releases its bills and says which one to remove; the order is revised and voided, in ${words.locale}`, async function () {
      this.timeout(TEST_TIMEOUT_MS);
      const { page, context, browserErrors } = await world.visit(words);
      const chosen = billsOfLanguage(BILLS_TO_PAY, 2);
      // Use one transaction for each bill, so that the first bill is already locked when the second is refused.
      await page.route('**/submit', (route) =>
        route.continue({ postData: JSON.stringify({ batchSize: 1 }) }),
      );
      await openSelection(page, chosen);
      for (const bill of chosen)
        await page.getByRole('checkbox', { name: `${words.select} ${bill.householdName} ${MONTH}` }).click();
      await page.getByRole('status').getByText(words.two).waitFor();
      await setVerdict(chosen.slice(1), 'UNQUALIFIED');
      await until('the snapshot to have the verdict', STEP_TIMEOUT_MS, async () => {
        const { items } = await ask(
          'GET',
          `/snapshots?platformStationId=${chosen[1]!.platformStationId}&billYearMonth=${MONTH}`,
        );
        return items[0]!.paymentStatus === 'UNQUALIFIED' ? true : null;
      });
      await page.getByRole('button', { name: words.submit, exact: true }).click();
      await page.getByText(words.failed).waitFor({ timeout: STEP_TIMEOUT_MS });
      await page.getByText(words.released).waitFor({ timeout: STEP_TIMEOUT_MS });
      await page.getByText(words.blocked).waitFor();
      await settle(page);
      expect(await findAccessibilityProblems(page)).to.deep.equal([]);
      await page.getByRole('button', { name: words.remove }).click();
      await page.getByRole('status').getByText(words.one).waitFor();
      await page.getByRole('button', { name: words.again, exact: true }).click();
      await page.getByText(words.done).waitFor({ timeout: STEP_TIMEOUT_MS });
      await page.getByRole('link', { name: words.open }).click();
      await settle(page);
      await confirm(page, words.revise);
      await page.waitForURL(/payment-sessions\/\d+/);
      await page.getByRole('status').getByText(words.one).waitFor();
      await page.getByRole('button', { name: words.submit, exact: true }).click();
      await page.getByText(words.done).waitFor({ timeout: STEP_TIMEOUT_MS });
      await page.getByRole('link', { name: words.open }).click();
      await settle(page);
      await page.getByRole('button', { name: words.void, exact: true }).click();
      await page.getByRole('dialog').getByLabel(words.reason).fill('test');
      await page.getByRole('dialog').getByRole('button', { name: words.void, exact: true }).press('Enter');
      await page.getByText(words.voided).waitFor({ timeout: STEP_TIMEOUT_MS });
      expect(browserErrors).to.deep.equal([]);
      await context.close();
    });
  }

  it('CON-71 a tick draws no other row again, builds no formatter, and does not read the list again', async () => {
    const opening = { partnerOrgId: PARTNER, months: [MONTH], creatorUserId: DEFAULT_USER };
    const { page, context, open } = await world.visit({ locale: 'en-GB' });
    // Each row that is drawn formats its amounts.
    await context.addInitScript(`
      globalThis.counted = { formatters: 0, amounts: [] };
      Intl.NumberFormat = class extends Intl.NumberFormat {
        constructor(...given) { super(...given); counted.formatters++; }
        get format() { return (value) => (counted.amounts.push(value), super.format(value)); }
      };
    `);
    const ticks = page.locator('tbody input[type=checkbox]:enabled');
    const countTick = async (result: string) => {
      await page.evaluate('counted = { formatters: 0, amounts: [] }');
      await ticks.first().click();
      await page.getByText(result).waitFor();
      await settle(page);
      return page.evaluate<{ formatters: number; amounts: string[] }>('counted');
    };
    const { id } = await ask('POST', '/payment-sessions', opening);
    await open(`/payment-sessions/${id}`);
    const lists: string[] = [];
    page.on('request', (request) => request.url().includes('/candidates?') && lists.push(request.url()));
    expect((await countTick('1 bill selected')).formatters).to.equal(0);
    expect(await page.locator('tbody input:checked').count()).to.equal(1);
    expect(lists).to.deep.equal([]);

    await open('/bills?state=TO_CHECK');
    const rows = await ticks.count();
    expect(rows).to.be.above(20);
    const { formatters, amounts } = await countTick('Verify the 1 selected');
    expect(formatters).to.equal(0);
    expect(amounts.length, 'formatted amounts').to.be.below(rows);
    await ticks.nth(3).click({ modifiers: ['Shift'] });
    await page.getByText('Verify the 4 selected').waitFor();
    await context.close();
  });

  it('PAY-11 the clerk sees why a bill could not be selected', async () => {
    const opening = { partnerOrgId: PARTNER, months: [MONTH], creatorUserId: DEFAULT_USER };
    const { page, context, open } = await world.visit({ locale: 'en-GB' });
    const { id } = await ask('POST', '/payment-sessions', opening);
    await open(`/payment-sessions/${id}`);
    const detail = 'Nothing was selected.';
    await page.route(`**/${id}/bills`, (route) => route.fulfill({ status: 422, json: { detail } }));
    await page.locator('tbody').getByRole('checkbox').first().click();
    await page.getByText(detail).waitFor();
    await context.close();
  });

  if (FULL_RUN)
    it('PAY-18 the clerk sees that the totals are renewed, and the blocked bills are then read again', async () => {
      const opening = { partnerOrgId: PARTNER, months: [MONTH], creatorUserId: DEFAULT_USER };
      const { page, context } = await world.visit({ locale: 'en-GB' });
      const { id } = await ask('POST', '/payment-sessions', opening);
      // The answers of a large month whose stored totals name no blocked bill yet.
      const totals = await ask('GET', `/payment-sessions/${id}/candidate-totals`);
      let outdated = true;
      await page.route('**/candidate-totals?*', (route) => route.fulfill({ json: { ...totals, outdated } }));
      await page.route('**/candidates?*', (route) =>
        outdated ? route.fulfill({ json: { items: [], nextCursor: null } }) : route.continue(),
      );
      await page.goto(`/console/payment-sessions/${id}?view=others`);
      const hint = page.getByText('Updating the totals…');
      await hint.waitFor();
      await page.getByText('No bill is blocked.').waitFor();
      outdated = false;
      await page.locator('.ant-table-row').first().waitFor();
      expect(await hint.count()).to.equal(0);
      await context.close();
    });

  if (FULL_RUN)
    it('PAY-13 a clerk sees an earlier payment in a month without a bill, and reverses it', async () => {
      const { store } = world.system;
      const { partnerOrgId } = await makePartner(store);
      const { partnerStationNo, platformStationId } = await makeMapping(store, partnerOrgId);
      const station = { partnerOrgId, partnerStationNo, platformStationId: platformStationId! };
      const payment = {
        ...station,
        billYearMonth: '2026-03',
        amount: '86.50',
        paidTime: null,
        remark: '现金',
      };
      await store.transaction('test', (tx) =>
        recordEarlierPayments(tx, [payment], { importId: '1', actor: 'Lin' }),
      );
      const { page, context, open, browserErrors } = await world.visit({ locale: 'zh-CN' });
      await open(`/earlier-payments?partnerOrgId=${partnerOrgId}`);
      await page.getByRole('link', { name: partnerStationNo }).click();
      await page.getByText('此前已付款 ¥86.50').waitFor();
      await page.goBack();
      await page.getByRole('link', { name: '导入历史付款' }).waitFor();
      await page.locator('.totals').getByText('86.50').waitFor();
      await page.getByRole('button', { name: /冲\s?销/ }).click();
      const dialog = page.getByRole('dialog');
      await dialog.getByLabel('原因').fill('电站填错');
      await dialog.getByRole('button', { name: /冲\s?销/ }).click();
      await page.getByRole('row', { name: '电站填错' }).getByText('已冲销').waitFor();
      // CON-9: a reversed payment counts only in the list of the reversed ones.
      await page.locator('.totals').getByText('0.00').waitFor();
      await open(`/earlier-payments?partnerOrgId=${partnerOrgId}&status=REVERSED`);
      await page.locator('.totals').getByText('86.50').waitFor();
      expect(browserErrors).to.deep.equal([]);
      await context.close();
    });

  if (FULL_RUN)
    it('PAY-8 PAY-11 a clerk approves a month that was paid to another partner, and hands over a payment order', async () => {
      // A new partner with a payment order, and with a bill that needs the approval of a second payment.
      const { partnerOrgId, orderId } = await makeOpenWork(world.system);
      const { page, context, open, browserErrors } = await world.visit({ locale: 'en-GB' });
      const dialog = page.getByRole('dialog');
      await open(`/double-payment-approvals?partnerOrgId=${partnerOrgId}`);
      await page.getByRole('button', { name: 'Approve payment' }).click();
      await dialog.getByLabel('Reason').fill('Agreed with both');
      await dialog.getByRole('button', { name: 'Approve payment' }).press('Enter');
      await page.getByText('No bill is held back').waitFor();
      await page.getByRole('row', { name: 'Agreed with both' }).getByText(DEFAULT_USER).waitFor();

      // Puts an empty page before the list of users, so that the clerk is on the second page.
      await page.route(/\/v1\/users\?/, (route) => {
        const url = new URL(route.request().url());
        if (!url.searchParams.has('cursor'))
          return route.fulfill({ json: { items: [], nextCursor: 'next' } });
        url.searchParams.delete('cursor');
        return route.continue({ url: url.href });
      });
      await open(`/payment-orders/${orderId}`);
      await page.getByRole('button', { name: 'Hand over' }).click();
      await dialog.getByLabel('New person responsible').fill(DEFAULT_USER);
      await settle(page);
      await openOptions(page, DEFAULT_USER).click();
      await dialog.getByRole('button', { name: 'Hand over' }).click();
      await page.locator('.ant-descriptions').getByText(DEFAULT_USER).waitFor();
      expect(browserErrors).to.deep.equal([]);
      await context.close();
    });

  if (FULL_RUN)
    it('CON-12 the day of a payment is a day in Shanghai, wherever the browser is', async () => {
      const { store } = world.system;
      const submit = await makeSubmit(store, {
        order: { partner_org_id: PARTNER, current_publish_version: '1', audit_status: 'APPROVED' },
        session: { partner_org_id: PARTNER, status: 'PUBLISHED' },
        version: { version_build_status: 'PUBLISHED' },
      });
      await makeBillWithLock(store, submit, { lock: { lock_status: 'ACTIVE' } });
      const { page, context, open } = await world.visit({ locale: 'en-GB', timezoneId: 'Pacific/Auckland' });
      // 30 November in Shanghai, 1 December in Auckland.
      await page.clock.setFixedTime('2026-11-30T15:00:00Z');
      await open(`/payment-orders/${submit.orderId}`);
      await page.locator('tbody').getByRole('checkbox').click();
      await page.getByRole('button', { name: 'Record bank results (1)' }).click();
      const day = page.getByRole('dialog').getByLabel('Payment date');
      expect(await day.inputValue()).to.equal('2026-11-30');
      const untilShown = (text: string) =>
        until(`the field to show ${text}`, 10_000, async () => (await day.inputValue()) === text || null);
      for (const [typed, notice] of [
        ['2026-12-01', 'cannot be chosen here'],
        ['yesterday', 'is not a valid date'],
      ] as const) {
        await day.fill(typed);
        await page.getByRole('dialog').getByRole('textbox').last().focus();
        await page.getByText(notice).waitFor();
        await untilShown('2026-11-30');
      }
      await day.fill('2026-12-02');
      await day.press('Tab');
      await untilShown('2026-11-30');
      await page
        .getByRole('dialog')
        .getByRole('radio', { name: 'Paid' })
        .and(page.locator(':focus'))
        .waitFor();
      await day.fill('2026年11月27日');
      await day.press('Enter');
      await untilShown('2026-11-27');
      await day.fill('2026/11/28');
      const sent = page.waitForRequest(/payment-results/);
      await page.getByRole('dialog').getByRole('button', { name: 'Record bank results (1)' }).press('Enter');
      const [result] = (await sent).postDataJSON().results;
      expect(Date.parse(result.paidTime)).to.be.within(
        Date.parse('2026-11-28T00:00:00+08:00'),
        Date.parse('2026-11-28T23:59:59+08:00'),
      );
      await context.close();
    });
});
