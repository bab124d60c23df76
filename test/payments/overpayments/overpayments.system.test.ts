/**
 * Overpayments and their settlements (OVP). Each test begins with one household whose January was paid with 5,132.20
 * and then corrected to 132.20. February is verified and payable with 300.00. Lin and Wang are clerks.
 */

import { expect } from 'chai';
import { publishNewEvents } from '../../../src/actions/events/jobs/publish-events.ts';
import { rules } from '../../../src/actions/inspection/all.ts';
import { runRules } from '../../../src/actions/inspection/run-rules.ts';
import { renewAllStale } from '../../../src/actions/owed/jobs/renew-accounts.ts';
import { verifyText } from '../../../src/cli/commands/verify.ts';
import { moneyText, sumOf } from '../../../src/domain/money.ts';
import { billResultsSchema } from '../../../src/partner-api/list-bill-results.ts';
import { eventListSchema } from '../../../src/partner-api/list-events.ts';
import { nameFindings } from '../../../src/store/inspection/finding-subjects.ts';
import { verifyUntouchedBills } from '../../../src/store/ledger/rule-verifications.ts';
import { sql } from '../../../src/store/statement.ts';
import { confirmingBills, confirmingFlow } from '../../support/api/confirming.ts';
import { ADMIN_TOKEN, type Answer, listAudit } from '../../support/api/control-plane.ts';
import { listOverpaidAmounts, listOverpaidBills } from '../../support/api/overpaid.ts';
import { startPartnerApi } from '../../support/api/partner-api.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import { assertNoFindings } from '../../support/checks/verify.ts';
import { Mappings, type PushedRows } from '../../support/database/tables.ts';
import { type Columns, makeCredential } from '../../support/rows/factory.ts';
import {
  ask,
  FEBRUARY,
  JANUARY,
  listPushedBills,
  locksOf,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  payAll,
  submitAll,
} from '../../support/worlds/payments.ts';
import { acceptPush, bill } from '../../support/worlds/stages.ts';

const PLAIN = { deduction_amount: '0.00', household_name: '张三' };

