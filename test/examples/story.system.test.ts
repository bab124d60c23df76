/** Runs the steps of `npm run demo` on a complete system: the example's pushes, the payments and the inspection. */

import { expect } from 'chai';
import type { DemoContext } from '../../examples/demo/demo-context.ts';
import { loadExample } from '../../examples/demo/load-example.ts';
import {
  listBills,
  locksText,
  openSession,
  showSession,
  submit,
  waitFor,
} from '../../examples/demo/payment-api.ts';
import { chooseBills, verifyBills, waitForStatuses } from '../../examples/demo/payment-bills.ts';
import { clearLeftovers } from '../../examples/demo/payment-leftovers.ts';
import { runPaymentScenes } from '../../examples/demo/payment-story.ts';
import { EXPECTED_PAYMENT_SCENES } from '../../examples/demo/payment-verdict.ts';
import { runQuarterlyPartner } from '../../examples/demo/quarterly-partner.ts';
import { runInspection } from '../../examples/demo/run-inspection.ts';
import { observedOf, tellStory } from '../../examples/demo/story.ts';
import { verdict } from '../../examples/demo/verdict.ts';
import { ApiClient } from '../../src/cli/client/api-client.ts';
import { LiveLines } from '../../src/cli/output/live-lines.ts';
import { consoleOpenApiDocument } from '../../src/control/openapi.ts';
import { addMonths } from '../../src/domain/month.ts';
import type { Text } from '../../src/domain/text.ts';
import { askEveryGet } from '../support/api/routes.ts';
import { expectTodayMatchesLists } from '../support/checks/today.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { FULL_RUN } from '../support/run/full-run.ts';
import {
  ADMIN_TOKEN,
  askControl,
  askControlOrThrow,
  assertConsistent,
  startTestSystem,
  type TestSystem,
} from '../support/system/rooftally.ts';

/** An account is tried three times, 2 s and 10 s apart (ACC-10). */
const STORY_TIMEOUT_MS = 120_000;

