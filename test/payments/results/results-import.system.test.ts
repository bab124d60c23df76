/**
 * The import of the bank's file (kind `results`): its check, and its writing after the data has changed.
 *
 * Each test begins with a published order of three stations with one bill of 110.00 each for January 2026. In the files,
 * 成功 is "paid" and 失败 "failed".
 */

import { createHash } from 'node:crypto';
import { expect } from 'chai';
import { withoutPreview } from '../../../src/actions/imports/asked-questions.ts';
import type { CheckedResult } from '../../../src/actions/payments/results/check-results.ts';
import { resultsImport } from '../../../src/actions/payments/results/results-import.ts';
import type { ImportStatements } from '../../../src/domain/imports/import.ts';
import { shanghaiTime } from '../../../src/domain/month.ts';
import { readTable } from '../../../src/files/read-table.ts';
import { findLastOperation } from '../../../src/store/audit/operation-audit.ts';
import { decideOrder } from '../../support/api/approval.ts';
import { importsOn } from '../../support/api/imports.ts';
import { Mappings, PropStations, Versions } from '../../support/database/tables.ts';
import { changeRow } from '../../support/rows/factory.ts';
import {
  approvePublished,
  asIfApproved,
  ask,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  type PayableRoofs,
  type Payments,
  submitAll,
} from '../../support/worlds/payments.ts';

interface Bill {
  readonly orderBillId: string;
  readonly partnerStationNo: string;
  readonly platformStationNo: string;
  readonly householdName: string | null;
}

/** A workbook in Excel's XML format. Each sheet is given as lines of CSV. */
function workbookOf(sheets: readonly string[][]): string {
  const cell = (text: string) => `<Cell><Data ss:Type="String">${text}</Data></Cell>`;
  const row = (line: string) => `<Row>${line.split(',').map(cell).join('')}</Row>`;
  const sheet = (lines: string[], at: number) =>
    `<Worksheet ss:Name="Sheet${at + 1}"><Table>${lines.map(row).join('')}</Table></Worksheet>`;
  const space = 'urn:schemas-microsoft-com:office:spreadsheet';
  return `<?xml version="1.0"?><Workbook xmlns="${space}" xmlns:ss="${space}">${sheets.map(sheet).join('')}</Workbook>`;
}

