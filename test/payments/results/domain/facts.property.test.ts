/** Reports of a bill of 110 yuan and a clerk's facts about them, in any order. The bank's sum shares no code with the product. */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { type BankResult, newBankResult } from '../../../../src/domain/payments/results/bank-result.ts';
import type { Fact } from '../../../../src/domain/payments/results/place-bank-results.ts';
import { assertPromise } from '../../../support/run/promises.ts';
import { Bill, timeOf } from './bill.ts';

interface Told extends Pick<BankResult, 'outcome' | 'source'> {
  readonly yuan: number | null;
  readonly day: number;
  readonly says: Fact['says'];
  readonly repeats?: Told;
}

const anySource = fc.constantFrom('FILE', 'FILE', 'API', 'HAND', 'BANK');
const anyBank = fc.record({
  /** An attempt before the payments, of which only the end is reported. */
  first: fc.constantFrom(null, null, 'FAILED', 'RETURNED'),
  payments: fc.array(
    fc.record({
      yuan: fc.constantFrom(110, 110, 110, 70, 40),
      back: fc.constantFrom('nothing', 'nothing', 'all', 'a part'),
      daysLater: fc.constantFrom(0, 1, 5),
      source: anySource,
      sourceOfReturn: anySource,
      isToldTwice: fc.constantFrom(false, false, true),
    }),
    { maxLength: 3 },
  ),
  lies: fc.array(
    fc.record({
      outcome: fc.constantFrom('PAID', 'RETURNED', 'FAILED'),
      yuan: fc.constantFrom(110, 110, 30),
      day: fc.constantFrom(1, 3, 9),
      source: anySource,
    }),
    { maxLength: 2 },
  ),
});
type Bank = typeof anyBank extends fc.Arbitrary<infer One> ? One : never;

function tell({ first, payments, lies }: Bank): { all: Told[]; kept: number } {
  const all: Told[] = lies.map((lie) => ({ ...lie, says: 'FALSE' }));
  if (first !== null) all.push({ outcome: first, yuan: 110, day: 1, source: 'FILE', says: 'TRUE' });
  let kept = 0;
  for (const [at, { yuan, back, daysLater, source, sourceOfReturn, isToldTwice }] of payments.entries()) {
    const paid: Told = { outcome: 'PAID', yuan, day: 2 + 2 * at, source, says: 'TRUE' };
    const returned = { nothing: 0, all: yuan, 'a part': 30 }[back];
    all.push(paid);
    if (isToldTwice) all.push({ ...paid, source: 'FILE', says: 'REPEATS', repeats: paid });
    if (returned > 0)
      all.push({
        ...paid,
        outcome: 'RETURNED',
        yuan: returned,
        day: paid.day + daysLater,
        source: sourceOfReturn,
      });
    kept += yuan - returned;
  }
  return { all, kept };
}

/** Each report comes, may be decided wrongly, and is decided rightly; the turns say when. */
const cases = fc.record({
  bank: anyBank,
  turns: fc.array(fc.nat(99), { minLength: 40, maxLength: 40 }),
  mistakes: fc.array(fc.constantFrom(null, null, null, 'TRUE', 'FALSE', 'OPEN'), {
    minLength: 12,
    maxLength: 12,
  }),
  isReleasedAtOnce: fc.boolean(),
});

function arrive(bill: Bill, { outcome, source, yuan, day }: Told, no: number): string {
  const bankResult = newBankResult({
    ...{ outcome, source, time: timeOf(day, source === 'BANK' ? 0 : 10) },
    amount: outcome === 'FAILED' ? null : yuan!.toFixed(2),
    ...(source === 'API' || source === 'HAND'
      ? { eventId: `E${no}`, contentDigest: 'digest', doubt: 'REFUSED_WITH_OTHERS' }
      : { fileDigest: `file-${no}`, fileRow: '1', serialNo: `S${no}` }),
  });
  if (source !== 'BANK') return bill.take([bankResult])[0]!.id!;
  const id = String(bill.bankResults.length + 1);
  const waiting = { status: 'OPEN', mismatch: 'IN_STATEMENT', doubt: 'IN_STATEMENT' } as const;
  bill.bankResults.push({ ...bankResult, ...waiting, id, repeatOfId: null, bookedEventId: null });
  return id;
}

describe('payments: bank results and facts in any order', () => {
  const percentsMin = {
    'a part came back': 15,
    'waited for its payment': 15,
    'a booking ended': 10,
    'paid twice': 8,
  };

  it('RES-4 RES-13 the books say what the bank has kept, and each bank result has the place of its last fact', () =>
    assertPromise('reports and facts in any order', { runs: 600, cases, percentsMin }, (one) => {
      const { all, kept } = tell(one.bank);
      const bill = new Bill();
      const ids = new Map<Told, string>();
      const seen = [
        kept > 110 && 'paid twice',
        all.some(({ yuan, says }) => yuan === 30 && says === 'TRUE') && 'a part came back',
      ];
      const come = (told: Told) =>
        void (ids.has(told) || ids.set(told, arrive(bill, told, all.indexOf(told))));
      const factOf = (told: Told, says = told.says): Fact => ({
        reportId: ids.get(told)!,
        says,
        repeatsId: told.repeats && ids.get(told.repeats),
      });
      const decide = (told: Told) => {
        if (told.repeats !== undefined) come(told.repeats);
        bill.state(...(told.repeats === undefined ? [] : [factOf(told.repeats)]), factOf(told));
        // A failure that was booked holds its month once more (RES-10).
        if (bill.bankResults[Number(ids.get(told)) - 1]!.mismatch === 'TAKEN_BACK') bill.state(factOf(told));
      };
      const queues = all.map((told, at) => {
        // A report that others repeat takes them along when it is taken back.
        const mistake = all.some(({ repeats }) => repeats === told) ? null : one.mistakes[at]!;
        return [() => come(told), () => mistake && bill.state(factOf(told, mistake)), () => decide(told)];
      });
      for (const turn of one.turns) {
        const waiting = queues.filter(({ length }) => length > 0);
        waiting[turn % waiting.length]?.shift()?.();
        if (one.isReleasedAtOnce) bill.finishRelease();
        expect(bill.paidCents >= 0n, 'never less than nothing is paid').to.equal(true);
        seen.push(
          bill.bankResults.some(({ status, isConfirmed }) => status === 'OPEN' && isConfirmed) &&
            'waited for its payment',
        );
      }

      expect(Number(bill.paidCents) / 100, 'paid').to.equal(kept);
      const places = { TRUE: 'BOOKED', FALSE: 'DISMISSED', REPEATS: 'REPEAT', OPEN: 'OPEN' };
      expect(all.map((told) => bill.bankResults[Number(ids.get(told)) - 1]!.status)).to.deep.equal(
        all.map(({ says }) => places[says]),
      );
      return [
        ...seen,
        bill.payments.some(({ eventId }) => eventId.startsWith('correction')) && 'a booking ended',
      ];
    }));
});
