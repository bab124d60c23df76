/**
 * The questions that finance clerks answer with the console, in a real browser on the example's data.
 *
 * The expected names, ids and figures follow from the files in `examples/`. `open` and `moveTo` both show a page of
 * the console, but `moveTo` may do so without loading it anew. `settle` waits until the page has loaded its data.
 */

import { expect } from 'chai';
import type { Locator, Page } from 'playwright-core';
import readXlsx from 'read-excel-file/node';
import type { BodyOf } from '../support/api/answer-types.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import {
  type ConsoleWorld,
  DEFAULT_USER,
  settle,
  signIn,
  startConsoleWorld,
  type Visit,
} from '../support/browser/console-world.ts';
import { expectFiguresEqualTheirPages, openAllSteps } from '../support/browser/follow-figures.ts';
import { offerExport, openFromMenu } from '../support/browser/menu.ts';
import { openOptions } from '../support/browser/options.ts';
import { noteFigure } from '../support/run/figures.ts';
import { FULL_RUN, languagesOf } from '../support/run/full-run.ts';
import { askControlOrThrow, until } from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const PAGES_TIMEOUT_MS = 180_000;
const RENT_ANSWER_MAX_MS = 10_000;

const MAIN_PAGES = ['/today', '/bills', '/pay', '/owner-decisions'];
const FURTHER_PAGES = [
  '/pushes',
  '/missing',
  '/differences?diffAtLeast=100',
  '/partner-differences',
  '/payment-orders',
  '/payment-orders/1',
  '/households',
  '/households?incomplete=true',
  '/payment-audit',
  '/tasks?status=FAILED',
  '/findings',
  '/bulk-actions',
  '/owner-balances',
  '/operations',
  '/no-such-page',
];
const PARTNER = '屋上禾光新能源有限公司';
/** An invented name, like all names in the example. */
const HOUSEHOLD = '徐长河';
const LOCKED_HOUSEHOLD = '邓秀兰';

/** The labels that a clerk clicks, and the answers that the pages must show, in each language. */
const LANGUAGES = [
  {
    locale: 'zh-CN',
    byHostName: false,
    search: /搜索/,
    bills: '账单',
    pushes: '报送',
    missing: '缺报',
    differences: '差异',
    partner: '合作方',
    copy: '复制这句话',
    hundred: '≥ 100 元',
    september: '2026年9月',
    april: '2026年4月',
    rent: '徐长河，2026年9月：收到账单 ¥130.76，等待我方核对。',
    staleWord: '早于已有的报送',
    stale: /4 张账单.*¥655\.45.*早于已有的报送/,
    exceptions: /26 张账单没有通过，共 ¥4,316\.36/,
    whyNot: ['缺少站号对照', '快照任务已撤销', '同一报送中重复', '电站未登记'],
    locked: /现在不能重新报送：付款单 EXAMPLE-860101（example）自\d+年\d+月\d+日起包含这张账单/,
  },
  {
    // At a host name without HTTPS, browsers offer no clipboard and store no cookie that requires HTTPS.
    locale: 'en-GB',
    byHostName: true,
    search: /Search/,
    bills: 'Bills',
    pushes: 'Pushes',
    missing: 'Missing',
    differences: 'Differences',
    partner: 'Partner',
    copy: 'Copy this sentence',
    hundred: '≥ ¥100',
    september: 'September 2026',
    april: 'April 2026',
    rent: '徐长河, September 2026: ¥130.76 received; awaiting our verification.',
    staleWord: 'Older than the stored bill',
    stale: /4 bills.*¥655\.45.*older than the stored bill/,
    exceptions: /26 bills with errors, ¥4,316\.36 in total/,
    whyNot: [
      'not mapped to one of our stations',
      'the task that prepares this station’s bills for payment was cancelled',
      'sent twice',
      'not registered',
    ],
    locked:
      /cannot be pushed again now: payment order EXAMPLE-860101 \(example\) has included this bill since \d+ \w+ \d+/,
  },
] as const;

