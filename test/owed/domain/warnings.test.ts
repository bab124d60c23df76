/** Corrections inside later RENT bills. Our rent is 100 a month from July. */
import { expect } from 'chai';
import { listOptions } from '../../../src/domain/owed/decision-options.ts';
import type { Warning } from '../../../src/domain/owed/warning-words.ts';
import {
  listDecisionWarnings,
  listRecoveryWarnings,
  listVerdictWarnings,
} from '../../../src/domain/owed/warnings.ts';
import { monthOf } from '../../ledger/domain/memory-station.ts';
import { type Figures, type MappingTerms, MemoryRoof } from './memory-roof.ts';

const byRent = (terms: MappingTerms = {}) => new MemoryRoof({ cycle: null, basis: 'RENT', ...terms });
const omittedJuly = (rent = 200, terms: MappingTerms = {}) =>
  byRent(terms).plan(7, 100).plan(8, 100).push(8, { rent });
const loweredJuly = (august: Figures) =>
  byRent().receive(7).pay(7).receive(7, { rent: 80 }).plan(8, 100).push(8, august);
const textOf = (warnings: readonly Warning[]) =>
  warnings.map(({ message, advice }) => `${message.en} ${advice.en}`).join();
const atVerdict = (roof: MemoryRoof, month = 8) =>
  textOf(listVerdictWarnings(roof.books(), roof.billOf(month)!));
const atOffset = (roof: MemoryRoof) => textOf(listRecoveryWarnings(roof.books(), roof.billOf(7)!));
const warnedOptions = (roof: MemoryRoof) =>
  listOptions(roof.books(), roof.accounts()[0]!, monthOf(roof.today))
    .filter((one) => listDecisionWarnings(roof.books(), { ...one, ownerId: '0' }).length > 0)
    .map(({ kind }) => kind);

