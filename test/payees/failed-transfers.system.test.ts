/** The work list of failed transfers, its export, and the import of that export with new cards. */

import { CFB } from '@e965/xlsx';
import { expect } from 'chai';
import { ACCOUNT_WARNINGS } from '../../src/domain/payees/bank-account.ts';
import {
  type Company,
  openTreasury,
  type Treasury,
  today,
  transfersOf,
} from '../payments/lists/transfers-set-up.ts';
import { expectSameInPages, listAudit } from '../support/api/control-plane.ts';
import { withAllDetails } from '../support/checks/today.ts';
import { cardNo, givePayees } from '../support/rows/payees.ts';
import { ask } from '../support/worlds/payments.ts';
import { fillForm, readForm } from './card-form.ts';

const PHONE = '13900000417';
const card = (serial: number) => ({ 收款户名: '张三', 收款账号: cardNo(serial), 开户行: '农业银行' });

describe('payees: failed transfers', () => {
  let office: Treasury;
  let company: Company;
  /** The station of the list's first row. */
  let roof: string;
  before(async () => {
    office = await openTreasury();
  });
  after(() => office.world.close());

  // 张三 has two roofs. The bank refuses the transfer of each, which pays three months.
  beforeEach(async () => {
    company = await office.addCompany(2);
    const { partnerOrgId } = company;
    for (const { partnerStationNo } of company.roofs.mappings)
      await ask(office.world, '/station-mappings', {
        partnerOrgId,
        partnerStationNo,
        householdName: '张三',
        reason: 'Test',
      });
    await company.saveTemplate();
    await (await sendToBank())('失败', '收款账户已销户');
    roof = company.stations[1]!;
    await post('Lin', `/bank-accounts/${company.payees[1]!.id}/hold`);
    await post('Lin', `/own-stations/${roof}/register`, { phone: PHONE, village: '东村' });
  });

  /** @returns a function that imports the bank's answer to all transfers */
  async function sendToBank() {
    const order = await company.approveOrder();
    await order.makeList();
    const transfers = transfersOf((await order.download()).bytes);
    return async (result: string, reason = '') => {
      const lines = transfers.map(({ purpose, amount }) => [purpose, amount, result, reason, today()].join());
      await office.upload(['摘要,金额,交易状态,失败原因,交易时间', ...lines].join('\n'), order);
      await company.drain();
    };
  }

  async function post(...request: Parameters<Treasury['post']>) {
    const { status, body, text } = await office.post(...request);
    expect(status, text).to.be.below(300);
    return body;
  }

  async function sell(fromMonth: string): Promise<void> {
    const happening = { kind: 'SOLD', newOwner: '李四', fromMonth };
    const buyers = { holder: '李四', accountNo: cardNo(99), bankName: '农业银行' };
    const { id } = await post('Lin', `/own-stations/${roof}/household-events`, { happening, card: buyers });
    const { shown } = await post('Wang', `/household-events/${id}/previews`, { reason: undefined });
    await post('Wang', `/household-events/${id}/approve`, { shown, acceptedWarnings: ACCOUNT_WARNINGS });
    await company.drain();
  }

  const listed = async () =>
    (await office.get(`/failed-transfers?partnerOrgId=${company.partnerOrgId}`)).items;
  const states = async () => (await listed()).map(({ cardState }) => cardState);
  const download = async (query = '', who?: 'Xu' | 'Chen') =>
    (await office.download(`/failed-transfers/card-form?partnerOrgId=${company.partnerOrgId}${query}`, who))
      .bytes;
  const exported = async () => readForm(await download());
  const check = (file: Buffer, query = '&answers=review') =>
    office.imports.check(`kind=payees${query}`, file);
  const outcomesOf = async ({ id }: { id: string }) =>
    (await office.imports.rowsOf(id)).map(({ outcome, code }) => (outcome === 'REFUSED' ? code : outcome));
  const preview = async (file: Buffer, query?: string) => outcomesOf(await check(file, query));
  const enter = async (file: Buffer) => outcomesOf(await office.imports.start((await check(file)).id));
  const approve = async (rowNo: number) =>
    post('Wang', `/bank-accounts/${(await listed())[rowNo]!.payeeId}/approve`, {
      acceptedWarnings: ACCOUNT_WARNINGS,
    });

  it('PYE-20 PYE-22 a row follows its new card, leaves with the next order, and returns if that fails', async () => {
    expect((await listed())[0]).to.include({
      platformStationId: roof,
      householdName: '张三',
      village: '东村',
      firstMonth: '2026-01',
      lastMonth: '2026-03',
      amount: '330.00',
      reason: '收款账户已销户',
    });
    await expectSameInPages(office.world.plane, '/failed-transfers?');
    expect(await states()).to.deep.equal(['NEEDED', 'UNCHANGED']);
    const file = fillForm(await exported(), card(1), { 收款账号: '暂无', 开户行: '-' });
    expect(await enter(file)).to.deep.equal(['CHANGED', 'UNCHANGED']);
    expect(await preview(file)).to.deep.equal(['UNCHANGED', 'UNCHANGED']);
    expect(await states()).to.deep.equal(['WAITING', 'UNCHANGED']);
    const held = withAllDetails((await office.get('/inbox')).lines).find(
      ({ code }) => code === 'ACCOUNTS_HELD',
    );
    expect(held!.subject!.en).to.equal('1 of them with a replacement awaiting approval');
    await approve(0);
    expect(await states()).to.deep.equal(['REPLACED', 'UNCHANGED']);

    const answer = await sendToBank();
    expect(await listed()).to.deep.equal([]);
    await answer('失败', '卡已挂失');
    const [again] = await listed();
    expect(again).to.include({ amount: '330.00', reason: '卡已挂失' });
    expect(again!.failedCard!.lastFour).to.equal(cardNo(1).slice(-4));
    await (await sendToBank())('成功');
    expect(await listed()).to.deep.equal([]);
  });

  it('PYE-21 only a clerk’s export has whole phone numbers; it is audited, and its empty columns are text', async () => {
    expect((await listed())[0]!.phone).to.equal('****0417');
    for (const [who, phone] of [
      [undefined, PHONE],
      ['Xu', '****0417'],
      ['Chen', '****0417'],
    ] as const) {
      expect(readForm(await download('', who))[0]).to.include({ '电话(不导入)': phone, 收款账号: '' });
      const entry = (await listAudit(office.world.store)).at(-1)!;
      expect(entry).to.include({ action: 'CARD_FORM_EXPORT', actor: who ?? 'Lin' });
    }
    const workbook = CFB.read(await download(), { type: 'buffer' });
    const xmlOf = (name: string) => Buffer.from(CFB.find(workbook, name).content).toString();
    const no = Object.keys((await exported())[0]!).indexOf('收款账号') + 1;
    const [, style] = xmlOf('sheet1.xml').match(`<col min="${no}"[^>]* style="(\\d)"`)!;
    expect(
      xmlOf('styles.xml')
        .split('<cellXfs')[1]!
        .match(/<xf.*?>/g)![Number(style)],
    ).to.include('numFmtId="49"');
    const { id } = await check(fillForm(await exported(), card(1)));
    expect(JSON.stringify([await office.imports.show(id), await office.imports.rowsOf(id)])).not.to.include(
      PHONE,
    );
  });

  it('PYE-22 the export is recognised and asks nothing; incomplete rows and the card on hold are refused', async () => {
    for (const query of ['', '&lang=en', '&format=csv', '&format=csv&lang=en']) {
      const file = await download(query);
      const { body } = await office.world.plane.ask('POST', '/import-recognitions', undefined, {
        body: new Uint8Array(file),
      });
      expect(body.kind, query).to.equal('payees');
      expect(await preview(file), query).to.deep.equal(['UNCHANGED', 'UNCHANGED']);
    }
    const form = await exported();
    for (const query of ['', '&answers=review']) {
      const checked = await check(fillForm(form, card(1), card(1)), query);
      expect([checked.questions, checked.warnings, await outcomesOf(checked)]).to.deep.equal([
        [],
        [],
        ['CHANGED', 'CHANGED'],
      ]);
    }
    const { holder, accountNo, bankName } = company.payees[1]!;
    for (const [cells, code] of [
      [{ 收款账号: cardNo(1) }, 'INVALID_FIELD'],
      [{ 收款户名: '张三' }, 'INVALID_FIELD'],
      [{ 收款账号: Number(cardNo(1)) }, 'INVALID_FIELD'],
      [{ 失败转账标识: '' }, 'INVALID_FIELD'],
      [{ ...card(1), 失败转账标识: form[1]!.失败转账标识! }, 'EXPORT_OUTDATED'],
      [{ 收款户名: holder, 收款账号: accountNo, 开户行: bankName }, 'CARD_ON_HOLD'],
      [{ 收款户名: holder, 收款账号: accountNo, 开户行: '邮储银行' }, 'CARD_ON_HOLD'],
    ] as const)
      expect(await preview(fillForm(form, cells, card(2)), ''), JSON.stringify(cells)).to.deep.equal([
        code,
        'CHANGED',
      ]);
  });

  it('PYE-22 an old export does not replace a newer card, also if that is entered after the preview', async () => {
    const file = fillForm(await exported(), card(1), card(2));
    const { id } = await check(file);
    await givePayees(office.world.store, [roof]);
    expect(await outcomesOf(await office.imports.start(id))).to.deep.equal(['EXPORT_OUTDATED', 'CHANGED']);
    expect(await preview(file)).to.deep.equal(['EXPORT_OUTDATED', 'UNCHANGED']);
    expect(await preview(fillForm(await exported(), card(1)))).to.deep.equal(['CHANGED', 'UNCHANGED']);
  });

  it('PYE-20 PYE-22 after a sale, the new card gets the seller’s rent, and the buyer keeps a card of their own', async () => {
    const older = await exported();
    await sell('2026-03');
    const rows = (await listed()).filter((row) => row.platformStationId === roof);
    expect(rows.map((row) => [row.householdName, row.amount, row.phone, row.isFormerOwner])).to.deep.equal([
      ['李四', '110.00', null, false],
      ['张三', '220.00', '****0417', true],
    ]);
    expect(await preview(fillForm(older, card(1)))).to.deep.equal(['CHANGED', 'UNCHANGED']);
    await enter(fillForm(await exported(), {}, card(1)));
    await approve(1);
    const order = await company.approveOrder();
    await order.makeList();
    expect(
      transfersOf((await order.download()).bytes).map((one) => [one.accountNo, one.amount]),
    ).to.include.deep.members([
      [cardNo(1), '220.00'],
      [cardNo(99), '110.00'],
    ]);
  });

  it('PYE-22 an export from before the owner’s death gives no card to the heir’s rent', async () => {
    const form = await exported();
    const happening = { kind: 'DIED', newOwner: '张小三' };
    const event = await post('Lin', `/own-stations/${roof}/household-events`, { happening });
    await post('Wang', `/household-events/${event.id}/approve`);
    const { id } = await check(fillForm(form, card(1)), '');
    const answered = await office.imports.checkAgain(id, { answers: { OTHER_HOUSEHOLD: 'take' } });
    expect(await outcomesOf(answered)).to.deep.equal(['EXPORT_OUTDATED', 'UNCHANGED']);
    const heirs = { ...card(1), 收款户名: '张小三' };
    expect(await preview(fillForm(await exported(), heirs))).to.deep.equal(['CHANGED', 'UNCHANGED']);
  });

  it('PYE-22 if the failed months turn out to be the buyer’s, no answer gives the seller’s card to the buyer', async () => {
    const form = await exported();
    await sell('2026-01');
    expect(await preview(fillForm(form))).to.deep.equal(['UNCHANGED', 'UNCHANGED']);
    const { id } = await check(fillForm(form, card(1)), '');
    const answered = await office.imports.checkAgain(id, { answers: { OTHER_HOUSEHOLD: 'take' } });
    expect(await outcomesOf(answered)).to.deep.equal(['EXPORT_OUTDATED', 'UNCHANGED']);
    expect((await office.imports.rowsOf(id))[0]!.message).to.include('the owner has changed');
  });
});
