/** The steps of the month across two partners: one ZIP for the cashier, and one sign-off. Through the API and in a browser. */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { CFB } from '@e965/xlsx';
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { renewAllStale } from '../../src/actions/owed/jobs/renew-accounts.ts';
import { BANK_PRESETS } from '../../src/domain/payments/lists/bank-presets.ts';
import { BankAccount } from '../../src/store/entities/bank-account.ts';
import { alias, sql } from '../../src/store/statement.ts';
import { APRIL, type Books, debitOf, FEE, openBooks } from '../bank/bank-set-up.ts';
import { type Order, openTreasury, type Treasury, transfersOf } from '../payments/lists/transfers-set-up.ts';
import { decideOrder } from '../support/api/approval.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { settle, signIn } from '../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { givePayees } from '../support/rows/payees.ts';
import { ask, makePayableRoofs, submitAll } from '../support/worlds/payments.ts';

const accounts = alias(BankAccount);

function pathsIn(zip: Buffer): string[] {
  const { FullPaths } = CFB.read(zip, { type: 'buffer' });
  return (FullPaths as string[])
    .filter((path) => path.endsWith('.csv'))
    .map((path) => Buffer.from(path.replace('Root Entry/', ''), 'latin1').toString());
}

describe('the steps of the month', function () {
  this.timeout(5 * 60_000);
  let office: Treasury;
  let first: Books;
  let second: Books;
  beforeEach(async () => {
    office = await openTreasury();
    first = await openBooks(office);
    second = await openBooks(office);
  });
  afterEach(async () => {
    await closeContexts();
    await office.world.close();
  });

  const openSteps = async () =>
    (await office.get('/today')).steps
      .filter(({ state }) => state === 'OPEN')
      .map(({ step, amount, isNext }) => `${step} ${amount}${isNext ? ' next' : ''}`);
  const due = async () => (await office.get('/due-bank-files')).files;
  const zipOf = (batches: string, who?: 'Wang' | 'Chen') =>
    office.download(`/bank-files?batches=${batches}`, who);
  const downloadsOf = async (order: Order) => (await order.batches()).map(({ downloads }) => downloads);

  async function approveBoth(): Promise<[Order, Order]> {
    await first.company.saveTemplate({ format: 'csv', transfersMax: 1 });
    await second.company.saveTemplate({ format: 'csv' });
    return [await first.company.approveOrder(), await second.company.approveOrder()];
  }

  async function listBoth() {
    const [one, other] = await approveBoth();
    await one.makeList();
    await other.makeList();
    return { one, other, all: `${one.id}-1,${one.id}-2,${other.id}-1` };
  }

  async function openToday(): Promise<Page> {
    const context = await (await getBrowser()).newContext({
      locale: 'zh-CN',
      reducedMotion: 'reduce',
      viewport: { width: 1360, height: 900 },
      baseURL: office.world.plane.url,
    });
    context.setDefaultTimeout(60_000);
    // This world has the API without workers, so that the test decides when work is done. It does not serve the console.
    await context.route('**/console/**', (route) => {
      const file = /\/console\/(.+\.\w+)$/.exec(route.request().url())?.[1] ?? 'index.html';
      return route.fulfill({ path: join(import.meta.dirname, '../../console/dist', file) });
    });
    const page = await context.newPage();
    await page.goto('/admin/login');
    await signIn(page, 'Lin');
    await page.waitForURL((url) => !url.pathname.endsWith('/login'));
    await page.goto('/console/today');
    return page;
  }

  const press = (page: Page, name: string | RegExp) =>
    page.getByRole('button', { name, exact: true }).click();
  async function saved(page: Page, name: string | RegExp): Promise<Buffer> {
    const [download] = await Promise.all([page.waitForEvent('download'), press(page, name)]);
    return readFile(await download.path());
  }

  it('INB-4 the money of all months moves from step to step', async () => {
    expect(await openSteps()).to.deep.equal(['ORDER 1320.00 next']);
    await first.company.saveTemplate();
    const order = await first.company.approveOrder(['2026-02', '2026-03']);
    expect(await openSteps()).to.deep.equal(['ORDER 880.00 next', 'BANK 440.00']);
    await submitAll(office.world, second.company.roofs);
    await second.company.drain();
    await order.makeList();
    await order.download();
    expect(await openSteps()).to.deep.equal(['ORDER 220.00 next', 'AUDIT 660.00', 'RESULTS 440.00']);
  });

  it('INB-4 RPT-2 each transfer of an order counts once: withdrawn, to download, at the bank, or payable again', async () => {
    const company = await office.addCompany(5);
    await company.saveTemplate({ transfersMax: 1 });
    const order = await company.approveOrder();
    await order.makeList();
    const change = async (who: 'Lin' | 'Wang', path: string) => {
      expect((await office.post(who, `${order.path}/batches/${path}`)).status).to.be.below(300);
      await company.drain();
    };
    const figures = async () => {
      const { inbox } = await office.get('/today');
      await renewAllStale(office.world.store);
      return [
        ...(await openSteps()).map((step) => step.replace(' next', '')),
        ...inbox
          .filter(({ code }) => code === 'ORDER_CONFIRM_WITHDRAWAL')
          .map((one) => `withdrawn ${one.amount}`),
        `due ${(await due()).map(({ batch }) => batch!.batchNo)}`,
        `forecast ${(await office.get('/reports/cash-forecast')).total.atBank}`,
      ].join(', ');
    };
    const files = [];
    for (const batchNo of [1, 2, 3, 4]) files.push((await order.download(`batchNo=${batchNo}`)).bytes);
    expect(await figures()).to.equal('ORDER 1320.00, BANK 330.00, RESULTS 1320.00, due 5, forecast 1320.00');
    await change('Lin', '1/withdraw');
    await change('Lin', '2/withdraw');
    expect(await figures()).to.equal(
      'ORDER 1320.00, BANK 330.00, RESULTS 660.00, withdrawn 660.00, due 5, forecast 660.00',
    );
    await change('Wang', '1/release');
    await order.download('batchNo=5');
    expect(await figures()).to.equal(
      'ORDER 1650.00, RESULTS 990.00, withdrawn 330.00, due , forecast 990.00',
    );
    await change('Wang', '2/release');
    expect(await figures()).to.equal('ORDER 1980.00, RESULTS 990.00, due , forecast 990.00');
    // The only result is a failure, so nothing is paid.
    await office.upload(
      transfersOf(files[2]!).map((one) => ({ ...one, result: '失败' })),
      order,
    );
    await company.drain();
    expect(await figures()).to.equal('ORDER 2310.00, RESULTS 660.00, due , forecast 660.00');
    await office.post('Lin', `${order.path}/payment-list/withdrawals`, order.version);
    expect(await figures()).to.equal('ORDER 2310.00, due , forecast 0.00');
  });

  it('INB-4 ROF-2 ROF-8 Today shows a withdrawn batch beside one at the bank, and the household’s page follows its failure', async () => {
    const { company } = first;
    await company.saveTemplate({ transfersMax: 1 });
    const order = await company.approveOrder();
    await order.makeList();
    const transfers = transfersOf((await order.download()).bytes);
    await office.post('Wang', `${order.path}/batches/2/withdraw`);
    const page = await openToday();
    await page.getByRole('listitem', { name: '银行结果' }).getByText('¥330.00').waitFor();
    await page.getByRole('listitem').filter({ hasText: '处理已撤销的批次' }).getByText('¥330.00').waitFor();

    await office.upload(
      transfers.map((one) => ({ ...one, result: '失败' })),
      order,
    );
    await page.goto(`/console/own-stations/${company.stations[0]}`);
    const notice = page.getByText('正在重新计算…').first();
    await notice.waitFor();
    await company.drain();
    await notice.waitFor({ state: 'hidden' });
    await page.getByRole('tab', { name: '银行转账' }).click();
    await page.getByRole('listitem').filter({ hasText: '¥330.00 转账失败' }).waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
  });

  it('INB-4 INB-7 a rejected order waits in the step of the order', async () => {
    const { orderId, versionId: paymentOrderVersionId } = await submitAll(office.world, first.company.roofs);
    await first.company.drain();
    await decideOrder(office.world, `/payment-orders/${orderId}`, {
      paymentOrderVersionId,
      eventId: 'no',
      result: 'REJECTED',
    });
    await first.company.drain();
    expect(await openSteps()).to.deep.equal(['ORDER 660.00 next']);
    const { steps, toPay, inbox } = await office.get('/today');
    expect(inbox.find(({ code }) => code === 'ORDER_REVISE')).to.include({ count: 1, amount: null });
    expect([steps[2]!.amount, toPay.amount]).to.deep.equal(['660.00', '660.00']);
  });

  it('INB-6 the failed transfers of three months are one line, with their card on hold', async () => {
    const { all } = await first.send();
    await first.answer(all.slice(0, 1), '失败');
    await office.post('Lin', `/bank-accounts/${first.company.payees[0]!.id}/hold`);
    const lines = (await office.get('/today')).inbox
      .map((line) => [line, ...line.details].map(({ code, count }) => `${code} ${count}`).join(' > '))
      .filter((line) => /FAIL|HELD/.test(line));
    expect(lines).to.deep.equal(['TRANSFERS_FAILED 3 > ACCOUNTS_HELD 1']);
    const page = await openToday();
    await page.getByRole('link', { name: '失败转账：3 张账单尚未重付' }).click();
    await page.locator('.totals').getByText('¥330.00').waitFor();
  });

  it('INB-9 a dialog keeps its input while the figures behind it change, and the page then catches up', async () => {
    const { all } = await first.send();
    await first.answer(all);
    await first.statement([...all.map((one) => debitOf(one)), FEE]);
    const page = await openToday();
    await page.clock.install();
    const { accountId, month } = await first.month();
    await page.goto(`/console/bank/reconciliation?accountId=${accountId}&month=${month}`);
    const row = page.locator('.ant-table-row');
    await row.getByRole('checkbox').check();
    await press(page, '标为其他业务');
    const reason = page.getByRole('dialog').getByRole('textbox');
    await reason.fill('银行手续费');

    await first.decide('OTHER', await first.lines());
    const requests: string[] = [];
    page.on('request', (request) => requests.push(request.url()));
    await page.clock.fastForward('02:00');
    await page.evaluate(
      `for (const name of ['visibilitychange', 'offline', 'online']) dispatchEvent(new Event(name))`,
    );
    await settle(page);
    expect([await reason.inputValue(), requests]).to.deep.equal(['银行手续费', []]);
    await press(page, '取消');
    await row.waitFor({ state: 'detached' });
  });

  it('INB-9 a busy server is asked again for a card number, but not for a change, whose dialog keeps its input', async () => {
    const [payee] = await givePayees(office.world.store, [first.company.stations[0]!], { isWaiting: true });
    const page = await openToday();
    const sent = { reveal: 0, approve: 0 };
    for (const name of ['reveal', 'approve'] as const)
      await page.route(`**/bank-accounts/*/${name}`, (route) =>
        ++sent[name] > 1
          ? route.continue()
          : route.fulfill({ status: 503, json: { code: 'BUSY', detail: '相同数据正被其他请求修改' } }),
      );
    await page.goto('/console/bank-accounts?status=WAITING');
    await press(page, '批准');
    const dialog = page.getByRole('dialog');
    await dialog.getByText(payee!.accountNo).waitFor();
    for (const box of await dialog.getByRole('checkbox').all()) await box.check();
    await dialog.getByRole('textbox').fill('已核对存折');
    await dialog.getByRole('button', { name: '批准' }).click();
    await dialog.getByText('正被其他请求修改').waitFor();
    await settle(page);
    expect([sent, await dialog.getByRole('textbox').inputValue()]).to.deep.equal([
      { reveal: 2, approve: 1 },
      '已核对存折',
    ]);
    await dialog.getByRole('button', { name: '批准' }).click();
    await dialog.waitFor({ state: 'hidden' });
  });

  it('INB-9 after a conflict, a dialog stays open with its input, and shows the new figures', async () => {
    const { all } = await first.send();
    await first.answer(all);
    await first.statement([...all.map((one) => debitOf(one)), FEE, { ...FEE, fen: -700 }]);
    const page = await openToday();
    const { accountId, month } = await first.month();
    await page.goto(`/console/bank/reconciliation?accountId=${accountId}&month=${month}`);
    for (const at of [0, 1]) await page.locator('.ant-table-row').nth(at).getByRole('checkbox').check();
    await press(page, '标为其他业务');
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('textbox').fill('银行手续费');
    await first.decide(
      'OTHER',
      (await first.lines()).filter(({ amount }) => amount !== '-7.00'),
    );
    const confirm = dialog.getByRole('button', { name: '标为其他业务' });
    await confirm.click();
    await dialog.getByText('¥7.00').waitFor();
    expect(await dialog.getByRole('textbox').inputValue()).to.equal('银行手续费');
    await confirm.click();
    await dialog.waitFor({ state: 'hidden' });
    expect(await first.lines()).to.deep.equal([]);
  });

  it('INB-9 if a conflict removes the row of a dialog, a notice keeps the refusal and the typed reason', async () => {
    const [payee] = await givePayees(office.world.store, [first.company.stations[0]!], { isWaiting: true });
    const page = await openToday();
    await page.goto('/console/bank-accounts?status=WAITING');
    await press(page, '驳回');
    await page.getByRole('dialog').getByRole('textbox').fill('卡号与存折不符');
    await office.post('Wang', `/bank-accounts/${payee!.id}/reject`);
    await page.getByRole('dialog').getByRole('button', { name: '驳回' }).click();
    await page.getByText('您填写的原因：卡号与存折不符').waitFor();
    expect(await page.getByRole('dialog').count()).to.equal(0);
  });

  it('INB-4 one click previews the matching bills of all partners and months, unless the terms verify them', async () => {
    const push = (months: string[], partner = {}) =>
      makePayableRoofs(office.world, { months, partner, verified: false });
    await push(['2026-03'], { auto_verify_up_to: '500.00' });
    // The new partner has sent no bills for January and February.
    expect(await openSteps()).to.deep.equal(['BILLS 480.00', 'ORDER 1540.00 next']);
    await push(['2026-02']);
    await push(['2026-03']);
    const page = await openToday();
    await page.locator('[aria-current=step]').getByRole('button', { name: '核对一致的账单' }).click();
    await page.getByRole('heading', { name: '核对这 4 张账单？' }).waitFor();
  });

  it('TRF-12 one ZIP has the batches of all orders, in folders whose names lead nowhere else', async () => {
    const { one, other, all } = await listBoth();
    await office.world.store.change(
      sql`UPDATE ${accounts} SET ${accounts.holder} = '../C:\\..' WHERE ${accounts.id} = ${first.accountId}`,
    );
    expect((await due()).map(({ amount, refusal }) => [amount, refusal])).to.deep.equal([
      ['330.00', null],
      ['330.00', null],
      ['660.00', null],
    ]);
    expect((await zipOf(all, 'Chen')).code).to.equal('ROLE_MISSING');
    const { bytes, name } = await zipOf(`${all},${one.id}-1`);
    expect(name).to.equal('银行文件-3批-1320.00元.zip');
    const paths = pathsIn(bytes);
    expect(paths).to.have.length(3);
    for (const path of paths) expect(path).to.match(/^[^./\\:]+\/[^/\\:]+$/);
    expect(new Set(paths.map((path) => path.split('/')[0])).size).to.equal(2);
    expect([await downloadsOf(one), await downloadsOf(other), await due()]).to.deep.equal([[1, 1], [1], []]);
    expect((await zipOf(all)).code).to.equal('MAY_BE_AT_BANK');
    expect((await zipOf(`${all}&again=true`)).bytes).to.deep.equal(bytes);
  });

  it('TRF-20 the checklist names the files of the ZIP, and none that is not downloaded or is withdrawn', async () => {
    const { one, other } = await listBoth();
    const checklist = async () =>
      JSON.parse((await office.download('/bank-checklist', 'Xu')).bytes.toString()).files.map(
        ({ folder, name }: Record<string, string>) => `${folder}${name}.csv`,
      );
    const paths = pathsIn((await zipOf(`${one.id}-1,${other.id}-1`)).bytes);
    expect(await checklist()).to.have.members(paths);
    await office.post('Lin', `${one.path}/batches/1/withdraw`);
    expect(await checklist()).to.deep.equal(paths.filter((path) => path.includes('660.00')));
  });

  it('TRF-12 of two cashiers at once, one gets all and the other a warning', async () => {
    const { one, other, all } = await listBoth();
    const answers = await Promise.all([zipOf(all), zipOf(all.split(',').reverse().join(), 'Wang')]);
    expect(answers.map(({ code }) => code)).to.have.members([200, 'MAY_BE_AT_BANK']);
    expect([await downloadsOf(one), await downloadsOf(other)]).to.deep.equal([[1, 1], [1]]);
  });

  it('TRF-12 a stop, a hold or a wrong name refuses the whole ZIP, and counts nothing', async () => {
    const { one, other, all } = await listBoth();
    const { plane } = office.world;
    await plane.ask('PUT', `/own-stations/${second.company.stations[0]}/payment-stop`, {
      stopped: true,
      reason: 'Heirs',
    });
    expect((await due()).map(({ refusal }) => refusal !== null)).to.deep.equal([false, false, true]);
    expect((await zipOf(all)).code).to.equal('PAYMENT_STOPPED');
    for (const wrong of [
      '',
      '1',
      `${one.id}-0`,
      `${one.id}-1,`,
      `${one.id}-1,${one.id}-9`,
      `${'9'.repeat(30)}-1`,
    ])
      expect((await zipOf(wrong)).code, wrong).to.match(/MALFORMED|NO_SUCH/);
    await plane.ask('POST', '/payment-hold', { reason: 'Restored' });
    expect((await zipOf(`${all}&again=true`)).code).to.equal('PAYMENTS_HELD');
    expect([await downloadsOf(one), await downloadsOf(other)]).to.deep.equal([[0, 0], [0]]);
  });

  it('LST-11 a list without batches waits for its download, and warns of a second one', async () => {
    const { world } = office;
    const roofs = await makePayableRoofs(world, { stations: 1, withoutOurBills: true });
    const { orderId, versionId: paymentOrderVersionId } = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    const path = `/payment-orders/${orderId}` as const;
    await decideOrder(world, path, { paymentOrderVersionId, eventId: 'list', result: 'APPROVED' });
    await ask(world, `${path}/payment-list`, { paymentOrderVersionId });
    const state = async () => {
      const { downloaded, next } = await office.get(path);
      return [downloaded, next?.errand];
    };
    const download = async (query: string) => (await office.download(`${path}/payment-list?${query}`)).code;
    const stop = (stopped: boolean) =>
      world.plane.ask('PUT', `/own-stations/${roofs.bills[0]!.platformStationId}/payment-stop`, {
        stopped,
        reason: 'Heirs',
      });
    await stop(true);
    expect(await download('')).to.equal('PAYMENT_STOPPED');
    expect(await state()).to.deep.equal(['NOTHING', 'DOWNLOAD_FILES']);
    await stop(false);
    expect(await download('')).to.equal(200);
    expect(await state()).to.deep.equal(['ALL', 'RECORD_RESULTS']);
    expect([await download(''), await download('again=true')]).to.deep.equal(['MAY_BE_AT_BANK', 200]);
  });

  it('TRF-12 two clicks on Today make the lists and give the ZIP', async () => {
    const [one] = await approveBoth();
    const page = await openToday();
    await press(page, '下载银行文件');
    await page
      .getByRole('dialog')
      .getByText(/不能修改或作废/)
      .waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    expect(pathsIn(await saved(page, '下载（¥1,320.00）'))).to.have.length(3);
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    await page.locator('[aria-current=step]').getByText('导入结果和流水').waitFor();
    await page.goto(`/console/payment-orders/${one.id}`);
    await page.getByText('已送银行', { exact: true }).waitFor();
    expect(await page.getByText('下载付款清单').count()).to.equal(0);
  });

  it('TRF-4 a template that is changed to fen after the audit is named to the cashier', async () => {
    await approveBoth();
    const columns = BANK_PRESETS.CCB.columns.map((one) =>
      one.content === 'AMOUNT' ? { ...one, content: 'AMOUNT_IN_FEN' } : one,
    );
    await second.company.saveTemplate({ format: 'csv', columns });
    const page = await openToday();
    await press(page, '下载银行文件');
    await saved(page, '下载（¥1,320.00）');
    await page
      .getByRole('dialog')
      .getByText(/设置的模板，金额以分为单位/)
      .waitFor();
  });

  it('TRF-12 a ZIP that is lost on the way is named, and can be fetched again after the warning', async () => {
    await approveBoth();
    const page = await openToday();
    await page.route('**/bank-files?*', (route) => route.fetch().then(() => route.abort()), { times: 1 });
    await press(page, '下载银行文件');
    await press(page, '下载（¥1,320.00）');
    await press(page, '重新下载这个 ZIP（¥1,320.00）');
    await page
      .getByRole('dialog')
      .filter({ hasText: /已由 Lin 于.*3 个银行文件，共 ¥1,320\.00/ })
      .waitFor();
    expect(pathsIn(await saved(page, '仍要下载'))).to.have.length(3);
    await page.getByText(/ZIP 没有下载成功/).waitFor({ state: 'hidden' });
    expect(await page.getByText(/重新下载/).count()).to.equal(0);
    expect(await page.getByRole('dialog').getByRole('alert').count()).to.equal(0);
  });

  it('TRF-12 a ZIP that is refused, or whose request never arrives, is not offered again', async () => {
    const { one, other } = await listBoth();
    const page = await openToday();
    const dialog = page.getByRole('dialog');
    await page.route('**/bank-files?*', (route) => route.abort(), { times: 1 });
    await press(page, '下载银行文件');
    await press(page, '下载（¥1,320.00）');
    await dialog.getByText(/没有收到 Rooftally 的响应/).waitFor();
    expect(await dialog.textContent()).not.to.match(/已记为已下载|重新下载/);

    await office.world.plane.ask('PUT', `/own-stations/${second.company.stations[0]}/payment-stop`, {
      stopped: true,
      reason: 'Heirs',
    });
    await press(page, '下载（¥1,320.00）');
    await dialog
      .getByRole('alert')
      .getByText(/该电站已止付/)
      .waitFor();
    await dialog.getByText('以下文件不在 ZIP 中').waitFor();
    expect(await dialog.textContent()).not.to.match(/已记为已下载|重新下载/);
    expect(pathsIn(await saved(page, '下载（¥660.00）'))).to.have.length(2);
    expect([await downloadsOf(one), await downloadsOf(other)]).to.deep.equal([[1, 1], [0]]);
  });

  it('TRF-12 a batch without a template stays in sight, and the others are given out', async () => {
    await first.company.saveTemplate({ format: 'csv' });
    await first.company.approveOrder();
    await second.company.approveOrder();
    const page = await openToday();
    await press(page, '下载银行文件');
    expect(pathsIn(await saved(page, '下载（¥660.00）'))).to.have.length(1);
    await page
      .getByRole('dialog')
      .getByText(/还没有银行模板/)
      .waitFor();
  });

  it('REC-11 while a statement ends before its month does, Today and Bank offer the import and no sign-off', async () => {
    await first.statement([{ ...FEE, day: '2026-04-02' }], { ...APRIL, lastDay: '2026-04-08' });
    const page = await openToday();
    const step = page.getByRole('listitem', { name: '银行对账' });
    const signOff = page.getByRole('button', { name: '全部确认对账' });
    await step.getByRole('button', { name: '导入银行流水' }).waitFor();
    await step.getByText('还缺2026年4月的银行流水').waitFor();
    expect(await signOff.count()).to.equal(0);
    await page.goto('/console/bank');
    await page.getByText('待确认', { exact: true }).waitFor();
    expect(await signOff.count()).to.equal(0);

    await second.statement([FEE]);
    await page.goto('/console/today');
    await signOff.waitFor();
    await step.getByRole('button', { name: '导入银行流水' }).waitFor();
  });

  it('CON-8 a dialog that is longer than the window keeps its buttons and its refusal in sight', async () => {
    await givePayees(office.world.store, [...first.company.stations, ...second.company.stations], {
      isWaiting: true,
    });
    const page = await openToday();
    await page.setViewportSize({ width: 1360, height: 480 });
    await page.route('**/bank-accounts/*/approve', (route) =>
      route.fulfill({ status: 503, json: { code: 'BUSY', detail: '相同数据正被其他请求修改' } }),
    );
    await page.goto('/console/bank-accounts?status=WAITING');
    await page.getByRole('button', { name: '批准', exact: true }).first().click();
    const dialog = page.getByRole('dialog');
    await dialog.waitFor();
    for (const box of await dialog.getByRole('checkbox').all()) await box.check();
    const confirm = dialog.getByRole('button', { name: '批准' });
    await confirm.click();
    await settle(page);
    for (const part of [dialog.locator('.ant-modal-title'), dialog.getByText('正被其他请求修改'), confirm]) {
      const { y, height } = (await part.boundingBox())!;
      expect(y).to.be.within(0, 480 - height);
    }
    const hiddenPixels = await dialog
      .locator('.ant-modal-body')
      .evaluate((body) => body.scrollHeight - body.clientHeight);
    expect(hiddenPixels).to.be.above(0);
  });

  it('REC-11 two clicks sign off the months without open items, and name the others', async () => {
    for (const books of [first, second]) {
      const { all } = await books.send();
      await books.answer(all);
      await books.statement([...all.map((one) => debitOf(one)), ...(books === second ? [FEE] : [])]);
    }
    const page = await openToday();
    await press(page, '全部确认对账');
    const dialog = page.getByRole('dialog');
    await dialog.getByText('有 1 个未达账项。').waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await press(page, '确认 1 项');
    await dialog.waitFor({ state: 'hidden' });
    expect([(await first.month()).signedBy, (await second.month()).signedBy]).to.deep.equal(['Lin', null]);

    await second.decide('OTHER', await second.lines());
    await page.goto('/console/bank');
    await press(page, '全部确认对账');
    await press(page, '确认 1 项');
    await dialog.waitFor({ state: 'hidden' });
    expect((await second.month()).state).to.equal('SIGNED');
    const audit = await listAudit(office.world.store);
    expect(audit.filter(({ action }) => action === 'BANK_MONTH_SIGN_OFF')).to.have.length(2);
  });
});