describe('console', () => {
  let world: ConsoleWorld;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld();
  });
  after(() => world?.stop());

  // The short run uses only English here. The full run uses both languages.
  for (const words of languagesOf(LANGUAGES, 'en-GB')) {
    describe(`in ${words.locale}, ${words.byHostName ? 'by a host name over plain HTTP' : 'on this machine'}`, () => {
      let visit: Visit;
      let page: Page;

      before(async () => {
        visit = await world.visit(words);
        page = visit.page;
      });
      beforeEach(() => visit.moveTo('/today'));
      afterEach(() => expect(visit.browserErrors).to.deep.equal([]));
      after(() => visit?.context.close());

      async function searchFor(text: string): Promise<void> {
        await page.keyboard.press('/');
        await page.keyboard.type(text);
        await page
          .getByRole('option')
          .filter({ hasText: text })
          .or(openOptions(page, text))
          .first()
          .waitFor();
        await page.keyboard.press('Enter');
        await page.getByRole('heading', { level: 1, name: text }).waitFor();
        await settle(page);
      }
      const month = (name: string) => page.getByRole('article', { name });
      const openBills = async (name: string) => {
        await openFromMenu(page, words.bills, name);
        await page.getByRole('heading', { level: 1, name, exact: true }).waitFor();
        await settle(page);
      };

      it('CON-7 CON-1 CON-5 "Where is my rent for September?": one sentence, to be copied', async () => {
        const fromMs = performance.now();
        await searchFor(HOUSEHOLD);
        await month(words.september).getByRole('button', { name: words.copy }).click();
        expect(await readClipboard(page, page.getByRole('combobox', { name: words.search }))).to.equal(
          words.rent,
        );
        if (!FULL_RUN) return;
        const tookMs = performance.now() - fromMs;
        noteFigure(
          `"Where is my rent?", from the search to the copied sentence, ${words.locale}`,
          `${tookMs.toFixed(0)} ms`,
        );
        expect(tookMs).to.be.below(RENT_ANSWER_MAX_MS);
      });

      it('CON-7 CON-5 "Did the partner’s last push get through?": the search leads to the partner, whose page says it', async () => {
        await page.keyboard.press('/');
        await page.keyboard.type(PARTNER.slice(0, 4));
        await openOptions(page, PARTNER).waitFor();
        await page.keyboard.press('Enter');
        await page.getByRole('heading', { level: 1, name: PARTNER }).waitFor();
        await page.locator('main').getByText(words.staleWord, { exact: true }).waitFor();
        await page.locator('.facts').getByRole('link').first().click();
        await page.getByRole('alert').filter({ hasText: words.stale }).waitFor();
      });

      it('CON-7 "Did the partner’s last push get through?": the push’s page shows counts, amounts and reasons', async () => {
        await openBills(words.pushes);
        await page.getByRole('combobox', { name: words.partner, exact: true }).click();
        await page.keyboard.type('屋上');
        await page.getByTitle(PARTNER).last().waitFor();
        await page.keyboard.press('Enter');
        await settle(page);
        const pushes = page.getByRole('row').filter({ hasText: PARTNER });
        await pushes.first().getByRole('link').first().click();
        await page.getByRole('alert').filter({ hasText: words.stale }).waitFor();
        await page.goBack();
        await pushes.nth(1).getByRole('link').first().click();
        await page.getByRole('alert').filter({ hasText: words.exceptions }).waitFor();
        await settle(page);
        for (const reason of words.whyNot)
          await page.getByRole('row').filter({ hasText: reason }).first().waitFor();
      });

      it('CON-7 "Which stations are missing for October?"', async () => {
        await openBills(words.missing);
        const households = await page.locator('tbody td:first-child').getByRole('link').allTextContents();
        expect(households).to.deep.equal(['张立新', '徐国栋', '曹美玲']);
        // This bill was pushed, but with the invalid month 2026/10.
        await page.getByRole('row').filter({ hasText: '张立新' }).getByText('"2026/10"').waitFor();
      });

      it('CON-7 CON-3 "Send me all differences over 100 yuan as Excel": the right rows, numbers of stations as text', async () => {
        await openFromMenu(page, words.bills);
        await page.getByRole('checkbox', { name: words.differences, exact: true }).click();
        await page.getByText(words.hundred, { exact: true }).click();
        const excel = await offerExport(page);
        await page.locator('a[href*="diffAtLeast=100"][href*="format=xlsx"]').waitFor();
        const download = page.waitForEvent('download');
        await excel.click();
        const [sheet] = await readXlsx(await (await download).path());
        const { items } = await askControlOrThrow(
          world.system.url,
          'GET',
          '/differences?diffAtLeast=100&limit=200',
        );
        const rows = sheet!.data.slice(1);
        expect(items.length).to.be.greaterThan(6);
        expect(rows.length).to.equal(items.length);
        const numbers = items.map((item) => item.platformStationNo);
        expect(rows.map((row) => row.find((cell) => numbers.includes(cell as string)))).to.deep.equal(
          numbers,
        );
      });

      it('CON-7 "Why can this bill not be pushed again?": which payment order holds it, whose, since when', async () => {
        await searchFor(LOCKED_HOUSEHOLD);
        expect(await month(words.april).textContent()).to.match(words.locked);
      });
    });
  }

  describe('every page', () => {
    const appearances = [
      { locale: 'zh-CN', colorScheme: 'light', width: 1360 },
      { locale: 'en-GB', colorScheme: 'dark', width: 760 },
    ] as const;
    for (const appearance of languagesOf(appearances, 'zh-CN')) {
      it(`CON-8 has no errors and no accessibility problems: ${appearance.locale}, ${appearance.colorScheme}, ${appearance.width} wide`, async function () {
        this.timeout(PAGES_TIMEOUT_MS);
        const { page, browserErrors, context, moveTo } = await world.visit(appearance);
        const findings: string[] = [];
        for (const path of [
          ...MAIN_PAGES,
          ...(FULL_RUN ? FURTHER_PAGES : []),
          `/pushes/${world.pushIds.get('HEGUANG main')}`,
          '/stations/33#2026-04',
        ]) {
          await moveTo(path);
          findings.push(...(await findAccessibilityProblems(page)).map((problem) => `${path}: ${problem}`));
          const tooWide = await page.evaluate('document.documentElement.scrollWidth > innerWidth');
          if (tooWide) findings.push(`${path}: wider than the window`);
        }
        expect(findings).to.deep.equal([]);
        expect(browserErrors).to.deep.equal([]);
        await context.close();
      });
    }

    if (FULL_RUN)
      it('CON-8 can be read on a phone: nothing is wider than the window, and no text or button is covered', async function () {
        this.timeout(PAGES_TIMEOUT_MS);
        const { page, context, moveTo } = await world.visit({ locale: 'zh-CN', width: 390 });
        const push = `/pushes/${world.pushIds.get('HEGUANG main')}`;
        for (const path of ['/today', push, '/missing', '/stations/33#2026-04', '/partners/860101']) {
          await moveTo(path);
          if (path === '/today') await openAllSteps(page);
          expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth'), path).to.equal(0);
          expect(await page.evaluate(FIND_COVERED_SCRIPT), path).to.deep.equal([]);
        }
        await context.close();
      });

    it('CON-11 a pasted column of station numbers filters the lists, and unknown numbers are named', async function () {
      this.timeout(PAGES_TIMEOUT_MS);
      const { page, context, open, moveTo } = await world.visit({ locale: 'zh-CN' });
      // The station has twelve bills, so the lists say "12 in total". 按站号筛选 is "Filter by station numbers".
      const [station, rows] = ['HG411425-0022', /^共 12 条$/];
      for (const path of ['/bills', `/pushes/${world.pushIds.get('HEGUANG main')}`]) {
        await open(path);
        await page.getByRole('button', { name: '按站号筛选' }).click();
        await page.getByRole('dialog').getByRole('textbox').fill(`${station.toLowerCase()}\nNO-SUCH-ROOF`);
        await page.getByRole('dialog').locator('.ant-btn-primary').click();
        await page.getByText('1 个站号未找到：NO-SUCH-ROOF').waitFor();
        await page.getByText(rows).waitFor();
        expect(page.url()).not.to.match(new RegExp(station, 'i'));
      }
      for (const path of ['/audit', '/findings', '/payment-orders', '/tasks']) {
        await moveTo(path);
        await page.getByRole('button', { name: '按站号筛选' }).waitFor();
      }
      await context.close();
    });

    if (FULL_RUN)
      it('CON-3 CON-11 each list asks for the pasted stations, and its downloads have the same filters and the page’s language', async function () {
        this.timeout(PAGES_TIMEOUT_MS);
        const { stationSelection } = await askControlOrThrow(
          world.system.url,
          'POST',
          '/station-selections',
          {
            text: 'HG411425-0022',
          },
        );
        const { page, context, moveTo } = await world.visit({ locale: 'en-GB' });
        // The path of a page, and the name of its list in the API if that differs.
        const lists = [
          ['bills', 'partner-bills'],
          ['missing', 'missing-stations'],
          ['audit', 'operations'],
          ['payment-orders/1', 'payment-orders/1/bills'],
          ['differences'],
          ['pushes'],
          ['tasks'],
          ['findings'],
          ['households', 'own-stations'],
          ['payment-orders'],
          ['double-payment-approvals'],
          ['earlier-payments'],
          ['unmatched-results', 'payment-reports'],
        ];
        for (const [path, list = path] of lists) {
          const filtered = new RegExp(`/api/v1/${list}\\?.*stationSelection=${stationSelection}`);
          await Promise.all([
            page.waitForRequest(filtered),
            moveTo(`/${path}?stationSelection=${stationSelection}`),
          ]);
          for (const [name, format] of [
            ['Excel', 'xlsx'],
            ['CSV', 'csv'],
          ] as const)
            expect(await (await offerExport(page, name)).getAttribute('href'))
              .to.match(filtered)
              .and.contain(`format=${format}&lang=en`);
          await page.keyboard.press('Escape');
          await page.getByRole('menu').waitFor({ state: 'hidden' });
        }
        await context.close();
      });

    if (FULL_RUN)
      it('CON-5 the search leads to a push and to a payment order, and its text is in no address', async () => {
        const { page, context, moveTo } = await world.visit({ locale: 'en-GB' });
        const pushId = world.pushIds.get('HEGUANG main')!;
        const { traceId } = await askControlOrThrow(world.system.url, 'GET', `/pushes/${pushId}`);
        const { orderNo } = await askControlOrThrow(world.system.url, 'GET', '/payment-orders/1');
        const addresses: string[] = [];
        page.on('request', (request) => addresses.push(request.url()));
        await moveTo('/today');
        for (const [text, option, path] of [
          [traceId, `Push ${pushId}`, `/pushes/${pushId}`],
          [orderNo, orderNo, '/payment-orders/1'],
        ]) {
          await page.getByRole('combobox', { name: /Search/ }).fill(text!);
          await openOptions(page, option!).click();
          await page.waitForURL(`**/console${path}`);
          expect(addresses.join()).not.to.contain(text);
        }
        await context.close();
      });

    if (FULL_RUN)
      it('CON-5 Enter opens the result of the whole text, and none that was found for an earlier text', async () => {
        const { page, context, open } = await world.visit({ locale: 'en-GB' });
        await page.clock.install();
        await open('/today');
        const box = page.getByRole('combobox', { name: /Search/ });
        await box.fill(LOCKED_HOUSEHOLD);
        await openOptions(page, LOCKED_HOUSEHOLD).waitFor();
        // While the clock stands still, the next search does not begin.
        await page.clock.pauseAt(Date.now() + 60_000);
        await box.fill(HOUSEHOLD);
        await page.keyboard.press('Enter');
        await page.clock.resume();
        const heading = page.getByRole('heading', {
          level: 1,
          name: new RegExp(`${HOUSEHOLD}|${LOCKED_HOUSEHOLD}`),
        });
        expect(await heading.textContent()).to.contain(HOUSEHOLD);
        await context.close();
      });

    if (FULL_RUN)
      it('CON-5 the search’s results stay under its box while the page scrolls', async () => {
        const { page, context, open } = await world.visit({ locale: 'en-GB' });
        await open('/today');
        await page.getByRole('combobox', { name: /Search/ }).fill(PARTNER);
        const moved = await openOptions(page, PARTNER)
          .first()
          .evaluate((option) => {
            const root = option.ownerDocument.documentElement;
            const { y } = option.getBoundingClientRect();
            root.scrollTop = 80;
            return {
              page: root.scrollTop,
              option: Math.round(Math.abs(option.getBoundingClientRect().y - y)),
            };
          });
        expect(moved).to.deep.equal({ page: 80, option: 0 });
        await context.close();
      });

    if (FULL_RUN)
      it('CON-9 a number of a push’s funnel leads to its list, with the heading in view', async () => {
        const { page, context, open } = await world.visit({ locale: 'en-GB' });
        await open(`/pushes/${world.pushIds.get('HEGUANG main')}`);
        const scrolled = page.evaluate(
          'new Promise((resolve) => addEventListener("scrollend", () => resolve(null)))',
        );
        await page.locator('.funnel').getByRole('button', { name: '455', exact: true }).last().click();
        await scrolled;
        const heading = page.getByText('Bills: Ready to select for payment', { exact: true });
        const { y, height } = (await page.locator('.shell > header').boundingBox())!;
        expect((await heading.boundingBox())!.y).to.be.greaterThan(y + height);
        await context.close();
      });

    it('CON-9 each number of a push’s funnel is the length of its list', async () => {
      const { url } = world.system;
      for (const pushId of world.pushIds.values()) {
        const { funnel } = await askControlOrThrow(url, 'GET', `/pushes/${pushId}`);
        for (const { stage, rows } of funnel) {
          const list = `/pushes/${pushId}/bills?reached=${stage}&limit=200`;
          let length = 0;
          // The cursor is empty for the first page, and null after the last one.
          for (let cursor: string | null = ''; cursor !== null;) {
            const answer: BodyOf<'GET', typeof list> = await askControlOrThrow(
              url,
              'GET',
              cursor === '' ? list : `${list}&cursor=${cursor}`,
            );
            length += answer.items.length;
            cursor = answer.nextCursor;
          }
          expect(length, list).to.equal(rows);
        }
      }
    });

    it('CON-9 INB-2 a cause of twelve months is one line, and each figure of October equals its page', async function () {
      this.timeout(PAGES_TIMEOUT_MS);
      const { page, context, open } = await world.visit({ locale: 'zh-CN' });
      // Other months are counted some seconds later (CON-14).
      await until('all months to be counted', 60_000, async () => {
        const { uncountedMonths } = await askControlOrThrow(world.system.url, 'GET', '/today');
        return uncountedMonths.length === 0 || null;
      });
      await open('/today');
      expect(await page.getByText('次报送中有账单没有通过').count()).to.equal(1);
      await page
        .getByRole('listitem', { name: '核对', exact: true })
        .getByText(/^1,\d{3} 张账单待核对$/)
        .waitFor();
      const figures = await expectFiguresEqualTheirPages(page, ({ href }) =>
        /2026-10|needsAttention/.test(href),
      );
      expect(figures.length).to.be.greaterThan(10);
      // A list with further pages shows no total of its first page.
      await open('/differences');
      await page.getByRole('button', { name: '显示更多' }).waitFor();
      expect(await page.locator('.totals').count()).to.equal(0);
      await context.close();
    });

    if (FULL_RUN)
      it('CON-1 a link to an old bill opens its month; earlier and later months are one click away', async () => {
        const { page, context, open, browserErrors } = await world.visit({ locale: 'zh-CN' });
        const month = (name: string) => page.getByRole('article', { name });
        await open('/stations/33#2025-11');
        // 当前采用 marks the push that is in use. The two buttons are "Later months" and "Earlier months".
        await month('2025年11月').getByText('当前采用').waitFor();
        await page.getByRole('button', { name: '更晚的账期' }).click();
        await month('2026年10月').waitFor();
        await page.getByRole('button', { name: '更早的账期' }).click();
        await month('2025年11月').waitFor();
        expect(page.url()).to.match(/\?to=2025-11$/);
        expect(browserErrors).to.deep.equal([]);
        await context.close();
      });

    if (FULL_RUN)
      it('CON-41 CON-5 partners are searched without the search term in the address', async () => {
        const { page, context, open } = await world.visit({ locale: 'en-GB' });
        await open('/partners');
        await page.getByLabel('Name, code or id').fill('HEGUANG');
        await page.keyboard.press('Enter');
        await page.getByText('1 in total', { exact: true }).waitFor();
        expect(page.url()).not.to.contain('HEGUANG');
        await context.close();
      });

    if (FULL_RUN)
      it('CON-7 a clerk tries again after an error, switches the language, copies the text for a partner and writes a note', async () => {
        const { page, context, open } = await world.visit({ locale: 'zh-CN' });
        const button = (name: string) => page.getByRole('button', { name });
        // The server refuses the first request, because it gets an invalid month.
        await page.route(
          /missing-stations/,
          (route) => route.continue({ url: `${route.request().url()}&month=never` }),
          { times: 1 },
        );
        await open('/missing?partnerOrgId=860101');
        // The texts are "Quote this id when you report the problem", "Retry" and "2 in total".
        const error = page.getByRole('alert').filter({ hasText: '报告问题时请附上编号' });
        await error.getByRole('button', { name: '重试' }).click();
        await page.getByText('共 2 条').waitFor();

        await button('English').click();
        await button('Copy text for the partner').click();
        await page.getByText('Copied; you can send it').waitFor();
        expect(await page.evaluate('navigator.clipboard.readText()')).to.match(
          /^Dear 晴耕阳光.*October 2026 of these 2 stations.*张立新.*徐国栋/s,
        );

        const row = page.getByRole('row', { name: '徐国栋' });
        await row.getByRole('button', { name: 'Add a note' }).click();
        await page.getByRole('textbox', { name: 'Add a note' }).fill('Called, correction follows');
        await button('Save').click();
        await row.getByText(DEFAULT_USER).waitFor();
        await page.reload();
        await row.getByText('Called, correction follows').waitFor();
        await page.getByRole('heading', { level: 1, name: 'Missing' }).waitFor();
        await context.close();
      });

    if (FULL_RUN)
      it('CON-10 a page whose session has ended keeps its filters after signing in again', async () => {
        const { page, context } = await world.visit({ locale: 'zh-CN' });
        const path = '/missing?partnerOrgId=860101';
        // Every request for the list is refused, because the page may cancel one and send another.
        await page.route('**/missing-stations?*', async (route) => {
          await context.clearCookies();
          await route.fulfill({ status: 401, json: { status: 401, code: 'UNAUTHORIZED' } });
        });
        await page.goto(`/console${path}`, { waitUntil: 'commit' });
        await page.waitForURL(/\/admin\/login/);
        await page.unrouteAll({ behavior: 'wait' });
        await signIn(page);
        await page.waitForURL(/\/console\/missing/);
        expect(page.url()).to.contain(path);
        await context.close();
      });

    it('CON-10 CON-8 a user whose session has ended signs in again and comes back to the same page', async () => {
      const { page, context, open } = await world.visit({ locale: 'zh-CN' });
      await open('/today');
      await context.clearCookies();
      await openFromMenu(page, '账单');
      await page.waitForURL(/\/admin\/login/);
      await page.getByRole('heading', { name: '登录' }).waitFor();
      expect(await findAccessibilityProblems(page)).to.deep.equal([]);
      await signIn(page);
      await page.waitForURL(/\/console\/bills/);
      await context.close();
    });
  });
});

/** Runs in the browser. Returns the texts and buttons whose centre is covered by another element. */
const FIND_COVERED_SCRIPT = `[...document.querySelectorAll('main :is(h1, h2, .sentence, .name, a, button)')].filter((one) => {
  one.scrollIntoView({ block: 'center', behavior: 'instant' });
  const { left, top, width, height } = one.getBoundingClientRect();
  const [x, y] = [left + width / 2, top + height / 2];
  if (width === 0 || x < 0 || x > innerWidth) return false;
  const shown = document.elementFromPoint(x, y);
  return !one.contains(shown) && !shown.contains(one);
}).map((one) => one.textContent || one.getAttribute('aria-label'))`;

/** Returns the text in the clipboard. It is pasted into a field, because this works at every address. */
async function readClipboard(page: Page, field: Locator): Promise<string> {
  await field.click();
  await page.keyboard.press('Control+V');
  const text = await field.inputValue();
  await field.fill('');
  await field.blur();
  return text;
}
