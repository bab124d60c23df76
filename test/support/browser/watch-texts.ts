/**
 * Reads every text that a page shows, in every context of the tests' browser, and fails the running test if
 * `findWordingFaults` objects to one (CON-8). A test needs to do nothing for this.
 *
 * The page reports a text in the task that renders it, so nothing is polled or awaited, and a text that a test has seen
 * has been judged when the test ends.
 */
import type { Browser } from 'playwright-core';
import { BOARD_PATH } from '../../../src/control/sign-in/next-page.ts';
import type { Language } from '../../../src/domain/text.ts';
import { complaints } from '../run/stack.ts';
import { findWordingFaults } from './wording-faults.ts';

/** Elements whose content is not meant as words. */
const SKIPPED = [
  // Commands, keys and addresses, which people copy.
  'code, pre, script, style',
  // Text that a person types.
  'textarea',
  // Marked as being in another language, like the button that switches to it.
  'body [lang]',
  // Ant Design repeats a list's options invisibly, with the value as content and the words as `aria-label`.
  '[role=listbox] > [role=option]:not([class])',
].join(', ');

/** These show operators the tasks' codes and data. */
const isTechnicalPage = (path: string) => path.startsWith(BOARD_PATH) || path === '/console/tasks';

const ATTRIBUTES = ['aria-label', 'placeholder', 'title'];

/** After a switch of the language, the server's earlier responses stay for a moment. Then only codes are judged. */
const SCRIPT = `{
  const reported = new Set();
  const languages = new Set();
  new MutationObserver((mutations) => {
    const texts = [];
    const note = (element, text) => {
      if (!text?.trim() || reported.has(text) || element.closest(${JSON.stringify(SKIPPED)})) return;
      reported.add(text);
      texts.push([text, element.closest('button, [role=tab], [role=menuitem]') !== null]);
    };
    const read = (node) => {
      if (node.nodeType === Node.TEXT_NODE) return note(node.parentElement, node.data);
      if (node.nodeType !== Node.ELEMENT_NODE) return;
      for (const name of ${JSON.stringify(ATTRIBUTES)}) note(node, node.getAttribute(name));
      node.childNodes.forEach(read);
    };
    for (const { type, target, addedNodes } of mutations)
      for (const node of type === 'childList' ? addedNodes : [target]) if (document.body?.contains(node)) read(node);
    if (texts.length === 0) return;
    languages.add(document.documentElement.lang.slice(0, 2));
    reportTexts(location.pathname, languages.size === 1 ? [...languages][0] : null, texts);
  }).observe(document, { subtree: true, childList: true, characterData: true, attributeFilter: ${JSON.stringify(ATTRIBUTES)} });
}`;

type ShownText = readonly [text: string, isLabel: boolean];

const data = new Set<string>();

/** For a suite whose data looks like the product's own, such as a station with the number `SOLD`. Call it in `describe`. */
export function treatAsData(texts: readonly string[]): void {
  before(() => {
    for (const text of texts) data.add(text);
  });
  after(() => data.clear());
}

export function watchTexts(browser: Browser): void {
  const newContext = browser.newContext.bind(browser);
  browser.newContext = async (options) => {
    const context = await newContext(options);
    await context.exposeFunction('reportTexts', judgeTexts);
    await context.addInitScript(SCRIPT);
    return context;
  };
}

function judgeTexts(path: string, language: Language | null, texts: readonly ShownText[]): void {
  if (isTechnicalPage(path)) return;
  for (const [text, isLabel] of texts) {
    const withoutData = [...data].reduce((rest, one) => rest.replaceAll(one, '…'), text);
    for (const fault of findWordingFaults(withoutData, language, isLabel))
      complaints.add(`${path} shows ${fault} in: ${text.slice(0, 200)}`);
  }
}
