/** The previews of result files without references, and leaving them early: in Chinese, in a real browser. */
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import {
  openTreasury,
  type Row,
  resultFile,
  type Treasury,
  today,
  transfersOf,
} from '../payments/lists/transfers-set-up.ts';
import { daysAgo, sendToBank } from '../payments/results/two-months.ts';
import { applyAnswers } from '../support/browser/apply-answers.ts';
import { signIn } from '../support/browser/console-world.ts';
import { openOptions } from '../support/browser/options.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { startTestSystem, type TestSystem, until } from '../support/system/rooftally.ts';

describe('console: previews of result files', function () {
  this.timeout(5 * 60_000);
  let treasury: Treasury;
  let system: TestSystem;
  let small: Awaited<ReturnType<typeof sendToBank>>;
  let large: typeof small;
  /** An order with three batches of one transfer each. */
  const split = { id: '', rows: [] as Row[] };

  async function sendSecondMonth(roofs: number) {
    const company = await treasury.addCompany(roofs);
    await treasury.upload((await sendToBank(treasury, company, '2026-01', 30)).rows);
    return sendToBank(treasury, company, '2026-02');
  }

  /** An order in which each batch has one transfer. */
  async function sendSingleTransfers(roofs: number) {
    const company = await treasury.addCompany(roofs);
    await company.saveTemplate({ transfersMax: 1 });
    const order = await company.approveOrder();
    await order.makeList();
    const rows: Row[] = [];
    for (let batchNo = 1; batchNo <= roofs; batchNo++)
      rows.push(transfersOf((await order.download(`batchNo=${batchNo}`)).bytes)[0]!);
    return { id: order.id, rows };
  }

  before(async () => {
    treasury = await openTreasury();
    small = await sendSecondMonth(2);
    large = await sendSecondMonth(9);
    const { id, rows } = await sendSingleTransfers(3);
    split.id = id;
    split.rows = rows.map((row) => ({ ...row, purpose: '' }));
    system = await startTestSystem({
      database: treasury.world.stages.testStore,
      environment: { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING },
    });
  });
  afterEach(closeContexts);
  after(async () => {
    await system?.stop();
    await treasury?.world.close();
  });

  async function openImport(user: string, query = ''): Promise<Page> {
    const context = await (await getBrowser()).newContext({
      locale: 'zh-CN',
      reducedMotion: 'reduce',
      viewport: { width: 1360, height: 900 },
      baseURL: system.url,
    });
    context.setDefaultTimeout(60_000);
    const page = await context.newPage();
    await page.goto('/');
    await signIn(page, user);
    await page.waitForURL(/\/console\/today/);
    await page.goto(`/console/imports/new${query}`);
    return page;
  }

  const drop = (page: Page, files: Record<string, string>) =>
    page.locator('input[type=file]').setInputFiles(
      Object.entries(files).map(([name, text]) => ({
        name,
        mimeType: 'text/csv',
        buffer: Buffer.from(text),
      })),
    );

  it('IMP-50 the preview offers only the batches that fit', async () => {
    const page = await openImport('Lin', `?kind=results&order=${split.id}`);
    await drop(page, { '两批.csv': resultFile([split.rows[0]!, split.rows[2]!]) });
    await page.getByText('可在账号、金额和日期与文件相符的批次中选择').waitFor();
    await page.getByRole('combobox', { name: '批次' }).click();
    const options = openOptions(page);
    await options.first().waitFor();
    expect((await options.allTextContents()).map((text) => /\d+/.exec(text)![0])).to.deep.equal(['1', '3']);
  });

  it('IMP-16 a file without results offers its unread columns instead of another upload', async () => {
    const page = await openImport('Lin');
    await drop(page, { '代码.csv': `附言,金额,甲项\n${large.rows[7]!.reference},110,Z7` });
    await page.getByRole('combobox', { name: '付款结果所在的列' }).click();
    expect(await page.getByText('重新上传').count()).to.equal(0);
    const { id } = (await treasury.get('/imports')).items[0]!;
    const [row] = (await treasury.get(`/imports/${id}/rows`)).items;
    expect(row!.message).to.contain('“甲项”), assign that column');
    await openOptions(page, '甲项 · Z7').click();
    await page.getByRole('radio', { name: '还没有最终结果' }).waitFor();
  });

  it('IMP-70 PYT-7 an unknown reason column is asked about, and each failed card is listed under its offer', async () => {
    const page = await openImport('Lin');
    const results = ['成功,', '失败,账户已销户', '失败,'];
    const lines = results.map((result, at) => `${large.rows[at]!.reference},110,${result}`);
    await drop(page, { '回盘.csv': ['附言,金额,交易状态,错误信息', ...lines].join('\n') });
    const rowsOf = (name: string) => page.getByRole('region', { name }).locator('.ant-table-row');
    // The failure with the unread text waits for the answer, so only the other one is offered.
    await rowsOf('其他付款失败的账户').waitFor();
    await page.getByRole('radiogroup', { name: '错误信息 账户已销户' }).waitFor();
    const field = page.getByRole('combobox', { name: '“错误信息”读作', exact: true });
    await field.fill('付款失败原因');
    await field.press('Enter');
    await rowsOf('导致付款失败的账户').getByText('账户已销户').waitFor();
    await rowsOf('其他付款失败的账户').waitFor();
    expect(await rowsOf('其他付款失败的账户').count()).to.equal(1);
    await page.getByRole('radio', { name: '止付这些账户' }).click();
    await page.getByRole('radio', { name: '止付这些账户', checked: true }).waitFor();
    await page.getByRole('radio', { name: '先止付，待核实' }).click();
    await applyAnswers(page);
    await page.getByRole('button', { name: '确认导入 1 个文件' }).waitFor();
  });

  it('IMP-73 IMP-53 an unread code is asked about once for all files with the same headings', async () => {
    const page = await openImport('Lin');
    const fileOf = (at: number, code: string) =>
      `附言,金额,交易状态,返回码\n${large.rows[at]!.reference},110,成功,${code}`;
    await drop(page, {
      '甲.csv': fileOf(3, 'AAAA'),
      '乙.csv': fileOf(4, 'AAAA'),
      '丙.csv': fileOf(5, 'E0213'),
    });
    await page.getByText('3 个文件').first().waitFor();
    const item = (code: string) => page.getByRole('radiogroup', { name: `返回码 ${code}` });
    await item('AAAA').getByRole('radio', { name: '不影响' }).click();
    await applyAnswers(page);
    await page.getByRole('button', { name: '确认导入 2 个文件' }).waitFor();
    await item('E0213').getByRole('radio', { name: '先保留' }).click();
    await applyAnswers(page);
    await page.getByRole('button', { name: '确认导入 3 个文件' }).waitFor();
  });

  it('IMP-22 USR-21 a file no longer counts as waiting if it is handed over after the cashier has left', async () => {
    const page = await openImport('Xu');
    const upload = Promise.withResolvers<void>();
    await page.route('**/import-recognitions*', (route) => upload.promise.then(() => route.continue()));
    await drop(page, { '回盘.csv': resultFile(small.rows) });
    await page.getByRole('link', { name: '今日' }).click();
    await page.waitForURL(/\/console\/today/);
    const waiting = page.getByRole('link', { name: '1 个文件尚未导入' });
    await waiting.waitFor();
    upload.resolve();
    await waiting.waitFor({ state: 'detached' });
    expect((await treasury.get('/imports')).items[0]).to.include({ isHandedOver: true, state: 'CHECKED' });
  });

  it('USR-21 a cashier is not asked for columns: the file reaches a clerk’s Today, who assigns them', async () => {
    const cashier = await openImport('Xu', `?kind=results&order=${split.id}`);
    const lines = split.rows.map(({ accountNo, amount }, at) => `${at + 1}|${accountNo}|${amount}|成功`);
    await drop(cashier, { '无标题.txt': lines.join('\n') });
    await cashier.getByText('已转给财务人员').waitFor();
    await cashier.getByRole('heading', { name: '各列的含义' }).click();
    await cashier.getByRole('region', { name: '各列的含义' }).waitFor();
    expect(await cashier.getByText('请指定各列的含义').count()).to.equal(0);
    expect(await cashier.getByRole('combobox', { name: /读作/ }).count()).to.equal(0);
    const { items } = await treasury.get('/imports');
    expect(items[0]!.state).to.equal('REFUSED');
    await cashier.goto('/console/imports');
    await cashier
      .getByRole('row', { name: /无标题/ })
      .getByText('等待财务人员指定列')
      .waitFor();

    const clerk = await openImport('Lin');
    await clerk.goto('/console/today');
    const waiting = items.filter(({ isHandedOver }) => isHandedOver).length;
    const { lines: inbox } = await treasury.get('/inbox');
    expect(inbox.find(({ code }) => code === 'RESULTS_HANDED_OVER')?.count).to.equal(waiting);
    await clerk.getByRole('link', { name: '确认银行结果' }).click();
    await clerk.getByRole('combobox', { name: '“(D)”读作' }).fill('付款结果');
    await clerk.keyboard.press('Enter');
    await until('the new check', 60_000, async () => {
      const { state } = await treasury.get(`/imports/${items[0]!.id}`);
      return state === 'CHECKED' || null;
    });
  });

  it('IMP-22 a file is uploaded although its page is left while the size limit is being read', async () => {
    const page = await openImport('Lin');
    const limits = Promise.withResolvers<void>();
    await page.route('**/import-kinds*', (route) => limits.promise.then(() => route.continue()));
    await page.goto('/console/failed-transfers');
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      page.getByRole('button', { name: '导入新卡' }).click(),
    ]);
    await chooser.setFiles({
      name: '回盘.csv',
      mimeType: 'text/csv',
      buffer: Buffer.from(resultFile(large.rows)),
    });
    await page.getByRole('heading', { name: '导入文件' }).waitFor();
    limits.resolve();
    const end = page
      .getByRole('button', { name: '确认导入 1 个文件' })
      .or(page.getByText(/个文件还不能导入/));
    expect(await end.textContent()).to.equal('确认导入 1 个文件');
  });

  it('IMP-22 a refused file of bills leaves the list when results are uploaded', async () => {
    const page = await openImport('Lin', '?kind=bills');
    await drop(page, { '旧账单.csv': '合作方站号,账期,租金\nNO-SUCH,2026-13,x' });
    // The page has a field of the same name, until the list of files replaces it.
    await page.locator('.dropped-file').getByRole('combobox', { name: '合作方', exact: true }).click();
    await openOptions(page).first().click();
    await page.getByRole('link', { name: '旧账单.csv' }).waitFor();
    await page.getByText('1 个文件还不能导入').waitFor();
    await page.reload();
    await drop(page, { '回盘.csv': resultFile(large.rows) });
    await page.getByRole('button', { name: '确认导入 1 个文件' }).waitFor();
    expect(await page.getByText(/旧账单|还不能导入/).count()).to.equal(0);
  });

  it('USR-8 the audit log finds the entries of an order by its number, and by the reference of a transfer', async () => {
    const idsOf = async (query: string) =>
      (await treasury.get(`/operations?${query}`)).items.map(({ id }) => id);
    const own = await idsOf(`target=${split.id}&subjectKind=ORDER`);
    const { orderNo } = await treasury.get(`/payment-orders/${split.id}`);
    const { reference } = split.rows[1]!;
    expect(own).to.not.be.empty;
    for (const typed of [orderNo, ` ${orderNo.toLowerCase()}`, reference, `${reference} 1月租金`])
      expect(await idsOf(`order=${encodeURIComponent(typed)}`), typed).to.deep.equal(own);
    for (const typed of ['RIPO-999', '%', ' '])
      expect(await idsOf(`order=${encodeURIComponent(typed)}`), typed).to.deep.equal([]);
  });

  it('IMP-53 copies and an incomplete file are not folded, and the summary says what it counts twice', async () => {
    const [whole, copied, failed] = (await system.restart(() => sendSingleTransfers(3))).rows;
    const page = await openImport('Lin');
    await drop(page, {
      '完整.csv': resultFile([whole!]),
      '原件.csv': resultFile([copied!]),
      '副本.csv': `${resultFile([copied!])}\n\n`,
      '缺行.csv': resultFile(large.rows.slice(2)),
      '失败.csv': resultFile([{ ...failed!, result: '失败' }]),
    });
    await page.getByRole('radio', { name: '先止付，待核实' }).click();
    await applyAnswers(page);
    await page.getByRole('button', { name: '确认导入 5 个文件', disabled: false }).waitFor();
    const entry = (name: string) => page.locator('.dropped-file', { has: page.getByRole('link', { name }) });
    await page.getByText('1 个文件无须逐个查看').waitFor();
    await entry('原件.csv').getByText('“副本.csv”与此文件含有相同转账的结果').waitFor();
    await entry('缺行.csv').getByText('共 9 笔转账，此文件缺少其中 2 笔的结果，共 ¥220.00').waitFor();
    const twice = page.getByText('以上合计重复计算了这些转账');
    await twice.waitFor();
    await entry('副本.csv').getByRole('button', { name: '不导入' }).click();
    await twice.waitFor({ state: 'detached' });
    await entry('缺行.csv').getByRole('button', { name: '不导入' }).click();
    await page.getByRole('button', { name: '确认导入 3 个文件' }).click();
    await page.getByText('已导入 3 个文件').waitFor();
    await page.getByText('已付合计 ¥660.00 · 失败或退票 1 行，共 ¥330.00').waitFor();
    await entry('失败.csv').getByText('失败或退票').waitFor();
  });

  it('IMP-51 IMP-53 the start of a query raises no doubt, only a doubtful file is unfolded, and its button leads to it', async () => {
    const [first, ...others] = (await system.restart(() => sendSingleTransfers(8))).rows;
    const page = await openImport('Lin');
    await drop(page, {
      '查询.csv': `起始日期：${daysAgo(20)} 截止日期：${today()}\n${resultFile(small.plain)}`,
      ...Object.fromEntries(others.map((row, at) => [`${at}.csv`, resultFile([row])])),
      '合计.csv': `序号,附言,金额,交易状态\n1,${first!.reference},330,成功\n合计,,330,`,
      '迟到.csv': resultFile([{ ...large.plain[0]!, result: '失败' }]),
    });
    await page
      .getByRole('radiogroup', { name: '迟到.csv 批次' })
      .getByText(/等待银行结果/)
      .click();
    const question = page.locator('.dropped li', { hasText: '迟到.csv' });
    await question.getByRole('combobox', { name: '批次', disabled: false }).waitFor();
    await page.getByRole('button', { name: '确认导入 9 个文件', disabled: false }).waitFor();
    await page.getByText('9 个文件无须逐个查看').waitFor();
    expect(await page.getByRole('link', { name: /\.csv$/ }).allTextContents()).to.deep.equal(['迟到.csv']);
    await page.getByRole('button', { name: '显示全部文件' }).click();
    await page.getByRole('button', { name: '迟到.csv' }).click();
    await page.waitForFunction(`(() => {
      const preview = [...document.querySelectorAll('.dropped.long li')].find((one) => one.textContent.includes('迟到.csv'));
      const { left, top, height } = preview.getBoundingClientRect();
      return preview.contains(document.elementFromPoint(left + 10, top + height / 2));
    })()`);
  });
});
