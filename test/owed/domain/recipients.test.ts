/** Who has got a payment. Wang has sold the roof to Li from September. */
import { expect } from 'chai';
import { ownersOf } from '../../../src/domain/overview/roof-periods.ts';
import { paidToOtherOwnerWith } from '../../../src/domain/owed/changed-owners.ts';
import { joinByRecipient, type PaymentEvidence, recipientOf } from '../../../src/domain/owed/recipient.ts';
import { applySettlements } from '../../../src/domain/owed/settled-payments.ts';
import { monthOf, numberOf } from '../../ledger/domain/memory-station.ts';
import { type MemoryRoof, text } from './memory-roof.ts';
import { station } from './story.ts';

const [WANG, LI] = ['0', '1'];
const OWNERS = ownersOf([{ id: LI, fromMonth: monthOf(9), formerName: 'Wang' }], 'Li');
const CARDS = [
  { id: 'of Li', ownerId: LI, holder: 'Li', lastFour: '2222' },
  { id: 'of Wang', ownerId: WANG, holder: 'Wang', lastFour: '1111' },
  { id: 'held by Li', ownerId: WANG, holder: 'Li', lastFour: '3333' },
];
const UNKNOWN = { month: monthOf(9), time: null, ownerId: null, householdName: null };
const ORDERED = { ownerId: WANG, householdName: 'Wang', payeeId: 'of Wang' };
const to = (name: string | null, lastFour: string | null = null) => ({ paidTo: { name, lastFour } });

const CASES: readonly [what: string, evidence: Partial<PaymentEvidence>, ownerId: string | null][] = [
  ['a proposal’s payment without evidence has no recipient', {}, null],
  ['the bank’s name decides', to('Wang'), WANG],
  ['the bank’s card decides before its name', to('Wang', '2222'), LI],
  ['a stranger’s name decides nothing', to('Zhao'), null],
  ['a buyer gets nothing before the sale', { ...to('Li'), time: '2025-08-31T15:00:00Z' }, null],
  [
    'a buyer can get an earlier month after the sale',
    { ...to('Li'), month: monthOf(7), time: '2025-08-31T16:00:00Z' },
    LI,
  ],
  ['an order keeps its owner', ORDERED, WANG],
  ['an order that went to the buyer’s card is the buyer’s', { ...ORDERED, ...to('Wang', '2222') }, LI],
  ['an order that went to the buyer’s name is the buyer’s', { ...ORDERED, ...to('Li') }, LI],
  [
    'an order to a card that the buyer holds for the seller is the seller’s',
    { ...ORDERED, payeeId: 'held by Li', ...to('Li') },
    WANG,
  ],
  ['an order without a card follows the bank’s card', { ...ORDERED, payeeId: null, ...to(null, '2222') }, LI],
  ['an order without a name follows the bank’s name', { ownerId: WANG, ...to('Li') }, LI],
  [
    'the order’s name decides if the sale was recorded later',
    { ownerId: WANG, householdName: 'Li', month: monthOf(7) },
    LI,
  ],
  [
    'a name that was corrected since leaves the order’s owner',
    { ownerId: LI, householdName: 'Lee', month: monthOf(7) },
    LI,
  ],
  ['an owner whose sale was taken back keeps the money', { ownerId: '9', householdName: 'Zhao' }, '9'],
  [
    'a sale that was taken back and entered again is the same owner’s',
    { ownerId: '9', householdName: 'Li' },
    LI,
  ],
  ['the last assumed owner who still exists has it', { assumedOwners: '0,1,9' }, LI],
];

