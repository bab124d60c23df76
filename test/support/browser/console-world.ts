/** A complete Rooftally with the example's pushes, and a browser for its console. */

import type { Browser, BrowserContext, Cookie, Page } from 'playwright-core';
import { readExpectation } from '../../../examples/demo/expectation.ts';
import { loadExample } from '../../../examples/demo/load-example.ts';
import { sendExample } from '../../../examples/demo/send-example.ts';
import { ApiClient } from '../../../src/cli/client/api-client.ts';
import { userNameKey } from '../../../src/domain/users/user-name.ts';
import { completeRoles, USER_ROLES, type UserRole } from '../../../src/domain/users/user-role.ts';
import type { Db } from '../../../src/store/db.ts';
import { pick, sql } from '../../../src/store/statement.ts';
import { findUserByName } from '../../../src/store/users/users.ts';
import { addUser, PASSWORD } from '../api/users.ts';
import { fillOnce } from '../database/copied-rows.ts';
import { openTestStore } from '../database/database.ts';
import { Tasks } from '../database/tables.ts';
import { makeTasksDue } from '../engine/tasks.ts';
import { FULL_RUN } from '../run/full-run.ts';
import { ADMIN_TOKEN, coverageOf, startTestSystem, type TestSystem, until } from '../system/rooftally.ts';
import { startWorkerProcess } from '../system/worker-process.ts';
import { removeNewerMethods } from './oldest-browser.ts';
import { holdClicksWhileDialogsOpen } from './opening-dialogs.ts';
import { closeContexts, getBrowser, HOST_NAME } from './shared-browser.ts';

const PUSHES_DEADLINE_MS = 90_000;
const ACTION_TIMEOUT_MS = 20_000;

export interface VisitOptions {
  /** `zh-CN` or `en-GB`. */
  readonly locale: string;
  readonly colorScheme?: 'light' | 'dark';
  readonly width?: number;
  /** Default: that of the machine. */
  readonly timezoneId?: string;
  /** Roles of the user who signs in. Default: all. */
  readonly roles?: readonly UserRole[];
  /** Use a host name with plain HTTP. Browsers disable some functions there. */
  readonly byHostName?: boolean;
}

/** A browser window in which a user is signed in. A test begins with `open`. */
export interface Visit {
  readonly page: Page;
  readonly context: BrowserContext;
  /** Warnings and errors in the browser's console, and HTTP answers with an error status. */
  readonly browserErrors: readonly string[];
  open(path: string): Promise<void>;
  /**
   * Goes to another route or query as a link does, which is faster than `open`. Data that was loaded before may be shown
   * again. The full run loads each page anew.
   */
  moveTo(path: string): Promise<void>;
}

export interface ConsoleWorld {
  readonly system: TestSystem;
  readonly browser: Browser;
  /** The keys consist of the example's partner and the kind of push. Example: `HEGUANG main`. */
  readonly pushIds: ReadonlyMap<string, string>;
  visit(options: VisitOptions): Promise<Visit>;
  stop(): Promise<void>;
}

/** @param withPushes false: load only the example's stations, partners and own bills */
export async function startConsoleWorld({ withPushes = true, environment = {} } = {}): Promise<ConsoleWorld> {
  const browser = await getBrowser();
  const database = await openTestStore();
  const pushIds = await fillOnce(
    withPushes ? 'example-with-pushes' : 'example',
    database.databaseUrl,
    async () => {
      const loader = await startTestSystem({ database });
      return [...(await pushExample(loader, withPushes).finally(() => loader.stop()))];
    },
  );
  // Most of the time this system is idle. Scanning for due work less often saves the processor for the browser.
  const system = await startTestSystem({
    database,
    environment: { ...(FULL_RUN ? {} : { ROOFTALLY_SCAN_INTERVAL_MS: '1000' }), ...environment },
  });
  // In the full run, a second process shares the work that people start.
  const worker = FULL_RUN ? await startWorkerProcess(system, 'second-worker') : null;
  const signIns = new Map<string, Cookie[]>();
  return {
    system,
    browser,
    pushIds: new Map(pushIds),
    visit: (options) => visit(browser, system, options, signIns),
    stop: async () => {
      await closeContexts();
      worker?.kill('SIGTERM');
      await worker?.exited;
      await system.stop();
      await database.drop();
    },
  };
}

async function pushExample(system: TestSystem, withPushes: boolean): Promise<Map<string, string>> {
  const world = {
    url: system.url,
    adminToken: ADMIN_TOKEN,
    userPassword: '',
    admin: new ApiClient(system.url, ADMIN_TOKEN),
    store: system.store,
    example: await loadExample(system.store),
    stop: async () => {},
  };
  const ids = new Map<string, string>();
  for (const expected of withPushes ? readExpectation().pushes : []) {
    const { pushId } = await sendExample(world, expected);
    const key = world.example.partners.find(({ orgCode }) => orgCode === expected.orgCode)!.demoKey;
    ids.set(`${expected.orgCode} ${expected.kind}`, pushId);
    await until(`push ${pushId} to be complete`, PUSHES_DEADLINE_MS, async () => {
      await makeAccountRetriesDue(system.store);
      return (await coverageOf(system.url, key, pushId)).state === 'IN_PROGRESS' ? null : true;
    });
  }
  return ids;
}