describe('payments: the import of payment results', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let submit: OpenSubmit;
  let bills: [Bill, Bill, Bill];
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  const publishOrder = async ({ isApproved = true } = {}) => {
    await world.drain(roofs.partnerOrgId);
    submit = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    if (isApproved) await approvePublished(world, submit);
    bills = (await world.plane.ask('GET', `/payment-orders/${submit.orderId}/bills`)).body
      .items as unknown as typeof bills;
  };
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { stations: 3 });
    await publishOrder();
  });

  const showOrder = async () => (await world.plane.ask('GET', `/payment-orders/${submit.orderId}`)).body;
  /** The code of a refusal, or else the outcome. */
  const codeOf = (end: { outcome: string; refusal?: { code: string } }) => end.refusal?.code ?? end.outcome;

  /** Checks a file. `write` records the rows that have passed, and returns their ends. */
  async function check(lines: readonly string[], statements: ImportStatements = {}) {
    const bytes = Buffer.from(lines.join('\n'));
    const context = {
      importId: '1',
      partnerOrgId: roofs.partnerOrgId,
      paymentOrderId: submit.orderId,
      importer: { name: 'bank' },
      fileDigest: createHash('sha256').update(bytes).digest('hex'),
      statements,
      reason: null,
    };
    await using table = await readTable({ bytes }, resultsImport.columns, {});
    const verdicts: CheckedResult['verdict'][] = [];
    for await (const group of resultsImport.check(world.store, withoutPreview(world.store, context), table))
      verdicts.push(...group.map(({ verdict }) => verdict));
    const requests = verdicts.flatMap((verdict) => ('request' in verdict ? verdict.request : []));
    return {
      verdicts,
      codes: verdicts.map(codeOf),
      messages: verdicts.map((verdict) => ('refusal' in verdict ? verdict.refusal.message.en : null)),
      write: async () =>
        (await world.store.transaction('test', (tx) => resultsImport.write(tx, context, requests))).map(
          codeOf,
        ),
    };
  }
  /** Station number, month, amount, payment result. */
  const HEADINGS = '合作方站号,账期,金额,付款结果';
  const line = (index: number, ...cells: string[]) =>
    [bills[index]!.partnerStationNo, '2026-01', ...cells].join(',');

  it('PAY-10 the preview shows the bill of each row, and both amounts of a payment in part; only payments have an amount', async () => {
    const { verdicts, write } = await check([
      HEADINGS,
      line(0, '110', '成功'),
      line(1, '40', '成功'),
      line(2, '110', '失败'),
    ]);
    expect(verdicts.map(({ amount }) => amount)).to.deep.equal(['110.00', '40.00', undefined]);
    expect(verdicts.map((one) => ('changes' in one ? one.changes : null))).to.deep.equal([
      null,
      { amount: ['110.00', '40.00'] },
      null,
    ]);
    const { orderBillId, householdName } = bills[2];
    expect(verdicts[2]!.found).to.include({ orderBillId, householdName });
    expect(await write()).to.deep.equal(['CREATED', 'CREATED', 'CREATED']);
    expect(await write()).to.deep.equal(['UNCHANGED', 'UNCHANGED', 'UNCHANGED']);
    expect((await showOrder()).paidAmount).to.equal('150.00');
    const { messages } = await check([HEADINGS, line(1, '110', '成功')]);
    expect(messages[0]).to.contain('110.00 was paid, but 40.00 is recorded');
  });

  it('PAY-14 without a result column, “all paid” must be stated, and no unread column may look like results', async () => {
    const plain = ['合作方站号,账期,金额', line(0, '110')];
    expect((await check(plain)).codes).to.deep.equal(['ALL_PAID_NOT_STATED']);
    expect((await check(plain, { allPaid: true })).codes).to.deep.equal(['CREATED']);
    // The remark of the last row comes after the few values that the preview shows.
    const remarks = Array.from({ length: 20 }, (_, at) => line(0, '110', `no. ${at}`));
    const late = await check(['合作方站号,账期,金额,备注', ...remarks, line(1, '110', '账号有误')], {
      allPaid: true,
    });
    expect(new Set(late.codes)).to.deep.equal(new Set(['RESULT_NOT_READ']));
    const coded = await check(['合作方站号,账期,金额,返回码', line(0, '110', 'E7')], { allPaid: true });
    expect(coded.messages[0]).to.contain('“返回码” may have payment results');
  });

  it('PAY-14 PAY-16 a person assigns the amount and states “all paid”; the file then belongs to its order', async () => {
    const imports = importsOn(world.plane, world.engine);
    const file = ['合作方站号,账期,Sum', line(0, '110'), line(1, '40')].join('\n');
    const upload = () => imports.check(`kind=results&order=${submit.orderId}`, file);
    const { id, refusals } = await upload();
    expect(refusals).to.deep.equal([{ code: 'AMOUNT_MISSING', rows: 2 }]);
    const assigned = await imports.checkAgain(id, { columns: [{ heading: 'Sum', name: 'amount' }] });
    expect(assigned.refusals).to.deep.equal([{ code: 'ALL_PAID_NOT_STATED', rows: 2 }]);
    expect((await imports.checkAgain(id, { allPaid: true })).amount).to.equal('150.00');
    expect((await showOrder()).paidAmount).to.equal('0.00');
    expect((await imports.start(id)).rows).to.include({ CREATED: 2, REFUSED: 0 });
    expect((await showOrder()).paidAmount).to.equal('150.00');

    await publishOrder();
    expect((await upload()).refusal?.code).to.equal('FILE_OF_OTHER_ORDER');
    const named = [`${HEADINGS},付款单号`, line(0, '', '失败', (await showOrder()).orderNo)].join('\n');
    expect((await imports.run(`kind=results&order=${submit.orderId}`, named)).rows.CREATED).to.equal(1);
    await publishOrder();
    const again = await imports.check(`kind=results&order=${submit.orderId}`, named);
    expect(again.refusal?.code).to.equal('FILE_OF_OTHER_ORDER');
  });

  it('PAY-14 a sheet without a result column is never taken for paid beside another sheet', async () => {
    const paid = ['合作方站号,账期,金额,付款结果', line(0, '110', '成功')];
    const plain = (index: number) => ['合作方站号,账期,金额', line(index, '110')];
    const codesOf = async (...sheets: string[][]) =>
      (await check([workbookOf(sheets)], { allPaid: true })).codes;
    expect(await codesOf(paid, plain(1))).to.deep.equal(['CREATED', 'NO_RESULT']);
    expect(await codesOf(plain(0), plain(1))).to.deep.equal(['NO_RESULT', 'NO_RESULT']);
  });

  it('PAY-14 a payment whose amount was not read is refused; a failure needs none', async () => {
    const { codes, messages } = await check([
      '合作方站号,账期,Sum,付款结果',
      line(0, '40', '成功'),
      line(1, '110', '失败'),
    ]);
    expect(codes).to.deep.equal(['AMOUNT_MISSING', 'CREATED']);
    expect(messages[0]).to.contain('No column was read as the amount');
  });

  it('PAY-15 a row may have our station number, unless it is ambiguous; numbers and months that disagree are refused', async () => {
    const [first, second, third] = bills;
    const codeOfRow = async (...cells: string[]) =>
      (await check(['付款单明细编号,合作方站号,平台站号,账期,金额,付款结果', `${cells.join(',')},110,成功`]))
        .codes[0];
    expect(await codeOfRow('', '', first.platformStationNo, '2026-01')).to.equal('CREATED');
    expect(await codeOfRow(first.orderBillId, second.partnerStationNo, '', '2026-01')).to.equal(
      'ROW_DISAGREES',
    );
    expect(await codeOfRow(first.orderBillId, '', second.platformStationNo, '')).to.equal('ROW_DISAGREES');
    expect(await codeOfRow(first.orderBillId, '', '', '2026-02')).to.equal('ROW_DISAGREES');
    expect(await codeOfRow('', first.partnerStationNo, second.platformStationNo, '2026-01')).to.equal(
      'ROW_DISAGREES',
    );
    expect(await codeOfRow('', first.partnerStationNo, '', '')).to.equal('BILL_NOT_NAMED');
    await changeRow(
      world.store,
      PropStations,
      { station_no: third.platformStationNo },
      { station_no: first.platformStationNo },
    );
    expect(await codeOfRow('', '', first.platformStationNo, '2026-01')).to.equal('STATION_AMBIGUOUS');
  });

  it('PAY-10 PAY-15 all faults of a row are named at once; a row of another order, or of tomorrow, is refused', async () => {
    const tomorrow = shanghaiTime(new Date(Date.now() + 86_400_000).toISOString());
    const { codes, messages } = await check([
      `${HEADINGS},付款时间,付款单号,附言`,
      line(0, '110', '成功', tomorrow, (await showOrder()).orderNo, ''),
      line(1, '110', '失败', '', 'RIPO-1', ''),
      line(1, '110', '失败', '', '', 'RIPO-1'),
      line(2, '999', '成功', tomorrow, '', ''),
      line(2, '110', '失败', '', '', ''),
    ]);
    expect(codes).to.deep.equal([
      'TIME_IN_FUTURE',
      'OTHER_ORDER',
      'OTHER_ORDER',
      'TIME_IN_FUTURE',
      'ROWS_CONTRADICT',
    ]);
    expect(messages[3]).to.match(/in the future.*999.00 cannot be paid.*in the file twice/);
  });

  it('PAY-16 a later order takes a result for a bill that had one only with a reference, a later time or a reason', async () => {
    const old = [HEADINGS, line(0, '110', '失败'), line(1, '40', '成功'), line(2, '110', '失败')];
    const unwritten = await check([...old, '']);
    await (await check(old)).write();
    await publishOrder();
    const refusal = await check(old, { resultsConfirmedBecause: 'asked' }).catch(({ code }) => code);
    expect(refusal).to.equal('FILE_OF_OTHER_ORDER');
    // The same rows, saved again. A file that recorded nothing belongs to no order.
    expect(await unwritten.write()).to.deep.equal(Array(3).fill('UNCHANGED'));
    expect((await check([...old, ''])).codes).to.deep.equal(Array(3).fill('RESULT_MAY_BE_OLD'));

    const published = new Date(Date.now() + 60_000);
    await changeRow(world.store, Versions, { id: submit.versionId }, { published_time: published });
    const later = (ms: number) => shanghaiTime(new Date(published.getTime() + ms).toISOString());
    const codeWith = async (heading: string, cell: string) =>
      (await check([`${HEADINGS},${heading}`, line(0, '110', '失败', cell)])).codes[0];
    expect(await codeWith('付款时间', later(-2_000))).to.equal('RESULT_MAY_BE_OLD');
    expect(await codeWith('付款时间', later(0).slice(0, 10))).to.equal('RESULT_MAY_BE_OLD');
    expect(await codeWith('付款时间', later(2_000))).to.equal('CREATED');
    expect(await codeWith('付款单明细编号', bills[0].orderBillId)).to.equal('CREATED');
    expect(await codeWith('附言', (await showOrder()).orderNo)).to.equal('CREATED');

    const confirmed = await check([...old, ''], { resultsConfirmedBecause: 'asked the bank' });
    expect(await confirmed.write()).to.deep.equal(Array(3).fill('CREATED'));
    const audited = await findLastOperation(world.store, {
      action: 'PAYMENT_RESULTS',
      target: submit.orderId,
    });
    expect(audited?.reason).to.equal('asked the bank');
  });

  it('PAY-16 of two orders that have checked the same file, only the first records it', async () => {
    const file = [HEADINGS, line(0, '110', '成功')];
    const first = await check(file);
    roofs = await makePayableRoofs(world, { stations: 1 });
    await changeRow(
      world.store,
      Mappings,
      { partner_org_id: roofs.partnerOrgId },
      { partner_station_no: bills[0].partnerStationNo },
    );
    await publishOrder();
    const second = await check(file);
    expect([await first.write(), await second.write()]).to.deep.equal([['CREATED'], ['FILE_OF_OTHER_ORDER']]);
    expect((await showOrder()).paidAmount).to.equal('0.00');
  });

  it('PAY-10 DEC-26 results and exclusions that come after the check are noticed when the rows are recorded', async () => {
    roofs = await makePayableRoofs(world, { stations: 3 });
    await publishOrder({ isApproved: false });
    const file = [HEADINGS, ...[0, 1, 2].map((index) => line(index, '110', '成功'))];
    // Release 0.7.0 checked the admin token's files before the approval.
    const { write } = await asIfApproved(world, submit, () => check(file));
    const path = `/payment-orders/${submit.orderId}`;
    const paymentOrderVersionId = submit.versionId;
    await decideOrder(world, path, {
      eventId: `audit-${submit.orderId}`,
      paymentOrderVersionId,
      result: 'APPROVED',
      unqualifiedBills: [{ orderBillId: bills[0].orderBillId, reason: 'not agreed' }],
    });
    const failure = {
      eventId: `failed-${submit.orderId}`,
      outcome: 'FAILED',
      orderBillId: bills[1].orderBillId,
    };
    await ask(world, `${path}/payment-results`, { paymentOrderVersionId, results: [failure] });
    expect(await write()).to.deep.equal(['BILL_NOT_LOCKED', 'DIFFERS_FROM_RECORDED', 'CREATED']);
    expect((await showOrder()).paidAmount).to.equal('110.00');
  });

  it('PAY-10 PAY-12 a file needs the order’s approval; an order that was voided after the check records nothing', async () => {
    roofs = await makePayableRoofs(world, { stations: 3 });
    await publishOrder({ isApproved: false });
    const subject = {
      partnerOrgId: roofs.partnerOrgId,
      paymentOrderId: submit.orderId,
      importer: { name: 'Lin' },
    };
    expect(await resultsImport.admit!(world.store, subject).catch(({ code }) => code)).to.equal(
      'AUDIT_NOT_APPROVED',
    );
    await approvePublished(world, submit);
    const { write } = await check([HEADINGS, line(0, '110', '成功')]);
    await ask(world, `/payment-orders/${submit.orderId}/void`);
    expect(await write()).to.deep.equal(['ORDER_NOT_OPEN']);
  });
});
