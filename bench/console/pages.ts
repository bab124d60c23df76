/** The pages that a clerk opens between the steps of a month. */
import type { Company } from '../../test/console/company/company.ts';
import type { Desk } from './desk.ts';
import { LOADED, type Sign, shows } from './stopwatch.ts';

export async function openPages({ roofs }: Company, clerk: Desk): Promise<void> {
  await clerk.backToToday('page: /today');
  for (const entry of await listLinks(clerk, '主导航')) {
    await openPage(clerk, '主导航', entry);
    for (const tab of await listLinks(clerk, '相关页面')) await openPage(clerk, '相关页面', tab);
  }
  const { page } = clerk;
  const search = page.locator('header input').first();
  const { ourNo, owner } = roofs[0]!;
  await clerk.type('search: find a station', search, ourNo, shows(owner.name, '.ant-select-item-option'));
  const found = page.locator('.ant-select-item-option').first();
  await clerk.click('search: open the household', found, shows(owner.name, 'h1'), LOADED);
}

const linksOf = (navigation: string) => `nav[aria-label=${navigation}] a:not(.brand)`;

/** The addresses of the other pages. */
async function listLinks({ page }: Desk, navigation: string): Promise<string[]> {
  const links = await page.locator(`${linksOf(navigation)}:not([aria-current])`).all();
  return Promise.all(links.map(async (link) => (await link.getAttribute('href'))!));
}

async function openPage(clerk: Desk, navigation: string, address: string): Promise<void> {
  const link = `${linksOf(navigation)}[href="${address}"]`;
  const isOpen: Sign = { css: `${link}[aria-current]` };
  await clerk.click(`page: ${address.replace('/console', '')}`, clerk.page.locator(link), isOpen, LOADED);
}