describe('a correction inside a later bill', () => {
  it('OWE-18 August’s 200 show the omitted July, and the recommended way pays each month once', () => {
    const roof = omittedJuly();
    expect(atVerdict(roof)).to.match(/¥100.00 above ours.*owed ¥100.00 for 2025-07.*pay our amount/);
    expect(warnedOptions(roof.judge(8, 'PLATFORM'))).to.deep.equal([]);
    roof.decide('PAY', '0', { partReason: 'NO_BILL' });
    expect(atVerdict(roof)).to.match(/¥100.00 for 2025-07 is already approved/);
    expect(atVerdict(roof, 7)).to.equal('');
    expect(roof.judge(7, 'VERIFIED').payable()).to.deep.equal({ A7: 100, A8: 100 });
    roof.pay(7);
    for (const rent of [150, 0]) expect(atVerdict(roof.push(8, { rent }))).to.equal('');
  });

  it('OWE-18 once their 200 are accepted, "Pay it" and a late July warn, and the waiver evens the account', () => {
    expect(warnedOptions(omittedJuly())).to.deep.equal([]);
    const roof = omittedJuly().judge(8, 'PARTNER').pay(8);
    expect(warnedOptions(roof)).to.deep.equal(['PAY']);
    expect(atVerdict(roof.push(7), 7)).to.match(/For 2025-08, the verified amount is ¥100.00 more/);
    roof.judge(7, 'UNQUALIFIED').decide('GIVEN_UP', '0');
    expect(roof.itemsOfOwner()).to.deep.equal([]);
    roof.receive(8);
    expect(textOf(listRecoveryWarnings(roof.books(), roof.billOf(8)!))).to.match(
      /¥100.00 for 2025-07 was waived/,
    );
  });

  it('OWE-18 August’s 80 show July’s overpayment, and its offset warns only if the 80 are accepted', () => {
    const roof = loweredJuly({ rent: 80 });
    expect(atVerdict(roof)).to.match(/¥20.00 below ours.*overpaid ¥20.00 for 2025-07.*pay our amount/);
    expect(atOffset(roof.judge(8, 'PLATFORM'))).to.equal('');
    expect(atOffset(roof.judge(8, 'PARTNER'))).to.match(/For 2025-08, the verified amount is ¥20.00 less/);
  });

  it('OWE-18 our amount would keep a deduction of 20, so a write-off is recommended', () => {
    const roof = loweredJuly({ deduction: 20 });
    expect(atVerdict(roof)).to.match(/mark ¥20.00 of the overpayment as “Written off”/);
    expect(atOffset(roof.judge(8, 'PLATFORM'))).to.match(/¥20.00 less/);
    expect(atVerdict(roof.setOurs(8, { deduction: 0 }))).to.match(/pay our amount/);
  });

  it('OWE-18 each decision that recovers a debt of the account warns too', () => {
    const roof = byRent({ opening: -20 }).plan(7, 100).push(7, { rent: 80 }).judge(7, 'PARTNER').plan(8, 100);
    expect(warnedOptions(roof)).to.deep.equal(['CUT', 'REFUNDED', 'OFFSET']);
  });

  it('OWE-18 August’s 200 warn of a July that is unpaid, in an order, failed or not verified, but its 110 do not', () => {
    const roof = omittedJuly().receive(7);
    const warning = /owed ¥100.00 for 2025-07.*has its own bill/;
    expect(atVerdict(roof)).to.match(warning);
    const order = roof.order(7);
    expect(atVerdict(roof)).to.match(warning);
    expect(atVerdict(roof.settle(order, 0).push(7, { rent: 130 }))).to.match(warning);
    expect(atVerdict(roof.judge(8, 'PARTNER'), 7)).to.match(/¥100.00 more.*reject this bill/);
    for (const rent of [110, 0]) expect(atVerdict(roof.push(8, { rent }))).to.equal('');
  });

  it('OWE-18 a paid July whose plan has changed warns if August has made up for it', () => {
    for (const rent of [120, 80]) {
      const roof = byRent()
        .receive(7)
        .pay(7)
        .plan(7, rent)
        .plan(8, 100)
        .push(8, { rent })
        .judge(8, 'PARTNER');
      expect(atVerdict(roof, 7)).to.match(
        /For 2025-08, the verified amount is ¥20.00.*the partner’s amount for this bill too/,
      );
    }
  });

  it('OWE-18 a bill warns of one month of an approved "Pay it", and of a debt that is refunded', () => {
    const omitted = byRent().plan(7, 100).plan(8, 100).plan(9, 100).push(9, { rent: 200 });
    omitted.decide('PAY', '0', { partReason: 'NO_BILL' });
    expect(atVerdict(omitted, 9)).to.match(/already approved/);
    const refunded = byRent({ opening: -20 }).plan(7, 100).push(7, { rent: 80 });
    refunded.decide('REFUNDED', '0');
    expect(atVerdict(refunded, 7)).to.match(/already recovered.*pay our amount/);
  });

  it('OWE-18 nothing is said of the other direction, a rounding, a later month or another owner', () => {
    const sold = omittedJuly();
    sold.sell(8);
    const laterMonth = byRent().plan(8, 100).plan(9, 100).push(8, { rent: 200 });
    for (const roof of [omittedJuly(80), omittedJuly(101, { allowance: 1 }), laterMonth, sold]) {
      expect(atVerdict(roof)).to.equal('');
      expect(warnedOptions(roof.judge(8, 'PARTNER'))).to.deep.equal([]);
    }
  });

  it('OWE-18 a recovered 20 explains only a lower, later bill of the same owner', () => {
    const isWarned = (rent: number, recoveredMonth: number, isSold = false) => {
      const roof = byRent().plan(8, 100).push(8, { rent });
      if (isSold) roof.sell(8);
      const recoveries = [{ partnerOrgId: 'A', month: monthOf(recoveredMonth), amount: '20.00' }];
      return listVerdictWarnings({ ...roof.books(), recoveries }, roof.billOf(8)!).length > 0;
    };
    expect([isWarned(80, 7), isWarned(120, 7), isWarned(80, 8), isWarned(80, 7, true)]).to.deep.equal([
      true,
      false,
      false,
      false,
    ]);
  });

  it('OWE-18 a waiver, the seller’s supplementary payment and a later bill that is only 30 higher explain nothing', () => {
    const [waived, sold] = [omittedJuly(), omittedJuly()];
    waived.decide('GIVEN_UP', '0');
    sold.decide('PAY', '0', { partReason: 'NO_BILL' });
    sold.sell(8);
    const lateJuly = omittedJuly(130).judge(8, 'PARTNER').push(7, { rent: 60 });
    expect([atVerdict(waived), atVerdict(sold), atVerdict(lateJuly, 7), atOffset(lateJuly)]).to.deep.equal([
      '',
      '',
      '',
      '',
    ]);
  });

  it('OWE-16 a proposal warns of a deduction that changes an accepted or paid month', () => {
    const roof = new MemoryRoof({ cycle: null }).plan(7, 100).push(7, { deduction: 30 });
    expect(atVerdict(roof, 7)).to.equal('');
    expect(atVerdict(roof.receive(8, { preRent: 170 }).pay(8), 7)).to.match(
      /deduction from ¥0.00 to ¥30.00\./,
    );
    expect(atVerdict(roof.judge(7, 'VERIFIED').push(7, { deduction: 30 }), 7)).to.equal('');
    expect(atVerdict(roof.push(7, { freeze: 5 }), 7)).to.match(
      /from ¥30.00 to ¥0.00, and the frozen amount from ¥0.00 to ¥5.00/,
    );
  });
});
