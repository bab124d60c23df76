/** One person's browser window, in Chinese, with the actions that many steps share. Each named action is timed. */
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright-core';
import type { ChosenFile } from '../../test/console/chosen-files.ts';
import { LOADED, lacks, NO_DIALOG, type Sign, type Stopwatch, shows } from './stopwatch.ts';

export const NAMES = { clerk: '林会计', approver: '周会计', cashier: '徐出纳' };
export type Person = keyof typeof NAMES;
export const PASSWORD = 'four tiles on a sunny roof';

export const TODAY: Sign = shows('今日', 'h1');
/** No file is being checked. */
export const CHECKED: readonly Sign[] = [LOADED, { css: 'main .ant-progress', isGone: true }];

export class Desk {
  readonly page: Page;
  readonly #stopwatch: Stopwatch;

  constructor(page: Page, stopwatch: Stopwatch) {
    this.page = page;
    this.#stopwatch = stopwatch;
  }

  button = (name: string | RegExp, within: Page | Locator = this.page) =>
    within.getByRole('button', { name, exact: true }).first();
  link = (name: string | RegExp, within: Page | Locator = this.page) =>
    within.getByRole('link', { name, exact: true }).first();
  step = (name: string) =>
    this.page.getByRole('list', { name: '每月步骤' }).getByRole('listitem', { name, exact: true });
  guide = () => this.page.getByRole('region', { name: '开始使用' }).locator('.next');
  dialog = () => this.page.getByRole('dialog').last();

  async click(action: string, target: Locator, ...result: readonly Sign[]): Promise<void> {
    await this.#untilReady(target);
    await this.#stopwatch.time(action, this.page, () => target.click(), result);
  }

  async type(action: string, field: Locator, text: string, ...result: readonly Sign[]): Promise<void> {
    await this.#untilReady(field);
    await this.#stopwatch.time(action, this.page, () => field.fill(text), result);
  }

  async upload(action: string, opener: Locator, files: readonly ChosenFile[], ...result: readonly Sign[]) {
    const [chooser] = await Promise.all([this.page.waitForEvent('filechooser'), opener.click()]);
    await this.#stopwatch.time(action, this.page, () => chooser.setFiles(files), result);
  }

  async download(action: string, opener: Locator): Promise<Buffer> {
    await this.#untilReady(opener);
    return readFile(await this.#stopwatch.timeDownload(action, this.page, () => opener.click()));
  }

  load(action: string, path: string, ...result: readonly Sign[]): Promise<void> {
    return this.#stopwatch.timeLoad(action, this.page, `/console${path}`, [...result, LOADED]);
  }

  backToToday(action: string, ...result: readonly Sign[]): Promise<void> {
    return this.click(action, this.page.locator('a.brand'), TODAY, ...result, LOADED);
  }

  confirmDialog(action: string, label: string, ...result: readonly Sign[]): Promise<void> {
    return this.click(action, this.button(label, this.dialog()), NO_DIALOG, ...result);
  }

  giveReason(reason: string): Promise<void> {
    return this.page.getByLabel('原因', { exact: true }).last().fill(reason);
  }

  /**
   * An answer has its result when the next can be given. Some questions follow only from the check of earlier answers.
   * Earlier releases check the file after each answer, and have no button for it.
   */
  async answer(subject: string, labels: readonly string[]): Promise<void> {
    const choice = (name: string) => this.page.getByRole('radio', { name, checked: false });
    const apply = this.button('应用回答');
    for (const [at, name] of labels.entries()) {
      const action = `${subject}: answer ${at + 1}`;
      await this.click(action, choice(name), shows(name, 'label:has(input:checked:enabled)'), ...CHECKED);
      const next = labels[at + 1];
      if (next !== undefined && (await choice(next).count()) > 0) continue;
      if (await apply.isVisible()) await this.click(`${action}, check`, apply, lacks('应用回答'), ...CHECKED);
    }
  }

  confirmFiles(subject: string, count: number): Promise<void> {
    const confirm = this.button(`确认导入 ${count} 个文件`);
    return this.click(`${subject}: confirm`, confirm, shows(`已导入 ${count} 个文件`));
  }

  /** One dialog lists only so many accounts. */
  async approveAccounts(subject: string, within: Page | Locator): Promise<void> {
    const open = this.button('批量批准', within);
    await this.click(`${subject}: open the approval`, open, shows('将批准 ', '.ant-modal'), LOADED);
    for (const box of await this.dialog().getByRole('checkbox').all()) await box.check();
    await this.dialog().getByText('，0 个继续等待。').waitFor();
    const hasMore = await this.dialog().getByText('本次只列出并批准最新的').isVisible();
    const result = hasMore ? shows('^已批准 ', '.ant-message-notice') : lacks('^批量批准$', 'main button');
    await this.confirmDialog(`${subject}: approve`, '批量批准', result);
    if (hasMore) await this.approveAccounts(`more ${subject}`, within);
  }

  /** The page has finished its former action, as it has when a person has read it. */
  async #untilReady(target: Locator): Promise<void> {
    await target.click({ trial: true });
    await this.page.evaluate('new Promise((resolve) => requestIdleCallback(resolve, { timeout: 1000 }))');
  }
}
