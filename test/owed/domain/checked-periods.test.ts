/**
 * One example for each rule that only unusual stations meet; `story.ts` has the defaults.
 * A bill is named by partner and month, and has its result and excess; "across" means `crossesPeriods`.
 */
import { expect } from 'chai';
import { station } from './story.ts';

describe('the proposal check at unusual stations', () => {
  it('AMT-10 the opening balance belongs to the first owner', () => {
    const roof = station({ opening: 150 }).receive(7, { preRent: 300 }).sellFrom(8);
    expect(roof.checks()).to.deep.equal({ A7: 'HELD 50' });
  });

  it('AMT-4 a deduction that is not due lowers an earlier bill only by the part above its rent', () => {
    const roof = station({ cycle: 'LAST_YEAR' }).receive(7, { preRent: 200 }).receive(8, { deduction: 150 });
    expect(roof.checks()).to.deep.equal({ A7: 'HELD 150' });
  });

  it('AMT-4 our rent after the end of a mapping does not count', () => {
    const roof = station().receive(7, { preRent: 130 }).plan(8, 100).payByHand(8, 200).handOver({ from: 8 });
    expect(roof.checks()).to.deep.equal({ A7: 'HELD 230' });
  });

  it('AMT-10 rent that another owner has got counts as paid in its own month', () => {
    const roof = station({ opening: 150 }).receive(8, { preRent: 100 }).payByHand(9, 200).sellFrom(8);
    expect(roof.checks()).to.deep.equal({ A8: 'HELD 50' });
  });

  it('AMT-10 a payment that is allocated to the former partner’s opening balance does not count', () => {
    const roof = station({ opening: 150 })
      .handOver({ from: 8 })
      .receive(8, { preRent: 200 })
      .payByHand(9, 100);
    expect(roof.checks()).to.deep.equal({ B8: 'HELD 150' });
  });

  it('AMT-10 a month that both partners have counts as paid for each', () => {
    const roof = station().plan(7, 100).handOver({ from: 8 }).receive(7, { preRent: 100 }).payByHand(8, 200);
    expect(roof.checks()).to.deep.equal({ B7: 'HELD 200' });
  });

  it('AMT-10 a refund that we owe the seller again is unclaimed rent', () => {
    const roof = station().receive(8, { preRent: 100, deduction: 150 }).approve('REFUNDED').sellFrom(8);
    expect(roof.checks()).to.deep.equal({ A8: 'HELD 150 across' });
  });

  it('AMT-10 a waiver after the end of the mapping does not lower its sum', () => {
    const roof = station()
      .receive(7, { preRent: 200 })
      .plan(9, 100)
      .handOver({ from: 8 })
      .approve('GIVEN_UP');
    expect(roof.checks()).to.deep.equal({ A7: 'HELD 100' });
  });

  it('AMT-10 a prepayment of a month that is not due counts once', () => {
    const roof = station({ cycle: 'LAST_YEAR' }).receive(9, { preRent: 100 }).payByHand(8, 200);
    expect(roof.checks()).to.deep.equal({ A9: 'HELD 200' });
  });

  it('AMT-10 a payment of the seller’s earlier month does not hold the buyer’s bill', () => {
    const roof = station()
      .receive(7)
      .handOver({ from: 8, cycle: 'LAST_YEAR' })
      .receive(9, { preRent: 100 })
      .book(8, 100, null)
      .sellFrom(8);
    expect(roof.checks()).to.deep.equal({ B9: 'NOT_DUE 0' });
  });

  it('AMT-10 a payment that is allocated to the former partner’s month does not count', () => {
    const roof = station().receive(9).handOver({ from: 8 }).payByHand(9, 100).receive(8, { preRent: 200 });
    expect(roof.checks()).to.deep.equal({ B8: 'HELD 100' });
  });

  it('AMT-10 a waiver that has lost its month is no debt', () => {
    const roof = station().receive(8, { preRent: 300 }).receive(9).approve('GIVEN_UP').sellFrom(9);
    expect(roof.checks()).to.deep.equal({ A8: 'HELD 200' });
  });

  it('AMT-10 OWE-7 another partner’s rounding is no debt', () => {
    const roof = station()
      .receive(7, { preRent: 200 })
      .handOver({ from: 8, allowance: 1 })
      .book(7, 100.5, null);
    expect(roof.checks()).to.deep.equal({ A7: 'HELD 200' });
  });

  it('AMT-10 an order to the seller cannot use the buyer’s rent of another company', () => {
    const roof = station().receive(8).receive(9, { preRent: 130 }).submit(9).changeCompany(9).sellFrom(8);
    expect(roof.checks()).to.deep.equal({ A9: 'HELD 30' });
  });

  it('AMT-10 an order cannot use the rent of the next company', () => {
    const roof = station({ cycle: 'LAST_BILL' })
      .receive(7, { preRent: 100 })
      .receive(8, { preRent: 300 })
      .receive(9)
      .pay(7)
      .approve('CUT')
      .submit(8)
      .changeCompany(9);
    expect(roof.checks()).to.deep.equal({ A8: 'HELD 100' });
  });

  it('AMT-10 a debt that a negative opening balance repeats counts once', () => {
    const roof = station()
      .receive(7, { deduction: 150 })
      .handOver({ from: 9, opening: -50 })
      .receive(9, { preRent: 130 });
    expect(roof.checks()).to.deep.equal({ B9: 'HELD 80' });
  });

  it('AMT-10 a partner’s own payment lowers the rent that it has taken over once', () => {
    const roof = station()
      .receive(7)
      .plan(8, 100)
      .handOver({ from: 9, opening: 150 })
      .receive(9, { preRent: 130 })
      .payByHand(8, 100.5);
    expect(roof.checks()).to.deep.equal({ B9: 'PASSED 0' });
  });

  it('AMT-10 the seller’s bill takes over none of the buyer’s rent', () => {
    const roof = station()
      .receive(9)
      .handOver({ from: 9, opening: 150 })
      .receive(7, { preRent: 200 })
      .sellFrom(9);
    expect(roof.checks()).to.deep.equal({ B7: 'HELD 100' });
  });

  it('OWE-14 another partner’s proposal does not hold a RENT bill', () => {
    const roof = station({ basis: 'RENT' })
      .receive(7, { freeze: 40 })
      .receive(9, { deduction: 150 })
      .approve('OFFSET')
      .handOver({ from: 9 })
      .receive(7, { preRent: 100 });
    expect(roof.checks()).to.deep.equal({ A7: 'PASSED 0', B7: 'HELD 50' });
  });

  it('OWE-14 a payment of another month’s rent does not hold a RENT bill', () => {
    const roof = station({ basis: 'RENT' })
      .receive(8)
      .handOver({ from: 9, basis: 'RENT' })
      .receive(9)
      .payByHand(9, 200)
      .receive(8);
    expect(roof.checks()).to.deep.equal({ A8: 'PASSED 0', B8: 'PASSED 0' });
  });

  it('AMT-3 with LAST_BILL, correcting an old bill of ours does not move the cut-off', () => {
    const roof = station({ cycle: 'LAST_BILL' }).receive(7).receive(8, { preRent: 130 }).plan(7, 60);
    expect(roof.checks()).to.deep.equal({ A8: 'PASSED 0' });
  });

  it('AMT-10 an excess cannot be the rent of a period that begins later', () => {
    const roof = station()
      .receive(7, { preRent: 300 })
      .push(9, { preRent: 300 })
      .changeCompany(8)
      .keepExcess(9, 30);
    expect(roof.checks()).to.deep.equal({ A7: 'HELD 200', A9: 'HELD 270 across' });
  });

  it('AMT-10 without our bill, the partner’s rent shows that the seller has unclaimed rent', () => {
    const roof = station().receive(9, { preRent: 130 }).sellFrom(9).push(8).receive(7, { preRent: 100 });
    expect(roof.checks()).to.deep.equal({ A7: 'PASSED 0', A9: 'HELD 30 across' });
  });

  it('AMT-10 a rejected bill shows no unclaimed rent', () => {
    const roof = station()
      .handOver({ from: 9 })
      .receive(9, { preRent: 200 })
      .push(7)
      .sellFrom(8)
      .judge(7, 'UNQUALIFIED');
    expect(roof.checks()).to.deep.equal({ B9: 'HELD 100' });
  });

  it('AMT-5 the excess is the larger of those by month and by today', () => {
    const roof = station()
      .plan(7, 100)
      .receive(8, { deduction: 150 })
      .receive(9)
      .approve('GIVEN_UP')
      .push(7, { preRent: 130 });
    expect(roof.checks()).to.deep.equal({ A7: 'HELD 130' });
  });
});
