/**
 * One example for each rule that only unusual stations meet; `story.ts` has the defaults.
 * Each owner's offers are kind and amount, followed by the bills that they change.
 */
import { expect } from 'chai';
import { station } from './story.ts';

describe('the decisions offered at unusual stations', () => {
  it('OWE-6 a bill can be divided between two partners', () => {
    const roof = station({ opening: 150 }).receive(7).handOver({ from: 8 }).receive(8, { preRent: 300 });
    expect(roof.offers()).to.deep.equal(['PAY 50 A7, GIVEN_UP 50, CUT 200 B8, DIVIDE 200 B8 A7']);
  });

  it('OWE-6 a bill can be divided between two companies', () => {
    const roof = station().receive(8).receive(9, { preRent: 200 }).changeCompany(9);
    expect(roof.offers()).to.deep.equal(['CUT 100 A9, DIVIDE 100 A9 A8']);
  });

  it('OWE-6 a bill cannot be divided for a later month', () => {
    const roof = station().receive(7, { preRent: 300 }).receive(9).sellFrom(8);
    expect(roof.offers()).to.deep.equal(['CUT 200 A7', 'PAY 100 A9, GIVEN_UP 100']);
  });

  it('OWE-6 a bill cannot be divided if the other company has no verified bill', () => {
    const roof = station({ opening: 150 })
      .receive(7)
      .receive(9)
      .changeCompany(8)
      .judge(9, 'UNQUALIFIED')
      .receive(8, { preRent: 300 })
      .push(7);
    expect(roof.offers()).to.deep.equal(['GIVEN_UP 150, CUT 200 A8']);
  });

  it('OWE-6 the month of a rejected RENT bill can only be waived', () => {
    const roof = station({ cycle: 'LAST_BILL', basis: 'RENT' }).receive(7).receive(9).judge(9, 'UNQUALIFIED');
    expect(roof.offers()).to.deep.equal(['GIVEN_UP 100']);
  });

  it('OWE-6 an opening balance without any bill can only be waived', () => {
    const roof = station({ opening: 150 });
    expect(roof.offers()).to.deep.equal(['GIVEN_UP 150']);
  });

  it('OWE-6 no payment is offered that the owner’s debt would hold', () => {
    const roof = station({ opening: 150 })
      .receive(7, { deduction: 150 })
      .handOver({ from: 9, basis: 'RENT' })
      .payByHand(7, 200);
    expect(roof.offers()).to.deep.equal(['GIVEN_UP 100, REFUNDED 200, OFFSET 100, WRITTEN_OFF 200']);
  });

  it('OWE-6 paying the right owner raises no bill for other rent that is not due', () => {
    const roof = station()
      .plan(8, 100)
      .handOver({ from: 9, cycle: 'LAST_YEAR' })
      .receive(9)
      .sellFrom(8)
      .payByHand(8, 200, 7);
    expect(roof.offers()).to.deep.equal([
      'REFUNDED 100, REFUNDED 100, WRITTEN_OFF 100',
      'SETTLED 100, PAY_RIGHT_OWNER 100',
    ]);
  });

  it('OWE-6 the right owner can be paid before the misdirected month is due', () => {
    const roof = station({ cycle: 'LAST_YEAR' }).receive(9).payByHand(9, 200).sellFrom(8);
    expect(roof.offers()).to.deep.equal(['REFUNDED 100', 'SETTLED 100, PAY_RIGHT_OWNER 100 A9']);
  });

  it('OWE-6 paying the right owner raises no bill that asks for the rent already', () => {
    const roof = station()
      .receive(7)
      .payByHand(7, 100)
      .receive(9, { preRent: 99.5 })
      .pay(9)
      .receive(9, { preRent: 200 })
      .sellFrom(9);
    expect(roof.offers()).to.deep.equal(['REFUNDED 99.5', 'CUT 100 A9, SETTLED 99.5, PAY_RIGHT_OWNER 99.5']);
  });

  it('OWE-6 paying the right owner raises no bill of another owner', () => {
    const roof = station().receive(7).receive(8).sellFrom(8).judge(7, 'UNQUALIFIED').payByHand(7, 200, 8);
    expect(roof.offers()).to.deep.equal(['SETTLED 100, PAY_RIGHT_OWNER 100', 'REFUNDED 100']);
  });

  it('OWE-6 the seller’s debt is not cut from the buyer’s raised bills', () => {
    const roof = station({ basis: 'RENT' })
      .receive(7)
      .receive(8)
      .receive(9)
      .book(8, 100, null)
      .pay(7)
      .pay(9)
      .sellFrom(8)
      .approve('PAY_RIGHT_OWNER', 8);
    expect(roof.offers()).to.deep.equal(['REFUNDED 200, WRITTEN_OFF 200', '']);
  });

  it('OWE-6 cuts are offered oldest first, across partners', () => {
    const roof = station()
      .receive(9, { preRent: 200 })
      .handOver({ from: 9 })
      .receive(8, { preRent: 100, rent: 60 });
    expect(roof.offers()).to.deep.equal(['CUT 40 B8, CUT 100 A9']);
  });

  it('OWE-6 a debt is not cut from an unverified bill', () => {
    const roof = station().handOver({ from: 9, basis: 'RENT' }).payByHand(9, 40).push(9, { deduction: 30 });
    expect(roof.offers()).to.deep.equal(['REFUNDED 40, WRITTEN_OFF 40']);
  });

  it('OWE-6 a cut is not offered if it would not lower the debt', () => {
    // August's rent belongs to partner B, so a lower bill of A would free none of it.
    const roof = station({ basis: 'RENT', opening: -50 })
      .handOver({ from: 8, basis: 'RENT' })
      .setOurs(8)
      .push(8, {}, 'A')
      .judge(8, 'VERIFIED', 'A');
    expect(roof.offers()).to.deep.equal(['REFUNDED 50, WRITTEN_OFF 50']);
  });

  it('OWE-2 OWE-6 a cut recovers the debt, although the next partner proposes the same month', () => {
    const roof = station({ basis: 'RENT', opening: -50 })
      .receive(7)
      .handOver({ from: 8 })
      .push(7, { preRent: 100 });
    expect(roof.offers()).to.deep.equal(['CUT 50 A7, REFUNDED 50, WRITTEN_OFF 50']);
    expect(roof.approve('CUT').judge(7, 'VERIFIED').payable()).to.deep.equal({ A7: 50 });
  });

  it('OWE-6 an order to the wrong owner cannot be decided before it is paid', () => {
    const roof = station()
      .receive(7)
      .receive(8)
      .receive(9, { preRent: 130 })
      .submit(9)
      .payByHand(7, 100)
      .payByHand(7, 200)
      .sellFrom(9);
    expect(roof.offers()).to.deep.equal(['', 'GIVEN_UP 70']);
  });

  it('OWE-6 each partner’s rent raises that partner’s bill', () => {
    const roof = station()
      .plan(7, 100)
      .receive(8)
      .handOver({ from: 9, opening: 150 })
      .payByHand(9, 100)
      .receive(9);
    expect(roof.offers()).to.deep.equal(['PAY 200 B9 A8, GIVEN_UP 200']);
  });

  it('OWE-6 a bill is not raised for a later month', () => {
    const roof = station({ opening: 150 }).receive(7).plan(8, 100).push(8, { preRent: 100 }).changeCompany(9);
    expect(roof.offers()).to.deep.equal(['PAY 150 A7, GIVEN_UP 250']);
  });

  it('OWE-6 rent in advance raises the newest bill that may pay it', () => {
    const roof = station({ cycle: 'QUARTER_AHEAD' }).receive(7).receive(8).receive(9).push(9);
    expect(roof.offers()).to.deep.equal(['PAY 300 A8, GIVEN_UP 300']);
  });

  it('OWE-6 an opening balance raises the oldest RENT bill that the check does not hold', () => {
    const roof = station({ basis: 'RENT', opening: 150 })
      .receive(7)
      .receive(8)
      .handOver({ from: 9, basis: 'RENT' })
      .payByHand(7, 200);
    expect(roof.offers()).to.deep.equal([
      'PAY 150 A8, GIVEN_UP 150, CUT 100 A7, CUT 100 A8, REFUNDED 100, OFFSET 100, WRITTEN_OFF 100',
    ]);
  });
});
