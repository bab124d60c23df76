/**
 * The funnel in the terminal. The titles of the steps take 17 characters. Each push takes 8 more, plus its bar. At
 * least one push is always shown, so even a narrower terminal gets 25 characters.
 */
import { expect } from 'chai';
import type { PushReport } from '../../src/cli/client/push-report.ts';
import { bar, drawFunnel, progressLine } from '../../src/cli/output/funnel.ts';
import { FUNNEL_STAGES } from '../../src/domain/pushes/place.ts';

/** @param rows how many rows have reached each step. No row is dropped: all others are still in progress. */
function reportOf(rows: readonly number[]): PushReport {
  return {
    pushId: '7',
    pushNo: '7',
    traceId: 't',
    state: 'IN_PROGRESS',
    asOf: '2026-11-30T10:42:07.000Z',
    pausedSince: null,
    delayedBy: null,
    stationOutcome: null,
    funnel: FUNNEL_STAGES.map((stage, index) => ({
      stage,
      rows: rows[index] ?? 0,
      amount: '0.00',
      dropped: [],
      pending: { rows: index === 0 ? 0 : (rows[index - 1] ?? 0) - (rows[index] ?? 0), amount: '0.00' },
    })),
    places: [],
  };
}

describe('the funnel as text', () => {
  const cases = [
    { part: 0, whole: 10, width: 4, drawn: '' },
    { part: 10, whole: 10, width: 4, drawn: '████' },
    { part: 5, whole: 10, width: 4, drawn: '██' },
    { part: 1, whole: 10_000, width: 4, drawn: '▏', why: 'a value above 0 is always visible' },
    { part: 9_999, whole: 10_000, width: 4, drawn: '███▉', why: 'a part is never drawn as the whole' },
    { part: 20, whole: 10, width: 4, drawn: '████', why: 'never longer than its width' },
    { part: 3, whole: 0, width: 4, drawn: '', why: 'nothing was sent' },
    { part: 3, whole: 10, width: 0, drawn: '', why: 'there is no room' },
  ];
  for (const { part, whole, width, drawn, why } of cases) {
    it(`${part} of ${whole} in ${width} characters is drawn as "${drawn}"${why ? `: ${why}` : ''}`, () => {
      expect(bar(part, whole, width)).to.equal(drawn);
    });
  }

  const columns = [
    { label: 'QINGGENG', report: reportOf([719, 717, 716, 704, 600, 600, 100, 50]) },
    { label: 'HEGUANG', report: reportOf([481, 479, 479, 479, 0, 0, 0, 0]) },
    { label: 'NUANYAN', report: null },
  ];

  it('COV-1 there is a line for each step, in order, and one for rows in progress', () => {
    const lines = drawFunnel(columns, 100);
    expect(lines.map((line) => line.slice(0, 17).trim())).to.deep.equal([
      '',
      'requested',
      'valid',
      'unlocked',
      'committed',
      'in difference',
      'payment-enabled',
      'refreshed',
      'snapshot current',
      'in progress',
    ]);
    expect(lines[4]).to.match(/committed .*█.*704.*█.*479$/);
    // The requested rows minus those at the last step: 719 − 50 and 481 − 0.
    expect(lines.at(-1)).to.match(/in progress +669 +481$/);
  });

  for (const width of [100, 80, 60, 40, 20]) {
    it(`the text fits into ${width} characters`, () => {
      const lines = drawFunnel(columns, width);
      expect(Math.max(...lines.map((line) => line.length))).to.be.at.most(Math.max(width, 25));
    });
  }

  it('if there is not enough room, bars are left out before pushes are', () => {
    const lines = drawFunnel(columns, 17 + 3 * 8);
    expect(lines[0]).to.contain('QINGG').and.to.contain('HEGUA').and.to.contain('NUANY');
    expect(lines.join('')).not.to.contain('█');
  });

  it('COV-1 without a terminal, the same information is in one line', () => {
    expect(progressLine(columns[0]!)).to.equal(
      'QINGGENG: requested 719 > valid 717 > unlocked 716 > committed 704 > in difference 600 > ' +
        'payment-enabled 600 > refreshed 100 > snapshot current 50; 669 in progress',
    );
    expect(progressLine(columns[2]!)).to.equal('NUANYAN: not sent yet');
  });
});
