/**
 * Makes Playwright wait with a click until a dialog has finished opening. It takes two frames without movement for
 * rest, and a busy machine has such frames during the animation. The button can then move away from under the mouse.
 */
import type { BrowserContext } from 'playwright-core';

const STYLE = '.ant-zoom-appear *, .ant-zoom-enter * { pointer-events: none !important; }';

export async function holdClicksWhileDialogsOpen(context: BrowserContext): Promise<void> {
  await context.addInitScript(`{
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('${STYLE}');
    document.adoptedStyleSheets = [sheet];
  }`);
}
