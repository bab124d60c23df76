/**
 * The rules of `cover.ts` that only rare stations meet. Our rent is 100 a month from July, today is in November, and there
 * is no cycle. A part is its month, reason and amount, with `!` if it is open work.
 */
import { expect } from 'chai';
import { calculateAccounts } from '../../../src/domain/owed/accounts.ts';
import { monthOf } from '../../ledger/domain/memory-station.ts';
import { MemoryRoof } from './memory-roof.ts';

const SELLER = '0';
const byProposal = () => new MemoryRoof({ cycle: null });
const byRent = () => new MemoryRoof({ cycle: null, basis: 'RENT' });

describe('which rent is covered, in rare cases', () => {
  it('OWE-4 once the buyer has got August too, the seller’s 100 are no longer the buyer’s rent', () => {
    const roof = byRent().receive(8).pay(8);
    const buyer = roof.sell(8);
    expect(roof.itemsOfOwner(buyer)).to.deep.equal(['8 PAID_TO_OTHER_OWNER 100!']);
    roof.book(8, 100, buyer);
    expect(roof.itemsOfOwner(buyer)).to.deep.equal([]);
    expect(roof.itemsOfOwner(SELLER)).to.deep.equal(['8 BILL_OVERPAID -100!']);
  });

  it('OWE-2 a proposal that a payment displaces from August covers September', () => {
    const roof = byProposal().propose([0, 0, 100]).book(7, 200, SELLER);
    expect(roof.itemsOfOwner()).to.deep.equal(['9 TO_PAY 100']);
  });

  it('OWE-2 a payment displaces the newest proposal from August, because that one can cover September', () => {
    const roof = byProposal().propose([100, 70, 100]).book(7, 130, SELLER);
    expect(roof.payable()).to.deep.equal({ A8: 70, A9: 100 });
    expect(roof.itemsOfOwner().filter((item) => !item.includes('TO_PAY'))).to.deep.equal([]);
  });

  it('OWE-2 a debt of 50 displaces its own company’s proposal, before it takes the rent of the next company', () => {
    const roof = byProposal().receive(7, { preRent: 100 }).receive(8, { deduction: 150 }).receive(9);
    expect(roof.changeCompany(9).itemsOfOwner()).to.deep.equal(['7 BLOCKED 50', '9 NOT_PROPOSED 100']);
  });

  it('OWE-2 a company’s payment displaces its own proposal, before it takes the rent of the former company', () => {
    const roof = byProposal()
      .receive(7)
      .receive(8, { preRent: 100 })
      .receive(9, { rent: 0 })
      .changeCompany(8);
    expect(roof.book(9, 100, SELLER).itemsOfOwner()).to.deep.equal(['7 BLOCKED 100']);
  });

  describe('after July’s bill was lowered to recover a debt of 50, and September’s raised to pay August', () => {
    function cutAndRaised(): MemoryRoof {
      const roof = new MemoryRoof({ cycle: null, basis: 'RENT', opening: -50 });
      roof.receive(7).receive(8).judge(8, 'UNQUALIFIED').receive(9);
      roof.decide('CUT', SELLER, { month: monthOf(7) });
      roof.pay(7).pay(9).decide('PAY', SELLER);
      return roof;
    }

    it('OWE-2 the debt stays recovered, and the supplementary payment pays all of August', () => {
      const roof = cutAndRaised();
      expect(roof.itemsOfOwner()).to.deep.equal(['8 TO_PAY 100']);
      expect(roof.pay(9).itemsOfOwner()).to.deep.equal([]);
    });

    it('OWE-17 a corrected bill for August ends the supplementary payment, which does not pay the debt back', () => {
      expect(cutAndRaised().receive(8).payable()).to.deep.equal({ A8: 100 });
    });
  });

  it('OWE-2 OWE-4 once the seller’s share of a payment is settled, the remainder prepays the buyer’s rent', () => {
    const roof = byProposal().setOurs(7).setOurs(8).setOurs(9);
    const buyer = roof.sell(8);
    roof.book(7, 250, buyer).decide('SETTLED', SELLER, { partReason: 'PAID_TO_OTHER_OWNER' });
    expect([roof.itemsOfOwner(SELLER), roof.itemsOfOwner(buyer)]).to.deep.equal([[], ['9 NO_BILL 50']]);
  });

  it('OWE-17 that remainder does not displace a supplementary payment when the next bill arrives', () => {
    const roof = byProposal().setOurs(7).setOurs(8).receive(9);
    const buyer = roof.sell(8);
    roof.book(7, 220, buyer).decide('SETTLED', SELLER, { partReason: 'PAID_TO_OTHER_OWNER' });
    roof.decide('PAY', buyer, { partReason: 'NOT_PROPOSED' });
    expect(roof.receive(10, { preRent: 100 }).payable()).to.deep.equal({ A9: 80, A10: 100 });
  });

  it('OWE-2 a lowered bill stays payable beside a debt, although a surplus has prepaid a part of its month', () => {
    const roof = new MemoryRoof({ cycle: null, basis: 'RENT', opening: -50 });
    roof.receive(7).judge(7, 'UNQUALIFIED').receive(8).pay(8).decide('PAY', SELLER);
    // The supplementary payment has paid July. Its rent then falls by 10, which prepay September.
    roof.pay(8).setOurs(7, { rent: 90 }).refresh().receive(9);
    roof.decide('CUT', SELLER, { month: monthOf(9) });
    expect(roof.itemsOfOwner()).to.deep.equal(['6 PAID_TOO_MUCH -50!', '9 TO_PAY 90']);
    // The surplus keeps September's 10 when that bill is paid, and does not hold the next one.
    expect(roof.pay(9).receive(10).itemsOfOwner()).to.deep.equal(['6 PAID_TOO_MUCH -50!', '10 TO_PAY 100']);
  });

  it('OWE-2 a bill that is lowered because another has paid its month gives a debt none of that rent', () => {
    const roof = new MemoryRoof({ cycle: null, basis: 'RENT', opening: -50 });
    roof.receive(7).judge(7, 'UNQUALIFIED').receive(8).decide('PAY', SELLER);
    roof
      .pay(8)
      .push(7, { rent: 130 })
      .judge(7, 'PARTNER')
      .decide('CUT', SELLER, { month: monthOf(7) });
    roof.order(7);
    expect(roof.judgementOf(7)!.result).to.equal('PASSED');
    expect(roof.itemsOfOwner()).to.deep.equal(['6 PAID_TOO_MUCH -50!', '7 IN_ORDER 30']);
  });

  it('OWE-4 of a bill’s payments, that to the former owner covers first', () => {
    const roof = byProposal().propose([0, 200]);
    const buyer = roof.sell(8);
    // Nobody has recorded who got the first 200. They could pay both months, and the seller would be paid twice.
    roof.book(8, 200, null).book(8, 100, SELLER);
    expect(roof.itemsOfOwner(SELLER)).to.deep.equal([]);
    expect(roof.itemsOfOwner(buyer)).to.deep.equal(['8 BILL_OVERPAID -100!']);
  });

  it('OWE-4 of the buyer’s payments, that which may also be the seller’s covers last', () => {
    const roof = byProposal().propose([0, 200]);
    const buyer = roof.sell(8);
    roof.book(8, 100, null).book(8, 100, buyer);
    expect([roof.itemsOfOwner(SELLER), roof.itemsOfOwner(buyer)]).to.deep.equal([[], []]);
  });

  it('OWE-4 OWE-8 the calculation that finds a payment’s limits has the same open items as the later ones', () => {
    const roof = byProposal().propose([0, 0, 0, 260]).pay(10);
    const buyer = roof.sell(10);
    const { otherOwnerLimits } = roof.books();
    // Only 40 of the 300 are the seller’s. Without that limit, they take all the seller’s rent before their own.
    roof.book(9, 300, buyer);
    expect(roof.itemsOfOwner(buyer)).to.deep.equal(['9 GOT_FOR_OTHER_OWNER -40', '9 BILL_OVERPAID -160!']);
    expect(calculateAccounts({ ...roof.books(), otherOwnerLimits }).accounts).to.deep.equal(roof.accounts());
  });

  it('OWE-4 AMT-10 a supplementary payment does not ask for rent that an order to the seller has taken', () => {
    const roof = byProposal().propose([0, 0, 0, 100]);
    roof.setOurs(7, { rent: 80 }).refresh().order(10);
    const buyer = roof.sell(8);
    roof.decide('PAY', buyer, { partReason: 'NOT_PROPOSED' });
    // The buyer’s 100 prepay August and September, apart from the 20 of August that the order gives to the seller.
    roof.book(7, 100, buyer);
    expect(roof.payable()).to.deep.equal({ A9: 80 });
    roof.order(9);
    expect(roof.judgementOf(9)!.result).to.equal('PASSED');
  });

  it('OWE-4 the seller’s payments of one bill share their limits, so the buyer’s order frees none of that money', () => {
    const roof = byProposal().propose([0, 0, 100, 0]).book(10, 200, SELLER).book(10, 200, SELLER);
    const buyer = roof.sell(8);
    // The first payment now needs all its money for July, and leaves September to the buyer’s bill.
    roof.setOurs(7, { rent: 200 }).refresh().order(9);
    expect(roof.itemsOfOwner(buyer)).to.deep.equal([
      '8 IN_ORDER 100',
      '9 PAID_TO_OTHER_OWNER 100!',
      '10 PAID_TO_OTHER_OWNER 100!',
    ]);
  });
});
