/** The pure rules of the transfer trail. The order was submitted on 1 October. */
import { expect } from 'chai';
import { purposeOf, purposeOfRent } from '../../src/domain/payments/lists/transfer.ts';
import { type PlanRow, rowText } from '../../src/domain/rent-plans/rent-plan.ts';
import type { Fact } from '../../src/domain/reports/transfer-trail/facts.ts';
import {
  type MonthRecords,
  monthFacts,
  type PlanRecords,
} from '../../src/domain/reports/transfer-trail/month-facts.ts';
import { paidMonthsOf } from '../../src/domain/reports/transfer-trail/paid-months.ts';
import {
  type Booking,
  resultFacts,
  stateFact,
} from '../../src/domain/reports/transfer-trail/result-facts.ts';
import { readSearch } from '../../src/domain/reports/transfer-trail/search.ts';

const REFERENCE = 'RT7K2M9QX4B1ZD';
const [BEFORE, ORDERED, AFTER] = ['2025-09-01', '2025-10-01', '2025-11-01'].map(
  (day) => `${day}T02:00:00.000Z`,
) as [string, string, string];

describe('the search for a transfer', () => {
  for (const typed of [
    ' rt7k 2m9q x4b1 zd\n',
    'ＲＴ７Ｋ２Ｍ９ＱＸ４Ｂ１ＺＤ',
    `${REFERENCE} 7-9月租金`,
    'RT7K2M\u200b9QX4B1ZD',
  ])
    it(`TRL-1 finds the reference in ${JSON.stringify(typed)}`, () => {
      expect(readSearch(typed).references).to.eql([REFERENCE]);
    });

  it('TRL-1 tries a serial number as typed, without spaces, and in both cases', () => {
    expect(readSearch("'ａb 12").serialNos).to.include.members(['ab 12', 'ab12', 'AB12']);
    expect(readSearch(' \u3000')).to.eql({ references: [], serialNos: [] });
  });
});

describe('the months that a transfer has paid', () => {
  function paid(purpose: string | null, billMonth: string, allocated = [billMonth]) {
    const { fact } = paidMonthsOf({ reference: REFERENCE, purpose, billMonths: [billMonth], allocated });
    return `${fact.known} ${fact.text.en.replace(/ · .*inferred/, ', inferred')}`;
  }
  const naming = (...months: string[]) => purposeOf(REFERENCE, months);

  it('TRL-4 are those of its purpose, also if the payment is allocated to other months today', () => {
    const quarter = ['2025-07', '2025-08', '2025-09'];
    expect(paid(naming(...quarter), '2025-09', quarter)).to.equal('THEN 2025-07 2025-08 2025-09');
    expect(paid(naming(...quarter), '2025-09')).to.equal('THEN 2025-07 2025-08 2025-09, inferred');
    expect(paid(naming('2025-10', '2025-12'), '2026-01')).to.equal('THEN 2025-10 2025-12, inferred');
    expect(paid(naming('2025-12', '2026-01'), '2026-01')).to.equal('THEN 2025-12 2026-01');
  });

  it('TRL-4 are those of today if no purpose names them all', () => {
    const scattered = ['2024-01', '2024-05', '2025-03', '2025-09'];
    const withOpening = purposeOfRent(REFERENCE, [{ month: '2025-09', isOpening: true }]);
    expect(paid(naming(...scattered), '2025-09', scattered)).to.equal(`TODAY ${scattered.join(' ')}`);
    expect(paid(withOpening, '2025-09')).to.equal('TODAY 2025-09');
    expect(paid(null, '2025-09')).to.equal('TODAY 2025-09');
  });
});

