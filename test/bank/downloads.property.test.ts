/** A seeded bank downloads overlapping statements with changing columns, also in the middle of a day. */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { openTreasury, type Treasury } from '../payments/lists/transfers-set-up.ts';
import { yuanOf } from '../payments/results/bank-model.ts';
import { Dice } from '../payments/results/dice.ts';
import { sizeOf } from '../support/run/full-run.ts';
import { assertProperty } from '../support/run/properties.ts';
import { APRIL, openBooks } from './bank-set-up.ts';
import { OPENING, type Posted, withBalances } from './statement-files.ts';

const DAYS = ['01', '09', '10', '11', '20', '30'].map((day) => `2026-04-${day}`);
const OPTIONAL: Record<string, (one: Posted) => string> = {
  余额: (one) => one.balance,
  对方户名: (one) => one.name,
  对方账号: (one) => one.accountNo,
  流水号: (one) => one.serialNo,
};

describe('bank: overlapping downloads of a seeded bank', function () {
  this.timeout(sizeOf({ short: 120_000, full: 1_500_000 }));
  let office: Treasury;
  before(async () => {
    office = await openTreasury();
  });
  after(() => office.world.close());

  async function play(dice: Dice): Promise<void> {
    const books = await openBooks(office, 1);
    // Few amounts and people, so that equal lines and days that add up to nothing are common.
    const posted = withBalances(
      DAYS.flatMap((day) =>
        Array.from({ length: dice.pick([0, 1, 2, 4])! }, () => {
          const no = dice.pick([1, 2])!;
          return {
            day,
            fen: dice.pick([-500, -500, 500, 1_000])!,
            name: `户${no}`,
            accountNo: `62170099000456000${no}`,
          };
        }),
      ),
    );
    const download = async (firstDay: string, lastDay: string, linesToCome: number) => {
      const sofar = posted.filter(({ day }) => day <= lastDay);
      const all = sofar.filter(({ day }, at) => day < lastDay || at < sofar.length - linesToCome);
      const own = all.filter(({ day }) => day >= firstDay);
      const columns = Object.entries(OPTIONAL).filter(() => dice.oneIn(2));
      const clock = dice.pick(['', ' 10:00:00']);
      const rows = (dice.oneIn(2) ? own : own.toReversed()).map((one) =>
        [one.day + clock, one.out, one.into, ...columns.map(([, cellOf]) => cellOf(one))].join(),
      );
      const file = [['交易日期,支出金额,收入金额', ...columns.map(([name]) => name)].join(), ...rows].join(
        '\n',
      );
      const closingBalance = all.at(-1)?.balance ?? yuanOf(OPENING);
      const { state, refusal } = await books.importFile(file, { firstDay, lastDay, closingBalance });
      expect(state, refusal?.message).to.equal('DONE');
      expect((await books.month()).differences).to.deep.equal([]);
    };
    for (let count = 0; count < 4; count++) {
      const [firstDay, lastDay] = [dice.pick(DAYS)!, dice.pick(DAYS)!].sort();
      await download(firstDay!, lastDay!, dice.pick([0, 0, 1, 2])!);
    }
    await download(APRIL.firstDay, APRIL.lastDay, 0);
    const { figures, gaps } = await books.month();
    const closing = posted.at(-1)?.balance ?? yuanOf(OPENING);
    expect([figures.opening, figures.closing, figures.gaps, gaps]).to.deep.equal([
      yuanOf(OPENING),
      closing,
      '0.00',
      [],
    ]);
    expect((await books.lines('')).map(({ day, amount }) => `${day} ${amount}`)).to.have.members(
      posted.map(({ day, fen }) => `${day} ${yuanOf(fen)}`),
    );
  }

  it('REC-2 the stored balance always equals that of the bank', () =>
    assertProperty(
      'overlapping downloads',
      {
        runs: { short: 5, full: 100 },
        runsMin: { short: 1, full: 30 },
        limitMs: { short: 3_000, full: 120_000 },
        unbiased: true,
      },
      fc.noShrink(fc.iterator(fc.nat(), { minLength: Infinity })),
      (numbers) => play(new Dice(numbers)),
    ));
});
