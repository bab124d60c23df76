/** An approved supplementary payment gets paid. Our rent is 100 a month from July, and the partner has forgotten July. */
import { expect } from 'chai';
import { isRentCommitted } from '../../../src/domain/owed/covered-months.ts';
import { monthOf } from '../../ledger/domain/memory-station.ts';
import { MemoryRoof } from './memory-roof.ts';

/** August's proposal is paid, and then raised by July's 100. */
function raised(): MemoryRoof {
  const roof = new MemoryRoof({ cycle: null }).propose([0, 100]).pay(8);
  roof.decide('PAY', '0');
  return roof;
}

type Case = readonly [what: string, event: (roof: MemoryRoof) => unknown, payable: Record<string, number>];

const CASES: readonly Case[] = [
  [
    'stays when the next bills come',
    (r) => r.receive(9, { preRent: 100 }).receive(10, { preRent: 100 }),
    { A8: 100, A9: 100, A10: 100 },
  ],
  ['stays when the next bill is paid first', (r) => r.receive(9, { preRent: 100 }).pay(9), { A8: 100 }],
  [
    'stays when the next bill comes before ours',
    (r) => r.push(9, { preRent: 100 }).plan(9, 100).judge(9, 'VERIFIED'),
    { A8: 100, A9: 100 },
  ],
  [
    'stays when a proposal of 200 is rejected',
    (r) => r.plan(9, 100).push(9, { preRent: 200 }).judge(9, 'UNQUALIFIED'),
    { A8: 100 },
  ],
  [
    'stays if release 0.5.0 has approved it',
    (r) => r.asUpgraded().receive(9, { preRent: 100 }),
    { A8: 100, A9: 100 },
  ],
  [
    'stays when its transfer fails',
    (r) => r.settle(r.receive(9, { preRent: 100 }).order(8), 0),
    { A8: 100, A9: 100 },
  ],
  [
    'gives way although our bill is missing for a still later month',
    (r) => r.push(10).receive(9, { preRent: 200 }),
    { A9: 200 },
  ],
  [
    'gives way although our bill is missing for an earlier month',
    (r) => r.push(6).receive(9, { preRent: 200 }),
    { A9: 200 },
  ],
  [
    'gives way although our bill is missing for a rejected month',
    (r) => r.push(9).judge(9, 'UNQUALIFIED').receive(10, { preRent: 200 }),
    { A10: 200 },
  ],
  [
    'stays when the next bill is verified before ours has come',
    (r) => r.push(9, { preRent: 100 }).judge(9, 'VERIFIED'),
    { A8: 100 },
  ],
  [
    'stays before a bill of release 0.5.0',
    (r) => r.receive(9, { preRent: 100 }).asUpgraded(),
    { A8: 100, A9: 100 },
  ],
  [
    'stays when a proposal of 1,000 is verified and held',
    (r) => r.receive(9, { preRent: 1000 }),
    { A8: 100 },
  ],
  ['gives way if the partner catches up', (r) => r.receive(9, { preRent: 200 }), { A9: 200 }],
  [
    'gives way by 40 if the partner catches up by 40',
    (r) => r.receive(9, { preRent: 140 }),
    { A8: 60, A9: 140 },
  ],
  [
    'gives way to a bill that catches up, once that is verified',
    (r) => r.plan(9, 100).push(9, { preRent: 200 }).judge(9, 'VERIFIED'),
    { A9: 200 },
  ],
  [
    'gives way to a corrected July',
    (r) => r.receive(9, { preRent: 100 }).receive(7, { preRent: 100 }),
    { A7: 100, A9: 100 },
  ],
  [
    'gives way to a payment by hand',
    (r) => r.receive(9, { preRent: 100 }).receive(10).book(10, 200, '0'),
    { A9: 100 },
  ],
];

describe('an approved raise of a proposal', () => {
  for (const [what, event, payable] of CASES)
    it(`OWE-17 ${what}`, () => {
      const roof = raised();
      event(roof);
      expect(roof.payable()).to.deep.equal(payable);
    });

  it('OWE-17 stays whole although an earlier payment has prepaid a part of its month', () => {
    const roof = new MemoryRoof({ cycle: null }).plan(7, 100).plan(8, 100).book(7, 120, '0').receive(9);
    roof.decide('PAY', '0');
    expect(roof.receive(10, { preRent: 100 }).payable()).to.deep.equal({ A9: 100, A10: 100 });
  });

  it('OWE-17 stays whole although a later bill has paid a part of the buyer’s rent to the seller', () => {
    const roof = new MemoryRoof({ cycle: null }).propose([0, 0, 0, 120]).pay(10);
    roof.decide('PAY', roof.sell(8), { amount: '180.00' });
    expect(roof.receive(11, { preRent: 100 }).payable()).to.deep.equal({ A9: 180, A11: 100 });
  });

  for (const [preRent, payable] of [
    [100, { A9: 300 }],
    [120, { A9: 180, A10: 120 }],
    [300, { A10: 300 }],
  ] as const)
    it(`OWE-17 a forgotten quarter of 300 is payable in November if October proposes ${preRent}`, () => {
      const roof = new MemoryRoof({ cycle: 'LAST_QUARTER' }).propose([0, 0, 0]);
      roof.decide('PAY', '0');
      expect(roof.receive(10, { preRent }).payable()).to.deep.equal(payable);
    });

  it('OWE-17 with LAST_MONTH, a bill that catches up by 40 keeps its own month', () => {
    const roof = new MemoryRoof({ cycle: 'LAST_MONTH' }).propose([0]);
    roof.decide('PAY', '0');
    expect(roof.receive(8, { preRent: 140 }).payable()).to.deep.equal({ A7: 60, A8: 140 });
  });

  it('OWE-17 VER-14 protects its month from a deduction that no clerk has seen', () => {
    const books = raised().receive(9, { preRent: 100 }).books();
    expect([7, 8, 9].map((month) => isRentCommitted(books, monthOf(month)))).to.deep.equal([
      true,
      true,
      false,
    ]);
  });

  it('OWE-17 gives way to an older bill whose rent a payment has taken', () => {
    const roof = new MemoryRoof({ cycle: null }).propose([100, 0]);
    roof.decide('PAY', '0');
    expect(roof.receive(9).book(9, 200, '0').payable()).to.deep.equal({ A7: 100 });
  });

  it('OWE-17 stays whole if a bill that comes before ours has taken the rent that an older proposal needs', () => {
    const roof = new MemoryRoof({ cycle: null }).propose([0, 0, 100]).changeCompany(9).book(10, 40, '0');
    roof.decide('PAY', '0', { amount: '160.00' });
    roof.push(11, { preRent: 100 }).plan(11, 100).judge(11, 'VERIFIED');
    expect(roof.payable()).to.include({ A8: 160, A9: 100 });
  });

  it('OWE-17 stays whole although a prepayment moves an older proposal on', () => {
    const roof = new MemoryRoof({ cycle: null }).propose([0, 0, 100, 0]).book(7, 150, '0');
    roof.decide('PAY', '0');
    expect(roof.receive(11, { preRent: 100 }).payable()).to.deep.equal({ A9: 100, A10: 150, A11: 100 });
  });
});
