/**
 * Payments that were made before Rooftally (PAY-13).
 *
 * `makePayableRoofs` gives a verified bill for January 2026 with 110.00 to pay. No worker runs by itself:
 * `world.drain` does the due work. Rows are given to the kind of import as the table reader yields them.
 */

import { expect } from 'chai';
import { withoutPreview } from '../../../src/actions/imports/asked-questions.ts';
import type { RowVerdict } from '../../../src/actions/imports/import-kind.ts';
import { rules } from '../../../src/actions/inspection/all.ts';
import { runRules } from '../../../src/actions/inspection/run-rules.ts';
import { recordEarlierPayments } from '../../../src/actions/payments/results/earlier-payments.ts';
import { earlierPaymentsKind as kind } from '../../../src/actions/payments/results/earlier-payments-import.ts';
import { changeMappings } from '../../../src/actions/stations/change-mappings.ts';
import type { NewEarlierPayment } from '../../../src/domain/payments/results/earlier-payment.ts';
import type { Table, TableRow } from '../../../src/files/table.ts';
import { insertEarlierPayments } from '../../../src/store/payments/results/earlier-payments.ts';
import { pick, sql } from '../../../src/store/statement.ts';
import { confirmingBills } from '../../support/api/confirming.ts';
import { listAudit } from '../../support/api/control-plane.ts';
import { assertNoFindings } from '../../support/checks/verify.ts';
import { DoublePaymentApprovals, Mappings, OrderBills } from '../../support/database/tables.ts';
import { whileTurnWaits } from '../../support/faults/while-waiting.ts';
import { changeRow, makeMapping, makePropStation } from '../../support/rows/factory.ts';
import {
  ask,
  FEBRUARY,
  JANUARY,
  listPushedBills,
  makePayableRoofs,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  payAll,
  payPublished,
  submitAll,
} from '../../support/worlds/payments.ts';
import { acceptPush, bill } from '../../support/worlds/stages.ts';

type Name = keyof typeof kind.columns;
type Cells = Partial<TableRow<Name>['cells']>;

const EMPTY = Object.fromEntries(Object.keys(kind.columns).map((name) => [name, null])) as Required<Cells>;
const ORIGIN = { importId: '1', actor: 'Lin' };

