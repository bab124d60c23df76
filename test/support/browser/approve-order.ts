import type { Locator, Page } from 'playwright-core';

export const PASSWORD_CONCERN = '提交人设置过审核人的密码或企业账号';

/** On an order's page in Chinese: confirms each concern, and approves. */
export async function approveOrder(page: Page): Promise<void> {
  const approve = page.getByRole('button', { name: '审核通过', exact: true });
  await approve.waitFor();
  for (const box of await page.getByRole('checkbox', { name: '已核实' }).all()) await box.check();
  await approve.click();
  await approve.waitFor({ state: 'detached' });
}

/**
 * On the page of all orders that wait, after it has shown them all: confirms each concern on this card, and approves.
 * @returns the number of concerns
 */
export async function approveCard(card: Locator): Promise<number> {
  const boxes = await card.getByRole('checkbox').all();
  for (const box of boxes) await box.check();
  await card.getByRole('button', { name: '审核通过', exact: true }).click();
  await card.getByText('审核通过。下一步').first().waitFor();
  // The first approval also settles this concern for the other orders.
  await card.page().getByRole('checkbox', { name: PASSWORD_CONCERN }).first().waitFor({ state: 'detached' });
  return boxes.length;
}
