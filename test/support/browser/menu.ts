/** Uses the console's menu, the tabs of its entries and the export button as a person does. */
import type { Locator, Page } from 'playwright-core';

export const menuOf = (page: Page) => page.getByRole('navigation', { name: /^(主导航|Main navigation)$/ });
export const viewsOf = (page: Page) => page.getByRole('navigation', { name: /^(相关页面|Related pages)$/ });

export async function openFromMenu(page: Page, entry: string, view?: string): Promise<void> {
  const link = menuOf(page).getByRole('link', { name: entry, exact: true });
  const path = await link.getAttribute('href');
  await link.click();
  if (view === undefined) return;
  // The tabs of the page before may have the same names.
  await viewsOf(page).locator(`[aria-current][href^="${path}"]`).waitFor();
  await viewsOf(page).getByRole('link', { name: view, exact: true }).click();
}

/** Opens the last export button of the page, and returns the link of a format. */
export async function offerExport(page: Page, format: 'Excel' | 'CSV' = 'Excel'): Promise<Locator> {
  const link = page.getByRole('menu').getByRole('link', { name: format, exact: true });
  if (!(await link.isVisible()))
    await page
      .getByRole('button', { name: /^(导出|Export)$/ })
      .last()
      .click();
  // While the menu unfolds, its links do not count as visible, and another click would close it.
  await link.waitFor();
  return link;
}
