/** One Chromium for all test files of a lane. Each file uses contexts of its own, which share nothing. */
import { execFile } from 'node:child_process';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { type Browser, chromium, type Page } from 'playwright-core';
import { atEndOfRun, witnesses } from '../run/stack.ts';
import { findBrowser } from './find-browser.ts';
import { watchTexts } from './watch-texts.ts';

const PROJECT_FOLDER = resolve(import.meta.dirname, '../../..');

/** The browser reaches this machine under this name too, as a colleague in the same network would. */
export const HOST_NAME = 'rooftally.example';

let browser: Promise<Browser> | null = null;

/** The first call also builds the console, if its sources have changed. */
export function getBrowser(): Promise<Browser> {
  browser ??= launch();
  return browser;
}

export async function closeContexts(): Promise<void> {
  for (const context of (await browser)?.contexts() ?? []) await context.close();
}

async function launch(): Promise<Browser> {
  const root = join(PROJECT_FOLDER, '.stack');
  await promisify(execFile)(process.execPath, [join(PROJECT_FOLDER, 'bin', 'build-console.mjs')]);
  const program = await findBrowser({
    root,
    environment: process.env,
    log: (line) => console.log(`  ${line}`),
  });
  const launched = await chromium.launch({
    ...program,
    args: [`--host-resolver-rules=MAP ${HOST_NAME} 127.0.0.1`],
  });
  watchTexts(launched);
  atEndOfRun(() => launched.close());
  witnesses.push(async () => {
    const pages = launched.contexts().flatMap((context) => context.pages());
    return (await Promise.all(pages.map(describePage))).join('\n');
  });
  return launched;
}

async function describePage(page: Page): Promise<string> {
  const text = await page.textContent('main', { timeout: 5_000 }).catch(() => '(no content, or no answer)');
  const dialogs = await page
    .getByRole('dialog')
    .ariaSnapshot({ timeout: 1_000 })
    .catch(() => '');
  return `${page.url()}: ${text?.replaceAll(/\s+/g, ' ').slice(0, 600)}\n${dialogs.slice(0, 2_000)}`.trim();
}
