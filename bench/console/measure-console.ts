/** Times each action of a company's set-up and first month in a browser. `bench/README.md` describes the method. */
import { execFile } from 'node:child_process';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { type Browser, chromium } from 'playwright-core';
import { AdminClient } from '../../examples/errands/client.ts';
import { answerDataGap } from '../../examples/errands/errands.ts';
import { createFirstUser } from '../../src/actions/users/user-accounts.ts';
import { STACK_FOLDER } from '../../src/cli/folders.ts';
import { table } from '../../src/cli/output/table.ts';
import { makeCompany } from '../../test/console/company/company.ts';
import { findBrowser } from '../../test/support/browser/find-browser.ts';
import { type BenchServer, type Servers, withServer } from '../server.ts';
import { Desk, NAMES, PASSWORD, type Person } from './desk.ts';
import { closeMonth, PAY_DAY, payMonth } from './month.ts';
import { openPages } from './pages.ts';
import { setUp } from './set-up.ts';
import { STOPWATCH_SCRIPT, Stopwatch, type Timing } from './stopwatch.ts';

const PROJECT_COMPANIES = 5;
const CLOSING_DAY = '2026-02-06';
/** A wait beyond this time should be real work, and show its progress. */
const QUICK_MS = 500;

export interface ConsoleOptions {
  readonly roofs: number;
  readonly slowdown: number;
  readonly checkout?: string | undefined;
}

export async function measureConsole(servers: Servers, options: ConsoleOptions, log: (line: string) => void) {
  const { roofs, slowdown } = options;
  const checkout = resolve(options.checkout ?? join(import.meta.dirname, '..', '..'));
  await promisify(execFile)(process.execPath, [join(checkout, 'bin', 'build-console.mjs')]);
  await using browser = await chromium.launch(
    await findBrowser({ root: STACK_FOLDER, environment: process.env, log }),
  );
  const stopwatch = new Stopwatch(slowdown, (45_000 + 15 * roofs) * slowdown);
  const company = makeCompany({ roofs, companies: PROJECT_COMPANIES });
  const started = { ...servers, checkout, startTime: morningOf(PAY_DAY), hasAllJobs: true };
  log(`Timing the console of ${checkout} with ${roofs} roofs and a slowdown of ${slowdown}`);
  try {
    await withServer(started, async (server) => {
      const signIn = (person: Person) => openDesk(browser, server, person, stopwatch);
      await createFirstUser(server.store, { name: NAMES.clerk, password: PASSWORD });
      const team = await setUp(company, signIn);
      const banks = await payMonth(company, team);
      await openPages(company, team.clerk);
      for (const { page } of Object.values(team)) await page.context().close();
      await goToClosingDay(server);
      await closeMonth(company, banks, signIn);
    });
  } catch (error) {
    for (const page of browser.contexts().flatMap((context) => context.pages())) {
      const text = await page.locator('body').innerText();
      log(`${page.url()} shows: ${text.replaceAll(/\s+/g, ' ').slice(0, 1_500)}`);
    }
    throw error;
  } finally {
    log(timingsText(stopwatch.timings).join('\n'));
  }
  return { roofs, slowdown, timings: stopwatch.timings };
}

const morningOf = (day: string) => `${day}T09:00+08:00`;

/** The jump of the clocks leaves a gap in the heartbeat, which a server that keeps running does not have. */
async function goToClosingDay(server: BenchServer): Promise<void> {
  await server.call('goTo', morningOf(CLOSING_DAY));
  await answerDataGap(await AdminClient.signIn(server.url, NAMES.clerk, PASSWORD), {
    downloadedLater: false,
  });
}

/** A window with an empty cache, in which the person is signed in. */
async function openDesk(
  browser: Browser,
  { url, call }: BenchServer,
  person: Person,
  stopwatch: Stopwatch,
): Promise<Desk> {
  const context = await browser.newContext({
    baseURL: url,
    locale: 'zh-CN',
    reducedMotion: 'reduce',
    viewport: { width: 1360, height: 900 },
  });
  await context.addInitScript(`{${STOPWATCH_SCRIPT}}`);
  await context.addInitScript(calendarScript(await call('readOffset')));
  const form = { name: NAMES[person], password: PASSWORD };
  await context.request.post('/admin/login', { form, headers: { origin: url }, maxRedirects: 0 });
  return new Desk(await context.newPage(), stopwatch);
}

/** Gives a page the server's date. Playwright's clock would also replace the timers that are measured. */
const calendarScript = (offsetMs: number) => `{
  const realNow = Date.now;
  Date = class extends Date {
    constructor(...given) { super(...(given.length > 0 ? given : [Date.now()])); }
    static now() { return realNow() + ${offsetMs}; }
  };
}`;

function timingsText(timings: readonly Timing[]): string[] {
  const rows = timings.map(({ action, ms, requests, kilobytes, showed }) => [
    action,
    String(ms),
    String(requests),
    String(kilobytes),
    ms > QUICK_MS ? showed : '',
  ]);
  const slow = timings.filter(({ ms }) => ms > QUICK_MS).length;
  return [
    ...table(['action', 'ms', 'requests', 'KB', 'showed meanwhile'], rows),
    `${slow} of ${timings.length} actions took more than ${QUICK_MS} ms.`,
  ];
}
