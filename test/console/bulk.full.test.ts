/** Clerks and operators use bulk actions in the console, in a real browser on a running cluster. */

import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { pick, sql } from '../../src/store/statement.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import {
  type ConsoleWorld,
  settle,
  startConsoleWorld,
  type Visit,
} from '../support/browser/console-world.ts';
import { openAllSteps } from '../support/browser/follow-figures.ts';
import { openFromMenu } from '../support/browser/menu.ts';
import { openOptions } from '../support/browser/options.ts';
import { Mappings } from '../support/database/tables.ts';
import {
  type MadeMapping,
  type MadePartner,
  makeMapping,
  makeMappings,
  makePartner,
  makePropStation,
} from '../support/rows/factory.ts';
import { languagesOf } from '../support/run/full-run.ts';
import { askControlOrThrow, billOf, push, until, untilDone } from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 180_000;
const BILLS = 300;

/**
 * The labels and texts of the pages in each language. Each language has its own month, so that the counts stay apart.
 */
const LANGUAGES = [
  {
    locale: 'zh-CN',
    month: '2026-08',
    lost: '300 张已核对的账单重新报送，需要再次核对',
    comparison: '比对',
    onlyPartner: '仅合作方有',
    verifyAll: '核对仅合作方有的账单…',
    question: '核对这 300 张账单？共 ¥36,000.00',
    start: '全部核对',
    done: '299 张账单，¥35,880.00',
    why: '预览后又被重新报送，请检查新的数据',
    leftOut: '未处理',
    retryAll: '重试所有失败的…',
    retry: '全部重试',
    retried: '1 张账单，¥120.00',
    history: '记录',
    list: '批量操作',
    state: '已完成',
  },
  {
    locale: 'en-GB',
    month: '2026-07',
    lost: '300 verified bills sent again by the partner, to verify again',
    comparison: 'Comparison',
    onlyPartner: 'Partner’s bill only',
    verifyAll: 'Verify those that only the partner has…',
    question: 'Verify these 300 bills? ¥36,000.00 in total',
    start: 'Verify all',
    done: '299 bills, ¥35,880.00',
    why: 'the partner sent this bill again after the preview',
    leftOut: 'Left out',
    retryAll: 'Retry all that failed…',
    retry: 'Retry all',
    retried: '1 bill, ¥120.00',
    history: 'History',
    list: 'Bulk actions',
    state: 'Done',
  },
] as const;
const REASON = '10 月清单已检查';

