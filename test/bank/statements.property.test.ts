/** A seeded bank pays from the bank files, writes its statement in each layout and form, and makes one fault or none. */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { masked, openTreasury, QUARTER, type Treasury } from '../payments/lists/transfers-set-up.ts';
import { fenOf, sum } from '../payments/results/bank-model.ts';
import { Dice } from '../payments/results/dice.ts';
import { sizeOf } from '../support/run/full-run.ts';
import { assertProperty } from '../support/run/properties.ts';
import { APRIL, creditOf, debitOf, FEE, openBooks, PAY_DAY } from './bank-set-up.ts';
import { type Bank, LAYOUTS, type Moved, withBalances } from './statement-files.ts';

const FAULTS = [
  'none',
  'batch paid twice',
  'unreported return',
  'never paid',
  'outside any order',
  'missing day',
] as const;
type Fault = (typeof FAULTS)[number];
const FORMS = ['singles', 'singles with failures', 'whole sum', 'sum of successes'] as const;

describe('bank: statements of a seeded bank', function () {
  this.timeout(sizeOf({ short: 240_000, full: 1_500_000 }));
  let office: Treasury;
  before(async () => {
    office = await openTreasury();
  });
  after(() => office.world.close());

  async function play(fault: Fault, bank: Bank, form: (typeof FORMS)[number], dice: Dice): Promise<void> {
    const books = await openBooks(office, 6);
    // The first batch has at least three successes, so its sum never equals the second one's.
    const { batches, all, first } = await books.send(dice.oneIn(2) ? QUARTER : ['2026-01'], 4);
    const failed = [all[3]!, all[5]!].filter(() => dice.oneIn(2));
    const returned = [all[2]!, all[4]!].filter(() => dice.oneIn(3));
    const shown = dice.oneIn(3) ? masked : (one: typeof first) => one;
    const isSingle = form.startsWith('singles');
    const creditsFailures = form === 'singles with failures' || form === 'whole sum';
    const execute = (batch: typeof all, day: string): Moved[] => {
      const debits = batch
        .filter((one) => creditsFailures || !failed.includes(one))
        .map((one) => debitOf(shown(one), day));
      const credits = batch
        .filter((one) => creditsFailures && failed.includes(one))
        .map((one) => creditOf(shown(one), day));
      return [
        ...(isSingle ? debits : [{ day, fen: sum(debits.map(({ fen }) => fen)), text: '代发' }]),
        ...credits,
      ];
    };
    const unpaid = fault === 'never paid' ? batches[1]! : [];
    const planted =
      {
        'batch paid twice': execute(batches[0]!, dice.pick([PAY_DAY, '2026-04-11'])!),
        'unreported return': [creditOf(shown(first))],
        'outside any order': [{ ...debitOf(shown(first)), fen: -7_700, text: '补付' }],
      }[fault as string] ?? [];
    const cameBack = returned.filter((one) => !unpaid.includes(one));
    const posted = withBalances(
      [
        ...['02', '10', '20', '20', '25'].map((day) => ({ ...FEE, day: `2026-04-${day}` })),
        ...batches.flatMap((batch) => (batch === unpaid ? [] : execute(batch, PAY_DAY))),
        ...cameBack.map((one) => creditOf(shown(one))),
        ...planted,
      ].sort((one, other) => one.day.localeCompare(other.day)),
    );
    const download = (firstDay: string, lastDay: string) => async () => {
      const own = posted.filter(({ day }) => day >= firstDay && day <= lastDay);
      const { state, refusal } = await books.importFile(
        dice.oneIn(2) ? own : own.toReversed(),
        { firstDay, lastDay, closingBalance: own.at(-1)!.balance },
        bank,
      );
      expect(state, refusal?.message).to.equal('DONE');
    };
    const paid = all.filter((one) => !failed.includes(one));
    for (const errand of dice.shuffle<() => Promise<unknown>>([
      download(APRIL.firstDay, '2026-04-19'),
      download(fault === 'missing day' ? '2026-04-21' : PAY_DAY, APRIL.lastDay),
      () => books.addRule('counterparty', FEE.name!),
      () => books.answer(failed, '失败'),
      () => books.answer(paid).then(() => books.answer(cameBack, '退票', '2026-04-12')),
    ]))
      await errand();

    const { gaps, figures } = await books.month();
    expect(gaps).to.deep.equal(
      fault === 'missing day' ? [{ firstDay: FEE.day, lastDay: FEE.day, amount: '-3.00' }] : [],
    );
    expect(figures).to.include({ closing: posted.at(-1)!.balance, timing: '0.00' });
    expect((await books.journal('isOpen=true')).map((one) => one.reference)).to.have.members(
      unpaid.flatMap((one) => (paid.includes(one) ? one.reference : [])),
    );
    const issue = {
      'batch paid twice': 'SECOND_DEBIT',
      'unreported return': 'RETURN_NOT_BOOKED',
      'outside any order': 'OUTSIDE_ORDER',
    }[fault as string];
    expect(
      [...new Set((await books.lines()).map((one) => one.issue))].filter(
        (one) => issue !== 'SECOND_DEBIT' || one !== 'DEBIT_OPEN',
      ),
    ).to.deep.equal(issue ? [issue] : []);
    const waiting = await office.waiting();
    const moved = sum(planted.map(({ fen }) => fen));
    expect([
      fenOf(figures.openLines),
      sum(waiting.map((one) => (one.outcome === 'PAID' ? -1 : 1) * fenOf(one.amount!))),
    ]).to.deep.equal([moved, moved]);
    if (fault === 'outside any order') await books.decide('OTHER', await books.lines());
    else await office.decide(waiting, 'BOOK');
    await books.work();
    expect([await books.lines(), await office.waiting()]).to.deep.equal([[], []]);
  }

  const cases = fc.noShrink(
    fc.record({
      bank: fc.constantFrom(...(Object.keys(LAYOUTS) as Bank[])),
      form: fc.constantFrom(...FORMS),
      numbers: fc.iterator(fc.nat(), { minLength: Infinity }),
    }),
  );
  const runs = { short: 1, full: 20 };
  for (const fault of FAULTS)
    it(`REC-4 REC-5 REC-6 REC-8 only the fault stays open: ${fault}`, async () => {
      await office.decide(await office.waiting(), 'DISMISS');
      const size = { runs, runsMin: runs, limitMs: { short: 60_000, full: 600_000 }, unbiased: true };
      await assertProperty(`statements with the fault “${fault}”`, size, cases, ({ bank, form, numbers }) =>
        play(fault, bank, form, new Dice(numbers)),
      );
    });
});