describe('earlier payments', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { stations: 1 });
  });

  const contextOf = (partnerOrgId: string | null) => ({
    partnerOrgId,
    paymentOrderId: null,
    importer: { name: 'Lin' },
    importId: '1',
    fileDigest: '0'.repeat(64),
    statements: {},
    reason: null,
  });
  async function check(partnerOrgId: string | null, all: readonly Cells[]) {
    const table: Table<Name> = {
      layout: { format: 'csv', encoding: 'utf-8', columns: [], missing: [], notes: [] },
      rowCount: all.length,
      async *rows() {
        for (const [at, cells] of all.entries())
          yield [{ sheet: null, rowNo: at + 2, cells: { ...EMPTY, ...cells }, written: [], faults: [] }];
      },
      [Symbol.asyncDispose]: async () => {},
    };
    const verdicts: RowVerdict<NewEarlierPayment>[] = [];
    const context = withoutPreview(world.store, contextOf(partnerOrgId));
    for await (const rows of kind.check(world.store, context, table as never))
      verdicts.push(...rows.map(({ verdict }) => verdict));
    return verdicts;
  }
  const write = (requests: readonly NewEarlierPayment[]) =>
    world.store.transaction('test', (tx) => kind.write(tx, contextOf(null), requests));
  const codeOf = (end: { outcome: string; refusal?: { code: string } }) => end.refusal?.code ?? end.outcome;
  /** Checks and writes the rows. @returns the outcome of each, or the code of its refusal */
  async function importRows(partnerOrgId: string | null, all: readonly Cells[]): Promise<string[]> {
    const verdicts = await check(partnerOrgId, all);
    const ends = [...(await write(verdicts.flatMap((one) => ('request' in one ? one.request : []))))];
    return verdicts.map((one) => codeOf('request' in one ? ends.shift()! : one));
  }
  const rowOf = (amount: string, billYearMonth = JANUARY, of = roofs) => ({
    partnerStationNo: of.mappings[0]!.partnerStationNo,
    billYearMonth,
    amount,
  });
  const paymentOf = (amount: string, billYearMonth = JANUARY, of = roofs): NewEarlierPayment => ({
    ...rowOf(amount, billYearMonth, of),
    partnerOrgId: of.partnerOrgId,
    platformStationId: of.mappings[0]!.platformStationId!,
    paidTime: null,
    remark: null,
  });
  async function record(amount: string, month = JANUARY, of = roofs): Promise<string> {
    const [outcome] = await importRows(of.partnerOrgId, [rowOf(amount, month, of)]);
    await world.drain(of.partnerOrgId);
    return outcome!;
  }
  const get = async <Path extends string>(path: Path) => (await world.plane.ask('GET', path)).body;
  const listed = async (query = '') =>
    (await get(`/earlier-payments?partnerOrgId=${roofs.partnerOrgId}${query}`)).items;
  async function figures(month = JANUARY, list = 'partner-bills', of = roofs): Promise<string[]> {
    const [one] = (await get(`/${list}?partnerOrgId=${of.partnerOrgId}&billYearMonth=${month}`)).items;
    return [one.paymentStatus, one.paidAmount, one.currentPayable];
  }
  async function reverseNewest(reason = 'Wrong amount') {
    const { id } = (await listed())[0]!;
    const answer = await world.plane.ask('POST', `/earlier-payments/${id}/reverse`, { reason });
    await world.drain(roofs.partnerOrgId);
    return answer;
  }
  async function countSelectable(of = roofs): Promise<number> {
    const session = await openSession(world, of);
    await ask(world, `/payment-sessions/${session.id}/bills`);
    return (await get(`/payment-sessions/${session.id}`)).selection.chosen;
  }
  async function amountsInOrders(): Promise<string[]> {
    const rows = await world.store.many(
      sql`SELECT ${pick(OrderBills, 'amount')} FROM ${OrderBills}
           WHERE ${OrderBills.partnerOrgId} = ${roofs.partnerOrgId} ORDER BY ${OrderBills.id}`,
    );
    return rows.map(({ amount }) => amount);
  }
  async function pushFebruary(of = roofs): Promise<void> {
    const bills = [bill(FEBRUARY, { rent: '120.00', deduction_amount: '0.00' })];
    await acceptPush(world.store, of.partnerOrgId, [{ mapping: of.mappings[0]!, bills }]);
    await world.stages.turnsUpTo('bill-snapshot', of.partnerOrgId);
  }
  const otherPartner = () =>
    makePayableRoofs(world, { platformStationIds: [roofs.bills[0]!.platformStationId] });
  /** The details of the rule's findings about the partner or the station of this test. */
  async function found(code: string) {
    const [result] = await runRules(
      world.store,
      rules.filter((rule) => rule.code === code),
    );
    expect(result!.error).to.equal(null);
    return result!.findings
      .map(({ detail }) => detail as Record<string, unknown>)
      .filter(
        (detail) =>
          detail.partnerOrgId === roofs.partnerOrgId ||
          detail.platformStationId === roofs.bills[0]!.platformStationId,
      );
  }
  /** These three are caused on purpose, by tests that share the database. */
  const expectCleanInspection = async () => {
    const planted = ['OVERPAID', 'MONTH_PAID_TWICE', 'EARLIER_PAYMENT_IGNORED'];
    await assertNoFindings(world.store, ['MAPPINGS_OVERLAP', ...planted]);
    for (const code of planted) expect(await found(code), code).to.deep.equal([]);
  };

  it('PAY-13 a month that was paid in full is paid on both sides and on Today, and cannot be selected', async () => {
    const paidToday = async () =>
      Number(
        (await get(`/today?month=${JANUARY}`)).months.find(({ month }) => month === JANUARY)?.paid.amount ??
          0,
      );
    const before = await paidToday();
    expect(await record('110.00')).to.equal('CREATED');
    for (const list of ['partner-bills', 'platform-bills'])
      expect(await figures(JANUARY, list), list).to.deep.equal(['PAID', '110.00', '0.00']);
    expect(await paidToday()).to.equal(before + 110);
    expect(await countSelectable()).to.equal(0);
    await expectCleanInspection();
  });

  it('PAY-13 an order pays only the remainder, and the same row changes nothing before, during and after it', async () => {
    expect([await record('40.00'), await record('40.00')]).to.deep.equal(['CREATED', 'UNCHANGED']);
    expect(await figures()).to.deep.equal(['PARTIALLY_PAID', '40.00', '70.00']);
    const submit = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    expect(await amountsInOrders()).to.deep.equal(['70.00']);
    expect(await record('40.00')).to.equal('UNCHANGED');
    await expectCleanInspection();
    await payPublished(world, submit, '70.00');
    expect(await record('40.00')).to.equal('UNCHANGED');
    expect(await figures()).to.deep.equal(['PAID', '110.00', '0.00']);
    expect(await listed()).to.have.length(1);
    await expectCleanInspection();
  });

  it('PAY-13 it may precede its bill: the household’s month shows it, and the bill arrives as paid', async () => {
    const paidTime = '2026-03-05T02:00:00.000Z';
    await importRows(roofs.partnerOrgId, [{ ...rowOf('120.00', FEBRUARY), paidTime, remark: '现金' }]);
    const [payment] = await listed();
    expect(payment).to.include({ paidTime, remark: '现金', status: 'VALID', recordedBy: 'Lin' });
    const [february] = (await get(`/stations/${payment!.stationId}/months?to=${FEBRUARY}`)).months;
    expect(february).to.deep.include({
      partnerBill: null,
      earlierPayments: [payment],
      outcome: { code: 'PAID', actor: 'NOBODY', parameters: { amount: '120.00', at: paidTime } },
    });
    await pushFebruary();
    expect(await figures(FEBRUARY)).to.deep.equal(['PAID', '120.00', '0.00']);
    const bills = await listPushedBills(world.store, roofs.partnerOrgId);
    await confirmingBills(
      {
        verifications: [
          {
            partnerBillId: bills[1]!.partnerBillId,
            acceptNo: bills[1]!.acceptNo,
            partnerQueryStatus: 'VERIFIED',
            reason: 'We have no bill',
          },
        ],
      },
      (sent) => ask(world, '/verifications', sent),
    );
    await world.drain(roofs.partnerOrgId);
    expect(await figures(FEBRUARY)).to.deep.equal(['PAID', '120.00', '0.00']);
    await expectCleanInspection();
  });

  it('PAY-13 it counts on our own bill while the partner has none', async () => {
    await ask(world, '/platform-bills', {
      partnerOrgId: roofs.partnerOrgId,
      bills: [
        {
          platformStationId: roofs.bills[0]!.platformStationId,
          billYearMonth: FEBRUARY,
          rent: '120.00',
        },
      ],
    });
    await world.turn('income-diff', roofs.partnerOrgId);
    await record('50.00', FEBRUARY);
    expect(await figures(FEBRUARY, 'platform-bills')).to.deep.equal(['NOT_VERIFIED', '50.00', '0.00']);
    await expectCleanInspection();
  });

  it('PAY-13 DEC-20 it counts for a partner whose payment flow is disabled', async () => {
    const disabled = await makePayableRoofs(world, {
      stations: 1,
      partner: { payment_flow: 'DISABLED' },
      verified: false,
    });
    await record('30.00', FEBRUARY, disabled);
    await pushFebruary(disabled);
    expect(await figures(FEBRUARY, 'partner-bills', disabled)).to.deep.equal([
      'NOT_APPLICABLE',
      '30.00',
      '0.00',
    ]);
  });

  it('PAY-13 another amount for the same month is refused, and both amounts are named', async () => {
    await record('40.00');
    const [verdict] = await check(roofs.partnerOrgId, [rowOf('45.00')]);
    expect(codeOf(verdict!)).to.equal('ALREADY_PAID');
    expect(verdict)
      .to.have.nested.property('refusal.message.en')
      .that.matches(/40\.00.*45\.00/);
    expect(verdict)
      .to.have.nested.property('refusal.message.zh')
      .that.matches(/40\.00.*45\.00/);
  });

  it('PAY-13 a month that an order holds or has paid in part is refused, also if that began after the check', async () => {
    const other = await otherPartner();
    expect((await check(roofs.partnerOrgId, [rowOf('40.00')])).map(codeOf)).to.deep.equal(['CREATED']);
    const submit = await submitAll(world, roofs);
    await world.step('payment-submit', roofs.partnerOrgId);
    expect((await write([paymentOf('40.00')])).map(codeOf)).to.deep.equal(['PAYMENT_LOCKED']);
    expect(await record('40.00', JANUARY, other)).to.equal('PAYMENT_LOCKED');
    await world.drain(roofs.partnerOrgId);
    await payPublished(world, submit, '30.00');
    await world.drain(roofs.partnerOrgId);
    expect(await record('40.00')).to.equal('ALREADY_PAID');
    expect(await record('40.00', JANUARY, other)).to.equal('MONTH_PAID_TO_OTHER_PARTNER');
    expect(await listed()).to.deep.equal([]);
  });

  it('PAY-13 ENG-16 a submit that waits for the station’s guard does not reserve what is recorded meanwhile', async () => {
    roofs = await makePayableRoofs(world, { stations: 2 });
    await submitAll(world, roofs);
    await whileTurnWaits(
      world.stages,
      roofs.mappings[0]!.platformStationId!,
      () => world.turn('payment-submit', roofs.partnerOrgId),
      (tx) => recordEarlierPayments(tx, [paymentOf('110.00')], ORIGIN),
    );
    await world.drain(roofs.partnerOrgId);
    expect(await amountsInOrders()).to.deep.equal(['110.00']);
    await expectCleanInspection();
  });

  it('PAY-13 a selection that was open before is submitted with the remainder', async () => {
    await submitAll(world, roofs);
    await importRows(roofs.partnerOrgId, [rowOf('40.00')]);
    await world.turn('account-shard', roofs.partnerOrgId);
    await world.drain(roofs.partnerOrgId);
    expect(await amountsInOrders()).to.deep.equal(['70.00']);
  });

  it('PAY-13 of two simultaneous imports for one month of a station, one is recorded', async () => {
    const other = await otherPartner();
    const ends = await Promise.all([
      write([paymentOf('40.00')]),
      write([paymentOf('40.00', JANUARY, other)]),
    ]);
    expect(ends.flat().map(codeOf)).to.have.members(['CREATED', 'MONTH_PAID_TO_OTHER_PARTNER']);
    for (const { partnerOrgId } of [roofs, other]) await world.drain(partnerOrgId);
  });

  it('PAY-13 PAY-8 OVP-8 another partner’s bill is held back; the inspection shows both payments unless the second is approved', async () => {
    const other = await otherPartner();
    await record('40.00');
    expect(await countSelectable(other)).to.equal(0);
    const [heldBack] = (await get(`/held-back-bills?partnerOrgId=${other.partnerOrgId}`)).items;
    expect(heldBack!.paidToOthers).to.equal('40.00');
    await ask(world, '/double-payment-approvals', {
      partnerBillId: heldBack!.partnerBillId,
      reason: 'Moved',
    });
    await payAll(world, other);
    expect(await found('MONTH_PAID_TWICE')).to.deep.equal([]);
    await world.store.change(
      sql`DELETE FROM ${DoublePaymentApprovals} WHERE ${DoublePaymentApprovals.partnerOrgId} = ${other.partnerOrgId}`,
    );
    const [finding] = await found('MONTH_PAID_TWICE');
    expect(finding!.payments).to.satisfy((payments: { approvalId: string | null }[]) =>
      payments.every(({ approvalId }) => approvalId === null),
    );
    expect(finding!.payments).to.have.length(2).and.deep.include({
      partnerOrgId: roofs.partnerOrgId,
      partnerBillId: null,
      amount: '40.00',
      approvalId: null,
    });
    await reverseNewest();
    expect(await found('MONTH_PAID_TWICE')).to.deep.equal([]);
  });

  it('PAY-13 rows name their partner by code, name or id, and their station by either number', async () => {
    const { partnerOrgId, bills } = roofs;
    const platformStationNo = `P${bills[0]!.platformStationId}`;
    const outcomes = await importRows(null, [
      { ...rowOf('1.00', '2025-01'), partnerName: `ORG${partnerOrgId}` },
      { ...rowOf('2.00', '2025-02'), partnerName: `Partner ${partnerOrgId}` },
      { platformStationNo, billYearMonth: '2025-03', amount: '3.00', partnerName: partnerOrgId },
    ]);
    expect(outcomes).to.deep.equal(['CREATED', 'CREATED', 'CREATED']);
    expect((await listed('&billYearMonth=2025-03'))[0]).to.include({ amount: '3.00', platformStationNo });
  });

  it('PAY-13 wrong values, incomplete mappings and both rows of a repeated month are refused', async () => {
    const { partnerOrgId, bills } = roofs;
    const incomplete = await makeMapping(world.store, partnerOrgId, { platform_station_id: null });
    const later = await makeMapping(world.store, partnerOrgId, { active_from_month: FEBRUARY });
    const cases: [Cells, string][] = [
      [rowOf('0.00', '2025-01'), 'INVALID_FIELD'],
      [rowOf('-5.00', '2025-02'), 'INVALID_FIELD'],
      [rowOf('5.00', '2099-01'), 'INVALID_FIELD'],
      [{ ...rowOf('5.00', '2025-03'), paidTime: '2099-01-01T00:00:00.000Z' }, 'INVALID_FIELD'],
      [{ ...rowOf('5.00', '2025-04'), remark: '长'.repeat(256) }, 'INVALID_FIELD'],
      [{ ...rowOf('5.00'), partnerStationNo: incomplete.partnerStationNo }, 'NO_PLATFORM_STATION'],
      [{ ...rowOf('5.00'), partnerStationNo: later.partnerStationNo }, 'MONTH_NOT_MAPPED'],
      [rowOf('5.00'), 'DUPLICATE_IN_FILE'],
      [
        { platformStationNo: `P${bills[0]!.platformStationId}`, billYearMonth: JANUARY, amount: '5.00' },
        'DUPLICATE_IN_FILE',
      ],
    ];
    const outcomes = await importRows(
      partnerOrgId,
      cases.map(([cells]) => cells),
    );
    expect(outcomes).to.deep.equal(cases.map(([, code]) => code));
    expect(await listed()).to.deep.equal([]);
    const [both] = await check(partnerOrgId, [rowOf('0.00', '2099-01')]);
    expect(both)
      .to.have.nested.property('refusal.message.en')
      .that.matches(/2099-01.*above 0/);
  });

  it('PAY-13 DEC-23 a mapping with an earlier payment moves only after the reversal, and a checked row does not follow it', async () => {
    roofs = { ...roofs, mappings: [await makeMapping(world.store, roofs.partnerOrgId)] };
    const { partnerStationNo } = roofs.mappings[0]!;
    const request = { partnerStationNo, platformStationId: await makePropStation(world.store) };
    const move = async () => {
      const [outcome] = await world.store.transaction('test', (tx) =>
        changeMappings(tx, roofs.partnerOrgId, [request], 'Lin'),
      );
      return outcome!.kind === 'REFUSED' ? outcome!.refusal.code : outcome!.kind;
    };
    await record('40.00');
    expect(await move()).to.equal('MAPPING_HAS_EARLIER_PAYMENTS');
    await reverseNewest();
    expect(await move()).to.equal('CHANGED');
    expect((await write([paymentOf('40.00')])).map(codeOf)).to.deep.equal(['CHANGED_MEANWHILE']);
  });

  it('PAY-13 USR-8 a reversal needs a reason, happens once, is audited and kept, and makes room for a correction', async () => {
    await record('110.00');
    expect((await reverseNewest(' ')).status).to.equal(400);
    const { body } = await reverseNewest();
    expect(body).to.include({ status: 'REVERSED', reversalReason: 'Wrong amount' });
    expect((await listAudit(world.store)).at(-1)).to.deep.include({
      action: 'EARLIER_PAYMENT_REVERSE',
      actor: body.reversedBy,
      reason: 'Wrong amount',
      after: { earlierPaymentId: body.id, billYearMonth: JANUARY, amount: '110.00' },
    });
    expect(await figures()).to.deep.equal(['PAYABLE', '0.00', '110.00']);
    expect((await reverseNewest()).body.code).to.equal('ALREADY_REVERSED');
    const unknown = await world.plane.ask('POST', '/earlier-payments/999999/reverse', { reason: 'Wrong' });
    expect(unknown.status).to.equal(404);
    expect(await record('100.00')).to.equal('CREATED');
    expect(await figures()).to.deep.equal(['PARTIALLY_PAID', '100.00', '10.00']);
    expect(await listed('&status=REVERSED')).to.deep.equal([body]);
    expect(await listed('&status=VALID')).to.have.length(1);
    await expectCleanInspection();
  });

  it('PAY-13 it is not reversed while an order holds the month; afterwards a correction must fit the bill', async () => {
    await record('40.00');
    const submit = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    expect((await reverseNewest()).body.code).to.equal('PAYMENT_LOCKED');
    await payPublished(world, submit, '70.00');
    await world.drain(roofs.partnerOrgId);
    expect((await reverseNewest()).status).to.equal(200);
    expect([await record('40.01'), await record('30.00')]).to.deep.equal(['ALREADY_PAID', 'CREATED']);
    expect(await figures()).to.deep.equal(['PARTIALLY_PAID', '100.00', '10.00']);
  });

  it('PAY-13 INV-1 OVERPAID finds a bill below its earlier payment, alone or with an order’s payment, once', async () => {
    await record('110.01');
    expect((await found('OVERPAID')).map((one) => one.overpaid)).to.deep.equal(['0.01']);
    await reverseNewest();
    await payAll(world, roofs);
    expect(await found('OVERPAID')).to.deep.equal([]);
    await insertEarlierPayments(world.store, [paymentOf('5.00')], ORIGIN);
    expect((await found('OVERPAID')).map((one) => one.overpaid)).to.deep.equal(['5.00']);
    await reverseNewest();
  });

  it('PAY-13 INV-1 EARLIER_PAYMENT_IGNORED finds an order that holds too much, and a payment without a mapping', async () => {
    const submit = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    await insertEarlierPayments(world.store, [paymentOf('0.01')], ORIGIN);
    const [inOrder] = await found('EARLIER_PAYMENT_IGNORED');
    expect(inOrder).to.include({ paymentOrderId: submit.orderId, amountInOrder: '110.00' });

    roofs = await makePayableRoofs(world, { stations: 1 });
    await record('40.00');
    expect(await found('EARLIER_PAYMENT_IGNORED')).to.deep.equal([]);
    await changeRow(
      world.store,
      Mappings,
      { partner_org_id: roofs.partnerOrgId },
      { platform_station_id: null },
    );
    expect(await found('EARLIER_PAYMENT_IGNORED')).to.have.length(1);
  });
});
