/** The checks that compare a ledger's row with the books, and the changes that their answers select. */
import { expect } from 'chai';
import { STATION_CHECKS } from '../../../src/domain/stations/review/checks.ts';
import { cardOf, compare, rowOf, STORED, storedCardOf } from './roofs.ts';

const CHECKS = [...STATION_CHECKS.first, ...STATION_CHECKS.rest];
const [OLD_CARD, NEW_CARD] = ['6217000000000001', '6217000000000002'];
const WITH_CARD = { roof: { ...STORED, cards: [storedCardOf('张三', OLD_CARD)] } };
const PLAN = {
  billFromMonth: '2026-01',
  rows: [
    { firstDay: '2026-01-01', lastDay: '2045-12-31', panels: null, price: '1200', unit: 'YEAR' as const },
  ],
};

describe('ledger: the checks of a row', () => {
  it('CHG-1 a row that agrees with the books, or says nothing, asks nothing', () => {
    const equal = {
      householdName: '张三',
      projectCompanyName: '甲公司',
      activeFromMonth: '2026-01',
      openingBalance: '0.00',
    };
    for (const values of [
      {},
      { ...equal, paymentCycle: 'LAST_MONTH', card: cardOf('张三', OLD_CARD) },
    ] as const)
      expect(compare(CHECKS, rowOf(values, WITH_CARD)).asked).to.deep.equal([]);
  });

  it('CHG-1 an answer selects a change, and the row stays as it was written', () => {
    const row = rowOf({ householdName: '李四', openingBalance: '500.00' });
    const before = structuredClone(row);
    const { asked, wanted } = compare(CHECKS, row, {
      OTHER_OWNER: 'outdated',
      OTHER_OPENING_BALANCE: 'take',
    });
    expect(asked).to.deep.equal(['OTHER_OWNER', 'OTHER_OPENING_BALANCE']);
    expect(wanted).to.include({ householdName: '张三', openingBalance: '500.00' });
    expect(row).to.deep.equal(before);
  });

  it('CHG-2 a sale becomes an event with the buyer’s card and phone, and the row keeps the seller', () => {
    const row = rowOf(
      { householdName: '李四', card: cardOf('李四', NEW_CARD), details: { phone: '13800000001' } },
      WITH_CARD,
    );
    const { wanted } = compare(CHECKS, row, { OTHER_OWNER: 'sale:2026-11' });
    expect(wanted).to.deep.include({
      householdName: '张三',
      card: null,
      details: { phone: null, idNumber: null },
    });
    expect(wanted.event!.happening).to.include({ kind: 'SOLD', newOwner: '李四', fromMonth: '2026-11' });
    expect([wanted.event!.card!.accountNo, wanted.event!.numbers.phone]).to.deep.equal([
      NEW_CARD,
      '13800000001',
    ]);
  });

  it('CHG-3 a corrected spelling is written at once, unless the card changes with it', () => {
    const spelt = (accountNo: string) =>
      compare(CHECKS, rowOf({ householdName: '张叁', card: cardOf('张叁', accountNo) }, WITH_CARD), {
        OTHER_OWNER: 'spelling',
      }).wanted;
    expect([spelt(OLD_CARD).householdName, spelt(OLD_CARD).event]).to.deep.equal(['张叁', undefined]);
    expect([spelt(NEW_CARD).householdName, spelt(NEW_CARD).event!.happening.kind]).to.deep.equal([
      '张三',
      'NAME_CORRECTED',
    ]);
  });

  it('CHG-4 an heir does not get the card of the owner who has died', () => {
    const row = rowOf({ householdName: '李四', card: cardOf('李四', OLD_CARD) }, WITH_CARD);
    const { wanted } = compare(CHECKS, row, { OTHER_OWNER: 'death' });
    expect([wanted.card, wanted.event!.card, wanted.note!.code]).to.deep.equal([
      null,
      null,
      'FORMER_OWNERS_CARD',
    ]);
  });

  it('CHG-8 a replaced card is entered again only with the answer to take it', () => {
    const cards = [storedCardOf('张三', OLD_CARD, 'REPLACED'), storedCardOf('张三', NEW_CARD)];
    const row = rowOf({ card: cardOf('张三', OLD_CARD) }, { roof: { ...STORED, cards } });
    const numbers = ['take', 'outdated', ''].map(
      (answer) => compare(CHECKS, row, { FORMER_CARD: answer }).wanted.card?.accountNo,
    );
    expect(numbers).to.deep.equal([OLD_CARD, undefined, undefined]);
  });

  it('CHG-7 another project company is a correction, a move or out of date', () => {
    const after = (answer: string) => {
      const { wanted } = compare(CHECKS, rowOf({ projectCompanyName: '乙公司' }), { OTHER_COMPANY: answer });
      return [wanted.projectCompanyName, wanted.movesFromMonth];
    };
    expect(['correct', 'from:2026-11', 'outdated'].map(after)).to.deep.equal([
      ['乙公司', undefined],
      ['乙公司', '2026-11'],
      [null, undefined],
    ]);
  });

  it('CHG-6 a row with only an end date shortens the stored plan, once the clerk confirms it', () => {
    const row = rowOf({ leaseEnd: { day: '2026-09-30', isEarly: true } }, { plan: PLAN });
    const ended = compare(CHECKS, row, { LEASE_ENDS: 'take' });
    expect(ended.asked).to.deep.equal(['LEASE_ENDS']);
    expect(ended.wanted.plan!.after.rows.map(({ lastDay }) => lastDay)).to.deep.equal(['2026-09-30']);
    expect(compare(CHECKS, row, { LEASE_ENDS: 'outdated' }).wanted.plan).to.equal(null);
  });

  it('CHG-15 a name with a phone number refuses its row', () => {
    const { wanted } = compare(
      STATION_CHECKS.first,
      rowOf({ householdName: '张三 13800000001' }, { roof: null }),
    );
    expect(wanted.refusal!.code).to.equal('INVALID_FIELD');
  });
});
