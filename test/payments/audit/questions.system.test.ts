/** The audit asks about the order as it stands, whichever way led there. */

import { expect } from 'chai';
import { recordOperation } from '../../../src/store/audit/operation-audit.ts';
import { AuditedTerms } from '../../../src/store/entities/order-audit.ts';
import { OrderBillNames } from '../../../src/store/entities/payment-list.ts';
import { insertBookChanges } from '../../../src/store/payments/audit/changed-amounts.ts';
import { alias, sql, tableName } from '../../../src/store/statement.ts';
import { STATIONS } from '../../imports/office.ts';
import { listOverpaidBills } from '../../support/api/overpaid.ts';
import { monthOf } from '../../support/worlds/household.ts';
import { verify } from '../../support/worlds/payments.ts';
import { codeOf, type Order } from './audit-set-up.ts';
import { type Company, type Desk, openDesk, reason, USUAL } from './company-set-up.ts';

describe('the questions of an audit', function () {
  this.timeout(60_000);
  let desk: Desk;
  before(async () => {
    desk = await openDesk();
  });
  after(() => desk.world.close());

  const ticksOf = async (order: Order, who = 'Wang') =>
    (await order.concernsFor(who)).reasons.map(({ reason, bills }) => `${reason} ${bills}`);
  const setPassword = (target: string) =>
    recordOperation(desk.world.store, {
      ...{ actor: 'Li', action: 'USER_PASSWORD', target },
      ...{ before: null, after: null, reason: null },
    });

  /** July is audited and paid. */
  async function afterJuly(terms: object = {}): Promise<Company & { payees: string[] }> {
    const company = await desk.addCompany(terms);
    const payees = 'paysToPayees' in terms ? await company.giveAccounts('Wang') : [];
    await company.receive(7);
    await company.pay(await company.submit(7));
    return { ...company, payees };
  }

  it('AUD-6 9,000 for our 100 is shown, also if the tolerance was raised only for a moment', async () => {
    const company = await afterJuly();
    await company.ours(8, USUAL);
    await company.changeTerms({ tolerance: '9000.00' });
    await company.theirs(8, { ...USUAL, 1: [9000] });
    await company.changeTerms({ tolerance: '0.00' });
    const order = await company.submit(8);
    expect(await ticksOf(order)).to.deep.equal(['DIFFERS_FROM_BOOKS 1']);
    expect(await order.texts()).to.deep.equal([
      'After deductions, the partner has 9000.00, and we have 100.00',
    ]);
  });

  it('AUD-6 a proposal takes the deduction that a file has dropped from a paid month', async () => {
    const company = await desk.addCompany({ paymentBasis: 'PROPOSAL' });
    await company.receive(7, { 1: [100, 30, 70] });
    await company.pay(await company.submit(7));
    await company.theirs(7, { 1: [100, 0, 70] });
    // Without this verdict, the accepted deduction would hold August (OWE-16).
    await company.verify(7);
    await company.receive(8, { 1: [100, 0, 130] });
    expect(await (await company.submit(8)).texts()).to.deep.equal([
      'Deduction of 2025-07: the partner has 0.00, and we have 30.00',
    ]);
  });

  it('AUD-6 our bill is created from the partner’s 299, or loses its deduction', async () => {
    const company = await afterJuly();
    await company.ours(8, { 2: [100, 30] });
    await company.theirs(8, { ...USUAL, 1: [299] });
    await company.ours(8, { ...USUAL, 1: [299] });
    expect(await (await company.submit(8)).texts()).to.deep.equal([
      'Our bill of 2025-08 was entered with 299.00; the last approved rent is 100.00 (Li: Wrong file)',
      'Our bill of 2025-08: deducted and frozen 30.00 → 0.00 (Li: Wrong file)',
    ]);
  });

  it('AUD-6 neither a later push for the paid month nor an excluded bill raises the audited rent', async () => {
    const company = await afterJuly();
    await company.receive(7, { 1: [299] });
    await company.receive(8, { ...USUAL, 1: [299] });
    const august = await company.submit(8);
    await august.audit('Wang', {
      unqualifiedBills: [{ orderBillId: (await august.bills())[0]!.orderBillId, reason }],
    });
    await company.theirs(9, { 1: [299] });
    await company.ours(9, { 1: [299] });
    expect(await ticksOf(await company.submit(9))).to.deep.equal(['OUR_BILL_CHANGED 1']);
  });

  it('AUD-6 a raise is shown although a later month was paid first at the higher rent', async () => {
    const company = await afterJuly();
    await company.ours(8, { 1: [100] });
    await company.theirs(8, { 1: [130] });
    await company.ours(8, { 1: [130] });
    await company.receive(9, { 1: [130] });
    await company.pay(await company.submit(9));
    expect(await ticksOf(await company.submit(8))).to.deep.equal(['OUR_BILL_CHANGED 1']);
  });

  it('AUD-6 a proposal shows our bill that was created late for another of its months', async () => {
    const company = await desk.addCompany({ paymentBasis: 'PROPOSAL' });
    await company.receive(6, { 1: [100, 0, 100] });
    await company.pay(await company.submit(6));
    await company.theirs(7, { 1: [299, 0, 0] });
    await company.ours(7, { 1: [299] });
    await company.receive(8, { 1: [100, 0, 399] });
    expect(await ticksOf(await company.submit(8))).to.deep.equal(['OUR_BILL_CHANGED 1']);
  });

  it('AUD-6 UND-5 a station is undone and imported again at a higher rent, with our bill first', async () => {
    const company = await desk.addCompany();
    const addStation = () => company.files.run('stations', STATIONS, 'W#4,户主4,#公司,#4,2024-01');
    const imported = [
      await addStation(),
      await company.ours(8, { 4: [100] }),
      await company.theirs(8, { 4: [299] }),
    ];
    for (const one of imported.toReversed()) await company.files.undo(one);
    await addStation();
    await company.receive(8, { 4: [299] });
    expect(await ticksOf(await company.submit(8))).to.deep.equal(['OUR_BILLS_LATE 1']);
  });

  it('AUD-6 a held payee is passed over by switching off the term, which is one line for the order', async () => {
    const company = await afterJuly({ paysToPayees: true });
    await company.change('POST', `/bank-accounts/${company.payees[0]}/hold`);
    await company.changeTerms({ paysToPayees: false });
    await company.receive(8);
    const order = await company.submit(8);
    expect(await ticksOf(order)).to.deep.equal(['OTHER_RECIPIENT 1', 'PARTNER_TERMS_CHANGED 3']);
    expect((await order.concernsFor('Wang')).changedTerms).to.deep.equal(['pays to payees: yes → no']);
    expect((await order.texts()).join()).to.match(
      /^The account of 户主1, ending in \d{4}, is on hold \(Li\)$/,
    );
  });

  /** Stations 4 and 5 come with a cycle, and 5 with an opening balance too. Station 1 exists, and gets a cycle. */
  async function submitWithCycles(company: Company): Promise<Order> {
    await company.files.runAnswering(
      { OTHER_CYCLE: 'take' },
      'stations',
      `${STATIONS},paymentCycle,期初余额`,
      ...[1, 4, 5].map((no) => `W#${no},户主${no},#公司,#${no},2024-01,LAST_MONTH,${no === 5 ? 50 : 0}`),
    );
    await company.receive(7, { 1: [100], 4: [100], 5: [100] });
    return company.submit(7);
  }

  it('AUD-10 the cycles of new mappings are one line of the order, but a changed cycle and an opening balance flag their bills', async () => {
    const company = await desk.addCompany();
    const order = await submitWithCycles(company);
    const flagsOf = async (query: string) =>
      (await order.bills(query)).map(({ concerns }) =>
        concerns
          .map(({ reason }) => reason)
          .sort()
          .join(),
      );
    expect(await ticksOf(order)).to.deep.equal(['TERMS_CHANGED 2', 'CYCLE_SET 2']);
    expect(await flagsOf('')).to.have.members(['TERMS_CHANGED', '', 'TERMS_CHANGED']);
    expect(await flagsOf('concern=CYCLE_SET')).to.have.members(['CYCLE_SET', 'CYCLE_SET,TERMS_CHANGED']);
    const { factCount } = await order.concernsFor('Wang');
    const confirming = async (...reasons: string[]) =>
      codeOf(await order.audit('Wang', { confirmed: { factCount, reasons } }));
    expect(await confirming('TERMS_CHANGED')).to.equal('CONCERNS_CHANGED');
    expect(await confirming('TERMS_CHANGED', 'CYCLE_SET')).to.equal(200);
    await order.makeList();
    expect(await order.listed()).to.deep.equal([7, 7, 7]);
    await company.receive(8, { 4: [100] });
    expect(await ticksOf(await company.submit(8))).to.deep.equal([]);
  });

  /** Stations 4 to 7 come with a cycle. The order has July of all but station 7, and its approver confirms the cycles. */
  async function approveCycles(company: Company, excluded: readonly number[] = []): Promise<Order> {
    await company.files.run(
      'stations',
      `${STATIONS},paymentCycle`,
      ...[4, 5, 6, 7].map((no) => `W#${no},户主${no},#公司,#${no},2024-01,LAST_MONTH`),
    );
    await company.receive(7, { 4: [100], 5: [100], 6: [100] });
    const order = await company.submit(7);
    expect(await ticksOf(order)).to.deep.equal(['CYCLE_SET 3']);
    const unqualifiedBills = (await order.bills())
      .filter(({ householdName }) => excluded.some((no) => householdName === `户主${no}`))
      .map(({ orderBillId }) => ({ orderBillId, reason }));
    expect(codeOf(await order.audit('Wang', { unqualifiedBills }))).to.equal(200);
    return order;
  }

  /** @returns the households whose cycle the order of August asks about */
  async function cyclesAskedInAugust(company: Company): Promise<(string | null)[]> {
    await company.receive(8, { 4: [100], 5: [100], 6: [100], 7: [100] });
    const order = await company.submit(8);
    return (await order.bills('concern=CYCLE_SET')).map(({ householdName }) => householdName);
  }

  it('AUD-10 a confirmed cycle is not asked again after its bill was left off the payment list', async () => {
    const company = await desk.addCompany();
    const order = await approveCycles(company);
    const stop = `/own-stations/${(await company.mappingOf(4)).platformStationId}/payment-stop`;
    await company.change('PUT', stop, { stopped: true });
    await order.makeList();
    expect(await order.listed()).to.deep.equal([7, 7]);
    await company.change('PUT', stop, { stopped: false });
    expect(await cyclesAskedInAugust(company)).to.deep.equal(['户主7']);
  });

  it('AUD-10 a confirmed cycle is not asked again after its order was voided', async () => {
    const company = await desk.addCompany();
    await company.change('POST', `${(await approveCycles(company)).path}/void`);
    expect(await cyclesAskedInAugust(company)).to.deep.equal(['户主7']);
  });

  it('AUD-10 the approval confirms the cycles before there is a payment list, except that of an excluded bill', async () => {
    const company = await desk.addCompany();
    await approveCycles(company, [5]);
    expect(await cyclesAskedInAugust(company)).to.have.members(['户主5', '户主7']);
  });

  it('AUD-10 a rejected order confirms no cycle', async () => {
    const company = await desk.addCompany();
    await (await submitWithCycles(company)).audit('Wang', { result: 'REJECTED', reason });
    await company.receive(8, { 4: [100] });
    expect(await ticksOf(await company.submit(8))).to.deep.equal(['CYCLE_SET 1']);
  });

  it('AUD-6 a push sets another name on a list without payees', async () => {
    const company = await desk.addCompany();
    await company.files.run('stations', STATIONS, 'W#4,,#公司,#4,2024-01');
    const submitFor = async (month: number, name: string) => {
      await company.ours(month, { 4: [100] });
      await company.push(4, month, name);
      return company.submit(month);
    };
    await company.pay(await submitFor(7, '户主'));
    const order = await submitFor(8, '别人');
    expect(await order.texts()).to.deep.equal(['Pays 别人; the last approved order paid 户主']);
    await company.pay(order);
    expect(await ticksOf(await submitFor(9, '别人'))).to.deep.equal([]);
  });

  it('AUD-6 AUD-2 terms that change during the audit must be confirmed; after it, they wait for the next one', async () => {
    const company = await afterJuly();
    await company.receive(8);
    const order = await company.submit(8);
    await company.changeTerms({ autoVerifyUpTo: '500.00' });
    const unseen = await order.audit('Wang', { confirmed: { factCount: 0, reasons: [] } });
    expect(codeOf(unseen)).to.equal('CONCERNS_CHANGED');
    await order.audit('Wang', { confirmed: { factCount: 1, reasons: ['PARTNER_TERMS_CHANGED'] } });
    await company.changeTerms({ tolerance: '0.50' });
    await order.makeList();
    expect(await order.listed()).to.deep.equal([8, 8, 8]);
    expect(await ticksOf(order)).to.deep.equal(['PARTNER_TERMS_CHANGED 3']);
    await company.receive(9);
    const { changedTerms } = await (await company.submit(9)).concernsFor('Wang');
    expect(changedTerms).to.deep.equal(['tolerance: 0.00 → 0.50']);
  });

  it('AUD-7 a new card is shown to every auditor but the one who has approved it', async () => {
    const company = await afterJuly({ paysToPayees: true });
    await company.givePayee(1, 'Wang', { holder: '配偶' });
    await company.givePayee(2, 'Zhao');
    await company.receive(8);
    const order = await company.submit(8);
    expect(await ticksOf(order, 'Sun')).to.deep.equal(['OTHER_HOLDER 1', 'NEW_ACCOUNT 2']);
    expect((await order.concernsFor('Wang')).reasons).to.deep.equal([
      { reason: 'NEW_ACCOUNT', bills: 1, amount: '100.00' },
    ]);
    expect((await order.billsFor('Wang')).map((one) => one.concerns.length)).to.deep.equal([0, 1, 0]);
    expect(await order.billsFor('Wang', 'concern=NEW_ACCOUNT')).to.have.length(1);
    await company.pay(order);
    expect(await ticksOf(order, 'Sun')).to.deep.equal(['NEW_ACCOUNT 1']);
  });

  it('AUD-5 a lifted payment stop is shown at the next audit, and only there', async () => {
    const company = await afterJuly();
    const path = `/own-stations/${(await company.mappingOf(1)).platformStationId}/payment-stop`;
    for (const stopped of [true, false]) await company.change('PUT', path, { stopped });
    await company.receive(8);
    const order = await company.submit(8);
    expect(await order.texts()).to.deep.equal(['The payment stop was lifted (Li: As agreed)']);
    await company.pay(order);
    await company.receive(9);
    expect(await ticksOf(await company.submit(9))).to.deep.equal([]);
  });

  it('AUD-1 AUD-7 USR-15 an honest company ticks two things in its first month, and none later, until a password is reset', async () => {
    await setPassword('Zhao');
    const company = await desk.addCompany({ paysToPayees: true });
    await company.giveAccounts('Sun');
    const ticks: string[][] = [];
    for (const month of [5, 6, 7, 8]) {
      if (month === 8) await setPassword('Zhao');
      await company.theirs(month, USUAL);
      await company.ours(month, USUAL);
      const order = await company.submit(month);
      ticks.push(await ticksOf(order, 'Zhao'));
      expect(await order.texts()).to.deep.equal([]);
      await company.pay(order, 'Zhao');
      expect((await order.show()).auditorAccountChanges).to.not.be.empty;
    }
    expect(ticks).to.deep.equal([['OUR_BILLS_LATE 3', 'AUDITOR_ACCOUNT 3'], [], [], ['AUDITOR_ACCOUNT 3']]);
  });

  it('USR-15 a payee and a settlement show that the asker has set the approver’s password', async () => {
    const company = await afterJuly();
    await setPassword('Lin');
    const warningsOf = async (no: number, approver: string) => {
      const id = await company.givePayee(no, approver);
      return (await desk.get('/bank-accounts?limit=200')).items.find((one) => one.id === id)!.warnings;
    };
    expect([await warningsOf(1, 'Lin'), await warningsOf(2, 'Wang')]).to.deep.equal([
      ['APPROVER_ACCOUNT'],
      [],
    ]);
    await company.receive(7, { 1: [80] });
    await verify(desk.world, await company.files.billsOf(monthOf(7)));
    const { partnerBillId } = (
      await listOverpaidBills((path) => desk.get(path), company.files.partnerOrgId)
    )[0]!;
    const { id } = await company.change('POST', '/overpayment-settlements', {
      partnerBillId,
      kind: 'WRITTEN_OFF',
      amount: '20.00',
    });
    const { body } = await desk.send('Lin', 'POST', `/overpayment-settlements/${id}/approve`, {});
    expect(body.warnings).to.deep.equal(['APPROVER_ACCOUNT']);
  });

  it('AUD-3 AUD-6 an order of an earlier release is listed without the new questions, and is the standard of the next', async () => {
    const { store } = desk.world;
    const company = await desk.addCompany();
    await company.receive(7);
    const july = await company.submit(7);
    await july.audit();
    const names = alias(OrderBillNames);
    await store.change(sql`UPDATE ${names} SET ${names.rent} = NULL`);
    await store.change(sql`DELETE FROM ${tableName(AuditedTerms)}`);
    const payee = await company.givePayee(1, 'Wang');
    await company.change('POST', `/bank-accounts/${payee}/hold`);
    await july.makeList();
    expect(await july.listed()).to.deep.equal([7, 7, 7]);

    await company.theirs(8, { 2: [299], 3: [100] });
    await company.ours(8, { 2: [299], 3: [100] });
    const { partnerOrgId, platformStationId } = await company.mappingOf(3);
    await insertBookChanges(store, [
      {
        ...{ partnerOrgId: partnerOrgId!, platformStationId: platformStationId!, billYearMonth: monthOf(8) },
        ...{ cause: 'BILL_CHANGED', was: '90.00', now: '100.00', actor: 'Li', note: null },
      },
    ]);
    expect(await ticksOf(await company.submit(8))).to.deep.equal(['OUR_BILL_CHANGED 2']);
  });
});
