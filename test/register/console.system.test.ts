/** The household's details, and the phone number in the approval dialogs, in a real browser. */
import { expect } from 'chai';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { type ConsoleWorld, settle, startConsoleWorld } from '../support/browser/console-world.ts';
import { cardNo, TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { askControlOrThrow } from '../support/system/rooftally.ts';
import { ADDRESS, ID, NEW_PHONE, PHONE } from './register-set-up.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;

describe('register: in the console', function () {
  this.timeout(START_TIMEOUT_MS);
  let world: ConsoleWorld;
  const post = <Path extends string>(path: Path, body: object) =>
    askControlOrThrow(world.system.url, 'POST', path, body);

  before(async () => {
    world = await startConsoleWorld({
      withPushes: false,
      environment: { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING },
    });
  });
  after(() => world?.stop());

  it('REG-1 REG-7 REG-8 a clerk edits the phone number, sees the change in each approval of a card, and erases it', async () => {
    const { partner, stations } = await makeRoofs(world.system.store, { stations: 2, months: ['2026-10'] });
    for (const [at, { partnerStationNo, platformStationId }] of stations.entries()) {
      const holder = ['孙庆梅', '黄志生'][at];
      await post('/station-mappings', {
        partnerOrgId: partner.partnerOrgId,
        partnerStationNo,
        householdName: holder,
      });
      await post(`/own-stations/${platformStationId}/payees`, {
        holder,
        accountNo: cardNo(at + 1),
        bankName: '农业银行',
      });
    }
    const path = `/own-stations/${stations[0]!.platformStationId}`;
    await post(`${path}/register`, { phone: PHONE, idNumber: ID, village: '东沟村', address: ADDRESS });
    const { page, open, browserErrors } = await world.visit({ locale: 'zh-CN', roles: ['clerk'] });
    const [details, dialog] = [page.getByRole('region', { name: '农户档案' }), page.getByRole('dialog')];
    const expectInDialog = async (text: string) => {
      await dialog.getByText(text).first().waitFor();
      await settle(page);
      expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    };

    await open(path);
    await details.getByRole('button', { name: '编辑档案' }).click();
    await dialog.getByLabel('联系电话').fill('1990000');
    await dialog.getByRole('button', { name: /保\s?存/ }).click();
    await expectInDialog('不是 11 位手机号');
    await dialog.getByLabel('联系电话').fill(NEW_PHONE);
    await dialog.getByRole('button', { name: /保\s?存/ }).click();
    await details.getByText('****2222').waitFor();

    const change = `${PHONE} → ${NEW_PHONE}`;
    const approve = page.getByRole('button', { name: /^批\s?准$/ });
    await page.getByRole('tab', { name: '收款账户' }).click();
    await approve.click();
    await expectInDialog(change);
    await open('/bank-accounts?status=WAITING');
    await page.getByRole('button', { name: '批量批准' }).click();
    await expectInDialog(change);
    await post(`${path}/household-events`, {
      happening: { kind: 'SOLD', newOwner: '李金华', fromMonth: '2026-11' },
      reason: '买卖合同',
    });
    await open(path);
    await approve.click();
    await expectInDialog(change);

    await open(path);
    await details.getByRole('button', { name: '查看完整信息' }).click();
    await details.getByText(ID).waitFor();
    await details.getByRole('button', { name: '清除个人信息' }).click();
    await dialog.getByLabel('原因').fill('本人申请');
    await dialog.getByRole('button', { name: '清除个人信息' }).click();
    await details.getByText('未发现仍含有已清除信息的上传文件').waitFor();
    expect(await details.textContent())
      .to.contain('东沟村')
      .and.not.to.contain(ID.slice(-4));
    expect(
      browserErrors.filter((error) => !/\b422\b/.test(error)),
      'besides the refused number',
    ).to.deep.equal([]);
  });
});
