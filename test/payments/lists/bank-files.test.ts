/** Transfers, batches and templates, through the operators' API (TRF-1 to TRF-6). */

import { CFB, read } from '@e965/xlsx';
import { expect } from 'chai';
import { makePaymentList } from '../../../src/actions/payments/lists/make-payment-list.ts';
import { HOUSEHOLD_EVENT_WORDS } from '../../../src/domain/household-events/household-event.ts';
import { BANK_PRESETS } from '../../../src/domain/payments/lists/bank-presets.ts';
import { BankAccount } from '../../../src/store/entities/bank-account.ts';
import { PaymentBatch } from '../../../src/store/entities/payment-batch.ts';
import { PaymentList } from '../../../src/store/entities/payment-list.ts';
import { OwnerChange } from '../../../src/store/entities/station-history.ts';
import { getSealedNumber } from '../../../src/store/payees/versions.ts';
import { insertTemplate } from '../../../src/store/payments/lists/bank-templates.ts';
import { alias, insertInto, sql } from '../../../src/store/statement.ts';
import { despiteOf } from '../../support/api/confirming.ts';
import { ADMIN_TOKEN, listAudit } from '../../support/api/control-plane.ts';
import { givePayees, givePayingAccounts } from '../../support/rows/payees.ts';
import {
  type Company,
  codeOf,
  openTreasury,
  rowsOf,
  type Treasury,
  transfersOf,
} from './transfers-set-up.ts';

