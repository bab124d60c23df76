/** A viewer tries every page, every button and every API call, and nothing changes (USR-4). */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { sql } from '../../src/store/statement.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { rolesOfRoutes } from '../support/api/declared-routes.ts';
import { type ConsoleWorld, settle, startConsoleWorld } from '../support/browser/console-world.ts';
import { Audits } from '../support/database/tables.ts';
import { FULL_RUN, languagesOf } from '../support/run/full-run.ts';
import { askControlOrThrow, until } from '../support/system/rooftally.ts';
import { makeOpenWork, type OpenWork } from '../support/worlds/open-work.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const ALL_PAGES_TIMEOUT_MS = 10 * 60_000;
const CLICK_TIMEOUT_MS = 3_000;
/** All rows of a table have the same buttons, so the first three rows are enough. */
const BUTTONS = 'main button:visible:enabled:not(tbody tr:nth-child(n + 4) button)';
/** Most lists have this same button with the same dialog. Only the full run tries it on each of them. */
const STATION_FILTER = 'Filter by station numbers';
const LANGUAGES = [{ locale: 'zh-CN' }, { locale: 'en-GB' }];
/** On these pages, a user with all roles must find more buttons. Otherwise there is nothing to hide from a viewer. */
const ROUTES_WITH_ACTIONS = [
  'bills',
  'pushes/:pushId',
  'stations/:stationId',
  'tasks',
  'payment-sessions/:sessionId',
  'payment-orders/:orderId',
  'double-payment-approvals',
  'earlier-payments',
  'failed-transfers',
  'bulk-actions/:actionId',
  'imports/:importId',
];
const ROUTES = join(import.meta.dirname, '../../console/src/routes.tsx');

/** Returns all routes of the browser's router that have a page of their own. */
function listRoutes(): string[] {
  return [...readFileSync(ROUTES, 'utf8').matchAll(/path: '([^'*]+)',\s+lazy/g)].map(([, route]) => route!);
}

type Ids = OpenWork & { readonly platformStationId: string };

function pathOf(route: string, work: Ids): string {
  const path = `/${route.replaceAll(/:(\w+)/g, (_, name: keyof Ids) => work[name])}`;
  return route === 'tasks' ? `${path}?status=FAILED` : path;
}

