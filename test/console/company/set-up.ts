/** From an empty database to approved accounts, with the guide on Today and the company's own files. */
import { PASSWORD } from '../../support/api/users.ts';
import { button, choose, link, sees, type, untilGuide } from '../two-clerks.ts';
import { templateFile } from './banks.ts';
import { BANKS } from './company.ts';
import { ledgerFile, payingAccountsFile } from './spreadsheets.ts';
import { answer, approveAccounts, giveReason, NAMES, type Team } from './team.ts';

export async function setUp(team: Team): Promise<void> {
  const { roofs, companies } = team.company;
  await addUsers(team);
  await importLedger(team);
  await importPayingAccounts(team);
  await uploadTemplates(team);
  const guide = await untilGuide(await team.openToday('approver'), '批准账户');
  await approveAccounts(
    team,
    guide,
    companies.length + roofs.filter(({ owner }) => owner.card !== null).length,
  );
}

async function addUsers({ clerk, addSecondClerk, inDialog }: Team): Promise<void> {
  await addSecondClerk();
  await link(clerk, '添加第二位财务').click();
  await clerk.getByRole('row').filter({ hasText: NAMES.approver }).waitFor();
  await inDialog(button(clerk, '添加用户'), '添加用户', async (dialog) => {
    await type(dialog.getByLabel('用户名'), NAMES.cashier);
    await type(dialog.getByLabel('密码', { exact: true }), PASSWORD);
    await dialog.getByRole('checkbox', { name: /^出纳/ }).check();
  });
}

async function importLedger({ company, openToday, screenshot, confirmImport }: Team): Promise<void> {
  const clerk = await openToday('clerk');
  await (await untilGuide(clerk, '建立合作方')).getByRole('link', { name: /直接导入台账/ }).click();
  await choose(button(clerk, '选择文件'), [await ledgerFile(company)]);
  await button(clerk, '新建这些合作方').click();
  await button(clerk, '新建这些合作方').waitFor({ state: 'detached' });
  await answer(clerk, '合作方账单所用的站号', '整期都未付');
  await sees(clerk, `确认后将导入 ${company.roofs.length.toLocaleString('en')} 行`);
  await giveReason(clerk, '首次建账');
  await screenshot(clerk, 'ledger');
  await confirmImport(company.roofs.length);
}

async function importPayingAccounts({ clerk, company, confirmImport }: Team): Promise<void> {
  await link(await untilGuide(clerk, '导入付款账户'), '导入付款账户').click();
  await choose(button(clerk, '选择文件'), [await payingAccountsFile(company)]);
  await confirmImport(company.companies.length);
}

async function uploadTemplates({ clerk, inDialog, screenshot, openToday }: Team): Promise<void> {
  for (const bank of BANKS) {
    await openToday('clerk');
    await inDialog(
      button(await untilGuide(clerk, '设置银行模板'), '银行模板'),
      '保存模板',
      async (dialog) => {
        await sees(dialog.locator('.ant-modal-title'), bank);
        await choose(button(dialog, '上传银行的空白模板').last(), [await templateFile(bank)]);
        if (bank !== '工商银行') return;
        await sees(dialog, /都将留空：币种。/);
        await screenshot(clerk, 'template');
        await type(dialog.getByLabel('币种 固定内容'), 'RMB');
      },
    );
  }
}