describe('payment: bank files', () => {
  let office: Treasury;
  let company: Company;
  before(async () => {
    office = await openTreasury();
  });
  after(() => office.world.close());
  beforeEach(async () => {
    company = await office.addCompany(3);
  });

  async function listOrder(template: object | null = {}) {
    if (template !== null) await company.saveTemplate(template);
    const order = await company.approveOrder();
    await order.makeList();
    return order;
  }
  const lastAudit = async () => (await listAudit(office.world.store)).at(-1)!;

  it('SEC-11 an encrypted number that was copied from another row gets into no file', async () => {
    const { store } = office.world;
    const order = await listOrder();
    const account = alias(BankAccount);
    const other = await getSealedNumber(store, company.payees[0]!.id);
    for (const { id } of [company.payees[1]!, company.paying]) {
      const put = (text: string) =>
        store.change(
          sql`UPDATE ${account} SET ${account.sealedNumber} = ${text} WHERE ${account.id} = ${id}`,
        );
      const own = await getSealedNumber(store, id);
      await put(other);
      expect((await order.download('batchNo=1&again=true')).code).to.equal('ACCOUNT_NUMBER_ALTERED');
      await put(own);
    }
    expect((await order.download('batchNo=1&again=true')).code).to.equal(200);
  });

  const expectedInPreview = async () =>
    (await office.get(`/partners/${company.partnerOrgId}/due-payment`)).companies.map((one) => one.expected);

  it('TRF-1 TRF-2 TRF-20 each owner gets one transfer, and batches fill up across the steps of the list', async () => {
    const { store } = office.world;
    const sold = { platformStationId: company.stations[0]!, fromMonth: '2026-03' };
    await store.change(insertInto(OwnerChange, sold));
    const [buyer] = await givePayees(store, [sold.platformStationId], {
      fromMonth: '2026-03',
      bankName: '中国建设银行',
    });
    await company.saveTemplate({ transfersMax: 3 });
    expect(await expectedInPreview()).to.deep.equal([{ transfers: 4, files: 2 }]);
    const order = await company.approveOrder();
    await makePaymentList(store, {
      paymentOrderId: order.id,
      ...order.version,
      language: 'zh',
      actor: 'Lin',
      billsPerStep: 2,
    });
    expect((await order.batches()).map((one) => [one.batchNo, one.transferCount, one.amount])).to.deep.equal([
      [1, 3, '660.00'],
      [2, 1, '330.00'],
    ]);
    const { bytes, name } = await order.download();
    expect(name).to.match(/^晴耕_\d+-RIPO-[\d-]+-第1批-3笔-660\.00元\.xls$/);
    expect(read(bytes).SheetNames[0]).to.include('第1批');
    const [first, second, third] = transfersOf(bytes).map(({ reference }) => reference);
    expect(
      rowsOf(bytes)
        .slice(1)
        .map((cells) => cells.join()),
    ).to.deep.equal([
      `1,${company.payees[0]!.accountNo},刘䶮𠮷,220.00,1,中国邮政储蓄银行,,${first} 1-2月租金,${first}`,
      `2,${buyer!.accountNo},杨桂英,110.00,0,中国建设银行,,${second} 3月租金,${second}`,
      `3,${company.payees[1]!.accountNo},刘䶮𠮷,330.00,1,中国邮政储蓄银行,,${third} 1-3月租金,${third}`,
    ]);
    expect(
      (await office.get(`${order.path}/bills`)).items.filter((bill) => bill.reference === third),
    ).to.have.length(3);
  });

  it('TRF-3 of two cashiers one is warned, both get the same bytes, and a viewer gets nothing', async () => {
    const order = await listOrder(null);
    expect((await order.download()).code).to.equal('NO_BANK_TEMPLATE');
    await company.saveTemplate();
    expect((await order.download('batchNo=1', 'Chen')).code).to.equal('ROLE_MISSING');
    expect((await order.download('batchNo=2')).code).to.equal('NO_SUCH_BATCH');
    const both = await Promise.all([order.download(), order.download('batchNo=1', 'Wang')]);
    expect(both.map(({ code }) => code)).to.have.members([200, 'MAY_BE_AT_BANK']);
    await company.saveTemplate({ format: 'csv' });
    await givePayees(office.world.store, company.stations);
    const despite = despiteOf((await order.download()).bytes, 'PAYEE_REPLACED:9');
    expect((await order.download(`batchNo=1&again=true&despite=${despite}`)).bytes).to.deep.equal(
      both.find(({ code }) => code === 200)!.bytes,
    );
    expect((await lastAudit()).after).to.include({ batchNo: 1, downloads: 2, amount: '990.00' });
  });

  it('TRF-3 a batch that an earlier release has written keeps the version of its file', async () => {
    const order = await listOrder({ format: 'xlsx' });
    const hasView = async () => {
      const zip = CFB.read((await order.download('batchNo=1&again=true')).bytes, { type: 'buffer' });
      return Buffer.from(CFB.find(zip, '/xl/workbook.xml').content).includes('<bookViews>');
    };
    expect(await hasView()).to.equal(true);
    const batch = alias(PaymentBatch, 'payment_batch');
    await office.world.store.change(
      sql`UPDATE ${batch} SET ${batch.fileVersion} = NULL WHERE ${batch.paymentOrderId} = ${order.id}`,
    );
    expect(await hasView()).to.equal(false);
  });

  it('TRF-3 the ZIP has the file of each batch, and counts as their download', async () => {
    const order = await listOrder({ transfersMax: 2, format: 'csv' });
    const zip = CFB.read((await order.download('')).bytes, { type: 'buffer' });
    const files = zip.FileIndex.filter(({ name }: { name: string }) => name.endsWith('.csv'));
    expect(files).to.have.length(2);
    expect((await order.download('batchNo=2')).code).to.equal('MAY_BE_AT_BANK');
    expect((await order.download('batchNo=2&again=true')).bytes).to.deep.equal(Buffer.from(files[1].content));
  });

  it('TRF-3 the first download warns if the batch was paid in another way', async () => {
    const order = await listOrder();
    const { reference } = (await office.get(`${order.path}/bills`)).items[0]!;
    await order.report({
      eventId: 'by-list',
      outcome: 'PAID',
      reference,
      amount: '330.00',
      paidTime: '2026-04-01T00:00:00Z',
    });
    expect((await order.download()).code).to.equal('MAY_BE_AT_BANK');
  });

  it('AUD-5 the download warns of a station whose payments were stopped after the list was made', async () => {
    const order = await listOrder();
    await office.world.plane.ask('PUT', `/own-stations/${company.stations[0]}/payment-stop`, {
      stopped: true,
      reason: 'Dispute',
    });
    expect((await order.download()).code).to.equal('PAYMENT_STOPPED');
    expect((await order.download('batchNo=1&again=true')).code).to.equal('PAYMENT_STOPPED');
    const despite = despiteOf((await order.download()).bytes, 'PAYMENT_STOPPED:3');
    expect((await order.download(`batchNo=1&despite=${despite}`)).code).to.equal(200);
  });

  it('OBS-4 the confirmation of a stop covers neither a new stop nor a death that is reported later', async () => {
    const order = await listOrder();
    const station = `/own-stations/${company.stations[0]}`;
    const stop = (stopped: boolean, reason: string) =>
      office.world.plane.ask('PUT', `${station}/payment-stop`, { stopped, reason });
    const despiteStop = async () =>
      JSON.parse((await order.download()).bytes.toString()).toConfirm.despite.split(',')[0];
    await stop(true, 'Dispute');
    const first = await despiteStop();
    await stop(false, 'Settled');
    await stop(true, 'Court order');
    const refused = await order.download(`batchNo=1&despite=${first}`);
    expect(refused.code).to.equal('PAYMENT_STOPPED');
    expect(refused.bytes.toString()).to.contain('Court order');

    const second = await despiteStop();
    const death = { happening: { kind: 'DIED', newOwner: '程小明' }, reason: 'Papers seen' };
    const reported = await office.post('Lin', `${station}/household-events`, death);
    expect(reported.status, reported.text).to.equal(201);
    expect((await order.download()).bytes.toString()).to.contain(HOUSEHOLD_EVENT_WORDS.DIED.zh);
    expect(await despiteStop())
      .to.match(/^PAYMENT_STOPPED:3:/)
      .and.not.to.equal(second);
  });

  it('OBS-4 the download warns of a card that was held, also after another has replaced it', async () => {
    const order = await listOrder();
    await office.post('Lin', `/bank-accounts/${company.payees[0]!.id}/hold`);
    expect((await order.download()).code).to.equal('BILLS_BLOCKED');
    await givePayees(office.world.store, [company.stations[0]!]);
    const { code, bytes } = await order.download();
    expect(code).to.equal('BILLS_BLOCKED');
    expect(bytes.toString()).to.include('收款账户已更换');
    const despite = despiteOf((await order.download()).bytes, 'PAYEE_REPLACED:3');
    expect((await order.download(`batchNo=1&despite=${despite}`)).code).to.equal(200);
  });

  it('TRF-4 a template cannot bring its own account or amount, and belongs to a paying account', async () => {
    const { columns } = BANK_PRESETS.CCB;
    const constant = (at: number, text: string) => [
      ...columns.with(at, { ...columns[at]!, content: 'CONSTANT', text }),
      { ...columns[at], heading: '其他' },
    ];
    for (const unfit of [
      { columns: constant(6, '6217 9900 0000 1234') },
      { columns: constant(3, '9999') },
      { columns: columns.slice(2) },
      { titleRows: [['1', '6217990000001234', '某人', '9999']] },
    ])
      expect(codeOf(await company.saveTemplate(unfit))).to.equal('TEMPLATE_UNFIT');
    expect(
      (
        await office.world.plane.ask(
          'PUT',
          `/bank-accounts/${company.payees[0]!.id}/template`,
          BANK_PRESETS.CCB,
        )
      ).status,
    ).to.equal(404);
    for (const preset of Object.values(BANK_PRESETS))
      expect(codeOf(await company.saveTemplate(preset))).to.equal(200);
    expect(await lastAudit()).to.include({ action: 'PAYING_ACCOUNT_TEMPLATE' });
  });

  it('TRF-10 a template above 5 MiB is refused with the limit, in both languages', async () => {
    for (const [language, limit] of [
      ['en', 'larger than 5 MiB'],
      ['zh', '上限 5 MiB'],
    ] as const) {
      const headers = { authorization: `Bearer ${ADMIN_TOKEN}`, 'accept-language': language };
      const file = 'x'.repeat(5 * 2 ** 20 + 1);
      const { status, body } = await office.world.plane.ask('POST', '/bank-template-checks', file, {
        headers,
      });
      expect([status, body.code]).to.deep.equal([413, 'BODY_TOO_LARGE']);
      expect(body.detail).to.contain(limit);
    }
  });

  it('TRF-10 a stored template with an example total or another unit still opens, and writes no new file', async () => {
    const { store } = office.world;
    const { columns } = BANK_PRESETS.CCB;
    const order = await listOrder({ transfersMax: 2 });
    const { bytes } = await order.download();
    for (const stored of [
      { ...BANK_PRESETS.CCB, titleRows: [['总金额', '100.00']] },
      { ...BANK_PRESETS.CCB, columns: columns.with(3, { ...columns[3]!, heading: '金额(分)' }) },
    ]) {
      await insertTemplate(store, company.paying.id, stored, 'Lin');
      expect((await office.get(`/bank-accounts/${company.paying.id}/template`)).layout).to.deep.equal(stored);
      expect(codeOf(await company.saveTemplate(stored))).to.equal('TEMPLATE_UNFIT');
      expect((await order.download('batchNo=2')).code).to.equal('TEMPLATE_UNFIT');
      expect(codeOf(await office.post('Lin', `${order.path}/batches/1/rewrite`))).to.equal('TEMPLATE_UNFIT');
      expect((await order.download('batchNo=1&again=true')).bytes).to.deep.equal(bytes);
    }
    await company.saveTemplate({ titleRows: [['总金额', '{{总金额}}']] });
    expect(rowsOf((await order.download('batchNo=2')).bytes)[0]).to.deep.equal(['总金额', '330.00']);
  });

  it('TRF-2 TRF-20 the own bank and others fill batches of their own, across the steps of the list', async () => {
    const { store } = office.world;
    await givePayees(store, [company.stations[1]!], { bankName: '中国建设银行西关支行' });
    await company.saveTemplate({ splitsByBank: true });
    expect(await expectedInPreview()).to.deep.equal([{ transfers: 3, files: 2 }]);
    const order = await company.approveOrder();
    await makePaymentList(store, {
      paymentOrderId: order.id,
      ...order.version,
      language: 'zh',
      actor: 'Lin',
      billsPerStep: 2,
    });
    expect(
      (await order.batches()).map((one) => [one.payeeBanks, one.transferCount, one.amount]),
    ).to.deep.equal([
      ['OTHER', 2, '660.00'],
      ['OWN', 1, '330.00'],
    ]);
    expect((await order.download('batchNo=2')).name).to.include('第2批-本行-1笔');
  });

  it('TRF-11 a batch that was made before the template separated the banks is not written', async () => {
    await givePayees(office.world.store, [company.stations[1]!], { bankName: '建行西关支行' });
    const order = await listOrder();
    await company.saveTemplate({ splitsByBank: true });
    expect((await order.download()).code).to.equal('TEMPLATE_UNFIT');
    expect((await order.batches())[0]!.downloads).to.equal(0);
  });

  it('TRF-3 TRF-11 customer number and place are approved with their accounts, and a batch keeps them', async () => {
    const { store, plane } = office.world;
    const added = (['CUSTOMER_NO', 'PAYEE_PROVINCE', 'PAYEE_CITY'] as const).map((content) => ({
      heading: content,
      content,
    }));
    const layout = { ...BANK_PRESETS.CCB, columns: [...BANK_PRESETS.CCB.columns, ...added] };
    expect(codeOf(await company.saveTemplate(layout))).to.equal('TEMPLATE_UNFIT');
    await company.saveTemplate();
    const { holder, accountNo, bankName } = company.paying;
    const enter = (more: object) =>
      office.post('Lin', `/project-companies/${company.id}/paying-accounts`, {
        holder,
        accountNo,
        bankName,
        ...more,
      });
    const { body: entered } = await enter({ customerNo: '2200001234' });
    expect(entered).to.include({ status: 'WAITING', customerNo: '2200001234', hasTemplate: true });
    expect(codeOf(await plane.ask('PUT', `/bank-accounts/${entered.id}/template`, layout))).to.equal(200);
    await office.post('Wang', `/bank-accounts/${entered.id}/approve`, { acceptedWarnings: entered.warnings });
    expect((await lastAudit()).after).to.include({ customerNo: '2200001234' });
    expect((await enter({})).status).to.equal(200);
    expect(codeOf(await enter({ customerNo: accountNo }))).to.equal('INVALID_FIELD');
    const card = { accountNo: company.payees[0]!.accountNo, province: '河南省', city: '安阳市' };
    await givePayees(store, [company.stations[0]!], card);

    const order = await listOrder(null);
    const { bytes } = await order.download();
    expect(rowsOf(bytes)[1]!.slice(-3)).to.deep.equal(['2200001234', '河南省', '安阳市']);
    await givePayees(store, [company.stations[0]!], { ...card, province: '山东省' });
    await givePayingAccounts(store, [company.id], { accountNo, customerNo: '2200005678' });
    const despite = despiteOf((await order.download()).bytes, 'PAYEE_REPLACED:3,PAYING_ACCOUNT_REPLACED:6');
    expect((await order.download(`batchNo=1&again=true&despite=${despite}`)).bytes).to.deep.equal(bytes);
    expect((await enter({ accountNo: '41050199000000003162' })).body.hasTemplate).to.equal(false);
  });

  it('PYE-4 TRF-11 a file gives a payee its place, and one without these columns leaves it', async () => {
    const { platformStationId, platformStationNo } = (
      await office.get(`/bank-accounts?platformStationId=${company.stations[0]}`)
    ).items[0]!;
    const row = `${platformStationNo},刘䶮𠮷,${company.payees[0]!.accountNo},中国邮政储蓄银行`;
    const upload = async (headings: string, cells: string) => {
      const { id } = await office.imports.check(
        'kind=payees',
        `我方站号,收款户名,收款账号,开户行${headings}\n${row}${cells}`,
      );
      await office.imports.start(id, { reason: 'The bank asks for it' });
      return (await office.imports.rowsOf(id))[0]!.outcome;
    };
    expect([await upload(',开户省份,开户城市', ',河南省,安阳市'), await upload('', '')]).to.deep.equal([
      'CHANGED',
      'UNCHANGED',
    ]);
    expect((await office.get(`/bank-accounts?platformStationId=${platformStationId}`)).items[0]).to.include({
      province: '河南省',
      city: '安阳市',
    });
  });

  it('TRF-5 a batch is written again with the same transfers, until it has a result', async () => {
    const order = await listOrder();
    const rewrite = async () => codeOf(await office.post('Lin', `${order.path}/batches/1/rewrite`));
    const before = transfersOf((await order.download()).bytes);
    await company.saveTemplate();
    expect(await rewrite()).to.equal('TEMPLATE_UNCHANGED');
    await company.saveTemplate({ format: 'csv' });
    expect(await rewrite()).to.equal(200);
    expect(await lastAudit()).to.include({ action: 'PAYMENT_BATCH_REWRITE' });
    expect((await order.download()).code).to.equal('MAY_BE_AT_BANK');
    const { name, bytes } = await order.download('batchNo=1&again=true');
    expect([name.slice(-3), transfersOf(bytes)]).to.deep.equal(['csv', before]);
    expect(name).to.include('重新生成');
    await office.upload([before[0]!]);
    await company.saveTemplate();
    expect(await rewrite()).to.equal('BATCH_ANSWERED');
  });

  it('TRF-6 two people free the unanswered bills of one batch, and its late payment waits', async () => {
    const order = await listOrder({ transfersMax: 2 });
    const [paid, late] = transfersOf((await order.download()).bytes);
    await office.upload([paid!]);
    const change = async (who: 'Lin' | 'Wang', verb: string) =>
      codeOf(await office.post(who, `${order.path}/batches/1/${verb}`));
    expect([
      await change('Wang', 'release'),
      await change('Lin', 'withdraw'),
      await change('Lin', 'release'),
    ]).to.deep.equal(['SENT_TO_BANK', 200, 'SECOND_PERSON_REQUIRED']);
    expect((await order.download('batchNo=1&again=true')).code).to.equal('BATCH_WITHDRAWN');
    expect((await office.download(`${order.path}/payment-list`)).code).to.equal('BATCH_WITHDRAWN');
    expect(await company.selectable()).to.have.length(0);
    expect([await change('Wang', 'release'), await change('Wang', 'release')]).to.deep.equal([200, 200]);
    expect(await company.selectable()).to.have.length(3);
    expect((await office.get(order.path)).sentToBank).to.equal(true);
    expect((await order.download('')).code).to.equal(200);
    await office.upload([late!]);
    expect(await company.selectable()).to.have.length(0);
    await office.expectSoundBooks();
    await office.post('Lin', `${order.path}/payment-list/withdrawals`, order.version);
    expect((await order.download('batchNo=2&again=true')).code).to.equal('LIST_WITHDRAWN');
  });

  it('LST-2 a new list names its company and its sheet, and an older one keeps its numbered sheet', async () => {
    const order = await listOrder();
    const download = () =>
      office.download(`${order.path}/payment-list?projectCompanyId=${company.id}&again=true`);
    expect((await download()).name).to.include(`晴耕_${company.id}`);
    expect(read((await download()).bytes).SheetNames[0]).to.match(/^RIPO-/);
    const list = alias(PaymentList);
    await office.world.store.change(sql`UPDATE ${list} SET ${list.fileVersion} = DEFAULT`);
    expect(read((await download()).bytes).SheetNames).to.deep.equal(['1']);
  });
});
