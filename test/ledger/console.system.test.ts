/**
 * A clerk verifies a month in a real browser, and an auditor sees its difference. The partner has seven bills with a
 * rent of 120.00, like ours. It has corrected the first three to 5120.00, 121.00 and 122.00.
 */
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { OperationAudit } from '../../src/store/entities/engine.ts';
import { insertInto, sql } from '../../src/store/statement.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { approveOrder } from '../support/browser/approve-order.ts';
import {
  type ConsoleWorld,
  DEFAULT_USER,
  settle,
  startConsoleWorld,
} from '../support/browser/console-world.ts';
import { PropStations } from '../support/database/tables.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { askControlOrThrow, push, until, untilDone } from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 240_000;
const MONTH = '2026-08';
const REASON = '已电话确认补发';
const CORRECTIONS = [
  { rent: '5120.00', reason: '补发去年租金', unitPrice: '0.35' },
  { rent: '121.00' },
  { rent: '122.00' },
];

describe('ledger: verifying in the console', () => {
  let world: ConsoleWorld;
  let roofs: Roofs;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
    const { store, url } = world.system;
    roofs = await makeRoofs(store, { stations: 7, months: [MONTH] });
    for (const stations of [roofs.pushOf(), roofs.pushOf((station) => CORRECTIONS[station]!, [0, 1, 2])]) {
      const { body } = await push(url, roofs.partner.key, stations);
      await untilDone(url, roofs.partner.key, body.pushId, TEST_TIMEOUT_MS);
    }
  });
  after(() => world?.stop());

  const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
  const rowOf = (page: Page, station: number) =>
    page.getByRole('row').filter({ hasText: `Household ${station}` });
  const isAccessible = async (page: Page) => {
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
  };
  const countBills = async (query: string) => {
    const path = `/partner-bills?partnerOrgId=${roofs.partner.partnerOrgId}&${query}` as const;
    return (await askControlOrThrow(world.system.url, 'GET', path)).items.length;
  };

  it('VER-1 VER-2 VER-3 VER-4 VER-5 VER-6 USR-15 "Verify August and pay it": the matching bills together, the others with a reason, which the auditor sees', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    const clerk = await world.visit({ locale: 'zh-CN' });
    const { page } = clerk;
    const dialog = page.getByRole('dialog');
    const ofMonth = `partnerOrgId=${roofs.partner.partnerOrgId}&billYearMonth=${MONTH}`;
    const confirm = async (name: string) => {
      await dialog.getByRole('button', { name, exact: true }).click();
      await dialog.waitFor({ state: 'hidden' });
    };

    await clerk.open(`/bills?${ofMonth}`);
    await button(page, '核对 4 张一致的账单…').waitFor();
    expect(await page.locator('.ant-btn-primary').allInnerTexts()).to.deep.equal(['核对 4 张一致的账单…']);
    await isAccessible(page);
    // The preview is held back until the page says that it is being prepared, as for a large month.
    const hint = page.getByRole('status').filter({ hasText: '正在列出账单' });
    await page.route('**/bulk-verifications/steps', (route) => hint.waitFor().then(() => route.continue()));
    await button(page, '核对 4 张一致的账单…').click();
    await button(page, '全部核对').click();
    await page.getByText('已完成', { exact: true }).waitFor();
    expect(await countBills('verification=VERIFIED')).to.equal(4);

    await clerk.open(`/bills?${ofMonth}`);
    await page.getByRole('alert').filter({ hasText: '3 张账单有差异，等待核对' }).getByRole('button').click();
    await rowOf(page, 6).waitFor({ state: 'detached' });
    await page.locator('.totals').filter({ hasText: '3 条合计租金 ¥5,363.00' }).waitFor();
    await rowOf(page, 0).getByRole('button', { name: '核对', exact: true }).click();
    for (const text of ['¥5,120.00', '¥5,000.00', '补发去年租金', '0.35', '租金: 120.00 → 5120.00'])
      await dialog.getByText(text, { exact: true }).waitFor();
    await dialog.getByRole('radio', { name: '按合作方的金额付款' }).check();
    await dialog.getByRole('radio', { name: '是本账期额外的租金' }).check();
    await button(page, '保存结论').click();
    await dialog.getByText('请填写原因。').waitFor();
    await dialog.getByRole('textbox').fill(REASON);
    await isAccessible(page);
    await confirm('保存结论');
    await rowOf(page, 0).waitFor({ state: 'detached' });

    for (const station of [1, 2]) await rowOf(page, station).getByRole('checkbox').check();
    await button(page, '核对所选的 2 张…').click();
    await dialog
      .getByRole('row')
      .filter({ hasText: /¥122\.00\s*¥120\.00\s*¥2\.00/ })
      .waitFor();
    await dialog.getByRole('radio', { name: '不合格' }).check();
    await dialog.getByRole('textbox', { name: '原因' }).fill('单价有误');
    await isAccessible(page);
    await confirm('保存结论');
    expect(await countBills('verification=UNQUALIFIED')).to.equal(2);
    await until('the verified bills to be payable', TEST_TIMEOUT_MS, async () =>
      (await countBills('part=PAYABLE')) === 5 ? true : null,
    );

    const notice = '其中 1 张账单是带差异核对的，应付 ¥5,110.00';
    const mark = /带差异核对.*合作方租金 ¥5,120\.00，我方 ¥120\.00.*林会计.*已电话确认补发/;
    await clerk.open(`/pay?${ofMonth}`);
    await button(page, '下一步：选择账单').click();
    await button(page, '选择全部 5 张（¥5,550.00）').click();
    await page.getByText(notice).waitFor();
    await rowOf(page, 0).filter({ hasText: mark }).waitFor();
    await isAccessible(page);
    await button(page, '提交付款').click();
    await page.getByRole('link', { name: '打开付款单' }).click();
    await page.getByText('请由其他财务人员审核').waitFor();

    const auditor = await world.visit({ locale: 'zh-CN', roles: ['clerk'] });
    await auditor.page.goto(page.url());
    await rowOf(auditor.page, 6).waitFor();
    await button(auditor.page, '只看这些').click();
    await rowOf(auditor.page, 6).waitFor({ state: 'detached' });
    await rowOf(auditor.page, 0).filter({ hasText: mark }).waitFor();
    await auditor.page.getByText(/带差异核对 · 1 张/).waitFor();
    expect(await button(auditor.page, '审核通过').isDisabled()).to.equal(true);
    await isAccessible(auditor.page);
    await world.system.store.insert(
      insertInto(OperationAudit, { actor: DEFAULT_USER, action: 'USER_PASSWORD', target: 'viewer-clerk' }),
    );
    await auditor.page.reload();
    await auditor.page.getByText('提交人设置过审核人的密码').waitFor();
    await approveOrder(auditor.page);
    await auditor.page.getByText(/提交人 林会计 于 .* 重设了审核人的密码/).waitFor();
    expect([...clerk.browserErrors, ...auditor.browserErrors]).to.deep.equal([]);
  });

  it('VER-11 LST-8 a rejected bill that is sent again says so, and the partner’s other name is shown', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    const { store, url } = world.system;
    const bills = `/partner-bills?partnerOrgId=${roofs.partner.partnerOrgId}` as const;
    const stationOf = roofs.pushOf(() => ({}), [1]);
    const { items } = await askControlOrThrow(url, 'GET', bills);
    const { id, acceptNo } = items.find((one) => one.partnerStationNo === stationOf[0]!.partnerStationNo)!;
    const verdict = { partnerBillId: id, acceptNo, partnerQueryStatus: 'UNQUALIFIED', reason: '单价有误' };
    await askControlOrThrow(url, 'POST', '/verifications', { verifications: [verdict] });
    await store.change(
      sql`UPDATE ${PropStations} SET ${PropStations.householdName} = 'Household 1'
           WHERE ${PropStations.id} = ${roofs.stations[1]!.platformStationId}`,
    );
    const renamed = stationOf.map((station) => ({ ...station, householdName: '李四' }));
    const { body } = await push(url, roofs.partner.key, renamed);
    await untilDone(url, roofs.partner.key, body.pushId, TEST_TIMEOUT_MS);

    const { page, open } = await world.visit({ locale: 'zh-CN' });
    await open(`/bills?partnerOrgId=${roofs.partner.partnerOrgId}&billYearMonth=${MONTH}`);
    await rowOf(page, 1).getByText('曾被判为不合格').waitFor();
    await rowOf(page, 1).getByRole('link').first().click();
    await page.getByText('合作方填报：李四').waitFor();
  });
});
