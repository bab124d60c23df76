/** Finds accessibility problems on a page of the console, with the rules of axe. */
import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from 'playwright-core';

/** Later rows are like the first ones, and checking all of them takes minutes. */
const LATER_ROWS = 'tbody tr:nth-child(n + 6)';

/**
 * Returns the serious and critical problems, each with its first element. If a dialog is open, only the dialog is
 * checked, because the page behind it is greyed out on purpose.
 */
export async function findAccessibilityProblems(page: Page): Promise<string[]> {
  // The builder would send its megabyte of code to the page again for each check.
  const source = (await page.evaluate("'axe' in window")) ? { axeSource: '/* already loaded */' } : {};
  // The console has no frames, so axe needs no second window to join their results (legacy mode).
  const axe = new AxeBuilder({ page, ...source })
    .options({ resultTypes: ['violations'] })
    .setLegacyMode()
    .exclude(LATER_ROWS);
  if (await page.getByRole('dialog').isVisible()) axe.include('[role=dialog]');
  const { violations } = await axe.analyze();
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id} at ${nodes[0]!.html.slice(0, 200)} (${nodes[0]!.failureSummary})`);
}
