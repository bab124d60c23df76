/** Three households get 100 yuan each month. A row is written as `household outcome day`. */
import { expect } from 'chai';
import {
  chooseBatch,
  findLateRows,
  type PayeeRow,
} from '../../../../src/domain/payments/results/choose-batch.ts';

const dated = (day?: string) => (day === undefined ? null : `2026-${day}`);
const batch = (name: string, downloaded: string, answered?: string, households = 'abc') => ({
  name,
  downloadTime: `2026-${downloaded}T02:00:00.000Z`,
  transferCount: households.length,
  isCancelled: false,
  transfers: [...households].map((lastFour) => ({ lastFour, amount: '100.00', resultDay: dated(answered) })),
});
const rowsOf = (file: string): PayeeRow[] =>
  file.split(', ').flatMap((text) => {
    const [households, outcome, day] = text.split(' ') as [string, PayeeRow['outcome'], string?];
    return [...households].map((lastFour) => ({ lastFour, amount: '100.00', outcome, day: dated(day) }));
  });

const MAY = batch('May', '05-10', '05-11');
const JUNE = batch('June', '06-10');
const WITHDRAWN = { ...batch('withdrawn', '05-09'), isCancelled: true };

describe('results: the batch of a file without references', () => {
  const CASES: [title: string, file: string, expected: string | string[], batches?: (typeof MAY)[]][] = [
    ['this month’s file', 'abc PAID 06-10', 'June'],
    ['this month’s file with failures', 'a PAID 06-11, bc FAILED 06-11', 'June'],
    ['last month’s file', 'abc PAID 05-11', 'May'],
    ['last month’s file that was never imported', 'abc PAID 05-11', 'May', [batch('May', '05-10'), JUNE]],
    ['last month’s file with a late failure', 'ab PAID 05-11, c FAILED 06-11', 'May'],
    ['last month’s file with mostly late failures', 'a PAID 05-11, bc FAILED 06-11', ['June', 'May']],
    ['one failure', 'a FAILED 06-11', ['June', 'May']],
    ['one failure before this month’s download', 'a FAILED 06-09', ['May']],
    ['only failures', 'abc FAILED 06-11', ['June', 'May']],
    ['a failure in a partial result', 'a PAID 06-11, b FAILED 06-11', ['June', 'May']],
    ['a failure beside the household’s payment', 'abc PAID 06-11, c FAILED 06-11', ['June', 'May']],
    ['a return', 'ab PAID 06-11, c RETURNED 06-11', ['June', 'May']],
    ['an unknown code', 'ab PAID 06-11, c UNKNOWN 06-11', ['June', 'May']],
    ['no dates', 'abc PAID', ['June', 'May']],
    ['both months', 'abc PAID 05-11, abc PAID 06-11', ['June', 'May']],
    ['two open batches', 'abc PAID 06-11', ['June', 'May'], [batch('May', '05-10'), JUNE]],
    [
      'last month paid on the day of the download',
      'abc PAID 06-10',
      ['June', 'May'],
      [batch('May', '05-10', '06-10'), JUNE],
    ],
    ['a batch that replaces a withdrawn one', 'abc PAID 06-11', ['June', 'withdrawn'], [WITHDRAWN, JUNE]],
    ['a month after a withdrawn batch', 'abc PAID 06-11', 'June', [WITHDRAWN, MAY, JUNE]],
    ['only a withdrawn batch', 'abc PAID 06-11', ['withdrawn'], [WITHDRAWN]],
    [
      'a household with a roof in another company',
      'abc PAID 06-11',
      'June',
      [MAY, JUNE, batch('other', '06-10', undefined, 'axy')],
    ],
    [
      'the failure of a single transfer',
      'a FAILED 06-11',
      ['June', 'May'],
      [MAY, batch('June', '06-10', undefined, 'a')],
    ],
    ['failures in the first month', 'abc FAILED 06-11', 'June', [JUNE]],
    ['other people', 'xyz PAID 06-11', []],
  ];
  for (const [title, file, expected, batches = [MAY, JUNE]] of CASES)
    it(`IMP-50 ${title}: ${typeof expected === 'string' ? expected : 'a person chooses'}`, () => {
      const { proposed, fitting } = chooseBatch(rowsOf(file), batches, true);
      expect(proposed?.name ?? fitting.map(({ name }) => name)).to.deep.equal(expected);
    });

  it('IMP-50 IMP-51 no mix of last month’s rows and late failures counts as this month’s result', () => {
    const late = ['FAILED 06-10', 'RETURNED 06-12', 'FAILED'];
    const fates = [
      [],
      ...['PAID 05-11', 'FAILED 05-11', 'PENDING 06-10', ...late].map((one) => [one]),
      ['PAID'],
      ...late.map((one) => ['PAID 05-11', one]),
    ];
    let files: PayeeRow[][] = [[]];
    for (const household of 'abc')
      files = files.flatMap((rows) =>
        fates.map((own) => [...rows, ...own.flatMap((one) => rowsOf(`${household} ${one}`))]),
      );
    for (const may of [MAY, batch('May', '05-10')])
      for (const june of [
        JUNE,
        batch('June', '06-10', undefined, 'ab'),
        batch('June', '06-10', undefined, 'a'),
      ])
        for (const rows of files) {
          const unpaid = rows.filter(
            ({ outcome, lastFour }) =>
              ['FAILED', 'RETURNED'].includes(outcome) &&
              june.transfers.some((one) => one.lastFour === lastFour),
          );
          expect(chooseBatch(rows, [may, june], true).proposed, JSON.stringify(rows)).not.to.equal(june);
          expect(findLateRows(rows, june, [may, june], true), JSON.stringify(rows)).to.deep.equal(unpaid);
        }
  });
});