describe('the recipient of a payment', () => {
  const recipient = (evidence: Partial<PaymentEvidence>, isProposal = true) =>
    recipientOf(OWNERS, CARDS, { ...UNKNOWN, ...evidence }, isProposal);
  for (const [what, evidence, ownerId] of CASES)
    it(`OWE-13 ${what}`, () => expect(recipient(evidence).ownerId).to.equal(ownerId));

  it('OWE-13 the name kept with an earlier payment decides only for a RENT month', () => {
    expect(
      [true, false].map((isProposal) => recipient({ householdName: 'Wang' }, isProposal).ownerId),
    ).to.deep.equal([null, WANG]);
  });

  it('OWE-13 the bank’s payee is shown only if the order did not send the money there', () => {
    expect(recipient({ ...ORDERED, ...to('Zhao', '1111') }).paidTo).to.equal(null);
    expect(recipient({ householdName: 'Wang', ...to('Wang') })).to.deep.include(to('Wang'));
  });

  it('OWE-13 the payments of one ordered bill are added up for each recipient', () => {
    const { payments } = station().book(7, 10, WANG).book(7, 20, LI).book(7, 30, WANG).book(8, 5, WANG);
    const joined = joinByRecipient(payments.map((one) => ({ ...one, id: `order ${numberOf(one.month)}` })));
    expect(joined.map(({ id, ownerId, amount }) => [id, ownerId, amount])).to.deep.equal([
      ['order 7', WANG, '40.00'],
      ['order 7.1', LI, '20.00'],
      ['order 8', WANG, '5.00'],
    ]);
  });
});

describe('the preview of a sale', () => {
  const misdirected = (roof: MemoryRoof, from: number, id: string | null = null) =>
    Number(
      paidToOtherOwnerWith(roof.books(), [
        { id: WANG, fromMonth: null, value: 'Wang' },
        { id, fromMonth: monthOf(from), value: 'Li' },
      ]),
    );

  it('HIS-2 OWE-4 names the buyer’s rent that the seller has got, with or without an order', () => {
    const quarter = () => station().propose([0, 0, 300, 100]);
    for (const roof of [quarter().pay(9), quarter().book(9, 300, null)])
      expect([8, 9, 10].map((from) => misdirected(roof, from))).to.deep.equal([200, 100, 0]);
  });

  it('HIS-2 OWE-13 an earlier payment stays with the owners up to its month when the sale is moved', () => {
    const sold = () => station().sellFrom(9).propose([0, 0, 0]);
    expect(misdirected(sold().book(8, 200, null), 8, LI)).to.equal(100);
    expect(misdirected(sold().book(9, 300, null), 8, LI)).to.equal(0);
    expect(misdirected(sold().book(9, 300, null).sellFrom(11), 8, LI)).to.equal(0);
    expect(misdirected(sold().book(9, 300, LI), 8, LI)).to.equal(100);
  });
});

describe('the refund or offset of an overpaid July', () => {
  /** Each payment is booked one day after the one before it. */
  function settled(roof: MemoryRoof, yuan: number, day: number, offsetMonth: string | null = null) {
    const payments = roof.payments.map((one, at) => ({ ...one, bookedTime: `2025-10-0${at + 1}` }));
    const settlement = {
      id: '1',
      partnerOrgId: 'A',
      month: monthOf(7),
      amount: text(yuan),
      offsetMonth,
      time: `2025-10-0${day}`,
    };
    return applySettlements(payments, [settlement]).map(
      ({ month, amount }) => `${numberOf(month)}: ${Number(amount)}`,
    );
  }
  const paidTwice = () => station().payByHand(7, 100).payByHand(7, 30);

  it('OWE-1 takes from the newest payment that July had then', () => {
    expect(settled(paidTwice().payByHand(7, 5), 40, 2)).to.deep.equal(['7: 90', '7: 0', '7: 5']);
    expect(settled(paidTwice().payByHand(8, 5), 20, 9, monthOf(9))).to.deep.equal([
      '7: 100',
      '7: 10',
      '8: 5',
      '9: 20',
    ]);
  });

  it('OWE-1 is owed to the owner again if the payment has come back, and never lowers an order', () => {
    expect(settled(paidTwice(), 150, 9)).to.deep.equal(['7: -20', '7: 0']);
    expect(settled(station().propose([100]).submit(7), 20, 9)).to.deep.equal(['7: 100', '7: -20']);
  });
});
