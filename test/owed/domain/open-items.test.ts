/**
 * One example for each rule that only unusual stations meet; `story.ts` has the defaults.
 * Each owner's open items are month, reason and amount, with `!` behind open work.
 */
import { expect } from 'chai';
import { station } from './story.ts';

describe('the open items of unusual stations', () => {
  it('OWE-4 after two swapped payments, a third to the buyer returns each payment to its own owner’s rent', () => {
    const roof = station().receive(7).receive(8).sellFrom(8).payByHand(7, 100, 8).payByHand(8, 100, 7);
    expect(roof.payByHand(8, 100).openItems()).to.deep.equal(['', '7 BILL_OVERPAID -100!']);
  });

  it('AMT-5 a bill takes its kept excess of 30 before older rent', () => {
    const roof = station().receive(8, { preRent: 130 }).keepExcess(8, 30).plan(7, 150);
    expect(roof.openItems()).to.deep.equal(['7 TO_PAY 100, 7 NO_BILL 50, 8 NOT_PROPOSED 100, 8 TO_PAY 30']);
  });

  it('OWE-3 rent that a raise will pay is still owed', () => {
    const roof = station().receive(7).approve('PAY');
    expect(roof.openItems()).to.deep.equal(['7 TO_PAY 100']);
  });

  it('OWE-7 a proposal that is 0.50 short leaves only a rounding', () => {
    const roof = station({ allowance: 1 }).receive(7, { preRent: 100 }).receive(8).push(8, { preRent: 99.5 });
    expect(roof.openItems()).to.deep.equal(['7 TO_PAY 100, 8 TO_CHECK 99.5, 8 ROUNDING 0.5']);
  });

  it('OWE-7 an overpaid bill is no rounding', () => {
    const roof = station({ allowance: 1 }).book(9, 100.5, null).push(9, { preRent: 100 });
    expect(roof.openItems()).to.deep.equal(['9 BILL_OVERPAID -0.5!, 9 PAID_TOO_MUCH -100']);
  });

  it('OWE-7 the roundings of two months are one open item', () => {
    const roof = station({ allowance: 1 })
      .receive(7, { preRent: 130 })
      .receive(8, { preRent: 200 })
      .payByHand(8, 100.5)
      .payByHand(7, 100.5);
    expect(roof.openItems()).to.deep.equal(['8 ROUNDING -1']);
  });

  it('OWE-7 a payment that is 0.50 too high begins no further month', () => {
    const roof = station({ allowance: 1 })
      .plan(7, 100)
      .receive(8, { preRent: 99.5, deduction: 150 })
      .plan(9, 100)
      .payByHand(7, 100.5);
    expect(roof.openItems()).to.deep.equal(['7 ROUNDING -0.5, 9 NO_BILL 50']);
  });

  it('OWE-7 a payment that is 0.50 too high makes up for one that was 0.50 short', () => {
    const roof = station()
      .receive(7)
      .receive(8)
      .judge(8, 'UNQUALIFIED')
      .handOver({ from: 8, allowance: 1 })
      .payByHand(9, 100)
      .changeCompany(9)
      .receive(8, { preRent: 99.5 })
      .pay(8)
      .book(7, 100.5, null);
    expect(roof.openItems()).to.deep.equal(['9 PAID_TOO_MUCH -100']);
  });

  it('OWE-1 a negative opening balance takes over no rent', () => {
    const roof = station({ basis: 'RENT' }).receive(7).handOver({ from: 8, opening: -50 });
    expect(roof.openItems()).to.deep.equal(['7 TO_PAY 100, 7 PAID_TOO_MUCH -50!']);
  });

  it('OWE-1 a partner’s own bills do not use up the rent that it has taken over', () => {
    const roof = station({ opening: 150 }).handOver({ from: 8, basis: 'RENT', opening: 150 }).receive(8);
    expect(roof.openItems()).to.deep.equal(['6 NOT_PROPOSED 150, 8 TO_PAY 100']);
  });

  it('OWE-1 the former partner’s debt does not use up the rent that is taken over', () => {
    const roof = station({ opening: -50 }).receive(7).plan(8, 100).handOver({ from: 8, opening: 150 });
    expect(roof.openItems()).to.deep.equal(['7 NOT_PROPOSED 50, 8 NOT_PROPOSED 100']);
  });

  it('OWE-1 a later opening balance is rent if the former partner has none', () => {
    const roof = station().handOver({ from: 8, opening: 150 }).plan(7, 150);
    expect(roof.openItems()).to.deep.equal(['7 NOT_PROPOSED 150, 7 NO_BILL 150']);
  });

  it('OWE-1 only the former partner’s payments explain a negative opening balance', () => {
    const roof = station()
      .receive(7)
      .plan(8, 100)
      .payByHand(8, 200)
      .handOver({ from: 8, opening: -50 })
      .payByHand(7, 100);
    expect(roof.openItems()).to.deep.equal(['7 PAID_TOO_MUCH -50, 8 PAID_TOO_MUCH -100!']);
  });

  it('OWE-1 an unpaid order explains no negative opening balance', () => {
    const roof = station({ basis: 'RENT' })
      .receive(8)
      .receive(9)
      .pay(8)
      .submit(9)
      .handOver({ from: 8, opening: -50 })
      .plan(9, 60);
    expect(roof.openItems()).to.deep.equal(['9 IN_ORDER 10']);
  });

  it('OWE-1 deductions help to explain a negative opening balance', () => {
    const roof = station()
      .receive(7)
      .receive(8)
      .receive(9, { deduction: 30 })
      .payByHand(8, 200)
      .book(7, 100.5, null)
      .handOver({ from: 8, opening: -50 });
    expect(roof.openItems()).to.deep.equal(['8 BILL_OVERPAID -50!']);
  });

  it('OWE-1 an unpaid order does not decide which partner’s rent counts', () => {
    const roof = station({ basis: 'RENT' }).receive(9).submit(9).handOver({ from: 8 }).plan(9, 60);
    expect(roof.openItems()).to.deep.equal(['9 IN_ORDER 60']);
  });

  it('OWE-1 the next partner’s unverified bill does not replace our rent', () => {
    const roof = station().receive(9).handOver({ from: 8 }).push(9);
    expect(roof.openItems()).to.deep.equal(['9 NOT_PROPOSED 100!']);
  });

  it('OVP-1 a deduction above the rent is a debt, and no overpaid bill', () => {
    const roof = station().receive(9, { deduction: 150 }).payByHand(9, 200);
    expect(roof.openItems()).to.deep.equal(['9 PAID_TOO_MUCH -50, 9 BILL_OVERPAID -200!']);
  });

  it('OVP-1 two payments share their bill’s overpaid amount', () => {
    const roof = station()
      .plan(7, 100)
      .receive(9, { preRent: 100, rent: 60 })
      .pay(9)
      .payByHand(8, 100.5)
      .payByHand(9, 40);
    expect(roof.openItems()).to.deep.equal([
      '8 PAID_TOO_MUCH -0.5, 9 BILL_OVERPAID -40!, 9 PAID_TOO_MUCH -40',
    ]);
  });

  it('OVP-1 paying the right owner settles no overpaid bill', () => {
    const roof = station()
      .receive(7, { preRent: 100 })
      .receive(8)
      .sellFrom(8)
      .handOver({ from: 8 })
      .payByHand(7, 200, 8)
      .receive(7)
      .approve('PAY_RIGHT_OWNER', 7);
    expect(roof.openItems()).to.deep.equal(['7 BLOCKED 100', '7 BILL_OVERPAID -200!, 8 NOT_PROPOSED 100!']);
  });

  it('OVP-1 a refund in the account lowers the bill’s overpaid amount', () => {
    const roof = station().receive(9, { preRent: 100, rent: 60 }).book(9, 100.5, null).approve('REFUNDED');
    expect(roof.openItems()).to.deep.equal(['9 PAID_TOO_MUCH -0.5']);
  });

  it('OVP-1 a deduction that is written off leaves the bill overpaid', () => {
    const roof = station().receive(9, { deduction: 150 }).payByHand(9, 200).approve('WRITTEN_OFF');
    expect(roof.openItems()).to.deep.equal(['9 BILL_OVERPAID -200!']);
  });

  it('OWE-6 a waiver of a frozen amount takes that amount first', () => {
    const roof = station({ opening: 150 })
      .receive(7, { freeze: 40 })
      .receive(8)
      .receive(9, { preRent: 300 })
      .approve('GIVEN_UP')
      .book(9, 100, null)
      .payByHand(8, 100);
    expect(roof.openItems()).to.deep.equal(['7 BLOCKED 10, 8 BLOCKED 90']);
  });

  it('OWE-6 the seller’s waiver of a month that was sold takes no other month', () => {
    const roof = station()
      .plan(7, 100)
      .receive(8, { preRent: 300 })
      .receive(9)
      .approve('GIVEN_UP')
      .sellFrom(9);
    expect(roof.openItems()).to.deep.equal(['7 BLOCKED 100, 8 BLOCKED 100', '9 NOT_PROPOSED 100']);
  });

  it('OWE-6 an offset against a month that was sold becomes a debt again', () => {
    const roof = station({ basis: 'RENT' })
      .receive(8, { freeze: 40 })
      .receive(9, { deduction: 150 })
      .approve('OFFSET')
      .sellFrom(8);
    expect(roof.openItems()).to.deep.equal([
      '7 NOT_PROPOSED 40!, 8 PAID_TOO_MUCH -40!',
      '8 TO_PAY 60, 8 FROZEN 40, 9 PAID_TOO_MUCH -50!',
    ]);
  });

  it('OWE-6 the seller’s write-off does not apply to the buyer’s debt', () => {
    const roof = station().receive(9, { deduction: 150 }).approve('WRITTEN_OFF').sellFrom(8);
    expect(roof.openItems()).to.deep.equal(['', '9 PAID_TOO_MUCH -50']);
  });

  it('OWE-6 a refund whose debt has ended is owed in a month of its own owner', () => {
    const roof = station({ basis: 'RENT' })
      .payByHand(9, 100)
      .sellFrom(8)
      .receive(9, { deduction: 150 })
      .approve('REFUNDED', 8)
      .push(9);
    expect(roof.openItems()).to.deep.equal(['9 PAID_TOO_MUCH -100!', '9 NOT_PROPOSED 150!']);
  });

  it('OWE-2 a negative opening balance is allocated before all bills', () => {
    const roof = station().receive(7, { preRent: 100 }).receive(8).handOver({ from: 9, opening: -50 });
    expect(roof.openItems()).to.deep.equal(['7 BLOCKED 50, 8 NOT_PROPOSED 100!']);
  });

  it('OWE-2 a proposal takes its own partner’s rent before older rent', () => {
    const roof = station({ opening: 150 }).handOver({ from: 9 }).receive(9, { preRent: 100 });
    expect(roof.openItems()).to.deep.equal(['6 NOT_PROPOSED 150!, 9 TO_PAY 100']);
  });

  it('OWE-2 a deduction above the rent does not lower the proposal', () => {
    const roof = station({ basis: 'RENT' })
      .plan(8, 100)
      .handOver({ from: 9 })
      .receive(9, { preRent: 100, deduction: 150 });
    expect(roof.openItems()).to.deep.equal(['8 BLOCKED 100, 9 PAID_TOO_MUCH -50']);
  });

  it('OWE-2 the payment of a raised RENT bill takes its own month first', () => {
    const roof = station({ basis: 'RENT', opening: 150 }).receive(9).approve('PAY').payByHand(9, 100);
    expect(roof.openItems()).to.deep.equal(['6 TO_PAY 150']);
  });

  it('OWE-2 the order of a raised RENT bill leaves its frozen amount', () => {
    const roof = station({ basis: 'RENT', opening: 150 }).receive(7, { freeze: 40 }).approve('PAY').submit(7);
    expect(roof.openItems()).to.deep.equal(['6 IN_ORDER 150, 7 IN_ORDER 60, 7 FROZEN 40']);
  });

  it('OWE-2 rent that was taken over does not let a proposal pay a later month', () => {
    const roof = station().receive(8).handOver({ from: 9, opening: 150 }).receive(7, { preRent: 200 });
    expect(roof.openItems()).to.deep.equal(['7 TO_PAY 100, 8 NOT_PROPOSED 100']);
  });

  it('OWE-2 a debt takes its own company’s rent before an older opening balance', () => {
    const roof = station({ opening: 150 }).receive(8, { deduction: 150 }).receive(9).changeCompany(8);
    expect(roof.openItems()).to.deep.equal(['6 NOT_PROPOSED 150!, 9 NOT_PROPOSED 50']);
  });

  it('OWE-2 a debt takes its own partner’s rent before the next partner’s', () => {
    const roof = station({ opening: 150 }).receive(7, { deduction: 150 }).handOver({ from: 8 }).plan(8, 100);
    expect(roof.openItems()).to.deep.equal(['6 NOT_PROPOSED 100!, 8 NO_BILL 100']);
  });

  it('OWE-2 the buyer’s debt does not take the seller’s rent that was taken over', () => {
    const roof = station()
      .receive(8)
      .handOver({ from: 9, opening: 150 })
      .receive(9, { deduction: 150 })
      .sellFrom(9);
    expect(roof.openItems()).to.deep.equal(['8 NOT_PROPOSED 100!', '9 PAID_TOO_MUCH -50']);
  });

  it('OWE-2 a debt first takes the rent that its partner has taken over', () => {
    const roof = station({ opening: 150 })
      .receive(7, { preRent: 200 })
      .handOver({ from: 8, opening: 150 })
      .receive(9)
      .receive(8, { deduction: 150 });
    expect(roof.openItems()).to.deep.equal(['6 TO_PAY 150, 7 TO_PAY 50, 9 NOT_PROPOSED 100']);
  });

  it('OWE-2 a payment takes over the rent of an order', () => {
    const roof = station()
      .receive(7, { preRent: 100 })
      .plan(8, 100)
      .receive(9, { preRent: 300 })
      .approve('CUT')
      .book(8, 100.5, null)
      .submit(7);
    expect(roof.openItems()).to.deep.equal(['7 IN_ORDER 99.5, 9 BLOCKED 99.5, 9 IN_ORDER 0.5']);
  });

  it('OWE-2 with RENT, a debt is allocated to the opening balance', () => {
    const roof = station({ basis: 'RENT', opening: 150 }).receive(9, { deduction: 150 });
    expect(roof.openItems()).to.deep.equal(['6 NOT_PROPOSED 100!']);
  });

  it('OWE-2 the buyer’s unpaid proposal is not allocated to the seller’s rent', () => {
    const roof = station().receive(7).receive(9, { preRent: 200 }).sellFrom(8);
    expect(roof.openItems()).to.deep.equal(['7 NOT_PROPOSED 100!', '9 BLOCKED 100']);
  });

  it('OWE-2 with LAST_BILL, a proposal may pay up to our newest bill', () => {
    const roof = station().handOver({ from: 9, cycle: 'LAST_BILL' }).receive(9).receive(7, { preRent: 300 });
    expect(roof.openItems()).to.deep.equal(['7 BLOCKED 100, 9 BLOCKED 100']);
  });

  it('OWE-2 with LAST_BILL, our bills for another partner do not count', () => {
    const roof = station().receive(8).handOver({ from: 8, cycle: 'LAST_BILL' }).payByHand(7, 200);
    expect(roof.openItems()).to.deep.equal(['7 PAID_TOO_MUCH -200, 8 NOT_PROPOSED 100!']);
  });

  it('OWE-5 a debt is no open work if the newest bill is a proposal', () => {
    const roof = station({ basis: 'RENT' })
      .receive(7)
      .receive(9)
      .handOver({ from: 9 })
      .receive(9, { deduction: 150 });
    expect(roof.openItems()).to.deep.equal(['7 TO_PAY 100, 9 PAID_TOO_MUCH -50']);
  });

  it('OWE-5 with LAST_BILL, rent that is not proposed waits for further bills', () => {
    const roof = station({ cycle: 'LAST_BILL' }).receive(9);
    expect(roof.openItems()).to.deep.equal(['9 NOT_PROPOSED 100']);
  });

  it('OWE-5 another partner’s bill does not make rent open work', () => {
    const roof = station()
      .receive(7)
      .handOver({ from: 8, cycle: 'QUARTER_AHEAD' })
      .plan(8, 100)
      .receive(9)
      .judge(9, 'UNQUALIFIED');
    expect(roof.openItems()).to.deep.equal(['7 NOT_PROPOSED 100!, 8 NO_BILL 100, 9 NOT_PROPOSED 100']);
  });

  it('OWE-5 the seller’s debt is no open work before the seller’s last month is due', () => {
    const roof = station().receive(8).handOver({ from: 9, cycle: 'LAST_YEAR' }).payByHand(8, 200).sellFrom(9);
    expect(roof.openItems()).to.deep.equal(['8 PAID_TOO_MUCH -100', '']);
  });

  it('AMT-5 a debt does not take an excess that was approved for the bill', () => {
    const roof = station().receive(7, { preRent: 300, deduction: 150 }).keepExcess(7, 30);
    expect(roof.openItems()).to.deep.equal(['7 BLOCKED 30, 7 PAID_TOO_MUCH -50']);
  });

  it('AMT-5 an earlier payment does not take an excess that was approved for the bill', () => {
    const roof = station().receive(9, { preRent: 200 }).payByHand(8, 200).book(9, 40, null).keepExcess(9, 30);
    expect(roof.openItems()).to.deep.equal(['8 PAID_TOO_MUCH -140, 9 BLOCKED 30']);
  });

  it('AMT-5 a proposal’s kept excess is earned, although we have no bill', () => {
    const roof = station().push(7, { preRent: 100 }).keepExcess(7, 30).payByHand(7, 100);
    expect(roof.openItems()).to.deep.equal(['7 PAID_TOO_MUCH -70']);
  });

  it('OVP-4 30 of an overpaid 50 are written off, so only 20 are allocated to the next month', () => {
    const roof = station().receive(7, { preRent: 100 }).receive(8).payByHand(7, 150);
    roof.billOf(7)!.writtenOff = '30.00';
    expect(roof.openItems()).to.deep.equal(['8 NOT_PROPOSED 80']);
  });

  it('PAY-8 two payments share the 100 of an approved second payment', () => {
    const roof = station({ basis: 'RENT' }).receive(8).pay(8).handOver({ from: 8, basis: 'RENT' }).receive(8);
    roof.billOf(8)!.second = { worth: '100.00', paidToOthers: '100.00' };
    expect(roof.payByHand(8, 60).payByHand(8, 60).openItems()).to.deep.equal(['8 BILL_OVERPAID -20!']);
  });

  it('OWE-2 a bank result that waits for a clerk is allocated to later months like a payment', () => {
    const roof = station().receive(7).receive(8).payByHand(7, 150);
    roof.payments[0]!.state = 'REPORTED';
    expect(roof.refresh().openItems()).to.deep.equal(['7 IN_ORDER 100, 8 IN_ORDER 50, 8 NOT_PROPOSED 50']);
  });

  it('OWE-2 a debt takes over its own company’s order before it takes the next company’s rent', () => {
    const roof = station()
      .receive(7, { preRent: 100 })
      .submit(7)
      .receive(8, { deduction: 150 })
      .receive(9)
      .changeCompany(9);
    expect(roof.openItems()).to.deep.equal(['7 IN_ORDER 50, 9 IN_ORDER 50, 9 NOT_PROPOSED 50']);
  });

  it('OWE-6 a write-off of 50 gives the owner no claim when its payment comes back', () => {
    const roof = station()
      .receive(7, { preRent: 100 })
      .pay(7)
      .plan(7, 50)
      .judge(7, 'VERIFIED')
      .approve('WRITTEN_OFF');
    expect(roof.settle(roof.payments[0]!, 0).accounts()[0]!.balance).to.equal('50.00');
  });
});
