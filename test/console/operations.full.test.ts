/** The errands of an engineer on call in the console and in Bull Board, in a real browser on running workers. */
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { rules } from '../../src/actions/inspection/all.ts';
import { overpaid } from '../../src/actions/inspection/checks/overpaid.ts';
import { snapshotBehind } from '../../src/actions/inspection/checks/snapshot-behind.ts';
import { inspect } from '../../src/actions/inspection/inspect.ts';
import type { InvariantRule } from '../../src/actions/inspection/rule.ts';
import { workload } from '../../src/api/tasks/workload.ts';
import type { Db } from '../../src/store/db.ts';
import { beginInspection, saveInspectionResults } from '../../src/store/inspection/inspections.ts';
import { AS, sql } from '../../src/store/statement.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import {
  type ConsoleWorld,
  settle,
  startConsoleWorld,
  type Visit,
} from '../support/browser/console-world.ts';
import { openOptions } from '../support/browser/options.ts';
import { treatAsData } from '../support/browser/watch-texts.ts';
import { Mappings } from '../support/database/tables.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { languagesOf } from '../support/run/full-run.ts';
import { askControlOrThrow, coverageOf, push, until, untilDone } from '../support/system/rooftally.ts';
import { makeOpenWork } from '../support/worlds/open-work.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
/** Each test opens several pages. */
const TEST_TIMEOUT_MS = 180_000;
const MONTHS = ['2026-09', '2026-10'];
const REASON = 'Wrong rents, corrected files come tomorrow';

/** The labels and texts of the pages in each language. */
const LANGUAGES = [
  {
    locale: 'zh-CN',
    language: 'zh' as const,
    colorScheme: 'light' as const,
    operations: '运行状况',
    pause: '暂停合作方',
    partner: '合作方',
    resume: '恢复',
    reason: /^原因/,
    paused: /自.*起暂停处理/,
    waits: '这次报送已接收并保存，恢复后会自动继续处理。',
    through: /处理完成|全部通过/,
    missing: '请填写原因。',
    inspect: '立即巡检',
    findings: '巡检发现',
    refresh: '刷新应付',
    importStage: '导入站号对照',
    retry: '重试',
    confirm: '确认',
  },
  {
    locale: 'en-GB',
    language: 'en' as const,
    colorScheme: 'dark' as const,
    operations: 'Operations',
    pause: 'Pause a partner',
    partner: 'Partner',
    resume: 'Resume',
    reason: /^Reason/,
    paused: /has been paused since/,
    through: /^(Done|All bills were processed)/,
    waits: 'This push is accepted and stored. Processing continues automatically after the pause.',
    missing: 'Please give a reason.',
    inspect: 'Check now',
    findings: 'Consistency check findings',
    refresh: 'Refresh payable',
    importStage: 'Import station mappings',
    retry: 'Retry',
    confirm: 'Confirm',
  },
];

