/** Result files in the second month: their batch, and the layouts that were taught before. */
import { expect } from 'chai';
import { BANK_PRESETS } from '../../../src/domain/payments/lists/bank-presets.ts';
import { givePayingAccounts } from '../../support/rows/payees.ts';
import { openTreasury, type Row, resultFile, type Treasury, transfersOf } from '../lists/transfers-set-up.ts';
import { daysAgo, sendToBank, unusualFile } from './two-months.ts';

describe('results: files of the second month', () => {
  let treasury: Treasury;
  before(async () => {
    treasury = await openTreasury();
  });
  after(() => treasury.world.close());

  const recognise = async (file: string) =>
    (await treasury.world.plane.ask('POST', '/import-recognitions', undefined, { body: file })).body;
  const check = (subject: string, file: string) => treasury.imports.check(`kind=results&${subject}`, file);
  const withResult = (row: Row | undefined, result: string): Row => ({ ...row!, result });

  async function twoMonths() {
    const company = await treasury.addCompany(3);
    const last = await sendToBank(treasury, company, '2026-01', 30);
    return { company, last, current: await sendToBank(treasury, company, '2026-02') };
  }

  async function book(order: { id: string }, rows: readonly Row[], statements?: object) {
    const { id } = await check(`order=${order.id}`, resultFile(rows));
    if (statements) await treasury.imports.checkAgain(id, statements);
    await treasury.imports.start(id);
    return (await treasury.imports.rowsOf(id)).map(({ code, outcome }) => code ?? outcome);
  }

  async function teach(id: string, heading: string, meaning: string) {
    const columns = [
      { heading, name: 'paymentResult' },
      { heading: '执行日期', name: 'paidTime' },
    ];
    const { questions } = await treasury.imports.checkAgain(id, { columns });
    return treasury.imports.checkAgain(id, { answers: { [questions[0]!.code]: meaning } });
  }

  /** A partner whose January is paid through one bank, and whose February through another. */
  async function twoBanks() {
    const company = await treasury.addCompany(1);
    const first = await sendToBank(treasury, company, '2026-01');
    const [paying] = await givePayingAccounts(treasury.world.store, [company.id], {
      bankName: '工行城西支行',
    });
    const saveTemplate = () =>
      treasury.world.plane.ask('PUT', `/bank-accounts/${paying!.id}/template`, BANK_PRESETS.CCB);
    const second = await sendToBank(treasury, { ...company, saveTemplate }, '2026-02');
    return { partner: `partner=${company.partnerOrgId}`, first, second };
  }

  it('IMP-50 each month’s file finds its own batch, and a doubtful file is offered the batches that fit', async () => {
    const { company, last, current } = await twoMonths();
    const rows = current.plain.with(2, withResult(current.plain[2], '失败：户名不符'));
    expect(await recognise(resultFile(rows))).to.include({ lacks: 'order' });
    await treasury.upload(last.plain, last);
    expect(await recognise(resultFile(rows))).to.include({ paymentOrderId: current.id, batchNo: 1 });
    expect(await recognise(resultFile(last.plain))).to.include({ paymentOrderId: last.id });
    const { paymentOrderId, batches } = await recognise(resultFile(rows.slice(2)));
    expect(paymentOrderId).to.equal(null);
    expect(batches.map((one) => [one.paymentOrderId, one.hasResults])).to.deep.equal([
      [current.id, false],
      [last.id, true],
    ]);
    expect(await book(current, rows)).to.deep.equal(['CREATED', 'CREATED', 'CREATED']);
    expect(await company.paid()).to.deep.equal([
      [110, 110, 0],
      [110, 110, 0],
      [110, 0, 0],
    ]);
  });

  it('IMP-51 a file with today’s date is not booked to this month if it was submitted last month', async () => {
    const { last, current } = await twoMonths();
    await treasury.upload(last.plain, last);
    const codesIfSubmitted = async (days: number) => {
      const file = resultFile(current.plain.map((row) => ({ ...row, purpose: daysAgo(days) })));
      const { id } = await check(`order=${current.id}`, file.replace('摘要', '提交日期'));
      return (await treasury.imports.rowsOf(id)).map(({ code }) => code);
    };
    expect(await codesIfSubmitted(30)).to.deep.equal(Array(3).fill('RESULT_MAY_BE_OLD'));
    expect(await codesIfSubmitted(0)).to.deep.equal([null, null, null]);
  });

  it('IMP-51 an old file with new dates is recognised by its serial numbers, unless they only count the rows', async () => {
    for (const [start, refusals] of [
      ['B7702091', [{ code: 'RESULT_MAY_BE_OLD', rows: 3 }]],
      ['00000000', []],
    ] as const) {
      const { last, current } = await twoMonths();
      const numbered = (rows: readonly Row[], text: string = start) =>
        resultFile(rows.map((row, at) => ({ ...row, serialNo: `${text}${at + 1}` })));
      await treasury.upload(numbered(last.plain), last);
      const subject = `order=${current.id}`;
      expect((await check(subject, numbered(current.plain))).refusals).to.deep.equal(refusals);
      expect((await check(subject, numbered(current.plain, 'B7713355'))).refusals).to.deep.equal([]);
      expect(
        await book(
          current,
          current.plain.map((row, at) => ({ ...row, serialNo: `${start}${at + 1}` })),
          {
            resultsConfirmedBecause: 'Asked the bank',
          },
        ),
      ).to.deep.equal(['CREATED', 'CREATED', 'CREATED']);
    }
  });

  it('IMP-50 a preview names the batches of its order that fit the file', async () => {
    const company = await treasury.addCompany(3);
    await company.saveTemplate({ transfersMax: 1 });
    const order = await company.approveOrder();
    await order.makeList();
    const rows: Row[] = [];
    for (const batchNo of [1, 2, 3])
      rows.push({ ...transfersOf((await order.download(`batchNo=${batchNo}`)).bytes)[0]!, purpose: '' });
    const checkRows = (...some: Row[]) => check(`order=${order.id}`, resultFile(some));
    const { id, fittingBatchNos } = await checkRows(rows[1]!);
    expect(fittingBatchNos).to.deep.equal([2]);
    expect((await treasury.imports.checkAgain(id, { batchNo: 1 })).fittingBatchNos).to.deep.equal([2]);
    expect((await checkRows(rows[0]!, rows[2]!)).fittingBatchNos).to.deep.equal([1, 3]);
    expect((await checkRows({ ...rows[0]!, amount: '1.00' })).fittingBatchNos).to.deep.equal([]);
    const threeDigits = { ...rows[0]!, accountNo: `****${rows[0]!.accountNo.slice(-3)}` };
    expect((await checkRows(threeDigits, rows[1]!)).fittingBatchNos).to.equal(null);
  });

  it('INB-7 Today shows only the part of an order that still awaits results', async () => {
    const company = await treasury.addCompany(3);
    const order = await sendToBank(treasury, company, '2026-01');
    await treasury.upload(order.plain.slice(0, 2), order);
    await company.drain();
    const { inbox } = (await treasury.world.plane.ask('GET', '/today')).body;
    expect(inbox.find(({ page }) => page === `/payment-orders/${order.id}`)?.amount).to.equal('110.00');
  });

  it('IMP-51 a title, or one row’s date or purpose, puts the whole file in doubt', async () => {
    const { last, current } = await twoMonths();
    await treasury.upload(last.plain, last);
    const withPurpose = (purpose: string) =>
      resultFile(current.plain.with(0, { ...current.plain[0]!, purpose }));
    const refusalsOf = async (file: string) => (await check(`order=${current.id}`, file)).refusals;
    for (const file of [
      `提交日期：${daysAgo(30)}\n${resultFile(current.plain)}`,
      withPurpose(daysAgo(30)),
      withPurpose('2026年1月租金'),
    ])
      expect(await refusalsOf(file), file).to.deep.equal([{ code: 'RESULT_MAY_BE_OLD', rows: 3 }]);
    expect(await refusalsOf(withPurpose('2026年2月租金'))).to.deep.equal([]);
  });

  it('IMP-51 last month’s file and its late failures are not booked to this month, even if a clerk chooses that batch', async () => {
    const { company, last, current } = await twoMonths();
    const [one, two, three] = current.plain as [Row, Row, Row];
    await treasury.upload(last.plain, last);
    expect(await book(current, last.plain.toReversed())).not.to.include('CREATED');
    const threeDigits = { ...two, accountNo: `****${two.accountNo.slice(-3)}` };
    const failures = [withResult(one, '失败'), withResult(threeDigits, '失败')];
    expect(await book(current, failures)).to.deep.equal(['RESULT_MAY_BE_OLD', 'RESULT_MAY_BE_OLD']);
    expect(await book(current, [three])).to.deep.equal(['CREATED']);
    expect(await book(current, [withResult(three, '退票')])).to.deep.equal(['RESULT_MAY_BE_OLD']);
    expect(await book(last, [withResult(three, '退票')])).to.deep.equal(['CREATED']);
    expect(await company.paid()).to.deep.equal([
      [110, 0, 0],
      [110, 0, 0],
      [0, 110, 0],
    ]);
    expect(await book(current, failures, { resultsConfirmedBecause: 'Asked the bank' })).to.deep.equal([
      'CREATED',
      'CREATED',
    ]);
    expect(await treasury.waiting()).to.deep.equal([]);
    await treasury.expectSoundBooks();
  });

  it('IMP-20 a file with unknown headings is recognised if every row has our reference', async () => {
    const { rows, plain } = await sendToBank(treasury, await treasury.addCompany(2), '2026-01');
    expect(await recognise(`${unusualFile(rows, '办理情况')}\n合计,,,220.00`)).to.include({
      kind: 'results',
      lacks: null,
    });
    for (const other of [plain[1]!, { ...rows[1]!, purpose: 'RT0000000000AA' }])
      expect(await recognise(unusualFile([rows[0]!, other], '办理情况'))).to.include({ kind: null });
  });

  it('IMP-52 columns and codes apply to all partners at the bank, and a code to no other bank', async () => {
    const { partner, first, second } = await twoBanks();
    const { company, last, current } = await twoMonths();
    const waiting = await check(`partner=${company.partnerOrgId}`, unusualFile(current.rows));
    expect(waiting.refusals).to.deep.equal([{ code: 'RESULT_NOT_READ', rows: 3 }]);
    await teach((await check(partner, unusualFile(first.rows))).id, '执行状态', 'paid');
    expect((await treasury.imports.checkAgain(waiting.id, {})).amount).to.equal('330.00');
    await treasury.upload(last.plain, last);
    expect(await recognise(unusualFile(current.plain))).to.include({ paymentOrderId: current.id });

    const ofOtherBank = await check(partner, unusualFile(second.rows));
    expect(ofOtherBank.questions.map(({ answer }) => answer)).to.deep.equal([null]);
    await teach(ofOtherBank.id, '执行状态', 'failed');
    expect((await check(partner, unusualFile(first.rows))).amount).to.equal('110.00');
    expect((await check(`order=${current.id}`, unusualFile(current.plain))).amount).to.equal('330.00');
  });

  it('IMP-52 choices that are stored only for a partner, because the bank was not known, apply at each of its banks', async () => {
    const { partner, first, second } = await twoBanks();
    const { id } = await check(partner, unusualFile(first.plain, '回盘状态'));
    expect(await teach(id, '回盘状态', 'paid')).to.include({ bankLayout: null });
    for (const { rows } of [first, second]) {
      const checked = await check(partner, unusualFile(rows, '回盘状态'));
      expect((await treasury.imports.start(checked.id)).amount).to.equal('110.00');
    }
  });

  it('IMP-53 a file that is already booked does not ask again whether to hold an account', async () => {
    const order = await sendToBank(treasury, await treasury.addCompany(2), '2026-01');
    const rows = order.rows.with(0, withResult(order.rows[0], '失败：已销户'));
    await book(order, rows, { answers: { HOLD_CARDS: 'hold' } });
    const again = await check(`order=${order.id}`, resultFile(rows));
    expect([again.rows.UNCHANGED, again.questions, again.failures]).to.deep.equal([2, [], null]);
    expect((await treasury.get(`/imports/${again.id}/rows?blamesAccount=true`)).items).to.deep.equal([]);
  });

  it('IMP-53 a preview lists the rows whose accounts would be held', async () => {
    const { id: orderId, rows } = await sendToBank(treasury, await treasury.addCompany(3), '2026-01');
    const results = ['成功', '失败：已销户', '失败：余额不足'];
    const { id } = await check(
      `order=${orderId}`,
      resultFile(rows.map((row, at) => withResult(row, results[at]!))),
    );
    const { items } = await treasury.get(`/imports/${id}/rows?blamesAccount=true`);
    expect(items.map(({ values }) => values.failureReason)).to.deep.equal(['已销户']);
    expect((await treasury.get(`/imports/${id}/rows?blamesAccount=false`)).items).to.have.length(2);
    const others = await treasury.get(`/imports/${id}/rows?failsOtherwise=true`);
    expect(others.items.map(({ values }) => values.failureReason)).to.deep.equal(['余额不足']);
  });
});
