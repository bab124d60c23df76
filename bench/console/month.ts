/** A first month of four partners: from their bills to the signed bank statements. */
import type { ChosenFile } from '../../test/console/chosen-files.ts';
import { Banks } from '../../test/console/company/banks.ts';
import {
  type Company,
  DECEMBER,
  failsIn,
  monthsSentIn,
  PARTNERS,
  type Roof,
  rentOf,
} from '../../test/console/company/company.ts';
import { billFiles } from '../../test/console/company/spreadsheets.ts';
import { fillForm, readForm } from '../../test/payees/card-form.ts';
import { CHECKED, type Desk, TODAY } from './desk.ts';
import type { SignIn, Team } from './set-up.ts';
import { LOADED, lacks, NO_DIALOG, offers, type Sign, shows } from './stopwatch.ts';

export const PAY_DAY = '2026-01-08';

const ROWS = 'main tr.ant-table-row';
const MANY_ROWS = 300;
/** So many bills get an order of their own. */
const CHOSEN_BILLS = 20;
/** The order of the chosen bills, and one for each partner. */
const ORDERS = 1 + PARTNERS.length;

const inDialog = (text: string) => shows(text, '.ant-modal');
const rows = (count: number): Sign => ({ css: ROWS, count });

export async function payMonth(company: Company, { clerk, approver, cashier }: Team): Promise<Banks> {
  const banks = new Banks(company);
  await importBills(clerk, company);
  await verifySingleBills(clerk);
  await verifyAllBills(clerk);
  await submitChosenBills(clerk);
  await submitAll(clerk);
  await approveOrders(approver);
  await recordResults(cashier, clerk, await payAtBanks(cashier, company, banks));
  await replaceCards(clerk, approver, company);
  return banks;
}

async function importBills(clerk: Desk, company: Company): Promise<void> {
  const files = await billFiles(company, DECEMBER);
  const asks = shows('按我方各月租金的比例拆分', 'label:has(input:enabled)');
  await clerk.upload('bills: preview', clerk.button('导入账单', clerk.step('账单')), files, asks, ...CHECKED);
  await clerk.answer('bills', ['按我方各月租金的比例拆分', '2025-10 – 2025-12', '是租金']);
  await clerk.confirmFiles('bills', files.length);
  await clerk.click('bills: back to Today', clerk.button('回到今日'), TODAY, offers('核对一致的账单'));
}

/** @param subject names the list */
async function showManyRows(clerk: Desk, subject: string): Promise<number> {
  for (;;) {
    const shown = await clerk.page.locator(ROWS).count();
    const more = clerk.button('显示更多');
    if (shown >= MANY_ROWS || !(await more.isVisible())) return shown;
    await clerk.click(`${subject}: show more than ${shown} rows`, more, rows(shown + 1));
  }
}

const freeTick = ({ page }: Desk) =>
  page.locator(`${ROWS} input[type=checkbox]:enabled:not(:checked)`).first();

async function verifySingleBills(clerk: Desk): Promise<void> {
  const ticked = (count: number): Sign[] => [{ css: `${ROWS}.ant-table-row-selected`, count }];
  await clerk.click('list of bills: open', clerk.link('账单', clerk.page.locator('nav')), rows(50), LOADED);
  await clerk.click('list of bills: tick among 50 rows', freeTick(clerk), ...ticked(1));
  const shown = await showManyRows(clerk, 'list of bills');
  await clerk.click(`list of bills: tick among ${shown} rows`, freeTick(clerk), ...ticked(2));
  const details = clerk.page.locator('.ant-table-row-expand-icon').first();
  await clerk.click(
    'list of bills: open the details of a row',
    details,
    { css: '.ant-table-expanded-row' },
    LOADED,
  );
  await clerk.click('list of bills: open the verdict', clerk.button(/^核对.*2/), inDialog('核对'), LOADED);
  await clerk.dialog().getByRole('radio').first().check();
  // Only bills that differ from ours need a reason.
  if (await clerk.dialog().getByLabel('原因', { exact: true }).isVisible())
    await clerk.giveReason('已与合作方核实');
  const save = clerk.dialog().locator('.ant-modal-footer .ant-btn-primary');
  await clerk.click('list of bills: verify 2 bills', save, NO_DIALOG, { ...ticked(1)[0]!, isGone: true });
  await clerk.backToToday('list of bills: back to Today', offers('核对一致的账单'));
}

