/**
 * Times an action inside its page: from the person's input to the first frame that shows the result. Playwright's
 * own waiting would not do, because it looks at growing intervals, and its searches load the page's processor.
 */
import type { Page } from 'playwright-core';

/** A sign of a result: at least `count` elements of this selector have this text, or none has. */
export interface Sign {
  readonly css: string;
  /** A regular expression. */
  readonly text?: string;
  readonly count?: number;
  readonly isGone?: boolean;
}

export interface Timing {
  readonly action: string;
  readonly ms: number;
  readonly requests: number;
  /** As sent over the network, with headers. */
  readonly kilobytes: number;
  /** The best sign of work that the page showed meanwhile. */
  readonly showed: 'progress' | 'spinner' | 'nothing';
}

export const shows = (text: string, css = 'main'): Sign => ({ css, text });
export const lacks = (text: string, css = 'main'): Sign => ({ css, text, isGone: true });
export const offers = (label: string): Sign =>
  shows(`^${label}`, ':is(main, .ant-modal) :is(button, a):not(:disabled, .ant-btn-loading)');
export const NO_DIALOG: Sign = { css: '.ant-modal', isGone: true };
export const LOADED: Sign = {
  css: '[aria-busy=true], .ant-spin-spinning, .ant-skeleton-active',
  isGone: true,
};

/** Runs in each page before its own scripts. */
export const STOPWATCH_SCRIPT = `
  performance.setResourceTimingBufferSize(100000);
  let inputMs = null;
  let look = () => {};
  // The first event counts: a checkbox reports its change only after the page has handled its click.
  for (const type of ['click', 'change', 'input'])
    addEventListener(type, ({ timeStamp }) => { inputMs ??= timeStamp; requestAnimationFrame(() => look()); }, true);
  new MutationObserver(() => look()).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });

  const holds = ({ css, text, count = 1, isGone }) => {
    const pattern = text && new RegExp(text);
    const found = [...document.querySelectorAll(css)].filter((one) => !pattern || pattern.test(one.textContent));
    return isGone ? !found.some((one) => one.checkVisibility()) : found.length >= count;
  };

  /** A page load has no input, and begins at 0. */
  globalThis.startStopwatch = (signs, isLoad) => {
    if (!isLoad && signs.length > 0 && signs.every(holds)) throw new Error('The result is shown before its action');
    inputMs = isLoad ? 0 : null;
    let showed = 'nothing';
    let isPainting = false;
    globalThis.listMissingSigns = () => signs.filter((sign) => !holds(sign));
    globalThis.readStopwatch = () => {
      const sent = performance.getEntriesByType('resource').filter(({ startTime }) => startTime >= inputMs);
      const bytes = sent.reduce((sum, { transferSize }) => sum + transferSize, 0);
      return { ms: Math.round(performance.now() - inputMs), requests: sent.length, kilobytes: Math.round(bytes / 1024), showed };
    };
    globalThis.stopped = new Promise((resolve) => {
      look = () => {
        if (inputMs === null) return;
        if (document.querySelector('.ant-progress')) showed = 'progress';
        else if (showed === 'nothing' && document.querySelector('.ant-spin-spinning, .ant-btn-loading, .ant-skeleton')) showed = 'spinner';
        if (signs.length === 0 || isPainting || !signs.every(holds)) return;
        isPainting = true;
        // A timer that is set in a frame runs after that frame is painted. A state between two renderings is no result.
        requestAnimationFrame(() => setTimeout(() => {
          isPainting = false;
          if (!signs.every(holds)) return;
          look = () => {};
          resolve(readStopwatch());
        }));
      };
      look();
    });
  };
`;

export class Stopwatch {
  readonly timings: Timing[] = [];
  readonly #slowdown: number;
  readonly #timeoutMs: number;

  constructor(slowdown: number, timeoutMs: number) {
    this.#slowdown = slowdown;
    this.#timeoutMs = timeoutMs;
  }

  /** @param signs all must hold for the result */
  async time(action: string, page: Page, act: () => Promise<unknown>, signs: readonly Sign[]): Promise<void> {
    await this.#record(action, page, 'stopped', async () => {
      await page.evaluate(`startStopwatch(${JSON.stringify(signs)}, false)`);
      await act();
    });
  }

  async timeLoad(action: string, page: Page, url: string, signs: readonly Sign[]): Promise<void> {
    await this.#record(action, page, 'stopped', async () => {
      await page.goto(url, { waitUntil: 'commit' });
      await page.evaluate(`startStopwatch(${JSON.stringify(signs)}, true)`);
    });
  }

  /** The result is a complete file. @returns its path */
  async timeDownload(action: string, page: Page, act: () => Promise<unknown>): Promise<string> {
    let path = '';
    await this.#record(action, page, 'readStopwatch()', async () => {
      await page.evaluate('startStopwatch([], false)');
      const [download] = await Promise.all([page.waitForEvent('download', { timeout: 0 }), act()]);
      path = await download.path();
    });
    return path;
  }

  /** A slowed page takes a whole core even while it is idle, so it is slowed only for its action. */
  async #record(action: string, page: Page, reading: string, begin: () => Promise<void>): Promise<void> {
    const session = await page.context().newCDPSession(page);
    await session.send('Emulation.setCPUThrottlingRate', { rate: this.#slowdown });
    const { promise: late, reject } = Promise.withResolvers<never>();
    const timer = setTimeout(reject, this.#timeoutMs, new Error('The result did not come'));
    try {
      const measured = begin().then(() => page.evaluate<Omit<Timing, 'action'>>(reading));
      this.timings.push({ action, ...(await Promise.race([measured, late])) });
    } catch (cause) {
      const missing = await page.evaluate<Sign[] | undefined>('globalThis.listMissingSigns?.()');
      const signs = (missing ?? []).map(({ css, text = '' }) => `${css} ${text}`.trim()).join('; ');
      throw new Error(`${action}: ${cause}. Signs that do not hold: ${signs}`, { cause });
    } finally {
      clearTimeout(timer);
    }
    await session.send('Emulation.setCPUThrottlingRate', { rate: 1 });
    await session.detach();
  }
}
