/** The open items and bills that a decision takes, and those that it leaves alone. `story.ts` has the defaults. */
import { expect } from 'chai';
import { describeEffects } from '../../../src/domain/owed/decision-options.ts';
import { type BillChange, type Plan, planUndoing } from '../../../src/domain/owed/plan-decision.ts';
import { listSettledMonths } from '../../../src/domain/owed/roof-books.ts';
import { monthOf, numberOf } from '../../ledger/domain/memory-station.ts';
import type { MemoryRoof } from './memory-roof.ts';
import { station } from './story.ts';

const NEXT_YEAR = { untilMonth: monthOf(13) };
const taken = (plan: Plan | string) =>
  typeof plan === 'string'
    ? plan
    : plan.parts.map(({ month, amount }) => `${numberOf(month)}: ${Number(amount)}`).join(', ');

describe('the scope of a decision', () => {
  it('OWE-6 returned rent leaves the owner’s newest payments, or those of the named month', () => {
    const returned = (amount: string | null, month: string | null = null) =>
      taken(
        station()
          .sellFrom(10)
          .propose([100, 100, 100, 100])
          .pay(7)
          .pay(8)
          .submit(9)
          .pay(10)
          .decide('REFUNDED', '0', { partReason: 'NOT_PROPOSED', amount, month }),
      );
    expect([returned('130.00'), returned('30.00', monthOf(7))]).to.deep.equal(['8: 100, 7: 30', '7: 30']);
    expect([returned('200.01'), returned(null)]).to.deep.equal(['AMOUNT_TOO_HIGH', 'AMOUNT_TOO_HIGH']);
  });

  it('OWE-6 a proposal of 130 can be cut by up to 30, unless it is approved', () => {
    const roof = station().propose([130, 130]);
    expect(roof.decide('CUT', '0', { amount: '30.01' })).to.equal('AMOUNT_TOO_HIGH');
    expect((roof.decide('CUT', '0', { amount: '10.00' }) as Plan).bills[0]).to.include({
      cutTo: '120.00',
      raisedTo: null,
    });
    roof.billOf(7)!.isApproved = true;
    expect(roof.offers()).to.deep.equal(['CUT 50 A8']);
  });

  it('OWE-6 a rejected RENT month is paid last, and no rent is paid without a bill to raise', () => {
    const roof = station({ basis: 'RENT', opening: 50 })
      .propose([0, 0])
      .judge(7, 'UNQUALIFIED')
      .beginProposals(9)
      .receive(9);
    expect(taken(roof.decide('PAY', '0'))).to.equal('6: 50, 9: 100, 7: 100');
    expect(station({ opening: 50 }).decide('PAY', '0')).to.equal('NO_BILL_TO_RAISE');
  });

  it('OWE-6 rent that is not due can be waived only by naming its month, and cannot be paid', () => {
    const roof = station({ cycle: 'LAST_YEAR' }).receive(7);
    const july = { month: monthOf(7) };
    expect(
      [roof.decide('GIVEN_UP', '0'), roof.decide('PAY', '0', july), roof.decide('GIVEN_UP', '0', july)].map(
        taken,
      ),
    ).to.deep.equal(['NOTHING_TO_DECIDE', 'NOTHING_TO_DECIDE', '7: 100']);
  });

  it('OWE-6 the missing bill of the running month is entered only by naming its month', () => {
    const roof = () => station().plan(10, 100).plan(11, 100);
    expect(taken(roof().decide('PAY', '0', { partReason: 'NO_BILL' }))).to.equal('10: 100');
    expect(taken(roof().decide('PAY', '0', { partReason: 'NO_BILL', month: monthOf(11) }))).to.equal(
      '11: 100',
    );
    expect(taken(roof().decide('GIVEN_UP', '0'))).to.equal('10: 100, 11: 100');
  });

  it('OWE-6 a waiver of plain rent leaves the frozen amount', () => {
    const roof = station().receive(7, { freeze: 40 });
    roof.decide('GIVEN_UP', '0', { partReason: 'NOT_PROPOSED' });
    expect(roof.itemsOfOwner()).to.deep.equal(['7 FROZEN 40']);
  });

  it('OWE-5 OWE-6 waiting postpones only open work of its own month and reason', () => {
    const roof = station().propose([0, 0, 0]).receive(8, { freeze: 40 });
    expect(roof.decide('WAIT', '0', NEXT_YEAR)).to.equal('NOTHING_TO_DECIDE');
    const august = { month: monthOf(8), partReason: 'NOT_PROPOSED' } as const;
    roof.endMapping(9).decide('WAIT', '0', { ...NEXT_YEAR, ...august });
    roof.decide('GIVEN_UP', '0', { ...august, amount: '10.00' });
    expect(roof.itemsOfOwner()).to.deep.equal([
      '7 NOT_PROPOSED 100!',
      '8 NOT_PROPOSED 50',
      '8 FROZEN 40!',
      '9 NOT_PROPOSED 100!',
    ]);
    expect(roof.sellFrom(8).openItems()[1]).to.include('8 NOT_PROPOSED 60!');
  });

  it('OWE-6 waiting does not lower a debt', () => {
    const roof = station().receive(7, { deduction: 150 }).endMapping(7);
    roof.decide('WAIT', '0', NEXT_YEAR);
    expect(roof.itemsOfOwner()).to.deep.equal(['7 PAID_TOO_MUCH -50']);
  });

  it('OWE-6 an advance falls by deductions, and by its own owner’s refund after the ownership has ended', () => {
    const roof = station({ basis: 'RENT' })
      .receive(7, { preRent: 50 })
      .pay(7)
      .receive(8, { deduction: 10, freeze: 5 })
      .pay(8);
    const refund = { partReason: 'ADVANCE', amount: '15.00' } as const;
    expect(roof.decide('REFUNDED', '0', refund)).to.equal('NOTHING_TO_DECIDE');
    roof.approve('GIVEN_UP').sellFrom(9).receive(9, { preRent: 20 }).pay(9);
    expect(roof.decide('REFUNDED', '0')).to.equal('NOTHING_TO_DECIDE');
    roof.decide('REFUNDED', '0', refund);
    roof.decide('WAIT', '0', { ...NEXT_YEAR, partReason: 'ADVANCE' });
    expect(roof.openItems()).to.deep.equal(['8 ADVANCE -25', '9 ADVANCE -20']);
  });

  it('OWE-6 only a refund or a write-off of a payment settles its month', () => {
    const debt = {
      reason: 'PAID_TOO_MUCH',
      partnerOrgId: 'A',
      month: monthOf(7),
      paymentId: 'order 1',
      amount: '20.00',
    } as const;
    const parts = [debt, { ...debt, paymentId: null }];
    expect(
      (['REFUNDED', 'WRITTEN_OFF', 'OFFSET'] as const).map((kind) => listSettledMonths({ kind, parts })),
    ).to.deep.equal([[debt], [debt], []]);
  });

  it('OWE-6 the effects name the months and each bill’s new amount', () => {
    const [raise] = station().propose([0, 0, 0]).approve('PAY').decisions;
    expect(describeEffects(raise!, 'en').join('; ')).to.match(
      /^2025-07 – 2025-09 .* 300.00; Bill of 2025-09: 0.00 → 300.00$/,
    );
    const [cut] = station().propose([130]).approve('CUT').decisions;
    expect(describeEffects(cut!, 'zh')).to.deep.equal(['2025-07 账单：130.00 → 100.00']);
  });
});

