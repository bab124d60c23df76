/**
 * Two clerks settle an overpayment in a real browser. July was paid with 5,132.20 and then corrected to 132.20. August
 * is verified: 120.00 with a deduction of 10.00.
 */

import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { approveSubmitted } from '../../support/api/approval.ts';
import { confirmingBills } from '../../support/api/confirming.ts';
import { listOverpaidAmounts } from '../../support/api/overpaid.ts';
import { findAccessibilityProblems } from '../../support/browser/accessibility.ts';
import {
  type ConsoleWorld,
  DEFAULT_USER,
  settle,
  startConsoleWorld,
} from '../../support/browser/console-world.ts';
import { makeRoofs } from '../../support/rows/roofs.ts';
import { askControlOrThrow, push, until, untilDone } from '../../support/system/rooftally.ts';
import { locksOf } from '../../support/worlds/payments.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 240_000;
const STEP_TIMEOUT_MS = 60_000;
const [JULY, AUGUST] = ['2026-07', '2026-08'];

describe('overpayments in the console', () => {
  let world: ConsoleWorld;
  let partnerOrgId: string;
  let pushJuly: (rent: string) => Promise<void>;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
    const { store, url } = world.system;
    const roofs = await makeRoofs(store, { stations: 1, months: [JULY, AUGUST] });
    partnerOrgId = roofs.partner.partnerOrgId;
    pushJuly = async (rent) => {
      const stations = roofs.pushOf((_, month) => (month === JULY ? { rent, deductionAmount: '0.00' } : {}));
      const { body } = await push(url, roofs.partner.key, stations);
      await untilDone(url, roofs.partner.key, body.pushId, STEP_TIMEOUT_MS);
      const { items } = await askControlOrThrow(url, 'GET', `/partner-bills?partnerOrgId=${partnerOrgId}`);
      const verdict = { partnerQueryStatus: 'VERIFIED', reason: '已确认' };
      const verifications = items.map(({ id, acceptNo }) => ({ partnerBillId: id, acceptNo, ...verdict }));
      await confirmingBills({ verifications }, (sent) =>
        askControlOrThrow(url, 'POST', '/verifications', sent),
      );
    };
    await pushJuly('5132.20');
    await payJuly();
    await pushJuly('132.20');
    await untilPayable('110.00');
  });
  after(() => world?.stop());

  const openSelection = (month: string, creatorUserId = DEFAULT_USER) =>
    askControlOrThrow(world.system.url, 'POST', '/payment-sessions', {
      partnerOrgId,
      months: [month],
      creatorUserId,
    });
  const untilPayable = (amount: string, month = AUGUST) =>
    until(`${amount} to be payable`, STEP_TIMEOUT_MS, async () => {
      const path = `/snapshots?partnerOrgId=${partnerOrgId}&billYearMonth=${month}` as const;
      return (
        (await askControlOrThrow(world.system.url, 'GET', path)).items[0]?.currentPayable === amount || null
      );
    });

  async function payJuly(): Promise<void> {
    const { url } = world.system;
    const locks = async (status: string) =>
      (await askControlOrThrow(url, 'GET', `/locks?partnerOrgId=${partnerOrgId}`)).items.find(
        (lock) => lock.lockStatus === status,
      ) ?? null;
    await untilPayable('5132.20', JULY);
    const { id } = await openSelection(JULY);
    await askControlOrThrow(url, 'POST', `/payment-sessions/${id}/bills`, {});
    const order = await askControlOrThrow(url, 'POST', `/payment-sessions/${id}/submit`, {});
    await until('the bill to be locked', STEP_TIMEOUT_MS, () => locks('ACTIVE'));
    const { orderBillId } = (await locksOf(world.system.store, order.paymentOrderId))[0]!;
    const paidTime = '2026-08-01T08:00:00.000Z';
    await approveSubmitted(world.system, order);
    await askControlOrThrow(url, 'POST', `/payment-orders/${order.paymentOrderId}/payment-results`, {
      paymentOrderVersionId: order.paymentOrderVersionId,
      results: [{ eventId: 'july', outcome: 'PAID', orderBillId, amount: '5132.20', paidTime }],
    });
    await until('the bill to be released', STEP_TIMEOUT_MS, () => locks('RELEASED'));
  }

  const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
  const isAccessible = async (page: Page) => {
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
  };
  async function confirm(page: Page, name: string, reason = ''): Promise<void> {
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('textbox', { name: /原因/ }).fill(reason);
    await dialog.getByRole('button', { name, exact: true }).click();
    await dialog.waitFor({ state: 'hidden' });
  }

  it('OVP-1 OVP-2 OVP-3 OVP-7 OVP-8 "July was overpaid": part is offset against August, the rest is refunded, a later one is written off, and a second clerk approves', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    const inspect = async () =>
      (await askControlOrThrow(world.system.url, 'POST', '/inspections', {})).verdict;
    expect(await inspect()).to.equal('NOT_VERIFIED');
    const clerk = await world.visit({ locale: 'zh-CN' });
    const { page } = clerk;
    await clerk.open('/findings');
    await page.getByRole('row', { name: /Household 0.*2026-07.*¥5,000\.00/ }).waitFor();
    await isAccessible(page);

    await clerk.moveTo(`/payment-sessions/${(await openSelection(AUGUST)).id}`);
    await page.getByRole('row', { name: /Household 0.*此前多付 ¥5,000\.00/ }).waitFor();
    await page.getByRole('link', { name: '查看多付款' }).waitFor();
    await isAccessible(page);

    await clerk.moveTo('/today');
    await page
      .locator('.entry', { hasText: '¥5,000.00' })
      .getByRole('link', { name: /^1 个账期多付/ })
      .click();
    await page.getByRole('link', { name: 'Household 0' }).click();
    await page.getByText('已付款 ¥132.20（转账共 ¥5,132.20）；多付 ¥5,000.00，尚未处理').waitFor();
    await button(page, '处理多付').click();
    await page.getByRole('radio', { name: '抵减', exact: true }).check();
    await page.getByRole('radio', { name: '2026年8月，可抵减 ¥110.00' }).check();
    await page.getByRole('dialog').getByText('该账期有抵扣').waitFor();
    await isAccessible(page);
    await confirm(page, '提交批准', '农户同意抵减');
    await page.getByText('¥110.00 待批准').waitFor();
    await button(page, '处理多付').click();
    await page.getByRole('radio', { name: '已退回' }).check();
    expect(await page.getByRole('textbox', { name: '金额' }).inputValue()).to.equal('4890.00');
    await confirm(page, '提交批准', '已收到退款');
    await page.getByRole('row', { name: /已退回.*须由另一位财务批准/ }).waitFor();
    expect(await button(page, '批准').count()).to.equal(0);
    await isAccessible(page);

    const second = await world.visit({ locale: 'zh-CN', roles: ['clerk'] });
    await second.page.getByRole('link', { name: /2 项多付处理待批准/ }).click();
    for (const shown of ['该账期有抵扣', '已收到退款']) {
      await second.page
        .getByRole('row')
        .filter({ hasText: shown })
        .getByRole('button', { name: '批准' })
        .click();
      await second.page.getByRole('dialog').getByText(shown).waitFor();
      await isAccessible(second.page);
      await confirm(second.page, '批准');
    }
    await untilPayable('0.00');
    await page.reload();
    await page.getByText('¥110.00 由2026年7月的多付款抵减，不另行转账').waitFor();
    await page
      .getByText(
        '已付款 ¥132.20（转账共 ¥5,132.20）；多付的 ¥110.00 已抵减2026年8月的租金；农户已退回多付的 ¥4,890.00',
      )
      .waitFor();
    await isAccessible(page);
    expect(await inspect()).to.equal('VERIFIED');

    await pushJuly('100.00');
    await page.reload();
    await button(page, '处理多付').click();
    await page.getByRole('radio', { name: '核销' }).check();
    expect(await page.getByRole('textbox', { name: '金额' }).inputValue()).to.equal('32.20');
    await confirm(page, '提交批准', '金额太小');
    await second.page.reload();
    await button(second.page, '批准').click();
    await confirm(second.page, '批准');
    const get = (path: string) => askControlOrThrow(world.system.url, 'GET', path);
    expect(await listOverpaidAmounts(get, partnerOrgId)).to.deep.equal([]);
    expect([...clerk.browserErrors, ...second.browserErrors]).to.deep.equal([]);
  });
});