async function verifyAllBills(clerk: Desk): Promise<void> {
  const step = clerk.step('核对');
  await clerk.click('matching bills: preview', clerk.button('核对一致的账单', step), offers('全部核对'));
  await clerk.click('matching bills: verify', clerk.button('全部核对'), offers('去付款'));
  await clerk.backToToday('matching bills: back to Today', offers('告知合作方'), lacks('核对一致的账单'));
  await clerk.click(
    'differences: texts for the partners',
    clerk.link('告知合作方', step),
    shows('：您好'),
    LOADED,
  );
  await clerk.backToToday('differences: back to Today', offers('全部按我方金额'));
  await clerk.click(
    'differences: preview',
    clerk.button('全部按我方金额…', step),
    shows('核对这 [\\d,]+ 张账单？'),
    LOADED,
  );
  const [before] = /核对这 [\d,]+ 张账单？/.exec(await clerk.page.locator('main').innerText())!;
  const lower = clerk.page.getByRole('checkbox', { name: '我方金额更高' });
  await clerk.click('differences: include the lower bills', lower, lacks(before), offers('全部核对'));
  await clerk.giveReason('组件块数以合同为准');
  await clerk.click('differences: verify', clerk.button('全部核对'), offers('去付款'));
}

async function submitChosenBills(clerk: Desk): Promise<void> {
  const selected = (count: number) => [
    shows(`已选 ${count} 张账单`),
    { css: `${ROWS} input:disabled`, isGone: true },
  ];
  await clerk.click('payment: preview of all that is due', clerk.link('去付款'), offers('全部提交'), LOADED);
  const some = clerk.link('只付其中一部分', clerk.page.getByRole('region', { name: PARTNERS[0].name }));
  await clerk.click('selection: open', some, offers('下一步：选择账单'));
  await clerk.click(
    'selection: list the bills',
    clerk.button('下一步：选择账单'),
    rows(50),
    offers('选择全部'),
  );
  await clerk.click('selection: tick among 50 rows', freeTick(clerk), ...selected(1));
  for (let count = 2; count < CHOSEN_BILLS; count++) {
    await freeTick(clerk).click();
    await clerk.page.getByText(`已选 ${count} 张账单`).waitFor();
  }
  const shown = await showManyRows(clerk, 'selection');
  await clerk.click(`selection: tick among ${shown} rows`, freeTick(clerk), ...selected(CHOSEN_BILLS));
  const submit = clerk.page.locator('.payment-sum .ant-btn-primary');
  await clerk.click(`selection: submit ${CHOSEN_BILLS} bills`, submit, {
    css: 'main .ant-result, main .ant-alert-success',
  });
}

async function submitAll(clerk: Desk): Promise<void> {
  await clerk.load('payment: load the preview', '/pay', offers('全部提交'));
  const submitted = { ...shows('待另一位财务审核', 'main [role=region]'), count: PARTNERS.length };
  await clerk.click('payment: submit all', clerk.button('全部提交'), submitted);
}

async function approveOrders(approver: Desk): Promise<void> {
  await approver.load('approval: load Today', '/today', offers('去审核'));
  const previews = { ...shows('^审核通过$', 'main button'), count: ORDERS };
  await approver.click(
    'approval: previews',
    approver.link('去审核', approver.step('审核')),
    previews,
    LOADED,
  );
  const approve = approver.page.getByRole('button', { name: '审核通过', exact: true });
  for (let count = 1; count <= ORDERS; count++) {
    const card = approver.page.getByRole('region').filter({ has: approve }).first();
    for (const box of await card.getByRole('checkbox').all()) await box.check();
    const approved = { ...shows('审核通过。下一步', 'main [role=region]'), count };
    await approver.click(`approval: approve order ${count}`, approve.first(), approved);
    // The first approval settles this concern for the other orders.
    await approver.page
      .getByRole('checkbox', { name: '提交人设置过审核人的密码' })
      .first()
      .waitFor({ state: 'detached' });
  }
}

/** @returns the banks' result files */
async function payAtBanks(cashier: Desk, { roofs }: Company, banks: Banks): Promise<ChosenFile[]> {
  await cashier.load('bank files: load Today', '/today', offers('下载银行文件'));
  await cashier.click(
    'bank files: preview',
    cashier.button('下载银行文件', cashier.step('银行')),
    offers('下载（'),
    LOADED,
  );
  const zip = await cashier.download('bank files: download', cashier.button(/^下载（/));
  await cashier.click('bank files: checklist', cashier.link('出纳检查单'), shows('个付款账户，'), LOADED);
  for (const roof of roofs) if (failsIn(roof, DECEMBER)) banks.refuseCard(roof.owner.card!);
  return banks.pay(zip, PAY_DAY).results;
}

