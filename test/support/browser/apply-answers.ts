import type { Page } from 'playwright-core';

/** Has an import's files checked with the answers that were chosen, and waits until the server has them. */
export async function applyAnswers(page: Page): Promise<void> {
  const apply = page.getByRole('button', { name: /^(应用回答|Apply answers)$/ });
  await apply.click();
  await apply.waitFor({ state: 'detached' });
}
