/** The steps of a month. Questions that Rooftally must remember are answered only in the first month. */
import { readFile } from 'node:fs/promises';
import { expect } from 'chai';
import type { Locator } from 'playwright-core';
import { fillForm, readForm } from '../../payees/card-form.ts';
import { approveCard, PASSWORD_CONCERN } from '../../support/browser/approve-order.ts';
import { printPages } from '../../support/browser/printing.ts';
import type { ChosenFile } from '../chosen-files.ts';
import { button, choose, link, sees, stepOf } from '../two-clerks.ts';
import {
  type BillMonth,
  DECEMBER,
  expectedReceipts,
  failsIn,
  hasException,
  monthsSentIn,
  PARTNERS,
  type Roof,
  rentOf,
} from './company.ts';
import { billFiles } from './spreadsheets.ts';
import { answer, approveAccounts, giveReason, type Team } from './team.ts';

/** Each file of the checklist takes two lines, and its account one more. */
const FILES_ON_A_PAGE_MIN = 8;

/** @returns the clicks of each step */
export async function runMonth(team: Team, month: BillMonth): Promise<Record<string, number>> {
  const clicks: Record<string, number> = {};
  async function step<Result>(name: string, work: (team: Team, month: BillMonth) => Promise<Result>) {
    const before = team.counted.clicks;
    const result = await work(team, month);
    clicks[name] = team.counted.clicks - before;
    return result;
  }
  await step('bills', importBills);
  await step('matching bills', verifyMatchingBills);
  await step('texts for partners', tellPartners);
  await step('differences', takeOurAmounts);
  await step('submit', submitOrders);
  await step('approval', approveOrders);
  const results = await step('bank files', payAtBanks);
  await step('results', () => recordResults(team, results));
  await step('new cards', replaceCards);
  const statements = team.banks.closeMonth(team.today().slice(0, 7));
  await team.goToNextDay();
  await step('bank statements', () => importStatements(team, statements));
  await step('sign-off', signOff);
  return clicks;
}

const money = (fen: number) => `¥${(fen / 100).toLocaleString('en', { minimumFractionDigits: 2 })}`;

const totalOf = ({ company }: Team, month: BillMonth) =>
  money(company.roofs.reduce((sum, roof) => sum + rentOf(roof, monthsSentIn(roof, month)), 0));

const countBills = (roofs: readonly Roof[]) =>
  roofs.reduce((sum, { partner }) => sum + (partner.isQuarterly ? 3 : 1), 0);

const differingIn = ({ company }: Team, month: BillMonth) =>
  company.roofs.filter(
    (roof) => hasException(roof, 'BILLED_MORE', month) || hasException(roof, 'BILLED_LESS', month),
  );

async function download(opener: Locator): Promise<Buffer> {
  const [file] = await Promise.all([opener.page().waitForEvent('download'), opener.click()]);
  return readFile(await file.path());
}

async function confirmFiles({ clerk, screenshot }: Team, count: number, name: string): Promise<void> {
  const confirm = clerk.getByRole('button', { name: `确认导入 ${count} 个文件`, disabled: false });
  await confirm.waitFor();
  await screenshot(clerk, name);
  await confirm.click();
  await sees(clerk, `已导入 ${count} 个文件`);
  await button(clerk, '回到今日').click();
}

async function importBills(team: Team, month: BillMonth): Promise<void> {
  const clerk = await team.openToday('clerk');
  const files = await billFiles(team.company, month);
  await team.screenshot(clerk, `today-before-${month}`);
  await choose(button(stepOf(clerk, '账单'), '导入账单'), files);
  if (month === DECEMBER) await answer(clerk, '按我方各月租金的比例拆分', '2025-10 – 2025-12', '是租金');
  await confirmFiles(team, files.length, 'bills');
}

