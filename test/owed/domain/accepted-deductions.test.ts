/** Our rent is 100 a month from July, and there is no cycle. A part is its month, reason and amount. */
import { expect } from 'chai';
import { calculateAccounts } from '../../../src/domain/owed/accounts.ts';
import { carryMonths } from '../../../src/domain/owed/carry.ts';
import { listOptions } from '../../../src/domain/owed/decision-options.ts';
import { monthOf } from '../../ledger/domain/memory-station.ts';
import { type Figures, MemoryRoof } from './memory-roof.ts';

const FULL = { preRent: 100 };
const DEDUCTED = { preRent: 100, deduction: 90 };
const july = (figures: Figures) => new MemoryRoof({ cycle: null }).plan(7, 100).push(7, figures);
const paidJuly = (figures: Figures = FULL) => july(figures).judge(7, 'VERIFIED').pay(7);
const paidRent = (rent: number) =>
  new MemoryRoof({ cycle: null, basis: 'RENT' })
    .plan(7, 100)
    .push(7, { rent })
    .judge(7, 'PARTNER')
    .pay(7)
    .beginProposals(8);
const balanceOf = (roof: MemoryRoof) => Number(roof.accounts()[0]!.balance);
const excessOfAugust = (roof: MemoryRoof) => Number(roof.judgementOf(8)!.excess);
const offeredOf = (roof: MemoryRoof) =>
  Number(
    listOptions(roof.books(), roof.accounts()[0]!, monthOf(roof.today)).find(({ kind }) => kind === 'PAY')
      ?.amount ?? 0,
  );

describe('only an accepted deduction counts', () => {
  it('OWE-16 90 stay owed when a paid July is sent again with that deduction, until a clerk accepts it', () => {
    const roof = paidJuly().push(7, DEDUCTED).receive(8, { preRent: 10 }).pay(8);
    expect([roof.itemsOfOwner(), offeredOf(roof)]).to.deep.equal([['8 NOT_PROPOSED 90'], 0]);
    expect(roof.judge(7, 'VERIFIED').itemsOfOwner()).to.deep.equal([]);
  });

  it('OWE-16 August’s 100 are held while July’s deduction is undecided, and payable once it is rejected', () => {
    const roof = paidJuly().push(7, DEDUCTED).receive(8, FULL);
    expect([roof.payable(), excessOfAugust(roof)]).to.deep.equal([{}, 90]);
    expect(roof.judge(7, 'UNQUALIFIED').payable()).to.deep.equal({ A8: 100 });
  });

  it('OWE-16 all 100 of an unpaid July can be paid once its deduction is rejected', () => {
    const roof = july({ preRent: 10, deduction: 90 }).receive(8, FULL);
    expect(offeredOf(roof)).to.equal(0);
    expect(offeredOf(roof.judge(7, 'UNQUALIFIED'))).to.equal(100);
  });

  it('OWE-16 a push that drops an accepted deduction of 30 frees nothing before its verification, paid or not', () => {
    const unpaid = july({ preRent: 70, deduction: 30 }).judge(7, 'VERIFIED');
    for (const roof of [paidJuly({ preRent: 70, deduction: 30 }), unpaid]) {
      expect(excessOfAugust(roof.push(7, { preRent: 70 }).receive(8, { preRent: 130 }))).to.equal(30);
      expect(roof.judge(7, 'VERIFIED').payableOf(8)).to.equal(130);
    }
  });

  it('OWE-16 a rejection goes back to the accepted 30, and the rent still follows our bill', () => {
    const roof = paidJuly({ preRent: 70, deduction: 30 }).push(7, DEDUCTED).judge(7, 'UNQUALIFIED');
    expect([balanceOf(roof), balanceOf(roof.plan(7, 150))]).to.deep.equal([0, 50]);
  });

  it('OWE-16 OWE-9 an accepted frozen amount stays frozen, and its month is not carried', () => {
    const roof = paidJuly({ preRent: 60, freeze: 40 }).push(7, { preRent: 60 });
    expect(roof.itemsOfOwner()).to.deep.equal(['7 FROZEN 40']);
    const books = roof.receive(8, { preRent: 140 }).pay(8).books();
    expect(carryMonths(books, calculateAccounts(books))).to.equal(null);
  });

  it('OWE-16 an earlier payment accepts no deduction', () => {
    expect(balanceOf(july({ preRent: 10, deduction: 90 }).book(7, 10, '0'))).to.equal(90);
  });

  it('AMT-4 our own deduction of 30 counts if the partner’s July is missing or rejected', () => {
    const roof = new MemoryRoof({ cycle: null }).setOurs(7, { deduction: 30 }).receive(8, { preRent: 200 });
    expect(excessOfAugust(roof)).to.equal(30);
    expect(excessOfAugust(roof.asUpgraded())).to.equal(30);
    expect(excessOfAugust(roof.push(7, DEDUCTED).judge(7, 'UNQUALIFIED'))).to.equal(30);
  });

  it('AMT-4 after a RENT bill of 130 or 90 was accepted and paid, August may propose exactly 100', () => {
    for (const rent of [130, 90]) {
      expect(paidRent(rent).receive(8, FULL).pay(8).itemsOfOwner()).to.deep.equal([]);
      expect(excessOfAugust(paidRent(rent).receive(8, { preRent: 101 }))).to.equal(1);
    }
  });

  it('AMT-4 a paid RENT bill that is sent again with more rent, all of it frozen, frees no proposal', () => {
    const roof = paidRent(130).push(7, { rent: 230, freeze: 100 }).receive(8, { preRent: 200 });
    expect(excessOfAugust(roof)).to.equal(100);
  });

  it('AMT-4 AMT-5 an accepted difference that the household has kept counts once', () => {
    const roof = paidRent(130);
    roof.billOf(7)!.kept = '30.00';
    expect([excessOfAugust(roof.receive(8, { preRent: 130 })), balanceOf(roof)]).to.deep.equal([30, 100]);
  });

  for (const [what, enter, balance, payable] of [
    ['a paid but unverified deduction', () => paidJuly().push(7, DEDUCTED), 100, {}],
    ['a rejected deduction', () => july(DEDUCTED).judge(7, 'UNQUALIFIED'), 200, { A8: 100 }],
    [
      'a paid and rejected deduction',
      () => paidJuly().push(7, DEDUCTED).judge(7, 'UNQUALIFIED'),
      100,
      { A8: 100 },
    ],
    ['a paid RENT difference', () => paidRent(130), 100, { A8: 100 }],
  ] as const)
    it(`OWE-16 ${what} of release 0.5.0 equals the same history entered today`, () => {
      const resultOf = (roof: MemoryRoof) => [
        balanceOf(roof),
        roof.payable(),
        roof.itemsOfOwner(),
        offeredOf(roof),
      ];
      const upgraded = resultOf(enter().receive(8, FULL).asUpgraded());
      expect(upgraded).to.deep.equal(resultOf(enter().receive(8, FULL)));
      expect(upgraded.slice(0, 2)).to.deep.equal([balance, payable]);
    });
});