describe('console: a viewer', () => {
  let world: ConsoleWorld;
  let work: Ids;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
    const ofFirstPartner = await makeOpenWork(world.system);
    // The page that selects bills has a button only if a bill is payable. So another partner's bills are verified.
    const { url } = world.system;
    const { partnerOrgId, sessionId } = await makeOpenWork(world.system);
    const { items } = await askControlOrThrow(url, 'GET', `/differences?partnerOrgId=${partnerOrgId}`);
    const verifications = items
      .filter((one) => one.partnerQueryStatus !== 'VERIFIED' && one.partnerBillId !== null)
      .map(({ partnerBillId, acceptNo }) => ({
        partnerBillId,
        acceptNo,
        partnerQueryStatus: 'VERIFIED',
        reason: 'As agreed',
      }));
    await confirmingBills({ verifications }, (sent) =>
      askControlOrThrow(url, 'POST', '/verifications', sent),
    );
    await until(
      'a payable bill',
      START_TIMEOUT_MS / 10,
      async () =>
        (await askControlOrThrow(url, 'GET', `/payment-sessions/${sessionId}/candidate-totals`)).selectable
          .bills || null,
    );
    work = { ...ofFirstPartner, sessionId, platformStationId: items[0]!.platformStationId! };
  });
  after(() => world.stop());

  const changesBy = (name: string) =>
    world.system.store.many(
      sql`SELECT ${Audits.action}, ${Audits.target} FROM ${Audits}
           WHERE ${Audits.actor} = ${name} AND ${Audits.action} <> 'SIGN_IN'`,
    );

  for (const { locale } of languagesOf(LANGUAGES, 'en-GB'))
    it(`USR-4 finds no button that changes anything, on any page, in ${locale}`, async function () {
      this.timeout(ALL_PAGES_TIMEOUT_MS);
      const routes = listRoutes();
      expect(routes).to.have.length.above(15).and.to.include.members(ROUTES_WITH_ACTIONS);
      // A user without further roles is a viewer, and has the name `viewer`.
      const { page, context, moveTo } = await world.visit({ locale, roles: [] });
      const withAllRoles = await world.visit({ locale });
      const requests = collectWriteRequests(page);
      // The short run visits only the pages with actions; the full run visits all.
      for (const route of FULL_RUN ? routes : ROUTES_WITH_ACTIONS) {
        const path = pathOf(route, work);
        await moveTo(path);
        const count = await page.locator(BUTTONS).count();
        if (ROUTES_WITH_ACTIONS.includes(route)) {
          await withAllRoles.moveTo(path);
          expect(await withAllRoles.page.locator(BUTTONS).count(), path).to.be.above(count);
        }
        for (let at = 0; at < count; at++) {
          if (!page.url().endsWith(`/console${path}`)) await moveTo(path);
          const button = page.locator(BUTTONS).nth(at);
          if (!FULL_RUN && route !== 'bills' && (await button.allTextContents()).includes(STATION_FILTER))
            continue;
          // Some buttons are covered. A person cannot click them either.
          await button.click({ timeout: CLICK_TIMEOUT_MS }).catch(() => undefined);
          await confirmDialog(page);
        }
      }
      expect(requests.filter((route) => !rolesOfRoutes().get(route)?.includes('viewer'))).to.deep.equal([]);
      expect(await changesBy('viewer')).to.deep.equal([]);
      await withAllRoles.context.close();
      await context.close();
    });

  it('USR-13 is told which role a hidden action needs, unlike a user who has it', async () => {
    const viewer = await world.visit({ locale: 'en-GB', roles: [] });
    await viewer.open('/pay');
    expect(await viewer.page.getByRole('note').textContent()).to.contain(
      'you need the role “Clerk”. An admin can give you the role.',
    );
    const clerk = await world.visit({ locale: 'zh-CN', roles: ['clerk'] });
    await clerk.open('/partners');
    expect(await clerk.page.getByRole('note').textContent()).to.contain('“新建合作方”需要“管理员”角色');
    await clerk.moveTo('/pay');
    expect(await clerk.page.getByRole('note').count()).to.equal(0);
    await viewer.context.close();
    await clerk.context.close();
  });

  it('USR-4 is refused by the API, also from our own pages', async () => {
    const { page, context, open } = await world.visit({ locale: 'en-GB', roles: [] });
    await open('/today');
    for (const [route, roles] of rolesOfRoutes()) {
      if (roles.includes('viewer')) continue;
      const [method, template] = route.split(' ') as [string, string];
      const path = `/admin/api/v1${template.replace('{partnerOrgId}', '860101').replaceAll(/\{\w+\}/g, '1')}`;
      const answer = await page.evaluate(
        async ([httpMethod, url]) => {
          const response = await fetch(url!, {
            method: httpMethod!,
            body: httpMethod === 'GET' ? null : '{"reason":"because"}',
          });
          return { status: response.status, ...((await response.json()) as { code: string }) };
        },
        [method, path],
      );
      expect([answer.status, answer.code], route).to.deep.equal([403, 'ROLE_MISSING']);
    }
    expect(await changesBy('viewer')).to.deep.equal([]);
    await context.close();
  });
});

/** Collects all requests that are not a GET, as `METHOD /path`, which is the format of the table of roles. */
function collectWriteRequests(page: Page): string[] {
  const requests: string[] = [];
  page.on('request', (request) => {
    const { pathname } = new URL(request.url());
    if (request.method() !== 'GET' && pathname.startsWith('/admin/'))
      requests.push(`${request.method()} ${pathname.replace('/admin/api/v1', '')}`);
  });
  return requests;
}

/** Confirms the open dialog, if there is one, and closes it. */
async function confirmDialog(page: Page): Promise<void> {
  // Without a required reason, the dialog would send no request.
  for (const reason of await page.locator('[role=dialog]:visible textarea[required]').all())
    await reason.fill('because');
  const confirm = page.locator('[role=dialog]:visible .ant-modal-footer .ant-btn:last-child:enabled');
  if ((await confirm.count()) > 0)
    await confirm
      .first()
      .click({ timeout: CLICK_TIMEOUT_MS })
      .catch(() => undefined);
  await page.keyboard.press('Escape');
  await settle(page);
}