async function verifyMatchingBills({ clerk, company, screenshot }: Team, month: BillMonth): Promise<void> {
  const due = company.roofs.filter(({ partner }) => month === DECEMBER || !partner.isQuarterly);
  const missingIn = (one: BillMonth) =>
    countBills(due.filter((roof) => hasException(roof, 'NOT_BILLED', one)));
  const received = countBills(due) - missingIn(month) + (month === DECEMBER ? 0 : missingIn(DECEMBER));
  await sees(stepOf(clerk, '核对'), `${received.toLocaleString('en')} 张账单待核对`);
  const verify = button(stepOf(clerk, '核对'), '核对一致的账单');
  await verify.waitFor();
  await screenshot(clerk, 'today-to-verify');
  await verify.click();
  await button(clerk, '全部核对').click();
  await link(clerk, '去付款').waitFor();
}

async function tellPartners(team: Team, month: BillMonth): Promise<void> {
  const clerk = await team.openToday('clerk');
  await link(stepOf(clerk, '核对'), '告知合作方').click();
  for (const [partner, roofs] of Map.groupBy(differingIn(team, month), (roof) => roof.partner)) {
    const card = clerk.locator('.ant-card').filter({ hasText: `${partner.name}：您好` });
    const named = (await card.textContent())!.match(/[A-Z]{2}\d{7}/g);
    expect([...new Set(named)]).to.have.members(roofs.map(({ partnerNo }) => partnerNo));
    await card.getByRole('button', { name: /复制/ }).click();
  }
  await team.screenshot(clerk, 'texts-for-partners');
}

async function takeOurAmounts(team: Team, month: BillMonth): Promise<void> {
  const clerk = await team.openToday('clerk');
  const differing = differingIn(team, month);
  const seesBillsOf = (roofs: readonly Roof[]) => sees(clerk, `核对这 ${countBills(roofs)} 张账单？`);
  await button(stepOf(clerk, '核对'), '全部按我方金额…').click();
  await seesBillsOf(differing.filter((roof) => hasException(roof, 'BILLED_MORE', month)));
  await clerk.getByRole('checkbox', { name: '我方金额更高' }).click();
  await seesBillsOf(differing);
  await giveReason(clerk, '组件块数以合同为准');
  await team.screenshot(clerk, 'differences');
  await button(clerk, '全部核对').click();
}

async function submitOrders(team: Team, month: BillMonth): Promise<void> {
  const { clerk } = team;
  await link(clerk, '去付款').click();
  await sees(clerk, new RegExp(`${PARTNERS.length} 张付款单，.*共 ${totalOf(team, month)}`));
  await team.screenshot(clerk, 'submit');
  await button(clerk, '全部提交').click();
  for (const { name } of PARTNERS) await sees(clerk.getByRole('region', { name }), '待另一位财务审核');
}

/** A failure that the statements prove, and a new card that the approver has seen, raise no concern. */
const CONCERNS = ['按我方金额付款', '新电站单独设置了付款周期', PASSWORD_CONCERN];

async function approveOrders({ openToday, screenshot }: Team): Promise<void> {
  const approver = await openToday('approver');
  await screenshot(approver, 'today-to-approve');
  await link(stepOf(approver, '审核'), '去审核').click();
  await button(approver, '审核通过')
    .nth(PARTNERS.length - 1)
    .waitFor();
  await screenshot(approver, 'approval');
  for (const { name } of PARTNERS) {
    const card = approver.getByRole('region', { name });
    expect(CONCERNS, name).to.include.members(await card.locator('.concerns strong').allTextContents());
    await approveCard(card);
  }
}

/** @returns the banks' result files */
async function payAtBanks(team: Team, month: BillMonth): Promise<ChosenFile[]> {
  const { company, banks } = team;
  const cashier = await team.openToday('cashier');
  await button(stepOf(cashier, '银行'), '下载银行文件').click();
  await team.screenshot(cashier, 'bank-files');
  const zip = await download(button(cashier, `下载（${totalOf(team, month)}）`));
  for (const roof of company.roofs) if (failsIn(roof, month)) banks.refuseCard(roof.owner.card!);
  const { results, receipts } = banks.pay(zip, team.today());
  expect(receipts, `the fen that each person received for ${month}`).to.deep.equal(
    expectedReceipts(company, month),
  );

  await link(cashier, '出纳检查单').click();
  const files = `${company.companies.length} 个付款账户，${results.length} 个文件`;
  await sees(cashier, new RegExp(`${files}，.*共 ${totalOf(team, month)}`));
  await team.screenshot(cashier, 'checklist');
  const pages = await printPages(cashier, 'checklist');
  expect(pages, 'RPT-10').to.have.length.within(1, Math.ceil(results.length / FILES_ON_A_PAGE_MIN));
  await button(cashier, '打印').click();
  return results;
}