describe('undoing a decision', () => {
  function undoFirst(roof: MemoryRoof) {
    const undone = planUndoing(roof.books(), roof.decisions[0]!);
    return 'code' in undone ? undone.code : undone.map(({ raisedTo, cutTo }) => [raisedTo, cutTo]);
  }

  it('OWE-6 is refused after a later cut or raise of the same bill', () => {
    for (const [kind, proposal] of [
      ['CUT', 130],
      ['PAY', 0],
    ] as const) {
      const roof = station().propose([proposal]);
      roof.decide(kind, '0', { amount: '10.00' });
      expect(undoFirst(roof)).to.deep.equal([[null, null]]);
      expect(undoFirst(roof.approve(kind))).to.equal('LATER_DECISION');
    }
  });

  it('OWE-6 a supplementary payment can be undone until it is paid, also if its bill was paid above the proposal before', () => {
    const roof = station().propose([0]).payByHand(7, 60).approve('PAY');
    expect(undoFirst(roof)).to.deep.equal([[null, null]]);
    expect(undoFirst(roof.pay(7))).to.equal('ORDER_RELIES');
  });

  it('OWE-6 the effect of undoing a supplementary payment names the cut to which its bill returns', () => {
    const roof = station().propose([130]).approve('CUT').plan(7, 150).judge(7, 'VERIFIED').approve('PAY');
    const bills = planUndoing(roof.books(), roof.decisions[1]!) as BillChange[];
    expect(describeEffects({ parts: [], bills }, 'en')).to.deep.equal(['Bill of 2025-07: 150.00 → 100.00']);
  });

  it('OWE-6 a cut can be undone whatever has been paid', () => {
    expect(undoFirst(station().propose([130]).approve('CUT').payByHand(7, 140))).to.deep.equal([
      [null, null],
    ]);
  });

  it('OWE-6 a write-off can be undone until an order has taken the rent that it has freed', () => {
    const roof = station().receive(7, { deduction: 150 }).approve('WRITTEN_OFF').receive(8, { preRent: 100 });
    expect(undoFirst(roof)).to.deep.equal([]);
    expect(undoFirst(roof.submit(8))).to.equal('ORDER_RELIES');
  });
});