describe('a month in the trail of a transfer', () => {
  const bill = { rent: '100.00', changeTime: BEFORE, createTime: BEFORE, delFlag: 0 };
  const theirs = { ...bill, raisedTo: null, cutTo: null, acceptNo: '1', verifiedByRule: 0 };
  const ordered = {
    amount: '100.00',
    rent: '100.00',
    approval: null,
    ourRent: null,
    verifiedBy: null,
    verifiedTime: null,
    reason: null,
  };
  const entry = <State>(time: string, before: State | null, after: State | null, actor = 'Lin') => ({
    time,
    before,
    after,
    actor,
    reason: null,
  });
  const row = (price: string): PlanRow => ({
    firstDay: '2025-01-01',
    lastDay: '2044-12-31',
    unit: 'MONTH',
    price,
    panels: null,
  });

  function shown(
    name: Fact['name'],
    changes: Partial<MonthRecords>,
    isLogComplete = true,
    plan: PlanRecords = { stored: null, log: [] },
  ) {
    const records = { month: '2025-09', ours: bill, theirs, ordered, ourLog: [], verdictLog: [], ...changes };
    const facts = monthFacts(records, plan, { time: ORDERED, isLogComplete }).filter(
      (one) => one.name === name,
    );
    return facts
      .map(({ known, amount, actor }) => [known, amount ?? actor ?? []].flat().join(' '))
      .join(', ');
  }

  it('TRL-3 a changed plan is read from the audit log, unless retention may have removed an earlier change', () => {
    const log = [entry(AFTER, { rentPlan: [rowText(row('100'))] }, { rentPlan: [rowText(row('80'))] })];
    const plan = { stored: { rows: [row('80')], changeTime: AFTER }, log };
    expect(shown('CALCULATION', {}, true, plan)).to.equal('THEN 100.00');
    expect(shown('CALCULATION', {}, false, plan)).to.equal('TODAY 80.00');
    expect(shown('CALCULATION', {}, true, { ...plan, log: [{ ...log[0]!, before: null }] })).to.equal('THEN');
  });

  it('TRL-3 our changed bill is read from the audit log, or else from the order’s copy', () => {
    const ours = { ...bill, rent: '80.00', changeTime: AFTER };
    expect(shown('OUR_BILL', { ours, ourLog: [entry(AFTER, bill, ours)] })).to.equal(
      'THEN 100.00, TODAY 80.00',
    );
    expect(shown('OUR_BILL', { ours, ordered: { ...ordered, ourRent: '98.00' } }, false)).to.equal(
      'THEN 98.00, TODAY 80.00',
    );
    expect(shown('OUR_BILL', { ours }, false)).to.equal('NOT_RECORDED, TODAY 80.00');
    expect(shown('OUR_BILL', { ours: { ...ours, createTime: AFTER } }, false)).to.equal('THEN, TODAY 80.00');
  });

  it('TRL-3 of a partner’s bill that was pushed again, only the rent in the order is known', () => {
    const pushed = { ...theirs, rent: '80.00', changeTime: AFTER };
    expect(shown('PARTNER_BILL', { theirs: pushed })).to.equal('THEN 100.00, TODAY 80.00');
    expect(shown('PARTNER_BILL', { theirs: pushed, ordered: null })).to.equal('NOT_RECORDED, TODAY 80.00');
  });

  it('TRL-3 the verification is the last one before the order, and never a later one', () => {
    const verified = (time: string, actor: string) =>
      entry(time, null, { partnerQueryStatus: 'VERIFIED' }, actor);
    const byRule = { ...theirs, verifiedByRule: 1 };
    expect(
      shown('VERIFICATION', { verdictLog: [verified(BEFORE, 'Lin'), verified(AFTER, 'Wang')] }),
    ).to.equal('THEN Lin');
    expect(shown('VERIFICATION', { verdictLog: [verified(AFTER, 'Wang')] })).to.equal('NOT_RECORDED');
    expect(shown('VERIFICATION', { ordered: { ...ordered, verifiedBy: 'Lin' } })).to.equal('THEN Lin');
    expect(shown('VERIFICATION', { theirs: byRule })).to.equal('THEN');
    expect(shown('VERIFICATION', { theirs: { ...byRule, changeTime: AFTER } })).to.equal('TODAY');
  });
});

describe('the results of a transfer', () => {
  const booked = (outcome: Booking['outcome'], amount: string | null, orderBillId = '1'): Booking => ({
    ...{ outcome, amount, orderBillId, eventId: `${outcome}-${orderBillId}` },
    ...{ resultTime: AFTER, time: AFTER, reason: null, actor: null },
  });
  const paid = [booked('PAID', '90.00'), booked('PAID', '110.00', '2')];
  const state = (bookings: readonly Booking[], isWithdrawn = false) =>
    stateFact('200.00', bookings, [], isWithdrawn).text.en;

  it('TRL-5 equal results of its bills are one result, also without a stored bank result', () => {
    const facts = resultFacts([...paid, booked('REVERSED', '-90.00')], []);
    expect(facts.map(({ amount }) => amount)).to.eql(['200.00', '-90.00']);
  });

  it('TRL-5 the state follows from the money that is booked', () => {
    expect(state(paid, true)).to.equal('Paid');
    expect(state([...paid, booked('REVERSED', '-90.00')])).to.equal(
      'The paid amount differs from the transfer',
    );
    expect(state([paid[0]!, booked('REVERSED', '-90.00')])).to.equal('Reversed');
    expect(state([booked('FAILED', null)])).to.equal('Failed');
    expect(state([], true)).to.equal('Withdrawn');
  });
});