describe('console: operations', function () {
  treatAsData([REASON]);
  this.timeout(TEST_TIMEOUT_MS);
  let world: ConsoleWorld;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
  });
  after(() => world?.stop());

  // The short run uses only English here; the full run uses both languages.
  for (const words of languagesOf(LANGUAGES, 'en-GB')) {
    describe(`in ${words.locale}`, () => {
      let visit: Visit;
      let page: Page;

      before(async () => {
        visit = await world.visit(words);
        page = visit.page;
      });
      after(() => visit?.context.close());

      const button = (name: string) => page.getByRole('button', { name: buttonName(name), exact: true });
      /** Fills in the reason in the dialog of an action, then clicks the button with the action's name. */
      async function confirm(name: string, reason: string | null): Promise<void> {
        const dialog = page.getByRole('dialog');
        if (reason !== null) await dialog.getByRole('textbox', { name: words.reason }).fill(reason);
        await dialog.getByRole('button', { name: buttonName(name), exact: true }).click();
        await dialog.waitFor({ state: 'detached' });
      }

      it('ENG-14 USR-9 "Pause this partner." Its next push waits and says so. "Resume." It completes', async () => {
        const roofs = await makeRoofs(world.system.store, {
          stations: 2,
          months: MONTHS,
          partner: { name: `Roofs ${words.locale}` },
        });
        await visit.open('/operations');
        await button(words.pause).click();
        const dialog = page.getByRole('dialog');
        await dialog.getByRole('combobox', { name: words.partner }).click();
        await page.keyboard.type(`Roofs ${words.locale}`);
        await openOptions(page, `Roofs ${words.locale}`).waitFor();
        await page.keyboard.press('Enter');
        await dialog.getByRole('button', { name: buttonName(words.pause), exact: true }).click();
        await dialog.getByText(words.missing).waitFor();
        await confirm(words.pause, REASON);
        const notice = page
          .getByRole('alert')
          .filter({ hasText: words.paused })
          .filter({ hasText: `Roofs ${words.locale}` });
        await notice.filter({ hasText: REASON }).waitFor();

        const sent = await push(world.system.url, roofs.partner.key, roofs.pushOf());
        expect(sent.status).to.equal(202);
        await visit.open(`/pushes/${sent.body.pushId}`);
        await notice.filter({ hasText: words.waits }).waitFor();
        expect(await findAccessibilityProblems(page)).to.deep.equal([]);
        const coverage = await coverageOf(world.system.url, roofs.partner.key, sent.body.pushId);
        expect(coverage.state).to.equal('IN_PROGRESS');
        for (const path of ['/today', '/pushes', '/bills', '/tasks', `/stations/${await stationId(roofs)}`]) {
          // `open` loads a page anew. `moveTo` goes to it as a link does, which is faster.
          await visit.moveTo(path);
          await notice.filter({ hasText: REASON }).waitFor();
        }

        await visit.moveTo(`/pushes/${sent.body.pushId}`);
        await notice.getByRole('button', { name: buttonName(words.resume), exact: true }).click();
        await confirm(words.resume, null);
        await notice.waitFor({ state: 'detached' });
        await untilDone(world.system.url, roofs.partner.key, sent.body.pushId);
        await page.getByRole('alert').filter({ hasText: words.through }).waitFor();
        expect(visit.browserErrors).to.deep.equal([]);
      });

      const stationId = async ({ partner }: Roofs) =>
        (
          await world.system.store.one(
            sql`SELECT MIN(${Mappings.id}) ${AS.text('id')} FROM ${Mappings}
                 WHERE ${Mappings.partnerOrgId} = ${partner.partnerOrgId}`,
          )
        ).id;

      it('CON-61 "Why did this task fail? Run it again", in Bull Board', async () => {
        const { store, url } = world.system;
        const roofs = await makeRoofs(store, { stations: 1, months: MONTHS });
        const { partnerOrgId } = roofs.partner;
        const [mapped] = roofs.stations;
        const setPlatformStation = (id: string | null) =>
          store.changeExactly(
            1,
            'changing a mapping',
            sql`UPDATE ${Mappings} SET ${Mappings.platformStationId} = ${id}
                 WHERE ${Mappings.partnerOrgId} = ${partnerOrgId}`,
          );
        await setPlatformStation(null);
        const { body } = await push(url, roofs.partner.key, roofs.pushOf());
        expect((await untilDone(url, roofs.partner.key, body.pushId)).state).to.equal(
          'COMPLETE_WITH_EXCEPTIONS',
        );

        await page.goto('/admin/board/queue/income-diff?status=failed');
        const job = page.locator('[class^=card]').filter({ hasText: `push ${body.pushId}` });
        await job.getByText(/NO_PLATFORM_STATION: .*complete the mapping/).waitFor();
        await setPlatformStation(mapped!.platformStationId);
        // Bull Board shows the name of a button only while the pointer is on it.
        const retry = job.locator('[class^=jobActions]').getByRole('button');
        // Functions that tasks do not support are hidden: removing, copying and editing them, and pausing without a
        // reason.
        expect(await retry.count()).to.equal(1);
        const queueButtons = page.locator('[class^=queueActions]').getByRole('button');
        expect(await queueButtons.count()).to.equal(1);
        // The menu of a stage, which `src/control/board/styles.ts` hides. Bull Board's build generates this class name.
        const menu = page.locator("button[class*='trigger-GNtOnV']");
        expect([await menu.count(), await menu.isVisible()]).to.deep.equal([1, false]);
        await retry.hover();
        await page.getByText(words.retry, { exact: true }).waitFor();
        await retry.click();
        await page.getByRole('button', { name: words.confirm, exact: true }).click();
        const done = await until('the push to be complete', 30_000, async () => {
          const coverage = await coverageOf(url, roofs.partner.key, body.pushId);
          return coverage.state === 'COMPLETE' ? coverage : null;
        });
        expect(done.state).to.equal('COMPLETE');
      });

      it('CON-62 CON-8 the pages of operations, findings and tasks have no accessibility problems', async () => {
        for (const path of ['/operations', '/findings', '/tasks?status=FAILED']) {
          await visit.moveTo(path);
          expect(await findAccessibilityProblems(page)).to.deep.equal([]);
        }
      });

      it('CON-62 the filter of the tasks knows the stages that handle no bills', async () => {
        await visit.moveTo('/tasks?stage=mapping-import');
        expect(await page.locator('.filters').textContent()).to.contain(words.importStage);
      });

      it('CON-62 the page does not say that all is well if the findings cannot be loaded', async () => {
        const json = workload.parse({ stages: [], partners: [], pauses: [], paymentsOnHold: false });
        await page.route('**/v1/workload', (route) => route.fulfill({ json }));
        // The console does not retry after this status.
        await page.route(/\/v1\/.*findings\?/, (route) =>
          route.fulfill({ status: 429, json: { detail: 'Too busy' } }),
        );
        try {
          await visit.open('/operations');
          expect(await page.locator('.ant-alert-success').count()).to.equal(0);
          await page.getByRole('alert').filter({ hasText: 'Too busy' }).waitFor();
        } finally {
          await page.unrouteAll();
        }
      });

      it('INV-1 an inspection is started in the console, and the page offers another when it has ended', async () => {
        await visit.open('/findings');
        await button(words.inspect).click();
        await confirm(words.inspect, null);
        await button(words.inspect).waitFor();
        await settle(page);
        await page.getByRole('heading', { level: 1, name: words.findings }).waitFor();
      });

      it('INV-3 the page says how far the round is', async () => {
        for (const scope of ['EVERYTHING', 'CHANGES'] as const)
          await inspect(world.system.store, [overpaid], { trigger: 'SCHEDULE', scope });
        await visit.open('/operations');
        await page.getByText(words.findings, { exact: true }).click();
        await page.getByText(/28 .* 100%/).waitFor();
      });

      it('INV-1 a finding says what is wrong and what to do, and offers a refresh only if that corrects it', async () => {
        const found = [overpaid, snapshotBehind];
        await storeFindings(world.system.store, found);
        await visit.open('/findings');
        for (const rule of found) {
          const { problem, advice } = rule.inConsole;
          const row = page.getByRole('row').filter({ hasText: problem[words.language] });
          await row.filter({ hasText: advice[words.language] }).waitFor();
          expect(await row.getByRole('button', { name: words.refresh }).count(), rule.code).to.equal(
            rule === snapshotBehind ? 1 : 0,
          );
        }
        await storeFindings(world.system.store, []);
      });
    });
  }

  it('CON-62 CON-9 the page shows each figure in its column, marks pauses, and links to what needs attention', async () => {
    const idle = {
      running: 0,
      heldSlots: 0,
      slots: 4,
      due: 0,
      later: 0,
      failed: 0,
      inOutage: 0,
      retrying: 0,
      stopped: 0,
    };
    const busy = {
      running: 1,
      heldSlots: 2,
      slots: 3,
      due: 4,
      later: 6,
      failed: 7,
      inOutage: 8,
      retrying: 5,
      stopped: 11,
    };
    const pause = {
      stage: null,
      partnerOrgId: null,
      partnerName: null,
      since: '2026-01-01T00:00:00.000Z',
      by: 'Li',
      reason: REASON,
    };
    const json = workload.parse({
      stages: [
        { stage: 'bill-station', ...busy, waitingS: 300 },
        { stage: 'income-diff', ...idle, failed: 2, waitingS: 299 },
        { stage: 'account-shard', ...idle, running: 1, waitingS: 600 },
        { stage: 'bill-snapshot', ...idle, due: 5, waitingS: 12 },
      ],
      partners: [
        { partnerOrgId: '7', partnerName: 'Green', running: 1, due: 10_000, dueIsMore: true, waitingS: 30 },
        { partnerOrgId: null, partnerName: null, running: 2, due: 0, dueIsMore: false, waitingS: null },
      ],
      pauses: [
        { ...pause, kind: 'STAGE', stage: 'account-shard' },
        { ...pause, kind: 'PARTNER', partnerOrgId: '7', partnerName: 'Green' },
      ],
      paymentsOnHold: true,
    });
    const { page, context, open } = await world.visit({ locale: 'en-GB' });
    await page.route('**/v1/workload', (route) => route.fulfill({ json }));
    await open('/operations');
    const cellsOf = async (name: string) => {
      const rows = await page.getByRole('region', { name }).locator('.ant-table-row').all();
      return Promise.all(rows.map((row) => row.getByRole('cell').allTextContents()));
    };
    const summary = page.getByRole('alert').filter({ hasText: 'Needs attention' });
    await summary.waitFor();
    // The columns after the name: state, running, held slots, due, waiting time, later, failed, stopped, the button.
    expect((await cellsOf('Stages')).map((cells) => cells.slice(1))).to.deep.equal([
      ['Working', '1', '2 of 3', '4', '5 min', '6', '7', '11', 'Pause'],
      ['Idle', '–', '0 of 4', '–', '4 min', '–', '2', '–', 'Pause'],
      ['Paused', '1', '0 of 4', '–', '10 min', '–', '–', '–', 'Resume'],
      ['Waiting', '–', '0 of 4', '5', '12 s', '–', '–', '–', 'Pause'],
    ]);
    expect(await cellsOf('Work by partner')).to.deep.equal([
      ['GreenPaused', '1', '10,000+', '30 s', 'Resume'],
      ['No partner', '2', '0', '–', ''],
    ]);
    // 8 tasks are in an outage, and 7 + 2 have failed. A wait is reported from 300 s on, unless the stage is paused.
    for (const [name, path] of [
      [/^8 tasks waiting for the database/, '/tasks'],
      [/^A task has waited/, '/tasks?stage=bill-station'],
      [/^9 failed tasks/, '/tasks?status=FAILED'],
      [/^5 tasks failed and will be retried/, '/tasks?status=FAILED'],
      [/^11 stopped tasks/, '/tasks?stopped=true'],
      [/^11$/, '/tasks?stopped=true&stage=bill-station'],
      [/^All payments are on hold$/, '/payment-hold'],
      [/^7$/, '/tasks?status=FAILED&stage=bill-station'],
    ] as const)
      expect(await page.getByRole('link', { name }).getAttribute('href')).to.equal(`/console${path}`);
    await page.getByRole('alert').filter({ hasText: REASON }).first().waitFor();
    await context.close();
  });

  it('CON-61 USR-4 a viewer sees the pauses and the tasks, but has no buttons for them, and requests to change them are refused', async () => {
    const { partner } = await makeRoofs(world.system.store, { stations: 1, months: MONTHS });
    await askControlOrThrow(world.system.url, 'POST', `/partners/${partner.partnerOrgId}/pause`, {
      reason: REASON,
    });
    const visit = await world.visit({ locale: 'en-GB', roles: ['viewer'] });
    const { page } = visit;
    await visit.open('/operations');
    await page.getByRole('alert').filter({ hasText: REASON }).waitFor();
    expect(await page.getByRole('button', { name: /Pause|Resume/ }).count()).to.equal(0);
    await page.goto('/admin/board/queue/bill-station');
    await page.getByText('bill-station').first().waitFor();
    const statuses = await page.evaluate(async (partnerOrgId) => {
      const paths = [
        ['POST', `/admin/api/v1/partners/${partnerOrgId}/resume`],
        ['POST', '/admin/api/v1/stages/bill-station/pause'],
        ['PUT', '/admin/board/api/queues/bill-station/pause'],
        ['PUT', '/admin/board/api/queues/pause'],
        ['PUT', '/admin/board/api/queues/bill-station/retry/failed'],
        ['PUT', '/admin/board/api/queues/bill-station/1/retry'],
      ] as const;
      const answers = paths.map(([method, path]) => fetch(path, { method, body: '{}' }));
      return (await Promise.all(answers)).map(({ status }) => status);
    }, partner.partnerOrgId);
    expect(new Set(statuses)).to.deep.equal(new Set([403]));
    const { items } = await askControlOrThrow(world.system.url, 'GET', '/pauses');
    expect(items.map(({ partnerOrgId }) => partnerOrgId)).to.deep.equal([partner.partnerOrgId]);
    await askControlOrThrow(world.system.url, 'POST', `/partners/${partner.partnerOrgId}/resume`);
    await visit.context.close();
  });

  it('ENG-14 the pages of payments, mappings and bulk actions show the pause of their stage', async () => {
    const { url } = world.system;
    const { sessionId, orderId, importId } = await makeOpenWork(world.system);
    const pagesOfStages = {
      'payment-submit': ['/pay', `/payment-sessions/${sessionId}`],
      'lock-release': [`/payment-orders/${orderId}`],
      import: ['/imports', `/imports/${importId}`, `/imports/new?kind=results&order=${orderId}`],
      'mapping-import': ['/imports', `/imports/${importId}`],
      'income-diff': ['/households'],
      'bulk-action': ['/bulk-actions'],
    };
    const { page, context, open, moveTo } = await world.visit({ locale: 'zh-CN' });
    for (const [stage, paths] of Object.entries(pagesOfStages)) {
      await askControlOrThrow(url, 'POST', `/stages/${stage}/pause`, { reason: REASON });
      try {
        for (const path of paths) {
          await (path === paths[0] ? open(path) : moveTo(path));
          await page.getByRole('alert').filter({ hasText: REASON }).waitFor();
        }
      } finally {
        await askControlOrThrow(url, 'POST', `/stages/${stage}/resume`);
      }
    }
    await context.close();
  });

  it('INV-1 each rule has a text for people in both languages', () => {
    for (const { code, inConsole } of rules)
      for (const { en, zh } of [inConsole.problem, inConsole.advice]) {
        expect(en, code).to.match(/^[A-Z]\P{Script=Han}+$/u);
        expect(zh, code).to.match(/\p{Script=Han}/u);
      }
  });
});

/** Stores a new inspection, in which each of these rules has one finding for partner 1. */
async function storeFindings(db: Db, found: readonly InvariantRule[]): Promise<void> {
  const results = found.map(({ code, targetType }) => ({
    code,
    outcome: 'FINDINGS' as const,
    findingCount: 1,
    tookMs: 0,
    error: null,
    findings: [{ targetType, targetId: '1', detail: { partnerOrgId: '1' } }],
  }));
  await saveInspectionResults(db, await beginInspection(db, 'HAND', 'EVERYTHING'), results);
}

/** Ant Design puts a space between the two characters of a short Chinese button. */
function buttonName(name: string): string | RegExp {
  return /^[\u4e00-\u9fff]{2}$/.test(name) ? new RegExp(`^${name[0]}\\s?${name[1]}$`) : name;
}
