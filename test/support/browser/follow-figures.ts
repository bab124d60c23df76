/** Follows each figure on Today to its page, in Chinese, and compares (CON-9). */
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { until } from '../system/rooftally.ts';
import { settle } from './console-world.ts';

interface Figure {
  readonly href: string;
  readonly text: string;
  readonly amount: string | null;
  readonly count: string | null;
}

/** Runs in the browser. A link's figures are its own, or those of its line. */
const READ_FIGURES_SCRIPT = `[...document.querySelectorAll(
  '.four-figures a, a.owed, .legend a, .today td a, .inbox .entry > span > a'
)].map((link) => {
  const figure = link.querySelector('.figure') ?? link.closest('.entry, .legend li')?.querySelector(':scope > .figure');
  const count = /\\(([\\d,]+)\\)$/.exec(link.textContent) ?? /^([\\d,]+) [张次]/.exec(link.textContent);
  return { href: link.getAttribute('href'), text: link.textContent, amount: /¥[\\d,.]+/.exec(figure?.textContent)?.[0] ?? null, count: count?.[1] ?? null };
}).filter(({ amount, count }) => (amount ?? count) !== null)`;

export async function openAllSteps(page: Page): Promise<void> {
  await page.locator('.month-steps').waitFor();
  await page.evaluate(
    `for (const one of document.querySelectorAll('.summary[aria-expanded=false]')) one.click()`,
  );
  await page.locator('.summary[aria-expanded=false]').first().waitFor({ state: 'detached' });
  await page.evaluate(`for (const one of document.querySelectorAll('.cause')) one.open = true`);
}

/** @returns the figures that were compared */
export async function expectFiguresEqualTheirPages(
  page: Page,
  isWanted: (one: Figure) => boolean = () => true,
): Promise<Figure[]> {
  await openAllSteps(page);
  const figures = (await page.evaluate<Figure[]>(READ_FIGURES_SCRIPT)).filter(isWanted);
  await expectStepsAddUp(page);
  for (const [href, own] of Map.groupBy(figures, (one) => one.href)) {
    await page.evaluate(
      `history.pushState(null, '', '${href}'); dispatchEvent(new PopStateEvent('popstate'))`,
    );
    await page.locator('.four-figures').waitFor({ state: 'detached' });
    let shown = '';
    const isShown = ({ amount, count }: Figure) =>
      (amount === null || shown.includes(`${amount}|`) || (amount === '¥0.00' && shown.includes('empty|'))) &&
      (count === null || [`${count} 条合计|`, `共 ${count} 条|`].some((text) => shown.includes(`|${text}`)));
    await until(
      `${href} to show ${JSON.stringify(own)}`,
      20_000,
      async () => {
        shown = await page.evaluate<string>(READ_TOTALS_SCRIPT);
        return own.every(isShown) || null;
      },
      async () => shown,
    );
  }
  await page.locator('a.brand').click();
  await settle(page);
  return figures;
}

/** The totals of a list and its number of rows; of the journal its first sum; of an order its sums. */
const READ_TOTALS_SCRIPT = `'|' + [...document.querySelectorAll(
  '.totals :is(.soft, .figure), .records + * > .ant-typography, .ant-card a[href^="/console/bank/journal"]:not([href*=only]), .ant-descriptions .figure, .records .ant-empty'
)].map((one) => (one.matches('.ant-empty') ? 'empty' : one.textContent)).join('|') + '|'`;

async function expectStepsAddUp(page: Page): Promise<void> {
  const fen = (texts: string[]) => texts.reduce((sum, text) => sum + Number(text.replace(/\D/g, '')), 0);
  const sumOf = async (within: Pick<Page, 'locator'>, selector: string) =>
    fen(await within.locator(selector).allTextContents());
  for (const step of await page.locator('.month-steps > .open').all())
    expect(await sumOf(step, '.line > .entry:first-child > .figure')).to.equal(
      await sumOf(step, '.head > .figure'),
    );
  for (const cause of await page.locator('.cause').all())
    expect(await sumOf(cause, '.line > .entry:first-child > .figure')).to.equal(
      await sumOf(cause, 'summary > .figure'),
    );
  expect(await sumOf(page, '.legend .figure')).to.equal(await sumOf(page, 'a.owed .figure'));
}
