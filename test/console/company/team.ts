/** Two clerks and a cashier, each with a browser, at a Rooftally whose calendar the test moves. */
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { AdminClient } from '../../../examples/errands/client.ts';
import { answerDataGap } from '../../../examples/errands/errands.ts';
import { PASSWORD } from '../../support/api/users.ts';
import { applyAnswers } from '../../support/browser/apply-answers.ts';
import { settle, signIn } from '../../support/browser/console-world.ts';
import { openTestStore } from '../../support/database/database.ts';
import { TEST_KEYS_SETTING } from '../../support/rows/payees.ts';
import { sizeOf } from '../../support/run/full-run.ts';
import { getStack } from '../../support/run/servers.ts';
import { until } from '../../support/system/rooftally.ts';
import { button, openOffice, sees, type } from '../two-clerks.ts';
import { Banks } from './banks.ts';
import { type CompanySize, makeCompany } from './company.ts';

/** The longest step imports a result file for each partner and company. */
const STEP_TIMEOUT_MS = sizeOf({ short: 180_000, full: 900_000 });
export const NAMES = { clerk: '林会计', approver: '周会计', cashier: '徐出纳' };

const SCREENSHOTS_FOLDER = process.env.ROOFTALLY_TEST_SCREENSHOTS;

export type Team = Awaited<ReturnType<typeof openTeam>>;

/** Only the first clerk has a user. @param days the first day, and the days to which `goToNextDay` leads */
export async function openTeam(size: CompanySize, days: readonly string[]) {
  const company = makeCompany(size);
  const database = await openTestStore();
  const office = await openOffice(false, {
    environment: {
      DATABASE_URL: database.databaseUrl,
      REDIS_URL: getStack().redisUrl,
      ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
      ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
      ROOFTALLY_BACKUPS_KEPT: '0',
      NODE_OPTIONS: `--import=${import.meta.resolve('../../support/system/moved-clocks.ts')}`,
      TEST_DAYS: days.join(),
    },
  }).catch((error) => database.drop().then(() => Promise.reject(error)));
  const { rooftally, clerk, openWindow } = office;
  const pages = {
    clerk,
    approver: await openWindow('about:blank'),
    cashier: await openWindow('about:blank'),
  };
  for (const page of Object.values(pages)) page.setDefaultTimeout(STEP_TIMEOUT_MS);
  await clerk.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  let dayNo = 0;
  let screenshots = 0;

  /** Signs the person in if necessary. Coming back from another page costs a click. */
  async function openToday(person: keyof typeof NAMES): Promise<Page> {
    const page = pages[person];
    if (page.url() === 'about:blank') {
      await page.goto(`${rooftally.url}/admin/login`);
      await signIn(page, NAMES[person]);
    } else if (page.url().includes('/console/today')) await page.reload();
    else await page.locator('a.brand').click();
    await page.waitForURL(/\/console\/today/);
    return page;
  }

  /** Rooftally keeps running, and all sessions expire. */
  async function goToNextDay(): Promise<void> {
    for (const page of Object.values(pages)) await page.goto('about:blank');
    const day = days[++dayNo]!;
    rooftally.child.kill('SIGUSR2');
    await until(day, STEP_TIMEOUT_MS, async () => rooftally.output().includes(`It is ${day}.`) || null);
    // The jump of the clocks leaves a gap in the heartbeat, which a server that keeps running does not have.
    const api = await AdminClient.signIn(rooftally.url, NAMES.clerk, PASSWORD);
    await answerDataGap(api, { downloadedLater: false });
  }

  /** Saves the page in both languages. The change of language counts as no click, and also works behind a dialog. */
  async function screenshot(page: Page, name: string): Promise<void> {
    if (!SCREENSHOTS_FOLDER) return;
    const file = `${String(++screenshots).padStart(2, '0')}-${name}.png`;
    for (const language of ['zh', 'en']) {
      await settle(page);
      await page.evaluate('scrollTo(0, 0)');
      const path = join(SCREENSHOTS_FOLDER, `${size.companies}-companies`, language, file);
      await page.screenshot({ path, fullPage: (await page.getByRole('dialog').count()) === 0 });
      await page.locator('header button:has(.anticon-global)').dispatchEvent('click');
      await page.locator(`html:not([lang^=${language}])`).waitFor();
      await untilLoaded(page);
    }
  }

  /** Texts from the server are loaded again after a change of language, without a loading sign. */
  const requests = new Map(Object.values(pages).map((page) => [page, watchRequests(page)]));
  const untilLoaded = (page: Page) =>
    until('the responses', STEP_TIMEOUT_MS, async () => requests.get(page)!.size === 0 || null);

  async function close(): Promise<void> {
    await office.close();
    await database.drop();
  }

  const banks = new Banks(company);
  return { ...office, company, banks, today: () => days[dayNo]!, openToday, goToNextDay, screenshot, close };
}

function watchRequests(page: Page): ReadonlySet<unknown> {
  const open = new Set();
  page.on('request', (request) => request.resourceType() === 'fetch' && open.add(request));
  page.on('requestfinished', (request) => open.delete(request));
  page.on('requestfailed', (request) => open.delete(request));
  page.on('domcontentloaded', () => open.clear());
  return open;
}

/** Chooses answers that must not be preset. The files are checked when the next question is not shown yet, and at the end. */
export async function answer(page: Page, ...names: readonly string[]): Promise<void> {
  for (const [at, name] of names.entries()) {
    await page.getByRole('radio', { name, checked: false }).click();
    const next = names[at + 1];
    if (next !== undefined && (await page.getByRole('radio', { name: next }).count()) > 0) continue;
    await applyAnswers(page);
    await page.getByRole('radio', { name, checked: true, disabled: false }).waitFor();
  }
}

export const giveReason = (page: Page, reason: string): Promise<void> =>
  type(page.getByLabel('原因', { exact: true }), reason);

/** The second clerk accepts each kind of warning with its own tick. */
export function approveAccounts(
  { inDialog, screenshot }: Team,
  within: Page | Locator,
  count: number,
): Promise<void> {
  return inDialog(button(within, '批量批准'), '批量批准', async (dialog) => {
    await sees(dialog, /将批准 /);
    for (const box of await dialog.getByRole('checkbox').all()) await box.check();
    await sees(dialog, `将批准 ${count.toLocaleString('en')} 个，0 个继续等待。`);
    await screenshot(dialog.page(), 'approve-accounts');
  });
}
