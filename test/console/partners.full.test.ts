/** Admins and operators manage partners, their keys and their stations in the console, in a real browser. */
import { expect } from 'chai';
import type { Locator, Page } from 'playwright-core';
import { LOOPBACK, startCallbackReceiver } from '../events/receiver.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { applyAnswers } from '../support/browser/apply-answers.ts';
import {
  type ConsoleWorld,
  settle,
  startConsoleWorld,
  type Visit,
} from '../support/browser/console-world.ts';
import { openOptions } from '../support/browser/options.ts';
import { unfold } from '../support/browser/unfold.ts';
import { makeMapping, makePartner, makePropStation } from '../support/rows/factory.ts';
import { languagesOf } from '../support/run/full-run.ts';
import { askControlOrThrow, billOf, push, until, untilDone } from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 240_000;
const PUSH_DEADLINE_MS = 90_000;
/** `billOf` gives each month a rent of 120.00, so both together have the ¥240.00 of the texts below. */
const MONTHS = ['2026-08', '2026-09'];

/** The labels and texts of the pages in each language. */
const LANGUAGES = [
  {
    colorScheme: 'light',
    locale: 'zh-CN',
    partners: '合作方',
    createPartner: '新建合作方',
    name: '名称',
    id: '合作方编号',
    code: '机构代码',
    createKey: '新建密钥',
    label: '用途',
    key: '密钥',
    example: '试用请求',
    close: '已安全保存，关闭',
    revoke: '吊销',
    reason: '原因',
    tolerance: '更改容差',
    toleranceField: '容差 (¥)',
    complete: '补全',
    correct: '更正',
    household: '户主姓名',
    platformStation: '我方电站',
    retry: '重试这些账单',
    waiting: '2 张账单（¥240.00）在等待此站号对照。',
    retried: '2 张账单正在继续处理。',
    willChange: '确认后将导入 2 行。',
    startImport: '确认导入',
    imported: '已导入 1 行。',
    refused: '拒绝',
    endOther: /终止于 2026年7月/,
    twoPaid: /可能会向两个合作方付款/,
  },
  {
    colorScheme: 'dark',
    locale: 'en-GB',
    partners: 'Partners',
    createPartner: 'Create partner',
    name: 'Name',
    id: 'Partner id',
    code: 'Organisation code',
    createKey: 'Create key',
    label: 'Used for',
    key: 'Key',
    example: 'Try it',
    close: 'I have saved the key',
    revoke: 'Revoke',
    reason: 'Reason',
    tolerance: 'Change tolerance',
    toleranceField: 'Tolerance (¥)',
    complete: 'Complete',
    correct: 'Correct',
    household: 'Household',
    platformStation: 'Our station',
    retry: 'Retry these bills',
    waiting: '2 bills (¥240.00) wait for this mapping.',
    retried: '2 bills are being processed again.',
    willChange: 'Confirm to import 2 rows.',
    startImport: 'Confirm import',
    imported: 'Imported 1 row.',
    refused: 'Refused by Rooftally',
    endOther: /End the mapping of .* after July 2026/,
    twoPaid: /Two partners could be paid/,
  },
] as const;

