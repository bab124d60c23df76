import type { Locator, Page } from 'playwright-core';

/**
 * The options of the open list, once it has unfolded. Playwright takes the list for stable before its animation has
 * begun, so an earlier click may miss. Ant Design renders each option a second time for screen readers; these are the
 * visible ones.
 */
export function openOptions(page: Page, text?: string): Locator {
  const options = page.locator(
    '.ant-select-dropdown:not([class*=ant-slide-]) .ant-select-item-option:visible',
  );
  return text === undefined ? options : options.filter({ hasText: text });
}
