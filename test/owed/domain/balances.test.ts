import { expect } from 'chai';
import {
  BANDS,
  type Band,
  balanceOf,
  besideReason,
  dueMonthsOf,
  sumBalances,
} from '../../../src/domain/owed/balances.ts';
import { bridgeOf } from '../../../src/domain/owed/bridge.ts';
import type { OwedReason } from '../../../src/domain/owed/owed-words.ts';
import { text } from './memory-roof.ts';

const sum = (reason: OwedReason | null, id: string, band: Band, yuan: number) => ({
  reason,
  id,
  band,
  amount: text(yuan),
  billed: text(reason === 'TO_PAY' ? yuan : 0),
});
const SUMS = [
  sum('NO_BILL', '10', 'MONTHS_3_5', 40),
  sum('TO_PAY', '11', 'THIS_MONTH', 100),
  sum('NOT_DUE', '9', 'NEXT_MONTH', 30),
  sum('NOT_DUE', '9', 'LATER', 10),
  sum('PAID_TOO_MUCH', '9', 'THIS_MONTH', 7),
  sum('ADVANCE', '9', 'THIS_MONTH', 500),
  sum(null, '1', 'THIS_MONTH', 180),
];

describe('the sums of open items', () => {
  it('BAL-1 debts and advances are not set off against rent', () => {
    expect(sumBalances(SUMS)).to.deep.include({
      owed: '180.00',
      dueNow: '140.00',
      dueNextMonth: '30.00',
      dueLater: '10.00',
      unasked: '40.00',
      billed: '100.00',
      ownersOwe: '7.00',
      byReason: {
        NO_BILL: '40.00',
        TO_PAY: '100.00',
        NOT_DUE: '40.00',
        PAID_TOO_MUCH: '7.00',
        ADVANCE: '500.00',
      },
    });
  });

  it('BAL-1 only due rent has an age, and the partner with the most rent comes first', () => {
    const { byAge, byPartner, byCompany } = sumBalances(SUMS);
    expect(byAge.map(({ amount }) => Number(amount))).to.deep.equal([100, 0, 40, 0, 0]);
    expect([...byPartner, ...byCompany].map(({ id, owed }) => `${id}: ${owed}`)).to.deep.equal([
      '11: 100.00',
      '9: 40.00',
      '10: 40.00',
      '1: 180.00',
    ]);
  });

  it('BAL-1 the ageing bands leave no gap', () => {
    expect(BANDS.map((band) => Object.values(dueMonthsOf(band, '2025-12')).join(' '))).to.deep.equal([
      '2026-02 9999-12',
      '2026-01 2026-01',
      '2025-12 2025-12',
      '2025-10 2025-11',
      '2025-07 2025-09',
      '2025-01 2025-06',
      '0000-01 2024-12',
    ]);
  });

  it('BAL-1 a balance leaves out advances, and only a rounding is shown with its sign', () => {
    expect(
      balanceOf([
        { reason: 'TO_PAY', amount: '100.00' },
        { reason: 'ADVANCE', amount: '-30.00' },
      ]),
    ).to.equal('100.00');
    expect([besideReason('ROUNDING', '-0.50'), besideReason('PAID_TOO_MUCH', '-20.00')]).to.deep.equal([
      '-0.50',
      '20.00',
    ]);
  });

  it('STM-10 the bridge has unbilled rent and debts apart', () => {
    const byReason = { TO_PAY: '100.00', NO_BILL: '40.00', PAID_TOO_MUCH: '-7.00', ROUNDING: '-0.50' };
    expect(
      bridgeOf({ closing: '130.00', frozen: '20.00', overpaid: '5.00' }, { byReason, billed: '100.00' }),
    ).to.include({ beyond: '15.00', otherRent: '40.00', debts: '7.50', balances: '132.50' });
  });
});