async function recordResults(cashier: Desk, clerk: Desk, files: readonly ChosenFile[]): Promise<void> {
  await cashier.backToToday('bank files: back to Today', offers('导入银行结果'));
  const uploaded = shows(`${files.length} 个文件已上传，等待财务人员确认`);
  await cashier.upload(
    'results: upload',
    cashier.button('导入银行结果', cashier.step('银行结果')),
    files,
    uploaded,
  );
  await clerk.load('results: load Today', '/today', offers('确认银行结果'));
  const asks = shows('止付这些账户', 'label:has(input:enabled)');
  await clerk.click('results: preview', clerk.link('确认银行结果', clerk.step('银行结果')), asks, ...CHECKED);
  await clerk.answer('results', ['止付这些账户']);
  await clerk.confirmFiles('results', files.length);
  await clerk.click('results: back to Today', clerk.button('回到今日'), TODAY, offers('失败转账'));
}

async function replaceCards(clerk: Desk, approver: Desk, { roofs }: Company): Promise<void> {
  await clerk.click(
    'new cards: list the failed transfers',
    clerk.link(/^失败转账/),
    offers('导出换卡表'),
    rows(1),
  );
  const form = readForm(await clerk.download('new cards: export the form', clerk.link('导出换卡表')));
  const failed = roofs.filter((roof) => failsIn(roof, DECEMBER));
  const cards = form.map((row) => {
    const { owner } = failed.find(({ ourNo }) => Object.values(row).includes(ourNo))!;
    return { 收款户名: owner.holder, 收款账号: owner.newCard, 开户行: owner.cardBank };
  });
  const file = {
    name: '换卡表.xlsx',
    mimeType: 'application/octet-stream',
    buffer: fillForm(form, ...cards),
  };
  await clerk.upload('new cards: preview', clerk.button('导入新卡'), [file], offers('确认导入 1 个文件'));
  await clerk.giveReason('已电话向户主核实');
  await clerk.confirmFiles('new cards', 1);
  await approver.load('new cards: load Today', '/today', shows('个银行账户待批准'));
  await approver.click(
    'new cards: list the accounts',
    approver.link(/个银行账户待批准$/),
    offers('批量批准'),
    rows(1),
  );
  await approver.approveAccounts('new cards', approver.page);
}

/** In the next month. The second clerk signs off, because the first has recorded the results. */
export async function closeMonth({ companies, roofs }: Company, banks: Banks, signIn: SignIn): Promise<void> {
  const clerk = await signIn('clerk');
  const files = banks.closeMonth(PAY_DAY.slice(0, 7));
  await clerk.load('statements: load Today', '/today', shows('银行对账'));
  await clerk.upload(
    'statements: preview',
    clerk.button(/^导入/, clerk.step('银行对账')),
    files,
    offers('是整月的流水'),
    ...CHECKED,
  );
  await clerk.click(
    'statements: state their period',
    clerk.button('是整月的流水'),
    lacks('是整月的流水'),
    offers('确认导入'),
    ...CHECKED,
  );
  await clerk.confirmFiles('statements', files.length);

  const approver = await signIn('approver');
  await approver.load('sign-off: load Today', '/today', offers('全部确认对账'));
  const open = approver.button('全部确认对账', approver.step('银行对账'));
  await approver.click(
    'sign-off: preview',
    open,
    inDialog(`${companies.length} 个账户，共 ${companies.length} 笔`),
    LOADED,
  );
  for (const [at, name] of ['“供电公司”', '“岚汀融资租赁有限公司”', '“手续费”'].entries()) {
    await approver.button('这类流水不是租金', approver.page.getByRole('group', { name })).click();
    const save = approver.button(
      '这类流水不是租金',
      approver.page.getByRole('dialog', { name: '其他业务规则' }),
    );
    await approver.click(`sign-off: add rule ${at + 1}`, save, lacks(name, '.ant-modal'));
  }
  const waiting = countAccountsWithEqualTransfers(roofs);
  const result = waiting === 0 ? lacks('全部确认对账') : shows(`${waiting} 个付款账户待银行对账`);
  await approver.confirmDialog('sign-off: confirm', `确认 ${companies.length - waiting} 项`, result);
}

/** One bank's results have no references, so a person must assign those of two equal transfers to one card. */
function countAccountsWithEqualTransfers(roofs: readonly Roof[]): number {
  const transfers = Map.groupBy(
    roofs.filter((roof) => roof.company.bank === '农业银行' && monthsSentIn(roof, DECEMBER).length > 0),
    (roof) => `${roof.owner.card} ${rentOf(roof, monthsSentIn(roof, DECEMBER))}`,
  );
  return new Set([...transfers.values()].flatMap(([, second]) => second?.company ?? [])).size;
}
