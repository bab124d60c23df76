/** The steps on 6 February, when December is paid and January's bills may not have come. */
import { expect } from 'chai';
import type { CountedMonth } from '../../../src/domain/overview/month-counts.ts';
import { stepsOf } from '../../../src/domain/overview/steps.ts';
import { divideOrder } from '../../../src/domain/payments/orders/order-work.ts';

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

describe('domain: the steps of an order’s files', () => {
  const due = (amount: string) => ({ amount, isDownloaded: false, isWithdrawn: false });
  const sent = (amount: string) => ({ ...due(amount), isDownloaded: true });
  const withdrawn = (amount: string) => ({ ...sent(amount), isWithdrawn: true });

  for (const [errand, files, expected] of [
    ['DOWNLOAD_FILES', [due('10'), due('20')], 'DOWNLOAD_FILES 30.00 Lin'],
    ['DOWNLOAD_FILES', [due('10'), sent('20')], 'DOWNLOAD_FILES 10.00 Lin, RECORD_RESULTS 20.00'],
    ['RECORD_RESULTS', [due('10')], 'RECORD_RESULTS 10.00 Lin'],
    ['CONFIRM_WITHDRAWAL', [withdrawn('140'), sent('0')], 'CONFIRM_WITHDRAWAL 140.00 Lin'],
    [
      'CONFIRM_WITHDRAWAL',
      [withdrawn('0'), due('10'), sent('2930')],
      'CONFIRM_WITHDRAWAL 0.00 Lin, DOWNLOAD_FILES 10.00, RECORD_RESULTS 2930.00',
    ],
  ] as const)
    it(`INB-4 an order is divided into ${expected}`, () => {
      const work = divideOrder({ errand, people: [], except: ['Lin'] }, files);
      expect(work.map((one) => [one.errand, one.amount, ...one.except].join(' ')).join(', ')).to.equal(
        expected,
      );
    });
});
