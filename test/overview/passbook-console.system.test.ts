/**
 * The passbook in a real browser. A partner proposes by quarter, and the rent is 100 a month from July 2025. The first
 * quarter is paid to 张三, and then his sale to 李四 from September is recorded. Nothing of October is proposed.
 */
import { expect } from 'chai';
import { OwnerChange } from '../../src/store/entities/station-history.ts';
import { insertInto } from '../../src/store/statement.ts';
import { approveSubmitted } from '../support/api/approval.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import {
  type ConsoleWorld,
  DEFAULT_USER,
  settle,
  startConsoleWorld,
} from '../support/browser/console-world.ts';
import { Mappings, ProjectCompanies } from '../support/database/tables.ts';
import { changeRow, insertRow, makeMapping } from '../support/rows/factory.ts';
import { givePayees, givePayingAccounts } from '../support/rows/payees.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { askControlOrThrow, push, until, untilDone } from '../support/system/rooftally.ts';
import { locksOf } from '../support/worlds/payments.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const STEP_TIMEOUT_MS = 60_000;
const BILLS = [
  { billYearMonth: '2025-07', preRent: '0.00' },
  {
    billYearMonth: '2025-08',
    preRent: '0.00',
    deductionAmount: '20.00',
    freezeAmount: '30.00',
    reason: '屋顶维修',
  },
  { billYearMonth: '2025-09', preRent: '250.00' },
  { billYearMonth: '2025-10', preRent: '0.00' },
].map((bill) => ({ ...bill, rent: '100.00' }));

