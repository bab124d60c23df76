/** Checks the shown and the hidden parts of the pages after two months. These clicks are not part of a month. */
import { expect } from 'chai';
import { settle } from '../../support/browser/console-world.ts';
import { openFromMenu, viewsOf } from '../../support/browser/menu.ts';
import { sees } from '../two-clerks.ts';
import { DECEMBER, monthsSentIn, rentOf } from './company.ts';
import type { Team } from './team.ts';

export async function expectShortPages({ openToday, today, company, get, rooftally }: Team): Promise<void> {
  const page = await openToday('clerk');
  await page.clock.setFixedTime(`${today()}T12:00+08:00`);
  await page.reload();
  const open = async (entry: string, heading: string, view?: string) => {
    await openFromMenu(page, entry, view);
    await page.getByRole('heading', { level: 1, name: heading }).waitFor();
    await settle(page);
  };
  const listMonths = async () => [
    ...new Set(await page.locator('.ant-table-row td:first-child').allTextContents()),
  ];

  await Promise.all([page.waitForResponse('**/partners?*'), open('账单', '账单')]);
  expect(await viewsOf(page).getByRole('link').allTextContents()).to.deep.equal([
    '全部账单',
    '告知合作方',
    '缺报',
  ]);

  await open('银行', '银行对账');
  expect(await listMonths()).to.deep.equal(['2026年2月']);
  await page.getByRole('checkbox', { name: '包括其他月份' }).check();
  await sees(page, '2026年1月');

  await open('报表', '资金预测');
  await open('报表', '项目公司汇总', '项目公司汇总');
  expect(await listMonths()).to.deep.equal(['2026-02']);

  type Stations = { items: { platformStationId: string; platformStationNo: string }[] };
  const { items } = await get<Stations>('/own-stations?limit=200');
  const ids = new Map(items.map((one) => [one.platformStationNo, one.platformStationId]));
  const roof = company.roofs.find(
    ({ ourNo, partner, exception, owner }) =>
      ids.has(ourNo) && partner.isQuarterly && !exception && owner.card,
  )!;
  await page.goto(`${rooftally.url}/console/own-stations/${ids.get(roof.ourNo)}`);
  await sees(page, `最近付款 ¥${(rentOf(roof, monthsSentIn(roof, DECEMBER)) / 100).toFixed(2)}`);
}
