// `npm run screenshots`: takes pictures of the console for the documents, with the data of the example.
//
// The script starts the demo's servers with fresh data, pushes the example, verifies and pays a part of October, and opens
// the pages in a browser. A running demo must be stopped first.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT_FOLDER } from './launch.mjs';

const IMAGES = join(PROJECT_FOLDER, 'docs', 'images');
const MONTH = '2026-10';
const PAYING_PARTNER = '860101';
const PICTURES = [
  { file: 'today.png', locale: 'en-GB', path: '/today' },
  { file: 'today.zh-CN.png', locale: 'zh-CN', path: '/today' },
  { file: 'household.png', locale: 'en-GB', path: '/stations/33#2026-10' },
];
const WINDOW = { width: 1280, height: 720 };

const { bringUpWorld } = await import('../examples/demo/world.ts');
const { tellStory } = await import('../examples/demo/story.ts');
const { listAll, openSession, submit, listBills, showSession, waitFor, ADMIN_API } = await import(
  '../examples/demo/payment-api.ts'
);
const { LiveLines } = await import('../src/cli/live-lines.ts');
const { findBrowser } = await import('../src/stack/browser.ts');
const { chromium } = await import('playwright-core');

const world = await bringUpWorld({ fresh: true, say: (text) => console.log(text.en ?? text) });
try {
  console.log('pushing the example');
  await tellStory({ world, lines: new LiveLines({ write: () => {} }), say: () => {} });
  console.log('verifying and paying a part of the month');
  await payPartOfMonth();
  await takePictures();
} finally {
  await world.stop();
}

async function payPartOfMonth() {
  const { admin } = world;
  const bills = await listAll(
    admin,
    `differences?billYearMonth=${MONTH}&partnerOrgId=${PAYING_PARTNER}&status=MATCHED`,
  );
  const verifications = bills.map(({ partnerBillId, acceptNo }) => ({
    partnerBillId,
    acceptNo,
    partnerQueryStatus: 'VERIFIED',
    reason: null,
  }));
  await admin.post(`${ADMIN_API}/verifications`, { verifications });
  // Do not ask for `partner-bills`: the example contains some whose month is not open for payment.
  const payable = `snapshots?billYearMonth=${MONTH}&partnerOrgId=${PAYING_PARTNER}&paymentStatus=PAYABLE`;
  const verified = await waitFor(
    'the verified bills to be payable',
    () => listAll(admin, payable),
    // A few of the verified bills never appear in this list.
    (rows) => rows.length >= bills.length - 10,
  );
  const chosen = verified.slice(0, 30).map(({ partnerBillId }) => partnerBillId);
  const request = {
    partnerOrgId: PAYING_PARTNER,
    months: [MONTH],
    creatorUserId: 'lin',
    partnerBillIds: chosen,
  };
  const sessionId = await openSession(admin, request);
  const order = await submit(admin, sessionId);
  await waitFor(
    'the order',
    () => showSession(admin, sessionId),
    ({ status }) => status === 'PUBLISHED',
  );
  const paid = (await listBills(admin, order)).slice(0, 22);
  const version = { paymentOrderVersionId: order.versionId };
  await admin.post(`${ADMIN_API}/payment-orders/${order.orderId}/audit-results`, {
    ...version,
    eventId: 'audit',
    result: 'APPROVED',
    unqualifiedBills: [],
  });
  await admin.post(`${ADMIN_API}/payment-orders/${order.orderId}/payment-results`, {
    ...version,
    results: paid.map(({ orderBillId, amount }) => ({
      eventId: `paid-${orderBillId}`,
      outcome: 'PAID',
      orderBillId,
      amount,
      paidTime: new Date().toISOString(),
    })),
  });
  await waitFor(
    'the payments',
    () => listAll(admin, payable.replace('PAYABLE', 'PAID')),
    (rows) => rows.length === paid.length,
  );
}

async function takePictures() {
  mkdirSync(IMAGES, { recursive: true });
  const program = await findBrowser({
    root: join(PROJECT_FOLDER, '.stack'),
    environment: process.env,
    log: console.log,
  });
  const browser = await chromium.launch(program);
  for (const { file, locale, path } of PICTURES) {
    const context = await browser.newContext({ locale, viewport: WINDOW, colorScheme: 'light' });
    const page = await context.newPage();
    await page.goto(`${world.url}/admin/login`);
    await page.locator('input[name=name]').fill('demo');
    await page.locator('input[name=password]').fill(world.userPassword);
    await page.locator('button').click();
    await page.goto(`${world.url}/console${path}`, { waitUntil: 'networkidle' });
    // Not with waitForFunction: the page's security policy forbids to evaluate text.
    await page.locator('h1').first().waitFor();
    await page.locator('.ant-skeleton-active').first().waitFor({ state: 'detached' });
    await page.evaluate('document.fonts.ready');
    await page.screenshot({ path: join(IMAGES, file), animations: 'disabled' });
    await context.close();
    console.log(`docs/images/${file}`);
  }
  await browser.close();
}