describe('a household’s passbook in the console', function () {
  this.timeout(240_000);
  let world: ConsoleWorld;
  let path: string;
  let sell: () => Promise<void>;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
    const { store, url } = world.system;
    const { partnerOrgId, key } = (await makeRoofs(store, { stations: 0, months: [] })).partner;
    await insertRow(store, ProjectCompanies, { id: '72', name: '晴耕一号' });
    const columns = { household_name: '张三', project_company_id: '72', active_from_month: '2025-07' };
    const { partnerStationNo, partnerStationId, ...mapping } = await makeMapping(
      store,
      partnerOrgId,
      columns,
    );
    const platformStationId = mapping.platformStationId!;
    await givePayees(store, [platformStationId], { accountNo: '6217990000000001234' });
    await givePayingAccounts(store, ['72']);
    const terms = { paymentBasis: 'PROPOSAL', paymentCycle: 'LAST_QUARTER', paysToPayees: true };
    await askControlOrThrow(url, 'PUT', `/partners/${partnerOrgId}`, { ...terms, reason: 'Contract' });
    const bills = BILLS.map(({ preRent: _, reason: __, ...bill }) => ({ ...bill, platformStationId }));
    await askControlOrThrow(url, 'POST', '/platform-bills', { partnerOrgId, bills, reason: 'Calculated' });
    const pushed = await push(url, key, [{ partnerStationNo, partnerStationId, bills: BILLS }]);
    await untilDone(url, key, pushed.body.pushId, STEP_TIMEOUT_MS);
    await paySeptember(partnerOrgId);
    path = `/own-stations/${platformStationId}?to=2025-11`;
    sell = async () => {
      await changeRow(store, Mappings, { partner_org_id: partnerOrgId }, { household_name: '李四' });
      await store.change(
        insertInto(OwnerChange, { platformStationId, fromMonth: '2025-09', formerName: '张三' }),
      );
    };
  });
  after(() => world?.stop());

  async function paySeptember(partnerOrgId: string): Promise<void> {
    const { store, url } = world.system;
    const list = async () =>
      (await askControlOrThrow(url, 'GET', `/partner-bills?partnerOrgId=${partnerOrgId}`)).items;
    const untilOneIs = (status: string) =>
      until(
        `a bill to be ${status}`,
        STEP_TIMEOUT_MS,
        async () => (await list()).find((one) => one.paymentStatus === status) ?? null,
      );
    await askControlOrThrow(url, 'POST', '/verifications', {
      verifications: (await list()).map(({ id, acceptNo }) => ({
        partnerBillId: id,
        acceptNo,
        partnerQueryStatus: 'VERIFIED',
      })),
    });
    await untilOneIs('PAYABLE');
    const selection = { partnerOrgId, months: ['2025-09'], creatorUserId: DEFAULT_USER };
    const { id } = await askControlOrThrow(url, 'POST', '/payment-sessions', selection);
    await until('the bill to be selectable', STEP_TIMEOUT_MS, async () => {
      const { items } = await askControlOrThrow(url, 'GET', `/payment-sessions/${id}/candidates`);
      return items.find(({ state }) => state === 'TO_PAY') ?? null;
    });
    await askControlOrThrow(url, 'POST', `/payment-sessions/${id}/bills`, {});
    const order = await askControlOrThrow(url, 'POST', `/payment-sessions/${id}/submit`, {});
    const { orderBillId } = await until('the bill to be locked', STEP_TIMEOUT_MS, async () => {
      return (await locksOf(store, order.paymentOrderId)).find((one) => one.lockStatus === 'ACTIVE') ?? null;
    });
    const paid = { outcome: 'PAID', amount: '250.00', paidTime: '2025-10-12T02:00:00.000Z' };
    await approveSubmitted(world.system, order);
    await askControlOrThrow(url, 'POST', `/payment-orders/${order.paymentOrderId}/payment-results`, {
      paymentOrderVersionId: order.paymentOrderVersionId,
      results: [{ ...paid, eventId: 'paid', orderBillId }],
    });
    await untilOneIs('PAID');
  }

  async function openPassbook(locale: string, copyButton: string) {
    const { page, context, open, browserErrors } = await world.visit({ locale });
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await open(path);
    const month = (name: string) => page.getByRole('article', { name });
    return {
      page,
      month,
      async copy(name: string) {
        await page.evaluate("navigator.clipboard.writeText('')");
        await month(name).getByRole('button', { name: copyButton }).click();
        return until(
          'the copy',
          STEP_TIMEOUT_MS,
          async () => (await page.evaluate('navigator.clipboard.readText()')) || null,
        );
      },
      async expectSound() {
        await page.mouse.move(0, 0);
        await settle(page);
        expect(await findAccessibilityProblems(page)).to.deep.equal([]);
        expect(browserErrors).to.deep.equal([]);
      },
    };
  }

  it('ROF-5 ROF-6 each month of a paid quarter says why it is less, and when and to which card it was paid', async () => {
    const { page, month, copy, expectSound } = await openPassbook('zh-CN', '复制这句话');
    await month('2025年8月').getByText('合作方说明：屋顶维修').waitFor();
    await expectSound();
    const paid = (amount: string) =>
      `2025年10月12日已付款 ¥${amount}，转入尾号 1234 的账户（转账共 ¥250.00）`;
    expect([await copy('2025年7月'), await copy('2025年8月'), await copy('2025年10月')]).to.deep.equal([
      `张三，2025年7月：${paid('100.00')}。`,
      `张三，2025年8月：租金 ¥100.00，抵扣 ¥20.00，冻结 ¥30.00（合作方说明：屋顶维修）；${paid('50.00')}；¥30.00 被冻结，解冻后支付。`,
      '张三，2025年10月：¥100.00 尚未支付（2026年1月起应付）：合作方还没有申请支付这笔租金。',
    ]);
    expect(await month('2025年10月').locator('.bill-state').allTextContents()).to.deep.equal([
      '合作方未拟付',
    ]);
    expect(await page.getByRole('article').count(), 'July to November').to.equal(5);
    expect(await page.getByRole('button', { name: '更早的账期' }).isDisabled()).to.equal(true);
  });

  it('ROF-6 the buyer is told that a month was paid to another owner, without that owner’s name and card', async () => {
    await sell();
    const { month, copy, expectSound } = await openPassbook('en-GB', 'Copy this sentence');
    await month('September 2025').getByText('was paid to another owner (张三)').waitFor();
    await expectSound();
    expect(await copy('September 2025'))
      .to.match(/^李四, September 2025: .*was paid to another owner on 12 October 2025/)
      .and.not.match(/张三|1234/);
  });
});
