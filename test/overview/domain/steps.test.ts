/** The steps on 6 February, when December is paid and January's bills may not have come. */
import { expect } from 'chai';
import type { CountedMonth } from '../../../src/domain/overview/month-counts.ts';
import { stepsOf } from '../../../src/domain/overview/steps.ts';

describe('domain: the steps before the new bills', () => {
  const bills = { bills: 3, amount: '330.00' };
  const figures = { received: bills, parts: [{ code: 'PAID', ...bills }] };
  const december = { month: '2026-12', figures } as unknown as CountedMonth;
  const stepsWith = (codes: readonly string[], more = {}) =>
    stepsOf({
      lines: codes.map((code) => ({ code, amount: '110.00', isYours: true })),
      shown: december,
      months: [december],
      lastEndedMonth: '2027-01',
      isBilledLater: false,
      isPresent: true,
      bankMonths: [],
      ...more,
    });

  it('INB-4 no step up to the results is done while the bills are missing, unless a month was chosen or no bill is due', () => {
    const done = (more = {}) => stepsWith([], more).filter(({ state }) => state === 'DONE').length;
    expect([done(), done({ isPresent: false }), done({ isBilledLater: true })]).to.deep.equal([0, 5, 6]);
  });

  it('INB-4 while a withdrawn batch waits, the bank and the results are not done', () => {
    const steps = stepsWith(['ORDER_CONFIRM_WITHDRAWAL'], { isBilledLater: true });
    const done = steps.filter(({ state }) => state === 'DONE').map(({ step }) => step);
    expect(done).to.deep.equal(['BILLS', 'CHECK', 'ORDER', 'AUDIT']);
  });

  for (const [codes, more, next] of [
    [['PAYMENTS_FAILED'], {}, 'BILLS'],
    [['PAYMENTS_FAILED', 'MONTHS_UNRECONCILED'], {}, 'BILLS'],
    [['PAYMENTS_FAILED', 'ORDER_AUDIT'], {}, 'AUDIT'],
    [['PAYMENTS_FAILED', 'BILLS_TO_PAY'], {}, 'ORDER'],
    [['PAYMENTS_FAILED'], { isBilledLater: true }, 'ORDER'],
    [['MONTHS_UNRECONCILED'], {}, 'RECONCILE'],
  ] as const)
    it(`INB-4 with ${codes.join(' and ')}, the next step is ${next}`, () => {
      expect(stepsWith(codes, more).find(({ isNext }) => isNext)?.step).to.equal(next);
    });
});
