// `npm run screenshots`: takes the documents' pictures of the console and of Bull Board, in both languages.
//
// The script makes the demo's company in a database of its own, and goes on with its present month as the two clerks
// would. A running demo must be stopped first.

import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { PROJECT_FOLDER } from './launch.mjs';

const IMAGES = join(PROJECT_FOLDER, 'docs', 'images');
const LANGUAGES = [
  { locale: 'en-GB', ending: '.png' },
  { locale: 'zh-CN', ending: '.zh-CN.png' },
];
const WIDTH = 1280;

const { bringUpWorld } = await import('../examples/demo/world.ts');
const { COMPANY_SCENE } = await import('../examples/demo/company/company-scene.ts');
const { CASES, PARTNERS } = await import('../examples/demo/company/ledger.ts');
const { listBillsToPush, readOffers } = await import('../examples/demo/company/offers.ts');
const { AdminClient } = await import('../examples/errands/client.ts');
const errands = await import('../examples/errands/errands.ts');
const { until, untilIdle } = await import('../examples/errands/wait.ts');
const { shanghaiMonth } = await import('../src/domain/month.ts');
const { ApiClient } = await import('../src/cli/client/api-client.ts');
const { findBrowser } = await import('../test/support/browser/find-browser.ts');
const { chromium } = await import('playwright-core');

const [QINGGENG, HEGUANG] = PARTNERS;
const root = join(PROJECT_FOLDER, '.stack');
const program = await findBrowser({ root, environment: process.env, log: console.log, withLatinFont: true });
// Grey edges of letters make the files smaller than coloured ones. Hinting would space the letters unevenly.
const browser = await chromium.launch({
  ...program,
  args: ['--disable-lcd-text', '--font-render-hinting=none'],
});
try {
  // The guide ends with the first sign-off, so its picture needs an empty database.
  await inScene({ load: async () => ({ partners: [] }), listBillsToPush: async () => [] }, async (world) =>
    (await cameraOf(world, 'demo'))('first-month', '/today', 365),
  );
  // The pictures show the product, not the demo's advice.
  await inScene({ ...COMPANY_SCENE, readOffers: undefined }, showCompany);
} finally {
  await browser.close();
}

async function inScene(scene, work) {
  const say = (text) => console.log(text.en ?? text);
  const world = await bringUpWorld({ ...scene, instance: 'pictures' }, { fresh: true, say });
  try {
    await work(world);
  } finally {
    for (const context of browser.contexts()) await context.close();
    await world.stop();
  }
}

async function showCompany(world) {
  const { url, store, userPassword } = world;
  const [lin, wang, gao] = await Promise.all(
    ['lin', 'wang', 'gao'].map((name) => AdminClient.signIn(url, name, userPassword)),
  );
  const take = await cameraOf(world, 'lin');
  const { month } = await lin.get('/today');
  const signed = (await lin.get('/bank-months')).items.find(({ state }) => state === 'SIGNED');
  await take(
    'reconciliation',
    `/bank/reconciliation?accountId=${signed.accountId}&month=${signed.month}`,
    760,
    async (page) => {
      await page.getByRole('tab').nth(1).click();
      await page.locator('.ant-table-row').nth(3).waitFor();
    },
  );
  await take('household', `/own-stations/${CASES.isNew.platformStationId}`, 760);

  const [{ name, text }] = (await readOffers(store)).bills;
  const importId = await errands.checkFile(
    lin,
    `kind=bills&partner=${HEGUANG.orgCode}&fileName=${encodeURIComponent(name)}`,
    text,
  );
  await take('files', `/imports/${importId}`, 600);
  await errands.confirmImport(lin, importId);
  await untilIdle(store);
  await take('verify', `/bills?billYearMonth=${month}&state=TO_CHECK`, 600);

  const order = await sendToBank(lin, wang, month);
  await untilAccountsAreCurrent(lin);
  await take('pay', `/payment-orders/${order.paymentOrderId}`, 800);
  await take('today', '/today', 1010);

  await reportSecondPayment(lin, store);
  await take('returns', '/unmatched-results?status=OPEN', 820, async (page) => {
    await page.getByRole('button', { name: /^(处\s?理|Decide)$/ }).click();
    await page.getByRole('dialog').getByRole('combobox').last().click();
    await page
      .getByTitle(/^(属实|True)/)
      .last()
      .click();
    await page.getByText(/^(多付 |Overpaid by)/).waitFor();
    await page.locator('.ant-select-dropdown:visible').waitFor({ state: 'detached' });
  });
  const overpaid = `合作方站号,账期,已付金额\n${CASES.fails.partnerStationNo},${month},150.00`;
  await errands.importFile(lin, `kind=earlier-payments&partner=${QINGGENG.orgCode}`, overpaid);
  await untilAccountsAreCurrent(lin);
  await take('overpayments', '/owner-balances?reason=BILL_OVERPAID', 400);
  await take('statement', `/statements?month=${shanghaiMonth(Date.now())}`, 620);

  await gao.post(`/partners/${QINGGENG.partnerOrgId}/pause`, { reason: '合作方升级系统' });
  const [{ text: bills }] = await listBillsToPush(store);
  const headers = { 'content-type': 'text/csv', 'idempotency-key': randomUUID() };
  await new ApiClient(url, QINGGENG.demoKey).send('/api/v1/pushes', bills, headers);
  await (await cameraOf(world, 'gao'))('operations', '/operations', 830);
  for (const { page, ending } of await openWindows(world, 'gao')) {
    await page.setViewportSize({ width: WIDTH, height: 760 });
    await page.goto(`${url}/admin/board/queue/bill-station?status=waiting`);
    await page.getByText('PARTNER_STATION_BILL').first().waitFor();
    await save(page, `bull-board${ending}`);
  }
}