describe('overpayments', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let paid: { submit: OpenSubmit; eventIds: readonly string[] };
  const browsers = new Map<string, Record<string, string>>();

  before(async () => {
    world = await openPayments();
    for (const name of ['Lin', 'Wang'])
      browsers.set(name, signedInAs(ADMIN_TOKEN, await addUser(world.store, name, ['clerk'])));
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, {
      stations: 1,
      bill: { deduction_amount: '0.00', rent: '5132.20' },
    });
    paid = await payAll(world, roofs, '5132.20');
    await push({ [JANUARY]: '132.20', [FEBRUARY]: '300.00' });
  });

  async function pushUnverified(
    rents: Record<string, string>,
    columns: Columns<typeof PushedRows> = {},
  ): Promise<void> {
    const { partnerOrgId, mappings } = roofs;
    const bills = Object.entries(rents).map(([month, rent]) => bill(month, { ...PLAIN, rent, ...columns }));
    await acceptPush(world.store, partnerOrgId, [{ mapping: mappings[0]!, bills }]);
    await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
  }
  /** Pushes these rents and verifies the bills. */
  async function push(
    rents: Record<string, string>,
    columns: Columns<typeof PushedRows> = {},
  ): Promise<void> {
    await pushUnverified(rents, columns);
    await judge(Object.keys(rents), 'VERIFIED');
  }
  async function judge(months: readonly string[], partnerQueryStatus: string): Promise<void> {
    const { partnerOrgId } = roofs;
    const stored = await listPushedBills(world.store, partnerOrgId);
    const verifications = stored
      .filter(({ billYearMonth }) => months.includes(billYearMonth))
      .map(({ partnerBillId, acceptNo }) => ({
        partnerBillId,
        acceptNo,
        partnerQueryStatus,
        reason: 'Confirmed',
      }));
    await confirmingBills({ verifications }, (sent) => ask(world, '/verifications', sent));
    await world.drain(partnerOrgId);
  }
  const get = async <Path extends string>(path: Path) => (await world.plane.ask('GET', path)).body;
  const postAs = (name: string, path: string, body: object = {}): Promise<Answer> =>
    world.plane.ask('POST', path, body, {
      headers: { ...browsers.get(name)!, 'content-type': 'application/json' },
    });
  const codeOf = ({ status, body }: Answer) => (status < 300 ? status : body.code);
  const january = () => roofs.bills[0]!.partnerBillId;
  const request = (kind: string, amount: string, more: object = {}) =>
    postAs('Lin', '/overpayment-settlements', {
      partnerBillId: january(),
      kind,
      amount,
      reason: 'Agreed with the household',
      ...(kind === 'OFFSET' ? { offsetMonth: FEBRUARY } : {}),
      ...more,
    });
  async function approve(id: string, body: object = {}, name = 'Wang') {
    const answer = await postAs(name, `/overpayment-settlements/${id}/approve`, body);
    await world.drain(roofs.partnerOrgId);
    return codeOf(answer);
  }
  async function settle(kind: string, amount: string): Promise<string> {
    const { body, text } = await request(kind, amount);
    expect(await approve(body.id), text).to.equal(200);
    return body.id;
  }
  const undo = (id: string) => postAs('Lin', `/overpayment-settlements/${id}/undo`, { reason: 'A mistake' });
  const overpaid = () => listOverpaidAmounts(get, roofs.partnerOrgId);
  /** The paid and the payable amount. */
  async function figures(month: string): Promise<string[]> {
    const { items } = await get(`/partner-bills?partnerOrgId=${roofs.partnerOrgId}&billYearMonth=${month}`);
    return [items[0]!.paidAmount, items[0]!.currentPayable];
  }
  async function findings() {
    const all = (await runRules(world.store, rules)).flatMap((result) => result.findings);
    return all.filter(({ detail }) => detail.partnerOrgId === roofs.partnerOrgId);
  }
  async function reversePayment(outcome = 'REVERSED'): Promise<void> {
    const time = '2026-02-02T08:00:00.000Z';
    const { orderBillId } = (await locksOf(world.store, paid.submit.orderId))[0]!;
    const fields =
      outcome === 'REVERSED'
        ? { reversedEventId: paid.eventIds[0], paidTime: time }
        : { orderBillId, returnedTime: time };
    await ask(world, `/payment-orders/${paid.submit.orderId}/payment-results`, {
      paymentOrderVersionId: paid.submit.versionId,
      results: [{ eventId: `back-${january()}`, outcome, ...fields }],
    });
    await world.drain(roofs.partnerOrgId);
  }
  const february = () => ({ partnerOrgId: roofs.partnerOrgId, months: [FEBRUARY] });

  it('OVP-2 a second person’s equal request is the same settlement, and the audit keeps both reasons', async () => {
    const { id } = (await request('REFUNDED', '5000.00')).body;
    const equal = {
      partnerBillId: january(),
      kind: 'REFUNDED',
      amount: '5000.00',
      reason: 'Seen at the bank',
    };
    expect((await request('REFUNDED', '5000.00')).body.id).to.equal(id);
    expect((await postAs('Wang', '/overpayment-settlements', equal)).body.id).to.equal(id);
    const entries = (await listAudit(world.store)).filter(
      ({ action, target }) => action === 'OVERPAYMENT_SETTLE' && target === january(),
    );
    expect(entries.map(({ reason }) => reason)).to.have.members(['Agreed with the household', equal.reason]);
    await approve(id);
  });

  it('EVT-9 OVP-4 for the partner, an offset pays its month at the approval, until it is undone', async () => {
    const api = await startPartnerApi(world.store);
    try {
      const partner = api.as({ key: await makeCredential(world.store, roofs.partnerOrgId) });
      const lastNews = async () => {
        await publishNewEvents(world.store);
        const { id, type } = eventListSchema.parse((await partner.get('/api/v1/events')).body).items.at(-1)!;
        const { items } = billResultsSchema.parse((await partner.get(`/api/v1/bills?eventId=${id}`)).body);
        return [type, ...items.flatMap((one) => [one.billYearMonth, one.paidTime])];
      };
      const { id } = (await request('OFFSET', '300.00')).body;
      const { decidedTime } = (await postAs('Wang', `/overpayment-settlements/${id}/approve`)).body;
      expect(await lastNews()).to.deep.equal(['bills.paid', FEBRUARY, decidedTime]);
      await approve((await undo(id)).body.id);
      expect(await lastNews()).to.deep.equal(['bills.reversed', FEBRUARY, null]);
    } finally {
      await api.close();
    }
  });

  it('EVT-1 EVT-9 a refund and its undoing are announced once, at the approval; a write-off is not', async () => {
    const news = async () => {
      await publishNewEvents(world.store);
      const { items } = await get(`/events?partnerOrgId=${roofs.partnerOrgId}`);
      return items.filter(({ type }) => type !== 'push.completed').map(({ type, data }) => [type, data]);
    };
    const data = { bills: 1, billIds: [january()] };
    await settle('WRITTEN_OFF', '100.00');
    const { id } = (await request('REFUNDED', '300.00')).body;
    expect(await news()).to.deep.equal([['bills.paid', data]]);
    for (const _ of [1, 2]) await approve(id);
    await approve((await undo(id)).body.id);
    expect(await news()).to.deep.equal([
      ['bills.paid', data],
      ['bills.refunded', data],
      ['bills.refund_undone', data],
    ]);
  });

  it('OVP-9 the overpayment of a correction is settled only while the correction is verified', async () => {
    const [waiting, approved] = [
      (await request('REFUNDED', '1.00')).body.id,
      await settle('REFUNDED', '2.00'),
    ];
    const expectRefusals = async () => {
      for (const kind of ['REFUNDED', 'OFFSET', 'WRITTEN_OFF'])
        expect(codeOf(await request(kind, '10.00'))).to.equal('BILL_NOT_VERIFIED');
      expect(await approve(waiting)).to.equal('BILL_NOT_VERIFIED');
    };
    await pushUnverified({ [JANUARY]: '32.20' });
    await expectRefusals();
    await judge([JANUARY], 'UNQUALIFIED');
    await expectRefusals();
    expect(await approve((await undo(approved)).body.id)).to.equal(200);
    expect(await overpaid()).to.deep.equal(['5100.00']);
    await judge([JANUARY], 'VERIFIED');
    expect(await approve(waiting)).to.equal(200);
  });

  it('OVP-9 a partner that now pays its households itself has no verifications, and needs none', async () => {
    await pushUnverified({ [JANUARY]: '32.20' });
    await confirmingFlow({ paymentFlow: 'DISABLED' }, (sent) =>
      world.plane.ask('PUT', `/partners/${roofs.partnerOrgId}`, sent),
    );
    await world.stages.turn('account-full', roofs.partnerOrgId);
    await settle('REFUNDED', '5100.00');
  });

  it('OVP-5 STM-2 a write-off that a correction upwards has taken back hides no later overpayment', async () => {
    await settle('WRITTEN_OFF', '5000.00');
    await push({ [JANUARY]: '1132.20' });
    expect(await overpaid()).to.deep.equal([]);
    await push({ [JANUARY]: '832.20' });
    expect(await overpaid()).to.deep.equal(['300.00']);
    await push({ [JANUARY]: '6000.00' });
    await payAll(world, roofs, '867.80');
    await push({ [JANUARY]: '5500.00' });
    expect(await overpaid()).to.deep.equal(['500.00']);
    expect((await findings()).map(({ detail }) => detail.overpaid)).to.deep.equal(['500.00']);
    await assertNoFindings(world.store, ['OVERPAID']);
  });

  it('OVP-5 a correction upwards that is rejected leaves the write-off as it was', async () => {
    await settle('WRITTEN_OFF', '5000.00');
    await pushUnverified({ [JANUARY]: '1132.20' });
    await judge([JANUARY], 'UNQUALIFIED');
    await push({ [JANUARY]: '132.20' });
    expect([await overpaid(), await findings()]).to.deep.equal([[], []]);
  });

  it('ROF-4 after an offset and a refund, a month names what the bank has transferred', async () => {
    const months = async () => {
      const { items } = await get(`/partner-bills?partnerOrgId=${roofs.partnerOrgId}`);
      return (await get(`/stations/${items[0]!.stationId}/months?to=${FEBRUARY}`)).months.slice(0, 2);
    };
    const outcomes = async () =>
      (await months()).map(({ outcome: { code, parameters } }) => [code, parameters.amount]);
    await settle('OFFSET', '100.00');
    expect(await outcomes()).to.deep.equal([
      ['PARTIALLY_PAID', '0.00'],
      ['PAID', '5132.20'],
    ]);
    await settle('REFUNDED', '4000.00');
    await approve((await undo(await settle('OFFSET', '50.00'))).body.id);
    await settle('OFFSET', '200.00');
    expect(await outcomes()).to.deep.equal([
      ['PAID', '0.00'],
      ['PAID', '5132.20'],
    ]);
    const settlements = [
      { kind: 'OFFSET', amount: '100.00', offsetMonth: FEBRUARY },
      { kind: 'REFUNDED', amount: '4000.00', offsetMonth: null },
      { kind: 'OFFSET', amount: '200.00', offsetMonth: FEBRUARY },
    ].map((one) => ({ ...one, billYearMonth: JANUARY }));
    expect((await months()).map((month) => month.settlements.map(({ id, ...one }) => one))).to.deep.equal([
      [settlements[0], settlements[2]],
      settlements,
    ]);
  });

  it('VER-14 a month that an offset has paid is not verified automatically', async () => {
    await settle('OFFSET', '300.00');
    await push({ [FEBRUARY]: '310.00' });
    const bills = await listPushedBills(world.store, roofs.partnerOrgId);
    const { partnerBillId } = bills.find(({ billYearMonth }) => billYearMonth === FEBRUARY)!;
    const month = {
      ...roofs.bills[0]!,
      partnerOrgId: roofs.partnerOrgId,
      partnerBillId,
      billYearMonth: FEBRUARY,
    };
    expect([...(await verifyUntouchedBills(world.store, [month]))]).to.deep.equal([]);
  });

  it('OVP-1 OVP-7 an overpayment shows for the household, on Today, in the next selection, and by name in the inspection', async () => {
    expect(await listOverpaidBills(get, roofs.partnerOrgId)).to.deep.equal([
      {
        partnerBillId: january(),
        partnerStationNo: roofs.mappings[0]!.partnerStationNo,
        billYearMonth: JANUARY,
        overpaid: '5000.00',
      },
    ]);
    expect(await figures(JANUARY)).to.deep.equal(['5132.20', '0.00']);
    await renewAllStale(world.store);
    await request('REFUNDED', '100.00');
    const line = (await get(`/today?month=${FEBRUARY}`)).inbox.find(({ code }) => code === 'BILLS_OVERPAID')!;
    expect(line.details.find(({ code }) => code === 'SETTLEMENTS_PENDING')?.page).to.equal(
      '/owner-decisions?status=PENDING',
    );
    const owners = (await get('/owner-balances?reason=BILL_OVERPAID&limit=200')).items;
    expect(owners.find(({ partnerOrgId }) => partnerOrgId === roofs.partnerOrgId)?.amount).to.equal(
      '-5000.00',
    );
    const all = [];
    for (const partnerOrgId of new Set(owners.map((owner) => owner.partnerOrgId!)))
      all.push(...(await listOverpaidAmounts(get, partnerOrgId)));
    expect(line).to.include({
      count: all.length,
      amount: moneyText(sumOf(all)),
      page: '/owner-balances?reason=BILL_OVERPAID',
    });
    const session = await openSession(world, february());
    const [candidate] = (await get(`/payment-sessions/${session.id}/candidates`)).items;
    expect(candidate).to.include({ currentPayable: '300.00', overpaidAtStation: '5000.00' });

    const named = await nameFindings(world.store, await findings());
    expect(named).to.have.length(1);
    const { householdName } = candidate!;
    expect(householdName).to.be.a('string');
    expect(named[0]!.subject).to.include({ householdName, billYearMonth: JANUARY, amount: '5000.00' });
    // Other rules name only a lock, a pushed row, a roof or a task.
    const { platformStationId } = roofs.bills[0]!;
    const [lock] = await locksOf(world.store, paid.submit.orderId);
    const { pushId } = named[0]!.detail;
    const others = await nameFindings(world.store, [
      { targetType: 'BILL_LOCK', targetId: lock!.id, detail: { platformStationId, billYearMonth: JANUARY } },
      { targetType: 'PUSHED_ROW', targetId: `${pushId}/1`, detail: {} },
      { targetType: 'DIFFERENCE', targetId: '1', detail: { platformStationId, billYearMonth: FEBRUARY } },
      { targetType: 'TASK', targetId: 'a task', detail: {} },
    ]);
    expect(
      others.map(({ subject }) => [subject.householdName, subject.billYearMonth, subject.amount]),
    ).to.deep.equal([
      [householdName, JANUARY, '5132.20'],
      [householdName, JANUARY, '132.20'],
      [householdName, FEBRUARY, '300.00'],
      [null, null, null],
    ]);
    const result = {
      code: 'OVERPAID',
      outcome: 'FINDINGS',
      findingCount: 1,
      tookMs: 0,
      error: null,
    } as const;
    expect(verifyText(rules, [{ ...result, findings: named }]).join('\n')).to.match(
      new RegExp(`${householdName} · .* · 2026-01 · ¥5000\\.00`),
    );
  });

  it('OVP-2 a settlement counts only when a second person has approved it, and only once', async () => {
    for (const amount of ['0', '-1.00', '1.001', '1e3'])
      expect((await request('REFUNDED', amount)).status).to.equal(400);
    expect((await request('REFUNDED', '1', { offsetMonth: FEBRUARY })).status).to.equal(400);
    expect(codeOf(await request('REFUNDED', '5000.01'))).to.equal('EXCEEDS_OVERPAYMENT');
    const { id } = (await request('REFUNDED', '3000')).body;
    expect((await request('REFUNDED', '3000.00')).body.id).to.equal(id);
    expect(codeOf(await request('WRITTEN_OFF', '2000.01'))).to.equal('EXCEEDS_OVERPAYMENT');
    expect(await approve(id, {}, 'Lin')).to.equal('SECOND_PERSON_REQUIRED');
    expect(codeOf(await world.plane.ask('POST', `/overpayment-settlements/${id}/approve`, {}))).to.equal(
      'SECOND_PERSON_REQUIRED',
    );
    expect(await overpaid()).to.deep.equal(['5000.00']);

    const twice = [1, 2].map(() => postAs('Wang', `/overpayment-settlements/${id}/approve`));
    expect((await Promise.all(twice)).map(codeOf)).to.deep.equal([200, 200]);
    expect(await overpaid()).to.deep.equal(['2000.00']);
    const rejected = (await request('WRITTEN_OFF', '2000.00')).body.id;
    await postAs('Wang', `/overpayment-settlements/${rejected}/reject`, { reason: 'Ask again' });
    expect(await approve(rejected)).to.equal('SETTLEMENT_DECIDED');
    const audited = (await listAudit(world.store)).filter(
      ({ target, action }) => target === january() && action.startsWith('OVERPAYMENT_'),
    );
    expect(audited.map(({ actor, action }) => `${actor} ${action}`)).to.have.members([
      'Lin OVERPAYMENT_SETTLE',
      'Wang OVERPAYMENT_APPROVE',
      'Lin OVERPAYMENT_SETTLE',
      'Wang OVERPAYMENT_REJECT',
    ]);
  });

  it('OVP-3 an offset takes at most the payable amount of a month that is in no payment, also at the approval', async () => {
    expect(codeOf(await request('OFFSET', '300.01'))).to.equal('EXCEEDS_PAYABLE');
    for (const offsetMonth of [JANUARY, '2026-03'])
      expect(codeOf(await request('OFFSET', '1.00', { offsetMonth }))).to.equal('MONTH_NOT_PAYABLE');
    const { id } = (await request('OFFSET', '250.00')).body;
    expect(codeOf(await request('OFFSET', '50.01'))).to.equal('EXCEEDS_PAYABLE');
    await push({ [FEBRUARY]: '200.00' });
    expect(await approve(id)).to.equal('EXCEEDS_PAYABLE');
    await push({ [FEBRUARY]: '300.00' });
    await submitAll(world, february());
    await world.drain(roofs.partnerOrgId);
    expect(await approve(id)).to.equal('PAYMENT_LOCKED');
    expect(codeOf(await request('OFFSET', '1.00'))).to.equal('PAYMENT_LOCKED');
    expect(await figures(FEBRUARY)).to.deep.equal(['0.00', '300.00']);
  });

  it('OVP-3 NUM-7 no offset names a month outside the mapping', async () => {
    await world.store.change(
      sql`UPDATE ${Mappings} SET ${Mappings.activeToMonth} = ${JANUARY}
           WHERE ${Mappings.partnerOrgId} = ${roofs.partnerOrgId}`,
    );
    expect(codeOf(await request('OFFSET', '1.00'))).to.equal('MONTH_NOT_MAPPED');
  });

  it('OVP-3 an offset warns of a deduction and of another name, and the approver must have seen a new warning', async () => {
    const { id, warnings } = (await request('OFFSET', '100.00')).body;
    expect(warnings).to.deep.equal([]);
    await push({ [FEBRUARY]: '300.00' }, { deduction_amount: '10.00', household_name: '李四' });
    const [month] = (await get(`/overpayments/${january()}/offset-months`)).months;
    const both = ['DEDUCTION', 'OTHER_NAME'];
    expect(month).to.deep.equal({
      billYearMonth: FEBRUARY,
      available: '190.00',
      warnings: both,
      obstacle: null,
    });
    expect(await approve(id)).to.equal('NEW_WARNINGS');
    expect(await approve(id, { acceptedWarnings: both })).to.equal(200);
  });

  it('OVP-3 an offset warns if the household was renamed since the payment', async () => {
    const rename = (name: string) =>
      world.store.change(
        sql`UPDATE ${Mappings} SET ${Mappings.householdName} = ${name}
             WHERE ${Mappings.partnerOrgId} = ${roofs.partnerOrgId}`,
      );
    await rename('张三');
    await payAll(world, february(), '300.00');
    await push({ [FEBRUARY]: '200.00', '2026-03': '200.00' });
    const items = await listOverpaidBills(get, roofs.partnerOrgId);
    const path = `/overpayments/${items[1]!.partnerBillId}/offset-months` as const;
    expect((await get(path)).months[0]!.warnings).to.deep.equal([]);
    await rename('王五');
    expect((await get(path)).months[0]!.warnings).to.deep.equal(['OTHER_NAME']);
  });

  it('OVP-4 OVP-8 an order pays only the rest after an offset, and a settled overpayment is no finding', async () => {
    await settle('OFFSET', '250.00');
    await settle('REFUNDED', '4000.00');
    await settle('WRITTEN_OFF', '750.00');
    expect(await overpaid()).to.deep.equal([]);
    expect(await findings()).to.deep.equal([]);
    const { orderId } = await submitAll(world, february());
    await world.drain(roofs.partnerOrgId);
    expect(await locksOf(world.store, orderId)).to.have.length(1);
    expect((await get(`/payment-orders/${orderId}/bills`)).items[0]!.amount).to.equal('50.00');
    await assertNoFindings(world.store, ['OVERPAID']);
  });

  it('OVP-4 a correction upwards pays what was refunded or offset again, but not what was written off', async () => {
    await settle('OFFSET', '300.00');
    await settle('REFUNDED', '4000.00');
    await settle('WRITTEN_OFF', '700.00');
    await push({ [JANUARY]: '800.00' });
    expect(await figures(JANUARY)).to.deep.equal(['832.20', '0.00']);
    await push({ [JANUARY]: '5132.20', [FEBRUARY]: '280.00' });
    expect(await figures(JANUARY)).to.deep.equal(['832.20', '4300.00']);
    // February was paid only by the offset, and is now worth less than that.
    expect(await overpaid()).to.deep.equal(['20.00']);
    expect((await findings()).map(({ detail }) => detail.overpaid)).to.deep.equal(['20.00']);
  });

  for (const outcome of ['REVERSED', 'RETURNED'])
    it(`OVP-5 after a payment is ${outcome}, what was refunded or offset is owed again, and the write-off hides no later overpayment`, async () => {
      await settle('OFFSET', '300.00');
      await settle('REFUNDED', '700.00');
      await settle('WRITTEN_OFF', '4000.00');
      await reversePayment(outcome);
      expect(await figures(JANUARY)).to.deep.equal(['-1000.00', '1132.20']);
      expect(await figures(FEBRUARY)).to.deep.equal(['300.00', '0.00']);
      expect(await findings()).to.deep.equal([]);
      await payAll(world, roofs, '1132.20');
      await push({ [JANUARY]: '100.00' });
      expect(await overpaid()).to.deep.equal(['32.20']);
    });

  it('OVP-5 a settlement cannot be approved after its payment was reversed', async () => {
    const { id } = (await request('OFFSET', '300.00')).body;
    await reversePayment();
    expect(await approve(id)).to.equal('EXCEEDS_OVERPAYMENT');
  });

  it('OVP-6 two people undo a settlement once, unless an order holds one of its months', async () => {
    const [offset, writeOff] = [await settle('OFFSET', '100.00'), await settle('WRITTEN_OFF', '4900.00')];
    for (const id of [offset, writeOff]) {
      const undoing = (await undo(id)).body.id;
      const { items } = (await world.plane.ask('GET', '/overpayment-settlements')).body;
      expect(items.filter((one) => one.hasPendingUndo).map((one) => one.id)).to.deep.equal([id]);
      expect(await approve(undoing, {}, 'Lin')).to.equal('SECOND_PERSON_REQUIRED');
      expect(await approve(undoing)).to.equal(200);
      for (const again of [id, undoing])
        expect(codeOf(await undo(again))).to.equal('SETTLEMENT_NOT_APPROVED');
    }
    expect(await overpaid()).to.deep.equal(['5000.00']);
    expect(await figures(FEBRUARY)).to.deep.equal(['0.00', '300.00']);
    const second = await settle('OFFSET', '100.00');
    await submitAll(world, february());
    await world.drain(roofs.partnerOrgId);
    expect(codeOf(await undo(second))).to.equal('PAYMENT_LOCKED');
  });

  it('OVP-4 PAY-8 an offset holds back another partner’s bill for its month, as a payment does', async () => {
    const other = await makePayableRoofs(world, {
      platformStationIds: [roofs.bills[0]!.platformStationId],
      months: [FEBRUARY],
    });
    const heldBack = async () => (await get(`/held-back-bills?partnerOrgId=${other.partnerOrgId}`)).items;
    expect(await heldBack()).to.deep.equal([]);
    await settle('OFFSET', '100.00');
    expect((await heldBack()).map((one) => one.paidToOthers)).to.deep.equal(['100.00']);
  });
});
