/** A clerk's mistakes with files: what the preview says, and how they are taken back. */

import { expect } from 'chai';
import { importActor } from '../../actors/import.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { NewEvent } from '../../src/store/entities/event.ts';
import { FileImport } from '../../src/store/entities/import.ts';
import { PartnerBill } from '../../src/store/entities/income.ts';
import { PaymentStop } from '../../src/store/entities/payment-stop.ts';
import { alias, assign, insertInto, pick, sql } from '../../src/store/statement.ts';
import { listOverpaidAmounts } from '../support/api/overpaid.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { ask, openPayments, type Payments, submitAll, verify } from '../support/worlds/payments.ts';
import { AUGUST, BILLS, OCTOBER, openOffice, SEPTEMBER, STATIONS } from './office.ts';

describe('mistakes with imports', function () {
  this.timeout(120_000);
  let world: Payments;
  before(async () => {
    world = await openPayments();
  });
  afterEach(() => assertNoFindings(world.store));
  after(() => world.close());

  const get = async (path: string) => (await world.plane.ask('GET', path)).body;

  it('IMP-13 UND-1 UND-3 October’s amounts under September: the preview warns, and the undo brings back versions and verdicts', async () => {
    const office = await openOffice(world, { versioned: true });
    await office.bill(SEPTEMBER);
    await office.pay(SEPTEMBER);
    const before = await office.books();
    expect(JSON.stringify(before)).to.not.contain('undefined');
    const wrong = await office.check(
      'bills',
      `${BILLS},数据版本`,
      `#1,${SEPTEMBER},80,7`,
      `#2,${SEPTEMBER},130,7`,
      `#3,${AUGUST},5,7`,
    );
    expect(wrong.months).to.deep.equal([
      { name: AUGUST, rows: 1, amount: '5.00' },
      { name: SEPTEMBER, rows: 2, amount: '210.00' },
    ]);
    expect(wrong.consequences.map(({ name, rows, amount }) => [name, rows, amount])).to.deep.equal([
      ['PAID_BILLS_CHANGE', 2, null],
      ['OVERPAYMENTS_ARISE', 1, '20.00'],
      ['PAID_BILLS_GROW', 1, '30.00'],
      ['VERDICTS_END', 2, null],
    ]);
    await office.start(wrong);
    const harmed = await office.books();
    expect(await listOverpaidAmounts(get, office.partnerOrgId)).to.deep.equal(['20.00']);
    const preview = await office.preview(wrong);
    expect((await office.imports.rowsOf(preview.id))[1]!.changes).to.deep.equal({
      rent: ['80.00', '100.00'],
      dataVersion: ['7', '1'],
      partnerQueryStatus: ['NOT_VERIFIED', 'VERIFIED'],
    });
    expect(await office.books()).to.deep.equal(harmed);
    expect((await world.plane.ask('POST', `/imports/${preview.id}/start`, {})).body.code).to.equal(
      'REASON_REQUIRED',
    );
    await office.imports.start(preview.id, { reason: 'Wrong month' });
    // The comparison has not run yet.
    await assertNoFindings(world.store);
    await office.drain();
    expect(await office.books()).to.deep.equal(before);
    expect(await listOverpaidAmounts(get, office.partnerOrgId)).to.be.empty;
    expect(await office.imports.show(wrong.id)).to.include({ undo: 'NOTHING_LEFT', undoId: preview.id });
    expect((await office.run('bills', `${BILLS},数据版本`, `#1,${SEPTEMBER},101,2`)).rows.CHANGED).to.equal(
      1,
    );
  });

  for (const order of [
    [0, 1],
    [1, 0],
  ])
    it(`UND-3 the verdict returns only when both sides are back, in the order ${order}, and the month can be paid`, async () => {
      const office = await openOffice(world);
      await office.bill(SEPTEMBER);
      const before = await office.books();
      const wrong = [
        await office.run('own-bills', BILLS, `#1,${SEPTEMBER},80`),
        await office.run('bills', BILLS, `#1,${SEPTEMBER},80`),
      ];
      expect(wrong[0]!.consequences.map(({ name }) => name)).to.deep.equal(['VERDICTS_END']);
      await verify(world, (await office.billsOf(SEPTEMBER)).slice(0, 1));
      await office.undo(wrong[order[0]!]!);
      expect((await office.books()).bills[0]).to.contain('NOT_VERIFIED');
      await office.undo(wrong[order[1]!]!);
      expect(await office.books()).to.deep.equal(before);
      await office.pay(SEPTEMBER);
      expect((await office.list('/partner-bills')).map((one) => one.paidAmount)).to.deep.equal([
        '100.00',
        '100.00',
        '100.00',
      ]);
    });

  it('UND-3 an undo does not overrule a later rejection', async () => {
    const office = await openOffice(world);
    await office.bill(SEPTEMBER);
    const wrong = await office.run('bills', BILLS, `#1,${SEPTEMBER},80`);
    await verify(world, (await office.billsOf(SEPTEMBER)).slice(0, 1), 'UNQUALIFIED');
    await office.undo(wrong);
    expect((await office.books()).bills[0]).to.match(/100.00 .*NOT_VERIFIED/);
  });

  it('UND-2 rows that were paid, ordered or changed since stay and are listed, also if that happens after the preview', async () => {
    const office = await openOffice(world);
    const lines = [BILLS, ...[AUGUST, SEPTEMBER, OCTOBER].map((month) => `#1,${month},100`)];
    const both = [await office.run('own-bills', ...lines), await office.run('bills', ...lines)];
    const previews = [await office.preview(both[0]!), await office.preview(both[1]!)];
    for (const month of [AUGUST, SEPTEMBER]) await verify(world, await office.billsOf(month));
    await office.pay(AUGUST);
    const { orderId } = await submitAll(world, { ...office, months: [SEPTEMBER] });
    await world.drain(office.partnerOrgId);
    for (const kind of ['own-bills', 'bills']) await office.run(kind, BILLS, `#1,${OCTOBER},90`);
    const before = await office.books();
    for (const one of previews)
      expect(await office.codesOf(await office.start(one))).to.deep.equal([
        'PAID_SINCE',
        'IN_ORDER',
        'CHANGED_SINCE',
      ]);
    expect(await office.books()).to.deep.equal(before);
    await ask(world, `/payment-orders/${orderId}/void`, { reason: 'Wrong month' });
    await office.drain();
    for (const one of both)
      expect(await office.codesOf(await office.undo(one))).to.deep.equal([
        'PAID_SINCE',
        'WITHDRAWN',
        'CHANGED_SINCE',
      ]);
    expect((await get(`/payment-orders/${orderId}/bills`)).items).to.have.length(1);
  });

  it('IMP-13 a preview from before a payment imports nothing, and an undo names the overpayment that it brings back', async () => {
    const office = await openOffice(world);
    await office.bill(AUGUST);
    const old = await office.check('bills', BILLS, `#1,${AUGUST},60`);
    await office.pay(AUGUST);
    expect((await office.start(old)).refusal?.code).to.equal('CHANGED_MEANWHILE');
    await office.run('bills', BILLS, `#1,${AUGUST},60`);
    const { consequences } = await office.preview(await office.run('bills', BILLS, `#1,${AUGUST},100`));
    expect(consequences).to.deep.include({ name: 'OVERPAYMENTS_ARISE', rows: 1, amount: '40.00' });
  });

  it('UND-2 the right rows of a wrong file stay if the corrected file was imported first', async () => {
    const office = await openOffice(world);
    for (const [kind, headings] of [
      ['own-bills', BILLS],
      ['earlier-payments', '合作方站号,账期,已付金额'],
    ] as const) {
      const wrong = await office.run(kind, headings, `#1,${AUGUST},100`, `#2,${AUGUST},100`);
      await office.run(kind, headings, `#1,${AUGUST},100`, `#3,${AUGUST},100`);
      expect(await office.codesOf(await office.undo(wrong)), kind).to.deep.equal([
        'IN_LATER_IMPORT',
        'WITHDRAWN',
      ]);
    }
  });

  it('UND-4 a new station with a payment stop stays', async () => {
    const office = await openOffice(world);
    const [mapping] = await office.list('/station-mappings');
    await world.store.change(
      insertInto(PaymentStop, {
        platformStationId: mapping!.platformStationId!,
        reason: 'Dispute',
        stoppedBy: 'Lin',
      }),
    );
    expect(await office.codesOf(await office.undo(office.stations))).to.have.members([
      'PAYMENT_STOPPED',
      'WITHDRAWN',
      'WITHDRAWN',
    ]);
  });

  it('UND-5 AMT-4 AUD-1 our deduction holds a proposal after the partner’s was withdrawn, and the auditor sees it too', async () => {
    const office = await openOffice(world, { paymentBasis: 'PROPOSAL' });
    await office.run(
      'own-bills',
      `${BILLS},deductionAmount`,
      `#1,${AUGUST},100,100`,
      `#1,${SEPTEMBER},100,0`,
    );
    const deducting = await office.run('bills', `${BILLS},preRent,deductionAmount`, `#1,${AUGUST},100,0,100`);
    await office.run('bills', `${BILLS},preRent`, `#1,${SEPTEMBER},100,200`);
    for (const month of [AUGUST, SEPTEMBER]) await verify(world, await office.billsOf(month));
    expect((await office.undo(deducting)).consequences).to.deep.equal([
      { name: 'DEDUCTIONS_FALL', rows: 1, amount: '100.00' },
    ]);
    const [held] = (await get(`/partner-bills?partnerOrgId=${office.partnerOrgId}`)).items;
    expect(held!.proposalCheck).to.include({ result: 'HELD', excess: '100.00' });
    await ask(world, '/proposal-approvals', {
      bills: [{ partnerBillId: held!.id, excess: '100.00' }],
      reason: 'Agreed',
    });
    await office.drain();
    const { orderId } = await submitAll(world, { ...office, months: [SEPTEMBER] });
    await office.drain();
    expect(JSON.stringify(await get(`/payment-orders/${orderId}`))).to.contain('DIFFERS_FROM_BOOKS');
  });

  it('UND-4 earlier payments are reversed, and those that wait are dismissed', async () => {
    const office = await openOffice(world);
    await office.bill(SEPTEMBER);
    const before = await office.books();
    const wrong = await office.run(
      'earlier-payments',
      '合作方站号,账期,已付金额',
      `#1,${SEPTEMBER},100`,
      `#2,${SEPTEMBER},900`,
      `#3,${SEPTEMBER},50`,
      `#3,${SEPTEMBER},50`,
    );
    expect(wrong).to.deep.include({
      keptRows: 2,
      consequences: [{ name: 'OVERPAYMENTS_ARISE', rows: 1, amount: '800.00' }],
    });
    expect((await office.undo(wrong)).consequences.map(({ name }) => name)).to.deep.equal([
      'PAYMENTS_REVERSED',
    ]);
    expect(await office.books()).to.deep.equal(before);
    await office.pay(SEPTEMBER);
    expect((await office.list('/partner-bills')).map((one) => one.paymentStatus)).to.deep.equal([
      'PAID',
      'PAID',
      'PAID',
    ]);
  });

  it('IMP-13 UND-4 a sale, a move, a correction and a new number are taken back', async () => {
    const office = await openOffice(world);
    await office.bill(SEPTEMBER);
    const before = await office.books();
    const moved = await office.runAnswering(
      { OTHER_OWNER: 'spelling', OTHER_COMPANY: 'correct' },
      'stations',
      '电站编号,户主姓名,项目公司,变更起始账期',
      `W#1,买家,#二公司,${AUGUST}`,
      'W#2,错名,#二公司,',
    );
    expect(moved.consequences.map(({ name, rows }) => [name, rows])).to.deep.equal([
      ['COMPANIES_CHANGE', 2],
      ['OWNERS_CHANGE', 2],
    ]);
    const renumbered = await office.runAnswering(
      { OTHER_LAST_MONTH: 'take' },
      'mappings',
      '合作方站号,新站号,变更起始账期,失效月份',
      `#1,#N1,${OCTOBER},`,
      '#2,#N2,,',
      `#3,,,${OCTOBER}`,
    );
    expect(await office.codesOf(await office.preview(moved))).to.deep.equal([
      'CHANGED_SINCE',
      'CHANGED_SINCE',
    ]);
    expect(await office.codesOf(await office.undo(renumbered))).to.deep.equal([null, null, null]);
    expect(await office.codesOf(await office.undo(moved))).to.deep.equal([null, null]);
    expect(await office.books()).to.deep.equal(before);
  });

  it('UND-4 new stations go with their mappings and their company once their bills are withdrawn, and can be imported again', async () => {
    const office = await openOffice(world);
    const bills = [
      await office.run('own-bills', BILLS, `#1,${SEPTEMBER},100`),
      await office.run('bills', BILLS, `#1,${SEPTEMBER},100`),
    ];
    expect(await office.codesOf(await office.undo(office.stations))).to.deep.equal([
      'IN_USE',
      'WITHDRAWN',
      'WITHDRAWN',
    ]);
    for (const one of bills) await office.undo(one);
    expect(await office.codesOf(await office.undo(office.stations))).to.deep.equal(['WITHDRAWN']);
    for (const path of [
      '/own-stations',
      '/project-companies',
      '/station-mappings',
      '/differences',
      '/statements',
    ])
      expect(JSON.stringify(await get(`${path}?limit=200`)), path).to.not.contain(office.code);
    await assertNoFindings(world.store);
    expect((await office.run('stations', STATIONS, 'W#1,户主1,#公司,#1,2024-01')).rows.CREATED).to.equal(1);
    await office.bill(SEPTEMBER);
    expect((await office.list('/partner-bills')).map((one) => one.currentPayable)).to.deep.equal(['100.00']);
  });

  it('UND-3 UND-5 DIF-7 an undo leaves a raised bill, and gives a restored bill its former comparison', async () => {
    const office = await openOffice(world);
    const stored = alias(PartnerBill);
    const overwrite = (month: string, values: { raisedTo: string } | { comparesDeductions: number }) =>
      world.store.transaction('overwrite bills', (tx) =>
        tx.change(sql`UPDATE ${stored} SET ${assign(stored, values)}
          WHERE ${stored.partnerOrgId} = ${office.partnerOrgId} AND ${stored.billYearMonth} = ${month}`),
      );
    await office.start(await office.check('bills', BILLS, `#1,${AUGUST},100`));
    await overwrite(AUGUST, { comparesDeductions: 0 });
    const wrong = await office.check('bills', BILLS, `#1,${AUGUST},80`, `#1,${SEPTEMBER},80`);
    await office.start(wrong);
    await overwrite(SEPTEMBER, { raisedTo: '80.00' });
    await office.undo(wrong);
    const bills =
      await world.store.many(sql`SELECT ${pick(stored, 'rent', 'comparesDeductions')} FROM ${stored}
      WHERE ${stored.partnerOrgId} = ${office.partnerOrgId} ORDER BY ${stored.billYearMonth}`);
    expect(bills).to.deep.equal([
      { rent: '100.00', comparesDeductions: 0 },
      { rent: '80.00', comparesDeductions: 1 },
    ]);
  });

  it('UND-5 an unpaid bill is withdrawn on either side; the partner learns of it, and its next bill keeps the rejection', async () => {
    const office = await openOffice(world, { autoVerifyUpTo: '500.00' });
    const { partnerOrgId } = office;
    for (const month of [AUGUST, SEPTEMBER]) await office.bill(month);
    await office.pay(AUGUST);
    const [bill] = await office.billsOf(SEPTEMBER);
    await verify(world, [bill!], 'UNQUALIFIED');
    const withdraw = async (side: string, billYearMonth: string) => {
      const body = {
        side,
        partnerOrgId,
        platformStationId: bill!.platformStationId,
        billYearMonth,
        reason: 'Wrong month',
      };
      return (await world.plane.ask('POST', '/bill-withdrawals', body)).body.code;
    };
    for (const side of ['PARTNER', 'PLATFORM'])
      expect([
        await withdraw(side, AUGUST),
        await withdraw(side, SEPTEMBER),
        await withdraw(side, SEPTEMBER),
      ]).to.deep.equal(['BILL_PAID', undefined, 'NO_SUCH_BILL']);
    await office.drain();
    const { bills, ours, balances } = await office.books();
    expect([bills.length, ours.length, balances]).to.deep.equal([
      5,
      5,
      [`${office.code}公司 200.00 0.00 0.00 0.00 0.00`],
    ]);
    const event = alias(NewEvent);
    const { data } = await world.store.one(
      sql`SELECT ${pick(event, 'data')} FROM ${event} WHERE ${event.type} = 'bills.withdrawn' ORDER BY ${event.id} DESC LIMIT 1`,
    );
    expect(data).to.deep.equal({
      bills: 1,
      billIds: [bill!.partnerBillId],
      months: [{ partnerStationNo: `${office.code}1`, billYearMonth: SEPTEMBER }],
    });
    for (const kind of ['own-bills', 'bills']) await office.run(kind, BILLS, `#1,${SEPTEMBER},100`);
    const again = (await office.list('/partner-bills')).find(({ id }) => id === bill!.partnerBillId);
    expect(again).to.nested.include({ partnerQueryStatus: 'NOT_VERIFIED', 'rejectedBefore.by': 'CLERK' });
  });

  it('UND-6 a stopped import goes on, or is undone and then writes no further row', async () => {
    const office = await openOffice(world);
    const before = await office.books();
    const { id } = await office.check(
      'stations',
      STATIONS,
      ...Array.from({ length: 250 }, (_, no) => `W#N${no},户主,#公司,#N${no},2024-01`),
    );
    const steer = (how: string) => world.plane.ask('POST', `/imports/${id}/${how}`, {});
    await steer('start');
    expect((await steer('undo')).body.code).to.equal('CANNOT_BE_UNDONE');
    expect(await office.imports.drain(await steer('stop'))).to.include({
      state: 'STOPPED',
      pendingRows: 250,
    });
    await steer('resume');
    const actor = importActor('import');
    const stopping: typeof actor = {
      ...actor,
      work: async (...given) => {
        await steer('stop');
        return actor.work(...given);
      },
    };
    await takeTurn(
      world.engine,
      stopping,
      { stage: 'import', partnerOrgId: '0', slotNo: 1 },
      { contended: false },
    );
    expect(await office.imports.show(id)).to.include({ state: 'STOPPED', pendingRows: 150 });
    expect((await office.undo({ id })).rows.CHANGED).to.equal(100);
    expect((await steer('resume')).status).to.equal(409);
    expect(await office.imports.show(id)).to.deep.include({
      state: 'DONE',
      refusals: [{ code: 'STOPPED', rows: 150 }],
    });
    expect(await office.books()).to.deep.equal(before);
  });

  it('UND-1 an import of an earlier release says that it cannot be undone', async () => {
    const { stations } = await openOffice(world);
    const imports = alias(FileImport);
    await world.store.change(
      sql`UPDATE ${imports} SET ${imports.keepsChanges} = DEFAULT WHERE ${imports.id} = ${stations.id}`,
    );
    expect((await world.plane.ask('POST', `/imports/${stations.id}/undo`, {})).body.detail).to.contain(
      'an earlier release',
    );
  });

  it('IMP-14 a row whose number has lost its zeros is told the known number', async () => {
    const office = await openOffice(world);
    await office.run('stations', STATIONS, '0072,户主,#公司,0085,2024-01');
    for (const [kind, headings, no] of [
      ['earlier-payments', '我方站号,账期,已付金额', '72'],
      ['bills', BILLS, '85'],
    ] as const) {
      const { id } = await office.run(kind, headings, `${no},${AUGUST},1`);
      expect((await office.imports.rowsOf(id))[0]!.message).to.contain(`there is “00${no}”`);
    }
  });

  it('IMP-14 the same file warns when it comes as the other side’s bills', async () => {
    const office = await openOffice(world);
    const file = ['合作方站号,账期,租金', `#1,${AUGUST},1`];
    await office.run('own-bills', ...file);
    expect((await office.check('own-bills', ...file)).warnings).to.deep.equal([]);
    expect((await office.check('bills', ...file)).warnings.join()).to.contain('The same file was imported');
  });

  it('IMP-14 a file of another partner or another kind is named once, and no row advises a new mapping', async () => {
    const [office, other] = [await openOffice(world), await openOffice(world)];
    for (const [kind, heading, prefix] of [
      ['bills', '合作方站号', ''],
      ['own-bills', '合作方站号', ''],
      ['own-bills', '电站编号', 'W'],
    ]) {
      const { id, warnings } = await office.check(
        kind!,
        `${heading},账期,租金`,
        ...[1, 2].map((no) => `${prefix}${other.code}${no},${AUGUST},1`),
      );
      expect(warnings[0]).to.contain(`partner “${other.code}”`);
      for (const { message } of await office.imports.rowsOf(id)) expect(message).to.contain('whole file');
    }
    const warningOf = async (kind: string, ...lines: string[]) =>
      (await office.check(kind, ...lines)).warnings.join();
    expect(await warningOf('earlier-payments', '站号,户主姓名,账期,金额', `#1,户主1,${AUGUST},1`)).to.equal(
      '',
    );
    expect(await warningOf('stations', '电站编号,账期,租金', `#1,${AUGUST},1`)).to.contain('Our bills');
    expect(await warningOf('bills', '合作方站号,账期,已付金额', `#1,${AUGUST},1`)).to.contain(
      'Earlier payments',
    );
    expect(await warningOf('bills', BILLS, `W#1,${AUGUST},1`, `W#2,${AUGUST},1`)).to.contain('Our bills');
    expect(await warningOf('bills', BILLS, `#1,${AUGUST},1`, `#9,${AUGUST},1`)).to.equal('');
  });
});