/** One account of the example fails three times, with pauses of 2 s and 10 s (ACC-10). */
async function makeAccountRetriesDue(db: Db): Promise<void> {
  const waiting = await db.many(
    sql`SELECT ${pick(Tasks, 'id')} FROM ${Tasks}
         WHERE ${Tasks.stage} IN ('account-shard', 'account-full') AND ${Tasks.errorCode} IS NOT NULL
           AND ${Tasks.nextExecuteTime} > NOW(3)`,
  );
  for (const { id } of waiting) await makeTasksDue(db, { id });
}

/** @param signIns the cookies of earlier visits; each user fills in the sign-in form only once for each address */
async function visit(
  browser: Browser,
  { url, store }: TestSystem,
  options: VisitOptions,
  signIns: Map<string, Cookie[]>,
): Promise<Visit> {
  const name = await findOrAddUser(store, options.roles ?? USER_ROLES);
  const base = options.byHostName ? url.replace('127.0.0.1', HOST_NAME) : url;
  const context = await browser.newContext({
    locale: options.locale,
    colorScheme: options.colorScheme ?? 'light',
    // Animations take time, so only the full run has them.
    reducedMotion: FULL_RUN ? 'no-preference' : 'reduce',
    baseURL: base,
    ...(options.timezoneId === undefined ? {} : { timezoneId: options.timezoneId }),
    viewport: { width: options.width ?? 1360, height: 900 },
    permissions: options.byHostName ? [] : ['clipboard-read', 'clipboard-write'],
  });
  context.setDefaultTimeout(ACTION_TIMEOUT_MS);
  await removeNewerMethods(context);
  if (FULL_RUN) await holdClicksWhileDialogsOpen(context);
  const page = await context.newPage();
  const browserErrors = collectBrowserErrors(page);
  const cookies = signIns.get(`${base} ${name}`);
  if (cookies === undefined) {
    await page.goto('/');
    await signIn(page, name);
    await page.waitForURL(/\/console\/today/);
    signIns.set(`${base} ${name}`, await context.cookies());
  } else await context.addCookies(cookies);
  const open = async (path: string) => {
    await page.goto(`/console${path}`);
    await settle(page);
  };
  const moveTo = async (path: string) => {
    const isOnOtherPage =
      page.url().startsWith(`${base}/console/`) && !page.url().endsWith(`/console${path}`);
    await (isOnOtherPage && !FULL_RUN ? changeRoute(page, path) : open(path));
  };
  return { page, context, browserErrors, open, moveTo };
}

async function changeRoute(page: Page, path: string): Promise<void> {
  const isSamePage = new URL(page.url()).pathname === new URL(`/console${path}`, page.url()).pathname;
  const heading = await page.locator('h1').elementHandle();
  await page.evaluate(
    `history.pushState(null, '', '/console${path}'); dispatchEvent(new PopStateEvent('popstate'))`,
  );
  if (!isSamePage) await heading!.waitForElementState('hidden');
  await settle(page);
}

/** Name of the user with all roles. */
export const DEFAULT_USER = '林会计';

async function findOrAddUser(db: Db, roles: readonly UserRole[]): Promise<string> {
  const name = roles === USER_ROLES ? DEFAULT_USER : completeRoles(roles).join('-');
  if ((await findUserByName(db, userNameKey(name))) === null) await addUser(db, name, roles);
  return name;
}

export async function signIn(page: Page, name = DEFAULT_USER): Promise<void> {
  await page.locator('input[name=name]').fill(name);
  await page.locator('input[name=password]').fill(PASSWORD);
  await page.locator('button').click();
}

const LOADING = '[aria-busy=true], .ant-spin-spinning, .ant-skeleton-active';

const IDLE_WAIT_MS = 1_000;

/**
 * Says what the page is still doing, or null. The router changes the address first and lets React show the new state when
 * there is time for it. Until then the page shows neither the new data nor a loading sign, so the browser must be idle.
 * Idle time begins after a frame, so one is requested. Of all animations only transitions count, because others may
 * never end.
 */
const ACTIVITY_SCRIPT = `new Promise((resolve) => {
  requestAnimationFrame(() => {});
  requestIdleCallback(resolve, { timeout: ${IDLE_WAIT_MS} });
}).then(({ didTimeout }) => {
  if (didTimeout) return 'the browser is not idle';
  if (document.querySelector('${LOADING}') !== null) return 'data is loading';
  const transition = document.getAnimations().find((one) => one instanceof CSSTransition);
  return transition === undefined ? null : transition.transitionProperty + ' is changing';
})`;

/** Waits until the page has loaded its data and no colour is changing. */
export async function settle(page: Page): Promise<void> {
  await page.locator('h1').waitFor();
  let activity: string | null = null;
  await until(
    `${page.url()} to settle`,
    ACTION_TIMEOUT_MS,
    async () => {
      activity = await page.evaluate<string | null>(ACTIVITY_SCRIPT);
      return activity === null ? true : null;
    },
    async () => String(activity),
  );
}

export function collectBrowserErrors(page: Page): string[] {
  const browserErrors: string[] = [];
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) browserErrors.push(message.text());
  });
  page.on('pageerror', (error) => browserErrors.push(error.message));
  page.on('response', (response) => {
    if (response.status() >= 400) browserErrors.push(`${response.status()} ${response.url()}`);
  });
  return browserErrors;
}
