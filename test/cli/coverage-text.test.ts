/**
 * `coverageText` turns the report of a push into lines for the terminal. Its second argument has the "notes": why rows
 * are in their place. `notesOf` makes one note for all rows that have the same reason.
 */
import { expect } from 'chai';
import { type PushReport, rowsAt, rowsThatReached } from '../../src/cli/client/push-report.ts';
import { notesOf, type PlacedBill } from '../../src/cli/client/read-notes.ts';
import { coverageText } from '../../src/cli/output/coverage-text.ts';
import { PLACE_EXPLANATIONS, PLACE_ORDER } from '../../src/cli/output/place-explanations.ts';
import { grouped } from '../../src/domain/decimal-text.ts';
import { shanghaiTime } from '../../src/domain/month.ts';
import { Place } from '../../src/domain/pushes/place.ts';

const REPORT: PushReport = {
  pushId: '7',
  pushNo: '7',
  traceId: 't',
  state: 'COMPLETE_WITH_EXCEPTIONS',
  asOf: '2026-11-30T18:42:07.000Z',
  pausedSince: null,
  delayedBy: null,
  stationOutcome: 'PARTIAL_SUCCESS',
  funnel: [
    { stage: 'requested', rows: 12_000, amount: '1440000.00', dropped: [], pending: NOTHING() },
    { stage: 'snapshotCurrent', rows: 11_988, amount: '1438560.00', dropped: [], pending: NOTHING() },
  ],
  places: [
    { place: 'STATION_FAILED', rows: 1, amount: '120.00' },
    { place: 'CURRENT', rows: 11_988, amount: '1438560.00' },
    { place: 'SUPERSEDED', rows: 11, amount: '1320.00' },
    { place: 'SKIPPED', rows: 0, amount: '0.00' },
  ],
};

function NOTHING() {
  return { rows: 0, amount: '0.00' };
}

function bill(fields: Partial<PlacedBill>): PlacedBill {
  return {
    index: 4,
    partnerStationNo: 'QG1-0001',
    billYearMonth: '2026-10',
    place: 'STATION_FAILED',
    reason: 'PAYMENT_LOCKED',
    message: 'A payment occupies 2026-09',
    taskCode: 'T',
    supersededByPushId: null,
    supersededByPushNo: null,
    ...fields,
  };
}

describe('the summary of a push as text', () => {
  const lines = coverageText(REPORT, [
    { place: 'SUPERSEDED', rows: 11, rowNames: null, reason: 'by push 8' },
    {
      place: 'STATION_FAILED',
      rows: 1,
      rowNames: 'row 4, QG1-0001 2026-10',
      reason: 'A payment occupies 2026-09',
    },
  ]);

  it('COV-0 it gives rows and amounts with their totals, and the time of the figures', () => {
    expect(lines[0]).to.contain('as of 2026-12-01 02:42:07 (Shanghai)');
    expect(lines[1]).to.equal('current: 11,988 of 12,000 rows, 1,438,560.00 of 1,440,000.00 CNY');
  });

  it('COV-2 it has a line for each place with rows, successful ones first, each with its reasons', () => {
    expect(lines.slice(2).map((line) => line.trim())).to.deep.equal([
      `11,988 rows 1,438,560.00 CNY  ${PLACE_EXPLANATIONS.CURRENT.en} (CURRENT)`,
      `11 rows     1,320.00 CNY  ${PLACE_EXPLANATIONS.SUPERSEDED.en} (SUPERSEDED)`,
      '- 11 rows: by push 8',
      `1 row        120.00 CNY  ${PLACE_EXPLANATIONS.STATION_FAILED.en} (STATION_FAILED)`,
      '- row 4, QG1-0001 2026-10: A payment occupies 2026-09',
    ]);
  });

  it('ENG-14 it shows since when the bills have been waiting because of a pause', () => {
    const paused = coverageText({ ...REPORT, pausedSince: '2026-11-30T16:00:00.000Z' }, []);
    expect(paused[1]).to.contain('paused since 2026-12-01 00:00:00 (Shanghai)');
  });

  it('it says in words whether the push is complete', () => {
    for (const [state, words] of [
      ['IN_PROGRESS', /: in progress$/],
      ['COMPLETE', /: complete$/],
      ['COMPLETE_WITH_EXCEPTIONS', /: complete, but some/],
    ] as const)
      expect(coverageText({ ...REPORT, state }, [])[0]).to.match(words);
  });

  it('a place or stage that the report does not list has no rows', () => {
    expect([
      rowsAt(REPORT, 'SUPERSEDED'),
      rowsAt(REPORT, 'STALE'),
      rowsThatReached(REPORT, 'valid'),
    ]).to.deep.equal([11, 0, 0]);
  });

  it('every place has a text and a position in the order', () => {
    expect([...PLACE_ORDER].sort()).to.deep.equal(Object.keys(Place).sort());
    expect(Object.keys(PLACE_EXPLANATIONS).sort()).to.deep.equal(Object.keys(Place).sort());
  });

  it('COV-4 it never says that a bill was paid', () => {
    expect(
      Object.values(PLACE_EXPLANATIONS)
        .map(({ en }) => en)
        .join(' '),
    ).not.to.match(/\b(was|were|is|are) paid\b/i);
  });

  it('COV-3 rows with the same message are grouped', () => {
    const bills = [
      bill({ index: 1 }),
      bill({ index: 2, billYearMonth: '2026-09' }),
      bill({ index: 3, place: 'SUPERSEDED', reason: null, message: null, supersededByPushId: '8' }),
    ];
    expect(notesOf(bills)).to.deep.equal([
      {
        place: 'STATION_FAILED',
        rows: 2,
        rowNames: '2 bills of QG1-0001',
        reason: 'A payment occupies 2026-09 (PAYMENT_LOCKED)',
      },
      { place: 'SUPERSEDED', rows: 1, rowNames: 'row 3, QG1-0001 2026-10', reason: 'by push 8' },
    ]);
  });

  it('COV-3 a group names up to three stations, and its reason only once', () => {
    const noteOf = (stations: string) =>
      notesOf(
        [...stations].map((partnerStationNo) => bill({ partnerStationNo, message: 'PAYMENT_LOCKED: wait' })),
      )[0];
    expect(noteOf('ABCC')).to.include({ rowNames: '4 bills of A, B, C', reason: 'PAYMENT_LOCKED: wait' });
    expect(noteOf('ABCD')).to.include({ rowNames: null, rows: 4 });
  });
});

describe('figures', () => {
  for (const [given, written] of [
    ['0', '0'],
    ['999', '999'],
    ['1000', '1,000'],
    ['1234567.80', '1,234,567.80'],
    ['-1234.5', '-1,234.5'],
    ['-0.50', '-0.50'],
    ['9999999999999999.99', '9,999,999,999,999,999.99'],
  ] as const) {
    it(`${given} is written as ${written}`, () => expect(grouped(given)).to.equal(written));
  }

  it('times are written in Shanghai time', () => {
    expect(shanghaiTime('2026-10-31T16:00:00.000Z')).to.equal('2026-11-01 00:00:00');
  });
});
