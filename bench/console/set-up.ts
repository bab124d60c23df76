/** From an empty database to approved accounts, with the guide on Today. */
import { templateFile } from '../../test/console/company/banks.ts';
import { BANKS, type Company } from '../../test/console/company/company.ts';
import { ledgerFile, payingAccountsFile } from '../../test/console/company/spreadsheets.ts';
import { CHECKED, type Desk, NAMES, PASSWORD, type Person } from './desk.ts';
import { LOADED, lacks, offers, shows } from './stopwatch.ts';

export type SignIn = (person: Person) => Promise<Desk>;
export type Team = Readonly<Record<Person, Desk>>;

const next = (step: string) => shows(`下一步：${step}`);

export async function setUp(company: Company, signIn: SignIn): Promise<Team> {
  const clerk = await signIn('clerk');
  await clerk.load('first load', '/today', next('添加第二位财务'));
  await addUsers(clerk);
  await importLedger(clerk, company);
  await importPayingAccounts(clerk, company);
  await uploadTemplates(clerk);
  const approver = await signIn('approver');
  await approver.load('accounts: load Today', '/today', next('批准账户'));
  await approver.approveAccounts('accounts', approver.guide());
  return { clerk, approver, cashier: await signIn('cashier') };
}

async function addUsers(clerk: Desk): Promise<void> {
  const fill = async (name: string) => {
    await clerk.dialog().getByLabel('用户名').fill(name);
    await clerk.dialog().getByLabel('密码', { exact: true }).fill(PASSWORD);
  };
  await clerk.click(
    'users: open the dialog',
    clerk.button('添加用户', clerk.guide()),
    shows('用户名', '.ant-modal'),
  );
  await fill(NAMES.approver);
  await clerk.confirmDialog('users: add the second clerk', '添加用户', next('建立合作方'));
  await clerk.click('users: open the list', clerk.link('添加第二位财务'), shows(NAMES.approver, 'tr'));
  await clerk.button('添加用户').click();
  await fill(NAMES.cashier);
  await clerk.dialog().getByRole('checkbox', { name: /^出纳/ }).check();
  await clerk.confirmDialog('users: add the cashier', '添加用户', shows(NAMES.cashier, 'tr'));
  await clerk.backToToday('users: back to Today', next('建立合作方'));
}

async function importLedger(clerk: Desk, company: Company): Promise<void> {
  await clerk.click('ledger: open the page', clerk.link(/直接导入台账/, clerk.guide()), offers('选择文件'));
  await clerk.upload(
    'ledger: preview',
    clerk.button('选择文件'),
    [await ledgerFile(company)],
    offers('新建这些合作方'),
    ...CHECKED,
  );
  await clerk.click(
    'ledger: create its partners',
    clerk.button('新建这些合作方'),
    lacks('新建这些合作方'),
    ...CHECKED,
  );
  await clerk.answer('ledger', ['合作方账单所用的站号', '整期都未付']);
  await clerk.giveReason('首次建账');
  await clerk.click('ledger: confirm', clerk.button('确认导入'), shows('已导入 [\\d,]+ 行'), ...CHECKED);
  await clerk.backToToday('ledger: back to Today', next('导入付款账户'));
}

async function importPayingAccounts(clerk: Desk, company: Company): Promise<void> {
  await clerk.click(
    'paying accounts: open the page',
    clerk.link('导入付款账户', clerk.guide()),
    offers('选择文件'),
  );
  await clerk.upload(
    'paying accounts: preview',
    clerk.button('选择文件'),
    [await payingAccountsFile(company)],
    offers('确认导入'),
  );
  await clerk.click(
    'paying accounts: confirm',
    clerk.button('确认导入'),
    shows('已导入 \\d+ 行'),
    ...CHECKED,
  );
  await clerk.backToToday('paying accounts: back to Today', next('设置银行模板'));
}

async function uploadTemplates(clerk: Desk): Promise<void> {
  for (const [at, bank] of BANKS.entries()) {
    const subject = `template ${at + 1}`;
    await clerk.click(
      `${subject}: open the dialog`,
      clerk.button('银行模板', clerk.guide()),
      shows(bank, '.ant-modal-title'),
      LOADED,
    );
    const opener = clerk.dialog().getByRole('button', { name: '上传银行的空白模板' }).last();
    await clerk.upload(`${subject}: upload`, opener, [await templateFile(bank)], offers('保存模板'), LOADED);
    if (bank === '工商银行') await clerk.dialog().getByLabel('币种 固定内容').fill('RMB');
    await clerk.confirmDialog(`${subject}: save`, '保存模板');
    // The guide names the next bank only after its reload.
    await clerk.page.reload();
  }
}
