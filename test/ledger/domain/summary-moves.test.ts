/**
 * A monthly summary adds up the differences of one project company and month. `summaryMoves(before, after)` returns a
 * "move" for each summary that changes: the counts and rents of `after` minus those of `before`.
 */
import { expect } from 'chai';
import * as fc from 'fast-check';
import type { DifferenceStatus } from '../../../src/domain/ledger/difference.ts';
import { type SummaryInput, summaryMoves } from '../../../src/domain/ledger/summary-moves.ts';

const row = (rest: Partial<SummaryInput> = {}): SummaryInput => ({
  projectCompanyId: '1',
  shareMonth: '2026-01',
  status: 'MATCHED',
  partnerRent: '120.00',
  platformRent: '120.00',
  diffRent: '0.00',
  ...rest,
});
const nothing = {
  differences: 0,
  matched: 0,
  mismatched: 0,
  partnerOnly: 0,
  platformOnly: 0,
  partnerRent: '0.00',
  platformRent: '0.00',
  diffRent: '0.00',
};

describe('changes of the monthly summaries', () => {
  const counted: [DifferenceStatus, keyof typeof nothing][] = [
    ['MATCHED', 'matched'],
    ['MISMATCHED', 'mismatched'],
    ['PARTNER_ONLY', 'partnerOnly'],
    ['PLATFORM_ONLY', 'platformOnly'],
  ];
  for (const [status, name] of counted) {
    it(`DIF-9 a new difference that is ${status} is counted once, with its rents`, () => {
      expect(summaryMoves([], [row({ status, diffRent: '-3.50' })])).to.deep.equal([
        {
          ...nothing,
          projectCompanyId: '1',
          shareMonth: '2026-01',
          differences: 1,
          [name]: 1,
          partnerRent: '120.00',
          platformRent: '120.00',
          diffRent: '-3.50',
        },
      ]);
    });
  }

  it('DIF-9 a changed difference changes the summary by new minus old values, and is not counted twice', () => {
    const before = row({ status: 'PARTNER_ONLY', platformRent: '0.00', diffRent: '120.00' });
    const after = row({ status: 'MISMATCHED', partnerRent: '130.10', diffRent: '10.10' });
    expect(summaryMoves([before], [after])).to.deep.equal([
      {
        ...nothing,
        projectCompanyId: '1',
        shareMonth: '2026-01',
        partnerOnly: -1,
        mismatched: 1,
        partnerRent: '10.10',
        platformRent: '120.00',
        diffRent: '-109.90',
      },
    ]);
  });

  it('DIF-9 a difference that is written without a change does not change the summary', () => {
    expect(summaryMoves([row()], [row()])).to.deep.equal([]);
    const others = [row({ shareMonth: '2026-02' }), row({ shareMonth: '2026-03' })];
    const changed = { ...others[0]!, partnerRent: '121.00' };
    expect(
      summaryMoves([row(), ...others], [row(), changed, others[1]!]).map((move) => move.shareMonth),
    ).to.deep.equal(['2026-02']);
  });

  it('DIF-9 if a station changes its project company, it is removed from one summary and added to the other', () => {
    const moves = summaryMoves([row({ projectCompanyId: '2' })], [row({ projectCompanyId: '1' })]);
    expect(moves.map((move) => [move.projectCompanyId, move.differences, move.partnerRent])).to.deep.equal([
      ['1', 1, '120.00'],
      ['2', -1, '-120.00'],
    ]);
  });

  it('DIF-9 ENG-17 there is one change for each company and month, sorted as numbers, which is the order of locking', () => {
    const rows = ['10', '9', '10', '9007199254740993', '9007199254740992'].flatMap((projectCompanyId) =>
      ['2026-02', '2026-01'].map((shareMonth) => row({ projectCompanyId, shareMonth })),
    );
    expect(summaryMoves([], rows).map((move) => `${move.projectCompanyId} ${move.shareMonth}`)).to.deep.equal(
      [
        '9 2026-01',
        '9 2026-02',
        '10 2026-01',
        '10 2026-02',
        '9007199254740992 2026-01',
        '9007199254740992 2026-02',
        '9007199254740993 2026-01',
        '9007199254740993 2026-02',
      ],
    );
  });

  it('DIF-9 sums of cents are exact for any number of bills', () => {
    const rows = Array.from({ length: 1_000 }, () =>
      row({ partnerRent: '0.10', platformRent: '0.20', diffRent: '-0.10' }),
    );
    expect(summaryMoves([], rows)[0]).to.include({
      partnerRent: '100.00',
      platformRent: '200.00',
      diffRent: '-100.00',
    });
  });

  it('DIF-9 after many changes, the summaries are equal to the sums of the current differences', async () => {
    const states = fc.array(
      fc.record({
        projectCompanyId: fc.constantFrom('1', '2'),
        shareMonth: fc.constantFrom('2026-01', '2026-02'),
        status: fc.constantFrom<DifferenceStatus>('MATCHED', 'MISMATCHED', 'PARTNER_ONLY', 'PLATFORM_ONLY'),
        partnerRent: fc.integer({ min: 0, max: 10_000 }).map((cents) => (cents / 100).toFixed(2)),
        platformRent: fc.constant('1.00'),
        diffRent: fc.constant('0.01'),
      }),
      { minLength: 1, maxLength: 12 },
    );
    await fc.assert(
      fc.property(states, (history) => {
        // `history` has the successive states of one difference. Each replaces the state before it, so in the end only
        // the last state may be left in the sums.
        const cents = new Map<string, number>();
        const count = new Map<string, number>();
        history.forEach((state, step) => {
          for (const move of summaryMoves(history.slice(0, step).slice(-1), [state])) {
            const key = `${move.projectCompanyId}/${move.shareMonth}`;
            cents.set(key, (cents.get(key) ?? 0) + Math.round(Number(move.partnerRent) * 100));
            count.set(key, (count.get(key) ?? 0) + move.differences);
          }
        });
        const last = history.at(-1)!;
        for (const [key, sum] of cents) {
          const isLast = key === `${last.projectCompanyId}/${last.shareMonth}`;
          expect(sum).to.equal(isLast ? Math.round(Number(last.partnerRent) * 100) : 0);
          expect(count.get(key)).to.equal(isLast ? 1 : 0);
        }
      }),
    );
  });

  it('DIF-9 a change of only the status, or of only one rent, changes the summary', () => {
    const old = {
      projectCompanyId: '1',
      shareMonth: '2026-01',
      status: 'MATCHED',
      partnerRent: '0.00',
      platformRent: '0.00',
      diffRent: '0.00',
    } as const;
    expect(summaryMoves([old], [{ ...old, status: 'MISMATCHED' }])[0]).to.include({
      matched: -1,
      mismatched: 1,
    });
    for (const change of [{ partnerRent: '0.01' }, { platformRent: '0.01' }, { diffRent: '0.01' }])
      expect(summaryMoves([old], [{ ...old, ...change }])[0]).to.include(change);
  });
});
