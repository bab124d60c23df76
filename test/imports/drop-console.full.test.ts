/** Many files at once, from the first ledger to the results and statements of twenty companies: in Chinese, in a real browser. */
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { BANK_PRESETS } from '../../src/domain/payments/lists/bank-presets.ts';
import { statementFile, withBalances } from '../bank/statement-files.ts';
import { masked, resultFile, today, transfersOf } from '../payments/lists/transfers-set-up.ts';
import type { AskOrThrow } from '../support/api/answer-types.ts';
import { decideOrder } from '../support/api/approval.ts';
import { addUser } from '../support/api/users.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { settle, signIn } from '../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { givePayees, givePayingAccounts, TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { askControlOrThrow, startTestSystem, type TestSystem, until } from '../support/system/rooftally.ts';

const STEP_TIMEOUT_MS = 180_000;
const MONTH = '2026-08';
const PARTNERS = ['晴耕', '和光'];
/** Each has a company of its own. The first twenty are of the first partner. */
const ROOFS = Array.from({ length: 22 }, (_, no) => ({ no, partner: PARTNERS[no < 20 ? 0 : 1]! }));

const billsOf = (month: string, partner?: string) =>
  [
    '合作方站号,账期,租金',
    ...ROOFS.filter((one) => one.partner === (partner ?? one.partner)).map(
      ({ no }) => `S-${no},${month},${100 + no}`,
    ),
  ].join('\n');

describe('console: dropping files', function () {
  // The first start on a machine may have to download a browser.
  this.timeout(10 * 60_000);
  let system: TestSystem;
  let page: Page;
  let clicks = 0;
  const ask: AskOrThrow = (method, path, body) => askControlOrThrow(system.url, method, path, body);

  before(async () => {
    system = await startTestSystem({ environment: { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING } });
    for (const [at, name] of PARTNERS.entries())
      await ask('POST', '/partners', {
        partnerOrgId: `730${at}`,
        orgCode: `P${at}`,
        name,
        paysToPayees: true,
        paymentFlow: 'ENABLED',
      });
    await addUser(system.store, '林会计', ['clerk', 'operator']);
    const context = await (await getBrowser()).newContext({
      locale: 'zh-CN',
      reducedMotion: 'reduce',
      viewport: { width: 1360, height: 900 },
      baseURL: system.url,
    });
    context.setDefaultTimeout(STEP_TIMEOUT_MS);
    await context.exposeFunction('countClick', () => clicks++);
    await context.addInitScript(`addEventListener('mousedown', () => countClick(), true)`);
    page = await context.newPage();
    await page.goto('/');
    await signIn(page, '林会计');
    await page.waitForURL(/\/console\/today/);
  });
  after(async () => {
    await closeContexts();
    await system?.stop();
  });

  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const sees = (text: string | RegExp) => page.getByText(text).first().waitFor();
  const answer = (name: string, kind: string) =>
    page.getByRole('radiogroup', { name }).getByText(kind, { exact: true }).click();
  const waitFor = (what: string, isDone: () => Promise<boolean>) =>
    until(what, STEP_TIMEOUT_MS, async () => (await isDone()) || null);

  async function drop(files: Record<string, string>): Promise<void> {
    await page.goto('/console/partners/7300');
    clicks = 0;
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button('导入文件').click()]);
    await chooser.setFiles(
      Object.entries(files).map(([name, text]) => ({
        name,
        mimeType: 'text/csv',
        buffer: Buffer.from(text),
      })),
    );
  }

  async function expectAccessible(): Promise<void> {
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
  }

  it('IMP-22 bills of new stations wait for a second look, bad files block nothing, and a reload loses nothing', async () => {
    const ledger = [
      '电站编号,户主姓名,项目公司,电站名称,合作方,合作方站号,生效月份',
      ...ROOFS.map(
        ({ no, partner }) => `W-${no},农户${no},第${no}号公司,屋顶${no},${partner},S-${no},2026-01`,
      ),
    ].join('\n');
    await drop({
      '七月.csv': billsOf('2026-07'),
      '合同.pdf': '%PDF-1.7',
      '采购.csv': '品名,数量\n螺栓,3',
      '台账.csv': ledger,
      '台账副本.csv': ledger,
    });
    await answer('七月.csv', '我方账单');
    await sees('前面的文件导入后会再检查此文件');
    for (const text of ['只导入一次', '无法从列名识别', '3 个文件还不能导入']) await sees(text);
    await expectAccessible();
    await button('确认导入 1 个文件').click();
    await sees('请填写原因');
    await page.getByLabel('原因').fill('期初台账');
    await button('确认导入 1 个文件').click();
    await sees('再次检查的结果有变化');
    await sees('已导入 1 个文件');
    expect((await ask('GET', '/platform-bills')).items).to.deep.equal([]);

    await page.goto('/console/imports');
    await page.getByRole('link', { name: '3 个文件尚未导入' }).click();
    await sees('此文件尚未上传');
    await button('确认导入 1 个文件').click();
    await sees('已导入 1 个文件');
    expect((await ask('GET', '/platform-bills')).items).to.have.length(ROOFS.length);
    for (const _ of ['合同', '采购']) await button('不导入').first().click();
    await button('回到今日').click();
  });

  it('IMP-20 IMP-22 three files of bills take at most 7 clicks, and ours apply first', async () => {
    await drop({ 'a.csv': billsOf(MONTH, '晴耕'), 'b.csv': billsOf(MONTH, '和光'), 'c.csv': billsOf(MONTH) });
    await answer('a.csv', '合作方账单');
    await answer('b.csv', '合作方账单');
    // No partner could have sent c.csv, and our file of July had these headings.
    await button('确认导入 3 个文件').waitFor();
    await expectAccessible();
    await button('确认导入 3 个文件').click();
    await sees('已导入 3 个文件');
    await button('回到今日').click();
    await page.waitForURL(/\/console\/today/);
    expect(clicks).to.be.within(1, 7);
    const started = (await ask('GET', '/imports?limit=3')).items.toSorted((one, other) =>
      one.startTime!.localeCompare(other.startTime!),
    );
    expect(started.map(({ kind, partnerName }) => `${kind} ${partnerName}`)).to.deep.equal([
      'own-bills null',
      'bills 晴耕',
      'bills 和光',
    ]);
  });

  it('IMP-20 IMP-21 “Import bills” asks nothing, and shows the partner that it took from the name', async () => {
    await page.goto('/console/today');
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button('导入账单').click()]);
    const buffer = Buffer.from('合作方站号,账单月份,应付租金\nNEW-1,2026-09,100');
    await chooser.setFiles({ name: '和光九月.csv', mimeType: 'text/csv', buffer });
    const choice = page.locator('.dropped-file', { hasText: '已按文件名或标题选好合作方' });
    await choice.locator('.ant-select', { hasText: '和光' }).waitFor();
    await page.getByRole('link', { name: '和光九月.csv' }).waitFor();
    await expectAccessible();
    expect((await ask('GET', '/imports?limit=1')).items[0]).to.include({
      kind: 'bills',
      partnerName: '和光',
    });
    await Promise.all([page.waitForResponse('**/decline'), button('不导入').click()]);
  });

  it('IMP-21 IMP-22 IMP-53 forty results and statements show one summary, and take at most 4 clicks', async () => {
    const { path, files } = await payAndAnswer();
    await drop(files);
    await page.getByRole('button', { name: '确认导入 40 个文件', disabled: false }).waitFor();
    await sees('40 个文件无须逐个查看');
    await sees(/20 个文件，20 行 · 已付合计 ¥2,190\.00/);
    expect(await page.locator('.dropped-file').count()).to.equal(0);
    await expectAccessible();
    await button('确认导入 40 个文件').click();
    await sees('已导入 40 个文件');
    await expectAccessible();
    await button('回到今日').click();
    await page.waitForURL(/\/console\/today/);
    expect(clicks).to.be.within(1, 4);
    expect((await ask('GET', path)).paidAmount).to.equal('2190.00');
  });

  /** Orders the first partner's bills, and plays its banks. Every second bank drops the reference. */
  async function payAndAnswer() {
    const partnerOrgId = '7300';
    const mappings = (await ask('GET', `/station-mappings?partnerOrgId=${partnerOrgId}`)).items;
    await givePayees(
      system.store,
      mappings.map((one) => one.platformStationId!),
    );
    const accounts = await givePayingAccounts(
      system.store,
      mappings.map((one) => one.projectCompanyId!),
    );
    for (const { id } of accounts) await ask('PUT', `/bank-accounts/${id}/template`, BANK_PRESETS.CCB);
    const countBills = async (state: string) =>
      (await ask('GET', '/today')).states.find((one) => one.state === state)?.bills;
    await waitFor('the comparison', async () => (await countBills('TO_CHECK')) === ROOFS.length);
    const bills = (await ask('GET', `/partner-bills?partnerOrgId=${partnerOrgId}`)).items;
    await ask('POST', '/verifications', {
      verifications: bills.map(({ id, acceptNo }) => ({
        partnerBillId: id,
        acceptNo,
        partnerQueryStatus: 'VERIFIED',
      })),
    });
    await waitFor('the verification', async () => (await countBills('TO_PAY')) === bills.length);
    const session = await ask('POST', '/payment-sessions', {
      partnerOrgId,
      months: [MONTH],
      creatorUserId: 'ERP',
    });
    await waitFor('the candidates', async () => {
      const { items } = await ask('GET', `/payment-sessions/${session.id}/candidates`);
      return items.filter(({ state }) => state === 'TO_PAY').length === bills.length;
    });
    await ask('POST', `/payment-sessions/${session.id}/bills`, {});
    const { paymentOrderId, paymentOrderVersionId } = await ask(
      'POST',
      `/payment-sessions/${session.id}/submit`,
      {},
    );
    const path = `/payment-orders/${paymentOrderId}` as const;
    await waitFor('the audit', async () => (await ask('GET', path)).auditStatus === 'PENDING');
    await decideOrder(system, path, {
      paymentOrderVersionId,
      eventId: 'audit',
      result: 'APPROVED',
    });
    await ask('POST', `${path}/payment-list`, { paymentOrderVersionId });
    const files: Record<string, string> = {};
    for (const { batchNo, projectCompanyId } of (await ask('GET', `${path}/batches`)).batches) {
      const download = await page.request.get(`/admin/api/v1${path}/bank-files?batchNo=${batchNo}`);
      const transfer = transfersOf(await download.body())[0]!;
      const { holder: name, accountNo, amount, purpose: text } = transfer;
      const lines = withBalances([{ day: today(), fen: -100 * Number(amount), name, accountNo, text }]);
      const own = accounts.find(({ subjectId }) => subjectId === projectCompanyId)!;
      files[`流水${batchNo}.csv`] = statementFile('CCB', lines, own.accountNo);
      files[`回盘${batchNo}.csv`] = resultFile([
        batchNo % 2 === 0 ? transfer : masked({ ...transfer, purpose: '' }),
      ]);
    }
    return { path, files };
  }
});