async function sendToBank(lin, wang, month) {
  await errands.verify(lin, HEGUANG.partnerOrgId, month, 'MATCHED');
  const order = await errands.submit(lin, await errands.select(lin, HEGUANG.partnerOrgId, month, 'lin'));
  await errands.approve(wang, order, []);
  await errands.makePaymentList(lin, order);
  await lin.bytes('GET', `/payment-orders/${order.paymentOrderId}/bank-files`);
  return order;
}

/** After its results, the bank reports one transfer a second time, with another serial number. */
async function reportSecondPayment(lin, store) {
  const { text } = (await readOffers(store)).bank.at(-1);
  await errands.importFile(lin, 'kind=results', text);
  const [headings, first] = text.split('\r\n');
  const { id } = await lin.post('/imports?kind=results', `${headings}\n${first.replace('B', 'C')}`);
  await lin.poll(`/imports/${id}`, ({ state }) => state === 'CHECKING');
  await lin.post(`/imports/${id}/start`, {});
  await lin.poll(`/imports/${id}`, ({ state }) => state === 'RUNNING');
}

function untilAccountsAreCurrent(clerk) {
  return until(
    'the accounts',
    async () => !(await clerk.get('/owner-balance-sums')).isBehind && !(await clerk.get('/today')).isWorking,
    500,
  );
}

async function openWindows({ url, userPassword }, name) {
  const windows = [];
  for (const { locale, ending } of LANGUAGES) {
    const page = await browser.newPage({ locale, colorScheme: 'light' });
    await page.goto(`${url}/admin/login`);
    await page.locator('input[name=name]').fill(name);
    await page.locator('input[name=password]').fill(userPassword);
    await page.locator('button').click();
    await page.waitForURL(/console/);
    windows.push({ page, ending });
  }
  return windows;
}

/** @returns a function that takes a page of the console as this user sees it */
async function cameraOf(world, user) {
  const windows = await openWindows(world, user);
  return async (name, path, height, prepare = async () => {}) => {
    for (const { page, ending } of windows) {
      await page.setViewportSize({ width: WIDTH, height });
      await page.goto(`${world.url}/console${path}`, { waitUntil: 'networkidle' });
      // Not with waitForFunction: the page's security policy forbids to evaluate text.
      await page.locator('h1').first().waitFor();
      await untilLoaded(page);
      await prepare(page);
      await untilLoaded(page);
      await save(page, `${name}${ending}`);
    }
  };
}

function untilLoaded(page) {
  return page.locator('.ant-skeleton-active').first().waitFor({ state: 'detached' });
}

async function save(page, file) {
  await page.evaluate('scrollTo(0, 0); document.fonts.ready');
  await page.screenshot({ path: join(IMAGES, file), animations: 'disabled' });
  console.log(`docs/images/${file}`);
}
