/** Opens a folded part of an import's page, unless an earlier question has opened it. */
import type { Page } from 'playwright-core';

export async function unfold(page: Page, name: string): Promise<void> {
  const part = page.locator('details', { has: page.getByRole('heading', { name }) });
  if ((await part.getAttribute('open')) === null) await part.locator('summary').click();
  await part.getByRole('region', { name }).waitFor();
}
