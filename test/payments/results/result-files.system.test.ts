/**
 * A file of payment results, from its upload to its receipts: each row gets a receipt, and no result is recorded twice.
 *
 * Each test begins with a published order of four stations with one bill of 110.00 each for January 2026. A recorded
 * result requests the release of its lock, and `world.drain` runs it.
 *
 * The files are Chinese: 成功 is "paid", 失败 "failed", 退票 "returned by the bank" (a failure, if nothing was paid), and 未付 "not paid"
 * (unclear). 付款失败原因 is the column for the reason of a failure, such as 户名不符 (wrong
 * account name). Times in a file are Shanghai time, UTC+8.
 */

import { expect } from 'chai';
import { IS_KEPT } from '../../../src/domain/payments/results/result-refusals.ts';
import { findLastOperation } from '../../../src/store/audit/operation-audit.ts';
import { importsOn } from '../../support/api/imports.ts';
import { checkResultFile, endsOf, importResultFile, showResultFile } from '../../support/api/result-files.ts';
import {
  approvePublished,
  backdateOrder,
  locksOf,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  type PayableRoofs,
  type Payments,
  submitAll,
} from '../../support/worlds/payments.ts';

describe('payment: results from a file', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let submit: OpenSubmit;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { stations: 4 });
    submit = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    await approvePublished(world, submit);
    await backdateOrder(world.store, submit.orderId);
  });

  const check = (file: string, statements?: { allPaid: boolean }) =>
    checkResultFile(world, submit.orderId, file, statements);
  const upload = (file: string, statements?: Parameters<typeof importResultFile>[3]) =>
    importResultFile(world, submit.orderId, file, statements);
  const showOrder = async () => (await world.plane.ask('GET', `/payment-orders/${submit.orderId}`)).body;
  /** A row for January of the station with this index. `cells` begins with amount, result and time. */
  const line = (index: number, ...cells: string[]) =>
    [roofs.mappings[index]!.partnerStationNo, '2026-01', ...cells].join(',');
  /** Station number, bill month, amount, payment result, payment time. */
  const HEADINGS = '合作方电站编码,账期,金额,付款结果,付款时间';

  it('PAY-10 CON-4 each row gets a receipt; checking a file records nothing, and sending it again changes nothing', async () => {
    const file = [
      HEADINGS,
      line(0, '110.00', '成功', '2026-02-01'),
      line(1, '', '失败', ''),
      line(2, '999.00', '成功', ''),
      line(0, '110.00', '成功', ''),
      'NO-SUCH,2026-01,1.00,成功,',
      line(3, 'abc', '成功', ''),
    ].join('\n');
    const checked = await check(file);
    expect(checked).to.deep.include({
      amount: '110.00',
      failures: { rows: 1, amount: '110.00' },
      rows: { CREATED: 2, CHANGED: 0, UNCHANGED: 0, REFUSED: 4 },
    });
    expect((await showOrder()).paidAmount).to.equal('0.00');
    const { items } = (await world.plane.ask('GET', `/payment-orders/${submit.orderId}/bills`)).body;
    const { orderBillId, partnerStationNo, householdName } = items[0]!;
    expect(checked).to.include({ paymentOrderId: submit.orderId });
    expect(checked.receipts[0]!.amount).to.equal('110.00');
    expect(checked.receipts[0]!.values).to.include({
      orderBillId,
      partnerStationNo,
      billYearMonth: '2026-01',
      paidTime: '2026-01-31T16:00:00.000Z',
    });
    expect(checked.receipts[0]!.values.householdName ?? null).to.equal(householdName);
    // The row of the unknown station.
    expect(checked.receipts[4]!.values.orderBillId ?? null).to.equal(null);
    const recorded = await upload(file);
    const { receipts } = recorded;
    expect(endsOf(recorded).slice(0, 2)).to.deep.equal(['PAID', 'FAILED']);
    expect(receipts.map(({ rowNo, outcome }) => [rowNo, outcome])).to.deep.equal([
      [2, 'CREATED'],
      [3, 'CREATED'],
      [4, 'REFUSED'],
      [5, 'REFUSED'],
      [6, 'REFUSED'],
      [7, 'REFUSED'],
    ]);
    // Each message is compared up to its first colon or full stop, which may be a decimal point.
    expect(receipts.slice(2).map(({ message }) => message!.split(/[:.]/)[0])).to.deep.equal([
      'The amount 999',
      'This bill is in the file twice',
      'This payment order has no such bill',
      '“金额” must be an amount with at most two decimals, such as 1234',
    ]);
    expect((await showOrder()).paidAmount).to.equal('110.00');
    await world.drain(roofs.partnerOrgId);
    const again = await showResultFile(world, (await upload(file)).id, 'zh');
    expect(again.rows).to.include({ CREATED: 0, UNCHANGED: 2 });
    expect(again.receipts[4]!.message).to.equal('该付款单中没有这张账单。');
    expect((await showOrder()).paidAmount).to.equal('110.00');
    expect((await showOrder()).locks).to.deep.equal({ held: 2, released: 2 });
  });

  it('PAY-10 CON-4 a partial payment is recorded once, although two imports of the file run at the same time, and another one before the release', async () => {
    const file = [HEADINGS, line(0, '40.00', '成功', ''), line(1, '', '失败', '')].join('\n');
    const both = [await check(file), await check(file)];
    const started = await Promise.all(
      both.map(({ id }) => world.plane.ask('POST', `/imports/${id}/start`, {})),
    );
    await Promise.all([1, 2].map(importsOn(world.plane, world.engine).turn));
    const ends: string[][] = [];
    for (const answer of started) {
      const { id } = await importsOn(world.plane, world.engine).drain(answer);
      ends.push(endsOf(await showResultFile(world, id)));
    }
    expect(ends.flat()).to.have.members(['PAID', 'FAILED', 'UNCHANGED', 'UNCHANGED']);
    expect((await showOrder()).paidAmount).to.equal('40.00');
    expect(endsOf(await upload(file))).to.deep.equal(['UNCHANGED', 'UNCHANGED']);
    expect((await showOrder()).paidAmount).to.equal('40.00');
  });

  it('PAY-10 a row that contradicts the recorded result is refused, before and after the release', async () => {
    const rows = [line(0, '110.00', '成功', ''), line(1, '', '失败', '')];
    expect((await upload([HEADINGS, ...rows].join('\n'))).rows.REFUSED).to.equal(0);
    const others = [line(0, '', '失败', ''), line(1, '110.00', '成功', '')];
    for (const moment of ['before', 'after']) {
      const { rows: counts, receipts } = await upload([HEADINGS, ...others].join('\n'));
      expect(counts.REFUSED, moment).to.equal(2);
      const kept = moment === 'before' ? ` ${IS_KEPT.en}` : '';
      expect(receipts.map(({ message }) => message)).to.deep.equal([
        `The file says that the payment failed, but 110.00 is recorded as paid. If the whole payment came back, write “returned”.${kept}`,
        `The file says that the bill was paid, but its payment is recorded as failed or reversed. Ask the bank before you pay the bill again.${kept}`,
      ]);
      expect((await showOrder()).paidAmount, moment).to.equal('110.00');
      await world.drain(roofs.partnerOrgId);
    }
  });

  it('PAY-10 DEC-13 a failed payment keeps the bank’s reason', async () => {
    const file = [`${HEADINGS},付款失败原因,Colour`, line(0, '', '退票', '2026-02-01', '户名不符')].join(
      '\n',
    );
    const recorded = await upload(file);
    expect([endsOf(recorded), recorded.ignoredHeadings]).to.deep.equal([['RETURNED'], ['Colour']]);
    const { items } = (await world.plane.ask('GET', `/payment-orders/${submit.orderId}/bills`)).body;
    expect(items.map((bill: { failureReason: string | null }) => bill.failureReason)).to.have.members([
      '户名不符',
      null,
      null,
      null,
    ]);
  });

  it('PAY-10 a row pays the bill of its station and month, with its amount and time; a bill of another order is refused', async () => {
    const [foreign] = await locksOf(world.store, submit.orderId);
    const foreignNo = (await showOrder()).orderNo;
    roofs = await makePayableRoofs(world, { stations: 1, months: ['2026-01', '2026-02'] });
    submit = await submitAll(world, roofs);
    await world.turn('payment-submit', roofs.partnerOrgId);
    await approvePublished(world, submit);
    await backdateOrder(world.store, submit.orderId);
    const rows = [
      line(0, '40.00', 'PAID', '2026-02-03 09:30:00'),
      `,,1.00,paid,,${foreign!.orderBillId}`,
      line(0, '', 'paid').replace('2026-01', '2026-02'),
    ];
    const { receipts } = await upload([`${HEADINGS},orderBillId`, ...rows].join('\n'));
    expect(receipts.map(({ message }) => message)).to.deep.equal([
      null,
      `The row belongs to payment order ${foreignNo}, but this is payment order ${(await showOrder()).orderNo}. Upload it there, even if that order is void. ${IS_KEPT.en}`,
      'The amount is missing.',
    ]);
    const { items } = (await world.plane.ask('GET', `/payment-orders/${submit.orderId}/bills`)).body;
    expect(items[0]).to.include({
      billYearMonth: '2026-01',
      paidAmount: '40.00',
      paidTime: '2026-02-03T01:30:00.000Z',
    });
    expect(items[1]).to.include({ paidAmount: '0.00', paymentResult: null });
  });

  it('PAY-14 a success beside a flag that says it came back is not recorded', async () => {
    const rows = [line(0, '110.00', '成功', '', '是'), line(1, '110.00', '成功', '', '否')];
    const file = [`${HEADINGS},退票标志`, ...rows].join('\n');
    expect(endsOf(await check(file))).to.deep.equal(['RESULT_UNCLEAR*', 'PAID']);
  });

  it('PAY-14 a row without a clear result counts neither as paid nor as failed', async () => {
    const file = [
      `${HEADINGS},付款失败原因`,
      line(0, '110.00', '', '', '户名不符'),
      line(1, '110.00', '未付', '', ''),
    ].join('\n');
    const { rows, receipts } = await upload(file);
    expect(rows.REFUSED, JSON.stringify(receipts)).to.equal(2);
    expect(receipts[0]!.message).to.contain('Write “failed”');
    expect(await showOrder()).to.deep.include({ paidAmount: '0.00', locks: { held: 4, released: 0 } });
  });

  for (const [language, word] of [
    ['zh', '成功'],
    ['en', 'Paid'],
  ])
    it(`PAY-14 the exported bills of an order record nothing until results are filled in, in ${language}`, async () => {
      const path = `/payment-orders/${submit.orderId}/bills?format=csv&lang=${language}`;
      const { text } = await world.plane.ask('GET', path);
      for (const allPaid of [false, true])
        expect(endsOf(await upload(text, { allPaid }))).to.deep.equal(Array(4).fill('NO_RESULT'));
      expect((await showOrder()).paidAmount).to.equal('0.00');
      const filled = await upload(text.replaceAll(',110.00,,', `,110.00,${word},`));
      expect([endsOf(filled), filled.amount]).to.deep.equal([Array(4).fill('PAID'), '440.00']);
      expect((await showOrder()).paidAmount).to.equal('440.00');
    });

  it('PAY-14 a file without a result column counts as paid only if the caller states it', async () => {
    // A plain list; a remark; the paid amount and the lock, as in a download without a result column.
    for (const [heading, cell] of [
      ['', ''],
      [',备注', ',代发'],
      [',已付金额', ',0.00'],
      [',已付金额,锁定状态', ',0.00,已锁定'],
    ] as const) {
      const file = `合作方站号,账期,金额${heading}\n${line(0, '110.00')}${cell}`;
      expect(endsOf(await upload(file)), heading).to.deep.equal(['ALL_PAID_NOT_STATED']);
      expect(endsOf(await check(file, { allPaid: true })), heading).to.deep.equal(['PAID']);
    }
    expect((await showOrder()).paidAmount).to.equal('0.00');
  });

  it('PAY-14 IMP-8 a list whose title speaks of failures does not count as paid, even if the caller states it', async () => {
    const countPaid = async (title: string) =>
      (await check(`${title}\n合作方站号,账期,金额\n${line(0, '110.00')}`, { allPaid: true })).rows.CREATED;
    expect([await countPaid('代发失败明细'), await countPaid('代发明细')]).to.deep.equal([0, 1]);
  });

  it('PAY-16 a result that may be old is confirmed with a reason, which is audited', async () => {
    const file = [HEADINGS, line(0, '', '失败', '')].join('\n');
    await upload(file);
    await world.drain(roofs.partnerOrgId);
    submit = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    await approvePublished(world, submit);
    expect((await check(file)).refusal?.code).to.equal('FILE_OF_OTHER_ORDER');
    expect(endsOf(await upload(`${file}\n`))).to.deep.equal(['RESULT_MAY_BE_OLD*']);
    expect(endsOf(await upload(`${file}\n`, { resultsConfirmedBecause: 'asked' }))).to.deep.equal(['FAILED']);
    const audited = await findLastOperation(world.store, {
      action: 'PAYMENT_RESULTS',
      target: submit.orderId,
    });
    expect(audited?.reason).to.equal('asked');
  });

  it('PAY-10 the exported bills have columns for the results; existing results are filled in and are not changed by the upload', async () => {
    const { orderId, versionId } = submit;
    const [failed, paid] = (await world.plane.ask('GET', `/payment-orders/${orderId}/bills`)).body.items;
    const { status } = await world.plane.ask('POST', `/payment-orders/${orderId}/payment-results`, {
      paymentOrderVersionId: versionId,
      results: [
        { eventId: `export-${orderId}-1`, outcome: 'FAILED', orderBillId: failed!.orderBillId },
        {
          eventId: `export-${orderId}-2`,
          outcome: 'PAID',
          orderBillId: paid!.orderBillId,
          amount: '110.00',
          paidTime: '2026-02-01T08:00:00.000Z',
        },
      ],
    });
    expect(status).to.equal(200);
    const { text } = await world.plane.ask('GET', `/payment-orders/${orderId}/bills?format=csv&lang=zh`);
    expect(text.split('\r\n')[0]).to.contain(',金额,付款结果,付款时间,付款失败原因,');
    expect(text)
      .to.contain(',110.00,付款失败,,,0.00,')
      .and.to.contain(',110.00,已付款,2026-02-01 16:00:00,,110.00,');
    await world.drain(roofs.partnerOrgId);
    const english = await world.plane.ask('GET', `/payment-orders/${orderId}/bills?format=csv&lang=en`);
    expect(english.text).to.contain(',110.00,Payment failed,');
    const ofEarlierRelease = text.replace(',付款失败,', ',失败,').replace(',110.00,已付款,', ',110.00,成功,');
    // The other two rows have an empty result, so they record nothing.
    for (const file of [text, english.text, ofEarlierRelease])
      expect((await upload(file)).rows).to.include({ CREATED: 0, UNCHANGED: 2, REFUSED: 2 });
  });

  it('PAY-10 a file for an order without a published version is refused', async () => {
    const other = await makePayableRoofs(world, { stations: 1 });
    const { orderId } = await submitAll(world, other);
    const { status, body } = await world.plane.ask(
      'POST',
      `/imports?kind=results&order=${orderId}`,
      'amount\n1.00\n',
    );
    expect([status, body.code]).to.deep.equal([409, 'ORDER_NOT_PUBLISHED']);
  });
});