describe('console: partners', () => {
  let world: ConsoleWorld;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({
      withPushes: false,
      environment: { ROOFTALLY_CALLBACK_NETWORKS: LOOPBACK },
    });
  });
  after(() => world?.stop());

  for (const [languageNo, words] of languagesOf(LANGUAGES, 'en-GB').entries()) {
    describe(`in ${words.locale}`, function () {
      this.timeout(TEST_TIMEOUT_MS);
      let visit: Visit;
      let page: Page;

      before(async () => {
        visit = await world.visit(words);
        page = visit.page;
      });
      after(() => visit?.context.close());

      const button = (name: string) => page.getByRole('button', { name, exact: true });
      const dialog = () => page.getByRole('dialog');
      /** Confirms the open dialog and waits until it is closed. */
      const confirm = async (name: string) => {
        await dialog().getByRole('button', { name, exact: true }).click();
        await dialog().waitFor({ state: 'hidden' });
      };

      const expectAccessible = async () => {
        await settle(page);
        // The loading icon disappears with an animation, which stops while axe checks the page.
        await page.locator('.ant-btn-loading-icon').waitFor({ state: 'hidden' });
        expect(await findAccessibilityProblems(page), page.url()).to.deep.equal([]);
      };

      it('CON-41 CON-8 a partner is created, gets a key that is shown once, and can push with it until it is revoked', async () => {
        const partnerOrgId = `90${languageNo}`;
        await visit.open('/partners');
        await button(words.createPartner).click();
        await dialog().getByLabel(words.name, { exact: true }).fill(`Sunny roofs ${languageNo}`);
        await dialog().locator('summary').click();
        await dialog().getByLabel(words.id, { exact: true }).fill(partnerOrgId);
        await dialog().getByLabel(words.code, { exact: true }).fill(`SUNNY${languageNo}`);
        await expectAccessible();
        await confirm(words.createPartner);
        await page.getByRole('heading', { level: 1, name: `Sunny roofs ${languageNo}` }).waitFor();

        await button(words.createKey).click();
        await dialog().getByLabel(words.label).fill('production');
        await dialog().getByRole('button', { name: words.createKey, exact: true }).click();
        const key = (await page
          .getByRole('region', { name: words.key, exact: true })
          .locator('pre')
          .textContent())!;
        const example = await page.getByRole('region', { name: words.example }).locator('pre').textContent();
        expect(key).to.match(/^rt_/);
        expect(example).to.contain(key).and.to.contain('dryRun=true');
        await expectAccessible();
        const browserStorage = await page.evaluate(
          'JSON.stringify([location.href, Object.entries(localStorage), Object.entries(sessionStorage)])',
        );
        await button(words.close).click();
        expect(browserStorage).not.to.contain(key);
        expect(await page.content()).not.to.contain(key);
        expect((await push(world.system.url, key, [])).status).to.equal(202);

        await button(words.revoke).click();
        expect(await dialog().getByLabel(words.reason).getAttribute('required')).to.equal('');
        await dialog().getByLabel(words.reason).fill('Handed to the wrong person');
        await confirm(words.revoke);
        expect((await push(world.system.url, key, [])).status).to.equal(401);
        const { items } = await askControlOrThrow(
          world.system.url,
          'GET',
          `/operations?target=${partnerOrgId}&limit=1`,
        );
        expect(items[0]).to.include({ action: 'CREDENTIAL_REVOKE', reason: 'Handed to the wrong person' });
      });

      it('CON-41 terms are changed with a reason', async () => {
        const { partnerOrgId } = await makePartner(world.system.store);
        await visit.open(`/partners/${partnerOrgId}`);
        await button(words.tolerance).click();
        await dialog().getByLabel(words.toleranceField).fill('0.5');
        expect(await dialog().getByLabel(words.reason).getAttribute('required')).to.equal('');
        await dialog().getByLabel(words.reason).fill('Agreed in the contract');
        await expectAccessible();
        await confirm(words.tolerance);
        await page.getByText('¥0.50').waitFor();
        expect((await listAudit(world.system.store)).at(-1)).to.include({
          target: partnerOrgId,
          reason: 'Agreed in the contract',
        });
      });

      it('CON-43 "Complete this station’s mapping and retry its bills"', async () => {
        const { store, url } = world.system;
        const { partnerOrgId, key } = await createPartner(url, `92${languageNo}`);
        const station = await makeMapping(store, partnerOrgId, { platform_station_id: null });
        await makePropStation(store, { station_no: `ROOF-${partnerOrgId}` });
        const { partnerStationNo, partnerStationId } = station;
        const bills = MONTHS.map((month) => billOf(month));
        const { body } = await push(url, key, [{ partnerStationNo, partnerStationId, bills }]);
        expect((await untilDone(url, key, body.pushId, PUSH_DEADLINE_MS)).state).to.equal(
          'COMPLETE_WITH_EXCEPTIONS',
        );

        await visit.open(`/households?partnerOrgId=${partnerOrgId}&incomplete=true`);
        await button(words.complete).click();
        await choose(dialog().getByLabel(words.platformStation), `ROOF-${partnerOrgId}`);
        await expectAccessible();
        await confirm(words.complete);
        await page.getByText(words.waiting).first().waitFor();
        await button(words.retry).click();
        await confirm(words.retry);
        await page.getByText(words.retried).waitFor();
        expect((await untilDone(url, key, body.pushId, PUSH_DEADLINE_MS)).state).to.equal('COMPLETE');
      });

      it('CON-43 a mapping can also be completed on the page of its station', async () => {
        const { store, url } = world.system;
        const { partnerOrgId } = await makePartner(store);
        await makeMapping(store, partnerOrgId, { platform_station_id: null });
        const platformStationId = await makePropStation(store, { station_no: `OWN-${partnerOrgId}` });
        const readMapping = async () =>
          (await askControlOrThrow(url, 'GET', `/station-mappings?partnerOrgId=${partnerOrgId}`)).items[0];

        await visit.open(`/stations/${(await readMapping())!.id}`);
        await button(words.complete).click();
        await choose(dialog().getByLabel(words.platformStation), `OWN-${partnerOrgId}`);
        await confirm(words.complete);
        expect(await readMapping()).to.include({ platformStationId });
      });

      it('DEC-23 a correction can remove the name of the household', async () => {
        const { store, url } = world.system;
        const { partnerOrgId } = await makePartner(store);
        await makeMapping(store, partnerOrgId, { household_name: 'Wang' });
        const path = `/station-mappings?partnerOrgId=${partnerOrgId}` as const;
        await visit.open(`/stations/${(await askControlOrThrow(url, 'GET', path)).items[0]!.id}`);
        await button(words.correct).click();
        await dialog().getByLabel(words.household).clear();
        await dialog().getByLabel(words.reason).fill('Wrong name');
        await confirm(words.correct);
        expect((await askControlOrThrow(url, 'GET', path)).items[0]).to.include({ householdName: null });
      });

      it('DEC-28 if another partner has the platform station, the same dialog can end that partner’s mapping', async () => {
        const { store, url } = world.system;
        const [old, next] = [await makePartner(store), await makePartner(store)];
        const platformStationId = await makePropStation(store, { station_no: `SHARED-${next.partnerOrgId}` });
        await makeMapping(store, old.partnerOrgId, { platform_station_id: platformStationId });
        await makeMapping(store, next.partnerOrgId, {
          platform_station_id: null,
          active_from_month: '2026-08',
        });

        await visit.open(`/households?partnerOrgId=${next.partnerOrgId}&incomplete=true`);
        await button(words.complete).click();
        await choose(dialog().getByLabel(words.platformStation), `SHARED-${next.partnerOrgId}`);
        await dialog().getByRole('button', { name: words.complete, exact: true }).click();
        await dialog().getByRole('alert').filter({ hasText: words.twoPaid }).waitFor();
        await dialog().getByRole('radio', { name: words.endOther }).check();
        await expectAccessible();
        await confirm(words.complete);
        await settle(page);
        const mappings = await askControlOrThrow(
          url,
          'GET',
          `/station-mappings?platformStationId=${platformStationId}`,
        );
        const ends = mappings.items.map((one: { partnerOrgId: string; activeToMonth: string | null }) => [
          one.partnerOrgId,
          one.activeToMonth,
        ]);
        expect(ends).to.deep.equal([
          [next.partnerOrgId, null],
          [old.partnerOrgId, '2026-07'],
        ]);
      });

      it('CON-42 CON-8 station mappings are imported from a file, after its rows were shown', async () => {
        const { store } = world.system;
        const { partnerOrgId } = await makePartner(store);
        await makePropStation(store, { station_no: `FILE-${partnerOrgId}` });
        const lines = [
          'partnerStationNo,partnerStationId,platformStationNo,projectCompanyId,projectCompanyName,activeFromMonth',
          `S-1,SID-1,FILE-${partnerOrgId},77,Sunny project,2026-01`,
          'S-2,SID-2,NO-SUCH-STATION,77,Sunny project,2026-01',
          'S-3,SID-3,,77,Sunny project,2026-01',
        ];
        await visit.open(`/imports/new?kind=mappings&partner=${partnerOrgId}`);
        await page.locator('.drop').waitFor();
        await expectAccessible();
        await page.locator('input[type=file]').setInputFiles({
          name: 'stations.csv',
          mimeType: 'text/csv',
          buffer: Buffer.from(lines.join('\n')),
        });
        await page.getByText(words.willChange).waitFor();
        await page
          .getByRole('row')
          .filter({ hasText: 'NO-SUCH-STATION' })
          .getByText(words.refused, { exact: true })
          .waitFor();
        await expectAccessible();
        // The import waits, so that the page loads its rows once more before the worker refuses one of them.
        await askControlOrThrow(world.system.url, 'POST', '/stages/mapping-import/pause', { reason: 'Test' });
        await makeMapping(store, partnerOrgId, { partner_station_no: 'S-3' });
        await page.getByLabel(words.reason, { exact: true }).fill('New stations');
        await button(words.startImport).click();
        await page.getByRole('progressbar').waitFor();
        await askControlOrThrow(world.system.url, 'POST', '/stages/mapping-import/resume');
        await page.getByText(words.imported, { exact: true }).waitFor();
        await page
          .getByRole('row')
          .filter({ hasText: 'S-3' })
          .getByText(words.refused, { exact: true })
          .waitFor();
        const { items } = await askControlOrThrow(
          world.system.url,
          'GET',
          `/station-mappings?partnerOrgId=${partnerOrgId}`,
        );
        expect(items.map((one: { partnerStationNo: string }) => one.partnerStationNo)).to.deep.equal([
          'S-1',
          'S-3',
        ]);
      });

      it('CON-8 the pages have no errors and no accessibility problems', async () => {
        const { partnerOrgId } = await makePartner(world.system.store);
        for (const path of [
          '/partners',
          `/partners/${partnerOrgId}`,
          '/households',
          '/double-payment-approvals',
        ]) {
          await visit.moveTo(path);
          await expectAccessible();
        }
        // The browser reports every answer with an error status, also the refusals that this test expects.
        expect(visit.browserErrors.filter((error) => !/409|Conflict/.test(error))).to.deep.equal([]);
      });
    });
  }

  it('CON-41 CON-43 the list shows the stations, keys and last push of a partner, and a station its refused bills', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    const { store, url } = world.system;
    const { partnerOrgId, key } = await createPartner(url, '930');
    const { partnerStationNo, partnerStationId } = await makeMapping(store, partnerOrgId);
    await push(url, key, [
      { partnerStationNo, partnerStationId, bills: [billOf(MONTHS[0]!)] },
      { partnerStationNo: 'LATE', partnerStationId: 'LATE', bills: MONTHS.map((month) => billOf(month)) },
    ]);
    await makeMapping(store, partnerOrgId, { partner_station_no: 'LATE', partner_station_id: 'LATE' });
    const { page, context, open, moveTo } = await world.visit({ locale: 'en-GB' });
    await open('/partners');
    const row = page.getByRole('row').filter({ hasText: 'Partner 930' });
    await row.waitFor();
    const [stations, keys, lastPush] = (await row.getByRole('cell').allTextContents()).slice(-3);
    expect([stations, keys]).to.deep.equal(['2', '1']);
    expect(lastPush).to.match(/\d:\d\d/);
    const { items } = await askControlOrThrow(url, 'GET', `/station-mappings?partnerOrgId=${partnerOrgId}`);
    // The newest mapping comes first. It is LATE, which was created only after the push.
    await moveTo(`/stations/${items[0]!.id}`);
    await page.getByText('2 bills (¥240.00) were refused because the station was not registered.').waitFor();
    await context.close();
  });

  it('IMP-3 CON-8 a file with an unknown and a doubled heading is read once they are assigned, and is known when it comes again', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    const { partnerOrgId } = await makePartner(world.system.store);
    const { page, context, open } = await world.visit({ locale: 'en-GB', colorScheme: 'dark' });
    const upload = async () => {
      await open(`/imports/new?kind=stations&partner=${partnerOrgId}`);
      const buffer = Buffer.from('Roof,户主,农户,Project company\nDOUBLED-1,Wang,Li,Doubled project');
      await page
        .locator('input[type=file]')
        .setInputFiles({ name: 'roofs.csv', mimeType: 'text/csv', buffer });
    };
    const assign = async (heading: string, column: string) => {
      await page.getByRole('combobox', { name: `Read “${heading}” as` }).fill(column);
      const checked = page.waitForResponse(/\/checks$/);
      await openOptions(page).getByText(column, { exact: true }).click();
      await checked;
    };
    await upload();
    await page.getByText('Specify what each column contains.').waitFor();
    await page.getByRole('row').filter({ hasText: 'Roof' }).getByText('DOUBLED-1').waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await assign('Roof', 'Our station number (required)');
    await assign('农户', 'Household');
    // The other name column is now unread, and is asked about (IMP-37).
    await page.getByText('No, or the row already has the change: import').first().click();
    await applyAnswers(page);
    await page.getByLabel('Reason', { exact: true }).fill('New roofs');
    await page.getByRole('button', { name: 'Confirm import' }).click();
    await page.getByText('Imported 1 row.').waitFor();
    await page.getByRole('region', { name: 'Result of each row' }).getByText('Li', { exact: true }).waitFor();

    await upload();
    await page.getByText('This file was imported before.').waitFor();
    await page.getByText('There is nothing new to import.').waitFor();
    await unfold(page, 'What the columns mean');
    await assign('Roof', 'Not read');
    await page.getByText('Specify what each column contains.').waitFor();
    await context.close();
  });

  it('EVT-5 EVT-9 an admin creates, tests and replays a callback, and a clerk explains a rejection to the partner', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    const { url, store } = world.system;
    const { partnerOrgId, key } = await createPartner(url, '9400');
    const receiver = await startCallbackReceiver();
    const { page, open, context } = await world.visit({ locale: 'en-GB' });
    const dialog = page.getByRole('dialog');
    const click = (within: Page | Locator, name: string) =>
      within.getByRole('button', { name, exact: true }).first().click();
    const act = async (name: string, fill = async () => {}) => {
      await click(page, name);
      await fill();
      await click(dialog, name);
    };
    try {
      await open('/partners');
      await page.getByRole('button', { name: 'More…' }).click();
      await page.getByRole('link', { name: 'Callbacks' }).click();
      await page.getByText('There is no callback yet.').waitFor();
      await act('New callback', async () => {
        await choose(dialog.getByRole('combobox'), 'Partner 9400');
        await dialog.getByLabel('Address').fill(receiver.url);
      });
      receiver.secret = (await dialog.getByText(/^whsec_/).textContent())!;
      await click(dialog, 'I have saved it');
      await act('Test');
      await page.getByText('The test event was delivered (HTTP 204)').waitFor();

      const { partnerStationNo, partnerStationId } = await makeMapping(store, partnerOrgId);
      const { body } = await push(url, key, [
        { partnerStationNo, partnerStationId: partnerStationId!, bills: [billOf('2026-09')] },
      ]);
      await untilDone(url, key, body.pushId, PUSH_DEADLINE_MS);
      await open(`/bills?partnerOrgId=${partnerOrgId}&billYearMonth=2026-09`);
      await click(page.getByRole('row'), 'Verify');
      await dialog.getByRole('radio').last().check();
      await dialog.getByLabel('Explanation for the partner').fill('No such contract');
      await dialog.getByLabel('Reason', { exact: true }).fill('Ask Ms Lin');
      await dialog.getByRole('button', { name: /^Save/ }).click();
      await until('both events', PUSH_DEADLINE_MS, async () => receiver.received.length === 3 || null);
      const bills = await fetch(`${url}/api/v1/bills?month=2026-09`, {
        headers: { authorization: `Bearer ${key}` },
      });
      expect(await bills.json()).to.have.nested.property('items[0].rejection.reason', 'No such contract');

      await open('/callbacks');
      await page.getByRole('row').filter({ hasText: 'Bills rejected' }).getByText('HTTP 204').waitFor();
      expect(await findAccessibilityProblems(page)).to.deep.equal([]);
      await act('Replay');
      await until('the replay', PUSH_DEADLINE_MS, async () => receiver.received.length === 4 || null);
      expect(receiver.received[3]).to.deep.equal(receiver.received[2]);
      await dialog.waitFor({ state: 'hidden' });
      await act('Delete');
      await page.getByText('There is no callback yet.').waitFor();
    } finally {
      await context.close();
      await receiver.close();
    }
  });
});

/** Creates a partner through the API, which also creates its slots, so that its pushes are processed immediately. */
async function createPartner(url: string, partnerOrgId: string) {
  const partner = { partnerOrgId, orgCode: `P${partnerOrgId}`, name: `Partner ${partnerOrgId}` };
  await askControlOrThrow(url, 'POST', '/partners', { ...partner, paymentFlow: 'ENABLED' });
  const { key } = await askControlOrThrow(url, 'POST', `/partners/${partnerOrgId}/credentials`, {});
  return { partnerOrgId, key };
}

/** Selects an option in a field whose options are searched by the server. */
async function choose(field: Locator, text: string): Promise<void> {
  await field.fill(text);
  // The typed text makes the list of options anew, and a click during that is lost.
  await settle(field.page());
  await openOptions(field.page(), text).click();
}
