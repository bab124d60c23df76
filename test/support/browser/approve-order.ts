import type { Page } from 'playwright-core';

/** On an order's page in Chinese: confirms each concern, and approves. */
export async function approveOrder(page: Page): Promise<void> {
  const approve = page.getByRole('button', { name: '审核通过', exact: true });
  await approve.waitFor();
  for (const box of await page.getByRole('checkbox', { name: '已核实' }).all()) await box.check();
  await approve.click();
  await approve.waitFor({ state: 'detached' });
}
