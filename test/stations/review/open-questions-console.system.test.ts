/** A clerk uploads a ledger with a sale, a death and a dispute while an order is on its way, and answers in the browser. */
import { expect } from 'chai';
import { ACCOUNT_WARNINGS } from '../../../src/domain/payees/bank-account.ts';
import { type Ask, askUntil, clientOf } from '../../releases/client.ts';
import { decideOrder } from '../../support/api/approval.ts';
import { addUser, PASSWORD } from '../../support/api/users.ts';
import { findAccessibilityProblems } from '../../support/browser/accessibility.ts';
import {
  type ConsoleWorld,
  settle,
  startConsoleWorld,
  type Visit,
} from '../../support/browser/console-world.ts';
import { givePayingAccounts, TEST_KEYS_SETTING } from '../../support/rows/payees.ts';
import { ADMIN_TOKEN, askControlOrThrow } from '../../support/system/rooftally.ts';
import { csvOf, LAST_MONTH, type LedgerRow, newCard, roofOf } from './ledger-office.ts';

const reason = 'Checked';
const APPROVAL = { acceptedWarnings: ACCOUNT_WARNINGS };

describe('console: a ledger’s questions beside a payment order', function () {
  // The first start on a machine may have to download a browser.
  this.timeout(10 * 60_000);
  let world: ConsoleWorld;
  let visit: Visit;
  let ask: Ask;
  let read: (path: string) => Promise<string>;

  before(async () => {
    world = await startConsoleWorld({
      withPushes: false,
      environment: { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING },
    });
    const client = clientOf({ url: world.system.url, adminToken: ADMIN_TOKEN, userPassword: PASSWORD });
    ask = client.ask;
    read = async (path) => (await client.send(`/admin/api/v1${path}`)).text();
    for (const name of ['lin', 'wang']) await addUser(world.system.store, name, ['clerk', 'operator']);
    visit = await world.visit({ locale: 'zh-CN' });
  });
  after(() => world.stop());

  const button = (name: string) => visit.page.getByRole('button', { name });
  const choice = (group: string, name: string) =>
    visit.page.getByRole('radiogroup', { name: group }).getByRole('radio', { name });

  async function importRows(query: string, rows: readonly LedgerRow[], statements?: object): Promise<void> {
    const path = `/imports/${(await ask(`/imports?${query}`, csvOf(rows), 'lin')).id}`;
    if (statements) await ask(`${path}/checks`, statements, 'lin');
    await askUntil(ask, path, ({ state }) => state === 'CHECKED');
    await ask(`${path}/start`, { reason }, 'lin');
    await askUntil(ask, path, ({ state }) => state === 'DONE');
  }

  async function approveCards(): Promise<void> {
    for (const { id } of (await ask('/bank-accounts?status=WAITING')).items)
      await ask(`/bank-accounts/${id}/approve`, APPROVAL, 'wang');
  }

  /** A partner whose roofs each have a verified bill for last month. */
  async function openPartner(code: string, ledger: readonly LedgerRow[]): Promise<string> {
    const partner = { orgCode: code, name: code, paymentFlow: 'ENABLED', paysToPayees: true };
    const { partnerOrgId } = await ask('/partners', partner);
    await importRows(`kind=stations&answers=likely&partner=${code}`, ledger, { billFromMonth: LAST_MONTH });
    await approveCards();
    const { items: companies } = await ask('/project-companies?limit=200');
    const company = companies.find((one: LedgerRow) => one.projectCompanyName === ledger[0]!.项目公司);
    await givePayingAccounts(world.system.store, [company.projectCompanyId]);
    await importRows(
      `kind=bills&partner=${code}`,
      ledger.map((row) => ({ 合作方站号: row.电站编号!, 账期: LAST_MONTH, 租金: '120' })),
    );
    const { items: bills } = await askUntil(
      ask,
      `/partner-bills?partnerOrgId=${partnerOrgId}&comparison=MATCHED`,
      ({ items }) => items.length === ledger.length,
    );
    await ask('/verifications', {
      verifications: bills.map(({ id, acceptNo }: Record<string, string>) => ({
        partnerBillId: id,
        acceptNo,
        partnerQueryStatus: 'VERIFIED',
      })),
    });
    return partnerOrgId;
  }

  /** @returns the path of an order of all due bills, which awaits its approval */
  async function submitDue(partnerOrgId: string, bills: number): Promise<string> {
    const path = `/partners/${partnerOrgId}/due-payment`;
    let paymentOrderId = null;
    while (paymentOrderId === null) {
      const { fingerprint } = await askUntil(ask, path, (due) => due.bills === bills);
      ({ paymentOrderId } = await ask(path, { fingerprint }, 'lin'));
    }
    await askUntil(ask, `/payment-orders/${paymentOrderId}`, ({ auditStatus }) => auditStatus === 'PENDING');
    return `/payment-orders/${paymentOrderId}`;
  }

  const versionOf = async (order: string) => ({
    paymentOrderVersionId: (await ask(order)).versions[0].paymentOrderVersionId,
  });
  const approve = async (order: string) =>
    decideOrder(world.system, order, { ...(await versionOf(order)), eventId: order, result: 'APPROVED' });

  /** @returns those of the names that the order's payment list pays */
  async function payeesOf(order: string, names: readonly string[]): Promise<string[]> {
    await ask(`${order}/payment-list`, await versionOf(order));
    const list = await read(`${order}/payment-list?format=csv`);
    return names.filter((name) => list.includes(name));
  }

  async function upload(rows: readonly LedgerRow[]): Promise<void> {
    await visit.open('/imports/new?kind=stations');
    const file = { name: '台账.csv', mimeType: 'text/csv', buffer: Buffer.from(csvOf(rows)) };
    await visit.page.locator('input[type=file]').setInputFiles(file);
    await visit.page.getByText('3 个电站暂不付款').waitFor();
  }

  for (const [at, moment] of (['before', 'during', 'after'] as const).entries())
    it(`IMP-65 IMP-67 nobody is paid wrongly if the ledger comes ${moment} the approval, and everybody after the answers`, async () => {
      const { page } = visit;
      const code = `OQ${at}`;
      const names = ['卖方', '故人', '争议', '平安', '买方', '继承'].map((name) => name + '甲乙丙'[at]);
      const [, , disputed, quiet, buyer, heir] = names;
      const ledger = names
        .slice(0, 4)
        .map((name, no) => roofOf(`${code}-${no}`, name, { 项目公司: `${code}光伏有限公司` }));
      const partnerOrgId = await openPartner(code, ledger);
      const edits: LedgerRow[] = [
        { 户主姓名: buyer!, 银行卡号: newCard(), 备注: '已过户' },
        { 户主姓名: heir!, 银行卡号: newCard(), 备注: '户主去世' },
        { 备注: '产权纠纷' },
      ];
      const edited = ledger.map((row, no) => ({ ...row, ...edits[no] }));

      if (moment === 'before') await upload(edited);
      const first = await submitDue(partnerOrgId, moment === 'before' ? 1 : 4);
      if (moment === 'during') await upload(edited);
      await approve(first);
      if (moment === 'after') await upload(edited);
      expect(await payeesOf(first, names)).to.deep.equal([quiet]);

      const { items: bills } = await ask(`/partner-bills?partnerOrgId=${partnerOrgId}`);
      const stationIds = ledger.map(
        (row) => bills.find((one: LedgerRow) => one.partnerStationNo === row.电站编号).platformStationId,
      );
      await visit.open(`/own-stations/${stationIds[2]}`);
      await page.getByText('确认之前不会付款').waitFor();
      await page.getByRole('link', { name: '去处理' }).click();
      await choice(`${code}-0 ${names[0]} 备注`, '照常导入').click();
      await choice(`${code}-1 ${names[1]} 备注`, '照常导入').click();
      await choice(`${code}-2 ${disputed} 备注`, '止付').click();
      await choice(`${code}-0`, '房屋已出售').click();
      await page.getByLabel(`${code}-0 月份`).fill(LAST_MONTH);
      await page.keyboard.press('Enter');
      await choice(`${code}-1`, '已去世').click();
      await button('应用回答').click();
      await page.getByText(`电站“${code}-2”止付`).waitFor();
      await settle(page);
      expect(await findAccessibilityProblems(page)).to.deep.equal([]);
      await page.getByRole('textbox', { name: '原因' }).fill('本月台账');
      await button('确认导入').click();
      await page.getByText(/已导入 /).waitFor();

      for (const id of stationIds.slice(0, 2)) {
        const { events } = await ask(`/own-stations/${id}/household-events`);
        await ask(`/household-events/${events[0].id}/approve`, APPROVAL, 'wang');
      }
      await approveCards();
      const due = `/partners/${partnerOrgId}/due-payment`;
      await askUntil(ask, due, (one) => one.bills === 2);
      await askControlOrThrow(world.system.url, 'PUT', `/own-stations/${stationIds[2]}/payment-stop`, {
        stopped: false,
        reason,
      });
      const second = await submitDue(partnerOrgId, 3);
      await approve(second);
      expect(await payeesOf(second, names)).to.deep.equal([disputed, buyer, heir]);
      expect(visit.browserErrors).to.deep.equal([]);
    });
});