describe('console: bulk actions', () => {
  let world: ConsoleWorld;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
  });
  after(() => world?.stop());

  /** Pushes one bill for each station, by default with a rent of 120.00, and waits until the push is processed. */
  const pushBills = async (
    partner: MadePartner,
    mappings: readonly MadeMapping[],
    month: string,
    bill: Readonly<Record<string, unknown>> = {},
  ) => {
    const stations = mappings.map(({ partnerStationNo, partnerStationId }) => ({
      partnerStationNo,
      partnerStationId,
      bills: [billOf(month, bill)],
    }));
    const { url } = world.system;
    const { body } = await push(url, partner.key, stations);
    await untilDone(url, partner.key, body.pushId, TEST_TIMEOUT_MS);
  };
  const billsOf = async ({ partnerOrgId }: MadePartner, query = '') => {
    const path = `/partner-bills?partnerOrgId=${partnerOrgId}&limit=200${query}`;
    const first = await askControlOrThrow(world.system.url, 'GET', path);
    const second =
      first.nextCursor === null
        ? { items: [] }
        : await askControlOrThrow(world.system.url, 'GET', `${path}&cursor=${first.nextCursor}`);
    return [...first.items, ...second.items];
  };

  // The short run uses only Chinese, and the full run both languages.
  for (const words of languagesOf(LANGUAGES, 'zh-CN')) {
    describe(`in ${words.locale}`, () => {
      let visit: Visit;
      let page: Page;
      before(async () => {
        visit = await world.visit(words);
        page = visit.page;
      });
      afterEach(() => expect(visit.browserErrors).to.deep.equal([]));
      after(() => visit?.context.close());

      const confirm = async (start: string) => {
        await page.getByRole('main').locator('textarea').fill(REASON);
        await settle(page);
        expect(await findAccessibilityProblems(page)).to.deep.equal([]);
        await page.getByRole('button', { name: start, exact: true }).click();
        await page.getByRole('progressbar').waitFor();
      };

      it('BLK-1 BLK-2 CON-8 "These 300 bills lost their verification. Verify them again.": a bill that is pushed again after the preview is left out', async function () {
        this.timeout(TEST_TIMEOUT_MS);
        const partner = await makePartner(world.system.store);
        const mappings = await makeMappings(world.system.store, partner.partnerOrgId, BILLS);
        await pushBills(partner, mappings, words.month);
        const verifications = (await billsOf(partner)).map(({ id, acceptNo }) => ({
          partnerBillId: id,
          acceptNo,
          partnerQueryStatus: 'VERIFIED',
          reason: 'first look',
        }));
        await confirmingBills({ verifications }, (sent) =>
          askControlOrThrow(world.system.url, 'POST', '/verifications', sent),
        );
        await pushBills(partner, mappings, words.month);

        await visit.open(`/today?month=${words.month}`);
        await openAllSteps(page);
        await page
          .locator('.entry', { hasText: words.lost })
          .getByRole('link', { name: words.lost })
          .first()
          .click();
        await settle(page);
        await page.getByRole('combobox', { name: words.comparison }).click();
        await openOptions(page, words.onlyPartner).click();
        await page.getByRole('button', { name: words.verifyAll }).click();
        await page.getByRole('heading', { level: 1, name: words.question }).waitFor();
        await settle(page);
        expect(await findAccessibilityProblems(page)).to.deep.equal([]);

        await pushBills(partner, mappings.slice(0, 1), words.month, { rent: '99.00' });
        await confirm(words.start);
        await page.getByText(words.done, { exact: true }).waitFor({ timeout: TEST_TIMEOUT_MS });
        await page.getByRole('alert').filter({ hasText: words.why }).waitFor();
        await page.getByRole('combobox').last().click();
        await openOptions(page, words.leftOut).click();
        const leftOutRow = page.getByRole('row').filter({ hasText: mappings[0]!.partnerStationNo });
        await leftOutRow.filter({ hasText: words.why }).waitFor();
        // The row was already visible in the unfiltered list, so wait until the other rows are gone.
        await page.locator('tbody tr.ant-table-row').nth(1).waitFor({ state: 'detached' });
        await settle(page);
        expect(await findAccessibilityProblems(page)).to.deep.equal([]);
        const unverified = await billsOf(partner, '&verification=NOT_VERIFIED');
        expect(unverified.map(({ partnerStationNo, rent }) => [partnerStationNo, rent])).to.deep.equal([
          [mappings[0]!.partnerStationNo, '99.00'],
        ]);
        expect(await billsOf(partner, '&verification=VERIFIED')).to.have.length(BILLS - 1);

        await openFromMenu(page, words.history, words.list);
        const listed = page.getByRole('row').filter({ hasText: REASON }).filter({ hasText: words.state });
        await listed.first().waitFor();
        await settle(page);
        expect(await findAccessibilityProblems(page)).to.deep.equal([]);
      });

      it('BLK-4 "Complete this station’s mapping and retry its bills": the retry is started on the station’s page', async function () {
        this.timeout(TEST_TIMEOUT_MS);
        const { store, url } = world.system;
        const partner = await makePartner(store);
        const { partnerOrgId } = partner;
        const mapping = await makeMapping(store, partnerOrgId, { platform_station_id: null });
        await pushBills(partner, [mapping], words.month);
        const platformStationId = await makePropStation(store);
        const { partnerStationNo } = mapping;
        await askControlOrThrow(url, 'POST', '/station-mappings', {
          partnerOrgId,
          partnerStationNo,
          platformStationId,
        });
        const { id } = await store.one(
          sql`SELECT ${pick(Mappings, 'id')} FROM ${Mappings} WHERE ${Mappings.partnerOrgId} = ${partnerOrgId}`,
        );
        await visit.open(`/stations/${id}#${words.month}`);
        await page.getByRole('button', { name: words.retryAll }).click();
        await page.getByRole('button', { name: words.retry, exact: true }).waitFor();
        await confirm(words.retry);
        await page.getByText(words.retried, { exact: true }).first().waitFor();
        await until('the bill to be compared', TEST_TIMEOUT_MS, async () => {
          const { items } = await askControlOrThrow(url, 'GET', `/differences?partnerOrgId=${partnerOrgId}`);
          return items.length === 1 ? true : null;
        });
      });
    });
  }
});