describe('the demo, on a complete system', () => {
  let system: TestSystem;
  const output: string[] = [];
  /** The unexpected results and the output of the first run, which the other tests need. */
  let firstRun: { readonly differences: readonly Text[]; readonly text: string };

  before(async function () {
    this.timeout(STORY_TIMEOUT_MS);
    system = await startTestSystem({ environment: { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING } });
    // A visitor may have left a partner paused. The demo must resume it.
    const { partners } = await loadExample(system.store);
    await askControlOrThrow(system.url, 'POST', `/partners/${partners[0]!.partnerOrgId}/pause`);
    firstRun = { differences: await runDemoPushes(), text: output.join('\n') };
  });
  after(() => system.stop());

  async function makeDemoContext(): Promise<DemoContext> {
    output.length = 0;
    const say = (line: string | Text) => output.push(typeof line === 'string' ? line : line.en);
    return {
      world: {
        url: system.url,
        adminToken: ADMIN_TOKEN,
        userPassword: '',
        admin: new ApiClient(system.url, ADMIN_TOKEN),
        store: system.store,
        example: await loadExample(system.store),
        stop: async () => {},
      },
      lines: new LiveLines({ write: say }),
      say,
    };
  }

  /**
   * Sends the example's pushes and waits for their processing (`tellStory`). Returns a sentence for each result that
   * differs from the expected one (`verdict`).
   */
  async function runDemoPushes(): Promise<Text[]> {
    return verdict(observedOf(await tellStory(await makeDemoContext())));
  }

  it('COV-1 COV-2 every row ends at the place that the example expects, with exact counts and amounts', async () => {
    expect(firstRun.differences).to.deep.equal([]);
    await assertConsistent(system.store);
  });

  it('COV-0 the output gives rows and amounts with their totals, and the time of the figures', () => {
    const { text } = firstRun;
    expect(text).to.contain('current: 695 of 719 rows, 121,933.86 of 125,592.60 CNY');
    expect(text).to.match(/as of \d{4}-\d\d-\d\d \d\d:\d\d:\d\d \(Shanghai\)/);
    expect(text).to.match(/9 bills of .*: by push 4/);
  });

  it('PAY-2 PAY-4 PAY-6 LCK-3 LCK-19 LCK-29 SES-1 INV-1 all payment scenes end as expected, and the inspection finds nothing', async () => {
    const context = await makeDemoContext();
    expect(await runPaymentScenes(context)).to.deep.equal(EXPECTED_PAYMENT_SCENES);
    expect(output.join('\n')).to.match(
      /Wang's submission fails permanently, BILL_LOCK_CONFLICT: .*LOCKED_BY_ORDER:\d+\./,
    );
    expect(await runInspection(context)).to.deep.equal([]);
    await assertConsistent(system.store);
  }).timeout(STORY_TIMEOUT_MS);

  it('AMT-1 AMT-4 two proposals of the quarterly partner are payable and one is held, also in a second run', async () => {
    for (const run of ['first run', 'second run']) {
      expect(await runQuarterlyPartner(await makeDemoContext()), run).to.deep.equal([]);
      expect(output.join('\n'), run)
        .to.contain('JF371425-0201: 300.00 CNY payable')
        .and.contain(
          'JF371425-0202: 330.00 CNY payable, but it cannot be selected yet. The payee is awaiting approval.',
        )
        .and.contain(
          'JF371425-0203: held. Our own bills cover 300.00 CNY, and the proposal is 100.00 CNY more.',
        );
    }
    await assertConsistent(system.store);
  }).timeout(STORY_TIMEOUT_MS);

  const get = <Path extends string>(path: Path) => askControlOrThrow(system.url, 'GET', path);

  it('CON-6 CON-9 each number of the page "Today" is the length of the list that it leads to, in every month', async () => {
    for (let month = '2025-11'; month <= '2026-10'; month = addMonths(month, 1))
      await expectTodayMatchesLists(get, month);
  }).timeout(STORY_TIMEOUT_MS);

  // `every-get.system.test.ts` asks the same routes in the short run.
  if (FULL_RUN)
    it('ING-10 no GET request to the operators’ API answers with a server error', async () => {
      const ask = <Path extends string>(path: Path) => askControl(system.url, 'GET', path);
      const { paths } = consoleOpenApiDocument() as { paths: Record<string, object> };
      const routes = Object.entries(paths)
        .filter(([, methods]) => 'get' in methods)
        .map(([path]) => `GET ${path.replace('/admin/api/v1', '')}`);
      const answers = await askEveryGet(system.store, routes, ask);
      expect(answers.filter(({ status }) => status >= 500)).to.deep.equal([]);
    });

  it('PAY-7 the bills that an interrupted run left locked are released, so that pushes are not refused', async () => {
    const context = await makeDemoContext();
    const { admin, example } = context.world;
    const { partnerOrgId } = example.partners[0]!;
    const [bill] = (await chooseBills(admin, partnerOrgId))!;
    await verifyBills(admin, [bill], 'VERIFIED');
    await waitForStatuses(admin, partnerOrgId, [bill], ['PAYABLE']);
    const sessionId = await openSession(admin, {
      partnerOrgId,
      months: [bill.billYearMonth],
      creatorUserId: 'lin',
      partnerBillIds: [bill.partnerBillId],
    });
    const order = await submit(admin, sessionId);
    await waitFor(
      'its publication',
      () => showSession(admin, sessionId),
      ({ status }) => status === 'PUBLISHED',
    );
    // A payable bill that an order has locked counts only as IN_PAYMENT (CON-9).
    expect(await expectTodayMatchesLists(get, bill.billYearMonth)).to.include('BEING_PAID');
    await clearLeftovers(context);
    expect(locksText(await listBills(admin, order))).to.equal('1 RELEASED for ORDER_VOID');
    expect(output).to.deep.equal([
      `Releasing 1 bill(s) of order ${order.orderId}, which an interrupted run had left open.`,
    ]);
    await clearLeftovers(context);
    expect(output).to.have.length(1);
  }).timeout(STORY_TIMEOUT_MS);

  if (FULL_RUN)
    it('a second run on the same data gives the same results', async () => {
      expect(await runDemoPushes()).to.deep.equal([]);
      await assertConsistent(system.store);
    }).timeout(STORY_TIMEOUT_MS);

  if (FULL_RUN)
    it('a second run of the payment scenes uses other bills', async () => {
      const context = await makeDemoContext();
      expect(await runPaymentScenes(context)).to.deep.equal(EXPECTED_PAYMENT_SCENES);
      expect(await runInspection(context)).to.deep.equal([]);
    }).timeout(STORY_TIMEOUT_MS);
});