async function recordResults(team: Team, results: readonly ChosenFile[]): Promise<void> {
  const cashier = await team.openToday('cashier');
  await choose(button(stepOf(cashier, '银行结果'), '导入银行结果'), results);
  await sees(cashier, `${results.length} 个文件已上传，等待财务人员确认`);
  await team.screenshot(cashier, 'results-uploaded');

  const clerk = await team.openToday('clerk');
  await link(stepOf(clerk, '银行结果'), '确认银行结果').click();
  await answer(clerk, '止付这些账户');
  await confirmFiles(team, results.length, 'results');
}

async function replaceCards(team: Team, month: BillMonth): Promise<void> {
  const { clerk, company } = team;
  const failed = company.roofs.filter((roof) => failsIn(roof, month));
  const line = clerk.getByRole('link', { name: /^失败转账/ });
  await line.waitFor();
  await team.screenshot(clerk, 'today-with-failures');
  await line.click();
  const rows = readForm(await download(link(clerk, '导出换卡表')));
  await team.screenshot(clerk, 'failed-transfers');
  expect(rows).to.have.length(failed.length);
  const cards = rows.map((row) => {
    const { owner } = failed.find(({ ourNo }) => Object.values(row).includes(ourNo))!;
    return { 收款户名: owner.holder, 收款账号: owner.newCard, 开户行: owner.cardBank };
  });
  const form = {
    name: '换卡表.xlsx',
    mimeType: 'application/octet-stream',
    buffer: fillForm(rows, ...cards),
  };
  await choose(button(clerk, '导入新卡'), [form]);
  await giveReason(clerk, '已电话向户主核实');
  await confirmFiles(team, 1, 'new-cards');

  const approver = await team.openToday('approver');
  await link(approver, `${failed.length} 个银行账户待批准`).click();
  await approveAccounts(team, approver, failed.length);
}

async function importStatements(team: Team, statements: readonly ChosenFile[]): Promise<void> {
  const clerk = await team.openToday('clerk');
  await choose(stepOf(clerk, '银行对账').getByRole('button', { name: /^导入/ }), statements);
  await sees(clerk, `${statements.length} 份银行流水没有写明起止日期`);
  await button(clerk, '是整月的流水').click();
  await button(clerk, '是整月的流水').waitFor({ state: 'detached' });
  await confirmFiles(team, statements.length, 'bank-statements');
}

/** The second clerk signs off, because the first has recorded the results. */
async function signOff({ company, openToday, inDialog, screenshot }: Team, month: BillMonth): Promise<void> {
  const approver = await openToday('approver');
  const accounts = company.companies.length;
  await inDialog(
    button(stepOf(approver, '银行对账'), '全部确认对账'),
    `确认 ${accounts} 项`,
    async (dialog) => {
      if (month === DECEMBER) {
        const kinds = dialog.getByRole('group');
        await kinds
          .filter({ hasText: '供电公司' })
          .getByText(`${accounts} 个账户，共 ${accounts} 笔`)
          .waitFor();
        await screenshot(approver, 'other-business');
        for (const name of ['“供电公司”', '“岚汀融资租赁有限公司”', '“手续费”']) {
          const kind = dialog.getByRole('group', { name });
          await button(kind, '这类流水不是租金').click();
          await button(approver.getByRole('dialog', { name: '其他业务规则' }), '这类流水不是租金').click();
          await kind.waitFor({ state: 'detached' });
        }
      }
      await button(dialog, `确认 ${accounts} 项`).waitFor();
      await screenshot(approver, 'sign-off');
    },
  );
  await button(approver, '全部确认对账').waitFor({ state: 'detached' });
  await screenshot(approver, `today-after-${month}`);
}
